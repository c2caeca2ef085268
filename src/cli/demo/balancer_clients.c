/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What HAProxy 2.6 reports about the clients of the simulated traffic. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/same.h"
#include "cli/demo/balancer.h"
#include "collectors/clients.h"
#include "parsers/haproxy_requests.h"

#define CLIENT_COUNT 14

/* A request that gets server errors, and the path of objects that may be missing. */
static const struct {
	const char *service;
	const char *requests[2];
} apis[] = {
	{ "keystone_public", { "POST /v3/auth/tokens?nocatalog", "GET /v3/projects/" } },
	{ "keystone_admin", { "GET /v3/auth/tokens", "GET /v3/users/" } },
	{ "nova_api", { "GET /v2.1/servers/detail?all_tenants=1", "GET /v2.1/servers/" } },
	{ "nova_metadata", { "GET /openstack/latest/meta_data.json", "GET /latest/user-data/" } },
	{ "neutron", { "POST /v2.0/ports", "GET /v2.0/networks/" } },
	{ "glance_api", { "GET /v2/images?limit=20", "GET /v2/images/" } },
	{ "cinder", { "POST /v3/volumes", "GET /v3/volumes/" } },
	{ "heat_api", { "POST /v1/stacks", "GET /v1/stacks/" } },
	{ "horizon", { "GET /dashboard/project/", "GET /dashboard/project/instances/" } },
	{ "swift_proxy", { "PUT /v1/backups/daily", "HEAD /v1/glance/" } },
};

/* Few clients cause most of the traffic. */
static int balancer_clients_pick(uint64_t dice)
{
	return (int)MIN(dice % CLIENT_COUNT, dice / CLIENT_COUNT % CLIENT_COUNT);
}

static void balancer_clients_write_address(int client, struct bytes *out)
{
	bytes_printf(out, "198.51.100.%d", client < BALANCER_NODES ? 20 + client : 30 + client);
}

static void balancer_clients_write_sessions(const struct balancer *balancer,
					    const struct balancer_proxy *proxy, struct bytes *out)
{
	const char *name = proxy->spec->service.name;
	const int64_t longest_s = 2 * proxy->spec->duration_ms / 1000 + 1;
	bytes_append_string(out, "0x1: proto=unix_stream src=unix:1 fe=GLOBAL be=<NONE> "
				 "srv=<none> ts=00 age=0s\n");
	for (size_t node = 0; node < BALANCER_NODES; node++) {
		struct random random = { hash_text(node, name) };
		for (int64_t i = 0; i < proxy->servers[node].counts.scur_milli / 1000; i++) {
			const int64_t age_s =
				(balancer->uptime_s + random_between(&random, 0, longest_s)) %
				longest_s;
			bytes_append_string(out, "0x2: proto=tcpv4 src=");
			balancer_clients_write_address(balancer_clients_pick(random_next(&random)),
						       out);
			bytes_printf(out, ":40000 fe=%s be=%s srv=%s ts=00 age=%" PRId64 "s\n",
				     name, name, balancer->names[node],
				     MIN(age_s, balancer->uptime_s));
		}
	}
	bytes_append_string(out, "\n");
}

/* The public APIs count each client's requests. */
static void balancer_clients_write_rates(const struct balancer_proxy *proxy, struct bytes *out)
{
	const int count = proxy->share > 0 ? CLIENT_COUNT : 0;
	bytes_printf(out, "# table: %s, type: ip, size:102400, used:%d\n",
		     proxy->spec->service.name, count);
	for (int client = 0; client < count; client++) {
		const int64_t rate = (int64_t)proxy->spec->per_100s * proxy->share * proxy->level *
				     (2 * (CLIENT_COUNT - client) - 1) /
				     (INT64_C(1000000) * CLIENT_COUNT * CLIENT_COUNT);
		bytes_append_string(out, "0x3: key=");
		balancer_clients_write_address(client, out);
		bytes_printf(out, " use=0 exp=%d http_req_rate(10000)=%" PRId64 "\n",
			     600000 - 700 * client, rate);
	}
}

