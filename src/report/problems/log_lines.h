/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines of logs that were read for a problem, as every output words them. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/problem.h"

/* "11:02:07 node2: MESSAGE" for each line, or that a log has none. `is_brief`: only the best one
 * of each log. `problem` may be NULL. */
struct names log_lines_of(const struct problem *problem, bool is_brief, int64_t now_ms,
			  struct arena *arena);
