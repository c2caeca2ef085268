/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The change behind a problem, the step that reverts it, and the temporary changes that are left.
 * test_old_values.c has more on parameters. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/remedy/inspection.h"
#include "diagnosis/rules/problems.h"
#include "model/join/join.h"
#include "model/network/facts.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define NOW    BUILDER_NOW_MS
#define MINUTE INT64_C(60000)

/* The parts of a CIB that the tests change. */
struct configuration {
	const char *properties;
	const char *inside; /* the resource "app" */
	const char *constraints;
	const char *status_of; /* the last change that the status shows: "epoch 2" */
};

enum app_state { APP_RUNS, APP_STOPPED, APP_TIMED_OUT };

#define START(timeout) \
	"<operations><op id='o' name='start' interval='0' timeout='" timeout "'/></operations>"
#define META(name, value) \
	"<meta_attributes id='m'><nvpair id='v' name='" name "' value='" value \
	"'/></meta_attributes>"
#define RULE(resource, room) \
	"<rsc_location id='rooms' rsc='" resource "'><rule id='r' score='-INFINITY'>" \
	"<expression id='e' attribute='room' operation='ne' value='" room \
	"'/></rule></rsc_location>"

static const char *or_empty(const char *text)
{
	return text == NULL ? "" : text;
}

static struct cluster *cluster_with(struct configuration c, enum app_state state, int epoch)
{
	struct arena *arena = arena_new();
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *app =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy");
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	builder_cib(b, arena_printf(arena,
				    "<cib epoch='%d' cib-last-written='epoch %d' update-user='ada' "
				    "update-client='pcs' "
				    "update-origin='node2'><configuration><crm_config>"
				    "<cluster_property_set id='p'>%s</cluster_property_set>"
				    "</crm_config><resources><primitive id='app' class='ocf' "
				    "provider='heartbeat' type='Dummy'>%s</primitive></resources>"
				    "<constraints>%s</constraints></configuration></cib>",
				    epoch, epoch, or_empty(c.properties), or_empty(c.inside),
				    or_empty(c.constraints)));
	arena_free(arena);
	builder_pacemaker(b)->last_change.text = c.status_of;
	if (state == APP_RUNS)
		builder_run(b, app, PCMK_ROLE_STARTED, "node1");
	else
		plane_stop(app);
	if (state == APP_TIMED_OUT) {
		struct pcmk_failure *failure = builder_failure(b, "app", "start", "node1", 9, 1);
		failure->status = "Timed Out";
		failure->last_change.ms = NOW;
	}
	return builder_join(b, NULL, 0);
}

/* Judges app, which is down after a change `ago_ms` before. `words` and `step` are NULL if the change must not be blamed. */
static void expect_blame(struct configuration before, struct configuration after,
			 enum app_state state, int64_t ago_ms, const char *words, const char *step)
{
	struct history *history = history_new();
	struct cluster *was = cluster_with(before, APP_RUNS, 1);
	struct judged judged = { .cluster = cluster_with(after, state, 2) };
	history->single = true;
	old_values_compare(&history->old_values, was, judged.cluster, NOW - ago_ms);
	judged.problems = problems_judge(judged.cluster, history, NOW + 1000, NULL);
	history_free(history);
	cluster_free(was);
	const struct problem *p = judged_find(&judged, "resource-stopped", "app");
	assert_true((p->change == NULL) == (words == NULL));
	if (words != NULL) {
		if (strstr(p->text, words) == NULL)
			fail_msg("'%s' lacks '%s'", p->text, words);
		assert_string_equal(p->change->by, "ada via pcs on node2");
		assert_string_equal(p->steps.items[0].command, step);
	}
	judged_done(&judged);
}

static void a_shorter_timeout_is_blamed_whenever_it_strikes(void **state)
{
	const struct configuration none = { .inside = NULL };
	const struct configuration brief = { .inside = START("2s") };
	const struct configuration ample = { .inside = START("20s") };
	expect_blame(ample, brief, APP_TIMED_OUT, 300 * MINUTE,
		     "start timeout was changed from 20s to 2s by ada via pcs on node2, 5h before",
		     "holter do set-operation app start timeout=20s");
	expect_blame(none, brief, APP_TIMED_OUT, 0, "start timeout was set to 2s",
		     "holter do delete-operation app start timeout");
	expect_blame(ample, none, APP_TIMED_OUT, 0, "start timeout was deleted (it was 20s)",
		     "holter do set-operation app start timeout=20s");
	expect_blame(brief, ample, APP_TIMED_OUT, 0, NULL, NULL);
}

