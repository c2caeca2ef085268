/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A grid of cells that views draw into: characters with roles, no terminal. Drawing outside is cut;
 * text is cleaned on entry as text_clean() does it (control characters and invalid UTF-8 become U+FFFD),
 * and on an ASCII surface what is not ASCII becomes its ASCII form or "?"; half of a wide character is never
 * left alone. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "ui/role.h"

/* Of terminal cells. */
struct rect {
	int x;
	int y;
	int width;
	int height;
};

static inline bool rect_has(struct rect rect, int x, int y)
{
	return x >= rect.x && x < rect.x + rect.width && y >= rect.y && y < rect.y + rect.height;
}

/* What two rectangles share; width and height are 0 where they share nothing. */
struct rect rect_cut(struct rect a, struct rect b);

/* A letter and up to two combining marks; the right half of a wide character has code 0. */
#define CELL_MARKS 2

struct cell {
	uint32_t code;
	uint32_t marks[CELL_MARKS];
	uint8_t role;
	uint8_t look; /* of enum cell_look: beside its role, so that what is broken looks broken there, too */
};

enum cell_look {
	CELL_SELECTED = 1 << 0, /* on the ground of ROLE_SELECTED */
	CELL_CHANGED = 1 << 1, /* with the attributes of ROLE_CHANGED */
	CELL_LOOKS = 1 << 2,
};

struct surface {
	int width;
	int height;
	bool calm; /* no key was pressed yet: a selected row has its mark, and no ground of its own */
	bool ascii; /* no characters above 0x7E are wanted */
	struct cell *cells;
};

/* Blanks of ROLE_TEXT. */
void surface_init(struct surface *surface, int width, int height, bool ascii);
void surface_resize(struct surface *surface, int width, int height);
void surface_done(struct surface *surface);
void surface_clear(struct surface *surface);

/* The whole surface. */
struct rect surface_rect(const struct surface *surface);

/* Writes UTF-8 at (x, y) inside `clip`, at most `width` columns (-1: to the clip's edge), and returns
 * the columns that it advanced, whether they could be seen or not. Longer text is cut; see
 * surface_fit(). */
int surface_text(struct surface *surface, struct rect clip, int x, int y, int width, enum role role,
		 const char *utf8);
int surface_printf(struct surface *surface, struct rect clip, int x, int y, enum role role,
		   const char *fmt, ...) PRINTF_LIKE(6, 7);

/* As surface_text(), but text that is longer than `width` loses its middle (text_shorten()); the second
 * puts shorter text at the right edge. They return the columns that the text takes. */
int surface_fit(struct surface *surface, struct rect clip, int x, int y, int width, enum role role,
		const char *utf8);
int surface_fit_right(struct surface *surface, struct rect clip, int x, int y, int width,
		      enum role role, const char *utf8);

/* As surface_fit(), for words with blanks between them (text_shorten_words()). */
int surface_fit_words(struct surface *surface, struct rect clip, int x, int y, int width,
		      enum role role, const char *utf8);

/* As surface_text(), but text that is longer than `width` ends in "…": for sentences, which are read from
 * their beginning. */
int surface_cut(struct surface *surface, struct rect clip, int x, int y, int width, enum role role,
		const char *utf8);

/* The sign of a row or a line; what is well has none. `late`: what it says is old. */
void surface_sign(struct surface *surface, struct rect clip, int x, int y, enum mark mark,
		  bool late);

/* Fills a rectangle with blanks of a role. */
void surface_fill(struct surface *surface, struct rect rect, enum role role);

/* Gives cells that are there another role. */
void surface_paint(struct surface *surface, struct rect rect, enum role role);

/* The same of what has a certain role. */
void surface_repaint(struct surface *surface, struct rect rect, enum role from, enum role to);

/* Gives cells that are there this look besides their roles. */
void surface_look(struct surface *surface, struct rect rect, enum cell_look look);

/* Puts a ">" into the column before the row in this rectangle, if that is blank. */
void surface_point_at(struct surface *surface, struct rect rect);

/* Shows that the row is the selected one: by a bar, and by the ">", which is found without colours, too. */
void surface_select(struct surface *surface, struct rect rect);

/* Gives cells that are there the look of old data (role_faded()). */
void surface_fade(struct surface *surface, struct rect rect);

/* Gives cells that are there the look of what is not at hand now: all are dim, and none is selected. */
void surface_shade(struct surface *surface, struct rect rect);

/* Lines, in box drawing or ASCII. */
void surface_hline(struct surface *surface, struct rect clip, int x, int y, int width,
		   enum role role);
void surface_vline(struct surface *surface, struct rect clip, int x, int y, int height,
		   enum role role);

#define BOX_FRAME_WIDTH  4 /* a line and a blank on each side */
#define BOX_FRAME_HEIGHT 2

/* Draws an empty box with a title in the middle of `area`, as large as its content needs and the area
 * allows. Returns what is left inside it for the content. */
struct rect surface_box(struct surface *surface, struct rect area, int content_width,
			int content_height, const char *title);
