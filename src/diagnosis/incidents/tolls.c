/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each incident costs the clients. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/impact.h"

/* Makes an incident's tolls writable, with room for `more`, and indexes them by service. */
static struct map tolls_open(struct live_incident *it, size_t more, struct arena *arena)
{
	struct live_toll *tolls = arena_array(arena, it->toll_count + more, sizeof(*tolls));
	struct map index = { 0 };
	for (size_t i = 0; i < it->toll_count; i++) {
		tolls[i] = it->tolls[i];
		map_add(&index, tolls[i].service, i);
	}
	it->tolls = tolls;
	return index;
}

static struct live_toll *tolls_get(struct live_incident *it, struct map *index, const char *service)
{
	const size_t at = map_add_or_get(index, service, it->toll_count);
	if (at == it->toll_count)
		it->tolls[it->toll_count++].service = service;
	return &it->tolls[at];
}

void tolls_merge(struct live_incident *into, const struct live_incident *from, struct arena *arena)
{
	struct map index = tolls_open(into, from->toll_count, arena);
	for (size_t i = 0; i < from->toll_count; i++) {
		const struct live_toll *part = &from->tolls[i];
		struct live_toll *toll = tolls_get(into, &index, part->service);
		toll->was_down = toll->was_down || part->was_down;
		toll->is_failing = toll->is_failing || part->is_failing;
		toll->failing_ms += part->failing_ms;
		toll->failed_requests += part->failed_requests;
		toll->counted = MAX(toll->counted, part->counted);
	}
	map_done(&index);
}

static void tolls_add_time(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	const int64_t elapsed_ms =
		update->before == NULL ? 0 : MAX(update->now_ms - update->before->updated_ms, 0);
	struct map index =
		tolls_open(it, draft->down.count + draft->failing.count, update->scratch);
	for (size_t i = 0; i < it->toll_count; i++) {
		if (it->tolls[i].is_failing)
			it->tolls[i].failing_ms += elapsed_ms;
		it->tolls[i].is_failing = false;
	}
	for (size_t i = 0; i < draft->down.count; i++) {
		struct live_toll *toll = tolls_get(it, &index, draft->down.items[i]);
		toll->is_failing = toll->was_down = true;
	}
	for (size_t i = 0; i < draft->failing.count; i++)
		tolls_get(it, &index, draft->failing.items[i])->is_failing = true;
	map_done(&index);
}

static void tolls_charge_service(struct incident_update *update, const struct hop *service)
{
	const size_t root = map_get(&update->problems->path->service_causes, service->name);
	struct incident_draft *draft = root == MAP_NONE ? NULL : update->owners[root];
	if (draft == NULL)
		return;
	const bool is_down = service->state == HOP_DOWN && !service->probable;
	struct incident_services *list = is_down ? &draft->down : &draft->failing;
	list->items = arena_grow(update->scratch, list->items, list->count, &list->cap,
				 sizeof(*list->items));
	list->items[list->count++] = service->name;
	draft->does_harm = true;
}

/* A resource can be down, or a certificate expired, without a service that shows it. */
static bool tolls_has_loss(const struct problems *problems, size_t root)
{
	for (size_t i = root, end = problem_effects_end(problems, root); i < end; i++) {
		const struct problem *p = &problems->items[i];
		if (p->severity == SEVERITY_CRITICAL && !p->over &&
		    (p->kind == PROBLEM_LOSS || p->down.count > 0))
			return true;
	}
	return false;
}

void tolls_count(struct incident_update *update)
{
	const struct path *path = update->problems->path;
	struct live_incidents *all = update->after;
	all->are_all_served = path->services.count > 0;
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct hop *service = path_hop(path, *index);
		const bool is_hit = service->state == HOP_DOWN || service->losing != SEVERITY_OK;
		if (path_impact_is_twin(path, *index))
			continue;
		all->service_count++;
		if (is_hit || service->state == HOP_UNKNOWN || service->mark == MARK_UNKNOWN)
			all->are_all_served = false;
		if (is_hit && service->mark != MARK_UNKNOWN)
			tolls_charge_service(update, service);
	}
	for (size_t i = 0; i < update->count; i++) {
		struct incident_draft *draft = &update->drafts[i];
		for (const struct incident_root *root = draft->first; root != NULL;
		     root = root->next)
			draft->does_harm =
				draft->does_harm || tolls_has_loss(update->problems, root->index);
		all->are_all_served = all->are_all_served && !draft->does_harm;
		tolls_add_time(update, draft);
	}
}
