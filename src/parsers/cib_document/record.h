/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The history of resources (<lrm_resource>) and of their operations (<lrm_rsc_op>) on a node, as far as a status depends on it: as numbers
 * if possible. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/intern.h"
#include "base/xml/reader.h"

struct arena;
struct element;

/* A number that is missing in the document. */
#define STATUS_ABSENT INT32_MIN

/* The run of the scheduler that an operation was part of. */
struct status_transition {
	const char *uuid; /* of the scheduler that counts, or NULL */
	int32_t number;
	int32_t expected; /* the expected result, or -1 */
};

/* <lrm_rsc_op>. Strings are NULL where it has none. */
struct status_operation {
	const char *id;
	const char *key; /* "vip_monitor_10000"; missing in old ones */
	const char *task; /* "monitor"; never NULL */
	const char *reason; /* why it failed, for people */
	const char *node; /* on_node */
	const char *source; /* of a migration */
	const char *target;
	struct status_transition transition;
	int64_t changed_s; /* when its result last changed, or STATUS_ABSENT */
	int32_t interval_ms;
	int32_t call; /* -1: not finished, or missing */
	int32_t rc; /* or STATUS_ABSENT */
	int32_t status; /* -1: running; or STATUS_ABSENT */
	int32_t exec_ms; /* -1: missing */
	int32_t queue_ms;
	bool is_monitor;
	bool is_old; /* from a Pacemaker that does not store the expected result */
};

static inline bool record_is_probe(const struct status_operation *o)
{
	return o->is_monitor && o->interval_ms == 0;
}

/* <lrm_resource>: the history of a resource on a node. */
struct status_entry {
	const char *id; /* never NULL */
	const char *class;
	const char *provider;
	const char *type;
	const char *container;
	const char *privates; /* parameters that the agent declares private, each between blanks */
	int64_t locked_s; /* shutdown-lock; 0: none */
	struct status_operation *operations;
	size_t count;
};

/* <node_state> */
struct status_node_state {
	const char *id; /* never NULL */
	const char *name; /* since Pacemaker 2.1.7 it may be missing */
	int64_t corosync_s; /* in_ccm: since when corosync runs there; see record_presence() */
	int64_t pacemaker_s; /* crmd: the same for Pacemaker */
	const char *join;
	const char *expected;
	const char *origin; /* crm-debug-origin: which part of Pacemaker wrote it */
	int64_t fenced_s; /* node_fenced; 0: not fenced */
	const struct element *attributes; /* <transient_attributes>, or NULL */
	struct status_entry *entries;
	size_t count;
};

struct record_source {
	const struct xml_attributes *attributes; /* of the present element */
	struct intern *intern;
	/* For strings that no other element has. NULL: all are shared, and each operation keeps its id. */
	struct arena *arena;
};

/* The value of an attribute, one copy for all elements that have it; or NULL. */
static inline const char *record_shared(const struct record_source *source, int word)
{
	struct slice value = xml_attribute(source->attributes, word);
	return value.s == NULL ? NULL : intern_bytes(source->intern, value.s, value.len);
}

/* The same for a text that people read, without secrets. */
const char *record_plain(const struct record_source *source, int word);

/* The number in an attribute; `other` if there is none. */
int64_t record_number(const struct record_source *source, int word, int64_t other);

/* Since when something is present: 0: it is not; STATUS_SINCE_UNKNOWN: it is (Pacemaker before 2.1.7 stores no time); -1: missing. */
#define STATUS_SINCE_UNKNOWN 1
int64_t record_presence(const struct record_source *source, int word);

/* Sets the task, its time and its result. False if the element has no task. */
bool record_result(const struct record_source *source, struct status_operation *o);

/* Sets the rest of an operation. */
void record_details(const struct record_source *source, struct status_operation *o);

static inline bool record_operation(const struct record_source *source, struct status_operation *o)
{
	if (!record_result(source, o))
		return false;
	record_details(source, o);
	return true;
}

/* Sets everything but the operations. */
void record_entry(const struct record_source *source, struct status_entry *entry);
