/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules that need the CIB's configuration: nodes without a fencing device, and constraints left
 * over from moves and bans. */

#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/vip_ban.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/cib.h"
#include "model/cib_option.h"
#include "model/fencing.h"

/* The fencing devices, if none of them works. */
struct useless {
	size_t devices;
	size_t failed; /* but still used */
	const char *device; /* one that has failed, else any */
	const char *fault;
	bool disabled; /* all are */
};

/* Whether there are fencing devices, and none works. */
static bool configuration_find_useless(struct rule_context *ctx, struct useless *found)
{
	const char *last = NULL;
	*found = (struct useless){ .disabled = true };
	for (size_t i = 0; i < ctx->pacemaker->resource_count; i++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		const char *fault;
		if (!pcmk_is_leaf(r) || r->id == NULL || !pacemaker_is_fence_device(r))
			continue;
		int8_t works = fencing_device_works(ctx->cluster, i, &fault);
		if (works == TRI_TRUE)
			return false;
		/* The instances of a clone are one device. */
		bool is_new = !same_text(last, r->id);
		found->disabled = found->disabled && pcmk_is_kept_stopped(ctx->pacemaker, i);
		found->devices += is_new;
		found->failed += is_new && works == TRI_UNKNOWN;
		last = r->id;
		if (found->failed == 0 || works == TRI_UNKNOWN) {
			found->device = r->id;
			found->fault = fault;
		}
	}
	return found->devices > 0;
}

static struct statement configuration_describe_useless(struct rule_context *ctx,
						       const struct useless *found)
{
	struct statement statement = { .name = found->device,
				       .state = found->fault,
				       .is_effect = true,
				       .why = "no node can be fenced" };
	if (found->failed == 1) {
		statement.why = "Pacemaker still uses it, but fencing may fail";
	} else if (found->failed > 1) {
		statement.name = rules_text(ctx, "each of the %zu fence devices", found->failed);
		statement.why = "Pacemaker still uses them, but fencing may fail";
	} else if (found->devices > 1 && found->disabled) {
		statement.name = NULL;
		statement.state =
			rules_text(ctx, "all %zu fence devices are disabled", found->devices);
	} else if (found->devices > 1) {
		statement.name = NULL;
		statement.state =
			rules_text(ctx, "none of the %zu fence devices is usable", found->devices);
		statement.then = rules_words(ctx, found->device, " ", found->fault);
	}
	return statement;
}

/* Adds to the problems of lost nodes why nothing can fence them. */
static void configuration_mark_lost_nodes(struct rule_context *ctx, const struct problem *p,
					  const char *why)
{
	const size_t cause = causality_predict(ctx, p);
	for (size_t n = 0; n < ctx->cluster->node_count; n++)
		nodes_mark_unfenceable(ctx, ctx->cluster->nodes[n].name, why, cause);
}

/* Reports that no fencing device works. False: one works, or there is none. */
static bool configuration_none_works(struct rule_context *ctx)
{
	struct useless found;
	if (!configuration_find_useless(ctx, &found))
		return false;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return true;
	p->statement = configuration_describe_useless(ctx, &found);
	p->has_no_effect = true;
	rules_concern(ctx, p, ENTITY_RESOURCE, found.device);
	p->evidence = rules_text(ctx, "pacemaker: %zu stonith resources; %s %s", found.devices,
				 found.device, found.fault);
	p->advice.first = rules_look(ctx, "stonith_admin", "--list-registered");
	if (found.failed == 0)
		configuration_mark_lost_nodes(ctx, p,
					      rules_words(ctx, found.device, " ", found.fault));
	return true;
}

static bool configuration_is_fencing_configured(const struct cib *cib)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		if (cib_is_fencing(&cib->resources[i]))
			return true;
	}
	return false;
}

static struct statement configuration_describe_cover(struct rule_context *ctx,
						     const struct fencing_cover *cover,
						     const char *node)
{
	struct statement statement = { .name = node, .verb = VERB_CANNOT, .state = "be fenced" };
	if (cover->doubtful)
		statement = (struct statement){ .name = rules_words(ctx, "fencing of ", node),
						.verb = VERB_MAY,
						.state = "fail" };
	if (cover->doubtful && cover->by_level && !cover->is_ambiguous) {
		statement.why = rules_words(ctx, "a device in fencing level ", cover->device,
					    " has failed on every eligible node");
	} else if (cover->device != NULL && cover->by_level) {
		statement.why = fencing_level_fault(cover, ctx->arena);
	} else if (cover->device != NULL) {
		statement.why = rules_words(ctx, cover->device, " ", text_or(cover->fault, ""));
	} else if (!cover->doubtful) {
		statement.why = "no fence device covers it";
		statement.whys = "no fence device covers them";
	}
	return statement;
}

