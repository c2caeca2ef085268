/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads processes from /proc. Only root and a process's own user can see its open files and its
 * environment. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/vec.h"
#include "model/network/site_process.h"

struct arena;

struct process {
	int64_t pid;
	int64_t parent;
	int64_t started; /* clock ticks since boot */
	const char *name; /* at most 15 characters */
	const char *program; /* from process_list(): its executable's name, or else argv[0]'s */
};

struct process_file {
	int64_t fd;
	const char *target; /* a path, or "socket:[INODE]" */
};

/* False if the process is gone or hidden. */
bool process_read(int64_t pid, struct arena *arena, struct process *out);

/* Its real user and group. The owner of /proc/PID is root for any process that is not dumpable. */
bool process_read_user(int64_t pid, struct arena *arena, uid_t *uid, gid_t *gid);

/* Replaces a process with its parent. False if that is init, or unknown. */
bool process_ascend(struct process *process, struct arena *arena);

/* Appends all processes, as struct process: the oldest first, but init last. All callers share one
 * table, which always has the current IDs. A process that has run for a while, other than a shell,
 * rarely changes, so its details can be half its age old, and at most two minutes. */
void process_list(struct arena *arena, struct vec *out);

/* "/proc/PID" */
const char *process_directory(int64_t pid, struct arena *arena);

/* See site_process_judge(). */
enum site_standing process_judge(int64_t pid, const char *programs, struct arena *arena);

/* A file and a link in /proc/PID; "" if it is unreadable. */
char *process_read_text(int64_t pid, const char *name, struct arena *arena);
const char *process_read_link(int64_t pid, const char *name, struct arena *arena);

/* Appends the open files, as struct process_file; of a busy server, only the first thousands. */
void process_list_files(int64_t pid, struct arena *arena, struct vec *out);

/* The same, up to where a busy server has only its clients' sockets. False if it has more. */
bool process_list_own_files(int64_t pid, struct arena *arena, struct vec *out);

/* Appends the inodes of the sockets in process_list_files(), as const char *. */
void process_list_sockets(int64_t pid, struct arena *arena, struct vec *out);

/* The Pacemaker resource whose agent started the process or an ancestor; NULL: unknown. */
const char *process_find_resource(int64_t pid, struct arena *arena);

/* A variable in the environment of the process, or of the nearest ancestor that has it; or NULL.
 * Only the site's processes count. */
const char *process_find_variable(int64_t pid, const char *name, struct arena *arena);

/* Appends the children of a process that has one thread, as int64_t. */
void process_list_children(int64_t pid, struct arena *arena, struct vec *out);
