/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Puts the impact on users into a sentence, such as "web is unreachable". */

#include "diagnosis/wording/impact.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"
#include "model/application.h"

/* The bytes of names that fit into a line of 80 columns. */
#define NAMES_MOST 42

const char *impact_names(const struct names *names, struct arena *arena)
{
	size_t named = MIN(names->count, NAMES_MOST / strlen("a, "));
	const char *text = statement_list_names(names, named, arena);
	while (strlen(text) > NAMES_MOST && named > 1)
		text = statement_list_names(names, --named, arena);
	return text;
}

static bool impact_names_fit(const struct names *names, struct arena *arena)
{
	return names->count <= NAMES_MOST &&
	       strlen(statement_list_names(names, names->count, arena)) <= NAMES_MOST;
}

const char *impact_count_services(const struct impact *impact, struct arena *arena)
{
	return arena_printf(arena, "%s%zu services", impact->hits_all ? "all " : "",
			    impact->hit.count);
}

static const char *impact_is(const struct names *names)
{
	return names->count == 1 ? "is" : "are";
}

/* "All" says more than some of the names. */
static const char *impact_services(const struct impact *impact, struct arena *arena)
{
	if (impact->hits_all && impact->hit.count > 1 && !impact_names_fit(&impact->hit, arena))
		return impact_count_services(impact, arena);
	return impact_names(&impact->hit, arena);
}

/* "web is unreachable", "web and api are probably failing" */
static const char *impact_state(const struct impact *impact, const char *who, const char *state,
				struct arena *arena)
{
	if (impact->certainty == IMPACT_POSSIBLE)
		return arena_printf(arena, "%s may be %s", who, state);
	return arena_printf(arena, "%s %s%s %s", who, impact_is(&impact->hit),
			    impact->certainty == IMPACT_LIKELY ? " probably" : "", state);
}

static const char *impact_vips_down(const struct impact *impact, struct arena *arena)
{
	const struct names *vips = &impact->others;
	if (impact->hit.count == 0 && vips->count == 1)
		return arena_printf(arena, "clients cannot reach %s", vips->items[0]);
	if (impact->hit.count == 0)
		return "several VIPs are unreachable";
	const char *state =
		impact_state(impact, impact_services(impact, arena), "unreachable", arena);
	if (vips->count == 1)
		return arena_printf(arena, "%s: VIP %s is down", state, vips->items[0]);
	return arena_printf(arena, "%s: %s are down", state,
			    vips->count == 0 ? "several VIPs" : impact_names(vips, arena));
}

const char *impact_unwritable(const struct names *names, struct arena *arena)
{
	if (names->count == 0)
		return NULL;
	const struct statement unwritable = { .name = names->items[0],
					      .also = { names->items + 1, names->count - 1 },
					      .verb = VERB_IS_NOT,
					      .state = "accepting writes" };
	return sentence_head(&unwritable, arena);
}

const char *impact_without_cause(const struct impact *impact, struct arena *arena)
{
	return impact_state(impact, impact_services(impact, arena),
			    impact->kind == IMPACT_DEPENDENTS ? "failing" : "unreachable", arena);
}

static const char *impact_with_cause(const struct impact *impact, struct arena *arena)
{
	return arena_printf(arena, "%s: %s", impact_without_cause(impact, arena),
			    sentence_head(&impact->cause, arena));
}

static const char *impact_partition(const struct impact *impact, struct arena *arena)
{
	const struct names *unseen = &impact->others;
	if (impact->kind == IMPACT_PARTITIONED)
		return arena_printf(arena,
				    "%s cannot determine whether services are up: log in to %s%s%s "
				    "from another host",
				    impact->node, unseen->items[0], unseen->count > 1 ? " or " : "",
				    unseen->count > 1 ? unseen->items[1] : "");
	return arena_printf(arena, "outage unknown: %s is %s; check on %s", impact->node,
			    impact->kind == IMPACT_PARTITION_STOPPING ? "stopping its services"
								      : "not serving",
			    statement_list_names(unseen, unseen->count > 2 ? 1 : 2, arena));
}

