/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/join/join.h"

#include <assert.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/inventory/datastore_list.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/network/observed.h"

/* Copies the results of earlier steps into the cluster: later steps only read them. */
static bool join_set_results(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	cluster->nodes = join->nodes;
	cluster->resources = join->resources;
	cluster->history_next = join->history_next;
	cluster->proxies = join->proxies;
	cluster->proxy_count = join->proxy_count;
	cluster->odd_proxies = join->odd_proxies;
	cluster->services = join->services;
	cluster->service_count = join->service_count;
	cluster->vips = join->vips;
	cluster->fencing = join->fencing;
	cluster->bars = join->bars;
	return false;
}

static bool join_applications(struct cluster_join *join)
{
	const struct cluster *cluster = join->applications.cluster;
	if (applications_find(&join->applications))
		return true;
	for (size_t i = cluster->application_count; i-- > 0;) {
		if (cluster->applications[i].unit != CLUSTER_NONE)
			join->resources[cluster->applications[i].unit].application =
				(uint32_t)i + 1;
	}
	return false;
}

static bool join_roster(struct cluster_join *join)
{
	join->cluster->datastore_list = datastore_list_join(join->cluster);
	return false;
}

static bool join_network(struct cluster_join *join)
{
	join->cluster->network = observed_add_needs(network_join(join->cluster), join->cluster);
	return false;
}

/* Each step uses the results of those before it. */
static bool (*const steps[])(struct cluster_join *join) = {
	join_hosts,
	join_nodes,
	join_cib_nodes,
	join_addresses,
	join_reported_addresses,
	join_resources,
	join_history,
	join_fail_counts,
	join_placed,
	join_proxies,
	join_node_servers,
	join_backends,
	join_service_resources,
	join_services,
	join_configuration,
	join_vips,
	join_leaves,
	join_instances,
	join_ports,
	join_hard_constraints,
	join_locations,
	join_room,
	join_set_results,
	join_bundles,
	join_applications,
	join_network,
	join_listeners_hosts,
	join_listeners,
	join_owners_index,
	join_owners,
	join_linked_services,
	join_linked_instances,
	join_vip_flags,
	join_duplicates,
	join_duplicates_recall,
	join_unjoined,
	join_profiles,
	join_purposes,
	join_standbys,
	join_replicated,
	join_merge,
	join_roster,
};

/* Uses the first source of Pacemaker, and the first of corosync, that was ever read. */
static void join_choose_sections(struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	if (snapshot->cib != NULL)
		cluster->cib = snapshot->cib->data.cib;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section == NULL)
			continue;
		if (section->kind == SECTION_PACEMAKER && cluster->pacemaker == NULL)
			cluster->pacemaker = section->data.pacemaker;
		else if (section->kind == SECTION_COROSYNC && cluster->corosync == NULL)
			cluster->corosync = section->data.corosync;
	}
	if (cluster->corosync != NULL)
		cluster->own_links = corosync_own_links(cluster->corosync);
}

static const char *join_choose_name(const struct cluster *cluster)
{
	if (cluster->snapshot->cluster_name != NULL)
		return cluster->snapshot->cluster_name;
	if (cluster->corosync != NULL && cluster->corosync->cluster_name != NULL)
		return cluster->corosync->cluster_name;
	const char *name = cib_property(cluster->cib, "cluster-name");
	return text_if_empty(name, "local");
}

struct cluster_join *join_begin(struct snapshot *snapshot, const struct cluster_alias *aliases,
				size_t alias_count)
{
	struct cluster *cluster = xcalloc(1, sizeof(*cluster));
	cluster->snapshot = snapshot_ref(snapshot);
	cluster->arena = arena_new();
	cluster->unclean = CLUSTER_NONE;
	join_choose_sections(cluster);
	cluster->name = join_choose_name(cluster);
	counts_unknown(&cluster->counts);
	if (cluster->pacemaker != NULL)
		counts_pacemaker(&cluster->counts, cluster->pacemaker);

	struct cluster_join *join = xcalloc(1, sizeof(*join));
	join->cluster = cluster;
	join->applications.cluster = cluster;
	join->arena = cluster->arena;
	join->scratch = arena_new();
	join->aliases = aliases;
	join->alias_count = alias_count;
	join->clone_stopped_parent = JOIN_NONE;
	join->instance_node = CLUSTER_NONE;
	return join;
}

bool join_cluster_step(struct cluster_join *join, int64_t budget_us)
{
	int64_t end = clock_mono_us() + budget_us;
	while (join->step < ARRAY_SIZE(steps)) {
		if (!steps[join->step](join)) {
			join->step++;
			join->cursor = 0;
		}
		if (clock_mono_us() >= end)
			break;
	}
	return join->step < ARRAY_SIZE(steps);
}

/* Frees the join, but not the cluster. */
static void join_free(struct cluster_join *join)
{
	name_index_done(&join->node_names);
	map_done(&join->node_addresses);
	map_done(&join->node_claims);
	map_done(&join->node_resolved);
	map_done(&join->virtual_addresses);
	map_done(&join->bound_to);
	map_done(&join->alias_servers);
	map_done(&join->backends_exact);
	map_done(&join->backends_plain);
	map_done(&join->agent_names);
	map_done(&join->conf_proxies);
	map_done(&join->declarations);
	map_done(&join->idle_backends);
	map_done(&join->quiet_backends);
	map_done(&join->host_keys);
	map_done(&join->host_reports);
	map_done(&join->cib_hosts);
	map_done(&join->node_reported);
	map_done(&join->owner_texts);
	map_done(&join->duplicates);
	vec_done(&join->backend_names);
	vec_done(&join->owners);
	vec_done(&join->owner_keys);
	applications_done(&join->applications);
	arena_free(join->scratch);
	free(join);
}

struct cluster *join_cluster_end(struct cluster_join *join)
{
	assert(join->step == ARRAY_SIZE(steps));
	struct cluster *cluster = join->cluster;
	join_free(join);
	return cluster;
}

void join_cluster_cancel(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	join_free(join);
	cluster_free(cluster);
}

struct cluster *join_cluster_build(struct snapshot *snapshot, const struct cluster_alias *aliases,
				   size_t alias_count)
{
	struct cluster_join *join = join_begin(snapshot, aliases, alias_count);
	while (join_cluster_step(join, INT64_C(1000000)))
		;
	return join_cluster_end(join);
}
