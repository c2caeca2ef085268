/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/user_impact.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/snapshot.h"
#include "path/needs.h"
#include "placement/place.h"
#include "rules/context.h"
#include "rules/down_resources.h"
#include "rules/proxy_views.h"
#include "rules/resource_facts.h"
#include "rules/service_path.h"
#include "wording/unchecked.h"

/* The problem that is listed first. */
static size_t user_impact_worst(const struct rule_context *ctx)
{
	size_t worst = PROBLEM_NO_CAUSE;
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].cause == PROBLEM_NO_CAUSE &&
		    (worst == PROBLEM_NO_CAUSE ||
		     rules_rank(&ctx->items[i]) > rules_rank(&ctx->items[worst])))
			worst = i;
	}
	return worst;
}

/* Whether a cause is listed first, alone or with others of the same fault. */
static bool user_impact_is_read_first(const struct rule_context *ctx, size_t cause)
{
	size_t worst = user_impact_worst(ctx);
	return cause == worst || (cause != PROBLEM_NO_CAUSE && worst != PROBLEM_NO_CAUSE &&
				  ctx->items[cause].id == ctx->items[worst].id);
}

/* `problem`: the one that reports the loss, or PROBLEM_NO_CAUSE. */
static void user_impact_add_loss(struct rule_context *ctx, const char *name, size_t problem)
{
	if (text_is_among(ctx->losses.names, MIN(ctx->losses.count, ARRAY_SIZE(ctx->losses.names)),
			  name))
		return;
	if (ctx->losses.count < ARRAY_SIZE(ctx->losses.names))
		ctx->losses.names[ctx->losses.count] = name;
	ctx->losses.count++;
	ctx->losses.are_named =
		ctx->losses.are_named && user_impact_is_read_first(ctx, rules_root(ctx, problem));
}

/* The clone or bundle of a primitive, by which losses are named; the primitive itself if it is in none. */
static const char *user_impact_unit_name(const struct rule_context *ctx, const char *name)
{
	size_t first = cluster_resource_first(ctx->cluster, name);
	return first == CLUSTER_NONE ? name : resource_facts_unit_id(ctx, first);
}

/* The name of the loss that a problem reports. The problem of an application names one primitive of a clone. */
static const char *user_impact_lost_name(const struct rule_context *ctx, size_t problem)
{
	const char *subject = ctx->items[problem].subject;
	const char *unit = user_impact_unit_name(ctx, subject);
	return rules_find(&ctx->causes.application_problems, unit) == problem ? unit : subject;
}

/* Whether a HAProxy has not given its first answer yet. */
static bool user_impact_is_balancer_awaited(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && source->section == NULL &&
		    source->status.state == FETCH_NEVER)
			return true;
	}
	return false;
}

/* Adds clones that run without a promoted instance, even if no problem reports that yet. */
static void user_impact_find_not_promoted(struct rule_context *ctx)
{
	for (size_t k = 0; k < ctx->resources.unit_count; k++) {
		const struct pcmk_resource *r = &ctx->pacemaker->resources[ctx->resources.units[k]];
		if (r->promotable == TRI_TRUE &&
		    placement_role(ctx->cluster, ctx->resources.units[k], NULL) ==
			    PCMK_ROLE_UNPROMOTED)
			user_impact_add_loss(
				ctx, resource_facts_id(r),
				rules_find(&ctx->causes.not_promoted, resource_facts_id(r)));
	}
}

/* Adds the resources that are down with a lost node: it had their promoted instance, or all of their instances. */
static void user_impact_find_lost(struct rule_context *ctx)
{
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		size_t lost = ctx->causes.node_lost[n];
		if (lost == PROBLEM_NO_CAUSE || node->pcmk == NULL)
			continue;
		const struct names down = down_resources_of_node(ctx, node, NULL);
		/* The problem of a node that was stopped does not name them. */
		size_t telling = ctx->items[lost].said.missed.count > 0 ? lost : PROBLEM_NO_CAUSE;
		for (size_t i = 0; i < down.count && i <= ARRAY_SIZE(ctx->losses.names); i++)
			user_impact_add_loss(ctx, down.items[i], telling);
		const struct names without_primary =
			down_resources_primaries_lost_with(ctx, node, NULL);
		for (size_t i = 0; i < without_primary.count && i <= ARRAY_SIZE(ctx->losses.names);
		     i++)
			user_impact_add_loss(
				ctx, user_impact_unit_name(ctx, without_primary.items[i]), lost);
	}
}

