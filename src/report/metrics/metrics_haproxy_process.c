/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The metrics of HAProxy's own exporter that are about a whole process. */

#include <string.h>

#include "base/attr.h"
#include "model/haproxy_tables.h"
#include "report/metrics/metric_family.h"

/* Stick tables and resolvers, with the names and labels of HAProxy's own exporter, and the HAProxy that reported them. */

/* Returns the tables and resolvers of a source, or NULL. `node`: where it runs, or NULL. */
static const struct haproxy_tables *
metrics_haproxy_process_tables(const struct snapshot_source *source, const char **node)
{
	const struct hap_info *info = source->tables == NULL || source->section == NULL
					      ? NULL
					      : source->section->data.haproxy->info;
	*node = info == NULL ? NULL : info->node;
	return source->tables == NULL ? NULL : source->tables->data.haproxy_tables;
}

static void metrics_haproxy_process_put_tables(struct metrics *m, const struct world_cluster *wc)
{
	const bool *used = m->of;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		const char *node;
		const struct haproxy_tables *tables = metrics_haproxy_process_tables(source, &node);
		for (size_t k = 0; tables != NULL && k < tables->table_count; k++) {
			const struct stick_table *table = &tables->tables[k];
			metrics_put_known(
				m, *used ? table->used : table->size,
				METRIC_LABELS({ "name", table->name }, { "type", table->type },
					      { "haproxy", source->instance }, { "node", node }));
		}
	}
}

static void metrics_haproxy_process_put_servers(struct metrics *m, const struct world_cluster *wc)
{
	const enum name_server_number *number = m->of;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		const char *node;
		const struct haproxy_tables *tables = metrics_haproxy_process_tables(source, &node);
		for (size_t k = 0; tables != NULL && k < tables->server_count; k++) {
			const struct name_server *server = &tables->servers[k];
			metrics_put_known(m, server->numbers[*number],
					  METRIC_LABELS({ "resolver", server->resolvers },
							{ "nameserver", server->name },
							{ "haproxy", source->instance },
							{ "node", node }));
		}
	}
}

void metrics_haproxy_tables(struct metrics *m)
{
	metrics_family(m, "haproxy_sticktable_size", "Maximum entries in a stick table",
		       metrics_haproxy_process_put_tables, &(bool){ false });
	metrics_family(m, "haproxy_sticktable_used", "Entries in a stick table",
		       metrics_haproxy_process_put_tables, &(bool){ true });
#define X(id, word, name, help) \
	metrics_family(m, "haproxy_resolver_" name, help, metrics_haproxy_process_put_servers, \
		       &(enum name_server_number){ id });
	NAME_SERVER_NUMBERS(X)
#undef X
}

struct process_number {
	size_t at; /* offset in struct hap_info */
	const char *name;
	const char *help;
};

#define FIELD(name) offsetof(struct hap_info, name)
#define NUMBER(id)  offsetof(struct hap_info, numbers[HAP_PROCESS_##id])

