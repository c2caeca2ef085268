/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a moment as the user types it: "2h" ago, "2026-12-20T08:00:00Z", "2026-12-20 08:00", "08:00", "today", "yesterday 08:00". */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

struct zone;

/* A duration counts back from `now_ms`, a time of day is the last one before it. `zone` is for times without a zone;
 * NULL: that of this process. False with `err`, which has the expected forms. */
bool moment_parse(const char *text, int64_t now_ms, const struct zone *zone, int64_t *out_ms,
		  struct error *err);
