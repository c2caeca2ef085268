/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines of all logs of a saved history, sorted by time, to find those that were written until a
 * moment. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct bytes;
struct saved_history;
struct replay_logs;
struct vec;
struct zone;

/* Reads the logs; NULL if there are none. `zone` is assumed if they show none; NULL: the user's.
 * `notes` (struct error) gets that assumption, and each log that is read only up to its damage. */
struct replay_logs *replay_logs_new(const struct saved_history *saved, const struct zone *zone,
				    struct vec *notes);
void replay_logs_free(struct replay_logs *logs); /* or NULL */

int64_t replay_logs_last_ms(const struct replay_logs *logs);

/* Appends the last lines that had been written by `at_ms`: `size` bytes, or up to a line more. */
void replay_logs_append(const struct replay_logs *logs, int64_t at_ms, size_t size,
			struct bytes *out);
