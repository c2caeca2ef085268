/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the loss of a node would stop: how crm_simulate is asked, what its answer means, and the problem. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "diagnosis/changes/history.h"
#include "model/join/join.h"
#include "model/loss.h"
#include "parsers/simulate.h"
#include "support/fixture.h"
#include "support/plane.h"
#include "support/test.h"

#define ANSWER(actions) \
	"<pacemaker-result api-version='2.25'><cluster_status/><modifications/><actions>" actions \
	"</actions><status code='0' message='OK'/></pacemaker-result>"

static struct section *read_answer(const char *text, struct error *err)
{
	const struct source source = { .kind = SOURCE_LOCAL, .subject = "node1" };
	return collector_parse(&loss_collector, &source, text, strlen(text), NULL, err);
}

/* The losses of a cluster without node1, if this is the scheduler's answer. */
static struct section *work_out(const struct cluster *cluster, const char *text)
{
	struct error err;
	struct arena *arena = arena_new();
	struct simulated simulated = { 0 };
	assert_true(simulate_parse(text, strlen(text), arena, &simulated, &err));
	struct lost *lost = arena_alloc(arena, sizeof(*lost));
	*lost = loss_work_out("node1", &simulated, cluster->pacemaker, arena);
	struct section *section = section_new(SECTION_LOSS, arena);
	section->data.lost = lost;
	return section;
}

/* The plane with this answer for the loss of node1. */
static struct judged judged_loss(struct plane *p, const char *text, bool ends_quorum)
{
	struct snapshot *snapshot = builder_snapshot(p->b);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	struct section *section = work_out(judged.cluster, text);
	const struct lost *lost = section->data.lost;
	snapshot->losses.items = calloc(1, sizeof(struct loss));
	snapshot->losses.count = 1;
	snapshot->losses.state = LOSSES_KNOWN;
	snapshot->losses.key = loss_key(judged.cluster);
	snapshot->losses.items[0] =
		(struct loss){ section, lost->node, lost->stops, lost->names, ends_quorum };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	snapshot_unref(snapshot);
	return judged;
}

static void what_goes_on_elsewhere_is_survived(void **state)
{
	static const char *const good[] = {
		ANSWER(""),
		ANSWER("<rsc_action action='move' resource='vip' source='node1' dest='node2'/>"),
		/* An instance goes with its node, another is promoted. */
		ANSWER("<rsc_action action='stop' resource='galera:0' role='Promoted' "
		       "node='node1'/>"
		       "<rsc_action action='promote' resource='galera:1' role='Unpromoted' "
		       "next-role='Promoted' source='node2' dest='node2'/>"),
		ANSWER("<rsc_action action='stop' resource='ipmi' node='node2'/>"),
		/* Something that nobody knows of. */
		ANSWER("<rsc_action action='stop' resource='other' node='node1'/>"),
	};
	for (size_t i = 0; i < ARRAY_SIZE(good); i++) {
		struct plane p = plane_new();
		struct judged judged = judged_loss(&p, good[i], false);
		assert_no_problem(&judged, "node-loss-not-survived");
		judged_done(&judged);
	}
}

static void what_stops_is_named(void **state)
{
	struct plane p = plane_new();
	struct judged judged = judged_loss(
		&p,
		ANSWER("<rsc_action action='stop' resource='vip' node='node1' reason='node "
		       "availability'/>"
		       "<rsc_action action='stop' resource='galera:0' role='Promoted' "
		       "node='node1'/>"),
		false);
	const struct problem *problem = judged_find(&judged, "node-loss-not-survived", "node1");
	assert_int_equal(problem->severity, SEVERITY_WARNING);
	assert_string_equal(problem->text,
			    "losing node1 would stop vip and galera-clone (promoted)");
	assert_string_equal(problem_command(problem),
			    "crm_simulate --live-check --run --node-fail node1");

	judged_done(&judged);
}

