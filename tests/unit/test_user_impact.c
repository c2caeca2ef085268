/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What users lose, and when that is unknown. */

#include "diagnosis/path/graph.h"
#include "model/join/join.h"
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

static const struct hop *only_down_resource(const struct path *path)
{
	assert_int_equal(path->down_resources.count, 1);
	return path_hop(path, *(const uint32_t *)path->down_resources.items);
}

static void a_failed_vip_is_down_for_its_clients(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *vip =
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail-ip", "ocf:heartbeat:IPaddr2");
	builder_run(p.b, vip, PCMK_ROLE_STARTED, "node2");
	vip->failed = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	const struct impact *impact = &judged.problems->impact;
	assert_int_equal(impact->kind, IMPACT_VIP_DOWN);
	assert_int_equal(impact->others.count, 1);
	assert_string_equal(impact->others.items[0], "mail-ip");
	judged_done(&judged);
}

static void a_resource_without_a_service_is_on_the_path_while_it_is_down(void **state)
{
	struct plane p = plane_new();
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "batch", "ocf:heartbeat:Dummy"));
	struct judged judged = judged_build(p.b);
	assert_string_equal(only_down_resource(judged.problems->path)->name, "batch");
	assert_string_equal(judged.problems->users, "only batch is affected");
	judged_done(&judged);
}

static void a_clone_without_a_primary_is_down_because_of_the_lost_node(void **state)
{
	struct plane p = plane_new();
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	p.galera[2]->role = PCMK_ROLE_PROMOTED;
	builder_run(p.b, p.fence, PCMK_ROLE_STARTED, "node1");
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	const struct path *path = judged.problems->path;
	const struct hop *clone = only_down_resource(path);
	assert_int_equal(clone->fault, FAULT_NOT_PROMOTED);
	assert_string_equal(path_hop(path, clone->root)->name, "node3");
	judged_done(&judged);
}

static void an_unchecked_server_on_an_offline_node_degrades_its_service(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	plane_stop(p.galera[2]);
	plane_server(p.servers[2], HAP_STATE_NO_CHECK, "no check");
	struct judged judged = judged_build(p.b);
	const struct path *path = judged.problems->path;
	const struct hop *service = path_hop(path, path_service(path, p.backend->proxy));
	assert_int_equal(service->state, HOP_DEGRADED);
	assert_true(service->probable);
	assert_int_equal(judged.problems->impact.kind, IMPACT_UNCHECKED);
	assert_string_equal(judged.problems->impact.node, "node3");
	judged_done(&judged);
}

static void a_standing_risk_hides_no_failing_server(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->stonith_enabled = TRI_FALSE;
	p.servers[0]->numbers[HAP_STOT] = p.servers[0]->numbers[HAP_ECON] = 100;
	p.servers[1]->numbers[HAP_STOT] = 100;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged.problems->items[0].id, PROBLEM_SERVER_FAILS_REQUESTS);
	assert_int_equal(judged.problems->items[1].id, PROBLEM_STONITH_DISABLED);
	assert_int_equal(judged.problems->impact.kind, IMPACT_REQUESTS_FAIL);
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fence_device_is_not_lost_with_its_node),
		cmocka_unit_test(the_impact_is_unknown_while_a_haproxy_does_not_answer),
		cmocka_unit_test(a_standing_risk_hides_no_failing_server),
		cmocka_unit_test(a_failed_vip_is_down_for_its_clients),
		cmocka_unit_test(a_resource_without_a_service_is_on_the_path_while_it_is_down),
		cmocka_unit_test(a_clone_without_a_primary_is_down_because_of_the_lost_node),
		cmocka_unit_test(an_unchecked_server_on_an_offline_node_degrades_its_service),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