/* Adds the resources that Pacemaker reports as down: they move between nodes, or are kept stopped. */
static void user_impact_find_stopped(struct rule_context *ctx)
{
	for (size_t k = 0; k < ctx->resources.abnormal_count &&
			   ctx->losses.count <= ARRAY_SIZE(ctx->losses.names);
	     k++) {
		const struct pcmk_resource *r =
			&ctx->pacemaker->resources[ctx->resources.abnormal[k]];
		size_t unit = pcmk_unit(ctx->pacemaker, ctx->resources.abnormal[k]);
		const char *id = resource_facts_id(&ctx->pacemaker->resources[unit]);
		if (pacemaker_is_fence_device(r) || resource_facts_is_connection(ctx, id) ||
		    pcmk_is_running(r) || r->orphaned == TRI_TRUE ||
		    placement_serves(ctx->cluster, unit))
			continue;
		size_t problem = rules_find(&ctx->causes.resource_problems, id);
		user_impact_add_loss(ctx, id,
				     problem == PROBLEM_NO_CAUSE
					     ? rules_find(&ctx->causes.kept_down, id)
					     : problem);
	}
}

void user_impact_find_losses(struct rule_context *ctx)
{
	ctx->losses.are_named = true;
	ctx->losses.are_known = ctx->pacemaker_now && ctx->haproxy_now && !ctx->starting &&
				ctx->causes.no_quorum == PROBLEM_NO_CAUSE &&
				ctx->causes.unreachable == PROBLEM_NO_CAUSE &&
				ctx->causes.corosync_down == PROBLEM_NO_CAUSE &&
				ctx->pacemaker != NULL && ctx->pacemaker->resource_count > 0 &&
				!user_impact_is_balancer_awaited(ctx->cluster->snapshot);
	for (size_t i = 0; i < ctx->count && ctx->losses.are_known; i++) {
		const struct problem *p = &ctx->items[i];
		ctx->losses.are_known = p->severity < SEVERITY_UNKNOWN || p->kind < PROBLEM_DOUBT;
		if (p->kind == PROBLEM_LOSS && p->severity >= SEVERITY_WARNING && !p->over &&
		    !service_path_loses_requests(p) && p->about.kind != THING_CLUSTER &&
		    !resource_facts_is_connection(ctx, subject_resource(&p->about)) &&
		    ctx->losses.count <= ARRAY_SIZE(ctx->losses.names))
			user_impact_add_loss(ctx, user_impact_lost_name(ctx, i), i);
	}
	if (!ctx->losses.are_known)
		return;
	user_impact_find_lost(ctx);
	user_impact_find_stopped(ctx);
	user_impact_find_not_promoted(ctx);
}

/* Names in the arena of the problems. */
struct name_list {
	const char **items;
	size_t count;
	size_t cap;
};

static void user_impact_add_name(struct rule_context *ctx, struct name_list *list, const char *name)
{
	list->items = arena_grow(ctx->arena, list->items, list->count, &list->cap, sizeof(name));
	list->items[list->count++] = name;
}

static struct names user_impact_names(const struct name_list *list)
{
	return (struct names){ list->items, list->count };
}

static struct names user_impact_losses(struct rule_context *ctx)
{
	const size_t count = MIN(ctx->losses.count, ARRAY_SIZE(ctx->losses.names));
	return (struct names){ arena_copy(ctx->arena, ctx->losses.names, count, sizeof(char *)),
			       count };
}

