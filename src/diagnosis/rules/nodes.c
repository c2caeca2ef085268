/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on nodes that are lost or stopped, as Pacemaker sees them, or corosync if Pacemaker was not read. */

#include "base/arena.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/down_resources.h"
#include "diagnosis/rules/guests.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/transition/awaited.h"
#include "diagnosis/wording/impact.h"
#include "model/cib.h"
#include "model/fencing.h"
#include "model/isolation.h"
#include "model/live_incident.h"
#include "model/names.h"
#include "model/network/liveness.h"
#include "model/node_tools.h"
#include "model/opinion.h"
#include "model/placement/recovery.h"
#include "model/statement.h"
#include "model/visibility.h"

static const char *nodes_tri_word(int8_t value)
{
	return value == TRI_UNKNOWN ? "?" : value == TRI_TRUE ? "true" : "false";
}

static const char *nodes_evidence(struct rule_context *ctx, const struct cluster_node *node)
{
	return rules_text(ctx, "pacemaker: %s online=%s unclean=%s expected_up=%s", node->name,
			  nodes_tri_word(node->pcmk->online), nodes_tri_word(node->pcmk->unclean),
			  nodes_tri_word(node->pcmk->expected_up));
}

enum fencing_stage {
	FENCING_OFF = 0, /* a person has to do it */
	FENCING_DUE,
	FENCING_PENDING,
	FENCING_FAILED, /* Pacemaker does not retry */
	FENCING_FAILS, /* Pacemaker retries */
};

static enum fencing_stage nodes_fencing_stage(const struct rule_context *ctx, const char *node)
{
	const struct pacemaker *p = ctx->pacemaker;
	const struct pcmk_fencing *last = pcmk_last_fenced(p, node);
	if (p->summary.stonith_enabled == TRI_FALSE)
		return FENCING_OFF;
	bool pending = false;
	/* The history has the newest first. */
	for (size_t i = 0; i < p->fencing_count && &p->fencing[i] != last; i++) {
		const struct pcmk_fencing *f = &p->fencing[i];
		if (!same_text(f->target, node) || pacemaker_is_unfencing(f))
			continue;
		pending = pending || f->outcome == PCMK_FENCING_PENDING;
		if (f->outcome == PCMK_FENCING_FAILED)
			return pending ? FENCING_FAILS : FENCING_FAILED;
	}
	return pending ? FENCING_PENDING : FENCING_DUE;
}

/* The state of fencing for unclean nodes. `one`: there is only one. */
static const char *nodes_unclean_text(enum fencing_stage stage, bool one)
{
	switch (stage) {
	case FENCING_OFF:
		return one ? "fencing is disabled, so verify manually that it is down"
			   : "fencing is disabled, so verify manually that they are down";
	case FENCING_DUE:
		return one ? "waiting for Pacemaker to fence it"
			   : "waiting for Pacemaker to fence them";
	case FENCING_PENDING: return "fencing in progress";
	case FENCING_FAILED: return "fencing failed, so failover is blocked";
	case FENCING_FAILS: break;
	}
	return "fencing has failed so far";
}

static const struct remedy_step *nodes_start_step(struct rule_context *ctx, const char *node)
{
	return rules_with_tool(ctx, REMEDY_DO(ctx->arena, DO_PACEMAKER_START, node), "systemctl",
			       "start", "pacemaker");
}

static void nodes_offer_confirmation(struct rule_context *ctx, struct problem *p, const char *node,
				     const char *preface)
{
	const char *task = rules_words(ctx, preface, "power off ", node, ", VERIFY that it is off");
	p->advice.then = rules_after(ctx, task, rules_do(ctx, DO_CONFIRM_FENCED, node));
}

/* Pacemaker has given up, and does not retry when the device works again. */
static void nodes_offer_retry(struct rule_context *ctx, struct problem *p, const char *node)
{
	nodes_offer_confirmation(ctx, p, node, "");
	struct remedy_step confirm = *p->advice.then;
	confirm.safer = rules_if(ctx, "once the device works again", rules_do(ctx, DO_FENCE, node));
	p->advice.then = advice_keep(ctx->arena, confirm);
}

/* If no device can fence the node, a person who has seen that it is off can confirm that. Otherwise there is only waiting. */
static void nodes_offer_way_out(struct rule_context *ctx, struct problem *p, const char *node,
				enum fencing_stage stage)
{
	const enum liveness_witness witness = liveness_of(ctx->cluster, node).witness;
	if (stage >= FENCING_FAILED && liveness_is_certain(witness)) {
		p->advice.then = rules_if(
			ctx,
			rules_text(ctx,
				   "%s is still running (%s); power it off, or once fencing works",
				   node, liveness_text(witness)),
			rules_do(ctx, DO_FENCE, node));
		return;
	}
	if (stage == FENCING_FAILED)
		nodes_offer_retry(ctx, p, node);
	else if (stage > FENCING_FAILED)
		nodes_offer_confirmation(ctx, p, node, "if fencing keeps failing, ");
}

