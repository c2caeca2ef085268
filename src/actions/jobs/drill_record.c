/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores and reads the results of failover drills and checks in a property set of the CIB. */

#include "actions/jobs/drill_record.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/commands/place_set.h"
#include "actions/jobs/state.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cluster.h"

#define NAME_SIZE  320
#define LINE_SIZE  1024
#define SERVED_MAX 300 /* one command writes all of them, and its length is limited */

static const char *const words[DRILL_RECORD_KIND_COUNT] = {
	[DRILL_RECORD_NODE] = "node",
	[DRILL_RECORD_RESOURCE] = "resource",
	[DRILL_RECORD_CHECK] = "check",
};

/* The name and id of a pair. False if the thing has characters that an id cannot have. */
static bool drill_record_pair_name(enum drill_record_kind kind, const char *entity,
				   char out[static NAME_SIZE])
{
	static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				   "0123456789._-";
	int len = snprintf(out, NAME_SIZE, DRILL_RECORD_PREFIX "%s-%s", words[kind], entity);
	return entity[strspn(entity, good)] == '\0' && len < NAME_SIZE;
}

/* "1790000000000 web was interrupted for 3.8 s". */
static struct drill_record drill_record_read(const char *value, int64_t now_ms)
{
	struct drill_record record = { .ms = -1 };
	size_t digits = value == NULL ? 0 : strcspn(value, " ");
	if (value == NULL || !num_i64_bytes(value, digits, 0, now_ms, &record.ms))
		return (struct drill_record){ .ms = -1 };
	const char *text = value + digits + strspn(value + digits, " ");
	record.text = text_if_empty(text, NULL);
	return record;
}

/* `cib` may be NULL. Damaged records and those with a future time are ignored. */
static struct drill_record drill_record_find(const struct cib *cib, enum drill_record_kind kind,
					     const char *entity, int64_t now_ms)
{
	char name[NAME_SIZE];
	bool named = cib != NULL && drill_record_pair_name(kind, entity, name);
	return drill_record_read(named ? cib_value(&cib->job, name) : NULL, now_ms);
}

void drill_record_write(struct bytes *xml, enum drill_record_kind kind, const char *entity,
			int64_t now_ms, const char *text)
{
	char name[NAME_SIZE];
	char value[LINE_SIZE];
	if (!drill_record_pair_name(kind, entity, name))
		return;
	snprintf(value, sizeof(value), "%lld%s%s", (long long)now_ms, text == NULL ? "" : " ",
		 text_or(text, ""));
	text_trim_partial(value);
	job_state_write_pair(xml, name, value);
}

/* The only node that runs the resource, or has it promoted; NULL: there are none or several. */
static const char *drill_record_server(const struct cluster *cluster, size_t resource,
				       struct arena *arena)
{
	struct place_set nodes;
	bool led = cluster_is_promotable(cluster, resource);
	lookup_nodes(cluster, resource, led, arena, &nodes);
	return nodes.count == 1 ? nodes.names[0] : NULL;
}

const char *drill_record_served(const struct cluster *cluster, const char *node,
				struct arena *arena)
{
	struct bytes names = { 0 };
	for (size_t i = 0, count = 0; i < cluster->resource_count && count < SERVED_MAX; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		const struct cib_resource *cib = lookup_cib(cluster, r->id);
		const char *server = r->parent < 0 ? drill_record_server(cluster, i, arena) : NULL;
		if (!same_text(server, node) || cib_is_fencing(cib))
			continue;
		bytes_printf(&names, "%s%s", count++ == 0 ? "" : " ", r->id);
	}
	return arena_take(arena, &names);
}

const char *drill_record_moved(const struct cluster *cluster, const char *resources,
			       const char *node, struct arena *arena)
{
	struct bytes moved = { 0 };
	char *rest = arena_strdup(arena, resources);
	for (const char *name; (name = strsep(&rest, " ")) != NULL;) {
		size_t index = lookup_resource_id(cluster, name);
		const char *server =
			index == CLUSTER_NONE ? NULL : drill_record_server(cluster, index, arena);
		if (server != NULL && strcmp(server, node) != 0)
			bytes_join(&moved, " ", "%s", name);
	}
	return arena_take(arena, &moved);
}

