/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the files of a directory for additional files, such as /etc/holter/conf.d. */

#pragma once

#include "base/error.h"

struct arena;

/* Maximum number of files in a directory. */
#define DIR_FILES_MAX 10000

/* Returns the paths of all files with this ending (".conf") except hidden ones, sorted by name and NULL-terminated. NULL with
 * `err` if the directory is unreadable, or has too many. */
const char *const *dir_files(const char *path, const char *ending, struct arena *arena,
			     struct error *err);
