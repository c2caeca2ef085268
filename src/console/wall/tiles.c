/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/tiles.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "console/wall/cluster_tile.h"
#include "model/problem.h"
#include "report/problems/problem_card.h"
#include "report/tables/verdict.h"
#include "ui/bigtext.h"
#include "ui/page.h"
#include "ui/spacing.h"
#include "views/parts.h"

#define MAX_WIDTH  100
#define MAX_HEIGHT 12
#define BOX_HEIGHT 3
#define TEXT_LEAST 4 /* columns in which a text says something */
#define WORD_WIDTH 10 /* of "CRITICAL" and its kin */
#define FLAT       8 /* a tile of one line is worth as many columns */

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
	enum letters letters;
	bool only_wrong; /* healthy tiles are plain all the same */
	bool told; /* the block letters say what is wrong, behind the name where both fit */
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
	grid.height = MIN(grid.height, list->width >= TILE_TOLD ? CLUSTER_TILE_MOST : MAX_HEIGHT);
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

/* What more there is to say in so many columns. */
static const char *text_within(const struct tile *tile, int columns)
{
	return tile->thought != NULL && text_width(tile->text) > columns ? tile->thought
									 : tile->text;
}

/* A tile of one line, or the first of a tile: name, state, and where it is wide the text. */
static void draw_line(const struct tile *tile, int name_width, struct surface *surface,
		      struct rect rect, enum role role)
{
	int name = text_width(tile->name);
	int room = rect.width - 1;
	bool brief = tile->brief != NULL && name + text_width(tile->word) > room &&
		     text_width(tile->brief) < text_width(tile->word);
	const char *state = brief ? tile->brief : tile->word;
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
	const char *text = tile->text;
	for (int turn = 0; turn < 2; turn++) {
		page_begin(page, width);
		if (!is_beside(tile, width))
			page_add(page, role, 0, tile->word);
		if (text[0] != '\0')
			page_add(page, role, 0, text);
		if (page->count <= lines || tile->thought == NULL)
			return;
		text = tile->thought;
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
	const char *state = text_or(tile->brief, tile->word);
	snprintf(rows->both, sizeof(rows->both), "%s %s", tile->name, state);
	rows->texts[0] = letters == LETTERS_BESIDE ? rows->both : state;
	rows->texts[1] = NULL;
	if (letters == LETTERS_STACKED) {
		rows->texts[0] = tile->name;
		rows->texts[1] = state;
	}
}

static bool tiles_has_letters(const struct tile *tile, const struct grid *grid)
{
	const bool is_told = grid->told && tile->brief != NULL;
	return !is_told && (!grid->only_wrong || mark_severity(tile->mark) > SEVERITY_INFO);
}

/* Draws the block letters, and then the details. */
static void draw_big(const struct tile *tile, const struct grid *grid, struct surface *surface,
		     struct rect rect, enum role role)
{
	struct rows rows;
	int y = rect.y;
	tiles_make_rows(&rows, tile, grid->letters);
	if (grid->letters == LETTERS_STATE)
		surface_fit(surface, rect, rect.x, y++, rect.width, role, tile->name);
	for (size_t i = 0; i < ARRAY_SIZE(rows.texts) && rows.texts[i] != NULL; i++) {
		struct bigtext big;
		y += (int)i;
		if (bigtext_squeeze(&big, rows.texts[i], rect.width, grid->big, surface->ascii))
			bigtext_draw(&big, surface, rect, rect.x, y, role);
		y += grid->big;
	}
	surface_cut(surface, rect, rect.x, y, rect.width, role, text_within(tile, rect.width));
}

static void draw_tile(const struct tile *tile, const struct grid *grid, struct surface *surface,
		      struct rect rect)
{
	struct rect inside = { rect.x + 2, rect.y, rect.width - 2, rect.height };
	enum role role = tile->old ? ROLE_DIM : tile_role(tile->mark);
	surface_fill(surface, rect, role);
	/* What is well has none. */
	if (tile->mark != MARK_OK)
		surface_text(surface, rect, rect.x, rect.y, 1, role,
			     mark_glyph(tile->mark, surface->ascii));
	bool is_told = grid->told && tile->brief != NULL;
	if (is_told && cluster_tile_draw(tile, surface, inside, role))
		return;
	if (rect.height == 1)
		draw_line(tile, grid->name, surface, inside, role);
	else if (grid->big > 0 && tiles_has_letters(tile, grid))
		draw_big(tile, grid, surface, inside, role);
	else
		draw_plain(tile, surface, inside, role);
}

/* The lines of a row of block letters with which all tiles fit; 0: one does not, or none has any. */
static int big_height(const struct tile_list *list, const struct grid *grid, bool ascii)
{
	/* One line is for the details. */
	int height = grid->height - (grid->letters == LETTERS_BESIDE ? 1 : 2);
	if (grid->letters == LETTERS_STACKED)
		height /= 2;
	bool any = false;
	for (size_t i = 0; i < list->count; i++) {
		struct rows rows;
		if (!tiles_has_letters(&list->items[i], grid))
			continue;
		any = true;
		tiles_make_rows(&rows, &list->items[i], grid->letters);
		for (size_t k = 0; k < ARRAY_SIZE(rows.texts) && rows.texts[k] != NULL; k++) {
			struct bigtext big;
			if (!bigtext_squeeze(&big, rows.texts[k], grid->width - 2, height, ascii))
				return 0;
			height = big.height;
		}
	}
	return any ? height : 0;
}

/* Chooses the first arrangement of block letters that fits. */
static void tiles_choose_letters(const struct tile_list *list, struct grid *grid, bool ascii)
{
	for (int letters = 0; letters < LETTERS_COUNT && grid->big == 0; letters++) {
		grid->letters = (enum letters)letters;
		grid->big = big_height(list, grid, ascii);
	}
}

/* Whether a cluster's problem gets block letters (console/wall/cluster_tile.h). */
static bool tiles_has_problem_letters(const struct tile_list *list, const struct grid *grid)
{
	for (size_t i = 0; list->told && i < list->count; i++) {
		if (list->items[i].brief != NULL)
			return grid->height >= CLUSTER_TILE_LEAST;
	}
	return false;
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
	const bool has_letters = tiles_has_problem_letters(list, &grid);
	grid.told = list->told;
	grid.only_wrong = list->only_wrong || has_letters;
	if (!list->quiet)
		tiles_choose_letters(list, &grid, surface->ascii);
	if (grid.big == 0 && !has_letters)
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

typedef struct tile_set (*maker)(const struct world_cluster *wc, int64_t now_ms,
				 struct arena *arena);

static struct tile_list make_list(const struct picture *picture, maker make)
{
	const struct tile_set set =
		make(picture_cluster(picture), picture->world->now_ms, picture->arena);
	return (struct tile_list){ .items = set.items, .count = set.count, .width = TILE_NAMED };
}

struct tile_list tiles_nodes(const struct picture *picture)
{
	return make_list(picture, tile_nodes);
}

struct tile_list tiles_resources(const struct picture *picture)
{
	return make_list(picture, tile_resources);
}

struct tile_list tiles_applications(const struct picture *picture)
{
	return make_list(picture, tile_applications);
}

/* "3 min: ctl3 is UNCLEAN: …" */
static const char *with_age(const struct tile *tile, const char *text,
			    const struct picture *picture)
{
	const char *age = wall_age(tile->since_ms, picture->world->now_ms, picture->arena);
	return text == NULL || age[0] == '\0' ? text
					      : arena_printf(picture->arena, "%s: %s", age, text);
}

static void tiles_add_step(struct tile *tile, const struct world_cluster *wc,
			   const struct picture *picture)
{
	if (tile->brief == NULL)
		return;
	const struct item first = item_first(wc->problems);
	const struct problem_card card =
		problem_card_brief(wc, &first, picture->world->now_ms, picture->arena);
	tile->step = card.step;
	tile->next = text_or(card.command, card.otherwise);
	tile->next_is_command = card.command != NULL;
	if (card.command != NULL && card.note != NULL)
		tile->next_note = arena_printf(picture->arena, "(%s)", card.note);
}

struct tile tiles_cluster(const struct picture *picture, size_t cluster)
{
	const struct world *world = picture->world;
	struct tile tile = tile_cluster(&world->clusters[cluster], world->now_ms, picture->arena);
	tiles_add_step(&tile, &world->clusters[cluster], picture);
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
		.told = true,
	};
	for (size_t i = 0; i < world->count; i++)
		list.items[i] = tiles_cluster(picture, i);
	return list;
}

void tiles_draw_page(const struct wall_page *page, const struct picture *picture,
		     struct surface *surface, struct rect rect)
{
	const struct world_cluster *wc = picture_cluster(picture);
	struct tile_list list = page->things(picture);
	char words[64];
	const char *late = wc == NULL ? NULL
				      : layer_late_words(wc, page->layer, picture->world->now_ms,
							 words, sizeof(words));
	const struct rect inside = parts_section(surface, rect, page->title);
	if (late != NULL)
		surface_printf(surface, rect, rect.x + text_width(page->title), rect.y, ROLE_STALE,
			       "  %s ", late);
	list.only_wrong = mark_severity(verdict_mark(wc)) > SEVERITY_INFO;
	tiles_draw(&list, surface, inside);
}
