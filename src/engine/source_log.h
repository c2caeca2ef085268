/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells a service's journal which sources it cannot read, since nobody sees a screen there. */

#pragma once

#include "base/map.h"

struct arena;
struct fleet;

/* Zero-initialize it. */
struct source_log {
	struct map is_failing; /* by "CLUSTER: SOURCE", for each source that has ever failed */
	struct arena *keys;
};

/* Writes one line to standard error for each source that has failed or recovered since the last
 * call. */
void source_log_update(struct source_log *log, struct fleet *fleet);

void source_log_done(struct source_log *log);
