/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The states of each kind of application that its agent reports. Values are as the agents write them; the names are
 * invented. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "model/remedy.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

#define SEATS 5

/* Memory of the scene that is being checked. */
static struct arena *texts;
/* The id of the rule that forbids a leader on each seat, as crm_mon reports it; NULL: none. */
static const char *leader_ban;
/* There is only the output of crm_mon, no CIB. */
static bool has_no_cib;
/* The reader may not read the cluster properties. */
static bool hides_properties;

/* How long ago node "a" was fenced; -1: unknown. */
static int64_t fenced_ago_ms = -1;

/* How long ago the instance on node "b" was started; -1: unknown. */
static int64_t started_ago_ms = -1;

/* How long ago the status was saved as a CIB; -1: it is live. */
static int64_t saved_ago_ms = -1;

/* The target-role of all instances; NULL: none. */
static const char *wanted_role;

/* The monitor checks the replication, too. */
static bool checks_deeply;

/* The application that the configuration file describes; NULL: none. */
static const struct application_rule *rule;

/* A node: "NAME STATE ATTRIBUTE=VALUE …", where STATE is the instance's role there. An attribute that begins with "!" is
 * permanent; "1<2" is 1 where crm_mon expects 2. */
struct scene {
	const char *what;
	const char *agent; /* with its parameters: "suse:SAPHana SID=QAS" */
	const char *seats[SEATS];
	const char *expected; /* "n1=primary/-/PRI …" */
	const char *takeover; /* NULL: no question */
	enum application_class class;
	const char *properties; /* "name=value …" */
	const char *constraints;
};

static const struct {
	const char *word;
	enum pcmk_role role;
} states[] = {
	{ "promoted", PCMK_ROLE_PROMOTED },     { "unpromoted", PCMK_ROLE_UNPROMOTED },
	{ "started", PCMK_ROLE_STARTED },       { "starting", PCMK_ROLE_STARTING },
	{ "promoting", PCMK_ROLE_PROMOTING },   { "failed", PCMK_ROLE_PROMOTED },
	{ "broken", PCMK_ROLE_STARTED },        { "leaving", PCMK_ROLE_UNPROMOTED },
	{ "maintained", PCMK_ROLE_UNPROMOTED }, { "limping", PCMK_ROLE_UNPROMOTED },
	{ "blocked", PCMK_ROLE_UNPROMOTED },    { "unwatched", PCMK_ROLE_PROMOTED },
};

/* Adds "<nvpair …/>" for each "name=value": only for those with "!", or only for the others. */
static void pairs(struct bytes *text, const char *list, bool permanent)
{
	char copy[2048];
	char *rest;
	snprintf(copy, sizeof(copy), "%s", list == NULL ? "" : list);
	for (char *s = strtok_r(copy, " ", &rest); s != NULL; s = strtok_r(NULL, " ", &rest)) {
		char *value = strchr(s, '=');
		if (value == NULL || (s[0] == '!') != permanent)
			continue;
		*value++ = '\0';
		for (char *blank = value; (blank = strchr(blank, '~')) != NULL;)
			*blank = ' ';
		bytes_printf(text, "<nvpair name='%s' value='%s'/>", s + permanent, value);
	}
}

static void add_seat(struct builder *b, struct pcmk_resource *clone, const char *agent,
		     const char *seat, struct bytes *nodes)
{
	char copy[1024];
	char *rest;
	snprintf(copy, sizeof(copy), "%s", seat);
	const char *name = arena_strdup(texts, strtok_r(copy, " ", &rest));
	const char *state = strtok_r(NULL, " ", &rest);
	struct pcmk_node *node =
		builder_node(b, name, name,
			     text_has_prefix(name, "remote") ? PCMK_NODE_REMOTE : PCMK_NODE_MEMBER);
	node->online = strcmp(state, "offline") != 0;
	node->standby = text_is_choice("standby|leaving", state);
	node->maintenance = text_is_choice("maintained|unwatched", state);
	if (strcmp(state, "none") != 0) {
		struct pcmk_resource *r = builder_resource(b, clone, PCMK_PRIMITIVE, "app", agent);
		r->failed = tri_of(text_is_choice("failed|broken|limping|blocked", state));
		r->blocked = tri_of(strcmp(state, "blocked") == 0);
		if (wanted_role != NULL)
			r->target_role = wanted_role;
		for (size_t i = 0; i < ARRAY_SIZE(states); i++) {
			if (strcmp(states[i].word, state) == 0)
				builder_run(b, r, states[i].role, name);
		}
	}
	for (char *s; node->online && (s = strtok_r(NULL, " ", &rest)) != NULL;) {
		char *value = strchr(s, '=');
		*value++ = '\0';
		char *expected = strchr(value, '<');
		if (expected != NULL)
			*expected++ = '\0';
		builder_reach(b, node, arena_strdup(texts, s + (s[0] == '!')),
			      arena_strdup(texts, value),
			      expected == NULL ? NULL : arena_strdup(texts, expected));
	}
	bytes_printf(nodes, "<node id='%s' uname='%s'><instance_attributes>", name, name);
	pairs(nodes, seat, true);
	bytes_append_string(nodes, "</instance_attributes></node>");
}

static struct cluster *play(const struct scene *scene)
{
	char agent[128];
	struct builder *b = builder_new();
	struct bytes cib = { 0 };
	size_t agent_len = strcspn(scene->agent, " ");
	const char *parameters = scene->agent + agent_len;
	bool equal = strstr(scene->seats[0], " started") != NULL;
	snprintf(agent, sizeof(agent), "ocf:%.*s", (int)agent_len, scene->agent);
	const char *type = strrchr(agent, ':');
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "app-clone", NULL);
	clone->promotable = !equal;
	if (!hides_properties) {
		bytes_append_string(&cib, "<crm_config><cluster_property_set>"
					  "<nvpair name='cluster-name' value='test'/>");
		pairs(&cib, scene->properties, false);
		bytes_append_string(&cib, "</cluster_property_set></crm_config>");
	}
	bytes_append_string(&cib, "<nodes>");
	const char *kept = arena_strdup(texts, agent);
	for (size_t i = 0; i < SEATS && scene->seats[i] != NULL; i++) {
		add_seat(b, clone, kept, scene->seats[i], &cib);
		const char *name =
			arena_strndup(texts, scene->seats[i], strcspn(scene->seats[i], " "));
		if (leader_ban != NULL)
			builder_ban(b, leader_ban, "app-clone", name)->promoted_only = TRI_TRUE;
	}
	bytes_printf(&cib,
		     "</nodes><resources><clone id='app-clone'><primitive id='app' class='ocf' "
		     "provider='%.*s' type='%s'><instance_attributes>",
		     (int)(type - agent - 4), agent + 4, type + 1);
	pairs(&cib, parameters, false);
	bytes_append_string(&cib, "</instance_attributes><meta_attributes>");
	pairs(&cib, parameters, true);
	bytes_printf(&cib,
		     "</meta_attributes><operations><op id='m' name='monitor' interval='10s'>"
		     "<instance_attributes><nvpair name='OCF_CHECK_LEVEL' value='%d'/>"
		     "</instance_attributes></op></operations></primitive></clone></resources>"
		     "<constraints>%s</constraints>",
		     checks_deeply ? 10 : 0, scene->constraints == NULL ? "" : scene->constraints);
	if (!has_no_cib)
		builder_cib(b, cib.data);
	bytes_done(&cib);
	if (saved_ago_ms >= 0)
		builder_pacemaker(b)->last_update.ms = BUILDER_NOW_MS - saved_ago_ms;
	if (fenced_ago_ms >= 0)
		builder_fencing(b, "a", "success")->completed.ms = BUILDER_NOW_MS - fenced_ago_ms;
	if (started_ago_ms >= 0)
		builder_operation(b, builder_history(b, "app", "b", 0, 0), "start", 1, 0)
			->last_change.ms = BUILDER_NOW_MS - started_ago_ms;
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; saved_ago_ms >= 0 && i < snapshot->source_count; i++)
		snapshot->sources[i].kind = "cib";
	snapshot->rules = rule;
	snapshot->rule_count = rule != NULL;
	return recorded_cluster(snapshot);
}

static const char *or_dash(const char *s)
{
	return s == NULL ? "-" : s;
}

/* The code of the problem that each class is to cause; NULL: no problem. */
static const char *const codes[] = {
	[APPLICATION_TWO_PRIMARIES] = "two-primaries",
	[APPLICATION_NOT_SERVED] = "application-down",
	[APPLICATION_UNPROTECTED] = "data-unprotected",
	[APPLICATION_UNKNOWN] = "application-unknown",
	[APPLICATION_DEGRADED] = "replication-degraded",
	[APPLICATION_CLASS_COUNT] = NULL,
};

