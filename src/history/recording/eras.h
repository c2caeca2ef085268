/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which settings of a recorder's wall clock were right, where they contradict each other.
 * An era is a part of a recording under one setting. Pure.
 *
 * The monotonic clock proves how much time has passed at least. A correct wall clock can gain on
 * it, while the host is off or suspended, but never falls back. So the most credible sequence of
 * eras whose lead never shrinks keeps its times, and the others move in between, whole. */

#pragma once

#include "base/clock.h"
#include "history/recording/record.h"

/* A setting that lasts this long is no brief error. */
#define ERAS_SETTLED_MS CLOCK_HOUR_MS
/* Searches go back over this many settings, which keeps the cost linear. */
#define ERAS_LOOKBACK 256

struct era {
	struct record_time from;
	struct record_time to;
	int64_t held_ms; /* its length without the steps that were undone */
	bool is_stepped; /* the recorder saw the step that began it */

	/* Set by eras_place(). */
	int64_t shift_ms;
	int64_t drift_ms; /* how far the clock had run ahead by the end */
	int64_t skipped_ms; /* how much of that step remains as a gap */
};

/* `eras` are in the order of recording, and `now_ms` is the reader's wall clock. */
void eras_place(struct era *eras, size_t count, int64_t now_ms);

/* Corrects a time of an era that has been placed. */
int64_t eras_correct(const struct era *era, int64_t wall_ms);