/* Whether Pacemaker is at work on a fencing that has not failed, and is not overdue. Until the fencer
 * lists one, only a holter that keeps watching can tell a fresh loss from one that is stuck. */
static bool nodes_is_fencing_on_time(const struct rule_context *ctx, const char *node,
				     enum fencing_stage stage)
{
	const struct history *history = ctx->history;
	const bool is_watched = history != NULL && history->is_continuous;
	if (stage != FENCING_PENDING && !(stage == FENCING_DUE && is_watched))
		return false;
	const int64_t seen_ms =
		history == NULL
			? -1
			: history_seen_ms(history, problem_code_name(PROBLEM_NODE_UNCLEAN), node);
	return seen_ms < 0 || !awaited_is_fencing_overdue(ctx->cluster->cib, ctx->now_ms - seen_ms);
}

/* The failure that gets or got a node fenced, or NULL. The problem then concerns its resource. */
static const struct pcmk_failure *nodes_find_fatal(struct rule_context *ctx, struct problem *p,
						   const struct pcmk_node *node)
{
	const struct pcmk_failure *f = NULL;
	if (node->online == TRI_TRUE)
		f = fencing_find_failure(ctx->cluster, node->name);
	else if (ctx->acks != NULL)
		f = nodes_fatal_failure(&ctx->acks->nodes, ctx->cluster, node->name);
	if (f != NULL)
		rules_concern(ctx, p, ENTITY_RESOURCE, arena_strdup(ctx->arena, f->resource));
	return f;
}

/* An online node is mostly unclean because a resource could not be stopped on it. */
static void nodes_say_unclean(struct rule_context *ctx, struct problem *p,
			      const struct pcmk_node *node)
{
	const struct pcmk_failure *f = nodes_find_fatal(ctx, p, node);
	p->statement.state = node->online == TRI_TRUE ? "UNCLEAN (online)" : "UNCLEAN";
	if (f == NULL)
		return;
	p->statement.state =
		rules_words(ctx, "UNCLEAN because ", f->resource, " ", fencing_failure_text(f));
	p->statement.reason = arena_strdup(ctx->arena, resource_facts_exit_reason(f));
}

/* The lifetime of a request to fence the node, for crm_attribute -l; NULL: no request is known. */
static const char *nodes_condemned_until(const struct rule_context *ctx,
					 const struct cluster_node *node)
{
	if (rules_cib(ctx) == NULL || node->cib == NULL)
		return NULL;
	if (node->cib->is_condemned)
		return "reboot";
	return cib_condemns(cib_value(&node->cib->attributes, "terminate")) ? "forever" : NULL;
}

/* "crm node fence" and other tools request this: the node may be healthy. */
static void nodes_explain_condemned(struct rule_context *ctx, struct problem *p,
				    const struct cluster_node *node, enum fencing_stage stage)
{
	static const char asked[] = "fencing was requested";
	const char *until = nodes_condemned_until(ctx, node);
	if (until == NULL)
		return;
	p->statement.why =
		stage == FENCING_DUE ? asked : rules_words(ctx, asked, "; ", p->statement.why);
	p->statement.whys = NULL;
	p->evidence = rules_words(ctx, p->evidence, "; cib: terminate=true");
	const struct remedy_step *take_back =
		rules_run(ctx, REMEDY_RISK_STOPS, NULL, "crm_attribute", "--delete", "-N",
			  node->name, "-n", "terminate", "-l", until);
	if (take_back == NULL || p->advice.then != NULL)
		return;
	p->advice.then = rules_if(ctx, "to cancel the request", take_back);
}

static struct statement nodes_not_seen(struct rule_context *ctx, struct problem *p,
				       const struct cluster_node *node)
{
	ctx->impact.may_run_unseen = true;
	quorum_concern_here(ctx, p);
	return (struct statement){
		.name = node->name,
		.verb = VERB_IS_NOT,
		.state = rules_words(ctx, "visible from ", quorum_name_here(ctx)),
		.then = "its resources may still be running",
	};
}

