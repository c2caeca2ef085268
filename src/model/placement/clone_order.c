/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Works out how a mandatory order between two clones affects the instances of the second. */

#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

/* Bounds the search along constraints, which can form cycles. */
#define HARD_CONSTRAINTS_TRIED 200

/* The clone or bundle of a resource, or CLUSTER_NONE. */
static size_t clone_order_find_clone(const struct cluster *c, const char *id)
{
	const size_t named = cluster_resource_first(c, id);
	if (named == CLUSTER_NONE)
		return CLUSTER_NONE;
	const size_t unit = pcmk_unit(c->pacemaker, named);
	const enum pcmk_kind kind = c->pacemaker->resources[unit].kind;
	return pacemaker_has_instances(kind) ? unit : CLUSTER_NONE;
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

/* Whether a repair starts an instance of a clone on a node, by itself or by starting what that needs. */
static bool clone_order_starts_on(const struct cluster *c, size_t clone, const char *node,
				  const struct placement_repair *repair, unsigned *tried)
{
	if (clone == CLUSTER_NONE || ++*tried > HARD_CONSTRAINTS_TRIED ||
	    placement_role(c, clone, node) != PCMK_ROLE_STOPPED ||
	    !clone_order_lacks_instance(c->pacemaker, clone))
		return false;
	const bool is_repaired = repair->unit == CLUSTER_NONE || repair->unit == clone;
	if (placement_ban(c, clone, node, false) != NULL)
		return is_repaired && repair->lifts_bans;
	if (is_repaired)
		return true;
	int32_t up = (int32_t)clone;
	uint32_t next = 0;
	for (const struct hard_constraint *constraint;
	     (constraint = placement_next_hard_constraint(c, &up, &next)) != NULL;) {
		for (size_t i = 0; !constraint->apart && i < constraint->with_count; i++) {
			if (clone_order_starts_on(c, clone_order_find_clone(c, constraint->with[i]),
						  node, repair, tried))
				return true;
		}
	}
	return false;
}

static bool clone_order_gains_instance(const struct cluster *c, size_t clone,
				       const struct placement_repair *repair)
{
	for (size_t i = 0; i < c->node_count; i++) {
		const struct cluster_node *node = &c->nodes[i];
		unsigned tried = 0;
		if (!same_or_any(repair->node, node->name))
			continue;
		if ((repair->opens_node || placement_is_open(c, node->pcmk, clone)) &&
		    clone_order_starts_on(c, clone, node->name, repair, &tried))
			return true;
	}
	return false;
}

/* Whether the later clone waits only for some instances of the first, or for any member of its set. */
static bool clone_order_needs_some(const struct cib_constraint *order,
				   const struct cib_resource *first)
{
	for (size_t i = 0; i < order->set_count; i++) {
		const struct cib_set *set = &order->sets[i];
		if (set->require_all == TRI_FALSE && set->sequential == TRI_FALSE &&
		    text_is_among(set->resources, set->resource_count, first->id))
			return true;
	}
	return order->set_count == 0 && value_int(cib_value(&first->meta, "clone-min"), 0) > 0;
}

bool placement_order_restarts(const struct cib_constraint *order, enum pcmk_role role,
			      const struct cib_resource *first, const struct cib_resource *then)
{
	if (first != NULL && ((first->kind != CIB_CLONE && first->kind != CIB_BUNDLE) ||
			      clone_order_needs_some(order, first)))
		return false;
	return then->kind == CIB_CLONE && !value_true(cib_value(&then->meta, "interleave")) &&
	       role == PCMK_ROLE_STARTED && cib_is_mandatory(order->score) &&
	       order->symmetrical != TRI_FALSE && !order->needs_one;
}

bool placement_is_restarted_by(const struct cluster *c, size_t clone,
			       const struct placement_repair *repair)
{
	const struct pcmk_resource *r = &c->pacemaker->resources[clone];
	const struct cib_resource *cib = c->resources[clone].cib;
	if (r->kind != PCMK_CLONE || r->managed == TRI_FALSE || cib == NULL ||
	    placement_role(c, clone, NULL) == PCMK_ROLE_STOPPED)
		return false;
	int32_t up = (int32_t)clone;
	uint32_t next = 0;
	for (const struct hard_constraint *constraint;
	     (constraint = placement_next_hard_constraint(c, &up, &next)) != NULL;) {
		if (!constraint->order)
			continue;
		for (size_t i = 0; i < constraint->with_count; i++) {
			const size_t first = clone_order_find_clone(c, constraint->with[i]);
			if (first != CLUSTER_NONE &&
			    placement_order_restarts(constraint->constraint, constraint->role,
						     c->resources[first].cib, cib) &&
			    clone_order_gains_instance(c, first, repair))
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
	for (const struct hard_constraint *constraint;
	     (constraint = placement_next_hard_constraint(c, &up, &next)) != NULL;) {
		for (size_t i = 0; constraint->order && i < constraint->with_count; i++) {
			/* A tag in a set can stand for any clone. */
			if (cluster_resource_first(c, constraint->with[i]) == CLUSTER_NONE)
				return false;
			const size_t first = clone_order_find_clone(c, constraint->with[i]);
			if (first != CLUSTER_NONE &&
			    !clone_order_is_paired(c, clone, first, constraint->role))
				return false;
		}
	}
	return true;
}