/* The backends of a kind; each HAProxy has the same ones. */
static struct names user_impact_find_backends(struct rule_context *ctx,
					      bool (*fits)(const struct cluster *,
							   const struct cluster_service *))
{
	const struct cluster *c = ctx->cluster;
	struct name_list names = { 0 };
	const char *instance = NULL;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if ((instance != NULL && instance != s->instance) || !fits(c, s))
			continue;
		instance = s->instance;
		user_impact_add_name(ctx, &names, s->name);
	}
	return user_impact_names(&names);
}

/* The hop in front of its backend at which the path of a service is broken, or PATH_NONE. */
static uint32_t user_impact_find_break(const struct path *path, uint32_t service)
{
	const uint32_t route = path_hop(path, service)->via;
	if (route == PATH_NONE || path_hop(path, route)->kind != HOP_ROUTE ||
	    path_hop(path, route)->state != HOP_DOWN)
		return PATH_NONE;
	const uint32_t hop = path_hop(path, route)->via;
	const struct hop *broken = path_hop(path, hop);
	return broken->kind != HOP_BACKEND || broken->fault == FAULT_MISSING ? hop : PATH_NONE;
}

static enum reach user_impact_reach(const struct rule_context *ctx, uint32_t service)
{
	const struct path *path = ctx->path;
	const struct hop *hop = path_hop(path, service);
	const uint32_t route = path_needed(path, service, HOP_ROUTE);
	/* Without quorum, other nodes may run what is stopped here. */
	if (route == PATH_NONE || (ctx->pacemaker != NULL && !ctx->pacemaker_now) ||
	    cluster_lacks_quorum(ctx->cluster))
		return REACH_WELL;
	if (user_impact_find_break(path, service) != PATH_NONE)
		return hop->state == HOP_DOWN && !hop->probable ? REACH_NONE : REACH_UNSURE;
	/* If no VIP is known to lead to a HAProxy on a node, any may. */
	if (ctx->impact.addresses_down > 0 && path_needed(path, route, HOP_VIP) == PATH_NONE &&
	    path_hop(path, route)->node != PATH_NONE)
		return REACH_UNSURE;
	return REACH_WELL;
}

const uint8_t *user_impact_reaches(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	uint8_t *reaches = arena_array(ctx->arena, c->service_count, sizeof(*reaches));
	for (size_t i = 0; i < c->service_count; i++) {
		const uint32_t service = path_service(ctx->path, c->services[i].backend);
		reaches[i] = (uint8_t)(service == PATH_NONE ? REACH_WELL
							    : user_impact_reach(ctx, service));
	}
	return reaches;
}

/* The services that clients cannot reach, or else those that they may not reach; and where the path of the first one is broken. */
static struct impact user_impact_find_unreachable(struct rule_context *ctx, uint32_t *broken)
{
	struct name_list sure = { 0 };
	struct name_list unsure = { 0 };
	size_t all = 0;
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const struct hop *hop = path_hop(ctx->path, *service);
		const enum reach reach = user_impact_reach(ctx, *service);
		all += hop->at != PATH_NONE;
		if (reach == REACH_WELL)
			continue;
		if (sure.count == 0 && (reach == REACH_NONE || unsure.count == 0))
			*broken = user_impact_find_break(ctx->path, *service);
		user_impact_add_name(ctx, reach == REACH_NONE ? &sure : &unsure, hop->name);
	}
	const struct names hit =
		sure.count > 0 ? user_impact_names(&sure) : user_impact_names(&unsure);
	return (struct impact){ .hit = hit,
				.hits_all = hit.count == all,
				.certainty = sure.count > 0 ? IMPACT_CERTAIN : IMPACT_POSSIBLE };
}

/* Resources without a promoted instance, since it was on a lost node. An unclean node that is online still has its own. */
static struct names user_impact_find_unwritten(struct rule_context *ctx)
{
	struct names names = { .count = 0 };
	for (size_t n = 0; n < ctx->cluster->node_count && names.count == 0; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		if (ctx->causes.node_lost[n] != PROBLEM_NO_CAUSE && node->pcmk != NULL &&
		    node->pcmk->online != TRI_TRUE)
			names = down_resources_primaries_lost_with(ctx, node, NULL);
	}
	return names;
}

