/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/rules/service_path.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/wording/sentence.h"
#include "model/network/network.h"
#include "model/placement/place.h"

/* Only these resources can be down, so the path need not look at the others. */
static void service_path_watch_resources(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t n = 0; n < c->node_count; n++) {
		if (c->nodes[n].pcmk == NULL || c->nodes[n].pcmk->online == TRI_TRUE)
			continue;
		for (size_t k = 0; k < c->nodes[n].instances; k++)
			path_build_watch(ctx->path_builder,
					 c->placed[c->nodes[n].first_placed + k]);
	}
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		if (ctx->pacemaker->resources[ctx->resources.abnormal[k]].orphaned != TRI_TRUE)
			path_build_watch(ctx->path_builder, ctx->resources.abnormal[k]);
	}
	for (size_t k = 0; k < ctx->resources.unit_count; k++) {
		const size_t unit = ctx->resources.units[k];
		if (ctx->pacemaker->resources[unit].promotable == TRI_TRUE &&
		    placement_role(c, unit, NULL) == PCMK_ROLE_UNPROMOTED)
			path_build_watch(ctx->path_builder, unit);
	}
}

void service_path_prepare(struct rule_context *ctx)
{
	if (ctx->path_builder == NULL)
		ctx->path_builder = path_build_begin(ctx->cluster);
	path_build_step(ctx->path_builder, &ctx->slices);
	if (ctx->slices.at != 0)
		return;
	service_path_watch_resources(ctx);
	ctx->path = path_build_end(ctx->path_builder);
	ctx->path_builder = NULL;
	path_solve(ctx->path);
	ctx->impact.down_vips = path_impact_down_vips(ctx->path, ctx->arena);
}

size_t service_path_find(const struct rule_context *ctx, enum problem_code code, const char *name)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].id == code && same_text(ctx->items[i].about.name, name))
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

bool service_path_is_served(const struct rule_context *ctx, const char *name)
{
	const uint32_t service = path_service(ctx->path, name);
	if (path_needed(ctx->path, service, HOP_ROUTE) == PATH_NONE)
		return false;
	PATH_FOREACH_LINK (link, ctx->path, service) {
		const struct hop *route = path_hop(ctx->path, link->to);
		if (route->kind == HOP_ROUTE &&
		    (link->inferred || route->state == HOP_DOWN || route->state == HOP_UNKNOWN ||
		     path_needed(ctx->path, link->to, HOP_VIP) == PATH_NONE))
			return false;
	}
	return true;
}

/* Whether services without HAProxy use the primary of a clone, and all of them work. */
static bool service_path_does_primary_serve(const struct rule_context *ctx, size_t clone)
{
	bool is_used = false;
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		PATH_FOREACH_LINK (link, ctx->path, *service) {
			const struct hop *hop = path_hop(ctx->path, link->to);
			if (hop->kind != HOP_RESOURCE || hop->at != clone)
				continue;
			if (path_hop(ctx->path, *service)->state != HOP_OK)
				return false;
			is_used = true;
		}
	}
	return is_used;
}

/* The node that has the address of a VIP resource that is down, or NULL. */
static const char *service_path_find_stray_vip(const struct rule_context *ctx, size_t leaf)
{
	for (uint32_t i = 0; i < ctx->path->hops.count; i++) {
		if (path_is_stray(ctx->path, i) &&
		    path_hop(ctx->path, path_needed(ctx->path, i, HOP_RESOURCE))->at == leaf)
			return path_node_name(ctx->path, i);
	}
	return NULL;
}

