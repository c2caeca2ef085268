/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the problems for scripts, with severities raised to match their services' alarm levels. */

#include "diagnosis/wording/rated.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "model/live_incident.h"
#include "model/problem_root.h"

/* Whether only its services' levels give an incident its severity. */
static bool rated_is_held(const struct problems *problems, const struct live_incident *it)
{
	for (size_t i = 0; i < it->root_count; i++) {
		if (problems->items[it->roots[i]].severity >= it->severity)
			return false;
	}
	return it->severity > SEVERITY_INFO &&
	       live_incident_floor(problems->incidents, it).held == it->severity;
}

static bool rated_is_same(const struct problem *a, const struct problem *b)
{
	return same_text(a->code, b->code) && same_text(a->subject, b->subject);
}

static size_t rated_line(const struct problems *problems, size_t root)
{
	return MIN(problem_group_leader(problems, root), root);
}

/* The problem that bears a held incident's severity, or PROBLEM_NO_CAUSE. That is its cause, unless
 * the rules now report this as a notice or an effect. */
static size_t rated_find_bearer(const struct problems *problems, const struct live_incident *it)
{
	if (it->lead != PROBLEM_NO_CAUSE && rated_is_same(&problems->items[it->lead], &it->cause))
		return it->lead;
	for (size_t i = 0; i < problems->count; i++) {
		if (rated_is_same(&problems->items[i], &it->cause))
			return problem_root(problems->items, i);
	}
	return PROBLEM_NO_CAUSE;
}

bool rated_is_acked(const struct rated_problem *rated)
{
	if (rated->held != NULL && rated_is_same(rated->problem, &rated->held->cause))
		return rated->held->is_acked;
	return rated->problem->acked_until_ms != 0;
}

uint32_t rated_find_raised_line(const struct problems *problems, const struct live_incident *it)
{
	const size_t bearer =
		rated_is_held(problems, it) ? rated_find_bearer(problems, it) : PROBLEM_NO_CAUSE;
	return bearer == PROBLEM_NO_CAUSE ? 0 : (uint32_t)rated_line(problems, bearer) + 1;
}

enum severity rated_severity(const struct problems *problems, size_t index)
{
	const struct live_incidents *all = live_incident_list(problems);
	const struct problem *p = &problems->items[index];
	enum severity severity = p->severity;
	for (size_t i = 0; p->cause == PROBLEM_NO_CAUSE && i < all->open_count; i++) {
		if (all->items[i].raised_line == rated_line(problems, index) + 1)
			severity = MAX(severity, all->items[i].severity);
	}
	return severity;
}

/* What has raised a line. */
struct rated_raise {
	const struct live_incident *incident; /* or NULL */
	size_t bearer;
};

/* Sets the incident of each raised line, and returns the causes that no problem stands for. */
static struct rated_list rated_find_held(const struct problems *problems,
					 struct rated_raise *raised, struct arena *arena)
{
	const struct live_incidents *all = live_incident_list(problems);
	struct rated_list gone = { .items = arena_array(arena, all->open_count,
							sizeof(*gone.items)) };
	struct map known = { 0 };
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		if (!rated_is_held(problems, it))
			continue;
		const size_t bearer = rated_find_bearer(problems, it);
		if (bearer != PROBLEM_NO_CAUSE) {
			struct rated_raise *line = &raised[rated_line(problems, bearer)];
			if (line->incident == NULL || it->severity > line->incident->severity)
				*line = (struct rated_raise){ it, bearer };
			continue;
		}
		if (!map_add(&known,
			     arena_printf(arena, "%s:%s", it->cause.code, it->cause.subject), i))
			continue;
		struct problem *cause = arena_copy(arena, &it->cause, 1, sizeof(*cause));
		cause->acked_until_ms = it->is_acked ? CLOCK_UNKNOWN : 0;
		gone.items[gone.count++] = (struct rated_problem){
			cause, it->severity, PROBLEM_NO_CAUSE, PROBLEM_NO_CAUSE, it, true
		};
	}
	map_done(&known);
	return gone;
}

static void rated_add_root(struct rated_list *list, const struct problems *problems, size_t root,
			   enum severity severity)
{
	list->lines[severity] += !problem_shares_line(problems, root);
	for (size_t i = root, end = problem_effects_end(problems, root); i < end; i++) {
		const struct problem *p = &problems->items[i];
		list->positions[i] = list->count;
		list->items[list->count++] = (struct rated_problem){
			.problem = p,
			.severity = i == root ? severity : p->severity,
			.index = i,
			.cause = i == root ? PROBLEM_NO_CAUSE : list->positions[p->cause],
		};
	}
}

/* Whoever has muted a lesser problem has not accepted the outage that it now stands for. */
static void rated_drop_ack(struct rated_problem *rated, struct arena *arena)
{
	if (rated->problem->acked_until_ms == 0)
		return;
	struct problem *copy =
		arena_copy(arena, problem_with_steps(rated->problem), 1, sizeof(*copy));
	copy->on_demand = NULL;
	copy->acked_until_ms = 0;
	rated->problem = copy;
}

struct rated_list rated_list(const struct problems *problems, struct arena *arena)
{
	struct rated_list list = { 0 };
	if (problems == NULL)
		return list;
	struct rated_raise *raised = arena_array(arena, problems->count, sizeof(*raised));
	const struct rated_list gone = rated_find_held(problems, raised, arena);
	list.items = arena_array(arena, problems->count + gone.count, sizeof(*list.items));
	list.positions = arena_array(arena, problems->count, sizeof(*list.positions));
	for (enum severity severity = SEVERITY_COUNT; severity-- > 0;) {
		for (size_t i = 0; i < problems->count; i = problem_effects_end(problems, i)) {
			const struct rated_raise *line = &raised[rated_line(problems, i)];
			const struct live_incident *it = line->incident;
			const enum severity held = it == NULL ? SEVERITY_OK : it->severity;
			if (severity_worse(problems->items[i].severity, held) != severity)
				continue;
			rated_add_root(&list, problems, i, severity);
			if (it == NULL)
				continue;
			struct rated_problem *rated = &list.items[list.positions[i]];
			rated->held = it;
			rated->is_bearer = line->bearer == i;
			if (!it->is_acked && it->lead != i)
				rated_drop_ack(rated, arena);
		}
		for (size_t i = 0; i < gone.count; i++) {
			if (gone.items[i].severity != severity)
				continue;
			list.items[list.count++] = gone.items[i];
			list.lines[severity]++;
		}
	}
	return list;
}

struct rated_list rated_list_as_stored(const struct problems *problems, struct arena *arena)
{
	if (problems == NULL)
		return rated_list(NULL, arena);
	struct problems bare = *problems;
	bare.incidents = NULL;
	return rated_list(&bare, arena);
}
