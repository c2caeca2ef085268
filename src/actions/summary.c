/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the one-line summary of a preview: what stops or moves, and for how long. */

#include "actions/summary.h"

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "actions/interruption/forecast.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/map.h"
#include "base/name_list.h"
#include "base/text.h"

#define LINE_SIZE 1024
#define NAMED     3

/* The parts of the line, which summary_join_parts() joins by "," and "and". */
struct parts {
	const char *items[8];
	size_t count;
	size_t entities; /* the sum of the numbers in the items */
};

static const char *summary_join_parts(const struct parts *parts, struct arena *arena)
{
	return name_list_join(parts->items, parts->count, SIZE_MAX, arena);
}

/* "1 address", "3 addresses" */
static void summary_count_part(struct parts *parts, const struct plan *plan, size_t count,
			       const char *one, const char *many)
{
	parts->entities += count;
	if (count > 0)
		parts->items[parts->count++] =
			arena_printf(plan->arena, "%zu %s", count, count == 1 ? one : many);
}

/* Counts the addresses that stop, or those that move. */
static size_t summary_count_addresses(const struct preview *preview, bool stop)
{
	size_t count = 0;
	VEC_FOREACH (const struct preview_address, address, &preview->addresses)
		count += (address->to == NULL) == stop;
	return count;
}

static size_t summary_count_stops(const struct preview *preview, bool meant)
{
	size_t count = 0;
	VEC_FOREACH (const struct preview_stop, stop, &preview->stopped)
		count += stop->meant == meant;
	return count;
}

/* Counts the sessions that end although their service continues. */
static size_t summary_count_cut(const struct plan *plan)
{
	size_t count = 0;
	for (size_t i = 0; i < plan->steps.count; i++)
		count += (size_t)plan_step(plan, i)->cuts;
	return count;
}

/* Collects everything that stops although the action does not ask for it. */
static void summary_find_outage(const struct plan *plan, const struct preview *preview,
				struct parts *parts)
{
	struct map counted = { 0 }; /* several HAProxys have the same backend */
	size_t services = 0;
	size_t frontends = 0;
	VEC_FOREACH (const struct preview_backend, backend, &preview->backends)
		services += backend->left == 0 && !backend->is_idle &&
			    preview_find_outage(&preview->traffic, backend->service) == NULL &&
			    map_add(&counted, backend->service, 0);
	map_done(&counted);
	VEC_FOREACH (const struct step, step, &plan->steps)
		frontends += step->change.kind == CHANGE_FRONTEND && !step->change.on;
	size_t addresses = summary_count_addresses(preview, true);
	size_t resources = summary_count_stops(preview, false) + preview->unrecovered;
	summary_count_part(parts, plan, addresses, "VIP", "VIPs");
	if (preview->no_balancer && preview->traffic.count == 0)
		parts->items[parts->count++] = "all services";
	else
		summary_count_part(parts, plan, services, "service", "services");
	summary_count_part(parts, plan, frontends, "frontend", "frontends");
	summary_count_part(parts, plan, preview->leaderless, "primary", "primaries");
	if (resources > addresses)
		summary_count_part(parts, plan, resources - addresses,
				   parts->count > 0 ? "other resource" : "resource",
				   parts->count > 0 ? "other resources" : "resources");
}

/* "HAProxy keeps 2 of 3 servers for web and api", or if they differ, "13 services have fewer servers". */
static void summary_add_weaker(const struct plan *plan, const struct preview *preview,
			       struct parts *parts)
{
	const struct preview_backend *items = preview->backends.items;
	const char **names = arena_array(plan->arena, preview->backends.count, sizeof(*names));
	struct map counted = { 0 }; /* several HAProxys have the same backend */
	size_t count = 0;
	bool same = true;
	for (size_t i = 0; i < preview->backends.count; i++) {
		same = same && items[i].left == items[0].left && items[i].lost == items[0].lost;
		if (map_add(&counted, items[i].service, 0))
			names[count++] = items[i].service;
	}
	map_done(&counted);
	const char *whose =
		count > 2 ? arena_printf(plan->arena, "%zu services", count)
			  : statement_list_names(&(struct names){ names, count }, 2, plan->arena);
	if (count > 0 && same)
		parts->items[parts->count++] =
			arena_printf(plan->arena, "HAProxy keeps %zu of %zu servers for %s",
				     items[0].left, items[0].left + items[0].lost, whose);
	else
		summary_count_part(parts, plan, count, "service loses servers",
				   "services lose servers");
}

/* Whether the preview starts a resource again that it stops. */
static bool summary_restarts(const struct preview *preview, const char *resource)
{
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct simulated_action *a = &preview_change_at(preview, i)->action;
		if (strcmp(a->action, "start") == 0 && strcmp(a->resource, resource) == 0)
			return true;
	}
	return false;
}