/* The VIPs in front of HAProxy that are down; else the only one that a problem reports; else none. */
static struct names user_impact_find_vips(struct rule_context *ctx)
{
	struct name_list vips = { 0 };
	struct map seen = { 0 };
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		PATH_FOREACH_LINK (route, ctx->path, *service) {
			const uint32_t vip = path_needed(ctx->path, route->to, HOP_VIP);
			if (vip != PATH_NONE && path_hop(ctx->path, vip)->state == HOP_DOWN &&
			    map_add(&seen, path_hop(ctx->path, vip)->name, 0))
				user_impact_add_name(ctx, &vips, path_hop(ctx->path, vip)->name);
		}
	}
	map_done(&seen);
	if (vips.count == 0 && ctx->impact.addresses_down == 1 && ctx->pacemaker != NULL)
		user_impact_add_name(
			ctx, &vips,
			text_or(down_resources_address(ctx, ctx->impact.address),
				resource_facts_id(
					&ctx->pacemaker->resources[ctx->impact.address])));
	return user_impact_names(&vips);
}

/* The impact of a break in front of the backends, or IMPACT_UNKNOWN. A VIP that is moving has no problem yet, and is left out. */
static struct impact user_impact_of_routes(struct rule_context *ctx)
{
	uint32_t broken = PATH_NONE;
	struct impact impact = user_impact_find_unreachable(ctx, &broken);
	if (broken != PATH_NONE && service_path_problem_of(ctx, broken) != PROBLEM_NO_CAUSE) {
		impact.kind = IMPACT_UNREACHABLE;
		impact.cause = path_statement(ctx->path, broken);
	} else if (ctx->impact.addresses_down > 0 ||
		   (broken != PATH_NONE && ctx->causes.stop_all != PROBLEM_NO_CAUSE)) {
		impact.kind = IMPACT_VIP_DOWN;
		impact.others = user_impact_find_vips(ctx);
		impact.unwritable = user_impact_find_unwritten(ctx);
	}
	return impact;
}

/* The services that fail because one that they need is down, or IMPACT_UNKNOWN. */
static struct impact user_impact_of_needs(struct rule_context *ctx)
{
	const struct path *path = ctx->path;
	struct impact impact = { .certainty = IMPACT_CERTAIN };
	struct name_list hit = { 0 };
	uint32_t first = PATH_NONE;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const uint32_t need = path_failed_need(path, *service);
		if (need == PATH_NONE || path_hop(path, need)->state != HOP_DOWN ||
		    (first != PATH_NONE && need != first))
			continue;
		first = need;
		user_impact_add_name(ctx, &hit, path_hop(path, *service)->name);
		if (path_hop(path, *service)->probable)
			impact.certainty = IMPACT_LIKELY;
	}
	if (first == PATH_NONE)
		return impact;
	const uint32_t root = path_root_cause(path, first);
	impact.kind = IMPACT_DEPENDENTS;
	impact.hit = user_impact_names(&hit);
	impact.cause = (struct statement){ .name = path_hop(path, first)->name,
					   .verb = VERB_IS,
					   .state = "down" };
	if (path_hop(path, root)->kind == HOP_RESOURCE)
		impact.cause = path_statement(path, root);
	return impact;
}

/* Whether a database is down that other services may need without holter knowing. */
static bool user_impact_is_database_down(const struct path *path)
{
	bool is_down = false;
	bool has_others = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if (hop->state != HOP_DOWN)
			has_others = has_others || hop->at != PATH_NONE;
		else if (!is_down)
			is_down = path_is_database(path, *service);
	}
	return is_down && has_others;
}

static bool user_impact_has_problem(const struct rule_context *ctx, enum problem_code code)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].id == code)
			return true;
	}
	return false;
}

