/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/changes/unstable.h"

#include "diagnosis/changes/history.h"
#include "model/cluster.h"

/* A single reading waits this long for another lapse. */
#define AWAITED_MS 4000

const struct stability *unstable_find(const struct history *history, const struct cluster *cluster,
				      size_t row)
{
	static const struct stability unread;
	const struct history_row *kept =
		history == NULL ? NULL : history_proxy(history, cluster, row);
	return kept == NULL ? &unread : &kept->stability;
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
	const struct stability *own = unstable_find(history, cluster, row);
	const uint32_t service = cluster->proxies[row].service;
	if (service == 0 || cluster->services[service - 1].servers_total > PEERS_MAX)
		return peers;
	const struct cluster_service *s = &cluster->services[service - 1];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct cluster_proxy *other = &cluster->proxies[i];
		if (i == row || other->spare || !hap_gets_clients(other->row))
			continue;
		const struct stability *peer = unstable_find(history, cluster, i);
		peers.count++;
		peers.steadier += stability_is_steadier(peer, own);
		peers.quicker += stability_is_quicker(peer, other->row, own);
	}
	return peers;
}

enum stability_verdict unstable_judge(const struct history *history, const struct cluster *cluster,
				      size_t row)
{
	const enum stability_verdict verdict =
		stability_judge(unstable_find(history, cluster, row));
	if (verdict == STABILITY_STEADY || cluster->proxies[row].spare)
		return STABILITY_STEADY;
	const struct unstable_peers peers = unstable_compare(history, cluster, row);
	return peers.steadier > 0 && peers.steadier * 2 >= peers.count ? verdict : STABILITY_STEADY;
}

bool unstable_lags(const struct history *history, const struct cluster *cluster, size_t row)
{
	if (!unstable_find(history, cluster, row)->lags)
		return false;
	const struct unstable_peers peers = unstable_compare(history, cluster, row);
	return peers.count > 0 && peers.quicker == peers.count;
}

bool unstable_is_undecided(const struct history *history, const struct cluster *cluster, size_t row)
{
	const enum stability_verdict verdict = unstable_judge(history, cluster, row);
	return (verdict == STABILITY_LAPSED || verdict == STABILITY_SUSPECT) &&
	       hap_gets_clients(cluster->proxies[row].row) &&
	       unstable_find(history, cluster, row)->calm_ms < AWAITED_MS;
}
