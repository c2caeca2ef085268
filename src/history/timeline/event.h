/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An event of the time line, merged from all reports of it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "diagnosis/wording/change.h"
#include "history/timeline/clue.h"

struct action_note;

#define TIMELINE_NO_CAUSE ((size_t)-1)

/* Flags of an event, or of its resource. */
enum timeline_flag {
	TIMELINE_CLONED = 1 << 0, /* it can run on several nodes at once */
	TIMELINE_DEVICE = 1 << 1, /* the resource is a fencing device, which has no users */
	TIMELINE_DID_NOT_START = 1 << 2, /* FAILURE: of a start, also by a migration */
	TIMELINE_WANTED = 1 << 3, /* FENCED: a person wanted it, not the cluster */
	TIMELINE_ATTEMPT = 1 << 4, /* FAILURE: of an operation other than a monitor or probe */
	TIMELINE_NOT_PROMOTED = 1 << 5, /* FAILURE: of a promotion */
	TIMELINE_NOT_DEMOTED = 1 << 6, /* FAILURE: of a demotion */
	TIMELINE_CONNECTION = 1 << 7, /* the resource connects a remote node, and has no users */
	TIMELINE_TIMED_OUT = 1 << 8, /* FAILURE: the operation timed out */
	TIMELINE_EARLIER = 1 << 9, /* STOP: known only to be before the next start */
	TIMELINE_ADDRESS = 1 << 10, /* an address: clients use it until its stop has ended */
	TIMELINE_SERVES_ON = 1 << 11, /* NODE_LOST: its resources work until it is fenced */
	TIMELINE_DID_NOT_STOP = 1 << 12, /* FAILURE: of a stop */
	TIMELINE_PROBED = 1 << 13, /* FAILURE: of a probe, mostly where the resource never ran */
	TIMELINE_BY_DRBD = 1 << 14, /* CONFIGURATION: DRBD has added its fencing constraint */
	TIMELINE_SUPPORT = 1 << 15, /* a replica's container, connection or guest comes or goes */
	TIMELINE_ALL_NODES =
		1 << 16, /* PACEMAKER_STOPPED: of the whole cluster; it has no `node` */
	TIMELINE_CHECK_LAG = 1 << 17, /* SERVICE_DOWN: at most for the moment that checks take */
	TIMELINE_BOOTED = 1 << 18, /* NODE_JOINED: its host has booted since it left */
};

/* Requests to a service that failed within some time. */
struct timeline_failures {
	int64_t span_ms;
	int64_t lost_ms; /* the critical time, weighted by its share of failures; 0 if unknown */
	bool is_exact; /* to a poll, and not to a minute */
};

struct timeline_event {
	int64_t at_ms;
	int64_t began_ms; /* for operations, which take time; else at_ms */
	int64_t within_ms; /* the largest error of at_ms, as far as the sources show */
	enum timeline_kind kind;
	enum severity severity;
	const char *node; /* or NULL */
	const char *resource; /* or a server of HAProxy (BACKEND/SERVER), or a backend; or NULL */
	const char *label; /* what texts call the subject, if it is a part of a replica; or NULL */
	const char *host; /* of the node, if that is a replica's guest; or NULL */
	const char *unit; /* the outermost group or clone around the resource; or NULL */
	const char
		*colocated_with; /* the resource or clone that an address must run with, or NULL */
	unsigned flags; /* enum timeline_flag */
	const char
		*subject; /* the entity that the event is about: never NULL, "" for the cluster */
	const char *backend; /* that the subject is, or is a server of; else NULL */
	const char *server; /* its name within the backend, if the subject is a server; else NULL */
	const char *peer; /* LINK_DOWN, LINK_UP: the node at the other end, or NULL */
	const char *attribute; /* ATTRIBUTE: its name */
	const char *exit_reason; /* FAILURE: what Pacemaker gives after the result, or NULL */
	struct timeline_failures failures; /* CLIENTS_FAILED */
	struct clue_reasons reasons; /* from the logs */
	const char *text; /* a sentence, made of the other members: only for output */
	const char *headline; /* FAILURE: the sentence without its reasons … */
	const char *explanation; /* … and these, or NULL */
	const char *changed; /* CONFIGURATION, ACTION: as in holter-events/1; or NULL */
	/* CONFIGURATION: the author and CONFIGURED_END, then as in struct configured_change; or NULL */
	const char *settings;
	const char *change; /* CONFIGURATION: `text` without its author; or NULL */
	const char *tool; /* CONFIGURATION: "crmsh on node1", or NULL */
	/* ACTION: who, command, reason and outcome (model/action_note.h). It ended `took_ms` after
	 * `at_ms`. NULL if only an audit log has it. */
	const struct action_note *action;
	const char *detail; /* the part of the text that only this event has, or NULL */
	bool has_only_reasons; /* `detail` is made of `reasons` alone */
	const char *decision; /* the same for all events by one decision of the cluster; or NULL */
	uint32_t source; /* the document with the most exact report */
	uint32_t source_count; /* the number of reports */
	struct log_quote raw; /* the line of that document, with its secrets: secret_mask_line() */
	size_t entry; /* PROBLEM: its incident in the incident log (history/outages/incident_log.h) */
	size_t cause; /* index of another event, or TIMELINE_NO_CAUSE */
	char id[20]; /* the same for the same event each time */
};

/* What texts call the resource and the node of an event. */
static inline const char *timeline_event_name(const struct timeline_event *event)
{
	return event->label != NULL ? event->label : event->resource;
}

static inline const char *timeline_event_location(const struct timeline_event *event)
{
	return event->host != NULL ? event->host : event->node;
}

static inline bool timeline_event_stops_cluster(const struct timeline_event *event)
{
	return (event->flags & TIMELINE_ALL_NODES) != 0;
}

/* Whether an operator did it. */
bool timeline_event_is_work(const struct timeline_event *event);

/* Whether two events differ in nothing but their times and sources. */
bool timeline_event_repeats(const struct timeline_event *a, const struct timeline_event *b);

/* Whether the event already gives this clue as a reason. */
bool timeline_event_quotes(const struct timeline_event *event, const struct timeline_clue *clue);

/* A span of time for which there is data of a node. */
struct timeline_cover {
	const char *node; /* NULL: of the cluster as a whole */
	int64_t from_ms;
	int64_t to_ms;
};
