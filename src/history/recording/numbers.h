/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the numbers that a recording keeps beside its documents: HAProxy's counters, and the durations of operations. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/vec.h"

struct arena;
struct failed_requests;
struct reader;
struct recorded_operation;
struct traffic;

/* Gets the numbers, in the order of time. Arguments are valid during the call. */
struct numbers_taker {
	/* The counts of a HAProxy in one span of time; `haproxy` is the name of its source. May be NULL. */
	void (*traffic)(void *user, const char *haproxy, const struct traffic *items, size_t count);
	/* May be NULL. */
	void (*failed)(void *user, const char *haproxy, const struct failed_requests *failed);
	/* May be NULL. */
	void (*operation)(void *user, const struct recorded_operation *operation);
	bool backends_only; /* `traffic` gets only the errors of other rows */
	void *user;
};

/* Passes the counters of a span to a taker. Both times are included. */
struct numbers_source {
	void (*read)(const void *user, int64_t from_ms, int64_t to_ms,
		     const struct numbers_taker *taker);
	const void *user;
};

/* Reads the numbers from `from_ms` to `to_ms` in an open segment, and skips damaged records. */
void numbers_read_open(struct reader *reader, int64_t from_ms, int64_t to_ms,
		       const struct numbers_taker *taker);

/* The same for the file of a segment. False with `err` if it cannot be read. */
bool numbers_read_segment(const char *path, int64_t from_ms, int64_t to_ms,
			  const struct numbers_taker *taker, struct error *err);

/* Cuts the span into DAY_POINTS pieces, and adds up the sessions of each backend in all HAProxys. Returns struct day_sessions sorted
 * by name, with names in the arena; empty if nothing was recorded. The caller calls vec_done(). */
struct vec numbers_read_sessions(const struct numbers_source *source, int64_t from_ms,
				 int64_t to_ms, struct arena *arena);
