/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The rows of services: backends with their servers, and what only a probe knows. A backend shares
 * the row of a resource that serves no other one. */

#include <string.h>
#include <sys/param.h>

#include "diagnosis/path/impact.h"
#include "model/merged.h"
#include "model/roles.h"
#include "report/tables/matrix_builder.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"

#define MATRIX_FOREACH_BACKEND(backend, merged) \
	for (const struct merged_row *backend = (merged)->rows; \
	     (merged)->count > 0 && backend < (merged)->rows + (merged)->count; \
	     backend += 1 + backend->server_count)

/* The top-level resource behind a backend, or CLUSTER_NONE. */
static size_t matrix_services_find_resource(const struct cluster *c,
					    const struct merged_row *backend)
{
	const size_t resource = c->services[backend->service].resource;
	if (resource == CLUSTER_NONE || backend->server_count == 0)
		return CLUSTER_NONE;
	return c->resources[matrix_top_resource(c, resource)].head;
}

/* The top-level resource that a service without a backend is named for, or CLUSTER_NONE. */
static size_t matrix_services_find_namesake(const struct matrix_builder *b, uint32_t service)
{
	const size_t resource =
		cluster_resource_first(b->cluster, path_hop(b->path, service)->name);
	return resource == CLUSTER_NONE ? resource : matrix_top_resource(b->cluster, resource);
}

void matrix_services_prepare(struct matrix_builder *b)
{
	const struct cluster *c = b->cluster;
	b->backends = arena_array(b->scratch, c->resource_count, sizeof(*b->backends));
	b->services = arena_array(b->scratch, c->resource_count, sizeof(*b->services));
	b->balancer =
		c->balancer_count == 0 ? CLUSTER_NONE : matrix_top_resource(c, c->balancers[0]);
	MATRIX_FOREACH_BACKEND (backend, &c->merged) {
		const size_t top = matrix_services_find_resource(c, backend);
		if (top == CLUSTER_NONE)
			continue;
		const bool is_first = b->backends[top] == 0 && top != b->balancer;
		b->backends[top] =
			is_first ? (uint32_t)(backend - c->merged.rows) + 1 : MATRIX_NONE;
	}
	if (b->path == NULL)
		return;
	VEC_FOREACH (const uint32_t, service, &b->path->services) {
		if (path_hop(b->path, *service)->at != PATH_NONE)
			continue;
		const size_t top = matrix_services_find_namesake(b, *service);
		if (top != CLUSTER_NONE)
			b->services[top] = *service + 1;
	}
}

/* The role of a server that works. */
static const char *matrix_services_role(const struct cluster_service *s,
					const struct cluster_proxy *server)
{
	if (server->spare)
		return hap_is_backup(server->row) ? "backup" : "weight 0";
	if (roles_is_fallback(s, server->row))
		return "fallback";
	if (s->purpose == PURPOSE_PRIMARY)
		return "primary";
	if (s->purpose == PURPOSE_REPLICAS)
		return "replica";
	if (s->is_database && s->servers_spare > 0 &&
	    s->servers_up + s->servers_no_check == s->servers_spare + 1)
		return "writer";
	return NULL;
}

/* Whether another HAProxy still uses a server that one has found DOWN. */
static bool matrix_services_is_disputed(const struct cluster *c, const struct merged_row *server)
{
	MERGED_FOREACH_COPY (copy, c, server) {
		if (merged_server_use(copy) == SERVER_UP)
			return true;
	}
	return false;
}

/* Whether HAProxy still uses a server whose node is gone. Where only Pacemaker was stopped, and not
 * just now, a server that fails its checks has a fault of its own. */
static bool matrix_services_is_lost(const struct matrix_builder *b, const struct merged_row *merged)
{
	const struct cluster_proxy *server = &b->cluster->proxies[merged->worst];
	if (merged->use == SERVER_UP || merged->use == SERVER_UNCHECKED)
		return !words_server_is_up(b->wc, server);
	const uint32_t at = matrix_column_of(b, server->node);
	if (merged->use != SERVER_FAILING || at == MATRIX_NONE)
		return false;
	const struct matrix_column *column = &b->matrix->columns[at];
	return (column->is_away && column->mark == MARK_CRITICAL) ||
	       words_server_is_outdated(b->wc, server);
}

