/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds runtime changes to HAProxy, such as a new maxconn, that a restart would lose. */

#include "actions/sandbox/drift.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/network/declared.h"
#include "model/server_state.h"

/* A frontend's default maxconn before 2.0. Since then, it is the global one. */
#define OLD_MAXCONN 2000

struct drift_search {
	const struct cluster *cluster;
	const struct haproxy *haproxy;
	const struct declared_proxy *declared;
	size_t declared_count;
	struct arena *arena;
	struct map frontends; /* by name, to indices into `declared` */
	struct map backends;
	bool *is_running; /* per `declared` */
	struct vec items;
	struct vec unknown;
};

static struct drift *drift_add(struct drift_search *d, enum drift_kind kind, size_t row)
{
	const struct hap_row *of = d->cluster->proxies[row].row;
	struct drift *drift = vec_push(&d->items, sizeof(*drift));
	*drift = (struct drift){ .kind = kind, .row = row, .name = of->proxy };
	if (of->type == HAP_SERVER)
		drift->name = arena_printf(d->arena, "%s/%s", of->proxy, of->name);
	return drift;
}

static void drift_compare_maxconn(struct drift_search *d, size_t row, int64_t declared)
{
	const int64_t running = MAX(d->cluster->proxies[row].row->numbers[HAP_SLIM], 0);
	if (declared < 0 || running == declared)
		return;
	struct drift *drift = drift_add(d, DRIFT_MAXCONN, row);
	drift->running = running;
	drift->declared = declared;
}

static bool drift_is_same_address(const char *running, const char *declared)
{
	return same_text(declared, "*") ? text_is_choice("0.0.0.0|::", running)
					: facts_is_same_address(running, declared);
}

static void drift_compare_address(struct drift_search *d, size_t row,
				  const struct declared_proxy *backend,
				  const struct declared_server *server)
{
	char host[NAMES_MAX];
	const char *running = d->cluster->proxies[row].row->texts[HAP_ADDR];
	const int port = names_address_port(running);
	if (same_text(running, "unix") || !address_host(running, host, sizeof(host)))
		return;
	const bool is_same_host =
		server->address == NULL || drift_is_same_address(host, server->address);
	if (is_same_host && (server->port == 0 || port <= 0 || port == server->port))
		return;
	struct drift *drift = drift_add(d, DRIFT_ADDRESS, row);
	drift->address.address = text_or(server->address, arena_strdup(d->arena, host));
	drift->address.port = server->port;
	/* A server-state-file restores the port, but not the address. */
	if (!is_same_host && backend->loads_state && port != server->port)
		drift->address.port = port == server->saved_port ? port : 0;
	drift->may_be_saved = is_same_host && backend->loads_state;
	drift->is_saved = is_same_host && port == server->saved_port;
}

static void drift_compare_server(struct drift_search *d, size_t row,
				 const struct declared_proxy *backend,
				 const struct declared_server *server)
{
	const struct cluster_proxy *running = &d->cluster->proxies[row];
	drift_compare_address(d, row, backend, server);
	drift_compare_maxconn(d, row, server->maxconn);
	if (running->state != NULL && (running->state->admin & SERVER_NAME_SET) != 0)
		drift_add(d, DRIFT_FQDN, row)->may_be_saved = backend->loads_state;
	if (server->is_disabled && running->row->state != HAP_STATE_MAINT) {
		struct drift *drift = drift_add(d, DRIFT_ENABLED, row);
		drift->may_be_saved = backend->loads_state;
		drift->is_saved = server->is_saved_enabled;
	}
}

/* A stats page can hide rows. */
static bool drift_has_all_rows(const struct haproxy *haproxy)
{
	return haproxy->info != NULL && haproxy->malformed_count == 0;
}

static void drift_compare_servers(struct drift_search *d, const struct cluster_service *s,
				  const struct declared_proxy *backend)
{
	struct map names = { 0 };
	bool *is_running = arena_array(d->arena, backend->server_count, sizeof(*is_running));
	for (size_t i = 0; i < backend->server_count; i++)
		map_add(&names, backend->servers[i].name, i);
	for (size_t row = s->first_server; row < s->first_server + s->servers_total; row++) {
		const size_t at = map_get(&names, d->cluster->proxies[row].row->name);
		if (at == MAP_NONE) {
			drift_add(d, DRIFT_EXTRA_SERVER, row);
			continue;
		}
		is_running[at] = true;
		drift_compare_server(d, row, backend, &backend->servers[at]);
	}
	for (size_t i = 0; i < backend->server_count && drift_has_all_rows(d->haproxy); i++) {
		if (is_running[i])
			continue;
		struct drift *drift = drift_add(d, DRIFT_MISSING_SERVER, s->backend_row);
		drift->name = arena_printf(d->arena, "%s/%s", s->backend, backend->servers[i].name);
		drift->is_disabled = backend->servers[i].is_disabled;
	}
	map_done(&names);
}

