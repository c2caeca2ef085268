/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates a two-site SAP HANA cluster that loses replication, fails over and recovers. */

#include "cli/demo/hana.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/sandbox/carry.h"
#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/tool.h"
#include "base/attr.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/xml/edit.h"
#include "cli/demo/demo_cib.h"
#include "cli/demo/demo_pairs.h"

#define HANA   "rsc_SAPHana_DMO_HDB10"
#define SCORE  "master-" HANA
#define PREFIX "hana_dmo_"

/* How long the cluster seems to have run before the demo: a secondary that has just started may be out of sync. */
#define PAST_MS INT64_C(270000000)

/* The origin of operations that crm_simulate invents, and of those that a controller writes. */
#define ORIGIN_SIMULATED "crm_simulate"
#define ORIGIN_REAL      "controld_update_resource_history"

static const struct site {
	const char *node, *id, *name;
} sites[] = { { "halle1", "1", "HALLE" }, { "jena1", "2", "JENA" } };

enum who { PRIMARY = 0, OTHER };

enum store {
	TRANSIENT = 0, /* an attribute of the node, until it leaves */
	PERMANENT,
	HOOK, /* written by HANA's hook for a site; a property of the cluster */
};

/* An attribute that HANA or its agent writes. */
struct fact {
	enum store store;
	enum who who;
	const char *name;
	const char *value;
};

enum act {
	FACTS = 0, /* only the facts change */
	SETTLE, /* the scheduler acts until it has nothing left to do */
	LOSE, /* the primary's node loses power */
	TAKE_OVER, /* the other site is primary now */
	RAISE, /* the other node is back */
	REFUSE, /* HANA does not start there: it was primary */
	REFRESH, /* a person has fixed that */
	PASS, /* days pass */
};

struct hana_step {
	int after_s; /* the step before */
	enum act act;
	const struct fact *facts; /* set at this step; ends with one without a value */
	enum severity severity;
	const char *text; /* for the log, or NULL */
};

#define RUNS(who_, role_, state_, sync_, score_) \
	{ TRANSIENT, who_, PREFIX "roles", "4:" role_ ":master1:master:worker:master" }, \
		{ TRANSIENT, who_, PREFIX "clone_state", state_ }, \
		{ TRANSIENT, who_, PREFIX "sync_state", sync_ }, \
		{ TRANSIENT, who_, PREFIX "srah", "-" }, \
	{ \
		TRANSIENT, who_, SCORE, score_ \
	}

static const struct fact in_sync[] = {
	RUNS(PRIMARY, "P", "PROMOTED", "PRIM", "150"),
	RUNS(OTHER, "S", "DEMOTED", "SOK", "100"),
	{ HOOK, PRIMARY, NULL, "PRIM" },
	{ HOOK, OTHER, NULL, "SOK" },
	{ PERMANENT, OTHER, "lpa_dmo_lpt", "30" },
	{ 0 },
};
static const struct fact out_of_sync[] = {
	{ HOOK, OTHER, NULL, "SFAIL" },
	{ TRANSIENT, OTHER, PREFIX "sync_state", "SFAIL" },
	{ TRANSIENT, OTHER, SCORE, "-INFINITY" },
	{ PERMANENT, OTHER, "lpa_dmo_lpt", "10" },
	{ 0 },
};
static const struct fact takes_over[] = {
	{ TRANSIENT, OTHER, PREFIX "srah", "T" },
	{ TRANSIENT, OTHER, PREFIX "clone_state", "PROMOTED" },
	{ 0 },
};
static const struct fact taken_over[] = {
	RUNS(PRIMARY, "P", "PROMOTED", "PRIM", "150"),
	{ HOOK, PRIMARY, NULL, "PRIM" },
	{ HOOK, OTHER, NULL, "SFAIL" },
	{ 0 },
};
static const struct fact waits[] = {
	{ TRANSIENT, OTHER, PREFIX "roles", "1:P:master1::worker:" },
	{ TRANSIENT, OTHER, PREFIX "clone_state", "WAITING4REG" },
	{ TRANSIENT, OTHER, PREFIX "srah", "-" },
	{ TRANSIENT, OTHER, SCORE, "-9000" },
	{ TRANSIENT, OTHER, "fail-count-" HANA "#start_0", "INFINITY" },
	{ 0 },
};
static const struct fact registered[] = {
	RUNS(OTHER, "S", "DEMOTED", "SFAIL", "-INFINITY"),
	{ HOOK, OTHER, NULL, "SREG" },
	{ 0 },
};

