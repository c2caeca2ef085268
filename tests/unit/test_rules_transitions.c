/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why Pacemaker is moving resources, and what a fenced node leaves behind. */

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
	assert_steps(standby, "do unstandby n1 (low)");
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_standby_is_the_cause_of_what_it_moves),
		cmocka_unit_test(a_failed_member_is_the_cause_of_the_move_of_its_group),
		cmocka_unit_test(a_fenced_node_is_the_cause_until_all_has_started_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
