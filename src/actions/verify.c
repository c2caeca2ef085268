/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Polls the cluster after an action, and decides whether it reached the expected state. */

#include "actions/verify.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/balancers.h"
#include "actions/progress.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "engine/engine.h"
#include "model/bundle.h"
#include "model/source_title.h"
#include "model/tri.h"
#include "model/visibility.h"
#include "parsers/simulate.h"

/* The cluster is read every half second, or as often as its size allows. The scheduler is asked only after a while,
 * since most results come sooner. It must be idle twice: between two transitions it seems idle for a moment. */
#define READ_EACH_MS   500
#define HURRY_MS       50 /* for a new HAProxy process, whose drained servers are getting clients */
#define QUERY_AFTER_MS 4000
#define QUERY_EACH_MS  2000
#define QUERY_TIMEOUT  20000
#define UNSEEN_MS      3000 /* in which another host or sudo may take over */
#define RESTS_NEEDED   2
#define ANSWER_MAX     ((size_t)64 << 20)

struct verification {
	struct verify_options options;
	struct timer timer;
	int64_t begun_ms; /* monotonic */
	int64_t advanced_ms; /* when the cluster last made progress; the time limit counts from there */
	int64_t seen_ms; /* when a source could last have decided */
	struct progress progress;
	int64_t asked_ms;
	bool of_pacemaker; /* a condition is about Pacemaker */

	struct arena *arena;
	const char *const *argv; /* of crm_simulate; NULL: it cannot be asked */
	const char *const *text_argv; /* for one before Pacemaker 2.1, which has no XML */
	struct io_job *job; /* crm_simulate runs */
	struct request request;
	struct bytes answer;
	unsigned rests; /* idle answers in a row */
	int64_t asked_wall_ms;
	/* when the query began that found it idle often enough, by both clocks */
	int64_t rested_ms;
	int64_t rested_wall_ms;
	bool can_query;
	const char *host; /* where crm_simulate runs; NULL: here */
	struct io_gate *gate; /* for that host */
	bool wait_reported; /* `waits` was called */
};

bool action_has_data_since(const struct snapshot *snapshot, const struct condition *c,
			   int64_t since_mono_ms, int64_t since_ms)
{
	enum section_kind wanted = condition_is_of_haproxy(c) ? SECTION_HAPROXY : SECTION_PACEMAKER;
	bool found = false;
	/* Any report with keepalived's new process is recent enough. */
	if (c->kind == CONDITION_RENEWED && c->instance == NULL)
		return true;
	if (c->kind == CONDITION_CONSTRAINT || condition_is_setting(c))
		return section_is_since(snapshot->cib, since_mono_ms, since_ms);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != wanted ||
		    (c->instance != NULL && !same_or_any(source->instance, c->instance)))
			continue;
		/* A condition on every HAProxy does not wait for one that is absent or dead. */
		if (wanted == SECTION_HAPROXY && c->instance == NULL &&
		    (!visibility_expects_data(source) || visibility_has_failed(source)))
			continue;
		if (!section_is_since(source->section, since_mono_ms, since_ms))
			return false;
		found = true;
	}
	return found;
}

static bool verify_is_fresh(const struct verification *verification,
			    const struct snapshot *snapshot, const struct condition *c)
{
	const struct verify_options *o = &verification->options;
	return action_has_data_since(snapshot, c, o->since_mono_ms, o->since_ms);
}

bool verify_is_proven(const struct cluster *cluster, const struct condition *c,
		      int64_t since_mono_ms, int64_t since_ms)
{
	/* An evacuation stops the node's own HAProxy, often before it is read again. Its servers get no clients from it either way. */
	if (c->kind == CONDITION_SERVER && c->state != HAP_STATE_UP &&
	    balancers_is_in_standby(cluster, c->instance))
		return true;
	/* Its successor has steps and conditions of its own. */
	if (c->kind == CONDITION_SERVER && balancers_is_passive(cluster, c->instance))
		return true;
	return action_has_data_since(cluster->snapshot, c, since_mono_ms, since_ms) &&
	       condition_judge_result(cluster, c) == TRI_TRUE;
}

