/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A whole engine on the fake clock and io, with the tick that a console gives it each second. */

#pragma once

#include "base/io/timer.h"
#include "engine/engine.h"
#include "support/fake_io.h"

/* A healthy status. */
#define GOOD "<pacemaker-result api-version='2.25'>" GOOD_INNER
#define GOOD_INNER \
	"<summary><current_dc present='true' name='n1' " \
	"with_quorum='true'/></summary><nodes><node name='n1' id='1' online='true' " \
	"standby='false' unclean='false' is_dc='true' type='member'/></nodes>" \
	"<status code='0' message='OK'/></pacemaker-result>"

struct fake_engine {
	struct fake_io *io;
	struct engine *engine; /* NULL before the start */
	size_t changes; /* that the engine has reported */
	size_t renewals; /* new data that it has not reported as a change */

	/* A test may change these before the start: */
	struct engine_options options;
	struct cluster_settings settings;
	struct discovery discovery;
	struct history *history; /* for the engine to take, or NULL */

	struct arena *arena;
	struct timer tick;
};

/* For cmocka: the state is a struct fake_engine without sources. */
int fake_engine_setup(void **state);
int fake_engine_teardown(void **state);
#define FAKE_ENGINE_TEST(test) \
	cmocka_unit_test_setup_teardown(test, fake_engine_setup, fake_engine_teardown)

/* `spec` is as for --pacemaker, --corosync or --haproxy. */
struct source *fake_engine_add(struct fake_engine *fake, enum section_kind section,
			       const char *spec);

/* Starts the engine, and runs all that takes no time. */
void fake_engine_start(struct fake_engine *fake);

const struct snapshot *fake_engine_snapshot(const struct fake_engine *fake);
const struct fetch_status *fake_engine_status(const struct fake_engine *fake, size_t source);
bool fake_engine_has_problem(const struct fake_engine *fake, const char *code);
