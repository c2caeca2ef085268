/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resources by the node that they are on: each node, below it the leaves that are on it, and at the end those that are
 * on none. */

#include <stdio.h>

#include "base/attr.h"
#include "model/bundle.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"

#define NOWHERE "on no node"

/* A row: a node, or what is on it; `node` is node_count for what is on none. */
struct place {
	size_t node;
	size_t resource; /* index into cluster.resources, or CLUSTER_NONE for the node's own row */
};

/* A group at the end for what is on no node, where there is such. */
static size_t group_count(const struct cluster *cluster)
{
	return cluster->node_count + (cluster->placed_count > cluster->first_unplaced);
}

static size_t count(const struct world_cluster *wc)
{
	if (wc->cluster == NULL || wc->cluster->pacemaker == NULL)
		return 0;
	return group_count(wc->cluster) + wc->cluster->placed_count;
}

/* Where in cluster.placed the leaves of a group begin. */
static size_t first_of(const struct cluster *cluster, size_t node)
{
	return node < cluster->node_count ? cluster->nodes[node].first_placed
					  : cluster->first_unplaced;
}

/* The last group whose row is at or before this one: groups before it stand in as many rows of their own. */
static struct place place_at(const struct world_cluster *wc, size_t row)
{
	const struct cluster *cluster = wc->cluster;
	assert(row < count(wc));
	size_t low = 0;
	size_t high = group_count(cluster);
	while (high - low > 1) {
		size_t middle = low + (high - low) / 2;
		if (first_of(cluster, middle) + middle <= row)
			low = middle;
		else
			high = middle;
	}
	size_t at = row - (first_of(cluster, low) + low);
	return (struct place){
		.node = low,
		.resource =
			at == 0 ? CLUSTER_NONE : cluster->placed[first_of(cluster, low) + at - 1],
	};
}

static const char *node_name(const struct cluster *cluster, const struct place *place)
{
	return place->node < cluster->node_count ? cluster->nodes[place->node].name : NOWHERE;
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct place place = place_at(wc, row);
	const char *node = node_name(wc->cluster, &place);
	if (place.resource == CLUSTER_NONE)
		return node;
	/* What is active in several places has a row in each. */
	snprintf(scratch, SCRATCH_SIZE, "%s %s", wc->cluster->resources[place.resource].key, node);
	return scratch;
}

static int depth(const struct world_cluster *wc, size_t row)
{
	return place_at(wc, row).resource == CLUSTER_NONE ? 0 : 1;
}

/* Screens show a replica whose parts are all healthy as one row on its host: that of its container,
 * with the workload's cells. Returns the leaf that a leaf's row shows; CLUSTER_NONE: it is hidden. */
static size_t placed_shown_leaf(const struct world_cluster *wc, size_t leaf)
{
	struct replica replica;
	if (!bundle_replica(wc->cluster->pacemaker, leaf, &replica) ||
	    replica.container == CLUSTER_NONE)
		return leaf;
	const size_t parts[] = { replica.container, replica.connection, replica.inner };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		if (parts[i] != CLUSTER_NONE && words_resource_mark(wc, parts[i]) != MARK_OK)
			return leaf;
	}
	if (leaf == replica.container)
		return bundle_workload(&replica);
	return leaf == replica.connection || leaf == replica.inner ? CLUSTER_NONE : leaf;
}

static size_t placed_count_shown(const struct world_cluster *wc, const struct cluster_node *node)
{
	size_t shown = 0;
	for (size_t i = 0; i < node->instances; i++)
		shown += placed_shown_leaf(wc, wc->cluster->placed[node->first_placed + i]) !=
			 CLUSTER_NONE;
	return shown;
}

static bool placed_hides_row(const struct world_cluster *wc, size_t row)
{
	const struct place place = place_at(wc, row);
	if (place.resource != CLUSTER_NONE)
		return placed_shown_leaf(wc, place.resource) == CLUSTER_NONE;
	if (place.node == wc->cluster->node_count)
		return false;
	const struct cluster_node *node = &wc->cluster->nodes[place.node];
	return bundle_is_guest(node) && placed_count_shown(wc, node) == 0;
}

/* A hidden row, which a filter may find, shows its own leaf. */
static struct place placed_shown_at(const struct world_cluster *wc, size_t row)
{
	struct place place = place_at(wc, row);
	const size_t shown = placed_shown_leaf(wc, place.resource);
	if (shown != CLUSTER_NONE)
		place.resource = shown;
	return place;
}

static void subject(const struct world_cluster *wc, size_t row, struct subject *out)
{
	const struct place place = placed_shown_at(wc, row);
	const struct cluster *cluster = wc->cluster;
	if (place.resource != CLUSTER_NONE)
		subject_set(out, SUBJECT_RESOURCE, cluster->resources[place.resource].key);
	else if (place.node < cluster->node_count)
		subject_set(out, SUBJECT_NODE, cluster->nodes[place.node].name);
	else
		subject_set(out, SUBJECT_NONE, NULL);
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct place place = place_at(wc, row);
	if (place.resource != CLUSTER_NONE)
		return resources_table.mark(wc, place.resource);
	return place.node < wc->cluster->node_count
		       ? words_node_mark(wc, &wc->cluster->nodes[place.node])
		       : MARK_NONE;
}

