/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problems as scripts get them, from the real tracker. */

#include "support/tracked.h"

#include "diagnosis/wording/rated.h"
#include "model/live_incident.h"

/* Also checks that the list, its counts and the single ratings agree. */
static struct rated_list rate(size_t critical)
{
	const struct rated_list list = rated_list(problems, scene.arena);
	for (size_t i = 0; i < list.count; i++)
		assert_int_equal(list.items[i].severity == SEVERITY_CRITICAL, i < critical);
	for (size_t i = 0; i < problems->count; i++)
		assert_int_equal(list.items[list.positions[i]].severity,
				 rated_severity(problems, i));
	assert_int_equal(list.lines[SEVERITY_CRITICAL], critical);
	return list;
}

static void a_cause_has_the_level_of_its_service_for_as_long_as_that_is_held(void **state)
{
	SEE(10, server_down("neutron", "ctl2"));
	assert_int_equal(rate(0).lines[SEVERITY_WARNING], 1);
	services_hit = 1;
	SEE(10, server_down("neutron", "ctl2"));
	assert_int_equal(rate(1).count, 1);
	struct arena *scratch = arena_new();
	assert_int_equal(rated_list_as_stored(problems, scratch).items[0].severity,
			 SEVERITY_WARNING);
	arena_free(scratch);
	CALM(1);
	assert_string_equal(rate(1).items[0].problem->subject, "neutron/ctl2");
	CALM(30);
	assert_int_equal(rate(0).count, 0);
}

static void a_muted_notice_does_not_acknowledge_the_outage_that_it_stands_for(void **state)
{
	struct problem p = server_down("neutron", "ctl2");
	services_hit = 1;
	SEE(10, p);
	history_acknowledge(acks, p.code, NULL, now_ms + 600000, "anna", now_ms);
	p.severity = SEVERITY_INFO;
	SEE(1, p);
	assert_true(problems->items[0].acked_until_ms > 0);
	assert_int_equal(rate(1).items[0].problem->acked_until_ms, 0);
}

static void a_held_cause_is_acknowledged_only_with_all_of_its_incident(void **state)
{
	const struct problem p = server_down("neutron", "ctl2");
	services_hit = 1;
	SEE(10, p);
	history_acknowledge(acks, p.code, p.subject, now_ms + 600000, "anna", now_ms);
	SEE(1, p);
	struct rated_problem rated = rate(1).items[0];
	assert_true(rated.is_bearer && rated_is_acked(&rated));
	struct live_incident partly = *rated.held;
	partly.is_acked = false;
	rated.held = &partly;
	assert_true(rated.problem->acked_until_ms > 0);
	assert_false(rated_is_acked(&rated));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			a_held_cause_is_acknowledged_only_with_all_of_its_incident, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			a_cause_has_the_level_of_its_service_for_as_long_as_that_is_held, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			a_muted_notice_does_not_acknowledge_the_outage_that_it_stands_for, set_up,
			tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