static void nodes_describe_unclean(struct rule_context *ctx, struct problem *p,
				   const struct cluster_node *node)
{
	bool away = node->pcmk->online != TRI_TRUE;
	enum fencing_stage stage = nodes_fencing_stage(ctx, node->name);
	p->statement = (struct statement){
		.name = node->name,
		.verb = VERB_IS,
		.why = nodes_unclean_text(stage, true),
		.whys = nodes_unclean_text(stage, false),
	};
	nodes_say_unclean(ctx, p, node->pcmk);
	p->under_way = stage == FENCING_PENDING;
	p->advice.first = rules_look(ctx, "stonith_admin", "--history", node->name, "--verbose");
	if (nodes_is_fencing_on_time(ctx, node->name, stage) &&
	    nodes_condemned_until(ctx, node) == NULL)
		remedy_add(&p->steps, ctx->arena,
			   remedy_wait(GOAL_NODE_FENCED, node->name,
				       rules_text(ctx, "wait until %s is fenced", node->name)));
	if (away) {
		struct names without_primary =
			down_resources_primaries_lost_with(ctx, node, &p->also);
		p->statement.missed = down_resources_of_node(ctx, node, &p->down);
		p->statement.then = impact_unwritable(&without_primary, ctx->arena);
		nodes_offer_way_out(ctx, p, node->name, stage);
	}
	nodes_explain_condemned(ctx, p, node, stage);
}

/* The report of a node that can be reached, but whose corosync does not answer; else NULL. */
static const struct opinion *nodes_find_silent(const struct rule_context *ctx, size_t i)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t k = 0; k < snapshot->opinion_count; k++) {
		const struct snapshot_source *source = &snapshot->opinions[k];
		if (visibility_has_current_data(source) &&
		    source->section->data.opinion->corosync == NULL &&
		    map_get(&ctx->cluster->names, source->name) == i)
			return source->section->data.opinion;
	}
	return NULL;
}

/* Explains why a node that runs corosync does not join. */
static void nodes_explain_isolation(struct rule_context *ctx, struct problem *p,
				    const struct cluster_node *node)
{
	const struct isolation found = isolation_of(ctx->cluster, node);
	const char *why = "has not joined the other nodes";
	if (found.kind == ISOLATION_NONE)
		return;
	if (found.own->member_count > 1)
		why = "in another partition";
	if (found.kind == ISOLATION_KEY)
		why = "probably with another key (/etc/corosync/authkey differs)";
	if (found.kind == ISOLATION_CRYPTO)
		why = rules_text(ctx, "with crypto_cipher/crypto_hash %s/%s instead of %s/%s",
				 found.own->cipher, found.own->hash, found.others->cipher,
				 found.others->hash);
	p->statement.why = rules_words(ctx, "corosync is running there, but ", why);
	p->statement.whys = NULL;
	p->advice = (struct advice){ .first = rules_look_on(ctx, node->name, "corosync-cfgtool",
							    "-s") };
}

/* Explains why corosync is silent on a lost or stopped node, as far as the node itself shows it. */
static void nodes_explain_corosync(struct rule_context *ctx, struct problem *p, size_t i)
{
	const char *node = ctx->cluster->nodes[i].name;
	const struct opinion *opinion = nodes_find_silent(ctx, i);
	if (opinion == NULL || (opinion->conf_error == NULL && !opinion->corosync_hangs))
		return;
	p->statement.whys = NULL;
	if (opinion->conf_error == NULL) {
		static const char hangs[] = "the host responds, but corosync does not";
		p->statement.why = p->statement.why == NULL
					   ? hangs
					   : rules_words(ctx, hangs, "; ", p->statement.why);
		return;
	}
	p->statement.why = rules_words(ctx, "corosync cannot start there: ", opinion->conf_error);
	p->advice.first = rules_look_on(ctx, node, "cat", "-n", "/etc/corosync/corosync.conf");
	p->advice.then = rules_if(ctx, "once the file is fixed", nodes_start_step(ctx, node));
}

static void nodes_add_unclean(struct rule_context *ctx, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
	if (p == NULL)
		return;
	p->evidence = nodes_evidence(ctx, node);
	if (pacemaker_node_is_inner(node->pcmk)) {
		guests_describe_unclean(ctx, p, i);
	} else if (node->pcmk->online != TRI_TRUE && cluster_lacks_quorum(ctx->cluster)) {
		p->statement = nodes_not_seen(ctx, p, node);
		p->advice.first = rules_look_on(ctx, node->name, "crm_mon", "-1");
		nodes_explain_isolation(ctx, p, node);
		hops_relate(ctx, p->hop, NEEDS, HOP_QUORUM, "");
	} else {
		nodes_describe_unclean(ctx, p, node);
		nodes_explain_corosync(ctx, p, i);
		if (isolation_of(ctx->cluster, node).kind != ISOLATION_NONE) {
			p->statement.why =
				rules_words(ctx, "it is running in another corosync partition",
					    arena_prefixed(ctx->scratch, "; ", p->statement.why));
			p->statement.whys = NULL;
		}
		hops_attach(ctx, p, hops_get(ctx, HOP_FENCING, ""));
		hops_attach(ctx, p, hops_get(ctx, HOP_CLUSTER, ""));
	}
}

