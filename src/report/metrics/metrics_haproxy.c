/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names and labels of HAProxy's own exporter. Added labels are the HAProxy that reported the row, and the node of the server or else of
 * the HAProxy. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "report/metrics/metric_family.h"

/* Types of rows that have a number, as bits. */
enum {
	F = 1 << HAP_FRONTEND,
	B = 1 << HAP_BACKEND,
	S = 1 << HAP_SERVER,
	L = 1 << HAP_LISTENER,
	MS = 1 << HAP_TYPE_COUNT, /* the number is in milliseconds, and the metric in seconds */
};

struct number {
	enum hap_number number;
	unsigned types;
	const char *name;
	const char *help;
};

static const struct number numbers[] = {
	{ HAP_QCUR, B | S, "current_queue", "Currently queued requests" },
	{ HAP_QMAX, B | S, "max_queue", "Peak number of queued requests" },
	{ HAP_QLIMIT, S, "queue_limit", "Queue limit" },
	{ HAP_SCUR, F | B | S | L, "current_sessions", "Current sessions" },
	{ HAP_SMAX, F | B | S | L, "max_sessions", "Peak number of concurrent sessions" },
	{ HAP_SLIM, F | B | S | L, "limit_sessions", "Session limit" },
	{ HAP_STOT, F | B | S | L, "sessions_total", "Total sessions" },
	{ HAP_BIN, F | B | S | L, "bytes_in_total", "Request bytes" },
	{ HAP_BOUT, F | B | S | L, "bytes_out_total", "Response bytes" },
	{ HAP_DREQ, F | B | L, "requests_denied_total", "Denied requests" },
	{ HAP_DRESP, F | B | S | L, "responses_denied_total", "Denied responses" },
	{ HAP_EREQ, F | L, "request_errors_total", "Request errors" },
	{ HAP_ECON, B | S, "connection_errors_total", "Connection errors" },
	{ HAP_ERESP, B | S, "response_errors_total", "Response errors" },
	{ HAP_WRETR, B | S, "retry_warnings_total", "Connection retries" },
	{ HAP_WREDIS, B | S, "redispatch_warnings_total",
	  "Requests redispatched to another server" },
	{ HAP_WEIGHT, B | S, "weight", "Effective weight" },
	{ HAP_UWEIGHT, B | S, "uweight", "User-set weight, from the configuration or at runtime" },
	{ HAP_ACT, B, "active_servers", "Active (non-backup) servers" },
	{ HAP_ACT, S, "active", "Whether the server is active (not a backup): 1 or 0" },
	{ HAP_BCK, B, "backup_servers", "Backup servers" },
	{ HAP_BCK, S, "backup", "Whether the server is a backup: 1 or 0" },
	{ HAP_CHKFAIL, S, "check_failures_total", "Failed health checks" },
	{ HAP_CHKDOWN, B | S, "check_up_down_total", "Transitions to DOWN" },
	{ HAP_LASTCHG, B | S, "check_last_change_seconds", "Time since the last state change" },
	{ HAP_DOWNTIME, B | S, "downtime_seconds_total", "Total downtime" },
	{ HAP_THROTTLE, S, "current_throttle",
	  "Slow start: the server's current weight, as a percentage of its full weight" },
	{ HAP_LBTOT, B | S, "loadbalanced_total",
	  "Number of times load balancing selected this backend or server" },
	{ HAP_RATE, F | B | S, "current_session_rate", "Sessions in the last second" },
	{ HAP_RATE_LIM, F, "limit_session_rate", "Session rate limit, per second" },
	{ HAP_RATE_MAX, F | B | S, "max_session_rate", "Peak sessions per second" },
	{ HAP_CHECK_CODE, S, "check_code", "Code of the last health check" },
	{ HAP_CHECK_DURATION, S | MS, "check_duration_seconds",
	  "Duration of the last health check" },
	{ HAP_REQ_RATE_MAX, F, "http_requests_rate_max", "Peak requests per second" },
	{ HAP_REQ_TOT, F | B | S, "http_requests_total", "HTTP requests" },
	{ HAP_CLI_ABRT, B | S, "client_aborts_total", "Transfers aborted by the client" },
	{ HAP_SRV_ABRT, B | S, "server_aborts_total", "Transfers aborted by the server" },
	{ HAP_LASTSESS, B | S, "last_session_seconds", "Time since the last session" },
	{ HAP_QTIME, B | S | MS, "queue_time_average_seconds",
	  "Average queue time over the last 1024 requests" },
	{ HAP_CTIME, B | S | MS, "connect_time_average_seconds",
	  "Average connect time over the last 1024 requests" },
	{ HAP_RTIME, B | S | MS, "response_time_average_seconds",
	  "Average response time over the last 1024 requests" },
	{ HAP_TTIME, B | S | MS, "total_time_average_seconds",
	  "Average total time over the last 1024 requests" },
	{ HAP_CONN_TOT, F | L, "connections_total", "Total connections" },
	{ HAP_CONN_RATE_MAX, F, "connections_rate_max", "Peak connections per second" },
	{ HAP_INTERCEPTED, F, "intercepted_requests_total", "Requests intercepted by HAProxy" },
	{ HAP_DCON, F | L, "denied_connections_total", "Denied connections" },
	{ HAP_DSES, F | L, "denied_sessions_total", "Denied sessions" },
	{ HAP_WREW, F | B | S | L, "failed_header_rewriting_total", "Failed header rewrites" },
	{ HAP_EINT, F | B | S | L, "internal_errors_total", "Internal errors" },
	{ HAP_COMP_IN, F | B, "http_comp_bytes_in_total", "Bytes fed to the compressor" },
	{ HAP_COMP_OUT, F | B, "http_comp_bytes_out_total", "Bytes emitted by the compressor" },
	{ HAP_COMP_BYP, F | B, "http_comp_bytes_bypassed_total",
	  "Bytes that bypassed the compressor" },
	{ HAP_COMP_RSP, F | B, "http_comp_responses_total", "Compressed responses" },
	{ HAP_CACHE_LOOKUPS, F | B, "http_cache_lookups_total", "Cache lookups" },
	{ HAP_CACHE_HITS, F | B, "http_cache_hits_total", "Cache hits" },
	{ HAP_CACHE_HINT_HITS, F | B, "http_cache_hint_hits_total", "Cache hint hits" },
	{ HAP_CONNECT, B | S, "connection_attempts_total", "Connection attempts" },
	{ HAP_REUSE, B | S, "connection_reuses_total", "Reused connections" },
	{ HAP_QTIME_MAX, B | S | MS, "max_queue_time_seconds", "Maximum queue time" },
	{ HAP_CTIME_MAX, B | S | MS, "max_connect_time_seconds", "Maximum connect time" },
	{ HAP_RTIME_MAX, B | S | MS, "max_response_time_seconds", "Maximum response time" },
	{ HAP_TTIME_MAX, B | S | MS, "max_total_time_seconds", "Maximum total time" },
	{ HAP_AGENT_CODE, S, "agent_code", "Code of the last agent check" },
	{ HAP_AGENT_DURATION, S | MS, "agent_duration_seconds",
	  "Duration of the last agent check" },
	{ HAP_SRV_ICUR, S, "idle_connections_current", "Idle connections available for reuse" },
	{ HAP_SRC_ILIM, S, "idle_connections_limit", "Idle connection limit" },
	{ HAP_IDLE_CONN_CUR, S, "unsafe_idle_connections_current", "Unsafe idle connections" },
	{ HAP_SAFE_CONN_CUR, S, "safe_idle_connections_current", "Safe idle connections" },
	{ HAP_PRIV_IDLE_CUR, S, "private_idle_connections_current", "Private idle connections" },
	{ HAP_USED_CONN_CUR, S, "used_connections_current", "Connections in use" },
	{ HAP_NEED_CONN_EST, S, "need_connections_current",
	  "Estimated number of connections needed" },
	{ HAP_REQBIN, F | B | S | L, "req_bytes_in_total", "Request bytes received" },
	{ HAP_REQBOUT, F | B | S | L, "req_bytes_out_total", "Request bytes forwarded" },
	{ HAP_RESBIN, F | B | S | L, "res_bytes_in_total", "Response bytes received" },
	{ HAP_RESBOUT, F | B | S | L, "res_bytes_out_total", "Response bytes forwarded" },
};

