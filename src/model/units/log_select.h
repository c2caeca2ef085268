/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the few lines of a log that an operator would stop at. Pure. */

#pragma once

#include <stddef.h>

#include "model/excerpt.h"
#include "model/units/log_search.h"

/* Of the lines that match a search, takes the latest errors of the highest ranks, or without any,
 * the last lines. Each message appears once, with its continuation and without its prefix. `lines`
 * and `out` have the oldest first. Returns the count in `out`. */
size_t log_select(const struct log_search *search, const struct excerpt_line *lines, size_t count,
		  struct arena *arena, struct excerpt_line out[static EXCERPT_LINES_MAX]);
