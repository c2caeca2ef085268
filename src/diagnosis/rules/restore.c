/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replaces the rules' results with the recorded diagnosis during replay or --follow. */

#include "diagnosis/rules/restore.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/map_find.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/adopt.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/stored.h"
#include "diagnosis/remedy/find.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/service_path.h"
#include "diagnosis/wording/sentence.h"

static const char *restore_key(struct rule_context *ctx, const struct problem *p)
{
	return arena_printf(ctx->scratch, "%s:%s", p->code, p->subject);
}

/* `counterpart`: the same problem as the rules have found it, or NULL. */
static struct problem restore_problem(struct rule_context *ctx,
				      const struct diagnosed_problem *recorded,
				      const struct problem *counterpart)
{
	struct problem p = recorded->problem;
	p.text = sentence_whole(&p.statement, ctx->arena);
	if (p.since_ms >= 0)
		p.since_ms = MIN(p.since_ms + ctx->acks->diagnosis_shift_ms, ctx->now_ms);
	p.hop = hops_lookup(ctx, hops_kind_of(&p.about), p.about.name);
	if (recorded->reason.kind != REASON_UNKNOWN)
		p.reason = arena_copy(ctx->arena, &recorded->reason, 1, sizeof(*p.reason));
	const struct history_ack *ack = history_ack(ctx->acks, p.code, p.subject, ctx->now_ms);
	if (ack != NULL) {
		p.acked_until_ms = ack->until_ms;
		p.acked_by = arena_strdup(ctx->arena, ack->by);
	}
	if (counterpart == NULL) {
		remedy_find_fallback(ctx->remedies, &p);
		return p;
	}
	/* A follower's own figures are newer. */
	if (!ctx->acks->is_replay && counterpart->severity == p.severity && p.statement.all > 0 &&
	    counterpart->statement.all > 0) {
		p.statement = counterpart->statement;
		p.text = counterpart->text;
		p.evidence = counterpart->evidence;
	}
	p.facts = counterpart->facts;
	p.hop = counterpart->hop;
	p.aliases = counterpart->aliases;
	p.alias_count = counterpart->alias_count;
	p.steps = problem_with_steps(counterpart)->steps;
	p.advice = counterpart->advice;
	p.excerpts = counterpart->excerpts;
	p.excerpt_count = counterpart->excerpt_count;
	p.change = counterpart->change;
	p.acked_until_ms = counterpart->acked_until_ms;
	p.acked_by = counterpart->acked_by;
	if (counterpart->reason != NULL && counterpart->reason->kind == recorded->reason.kind)
		p.reason = counterpart->reason;
	return p;
}

/* Puts the recorded problems in the place of the context's. */
static void restore_problems(struct rule_context *ctx, const struct diagnosis *diagnosis,
			     const struct problems *found)
{
	struct map counterparts = { 0 };
	for (size_t i = 0; i < found->count; i++)
		map_add(&counterparts, restore_key(ctx, &found->items[i]), i);
	ctx->items = arena_array(ctx->scratch, diagnosis->problems.count, sizeof(*ctx->items));
	ctx->count = 0;
	VEC_FOREACH (const struct diagnosed_problem, recorded, &diagnosis->problems) {
		const struct problem *counterpart =
			MAP_FIND(&counterparts, restore_key(ctx, &recorded->problem), found->items);
		ctx->items[ctx->count++] = restore_problem(ctx, recorded, counterpart);
	}
	map_done(&counterparts);
}

/* Whether only this process can find a problem: a recorder neither simulates nor notifies. */
static bool restore_is_local(const struct problem *p)
{
	return p->cause == PROBLEM_NO_CAUSE && p->severity == SEVERITY_WARNING &&
	       (p->id == PROBLEM_NODE_LOSS_NOT_SURVIVED || p->id == PROBLEM_HOLTER_CANNOT_NOTIFY);
}

/* Copies the recorded problems, with the local ones as the last of the warnings. Returns the
 * position of these. */
static size_t restore_merge_local(struct rule_context *ctx, struct problems *problems)
{
	struct problem *items =
		arena_array(ctx->arena, ctx->count + problems->count, sizeof(*items));
	size_t next = 0;
	size_t added = 0;
	for (; next < ctx->count; next++) {
		const struct problem *p = &ctx->items[next];
		if (p->cause == PROBLEM_NO_CAUSE && p->severity < SEVERITY_WARNING)
			break;
		items[next] = *p;
	}
	const size_t position = next;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (!restore_is_local(p))
			continue;
		items[next + added] = *problem_with_steps(p);
		items[next + added++].on_demand = NULL;
		problems->verdict = severity_worse(problems->verdict, p->severity);
	}
	for (; next < ctx->count; next++) {
		items[next + added] = ctx->items[next];
		if (ctx->items[next].cause != PROBLEM_NO_CAUSE)
			items[next + added].cause += added;
	}
	problems->items = ctx->items = items;
	problems->count = ctx->count += added;
	return position;
}