static bool verify_holds(const struct verification *verification, const struct cluster *cluster,
			 const struct condition *c)
{
	const struct verify_options *o = &verification->options;
	return verify_is_proven(cluster, c, o->since_mono_ms, o->since_ms);
}

static const char *verify_owed(const struct verification *verification)
{
	const struct verify_options *o = &verification->options;
	return o->owed == NULL ? NULL : o->owed(o->user);
}

static bool verify_all_hold(const struct verification *verification, const struct cluster *cluster)
{
	for (size_t i = 0; i < verification->options.count; i++) {
		if (!verify_holds(verification, cluster, verification->options.conditions[i]))
			return false;
	}
	return verify_owed(verification) == NULL;
}

/* Adds the likeliest reasons: failures since the action, and nodes that are unclean or offline. */
static void verify_add_failures(const struct verification *verification,
				const struct cluster *cluster, struct bytes *why)
{
	const struct pacemaker *p = cluster->pacemaker;
	for (size_t i = 0; p != NULL && i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		if (f->last_change.ms == CLOCK_UNKNOWN ||
		    f->last_change.ms < verification->options.acted_ms / 1000 * 1000)
			continue;
		const char *name = pcmk_failed_name(f);
		bytes_printf(why, "; %s %s failed on %s: %s%s%s", text_or(name, "a resource"),
			     text_or(f->task, "operation"), text_or(f->node, "a node"),
			     pcmk_failure_result(f), text_is_empty(f->exit_reason) ? "" : ", ",
			     text_or(f->exit_reason, ""));
	}
	for (size_t i = 0; p != NULL && i < p->node_count; i++) {
		if (p->nodes[i].unclean == TRI_TRUE)
			bytes_printf(why, "; %s is UNCLEAN", p->nodes[i].name);
		else if (p->nodes[i].online == TRI_FALSE)
			bytes_printf(why, "; %s is offline", p->nodes[i].name);
	}
}

static void verify_end(struct verification *verification, enum verify_verdict verdict)
{
	const struct cluster *cluster = engine_cluster(verification->options.engine);
	const char *owed = verdict == VERIFY_HOLDS ? NULL : verify_owed(verification);
	struct bytes why = { 0 };
	bytes_append_string(&why, text_or(owed, ""));
	for (size_t i = 0; verdict != VERIFY_HOLDS && i < verification->options.count; i++) {
		const struct condition *c = verification->options.conditions[i];
		char wanted[512];
		char found[512];
		if (cluster == NULL || verify_holds(verification, cluster, c))
			continue;
		/* The command and the scheduler often expect the same, which is reported once. */
		const char *text = condition_text(c, wanted, sizeof(wanted));
		const char *known = verify_is_fresh(verification, cluster->snapshot, c)
					    ? condition_found(cluster, c, found, sizeof(found))
					    : "no newer data is available";
		char line[1100];
		snprintf(line, sizeof(line), "expected that %s, but %s", text, known);
		if (strstr(why.data, line) == NULL)
			bytes_join(&why, "; ", "%s", line);
	}
	if (verdict != VERIFY_HOLDS && why.len == 0)
		bytes_append_string(&why, "the cluster has not settled yet");
	if (verdict != VERIFY_HOLDS && cluster != NULL)
		verify_add_failures(verification, cluster, &why);
	char *text = xstrdup(why.data);
	bytes_done(&why);
	/* `done` may free the verification. */
	verification->options.done(verification->options.user, verdict, text);
	free(text);
}

