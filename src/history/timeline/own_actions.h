/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes one event of each action that was done with holter, from the attributes in which it was
 * noted (model/action_note.h), and ties its changes to it. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bytes;
struct network_note;
struct reported;
struct reported_event;
struct timeline_event;
struct vec;

/* Turns a new report of an ATTRIBUTE into that of a note. Both strings are copied. */
void own_actions_report(struct reported *reported, struct reported_event *event, const char *name,
			const char *value);

/* A recording's last document of notes. */
struct recorded_notes {
	const struct network_note *items;
	size_t count;
	int64_t at_ms; /* 0: there was none */
};

/* Reports what is new in the next such document. */
void own_actions_read(struct reported *reported, struct recorded_notes *last,
		      const struct bytes *text, int64_t at_ms, uint32_t source);

/* Whether an attribute that a starting node has learned at this time is worth a report: the
 * beginning of an action at that moment, or an outcome, which has no time. */
bool own_actions_is_new(struct reported *reported, const char *name, const char *value,
			int64_t at_ms);

/* Removes these reports, and those of an audit log about the same actions. Appends the actions to
 * `events` (struct timeline_event). */
void own_actions_take(struct reported *reported, struct vec *events);

/* Makes each action the cause and author of what its note names. The events are sorted by time. */
void own_actions_link(struct reported *reported, struct timeline_event *events, size_t count);
