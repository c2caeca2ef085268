/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each incident costs the clients. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/impact.h"

/* So many failed requests charge a degraded service to its incident, even without a problem. */
#define UNREPORTED_LEAST 3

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
		toll->was_listed = toll->was_listed || part->was_listed;
		toll->failing_ms += part->failing_ms;
		toll->failed_requests += part->failed_requests;
		toll->counted = MAX(toll->counted, part->counted);
	}
	map_done(&index);
}

/* Whether a listed service is seen to fail. One without a level is behind a silent node. */
static bool tolls_is_failing(const struct incident_update *update, const char *service)
{
	const struct service_level *level = live_incidents_level(update->after, service);
	const uint32_t hop = path_service(update->problems->path, service);
	if (level == NULL || level->better_ms < 0)
		return level == NULL || !level->is_unseen;
	return hop != PATH_NONE && path_impact_is_hit(path_hop(update->problems->path, hop));
}

static void tolls_add_time(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	const int64_t elapsed_ms =
		update->before == NULL ? 0 : MAX(update->now_ms - update->before->updated_ms, 0);
	struct map index =
		tolls_open(it, draft->down.count + draft->failing.count + draft->unreported.count,
			   update->scratch);
	for (size_t i = 0; i < it->toll_count; i++) {
		if (it->tolls[i].is_failing)
			it->tolls[i].failing_ms += elapsed_ms;
		it->tolls[i].is_failing = false;
	}
	for (size_t i = 0; i < draft->down.count; i++) {
		struct live_toll *toll = tolls_get(it, &index, draft->down.items[i]);
		toll->is_failing = tolls_is_failing(update, toll->service);
		toll->was_down = toll->was_listed = true;
	}
	for (size_t i = 0; i < draft->failing.count; i++) {
		struct live_toll *toll = tolls_get(it, &index, draft->failing.items[i]);
		toll->was_listed = true;
		toll->is_failing = tolls_is_failing(update, toll->service);
	}
	for (size_t i = 0; i < draft->unreported.count; i++)
		tolls_get(it, &index, draft->unreported.items[i]);
	map_done(&index);
}

/* Whether requests that fail now can be due to an incident that has no failing service. */
static bool tolls_is_recent(const struct incident_update *update,
			    const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	return draft->is_new || it->phase == LIVE_FAILING || it->phase == LIVE_RECOVERING ||
	       incident_is_within(update, MAX(it->active_ms, it->ended_ms), INCIDENT_SPREAD_MS);
}

static void tolls_list(struct incident_services *list, const char *name, struct arena *arena)
{
	list->items = arena_grow(arena, list->items, list->count, &list->cap, sizeof(*list->items));
	list->items[list->count++] = name;
}

static void tolls_charge(const struct incident_update *update, struct incident_draft *draft,
			 const struct service_level *level)
{
	draft->does_harm |= level->is_unseen || tolls_is_failing(update, level->service);
	tolls_list(level->is_down ? &draft->down : &draft->failing, level->service,
		   update->scratch);
}

/* Charges a service to the incident that explains it now. It is listed once in `charged`. */
static void tolls_charge_service(struct incident_update *update, uint32_t index,
				 struct map *charged)
{
	const struct path *path = update->problems->path;
	const struct hop *service = path_hop(path, index);
	const size_t root = map_get(&path->service_causes, service->name);
	struct incident_draft *draft = root == MAP_NONE ? NULL : update->owners[root];
	if (draft == NULL || service->mark == MARK_UNKNOWN)
		return;
	const char *name = levels_name(path, index);
	const struct service_level *level = live_incidents_level(update->after, name);
	if (level != NULL && path_impact_is_hit(service)) {
		if (level->better_ms < 0 && !level->is_unseen && map_add(charged, name, 0))
			tolls_charge(update, draft, level);
	} else if (tolls_is_recent(update, draft) &&
		   courses_count_failed(update->history, service->name).recent >=
			   UNREPORTED_LEAST) {
		tolls_list(&draft->unreported, name, update->scratch);
	}
}

/* The open incident that continues this one, or NULL. */
static struct incident_draft *tolls_find_heir(const struct incident_update *update,
					      struct incident_draft *draft)
{
	if (draft->it.phase != LIVE_OVER)
		return draft;
	for (size_t i = 0; i < update->count; i++) {
		const struct live_incident *it = &update->drafts[i].it;
		if (it->phase != LIVE_OVER && same_text(it->id, draft->it.merged_into))
			return &update->drafts[i];
	}
	return NULL;
}