void nodes_mark_unfenceable(struct rule_context *ctx, const char *node, const char *why,
			    size_t cause)
{
	size_t n = map_get(&ctx->cluster->names, node);
	size_t lost = hops_on_node(ctx, n, ANY_NODE_LOSS);
	if (!rules_has_code(ctx, lost, PROBLEM_NODE_UNCLEAN) ||
	    ctx->cluster->nodes[n].pcmk->online == TRI_TRUE ||
	    pacemaker_node_is_inner(ctx->cluster->nodes[n].pcmk) ||
	    cluster_lacks_quorum(ctx->cluster) || nodes_fencing_stage(ctx, node) != FENCING_DUE)
		return;
	struct problem *p = &ctx->items[lost];
	p->statement.why = rules_words(ctx, "fencing is required, but ", why);
	p->statement.whys = NULL;
	p->steps = (struct remedy){ 0 };
	rules_concern_subject_of(ctx, p, cause);
	if (cause != PROBLEM_NO_CAUSE && ctx->items[cause].advice.first != NULL)
		p->advice.first = ctx->items[cause].advice.first;
	nodes_offer_way_out(ctx, p, node, FENCING_FAILED);
	if (!ctx->cluster->has_fence_device &&
	    !liveness_is_certain(liveness_of(ctx->cluster, node).witness))
		nodes_offer_confirmation(ctx, p, node, "");
}

void rule_node_unclean(struct rule_context *ctx)
{
	if (ctx->starting)
		return;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		if (pacemaker_node_is_unclean(ctx->cluster->nodes[i].pcmk))
			nodes_add_unclean(ctx, i);
	}
}

/* A node that the cluster fenced, or that a person confirmed to be off, counts as lost for one hour after that. After an
 * hour without history it may have returned and been stopped cleanly. */
#define FENCED_AWAY_MS ((int64_t)3600 * 1000)

/* `fencing` may be NULL. */
static bool nodes_is_recent_fencing(const struct rule_context *ctx,
				    const struct pcmk_fencing *fencing, int64_t span_ms)
{
	return fencing != NULL && fencing->completed.ms >= 0 &&
	       ctx->now_ms - fencing->completed.ms < span_ms;
}

static bool nodes_was_lost_lately(const struct rule_context *ctx, const struct cluster_node *node)
{
	const struct pcmk_fencing *f = fencing_find_departure(ctx->cluster, node->name);
	return nodes_is_recent_fencing(ctx, f, FENCED_AWAY_MS) && f->client != NULL &&
	       (text_has_prefix_of("pacemaker-controld|crmd", f->client) ||
		f->outcome == PCMK_FENCING_CONFIRMED);
}

static enum history_left nodes_how_left(const struct rule_context *ctx, const char *node)
{
	return ctx->history == NULL ? HISTORY_UNSEEN : nodes_left(&ctx->history->nodes, node);
}

/* Whether holter has watched a node stop cleanly. */
static bool nodes_was_stopped(const struct rule_context *ctx, const char *node)
{
	const enum history_left left = nodes_how_left(ctx, node);
	return left == HISTORY_STOPPED || left == HISTORY_WITHOUT_PACEMAKER;
}

/* The history misses a node that rejoins and stops between two checks. */
static bool nodes_has_rejoined(const struct rule_context *ctx, const char *node)
{
	return pcmk_last_fenced(ctx->pacemaker, node) != NULL &&
	       fencing_find_departure(ctx->cluster, node) == NULL &&
	       nodes_fencing_stage(ctx, node) < FENCING_PENDING;
}

/* Whether a node that is expected to be down was lost, and did not come back. */
static bool nodes_stays_away(const struct rule_context *ctx, const struct cluster_node *node)
{
	const enum history_left left = nodes_how_left(ctx, node->name);
	if (node->pcmk->expected_up == TRI_TRUE)
		return false;
	if (left == HISTORY_LOST)
		return !nodes_has_rejoined(ctx, node->name);
	return left == HISTORY_UNSEEN && nodes_was_lost_lately(ctx, node);
}

/* A node takes minutes to boot. */
#define BOOT_MS ((int64_t)600 * 1000)

