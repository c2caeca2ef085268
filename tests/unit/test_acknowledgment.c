/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/tracked.h"

static void acknowledge(const char *code, const char *subject, int64_t for_ms)
{
	history_acknowledge(acks, code, subject, now_ms + for_ms, "anna", now_ms);
}

static bool is_acked(size_t problem)
{
	return live_incident_of(problems, &problems->items[problem])->is_acked;
}

static void it_follows_a_node_loss_to_its_end(void **state)
{
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	SEE(60, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	acknowledge("node-unclean", "ctl2", 3600000);
	SEE(1, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	assert_string_equal(problems->items[0].acked_by, "anna");
	SEE(20, server_down("neutron", "ctl2"));
	assert_true(is_acked(0));
	CALM(10);
	SEE(1, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	assert_false(is_acked(0));
}

static void it_expires_and_can_be_withdrawn(void **state)
{
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	for (int64_t left_ms = 0; left_ms <= 5000; left_ms += 5000) {
		acknowledge("node-unclean", "ctl2", 3600000);
		SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
		assert_true(is_acked(0));
		acknowledge("node-unclean", "ctl2", left_ms);
		SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
		assert_false(is_acked(0));
	}
}

static void it_ends_for_good_when_the_incident_gets_worse(void **state)
{
	acknowledge("node-recovering", "ctl2", 3600000);
	SEE(5, on_node(PROBLEM_NODE_RECOVERING, "ctl2"));
	assert_true(is_acked(0));
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	assert_false(is_acked(0));
	SEE(10, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	assert_false(is_acked(0));
}

static void a_symptom_does_not_cover_a_lost_node(void **state)
{
	acknowledge("server-down", "neutron/ctl2", 3600000);
	SEE(2, server_down("neutron", "ctl2"));
	SEE(2, on_node(PROBLEM_NODE_OFFLINE, "ctl2"), server_down("neutron", "ctl2"));
	assert_false(is_acked(0));
}

static void it_covers_no_second_fault(void **state)
{
	const struct problem lost = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	acknowledge("node-offline", "ctl2", 3600000);
	SEE(2, lost, on_node(PROBLEM_NODE_OFFLINE, "ctl3"), server_down("neutron", "ctl1"),
	    errors("nova_osapi"), because(server_down("neutron", "ctl2"), REASON_DISK_FULL));
	for (size_t i = 1; i < problems->count; i++)
		assert_int_equal(problems->items[i].acked_until_ms, 0);
}

static void it_does_not_cover_an_aftermath_that_stays(void **state)
{
	acknowledge("node-offline", "ctl2", 3600000);
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(70, server_down("neutron", "ctl2"));
	assert_false(is_acked(0));
}

static void one_for_all_subjects_covers_only_its_code(void **state)
{
	acknowledge("node-unclean", NULL, 3600000);
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	assert_false(is_acked(0));
}

static struct problem offline(enum severity severity)
{
	struct problem p = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	p.severity = severity;
	return p;
}

static void it_ends_when_the_same_problem_becomes_critical(void **state)
{
	SEE(30, offline(SEVERITY_WARNING));
	acknowledge("node-offline", "ctl2", 3600000);
	SEE(30, offline(SEVERITY_WARNING));
	assert_true(is_acked(0));
	SEE(1, offline(SEVERITY_CRITICAL));
	assert_false(is_acked(0));
	assert_int_equal(problems->items[0].acked_until_ms, 0);
	SEE(30, offline(SEVERITY_WARNING));
	SEE(2, server_down("neutron", "ctl2"));
	assert_false(is_acked(0));
	CALM(1);
	assert_false(live_incident_first(problems)->is_acked);
}

static void it_ends_when_more_services_are_hit_and_can_be_renewed(void **state)
{
	services_hit = 2;
	SEE(30, offline(SEVERITY_CRITICAL));
	services_hit = 1;
	acknowledge("node-offline", "ctl2", 3600000);
	SEE(30, offline(SEVERITY_CRITICAL));
	services_hit = 2;
	SEE(30, offline(SEVERITY_CRITICAL));
	assert_true(is_acked(0));
	services_hit = 3;
	SEE(1, offline(SEVERITY_CRITICAL));
	assert_false(is_acked(0));
	acknowledge("node-offline", "ctl2", 3600000);
	SEE(30, offline(SEVERITY_CRITICAL));
	assert_true(is_acked(0));
}

static void one_given_ahead_or_for_all_subjects_has_no_limit(void **state)
{
	acknowledge("node-offline", "ctl2", 100000);
	SEE(30, offline(SEVERITY_WARNING));
	SEE(30, offline(SEVERITY_CRITICAL));
	assert_true(is_acked(0));
	acknowledge("node-offline", NULL, 3600000);
	SEE(30, offline(SEVERITY_CRITICAL));
	services_hit = 3;
	SEE(30, offline(SEVERITY_CRITICAL));
	assert_true(is_acked(0));
}

static void a_new_holter_first_learns_how_bad_it_is(void **state)
{
	acknowledge("node-offline", "ctl2", 3600000);
	problems_free(problems);
	problems = NULL;
	SEE(3, offline(SEVERITY_WARNING));
	SEE(30, offline(SEVERITY_CRITICAL));
	assert_true(is_acked(0));
	services_hit = 1;
	SEE(1, offline(SEVERITY_CRITICAL));
	assert_false(is_acked(0));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(it_ends_when_the_same_problem_becomes_critical,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			it_ends_when_more_services_are_hit_and_can_be_renewed, set_up, tear_down),
		cmocka_unit_test_setup_teardown(one_given_ahead_or_for_all_subjects_has_no_limit,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_new_holter_first_learns_how_bad_it_is, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(it_follows_a_node_loss_to_its_end, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(it_expires_and_can_be_withdrawn, set_up, tear_down),
		cmocka_unit_test_setup_teardown(it_ends_for_good_when_the_incident_gets_worse,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_symptom_does_not_cover_a_lost_node, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(it_covers_no_second_fault, set_up, tear_down),
		cmocka_unit_test_setup_teardown(it_does_not_cover_an_aftermath_that_stays, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(one_for_all_subjects_covers_only_its_code, set_up,
						tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
