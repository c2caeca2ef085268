/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The answer of `holter events` to a holter that starts it with EVENTS_WIRE_VARIABLE in its environment. This is no interface for users.
 *
 * The answer is the table of `holter events --format=csv` with more rows. Below a failure that is critical on screens, as its problem is:
 *
 *   kind EVENTS_WIRE_GRAVE     has no other cells
 *
 * Below a failed stop, which gets its node fenced:
 *
 *   kind EVENTS_WIRE_FATAL     has no other cells
 *
 * Below the main event of an incident,
 *
 *   kind EVENTS_WIRE_HEADLINE  `text` is what happened, `reason` why, and `time` when it began
 *   kind EVENTS_WIRE_ENDED     if it has ended; `text` is how long it lasted, in milliseconds
 *   kind EVENTS_WIRE_OUTAGE    one for each item of the list of outages, which is `text`
 *
 * Below a change of the configuration, for each setting (diagnosis/changes/old_values.h):
 *
 *   kind EVENTS_WIRE_SETTING   `changed` is its kind, `resource` its owner, `id` its part, `subject` its name and `source` the author; `text`
 *                              is its value, and `reason` the one before: each after ":", or empty if it is not set
 *
 * Below the events, for each source:
 *
 *   kind EVENTS_WIRE_COVERED   the source covers the events since `time`; `text` is its name
 *   kind EVENTS_WIRE_MISSING   the source could not be read; `text` says which one and why
 *   kind EVENTS_WIRE_LATE      a log was read, but does not reach back far enough; `text` says which
 *
 * Texts are only shown, never parsed. */

#pragma once

#define EVENTS_WIRE_VARIABLE "HOLTER_EVENTS_WIRE"
#define EVENTS_WIRE_GRAVE    "grave"
#define EVENTS_WIRE_FATAL    "fatal"
#define EVENTS_WIRE_ENDED    "ended"
#define EVENTS_WIRE_HEADLINE "headline"
#define EVENTS_WIRE_OUTAGE   "outage"
#define EVENTS_WIRE_SETTING  "setting"
#define EVENTS_WIRE_COVERED  "covered"
#define EVENTS_WIRE_MISSING  "missing"
#define EVENTS_WIRE_LATE     "late"

/* X(enumerator, name, title, is a number): the columns of the table, in this order. Programs of users read them by their names. New
 * columns are added at the end. */
#define EVENTS_WIRE_COLUMNS(X) \
	X(EVENTS_WIRE_TIME, "time", "Time", false) \
	X(EVENTS_WIRE_KIND, "kind", "Kind", false) \
	X(EVENTS_WIRE_SEVERITY, "severity", "Severity", false) \
	X(EVENTS_WIRE_NODE, "node", "Node", false) \
	X(EVENTS_WIRE_RESOURCE, "resource", "Resource", false) \
	X(EVENTS_WIRE_SUBJECT, "subject", "Subject", false) \
	X(EVENTS_WIRE_TEXT, "text", "What", false) \
	X(EVENTS_WIRE_SOURCE, "source", "Source", false) \
	X(EVENTS_WIRE_ID, "id", "Id", false) \
	X(EVENTS_WIRE_CAUSE, "cause", "Cause", false) \
	X(EVENTS_WIRE_WITHIN_MS, "within_ms", "Within ms", true) \
	X(EVENTS_WIRE_STORY, "story", "Story", false) \
	X(EVENTS_WIRE_TOLD, "told", "Summary", false) \
	X(EVENTS_WIRE_CHANGED, "changed", "Changed", false) \
	X(EVENTS_WIRE_INCIDENT, "incident", "Incident", false) \
	X(EVENTS_WIRE_INCIDENT_TOLD, "incident_told", "Incident summary", false) \
	X(EVENTS_WIRE_REASON, "reason", "Reason", false)

#define X(column, ...) column,
enum events_wire_column { EVENTS_WIRE_COLUMNS(X) EVENTS_WIRE_COUNT };
#undef X
