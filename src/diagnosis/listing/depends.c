/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds a resource's dependency tree from orders, colocations and groups. */

#include "diagnosis/listing/depends.h"

#include "base/arena.h"
#include "base/vec.h"

/* A constraint pair, seen from the resource at one of its ends. */
struct edge {
	const struct constraint_pair *pair;
	uint32_t near;
	uint32_t far;
	struct edge *next; /* of the same outermost resource */
	bool is_listed;
};

struct walk {
	const struct cib *cib;
	enum depends_direction direction;
	struct arena *arena;
	struct edge **edges; /* by the outermost resource around `near` */
	bool *is_listed; /* by resource */
	size_t *child_of; /* by resource: its index among the children that are being collected, plus 1 */
	struct vec tree; /* struct dependency */
};

struct child {
	struct dependency item;
	struct vec pairs; /* struct constraint_pair */
	bool is_new; /* it is nowhere else in the tree */
};

static void depends_index(struct walk *w, enum cib_constraint_kind kind)
{
	const struct constraint_pairs pairs = constraint_pair_expand(w->cib, kind, w->arena);
	const struct cib_resource *all = w->cib->resources;
	struct edge *edges = arena_array(w->arena, pairs.count, sizeof(*edges));
	/* `first` is the dependent resource of a colocation, `then` that of an order. */
	bool from_first = (kind == CIB_COLOCATION) == (w->direction == DEPENDS_ON);
	for (size_t i = pairs.count; i-- > 0;) {
		const struct constraint_pair *pair = &pairs.items[i];
		struct edge *edge = &edges[i];
		edge->pair = pair;
		edge->near = from_first ? pair->first : pair->then;
		edge->far = from_first ? pair->then : pair->first;
		struct edge **head = &w->edges[cib_top(w->cib, &all[edge->near]) - all];
		edge->next = *head;
		*head = edge;
	}
}

/* The child for a resource, which is added if it is missing. Valid until the next call. */
static struct child *depends_child(struct walk *w, struct vec *children, size_t resource)
{
	if (w->child_of[resource] == 0) {
		VEC_ADD(children, struct child, .item.resource = &w->cib->resources[resource],
			.is_new = !w->is_listed[resource]);
		w->child_of[resource] = children->count;
		w->is_listed[resource] = true;
	}
	return &((struct child *)children->items)[w->child_of[resource] - 1];
}

/* A member of a group depends on all before it. */
static void depends_add_members(struct walk *w, const struct cib_resource *r, struct vec *children)
{
	const struct cib *cib = w->cib;
	const struct cib_resource *group = cib_parent(cib, r);
	if (group == NULL || group->kind != CIB_GROUP ||
	    (value_tri(cib_own_value(&group->meta, "ordered")) == TRI_FALSE &&
	     value_tri(cib_value(&group->meta, "collocated")) == TRI_FALSE))
		return;
	ptrdiff_t step = w->direction == DEPENDS_ON ? -1 : 1;
	for (ptrdiff_t at = r - cib->resources + step;
	     at < (ptrdiff_t)cib->resource_count && cib->resources[at].parent == r->parent &&
	     !w->is_listed[at];
	     at += step)
		depends_child(w, children, (size_t)at)->item.group = group;
}

/* The constraints of a group, clone or bundle hold for its members, and those of a member hold up the whole. */
static void depends_add_pairs(struct walk *w, const struct cib_resource *r, struct vec *children)
{
	const struct cib *cib = w->cib;
	for (struct edge *edge = w->edges[cib_top(cib, r) - cib->resources]; edge != NULL;
	     edge = edge->next) {
		const struct cib_resource *near = &cib->resources[edge->near];
		bool is_related = cib_is_within(cib, r, near) || cib_is_within(cib, near, r);
		if (edge->is_listed || !is_related ||
		    cib_is_within(cib, &cib->resources[edge->far], r))
			continue;
		edge->is_listed = true;
		VEC_PUSH(&depends_child(w, children, edge->far)->pairs, struct constraint_pair,
			 *edge->pair);
	}
}

static void depends_walk(struct walk *w, const struct cib_resource *r, int depth)
{
	struct vec children = { 0 };
	size_t done = 0;
	depends_add_members(w, r, &children);
	depends_add_pairs(w, r, &children);
	VEC_FOREACH (const struct child, child, &children)
		w->child_of[child->item.resource - w->cib->resources] = 0;
	VEC_FOREACH (struct child, child, &children) {
		struct dependency item = child->item;
		item.depth = depth;
		item.is_last = ++done == children.count;
		item.is_cut = child->is_new && depth + 1 == DEPENDS_DEPTH_MAX;
		item.pair_count = child->pairs.count;
		item.pairs = vec_give(&child->pairs, sizeof(struct constraint_pair), w->arena);
		VEC_PUSH(&w->tree, struct dependency, item);
		if (child->is_new && !item.is_cut)
			depends_walk(w, item.resource, depth + 1);
	}
	vec_done(&children);
}

struct dependencies depends_tree(const struct cib *cib, const struct cib_resource *root,
				 enum depends_direction direction, struct arena *arena)
{
	struct walk w = {
		.cib = cib,
		.direction = direction,
		.arena = arena,
		.edges = arena_array(arena, cib->resource_count, sizeof(struct edge *)),
		.is_listed = arena_array(arena, cib->resource_count, sizeof(*w.is_listed)),
		.child_of = arena_array(arena, cib->resource_count, sizeof(*w.child_of)),
	};
	depends_index(&w, CIB_COLOCATION);
	depends_index(&w, CIB_ORDER);
	w.is_listed[root - cib->resources] = true;
	depends_walk(&w, root, 0);
	struct dependencies tree = { .count = w.tree.count };
	tree.items = vec_give(&w.tree, sizeof(struct dependency), arena);
	return tree;
}