static bool nodes_may_be_booting(const struct rule_context *ctx, const struct cluster_node *node)
{
	const struct pcmk_fencing *fenced = fencing_find_departure(ctx->cluster, node->name);
	return nodes_stays_away(ctx, node) && nodes_is_recent_fencing(ctx, fenced, BOOT_MS) &&
	       fenced->outcome != PCMK_FENCING_CONFIRMED;
}

/* Names the resources that were unmanaged when Pacemaker stopped on the node: they may still run there. NULL: none. */
static const char *nodes_left_alone(struct rule_context *ctx, struct problem *p,
				    const struct cluster_node *node)
{
	size_t first = node->first_placed;
	if (node->pcmk->online != TRI_FALSE || node->instances == 0 ||
	    !ctx->cluster->resources[ctx->cluster->placed[first]].last_known)
		return NULL;
	struct names left = down_resources_of_node(ctx, node, &p->also);
	if (left.count == 0)
		return NULL;
	ctx->impact.may_run_unseen = true;
	return rules_words(ctx, "unknown whether ", statement_list_names(&left, 2, ctx->arena),
			   left.count == 1 ? " is still running there"
					   : " are still running there");
}

void nodes_add_effect(struct rule_context *ctx, struct problem *p, const struct cluster_node *node)
{
	const char *alone = nodes_left_alone(ctx, p, node);
	if (alone != NULL) {
		p->statement.then = alone;
		return;
	}
	struct names moving = { .count = 0 };
	if (!ctx->impact.moving_named)
		moving = down_resources_moving(ctx, &p->down);
	ctx->impact.moving_named = ctx->impact.moving_named || moving.count > 0;
	/* A critical line has no good news. The card's impact has it. */
	const bool may_reassure = p->severity < SEVERITY_CRITICAL && node->instances == 0 &&
				  !rules_has(ctx, PROBLEM_MAINTENANCE_MODE);
	p->statement.missed = moving;
	/* This is true of a clone, too, though it has one instance less. */
	p->statement.then = moving.count > 0 ? "Pacemaker is moving resources to other nodes"
			    : may_reassure && path_impact_do_all_run(ctx->path)
				    ? "resources are running on other nodes"
				    : NULL;
}

/* Whether a lost node was fenced by a device, and has not come back. */
static bool nodes_is_fenced(const struct rule_context *ctx, const struct cluster_node *node)
{
	const struct pcmk_fencing *fenced = fencing_find_departure(ctx->cluster, node->name);
	return nodes_stays_away(ctx, node) &&
	       nodes_fencing_stage(ctx, node->name) != FENCING_PENDING && fenced != NULL &&
	       fenced->outcome != PCMK_FENCING_CONFIRMED;
}

bool nodes_is_past_fencing(const struct rule_context *ctx, const char *node)
{
	return ctx->history != NULL &&
	       live_incidents_has_closed(ctx->history->incidents, node,
					 pcmk_fenced_ms(ctx->pacemaker, node, INT64_MAX));
}

static void nodes_describe_lost(const struct rule_context *ctx, const struct cluster_node *node,
				const struct pcmk_fencing *fenced, struct statement *statement)
{
	statement->verb = VERB_WAS;
	statement->past = !nodes_is_fenced(ctx, node)              ? "lost"
			  : nodes_is_past_fencing(ctx, node->name) ? "still offline"
								   : "fenced";
	if (nodes_fencing_stage(ctx, node->name) == FENCING_PENDING) {
		statement->state = "lost and is being fenced";
		statement->states = "lost and are being fenced";
	} else if (fenced == NULL) {
		statement->state = "lost and is still offline";
		statement->states = "lost and are still offline";
	} else if (fenced->outcome == PCMK_FENCING_CONFIRMED) {
		statement->state = statement->states = "lost and manually confirmed down";
	} else if (node->cib == NULL && nodes_how_left(ctx, node->name) == HISTORY_UNSEEN) {
		/* It may have rejoined in between. */
		statement->state = "fenced recently and is offline";
		statement->states = "fenced recently and are offline";
	} else if (nodes_may_be_booting(ctx, node)) {
		statement->state = "fenced and has not rejoined yet";
		statement->states = "fenced and have not rejoined yet";
	} else {
		statement->state = "fenced and is still offline";
		statement->states = "fenced and are still offline";
	}
}

static bool nodes_went_soon(const struct rule_context *ctx, const struct cluster_node *node)
{
	return ctx->history != NULL && node->pcmk != NULL &&
	       nodes_left_soon(&ctx->history->nodes, node->name);
}

