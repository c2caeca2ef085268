/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "model/bundle.h"
#include "model/cib.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"

ROWS(node_at, struct cluster_node, wc->cluster, nodes, node_count)

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return node_at(wc, row)->name;
}

/* How the node itself stands comes first, but none is well that another layer has something against: who asks for what
 * is wrong is to see it here as in the overview. */
static enum mark mark(const struct world_cluster *wc, size_t row)
{
	enum mark own = words_node_mark(wc, node_at(wc, row));
	enum mark all = layers_table.mark(wc, row);
	if (own < MARK_WARNING && all >= MARK_WARNING)
		return MARK_WARNING;
	return own == MARK_OK && all == MARK_INFO ? MARK_INFO : own;
}

CELL_IS(get_name, cell_text(node_at(wc, row)->name))

CELL(get_state)
{
	const struct cluster_node *node = node_at(wc, row);
	if (snapshot_is_haproxy_only(wc->snapshot))
		return (struct field){ .plain = node_state_word(wc->cluster, node) };
	return cell_text_as(node_state_word(wc->cluster, node),
			    mark_severity(words_node_mark(wc, node)));
}

CELL_IS(get_flags, cell_text(node_flags(node_at(wc, row), scratch, SCRATCH_SIZE)))

CELL(get_corosync)
{
	const struct cluster_node *node = node_at(wc, row);
	bool lost = node->coro != NULL && node->coro->member == TRI_FALSE;
	return cell_text_as(node_corosync_word(node), lost ? SEVERITY_WARNING : SEVERITY_OK);
}

/* The links to this node, as the local one sees them: "2/2". */
CELL(get_links)
{
	const struct cluster_node *node = node_at(wc, row);
	size_t total = 0;
	size_t up = 0;
	if (node->coro != NULL)
		corosync_links_of(wc->cluster, node->coro, &total, &up);
	if (total == 0)
		return cell_none();
	snprintf(scratch, SCRATCH_SIZE, "%zu/%zu", up, total);
	return cell_text_as(scratch, up < total ? SEVERITY_WARNING : SEVERITY_OK);
}

CELL(get_votes)
{
	const struct cluster_node *node = node_at(wc, row);
	return node->coro == NULL ? cell_none() : cell_count(node->coro->votes);
}

CELL(get_resources)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node->pcmk == NULL || pacemaker_omits(wc->cluster->pacemaker, PCMK_OMITS_RESOURCES))
		return cell_none();
	int64_t running = node->pcmk->resources_running >= 0 ? node->pcmk->resources_running
							     : (int64_t)node->instances;
	if (node->pcmk->unclean != TRI_TRUE || running == 0)
		return cell_count(running);
	/* Nobody knows whether they run. */
	snprintf(scratch, SCRATCH_SIZE, "%" PRId64 "?", running);
	struct field field = cell_text_as(scratch, SEVERITY_UNKNOWN);
	field.is_uncertain = true;
	return field;
}

CELL(get_failed)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node->pcmk == NULL || node->instances_failed == 0)
		return cell_none();
	struct field field = cell_count((int64_t)node->instances_failed);
	field.severity = mark_severity(node_failed_mark(node));
	return field;
}

/* The HAProxy servers that live here, those that get traffic first: "5/6". */
CELL(get_servers)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node->server_count == 0)
		return cell_none();
	bool lost = node->servers_no_check > 0 && node_is_away(node);
	/* People read each server once. CSV keeps counting its copies. */
	char *plain = scratch + SCRATCH_SIZE / 2;
	words_node_servers(wc, node, scratch, SCRATCH_SIZE / 2);
	snprintf(plain, SCRATCH_SIZE / 2, "%zu/%zu",
		 node->servers_up + (lost ? 0 : node->servers_no_check), node->server_count);
	enum severity severity = mark_severity(node->servers_mark);
	if (lost && severity < SEVERITY_WARNING)
		severity = SEVERITY_WARNING;
	struct field field = cell_text_as(
		scratch, words_node_is_outdated(wc, node) ? SEVERITY_UNKNOWN : severity);
	field.plain = plain;
	return field;
}

CELL(get_type)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node->pcmk == NULL || node->pcmk->type == PCMK_NODE_UNKNOWN)
		return cell_none();
	return cell_text(pcmk_node_type_name(node->pcmk->type));
}

CELL(get_addresses)
{
	const struct cluster_node *node = node_at(wc, row);
	return cell_list(node->addresses, node->address_count, scratch);
}

CELL(nodes_get_aliases)
{
	const struct cluster_node *node = node_at(wc, row);
	return cell_list(node->aliases, node->alias_count, scratch);
}

CELL(get_health)
{
	const struct cluster_node *node = node_at(wc, row);
	return cell_text(node->pcmk == NULL ? NULL : node->pcmk->health);
}

CELL(get_id)
{
	const struct cluster_node *node = node_at(wc, row);
	return cell_text(node->pcmk == NULL ? NULL : node->pcmk->id);
}

/* Columns of node attributes, which a person names: "@hana_t01_roles". One that has no name yet is empty, and so not shown. */
#define ATTRIBUTE_COLUMNS 6
#define ATTRIBUTE_SIZE    128

static struct {
	char name[ATTRIBUTE_SIZE]; /* with the "@" */
} attributes[ATTRIBUTE_COLUMNS] = { { "@1" }, { "@2" }, { "@3" }, { "@4" }, { "@5" }, { "@6" } };
static size_t attributes_named; /* in all: the next goes round */

