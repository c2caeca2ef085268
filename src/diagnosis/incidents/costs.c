/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds up what each incident has cost its services, such as downtime and failed requests. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/path/impact.h"

/* So many failed requests charge a degraded service to its incident, even without a problem. */
#define UNREPORTED_LEAST 3

/* Makes an incident's costs writable, with room for `more`, and indexes them by service. */
static struct map costs_open(struct live_incident *it, size_t more, struct arena *arena)
{
	struct service_cost *costs = arena_array(arena, it->cost_count + more, sizeof(*costs));
	struct map index = { 0 };
	for (size_t i = 0; i < it->cost_count; i++) {
		costs[i] = it->costs[i];
		map_add(&index, costs[i].service, i);
	}
	it->costs = costs;
	return index;
}

static struct service_cost *costs_get(struct live_incident *it, struct map *index,
				      const char *service)
{
	const size_t at = map_add_or_get(index, service, it->cost_count);
	if (at == it->cost_count)
		it->costs[it->cost_count++].service = service;
	return &it->costs[at];
}

void costs_merge(struct live_incident *into, const struct live_incident *from, struct arena *arena)
{
	struct map index = costs_open(into, from->cost_count, arena);
	for (size_t i = 0; i < from->cost_count; i++) {
		const struct service_cost *part = &from->costs[i];
		struct service_cost *cost = costs_get(into, &index, part->service);
		cost->was_down |= part->was_down;
		cost->is_failing |= part->is_failing;
		cost->was_listed |= part->was_listed;
		cost->failing_ms += part->failing_ms;
		cost->spared_ms += part->spared_ms;
		cost->unplaced_ms += part->unplaced_ms;
		cost->failed_requests += part->failed_requests;
		cost->counted = MAX(cost->counted, part->counted);
		/* The recording then has the outage under the incident that continues it. */
		if (part->down_to_ms > cost->down_to_ms) {
			cost->down_from_ms = part->down_from_ms;
			cost->down_to_ms = part->down_to_ms;
		}
	}
	into->unseen_ms = MAX(into->unseen_ms, from->unseen_ms);
	map_done(&index);
}

/* An outage has mostly begun some seconds before the problem that explains it. */
static void costs_add_hit(struct incident_update *update, struct live_incident *it,
			  struct service_cost *cost)
{
	cost->was_listed = true;
	cost->is_failing = live_outages_is_failing(update, cost->service);
	if (cost->is_failing)
		live_outages_charge(update, cost, update->now_ms);
	if (cost->down_from_ms > 0)
		it->began_ms = MIN(it->began_ms, cost->down_from_ms);
}

static void costs_add_time(struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	struct map index =
		costs_open(it, draft->down.count + draft->failing.count + draft->unreported.count,
			   update->scratch);
	for (size_t i = 0; i < it->cost_count; i++) {
		struct service_cost *cost = &it->costs[i];
		cost->down_to_ms = MIN(cost->down_to_ms, update->last_ms);
		if (cost->is_failing && it->merged_into == NULL)
			live_outages_charge(update, cost, update->last_ms);
		cost->is_failing = false;
	}
	for (size_t i = 0; i < draft->down.count; i++) {
		struct service_cost *cost = costs_get(it, &index, draft->down.items[i]);
		cost->was_down = true;
		costs_add_hit(update, it, cost);
	}
	for (size_t i = 0; i < draft->failing.count; i++)
		costs_add_hit(update, it, costs_get(it, &index, draft->failing.items[i]));
	for (size_t i = 0; i < draft->unreported.count; i++)
		costs_get(it, &index, draft->unreported.items[i]);
	for (size_t i = 0; it->merged_into == NULL && i < it->cost_count; i++) {
		live_outages_date_end(update, &it->costs[i]);
		live_outages_place_share(update, &it->costs[i]);
	}
	map_done(&index);
}

/* Pacemaker can restart a VIP, or move it off a fenced node, between two polls. Returns when an
 * incident may have made it do so, or -1. */
static int64_t costs_date_restart(const struct incident_draft *draft)
{
	const struct incident_root *root = draft->first;
	if (root == NULL)
		return -1;
	if (root->location.depth == DEPTH_FRONT && root->problem->id == PROBLEM_FAILED_ACTION)
		return root->problem->since_ms;
	return draft->it.fencing_count == 0 ? -1
					    : draft->it.fencings[draft->it.fencing_count - 1].at_ms;
}

