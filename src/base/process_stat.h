/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads /proc/PID/stat, which any user can. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct process_stat {
	char name[64]; /* at most 15 characters, except for a kernel thread */
	char state; /* a letter of proc_pid_stat(5): T is stopped, and Z a zombie */
	int64_t parent;
	int64_t started; /* clock ticks since boot */
};

/* False if the process is gone or hidden, which leaves `out` zeroed. */
bool process_stat_read(int64_t pid, struct process_stat *out);

/* The same in another directory than "/proc". `dir` and `proc` are for openat(2). */
bool process_stat_read_at(int dir, const char *proc, int64_t pid, struct process_stat *out);
