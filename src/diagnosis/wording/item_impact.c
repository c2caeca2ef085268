/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the impact line of a listed problem, without repeating what its title says. */

#include "diagnosis/wording/item_impact.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/same.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/impact.h"
#include "model/application.h"
#include "model/cluster.h"
#include "model/problem.h"

static void item_impact_add_names(struct map *set, const struct names *names)
{
	for (size_t i = 0; i < names->count; i++)
		map_set(set, names->items[i], i);
}

static struct names item_impact_subtract(const struct names *names, const struct map *set,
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
static void item_impact_add_vips(struct map *set, const struct problems *problems)
{
	item_impact_add_names(set, &problems->impact.others);
	for (size_t i = 0; problems->path != NULL && i < problems->path->cluster->vip_count; i++) {
		const struct cluster_vip *vip = &problems->path->cluster->vips[i];
		if (vip->id != NULL && map_get(set, vip->address) != MAP_NONE)
			map_set(set, vip->id, i);
	}
}

const struct impact *item_impact(const struct item *item)
{
	const struct problems *problems = item->problems;
	if (!item->is_first || item->lead == PROBLEM_NO_CAUSE || problems->users == NULL)
		return NULL;
	/* The incident has not confirmed that yet. */
	if (item->incident != NULL &&
	    item->incident->down.count + item->incident->failing.count > 0 &&
	    problems->impact.kind == IMPACT_ALL_UP)
		return NULL;
	return &problems->impact;
}

/* Adds the incident's services that are in this state. */
static void item_impact_append(struct bytes *out, const struct item *item,
			       enum service_health health, bool is_inferred, const char *word,
			       struct arena *arena)
{
	const struct names services = item->incident->by_health[health][is_inferred];
	const bool is_stated = item->incident->services.count == 1 && services.count == 1 &&
			       same_text(services.items[0], item->cause->statement.name) &&
			       (item->cause->statement.is_down || item->cause->of_clients);
	if (services.count == 0 || is_stated)
		return;
	const char *const verbs[2][2] = { { "are", "is" }, { "were", "was" } };
	bytes_join(out, "; ", "%s %s %s", impact_names(&services, arena),
		   verbs[health == HEALTH_UNKNOWN][services.count == 1], word);
}

static const char *item_impact_list_states(const struct item *item, struct arena *arena)
{
	struct bytes out = { 0 };
	item_impact_append(&out, item, HEALTH_DOWN, false, "down", arena);
	item_impact_append(&out, item, HEALTH_DOWN, true, "probably down", arena);
	item_impact_append(&out, item, HEALTH_DEGRADED, false, "degraded", arena);
	item_impact_append(&out, item, HEALTH_UNKNOWN, false, "failing when last seen", arena);
	item_impact_append(&out, item, HEALTH_RECOVERING, false, "recovering", arena);
	return out.len == 0 ? NULL : arena_take(arena, &out);
}

/* "Affected" says less than the services' states, and nothing about what the title names. */
static const char *item_impact_bound(const struct item *item, const struct impact *impact,
				     struct arena *arena)
{
	const bool has_hit = item->incident != NULL && live_incident_count_hit(item->incident) > 0;
	const char *states = has_hit ? item_impact_list_states(item, arena) : NULL;
	if (states != NULL)
		return states;
	if (impact->hit.count > 1 || impact->others.count > 0 || !(has_hit || impact->is_named))
		return item->problems->users;
	return impact->kind == IMPACT_ONLY && !item->cause->statement.is_effect
		       ? "no other impact was seen"
		       : NULL;
}

/* Whether the title is about the entity that makes the services unreachable. */
static bool item_impact_is_cause_stated(const struct item *item, const struct impact *impact)
{
	const char *name = item_statement(item).name;
	struct map vips = { 0 };
	if (impact->kind != IMPACT_VIP_DOWN)
		return impact->kind == IMPACT_UNREACHABLE && same_text(impact->cause.name, name);
	item_impact_add_vips(&vips, item->problems);
	const bool is_named = name != NULL && map_get(&vips, name) != MAP_NONE;
	map_done(&vips);
	return is_named && impact->others.count == 1 && impact->hit.count > 0 &&
	       impact->unwritable.count == 0;
}

/* Whether the impact would call a service something else than its row does. */
static bool item_impact_needs_states(const struct item *item, const struct impact *impact)
{
	const struct live_incident *incident = item->incident;
	if (incident == NULL || incident->health == HEALTH_OK)
		return false;
	/* The impact also names a group beside its backend. */
	return incident->best_health == HEALTH_RECOVERING ||
	       incident->services.count < live_incident_count_hit(incident) ||
	       (impact->kind == IMPACT_LISTED && impact->certainty == IMPACT_CERTAIN);
}

/* A service that has other names in other HAProxys is listed once. */
static struct names item_impact_find_degraded(const struct problems *problems, struct arena *arena)
{
	const struct path *path = problems->path;
	/* A named risk qualifies "all is up" already, and matters more. */
	if (problems->impact.kind != IMPACT_ALL_UP || problems->impact.risk > RISK_OF_UNKNOWN ||
	    path == NULL)
		return (struct names){ 0 };
	const char **items = arena_array(arena, path->services.count, sizeof(*items));
	struct names degraded = { items, 0 };
	struct map seen = { 0 };
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if (hop->state != HOP_DEGRADED)
			continue;
		const char *name = hop->at == PATH_NONE
					   ? hop->name
					   : path->cluster->services[hop->at].shared_name;
		if (map_add(&seen, name, 0))
			items[degraded.count++] = name;
	}
	map_done(&seen);
	return degraded;
}

