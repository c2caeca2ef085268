/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/attr.h"
#include "model/flapping.h"
#include "support/test.h"

static void it_begins_within_a_window_and_ends_after_a_quiet_period(void **state)
{
	static const struct {
		enum flapping_kind kind;
		int at_s[5]; /* 0 ends them */
		int now_s;
		size_t count;
		bool holds, is_active;
	} rows[] = {
		{ FLAPPING_OUTAGES, { 0 }, 1, 0, false, false },
		{ FLAPPING_OUTAGES, { 1, 11 }, 11, 2, false, false },
		{ FLAPPING_OUTAGES, { 1, 11, 15 }, 40, 3, true, true },
		{ FLAPPING_OUTAGES, { 1, 11, 15 }, 41, 3, true, false },
		{ FLAPPING_OUTAGES, { 1, 11, 15 }, 615, 1, true, false },
		{ FLAPPING_OUTAGES, { 1, 11, 15 }, 616, 0, false, false },
		{ FLAPPING_OUTAGES, { 1, 11, 15, 614 }, 700, 1, true, true },
		{ FLAPPING_OUTAGES, { 1, 11, 15, 616 }, 700, 1, false, false },
		{ FLAPPING_OUTAGES, { 1, 400, 800, 1200 }, 1200, 2, false, false },
		{ FLAPPING_DROPS, { 1, 31 }, 31, 2, true, true },
		{ FLAPPING_DROPS, { 1, 32 }, 32, 1, false, false },
		{ FLAPPING_DROPS, { 1, 100, 102 }, 112, 2, true, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct flapping f = { 0 };
		const int64_t now_ms = rows[i].now_s * INT64_C(1000);
		for (const int *at_s = rows[i].at_s; *at_s != 0; at_s++)
			flapping_add(&f, *at_s * INT64_C(1000));
		if (flapping_count(&f, rows[i].kind, now_ms) != rows[i].count ||
		    flapping_holds(&f, rows[i].kind, now_ms) != rows[i].holds ||
		    flapping_is_active(&f, rows[i].kind, now_ms) != rows[i].is_active)
			fail_msg("row %zu", i);
	}
}

static void the_newest_failures_are_kept(void **state)
{
	struct flapping f = { 0 };
	for (int64_t ms = 1; ms <= 20; ms++)
		flapping_add(&f, ms);
	flapping_prolong(&f, 25);
	assert_int_equal(f.at_ms[0], 21 - FLAPPING_KEPT);
	assert_int_equal(flapping_last_ms(&f), 25);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_begins_within_a_window_and_ends_after_a_quiet_period),
		cmocka_unit_test(the_newest_failures_are_kept),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
