/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a step is recognized in a later reading, and whether its goal holds. */

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/remedy/sequence.h"
#include "model/tri.h"
#include "support/plane.h"
#include "support/remedies.h"
#include "support/test.h"

static void a_manual_step_is_known_by_its_task_subject_and_node(void **state)
{
	static const struct {
		enum remedy_task task;
		const char *subject, *node, *text;
		bool is_same;
	} rows[] = {
		{ MANUAL_FIX_FILE, "web", "oak", "fix it: 9 failures", true },
		{ MANUAL_FIX_FILE, "api", "oak", "fix it", false },
		{ MANUAL_FIX_FILE, "web", "elm", "fix it", false },
		{ MANUAL_UNBLOCK, "web", "oak", "fix it", false },
	};
	const struct remedy_step taken = remedy_manual(MANUAL_FIX_FILE, "web", "oak", "fix it");
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct remedy_step step =
			remedy_manual(rows[i].task, rows[i].subject, rows[i].node, rows[i].text);
		assert_int_equal(sequence_key(&step) == sequence_key(&taken), rows[i].is_same);
	}
	const struct remedy_step one = remedy_manual(MANUAL_OTHER, NULL, NULL, "renew it");
	const struct remedy_step other = remedy_manual(MANUAL_OTHER, NULL, NULL, "replace it");
	assert_true(sequence_key(&one) != sequence_key(&other));
}

static void a_goal_holds_fails_or_is_unknown(void **state)
{
	static const struct {
		enum remedy_goal goal;
		const char *subject;
		int8_t holds;
	} rows[] = {
		{ GOAL_NODE_UP, "node1", TRI_TRUE },
		{ GOAL_NODE_UP, "node3", TRI_UNKNOWN },
		{ GOAL_NODE_ONLINE, "node1", TRI_TRUE },
		{ GOAL_NODE_ONLINE, "node2", TRI_FALSE },
		{ GOAL_NODE_ONLINE, "node3", TRI_FALSE },
		{ GOAL_NODE_ONLINE, "node9", TRI_UNKNOWN },
		{ GOAL_NODE_FENCED, "node1", TRI_TRUE },
		{ GOAL_NODE_FENCED, "node3", TRI_FALSE },
		{ GOAL_RESOURCE_RUNNING, "vip", TRI_TRUE },
		{ GOAL_RESOURCE_RUNNING, "haproxy", TRI_FALSE },
		{ GOAL_RESOURCE_RUNNING, "node1", TRI_UNKNOWN },
		{ GOAL_SERVER_UP, "galera/node1", TRI_TRUE },
		{ GOAL_SERVER_UP, "galera/node2", TRI_FALSE },
		{ GOAL_SERVER_UP, "galera/node9", TRI_UNKNOWN },
		{ GOAL_PORT_FREE, "galera/node1", TRI_UNKNOWN },
		{ GOAL_CONFIG_VALID, "node1", TRI_UNKNOWN },
	};
	struct plane p = plane_new();
	p.nodes[1]->pending = TRI_TRUE;
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	plane_stop(p.proxy);
	plane_server(p.servers[1], HAP_STATE_DOWN, "DOWN");
	builder_haproxy(p.b, "ctl2");
	builder_row(p.b, HAP_SERVER, "galera", "node2", "UP");
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (sequence_judge_state(cluster, rows[i].goal, rows[i].subject) != rows[i].holds)
			fail_msg("%s %s", remedy_goal_word(rows[i].goal), rows[i].subject);
	}
	cluster_free(cluster);
}

static void a_problem_is_gone_if_it_is_over_or_no_longer_listed(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	const struct problem lasting = { .over = false };
	const struct problem over = { .over = true };
	assert_int_equal(sequence_judge_goal(cluster, &lasting, GOAL_PROBLEM_GONE, NULL),
			 TRI_FALSE);
	assert_int_equal(sequence_judge_goal(cluster, &over, GOAL_PROBLEM_GONE, NULL), TRI_TRUE);
	assert_int_equal(sequence_judge_goal(cluster, NULL, GOAL_PROBLEM_GONE, NULL), TRI_TRUE);
	cluster_free(cluster);
}

static void the_steps_of_a_problem_can_be_taken_again(void **state)
{
	struct remedy_sequence sequence = { 0 };
	struct remedy_step steps[] = { remedy_manual(MANUAL_POWER_ON, "oak", "oak", "power it on"),
				       remedy_wait(GOAL_NODE_ONLINE, "oak", "wait") };
	const struct problem problem = { .steps = { .items = steps, .count = ARRAY_SIZE(steps) } };
	sequence_take(&sequence, sequence_key(&steps[0]), 0);
	assert_int_equal(sequence_next(&sequence, &problem), 1);
	sequence_restart(&sequence, &problem);
	assert_int_equal(sequence_next(&sequence, &problem), 0);
	sequence_done(&sequence);
}

static void a_missed_goal_names_its_subject(void **state)
{
	struct arena *arena = arena_new();
	assert_string_equal(sequence_goal_text(GOAL_NODE_ONLINE, "oak", arena),
			    "oak is not online");
	arena_free(arena);
}

static void an_action_is_offered_again_after_a_repair(void **state)
{
	struct remedy_step steps[] = { remedy_manual(MANUAL_FIX_FILE, "web", "oak", "fix it"),
				       *STEP_DO(DO_SERVICE_RESTART, "web/oak") };
	const struct problem problem = { .steps = { steps, 2, 2 } };
	struct remedy_sequence sequence = { 0 };
	sequence_take(&sequence, sequence_key(&steps[1]), 0);
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(sequence_next(&sequence, &problem), i);
		sequence_take(&sequence, sequence_key(&steps[i]), 0);
	}
	assert_int_equal(sequence_next(&sequence, &problem), 2);
	sequence_done(&sequence);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_action_is_offered_again_after_a_repair),
		cmocka_unit_test(a_manual_step_is_known_by_its_task_subject_and_node),
		cmocka_unit_test(a_goal_holds_fails_or_is_unknown),
		cmocka_unit_test(a_problem_is_gone_if_it_is_over_or_no_longer_listed),
		cmocka_unit_test(the_steps_of_a_problem_can_be_taken_again),
		cmocka_unit_test(a_missed_goal_names_its_subject),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
