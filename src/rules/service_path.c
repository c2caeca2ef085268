/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/service_path.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "network/network.h"
#include "path/build.h"
#include "path/needs.h"
#include "rules/proxy_views.h"
#include "rules/resource_facts.h"
#include "wording/sentence.h"

void service_path_prepare(struct rule_context *j)
{
	if (j->path_builder == NULL)
		j->path_builder = path_build_begin(j->cluster);
	path_build_step(j->path_builder, &j->slices);
	if (j->slices.at != 0)
		return;
	j->path = path_build_end(j->path_builder);
	j->path_builder = NULL;
	path_solve(j->path);
}

size_t service_path_find(const struct rule_context *j, enum problem_code code, const char *name)
{
	for (size_t i = 0; i < j->count; i++) {
		if (j->items[i].id == code && same_text(j->items[i].about.name, name))
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

bool service_path_is_served(const struct rule_context *j, const char *name)
{
	const uint32_t service = path_service(j->path, name);
	if (path_needed(j->path, service, HOP_ROUTE) == PATH_NONE)
		return false;
	PATH_FOREACH_LINK (link, j->path, service) {
		const struct hop *route = path_hop(j->path, link->to);
		if (route->kind == HOP_ROUTE &&
		    (link->inferred || route->state == HOP_DOWN || route->state == HOP_UNKNOWN ||
		     path_needed(j->path, link->to, HOP_VIP) == PATH_NONE))
			return false;
	}
	return true;
}

/* The problem of a resource or of one that contains it, in one of the maps of the context. */
static size_t service_path_find_around(const struct rule_context *j, const struct map *problems,
				       size_t resource)
{
	const struct pcmk_resource *all = j->pacemaker->resources;
	size_t problem = PROBLEM_NO_CAUSE;
	for (int32_t i = (int32_t)resource; i >= 0 && problem == PROBLEM_NO_CAUSE;
	     i = all[i].parent)
		problem = rules_find(problems, all[i].id);
	return problem;
}

static size_t service_path_resource_problem(const struct rule_context *j, const struct hop *hop)
{
	if (hop->fault == FAULT_DISABLED)
		return j->stop_all != PROBLEM_NO_CAUSE
			       ? j->stop_all
			       : service_path_find_around(j, &j->disabled, hop->at);
	if (hop->fault == FAULT_READ_ONLY)
		return PROBLEM_NO_CAUSE;
	if (hop->fault == FAULT_UNWRITABLE)
		return rules_find(&j->unwritable, hop->name);
	if (hop->fault != FAULT_NOT_PROMOTED)
		return service_path_find_around(j, &j->resource_problems, hop->at);
	const size_t problem = rules_find(&j->not_promoted, hop->name);
	if (problem != PROBLEM_NO_CAUSE)
		return problem;
	/* A clone that is being stopped is demoted first. */
	const size_t disabled = rules_find(&j->disabled, hop->name);
	return disabled != PROBLEM_NO_CAUSE ? disabled : rules_find(&j->unpromoted, hop->name);
}

static size_t service_path_vip_problem(const struct rule_context *j, const struct hop *hop)
{
	const enum problem_code code =
		hop->fault == FAULT_SHARED ? PROBLEM_VIP_SHARED : PROBLEM_VIP_UNHELD;
	for (size_t i = 0; i < j->count; i++) {
		if (j->items[i].id == code && same_text(j->items[i].subject, hop->name))
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

size_t service_path_problem_of(const struct rule_context *j, uint32_t index)
{
	const struct hop *hop = path_hop(j->path, index);
	if (hop->fault == FAULT_NONE)
		return PROBLEM_NO_CAUSE;
	if (j->hop_problems != NULL && j->hop_problems[index] != 0)
		return j->hop_problems[index] - 1;
	switch (hop->kind) {
	case HOP_VIP: return service_path_vip_problem(j, hop);
	case HOP_HAPROXY: return service_path_find(j, PROBLEM_HAPROXY_DOWN, hop->name);
	case HOP_PROBE:
		return service_path_find(j, PROBLEM_PROBE_FAILED,
					 network_of(j->cluster)->probes[hop->at].service);
	case HOP_FRONTEND: return service_path_find(j, PROBLEM_FRONTEND_CLOSED, hop->name);
	case HOP_BACKEND:
		return hop->fault == FAULT_DOWN ? rules_find(&j->backend_problems, hop->name)
						: PROBLEM_NO_CAUSE;
	case HOP_RESOURCE: return service_path_resource_problem(j, hop);
	case HOP_NODE:
		return hop->fault == FAULT_STANDBY ? j->node_standby[hop->at]
						   : j->node_lost[hop->at];
	default: return PROBLEM_NO_CAUSE;
	}
}

/* Marks the server of a problem in each HAProxy that clients use. */
static bool service_path_mark_server(struct path *path, uint32_t service, const char *name,
				     enum hop_fault fault)
{
	bool found = false;
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t backend = path_needed(path, route->to, HOP_BACKEND);
		if (backend == PATH_NONE)
			continue;
		PATH_FOREACH_LINK (link, path, backend) {
			struct hop *server = path_hop(path, link->to);
			if (server->kind != HOP_SERVER || server->fault != FAULT_NONE ||
			    !hap_is_called(path->cluster->proxies[server->at].row, name))
				continue;
			server->fault = fault;
			found = true;
		}
	}
	return found;
}

/* A service that loses this share of its requests is down. */
#define DOWN_PERCENT 90

/* Returns whether the path has changed. */
static bool service_path_mark_errors(struct rule_context *j, const struct problem *p)
{
	const bool fails_all =
		p->id == PROBLEM_SERVER_FAILS_REQUESTS && p->about.kind != THING_SERVER;
	const bool is_outlier = p->id == PROBLEM_SERVER_OUTLIER || p->id == PROBLEM_KEYS_DIFFER;
	if (p->severity < SEVERITY_WARNING ||
	    !(service_path_loses_requests(p) || fails_all || is_outlier))
		return false;
	const uint32_t service = path_service(j->path, p->about.proxy);
	if (service == PATH_NONE)
		return false;
	if (p->about.kind == THING_SERVER)
		return service_path_mark_server(j->path, service, p->about.name,
						is_outlier ? FAULT_SOME_ERRORS : FAULT_ERRORS);
	struct hop *hop = path_hop(j->path, service);
	if (fails_all || (p->said.all > 0 && p->said.some * 100 >= p->said.all * DOWN_PERCENT))
		hop->fault = FAULT_ERRORS;
	else if (hop->fault == FAULT_NONE)
		hop->fault = FAULT_SOME_ERRORS;
	return true;
}

/* Returns whether the path has changed. */
static bool service_path_mark_replicas(struct rule_context *j)
{
	bool changed = false;
	for (uint32_t i = 0; j->down.count > 0 && i < j->path->hops.count; i++) {
		struct hop *hop = path_hop(j->path, i);
		if (hop->kind != HOP_SERVER || hop->fault != FAULT_DOWN ||
		    !rules_down_by_design(j, rules_service(j, hop->at), hop->at))
			continue;
		hop->fault = FAULT_OTHER_ROLE;
		changed = true;
	}
	return changed;
}

/* Whether the servers of a backend accept connections, and fail their checks with an error of the application. */
static bool service_path_rejects_checks(const struct path *path, uint32_t backend)
{
	const struct hop *hop = path_hop(path, backend);
	if (hop->fault != FAULT_DOWN)
		return false;
	const struct cluster_service *s = &path->cluster->services[hop->at];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = path->cluster->proxies[i].row;
		if (row->state == HAP_STATE_DOWN &&
		    text_is_choice("L7STS|L7TOUT", row->texts[HAP_CHECK_STATUS]))
			return true;
	}
	return false;
}

/* Whether a service fails as one does that lacks its database: clients reach it, it runs, and it returns errors. */
static bool service_path_fails_inside(const struct path *path, uint32_t service)
{
	const struct hop *root = path_hop(path, path_root_cause(path, service));
	const uint32_t backend = path_find_on_chain(path, service, HOP_BACKEND);
	if (path_hop(path, service)->state < HOP_DEGRADED ||
	    path_failed_need(path, service) != PATH_NONE)
		return false;
	if (root->fault == FAULT_ERRORS || root->fault == FAULT_SOME_ERRORS)
		return true;
	return backend != PATH_NONE && (root->kind == HOP_BACKEND || root->kind == HOP_SERVER) &&
	       service_path_rejects_checks(path, backend);
}

/* When the problems of each service began, by its hop; 0 if that is not known. */
static int64_t *service_path_find_onsets(struct rule_context *j)
{
	int64_t *onsets = arena_array(j->scratch, j->path->hops.count, sizeof(*onsets));
	for (size_t i = 0; i < j->count; i++) {
		const struct problem *p = &j->items[i];
		const uint32_t service = path_service(j->path, p->about.proxy);
		if (service == PATH_NONE || p->kind != PROBLEM_LOSS || p->over)
			continue;
		const int64_t ms =
			p->since_ms > 0 ? p->since_ms : rules_since_ms(j, p->id, p->subject);
		if (ms > 0 && (onsets[service] == 0 || ms < onsets[service]))
			onsets[service] = ms;
	}
	return onsets;
}

/* Clients of a database notice its failure before the health checks do, by up to this much. */
#define CHECK_LAG_MS 30000

/* Links the services that return errors to a database that is down. Returns whether the path has changed. */
static bool service_path_blame_database(struct rule_context *j)
{
	struct path *path = j->path;
	uint32_t database = PATH_NONE;
	bool changed = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (database == PATH_NONE && path_hop(path, *service)->state == HOP_DOWN &&
		    path_is_database(path, *service))
			database = *service;
	}
	if (database == PATH_NONE)
		return false;
	const int64_t *onsets = service_path_find_onsets(j);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (service_path_fails_inside(path, *service) &&
		    !path_is_database(path, *service) &&
		    (onsets[*service] == 0 ||
		     onsets[*service] + CHECK_LAG_MS >= onsets[database])) {
			path_need_probably(path, *service, LINK_CAUSE, database);
			changed = true;
		}
	}
	return changed;
}

