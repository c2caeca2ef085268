/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classifies backends in ways that no health check shows: declared in holter.conf, unused, error
 * page or fallback. */

#include "base/find_text.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/roles.h"

/* The values of cluster_join.idle_backends. */
enum { IDLE, IDLE_DEFAULT };

static void purposes_index(struct cluster_join *join)
{
	const struct snapshot *snapshot = join->cluster->snapshot;
	for (size_t i = 0; i < snapshot->purpose_count; i++) {
		if (snapshot->purposes[i].tolerated <= 0)
			map_set(&join->declarations, snapshot->purposes[i].backend, i);
	}
	const struct snapshot_source *usage =
		FIND_BY(snapshot->network, snapshot->network_count, name, NETWORK_USAGE);
	if (usage == NULL || usage->section == NULL)
		return;
	const struct names *idle = &usage->section->data.network->idle_backends;
	for (size_t i = 0; i < idle->count; i++)
		map_add(&join->idle_backends, idle->items[i], IDLE);
	const struct names *quiet = &usage->section->data.network->quiet_backends;
	for (size_t i = 0; i < quiet->count; i++)
		map_add(&join->quiet_backends, quiet->items[i], i);
	const struct network *network = network_of(join->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->proxy_count; k++) {
			if (map_get(&join->idle_backends, facts->proxies[k].backend) == IDLE)
				map_set(&join->idle_backends, facts->proxies[k].backend,
					IDLE_DEFAULT);
		}
	}
}

static bool purposes_has_working_server(const struct cluster *c, const struct cluster_service *s)
{
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (hap_gets_clients(server->row) && roles_passes(server->row))
			return true;
	}
	return false;
}

bool join_purposes_is_idle(const struct cluster_join *join, const struct cluster_service *s)
{
	return s->servers_total > 0 && map_get(&join->idle_backends, s->backend) != MAP_NONE &&
	       !purposes_has_working_server(join->cluster, s);
}

/* A backend with working servers stays a service: its rule may have been removed by mistake. */
static bool purposes_is_retired(const struct cluster_join *join, const struct cluster_service *s)
{
	if (s->route != ROUTE_NONE || purposes_has_working_server(join->cluster, s))
		return false;
	return join->cluster->proxies[s->backend_row].row->numbers[HAP_STOT] <= 0 ||
	       join_purposes_is_idle(join, s);
}

/* Whether clients have no other backend than this unpublished one. Any other is being added or
 * retired, or is the idle half of a pair. */
static bool purposes_is_missed(const struct cluster_join *join, const struct cluster_service *s)
{
	if (s->is_last_resort)
		return true;
	if (s->route != ROUTE_DEFAULT ||
	    join->cluster->proxies[s->backend_row].row->numbers[HAP_STOT] <= 0)
		return false;
	for (size_t i = 0; i < join->service_count; i++) {
		const struct cluster_service *other = &join->services[i];
		if (other->instance == s->instance && other->servers_total > 0 &&
		    !other->is_unpublished)
			return false;
	}
	return true;
}

/* A default backend or a primary is needed even before its first client comes, and a backend with a
 * detour gets no clients while it is down. */
static bool purposes_is_optional(const struct cluster_service *s)
{
	if (s->purpose == PURPOSE_PRIMARY || s->resource != CLUSTER_NONE || s->detour != NULL)
		return false;
	return s->route != ROUTE_DEFAULT ||
	       (s->purpose == PURPOSE_REPLICAS && s->purpose_reason == BECAUSE_CHECK);
}

/* In how many ways a server is set up less like a real one than `regular` is. */
static int purposes_count_oddities(const struct hap_row *server, const struct hap_row *regular)
{
	const bool is_unchecked =
		server->state == HAP_STATE_NO_CHECK && regular->state != HAP_STATE_NO_CHECK;
	/* Servers on the loopback interface cannot share a port. */
	if (names_is_local_host(regular->texts[HAP_ADDR]))
		return is_unchecked;
	const bool has_other_port = names_address_port(server->texts[HAP_ADDR]) !=
				    names_address_port(regular->texts[HAP_ADDR]);
	return is_unchecked + has_other_port + names_is_local_host(server->texts[HAP_ADDR]);
}