static void configuration_check_node(struct rule_context *ctx, const struct fencing *fencing,
				     const char *node)
{
	const struct fencing_cover cover = fencing_cover(fencing, node);
	if (cover.fenceable != TRI_FALSE && !cover.doubtful) {
		sbd_check_node(ctx, fencing, node);
		return;
	}
	struct problem *p = rules_add(ctx, ENTITY_NODE, node);
	if (p == NULL)
		return;
	p->statement = configuration_describe_cover(ctx, &cover, node);
	rules_concern(ctx, p, ENTITY_RESOURCE, cover.device);
	p->evidence = rules_text(ctx, "cib: %zu %s for %s; pacemaker: none %s", cover.devices,
				 fencing->cib->level_count > 0 ? "fence devices or levels"
							       : "fence devices",
				 node, cover.doubtful ? "is known to work" : "is usable");
	p->advice.first = rules_look(ctx, "stonith_admin", "--list", node);
	hops_relate(ctx, p->hop, PART_OF, HOP_CLUSTER, "");
	if (!cover.doubtful)
		nodes_mark_unfenceable(ctx, node, p->statement.why, causality_predict(ctx, p));
}

/* Reports that no fencing device is configured, and nothing else fences. `cib` is NULL for a status text. */
static void configuration_none_configured(struct rule_context *ctx, const struct cib *cib)
{
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	bool watchdog = cib != NULL && fencing_misses_watchdog(cib);
	if (watchdog) {
		p->statement.state = "no node can be fenced";
		p->statement.why = "watchdog fencing is configured, but SBD is not running";
		p->evidence = rules_text(
			ctx, "cib: no stonith resource, %s is set, have-watchdog is not true",
			cib_option_name(ctx->cluster, "fencing-watchdog-timeout"));
	} else {
		p->statement.state = "no fence device is configured";
		p->statement.why = "no node can be fenced";
		p->evidence = cib == NULL
				      ? "pcs: no stonith devices and stonith-enabled is not false"
				      : "pacemaker: stonith_enabled=true; cib: no stonith "
					"resource, no watchdog";
	}
	p->advice.first = rules_look(ctx, "stonith_admin", "--list-registered");
	configuration_mark_lost_nodes(ctx, p, watchdog ? p->statement.why : p->statement.state);
	/* Pacemaker starts nothing before there is a fence device. */
	p->has_no_effect = ctx->cluster->has_fence_device;
}

void rule_not_fenceable(struct rule_context *ctx)
{
	const struct cib *cib = rules_cib(ctx);
	if (ctx->pacemaker == NULL || ctx->pacemaker->node_count == 0 || ctx->starting ||
	    ctx->pacemaker->summary.stonith_enabled != TRI_TRUE ||
	    (cib != NULL && fencing_by_watchdog(cib)) || configuration_none_works(ctx))
		return;
	/* A text shows that fencing is enabled only by the warning of pcs that there is neither a device nor SBD. */
	if (cib == NULL && ctx->pacemaker->is_text)
		configuration_none_configured(ctx, NULL);
	if (cib == NULL)
		return;
	const struct fencing fencing = fencing_find(ctx->cluster, cib, ctx->scratch);
	if (fencing.count == 0 && !configuration_is_fencing_configured(cib))
		configuration_none_configured(ctx, cib);
	/* Guests and bundles are fenced by stopping their container. */
	for (size_t i = 0; fencing.count > 0 && i < ctx->cluster->node_count; i++) {
		const struct pcmk_node *node = ctx->cluster->nodes[i].pcmk;
		if (node != NULL && node->name != NULL &&
		    (node->type == PCMK_NODE_MEMBER || node->type == PCMK_NODE_REMOTE))
			configuration_check_node(ctx, &fencing, node->name);
	}
}

static bool configuration_is_left_over(const char *id)
{
	return text_has_prefix_of("cli-ban-|cli-prefer-", text_or(id, ""));
}

/* The indexes of constraints in the CIB by their IDs and those of their rules, which the status
 * has for a ban with a lifetime. The caller frees the map. */
