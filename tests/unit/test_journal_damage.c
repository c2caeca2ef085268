/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A journal of which a part cannot be read. */

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "actions/journal.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "engine/stored/state.h"
#include "support/state_directory.h"
#include "support/test.h"

#define HEADER "holter-journal 1\n"
#define ENTRY  "entry\t1\tdone\t1\t1\ta\tb\t\n"

/* Puts a journal there, and reads it. */
static void read_text(struct journal *journal, const char *text, size_t len)
{
	struct arena *arena = arena_new();
	struct error err;
	const char *path = state_path("journal-", "lab", arena, &err);
	assert_true(state_write_text(path, text, len, &err));
	assert_true(journal_read(journal, "lab", &err));
	arena_free(arena);
}

/* Whether the file that was kept last has this text; it goes. */
static void assert_kept(const char *name, const char *text, size_t len)
{
	char path[128];
	struct bytes kept = { 0 };
	struct error err;
	snprintf(path, sizeof(path), "%s/holter/%s", state_directory(), name);
	assert_true(state_read_text(path, &kept, &err));
	assert_int_equal(kept.len, len);
	assert_memory_equal(kept.data, text, len);
	bytes_done(&kept);
	unlink(path);
}

static void of_a_damaged_journal_what_is_good_is_read_and_the_whole_is_kept(void **state)
{
	static const struct {
		const char *text;
		size_t line;
		size_t entries;
	} rows[] = {
		{ "else\n" ENTRY, 1, 1 },
		{ HEADER "tool\tx\ty\n", 2, 0 },
		{ HEADER "on\t\tPacemaker\tnode1\n", 2, 0 },
		{ HEADER "entry\t1\tdone\t1\t1\ta\tb\t", 2, 0 },
		{ HEADER "entry\tx\tdone\t1\t1\ta\tb\t\n", 2, 0 },
		{ HEADER "entry\t1\tdone\t1\t1\ta\tb\t\tsoon\n" ENTRY, 2, 1 },
		{ HEADER "entry\t1\tdreamt\t1\t1\ta\tb\t\n", 2, 0 },
		{ HEADER "entry\t1\tdone\t1\t1\ta%\tb\t\n", 2, 0 },
		{ HEADER "entry\t1\tdone\t1\t1\ta%00\tb\t\n", 2, 0 },
		{ HEADER ENTRY "socket\tx\ty\n", 3, 1 },
		{ HEADER ENTRY "tool\tx\n", 3, 1 },
		{ HEADER ENTRY "on\t\tPacemaker\n", 3, 1 },
		{ HEADER "by\tann\tx\n", 2, 0 },
		{ HEADER ENTRY "command\tmove\t\t2\tx\n", 3, 1 },
		{ HEADER ENTRY "left\tx\ta\t\t\t1\tup\t0\n", 3, 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct journal journal;
		struct error err;
		char line[32];
		snprintf(line, sizeof(line), "line %zu ", rows[i].line);
		read_text(&journal, rows[i].text, strlen(rows[i].text));
		assert_int_equal(journal.entries.count, rows[i].entries);
		assert_non_null(strstr(journal.notice, line));
		assert_non_null(strstr(journal.notice, "/journal-lab.damaged"));
		journal_done(&journal);
		assert_kept("journal-lab.damaged", rows[i].text, strlen(rows[i].text));

		/* It is a good one from now on. */
		assert_true(journal_read(&journal, "lab", &err));
		assert_int_equal(journal.entries.count, rows[i].entries);
		assert_null(journal.notice);
		journal_done(&journal);
	}
}

/* Half of a way back would be taken for the whole, and another's for one's own. */
static void what_has_lost_a_line_is_not_taken_back(void **state)
{
	static const char text[] =
		HEADER "entry\t1\tdone\t1\t1\tone\tb\t\ntool\tx\tcrm_attribute\t--one\n"
		       "entry\t2\tdone\t1\t1\ttwo\tb\t\ntool\tx\tcrm_attribute\t--two\n\0\0\0\n"
		       "tool\tx\tcrm_attribute\t--more\n"
		       "entry\t3\tdone\t1\t1\tthree\tb\t\ntool\tx\tcrm_attribute\t--three\n"
		       "entry\t4\tdo%\t1\t1\tfour\tb\t\ntool\tx\tcrm_attribute\t--four\n"
		       "entry\t5\tbegun\t1\t3\tfive\tb\t\ntool\tx\tcrm_attribute\t--five\n";
	struct journal journal;
	read_text(&journal, text, sizeof(text) - 1);
	assert_int_equal(journal.entries.count, 4);
	assert_string_equal(journal_entry_of(&journal, 1)->undo[0].argv[1], "--one");
	assert_int_equal(journal_entry_of(&journal, 2)->undo_count, 0);
	assert_non_null(strstr(journal_entry_of(&journal, 2)->undo_reason, "corrupt"));
	assert_int_equal(journal_entry_of(&journal, 3)->undo_count, 1);
	assert_string_equal(journal_entry_of(&journal, 3)->undo[0].argv[1], "--three");
	assert_string_equal(journal_interrupted(&journal)->undo[0].argv[1], "--five");
	journal_done(&journal);
	assert_kept("journal-lab.damaged", text, sizeof(text) - 1);
}

/* Nor gone on with for a part of what it was to be done to. */
static void what_has_lost_a_target_is_not_gone_on_with(void **state)
{
	static const char text[] = HEADER "entry\t1\tbegun\t0\t3\tone\tstandby n1 n2 n3\t\n"
					  "command\tstandby\t\t0\tn1\n"
					  "target\tn1\ntarget\tn%\ntarget\tn3\n";
	struct journal journal;
	struct error err;
	read_text(&journal, text, sizeof(text) - 1);
	assert_null(journal_interrupted(&journal)->input.command);
	journal_done(&journal);
	assert_true(journal_read(&journal, "lab", &err));
	assert_null(journal_interrupted(&journal)->input.command);
	assert_int_equal(journal_interrupted(&journal)->input.target_count, 0);
	journal_done(&journal);
	assert_kept("journal-lab.damaged", text, sizeof(text) - 1);
}

/* Neither by the next that is damaged nor by who writes into it. */
static void what_was_kept_is_never_written_over(void **state)
{
	static const char one[] = HEADER "one\n";
	static const char two[] = HEADER ENTRY "two\n";
	const struct journal_entry entry = { .id = 7, .summary = "a", .command = "b" };
	struct arena *arena = arena_new();
	struct journal journal;
	struct error err;
	bool busy;
	read_text(&journal, one, strlen(one));
	journal_done(&journal);
	const char *path = state_path("journal-", "lab", arena, &err);
	assert_true(state_write_text(path, two, strlen(two), &err));
	/* Once is enough, also where nothing could be written in its place. */
	char aside[PATH_MAX];
	assert_true(state_set_aside(path, aside, &err));
	assert_true(journal_write("lab", &entry, &busy, &err));
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, 2);
	journal_done(&journal);
	assert_kept("journal-lab.damaged", one, strlen(one));
	assert_kept("journal-lab.damaged-2", two, strlen(two));
	arena_free(arena);
}

#define TEST(function) \
	cmocka_unit_test_setup_teardown(function, state_directory_make, state_directory_remove)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(of_a_damaged_journal_what_is_good_is_read_and_the_whole_is_kept),
		TEST(what_has_lost_a_line_is_not_taken_back),
		TEST(what_has_lost_a_target_is_not_gone_on_with),
		TEST(what_was_kept_is_never_written_over),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
