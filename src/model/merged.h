/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each backend and server once, however many HAProxy instances have a copy of it. Screens show and
 * count these; reports keep a row for each copy. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/haproxy.h"

struct cluster;
struct cluster_proxy;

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

enum server_use merged_server_use(const struct cluster_proxy *server);

/* The row that an item of cluster.proxies is a copy of; NULL for a frontend or listener. */
const struct merged_row *merged_row_of(const struct cluster *cluster, size_t proxy);

/* The current copy after `copy`, or the first for NULL; NULL after the last. The copy in an HAProxy
 * that has stopped responding is current only if the row has no other. */
const struct cluster_proxy *merged_next(const struct cluster *cluster, const struct merged_row *row,
					const struct cluster_proxy *copy);

#define MERGED_FOREACH_COPY(copy, cluster, row) \
	for (const struct cluster_proxy *copy = NULL; \
	     (copy = merged_next(cluster, row, copy)) != NULL;)

/* A number such as HAP_RATE or HAP_SCUR, summed over the current copies; -1 if none reports it. */
int64_t merged_sum(const struct cluster *cluster, const struct merged_row *row,
		   enum hap_number number);

/* The servers that get clients, as far as HAProxy knows. */
static inline uint32_t merged_count_in_use(const struct server_tally *tally)
{
	return tally->by_use[SERVER_UP] + tally->by_use[SERVER_FAILING] +
	       tally->by_use[SERVER_UNCHECKED];
}

/* The servers that are DOWN by design. */
static inline uint32_t merged_count_idle(const struct server_tally *tally)
{
	return tally->by_use[SERVER_STANDBY] + tally->by_use[SERVER_UNNEEDED];
}
