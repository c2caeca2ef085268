/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Log lines in the forms of all versions and tools, and moments as a person types them. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/zone.h"
#include "history/timeline/log_clock.h"
#include "history/timeline/log_line.h"
#include "support/test.h"

#define UNTIL_MS INT64_C(1772500000000) /* 2026-03-03 01:06:40 UTC */

static const struct {
	const char *line;
	const char *at; /* local, with the computed year */
	int64_t offset_ms; /* -1: the line names none */
	const char *host;
	const char *program;
	const char *text;
} lines[] = {
	{ "Mar 02 10:00:01.250 mars pacemaker-controld  [8] (f@x.c:1) \tnotice: Quorum lost | a=1",
	  "2026-03-02T10:00:01Z", -1, "mars", "pacemaker-controld", "Quorum lost" },
	{ "Mar  2 10:00:01 [77] mars       crmd:   notice: crm_update_quorum:\tQuorum lost",
	  "2026-03-02T10:00:01Z", -1, "mars", "crmd", "Quorum lost" },
	{ "Dec 31 23:59:59 mars.example.org crmd[77]:  notice: Quorum lost", "2025-12-31T23:59:59Z",
	  -1, "mars.example.org", "crmd", "Quorum lost" },
	{ "2026-03-02T10:00:01.250000+0530 mars corosync[6]:   [KNET  ] link: host: 2 link: 0 is "
	  "down",
	  "2026-03-02T10:00:01Z", 19800000, "mars", "corosync",
	  "[KNET  ] link: host: 2 link: 0 is down" },
	{ "2026-03-02T10:00:01-05:00 mars haproxy[9]: [WARNING]  (9) : Server a/b is UP",
	  "2026-03-02T10:00:01Z", -18000000, "mars", "haproxy", "Server a/b is UP" },
	{ "2026-03-02T10:00:01Z mars haproxy[9]: [ALERT] 060/100001 (9) : backend a has no server "
	  "available!",
	  "2026-03-02T10:00:01Z", 0, "mars", "haproxy", "backend a has no server available!" },
	{ "M\303\244r 02 10:00:01 mars pacemakerd[1]:  notice: Shutting down Pacemaker",
	  "2026-03-02T10:00:01Z", -1, "mars", "pacemakerd", "Shutting down Pacemaker" },
	/* Before the time: zeros after a power cut, a priority, the file and line of grep, the day of the week. */
	{ "\r   <29>Mar  2 10:00:01 mars crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z",
	  -1, "mars", "crmd", "Quorum lost" },
	{ "<29>1 2026-03-02T10:00:01.250+01:00 mars crmd 77 - [meta id=\"1\"]  notice: Quorum lost",
	  "2026-03-02T10:00:01Z", 3600000, "mars", "crmd", "Quorum lost" },
	{ "<29>1 2026-03-02T10:00:01Z mars corosync 6 - [a b=\"1\"][c d=\"2\"] [TOTEM ] Token",
	  "2026-03-02T10:00:01Z", 0, "mars", "corosync", "[TOTEM ] Token" },
	{ "log/messages-1:812:Mar  2 10:00:01 mars crmd[77]:  notice: Quorum lost",
	  "2026-03-02T10:00:01Z", -1, "mars", "crmd", "Quorum lost" },
	{ "Mon Mar  2 10:00:01 mars crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z", -1,
	  "mars", "crmd", "Quorum lost" },
	/* journalctl's short-full and short-unix. "IST" has three meanings. */
	{ "Mon 2026-03-02 10:00:01 CET mars crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z",
	  3600000, "mars", "crmd", "Quorum lost" },
	{ "Mon 2026-03-02 10:00:01 IST mars crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z",
	  -1, "mars", "crmd", "Quorum lost" },
	{ "Mon 2026-03-02 10:00:01 -03 mars crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z",
	  -10800000, "mars", "crmd", "Quorum lost" },
	{ "1772445601.250000 mars crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z", 0,
	  "mars", "crmd", "Quorum lost" },
	/* A unit of systemd in place of a program, and a line without a host. */
	{ "Mon 2026-03-02 10:00:01 CET mars pacemaker.service[77]:  notice: Quorum lost",
	  "2026-03-02T10:00:01Z", 3600000, "mars", "pacemaker", "Quorum lost" },
	{ "Mon 2026-03-02 10:00:01 CET mars init.scope[1]: Started a.service.",
	  "2026-03-02T10:00:01Z", 3600000, "mars", "systemd", "Started a.service." },
	{ "Mar  2 10:00:01 crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z", -1, "", "crmd",
	  "Quorum lost" },
	/* The year where other lines have none. */
	{ "Mar  2 2025 10:00:01 mars crmd[77]:  notice: Quorum lost", "2025-03-02T10:00:01Z", -1,
	  "mars", "crmd", "Quorum lost" },
	{ "2025 Mar  2 10:00:01 mars crmd[77]:  notice: Quorum lost", "2025-03-02T10:00:01Z", -1,
	  "mars", "crmd", "Quorum lost" },
	{ "2025/03/02 10:00:01 mars crmd[77]:  notice: Quorum lost", "2025-03-02T10:00:01Z", -1,
	  "mars", "crmd", "Quorum lost" },
	{ "Mar  2 10:00:01 4711 crmd[77]:  notice: Quorum lost", "2026-03-02T10:00:01Z", -1, "4711",
	  "crmd", "Quorum lost" },
	/* Collectors of container logs add their own time, and the program's line may have nothing but a message. */
	{ "2026-03-02T10:00:01.250000000Z [WARNING]  (8) : Server a/b is UP",
	  "2026-03-02T10:00:01Z", 0, "", "", "Server a/b is UP" },
	{ "2026-03-02T10:00:01.25000001Z stderr F Server a/b is UP", "2026-03-02T10:00:01Z", 0, "",
	  "", "Server a/b is UP" },
	{ "2026-03-02T10:00:01.250000000Z Mar  2 11:00:01 mars haproxy[9]: Server a/b is UP",
	  "2026-03-02T10:00:01Z", 0, "mars", "haproxy", "Server a/b is UP" },
	{ "[pod/lb-0/haproxy] 2026-03-02T10:00:01.250000000Z Server a/b is UP",
	  "2026-03-02T10:00:01Z", 0, "", "", "Server a/b is UP" },
	{ "lb-1  | 2026-03-02T10:00:01.250000000Z Server a/b is UP", "2026-03-02T10:00:01Z", 0, "",
	  "", "Server a/b is UP" },
	{ "2026-03-02T10:00:01+01:00 {app=\"lb\"} mars: Server a/b is UP", "2026-03-02T10:00:01Z",
	  3600000, "", "", "mars: Server a/b is UP" },
	/* A central log, and ts(1), put their own time in front. What a program prints has a time, too. */
	{ "2026-03-02T10:00:01Z central Mar  2 11:00:01 mars crmd[77]:  notice: Quorum lost",
	  "2026-03-02T10:00:01Z", 0, "mars", "crmd", "Quorum lost" },
	{ "Mar 02 10:00:01 Mar  2 10:00:00 mars crmd[77]:  notice: Quorum lost",
	  "2026-03-02T10:00:01Z", -1, "mars", "crmd", "Quorum lost" },
	{ "Mar 02 10:00:01 mars podman[7]: 2026-03-02 10:00:00 web app: ready",
	  "2026-03-02T10:00:01Z", -1, "mars", "podman", "2026-03-02 10:00:00 web app: ready" },
	{ "Mar 02 10:00:01 podman[7]: 2026-03-02 10:00:00 web app: ready", "2026-03-02T10:00:01Z",
	  -1, "", "podman", "2026-03-02 10:00:00 web app: ready" },
	/* Before the message: busybox's facility, the process of 1.1.6, a function without "_". */
	{ "Mar  2 10:00:01 mars daemon.notice crmd[77]:  notice: Quorum lost",
	  "2026-03-02T10:00:01Z", -1, "mars", "crmd", "Quorum lost" },
	{ "Mar  2 10:00:01 mars crmd: [77]: WARN: Quorum lost", "2026-03-02T10:00:01Z", -1, "mars",
	  "crmd", "Quorum lost" },
	{ "Mar  2 10:00:01 [77] mars pacemakerd:   notice: main:\tStarting Pacemaker 1.1.10",
	  "2026-03-02T10:00:01Z", -1, "mars", "pacemakerd", "Starting Pacemaker 1.1.10" },
	{ "Mar 02 10:00:01 corosync [TOTEM ] A processor failed, forming new configuration.",
	  "2026-03-02T10:00:01Z", -1, "", "corosync",
	  "[TOTEM ] A processor failed, forming new configuration." },
	{ "Mar  2 10:00:01 [6] mars corosync notice  [TOTEM ] Token has not been received in 9 ms",
	  "2026-03-02T10:00:01Z", -1, "mars", "corosync",
	  "[TOTEM ] Token has not been received in 9 ms" },
};

