/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the summary lines at the top of the details page of a node, service or server. */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/server_facts.h"
#include "diagnosis/wording/sentence.h"
#include "diagnosis/wording/unprobed.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/tri.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"
#include "views/details_page.h"

#define ADDRESSES_NAMED 4

bool details_answer_begin(struct details *d)
{
	if (!d->brief)
		page_gap(d->page);
	return !d->brief;
}

/* Asks for a dry run, and returns its result; NULL while there is none. */
static const struct dry_run_result *details_answer_request(struct details *d,
							   enum dry_run_kind kind, const char *name,
							   const char *node)
{
	static const struct dry_run_result of_history = {
		.is_ready = true,
		.is_ok = TRI_UNKNOWN,
		.reason = "only the current state can be simulated",
	};
	if (d->is_history)
		return &of_history;
	d->wanted = (struct dry_run_query){ .kind = kind };
	snprintf(d->wanted.name, sizeof(d->wanted.name), "%s", text_or(name, ""));
	snprintf(d->wanted.node, sizeof(d->wanted.node), "%s", text_or(node, ""));
	return dry_run_is_same(&d->wanted, d->answered) ? d->result : NULL;
}

static const char *details_answer_consent(struct details *d, const struct dry_run_result *result,
					  bool is_calm, const char *node)
{
	const char *yes = is_calm ? "Yes." : "Yes, but check the impact.";
	if (result->downtime != NULL)
		yes = arena_printf(d->arena, "Yes, with %s.", result->downtime);
	return result->first == NULL
		       ? yes
		       : arena_printf(d->arena, "%s Run :%s %s first.", yes, result->first, node);
}

void details_answer_dry_run(struct details *d, const char *label, enum dry_run_kind kind,
			    const char *name, const char *node)
{
	const struct dry_run_result *result = details_answer_request(d, kind, name, node);
	if (result == NULL) {
		details_row(d, label, ROLE_DIM, "Checking…");
		return;
	}
	struct dry_run_result below = *result;
	if (result->downtime != NULL)
		below.impact = result->besides == NULL
				       ? NULL
				       : arena_printf(d->arena, "Also, %s", result->besides);
	const struct names sentences = dry_run_describe(&below, d->arena);
	const bool is_calm = result->severity == SEVERITY_OK && result->caveat == NULL;
	const char *verdict;
	size_t at = 0;
	if (result->is_ok == TRI_UNKNOWN)
		verdict = arena_printf(d->arena, "Unknown: %s.", result->reason);
	else if (result->is_ok == TRI_FALSE)
		verdict = arena_printf(d->arena, "%s: %s.",
				       kind == DRY_RUN_STOP ? "No" : "It cannot move",
				       result->reason);
	else if (kind != DRY_RUN_STOP)
		verdict = sentences.items[at++];
	else
		verdict = details_answer_consent(d, result, is_calm, name);
	details_rowf(d, label,
		     result->is_outdated                    ? ROLE_DIM
		     : result->is_ok == TRI_UNKNOWN         ? ROLE_TEXT
		     : result->is_ok == TRI_TRUE && is_calm ? ROLE_STRONG
							    : ROLE_WARNING,
		     "%s%s", verdict, result->is_outdated ? " (outdated; rechecking…)" : "");
	if (result->is_ok == TRI_FALSE && kind != DRY_RUN_STOP)
		return;
	for (; at < sentences.count; at++)
		details_row(d, "", result->is_outdated ? ROLE_DIM : ROLE_TEXT, sentences.items[at]);
}

/* Where clients connect. */
struct endpoints {
	struct details *d;
	struct vec vips; /* const char *: those in front of the service */
	struct vec texts; /* const char * */
};

static void details_answer_add_once(struct vec *list, const char *text)
{
	if (!text_is_among(list->items, list->count, text))
		VEC_PUSH(list, const char *, text);
}

static const char *details_answer_endpoint(const char *address, int64_t port, struct arena *arena)
{
	const bool is_ipv6 = strchr(address, ':') != NULL;
	return arena_printf(arena, "%s%s%s:%" PRId64, is_ipv6 ? "[" : "", address,
			    is_ipv6 ? "]" : "", port);
}

