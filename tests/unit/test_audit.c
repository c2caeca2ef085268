/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The record of what was done. */

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "actions/audit.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "engine/stored/state.h"
#include "history/timeline/audit_read.h"
#include "support/state_directory.h"
#include "support/test.h"

#define NOW_MS INT64_C(1764000000000)

static void the_line_tells_who_did_what(void **state)
{
	char line[1024];
	const struct audit_record record = {
		.cluster = "lab",
		.command = "move web node2",
		.step = "crm_resource --move '--resource=a \"b' --password=geheim x_token=1",
		.outcome = "failed: two\nlines\033[0m",
	};
	audit_line(&record, "ann", "10.0.0.9 5022 22", NOW_MS, line, sizeof(line));
	assert_string_equal(line,
			    "2025-11-24T16:00:00Z user=\"ann\" from=\"10.0.0.9 5022 22\" "
			    "cluster=\"lab\" command=\"move web node2\" "
			    "step=\"crm_resource --move '--resource=a \\\"b' --password=****** "
			    "x_token=******\" outcome=\"failed: two lines\uFFFD[0m\"");
}

static void records_are_appended(void **state)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct stat st;
	struct error err;
	const struct audit_record record = { .cluster = "lab", .command = "c", .outcome = "begun" };
	assert_true(audit_write(&record, NOW_MS, &err));
	assert_true(audit_write(&record, NOW_MS, &err));
	const char *path = state_path("audit.log", NULL, arena, &err);
	assert_true(state_read_text(path, &text, &err));
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0600);
	const char *first = strchr(text.data, '\n');
	assert_non_null(first);
	assert_int_equal((size_t)(first - text.data + 1) * 2, text.len);
	bytes_done(&text);
	arena_free(arena);
}

/* What a full disk cut is ended before the next record begins. */
static void a_record_that_was_cut_stays_apart(void **state)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct error err;
	const struct audit_record record = { .cluster = "lab", .command = "c", .outcome = "begun" };
	const char *path = state_path("audit.log", NULL, arena, &err);
	assert_true(state_write_text(path, "2025-11-24T", 11, &err));
	assert_true(audit_write(&record, NOW_MS, &err));
	assert_true(state_read_text(path, &text, &err));
	assert_non_null(strstr(text.data, "2025-11-24T\n2025-11-24T16:00:00Z user="));
	bytes_done(&text);
	arena_free(arena);
}

/* No record, no action: what cannot be written is said. */
static void a_record_that_is_not_possible_is_an_error(void **state)
{
	struct error err = { "" };
	const struct audit_record record = { .cluster = "lab", .command = "c", .outcome = "begun" };
	if (access("/dev/log", F_OK) == 0) {
		print_message("there is a syslog\n");
		skip();
	}
	setenv("XDG_STATE_HOME", "/proc/no", 1);
	assert_false(audit_write(&record, NOW_MS, &err));
	assert_non_null(strstr(err.text, "cannot write the audit record: cannot create /proc/no"));
	setenv("XDG_STATE_HOME", state_directory(), 1);
}

#define TEST(function) \
	cmocka_unit_test_setup_teardown(function, state_directory_make, state_directory_remove)

static void add_line(struct bytes *log, const char *user, const char *command, const char *step,
		     const char *outcome)
{
	char line[1024];
	const struct audit_record record = {
		.cluster = "lab",
		.command = command,
		.step = step,
		.outcome = outcome,
	};
	bytes_printf(log, "%s\n",
		     audit_line(&record, user, "10.0.0.9 5 22", NOW_MS, line, sizeof(line)));
}

static void the_lines_are_read_again(void **state)
{
	struct bytes log = { 0 };
	struct vec all = { 0 };
	struct arena *arena = arena_new();
	add_line(&log, "ada", "standby \"node2\"", NULL, "begun");
	add_line(&log, "bob", "cleanup web", NULL, "begun");
	add_line(&log, "ada", "standby \"node2\"", "crm_standby", "begun");
	add_line(&log, "ada", "standby \"node2\"", NULL, "done");
	bytes_append_string(&log, "Hint: somebody else's line\n");
	audit_read(log.data, log.len, arena, &all);
	const struct audit_action *actions = all.items;
	assert_int_equal(all.count, 2);
	assert_string_equal(actions[0].user, "ada");
	assert_string_equal(actions[0].cluster, "lab");
	assert_string_equal(actions[0].command, "standby \"node2\"");
	assert_string_equal(actions[0].outcome, "done");
	assert_int_equal(actions[0].at_ms, NOW_MS);
	assert_string_equal(actions[1].user, "bob");
	assert_null(actions[1].outcome);
	for (size_t len = 0; len < log.len; len++) {
		all.count = 0;
		audit_read(log.data, len, arena, &all);
		assert_true(all.count <= 2);
	}
	vec_done(&all);
	arena_free(arena);
	bytes_done(&log);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_line_tells_who_did_what),
		TEST(the_lines_are_read_again),
		TEST(records_are_appended),
		TEST(a_record_that_was_cut_stays_apart),
		TEST(a_record_that_is_not_possible_is_an_error),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