static const struct process_number process_numbers[] = {
	{ FIELD(uptime_s), "haproxy_process_uptime_seconds", "Process uptime" },
	{ FIELD(start_time_s), "haproxy_process_start_time_seconds",
	  "Process start time, in seconds since the Unix epoch" },
	{ FIELD(max_connections), "haproxy_process_max_connections", "Connection limit" },
	{ FIELD(connections), "haproxy_process_current_connections", "Current connections" },
	{ FIELD(connection_rate), "haproxy_process_current_connection_rate",
	  "Connections in the last second" },
	{ FIELD(session_rate), "haproxy_process_current_session_rate",
	  "Sessions in the last second" },
	{ FIELD(idle_percent), "haproxy_process_idle_time_percent", "Idle time, in percent" },
	{ FIELD(threads), "haproxy_process_nbthread", "Threads" },
	{ FIELD(processes), "haproxy_process_nbproc", "Processes" },
	{ FIELD(process_num), "haproxy_process_relative_process_id", "Relative process number" },
	{ FIELD(stopping), "haproxy_process_stopping",
	  "Whether the process is stopping and will exit when its last connection closes" },
	{ NUMBER(HARD_MAXCONN), "haproxy_process_hard_max_connections",
	  "Hard connection limit, based on memory and open files" },
	{ NUMBER(MAXSOCK), "haproxy_process_max_sockets", "Socket limit" },
	{ NUMBER(ULIMIT_N), "haproxy_process_max_fds", "Open file limit" },
	{ NUMBER(CUMCONNS), "haproxy_process_connections_total", "Connections" },
	{ NUMBER(CUMREQ), "haproxy_process_requests_total", "Requests" },
	{ NUMBER(MAXSSLCONNS), "haproxy_process_max_ssl_connections", "TLS connection limit" },
	{ NUMBER(CURRSSLCONNS), "haproxy_process_current_ssl_connections",
	  "Current TLS connections" },
	{ NUMBER(CUMSSLCONNS), "haproxy_process_ssl_connections_total", "Total TLS connections" },
	{ NUMBER(MAXPIPES), "haproxy_process_max_pipes", "Pipe limit" },
	{ NUMBER(PIPESUSED), "haproxy_process_pipes_used_total", "Pipes in use" },
	{ NUMBER(PIPESFREE), "haproxy_process_pipes_free_total", "Free pipes" },
	{ NUMBER(CONNRATELIMIT), "haproxy_process_limit_connection_rate",
	  "Connection rate limit, per second" },
	{ NUMBER(MAXCONNRATE), "haproxy_process_max_connection_rate",
	  "Peak connections per second" },
	{ NUMBER(SESSRATELIMIT), "haproxy_process_limit_session_rate",
	  "Session rate limit, per second" },
	{ NUMBER(MAXSESSRATE), "haproxy_process_max_session_rate", "Peak sessions per second" },
	{ NUMBER(SSLRATE), "haproxy_process_current_ssl_rate",
	  "TLS connections in the last second" },
	{ NUMBER(SSLRATELIMIT), "haproxy_process_limit_ssl_rate",
	  "TLS connection rate limit, per second" },
	{ NUMBER(MAXSSLRATE), "haproxy_process_max_ssl_rate", "Peak TLS connections per second" },
	{ NUMBER(SSLFRONTKEYS), "haproxy_process_current_frontend_ssl_key_rate",
	  "Frontend TLS keys computed in the last second" },
	{ NUMBER(MAXSSLFRONTKEYS), "haproxy_process_max_frontend_ssl_key_rate",
	  "Peak frontend TLS keys computed per second" },
	{ NUMBER(SSLREUSE), "haproxy_process_frontend_ssl_reuse",
	  "Frontend TLS session reuse, in percent" },
	{ NUMBER(SSLBACKKEYS), "haproxy_process_current_backend_ssl_key_rate",
	  "Backend TLS keys computed in the last second" },
	{ NUMBER(MAXSSLBACKKEYS), "haproxy_process_max_backend_ssl_key_rate",
	  "Peak backend TLS keys computed per second" },
	{ NUMBER(SSLLOOKUPS), "haproxy_process_ssl_cache_lookups_total",
	  "TLS session cache lookups" },
	{ NUMBER(SSLMISSES), "haproxy_process_ssl_cache_misses_total", "TLS session cache misses" },
	{ NUMBER(COMPIN), "haproxy_process_http_comp_bytes_in_total",
	  "Bytes per second fed to the compressor" },
	{ NUMBER(COMPOUT), "haproxy_process_http_comp_bytes_out_total",
	  "Bytes per second emitted by the compressor" },
	{ NUMBER(COMPLIMIT), "haproxy_process_limit_http_comp",
	  "Compression input rate limit, in bytes per second" },
	{ NUMBER(ZLIB), "haproxy_process_current_zlib_memory",
	  "Memory used for compression, in bytes" },
	{ NUMBER(MAXZLIB), "haproxy_process_max_zlib_memory",
	  "Compression memory limit, in bytes" },
	{ NUMBER(TASKS), "haproxy_process_current_tasks", "Current tasks" },
	{ NUMBER(RUN_QUEUE), "haproxy_process_current_run_queue", "Tasks in the run queue" },
	{ NUMBER(JOBS), "haproxy_process_jobs", "Listeners, connections and other jobs" },
	{ NUMBER(UNSTOPPABLE), "haproxy_process_unstoppable_jobs",
	  "Jobs that a soft stop cannot terminate" },
	{ NUMBER(LISTENERS), "haproxy_process_listeners", "Listeners" },
	{ NUMBER(ACTIVEPEERS), "haproxy_process_active_peers",
	  "Active peers (connected or connecting)" },
	{ NUMBER(CONNECTEDPEERS), "haproxy_process_connected_peers", "Connected peers" },
	{ NUMBER(DROPPEDLOGS), "haproxy_process_dropped_logs_total", "Dropped log messages" },
	{ NUMBER(BUSYPOLLING), "haproxy_process_busy_polling_enabled",
	  "Whether busy polling is enabled" },
	{ NUMBER(FAILEDRESOLUTIONS), "haproxy_process_failed_resolutions",
	  "Failed DNS resolutions" },
	{ NUMBER(BYTESOUT), "haproxy_process_bytes_out_total", "Bytes sent" },
	{ NUMBER(SPLICED), "haproxy_process_spliced_bytes_out_total", "Bytes sent by splicing" },
	{ NUMBER(BYTESOUTRATE), "haproxy_process_bytes_out_rate", "Bytes sent in the last second" },
	{ NUMBER(CUMRECVLOGS), "haproxy_process_recv_logs_total", "Log messages received" },
	{ NUMBER(POOLFAILED), "haproxy_process_pool_failures_total", "Failed memory allocations" },
	{ NUMBER(MEMMAX), "haproxy_process_max_memory_bytes", "Memory limit" },
	{ NUMBER(POOLALLOC), "haproxy_process_pool_allocated_bytes", "Allocated memory" },
	{ NUMBER(POOLUSED), "haproxy_process_pool_used_bytes", "Memory in use" },
	{ NUMBER(WARNINGS), "haproxy_process_total_warnings", "Warnings" },
	{ NUMBER(PATTERNSADDED), "haproxy_process_patterns_added_total",
	  "Patterns added to maps and ACLs" },
	{ NUMBER(PATTERNSFREED), "haproxy_process_patterns_freed_total",
	  "Patterns removed from maps and ACLs" },
	{ NUMBER(THREADGROUPS), "haproxy_process_nb_thread_groups", "Thread groups" },
};