/* Counts of changes to resources that continue to run. */
struct tally {
	size_t moved;
	size_t paused; /* of these: stopped first, not migrated live */
	size_t restarted;
	size_t promoted;
	size_t stopped;
};

static struct tally summary_count_changes(const struct preview *preview)
{
	struct tally tally = { 0 };
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct simulated_action *a = &preview_change_at(preview, i)->action;
		if (a->blocked || preview_change_at(preview, i)->is_support)
			continue;
		tally.moved += text_is_choice("move|migrate", a->action);
		tally.paused += strcmp(a->action, "move") == 0;
		tally.stopped += strcmp(a->action, "stop") == 0;
		tally.promoted += strcmp(a->action, "promote") == 0;
		tally.restarted +=
			text_is_choice("restart|recover", a->action) ||
			(strcmp(a->action, "stop") == 0 && summary_restarts(preview, a->resource));
	}
	return tally;
}

const char *summary_outages(const struct traffic_impact *traffic, size_t *at, size_t most,
			    struct arena *arena)
{
	const struct interruption *first = &traffic->outages[*at];
	struct vec services = { 0 };
	char time[96];
	for (; *at < traffic->count && interruption_is_alike(first, &traffic->outages[*at]); ++*at)
		VEC_PUSH(&services, const char *, traffic->outages[*at].service);
	const char *who = statement_list_names(&(struct names){ services.items, services.count },
					       most, arena);
	const char *verb = services.count == 1 ? "is" : "are";
	const char *state = first->is_partial ? "partly down" : "down";
	vec_done(&services);
	if (first->lasts)
		return arena_printf(arena, "%s %s be %s", who, first->is_uncertain ? "may" : "will",
				    state);
	return arena_printf(arena, "%s %s %s %s", who, first->is_uncertain ? "may be" : verb, state,
			    interruption_likely_time(first, time, sizeof(time)));
}

/* The longest outage of services, and then the other services, or else a resource that is not on
 * their routes. */
static const char *summary_services(const struct plan *plan, const struct preview *preview)
{
	const struct traffic_impact *traffic = &preview->traffic;
	size_t at = 0;
	char time[96];
	const char *text = summary_outages(traffic, &at, NAMED, plan->arena);
	const size_t others = traffic->count - at;
	if (others > 0) {
		const char *next = summary_outages(traffic, &at, NAMED - 1, plan->arena);
		if (at < traffic->count)
			next = arena_printf(plan->arena, "%zu other services fail too", others);
		return arena_printf(plan->arena, "%s; %s", text, next);
	}
	for (size_t i = 0; i < preview->forecast.count && !traffic->outages[0].lasts; i++) {
		const struct interruption *item = &preview->forecast.items[i];
		if (!item->lasts && map_get(&traffic->resources, item->service) == MAP_NONE)
			return arena_printf(plan->arena, "%s; %s%s %s %s", text,
					    preview_find_outage(traffic, item->service) == NULL
						    ? ""
						    : "resource ",
					    item->title, interruption_verb(item),
					    interruption_likely_time(item, time, sizeof(time)));
	}
	return text;
}

static bool summary_has_long(const struct interruption *items, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (!items[i].lasts && !interruption_is_short(&items[i]))
			return true;
	}
	return false;
}

bool summary_takes_long(const struct preview *preview)
{
	return summary_has_long(preview->traffic.outages, preview->traffic.count) ||
	       summary_has_long(preview->forecast.items, preview->forecast.count);
}

/* "requests to redis can fail", for the services that have no outage; or NULL. */
static const char *summary_lags(const struct plan *plan, const struct preview *preview)
{
	const char **items = arena_array(plan->arena, preview->lags.count, sizeof(*items));
	struct names names = { items, 0 };
	for (size_t i = 0; i < preview->lags.count; i++) {
		if (preview_find_outage(&preview->traffic, preview->lags.items[i].backend) == NULL)
			items[names.count++] = preview->lags.items[i].backend;
	}
	if (names.count == 0)
		return NULL;
	return arena_printf(plan->arena, "requests to %s can fail",
			    statement_list_names(&names, NAMED, plan->arena));
}

static void summary_add_dropped(const struct plan *plan, const struct traffic_impact *traffic,
				struct parts *parts)
{
	const int64_t count = traffic->cut_sessions;
	if (count > 0)
		parts->items[parts->count++] =
			arena_printf(plan->arena, "%lld open session%s of %s will be cut",
				     (long long)count, text_plural(count),
				     statement_list_names(&traffic->cut, NAMED, plan->arena));
}