static void a_failure_that_is_read_before_its_change_does_not_excuse_it(void **state)
{
	for (int is_ahead = 0; is_ahead <= 1; is_ahead++) {
		const struct configuration before = { .status_of =
							      is_ahead ? "epoch 2" : "epoch 1" };
		const struct configuration after = { .inside = START("2s") };
		struct history *history = history_new();
		struct cluster *was = cluster_with(before, APP_TIMED_OUT, 1);
		struct cluster *is = cluster_with(after, APP_TIMED_OUT, 2);
		old_values_compare(&history->old_values, was, is, NOW);
		assert_int_equal(old_values_count(&history->old_values) > 0, is_ahead);
		cluster_free(was);
		cluster_free(is);
		history_free(history);
	}
}

static void a_constraint_is_blamed_for_what_it_can_cause(void **state)
{
	const struct configuration none = { .inside = NULL };
	const struct configuration one = { .constraints = RULE("app", "one") };
	expect_blame(none, one, APP_STOPPED, 0, "constraint rooms was added",
		     "holter do delete-constraint rooms");
	expect_blame(
		(struct configuration){ .constraints = RULE("app", "1") }, one, APP_STOPPED, 0,
		"value of constraint rooms was changed from 1 to one",
		"cibadmin --replace --scope=constraints --xml-text '<rsc_location id=\"rooms\" "
		"rsc=\"app\"><rule id=\"r\" score=\"-INFINITY\"><expression id=\"e\" "
		"attribute=\"room\" operation=\"ne\" value=\"1\"/></rule></rsc_location>'");
	expect_blame(none, one, APP_STOPPED, 60 * MINUTE, NULL, NULL);
	expect_blame(none, one, APP_TIMED_OUT, 0, NULL, NULL);
	expect_blame(none, (struct configuration){ .constraints = RULE("other", "one") },
		     APP_STOPPED, 0, NULL, NULL);
}

static void only_options_that_place_resources_are_blamed(void **state)
{
	const struct configuration none = { .inside = NULL };
	expect_blame(none, (struct configuration){ .inside = META("requires", "unfencing") },
		     APP_STOPPED, 0, "requires was set to unfencing",
		     "holter do delete-meta app requires");
	expect_blame(none, (struct configuration){ .inside = META("owner", "sales") }, APP_STOPPED,
		     0, NULL, NULL);
	expect_blame(
		(struct configuration){
			.properties = "<nvpair id='s' name='symmetric-cluster' value='true'/>" },
		(struct configuration){
			.properties = "<nvpair id='s' name='symmetric-cluster' value='no'/>" },
		APP_STOPPED, 0, "symmetric-cluster was changed from true to no",
		"holter do set-property symmetric-cluster true");
}

/* What node1 of the virtual machines reported. */
static struct cluster *captured(const char *capture)
{
	struct arena *arena = arena_new();
	const char *from = arena_printf(arena, "machines/%s/node1", capture);
	const struct recorded status = { .kind = SECTION_PACEMAKER,
					 .path = arena_printf(arena, "%s/crm_mon.xml", from) };
	struct snapshot *snapshot = recorded_snapshot(&status, 1);
	recorded_cib(snapshot, arena_printf(arena, "%s/cib.xml", from));
	recorded_tools(snapshot, arena_printf(arena, "%s/tools.txt", from));
	arena_free(arena);
	return recorded_cluster(snapshot);
}

/* The constraints that `after` has and `before` lacks were added just now. */
static void expect_no_blame(const char *before, const char *after, const char *code,
			    const char *subject)
{
	struct history *history = history_new();
	struct cluster *was = captured(before);
	struct judged judged = { .cluster = captured(after) };
	const int64_t now_ms = judged.cluster->applications[0].read_ms;
	history->single = true;
	old_values_compare(&history->old_values, was, judged.cluster, now_ms - MINUTE);
	assert_true(old_values_count(&history->old_values) > 0);
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	const struct problem *p = judged_find(&judged, code, subject);
	if (p->change != NULL)
		fail_msg("%s: %s", after, p->text);
	history_free(history);
	cluster_free(was);
	judged_done(&judged);
}