#define LABELS_MAX 4

/* Returns the subject with the labels of a row. */
static size_t metrics_haproxy_subject(struct metrics *m, const struct cluster *cluster,
				      const struct cluster_proxy *proxy)
{
	const struct hap_row *row = proxy->row;
	struct metric_label labels[LABELS_MAX + 1] = { { "proxy", row->proxy } };
	size_t count = 1;
	size_t node = row->type == HAP_SERVER ? proxy->node : CLUSTER_NONE;
	for (size_t i = 0; row->type != HAP_SERVER && i < cluster->instance_count; i++) {
		if (strcmp(cluster->instances[i].name, proxy->instance) == 0)
			node = cluster->instances[i].node;
	}
	const char *node_name = cluster_node_name(cluster, node);
	if (row->type == HAP_SERVER || row->type == HAP_LISTENER)
		labels[count++] = (struct metric_label){ hap_type_name(row->type), row->name };
	labels[count++] = (struct metric_label){ "haproxy", proxy->instance };
	labels[count] = (struct metric_label){ "node", node_name };
	return metrics_subject(m, labels);
}

struct labeled_row {
	const struct hap_row *row;
	size_t subject;
};

/* metrics.of points to an array with a vec of labeled rows for each type. */
static void metrics_haproxy_label_rows(struct metrics *m, const struct world_cluster *wc)
{
	struct vec *const *by_type = m->of;
	for (size_t i = 0; i < wc->cluster->proxy_count; i++) {
		const struct cluster_proxy *proxy = &wc->cluster->proxies[i];
		VEC_ADD(&(*by_type)[proxy->row->type], struct labeled_row, proxy->row,
			metrics_haproxy_subject(m, wc->cluster, proxy));
	}
}

