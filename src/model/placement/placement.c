/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a resource can run on a node, by trying each possible reason against it. */

#include "model/placement/placement.h"

#include "model/placement/question.h"

#define X(reason, find, ...) [reason] = find,
static bool (*const finders[PLACEMENT_REASON_COUNT])(
	const struct question *q, struct placement_verdict *verdict) = { PLACEMENT_REASONS(X) };
#undef X

static struct placement_verdict placement_judge_leaf(const struct question *q,
						     enum placement_reason after)
{
	for (int reason = (int)after + 1; reason < PLACEMENT_REASON_COUNT; reason++) {
		struct placement_verdict verdict = { .reason = (enum placement_reason)reason };
		if (finders[reason](q, &verdict))
			return verdict;
	}
	return (struct placement_verdict){ .reason = PLACEMENT_OPEN };
}

/* Whether a leaf decides where the whole resource runs. One instance stands for a clone. For a bundle, the containers decide: the resource
 * inside, which alone is in the configuration, runs on the nodes that they are. */
static bool placement_is_judged(const struct cluster *cluster, size_t whole, size_t i)
{
	const struct cluster_resource *r = &cluster->resources[i];
	return pcmk_is_leaf(r->pcmk) && (i == whole || r->head == i) &&
	       (cluster->resources[whole].pcmk->kind != PCMK_BUNDLE || r->cib == NULL);
}

/* Whether all of a resource is kept stopped. If only some parts are, these are ignored. */
static bool placement_is_all_stopped(const struct cluster *cluster, size_t whole, size_t end)
{
	for (size_t i = whole; i < end; i++) {
		if (placement_is_judged(cluster, whole, i) &&
		    !pcmk_is_kept_stopped(cluster->pacemaker, i))
			return false;
	}
	return true;
}

static struct placement_verdict placement_judge_whole(struct question *q, size_t whole,
						      enum placement_reason after)
{
	size_t end = pcmk_subtree_end(q->cluster->pacemaker, whole);
	bool stopped = placement_is_all_stopped(q->cluster, whole, end);
	struct placement_verdict first = { .reason = PLACEMENT_OPEN };
	for (size_t i = whole; i < end; i++) {
		if (!placement_is_judged(q->cluster, whole, i) ||
		    (!stopped && pcmk_is_kept_stopped(q->cluster->pacemaker, i)))
			continue;
		q->leaf = i;
		struct placement_verdict verdict = placement_judge_leaf(q, after);
		if (verdict.reason != PLACEMENT_OPEN &&
		    (first.reason == PLACEMENT_OPEN || verdict.reason < first.reason))
			first = verdict;
	}
	return first;
}

struct placement_verdict placement_judge_after(const struct cluster *cluster, size_t resource,
					       size_t node, enum placement_kind kind,
					       enum placement_reason after)
{
	struct question q = { .cluster = cluster,
			      .whole = resource,
			      .leaf = resource,
			      .node = &cluster->nodes[node],
			      .promoted = kind == PLACEMENT_PROMOTED };
	if (q.node->pcmk == NULL)
		return (struct placement_verdict){ .reason = after < PLACEMENT_NO_HOST
								     ? PLACEMENT_NO_HOST
								     : PLACEMENT_OPEN };
	return pcmk_is_leaf(cluster->resources[resource].pcmk)
		       ? placement_judge_leaf(&q, after)
		       : placement_judge_whole(&q, resource, after);
}

struct placement_verdict placement_judge(const struct cluster *cluster, size_t resource,
					 size_t node, enum placement_kind kind)
{
	return placement_judge_after(cluster, resource, node, kind, PLACEMENT_OPEN);
}
