/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the headline and the summary of a live incident. */

#include "diagnosis/wording/headline.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/incident_chain.h"
#include "diagnosis/wording/sentence.h"
#include "diagnosis/wording/tcp_services.h"

static bool headline_is_resource_failure(enum problem_code code)
{
	return code == PROBLEM_RESOURCE_DEAD || code == PROBLEM_RESOURCE_FAILED ||
	       code == PROBLEM_FAILED_ACTION || code == PROBLEM_FAILED_ACTION_OLD;
}

/* Whether the backend that leads an incident serves its clients, while others fail. */
static bool headline_is_beside_outage(const struct live_incident *incident)
{
	const size_t count = live_incident_count_hit(incident);
	for (size_t i = 0; i < count; i++) {
		if (same_text(live_incident_hit(incident, i), incident->location.at.name))
			return false;
	}
	return count > 0 &&
	       (incident->location.depth == DEPTH_SERVERS || incident->cause_gone_ms >= 0);
}

/* Whether the cause only says that some of a service's requests or health checks fail. */
static bool headline_is_symptom(const struct live_incident *incident)
{
	switch (incident->cause.id) {
	case PROBLEM_BACKEND_DEGRADED:
	case PROBLEM_SERVER_DOWN:
	case PROBLEM_SERVER_DOWN_BUT_STARTED:
	case PROBLEM_SERVER_FLAPPING: return true;
	/* Its servers are back. The failures since then have no problem of their own yet, or a quieter
	 * backend has yet to show its recovery. */
	case PROBLEM_BACKEND_DOWN:
		return incident->cause_gone_ms >= 0 && incident->best_health > HEALTH_RECOVERING &&
		       ((incident->health == HEALTH_DEGRADED &&
			 incident->best_health == HEALTH_DEGRADED) ||
			headline_is_beside_outage(incident));
	default: return incident->location.depth == DEPTH_CLIENTS && !incident->cause.over;
	}
}

/* Whether holter has seen a resource go down that Pacemaker now tries on one node after another. */
static bool headline_is_wandering(const struct live_incident *incident)
{
	const struct problem *cause = &incident->cause;
	return (cause->id == PROBLEM_RESOURCE_FAILED || cause->id == PROBLEM_RESOURCE_STOPPED) &&
	       !incident->is_from_start && cause->about.node == NULL && !cause->still_runs &&
	       incident->down.count > 0;
}

/* Some faults pass through several codes within seconds. These words are true of them all. The
 * state is NULL for any other fault. */
static struct statement headline_generalize(const struct live_incident *incident)
{
	const struct fault_location *location = &incident->location;
	const struct problem *cause = &incident->cause;
	const bool is_single = cause->statement.also.count + cause->statement.also_on.count == 0;
	struct statement statement = { .name = location->at.name, .location = location->at.node };
	if (location->is_lost_node)
		return (struct statement){ .name = location->at.node,
					   .also = cause->statement.also,
					   .verb = VERB_WAS,
					   .state = "lost" };
	if (is_single && headline_is_wandering(incident))
		return (struct statement){ .name = text_or(cause->statement.name, statement.name),
					   .verb = VERB_IS,
					   .state = "down" };
	if (is_single && location->at.node != NULL && headline_is_resource_failure(cause->id)) {
		statement.name = text_or(cause->statement.name, statement.name);
		statement.verb = VERB_FAILED;
		statement.state = "";
	}
	if (is_single && location->at.kind == ENTITY_UNIT && location->depth == DEPTH_SERVERS) {
		statement.verb = VERB_IS;
		statement.state = "unhealthy";
	}
	if (location->at.kind != ENTITY_BACKEND || location->is_standing ||
	    !headline_is_symptom(incident))
		return statement;
	const bool is_failing = incident->phase == LIVE_FAILING;
	const bool is_outage = is_failing && incident->severity == SEVERITY_CRITICAL;
	statement.verb = VERB_IS;
	if (is_single && location->at.node != NULL && !is_outage) {
		statement.state = cause->id == PROBLEM_SERVER_FLAPPING ? "flapping" : "unhealthy";
	} else if (is_outage ||
		   (cause->of_clients && (is_failing || cause->kind == PROBLEM_LOSS))) {
		const bool is_other = !is_single || headline_is_beside_outage(incident);
		if (is_other && incident->services.count == 1)
			statement.name = incident->services.items[0];
		else if (is_other)
			statement.name = "more than one service";
		statement.state = "failing requests";
		statement.location = NULL;
	}
	return statement;
}