/* Deleting DRBD's fencing constraint would let Pacemaker promote the outdated replica. */
static void no_constraint_is_blamed_for_a_fault_of_replication(void **state)
{
	expect_no_blame("drbd-healthy", "drbd-link-cut", "data-unprotected", "data");
	expect_no_blame("sbd-disk-lost", "drbd-link-cut", "data-unprotected", "data");
	expect_no_blame("sbd-disk-lost", "drbd-diskless-secondary", "data-unprotected", "data");
	expect_no_blame("sbd-disk-lost", "drbd-diskless-primary", "replication-degraded", "data");
	expect_no_blame("sbd-disk-lost", "paf-disconnected", "data-unprotected", "db");
}

/* A HAProxy whose backend web has one server in this state, and the report of its host. */
static struct judged judge_balancer(const char *status, const char *lines,
				    const struct history *history)
{
	struct builder *b = builder_new();
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	struct error err;
	const bool is_down = strcmp(status, "DOWN") == 0;
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "web", "a", status)->numbers[HAP_LASTCHG] = 5;
	if (!is_down)
		builder_row(b, HAP_SERVER, "web", "b", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", is_down ? "DOWN" : "UP")
		->numbers[HAP_LASTCHG] = 5;
	const char *text = arena_printf(
		arena, "holter-network\t1\nhost\tlb1\tunknown\trunning\t\t\n%send\n", lines);
	assert_true(facts_read(text, strlen(text), arena, facts, &err));
	struct snapshot *snapshot = builder_snapshot(b);
	struct section *section = section_new(SECTION_NETWORK, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, "network:lb1", NULL, section);
	section_unref(section);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	snapshot_unref(snapshot);
	judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
	return judged;
}

#define EDIT(at, loaded, section) \
	"edit\thaproxy\t/etc/haproxy/haproxy.cfg\t" at "\t" loaded "\t" section \
	"\tserver a :8080\tserver a :8088\n"

static void a_reload_is_blamed_for_the_section_that_it_has_changed(void **state)
{
	static const char *const innocent[] = {
		EDIT("1763999990000", "1", "backend api"),
		EDIT("1763999990000", "0", "backend web"),
		EDIT("1763990000000", "1", "backend web"),
	};
	struct judged judged =
		judge_balancer("DOWN", EDIT("1763999990000", "1", "backend web"), NULL);
	const struct problem *p = judged_find(&judged, "backend-down", "web");
	assert_non_null(strstr(p->text, "\"server a :8080\" was changed to \"server a :8088\" in "
					"backend web in haproxy.cfg on lb1"));
	assert_int_equal(p->steps.items[0].task, MANUAL_FIX_FILE);
	assert_string_equal(p->steps.items[0].subject, "/etc/haproxy/haproxy.cfg");
	judged_done(&judged);
	for (size_t i = 0; i < ARRAY_SIZE(innocent); i++) {
		judged = judge_balancer("DOWN", innocent[i], NULL);
		assert_null(judged_find(&judged, "backend-down", "web")->change);
		judged_done(&judged);
	}
}

static void the_undo_of_an_edit_replaces_the_advice_of_the_rule(void **state)
{
	struct judged judged =
		judge_balancer("DOWN", EDIT("1763999990000", "1", "backend web"), NULL);
	struct problem p = *problem_with_steps(judged_find(&judged, "backend-down", "web"));
	const struct remedy_step advised = remedy_manual(MANUAL_OTHER, NULL, NULL, "fix the rules");
	p.advice = (struct advice){ .then = &advised };
	assert_mentions(PROBLEM_OTHERWISE(&p), "restore \"server a :8080\"");
	p.change = NULL;
	assert_string_equal(PROBLEM_OTHERWISE(&p), advised.text);
	judged_done(&judged);
}

static void the_file_of_another_haproxy_is_not_blamed(void **state)
{
	struct judged own = judge_balancer(
		"DOWN", "proxy\tweb\t\t\t0\t0\n" EDIT("1763999990000", "1", "defaults"), NULL);
	struct judged other = judge_balancer(
		"DOWN", "proxy\tapi\t\t\t0\t0\n" EDIT("1763999990000", "1", "defaults"), NULL);
	assert_non_null(judged_find(&own, "backend-down", "web")->change);
	assert_null(judged_find(&other, "backend-down", "web")->change);
	judged_done(&own);
	judged_done(&other);
}

