/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remedies for a service that is down or loses requests, from the faults of the hops on its path. */

#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/remedy/finder.h"
#include "model/haproxy.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/server_state.h"
#include "model/tri.h"
#include "model/units/restartable.h"
#include "model/units/services.h"
#include "model/units/stateful.h"

/* More servers are not listed: the steps are found again once these are back. */
#define SERVERS_LISTED 8

/* The health checks of two HAProxys notice the same failure within this time. */
#define CHECKS_APART_S 3

struct faulty_server {
	const struct cluster_proxy *proxy;
	const char *name; /* BACKEND/SERVER */
	const char *node; /* or NULL */
	struct restartable restartable;
	bool is_serving; /* some of its requests may succeed */
	bool is_database;
	enum stateful stateful;
};

struct faulty_servers {
	struct faulty_server items[SERVERS_LISTED];
	size_t count;
};

static const char *services_server_name(struct remedy_finder *f, const struct hap_row *row)
{
	return arena_printf(f->arena, "%s/%s", row->proxy, row->name);
}

static void services_add_faulty(struct remedy_finder *f, struct faulty_servers *all,
				const struct cluster_proxy *proxy, bool is_serving)
{
	if (all->count == SERVERS_LISTED || proxy->standby != STANDBY_NONE)
		return;
	all->items[all->count++] = (struct faulty_server){
		.proxy = proxy,
		.name = services_server_name(f, proxy->row),
		.node = proxy->node == CLUSTER_NONE ? NULL : f->cluster->nodes[proxy->node].name,
		.restartable = restartable_judge(f->cluster, proxy),
		.is_serving = is_serving,
		.is_database =
			proxy->service != 0 && f->cluster->services[proxy->service - 1].is_database,
		.stateful = stateful_judge_server(f->cluster, proxy),
	};
}

/* A database that runs and fails its check may be a donor, a replica or in recovery, which a restart would undo. */
static bool services_can_restart(const struct faulty_server *server)
{
	return server->restartable.answer == RESTARTABLE_YES &&
	       (server->stateful < STATEFUL_YES || service_is_down(server->restartable.service));
}

static bool services_is_node_in_maintenance(const struct cluster *c, size_t node)
{
	const struct pcmk_node *pcmk = c->nodes[node].pcmk;
	return pcmk != NULL && (pcmk->standby == TRI_TRUE || pcmk->maintenance == TRI_TRUE);
}

/* HAProxy shows a drained server that fails its check as DOWN. */
static bool services_is_drained(const struct cluster_proxy *server)
{
	return server->row->numbers[HAP_WEIGHT] == 0 ||
	       (server->state != NULL && (server->state->admin & SERVER_FORCED_DRAIN) != 0);
}

static void services_put_restart(struct remedy_finder *f, const struct faulty_server *server)
{
	const struct node_service *unit = server->restartable.service;
	const bool is_stopped = same_text(unit->active, "inactive");
	if (server->stateful == STATEFUL_OVERWRITES)
		remedy_ask(f, MANUAL_REPAIR_DATABASE, server->proxy->row->proxy, server->node,
			   remedy_text(f,
				       "if %s was the primary, promote a replica first: after a "
				       "restart, the replicas would copy its old data",
				       server->node));
	struct remedy_step *step = remedy_do(f, DO_SERVICE_RESTART, server->name);
	step->text =
		remedy_text(f, "%s %s on %s", is_stopped ? "start" : "restart",
			    text_or(service_name(unit, f->scratch), server->name), server->node);
	step->node = server->node;
	step->server = server->proxy;
	step->overrules = services_is_drained(server->proxy) ||
			  services_is_node_in_maintenance(f->cluster, server->proxy->node);
	if (hap_gets_clients(server->proxy->row))
		remedy_set_goal(step, GOAL_PROBLEM_GONE, NULL);
	if (server->is_serving ||
	    (!service_is_down(unit) &&
	     (unit->found == SERVICE_GUESSED || unit->shares.count + unit->stops.count > 0)))
		step->risk = REMEDY_RISK_STOPS;
}