/* Whether a node or resource is in maintenance, where Pacemaker does not monitor. */
static bool user_impact_is_unwatched(const struct rule_context *ctx)
{
	if (ctx->causes.maintenance_mode != PROBLEM_NO_CAUSE ||
	    user_impact_has_problem(ctx, PROBLEM_NODE_MAINTENANCE))
		return true;
	for (size_t k = 0; ctx->pacemaker != NULL && k < ctx->resources.abnormal_count; k++) {
		if (ctx->pacemaker->resources[ctx->resources.abnormal[k]].maintenance == TRI_TRUE)
			return true;
	}
	return false;
}

/* The event that the cluster would not survive. */
static enum impact_risk user_impact_find_risk(const struct rule_context *ctx,
					      const struct problem *worst)
{
	if (worst->id == PROBLEM_MAINTENANCE_MODE)
		return RISK_OF_NO_FAILOVER;
	if (worst->severity < SEVERITY_CRITICAL)
		return RISK_OF_NOTHING;
	if (user_impact_has_problem(ctx, PROBLEM_QUORUM_MARGIN))
		return RISK_OF_QUORUM;
	if (user_impact_has_problem(ctx, PROBLEM_FENCING_FAILED))
		return RISK_OF_FENCING;
	return user_impact_has_problem(ctx, PROBLEM_NODE_OFFLINE) ? RISK_OF_FEWER_NODES
								  : RISK_OF_UNKNOWN;
}

/* Resources that users may miss for a moment. Those that are being stopped on purpose do not count: users miss them for longer. */
static struct impact user_impact_of_moves(struct rule_context *ctx)
{
	struct name_list moving = { 0 };
	for (size_t k = 0; ctx->pacemaker != NULL && k < ctx->resources.abnormal_count &&
			   moving.count < ARRAY_SIZE(ctx->losses.names);
	     k++) {
		size_t i = ctx->resources.abnormal[k];
		const char *id = resource_facts_base(ctx, ctx->pacemaker->resources[i].id);
		bool again = moving.count > 0 && same_text(moving.items[moving.count - 1], id);
		if (id != NULL && !again &&
		    ctx->pacemaker->resources[i].role >= PCMK_ROLE_STARTING &&
		    !pcmk_is_kept_stopped(ctx->pacemaker, i))
			user_impact_add_name(ctx, &moving, id);
	}
	return (struct impact){ .kind = moving.count > 0 ? IMPACT_MOVING : IMPACT_UNKNOWN,
				.hit = user_impact_names(&moving),
				.hits_more = moving.count == ARRAY_SIZE(ctx->losses.names) };
}

/* A database serves nobody until its takeover ends, though Pacemaker may call it promoted already. NULL: there is no such one. */
static const struct application *user_impact_find_takeover(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		bool promotes = false;
		bool serves = false;
		for (size_t k = 0; a->class == APPLICATION_TRANSITIONAL && k < a->part_count; k++) {
			promotes = promotes || a->nodes[a->parts[k]].role == APPLICATION_PROMOTING;
			serves = serves || a->nodes[a->parts[k]].copy == COPY_SERVES;
		}
		if (promotes && !serves)
			return a;
	}
	return NULL;
}

/* The offline node to which HAProxy still sends clients of a service, or NULL. */
static const struct cluster_node *user_impact_unchecked_node(const struct cluster *c,
							     const struct cluster_service *service)
{
	for (size_t i = 0; service->servers_no_check > 0 && i < service->servers_total; i++) {
		const struct cluster_proxy *server = &c->proxies[service->first_server + i];
		if (proxy_views_is_unchecked_and_gone(c, server))
			return &c->nodes[server->node];
	}
	return NULL;
}

static bool user_impact_has_unchecked_node(const struct cluster *c, const struct cluster_service *s)
{
	return user_impact_unchecked_node(c, s) != NULL;
}

/* The services of which some requests go to a node that has gone, or IMPACT_UNKNOWN. */
static struct impact user_impact_of_unchecked(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	struct impact impact = { .hit = user_impact_find_backends(ctx,
								  user_impact_has_unchecked_node) };
	for (size_t i = 0; impact.hit.count > 0 && i < c->service_count; i++) {
		const struct cluster_node *node = user_impact_unchecked_node(c, &c->services[i]);
		if (node == NULL)
			continue;
		const bool is_same = impact.kind == IMPACT_UNKNOWN || impact.node == node->name;
		impact.node = is_same ? node->name : NULL;
		impact.kind = IMPACT_UNCHECKED;
	}
	return impact;
}

