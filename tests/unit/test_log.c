/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lines of logs: which name a thing, what must not be seen of them, and the collectors that give them. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/secret.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cluster_log.h"
#include "support/fixture.h"
#include "support/pieces.h"
#include "support/test.h"

static const struct outcome whole = { .transport = TRANSPORT_OK };

static struct source source_of(const char *subject)
{
	return (struct source){ .kind = SOURCE_LOCAL, .subject = subject };
}

static struct section *read_text(const struct collector *collector, const char *subject,
				 const struct bytes *text, size_t piece)
{
	struct error err;
	const struct source source = source_of(subject);
	struct section *section =
		pieces_parse(collector, &source, text->data, text->len, piece, &whole, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	return section;
}

static void a_name_is_no_part_of_another(UNUSED void **state)
{
	static const struct {
		const char *line;
		bool named;
	} lines[] = {
		{ "notice: Result of monitor operation for vip on ctl1: ok", true },
		{ "vip_monitor_10000 on ctl1", true },
		{ "setting fail-count-vip#monitor_10000[ctl1]", true },
		{ "constraint cli-ban-vip-on-ctl1 added", true },
		{ "Move vip:0 away", true },
		{ "the vip-", true },
		{ "vip", true },
		{ "'vip'", true },
		{ "vip2 started", false },
		{ "my-vip started", false },
		{ "my_vip started", false },
		{ "vip-front started", false },
		{ "vip-front and vip started", true },
		{ "", false },
		{ "vi", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		if (log_names(lines[i].line, strlen(lines[i].line), "vip") != lines[i].named)
			fail_msg("%s", lines[i].line);
	}
	assert_false(log_names("anything", 8, ""));
	/* A string, and no pattern. */
	assert_true(log_names("x .*b [y]", 9, ".*b"));
	assert_false(log_names("x aab [y]", 9, ".*b"));
	assert_false(log_names("x aab [y]", 9, ".*b"));
}

static void secrets_are_masked(UNUSED void **state)
{
	static const struct {
		const char *line;
		const char *kept; /* of its beginning */
	} lines[] = {
		{ "info: <nvpair id=\"a\" name=\"passwd\" value=\"hunter2\"/>", "info: <" },
		{ "info: <nvpair value=\"hunter2\" name=\"passwd\"/>", "info: <" },
		{ "+ /cib/nvpair[@id='b-params-passwd']:  @value=hunter2", "+ /cib/nvpair[@id='" },
		{ "agent run with password=hunter2 port=22", "agent run with password=" },
		{ "agent run with --password hunter2", "agent run with --password" },
		{ "auth=\"hunter2 and more\"", "auth=" },
		{ "login='hunter2'", "login=" },
		{ "key=hunter2", "key=" },
		{ "key=a_monitor_hunter2", "key=" },
		{ "password=hunter2_monitor_10000", "password=" },
		{ "key=vip_monitor_10000 password=hunter2", "key=vip_monitor_10000 password=" },
		{ "get https://user:hunter2@ctl1/path", "get https://" },
		{ "connected to root:hunter2@db1 in 5 ms", "connected to " },
		{ "connected to root:hunter2@ in 5 ms", "connected to " },
		{ "run mysql -uroot -phunter2", "run mysql -uroot " },
		{ "run tool -p hunter2 -u admin", "run tool " },
		{ "  <nvpair id=\"a\" value=\"hunter2", "  <" }, /* cut by whoever gave it */
	};
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		char out[256];
		secret_mask_line(lines[i].line, strlen(lines[i].line), out, sizeof(out));
		if (strstr(out, "hunter2") != NULL || strstr(out, "******") == NULL ||
		    strncmp(out, lines[i].kept, strlen(lines[i].kept)) != 0)
			fail_msg("%s gives %s", lines[i].line, out);
	}
}

static void other_lines_stay(UNUSED void **state)
{
	static const char *const lines[] = {
		"notice: Result of start operation for batch on node1: error | rc=1 CIB update 20",
		"info: * fail-count-batch#start_0[node2]=INFINITY",
		"warning: node3 score < 0 for <nothing>",
		"notice: monitor of mail on node1: ok | key=mail_monitor_10000",
		"log_execute info: executing - rsc:db:1 action:notify key=db:1_post_notify_start_0",
		"info: <nvpair id=\"a\" name=\"ip\" value=\"10.0.0.1\"/>",
		"[TOTEM ] Token has not been received in 2250 ms",
		"[MAIN  ] (threshold is 2400 ms). Consider token timeout increase.",
		"",
	};
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		char out[256];
		assert_string_equal(secret_mask_line(lines[i], strlen(lines[i]), out, sizeof(out)),
				    lines[i]);
	}
}

/* The recorded log has a password in it, in a piece of the CIB. */
static void recorded_log(UNUSED void **state)
{
	struct bytes text = fixture_read("lab/why/pacemaker.log");
	assert_non_null(memmem(text.data, text.len, "hunter2", 7));
	static const size_t pieces[] = { 1, 100, 65536 };
	for (size_t p = 0; p < ARRAY_SIZE(pieces); p++) {
		struct section *section = read_text(&log_collector, "batch", &text, pieces[p]);
		const struct log *log = section->data.log;
		assert_int_equal(section->kind, SECTION_LOG);
		assert_string_equal(log->where, "/var/log/pacemaker/pacemaker.log");
		assert_int_equal(log->bytes, text.len);
		assert_false(log->cut);
		assert_in_range(log->count, 5, LOG_LINES_MAX);
		bool failed = false;
		for (size_t i = 0; i < log->count; i++) {
			assert_non_null(strstr(log->lines[i], "batch"));
			assert_null(strstr(log->lines[i], "hunter2"));
			assert_null(strstr(log->lines[i], "cib_perform_op"));
			failed = failed || strstr(log->lines[i], "fail-count-batch") != NULL;
		}
		assert_true(failed);
		section_unref(section);
	}
	bytes_done(&text);
}