/* Whether a server can be restarted, and no earlier one is served by the same unit. */
static bool services_needs_own_restart(const struct faulty_servers *all, size_t index)
{
	const struct faulty_server *server = &all->items[index];
	if (!services_can_restart(server))
		return false;
	const struct node_service *unit = server->restartable.service;
	for (const struct faulty_server *earlier = all->items; earlier < server; earlier++) {
		const struct node_service *other = earlier->restartable.service;
		if (services_can_restart(earlier) && same_text(earlier->node, server->node) &&
		    service_is_same_owner(unit->unit, unit->container, other->unit,
					  other->container))
			return false;
	}
	return true;
}

static void services_put_restarts(struct remedy_finder *f, const struct faulty_servers *all)
{
	for (size_t i = 0; i < all->count; i++) {
		if (services_needs_own_restart(all, i))
			services_put_restart(f, &all->items[i]);
	}
}

static const char *services_log_reason(struct remedy_finder *f, const struct faulty_server *server)
{
	const struct node_service *unit = server->restartable.service;
	return unit == NULL ? NULL : service_reason(unit, f->scratch);
}

/* Of the units that have logged the same file as their reason, only one is tried. If it starts, the steps are found again. */
static void services_put_trial_restarts(struct remedy_finder *f, const struct faulty_servers *all)
{
	const char *tried = NULL;
	for (size_t i = 0; i < all->count; i++) {
		const char *reason = services_log_reason(f, &all->items[i]);
		if (!services_needs_own_restart(all, i) || same_text(reason, tried))
			continue;
		services_put_restart(f, &all->items[i]);
		if (reason != NULL && strstr(reason, "/etc/") != NULL)
			tried = reason;
	}
}

/* The node of the only server, or NULL. */
static const char *services_only_node(const struct faulty_servers *all)
{
	return all->count == 1 ? all->items[0].node : NULL;
}

static void services_put_unit_fix(struct remedy_finder *f, const struct faulty_servers *all)
{
	const struct faulty_server *first = &all->items[0];
	const struct node_service *unit = first->restartable.service;
	const char *name = text_or(unit == NULL ? NULL : service_name(unit, f->arena),
				   first->proxy->row->proxy);
	const char *node = services_only_node(all);
	remedy_ask(f, MANUAL_FIX_FILE, name, node,
		   remedy_text(f, "fix the configuration of %s%s%s", name,
			       node == NULL ? "" : " on ", text_or(node, "")));
}

static void services_put_database_repair(struct remedy_finder *f, const char *database,
					 const char *node)
{
	remedy_ask(
		f, MANUAL_REPAIR_DATABASE, database, node,
		remedy_text(f, "check %s for read-only mode, locks and locked accounts", database))
		->goal = GOAL_PROBLEM_GONE;
}

static void services_put_network_checks(struct remedy_finder *f, const char *subject,
					const char *node)
{
	remedy_ask(f, MANUAL_UNBLOCK, subject, NULL,
		   remedy_text(f, "check the firewalls and routes between HAProxy and %s", subject))
		->goal = GOAL_PROBLEM_GONE;
	if (node != NULL)
		remedy_ask(
			f, MANUAL_REPAIR_LINK, node, node,
			remedy_text(f, "check the cables, switch ports and interfaces of %s", node))
			->goal = GOAL_PROBLEM_GONE;
}

/* Whether HAProxy's own host rejected a health check, which says nothing about the server. */
static bool services_is_blocked_locally(const struct hap_row *row)
{
	const char *result = text_or(row->texts[HAP_LAST_CHK], "");
	return row->state == HAP_STATE_DOWN &&
	       text_is_choice("L4CON|SOCKERR", row->texts[HAP_CHECK_STATUS]) &&
	       (strstr(result, "Permission denied") != NULL ||
		strstr(result, "not permitted") != NULL ||
		strstr(result, "Network is unreachable") != NULL);
}

/* Whether a health check did not even get a refusal. */
static bool services_is_unreached(const struct hap_row *row)
{
	const char *result = text_or(row->texts[HAP_LAST_CHK], "");
	return row->state == HAP_STATE_DOWN &&
	       (same_text(row->texts[HAP_CHECK_STATUS], "L4TOUT") ||
		strstr(result, "No route") != NULL || strstr(result, "unreachable") != NULL);
}

