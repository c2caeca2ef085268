/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Puts a problem's steps in the order that the evidence calls for, whichever rule has added them. */

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/remedy/evidence.h"
#include "diagnosis/remedy/finder.h"
#include "model/network/managers.h"
#include "model/profile.h"
#include "model/reason.h"
#include "model/roles.h"
#include "model/trait.h"
#include "model/traits/effect.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* After this time, whatever made a start fail may have passed. */
#define JUST_FAILED_MS    (10 * CLOCK_MINUTE_MS)
#define LOOP_RESTARTS_MIN 3

/* Short outputs show the rule's advice in place of the steps, so that goes with the old order. */
static void order_move(struct problem *p, size_t from, size_t to)
{
	struct remedy_step *items = p->steps.items;
	const struct remedy_step step = items[from];
	if (from < to)
		memmove(&items[from], &items[from + 1], (to - from) * sizeof(step));
	else
		memmove(&items[to + 1], &items[to], (from - to) * sizeof(step));
	items[to] = step;
	p->advice = (struct advice){ 0 };
}

static void order_insert(struct remedy_finder *f, size_t at, struct remedy_step step)
{
	const size_t end = f->problem->steps.count;
	remedy_put(f, step);
	if (f->problem->steps.count > end)
		order_move(f->problem, end, at);
}

static bool order_is_start(const struct remedy_step *step)
{
	return evidence_starts_unit(step) || step->action == DO_CLEANUP ||
	       step->action == DO_RESTART || step->action == DO_PACEMAKER_START;
}

/* Whether a changed file could be behind a reason. */
static bool order_may_blame_file(const struct reason *reason)
{
	static const bool may_blame[REASON_KIND_COUNT] = {
		[REASON_BAD_CHECK] = true,   [REASON_CONFIG] = true,  [REASON_ERROR] = true,
		[REASON_NO_LISTENER] = true, [REASON_UNKNOWN] = true,
	};
	return may_blame[reason_kind_of(reason)];
}

static bool order_is_logged(const struct problem *p, const char *path)
{
	return effect_is_complained_of(&p->quotes, path) ||
	       (p->reason != NULL && effect_names_path(text_or(p->reason->log_line, ""), path));
}

/* A file that an error names, else one whose change the fault followed. A recent time, a
 * difference from the peers alone, or a log that may have been rotated proves too little. */
static const struct difference *order_find_changed_file(const struct problem *p)
{
	const struct difference *changed = NULL;
	for (size_t i = 0; i < p->difference_count; i++) {
		const struct difference *d = &p->differences[i];
		const bool is_file = (d->kind == TRAIT_CONTENT || d->kind == TRAIT_FILE) &&
				     !same_text(d->value, TRAIT_HUNG);
		if (is_file && order_is_logged(p, d->name))
			return d;
		if (changed == NULL && d->before != NULL && !effect_is_log(d->name) &&
		    (is_file || d->kind == TRAIT_DROP_INS))
			changed = d;
	}
	return changed;
}

/* holter reads a log itself, and a wait for a recovery or a temporary change, such as a drain,
 * helps whatever the cause. */
static bool order_precedes_repairs(const struct problem *p, const struct remedy_step *step)
{
	if (step->kind == REMEDY_WAIT)
		return p->under_way || step->goal != GOAL_PROBLEM_GONE;
	return step->log != NULL || (step->kind == REMEDY_ACT && step->risk != REMEDY_RISK_DATA &&
				     !order_is_start(step));
}

static void order_put_changed_file_first(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct difference *d = order_find_changed_file(p);
	if (d == NULL || p->over || p->change != NULL ||
	    (!order_may_blame_file(p->reason) && !order_is_logged(p, d->name)))
		return;
	/* The daemon that has logged the error comes before a change to one in front of it. */
	const bool is_of_other = triage_is_of_upstream(p->reason) && !order_is_logged(p, d->name) &&
				 !same_text(d->daemon, service_owner_name(p->reason->unit));
	size_t at = is_of_other ? p->steps.count : 0;
	while (at < p->steps.count && order_precedes_repairs(p, &p->steps.items[at]))
		at++;
	for (size_t i = at; i < p->steps.count; i++) {
		const struct remedy_step *step = &p->steps.items[i];
		if (step->task != MANUAL_FIX_FILE || !same_text(step->subject, d->name))
			continue;
		if (i > at)
			order_move(f->problem, i, at);
		return;
	}
	const bool has_path = d->kind != TRAIT_DROP_INS;
	const char *file = has_path ? d->name : remedy_text(f, "the drop-ins of %s", d->daemon);
	order_insert(f, at,
		     remedy_manual(MANUAL_FIX_FILE, has_path ? d->name : d->daemon, d->host,
				   remedy_text(f, "check the change to %s on %s", file, d->host)));
}