/* Pacemaker expects a node to be down after a clean stop and after a fencing. If the history did not see it leave and there
 * was a fencing, either may be the reason: the fencing may be older than the stop. */
static struct statement nodes_why_offline(const struct rule_context *ctx,
					  const struct cluster_node *node)
{
	const struct pcmk_fencing *fenced = fencing_find_departure(ctx->cluster, node->name);
	struct statement statement = { .name = node->name, .verb = VERB_IS, .state = "offline" };
	if (node->pcmk->expected_up == TRI_TRUE) {
		statement.state = "unexpectedly offline";
	} else if (nodes_stays_away(ctx, node)) {
		nodes_describe_lost(ctx, node, fenced, &statement);
	} else if (node->pcmk->expected_up == TRI_FALSE) {
		bool stopped = nodes_how_left(ctx, node->name) == HISTORY_STOPPED;
		/* A shutdown of the host stops Pacemaker, too. */
		bool is_corosync_up = node->coro != NULL && node->coro->member == TRI_TRUE;
		statement.why = fenced != NULL && !stopped ? "it was fenced or stopped"
				: is_corosync_up           ? "Pacemaker was stopped there"
							   : "the host or Pacemaker was stopped";
		statement.whys = fenced != NULL && !stopped ? "they were fenced or stopped" : NULL;
		if (nodes_went_soon(ctx, node))
			statement.why = "Pacemaker exited soon after it started";
	}
	return statement;
}

/* corosync misses a fenced node only when its token times out. Until then, the node looks like one that runs corosync alone. */
#define TOKEN_MAX_MS ((int64_t)30000)

static bool nodes_was_just_fenced(const struct rule_context *ctx, const struct cluster_node *node)
{
	const struct pcmk_fencing *fenced = fencing_find_departure(ctx->cluster, node->name);
	return nodes_is_recent_fencing(ctx, fenced, TOKEN_MAX_MS);
}

static void nodes_add_without_pacemaker(struct rule_context *ctx, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
	if (p == NULL)
		return;
	grade_note(p, GRADE_UNCONFIRMED);
	p->statement = (struct statement){ .name = node->name,
					   .verb = VERB_IS,
					   .state = "running corosync but not Pacemaker" };
	p->is_departure_known = nodes_was_stopped(ctx, node->name);
	p->evidence = rules_text(ctx, "pacemaker: %s pending=true expected_up=false", node->name);
	p->advice.first = rules_look_on(ctx, node->name, "systemctl", "status", "pacemaker");
}

/* Starts a node that was stopped, and looks for the reason if the node should be up. A node that was just fenced does not
 * answer: the scheduler has logged why it was fenced. */
static const struct remedy_step *nodes_offline_step(struct rule_context *ctx,
						    const struct problem *p,
						    const struct cluster_node *node)
{
	/* Another start would end like the last one. */
	if (problem_has_fact(p, GRADE_PLANNED) && nodes_went_soon(ctx, node))
		return rules_look_on(ctx, node->name, "systemctl", "status", "pacemaker");
	if (node->pcmk == NULL)
		return rules_look_on(ctx, node->name, "systemctl", "status", "corosync",
				     "pacemaker");
	if (problem_has_fact(p, GRADE_PLANNED))
		return nodes_start_step(ctx, node->name);
	if (nodes_fencing_stage(ctx, node->name) == FENCING_PENDING)
		return rules_look(ctx, "stonith_admin", "--history", node->name, "--verbose");
	const char *dc = ctx->pacemaker->summary.dc;
	if (dc != NULL && nodes_may_be_booting(ctx, node)) {
		const struct remedy_step *log = rules_log_step(
			ctx, dc, NULL, rules_text(ctx, "%s.will.be.fenced", node->name));
		return rules_note(ctx, "shows why it was fenced", log);
	}
	return rules_look_on(ctx, node->name, "systemctl", "status", "corosync", "pacemaker");
}

/* Advice for the case that the command does not bring the node back, or NULL. */
static const char *nodes_way_back(struct rule_context *ctx, const struct cluster_node *node,
				  const struct problem *p)
{
	if (node->pcmk == NULL || p->advice.first == NULL ||
	    liveness_is_heard(ctx->cluster, node->name))
		return NULL;
	if (problem_has_fact(p, GRADE_PLANNED))
		return rules_text(ctx, "if %s does not respond, power it on", node->name);
	/* A node that is being fenced again is not starting yet. */
	if (nodes_fencing_stage(ctx, node->name) == FENCING_PENDING ||
	    !nodes_may_be_booting(ctx, node))
		return NULL;
	return rules_text(ctx, "%s may still be booting; if it stays off, power it on", node->name);
}

