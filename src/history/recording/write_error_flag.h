/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a recorder that cannot write signals this to processes that cannot open its lock file:
 * because the directory is gone, or belongs to another user, as with the packaged services.
 *
 * It holds a read lock on each directory above the recording, at an offset that stands for the rest
 * of the path. That needs neither disk space nor write access, and ends with the process. Any user
 * who can read such a directory could do the same, so no action may depend on it. */

#pragma once

#include <stdbool.h>

#include "base/vec.h"

/* Zero at first. */
struct write_error_flag {
	struct vec fds; /* int: the locked directories */
};

/* Repeat it while the fault lasts, since directories come and go. */
void write_error_flag_raise(struct write_error_flag *flag, const char *path);
void write_error_flag_clear(struct write_error_flag *flag);

/* By the nearest directory above `path` that this user can read. */
bool write_error_flag_is_raised(const char *path);
