/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the service path for the rules, and marks the faults that they have found on it. */

#include "diagnosis/rules/service_path.h"

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/daemon_faults.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/path/resource_health.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/proxy_views.h"
#include "model/daemon.h"
#include "model/inventory/links.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/statement.h"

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
		if (cluster_is_promotable(ctx->cluster, unit) &&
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

/* What a resource is to the services. */
enum {
	USE_ALL = 1, /* it runs all servers of a backend, or HAProxy */
	USE_SOME = 2, /* it runs some, and other resources run the rest */
	USE_UNSERVED = 4, /* such a service is not known to work */
};

static void service_path_note_uses(const struct rule_context *ctx, const struct cluster_service *s)
{
	const struct cluster *c = ctx->cluster;
	const uint32_t service = path_service(ctx->path, s->backend);
	if (service == PATH_NONE)
		return;
	const enum hop_state state = path_hop(ctx->path, service)->state;
	const uint8_t unserved = state == HOP_DOWN || state == HOP_UNKNOWN ? USE_UNSERVED : 0;
	if (s->resource != CLUSTER_NONE)
		ctx->resource_uses[s->resource] |= USE_ALL | unserved;
	if (c->links != NULL && c->balancer_count > 0)
		ctx->resource_uses[pcmk_unit(ctx->pacemaker, c->balancers[0])] |=
			USE_ALL | unserved;
	for (size_t i = 0; s->has_several_resources && i < s->servers_total; i++) {
		const size_t resource = links_resource_of(c, &c->proxies[s->first_server + i]);
		if (resource != CLUSTER_NONE)
			ctx->resource_uses[resource] |= USE_SOME | unserved;
	}
}

/* Whether a leaf is behind backends, or is their HAProxy, and all of them are still served. */
static bool service_path_do_peers_serve(struct rule_context *ctx, size_t leaf)
{
	const struct cluster *c = ctx->cluster;
	const size_t unit = pcmk_unit(ctx->pacemaker, leaf);
	if (ctx->resource_uses == NULL) {
		ctx->resource_uses = arena_array(ctx->scratch, c->resource_count, 1);
		for (size_t i = 0; i < c->service_count; i++)
			service_path_note_uses(ctx, &c->services[i]);
	}
	const uint8_t uses = ctx->resource_uses[unit];
	if (uses == 0 || (uses & USE_UNSERVED) != 0 || cluster_is_promotable(c, unit) ||
	    ctx->pacemaker->resources[leaf].blocked == TRI_TRUE)
		return false;
	return uses == USE_SOME || resource_health_of_peers(c, leaf).serves;
}

const char *service_path_find_stray_vip(const struct rule_context *ctx, size_t leaf)
{
	VEC_FOREACH (const uint32_t, vip, &ctx->path->vips) {
		if (path_is_stray(ctx->path, *vip) &&
		    path_hop(ctx->path, path_needed(ctx->path, *vip, HOP_RESOURCE))->at == leaf)
			return path_node_name(ctx->path, *vip);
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
	} else if (!service_path_do_peers_serve(ctx, leaf)) {
		const bool is_held =
			network_of(ctx->cluster)->vip_count > 0 && cib_is_address_agent(r->agent);
		const char *node = is_held ? service_path_find_stray_vip(ctx, leaf) : NULL;
		if (node == NULL)
			return;
		p->statement.then = rules_words(ctx, "its address is still on ", node,
						", and would not fail over");
		p->kind = PROBLEM_RISK;
	}
	grade_note(p, GRADE_SERVED);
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

uint32_t service_path_hop_of(struct rule_context *ctx, const struct problem *p)
{
	const uint32_t service = path_service(ctx->path, p->about.proxy);
	if (service != PATH_NONE)
		return service;
	return hops_get(ctx, HOP_BACKEND, text_or(p->about.proxy, p->subject));
}

/* Whether a problem is about requests for a backend that is meant to be down. */
static bool service_path_is_of_strays(const struct rule_context *ctx, const struct problem *p)
{
	const struct cluster *c = ctx->cluster;
	if (!p->of_clients || p->about.proxy == NULL || p->about.kind == ENTITY_FRONTEND ||
	    path_service(ctx->path, p->about.proxy) != PATH_NONE)
		return false;
	const struct cluster_service *s =
		FIND_BY(c->services, c->service_count, backend, p->about.proxy);
	return s != NULL && s->purpose == PURPOSE_UNUSED && s->purpose_reason != BECAUSE_IDLE &&
	       s->servers_up == 0;
}

uint32_t service_path_mark_losing(struct rule_context *ctx, const struct problem *p,
				  enum severity severity)
{
	const uint32_t loser = service_path_hop_of(ctx, p);
	struct hop *hop = path_hop(ctx->path, loser);
	if (service_path_is_of_strays(ctx, p))
		return loser;
	if (hop->losing == SEVERITY_OK)
		VEC_PUSH(&ctx->path->losing, uint32_t, loser);
	hop->losing = (uint8_t)severity_worse(hop->losing, severity);
	return loser;
}

void service_path_count_loss(struct rule_context *ctx, struct problem *p,
			     const struct served_loss *loss)
{
	if (loss->is_total)
		p->kind = PROBLEM_LOSS;
	if (p->kind != PROBLEM_LOSS || p->over || requests_loss_severity(loss) < SEVERITY_CRITICAL)
		return;
	grade_by_hop(p, ctx->path, service_path_mark_losing(ctx, p, SEVERITY_CRITICAL));
}

/* As many as a line has room for. */
#define DEPENDENTS_NAMED 3

/* A service that loses this share of its requests is down. */
#define DOWN_PERCENT 90

/* Marks the services whose requests a problem loses before they reach their backend. Returns whether
 * the path has changed. */
static bool service_path_mark_diverted(struct rule_context *ctx, size_t index)
{
	struct problem *p = &ctx->items[index];
	if (p->severity != SEVERITY_CRITICAL || !p->of_clients || !service_path_loses_requests(p) ||
	    !diversions_is_sink(ctx->acks, p->about.proxy))
		return false;
	struct impact_list victims = { 0 };
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const uint32_t service =
			served->series != NULL && request_series_is_diverted(served->series)
				? path_service(ctx->path, served->proxy->row->proxy)
				: PATH_NONE;
		struct hop *hop = service == PATH_NONE ? NULL : path_hop(ctx->path, service);
		if (hop == NULL || hop->state == HOP_DOWN ||
		    map_get(&ctx->hops.breaks, hop->name) != MAP_NONE)
			continue;
		if (hop->losing == SEVERITY_OK)
			VEC_PUSH(&ctx->path->losing, uint32_t, service);
		hop->losing = (uint8_t)severity_worse(hop->losing, served->level);
		hop->fault = served->series->failures.verdict.is_total ? FAULT_ERRORS
								       : FAULT_SOME_ERRORS;
		map_add(&ctx->hops.breaks, hop->name, index);
		path_impact_add_name(ctx->arena, &victims, hop->name);
		rules_concern(ctx, p, ENTITY_BACKEND, hop->name);
	}
	const struct names names = path_impact_names(&victims);
	if (names.count == 0 || p->id != PROBLEM_BACKEND_WITHOUT_SERVERS)
		return names.count > 0;
	p->statement.why = rules_words(ctx, "it has no servers, and gets the requests for ",
				       statement_list_names(&names, DEPENDENTS_NAMED, ctx->arena));
	if (!proxy_views_show_rule(ctx, p))
		p->advice.then = rules_manual_step(
			ctx,
			rules_words(ctx,
				    "check the use_backend rules and map entries that lead to ",
				    p->about.proxy));
	return true;
}

/* Returns whether the path has changed. */
static bool service_path_mark_errors(struct rule_context *ctx, const struct problem *p)
{
	const bool fails_all =
		p->id == PROBLEM_SERVER_FAILS_REQUESTS && p->about.kind != ENTITY_SERVER;
	const bool is_outlier = p->id == PROBLEM_SERVER_OUTLIER || p->id == PROBLEM_KEYS_DIFFER;
	if (p->severity < SEVERITY_WARNING ||
	    !(service_path_loses_requests(p) || fails_all || is_outlier))
		return false;
	const uint32_t service = path_service(ctx->path, p->about.proxy);
	if (service != PATH_NONE && p->about.kind == ENTITY_SERVER) {
		const bool is_in_rotation =
			service_path_mark_server(ctx->path, service, p->about.name,
						 is_outlier ? FAULT_SOME_ERRORS : FAULT_ERRORS);
		/* A broken server costs no request once its health check has taken it out. */
		if (!is_outlier && (is_in_rotation || p->of_clients))
			service_path_mark_losing(ctx, p, SEVERITY_WARNING);
		return is_in_rotation;
	}
	if (!is_outlier)
		service_path_mark_losing(ctx, p, SEVERITY_WARNING);
	if (service == PATH_NONE)
		return false;
	struct hop *hop = path_hop(ctx->path, service);
	/* Scanners fail handshakes, too, and a logged warning may be harmless. Only the detector can
	 * tell that those are an outage. */
	const bool is_ambiguous = p->id == PROBLEM_TLS_REFUSED || p->id == PROBLEM_LOGGED_ERRORS;
	const bool has_share =
		p->statement.all > 0 && (!is_ambiguous || p->severity == SEVERITY_CRITICAL);
	if (fails_all || (has_share && p->statement.some * 100 >= p->statement.all * DOWN_PERCENT))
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
		if (requests_are_succeeding(history_served_proxy(ctx->acks, c, row).readings))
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
	if (!rules_has(ctx, PROBLEM_TICKET_NOT_GRANTED))
		return false;
	VEC_FOREACH (const uint32_t, resource, &ctx->path->down_resources) {
		const size_t root = rules_root(ctx, causality_explain(ctx, *resource));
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

bool service_path_fails_inside(const struct path *path, uint32_t service)
{
	const struct hop *root = path_hop(path, path_root_cause(path, service));
	const uint32_t backend = path_find_on_chain(path, service, HOP_BACKEND);
	if (path_hop(path, service)->state < HOP_DEGRADED ||
	    path_failed_need(path, service) != PATH_NONE)
		return false;
	if (path_impact_is_counted(root))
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
	/* A problem may have been a notice, or over, before its current failures began. */
	for (size_t i = 0; i < ctx->haproxy.proxy_count; i++) {
		const struct served_proxy *served = &ctx->haproxy.proxies[i];
		const uint32_t service = path_service(ctx->path, served->proxy->row->proxy);
		if (service != PATH_NONE && served->series != NULL && onsets[service] != 0 &&
		    served->series->alarm_ms > onsets[service] &&
		    !path_is_database(ctx->path, service))
			onsets[service] = served->series->alarm_ms;
	}
	return onsets;
}

/* The hop of a database or broker that fails its clients, or PATH_NONE. A cache does not count. */
static uint32_t service_path_find_unhealthy(const struct path *path)
{
	VEC_FOREACH (const struct daemon_fault, a, &path->daemon_faults) {
		if (a->is_grave && path_has_fault(path, a->hop, FAULT_NO_WRITES) &&
		    !reports_has(a->datastore.report, PROFILE_IN_MEMORY))
			return a->hop;
	}
	return PATH_NONE;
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
		database = service_path_find_unhealthy(path);
	if (database == PATH_NONE)
		return false;
	int64_t *onsets = service_path_find_onsets(ctx);
	const size_t impaired = hops_at(ctx, database, CODES(PROBLEM_DATABASE_IMPAIRED));
	if (impaired != PROBLEM_NO_CAUSE)
		onsets[database] = rules_since_ms(ctx, PROBLEM_DATABASE_IMPAIRED,
						  ctx->items[impaired].subject);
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

/* The services that fail because they need another one, for the problem that explains them. */
struct dependents {
	struct impact_list names;
	bool probable;
	bool is_counted; /* failed requests confirm it */
};

static void service_path_name_dependents(struct rule_context *ctx, struct problem *p,
					 const struct dependents *dependents)
{
	const struct names names = path_impact_names(&dependents->names);
	for (size_t i = 0; i < names.count; i++)
		rules_concern(ctx, p, ENTITY_BACKEND, names.items[i]);
	const char *state = " failing as a result";
	if (dependents->probable)
		state = dependents->is_counted ? " failing, probably as a result"
					       : " probably failing as a result";
	p->service = names.items[0];
	p->statement.then =
		rules_words(ctx, statement_list_names(&names, DEPENDENTS_NAMED, ctx->scratch),
			    names.count == 1 ? " is" : " are", state);
}

/* Gives each root cause the services that it takes down. */
static void service_path_name_services(struct rule_context *ctx)
{
	const struct path *path = ctx->path;
	struct dependents *dependents = NULL; /* per problem */
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const size_t root = map_get(&ctx->hops.breaks, hop->name);
		if (root == MAP_NONE || hop->at == PATH_NONE ||
		    (hop->state != HOP_DOWN && path_failed_need(path, *service) == PATH_NONE))
			continue;
		struct problem *cause = &ctx->items[rules_root(ctx, root)];
		/* A drawing would make a guessed route look certain. */
		if (cause->service == NULL && !hop->probable)
			cause->service = hop->name;
		if (path_failed_need(path, *service) == PATH_NONE)
			continue;
		if (dependents == NULL)
			dependents = arena_array(ctx->scratch, ctx->count, sizeof(*dependents));
		struct dependents *of = &dependents[rules_root(ctx, root)];
		path_impact_add_name(ctx->scratch, &of->names, hop->name);
		of->probable = of->probable || hop->probable;
		of->is_counted |= path_impact_is_counted(hop);
	}
	for (size_t i = 0; dependents != NULL && i < ctx->count; i++) {
		if (dependents[i].names.count > 0)
			service_path_name_dependents(ctx, &ctx->items[i], &dependents[i]);
	}
}

static enum reach service_path_reach(const struct rule_context *ctx, uint32_t service)
{
	/* Whom the other partition serves is unknown, and this one is about to stop. */
	if (cluster_lacks_quorum(ctx->cluster) &&
	    path_hop(ctx->path, service)->state >= HOP_DEGRADED)
		return REACH_UNSEEN;
	/* If HAProxy has stopped with the cluster, its last poll says nothing about the service. */
	if (path_hop(ctx->path, service)->state == HOP_UNKNOWN &&
	    daemon_find_stopped_pacemaker(ctx->cluster->snapshot) != NULL)
		return REACH_UNSEEN;
	/* An outdated status proves nothing, but the nodes' addresses do. */
	if (ctx->pacemaker != NULL && !ctx->pacemaker_now &&
	    !path_has_fault(ctx->path, path_root_cause(ctx->path, service), FAULT_UNHELD))
		return REACH_WELL;
	return path_impact_reach(ctx->path, service, &ctx->impact.down_vips);
}

static void service_path_rate(struct rule_context *ctx, uint32_t service)
{
	struct hop *hop = path_hop(ctx->path, service);
	hop->reach = (uint8_t)service_path_reach(ctx, service);
	/* It also loses its requests if it is down behind health checks that pass. */
	if (hop->state == HOP_DOWN && hop->via != PATH_NONE &&
	    (path_hop(ctx->path, hop->via)->kind != HOP_ROUTE ||
	     path_hop(ctx->path, hop->root)->fault == FAULT_SUSPENDED))
		hop->losing = (uint8_t)severity_worse(hop->losing, grade_hop(hop));
	const struct hop *root = path_hop(ctx->path, hop->root);
	const bool is_unhealthy = root->kind == HOP_UNIT && root->losing != SEVERITY_OK;
	if (hop->state == HOP_DOWN && is_unhealthy)
		hop->losing = (uint8_t)severity_worse(hop->losing, grade_hop(hop));
	if (hop->state == HOP_DEGRADED && hop->losing == SEVERITY_OK &&
	    (is_unhealthy || path_impact_uses_suspended(ctx->path, service))) {
		hop->losing = SEVERITY_WARNING;
		VEC_PUSH(&ctx->path->losing, uint32_t, service);
	}
	/* An outdated status proves no outage. */
	const bool is_unsure = hop->reach == REACH_UNSURE || hop->reach == REACH_UNSEEN ||
			       (hop->state == HOP_DOWN && !ctx->pacemaker_now &&
				path_hop(ctx->path, hop->root)->kind == HOP_RESOURCE);
	hop->mark = (uint8_t)mark_of_severity(
		severity_worse(is_unsure ? SEVERITY_UNKNOWN : grade_hop(hop), hop->losing));
}

/* A lost server counts even if its node is in standby, which leaves the backend's state OK. */
static bool service_path_lacks_server(const struct path *path, const struct cluster_service *s)
{
	for (size_t i = 0; s->servers_up < s->servers_total && i < s->servers_total; i++) {
		if (path_has_fault(path, path_server(path, s->first_server + i), FAULT_DOWN))
			return true;
	}
	return false;
}

/* A backend in one HAProxy is as bad as its service, or worse if clients use another HAProxy. */
static void service_path_rate_backend(struct rule_context *ctx, struct hop *hop)
{
	enum severity own = grade_hop(hop);
	if (hop->reach == REACH_FULL || (hop->fault == FAULT_DOWN && !hop->is_quiet))
		own = SEVERITY_CRITICAL;
	if (own == SEVERITY_CRITICAL && service_path_is_served(ctx, hop->name))
		own = SEVERITY_WARNING;
	if (service_path_lacks_server(ctx->path, &ctx->cluster->services[hop->at]))
		own = severity_worse(own, SEVERITY_WARNING);
	hop->mark = (uint8_t)(hop->state == HOP_UNKNOWN ? MARK_UNKNOWN : mark_of_severity(own));
	const uint32_t index = path_service(ctx->path, hop->name);
	if (index == PATH_NONE)
		return;
	const struct hop *service = path_hop(ctx->path, index);
	hop->losing = service->losing;
	if (service->mark == MARK_CRITICAL ||
	    (service->mark != MARK_OK && hop->state != HOP_DOWN && hop->reach != REACH_FULL))
		hop->mark = service->mark;
	if (hop->reach != REACH_FULL)
		hop->reach = service->reach;
}

void service_path_rate_backends(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->cluster->service_count; i++) {
		const uint32_t backend = path_backend(ctx->path, i);
		if (backend != PATH_NONE)
			service_path_rate_backend(ctx, path_hop(ctx->path, backend));
	}
}

bool service_path_mark_all_errors(struct rule_context *ctx)
{
	bool changed = false;
	for (size_t i = 0; i < ctx->count; i++)
		changed = service_path_mark_errors(ctx, &ctx->items[i]) || changed;
	return changed;
}

void service_path_conclude(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (service_path_is_of_strays(ctx, &ctx->items[i]))
			grade_note(&ctx->items[i], GRADE_HARMLESS);
	}
	bool changed = service_path_mark_other_site(ctx);
	changed = service_path_mark_all_errors(ctx) || changed;
	for (size_t i = 0; i < ctx->count; i++)
		changed = service_path_mark_diverted(ctx, i) || changed;
	if (service_path_refute_needs(ctx) || changed)
		path_solve(ctx->path);
	if (service_path_blame_database(ctx))
		path_solve(ctx->path);
	VEC_FOREACH (const uint32_t, service, &ctx->path->services)
		service_path_rate(ctx, *service);
	service_path_rate_backends(ctx);
	causality_follow_path(ctx);
	service_path_name_services(ctx);
}

/* The failure of the HAProxy that has a service's VIP, or PROBLEM_NO_CAUSE. The path goes on to its
 * whole clone, which may have lost another instance for another reason. */
static size_t service_path_find_failed_holder(const struct rule_context *ctx, uint32_t service)
{
	const struct path *path = ctx->path;
	const uint32_t holder = path_find_on_chain(path, service, HOP_HAPROXY);
	const struct cluster *c = ctx->cluster;
	const char *node = path_node_name(path, holder);
	for (size_t i = 0; node != NULL && i < c->balancer_count; i++) {
		const struct pcmk_resource *leaf = c->resources[c->balancers[i]].pcmk;
		const uint32_t hop = hops_lookup(ctx, HOP_RESOURCE, leaf->id);
		if (leaf->failed != TRI_TRUE || hop == PATH_NONE)
			continue;
		PATH_FOREACH_ITEM (item, path, path_hop(path, hop)->problems) {
			const struct problem *p = &ctx->items[item->value];
			if (p->id == PROBLEM_RESOURCE_FAILED && same_text(p->node, node))
				return item->value;
		}
	}
	return PROBLEM_NO_CAUSE;
}

/* The problem at which a service breaks, or else the first one on the way there. */
static size_t service_path_explain(const struct rule_context *ctx, uint32_t service)
{
	size_t problem = service_path_find_failed_holder(ctx, service);
	if (problem != PROBLEM_NO_CAUSE)
		return problem;
	problem = map_get(&ctx->hops.breaks, path_hop(ctx->path, service)->name);
	if (problem != MAP_NONE)
		return problem;
	problem = causality_explain(ctx, service);
	for (uint32_t hop = service; hop != PATH_NONE && problem == PROBLEM_NO_CAUSE;
	     hop = path_hop(ctx->path, hop)->via)
		problem = causality_problem_of(ctx, hop);
	return problem;
}

/* Whether clients do not get as far as a backend, so that its own problems explain nothing. */
static bool service_path_is_cut_off(const struct path *path, const char *backend)
{
	const uint32_t service = path_service(path, backend);
	return path_is_down(path, service) &&
	       path_find_on_chain(path, service, HOP_ROUTE) != PATH_NONE &&
	       path_find_on_chain(path, service, HOP_BACKEND) == PATH_NONE &&
	       path_find_on_chain(path, service, HOP_FRONTEND) == PATH_NONE;
}

/* Adds the problems about proxies that have no cause yet: those of failed requests, or all. */
static void service_path_add_own_causes(const struct rule_context *ctx, struct map *causes,
					bool is_any)
{
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->about.proxy == NULL || p->severity < SEVERITY_WARNING || p->over)
			continue;
		const size_t root = rules_root(ctx, i);
		/* What lies behind a server, such as a lost node, can also have taken the VIP. */
		const bool may_explain =
			is_any && (ctx->items[root].about.proxy == NULL ||
				   !service_path_is_cut_off(ctx->path, p->about.proxy));
		if (may_explain || service_path_loses_requests(p) ||
		    p->id == PROBLEM_SERVER_OUTLIER)
			map_add(causes, p->about.proxy, root);
	}
}