/* A cause is at least as severe as its effect. */
static void service_path_raise(struct rule_context *j, size_t problem, enum severity severity)
{
	for (; problem != PROBLEM_NO_CAUSE; problem = j->items[problem].cause)
		j->items[problem].severity = severity_worse(j->items[problem].severity, severity);
}

void service_path_set_cause(struct rule_context *j, size_t effect, size_t cause)
{
	if (effect == cause || cause == PROBLEM_NO_CAUSE ||
	    j->items[effect].cause != PROBLEM_NO_CAUSE)
		return;
	service_path_raise(j, cause, j->items[effect].severity);
	rules_set_cause(j, &j->items[effect], cause);
}

/* Makes each problem on the chain from a service to its root cause an effect of the next one. Returns the last one, or
 * PROBLEM_NO_CAUSE. */
static size_t service_path_chain_problems(struct rule_context *j, uint32_t service)
{
	size_t last = PROBLEM_NO_CAUSE;
	for (uint32_t hop = service; hop != PATH_NONE; hop = path_hop(j->path, hop)->via) {
		const size_t problem = service_path_problem_of(j, hop);
		if (problem == PROBLEM_NO_CAUSE)
			continue;
		if (last != PROBLEM_NO_CAUSE)
			service_path_set_cause(j, last, problem);
		last = problem;
	}
	return last;
}

