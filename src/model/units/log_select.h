/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a step's search on the lines of a log. Pure. */

#pragma once

#include "base/vec.h"
#include "model/excerpt.h"
#include "model/units/log_search.h"

struct log_picks {
	struct excerpt_line lines[EXCERPT_LINES_MAX]; /* the best first, without their prefixes */
	size_t count;
	bool has_usual; /* matches were left out because the log had them before, too */
};

/* Picks the matches between two times that model/units/log_ranking.h ranks highest. `lines` has struct
 * excerpt_line, the oldest first, and should begin earlier. */
void log_select(const struct log_search *search, const struct vec *lines, int64_t from_ms,
		int64_t until_ms, struct arena *arena, struct log_picks *picks);
