/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A live incident is what is wrong at one location, from the first symptom until recovery. It keeps
 * its identity while problems come and go below it. diagnosis/incidents/tracker.h finds them. */

#pragma once

#include "model/downtime.h"
#include "model/problem.h"

/* X(enumerator, word in JSON and in files), from good to bad. */
#define LIVE_PHASES(X) \
	X(LIVE_OVER, "over") \
	X(LIVE_STANDING, "standing") /* a risk or planned work; nothing has broken */ \
	X(LIVE_RECOVERING, "recovering") /* the cause is gone, but not its aftermath */ \
	X(LIVE_CONTAINED, "contained") /* the cause remains; no client is known to fail */ \
	X(LIVE_FAILING, "failing")

/* How deep a problem lies. A deeper one is the better explanation. */
#define FAULT_DEPTHS(X) \
	X(DEPTH_SETUP, "setup") /* how the site or holter is set up; it explains nothing */ \
	X(DEPTH_VIEW, "view") /* holter cannot read something */ \
	X(DEPTH_MARGIN, "margin") /* the next failure would not be survived */ \
	X(DEPTH_CLIENTS, "clients") /* requests or probes fail */ \
	X(DEPTH_SERVERS, "servers") /* health checks fail */ \
	X(DEPTH_FRONT, "front") /* a VIP or an HAProxy */ \
	X(DEPTH_DAEMON, "daemon") /* a resource, a unit or its storage */ \
	X(DEPTH_HOST, "host") /* much of what runs on one node */ \
	X(DEPTH_NODE, "node") /* its membership */ \
	X(DEPTH_CLUSTER, "cluster")

#define X(id, word) id,
enum live_phase { LIVE_PHASES(X) LIVE_PHASE_COUNT };
enum fault_depth { FAULT_DEPTHS(X) FAULT_DEPTH_COUNT };
#undef X

/* Where a root cause lies, whatever its code. */
struct fault_location {
	enum fault_depth depth;
	/* A whole clone, group or bundle, a service (ENTITY_BACKEND), a node, and so on. Its node is
	 * the only one that has the fault, or NULL. */
	struct entity at;
	bool is_standing; /* a risk or planned work */
	bool is_explained; /* its reason or the change behind it is known */
	bool is_primary; /* it failed by itself, and not for lack of something else */
	bool is_passing; /* it is starting, moving or over */
	bool is_lost_node;
};

/* The states of a service (doc/alarms.md), from good to bad. X(enumerator, word on screens) */
#define SERVICE_HEALTHS(X) \
	X(HEALTH_OK, "OK") \
	X(HEALTH_RECOVERING, "recovering") /* requests or checks succeed, but not yet for long */ \
	X(HEALTH_UNKNOWN, "unknown") /* it was failing when holter lost sight of it */ \
	X(HEALTH_DEGRADED, "degraded") /* some requests fail */ \
	X(HEALTH_DOWN, "down")

#define X(id, word) id,
enum service_health { SERVICE_HEALTHS(X) HEALTH_COUNT };
#undef X

/* Where a service's failure has shown, and so where its end has to show. */
enum level_witness {
	SEEN_IN_CHECKS, /* health checks, probes or the hosts' reports */
	SEEN_IN_REQUESTS,
	SEEN_IN_PACEMAKER, /* in its status, and in no backend */
	SEEN_IN_MOVE, /* Pacemaker is stopping what the service needs */
};

/* The alarm of a service that is not OK (diagnosis/incidents/levels.h). */
struct service_level {
	const char *service;
	bool is_backend; /* else it is a Pacemaker resource */
	enum service_health health;
	enum level_witness witness;

	/* What scripts see until the alarm ends. The severity is a notice if the failure is only
	 * inferred, or an operator has stopped the service. */
	enum severity severity;
	bool was_down;

	enum severity current; /* lower than `severity` while only the hold keeps that up */
	int64_t better_ms; /* wall clock: since when no symptom has called for `severity`, or -1 */
};

static inline bool live_incident_is_improving(const struct service_level *level)
{
	return level->current < level->severity;
}

