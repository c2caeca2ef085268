/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which application is behind each backend, and which role its health check selects. The evidence,
 * best first: the resource agent, the unit, the health check, and then ports and names. */

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/join/steps.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/profile_names.h"
#include "model/roles.h"
#include "model/units/services.h"

/* Any host with a haproxy.cfg, or NULL. The HAProxys of a cluster mostly have the same one. */
static const struct network_host *profiles_find_any_host(const struct cluster *c)
{
	const struct network *network = network_of(c);
	for (size_t i = 0; i < network->host_count; i++) {
		if (network->hosts[i].facts->haproxy_conf != NULL)
			return &network->hosts[i];
	}
	return NULL;
}

/* The section of haproxy.cfg for a backend, or NULL. Call it for all backends in order. */
static const struct network_proxy *profiles_find_conf(struct cluster_join *join,
						      const struct cluster_service *s)
{
	if (s == join->services || s[-1].instance != s->instance) {
		const struct network_host *host = network_find_host(join->cluster, s->instance);
		join->is_conf_borrowed = host == NULL;
		if (host == NULL)
			host = profiles_find_any_host(join->cluster);
		join->conf_host = host;
		map_done(&join->conf_proxies);
		for (size_t i = 0; host != NULL && i < host->facts->proxy_count; i++) {
			/* A frontend may have its backend's name. */
			const struct network_proxy *proxy = &host->facts->proxies[i];
			if (proxy->name != NULL && proxy->backend == NULL &&
			    (proxy->check != 0 || proxy->route != ROUTE_DEFAULT ||
			     proxy->response_ms > 0 || proxy->detour != NULL ||
			     proxy->is_last_resort))
				map_set(&join->conf_proxies, proxy->name, i);
		}
	}
	const size_t at = map_get(&join->conf_proxies, s->backend);
	return at == MAP_NONE ? NULL : &join->conf_host->facts->proxies[at];
}

/* Sets the purpose that a known check has, and returns that check's application. */
static const struct profile *profiles_take_check(struct cluster_service *s, const char *check)
{
	const struct profile *profile = profile_of_check(check);
	if (profile != NULL && text_is_choice(profile->primary_checks, check))
		s->purpose = PURPOSE_PRIMARY;
	else if (profile != NULL && text_is_choice(profile->replica_checks, check))
		s->purpose = PURPOSE_REPLICAS;
	return profile;
}

/* An edit that HAProxy has not loaded may have changed any check, also through "defaults". */
static enum basis profiles_conf_basis(const struct cluster_join *join)
{
	if (join->is_conf_borrowed || !facts_is_haproxy_conf_loaded(join->conf_host->facts))
		return BASIS_INFERRED;
	return BASIS_OBSERVED;
}

/* What HAProxy reports of failed checks comes before haproxy.cfg, which may not be loaded. */
static const struct profile *profiles_read_check(const struct cluster_join *join,
						 struct cluster_service *s,
						 const struct network_proxy *conf)
{
	char expected[NAMES_MAX];
	const bool may_fail =
		s->servers_up < s->servers_total || join->cluster->servers_failing > 0;
	for (size_t i = 0; may_fail && i < s->servers_total; i++) {
		const struct cluster_proxy *server = &join->proxies[s->first_server + i];
		if (server->mark != MARK_OK && roles_expected_string(server->row, expected) &&
		    profile_of_check(expected) != NULL) {
			s->is_checked_by_string = true;
			s->purpose_basis = BASIS_OBSERVED;
			return profiles_take_check(s, expected);
		}
	}
	if (conf == NULL)
		return NULL;
	s->purpose_basis = profiles_conf_basis(join);
	const struct profile *profile = profiles_take_check(s, conf->check_uri);
	if (profile == NULL && (conf->check & (CHECK_WANTS_PRIMARY | CHECK_WANTS_REPLICA)) != 0) {
		s->purpose = (conf->check & CHECK_WANTS_PRIMARY) != 0 ? PURPOSE_PRIMARY
								      : PURPOSE_REPLICAS;
		s->is_checked_by_string = true;
	}
	return profile;
}

/* A group or bundle also has a VIP and storage, on which no server listens. */
static const struct profile *profiles_of_resource(struct cluster_join *join, size_t resource)
{
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	if (resource == CLUSTER_NONE)
		return NULL;
	const size_t end = pcmk_subtree_end(pacemaker, resource);
	for (size_t i = resource; i < end; i++) {
		const struct profile *profile =
			join_agent(join, pacemaker->resources[i].agent).profile;
		if (profile_has(profile, PROFILE_RESPONDS))
			return profile;
	}
	return NULL;
}

