/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/tiles.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "console/wall/state.h"
#include "diagnosis/wording/sentence.h"
#include "model/problem.h"
#include "ui/bigtext.h"
#include "ui/page.h"
#include "ui/spacing.h"

#define MAX_WIDTH  100
#define MAX_HEIGHT 18
#define BOX_HEIGHT 3
#define TEXT_LEAST 4 /* columns in which a text says something */
#define WORD_WIDTH 10 /* of "CRITICAL" and its kin */
#define FLAT       5 /* a tile of one line is worth as many columns */

/* What a tile has in block letters. A name never has them without its state. */
enum letters {
	LETTERS_STACKED = 0, /* the name, and below it the state */
	LETTERS_BESIDE, /* both in one line */
	LETTERS_STATE, /* the state, below a plain name */
	LETTERS_COUNT
};

struct grid {
	int columns;
	int rows;
	int width; /* of a tile */
	int height;
	int gap; /* lines between tiles */
	int name; /* columns of the names where the text stands beside them, else 0 */
	int big; /* lines of one row of block letters; 0: all is plain */
	int most; /* lines that were offered to such a row */
	enum letters letters;
};

static int most_columns(const struct tile_list *list, int width)
{
	int columns = (width + SPACE_TILES) / (list->width + SPACE_TILES);
	return columns > 0 ? columns : 1;
}

static int rows_for(size_t count, int columns)
{
	return (int)((count + (size_t)columns - 1) / (size_t)columns);
}

/* A grid of so many columns; height 0 where its rows do not fit. */
static struct grid grid_of(const struct tile_list *list, int columns, int width, int height)
{
	struct grid grid = { .columns = columns, .rows = rows_for(list->count, columns) };
	grid.width = (width + SPACE_TILES) / columns - SPACE_TILES;
	grid.height = height / grid.rows;
	if (grid.height > BOX_HEIGHT) {
		grid.gap = 1;
		grid.height = (height + 1) / grid.rows - 1;
	}
	if (grid.width > MAX_WIDTH && list->width < TILE_TOLD)
		grid.width = MAX_WIDTH;
	grid.height = MIN(grid.height, MAX_HEIGHT);
	return grid;
}

/* How well a tile can be read. */
static int worth(const struct grid *grid)
{
	int tall = FLAT * grid->height;
	return grid->width < tall ? grid->width : tall;
}

/* The grid with the tiles that can be read best. Where not all find a place, that with the most places. */
static struct grid best_grid(const struct tile_list *list, int width, int height)
{
	struct grid best = { 0 };
	int most = most_columns(list, width);
	for (int columns = 1; columns <= most; columns++) {
		struct grid grid = grid_of(list, columns, width, height);
		if (grid.height > 0 && (best.height == 0 || worth(&grid) > worth(&best)))
			best = grid;
	}
	if (best.height > 0)
		return best;
	return (struct grid){ .columns = most,
			      .rows = height,
			      .width = (width + SPACE_TILES) / most - SPACE_TILES,
			      .height = height > 0 ? 1 : 0 };
}

int tiles_height(const struct tile_list *list, int width)
{
	return list->count == 0 ? 0 : rows_for(list->count, most_columns(list, width));
}

bool tiles_fit(const struct tile_list *list, int width, int height)
{
	return tiles_height(list, width) <= height;
}

/* Only what is critical is filled: many warnings would outshine it. What is well is plain. */
static enum role tile_role(enum mark mark)
{
	return mark == MARK_CRITICAL ? ROLE_BANNER_CRITICAL
	       : mark == MARK_OK     ? ROLE_TEXT
				     : role_of_sign(mark);
}

/* What more there is to say in so many columns; "" rather than part of a sentence. */
static const char *text_within(const struct tile *tile, int columns)
{
	const char *const forms[] = { tile->text, tile->thought, tile->short_title };
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		if (forms[i] != NULL && text_width(forms[i]) <= columns)
			return forms[i];
	}
	return "";
}

