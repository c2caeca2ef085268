/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records the days before a demo, which pass too fast for an engine to watch them. A running demo
 * is recorded by engine/simulation_recorder.h. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "history/recording/writer.h"

struct demo;
struct demo_recorder;

/* Begins a recording in this directory. NULL with `err` if it cannot be
 * written. The demo is borrowed, and must have started. */
struct demo_recorder *demo_recorder_open(const struct demo *demo, const char *dir,
					 struct record_time now, struct error *err);
void demo_recorder_close(struct demo_recorder *recorder, struct record_time now); /* NULL is fine */

/* Records the demo's current state; call it only between two steps of the demo. `is_new`: Pacemaker's status has
 * changed since the last call. False with `err` if the demo's files cannot be read. */
bool demo_recorder_record(struct demo_recorder *recorder, bool is_new, struct record_time now,
			  struct error *err);

/* Records that the demo was being watched: call it at least once a minute. */
void demo_recorder_tick(struct demo_recorder *recorder, struct record_time now);
