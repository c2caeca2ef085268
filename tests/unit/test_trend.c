/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/trend.h"
#include "support/test.h"

#define NOON (20000 * CLOCK_DAY_MS + 12 * CLOCK_HOUR_MS)

static const char *shown(struct trend_counts counts, enum trend_measure measure)
{
	static char text[32];
	return trend_format(trend_value(counts, measure), measure, text);
}

/* Polls every 2s. */
static void feed(struct trend_log *log, int64_t from_ms, int64_t to_ms, float rate, float failing)
{
	for (int64_t at_ms = from_ms + 2000; at_ms <= to_ms; at_ms += 2000)
		trend_log_add(log, at_ms,
			      (struct trend_counts){ 2000, 2 * rate, 2 * failing, 2 * rate,
						     2 * rate * 8 });
}

static struct trend minutes_of(const struct trend_log *log, int64_t to_ms)
{
	struct trend trend = trend_make(to_ms, TREND_SPAN_MS, 30);
	trend_merge(&trend, &log->trend);
	return trend;
}

static void unseen_time_is_unknown_and_idle_time_is_zero(void **state)
{
	struct trend_log log = { 0 };
	feed(&log, NOON, NOON + CLOCK_MINUTE_MS, 200, 50);
	feed(&log, NOON + 2 * CLOCK_MINUTE_MS, NOON + 3 * CLOCK_MINUTE_MS, 0, 0);
	const struct trend trend = minutes_of(&log, NOON + 3 * CLOCK_MINUTE_MS - 1);
	assert_string_equal(shown(trend.buckets[26].counts, TREND_REQUESTS), "");
	assert_string_equal(shown(trend.buckets[27].counts, TREND_REQUESTS), "200/s");
	assert_string_equal(shown(trend.buckets[27].counts, TREND_ERRORS), "25%");
	assert_string_equal(shown(trend.buckets[27].counts, TREND_LATENCY), "8ms");
	assert_string_equal(shown(trend.buckets[28].counts, TREND_ERRORS), "");
	assert_string_equal(shown(trend.buckets[29].counts, TREND_REQUESTS), "0/s");
	assert_string_equal(shown(trend.buckets[29].counts, TREND_LATENCY), "");
}

static void counts_from_a_long_absence_fill_nothing(void **state)
{
	struct trend_log log = { 0 };
	trend_log_add(&log, NOON, (struct trend_counts){ .seen_ms = 600000, .requests = 900 });
	assert_true(trend_peak(&log.trend, TREND_REQUESTS) < 0);
}

static void old_counts_leave_the_log(void **state)
{
	struct trend_log log = { 0 };
	feed(&log, NOON, NOON + CLOCK_MINUTE_MS, 900, 0);
	feed(&log, NOON + CLOCK_MINUTE_MS, NOON + 30 * CLOCK_MINUTE_MS, 10, 0);
	assert_int_equal((int)(trend_peak(&log.trend, TREND_REQUESTS) + 0.5), 900);
	feed(&log, NOON + 30 * CLOCK_MINUTE_MS, NOON + 31 * CLOCK_MINUTE_MS, 10, 0);
	assert_int_equal((int)(trend_peak(&log.trend, TREND_REQUESTS) + 0.5), 10);
}

static void current_errors_show_at_once_and_end_within_seconds(void **state)
{
	struct trend_log log = { 0 };
	feed(&log, NOON, NOON + 60000, 10, 0);
	feed(&log, NOON + 60000, NOON + 62000, 10, 10);
	assert_string_equal(shown(log.trend.current, TREND_ERRORS), "25%");
	feed(&log, NOON + 62000, NOON + 74000, 10, 0);
	assert_string_equal(shown(log.trend.current, TREND_ERRORS), "0%");
}

static void a_clock_step_moves_the_log(void **state)
{
	struct trend_log log = { 0 };
	feed(&log, NOON, NOON + CLOCK_MINUTE_MS, 7, 0);
	trend_log_shift(&log, -CLOCK_HOUR_MS);
	const struct trend trend = minutes_of(&log, NOON - CLOCK_HOUR_MS);
	assert_string_equal(shown(trend.buckets[29].counts, TREND_REQUESTS), "7/s");
}

static void an_outage_marks_only_its_buckets_and_beats_an_action(void **state)
{
	struct trend trend = trend_make(NOON - 1, 4 * CLOCK_MINUTE_MS, 4);
	trend_mark(&trend, NOON - CLOCK_HOUR_MS, NOON - 4 * CLOCK_MINUTE_MS, TREND_DOWN);
	trend_mark(&trend, NOON - 121000, NOON - CLOCK_MINUTE_MS, TREND_DOWN);
	trend_mark(&trend, NOON - 90000, NOON + CLOCK_HOUR_MS, TREND_ACTION);
	assert_int_equal(trend.buckets[0].mark, TREND_UNMARKED);
	assert_int_equal(trend.buckets[1].mark, TREND_DOWN);
	assert_int_equal(trend.buckets[2].mark, TREND_DOWN);
	assert_int_equal(trend.buckets[3].mark, TREND_ACTION);
}

static void values_are_short_and_a_little_is_not_none(void **state)
{
	char text[32];
	assert_string_equal(trend_format(0.001, TREND_ERRORS, text), "0.1%");
	assert_string_equal(trend_format(0.4, TREND_REQUESTS, text), "0.4/s");
	assert_string_equal(trend_format(123456, TREND_REQUESTS, text), "123k/s");
	assert_string_equal(trend_format(1234, TREND_LATENCY, text), "1.2s");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(unseen_time_is_unknown_and_idle_time_is_zero),
		cmocka_unit_test(counts_from_a_long_absence_fill_nothing),
		cmocka_unit_test(old_counts_leave_the_log),
		cmocka_unit_test(current_errors_show_at_once_and_end_within_seconds),
		cmocka_unit_test(a_clock_step_moves_the_log),
		cmocka_unit_test(an_outage_marks_only_its_buckets_and_beats_an_action),
		cmocka_unit_test(values_are_short_and_a_little_is_not_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