/* Such an outage leaves only a lull in the requests. */
static void costs_add_missed(struct incident_update *update, struct incident_draft *draft)
{
	const struct path *path = update->problems->path;
	struct live_incident *it = &draft->it;
	struct map index = { 0 };
	const int64_t at_ms = costs_date_restart(draft);
	if (!incident_is_within(update, at_ms, INCIDENT_BOOT_MS))
		return;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct service_cost missed =
			live_outages_take_missed(update, levels_name(path, *service), at_ms);
		if (missed.service == NULL)
			continue;
		if (index.used == 0) {
			recurrence_note_missed(update, draft);
			index = costs_open(it, path->services.count, update->scratch);
		}
		struct service_cost *cost = costs_get(it, &index, missed.service);
		cost->was_down = true;
		cost->failing_ms += missed.failing_ms;
		cost->down_from_ms = missed.down_from_ms;
		cost->down_to_ms = missed.down_to_ms;
		it->began_ms = MIN(it->began_ms, missed.down_from_ms);
	}
	map_done(&index);
}

/* Whether requests that fail now can be due to an incident that has no failing service. Once it is
 * over, only those can that were open when its outage ended. */
static bool costs_is_recent(const struct incident_update *update,
			    const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	if (it->phase == LIVE_OVER)
		return incident_is_within(update, incident_over_ms(it), INCIDENT_SPREAD_MS);
	return draft->is_new || it->phase == LIVE_FAILING || it->phase == LIVE_RECOVERING ||
	       incident_is_within(update, it->active_ms, INCIDENT_SPREAD_MS);
}

static void costs_list(struct incident_services *list, const char *name, struct arena *arena)
{
	list->items = arena_grow(arena, list->items, list->count, &list->cap, sizeof(*list->items));
	list->items[list->count++] = name;
}

static void costs_charge(const struct incident_update *update, struct incident_draft *draft,
			 const struct service_level *level)
{
	draft->does_harm |= level->better_ms < 0 || live_outages_is_failing(update, level->service);
	costs_list(level->was_down ? &draft->down : &draft->failing, level->service,
		   update->scratch);
}

struct incident_draft *costs_find_owner(const struct incident_update *update, const char *service)
{
	const size_t root = map_get(&update->problems->path->service_causes, service);
	return root == MAP_NONE ? NULL : update->owners[root];
}

/* After a repair, health checks take some seconds to pass, and requests to show that. An older fault on the service's path, such
 * as a lost node, would get the blame for those, even if it began only seconds earlier. */
static void costs_keep_aftermath(struct incident_update *update, struct incident_draft *draft,
				 struct map *charged)
{
	const struct live_incident *it = &draft->it;
	if (it->phase != LIVE_FAILING ||
	    (it->cause_gone_ms >= 0 &&
	     !incident_is_within(update, it->cause_gone_ms, INCIDENT_SPREAD_MS)))
		return;
	const bool is_repaired = draft->first == NULL || it->cause_gone_ms >= 0;
	for (size_t i = 0; i < live_incident_count_hit(it); i++) {
		const char *name = live_incident_hit(it, i);
		const struct service_level *level = live_incidents_level(update->after, name);
		const struct incident_draft *other = costs_find_owner(update, name);
		if (level != NULL && other != NULL && other != draft &&
		    (is_repaired || level->witness == SEEN_IN_REQUESTS) &&
		    ((other->it.seen_ms < it->seen_ms && level->witness == SEEN_IN_REQUESTS) ||
		     !incident_is_within(update, other->it.rose_ms, 2 * update->hold_ms)) &&
		    map_add(charged, level->service, 0))
			costs_charge(update, draft, level);
	}
}

/* Charges a service to the incident that explains it now. It is listed once in `charged`. */
static void costs_charge_service(struct incident_update *update, uint32_t index,
				 struct map *charged)
{
	const struct path *path = update->problems->path;
	const struct hop *service = path_hop(path, index);
	struct incident_draft *draft = costs_find_owner(update, service->name);
	if (draft == NULL || service->mark == MARK_UNKNOWN)
		return;
	const char *name = levels_name(path, index);
	const struct service_level *level = live_incidents_level(update->after, name);
	if (level != NULL && path_impact_is_hit(service)) {
		if (level->better_ms < 0 && level->health != HEALTH_UNKNOWN &&
		    map_add(charged, name, 0))
			costs_charge(update, draft, level);
	} else if (costs_is_recent(update, draft) &&
		   request_meters_count_failed(update->history, service->name).recent >=
			   UNREPORTED_LEAST) {
		costs_list(&draft->unreported, name, update->scratch);
	}
}