bool headline_is_general(const struct live_incident *incident)
{
	return headline_generalize(incident).state != NULL;
}

static struct statement headline_cause(const struct live_incident *incident)
{
	struct statement statement = incident->cause.statement;
	if (headline_is_general(incident))
		return headline_generalize(incident);
	statement.reason = statement.why = statement.whys = statement.then = NULL;
	statement.missed = (struct names){ 0 };
	return statement;
}

bool headline_is_recovery(const struct live_incident *incident)
{
	/* A passing cause says so itself, unless it is an outage that has ended. */
	if (incident->location.is_passing &&
	    !(incident->cause.id == PROBLEM_BACKEND_DOWN && incident->cause_gone_ms >= 0))
		return false;
	return incident->phase == LIVE_RECOVERING;
}

bool headline_is_held(const struct live_incident *incident)
{
	return incident->is_recovering && incident->cause_gone_ms >= 0 &&
	       incident->cause.id != PROBLEM_NODE_RECOVERING;
}

/* A server can stay down after its clients are served again, which ends only "failing requests". */
static bool headline_is_past(const struct live_incident *incident)
{
	const bool is_of_requests =
		incident->severity == SEVERITY_CRITICAL || incident->cause.of_clients;
	return headline_is_held(incident) ||
	       (incident->is_recovering && is_of_requests && headline_is_symptom(incident) &&
		headline_is_general(incident));
}

struct statement headline_while_held(struct statement statement)
{
	if (statement.past != NULL)
		statement.state = statement.states = statement.past;
	if (statement.verb == VERB_IS)
		statement.verb = VERB_WAS;
	if (statement.verb == VERB_IS_NOT)
		statement.verb = VERB_WAS_NOT;
	if (statement.verb == VERB_HAS)
		statement.verb = VERB_HAD;
	return statement;
}

bool headline_is_unready(const struct live_incident *incident)
{
	return live_incident_shown_severity(incident) == SEVERITY_CRITICAL &&
	       incident->location.depth == DEPTH_NODE &&
	       (headline_is_recovery(incident) || incident->cause.id == PROBLEM_NODE_RECOVERING);
}

struct statement headline_subject(const struct live_incident *incident)
{
	if (headline_is_unready(incident))
		return (struct statement){ .name = text_or(incident->location.at.node,
							   incident->cause.statement.name),
					   .also = incident->cause.statement.also,
					   .verb = VERB_IS_NOT,
					   .state = "ready yet" };
	if (!headline_is_recovery(incident) && headline_is_past(incident)) {
		const struct live_incident past = live_incident_in_hindsight(incident);
		return headline_while_held(headline_cause(&past));
	}
	const struct statement cause = headline_cause(incident);
	if (!headline_is_recovery(incident))
		return cause;
	struct statement statement = { .name = "the cluster",
				       .verb = VERB_IS,
				       .state = "recovering" };
	if (incident->cause.kind == PROBLEM_UNREAD && incident->location.depth != DEPTH_CLUSTER)
		return (struct statement){ .name = "holter",
					   .verb = VERB_IS,
					   .state = "monitoring again" };
	if (incident->location.depth == DEPTH_CLUSTER || cause.name == NULL)
		return statement;
	/* The cause may be about its fencing or its links. */
	if (incident->location.depth == DEPTH_NODE) {
		statement.name = text_or(incident->location.at.node, cause.name);
		if (same_text(statement.name, cause.name))
			statement.also = cause.also;
		if (incident->location.is_lost_node || incident->cause.id == PROBLEM_NODE_OFFLINE ||
		    incident->cause.id == PROBLEM_NODE_UNCLEAN)
			statement.state = "back and recovering";
		return statement;
	}
	statement.kind = cause.kind;
	statement.kinds = cause.kinds;
	statement.name =
		incident->cause.id == PROBLEM_HAPROXY_CONF_INVALID ? "HAProxy" : cause.name;
	statement.also = cause.also;
	return statement;
}

