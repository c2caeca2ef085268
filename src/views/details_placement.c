/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the top of a resource's details page: why it runs where it does, or not at all, and what a
 * move would cost. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/listing/selection.h"
#include "diagnosis/wording/sentence.h"
#include "model/bundle.h"
#include "model/placement/placement.h"
#include "model/placement/preference.h"
#include "model/tri.h"
#include "report/tables/words.h"
#include "views/details_page.h"

#define NAMED   3 /* nodes in a list */
#define REASONS 3

/* The nodes, by what they can do for a resource. */
struct candidates {
	struct names running;
	struct names open; /* it does not run there, but could */
	struct statement *barred; /* why each of the others cannot run it */
	size_t barred_count;
	struct placement_verdict first; /* the reason of barred[0] */
	const char *partner; /* a resource that it must run with, and that some nodes lack */
	bool is_unanimous; /* all barred nodes have the same kind of reason */
};

static void details_placement_bar(struct details *d, struct candidates *all, const char *node,
				  const struct placement_verdict *reason)
{
	char state[SCRATCH_SIZE];
	if (all->barred_count == 0)
		all->first = *reason;
	all->is_unanimous &= reason->reason == all->first.reason;
	if (reason->reason == PLACEMENT_FOLLOWS)
		all->partner = reason->what;
	all->barred[all->barred_count++] = (struct statement){
		.name = node,
		.verb = placement_verb(reason),
		.state = arena_strdup(d->arena, placement_state(reason, state, sizeof(state))),
	};
}

/* `skips_delays`: a node that only has to wait for fencing or unfencing is open. */
static struct candidates details_placement_sort_nodes(struct details *d, size_t index,
						      bool skips_delays)
{
	const struct cluster *cluster = d->cluster;
	const size_t end = resource_end(cluster, index);
	bool *is_on = arena_array(d->arena, cluster->node_count, sizeof(*is_on));
	const char **running = arena_array(d->arena, cluster->node_count, sizeof(*running));
	const char **open = arena_array(d->arena, cluster->node_count, sizeof(*open));
	struct candidates all = {
		.running.items = running,
		.open.items = open,
		.barred = arena_array(d->arena, cluster->node_count, sizeof(*all.barred)),
		.is_unanimous = true,
	};
	for (size_t i = index; i < end; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		for (uint32_t k = 0; !r->last_known && k < r->pcmk->node_count; k++) {
			const size_t node = map_get(&cluster->names, r->pcmk->nodes[k]);
			if (node != MAP_NONE && pcmk_is_leaf(r->pcmk))
				is_on[node] = true;
		}
	}
	for (size_t n = 0; n < cluster->node_count; n++) {
		const char *node = cluster->nodes[n].name;
		if (bundle_is_guest(&cluster->nodes[n]))
			continue;
		if (is_on[n]) {
			running[all.running.count++] = node;
			continue;
		}
		const struct placement_verdict reason =
			placement_judge(cluster, index, n, PLACEMENT_RUNNING);
		const bool is_delay = reason.reason == PLACEMENT_FENCING ||
				      reason.reason == PLACEMENT_NOT_UNFENCED;
		if (reason.reason == PLACEMENT_OPEN || (skips_delays && is_delay))
			open[all.open.count++] = node;
		else if (reason.reason != PLACEMENT_NO_HOST)
			details_placement_bar(d, &all, node, &reason);
	}
	return all;
}

static const char *details_placement_barred(struct details *d, const struct candidates *all)
{
	return sentence_join(all->barred, all->barred_count, REASONS, d->arena);
}

static const char *details_placement_stopped(struct details *d, const struct candidates *all)
{
	if (all->open.count > 0)
		return arena_printf(
			d->arena, "Unknown: holter found nothing that keeps it off %s; see Scores.",
			statement_list_names(&all->open, NAMED, d->arena));
	if (all->barred_count == 0)
		return "No node can run this kind of resource.";
	switch (all->is_unanimous ? all->first.reason : PLACEMENT_OPEN) {
	case PLACEMENT_TARGET_ROLE: return "It is disabled (target-role=Stopped).";
	case PLACEMENT_UNMANAGED: return "It is unmanaged, so Pacemaker does not start it.";
	case PLACEMENT_STOP_ALL: return "The cluster property stop-all-resources is set.";
	case PLACEMENT_NO_QUORUM: return "The cluster has no quorum.";
	case PLACEMENT_WAITS:
		return arena_printf(d->arena, "It is waiting for %s to start.", all->first.what);
	default:
		return arena_printf(d->arena, "No node can run it: %s.",
				    details_placement_barred(d, all));
	}
}

