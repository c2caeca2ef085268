/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "growth/rounds.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/find_text.h"
#include "base/mem.h"
#include "cli/serve/body.h"
#include "cli/serve/pages.h"
#include "config/settings.h"
#include "console/screen.h"
#include "console/wall/board.h"
#include "console/wall/page.h"
#include "engine/read_once.h"

#define WIDTH  160
#define HEIGHT 50

static void rounds_print(const struct surface *surface)
{
	for (int i = 0; i < surface->width * surface->height; i++) {
		putchar((int)surface->cells[i].code);
		if ((i + 1) % surface->width == 0)
			putchar('\n');
	}
}

static void rounds_draw_view(struct screen *screen, const struct world *world)
{
	rounds_print(screen_draw(screen, world));
	while (screen_is_unfinished(screen))
		rounds_print(screen_draw(screen, world));
}

/* Draws each view, and the details of the row that is selected in it. */
static void rounds_console(struct world *world)
{
	struct screen *screen = screen_new(WIDTH, HEIGHT, true);
	rounds_draw_view(screen, world);
	for (size_t i = 0; i < view_count; i++) {
		struct subject subject;
		if (!screen_show(screen, views[i]->name))
			continue;
		rounds_draw_view(screen, world);
		if (!screen_selected(screen, world, &subject))
			continue;
		screen_details(screen, &subject);
		rounds_draw_view(screen, world);
	}
	screen_free(screen);
}

static void rounds_wall(struct world *world)
{
	const struct board_options options = { .ascii = true };
	const struct key next = { .kind = KEY_ARROW_RIGHT };
	struct board *board = board_new(&options, WIDTH, HEIGHT);
	for (size_t i = 0; i < wall_page_count; i++) {
		bool rings;
		rounds_print(board_draw(board, world, 0, &rings));
		board_key(board, world, &next, 0);
	}
	board_free(board);
}

static struct world rounds_look(void *user)
{
	return *(const struct world *)user;
}

/* The other pages are formats of `holter snapshot`. */
static void rounds_serve(struct world *world)
{
	static const char *const paths[] = { "/", "/cluster/" CLUSTER_UNNAMED, "/events.json" };
	const struct pages_options options = { .look = rounds_look, .user = world };
	struct pages *pages = pages_new(&options);
	pages_open(pages);
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		const struct server_query query = { .path = paths[i],
						    .incident = "",
						    .accept = "" };
		unsigned status = 200;
		const struct body *page = pages_find(pages, &query, &status);
		if (status != 200)
			die("count: %s has status %u", paths[i], status);
		fwrite(page->data, 1, page->len, stdout);
	}
	pages_free(pages);
}

static const struct round {
	const char *command;
	void (*run)(struct world *world);
} rounds[] = {
	{ "console", rounds_console },
	{ "wall", rounds_wall },
	{ "serve", rounds_serve },
};

static const struct round *selected;

char *rounds_select(char *command)
{
	static char snapshot[] = "snapshot";
	selected = FIND_BY(rounds, ARRAY_SIZE(rounds), command, command);
	return selected == NULL ? command : snapshot;
}

/* The linker puts the first in place of snapshot_batch(), so that holter parses the options. */
int rounds_run(const struct settings *settings) __asm__("__wrap_snapshot_batch");
int rounds_real_snapshot(const struct settings *settings) __asm__("__real_snapshot_batch");

int rounds_run(const struct settings *settings)
{
	if (selected == NULL)
		return rounds_real_snapshot(settings);
	struct error err;
	const struct read_once_options options = {
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, -1),
	};
	struct read_once *reading = read_once_run(settings, &options, &err);
	if (reading == NULL)
		die("count: %s", err.text);
	struct world world = read_once_world(reading);
	selected->run(&world);
	read_once_free(reading);
	return EXIT_SUCCESS;
}
