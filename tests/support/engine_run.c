/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/engine_run.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/mem.h"
#include "support/test.h"

int engine_run_setup(void **state)
{
	void *io;
	if (io_run_setup_read_only(&io) != 0)
		return -1;
	struct engine_run *run = *state = xcalloc(1, sizeof(*run));
	run->io = io;
	run->arena = arena_new();
	run->path = arena_strdup(run->arena, getenv("PATH"));
	io_allow_ssh(run->io->io);
	setenv("XDG_STATE_HOME", run->io->dir, 1);
	return setenv("PATH", arena_printf(run->arena, "%s:%s", run->io->dir, run->path), 1);
}

int engine_run_teardown(void **state)
{
	struct engine_run *run = *state;
	void *io = run->io;
	VEC_FOREACH (struct engine *const, engine, &run->engines)
		engine_free(*engine);
	vec_done(&run->engines);
	const int rc = io_run_teardown(&io);
	setenv("PATH", run->path, 1);
	arena_free(run->arena);
	free(run);
	return rc;
}

const char *engine_run_write(struct engine_run *run, const char *name, const char *text)
{
	const char *path = arena_printf(run->arena, "%s/%s", run->io->dir, name);
	unlink(path); /* a shell may still be reading it */
	write_file(path, text, strlen(text), 0755);
	return path;
}

struct source engine_run_parse(struct engine_run *run, enum section_kind section, const char *spec)
{
	struct source source = { 0 };
	struct error err;
	if (!source_parse(spec, section, run->arena, &source, &err))
		fail_msg("%s", err.text);
	return source;
}

static void engine_run_ignore(void *user)
{
}

struct engine *engine_run_new(struct engine_run *run, struct source source)
{
	static const struct cluster_settings settings;
	/* Remote commands run under timeout(1), whose clock is not frozen. */
	static const struct engine_options options = { .interval_ms = -1,
						       .timeout_ms = WATCHDOG_MS,
						       .query_timeout_ms = WATCHDOG_MS,
						       .once = true,
						       .changed = engine_run_ignore };
	struct discovered item = { .source = source };
	const struct discovery discovery = { .items = &item, .count = 1 };
	struct engine *engine = engine_new(run->io->io, &settings, &discovery, &options);
	VEC_PUSH(&run->engines, struct engine *, engine);
	return engine;
}

static bool engine_run_is_settled(void *engine)
{
	return engine_is_settled(engine);
}

struct world_cluster engine_run_settle(struct engine_run *run, struct engine *engine)
{
	run_until(run->io, engine_run_is_settled, engine);
	return engine_world(engine);
}

struct world_cluster engine_run_read(struct engine_run *run, struct source source)
{
	struct engine *engine = engine_run_new(run, source);
	engine_start(engine);
	return engine_run_settle(run, engine);
}
