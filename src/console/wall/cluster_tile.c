/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/cluster_tile.h"

#include <stdio.h>

#include "base/arena.h"
#include "base/text.h"
#include "console/wall/impact_letters.h"
#include "report/tables/cell.h"
#include "ui/bigtext.h"
#include "ui/page.h"

#define MARGIN     1 /* line above the letters, which would merge with the page */
#define NEXT_WIDTH 6

/* One or two rows of block letters. */
struct rows {
	struct bigtext items[2];
	size_t count;
};

/* False: the texts do not fit into so many lines. `second` may be NULL. */
static bool cluster_tile_fit(struct rows *rows, const char *first, const char *second, int width,
			     int lines, bool ascii)
{
	rows->count = second == NULL ? 1 : 2;
	return bigtext_squeeze(&rows->items[0], first, width, lines / (int)rows->count, ascii) &&
	       (second == NULL ||
		bigtext_squeeze(&rows->items[1], second, width, rows->items[0].height, ascii));
}

/* The name never stands alone: without room for both, the problem gets the letters. `named`: "hamburg: NODE LOST". */
static bool cluster_tile_choose(struct rows *rows, const struct tile *tile, const char *named,
				struct rect rect, bool ascii, struct arena *arena)
{
	const int lines = rect.height - MARGIN - 1;
	struct impact_letters letters = { .brief = NULL };
	if (tile->impact != NULL)
		letters = impact_letters_choose(tile->impact, arena);
	const char *const users[] = { letters.wide, letters.brief };
	/* The row on people must leave room for the next step. */
	for (size_t i = 0; i < ARRAY_SIZE(users); i++) {
		if (users[i] != NULL &&
		    cluster_tile_fit(rows, named, users[i], rect.width, lines - 1, ascii))
			return true;
	}
	return cluster_tile_fit(rows, named, NULL, rect.width, lines, ascii) ||
	       cluster_tile_fit(rows, tile->name, tile->brief, rect.width, lines, ascii) ||
	       cluster_tile_fit(rows, tile->brief, NULL, rect.width, lines, ascii);
}

static void cluster_tile_write_step(const struct tile *tile, enum role role, struct page *page)
{
	page_pair(page, role, 0, tile->step, tile->next_is_command ? ROLE_COMMAND : role,
		  NEXT_WIDTH, tile->next);
	if (tile->next_note != NULL)
		page_tail(page, role, tile->next_note);
}

/* The whole sentence if it leaves room for the next step, else the short one. */
static void cluster_tile_write(const struct tile *tile, enum role role, struct rect rect,
			       struct page *page)
{
	const char *const texts[] = { tile->text, text_or(tile->thought, tile->text) };
	/* A command that is cut cannot be typed: it stands whole, or not at all. */
	page_begin(page, rect.width);
	if (tile->next != NULL)
		cluster_tile_write_step(tile, role, page);
	const size_t lines =
		(size_t)rect.height - (page->count < (size_t)rect.height ? page->count : 0);
	for (size_t i = 0; i < ARRAY_SIZE(texts) && (i == 0 || page->count > lines); i++) {
		page_begin(page, rect.width);
		page_addf(page, role, 0, "%s  %s", tile->name, texts[i]);
	}
	page_limit(page, lines);
	if (lines < (size_t)rect.height)
		cluster_tile_write_step(tile, role, page);
}

static bool cluster_tile_draw_with(const struct tile *tile, struct surface *surface,
				   struct rect rect, enum role role, struct arena *arena)
{
	struct rows rows;
	struct page page = { 0 };
	char named[SCRATCH_SIZE];
	snprintf(named, sizeof(named), "%s: %s", tile->name, tile->brief);
	if (!cluster_tile_choose(&rows, tile, named, rect, surface->ascii, arena))
		return false;
	int y = rect.y + MARGIN;
	for (size_t i = 0; i < rows.count; i++) {
		/* A gap, if it leaves two lines of text. */
		y += i > 0 && rect.y + rect.height - y > rows.items[i].height + 2;
		bigtext_draw(&rows.items[i], surface, rect, rect.x, y, role);
		y += rows.items[i].height;
	}
	const struct rect below = { rect.x, y, rect.width, rect.y + rect.height - y };
	cluster_tile_write(tile, role, below, &page);
	page_draw(&page, surface, below);
	page_done(&page);
	return true;
}

bool cluster_tile_draw(const struct tile *tile, struct surface *surface, struct rect rect,
		       enum role role)
{
	struct arena *arena = arena_new();
	const bool fits = cluster_tile_draw_with(tile, surface, rect, role, arena);
	arena_free(arena);
	return fits;
}
