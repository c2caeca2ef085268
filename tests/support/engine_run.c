/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/engine_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/log.h"
#include "support/test.h"

#define WATCHDOG_MS 60000

char engine_run_folder[] = "/tmp/holter-engine-XXXXXX";

char *engine_run_at(struct arena *arena, const char *name)
{
	return arena_printf(arena, "%s/%s", engine_run_folder, name);
}

void engine_run_write(const char *path, mode_t mode, const char *text)
{
	char part[256];
	snprintf(part, sizeof(part), "%s.part", path);
	FILE *out = fopen(part, "w");
	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(part, mode), 0);
	assert_int_equal(rename(part, path), 0);
}

void engine_run_changed(void *user)
{
	struct engine_run *run = user;
	run->changes++;
	if (run->done(run))
		qb_loop_stop(run->loop);
}

static void renewed(void *user)
{
	struct engine_run *run = user;
	run->renewals++;
	if (run->done(run))
		qb_loop_stop(run->loop);
}

static void watchdog(void *user)
{
	struct engine_run *run = user;
	run->timed_out = true;
	qb_loop_stop(run->loop);
}

void engine_run_begin_on(struct engine_run *run, const struct discovered *item, struct arena *arena,
			 int64_t interval_ms, bool once)
{
	*run = (struct engine_run){ .loop = qb_loop_create(), .arena = arena };
	run->io = io_new(run->loop, true);
	run->discovery.items = arena_array(run->arena, 1, sizeof(*run->discovery.items));
	run->discovery.items[0] = *item;
	run->discovery.count = 1;
	const struct engine_options options = {
		.interval_ms = interval_ms,
		.timeout_ms = -1,
		.once = once,
		.changed = engine_run_changed,
		.renewed = renewed,
		.user = run,
	};
	run->engine = engine_new(run->io, &run->settings, &run->discovery, &options);
}

void engine_run_begin(struct engine_run *run, const char *spec, int64_t interval_ms, bool once)
{
	struct error err;
	struct discovered item = { .reason = NULL };
	struct arena *arena = arena_new(); /* of the source's words: the run's from then on */
	assert_true(source_parse(spec, SECTION_PACEMAKER, arena, &item.source, &err));
	engine_run_begin_on(run, &item, arena, interval_ms, once);
}

void engine_run_until(struct engine_run *run, bool (*done)(const struct engine_run *run))
{
	qb_loop_timer_handle timer;
	run->done = done;
	qb_loop_timer_add(run->loop, QB_LOOP_LOW, (uint64_t)WATCHDOG_MS * 1000000, run, watchdog,
			  &timer);
	qb_loop_run(run->loop);
	assert_false(run->timed_out);
	qb_loop_timer_del(run->loop, timer);
}

void engine_run_end(struct engine_run *run)
{
	engine_free(run->engine);
	io_free(run->io);
	qb_loop_destroy(run->loop);
	arena_free(run->arena);
}

const struct snapshot_source *engine_run_source(const struct engine_run *run)
{
	return &engine_world(run->engine).snapshot->sources[0];
}

bool engine_run_is_settled(const struct engine_run *run)
{
	return engine_is_settled(run->engine);
}

int engine_run_set_up(void **state)
{
	log_init();
	return mkdtemp(engine_run_folder) == NULL ? -1 : 0;
}

int engine_run_tear_down(void **state)
{
	char command[300];
	snprintf(command, sizeof(command), "rm -rf '%s'", engine_run_folder);
	return system(command);
}
