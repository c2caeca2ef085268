/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The incidents of a time line: their times, the unavailable entities, the reasons, and whether
 * they are over. All reports about incidents are made from this table. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "history/outages/availability.h"
#include "history/timeline/clue.h"
#include "history/timeline/event_group.h"
#include "model/severity.h"

struct arena;
struct incident_log;
struct incident_log_entry;
struct service_cost;
struct timeline;
struct timeline_event;

/* All outages of one entity in an incident. */
struct outage {
	enum availability_kind
		kind; /* AVAILABILITY_SERVICE, AVAILABILITY_RESOURCE or AVAILABILITY_PROMOTED */
	const char *name;
	int64_t from_ms;
	int64_t to_ms; /* CLOCK_UNKNOWN: it is not over */
	int64_t lost_ms; /* the sum of all of them */
	size_t times;
	int64_t within_ms; /* the first of them may have begun this much earlier; -1: unknown */
	struct availability_error error; /* of `lost_ms` */
	const char *cause; /* of the first of them */
	bool at_most; /* the resource may have run on a node without logs */
	bool is_recorded; /* a service's, as in the availability report */
	const struct service_cost *cost; /* of that service in the recorded incident, or NULL */
	const char *backend; /* that this group or VIP serves, or NULL */
	bool is_address;
	const char *colocated_with; /* of an address: see struct timeline_event */
	size_t services; /* that may be behind the address, if it is colocated with HAProxy; 0: unknown */
	size_t event; /* the event that began it */
	size_t incident; /* index; INCIDENT_NONE while it is in none */
};

/* If two reasons are possible, both are given. */
#define INCIDENT_REASONS 2

struct incident_reason {
	const char *text; /* "it stood still for 15 s" */
	const struct timeline_clue *clue; /* the log line that shows it; NULL: the event does */
	bool is_stated; /* by the main event itself, and so by incident_what() */
};

struct incident {
	const struct incident_log_entry *recorded; /* NULL: it was put together from events */
	int64_t from_ms;
	int64_t to_ms; /* when everything was back; CLOCK_UNKNOWN: it is not over */
	enum severity severity; /* for scripts */
	enum severity shown; /* for people: the worst incident_event_severity() of its trouble */
	size_t main; /* the event that describes it best */
	size_t first; /* index of an event */
	size_t last;
	bool planned; /* a person began it, and nothing failed */
	struct incident_reason why[INCIDENT_REASONS];
	size_t why_count; /* 0: unknown */
	const struct outage *outages; /* the longest first */
	size_t outage_count;
};

struct incidents {
	const struct timeline *timeline; /* borrowed */
	const struct incident *items; /* by time */
	size_t count;
	struct event_groups groups;
	size_t *of; /* by event: its incident, or INCIDENT_NONE */
	size_t *next; /* by event: the next one of the same incident, or INCIDENT_NONE */
	int64_t *back; /* by event: see still_missing_find() */
	const bool *
		shown; /* by event: whether reports list it (history/incident/focus.h); NULL: all */
	struct availability availability; /* by the events and the states */
	struct vec missed; /* struct outage */
	struct vec
		brief_outages; /* the same, of work that was no incident; their `incident` is its root */
	struct vec found;
	struct arena *arena; /* for copies from the states, which the caller goes on to correct */
};

#define INCIDENT_NONE ((size_t)-1)

/* Adds an event for each outage that only the states show, such as that of a hung HAProxy, so that it becomes an incident. */
void incidents_add_service_events(struct timeline *timeline, const struct availability *states);

/* In cluster_stops.c: adds an event for each stop of the whole cluster, as the cause of what went
 * down and came back with it. */
void cluster_stops_add_events(struct timeline *timeline, const struct availability *states);

/* Corrects the result of still_missing_find() for these events. */
void cluster_stops_find_ends(const struct timeline *timeline, const struct availability *states,
			     int64_t *back);

/* Finds the incidents. `now_ms` is when the timeline ends. `states`: the outages that the states of the same time show. `services`: the
 * same, or those of a recording of that time, which knows the services better. Each entry of
 * `incident_log` becomes one incident, after attach_add_events(). All are borrowed. Ends with incidents_done(). */
struct incidents incidents_make(const struct timeline *timeline, int64_t now_ms,
				const struct availability *states,
				const struct availability *services,
				const struct incident_log *incident_log);
void incidents_done(struct incidents *incidents);

/* Gives each of `missed` to the incident of its event, and merges those of one entity. */
void incidents_assign_outages(struct incidents *incidents);

/* In service_outages.c: replaces the outages of services by those of a recording's final
 * availability record, which is borrowed. */
void service_outages_assign(struct incidents *incidents, const struct availability *availability);