static const struct hana_step steps[] = {
	{ 0, FACTS, in_sync, SEVERITY_INFO, NULL },
	{ 0, SETTLE, NULL, SEVERITY_INFO, "both sites are up and in sync" },
	{ 20, FACTS, out_of_sync, SEVERITY_CRITICAL, "replication is broken" },
	{ 40, FACTS, in_sync, SEVERITY_INFO, "the sites are in sync again" },
	{ 20, LOSE, NULL, SEVERITY_CRITICAL, "the primary node lost power" },
	{ 5, SETTLE, takes_over, SEVERITY_WARNING, "the other site is taking over" },
	{ 25, TAKE_OVER, taken_over, SEVERITY_INFO, "the other site is now primary" },
	{ 15, RAISE, NULL, SEVERITY_INFO, "the former primary node is back" },
	{ 0, REFUSE, waits, SEVERITY_CRITICAL,
	  "the former primary must be registered as secondary manually" },
	{ 0, SETTLE, NULL, SEVERITY_INFO, NULL },
	{ 60, REFRESH, registered, SEVERITY_INFO, "an operator registered it as secondary" },
	{ 0, SETTLE, NULL, SEVERITY_INFO, NULL },
	{ 25, PASS, in_sync, SEVERITY_INFO, "the sites are in sync again" },
};
#define FIRST_AGAIN 2 /* the steps repeat from this one on */

/* A step that fails, as on a busy machine or a full disk, is tried again. */
#define TRIES    5
#define AGAIN_MS 1000

struct hana_demo {
	struct sandbox *sandbox;
	struct demo_options options;
	int64_t now_ms;
	int64_t due_ms;
	size_t step;
	int failed; /* times in a row */
	size_t primary; /* index into sites */
	bool working; /* the scheduler or a person's step runs */
	bool broken;

	struct carry *carry;
	const struct step *order; /* a person's step, or NULL */
	demo_done_fn ordered;
	void *ordered_user;
};

static const struct site *hana_site(const struct hana_demo *demo, enum who who)
{
	return &sites[who == PRIMARY ? demo->primary : 1 - demo->primary];
}

static struct xml_element *hana_node_state(const struct hana_demo *demo, enum who who)
{
	struct xml_element *root = xml_edit_root(sandbox_cib(demo->sandbox));
	return xml_edit_child_with(xml_edit_need(root, "status"), "node_state", "uname",
				   hana_site(demo, who)->node);
}

/* The set of pairs that a fact belongs to; NULL: the node has no state. */
static struct xml_element *hana_attribute_set(const struct hana_demo *demo, const struct fact *fact)
{
	struct xml_element *configuration =
		xml_edit_need(xml_edit_root(sandbox_cib(demo->sandbox)), "configuration");
	if (fact->store == HOOK)
		return xml_edit_child_with(xml_edit_need(configuration, "crm_config"),
					   "cluster_property_set", "id", "SAPHanaSR");
	if (fact->store == PERMANENT)
		return xml_edit_child(xml_edit_child_with(xml_edit_need(configuration, "nodes"),
							  "node", "uname",
							  hana_site(demo, fact->who)->node),
				      "instance_attributes");
	struct xml_element *state = hana_node_state(demo, fact->who);
	return state == NULL ? NULL : demo_pairs_transient(state);
}

