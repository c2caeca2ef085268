/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the names of resources that are down to their root cause, so that the impact is visible at once. */

#include <string.h>

#include "base/arena.h"
#include "rules/context.h"
#include "rules/resource_facts.h"

/* Whether a problem reports that its subject is down everywhere. */
static bool impact_is_down(const struct rule_context *ctx, const struct problem *p)
{
	if (p->severity != SEVERITY_CRITICAL || p->about.kind == THING_CLUSTER)
		return false;
	/* A resource of unknown state, since its node or container is lost, serves nobody either. Single instances do not
	 * count. */
	if (p->id == PROBLEM_RESOURCE_FAILED)
		return p->kind != PROBLEM_SIGN && p->about.node == NULL;
	if (p->id == PROBLEM_BACKEND_DOWN)
		return true;
	const bool is_stopped = p->id == PROBLEM_RESOURCE_STOPPED ||
				p->id == PROBLEM_SHUTDOWN_LOCK || p->id == PROBLEM_STORAGE_WAITS;
	return is_stopped && !p->still_runs && !rules_is_connection(ctx, p->about.name);
}

/* The root cause of a problem, if it does not name the problem's subject yet; or PROBLEM_NO_CAUSE. */
static size_t impact_unnamed_cause(const struct rule_context *ctx, size_t i)
{
	const struct problem *p = &ctx->items[i];
	if (p->cause == PROBLEM_NO_CAUSE || !impact_is_down(ctx, p) ||
	    map_get(&ctx->impact.named_down, p->subject) != MAP_NONE)
		return PROBLEM_NO_CAUSE;
	size_t root = rules_root(ctx, i);
	return strcmp(ctx->items[root].subject, p->subject) == 0 ? PROBLEM_NO_CAUSE : root;
}

/* Copies the names to an array with room for `more`. */
static const char **impact_grow_names(struct rule_context *ctx, const struct names *names,
				      size_t more)
{
	const char **items = arena_array(ctx->arena, names->count + more, sizeof(const char *));
	for (size_t i = 0; i < names->count; i++)
		items[i] = names->items[i];
	return items;
}

void rules_name_missed(struct rule_context *ctx)
{
	size_t *more = arena_array(ctx->scratch, ctx->count, sizeof(*more));
	const char ***lists = arena_array(ctx->scratch, ctx->count, sizeof(const char **));
	for (size_t i = 0; i < ctx->count; i++) {
		size_t cause = impact_unnamed_cause(ctx, i);
		if (cause != PROBLEM_NO_CAUSE)
			more[cause]++;
	}
	for (size_t i = 0; i < ctx->count; i++) {
		size_t cause = impact_unnamed_cause(ctx, i);
		if (cause == PROBLEM_NO_CAUSE)
			continue;
		struct names *missed = &ctx->items[cause].said.missed;
		if (lists[cause] == NULL)
			missed->items = lists[cause] = impact_grow_names(ctx, missed, more[cause]);
		/* Users know a file system or backend by another name than its resource. */
		const struct problem *p = &ctx->items[i];
		lists[cause][missed->count++] =
			p->said.kind == NULL ? p->subject
					     : rules_words(ctx, p->said.kind, " ", p->said.name);
		subject_add_thing(&ctx->items[cause].down, p->about, ctx->arena);
	}
}
