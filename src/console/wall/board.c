/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/board.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/text.h"
#include "console/wall/alarm.h"
#include "console/wall/cycle.h"
#include "console/wall/frame.h"
#include "model/node_names.h"
#include "ui/keymap.h"
#include "ui/page.h"

#define MESSAGE_MS  10000
#define HELP_MS     60000 /* a wall goes on by itself */
#define FLASH_MS    10000
#define FLASH_STEP  1000 /* slow enough for everybody's eyes */
#define DRIFT_MS    60000 /* between two steps of one cell, against burning in */
#define DRIFT_STEPS 4
#define PAGES_LEAST 4 /* lines of the help, of which two are the title and what stands above it */
#define KEY_INDENT  12

/* The keys: those of the console that mean the same here, so that a person's own are known. */
static const struct wall_key {
	enum binding binding;
	const char *label; /* or NULL */
	const char *help;
} wall_keys[] = {
	{ BINDING_QUIT, "quit", "Quits holter." },
	{ BINDING_HELP, "help", "Shows this page for one minute." },
	{ BINDING_RIGHT, "next",
	  "Shows the next page, as do the right arrow key, Space, PgDn and Tab." },
	{ BINDING_LEFT, NULL,
	  "Shows the previous page, as do the left arrow key, PgUp and Shift-Tab." },
	{ BINDING_DOWN, "next cluster", "Shows the next cluster, as does the down arrow key." },
	{ BINDING_UP, NULL, "Shows the previous cluster, as does the up arrow key." },
	{ BINDING_PAUSE, "pause", "Pauses or resumes page rotation. The page keeps updating." },
	{ BINDING_REFRESH, "refresh", "Polls all sources now." },
	{ BINDING_THEME, "theme", "Switches to the next theme." },
	{ BINDING_REPAINT, NULL, "Redraws the screen." },
};

struct board {
	struct board_options options;
	struct surface whole; /* as large as the terminal */
	struct surface inner; /* what is drawn, a cell smaller, so that it can drift */
	struct cycle cycle;
	struct matrix matrix;
	struct node_names_cache names_of_all;
	struct node_names_cache names_of_one;
	bool begun;
	struct alarm *alarm;
	int64_t alarm_ms; /* when something critical was new, or 0 */
	int64_t help_ms; /* when the help was opened, or 0 */
	struct page help;
	char message[160];
	int64_t message_ms;
};

static struct cycle_scene scene_of(struct board *board, const struct world *world,
				   struct arena *arena)
{
	return (struct cycle_scene){
		.world = world,
		.arena = arena,
		.ascii = board->options.ascii,
		.matrix = &board->matrix,
	};
}

struct board *board_new(const struct board_options *options, int width, int height)
{
	struct board *board = xcalloc(1, sizeof(*board));
	board->options = *options;
	board->cycle.page_ms = options->page_ms;
	board->alarm = alarm_new();
	surface_init(&board->whole, 0, 0, options->ascii);
	surface_init(&board->inner, 0, 0, options->ascii);
	board_resize(board, width, height);
	return board;
}

void board_free(struct board *board)
{
	if (board == NULL)
		return;
	node_names_cache_done(&board->names_of_all);
	node_names_cache_done(&board->names_of_one);
	alarm_free(board->alarm);
	matrix_done(&board->matrix);
	page_done(&board->help);
	surface_done(&board->whole);
	surface_done(&board->inner);
	free(board);
}

void board_resize(struct board *board, int width, int height)
{
	surface_resize(&board->whole, width, height);
	surface_resize(&board->inner, width > 0 ? width - 1 : 0, height > 0 ? height - 1 : 0);
}

void board_message(struct board *board, int64_t now_ms, const char *fmt, ...)
{
	TEXT_FORMAT(board->message, fmt);
	board->message_ms = now_ms;
}

