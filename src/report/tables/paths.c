/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of services, with each one's status, VIPs, servers and traffic. */

#include "report/tables/paths.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/problem.h"
#include "model/roles.h"
#include "model/visibility.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"

uint32_t paths_entrance(const struct path *path, uint32_t hop)
{
	return path_hop(path, hop)->kind == HOP_ROUTE ? path_needed(path, hop, HOP_VIP) : hop;
}

static size_t paths_count(const struct world_cluster *wc)
{
	const struct path *path = world_path(wc);
	return path == NULL ? 0 : path->services.count;
}

static uint32_t paths_service_at(const struct world_cluster *wc, size_t row)
{
	assert(row < paths_count(wc));
	return ((const uint32_t *)wc->problems->path->services.items)[row];
}

/* A broken hop without a row or node, such as a probe, leads to its problem. */
static void paths_find_problem(const struct world_cluster *wc, uint32_t hop, struct subject *out)
{
	const struct path *path = wc->problems->path;
	for (size_t i = 0; i < wc->problems->count && out->kind == SUBJECT_NONE; i++) {
		const struct problem *p = &wc->problems->items[i];
		const uint32_t service = path_service(path, text_or(p->service, p->about.proxy));
		if (p->hop == hop ||
		    subject_thing_is(&p->about, ENTITY_VIP, path_hop(path, hop)->name) ||
		    (service != PATH_NONE && path_root_cause(path, service) == hop))
			table_subject(&problems_table, wc, i, out);
	}
}

static void paths_find_row(const struct world_cluster *wc, const struct hop *hop,
			   struct subject *out)
{
	const struct cluster *c = wc->cluster;
	switch (hop->kind) {
	case HOP_FRONTEND:
	case HOP_SERVER:
	case HOP_UNIT: proxies_subject(&c->proxies[hop->at], out); break;
	case HOP_BACKEND: table_subject(&services_table, wc, hop->at, out); break;
	case HOP_RESOURCE: table_subject(&resources_table, wc, hop->at, out); break;
	case HOP_APPLICATION:
		table_subject(&applications_table, wc, c->applications[hop->at].first_row, out);
		break;
	case HOP_HAPROXY:
		if (hop->node == PATH_NONE)
			subject_set(out, SUBJECT_SOURCE, c->snapshot->sources[hop->at].name);
		break;
	default: break;
	}
}

struct subject paths_hop_subject(const struct world_cluster *wc, uint32_t hop)
{
	const struct path *path = wc->problems->path;
	const uint32_t resource = path_needed(path, hop, HOP_RESOURCE);
	const struct hop *own = path_hop(path, hop);
	struct subject subject = { .kind = SUBJECT_NONE };
	if (own->kind == HOP_VIP && resource != PATH_NONE)
		own = path_hop(path, resource);
	if (own->kind == HOP_SERVICE)
		subject_set(&subject, SUBJECT_PATH, own->name);
	else if (own->at != PATH_NONE)
		paths_find_row(wc, own, &subject);
	/* The actions on HAProxy, keepalived and other units take a node. */
	if (subject.kind == SUBJECT_NONE &&
	    !subject_set(&subject, SUBJECT_NODE, path_node_name(path, hop)))
		paths_find_problem(wc, hop, &subject);
	if (subject.kind == SUBJECT_NONE && (own->kind == HOP_PROBE || own->kind == HOP_VIP))
		subject_set(&subject, SUBJECT_HOP, own->name);
	return subject;
}

uint32_t paths_find_hop(const struct path *path, uint32_t service, const char *name)
{
	PATH_FOREACH_LINK (link, path, service) {
		const uint32_t hop = paths_entrance(path, link->to);
		if (hop != PATH_NONE && same_text(path_hop(path, hop)->name, name))
			return hop;
	}
	return PATH_NONE;
}

uint32_t paths_find_service(const struct world_cluster *wc, const struct subject *subject)
{
	if (paths_count(wc) == 0)
		return PATH_NONE;
	const struct path *path = wc->problems->path;
	if (subject->kind == SUBJECT_PATH)
		return path_service(path, subject->key);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (paths_find_hop(path, *service, subject->key) != PATH_NONE)
			return *service;
	}
	return PATH_NONE;
}

static const char *paths_key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return path_hop(wc->problems->path, paths_service_at(wc, row))->name;
}

static enum mark paths_row_mark(const struct world_cluster *wc, size_t row)
{
	return service_status_of(wc, paths_service_at(wc, row)).mark;
}

static bool paths_is_down(const struct world_cluster *wc, size_t row)
{
	return path_hop(wc->problems->path, paths_service_at(wc, row))->state == HOP_DOWN;
}