/* Whether a unit runs, and HAProxy's check asks it at a port or for a page that it does not have. */
static bool services_is_checked_wrongly(const struct faulty_server *server)
{
	const struct node_service *unit = server->restartable.service;
	const struct hap_row *row = server->proxy->row;
	if (unit == NULL || service_is_down(unit) || row->state != HAP_STATE_DOWN)
		return false;
	if (same_text(row->texts[HAP_CHECK_STATUS], "L7STS"))
		return row->numbers[HAP_CHECK_CODE] / 100 == 4;
	return same_text(row->texts[HAP_CHECK_STATUS], "L4CON") && unit->found != SERVICE_LISTENS;
}

/* The name of a server's unit or container if something keeps stopping it, else NULL. */
static const char *services_find_stopped_name(struct remedy_finder *f,
					      const struct cluster_proxy *proxy)
{
	const struct node_service *unit = service_behind(f->cluster, proxy);
	if (unit == NULL || !service_keeps_being_stopped(unit, f->now_ms))
		return NULL;
	return service_name(unit, f->arena);
}

/* Whether another HAProxy still reaches a server that has been down in this one for a while. */
static bool services_is_up_elsewhere(const struct cluster *c, const struct faulty_server *server)
{
	const struct hap_row *row = server->proxy->row;
	const struct cluster_node *node = &c->nodes[server->proxy->node];
	const struct node_service *unit = server->restartable.service;
	if (row->state != HAP_STATE_DOWN || row->numbers[HAP_LASTCHG] < CHECKS_APART_S ||
	    !text_is_choice("L4CON|L4TOUT", row->texts[HAP_CHECK_STATUS]) || unit == NULL ||
	    unit->found != SERVICE_LISTENS || service_is_down(unit))
		return false;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct hap_row *other = c->proxies[node->servers[i]].row;
		if (other->state == HAP_STATE_UP && hap_is_called(other, server->name) &&
		    same_text(other->texts[HAP_ADDR], row->texts[HAP_ADDR]))
			return true;
	}
	return false;
}

static void services_put_firewall_check(struct remedy_finder *f, const char *server,
					const struct cluster_instance *instance)
{
	const char *host = instance->node == CLUSTER_NONE ? instance->name
							  : f->cluster->nodes[instance->node].name;
	remedy_ask(f, MANUAL_UNBLOCK, server, host,
		   remedy_text(f, "check the firewall and routes of %s", host))
		->goal = GOAL_PROBLEM_GONE;
}

/* Whether a server's checks time out, if only now and then, while its backend has other servers. */
static bool services_is_late(const struct cluster *c, const struct cluster_proxy *server)
{
	const char *check = server->row->texts[HAP_CHECK_STATUS];
	if (server->service == 0 || c->services[server->service - 1].servers_up == 0)
		return false;
	return text_is_choice("L4TOUT|L6TOUT|L7TOUT", check) ||
	       (server->row->state == HAP_STATE_DOWN && text_is_choice("L6OK|L7OK", check));
}

/* Whether two unrelated services of a node are late at once, which a restart of either would not change. */
static bool services_is_node_stalled(const struct cluster *c, size_t index)
{
	const struct cluster_node *node = &c->nodes[index];
	const struct node_service *first = NULL;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		const struct node_service *unit =
			services_is_late(c, server) ? service_behind(c, server) : NULL;
		if (unit == NULL || service_is_down(unit) || unit == first)
			continue;
		if (first == NULL)
			first = unit;
		else if (!service_is_same_owner(first->unit, first->container, unit->unit,
						unit->container))
			return true;
	}
	return false;
}

static void services_put_node_checks(struct remedy_finder *f, const char *node)
{
	remedy_ask(
		f, MANUAL_REPAIR_LINK, node, node,
		remedy_text(f, "check the load, cables, switch ports and interfaces of %s", node))
		->goal = GOAL_PROBLEM_GONE;
	if (liveness_is_heard(f->cluster, node))
		return;
	struct remedy_step *reset = remedy_ask(
		f, MANUAL_POWER_ON, node, node,
		remedy_text(f, "if %s keeps hanging, move its services away and reset it", node));
	reset->goal = GOAL_PROBLEM_GONE;
	reset->risk = REMEDY_RISK_STOPS;
}