/* Whether an operator has turned off the whole of a service without HAProxy: its group, or a VIP with nothing running behind it. */
static bool service_path_is_off(const struct rule_context *j, uint32_t service)
{
	const size_t whole = cluster_resource_first(j->cluster, path_hop(j->path, service)->name);
	if (whole == CLUSTER_NONE || j->pacemaker == NULL)
		return false;
	const struct pcmk_resource *r = &j->pacemaker->resources[whole];
	/* The status has the target-role of a group on its members. */
	for (size_t i = whole; i < pcmk_subtree_end(j->pacemaker, whole); i++) {
		if (pcmk_is_leaf(&j->pacemaker->resources[i]) &&
		    !pcmk_is_kept_stopped(j->pacemaker, i))
			return false;
	}
	PATH_FOREACH_LINK (link, j->path, service) {
		const struct hop *behind = path_hop(j->path, link->to);
		if (pcmk_is_leaf(r) && behind->kind == HOP_RESOURCE && behind->state == HOP_OK &&
		    j->pacemaker->resources[behind->at].promotable == TRI_TRUE)
			return false;
	}
	return true;
}

/* Whether a service is down although clients are still sent to it. Unless an operator has stopped a resource, its own problem has the
 * right severity: it may be moving, or run at another site. */
static bool service_path_is_outage(const struct rule_context *j, uint32_t service, size_t problem)
{
	const struct hop *hop = path_hop(j->path, service);
	const struct hop *root = path_hop(j->path, path_root_cause(j->path, service));
	if (hop->state != HOP_DOWN || hop->probable)
		return false;
	if (root->kind != HOP_RESOURCE)
		return hop->at != PATH_NONE;
	/* What depends on a disabled resource stops first, so the break can be in front of it. */
	if (hop->at != PATH_NONE &&
	    rules_has_code(j, rules_root(j, problem), PROBLEM_TARGET_ROLE_STOPPED))
		return true;
	if (root->fault != FAULT_DISABLED &&
	    !rules_has_code(j, rules_root(j, problem), PROBLEM_TARGET_ROLE_UNPROMOTED))
		return false;
	return hop->at != PATH_NONE || !service_path_is_off(j, service);
}