void service_path_grade_resource(struct rule_context *ctx, struct problem *p, size_t leaf)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[leaf];
	const size_t unit = pcmk_unit(ctx->pacemaker, leaf);
	if (ctx->pacemaker->resources[unit].promotable == TRI_TRUE) {
		if (r->role == PCMK_ROLE_PROMOTED || r->blocked == TRI_TRUE ||
		    !service_path_does_primary_serve(ctx, unit))
			return;
	} else {
		const bool is_held =
			network_of(ctx->cluster)->vip_count > 0 && cib_is_address_agent(r->agent);
		const char *node = is_held ? service_path_find_stray_vip(ctx, leaf) : NULL;
		if (node == NULL)
			return;
		p->said.then = rules_words(ctx, "its address is still on ", node,
					   ", and would not fail over");
		p->kind = PROBLEM_RISK;
	}
	p->severity = SEVERITY_WARNING;
}

/* The problem of a resource or of one that contains it, in one of the maps of the context. */
static size_t service_path_find_around(const struct rule_context *ctx, const struct map *problems,
				       size_t resource)
{
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	size_t problem = PROBLEM_NO_CAUSE;
	for (int32_t i = (int32_t)resource; i >= 0 && problem == PROBLEM_NO_CAUSE;
	     i = all[i].parent)
		problem = rules_find(problems, all[i].id);
	return problem;
}

/* The problem of an operator's request that stops a resource, or a member before it in its group. */
static size_t service_path_find_disabled(const struct rule_context *ctx, size_t resource)
{
	const size_t first = resource_facts_first_member(ctx, resource);
	size_t problem = ctx->causes.stop_all;
	for (size_t i = resource + 1; problem == PROBLEM_NO_CAUSE && i-- > first;)
		problem = service_path_find_around(ctx, &ctx->causes.disabled, i);
	return problem;
}

static size_t service_path_resource_problem(const struct rule_context *ctx, const struct hop *hop)
{
	if (hop->fault == FAULT_DISABLED || hop->fault == FAULT_STOPPING) {
		const size_t request = service_path_find_disabled(ctx, hop->at);
		if (request != PROBLEM_NO_CAUSE || hop->fault == FAULT_DISABLED)
			return request;
	}
	if (hop->fault == FAULT_READ_ONLY)
		return PROBLEM_NO_CAUSE;
	if (hop->fault == FAULT_UNWRITABLE)
		return rules_find(&ctx->causes.unwritable, hop->name);
	if (hop->fault != FAULT_NOT_PROMOTED)
		return service_path_find_around(ctx, &ctx->causes.resource_problems, hop->at);
	const size_t problem = rules_find(&ctx->causes.not_promoted, hop->name);
	if (problem != PROBLEM_NO_CAUSE)
		return problem;
	/* A clone that is being stopped is demoted first. */
	const size_t disabled = rules_find(&ctx->causes.disabled, hop->name);
	return disabled != PROBLEM_NO_CAUSE ? disabled
					    : rules_find(&ctx->causes.unpromoted, hop->name);
}

static size_t service_path_vip_problem(const struct rule_context *ctx, const struct hop *hop)
{
	const enum problem_code code =
		hop->fault == FAULT_SHARED ? PROBLEM_VIP_SHARED : PROBLEM_VIP_UNHELD;
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].id == code && same_text(ctx->items[i].subject, hop->name))
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

size_t service_path_problem_of(const struct rule_context *ctx, uint32_t index)
{
	const struct hop *hop = path_hop(ctx->path, index);
	if (hop->fault == FAULT_NONE)
		return PROBLEM_NO_CAUSE;
	if (ctx->hop_problems != NULL && ctx->hop_problems[index] != 0)
		return ctx->hop_problems[index] - 1;
	switch (hop->kind) {
	case HOP_VIP: return service_path_vip_problem(ctx, hop);
	case HOP_HAPROXY: return service_path_find(ctx, PROBLEM_HAPROXY_DOWN, hop->name);
	case HOP_PROBE:
		return service_path_find(ctx, PROBLEM_PROBE_FAILED,
					 network_of(ctx->cluster)->probes[hop->at].service);
	case HOP_FRONTEND: return service_path_find(ctx, PROBLEM_FRONTEND_CLOSED, hop->name);
	case HOP_BACKEND:
		return hop->fault == FAULT_DOWN
			       ? rules_find(&ctx->haproxy.backend_problems, hop->name)
			       : PROBLEM_NO_CAUSE;
	case HOP_RESOURCE: return service_path_resource_problem(ctx, hop);
	case HOP_NODE:
		return hop->fault == FAULT_STANDBY ? ctx->causes.node_standby[hop->at]
						   : ctx->causes.node_lost[hop->at];
	default: return PROBLEM_NO_CAUSE;
	}
}

