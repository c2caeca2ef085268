/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Memoizes the reading of a recording's states in periods of fixed length, so that a span that has moved is read only at its two ends.
 * An entry's key covers the period's documents and silences, and all that the readers remember at its start: with or without an entry,
 * the result is the same. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/vec.h"
#include "history/cache/stash.h"
#include "history/timeline/reported_delta.h"

/* Periods begin at multiples of this. */
#define PERIOD_MS (6 * CLOCK_HOUR_MS)

struct period {
	int64_t from_ms;
	int64_t to_ms; /* not included */
	size_t first_document;
};

/* How a struct state_watcher takes part. Between `begin` and `end`, it either applies an entry or gets the period's states. */
struct period_hooks {
	/* Returns a hash of what it remembers. */
	uint64_t (*begin)(void *user, const struct period *period);
	/* False, without any change, if the entry does not fit. */
	bool (*apply)(void *user, const struct period *period, struct stash_reader *in);
	void (*write)(void *user, const struct period *period, struct bytes *out);
	void (*end)(void *user);
};

/* Set the first five members, which are borrowed, and zero the others. */
struct periods {
	const struct past *past; /* with a stash */
	const struct state_watcher *watcher; /* with hooks */
	struct state_reader *states;
	struct reported *said;
	size_t *configuration; /* the caller's last document of a configuration, plus 1; or 0 */

	size_t next_document;
	struct vec lasts; /* size_t: each source's last document before that one */
	/* The current period. */
	struct period period;
	struct stash_key key;
	struct reported_delta delta;
	size_t first_known; /* index of state_reader_known() */
	bool is_memoizable;
};

/* Begins a period, after all earlier states. True: its entry was applied. False: read its states, and then call periods_store(). */
bool periods_recall(struct periods *periods, int64_t from_ms);

/* `is_whole`: all documents were readable. */
void periods_store(struct periods *periods, bool is_whole);

/* Leaves the state reader ready for the states after the last period. */
void periods_done(struct periods *periods);
