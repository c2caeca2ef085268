/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The running transition, and the problems that wait for it. */

#include <stdio.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/remedy/sequence.h"
#include "diagnosis/wording/activity.h"
#include "model/action_note.h"
#include "support/plane.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

/* `took_ms` -1: it is pending. */
static void record(struct builder *b, const char *id, const char *node, const char *task,
		   int64_t ago_ms, int64_t took_ms)
{
	struct pcmk_operation *op = builder_operation(b, builder_history(b, id, node, 0, 3), task,
						      took_ms < 0 ? -1 : 20, took_ms < 0 ? 193 : 0);
	op->last_change.ms = NOW - ago_ms;
	op->exec_ms = took_ms;
}

/* Returns the second instance, which is stopped. */
static struct pcmk_resource *add_clone(struct builder *b, const char *id, const char *leaf,
				       bool runs_on_n1)
{
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, id, NULL);
	struct pcmk_resource *first = builder_resource(b, clone, PCMK_PRIMITIVE, leaf, "ocf:a:b");
	if (runs_on_n1)
		builder_run(b, first, PCMK_ROLE_STARTED, "n1");
	return builder_resource(b, clone, PCMK_PRIMITIVE, leaf, "ocf:a:b");
}

/* api and web start after db, which began to start on both nodes so long ago.
 * That took 20s on n1, and `took_ms` on n2. */
static struct builder *build_chain_status(int64_t ago_ms, int64_t took_ms)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	builder_run(b, add_clone(b, "db-clone", "db", true),
		    took_ms < 0 ? PCMK_ROLE_STARTING : PCMK_ROLE_STARTED, "n2");
	add_clone(b, "api-clone", "api", false);
	add_clone(b, "web-clone", "web", false);
	record(b, "db", "n1", "start", ago_ms, 20000);
	record(b, "db", "n2", "start", ago_ms, took_ms);
	return b;
}

#define ORDERS \
	"<rsc_order id='a' first='db-clone' then='api-clone'/>" \
	"<rsc_order id='w' first='db-clone' then='web-clone'/>"

static struct builder *build_chain(int64_t ago_ms, int64_t took_ms)
{
	struct builder *b = build_chain_status(ago_ms, took_ms);
	builder_cib(b, "<constraints>" ORDERS "</constraints>");
	return b;
}

/* Checks that the first problem explains all stopped resources, and returns it. */
static const struct problem *expect_summary(const struct judged *judged, const char *code,
					    const char *activity)
{
	const struct problems *problems = judged->problems;
	const size_t end = problem_effects_end(problems, 0);
	assert_true(problems->count > 0);
	assert_string_equal(problems->items[0].code, code);
	for (size_t i = end; i < problems->count; i++)
		assert_int_not_equal(problems->items[i].id, PROBLEM_RESOURCE_STOPPED);
	const char *text =
		activity_of_incident(problems, live_incident_first(problems), problems->arena);
	assert_non_null(text);
	assert_string_equal(text, activity);
	return problem_with_steps(&problems->items[0]);
}

#define STARTING "Pacemaker is starting db on n2 (25s, usually 20s)"

static void a_chain_that_is_starting_is_one_outage(void **state)
{
	struct judged judged = judged_build(build_chain(25000, -1));
	const struct problem *p = expect_summary(&judged, "transition-running", STARTING);
	assert_int_equal(p->severity, SEVERITY_CRITICAL);
	assert_string_equal(p->steps.items[0].text, "wait for the start of db on n2");
	assert_int_equal(sequence_judge_goal(judged.cluster, p, GOAL_TRANSITION_OVER, NULL),
			 TRI_FALSE);
	assert_true(live_incident_first(judged.problems)->location.is_passing);
	judged_done(&judged);
}

static void a_pause_is_bridged_but_ends(void **state)
{
	struct judged judged = judged_build(build_chain(25000, 22000));
	expect_summary(&judged, "transition-running", "Pacemaker is running a transition");
	judged_done(&judged);

	judged = judged_build(build_chain(40000, 22000));
	assert_null(judged.problems->transition);
	assert_no_cause(judged_find(&judged, "resource-stopped", "api-clone"));
	judged_done(&judged);
}

