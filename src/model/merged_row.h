/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The data of model/merged.h, which is part of a cluster. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define MERGED_NONE UINT32_MAX

/* What a server does for its backend, from good to bad. */
enum server_use {
	SERVER_UP,
	SERVER_UNCHECKED, /* in rotation without a health check */
	SERVER_UNNEEDED, /* STANDBY_UNNEEDED */
	SERVER_STANDBY, /* DOWN by design, because it has another role */
	SERVER_UNKNOWN,
	SERVER_NOLB,
	SERVER_DRAIN,
	SERVER_MAINT,
	SERVER_FAILING, /* still up, but its last checks have failed */
	SERVER_DOWN,
	SERVER_USE_COUNT
};

/* Servers, each counted once by its worst copy. */
struct server_tally {
	uint32_t total;
	uint32_t by_use[SERVER_USE_COUNT];
};

/* A backend or a server. `first` and `worst` are indices into cluster.proxies. */
struct merged_row {
	uint32_t first;
	uint32_t
		worst; /* of the current copies; for a backend, the one with the fewest servers up */
	uint32_t backend; /* index into merged.rows; a backend's own */
	uint32_t server_count; /* of a backend: its servers are the rows after it */
	uint32_t service; /* index into cluster.services: the backend of `first` */
	uint8_t use; /* of a server: the enum server_use of `worst` */
	bool is_stale; /* none of its HAProxy instances responds */
};

struct merged_copy {
	uint32_t row; /* index into merged.rows; MERGED_NONE for a frontend or listener */
	uint32_t next; /* index into cluster.proxies, or MERGED_NONE */
};

struct merged {
	const struct merged_row *rows; /* each backend, followed by its servers */
	size_t count;
	size_t backend_count;
	const struct merged_copy *copies; /* for each of cluster.proxies */
	struct server_tally servers; /* see also cluster_node.servers_once */
};