static void assert_piece(struct slice piece, const char *expected)
{
	char text[256];
	snprintf(text, sizeof(text), "%.*s", (int)piece.len, piece.s);
	assert_string_equal(text, expected);
}

static void test_each_form_of_line(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		struct log_line line;
		char at[CLOCK_RFC3339_SIZE];
		assert_true(log_line_split(lines[i].line, strlen(lines[i].line), &line));
		int64_t local =
			line.has_year ? line.local_ms : log_line_with_year(line.local_ms, UNTIL_MS);
		assert_string_equal(clock_rfc3339(local, at, sizeof(at)), lines[i].at);
		assert_int_equal(line.has_zone ? line.offset_ms : -1, lines[i].offset_ms);
		assert_piece(line.host, lines[i].host);
		assert_piece(line.program, lines[i].program);
		assert_piece(line.text, lines[i].text);
	}
}

/* After a power cut, a log file can have zeros before the next line. */
static void test_zeros_in_front(void **state)
{
	static const char text[] = "\0\0\0\0Mar  2 10:00:01 mars crmd[77]:  notice: Quorum lost";
	struct log_line line;
	assert_true(log_line_split(text, sizeof(text) - 1, &line));
	assert_piece(line.text, "Quorum lost");
	assert_false(log_line_split(text, 4, &line));
}