static struct map configuration_constraint_indexes(const struct cib *cib)
{
	struct map indexes = { 0 };
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		map_add(&indexes, text_or(c->id, ""), i);
		for (size_t k = 0; k < c->rule_count; k++)
			map_add(&indexes, text_or(c->rules[k].id, ""), i);
	}
	return indexes;
}

/* A constraint that ends by itself is only worth knowing; one that has ended has no effect. */
static void configuration_describe_expiry(struct rule_context *ctx, struct problem *p,
					  const struct cib_constraint *c)
{
	if (c == NULL || c->expires.text == NULL)
		return;
	grade_note(p, GRADE_HARMLESS);
	p->statement.why = NULL;
	if (c->expires.ms == CLOCK_UNKNOWN)
		p->statement.then = rules_words(ctx, "it expires at ", c->expires.text);
	else
		p->statement.then = rules_words(
			ctx, c->expires.ms < ctx->now_ms ? "it expired at " : "it expires at ",
			CLOCK_RFC3339(c->expires.ms));
}

/* A move or restart removes its constraint within this time after Pacemaker has finished. */
#define MOVE_END_MS 10000

/* Whether the running transition acts on a constraint's resource, or has yet to move it. */
static bool configuration_is_moving(const struct rule_context *ctx, const struct problem *p)
{
	const size_t first = cluster_resource_first(ctx->cluster, p->about.name);
	if (ctx->work.transition == NULL || first == CLUSTER_NONE)
		return false;
	const size_t end = pcmk_subtree_end(ctx->pacemaker, first);
	bool is_there = false;
	for (size_t i = first; i < end; i++) {
		if (work_unit(&ctx->work, i)->is_involved)
			return true;
		is_there |= pcmk_is_on(ctx->cluster->resources[i].pcmk, p->node);
	}
	/* What depends on it stops first. */
	return text_has_prefix(p->subject, "cli-ban-") ? is_there : !is_there;
}

/* Whether the move or restart that has set a constraint may still be running. The CIB does not say
 * who set it, and pcs and crm_resource remove theirs as holter does. */
static bool configuration_is_in_use(struct rule_context *ctx, const struct problem *p)
{
	if (ctx->history == NULL || !ctx->history->is_continuous) {
		const struct unit_work *unit = work_unfinished(&ctx->work, p->about.name);
		return unit != NULL && unit->is_busy && unit->failure == NULL;
	}
	if (rules_was_reported(ctx, p->id, p->subject) &&
	    !history_was_notice(ctx->history, problem_code_name(p->id), p->subject))
		return false;
	return configuration_is_moving(ctx, p) ||
	       !rules_settles(ctx, rules_words(ctx, p->subject, " idle"), MOVE_END_MS);
}

static void configuration_note_use(struct rule_context *ctx, struct problem *p)
{
	if (problem_has_fact(p, GRADE_HARMLESS) || !configuration_is_in_use(ctx, p))
		return;
	grade_note(p, GRADE_HARMLESS);
	p->statement.why = "a move or ban is in progress";
}

/* crm_resource does not find a node that has gone, nor its constraints. */
static const struct remedy_step *configuration_clear_step(struct rule_context *ctx, const char *id,
							  const char *resource, const char *node)
{
	if (cluster_pacemaker_node(ctx->cluster, node) != NULL)
		return advice_for_resource(ctx->arena, DO_CLEAR, resource, node);
	const char *xml = rules_text(ctx, "<rsc_location id=\"%s\"/>", id);
	return rules_run(ctx, REMEDY_RISK_STOPS, NULL, "cibadmin", "--delete",
			 "--scope=constraints", "--xml-text", xml);
}

/* The state of a banned resource: "it runs on ctl2", "it does not run"; NULL if it has several instances. */
static const char *configuration_placement_text(struct rule_context *ctx, struct problem *p,
						const char *resource)
{
	size_t i = cluster_resource_first(ctx->cluster, resource);
	if (i == CLUSTER_NONE || pacemaker_has_instances(ctx->pacemaker->resources[i].kind))
		return NULL;
	size_t end = pcmk_subtree_end(ctx->pacemaker, i);
	for (size_t leaf = i; leaf < end; leaf++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
		if (!pcmk_is_running(r) || r->node_count != 1)
			continue;
		rules_concern(ctx, p, ENTITY_NODE, r->nodes[0]);
		return rules_words(ctx, "it is running on ", r->nodes[0]);
	}
	return "it is not running";
}