/* Only health checks rule out an outage: a resource can run and serve nobody. */
static const char *item_impact_no_outage(const struct impact *impact)
{
	if (!impact->has_backends || impact->others.count > 0)
		return "no known outage";
	return impact->risk == RISK_OF_UNKNOWN ? "no outage so far" : "no outage";
}

const char *item_impact_overall(const struct problems *problems, struct arena *arena)
{
	const struct impact *impact = &problems->impact;
	const struct names degraded = item_impact_find_degraded(problems, arena);
	if (degraded.count == 0)
		return problems->users;
	return arena_printf(arena, "%s, but %s %s degraded", item_impact_no_outage(impact),
			    degraded.count > 2 ? arena_printf(arena, "%zu services", degraded.count)
					       : impact_names(&degraded, arena),
			    degraded.count == 1 ? "is" : "are");
}

const char *item_impact_terse(const struct problems *problems, struct arena *arena)
{
	const struct impact *impact = &problems->impact;
	if (item_impact_find_degraded(problems, arena).count > 0)
		return item_impact_no_outage(impact);
	if (impact->kind != IMPACT_AT_LEAST || impact->hits_more || impact->others.count > 0)
		return NULL;
	return arena_printf(arena, "at least %s %s affected", impact_names(&impact->hit, arena),
			    impact->hit.count == 1 ? "is" : "are");
}

bool item_impact_is_reassurance(const struct item *item)
{
	const struct impact *impact = item_impact(item);
	if (item->severity < SEVERITY_CRITICAL)
		return false;
	if (impact == NULL)
		return item->incident != NULL &&
		       headline_spares_clients(item->problems->incidents, item->incident);
	switch (impact->kind) {
	case IMPACT_ALL_UP:
	case IMPACT_CLONE_UP:
	case IMPACT_PRIMARY_UP:
	case IMPACT_UNPROTECTED:
	case IMPACT_UNWATCHED:
		return item->incident == NULL || live_incident_count_hit(item->incident) == 0;
	default: return false;
	}
}

const char *item_impact_risk(const struct item *item, struct arena *arena)
{
	const struct impact *impact = item_impact(item);
	if (impact == NULL)
		return NULL;
	/* The headline of its problem does not name the application. */
	if (impact->kind == IMPACT_UNPROTECTED)
		return arena_printf(arena, "%s: no spare", impact->application->label);
	return impact_risk(impact->risk);
}

const char *item_impact_text(const struct item *item, struct arena *arena)
{
	const struct impact *impact = item_impact(item);
	if (impact == NULL && item_impact_is_reassurance(item))
		return HEADLINE_ALL_UP;
	if (impact == NULL)
		return item->incident == NULL || item_statement(item).missed.count > 0
			       ? NULL
			       : item_impact_list_states(item, arena);
	if (item_impact_needs_states(item, impact))
		return item_impact_list_states(item, arena);
	if (impact->kind == IMPACT_ONLY || impact->kind == IMPACT_AT_LEAST)
		return item_impact_bound(item, impact, arena);
	return item_impact_is_cause_stated(item, impact)
		       ? impact_without_cause(impact, arena)
		       : item_impact_overall(item->problems, arena);
}

const char *item_impact_past(const struct item *item, struct arena *arena)
{
	/* During a recovery, the card has the incident's summary. */
	if (item->incident == NULL || item->incident->phase == LIVE_FAILING || item->is_recovering)
		return NULL;
	return headline_costs(item->incident, arena);
}

