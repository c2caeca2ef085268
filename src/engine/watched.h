/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records what a console sees of one cluster, so that it can be replayed without a recorder. The
 * recording is in a private directory, and ends with the console. It causes no further polls. */

#pragma once

#include <stddef.h>

#include "engine/document_hook.h"

struct engine;
struct watched;

/* `cluster` is borrowed. `count` clusters share the limit of size. */
struct watched *watched_new(const char *cluster, size_t count);

/* For the engine's options. */
struct document_hook watched_hook(struct watched *watched);

/* Call it before the engine starts. */
void watched_attach(struct watched *watched, struct engine *engine);

/* The following accept NULL. */

/* Call it before the engine is freed. */
void watched_free(struct watched *watched);

/* Call it each second. */
void watched_tick(struct watched *watched);

/* Brings the recording up to date, and returns its path. NULL if there is none. */
const char *watched_flush(struct watched *watched);