static bool is_told(const struct judged *judged, const struct history *history)
{
	struct problems *problems = problems_judge(judged->cluster, history, BUILDER_NOW_MS, NULL);
	bool told = false;
	for (size_t i = 0; i < problems->count; i++)
		told = told || strcmp(problems->items[i].code, "node-loss-not-survived") == 0;
	problems_free(problems);
	return told;
}

static void a_node_that_has_not_pinged_yet_raises_no_alarm(void **state)
{
	uint64_t keys[2];
	for (int has_pinged = 0; has_pinged <= 1; has_pinged++) {
		struct plane p = plane_new();
		struct pcmk_resource *clone =
			builder_resource(p.b, NULL, PCMK_CLONE, "pings", NULL);
		for (int i = 0; i < 3; i++) {
			builder_run(p.b,
				    builder_resource(p.b, clone, PCMK_PRIMITIVE, "ping",
						     "ocf:pacemaker:ping"),
				    PCMK_ROLE_STARTED, plane_names[i]);
			builder_operation(p.b, builder_history(p.b, "ping", plane_names[i], 0, 0),
					  "start", 1, 0)
				->last_change.ms = BUILDER_NOW_MS;
			if (i == 0 || has_pinged)
				builder_reach(p.b, p.nodes[i], "pingd", "1", "1");
		}
		struct judged judged = judged_loss(
			&p, ANSWER("<rsc_action action='stop' resource='vip' node='node1'/>"),
			false);
		assert_int_equal(is_told(&judged, NULL), has_pinged);
		keys[has_pinged] = loss_key(judged.cluster);
		judged_done(&judged);
	}
	assert_int_not_equal(keys[0], keys[1]);
}

/* Until the next answer arrives. */
static void an_answer_of_an_earlier_state_begins_and_ends_no_alarm(void **state)
{
	struct plane p = plane_new();
	struct judged judged = judged_loss(
		&p, ANSWER("<rsc_action action='stop' resource='vip' node='node1'/>"), false);
	struct losses *losses = &judged.cluster->snapshot->losses;
	struct history *told = history_new();
	struct history *calm = history_new();
	const struct problems none = { 0 };
	history_note(told, judged.problems, BUILDER_NOW_MS);
	history_note(calm, &none, BUILDER_NOW_MS);
	assert_true(is_told(&judged, calm));
	/* The key of the cluster shows that the answer is outdated, even if the state does not yet. */
	losses->key++;
	for (enum losses_state now = LOSSES_KNOWN; now <= LOSSES_OUTDATED; now++) {
		losses->state = now;
		assert_false(is_told(&judged, NULL));
		assert_false(is_told(&judged, calm));
		assert_true(is_told(&judged, told));
	}
	/* No other answer is coming. */
	losses->state = LOSSES_TOO_SLOW;
	assert_false(is_told(&judged, told));
	history_free(told);
	history_free(calm);
	judged_done(&judged);
}

/* The scheduler leaves alone what it does not manage, and says nothing of it. */
static void what_is_not_managed_stops_with_its_node(void **state)
{
	struct plane p = plane_new();
	p.vip->managed = TRI_FALSE;
	p.galera[0]->managed = TRI_FALSE;
	struct judged judged = judged_loss(&p, ANSWER(""), false);
	assert_string_equal(judged_find(&judged, "node-loss-not-survived", "node1")->text,
			    "losing node1 would stop vip and galera-clone (promoted)");
	judged_done(&judged);

	p = plane_new();
	p.vip->managed = TRI_FALSE;
	builder_pacemaker(p.b)->maintenance_mode = TRI_TRUE;
	judged = judged_loss(&p, ANSWER(""), false);
	assert_no_problem(&judged, "node-loss-not-survived");
	judged_done(&judged);
}