static void an_overdue_action_gets_the_step(void **state)
{
	struct judged judged = judged_build(build_chain(120000, -1));
	const struct problem *p =
		expect_summary(&judged, "transition-running",
			       "Pacemaker is stuck starting db on n2 (2m, usually "
			       "20s)");
	assert_string_equal(problem_command(p), "ssh n2 grep db " PCMK_LOG);
	assert_int_equal(sequence_judge_goal(judged.cluster, p, GOAL_TRANSITION_OVER, NULL),
			 TRI_TRUE);
	assert_false(live_incident_first(judged.problems)->location.is_passing);
	judged_done(&judged);
}

static void a_lost_probe_stalls_the_starts(void **state)
{
	struct builder *b = build_chain(180000, 20000);
	record(b, "api", "n1", "probe", 180000, -1);
	struct judged judged = judged_build(b);
	expect_summary(&judged, "transition-running",
		       "Pacemaker is stuck probing api on n1 (for 3m)");
	judged_done(&judged);
}

static void what_will_not_start_keeps_its_own_step(void **state)
{
	struct builder *b = build_chain(25000, -1);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:a:b");
	builder_ban(b, "ban1", "web-clone", "n1");
	builder_ban(b, "ban2", "web-clone", "n2");
	struct judged judged = judged_build(b);
	assert_no_cause(judged_find(&judged, "resource-stopped", "mail"));
	assert_false(judged_find(&judged, "resource-stopped", "web-clone")->under_way);
	assert_int_equal(judged.problems->transition->total, 4);
	judged_done(&judged);
}

static void only_a_failure_upstream_is_the_trigger(void **state)
{
	for (int is_needed = 0; is_needed <= 1; is_needed++) {
		struct builder *b = build_chain(25000, 22000);
		builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:a:b"),
			    PCMK_ROLE_STARTED, "n1");
		builder_failure(b, is_needed ? "db" : "mail", "monitor", "n1", 18, 7)
			->last_change.ms = NOW - 30000;
		struct judged judged = judged_build(b);
		const struct problem *p = &judged.problems->items[0];
		assert_string_equal(p->subject, is_needed ? "db@n1" : "");
		assert_int_equal(p->steps.items[0].kind, REMEDY_WAIT);
		assert_int_equal(judged.problems->transition->trigger.kind,
				 is_needed ? TRIGGER_FAILURE : TRIGGER_UNKNOWN);
		judged_done(&judged);
	}
}

static void a_cleanup_is_the_trigger_only_if_it_came_just_before(void **state)
{
	for (int is_recent = 0; is_recent <= 1; is_recent++) {
		char cib[512];
		struct builder *b = build_chain_status(25000, -1);
		snprintf(
			cib, sizeof(cib),
			"<crm_config><cluster_property_set id='s'><nvpair id='r' "
			"name='last-lrm-refresh' value='%lld'/></cluster_property_set></crm_config>"
			"<constraints>" ORDERS "</constraints>",
			(long long)(NOW / 1000 - (is_recent ? 27 : 3600)));
		builder_cib(b, cib);
		struct judged judged = judged_build(b);
		assert_int_equal(judged.problems->transition->trigger.kind,
				 is_recent ? TRIGGER_CLEANUP : TRIGGER_UNKNOWN);
		judged_done(&judged);
	}
}

static void a_node_that_is_back_without_a_fencing_is_the_cause(void **state)
{
	struct history *history = history_new();
	nodes_history_add(&history->nodes, "n2")->came_ms = NOW - 30000;
	struct judged judged = { .cluster = builder_join(build_chain(25000, -1), NULL, 0) };
	judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
	const struct problem *p = expect_summary(&judged, "node-recovering", STARTING);
	assert_int_equal(p->steps.count, 1);
	assert_int_equal(p->steps.items[0].kind, REMEDY_WAIT);
	judged_done(&judged);
	history_free(history);
}

static void a_fencing_is_awaited_and_tried_again(void **state)
{
	for (int is_retry = 0; is_retry <= 1; is_retry++) {
		struct plane p = plane_new();
		p.nodes[2]->online = TRI_FALSE;
		p.nodes[2]->unclean = TRI_TRUE;
		builder_fencing(p.b, "node3", "pending");
		builder_fencing(p.b, "node3", "failed")->completed.ms =
			NOW - (is_retry ? 30000 : 86400000);
		struct judged judged = judged_build(p.b);
		expect_summary(&judged, "node-unclean",
			       is_retry ? "Pacemaker keeps trying to fence node3"
					: "Pacemaker is fencing node3");
		judged_done(&judged);
	}
}

