/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "tapes/headless.h"

#include <errno.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/serve/server.h"
#include "engine/fleet.h"

__typeof__(fleet_new) __real_fleet_new, __wrap_fleet_new;
__typeof__(server_new) __wrap_server_new;
__typeof__(server_free) __wrap_server_free;
__typeof__(server_tick) __wrap_server_tick;
__typeof__(server_url) __wrap_server_url;

static struct {
	struct fleet *fleet;
	bool is_settled;
	bool keeps_history;
} headless;

struct fleet *__wrap_fleet_new(struct io *io, const struct settings *settings,
			       const struct simulation *simulation,
			       const struct engine_options *options)
{
	struct engine_options own = *options;
	own.keeps_watched |= headless.keeps_history && simulation == NULL;
	headless.fleet = __real_fleet_new(io, settings, simulation, &own);
	return headless.fleet;
}

void headless_keep_history(void)
{
	headless.keeps_history = true;
}

struct server *__wrap_server_new(UNUSED qb_loop_t *loop,
				 UNUSED const struct server_options *options,
				 UNUSED struct error *err)
{
	return xcalloc(1, 1);
}

void __wrap_server_free(struct server *server)
{
	free(server);
}

void __wrap_server_tick(UNUSED struct server *server)
{
}

const char *__wrap_server_url(UNUSED const struct server *server)
{
	return "nothing";
}

const char *headless_make_home(struct arena *arena)
{
	static const char *const variables[] = { "XDG_CONFIG_HOME", "XDG_STATE_HOME" };
	char *home =
		arena_printf(arena, "%s/holter-home-XXXXXX", text_or(getenv("TMPDIR"), "/tmp"));
	if (mkdtemp(home) == NULL)
		die("cannot create %s: %s", home, strerror(errno));
	for (size_t i = 0; i < ARRAY_SIZE(variables); i++)
		setenv(variables[i], arena_printf(arena, "%s/%s", home, variables[i]), true);
	return home;
}

static int headless_remove(const char *path, UNUSED const struct stat *info, UNUSED int flag,
			   UNUSED struct FTW *place)
{
	return remove(path);
}

void headless_remove_home(const char *home)
{
	nftw(home, headless_remove, 8, FTW_DEPTH | FTW_PHYS);
}

FILE *headless_take_output(void)
{
	FILE *out = fdopen(dup(STDOUT_FILENO), "w");
	if (out == NULL || freopen("/dev/null", "w", stdout) == NULL)
		die("cannot redirect the output: %s", strerror(errno));
	return out;
}

bool headless_look(struct world *world)
{
	headless.is_settled = headless.is_settled || fleet_is_settled(headless.fleet);
	*world = fleet_world(headless.fleet);
	return headless.is_settled && world->clusters[0].problems != NULL;
}