/* A group goes where the constraints of its members draw it, too. */
static struct preference details_placement_preference(const struct cluster *cluster, size_t unit,
						      const char *node)
{
	const struct preference own = placement_preference(cluster, unit, node);
	const size_t end = resource_end(cluster, unit);
	struct preference sum = own;
	for (size_t i = unit + 1; i < end; i++) {
		const struct preference member = placement_preference(cluster, i, node);
		sum.score += member.score - own.score;
		sum.constraint = text_or(sum.constraint, member.constraint);
		sum.uncounted = text_or(sum.uncounted, member.uncounted);
	}
	sum.score = MIN(sum.score, PCMK_INFINITY);
	return sum;
}

/* The sum for the running members; negative if it is, or if a rule decides it. */
static int64_t details_placement_stickiness(const struct cluster *cluster, size_t unit)
{
	const size_t end = resource_end(cluster, unit);
	int64_t sum = 0;
	for (size_t i = unit; i < end; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		if (!pcmk_is_leaf(r->pcmk) || !pcmk_is_running(r->pcmk) || r->cib == NULL)
			continue;
		const struct cib_pair *pair = cib_pair_find(&r->cib->meta, "resource-stickiness");
		if (pair != NULL && pair->conditional)
			return -1;
		sum += pair == NULL ? 0 : value_score(pair->value);
	}
	return MIN(sum, PCMK_INFINITY);
}

static const char *details_placement_prefers(struct details *d, const struct preference *preference,
					     const char *node)
{
	char score[32];
	return arena_printf(d->arena, "%s prefers %s (score %s)", preference->constraint, node,
			    details_score((int32_t)preference->score, score, sizeof(score)));
}

/* What the scheduler adds to location scores and stickiness, as a sentence; or NULL. `uncounted`
 * is as in struct preference. */
static const char *details_placement_other_factor(struct details *d, size_t unit,
						  const char *uncounted)
{
	const char *colocation = placement_find_influence(d->cluster, unit);
	const char *health = cib_value(&d->cluster->cib->properties, "node-health-strategy");
	if (colocation != NULL || uncounted != NULL)
		return arena_printf(d->arena, "%s %s affects its placement",
				    colocation != NULL ? "Colocation" : "Constraint",
				    text_or(colocation, uncounted));
	for (size_t i = unit; i < resource_end(d->cluster, unit); i++) {
		const struct cib_resource *r = d->cluster->resources[i].cib;
		if (r == NULL || cib_pair_find(&r->meta, "container") != NULL ||
		    cib_pair_find(&r->meta, "remote-node") != NULL)
			return "A guest node or container affects its placement";
	}
	for (size_t i = 0; i < d->cluster->cib->constraint_count; i++) {
		const struct cib_constraint *c = &d->cluster->cib->constraints[i];
		if (c->pattern != NULL &&
		    selection_matches(c->pattern, d->cluster->resources[unit].pcmk->id))
			return arena_printf(d->arena, "Constraint %s %s its placement", c->id,
					    text_is_costly_pattern(c->pattern) ? "may affect"
									       : "affects");
	}
	return text_is_choice("progressive|custom", health) ? "Node health affects its placement"
							    : NULL;
}