static bool item_impact_has_dependents(const struct item *item)
{
	const struct path *path = item->problems->path;
	const uint32_t service = path_service(path, item->cause->service);
	return service != PATH_NONE && path_failed_need(path, service) != PATH_NONE;
}

/* Whether item_impact_text() lists the incident's services in place of the impact. */
static bool item_impact_has_states(const struct item *item, const struct impact *impact)
{
	const bool is_bound = impact->kind == IMPACT_ONLY || impact->kind == IMPACT_AT_LEAST;
	return item_impact_needs_states(item, impact) ||
	       (is_bound && item->incident != NULL && live_incident_count_hit(item->incident) > 0);
}

/* A statement has labels for entities: "backend web", "vip 192.0.2.1". */
static void item_impact_add_labels(struct map *set, const struct item *item,
				   const struct names *missed)
{
	const struct entities *down = &item->cause->down;
	for (size_t i = 0; down->count == missed->count && i < down->count; i++) {
		if (down->items[i].name != NULL && map_get(set, down->items[i].name) != MAP_NONE)
			map_set(set, missed->items[i], i);
	}
}

/* Only what the impact's line names may leave the statement. */
static struct names item_impact_find_unnamed(const struct item *item, const struct impact *impact,
					     const struct names *missed, bool has_states,
					     struct arena *arena)
{
	struct map named = { 0 };
	item_impact_add_names(&named, has_states ? &item->incident->down : &impact->hit);
	item_impact_add_names(&named, has_states ? &item->incident->failing : &impact->unwritable);
	if (impact->kind == IMPACT_VIP_DOWN && !has_states)
		item_impact_add_vips(&named, item->problems);
	item_impact_add_labels(&named, item, missed);
	const struct names rest = item_impact_subtract(missed, &named, arena);
	map_done(&named);
	return rest;
}

struct statement item_impact_statement(const struct item *item, struct arena *arena)
{
	const struct impact *impact = item_impact(item);
	struct statement statement = item_statement(item);
	if (impact == NULL)
		return statement;
	const bool has_states = item_impact_has_states(item, impact);
	if (statement.missed.count > 0)
		statement.missed = item_impact_find_unnamed(item, impact, &statement.missed,
							    has_states, arena);
	/* It lists the dependents, too. */
	if ((impact->kind == IMPACT_DEPENDENTS || impact->kind == IMPACT_LISTED) &&
	    item_impact_has_dependents(item))
		statement.then = NULL;
	/* The same for the databases that have lost their primary with a node. */
	if (!has_states && impact->unwritable.count > 0 && item->cause->id == PROBLEM_NODE_UNCLEAN)
		statement.then = NULL;
	return statement;
}

/* Whether the headline is about several services, and these are all that are hit. */
static bool item_impact_names_all(const struct item *item, struct arena *arena)
{
	const struct statement statement = item_statement(item);
	const struct names *hit = &item->problems->impact.hit;
	struct map named = { 0 };
	if (statement.name == NULL || hit->count < 2 || hit->count != statement.also.count + 1)
		return false;
	map_set(&named, statement.name, 0);
	item_impact_add_names(&named, &statement.also);
	const size_t others = item_impact_subtract(hit, &named, arena).count;
	map_done(&named);
	return others == 0;
}

const char *item_impact_service(const struct item *item)
{
	const struct impact *impact = item_impact(item);
	if (item->lead == PROBLEM_NO_CAUSE || item->is_recovering)
		return NULL;
	const char *service = item->problems->items[item->lead].service;
	if (service == NULL && impact != NULL && impact->kind == IMPACT_VIP_DOWN &&
	    impact->hit.count > 0)
		return impact->hit.items[0];
	if (service == NULL && impact != NULL && impact->kind == IMPACT_LISTED &&
	    impact->others.count > 0)
		return impact->others.items[0];
	return service;
}

const char *item_impact_beside_path(const struct item *item, struct arena *arena)
{
	const struct impact *impact = item_impact(item);
	const enum impact_kind kind = impact == NULL ? IMPACT_UNKNOWN : impact->kind;
	if (impact != NULL && item_impact_needs_states(item, impact))
		return item_impact_text(item, arena);
	if ((kind == IMPACT_DEPENDENTS || kind == IMPACT_UNREACHABLE) &&
	    item_impact_service(item) != NULL)
		return impact_without_cause(impact, arena);
	if (kind == IMPACT_BACKEND_DOWN && item_impact_names_all(item, arena))
		return impact_backend_down(impact, "these services", arena);
	return item_impact_text(item, arena);
}
