/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies the computed states of resources into the model. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/intern.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/tri.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/output.h"
#include "parsers/cib_status/tree.h"

static bool output_is_active(const struct st_resource *primitive)
{
	for (size_t i = 0; i < primitive->on.count; i++) {
		const struct st_node *node = primitive->on.items[i];
		if (node->unclean || node->online || !primitive->is_managed)
			return true;
	}
	return false;
}

/* Whether all of a resource is active. */
static bool output_active_wholly(const struct st_resource *resource)
{
	if (resource->kind == PCMK_PRIMITIVE)
		return output_is_active(resource);
	for (size_t i = 0; i < resource->children.count; i++) {
		if (!output_active_wholly(resource->children.items[i]))
			return false;
	}
	return resource->kind != PCMK_GROUP || resource->children.count > 0;
}

/* Orphans count only while they are active. */
static void output_count_active(struct st_resource *resource, struct active_counts *counts)
{
	for (size_t i = 0; i < resource->children.count; i++)
		output_count_active(resource->children.items[i], counts);
	if (resource->kind != PCMK_PRIMITIVE ||
	    (resource->is_orphan && resource->role <= PCMK_ROLE_STOPPED))
		return;
	counts->all++;
	counts->disabled += meta_is_disabled(resource);
	counts->blocked += resource->is_blocked;
}

struct active_counts output_active_count(const struct st_cluster *cluster)
{
	struct active_counts counts = { 0 };
	for (size_t i = 0; i < cluster->resources.count; i++)
		output_count_active(cluster->resources.items[i], &counts);
	return counts;
}

const char *output_text(const struct output *output, const char *s)
{
	return intern_string(output->intern, s);
}

const char *output_filled(const struct output *output, const char *s)
{
	return text_is_empty(s) ? NULL : intern_string(output->intern, s);
}

struct stamp output_stamp(const struct output *output, int64_t seconds)
{
	char text[64];
	if (seconds <= 0)
		return (struct stamp){ .ms = CLOCK_UNKNOWN };
	return (struct stamp){
		.ms = seconds * 1000,
		.text = intern_string(output->intern,
				      clock_ctime(seconds * 1000, text, sizeof(text))),
	};
}

/* The list of resources, and the position of the next one in the tree. */
struct position {
	struct vec *list; /* struct pcmk_resource */
	int32_t parent; /* -1: none */
	uint16_t depth;
	int32_t instance; /* -1: its parent is no clone */
};

/* Adds an item of unknown state. It is valid until the next one is added. */
static struct pcmk_resource *output_add_item(const struct position *position, enum pcmk_kind kind,
					     const char *id)
{
	struct pcmk_resource *out = vec_push(position->list, sizeof(*out));
	*out = (struct pcmk_resource){
		.id = id,
		.parent = position->parent,
		.depth = position->depth,
		.instance = position->instance,
		.nodes_running_on = -1,
		.declared_members = -1,
		.kind = kind,
		.active = TRI_UNKNOWN,
		.orphaned = TRI_UNKNOWN,
		.blocked = TRI_UNKNOWN,
		.managed = TRI_UNKNOWN,
		.maintenance = TRI_UNKNOWN,
		.disabled = TRI_UNKNOWN,
		.failed = TRI_UNKNOWN,
		.failure_ignored = TRI_UNKNOWN,
		.promotable = TRI_UNKNOWN,
		.unique = TRI_UNKNOWN,
		.by_node = TRI_FALSE,
	};
	return out;
}

/* A pending operation replaces the role. */
static enum pcmk_role output_role(struct st_resource *resource)
{
	static const struct {
		const char *task;
		enum pcmk_role role;
	} under_way[] = {
		{ "start", PCMK_ROLE_STARTING },       { "stop", PCMK_ROLE_STOPPING },
		{ "promote", PCMK_ROLE_PROMOTING },    { "demote", PCMK_ROLE_DEMOTING },
		{ "migrate_to", PCMK_ROLE_MIGRATING }, { "migrate_from", PCMK_ROLE_MIGRATING },
	};
	for (size_t i = 0; resource->pending != NULL && i < ARRAY_SIZE(under_way); i++) {
		if (strcmp(resource->pending, under_way[i].task) == 0)
			return under_way[i].role;
	}
	return resource->role == PCMK_ROLE_STARTED && tree_top(resource)->is_promotable
		       ? PCMK_ROLE_UNPROMOTED
		       : resource->role;
}

static const char *output_agent(const struct output *output, const struct element *xml)
{
	const char *class = element_get(xml, SW_CLASS);
	const char *provider = element_get(xml, SW_PROVIDER);
	const char *type = element_get(xml, SW_TYPE);
	struct bytes agent = { 0 };
	bytes_printf(&agent, "%s%s%s:%s", text_or(class, "(null)"), provider == NULL ? "" : ":",
		     text_or(provider, ""), text_or(type, "(null)"));
	const char *text = intern_bytes(output->intern, agent.data, agent.len);
	bytes_done(&agent);
	return text;
}