/* The outermost resource of an application, or NULL. */
static const char *drill_record_resource(const struct cluster *cluster, size_t application)
{
	size_t unit = cluster->applications[application].unit;
	return unit == CLUSTER_NONE ? NULL
				    : cluster->resources[lookup_outermost(cluster, unit)].pcmk->id;
}

static bool drill_record_is_listed(const struct cluster *cluster, const char *resource,
				   size_t applications)
{
	for (size_t i = 0; i < applications; i++) {
		if (same_text(drill_record_resource(cluster, i), resource))
			return true;
	}
	return false;
}

/* Adds resources that have a record, but no application. Deleted ones are left out. */
static void drill_record_add_others(const struct cluster *cluster, int64_t now_ms, struct vec *out)
{
	static const char prefix[] = DRILL_RECORD_PREFIX "resource-";
	const struct cib *cib = cluster->cib;
	for (size_t i = 0; cib != NULL && i < cib->job.count; i++) {
		const struct cib_pair *pair = &cib->job.items[i];
		const char *id =
			text_has_prefix(pair->name, prefix) ? pair->name + strlen(prefix) : NULL;
		const struct drill_record_row row = {
			.kind = DRILL_RECORD_RESOURCE,
			.entity = id,
			.failover = drill_record_read(pair->value, now_ms),
			.check = { .ms = -1 },
		};
		if (id != NULL && row.failover.ms >= 0 &&
		    cluster_resource_first(cluster, id) != CLUSTER_NONE &&
		    !drill_record_is_listed(cluster, id, cluster->application_count))
			VEC_PUSH(out, struct drill_record_row, row);
	}
}

void drill_record_list(const struct cluster *cluster, int64_t now_ms, struct vec *out)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const struct drill_record_row row = {
			.kind = DRILL_RECORD_NODE,
			.entity = node->name,
			.failover = drill_record_find(cluster->cib, DRILL_RECORD_NODE, node->name,
						      now_ms),
			.check = drill_record_find(cluster->cib, DRILL_RECORD_CHECK, node->name,
						   now_ms),
		};
		if (pacemaker_node_is_member(node->pcmk))
			VEC_PUSH(out, struct drill_record_row, row);
	}
	for (size_t i = 0; i < cluster->application_count; i++) {
		const char *id = drill_record_resource(cluster, i);
		if (id == NULL || drill_record_is_listed(cluster, id, i))
			continue;
		VEC_ADD(out, struct drill_record_row, .kind = DRILL_RECORD_RESOURCE, .entity = id,
			.failover =
				drill_record_find(cluster->cib, DRILL_RECORD_RESOURCE, id, now_ms),
			.check.ms = -1);
	}
	drill_record_add_others(cluster, now_ms, out);
}

/* "2 d ago (web was interrupted for 3.8 s)"; "never" */
static const char *drill_record_text(const struct drill_record *record, int64_t now_ms,
				     struct arena *arena)
{
	if (record->ms < 0)
		return "never";
	const char *ago = CLOCK_DURATION(now_ms - record->ms);
	return record->text == NULL ? arena_printf(arena, "%s ago", ago)
				    : arena_printf(arena, "%s ago (%s)", ago, record->text);
}

void drill_record_lines(const struct cluster *cluster, int64_t now_ms, struct arena *arena,
			struct vec *lines)
{
	char clean[LINE_SIZE * 3];
	struct vec list = { 0 };
	drill_record_list(cluster, now_ms, &list);
	VEC_FOREACH (const struct drill_record_row, p, &list) {
		const char *line = arena_printf(
			arena, "%s: failover %s%s%s", p->entity,
			drill_record_text(&p->failover, now_ms, arena),
			p->kind == DRILL_RECORD_NODE ? "; check " : "",
			p->kind == DRILL_RECORD_NODE ? drill_record_text(&p->check, now_ms, arena)
						     : "");
		VEC_PUSH(lines, const char *,
			 arena_strdup(arena, text_clean(line, clean, sizeof(clean))));
	}
	vec_done(&list);
}
