/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remedies for a service that is down or loses requests, from the faults of the hops on its path. */

#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/remedy/evidence.h"
#include "diagnosis/remedy/finder.h"
#include "diagnosis/remedy/relays.h"
#include "model/advice.h"
#include "model/haproxy.h"
#include "model/inventory/runner.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/profile.h"
#include "model/server_state.h"
#include "model/tri.h"
#include "model/units/error_text.h"
#include "model/units/restartable.h"
#include "model/units/services.h"
#include "model/units/stateful.h"
#include "model/units/triage.h"

/* More servers are not listed: the steps are found again once these are back. */
#define SERVERS_LISTED 8

/* The health checks of two HAProxys notice the same failure within this time. */
#define CHECKS_APART_S 3

struct faulty_server {
	const struct cluster_proxy *proxy;
	const char *name; /* BACKEND/SERVER */
	const char *node; /* or NULL */
	struct restartable restartable;
	struct reason reason;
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
	const struct node_service *unit = service_behind(f->cluster, proxy);
	/* One unit may serve several ports. */
	for (size_t i = 0; unit != NULL && i < all->count; i++) {
		const struct node_service *other = all->items[i].restartable.service;
		if (other != NULL && all->items[i].proxy->node == proxy->node &&
		    service_is_same_owner(unit->unit, unit->container, other->unit,
					  other->container))
			return;
	}
	struct reason reason = triage_server(f->cluster, proxy, f->now_ms, f->arena);
	/* The problem's reason also rests on earlier polls. */
	const struct reason *known = f->problem->reason;
	if ((reason.kind == REASON_UNKNOWN || reason.kind == REASON_PACKET_LOSS) && known != NULL &&
	    unit != NULL && known->unit == unit)
		reason = *known;
	all->items[all->count++] = (struct faulty_server){
		.proxy = proxy,
		.name = services_server_name(f, proxy->row),
		.node = cluster_node_name(f->cluster, proxy->node),
		.restartable = restartable_judge(f->cluster, proxy),
		.reason = reason,
		.is_serving = is_serving,
		.is_database =
			proxy->service != 0 && f->cluster->services[proxy->service - 1].is_database,
		.stateful = stateful_judge_server(f->cluster, proxy),
	};
}

/* A database that runs and fails its check may be a donor, a replica or in recovery, which a restart would undo. */
static bool services_can_restart(const struct faulty_server *server)
{
	const enum restartable_answer answer = server->restartable.answer;
	return (answer == RESTARTABLE_YES || answer == RESTARTABLE_UNPROVEN) &&
	       !server->reason.is_of_checker &&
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
	const struct reason *upstream = relays_find_upstream(f, server->proxy, &server->reason);
	if (upstream != NULL) {
		if (upstream->name != NULL)
			remedy_put_log(f, upstream);
		return;
	}
	const bool is_stopped = same_text(unit->active, "inactive");
	if (server->stateful == STATEFUL_OVERWRITES)
		remedy_manual_step(
			f, MANUAL_REPAIR_DATABASE, server->proxy->row->proxy, server->node,
			remedy_text(f,
				    "if %s was the primary, promote a replica first: after a "
				    "restart, the replicas would copy its old data",
				    server->node));
	const char *text =
		remedy_text(f, "%s %s on %s", is_stopped ? "start" : "restart",
			    text_or(service_name(unit, f->scratch), server->name), server->node);
	if (server->restartable.answer == RESTARTABLE_UNPROVEN ||
	    runner_is_out_of_sight(f->cluster, server->proxy)) {
		remedy_repair(f, MANUAL_OTHER, server->name, server->node,
			      "%s, if that is the service behind %s", text, server->name);
		return;
	}
	struct remedy_step *step = remedy_do(f, DO_SERVICE_RESTART, server->name);
	step->text = text;
	step->node = server->node;
	step->server = server->proxy;
	step->unit = unit->unit;
	step->overrules = services_is_drained(server->proxy) ||
			  services_is_node_in_maintenance(f->cluster, server->proxy->node);
	if (hap_gets_clients(server->proxy->row))
		remedy_set_goal(step, GOAL_PROBLEM_GONE, NULL);
	if (server->is_serving ||
	    (!service_is_down(unit) && unit->shares.count + unit->stops.count > 0))
		step->risk = REMEDY_RISK_STOPS;
}