/* One failure may be transient. The same result on a second node is not. */
static bool order_has_start_failed_twice(const struct remedy_finder *f, const char *resource)
{
	const struct pacemaker *pacemaker = f->cluster->pacemaker;
	const struct pcmk_failure *last = NULL;
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *failure = &pacemaker->failures[i];
		if (!same_text(failure->resource, resource) || !same_text(failure->task, "start") ||
		    failure->last_change.ms < f->now_ms - JUST_FAILED_MS)
			continue;
		if (last != NULL && last->rc == failure->rc)
			return true;
		last = failure;
	}
	return false;
}

/* A Galera member cannot start alone, so its failure says nothing once a peer has come up. */
static bool order_can_join_now(const struct remedy_finder *f, const struct cluster_proxy *server,
			       const struct node_service *unit)
{
	if (unit->galera.uuid == NULL || server == NULL || server->service == 0)
		return false;
	const struct cluster_service *s = &f->cluster->services[server->service - 1];
	SERVICE_FOREACH_SERVER (peer, f->cluster, s) {
		if (peer->row->state == HAP_STATE_UP &&
		    peer->row->numbers[HAP_LASTCHG] <= (f->now_ms - unit->since_ms) / 1000)
			return true;
	}
	return false;
}

/* Without a report on the unit, its journal shows that, too. */
static const char *order_find_logged_start(const struct remedy_finder *f,
					   const struct remedy_step *step)
{
	const struct quotes *quotes = &f->problem->quotes;
	if (!evidence_starts_unit(step) && step->action != DO_PACEMAKER_START)
		return NULL;
	for (size_t i = 0; i < quotes->count; i++) {
		const struct quote *quote = &quotes->items[i];
		if (quote->is_of_failed_start && quote->source[0] != '/' &&
		    quote->first_ms >= f->now_ms - JUST_FAILED_MS &&
		    same_text(quote->host, text_or(step->node, step->target)))
			return quote->source;
	}
	return NULL;
}

/* Between two failures, a unit that systemd keeps restarting is active. */
static bool order_is_looping(const struct remedy_finder *f, const struct node_service *unit)
{
	const enum service_phase phase = service_phase(unit, f->now_ms);
	return (phase == PHASE_STARTING || phase == PHASE_RUNNING) &&
	       unit->restarts >= LOOP_RESTARTS_MIN && unit->since_ms > f->now_ms - CLOCK_MINUTE_MS;
}

/* The name of what a step starts, if that has just failed to start; else NULL. */
static const char *order_find_failed_start(const struct remedy_finder *f,
					   const struct remedy_step *step)
{
	const struct problem *p = f->problem;
	if (step->kind != REMEDY_ACT || p->over || p->change != NULL)
		return NULL;
	if (step->action == DO_CLEANUP)
		return p->lacks_reason && order_has_start_failed_twice(f, step->target)
			       ? step->target
			       : NULL;
	const struct node_service *unit = evidence_find_unit(f, step);
	if (unit == NULL)
		return order_find_logged_start(f, step);
	if ((!service_has_failed_to_start(unit) && !order_is_looping(f, unit)) ||
	    unit->since_ms < f->now_ms - JUST_FAILED_MS ||
	    order_can_join_now(f, step->server, unit))
		return NULL;
	return service_name(unit, f->arena);
}

/* The index of the first repair that could let a start succeed, or the number of steps. */
static size_t order_find_repair(const struct remedy *steps, const struct remedy_step *start)
{
	for (size_t i = 0; i < steps->count; i++) {
		const struct remedy_step *step = &steps->items[i];
		/* A resource or a database spans nodes. */
		const bool applies = same_or_any(step->node, start->node) ||
				     start->action == DO_CLEANUP ||
				     step->task == MANUAL_REPAIR_DATABASE;
		if (step->kind == REMEDY_MANUAL && !step->promotes && applies)
			return i;
	}
	return steps->count;
}

