/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why Pacemaker is moving resources, and what a fenced node leaves behind. */

#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/join/join.h"
#include "model/live_incident.h"
#include "support/next_steps.h"
#include "support/plane.h"
#include "support/test.h"

/* A group is leaving n1: its application and VIP have stopped, and its file system is stopping. */
static struct builder *build_move(int64_t stopped_ms, struct pcmk_node **origin)
{
	static const char *const stopped[] = { "ip", "app" };
	struct builder *b = builder_new();
	builder_pacemaker(b);
	*origin = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "fs", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STOPPING, "n1");
	for (int i = 0; i < 2; i++) {
		builder_resource(b, group, PCMK_PRIMITIVE, stopped[i],
				 i == 0 ? "ocf:heartbeat:IPaddr2" : "ocf:pacemaker:Dummy");
		builder_operation(b, builder_history(b, stopped[i], "n1", 0, 3), "stop", 20 - i, 0)
			->last_change.ms = stopped_ms;
	}
	return b;
}

static void a_standby_is_the_cause_of_what_it_moves(void **state)
{
	struct pcmk_node *origin;
	struct builder *b = build_move(BUILDER_NOW_MS - 2000, &origin);
	origin->standby = TRI_TRUE;
	struct judged judged = judged_build(b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "ip"), "node-standby", "n1");
	/* Clients fail meanwhile, but `holter fix --yes` must not end the evacuation. */
	const struct problem *standby = judged_find(&judged, "node-standby", "n1");
	assert_int_equal(standby->severity, SEVERITY_CRITICAL);
	assert_steps(standby, "wait; do unstandby n1 (low)");
	judged_done(&judged);

	/* They had stopped long before. */
	b = build_move(BUILDER_NOW_MS - 3600000, &origin);
	origin->standby = TRI_TRUE;
	judged = judged_build(b);
	assert_no_cause(judged_find(&judged, "resource-stopped", "ip"));
	judged_done(&judged);
}

static void a_failed_member_is_the_cause_of_the_move_of_its_group(void **state)
{
	struct pcmk_node *origin;
	struct builder *b = build_move(BUILDER_NOW_MS - 2000, &origin);
	builder_failure(b, "app", "start", "n1", 18, 1)->last_change.ms = BUILDER_NOW_MS - 3000;
	struct judged judged = judged_build(b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "ip"), "resource-stopped",
		     "app");
	assert_string_equal(judged.problems->items[0].subject, "app");
	judged_done(&judged);
}

/* node3 was fenced so long ago and is back; a resource may still be down. */
static struct judged judge_rejoined(int64_t ago_ms, bool is_down)
{
	struct plane p = plane_new();
	builder_fencing(p.b, "node3", "success")->completed.ms = BUILDER_NOW_MS - ago_ms;
	if (is_down)
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "systemd:mail");
	return judged_build(p.b);
}

static void a_fenced_node_is_the_cause_until_all_has_started_again(void **state)
{
	struct judged judged = judge_rejoined(20000, true);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "mail"), "node-recovering",
		     "node3");
	assert_int_equal(judged.problems->items[0].severity, SEVERITY_CRITICAL);
	assert_true(judged.problems->items[0].steps.count > 1);
	judged_done(&judged);

	judged = judge_rejoined(20000, false);
	assert_no_problem(&judged, "node-recovering");
	judged_done(&judged);

	judged = judge_rejoined(300000, true);
	assert_no_cause(judged_find(&judged, "resource-stopped", "mail"));
	judged_done(&judged);
}

/* Judges a cluster as a running holter does. `down` is a resource that it has seen down since `down_ms`, or NULL. */
static struct judged judge_running(struct builder *b, const char *down, int64_t down_ms)
{
	struct history *history = history_new();
	history->judged_ms = BUILDER_NOW_MS - 1000;
	if (down != NULL)
		history_add_since(history, "resource-stopped", down, down_ms, true)->exact = true;
	struct snapshot *snapshot = builder_snapshot(b);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, history, BUILDER_NOW_MS, NULL);
	snapshot_unref(snapshot);
	history_free(history);
	return judged;
}

/* The file system of a group has just started on n2, and nothing is pending. The VIP left n1 before. */
static struct builder *build_pause(struct pcmk_node **origin)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	*origin = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "fs", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STARTED, "n2");
	builder_resource(b, group, PCMK_PRIMITIVE, "ip", "ocf:heartbeat:IPaddr2");
	builder_operation(b, builder_history(b, "ip", "n1", 0, 3), "stop", 20, 0)->last_change.ms =
		BUILDER_NOW_MS - 9000;
	builder_operation(b, builder_history(b, "fs", "n2", 0, 3), "start", 21, 0)->last_change.ms =
		BUILDER_NOW_MS - 1000;
	return b;
}

static void a_group_is_moving_between_the_starts_of_its_members(void **state)
{
	struct pcmk_node *origin;
	struct builder *b = build_pause(&origin);
	origin->standby = TRI_TRUE;
	struct judged judged = judged_build(b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "ip"), "node-standby", "n1");
	judged_done(&judged);
}