static struct impact restore_impact(const struct cluster *cluster,
				    const struct diagnosis *diagnosis)
{
	struct impact impact = diagnosis->impact;
	for (size_t i = 0; i < cluster->application_count; i++) {
		if (same_text(cluster->applications[i].title, diagnosis->application))
			impact.application = &cluster->applications[i];
	}
	/* Only the recorder's configuration may have described it. */
	if (impact.application == NULL &&
	    (impact.kind == IMPACT_UNPROTECTED || impact.kind == IMPACT_TAKEOVER))
		impact.kind = IMPACT_UNKNOWN;
	return impact;
}

/* These faults take counters or a history. The documents show the others, and more promptly. */
static void restore_root_fault(struct rule_context *ctx, const struct diagnosed_service *service)
{
	if (service->root_fault != FAULT_UNREACHABLE && service->root_fault != FAULT_ERRORS)
		return;
	/* The others are not identified by their name alone. */
	if (service->root_kind != HOP_VIP && service->root_kind != HOP_RESOURCE)
		return;
	const uint32_t root = hops_lookup(ctx, service->root_kind, service->root_name);
	if (path_has_fault(ctx->path, root, FAULT_NONE))
		path_hop(ctx->path, root)->fault = service->root_fault;
}

static void restore_service(struct path *path, uint32_t index,
			    const struct diagnosed_service *service)
{
	static const enum hop_fault own_faults[HOP_STATE_COUNT] = {
		[HOP_UNKNOWN] = FAULT_NOT_MONITORED,
		[HOP_DEGRADED] = FAULT_SOME_ERRORS,
		[HOP_DOWN] = FAULT_ERRORS,
	};
	struct hop *hop = path_hop(path, index);
	/* No hop behind it accounts for its state. */
	if (service->state == HOP_OK || service->state > hop->state) {
		hop->fault = own_faults[service->state];
		hop->via = PATH_NONE;
		hop->root = index;
	}
	hop->state = service->state;
	hop->probable = service->probable;
	hop->mark = (uint8_t)mark_of_severity(service->severity);
	hop->losing = (uint8_t)service->losing;
	hop->reach = (uint8_t)service->reach;
}

static void restore_services(struct rule_context *ctx, const struct diagnosis *diagnosis)
{
	static const struct diagnosed_service healthy = { .state = HOP_OK };
	const struct diagnosed_service *services = diagnosis->services.items;
	struct map listed = { 0 };
	for (size_t i = 0; i < diagnosis->services.count; i++) {
		map_add(&listed, services[i].name, i);
		restore_root_fault(ctx, &services[i]);
	}
	service_path_mark_all_errors(ctx);
	path_solve(ctx->path);
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const size_t at = map_get(&listed, path_hop(ctx->path, *service)->name);
		restore_service(ctx->path, *service, at == MAP_NONE ? &healthy : &services[at]);
	}
	service_path_rate_backends(ctx);
	map_done(&listed);
}

/* `first_local`: where problems were inserted among the recorded ones. */
static void restore_service_causes(struct rule_context *ctx, const struct diagnosis *diagnosis,
				   size_t first_local)
{
	const size_t added = ctx->count - diagnosis->problems.count;
	map_done(&ctx->path->service_causes);
	VEC_FOREACH (const struct diagnosed_service, service, &diagnosis->services) {
		if (service->cause != PROBLEM_NO_CAUSE)
			map_add(&ctx->path->service_causes, service->name,
				service->cause + (service->cause < first_local ? 0 : added));
	}
}

bool restore_diagnosis(struct rule_context *ctx, struct problems *problems)
{
	struct diagnosis diagnosis;
	if (ctx->acks == NULL || !diagnosis_read(&ctx->acks->diagnosis, ctx->arena, &diagnosis))
		return false;
	problems->verdict = diagnosis.verdict;
	problems->impact = restore_impact(ctx->cluster, &diagnosis);
	restore_problems(ctx, &diagnosis, problems);
	const size_t first_local = restore_merge_local(ctx, problems);
	restore_services(ctx, &diagnosis);
	restore_service_causes(ctx, &diagnosis, first_local);
	/* The recorder had the counters. */
	ctx->skipped_count = ctx->uncounted = 0;
	diagnosis_done(&diagnosis);
	return true;
}

void restore_incidents(struct rule_context *ctx, struct problems *problems)
{
	struct live_incidents *recorded = stored_read(&ctx->acks->diagnosis);
	if (recorded == NULL)
		return;
	live_incidents_clock_set(recorded, ctx->acks->diagnosis_shift_ms);
	adopt_recorded(problems, ctx->items, recorded, ctx->acks, ctx->now_ms);
}
