/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/wall.h"

#include <stddef.h>
#include <stdlib.h>

#include "base/attr.h"
#include "base/clock.h"
#include "config/settings.h"
#include "console/display/display.h"
#include "console/wall/board.h"

struct wall {
	const struct settings *settings;
	struct display *display;
	struct board *board;
};

static void open_wall(void *user, struct display *display, int width, int height, bool ascii)
{
	struct wall *wall = user;
	const struct board_options options = {
		.page_ms = settings_ms(wall->settings, OPT_PAGE_TIME, 0),
		.flash = settings_bool(wall->settings, OPT_FLASH),
		.ascii = ascii,
	};
	wall->display = display;
	wall->board = board_new(&options, width, height);
}

static void resize(void *user, int width, int height)
{
	struct wall *wall = user;
	board_resize(wall->board, width, height);
}

static const struct surface *draw(void *user, const struct world *world)
{
	struct wall *wall = user;
	bool rings;
	/* The theme of one cluster, but not one after the other. */
	if (world->count == 1)
		display_show_cluster(wall->display, 0);
	const struct surface *surface = board_draw(wall->board, world, clock_mono_ms(), &rings);
	if (rings && settings_bool(wall->settings, OPT_BELL))
		display_bell(wall->display);
	return surface;
}

static void say(void *user, const char *text)
{
	struct wall *wall = user;
	board_message(wall->board, clock_mono_ms(), "%s", text);
}

static void take_key(void *user, const struct world *world, const struct key *key)
{
	struct wall *wall = user;
	switch (board_key(wall->board, world, key, clock_mono_ms())) {
	case BOARD_QUIT: display_quit(wall->display, EXIT_SUCCESS); break;
	case BOARD_REFRESH: display_log_in(wall->display); break;
	case BOARD_NEXT_THEME: display_next_theme(wall->display); break;
	case BOARD_NOTHING: break;
	}
}

static bool may_renumber(UNUSED void *user)
{
	return true;
}

static const struct display_owner owner = {
	.open = open_wall,
	.resize = resize,
	.draw = draw,
	.key = take_key,
	.say = say,
	.read_only = true,
	.may_renumber = may_renumber,
};

int wall_show(const struct settings *settings, const struct simulation *simulation)
{
	struct wall wall = { .settings = settings };
	int status = display_run(&owner, &wall, settings, simulation);
	board_free(wall.board);
	return status;
}