static void hana_set_facts(const struct hana_demo *demo, const struct fact *facts)
{
	for (; facts != NULL && facts->value != NULL; facts++) {
		char hook[64];
		struct xml_element *set = hana_attribute_set(demo, facts);
		snprintf(hook, sizeof(hook), PREFIX "site_srHook_%s",
			 hana_site(demo, facts->who)->name);
		if (set != NULL)
			demo_pairs_set(set, facts->store == HOOK ? hook : facts->name,
				       facts->value);
	}
}

/* Removes HANA's history on that node, as `crm_resource --refresh` does. */
static void hana_refresh(const struct hana_demo *demo)
{
	struct xml_element *state = hana_node_state(demo, OTHER);
	struct xml_element *known =
		state == NULL ? NULL : xml_edit_by_id(state, "lrm_resource", HANA);
	if (known != NULL)
		xml_edit_remove(known);
	if (state != NULL)
		demo_pairs_set(demo_pairs_transient(state), "fail-count-" HANA "#start_0", NULL);
}

/* Sets the time of operations to the demo's: the scheduler uses this machine's clock. `all`: also of those that were
 * dated before. */
static void hana_date_operations(const struct xml_edit *cib, int64_t wall_ms, bool all)
{
	char seconds[24];
	struct xml_element *root = xml_edit_root(cib);
	struct xml_element *operation = NULL;
	snprintf(seconds, sizeof(seconds), "%" PRId64, wall_ms / 1000);
	while ((operation = xml_edit_walk(root, operation, "lrm_rsc_op")) != NULL) {
		const char *origin = xml_edit_get(operation, "crm-debug-origin");
		if (!all && !same_text(origin, ORIGIN_SIMULATED))
			continue;
		xml_edit_set(operation, "crm-debug-origin", ORIGIN_REAL);
		xml_edit_set(operation, "last-rc-change", seconds);
	}
}

static void hana_ended(void *user, const struct sandbox_result *result);

/* Starts a step. True: it continues in the background. */
static bool hana_run_step(struct hana_demo *demo, struct error *err)
{
	const struct hana_step *step = &steps[demo->step];
	struct sandbox_injection injection = { .node = hana_site(demo, OTHER)->node };
	if (step->act == TAKE_OVER && demo->failed == 0)
		demo->primary = 1 - demo->primary;
	if (step->act == REFRESH)
		hana_refresh(demo);
	if (step->act == PASS)
		hana_date_operations(sandbox_cib(demo->sandbox), demo->now_ms - PAST_MS, true);
	hana_set_facts(demo, step->facts);
	/* With each monitor, the agent notes when a site was last primary. */
	char time[32];
	snprintf(time, sizeof(time), "%" PRId64, demo->now_ms / 1000);
	const struct fact last[] = { { PERMANENT, PRIMARY, "lpa_dmo_lpt", time }, { 0 } };
	hana_set_facts(demo, last);
	if (!sandbox_save(demo->sandbox, err))
		return false;
	switch (step->act) {
	case SETTLE: return sandbox_settle(demo->sandbox, hana_ended, demo, err);
	case LOSE:
		injection.kind = SANDBOX_NODE_FAIL;
		injection.node = hana_site(demo, PRIMARY)->node;
		break;
	case RAISE: injection.kind = SANDBOX_NODE_UP; break;
	case REFUSE:
		injection.kind = SANDBOX_OPERATION;
		injection.operation = HANA "_start_0";
		injection.rc = 7;
		break;
	default: return false;
	}
	return sandbox_inject(demo->sandbox, &injection, hana_ended, demo, err);
}

/* Ends a step, and sets when the next one is due. */
static void hana_complete(struct hana_demo *demo)
{
	const struct hana_step *step = &steps[demo->step];
	if (step->text != NULL && demo->options.say != NULL)
		demo->options.say(demo->options.user, step->severity, "SAP HANA DMO", step->text);
	demo->failed = 0;
	demo->step++;
	if (demo->step == ARRAY_SIZE(steps))
		demo->step = FIRST_AGAIN;
	demo->due_ms = demo->now_ms + (int64_t)steps[demo->step].after_s * 1000;
	if (demo->step >= FIRST_AGAIN && demo->options.changed != NULL)
		demo->options.changed(demo->options.user);
}