/* A backend is down in the HAProxys that were read, and others were not. */
const char *impact_backend_down(const struct impact *impact, const char *who, struct arena *arena)
{
	const char *unread = arena_printf(arena, "%zu other HAProxy instance%s not monitored",
					  impact->unread, text_plural(impact->unread));
	if (impact->certainty == IMPACT_CERTAIN)
		return arena_printf(arena, "clients connect through %s (%s) and cannot use %s",
				    impact->node, impact->address, who);
	if (impact->address != NULL)
		return arena_printf(arena, "only %s can show whether users reach %s: %s is there",
				    impact->node, who, impact->address);
	if (impact->certainty == IMPACT_LIKELY)
		return arena_printf(arena, "%s: the servers are failing their health checks; %s",
				    impact_state(impact, who, "unavailable", arena), unread);
	if (impact->node == NULL)
		return arena_printf(arena, "clients of a monitored HAProxy cannot use %s; %s", who,
				    unread);
	return arena_printf(arena, "clients of %s's HAProxy cannot use %s; %s", impact->node, who,
			    unread);
}

static const char *impact_losing(const struct impact *impact, const char *who, const char *wait,
				 struct arena *arena)
{
	return arena_printf(arena, "%s %s losing some requests%s", who, impact_is(&impact->hit),
			    impact->node == NULL ? "" : wait);
}

static const char *impact_at_least(const struct impact *impact, const char *who,
				   struct arena *arena)
{
	if (impact->hits_more)
		who = arena_printf(arena, "%s and many more", impact->hit.items[0]);
	const char *rest = impact->hits_more ? "" : ", and possibly others";
	return arena_printf(arena, "%s %s affected%s", who, impact_is(&impact->hit),
			    impact->others.count > 0 ? ", and some requests are failing" : rest);
}

static const char *impact_unchecked(const struct impact *impact, struct arena *arena)
{
	const bool is_one = impact->hit.count == 1;
	return arena_printf(arena, "%s: %s on %s %s", impact_short(impact, arena),
			    is_one ? "its server" : "their servers",
			    text_or(impact->node, "offline nodes"),
			    is_one ? "has no health check" : "have no health checks");
}

/* In maintenance only HAProxy's checks see a failure, so it matters which services have none. */
static const char *impact_unwatched(const struct impact *impact, struct arena *arena)
{
	const struct names *up = &impact->hit;
	const struct names *unchecked = &impact->others;
	if (unchecked->count == 0)
		return impact->has_backends ? "HAProxy reports that every service is up"
					    : "every resource was running when last monitored";
	if (up->count == 0)
		return "unknown: no service has a health check";
	return arena_printf(arena, "%s %s up; %s %s %s no health check", impact_names(up, arena),
			    impact_is(up), unchecked->count == 1 ? "service" : "services",
			    impact_names(unchecked, arena), unchecked->count == 1 ? "has" : "have");
}

const char *impact_risk(enum impact_risk risk)
{
	static const char *const words[IMPACT_RISK_COUNT] = {
		[RISK_OF_FEWER_NODES] = "redundancy is reduced",
		[RISK_OF_FENCING] = "failover may not work",
		[RISK_OF_QUORUM] = "no spare node",
		[RISK_OF_NO_FAILOVER] = "no failover",
	};
	return words[risk];
}

static const char *impact_all_up(const struct impact *impact, struct arena *arena)
{
	/* Next to a critical problem, "all is up" alone would be a contradiction. */
	static const char *const risks[IMPACT_RISK_COUNT] = {
		[RISK_OF_UNKNOWN] = " so far",
		[RISK_OF_FEWER_NODES] = ", but on fewer nodes",
		[RISK_OF_FENCING] = ", but if a node is lost, its resources may not fail over",
		[RISK_OF_QUORUM] = ", but losing one more node may stop them all",
	};
	const char *up = "every resource is running";
	if (impact->has_backends)
		up = impact->others.count == 0 ? "every service is up"
					       : "every checked service is up";
	return arena_printf(arena, "%s%s", up, text_or(risks[impact->risk], ""));
}

/* "db is down; api and web are failing" */
static const char *impact_listed(const struct impact *impact, struct arena *arena)
{
	const struct names *down = &impact->others;
	const struct impact rest = { .certainty = impact->certainty,
				     .hit = { impact->hit.items + down->count,
					      impact->hit.count - down->count } };
	const char *failing = impact_state(&rest, impact_names(&rest.hit, arena), "failing", arena);
	if (down->count == 0)
		return failing;
	const char *text =
		arena_printf(arena, "%s %s down", impact_names(down, arena), impact_is(down));
	return rest.hit.count == 0 ? text : arena_printf(arena, "%s; %s", text, failing);
}

