/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the TCP services, and says that a count of failed requests leaves them out. */

#include "diagnosis/wording/tcp_services.h"

#include "base/arena.h"
#include "base/map.h"
#include "base/name_list.h"

#define NAMED 3

struct names tcp_services_find(const struct cluster *cluster, enum hap_number counter,
			       struct arena *arena)
{
	const char **items = arena_array(arena, cluster->service_count, sizeof(*items));
	struct names found = { items, 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (!service->is_http &&
		    cluster->proxies[service->backend_row].row->numbers[counter] > 0 &&
		    map_add(&seen, service->shared_name, i))
			items[found.count++] = arena_strdup(arena, service->shared_name);
	}
	map_done(&seen);
	return found;
}

const char *tcp_services_caveat(struct names services, struct arena *arena)
{
	if (services.count == 0)
		return "";
	return arena_printf(arena, ", not counting errors in sessions of %s",
			    name_list_join(services.items, services.count, NAMED, arena));
}
