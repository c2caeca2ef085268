/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Determines from the CIB whether each node is online, pending or unclean, and reads its
 * attributes. */

#include "parsers/cib_status/nodes.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"

/* The reports about a cluster node. */
struct node_report {
	bool is_member; /* by corosync */
	bool is_peer; /* by Pacemaker: its controller answers */
	int64_t member_since_s; /* 0: unknown */
	const char *join; /* the progress of its join: "down", "pending", "member" … */
	const char *expected; /* "member", "down" */
};

/* Whether a node has been asked to shut down. */
static bool nodes_is_leaving(const struct st_node *node)
{
	const char *shutdown = list_get(&node->attributes, "shutdown");
	return shutdown != NULL && strcmp(shutdown, "0") != 0;
}

void node_state_fence(struct st_node *node)
{
	struct st_resource *connection = node->connection;
	if (nodes_is_guest(node)) {
		struct st_resource *container = connection->container;
		if (!container->has_failed && container->is_managed) {
			node->must_reset = true;
			container->has_failed = true;
		}
	} else if (node->type == PCMK_NODE_REMOTE && connection != NULL && connection->is_filler) {
		connection->has_failed = true;
	} else {
		node->must_reset |= node->type == PCMK_NODE_REMOTE &&
				    (connection == NULL || connection->is_managed);
		node->unclean = true;
	}
}

bool node_state_can_fence(const struct st_cluster *cluster, const struct st_node *node)
{
	const struct st_options *options = &cluster->options;
	if (nodes_is_guest(node)) {
		const struct list *hosts = &node->connection->container->on;
		for (size_t i = 0; i < hosts->count; i++) {
			const struct st_node *host = hosts->items[i];
			/* A guest cannot be a host. */
			if (!host->online &&
			    (nodes_is_guest(host) || !node_state_can_fence(cluster, host)))
				return false;
		}
		return true;
	}
	return options->fencing && options->has_fence_device &&
	       (options->has_quorum || options->quorum_policy == QUORUM_IGNORE || node->online);
}

/* Returns whether a node is online in a cluster without fencing. It is unclean only if corosync sees it, but its controller is missing
 * unexpectedly. */
static bool nodes_judge_without_fencing(struct st_node *node, const struct node_report *report)
{
	if (report->is_member && report->is_peer)
		return value_same(report->join, "member");
	if (report->is_member && node->expected_up)
		node_state_fence(node);
	return false;
}

/* Whether a joining node has exceeded node-pending-timeout. */
static bool nodes_is_overdue(const struct st_cluster *cluster, const struct node_report *report)
{
	int64_t timeout_s = cluster->options.pending_timeout_s;
	return timeout_s > 0 && report->member_since_s > 0 && !report->is_peer &&
	       cluster->now_s >= report->member_since_s + timeout_s;
}

/* A joining node gets no resources yet. */
static void nodes_set_pending(struct st_node *node)
{
	node->pending = true;
	node->standby = true;
}

/* Returns whether a node is online in a cluster with fencing. The first condition that fits counts. */
static bool nodes_judge_with_fencing(const struct st_cluster *cluster, struct st_node *node,
				     const struct status_node_state *state,
				     const struct node_report *report)
{
	const char *when = list_get(&node->attributes, "terminate");
	bool terminate =
		value_true(when) || (when != NULL && isdigit((unsigned char)*when) && *when != '0');
	bool is_gone = !report->is_member && !report->is_peer;
	if (node->shutdown)
		return report->is_peer;
	if (state->corosync_s == -1 || value_same(report->join, "banned")) {
		node_state_fence(node);
	} else if (!terminate && value_same(report->expected, "down")) {
		if (nodes_is_overdue(cluster, report))
			node_state_fence(node);
		else if (!is_gone)
			nodes_set_pending(node);
	} else if (terminate && value_same(report->join, "down") && is_gone) {
		return false; /* it was just fenced */
	} else if (!report->is_member || !report->is_peer || terminate) {
		node_state_fence(node);
	} else if (value_same(report->join, "pending") || value_same(report->join, "down")) {
		nodes_set_pending(node);
	} else if (!value_same(report->join, "member")) {
		node_state_fence(node);
	}
	return report->is_member;
}

