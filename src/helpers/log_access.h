/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads log files for the user who started this program. Through sudo, only the logs of Pacemaker
 * and of deployments are open, since others may contain secrets. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct bytes;

#define LOG_ACCESS_PACEMAKER     "/var/log/pacemaker/pacemaker.log"
#define LOG_ACCESS_OLD_PACEMAKER "/var/log/cluster/corosync.log"

/* Whether the user has only a sudo role, and not all rights. */
bool log_access_is_limited(void);

/* Whether a file is named like a log. Outside of /var/log, only those are open, also once
 * they are rotated. */
bool log_access_has_name(const char *path);

/* Whether it is named like a log of requests, statements or logins. */
bool log_access_is_of_clients(const char *path);

bool log_access_is_open(const char *path);

/* The latest uncompressed file that a log was rotated to: "PATH.1" or "PATH-DATE". Or NULL. */
const char *log_access_find_rotated(const char *path, struct arena *arena);

/* Returns a descriptor, or -1 unless it is an open, readable, regular file. */
int log_access_open(const char *path);

/* Appends at most `most` bytes from the end of a file. False if it is closed or unreadable. */
bool log_access_read(const char *path, size_t most, struct bytes *out);

/* Makes one line of a text, and masks it before it leaves this program. Returns `out`. */
const char *log_access_clean(const char *text, size_t len, char *out, size_t size);
