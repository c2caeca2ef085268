/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"

ROWS(resource_at, struct cluster_resource, wc->cluster, resources, resource_count)

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return resource_at(wc, row)->key;
}

static int depth(const struct world_cluster *wc, size_t row)
{
	return resource_at(wc, row)->pcmk->depth;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	return words_resource_mark(wc, row);
}

/* Of what stands below another row that one tells how much is left. */
static bool is_down(const struct world_cluster *wc, size_t row)
{
	return resource_at(wc, row)->pcmk->parent < 0 &&
	       resource_sum(wc->cluster, row).units_running == 0;
}

/* A node that is UNCLEAN is the cause of all that is unknown on it. */
static bool follows(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	return resource_sum(wc->cluster, row).unclean > 0;
}

static bool resources_is_replica(const struct world_cluster *wc, size_t row)
{
	return resource_at(wc, row)->pcmk->kind == PCMK_REPLICA;
}

/* A clone's instance for a node that cannot run one. */
static bool resources_is_surplus(const struct world_cluster *wc, size_t row)
{
	const struct cluster_resource *r = resource_at(wc, row);
	return r->is_support && !resources_is_replica(wc, (size_t)r->pcmk->parent);
}

CELL(get_name)
{
	const struct pcmk_resource *r = resource_at(wc, row)->pcmk;
	if (r->kind != PCMK_REPLICA)
		return cell_text(r->id);
	snprintf(scratch, SCRATCH_SIZE, "replica %s", r->id);
	return cell_text(scratch);
}

CELL(get_state)
{
	assert(row < count(wc));
	/* "Started" is not what is wrong in the row of a resource that has failed earlier, or is not managed. */
	const bool is_well = resource_mark(wc->cluster, row) == MARK_OK ||
			     resource_is_only_unmanaged(wc->cluster, row);
	return cell_text_as(resource_state_word(wc, row, scratch),
			    is_well ? SEVERITY_OK : mark_severity(mark(wc, row)));
}

CELL(get_nodes)
{
	assert(row < count(wc));
	return cell_text(resource_nodes(wc->cluster, row, scratch, SCRATCH_SIZE));
}

CELL(get_flags)
{
	assert(row < count(wc));
	return cell_text_as(resource_flags(wc->cluster, row, scratch, SCRATCH_SIZE),
			    resource_is_only_unmanaged(wc->cluster, row) ? SEVERITY_WARNING
									 : SEVERITY_OK);
}

CELL(get_fail_count)
{
	const struct cluster_resource *resource = resource_at(wc, row);
	int32_t fails = resource_fail_count(wc->cluster, row);
	if (fails < 0)
		return cell_none();
	struct field field = cell_score(fails);
	int32_t threshold = resource->migration_threshold;
	field.severity = fails >= PCMK_INFINITY || (threshold > 0 && fails >= threshold)
				 ? SEVERITY_CRITICAL
				 : SEVERITY_WARNING;
	return field;
}

CELL(get_threshold)
{
	int32_t threshold = resource_at(wc, row)->migration_threshold;
	/* INFINITY is what a resource without a limit has. */
	if (threshold < 0 || threshold >= PCMK_INFINITY)
		return cell_none();
	return cell_score(threshold);
}

CELL(get_last_failure)
{
	const struct cluster_resource *resource = resource_at(wc, row);
	const struct stamp *last = NULL;
	for (size_t i = 0; i < resource->fail_count_count; i++) {
		const struct stamp *stamp = &resource->fail_counts[i]->last_failure;
		if (last == NULL || stamp->ms > last->ms)
			last = stamp;
	}
	return last == NULL ? cell_none() : cell_age_or_stamp(last, now_ms, scratch);
}

CELL(get_since)
{
	const struct stamp since = { .ms = resource_at(wc, row)->since_ms };
	return cell_age(&since, now_ms);
}

CELL(get_agent)
{
	const struct pcmk_resource *r = resource_at(wc, row)->pcmk;
	if (r->kind == PCMK_BUNDLE)
		return cell_text(r->image);
	/* Class and provider are on its page. */
	const char *type = r->agent == NULL ? NULL : strrchr(r->agent, ':');
	return cell_text(type == NULL || type[1] == '\0' ? r->agent : type + 1);
}

static const char *also(const struct world_cluster *wc, size_t row, size_t which)
{
	return resource_also(resource_at(wc, row), which);
}

CELL(get_kind)
{
	const struct pcmk_resource *r = resource_at(wc, row)->pcmk;
	if (r->kind == PCMK_CLONE && r->promotable == TRI_TRUE)
		return cell_text("promotable clone");
	return cell_text(pcmk_kind_name(r->kind));
}

