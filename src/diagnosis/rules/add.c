/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates a problem for the current rule, and attaches it to its subject's hop on the service
 * path. */

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/rules/hops.h"

/* Problems are large, and arena_grow() would touch four times the memory that they need. */
static void rules_add_grow(struct rule_context *ctx)
{
	ctx->cap = ctx->cap < 4096 ? MAX(ctx->cap, 1) * 16 : ctx->cap * 4;
	struct problem *items = xreallocarray(NULL, ctx->cap, sizeof(*items));
	if (ctx->count > 0)
		memcpy(items, ctx->items, ctx->count * sizeof(*items));
	ctx->items = arena_adopt(ctx->scratch, items, ctx->cap * sizeof(*items));
}

struct problem *rules_add_about(struct rule_context *ctx, const char *subject, struct entity about)
{
	if (!map_add(&ctx->run.subjects, subject, ctx->count))
		return NULL;
	ctx->run.added++;
	if (ctx->count == ctx->cap)
		rules_add_grow(ctx);
	struct problem *problem = &ctx->items[ctx->count++];
	*problem = (struct problem){
		.id = ctx->rule->id,
		.about = about,
		.code = problem_code_name(ctx->rule->id),
		.subject = subject,
		.kind = ctx->rule->kind,
		.statement = { .state = ctx->rule->help },
		.evidence = "",
		.since_ms = -1,
		.family = ctx->run.family,
		.cause = PROBLEM_NO_CAUSE,
	};
	grade_begin(problem, ctx->rule);
	if (ctx->families[problem->family].end == 0)
		ctx->families[problem->family].first = (uint32_t)ctx->count - 1;
	ctx->families[problem->family].end = (uint32_t)ctx->count;
	hops_place(ctx, problem);
	return problem;
}

struct problem *rules_add(struct rule_context *ctx, enum entity_kind kind, const char *name)
{
	return rules_add_about(ctx, name, (struct entity){ .kind = kind, .name = name });
}

struct problem *rules_add_on_node(struct rule_context *ctx, const char *resource, const char *node)
{
	const struct entity about = { .kind = ENTITY_RESOURCE, .name = resource, .node = node };
	return rules_add_about(ctx, arena_printf(ctx->arena, "%s@%s", resource, text_or(node, "?")),
			       about);
}

/* The name of the node that a HAProxy runs on, or NULL. */
static const char *rules_add_haproxy_node(const struct cluster *c, const char *instance)
{
	const struct cluster_instance *found =
		FIND_BY(c->instances, c->instance_count, name, instance);
	return found == NULL ? NULL : cluster_node_name(c, found->node);
}

static struct problem *rules_add_of_haproxy(struct rule_context *ctx, enum entity_kind kind,
					    const char *name, const char *instance)
{
	struct problem *p = rules_add(ctx, kind, name);
	if (p == NULL)
		return NULL;
	p->haproxy = instance;
	hops_relate(ctx, p->hop, PART_OF, HOP_HAPROXY, instance);
	p->about.node = rules_add_haproxy_node(ctx->cluster, instance);
	return p;
}

struct problem *rules_add_source(struct rule_context *ctx, const struct snapshot_source *source)
{
	return rules_add_of_haproxy(ctx, ENTITY_SOURCE, source->name, source->instance);
}

struct problem *rules_add_haproxy(struct rule_context *ctx, const char *instance)
{
	return rules_add_of_haproxy(ctx, ENTITY_HAPROXY, instance, instance);
}

struct problem *rules_add_balancer(struct rule_context *ctx, const char *instance)
{
	const struct entity about = { .kind = ENTITY_HAPROXY,
				      .name = instance,
				      .node = rules_add_haproxy_node(ctx->cluster, instance) };
	struct problem *p = rules_add_about(
		ctx, arena_printf(ctx->arena, "haproxy:%s", text_or(instance, "?")), about);
	if (p != NULL)
		p->haproxy = instance;
	return p;
}
