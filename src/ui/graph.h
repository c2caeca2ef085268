/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws numbers: the last readings of one as a graph of several lines or as a strip of one, the newest at the right, and a part
 * of a limit as a bar. */

#pragma once

#include <stdbool.h>

#include "model/series.h"
#include "ui/surface.h"

/* Whether the values differ by at most a tenth: a text is then better than a graph. SERIES_GAP: no value. */
bool graph_is_calm(const int32_t *values, size_t count);

/* Draws values over the whole width. If there are more values than columns, each column has the highest of its values. */
void graph_draw_values(struct surface *surface, struct rect rect, const int32_t *values,
		       size_t count);

/* Draws one cell of a line, from 1 to 8 eighths high. Level 0 is a faint baseline. */
void graph_draw_level(struct surface *surface, struct rect line, int x, int level, enum role role);

/* A bar of `width` cells: a warning from 80 % on, and critical when the limit is reached. More than nothing fills at least one. */
void graph_draw_bar(struct surface *surface, struct rect clip, int x, int y, int width,
		    int64_t part, int64_t whole);

/* For `most`: one scale for all strips, on which each column of more is four times as much, in a quiet colour. */
#define STRIP_LOG INT64_MAX

/* Draws `width` cells, a column for each reading: "▁▂▅█▃". `most` is the value of a full column; below 1 it is the
 * highest reading. Missing readings are gaps, and a value above 0 is never drawn as nothing. `series` may be NULL. */
void graph_draw_strip(struct surface *surface, struct rect clip, int x, int y, int width,
		      const struct series *series, int64_t most);
