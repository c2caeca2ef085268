/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes files and directories that belong to the owner of the directory around them. Otherwise,
 * after "sudo -E" or a service's command that was tried as root, the owner could no longer write
 * them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

/* Opens a file with these flags of openat(2), and creates it if necessary (mode 0600). An existing file keeps its owner.
 * `dir` may be AT_FDCWD. -1 with errno. */
int owned_open(int dir, const char *path, int flags);

/* Makes the directories of a path (mode 0700); the last part is one, too, if the path ends with a
 * slash. */
bool owned_make_dirs(const char *path, struct error *err);

/* Gives a new file or directory at `path` to the owner of the directory around it. */
void owned_set_owner(int fd, int dir, const char *path);

/* Writes all data. Returns 0, or errno. */
int owned_write(int fd, const char *data, size_t len);
