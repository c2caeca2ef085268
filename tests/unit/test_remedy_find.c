/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What all remedies share: the advice of rules as steps, useless inspections, jobs, and the short form of the steps. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "path/build.h"
#include "remedy/advice.h"
#include "remedy/find.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define CLEANUP "crm_resource --cleanup -r vip"

/* A problem without a remedy of its own. */
static struct problem advising(const char *command, const char *then)
{
	return (struct problem){ .id = PROBLEM_CLOCK_DIFFERS,
				 .severity = SEVERITY_WARNING,
				 .command = command,
				 .otherwise = then == NULL ? NULL : "check the cause, then",
				 .otherwise_command = then };
}

static void a_command_is_an_inspection_an_action_or_left_to_an_operator(void **state)
{
	static const struct {
		const char *command;
		enum remedy_kind kind;
		enum remedy_risk risk;
		const char *node;
	} rows[] = {
		{ "ssh node1 journalctl -u web", REMEDY_INSPECT, REMEDY_RISK_NONE, "node1" },
		{ "holter events --since=1h", REMEDY_INSPECT, REMEDY_RISK_NONE, NULL },
		{ CLEANUP, REMEDY_ACT, REMEDY_RISK_LOW, NULL },
		{ CLEANUP " -N node2", REMEDY_ACT, REMEDY_RISK_LOW, "node2" },
		{ "ssh node3 systemctl start pacemaker", REMEDY_ACT, REMEDY_RISK_LOW, "node3" },
		{ "holter do fence node2", REMEDY_ACT, REMEDY_RISK_DATA, "node2" },
		{ "holter do move vip node2", REMEDY_ACT, REMEDY_RISK_STOPS, NULL },
		{ "holter job recover", REMEDY_ACT, REMEDY_RISK_DATA, NULL },
		{ "ssh node1 systemctl restart web", REMEDY_MANUAL, REMEDY_RISK_STOPS, "node1" },
		{ CLEANUP " --force", REMEDY_MANUAL, REMEDY_RISK_DATA, NULL },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct problem problem = advising(rows[i].command, NULL);
		const struct remedy steps = advice_steps(&problem, arena);
		assert_int_equal(steps.count, 1);
		const struct remedy_step *step = &steps.items[0];
		if (step->kind != rows[i].kind || step->risk != rows[i].risk ||
		    !same_or_none(step->node, rows[i].node))
			fail_msg("%s", rows[i].command);
	}
	arena_free(arena);
}

static void the_text_of_an_action_has_its_names(void **state)
{
	struct arena *arena = arena_new();
	const char *const words[] = { "cleanup", "vip", "node2" };
	assert_null(strstr(advice_command(arena, words, 2).text, "node2"));
	assert_non_null(strstr(advice_command(arena, words, 2).text, "vip"));
	assert_non_null(strstr(advice_command(arena, words, 3).text, "vip on node2"));
	arena_free(arena);
}

static void a_second_action_waits_for_its_condition_unless_it_follows_a_safe_one(void **state)
{
	static const struct {
		const char *command, *then, *expected;
	} rows[] = {
		{ "crm_mon -1", CLEANUP, "inspect; other; cleanup vip" },
		{ "holter do fence node2", CLEANUP, "fence node2; other; cleanup vip" },
		{ "holter do manage vip", CLEANUP, "manage vip; cleanup vip; !other" },
		{ "holter do cleanup haproxy", CLEANUP, "cleanup haproxy; cleanup vip" },
		{ "crm_mon -1", "systemctl restart web", "inspect; run-command; !other" },
	};
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_remedy(cluster, advising(rows[i].command, rows[i].then), rows[i].expected);
	cluster_free(cluster);
}

