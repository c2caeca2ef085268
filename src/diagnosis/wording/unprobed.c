/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the TCP services whose responses nothing tests. */

#include "diagnosis/wording/unprobed.h"

#include "base/arena.h"
#include "base/map.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/reports.h"
#include "model/network/network.h"

#define NAMED 3

bool unprobed_is_service(const struct cluster *cluster, const struct cluster_service *service)
{
	const struct network *network = network_of(cluster);
	if (service->is_http || service->servers_total == 0 || service->purpose == PURPOSE_UNUSED)
		return false;
	for (size_t i = 0; i < network->probe_count; i++) {
		const struct network_probe *probe = &network->probes[i];
		if (same_text(probe->service, service->shared_name) &&
		    !text_has_prefix(probe->url, "tcp:"))
			return false;
	}
	SERVICE_FOREACH_SERVER (server, cluster, service) {
		if (reports_of_server(cluster, server).report != NULL)
			return false;
	}
	return true;
}

struct vec unprobed_find(const struct cluster *cluster)
{
	struct vec found = { 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (map_add(&seen, service->shared_name, i) &&
		    unprobed_is_service(cluster, service))
			VEC_PUSH(&found, const struct cluster_service *, service);
	}
	map_done(&seen);
	return found;
}

const char *unprobed_caveat(const struct cluster *cluster, struct arena *arena)
{
	if (cluster == NULL)
		return NULL;
	struct vec found = unprobed_find(cluster);
	struct name_list names = name_list_new(NAMED, " and ");
	VEC_FOREACH (const struct cluster_service *, service, &found)
		name_list_add(&names, (*service)->shared_name);
	vec_done(&found);
	const char *text = name_list_take(&names, arena);
	if (names.count == 0)
		return NULL;
	return arena_printf(
		arena, "HAProxy sees only the connections of %s; holter review suggests probes",
		text);
}
