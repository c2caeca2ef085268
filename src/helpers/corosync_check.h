/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Has a stopped corosync check its configuration, without a line in any log. */

#pragma once

struct arena;

/* Returns corosync's words for the mistake in corosync.conf. NULL if there is none, if the file
 * could not be checked, or if corosync is running. */
const char *corosync_check_find_error(struct arena *arena);
