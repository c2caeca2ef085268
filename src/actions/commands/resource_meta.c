/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resolves meta attributes such as target-role across a group, clone or bundle and its members. */

#include "actions/commands/resource_meta.h"

#include "actions/commands/lookup.h"
#include "base/attr.h"
#include "model/pacemaker.h"
#include "model/tri.h"

#define TARGET_ROLE "target-role"

const char *resource_meta_own(const struct cib *cib, const struct cib_resource *r, const char *name)
{
	const struct cib_pair *pair = cib_pair_find(&r->meta, name);
	const struct cib_resource *from = cib_meta_set_on(cib, r, name);
	bool own = from != NULL && (from == r || from->kind == CIB_TEMPLATE);
	return own && !pair->conditional ? pair->value : NULL;
}

const char *resource_meta_of_template(const struct cib *cib, const struct cib_resource *r,
				      const char *name)
{
	const struct cib_resource *template = cib_resource_find(cib, r->template_id);
	return cib_meta(template, name);
}

/* Whether the members of a group wait for each other. */
static bool resource_meta_is_ordered(const struct cib_resource *group)
{
	static const char *const names[] = { "ordered", "collocated" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = cib_value(&group->meta, names[i]);
		if (pacemaker_value_is_off(value))
			return false;
	}
	return true;
}

bool resource_meta_decides(const struct cib *cib, const struct cib_resource *r,
			   const struct cib_resource *whole)
{
	while (r != whole) {
		const struct cib_resource *parent = &cib->resources[r->parent];
		if (parent->kind == CIB_GROUP && r != parent + 1 &&
		    resource_meta_is_ordered(parent))
			return false;
		r = parent;
	}
	return true;
}

const struct cib_resource *resource_meta_next_member(const struct cib *cib,
						     const struct cib_resource *whole,
						     const struct cib_resource *at)
{
	const struct cib_resource *next = at + 1;
	int32_t up = next < cib->resources + cib->resource_count ? next->parent : -1;
	while (up >= 0 && &cib->resources[up] != whole)
		up = cib->resources[up].parent;
	return up < 0 ? NULL : next;
}

/* The last change that a plan, which may be NULL, makes to the target-role of a resource; or NULL. */
static const struct step_change *resource_meta_planned_role(const struct plan *plan, const char *id)
{
	for (size_t i = plan == NULL ? 0 : plan->steps.count; i-- > 0;) {
		const struct step_change *change = &plan_step(plan, i)->change;
		if (step_change_is(change, CHANGE_META, id, TARGET_ROLE))
			return change;
	}
	return NULL;
}

/* The target-role of `whole`, which may be inherited, or the one that a member sets itself. */
static const char *resource_meta_role(const struct cib *cib, const struct cib_resource *r,
				      const struct cib_resource *whole, const struct plan *after)
{
	const struct step_change *change = resource_meta_planned_role(after, r->id);
	if (change != NULL && change->value != NULL)
		return change->value;
	if (change != NULL && r == whole)
		return cib_meta_around(cib, r, TARGET_ROLE);
	if (change != NULL)
		return resource_meta_of_template(cib, r, TARGET_ROLE);
	return r == whole ? cib_value(&r->meta, TARGET_ROLE)
			  : resource_meta_own(cib, r, TARGET_ROLE);
}

bool resource_meta_is_stopped(const struct cluster *cluster, const char *id,
			      const struct plan *after)
{
	const struct cib_resource *whole = lookup_cib(cluster, id);
	for (const struct cib_resource *r = whole; r != NULL;
	     r = resource_meta_next_member(cluster->cib, whole, r)) {
		if (value_role(resource_meta_role(cluster->cib, r, whole, after)) ==
			    PCMK_ROLE_STOPPED &&
		    resource_meta_decides(cluster->cib, r, whole))
			return true;
	}
	return false;
}

bool resource_meta_is_left_alone(const struct cluster *cluster, size_t whole, struct error *why)
{
	if (cluster->pacemaker->summary.maintenance_mode == TRI_TRUE)
		return !error_set(why, "the cluster is in maintenance mode");
	for (size_t i = lookup_first_leaf(cluster, whole); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, whole, i)) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		for (size_t n = 0; n < r->node_count; n++) {
			const struct pcmk_node *node = cluster_pacemaker_node(cluster, r->nodes[n]);
			if (node != NULL && node->maintenance == TRI_TRUE)
				return !error_set(why, "%s is in maintenance", r->nodes[n]);
		}
		if (r->managed == TRI_FALSE)
			return !error_set(why, "%s is not managed", r->id);
	}
	return false;
}
