/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/jobs/order_next.h"

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/jobs/values.h"
#include "base/arena.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/tri.h"

enum rank { RANK_LEADS_NOTHING = 0, RANK_LEADS, RANK_DC, RANK_NONE };

static const struct pcmk_resource *job_order_find_led(const struct cluster *cluster,
						      const char *node)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->role == PCMK_ROLE_PROMOTED && pcmk_is_leaf(r) &&
		    text_is_among(r->nodes, r->node_count, node))
			return r;
	}
	return NULL;
}

static enum rank job_order_rank(const struct cluster *cluster, const char *name)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	if (node != NULL && node->pcmk != NULL && node->pcmk->dc == TRI_TRUE)
		return RANK_DC;
	return job_order_find_led(cluster, name) != NULL ? RANK_LEADS : RANK_LEADS_NOTHING;
}

const char *job_order_next(const struct cluster *cluster, const char *names, struct arena *arena)
{
	const char *next = "";
	enum rank best = RANK_NONE;
	char *rest = arena_strdup(arena, names);
	for (char *name; (name = strsep(&rest, " ")) != NULL;) {
		enum rank rank = name[0] == '\0' ? RANK_NONE : job_order_rank(cluster, name);
		if (rank < best) {
			best = rank;
			next = name;
		}
	}
	return next;
}

const char *job_order_reason(const struct cluster *cluster, const char *node, struct arena *arena)
{
	const struct pcmk_resource *led = job_order_find_led(cluster, node);
	if (job_order_rank(cluster, node) == RANK_DC)
		return led == NULL ? "DC" : arena_printf(arena, "DC; promoted: %s", led->id);
	return led == NULL ? "no promoted resources" : arena_printf(arena, "promoted: %s", led->id);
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
		if (node != NULL && node->type == PCMK_NODE_MEMBER &&
		    strchr(node->name, ' ') == NULL)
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
