/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problem of an entity, as text to copy into a shell, a ticket or a chat. Texts are clean, and
 * live in the arena. */

#pragma once

#include <stdint.h>

#include "base/arena.h"
#include "model/subject.h"
#include "model/world.h"

/* The most severe problem that is this subject, or is about it or something below it; NULL: none. With `command`, only problems that have a
 * next command count. */
const struct problem *finding_worst_problem(const struct world_cluster *wc,
					    const struct subject *subject, bool command);

/* The next command of a problem in one line. */
const char *finding_command(const struct world_cluster *wc, const struct problem *problem,
			    struct arena *arena);

/* All that is known about a problem, with its effects, in lines that end with a line feed. */
const char *finding_text(const struct world_cluster *wc, const struct problem *problem,
			 int64_t now_ms, struct arena *arena);
