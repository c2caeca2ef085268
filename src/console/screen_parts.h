/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The parts of screen.c that are in files of their own. */

#pragma once

#include <stdbool.h>

#include "model/world.h"
#include "ui/binding.h"

struct arena;
struct view;
struct chrome;
struct key;
struct screen;

/* copy.c: requests to copy the next command for the selected entity's problem, or all that is known
 * about the problem. Reports what is copied, or that there is nothing. */
void copy_screen(struct screen *screen, const struct world *world, bool command);

/* find.c: asks for a filter of the table, or a word to search the text for. Returns false if there is neither. */
bool screen_find(struct screen *screen);

/* Whether a filter, marks or a search are active. screen_unfilter() removes one of these, and returns false if there is none. */
bool screen_is_filtered(const struct screen *screen);
bool screen_unfilter(struct screen *screen);

/* Where Esc leads from a moment of the past, for the key line: "now", or "newest" in a recording; NULL: nowhere. */
const char *moment_way_back(const struct world *world);

/* Goes there; false: there is no way. */
bool moment_go_back(struct screen *screen, const struct world *world);

/* Shows the cluster as it was at this time (CLOCK_UNKNOWN: at the end of its history), from the live
 * console or from another moment. Call it while a key is handled. */
void moment_replay(struct screen *screen, int64_t at_ms);

/* moment.c: requests another moment of the past, or asks the user for a time. Returns false if the key means nothing. */
bool moment_key(struct screen *screen, const struct world *world, enum binding binding);

/* Goes to the moment that was clicked on the time line. Returns false if the click is elsewhere. */
bool moment_click(struct screen *screen, const struct world *world, const struct key *click);

/* Fills in the past and its current moment; texts live in the arena. `width` is that of the screen. */
void moment_frame(const struct world *world, int width, struct arena *arena, struct chrome *chrome);

/* screen_frame.c: fills the parts of `chrome` that come from the world. Texts live in the arena. `width` is that of the screen; `of_all`:
 * the view shows all clusters. */
void screen_frame(const struct world *world, const struct view *view, struct arena *arena,
		  int width, struct chrome *chrome);