static void details_answer_add_bind(struct endpoints *all, const char *address, int64_t port)
{
	struct arena *arena = all->d->arena;
	if (!text_is_choice("*|0.0.0.0|::", address)) {
		details_answer_add_once(&all->texts, details_answer_endpoint(address, port, arena));
		return;
	}
	if (all->vips.count == 0)
		details_answer_add_once(
			&all->texts,
			arena_printf(arena, "port %" PRId64 " on any address of HAProxy", port));
	VEC_FOREACH (const char *, vip, &all->vips) {
		char key[ADDRESS_KEY_SIZE];
		details_answer_add_once(
			&all->texts,
			address_key(*vip, key)
				? details_answer_endpoint(*vip, port, arena)
				: arena_printf(arena, "port %" PRId64 " of %s", port, *vip));
	}
}

/* By haproxy.cfg, or else by the statistics of the frontend in this row and of its listeners. */
static void details_answer_add_binds(struct endpoints *all, size_t frontend)
{
	const struct cluster *cluster = all->d->cluster;
	const struct cluster_proxy *proxy = &cluster->proxies[frontend];
	const struct network_proxy *conf =
		network_find_proxy(cluster, proxy->instance, proxy->row->proxy);
	if (conf != NULL && conf->bind_count > 0 && proxy->row->type == HAP_FRONTEND) {
		for (size_t i = 0; i < conf->bind_count; i++)
			details_answer_add_bind(all, conf->binds[i].address, conf->binds[i].port);
		return;
	}
	size_t row = frontend;
	do {
		char host[NAMES_MAX];
		const char *address = cluster->proxies[row].row->texts[HAP_ADDR];
		if (names_address_port(address) >= 0 && address_host(address, host, sizeof(host)))
			details_answer_add_bind(all, host, names_address_port(address));
	} while (proxy->row->type == HAP_FRONTEND && ++row < cluster->proxy_count &&
		 cluster->proxies[row].row->type == HAP_LISTENER);
}

static void details_answer_find_vips(struct endpoints *all, const struct path *path,
				     uint32_t service)
{
	PATH_FOREACH_LINK (link, path, service) {
		const uint32_t vip = paths_entrance(path, link->to);
		if (vip != PATH_NONE && path_hop(path, vip)->kind == HOP_VIP)
			details_answer_add_once(&all->vips, path_hop(path, vip)->name);
	}
}

/* Adds the row, and frees `all`. */
static void details_answer_add_address(struct endpoints *all)
{
	const struct vec *known = all->texts.count > 0 ? &all->texts : &all->vips;
	const char *list = statement_list_names(&(struct names){ known->items, known->count },
						ADDRESSES_NAMED, all->d->arena);
	if (known->count == 0)
		details_row(all->d, "address", ROLE_TEXT,
			    "Unknown: holter has seen no bind line or VIP for it.");
	else
		details_rowf(all->d, "address", ROLE_STRONG, "Clients connect to %s%s.", list,
			     known == &all->vips ? "; the port is unknown" : "");
	vec_done(&all->texts);
	vec_done(&all->vips);
}

/* Why a server takes no clients, to follow "is" or "are"; NULL if it takes them. */
static const char *details_answer_symptom(struct details *d, const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	const char *check = text_or(row->texts[HAP_CHECK_STATUS], "");
	if (hap_gets_clients(row))
		return NULL;
	if (row->state != HAP_STATE_DOWN)
		return row->state == HAP_STATE_MAINT   ? "in maintenance"
		       : row->state == HAP_STATE_DRAIN ? "draining"
						       : "out of rotation";
	if (server_facts_is_refused(row))
		return "refusing connections";
	if (text_is_choice("L4CON|L4TOUT", check))
		return "not accepting connections";
	if (text_is_choice("L6TOUT|L7TOUT", check))
		return "not responding to health checks";
	if (same_text(check, "L7STS") && row->numbers[HAP_CHECK_CODE] > 0)
		return arena_printf(d->arena, "failing health checks with status %" PRId64,
				    row->numbers[HAP_CHECK_CODE]);
	return text_is_choice("L6RSP|L7RSP|L7STS|PROCERR", check) ? "failing health checks"
								  : "down";
}

