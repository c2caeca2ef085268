/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws graphs, sparklines and bars with text characters. */

#include "ui/graph.h"

#include <sys/param.h>

#define LEVELS 8 /* of a cell */

static const char *const signs[LEVELS + 1] = { "▁", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█" };

/* The scale begins at zero, since a filled area is read as an amount. Zero has a line, too. */
static void graph_draw_value(struct surface *surface, struct rect column, int32_t value,
			     int32_t most)
{
	int64_t above = (int64_t)value * (column.height * LEVELS - 1) / MAX(most, 1);
	if (value == SERIES_GAP)
		return;
	int levels = 1 + (int)above;
	for (int y = column.y + column.height - 1; levels > 0; y--, levels -= LEVELS) {
		for (int i = 0; i < column.width; i++)
			surface_text(surface, column, column.x + i, y, 1, ROLE_BAR,
				     signs[MIN(levels, LEVELS)]);
	}
}

static void graph_find_range(const int32_t *values, size_t count, int32_t *least, int32_t *most)
{
	*least = *most = SERIES_GAP;
	for (size_t i = 0; i < count; i++) {
		if (values[i] == SERIES_GAP)
			continue;
		*most = MAX(*most, values[i]);
		*least = *least == SERIES_GAP || values[i] < *least ? values[i] : *least;
	}
}

bool graph_is_calm(const int32_t *values, size_t count)
{
	int32_t least;
	int32_t most;
	graph_find_range(values, count, &least, &most);
	return most - least <= most / 10;
}

void graph_draw_values(struct surface *surface, struct rect rect, const int32_t *values,
		       size_t count)
{
	int32_t least;
	int32_t most;
	graph_find_range(values, count, &least, &most);
	for (int x = 0; x < rect.width; x++) {
		size_t from = (size_t)x * count / (size_t)rect.width;
		size_t to = (size_t)(x + 1) * count / (size_t)rect.width;
		int32_t lowest;
		int32_t highest;
		graph_find_range(values + from, to > from ? to - from : 1, &lowest, &highest);
		graph_draw_value(surface, (struct rect){ rect.x + x, rect.y, 1, rect.height },
				 highest, most);
	}
}

#define BAR_NEAR 80 /* percent */

void graph_draw_bar(struct surface *surface, struct rect clip, int x, int y, int width,
		    int64_t part, int64_t whole)
{
	int filled = 0;
	if (part >= whole)
		filled = width;
	else if (part > 0)
		filled = (int)((double)width * (double)part / (double)whole);
	if (filled == 0 && part > 0)
		filled = 1;
	enum role role = part >= whole                                    ? ROLE_CRITICAL_TEXT
			 : (double)part * 100 >= (double)whole * BAR_NEAR ? ROLE_WARNING
									  : ROLE_BAR;
	for (int i = 0; i < width; i++)
		surface_text(surface, clip, x + i, y, 1, i < filled ? role : ROLE_BAR_EMPTY,
			     i < filled ? "█" : "░");
}

/* A logarithmic scale: each level is four times the one before, from 1 up to 16384. */
static int graph_log_level(int64_t value)
{
	int level = 0;
	for (; value > 0 && level < LEVELS; value /= 4)
		level++;
	return level;
}

/* A linear scale from 0 to LEVELS. Any value above 0 has at least level 1. */
static int graph_linear_level(int64_t value, int64_t most)
{
	if (value <= 0)
		return 0;
	if (value >= most)
		return LEVELS;
	int level = (int)((double)value * LEVELS / (double)most + 0.5);
	return MAX(level, 1);
}

void graph_draw_level(struct surface *surface, struct rect line, int x, int level, enum role role)
{
	surface_text(surface, line, x, line.y, 1, level == 0 ? ROLE_BAR_EMPTY : role, signs[level]);
}

void graph_draw_strip(struct surface *surface, struct rect clip, int x, int y, int width,
		      const struct series *series, int64_t most)
{
	size_t count = series == NULL ? 0 : series->count;
	bool log = most == STRIP_LOG;
	if (most < 1 && series != NULL)
		most = series_most(series);
	most = MAX(most, 1);
	for (int i = 0; i < width; i++) {
		size_t back = (size_t)(width - i);
		int32_t value = back <= count ? series_at(series, count - back) : SERIES_GAP;
		if (value == SERIES_GAP) {
			surface_text(surface, clip, x + i, y, 1, ROLE_BAR_EMPTY,
				     back <= count ? "·" : " ");
			continue;
		}
		int level = log ? graph_log_level(value) : graph_linear_level(value, most);
		graph_draw_level(surface, rect_cut(clip, (struct rect){ x, y, width, 1 }), x + i,
				 level, log ? ROLE_DIM : ROLE_BAR);
	}
}
