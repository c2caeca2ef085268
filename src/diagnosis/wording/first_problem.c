/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/wording/first_problem.h"

#include "base/arena.h"
#include "base/map.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/impact.h"
#include "model/cluster.h"
#include "model/problem.h"

static void first_problem_add_names(struct map *set, const struct names *names)
{
	for (size_t i = 0; i < names->count; i++)
		map_set(set, names->items[i], i);
}

static struct names first_problem_subtract(const struct names *names, const struct map *set,
					   struct arena *arena)
{
	const char **rest = arena_array(arena, names->count, sizeof(*rest));
	size_t count = 0;
	for (size_t i = 0; i < names->count; i++) {
		if (map_get(set, names->items[i]) == MAP_NONE)
			rest[count++] = names->items[i];
	}
	return (struct names){ rest, count };
}

/* The impact names a VIP by its resource or by its address. */
static void first_problem_add_vips(struct map *set, const struct problems *problems)
{
	first_problem_add_names(set, &problems->impact.others);
	for (size_t i = 0; problems->path != NULL && i < problems->path->cluster->vip_count; i++) {
		const struct cluster_vip *vip = &problems->path->cluster->vips[i];
		if (vip->id != NULL && map_get(set, vip->address) != MAP_NONE)
			map_set(set, vip->id, i);
	}
}

struct statement first_problem_statement(const struct problems *problems, struct arena *arena)
{
	const struct impact *impact = &problems->impact;
	struct statement said = *problem_statement(problems, 0);
	struct map named = { 0 };
	if (problems->users == NULL)
		return said;
	first_problem_add_names(&named, &impact->hit);
	first_problem_add_names(&named, &impact->unwritable);
	if (impact->kind == IMPACT_VIP_DOWN)
		first_problem_add_vips(&named, problems);
	said.missed = first_problem_subtract(&said.missed, &named, arena);
	map_done(&named);
	/* It lists the dependents, too. */
	if (impact->kind == IMPACT_DEPENDENTS && problems->items[0].service != NULL)
		said.then = NULL;
	/* The same for the databases that have lost their primary with a node. */
	if (impact->unwritable.count > 0 && problems->items[0].id == PROBLEM_NODE_UNCLEAN)
		said.then = NULL;
	return said;
}

/* Whether the headline is about several services, and these are all that are hit. */
static bool first_problem_names_all(const struct problems *problems, struct arena *arena)
{
	const struct statement *said = problem_statement(problems, 0);
	const struct names *hit = &problems->impact.hit;
	struct map named = { 0 };
	if (said->name == NULL || hit->count < 2 || hit->count != said->also.count + 1)
		return false;
	map_set(&named, said->name, 0);
	first_problem_add_names(&named, &said->also);
	const size_t others = first_problem_subtract(hit, &named, arena).count;
	map_done(&named);
	return others == 0;
}

const char *first_problem_service(const struct problems *problems)
{
	const struct impact *impact = &problems->impact;
	if (problems->items[0].service == NULL && impact->kind == IMPACT_VIP_DOWN &&
	    impact->hit.count > 0)
		return impact->hit.items[0];
	return problems->items[0].service;
}

const char *first_problem_impact(const struct problems *problems, struct arena *arena)
{
	const struct impact *impact = &problems->impact;
	const bool has_cause =
		impact->kind == IMPACT_DEPENDENTS || impact->kind == IMPACT_UNREACHABLE;
	if (problems->users == NULL)
		return NULL;
	if (has_cause && problems->items[0].service != NULL)
		return impact_without_cause(impact, arena);
	if (impact->kind == IMPACT_BACKEND_DOWN && first_problem_names_all(problems, arena))
		return impact_backend_down(impact, "these services", arena);
	return problems->users;
}