static void check_problem(const struct scene *scene, const struct cluster *cluster)
{
	const char *expected = codes[scene->class];
	if (strstr(scene->agent, "ping") != NULL && scene->class == APPLICATION_DEGRADED)
		expected = "connectivity-lost";
	bool bad = false;
	for (size_t i = 0; i < cluster->applications[0].node_count; i++)
		bad = bad || cluster->applications[0].nodes[i].copy == COPY_BAD;
	/* a status without the CIB is a problem only where a copy is known to be bad */
	if (has_no_cib && scene->class == APPLICATION_UNKNOWN && !bad)
		expected = NULL;
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	const char *found = NULL;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (strcmp(p->subject, "app") != 0 ||
		    text_is_choice("resource-stopped|resource-orphaned|resource-failed", p->code))
			continue;
		assert_null(found);
		found = p->code;
		assert_int_equal(p->severity, application_severity(&cluster->applications[0]));
		assert_non_null(p->evidence);
	}
	assert_string_equal(or_dash(found), or_dash(expected));
	problems_free(problems);
}

static void check(const struct scene *scene)
{
	texts = arena_new();
	struct cluster *cluster = play(scene);
	struct bytes nodes = { 0 };
	assert_int_equal(cluster->application_count, 1);
	const struct application *a = &cluster->applications[0];
	for (size_t i = 0; i < a->node_count; i++)
		bytes_printf(&nodes, "%s%s=%s/%s/%s", i == 0 ? "" : " ", a->nodes[i].node,
			     application_role_word(a->nodes[i].role), or_dash(a->nodes[i].site),
			     or_dash(a->nodes[i].sync));
	if (strcmp(nodes.data, scene->expected) != 0 || a->class != scene->class)
		print_message("%s: %s: %s\n", scene->what, application_class_word(a->class),
			      a->text);
	assert_string_equal(nodes.data, scene->expected);
	assert_string_equal(application_class_word(a->class), application_class_word(scene->class));
	assert_string_equal(or_dash(application_takeover_word(a->takeover)),
			    or_dash(scene->takeover));
	assert_non_null(a->text);
	check_problem(scene, cluster);
	bytes_done(&nodes);
	cluster_free(cluster);
	arena_free(texts);
}

static void check_all(const struct scene *scenes, size_t count)
{
	for (size_t i = 0; i < count; i++)
		check(&scenes[i]);
}

#define SID "SID=T01 InstanceNumber=00"
#define P(n, site) \
	n " promoted !hana_t01_site=" site " hana_t01_roles=4:P:master1:master:worker:master"
#define S(n, site) \
	n " unpromoted !hana_t01_site=" site " hana_t01_roles=4:S:master1:master:worker:master"
#define HOOK(site, word) " hana_t01_site_srHook_" site "=" word