size_t service_path_explain(const struct rule_context *ctx, uint32_t index)
{
	const struct hop *hop = path_hop(ctx->path, index);
	size_t problem = service_path_problem_of(ctx, index);
	if (problem == PROBLEM_NO_CAUSE && hop->kind == HOP_RESOURCE)
		problem = rules_find(&ctx->causes.kept_down, hop->name);
	return problem == PROBLEM_NO_CAUSE ? service_path_problem_of(ctx, hop->root) : problem;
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
			if (server->kind != HOP_SERVER ||
			    (server->fault != FAULT_NONE && server->fault != FAULT_UNCHECKED) ||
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
static bool service_path_mark_errors(struct rule_context *ctx, const struct problem *p)
{
	const bool fails_all =
		p->id == PROBLEM_SERVER_FAILS_REQUESTS && p->about.kind != THING_SERVER;
	const bool is_outlier = p->id == PROBLEM_SERVER_OUTLIER || p->id == PROBLEM_KEYS_DIFFER;
	if (p->severity < SEVERITY_WARNING ||
	    !(service_path_loses_requests(p) || fails_all || is_outlier))
		return false;
	const uint32_t service = path_service(ctx->path, p->about.proxy);
	if (service == PATH_NONE)
		return false;
	if (p->about.kind == THING_SERVER)
		return service_path_mark_server(ctx->path, service, p->about.name,
						is_outlier ? FAULT_SOME_ERRORS : FAULT_ERRORS);
	struct hop *hop = path_hop(ctx->path, service);
	if (fails_all || (p->said.all > 0 && p->said.some * 100 >= p->said.all * DOWN_PERCENT))
		hop->fault = FAULT_ERRORS;
	else if (hop->fault == FAULT_NONE)
		hop->fault = FAULT_SOME_ERRORS;
	return true;
}

/* Whether a HAProxy that clients use has just counted successful responses of a service, and no failure since. */
static bool service_path_is_responding(const struct rule_context *ctx, uint32_t service)
{
	const struct cluster *c = ctx->cluster;
	PATH_FOREACH_LINK (route, ctx->path, service) {
		const uint32_t backend = path_needed(ctx->path, route->to, HOP_BACKEND);
		if (backend == PATH_NONE || path_hop(ctx->path, backend)->at == PATH_NONE)
			continue;
		const size_t row = c->services[path_hop(ctx->path, backend)->at].backend_row;
		if (requests_are_succeeding(history_side(ctx->acks, c, row).readings))
			return true;
	}
	return false;
}

/* What clients get overrules a dependency that is only inferred. Returns whether the path has changed. */
static bool service_path_refute_needs(struct rule_context *ctx)
{
	bool changed = false;
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const struct hop *hop = path_hop(ctx->path, *service);
		if (hop->state != HOP_DOWN || !hop->probable || hop->fault != FAULT_NONE ||
		    !service_path_is_responding(ctx, *service))
			continue;
		path_weaken_inferred_needs(ctx->path, *service);
		changed = true;
	}
	return changed;
}

/* A resource that waits for a ticket may run at another site. Returns whether the path has changed. */
static bool service_path_mark_other_site(struct rule_context *ctx)
{
	bool changed = false;
	if (ctx->causes.tickets.used == 0)
		return false;
	VEC_FOREACH (const uint32_t, resource, &ctx->path->down_resources) {
		const size_t root = rules_root(ctx, service_path_explain(ctx, *resource));
		if (!rules_has_code(ctx, root, PROBLEM_TICKET_NOT_GRANTED))
			continue;
		path_hop(ctx->path, *resource)->suspected = true;
		changed = true;
	}
	ctx->impact.down_vips = path_impact_down_vips(ctx->path, ctx->arena);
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
static int64_t *service_path_find_onsets(struct rule_context *ctx)
{
	int64_t *onsets = arena_array(ctx->scratch, ctx->path->hops.count, sizeof(*onsets));
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		const uint32_t service = path_service(ctx->path, p->about.proxy);
		if (service == PATH_NONE || p->kind != PROBLEM_LOSS || p->over)
			continue;
		const int64_t ms =
			p->since_ms > 0 ? p->since_ms : rules_since_ms(ctx, p->id, p->subject);
		if (ms > 0 && (onsets[service] == 0 || ms < onsets[service]))
			onsets[service] = ms;
	}
	/* A problem outlasts its failures by a minute or two, so it can be older than the current ones. */
	for (size_t i = 0; i < ctx->haproxy.side_count; i++) {
		const struct served_side *side = &ctx->haproxy.sides[i];
		const uint32_t service = path_service(ctx->path, side->proxy->row->proxy);
		if (service != PATH_NONE && side->readings != NULL && onsets[service] != 0 &&
		    side->readings->relapse_ms > onsets[service] &&
		    !path_is_database(ctx->path, service))
			onsets[service] = side->readings->relapse_ms;
	}
	return onsets;
}

/* Clients of a database notice its failure before the health checks do, by up to this much. */
#define CHECK_LAG_MS 30000

/* Links the services that return errors to a database that is down. Returns whether the path has changed. */
static bool service_path_blame_database(struct rule_context *ctx)
{
	struct path *path = ctx->path;
	uint32_t database = PATH_NONE;
	bool changed = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (database == PATH_NONE && path_hop(path, *service)->state == HOP_DOWN &&
		    path_is_database(path, *service))
			database = *service;
	}
	if (database == PATH_NONE)
		return false;
	const int64_t *onsets = service_path_find_onsets(ctx);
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
static void service_path_raise(struct rule_context *ctx, size_t problem, enum severity severity)
{
	for (; problem != PROBLEM_NO_CAUSE; problem = ctx->items[problem].cause)
		ctx->items[problem].severity =
			severity_worse(ctx->items[problem].severity, severity);
}

void service_path_set_cause(struct rule_context *ctx, size_t effect, size_t cause)
{
	if (effect == cause || cause == PROBLEM_NO_CAUSE ||
	    ctx->items[effect].cause != PROBLEM_NO_CAUSE)
		return;
	service_path_raise(ctx, cause, ctx->items[effect].severity);
	rules_set_cause(ctx, &ctx->items[effect], cause);
}

/* Makes each problem on the chain from a service to its root cause an effect of the next one. Returns the last one, or
 * PROBLEM_NO_CAUSE. */
static size_t service_path_chain_problems(struct rule_context *ctx, uint32_t service)
{
	size_t last = PROBLEM_NO_CAUSE;
	for (uint32_t hop = service; hop != PATH_NONE; hop = path_hop(ctx->path, hop)->via) {
		const size_t problem = service_path_problem_of(ctx, hop);
		if (problem == PROBLEM_NO_CAUSE)
			continue;
		if (last != PROBLEM_NO_CAUSE)
			service_path_set_cause(ctx, last, problem);
		last = problem;
	}
	return last;
}

/* Whether an operator has turned off the whole of a service without HAProxy: its group, or a VIP with nothing running behind it. */
static bool service_path_is_off(const struct rule_context *ctx, uint32_t service)
{
	const size_t whole =
		cluster_resource_first(ctx->cluster, path_hop(ctx->path, service)->name);
	if (whole == CLUSTER_NONE || ctx->pacemaker == NULL)
		return false;
	const struct pcmk_resource *r = &ctx->pacemaker->resources[whole];
	/* The status has the target-role of a group on its members. */
	for (size_t i = whole; i < pcmk_subtree_end(ctx->pacemaker, whole); i++) {
		if (pcmk_is_leaf(&ctx->pacemaker->resources[i]) &&
		    !pcmk_is_kept_stopped(ctx->pacemaker, i))
			return false;
	}
	PATH_FOREACH_LINK (link, ctx->path, service) {
		const struct hop *behind = path_hop(ctx->path, link->to);
		if (pcmk_is_leaf(r) && behind->kind == HOP_RESOURCE && behind->state == HOP_OK &&
		    ctx->pacemaker->resources[behind->at].promotable == TRI_TRUE)
			return false;
	}
	return true;
}

/* Whether a service is down although clients are still sent to it. It makes no difference to them that Pacemaker is working on it. */
static bool service_path_is_outage(const struct rule_context *ctx, uint32_t service, size_t problem)
{
	const struct hop *hop = path_hop(ctx->path, service);
	const struct hop *root = path_hop(ctx->path, path_root_cause(ctx->path, service));
	if (hop->state != HOP_DOWN || hop->probable)
		return false;
	if (root->kind != HOP_RESOURCE)
		return hop->at != PATH_NONE;
	/* It may run at another site. */
	if (rules_has_code(ctx, rules_root(ctx, problem), PROBLEM_TICKET_NOT_GRANTED))
		return false;
	return hop->at != PATH_NONE || !service_path_is_off(ctx, service);
}

/* Arranges the problems on the path of a service. Returns the one that explains its lost requests, or PROBLEM_NO_CAUSE. */
static size_t service_path_arrange(struct rule_context *ctx, uint32_t service)
{
	if (path_hop(ctx->path, service)->state != HOP_DOWN &&
	    path_failed_need(ctx->path, service) == PATH_NONE)
		return PROBLEM_NO_CAUSE;
	const size_t root = service_path_chain_problems(ctx, service);
	if (service_path_is_outage(ctx, service, root))
		service_path_raise(ctx, root, SEVERITY_CRITICAL);
	PATH_FOREACH_LINK (link, ctx->path, service) {
		const size_t probe = path_hop(ctx->path, link->to)->kind == HOP_PROBE
					     ? service_path_problem_of(ctx, link->to)
					     : PROBLEM_NO_CAUSE;
		if (probe != PROBLEM_NO_CAUSE)
			service_path_set_cause(ctx, probe, root);
	}
	return path_hop(ctx->path, service)->at == PATH_NONE ? PROBLEM_NO_CAUSE : root;
}

static bool service_path_has_failed_haproxy(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_HAPROXY &&
		    snapshot->sources[i].status.state == FETCH_FAILED)
			return true;
	}
	return false;
}