static void an_invalid_file_is_not_blamed_on_the_edit_of_another_host(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_haproxy(b, "lb2");
	struct snapshot *snapshot = builder_snapshot(b);
	remedies_add_network(snapshot, "network:lb1",
			     "host\tlb1\t\trunning\t\tcould not resolve address\n");
	remedies_add_network(
		snapshot, "network:lb2",
		"host\tlb2\t\trunning\t\t\n" EDIT("1763999990000", "1", "backend web"));
	struct judged judged = judge_snapshot(snapshot);
	assert_null(judged_find(&judged, "haproxy-conf-invalid", "haproxy:lb1")->change);
	judged_done(&judged);
}

static void an_edit_that_cannot_have_the_effect_is_only_a_note(void **state)
{
	static const char *const lines[] = { "\tdescription shop", "\thttp-request deny",
					     "timeout check 1s\ttimeout check 5s",
					     "\tserver b :8080", "\t" };
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		const char *edit = arena_printf(arena,
						"edit\thaproxy\t/etc/haproxy/"
						"haproxy.cfg\t1763999990000\t1\tbackend web\t%s\n",
						lines[i]);
		struct judged judged = judge_balancer("DOWN", edit, NULL);
		const struct problem *p = judged_find(&judged, "backend-down", "web");
		assert_null(p->change);
		assert_null(strstr(p->text, "haproxy.cfg"));
		assert_non_null(strstr(p->evidence, "; note: "));
		judged_done(&judged);
	}
	arena_free(arena);
}

static void an_inspection_needs_its_program_and_its_log(void **state)
{
	struct judged judged = judge_balancer("UP", "lacks\tnc\nlogs-no-requests\n", NULL);
	struct arena *arena = judged.problems->arena;
	const struct remedy_step useless[] = {
		REMEDY_LOOK(arena, "lb1", "test", "nc", "-zv", "192.0.2.1", "80"),
		*remedies_request_log(NULL),
	};
	const struct remedy_step useful[] = {
		REMEDY_LOOK(arena, "lb2", "test", "nc", "-zv", "192.0.2.1", "80"),
		REMEDY_LOOK(arena, "lb1", "read", "journalctl", "--unit=web"),
	};
	for (size_t i = 0; i < 2; i++) {
		assert_false(inspection_is_useful(judged.cluster, &useless[i]));
		assert_true(inspection_is_useful(judged.cluster, &useful[i]));
	}
	judged_done(&judged);
}

/* `step`: the first command of the problem; NULL: there is no problem. */
static void expect_temp_change(struct temp_change change, const char *status, const char *step)
{
	struct history *history = history_new();
	change.subject = "web/a";
	change.by = "ada";
	history->temp_changes = (struct temp_changes){ &change, 1 };
	struct judged judged = judge_balancer(status, "", history);
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), step != NULL);
	if (step != NULL)
		assert_string_equal(or_empty(judged_find(&judged, "stopgap-left", "web/a")
						     ->steps.items[0]
						     .command),
				    step);
	judged_done(&judged);
	history_free(history);
}

static void a_temp_change_is_a_problem_until_it_ends(void **state)
{
	const struct temp_change for_node = { .at_ms = NOW - 5000,
					      .reason = TEMP_CHANGE_NODE_DOWN };
	expect_temp_change(for_node, "MAINT", "holter do server-ready web/a");
	expect_temp_change(for_node, "UP", NULL);
	/* A standby needs no repair. */
	expect_temp_change(
		(struct temp_change){ .kind = TEMP_CHANGE_DRAIN, .reason = TEMP_CHANGE_STANDBY },
		"DRAIN", "holter do server-ready web/a");
	expect_temp_change((struct temp_change){ .at_ms = NOW - 5000, .owner = "running" }, "MAINT",
			   NULL);
	/* Somebody has put it back, and taken it out again. */
	expect_temp_change((struct temp_change){ .at_ms = NOW - 10 * MINUTE }, "MAINT", NULL);
	/* A failing server must be fixed first. */
	expect_temp_change((struct temp_change){ .kind = TEMP_CHANGE_DRAIN }, "DRAIN", "");
	expect_temp_change((struct temp_change){ .kind = TEMP_CHANGE_DRAIN, .is_repaired = true },
			   "DRAIN", "holter do server-ready web/a");
}

#define BAN_ID  "cli-ban-vip-on-n1"
#define BAN_XML "<rsc_location id='" BAN_ID "' rsc='vip' node='n1' score='-INFINITY'/>"