const char *headline_health(const struct live_incident *incident)
{
	const bool is_mixed = incident->best_health != incident->health;
	/* The services behind a node, a VIP or an HAProxy fail and return one by one, and the headline
	 * must not follow each. */
	const bool is_wide = incident->location.depth >= DEPTH_NODE ||
			     (incident->location.depth == DEPTH_FRONT && incident->cost_count > 1);
	if (!is_mixed && incident->health == HEALTH_UNKNOWN)
		return "failing when last seen";
	if (is_wide && !incident->is_recovering)
		return "failing";
	/* The cause is still critical, or another service still fails. */
	if (incident->best_health == HEALTH_RECOVERING && !incident->is_recovering)
		return "affected";
	return is_mixed || incident->has_inferred ? "failing"
						  : live_incident_health_word(incident->health);
}

bool headline_spares_clients(const struct live_incidents *all, const struct live_incident *incident)
{
	return incident->phase == LIVE_CONTAINED && incident->location.depth >= DEPTH_NODE &&
	       all->are_all_served;
}

/* `others`: how many services of other incidents the count includes. */
static const char *headline_count(const struct live_incidents *all,
				  const struct live_incident *incident, size_t others,
				  struct arena *arena)
{
	const size_t count = incident->services.count;
	if (headline_spares_clients(all, incident)) {
		if (live_incident_shown_severity(incident) < SEVERITY_CRITICAL)
			return HEADLINE_ALL_UP;
		return incident->location.is_lost_node ? impact_risk(RISK_OF_FEWER_NODES) : NULL;
	}
	/* A warning whose cause remains reads the same during its services' recovery as after it. */
	if (count == 0 || (incident->is_recovering && incident->severity < SEVERITY_CRITICAL &&
			   !headline_is_past(incident) && !headline_is_recovery(incident)))
		return NULL;
	const char *state = headline_health(incident);
	if (all->service_count > 1)
		return arena_printf(arena, "%zu of %zu services %s", count + others,
				    MAX(count + others, all->service_count), state);
	const char *service = incident->services.items[0];
	if (incident->health == HEALTH_UNKNOWN)
		return arena_printf(arena, "%s was %s", service, state);
	if (!incident->is_recovering && (same_text(service, incident->location.at.name) ||
					 same_text(service, incident->cause.statement.name)))
		return NULL;
	return arena_printf(arena, "%s is %s", service, state);
}

const char *headline_impact(const struct live_incidents *all, const struct live_incident *incident,
			    struct arena *arena)
{
	return headline_count(all, incident, 0, arena);
}

const char *headline_site_impact(const struct live_incidents *all,
				 const struct live_incident *incident, struct arena *arena)
{
	size_t others = 0;
	for (size_t i = 0; i < all->open_count; i++) {
		if (&all->items[i] != incident)
			others += all->items[i].by_health[incident->health][false].count;
	}
	return headline_count(all, incident, others, arena);
}

const char *headline_text(const struct live_incidents *all, const struct live_incident *incident,
			  struct arena *arena)
{
	const struct statement statement = headline_subject(incident);
	const char *subject = sentence_head(&statement, arena);
	const char *impact = headline_impact(all, incident, arena);
	return impact == NULL ? subject : arena_printf(arena, "%s; %s", subject, impact);
}

/* If its verb has no past tense here, a statement that `is_over` says so in its `then`. */
static struct statement headline_in_past(struct statement statement, bool is_over,
					 struct arena *arena)
{
	static const struct {
		enum verb verb;
		const char *words;
	} past[VERB_COUNT] = {
		[VERB_IS] = { VERB_WAS, "" },
		[VERB_IS_NOT] = { VERB_WAS_NOT, "" },
		[VERB_HAS] = { VERB_HAD, "" },
		[VERB_DOES_NOT] = { VERB_NONE, "did not " },
		[VERB_CANNOT] = { VERB_NONE, "could not " },
		[VERB_KEEPS] = { VERB_NONE, "kept " },
		[VERB_RUNS] = { VERB_NONE, "ran " },
		[VERB_WAS] = { VERB_WAS, "" },
		[VERB_HAD] = { VERB_HAD, "" },
		[VERB_FAILED] = { VERB_FAILED, "" },
		[VERB_WENT] = { VERB_WENT, "" },
	};
	const char *words = past[statement.verb].words;
	if (statement.past != NULL)
		statement.state = statement.states = statement.past;
	if (words == NULL) {
		statement.then = is_over && statement.past == NULL ? "now resolved" : NULL;
		return statement;
	}
	if (statement.also.count > 0)
		statement.state = text_or(statement.states, statement.state);
	statement.verb = past[statement.verb].verb;
	statement.state = arena_printf(arena, "%s%s", words, text_or(statement.state, ""));
	statement.states = NULL;
	return statement;
}