/* The first unit or container that was seen on a server's port, or NULL. */
static const struct node_service *profiles_find_unit(const struct cluster *c,
						     const struct cluster_service *s)
{
	for (size_t i = 0; c->snapshot->service_count > 0 && i < s->servers_total; i++) {
		const struct node_service *unit =
			service_behind(c, &c->proxies[s->first_server + i]);
		if (unit != NULL && unit->found != SERVICE_GUESSED)
			return unit;
	}
	return NULL;
}

/* An inference only adds caution, so it never yields an application without data. */
static const struct profile *profiles_infer(const struct cluster *c,
					    const struct cluster_service *s,
					    const struct node_service *unit)
{
	const char *address = c->proxies[s->first_server].row->texts[HAP_ADDR];
	const struct profile *const candidates[] = {
		unit == NULL ? NULL : service_profile(unit),
		profile_of_port(names_address_port(address)),
		profile_of_name(s->backend),
	};
	for (size_t i = 0; i < ARRAY_SIZE(candidates); i++) {
		if (profile_has(candidates[i], PROFILE_DATA))
			return candidates[i];
	}
	return NULL;
}

/* Any program may respond to /master. It takes the manager's port or unit to show which one does. */
static bool profiles_is_checked_by(const struct cluster *c, const struct cluster_service *s,
				   const struct network_proxy *conf, const struct profile *profile)
{
	if (profile->manager == NULL || profile->manager->check_port == 0 ||
	    (conf != NULL && (conf->check & CHECK_AT_MANAGER) != 0))
		return true;
	SERVICE_FOREACH_SERVER (server, c, s) {
		const struct network_host *host = network_host_of_node(c, server->node);
		for (size_t i = 0; host != NULL && i < host->facts->listener_count; i++) {
			if (profile_of_unit(host->facts->listeners[i].name) == profile)
				return true;
		}
	}
	return false;
}

static void profiles_offer(struct cluster_service *s, const struct profile *profile,
			   enum basis basis)
{
	if (s->profile != NULL || profile == NULL)
		return;
	s->profile = profile;
	s->profile_basis = basis;
}

static bool profiles_any_declines(const struct cluster *c, const struct cluster_service *s)
{
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (roles_declines(s, server->row))
			return true;
	}
	return false;
}

/* Whether a word such as "active" in the check can mean a role. It means something else if three
 * servers pass, or if two always have and none declines. */
static bool profiles_may_have_primary(const struct cluster *c, const struct cluster_service *s)
{
	if (s->servers_up != 2)
		return s->servers_up < 2;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server->row->state == HAP_STATE_UP && server->row->numbers[HAP_CHKDOWN] > 0)
			return true;
	}
	return profiles_any_declines(c, s);
}

static enum purpose profiles_infer_purpose(const struct cluster *c, const struct cluster_service *s,
					   const struct network_proxy *conf)
{
	if (s->check_names_role && profiles_may_have_primary(c, s))
		return PURPOSE_PRIMARY;
	if (!s->is_http && profile_has(s->profile, PROFILE_SINGLE_WRITER) &&
	    profile_names_is_for_readers(s->backend))
		return PURPOSE_REPLICAS;
	/* With haproxy.cfg at hand, only the default URI is left in doubt: Patroni treats "/"
	 * like "/primary". */
	if (conf != NULL && profile_of_check(conf->check_uri) == NULL &&
	    !same_text(text_or(conf->check_uri, "/"), "/"))
		return PURPOSE_POOL;
	/* An HTTP pool may be named after the database that it uses. */
	if (s->profile == NULL || (s->is_http && profile_has(s->profile, PROFILE_DATABASE)))
		return PURPOSE_POOL;
	return s->profile->standby_status != 0 && s->servers_up == 1 ? PURPOSE_PRIMARY
								     : PURPOSE_POOL;
}

/* HAProxy omits the expected string while a check is running, which on a Redis replica is half of
 * the time. */
static bool profiles_hides_string(const struct cluster *c, const struct cluster_service *s)
{
	if (s->servers_up != 1 || !profile_has(s->profile, PROFILE_IN_MEMORY))
		return false;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (same_text(server->row->texts[HAP_CHECK_STATUS], "L7TOUT") &&
		    server->row->texts[HAP_LAST_CHK] == NULL)
			return true;
	}
	return false;
}

#define LONG_POLL_MS 5000

/* A timer ends each long poll after the same time, and "timeout server" leaves ample room for it.
 * Under load, response times vary. */
static bool profiles_is_timed(const struct hap_row *backend, const struct network_proxy *conf)
{
	const int64_t longest_ms = hap_number(backend, HAP_RTIME_MAX);
	return conf != NULL && longest_ms >= LONG_POLL_MS && longest_ms <= conf->response_ms / 2 &&
	       backend->numbers[HAP_RTIME] >= longest_ms - longest_ms / 5;
}