static bool user_impact_passes_checks(UNUSED const struct cluster *c,
				      const struct cluster_service *s)
{
	return s->servers_up > 0;
}

static bool user_impact_lacks_checks(UNUSED const struct cluster *c,
				     const struct cluster_service *s)
{
	return s->servers_up == 0 && s->servers_no_check > 0;
}

/* The impact if nothing is lost. */
static struct impact user_impact_without_losses(struct rule_context *ctx,
						const struct problem *worst)
{
	const struct cluster *c = ctx->cluster;
	const struct application *a = user_impact_find_takeover(c);
	if (a != NULL)
		return (struct impact){ .kind = IMPACT_TAKEOVER, .application = a };
	if (!down_resources_all_run(ctx))
		return user_impact_of_moves(ctx);
	const bool is_unwatched = user_impact_is_unwatched(ctx);
	if (worst->about.kind == THING_APPLICATION && !is_unwatched)
		a = FIND_BY(c->applications, c->application_count, resource, worst->about.name);
	if (a != NULL && a->class == APPLICATION_UNPROTECTED)
		return (struct impact){ .kind = IMPACT_UNPROTECTED, .application = a };
	struct impact impact = user_impact_of_unchecked(ctx);
	if (impact.kind != IMPACT_UNKNOWN)
		return impact;
	impact.kind = is_unwatched ? IMPACT_UNWATCHED : IMPACT_ALL_UP;
	impact.others = user_impact_find_backends(ctx, user_impact_lacks_checks);
	impact.has_backends = c->service_count > 0;
	impact.risk = user_impact_find_risk(ctx, worst);
	if (is_unwatched)
		impact.hit = user_impact_find_backends(ctx, user_impact_passes_checks);
	else
		impact.lacks_spare_node = impact.others.count == 0 &&
					  worst->id == PROBLEM_NODE_OFFLINE &&
					  user_impact_has_problem(ctx, PROBLEM_QUORUM_MARGIN);
	return impact;
}

static bool user_impact_do_servers_refuse(const struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].id == PROBLEM_BACKEND_DOWN &&
		    !proxy_views_do_servers_refuse(ctx, &ctx->items[i]))
			return false;
	}
	return true;
}

/* The VIP of a service if it has just one that is on a node, else PATH_NONE. `service` may be PATH_NONE. */
static uint32_t user_impact_only_vip(const struct path *path, uint32_t service)
{
	uint32_t only = PATH_NONE;
	if (service == PATH_NONE)
		return only;
	PATH_FOREACH_LINK (route, path, service) {
		const uint32_t vip = path_needed(path, route->to, HOP_VIP);
		if (vip == PATH_NONE || path_node_name(path, vip) == NULL || route->inferred ||
		    path_hop(path, route->to)->kind != HOP_ROUTE)
			continue;
		if (only != PATH_NONE)
			return PATH_NONE;
		only = vip;
	}
	return only;
}

/* Each HAProxy has its own view of the servers: a backend that is down in one may be up in those that are not monitored. */
static struct impact user_impact_of_backends(struct rule_context *ctx, struct impact impact,
					     const char *backend)
{
	const struct cluster *c = ctx->cluster;
	const size_t read = c->instance_count == 1 ? c->instances[0].node : CLUSTER_NONE;
	const uint32_t vip = user_impact_only_vip(ctx->path, path_service(ctx->path, backend));
	impact.kind = IMPACT_BACKEND_DOWN;
	impact.unread = unchecked_count_haproxies(c);
	impact.servers_refuse = user_impact_do_servers_refuse(ctx);
	if (read != CLUSTER_NONE && vip != PATH_NONE) {
		const struct hop *hop = path_hop(ctx->path, vip);
		impact.certainty = hop->node == read ? IMPACT_CERTAIN : IMPACT_POSSIBLE;
		impact.node = path_node_name(ctx->path, vip);
		impact.address = hop->name;
		return impact;
	}
	impact.certainty = impact.servers_refuse ? IMPACT_LIKELY : IMPACT_POSSIBLE;
	impact.node = read == CLUSTER_NONE ? NULL : c->nodes[read].name;
	return impact;
}

