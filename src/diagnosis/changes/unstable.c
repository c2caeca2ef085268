/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds servers that flap or lag more than the others in their backend. */

#include "diagnosis/changes/unstable.h"

#include "diagnosis/changes/history.h"
#include "model/cluster.h"

/* A single reading waits this long for another intermittent failure. */
#define AWAITED_MS 4000

static const struct history_row *unstable_row(const struct history *history,
					      const struct cluster *cluster, size_t row)
{
	static const struct history_row unread;
	const struct history_row *kept = history_proxy(history, cluster, row);
	return kept == NULL ? &unread : kept;
}

const struct intermittent_failures *unstable_find(const struct history *history,
						  const struct cluster *cluster, size_t row)
{
	return &unstable_row(history, cluster, row)->intermittent;
}

/* The other servers that get clients. */
struct unstable_peers {
	size_t count;
	size_t steadier;
	size_t quicker;
};

static struct unstable_peers unstable_compare(const struct history *history,
					      const struct cluster *cluster, size_t row)
{
	struct unstable_peers peers = { 0 };
	const struct history_row *own = unstable_row(history, cluster, row);
	const uint32_t service = cluster->proxies[row].service;
	if (service == 0 || cluster->services[service - 1].servers_total > PEERS_MAX)
		return peers;
	const struct cluster_service *s = &cluster->services[service - 1];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct cluster_proxy *other = &cluster->proxies[i];
		if (i == row || other->spare || !hap_gets_clients(other->row))
			continue;
		const struct history_row *peer = unstable_row(history, cluster, i);
		peers.count++;
		peers.steadier += intermittent_is_steadier(&peer->intermittent, &own->intermittent);
		peers.quicker += lag_is_quicker(&peer->lag, other->row, &own->lag);
	}
	return peers;
}

size_t unstable_count_intermittent_failures(const struct history *history,
					    const struct cluster *cluster, size_t row)
{
	const size_t count = unstable_find(history, cluster, row)->count;
	if (count == 0 || cluster->proxies[row].spare)
		return 0;
	const struct unstable_peers peers = unstable_compare(history, cluster, row);
	return peers.steadier > 0 && peers.steadier * 2 >= peers.count ? count : 0;
}

bool unstable_flaps(const struct history *history, const struct cluster *cluster, size_t row)
{
	const struct intermittent_failures *failures = unstable_find(history, cluster, row);
	/* The first test spares a healthy server the cache misses of the second. */
	return failures->count > 0 && intermittent_failures_are_flapping(failures) &&
	       unstable_count_intermittent_failures(history, cluster, row) > 0;
}

bool unstable_lags(const struct history *history, const struct cluster *cluster, size_t row)
{
	if (!unstable_row(history, cluster, row)->lag.persists)
		return false;
	const struct unstable_peers peers = unstable_compare(history, cluster, row);
	return peers.count > 0 && peers.quicker == peers.count;
}

bool unstable_is_undecided(const struct history *history, const struct cluster *cluster, size_t row)
{
	const struct intermittent_failures *failures = unstable_find(history, cluster, row);
	return intermittent_quiet_ms(failures) < AWAITED_MS &&
	       !intermittent_failures_are_flapping(failures) &&
	       hap_gets_clients(cluster->proxies[row].row) &&
	       unstable_count_intermittent_failures(history, cluster, row) > 0;
}