/* Appends the second of two interruptions to the `text` of the first, without repeating the verb. */
static const char *summary_add_second(const struct plan *plan, const char *text,
				      const struct interruption *first,
				      const struct interruption *second)
{
	char time[96];
	interruption_likely_time(second, time, sizeof(time));
	if (first->leader == second->leader)
		return arena_printf(plan->arena, "%s; %s %s", text, second->title, time);
	return arena_printf(plan->arena, "%s; %s %s %s", text, second->title,
			    interruption_verb(second), time);
}

const char *summary_interruptions(const struct plan *plan, const struct preview *preview)
{
	char text[LINE_SIZE];
	const struct forecast *f = &preview->forecast;
	size_t first = 0;
	if (preview->traffic.count > 0 && !preview->traffic.outages[0].lasts)
		return summary_services(plan, preview);
	while (first < f->count && f->items[first].lasts)
		first++;
	if (first == f->count)
		return NULL;
	interruption_text(&f->items[first], text, sizeof(text));
	size_t others = f->count - first - 1;
	if (others == 0)
		return arena_strdup(plan->arena, text);
	if (others == 1)
		return summary_add_second(plan, text, &f->items[first], &f->items[first + 1]);
	return arena_printf(plan->arena, "%s; %zu others recover sooner", text, others);
}

/* Collects the effects if nothing stops for good. `interrupted`: the text has the interruptions, and nothing is to soften them. */
static void summary_find_changes(const struct plan *plan, const struct preview *preview,
				 bool interrupted, struct parts *parts)
{
	const struct tally tally = summary_count_changes(preview);
	size_t addresses = summary_count_addresses(preview, false);
	summary_count_part(parts, plan, summary_count_stops(preview, true), "resource stops",
			   "resources stop");
	if (interrupted)
		return;
	summary_count_part(parts, plan, tally.restarted, "resource restarts", "resources restart");
	if (addresses > 0)
		summary_count_part(parts, plan, addresses, "VIP moves", "VIPs move");
	else
		summary_count_part(parts, plan, tally.moved, "resource moves", "resources move");
	summary_count_part(parts, plan, tally.promoted, "instance is promoted",
			   "instances are promoted");
	summary_count_part(parts, plan, summary_count_cut(plan), "session is closed",
			   "sessions are closed");
	summary_add_weaker(plan, preview, parts);
	if (parts->count == 0)
		summary_count_part(parts, plan, tally.stopped, "instance stops", "instances stop");
}

static const char *summary_outage(const struct plan *plan, const struct preview *preview,
				  const struct parts *parts)
{
	bool one = parts->count == 1 && parts->entities == 1;
	const bool has_services = preview->traffic.count > 0;
	return arena_printf(plan->arena, "OUTAGE: %s%s%s%s%s%s",
			    has_services ? summary_services(plan, preview) : "",
			    has_services && (preview->ends_quorum || parts->count > 0) ? "; " : "",
			    preview->ends_quorum ? "the cluster loses quorum" : "",
			    preview->ends_quorum && parts->count > 0 ? ", " : "",
			    summary_join_parts(parts, plan->arena),
			    parts->count == 0 ? ""
			    : one             ? " stops"
					      : " stop");
}

/* Whether clients fail for a while, as they do when an address or a database moves. */
static bool summary_has_pauses(const struct plan *plan, const struct preview *preview)
{
	const struct tally tally = summary_count_changes(preview);
	/* A fenced guest takes its clients' sessions along, even if other replicas keep running. */
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->simulate_erased != NULL && tally.restarted > 0)
			return true;
	}
	return summary_count_cut(plan) > 0 || preview->traffic.count > 0 ||
	       (preview->foreseen ? preview->forecast.count > 0
				  : tally.restarted + tally.paused + tally.promoted > 0 ||
					    summary_count_addresses(preview, false) > 0);
}

/* Returns the effect of an action that stops, moves and interrupts nothing in the cluster. */
static const char *summary_calm(const struct plan *plan, const struct preview *preview)
{
	const char *restart = NULL;
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		/* Only a service that Pacemaker does not manage is restarted so. */
		if (step->simulate == SIMULATE_NOTHING && step->simulate_node != NULL)
			restart = arena_printf(plan->arena, "the service restarts on %s",
					       step->simulate_node);
	}
	/* A unit that is resumed or started was not serving. */
	if (restart != NULL && plan->command != NULL && plan->command->fixes)
		return "nothing stops or moves";
	if (preview->changes.count + preview->fencing.count > 0)
		return "no running resource stops";
	return text_or(restart, plan->unseen ? "nothing is expected to start, stop or move"
					     : "nothing starts, stops or moves");
}

/* Returns the opening words of a verdict without a lasting outage. `meant`: the action asks for a stop. */
static const char *summary_label(const struct plan *plan, const struct preview *preview, bool meant,
				 bool pauses)
{
	if (preview->traffic.doubt != NULL && (meant || (!pauses && preview->lags.count == 0)))
		return "Impact unknown";
	if (!meant && !pauses)
		return preview->lags.count > 0 ? "Possible outage" : "No outage";
	if (plan->supposed)
		return "The cluster would recover";
	if (meant && preview->traffic.count == 0)
		return "As requested";
	return summary_takes_long(preview) ? "Outage" : "Short outage";
}

