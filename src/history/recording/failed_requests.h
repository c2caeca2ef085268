/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records exactly when many requests to a frontend or backend failed. The other counters (traffic.h) are recorded by the minute, which is
 * too coarse for downtime. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

struct arena;
struct bytes;

/* Zero-initialize one for each HAProxy. */
struct failed_requests_memory {
	struct vec rows; /* the counters of the last response */
	struct vec bursts; /* that are still going on */
	int64_t read_ms; /* of the last response */
};

void failed_requests_done(struct failed_requests_memory *memory);

/* Compares a response of HAProxy with the last one. Appends a record if bursts of failures have ended, or have lasted a minute. `now_ms`
 * is monotonic. */
void failed_requests_keep(struct failed_requests_memory *memory, const char *answer, size_t len,
			  int64_t now_ms, struct bytes *out);

/* Appends a record of the bursts that are still going on, if there are any. */
void failed_requests_flush(struct failed_requests_memory *memory, int64_t now_ms,
			   struct bytes *out);

/* Adds the bursts of a record from `at_ms`: struct failed_requests, with names in the arena. False if it has another format. */
bool failed_requests_read(const char *text, size_t len, int64_t at_ms, struct arena *arena,
			  struct vec *out);
