/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Starts a child process that is connected to its parent. */

#pragma once

#include <sys/types.h>

enum child_link {
	CHILD_PIPE, /* the child writes, and the parent reads */
	CHILD_STREAM, /* a socket pair */
	CHILD_PACKETS, /* a socket pair that keeps message boundaries */
};

/* Returns as fork(), and sets `fd` to each process's own end, which is close-on-exec. The child
 * also inherits the parent's end. After a failure, nothing is open and `fd` is unchanged. */
pid_t child_fork(enum child_link link, int *fd);
