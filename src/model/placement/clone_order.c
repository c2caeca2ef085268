/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a mandatory order between two clones does to the instances of the later one. */

#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/place.h"
#include "model/placement/question.h"

/* The clone or bundle that an order waits for, or CLUSTER_NONE. */
static size_t clone_order_find_first(const struct cluster *c, const struct cluster_tie *tie,
				     size_t index)
{
	const size_t named = cluster_resource_first(c, tie->with[index]);
	if (!tie->order || named == CLUSTER_NONE)
		return CLUSTER_NONE;
	const size_t unit = pcmk_unit(c->pacemaker, named);
	const enum pcmk_kind kind = c->pacemaker->resources[unit].kind;
	return kind == PCMK_CLONE || kind == PCMK_BUNDLE ? unit : CLUSTER_NONE;
}

static bool clone_order_lacks_instance(const struct pacemaker *pacemaker, size_t clone)
{
	for (size_t i = clone, end = pcmk_subtree_end(pacemaker, clone); i < end; i++) {
		const struct pcmk_resource *r = &pacemaker->resources[i];
		if (pcmk_is_leaf(r) && !pcmk_is_running(r) && !pcmk_is_spare(pacemaker, i))
			return true;
	}
	return false;
}

bool placement_restarts_with(const struct cluster *c, size_t clone, size_t first)
{
	const struct cib_resource *cib = c->resources[clone].cib;
	if (c->pacemaker->resources[clone].kind != PCMK_CLONE || cib == NULL ||
	    value_true(cib_value(&cib->meta, "interleave")) ||
	    placement_role(c, clone, NULL) == PCMK_ROLE_STOPPED)
		return false;
	int32_t up = (int32_t)clone;
	uint32_t next = 0;
	for (const struct cluster_tie *tie; (tie = placement_next_tie(c, &up, &next)) != NULL;) {
		for (size_t i = 0; tie->role == PCMK_ROLE_STARTED && i < tie->with_count; i++) {
			const size_t unit = clone_order_find_first(c, tie, i);
			if (unit != CLUSTER_NONE && (first == CLUSTER_NONE || unit == first) &&
			    clone_order_lacks_instance(c->pacemaker, unit))
				return true;
		}
	}
	return false;
}

/* Whether each running instance of `clone` has one of `first` in this role on its node. */
static bool clone_order_is_paired(const struct cluster *c, size_t clone, size_t first,
				  enum pcmk_role role)
{
	for (size_t i = clone, end = pcmk_subtree_end(c->pacemaker, clone); i < end; i++) {
		const struct pcmk_resource *r = &c->pacemaker->resources[i];
		if (pcmk_is_leaf(r) && r->node_count > 0 &&
		    !placement_has_role(c, first, r->nodes[0], role))
			return false;
	}
	return true;
}

bool placement_can_interleave(const struct cluster *c, size_t clone)
{
	/* Its promotion has orders of its own. */
	if (c->pacemaker->resources[clone].promotable == TRI_TRUE)
		return false;
	int32_t up = (int32_t)clone;
	uint32_t next = 0;
	for (const struct cluster_tie *tie; (tie = placement_next_tie(c, &up, &next)) != NULL;) {
		for (size_t i = 0; i < tie->with_count; i++) {
			const size_t first = clone_order_find_first(c, tie, i);
			if (first != CLUSTER_NONE &&
			    !clone_order_is_paired(c, clone, first, tie->role))
				return false;
		}
	}
	return true;
}
