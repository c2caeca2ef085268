/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up and sums a backend or server across all the HAProxy instances that have it. */

#include "model/merged.h"

enum server_use merged_server_use(const struct cluster_proxy *server)
{
	if (server->standby != STANDBY_NONE)
		return server->standby == STANDBY_UNNEEDED ? SERVER_UNNEEDED : SERVER_STANDBY;
	switch (server->row->state) {
	case HAP_STATE_UP: return server->failing ? SERVER_FAILING : SERVER_UP;
	case HAP_STATE_NO_CHECK: return SERVER_UNCHECKED;
	case HAP_STATE_NOLB: return SERVER_NOLB;
	case HAP_STATE_DRAIN: return SERVER_DRAIN;
	case HAP_STATE_MAINT: return SERVER_MAINT;
	case HAP_STATE_DOWN: return SERVER_DOWN;
	default: return SERVER_UNKNOWN;
	}
}

const struct merged_row *merged_row_of(const struct cluster *cluster, size_t proxy)
{
	const uint32_t row = cluster->merged.copies[proxy].row;
	return row == MERGED_NONE ? NULL : &cluster->merged.rows[row];
}

const struct cluster_proxy *merged_next(const struct cluster *cluster, const struct merged_row *row,
					const struct cluster_proxy *copy)
{
	const struct merged_copy *copies = cluster->merged.copies;
	uint32_t at = copy == NULL ? row->first : copies[copy - cluster->proxies].next;
	while (at != MERGED_NONE && cluster->proxies[at].is_stale && !row->is_stale)
		at = copies[at].next;
	return at == MERGED_NONE ? NULL : &cluster->proxies[at];
}

int64_t merged_sum(const struct cluster *cluster, const struct merged_row *row,
		   enum hap_number number)
{
	int64_t sum = -1;
	MERGED_FOREACH_COPY (copy, cluster, row) {
		const int64_t value = hap_number(copy->row, number);
		if (value >= 0 && __builtin_add_overflow(sum < 0 ? 0 : sum, value, &sum))
			return INT64_MAX;
	}
	return sum;
}
