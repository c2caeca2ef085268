/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The events of a cluster: its changes, in the words of an operator, newest last. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/ring.h"
#include "base/vec.h"
#include "diagnosis/wording/change.h"
#include "model/severity.h"
#include "model/statement.h"

struct old_values;
struct history;
struct problem;

#define EVENTS_MAX 10000

#define EVENT_SUBJECT_SIZE  96
#define EVENT_TEXT_SIZE     256
#define EVENT_INSTANCE_SIZE 48
#define EVENT_PARTS_SIZE    192
#define EVENT_PIECES_SIZE   384
#define EVENT_OUTAGES_MAX   4

/* The type of the entity that an event is about. Only events on the same entity are merged. */
enum event_kind {
	EVENT_CLUSTER = 0,
	EVENT_SOURCE,
	EVENT_NODE,
	EVENT_RESOURCE, /* a resource, except for starts and stops */
	EVENT_STARTED, /* a resource on `location` */
	EVENT_STOPPED, /* a resource on `location` */
	EVENT_FORGOTTEN, /* a cleanup of a resource's failures on `location` */
	EVENT_FENCING,
	EVENT_LINK,
	EVENT_PROXY,
	EVENT_QUORUM, /* also its votes and its device */
	EVENT_CHANGE, /* of the configuration, by somebody */
	EVENT_FLAPPING,
	EVENT_KIND_COUNT
};

/* SEEN: observed by holter. Earlier events come from logs: a SUMMARY is one sentence on several
 * events, which are listed BELOW it. */
enum event_part { EVENT_SEEN = 0, EVENT_SUMMARY, EVENT_BELOW };

struct event {
	int64_t wall_ms; /* when it was seen */
	uint64_t number; /* unique in its ring */
	uint64_t summary; /* the number of the summary that it is listed below, or 0 */
	enum severity severity; /* OK: something is well again */
	bool is_grave; /* a failure from logs, whose problem was critical: see event_shown_severity() */
	bool is_failed_stop; /* likewise from logs */
	enum event_kind kind;
	enum event_part part;
	enum timeline_kind
		logged; /* its kind in the logs; TIMELINE_KIND_COUNT: it is not from there */
	bool is_incident; /* event_set_incident() was called */
	bool is_switchover; /* it replaces the outage of its backend that it ends */
	bool is_implied; /* by the event of its replica's workload, so only scripts get it */
	bool change; /* a change of state; too many of them are reported as flapping */
	char subject[EVENT_SUBJECT_SIZE]; /* "ctl2", "nova_api/ctl2"; "" for the cluster */
	/* If the subject is an instance, a server or a link, the length of the resource, backend or
	 * node name that it begins with; else 0. */
	size_t owner_len;
	char text[EVENT_TEXT_SIZE]; /* only for output */
	/* STARTED, STOPPED, FORGOTTEN: the node; PROXY, and FLAPPING of a server: the instance; else "" */
	char location[EVENT_INSTANCE_SIZE];
	char guest[EVENT_INSTANCE_SIZE]; /* Pacemaker's node, if `location` is its host; else "" */
	size_t outage_count; /* of an incident; else 0 */
	int64_t lasted_ms; /* of an incident that has ended; else 0 */
	size_t instance_count; /* HAProxy instances that report this, if the text names them; else 0 */
	/* of an event from logs: the changed part of the configuration, as in holter-events/1; else "" */
	char changed[EVENT_SUBJECT_SIZE];
	/* The parts of the text, for event_statement(). */
	enum verb verb;
	char parts[EVENT_PARTS_SIZE];
	uint64_t digest; /* equal if HAProxys observe the same change of its subject; 0: none */
	/* Strings, one after the other. Of an incident: see event_incident(). Else the sentence and the instances that report it. */
	char pieces[EVENT_PIECES_SIZE];
};

/* Says that the subject is a part of a resource or backend, whose name has this length. Returns the event. */
struct event *event_set_owner(struct event *event, size_t len);

/* That name, or else the whole subject. Returns `out`. */
const char *event_owner(const struct event *event, char out[static EVENT_SUBJECT_SIZE]);

/* The rest: an instance's node, a server's name or "link0"; else NULL. */
const char *event_member(const struct event *event);

/* Whether an event is about the entity with this name or a part of it, or has happened there.
 * "" is the cluster. */
bool event_concerns(const struct event *event, const char *name);

static inline bool event_is_logged(const struct event *event)
{
	return event->logged != TIMELINE_KIND_COUNT;
}

static inline bool event_is_of_proxy(const struct event *event)
{
	return event->kind == EVENT_PROXY ||
	       (event->kind == EVENT_FLAPPING && event->location[0] != '\0');
}

/* The parts of an incident, for views that give each its own line. */
struct event_incident {
	const char *headline; /* "start of web failed on node1" */
	const char *reason; /* "" if there is none */
	const char *outages[EVENT_OUTAGES_MAX]; /* the one that matters most is the first */
	size_t outage_count;
};

/* Texts are cut to fit, the reason first. */
void event_set_incident(struct event *event, const struct event_incident *incident);

/* The texts live as long as the event. If it is no incident, the whole text is the headline. */
struct event_incident event_incident(const struct event *event);

/* The severity for signs and colours. For scripts, a failed operation is a warning. */
static inline enum severity event_shown_severity(const struct event *event)
{
	return event->is_grave ? SEVERITY_CRITICAL : event->severity;
}

