/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "model/saying.h"
#include "model/world.h"

/* "Pacemaker is working on it (since 12 s ago)": it starts, stops or moves a resource that the problem or one of its effects is about, or
 * fences the node. NULL: it does nothing about the problem now. */
const char *recovery_words(const struct world_cluster *wc, size_t cause, int64_t now_ms,
			   struct arena *arena);

/* The same as a statement. */
const struct statement *recovery_statement(const struct world_cluster *wc, size_t cause,
					   int64_t now_ms, struct arena *arena);

/* Whether recovery_words() can have a result for any problem. Ask this first, since it searches all resources for each problem. */
bool recovery_is_active(const struct world_cluster *wc);
