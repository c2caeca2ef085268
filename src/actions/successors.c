/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds steps that keep servers drained when an action makes Pacemaker move or restart HAProxy. */

#include "actions/successors.h"

#include <string.h>

#include "actions/commands/carry_over.h"
#include "actions/sandbox/preview.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/statement.h"
#include "model/visibility.h"

/* The source of a node's HAProxy; NULL if it has none, or several. */
static const struct snapshot_source *successors_find_source(const struct cluster *c,
							    const char *name)
{
	const struct cluster_node *node = cluster_node_find(c, name);
	const struct snapshot_source *found = NULL;
	for (size_t i = 0; node != NULL && i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY || source->instance == NULL ||
		    cluster_source_node(c, source) != (size_t)(node - c->nodes))
			continue;
		if (found != NULL)
			return NULL;
		found = source;
	}
	return found;
}

static const struct snapshot_source *successors_find_seen(const struct cluster *c, const char *node)
{
	const struct snapshot_source *source = successors_find_source(c, node);
	return source != NULL && visibility_of(source) == VISIBILITY_SEEN ? source : NULL;
}

/* The HAProxy whose settings a new one gets: that of its node, else preferably one with a VIP. */
static const struct snapshot_source *successors_find_predecessor(const struct cluster *c,
								 const char *node)
{
	const struct snapshot_source *found = successors_find_seen(c, node);
	bool is_final = found != NULL;
	for (size_t i = 0; !is_final && i < c->balancer_count; i++) {
		const struct pcmk_resource *r = c->resources[c->balancers[i]].pcmk;
		const struct snapshot_source *peer =
			r->node_count == 0 ? NULL : successors_find_seen(c, r->nodes[0]);
		if (peer == NULL)
			continue;
		found = peer;
		for (size_t v = 0; v < c->vip_count; v++)
			is_final |= c->vips[v].node == cluster_source_node(c, peer);
	}
	return found;
}

static void successors_warn(const struct plan *plan, struct preview *preview,
			    const struct cluster *c, const struct snapshot_source *from,
			    const char *why)
{
	const char *const losses[] = {
		carry_over_describe_loss(c, plan, from->instance, preview->arena),
		carry_over_describe_weights(c, from->instance, preview->arena),
	};
	for (size_t i = 0; i < ARRAY_SIZE(losses); i++) {
		if (losses[i] != NULL)
			VEC_PUSH(&preview->warnings, const char *,
				 arena_printf(preview->arena, "%s: %s", losses[i], why));
	}
}

static void successors_add_node(struct plan *plan, struct preview *preview, const struct cluster *c,
				const char *node, const struct names *below_admin)
{
	const struct snapshot_source *from = successors_find_predecessor(c, node);
	const struct snapshot_source *to = successors_find_source(c, node);
	/* A command that renews one HAProxy has its own steps. */
	if (from == NULL || (to != NULL && same_text(to->instance, plan->renews)))
		return;
	if (to == NULL || visibility_of(to) == VISIBILITY_OUT_OF_REACH ||
	    text_is_among(below_admin->items, below_admin->count, from->instance) ||
	    !carry_over_add(c, plan, from, to))
		successors_warn(plan, preview, c, from,
				arena_printf(preview->arena,
					     "holter has no admin socket for the HAProxy on %s",
					     node));
}

/* A move ends by removing its constraint, which is less urgent than a drain. */
static void successors_hurry(struct plan *plan, struct successor_steps *added)
{
	struct step *steps = plan->steps.items;
	if (added->count == 0 || added->first == 0 || plan->ends.count > 0 ||
	    steps[added->first - 1].stay == NULL)
		return;
	struct step last = steps[--added->first];
	memmove(&steps[added->first], &steps[added->first + 1], added->count * sizeof(*steps));
	if (last.settles > 0)
		last.settles += added->count;
	steps[added->first + added->count] = last;
}

struct successor_steps successors_add(struct plan *plan, struct preview *preview,
				      const struct cluster *cluster,
				      const struct names *below_admin)
{
	struct successor_steps added = { .first = plan->steps.count };
	const size_t warning_count = preview->warnings.count;
	if (plan->supposed)
		return added;
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (preview_starts_haproxy(preview, cluster, cluster->nodes[i].name))
			successors_add_node(plan, preview, cluster, cluster->nodes[i].name,
					    below_admin);
	}
	const struct snapshot_source *last = successors_find_predecessor(cluster, NULL);
	if (preview->no_balancer && last != NULL)
		successors_warn(plan, preview, cluster, last, "no HAProxy keeps running");
	added.count = plan->steps.count - added.first;
	added.loses_drains = preview->warnings.count > warning_count;
	successors_hurry(plan, &added);
	return added;
}

void successors_remove(struct plan *plan, struct successor_steps *added)
{
	struct step *steps = plan->steps.items;
	if (added->count == 0)
		return;
	plan->steps.count -= added->count;
	for (size_t i = added->first; i < plan->steps.count; i++) {
		steps[i] = steps[i + added->count];
		if (steps[i].settles > 0)
			steps[i].settles -= added->count;
	}
	added->count = 0;
}