/* The open incident that continues this one, or NULL. */
static struct incident_draft *costs_find_heir(const struct incident_update *update,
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
static bool costs_is_lasting_notice(const struct incident_update *update,
				    const struct service_level *level)
{
	if (level->severity > SEVERITY_INFO || level->better_ms >= 0)
		return false;
	const uint32_t service = path_service(update->problems->path, level->service);
	return service == PATH_NONE || !levels_is_unconfirmed(update->problems, service);
}

/* A level that nothing explains now stays with its incident, or else gets one of its own. */
static void costs_charge_rest(struct incident_update *update, struct map *charged)
{
	for (size_t i = 0; i < update->count; i++) {
		const struct live_incident *it = &update->drafts[i].it;
		struct incident_draft *heir = costs_find_heir(update, &update->drafts[i]);
		for (size_t k = 0; heir != NULL && k < live_incident_count_hit(it); k++) {
			const struct service_level *level =
				live_incidents_level(update->after, live_incident_hit(it, k));
			if (level == NULL || costs_is_lasting_notice(update, level))
				continue;
			if (map_add(charged, level->service, 0))
				costs_charge(update, heir, level);
		}
	}
	for (size_t i = 0; i < update->after->level_count; i++) {
		const struct service_level *level = &update->after->levels[i];
		if (level->severity > SEVERITY_INFO && map_add(charged, level->service, 0))
			costs_charge(update, opening_for_level(update, level), level);
	}
}

/* Whether corosync has lost a node whose resources Pacemaker still reports as running. */
static bool costs_is_ahead_of_pacemaker(const struct incident_draft *draft)
{
	return draft->first != NULL && draft->first->problem->id == PROBLEM_LINK_ALL_DOWN;
}

/* The node that neither corosync nor holter hears, while Pacemaker has yet to notice; or NULL. */
static const char *costs_find_silent_node(const struct incident_draft *draft)
{
	const struct incident_root *lost = draft->first;
	if (!costs_is_ahead_of_pacemaker(draft))
		return NULL;
	for (const struct incident_root *root = lost; root != NULL; root = root->next) {
		if (root->location.depth == DEPTH_VIEW &&
		    same_text(root->location.at.node, lost->location.at.node))
			return lost->location.at.node;
	}
	return NULL;
}

static bool costs_has_vip_on(const struct path *path, uint32_t service, const char *node)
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
static void costs_charge_silent_node(struct incident_update *update, struct incident_draft *draft,
				     struct map *charged)
{
	const struct path *path = update->problems->path;
	const char *node = costs_find_silent_node(draft);
	if (node == NULL)
		return;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const char *name = levels_name(path, *service);
		if (!costs_has_vip_on(path, *service, node) || !map_add(charged, name, 0))
			continue;
		live_outages_observe(update, name);
		costs_list(&draft->failing, name, update->scratch);
		draft->does_harm = true;
	}
}

/* The failed requests of one service, and the cost that gets the new ones. */
struct cost_total {
	struct request_meter_tally failed;
	int64_t counted; /* by any incident */
	struct service_cost *payer; /* or NULL */
};

static void costs_find_payers(const struct incident_update *update, struct cost_total *totals)
{
	for (size_t i = 0; i < update->count; i++) {
		const struct incident_draft *draft = &update->drafts[i];
		for (size_t k = 0; draft->it.merged_into == NULL && k < draft->it.cost_count; k++) {
			struct service_cost *cost = &draft->it.costs[k];
			const uint32_t service =
				path_service(update->problems->path, cost->service);
			if (service == PATH_NONE)
				continue;
			struct cost_total *total = &totals[service];
			/* The totals begin again with each run of holter. */
			if (cost->counted > total->failed.total)
				cost->counted = 0;
			total->counted = MAX(total->counted, cost->counted);
			if (cost->is_failing ||
			    (total->payer == NULL && costs_is_recent(update, draft)))
				total->payer = cost;
		}
	}
}