/* Why a primitive or group is on its node, and not on one of the open ones. */
static const char *details_placement_choice(struct details *d, size_t unit,
					    const struct candidates *all)
{
	const char *node = all->running.items[0];
	const struct preference here = details_placement_preference(d->cluster, unit, node);
	const int64_t stickiness = details_placement_stickiness(d->cluster, unit);
	const char *uncounted = here.uncounted;
	struct preference best = { .score = 0 };
	const char *rival = NULL;
	char score[32];
	for (size_t i = 0; i < all->open.count; i++) {
		const struct preference there =
			details_placement_preference(d->cluster, unit, all->open.items[i]);
		uncounted = text_or(uncounted, there.uncounted);
		if (there.score > best.score) {
			best = there;
			rival = all->open.items[i];
		}
	}
	const char *other = details_placement_other_factor(d, unit, uncounted);
	if (other == NULL && stickiness < 0)
		other = "Its stickiness is negative or set by a rule";
	if (here.score > best.score)
		return arena_printf(
			d->arena, "Constraint %s.%s", details_placement_prefers(d, &here, node),
			other == NULL ? "" : arena_printf(d->arena, " %s; see Scores.", other));
	if (other != NULL)
		return arena_printf(d->arena, "%s; see Scores.", other);
	details_score((int32_t)stickiness, score, sizeof(score));
	if (best.score > here.score + stickiness)
		return arena_printf(d->arena, "Unknown, since constraint %s; see Scores.",
				    details_placement_prefers(d, &best, rival));
	if (best.score > here.score)
		return arena_printf(d->arena,
				    "Stickiness (%s) keeps it on %s, although constraint %s.",
				    score, node, details_placement_prefers(d, &best, rival));
	if (stickiness > 0)
		return arena_printf(d->arena, "Stickiness (%s) keeps it on %s.", score, node);
	return arena_printf(
		d->arena,
		"It has no stickiness, and %s ties with %s, so Pacemaker decides by load.", node,
		text_or(rival, all->open.items[0]));
}

/* Why Pacemaker takes a resource off the node that it runs on; NULL if it can stay. */
static const char *details_placement_eviction(struct details *d, size_t unit, const char *node)
{
	static const bool evicts[PLACEMENT_REASON_COUNT] = {
		[PLACEMENT_STOP_ALL] = true,  [PLACEMENT_NO_TICKET] = true,
		[PLACEMENT_BANNED] = true,    [PLACEMENT_NOT_LET] = true,
		[PLACEMENT_FAILED] = true,    [PLACEMENT_APART] = true,
		[PLACEMENT_FOLLOWS] = true,   [PLACEMENT_SHUTDOWN] = true,
		[PLACEMENT_STANDBY] = true,   [PLACEMENT_STANDBY_ON_FAIL] = true,
		[PLACEMENT_UNHEALTHY] = true,
	};
	char text[SCRATCH_SIZE];
	const size_t n = map_get(&d->cluster->names, node);
	const struct placement_verdict verdict =
		placement_judge(d->cluster, unit, n, PLACEMENT_RUNNING);
	if (verdict.reason == PLACEMENT_TARGET_ROLE)
		return "It is still running, but is disabled (target-role=Stopped).";
	if (!evicts[verdict.reason])
		return NULL;
	return arena_printf(d->arena, "It is still running here, although %s %s.", node,
			    placement_describe(&verdict, text, sizeof(text)));
}

static const char *details_placement_single(struct details *d, size_t unit,
					    const struct candidates *all)
{
	const char *node = all->running.items[0];
	const char *eviction = details_placement_eviction(d, unit, node);
	if (eviction != NULL)
		return eviction;
	if (all->open.count > 0)
		return d->cluster->cib == NULL ? "Unknown: the CIB is unavailable."
					       : details_placement_choice(d, unit, all);
	if (all->barred_count == 0)
		return "There is no other node for it.";
	if (all->partner == NULL)
		return arena_printf(d->arena, "No other node can run it: %s.",
				    details_placement_barred(d, all));
	const size_t partner = cluster_resource_first(d->cluster, all->partner);
	return arena_printf(
		d->arena, "It must run with %s, which is %son %s.", all->partner,
		placement_role(d->cluster, partner, node) == PCMK_ROLE_PROMOTED ? "promoted " : "",
		node);
}