/* Puts the steps for a server whose fault is not in its unit. False: it may be. */
static bool services_put_outer_repair(struct remedy_finder *f, const struct faulty_server *server)
{
	const struct hap_row *row = server->proxy->row;
	if (server->restartable.answer == RESTARTABLE_TAKEN) {
		const struct node_service *unit = server->restartable.service;
		const char *intruder = unit->intruder;
		remedy_set_goal(remedy_ask(f, MANUAL_FREE_PORT, intruder, server->node,
					   remedy_text(f, "stop %s on %s, or give it another port",
						       intruder, server->node)),
				GOAL_PORT_FREE, server->name);
		if (unit->unit != NULL && !unit->pacemaker && !unit->controlled)
			services_put_restart(f, server);
		return true;
	}
	if (server->node == NULL)
		return false;
	const struct cluster *c = f->cluster;
	const char *stopped = services_find_stopped_name(f, server->proxy);
	if (stopped != NULL) {
		remedy_put_interference(f, stopped, server->node);
		if (services_can_restart(server) && service_is_down(server->restartable.service))
			services_put_restart(f, server);
		return true;
	}
	const struct cluster_instance *instance =
		FIND_BY(c->instances, c->instance_count, name, server->proxy->instance);
	if (instance != NULL && services_is_up_elsewhere(c, server)) {
		services_put_firewall_check(f, server->name, instance);
		services_put_network_checks(f, server->name, server->node);
		return true;
	}
	if (services_is_blocked_locally(row)) {
		remedy_ask(f, MANUAL_UNBLOCK, server->name, NULL,
			   remedy_text(f,
				       "check the routes, firewall and SELinux policy "
				       "(haproxy_connect_any) of HAProxy's host, which cannot "
				       "connect to %s",
				       server->name))
			->goal = GOAL_PROBLEM_GONE;
		return true;
	}
	const int8_t responds = remedy_host_responds(f->cluster, server->node);
	if (responds != TRI_FALSE && services_is_late(c, server->proxy) &&
	    services_is_node_stalled(c, server->proxy->node))
		services_put_node_checks(f, server->node);
	if (responds != TRI_FALSE && !services_is_unreached(row))
		return false;
	remedy_put_inspections(f);
	if (responds == TRI_TRUE)
		services_put_network_checks(f, server->name, server->node);
	else
		remedy_put_silent_host(f, server->node);
	return true;
}

/* Each server is restarted in turn. If that does not help, an operator fixes what makes them fail, and they are restarted again. */
static void services_put_repairs(struct remedy_finder *f, const struct faulty_servers *faulty)
{
	struct faulty_servers units = { .count = 0 };
	size_t restartable = 0;
	size_t checked_wrongly = 0;
	for (size_t i = 0; i < faulty->count; i++) {
		const struct faulty_server *server = &faulty->items[i];
		if (services_put_outer_repair(f, server))
			continue;
		units.items[units.count++] = *server;
		restartable += services_can_restart(server);
		checked_wrongly += services_is_checked_wrongly(server);
	}
	if (units.count == 0)
		return;
	const char *backend = units.items[0].proxy->row->proxy;
	/* Several units are rarely wrong in the same way, and one rarely is checked differently. */
	if (checked_wrongly == units.count && units.count > 1) {
		remedy_put_inspections(f);
		remedy_put_config_fix(
			f, NULL,
			remedy_text(
				f,
				"fix the port or health check of %s in haproxy.cfg, and reload it",
				backend));
	} else {
		services_put_trial_restarts(f, &units);
	}
	if (restartable == 0)
		remedy_put_inspections(f);
	if (units.items[0].is_database && restartable == 0)
		services_put_database_repair(f, backend, services_only_node(&units));
	services_put_unit_fix(f, &units);
	services_put_restarts(f, &units);
	if (hap_gets_clients(units.items[0].proxy->row) && units.count == 1)
		services_put_network_checks(f, units.items[0].name, units.items[0].node);
}

static enum remedy_suspicion services_suspicion(const struct remedy_finder *f,
						const struct hap_row *row)
{
	for (size_t i = 0; i < f->suspect_count; i++) {
		if (hap_is_called(row, f->suspects[i]->about.name))
			return f->suspects[i]->id != PROBLEM_SERVER_FAILS_REQUESTS
				       ? SUSPICION_OUTLIER
				       : SUSPICION_FAILING;
	}
	for (size_t i = 0; i < f->problem->also.count; i++) {
		const struct thing *thing = &f->problem->also.items[i];
		if (thing->kind == THING_SERVER && hap_is_called(row, thing->name))
			return SUSPICION_FAILING;
	}
	return SUSPICION_NONE;
}