static void a_recovery_is_not_waited_out_as_a_move_is(void **state)
{
	struct pcmk_node *origin;
	struct judged judged = judge_running(build_pause(&origin), NULL, 0);
	assert_no_problem(&judged, "resource-stopped");
	judged_done(&judged);

	struct builder *b = build_pause(&origin);
	builder_failure(b, "fs", "monitor", "n1", 18, 7)->last_change.ms = BUILDER_NOW_MS - 10000;
	judged = judge_running(b, NULL, 0);
	assert_int_equal(judged_find(&judged, "resource-stopped", "ip")->severity,
			 SEVERITY_CRITICAL);
	assert_string_equal(judged.problems->items[0].subject, "fs@n1");
	judged_done(&judged);
}

static void a_slow_start_does_not_hide_a_fencing(void **state)
{
	struct plane p = plane_new();
	builder_fencing(p.b, "node3", "success")->completed.ms = BUILDER_NOW_MS - 20000;
	builder_run(p.b, builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "systemd:mail"),
		    PCMK_ROLE_STARTING, "node1");
	builder_operation(p.b, builder_history(p.b, "mail", "node1", 0, 3), "start", -1, 193)
		->last_change.ms = BUILDER_NOW_MS - 3000;
	struct judged judged = judge_running(p.b, "mail", BUILDER_NOW_MS - 25000);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "mail"), "node-recovering",
		     "node3");
	judged_done(&judged);
}

static void the_stop_of_an_earlier_move_does_not_hide_a_fencing(void **state)
{
	for (int has_moved = 0; has_moved < 2; has_moved++) {
		const int64_t down_ms = BUILDER_NOW_MS - 25000;
		struct plane p = plane_new();
		builder_fencing(p.b, "node3", "success")->completed.ms = BUILDER_NOW_MS - 20000;
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "systemd:mail");
		builder_operation(p.b, builder_history(p.b, "mail", "node1", 0, 3), "stop", 20, 0)
			->last_change.ms = has_moved ? down_ms - 60000 : down_ms;
		struct judged judged = judge_running(p.b, "mail", down_ms);
		const struct problem *mail = judged_find(&judged, "resource-stopped", "mail");
		if (has_moved)
			assert_cause(&judged, mail, "node-recovering", "node3");
		else
			assert_no_cause(mail);
		judged_done(&judged);
	}
}

/* How a summary would name node3, which was fenced 20s ago, if an incident of `node` ended so long ago. */
static void assert_past(bool is_back, const char *node, int64_t ended_ago_ms, const char *past)
{
	struct plane p = plane_new();
	builder_fencing(p.b, "node3", "success")->completed.ms = BUILDER_NOW_MS - 20000;
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "systemd:mail");
	struct history *history = history_new();
	if (!is_back) {
		plane_lose(&p, 2);
		p.nodes[2]->expected_up = TRI_FALSE;
		nodes_history_add(&history->nodes, "node3")->left = HISTORY_LOST;
	}
	struct live_incident ended = {
		.id = "earlier",
		.phase = LIVE_OVER,
		.location = { .depth = DEPTH_NODE, .at = { ENTITY_NODE, node, node, NULL } },
		.ended_ms = BUILDER_NOW_MS - ended_ago_ms,
	};
	history->judged_ms = BUILDER_NOW_MS - 1000;
	history_add_since(history, "resource-stopped", "mail", BUILDER_NOW_MS - 9000, true);
	history->incidents = live_incidents_new();
	history->incidents->items = &ended;
	history->incidents->count = 1;
	struct snapshot *snapshot = builder_snapshot(p.b);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, history, BUILDER_NOW_MS, NULL);
	const struct problem *found =
		judged_find(&judged, is_back ? "node-recovering" : "node-offline", "node3");
	assert_string_equal(text_or(found->statement.past, found->statement.state), past);
	judged_done(&judged);
	snapshot_unref(snapshot);
	history_free(history);
}

static void a_fencing_belongs_to_one_incident(void **state)
{
	assert_past(true, "node3", 10000, "back and recovering");
	assert_past(false, "node3", 10000, "still offline");
	for (int is_back = 0; is_back < 2; is_back++) {
		assert_past(is_back, "node3", 30000, "fenced");
		assert_past(is_back, "node2", 10000, "fenced");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_standby_is_the_cause_of_what_it_moves),
		cmocka_unit_test(a_failed_member_is_the_cause_of_the_move_of_its_group),
		cmocka_unit_test(a_fenced_node_is_the_cause_until_all_has_started_again),
		cmocka_unit_test(a_group_is_moving_between_the_starts_of_its_members),
		cmocka_unit_test(a_recovery_is_not_waited_out_as_a_move_is),
		cmocka_unit_test(a_fencing_belongs_to_one_incident),
		cmocka_unit_test(a_slow_start_does_not_hide_a_fencing),
		cmocka_unit_test(the_stop_of_an_earlier_move_does_not_hide_a_fencing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
