/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The recorded diagnosis: a period's first sample (history/outages/sample.h), and then each change
 * of an entity's state or cause. Pure. */

#pragma once

#include "history/index/codec.h"
#include "history/index/index.h"

struct availability;
struct sample;
struct sample_table;

/* Zero-initialize one for each period. */
struct transitions_writer {
	struct codec codec;
	struct sample_table *table;
};

/* The first sample must be whole. NULL: nothing was recorded from this moment on. */
void index_transitions_write(struct transitions_writer *writer, const struct sample *sample,
			     int64_t at_ms);

/* Returns the part, and leaves the writer ready for another period. */
struct bytes index_transitions_end(struct transitions_writer *writer);

/* Adds a span to an availability record. Both times are included. */
void index_transitions_read(const struct recording_index *index, int64_t from_ms, int64_t to_ms,
			    struct availability *availability);