static void hana_is_judged_by_the_reports_of_its_sites(void **state)
{
	static const struct scene scenes[] = {
		{ "in sync",
		  "suse:SAPHana " SID,
		  { P("a", "X_1"), S("b", "Y") },
		  "a=primary/X_1/PRIM b=secondary/Y/SOK",
		  "yes",
		  .class = APPLICATION_HEALTHY,
		  .properties = HOOK("X_1", "PRIM") HOOK("Y", "SOK") },
		{ "the hook waits, and the poll tells",
		  "heartbeat:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") " hana_t01_sync_state=SOK" },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "yes",
		  .class = APPLICATION_HEALTHY,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SWAIT") },
		{ "PRIM is left over on the old primary",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") " hana_t01_sync_state=SFAIL" },
		  "a=primary/X/PRIM b=secondary/Y/SFAIL",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "PRIM") },
		{ "a word that nobody knows",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") },
		  "a=primary/X/PRIM b=secondary/Y/FINE",
		  "unknown",
		  .class = APPLICATION_UNKNOWN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "FINE") },
		{ "a landscape that nobody knows",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b unpromoted !hana_t01_site=Y "
				 "hana_t01_roles=9:S:master1:master:worker:master" },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "unknown",
		  .class = APPLICATION_UNKNOWN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "a node without a site",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b unpromoted hana_t01_roles=4:S:master1:master:worker:master "
				 "hana_t01_sync_state=SOK" },
		  "a=primary/X/PRIM b=secondary/-/SOK",
		  "unknown",
		  .class = APPLICATION_UNKNOWN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL") },
		{ "no word at all",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") },
		  "a=primary/X/- b=secondary/Y/-",
		  "unknown",
		  .class = APPLICATION_UNKNOWN,
		  .properties = "" },
		{ "roles are lost",
		  "suse:SAPHana " SID,
		  { "a promoted !hana_t01_site=X", "b unpromoted !hana_t01_site=Y" },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "unknown",
		  .class = APPLICATION_UNKNOWN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "the old primary is being registered",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") " hana_t01_sra=R" },
		  "a=primary/X/PRIM b=starting/Y/SREG",
		  "no",
		  .class = APPLICATION_TRANSITIONAL,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SREG") },
		{ "the takeover has failed",
		  "suse:SAPHana " SID,
		  { "a offline !hana_t01_site=X", S("b", "Y") " hana_t01_srah=F" },
		  "a=offline/X/- b=secondary/Y/SOK",
		  "no",
		  .class = APPLICATION_NOT_SERVED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "it is not sure who was primary last",
		  "suse:SAPHana " SID " AUTOMATED_REGISTER=true",
		  { P("a", "X"), "b unpromoted !hana_t01_site=Y hana_t01_clone_state=WAITING4LPA "
				 "hana_t01_roles=1:P:master1::worker:" },
		  "a=primary/X/PRIM b=waiting/Y/SFAIL",
		  "no",
		  .class = APPLICATION_TRANSITIONAL,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL") },
		{ "a secondary that has not found out what it is",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b unpromoted !hana_t01_site=Y "
				 "hana_t01_roles=4:-:master1:master:worker:master" },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "unknown",
		  .class = APPLICATION_UNKNOWN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "the primary's site is not told",
		  "suse:SAPHana " SID,
		  { "a promoted hana_t01_roles=4:P:master1:master:worker:master", S("b", "Y") },
		  "a=primary/-/- b=secondary/Y/SOK",
		  "yes",
		  .class = APPLICATION_UNKNOWN,
		  .properties = HOOK("Y", "SOK") },
		{ "no takeover is wanted",
		  "suse:SAPHana " SID " PREFER_SITE_TAKEOVER=never",
		  { P("a", "X"), S("b", "Y") },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "no",
		  .class = APPLICATION_BY_DESIGN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "a third site outside is out of sync",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "yes",
		  .class = APPLICATION_DEGRADED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") HOOK("FAR", "SFAIL") },
		{ "the secondary is in standby",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b standby !hana_t01_site=Y hana_t01_roles=1:S:master1::worker:" },
		  "a=primary/X/PRIM b=stopped/Y/SFAIL",
		  "no",
		  .class = APPLICATION_PLANNED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL") },
		{ "both are down",
		  "suse:SAPHana " SID,
		  { "a stopped !hana_t01_site=X hana_t01_roles=1:P:master1::worker:",
		    "b stopped !hana_t01_site=Y hana_t01_roles=1:S:master1::worker:" },
		  "a=stopped/X/- b=stopped/Y/SFAIL",
		  "no",
		  .class = APPLICATION_NOT_SERVED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL") },
		{ "the first scale-out: one word for the secondary",
		  "suse:SAPHanaController " SID,
		  { "a promoted !hana_t01_site=X hana_t01_roles=master1:master:worker:master",
		    "b unpromoted !hana_t01_site=Y hana_t01_roles=master1:master:worker:master" },
		  "a=primary/X/- b=secondary/Y/SOK",
		  "yes",
		  .class = APPLICATION_HEALTHY,
		  .properties = "hana_t01_site_lss_X=4 hana_t01_site_srr_X=P hana_t01_site_lss_Y=4 "
				"hana_t01_site_srr_Y=S hana_t01_glob_srHook=SOK" },
		{ "a move has left a ban behind",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK"),
		  .constraints = "<rsc_location id='cli-ban-app-clone-on-b' rsc='app-clone' "
				 "role='Promoted' "
				 "node='b' "
				 "score='-INFINITY'/>" },
		{ "a person keeps it from leading",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "no",
		  .class = APPLICATION_BY_DESIGN,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK"),
		  .constraints =
			  "<rsc_location id='never-b' rsc='app-clone' role='Promoted' node='b' "
			  "score='-INFINITY'/>" },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

#define SYNC  "rep_mode=sync"
#define ASYNC "rep_mode=async"

static void postgresql_is_judged_by_its_data(void **state)
{
	static const struct scene scenes[] = {
		{ "synchronous",
		  "heartbeat:pgsql " SYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:sync !app-data-status=STREAMING|SYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:sync",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "a status that nobody knows",
		  "heartbeat:pgsql " SYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:odd !app-data-status=STREAMING|SYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:odd",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "three that are asynchronous, at -INFINITY",
		  "heartbeat:pgsql " ASYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:async !app-data-status=STREAMING|ASYNC "
		    "master-app=-INFINITY" },
		  "a=primary/-/PRI b=secondary/-/HS:async",
		  "yes",
		  .class = APPLICATION_BY_DESIGN },
		{ "catches up",
		  "heartbeat:pgsql " SYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:connected !app-data-status=CATCHUP|ASYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:connected",
		  "no",
		  .class = APPLICATION_TRANSITIONAL },
		{ "one of two is cut off",
		  "heartbeat:pgsql " SYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:sync !app-data-status=STREAMING|SYNC",
		    "c unpromoted app-status=HS:alone !app-data-status=DISCONNECT" },
		  "a=primary/-/PRI b=secondary/-/HS:sync c=secondary/-/HS:alone",
		  "yes",
		  .class = APPLICATION_DEGRADED },
		{ "the only standby is asynchronous, and must not be",
		  "heartbeat:pgsql " SYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:async !app-data-status=STREAMING|ASYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:async",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "how it replicates is not told",
		  "heartbeat:pgsql",
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:async !app-data-status=STREAMING|ASYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:async",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "a synchronous standby tells how it replicates",
		  "heartbeat:pgsql",
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:sync !app-data-status=STREAMING|SYNC",
		    "c unpromoted app-status=HS:async !app-data-status=STREAMING|ASYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:sync c=secondary/-/HS:async",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "it only begins to follow, for ever",
		  "heartbeat:pgsql " ASYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b unpromoted app-status=HS:connected !app-data-status=STARTUP|ASYNC" },
		  "a=primary/-/PRI b=secondary/-/HS:connected",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "PAF: it only begins to follow, for ever",
		  "heartbeat:pgsqlms",
		  { "a promoted !master-app=1001", "b unpromoted !master-app=-1" },
		  "a=primary/-/1001 b=secondary/-/-1",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "the copy of a primary elsewhere",
		  "heartbeat:pgsql rep_mode=slave master_ip=192.0.2.5",
		  { "a started" },
		  "a=secondary/-/-",
		  .class = APPLICATION_BY_DESIGN },
		{ "the standby receives nothing",
		  "heartbeat:pgsql " SYNC " check_wal_receiver=true",
		  { "a promoted app-status=PRI !app-data-status=LATEST "
		    "app-receiver-status=normal~(master)",
		    "b unpromoted app-status=HS:sync !app-data-status=STREAMING|SYNC "
		    "app-receiver-status=ERROR" },
		  "a=primary/-/PRI b=secondary/-/HS:sync",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "the data of all may not lead",
		  "heartbeat:pgsql " SYNC,
		  { "a unpromoted app-status=HS:alone !app-data-status=DISCONNECT",
		    "b unpromoted app-status=HS:alone !app-data-status=DISCONNECT" },
		  "a=secondary/-/HS:alone b=secondary/-/HS:alone",
		  "no",
		  .class = APPLICATION_NOT_SERVED },
		{ "nothing is told of the standby",
		  "heartbeat:pgsql " SYNC,
		  { "a promoted app-status=PRI !app-data-status=LATEST", "b unpromoted" },
		  "a=primary/-/PRI b=secondary/-/-",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "PAF: no score anywhere",
		  "heartbeat:pgsqlms",
		  { "a unpromoted", "b unpromoted" },
		  "a=secondary/-/- b=secondary/-/-",
		  "no",
		  .class = APPLICATION_NOT_SERVED },
		{ "PAF: the standby lags",
		  "heartbeat:pgsqlms",
		  { "a promoted !master-app=1001", "b unpromoted !master-app=-1000" },
		  "a=primary/-/1001 b=secondary/-/-1000",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "PAF: a former primary still has its own score",
		  "heartbeat:pgsqlms",
		  { "a promoted !master-app=1001", "b unpromoted !master-app=1001" },
		  "a=primary/-/1001 b=secondary/-/1001",
		  "no",
		  .class = APPLICATION_TRANSITIONAL },
		{ "PAF: the score of a lost node is old",
		  "heartbeat:pgsqlms",
		  { "a promoted !master-app=1001", "b offline !master-app=1000" },
		  "a=primary/-/1001 b=offline/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

#define FENCED(node) \
	"<rsc_location rsc='app-clone' id='drbd-fence-by-handler-x-app-clone'><rule " \
	"role='Master' " \
	"score='-INFINITY' id='r'><expression attribute='#uname' operation='ne' value='" node \
	"' id='e'/></rule></rsc_location>"

#define FENCED_BUT(node, other) \
	"<rsc_location rsc='app-clone' id='drbd-fence-by-handler-x-app-clone'><rule " \
	"role='Master' score='-INFINITY' id='r'><expression attribute='#uname' operation='ne' " \
	"value='" node "' id='e'/><expression attribute='#uname' operation='ne' value='" other \
	"' id='f'/></rule></rsc_location>"

static void drbd_is_judged_by_scores_and_its_fence(void **state)
{
	static const struct scene scenes[] = {
		{ "good",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=10000" },
		  "a=primary/-/10000 b=secondary/-/10000",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "is resyncing",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=10" },
		  "a=primary/-/10000 b=secondary/-/10",
		  "no",
		  .class = APPLICATION_TRANSITIONAL,
		  .constraints = FENCED("a") },
		{ "cut off",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted" },
		  "a=primary/-/10000 b=secondary/-/fenced",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .constraints = FENCED("a") },
		{ "fencing of DRBD is not set up",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted" },
		  "a=primary/-/10000 b=secondary/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "the primary tells nothing of its data",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted", "b unpromoted master-app=10000" },
		  "a=primary/-/- b=secondary/-/10000",
		  "yes",
		  .class = APPLICATION_UNKNOWN },
		{ "one of three is cut off, and the other one only misses that",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=1000", "c unpromoted" },
		  "a=primary/-/10000 b=secondary/-/1000 c=secondary/-/fenced",
		  "yes",
		  .class = APPLICATION_DEGRADED,
		  .constraints = FENCED_BUT("a", "b") },
		{ "one of three is disconnected from the primary alone",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=1000",
		    "c unpromoted master-app=10000" },
		  "a=primary/-/10000 b=secondary/-/1000 c=secondary/-/10000",
		  "yes",
		  .class = APPLICATION_DEGRADED },
		{ "two miss somebody: each other, or the primary",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=1000",
		    "c unpromoted master-app=1000" },
		  "a=primary/-/10000 b=secondary/-/1000 c=secondary/-/1000",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "only consistent, as before DRBD 9",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=5" },
		  "a=primary/-/10000 b=secondary/-/5",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "only consistent, with scores of its own",
		  "linbit:drbd drbd_resource=x adjust_master_score=7~20~2000~20000",
		  { "a promoted master-app=20000", "b unpromoted master-app=7" },
		  "a=primary/-/20000 b=secondary/-/7",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "it has no disk, and DRBD's constraint does not name it",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b unpromoted master-app=10000",
		    "c unpromoted master-app=999" },
		  "a=primary/-/10000 b=secondary/-/10000 c=secondary/-/999",
		  "yes",
		  .class = APPLICATION_HEALTHY,
		  .constraints = FENCED_BUT("a", "b") },
		{ "two primaries are wanted",
		  "linbit:drbd drbd_resource=x !promoted-max=2",
		  { "a promoted master-app=10000", "b promoted master-app=10000" },
		  "a=primary/-/10000 b=primary/-/10000",
		  "yes",
		  .class = APPLICATION_BY_DESIGN },
		{ "two primaries are not wanted",
		  "linbit:drbd drbd_resource=x",
		  { "a promoted master-app=10000", "b promoted master-app=10000" },
		  "a=primary/-/10000 b=primary/-/10000",
		  "no",
		  .class = APPLICATION_TWO_PRIMARIES },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

/* DRBD's left-over constraint forbids a leader on any node: it is the cause, and the application that is down is the
 * effect. */
static void a_constraint_that_forbids_a_leader_is_the_cause(void **state)
{
	static const struct scene scene = { .what = "left behind",
					    .agent = "linbit:drbd drbd_resource=x",
					    .seats = { "a unpromoted", "b unpromoted" },
					    .constraints = FENCED("c") };
	texts = arena_new();
	leader_ban = "r";
	struct cluster *cluster = play(&scene);
	leader_ban = NULL;
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	size_t down = 0;
	while (down < problems->count &&
	       strcmp(problems->items[down].code, "application-down") != 0)
		down++;
	assert_true(down < problems->count);
	size_t cause = problems->items[down].cause;
	assert_int_not_equal(cause, PROBLEM_NO_CAUSE);
	assert_string_equal(problems->items[cause].code, "resource-not-promoted");
	assert_string_equal(problems->items[cause].subject, "app-clone");
	assert_non_null(strstr(problems->items[cause].text, "drbd-fence-by-handler-x-app-clone"));
	problems_free(problems);
	cluster_free(cluster);
	arena_free(texts);
}

/* A node without connectivity may not lead. That holds only for now: no person has forbidden it for good. */
static void a_rule_that_holds_now_keeps_a_standby_from_leading(void **state)
{
	static const struct scene scene = {
		"reaches nothing",
		"heartbeat:redis !notify=true",
		{ "a promoted pingd=1", "b unpromoted pingd=0" },
		"a=primary/-/- b=secondary/-/-",
		"no",
		.class = APPLICATION_UNPROTECTED,
		.constraints =
			"<rsc_location id='l' rsc='app-clone'><rule id='r' role='Promoted' "
			"score='-INFINITY'><expression id='e' attribute='pingd' operation='lt' "
			"value='1'/></rule></rsc_location>"
	};
	leader_ban = "r";
	check(&scene);
	leader_ban = NULL;
}

static void drbds_fence_is_seen_without_the_configuration(void **state)
{
	static const struct scene scene = { "cut off",
					    "linbit:drbd",
					    { "a promoted master-app=10000", "b unpromoted" },
					    "a=primary/-/10000 b=secondary/-/fenced",
					    "no",
					    .class = APPLICATION_UNPROTECTED };
	leader_ban = "drbd-fence-by-handler-x-rule-app-clone";
	has_no_cib = true;
	check(&scene);
	leader_ban = NULL;
	has_no_cib = false;
}

static void hidden_properties_leave_the_state_unknown(void **state)
{
	static const struct scene scenes[] = {
		{ "hana: the hook may say SFAIL",
		  "suse:SAPHana " SID,
		  { P("a", "X"), S("b", "Y") " hana_t01_sync_state=SOK" },
		  "a=primary/X/- b=secondary/Y/SOK",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "etcd: one may be alone",
		  "heartbeat:podman-etcd node_ip_map=a:192.0.2.1;b:192.0.2.2",
		  { "a started cluster_id=1 revision=9", "b started cluster_id=1 revision=5" },
		  "a=member/-/9 b=member/-/5",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "etcd: it has one node",
		  "heartbeat:podman-etcd node_ip_map=a:192.0.2.1",
		  { "a started cluster_id=1 revision=9" },
		  "a=member/-/9",
		  .class = APPLICATION_BY_DESIGN },
	};
	hides_properties = true;
	check_all(scenes, ARRAY_SIZE(scenes));
	hides_properties = false;
}

static void a_primary_that_drbd_fences_is_no_copy(void **state)
{
	static const struct scene scene = {
		"two are wanted, and one of them is cut off",
		"linbit:drbd !promoted-max=2",
		{ "a promoted master-app=10000", "b promoted master-app=10000" },
		"a=primary/-/10000 b=primary/-/10000",
		"no",
		.class = APPLICATION_UNPROTECTED,
		.constraints = "<rsc_location id='drbd-fence-by-handler-r0-app-clone' "
			       "rsc='app-clone'><rule "
			       "id='q' role='Master' score='-INFINITY'><expression id='e' "
			       "attribute='#uname' "
			       "operation='ne' value='a'/></rule></rsc_location>"
	};
	check(&scene);
}

static void a_standby_that_a_person_has_taken_out_takes_nothing_over(void **state)
{
	static const struct scene scenes[] = {
		{ "its node is in maintenance",
		  "linbit:drbd",
		  { "a promoted master-app=10000", "b maintained master-app=10000" },
		  "a=primary/-/10000 b=secondary/-/10000",
		  "no",
		  .class = APPLICATION_PLANNED },
		{ "its node is in standby, and it has not been stopped yet",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b leaving !hana_t01_site=Y "
				 "hana_t01_roles=4:S:master1:master:worker:master" },
		  "a=primary/X/PRIM b=secondary/Y/SOK",
		  "no",
		  .class = APPLICATION_PLANNED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "another one is left",
		  "heartbeat:redis !notify=true",
		  { "a promoted", "b maintained", "c unpromoted" },
		  "a=primary/-/- b=secondary/-/- c=secondary/-/-",
		  "yes",
		  .class = APPLICATION_PLANNED },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

/* An application without a leader is not down where none is wanted: at the passive site of a geo cluster, or by its
 * target-role. */
static void an_application_that_must_not_serve_is_not_down(void **state)
{
#define FOLLOWS \
	{ \
		"a unpromoted master-app=10000", "b unpromoted master-app=10000" \
	}
	static const struct scene scenes[] = {
		{ "no ticket to be promoted", "linbit:drbd", FOLLOWS,
		  "a=secondary/-/10000 b=secondary/-/10000", "no", .class = APPLICATION_PLANNED,
		  .constraints = "<rsc_ticket id='t' rsc='app-clone' rsc-role='Promoted' "
				 "ticket='west'/>" },
		{ "no ticket to run",
		  "heartbeat:pgsql rep_mode=sync",
		  { "a stopped !app-data-status=LATEST", "b stopped !app-data-status=DISCONNECT" },
		  "a=stopped/-/- b=stopped/-/-",
		  "no",
		  .class = APPLICATION_PLANNED,
		  .constraints =
			  "<rsc_ticket id='t' ticket='west'><resource_set id='s'><resource_ref "
			  "id='app-clone'/></resource_set></rsc_ticket>" },
		{ "the ticket is of another resource", "linbit:drbd", FOLLOWS,
		  "a=secondary/-/10000 b=secondary/-/10000", "no", .class = APPLICATION_NOT_SERVED,
		  .constraints =
			  "<rsc_ticket id='t' rsc='other' rsc-role='Promoted' ticket='west'/>" },
	};
	static const struct scene told = { "its target-role",
					   "linbit:drbd",
					   FOLLOWS,
					   "a=secondary/-/10000 b=secondary/-/10000",
					   "no",
					   .class = APPLICATION_PLANNED };
	check_all(scenes, ARRAY_SIZE(scenes));
	wanted_role = "Slave";
	check(&told);
	wanted_role = NULL;
}

/* Pacemaker would not notice the loss of an instance that it does not monitor, so this instance protects nothing. */
static void an_unmonitored_instance_protects_nothing(void **state)
{
	static const struct scene scenes[] = {
		{ "the primary is in maintenance",
		  "linbit:drbd",
		  { "a unwatched master-app=10000", "b unpromoted master-app=10000" },
		  "a=primary/-/10000 b=secondary/-/10000",
		  "no",
		  .class = APPLICATION_PLANNED },
		{ "a member of three",
		  "heartbeat:galera !promoted-max=3",
		  { "a promoted", "b unwatched", "c promoted" },
		  "a=member/-/joined b=member/-/joined c=member/-/joined",
		  "yes",
		  .class = APPLICATION_PLANNED },
		{ "a member of two",
		  "heartbeat:galera !promoted-max=2",
		  { "a promoted", "b unwatched" },
		  "a=member/-/joined b=member/-/joined",
		  "no",
		  .class = APPLICATION_PLANNED },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

static void a_standby_with_a_failed_monitor_cannot_take_over(void **state)
{
	static const struct scene scenes[] = {
		{ "it is recovered",
		  "heartbeat:pgsql rep_mode=sync",
		  { "a promoted app-status=PRI !app-data-status=LATEST",
		    "b limping app-status=HS:sync !app-data-status=STREAMING|SYNC" },
		  "a=primary/-/PRI b=stopped/-/HS:sync",
		  "no",
		  .class = APPLICATION_TRANSITIONAL },
		{ "Pacemaker does not recover it",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b blocked !hana_t01_site=Y "
				 "hana_t01_roles=4:S:master1:master:worker:master" },
		  "a=primary/X/PRIM b=stopped/Y/SOK",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		{ "HANA's old primary waits for a person all the same",
		  "suse:SAPHana " SID,
		  { P("a", "X"), "b limping !hana_t01_site=Y hana_t01_clone_state=WAITING4REG" },
		  "a=primary/X/PRIM b=waiting/Y/SFAIL",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL") },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

static void without_the_configuration_two_primaries_are_no_fault(void **state)
{
	static const struct scene scenes[] = {
		{ "Pacemaker has promoted two",
		  "linbit:drbd",
		  { "a promoted master-app=10000", "b promoted master-app=10000" },
		  "a=primary/-/10000 b=primary/-/10000",
		  "yes",
		  .class = APPLICATION_UNKNOWN },
		{ "PostgreSQL is primary on one that is not promoted",
		  "heartbeat:pgsql",
		  { "a promoted app-status=PRI", "b unpromoted app-status=PRI" },
		  "a=primary/-/PRI b=primary/-/PRI",
		  "no",
		  .class = APPLICATION_TWO_PRIMARIES },
	};
	has_no_cib = true;
	check_all(scenes, ARRAY_SIZE(scenes));
	has_no_cib = false;
}

static void a_takeover_is_awaited_from_the_loss_of_the_primary(void **state)
{
	struct scene scenes[] = {
		{ "drbd",
		  "linbit:drbd",
		  { "a offline", "b unpromoted master-app=10000" },
		  "a=offline/-/- b=secondary/-/10000",
		  "unknown",
		  .class = APPLICATION_NOT_SERVED },
		{ "redis",
		  "heartbeat:redis !notify=true",
		  { "a offline", "b unpromoted master-app=1" },
		  "a=offline/-/- b=secondary/-/-",
		  "unknown",
		  .class = APPLICATION_NOT_SERVED },
	};
	static const struct scene left_out = { "a person has taken the other out",
					       "linbit:drbd",
					       { "a offline", "b maintained master-app=10000" },
					       "a=offline/-/- b=secondary/-/10000",
					       "no",
					       .class = APPLICATION_NOT_SERVED };
	check(&left_out);
	check_all(scenes, ARRAY_SIZE(scenes));
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++)
		scenes[i].class = APPLICATION_TRANSITIONAL;
	fenced_ago_ms = 5000;
	check_all(scenes, ARRAY_SIZE(scenes));
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++) {
		scenes[i].class = APPLICATION_NOT_SERVED;
		scenes[i].takeover = "no";
	}
	fenced_ago_ms = 3600000;
	check_all(scenes, ARRAY_SIZE(scenes));
	fenced_ago_ms = -1;
}

static void users_miss_a_database_until_its_takeover_ends(void **state)
{
	const struct scene scene = { "a takeover runs",
				     "suse:SAPHana " SID,
				     { "a offline !hana_t01_site=X",
				       P("b", "Y") " hana_t01_sra=T" },
				     .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") };
	texts = arena_new();
	fenced_ago_ms = 5000;
	struct cluster *cluster = play(&scene);
	fenced_ago_ms = -1;
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_string_equal(or_dash(problems->users),
			    "SAP HANA T01 is down until the takeover completes");
	problems_free(problems);
	cluster_free(cluster);
	arena_free(texts);
}

/* Checks the problem of a change that may have lasted too long, without a history of the console; NULL: no problem. */
static void check_change(const struct scene *scene, int64_t since_ms, const char *expected)
{
	texts = arena_new();
	struct cluster *cluster = play(scene);
	assert_int_equal(cluster->applications[0].class, APPLICATION_TRANSITIONAL);
	assert_int_equal(cluster->applications[0].since_ms, since_ms);
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	const char *found = NULL;
	for (size_t i = 0; i < problems->count; i++) {
		if (strcmp(problems->items[i].code, "application-changing-long") == 0)
			found = problems->items[i].text;
	}
	assert_string_equal(or_dash(found), or_dash(expected));
	problems_free(problems);
	cluster_free(cluster);
	arena_free(texts);
}

static void only_a_state_that_began_with_a_start_has_its_time(void **state)
{
	static const struct scene resync = { .agent = "linbit:drbd",
					     .seats = { "a promoted master-app=10000",
							"b unpromoted master-app=10" } };
	static const struct scene start = {
		.agent = "linbit:drbd", .seats = { "a promoted master-app=10000", "b starting" }
	};
	started_ago_ms = 3600000;
	check_change(&resync, -1,
		     "DRBD app: b is resyncing or has lost its disk (duration unknown)");
	check_change(&start, BUILDER_NOW_MS - started_ago_ms,
		     "DRBD app: starting on b for more than 5m");
	/* The CIB was saved shortly after the start, an unknown time ago. */
	saved_ago_ms = started_ago_ms - 10000;
	check_change(&start, BUILDER_NOW_MS - started_ago_ms,
		     "DRBD app: starting on b (duration unknown)");
	saved_ago_ms = 0;
	check_change(&start, BUILDER_NOW_MS - started_ago_ms,
		     "DRBD app: starting on b for more than 5m");
	saved_ago_ms = -1;
	started_ago_ms = 10000;
	check_change(&resync, -1, NULL);
	check_change(&start, BUILDER_NOW_MS - started_ago_ms, NULL);
	started_ago_ms = -1;
}

static void a_standby_that_has_just_started_begins_to_follow(void **state)
{
	static const struct scene scenes[] = {
		{ .agent = "heartbeat:pgsql " ASYNC,
		  .seats = { "a promoted app-status=PRI !app-data-status=LATEST",
			     "b unpromoted app-status=HS:connected "
			     "!app-data-status=STARTUP|ASYNC" } },
		{ .agent = "heartbeat:pgsqlms",
		  .seats = { "a promoted !master-app=1001", "b unpromoted !master-app=-1" } },
	};
	started_ago_ms = 10000;
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++)
		check_change(&scenes[i], -1, NULL);
	started_ago_ms = -1;
}

#define GCOMM "wsrep_cluster_address=gcomm://a,b,c"

static void check_text(const struct scene *scene, const char *expected)
{
	texts = arena_new();
	struct cluster *cluster = play(scene);
	assert_string_equal(cluster->applications[0].text, expected);
	cluster_free(cluster);
	arena_free(texts);
}

static void a_waiting_application_names_the_node_it_waits_for(void **state)
{
	static const struct scene galera = {
		.agent = "heartbeat:galera wsrep_cluster_address=gcomm://a,~b~,~~c",
		.seats = { "a unpromoted app-last-committed=7", "b unpromoted app-last-committed=7",
			   "c offline" }
	};
	static const struct scene redis = {
		.agent = "heartbeat:redis !notify=true wait_last_known_master=true",
		.seats = { "a unpromoted", "b unpromoted" },
		.properties = "app_REPL_INFO=b"
	};
	check_text(
		&galera,
		"not available on any node: no node can bootstrap until c reports its last commit");
	check_text(&redis, "not available on any node: a is waiting for b, the last primary; b is "
			   "not promoted");
}

static void a_standby_of_redis_needs_notifications(void **state)
{
	struct scene scene = { .agent = "heartbeat:redis",
			       .seats = { "a promoted", "b unpromoted" } };
	check_text(&scene,
		   "no other node can take over: b is not replicating because notify is not true");
}

static void hana_without_system_replication_says_so(void **state)
{
	static const struct scene scene = {
		"never enabled",
		"suse:SAPHana " SID,
		{ "a stopped !hana_t01_site=X hana_t01_roles=1:N:master1::worker:",
		  "b stopped !hana_t01_site=Y hana_t01_roles=1:S:master1::worker:" },
		.class = APPLICATION_NOT_SERVED,
	};
	check_text(&scene, "not available on any node: system replication is not set up on a "
			   "(hdbnsutil -sr_enable or -sr_register); stopped on b");
}

static void check_command(const struct scene *scene, const char *expected)
{
	texts = arena_new();
	struct cluster *cluster = play(scene);
	assert_string_equal(remedy_line(cluster, cluster->applications[0].advice.first, texts),
			    expected);
	cluster_free(cluster);
	arena_free(texts);
}

static void a_first_primary_is_chosen_with_a_whole_command(void **state)
{
	static const struct scene scene = { .agent = "heartbeat:pgsqlms",
					    .seats = { "a unpromoted", "b unpromoted" } };
	texts = arena_new();
	struct cluster *cluster = play(&scene);
	const struct remedy_step *step = cluster->applications[0].advice.then;
	assert_non_null(step);
	assert_int_equal(step->risk, REMEDY_RISK_DATA);
	assert_string_equal(remedy_line(cluster, step, texts),
			    "crm_attribute -N a -n master-app -l forever -v 1");
	cluster_free(cluster);
	arena_free(texts);
}

/* The command registers the old primary with the same modes that its agent would use. */
static void an_old_primary_is_registered_with_its_own_modes(void **state)
{
	static const struct {
		struct scene scene;
		const char *modes;
	} cases[] = {
		{ { .agent = "suse:SAPHana " SID,
		    .seats = { P("a", "X") " !hana_t01_vhost=va",
			       "b stopped !hana_t01_site=Y !hana_t01_srmode=syncmem "
			       "!hana_t01_op_mode=logreplay hana_t01_roles=1:P:master1::worker:" },
		    .properties = HOOK("X", "PRIM") },
		  "--replicationMode=syncmem --operationMode=logreplay" },
		{ { .agent = "suse:SAPHanaController " SID,
		    .seats = { "a promoted !hana_t01_site=X !hana_t01_vhost=va "
			       "hana_t01_roles=master1:master:worker:master",
			       "b stopped !hana_t01_site=Y hana_t01_roles=master1::worker:" },
		    .properties = HOOK("X", "PRIM") " hana_t01_site_lss_X=4 hana_t01_site_srr_X=P "
						    "hana_t01_site_lss_Y=1 hana_t01_site_srr_Y=P "
						    "hana_t01_site_srMode_Y=sync "
						    "hana_t01_site_opMode_Y=logreplay_readaccess" },
		  "--replicationMode=sync --operationMode=logreplay_readaccess" },
		{ { .agent = "suse:SAPHanaController " SID,
		    .seats = { "a promoted !hana_t01_site=X !hana_t01_vhost=va "
			       "hana_t01_roles=master1:master:worker:master",
			       "b stopped !hana_t01_site=Y hana_t01_roles=master1::worker:",
			       "c unpromoted !hana_t01_site=Y hana_t01_roles=slave::worker:" },
		    .properties = HOOK("X", "PRIM") " hana_t01_site_lss_X=4 hana_t01_site_srr_X=P "
						    "hana_t01_site_lss_Y=1 hana_t01_site_srr_Y=P "
						    "hana_t01_site_mns_Y=b "
						    "hana_t01_glob_srmode=async "
						    "hana_t01_glob_op_mode=delta_datashipping" },
		  "--replicationMode=async --operationMode=delta_datashipping" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char expected[512];
		snprintf(expected, sizeof(expected),
			 "ssh b \"su - t01adm -c 'hdbnsutil -sr_register --name=Y "
			 "--remoteHost=va --remoteInstance=00 %s'\"",
			 cases[i].modes);
		check_command(&cases[i].scene, expected);
		check_text(&cases[i].scene, "no other node can take over: former primary b must be "
					    "registered as secondary manually");
	}
}

/* HANA's start fails until a person registers the old primary: the failure is not the cause, and a cleanup does not help. */
static void a_missing_registration_is_the_cause_of_a_failure(void **state)
{
	static const struct scene scene = {
		.agent = "suse:SAPHana " SID,
		.seats = { P("a", "X"),
			   "b limping !hana_t01_site=Y hana_t01_clone_state=WAITING4REG" },
		.properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL")
	};
	texts = arena_new();
	struct cluster *cluster = play(&scene);
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_string_equal(problems->items[0].code, "data-unprotected");
	assert_string_equal(problem_command(&problems->items[0]), "holter job recover app b");
	assert_non_null(strstr(problem_otherwise_command(&problems->items[0]), "-sr_register"));
	assert_string_equal(problems->items[1].code, "resource-failed");
	assert_int_equal(problems->items[1].cause, 0);
	problems_free(problems);
	cluster_free(cluster);
	arena_free(texts);
}

static void a_score_does_not_make_drbds_constraint_a_leftover(void **state)
{
	static const struct scene scene = {
		.agent = "linbit:drbd",
		.seats = { "a promoted master-app=10000", "b unpromoted master-app=10000" },
		.constraints = "<rsc_location id='drbd-fence-by-handler-r0-app-clone' "
			       "rsc='app-clone'><rule id='q' role='Master' score='-INFINITY'>"
			       "<expression id='e' attribute='#uname' operation='ne' value='a'/>"
			       "</rule></rsc_location>",
	};
	check_text(&scene,
		   "no other node can take over: DRBD has fenced b, so its data may be outdated");
}

static void databases_of_equals_count_their_members(void **state)
{
	static const struct scene scenes[] = {
		{ "two of three",
		  "heartbeat:galera " GCOMM,
		  { "a promoted", "b promoted", "c offline" },
		  "a=member/-/joined b=member/-/joined c=offline/-/-",
		  "no",
		  .class = APPLICATION_DEGRADED },
		{ "two, of which neither goes on without the other",
		  "heartbeat:galera wsrep_cluster_address=gcomm://a,b",
		  { "a promoted", "b promoted" },
		  "a=member/-/joined b=member/-/joined",
		  "no",
		  .class = APPLICATION_BY_DESIGN },
		{ "two, of which either may begin alone",
		  "heartbeat:galera wsrep_cluster_address=gcomm://a,b two_node_mode=true",
		  { "a promoted", "b promoted" },
		  "a=member/-/joined b=member/-/joined",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "and one does",
		  "heartbeat:galera wsrep_cluster_address=gcomm://a,b two_node_mode=true",
		  { "a unpromoted app-last-committed=7", "b offline" },
		  "a=waiting/-/7 b=offline/-/-",
		  "unknown",
		  .class = APPLICATION_TRANSITIONAL },
		{ "one of three",
		  "heartbeat:galera " GCOMM,
		  { "a promoted", "b stopped", "c offline" },
		  "a=member/-/joined b=stopped/-/- c=offline/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "all have told, and one has failed",
		  "heartbeat:galera " GCOMM,
		  { "a unpromoted app-last-committed=7", "b limping app-last-committed=8",
		    "c unpromoted app-last-committed=8" },
		  "a=waiting/-/7 b=waiting/-/8 c=waiting/-/8",
		  "unknown",
		  .class = APPLICATION_TRANSITIONAL },
		{ "all have told",
		  "heartbeat:galera " GCOMM,
		  { "a unpromoted app-last-committed=7", "b unpromoted app-last-committed=8",
		    "c unpromoted app-last-committed=18446744073709551615" },
		  "a=waiting/-/7 b=waiting/-/8 c=waiting/-/18446744073709551615",
		  "unknown",
		  .class = APPLICATION_TRANSITIONAL },
		{ "one was stopped last and cleanly",
		  "heartbeat:galera " GCOMM,
		  { "a unpromoted app-last-committed=7 app-safe-to-bootstrap=1",
		    "b unpromoted app-last-committed=7", "c offline" },
		  "a=waiting/-/7 b=waiting/-/7 c=offline/-/-",
		  "unknown",
		  .class = APPLICATION_TRANSITIONAL },
		{ "others may not join",
		  "heartbeat:galera " GCOMM " !promoted-max=1",
		  { "a promoted", "b unpromoted", "c unpromoted" },
		  "a=member/-/joined b=waiting/-/- c=waiting/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "one of three remote nodes is lost, and the members never have one",
		  "heartbeat:galera wsrep_cluster_address=gcomm://remote1,remote2,remote3",
		  { "remote1 promoted", "remote2 promoted", "remote3 offline", "c none" },
		  "c=none/-/- remote1=member/-/joined remote2=member/-/joined remote3=offline/-/-",
		  "no",
		  .class = APPLICATION_DEGRADED },
		{ "one of two is lost, and Pacemaker looks for it nowhere else",
		  "heartbeat:galera " GCOMM,
		  { "a promoted !db=yes", "b offline !db=yes", "c none" },
		  "a=member/-/joined b=offline/-/- c=none/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .constraints = "<rsc_location id='l' rsc='app-clone' "
				 "resource-discovery='exclusive'><rule "
				 "id='q' "
				 "score='0'><expression id='e' attribute='db' operation='eq' "
				 "value='yes'/></rule></rsc_location>" },
		{ "rabbitmq: nobody is promoted, whom others could join",
		  "rabbitmq:rabbitmq-server-ha",
		  { "a unpromoted rabbit-start-time=1", "b unpromoted rabbit-start-time=2" },
		  "a=member/-/joined b=member/-/joined",
		  "yes",
		  .class = APPLICATION_DEGRADED },
		{ "rabbitmq: one has not joined",
		  "heartbeat:rabbitmq-cluster",
		  { "a started rmq-node-attr-app=rabbit@a", "b started rmq-node-attr-app=rabbit@b",
		    "c started" },
		  "a=member/-/joined b=member/-/joined c=member/-/-",
		  "yes",
		  .class = APPLICATION_UNKNOWN },
		{ "rabbitmq: a monitor has failed, and the attribute is still there",
		  "heartbeat:rabbitmq-cluster",
		  { "a started rmq-node-attr-app=rabbit@a", "b broken rmq-node-attr-app=rabbit@b" },
		  "a=member/-/joined b=stopped/-/-",
		  "no",
		  .class = APPLICATION_TRANSITIONAL },
		{ "etcd: alone",
		  "heartbeat:podman-etcd node_ip_map=a:192.0.2.1;b:192.0.2.2",
		  { "a started cluster_id=1 revision=9", "b offline" },
		  "a=member/-/9 b=offline/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .properties = "standalone_node=a" },
		{ "etcd: the other joins",
		  "heartbeat:podman-etcd node_ip_map=a:192.0.2.1;b:192.0.2.2",
		  { "a started cluster_id=1 revision=9", "b started cluster_id=1 revision=8" },
		  "a=member/-/9 b=member/-/8",
		  "no",
		  .class = APPLICATION_TRANSITIONAL,
		  .properties = "standalone_node=a learner_node=b" },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

static void databases_with_one_master_need_a_standby_that_follows(void **state)
{
	static const struct scene scenes[] = {
		{ "redis: no master",
		  "heartbeat:redis !notify=true",
		  { "a unpromoted", "b unpromoted" },
		  "a=secondary/-/- b=secondary/-/-",
		  "no",
		  .class = APPLICATION_NOT_SERVED },
		{ "redis: the master has failed, and is recovered",
		  "heartbeat:redis !notify=true",
		  { "a failed", "b unpromoted" },
		  "a=stopped/-/- b=secondary/-/-",
		  "unknown",
		  .class = APPLICATION_TRANSITIONAL },
		{ "redis: two",
		  "heartbeat:redis !notify=true",
		  { "a promoted", "b promoted" },
		  "a=primary/-/- b=primary/-/-",
		  "no",
		  .class = APPLICATION_TWO_PRIMARIES },
		{ "redis: a move has left a ban behind",
		  "heartbeat:redis !notify=true",
		  { "a promoted", "b unpromoted" },
		  "a=primary/-/- b=secondary/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED,
		  .constraints =
			  "<rsc_location id='cli-ban-app-clone-on-b' rsc='app-clone' role='Master' "
			  "node='b' "
			  "score='-INFINITY'/>" },
		{ "redis: Pacemaker promotes nobody without a score",
		  "heartbeat:redis !notify=true",
		  { "a promoted master-app=1", "b unpromoted" },
		  "a=primary/-/- b=secondary/-/-",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "db2: in peer state",
		  "heartbeat:db2",
		  { "a promoted master-app=10000", "b unpromoted master-app=8000" },
		  "a=primary/-/10000 b=secondary/-/8000",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "db2: no score",
		  "heartbeat:db2",
		  { "a promoted master-app=10000", "b unpromoted" },
		  "a=primary/-/10000 b=secondary/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

/* The reader attribute shows the state of the replication only if a monitor writes it. */
static void a_standby_of_mysql_is_judged_if_a_monitor_checks_it(void **state)
{
	static const struct scene followed[] = {
		{ "follows",
		  "heartbeat:mysql reader_attribute=r",
		  { "a promoted r=1 master-app=3601", "b unpromoted r=1 master-app=1" },
		  "a=primary/-/1 b=secondary/-/1",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "broken, and its monitor says success",
		  "heartbeat:mysql reader_attribute=r",
		  { "a promoted r=1", "b unpromoted r=0" },
		  "a=primary/-/1 b=secondary/-/0",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
	};
	static const struct scene left = { "0 is there since its start",
					   "heartbeat:mysql",
					   { "a promoted readable=1 master-app=3601",
					     "b unpromoted readable=0 master-app=1" },
					   "a=primary/-/- b=secondary/-/-",
					   "yes",
					   .class = APPLICATION_BY_DESIGN };
	checks_deeply = true;
	check_all(followed, ARRAY_SIZE(followed));
	checks_deeply = false;
	check(&left);
}

/* Only the primary has a score, and a healthy standby may stay without readers. An election needs the positions of all nodes
 * but one. */
static void mariadb_needs_all_but_one_to_elect_a_primary(void **state)
{
#define MASTER  "promoted readable=1 master-app=100"
#define REPLICA "unpromoted readable=0"
	static const struct scene scenes[] = {
		{ "all are healthy, or a replica has stopped on a duplicate key",
		  "heartbeat:mariadb node_list=a~b~c !clone-max=3",
		  { "a " MASTER, "b " REPLICA, "c " REPLICA },
		  "a=primary/-/- b=secondary/-/- c=secondary/-/-",
		  "yes",
		  .class = APPLICATION_BY_DESIGN },
		{ "two",
		  "heartbeat:mariadb node_list=a~b !clone-max=2",
		  { "a " MASTER, "b " REPLICA },
		  "a=primary/-/- b=secondary/-/-",
		  "yes",
		  .class = APPLICATION_BY_DESIGN },
		{ "one of three is lost, and the other could not be elected alone",
		  "heartbeat:mariadb node_list=a~b~c !clone-max=3",
		  { "a " MASTER, "b " REPLICA, "c offline" },
		  "a=primary/-/- b=secondary/-/- c=offline/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "a person has taken it out",
		  "heartbeat:mariadb node_list=a~b~c !clone-max=3",
		  { "a " MASTER, "b " REPLICA, "c standby" },
		  "a=primary/-/- b=secondary/-/- c=stopped/-/-",
		  "no",
		  .class = APPLICATION_PLANNED },
		{ "one is not counted",
		  "heartbeat:mariadb node_list=a~b !clone-max=3",
		  { "a " MASTER, "b " REPLICA, "c " REPLICA },
		  "a=primary/-/- b=secondary/-/- c=secondary/-/-",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "nobody is elected before the others are back",
		  "heartbeat:mariadb node_list=a~b~c !clone-max=3",
		  { "a offline", "b " REPLICA, "c offline" },
		  "a=offline/-/- b=secondary/-/- c=offline/-/-",
		  "no",
		  .class = APPLICATION_NOT_SERVED },
	};
#undef MASTER
#undef REPLICA
	check_all(scenes, ARRAY_SIZE(scenes));
}

static void an_unknown_agent_is_judged_by_its_description(void **state)
{
	static const char *const good[] = { "insync" };
	static const char *const bad[] = { "behind" };
	static const struct application_rule store = { .name = "store",
						       .agent = "ocf:acme:store",
						       .role = "%-role",
						       .sync = "%-sync",
						       .good = good,
						       .good_count = 1,
						       .bad = bad,
						       .bad_count = 1 };
	static const struct scene scenes[] = {
		{ "in sync",
		  "acme:store",
		  { "a started app-role=leader app-sync=insync",
		    "b started app-role=follower app-sync=insync" },
		  "a=primary/-/insync b=secondary/-/insync",
		  "yes",
		  .class = APPLICATION_HEALTHY },
		{ "behind",
		  "acme:store",
		  { "a started app-role=leader", "b started app-role=follower app-sync=behind" },
		  "a=primary/-/- b=secondary/-/behind",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "a word that is not described",
		  "acme:store",
		  { "a started app-role=leader", "b started app-role=follower app-sync=fine" },
		  "a=primary/-/- b=secondary/-/fine",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
	};
	rule = &store;
	check_all(scenes, ARRAY_SIZE(scenes));
	rule = NULL;
}

static void connectivity_is_a_matter_of_hosts(void **state)
{
	static const struct scene scenes[] = {
		{ "two blanks are no host",
		  "pacemaker:ping host_list=r1~~r2 multiplier=10",
		  { "a started pingd=20", "b started pingd=20" },
		  "a=member/-/20/20 b=member/-/20/20",
		  .class = APPLICATION_HEALTHY },
		{ "a host is down for all",
		  "pacemaker:ping host_list=r1~r2 name=net",
		  { "a started net=1", "b started net=1" },
		  "a=member/-/1/2 b=member/-/1/2",
		  .class = APPLICATION_DEGRADED },
		{ "nothing is told",
		  "pacemaker:ping host_list=r1",
		  { "a started pingd=1", "b started" },
		  "a=member/-/1/1 b=member/-/-",
		  .class = APPLICATION_UNKNOWN },
	};
	check_all(scenes, ARRAY_SIZE(scenes));
}

/* The output of crm_mon alone is enough to see a broken application, but often not to call one healthy. */
static void a_broken_application_shows_without_the_configuration(void **state)
{
	static const struct scene scenes[] = {
		{ "a node reaches nothing",
		  "pacemaker:ping",
		  { "a started net=0<20", "b started net=20<20" },
		  "a=member/-/0/20 b=member/-/20/20",
		  .class = APPLICATION_DEGRADED },
		{ "all is reached",
		  "pacemaker:ping",
		  { "a started net=20<20", "b started net=20<20" },
		  "a=member/-/20/20 b=member/-/20/20",
		  .class = APPLICATION_HEALTHY },
		{ "HANA is out of sync",
		  "suse:SAPHana",
		  { P("a", "X") " hana_t01_clone_state=PROMOTED",
		    S("b", "Y") " hana_t01_clone_state=DEMOTED hana_t01_sync_state=SFAIL" },
		  "a=primary/X/- b=secondary/Y/SFAIL",
		  "no",
		  .class = APPLICATION_UNPROTECTED },
		{ "HANA was in sync, and its hook may know better",
		  "suse:SAPHana",
		  { P("a", "X") " hana_t01_clone_state=PROMOTED",
		    S("b", "Y") " hana_t01_clone_state=DEMOTED hana_t01_sync_state=SOK" },
		  "a=primary/X/- b=secondary/Y/SOK",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "HANA's agent forbids a takeover, and its properties are not known",
		  "suse:SAPHanaController",
		  { "a promoted master-app=150 hana_t01_clone_state=PROMOTED",
		    "b unpromoted master-app=-INFINITY hana_t01_clone_state=DEMOTED" },
		  "a=primary/-/- b=secondary/-/-",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
		{ "HANA is down on the primary, and the other is not known",
		  "suse:SAPHana",
		  { "a promoted hana_t01_site=X hana_t01_roles=1:P:master1::worker: "
		    "hana_t01_clone_state=PROMOTED",
		    S("b", "Y") " hana_t01_clone_state=DEMOTED hana_t01_sync_state=SOK" },
		  "a=stopped/X/- b=secondary/Y/SOK",
		  "unknown",
		  .class = APPLICATION_NOT_SERVED },
		{ "two systems",
		  "suse:SAPHana",
		  { P("a", "X") " hana_t01_clone_state=PROMOTED",
		    S("b", "Y") " hana_t02_clone_state=DEMOTED hana_t01_sync_state=SFAIL" },
		  "a=primary/-/- b=secondary/-/-",
		  "unknown",
		  .class = APPLICATION_UNKNOWN },
	};
	has_no_cib = true;
	check_all(scenes, ARRAY_SIZE(scenes));
	has_no_cib = false;
}

/* Checks the warning of a preview in which "app" is promoted on these nodes afterwards. Returns whether data are at risk. */
static bool warned(const struct scene *scene, const char *const *promoted, size_t count,
		   const char *expected)
{
	texts = arena_new();
	struct cluster *cluster = play(scene);
	struct preview preview = { .arena = arena_new() };
	preview_add_expected(&preview, &(struct condition){ .kind = CONDITION_PLACED,
							    .name = "app",
							    .nodes = { promoted, count },
							    .promoted = { promoted, count } });
	preview_judge_applications(&preview, cluster, NULL);
	const char *const *warnings = preview.warnings.items;
	if (expected == NULL)
		assert_int_equal(preview.warnings.count, 0);
	else
		assert_string_equal(warnings[0], expected);
	bool at_risk = preview.data_at_risk;
	vec_done(&preview.expected);
	map_done(&preview.expected_ids);
	vec_done(&preview.warnings);
	arena_free(preview.arena);
	cluster_free(cluster);
	arena_free(texts);
	return at_risk;
}

/* A replica of a bundle has parts with names of their own. A stop of these parts is no outage while another replica runs. */
static void a_replica_that_stops_is_no_outage(void **state)
{
	struct builder *b = builder_new();
	struct preview preview = { .arena = arena_new() };
	struct plan plan = { .risk = RISK_LOW };
	builder_node(b, "a", "a", PCMK_NODE_MEMBER);
	builder_node(b, "b", "b", PCMK_NODE_MEMBER);
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "box", NULL);
	builder_run(b, builder_resource(b, bundle, PCMK_PRIMITIVE, "box-podman-0", "ocf:x:podman"),
		    PCMK_ROLE_STARTED, "a");
	builder_run(b, builder_resource(b, bundle, PCMK_PRIMITIVE, "box-podman-1", "ocf:x:podman"),
		    PCMK_ROLE_STARTED, "b");
	struct snapshot *snapshot = builder_snapshot(b);
	struct cluster *cluster = recorded_cluster(snapshot);
	preview_add_expected(
		&preview, &(struct condition){ .kind = CONDITION_PLACED, .name = "box-podman-1" });
	preview_judge(&preview, &plan, cluster, NULL);
	assert_int_equal(preview.stopped.count, 0);
	preview_add_expected(
		&preview, &(struct condition){ .kind = CONDITION_PLACED, .name = "box-podman-0" });
	preview_judge(&preview, &plan, cluster, NULL);
	assert_int_equal(preview.stopped.count, 2);
	vec_done(&preview.expected);
	map_done(&preview.expected_ids);
	vec_done(&preview.stopped);
	vec_done(&preview.warnings);
	arena_free(preview.arena);
	cluster_free(cluster);
}

static void a_preview_warns_of_a_leader_without_the_data(void **state)
{
	static const char *const b[] = { "b" };
	static const struct scene good = { .agent = "suse:SAPHana " SID,
					   .seats = { P("a", "X"), S("b", "Y") },
					   .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") };
	static const struct scene bad = { .agent = "suse:SAPHana " SID,
					  .seats = { P("a", "X"), S("b", "Y") },
					  .properties = HOOK("X", "PRIM") HOOK("Y", "SFAIL") };
	assert_false(warned(&good, b, 1,
			    "this leaves no node that could take over SAP HANA T01 from b"));
	assert_false(warned(&good, b, 0, NULL));
	assert_true(warned(
		&bad, b, 1,
		"b is expected to take over SAP HANA T01, but may fail: b is out of sync (SFAIL)"));
	assert_true(warned(&bad, b, 0,
			   "this stops the only up-to-date replica of SAP HANA T01: no other node "
			   "can take over: b is out of sync (SFAIL)"));
}

/* Consequences that no scheduler knows, when "app" leaves node "a" and runs on `left` nodes afterwards. The first plan is a
 * step of a job. */
static void a_preview_warns_of_databases_that_do_not_restart(void **state)
{
	static const char *const on_b[] = { "b" };
	static const struct {
		struct scene scene;
		size_t left; /* on "b" */
		const char *expected;
	} rows[] = {
		{ { .agent = "heartbeat:pgsql rep_mode=sync",
		    .seats = { "a promoted app-status=PRI !app-data-status=LATEST",
			       "b unpromoted app-status=HS:sync "
			       "!app-data-status=STREAMING|SYNC" } },
		  1,
		  "PostgreSQL app will not restart on a automatically, because PGSQL.lock is left "
		  "behind; this job removes it" },
		{ { .agent = "heartbeat:pgsql rep_mode=sync",
		    .seats = { "a promoted app-status=PRI !app-data-status=LATEST",
			       "b unpromoted app-status=HS:sync "
			       "!app-data-status=STREAMING|SYNC" } },
		  1,
		  "PostgreSQL app will not restart on a automatically, because PGSQL.lock is left "
		  "behind; afterward, run holter job recover app a" },
		{ { .agent = "suse:SAPHana " SID,
		    .seats = { P("a", "X"), S("b", "Y") },
		    .properties = HOOK("X", "PRIM") HOOK("Y", "SOK") },
		  1,
		  "this is not a planned takeover of SAP HANA T01: its primary is stopped, forcing "
		  "the other site to take over; first run holter do move app-clone" },
		{ { .agent = "heartbeat:galera", .seats = { "a promoted", "b promoted" } },
		  1,
		  "Galera app keeps running; if its other nodes fail too, it cannot restart "
		  "without a" },
		{ { .agent = "heartbeat:rabbitmq-cluster",
		    .seats = { "a started rmq-node-attr-app=x" } },
		  0,
		  "RabbitMQ app loses all its queues: a is its last running member, and the first "
		  "member to restart comes up empty" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		texts = arena_new();
		struct cluster *cluster = play(&rows[i].scene);
		struct preview preview = { .arena = arena_new() };
		const struct plan plan = { .fixes = i == 0 ? "other app" : NULL };
		preview_add_expected(&preview,
				     &(struct condition){ .kind = CONDITION_PLACED,
							  .name = "app",
							  .nodes = { on_b, rows[i].left },
							  .promoted = { on_b, rows[i].left } });
		left_behind_judge(&preview, &plan, cluster);
		const char *const *warnings = preview.warnings.items;
		assert_int_equal(preview.warnings.count, 1);
		assert_string_equal(warnings[0], rows[i].expected);
		assert_int_equal(preview.data_at_risk, rows[i].left == 0);
		/* If the node is lost, nobody can promise that. */
		left_behind_judge(&preview, &(struct plan){ .supposed = true }, cluster);
		warnings = preview.warnings.items;
		assert_null(strstr(warnings[preview.warnings.count - 1], "keeps running"));
		vec_done(&preview.expected);
		map_done(&preview.expected_ids);
		vec_done(&preview.warnings);
		arena_free(preview.arena);
		cluster_free(cluster);
		arena_free(texts);
	}
}

/* HANA's agent writes a time into the configuration each minute: such a change was made by no person. */
static void an_agent_that_writes_is_no_person(void **state)
{
	static const struct scene scenes[] = {
		{ .agent = "suse:SAPHana " SID, .seats = { P("a", "X") } },
		{ .agent = "linbit:drbd", .seats = { "a promoted master-app=10000" } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++) {
		texts = arena_new();
		struct cluster *cluster = play(&scenes[i]);
		assert_int_equal(cluster_is_agent(cluster, "root", "crm_attribute"), i == 0);
		assert_false(cluster_is_agent(cluster, "root", "cibadmin"));
		assert_false(cluster_is_agent(cluster, "anna", "crm_attribute"));
		cluster_free(cluster);
		arena_free(texts);
	}
}

static void redis_is_queried_on_the_socket_of_its_agent(void **state)
{
	static const struct scene scene = {
		.agent = "heartbeat:redis !notify=true wait_last_known_master=true "
			 "rundir=/run/carts",
		.seats = { "a unpromoted", "b unpromoted" },
	};
	texts = arena_new();
	struct cluster *cluster = play(&scene);
	assert_string_equal(remedy_line(cluster, cluster->applications[0].advice.first, texts),
			    "ssh a redis-cli -s /run/carts/redis.sock info replication");
	cluster_free(cluster);
	arena_free(texts);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_agent_that_writes_is_no_person),
		cmocka_unit_test(hana_is_judged_by_the_reports_of_its_sites),
		cmocka_unit_test(hana_without_system_replication_says_so),
		cmocka_unit_test(postgresql_is_judged_by_its_data),
		cmocka_unit_test(drbd_is_judged_by_scores_and_its_fence),
		cmocka_unit_test(a_constraint_that_forbids_a_leader_is_the_cause),
		cmocka_unit_test(a_rule_that_holds_now_keeps_a_standby_from_leading),
		cmocka_unit_test(drbds_fence_is_seen_without_the_configuration),
		cmocka_unit_test(hidden_properties_leave_the_state_unknown),
		cmocka_unit_test(a_primary_that_drbd_fences_is_no_copy),
		cmocka_unit_test(a_standby_that_a_person_has_taken_out_takes_nothing_over),
		cmocka_unit_test(a_standby_with_a_failed_monitor_cannot_take_over),
		cmocka_unit_test(an_unmonitored_instance_protects_nothing),
		cmocka_unit_test(an_application_that_must_not_serve_is_not_down),
		cmocka_unit_test(without_the_configuration_two_primaries_are_no_fault),
		cmocka_unit_test(users_miss_a_database_until_its_takeover_ends),
		cmocka_unit_test(a_takeover_is_awaited_from_the_loss_of_the_primary),
		cmocka_unit_test(only_a_state_that_began_with_a_start_has_its_time),
		cmocka_unit_test(a_waiting_application_names_the_node_it_waits_for),
		cmocka_unit_test(a_standby_of_redis_needs_notifications),
		cmocka_unit_test(a_score_does_not_make_drbds_constraint_a_leftover),
		cmocka_unit_test(databases_of_equals_count_their_members),
		cmocka_unit_test(databases_with_one_master_need_a_standby_that_follows),
		cmocka_unit_test(a_standby_of_mysql_is_judged_if_a_monitor_checks_it),
		cmocka_unit_test(mariadb_needs_all_but_one_to_elect_a_primary),
		cmocka_unit_test(a_standby_that_has_just_started_begins_to_follow),
		cmocka_unit_test(a_first_primary_is_chosen_with_a_whole_command),
		cmocka_unit_test(an_old_primary_is_registered_with_its_own_modes),
		cmocka_unit_test(a_missing_registration_is_the_cause_of_a_failure),
		cmocka_unit_test(an_unknown_agent_is_judged_by_its_description),
		cmocka_unit_test(connectivity_is_a_matter_of_hosts),
		cmocka_unit_test(a_broken_application_shows_without_the_configuration),
		cmocka_unit_test(a_replica_that_stops_is_no_outage),
		cmocka_unit_test(a_preview_warns_of_a_leader_without_the_data),
		cmocka_unit_test(a_preview_warns_of_databases_that_do_not_restart),
		cmocka_unit_test(redis_is_queried_on_the_socket_of_its_agent),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