/* What an incident has cost one service, or the worst of several. */
struct cost_figures {
	size_t count; /* of services that were seen to fail */
	const char *service; /* the last of them */
	bool was_down; /* all of them, for most of their time */
	bool has_gap; /* a part of the outage was out of sight */
	int64_t ms; /* for which they were down, or else failing */
	int64_t downtime_ms;
	int64_t failed_requests; /* in all */
};

static struct cost_figures headline_find_figures(const struct live_incident *incident,
						 const struct service_cost *cost)
{
	const bool was_down = live_incident_was_mostly_down(cost);
	const int64_t downtime_ms = live_incident_downtime_ms(cost);
	return (struct cost_figures){ .was_down = was_down,
				      .has_gap = incident->unseen_ms > 0,
				      .ms = was_down ? downtime_ms : cost->failing_ms,
				      .downtime_ms = downtime_ms };
}

static struct cost_figures headline_sum_costs(const struct live_incident *incident)
{
	struct cost_figures sum = { .was_down = true };
	for (size_t i = 0; i < incident->cost_count; i++) {
		const struct service_cost *cost = &incident->costs[i];
		const struct cost_figures own = headline_find_figures(incident, cost);
		sum.failed_requests += cost->failed_requests;
		if (cost->is_alias || !live_incident_was_hit(cost))
			continue;
		sum.count++;
		sum.service = cost->service;
		sum.was_down &= own.was_down;
		sum.has_gap |= own.has_gap;
		sum.ms = MAX(sum.ms, own.ms);
		sum.downtime_ms = MAX(sum.downtime_ms, own.downtime_ms);
	}
	return sum;
}

static void headline_add_duration(struct bytes *out, const char *text, int64_t ms)
{
	bytes_printf(out, "%s%s", text, CLOCK_DURATION(MAX((ms + 500) / 1000, 1) * 1000));
}

/* " for 8s (3s of downtime)": a report has the second figure, so it is given if it differs. */
static void headline_add_times(struct bytes *out, const struct cost_figures *figures)
{
	static const char *const bounds[2][2] = {
		{ " for ", " for up to " },
		{ " for at least ", ", the longest for at least " },
	};
	const int64_t downtime_s = (figures->downtime_ms + 500) / 1000;
	headline_add_duration(out, bounds[figures->has_gap][figures->count > 1], figures->ms);
	if (downtime_s > 0 && downtime_s < (figures->ms + 500) / 1000)
		bytes_printf(out, " (%s of downtime)", CLOCK_DURATION(downtime_s * 1000));
}

/* "; 11 services were down for up to 8s", or nothing if none was seen to fail. */
static void headline_add_figures(struct bytes *out, const struct cost_figures *figures)
{
	const char *state = figures->was_down ? "down" : "failing";
	if (figures->count == 0)
		return;
	if (figures->count > 1)
		bytes_printf(out, "; %zu services were %s", figures->count, state);
	else
		bytes_printf(out, "; %s was %s", figures->service, state);
	headline_add_times(out, figures);
}

bool headline_is_clean_stop(const struct live_incident *incident)
{
	const struct live_incident past = live_incident_in_hindsight(incident);
	return past.location.depth == DEPTH_NODE && past.location.is_standing &&
	       past.cause.is_departure_known && !past.location.is_lost_node &&
	       (past.cause.id == PROBLEM_NODE_OFFLINE || past.cause.id == PROBLEM_LINK_ALL_DOWN);
}

/* What happened, for an incident in hindsight. A node's states are only phases of that. */
static struct statement headline_event(const struct live_incident *past, bool is_over,
				       struct arena *arena)
{
	const struct statement *cause = &past->cause.statement;
	struct statement statement = { .name = cause->name, .also = cause->also };
	if (headline_is_clean_stop(past))
		statement.state = "left the cluster";
	else if (past->cause.id == PROBLEM_NODE_RECOVERING && cause->past == NULL)
		statement.state = "rejoined the cluster";
	else
		return headline_in_past(headline_cause(past), is_over, arena);
	return statement;
}

/* Only HAProxy counts requests. A fault of a VIP, a resource or a node may have kept some from it. */
static void headline_add_requests(struct bytes *out, const struct live_incident *incident,
				  int64_t count)
{
	bool was_down = false;
	for (size_t i = 0; i < incident->cost_count; i++)
		was_down |= incident->costs[i].was_down;
	const bool is_partial =
		was_down && live_incident_in_hindsight(incident).location.depth >= DEPTH_FRONT;
	if (count > 0)
		bytes_printf(out, "; %s%" PRId64 " request%s failed", is_partial ? "at least " : "",
			     count, text_plural(count));
}

