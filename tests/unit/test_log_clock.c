/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The times of log lines that name neither a year nor a zone, even if the clock was changed between them. */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "history/timeline/log_clock.h"
#include "history/timeline/log_line.h"
#include "support/test.h"

/* A line with a local time. Its message can contain the same moment with a known zone. */
struct timed_line {
	const char *local;
	const char *instant; /* NULL: the message has no time */
};

static int64_t instant_of(const char *text)
{
	int64_t ms;
	if (!clock_parse(text, NULL, &ms))
		fail_msg("%s is no time", text);
	return ms;
}

static void put_line(struct bytes *log, const struct timed_line *line)
{
	bytes_printf(log, "%s mars pacemaker-attrd[9]:  notice: ", line->local);
	if (line->instant == NULL)
		bytes_append_string(log, "Quorum lost\n");
	else
		bytes_printf(log,
			     "Setting last-failure-x#monitor_10000[mars]: (unset) -> %lld | from\n",
			     (long long)(instant_of(line->instant) / 1000));
}

/* Reads a log, and compares the times of its lines. */
static void assert_times(const struct timed_line *lines, const char *const *expected, size_t count)
{
	struct bytes log = { 0 };
	struct log_clock clock;
	for (size_t i = 0; i < count; i++)
		put_line(&log, &lines[i]);
	struct assumed_zone utc = time_zones_assume(&zone_utc, NULL);
	log_clock_begin(&clock, log.data, log.len, instant_of("2026-12-31T00:00:00Z"), NULL, &utc);
	const char *text = log.data;
	for (size_t i = 0; i < count; i++) {
		struct log_line line;
		char at[CLOCK_RFC3339_SIZE];
		size_t len = strcspn(text, "\n");
		assert_true(log_line_split(text, len, &line));
		assert_string_equal(clock_rfc3339(log_clock_next(&clock, &line), at, sizeof(at)),
				    expected[i]);
		text += len + 1;
	}
	log_clock_done(&clock);
	bytes_done(&log);
}

#define ASSERT_TIMES(lines, expected) \
	do { \
		_Static_assert(ARRAY_SIZE(lines) == ARRAY_SIZE(expected), "each line has a time"); \
		assert_times(lines, expected, ARRAY_SIZE(lines)); \
	} while (0)

static void test_the_end_of_summer_time_in_europe(void **state)
{
	static const struct timed_line lines[] = {
		{ "Oct 24 10:00:00", "2026-10-24T08:00:00Z" },
		{ "Oct 25 01:30:00", NULL },
		{ "Oct 25 02:50:00", NULL },
		{ "Oct 25 02:05:00", NULL },
		{ "Oct 25 03:30:00", NULL },
		{ "Oct 26 10:00:00", NULL },
		{ "Oct 26 10:00:00", "2026-10-26T09:00:00Z" },
	};
	static const char *const expected[] = {
		"2026-10-24T08:00:00Z", "2026-10-24T23:30:00Z", "2026-10-25T00:50:00Z",
		"2026-10-25T01:05:00Z", "2026-10-25T02:30:00Z", "2026-10-26T09:00:00Z",
		"2026-10-26T09:00:00Z",
	};
	ASSERT_TIMES(lines, expected);
}

static void test_its_beginning_in_america(void **state)
{
	static const struct timed_line lines[] = {
		{ "Mar  7 10:00:00", "2026-03-07T15:00:00Z" },
		{ "Mar  8 01:30:00", NULL },
		{ "Mar  8 03:30:00", NULL },
		{ "Mar 20 10:00:00", "2026-03-20T14:00:00Z" },
	};
	static const char *const expected[] = {
		"2026-03-07T15:00:00Z",
		"2026-03-08T06:30:00Z",
		"2026-03-08T07:30:00Z",
		"2026-03-20T14:00:00Z",
	};
	ASSERT_TIMES(lines, expected);
}

static void test_a_log_with_one_time_that_has_a_zone(void **state)
{
	static const struct timed_line lines[] = {
		{ "Dec 30 23:00:00", NULL },
		{ "Dec 30 23:30:00", "2026-12-30T18:00:00Z" },
	};
	static const char *const expected[] = { "2026-12-30T17:30:00Z", "2026-12-30T18:00:00Z" };
	ASSERT_TIMES(lines, expected);
}

static void test_a_log_without_a_zone(void **state)
{
	static const struct timed_line lines[] = { { "Dec 30 23:00:00", NULL } };
	static const char *const expected[] = { "2026-12-30T23:00:00Z" };
	ASSERT_TIMES(lines, expected);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_the_end_of_summer_time_in_europe),
		cmocka_unit_test(test_its_beginning_in_america),
		cmocka_unit_test(test_a_log_with_one_time_that_has_a_zone),
		cmocka_unit_test(test_a_log_without_a_zone),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