static void draw_help(struct board *board, struct surface *surface, struct rect rect)
{
	struct page *page = &board->help;
	page_begin(page, rect.width);
	page_add(page, ROLE_SECTION, 0, "Keys");
	for (size_t i = 0; i < ARRAY_SIZE(wall_keys); i++) {
		char name[KEY_NAME_SIZE];
		page_pair(page, ROLE_KEY, 1, binding_key_label(wall_keys[i].binding, name),
			  ROLE_TEXT, KEY_INDENT, wall_keys[i].help);
	}
	size_t keys = page->count;
	page_gap(page);
	page_add(page, ROLE_SECTION, 0, "Pages");
	for (size_t i = 0; i < wall_page_count; i++)
		page_pair(page, ROLE_KEY, 1, wall_pages[i]->name, ROLE_TEXT, KEY_INDENT,
			  wall_pages[i]->help);
	/* It does not scroll: a title without its lines helps nobody. */
	if (page->count > (size_t)rect.height && keys + PAGES_LEAST > (size_t)rect.height)
		page_drop(page, keys);
	page_limit(page, (size_t)rect.height);
	page_draw(page, surface, rect);
}

static bool is_flashing(const struct board *board, int64_t now_ms)
{
	return board->options.flash && board->alarm_ms != 0 &&
	       now_ms - board->alarm_ms < FLASH_MS &&
	       (now_ms - board->alarm_ms) / FLASH_STEP % 2 == 0;
}

static void draw_inner(struct board *board, const struct cycle_scene *scene, int64_t now_ms)
{
	struct chrome_key keys[ARRAY_SIZE(wall_keys)];
	const struct wall_page *page = wall_pages[board->cycle.page];
	const struct picture picture = { .world = scene->world,
					 .cluster = board->cycle.cluster,
					 .arena = scene->arena,
					 .ascii = scene->ascii,
					 .matrix = scene->matrix,
					 .round = board->cycle.round };
	const char *trouble = scene->world->list_error;
	struct frame frame = {
		.turn = arena_printf(scene->arena, "%s%s%s", page->title,
				     page->title[0] == '\0' ? "" : "  ",
				     board->cycle.paused ? "paused" : ""),
		.flash = is_flashing(board, now_ms),
		.message = board->message[0] != '\0' ? board->message
			   : trouble != NULL
				   ? arena_printf(scene->arena,
						  "%s; keeping the previous cluster list", trouble)
				   : NULL,
		.keys = keys,
	};
	for (size_t i = 0; i < ARRAY_SIZE(wall_keys); i++) {
		if (wall_keys[i].label == NULL ||
		    (wall_keys[i].binding == BINDING_DOWN && scene->world->count < 2))
			continue;
		keys[frame.key_count++] = (struct chrome_key){
			.key = binding_key(wall_keys[i].binding),
			.label = wall_keys[i].label,
		};
	}
	surface_clear(&board->inner);
	struct rect rect = frame_draw(&frame, &picture, page, &board->inner);
	if (rect.width <= 0 || rect.height <= 0)
		return;
	if (board->help_ms != 0)
		draw_help(board, &board->inner, rect);
	else
		page->draw(&picture, &board->inner, rect);
}

/* Puts what was drawn where it is at this time: a step of one cell each minute. */
static void drift(struct board *board, int64_t now_ms)
{
	static const struct {
		int x;
		int y;
	} steps[DRIFT_STEPS] = { { 0, 0 }, { 1, 0 }, { 1, 1 }, { 0, 1 } };
	size_t step = (size_t)(now_ms / DRIFT_MS) % DRIFT_STEPS;
	const struct surface *inner = &board->inner;
	for (int y = 0; y < inner->height; y++) {
		struct cell *to =
			&board->whole
				 .cells[(size_t)(y + steps[step].y) * (size_t)board->whole.width +
					(size_t)steps[step].x];
		memcpy(to, &inner->cells[(size_t)y * (size_t)inner->width],
		       (size_t)inner->width * sizeof(*to));
		/* A band reaches both edges. */
		if (steps[step].x == 0)
			to[inner->width].role = to[inner->width - 1].role;
		else
			to[-1].role = to[0].role;
	}
}

/* What has come to its end by itself. */
static void age(struct board *board, int64_t now_ms)
{
	if (board->help_ms != 0 && now_ms - board->help_ms >= HELP_MS)
		board->help_ms = 0;
	if (now_ms - board->message_ms >= MESSAGE_MS)
		board->message[0] = '\0';
}

/* A cluster in which something critical is new comes to the front, but for a page that a person holds. */
static void raise_alarm(struct board *board, const struct cycle_scene *scene, size_t cluster,
			int64_t now_ms)
{
	board->alarm_ms = now_ms;
	if (board->cycle.paused)
		board_message(board, now_ms, "new critical problem: %s",
			      scene->world->clusters[cluster].name);
	else
		cycle_show(&board->cycle, scene, cluster, now_ms);
}

