/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/text.h"
#include "helpers/log_text.h"
#include "model/units/log_ranking.h"
#include "support/test.h"

/* 2026-12-31T11:00:00Z */
#define FROM_MS INT64_C(1798714800000)

static struct arena *arena;

static void assert_reason_since(int64_t from_ms, const struct log_agent *agent, enum log_form form,
				const char *text, const char *expected)
{
	struct log_ranking ranking = { arena, from_ms, from_ms, .until_ms = CLOCK_END_MS };
	struct log_text log = { .rest = arena_strdup(arena, text),
				.form = form,
				.near_ms = from_ms };
	struct vec lines = { 0 };
	while (log_text_next(&log))
		VEC_ADD(&lines, struct excerpt_line, log.at_ms, log.line);
	log_ranking_skip_earlier_runs(&ranking, &lines);
	log_ranking_add_lines(&ranking, "a.log", &lines, agent);
	log_ranking_finish(&ranking);
	const struct log_ranking_kind *best =
		log_ranking_find_reason(&ranking, LOG_SENDER_AGENT, true);
	assert_string_equal(best == NULL ? "" : best->record.text, expected);
	vec_done(&lines);
}

static void assert_reason(const struct log_agent *agent, enum log_form form, const char *text,
			  const char *expected)
{
	assert_reason_since(FROM_MS, agent, form, text, expected);
}