/* Those of a node that is offline are only in the configuration, where they are permanent. */
static const char *attribute_of(const struct world_cluster *wc, size_t row, const char *name)
{
	const struct cluster_node *node = node_at(wc, row);
	const char *value = pcmk_attribute(node->pcmk, name);
	const struct cib_node *configured =
		value != NULL ? NULL : cib_node_find(wc->cluster->cib, node->name);
	return configured == NULL ? value : cib_value(&configured->attributes, name);
}

#define ATTRIBUTE_GETTER(n_) \
	static struct field get_attribute_##n_(const struct world_cluster *wc, size_t row, \
					       UNUSED int64_t now_ms, UNUSED char *scratch) \
	{ \
		bool named = n_ < attributes_named; \
		return cell_text(named ? attribute_of(wc, row, attributes[n_].name + 1) : NULL); \
	}
ATTRIBUTE_GETTER(0)
ATTRIBUTE_GETTER(1)
ATTRIBUTE_GETTER(2)
ATTRIBUTE_GETTER(3)
ATTRIBUTE_GETTER(4)
ATTRIBUTE_GETTER(5)

#define ATTRIBUTE_COLUMN(n_) \
	{ \
		attributes[n_].name, attributes[n_].name, 4, 40, 2, 4, ALIGN_LEFT, \
			get_attribute_##n_, NULL \
	}

static const struct column columns[] = {
	{ "name", "NODE", 8, 40, 3, 1, ALIGN_LEFT, get_name, NULL },
	{ "state", "PACEMAKER", 17, 32, 2, 1, ALIGN_LEFT, get_state, NULL },
	{ "flags", "FLAGS", 6, 24, 1, 3, ALIGN_PROSE, get_flags, NULL },
	{ "corosync", "COROSYNC", 8, 8, 0, 2, ALIGN_LEFT, get_corosync, NULL },
	{ "links", "LINKS", 5, 7, 0, 5, ALIGN_RIGHT, get_links, NULL },
	{ "votes", "VOTES", 5, 6, 0, 8, ALIGN_RIGHT, get_votes, NULL },
	{ "resources", "RES", 4, 6, 0, 2, ALIGN_RIGHT, get_resources, NULL },
	{ "failed", "FAILED", 6, 6, 0, 2, ALIGN_RIGHT, get_failed, NULL },
	{ "servers", "SERVERS", 7, 12, 0, 2, ALIGN_RIGHT, get_servers, NULL },
	{ "type", "TYPE", 6, 7, 0, 7, ALIGN_LEFT, get_type, NULL },
	{ "addresses", "ADDRESSES", 12, 60, 3, 6, ALIGN_LIST, get_addresses, NULL },
	{ "health", "HEALTH", 6, 6, 0, 9, ALIGN_LEFT, get_health, NULL },
	{ "id", "ID", 4, 12, 0, 9, ALIGN_LEFT, get_id, NULL },
	{ "aliases", "ALIASES", 7, 40, 1, 9, ALIGN_LIST, nodes_get_aliases, NULL },
	ATTRIBUTE_COLUMN(0),
	ATTRIBUTE_COLUMN(1),
	ATTRIBUTE_COLUMN(2),
	ATTRIBUTE_COLUMN(3),
	ATTRIBUTE_COLUMN(4),
	ATTRIBUTE_COLUMN(5),
};

static const struct column *name_column(const char *name)
{
	if (name == NULL) {
		attributes_named = 0;
		for (size_t i = 0; i < ATTRIBUTE_COLUMNS; i++)
			snprintf(attributes[i].name, ATTRIBUTE_SIZE, "@%zu", i + 1);
		return NULL;
	}
	if (name[1] == '\0' || strlen(name) >= ATTRIBUTE_SIZE)
		return NULL;
	size_t slot = attributes_named++ % ATTRIBUTE_COLUMNS;
	strcpy(attributes[slot].name, name);
	return &columns[ARRAY_SIZE(columns) - ATTRIBUTE_COLUMNS + slot];
}

/* The first column names the row, whoever knows it. */
static enum layer column_layer(size_t column)
{
	const struct column *c = &columns[column];
	if (c->get == get_corosync || c->get == get_links || c->get == get_votes)
		return LAYER_COROSYNC;
	return c->get == get_servers || c->get == nodes_get_aliases ? LAYER_HAPROXY
								    : LAYER_PACEMAKER;
}

/* Pacemaker counts a replica twice: as a container, and as a connection. */
static int64_t nodes_count_connections(const struct cluster *cluster,
				       const struct cluster_node *node)
{
	int64_t count = 0;
	for (size_t i = 0; cluster->counts.support.nodes > 0 && i < node->instances; i++)
		count += bundle_shown_leaf(cluster, cluster->placed[node->first_placed + i]) ==
			 CLUSTER_NONE;
	return count;
}

static struct field nodes_screen_cell(const struct world_cluster *wc, size_t row, size_t column,
				      int64_t now_ms, char *scratch)
{
	const struct cluster_node *node = node_at(wc, row);
	struct field field = columns[column].get(wc, row, now_ms, scratch);
	if (columns[column].get == get_resources && field.type == FIELD_COUNT)
		field.number = MAX(field.number - nodes_count_connections(wc->cluster, node), 0);
	return field;
}

/* Even a failed replica is shown as a resource, and not as a node. */
static bool nodes_is_replica(const struct world_cluster *wc, size_t row)
{
	return bundle_is_guest(node_at(wc, row));
}

const struct table nodes_table = {
	.name = "nodes",
	.title = "Nodes",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.name_column = name_column,
	.count = count,
	.key = key,
	.kind = SUBJECT_NODE,
	.mark = mark,
	.hides_row = nodes_is_replica,
	.screen_cell = nodes_screen_cell,
	.layer = LAYER_PACEMAKER,
	.column_layer = column_layer,
};