static void metrics_haproxy_put_number(struct metrics *m, const struct vec *rows,
				       const struct number *number)
{
	const double divisor = (number->types & MS) != 0 ? 1000 : 1;
	VEC_FOREACH (const struct labeled_row, it, rows) {
		const int64_t value = hap_number(it->row, number->number);
		if (value >= 0)
			metrics_put_subject(m, it->subject, (double)value / divisor, NULL);
	}
}

static void metrics_haproxy_put_responses(struct metrics *m, const struct vec *rows)
{
	static const struct metric_label codes[] = {
		{ "code", "1xx" }, { "code", "2xx" }, { "code", "3xx" },
		{ "code", "4xx" }, { "code", "5xx" }, { "code", "other" },
	};
	VEC_FOREACH (const struct labeled_row, it, rows) {
		for (size_t c = 0; c < ARRAY_SIZE(codes); c++) {
			const int64_t value = it->row->numbers[HAP_HRSP_1XX + c];
			if (value >= 0)
				metrics_put_subject(m, it->subject, (double)value, &codes[c]);
		}
	}
}

/* The exporter's states of each type, which end with NULL. */
static const char *const states[HAP_TYPE_COUNT][6] = {
	[HAP_FRONTEND] = { "DOWN", "UP" },
	[HAP_BACKEND] = { "DOWN", "UP" },
	[HAP_LISTENER] = { "WAITING", "OPEN", "FULL" },
	[HAP_SERVER] = { "DOWN", "UP", "MAINT", "DRAIN", "NOLB" },
};

static const char *metrics_haproxy_state(const struct hap_row *row)
{
	static const char *const words[HAP_STATE_COUNT] = {
		[HAP_STATE_DOWN] = "DOWN",       [HAP_STATE_STOPPED] = "DOWN",
		[HAP_STATE_PAUSED] = "DOWN",     [HAP_STATE_MAINT] = "MAINT",
		[HAP_STATE_DRAIN] = "DRAIN",     [HAP_STATE_NOLB] = "NOLB",
		[HAP_STATE_WAITING] = "WAITING", [HAP_STATE_UP] = "UP",
		[HAP_STATE_NO_CHECK] = "UP",     [HAP_STATE_OPEN] = "OPEN",
		[HAP_STATE_FULL] = "FULL",
	};
	if (row->type != HAP_LISTENER &&
	    (row->state == HAP_STATE_OPEN || row->state == HAP_STATE_FULL))
		return "UP";
	return words[row->state];
}

/* The exporter's results of a check, which end with NULL. */
static const char *const checks[] = {
	"HANA",  "SOCKERR", "L4OK",  "L4TOUT", "L4CON",   "L6OK",     "L6TOUT", "L6RSP", "L7TOUT",
	"L7RSP", "L7OK",    "L7OKC", "L7STS",  "PROCERR", "PROCTOUT", "PROCOK", NULL,
};

static const char *metrics_haproxy_check_status(const struct hap_row *row)
{
	return row->texts[HAP_CHECK_STATUS];
}

static const char *metrics_haproxy_agent_status(const struct hap_row *row)
{
	return row->texts[HAP_AGENT_STATUS];
}

/* A family with a sample for each of some words. */
struct words {
	struct metric_label labels[ARRAY_SIZE(checks)];
	size_t count;
	const char *(*of)(const struct hap_row *row); /* NULL: unknown */
};

