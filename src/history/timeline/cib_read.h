/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads events from CIBs with a status: their operations, and the changes between two neighbours in time. The documents may
 * go forward or back in time, as long as each is the neighbour of the one before. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct cib_reader;
struct configured;
struct element;
struct reported;

struct cib_reader *cib_reader_new(struct reported *reported);
void cib_reader_free(struct cib_reader *reader); /* or NULL */

/* Reads the next document, of the source with this number. False with `err` if it is damaged; the events so far are kept. */
bool cib_reader_read(struct cib_reader *reader, const char *text, size_t len, int64_t at_ms,
		     uint32_t source, struct error *err);

/* Reads only the configuration of a CIB, to compare it with another one. False with `err` if the CIB is damaged. `out` must be empty, and
 * needs configured_done() in both cases. */
bool cib_read_configured(struct reported *reported, const char *text, size_t len,
			 struct configured *out, struct error *err);

/* Adds everything in <configuration> to `out`, and notes its nodes and resources in `reported`. */
void cib_list_configured(struct reported *reported, const struct element *configuration,
			 struct configured *out);