/* A peer, too, may differ from the regular servers in one way. */
static bool purposes_has_fallback(const struct cluster *c, const struct cluster_service *s)
{
	if (!s->is_http || s->backups == 0 || s->backups == s->servers_total)
		return false;
	const struct cluster_proxy *regular = &c->proxies[s->first_server];
	while (hap_is_backup(regular->row))
		regular++;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (hap_is_backup(server->row) &&
		    purposes_count_oddities(server->row, regular->row) < 2)
			return false;
	}
	return true;
}

static bool purposes_do_backups_fail(const struct cluster *c, const struct cluster_service *s)
{
	bool has_errors = false;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (!hap_is_backup(server->row))
			continue;
		if (server->row->numbers[HAP_HRSP_2XX] > 0 ||
		    server->row->numbers[HAP_HRSP_3XX] > 0)
			return false;
		has_errors |= server->row->numbers[HAP_HRSP_5XX] > 0;
	}
	return has_errors;
}

static void purposes_set(struct cluster_service *s, enum purpose purpose, enum basis basis,
			 enum purpose_reason reason)
{
	s->purpose = purpose;
	s->purpose_basis = basis;
	s->purpose_reason = reason;
}

static void purposes_resolve(const struct cluster_join *join, struct cluster_service *s)
{
	const struct cluster *c = join->cluster;
	const size_t declared = map_get(&join->declarations, s->backend);
	if (s->is_unpublished && !purposes_is_missed(join, s)) {
		purposes_set(s, PURPOSE_UNUSED, BASIS_OBSERVED, BECAUSE_UNPUBLISHED);
	} else if (declared != MAP_NONE) {
		const struct purpose_declaration *line = &c->snapshot->purposes[declared];
		purposes_set(s, line->purpose, BASIS_DECLARED, BECAUSE_DECLARED);
		s->servers_wanted = (uint32_t)line->servers_wanted;
	} else if (s->servers_total == 0 &&
		   map_get(&join->idle_backends, s->backend) == IDLE_DEFAULT) {
		purposes_set(s, PURPOSE_ERROR_PAGE, BASIS_INFERRED, BECAUSE_EMPTY_DEFAULT);
	} else if (purposes_is_retired(join, s)) {
		purposes_set(s, PURPOSE_UNUSED, BASIS_OBSERVED, BECAUSE_NO_ROUTE);
	} else if (s->is_acme && s->servers_total > 0 && !purposes_has_working_server(c, s)) {
		purposes_set(s, PURPOSE_UNUSED, BASIS_OBSERVED, BECAUSE_ACME);
	} else if (purposes_is_optional(s) && join_purposes_is_idle(join, s)) {
		purposes_set(s, PURPOSE_UNUSED, BASIS_INFERRED, BECAUSE_IDLE);
	} else if (s->purpose == PURPOSE_POOL && purposes_has_fallback(c, s)) {
		if (purposes_do_backups_fail(c, s))
			purposes_set(s, PURPOSE_FALLBACK, BASIS_OBSERVED, BECAUSE_BACKUPS_FAIL);
		else
			purposes_set(s, PURPOSE_FALLBACK, BASIS_INFERRED, BECAUSE_ODD_BACKUP);
	} else if (s->purpose == PURPOSE_POOL && purposes_is_optional(s) &&
		   s->servers_serving > 0 &&
		   map_get(&join->idle_backends, s->backend) != MAP_NONE) {
		/* An ACME client runs on one host at a time. */
		s->servers_wanted = 1;
	}
	s->is_quiet = declared == MAP_NONE &&
		      map_get(&join->quiet_backends, s->backend) != MAP_NONE &&
		      purposes_is_optional(s) && !purposes_has_working_server(c, s);
}

bool join_purposes(struct cluster_join *join)
{
	if (join->cursor == 0)
		purposes_index(join);
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < join->service_count; n++)
		purposes_resolve(join, &join->services[join->cursor++]);
	return join->cursor < join->service_count;
}
