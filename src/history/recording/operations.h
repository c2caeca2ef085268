/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records how long operations took: with each CIB, those that are new since the previous one. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/slice.h"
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

/* An operation that has succeeded. Its slices point into the text that was read. */
struct recorded_operation {
	struct slice node;
	struct slice resource;
	struct slice agent; /* "ocf:heartbeat:IPaddr2" */
	struct slice operation; /* "start" */
	int64_t interval_ms; /* 0: not recurring */
	int64_t at_ms; /* when it ended, by the clock of its node */
	int64_t took_ms;
	int64_t waited_ms; /* before it began */
};

/* Reads the next operation, and moves `rest` past it. Skips other lines. False at the end. */
bool operations_next(struct slice *rest, struct recorded_operation *out);
