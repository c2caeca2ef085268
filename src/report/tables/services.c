/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/services.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/network/old_sessions.h"
#include "model/roles.h"
#include "report/tables/cell.h"
#include "report/tables/copies.h"
#include "report/tables/list.h"
#include "report/tables/service_trend.h"
#include "report/tables/words.h"

ROWS(service_at, struct cluster_service, wc->cluster, services, service_count)

static const struct hap_row *backend_of(const struct world_cluster *wc, size_t row)
{
	size_t index = service_at(wc, row)->backend_row;
	assert(index < wc->cluster->proxy_count);
	return wc->cluster->proxies[index].row;
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct cluster_service *service = service_at(wc, row);
	snprintf(scratch, SCRATCH_SIZE, "%s %s", service->instance, service->backend);
	return scratch;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	return service_mark(wc, service_at(wc, row));
}

CELL_IS(service_name, cell_text(service_at(wc, row)->name))

CELL(services_get_current_status)
{
	const struct cluster_service *service = service_at(wc, row);
	size_t failing = words_service_count_failing(wc->cluster, service);
	const char *status = words_service_current(wc, service);
	const char *own = backend_of(wc, row)->status;
	if (words_service_is_unchecked(wc, service))
		return (struct field){ .type = FIELD_TEXT, .text = status, .plain = own };
	if (status != own) {
		struct field field = cell_text_as(status, mark_severity(mark(wc, row)));
		field.plain = service_reach(wc, service) == REACH_WELL ||
					      service->purpose == PURPOSE_UNUSED
				      ? own
				      : words_service_plain(wc, service);
		return field;
	}
	if (failing > 0 && status != NULL) {
		char *plain = scratch + SCRATCH_SIZE / 2;
		snprintf(scratch, SCRATCH_SIZE / 2, "%s, %zu failing", status, failing);
		snprintf(plain, SCRATCH_SIZE / 2, "%s, %zu %s", status, failing,
			 words_failing_plain(failing));
		struct field field = cell_text_as(scratch, mark_severity(mark(wc, row)));
		field.plain = plain;
		return field;
	}
	/* What is wrong then is the number of its servers. */
	if (backend_of(wc, row)->state == HAP_STATE_UP)
		return cell_text(status);
	return cell_text_as(status, mark_severity(mark(wc, row)));
}

/* CSV and filters keep the state of the latest poll. */
CELL(service_status)
{
	const struct field current = services_get_current_status(wc, row, now_ms, scratch);
	const char *outage = words_service_outage(wc, service_at(wc, row));
	if (outage == NULL)
		return current;
	struct field field = cell_text_as(outage, mark_severity(mark(wc, row)));
	field.plain = text_or(current.plain, current.text);
	return field;
}

/* The colour of the count of servers. Of several cells only the gravest is coloured. */
static enum severity services_servers_severity(const struct world_cluster *wc, size_t row,
					       size_t serving)
{
	const struct cluster_service *service = service_at(wc, row);
	const enum reach reach = service_reach(wc, service);
	const bool unseen = words_service_is_outdated(wc, service);
	if (reach > REACH_UNSURE || (reach == REACH_UNSURE && unseen))
		return SEVERITY_OK;
	if (reach == REACH_UNSURE && serving < service->servers_total)
		return SEVERITY_WARNING;
	return unseen ? SEVERITY_UNKNOWN : mark_severity(mark(wc, row));
}

/* Servers that are up, backups too: "2/3", or "1+2/3" with standbys. If no check shows that,
 * "at most 2/3", and "3 unchecked" for all. CSV has only the first form. */