/* A tile of one line, or the first of a tile: name, state, and where it is wide the text. */
static void draw_line(const struct tile *tile, int name_width, struct surface *surface,
		      struct rect rect, enum role role)
{
	int name = text_width(tile->name);
	int room = rect.width - 1;
	bool brief = tile->short_title != NULL && name + text_width(tile->word) > room &&
		     text_width(tile->short_title) < text_width(tile->word);
	const char *state = brief ? tile->short_title : tile->word;
	int word = text_width(state);
	if (name < name_width)
		name = name_width;
	if (name + word > room) {
		/* Neither takes all from the other. */
		int half = room / 2;
		if (word > half)
			word = name < room - half ? room - name : half;
		name = room - word;
	}
	surface_fit(surface, rect, rect.x, rect.y, name, role, tile->name);
	if (word > 0)
		surface_cut(surface, rect, rect.x + 1 + name, rect.y, word, role, state);
	int text = 1 + name + WORD_WIDTH;
	if (name_width > 0 && text < rect.width)
		surface_cut(surface, rect, rect.x + text, rect.y, rect.width - text, role,
			    text_within(tile, rect.width - text));
}

/* Whether name and state stand in one line. */
static bool is_beside(const struct tile *tile, int width)
{
	return tile->text[0] != '\0' &&
	       text_width(tile->name) + 1 + text_width(tile->word) <= width;
}

/* What stands below a plain name, in so many lines at most. */
static void make_page(struct page *page, const struct tile *tile, enum role role, int width,
		      size_t lines)
{
	const char *const forms[] = { tile->text, text_or(tile->thought, tile->text),
				      text_or(tile->short_title, "") };
	for (size_t i = 0; i < ARRAY_SIZE(forms) && (i == 0 || page->count > lines); i++) {
		page_begin(page, width);
		if (!is_beside(tile, width))
			page_add(page, role, 0, tile->word);
		if (forms[i][0] != '\0')
			page_add(page, role, 0, forms[i]);
	}
}

/* State and text in the one line that there is below the name. */
static void draw_both(const struct tile *tile, struct surface *surface, struct rect line,
		      enum role role)
{
	int word = surface_cut(surface, line, line.x, line.y, line.width, role, tile->word);
	int room = line.width - word - 2;
	if (room >= TEXT_LEAST)
		surface_cut(surface, line, line.x + word + 2, line.y, room, role,
			    text_within(tile, room));
}

static void draw_plain(const struct tile *tile, struct surface *surface, struct rect rect,
		       enum role role)
{
	struct page page = { 0 };
	if (rect.height == 2 && !is_beside(tile, rect.width)) {
		surface_fit(surface, rect, rect.x, rect.y, rect.width, role, tile->name);
		draw_both(tile, surface, (struct rect){ rect.x, rect.y + 1, rect.width, 1 }, role);
		return;
	}
	if (is_beside(tile, rect.width))
		draw_line(tile, 0, surface, rect, role);
	else
		surface_fit(surface, rect, rect.x, rect.y, rect.width, role, tile->name);
	size_t lines = (size_t)(rect.height > 1 ? rect.height - 1 : 0);
	make_page(&page, tile, role, rect.width, lines);
	page_limit(&page, lines);
	page_draw(&page, surface, (struct rect){ rect.x, rect.y + 1, rect.width, rect.height - 1 });
	page_done(&page);
}

/* The texts of a tile's rows of block letters; the second may be NULL. */
struct rows {
	const char *texts[2];
	char both[128];
};

static void tiles_make_rows(struct rows *rows, const struct tile *tile, enum letters letters)
{
	const char *state = text_or(tile->short_title, tile->word);
	snprintf(rows->both, sizeof(rows->both), "%s: %s", tile->name, state);
	rows->texts[0] = letters == LETTERS_BESIDE ? rows->both : state;
	rows->texts[1] = NULL;
	if (letters == LETTERS_STACKED) {
		rows->texts[0] = tile->name;
		rows->texts[1] = state;
	}
}

