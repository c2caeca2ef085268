/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints the list of options in a subcommand's help. */

#include "cli/help/options.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/help/examples.h"

#define INDENT       2
#define NAME_COLUMNS 28
#define TEXT_COLUMNS 50

static void options_print_wrapped(const char *text)
{
	int column = 0;
	while (*text != '\0') {
		int len = (int)strcspn(text, " ");
		if (column > 0 && column + 1 + len > TEXT_COLUMNS) {
			printf("\n%*s", INDENT + NAME_COLUMNS, "");
			column = 0;
		}
		column += printf("%s%.*s", column > 0 ? " " : "", len, text);
		text += len + (text[len] == ' ');
	}
}

void help_print_option(enum option_id id)
{
	const struct option_row *row = option_row(id);
	const char *argument = text_or(row->argument, "");
	const char *sign = row->argument == NULL ? "" : "=";
	if (row->type == OPTION_TEXT && argument[0] == '[') {
		sign = "[=";
		argument++;
	}
	const int width =
		printf("%*s--%s%s", INDENT, "", row->name, sign) - INDENT + text_width(argument);
	fputs(argument, stdout);
	if (width >= NAME_COLUMNS)
		printf("\n%*s", INDENT + NAME_COLUMNS, "");
	else
		printf("%*s", NAME_COLUMNS - width, "");

	options_print_wrapped(row->help);
	if (row->fallback != NULL && row->type != OPTION_SWITCH)
		printf(" [%s]", row->fallback);
	putchar('\n');
}

enum help_group help_group_of(const char *subcommand, enum option_id id)
{
	static const bool of_cluster[OPTION_COUNT] = {
		[OPT_CLUSTER] = true,     [OPT_FILTER] = true,         [OPT_GROUP_BY] = true,
		[OPT_SEND_READER] = true, [OPT_DATABASE_LOGIN] = true,
	};
	const struct option_row *row = option_row(id);
	if (text_is_choice(help_common_options_of(subcommand), row->name))
		return HELP_COMMON;
	if (row->commands == FOR_ALL || id == OPT_TIMEOUT || id == OPT_ASCII)
		return HELP_GENERAL;
	if (row->type == OPTION_SOURCE || row->commands == FOR_FOLLOWING || of_cluster[id])
		return HELP_CLUSTER;
	return HELP_OWN;
}

void help_print_options(const char *subcommand, unsigned command, enum help_group group)
{
	static const char *const headings[] = {
		[HELP_COMMON] = "Common options",
		[HELP_OWN] = "Other options",
		[HELP_CLUSTER] = "Cluster options",
		[HELP_GENERAL] = "General options",
	};
	bool is_first = true;
	for (enum option_id id = 0; id < OPTION_COUNT; id++) {
		if ((option_row(id)->commands & command) == 0 ||
		    help_group_of(subcommand, id) != group)
			continue;
		if (is_first)
			printf("\n%s:\n", headings[group]);
		is_first = false;
		help_print_option(id);
	}
}