/* The backend through which the clients of a service come, or PATH_NONE. */
static uint32_t services_find_backend(const struct path *path, uint32_t service)
{
	uint32_t backend = path_find_on_chain(path, service, HOP_BACKEND);
	PATH_FOREACH_LINK (route, path, service) {
		if (backend == PATH_NONE)
			backend = path_needed(path, route->to, HOP_BACKEND);
	}
	return backend;
}

/* The servers of a backend, or the one that the problem is about, by their faults. */
struct service_survey {
	struct faulty_servers faulty;
	struct faulty_servers working; /* only with `proxy`: the rest is rarely needed */
	size_t idle; /* taken out of rotation */
	size_t weightless;
	size_t total;
};

static void services_survey_server(struct remedy_finder *f, uint32_t index,
				   struct service_survey *s)
{
	const struct hop *hop = path_hop(f->path, index);
	const struct cluster_proxy *proxy = &f->cluster->proxies[hop->at];
	const struct thing *about = &f->problem->about;
	if (about->kind == THING_SERVER && !hap_is_called(proxy->row, about->name))
		return;
	s->total++;
	if (hop->fault == FAULT_OUT_OF_ROTATION) {
		const bool is_configured = proxy->state != NULL &&
					   (proxy->state->admin & SERVER_CONFIGURED_MAINT) != 0;
		s->weightless += proxy->row->numbers[HAP_WEIGHT] == 0;
		s->idle += proxy->row->numbers[HAP_WEIGHT] != 0 && !is_configured &&
			   proxy->row->state != HAP_STATE_NOLB;
		return;
	}
	if (proxy->row->state == HAP_STATE_DOWN) {
		/* A lost node has a problem and a remedy of its own. */
		if (path_find_on_chain(f->path, index, HOP_NODE) == PATH_NONE)
			services_add_faulty(f, &s->faulty, proxy, false);
		return;
	}
	if (!hap_gets_clients(proxy->row))
		return;
	const enum remedy_suspicion suspicion = services_suspicion(f, proxy->row);
	if (suspicion == SUSPICION_FAILING || hop->fault == FAULT_ERRORS)
		services_add_faulty(f, &s->faulty, proxy, false);
	else if (suspicion != SUSPICION_NONE)
		services_add_faulty(f, &s->faulty, proxy, true);
	else if (s->working.count < SERVERS_LISTED)
		s->working.items[s->working.count++].proxy = proxy;
}

/* Puts all servers of a backend back, if an operator has taken them all out. */
static bool services_put_all_back(struct remedy_finder *f, const struct service_survey *s)
{
	const char *backend = f->problem->about.proxy;
	const char *all = arena_printf(f->arena, "%s/*", backend);
	if (f->problem->about.kind != THING_BACKEND || s->total < 2 ||
	    s->idle + s->weightless < s->total)
		return false;
	if (s->idle > 0)
		remedy_do(f, DO_SERVER_READY, all)->text =
			remedy_text(f, "put all servers of %s back into rotation", backend);
	if (s->weightless > 0)
		remedy_do(f, DO_SERVER_WEIGHT, all, "100%")->text =
			remedy_text(f, "restore the weights of all servers of %s", backend);
	return true;
}

/* The first database that a service needs, or NULL. */
static const char *services_find_database(const struct path *path, uint32_t service)
{
	const uint32_t database = path_needed_database(path, service);
	return database == PATH_NONE ? NULL : path_hop(path, database)->name;
}

/* HAProxy sees nothing wrong, and a probe fails: the fault is in front of it. */
static void services_put_entry_checks(struct remedy_finder *f, const char *service)
{
	remedy_ask(f, MANUAL_UNBLOCK, service, NULL,
		   remedy_text(f, "check the firewalls and routes between clients and %s", service))
		->goal = GOAL_PROBLEM_GONE;
}

static bool services_fails_probe(const struct path *path, uint32_t service)
{
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *hop = path_hop(path, link->to);
		if (hop->kind == HOP_PROBE && hop->state == HOP_DOWN)
			return true;
	}
	return false;
}

