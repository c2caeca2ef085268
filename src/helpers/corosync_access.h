/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* corosync logs two errors for each connection that it refuses, so holter does not just try. */

#pragma once

#include <stdbool.h>

/* False if nothing lets this user connect. corosync admits root, the users and groups of its
 * "uidgid" sections, and Pacemaker's group. Source: corosync.conf(5), corosync_overview(7). */
bool corosync_access_is_possible(void);