/* Whether the scheduler has an action that it can carry out, other than for a bystander. */
static bool verify_has_work(const struct simulated *simulated, const struct preview *preview)
{
	for (size_t i = 0; i < simulated->action_count; i++) {
		if (!simulated->actions[i].blocked &&
		    !preview_is_bystander(preview, simulated->actions[i].resource))
			return true;
	}
	return false;
}

static void verify_scheduler_done(void *user, const struct outcome *outcome)
{
	struct verification *verification = user;
	struct error err = { "" };
	struct simulated simulated = { 0 };
	verification->job = NULL;
	if (collector_option_refused(outcome) && verification->argv != verification->text_argv) {
		verification->argv = verification->text_argv;
		return;
	}
	struct arena *arena = arena_new();
	bool ok = collector_outcome_check(outcome, 0, &err) &&
		  simulate_parse(text_or(verification->answer.data, ""), verification->answer.len,
				 arena, &simulated, &err);
	if (!ok)
		log_info("could not check with the scheduler whether the cluster has settled: %s",
			 err.text);
	bool rests = ok && simulated.action_count == 0 && simulated.fencing_count == 0;
	/* What is stuck for another reason, or cannot be queried, must not delay every cleanup. */
	if (verification->options.settles)
		rests = !ok || !verify_has_work(&simulated, verification->options.preview);
	verification->rests = rests ? verification->rests + 1 : 0;
	if (verification->rests == RESTS_NEEDED) {
		verification->rested_ms = verification->asked_ms;
		verification->rested_wall_ms = verification->asked_wall_ms;
	}
	arena_free(arena);
}

/* Asks the cluster's scheduler for its remaining actions. */
static void verify_query_scheduler(struct verification *verification)
{
	static const struct io_callbacks callbacks = { .done = verify_scheduler_done };
	struct error err;
	verification->asked_ms = clock_mono_ms();
	verification->asked_wall_ms = clock_wall_ms();
	verification->request = (struct request){
		.kind = REQUEST_COMMAND,
		.effect = EFFECT_READ,
		.argv = verification->argv,
		.host = verification->host,
		.gate = verification->gate,
		.timeout_ms = QUERY_TIMEOUT,
		.max_bytes = ANSWER_MAX,
		.answer = &verification->answer,
	};
	bytes_reset(&verification->answer);
	verification->job = io_start(verification->options.io, &verification->request, &callbacks,
				     verification, &err);
	if (verification->job == NULL)
		log_info("crm_simulate: %s", err.text);
}

/* Returns a resource with an operation that has not ended, on an online node, or NULL. */
static const struct pcmk_resource *verify_find_under_way(const struct cluster *cluster,
							 const char **node)
{
	const struct pacemaker *p = cluster->pacemaker;
	for (size_t i = 0; p != NULL && i < p->resource_count; i++) {
		*node = progress_busy_node(cluster, &p->resources[i]);
		if (*node != NULL)
			return &p->resources[i];
	}
	return NULL;
}

/* Whether the scheduler's input is about to change: an agent is at work, or attrd is holding back
 * what one has set. */
static bool verify_awaits_agents(const struct verification *verification,
				 const struct cluster *cluster)
{
	const struct verify_options *o = &verification->options;
	const struct preview *preview = o->settles ? o->preview : NULL;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (progress_busy_node(cluster, r) != NULL && !preview_is_bystander(preview, r->id))
			return true;
	}
	return preview != NULL &&
	       verification->asked_ms - verification->begun_ms < preview->dampen_ms;
}

/* Whether a node has yet to join or leave as the action expects. That takes up to corosync's token
 * timeout and the election of a DC, and until then the scheduler has nothing to do. */
static bool verify_awaits_membership(const struct verification *verification,
				     const struct cluster *cluster)
{
	for (size_t i = 0; i < verification->options.count; i++) {
		const struct condition *c = verification->options.conditions[i];
		if (c->kind == CONDITION_ONLINE && !verify_holds(verification, cluster, c))
			return true;
		if (c->kind == CONDITION_FENCED &&
		    pacemaker_node_is_online(cluster_pacemaker_node(cluster, c->name)))
			return true;
	}
	return false;
}

