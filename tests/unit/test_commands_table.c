/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holds of every row of the table of commands. */

#include <ctype.h>
#include <string.h>

#include "actions/commands/command.h"
#include "support/test.h"

/* What a command acts on, which is the kind of row in whose menu it stands. */
static enum argument_kind kind_of(const struct command *command)
{
	int target = command_target(command);
	return target < 0 ? ARGUMENT_NONE : command->arguments[target].kind;
}

/* How many words "a|b" has; NULL has one. */
static size_t count_words(const char *words)
{
	size_t count = 1;
	for (; words != NULL && (words = strchr(words, '|')) != NULL; words++)
		count++;
	return count;
}

static size_t count_ways(const struct command *command)
{
	size_t count = 1;
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++)
		count *= count_words(command->arguments[i].choices);
	return count;
}

static void each_way_has_a_letter(void **state)
{
	for (size_t i = 0; i < command_count(); i++) {
		const struct command *command = command_at(i);
		assert_int_equal(strlen(command->letters), count_ways(command));
		if (command->letter_labels != NULL || count_ways(command) > 1)
			assert_int_equal(count_words(command->letter_labels), count_ways(command));
		for (const char *letter = command->letters; *letter != '\0'; letter++) {
			assert_true(islower((unsigned char)*letter));
			/* These move in a menu. */
			assert_null(strchr("jkg", *letter));
		}
	}
}

static void no_two_of_one_menu_have_the_same(void **state)
{
	for (int kind = ARGUMENT_NONE; kind < ARGUMENT_KIND_COUNT; kind++) {
		char used[64] = "";
		for (size_t i = 0; i < command_count(); i++) {
			const struct command *command = command_at(i);
			if ((int)kind_of(command) != kind)
				continue;
			for (const char *letter = command->letters; *letter != '\0'; letter++) {
				assert_null(strchr(used, *letter));
				strncat(used, letter, 1);
			}
		}
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_way_has_a_letter),
		cmocka_unit_test(no_two_of_one_menu_have_the_same),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