static void output_add_primitive(const struct output *output, struct st_resource *r,
				 const struct position *position)
{
	struct pcmk_resource *out = output_add_item(
		position, PCMK_PRIMITIVE, output_text(output, r->is_unique ? r->id : r->plain_id));
	out->agent = output_agent(output, r->xml);
	out->target_role = output_filled(output, r->target_role);
	out->description = output_filled(output, element_get(r->xml, SW_DESCRIPTION));
	out->locked_to = r->locked_to == NULL ? NULL : output_filled(output, r->locked_to->name);
	out->orphaned = tri_of(r->is_orphan);
	/* The document has too little information: the state stays unknown. */
	if (output->cluster->is_doubtful || r->is_doubtful)
		return;
	out->pending = same_text(r->pending, "monitor") ? "Monitoring" : NULL;
	out->role = output_role(r);
	out->active = tri_of(output_active_wholly(r));
	out->blocked = tri_of(r->is_blocked);
	out->managed = tri_of(r->is_managed);
	out->maintenance = tri_of(r->is_maintained);
	out->failed = tri_of(r->has_failed);
	out->failure_ignored = tri_of(r->failure_ignored);
	out->nodes_running_on = (int32_t)r->on.count;
	if (r->on.count == 0)
		return;
	const char **nodes = arena_array(output->arena, r->on.count, sizeof(*nodes));
	for (size_t i = 0; i < r->on.count; i++)
		nodes[i] = output_text(output, ((const struct st_node *)r->on.items[i])->name);
	out->nodes = nodes;
	out->node_count = (uint32_t)r->on.count;
}

/* The position below the item that was added last. */
static struct position output_inside(const struct position *position)
{
	int32_t parent = (int32_t)position->list->count - 1;
	return (struct position){ position->list, parent, (uint16_t)(position->depth + 1), -1 };
}

/* Adds a group, clone or bundle, without its children. */
static void output_add_parent(const struct output *output, struct st_resource *r,
			      const struct position *position)
{
	struct pcmk_resource *out = output_add_item(position, r->kind, output_text(output, r->id));
	out->managed = tri_of(r->is_managed);
	out->maintenance = tri_of(r->is_maintained);
	out->description = output_filled(output, element_get(r->xml, SW_DESCRIPTION));
	if (r->kind == PCMK_GROUP) {
		out->declared_members = (int32_t)r->children.count;
		out->disabled = tri_of(meta_is_disabled(r));
		return;
	}
	out->unique = tri_of(r->is_unique);
	out->failed = tri_of(r->has_failed);
	if (r->kind == PCMK_BUNDLE) {
		out->bundle_type = output_text(output, r->bundle->type);
		out->image = output_text(output, text_or(r->bundle->image, ""));
		return;
	}
	const struct st_resource *first = r->children.items[0];
	out->promotable = tri_of(r->is_promotable);
	out->disabled = tri_of(meta_is_disabled(r));
	out->failure_ignored = tri_of(r->failure_ignored);
	out->target_role = output_filled(output, text_or(r->target_role, first->target_role));
}

/* All parts of a replica are primitives. */
static void output_add_replica(const struct output *output, const struct st_replica *replica,
			       const struct position *position)
{
	output_add_item(position, PCMK_REPLICA,
			arena_printf(output->arena, "%d", (int)position->instance));
	const struct position below = output_inside(position);
	struct st_resource *const parts[] = { replica->ip, replica->child, replica->container,
					      replica->connection };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		if (parts[i] != NULL)
			output_add_primitive(output, parts[i], &below);
	}
}

static void output_add_resource(const struct output *output, struct st_resource *r,
				const struct position *position)
{
	if (r->kind == PCMK_PRIMITIVE) {
		output_add_primitive(output, r, position);
		return;
	}
	if (r->kind == PCMK_GROUP && r->children.count == 0)
		return;
	output_add_parent(output, r, position);
	struct position below = output_inside(position);
	size_t count = r->kind == PCMK_BUNDLE ? r->bundle->count : r->children.count;
	for (size_t i = 0; i < count; i++) {
		below.instance = r->kind == PCMK_GROUP ? -1 : (int32_t)i;
		if (r->kind == PCMK_BUNDLE)
			output_add_replica(output, &r->bundle->replicas[i], &below);
		else
			output_add_resource(output, r->children.items[i], &below);
	}
}

void output_resources(struct output *output)
{
	struct vec list = { 0 };
	const struct position position = { .list = &list, .parent = -1, .instance = -1 };
	for (size_t i = 0; i < output->cluster->resources.count; i++) {
		struct st_resource *r = output->cluster->resources.items[i];
		if (!r->is_orphan || output_active_wholly(r))
			output_add_resource(output, r, &position);
	}
	output->model->resource_count = list.count;
	output->model->resources = vec_give(&list, sizeof(struct pcmk_resource), output->arena);
}