/* Whether an incident had an outage, or HAProxy counted many failed requests. */
bool event_has_hit(const struct event *event);

/* Whether an incident was critical and neither is known: single requests may have failed all the same. */
bool event_may_have_hit(const struct event *event);

/* Events of one comparison. Zero-initialise. */
struct event_list {
	struct event *items;
	size_t count;
	size_t cap;
};

/* The kind of event for this change; TIMELINE_KIND_COUNT: the cluster. */
enum event_kind event_kind_for(enum timeline_kind change);

/* Adds an event with the text of a statement. Valid until the next one is added. Texts are cut to fit. */
struct event *event_add_statement(struct event_list *list, enum event_kind kind,
				  enum severity severity, const char *subject,
				  const struct statement *statement);

/* The same for a change of state. */
struct event *event_list_change(struct event_list *list, enum timeline_kind change,
				const char *subject, const struct statement *statement);

/* The same with a formatted text, which is not merged with others. */
struct event *event_list_add(struct event_list *list, enum event_kind kind, enum severity severity,
			     const char *subject, const char *fmt, ...) PRINTF_LIKE(5, 6);
void event_set_location(struct event *event, const char *location);
void event_set_guest(struct event *event, const char *guest);
void event_set_changed(struct event *event, const char *changed);

/* Notes the HAProxy instance that reports the event. If `named`, the text names it, since other instances may report
 * something else. */
void event_set_instance(struct event *event, const char *instance, bool named);

/* Stores the statement of an event whose text has further details. */
void event_set_statement(struct event *event, const struct statement *statement);

/* The statement of an event; its texts live as long as the event. Without a stored one, the whole text is the state. */
struct statement event_statement(const struct event *event);
void event_list_done(struct event_list *list);

/* The sources of the events from before the first reading. */
struct event_cover {
	int64_t since_ms; /* their events are complete from then on; CLOCK_UNKNOWN: no source has any */
	bool is_partial; /* a source could not be read */
	/* "operations, node1; missing: 1"; if no source has any: the reason, or "" if none was asked */
	char text[EVENT_TEXT_SIZE];
};

/* The last EVENTS_MAX events. */
struct events {
	struct ring ring; /* of struct event */
	struct ring implied; /* those with is_implied, which events_newest() omits */
	struct ring summaries; /* see incidents/event_summaries.h; events_newest() omits them */
	struct vec rows; /* for event_rows_at() */
	int64_t watched_ms; /* since when there are summaries */
	uint64_t last_number;
	struct event_cover cover;
};

struct events *events_new(void);
struct events *events_copy(const struct events *events); /* NULL stays NULL */
/* A copy without the events after this time. */
struct events *events_until(const struct events *events, int64_t wall_ms);
void events_free(struct events *events); /* NULL is fine */

/* Adds the events of a comparison and merges related ones, also with those of earlier comparisons:
 * a stop and a start a short while later are a move or a restart, and the same report of several
 * HAProxy instances on a server is one event, which names them if its text names one. An entity
 * that changes its state too often is reported once as flapping; further changes of such a HAProxy
 * server have severity info. */
void events_add(struct events *events, const struct event_list *list, struct history *history,
		int64_t now_ms);

/* Names the operator in the latest change of the configuration, for which Pacemaker has only root.
 * An action's note can be read after its change, so call it after each diagnosis. */
void events_credit_change(struct events *events, const struct old_values *old_values);

/* Puts the events from before the first reading in front of all others, in this order: each summary
 * after the events below it. They replace those of an earlier call. */
void events_add_past(struct events *events, const struct event_list *past,
		     const struct event_cover *cover);

/* "reported since Sat 19 Dec 21:15 by operations, node1; missing: 1"; "" if no source has any events. `events` may be
 * NULL. */
const char *events_coverage(const struct events *events, char *text, size_t size);

static inline size_t events_count(const struct events *events)
{
	return events == NULL ? 0 : events->ring.count;
}

/* The event at `index`, 0 being the newest. */
const struct event *events_newest(const struct events *events, size_t index);

/* The events in the order of a history: the newest summary first, and its events below it in the
 * order in which they happened. An event that belongs to no group has its own row. */
struct event_row {
	const struct event *event;
	enum event_part part; /* an event that holter has seen can be below a summary, too */
};

/* Call it after any change of the events or their summaries. */
void event_rows_update(struct events *events);

size_t event_rows_count(const struct events *events); /* 0 for NULL */
struct event_row event_rows_at(const struct events *events, size_t row);

/* Whether an event of this kind (TIMELINE_KIND_COUNT: any) from the nodes' logs can explain why a problem
 * began. All other problems get their reason from the sources. */
bool events_can_explain(const struct problem *problem, enum timeline_kind kind);

/* Adds the changes of settings from before the start: struct old_value, by time, with the events of that time. */
void recalled_old_values(struct old_values *old_values, const struct event_list *past,
			 const struct vec *settings);

/* A log and the status can differ this much on the time of one failure. */
#define RECALLED_SLACK_MS INT64_C(2000)

/* Adds the reasons of failures that the agents have only logged. */
void recalled_reasons(struct history *history, const struct event_list *past);

/* The logged reason of the failure of a resource on a node at this time, or NULL. If the logs of that node have none, that of another node
 * counts: they were not all read. */
const char *recalled_reason(const struct history *history, const char *resource, const char *node,
			    int64_t failed_ms);
