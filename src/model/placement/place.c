/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/placement/place.h"

#include "model/placement/question.h"

#define X(reason, find, ...) [reason] = find,
static bool (*const finders[PLACE_REASON_COUNT])(const struct question *q,
						 struct place *place) = { PLACE_REASONS(X) };
#undef X

static struct place place_judge_leaf(const struct question *q, enum place_reason after)
{
	for (int reason = (int)after + 1; reason < PLACE_REASON_COUNT; reason++) {
		struct place place = { .reason = (enum place_reason)reason };
		if (finders[reason](q, &place))
			return place;
	}
	return (struct place){ .reason = PLACE_OPEN };
}

/* Whether a leaf decides where the whole resource runs. One instance stands for a clone. For a bundle, the containers decide: the resource
 * inside, which alone is in the configuration, runs on the nodes that they are. */
static bool place_is_judged(const struct cluster *cluster, size_t whole, size_t i)
{
	const struct cluster_resource *r = &cluster->resources[i];
	return pcmk_is_leaf(r->pcmk) && (i == whole || r->head == i) &&
	       (cluster->resources[whole].pcmk->kind != PCMK_BUNDLE || r->cib == NULL);
}

/* Whether all of a resource is kept stopped. If only some parts are, these are ignored. */
static bool place_is_all_stopped(const struct cluster *cluster, size_t whole, size_t end)
{
	for (size_t i = whole; i < end; i++) {
		if (place_is_judged(cluster, whole, i) &&
		    !pcmk_is_kept_stopped(cluster->pacemaker, i))
			return false;
	}
	return true;
}

static struct place place_judge_whole(struct question *q, size_t whole, enum place_reason after)
{
	size_t end = pcmk_subtree_end(q->cluster->pacemaker, whole);
	bool stopped = place_is_all_stopped(q->cluster, whole, end);
	struct place first = { .reason = PLACE_OPEN };
	for (size_t i = whole; i < end; i++) {
		if (!place_is_judged(q->cluster, whole, i) ||
		    (!stopped && pcmk_is_kept_stopped(q->cluster->pacemaker, i)))
			continue;
		q->leaf = i;
		struct place place = place_judge_leaf(q, after);
		if (place.reason != PLACE_OPEN &&
		    (first.reason == PLACE_OPEN || place.reason < first.reason))
			first = place;
	}
	return first;
}

struct place place_judge_after(const struct cluster *cluster, size_t resource, size_t node,
			       enum place_kind kind, enum place_reason after)
{
	struct question q = { .cluster = cluster,
			      .whole = resource,
			      .leaf = resource,
			      .node = &cluster->nodes[node],
			      .promoted = kind == PLACE_PROMOTED };
	if (q.node->pcmk == NULL)
		return (struct place){ .reason =
					       after < PLACE_NO_HOST ? PLACE_NO_HOST : PLACE_OPEN };
	return pcmk_is_leaf(cluster->resources[resource].pcmk)
		       ? place_judge_leaf(&q, after)
		       : place_judge_whole(&q, resource, after);
}

struct place place_judge(const struct cluster *cluster, size_t resource, size_t node,
			 enum place_kind kind)
{
	return place_judge_after(cluster, resource, node, kind, PLACE_OPEN);
}