/* Tries the step again later; the CIB is as it was before. */
static void hana_fail(struct hana_demo *demo, const char *why)
{
	demo->due_ms = demo->now_ms + AGAIN_MS;
	if (++demo->failed < TRIES) {
		log_warning("demo: %s", why);
		return;
	}
	demo->broken = true;
	if (demo->options.say != NULL)
		demo->options.say(demo->options.user, SEVERITY_CRITICAL, "demo", why);
	if (demo->options.changed != NULL)
		demo->options.changed(demo->options.user);
}

static void hana_order_done(void *user, const struct error *err)
{
	struct hana_demo *demo = user;
	demo->carry = NULL;
	demo->working = false;
	demo->order = NULL;
	if (demo->options.changed != NULL)
		demo->options.changed(demo->options.user);
	demo->ordered(demo->ordered_user, err);
}

static void hana_advance(struct hana_demo *demo)
{
	while (!demo->working && !demo->broken) {
		struct error err = { "" };
		if (demo->order != NULL) {
			demo->working = true;
			demo->carry = carry_start(demo->sandbox, demo->order, hana_order_done, demo,
						  &err);
			if (demo->carry == NULL)
				hana_order_done(demo, &err);
			return;
		}
		if (demo->now_ms < demo->due_ms)
			return;
		demo->working = hana_run_step(demo, &err);
		if (err.text[0] != '\0')
			hana_fail(demo, err.text);
		else if (!demo->working)
			hana_complete(demo);
	}
}

static void hana_ended(void *user, const struct sandbox_result *result)
{
	struct hana_demo *demo = user;
	demo->working = false;
	if (!result->ok) {
		hana_fail(demo, result->error.text);
		return;
	}
	hana_complete(demo);
	hana_advance(demo);
}

/* If the DC is lost, the other node becomes DC. */
static void hana_adapt(void *user, struct xml_edit *cib)
{
	const struct hana_demo *demo = user;
	const struct hana_step *step = &steps[demo->step];
	hana_date_operations(cib, demo->now_ms - (demo->step < FIRST_AGAIN ? PAST_MS : 0), false);
	if (step->act == LOSE)
		xml_edit_set(xml_edit_root(cib), "dc-uuid", hana_site(demo, OTHER)->id);
}

struct hana_demo *hana_demo_new(struct io *io, const struct demo_options *options,
				struct error *err)
{
	struct sandbox *sandbox =
		tool_is_installed("crm_simulate", err) ? sandbox_new(io, NULL, err) : NULL;
	if (sandbox == NULL)
		return NULL;
	struct hana_demo *demo = xcalloc(1, sizeof(*demo));
	demo->sandbox = sandbox;
	demo->options = *options;
	demo->now_ms = options->now_ms;
	sandbox_set_adapt(sandbox, hana_adapt, demo);
	if (!sandbox_load(sandbox, hana_cib, strlen(hana_cib), err)) {
		hana_demo_free(demo);
		return NULL;
	}
	return demo;
}

void hana_demo_free(struct hana_demo *demo)
{
	if (demo == NULL)
		return;
	carry_cancel(demo->carry);
	sandbox_free(demo->sandbox);
	free(demo);
}

const char *hana_demo_cib(const struct hana_demo *demo)
{
	return sandbox_cib_path(demo->sandbox);
}

const struct fenced *hana_demo_fenced(const struct hana_demo *demo)
{
	return sandbox_fenced(demo->sandbox);
}

void hana_demo_tick(struct hana_demo *demo, int64_t now_ms)
{
	if (now_ms > demo->now_ms)
		demo->now_ms = now_ms;
	hana_advance(demo);
}

bool hana_demo_run_step(struct hana_demo *demo, const struct step *step, demo_done_fn done,
			void *user, struct error *err)
{
	if (demo->broken || demo->order != NULL)
		return error_set(err, "the demo cannot do that right now");
	demo->order = step;
	demo->ordered = done;
	demo->ordered_user = user;
	return true;
}
