/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a one-shot command should poll again to confirm a suspected fault. */

#include "diagnosis/changes/extra_poll.h"

#include <sys/param.h>

#include "diagnosis/changes/history.h"
#include "diagnosis/changes/unstable.h"
#include "model/inventory/reports.h"
#include "model/names.h"
#include "model/network/network.h"

/* Fewer open requests may just be slow ones. */
#define WAITING_LEAST 4

/* A backend whose responses usually take longer may be long polling. */
#define QUICK_MS 1000

/* Clients that have all waited for longer are not expecting a quick response. */
#define WAITED_MAX_S 60

/* Requests can come without a new connection, and connections without a session. */
static bool extra_poll_is_busy_frontend(const struct hap_row *row)
{
	return row->type == HAP_FRONTEND &&
	       (row->numbers[HAP_RATE] > 0 || row->numbers[HAP_REQ_RATE] > 0 ||
		row->numbers[HAP_CONN_RATE] > 0);
}

bool extra_poll_lacks_counts(const struct history *history, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		if (!extra_poll_is_busy_frontend(cluster->proxies[i].row))
			continue;
		const struct history_row *kept = history_proxy(history, cluster, i);
		if (kept != NULL && kept->served != NULL && requests_span_ms(kept->served) < 0)
			return true;
	}
	return false;
}

/* What happened between two runs may be from before a fault, or before its end. */
static bool extra_poll_has_looked_twice(const struct served_readings *r)
{
	return r->previous.ms >= 0 && r->last.ms - r->previous.ms < SERVED_PAUSE_MS;
}

/* Clients that are all waiting send nothing new, so the rate can be 0. A tunnel or a stream has had
 * its response. */
static bool extra_poll_awaits_responses(const struct served_proxy *backend)
{
	const int64_t *numbers = backend->proxy->row->numbers;
	const struct served_readings *readings = backend->readings;
	if (readings == NULL || numbers[HAP_HRSP_2XX] <= 0 || numbers[HAP_RTIME] >= QUICK_MS ||
	    numbers[HAP_LASTSESS] < 0 || numbers[HAP_LASTSESS] > WAITED_MAX_S)
		return false;
	int64_t waiting = 0;
	for (size_t i = 1; i <= backend->servers; i++) {
		const struct hap_row *server = backend->proxy[-(ptrdiff_t)i].row;
		const int64_t unanswered = server->numbers[HAP_STOT] - hap_answered(server);
		if (server->numbers[HAP_HRSP_1XX] <= 0)
			waiting += MIN(MAX(MIN(unanswered, server->numbers[HAP_SCUR]), 0),
				       WAITING_LEAST);
	}
	const bool is_responding =
		extra_poll_has_looked_twice(readings) &&
		requests_increase(&readings->previous, &readings->last, SERVED_ANSWERED) > 0;
	return waiting >= WAITING_LEAST && !is_responding &&
	       requests_count_hanging(backend).lost == 0;
}

/* Once TCP sessions time out as fast as they begin, their number no longer grows. */
static bool extra_poll_may_time_out(const struct served_proxy *backend)
{
	const int64_t *numbers = backend->proxy->row->numbers;
	return backend->readings != NULL && !backend->readings->was_sending &&
	       numbers[HAP_HRSP_5XX] < 0 && numbers[HAP_SCUR] >= WAITING_LEAST &&
	       numbers[HAP_BOUT] > 0 && MAX(numbers[HAP_CLI_ABRT], numbers[HAP_SRV_ABRT]) > 0 &&
	       numbers[HAP_LASTSESS] >= 0 && numbers[HAP_LASTSESS] <= SERVED_PAUSE_MS / 1000 &&
	       !requests_count_hanging(backend).is_total;
}

static bool extra_poll_awaits_bytes(const struct served_proxy *backend)
{
	const int64_t *numbers = backend->proxy->row->numbers;
	const struct served_readings *r = backend->readings;
	if (!extra_poll_may_time_out(backend) || !extra_poll_has_looked_twice(r))
		return false;
	if (r->is_timing_out)
		return true;
	const enum served_ending ending = requests_find_ending(backend);
	const uint32_t quiet_ms = r->quiet_ms[SERVED_BYTES_OUT];
	if (ending != SERVED_NONE_ENDED)
		return ending == SERVED_ENDED_SILENT;
	/* A pool rarely ends a session, so a wait for one would slow down every check. */
	if (numbers[HAP_TTIME] > WAITED_MAX_S * 1000)
		return false;
	return quiet_ms < SERVED_PAUSE_MS || r->quiet_ms[SERVED_LEFT] < quiet_ms;
}

bool extra_poll_for_silence(const struct served_proxy *backend)
{
	const int64_t *numbers = backend->proxy->row->numbers;
	const struct served_readings *r = backend->readings;
	/* A server that has never sent a byte may only collect them, as a log server does. */
	return r != NULL && r->output == SERVED_OUTPUT_DOUBTED && !r->is_timing_out &&
	       numbers[HAP_SCUR] >= WAITING_LEAST && numbers[HAP_BOUT] > 0;
}

bool extra_poll_for_requests(const struct served_proxy *backend)
{
	return requests_are_undecided(backend) || extra_poll_awaits_responses(backend) ||
	       extra_poll_awaits_bytes(backend);
}

