/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The index of a recording (doc/formats/holter-index-1.md): the changes in its diagnosis, its events
 * and its backends' counters. Each period stands alone, so any of them can be rebuilt from the
 * documents, which engine/replay/indexer.h does. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/vec.h"

struct saved_history;
struct saved_silence;

enum index_part {
	INDEX_ZONE, /* the name of the time zone that had to be assumed; mostly empty */
	INDEX_TRANSITIONS,
	INDEX_EVENTS,
	INDEX_COUNTERS,
	INDEX_INCIDENTS,
	INDEX_PART_COUNT
};

struct index_period {
	int64_t from_ms;
	int64_t to_ms; /* not included */
	size_t first_document;
	size_t document_count;
	size_t diagnosis; /* the document that holds at its start, or SIZE_MAX */
	uint64_t inputs; /* a hash of all that was recorded for it */
	struct bytes parts[INDEX_PART_COUNT];
};

struct recording_index {
	const struct saved_history *saved;
	struct vec
		periods; /* struct index_period, by time; only those in which something happened */
};

/* Lists the periods that a span needs, still without their parts. */
struct recording_index index_plan(const struct saved_history *saved, int64_t from_ms,
				  int64_t to_ms);

void index_clear_period(struct index_period *period);
void index_done(struct recording_index *index);

/* When the last status before a silence of Pacemaker stops counting for hosts that are not polled;
 * INT64_MAX if the silence is shorter. No record marks that moment, but it needs a sample. */
int64_t index_find_expiry_ms(const struct saved_history *saved,
			     const struct saved_silence *silence);