/* And not when the missing vote is back, though nobody has worked it out anew yet. */
static void a_loss_that_ends_quorum_says_so_while_it_does(void **state)
{
	const char *stops = ANSWER(
		"<rsc_action action='stop' resource='galera:0' role='Promoted' node='node1' "
		"blocked='true'/>"
		"<rsc_action action='stop' resource='galera:1' role='Unpromoted' node='node2'/>"
		"<rsc_action action='stop' resource='galera:2' role='Unpromoted' node='node3'/>");
	struct plane p = plane_new();
	plane_lose(&p, 2);
	struct judged judged = judged_loss(&p, stops, true);
	assert_string_equal(judged_find(&judged, "node-loss-not-survived", "node1")->text,
			    "losing node1 would lose quorum: this would stop galera-clone");
	judged_done(&judged);

	p = plane_new();
	judged = judged_loss(&p, stops, true);
	assert_no_problem(&judged, "node-loss-not-survived");
	judged_done(&judged);
}

/* A node that is lost by now is no what-if any more, and without an answer the rule is skipped. */
static void what_is_not_asked_is_not_told(void **state)
{
	const char *stop = ANSWER("<rsc_action action='stop' resource='vip' node='node1'/>");
	struct plane p = plane_new();
	plane_lose(&p, 0);
	struct judged judged = judged_loss(&p, stop, false);
	assert_no_problem(&judged, "node-loss-not-survived");
	judged_done(&judged);

	p = plane_new();
	judged = judged_loss(&p, stop, false);
	size_t skipped = judged.problems->skipped_count;
	judged_done(&judged);
	p = plane_new();
	judged = judged_build(p.b);
	assert_int_equal(judged.problems->skipped_count, skipped + 1);
	judged_done(&judged);
}

static void the_scheduler_is_asked_by_arguments(void **state)
{
	struct arena *arena = arena_new();
	struct error err;
	struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct source source = { .kind = SOURCE_LOCAL, .subject = "no de;1" };
	assert_int_equal(loss_collector.request(&source, arena, requests, &err), 1);
	/* Behind "sh -c SCRIPT holter", which has a private folder for the copy that it writes. */
	const char *const local[] = { "crm_simulate", "--run", "--output-as=xml", "--live-check",
				      "--node-fail=no de;1" };
	assert_non_null(strstr(requests[0].argv[2], "CIB_shadow_dir="));
	for (size_t i = 0; i < ARRAY_SIZE(local); i++)
		assert_string_equal(requests[0].argv[4 + i], local[i]);
	assert_null(requests[0].argv[4 + ARRAY_SIZE(local)]);
	assert_int_equal(requests[0].effect, EFFECT_READ);
	assert_true(requests[0].nice > 0);

	source = (struct source){
		.kind = SOURCE_CIB,
		.target = "/x/cib.xml",
		.subject = "n",
		.ends_quorum = true,
	};
	assert_int_equal(loss_collector.request(&source, arena, requests, &err), 1);
	assert_string_equal(requests[0].argv[7], "--xml-file=/x/cib.xml");
	assert_string_equal(requests[0].argv[9], "--quorum=false");
	source.kind = SOURCE_FILE;
	assert_int_equal(loss_collector.request(&source, arena, requests, &err), 0);
	arena_free(arena);
}

static void a_missing_tool_is_named_once(void **state)
{
	const struct source source = { .kind = SOURCE_LOCAL, .subject = "node1" };
	const struct outcome outcome = { .exit_status = 127,
					 .stderr_text = "holter: 1: crm_simulate: not found\n" };
	struct error err;
	assert_null(collector_parse(&loss_collector, &source, "", 0, &outcome, &err));
	assert_string_equal(err.text, "crm_simulate is not installed");
}

/* Pacemaker 3.0.0 leaves out the actions: a second run asks for them, about the node that has failed. */
static void the_actions_may_be_in_a_second_document(void **state)
{
	struct error err;
	struct bytes text = fixture_read("simulate/node-fail.xml");
	char *actions = strstr(text.data, "<actions>");
	assert_non_null(actions);
	struct bytes both = { 0 };
	bytes_append(&both, text.data, (size_t)(actions - text.data));
	bytes_append_string(&both, "<status code=\"0\" message=\"OK\"/></pacemaker-result>\n");
	assert_null(read_answer(both.data, &err));
	bytes_append_string(&both,
			    ANSWER("<rsc_action action='stop' resource='mail' node='node1'/>"));
	struct section *section = read_answer(both.data, &err);
	assert_non_null(section);
	assert_int_equal(section->data.lost->stops, 1);
	section_unref(section);
	bytes_done(&both);
	bytes_done(&text);
}

