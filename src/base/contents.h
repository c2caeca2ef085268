/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads what a descriptor, a file or a link contains. These functions block, so they are for local
 * files, /proc, and the pipes of a process that has no event loop. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct bytes;

/* Appends everything up to the end of the input. False with errno. If there are more than `max`
 * bytes, that is EFBIG, and the first `max` are appended. */
bool contents_read(int fd, size_t max, struct bytes *out);

/* The first `max` bytes of a file, which the caller frees; "" if it is unreadable. */
struct bytes contents_read_file(const char *path, size_t max);

/* Fills `out` with the start of a file and a NUL, by a single read. Returns its length, which is 0
 * if the file is unreadable. `dir` is for openat(2). */
size_t contents_read_start(int dir, const char *path, char *out, size_t size);

/* The target of a symbolic link. NULL with errno. */
const char *contents_read_link(const char *path, struct arena *arena);
