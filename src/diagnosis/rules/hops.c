/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds or creates the hop on the service path that each problem belongs to. */

#include "diagnosis/rules/hops.h"

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/path/resource_health.h"
#include "model/names.h"

/* The instances of a clone ("web:1") share a hop. */
static const char *hops_name(const struct rule_context *ctx, enum hop_kind kind, const char *name)
{
	if (kind != HOP_RESOURCE || name == NULL)
		return name;
	const size_t len = name_base_len(name);
	return name[len] == '\0' ? name : arena_strndup(ctx->arena, name, len);
}

uint32_t hops_lookup(const struct rule_context *ctx, enum hop_kind kind, const char *name)
{
	return (uint32_t)map_get(&ctx->hops.named[kind], hops_name(ctx, kind, name));
}

static void hops_index_node(struct rule_context *ctx, const struct hop *hop, uint32_t index)
{
	const size_t node =
		hop->kind == HOP_NODE ? map_get(&ctx->cluster->names, hop->name) : MAP_NONE;
	if (node != MAP_NONE)
		ctx->hops.nodes[node] = index + 1;
}

uint32_t hops_get(struct rule_context *ctx, enum hop_kind kind, const char *name)
{
	if (name == NULL)
		return PATH_NONE;
	name = hops_name(ctx, kind, name);
	const size_t hop = map_add_or_get(&ctx->hops.named[kind], name, ctx->path->hops.count);
	if (hop == ctx->path->hops.count)
		hops_index_node(ctx, path_hop(ctx->path, path_add_aside(ctx->path, kind, name)),
				(uint32_t)hop);
	return (uint32_t)hop;
}

uint32_t hops_get_instance(struct rule_context *ctx, const char *resource, const char *node)
{
	if (resource == NULL || node == NULL)
		return PATH_NONE;
	return hops_get(
		ctx, HOP_INSTANCE,
		arena_printf(ctx->arena, "%s@%s", hops_name(ctx, HOP_RESOURCE, resource), node));
}

void hops_prepare(struct rule_context *ctx)
{
	ctx->hops.nodes = arena_array(ctx->scratch, ctx->cluster->node_count, sizeof(uint32_t));
	map_reserve(&ctx->hops.named[HOP_SERVER], ctx->cluster->odd_proxy_count);
	for (uint32_t i = 0; i < ctx->path->hops.count; i++) {
		const struct hop *hop = path_hop(ctx->path, i);
		/* Its host may know more than its socket, in a later hop. */
		if (hop->kind == HOP_HAPROXY && hop->state == HOP_UNKNOWN)
			continue;
		/* The names of servers and units are not unique. */
		if (hop->fault != FAULT_NONE && hop->kind != HOP_SERVER && hop->kind != HOP_UNIT &&
		    hop->name != NULL && map_add(&ctx->hops.named[hop->kind], hop->name, i))
			hops_index_node(ctx, hop, i);
	}
}

void hops_attach(struct rule_context *ctx, const struct problem *p, uint32_t hop)
{
	if (hop != PATH_NONE)
		path_append(ctx->path, &path_hop(ctx->path, hop)->problems, p->family,
			    (uint32_t)(p - ctx->items));
}

void hops_attach_resource(struct rule_context *ctx, const struct problem *p, size_t resource)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	for (int32_t up = (int32_t)resource; up >= 0; up = all[up].parent) {
		if (all[up].kind != PCMK_REPLICA)
			hops_attach(ctx, p, hops_get(ctx, HOP_RESOURCE, all[up].id));
	}
}

void hops_attach_holder(struct rule_context *ctx, const struct problem *p, size_t node)
{
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		if (entry->haproxy != PATH_NONE &&
		    path_hop(ctx->path, entry->haproxy)->node == node)
			hops_attach(ctx, p, entry->haproxy);
	}
}

void hops_relate(struct rule_context *ctx, uint32_t from, enum relation relation,
		 enum hop_kind kind, const char *name)
{
	path_relate(ctx->path, from, relation, hops_get(ctx, kind, name));
}

enum hop_kind hops_kind_of(const struct entity *entity)
{
	switch (entity->kind) {
	case ENTITY_CLUSTER: return HOP_CLUSTER;
	case ENTITY_NODE: return HOP_NODE;
	case ENTITY_RESOURCE: return HOP_RESOURCE;
	case ENTITY_APPLICATION: return HOP_APPLICATION;
	case ENTITY_TICKET: return HOP_TICKET;
	case ENTITY_HAPROXY: return HOP_HAPROXY;
	case ENTITY_FRONTEND:
	case ENTITY_LISTENER: return HOP_FRONTEND;
	case ENTITY_BACKEND: return HOP_BACKEND;
	case ENTITY_SERVER: return HOP_SERVER;
	case ENTITY_VIP: return HOP_VIP;
	case ENTITY_SOURCE: return HOP_SOURCE;
	default: return HOP_OTHER;
	}
}

static uint32_t hops_get_own(struct rule_context *ctx, const struct problem *p)
{
	const struct entity *about = &p->about;
	if (p->id == PROBLEM_RESOURCE_NOT_PROMOTED)
		return hops_get(ctx, HOP_PROMOTION, about->name);
	if (about->kind == ENTITY_RESOURCE && about->node != NULL)
		return hops_get_instance(ctx, about->name, about->node);
	/* The subject of a VIP includes the host, if it is about one. */
	if (about->kind == ENTITY_VIP)
		return hops_get(ctx, HOP_VIP, p->subject);
	return hops_get(ctx, hops_kind_of(about), text_or(about->name, ""));
}

/* A clone that serves has no fault on the path, so its broken instance gets a hop of its own. */
static uint32_t hops_get_broken_instance(struct rule_context *ctx, const char *resource)
{
	const struct cluster *c = ctx->cluster;
	const uint32_t hop = hops_get(ctx, HOP_INSTANCE, resource);
	/* In a status that is grouped by node, each instance is a unit of its own. */
	const size_t head = cluster_resource_first(c, resource);
	for (size_t i = head; i < c->resource_count && path_has_fault(ctx->path, hop, FAULT_NONE);
	     i++) {
		if (c->resources[i].head == head)
			path_hop(ctx->path, hop)->fault =
				resource_health_find_fault(c, pcmk_unit(c->pacemaker, i));
	}
	return hop;
}

void hops_place(struct rule_context *ctx, struct problem *p)
{
	p->hop = hops_get_own(ctx, p);
	hops_attach(ctx, p, p->hop);
	hops_relate(ctx, p->hop, ON_NODE, HOP_NODE, p->about.node);
	hops_relate(ctx, p->hop, PART_OF, HOP_BACKEND, p->about.proxy);
	hops_relate(ctx, p->hop, PART_OF, HOP_RESOURCE, subject_resource(&p->about));
	if (hops_is_among(CODES(ANY_INSTANCE_DOWN), p->id))
		grade_by_hop(p, ctx->path, hops_get_broken_instance(ctx, p->about.name));
}

size_t hops_at(const struct rule_context *ctx, uint32_t hop, const uint8_t *codes)
{
	if (hop == PATH_NONE)
		return PROBLEM_NO_CAUSE;
	PATH_FOREACH_ITEM (problem, ctx->path, path_hop(ctx->path, hop)->problems) {
		if (hops_is_among(codes, problem->tag) && !ctx->items[problem->value].has_no_effect)
			return problem->value;
	}
	return PROBLEM_NO_CAUSE;
}