/* The answer has its own status of the resources: other data of the cluster may be older. */
static void an_answer_is_held_against_its_own_status(void **state)
{
	struct error err;
	struct bytes text = fixture_read("simulate/node-fail.xml");
	struct section *section = read_answer(text.data, &err);
	assert_non_null(section);
	assert_int_equal(section->data.lost->stops, 0);
	section_unref(section);
	/* And if mail has no other place: */
	char *move = strstr(text.data, "action=\"move\" resource=\"mail\"");
	assert_non_null(move);
	memcpy(move, "action=\"stop\"", strlen("action=\"stop\""));
	section = read_answer(text.data, &err);
	assert_string_equal(section->data.lost->names, "mail");
	section_unref(section);
	bytes_done(&text);
}

static void an_answer_that_is_none_is_refused(void **state)
{
	struct error err;
	assert_null(read_answer("", &err));
	assert_null(read_answer("crm_simulate: cannot", &err));
	assert_null(read_answer(ANSWER(""), &err));
	assert_string_equal(err.text, "the output of crm_simulate has no status");
	assert_null(read_answer("<pacemaker-result><status code='102'/></pacemaker-result>", &err));
	assert_non_null(strstr(err.text, "crm_simulate"));
}

static void quorum_ends_where_too_few_votes_are_left(void **state)
{
	struct plane p = plane_new();
	struct judged judged = judged_build(p.b);
	const struct corosync *c = judged.cluster->corosync;
	assert_false(loss_ends_quorum(c, &c->nodes[0])); /* two of three are left */
	assert_false(loss_ends_quorum(NULL, NULL));
	judged_done(&judged);
	p = plane_new();
	plane_lose(&p, 2);
	judged = judged_build(p.b);
	c = judged.cluster->corosync;
	assert_true(loss_ends_quorum(c, &c->nodes[0]));
	assert_false(loss_ends_quorum(c, &c->nodes[2])); /* it is lost already */
	judged_done(&judged);
}

/* By corosync's votes, and where it was not read by the members that Pacemaker knows. */
static void quorum_turns_with_the_node_that_makes_the_majority(void **state)
{
	struct plane p = plane_new();
	struct judged judged = judged_build(p.b);
	struct cluster bare = *judged.cluster;
	bare.corosync = NULL;
	assert_false(loss_turns_quorum(judged.cluster, &judged.cluster->nodes[0]));
	assert_false(loss_turns_quorum(&bare, &bare.nodes[0]));
	judged_done(&judged);

	p = plane_new();
	plane_lose(&p, 2);
	judged = judged_build(p.b);
	bare = *judged.cluster;
	bare.corosync = NULL;
	assert_true(loss_turns_quorum(judged.cluster, &judged.cluster->nodes[0]));
	assert_true(loss_turns_quorum(&bare, &bare.nodes[0]));
	assert_false(loss_turns_quorum(&bare, &bare.nodes[2])); /* there is quorum without it */
	judged_done(&judged);

	p = plane_new();
	plane_lose(&p, 1);
	plane_lose(&p, 2);
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	judged = judged_build(p.b);
	bare = *judged.cluster;
	bare.corosync = NULL;
	assert_false(loss_turns_quorum(&bare, &bare.nodes[0])); /* it has ended already */
	assert_true(loss_turns_quorum(&bare, &bare.nodes[1]));
	judged_done(&judged);
}

static uint64_t key_of(struct plane p, const char *changed)
{
	builder_pacemaker(p.b)->last_change.text = changed;
	struct judged judged = judged_build(p.b);
	uint64_t key = loss_key(judged.cluster);
	judged_done(&judged);
	return key;
}