/* Whether the scheduler is idle and the status was read since then: an older status may lack the last changes. */
static bool verify_is_at_rest(const struct verification *verification,
			      const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	if (verification->rests < RESTS_NEEDED)
		return false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER &&
		    !section_is_since(source->section, verification->rested_ms,
				      verification->rested_wall_ms))
			return false;
	}
	return true;
}

static bool verify_awaits_haproxy(const struct verify_options *o)
{
	return o->count == 1 && (o->conditions[0]->kind == CONDITION_RENEWED ||
				 o->conditions[0]->kind == CONDITION_ANSWERS);
}

/* Whether the time limit has passed. With `waits`, progress and an operation that is under way extend it. */
static bool verify_is_late(struct verification *verification, const struct cluster *cluster)
{
	const struct verify_options *o = &verification->options;
	char text[512];
	const char *node;
	int64_t now_ms = clock_mono_ms();
	/* The last status of a cluster that has stopped responding would show its operations as under way forever. */
	const struct condition status = { .kind = CONDITION_ON_NODE };
	if (cluster != NULL &&
	    !action_has_data_since(cluster->snapshot, &status, now_ms - o->limit_ms,
				   clock_wall_ms() - o->limit_ms))
		cluster = NULL;
	if (o->waits != NULL && cluster != NULL && verification->of_pacemaker &&
	    progress_look(&verification->progress, cluster))
		verification->advanced_ms = now_ms;
	/* Pacemaker may start HAProxy only after minutes of other work, and the drains depend on it. */
	if (verify_awaits_haproxy(o) && cluster != NULL && cluster->balancer_count > 0 &&
	    verify_find_under_way(cluster, &node) != NULL)
		verification->advanced_ms = now_ms;
	if (now_ms - verification->begun_ms < o->limit_ms)
		return false;
	const struct pcmk_resource *r =
		o->waits == NULL || cluster == NULL ? NULL : verify_find_under_way(cluster, &node);
	if (r != NULL && !verification->wait_reported) {
		snprintf(text, sizeof(text), "still waiting: %s has an operation in progress on %s",
			 r->id, bundle_host(cluster, node));
		verification->wait_reported = true;
		o->waits(o->user, text);
	}
	return r == NULL && now_ms - verification->advanced_ms >= o->limit_ms;
}

/* The source that decides a condition, if it is out of reach; else NULL. */
static const struct snapshot_source *verify_find_unreached(const struct snapshot *snapshot,
							   const struct condition *c)
{
	const enum section_kind kind =
		condition_is_of_haproxy(c) ? SECTION_HAPROXY : SECTION_PACEMAKER;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == kind && same_or_none(source->instance, c->instance) &&
		    visibility_of(source) == VISIBILITY_OUT_OF_REACH)
			return source;
	}
	return NULL;
}

/* Ends a verification whose open conditions have all been out of reach for a while. */
static bool verify_end_if_unseen(struct verification *verification, const struct cluster *cluster)
{
	const struct verify_options *o = &verification->options;
	const struct snapshot_source *source = NULL;
	for (size_t i = 0; i < o->count; i++) {
		if (verify_holds(verification, cluster, o->conditions[i]))
			continue;
		source = verify_find_unreached(cluster->snapshot, o->conditions[i]);
		if (source == NULL)
			break;
	}
	if (source == NULL)
		verification->seen_ms = clock_mono_ms();
	if (source == NULL || clock_mono_ms() - verification->seen_ms < UNSEEN_MS)
		return false;
	struct error why;
	error_set(&why, "%s is unavailable: %s", SOURCE_TITLE(source->name), source->status.reason);
	o->done(o->user, VERIFY_UNSEEN, why.text);
	return true;
}

static void verify_tick(void *data);

