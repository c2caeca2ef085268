/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps for nodes, quorum, links and fencing. */

#include "base/attr.h"
#include "model/tri.h"
#include "support/plane.h"
#include "support/remedies.h"
#include "support/test.h"

#define DEVICE(hosts, meta) \
	"<resources><primitive id='ipmi' class='stonith' type='fence_ipmilan'>" \
	"<instance_attributes id='a'><nvpair id='b' name='pcmk_host_list' value='" hosts \
	"'/></instance_attributes>" meta "</primitive></resources>"
#define DISABLED \
	"<meta_attributes id='c'><nvpair id='d' name='target-role' " \
	"value='Stopped'/></meta_attributes>"

static struct problem about_node3(enum problem_code id)
{
	return (struct problem){ .id = id,
				 .severity = SEVERITY_CRITICAL,
				 .about = { .kind = ENTITY_NODE, .name = "node3" },
				 .advice.first = STEP_LOOK(NULL, "crm_mon", "-1") };
}

static void assert_plane(const struct plane *p, struct problem problem, const char *expected)
{
	struct cluster *cluster = builder_join(p->b, NULL, 0);
	assert_remedy(cluster, problem, expected);
	cluster_free(cluster);
}

static struct plane with_unclean_node(void)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	return p;
}

static void a_fencing_is_awaited_unless_the_last_one_of_that_node_failed(void **state)
{
	static const struct {
		const char *target, *newest, *older, *expected;
	} rows[] = {
		{ "node3", "pending", "success",
		  "inspect; wait; fence node3 (data); power-off node3" },
		{ "node3", "success", "failed", "wait; fence node3 (data)" },
		{ "node2", "failed", "failed", "wait; fence node3 (data)" },
		{ "node3", "failed", "success", "!wait; repair-fence-device node3; fence node3" },
		{ "node3", "pending", "failed", "!wait; repair-fence-device node3; fence node3" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = with_unclean_node();
		builder_fencing(p.b, rows[i].target, rows[i].newest);
		builder_fencing(p.b, rows[i].target, rows[i].older);
		assert_plane(&p, about_node3(PROBLEM_NODE_UNCLEAN), rows[i].expected);
	}
}

static void without_fencing_an_unclean_node_is_powered_off_by_hand(void **state)
{
	struct plane p = with_unclean_node();
	builder_pacemaker(p.b)->stonith_enabled = TRI_FALSE;
	assert_plane(&p, about_node3(PROBLEM_NODE_UNCLEAN),
		     "!wait; !fence; power-off node3; confirm-fenced node3 (data)");
}

static void a_node_that_is_still_heard_is_not_declared_off(void **state)
{
	struct plane p = plane_new();
	p.nodes[2]->online = TRI_FALSE;
	p.nodes[2]->unclean = TRI_TRUE;
	assert_plane(&p, about_node3(PROBLEM_NODE_UNCLEAN), "power-off node3; !confirm-fenced");
}

static void a_minority_does_not_confirm_a_fencing(void **state)
{
	struct plane p = with_unclean_node();
	builder_pacemaker(p.b)->quorate = builder_corosync(p.b)->quorate = TRI_FALSE;
	assert_plane(&p, about_node3(PROBLEM_NODE_UNCLEAN), "!fence; !confirm-fenced");
}

static void a_disabled_fence_device_is_enabled_but_not_unattended(void **state)
{
	struct plane p = with_unclean_node();
	plane_stop(p.fence);
	p.fence->target_role = "Stopped";
	builder_cib(p.b, DEVICE("node1,node2,node3", DISABLED));
	assert_plane(&p, about_node3(PROBLEM_NODE_UNCLEAN), "start ipmi (data); confirm-fenced");

	p = with_unclean_node();
	builder_cib(p.b, DEVICE("node1,node2,node3", ""));
	assert_plane(&p, about_node3(PROBLEM_NODE_UNCLEAN), "!start; fence node3");
}

static void a_node_is_added_only_to_a_host_list_that_lacks_it(void **state)
{
	static const struct {
		const char *cib, *expected;
	} rows[] = {
		{ DEVICE("node1,node2", ""),
		  "set-parameter ipmi pcmk_host_list node1,node2,node3 (stops); "
		  "repair-fence-device node3" },
		{ DEVICE("node1,node2,node3", ""), "!set-parameter; repair-fence-device node3" },
		{ NULL, "!set-parameter; repair-fence-device node3" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		if (rows[i].cib != NULL)
			builder_cib(p.b, rows[i].cib);
		assert_plane(&p, about_node3(PROBLEM_NODE_NOT_FENCEABLE), rows[i].expected);
	}
}

static void an_offline_node_is_powered_on_only_if_it_may_be_off(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	assert_plane(&p, about_node3(PROBLEM_NODE_OFFLINE),
		     "inspect; power-on node3; pacemaker-start node3; repair-link node3");

	p = plane_new();
	p.nodes[2]->online = TRI_FALSE;
	assert_plane(&p, about_node3(PROBLEM_NODE_OFFLINE),
		     "!power-on; pacemaker-start node3; inspect");
}

static void a_node_that_is_being_fenced_is_not_started(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	builder_fencing(p.b, "node3", "pending");
	assert_plane(&p, about_node3(PROBLEM_NODE_OFFLINE), "!power-on; !pacemaker-start");
}

static void a_start_is_risky_if_the_node_could_fence_the_others(void **state)
{
	static const struct {
		const char *policy;
		int32_t votes;
		const char *expected;
	} rows[] = {
		{ "stop", 3, "pacemaker-start node3 (low)" },
		{ "stop", 2, "pacemaker-start node3 (stops)" },
		{ "ignore", 3, "pacemaker-start node3 (stops)" },
		{ NULL, 3, "pacemaker-start node3 (stops)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		struct problem offline = about_node3(PROBLEM_NODE_OFFLINE);
		offline.severity = SEVERITY_WARNING;
		p.nodes[2]->online = TRI_FALSE;
		builder_pacemaker(p.b)->no_quorum_policy = rows[i].policy;
		builder_corosync(p.b)->expected_votes = rows[i].votes;
		assert_plane(&p, offline, rows[i].expected);
	}
}

static void lost_quorum_asks_for_the_network_before_any_start(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 1);
	plane_lose(&p, 2);
	assert_plane(&p, (struct problem){ .id = PROBLEM_NO_QUORUM },
		     "power-on node2; power-on node3; repair-link; pacemaker-start node2 (stops); "
		     "pacemaker-start node3 (stops); !power-on node1; !pacemaker-start node1");
}

static void votes_are_lowered_only_if_nobody_has_them(void **state)
{
	const struct problem missing = { .id = PROBLEM_VOTES_MISSING };
	struct plane p = plane_new();
	builder_corosync(p.b)->expected_votes = 5;
	assert_plane(&p, missing, "run-command corosync-quorumtool -e 3");

	p = plane_new();
	assert_plane(&p, missing, "!run-command");

	p = plane_new();
	plane_lose(&p, 2);
	assert_plane(&p, missing, "!run-command");

	p = plane_new();
	builder_qdevice(p.b);
	builder_corosync(p.b)->expected_votes = 5;
	assert_plane(&p, missing, "!run-command");
}

static void a_link_is_checked_only_if_nothing_else_explains_it(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	const struct problem link = { .id = PROBLEM_LINK_DOWN,
				      .about = { ENTITY_LINK, "node3/link1", .node = "node3" } };
	assert_remedy(cluster, link, "repair-link node3/link1 on node3; unblock-traffic");
	assert_remedy(cluster, about_node3(PROBLEM_LINK_ALL_DOWN), "wait; repair-link");
	assert_remedy_below(cluster, about_node3(PROBLEM_NODE_OFFLINE), link,
			    "pacemaker-start node3; !repair-link node3/link1; !unblock-traffic");
	cluster_free(cluster);
}

static void only_a_job_that_has_stopped_is_resumed(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	assert_remedy(cluster, (struct problem){ .id = PROBLEM_JOB, .severity = SEVERITY_WARNING },
		      "job resume (stops)");
	assert_remedy(cluster, (struct problem){ .id = PROBLEM_JOB, .severity = SEVERITY_INFO },
		      "!job resume");
	cluster_free(cluster);
}

static void without_corosync_s_view_pacemaker_shows_which_members_are_missing(void **state)
{
	struct builder *b = builder_members("node1", NULL);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
	builder_node(b, "edge", "edge", PCMK_NODE_REMOTE)->online = TRI_FALSE;
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_remedy(cluster, (struct problem){ .id = PROBLEM_NO_QUORUM },
		      "pacemaker-start node2; !pacemaker-start node1; !pacemaker-start edge");
	cluster_free(cluster);
}

static void pacemaker_is_not_started_if_the_rule_knows_of_an_obstacle(void **state)
{
	struct plane p = plane_new();
	struct problem offline = about_node3(PROBLEM_NODE_OFFLINE);
	p.nodes[2]->online = TRI_FALSE;
	offline.advice.first = STEP_RUN("node3", "pg_rewind");
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	assert_remedy(cluster, offline, "run-command; !pacemaker-start; !power-on");
	offline.advice.first = STEP_DO(DO_SERVER_MAINT, "galera/node3");
	assert_remedy(cluster, offline, "server-maint galera/node3; pacemaker-start node3");
	cluster_free(cluster);
}

#define ORDERED_CLONE(interleave, orders) \
	"<resources><clone id='api-clone'><meta_attributes id='m'><nvpair id='i' " \
	"name='interleave' value='" interleave \
	"'/></meta_attributes><primitive id='api'/></clone></resources><constraints>" orders \
	"</constraints>"
#define ORDER(action, kind) \
	"<rsc_order id='" action "' first='galera-clone' first-action='" action \
	"' then='api-clone' then-action='start' kind='" kind "'/>"

/* The clones galera and api run on node1 and node2. */
static struct plane with_ordered_clone(const char *cib)
{
	struct plane p = plane_new();
	plane_stop(p.galera[2]);
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "api-clone", NULL);
	for (int i = 0; i < 2; i++)
		builder_run(p.b, builder_resource(p.b, clone, PCMK_PRIMITIVE, "api", "systemd:api"),
			    PCMK_ROLE_STARTED, plane_names[i]);
	builder_cib(p.b, cib);
	return p;
}

static void a_clone_is_interleaved_before_a_return_restarts_it(void **state)
{
	static const char *const rows[][2] = {
		{ ORDERED_CLONE("false", ORDER("start", "Mandatory")),
		  "set-meta api-clone interleave true; power-on node3; pacemaker-start node3 "
		  "(stops)" },
		{ ORDERED_CLONE("true", ORDER("start", "Mandatory")),
		  "!set-meta; pacemaker-start node3 (low)" },
		{ ORDERED_CLONE("false", ORDER("start", "Optional")),
		  "!set-meta; pacemaker-start node3 (low)" },
		/* The instance on node2 would wait for a promotion there. */
		{ ORDERED_CLONE("false", ORDER("start", "Mandatory") ORDER("promote", "Mandatory")),
		  "!set-meta; pacemaker-start node3 (stops)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = with_ordered_clone(rows[i][0]);
		builder_pacemaker(p.b)->no_quorum_policy = "stop";
		plane_lose(&p, 2);
		assert_plane(&p, about_node3(PROBLEM_NODE_OFFLINE), rows[i][1]);
	}
}

static void a_clone_is_interleaved_before_a_cleanup_restarts_it(void **state)
{
	static const char *const rows[][2] = {
		{ "galera", "set-meta api-clone; cleanup galera node3 (stops)" },
		{ "api", "!set-meta; cleanup api" },
		{ "vip", "!set-meta; cleanup vip" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p =
			with_ordered_clone(ORDERED_CLONE("false", ORDER("start", "Mandatory")));
		const struct problem banned = {
			.id = PROBLEM_FAIL_COUNT_BAN,
			.severity = SEVERITY_WARNING,
			.about = { .kind = ENTITY_RESOURCE, .name = rows[i][0], .node = "node3" },
			.advice.first = STEP_DO(DO_CLEANUP, rows[i][0], "node3")
		};
		assert_plane(&p, banned, rows[i][1]);
	}
}

static void the_start_of_an_unfenced_node_is_risky(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_TRUE;
	builder_pacemaker(p.b)->no_quorum_policy = "stop";
	builder_pacemaker(p.b)->stonith_enabled = TRI_FALSE;
	assert_plane(&p, about_node3(PROBLEM_NODE_OFFLINE), "pacemaker-start node3 (stops)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fencing_is_awaited_unless_the_last_one_of_that_node_failed),
		cmocka_unit_test(without_fencing_an_unclean_node_is_powered_off_by_hand),
		cmocka_unit_test(a_node_that_is_still_heard_is_not_declared_off),
		cmocka_unit_test(a_minority_does_not_confirm_a_fencing),
		cmocka_unit_test(a_disabled_fence_device_is_enabled_but_not_unattended),
		cmocka_unit_test(a_node_is_added_only_to_a_host_list_that_lacks_it),
		cmocka_unit_test(an_offline_node_is_powered_on_only_if_it_may_be_off),
		cmocka_unit_test(a_node_that_is_being_fenced_is_not_started),
		cmocka_unit_test(a_start_is_risky_if_the_node_could_fence_the_others),
		cmocka_unit_test(lost_quorum_asks_for_the_network_before_any_start),
		cmocka_unit_test(votes_are_lowered_only_if_nobody_has_them),
		cmocka_unit_test(a_link_is_checked_only_if_nothing_else_explains_it),
		cmocka_unit_test(only_a_job_that_has_stopped_is_resumed),
		cmocka_unit_test(without_corosync_s_view_pacemaker_shows_which_members_are_missing),
		cmocka_unit_test(pacemaker_is_not_started_if_the_rule_knows_of_an_obstacle),
		cmocka_unit_test(a_clone_is_interleaved_before_a_return_restarts_it),
		cmocka_unit_test(a_clone_is_interleaved_before_a_cleanup_restarts_it),
		cmocka_unit_test(the_start_of_an_unfenced_node_is_risky),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
