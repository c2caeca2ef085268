/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The outages of one entity, from a series of its states. */

#include "base/attr.h"
#include "history/outages/availability.h"
#include "support/test.h"

static void set(struct availability *availability, int64_t at_s, enum availability_state state,
		const char *cause)
{
	availability_set_time(availability, at_s * 1000, 0);
	availability_set(availability, AVAILABILITY_RESOURCE, "vip", state, cause, NULL);
}

static void a_planned_outage_that_turns_into_a_failure_is_unplanned(void **state)
{
	struct availability availability = { 0 };
	set(&availability, 100, AVAILABILITY_UP, NULL);
	set(&availability, 110, AVAILABILITY_PLANNED, "root moved vip");
	assert_true(
		availability_current_outage(&availability, AVAILABILITY_RESOURCE, "vip")->planned);
	set(&availability, 130, AVAILABILITY_DOWN, "vip failed to start");
	set(&availability, 138, AVAILABILITY_DOWN, "node2 was lost");
	set(&availability, 140, AVAILABILITY_PLANNED, "root disabled vip");
	assert_string_equal(
		availability_current_outage(&availability, AVAILABILITY_RESOURCE, "vip")->cause,
		"vip failed to start");
	set(&availability, 170, AVAILABILITY_UP, NULL);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(vip->outages.count, 1);
	assert_int_equal(availability_lost_ms(vip, true), 0);
	assert_int_equal(availability_lost_ms(vip, false), 60000);
	availability_done(&availability);
}

static void the_time_in_which_an_entity_was_seen_has_its_first_and_last_moment(void **state)
{
	struct availability availability = { 0 };
	set(&availability, 100, AVAILABILITY_UP, NULL);
	set(&availability, 150, AVAILABILITY_DOWN, "vip failed");
	set(&availability, 170, AVAILABILITY_UP, NULL);
	set(&availability, 200, AVAILABILITY_UNKNOWN, NULL);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(vip->seen_from_ms, 100000);
	assert_int_equal(vip->seen_to_ms, 200000);
	assert_int_equal(vip->known_ms, 100000);
	assert_int_equal(vip->up_ms, 80000);
	availability_done(&availability);
}

static void a_cause_that_shows_within_seconds_explains_a_move(void **state)
{
	for (int is_late = 0; is_late <= 1; is_late++) {
		struct availability availability = { 0 };
		set(&availability, 100, AVAILABILITY_MOVED, "the cluster moved it");
		set(&availability, is_late ? 110 : 103, AVAILABILITY_PLANNED, "it was banned");
		assert_int_equal(
			availability_current_outage(&availability, AVAILABILITY_RESOURCE, "vip")
				->planned,
			!is_late);
		availability_done(&availability);
	}
}

static void a_failure_continues_if_the_entity_was_up_only_for_a_moment(void **state)
{
	static const struct {
		enum availability_state first, second;
		int64_t up_s, lost_s;
	} rows[] = {
		{ AVAILABILITY_DOWN, AVAILABILITY_DOWN, 2, 22 },
		{ AVAILABILITY_DOWN, AVAILABILITY_PLANNED, 2, 22 },
		{ AVAILABILITY_DOWN, AVAILABILITY_DOWN, 8, 20 },
		{ AVAILABILITY_PLANNED, AVAILABILITY_PLANNED, 2, 20 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = { .works_ms = 5000 };
		set(&availability, 100, rows[i].first, "first");
		set(&availability, 110, AVAILABILITY_UP, NULL);
		set(&availability, 110 + rows[i].up_s, rows[i].second, "second");
		set(&availability, 120 + rows[i].up_s, AVAILABILITY_UP, NULL);
		const struct availability_entity *entity = availability_entity_at(&availability, 0);
		assert_int_equal(availability_lost_ms(entity, false) +
					 availability_lost_ms(entity, true),
				 rows[i].lost_s * 1000);
		availability_done(&availability);
	}
}

static void only_an_outage_that_is_not_over_is_taken_back(void **state)
{
	struct availability availability = { 0 };
	set(&availability, 100, AVAILABILITY_DOWN, "vip failed");
	set(&availability, 110, AVAILABILITY_UP, NULL);
	availability_take_back(&availability, AVAILABILITY_RESOURCE, "vip");
	set(&availability, 120, AVAILABILITY_DOWN, "vip failed");
	availability_take_back(&availability, AVAILABILITY_RESOURCE, "vip");
	set(&availability, 150, AVAILABILITY_UP, NULL);
	assert_int_equal(availability_lost_ms(availability_entity_at(&availability, 0), false),
			 10000);
	availability_done(&availability);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_planned_outage_that_turns_into_a_failure_is_unplanned),
		cmocka_unit_test(
			the_time_in_which_an_entity_was_seen_has_its_first_and_last_moment),
		cmocka_unit_test(a_cause_that_shows_within_seconds_explains_a_move),
		cmocka_unit_test(a_failure_continues_if_the_entity_was_up_only_for_a_moment),
		cmocka_unit_test(only_an_outage_that_is_not_over_is_taken_back),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