/* A ban may be all that keeps a stale replica from being promoted: the next step is then to fix the replica. */
static void configuration_keep_stale_banned(struct rule_context *ctx, struct problem *p,
					    const struct pcmk_ban *ban)
{
	size_t unit = cluster_resource_first(ctx->cluster, ban->resource);
	for (size_t i = 0; unit != CLUSTER_NONE && i < ctx->cluster->application_count; i++) {
		const struct application *a = &ctx->cluster->applications[i];
		const struct application_node *part =
			a->unit == unit ? application_on(a, ban->node) : NULL;
		if (part == NULL || !part->out_of_sync)
			continue;
		p->statement.then = rules_words(ctx, "keep it until ", ban->node, " is in sync");
		p->advice.first = a->advice.first;
	}
}

static void configuration_keep_vip_banned(struct rule_context *ctx, struct problem *p,
					  const struct pcmk_ban *ban)
{
	if (!vip_ban_protects(ctx->cluster, ban->resource, ban->node))
		return;
	grade_note(p, GRADE_HARMLESS);
	p->statement.then = rules_words(ctx, "keep it until HAProxy works on ", ban->node);
	p->advice.first = NULL;
}

static void configuration_add_ban(struct rule_context *ctx, const struct pcmk_ban *ban,
				  const struct cib_constraint *constraint)
{
	const char *id = constraint == NULL ? ban->id : text_or(constraint->id, ban->id);
	struct problem *p = rules_add_about(
		ctx, id, (struct entity){ .kind = ENTITY_RESOURCE, .name = ban->resource });
	if (p == NULL)
		return;
	p->node = ban->node;
	p->statement = (struct statement){
		.name = ban->resource,
		.verb = VERB_IS,
		.state = ban->promoted_only == TRI_TRUE ? "banned from promotion" : "banned",
		.location = p->node,
		.why = "leftover move or ban constraint",
		.then = configuration_placement_text(ctx, p, ban->resource),
	};
	p->evidence = rules_text(ctx, "pacemaker: ban %s resource=%s node=%s weight=%d", ban->id,
				 ban->resource, ban->node, ban->score);
	p->advice.first = configuration_clear_step(ctx, id, ban->resource, ban->node);
	configuration_keep_stale_banned(ctx, p, ban);
	configuration_keep_vip_banned(ctx, p, ban);
	configuration_describe_expiry(ctx, p, constraint);
	configuration_note_use(ctx, p);
	if (ban->promoted_only != TRI_TRUE)
		hops_attach(ctx, p, hops_get_instance(ctx, ban->resource, ban->node));
}

/* A constraint that the status does not list: it prefers a node, or has ended. */
static void configuration_add_constraint(struct rule_context *ctx, const struct cib_constraint *c)
{
	bool ban = text_has_prefix(c->id, "cli-ban-");
	struct problem *p = rules_add_about(
		ctx, c->id, (struct entity){ .kind = ENTITY_RESOURCE, .name = c->resource });
	if (p == NULL)
		return;
	p->node = c->node;
	p->statement = (struct statement){
		.name = c->resource,
		.verb = VERB_IS,
		.state = ban ? "banned" : "pinned",
		.location = p->node,
		.to_location = !ban,
		.why = ban ? "leftover move or ban constraint" : "leftover move constraint",
	};
	p->evidence = rules_text(ctx, "cib: rsc_location %s rsc=%s node=%s score=%s", c->id,
				 c->resource, c->node, text_or(c->score, "?"));
	p->advice.first = configuration_clear_step(ctx, c->id, c->resource, c->node);
	configuration_describe_expiry(ctx, p, c);
	configuration_note_use(ctx, p);
}

void rule_leftover_constraint(struct rule_context *ctx)
{
	const struct cib *cib = rules_cib(ctx);
	struct map indexes = configuration_constraint_indexes(cib);
	for (size_t i = 0; ctx->pacemaker != NULL && i < ctx->pacemaker->ban_count; i++) {
		const struct pcmk_ban *ban = &ctx->pacemaker->bans[i];
		size_t index = map_get(&indexes, ban->id);
		if (configuration_is_left_over(ban->id) && ban->resource != NULL &&
		    ban->node != NULL)
			configuration_add_ban(ctx, ban,
					      index == MAP_NONE ? NULL : &cib->constraints[index]);
	}
	map_done(&indexes);
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		/* A constraint that is among the bans has been added already, and is not added again. */
		if (c->kind == CIB_LOCATION && configuration_is_left_over(c->id) &&
		    c->resource != NULL && c->node != NULL)
			configuration_add_constraint(ctx, c);
	}
}
