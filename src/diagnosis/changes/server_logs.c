/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Matches each server of a TCP backend with the log that its node follows. */

#include "diagnosis/changes/server_logs.h"

#include <sys/param.h>

#include "model/cluster.h"
#include "model/network/network.h"
#include "model/units/error_text.h"
#include "model/units/log_kind.h"

static double server_logs_count_sessions(const struct history_row *row, int64_t ms)
{
	return (double)MAX(row->session_rate, 0) * (double)ms / 1e6;
}

/* Identifies the log among those of the server's node. 0: none is followed. */
static uint64_t server_logs_find_id(const struct cluster *c, const struct cluster_proxy *server)
{
	const struct network_log *log = network_find_log(c, server);
	return log == NULL
		       ? 0
		       : 1 + (uint64_t)(log - network_host_of_node(c, server->node)->facts->logs);
}

/* The sessions of the daemon's other ports, and those from other HAProxys. */
static double server_logs_count_others(const struct history *history, const struct cluster *c,
				       const struct cluster_proxy *server,
				       const struct logged_reading *reading)
{
	const struct cluster_node *node = &c->nodes[server->node];
	double sessions = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *other = &c->proxies[node->servers[i]];
		const struct history_row *row = history->by_proxy[node->servers[i]];
		/* A search for each pair of a node's servers would be slow. */
		const uint64_t last = row->trail.logged.log;
		if (other != server &&
		    (last != 0 ? last : server_logs_find_id(c, other)) == reading->log)
			sessions += server_logs_count_sessions(row, reading->ms);
	}
	return sessions;
}

static bool server_logs_is_clear(const char *line)
{
	return line != NULL && error_text_rank(line) != ERROR_RANK_NONE &&
	       !error_text_is_warning(line);
}

static struct logged_outcome server_logs_read(const struct history *history,
					      const struct cluster *c,
					      const struct cluster_proxy *server,
					      struct request_increase *more)
{
	const int64_t ms = more->ms;
	struct history_row *row = history->by_proxy[server - c->proxies];
	const struct network_log *log = network_find_log(c, server);
	struct logged_reading reading = {
		.ms = ms,
		.is_single = !history->is_continuous,
		.sessions = server_logs_count_sessions(row, ms),
	};
	if (log != NULL) {
		reading.log = server_logs_find_id(c, server);
		reading.count = log->count;
		reading.rate = log->rate;
		reading.is_known = log_kind_is_known_error(log->line);
		more->has_clear_error |= reading.is_known || server_logs_is_clear(log->line);
		reading.others = server_logs_count_others(history, c, server, &reading);
	}
	const struct logged_outcome outcome = logged_errors_add(&row->trail.logged, &reading);
	if (outcome.failed > 0) {
		row->trail.failure_score += (double)outcome.failed;
		row->trail.is_cleared = row->trail.has_left = !hap_gets_clients(server->row);
	}
	return outcome;
}

void server_logs_count(const struct history *history, const struct cluster *cluster,
		       const struct served_proxy *backend, struct request_increase *more)
{
	if (backend->proxy->row->numbers[HAP_HRSP_5XX] >= 0)
		return;
	struct logged_outcome sum = { 0 };
	for (const struct cluster_proxy *server = backend->proxy - backend->servers;
	     server < backend->proxy; server++) {
		const struct logged_outcome one = server_logs_read(history, cluster, server, more);
		sum.failed += one.failed;
		sum.unknown += one.unknown;
	}
	/* HAProxy may have counted the same sessions as failed. */
	const int64_t counted = request_series_failed(more);
	more->all = MAX(more->all - sum.unknown, 0);
	more->lost[request_series_index(PROBLEM_LOGGED_ERRORS)] =
		MAX(MIN(sum.failed, more->all) - counted, 0);
}
