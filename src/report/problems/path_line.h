/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The path of a service as a line from its clients to where it breaks, the same for every output:
 *
 *	● 10.0.0.100 ─ ● HAProxy ctl3 ─ ▲ keystone 3/3 ─ ✗ mysql 0/3 ─ ✗ galera stopped */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/severity.h"

struct arena;
struct world_cluster;

struct path_stop {
	enum mark mark;
	const char *name; /* not cleaned */
	const char *detail; /* its node, servers or fault; or "" */
};

/* `index` is that of a hop in wc->problems->path. */
struct path_stop path_line_stop(const struct world_cluster *wc, uint32_t index,
				struct arena *arena);

/* Longer chains are cut in the middle. */
#define PATH_LINE_MOST 8

struct path_line {
	struct path_stop stops[PATH_LINE_MOST];
	size_t count; /* 0: there is no such service */
};

/* `service` may be NULL. */
struct path_line path_line_find(const struct world_cluster *wc, const char *service,
				struct arena *arena);

/* What stands between two stops. */
const char *path_line_joint(bool ascii);

/* "✗ mysql 0/3", cleaned for a terminal. */
const char *path_line_stop_text(const struct path_stop *stop, bool ascii, struct arena *arena);
