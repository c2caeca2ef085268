/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What all remedies share: the advice of rules as steps, useless inspections, jobs, and the short form of the steps. */

#include <string.h>

#include "actions/commands/command.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/error.h"
#include "base/same.h"
#include "diagnosis/path/build.h"
#include "diagnosis/remedy/find.h"
#include "model/reason.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define CLEANUP advice_for_resource(remedies_arena(), DO_CLEANUP, "vip", NULL)

/* A problem without a remedy of its own. */
static struct problem advising(const struct remedy_step *first, const struct remedy_step *then)
{
	return (struct problem){
		.id = PROBLEM_CLOCK_DIFFERS,
		.severity = SEVERITY_WARNING,
		.advice = { first, then == NULL ? NULL : STEP_AFTER("check the cause", then) }
	};
}

static void an_action_has_its_base_risk_and_its_node(void **state)
{
	struct arena *arena = arena_new();
	const struct {
		struct remedy_step step;
		enum remedy_kind kind;
		enum remedy_risk risk;
		const char *node;
	} rows[] = {
		{ remedy_act(arena, DO_JOB_SHOW, NULL, 0), REMEDY_INSPECT, REMEDY_RISK_NONE, NULL },
		{ REMEDY_DO(arena, DO_CLEANUP, "vip"), REMEDY_ACT, REMEDY_RISK_LOW, NULL },
		{ REMEDY_DO(arena, DO_CLEANUP, "vip", "node2"), REMEDY_ACT, REMEDY_RISK_LOW,
		  "node2" },
		{ REMEDY_DO(arena, DO_NODE_MAINTENANCE, "off", "node3"), REMEDY_ACT,
		  REMEDY_RISK_STOPS, "node3" },
		{ REMEDY_DO(arena, DO_MOVE, "vip", "node2"), REMEDY_ACT, REMEDY_RISK_STOPS, NULL },
		{ REMEDY_DO(arena, DO_JOB_RECOVER, "db"), REMEDY_ACT, REMEDY_RISK_DATA, NULL },
		{ remedy_act_named(arena, REMEDY_WORDS("fence", "node2")), REMEDY_ACT,
		  REMEDY_RISK_DATA, "node2" },
		{ remedy_act_named(arena, REMEDY_WORDS("stop", "vip")), REMEDY_ACT,
		  REMEDY_RISK_STOPS, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct remedy_step *step = &rows[i].step;
		if (step->kind != rows[i].kind || step->risk != rows[i].risk ||
		    !same_or_none(step->node, rows[i].node))
			fail_msg("row %zu: %s", i, step->text);
	}
	for (enum remedy_action action = DO_CLEANUP; action < DO_OTHER; action++) {
		struct error err;
		const struct remedy_step step = REMEDY_DO(arena, action, "a", "b");
		assert_int_equal(step.kind, REMEDY_ACT);
		assert_non_null(command_find(step.words.items[1], &err));
	}
	arena_free(arena);
}

static void the_text_of_an_action_has_its_names(void **state)
{
	struct arena *arena = arena_new();
	const char *const words[] = { "cleanup", "vip", "node2" };
	assert_null(strstr(remedy_act_named(arena, words, 2).text, "node2"));
	assert_non_null(strstr(remedy_act_named(arena, words, 2).text, "vip"));
	assert_non_null(strstr(remedy_act_named(arena, words, 3).text, "vip on node2"));
	arena_free(arena);
}

static void a_second_action_waits_for_its_condition_unless_it_follows_a_safe_one(void **state)
{
	const struct {
		const struct remedy_step *first, *then;
		const char *expected;
	} rows[] = {
		{ STEP_LOOK(NULL, "crm_mon", "-1"), CLEANUP, "inspect; other; cleanup vip" },
		{ STEP_DO(DO_FENCE, "node2"), CLEANUP, "fence node2; other; cleanup vip" },
		{ STEP_DO(DO_MANAGE, "vip"), CLEANUP, "manage vip; cleanup vip; !other" },
		{ STEP_DO(DO_CLEANUP, "haproxy"), CLEANUP, "cleanup haproxy; cleanup vip" },
		{ STEP_LOOK(NULL, "crm_mon", "-1"), STEP_RUN(NULL, "systemctl", "restart", "web"),
		  "inspect; run-command; !other" },
	};
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_remedy(cluster, advising(rows[i].first, rows[i].then), rows[i].expected);
	cluster_free(cluster);
}

static void no_inspection_is_offered_that_its_host_cannot_run(void **state)
{
	const struct {
		const struct remedy_step *first;
		const char *expected;
	} rows[] = {
		{ STEP_LOOK("node1", "lsof", "-i", ":80"), "!inspect" },
		{ STEP_LOOK("node2", "lsof", "-i", ":80"), "inspect on node2" },
		{ STEP_LOOK("node3", "lsof", "-i", ":80"), "inspect on node3" },
		{ STEP_LOOK(NULL, "lsof", "-i", ":80"), "inspect" },
		{ STEP_LOOK("node1", "ss", "-ltn"), "inspect on node1" },
		{ STEP_LOOK("node1", "grep", "web", "/var/log/syslog"), "!inspect" },
		{ STEP_LOOK("node1", "grep", "web", "/var/log/messages"), "inspect on node1" },
		{ remedies_request_log("node1"), "!inspect" },
		{ remedies_request_log("node2"), "inspect on node2" },
	};
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	remedies_add_network(snapshot, "network:node1",
			     "host\tnode1\tunknown\trunning\t\t\nlogs-no-requests\nlacks\tlsof\n"
			     "lacks\t/var/log/syslog\n");
	remedies_add_network(snapshot, "network:node2", "host\tnode2\tunknown\trunning\t\t\n");
	struct cluster *cluster = recorded_cluster(snapshot);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_remedy(cluster, advising(rows[i].first, NULL), rows[i].expected);
	cluster_free(cluster);
}

static void a_standby_is_never_ended_unattended(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	struct problem standby = advising(STEP_DO(DO_UNSTANDBY, "node1"), NULL);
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
				   .about = { ENTITY_RESOURCE, "vip", .node = "node1" },
				   .cause = PROBLEM_NO_CAUSE };
	struct problem near = looping;
	struct problem looked = looping;
	near.id = PROBLEM_FAIL_COUNT_NEAR;
	looked.advice.first = STEP_LOOK(NULL, "crm_mon", "-1");
	find_steps(&looping, 1, arena);
	assert_null(problem_command(&looping));
	assert_string_equal(problem_otherwise_command(&looping), "holter do cleanup vip node1");
	find_steps(&looked, 1, arena);
	assert_string_equal(problem_command(&looked), "crm_mon -1");
	assert_int_equal(problem_command_step(&looked)->kind, REMEDY_INSPECT);
	assert_string_equal(PROBLEM_OTHERWISE(&looked), PROBLEM_OTHERWISE(&looping));
	assert_string_equal(problem_otherwise_command(&looked), "holter do cleanup vip node1");
	find_steps(&near, 1, arena);
	assert_string_equal(problem_command(&near), "holter do cleanup vip node1");
	assert_int_equal(problem_command_step(&near)->kind, REMEDY_ACT);
	assert_null(PROBLEM_OTHERWISE(&near));
	arena_free(arena);
}

