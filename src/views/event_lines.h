/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What has changed, a line each with its age, newest first, in a pane of other views. */

#pragma once

#include <stdint.h>

#include "diagnosis/changes/events.h"
#include "model/world.h"
#include "ui/surface.h"

/* Which events a pane has. */
struct event_lines {
	const char *title;
	uint32_t kinds; /* a bit for each enum event_kind */
	int64_t newer_than_ms; /* an age */
	enum severity least;
	int more_lines; /* that an event may take besides its first; 0: it is cut */
	bool is_ranked; /* outages stand first, then other critical events */
	const char *step; /* what to do next, below the outages or the last event; or NULL */
	const char *step_note; /* behind a step; or "" */
};

#define EVENT_KIND(kind)    (UINT32_C(1) << (kind))
#define EVENT_KINDS_ALL     (~UINT32_C(0))
#define EVENT_LINES_ANY_AGE INT64_MAX

/* Lines that the pane wants, 0 where there is nothing to show: its title and a few of the newest. */
int event_lines_height(const struct event_lines *lines, const struct world_cluster *wc,
		       int64_t now_ms);

/* Draws what went wrong before a moment at which all is well: that is what somebody looks for in a
 * replay. Returns the lines that it took of the rectangle. */
int event_lines_before(const struct world_cluster *wc, const struct world *world,
		       struct surface *surface, struct rect rect);

/* Draws as many as have room. Nothing where there is none, or nothing to show. Returns the lines that it took. */
int event_lines_draw(const struct event_lines *lines, const struct world_cluster *wc,
		     int64_t now_ms, struct surface *surface, struct rect rect);