CELL(service_servers)
{
	const struct cluster_service *service = service_at(wc, row);
	/* HAProxy's own page has none, and lacks none. */
	if (service->servers_total == 0)
		return cell_none();
	const size_t serving = service_up(wc, service);
	snprintf(scratch, SCRATCH_SIZE / 2, "%zu/%zu", serving, service->servers_total);
	struct field field = cell_text_as(scratch, services_servers_severity(wc, row, serving));
	char *text = scratch + SCRATCH_SIZE / 2;
	if (serving == 0 || service->servers_up > 0)
		words_service_servers(wc, service, text, SCRATCH_SIZE / 2);
	else if (serving == service->servers_total)
		snprintf(text, SCRATCH_SIZE / 2, "%zu unchecked", serving);
	else
		snprintf(text, SCRATCH_SIZE / 2, "at most %zu/%zu", serving,
			 service->servers_total);
	field.text = text;
	field.plain = scratch;
	return field;
}

static struct field services_sessions(const struct cluster *c, const struct cluster_proxy *proxy)
{
	return cell_count_plus(proxy->row->numbers[HAP_SCUR], old_sessions_to_show(c, proxy));
}

CELL(service_sessions)
{
	const struct cluster *c = wc->cluster;
	return services_sessions(c, &c->proxies[c->services[row].backend_row]);
}

CELL(service_queue)
{
	struct field field = cell_count(backend_of(wc, row)->numbers[HAP_QCUR]);
	if (field.number > 0)
		field.severity = SEVERITY_WARNING;
	return field;
}

CELL_IS(service_rate, cell_number(FIELD_RATE, backend_of(wc, row)->numbers[HAP_RATE]))

CELL(service_resource)
{
	size_t index = service_at(wc, row)->resource;
	return index == CLUSTER_NONE ? cell_none()
				     : cell_text(wc->cluster->resources[index].pcmk->id);
}

static size_t member_count(const struct cluster *cluster)
{
	size_t count = 0;
	for (size_t i = 0; i < cluster->node_count; i++)
		count += node_is_member(&cluster->nodes[i]);
	return count;
}

/* The usual is short: "all 3", "without ctl2"; else their names. */
CELL(services_node_list)
{
	const struct cluster_service *service = service_at(wc, row);
	const struct cluster *cluster = wc->cluster;
	size_t idle = 0;
	snprintf(scratch, SCRATCH_SIZE, "without");
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct cluster_proxy *server = &cluster->proxies[service->first_server + i];
		if (server->node == CLUSTER_NONE || words_server_is_up(wc, server))
			continue;
		cell_append(scratch, SCRATCH_SIZE, idle++ == 0 ? " " : ", ",
			    cluster->nodes[server->node].name);
	}
	if (idle > 0 && idle < service->node_count)
		return cell_text(scratch);
	if (idle > 0 || service->node_count < 2 || service->node_count != member_count(cluster))
		return cell_list(service->nodes, service->node_count, scratch);
	snprintf(scratch, SCRATCH_SIZE, "all %zu", service->node_count);
	return cell_text(scratch);
}

/* People read the roles, if there are any. CSV keeps the list. */
CELL(service_nodes)
{
	const struct field list = services_node_list(wc, row, now_ms, scratch);
	const size_t used = list.text == scratch ? strlen(scratch) + 1 : 0;
	if (used > SCRATCH_SIZE / 2 || roles_summary(wc->cluster, service_at(wc, row),
						     scratch + used, SCRATCH_SIZE - used) == NULL)
		return list;
	return (struct field){ .type = FIELD_TEXT,
			       .text = scratch + used,
			       .plain = text_or(list.text, "") };
}

/* Of the requests of the last minute or two, or since a recovery. */
CELL(service_answered)
{
	const struct served_proxy side =
		history_served_proxy(wc->history, wc->cluster, service_at(wc, row)->backend_row);
	const struct request_rates account = request_rates(&side);
	return words_answered(&account);
}

CELL_IS(service_instance, cell_text(service_at(wc, row)->instance))

