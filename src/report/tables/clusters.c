/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All clusters of a run, a line each, the worst first. */

#include <inttypes.h>
#include <stdio.h>

#include "base/attr.h"
#include "model/merged.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"

static size_t count(const struct world_cluster *wc)
{
	return wc->world == NULL ? 0 : wc->world->count;
}

/* The cluster of a row: grave ones first, equals in the order of the configuration. */
static const struct world_cluster *cluster_at(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	if (wc->world->worst_first != NULL)
		return &wc->world->clusters[wc->world->worst_first[row]];
	for (int severity = SEVERITY_COUNT - 1; severity >= 0; severity--) {
		for (size_t i = 0; i < wc->world->count; i++) {
			if ((int)world_severity(&wc->world->clusters[i]) == severity && row-- == 0)
				return &wc->world->clusters[i];
		}
	}
	return &wc->world->clusters[0];
}

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return cluster_at(wc, row)->name;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	return verdict_mark(cluster_at(wc, row));
}

CELL_IS(get_name, cell_text(cluster_at(wc, row)->name))

CELL(get_verdict)
{
	struct arena *arena = arena_new();
	const struct verdict verdict = verdict_of(cluster_at(wc, row), arena);
	scratch[0] = '\0';
	cell_append(scratch, SCRATCH_SIZE, "", verdict.word);
	struct field field = cell_text_as(scratch, mark_severity(verdict.mark));
	if (item_has_recovery(&verdict.first))
		field.plain = verdict_word(cluster_at(wc, row)->problems->verdict);
	arena_free(arena);
	return field;
}

CELL(get_quorum)
{
	const struct cluster *c = cluster_at(wc, row)->cluster;
	int8_t quorate = TRI_UNKNOWN;
	if (c != NULL && c->corosync != NULL)
		quorate = c->corosync->quorate;
	else if (c != NULL && c->pacemaker != NULL)
		quorate = c->pacemaker->summary.quorate;
	struct field field = cell_truth(quorate, "yes", "NO");
	if (quorate == TRI_FALSE)
		field.severity = SEVERITY_CRITICAL;
	return field;
}

/* "2/3", which stands out where some are missing. */
static struct field part_of(int64_t well, int64_t all, char *scratch)
{
	if (well < 0 || all < 0)
		return cell_none();
	snprintf(scratch, SCRATCH_SIZE, "%" PRId64 "/%" PRId64, well, all);
	return cell_text_as(scratch, well < all ? SEVERITY_WARNING : SEVERITY_OK);
}

CELL(get_nodes)
{
	const struct cluster *c = cluster_at(wc, row)->cluster;
	return c == NULL ? cell_none()
			 : part_of(c->counts.nodes.joined, c->counts.nodes.total, scratch);
}

/* Those that run; what is stopped may be so on purpose. On a node that is UNCLEAN nobody knows whether one does. */
CELL(get_resources)
{
	const struct cluster *c = cluster_at(wc, row)->cluster;
	if (c == NULL || c->counts.resources.running < 0)
		return cell_none();
	snprintf(scratch, SCRATCH_SIZE, "%" PRId64 "/%" PRId64,
		 c->counts.resources.running - c->counts.resources.faulty,
		 c->counts.resources.instances);
	bool wrong = c->counts.resources.failed > 0 || c->on_unclean > 0;
	return cell_text_as(scratch, wrong ? SEVERITY_WARNING : SEVERITY_OK);
}

/* Those that are up, or that nobody checks and whose node is there. */
CELL(get_servers)
{
	const struct cluster *c = cluster_at(wc, row)->cluster;
	if (c == NULL || c->counts.haproxy.servers < 0)
		return cell_none();
	int64_t in_use = c->counts.haproxy.servers_up + c->counts.haproxy.servers_no_check;
	for (size_t i = 0; i < c->node_count; i++) {
		if (node_is_away(&c->nodes[i]))
			in_use -= (int64_t)c->nodes[i].servers_no_check;
	}
	return part_of(in_use, c->counts.haproxy.servers, scratch);
}