/* The VIP is banned from n1, whose HAProxy is in this state. */
static struct judged judge_ban(const struct history *history, int epoch, const char *haproxy,
			       const char *other_constraint)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	struct error err;
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n2");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "lbs", NULL);
	for (size_t i = 0; i < 2; i++)
		builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
			    PCMK_ROLE_STARTED, i == 0 ? "n1" : "n2");
	builder_ban(b, BAN_ID, "vip", "n1");
	builder_cib(b, arena_printf(
			       arena,
			       "<cib epoch='%d'><configuration><resources><primitive id='vip' "
			       "class='ocf' provider='heartbeat' type='IPaddr2'>"
			       "<instance_attributes id='a'><nvpair id='b' name='ip' "
			       "value='192.0.2.9'/></instance_attributes></primitive>"
			       "<clone id='lbs'><primitive id='lb' class='systemd' type='haproxy'/>"
			       "</clone></resources><constraints>" BAN_XML
			       "<rsc_colocation id='with' rsc='vip' with-rsc='lbs' "
			       "score='INFINITY'/>%s</constraints></configuration></cib>",
			       epoch, other_constraint));
	const char *text =
		arena_printf(arena, "holter-network\t1\nhost\tn1\tunknown\t%s\t\t\nend\n", haproxy);
	assert_true(facts_read(text, strlen(text), arena, facts, &err));
	struct snapshot *snapshot = builder_snapshot(b);
	struct section *section = section_new(SECTION_NETWORK, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, "network:n1", NULL, section);
	section_unref(section);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	snapshot_unref(snapshot);
	judged.problems = problems_judge(judged.cluster, history, NOW, NULL);
	return judged;
}

/* `step`: the command of the temporary change; NULL: the ban is not taken for holter's. */
static void expect_ban(const struct history *history, int epoch, const char *other_constraint,
		       const char *step, bool is_unattended)
{
	struct judged judged = judge_ban(history, epoch, "running", other_constraint);
	const struct problem *leftover = judged_find(&judged, "leftover-constraint", BAN_ID);
	assert_int_equal(strstr(leftover->text, "holter") != NULL, step != NULL);
	assert_int_equal(leftover->steps.count, 1);
	if (step != NULL)
		assert_string_equal(leftover->steps.items[0].command, step);
	assert_int_equal(leftover->steps.items[0].allow == ALLOW_YES, is_unattended);
	judged_done(&judged);
}

static void only_holters_own_ban_is_cleared_unattended(void **state)
{
	struct history *history = history_new();
	struct temp_change ban = { .subject = BAN_ID,
				   .kind = TEMP_CHANGE_CONSTRAINT,
				   .reason = TEMP_CHANGE_HAPROXY_DOWN,
				   .epoch = 7,
				   .at_ms = NOW - MINUTE,
				   .by = "ada" };
	expect_ban(history, 7, "", NULL, false);
	history->temp_changes = (struct temp_changes){ &ban, 1 };
	/* The VIP would move back. */
	expect_ban(history, 7, "", "holter do clear vip n1", false);
	ban.reason = TEMP_CHANGE_UNFINISHED;
	expect_ban(history, 7, "", "holter do clear vip n1", true);
	expect_ban(history, 7,
		   "<rsc_location id='cli-prefer-vip' rsc='vip' node='n1' score='INFINITY'/>",
		   "holter do delete-constraint " BAN_ID, false);
	/* It may have been cleared, and added again on purpose. */
	expect_ban(history, 9, "", NULL, false);

	struct judged judged = judge_ban(history, 9, "running", "");
	struct old_value added = { .kind = OLD_VALUE_CONSTRAINT,
				   .name = BAN_ID,
				   .owner = "vip",
				   .is = judged.cluster->cib->constraints[0].xml,
				   .at_ms = ban.at_ms };
	old_values_note(&history->old_values, &added);
	expect_ban(history, 9, "", "holter do clear vip n1", true);
	added.at_ms = NOW - 1000;
	old_values_note(&history->old_values, &added);
	expect_ban(history, 9, "", NULL, false);
	judged_done(&judged);
	history_free(history);
}

