/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Walks the open files of a process, which only root and its own user can see. A server has one for
 * each client, so a caller should stop as early as it can. */

#pragma once

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct descriptors {
	/* The current one. */
	int64_t fd;
	char target[PATH_MAX]; /* a path, or "socket:[INODE]" */
	const char *inode; /* of a socket, in decimal; otherwise NULL */

	int directory;
	char digits[24];
	char entries[2048];
	size_t at;
	size_t len;
};

/* `process` is "/proc/PID". If that fails, the walk is empty. Always call descriptors_close(). */
void descriptors_open(struct descriptors *walk, const char *process);

/* Advances in ascending order. False at the end. */
bool descriptors_next(struct descriptors *walk);

void descriptors_close(struct descriptors *walk);
