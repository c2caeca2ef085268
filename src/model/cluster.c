/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/cluster.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"

void cluster_free(struct cluster *cluster)
{
	if (cluster == NULL)
		return;
	snapshot_unref(cluster->snapshot);
	map_done(&cluster->names);
	map_done(&cluster->resource_ids);
	map_done(&cluster->hard_constraints_of);
	map_done(&cluster->bans_of);
	map_done(&cluster->claims_of);
	map_done(&cluster->bars_of);
	map_done(&cluster->room_kinds);
	map_done(&cluster->source_nodes);
	arena_free(cluster->arena);
	free(cluster);
}

const char *cluster_promoted_key(struct arena *arena, const char *id)
{
	return arena_printf(arena, "%s\npromoted", id);
}

size_t cluster_resource_first(const struct cluster *cluster, const char *id)
{
	return name_find_instance(&cluster->resource_ids, id);
}

size_t cluster_history_first(const struct cluster *cluster, size_t resource)
{
	return (size_t)cluster->resources[cluster->resources[resource].head].history - 1;
}

size_t cluster_history_next(const struct cluster *cluster, size_t history)
{
	return (size_t)cluster->history_next[history] - 1;
}

const struct cluster_node *cluster_node_find(const struct cluster *cluster, const char *name)
{
	size_t node = map_get(&cluster->names, name);
	return node == MAP_NONE ? NULL : &cluster->nodes[node];
}

const struct pcmk_node *cluster_pacemaker_node(const struct cluster *cluster, const char *name)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	return node == NULL ? NULL : node->pcmk;
}

const char *cluster_node_name(const struct cluster *cluster, size_t node)
{
	return node == CLUSTER_NONE ? NULL : cluster->nodes[node].name;
}

const char *cluster_resolve_alias(const struct cluster *cluster, const char *word)
{
	const struct cluster_node *node = cluster_node_find(cluster, word);
	return node == NULL ? word : node->name;
}

/* The only node with this name, with or without a domain; or CLUSTER_NONE. */
static size_t cluster_find_host(const struct cluster *cluster, const char *name)
{
	size_t found = map_get(&cluster->names, name);
	if (found != MAP_NONE || name == NULL)
		return found;
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (!host_is_same(cluster->nodes[i].name, name))
			continue;
		if (found != CLUSTER_NONE)
			return CLUSTER_NONE;
		found = i;
	}
	return found;
}

static size_t cluster_find_local(const struct cluster *cluster)
{
	if (cluster->corosync == NULL)
		return CLUSTER_NONE;
	const struct coro_node *local = corosync_local_node(cluster->corosync);
	for (size_t i = 0; local != NULL && i < cluster->node_count; i++) {
		if (cluster->nodes[i].coro == local)
			return i;
	}
	return CLUSTER_NONE;
}

size_t cluster_locate_source(const struct cluster *cluster, const struct snapshot_source *source)
{
	size_t node = map_get(&cluster->source_nodes, source->instance);
	if (node == MAP_NONE)
		node = cluster_find_host(cluster, source->instance);
	if (node != CLUSTER_NONE)
		return node;
	if (source->host != NULL)
		return cluster_find_host(cluster, host_name(source->host));
	if (text_is_choice("unix|local|auto", source->kind))
		return cluster_find_local(cluster);
	return CLUSTER_NONE;
}

size_t cluster_source_node(const struct cluster *cluster, const struct snapshot_source *source)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		const struct cluster_instance *read = &cluster->instances[i];
		if (read->node != CLUSTER_NONE && same_text(read->name, source->instance))
			return read->node;
	}
	return cluster_locate_source(cluster, source);
}

bool cluster_is_promotable(const struct cluster *cluster, size_t resource)
{
	const struct cluster_resource *r = &cluster->resources[resource];
	if (r->pcmk->kind != PCMK_BUNDLE)
		return r->pcmk->promotable == TRI_TRUE;
	if (r->cib != NULL && r->cib->promoted_max != NULL)
		return value_int(r->cib->promoted_max, 0) > 0;
	const size_t end = pcmk_subtree_end(cluster->pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const enum pcmk_role role = cluster->resources[i].pcmk->role;
		if (role == PCMK_ROLE_PROMOTED || role == PCMK_ROLE_UNPROMOTED)
			return true;
	}
	return false;
}

/* Whether a leaf on a lost node is started elsewhere only when that is fenced. */
static bool waits_for_fencing(const struct cluster *cluster, const struct cluster_resource *leaf)
{
	const struct pcmk_requirement_facts facts = {
		.meta = cib_meta(leaf->cib, "requires"),
		.is_fence_device = pacemaker_is_fence_device(leaf->pcmk),
		.is_remote_connection = same_text(leaf->pcmk->agent, "ocf:pacemaker:remote"),
		.fencing_enabled = cluster->pacemaker->summary.stonith_enabled != TRI_FALSE,
	};
	return pacemaker_requirement_of(&facts) >= PCMK_REQUIRES_FENCING;
}

size_t cluster_active_count(const struct cluster *cluster, size_t leaf)
{
	const struct cluster_resource *r = &cluster->resources[leaf];
	size_t count = 0;
	if (r->pcmk->node_count == 0 || waits_for_fencing(cluster, r))
		return r->pcmk->nodes_running_on > 0 ? (size_t)r->pcmk->nodes_running_on
						     : r->pcmk->node_count;
	for (uint32_t i = 0; i < r->pcmk->node_count; i++) {
		const struct pcmk_node *node = cluster_pacemaker_node(cluster, r->pcmk->nodes[i]);
		count += !pacemaker_node_is_offline(node) && !pacemaker_node_is_unclean(node);
	}
	return count;
}

bool cluster_is_agent(const struct cluster *cluster, const char *user, const char *client)
{
	if (!same_text(user, "root") || (client != NULL && strcmp(client, "crm_attribute") != 0))
		return false;
	for (size_t i = 0; i < cluster->application_count; i++) {
		if (cluster->applications[i].writes)
			return true;
	}
	return false;
}

/* Longer than a fencing takes to be in the status, and shorter than a node takes to come back. */
#define FENCING_TOLD_MS 5000

/* When the status was read. */
static int64_t status_ms(const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	int64_t read_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section != NULL && section->data.pacemaker == cluster->pacemaker)
			read_ms = section->taken_wall_ms;
	}
	return read_ms;
}

bool cluster_is_fenced_before(const struct cluster *cluster, const struct pcmk_fencing *fencing)
{
	int64_t read_ms = status_ms(cluster);
	return read_ms != CLOCK_UNKNOWN && fencing->completed.ms != CLOCK_UNKNOWN &&
	       fencing->completed.ms < read_ms - FENCING_TOLD_MS;
}

int64_t cluster_outlived_ms(const struct cluster *cluster, const char *node)
{
	int64_t read_ms = status_ms(cluster);
	return pcmk_fenced_ms(cluster->pacemaker, node,
			      read_ms == CLOCK_UNKNOWN ? INT64_MAX : read_ms - FENCING_TOLD_MS);
}

bool cluster_lacks_quorum(const struct cluster *cluster)
{
	return (cluster->pacemaker != NULL && cluster->pacemaker->summary.quorate == TRI_FALSE) ||
	       (cluster->corosync != NULL && cluster->corosync->quorate == TRI_FALSE);
}

bool cluster_can_fence(const struct cluster *cluster)
{
	return cluster->has_fence_device || value_true(cib_property(cluster->cib, "have-watchdog"));
}