/* From the name of each service that is not well to its root problem. */
static struct map service_path_find_causes(const struct rule_context *ctx)
{
	struct map causes = { 0 };
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const struct hop *hop = path_hop(ctx->path, *service);
		if (hop->state < HOP_DEGRADED || hop->name == NULL)
			continue;
		const size_t root = rules_root(ctx, service_path_explain(ctx, *service));
		if (root != PROBLEM_NO_CAUSE)
			map_add(&causes, hop->name, root);
	}
	/* Failed requests break no hop but the service's own. */
	service_path_add_own_causes(ctx, &causes, false);
	service_path_add_own_causes(ctx, &causes, true);
	return causes;
}

const bool *service_path_find_harmful(struct rule_context *ctx)
{
	bool *is_harmful = arena_array(ctx->scratch, ctx->count, sizeof(*is_harmful));
	struct map causes = service_path_find_causes(ctx);
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const struct hop *hop = path_hop(ctx->path, *service);
		const size_t root = map_get(&causes, hop->name);
		if (root != MAP_NONE && path_impact_is_hit(hop))
			is_harmful[root] = true;
	}
	map_done(&causes);
	return is_harmful;
}

void service_path_note_causes(struct rule_context *ctx, const size_t *indexes)
{
	struct map causes = service_path_find_causes(ctx);
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const char *name = path_hop(ctx->path, *service)->name;
		const size_t root = map_get(&causes, name);
		if (root != MAP_NONE)
			map_add(&ctx->path->service_causes, name, indexes[root]);
	}
	map_done(&causes);
}
