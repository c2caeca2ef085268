/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records HAProxy's counters: from time to time their increase, by the rows of the recorded answer (haproxy_state.h).
 * Errors come soon and are few. Sessions, requests and bytes come the less often the more rows there are. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

struct arena;
struct bytes;

/* The pause after a record, for each of its bytes, so that 1,000 servers take no more space than 20. */
#define TRAFFIC_MS_PER_BYTE 200

/* Each part has records of its own. */
enum traffic_part { TRAFFIC_ERRORS = 0, TRAFFIC_PROXIES, TRAFFIC_SERVERS, TRAFFIC_PART_COUNT };

/* The counters of a part when it was last read. Zero-initialise TRAFFIC_PART_COUNT of them for each HAProxy. */
struct traffic_memory {
	struct vec rows;
	bool begun;
	int64_t told_ms;
	size_t told_bytes;
};

void traffic_memory_done(struct traffic_memory *memory);

/* Appends the increase since the last time, if that is due. `now_ms` is monotonic. False if there is nothing to record. */
bool traffic_keep(struct traffic_memory *memory, enum traffic_part part, const char *answer,
		  size_t len, int64_t now_ms, struct bytes *out);

/* Reads the names of the rows of a recorded answer: struct traffic_row, with strings in the arena. */
struct traffic_row {
	const char *proxy;
	const char *name;
	bool is_proxy; /* a frontend or backend */
};
void traffic_read_rows(const char *kept, size_t len, struct arena *arena, struct vec *rows);

/* Adds the counts up to `to_ms`: struct traffic. Rows without a line counted 0, and are left out if this is about
 * errors. False if the text has another format. */
bool traffic_read(const char *text, size_t len, const struct vec *rows, int64_t to_ms,
		  struct vec *out);

/* The part that a text is about; TRAFFIC_PART_COUNT if it has another format. */
enum traffic_part traffic_read_part(const char *text, size_t len);