static void drift_compare_backend(struct drift_search *d, const struct cluster_service *s)
{
	const size_t at = map_get(&d->backends, s->backend);
	/* HAProxy's own proxies have names such as <HTTPCLIENT>. */
	if (at >= d->declared_count) {
		if (d->declared_count > 0 && s->backend[0] != '<')
			drift_add(d, DRIFT_EXTRA_BACKEND, s->backend_row);
		return;
	}
	const struct declared_proxy *backend = &d->declared[at];
	d->is_running[at] = true;
	if (!backend->is_known) {
		VEC_PUSH(&d->unknown, const char *, s->backend);
		return;
	}
	if (!backend->is_frontend && s->is_unpublished != backend->is_unpublished)
		drift_add(d, s->is_unpublished ? DRIFT_UNPUBLISHED : DRIFT_PUBLISHED,
			  s->backend_row);
	drift_compare_servers(d, s, backend);
}

static void drift_compare_frontend(struct drift_search *d, size_t row)
{
	const struct hap_row *running = d->cluster->proxies[row].row;
	const struct hap_info *info = d->haproxy->info;
	const size_t at = map_get(&d->frontends, running->proxy);
	if (running->state == HAP_STATE_PAUSED)
		drift_add(d, DRIFT_PAUSED, row);
	if (at >= d->declared_count || !d->declared[at].is_known || d->declared[at].is_disabled)
		return;
	if (running->state == HAP_STATE_STOPPED)
		drift_add(d, DRIFT_SHUT_DOWN, row);
	else if (d->declared[at].maxconn != 0)
		drift_compare_maxconn(d, row, d->declared[at].maxconn);
	else if (info != NULL && running->numbers[HAP_SLIM] != OLD_MAXCONN)
		drift_compare_maxconn(d, row, info->numbers[HAP_PROCESS_HARD_MAXCONN]);
}

/* Hard_maxconn is what Maxconn was at the start. */
static void drift_compare_process(struct drift_search *d)
{
	const struct hap_info *info = d->haproxy->info;
	if (!drift_has_all_rows(d->haproxy))
		return;
	const int64_t initial = info->numbers[HAP_PROCESS_HARD_MAXCONN];
	if (initial > 0 && info->max_connections > 0 && info->max_connections != initial)
		VEC_ADD(&d->items, struct drift, .kind = DRIFT_MAXCONN, .row = CLUSTER_NONE,
			.running = info->max_connections, .declared = initial);
	for (size_t i = 0; i < d->declared_count; i++) {
		const struct declared_proxy *proxy = &d->declared[i];
		if (proxy->is_backend && proxy->is_known && !proxy->is_disabled &&
		    !d->is_running[i])
			VEC_ADD(&d->items, struct drift, .kind = DRIFT_MISSING_BACKEND,
				.row = CLUSTER_NONE, .name = proxy->name);
	}
}

struct drift_report drift_find(const struct cluster *c, const struct snapshot_source *source,
			       const struct network_facts *facts, struct arena *arena)
{
	struct drift_search d = { .cluster = c,
				  .haproxy = source->section->data.haproxy,
				  .declared = facts == NULL ? NULL : facts->declared,
				  .declared_count = facts == NULL ? 0 : facts->declared_count,
				  .arena = arena };
	d.is_running = arena_array(arena, d.declared_count, sizeof(*d.is_running));
	for (size_t i = 0; i < d.declared_count; i++) {
		if (d.declared[i].is_frontend)
			map_add(&d.frontends, d.declared[i].name, i);
		if (d.declared[i].is_backend)
			map_add(&d.backends, d.declared[i].name, i);
	}
	for (size_t i = 0; i < c->service_count; i++) {
		if (same_text(c->services[i].instance, source->instance))
			drift_compare_backend(&d, &c->services[i]);
	}
	for (size_t i = 0; i < c->proxy_count; i++) {
		if (c->proxies[i].row->type == HAP_FRONTEND &&
		    same_text(c->proxies[i].instance, source->instance))
			drift_compare_frontend(&d, i);
	}
	drift_compare_process(&d);
	map_done(&d.frontends);
	map_done(&d.backends);
	const size_t count = d.unknown.count;
	return (struct drift_report){
		d.items, { vec_give(&d.unknown, sizeof(const char *), arena), count }
	};
}