/* The columns for a tile's block letters. The rest keeps them apart from those of the next tile. */
static int tiles_letters_width(const struct grid *grid, int lines)
{
	return grid->width - SPACE_SIGN - (grid->columns > 1 ? 2 * lines : SPACE_MARGIN);
}

/* Draws the plain name, the block letters, and then the details. */
static void draw_big(const struct tile *tile, const struct grid *grid, struct surface *surface,
		     struct rect rect, enum role role)
{
	struct rows rows;
	int y = rect.y;
	tiles_make_rows(&rows, tile, grid->letters);
	surface_fit(surface, rect, rect.x, y++, rect.width, role, tile->name);
	for (size_t i = 0; i < ARRAY_SIZE(rows.texts) && rows.texts[i] != NULL; i++) {
		struct bigtext big;
		y += (int)i;
		if (bigtext_squeeze(&big, rows.texts[i], tiles_letters_width(grid, grid->most),
				    grid->big, surface->ascii))
			bigtext_draw(&big, surface, rect, rect.x, y, role);
		y += grid->big;
	}
	surface_cut(surface, rect, rect.x, y, rect.width, role, text_within(tile, rect.width));
}

static void draw_tile(const struct tile *tile, const struct grid *grid, struct surface *surface,
		      struct rect rect)
{
	struct rect inside = { rect.x + 2, rect.y, rect.width - 2, rect.height };
	enum role role = tile_role(tile->mark);
	surface_fill(surface, rect, role);
	/* What is well has none. */
	if (tile->mark != MARK_OK)
		surface_text(surface, rect, rect.x, rect.y, 1, role,
			     mark_glyph(tile->mark, surface->ascii));
	if (rect.height == 1)
		draw_line(tile, grid->name, surface, inside, role);
	else if (grid->big > 0)
		draw_big(tile, grid, surface, inside, role);
	else
		draw_plain(tile, surface, inside, role);
}

/* The lines of a row of block letters with which all tiles fit; 0: one does not. */
static int big_height(const struct tile_list *list, struct grid *grid, bool ascii)
{
	/* One line is for the details, one for the plain name, and one between two rows of them. */
	int height = grid->height - 2;
	if (grid->letters == LETTERS_STACKED)
		height = (height - 1) / 2;
	grid->most = height;
	for (size_t i = 0; i < list->count; i++) {
		struct rows rows;
		tiles_make_rows(&rows, &list->items[i], grid->letters);
		for (size_t k = 0; k < ARRAY_SIZE(rows.texts) && rows.texts[k] != NULL; k++) {
			struct bigtext big;
			if (!bigtext_squeeze(&big, rows.texts[k],
					     tiles_letters_width(grid, grid->most), height, ascii))
				return 0;
			height = big.height;
		}
	}
	return height;
}

/* Chooses the first arrangement of block letters that fits. */
static void tiles_choose_letters(const struct tile_list *list, struct grid *grid, bool ascii)
{
	for (int letters = 0; letters < LETTERS_COUNT && grid->big == 0; letters++) {
		grid->letters = (enum letters)letters;
		grid->big = big_height(list, grid, ascii);
	}
}

/* Lines that tiles with plain names fill. */
static int plain_height(const struct tile_list *list, const struct grid *grid)
{
	int height = 1;
	for (size_t i = 0; i < list->count && height < grid->height; i++) {
		struct page page = { 0 };
		make_page(&page, &list->items[i], ROLE_TEXT, grid->width - 2,
			  (size_t)grid->height - 1);
		int lines = (int)page.count + 1;
		height = lines > height ? lines : height;
		page_done(&page);
	}
	return height < grid->height ? height : grid->height;
}

/* Columns for the widest name, at most so many. */
static int name_width(const struct tile_list *list, int most)
{
	int width = 1;
	for (size_t i = 0; i < list->count; i++) {
		int name = text_width(list->items[i].name);
		width = name > width ? name : width;
	}
	return width < most ? width : most;
}