/* `all` ends with NULL. */
static struct words metrics_haproxy_words(const char *const *all,
					  const char *(*of)(const struct hap_row *row))
{
	struct words words = { .of = of };
	for (; all[words.count] != NULL; words.count++)
		words.labels[words.count] = (struct metric_label){ "state", all[words.count] };
	return words;
}

/* Writes 1 for the word of each row, and 0 for the other words. */
static void metrics_haproxy_write_words(struct metrics *m, const char *name, const char *help,
					const struct vec *rows, const struct words *words)
{
	VEC_FOREACH (const struct labeled_row, it, rows) {
		const char *word = words->of(it->row);
		for (size_t w = 0; word != NULL && w < words->count; w++)
			metrics_put_subject(m, it->subject,
					    strcmp(word, words->labels[w].value) == 0,
					    &words->labels[w]);
	}
	metrics_flush(m, name, help);
}

/* Counts the servers of each backend by the words of metrics.of. */
static void metrics_haproxy_put_backends(struct metrics *m, const struct world_cluster *wc)
{
	const struct words *words = m->of;
	for (size_t i = 0; i < wc->cluster->service_count; i++) {
		const struct cluster_service *service = &wc->cluster->services[i];
		const struct cluster_proxy *servers = &wc->cluster->proxies[service->first_server];
		const size_t subject = metrics_haproxy_subject(
			m, wc->cluster, &wc->cluster->proxies[service->backend_row]);
		for (size_t w = 0; w < words->count; w++) {
			size_t count = 0;
			for (size_t k = 0; k < service->servers_total; k++)
				count += same_text(words->of(servers[k].row),
						   words->labels[w].value);
			metrics_put_subject(m, subject, (double)count, &words->labels[w]);
		}
	}
}

static void metrics_haproxy_write_type(struct metrics *m, enum hap_type type,
				       const struct vec *rows)
{
	const struct words state = metrics_haproxy_words(states[type], metrics_haproxy_state);
	char name[80];
	for (size_t i = 0; i < ARRAY_SIZE(numbers); i++) {
		if ((numbers[i].types & 1u << type) == 0)
			continue;
		snprintf(name, sizeof(name), "haproxy_%s_%s", hap_type_name(type), numbers[i].name);
		metrics_haproxy_put_number(m, rows, &numbers[i]);
		metrics_flush(m, name, numbers[i].help);
	}
	snprintf(name, sizeof(name), "haproxy_%s_status", hap_type_name(type));
	metrics_haproxy_write_words(m, name, "1 for the current state, 0 for the others", rows,
				    &state);
	if (type == HAP_LISTENER)
		return;
	snprintf(name, sizeof(name), "haproxy_%s_http_responses_total", hap_type_name(type));
	metrics_haproxy_put_responses(m, rows);
	metrics_flush(m, name, "HTTP responses by status code");
}

void metrics_haproxy(struct metrics *m)
{
	const struct words state = metrics_haproxy_words(states[HAP_SERVER], metrics_haproxy_state);
	const struct words check = metrics_haproxy_words(checks, metrics_haproxy_check_status);
	const struct words agent = metrics_haproxy_words(checks, metrics_haproxy_agent_status);
	struct vec rows[HAP_TYPE_COUNT] = { 0 };
	metrics_collect(m, metrics_haproxy_label_rows, &(struct vec *){ rows });
	for (int type = 0; type < HAP_TYPE_COUNT; type++)
		metrics_haproxy_write_type(m, (enum hap_type)type, &rows[type]);
	metrics_haproxy_write_words(m, "haproxy_server_check_status",
				    "1 for the result of the last health check, 0 for the others",
				    &rows[HAP_SERVER], &check);
	metrics_haproxy_write_words(m, "haproxy_server_agent_status",
				    "1 for the result of the last agent check, 0 for the others",
				    &rows[HAP_SERVER], &agent);
	metrics_release(m);
	for (int type = 0; type < HAP_TYPE_COUNT; type++)
		vec_done(&rows[type]);
	metrics_family(m, "haproxy_backend_agg_server_status", "Servers in this state",
		       metrics_haproxy_put_backends, &state);
	metrics_family(m, "haproxy_backend_agg_server_check_status",
		       "Servers in this state (older name of this metric)",
		       metrics_haproxy_put_backends, &state);
	metrics_family(m, "haproxy_backend_agg_check_status",
		       "Servers whose last health check had this result",
		       metrics_haproxy_put_backends, &check);
}
