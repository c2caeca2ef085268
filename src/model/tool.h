/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is known of the programs that steps run. A message file can name any program. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

/* How long an inspection waits for a server that hangs, as an argument. */
#define TOOL_TIMEOUT_S "10"

enum tool_flag {
	TOOL_UNPRIVILEGED = 1 << 0, /* any user can inspect with it */
	TOOL_PACEMAKER = 1 << 1, /* the group haclient may use it, also for changes */
	TOOL_CLUSTER_WIDE = 1 << 2, /* it shows the same on each node */
	TOOL_READS_CIB_FILE = 1 << 3, /* instead of a live cluster, with CIB_file set */
	TOOL_PRINTS_LOG = 1 << 4, /* its last lines matter most */
	TOOL_NEEDS_MEMBER = 1 << 5, /* it works on any member of the cluster, and nowhere else */
	TOOL_OF_HOST = 1 << 6, /* it shows the host, and a container would lack it */
	TOOL_PROMPTS = 1 << 7, /* it may ask questions on its standard input */
	TOOL_PAGES = 1 << 8, /* on a terminal, unless it gets --no-pager */
	TOOL_FINDS_CLUSTER =
		1 << 9, /* it runs where the operator is, and reaches the nodes from there */
};

/* False for an unknown program. */
bool tool_has(const char *program, enum tool_flag flag);

/* Whether a command keeps its connection open until its input ends, and has no timeout option. */
bool tool_holds_connection(const char *const *words, size_t count);