/* For example JSON without blanks: a search through the whole line after each colon would take far too long. */
static void test_a_long_line_with_many_colons(void **state)
{
	size_t len = (size_t)1 << 20;
	char *text = xcalloc(1, len);
	struct log_line line;
	for (size_t i = 0; i < len; i++)
		text[i] = i % 2 == 0 ? 'a' : ':';
	assert_false(log_line_split(text, len, &line));
	free(text);
}

/* Months as the journal writes them, each in some of the languages. */
static void test_months_of_other_languages(void **state)
{
	static const struct {
		const char *name;
		int month;
	} months[] = {
		{ " 1月", 1 },  { "12月", 12 },   { " 9월", 9 },   { "янв", 1 },  { "мая", 5 },
		{ "дек", 12 },  { "лис", 11 },    { "Oca", 1 },    { "Ağu", 8 },  { "Şub", 2 },
		{ "Kas", 11 },  { "marras", 11 }, { "maalis", 3 }, { "čec", 7 },  { "čen", 6 },
		{ "szept", 9 }, { "juil.", 7 },   { "juin", 6 },   { "Δεκ", 12 }, { "13月", 0 },
		{ "0月", 0 },   { "xyz", 0 },     { "דצמ", 12 },   { "ינו", 1 },  { "يناير", 1 },
		{ "أغس", 8 },   { "rugs.", 9 },   { "liep.", 7 },  { "avg", 8 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(months); i++) {
		char text[128];
		char at[CLOCK_RFC3339_SIZE];
		char expected[8];
		struct log_line line;
		snprintf(text, sizeof(text), "%s 02 10:00:01 mars crmd[1]:  notice: Quorum lost",
			 months[i].name);
		assert_int_equal(log_line_split(text, strlen(text), &line), months[i].month != 0);
		if (months[i].month == 0)
			continue;
		snprintf(expected, sizeof(expected), "-%02d-02", months[i].month);
		assert_non_null(strstr(clock_rfc3339(line.local_ms, at, sizeof(at)), expected));
	}
}

/* "lip", "srp" and "lis" are June, July and October in Croatian, and the months after these in Polish or Czech. */
static void test_croatian_months(void **state)
{
	static const struct {
		const char *months[4]; /* of the lines of a log */
		int day;
		int until; /* the month in which the log was written last */
		bool croatian;
	} logs[] = {
		{ { "svi", "lip" }, 2, 12, true },  { { "lip", "kol" }, 2, 12, true },
		{ { "lip", "srp" }, 2, 12, true },  { { "lip", "sie" }, 2, 12, false },
		{ { "srp", "zář" }, 2, 12, false }, { { "čec", "srp" }, 2, 12, false },
		{ { "lip" }, 2, 6, true },          { { "lip" }, 2, 7, false },
		{ { "srp" }, 2, 7, true },          { { "srp" }, 2, 8, false },
		{ { "lis" }, 2, 10, true },         { { "lis", "pro" }, 2, 12, false },
		{ { "lis" }, 31, 12, true },        { { "lip" }, 31, 12, false },
		{ { "Jun" }, 2, 6, false },         { { "lis" }, 2, 12, false }, /* unknown */
	};
	for (size_t i = 0; i < ARRAY_SIZE(logs); i++) {
		char text[256] = "";
		char until[CLOCK_RFC3339_SIZE];
		int64_t until_ms;
		for (size_t k = 0; k < ARRAY_SIZE(logs[i].months) && logs[i].months[k] != NULL; k++)
			snprintf(text + strlen(text), sizeof(text) - strlen(text),
				 "%s %02d 10:00:01 mars crmd[1]:  notice: Quorum lost\n",
				 logs[i].months[k], logs[i].day);
		snprintf(until, sizeof(until), "2026-%02d-03T00:00:00Z", logs[i].until);
		assert_true(clock_parse(until, NULL, &until_ms));
		if (log_is_croatian(text, strlen(text), until_ms) != logs[i].croatian)
			fail_msg("until %s: %s", until, text);
	}
	struct log_line line;
	static const char text[] = "lip 02 10:00:01 mars crmd[1]:  notice: Quorum lost";
	char at[CLOCK_RFC3339_SIZE];
	assert_true(log_line_split(text, strlen(text), &line));
	assert_non_null(strstr(clock_rfc3339(line.local_ms, at, sizeof(at)), "-07-02T10"));
	assert_non_null(strstr(clock_rfc3339(line.croatian_ms, at, sizeof(at)), "-06-02T10"));
}

/* A line that is cut off anywhere is accepted or refused, but never read beyond its end. */
static void test_lines_that_are_cut(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		for (size_t len = 0; len < strlen(lines[i].line); len++) {
			char *cut = malloc(len + 1);
			struct log_line line;
			assert_non_null(cut);
			memcpy(cut, lines[i].line, len);
			if (log_line_split(cut, len, &line))
				assert_true(line.text.s + line.text.len <= cut + len);
			free(cut);
		}
	}
}