/* The state of a service, resource or node in the open incidents (incidents/live_states.h). */
struct live_state {
	enum entity_kind kind;
	const char *name;
	enum severity severity; /* on screens */
	enum service_health health; /* headlines count a service unless this is OK */
	bool is_inferred; /* it is only probably down */
	bool was_hit; /* a service that has failed in an open incident, now or earlier */
	bool is_cause; /* an incident began here, even if that fault is gone */
};

/* The latest time in which a service has failed, by the wall clock. An incident's costs and an
 * action's result both take their downtime from it. */
struct live_outage {
	const char *service;
	struct downtime time;
	bool was_down; /* else only some of its requests failed */
	double weight; /* how much of its latest moment counts as downtime, from 0 to 1 */
	int64_t charged_ms; /* until then, it is in the costs of an incident */
};

/* One stays for some seconds after its end. They are not recorded. */
struct live_outages {
	struct live_outage *items;
	size_t count;
	size_t cap;
};

/* What an incident has cost one service. */
struct service_cost {
	const char *service;
	bool was_down; /* else only some of its requests failed */
	bool is_failing; /* at the last update */
	bool was_listed; /* as down or failing, even if its level was only held; not recorded */
	bool is_alias; /* a group or VIP whose backend has a cost too */
	int64_t failing_ms; /* while any of its requests failed */
	int64_t spared_ms; /* the part of that which is no downtime, since most requests succeeded */
	int64_t unplaced_ms; /* downtime that is in no outage yet; not recorded */
	/* Its latest outage, which reports take from a recording. 0: it has had none; -1: the release
	 * that recorded it kept none. In a recording, it ends at CLOCK_END_MS while it lasts. */
	int64_t down_from_ms;
	int64_t down_to_ms;
	int64_t failed_requests; /* 0: none were counted */
	int64_t counted; /* the service's running total of those at the last update */
};

/* A service can lose a few requests without ever being seen to fail. */
static inline bool live_incident_was_hit(const struct service_cost *cost)
{
	return cost->was_down || cost->failing_ms > 0;
}

/* The one figure of every output, and the sum of the cost's outages. A time in which most requests
 * fail counts in full. If fewer do, it counts by their share, and only while that is critical. */
static inline int64_t live_incident_downtime_ms(const struct service_cost *cost)
{
	return cost->failing_ms - cost->spared_ms;
}

/* Whether "down" describes a cost. A few seconds of errors around an outage do not change that. */
bool live_incident_was_mostly_down(const struct service_cost *cost);

/* A problem that has been an incident's cause, and how bad the incident was when it last was. */
struct live_stage {
	enum problem_code code;
	const char *subject;
	struct fault_location location;
	enum severity severity;
	size_t harm; /* grows with the number of services that are hit */
};

/* How bad a problem was when it was acknowledged. */
struct live_ack {
	int64_t until_ms; /* identifies the acknowledgment */
	bool is_ahead; /* it was given before the problem began */
	enum severity severity;
	size_t services; /* that the incident had hit */
	int64_t percent; /* of requests that were failing; 0: none were counted */
	bool is_outgrown;
};

/* An entry of the fencing history. */
struct live_fencing {
	const char *node;
	int64_t at_ms; /* by the cluster's clock */
};

/* Times are wall clock, or -1. */
struct live_incident {
	const char *id; /* "node-unclean:node2@1798761600": its first problem, and when if known */
	const char *merged_into; /* the id of the one that it turned out to be part of, or NULL */
	enum live_phase phase;
	enum severity severity; /* SEVERITY_OK once it is over */
	enum severity peak;
	unsigned relapses; /* how often it came back shortly after it had ended */

	/* The best explanation so far, which may be no current problem. This copy has no steps, hop or
	 * change, and its `statement` covers all problems that share its line. */
	struct problem cause;
	struct fault_location location;

	/* An earlier cause that the current one is left over from. Invalid without the flag. */
	bool has_main_cause;
	struct problem main_cause;
	struct fault_location main_location;