const char *impact_sentence(const struct impact *impact, struct arena *arena)
{
	const char *who = impact_names(&impact->hit, arena);
	switch (impact->kind) {
	case IMPACT_UNKNOWN: return NULL;
	case IMPACT_PARTITIONED:
	case IMPACT_PARTITION_STOPPING:
	case IMPACT_PARTITION_STOPPED: return impact_partition(impact, arena);
	case IMPACT_FULL: return arena_printf(arena, "new connections to %s wait or fail", who);
	case IMPACT_VIP_DOWN:
		if (impact->unwritable.count == 0)
			return impact_vips_down(impact, arena);
		return arena_printf(arena, "%s; %s", impact_vips_down(impact, arena),
				    impact_unwritable(&impact->unwritable, arena));
	case IMPACT_UNREACHABLE:
	case IMPACT_DEPENDENTS: return impact_with_cause(impact, arena);
	case IMPACT_BACKEND_DOWN: return impact_backend_down(impact, who, arena);
	case IMPACT_REQUESTS_FAIL:
		return impact_losing(impact, who,
				     arena_printf(arena, "; wait for HAProxy to drop %s",
						  text_or(impact->node, "")),
				     arena);
	case IMPACT_AT_LEAST: return impact_at_least(impact, who, arena);
	case IMPACT_ONLY:
		return arena_printf(arena, "only %s %s affected", who, impact_is(&impact->hit));
	case IMPACT_PRIMARY_UP:
		return arena_printf(arena, "still available: the primary is running on %s",
				    impact->node);
	case IMPACT_CLONE_UP:
		return arena_printf(arena, "%s is still running on another node", who);
	case IMPACT_UNPROTECTED:
		return arena_printf(arena, "not affected so far: %s is still available",
				    impact->application->title);
	case IMPACT_TAKEOVER:
		return arena_printf(arena, "%s is down until the takeover completes",
				    impact->application->title);
	case IMPACT_MOVING:
		return impact->hits_more || !impact_names_fit(&impact->hit, arena)
			       ? "services may be down while resources start or move"
			       : arena_printf(arena, "%s may be down briefly", who);
	case IMPACT_UNCHECKED: return impact_unchecked(impact, arena);
	case IMPACT_UNWATCHED: return impact_unwatched(impact, arena);
	case IMPACT_LISTED: return impact_listed(impact, arena);
	case IMPACT_ALL_UP: return impact_all_up(impact, arena);
	}
	return NULL;
}

static const char *impact_counted_state(const struct impact *impact, const char *state,
					struct arena *arena)
{
	if (impact->hit.count == 0)
		return NULL;
	return impact_state(impact,
			    impact->hit.count > 2 ? impact_count_services(impact, arena)
						  : impact_names(&impact->hit, arena),
			    state, arena);
}

const char *impact_short(const struct impact *impact, struct arena *arena)
{
	switch (impact->kind) {
	case IMPACT_PARTITION_STOPPING: return "stopping services; outage unknown";
	case IMPACT_PARTITION_STOPPED: return "not serving; outage unknown";
	case IMPACT_FULL: return "new clients wait or fail";
	case IMPACT_VIP_DOWN:
	case IMPACT_UNREACHABLE: return impact_counted_state(impact, "unreachable", arena);
	case IMPACT_LISTED:
	case IMPACT_DEPENDENTS: return impact_counted_state(impact, "failing", arena);
	case IMPACT_BACKEND_DOWN:
		return impact->certainty == IMPACT_LIKELY ? "probably unavailable" : NULL;
	case IMPACT_REQUESTS_FAIL:
		return impact_losing(impact, statement_list_names(&impact->hit, 1, arena),
				     "; wait for HAProxy", arena);
	case IMPACT_PRIMARY_UP:
		return impact->risk == RISK_OF_NO_FAILOVER ? "primary up, no failover"
							   : "primary is up";
	case IMPACT_UNPROTECTED: return "no outage so far";
	case IMPACT_UNCHECKED:
		return arena_printf(arena, "requests to %s may be failing",
				    impact_names(&impact->hit, arena));
	default: return NULL;
	}
}
