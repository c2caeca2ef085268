/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks before a preview that HAProxy's sockets allow a plan's changes. */

#pragma once

#include "base/error.h"
#include "model/statement.h"

struct arena;
struct engine;
struct io;
struct plan;
struct level_check;

/* Queries the sockets, and calls `done` from the loop, with NULL unless a step needs one that is
 * below level admin. Returns NULL, and never calls `done`, if there is nothing to query. */
struct level_check *socket_level_check(struct io *io, const struct engine *engine,
				       const struct plan *plan,
				       void (*done)(void *user, const struct error *refusal),
				       void *user);

/* The HAProxys that have reported a level below admin. `check` may be NULL. */
struct names socket_level_list_low(const struct level_check *check, struct arena *arena);

/* Cancels what is still running. NULL is fine. */
void socket_level_free(struct level_check *check);