static const struct column service_columns[] = {
	{ "name", "BACKEND", 12, 40, 3, 1, ALIGN_LEFT, service_name, "SERVICE" },
	{ "instance", "INSTANCE", 8, 24, 1, 3, ALIGN_LEFT, service_instance, NULL },
	{ "status", "STATUS", 6, 20, 1, 3, ALIGN_LEFT, service_status, NULL },
	{ "servers", "SERVERS UP", 10, 16, 0, 1, ALIGN_RIGHT, service_servers, NULL },
	{ "sessions", "SESSIONS", 8, 9, 0, 3, ALIGN_RIGHT, service_sessions, NULL },
	{ "queue", "QUEUE", 5, 8, 0, 4, ALIGN_RIGHT, service_queue, NULL },
	{ "rate", "RATE", 7, 10, 0, 5, ALIGN_RIGHT, service_rate, NULL },
	{ "resource", "RESOURCE", 12, 40, 2, 4, ALIGN_LEFT, service_resource, NULL },
	{ "nodes", "NODES", 8, 60, 3, 2, ALIGN_PROSE, service_nodes, NULL },
	{ "answered", "ANSWERED", 8, 8, 0, 5, ALIGN_RIGHT, service_answered, NULL },
};

static const char *instance(const struct world_cluster *wc, size_t row)
{
	return service_at(wc, row)->instance;
}

const struct table services_table = {
	.name = "services",
	.title = "Services",
	.columns = service_columns,
	.column_count = ARRAY_SIZE(service_columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_SERVICE,
	.mark = mark,
	.layer = LAYER_HAPROXY,
	.instance = instance,
};

static size_t services_count_merged(const struct world_cluster *wc)
{
	return wc->cluster == NULL ? 0 : wc->cluster->merged.count;
}

static const struct merged_row *services_merged_at(const struct world_cluster *wc, size_t row)
{
	assert(row < services_count_merged(wc));
	return &wc->cluster->merged.rows[row];
}

static int depth(const struct world_cluster *wc, size_t row)
{
	return services_merged_at(wc, row)->backend != row;
}

/* The copy that a server's row shows; NULL for a backend. */
static const struct cluster_proxy *server_at(const struct world_cluster *wc, size_t row)
{
	return depth(wc, row) == 0 ? NULL : copies_shown(wc, services_merged_at(wc, row));
}

/* The row of services_table that a backend's row shows. */
static size_t services_shown_at(const struct world_cluster *wc, size_t row)
{
	const struct cluster_proxy *shown = copies_shown(wc, services_merged_at(wc, row));
	return (size_t)(copies_service(wc->cluster, shown) - wc->cluster->services);
}

/* That of the first copy, so that the selection stays when another one becomes the worst. */
static const char *row_key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct merged_row *merged = services_merged_at(wc, row);
	if (depth(wc, row) == 0)
		return key(wc, merged->service, scratch);
	const struct cluster_proxy *server = &wc->cluster->proxies[merged->first];
	snprintf(scratch, SCRATCH_SIZE, "%s %s %s/%s", hap_type_name(server->row->type),
		 server->instance, server->row->proxy, server->row->name);
	return scratch;
}

static void subject(const struct world_cluster *wc, size_t row, struct subject *out)
{
	copies_subject(wc, services_merged_at(wc, row), out);
}

static enum mark row_mark(const struct world_cluster *wc, size_t row)
{
	const struct cluster_proxy *server = server_at(wc, row);
	return server == NULL ? mark(wc, services_shown_at(wc, row)) : (enum mark)server->mark;
}

/* A filter finds a backend by each of its instances, and by its names there. */
static const char *services_also(const struct world_cluster *wc, size_t row, size_t which)
{
	if (depth(wc, row) > 0)
		return NULL;
	MERGED_FOREACH_COPY (copy, wc->cluster, services_merged_at(wc, row)) {
		if (which < 2)
			return which == 0 ? copy->instance : copy->row->proxy;
		which -= 2;
	}
	return NULL;
}

CELL(services_merged_name)
{
	const struct merged_row *merged = services_merged_at(wc, row);
	return depth(wc, row) == 0 ? service_name(wc, merged->service, now_ms, scratch)
				   : cell_text(wc->cluster->proxies[merged->first].row->name);
}