const struct cluster_service *paths_backend_at(const struct world_cluster *wc, size_t row)
{
	return service_status_backend(wc->problems->path, paths_service_at(wc, row));
}

static const char *paths_instance(const struct world_cluster *wc, size_t row)
{
	const struct cluster_service *backend = paths_backend_at(wc, row);
	return backend == NULL ? NULL : backend->instance;
}

struct paths_vips {
	uint32_t shown; /* the one on the broken route, or else the first; PATH_NONE: none */
	size_t count;
};

static struct paths_vips paths_find_vips(const struct world_cluster *wc, size_t row)
{
	const struct path *path = wc->problems->path;
	const uint32_t service = paths_service_at(wc, row);
	struct paths_vips vips = { .shown = PATH_NONE };
	PATH_FOREACH_LINK (link, path, service) {
		const uint32_t vip = paths_entrance(path, link->to);
		if (vip == PATH_NONE || path_hop(path, vip)->kind != HOP_VIP)
			continue;
		if (vips.count++ == 0 || link->to == path_hop(path, service)->via)
			vips.shown = vip;
	}
	return vips;
}

CELL_IS(paths_get_name, cell_text(paths_key(wc, row, scratch)))

CELL(paths_get_state)
{
	const uint32_t service = paths_service_at(wc, row);
	const struct service_status status = service_status_of(wc, service);
	/* What is only a notice about a server shows in the row's mark. */
	const bool is_up = path_hop(wc->problems->path, service)->mark == MARK_OK &&
			   status.health == HEALTH_OK;
	struct field field =
		cell_text_as(status.word, is_up ? SEVERITY_OK : mark_severity(status.mark));
	field.plain = status.released_word;
	return field;
}

CELL(paths_get_vip)
{
	const struct paths_vips vips = paths_find_vips(wc, row);
	if (vips.count == 0)
		return cell_none();
	const struct hop *vip = path_hop(wc->problems->path, vips.shown);
	const enum severity severity =
		vip->state == HOP_DOWN ? mark_severity(paths_row_mark(wc, row)) : SEVERITY_OK;
	return cell_text_as(vip->name, severity);
}

CELL(paths_get_vip_count)
{
	const struct paths_vips vips = paths_find_vips(wc, row);
	return vips.count > 1 ? cell_count((int64_t)vips.count) : cell_none();
}

CELL(paths_get_node)
{
	const struct paths_vips vips = paths_find_vips(wc, row);
	if (vips.count == 0)
		return cell_none();
	return cell_text(path_node_name(wc->problems->path, vips.shown));
}

/* The resource behind a service without HAProxy, or else that of its VIP; NULL for a probe. */
static const struct hop *paths_find_resource(const struct world_cluster *wc, size_t row)
{
	const struct path *path = wc->problems->path;
	const uint32_t service = paths_service_at(wc, row);
	uint32_t found = path_needed(path, service, HOP_RESOURCE);
	PATH_FOREACH_LINK (link, path, service) {
		if (link->to == path_hop(path, service)->via &&
		    path_hop(path, link->to)->kind == HOP_RESOURCE)
			found = link->to;
	}
	if (found == PATH_NONE)
		found = path_needed(path, path_needed(path, service, HOP_VIP), HOP_RESOURCE);
	return found == PATH_NONE ? NULL : path_hop(path, found);
}

/* Whether the service is not up, and the HAProxy that counted its servers no longer responds. */
static bool paths_is_count_stale(const struct world_cluster *wc, size_t row)
{
	const struct snapshot *snapshot = wc->cluster->snapshot;
	if (!paths_is_down(wc, row) &&
	    !service_status_is_unknown(wc->problems->path, paths_service_at(wc, row)))
		return false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (same_text(source->instance, paths_instance(wc, row)))
			return visibility_is_lost(source);
	}
	return false;
}

/* "2/3", "?/3", "primary pg1, 2 standbys"; without HAProxy, "3/3 Started, 1 Promoted". */
CELL(paths_get_servers)
{
	const struct cluster_service *backend = paths_backend_at(wc, row);
	if (backend == NULL) {
		const struct hop *resource = paths_find_resource(wc, row);
		if (resource == NULL)
			return cell_none();
		return cell_text(resource_state_word(wc, resource->at, scratch));
	}
	if (backend->servers_total > 0 && paths_is_count_stale(wc, row)) {
		snprintf(scratch, SCRATCH_SIZE, "?/%zu", backend->servers_total);
		return cell_text(scratch);
	}
	if (roles_summary(wc->cluster, backend, scratch, SCRATCH_SIZE) != NULL)
		return cell_text(scratch);
	const size_t at = (size_t)(backend - wc->cluster->services);
	return table_column(&services_table, "servers")->get(wc, at, now_ms, scratch);
}