static void verify_set_timer(struct verification *verification, int64_t ms)
{
	timer_start(verification->options.io, &verification->timer, ms, verify_tick, verification);
}

static void verify_tick(void *data)
{
	struct verification *verification = data;
	int64_t now = clock_mono_ms();
	const struct cluster *cluster = engine_cluster(verification->options.engine);
	const bool settles = verification->options.settles && verification->can_query;
	const bool holds = cluster != NULL && verify_all_hold(verification, cluster);
	if (holds && !settles) {
		verify_end(verification, VERIFY_HOLDS);
		return;
	}
	if (verification->options.is_outcome && cluster != NULL &&
	    verify_end_if_unseen(verification, cluster))
		return;
	if (verify_is_late(verification, cluster)) {
		verify_end(verification, VERIFY_LATE);
		return;
	}
	/* The scheduler counts operations that have begun as done, so its answer is only valid after they end. */
	if (cluster != NULL && (verify_awaits_agents(verification, cluster) ||
				verify_awaits_membership(verification, cluster)))
		verification->rests = 0;
	if (cluster != NULL && verify_is_at_rest(verification, cluster)) {
		verify_end(verification, holds ? VERIFY_HOLDS : VERIFY_DIFFERENT);
		return;
	}
	bool late = now - verification->begun_ms >= QUERY_AFTER_MS &&
		    now - verification->asked_ms >= QUERY_EACH_MS;
	if (verification->can_query && verification->job == NULL && (late || settles))
		verify_query_scheduler(verification);
	engine_read_again(verification->options.engine);
	const bool hurries = verify_awaits_haproxy(&verification->options);
	verify_set_timer(verification, hurries ? HURRY_MS : READ_EACH_MS);
}

struct verification *verify_new(const struct verify_options *options)
{
	static const char *const argv[] = { "crm_simulate", "--live-check", "--run",
					    "--output-as=xml", NULL };
	static const char *const text_argv[] = { "crm_simulate", "--live-check", "--run", NULL };
	struct verification *verification = xcalloc(1, sizeof(*verification));
	const struct source *source = engine_source(options->engine, SECTION_PACEMAKER, NULL);
	verification->options = *options;
	if (options->settles && options->preview != NULL)
		verification->options.limit_ms += options->preview->dampen_ms;
	verification->arena = arena_new();
	verification->begun_ms = clock_mono_ms();
	verification->advanced_ms = verification->begun_ms;
	verification->seen_ms = verification->begun_ms;
	verification->of_pacemaker = options->settles;
	/* Pacemaker's scheduler knows nothing of HAProxy's sessions and servers. */
	for (size_t i = 0; i < options->count; i++)
		verification->of_pacemaker = verification->of_pacemaker ||
					     !condition_is_of_haproxy(options->conditions[i]);
	verification->can_query =
		verification->of_pacemaker && source != NULL && source_is_live(source);
	verification->host = source == NULL ? NULL : source->host;
	verification->gate = source == NULL ? NULL : source->gate;
	if (verification->can_query) {
		struct arena *arena = verification->arena;
		verification->argv =
			ask_with_rights(source, ask_scheduler(source, argv, arena), arena);
		verification->text_argv =
			ask_with_rights(source, ask_scheduler(source, text_argv, arena), arena);
	}
	engine_refresh(options->engine);
	verify_set_timer(verification, 0);
	return verification;
}

void verify_update(struct verification *verification)
{
	const struct cluster *cluster = engine_cluster(verification->options.engine);
	if (cluster == NULL || verification->options.settles ||
	    !verify_all_hold(verification, cluster))
		return;
	verify_set_timer(verification, 0);
}

void verify_free(struct verification *verification)
{
	if (verification == NULL)
		return;
	timer_stop(&verification->timer);
	io_cancel(verification->job);
	bytes_done(&verification->answer);
	progress_done(&verification->progress);
	arena_free(verification->arena);
	free(verification);
}
