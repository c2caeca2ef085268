/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the time bar of a replay, with its problems and the current position. */

#include "ui/timestrip.h"

#include <sys/param.h>

#include "base/text.h"

#define MARGIN 1
#define GAP    1
#define LEAST  10

int timestrip_width(int columns, const char *begin, const char *end, const char *note)
{
	int width = columns - 2 * MARGIN - 2 * GAP - text_width(begin) - text_width(end);
	int note_width = note == NULL ? 0 : text_width(note) + 2 * GAP;
	if (width - note_width >= LEAST)
		width -= note_width;
	return MAX(1, MIN(width, TIMESTRIP_MAX));
}

/* Each has a shape of its own, so that it is clear without colour, too. */
static const char *timestrip_glyph(enum timestrip_cell cell, bool ascii)
{
	switch (cell) {
	case TIMESTRIP_UNSEEN: return " ";
	case TIMESTRIP_CALM: return ascii ? "-" : "─";
	case TIMESTRIP_UNKNOWN: return mark_glyph(MARK_UNKNOWN, ascii);
	case TIMESTRIP_WARNING: return mark_glyph(MARK_WARNING, ascii);
	case TIMESTRIP_CRITICAL: return mark_glyph(MARK_CRITICAL, ascii);
	}
	return " ";
}

static enum role timestrip_role(enum timestrip_cell cell)
{
	switch (cell) {
	case TIMESTRIP_UNKNOWN: return ROLE_UNKNOWN;
	case TIMESTRIP_WARNING: return ROLE_WARNING;
	case TIMESTRIP_CRITICAL: return ROLE_CRITICAL;
	default: return ROLE_DIM;
	}
}

static int timestrip_begin_width(const struct timestrip_begin *begin)
{
	return text_width(begin->time) + 2 * GAP;
}

/* The column for the time at which trouble began: right after the trouble, so that a person can click on it. -1:
 * there is no room. */
static int timestrip_begin_column(const struct timestrip *timestrip,
				  const struct timestrip_begin *begin)
{
	int x = begin->x;
	while (x < timestrip->width && (timestrip->cells[x] > TIMESTRIP_CALM || x == timestrip->at))
		x++;
	/* The line continues after the time, because the end of the strip is a time, too. */
	for (int i = x; i <= x + timestrip_begin_width(begin); i++) {
		if (i >= timestrip->width || i == timestrip->at ||
		    timestrip->cells[i] > TIMESTRIP_CALM)
			return -1;
	}
	return x;
}

static void timestrip_draw_begin(const struct timestrip *timestrip,
				 const struct timestrip_begin *begin, struct surface *surface,
				 struct rect line)
{
	const int x = timestrip_begin_column(timestrip, begin);
	if (x < 0)
		return;
	surface_fill(surface, (struct rect){ line.x + x, line.y, timestrip_begin_width(begin), 1 },
		     ROLE_DIM);
	surface_text(surface, line, line.x + x + GAP, line.y, -1, ROLE_DIM, begin->time);
}

int timestrip_column(const struct timestrip *timestrip, int x)
{
	const int column = x - MARGIN - text_width(timestrip->begin) - GAP;
	for (size_t i = 0; i < timestrip->begin_count; i++) {
		const struct timestrip_begin *begin = &timestrip->begins[i];
		const int from = timestrip_begin_column(timestrip, begin);
		if (from >= 0 && column >= from && column < from + timestrip_begin_width(begin))
			return begin->x;
	}
	return column < timestrip->width ? column : -1;
}

void timestrip_draw(const struct timestrip *timestrip, struct surface *surface, int y)
{
	struct rect line = { 0, y, surface->width, 1 };
	surface_fill(surface, line, ROLE_DIM);
	if (timestrip->news != NULL) {
		surface_text(surface, line, 1, y, 1, role_of_sign(timestrip->news_mark),
			     mark_glyph(timestrip->news_mark, surface->ascii));
		surface_cut(surface, line, 3, y, surface->width - 4, ROLE_STRONG, timestrip->news);
		return;
	}
	int x = MARGIN;
	x += surface_text(surface, line, x, y, -1, ROLE_DIM, timestrip->begin) + GAP;
	for (int i = 0; i < timestrip->width; i++) {
		enum timestrip_cell cell = (enum timestrip_cell)timestrip->cells[i];
		bool here = i == timestrip->at;
		/* The shown moment has a shape of its own, too. */
		const char *glyph = !here            ? timestrip_glyph(cell, surface->ascii)
				    : surface->ascii ? "|"
						     : "┃";
		surface_text(surface, line, x + i, y, 1, here ? ROLE_PAST : timestrip_role(cell),
			     glyph);
	}
	const struct rect strip = { x, y, timestrip->width, 1 };
	for (size_t i = 0; i < timestrip->begin_count; i++)
		timestrip_draw_begin(timestrip, &timestrip->begins[i], surface, strip);
	x += timestrip->width + GAP;
	x += surface_text(surface, line, x, y, -1, ROLE_DIM, timestrip->end) + 2 * GAP;
	if (timestrip->note != NULL && x + text_width(timestrip->note) <= surface->width)
		surface_text(surface, line, x, y, -1, ROLE_TEXT, timestrip->note);
}