static void the_reason_of_a_failure_is_found_in_the_log(UNUSED void **state)
{
	static const struct {
		const char *log;
		const char *words;
	} rows[] = {
		{ "starts\nERROR: no route to the database\nworker 3 ends\n",
		  "ERROR: no route to the database" },
		{ "nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)\n"
		  "nginx: still could not bind()\n",
		  "nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)" },
		{ "AH00526: Syntax error on line 3 of /etc/apache2/ports.conf:\n"
		  "Port must be specified\n",
		  "AH00526: Syntax error on line 3 of /etc/apache2/ports.conf: "
		  "Port must be specified" },
		{ "Traceback (most recent call last):\n  File \"a.py\", line 1\n"
		  "sqlalchemy.exc.OperationalError: (2003, 'no answer')\n",
		  "sqlalchemy.exc.OperationalError: (2003, 'no answer')" },
		{ "2026-12-23T14:12:08.123+00:00 stderr F permission denied: /var/lib/x\n",
		  "permission denied: /var/lib/x" },
		{ "2026-12-23 14:12:08.123 7 ERROR api a.OperationalError: (4151, 'locked')\n"
		  "2026-12-23 14:12:08.123 7 ERROR api (Background on this error at: x)\n"
		  "2026-12-23 14:12:08.123 7 ERROR api \n",
		  "2026-12-23 14:12:08.123 7 ERROR api a.OperationalError: (4151, 'locked')" },
		{ "conmon 0123 <ninfo>: container exited\nbye for now\n", NULL },
		{ "Traceback (most recent call last):\n    raise error\n    ^^^^^^^^^^^\n", NULL },
		{ "812:M 28 Dec 2026 12:59:50.442 * Unable to partial resync with replica\n"
		  "812:M 28 Dec 2026 12:59:51.168 # CONFIG REWRITE executed with success.\n",
		  NULL },
		{ "\033[1;31mERROR\033[0m line 3: \r\nno port\r\n", "ERROR line 3: no port" },
		{ "notice: db_start_0[81] error output [ Schema validation is disabled ]\n", NULL },
		{ "notice: db_start_0[81] error output [ cannot open ibdata1 ]\n",
		  "notice: db_start_0[81] error output [ cannot open ibdata1 ]" },
		{ "(pcmk__add_logfile)  warning: Logging is disabled: No such file or directory\n",
		  NULL },
		{ "INFO 0 jobs failed\nWARNING cannot read the cache\n", NULL },
		{ "812:M 01 Jan 2001 00:00:00.168 # Fatal error loading the DB\n", NULL },
		{ "2001/01/01 00:00:00 [emerg] 7#7: bind() failed\n", NULL },
		{ "[Mon Jan 01 00:00:00.123456 2001] [core:error] AH00037: no\n", NULL },
		{ "write: No space left on device\nERROR exiting\n",
		  "write: No space left on device" },
		{ "2001-01-01 00:00:00.000 7 ERROR old news\n", NULL },
		{ "ERROR no connection to the database\n"
		  "Exception occurred during processing of request from ('10.0.0.1', 4711)\n"
		  "ConnectionResetError: [Errno 104] Connection reset by peer\n",
		  "ERROR no connection to the database" },
		{ "158 ERROR keystone.server keystone.exception.KeysNotFound: no keys\n"
		  "158 ERROR keystone.server\n",
		  "158 ERROR keystone.server keystone.exception.KeysNotFound: no keys" },
		{ "BrokenPipeError: [Errno 32] Broken pipe\n",
		  "BrokenPipeError: [Errno 32] Broken pipe" },
		{ "Mon Jan  1 00:00:00 2001 - uwsgi_response_write_headers_do(): Broken pipe\n",
		  NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_reason_since(INT64_C(1000000000000), NULL, LOG_FILE, rows[i].log,
				    text_or(rows[i].words, ""));
}

static void a_daemon_that_gives_up_has_logged_the_cause_first(UNUSED void **state)
{
	static const char log[] = "2026-12-31T11:00:01Z ERROR cannot send statistics\n"
				  "2026-12-31T11:00:20Z ERROR the data file is too short\n"
				  "2026-12-31T11:00:21Z ERROR the storage engine did not start\n"
				  "2026-12-31T11:00:22Z ERROR Aborting now\n";
	assert_reason(NULL, LOG_CONTAINER, log, "ERROR the data file is too short");
}

static void a_message_keeps_its_continuation(UNUSED void **state)
{
	assert_reason(
		NULL, LOG_JOURNAL,
		"2026-12-31T11:00:20+0000 a nova[7]: ERROR Traceback (most recent call last):\n"
		"                                      File \"api\", line 1\n"
		"                                    PermissionError: [Errno 13] no: 'api.log'\n"
		"2026-12-31T11:00:20+0000 a nova[7]: ERROR exiting now\n",
		"PermissionError: [Errno 13] no: 'api.log'");
	assert_reason(NULL, LOG_JOURNAL,
		      "2026-12-31T11:00:20+0000 a httpd[7]: Syntax error on line 2 of ssl.conf:\n"
		      "2026-12-31T11:00:20+0000 a httpd[7]: Invalid command 'SSLEngine'\n",
		      "Syntax error on line 2 of ssl.conf: Invalid command 'SSLEngine'");
	assert_reason(NULL, LOG_CONTAINER,
		      "2026-12-31T11:00:20Z [7] FATAL:  data directory has invalid permissions\n"
		      "2026-12-31T11:00:20Z [7] DETAIL:  Permissions should be u=rwx\n",
		      "[7] FATAL:  data directory has invalid permissions "
		      "DETAIL:  Permissions should be u=rwx");
}

static void what_an_agents_program_printed_comes_before_its_summary(UNUSED void **state)
{
	static const char *const rows[][2] = {
		{ "execd[9] (log_op_output) info: db_monitor_10000[81] error output [ no such key "
		  "]",
		  "no such key" },
		{ "lrmd: notice: db_monitor_10000:81:stderr [ no such key ]", "no such key" },
		{ "controld[9] notice: db_monitor_10000@a output [ up\\nno such key\\nbad end\\n ]",
		  "no such key" },
		{ "execd[9] info: db_monitor_0[81] error output [ ocf-exit-reason:bad state ]",
		  "ERROR: no status" },
		{ "execd[9] info: db_monitor_0[81] error output [ su: warning: cannot cd ]",
		  "ERROR: no status" },
		{ "execd[9] info: db_stop_0[81] error output [ no such key ]", "ERROR: no status" },
		{ "execd[9] info: my-db_monitor_0[81] error output [ no such key ]",
		  "ERROR: no status" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char log[400];
		snprintf(log, sizeof(log),
			 "2026-12-31T11:00:20Z galera(db)[81]: ERROR: no status\n"
			 "2026-12-31T11:00:20Z galera(db)[81]: ERROR: not in primary mode\n"
			 "2026-12-31T11:00:20Z %s\n",
			 rows[i][0]);
		assert_reason(&(struct log_agent){ "db", "monitor", NULL }, LOG_FILE, log,
			      rows[i][1]);
	}
}

static void a_time_without_a_year_is_near_the_failure(UNUSED void **state)
{
	assert_reason(NULL, LOG_FILE, "Jan 02 00:00:00 ERROR new year\n",
		      "Jan 02 00:00:00 ERROR new year");
	assert_reason(NULL, LOG_FILE, "Dec 29 00:00:00 ERROR old\n", "");
}

/* Appends a line every `step_s` seconds, counted from FROM_MS. A "#" in it becomes that number. */
static void repeat(struct vec *lines, int from_s, int until_s, int step_s, const char *text)
{
	const int len = (int)strcspn(text, "#");
	for (int64_t s = from_s; s <= until_s; s += step_s)
		VEC_ADD(lines, struct excerpt_line, FROM_MS + s * 1000,
			text[len] == '\0' ? text
					  : arena_printf(arena, "%.*s%d%s", len, text, (int)s,
							 text + len + 1));
}

/* The messages that are worth showing, the best first. Frees the lines. */
static const char *rank(struct vec *lines)
{
	struct log_ranking ranking = { arena, FROM_MS, FROM_MS, FROM_MS + 90000,
				       .onset_ms = FROM_MS + 60000 };
	struct bytes text = { 0 };
	log_ranking_skip_earlier_runs(&ranking, lines);
	log_ranking_add_lines(&ranking, "a.log", lines, NULL);
	log_ranking_finish(&ranking);
	VEC_FOREACH (const struct log_ranking_kind, kind, &ranking.kinds) {
		if (!kind->is_usual && kind->score > 0)
			bytes_printf(&text, "%s%s", text.len > 0 ? "|" : "",
				     error_text_message(kind->record.text));
	}
	vec_done(lines);
	return arena_take(arena, &text);
}

static const char *rank_text(const char *log)
{
	struct vec lines = { 0 };
	for (char *rest = arena_strdup(arena, log); rest != NULL;)
		VEC_ADD(&lines, struct excerpt_line, FROM_MS + 60000, strsep(&rest, "\n"));
	return rank(&lines);
}

static void everyday_errors_drop_out_even_if_they_are_known(UNUSED void **state)
{
	struct vec lines = { 0 };
	repeat(&lines, -3600, 90, 20, "FATAL:  password authentication failed for user \"u#\"");
	repeat(&lines, 60, 80, 1, "the gear has slipped at tooth #");
	assert_string_equal(rank(&lines), "the gear has slipped at tooth 80");
}

static void a_new_warning_outranks_bots_even_in_a_young_log(UNUSED void **state)
{
	static const char *const users[] = { "ann", "bob", "eve", "joe", "kim", "sue" };
	for (int from_s = -600; from_s <= 0; from_s += 600) {
		struct vec lines = { 0 };
		for (int s = from_s; s <= 80; s += 4)
			repeat(&lines, s, s, 1,
			       arena_printf(arena,
					    "imap-login: Aborted login (auth failed, 1 attempts): "
					    "user=<%s>, session=<%c+%c/>",
					    users[(s + 600) / 4 % 6], 'a' + (s + 600) % 23,
					    'a' + (s + 600) % 19));
		repeat(&lines, 81, 81, 1,
		       "master: Warning: service(imap): process_limit (20) reached");
		const char *ranked = rank(&lines);
		assert_true(text_has_prefix(ranked, "master: Warning:"));
		assert_int_equal(strstr(ranked, "auth failed") != NULL, from_s == 0);
	}
}

static void a_clients_data_makes_no_new_kind(UNUSED void **state)
{
	struct vec lines = { 0 };
	repeat(&lines, -600, 0, 20, "[error] no stock, client: ::1, request: \"GET /a\"");
	repeat(&lines, 60, 62, 1, "[error] no stock, client: ::1, request: \"POST /cart\"");
	repeat(&lines, 63, 63, 1, "[error] no price, client: ::1, request: \"GET /a\"");
	assert_string_equal(rank(&lines), "no price");
}

static void the_last_error_before_an_exit_is_never_usual(UNUSED void **state)
{
	for (int exit_s = 61; exit_s <= 70; exit_s += 9) {
		struct vec lines = { 0 };
		repeat(&lines, -600, 60, 30, "a[7]: ERROR the gear has slipped");
		repeat(&lines, exit_s, exit_s, 1,
		       "systemd[1]: a.service: Main process exited, code=exited");
		assert_int_equal(text_has_prefix(rank(&lines), "the gear has slipped"),
				 exit_s == 61);
	}
}

static void in_a_young_log_the_frequent_error_is_the_reason(UNUSED void **state)
{
	for (int until_s = 2; until_s <= 20; until_s += 18) {
		struct log_ranking ranking = { arena, FROM_MS, FROM_MS, .until_ms = CLOCK_END_MS };
		struct vec lines = { 0 };
		repeat(&lines, 1, 1, 1, "ERROR open /a.png: No such file or directory");
		repeat(&lines, 2, until_s, 1, "ERROR the header is big");
		log_ranking_add_lines(&ranking, "a.log", &lines, NULL);
		log_ranking_finish(&ranking);
		assert_int_equal(log_ranking_find_reason(&ranking, LOG_SENDER_AGENT, false)->count,
				 until_s - 1);
		vec_done(&lines);
	}
}

static void a_fence_agent_is_found_by_its_program(UNUSED void **state)
{
	static const char log[] =
		"2026-12-31T11:00:20Z n1 pacemaker-fenced [9] (log_action) warning: "
		"fence_ipmilan[12] stderr: [ ERROR: Failed: no login ]\n";
	assert_reason(&(struct log_agent){ "bmc", "start", "fence_ipmilan" }, LOG_FILE, log,
		      "ERROR: Failed: no login");
	assert_reason(&(struct log_agent){ "pdu", "start", "fence_apc" }, LOG_FILE, log, "");
}

static void a_rare_error_counts_once_it_surges(UNUSED void **state)
{
	struct vec lines = { 0 };
	repeat(&lines, -3540, 60, 600, "ERROR the pool is empty");
	assert_string_equal(rank(&lines), "");
	repeat(&lines, -3540, 60, 600, "ERROR the pool is empty");
	repeat(&lines, 61, 90, 1, "ERROR the pool is empty");
	assert_string_equal(rank(&lines), "the pool is empty");
}

static void a_scanners_next_path_is_usual_unless_it_repeats(UNUSED void **state)
{
	struct vec lines = { 0 };
	for (int i = -9; i <= 1; i++)
		repeat(&lines, i * 60, i * 60, 1,
		       arena_printf(arena, "ERROR no script /www/%c.php", 'm' + i));
	repeat(&lines, 61, 70, 1, "ERROR no script /www/index.php");
	assert_string_equal(rank(&lines), "no script /www/index.php");
}

static void the_newest_and_nearest_kind_comes_first(UNUSED void **state)
{
	struct vec lines = { 0 };
	repeat(&lines, -540, 60, 600, "ERROR the start has gone wrong");
	repeat(&lines, 1, 1, 1, "ERROR an earlier fault's message");
	repeat(&lines, 60, 60, 1, "cannot parse the new option");
	assert_string_equal(
		rank(&lines),
		"cannot parse the new option|the start has gone wrong|an earlier fault's message");
}

static void last_words_outrank_the_complaints_of_a_stop(UNUSED void **state)
{
	const char *ranked =
		rank_text("systemd[1]: Stopping a...\na[7]: failed to read from a "
			  "peer\nsystemd[1]: Starting a...\n"
			  "a[8]: the port is 80\na[8]: the member exists already\nsystemd[1]: "
			  "a.service: Main process exited, code=exited");
	assert_true(text_has_prefix(ranked, "the member exists already|"));
	assert_null(strstr(ranked, "failed to read"));
}

static void a_stop_is_history_once_the_next_start_has_failed(UNUSED void **state)
{
	static const struct {
		int first_s; /* of the complaint; the stop is at 60 */
		const char *end;
		bool is_shown;
	} rows[] = {
		{ 60, "systemd[1]: Failed to start a.", false },
		{ 60, "systemd[1]: Stopped a.", true },
		{ 50, "systemd[1]: Failed to start a.", true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct vec lines = { 0 };
		repeat(&lines, rows[i].first_s, 60, 5, "a[7]: failed to read from a peer");
		repeat(&lines, rows[i].first_s, 60, 5, "a[7]: failed to dial");
		repeat(&lines, 60, 60, 1, "systemd[1]: Stopping a...");
		repeat(&lines, 60, 60, 1, "a[7]: failed to read from a peer");
		repeat(&lines, 61, 61, 1, rows[i].end);
		const char *ranked = rank(&lines);
		assert_int_equal(strstr(ranked, "a peer") != NULL, rows[i].is_shown);
		assert_int_equal(strstr(ranked, "to dial") != NULL, rows[i].is_shown);
	}
}

static void a_run_that_has_worked_ends_the_earlier_faults(UNUSED void **state)
{
	static const struct {
		const char *before, *after;
		int started_s; /* the onset is at 60 */
		bool is_shown;
	} rows[] = {
		{ "systemd[1]: Stopped a.", "a[8]: ready", 30, false },
		{ "systemd[1]: Stopped a.", "a[8]: ready", 55, true },
		{ "systemd[1]: Stopped a.", "systemd[1]: a.service: Failed with result", 30, true },
		{ "systemd[1]: a.service: Scheduled restart job", "a[8]: ready", 30, true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const int s = rows[i].started_s;
		struct vec lines = { 0 };
		repeat(&lines, 20, 20, 1, "a[7]: ERROR the key is missing");
		repeat(&lines, s - 3, s - 3, 1, rows[i].before);
		repeat(&lines, s - 2, s - 2, 1, "systemd[1]: Starting a...");
		repeat(&lines, s - 1, s - 1, 1, "a[8]: ERROR the IDs are equal");
		repeat(&lines, s, s, 1, "systemd[1]: Started a.");
		repeat(&lines, s + 1, s + 1, 1, rows[i].after);
		const char *ranked = rank(&lines);
		assert_int_equal(strstr(ranked, "the key is missing") != NULL, rows[i].is_shown);
		assert_non_null(strstr(ranked, "the IDs are equal"));
	}
}

static void a_restart_keeps_the_crash_if_the_onset_is_unknown(UNUSED void **state)
{
	static const char crash[] = "systemd[1]: a.service: Failed with result 'signal'.";
	static const struct {
		const char *first, *second;
		int onset_s; /* the search ends at 90 */
		bool is_kept;
	} rows[] = {
		{ "a[7]: giving up", crash, 90, true },
		{ "a[7]: giving up", crash, 60, false },
		{ "systemd[1]: Stopping a...", crash, 90, false },
		{ "a[7]: giving up", "systemd[1]: Stopped a.", 90, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct log_ranking ranking = { arena, FROM_MS, FROM_MS, FROM_MS + 90000,
					       .onset_ms =
						       FROM_MS + rows[i].onset_s * INT64_C(1000) };
		struct vec lines = { 0 };
		repeat(&lines, 20, 20, 1, rows[i].first);
		repeat(&lines, 21, 21, 1, rows[i].second);
		repeat(&lines, 30, 30, 1, "systemd[1]: Started a.");
		log_ranking_skip_earlier_runs(&ranking, &lines);
		assert_int_equal(ranking.from_ms, FROM_MS + (rows[i].is_kept ? 0 : 30000));
		vec_done(&lines);
	}
}

static void a_fault_that_recurs_does_not_become_usual(UNUSED void **state)
{
	static const char exit[] = "systemd[1]: a.service: Main process exited, code=exited";
	struct vec lines = { 0 };
	for (int s = -600; s <= 60; s += 30) {
		repeat(&lines, s - 20, s - 20, 1, "a[7]: ERROR a client has hung up");
		repeat(&lines, s, s, 1, "a[7]: ERROR the gear has slipped");
		repeat(&lines, s, s, 1, "a[7]: giving up now");
		repeat(&lines, s + 1, s + 1, 1, exit);
	}
	const char *ranked = rank(&lines);
	assert_true(text_has_prefix(ranked, "the gear has slipped|"));
	assert_null(strstr(ranked, "hung up"));
}

static void an_early_exit_is_a_failed_start_whatever_the_units_type(UNUSED void **state)
{
#define EXITED "systemd[1]: a.service: Main process exited, code=exited, status="
	static const struct {
		int after_s;
		const char *line;
		bool has_failed;
	} rows[] = {
		{ 1, "systemd[1]: Failed to start a.", true },
		{ 1, EXITED "1/FAILURE", true },
		{ 1, EXITED "143/n/a", false },
		{ 80, EXITED "1/FAILURE", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct log_ranking ranking = { arena, FROM_MS, FROM_MS, .until_ms = CLOCK_END_MS };
		struct vec lines = { 0 };
		repeat(&lines, 0, 0, 1, "systemd[1]: Started a.");
		repeat(&lines, rows[i].after_s, rows[i].after_s, 1, rows[i].line);
		log_ranking_add_lines(&ranking, "a.service", &lines, NULL);
		log_ranking_finish(&ranking);
		assert_int_equal(ranking.has_failed_to_start, rows[i].has_failed);
		vec_done(&lines);
	}
}

static void a_complaint_of_a_successful_start_is_no_reason(UNUSED void **state)
{
#define GOOD_START "2026-12-31T10:00:00+0000 n a[7]: failed to detect the default host\n"
#define BAD_START \
	"2026-12-31T11:00:00+0000 n systemd[1]: Starting a...\n" \
	"2026-12-31T11:00:00+0000 n a[8]: failed to detect the default host\n" \
	"2026-12-31T11:00:00+0000 n a[8]: the member exists already\n" \
	"2026-12-31T11:00:00+0000 n systemd[1]: a.service: Main process exited, code=exited\n"
	assert_reason(NULL, LOG_JOURNAL, BAD_START, "failed to detect the default host");
	assert_reason(NULL, LOG_JOURNAL, GOOD_START BAD_START, "");
}

static void the_end_of_the_previous_run_is_no_reason(UNUSED void **state)
{
	assert_reason_since(FROM_MS + 900, NULL, LOG_JOURNAL,
			    "2026-12-31T10:59:58+0000 n systemd[1]: Stopping a...\n"
			    "2026-12-31T11:00:00+0000 n a[7]: ERROR a peer is gone\n"
			    "2026-12-31T11:00:00+0000 n systemd[1]: Starting a...\n"
			    "2026-12-31T11:00:00+0000 n a[8]: cannot find the gear\n",
			    "cannot find the gear");
}

static void the_error_of_an_earlier_run_is_no_reason(UNUSED void **state)
{
#define OLD_FAULT "2026-12-31T11:00:00+0000 n a[7]: ERROR key: Permission denied\n"
#define NEW_FAULT "2026-12-31T11:00:40+0000 n a[8]: cannot find the gear\n"
	assert_reason(NULL, LOG_JOURNAL, OLD_FAULT NEW_FAULT, "ERROR key: Permission denied");
	assert_reason(NULL, LOG_JOURNAL,
		      OLD_FAULT "2026-12-31T11:00:10+0000 n systemd[1]: Started a.\n" NEW_FAULT,
		      "cannot find the gear");
}

static void a_record_is_taken_whole(UNUSED void **state)
{
	static const char *const rows[][2] = {
		{ "p[7]: ERROR: renew\np[7]: Traceback (most recent call last):\np[7]:   File "
		  "\"a\", line 1\n"
		  "p[7]:     raise error\np[7]: dcs.etcd.Unknown: <database space exceeded>",
		  "dcs.etcd.Unknown: <database space exceeded>|renew" },
		{ "12:01.5 7 ERROR api Traceback (most recent call last):\n12:01.6 7 ERROR api   "
		  "File \"a\"\n"
		  "12:01.6 7 ERROR api     raise failed\n12:01.6 7 ERROR api KeyError: 'port'",
		  "KeyError: 'port'" },
		{ "yaml.ScannerError: no mapping here\n  in \"/etc/a.yml\", line 3",
		  "no mapping here in \"/etc/a.yml\", line 3" },
		{ "java.io.IOException: the disk is gone\n\tat a.B.failed(B.java:1)\n\tat a.C",
		  "the disk is gone" },
		{ "c[7]:   [MAIN  ] the first of two\nc[7]:   [KNET  ] the second of two",
		  "the first of two|the second of two" },
		{ "{\"level\":\"fatal\",\"msg\":\"cannot start\",\"error\":\"no key\"}",
		  "cannot start: no key" },
		{ "{\"level\":\"warn\",\"msg\":\"alarm raised\",\"alarm\":\"NOSPACE\"}",
		  "alarm raised: NOSPACE" },
		{ "ERROR Traceback (most recent call last):#012  File \"a\"#012OSError: no key "
		  "here",
		  "no key here" },
		{ "ERROR cannot open the database:\nINFO retrying now",
		  "cannot open the database:" },
		{ "h[7]: [ALERT]    (7) : config : 'bind' has no port",
		  "config : 'bind' has no port" },
		{ "Dec 23 14:12:08 [7] n1 corosync error   [MAIN  ] no log file", "no log file" },
		{ "Dec 23 14:12:08 [7] n1       crmd:    error: no such node", "no such node" },
		{ "systemd[1]: Failed to start the API.\napi[7]: the license has expired",
		  "the license has expired|Failed to start the API." },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_string_equal(rank_text(rows[i][0]), rows[i][1]);
}

static void secrets_and_clients_data_are_left_out(UNUSED void **state)
{
	static const char *const rows[][2] = {
		{ "ERROR no login with password=sesame", "no login with password=******" },
		{ "192.0.2.9 - ann [31/Dec/2026] \"GET /error HTTP/1.1\" 500 9", "" },
		{ "[error] no live upstreams, client: 192.0.2.9, request: \"GET /a HTTP/1.1\", "
		  "host",
		  "no live upstreams" },
		{ "(13)Permission denied: [client 192.0.2.9:41] no /a?id=ann, referer: x",
		  "(13)Permission denied: [client *] no /a" },
		{ "ERROR:  duplicate key\nDETAIL:  Key (name)=(ann) exists\nSTATEMENT:  "
		  "insert\n\t('ann')",
		  "duplicate key" },
		{ "ERROR Duplicate entry 'ann' for key", "Duplicate entry" },
		{ "Client a=1 b=2 c= d=4 e=5 f=6 g=7 h=8 i=9 user=ann was closed",
		  "Client ... was closed" },
		{ ">>> 'requirepas sesame'", ">>> 'requirepas" },
		{ "Query (0x7f12): UPDATE users SET name='ann'", "" },
		{ "CRITICAL the table is gone [SQL: select] [parameters: ann]",
		  "the table is gone" },
		{ "ERROR rabbit@n1.example.org is down", "rabbit@n1.example.org is down" },
		{ "ERROR cannot mail ann@example.org from db@15-main.service",
		  "cannot mail * from db@15-main.service" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_string_equal(rank_text(rows[i][0]), rows[i][1]);
}

static const char *make_damaged_log(uint64_t *random)
{
	static const char *const pieces[] = { "a[7]: ",
					      ":",
					      "  ",
					      "\n",
					      "\t",
					      "/",
					      "?",
					      "\"",
					      "{\"",
					      "@",
					      ".",
					      "7",
					      "]",
					      "\xff",
					      "ERROR ",
					      "Traceback (most recent call last)",
					      "  File \"",
					      " HTTP/",
					      "DETAIL:  ",
					      " near ",
					      "\nERROR password=sesame\n" };
	struct bytes text = { 0 };
	for (int i = 0; i < 40; i++) {
		*random = hash_mix(*random, 1);
		bytes_append_string(&text, pieces[*random % ARRAY_SIZE(pieces)]);
	}
	return arena_take(arena, &text);
}

static void no_log_leaks_a_password(UNUSED void **state)
{
	uint64_t random = 122;
	for (int round = 0; round < 1000; round++)
		assert_null(strstr(rank_text(make_damaged_log(&random)), "sesame"));
}

static void no_damage_hides_a_later_record(UNUSED void **state)
{
	uint64_t random = 7;
	for (int round = 0; round < 1000; round++) {
		const char *log =
			arena_printf(arena, "%s\n2026-12-31 11:01:00 ERROR a gear is gone",
				     make_damaged_log(&random));
		assert_non_null(strstr(rank_text(log), "a gear is gone"));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_reason_of_a_failure_is_found_in_the_log),
		cmocka_unit_test(a_daemon_that_gives_up_has_logged_the_cause_first),
		cmocka_unit_test(a_message_keeps_its_continuation),
		cmocka_unit_test(what_an_agents_program_printed_comes_before_its_summary),
		cmocka_unit_test(a_time_without_a_year_is_near_the_failure),
		cmocka_unit_test(everyday_errors_drop_out_even_if_they_are_known),
		cmocka_unit_test(a_new_warning_outranks_bots_even_in_a_young_log),
		cmocka_unit_test(a_clients_data_makes_no_new_kind),
		cmocka_unit_test(the_last_error_before_an_exit_is_never_usual),
		cmocka_unit_test(in_a_young_log_the_frequent_error_is_the_reason),
		cmocka_unit_test(a_fence_agent_is_found_by_its_program),
		cmocka_unit_test(a_rare_error_counts_once_it_surges),
		cmocka_unit_test(a_scanners_next_path_is_usual_unless_it_repeats),
		cmocka_unit_test(the_newest_and_nearest_kind_comes_first),
		cmocka_unit_test(last_words_outrank_the_complaints_of_a_stop),
		cmocka_unit_test(a_run_that_has_worked_ends_the_earlier_faults),
		cmocka_unit_test(a_stop_is_history_once_the_next_start_has_failed),
		cmocka_unit_test(a_restart_keeps_the_crash_if_the_onset_is_unknown),
		cmocka_unit_test(a_fault_that_recurs_does_not_become_usual),
		cmocka_unit_test(an_early_exit_is_a_failed_start_whatever_the_units_type),
		cmocka_unit_test(a_complaint_of_a_successful_start_is_no_reason),
		cmocka_unit_test(the_end_of_the_previous_run_is_no_reason),
		cmocka_unit_test(the_error_of_an_earlier_run_is_no_reason),
		cmocka_unit_test(a_record_is_taken_whole),
		cmocka_unit_test(secrets_and_clients_data_are_left_out),
		cmocka_unit_test(no_log_leaks_a_password),
		cmocka_unit_test(no_damage_hides_a_later_record),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