/* New clients of a full HAProxy wait until their program gives up. */
static struct impact user_impact_of_limit(struct rule_context *ctx, const char *instance)
{
	const struct cluster *c = ctx->cluster;
	struct name_list hit = { 0 };
	for (size_t i = 0; i < c->service_count; i++) {
		if (same_text(c->services[i].instance, instance))
			user_impact_add_name(ctx, &hit, c->services[i].name);
	}
	return (struct impact){ .kind = hit.count > 0 ? IMPACT_FULL : IMPACT_UNKNOWN,
				.hit = user_impact_names(&hit) };
}

/* A clone has lost its instance on `down`. Whether that was the primary is the first question. */
static struct impact user_impact_of_instance(struct rule_context *ctx, struct impact impact,
					     const char *down)
{
	const char *id = impact.hit.items[0];
	const size_t unit = cluster_resource_first(ctx->cluster, id);
	impact.kind = IMPACT_CLONE_UP;
	for (size_t n = 0; unit != CLUSTER_NONE && n < ctx->cluster->node_count; n++) {
		const char *node = ctx->cluster->nodes[n].name;
		if (same_text(node, down) ||
		    placement_role(ctx->cluster, unit, node) != PCMK_ROLE_PROMOTED)
			continue;
		impact.kind = IMPACT_PRIMARY_UP;
		impact.node = node;
		if (rules_has_code(ctx, rules_find(&ctx->causes.application_problems, id),
				   PROBLEM_DATA_UNPROTECTED))
			impact.risk = RISK_OF_NO_FAILOVER;
		break;
	}
	return impact;
}

/* The service of a problem about requests: "web" for the server "web/node1". */
static const char *user_impact_service_of(const struct problem *problem)
{
	return text_or(problem->about.proxy, problem->subject);
}

/* The services that are up and lose requests. */
static struct names user_impact_find_failing(struct rule_context *ctx)
{
	const char **items = arena_array(ctx->arena, ctx->count + 1, sizeof(*items));
	struct names names = { items, 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->severity < SEVERITY_WARNING || !service_path_loses_requests(p))
			continue;
		const char *service = user_impact_service_of(p);
		if (!text_is_among(ctx->losses.names,
				   MIN(ctx->losses.count, ARRAY_SIZE(ctx->losses.names)),
				   service) &&
		    map_add(&seen, service, 0))
			items[names.count++] = service;
	}
	map_done(&seen);
	return names;
}

const uint8_t *user_impact_request_losses(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	struct map gravest = { 0 }; /* severities by backend */
	uint8_t *losses = NULL;
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (!service_path_loses_requests(p) && p->id != PROBLEM_SERVER_FAILS_REQUESTS)
			continue;
		const char *service = user_impact_service_of(p);
		if (map_add_or_get(&gravest, service, p->severity) < p->severity)
			map_set(&gravest, service, p->severity);
		if (losses == NULL)
			losses = arena_array(ctx->arena, c->service_count + 1, sizeof(*losses));
	}
	for (size_t i = 0; losses != NULL && i < c->service_count; i++) {
		const size_t severity = map_get(&gravest, c->services[i].backend);
		losses[i] = severity == MAP_NONE ? SEVERITY_OK : (uint8_t)severity;
	}
	map_done(&gravest);
	return losses;
}

/* Whether a service has a server on the node that is still in use, and whose checks fail. */
static bool user_impact_is_failing_on(const struct cluster *c, const struct cluster_node *node,
				      const char *service)
{
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		if (server->failing && strcmp(server->row->proxy, service) == 0)
			return true;
	}
	return false;
}

