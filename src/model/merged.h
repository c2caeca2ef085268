/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each backend and server once, however many HAProxy instances have a copy of it. Screens show and
 * count these; reports keep a row for each copy. */

#pragma once

#include "model/cluster.h"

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