	/* Indices into the problems that it was found with. There may be none for a few seconds. */
	size_t lead; /* whose steps and evidence apply, or PROBLEM_NO_CAUSE */
	const size_t *roots; /* all that are no effect of another problem; `lead` is the first */
	size_t root_count;
	bool is_acked; /* all of these are acknowledged */
	bool is_waiting; /* only aftermath is left, and no client fails, so the step is to wait */

	struct names down; /* services, while it is failing */
	struct names failing; /* services that lose some requests, or are probably down */

	/* For screens, and not recorded (incidents/live_states.h). */
	struct names services; /* of both lists, without a group or VIP whose backend is there */
	/* The same by `health` and `is_inferred` of their states, so that no frame sorts them. */
	struct names by_health[HEALTH_COUNT][2];
	enum service_health health; /* the worst of theirs */
	enum service_health best_health;
	bool has_inferred; /* one is only probably down */
	bool is_recovering; /* clients are served again, and no critical problem is left */
	uint32_t raised_line; /* see rated_find_raised_line() */

	struct service_cost *costs; /* of each service that was among those */
	size_t cost_count;

	/* Its facts (incidents/incident_facts.h). */
	struct live_fencing *fencings;
	size_t fencing_count;
	const char *action; /* during which it began: "oper began to move web to node2"; or NULL */
	struct names uncounted; /* TCP services whose clients it may have failed unseen */

	bool is_from_start; /* holter's first look found it */
	int64_t began_ms; /* -1: before holter looked */
	int64_t seen_ms; /* for the first time */
	int64_t ended_ms;
	unsigned
		outage_count; /* how often it has turned to failing, each within a minute of the last */
	int64_t outage_ms; /* when it last did */
	int64_t served_ms; /* when that was over */
	int64_t unseen_ms; /* when its outage was last out of sight, which its costs leave out; or 0 */

	/* The rest is the tracker's memory. */
	struct names members; /* "CODE:SUBJECT" of each root */
	struct entities touched; /* the locations of its effects so far */
	struct live_stage *stages; /* whose acknowledgments apply, the latest first */
	size_t stage_count;
	struct live_ack *acks; /* of this user */
	size_t ack_count;
	int64_t active_ms; /* when its cause last changed or did harm */
	int64_t rose_ms; /* when its severity last rose */
	int64_t cause_gone_ms;
	int64_t better_ms; /* since when it has been better than `phase` and `severity` say */
	int64_t empty_ms; /* since when it has had no problem */
};

/* Shared by the problems and the history. It borrows nothing. */
struct live_incidents {
	struct arena *arena;
	unsigned references;
	/* The open ones by impact, so the first is the headline; then those that ended last. */
	struct live_incident *items;
	size_t count;
	size_t open_count;
	struct service_level *levels; /* of the services that are not OK, sorted by name */
	size_t level_count;
	struct live_outages outages;
	/* The part of each that no incident has, as during planned work. Only the times are set. */
	struct service_cost *unclaimed;
	size_t unclaimed_count;
	bool sees_outages; /* no service is out of sight; false in what 1.1.0 or earlier recorded */
	const struct live_state *states; /* sorted by kind and name; not recorded */
	size_t state_count;
	size_t service_count; /* of the site */
	bool are_all_served; /* each of them is known to be up, and loses no request */
	bool is_settling; /* time alone can change one */
	int64_t updated_ms;
};

struct live_incidents *live_incidents_new(void);
struct live_incidents *live_incidents_ref(struct live_incidents *all); /* NULL is fine */
void live_incidents_unref(struct live_incidents *all); /* NULL is fine */

/* Shifts all times after the wall clock was set by this much. `all` may be NULL. */
void live_incidents_clock_set(struct live_incidents *all, int64_t by_ms);

/* Replaces all that an incident borrows with copies in the arena. */
void live_incident_detach(struct live_incident *incident, struct arena *arena);

/* A shallow copy whose cause is the main one. Whatever looks back uses it, so that the outage is not
 * blamed on what was repaired last. */