/* A notice can last forever, and must not keep an incident open. */
static bool tolls_is_lasting_notice(const struct incident_update *update,
				    const struct service_level *level)
{
	if (level->severity > SEVERITY_INFO || level->better_ms >= 0)
		return false;
	const uint32_t service = path_service(update->problems->path, level->service);
	return service == PATH_NONE || !levels_is_unconfirmed(update->problems, service);
}

/* A level that nothing explains now stays with its incident, or else gets one of its own. */
static void tolls_charge_rest(struct incident_update *update, struct map *charged)
{
	for (size_t i = 0; i < update->count; i++) {
		const struct live_incident *it = &update->drafts[i].it;
		struct incident_draft *heir = tolls_find_heir(update, &update->drafts[i]);
		for (size_t k = 0; heir != NULL && k < live_incident_count_hit(it); k++) {
			const struct service_level *level =
				live_incidents_level(update->after, live_incident_hit(it, k));
			if (level == NULL || tolls_is_lasting_notice(update, level))
				continue;
			if (map_add(charged, level->service, 0))
				tolls_charge(update, heir, level);
		}
	}
	for (size_t i = 0; i < update->after->level_count; i++) {
		const struct service_level *level = &update->after->levels[i];
		if (level->severity > SEVERITY_INFO && map_add(charged, level->service, 0))
			tolls_charge(update, opening_for_level(update, level), level);
	}
}

/* Whether corosync has lost a node whose resources Pacemaker still reports as running. */
static bool tolls_is_ahead_of_pacemaker(const struct incident_draft *draft)
{
	return draft->first != NULL && draft->first->problem->id == PROBLEM_LINK_ALL_DOWN;
}

/* The node that neither corosync nor holter hears, while Pacemaker has yet to notice; or NULL. */
static const char *tolls_find_silent_node(const struct incident_draft *draft)
{
	const struct incident_root *lost = draft->first;
	if (!tolls_is_ahead_of_pacemaker(draft))
		return NULL;
	for (const struct incident_root *root = lost; root != NULL; root = root->next) {
		if (root->place.depth == DEPTH_VIEW &&
		    same_text(root->place.at.node, lost->place.at.node))
			return lost->place.at.node;
	}
	return NULL;
}

static bool tolls_has_vip_on(const struct path *path, uint32_t service, const char *node)
{
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t vip = path_needed(path, route->to, HOP_VIP);
		if (vip != PATH_NONE && !route->inferred &&
		    same_text(path_node_name(path, vip), node))
			return true;
	}
	return false;
}

/* The path shows that node's VIPs as up until the token has timed out, which can take 20s. */
static void tolls_charge_silent_node(struct incident_update *update, struct incident_draft *draft,
				     struct map *charged)
{
	const struct path *path = update->problems->path;
	const char *node = tolls_find_silent_node(draft);
	if (node == NULL)
		return;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const char *name = levels_name(path, *service);
		if (!tolls_has_vip_on(path, *service, node) || !map_add(charged, name, 0))
			continue;
		tolls_list(&draft->failing, name, update->scratch);
		draft->does_harm = true;
	}
}

/* The failed requests of one service, and the toll that gets the new ones. */
struct toll_account {
	struct course_tally failed;
	int64_t counted; /* by any incident */
	struct live_toll *payer; /* or NULL */
};

static void tolls_find_payers(const struct incident_update *update, struct toll_account *accounts)
{
	for (size_t i = 0; i < update->count; i++) {
		const struct incident_draft *draft = &update->drafts[i];
		for (size_t k = 0; draft->it.merged_into == NULL && k < draft->it.toll_count; k++) {
			struct live_toll *toll = &draft->it.tolls[k];
			const uint32_t service =
				path_service(update->problems->path, toll->service);
			if (service == PATH_NONE)
				continue;
			struct toll_account *account = &accounts[service];
			/* The totals begin again with each run of holter. */
			if (toll->counted > account->failed.total)
				toll->counted = 0;
			account->counted = MAX(account->counted, toll->counted);
			if (toll->is_failing ||
			    (account->payer == NULL && tolls_is_recent(update, draft)))
				account->payer = toll;
		}
	}
}

