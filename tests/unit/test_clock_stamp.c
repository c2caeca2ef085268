/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/attr.h"
#include "base/clock.h"
#include "base/clock_stamp.h"
#include "support/test.h"

static void test_a_step_changes_no_age(void **state)
{
	for (int days = -1; days <= 1; days++) {
		struct clock_stamp then = clock_stamp_now();
		then.uptime_ms -= CLOCK_HOUR_MS;
		then.wall_ms += days * CLOCK_DAY_MS - CLOCK_HOUR_MS;
		assert_in_range(clock_stamp_age_ms(then, then.wall_ms), 59 * CLOCK_MINUTE_MS,
				61 * CLOCK_MINUTE_MS);
	}
}

static void test_the_future_of_an_earlier_boot_is_past(void **state)
{
	struct clock_stamp then = clock_stamp_now();
	then.boot++;
	then.wall_ms += CLOCK_DAY_MS;
	assert_int_equal(clock_stamp_step_ms(then), 0);
	assert_in_range(clock_stamp_age_ms(then, then.wall_ms), then.uptime_ms / 2,
			then.uptime_ms + CLOCK_MINUTE_MS);
}

static void test_only_three_valid_numbers_are_a_stamp(void **state)
{
	static const char *const bad[] = { "",       "1",       "1 2",
					   "1 -2 3", "1 2 3 4", "1 2 9223372036854775807" };
	char text[CLOCK_STAMP_SIZE];
	assert_string_equal(clock_stamp_format(clock_stamp_parse("1 2 3"), text), "1 2 3");
	for (size_t i = 0; i < ARRAY_SIZE(bad); i++)
		assert_int_equal(clock_stamp_parse(bad[i]).boot, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_step_changes_no_age),
		cmocka_unit_test(test_the_future_of_an_earlier_boot_is_past),
		cmocka_unit_test(test_only_three_valid_numbers_are_a_stamp),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