/* Whether a backend is its own frontend. Its rows follow that one's, under the same ID. */
static bool profiles_is_listen(const struct cluster *c, const struct cluster_service *s)
{
	const size_t first = s->backend_row - s->servers_total;
	const struct hap_row *above = first == 0 ? NULL : c->proxies[first - 1].row;
	return above != NULL && (above->type == HAP_FRONTEND || above->type == HAP_LISTENER) &&
	       same_text(above->proxy, s->backend) &&
	       above->numbers[HAP_IID] == c->proxies[s->backend_row].row->numbers[HAP_IID];
}

static void profiles_resolve(struct cluster_join *join, struct cluster_service *s)
{
	const struct cluster *c = join->cluster;
	const struct network_proxy *conf = profiles_find_conf(join, s);
	const struct node_service *unit = profiles_find_unit(c, s);
	profiles_offer(s, profiles_of_resource(join, s->resource), BASIS_OBSERVED);
	profiles_offer(s, unit == NULL ? NULL : profile_of_unit(unit->unit), BASIS_OBSERVED);
	const struct profile *checked = profiles_read_check(join, s, conf);
	const bool has_database_check = profile_has(checked, PROFILE_DATABASE);
	if (checked != NULL && !profiles_is_checked_by(c, s, conf, checked))
		checked = NULL;
	/* Patroni decides the roles, also if PgBouncer has the port. */
	if (checked != NULL && checked->manager != NULL && s->resource == CLUSTER_NONE &&
	    profile_has(s->profile, PROFILE_SINGLE_WRITER))
		s->profile = checked;
	profiles_offer(s, checked, s->purpose_basis);
	profiles_offer(s, profiles_infer(c, s, unit), BASIS_INFERRED);

	const struct hap_row *row = c->proxies[s->backend_row].row;
	join->proxies[s->backend_row].is_timed = profiles_is_timed(row, conf);
	const bool is_replicated =
		s->resource != CLUSTER_NONE && c->resources[s->resource].application != 0;
	s->is_http = row->numbers[HAP_HRSP_5XX] >= 0 || same_text(row->texts[HAP_MODE], "http");
	s->is_database = !s->is_http && (is_replicated || has_database_check ||
					 profile_has(s->profile, PROFILE_DATABASE));

	/* Any web application may have a page /leader. Only a server that declines proves a role. */
	if (s->is_http && s->purpose == PURPOSE_PRIMARY &&
	    s->servers_up >= MIN(s->servers_total, 2) && !profiles_any_declines(c, s))
		s->purpose_basis = BASIS_INFERRED;

	s->route = conf == NULL ? ROUTE_DEFAULT : (uint8_t)conf->route;
	s->is_acme = conf != NULL && conf->is_acme;
	s->is_last_resort = conf != NULL && conf->is_last_resort;
	s->is_unpublished = haproxy_is_unpublished(row) && !profiles_is_listen(c, s);
	/* Until the hosts have reported, only its traffic makes a backend an outage. */
	if (conf == NULL && c->snapshot->awaits_hosts)
		s->route = ROUTE_CONDITIONAL;
	/* The configuration that HAProxy has loaded may still have a rule. */
	if (s->route == ROUTE_NONE && profiles_conf_basis(join) != BASIS_OBSERVED)
		s->route = ROUTE_CONDITIONAL;
	if (conf != NULL && row->state == HAP_STATE_DOWN &&
	    profiles_conf_basis(join) == BASIS_OBSERVED)
		s->detour = conf->detour;
	s->check_names_role = conf != NULL && (conf->check & CHECK_SUGGESTS_PRIMARY) != 0;
	const bool is_checked =
		s->purpose != PURPOSE_POOL || s->check_names_role || checked != NULL;
	if (s->purpose == PURPOSE_POOL) {
		s->purpose = profiles_infer_purpose(c, s, conf);
		s->purpose_basis = BASIS_INFERRED;
	}
	if (s->purpose == PURPOSE_POOL && conf == NULL && profiles_hides_string(c, s)) {
		s->purpose = PURPOSE_PRIMARY;
		s->is_checked_by_string = true;
	}
	if (s->purpose != PURPOSE_POOL)
		s->purpose_reason = is_checked ? BECAUSE_CHECK : BECAUSE_NAME;
}

bool join_profiles(struct cluster_join *join)
{
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < join->service_count; n++)
		profiles_resolve(join, &join->services[join->cursor++]);
	return join->cursor < join->service_count;
}