/* Replaces a step that would start Pacemaker, and the advice to power the node on, if a database there must be rebuilt first. */
static void nodes_offer_rebuild(struct rule_context *ctx, struct problem *p, const char *node)
{
	const struct application *crashed = recovery_blocks_rejoin(ctx->cluster, node);
	const struct remedy_step *job =
		crashed == NULL ? NULL : resource_facts_recovery_step(ctx, crashed->resource, node);
	if (job == NULL)
		return;
	if (advice_does(p->advice.first, DO_PACEMAKER_START)) {
		p->advice.first = job;
		p->advice.then = NULL;
		return;
	}
	p->advice.then = rules_if(ctx, "to rebuild its database and rejoin", job);
}

static void nodes_explain_fencing(struct rule_context *ctx, struct problem *p,
				  const struct pcmk_node *node)
{
	const struct pcmk_failure *f = nodes_find_fatal(ctx, p, node);
	if (f == NULL)
		return;
	p->is_departure_known = true;
	p->statement.why = rules_words(ctx, f->resource, " ", fencing_failure_text(f), " there (",
				       resource_facts_failure_reason(ctx, f), ")");
	p->statement.whys = NULL;
}

static void nodes_explain_leftover(struct rule_context *ctx, struct problem *p,
				   const struct cluster_node *node)
{
	if (!ctx->corosync_now || !isolation_is_leftover(ctx->cluster, node))
		return;
	p->statement.why = "it is in the CIB but not in corosync.conf, probably a leftover entry";
	p->statement.whys =
		"they are in the CIB but not in corosync.conf, probably leftover entries";
	p->advice.first = rules_look(ctx, "corosync-cmapctl", "nodelist");
	p->advice.then = rules_if(ctx, "if it is retired, remove it from the CIB",
				  rules_run(ctx, REMEDY_RISK_STOPS, NULL, "crm_node", "--force",
					    "--remove", node->name));
}

static void nodes_add_offline_member(struct rule_context *ctx, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	struct problem *p = rules_add(ctx, ENTITY_NODE, node->name);
	if (p == NULL)
		return;
	if (node->pcmk == NULL) { /* corosync cannot tell left from lost */
		grade_note(p, GRADE_UNCONFIRMED);
		p->statement = (struct statement){ .kind = "node",
						   .name = node->name,
						   .verb = VERB_IS_NOT,
						   .state = "in the corosync membership" };
		p->evidence =
			rules_text(ctx, "corosync: node %lld is in the nodelist but not a member",
				   (long long)node->coro->id);
	} else {
		bool meant = node->pcmk->expected_up != TRI_TRUE && !nodes_stays_away(ctx, node);
		/* Its stop was planned, but not that it cannot rejoin. */
		if (meant && isolation_of(ctx->cluster, node).kind > ISOLATION_UNEXPLAINED)
			grade_note(p, GRADE_SERVED);
		else if (meant)
			grade_note(p, GRADE_PLANNED);
		if (node->pcmk->expected_up == TRI_TRUE && cluster_lacks_quorum(ctx->cluster)) {
			p->statement = nodes_not_seen(ctx, p, node);
		} else {
			p->statement = nodes_why_offline(ctx, node);
			p->is_departure_known = meant && nodes_was_stopped(ctx, node->name);
			if (!meant)
				nodes_explain_fencing(ctx, p, node->pcmk);
			nodes_add_effect(ctx, p, node);
			if (nodes_is_fenced(ctx, node))
				p->short_title = rules_words(ctx, node->name, " FENCED");
		}
		p->evidence = nodes_evidence(ctx, node);
	}
	p->advice.first = nodes_offline_step(ctx, p, node);
	if (problem_has_fact(p, GRADE_PLANNED) && nodes_went_soon(ctx, node)) {
		p->advice.then =
			rules_if(ctx, "once the cause is fixed", nodes_start_step(ctx, node->name));
	} else {
		p->advice.then = rules_manual_step(ctx, nodes_way_back(ctx, node, p));
	}
	nodes_explain_isolation(ctx, p, node);
	nodes_offer_rebuild(ctx, p, node->name);
	nodes_explain_corosync(ctx, p, i);
	nodes_explain_leftover(ctx, p, node);
}

static void nodes_add_offline_remote(struct rule_context *ctx, size_t i)
{
	const struct cluster_node *node = &ctx->cluster->nodes[i];
	struct problem *p =
		guests_is_missed(ctx, i) ? rules_add(ctx, ENTITY_NODE, node->name) : NULL;
	if (p == NULL)
		return;
	p->evidence = nodes_evidence(ctx, node);
	guests_describe_offline(ctx, p, i);
}

