/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a running daemon's program and files, from its arguments, its open files and its mounts.
 * An argument is reported only if it is the path of a file, so no secret is. */

#pragma once

#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;
struct process_file;

/* Sets the program, the configuration files and the logs. */
void daemon_files_describe(int64_t pid, struct arena *arena, struct network_daemon *daemon);

/* The arguments that seem to name configuration files. They are unverified: never report them. */
struct names daemon_files_name_configs(int64_t pid, struct arena *arena);

bool daemon_files_is_log(int64_t pid, const struct process_file *file, struct arena *arena);

/* Appends the files in which a resource agent may keep a process ID, as const char *. */
void daemon_files_list_pid_files(struct arena *arena, struct vec *out);

/* Sets the working directory, and those pid files that name the process or its master. */
void daemon_files_match_pid_files(int64_t pid, const struct vec *candidates, struct arena *arena,
				  struct network_daemon *daemon);