void remedy_put_server_start(struct remedy_finder *f, const struct cluster_proxy *server)
{
	struct faulty_servers one = { .count = 0 };
	services_add_faulty(f, &one, server, false);
	if (one.count > 0 && services_can_restart(one.items))
		services_put_restart(f, one.items);
}

static void services_put_database_repair(struct remedy_finder *f, const char *database,
					 const char *node)
{
	remedy_repair(f, MANUAL_REPAIR_DATABASE, database, node,
		      "check %s%s for read-only mode, locks and locked accounts", database,
		      arena_prefixed(f->scratch, " on ", node));
}

static void services_put_network_checks(struct remedy_finder *f, const char *subject)
{
	remedy_repair(f, MANUAL_UNBLOCK, subject, NULL,
		      "check the firewalls and routes between HAProxy and %s", subject);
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
		const struct cluster_proxy *proxy = &c->proxies[node->servers[i]];
		const struct hap_row *other = proxy->row;
		if (!proxy->is_stale && other->state == HAP_STATE_UP &&
		    hap_is_called(other, server->name) &&
		    same_text(other->texts[HAP_ADDR], row->texts[HAP_ADDR]))
			return true;
	}
	return false;
}

/* The node of a HAProxy, or else its own name. */
static const char *services_haproxy_host(const struct cluster *c, const char *haproxy)
{
	const struct cluster_instance *own =
		FIND_BY(c->instances, c->instance_count, name, haproxy);
	return own == NULL ? haproxy : text_or(cluster_node_name(c, own->node), haproxy);
}

static void services_put_firewall_check(struct remedy_finder *f, const char *server,
					const char *haproxy)
{
	const char *host = services_haproxy_host(f->cluster, haproxy);
	remedy_repair(f, MANUAL_UNBLOCK, server, host, "check the firewall and routes of %s", host);
}

static void services_put_socket_repair(struct remedy_finder *f, const char *haproxy)
{
	const char *host = services_haproxy_host(f->cluster, haproxy);
	if (network_find_host(f->cluster, haproxy) != NULL)
		remedy_put(f, REMEDY_LOOK(f->arena, host,
					  remedy_text(f, "count the sockets of %s", host), "ss",
					  "--summary"));
	remedy_repair(f, MANUAL_STOP_INTERFERENCE, haproxy, host,
		      "stop what uses up the sockets or source ports of %s, or raise their limit",
		      host);
}

