/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Files for libconfuse, read by us: its own reading ends the program where the path is a directory,
 * and it counts each comment as three lines (3.3), so that messages would name the wrong one. */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"
#include "base/error.h"

/* Reads a file whole into `out` (empty; the caller ends it), its comments made blank. `missing`, which may
 * be NULL, says whether the file is just not there. Refuses what is no text or longer than
 * 512 KiB, a { or a quote that is never closed, typographic quotes, and an address without quotes, whose // would begin a
 * comment. */
bool conf_text_read(const char *path, struct bytes *out, bool *missing, struct error *err);

/* Whether a line has a value of several words without quotes: "interval = 5 s". */
bool conf_text_has_blank_value(const char *text, int line);
