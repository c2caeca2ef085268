/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sums up an event and its effects in one sentence: "node2 was lost; fenced after 4 s; 9 resources moved". Pure. */

#pragma once

#include <stddef.h>

#include "base/clock.h"
#include "base/vec.h"

struct timeline;

/* A duration for people: in seconds, and at least one. */
#define EVENT_GROUP_SECONDS(ms) CLOCK_DURATION((ms) < 1000 ? 1000 : (ms) / 1000 * 1000)

/* Groups events by their first cause. All arrays have an entry for each event. */
struct event_groups {
	/* The event's first cause, or itself if it has no cause. Events without a common cause that belong together (several nodes that
	 * join, a host whose servers are all down) have the first of them as their root. */
	size_t *roots;
	size_t *first; /* of a root: its earliest other event, or TIMELINE_NO_CAUSE */
	size_t *next; /* the next event of the same group, or TIMELINE_NO_CAUSE */
};

struct event_groups event_groups_make(const struct timeline *timeline);
void event_groups_done(struct event_groups *groups);

/* An event below its root, as listed for people. */
struct event_group_line {
	size_t at;
	size_t times; /* how many equal events of a loop this line stands for */
};

/* Lists the effects of a root in order: struct event_group_line. The caller has vec_done(). */
struct vec event_group_lines(const struct timeline *timeline, const struct event_groups *groups,
			     size_t root);

/* Writes the sentence of a root. Returns `out`. */
char *event_group_text(const struct timeline *timeline, const struct event_groups *groups,
		       size_t root, char *out, size_t size);

enum event_group_part {
	EVENT_GROUP_WHOLE = 0,
	EVENT_GROUP_ROOT, /* what happened first */
	EVENT_GROUP_HEADLINE, /* the same without the `explanation` of its event */
	EVENT_GROUP_CAUSE, /* the root without how long its servers were down, to follow an outage */
	EVENT_GROUP_ABSENCE, /* "back after 20s" if the root is a node's clean stop; else "" */
	EVENT_GROUP_ESCALATION, /* the effects that are failed stops and fencing; "" if there are none */
	EVENT_GROUP_EFFECTS, /* these name each resource, so that they can stand alone; "" if there are none */
};

/* Writes a part of that sentence. Returns `out`. */
char *event_group_part(const struct timeline *timeline, const struct event_groups *groups,
		       size_t root, enum event_group_part part, char *out, size_t size);