/* Requests fail or are slow, and no server stands out. */
static void services_put_general_repairs(struct remedy_finder *f, uint32_t service,
					 const struct faulty_servers *surveyed)
{
	struct faulty_servers *working = &(struct faulty_servers){ .count = 0 };
	for (size_t i = 0; i < surveyed->count; i++)
		services_add_faulty(f, working, surveyed->items[i].proxy, true);
	const struct problem *p = f->problem;
	const char *name = p->about.proxy;
	const char *config = remedy_text(
		f, "check the bind lines, rules and timeouts of %s in haproxy.cfg", name);
	if (p->id == PROBLEM_PROBE_FAILED || p->id == PROBLEM_TRAFFIC_STOPPED) {
		remedy_put_inspections(f);
		services_put_entry_checks(f, name);
		remedy_put_config_fix(f, NULL, config);
		if (p->id == PROBLEM_PROBE_FAILED)
			services_put_restarts(f, working);
		return;
	}
	if (working->count == 0 || !(p->of_clients || p->id == PROBLEM_SERVER_FAILS_REQUESTS))
		return;
	remedy_put_inspections(f);
	const char *database =
		working->items[0].is_database ? name : services_find_database(f->path, service);
	if (database != NULL)
		services_put_database_repair(f, database, NULL);
	if (p->id == PROBLEM_ANSWERS_MISSING)
		remedy_put_config_fix(f, NULL, config);
	if (p->id == PROBLEM_CONNECTIONS_RETRIED || p->id == PROBLEM_CONNECTIONS_SLOW ||
	    p->id == PROBLEM_SERVERS_REFUSE || p->id == PROBLEM_ANSWERS_CUT)
		services_put_network_checks(f, name, NULL);
	/* The counted requests may have failed in an outage that is over, unless a probe still fails. */
	if (!services_fails_probe(f->path, service))
		remedy_put(f, remedy_wait(GOAL_PROBLEM_GONE, NULL,
					  "wait to see whether it continues"));
	/* Servers that have come back are not at fault for the time without them. */
	if (p->id != PROBLEM_BACKEND_WAS_DOWN)
		services_put_restarts(f, working);
	remedy_put_rest(f);
}

/* The resource that a probe is named after, else the first one of its service; or CLUSTER_NONE. */
static size_t services_find_probed_resource(const struct remedy_finder *f, uint32_t service)
{
	const struct cluster *c = f->cluster;
	const size_t named = cluster_resource_first(c, f->problem->about.name);
	const uint32_t hop = path_needed(f->path, service, HOP_RESOURCE);
	if (named != CLUSTER_NONE &&
	    (hop == PATH_NONE ||
	     !same_text(f->problem->about.name, path_hop(f->path, service)->name)))
		return pcmk_unit(c->pacemaker, named);
	return hop == PATH_NONE ? CLUSTER_NONE : path_hop(f->path, hop)->at;
}

/* A probe may be named after a resource, while its service has the name of the VIP. */
static uint32_t services_find_probed(const struct remedy_finder *f)
{
	const struct network *network = network_of(f->cluster);
	VEC_FOREACH (const uint32_t, service, &f->path->services) {
		PATH_FOREACH_LINK (link, f->path, *service) {
			const struct hop *hop = path_hop(f->path, link->to);
			if (hop->kind == HOP_PROBE &&
			    same_text(network->probes[hop->at].service, f->problem->about.name))
				return *service;
		}
	}
	return PATH_NONE;
}

/* PostgreSQL names the file if that is why it refuses a login. */
static void services_put_access_fix(struct remedy_finder *f, uint32_t service)
{
	const char *reason = f->problem->said.reason;
	const uint32_t vip = path_needed(f->path, service, HOP_VIP);
	const char *node = vip == PATH_NONE ? NULL : path_node_name(f->path, vip);
	if (reason == NULL || strstr(reason, "pg_hba.conf") == NULL)
		return;
	remedy_ask(f, MANUAL_FIX_FILE, "pg_hba.conf", node,
		   remedy_text(f, "allow the login in pg_hba.conf on %s, and reload PostgreSQL",
			       text_or(node, "the primary")))
		->goal = GOAL_PROBLEM_GONE;
}