struct live_incident live_incident_in_hindsight(const struct live_incident *incident);

/* Never NULL, even if `problems` is. */
const struct live_incidents *live_incident_list(const struct problems *problems);

/* Each returns NULL if there is none. `problems` may be NULL. */
const struct live_incident *live_incident_first(const struct problems *problems);
const struct live_incident *live_incident_last_ended(const struct problems *problems);
const struct live_incident *live_incident_find(const struct problems *problems, const char *id);
const struct live_incident *live_incident_of(const struct problems *problems,
					     const struct problem *problem);

/* The severity that screens show. Scripts see the hold, but a recovery never looks critical. */
static inline enum severity live_incident_shown_severity(const struct live_incident *incident)
{
	return incident->is_recovering ? SEVERITY_WARNING : incident->severity;
}

/* The severity with which screens mark a problem: a cause is as severe as its incident. */
enum severity live_incident_severity_of(const struct problems *problems, size_t index);

/* The outage that ended before `later`, which is the last ended incident or an earlier result. Only
 * the two latest within an hour of the last one count. NULL if there is none. */
const struct live_incident *live_incident_earlier_outage(const struct problems *problems,
							 const struct live_incident *later);

/* Visits `last`, which may be NULL, and those outages. */
#define LIVE_INCIDENT_FOREACH_ENDED(it, last, problems) \
	for (const struct live_incident *it = (last); (it) != NULL; \
	     (it) = live_incident_earlier_outage(problems, it))

/* Whether an incident of this node has ended since a time. What happened to the node then belongs to
 * that incident, and to no later one. `all` may be NULL. */
bool live_incidents_has_closed(const struct live_incidents *all, const char *node, int64_t at_ms);

/* The indices of all problems: each incident's causes with their effects, then the notices. */
const size_t *live_incident_order(const struct problems *problems, struct arena *arena);

/* The services that are down or failing. */
static inline size_t live_incident_count_hit(const struct live_incident *incident)
{
	return incident->down.count + incident->failing.count;
}

/* The name of one of them, with those that are down first. */
static inline const char *live_incident_hit(const struct live_incident *incident, size_t index)
{
	const size_t down = incident->down.count;
	return index < down ? incident->down.items[index] : incident->failing.items[index - down];
}

/* The state of that service by its own level. */
struct live_state live_incident_hit_state(const struct live_incidents *all,
					  const struct live_incident *incident, size_t index);

/* Puts copies of these levels in `all`. */
void live_incidents_set_levels(struct live_incidents *all, const struct service_level *levels,
			       size_t count);

/* NULL if the service is OK, or `all` is NULL. */
const struct service_level *live_incidents_level(const struct live_incidents *all,
						 const char *service);

/* Never NULL: what no incident is about has a state of zeros. `problems` and `name` may be NULL.
 * A service is an ENTITY_BACKEND, under its name in the levels. */
const struct live_state *live_incidents_state(const struct problems *problems,
					      enum entity_kind kind, const char *name);

/* The order of the states, for qsort(). */
int live_incidents_compare_states(const void *left, const void *right);

/* What the levels of an incident's services add up to. */
struct live_floor {
	enum severity held; /* the incident is at least this severe */
	enum severity current; /* without the services that are getting better */
	enum service_health best; /* OK without services */
	enum service_health worst;
	bool is_inferred; /* one is only probably down */
	bool is_unseen; /* they are all out of sight */
};

struct live_floor live_incident_floor(const struct live_incidents *all,
				      const struct live_incident *incident);

/* The services of an incident's outage: none unless it is critical, and never one that is measured
 * to lose only a few requests. Notifications and the wall's bell follow this list. */
struct names live_incident_outage(const struct live_incidents *all,
				  const struct live_incident *incident, struct arena *arena);

/* Whether it ended while holter was still learning the site, so that it may never have been one. */
bool live_incident_is_withdrawn(const struct live_incident *incident);

const char *live_incident_phase_word(enum live_phase phase);
const char *live_incident_health_word(enum service_health health);