static void order_defer_failed_starts(struct remedy_finder *f)
{
	struct remedy *steps = &f->problem->steps;
	for (size_t i = 0; i < steps->count;) {
		const struct remedy_step start = steps->items[i];
		const char *name = order_find_failed_start(f, &start);
		size_t repair = order_find_repair(steps, &start);
		if (name == NULL || repair < i) {
			i++;
			continue;
		}
		if (repair == steps->count) {
			repair = i + 1;
			while (repair < steps->count && steps->items[repair].kind != REMEDY_WAIT &&
			       !steps->items[repair].promotes)
				repair++;
			order_insert(f, repair,
				     remedy_manual(
					     MANUAL_FIX_FILE, name, start.node,
					     remedy_text(f, "fix what makes %s fail to start on %s",
							 name, text_or(start.node, "each node"))));
		}
		order_move(f->problem, i, repair);
	}
}

/* A dead primary is the whole cause only if no failover manager should have replaced it. */
static bool order_knows_why_no_primary(const struct remedy_finder *f, const char *backend)
{
	const struct cluster *c = f->cluster;
	const struct reason *reason = f->problem->reason;
	const struct cluster_service *s = FIND_BY(c->services, c->service_count, backend, backend);
	if (s == NULL || reason == NULL || !service_is_down(reason->unit))
		return false;
	const struct profile_manager *manager = roles_manager(s);
	/* One with a check port is running, since the standbys respond to their checks. */
	return manager == NULL || (manager->check_port == 0 && managers_count(c, s).known == 0);
}

static bool order_put_logged_error_first(struct remedy_finder *f)
{
	struct problem *p = f->problem;
	const size_t end = p->steps.count;
	if (p->reason != NULL && p->reason->log_line != NULL)
		remedy_put_reason_fix(f, p->reason);
	if (p->steps.count == end)
		return false;
	p->steps.items[end].goal = GOAL_PROBLEM_GONE;
	order_move(p, end, 0);
	return true;
}

/* Whatever keeps a standby from being promoted automatically can also make that unsafe. */
static void order_defer_promotion(struct remedy_finder *f)
{
	const struct remedy *steps = &f->problem->steps;
	size_t at = 0;
	while (at < steps->count &&
	       (steps->items[at].kind == REMEDY_INSPECT || steps->items[at].kind == REMEDY_WAIT))
		at++;
	if (at == steps->count || !steps->items[at].promotes)
		return;
	const char *backend = steps->items[at].subject;
	if (order_knows_why_no_primary(f, backend) || order_put_logged_error_first(f))
		return;
	const char *text = remedy_text(f,
				       "find out why %s has no primary: make sure that the old one "
				       "is down, and check any failover manager's log and quorum",
				       backend);
	order_insert(f, at, remedy_manual(MANUAL_OTHER, backend, NULL, text));
}

/* Whether an action is listed again after a repair. The restart of a unit that had been running for
 * long is not: if that fails, its last run is short, and the steps are found anew. */
static bool order_may_repeat(const struct remedy_finder *f, const struct remedy_step *step)
{
	if (step->kind != REMEDY_ACT || order_find_failed_start(f, step) != NULL)
		return false;
	const struct node_service *unit = evidence_find_unit(f, step);
	return unit == NULL || unit->begun_ms <= 0 || unit->begun_ms > f->now_ms - JUST_FAILED_MS;
}

static void order_drop_repeated(struct remedy_finder *f)
{
	struct remedy *steps = &f->problem->steps;
	size_t kept = 0;
	size_t repaired = 0;
	for (size_t i = 0; i < steps->count; i++) {
		const struct remedy_step *step = &steps->items[i];
		size_t k = order_may_repeat(f, step) ? repaired : 0;
		while (k < kept && !remedy_is_same(&steps->items[k], step))
			k++;
		if (k < kept)
			continue;
		steps->items[kept++] = *step;
		if (step->kind == REMEDY_MANUAL)
			repaired = kept;
	}
	steps->count = kept;
}

void remedy_order_steps(struct remedy_finder *f)
{
	order_put_changed_file_first(f);
	order_defer_failed_starts(f);
	order_defer_promotion(f);
	order_drop_repeated(f);
}
