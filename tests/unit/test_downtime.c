/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How the observations of several sources become outages. */

#include "base/attr.h"
#include "model/downtime.h"
#include "support/test.h"

static const struct downtime by_pacemaker = { { 9, 10 }, { 16, 20 }, DOWNTIME_BY_PACEMAKER };

/* The only outage, whichever observation comes first. */
static struct downtime merge(struct downtime a, struct downtime b)
{
	struct downtime items[] = { a, b };
	struct downtime swapped[] = { b, a };
	assert_int_equal(downtime_merge(items, 2), 1);
	assert_int_equal(downtime_merge(swapped, 2), 1);
	assert_memory_equal(&items[0].began, &swapped[0].began, sizeof(a.began));
	assert_memory_equal(&items[0].ended, &swapped[0].ended, sizeof(a.ended));
	return items[0];
}

static void the_first_source_has_the_start_and_the_best_one_the_end(void **state)
{
	static const struct {
		struct downtime_edge checks, end;
	} rows[] = {
		{ { 17, 18 }, { 17, 18 } }, /* within Pacemaker's bounds */
		{ { 24, 25 }, { 20, 25 } }, /* clients get through later */
		{ { 14, 15 }, { 16, 20 } }, /* it listens before it has started */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct downtime outage =
			merge(by_pacemaker,
			      (struct downtime){ { 12, 13 }, rows[i].checks, DOWNTIME_BY_CHECKS });
		assert_int_equal(outage.began.to_ms, 10);
		assert_int_equal(outage.ended.from_ms, rows[i].end.from_ms);
		assert_int_equal(outage.ended.to_ms, rows[i].end.to_ms);
	}
	const struct downtime earlier = { { 4, 5 }, { 17, 18 }, DOWNTIME_BY_REQUESTS };
	assert_int_equal(merge(by_pacemaker, earlier).began.to_ms, 5);
	assert_int_equal(merge(by_pacemaker, earlier).ended.to_ms, 18);
}

static void an_outage_is_open_while_any_source_has_it_down(void **state)
{
	const struct downtime_edge open = { DOWNTIME_OPEN, DOWNTIME_OPEN };
	const struct downtime checks = { { 12, 13 }, { 17, 18 }, DOWNTIME_BY_CHECKS };
	assert_int_equal(merge(by_pacemaker, (struct downtime){ checks.began, open, checks.source })
				 .ended.to_ms,
			 DOWNTIME_OPEN);
	assert_int_equal(
		merge((struct downtime){ by_pacemaker.began, open, DOWNTIME_BY_PACEMAKER }, checks)
			.ended.to_ms,
		DOWNTIME_OPEN);
}

static void healthy_time_separates_two_outages(void **state)
{
	struct downtime items[] = { { { 20, 21 }, { 29, 30 }, DOWNTIME_BY_CHECKS }, by_pacemaker };
	assert_int_equal(downtime_merge(items, 2), 2);
	assert_int_equal(items[0].ended.to_ms, 20);
	assert_int_equal(items[1].began.to_ms, 21);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_source_has_the_start_and_the_best_one_the_end),
		cmocka_unit_test(an_outage_is_open_while_any_source_has_it_down),
		cmocka_unit_test(healthy_time_separates_two_outages),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