static struct matrix_cell matrix_services_describe(const struct matrix_builder *b,
						   const struct merged_row *merged)
{
	static const char *const words[SERVER_USE_COUNT] = {
		[SERVER_UNNEEDED] = "unused", [SERVER_STANDBY] = "standby",
		[SERVER_UNKNOWN] = "unknown", [SERVER_NOLB] = "NOLB",
		[SERVER_DRAIN] = "DRAIN",     [SERVER_MAINT] = "MAINT",
		[SERVER_FAILING] = "failing", [SERVER_DOWN] = "DOWN",
	};
	const struct cluster *c = b->cluster;
	const struct cluster_proxy *server = &c->proxies[merged->worst];
	struct matrix_cell cell = { .word = words[merged->use],
				    .ref = { SUBJECT_PROXY, merged->worst },
				    .mark = (enum mark)server->mark };
	const bool is_lost = matrix_services_is_lost(b, merged);
	if (is_lost) {
		cell.word = "lost";
		cell.mark = MARK_UNKNOWN;
	} else if (merged->use == SERVER_STANDBY || merged->use == SERVER_UNNEEDED) {
		cell.mark = MARK_OK;
		cell.is_standby = true;
	} else if (merged->use == SERVER_DOWN && matrix_services_is_disputed(c, merged)) {
		cell.word = "partly DOWN";
	} else if (merged->use == SERVER_UP || merged->use == SERVER_UNCHECKED) {
		cell.word = matrix_services_role(&c->services[server->service - 1], server);
		cell.is_standby = server->spare;
		cell.is_aside = cell.word == NULL && merged->use == SERVER_UNCHECKED;
		if (cell.is_aside)
			cell.word = "no check";
	}
	MERGED_FOREACH_COPY (copy, c, merged) {
		const size_t at = (size_t)(copy - c->proxies);
		if (cell.mark < MARK_WARNING && path_is_failing(b->path, at)) {
			cell.word = is_lost ? cell.word : "failing";
			cell.mark = MARK_WARNING;
			cell.ref.at = (uint32_t)at;
		}
	}
	return cell;
}

static void matrix_services_add_server(struct matrix_builder *b, const struct merged_row *server,
				       bool is_stale, bool is_down)
{
	struct matrix_cell cell = matrix_services_describe(b, server);
	const bool works = cell.mark == MARK_OK;
	cell.column = matrix_column_of(b, b->cluster->proxies[server->worst].node);
	if (cell.column == MATRIX_NONE)
		cell.column = (uint32_t)b->matrix->column_count - 1;
	if (is_down && cell.mark == MARK_WARNING)
		cell.mark = MARK_CRITICAL;
	cell.is_stale = is_stale;
	if (is_stale)
		cell.mark = MAX(cell.mark, MARK_UNKNOWN);

	const bool is_shown = matrix_put(b, cell);
	struct matrix_cell *shown = matrix_find_cell(b, cell.column);
	struct matrix_slot *slot = &b->slots[cell.column];
	slot->count++;
	slot->working += works;
	if (slot->count > 1 && shown->ref.kind == SUBJECT_PROXY) {
		shown->word = arena_printf(b->matrix->arena, "%u/%u", slot->working, slot->count);
		shown->is_standby = shown->is_standby && cell.is_standby;
	} else if (!is_shown && shown->mark == MARK_OK && !shown->has_role && !cell.is_aside) {
		/* The resource is healthy, and the server shows whether clients use it. */
		if (shown->word == NULL || (cell.word != NULL && !cell.is_standby))
			shown->word = cell.word;
		shown->is_standby = cell.is_standby;
	}
}

/* Gives the row what the clients of a service get, if that is worse than what it has. */
static void matrix_services_rate(struct matrix_builder *b, uint32_t service)
{
	const struct hop *hop = path_hop(b->path, service);
	const struct service_status status = service_status_of(b->wc, service);
	struct matrix_row *row = b->row;
	const bool is_worst = status.mark >= row->mark;
	row->mark = MAX(row->mark, status.mark);
	row->health = MAX(row->health, status.health);
	row->was_hit |= status.was_hit;
	matrix_note_cause(b, ENTITY_BACKEND, path_impact_shared_name(b->path, hop->name));
	if (row->cell_count == 0 && row->state != NULL)
		return;
	/* The cells show how it is degraded. */
	const bool has_news =
		hop->losing >= SEVERITY_WARNING ||
		(hop->state != HOP_DEGRADED && (hop->state != HOP_OK || hop->mark != MARK_OK));
	if (status.health == row->health &&
	    (status.health != HEALTH_OK || (is_worst && status.mark >= MARK_UNKNOWN && has_news)))
		row->state = status.word;
}

