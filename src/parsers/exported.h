/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts exported journals and the JSON of Docker and Loki into log lines. Formats of `journalctl -o`: json, json-pretty, json-seq,
 * json-sse, export and verbose. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct bytes;

/* Whether a text has one of these formats, by its beginning. */
bool exported_detect(const char *text, size_t len);

/* Replaces the text from this offset on with log lines, if it has one of these formats.
 * False with `err` if it had to skip damaged entries. */
bool exported_convert(struct bytes *text, size_t from, struct error *err);
