/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One-shot engines with real files and children. For timing, see support/fake_engine.h. */

#pragma once

#include "base/vec.h"
#include "engine/engine.h"
#include "support/io_run.h"

struct engine_run {
	struct io_run *io;
	struct arena *arena;
	struct vec engines; /* struct engine *; freed after the test */
	const char *path; /* PATH before the test */
};

/* For cmocka: the state is a struct engine_run, whose directory is first on PATH. */
int engine_run_setup(void **state);
int engine_run_teardown(void **state);
#define ENGINE_RUN_TEST(test) \
	cmocka_unit_test_setup_teardown(test, engine_run_setup, engine_run_teardown)

/* Writes an executable file in that directory, and returns its path. */
const char *engine_run_write(struct engine_run *run, const char *name, const char *text);

/* `spec` is as for --pacemaker, --corosync or --haproxy. */
struct source engine_run_parse(struct engine_run *run, enum section_kind section, const char *spec);

/* An engine on this source, not yet started. */
struct engine *engine_run_new(struct engine_run *run, struct source source);

/* Waits until a started engine has settled. */
struct world_cluster engine_run_settle(struct engine_run *run, struct engine *engine);

/* Creates an engine, starts it, and waits. */
struct world_cluster engine_run_read(struct engine_run *run, struct source source);
