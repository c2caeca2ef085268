/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The time line of a cluster: its events, from operations, scheduler inputs, the fencing history, logs and recordings. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "history/clocks/time_zones.h"
#include "history/timeline/event.h"

struct saved_history;
struct past_requests;
struct reported;
struct state_watcher;
struct timeline_maker;

struct timeline {
	const struct timeline_event *events; /* by time */
	size_t count;
	const struct timeline_event *earlier; /* before the span, by time; without ids and causes */
	size_t earlier_count;
	const struct timeline_clue *clues; /* by time */
	size_t clue_count;
	const char *const *sources; /* names of documents: event.source is an index */
	bool has_removals; /* a scheduler input lacks a node or resource of the one before */
	bool partial; /* there are no logs of some nodes */
	const struct timeline_cover *covers;
	size_t cover_count;
	const char *const *notes; /* what could not be read, in sentences */
	size_t note_count;
	size_t late_note_count; /* as in struct saved_history */
	const char *const *corrections; /* of clocks that were wrong, in sentences */
	size_t correction_count;
	struct assumed_zone assumed;
};

struct timeline_span {
	int64_t since_ms; /* CLOCK_UNKNOWN: no limit */
	int64_t until_ms; /* CLOCK_UNKNOWN: no limit */
};

/* The index of the first event from a time on. */
size_t timeline_first_since(const struct timeline *t, int64_t at_ms);

/* The end of the covered time; `now_ms` if nothing is covered. */
int64_t timeline_end_ms(const struct timeline *timeline, int64_t now_ms);

/* Makes the time line of a span from all that is kept. `zone` is the cluster's, or NULL. Never NULL. */
struct timeline *timeline_make(const struct saved_history *saved, const struct timeline_span *span,
			       const struct zone *zone,
			       const struct state_watcher *watcher); /* or NULL */

/* Counters are read from this long before a span, so that what began earlier is known as a whole. */
#define TIMELINE_COUNTERS_MS CLOCK_HOUR_MS

/* Takes the place of a recording's states. */
struct timeline_index {
	/* Adds what they report from a time on, and sentences about the unreadable ones. */
	void (*read)(const void *user, int64_t since_ms, struct reported *reported,
		     struct vec *notes);
	const void *user;
	const struct past_requests *requests;
};

struct timeline *timeline_make_indexed(const struct saved_history *saved,
				       const struct timeline_span *span, const struct zone *zone,
				       const struct timeline_index *index);

/* Adds events of a kind that is concluded from the others; their texts are copied. Their causes must be events of the timeline. The
 * indexes of these change. */
void timeline_insert(struct timeline *timeline, struct timeline_event *added, size_t count);

/* `cause` must not be an effect of the event. */
void timeline_set_cause(struct timeline *timeline, size_t event, size_t cause);

void timeline_free(struct timeline *timeline); /* or NULL */

/* Reads a recording's states step by step, for its index. The arguments are borrowed. */
struct timeline_maker *timeline_maker_new(const struct saved_history *saved, int64_t since_ms,
					  const struct state_watcher *watcher);
void timeline_maker_free(struct timeline_maker *maker); /* or NULL */

/* Reads the states before `to_ms`. Returns sentences about the unreadable ones. */
const struct vec *timeline_maker_read(struct timeline_maker *maker, int64_t to_ms);

struct reported *timeline_maker_reported(struct timeline_maker *maker);