/* The chain, with a constraint that crm_resource has written last. */
static struct cluster *join_changed_chain(const char *constraint)
{
	char cib[1024];
	snprintf(cib, sizeof(cib),
		 "<cib update-user='root' update-client='crm_resource' update-origin='n1'>"
		 "<configuration><constraints>" ORDERS "%s</constraints></configuration></cib>",
		 constraint);
	struct builder *b = build_chain_status(25000, -1);
	builder_cib(b, cib);
	return builder_join(b, NULL, 0);
}

/* As after `holter do clear db-clone`. */
static void a_change_is_named_with_its_author(void **state)
{
	struct history *history = history_new();
	struct cluster *before = join_changed_chain(
		"<rsc_location id='cli-ban' rsc='db-clone' node='n2' score='-INFINITY'/>");
	struct judged judged = { .cluster = join_changed_chain("") };
	old_values_compare(&history->old_values, before, judged.cluster, NOW - 25000);
	judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
	assert_string_equal(expect_summary(&judged, "transition-running", STARTING)->statement.why,
			    "root via crm_resource on n1 changed db-clone");
	assert_string_equal(judged.problems->transition->trigger.resource, "db-clone");
	cluster_free(before);
	judged_done(&judged);
	history_free(history);
}

/* Another transition has ended just before. */
static void a_later_change_is_the_cause_only_of_work_on_its_resource(void **state)
{
	static const char *const resources[] = { "other", "db", "site" };
	for (size_t i = 0; i < ARRAY_SIZE(resources); i++) {
		struct history *history = history_new();
		old_values_note(&history->old_values,
				&(struct old_value){ .kind = OLD_VALUE_PARAMETER,
						     .owner = resources[i],
						     .name = "port",
						     .is = "5432",
						     .at_ms = NOW - 26000 });
		struct builder *b = build_chain(25000, -1);
		struct pcmk_resource *site = builder_resource(b, NULL, PCMK_GROUP, "site", NULL);
		builder_run(b, builder_resource(b, site, PCMK_PRIMITIVE, "fs", "ocf:a:b"),
			    PCMK_ROLE_STOPPING, "n1");
		record(b, "fs", "n1", "stop", 25000, -1);
		record(b, "api", "n1", "stop", 50000, 500);
		struct judged judged = { .cluster = builder_join(b, NULL, 0) };
		judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
		assert_int_equal(judged.problems->transition->trigger.kind == TRIGGER_CHANGE,
				 i > 0);
		judged_done(&judged);
		history_free(history);
	}
}