/* A service without HAProxy, whose probe fails although Pacemaker reports its resources as running. */
static void services_put_direct_repairs(struct remedy_finder *f, uint32_t service)
{
	const struct cluster *c = f->cluster;
	const char *name = path_hop(f->path, service)->name;
	if (f->problem->id != PROBLEM_PROBE_FAILED || f->problem->cause != PROBLEM_NO_CAUSE)
		return;
	size_t resource = services_find_probed_resource(f, service);
	services_put_access_fix(f, service);
	remedy_put_inspections(f);
	if (resource != CLUSTER_NONE && c->resources[resource].pcmk->kind == PCMK_GROUP)
		resource = pcmk_subtree_end(c->pacemaker, resource) - 1;
	const struct pcmk_resource *r =
		resource == CLUSTER_NONE ? NULL : c->resources[resource].pcmk;
	if (r != NULL && !pcmk_is_leaf(r))
		services_put_database_repair(f, r->id, NULL);
	else if (r != NULL && !remedy_put_maintenance_end(f, resource))
		remedy_do(f, DO_RESTART, r->id);
	services_put_entry_checks(f, name);
}

/* Whether the requests of a problem were lost in a HAProxy that cannot reach the backend's servers. Clients may have left it since. */
static bool services_put_cut_off_repair(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct problem *p = f->problem;
	for (size_t i = 0; i < f->cut_off_count; i++) {
		const struct thing *server = problem_thing(f->cut_off[i], 1);
		if (server == NULL || !same_text(server->proxy, p->about.proxy) ||
		    !same_text(f->cut_off[i]->haproxy, p->haproxy))
			continue;
		const struct cluster_instance *instance =
			FIND_BY(c->instances, c->instance_count, name, p->haproxy);
		if (instance == NULL)
			continue;
		services_put_firewall_check(f, server->name, instance);
		remedy_put_config_fix(f, instance->name, NULL);
		return true;
	}
	return false;
}

void remedy_for_service(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	uint32_t service = path_service(f->path, p->about.proxy);
	if (service == PATH_NONE && p->id == PROBLEM_PROBE_FAILED)
		service = services_find_probed(f);
	if (service == PATH_NONE ||
	    (p->kind != PROBLEM_LOSS && p->kind != PROBLEM_LESS && p->about.kind != THING_SERVER))
		return;
	const uint32_t backend = services_find_backend(f->path, service);
	if (backend == PATH_NONE) {
		services_put_direct_repairs(f, service);
		return;
	}
	const uint32_t resource = path_needed(f->path, backend, HOP_RESOURCE);
	if (resource != PATH_NONE && path_hop(f->path, resource)->state == HOP_DOWN)
		return;
	struct service_survey survey = { .total = 0 };
	PATH_FOREACH_LINK (link, f->path, backend) {
		if (path_hop(f->path, link->to)->kind == HOP_SERVER)
			services_survey_server(f, link->to, &survey);
	}
	if (services_put_all_back(f, &survey))
		return;
	if (survey.faulty.count == 0) {
		if (!services_put_cut_off_repair(f))
			services_put_general_repairs(f, service, &survey.working);
		return;
	}
	/* A stopgap, such as a drain, comes last, unless it is all that holter can do. */
	const bool has_stopgap =
		remedy_advises_change(f) && f->advice.items[0].goal != GOAL_SERVER_UP;
	const bool can_restart = services_can_restart(&survey.faulty.items[0]);
	if (has_stopgap && !can_restart)
		remedy_put(f, f->advice.items[0]);
	services_put_repairs(f, &survey.faulty);
	if (has_stopgap && can_restart)
		remedy_put(f, f->advice.items[0]);
	/* The other servers should have answered the probe, so there may be a second fault. */
	if (p->id == PROBLEM_PROBE_FAILED && survey.working.count > 0)
		services_put_general_repairs(f, service, &survey.working);
}

/* The first row of the server that the problem is about in this state, or NULL. */
static const struct cluster_proxy *
services_find_row(const struct remedy_finder *f, const struct thing *about, enum hap_state state)
{
	const struct cluster *c = f->cluster;
	const struct cluster_node *node = cluster_node_find(c, about->node);
	const uint32_t *rows = node == NULL ? c->odd_proxies : node->servers;
	const size_t count = node == NULL ? c->odd_proxy_count : node->server_count;
	for (size_t i = 0; i < count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[rows[i]];
		if (proxy->row->state == state && hap_is_called(proxy->row, about->name))
			return proxy;
	}
	return NULL;
}

