/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The decoded counters of one record, and their form in a stash (history/cache/stash.h). A record names its rows only by number, so that decoding it
 * takes HAProxy's whole table. */

#pragma once

#include <stdint.h>

#include "base/vec.h"

struct bytes;
struct stash_reader;

struct counted_record {
	int64_t at_ms;
	const char *haproxy; /* the name of its source */
	struct vec items; /* struct traffic, all of the same time */
	struct vec bursts; /* struct failed_requests */
};

void counted_write(const struct counted_record *record, struct bytes *out);

/* Replaces the record's contents. Its texts point into the entry. */
void counted_read(struct stash_reader *in, struct counted_record *record);

void counted_done(struct counted_record *record);
