/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shortens HAProxy's answer for a recording, and restores it. Keeps states, checks and weights, without the counters,
 * which change each second. Keeps the time when a server entered its state, not the age. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/csv.h"
#include "base/map.h"
#include "base/vec.h"

struct server_states;

/* The rows of the previous answer. Zero-initialise one for each HAProxy. */
struct haproxy_state_memory {
	struct vec rows;
	struct arena *arena; /* of `addresses`; NULL: none was set */
	struct map addresses; /* "backend/server" to an index into `address_texts` */
	const char **address_texts;
};

void haproxy_state_memory_done(struct haproxy_state_memory *memory);

/* Sets the addresses for servers that have none in later answers. */
void haproxy_state_set_addresses(struct haproxy_state_memory *memory,
				 const struct server_states *states);

/* Appends the short form of the answer at `at_ms`. False if it has no table. */
bool haproxy_state_keep(struct haproxy_state_memory *memory, const char *text, size_t len,
			int64_t at_ms, struct bytes *out);

/* Appends the restored answer, as HAProxy would have given it at `at_ms`. */
void haproxy_state_restore(const char *kept, size_t len, int64_t at_ms, struct bytes *out);

/* Appends the header and those rows of the short form `kept` that differ from `before`, as a short form. False if anything else differs:
 * the lines before the header, or the names, number or order of the rows. */
bool haproxy_state_find_changes(const struct bytes *before, const struct bytes *kept,
				struct bytes *out);

/* Reads HAProxy's answer to `show info` and `show stat`, record by record. Pure. */

/* More columns than HAProxy has. Further ones are ignored. */
#define STATISTICS_CELLS_MAX 256

struct statistics {
	struct csv_reader reader;
	struct csv_record record; /* the current one */
	struct csv_cells cells; /* of the record, once it was split */
	uint32_t ends[STATISTICS_CELLS_MAX];
	struct bytes scratch;
	const char *text; /* the rest of the answer */
	const char *end;
};

void haproxy_state_begin(struct statistics *answer, const char *text, size_t len);
void haproxy_state_done(struct statistics *answer);

/* Skips the lines before the header of the table, and finds the indexes of these columns in it: STATISTICS_CELLS_MAX if one is missing.
 * False if there is no table. `facts` (or NULL) gets the lines of `show info` that stay the same while the process lives. */
bool haproxy_state_find_columns(struct statistics *answer, const char *const *names, size_t count,
				size_t *at, struct bytes *facts);

/* Reads the next row of the table; false at the end. */
bool haproxy_state_next_row(struct statistics *answer);

/* The same, but faster: only the first `count` cells are valid. */
bool haproxy_state_next_cells(struct statistics *answer, size_t count);

/* Returns a cell of the row; an empty one if there is none. */
struct slice haproxy_state_cell(const struct statistics *answer, size_t at);

/* Returns a hash of the names of a row. */
uint32_t haproxy_state_key(struct slice proxy, struct slice name);
