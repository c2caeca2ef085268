/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/fake_engine.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/log.h"
#include "base/mem.h"
#include "model/problem.h"
#include "support/test.h"

#define SOURCES_MAX 8

static void fake_engine_on_change(void *user)
{
	((struct fake_engine *)user)->changes++;
}

static void fake_engine_on_renewal(void *user)
{
	((struct fake_engine *)user)->renewals++;
}

int fake_engine_setup(void **state)
{
	struct fake_engine *fake = *state = xcalloc(1, sizeof(*fake));
	log_init();
	/* Nothing can be stored there, so each engine begins without a past. */
	setenv("XDG_STATE_HOME", "/proc/none", 1);
	fake->io = fake_io_new();
	fake->arena = arena_new();
	fake->discovery.items = arena_array(fake->arena, SOURCES_MAX, sizeof(struct discovered));
	fake->options = (struct engine_options){
		.interval_ms = -1,
		.timeout_ms = -1,
		.changed = fake_engine_on_change,
		.renewed = fake_engine_on_renewal,
		.user = fake,
	};
	return 0;
}

int fake_engine_teardown(void **state)
{
	struct fake_engine *fake = *state;
	timer_stop(&fake->tick);
	engine_free(fake->engine);
	fake_io_free(fake->io);
	arena_free(fake->arena);
	free(fake);
	return 0;
}

struct source *fake_engine_add(struct fake_engine *fake, enum section_kind section,
			       const char *spec)
{
	struct error err;
	assert_true(fake->discovery.count < SOURCES_MAX);
	struct source *source = &fake->discovery.items[fake->discovery.count++].source;
	if (!source_parse(spec, section, fake->arena, source, &err))
		fail_msg("%s", err.text);
	if (section == SECTION_PACEMAKER)
		fake->settings.pacemaker = *source;
	return source;
}

static void fake_engine_tick(void *user)
{
	struct fake_engine *fake = user;
	timer_start(fake_io_get(fake->io), &fake->tick, 1000, fake_engine_tick, fake);
	engine_tick(fake->engine);
}

void fake_engine_start(struct fake_engine *fake)
{
	fake->engine = engine_new(fake_io_get(fake->io), &fake->settings, &fake->discovery,
				  &fake->options);
	if (fake->history != NULL)
		engine_take_history(fake->engine, fake->history);
	engine_start(fake->engine);
	if (!fake->options.once)
		fake_engine_tick(fake);
	fake_io_advance(fake->io, 0);
}

const struct snapshot *fake_engine_snapshot(const struct fake_engine *fake)
{
	return engine_world(fake->engine).snapshot;
}

const struct fetch_status *fake_engine_status(const struct fake_engine *fake, size_t source)
{
	const struct snapshot *snapshot = fake_engine_snapshot(fake);
	assert_true(source < snapshot->source_count);
	return &snapshot->sources[source].status;
}

bool fake_engine_has_problem(const struct fake_engine *fake, const char *code)
{
	const struct problems *problems = engine_world(fake->engine).problems;
	return problems != NULL && FIND_BY(problems->items, problems->count, code, code) != NULL;
}