void remedy_for_idle_server(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct cluster_proxy *proxy = services_find_row(
		f, &p->about, p->id == PROBLEM_SERVER_MAINT ? HAP_STATE_MAINT : HAP_STATE_DRAIN);
	/* HAProxy adds the reason to the state if no operator has set it: "MAINT (resolution)". */
	if (proxy == NULL || strchr(text_or(proxy->row->status, ""), '(') != NULL ||
	    (proxy->state != NULL && (proxy->state->admin & SERVER_CONFIGURED_MAINT) != 0))
		return;
	const bool is_weightless = proxy->row->numbers[HAP_WEIGHT] == 0;
	if (is_weightless)
		remedy_do(f, DO_SERVER_WEIGHT, p->about.name, "100%")->node = p->about.node;
	if (!is_weightless || p->id == PROBLEM_SERVER_MAINT)
		remedy_do(f, DO_SERVER_READY, p->about.name)->node = p->about.node;
}

/* The fault is with the one HAProxy that does not reach the server. */
void remedy_for_unreachable_server(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct problem *p = f->problem;
	/* The problem is about a HAProxy, and concerns the first of the servers. */
	const struct thing *server = problem_thing(p, 1);
	if (server == NULL)
		return;
	const struct cluster_proxy *down = services_find_row(f, server, HAP_STATE_DOWN);
	const struct cluster_proxy *up = services_find_row(f, server, HAP_STATE_UP);
	const struct cluster_instance *instance =
		down == NULL ? NULL
			     : FIND_BY(c->instances, c->instance_count, name, down->instance);
	if (instance == NULL)
		return;
	const char *host =
		instance->node == CLUSTER_NONE ? instance->name : c->nodes[instance->node].name;
	if (p->severity == SEVERITY_CRITICAL)
		remedy_put_vip_moves(f, instance->node, REMEDY_RISK_STOPS);
	remedy_put_inspections(f);
	if (up == NULL || same_or_none(up->row->texts[HAP_ADDR], down->row->texts[HAP_ADDR]))
		services_put_firewall_check(f, server->name, instance);
	remedy_put_config_fix(
		f, instance->name,
		remedy_text(f, "make %s in haproxy.cfg on %s match the others, and reload it",
			    server->name, host));
}

void remedy_for_flapping_server(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	if (p->severity < SEVERITY_WARNING || p->cause != PROBLEM_NO_CAUSE || p->about.node == NULL)
		return;
	const struct cluster_proxy *proxy = services_find_row(f, &p->about, HAP_STATE_DOWN);
	if (proxy == NULL)
		proxy = services_find_row(f, &p->about, HAP_STATE_UP);
	const char *stopped = proxy == NULL ? NULL : services_find_stopped_name(f, proxy);
	if (stopped != NULL) {
		remedy_put_interference(f, stopped, p->about.node);
		return;
	}
	remedy_ask(f, MANUAL_REPAIR_LINK, p->about.node, p->about.node,
		   remedy_text(f, "check the load and the network link of %s", p->about.node));
	remedy_ask(f, MANUAL_FIX_FILE, p->about.proxy, p->about.node,
		   remedy_text(f, "fix what makes %s fail", p->about.name));
}

void remedy_for_node_servers(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct problem *p = f->problem;
	const struct cluster_node *node = cluster_node_find(c, p->about.name);
	struct faulty_servers faulty = { .count = 0 };
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[node->servers[i]];
		if (proxy->row->state == HAP_STATE_DOWN && same_text(proxy->instance, p->haproxy))
			services_add_faulty(f, &faulty, proxy, false);
	}
	if (faulty.count > 0 && !services_is_blocked_locally(faulty.items[0].proxy->row) &&
	    remedy_host_responds(c, p->about.name) == TRI_FALSE) {
		remedy_put_silent_host(f, p->about.name);
		return;
	}
	/* Its servers come and go together. */
	if (p->id != PROBLEM_NODE_SERVERS_DOWN)
		services_put_node_checks(f, p->about.name);
	services_put_repairs(f, &faulty);
}
