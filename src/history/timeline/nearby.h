/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the lines of several logs around a moment, by time. Marks those of agents, and leaves out Pacemaker's repetitions
 * and plans. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "history/timeline/log_line.h"

struct arena;
struct catalogue;

struct nearby_line {
	int64_t at_ms;
	struct slice node;
	struct slice program;
	struct slice text;
	enum log_level level;
	const char *means; /* its meaning, unless the line before has the same; or NULL */
	bool agent; /* it has an agent's own words */
	size_t order; /* of adding: times may be the same */
};

/* Zero-initialise all but the first four. */
struct nearby {
	struct arena *arena; /* for copies of the lines */
	int64_t from_ms;
	int64_t to_ms;
	int64_t offset_ms; /* of the zone of lines without one */
	struct vec lines; /* struct nearby_line */
	size_t left_out; /* number of lines of this time that are noise */
};

/* Adds a line of a log if it is of that time. */
void nearby_add(struct nearby *nearby, const char *line);

void nearby_sort(struct nearby *nearby);

/* Adds the meanings of the lines, which must be sorted. */
void nearby_explain(struct nearby *nearby, const struct catalogue *catalogue);

void nearby_done(struct nearby *nearby);