static void a_ban_is_kept_while_haproxy_is_broken_there(void **state)
{
	struct history *history = history_new();
	struct temp_change ban = { .subject = BAN_ID, .kind = TEMP_CHANGE_CONSTRAINT, .epoch = 7 };
	history->temp_changes = (struct temp_changes){ &ban, 1 };
	struct judged judged = judge_ban(history, 7, "suspended", "");
	const struct problem *p = judged_find(&judged, "leftover-constraint", BAN_ID);
	assert_int_equal(p->severity, SEVERITY_INFO);
	assert_int_equal(p->steps.count, 0);
	judged_done(&judged);
	history_free(history);
}

static void a_failure_that_only_the_helper_has_reported_does_not_excuse_a_change(void **state)
{
	const struct configuration before = { .status_of = "epoch 1" };
	const struct configuration after = { .inside = START("2s") };
	for (int was_polled = 0; was_polled <= 1; was_polled++) {
		struct history *history = history_new();
		struct cluster *polled =
			cluster_with(before, was_polled ? APP_TIMED_OUT : APP_RUNS, 1);
		struct cluster *was = cluster_with(before, APP_TIMED_OUT, 1);
		struct cluster *is = cluster_with(after, APP_TIMED_OUT, 2);
		struct section *status = was->snapshot->sources[0].section;
		status->whole = section_ref(polled->snapshot->sources[0].section);
		status->beside = section_ref(is->snapshot->sources[0].section);
		old_values_compare(&history->old_values, was, is, NOW);
		assert_int_equal(old_values_count(&history->old_values) == 0, was_polled);
		cluster_free(polled);
		cluster_free(was);
		cluster_free(is);
		history_free(history);
	}
}

static void an_order_is_not_blamed_for_its_first_resource(void **state)
{
	const struct configuration none = { .inside = NULL };
	struct configuration order = { .constraints = "<rsc_order id='o' first='app' then='b'/>" };
	expect_blame(none, order, APP_STOPPED, 0, NULL, NULL);
	order.constraints = "<rsc_order id='o'><resource_set id='s'><resource_ref id='app'/>"
			    "<resource_ref id='b'/></resource_set></rsc_order>";
	expect_blame(none, order, APP_STOPPED, 0, NULL, NULL);
	order.constraints = "<rsc_order id='o' first='b' then='app'/>";
	expect_blame(none, order, APP_STOPPED, 0, "constraint o was added",
		     "holter do delete-constraint o");
}

static void a_constraint_that_cannot_stop_a_resource_is_not_blamed(void **state)
{
	static const char *const harmless[] = {
		"<rsc_order id='o' first='b' then='app' kind='Optional'/>",
		"<rsc_order id='o' first='b' then='app' kind='Serialize'/>",
		"<rsc_colocation id='o' rsc='app' with-rsc='b' score='100'/>",
		"<rsc_colocation id='o' rsc='b' with-rsc='app' score='INFINITY'/>",
		"<rsc_location id='o' rsc='app' node='node1' score='INFINITY'/>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(harmless); i++)
		expect_blame((struct configuration){ 0 },
			     (struct configuration){ .constraints = harmless[i] }, APP_STOPPED, 0,
			     NULL, NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_shorter_timeout_is_blamed_whenever_it_strikes),
		cmocka_unit_test(a_failure_that_is_read_before_its_change_does_not_excuse_it),
		cmocka_unit_test(a_constraint_is_blamed_for_what_it_can_cause),
		cmocka_unit_test(only_options_that_place_resources_are_blamed),
		cmocka_unit_test(no_constraint_is_blamed_for_a_fault_of_replication),
		cmocka_unit_test(a_reload_is_blamed_for_the_section_that_it_has_changed),
		cmocka_unit_test(the_undo_of_an_edit_replaces_the_advice_of_the_rule),
		cmocka_unit_test(the_file_of_another_haproxy_is_not_blamed),
		cmocka_unit_test(an_invalid_file_is_not_blamed_on_the_edit_of_another_host),
		cmocka_unit_test(an_edit_that_cannot_have_the_effect_is_only_a_note),
		cmocka_unit_test(an_inspection_needs_its_program_and_its_log),
		cmocka_unit_test(a_temp_change_is_a_problem_until_it_ends),
		cmocka_unit_test(only_holters_own_ban_is_cleared_unattended),
		cmocka_unit_test(a_ban_is_kept_while_haproxy_is_broken_there),
		cmocka_unit_test(
			a_failure_that_only_the_helper_has_reported_does_not_excuse_a_change),
		cmocka_unit_test(an_order_is_not_blamed_for_its_first_resource),
		cmocka_unit_test(a_constraint_that_cannot_stop_a_resource_is_not_blamed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
