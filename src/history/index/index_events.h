/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the states of a period report: events, operations, and the names that they need. They are
 * stored unmerged, because a later report can change the time or cause of an earlier one. Pure. */

#pragma once

#include "history/index/index.h"

struct reported;

/* Where a period begins in the lists of a struct reported. */
struct events_mark {
	size_t event;
	size_t operation;
};

/* Call it before the period's states are read into `reported`. */
struct events_mark index_events_begin(struct reported *reported);

/* Returns the part. `notes`: sentences about unreadable documents. */
struct bytes index_events_write(struct reported *reported, struct events_mark mark,
				const struct vec *notes, const struct index_period *period);

/* Adds what the documents from `since_ms` on have reported. `user` is a struct recording_index. */
void index_events_read(const void *user, int64_t since_ms, struct reported *reported,
		       struct vec *notes);
