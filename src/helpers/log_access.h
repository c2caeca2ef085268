/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads log files for the user who started this program. Through sudo, only the logs of Pacemaker
 * and of deployments are open, since others may contain secrets. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct bytes;

/* Whether the user has only a sudo role, and not all rights. */
bool log_access_is_limited(void);

bool log_access_is_open(const char *path);

/* Appends at most `most` bytes from the end of a file. False if it is closed or unreadable. */
bool log_access_read(const char *path, size_t most, struct bytes *out);

/* Makes one line of a text, and masks it before it leaves this program. Returns `out`. */
const char *log_access_clean(const char *text, size_t len, char *out, size_t size);
