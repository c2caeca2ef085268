/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Connections to HAProxy. Each function sets errno if it fails. */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"

/* Returns a descriptor, or -1. */
int stats_socket_connect(const char *path);

/* The same, only for a stats socket of an HAProxy that root has started. The error reveals nothing
 * about any other path: it is EACCES, or ECONNREFUSED if no HAProxy is running. */
int stats_socket_connect_verified(const char *path);

/* Whether a path passes that check, also for an HAProxy in another network namespace. */
bool stats_socket_has_owner(const char *path);

/* For HAProxy's own directories: verifies only a link, which a container may have put there. */
int stats_socket_connect_in_place(const char *path);

/* Appends the response to PAGE_WIRE_LOCATE. */
void stats_socket_locate_all(struct bytes *out);

/* Sends `line` and a newline, appends the response and closes `fd`, which may be -1. */
bool stats_socket_converse(int fd, const char *line, struct bytes *out);
