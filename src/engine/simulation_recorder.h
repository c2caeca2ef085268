/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Continues a simulation's recording with what its engine reads and concludes, as `holter record`
 * does for a cluster. Its reports then have the figures that were on the screen. */

#pragma once

#include "engine/document_hook.h"

struct engine;
struct recording_writer;

/* Zero-initialize it. Until it is started, its functions do nothing. */
struct simulation_recorder {
	struct engine *engine;
	struct recording_writer *writer;
};

/* For the engine's options. */
struct document_hook simulation_recorder_hook(struct simulation_recorder *recorder);

/* A failure is logged. */
void simulation_recorder_start(struct simulation_recorder *recorder, struct engine *engine,
			       const char *dir);

/* Call it each second. */
void simulation_recorder_tick(struct simulation_recorder *recorder);

/* Call it before the engine is freed. */
void simulation_recorder_stop(struct simulation_recorder *recorder);
