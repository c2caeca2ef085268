/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The age of segments, for retention. Only time that the monotonic clock confirms counts, so no
 * setting of the wall clock makes a segment older. Neither does a host that is off. Pure. */

#pragma once

#include "history/recording/scanner.h"

/* A walk from the newest segment to the oldest. It begins with `at` set to the present. */
struct age_walk {
	struct record_time at;
	int64_t age_ms; /* of that moment */
};

/* Steps back over a segment of `size` bytes. Returns the minimum age of its last record. */
int64_t age_step_back(struct age_walk *walk, const struct scanner_input *segment, uint64_t size);