/* Returns the process of a source, or NULL. */
static const struct hap_info *metrics_haproxy_process_info(const struct snapshot_source *source)
{
	return snapshot_source_has(source, SECTION_HAPROXY) ? source->section->data.haproxy->info
							    : NULL;
}

static void metrics_haproxy_process_put_number(struct metrics *m, const struct world_cluster *wc)
{
	const struct process_number *number = m->of;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		const struct hap_info *info = metrics_haproxy_process_info(source);
		int64_t value;
		if (info == NULL)
			continue;
		memcpy(&value, (const char *)info + number->at, sizeof(value));
		metrics_put_known(
			m, value,
			METRIC_LABELS({ "haproxy", source->instance }, { "node", info->node }));
	}
}

/* A text of a process is the label of a sample that is always 1. */
struct process_text {
	size_t at; /* offset in struct hap_info */
	const char *label; /* NULL: the node, which is a label of each sample */
	const char *name;
	const char *help;
};

static void metrics_haproxy_process_put_text(struct metrics *m, const struct world_cluster *wc)
{
	const struct process_text *text = m->of;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		const struct hap_info *info = metrics_haproxy_process_info(source);
		const char *value = NULL;
		if (info != NULL)
			memcpy(&value, (const char *)info + text->at, sizeof(value));
		if (value != NULL)
			metrics_put(m, 1,
				    METRIC_LABELS({ "haproxy", source->instance },
						  { "node", info->node }, { text->label, value }));
	}
}

static const struct process_text process_texts[] = {
	{ FIELD(version), "version", "haproxy_process_build_info", "HAProxy version; always 1" },
	{ FIELD(node), NULL, "haproxy_process_node", "Node name; always 1" },
	{ FIELD(description), "desc", "haproxy_process_description",
	  "Process description; always 1" },
};

void metrics_haproxy_process(struct metrics *m)
{
	for (size_t i = 0; i < ARRAY_SIZE(process_texts); i++)
		metrics_family(m, process_texts[i].name, process_texts[i].help,
			       metrics_haproxy_process_put_text, &process_texts[i]);
	for (size_t i = 0; i < ARRAY_SIZE(process_numbers); i++)
		metrics_family(m, process_numbers[i].name, process_numbers[i].help,
			       metrics_haproxy_process_put_number, &process_numbers[i]);
}