static void details_placement_add_clone(struct details *d, size_t unit,
					const struct candidates *all)
{
	const struct cluster *cluster = d->cluster;
	const char *nodes = statement_list_names(&all->running, NAMED, d->arena);
	const struct resource_sum sum = resource_sum(cluster, unit);
	if (all->open.count == 0)
		details_rowf(d, "why here", ROLE_TEXT, "It runs on every node that can run it: %s.",
			     nodes);
	else if (sum.stopped == 0)
		details_rowf(
			d, "why here", ROLE_TEXT,
			"It has fewer instances than eligible nodes, and runs on %s; see Scores.",
			nodes);
	else
		details_rowf(d, "why here", ROLE_TEXT,
			     "It runs on %s. holter found nothing that keeps it off %s.", nodes,
			     statement_list_names(&all->open, NAMED, d->arena));
	if (all->barred_count > 0)
		details_rowf(d, "", ROLE_TEXT, "%s.", details_placement_barred(d, all));
	if (!cluster_is_promotable(cluster, unit))
		return;
	const size_t end = resource_end(cluster, unit);
	const char **items = arena_array(d->arena, end - unit, sizeof(*items));
	struct names promoted = { items, 0 };
	for (size_t i = unit; i < end; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		if (r->pcmk->role != PCMK_ROLE_PROMOTED || r->pcmk->node_count == 0 ||
		    r->last_known || r->on_unclean)
			continue;
		const char *host =
			text_or(bundle_host(cluster, r->pcmk->nodes[0]), r->pcmk->nodes[0]);
		if (!text_is_among(items, promoted.count, host))
			items[promoted.count++] = host;
	}
	if (promoted.count == 0)
		details_row(d, "", ROLE_WARNING, "No instance is known to be promoted.");
	else if (promoted.count == all->running.count)
		details_row(d, "", ROLE_TEXT, "Every running instance is promoted.");
	else
		details_rowf(d, "", ROLE_TEXT, "Its promotion score was highest on %s.",
			     statement_list_names(&promoted, NAMED, d->arena));
}

static void details_placement_add_cost(struct details *d, size_t index, size_t unit,
				       const struct candidates *all)
{
	const struct pcmk_resource *whole = d->cluster->resources[unit].pcmk;
	const struct pcmk_resource *r = d->cluster->resources[index].pcmk;
	const size_t promoted = resource_sum(d->cluster, unit).units_promoted;
	const bool is_promotable = cluster_is_promotable(d->cluster, unit);
	if (whole->kind <= PCMK_GROUP || (is_promotable ? promoted : all->running.count) == 1)
		details_answer_dry_run(d, "if it moves", DRY_RUN_MOVE, whole->id, NULL);
	else if (!is_promotable && r->node_count == 1)
		details_answer_dry_run(d, "if banned here", DRY_RUN_BAN, whole->id,
				       text_or(bundle_host(d->cluster, r->nodes[0]), r->nodes[0]));
	else if (!is_promotable || promoted > 1)
		details_row(d, "if it moves", ROLE_TEXT,
			    "It cannot move as a whole, since it is active on several nodes.");
}

static void details_placement_add_targets(struct details *d, const struct cib_resource *device)
{
	const char **items = arena_array(d->arena, d->cluster->node_count, sizeof(*items));
	struct names targets = { items, 0 };
	bool is_dynamic = false;
	for (size_t i = 0; i < d->cluster->node_count; i++) {
		const struct cluster_node *node = &d->cluster->nodes[i];
		const int8_t can =
			bundle_is_guest(node) ? TRI_FALSE : cib_can_fence(device, node->name);
		is_dynamic |= can == TRI_UNKNOWN;
		if (can == TRI_TRUE)
			items[targets.count++] = node->name;
	}
	if (targets.count > 0)
		details_rowf(d, "fences", ROLE_TEXT, "It is configured to fence %s.",
			     statement_list_names(&targets, NAMED, d->arena));
	else
		details_row(d, "fences", ROLE_TEXT,
			    is_dynamic ? "Only the device knows which nodes it can fence."
				       : "It is configured to fence none of the nodes.");
}