/* Whether a server's checks time out, if only now and then, while its backend has other servers. */
static bool services_is_late(const struct cluster *c, const struct cluster_proxy *server)
{
	const char *check = server->row->texts[HAP_CHECK_STATUS];
	if (server->service == 0 || c->services[server->service - 1].servers_up == 0)
		return false;
	/* A Redis replica never sends the text that the check waits for. */
	if (server->standby != STANDBY_NONE)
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

/* Several services of a node fail together. Returns false if the reason is not in the node. */
static bool services_put_node_checks(struct remedy_finder *f, const char *node,
				     enum reason_kind kind)
{
	if (kind == REASON_BAD_LINK)
		remedy_put_link_check(f, node, "");
	else if (kind == REASON_STALLED)
		remedy_repair(f, MANUAL_OTHER, node, node,
			      "check %s for CPU load, swapping, I/O wait and VM pauses", node);
	else
		return false;
	return true;
}

/* Whether the fault is between HAProxy and a server's unit. */
static bool services_is_cut_off(const struct cluster *c, const struct faulty_server *server)
{
	const enum reason_kind kind = server->reason.kind;
	if (server->node == NULL)
		return kind == REASON_FORBIDDEN;
	return kind == REASON_FORBIDDEN || kind == REASON_FILTERED || kind == REASON_UNREACHABLE ||
	       services_is_up_elsewhere(c, server) ||
	       remedy_host_responds(c, server->node) == TRI_FALSE;
}

/* Whether holter has lost its own connection to a node, which a firewall rule seldom also cuts. */
static bool services_has_silent_haproxy(const struct cluster *c, const char *node)
{
	const struct snapshot_source *source =
		FIND_BY(c->snapshot->sources, c->snapshot->source_count, instance, node);
	return source != NULL && snapshot_is_silent(source);
}

static void services_put_network_repair(struct remedy_finder *f, const struct faulty_server *server)
{
	const struct cluster *c = f->cluster;
	if (server->reason.kind == REASON_FORBIDDEN) {
		const struct network_host *host = network_find_host(c, server->proxy->instance);
		if (host != NULL && host->facts->enforces_selinux)
			remedy_put_selinux_ports(f, host->name,
						 remedy_text(f,
							     "allow HAProxy to connect to %s from "
							     "%s, where SELinux is enforcing",
							     server->name, host->name));
		remedy_repair(f, MANUAL_UNBLOCK, server->name, NULL,
			      "check the routes, firewall and SELinux policy "
			      "(haproxy_connect_any) of HAProxy's host, which cannot "
			      "connect to %s",
			      server->name);
		return;
	}
	remedy_put_inspections(f);
	if (remedy_host_responds(c, server->node) != TRI_TRUE) {
		remedy_put_silent_host(f, server->node);
		return;
	}
	const bool is_unreached = server->reason.kind == REASON_UNREACHABLE;
	const bool is_link_first = is_unreached && services_has_silent_haproxy(c, server->node);
	if (is_link_first)
		remedy_put_link_check(f, server->node, "");
	if (services_is_up_elsewhere(c, server))
		services_put_firewall_check(f, server->name, server->proxy->instance);
	services_put_network_checks(f, server->name);
	/* A refusal has crossed the link. */
	if (!is_link_first && (is_unreached || services_is_late(c, server->proxy)))
		remedy_put_link_check(f, server->node, "");
}

/* Whether a server is running, and lacks the port or page that HAProxy checks. */
static bool services_is_mismatched(const struct faulty_server *server)
{
	const struct reason *reason = &server->reason;
	if (reason->kind == REASON_NO_LISTENER)
		return reason->unit != NULL && reason->unit->shares.count > 0 &&
		       triage_fails_to_connect(server->proxy->row);
	return reason->kind == REASON_BAD_CHECK;
}

/* Whether a restart can work before an operator has done anything. */
static bool services_may_restart_help(const struct cluster *c, const struct faulty_server *server)
{
	const struct reason *reason = &server->reason;
	if (!services_can_restart(server) || services_is_cut_off(c, server))
		return false;
	const struct node_service *unit = server->restartable.service;
	const struct hap_row *row = server->proxy->row;
	const bool accepts = (reason->healthy & (1U << SUSPECT_LISTENER)) != 0;
	/* Its checks are passing again, so whatever its host has reported is over. */
	if (row->state == HAP_STATE_DOWN &&
	    text_is_choice("L4OK|L6OK|L7OK", row->texts[HAP_CHECK_STATUS]))
		return false;
	switch (reason->kind) {
	case REASON_BACKLOG:
	case REASON_ERROR:
	case REASON_FILE_LIMIT:
	case REASON_KILLED:
	case REASON_NO_MEMORY:
	case REASON_STARTING:
	case REASON_STOPPED: return true;
	case REASON_UNKNOWN:
		return service_is_down(unit) || !accepts || !triage_fails_to_connect(row);
	case REASON_CONFIG: return false;
	case REASON_NO_LISTENER: return !services_is_mismatched(server);
	/* What only the log of a dead unit shows may have passed since. */
	default: return reason->log_line != NULL && service_is_down(unit);
	}
}

/* The repair for the reason of something that is running, which is all that it needs. */
static bool services_put_fix(struct remedy_finder *f, const struct reason *reason)
{
	if (!remedy_put_reason_fix(f, reason))
		return false;
	f->problem->steps.items[f->problem->steps.count - 1].goal = GOAL_PROBLEM_GONE;
	return true;
}

/* unit-start takes only the units that the host is watching. */
static void services_put_checker_start(struct remedy_finder *f, const struct reason *reason)
{
	const struct network *network = network_of(f->cluster);
	const struct network_host *host =
		FIND_BY(network->hosts, network->host_count, name, reason->node);
	const char *unit = reason->unit->unit;
	const char *const words[] = { "systemctl", "start", unit };
	const struct remedy_step *manual =
		advice_run(f->arena, REMEDY_RISK_LOW, reason->node, words, ARRAY_SIZE(words));
	if (manual == NULL)
		return;
	const bool is_watched =
		host != NULL &&
		FIND_BY(host->facts->listeners, host->facts->listener_count, name, unit) != NULL;
	struct remedy_step *step = is_watched ? remedy_do(f, DO_UNIT_START, reason->node, unit)
					      : remedy_put(f, *manual);
	step->text = remedy_text(f, "start %s on %s", reason->name, reason->node);
	step->node = reason->node;
	step->unit = unit;
	step->overrules = reason->kind == REASON_STOPPED;
	/* Patroni responds to the check, and also runs the database. */
	if (profile_has(service_profile(reason->unit), PROFILE_DATA))
		step->risk = REMEDY_RISK_STOPS;
}

/* What an operator has to do about a server's reason. False: there is nothing specific. */
static bool services_put_manual_fix(struct remedy_finder *f, const struct faulty_server *server)
{
	struct reason reason = server->reason;
	const struct hap_row *row = server->proxy->row;
	if (reason.kind == REASON_KEPT_STOPPED) {
		remedy_put_interference(f, reason.name, reason.node);
		return true;
	}
	if (reason.kind == REASON_LOGIN && triage_check_login_fix(row) != NULL) {
		remedy_manual_step(f, MANUAL_REPAIR_DATABASE, row->proxy, NULL,
				   triage_check_login_fix(row));
		return true;
	}
	if (evidence_points_to_peer(&reason)) {
		remedy_repair(f, MANUAL_UNBLOCK, reason.name, reason.node,
			      "check that %s on %s can reach the service named in its error",
			      reason.name, reason.node);
		return true;
	}
	if (services_is_mismatched(server))
		reason.kind = REASON_CONFIG;
	if (!remedy_put_reason_fix(f, &reason))
		return false;
	if (reason.kind == REASON_PORT_TAKEN)
		remedy_set_goal(&f->problem->steps.items[f->problem->steps.count - 1],
				GOAL_PORT_FREE, server->name);
	return true;
}

/* The steps for a server that a restart has not fixed, or cannot. */
static void services_put_repair(struct remedy_finder *f, const struct faulty_server *server)
{
	const struct reason *reason = &server->reason;
	const struct node_service *unit = reason->unit;
	/* Other reasons, such as lost packets, can let a single check pass. */
	if ((reason->kind == REASON_STARTING || reason->kind == REASON_ERROR) &&
	    triage_is_returning(f->cluster, server->proxy, f->now_ms)) {
		remedy_await(f, GOAL_SERVER_UP, server->name, "wait until HAProxy marks %s UP",
			     server->name);
		remedy_put_log(f, reason);
		return;
	}
	/* The rule may be the end of an allowlist, without which the port is open to everybody. */
	if ((reason->kind == REASON_FILTERED || reason->kind == REASON_DETACHED) &&
	    reason->subject != NULL)
		remedy_manual_step(
			f, MANUAL_UNBLOCK, server->name, reason->node,
			remedy_text(f,
				    "if this iptables rule on %s blocks %s, allow that traffic: %s",
				    reason->node,
				    reason->kind == REASON_DETACHED ? "replication" : "HAProxy",
				    reason->subject))
			->goal = GOAL_PROBLEM_GONE;
	if (reason->kind == REASON_NO_SOCKETS) {
		services_put_socket_repair(f, server->proxy->instance);
		return;
	}
	if (services_is_cut_off(f->cluster, server)) {
		services_put_network_repair(f, server);
		return;
	}
	if (reason->kind == REASON_BAD_CHECK ||
	    (reason->kind == REASON_ERROR && !services_can_restart(server)))
		remedy_put_inspections(f);
	const bool is_down = service_is_down(unit);
	const bool has_fix = services_put_manual_fix(f, server);
	if (is_down && reason->is_of_checker) {
		services_put_checker_start(f, reason);
	} else if (server->restartable.answer == RESTARTABLE_TAKEN) {
		if (unit != NULL && unit->unit != NULL && !unit->pacemaker && !unit->controlled)
			services_put_restart(f, server);
	} else if (has_fix) {
		if (services_can_restart(server) && (is_down || services_is_mismatched(server)))
			services_put_restart(f, server);
	} else if (!services_can_restart(server)) {
		remedy_put_advice(f);
	}
	if (has_fix)
		return;
	if (reason->kind != REASON_STOPPED)
		remedy_put_log(f, reason);
	if (!is_down && server->is_database && !triage_fails_to_connect(server->proxy->row))
		services_put_database_repair(f, server->proxy->row->proxy, server->node);
}

/* Marks the steps from `first` on as following from the facts about one server. */
static void services_attribute_steps(struct remedy_finder *f, size_t first,
				     const struct cluster_proxy *server)
{
	struct remedy *steps = &f->problem->steps;
	for (size_t i = first; i < steps->count; i++) {
		if (steps->items[i].kind == REMEDY_MANUAL)
			steps->items[i].server = server;
	}
}

/* Restarts come first, so that none waits for an operator's work on another server. */
static void services_put_repairs(struct remedy_finder *f, const struct faulty_servers *faulty)
{
	const struct cluster *c = f->cluster;
	size_t mismatched = 0;
	for (size_t i = 0; i < faulty->count; i++) {
		const struct faulty_server *server = &faulty->items[i];
		mismatched += services_is_mismatched(server);
		if (server->reason.unit != NULL && services_is_late(c, server->proxy) &&
		    services_is_node_stalled(c, server->proxy->node))
			services_put_node_checks(f, server->node,
						 triage_fails_to_connect(server->proxy->row)
							 ? REASON_BAD_LINK
							 : REASON_STALLED);
		else if (services_may_restart_help(c, server))
			services_put_restart(f, server);
	}
	/* Several units are rarely wrong in the same way, and one rarely is checked differently. */
	if (mismatched == faulty->count && mismatched > 1) {
		remedy_put_inspections(f);
		remedy_put_config_fix(
			f, NULL,
			remedy_text(
				f,
				"fix the port or health check of %s in haproxy.cfg, and reload it",
				faulty->items[0].proxy->row->proxy));
		return;
	}
	for (size_t i = 0; i < faulty->count; i++) {
		const size_t first = f->problem->steps.count;
		services_put_repair(f, &faulty->items[i]);
		services_attribute_steps(f, first, faulty->items[i].proxy);
	}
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
struct service_tally {
	struct faulty_servers faulty;
	struct faulty_servers working; /* only with `proxy`: the rest is rarely needed */
	size_t idle; /* taken out of rotation */
	size_t weightless;
	size_t total;
};

static void services_tally_server(struct remedy_finder *f, uint32_t index, struct service_tally *s)
{
	const struct hop *hop = path_hop(f->path, index);
	const struct cluster_proxy *proxy = &f->cluster->proxies[hop->at];
	const struct entity *about = &f->problem->about;
	if (about->kind == ENTITY_SERVER && !hap_is_called(proxy->row, about->name))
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
	const enum remedy_server_rating rating = evidence_server_rating(f, proxy->row);
	if (rating == SERVER_RATING_FAILING || hop->fault == FAULT_ERRORS)
		services_add_faulty(f, &s->faulty, proxy, false);
	else if (rating != SERVER_RATING_NONE)
		services_add_faulty(f, &s->faulty, proxy, true);
	else if (s->working.count < SERVERS_LISTED)
		s->working.items[s->working.count++].proxy = proxy;
}

static struct service_tally services_tally(struct remedy_finder *f, uint32_t backend)
{
	struct service_tally tally = { .total = 0 };
	const struct hop *own =
		f->problem->hop == PATH_NONE ? NULL : path_hop(f->path, f->problem->hop);
	/* Each of a backend's thousands of servers can have a problem, so they must not search it. */
	if (own != NULL && own->kind == HOP_SERVER && own->at != PATH_NONE &&
	    f->cluster->proxies[own->at].service == path_hop(f->path, backend)->at + 1) {
		services_tally_server(f, f->problem->hop, &tally);
		return tally;
	}
	PATH_FOREACH_LINK (link, f->path, backend) {
		if (path_hop(f->path, link->to)->kind == HOP_SERVER)
			services_tally_server(f, link->to, &tally);
	}
	return tally;
}

/* Puts all servers of a backend back, if an operator has taken them all out. */
static bool services_put_all_back(struct remedy_finder *f, const struct service_tally *s)
{
	const char *backend = f->problem->about.proxy;
	const char *all = arena_printf(f->arena, "%s/*", backend);
	if (f->problem->about.kind != ENTITY_BACKEND || s->total < 2 ||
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
	remedy_repair(f, MANUAL_UNBLOCK, service, NULL,
		      "check the firewalls and routes between clients and %s", service);
}

static const struct network_probe *services_find_failed_probe(const struct remedy_finder *f)
{
	return network_find_failed_probe(network_of(f->cluster), f->problem->about.proxy);
}

static bool services_is_probe_accepted(const struct remedy_finder *f)
{
	const struct network_probe *probe = services_find_failed_probe(f);
	return probe != NULL && !probe->is_unreached && !probe->is_refused;
}

static bool services_has_own_error(const struct problem *p)
{
	const struct reason *reason = p->reason;
	return reason_kind_of(reason) == REASON_ERROR && reason->text != NULL &&
	       !error_text_may_be_of_database(text_or(reason->log_line, reason->text));
}

/* Where to look if no server has shown a reason, by the way in which requests are lost. */
static void services_put_search(struct remedy_finder *f, const char *database,
				const struct faulty_servers *working)
{
	const struct problem *p = f->problem;
	const char *name = p->about.proxy;
	const enum reason_kind reason = reason_kind_of(p->reason);
	const char *config = remedy_text(
		f, "check the bind lines, rules and timeouts of %s in haproxy.cfg", name);
	if (p->id == PROBLEM_PROBE_FAILED && !services_is_probe_accepted(f)) {
		services_put_entry_checks(f, name);
		if (reason != REASON_FILTERED)
			remedy_put_config_fix(f, NULL, config);
		return;
	}
	const bool is_of_network = p->id == PROBLEM_CONNECTIONS_RETRIED ||
				   p->id == PROBLEM_CONNECTIONS_SLOW ||
				   p->id == PROBLEM_SERVERS_REFUSE;
	if (is_of_network)
		services_put_network_checks(f, name);
	else if (database != NULL && !same_text(database, name) && services_has_own_error(p))
		remedy_put_reason_fix(f, p->reason);
	else if (database != NULL)
		services_put_database_repair(f, database, NULL);
	if (p->id == PROBLEM_ANSWERS_MISSING)
		remedy_put_config_fix(f, NULL, config);
	const struct faulty_server *first = &working->items[0];
	const struct reason *upstream =
		working->count == 0 ? NULL : relays_find_upstream(f, first->proxy, &first->reason);
	if (upstream != NULL && upstream->name != NULL)
		remedy_put_log(f, upstream);
	remedy_put_log(f, &first->reason);
	/* The counted requests may have failed in an outage that is over. */
	if (services_find_failed_probe(f) == NULL)
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait to see whether it continues")
			->is_generic = true;
	/* Servers that pass their checks are restarted only if nothing else can be at fault. */
	const bool are_suspect = database == NULL && p->change == NULL;
	for (size_t i = 0; are_suspect && i < working->count; i++) {
		if (services_can_restart(&working->items[i]))
			services_put_restart(f, &working->items[i]);
	}
	remedy_put_rest(f);
}

/* False unless the reason is the error of a daemon behind the servers. */
static bool services_put_upstream_repair(struct remedy_finder *f)
{
	const struct reason *reason = f->problem->reason;
	if (!triage_is_of_upstream(reason))
		return false;
	if (evidence_points_to_peer(reason))
		remedy_repair(f, MANUAL_UNBLOCK, reason->name, reason->node,
			      "check that %s on %s can reach the services that it calls",
			      reason->name, reason->node);
	else
		remedy_put_reason_fix(f, reason);
	remedy_put_log(f, reason);
	return true;
}

/* Requests fail or are slow, and no server stands out. */
static void services_put_general_repairs(struct remedy_finder *f, uint32_t service,
					 const struct faulty_servers *tallied)
{
	const struct problem *p = f->problem;
	struct faulty_servers working = { .count = 0 };
	struct faulty_servers explained = { .count = 0 };
	for (size_t i = 0; i < tallied->count; i++)
		services_add_faulty(f, &working, tallied->items[i].proxy, true);
	if (p->id != PROBLEM_PROBE_FAILED &&
	    (working.count == 0 || !(p->of_clients || p->id == PROBLEM_SERVER_FAILS_REQUESTS)))
		return;
	if (services_put_upstream_repair(f) ||
	    (p->reason != NULL && p->reason->unit == NULL && services_put_fix(f, p->reason)))
		return;
	/* Nothing shows that a restart would end an error which the counters do not even see. */
	if (p->id == PROBLEM_LOGGED_ERRORS && remedy_put_reason_fix(f, p->reason)) {
		remedy_put_log(f, p->reason);
		return;
	}
	/* A server that passes its checks also logs the errors of its database. */
	const bool needs_database = services_find_database(f->path, service) != NULL;
	for (size_t i = 0; p->reason != NULL && i < working.count; i++) {
		const enum reason_kind kind = working.items[i].reason.kind;
		if (kind != REASON_UNKNOWN && (kind != REASON_ERROR || !needs_database))
			explained.items[explained.count++] = working.items[i];
	}
	if (explained.count > 0) {
		services_put_repairs(f, &explained);
		return;
	}
	remedy_put_inspections(f);
	const char *database = working.items[0].is_database
				       ? p->about.proxy
				       : services_find_database(f->path, service);
	services_put_search(f, database, &working);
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

/* A service without HAProxy, whose probe fails although Pacemaker reports its resources as running. */
static void services_put_direct_repairs(struct remedy_finder *f, uint32_t service)
{
	const struct cluster *c = f->cluster;
	const char *name = path_hop(f->path, service)->name;
	if (f->problem->id != PROBLEM_PROBE_FAILED || f->problem->cause != PROBLEM_NO_CAUSE)
		return;
	size_t resource = services_find_probed_resource(f, service);
	if (resource != CLUSTER_NONE && c->resources[resource].pcmk->kind == PCMK_GROUP)
		resource = pcmk_subtree_end(c->pacemaker, resource) - 1;
	const struct pcmk_resource *r =
		resource == CLUSTER_NONE ? NULL : c->resources[resource].pcmk;
	const uint32_t vip = path_needed(f->path, service, HOP_VIP);
	const struct network_probe *probe = services_find_failed_probe(f);
	const struct reason reason = {
		.kind = error_text_kind(probe == NULL ? NULL : probe->reason),
		.name = r == NULL ? name : r->id,
		.node = path_node_name(f->path, vip),
	};
	const struct reason *found = f->problem->reason;
	if (services_put_fix(f, &reason) ||
	    (found != NULL && found->kind != REASON_ERROR && services_put_fix(f, found)))
		return;
	remedy_put_inspections(f);
	/* The kernel of its host would have accepted or refused a connection that arrived. */
	const bool is_reached = probe == NULL || !probe->is_unreached;
	if (is_reached && r != NULL && pcmk_is_leaf(r) && !remedy_put_maintenance_end(f, resource))
		remedy_do(f, DO_RESTART, r->id);
	if (!services_is_probe_accepted(f))
		services_put_entry_checks(f, name);
	else if (r != NULL && !pcmk_is_leaf(r))
		services_put_database_repair(f, r->id, NULL);
}

/* Whether the requests of a problem were lost in a HAProxy that cannot reach the backend's servers. Clients may have left it since. */
static bool services_put_cut_off_repair(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	for (size_t i = 0; i < f->cut_off_count; i++) {
		const struct entity *server = problem_entity(f->cut_off[i], 1);
		if (server == NULL || !same_text(server->proxy, p->about.proxy) ||
		    !same_text(f->cut_off[i]->haproxy, p->haproxy))
			continue;
		services_put_firewall_check(f, server->name, p->haproxy);
		remedy_put_config_fix(f, p->haproxy, NULL);
		return true;
	}
	return false;
}

/* Keeps the servers that have a fault of their own. */
static void services_drop_relaying(struct faulty_servers *faulty)
{
	size_t kept = 0;
	for (size_t i = 0; i < faulty->count; i++) {
		const struct faulty_server *server = &faulty->items[i];
		if (triage_fails_to_connect(server->proxy->row) ||
		    !triage_may_be_relayed(&server->reason))
			faulty->items[kept++] = *server;
	}
	faulty->count = kept;
}

void remedy_for_service(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	uint32_t service = path_service(f->path, p->about.proxy);
	if (service == PATH_NONE && p->id == PROBLEM_PROBE_FAILED)
		service = services_find_probed(f);
	if (service == PATH_NONE ||
	    (p->kind != PROBLEM_LOSS && p->kind != PROBLEM_LESS && p->about.kind != ENTITY_SERVER))
		return;
	const uint32_t backend = services_find_backend(f->path, service);
	if (backend == PATH_NONE) {
		services_put_direct_repairs(f, service);
		return;
	}
	const uint32_t resource = path_needed(f->path, backend, HOP_RESOURCE);
	if (path_is_down(f->path, resource))
		return;
	struct service_tally tally = services_tally(f, backend);
	if (services_put_all_back(f, &tally))
		return;
	const uint32_t at = path_hop(f->path, backend)->at;
	if (tally.faulty.count > 0 && remedy_put_role_repairs(f, &f->cluster->services[at]))
		return;
	if (tally.faulty.count == 0) {
		if (!services_put_cut_off_repair(f))
			services_put_general_repairs(f, service, &tally.working);
		return;
	}
	/* A temporary change, such as a drain, comes last, unless it is all that holter can do. */
	const bool has_temp_change =
		remedy_advises_change(f) && f->advice.items[0].goal != GOAL_SERVER_UP;
	const bool can_restart = services_can_restart(&tally.faulty.items[0]) &&
				 !evidence_points_to_peer(&tally.faulty.items[0].reason);
	if (has_temp_change && !can_restart)
		remedy_put(f, f->advice.items[0]);
	if (services_put_upstream_repair(f))
		services_drop_relaying(&tally.faulty);
	services_put_repairs(f, &tally.faulty);
	if (has_temp_change && can_restart)
		remedy_put(f, f->advice.items[0]);
	/* The other servers should have answered the probe, so there may be a second fault. */
	if (p->id == PROBLEM_PROBE_FAILED && tally.working.count > 0)
		services_put_general_repairs(f, service, &tally.working);
}

/* The first row of the server that the problem is about in this state, or NULL. */
static const struct cluster_proxy *
services_find_row(const struct remedy_finder *f, const struct entity *about, enum hap_state state)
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
	const struct entity *server = problem_entity(p, 1);
	if (server == NULL)
		return;
	const struct cluster_proxy *down = services_find_row(f, server, HAP_STATE_DOWN);
	const struct cluster_proxy *up = services_find_row(f, server, HAP_STATE_UP);
	if (down == NULL)
		return;
	const char *host = services_haproxy_host(c, down->instance);
	if (p->severity == SEVERITY_CRITICAL)
		remedy_put_vip_moves(f, map_get(&c->names, host), REMEDY_RISK_STOPS);
	if (triage_lacks_sockets(down->row)) {
		services_put_socket_repair(f, down->instance);
		return;
	}
	remedy_put_inspections(f);
	/* A check that gets a response has passed every firewall. */
	if (!text_is_choice("L6RSP|L7STS", down->row->texts[HAP_CHECK_STATUS]) &&
	    (up == NULL || same_or_none(up->row->texts[HAP_ADDR], down->row->texts[HAP_ADDR])))
		services_put_firewall_check(f, server->name, down->instance);
	remedy_put_config_fix(
		f, down->instance,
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
	if (proxy == NULL)
		return;
	const struct reason reason = triage_server(f->cluster, proxy, f->now_ms, f->arena);
	if (reason.kind == REASON_KEPT_STOPPED) {
		remedy_put_interference(f, reason.name, reason.node);
	} else if (!remedy_put_reason_fix(f, &reason)) {
		remedy_put_inspections(f);
		remedy_put_log(f, &reason);
	}
	if (reason.kind == REASON_UNREACHABLE)
		services_put_node_checks(f, p->about.node, REASON_BAD_LINK);
	else if (services_is_late(f->cluster, proxy))
		services_put_node_checks(f, p->about.node, REASON_STALLED);
}

void remedy_for_node_servers(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct problem *p = f->problem;
	const struct cluster_node *node = cluster_node_find(c, p->about.name);
	struct faulty_servers faulty = { .count = 0 };
	if (services_put_node_checks(f, p->about.name, reason_kind_of(p->reason)))
		return;
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[node->servers[i]];
		if (proxy->row->state == HAP_STATE_DOWN && same_text(proxy->instance, p->haproxy))
			services_add_faulty(f, &faulty, proxy, false);
	}
	if (faulty.count > 0 && faulty.items[0].reason.kind != REASON_FORBIDDEN &&
	    remedy_host_responds(c, p->about.name) == TRI_FALSE) {
		remedy_put_silent_host(f, p->about.name);
		return;
	}
	services_put_repairs(f, &faulty);
}