static void only_what_matters_makes_another_key(void **state)
{
	uint64_t key = key_of(plane_new(), "a");
	assert_true(key == key_of(plane_new(), "a"));
	assert_true(key != key_of(plane_new(), "b"));
	struct plane p = plane_new();
	p.nodes[1]->standby = TRI_TRUE;
	assert_true(key != key_of(p, "a"));
	p = plane_new();
	plane_stop(p.vip);
	assert_true(key != key_of(p, "a"));
	p = plane_new();
	builder_pacemaker(p.b)->maintenance_mode = TRI_TRUE;
	assert_true(key != key_of(p, "a"));
	p = plane_new(); /* it cannot go to node2, until that is cleaned up */
	builder_history(p.b, "vip", "node2", PCMK_INFINITY, 1);
	assert_true(key != key_of(p, "a"));
	/* A server that is down, or a failure that was cleaned up, is no matter of the scheduler's. */
	p = plane_new();
	plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN");
	builder_failure(p.b, "vip", "monitor", "node1", 4, 7);
	assert_true(key == key_of(p, "a"));
}

/* Of a cluster with HANA, where a site was last primary at some time, and with a constraint. */
static uint64_t hana_key(const char *changed, const char *last_primary, const char *score)
{
	struct plane p = plane_new();
	char cib[1000];
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "hana-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(p.b, builder_resource(p.b, clone, PCMK_PRIMITIVE, "hana", "ocf:suse:SAPHana"),
		    PCMK_ROLE_PROMOTED, "node1");
	snprintf(cib, sizeof(cib),
		 "<crm_config><cluster_property_set id='s'><nvpair id='l' "
		 "name='hana_t01_site_lpt_X' value='%s'/></cluster_property_set></crm_config>"
		 "<nodes><node id='1' uname='node1'><instance_attributes id='a'><nvpair id='b' "
		 "name='lpa_t01_lpt' value='%s'/></instance_attributes></node></nodes>"
		 "<resources><clone id='hana-clone'><primitive id='hana' class='ocf' "
		 "provider='suse' type='SAPHana'/></clone></resources><constraints>"
		 "<rsc_location id='c' rsc='vip' node='node2' score='%s'/></constraints>",
		 last_primary, last_primary, score);
	builder_cib(p.b, cib);
	return key_of(p, changed);
}

/* HANA's agent writes into the configuration each minute: that changes nothing that the scheduler looks at. */
static void an_agent_that_writes_begins_no_round(void **state)
{
	uint64_t key = hana_key("07:00", "1797750000", "100");
	assert_true(key == hana_key("07:01", "1797750060", "100"));
	assert_true(key != hana_key("07:01", "1797750060", "200"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_missing_tool_is_named_once),
		cmocka_unit_test(what_goes_on_elsewhere_is_survived),
		cmocka_unit_test(what_stops_is_named),
		cmocka_unit_test(a_node_that_has_not_pinged_yet_raises_no_alarm),
		cmocka_unit_test(an_answer_of_an_earlier_state_begins_and_ends_no_alarm),
		cmocka_unit_test(what_is_not_managed_stops_with_its_node),
		cmocka_unit_test(a_loss_that_ends_quorum_says_so_while_it_does),
		cmocka_unit_test(what_is_not_asked_is_not_told),
		cmocka_unit_test(the_scheduler_is_asked_by_arguments),
		cmocka_unit_test(the_actions_may_be_in_a_second_document),
		cmocka_unit_test(an_answer_is_held_against_its_own_status),
		cmocka_unit_test(an_answer_that_is_none_is_refused),
		cmocka_unit_test(quorum_ends_where_too_few_votes_are_left),
		cmocka_unit_test(quorum_turns_with_the_node_that_makes_the_majority),
		cmocka_unit_test(only_what_matters_makes_another_key),
		cmocka_unit_test(an_agent_that_writes_begins_no_round),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
