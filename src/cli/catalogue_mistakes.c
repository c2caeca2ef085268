/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints the errors in the message catalog's files. */

#include "cli/catalogue_mistakes.h"

#include <string.h>

#include "actions/commands/command.h"
#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/wording/change.h"
#include "history/timeline/clue.h"
#include "parsers/catalogue/lint.h"

/* holter-events/1 also names the kinds of causes. They have no effect here, but released versions accepted them. */
static bool catalogue_mistakes_is_event(const char *name)
{
	for (enum clue_kind kind = 0; kind < CLUE_KIND_COUNT; kind++) {
		if (strcmp(clue_kind_name(kind), name) == 0)
			return true;
	}
	return change_kind_find(name) != TIMELINE_KIND_COUNT;
}

static bool catalogue_mistakes_is_clue(const char *name)
{
	return clue_kind_find(name) != CLUE_KIND_COUNT;
}

static bool catalogue_mistakes_check_change(const char *const *words, size_t count,
					    struct error *err)
{
	const struct command *command = command_find(words[0], err);
	if (command == NULL)
		return false;
	/* One more than fits, so that command_read() can name the surplus. */
	const char *arguments[COMMAND_ARGUMENTS_MAX + 1];
	size_t given = 0;
	for (size_t i = 1; i < count && given <= COMMAND_ARGUMENTS_MAX; i++) {
		const bool is_choice = given < COMMAND_ARGUMENTS_MAX &&
				       command->arguments[given].kind == ARGUMENT_CHOICE;
		if (is_choice && strcmp(words[i], LINT_ANY_VALUE) == 0)
			return true;
		if (!text_has_prefix(words[i], "--"))
			arguments[given++] = words[i];
	}
	struct command_input input = { 0 };
	return command_lacks_value(command, given) ||
	       command_read(command, arguments, given, &input, err);
}

static void catalogue_mistakes_print_list(struct catalogue_texts list, const char *noun, FILE *out)
{
	for (size_t i = 0; i < list.count; i++)
		fprintf(out, "holter: %s\n", list.items[i]);
	if (list.count == CATALOGUE_MISTAKES_MAX)
		fprintf(out, "holter: only the first %zu %s are shown\n", list.count, noun);
}

void catalogue_mistakes_print(const struct catalogue *catalogue, FILE *out)
{
	static const struct lint_vocabulary vocabulary = {
		.is_event = catalogue_mistakes_is_event,
		.is_clue = catalogue_mistakes_is_clue,
		.check_change = catalogue_mistakes_check_change,
	};
	struct arena *arena = arena_new();
	catalogue_mistakes_print_list(catalogue->errors, "errors", out);
	catalogue_mistakes_print_list(catalogue_lint(catalogue, &vocabulary, arena), "warnings",
				      out);
	arena_free(arena);
}