/* Arranges the problems on the path of a service. Returns the one that explains its lost requests, or PROBLEM_NO_CAUSE. */
static size_t service_path_arrange(struct rule_context *j, uint32_t service)
{
	if (path_hop(j->path, service)->state != HOP_DOWN &&
	    path_failed_need(j->path, service) == PATH_NONE)
		return PROBLEM_NO_CAUSE;
	const size_t root = service_path_chain_problems(j, service);
	if (service_path_is_outage(j, service, root))
		service_path_raise(j, root, SEVERITY_CRITICAL);
	PATH_FOREACH_LINK (link, j->path, service) {
		const size_t probe = path_hop(j->path, link->to)->kind == HOP_PROBE
					     ? service_path_problem_of(j, link->to)
					     : PROBLEM_NO_CAUSE;
		if (probe != PROBLEM_NO_CAUSE)
			service_path_set_cause(j, probe, root);
	}
	return path_hop(j->path, service)->at == PATH_NONE ? PROBLEM_NO_CAUSE : root;
}

/* Whether a problem says what happens to the requests to a service: they fail or wait there, or in a HAProxy on the way. */
static bool service_path_hits_requests(const struct rule_context *j, const struct problem *p,
				       uint32_t service)
{
	if (!p->of_clients || p->over || p->severity < SEVERITY_WARNING)
		return false;
	if (p->about.proxy != NULL)
		return path_service(j->path, p->about.proxy) == service;
	PATH_FOREACH_LINK (route, j->path, service) {
		const uint32_t haproxy = path_needed(j->path, route->to, HOP_HAPROXY);
		if (haproxy != PATH_NONE && same_text(path_hop(j->path, haproxy)->name, p->haproxy))
			return true;
	}
	return false;
}

/* A probe only says that a service fails. If no hop is broken, HAProxy's counters may say why. */
static void service_path_explain_probe(struct rule_context *j, uint32_t service)
{
	const uint32_t root = path_root_cause(j->path, service);
	const size_t probe = path_hop(j->path, root)->kind == HOP_PROBE
				     ? service_path_problem_of(j, root)
				     : PROBLEM_NO_CAUSE;
	for (size_t i = 0; probe != PROBLEM_NO_CAUSE && i < j->count; i++) {
		if (service_path_hits_requests(j, &j->items[i], service))
			service_path_set_cause(j, probe, i);
	}
}

/* The services that fail because they need another one, for the problem that explains them. */
struct dependents {
	const char **names;
	size_t count;
	size_t cap;
	bool probable;
};

/* As many as a line has room for. */
#define DEPENDENTS_NAMED 3

static void service_path_name_dependents(struct rule_context *j, struct problem *p,
					 const struct dependents *dependents)
{
	const struct names names = { dependents->names, dependents->count };
	for (size_t i = 0; i < names.count; i++)
		rules_concern(j, p, THING_BACKEND, names.items[i]);
	p->service = names.items[0];
	p->said.then = rules_words(j, sentence_names_words(&names, DEPENDENTS_NAMED, j->scratch),
				   names.count == 1 ? " is" : " are",
				   dependents->probable ? " probably" : "", " failing as a result");
}

static void service_path_arrange_all(struct rule_context *j)
{
	const struct path *path = j->path;
	struct map roots = { 0 }; /* by service */
	struct dependents *dependents = NULL; /* per problem */
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		service_path_explain_probe(j, *service);
		const size_t root = service_path_arrange(j, *service);
		if (root == PROBLEM_NO_CAUSE)
			continue;
		map_add(&roots, hop->name, root);
		struct problem *cause = &j->items[rules_root(j, root)];
		/* A drawing would make a guessed route look certain. */
		if (cause->service == NULL && !hop->probable)
			cause->service = hop->name;
		if (path_failed_need(path, *service) == PATH_NONE)
			continue;
		if (dependents == NULL)
			dependents = arena_array(j->scratch, j->count, sizeof(*dependents));
		struct dependents *of = &dependents[rules_root(j, root)];
		of->names = arena_grow(j->scratch, of->names, of->count, &of->cap, sizeof(char *));
		of->names[of->count++] = hop->name;
		of->probable = of->probable || hop->probable;
	}
	for (size_t i = 0; roots.used > 0 && i < j->count; i++) {
		struct problem *p = &j->items[i];
		if (p->kind == PROBLEM_LOSS &&
		    (p->of_clients || p->id == PROBLEM_BACKEND_DOWN ||
		     p->id == PROBLEM_TRAFFIC_STOPPED || p->id == PROBLEM_SERVER_FAILS_REQUESTS))
			rules_set_cause(j, p, rules_find(&roots, p->about.proxy));
		if (dependents != NULL && dependents[i].count > 0)
			service_path_name_dependents(j, p, &dependents[i]);
	}
	map_done(&roots);
}

void service_path_conclude(struct rule_context *j)
{
	bool changed = service_path_mark_replicas(j);
	for (size_t i = 0; i < j->count; i++)
		changed = service_path_mark_errors(j, &j->items[i]) || changed;
	if (changed)
		path_solve(j->path);
	if (service_path_blame_database(j))
		path_solve(j->path);
	if (j->pacemaker == NULL || j->pacemaker_now)
		service_path_arrange_all(j);
}
