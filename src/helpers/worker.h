/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The main loop of a channel's worker (base/channel_wire.h). */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"
#include "base/channel_wire.h"

/* Whether the first argument is CHANNEL_REPEAT. */
bool worker_is_wanted(int argc, char **argv);

/* Calls `answer` for each query, until the input ends. SIGALRM kills the process if one call takes
 * `limit_s`. `out` is empty at first. */
void worker_run(enum channel_reply (*answer)(void *user, struct bytes *out), void *user,
		unsigned limit_s);

/* as_root() while an alarm is set, as in `answer`. The new process answers the current query. */
void worker_as_root(int argc, char **argv);