/* If every HAProxy was down before holter started, the path has none of their services. Their VIPs still show the outage. */
static void service_path_arrange_entries(struct rule_context *ctx)
{
	if (ctx->cluster->instance_count > 0 ||
	    !service_path_has_failed_haproxy(ctx->cluster->snapshot))
		return;
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		const struct hop *vip = path_hop(ctx->path, entry->vip);
		if (entry->inferred || vip->state != HOP_DOWN || vip->probable)
			continue;
		const size_t root = service_path_chain_problems(ctx, entry->vip);
		if (!rules_has_code(ctx, rules_root(ctx, root), PROBLEM_TICKET_NOT_GRANTED))
			service_path_raise(ctx, root, SEVERITY_CRITICAL);
	}
}

/* Whether a problem says what happens to the requests to a service: they fail or wait there, or in a HAProxy on the way. */
static bool service_path_hits_requests(const struct rule_context *ctx, const struct problem *p,
				       uint32_t service)
{
	if (!p->of_clients || p->over || p->severity < SEVERITY_WARNING)
		return false;
	if (p->about.proxy != NULL)
		return path_service(ctx->path, p->about.proxy) == service;
	PATH_FOREACH_LINK (route, ctx->path, service) {
		const uint32_t haproxy = path_needed(ctx->path, route->to, HOP_HAPROXY);
		if (haproxy != PATH_NONE &&
		    same_text(path_hop(ctx->path, haproxy)->name, p->haproxy))
			return true;
	}
	return false;
}