const char *headline_costs(const struct live_incident *incident, struct arena *arena)
{
	const struct cost_figures figures = headline_sum_costs(incident);
	struct bytes out = { 0 };
	headline_add_figures(&out, &figures);
	headline_add_requests(&out, incident, figures.failed_requests);
	const char *text = text_or(arena_take(arena, &out), "");
	return text + strspn(text, "; ");
}

/* A statement about an incident, followed by what that has cost. */
static const char *headline_with_costs(const struct live_incident *incident,
				       struct statement statement, struct arena *arena)
{
	const struct live_incident past = live_incident_in_hindsight(incident);
	const struct cost_figures figures = headline_sum_costs(incident);
	const bool is_subject = figures.count == 1 && same_text(figures.service, statement.name);
	/* "web was down" must not get the length of the failures around that outage. */
	const bool is_named = past.location.depth <= DEPTH_SERVERS && statement.verb == VERB_WAS &&
			      statement.location == NULL &&
			      (figures.downtime_ms == figures.ms || figures.downtime_ms == 0 ||
			       headline_is_general(&past));
	struct bytes out = { 0 };
	bytes_append_string(&out, sentence_whole(&statement, arena));
	if (is_subject && !is_named)
		bytes_printf(&out, "; it was %s", figures.was_down ? "down" : "failing");
	if (is_subject)
		headline_add_times(&out, &figures);
	else if (figures.count > 0)
		headline_add_figures(&out, &figures);
	else if (incident->began_ms >= 0 && incident->ended_ms >= incident->began_ms + 1000)
		headline_add_duration(&out, "; over after ",
				      incident->ended_ms - incident->began_ms);
	if (figures.count > 0 && incident->outage_count > 1)
		bytes_printf(&out, " in total, over %u outages", incident->outage_count);
	headline_add_requests(&out, incident, figures.failed_requests);
	if (figures.failed_requests > 0)
		bytes_append_string(&out, tcp_services_caveat(incident->uncounted, arena));
	return arena_take(arena, &out);
}

const char *headline_summary(const struct live_incident *incident, struct arena *arena)
{
	const struct live_incident past = live_incident_in_hindsight(incident);
	const bool is_over = incident->phase == LIVE_OVER && incident->ended_ms > 0 &&
			     incident->merged_into == NULL;
	const struct statement event =
		incident_chain_add_fencings(&past, headline_event(&past, is_over, arena), arena);
	return arena_printf(arena, "%s%s", headline_with_costs(incident, event, arena),
			    arena_prefixed(arena, "; after ", incident->action));
}

const char *headline_so_far(const struct live_incident *incident, struct arena *arena)
{
	if (incident->phase == LIVE_OVER || incident->has_main_cause ||
	    headline_is_recovery(incident) || headline_is_clean_stop(incident) ||
	    incident->cause.id == PROBLEM_NODE_RECOVERING)
		return headline_summary(incident, arena);
	return headline_with_costs(incident, headline_subject(incident), arena);
}

struct live_incident headline_without_aliases(const struct live_incident *incident,
					      struct arena *arena)
{
	struct live_incident listed = *incident;
	listed.costs = arena_array(arena, incident->cost_count, sizeof(*listed.costs));
	listed.cost_count = 0;
	for (size_t i = 0; i < incident->cost_count; i++) {
		if (!incident->costs[i].is_alias)
			listed.costs[listed.cost_count++] = incident->costs[i];
	}
	return listed;
}

const char *headline_service_cost(const struct live_incident *incident,
				  const struct service_cost *cost, struct arena *arena)
{
	struct bytes text = { 0 };
	const struct cost_figures figures = headline_find_figures(incident, cost);
	const bool is_timed = live_incident_was_hit(cost) || cost->is_failing;
	const bool was_degraded = !is_timed || cost->spared_ms > 0;
	bytes_append_string(&text, figures.was_down ? "down"
				   : was_degraded   ? "degraded"
						    : "failing");
	if (is_timed)
		headline_add_times(&text, &figures);
	if (cost->is_failing)
		bytes_append_string(&text, " so far");
	headline_add_requests(&text, incident, cost->failed_requests);
	return arena_take(arena, &text);
}
