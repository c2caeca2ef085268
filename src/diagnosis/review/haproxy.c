/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Future problems in HAProxy's statistics: servers without checks, frontends that were full, balancers of one service with different
 * servers. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/text.h"
#include "diagnosis/review/list.h"
#include "diagnosis/review/probe_advice.h"
#include "model/names.h"

/* The index after the last server of the backend that begins at `at`. */
static size_t haproxy_servers_end(const struct cluster *cluster, size_t at)
{
	const struct cluster_proxy *first = &cluster->proxies[at];
	while (at < cluster->proxy_count && cluster->proxies[at].row->type == HAP_SERVER &&
	       cluster->proxies[at].instance == first->instance &&
	       strcmp(cluster->proxies[at].row->proxy, first->row->proxy) == 0)
		at++;
	return at;
}

/* The statistics decide for a backend that the configuration does not show as it runs. */
void check_server_unchecked(struct review *review)
{
	const struct cluster *cluster = review->cluster;
	const char **names = arena_array(review->arena, cluster->proxy_count, sizeof(*names));
	haproxy_pools_find_unchecked(review);
	probe_advice_note(review);
	for (size_t i = 0, end; i < cluster->proxy_count; i = end) {
		size_t count = 0;
		const struct hap_row *row = cluster->proxies[i].row;
		end = row->type == HAP_SERVER ? haproxy_servers_end(cluster, i) : i + 1;
		for (size_t k = i; end > i + 1 && k < end; k++) {
			if (cluster->proxies[k].row->state == HAP_STATE_NO_CHECK)
				names[count++] = cluster->proxies[k].row->name;
		}
		if (count == 0 ||
		    map_get(&review->judged_pools,
			    review_text(review, "%s %zu", row->proxy, end - i)) != MAP_NONE)
			continue;
		struct finding *finding =
			review_add(review, row->proxy, "backend %s has no health check for %s",
				   row->proxy, review_names(review, names, count));
		finding->evidence =
			review_text(review, "haproxy %s: %zu of %zu servers have no check",
				    cluster->proxies[i].instance, count, end - i);
		finding->remedy = "add \"check\" to the server lines, then reload HAProxy";
	}
}

void check_frontend_was_full(struct review *review)
{
	const struct cluster *cluster = review->cluster;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		int64_t most = hap_number(row, HAP_SMAX);
		int64_t limit = hap_number(row, HAP_SLIM);
		if (row->type != HAP_FRONTEND || limit <= 0 || most < limit)
			continue;
		struct finding *finding =
			review_add(review, row->proxy,
				   "frontend %s has reached its connection limit", row->proxy);
		finding->evidence = review_text(
			review, "haproxy %s: peak of %lld/%lld connections since it started",
			cluster->proxies[i].instance, (long long)most, (long long)limit);
		finding->remedy = review_text(review,
					      "raise maxconn in haproxy.cfg; as a stopgap until "
					      "the next reload: set maxconn frontend %s N",
					      row->proxy);
	}
}

/* Sorts by proxy, server and instance. */
static int haproxy_by_server(const void *a, const void *b)
{
	const struct cluster_proxy *x = *(const struct cluster_proxy *const *)a;
	const struct cluster_proxy *y = *(const struct cluster_proxy *const *)b;
	int order = strcmp(x->row->proxy, y->row->proxy);
	order = order != 0 ? order : strcmp(x->row->name, y->row->name);
	return order != 0 ? order : strcmp(x->instance, y->instance);
}

void check_balancers_differ(struct review *review)
{
	const struct cluster *cluster = review->cluster;
	const struct cluster_proxy **servers =
		arena_array(review->arena, cluster->proxy_count, sizeof(*servers));
	struct map counts = { 0 }; /* instances of each backend: only these need the same servers */
	for (size_t i = 0; i < cluster->service_count; i++) {
		size_t known = map_get(&counts, cluster->services[i].backend);
		map_set(&counts, cluster->services[i].backend, known == MAP_NONE ? 1 : known + 1);
	}
	size_t count = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		if (cluster->proxies[i].row->type == HAP_SERVER)
			servers[count++] = &cluster->proxies[i];
	}
	if (count > 1 && cluster->instance_count > 1)
		qsort(servers, count, sizeof(*servers), haproxy_by_server);
	for (size_t i = 0, end; cluster->instance_count > 1 && i < count; i = end) {
		const struct hap_row *row = servers[i]->row;
		for (end = i + 1; end < count && strcmp(servers[end]->row->name, row->name) == 0 &&
				  strcmp(servers[end]->row->proxy, row->proxy) == 0;)
			end++;
		size_t backends = map_get(&counts, row->proxy);
		if (backends == MAP_NONE || end - i >= backends)
			continue;
		map_add(&review->uneven, row->proxy, 0);
		const char *subject = review_text(review, "%s/%s", row->proxy, row->name);
		struct finding *finding = review_add(
			review, subject, "server %s is missing on some load balancers", subject);
		finding->evidence = review_text(review, "haproxy: %zu of %zu have it, including %s",
						end - i, backends, servers[i]->instance);
		finding->remedy =
			"copy the correct haproxy.cfg to all load balancers, then reload them";
	}
	map_done(&counts);
}

/* After an edit of haproxy.cfg, a server-state-file restores the old port of a server, and a reload does not fix that. */

static void haproxy_compare_port(struct review *review, const struct machine *machine,
				 const char *wanted, const struct hap_row *row)
{
	const int port = names_address_port(strrchr(wanted, ':'));
	const int used = names_address_port(row->texts[HAP_ADDR]);
	/* A name, a variable or a socket cannot be compared. */
	if (port < 0 || used < 0 || port == used)
		return;
	struct finding *finding =
		review_add(review, review_text(review, "%s/%s", row->proxy, row->name),
			   "HAProxy is using port %d for server %s/%s, not %d", used, row->proxy,
			   row->name, port);
	finding->evidence = review_text(review, "haproxy.cfg on %s: %s; HAProxy: %s",
					review_machine_name(machine), wanted, row->texts[HAP_ADDR]);
	finding->remedy = "remove the server-state-file or the server's line in it, then reload "
			  "HAProxy; if the port was set at runtime, correct haproxy.cfg";
}

void haproxy_check_port(struct review *review)
{
	size_t count;
	const struct cluster *cluster = review->cluster;
	const struct machine **machines = review_machines(review, MACHINE_HAPROXY, &count);
	if (count == 0)
		return;
	/* Most balancers have the same file. */
	const struct haproxy_model *model = machines[0]->haproxy;
	struct map servers = { 0 }; /* "BACKEND/SERVER" to an index among its backend's */
	for (size_t p = 0; cluster->proxy_count > 0 && p < model->proxy_count; p++) {
		const struct haproxy_proxy *proxy = &model->proxies[p];
		if (haproxy_model_find_backend(model, proxy->name) != proxy)
			continue;
		for (size_t i = 0; i < proxy->server_count; i++)
			map_add(&servers,
				review_text(review, "%s/%s", proxy->name, proxy->servers[i].name),
				i);
	}
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		const struct haproxy_proxy *proxy = haproxy_model_find_backend(model, row->proxy);
		if (row->type != HAP_SERVER || proxy == NULL)
			continue;
		const size_t at =
			map_get(&servers, review_text(review, "%s/%s", row->proxy, row->name));
		if (at < proxy->server_count && !proxy->servers[at].line->is_conditional)
			haproxy_compare_port(review, machines[0], proxy->servers[at].address, row);
	}
	map_done(&servers);
}