static void balancer_clients_write_table(const struct balancer *balancer,
					 const struct balancer_proxy *proxy, struct bytes *out)
{
	const struct balancer_service *service = &proxy->spec->service;
	if (proxy->spec->http && service->vips[1] != NULL) {
		balancer_clients_write_rates(proxy, out);
	} else if (service->is_database) {
		/* "stick on dst" */
		bytes_printf(out, "# table: %s, type: ip, size:1000, used:%d\n", service->name,
			     proxy->share > 0);
		if (proxy->share > 0)
			bytes_printf(out, "0x3: key=%s use=0 exp=0 server_id=%u server_key=%s\n",
				     service->vips[0], proxy->turn + 1,
				     balancer->names[proxy->turn]);
	} else {
		bytes_append_string(out, "No such table\n");
	}
	bytes_append_string(out, "\n");
}

/* The part of a log line up to the server. */
static void balancer_clients_begin_line(const struct balancer_proxy *proxy, const char *server,
					time_t at, struct bytes *out)
{
	char date[32];
	struct tm local;
	strftime(date, sizeof(date), "%d/%b/%Y:%H:%M:%S", localtime_r(&at, &local));
	bytes_printf(out, "198.51.100.20:40000 [%s.000] %s %s/%s ", date, proxy->spec->service.name,
		     proxy->spec->service.name, server);
}

static void balancer_clients_end_line(const struct balancer_proxy *proxy, size_t serial,
				      const struct balancer_failure *failure, struct bytes *out)
{
	const bool is_missing = failure->status == 404;
	const char *termination = failure->is_unconnected ? "SC" : "--";
	if (!proxy->spec->http) {
		bytes_printf(out, "0/-1/0 0 %s 1/1/0/0/3 0/0\n", termination);
		return;
	}
	bytes_printf(out, "0/0/0/0/0 %d 212 - - %s-- 1/1/0/0/0 0/0 \"", failure->status,
		     termination);
	for (size_t i = 0; i < ARRAY_SIZE(apis); i++) {
		if (same_text(apis[i].service, proxy->spec->service.name))
			bytes_append_string(out, apis[i].requests[is_missing]);
	}
	if (is_missing)
		bytes_printf(out, "%020" PRIu64, hash_mix(1, serial));
	bytes_append_string(out, " HTTP/1.1\"\n");
}

static void balancer_clients_write_log(const struct balancer *balancer,
				       const struct balancer_proxy *proxy, int64_t now_ms,
				       struct bytes *out)
{
	const time_t started = (time_t)(now_ms / 1000 - balancer->uptime_s);
	const size_t first = proxy->failure_count - MIN(proxy->failure_count, BALANCER_FAILURES);
	bytes_append_string(out,
			    HAPROXY_REQUESTS_HEADER "/var/log/containers/haproxy/haproxy.log\n");
	for (size_t i = first; i < proxy->failure_count; i++) {
		const struct balancer_failure *failure = &proxy->failures[i % BALANCER_FAILURES];
		const char *server = failure->node < 0 ? "<NOSRV>" : balancer->names[failure->node];
		balancer_clients_begin_line(proxy, server, started + failure->uptime_s, out);
		balancer_clients_end_line(proxy, i, failure, out);
	}
	if (proxy->back.last_session_s < 0)
		return;
	balancer_clients_begin_line(proxy, balancer->names[0], started + proxy->back.last_session_s,
				    out);
	balancer_clients_end_line(proxy, 0, &(struct balancer_failure){ .status = 200 }, out);
}

void balancer_write_clients(const void *simulation, const struct clients_question *question,
			    int64_t now_ms, struct bytes *out)
{
	const struct balancer *balancer = simulation;
	for (size_t i = 0; i < balancer->proxy_count; i++) {
		const struct balancer_proxy *proxy = &balancer->proxies[i];
		if (!same_text(proxy->spec->service.name, question->scope.backend))
			continue;
		if (question->part == CLIENTS_FAILURES)
			balancer_clients_write_log(balancer, proxy, now_ms, out);
		else if (question->part == CLIENTS_SESSIONS)
			balancer_clients_write_sessions(balancer, proxy, out);
		else
			balancer_clients_write_table(balancer, proxy, out);
	}
}
