/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The world as a stranger may see it: the same states, levels, problems and incidents, without the
 * text that holter has taken from logs, files, recordings and the CIB's parameters.
 *
 * Such text cannot be recognized afterward, least of all in a recorder's diagnosis. So every member
 * that can quote is left out, whatever it holds. Pure. */

#pragma once

#include <stdint.h>

#include "base/vec.h"
#include "model/world.h"

#define REDACTED_ALL SIZE_MAX

/* Zero-initialize it. */
struct redacted {
	struct arena *arena;
	struct vec events; /* struct events *: the copies */
};

/* The result borrows from `world`, and lasts until redacted_done(). If `only` is an index, the other
 * clusters have nothing but their names and sources. */
const struct world *redacted_make(struct redacted *redacted, const struct world *world,
				  size_t only);
void redacted_done(struct redacted *redacted);