/* A probe only says that a service fails. If no hop is broken, HAProxy's counters may say why. */
static void service_path_explain_probe(struct rule_context *ctx, uint32_t service)
{
	const uint32_t root = path_root_cause(ctx->path, service);
	const size_t probe = path_hop(ctx->path, root)->kind == HOP_PROBE
				     ? service_path_problem_of(ctx, root)
				     : PROBLEM_NO_CAUSE;
	for (size_t i = 0; probe != PROBLEM_NO_CAUSE && i < ctx->count; i++) {
		if (service_path_hits_requests(ctx, &ctx->items[i], service))
			service_path_set_cause(ctx, probe, i);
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

static void service_path_name_dependents(struct rule_context *ctx, struct problem *p,
					 const struct dependents *dependents)
{
	const struct names names = { dependents->names, dependents->count };
	for (size_t i = 0; i < names.count; i++)
		rules_concern(ctx, p, THING_BACKEND, names.items[i]);
	p->service = names.items[0];
	p->said.then =
		rules_words(ctx, sentence_names_words(&names, DEPENDENTS_NAMED, ctx->scratch),
			    names.count == 1 ? " is" : " are",
			    dependents->probable ? " probably" : "", " failing as a result");
}

static void service_path_arrange_all(struct rule_context *ctx)
{
	const struct path *path = ctx->path;
	struct map roots = { 0 }; /* by service */
	struct dependents *dependents = NULL; /* per problem */
	service_path_arrange_entries(ctx);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		service_path_explain_probe(ctx, *service);
		const size_t root = service_path_arrange(ctx, *service);
		if (root == PROBLEM_NO_CAUSE)
			continue;
		map_add(&roots, hop->name, root);
		struct problem *cause = &ctx->items[rules_root(ctx, root)];
		/* A drawing would make a guessed route look certain. */
		if (cause->service == NULL && !hop->probable)
			cause->service = hop->name;
		if (path_failed_need(path, *service) == PATH_NONE)
			continue;
		if (dependents == NULL)
			dependents = arena_array(ctx->scratch, ctx->count, sizeof(*dependents));
		struct dependents *of = &dependents[rules_root(ctx, root)];
		of->names =
			arena_grow(ctx->scratch, of->names, of->count, &of->cap, sizeof(char *));
		of->names[of->count++] = hop->name;
		of->probable = of->probable || hop->probable;
	}
	for (size_t i = 0; roots.used > 0 && i < ctx->count; i++) {
		struct problem *p = &ctx->items[i];
		if (p->kind == PROBLEM_LOSS &&
		    (p->of_clients || p->id == PROBLEM_BACKEND_DOWN ||
		     p->id == PROBLEM_TRAFFIC_STOPPED || p->id == PROBLEM_SERVER_FAILS_REQUESTS))
			rules_set_cause(ctx, p, rules_find(&roots, p->about.proxy));
		if (dependents != NULL && dependents[i].count > 0)
			service_path_name_dependents(ctx, p, &dependents[i]);
	}
	map_done(&roots);
}

void service_path_conclude(struct rule_context *ctx)
{
	bool changed = service_path_mark_other_site(ctx);
	for (size_t i = 0; i < ctx->count; i++)
		changed = service_path_mark_errors(ctx, &ctx->items[i]) || changed;
	if (service_path_refute_needs(ctx) || changed)
		path_solve(ctx->path);
	if (service_path_blame_database(ctx))
		path_solve(ctx->path);
	if (ctx->pacemaker == NULL || ctx->pacemaker_now)
		service_path_arrange_all(ctx);
}