static struct rect place_of(const struct grid *grid, struct rect rect, size_t place)
{
	int column = (int)(place % (size_t)grid->columns);
	int row = (int)(place / (size_t)grid->columns);
	return (struct rect){ rect.x + column * (grid->width + SPACE_TILES),
			      rect.y + row * (grid->height + grid->gap), grid->width,
			      grid->height };
}

/* The grave ones first, until one place is left, which says what the others are. */
static void draw_gravest(const struct tile_list *list, struct surface *surface, struct rect rect,
			 const struct grid *grid)
{
	size_t last = (size_t)grid->columns * (size_t)grid->rows - 1;
	size_t place = 0;
	size_t wrong = 0; /* of those that are left out */
	for (int mark = MARK_COUNT - 1; mark >= 0; mark--) {
		for (size_t i = 0; i < list->count; i++) {
			if (list->items[i].mark != (enum mark)mark)
				continue;
			if (place < last)
				draw_tile(&list->items[i], grid, surface,
					  place_of(grid, rect, place++));
			else
				wrong += mark >= MARK_UNKNOWN;
		}
	}
	struct rect more = place_of(grid, rect, last);
	char text[64];
	if (wrong > 0)
		snprintf(text, sizeof(text), "+%zu more, %zu not OK", list->count - last, wrong);
	else
		snprintf(text, sizeof(text), "+%zu more", list->count - last);
	enum role role = wrong > 0 ? ROLE_WARNING : ROLE_DIM;
	surface_fill(surface, more, role);
	surface_cut(surface, more, more.x + 2, more.y, more.width - 2, role, text);
}

int tiles_draw(const struct tile_list *list, struct surface *surface, struct rect rect)
{
	if (list->count == 0 || rect.width <= 0 || rect.height <= 0)
		return 0;
	struct grid grid = best_grid(list, rect.width, rect.height);
	if (!list->quiet)
		tiles_choose_letters(list, &grid, surface->ascii);
	if (grid.big == 0)
		grid.height = plain_height(list, &grid);
	if (grid.height == 1 && list->width >= TILE_TOLD)
		grid.name = name_width(list, grid.width / 3);
	if (!tiles_fit(list, rect.width, rect.height)) {
		draw_gravest(list, surface, rect, &grid);
		return rect.height;
	}
	for (size_t i = 0; i < list->count; i++)
		draw_tile(&list->items[i], &grid, surface, place_of(&grid, rect, i));
	return grid.rows * (grid.height + grid.gap) - grid.gap;
}

/* "3 min: ctl3 is UNCLEAN: …" */
static const char *with_age(const struct tile *tile, const char *text,
			    const struct picture *picture)
{
	const char *age = wall_age(tile->since_ms, picture->world->now_ms, picture->arena);
	return text == NULL || age[0] == '\0' ? text
					      : arena_printf(picture->arena, "%s: %s", age, text);
}

struct tile tiles_cluster(const struct picture *picture, size_t cluster)
{
	const struct world *world = picture->world;
	const struct world_cluster *wc = &world->clusters[cluster];
	const struct wall_state state = wall_state_of(wc, world->now_ms, picture->arena);
	struct tile tile = tile_cluster(wc, world->now_ms, picture->arena);
	if (state.lost != NULL && (state.lead.cause == NULL || state.is_blind))
		tile = (struct tile){ .name = tile.name,
				      .text = sentence_whole(state.lost, picture->arena),
				      .thought = sentence_head(state.lost, picture->arena),
				      .since_ms = state.since_ms };
	tile.mark = state.mark;
	tile.word =
		state.is_acked ? arena_printf(picture->arena, "%s (ack)", state.word) : state.word;
	tile.text = with_age(&tile, tile.text, picture);
	tile.thought = with_age(&tile, tile.thought, picture);
	return tile;
}

struct tile_list tiles_clusters(const struct picture *picture)
{
	const struct world *world = picture->world;
	struct tile_list list = {
		.items = arena_array(picture->arena, world->count, sizeof(struct tile)),
		.count = world->count,
		.width = TILE_NAMED,
	};
	for (size_t i = 0; i < world->count; i++)
		list.items[i] = tiles_cluster(picture, i);
	return list;
}
