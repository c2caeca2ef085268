/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Completes the paths that a user types. */

#pragma once

#include <stddef.h>

struct arena;

/* The offset of the last part of a path, after its last slash. */
size_t file_last_part(const char *path);

/* Lists the names in the directory of a path that begin like its last part: sorted, directories
 * with a slash at the end. Leaves out names that cannot be typed or shown, and those that begin
 * with a dot unless it was typed. Returns their number; all in `arena`. Blocks while it reads the
 * directory. */
size_t file_names(const char *path, struct arena *arena, const char *const **names);