/* The severity that people are shown for an event: a failure has that of its problem, see pacemaker_failure_severity(). Logs do not
 * tell which failures the cluster ignores. Scripts get event->severity. */
enum severity incident_event_severity(const struct timeline_event *event);

/* In still_missing.c: sets for each event when the entity that it made unavailable was back or
 * removed. CLOCK_UNKNOWN: it is still missing; 0: the event made nothing unavailable. `back` has
 * room for all events. */
void still_missing_find(const struct timeline *timeline, const struct removals *removals,
			int64_t *back);

/* In incident_reasons.c: sets `why` of an incident whose events are assigned. If a typed command is
 * the only trouble, it also sets `planned`. */
void incident_reasons_find(const struct incidents *incidents, struct incident *incident);

/* In changed.c: the change behind the first operation that failed in an incident, or NULL. */
const struct timeline_event *incident_changed_find(const struct incidents *incidents,
						   const struct incident *incident);

/* In outages.c: fills the availability record from the events until `now_ms`. `back`: as in struct
 * incidents. */
void outages_find(const struct timeline *timeline, const struct availability *states,
		  const int64_t *back, int64_t now_ms, struct availability *availability);

/* Loops over all events of an incident, by time. */
#define INCIDENT_EVENTS(incidents, incident, at) \
	for (size_t at = (incident)->first; at != INCIDENT_NONE; at = (incidents)->next[at])

/* The incident that a time refers to: one that began in that second, else one that was going on, else the next one within a minute. NULL:
 * none. */
const struct incident *incidents_at(const struct incidents *incidents, int64_t at_ms);

/* Words for an incident: the same in a list, on its page and in a handover. All write into `out` and return it. Pure. */

/* "node2 was lost (it stood still for 15 s)" */
char *incident_what(const struct incidents *incidents, const struct incident *incident, char *out,
		    size_t size);

/* The effects: "fenced after 4 s; batch moved to node1"; "" if there are none. */
char *incident_effects(const struct incidents *incidents, const struct incident *incident,
		       char *out, size_t size);

/* The unavailable entities, the longest outage first: "web down for 34s and mail down for 3s"; ""
 * if there are none. */
char *incident_missed(const struct incident *incident, char *out, size_t size);

/* Whether an outage is only that of the group or VIP behind a backend, and so no second service. If
 * no health check has noticed it, it is all that is known. */
bool incident_text_is_repeat(const struct incident *incident, const struct outage *outage);

/* At most this many outages are named; one more item counts the others. */
#define INCIDENT_NAMED_MAX 3

/* The items of incident_missed(): "web down for 34s", "mail down for 3s", "2 others". */
struct incident_missed {
	char items[INCIDENT_NAMED_MAX + 1][320];
	size_t count;
};

void incident_list_missed(const struct incident *incident, struct incident_missed *out);

/* "34 s", "3 h, not over" */
char *incident_lasted(const struct incident *incident, int64_t now_ms, char *out, size_t size);

/* Reasons that are not in incident_what(): "ada on mars: pcs node standby venus"; "" if there are none. */
char *incident_why(const struct incidents *incidents, const struct incident *incident, char *out,
		   size_t size);

/* An agent may end its reason with a full stop, but the sentence around it goes on, or gets its own. */
void incident_drop_full_stop(char *words);

/* For two lines: what happened, "start of web failed on mars", and all reasons that this leaves out ("" if there are none). */
char *incident_headline(const struct incidents *incidents, const struct incident *incident,
			char *out, size_t size);
char *incident_explanation(const struct incidents *incidents, const struct incident *incident,
			   char *out, size_t size);

/* The sentence of an event group. That of an operator's work ends with its impact. */
char *incident_group_line(const struct incidents *incidents, size_t root, char *out, size_t size);

/* All in one line. */
char *incident_line(const struct incidents *incidents, const struct incident *incident, char *out,
		    size_t size);

#define INCIDENT_LENGTH_SIZE 80

/* The length of an outage: "5s", "about 5s" or "at least 5s". If its error can exceed 3s and 5%,
 * only its bounds: "3s to 23s" or "at most 10s". */
char *incident_text_length(int64_t ms, int64_t within_ms, bool at_most,
			   struct availability_error error, char out[static INCIDENT_LENGTH_SIZE]);

/* The same for all outages of an entity, in whole seconds. */
char *incident_text_downtime(const struct outage *outage, char out[static INCIDENT_LENGTH_SIZE]);

/* "web", "database primary" */
char *incident_text_outage_name(const struct outage *outage, char *out, size_t size);

/* "ada on mars: pcs node standby venus", "mars: it stood still for 15 s" */
char *incident_text_clue(const struct timeline_clue *clue, char *out, size_t size);
