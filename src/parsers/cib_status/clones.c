/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates a clone's instances, and assigns each to the node whose history has it. */

#include "parsers/cib_status/clones.h"

#include "base/arena.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/tree.h"

/* Copies the pattern, or a part of it, for an instance. */
static struct st_resource *clones_copy(struct st_cluster *cluster,
				       const struct st_resource *pattern,
				       struct st_resource *parent, size_t number, bool is_orphan)
{
	struct st_resource *instance = arena_copy(cluster->arena, pattern, 1, sizeof(*instance));
	instance->id = arena_printf(cluster->arena, "%s:%zu", pattern->plain_id, number);
	instance->is_orphan = is_orphan;
	instance->children = (struct list){ 0 };
	tree_add(parent, instance, cluster->arena);
	for (size_t i = 0; i < pattern->children.count; i++) {
		tree_may_make(cluster);
		clones_copy(cluster, pattern->children.items[i], instance, number, is_orphan);
	}
	return instance;
}

static void clones_make_anonymous(struct st_resource *resource)
{
	resource->is_unique = false;
	for (size_t i = 0; i < resource->children.count; i++)
		clones_make_anonymous(resource->children.items[i]);
}

/* If an agent does not distinguish instances, Pacemaker makes the existing ones anonymous each time that it adds one. So only the last one
 * has numbered members. */
static struct st_resource *clones_add_instance(struct st_cluster *cluster,
					       struct st_resource *clone)
{
	size_t number = clone->children.count;
	if (clone->clone->must_be_anonymous && number > 0)
		clones_make_anonymous(clone->children.items[number - 1]);
	return clones_copy(cluster, clone->clone->pattern, clone, number,
			   (int64_t)number >= clone->clone->max);
}

void clones_set_anonymous(const struct st_cluster *cluster, struct st_resource *clone)
{
	int64_t nodes = (int64_t)cluster->nodes.count;
	if (clone->clone->max > nodes)
		clone->clone->max = nodes;
	clone->is_unique = false;
	clone->clone->must_be_anonymous = true;
}

bool clones_read(struct st_cluster *cluster, struct st_resource *clone)
{
	const struct element *child = clone->xml->child;
	while (child != NULL && child->word != SW_PRIMITIVE && child->word != SW_GROUP)
		child = child->next;
	if (child == NULL)
		return false;

	/* By default there is one instance on each node that is known so far. */
	int64_t nodes = cluster->nodes.count == 0 ? 1 : (int64_t)cluster->nodes.count;
	const char *max = meta_get(cluster, clone, "clone-max");
	int64_t wanted = max == NULL ? nodes : value_int(max, 0);
	clone->clone = arena_alloc(cluster->arena, sizeof(*clone->clone));
	clone->clone->max = wanted < 0 ? 0 : wanted;
	clone->clone->pattern = cluster->read(cluster, child, clone);
	if (clone->clone->pattern == NULL)
		return false;
	do {
		clones_add_instance(cluster, clone);
	} while ((int64_t)clone->children.count < clone->clone->max && tree_may_make(cluster));
	return true;
}

/* The instances of a clone that are or were on a node. */
static struct list *clones_instances_at(struct st_cluster *cluster, struct st_clone *clone,
					const struct st_node *node)
{
	if (node->number >= clone->at_count) {
		size_t count = cluster->node_numbers.count;
		struct list *at = arena_array(cluster->arena, count, sizeof(*at));
		for (size_t i = 0; i < clone->at_count; i++)
			at[i] = clone->at[i];
		clone->at = at;
		clone->at_count = count;
	}
	return &clone->at[node->number];
}

void clones_place(struct st_cluster *cluster, struct st_resource *resource, struct st_node *node)
{
	struct st_resource *instance = resource;
	while (instance->parent != NULL && instance->parent->kind != PCMK_CLONE)
		instance = instance->parent;
	if (instance->parent == NULL || resource->kind != PCMK_PRIMITIVE)
		return;
	size_t member = resource == instance ? 0 : resource->position;
	/* The first active member of a group decides where the group is. */
	if (instance->first_node != NULL && instance->placed < member)
		return;
	struct st_node *first = resource->on.count > 0 ? resource->on.items[0] : node;
	instance->placed = member;
	if (instance->first_node == first)
		return;
	instance->first_node = first;

	struct list *at = clones_instances_at(cluster, instance->parent->clone, first);
	if (list_has(at, instance))
		return;
	cib_document_list_add(at, instance, cluster->arena);
	for (size_t i = at->count - 1; i > 0; i--) {
		struct st_resource *before = at->items[i - 1];
		if (before->position < instance->position)
			break;
		at->items[i - 1] = instance;
		at->items[i] = before;
	}
}

/* The member of an instance that corresponds to `member` of another one. */
static struct st_resource *clones_same_member(struct st_resource *instance,
					      const struct st_resource *member)
{
	return instance->kind == PCMK_GROUP ? instance->children.items[member->position] : instance;
}

/* The first instance that is on no node; NULL: there is none. */
static struct st_resource *clones_first_idle(struct st_resource *clone)
{
	for (size_t *i = &clone->clone->idle; *i < clone->children.count; (*i)++) {
		struct st_resource *instance = clone->children.items[*i];
		if (instance->first_node == NULL && !instance->is_blocked)
			return instance;
	}
	return NULL;
}

/* The instance that is on the node already, if its own `member` is not active yet; else one that is on no node. NULL: none is left, or this
 * member is active on the node already: it was never wanted there twice. */
static struct st_resource *clones_choose(struct st_cluster *cluster, struct st_resource *clone,
					 const struct st_resource *member,
					 const struct st_node *node)
{
	const struct list *at = clones_instances_at(cluster, clone->clone, node);
	bool is_twice = false;
	for (size_t i = 0; i < at->count; i++) {
		struct st_resource *instance = at->items[i];
		struct st_resource *same = clones_same_member(instance, member);
		if (instance->first_node != node)
			continue;
		if (same->on.count == 0)
			return same;
		is_twice = true;
	}
	struct st_resource *idle = is_twice ? NULL : clones_first_idle(clone);
	return idle == NULL ? NULL : clones_same_member(idle, member);
}

struct st_resource *clones_instance_on(struct st_cluster *cluster, struct st_resource *clone,
				       const struct st_resource *member, struct st_node *node)
{
	struct st_resource *found = clones_choose(cluster, clone, member, node);
	/* The resource may still run on a lost node, but must not use up an instance that another node could run. */
	bool is_lost = !status_node_is_well(node) && !nodes_is_guest(node);
	if (found != NULL && !found->needs_fencing && is_lost &&
	    clone->clone->max != (int64_t)cluster->nodes.count)
		found = NULL;
	if (found != NULL)
		return found;
	struct st_resource *instance = clones_add_instance(cluster, clone);
	tree_register(cluster, instance);
	return clones_same_member(instance, member);
}
