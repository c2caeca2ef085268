/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The text of the records `requests` and `failures` (doc/formats/holter-recording-1.md). Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/day.h"

struct arena;
struct bytes;

/* A higher count is damage. The limit keeps sums from overflowing. */
#define REQUEST_LINES_COUNT_MOST (INT64_C(1) << 40)

/* Each appends a line, after the record's head if `out` is empty. A negative
 * `response_ms` is unknown. */
void request_lines_put_count(struct bytes *out, int64_t span_ms, const char *backend, int64_t ended,
			     int64_t failed, int64_t response_ms);
void request_lines_put_alarm(struct bytes *out, int64_t now_ms,
			     const struct failed_requests *alarm);

/* A backend's row with only the counts of its series. */
struct traffic request_lines_make_count(const char *backend, int64_t from_ms, int64_t to_ms,
					int64_t ended, int64_t failed);

/* Reads a record from `at_ms` into `counts` (struct traffic) or `alarms` (struct failed_requests),
 * with names in the arena. False if it is damaged or of another kind. */
bool request_lines_read(const char *text, size_t len, int64_t at_ms, struct arena *arena,
			struct vec *counts, struct vec *alarms);
