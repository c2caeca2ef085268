/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies the outcome of a resource's history: where it is active, what is blocked, who is
 * fenced. */

#include "parsers/cib_status/effects.h"

#include <string.h>

#include "model/pacemaker.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/clones.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/tree.h"

void effects_set_active(struct st_resource *resource)
{
	resource->role =
		tree_top(resource)->is_promotable ? PCMK_ROLE_UNPROMOTED : PCMK_ROLE_STARTED;
}

void effects_block(struct st_resource *resource)
{
	resource->is_managed = false;
	resource->is_blocked = true;
}

/* Counts the nodes where a resource is active, for multiple-active. Lost nodes count only if the resource waits for fencing. */
static size_t effects_active_nodes(const struct st_resource *resource)
{
	size_t count = 0;
	for (size_t i = 0; i < resource->on.count; i++) {
		const struct st_node *node = resource->on.items[i];
		count += resource->needs_fencing || status_node_is_well(node);
	}
	return count;
}

/* For multiple-active=block: blocks a resource that is active on several nodes, with the other members of its group or bundle. */
static void effects_block_twice_active(struct st_resource *resource)
{
	const struct st_resource *parent = resource->parent;
	effects_block(resource);
	if (parent == NULL || !parent->blocks_when_active_twice ||
	    (parent->kind != PCMK_GROUP && parent->kind != PCMK_BUNDLE))
		return;
	for (size_t i = 0; i < parent->children.count; i++)
		effects_block(parent->children.items[i]);
}

void effects_run(struct st_cluster *cluster, struct st_resource *resource, struct st_node *node)
{
	if (list_has(&resource->on, node))
		return;
	cib_document_list_add(&resource->on, node, cluster->arena);
	clones_place(cluster, resource, node);
	node->running++;
	const char *type = element_get(resource->xml, SW_TYPE);
	if (value_same(type, "ping") || value_same(type, "pingd"))
		cib_document_list_add(&node->pings, resource, cluster->arena);
	if (node->maintenance) {
		resource->is_managed = false;
		resource->is_maintained = true;
	}
	if (resource->is_managed && resource->blocks_when_active_twice &&
	    effects_active_nodes(resource) > 1)
		effects_block_twice_active(resource);
}

void effects_stop(const struct st_resource *resource, struct st_node *node)
{
	if (!node->online && (!nodes_is_guest(node) || node->must_reset) && resource->is_managed &&
	    !node->unclean)
		node_state_fence(node);
}

/* The node on which a resource is stopped: the source of its migration; else the first that is online and clean, if the resource does not
 * need fencing; else the first. */
static struct st_node *effects_current_node(const struct st_resource *resource)
{
	for (size_t i = 0; i < resource->on.count; i++) {
		struct st_node *node = resource->on.items[i];
		bool is_well = status_node_is_well(node);
		if (resource->source != NULL ? resource->source == node
					     : is_well && !resource->needs_fencing)
			return node;
	}
	return resource->on.count > 0 ? resource->on.items[0] : NULL;
}

void effects_stop_containers(struct st_cluster *cluster)
{
	for (size_t i = cluster->to_stop.count; i > 0; i--) {
		struct st_resource *container = cluster->to_stop.items[i - 1];
		struct st_node *node = effects_current_node(container);
		if (node != NULL)
			effects_stop(container, node);
	}
}

/* Only fencing can recover an active resource from a lost node. */
static void effects_fence_lost(const struct st_cluster *cluster, struct st_resource *resource,
			       struct st_node *node)
{
	if (resource->role <= PCMK_ROLE_STOPPED || node->online || node->maintenance ||
	    !resource->is_managed)
		return;
	bool is_guest = nodes_is_guest(node);
	resource->has_failed |= is_guest;
	if (is_guest || cluster->options.fencing)
		node_state_fence(node);
}

static void effects_reset_remote(const struct st_cluster *cluster, struct st_resource *resource,
				 struct st_node *node)
{
	struct st_node *remote = resource->is_connection ? nodes_find(cluster, resource->id) : NULL;
	resource->has_failed = true;
	if (cluster->options.fencing && remote != NULL && remote->type == PCMK_NODE_REMOTE &&
	    !nodes_is_guest(remote) && !remote->is_fenced)
		node_state_fence(remote);
	if (resource->role > PCMK_ROLE_STOPPED)
		effects_stop(resource, node);
	if (resource->reconnects)
		resource->next_role = PCMK_ROLE_STOPPED;
}

static void effects_restart_container(struct st_cluster *cluster, struct st_resource *resource,
				      struct st_node *node)
{
	resource->has_failed = true;
	if (resource->container != NULL && tree_is_bundled(resource)) {
		cib_document_list_add(&cluster->to_stop, resource->container, cluster->arena);
	} else if (resource->container != NULL) {
		effects_stop(resource->container, node);
	} else if (resource->role > PCMK_ROLE_STOPPED) {
		effects_stop(resource, node);
	}
}

static void effects_do_on_fail(struct st_cluster *cluster, struct st_resource *resource,
			       struct st_node *node, enum on_fail on_fail)
{
	switch (on_fail) {
	case ON_FAIL_IGNORE:
	case ON_FAIL_MIGRATE: break;
	case ON_FAIL_DEMOTE: resource->has_failed = true; break;
	case ON_FAIL_RECOVER:
		if (resource->role > PCMK_ROLE_STOPPED) {
			resource->has_failed = true;
			effects_stop(resource, node);
		}
		break;
	case ON_FAIL_RESET_REMOTE: effects_reset_remote(cluster, resource, node); break;
	case ON_FAIL_RESTART_CONTAINER: effects_restart_container(cluster, resource, node); break;
	case ON_FAIL_BLOCK: effects_block(resource); break;
	case ON_FAIL_STOP: resource->next_role = PCMK_ROLE_STOPPED; break;
	case ON_FAIL_STANDBY:
		node->standby = true;
		node->standby_onfail = true;
		break;
	case ON_FAIL_FENCE: node_state_fence(node); break;
	}
}

void effects_finish(struct st_cluster *cluster, struct st_resource *resource, struct st_node *node,
		    enum on_fail on_fail)
{
	effects_fence_lost(cluster, resource, node);
	/* Fencing the node also resolves the failures there. */
	if (node->unclean)
		on_fail = ON_FAIL_IGNORE;
	effects_do_on_fail(cluster, resource, node, on_fail);

	if (resource->role > PCMK_ROLE_STOPPED) {
		effects_run(cluster, resource, node);
		resource->has_failed |= on_fail != ON_FAIL_IGNORE;
	} else if (resource->past_id != NULL && strchr(resource->past_id, ':') != NULL) {
		tree_set_past_id(cluster, resource, NULL);
	}
	/* After half a migration, the resource is active at the other end. */
	if (resource->role == PCMK_ROLE_STOPPED && resource->source == node &&
	    resource->on.count > 0)
		resource->role = PCMK_ROLE_STARTED;
}