/* A server says nothing if it is only where its backend is. */
CELL(services_merged_instance)
{
	const struct merged_row *merged = services_merged_at(wc, row);
	const struct merged_row *backend = services_merged_at(wc, merged->backend);
	if (merged != backend && wc->cluster->merged.copies[backend->first].next == MERGED_NONE)
		return cell_none();
	return copies_dissent(wc, merged, scratch);
}

CELL(services_merged_status)
{
	const struct cluster_proxy *server = server_at(wc, row);
	if (server == NULL)
		return service_status(wc, services_shown_at(wc, row), now_ms, scratch);
	if (merged_server_use(server) == SERVER_STANDBY && roles_is_standby(wc->cluster, server)) {
		const bool is_standby =
			service_at(wc, server->service - 1)->purpose == PURPOSE_PRIMARY;
		return (struct field){ .type = FIELD_TEXT,
				       .text = is_standby ? "DOWN (standby)" : "DOWN (other role)",
				       .plain = server->row->status };
	}
	return cell_text_as(proxy_status_words(server->row, scratch), mark_severity(server->mark));
}

CELL(services_merged_servers)
{
	if (depth(wc, row) > 0)
		return cell_none();
	const size_t shown = services_shown_at(wc, row);
	const size_t total = services_merged_at(wc, row)->server_count;
	if (total == service_at(wc, shown)->servers_total)
		return service_servers(wc, shown, now_ms, scratch);
	/* The instances have different servers. */
	size_t up = 0;
	for (size_t i = 1; i <= total; i++)
		up += words_server_is_up(wc, server_at(wc, row + i));
	snprintf(scratch, SCRATCH_SIZE, "%zu/%zu", up, total);
	return cell_text_as(scratch, services_servers_severity(wc, shown, up));
}

/* A server that is called after its node has said it. */
CELL(services_merged_nodes)
{
	const struct cluster_proxy *server = server_at(wc, row);
	if (server == NULL)
		return service_nodes(wc, services_shown_at(wc, row), now_ms, scratch);
	const char *node = cluster_node_name(wc->cluster, server->node);
	return node == NULL || strcmp(node, server->row->name) == 0 ? cell_none() : cell_text(node);
}

CELL(services_merged_resource)
{
	if (depth(wc, row) > 0)
		return cell_none();
	return service_resource(wc, services_shown_at(wc, row), now_ms, scratch);
}

CELL(services_merged_answered)
{
	if (depth(wc, row) > 0)
		return cell_none();
	const struct request_rates account = copies_rates(wc, services_merged_at(wc, row));
	return words_answered(&account);
}

static int64_t services_sum(const struct world_cluster *wc, size_t row, enum hap_number number)
{
	return merged_sum(wc->cluster, services_merged_at(wc, row), number);
}

CELL(services_merged_sessions)
{
	return cell_count_plus(services_sum(wc, row, HAP_SCUR),
			       copies_old_sessions(wc->cluster, services_merged_at(wc, row)));
}

CELL_IS(services_merged_rate, cell_number(FIELD_RATE, services_sum(wc, row, HAP_RATE)))

CELL(services_merged_queue)
{
	struct field field = cell_count(services_sum(wc, row, HAP_QCUR));
	if (field.number > 0 && depth(wc, row) == 0)
		field.severity = SEVERITY_WARNING;
	return field;
}

/* A recording has no counters for the other columns, but it has these. */
static double services_past_value(const struct world_cluster *wc, size_t row, int64_t now_ms,
				  enum trend_measure measure)
{
	if (wc->history == NULL || !wc->history->is_replay || depth(wc, row) > 0)
		return -1;
	struct trend trend = trend_make(now_ms, TREND_SPAN_MS, 1);
	service_trend_count(&trend, wc, service_at(wc, services_shown_at(wc, row))->backend,
			    now_ms);
	return trend_value(trend.current, measure);
}