/* Answers for a resource that is not simply running. False if it is. */
static bool details_placement_add_inactive(struct details *d, size_t index, size_t unit)
{
	const struct cluster *cluster = d->cluster;
	const struct resource_sum sum = resource_sum(cluster, index);
	char nodes[SCRATCH_SIZE];
	resource_nodes(cluster, index, nodes, sizeof(nodes));
	if (sum.leaves > 0 && sum.orphaned == sum.leaves) {
		details_row(d, "state", ROLE_TEXT, "It was removed from the configuration.");
	} else if (sum.unclean > 0 && sum.unclean + sum.stopped >= sum.leaves) {
		details_row(d, "state", ROLE_TEXT,
			    "Unknown: it last ran on an UNCLEAN node, and cannot start elsewhere "
			    "until that is fenced.");
	} else if (sum.failed > 0 &&
		   (index != unit || cluster->resources[unit].pcmk->kind <= PCMK_GROUP)) {
		details_rowf(d, "state", ROLE_TEXT, "It has failed%s%s%s.",
			     nodes[0] == '\0' ? "" : " on ", nodes,
			     sum.blocked > 0 ? ", and is blocked until that is cleaned up" : "");
	} else if (sum.stopped == sum.leaves) {
		const bool is_cloned = cluster->resources[unit].pcmk->kind > PCMK_GROUP;
		const struct candidates all =
			details_placement_sort_nodes(d, is_cloned ? unit : index, false);
		if (all.running.count > 0 && all.open.count + all.barred_count == 0)
			details_row(d, "why stopped", ROLE_TEXT,
				    "Every node already has an instance.");
		else if (all.running.count > 0 && all.open.count == 0)
			details_rowf(d, "why stopped", ROLE_TEXT, "No node is left for it: %s.",
				     details_placement_barred(d, &all));
		else
			details_row(d, "why stopped", ROLE_TEXT,
				    details_placement_stopped(d, &all));
	} else {
		return false;
	}
	return true;
}

static void details_placement_add_running(struct details *d, size_t index, size_t unit)
{
	const struct pcmk_resource *whole = d->cluster->resources[unit].pcmk;
	const struct candidates all =
		details_placement_sort_nodes(d, unit, whole->kind <= PCMK_GROUP);
	const struct resource_sum sum = resource_sum(d->cluster, unit);
	if (all.running.count == 0) {
		details_row(d, "state", ROLE_TEXT,
			    "Unknown: Pacemaker is not running on its node.");
		return;
	}
	if (whole->kind <= PCMK_GROUP && all.running.count > 1) {
		details_rowf(d, "state", ROLE_WARNING,
			     "It is active on %s, but belongs on one node.",
			     statement_list_names(&all.running, NAMED, d->arena));
		return;
	}
	/* The instances of a clone are independent, and the members of a group are not. */
	const struct resource_sum own =
		whole->kind > PCMK_GROUP ? resource_sum(d->cluster, index) : sum;
	if (own.unmanaged > 0 && (whole->kind <= PCMK_GROUP || own.unmanaged == own.leaves)) {
		details_rowf(d, "why here", ROLE_TEXT, "%s %s, so Pacemaker leaves it where it is.",
			     own.unmanaged == own.leaves
				     ? "It is"
				     : arena_printf(d->arena, "Part of %s is", whole->id),
			     own.blocked > 0 ? "blocked" : "unmanaged");
		details_row(d, "if it moves", ROLE_TEXT,
			    own.blocked > 0 ? "It cannot move until its failure is cleaned up."
					    : "It cannot move until it is managed again.");
		return;
	}
	if (cluster_lacks_quorum(d->cluster)) {
		details_row(
			d, "why here", ROLE_TEXT,
			"The cluster has no quorum, so no-quorum-policy decides whether it stays.");
		return;
	}
	const bool is_member = whole->kind == PCMK_GROUP && index != unit;
	if (is_member)
		details_rowf(d, "why here", ROLE_TEXT, "It runs and moves with its group, %s.",
			     whole->id);
	if (whole->kind > PCMK_GROUP)
		details_placement_add_clone(d, unit, &all);
	else
		details_row(d, is_member ? "" : "why here", ROLE_TEXT,
			    details_placement_single(d, unit, &all));
	details_placement_add_cost(d, index, unit, &all);
}

void details_placement_answers(struct details *d, size_t index)
{
	const struct cluster_resource *r = &d->cluster->resources[index];
	const size_t unit = pacemaker_top(d->cluster->pacemaker, index);
	if (!details_answer_begin(d))
		return;
	if (cib_is_fencing(r->cib))
		details_placement_add_targets(d, r->cib);
	if (!details_placement_add_inactive(d, index, unit))
		details_placement_add_running(d, index, unit);
}
