/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Divides a frontend's cache hits among its services, since HAProxy counts them for no backend. */

#include "diagnosis/changes/cache_hits.h"

#include <sys/param.h>

#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "model/network/network.h"

static double cache_hits_read(const struct cluster_proxy *proxy, enum hap_number column)
{
	return (double)requests_clamp(hap_number(proxy->row, column));
}

/* Whether a row is an HTTP service in the frontend's HAProxy. */
static bool cache_hits_is_beside(const struct cluster *cluster, size_t index,
				 const struct cluster_proxy *frontend)
{
	const struct cluster_proxy *proxy = &cluster->proxies[index];
	return proxy->row->type == HAP_BACKEND && proxy->row->numbers[HAP_HRSP_5XX] >= 0 &&
	       same_text(proxy->instance, frontend->instance) &&
	       requests_count_servers(proxy, index) > 0;
}

/* Of the routes, only the defaults are known. So any rule may be one of this frontend. */
static bool cache_hits_may_be_routed(const struct cluster *cluster,
				     const struct cluster_proxy *service)
{
	const struct network_proxy *conf =
		network_find_proxy(cluster, service->instance, service->row->proxy);
	return conf == NULL || (conf->route != ROUTE_NONE && !conf->is_last_resort);
}

/* The default backend takes its share first, and the others divide the rest. */
static void cache_hits_divide(struct history *history, const struct cluster *cluster,
			      const struct cluster_proxy *frontend, double hits)
{
	const char *name = frontend->row->proxy;
	const struct network_proxy *conf = network_find_proxy(cluster, frontend->instance, name);
	const char *usual = conf != NULL && conf->backend != NULL ? conf->backend : name;
	struct vec others = { 0 };
	struct request_meter *first = NULL;
	double of_first = 0;
	double of_others = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *proxy = &cluster->proxies[i];
		if (!cache_hits_is_beside(cluster, i, frontend))
			continue;
		const double requests = cache_hits_read(proxy, HAP_STOT);
		if (same_text(proxy->row->proxy, usual)) {
			first = request_meters_get(history, HAP_BACKEND, usual);
			of_first = requests;
		} else if (requests > 0 && cache_hits_may_be_routed(cluster, proxy)) {
			VEC_PUSH(&others, size_t, i);
			of_others += requests;
		}
	}
	if (first != NULL) {
		const double passed = cache_hits_read(frontend, HAP_REQ_TOT) -
				      cache_hits_read(frontend, HAP_INTERCEPTED);
		const double rest = MIN(passed - of_first, of_others);
		const double own = rest > 0 ? hits * of_first / (of_first + rest) : hits;
		first->cached += own;
		hits -= own;
	}
	VEC_FOREACH (const size_t, at, &others) {
		const struct cluster_proxy *proxy = &cluster->proxies[*at];
		request_meters_get(history, HAP_BACKEND, proxy->row->proxy)->cached +=
			hits * cache_hits_read(proxy, HAP_STOT) / of_others;
	}
	vec_done(&others);
}

void cache_hits_credit(struct history *history, const struct cluster *cluster, size_t index,
		       bool is_new)
{
	struct history_row *own = history->by_proxy[index];
	const struct cluster_proxy *frontend = &cluster->proxies[index];
	const int64_t total = requests_clamp(hap_number(frontend->row, HAP_CACHE_HITS));
	const int64_t hits = total - (is_new ? 0 : own->meter.cache_hits);
	own->meter.cache_hits = total;
	if (hits > 0 && (is_new || own->served->previous.ms >= 0))
		cache_hits_divide(history, cluster, frontend, (double)hits);
}
