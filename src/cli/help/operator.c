/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints the help for one command of `holter do`, with generated examples. */

#include "cli/help/operator.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/command.h"
#include "base/attr.h"
#include "cli/help/options.h"

/* The options that only some operator commands take. */
static const struct {
	enum option_id id;
	unsigned flag;
	const char *purpose;
	const char *example;
} extras[] = {
	{ OPT_LIFETIME, COMMAND_LIFETIME, "For two hours only", "--lifetime=2h" },
	{ OPT_KEEP_CONSTRAINT, COMMAND_KEEP, "Keep the constraint", "--keep" },
	{ OPT_OFF, COMMAND_OFF, "Leave it powered off", "--off" },
	{ OPT_FORCE, COMMAND_FORCE, "Skip the check of the name and value", "--force" },
};

static const struct {
	const char *word;
	const char *value; /* for a VALUE that follows it */
} samples[] = {
	[ARGUMENT_NODE] = { "node2", NULL },
	[ARGUMENT_RESOURCE] = { "web", NULL },
	[ARGUMENT_SERVER] = { "api/node2", NULL },
	[ARGUMENT_FRONTEND] = { "api", NULL },
	[ARGUMENT_TICKET] = { "site-ticket", NULL },
	[ARGUMENT_WEIGHT] = { "50%", NULL },
	[ARGUMENT_PARAMETER] = { "cidr_netmask", "24" },
	[ARGUMENT_META] = { "resource-stickiness", "100" },
	[ARGUMENT_PROPERTY] = { "cluster-recheck-interval", "5min" },
	[ARGUMENT_ATTRIBUTE] = { "rack", "r12" },
	[ARGUMENT_OPERATION] = { "monitor:10s", NULL },
	[ARGUMENT_OPERATION_ATTRIBUTE] = { "timeout", NULL },
	[ARGUMENT_ASSIGNMENT] = { "timeout=30s", NULL },
	[ARGUMENT_CONSTRAINT] = { "cli-prefer-web", NULL },
	[ARGUMENT_UNIT] = { "memcached", NULL },
	[ARGUMENT_VALUE] = { NULL, NULL },
};
_Static_assert(ARRAY_SIZE(samples) == ARGUMENT_KIND_COUNT, "a sample for each kind");

static void operator_print_sample_arguments(const struct command *command)
{
	const char *value = NULL;
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++) {
		const struct argument *argument = &command->arguments[i];
		const char *word = samples[argument->kind].word;
		if (argument->kind == ARGUMENT_CHOICE)
			word = argument->choices;
		else if (argument->kind == ARGUMENT_VALUE)
			word = value;
		if (word == NULL)
			return;
		printf(" %.*s", (int)strcspn(word, "|"), word);
		value = samples[argument->kind].value;
	}
}

/* `option` may be NULL. */
static void operator_print_sample(const struct command *command, const char *name,
				  const char *purpose, const char *option)
{
	printf("  # %s\n  holter do %s", purpose, name);
	operator_print_sample_arguments(command);
	if (option != NULL)
		printf(" %s", option);
	putchar('\n');
}

static bool operator_is_extra(enum option_id id)
{
	for (size_t i = 0; i < ARRAY_SIZE(extras); i++) {
		if (extras[i].id == id)
			return true;
	}
	return false;
}

static void operator_print_options(enum help_group group)
{
	for (enum option_id id = 0; id < OPTION_COUNT; id++) {
		if ((option_row(id)->commands & FOR_DO) != 0 && help_group_of("do", id) == group &&
		    !operator_is_extra(id))
			help_print_option(id);
	}
}

void help_print_operator(const struct command *command, const char *name, const char *usage,
			 const char *summary)
{
	printf("Usage: holter do %s %s [OPTION]...\n%s.\n", name, usage, summary);
	if (command->not_undoable != NULL)
		printf("No undo: %s.\n", command->not_undoable);

	puts("\nCommon options:");
	for (size_t i = 0; i < ARRAY_SIZE(extras); i++) {
		if (command->options & extras[i].flag)
			help_print_option(extras[i].id);
	}
	operator_print_options(HELP_COMMON);

	puts("\nExamples:");
	operator_print_sample(command, name, "Show the effects, and change nothing", "--preview");
	operator_print_sample(command, name, "Preview, confirm, run, verify", NULL);
	for (size_t i = 0; i < ARRAY_SIZE(extras); i++) {
		if (command->options & extras[i].flag) {
			operator_print_sample(command, name, extras[i].purpose, extras[i].example);
			break;
		}
	}

	puts("\nOther options:");
	operator_print_options(HELP_OWN);
	puts("\nFor the cluster options, see holter do --help. For details, see man holter-do.");
}
