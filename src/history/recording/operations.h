/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records how long operations took: with each CIB, those that are new since the previous one. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/vec.h"

struct xml_element;

/* The operations that are already recorded. Zero-initialise one for each source of CIBs. */
struct operations_memory {
	struct vec told; /* uint64_t: a hash of each operation in the previous CIB, sorted */
	struct bytes
		fresh; /* text to record with the last CIB; empty: nothing has ended since the previous one */
};

void operations_memory_done(struct operations_memory *memory);

/* Sets `fresh` to the operations that have succeeded since the previous CIB. */
void operations_keep(struct operations_memory *memory, const struct xml_element *cib);

/* Appends the fencing of a node, as an operation "stonith" whose resource is the node. */
void operations_put_fencing(const char *node, int64_t at_ms, int64_t took_ms, struct bytes *out);

/* An operation that has succeeded. Strings are borrowed, and not NUL-terminated. */
struct operation_word {
	const char *text;
	size_t len;
};
struct recorded_operation {
	struct operation_word node;
	struct operation_word resource;
	struct operation_word agent; /* "ocf:heartbeat:IPaddr2" */
	struct operation_word operation; /* "start" */
	int64_t interval_ms; /* 0: not recurring */
	int64_t at_ms; /* when it ended, by the clock of its node */
	int64_t took_ms;
	int64_t waited_ms; /* before it began */
};

/* Reads the next operation, and moves `text` behind it. Skips other lines. False at the end. */
bool operations_next(const char **text, const char *end, struct recorded_operation *out);
