/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Attributes the connections of old HAProxy processes to servers after a reload. */

#include "model/network/old_sessions.h"

#include <sys/param.h>

#include "base/find_text.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/tri.h"
#include "model/visibility.h"

/* A host has noticed a new process by then. Its PID proves that sooner, except in a container. */
#define NOTICED_S 15

/* If no host reports on an HAProxy, an old process is suspected for this long. */
#define SUSPECTED_S 300

/* NULL also for a saved file, which no wait can improve. */
static const struct hap_info *old_sessions_find_info(const struct cluster *cluster,
						     const char *instance)
{
	const struct snapshot *snapshot = cluster->snapshot;
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, instance);
	if (source == NULL || source->section == NULL || visibility_has_failed(source) ||
	    same_text(source->kind, "file"))
		return NULL;
	return source->section->data.haproxy->info;
}

static bool old_sessions_are_suspected(const struct cluster *cluster, const char *instance,
				       const struct network_host *host)
{
	const struct hap_info *info = old_sessions_find_info(cluster, instance);
	const int64_t reported = host == NULL ? 0 : host->facts->haproxy_pid;
	if (info == NULL || info->uptime_s < 0 || info->pid == reported)
		return false;
	return info->uptime_s < (reported == 0 ? SUSPECTED_S : NOTICED_S);
}

int8_t old_sessions_have_process(const struct cluster *cluster, const char *instance)
{
	const struct network_host *host = network_find_host(cluster, instance);
	if (host != NULL && host->facts->old.processes > 0)
		return TRI_TRUE;
	return old_sessions_are_suspected(cluster, instance, host) ? TRI_UNKNOWN : TRI_FALSE;
}

int64_t old_sessions_count(const struct cluster *cluster, const struct cluster_proxy *server)
{
	const struct network_host *host = network_find_host(cluster, server->instance);
	if (server->row->type != HAP_SERVER || host == NULL || host->facts->haproxy_pid == 0 ||
	    old_sessions_are_suspected(cluster, server->instance, host))
		return -1;
	if (host->facts->old.processes == 0)
		return 0;
	if (!host->facts->old.is_counted)
		return -1;
	if (hap_has_no_address(server->row))
		return 0;
	return network_count_old_connections(host, server->row->texts[HAP_ADDR]);
}

/* A backend's row follows those of its servers. */
static int64_t old_sessions_sum(const struct cluster *cluster, const struct cluster_proxy *backend)
{
	int64_t sum = 0;
	for (const struct cluster_proxy *p = backend;
	     p > cluster->proxies && p[-1].row->type == HAP_SERVER; p--) {
		const int64_t count = old_sessions_count(cluster, p - 1);
		if (count < 0)
			return -1;
		sum += count;
	}
	return sum;
}

int64_t old_sessions_to_add(const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	if (old_sessions_have_process(cluster, proxy->instance) == TRI_FALSE)
		return 0;
	if (proxy->row->type == HAP_BACKEND)
		return old_sessions_sum(cluster, proxy);
	return proxy->row->type == HAP_SERVER ? old_sessions_count(cluster, proxy) : 0;
}

int32_t old_sessions_to_show(const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	if (!network_of(cluster)->has_old_haproxy ||
	    old_sessions_have_process(cluster, proxy->instance) != TRI_TRUE)
		return 0;
	return (int32_t)MIN(old_sessions_to_add(cluster, proxy), INT32_MAX);
}
