/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Goes through the operation histories of all nodes, in Pacemaker's order. */

#include "parsers/cib_status/steps.h"

#include "base/arena.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/list.h"
#include "parsers/cib_status/clones.h"
#include "parsers/cib_status/effects.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/operations.h"
#include "parsers/cib_status/tree.h"

/* The resource of an entry; NULL: it is not configured any more. For anonymous clones, the instance number in the entry's name is
 * ignored. */
static struct st_resource *histories_find_resource(struct st_cluster *cluster, struct st_node *node,
						   const char *id)
{
	struct st_resource *found = tree_find_known(cluster, id);
	if (found != NULL && found->kind != PCMK_PRIMITIVE)
		return NULL;
	if (found == NULL) {
		const char *base = tree_base_id(id, cluster->arena);
		found = tree_find(cluster, arena_printf(cluster->arena, "%s:0", base));
		if (found == NULL || found->is_unique || found->kind != PCMK_PRIMITIVE)
			return NULL;
	}
	struct st_resource *top = tree_top(found);
	if (top->kind == PCMK_CLONE && !top->is_unique)
		found = top->parent != NULL ? node->bundled
					    : clones_instance_on(cluster, top, found, node);
	if (found != NULL && !value_same(id, found->id) && !value_same(id, found->past_id))
		tree_set_past_id(cluster, found, id);
	return found;
}

/* Returns the resource; NULL: the entry is ignored. */
static struct st_resource *histories_read_entry(struct st_cluster *cluster, struct st_node *node,
						const struct status_entry *entry)
{
	if (entry->count == 0 && !cluster->options.shutdown_lock)
		return NULL;
	struct st_resource *resource = histories_find_resource(cluster, node, entry->id);
	if (resource == NULL && entry->count > 0)
		resource = resources_add_orphan(cluster, entry);
	if (resource == NULL)
		return NULL;
	/* With a shutdown lock the resource waits for its node to come back. */
	const struct st_options *options = &cluster->options;
	if (options->shutdown_lock && entry->locked_s != 0 &&
	    (options->lock_limit_s <= 0 ||
	     cluster->now_s <= entry->locked_s + options->lock_limit_s))
		resource->locked_to = node;

	enum pcmk_role before = resource->role;
	struct operations ops = { .cluster = cluster, .resource = resource, .node = node };
	struct list operations = { 0 };
	/* In reverse order, since Pacemaker prepends each one that it reads. */
	for (size_t i = entry->count; i > 0; i--)
		cib_document_list_add(&operations, &entry->operations[i - 1], cluster->arena);
	list_order_sort(&operations, cluster->arena);
	resource->role = PCMK_ROLE_UNKNOWN;
	for (size_t i = 0; i < operations.count; i++)
		operations_apply(&ops, operations.items[i]);
	effects_finish(cluster, resource, node, ops.on_fail);

	enum pcmk_role target = meta_target(resource);
	if (target != PCMK_ROLE_UNKNOWN &&
	    (resource->next_role == PCMK_ROLE_UNKNOWN || target < resource->next_role))
		resource->next_role = target;
	/* If the resource is on several nodes, its highest role counts. */
	if (before > resource->role)
		resource->role = before;
	return resource;
}

/* Links connections to the container that was removed together with them. */
static void histories_link_fillers(struct st_cluster *cluster,
				   const struct status_node_state *state)
{
	for (size_t i = 0; i < state->count; i++) {
		const struct status_entry *entry = &state->entries[i];
		struct st_resource *filler =
			entry->container == NULL ? NULL : tree_find_known(cluster, entry->id);
		if (filler != NULL && filler->is_filler && filler->container == NULL)
			filler->container = tree_find_known(cluster, entry->container);
	}
}

static void histories_read_node(struct st_cluster *cluster, struct st_node *node,
				const struct status_node_state *state)
{
	bool has_filler = false;
	node->is_read = true;
	if (node->type == PCMK_NODE_REMOTE) {
		node_state_read_remote(node);
		node_state_read_remote_attributes(cluster, node);
	}
	for (size_t i = 0; i < state->count; i++) {
		const struct st_resource *resource =
			histories_read_entry(cluster, node, &state->entries[i]);
		has_filler |= resource != NULL && resource->is_filler;
	}
	if (has_filler)
		histories_link_fillers(cluster, state);
}

/* Whether a node's history can be read yet: for a remote node, its connection has to be known to run. */
static bool histories_is_ready(const struct st_cluster *cluster, const struct st_node *node)
{
	const struct st_options *options = &cluster->options;
	const struct st_resource *connection = node->connection;
	if (node->type != PCMK_NODE_REMOTE)
		return options->fencing || options->shutdown_lock || node->online;
	if (connection == NULL)
		return false;
	if (connection->container == NULL)
		return options->shutdown_lock || connection->role == PCMK_ROLE_STARTED;
	return connection->role == PCMK_ROLE_STARTED &&
	       connection->container->role == PCMK_ROLE_STARTED;
}

/* One pass over the remaining nodes. False if it read none. */
static bool histories_read_pass(struct st_cluster *cluster, struct list *left, bool all)
{
	size_t kept = 0;
	size_t before = left->count;
	for (size_t i = 0; i < before; i++) {
		const struct status_node_state *state = left->items[i];
		struct st_node *node = nodes_find_state(cluster, state);
		if (node != NULL && node->is_read)
			continue;
		if (node != NULL && node->state == NULL)
			node->state = state;
		if (node != NULL && (all || histories_is_ready(cluster, node)))
			histories_read_node(cluster, node, state);
		else
			left->items[kept++] = left->items[i];
	}
	left->count = kept;
	return kept < before;
}

void histories_read(struct st_cluster *cluster)
{
	struct list left = { 0 };
	for (size_t i = 0; i < cluster->document->state_count; i++)
		cib_document_list_add(&left, &cluster->document->states[i], cluster->arena);
	while (histories_read_pass(cluster, &left, false))
		;
	if (cluster->options.fencing)
		histories_read_pass(cluster, &left, true);
	effects_stop_containers(cluster);
	for (size_t i = 0; i < cluster->nodes.count; i++) {
		struct st_node *node = cluster->nodes.items[i];
		if (node->type != PCMK_NODE_REMOTE)
			continue;
		if (node->shutdown && node->connection != NULL)
			node->connection->next_role = PCMK_ROLE_STOPPED;
		if (!node->is_read)
			node_state_read_remote(node);
	}
}