static void the_last_lines_are_kept(UNUSED void **state)
{
	struct bytes text = { 0 };
	for (int i = 0; i < 173; i++)
		bytes_printf(&text, "line %d of vip%s\n", i, i % 2 == 0 ? "" : "x");
	bytes_append_string(&text, "the last has no end: vip");
	struct section *section = read_text(&log_collector, "vip", &text, 7);
	const struct log *log = section->data.log;
	assert_int_equal(log->found, 88);
	assert_int_equal(log->count, LOG_LINES_MAX);
	assert_string_equal(log->lines[0], "line 76 of vip");
	assert_string_equal(log->lines[LOG_LINES_MAX - 2], "line 172 of vip");
	assert_string_equal(log->lines[LOG_LINES_MAX - 1], "the last has no end: vip");
	section_unref(section);
	bytes_done(&text);
}

/* Of a log that is longer than what is read of it the first line may be a piece. */
static void the_end_of_a_long_log(UNUSED void **state)
{
	struct bytes text = { 0 };
	bytes_append_string(&text, "arted vip\n");
	while (text.len < (size_t)4 * 1024 * 1024)
		bytes_append_string(&text, "nothing of interest here\n");
	bytes_append_string(&text, "vip again\n");
	struct section *section = read_text(&log_collector, "vip", &text, 65536);
	const struct log *log = section->data.log;
	assert_true(log->cut);
	assert_int_equal(log->count, 1);
	assert_int_equal(log->found, 1);
	assert_string_equal(log->lines[0], "vip again");
	section_unref(section);
	bytes_done(&text);
}

static void odd_bytes(UNUSED void **state)
{
	static const char odd[] = "vip \0 \xFF\x1B[31m\nvip \xC3";
	struct bytes text = { 0 };
	bytes_append(&text, odd, sizeof(odd) - 1);
	struct section *section = read_text(&log_collector, "vip", &text, 3);
	assert_int_equal(section->data.log->count, 2);
	assert_string_equal(section->data.log->lines[0], "vip \x1a \xFF\x1B[31m");
	section_unref(section);
	bytes_done(&text);
}

static void what_the_tools_say(UNUSED void **state)
{
	struct error err;
	const struct source source = source_of("vip");
	struct outcome outcome = { .transport = TRANSPORT_OK, .exit_status = 1 };
	snprintf(outcome.stderr_text, sizeof(outcome.stderr_text),
		 "tail: cannot open '/x' for reading: Permission denied\n");
	assert_null(pieces_parse(&log_collector, &source, "", 0, 1, &outcome, &err));
	assert_non_null(strstr(err.text, "Permission denied"));

	outcome.exit_status = 0;
	snprintf(outcome.stderr_text, sizeof(outcome.stderr_text),
		 "No journal files were found.\n");
	struct section *section =
		pieces_parse(&journal_collector, &source, "", 0, 1, &outcome, &err);
	assert_int_equal(section->kind, SECTION_JOURNAL);
	assert_int_equal(section->data.log->count, 0);
	assert_int_equal(section->note_count, 1);
	assert_string_equal(section->notes[0], "No journal files were found.");
	section_unref(section);
}

/* The name is no argument of the tools at all. */
static void what_is_asked(UNUSED void **state)
{
	struct error err;
	struct arena *arena = arena_new();
	struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct source source = source_of("--help; $(reboot)");
	assert_int_equal(log_collector.request(&source, arena, requests, &err), 1);
	assert_string_equal(requests[0].argv[0], "tail");
	assert_string_equal(requests[0].argv[3], "--");
	assert_string_equal(requests[0].argv[4], "/var/log/pacemaker/pacemaker.log");
	assert_null(requests[0].argv[5]);
	source.log = "/srv/my log";
	assert_int_equal(log_collector.request(&source, arena, requests, &err), 1);
	assert_string_equal(requests[0].argv[4], "/srv/my log");
	source.log = "none";
	assert_int_equal(log_collector.request(&source, arena, requests, &err), 0);
	assert_non_null(strstr(err.text, "log file is disabled"));
	source.log = NULL;
	source.kind = SOURCE_CIB;
	assert_int_equal(log_collector.request(&source, arena, requests, &err), 0);
	assert_string_equal(err.text, "a CIB file has no log");
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_name_is_no_part_of_another),
		cmocka_unit_test(secrets_are_masked),
		cmocka_unit_test(other_lines_stay),
		cmocka_unit_test(recorded_log),
		cmocka_unit_test(the_last_lines_are_kept),
		cmocka_unit_test(the_end_of_a_long_log),
		cmocka_unit_test(odd_bytes),
		cmocka_unit_test(what_the_tools_say),
		cmocka_unit_test(what_is_asked),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