/* The cell of the leaf in this column of the resources, or of the node in that of the nodes (NULL: none). */
static struct field cell_of(const struct world_cluster *wc, size_t row, int64_t now_ms,
			    char *scratch, const char *of_resource, const char *of_node)
{
	const struct place place = place_at(wc, row);
	if (place.resource != CLUSTER_NONE)
		return table_column(&resources_table, of_resource)
			->get(wc, place.resource, now_ms, scratch);
	if (place.node == wc->cluster->node_count || of_node == NULL)
		return cell_none();
	return table_column(&nodes_table, of_node)->get(wc, place.node, now_ms, scratch);
}

CELL(get_name)
{
	const struct place place = place_at(wc, row);
	if (place.node == wc->cluster->node_count && place.resource == CLUSTER_NONE)
		return cell_text(NOWHERE);
	return cell_of(wc, row, now_ms, scratch, "name", "name");
}

CELL_IS(get_state, cell_of(wc, row, now_ms, scratch, "state", "state"))

CELL(get_count)
{
	const struct place place = place_at(wc, row);
	const struct cluster *cluster = wc->cluster;
	if (place.resource != CLUSTER_NONE)
		return cell_none();
	if (place.node < cluster->node_count)
		return cell_count((int64_t)cluster->nodes[place.node].instances);
	return cell_count((int64_t)(cluster->placed_count - cluster->first_unplaced));
}

/* The clone, group or bundle that it is in. */
CELL(get_within)
{
	const struct place place = place_at(wc, row);
	const struct cluster_resource *resources = wc->cluster->resources;
	if (place.resource == CLUSTER_NONE)
		return cell_none();
	size_t top = place.resource;
	while (resources[top].pcmk->parent >= 0)
		top = (size_t)resources[top].pcmk->parent;
	return top == place.resource ? cell_none() : cell_text(resources[top].pcmk->id);
}

CELL_IS(get_flags, cell_of(wc, row, now_ms, scratch, "flags", "flags"))
CELL_IS(get_fail_count, cell_of(wc, row, now_ms, scratch, "fail_count", NULL))
CELL_IS(get_since, cell_of(wc, row, now_ms, scratch, "since", NULL))
CELL_IS(get_agent, cell_of(wc, row, now_ms, scratch, "agent", NULL))

static const struct column columns[] = {
	{ "name", "NODE, RESOURCE", 14, 60, 3, 1, ALIGN_LEFT, get_name, NULL },
	{ "state", "STATE", 17, 40, 2, 1, ALIGN_PROSE, get_state, NULL },
	{ "resources", "RES", 4, 6, 0, 2, ALIGN_RIGHT, get_count, NULL },
	{ "within", "PART OF", 12, 40, 2, 3, ALIGN_LEFT, get_within, NULL },
	{ "flags", "FLAGS", 10, 40, 2, 2, ALIGN_PROSE, get_flags, NULL },
	{ "fail_count", "FAILS", 8, 8, 0, 3, ALIGN_RIGHT, get_fail_count, NULL },
	{ "since", "SINCE", 8, 12, 0, 4, ALIGN_RIGHT, get_since, NULL },
	{ "agent", "AGENT", 16, 60, 2, 5, ALIGN_LEFT, get_agent, NULL },
};

static const char *also(const struct world_cluster *wc, size_t row, size_t which)
{
	const struct place place = place_at(wc, row);
	return place.resource == CLUSTER_NONE
		       ? NULL
		       : resource_also(&wc->cluster->resources[place.resource], which);
}

static enum layer column_layer(size_t column)
{
	const struct column *c = &columns[column];
	bool remembered = c->get == get_fail_count || c->get == get_since;
	return remembered ? LAYER_HISTORY : LAYER_PACEMAKER;
}

static const char *placed_note(const struct world_cluster *wc, size_t row, int width, char *scratch)
{
	const size_t resource = placed_shown_at(wc, row).resource;
	return resource == CLUSTER_NONE ? NULL
					: words_resource_serves(wc, resource, width, scratch);
}

static struct field placed_screen_cell(const struct world_cluster *wc, size_t row, size_t column,
				       int64_t now_ms, char *scratch)
{
	const struct place place = placed_shown_at(wc, row);
	const struct column *c = &columns[column];
	if (c->get == get_count && place.resource == CLUSTER_NONE &&
	    place.node < wc->cluster->node_count)
		return cell_count((int64_t)placed_count_shown(wc, &wc->cluster->nodes[place.node]));
	if (c->get == get_count || c->get == get_within ||
	    place.resource == place_at(wc, row).resource)
		return c->get(wc, row, now_ms, scratch);
	return table_column(&resources_table, c->name)->get(wc, place.resource, now_ms, scratch);
}

const struct table placed_table = {
	.name = "placed",
	.title = "Resources by node",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.also = also,
	.depth = depth,
	.subject = subject,
	.mark = mark,
	.hides_row = placed_hides_row,
	.screen_cell = placed_screen_cell,
	.note = placed_note,
	.layer = LAYER_PACEMAKER,
	.column_layer = column_layer,
};