/* Reads the attributes below an element, which may be NULL. */
static void nodes_read_attributes(struct st_cluster *cluster, const struct element *element,
				  struct st_node *node, enum sets_precedence precedence)
{
	struct pairs *all = &node->attributes;
	struct st_question question = { 0 };
	const char *name = list_get(&cluster->options.all, "cluster-name");
	node->is_dc |= value_same(element_get(cluster->document->cib, SW_DC_UUID), node->id);
	list_pairs_set(all, "#uname", node->name, cluster->arena);
	list_pairs_set(all, "#id", node->id, cluster->arena);
	list_pairs_set(all, "#is_dc", node->is_dc ? "true" : "false", cluster->arena);
	sets_read(cluster, element, SW_INSTANCE_ATTRIBUTES, &question, precedence, all);
	node->is_doubtful |= question.is_doubtful;

	const char *site = text_or(list_get(all, "site-name"), name);
	if (name != NULL)
		list_pairs_set(all, "#cluster-name", name, cluster->arena);
	if (list_get(all, "#site-name") == NULL && site != NULL)
		list_pairs_set(all, "#site-name", site, cluster->arena);
}

static void nodes_read_member(struct st_cluster *cluster, struct st_node *node,
			      const struct status_node_state *state)
{
	const struct node_report report = {
		.is_member = state->corosync_s > 0,
		.is_peer = state->pacemaker_s > 0,
		.member_since_s = state->corosync_s > STATUS_SINCE_UNKNOWN ? state->corosync_s : 0,
		.join = text_or(state->join, ""),
		.expected = text_or(state->expected, "down"),
	};
	nodes_read_attributes(cluster, state->attributes, node, SETS_LAST_WINS);
	node->standby |= value_true(list_get(&node->attributes, "standby"));
	node->maintenance |= value_true(list_get(&node->attributes, "maintenance"));
	node->shutdown = nodes_is_leaving(node);
	node->expected_up = !node->shutdown && value_same(state->expected, "member");
	node->unclean = false;
	if (node->type == PCMK_NODE_PING)
		return;
	node->online |= cluster->options.fencing
				? nodes_judge_with_fencing(cluster, node, state, &report)
				: nodes_judge_without_fencing(node, &report);
	if (!cluster->options.has_quorum && node->online &&
	    cluster->options.quorum_policy == QUORUM_SUICIDE)
		node_state_fence(node);
}

void node_state_read(struct st_cluster *cluster)
{
	for (size_t i = 0; i < cluster->document->state_count; i++) {
		const struct status_node_state *state = &cluster->document->states[i];
		struct st_node *node = nodes_find_state(cluster, state);
		if (node == NULL)
			continue;
		if (node->state == NULL)
			node->state = state;
		if (node->type == PCMK_NODE_REMOTE)
			node->is_fenced = state->fenced_s != 0;
		else
			nodes_read_member(cluster, node, state);
	}
}

void node_state_read_remote(struct st_node *node)
{
	const struct st_resource *connection = node->connection;
	if (connection == NULL) {
		node->online = false;
		return;
	}
	const struct st_resource *container = connection->container;
	const struct st_node *host =
		container != NULL && connection->on.count == 1 ? connection->on.items[0] : NULL;
	if (connection->role == PCMK_ROLE_STARTED) {
		node->online = true;
		node->shutdown |= connection->next_role == PCMK_ROLE_STOPPED;
	}
	if (container != NULL && container->has_failed) {
		node->online = false;
		node->must_reset = true;
	} else if (connection->has_failed) {
		node->online = false;
	} else if (connection->role == PCMK_ROLE_STOPPED ||
		   (container != NULL && container->role == PCMK_ROLE_STOPPED)) {
		node->online = false;
		node->must_reset = false;
	} else if (host != NULL && !host->online && host->unclean) {
		node->online = false;
		node->must_reset = true;
	}
}

void node_state_read_remote_attributes(struct st_cluster *cluster, struct st_node *node)
{
	if (!node->must_reset)
		node->unclean = false;
	nodes_read_attributes(cluster, node->state->attributes, node, SETS_LAST_WINS);
	node->shutdown |= nodes_is_leaving(node);
	node->standby |= value_true(list_get(&node->attributes, "standby"));
	node->maintenance |= value_true(list_get(&node->attributes, "maintenance")) ||
			     (node->connection != NULL && !node->connection->is_managed);
}

