/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the next node for rolling maintenance: replicas first, then primaries, and the DC last. */

#include "actions/jobs/order_next.h"

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/jobs/values.h"
#include "base/arena.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/statement.h"
#include "model/tri.h"

/* Any other node's rank is its number of promoted instances: Galera has one on each node. */
#define RANK_DC   (SIZE_MAX - 1)
#define RANK_NONE SIZE_MAX

static bool job_order_is_promoted(const struct cluster *cluster, size_t resource, const char *node)
{
	const struct pcmk_resource *r = cluster->resources[resource].pcmk;
	return r->role == PCMK_ROLE_PROMOTED && pcmk_is_leaf(r) && bundle_is_on(cluster, r, node);
}

static size_t job_order_rank(const struct cluster *cluster, const char *name)
{
	const struct pcmk_node *node = cluster_pacemaker_node(cluster, name);
	if (node != NULL && node->dc == TRI_TRUE)
		return RANK_DC;
	size_t promoted = 0;
	for (size_t i = 0; i < cluster->resource_count; i++)
		promoted += job_order_is_promoted(cluster, i, name);
	return promoted;
}

const char *job_order_next(const struct cluster *cluster, const char *names, struct arena *arena)
{
	const char *next = "";
	size_t best = RANK_NONE;
	char *rest = arena_strdup(arena, names);
	for (char *name; (name = strsep(&rest, " ")) != NULL;) {
		size_t rank = name[0] == '\0' ? RANK_NONE : job_order_rank(cluster, name);
		if (rank < best) {
			best = rank;
			next = name;
		}
	}
	return next;
}

#define PROMOTED_NAMED 2

const char *job_order_reason(const struct cluster *cluster, const char *node, struct arena *arena)
{
	const bool is_dc = job_order_rank(cluster, node) == RANK_DC;
	struct vec ids = { 0 };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		if (job_order_is_promoted(cluster, i, node))
			VEC_PUSH(&ids, const char *, cluster->resources[i].pcmk->id);
	}
	if (ids.count == 0)
		return is_dc ? "DC" : "no promoted resources";
	const char *promoted = statement_list_names(&(struct names){ ids.items, ids.count },
						    PROMOTED_NAMED, arena);
	const char *reason = arena_printf(arena, "%spromoted: %s", is_dc ? "DC; " : "", promoted);
	vec_done(&ids);
	return reason;
}

const char *job_order_nodes(const struct cluster *cluster, const char *const *words, size_t count,
			    struct arena *arena, struct error *err)
{
	const char *names = "";
	for (size_t i = 0; i < count; i++) {
		const char *name = lookup_node_name(cluster, words[i]);
		if (lookup_node(cluster, name, err) == NULL)
			return NULL;
		if (!text_has_word(names, name))
			names = job_words_add(names, name, arena);
	}
	for (size_t i = 0; count == 0 && i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		if (pacemaker_node_is_member(node) && strchr(node->name, ' ') == NULL)
			names = job_words_add(names, node->name, arena);
	}
	if (names[0] == '\0')
		return lookup_pacemaker(cluster, err) ? error_null(err, "the cluster has no nodes")
						      : NULL;
	const char *ordered = "";
	for (const char *name; (name = job_order_next(cluster, names, arena))[0] != '\0';
	     names = job_words_without(names, name, arena))
		ordered = job_words_add(ordered, name, arena);
	return ordered;
}