/* "all 3 servers are refusing connections", or "2 servers are down and 1 is draining". */
static const char *details_answer_symptoms(struct details *d, const struct cluster_service *backend)
{
	const size_t total = backend->servers_total;
	const char **symptoms = arena_array(d->arena, total, sizeof(*symptoms));
	const char **parts = arena_array(d->arena, total, sizeof(*parts));
	size_t *counts = arena_array(d->arena, total, sizeof(*counts));
	struct names list = { .items = parts };
	for (size_t i = 0; i < total; i++) {
		const char *symptom = text_or(
			details_answer_symptom(d, &d->cluster->proxies[backend->first_server + i]),
			"in rotation");
		size_t k = 0;
		while (k < list.count && !same_text(symptoms[k], symptom))
			k++;
		list.count += k == list.count;
		symptoms[k] = symptom;
		counts[k]++;
	}
	if (list.count == 0)
		return "it has no servers";
	if (list.count == 1)
		return total == 1   ? arena_printf(d->arena, "its only server is %s", symptoms[0])
		       : total == 2 ? arena_printf(d->arena, "both servers are %s", symptoms[0])
				    : arena_printf(d->arena, "all %zu servers are %s", total,
						   symptoms[0]);
	for (size_t k = 0; k < list.count; k++)
		parts[k] = arena_printf(d->arena, "%zu %s%s %s", counts[k],
					k > 0            ? ""
					: counts[k] == 1 ? "server "
							 : "servers ",
					counts[k] == 1 ? "is" : "are", symptoms[k]);
	return statement_list_names(&list, list.count, d->arena);
}

/* What was observed at the root of a service's state; NULL if no hop has a fault. */
static const char *details_answer_root_cause(struct details *d, uint32_t service)
{
	const struct path *path = d->wc->problems->path;
	const uint32_t root = path_root_cause(path, service);
	if (path_hop(path, service)->state == HOP_OK || root == service ||
	    path_hop(path, root)->fault == FAULT_NONE)
		return NULL;
	const struct hop *hop = path_hop(path, root);
	const struct cluster_service *backend = service_status_backend(path, service);
	struct statement statement = path_statement(path, root);
	const bool is_down_server = hop->kind == HOP_SERVER && hop->fault == FAULT_DOWN;
	if (is_down_server && backend != NULL && path_hop(path, service)->state == HOP_DOWN &&
	    same_text(d->cluster->proxies[hop->at].row->proxy, backend->backend))
		return details_answer_symptoms(d, backend);
	if (is_down_server)
		statement.state = text_or(details_answer_symptom(d, &d->cluster->proxies[hop->at]),
					  statement.state);
	if (hop->kind != HOP_BACKEND || backend == NULL || !same_text(hop->name, backend->backend))
		return sentence_whole(&statement, d->arena);
	/* The state of its own backend would only repeat that of the service. */
	const char *symptoms = details_answer_symptoms(d, backend);
	switch (hop->fault) {
	case FAULT_DOWN:
	case FAULT_OUT_OF_ROTATION: return symptoms;
	case FAULT_ERRORS:
		return arena_printf(d->arena, "requests end in errors while %s", symptoms);
	case FAULT_SOME_ERRORS:
		return arena_printf(d->arena, "some requests end in errors while %s", symptoms);
	default: return sentence_whole(&statement, d->arena);
	}
}

