/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides when a diagnosis is recorded: at once if a state or cause has changed, and less and less
 * often while only details do, such as figures. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"

struct problems;

/* Zero-initialize it. */
struct pace {
	struct bytes facts; /* as they were last recorded */
	struct bytes document; /* likewise */
	int64_t compared_ms; /* monotonic: when the details last were */
	int64_t pause_ms; /* until the next comparison */
	bool is_pending; /* the details may have changed since */
};

/* Whether `pace->document` is new. Call it after each run of the rules (`is_new`), and each second. */
bool pace_update(struct pace *pace, const struct problems *problems, bool is_new, int64_t now_ms);

/* A source has changed, so a new detail is more than a figure that ticks. */
void pace_hurry(struct pace *pace);

void pace_done(struct pace *pace);