static void a_recovering_node_gets_the_steps_of_its_worst_unacknowledged_effect(void **state)
{
	struct arena *arena = arena_new();
	struct problem problems[] = {
		advising(STEP_DO(DO_CLEANUP, "other"), NULL),
		advising(STEP_DO(DO_CLEANUP, "acked"), NULL),
		advising(STEP_DO(DO_CLEANUP, "minor"), NULL),
		advising(STEP_DO(DO_CLEANUP, "worst"), NULL),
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

static void nothing_runs_unattended_beside_a_running_job(void **state)
{
#define JOB(more) \
	"<crm_config><cluster_property_set id='holter-job'><nvpair id='a' name='holter-job-name' " \
	"value='patch'/><nvpair id='b' name='holter-job-value-node' value='node2'/>" more \
	"</cluster_property_set></crm_config>"
	static const struct {
		const char *cib;
		bool is_orphaned;
		enum severity severity;
		const char *text, *expected;
	} rows[] = {
		{ JOB(""), false, SEVERITY_INFO, "is running on node2", "cleanup vip (low)" },
		{ JOB(""), true, SEVERITY_WARNING, "its process is gone",
		  "cleanup vip (unattended)" },
		{ JOB("<nvpair id='c' name='holter-job-stopped' value='timeout'/>"), false,
		  SEVERITY_WARNING, "has stopped: timeout", "cleanup vip (unattended)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		builder_cib(p.b, rows[i].cib);
		struct snapshot *snapshot = builder_snapshot(p.b);
		snapshot->is_job_orphaned = rows[i].is_orphaned;
		struct judged judged = judge_snapshot(snapshot);
		assert_string_equal(problem_command(assert_judged(&judged, PROBLEM_JOB,
								  rows[i].severity, rows[i].text)),
				    rows[i].is_orphaned ? "holter job resume" : "holter job");
		assert_remedy(judged.cluster, advising(CLEANUP, NULL), rows[i].expected);
		judged_done(&judged);
	}
}

static void a_manual_step_has_the_advice_of_the_rule_if_that_knows_the_reason(void **state)
{
	struct arena *arena = arena_new();
	for (int lacks_reason = 0; lacks_reason <= 1; lacks_reason++) {
		struct problem failed = advising(STEP_LOOK(NULL, "crm_mon", "-1"), CLEANUP);
		failed.id = PROBLEM_RESOURCE_FAILED;
		failed.cause = PROBLEM_NO_CAUSE;
		/* The agent gave none, but its log may have one that the catalog knows. */
		failed.lacks_reason = true;
		if (lacks_reason)
			failed.advice.then = advice_if(arena, "once you know the cause", CLEANUP);
		find_steps(&failed, 1, arena);
		assert_int_equal(failed.steps.count, lacks_reason ? 4 : 3);
		assert_string_equal(failed.steps.items[failed.steps.count - 2].text,
				    lacks_reason ? "fix what makes vip fail" : "check the cause");
	}
	arena_free(arena);
}

static void the_short_form_says_whether_a_manual_step_is_a_condition_or_a_fallback(void **state)
{
	const struct {
		const struct remedy_step *first;
		const char *otherwise, *then;
	} rows[] = {
		{ STEP_LOOK(NULL, "crm_mon", "-1"), "fix what makes vip fail on node1, then",
		  "holter do cleanup vip node1" },
		{ STEP_DO(DO_MOVE, "vip"),
		  "if that is not enough, fix what makes vip fail on node1", NULL },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct problem looping = { .id = PROBLEM_RESOURCE_LOOPING,
					   .about = { ENTITY_RESOURCE, "vip", .node = "node1" },
					   .cause = PROBLEM_NO_CAUSE,
					   .advice.first =
						   advice_note(arena, "helps", rows[i].first) };
		find_steps(&looping, 1, arena);
		assert_string_equal(PROBLEM_OTHERWISE(&looping), rows[i].otherwise);
		assert_mentions(problem_otherwise_command(&looping), rows[i].then);
		assert_mentions(problem_command_step(&looping)->note, "helps");
	}
	arena_free(arena);
}

static void a_step_is_not_repeated_however_it_is_spelled(void **state)
{
	struct arena *arena = arena_new();
	struct problem problem = advising(STEP_DO(DO_CLEANUP, "vip"), CLEANUP);
	problem.cause = PROBLEM_NO_CAUSE;
	find_steps(&problem, 1, arena);
	assert_int_equal(problem.steps.count, 1);
	assert_int_equal(problem.steps.items[0].goal, GOAL_PROBLEM_GONE);

	const struct remedy_step anywhere = REMEDY_LOOK(arena, NULL, "look", "uptime");
	const struct remedy_step on_oak = REMEDY_LOOK(arena, "oak", "look", "uptime");
	assert_false(remedy_is_same(&anywhere, &on_oak));
	arena_free(arena);
}

static void every_problem_above_a_notice_has_a_step(void **state)
{
	struct cluster *cluster = recorded_cluster(builder_snapshot(plane_new().b));
	for (enum problem_code id = PROBLEM_NONE + 1; id < PROBLEM_CODE_COUNT; id++) {
		for (enum entity_kind kind = ENTITY_CLUSTER; kind <= ENTITY_VIP; kind++) {
			const struct problem problem = { .id = id,
							 .severity = SEVERITY_WARNING,
							 .about = { kind, "web", "node1", "web" } };
			/* Every step begins with the empty text. */
			assert_remedy(cluster, problem, "");
		}
	}
	cluster_free(cluster);
}

static void a_problem_without_a_remedy_has_the_fix_for_its_reason(void **state)
{
	struct cluster *cluster = recorded_cluster(builder_snapshot(plane_new().b));
	struct problem problem = advising(NULL, NULL);
	problem.reason = &(struct reason){ .kind = REASON_LOGIN, .name = "db", .node = "node1" };
	assert_remedy(cluster, problem, "repair-database db on node1; !other");
	cluster_free(cluster);
}

static void an_effect_without_a_step_has_those_of_its_cause(void **state)
{
	struct cluster *cluster = recorded_cluster(builder_snapshot(plane_new().b));
	assert_remedy_below(cluster, advising(CLEANUP, NULL), advising(NULL, NULL), "cleanup vip");
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_problem_above_a_notice_has_a_step),
		cmocka_unit_test(a_problem_without_a_remedy_has_the_fix_for_its_reason),
		cmocka_unit_test(an_effect_without_a_step_has_those_of_its_cause),
		cmocka_unit_test(an_action_has_its_base_risk_and_its_node),
		cmocka_unit_test(the_text_of_an_action_has_its_names),
		cmocka_unit_test(
			a_second_action_waits_for_its_condition_unless_it_follows_a_safe_one),
		cmocka_unit_test(no_inspection_is_offered_that_its_host_cannot_run),
		cmocka_unit_test(a_standby_is_never_ended_unattended),
		cmocka_unit_test(
			the_command_of_a_problem_is_its_first_step_and_the_next_action_follows),
		cmocka_unit_test(
			a_recovering_node_gets_the_steps_of_its_worst_unacknowledged_effect),
		cmocka_unit_test(nothing_runs_unattended_beside_a_running_job),
		cmocka_unit_test(a_manual_step_has_the_advice_of_the_rule_if_that_knows_the_reason),
		cmocka_unit_test(
			the_short_form_says_whether_a_manual_step_is_a_condition_or_a_fallback),
		cmocka_unit_test(a_step_is_not_repeated_however_it_is_spelled),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