static void details_answer_add_status(struct details *d, uint32_t service)
{
	const struct path *path = d->wc->problems->path;
	const struct hop *hop = path_hop(path, service);
	const struct service_status status = service_status_of(d->wc, service);
	const struct cluster_service *backend = service_status_backend(path, service);
	const char *cause = details_answer_root_cause(d, service);
	const char *servers =
		backend == NULL ? ""
				: arena_printf(d->arena, ", with %zu of %zu servers up",
					       service_up(d->wc, backend), backend->servers_total);
	const char *state = hop->state == HOP_DOWN && status.mark != MARK_CRITICAL ? "probably down"
			    : status.health == HEALTH_DOWN || hop->state == HOP_DOWN ? "down"
										     : "degraded";
	const char *because = hop->probable ? ", probably because" : ":";
	const bool is_in_backend =
		path_hop(path, path_root_cause(path, service))->kind == HOP_BACKEND;
	if (service_status_is_unknown(path, service))
		details_rowf(d, "status", ROLE_TEXT, "Unknown: %s.",
			     text_or(cause, "holter cannot see its whole path"));
	else if (cause != NULL && hop->state >= HOP_DEGRADED)
		details_rowf(d, "status", ROLE_WARNING, "%s is %s%s%s %s.", hop->name, state,
			     hop->state == HOP_DOWN || is_in_backend ? "" : servers, because,
			     cause);
	else if (hop->state >= HOP_DEGRADED)
		details_rowf(d, "status", ROLE_WARNING, "%s is %s%s; the cause is unknown.",
			     hop->name, state, servers);
	else if (status.health != HEALTH_OK)
		details_rowf(d, "status", ROLE_WARNING, "%s is %s.", hop->name,
			     live_incident_health_word(status.health));
	else if (cause != NULL)
		details_rowf(d, "status", ROLE_TEXT, "%s is probably up%s, but %s.", hop->name,
			     servers, cause);
	else
		details_rowf(d, "status", ROLE_TEXT, "%s is %s%s.", hop->name,
			     status.mark == MARK_UNKNOWN ? "probably up" : "up", servers);
	if (status.health == HEALTH_OK && backend != NULL &&
	    unprobed_is_service(d->cluster, backend))
		details_row(d, "", ROLE_DIM,
			    "HAProxy sees only its connections, and no probe tests its responses.");
}

void details_answer_service(struct details *d, const char *name)
{
	const struct path *path = world_path(d->wc);
	const uint32_t service = path_service(path, name);
	struct endpoints all = { .d = d };
	if (!details_answer_begin(d))
		return;
	d->service = name;
	if (service != PATH_NONE) {
		details_answer_find_vips(&all, path, service);
		PATH_FOREACH_LINK (link, path, service) {
			const struct hop *hop = path_hop(path, link->to);
			const uint32_t frontend =
				hop->kind == HOP_ROUTE ? path_needed(path, link->to, HOP_FRONTEND)
						       : PATH_NONE;
			if (frontend != PATH_NONE)
				details_answer_add_binds(&all, path_hop(path, frontend)->at);
		}
	}
	const struct network_endpoint *bind =
		all.texts.count > 0 ? NULL : network_find_bind(network_of(d->cluster), name);
	if (bind != NULL)
		details_answer_add_bind(&all, bind->address, bind->port);
	details_answer_add_address(&all);
	if (service != PATH_NONE)
		details_answer_add_status(d, service);
	else if (path != NULL)
		details_row(d, "status", ROLE_TEXT,
			    "No known route leads clients to this backend.");
}

/* The service in the worst state behind a frontend, or PATH_NONE. */
static uint32_t details_answer_find_served(const struct path *path, const char *frontend)
{
	uint32_t worst = path_service(path, frontend);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const uint32_t hop =
			path_needed(path, service_status_route(path, *service), HOP_FRONTEND);
		if (hop != PATH_NONE && same_text(path_hop(path, hop)->name, frontend) &&
		    (worst == PATH_NONE ||
		     path_hop(path, *service)->state > path_hop(path, worst)->state))
			worst = *service;
	}
	return worst;
}

static void details_answer_frontend(struct details *d, size_t index)
{
	const struct cluster_proxy *proxy = &d->cluster->proxies[index];
	const struct path *path = world_path(d->wc);
	const uint32_t service =
		path == NULL ? PATH_NONE : details_answer_find_served(path, proxy->row->proxy);
	struct endpoints all = { .d = d };
	if (service != PATH_NONE)
		details_answer_find_vips(&all, path, service);
	details_answer_add_binds(&all, index);
	details_answer_add_address(&all);
	if (proxy->is_stale)
		details_rowf(d, "status", ROLE_TEXT, "Unknown: HAProxy %s is not responding.",
			     proxy->instance);
	else if (proxy->row->state == HAP_STATE_PAUSED || proxy->row->state == HAP_STATE_STOPPED)
		details_row(d, "status", ROLE_WARNING, "It is not accepting connections.");
	else if (haproxy_is_at_limit(proxy->row))
		details_row(d, "status", ROLE_WARNING, "It is at its connection limit.");
	else if (service != PATH_NONE)
		details_answer_add_status(d, service);
	else
		details_row(d, "status", ROLE_TEXT,
			    "It is accepting connections, but has no known backend.");
}

