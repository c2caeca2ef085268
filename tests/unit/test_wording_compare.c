/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The operations that follow from two states of a resource. */

#include "base/attr.h"
#include "diagnosis/wording/compare.h"
#include "model/tri.h"
#include "support/test.h"

static const char *const nodes[] = { "node1", "node2" };

static struct pcmk_resource resource_on(size_t node, enum pcmk_role role)
{
	return (struct pcmk_resource){
		.id = "db", .role = role, .nodes = &nodes[node], .node_count = 1
	};
}

static void assert_change(struct placement_change found, struct placement_change expected)
{
	assert_int_equal(found.started, expected.started);
	assert_int_equal(found.promoted, expected.promoted);
	assert_int_equal(found.demoted, expected.demoted);
	assert_int_equal(found.stopped, expected.stopped);
}

static void only_completed_operations_count(UNUSED void **state)
{
	static const struct {
		enum pcmk_role before;
		enum pcmk_role now;
		struct placement_change expected;
	} cases[] = {
		{ PCMK_ROLE_STOPPED, PCMK_ROLE_STARTING, { 0 } },
		{ PCMK_ROLE_STARTING, PCMK_ROLE_STARTED, { .started = true } },
		{ PCMK_ROLE_UNPROMOTED, PCMK_ROLE_PROMOTING, { 0 } },
		{ PCMK_ROLE_PROMOTING, PCMK_ROLE_PROMOTED, { .promoted = true } },
		{ PCMK_ROLE_PROMOTED, PCMK_ROLE_DEMOTING, { 0 } },
		{ PCMK_ROLE_DEMOTING, PCMK_ROLE_STOPPING, { .demoted = true } },
		{ PCMK_ROLE_STOPPING, PCMK_ROLE_STOPPED, { .stopped = true } },
		{ PCMK_ROLE_PROMOTED, PCMK_ROLE_UNKNOWN, { 0 } },
		{ PCMK_ROLE_UNKNOWN, PCMK_ROLE_STARTED, { 0 } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct pcmk_resource before = resource_on(0, cases[i].before);
		const struct pcmk_resource now = resource_on(0, cases[i].now);
		assert_change(compare_placement(&before, &now, "node1"), cases[i].expected);
	}
}

static void a_move_is_a_stop_and_a_start(UNUSED void **state)
{
	const struct pcmk_resource before = resource_on(0, PCMK_ROLE_PROMOTED);
	const struct pcmk_resource now = resource_on(1, PCMK_ROLE_PROMOTED);
	const struct placement_change left = { .demoted = true, .stopped = true };
	const struct placement_change arrived = { .started = true, .promoted = true };
	assert_true(compare_resource(&before, &now).has_new_placement);
	assert_false(compare_resource(&now, &now).has_new_placement);
	assert_change(compare_placement(&before, &now, "node1"), left);
	assert_change(compare_placement(&before, NULL, "node1"), left);
	assert_change(compare_placement(&before, &now, "node2"), arrived);
	assert_change(compare_placement(NULL, &now, "node2"), arrived);
}

static void only_a_failure_is_news_after_an_unknown_state(UNUSED void **state)
{
	const struct pcmk_resource unknown = { .failed = TRI_UNKNOWN, .blocked = TRI_UNKNOWN };
	const struct pcmk_resource blocked = { .failed = TRI_TRUE, .blocked = TRI_TRUE };
	assert_true(compare_resource(&unknown, &blocked).failed == TRI_TRUE);
	assert_true(compare_resource(&unknown, &blocked).blocked == TRI_UNKNOWN);
	assert_true(compare_resource(&blocked, &unknown).failed == TRI_UNKNOWN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_completed_operations_count),
		cmocka_unit_test(a_move_is_a_stop_and_a_start),
		cmocka_unit_test(only_a_failure_is_news_after_an_unknown_state),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