/* Of the oldest that is known; sources that answer in time are live, and their ages would only tick. A blank parts the word from the problem. */
CELL(get_age)
{
	const struct snapshot *snapshot = cluster_at(wc, row)->snapshot;
	int64_t oldest = -1;
	bool lost = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		int64_t age = fetch_age_ms(&source->status, now_ms);
		oldest = age > oldest ? age : oldest;
		lost = lost || source_is_lost(source, now_ms);
	}
	if (oldest < 0)
		return cell_none();
	if (!lost)
		return (struct field){ .type = FIELD_TEXT, .text = "live ", .plain = "live" };
	struct field field = cell_number(FIELD_DURATION, oldest / 1000 * 1000);
	field.severity = SEVERITY_WARNING;
	return field;
}

/* What is wrong most. */
CELL(get_problem)
{
	struct arena *arena = arena_new();
	const struct verdict verdict = verdict_of(cluster_at(wc, row), arena);
	scratch[0] = '\0';
	cell_append(scratch, SCRATCH_SIZE, "",
		    verdict.first.cause != NULL ? item_text(&verdict.first, arena) : verdict.text);
	arena_free(arena);
	return cell_text(scratch);
}

/* As a filter finds them: "site:berlin stage:test". */
CELL(get_labels)
{
	const struct labels *labels = cluster_at(wc, row)->labels;
	return labels == NULL || labels->text == NULL ? cell_none() : cell_text(labels->text);
}

static const struct column columns[] = {
	{ "name", "CLUSTER", 8, 40, 2, 1, ALIGN_LEFT, get_name, NULL },
	{ "verdict", "STATE", 8, 10, 0, 1, ALIGN_LEFT, get_verdict, NULL },
	{ "quorum", "QUORUM", 6, 6, 0, 2, ALIGN_LEFT, get_quorum, NULL },
	{ "nodes", "NODES", 5, 9, 0, 2, ALIGN_RIGHT, get_nodes, NULL },
	{ "resources", "RUNNING", 7, 13, 0, 4, ALIGN_RIGHT, get_resources, NULL },
	{ "servers", "SERVERS", 7, 13, 0, 5, ALIGN_RIGHT, get_servers, NULL },
	{ "age", "AGE", 10, 10, 0, 2, ALIGN_RIGHT, get_age, NULL },
	{ "problem", "PROBLEM", 12, 0, 4, 2, ALIGN_PROSE, get_problem, NULL },
	{ "labels", "LABELS", 24, 40, 0, 6, ALIGN_LIST, get_labels, NULL },
};

/* The headline, where the whole sentence does not fit. */
static const char *shorter(const struct world_cluster *wc, size_t row, size_t column, int width,
			   char *scratch)
{
	if (columns[column].get != get_problem)
		return NULL;
	struct arena *arena = arena_new();
	const struct verdict verdict = verdict_of(cluster_at(wc, row), arena);
	scratch[0] = '\0';
	if (verdict.first.cause != NULL)
		cell_append(scratch, SCRATCH_SIZE, "", item_headline(&verdict.first, width, arena));
	arena_free(arena);
	return verdict.first.cause != NULL ? scratch : NULL;
}

/* Each server once, and one that is DOWN by design as healthy. */
static struct field clusters_count_servers(const struct cluster *c, char *scratch)
{
	const struct server_tally *all = &c->merged.servers;
	int64_t healthy = merged_count_in_use(all) + merged_count_idle(all);
	for (size_t i = 0; i < c->node_count; i++) {
		if (node_is_away(&c->nodes[i]))
			healthy -= c->nodes[i].servers_once.by_use[SERVER_UNCHECKED];
	}
	return part_of(healthy, all->total, scratch);
}

/* Screens count neither the guest nodes of bundle replicas nor the copies of a server. */
static struct field clusters_screen_cell(const struct world_cluster *wc, size_t row, size_t column,
					 int64_t now_ms, char *scratch)
{
	const struct cluster *c = cluster_at(wc, row)->cluster;
	const struct field field = columns[column].get(wc, row, now_ms, scratch);
	if (field.type == FIELD_NONE)
		return field;
	if (columns[column].get == get_nodes)
		return part_of(c->counts.nodes.joined - c->counts.support.joined,
			       c->counts.nodes.total - c->counts.support.nodes, scratch);
	return columns[column].get == get_servers ? clusters_count_servers(c, scratch) : field;
}

const struct table clusters_table = {
	.name = "clusters",
	.title = "Clusters",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.of_world = true,
	.kind = SUBJECT_CLUSTER,
	.mark = mark,
	.shorter = shorter,
	.screen_cell = clusters_screen_cell,
};