CELL_IS(get_target_role, cell_text(resource_at(wc, row)->pcmk->target_role))
CELL_IS(get_managed, cell_truth(resource_at(wc, row)->pcmk->managed, "yes", "no"))
CELL_IS(get_description, cell_text(resource_at(wc, row)->pcmk->description))

static const struct column columns[] = {
	{ "name", "RESOURCE", 12, 60, 3, 1, ALIGN_LEFT, get_name, NULL },
	{ "state", "STATE", 13, 40, 2, 1, ALIGN_PROSE, get_state, NULL },
	{ "nodes", "NODE", 12, 60, 3, 2, ALIGN_LIST, get_nodes, NULL },
	{ "flags", "FLAGS", 10, 40, 2, 2, ALIGN_PROSE, get_flags, NULL },
	{ "fail_count", "FAILS", 8, 8, 0, 3, ALIGN_RIGHT, get_fail_count, NULL },
	{ "since", "SINCE", 8, 12, 0, 4, ALIGN_RIGHT, get_since, NULL },
	{ "threshold", "LIMIT", 5, 8, 0, 5, ALIGN_RIGHT, get_threshold, NULL },
	{ "agent", "AGENT", 16, 60, 2, 5, ALIGN_LEFT, get_agent, NULL },
	{ "kind", "KIND", 9, 16, 0, 6, ALIGN_LEFT, get_kind, NULL },
	{ "target_role", "TARGET", 7, 10, 0, 8, ALIGN_LEFT, get_target_role, NULL },
	{ "managed", "MANAGED", 7, 7, 0, 9, ALIGN_LEFT, get_managed, NULL },
	{ "last_failure", "LAST FAILURE", 16, 25, 0, 7, ALIGN_RIGHT, get_last_failure, NULL },
	{ "description", "DESCRIPTION", 12, 60, 1, 9, ALIGN_PROSE, get_description, NULL },
};

static enum layer column_layer(size_t column)
{
	const struct column *c = &columns[column];
	bool remembered = c->get == get_fail_count || c->get == get_since ||
			  c->get == get_threshold || c->get == get_last_failure;
	return remembered ? LAYER_HISTORY : LAYER_PACEMAKER;
}

/* Where a clone runs, as services say it: "all 3", "without ctl2"; NULL where that is not known or not so simple. */
static const char *places(const struct cluster *cluster, size_t row, char *scratch)
{
	struct node_set set = { 0 };
	const char *without = NULL;
	size_t members = 0;
	size_t used = 0;
	node_set_add(&set, cluster, row);
	if (set.more > 0 || set.others[0] != NULL || resource_sum(cluster, row).unclean > 0)
		return NULL;
	for (size_t i = 0; i < cluster->node_count && i < NODE_SET_KNOWN; i++) {
		bool is_used = (set.known[i / 64] >> (i % 64) & 1) != 0;
		if (!node_is_member(&cluster->nodes[i]) && is_used)
			return NULL;
		members += node_is_member(&cluster->nodes[i]);
		used += is_used;
		if (node_is_member(&cluster->nodes[i]) && !is_used)
			without = cluster->nodes[i].name;
	}
	if (used < 2 || used + 1 < members || cluster->node_count > NODE_SET_KNOWN)
		return NULL;
	if (without == NULL)
		snprintf(scratch, SCRATCH_SIZE, "all %zu", members);
	else
		snprintf(scratch, SCRATCH_SIZE, "without %s", without);
	return scratch;
}

static const char *shorter(const struct world_cluster *wc, size_t row, size_t column, int width,
			   char *scratch)
{
	if (columns[column].get != get_nodes)
		return NULL;
	const char *text = places(wc->cluster, row, scratch);
	return text != NULL && text_width(text) <= width ? text : NULL;
}

/* Where all is managed that needs no saying. */
static bool column_is_idle(const struct world_cluster *wc, size_t column)
{
	return columns[column].get == get_managed && wc->cluster != NULL &&
	       wc->cluster->counts.resources.unmanaged == 0;
}

const struct table resources_table = {
	.name = "resources",
	.title = "Resources",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.also = also,
	.depth = depth,
	.hides_row = resources_is_surplus,
	.folds_row = resources_is_replica,
	.kind = SUBJECT_RESOURCE,
	.mark = mark,
	.is_down = is_down,
	.follows = follows,
	.shorter = shorter,
	.note = words_resource_serves,
	.column_is_idle = column_is_idle,
	.layer = LAYER_PACEMAKER,
	.column_layer = column_layer,
};
