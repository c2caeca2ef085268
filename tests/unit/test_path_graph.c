/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How states and root causes follow from faults and links. */

#include "base/attr.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "support/test.h"

static uint32_t add_hop(struct path *path, enum hop_kind kind, enum hop_fault fault)
{
	const uint32_t hop = path_add(path, kind, "hop", CLUSTER_NONE, CLUSTER_NONE);
	path_hop(path, hop)->fault = fault;
	return hop;
}

static void a_hop_with_alternatives_is_down_only_if_all_of_them_are(void **state)
{
	static const struct {
		enum hop_fault faults[3]; /* its own, and those of its two alternatives */
		enum hop_state state;
		uint32_t root; /* index into `faults` */
	} rows[] = {
		{ { FAULT_NONE, FAULT_NONE, FAULT_DOWN }, HOP_DEGRADED, 2 },
		{ { FAULT_NONE, FAULT_NONE, FAULT_OUT_OF_ROTATION }, HOP_OK, 0 },
		{ { FAULT_NONE, FAULT_NONE, FAULT_UNREADABLE }, HOP_OK, 0 },
		{ { FAULT_NONE, FAULT_NONE, FAULT_SOME_ERRORS }, HOP_DEGRADED, 2 },
		{ { FAULT_NONE, FAULT_UNREADABLE, FAULT_UNREADABLE }, HOP_UNKNOWN, 1 },
		{ { FAULT_DOWN, FAULT_OUT_OF_ROTATION, FAULT_DOWN }, HOP_DOWN, 2 },
		{ { FAULT_DOWN, FAULT_OUT_OF_ROTATION, FAULT_OUT_OF_ROTATION }, HOP_DOWN, 1 },
		{ { FAULT_DOWN, FAULT_DOWN, FAULT_DOWN }, HOP_DOWN, 0 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct path *path = path_new(NULL);
		const uint32_t backend = add_hop(path, HOP_BACKEND, rows[i].faults[0]);
		for (size_t k = 1; k <= 2; k++)
			path_need(path, backend, LINK_ANY,
				  add_hop(path, HOP_SERVER, rows[i].faults[k]));
		path_solve(path);
		assert_int_equal(path_hop(path, backend)->state, rows[i].state);
		assert_int_equal(path_root_cause(path, backend), rows[i].root);
		path_free(path);
	}
}

static void an_inferred_cause_explains_only_a_fault_without_a_reason(void **state)
{
	static const struct {
		enum hop_kind kind;
		enum hop_fault fault;
		bool is_inferred, is_explained;
	} rows[] = {
		{ HOP_PROBE, FAULT_FAILED, true, true },
		{ HOP_SERVER, FAULT_DOWN, true, true },
		{ HOP_SERVER, FAULT_ERRORS, true, true },
		{ HOP_SERVER, FAULT_SOME_ERRORS, true, true },
		{ HOP_UNIT, FAULT_FAILED, true, false },
		{ HOP_UNIT, FAULT_FAILED, false, true },
		{ HOP_SERVER, FAULT_OUT_OF_ROTATION, false, false },
		{ HOP_SERVER, FAULT_NONE, false, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct path *path = path_new(NULL);
		const uint32_t hop = add_hop(path, rows[i].kind, rows[i].fault);
		const uint32_t cause = add_hop(path, HOP_RESOURCE, FAULT_STOPPED);
		if (rows[i].is_inferred)
			path_need_probably(path, hop, LINK_CAUSE, cause);
		else
			path_need(path, hop, LINK_CAUSE, cause);
		path_solve(path);
		assert_int_equal(path_root_cause(path, hop), rows[i].is_explained ? cause : hop);
		assert_int_equal(path_hop(path, hop)->probable,
				 rows[i].is_explained && rows[i].is_inferred);
		path_free(path);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_hop_with_alternatives_is_down_only_if_all_of_them_are),
		cmocka_unit_test(an_inferred_cause_explains_only_a_fault_without_a_reason),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