/* Each request is counted once. A toll begins with those that failed before its diagnosis. */
static void tolls_add_requests(const struct incident_update *update)
{
	const struct path *path = update->problems->path;
	struct toll_account *accounts =
		arena_array(update->scratch, path->hops.count, sizeof(*accounts));
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct course_tally failed =
			courses_count_failed(update->history, path_hop(path, *index)->name);
		if (failed.total == 0)
			continue;
		struct course_tally *sum =
			&accounts[path_service(path, levels_name(path, *index))].failed;
		sum->total += failed.total;
		sum->recent += failed.recent;
	}
	tolls_find_payers(update, accounts);
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct toll_account *account = &accounts[*index];
		struct live_toll *toll = account->payer;
		if (toll == NULL)
			continue;
		const int64_t uncounted = account->failed.total - account->counted;
		toll->failed_requests += MIN(uncounted, account->failed.recent);
		toll->counted = account->failed.total;
	}
}

static bool tolls_is_fence_device(const struct cluster *c, const struct thing *thing)
{
	const size_t at = cluster_resource_first(c, subject_resource(thing));
	return at != CLUSTER_NONE && pacemaker_is_fence_device(c->resources[at].pcmk);
}

/* No client needs a fence device, which Pacemaker restarts whenever its node comes or goes. */
static bool tolls_takes_down_resource(const struct cluster *c, const struct problem *p)
{
	for (size_t i = 0; i < p->down.count; i++) {
		if (!tolls_is_fence_device(c, &p->down.items[i]))
			return true;
	}
	return p->kind == PROBLEM_LOSS && !tolls_is_fence_device(c, &p->about);
}

bool tolls_are_served(const struct incident_update *update, const struct incident_draft *draft)
{
	for (size_t i = 0; i < draft->it.toll_count; i++) {
		if (incident_is_failing(update, draft, draft->it.tolls[i].service))
			return false;
	}
	return true;
}

/* A resource can be down, or a certificate expired, without a service that shows it. Once the
 * services that did show a fault are back, what is still starting is its recovery. */
static bool tolls_has_loss(const struct incident_update *update, const struct incident_draft *draft,
			   const struct incident_root *root)
{
	const struct problems *problems = update->problems;
	if (root->place.is_passing && draft->it.toll_count > 0 && tolls_are_served(update, draft))
		return false;
	const size_t end = problem_effects_end(problems, root->index);
	for (size_t i = root->index; i < end; i++) {
		const struct problem *p = &problems->items[i];
		if (p->severity == SEVERITY_CRITICAL && !p->over &&
		    tolls_takes_down_resource(problems->path->cluster, p))
			return true;
	}
	return false;
}

void tolls_count(struct incident_update *update)
{
	const struct path *path = update->problems->path;
	struct live_incidents *all = update->after;
	struct map charged = { 0 };
	bool has_tolls = false;
	all->are_all_served =
		path->services.count > 0 && all->level_count == 0 && !path_impact_is_in_doubt(path);
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct hop *service = path_hop(path, *index);
		all->service_count += !path_impact_is_duplicate(path, *index);
		if (path_impact_is_hit(service) || service->state == HOP_UNKNOWN ||
		    service->mark == MARK_UNKNOWN)
			all->are_all_served = false;
		tolls_charge_service(update, *index, &charged);
	}
	/* After a restart, the services are unknown until an HAProxy responds. */
	if (update->before != NULL && all->level_count > 0 &&
	    levels_is_blind(path->cluster->snapshot, SECTION_HAPROXY))
		all->service_count = MAX(all->service_count, update->before->service_count);
	tolls_charge_rest(update, &charged);
	for (size_t i = 0; i < update->count; i++)
		tolls_charge_silent_node(update, &update->drafts[i], &charged);
	map_done(&charged);
	for (size_t i = 0; i < update->count; i++) {
		struct incident_draft *draft = &update->drafts[i];
		for (const struct incident_root *root = draft->first; root != NULL;
		     root = root->next)
			draft->does_harm = draft->does_harm || tolls_has_loss(update, draft, root);
		all->are_all_served = all->are_all_served && !draft->does_harm &&
				      !tolls_is_ahead_of_pacemaker(draft);
		if (draft->does_harm || draft->down.count + draft->failing.count > 0)
			recurrence_close_earlier(update, draft);
		tolls_add_time(update, draft);
		has_tolls = has_tolls || draft->it.toll_count > 0;
	}
	if (has_tolls && update->is_continuous)
		tolls_add_requests(update);
}