/* Only the path knows of a dead host that is in no cluster. */
static void nodes_check_host(struct rule_context *ctx, size_t i)
{
	if (!path_has_fault(ctx->path, hops_node(ctx, i), FAULT_OFFLINE))
		return;
	struct problem *p = rules_add(ctx, ENTITY_NODE, ctx->cluster->nodes[i].name);
	if (p == NULL)
		return;
	grade_note(p, GRADE_UNCONFIRMED);
	p->statement = (struct statement){
		.kind = "host",
		.name = p->subject,
		.verb = VERB_IS,
		.state = "unreachable",
		.why = "neither ssh nor HAProxy's health checks get a response"
	};
	p->evidence =
		rules_words(ctx, "ssh: ", p->subject, " failed; haproxy: its servers are DOWN");
}

void rule_node_offline(struct rule_context *ctx)
{
	if (ctx->starting)
		return;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (node->pcmk == NULL) {
			if (ctx->pacemaker == NULL && node->coro != NULL &&
			    node->coro->member == TRI_FALSE)
				nodes_add_offline_member(ctx, i);
			else
				nodes_check_host(ctx, i);
		} else if (rules_is_without_pacemaker(ctx, node)) {
			if (nodes_was_just_fenced(ctx, node))
				nodes_add_offline_member(ctx, i);
			else
				nodes_add_without_pacemaker(ctx, i);
		} else if (node->pcmk->online == TRI_FALSE && node->pcmk->unclean != TRI_TRUE &&
			   node->pcmk->pending != TRI_TRUE && node->pcmk->type != PCMK_NODE_PING) {
			if (pacemaker_node_is_inner(node->pcmk) ||
			    node->pcmk->type == PCMK_NODE_REMOTE)
				nodes_add_offline_remote(ctx, i);
			else
				nodes_add_offline_member(ctx, i);
		}
	}
}

/* Corosync reports no addresses of an offline node, so a second server on its host may belong to no node. */
static bool nodes_is_same_host(const struct hap_row *a, const struct hap_row *b)
{
	char hosts[2][NAMES_MAX];
	return address_host(a->texts[HAP_ADDR], hosts[0], sizeof(hosts[0])) &&
	       address_host(b->texts[HAP_ADDR], hosts[1], sizeof(hosts[1])) &&
	       strcmp(hosts[0], hosts[1]) == 0;
}

/* Whether HAProxy has a server on another host for the clients of this one; a backup counts. */
static bool nodes_is_replaceable(const struct cluster *cluster, const struct cluster_proxy *server)
{
	if (server->service == 0)
		return false;
	const struct cluster_service *service = &cluster->services[server->service - 1];
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct cluster_proxy *other = &cluster->proxies[service->first_server + i];
		if (other->node != server->node && !nodes_is_same_host(other->row, server->row) &&
		    hap_gets_clients(other->row) &&
		    !path_impact_is_unchecked_and_gone(cluster, other))
			return true;
	}
	return false;
}

static void nodes_offer_server_maint(struct rule_context *ctx, const struct cluster_node *node,
				     struct problem *p)
{
	const struct cluster_proxy *first = NULL;
	bool has_others = false;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &ctx->cluster->proxies[node->servers[i]];
		if (!path_impact_is_unchecked_and_gone(ctx->cluster, server) ||
		    !nodes_is_replaceable(ctx->cluster, server))
			continue;
		first = first == NULL ? server : first;
		has_others = has_others || (server != first && server->instance == first->instance);
	}
	const struct remedy_step *command =
		first == NULL ? NULL
			      : rules_do(ctx, DO_SERVER_MAINT,
					 proxy_views_server_subject(ctx, first->row));
	if (command == NULL)
		return;
	const char *power = liveness_is_heard(ctx->cluster, node->name)
				    ? ""
				    : rules_words(ctx, ", power ", node->name, " on, or");
	rules_put_first(
		ctx, p, rules_note(ctx, "takes it out of rotation", command),
		rules_words(ctx,
			    has_others ? "repeat for its other servers without a health check; "
				       : "",
			    "if the shutdown was a mistake", power));
}

void nodes_protect_clients(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		struct problem *p = !hops_node_has(ctx, i, ANY_NODE_LOSS)
					    ? NULL
					    : &ctx->items[hops_on_node(ctx, i, ANY_NODE_LOSS)];
		/* Only a checked server that is down shows that the host is off. */
		if (p != NULL && node->servers_mark >= MARK_WARNING &&
		    advice_does(p->advice.first, DO_PACEMAKER_START))
			nodes_offer_server_maint(ctx, node, p);
	}
}