/* Each request is counted once. A cost begins with those that failed before its diagnosis. */
static void costs_add_requests(const struct incident_update *update)
{
	const struct path *path = update->problems->path;
	struct cost_total *totals = arena_array(update->scratch, path->hops.count, sizeof(*totals));
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct request_meter_tally failed =
			request_meters_count_failed(update->history, path_hop(path, *index)->name);
		if (failed.total == 0)
			continue;
		struct request_meter_tally *sum =
			&totals[path_service(path, levels_name(path, *index))].failed;
		sum->total += failed.total;
		sum->recent += failed.recent;
	}
	costs_find_payers(update, totals);
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct cost_total *total = &totals[*index];
		struct service_cost *cost = total->payer;
		if (cost == NULL)
			continue;
		const int64_t uncounted = total->failed.total - total->counted;
		cost->failed_requests += MIN(uncounted, total->failed.recent);
		cost->counted = total->failed.total;
	}
}

static bool costs_is_fence_device(const struct cluster *c, const struct entity *entity)
{
	const size_t at = cluster_resource_first(c, subject_resource(entity));
	return at != CLUSTER_NONE && pacemaker_is_fence_device(c->resources[at].pcmk);
}

/* No client needs a fence device, which Pacemaker restarts whenever its node comes or goes. */
static bool costs_takes_down_resource(const struct cluster *c, const struct problem *p)
{
	for (size_t i = 0; i < p->down.count; i++) {
		if (!costs_is_fence_device(c, &p->down.items[i]))
			return true;
	}
	return p->kind == PROBLEM_LOSS && !costs_is_fence_device(c, &p->about);
}

bool costs_are_served(const struct incident_update *update, const struct incident_draft *draft)
{
	for (size_t i = 0; i < draft->it.cost_count; i++) {
		if (incident_is_failing(update, draft, draft->it.costs[i].service))
			return false;
	}
	return true;
}

/* A resource can be down, or a certificate expired, without a service that shows it. Once the
 * services that did show a fault are back, what is still starting is its recovery. */
static bool costs_has_loss(const struct incident_update *update, const struct incident_draft *draft,
			   const struct incident_root *root)
{
	const struct problems *problems = update->problems;
	if (root->location.is_passing && draft->it.cost_count > 0 &&
	    costs_are_served(update, draft))
		return false;
	const size_t end = problem_effects_end(problems, root->index);
	for (size_t i = root->index; i < end; i++) {
		const struct problem *p = &problems->items[i];
		if (p->severity == SEVERITY_CRITICAL && !p->over &&
		    costs_takes_down_resource(problems->path->cluster, p))
			return true;
	}
	return false;
}

void costs_count(struct incident_update *update)
{
	const struct path *path = update->problems->path;
	struct live_incidents *all = update->after;
	struct map charged = { 0 };
	bool has_costs = false;
	all->are_all_served =
		path->services.count > 0 && all->level_count == 0 && !path_impact_is_in_doubt(path);
	for (size_t i = 0; i < update->count; i++)
		costs_keep_aftermath(update, &update->drafts[i], &charged);
	VEC_FOREACH (const uint32_t, index, &path->services) {
		const struct hop *service = path_hop(path, *index);
		all->service_count += !path_impact_is_duplicate(path, *index);
		if (path_impact_is_hit(service) || service->state == HOP_UNKNOWN ||
		    service->mark == MARK_UNKNOWN)
			all->are_all_served = false;
		costs_charge_service(update, *index, &charged);
	}
	struct map aliases = levels_find_aliases(path);
	all->service_count -= aliases.used;
	live_outages_update(update, &aliases);
	map_done(&aliases);
	/* After a restart, the services are unknown until an HAProxy responds. */
	if (update->before != NULL && all->level_count > 0 &&
	    levels_is_blind(path->cluster->snapshot, SECTION_HAPROXY))
		all->service_count = MAX(all->service_count, update->before->service_count);
	costs_charge_rest(update, &charged);
	for (size_t i = 0; i < update->count; i++)
		costs_charge_silent_node(update, &update->drafts[i], &charged);
	map_done(&charged);
	for (size_t i = 0; i < update->count; i++) {
		struct incident_draft *draft = &update->drafts[i];
		for (const struct incident_root *root = draft->first; root != NULL;
		     root = root->next)
			draft->does_harm = draft->does_harm || costs_has_loss(update, draft, root);
		all->are_all_served &= !draft->does_harm && !costs_is_ahead_of_pacemaker(draft);
		if (draft->does_harm || draft->down.count + draft->failing.count > 0)
			recurrence_close_earlier(update, draft,
						 draft->down.count + draft->failing.count);
		costs_add_time(update, draft);
		costs_add_missed(update, draft);
		has_costs |= draft->it.cost_count > 0;
	}
	live_outages_list_unclaimed(update);
	map_done(&update->outage_indexes);
	if (has_costs && update->is_continuous)
		costs_add_requests(update);
}
