/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the resources that have died, although Pacemaker still reports them as started: it is not
 * monitoring them, or their next monitor is not due yet. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct network_host;

/* Zero-initialize it. */
struct dead_resource {
	size_t leaf; /* index into cluster.resources */
	const char *unit; /* that is no longer active, or NULL */
	const char *program; /* otherwise: the application that has no process */
	bool is_haproxy; /* it is network_host.haproxy */
	size_t next;
};

/* Moves on to the next dead resource of a host. False after the last one. */
bool dead_find_next(const struct cluster *cluster, const struct network_host *host,
		    struct dead_resource *dead);
