/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the instances that exist only because of how Pacemaker implements bundles. */

#include "base/text.h"
#include "model/bundle.h"
#include "model/join/steps.h"

static void join_bundles_mark(struct cluster_join *join, size_t leaf)
{
	struct cluster_counts *counts = &join->cluster->counts;
	struct cluster_resource *r = &join->resources[leaf];
	const bool is_running = pcmk_is_running(r->pcmk) && !r->last_known;
	r->is_support = true;
	counts->support.instances++;
	counts->support.running += is_running;
	counts->support.faulty += is_running && r->pcmk->failed == TRI_TRUE;
	counts->support.unknown += r->last_known;
	counts->support.unwatched += r->unwatched;
}

/* The hosts on which a clone is not meant to run. A ban by crm_resource is temporary. */
static size_t join_bundles_count_excluded(const struct cluster *cluster, const char *clone)
{
	struct map hosts = { 0 };
	const size_t first = map_get(&cluster->bans_of, clone);
	for (size_t at = first == MAP_NONE ? 0 : first + 1; at != 0;
	     at = cluster->bans[at - 1].next) {
		const struct pcmk_ban *ban = cluster->bans[at - 1].ban;
		const struct cluster_node *node = cluster_node_find(cluster, ban->node);
		if (node != NULL && node->pcmk != NULL && node->pcmk->type != PCMK_NODE_BUNDLE &&
		    ban->score <= -PCMK_INFINITY && ban->promoted_only != TRI_TRUE &&
		    !text_has_prefix(text_or(ban->id, ""), "cli-"))
			map_add(&hosts, node->name, 0);
	}
	const size_t count = hosts.used;
	map_done(&hosts);
	return count;
}

/* By default a clone has an instance for every node, even for the guests that cannot run one. */
static void join_bundles_mark_surplus(struct cluster_join *join, size_t clone)
{
	const struct cluster *cluster = join->cluster;
	const struct pcmk_resource *all = cluster->pacemaker->resources;
	const size_t end = pcmk_subtree_end(cluster->pacemaker, clone);
	if (end - clone - 1 != cluster->pacemaker->node_count || !pcmk_is_leaf(&all[clone + 1]))
		return;
	size_t surplus = (size_t)cluster->counts.support.nodes +
			 join_bundles_count_excluded(cluster, all[clone].id);
	for (size_t i = end - 1; i > clone && surplus > 0; i--) {
		if (all[i].role != PCMK_ROLE_STOPPED || all[i].failed == TRI_TRUE)
			continue;
		join_bundles_mark(join, i);
		surplus--;
	}
}

bool join_bundles(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (cluster->counts.resources.bundles <= 0)
		return false;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->resource_count; n++) {
		const size_t i = join->cursor++;
		if (bundle_is_support(cluster->pacemaker, i))
			join_bundles_mark(join, i);
		else if (join->resources[i].pcmk->kind == PCMK_CLONE &&
			 cluster->counts.support.nodes > 0)
			join_bundles_mark_surplus(join, i);
	}
	return join->cursor < cluster->resource_count;
}