static void test_moments(void **state)
{
	static const struct {
		const char *typed;
		const char *means;
	} moments[] = {
		{ "2h", "2026-03-02T23:06:40Z" },
		{ "2026-03-01T08:00:00Z", "2026-03-01T08:00:00Z" },
		{ "2026-03-01 08:00", "2026-03-01T08:00:00Z" },
		{ "2026-03-01", "2026-03-01T00:00:00Z" },
		{ "00:30", "2026-03-03T00:30:00Z" },
		{ "03:12", "2026-03-02T03:12:00Z" }, /* it is not three yet */
	};
	struct error err;
	int64_t at_ms;
	for (size_t i = 0; i < ARRAY_SIZE(moments); i++) {
		char at[CLOCK_RFC3339_SIZE];
		if (!moment_parse(moments[i].typed, UNTIL_MS, &zone_utc, &at_ms, &err))
			fail_msg("%s", err.text);
		assert_string_equal(clock_rfc3339(at_ms, at, sizeof(at)), moments[i].means);
	}
	assert_false(moment_parse("25:00", UNTIL_MS, &zone_utc, &at_ms, &err));
	assert_false(moment_parse("", UNTIL_MS, NULL, &at_ms, &err));
}

#define LONG_LINE "Mar  2 10:00:01 mars crmd[77]:  notice: Result of start operation"

