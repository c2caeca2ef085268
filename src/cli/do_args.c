/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Expands the arguments of `holter do`: aliases from pcs and crmsh, and lists of resources. */

#include "cli/do_args.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/lookup.h"
#include "cli/help/operator.h"

bool do_args_find(const char *name, struct do_args *out, struct error *err)
{
	out->alias = alias_find(name);
	out->input.command = command_find(out->alias == NULL ? name : out->alias->command, err);
	return out->input.command != NULL;
}

/* The argument behind the target, or NULL. */
static const struct argument *do_args_after_target(const struct command *command)
{
	int next = command_target(command) + 1;
	if (next == COMMAND_ARGUMENTS_MAX || command->arguments[next].kind == ARGUMENT_NONE)
		return NULL;
	return &command->arguments[next];
}

/* Whether the command's arguments end with "RESOURCE" or "RESOURCE [NODE]". */
static bool do_args_takes_several(const struct command *command)
{
	int target = command_target(command);
	if (target < 0 || command->arguments[target].kind != ARGUMENT_RESOURCE)
		return false;
	const struct argument *next = do_args_after_target(command);
	return next == NULL || (next->kind == ARGUMENT_NODE && next->optional);
}

bool do_args_read(struct do_args *args, const char *const *arguments, size_t count,
		  struct error *err)
{
	struct command_input *input = &args->input;
	const struct command *command = input->command;
	if (!alias_check_count(args->alias, count, err))
		return false;
	if (!do_args_takes_several(command) || count <= (size_t)command_target(command) + 1)
		return command_read(command, arguments, count, input, err);

	size_t target = (size_t)command_target(command);
	size_t nodes = do_args_after_target(command) != NULL;
	const char *single[COMMAND_ARGUMENTS_MAX];
	memcpy(single, arguments, (target + 1) * sizeof(*single));
	if (nodes > 0)
		single[target + 1] = arguments[count - 1];
	input->targets = arguments + target;
	input->target_count = count - target - nodes;
	return command_read(command, single, target + 1 + nodes, input, err);
}

static bool do_args_is_resource_only(const struct cluster *cluster, const char *word)
{
	struct error unused;
	return lookup_node(cluster, lookup_node_name(cluster, word), &unused) == NULL &&
	       lookup_resource(cluster, lookup_resource_name(cluster, word), &unused) !=
		       CLUSTER_NONE;
}

bool do_args_resolve(struct do_args *args, const struct cluster *cluster, struct error *err)
{
	struct command_input *input = &args->input;
	if (cluster == NULL || cluster->pacemaker == NULL)
		return true;
	if (args->alias != NULL && args->alias->promotes) {
		input->target_count = 0;
		return alias_check_resource(args->alias, cluster, input->values[0], err);
	}
	if (input->target_count > 0 && do_args_after_target(input->command) != NULL) {
		const char **node = &input->values[command_target(input->command) + 1];
		/* The word is right behind the targets. */
		if (do_args_is_resource_only(cluster, *node)) {
			input->target_count++;
			*node = NULL;
		}
	}
	if (input->target_count == 1)
		input->target_count = 0;
	return true;
}

static void do_args_print(const char *name, const char *usage, const char *help)
{
	char left[192];
	snprintf(left, sizeof(left), "%s %s", name, usage);
	if (strlen(left) > 27)
		printf("  %s\n%30s%s\n", left, "", help);
	else
		printf("  %-28s%s\n", left, help);
}

void do_args_help(void)
{
	puts("\nCommands:");
	for (size_t i = 0; i < command_count(); i++) {
		const struct command *command = command_at(i);
		char usage[128];
		command_usage_of_several(command, do_args_takes_several(command), usage,
					 sizeof(usage));
		do_args_print(command->name, usage, command->help);
	}
	puts("\nCommands by their names in pcs and crmsh:");
	size_t count;
	const struct alias *aliases = alias_list(&count);
	for (size_t i = 0; i < count; i++)
		do_args_print(aliases[i].name, aliases[i].usage, aliases[i].help);
}

bool do_args_help_of(const char *name)
{
	struct do_args args;
	struct error unused;
	char usage[128];
	if (!do_args_find(name, &args, &unused))
		return false;
	const struct command *command = args.input.command;
	command_usage_of_several(command, do_args_takes_several(command), usage, sizeof(usage));
	if (args.alias != NULL)
		help_print_operator(command, name, args.alias->usage, args.alias->help);
	else
		help_print_operator(command, name, usage, command->help);
	return true;
}
