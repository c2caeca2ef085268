/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Paths on this host: those of a container's files, and those that a caller may name. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct arena;
struct stat;

/* Translates an absolute path from the mount namespace of a process to ours. NULL: its file system
 * is not mounted here. */
const char *host_path_find(int64_t pid, const char *path, struct arena *arena);

/* As lstat(2) after chroot(2) to `root`, where "" is ours. Below /proc/PID/root, the kernel would
 * follow an absolute link out of the container. Returns the path without links, or NULL. */
const char *host_path_resolve(const char *root, const char *path, struct arena *arena,
			      struct stat *out);

/* Likewise, as open(2) with O_PATH. */
int host_path_open(const char *root, const char *path, struct arena *arena);

/* The ID of the mount under a path of a process, as in /proc/PID/mountinfo; or NULL. */
const char *host_path_find_mount_id(int64_t pid, const char *path, struct arena *arena);

/* The device of the file system under a path without links, as "MAJOR:MINOR"; or NULL. On Btrfs
 * and overlays, stat(2) has another number than the kernel's own. */
const char *host_path_find_device(const char *path, struct arena *arena);

/* Where we have that mount's file system, or else the process. NULL: it is remote or detached. */
const char *host_path_find_local_mount(int64_t pid, const char *id, struct arena *arena);

/* Whether the caller may have no more than a sudo role. */
bool host_path_is_restricted(void);

/* A sudo rule may allow this program as root with any arguments. Its user may learn whether a file
 * exists only if everyone can, and have it parsed only if it is one of root's *.conf files.
 * Both are false for a remote file, which could hang. */
bool host_path_may_test(const char *path, struct arena *arena);
bool host_path_may_parse(const char *path, struct arena *arena);