static void assert_joined(const char *text, const char *line, size_t count)
{
	size_t joined;
	struct slice rest = slice_of(text);
	struct arena *arena = arena_new();
	const struct log_wrap wrap = log_wrap_find(text, strlen(text));
	assert_piece(log_wrap_join(&wrap, &rest, arena, &joined), line);
	assert_int_equal(joined, count);
	assert_ptr_equal(rest.s, text + strlen(text));
	arena_free(arena);
}

static void test_lines_that_were_broken(void **state)
{
	/* Lines that were broken by a mail program, and by a terminal, which breaks within words. */
	assert_joined(LONG_LINE "\nfor shop on mars: ok\n", LONG_LINE " for shop on mars: ok", 2);
	assert_joined(LONG_LINE
		      " f\n"
		      "or shop on mars: error (it does not answer, and that for so long ti\n"
		      "me)\n",
		      LONG_LINE
		      " for shop on mars: error (it does not answer, and that for so long time)",
		      3);
	/* Whole lines: further lines of a message, and words that had room in the line before. */
	const char *const whole[] = {
		LONG_LINE "\n    for shop on mars: ok, and more that makes this line the longest\n",
		LONG_LINE "\nok\n" LONG_LINE " for shop on mars\n",
		LONG_LINE "\n" LONG_LINE "\n",
	};
	for (size_t i = 0; i < ARRAY_SIZE(whole); i++)
		assert_int_equal(log_wrap_find(whole[i], strlen(whole[i])).width, 0);
}

/* A prompt, or a remark of the person who copied the log, after the longest line. */
static void test_lines_that_others_follow(void **state)
{
	static const char *const others[] = {
		"[root@mars ~]# ", "root@mars:~# exit",
		"$ exit",          "lines 1-3/3 (END)",
		"lines 1-24",      "(END)",
		"[...]",           "...",
	};
	static const char *const wholes[] = {
		LONG_LINE " for shop on mars: ok",
		LONG_LINE " for shop on mars: 7 (not running)",
		"Mar  2 10:00:01 mars crmd[77]: notice: Initiating stop operation x_stop_0 on mars",
	};
	char text[512];
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		for (size_t k = 0; k < ARRAY_SIZE(wholes); k++) {
			/* Twice, so that it looks as if a terminal had broken the lines. */
			snprintf(text, sizeof(text), "%s\n%s\n%s\n%s\n", wholes[k], others[i],
				 wholes[k], others[i]);
			assert_int_equal(log_wrap_find(text, strlen(text)).width, 0);
		}
	}
	/* A result can only be followed by its details, not by a remark. */
	static const char *const results[] = {
		LONG_LINE " for shop on mars: ok",
		LONG_LINE " for shop on mars: not running",
		"Mar  2 10:00:01 mars crmd[77]: notice: Node venus with a long name is now lost",
	};
	for (size_t i = 0; i < ARRAY_SIZE(results); i++) {
		snprintf(text, sizeof(text), "%s\nsee ticket 12\n", results[i]);
		assert_int_equal(log_wrap_find(text, strlen(text)).width, 0);
	}
	assert_joined(LONG_LINE " for shop on mars: ok\n| rc=0 call=7\n",
		      LONG_LINE " for shop on mars: ok | rc=0 call=7", 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_each_form_of_line),
		cmocka_unit_test(test_zeros_in_front),
		cmocka_unit_test(test_a_long_line_with_many_colons),
		cmocka_unit_test(test_months_of_other_languages),
		cmocka_unit_test(test_croatian_months),
		cmocka_unit_test(test_lines_that_are_cut),
		cmocka_unit_test(test_moments),
		cmocka_unit_test(test_lines_that_were_broken),
		cmocka_unit_test(test_lines_that_others_follow),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