/* Whether a TCP server is logging errors that may be a real share of its sessions. */
static bool extra_poll_for_logs(const struct history *history, const struct cluster *cluster,
				const struct served_proxy *backend)
{
	for (const struct cluster_proxy *server = backend->proxy - backend->servers;
	     server < backend->proxy && server->row->numbers[HAP_HRSP_5XX] < 0; server++) {
		const struct network_log *log = network_find_log(cluster, server);
		const struct history_row *row =
			history_proxy(history, cluster, (size_t)(server - cluster->proxies));
		if (log == NULL || log->rate == 0 || row == NULL ||
		    server->row->numbers[HAP_RATE] <= 0)
			continue;
		const struct logged_errors *state = &row->trail.logged;
		if (state->log == 0 || state->errors >= LOGGED_REAL_SHARE * state->sessions)
			return true;
	}
	return false;
}

static bool extra_poll_for_servers(const struct history *history, const struct cluster *cluster,
				   const struct cluster_service *service)
{
	struct outlier_server *readings[PEERS_MAX];
	const int64_t *numbers = cluster->proxies[service->backend_row].row->numbers;
	const struct served_proxy served =
		history_served_proxy(history, cluster, service->backend_row);
	/* With less than a request a second, HAProxy's rate is 0 most of the time. */
	const bool has_clients =
		numbers[HAP_RATE] > 0 ||
		(numbers[HAP_LASTSESS] >= 0 && numbers[HAP_LASTSESS] <= SERVED_PAUSE_MS / 1000);
	for (size_t k = 0; has_clients && served.series != NULL && k < REQUEST_BACKEND_TRACKS;
	     k++) {
		if (request_series_verdict(served.series, k)->is_undecided)
			return true;
	}
	if (served.level < SEVERITY_WARNING && extra_poll_for_logs(history, cluster, &served))
		return true;
	if (numbers[HAP_RATE] <= 0)
		return false;
	const struct outlier_group group = history_peers(history, cluster, service, readings);
	for (size_t i = 0; i < group.count; i++) {
		if (outliers_find(&group, i).verdict == OUTLIER_UNDECIDED)
			return true;
	}
	for (size_t i = 0; i < service->servers_total; i++) {
		if (unstable_is_undecided(history, cluster, service->first_server + i))
			return true;
	}
	return false;
}

/* Whether a frontend may have begun or ceased to refuse all of its clients. */
static bool extra_poll_for_frontends(const struct history *history, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		if (cluster->proxies[i].service != 0 ||
		    !extra_poll_is_busy_frontend(cluster->proxies[i].row))
			continue;
		const struct served_proxy served = history_served_proxy(history, cluster, i);
		if (served.series == NULL)
			continue;
		for (size_t k = 1; k < REQUEST_TRACKS; k++) {
			const struct request_verdict *verdict =
				request_series_verdict(served.series, k);
			if (verdict->is_undecided ||
			    (request_verdict_is_alarm(verdict) &&
			     !extra_poll_has_looked_twice(served.readings)))
				return true;
		}
	}
	return false;
}

/* Whether a server in rotation may be the one that listens on this address of a host. */
static bool extra_poll_is_routed_to(const struct cluster *cluster, const struct network_host *host,
				    const char *address)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *proxy = &cluster->proxies[i];
		if (proxy->row->type == HAP_SERVER && hap_gets_clients(proxy->row) &&
		    (proxy->node == CLUSTER_NONE || proxy->node == host->node) &&
		    names_address_port(proxy->row->texts[HAP_ADDR]) == names_address_port(address))
			return true;
	}
	return false;
}

static bool extra_poll_for_accept_queues(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct names *full = &network->hosts[i].facts->full_queues;
		for (size_t k = 0; k < full->count; k++) {
			if (extra_poll_is_routed_to(cluster, &network->hosts[i], full->items[k]))
				return true;
		}
	}
	return false;
}

/* Whether a maintenance page may have been switched off since the last run. */
static bool extra_poll_for_page(const struct history *history, const struct served_proxy *backend)
{
	if (backend->series == NULL || backend->servers > 0 ||
	    !diversions_is_sink(history, backend->proxy->row->proxy) || !history->sink.has_takers)
		return false;
	const int64_t idle_ms = backend->series->failures.verdict.idle_ms;
	return !extra_poll_has_looked_twice(backend->readings) ||
	       (idle_ms > 0 && idle_ms < SERVED_PAUSE_MS);
}

bool extra_poll_for_traffic(const struct history *history, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		const struct served_proxy served =
			history_served_proxy(history, cluster, service->backend_row);
		if (extra_poll_for_requests(&served) || extra_poll_for_page(history, &served) ||
		    extra_poll_for_servers(history, cluster, service) ||
		    (extra_poll_may_time_out(&served) &&
		     !extra_poll_has_looked_twice(served.readings)))
			return true;
	}
	return extra_poll_for_frontends(history, cluster) || extra_poll_for_accept_queues(cluster);
}

bool extra_poll_for_datastores(const struct cluster *cluster)
{
	REPORTS_FOREACH (datastore, cluster) {
		if (datastore.report->is_undecided)
			return true;
	}
	return false;
}
