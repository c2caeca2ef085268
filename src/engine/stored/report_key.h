/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Everything that the output of `holter report` depends on, as a key for history/cache/cache.h. */

#pragma once

#include <stdint.h>

struct bytes;
struct past;
struct settings;

/* `past` must have a stamp. Call it before anything else is read for the report. */
void report_key_write(const struct settings *settings, const struct past *past, int64_t from_ms,
		      int64_t to_ms, struct bytes *key);

/* Only what the reading of a recording depends on: reports of any span and format share it. */
void report_key_write_context(const struct settings *settings, struct bytes *key);