static void matrix_services_add_backend(struct matrix_builder *b, const struct merged_row *backend)
{
	const struct cluster *c = b->cluster;
	const struct cluster_service *s = &c->services[backend->service];
	const uint32_t service = path_service(b->path, s->shared_name);
	const bool is_stale = backend->is_stale || b->matrix->origin.is_haproxy_late;
	const struct cluster_service *used =
		service == PATH_NONE ? s : service_status_backend(b->path, service);
	struct matrix_row *row = b->row;
	row->backend = arena_strdup(b->matrix->arena, (used == NULL ? s : used)->backend);
	b->matrix->past =
		MAX(b->matrix->past, s->is_http ? MATRIX_PAST_RESPONSES : MATRIX_PAST_SESSIONS);
	/* A backend's menu leads to its servers and its resource. */
	if (row->mark < MARK_UNKNOWN)
		row->ref = (struct matrix_ref){ SUBJECT_SERVICE,
						used == NULL ? backend->service
							     : (uint32_t)(used - c->services) };
	const enum mark mark = service == PATH_NONE ? service_mark(b->wc, s)
						    : service_status_of(b->wc, service).mark;
	for (uint32_t i = 1; i <= backend->server_count; i++)
		matrix_services_add_server(b, backend + i, is_stale, mark == MARK_CRITICAL);
	if (service != PATH_NONE) {
		matrix_services_rate(b, service);
	} else if (mark > row->mark) {
		row->mark = mark;
		row->state = arena_strdup(b->matrix->arena, service_word(b->wc, s));
	}
	if (is_stale) {
		row->is_stale = row->is_stale || row->kind == MATRIX_SERVICE;
		row->mark = MAX(row->mark, MARK_UNKNOWN);
	} else {
		row->rate = merged_sum(c, backend, HAP_RATE);
	}
}

void matrix_services_join(struct matrix_builder *b, size_t resource)
{
	const uint32_t at = b->backends[resource];
	if (b->services[resource] != 0)
		matrix_services_rate(b, b->services[resource] - 1);
	if (at == 0 || at == MATRIX_NONE)
		return;
	const struct merged_row *backend = &b->cluster->merged.rows[at - 1];
	const char *name = b->cluster->services[backend->service].shared_name;
	if (strcmp(name, b->row->name) != 0)
		b->row->service = arena_strdup(b->matrix->arena, name);
	const bool is_plain = b->row->alias == NULL || b->row->mark == MARK_OK;
	matrix_services_add_backend(b, backend);
	/* The card names the member that has failed, and the headline counts the service. */
	if (b->row->service != NULL && (is_plain || b->row->health != HEALTH_OK))
		b->row->alias = b->row->service;
}

/* A failing service keeps a row while no HAProxy reports its backend. */
static void matrix_services_add_unreported(struct matrix_builder *b)
{
	const struct live_incidents *all = live_incident_list(b->wc->problems);
	for (size_t i = 0; i < all->state_count; i++) {
		const struct live_state *state = &all->states[i];
		if (state->health == HEALTH_OK || path_service(b->path, state->name) != PATH_NONE)
			continue;
		struct matrix_row *row =
			matrix_begin_row(b, MATRIX_SERVICE, state->name, state->name);
		if (cluster_resource_first(b->cluster, state->name) != CLUSTER_NONE)
			row->alias = "backend";
		row->mark = mark_of_severity(state->severity);
		row->health = state->health;
		row->was_hit = true;
		row->state = "failing when last seen";
	}
}

void matrix_services_add(struct matrix_builder *b)
{
	const struct cluster *c = b->cluster;
	MATRIX_FOREACH_BACKEND (backend, &c->merged) {
		const struct cluster_service *s = &c->services[backend->service];
		const size_t top = matrix_services_find_resource(c, backend);
		/* HAProxy's own pages have no servers, and lack none. */
		if ((top != CLUSTER_NONE && b->backends[top] != MATRIX_NONE) ||
		    (backend->server_count == 0 && service_mark(b->wc, s) < MARK_WARNING))
			continue;
		matrix_begin_row(b, MATRIX_SERVICE, s->shared_name, s->shared_name);
		if (cluster_resource_first(c, s->shared_name) != CLUSTER_NONE)
			b->row->alias = "backend";
		matrix_services_add_backend(b, backend);
	}
	if (b->path == NULL)
		return;
	matrix_services_add_unreported(b);
	VEC_FOREACH (const uint32_t, service, &b->path->services) {
		const struct hop *hop = path_hop(b->path, *service);
		if (hop->at != PATH_NONE ||
		    matrix_services_find_namesake(b, *service) != CLUSTER_NONE)
			continue;
		struct matrix_row *row = matrix_begin_row(b, MATRIX_SERVICE, hop->name, hop->name);
		row->ref.kind = SUBJECT_PATH;
		row->state = service_status_of(b->wc, *service).word;
		matrix_services_rate(b, *service);
	}
}