const struct surface *board_draw(struct board *board, const struct world *world, int64_t now_ms,
				 bool *rings)
{
	struct arena *arena = arena_new();
	const struct cycle_scene scene = scene_of(board, world, arena);
	size_t alarmed = alarm_look(board->alarm, world, now_ms);
	*rings = alarmed != ALARM_NONE;
	surface_clear(&board->whole);
	if (chrome_draw_too_small(&board->whole, BOARD_MIN_WIDTH, BOARD_MIN_HEIGHT)) {
		arena_free(arena);
		return &board->whole;
	}
	if (!board->begun)
		cycle_begin(&board->cycle, &scene, now_ms);
	board->begun = true;
	age(board, now_ms);
	if (*rings)
		raise_alarm(board, &scene, alarmed, now_ms);
	cycle_tick(&board->cycle, &scene, now_ms);
	if (wall_pages[board->cycle.page]->of_all || board->cycle.cluster >= world->count)
		node_names_begin_cached(&board->names_of_all, world->clusters, world->count);
	else
		node_names_begin_cached(&board->names_of_one,
					&world->clusters[board->cycle.cluster], 1);
	draw_inner(board, &scene, now_ms);
	short_names_end();
	drift(board, now_ms);
	arena_free(arena);
	return &board->whole;
}

/* What a key means here: some have more than one. */
static enum binding binding_of(const struct key *key)
{
	switch (key->kind) {
	case KEY_ARROW_RIGHT:
	case KEY_PAGE_DOWN:
	case KEY_TAB: return BINDING_RIGHT;
	case KEY_ARROW_LEFT:
	case KEY_PAGE_UP:
	case KEY_BACKTAB: return BINDING_LEFT;
	case KEY_ARROW_DOWN: return BINDING_DOWN;
	case KEY_ARROW_UP: return BINDING_UP;
	case KEY_CHAR: return key->code == ' ' ? BINDING_RIGHT : key_binding(key);
	default: return key_binding(key);
	}
}

/* Carries out a key's action. False for those that the wall does not have: all that could act, among others. */
static bool carry_out(struct board *board, const struct cycle_scene *scene, enum binding binding,
		      int64_t now_ms, enum board_action *out)
{
	struct cycle *cycle = &board->cycle;
	bool help = board->help_ms != 0;
	board->help_ms = 0;
	switch (binding) {
	case BINDING_QUIT: *out = BOARD_QUIT; return true;
	case BINDING_RIGHT: cycle_step(cycle, scene, true, now_ms); return true;
	case BINDING_LEFT: cycle_step(cycle, scene, false, now_ms); return true;
	case BINDING_DOWN: cycle_step_cluster(cycle, scene, true, now_ms); return true;
	case BINDING_UP: cycle_step_cluster(cycle, scene, false, now_ms); return true;
	case BINDING_PAUSE:
		cycle->paused = !cycle->paused;
		cycle->since_ms = now_ms;
		return true;
	case BINDING_REFRESH:
		board_message(board, now_ms, "polling all sources");
		*out = BOARD_REFRESH;
		return true;
	case BINDING_THEME: *out = BOARD_NEXT_THEME; return true;
	case BINDING_HELP: board->help_ms = help ? 0 : now_ms; return true;
	case BINDING_PEEL: return true;
	default: return false;
	}
}

enum board_action board_key(struct board *board, const struct world *world, const struct key *key,
			    int64_t now_ms)
{
	struct arena *arena = arena_new();
	const struct cycle_scene scene = scene_of(board, world, arena);
	enum board_action action = BOARD_NOTHING;
	char name[KEY_NAME_SIZE];
	bool mouse = key->kind == KEY_MOUSE_CLICK || key->kind == KEY_WHEEL_UP ||
		     key->kind == KEY_WHEEL_DOWN;
	board->message[0] = '\0';
	if (!carry_out(board, &scene, binding_of(key), now_ms, &action) && !mouse)
		board_message(board, now_ms, "%s does nothing here",
			      key_label(key, name, sizeof(name)));
	arena_free(arena);
	return action;
}