/* The node with the note may be fenced while Pacemaker is still at work. */
static void a_slow_action_stays_the_author_of_its_own_change(void **state)
{
	static const char *const cases[][2] = {
		{ "cli-ban", "ada changed db-clone" },
		{ "cli-other", "root via crm_resource on n1 changed db-clone" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct history *history = history_new();
		struct arena *arena = arena_new();
		struct builder *b = builder_new();
		builder_attribute(b, builder_node(b, "n1", "1", PCMK_NODE_MEMBER),
				  ACTION_NOTE_BEGUN "-ada",
				  arena_printf(arena, "1/%lld/ada/clear,db-clone/%s/",
					       (long long)(NOW - 26000), cases[i][0]));
		struct cluster *noted = builder_join(b, NULL, 0);
		struct cluster *before = join_changed_chain(
			"<rsc_location id='cli-ban' rsc='db-clone' node='n2' score='-INFINITY'/>");
		struct judged judged = { .cluster = join_changed_chain("") };
		old_values_compare(&history->old_values, before, judged.cluster, NOW - 25000);
		old_values_compare(&history->old_values, noted, noted, NOW - 24000);
		judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
		assert_string_equal(
			expect_summary(&judged, "transition-running", STARTING)->statement.why,
			cases[i][1]);
		cluster_free(before);
		cluster_free(noted);
		judged_done(&judged);
		arena_free(arena);
		history_free(history);
	}
}

/* As after `holter do set-parameter`, which repairs it. */
static void a_change_to_a_resource_that_is_down_counts_if_it_is_timely(void **state)
{
	static const struct {
		int64_t ago_ms;
		const char *why;
	} cases[] = { { 26000, "db was changed" }, { 600000, "" }, { 3000, "" } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct history *history = history_new();
		old_values_note(&history->old_values,
				&(struct old_value){ .kind = OLD_VALUE_PARAMETER,
						     .owner = "db",
						     .name = "port",
						     .is = "5432",
						     .at_ms = NOW - cases[i].ago_ms,
						     .was_failing = true });
		struct judged judged = { .cluster = join_changed_chain("") };
		judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
		const struct problem *p = expect_summary(&judged, "transition-running", STARTING);
		assert_string_equal(text_or(p->statement.why, ""), cases[i].why);
		judged_done(&judged);
		history_free(history);
	}
}

/* As after `holter do standby n3`, which moves the chain to the other nodes. */
static void a_standby_is_the_one_cause_of_what_it_moves(void **state)
{
	struct builder *b = build_chain(25000, -1);
	builder_node(b, "n3", "3", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	record(b, "db", "n3", "stop", 28000, 2000);
	struct judged judged = judged_build(b);
	const struct problem *p = expect_summary(
		&judged, "node-standby", "Pacemaker is starting db on n2 (25s, usually 20s)");
	assert_int_equal(p->steps.items[0].kind, REMEDY_WAIT);
	judged_done(&judged);
}

/* The first step for node3, which a running holter saw become UNCLEAN so long ago. `status` is that
 * of its fencing, or NULL. */
static void expect_first_step(const char *status, int64_t ago_ms, const char *cib,
			      const char *wanted)
{
	struct plane p = plane_new();
	struct history *history = history_new();
	p.nodes[2]->online = TRI_FALSE;
	p.nodes[2]->unclean = TRI_TRUE;
	if (status != NULL)
		builder_fencing(p.b, "node3", status)->completed.ms = NOW;
	if (cib != NULL)
		builder_cib(p.b, cib);
	history->is_continuous = true;
	history->judged_ms = NOW - ago_ms;
	history_add_since(history, "node-unclean", "node3", NOW - ago_ms, true);
	struct judged judged = { .cluster = builder_join(p.b, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
	const struct problem *lost = problem_with_steps(&judged.problems->items[0]);
	assert_string_equal(lost->code, "node-unclean");
	assert_string_equal(lost->steps.items[0].text, wanted);
	judged_done(&judged);
	history_free(history);
}

static void the_step_is_to_wait_until_a_fencing_fails_or_is_overdue(void **state)
{
	static const char wait[] = "wait until node3 is fenced";
	static const char look[] = "look for the cause";
	static const char slow[] = "<crm_config><cluster_property_set id='o'>"
				   "<nvpair id='t' name='stonith-timeout' value='300s'/>"
				   "</cluster_property_set></crm_config>";
	expect_first_step(NULL, 8000, NULL, wait);
	expect_first_step("pending", 8000, NULL, wait);
	expect_first_step("failed", 8000, NULL, look);
	expect_first_step(NULL, 200000, NULL, look);
	expect_first_step("pending", 200000, NULL, look);
	expect_first_step("pending", 200000, slow, wait);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_change_is_named_with_its_author),
		cmocka_unit_test(a_later_change_is_the_cause_only_of_work_on_its_resource),
		cmocka_unit_test(a_slow_action_stays_the_author_of_its_own_change),
		cmocka_unit_test(a_change_to_a_resource_that_is_down_counts_if_it_is_timely),
		cmocka_unit_test(a_standby_is_the_one_cause_of_what_it_moves),
		cmocka_unit_test(the_step_is_to_wait_until_a_fencing_fails_or_is_overdue),
		cmocka_unit_test(a_chain_that_is_starting_is_one_outage),
		cmocka_unit_test(a_pause_is_bridged_but_ends),
		cmocka_unit_test(an_overdue_action_gets_the_step),
		cmocka_unit_test(a_lost_probe_stalls_the_starts),
		cmocka_unit_test(what_will_not_start_keeps_its_own_step),
		cmocka_unit_test(only_a_failure_upstream_is_the_trigger),
		cmocka_unit_test(a_cleanup_is_the_trigger_only_if_it_came_just_before),
		cmocka_unit_test(a_node_that_is_back_without_a_fencing_is_the_cause),
		cmocka_unit_test(a_fencing_is_awaited_and_tried_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