static void no_inspection_is_offered_that_its_host_cannot_run(void **state)
{
	static const struct {
		const char *command, *expected;
	} rows[] = {
		{ "ssh node1 lsof -i :80", "!inspect" },
		{ "ssh node2 lsof -i :80", "inspect on node2" },
		{ "ssh node3 lsof -i :80", "inspect on node3" },
		{ "lsof -i :80", "inspect" },
		{ "ssh node1 ss -ltn", "inspect on node1" },
		{ "ssh node1 grep web /var/log/syslog", "!inspect" },
		{ "ssh node1 grep web /var/log/messages", "inspect on node1" },
		{ "ssh node1 journalctl --identifier=haproxy", "!inspect" },
		{ "ssh node2 journalctl --identifier=haproxy", "inspect on node2" },
	};
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	remedies_add_network(snapshot, "network:node1",
			     "host\tnode1\tunknown\trunning\t\t\nlogs-no-requests\nlacks\tlsof\n"
			     "lacks\t/var/log/syslog\n");
	remedies_add_network(snapshot, "network:node2", "host\tnode2\tunknown\trunning\t\t\n");
	struct cluster *cluster = recorded_cluster(snapshot);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_remedy(cluster, advising(rows[i].command, NULL), rows[i].expected);
	cluster_free(cluster);
}

static void a_standby_is_never_ended_unattended(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	struct problem standby = advising("crm_standby --delete -N node1", NULL);
	standby.id = PROBLEM_NODE_STANDBY;
	standby.severity = SEVERITY_CRITICAL;
	standby.kind = PROBLEM_LOSS;
	assert_remedy(cluster, standby, "unstandby node1 (low)");
	cluster_free(cluster);
}

/* Completes the steps of the last problem. */
static void find_steps(struct problem *problems, size_t count, struct arena *arena)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	struct path *path = path_build(cluster);
	remedy_find_steps(remedy_find_begin(problems, count, path, BUILDER_NOW_MS, arena, arena),
			  count - 1);
	path_free(path);
	cluster_free(cluster);
}

static void the_command_of_a_problem_is_its_first_step_and_the_next_action_follows(void **state)
{
	struct arena *arena = arena_new();
	struct problem looping = { .id = PROBLEM_RESOURCE_LOOPING,
				   .about = { THING_RESOURCE, "vip", .node = "node1" },
				   .cause = PROBLEM_NO_CAUSE };
	struct problem near = looping;
	struct problem looked = looping;
	near.id = PROBLEM_FAIL_COUNT_NEAR;
	looked.command = "crm_mon -1";
	find_steps(&looping, 1, arena);
	assert_null(looping.command);
	assert_string_equal(looping.otherwise_command, "holter do cleanup vip node1");
	find_steps(&looked, 1, arena);
	assert_string_equal(looked.command, "crm_mon -1");
	assert_true(looked.command_looks);
	assert_string_equal(looked.otherwise, looping.otherwise);
	assert_string_equal(looked.otherwise_command, "holter do cleanup vip node1");
	find_steps(&near, 1, arena);
	assert_string_equal(near.command, "holter do cleanup vip node1");
	assert_false(near.command_looks);
	assert_null(near.otherwise);
	arena_free(arena);
}

static void a_recovering_node_gets_the_steps_of_its_worst_unacknowledged_effect(void **state)
{
	struct arena *arena = arena_new();
	struct problem problems[] = {
		advising("holter do cleanup other", NULL),
		advising("holter do cleanup acked", NULL),
		advising("holter do cleanup minor", NULL),
		advising("holter do cleanup worst", NULL),
		{ .id = PROBLEM_NODE_RECOVERING, .cause = PROBLEM_NO_CAUSE },
	};
	problems[0].cause = PROBLEM_NO_CAUSE;
	problems[1].cause = problems[2].cause = problems[3].cause = 4;
	problems[0].severity = problems[1].severity = problems[3].severity = SEVERITY_CRITICAL;
	problems[1].acked_until_ms = BUILDER_NOW_MS + 1000;
	find_steps(problems, ARRAY_SIZE(problems), arena);
	assert_int_equal(problems[4].steps.count, 2);
	assert_int_equal(problems[4].steps.items[0].kind, REMEDY_WAIT);
	assert_string_equal(problems[4].steps.items[1].words.items[2], "worst");
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_is_an_inspection_an_action_or_left_to_an_operator),
		cmocka_unit_test(the_text_of_an_action_has_its_names),
		cmocka_unit_test(
			a_second_action_waits_for_its_condition_unless_it_follows_a_safe_one),
		cmocka_unit_test(no_inspection_is_offered_that_its_host_cannot_run),
		cmocka_unit_test(a_standby_is_never_ended_unattended),
		cmocka_unit_test(
			the_command_of_a_problem_is_its_first_step_and_the_next_action_follows),
		cmocka_unit_test(
			a_recovering_node_gets_the_steps_of_its_worst_unacknowledged_effect),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
