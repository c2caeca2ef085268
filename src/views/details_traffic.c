/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What HAProxy has to do with a resource: its virtual address, the services behind which it is, the HAProxy that
 * it runs. */

#include "report/tables/list.h"
#include "report/tables/words.h"
#include "views/details_page.h"

/* Servers of a service; the view of HAProxy has all. */
#define SERVERS_SHOWN 20

static bool is_within(const struct cluster *cluster, size_t index, size_t resource)
{
	if (resource == CLUSTER_NONE)
		return false;
	for (int32_t i = (int32_t)index; i >= 0; i = cluster->resources[i].pcmk->parent) {
		if ((size_t)i == resource)
			return true;
	}
	return resource > index && resource < resource_end(cluster, index);
}

static size_t add_vips(struct details *d, size_t index)
{
	size_t shown = 0;
	for (size_t i = 0; i < d->cluster->vip_count; i++) {
		const struct cluster_vip *vip = &d->cluster->vips[i];
		if (!is_within(d->cluster, index, vip->resource))
			continue;
		details_row(d, "VIP", ROLE_TEXT, vip->address);
		if (vip->node != CLUSTER_NONE)
			details_link(d, SUBJECT_NODE, d->cluster->nodes[vip->node].name);
		for (size_t p = 0; p < vip->proxy_count; p++)
			details_proxy_row(d, p == 0 ? "listeners" : "", vip->proxies[p]);
		shown++;
	}
	return shown;
}

static size_t add_services(struct details *d, size_t index)
{
	size_t shown = 0;
	for (size_t i = 0; i < d->cluster->service_count; i++) {
		const struct cluster_service *s = &d->cluster->services[i];
		if (!is_within(d->cluster, index, s->resource))
			continue;
		char servers[FIELD_TEXT_SIZE];
		details_rowf(d, "backend", ROLE_TEXT, "%s on %s: %s servers up", s->backend,
			     s->instance,
			     words_service_servers(d->wc, s, servers, sizeof(servers)));
		details_link_row(d, &services_table, i);
		for (size_t p = 0; p < s->servers_total && p < SERVERS_SHOWN; p++)
			details_proxy_row(d, p == 0 ? "servers" : "", s->first_server + p);
		if (s->servers_total > SERVERS_SHOWN)
			details_say(d, ROLE_DIM, "… and %zu more.",
				    s->servers_total - SERVERS_SHOWN);
		shown++;
	}
	return shown;
}

static size_t add_instances(struct details *d, size_t index)
{
	size_t shown = 0;
	for (size_t i = 0; i < d->cluster->instance_count; i++) {
		const struct cluster_instance *instance = &d->cluster->instances[i];
		if (!is_within(d->cluster, index, instance->resource))
			continue;
		details_row(d, "runs HAProxy", ROLE_TEXT, instance->name);
		shown++;
	}
	return shown;
}

void details_traffic(struct details *d, size_t index)
{
	details_section_of(d, "Traffic", SECTION_HAPROXY);
	size_t shown = add_vips(d, index);
	shown += add_services(d, index);
	shown += add_instances(d, index);
	if (shown == 0)
		details_say(d, ROLE_DIM,
			    "No HAProxy address, backend or process matches this resource.");
}