/* "1+2/3" has two standbys, and "3/3?" no health checks. */
static const char *paths_shorten_servers(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct cluster_service *backend = paths_backend_at(wc, row);
	if (backend == NULL) {
		const struct hop *resource = paths_find_resource(wc, row);
		return resource == NULL ? NULL : resource_state_brief(wc, resource->at, scratch);
	}
	if (paths_is_count_stale(wc, row))
		return NULL;
	words_service_servers(wc, backend, scratch, SCRATCH_SIZE);
	if (backend->standbys == 0 && backend->servers_up == 0 && service_up(wc, backend) > 0)
		cell_append(scratch, SCRATCH_SIZE, "", "?");
	return scratch;
}

struct paths_traffic {
	int64_t rate; /* -1: unknown */
	struct request_rates requests;
	struct map instances; /* those that are counted: several VIPs can lead to one */
};

static void paths_add_traffic(const struct world_cluster *wc, const struct cluster_service *backend,
			      struct paths_traffic *sum)
{
	if (!map_add(&sum->instances, backend->instance, 0))
		return;
	const struct served_proxy served =
		history_served_proxy(wc->history, wc->cluster, backend->backend_row);
	const struct request_rates requests = request_rates(&served);
	const int64_t rate = served.proxy->row->numbers[HAP_RATE];
	if (rate >= 0)
		sum->rate = MAX(sum->rate, 0) + MIN(rate, SERVED_MOST);
	sum->requests.span_ms = MAX(sum->requests.span_ms, requests.span_ms);
	sum->requests.level = MAX(sum->requests.level, requests.level);
	sum->requests.all += requests.all;
	sum->requests.failed += requests.refused + requests.failed + requests.cut;
}

/* Sums the HAProxys that clients use. One that only stands in for another does not see them. */
static struct paths_traffic paths_sum_traffic(const struct world_cluster *wc, size_t row)
{
	const struct path *path = wc->problems->path;
	struct paths_traffic sum = { .rate = -1, .requests.span_ms = -1 };
	PATH_FOREACH_LINK (route, path, paths_service_at(wc, row)) {
		PATH_FOREACH_LINK (link, path, route->to) {
			const struct hop *hop = path_hop(path, link->to);
			if (hop->kind == HOP_BACKEND && hop->at != PATH_NONE && !link->inferred)
				paths_add_traffic(wc, &wc->cluster->services[hop->at], &sum);
		}
	}
	map_done(&sum.instances);
	return sum;
}

CELL_IS(paths_get_rate, cell_count(paths_sum_traffic(wc, row).rate))

/* The share of the requests of the last minute or two, or since its level changed. */
CELL(paths_get_errors)
{
	const struct paths_traffic traffic = paths_sum_traffic(wc, row);
	const int64_t answered = request_rates_answered(&traffic.requests);
	if (answered < 0)
		return cell_none();
	struct field field = cell_per_mille(1000 - answered);
	field.severity = words_answered(&traffic.requests).severity;
	return field;
}

static const struct column paths_columns[] = {
	{ "name", "SERVICE", 12, 40, 3, 1, ALIGN_LEFT, paths_get_name, NULL },
	{ "state", "STATE", 8, 10, 0, 1, ALIGN_LEFT, paths_get_state, NULL },
	{ "vip", "VIP", 15, 44, 20, 2, ALIGN_LEFT, paths_get_vip, NULL },
	{ "node", "NODE", 6, 30, 20, 1, ALIGN_LEFT, paths_get_node, NULL },
	{ "vips", "VIPS", 4, 4, 0, 4, ALIGN_RIGHT, paths_get_vip_count, NULL },
	{ "servers", "SERVERS", 7, 60, 1, 1, ALIGN_PROSE, paths_get_servers, NULL },
	{ "rate", "REQ/S", 5, 8, 20, 2, ALIGN_RIGHT, paths_get_rate, NULL },
	{ "errors", "ERR", 5, 5, 0, 1, ALIGN_RIGHT, paths_get_errors, NULL },
};

static const char *paths_shorter(const struct world_cluster *wc, size_t row, size_t column,
				 UNUSED int width, char *scratch)
{
	if (paths_columns[column].get == paths_get_servers)
		return paths_shorten_servers(wc, row, scratch);
	return NULL;
}

const struct table paths_table = {
	.name = "paths",
	.title = "Services",
	.columns = paths_columns,
	.column_count = ARRAY_SIZE(paths_columns),
	.count = paths_count,
	.key = paths_key,
	.kind = SUBJECT_PATH,
	.mark = paths_row_mark,
	.is_down = paths_is_down,
	.layer = LAYER_PACEMAKER,
	.shorter = paths_shorter,
	.instance = paths_instance,
};
