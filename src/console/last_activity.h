/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the changes since the user last pressed a key, for users who come back to a console or open one again. Pure. */

#pragma once

#include <stdint.h>

#include "base/bytes.h"
#include "model/severity.h"
#include "model/world.h"

struct arena;

/* A user who presses no key for this long is away. */
#define LOOKED_AWAY_MS ((int64_t)5 * 60 * 1000)

/* A line of the saved state (console/saved_state.h): "looked MS". Restoring returns CLOCK_UNKNOWN if there is none. */
void last_activity_save(int64_t looked_ms, struct bytes *out);
int64_t last_activity_restore(const char *lines);

/* Returns a line in the arena about the changes since then, with its worst mark. NULL: none, or the user is not away. */
const char *last_activity_text(const struct world *world, int64_t looked_ms, struct arena *arena,
			       enum mark *mark);