/* Why HAProxy sends a server no new clients; NULL if it does. */
static const char *details_answer_exclusion(struct details *d, const struct cluster_proxy *server)
{
	char text[SCRATCH_SIZE];
	const struct hap_row *row = server->row;
	if (hap_gets_clients(row))
		return server->spare ? "it is a backup, and other servers are up" : NULL;
	if (server->standby == STANDBY_RESOURCE)
		return "Pacemaker runs or has promoted its resource on another node";
	if (server->standby == STANDBY_ROLE)
		return "it does not have the role that this backend checks for";
	static const char *const states[HAP_STATE_COUNT] = {
		[HAP_STATE_MAINT] = "it is in maintenance",
		[HAP_STATE_DRAIN] = "it is draining",
		[HAP_STATE_NOLB] = "its health check has disabled it",
		[HAP_STATE_DOWN] = "it is down",
	};
	const char *state = text_or(states[row->state], "its weight is 0");
	server_reason(row, server->state, text);
	if (text[0] == '\0' && row->state == HAP_STATE_DOWN)
		proxy_check_words(row, text, sizeof(text));
	return text[0] == '\0' ? state : arena_printf(d->arena, "%s (%s)", state, text);
}

/* Returns whether the server is in rotation. */
static bool details_answer_add_rotation(struct details *d, size_t index)
{
	static const char label[] = "gets traffic?";
	const struct cluster_proxy *server = &d->cluster->proxies[index];
	const struct cluster_service *backend = details_service_of(d, index);
	const char *exclusion = details_answer_exclusion(d, server);
	size_t others = 0;
	if (server->is_stale || server->row->state == HAP_STATE_UNKNOWN) {
		details_rowf(d, label, ROLE_TEXT,
			     "Unknown: HAProxy %s has no current state for it.", server->instance);
		return false;
	}
	if (exclusion != NULL) {
		details_rowf(d, label, ROLE_STRONG, "No: %s.", exclusion);
		return false;
	}
	for (size_t i = 0; backend != NULL && i < backend->servers_total; i++) {
		const struct cluster_proxy *other = &d->cluster->proxies[backend->first_server + i];
		others += other != server && hap_gets_clients(other->row) && !other->spare;
	}
	const struct path *path = world_path(d->wc);
	const uint32_t service = path_service(path, server->row->proxy);
	const bool is_down = path_is_down(path, service);
	const char *doubt = words_server_is_outdated(d->wc, server) ? ", but its node is gone"
			    : path_is_failing(path, index) ? ", but its requests are failing"
			    : path_has_fault(path, path_server(path, index), FAULT_SOME_ERRORS)
				    ? ", but it is losing requests"
			    : server->failing ? ", but its health checks are failing"
			    : is_down         ? ", but its service is down"
					      : "";
	details_rowf(d, label, doubt[0] == '\0' ? ROLE_STRONG : ROLE_WARNING,
		     "%s %s in rotation%s.", doubt[0] == '\0' ? "Yes, as" : "It is",
		     others == 0 ? "the only server"
				 : arena_printf(d->arena, "one of %zu servers", others + 1),
		     doubt);
	return true;
}

static void details_answer_server(struct details *d, size_t index)
{
	const struct cluster_proxy *server = &d->cluster->proxies[index];
	const struct hap_row *row = server->row;
	if (text_is_empty(row->texts[HAP_ADDR]))
		details_row(d, "address", ROLE_TEXT, "Unknown: HAProxy does not report it.");
	else
		details_rowf(d, "address", ROLE_TEXT, "HAProxy connects to %s.",
			     row->texts[HAP_ADDR]);
	if (details_answer_add_rotation(d, index))
		details_answer_dry_run(d, "if drained", DRY_RUN_DRAIN,
				       arena_printf(d->arena, "%s/%s", row->proxy, row->name),
				       NULL);
}

void details_answer_proxy(struct details *d, size_t index)
{
	const struct hap_row *row = d->cluster->proxies[index].row;
	if (row->type == HAP_BACKEND)
		details_answer_service(d, row->proxy);
	else if (!details_answer_begin(d))
		return;
	else if (row->type == HAP_SERVER)
		details_answer_server(d, index);
	else
		details_answer_frontend(d, index);
}