/* Whether an offline node explains the lost requests of all services, and HAProxy's checks are about to notice it. */
static bool user_impact_is_being_dropped(struct rule_context *ctx, const struct cluster_node *node)
{
	if (node == NULL || node->pcmk == NULL || node->pcmk->online != TRI_FALSE)
		return false;
	const size_t lost = ctx->causes.node_lost[node - ctx->cluster->nodes];
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->severity >= SEVERITY_WARNING && service_path_loses_requests(p) &&
		    (rules_root(ctx, i) != lost ||
		     !user_impact_is_failing_on(ctx->cluster, node, user_impact_service_of(p))))
			return false;
	}
	return true;
}

/* Services lose requests, and nothing is down. IMPACT_UNKNOWN if the first problem says so already. */
static struct impact user_impact_of_requests(struct rule_context *ctx, const struct problem *worst,
					     const struct names *failing)
{
	if (failing->count == 0 || worst->of_clients)
		return (struct impact){ .kind = IMPACT_UNKNOWN };
	const struct cluster_node *node =
		cluster_node_find(ctx->cluster, subject_node(&worst->about));
	return (struct impact){ .kind = IMPACT_REQUESTS_FAIL,
				.hit = *failing,
				.node = user_impact_is_being_dropped(ctx, node) ? node->name
										: NULL };
}

/* The impact of what is down. "Only" takes a first problem that explains all of it, and no reason to suspect more. */
static struct impact user_impact_of_losses(struct rule_context *ctx, const struct problem *worst,
					   const struct names *failing)
{
	/* The search for losses ends when `losses.names` is full. */
	struct impact impact = { .kind = IMPACT_AT_LEAST,
				 .hit = user_impact_losses(ctx),
				 .hits_more = ctx->losses.count > ARRAY_SIZE(ctx->losses.names),
				 .others = *failing };
	if (ctx->impact.clients_lose || failing->count > 0 || !ctx->losses.are_named ||
	    impact.hits_more || user_impact_is_unwatched(ctx) ||
	    user_impact_of_unchecked(ctx).kind != IMPACT_UNKNOWN)
		return impact;
	if (worst->id == PROBLEM_BACKEND_DOWN && unchecked_count_haproxies(ctx->cluster) > 0)
		return user_impact_of_backends(ctx, impact, worst->about.proxy);
	/* This problem has a place only if its clone runs elsewhere. */
	if (ctx->losses.count == 1 && worst->id == PROBLEM_RESOURCE_STOPPED &&
	    worst->said.place != NULL && down_resources_all_run(ctx))
		return user_impact_of_instance(ctx, impact, worst->said.place);
	if (!user_impact_is_database_down(ctx->path))
		impact.kind = IMPACT_ONLY;
	impact.is_named = same_text(worst->said.name, impact.hit.items[0]);
	return impact;
}

struct impact user_impact_find(struct rule_context *ctx, const struct problem *worst)
{
	const struct impact unknown = { .kind = IMPACT_UNKNOWN };
	struct impact impact = ctx->impact.partition;
	if (impact.kind == IMPACT_UNKNOWN && worst->id == PROBLEM_HAPROXY_FULL)
		impact = user_impact_of_limit(ctx, worst->haproxy);
	if (impact.kind != IMPACT_UNKNOWN)
		return impact;
	if (worst->severity < SEVERITY_WARNING || (ctx->pacemaker != NULL && !ctx->pacemaker_now) ||
	    ctx->impact.may_run_unseen || ctx->causes.no_quorum != PROBLEM_NO_CAUSE)
		return unknown;

	impact = user_impact_of_routes(ctx);
	if (impact.kind == IMPACT_UNKNOWN)
		impact = user_impact_of_needs(ctx);
	if (impact.kind != IMPACT_UNKNOWN)
		return impact;

	if (!ctx->losses.are_known)
		return unknown;
	const struct names failing = user_impact_find_failing(ctx);
	if (ctx->losses.count > 0)
		return user_impact_of_losses(ctx, worst, &failing);
	if (ctx->impact.clients_lose || failing.count > 0)
		return user_impact_of_requests(ctx, worst, &failing);
	return user_impact_without_losses(ctx, worst);
}
