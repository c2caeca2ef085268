/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the processes that have listening sockets open. The kernel has no index for that, so this
 * looks in the likely places first, and remembers the results. */

#pragma once

#include <stddef.h>
#include <stdint.h>

/* Sets each of `pids` to the oldest process with that socket, other than systemd; 0: unknown.
 * `inodes` are decimal, or NULL. It ends early if output_programs_are_late(). */
void socket_owners_find(const char *const *inodes, size_t count, int64_t *pids);