static const char *summary_known(const struct plan *plan, const struct preview *preview,
				 enum severity *severity)
{
	struct parts parts = { .count = 0 };
	*severity = SEVERITY_WARNING;
	if (!preview->ok)
		return arena_printf(plan->arena, "No preview, so the effects are unknown: %s",
				    preview->error.text);
	summary_find_outage(plan, preview, &parts);
	if (preview->ends_quorum || parts.count > 0 ||
	    (preview->traffic.count > 0 && preview->traffic.outages[0].lasts)) {
		*severity = SEVERITY_CRITICAL;
		return summary_outage(plan, preview, &parts);
	}
	bool meant = summary_count_stops(preview, true) > 0;
	bool pauses = summary_has_pauses(plan, preview);
	const char *interruptions = summary_interruptions(plan, preview);
	const char *lags = summary_lags(plan, preview);
	summary_find_changes(plan, preview, interruptions != NULL || (lags != NULL && !pauses),
			     &parts);
	if (lags != NULL && interruptions == NULL)
		lags = arena_printf(plan->arena, "%s until HAProxy's health checks catch up", lags);
	if (lags != NULL)
		parts.items[parts.count++] = lags;
	summary_add_dropped(plan, &preview->traffic, &parts);
	if (parts.count == 0 && interruptions == NULL)
		parts.items[parts.count++] = summary_calm(plan, preview);
	if (!meant && !pauses && lags == NULL && preview->traffic.doubt == NULL)
		*severity = SEVERITY_OK;
	return arena_printf(
		plan->arena, "%s: %s%s%s%s", summary_label(plan, preview, meant, pauses),
		text_or(interruptions, ""), interruptions == NULL || parts.count == 0 ? "" : "; ",
		summary_join_parts(&parts, plan->arena),
		preview->is_last ? "; one more node failure would then lose quorum" : "");
}

const char *summary_text(const struct plan *plan, const struct preview *preview,
			 enum severity *severity)
{
	const char *text = summary_known(plan, preview, severity);
	const struct names *unknown = &preview->traffic.unknown;
	const char **items = arena_array(plan->arena, unknown->count, sizeof(*items));
	struct names unnamed = { items, 0 };
	for (size_t i = 0; i < unknown->count; i++) {
		if (preview_find_outage(&preview->traffic, unknown->items[i]) == NULL)
			items[unnamed.count++] = unknown->items[i];
	}
	if (unnamed.count == 0)
		return text;
	return arena_printf(plan->arena, "%s; %s may be affected", text,
			    statement_list_names(&unnamed, NAMED, plan->arena));
}

static const char *summary_list(const struct interruption *items, size_t count, struct arena *arena)
{
	const char **names = arena_array(arena, count, sizeof(*names));
	for (size_t i = 0; i < count; i++)
		names[i] = items[i].service;
	return statement_list_names(&(struct names){ .items = names, .count = count }, NAMED,
				    arena);
}

const char *summary_downtime(const struct plan *plan, const struct preview *preview,
			     const char **rest)
{
	const struct traffic_impact *traffic = &preview->traffic;
	const bool has_services = traffic->count > 0;
	const struct interruption *first =
		has_services ? traffic->outages : preview->forecast.items;
	const size_t total = has_services ? traffic->count : preview->forecast.count;
	enum severity severity;
	const char *text = summary_text(plan, preview, &severity);
	if (!preview->ok || severity == SEVERITY_CRITICAL || total == 0 ||
	    !interruption_is_bounded(first) || first->is_uncertain || first->is_partial ||
	    (!has_services && first->leader))
		return NULL;
	size_t alike = 0;
	char time[96];
	const char *covered = has_services ? summary_outages(traffic, &alike, NAMED, plan->arena)
					   : summary_interruptions(plan, preview);
	while (alike < total && interruption_is_alike(first, &first[alike]))
		alike++;
	text += strlen(summary_label(plan, preview, summary_count_stops(preview, true) > 0,
				     summary_has_pauses(plan, preview))) +
		strlen(": ") + strlen(covered);
	*rest = text[0] == '\0' ? NULL : text + strlen("; ");
	text = arena_printf(plan->arena, "%s of downtime for %s",
			    interruption_likely_time(first, time, sizeof(time)) + strlen("for "),
			    summary_list(first, alike, plan->arena));
	if (has_services || alike == total)
		return text;
	return arena_printf(plan->arena, "%s, and less for %s", text,
			    summary_list(first + alike, total - alike, plan->arena));
}
