/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What users lose, and when that is unknown. */

#include "join/join.h"
#include "support/plane.h"
#include "support/test.h"

/* Fencing works from any other node. */
static void a_fence_device_is_not_lost_with_its_node(void **state)
{
	for (int is_device = 0; is_device <= 1; is_device++) {
		struct plane p = plane_new();
		builder_run(p.b,
			    builder_resource(p.b, NULL, PCMK_PRIMITIVE, "second",
					     is_device ? "stonith:fence_ipmilan"
						       : "ocf:heartbeat:Dummy"),
			    PCMK_ROLE_STARTED, "node3");
		plane_lose(&p, 2);
		p.nodes[2]->unclean = TRI_TRUE;
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_index(&judged, "resource-stopped", "second") ==
					 PROBLEM_NO_CAUSE,
				 is_device);
		judged_done(&judged);
	}
}

static enum impact_kind impact_of_standby(enum fetch_state haproxy)
{
	struct plane p = plane_new();
	p.nodes[2]->standby = TRI_TRUE;
	struct snapshot *snapshot = builder_snapshot(p.b);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_HAPROXY)
			snapshot->sources[i].status.state = haproxy;
	}
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	snapshot_unref(snapshot);
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	enum impact_kind kind = judged.problems->impact.kind;
	judged_done(&judged);
	return kind;
}

static void the_impact_is_unknown_while_a_haproxy_does_not_answer(void **state)
{
	assert_int_equal(impact_of_standby(FETCH_OK), IMPACT_ALL_UP);
	assert_int_equal(impact_of_standby(FETCH_STALE), IMPACT_UNKNOWN);
	assert_int_equal(impact_of_standby(FETCH_FAILED), IMPACT_UNKNOWN);
	/* No problem reports this one: it has only earlier data so far. */
	assert_int_equal(impact_of_standby(FETCH_NEVER), IMPACT_UNKNOWN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fence_device_is_not_lost_with_its_node),
		cmocka_unit_test(the_impact_is_unknown_while_a_haproxy_does_not_answer),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