/* A little is never rounded to none. */
static int64_t services_round(double value)
{
	return value < 0 ? -1 : MAX((int64_t)(value + 0.5), value > 0);
}

CELL_IS(services_past_requests,
	cell_number(FIELD_RATE,
		    services_round(services_past_value(wc, row, now_ms, TREND_REQUESTS))))
CELL_IS(services_past_errors,
	cell_per_mille(services_round(10 * services_past_value(wc, row, now_ms, TREND_ERRORS))))
CELL_IS(services_past_latency,
	cell_number(FIELD_DURATION,
		    services_round(services_past_value(wc, row, now_ms, TREND_LATENCY))))

/* NODES has room for "without controller-0", or else is dropped. */
static const struct column served_columns[] = {
	{ "name", "BACKEND", 12, 40, 3, 1, ALIGN_LEFT, services_merged_name, "SERVICE" },
	{ "instance", "INSTANCE", 8, 24, 1, 2, ALIGN_LEFT, services_merged_instance, NULL },
	{ "status", "STATUS", 6, 20, 1, 2, ALIGN_LEFT, services_merged_status, NULL },
	{ "servers", "SERVERS UP", 10, 16, 0, 1, ALIGN_RIGHT, services_merged_servers, NULL },
	{ "sessions", "SESSIONS", 8, 9, 0, 3, ALIGN_RIGHT, services_merged_sessions, NULL },
	{ "queue", "QUEUE", 5, 8, 0, 4, ALIGN_RIGHT, services_merged_queue, NULL },
	{ "rate", "RATE", 7, 10, 0, 3, ALIGN_RIGHT, services_merged_rate, NULL },
	{ "resource", "RESOURCE", 12, 40, 2, 4, ALIGN_LEFT, services_merged_resource, NULL },
	{ "nodes", "NODES", 21, 60, 3, 3, ALIGN_PROSE, services_merged_nodes, NULL },
	{ "answered", "ANSWERED", 8, 8, 0, 5, ALIGN_RIGHT, services_merged_answered, NULL },
	{ "requests", "REQUESTS", 8, 10, 0, 2, ALIGN_RIGHT, services_past_requests, NULL },
	{ "errors", "ERRORS", 6, 8, 0, 2, ALIGN_RIGHT, services_past_errors, NULL },
	{ "latency", "LATENCY", 7, 8, 0, 3, ALIGN_RIGHT, services_past_latency, NULL },
};

/* Calls a primary by its node, since a server's name often has a domain. */
static const char *services_shorten_nodes(const struct world_cluster *wc, size_t row, size_t column,
					  UNUSED int width, char *scratch)
{
	if (served_columns[column].get != services_merged_nodes || depth(wc, row) > 0)
		return NULL;
	const struct cluster_service *service = service_at(wc, services_shown_at(wc, row));
	if (!roles_are_known(service) || service->purpose != PURPOSE_PRIMARY ||
	    service->servers_up != 1)
		return NULL;
	SERVICE_FOREACH_SERVER (server, wc->cluster, service) {
		if (server->row->state != HAP_STATE_UP || roles_is_unchecked(server->row) ||
		    server->node == CLUSTER_NONE)
			continue;
		snprintf(scratch, SCRATCH_SIZE, "primary %s…",
			 wc->cluster->nodes[server->node].name);
		return scratch;
	}
	return NULL;
}

static const char *row_instance(const struct world_cluster *wc, size_t row)
{
	return copies_shown(wc, services_merged_at(wc, row))->instance;
}

const struct table served_table = {
	.name = "services",
	.title = "Services",
	.columns = served_columns,
	.column_count = ARRAY_SIZE(served_columns),
	.count = services_count_merged,
	.key = row_key,
	.also = services_also,
	.depth = depth,
	.folds = true,
	.kind = SUBJECT_SERVICE,
	.subject = subject,
	.mark = row_mark,
	.layer = LAYER_HAPROXY,
	.shorter = services_shorten_nodes,
	.instance = row_instance,
};
