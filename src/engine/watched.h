/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records what a console or wall sees of one cluster, so that there is a history without a
 * recorder (engine/stored/watched_files.h). Of several consoles, one writes it and the others
 * wait. It causes no further polls. */

#pragma once

#include "engine/document_hook.h"

/* How many files one keeps open. */
#define WATCHED_OPEN_FILES 3

struct cluster_settings;
struct engine;
struct watched;

/* `cluster` is borrowed. */
struct watched *watched_new(const struct cluster_settings *cluster);

/* For the engine's options. */
struct document_hook watched_hook(struct watched *watched);

/* Call it before the engine starts. */
void watched_attach(struct watched *watched, struct engine *engine);

/* The following accept NULL. */

/* Call it before the engine is freed. */
void watched_free(struct watched *watched);

/* Call it each second. */
void watched_tick(struct watched *watched);

/* Brings the recording up to date for a reader, if this process is the one that writes it. */
void watched_flush(struct watched *watched);