bool nodes_is_guest(const struct st_node *node)
{
	return node->type == PCMK_NODE_REMOTE && node->connection != NULL &&
	       node->connection->container != NULL;
}

static struct st_node *nodes_find_in(const struct st_cluster *cluster, const struct map *map,
				     const char *key)
{
	size_t number = key == NULL ? MAP_NONE : map_get(map, value_fold(key, cluster->arena));
	return number == MAP_NONE ? NULL : cluster->node_numbers.items[number];
}

struct st_node *nodes_find(const struct st_cluster *cluster, const char *name)
{
	return nodes_find_in(cluster, &cluster->nodes_by_name, name);
}

struct st_node *nodes_find_id(const struct st_cluster *cluster, const char *id)
{
	return nodes_find_in(cluster, &cluster->nodes_by_id, id);
}

struct st_node *nodes_find_state(const struct st_cluster *cluster,
				 const struct status_node_state *state)
{
	struct st_node *node = nodes_find_id(cluster, state->id);
	return node != NULL ? node : nodes_find(cluster, state->name);
}

/* Inserts a node, sorted by name. */
static void nodes_insert(struct list *nodes, struct st_node *node, struct arena *arena)
{
	size_t from = 0;
	size_t to = nodes->count;
	while (from < to) {
		size_t middle = from + (to - from) / 2;
		const struct st_node *other = nodes->items[middle];
		if (value_name_cmp(node->name, other->name) > 0)
			from = middle + 1;
		else
			to = middle;
	}
	cib_document_list_add(nodes, node, arena);
	memmove(&nodes->items[from + 1], &nodes->items[from],
		(nodes->count - 1 - from) * sizeof(*nodes->items));
	nodes->items[from] = node;
}

struct st_node *nodes_add(struct st_cluster *cluster, const char *id, const char *name,
			  enum pcmk_node_type type)
{
	struct st_node *node = arena_alloc(cluster->arena, sizeof(*node));
	node->id = id;
	node->name = text_or(name, "");
	node->type = type;
	node->number = cluster->node_numbers.count;
	list_pairs_set(&node->attributes, "#kind", type == PCMK_NODE_REMOTE ? "remote" : "cluster",
		       cluster->arena);
	cib_document_list_add(&cluster->node_numbers, node, cluster->arena);
	nodes_insert(&cluster->nodes, node, cluster->arena);
	map_add(&cluster->nodes_by_name, value_fold(node->name, cluster->arena), node->number);
	map_add(&cluster->nodes_by_id, value_fold(id, cluster->arena), node->number);
	return node;
}

/* Pacemaker 1.1 calls a member "normal". */
static enum pcmk_node_type nodes_type(const char *type)
{
	if (type == NULL || value_same(type, "member") || value_same(type, "normal"))
		return PCMK_NODE_MEMBER;
	return value_same(type, "remote") ? PCMK_NODE_REMOTE : PCMK_NODE_PING;
}

void nodes_read(struct st_cluster *cluster)
{
	const struct element *nodes = element_child(cluster->document->configuration, SW_NODES);
	for (const struct element *e = element_child(nodes, SW_NODE); e != NULL;
	     e = element_next(e)) {
		const char *id = element_get(e, SW_ID);
		if (id == NULL)
			continue;
		struct st_node *node = nodes_add(cluster, id, element_get(e, SW_UNAME),
						 nodes_type(element_get(e, SW_TYPE)));
		node->unclean = cluster->options.startup_fencing && node->type != PCMK_NODE_REMOTE;
		nodes_read_attributes(cluster, e, node, SETS_FIRST_WINS);
	}
}

const struct status_entry *nodes_history(struct st_node *node, const char *id)
{
	const struct status_node_state *state = node->state;
	if (state == NULL)
		return NULL;
	if (node->entries.slots == NULL) {
		map_reserve(&node->entries, state->count + 1);
		for (size_t i = 0; i < state->count; i++)
			map_add(&node->entries, state->entries[i].id, i);
	}
	size_t index = map_get(&node->entries, id);
	return index == MAP_NONE ? NULL : &state->entries[index];
}
