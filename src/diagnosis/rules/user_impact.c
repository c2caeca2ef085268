/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Works out what the current problems mean for users, such as which services are down. */

#include "diagnosis/rules/user_impact.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/path/resource_health.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/down_resources.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/service_path.h"
#include "diagnosis/wording/unchecked.h"
#include "model/live_incident.h"
#include "model/snapshot.h"
#include "model/visibility.h"

/* A sentence has room for this many names. */
#define NAMED_MAX 8

/* The services and resources that are affected. */
struct loss_list {
	struct impact_list names;
	enum problem_code first; /* of the problem that is listed first */
	struct map known; /* the same as a set */
	bool are_named; /* the first problem explains all of them */
};

/* `problem`: the one that reports the loss, or PROBLEM_NO_CAUSE. */
static void user_impact_add_loss(const struct rule_context *ctx, struct loss_list *losses,
				 const char *name, size_t problem)
{
	if (!map_add(&losses->known, name, 0))
		return;
	path_impact_add_name(ctx->arena, &losses->names, name);
	losses->are_named =
		losses->are_named && rules_has_code(ctx, rules_root(ctx, problem), losses->first);
}

/* The name of the loss that a problem reports. The problem of an application names one primitive of a clone. */
static const char *user_impact_lost_name(const struct rule_context *ctx, size_t problem)
{
	const struct problem *p = &ctx->items[problem];
	const char *subject = text_or(subject_resource(&p->about), p->subject);
	const size_t first = cluster_resource_first(ctx->cluster, subject);
	const char *unit = first == CLUSTER_NONE ? subject : resource_facts_unit_id(ctx, first);
	return hops_on(ctx, HOP_APPLICATION, unit, ANY_APPLICATION) == problem ? unit : subject;
}

/* Whether a HAProxy has not given its first answer yet. */
static bool user_impact_is_balancer_awaited(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && source->section == NULL &&
		    visibility_of(source) == VISIBILITY_AWAITED)
			return true;
	}
	return false;
}

/* Whether every source is current, so that nothing can be down unnoticed. */
static bool user_impact_is_known(const struct rule_context *ctx)
{
	if (!ctx->path->knows_resources || !ctx->pacemaker_now || !ctx->haproxy_now ||
	    user_impact_is_balancer_awaited(ctx->cluster->snapshot))
		return false;
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].severity >= SEVERITY_UNKNOWN &&
		    ctx->items[i].kind >= PROBLEM_DOUBT)
			return false;
	}
	return true;
}

/* Adds what is down on the path, whether or not a problem reports it yet. */
static void user_impact_add_down_hops(const struct rule_context *ctx, struct loss_list *losses)
{
	const struct path *path = ctx->path;
	VEC_FOREACH (const uint32_t, resource, &path->down_resources) {
		const struct pcmk_resource *r =
			ctx->cluster->resources[path_hop(path, *resource)->at].pcmk;
		if (!pacemaker_is_fence_device(r) && r->orphaned != TRI_TRUE &&
		    !resource_facts_is_connection(ctx, r->id))
			user_impact_add_loss(ctx, losses, resource_facts_id(r),
					     causality_explain(ctx, *resource));
	}
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		/* A service without HAProxy goes by its resources, and errors count as lost requests. */
		if (hop->state == HOP_DOWN && hop->at != PATH_NONE &&
		    path_hop(path, hop->root)->fault != FAULT_ERRORS)
			user_impact_add_loss(ctx, losses, path_impact_shared_name(path, hop->name),
					     causality_explain(ctx, *service));
	}
}

/* A problem may also harm something that is up on the path, as an expired certificate or a second primary does. */
static struct loss_list user_impact_find_losses(const struct rule_context *ctx,
						const struct problem *worst)
{
	struct loss_list losses = { .first = worst->id, .are_named = true };
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->kind != PROBLEM_LOSS || p->severity < SEVERITY_WARNING || p->over)
			continue;
		if (!service_path_loses_requests(p) && p->about.kind != ENTITY_CLUSTER &&
		    !resource_facts_is_connection(ctx, subject_resource(&p->about)))
			user_impact_add_loss(
				ctx, &losses,
				path_impact_shared_name(ctx->path, user_impact_lost_name(ctx, i)),
				i);
	}
	user_impact_add_down_hops(ctx, &losses);
	map_give(&losses.known, ctx->scratch);
	return losses;
}

/* The services that pass health checks, or those that are up without any. */
static struct names user_impact_find_backends(struct rule_context *ctx, bool are_checked)
{
	struct impact_list names = { 0 };
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const uint32_t backend = path_needed(
			ctx->path, path_needed(ctx->path, *service, HOP_ROUTE), HOP_BACKEND);
		if (backend == PATH_NONE || path_hop(ctx->path, backend)->state == HOP_DOWN)
			continue;
		const struct cluster_service *s =
			&ctx->cluster->services[path_hop(ctx->path, backend)->at];
		if ((s->servers_up > 0) == are_checked &&
		    !path_impact_is_duplicate(ctx->path, *service))
			path_impact_add_name(ctx->arena, &names, s->name);
	}
	return path_impact_names(&names);
}

/* Resources without a promoted instance, since it was on a lost node. An unclean node that is online still has its own. */
static struct names user_impact_find_unwritten(struct rule_context *ctx)
{
	struct names names = { .count = 0 };
	for (size_t n = 0; n < ctx->cluster->node_count && names.count == 0; n++) {
		const struct cluster_node *node = &ctx->cluster->nodes[n];
		if (hops_node_has(ctx, n, ANY_NODE_LOSS) && node->pcmk != NULL &&
		    node->pcmk->online != TRI_TRUE)
			names = down_resources_primaries_lost_with(ctx, node, NULL);
	}
	return names;
}

/* The impact of a break in front of the backends, or IMPACT_UNKNOWN. */
static struct impact user_impact_of_routes(struct rule_context *ctx)
{
	uint32_t broken = PATH_NONE;
	struct impact impact = path_impact_find_unreachable(ctx->path, &ctx->impact.down_vips,
							    ctx->arena, &broken);
	if (broken != PATH_NONE && causality_problem_of(ctx, broken) != PROBLEM_NO_CAUSE) {
		impact.kind = IMPACT_UNREACHABLE;
		impact.cause = path_statement(ctx->path, broken);
	} else if (ctx->impact.down_vips.count > 0) {
		impact.kind = IMPACT_VIP_DOWN;
		impact.others = path_impact_down_entries(ctx->path, ctx->arena);
		if (impact.others.count == 0)
			impact.others = ctx->impact.down_vips;
		impact.unwritable = user_impact_find_unwritten(ctx);
	}
	return impact;
}

/* Whether a node or resource is in maintenance, where Pacemaker does not monitor. */
static bool user_impact_is_unwatched(const struct rule_context *ctx)
{
	if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE) || rules_has(ctx, PROBLEM_NODE_MAINTENANCE))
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
	if (rules_has(ctx, PROBLEM_QUORUM_MARGIN))
		return RISK_OF_QUORUM;
	if (rules_has(ctx, PROBLEM_FENCING_FAILED))
		return RISK_OF_FENCING;
	return rules_has(ctx, PROBLEM_NODE_OFFLINE) ? RISK_OF_FEWER_NODES : RISK_OF_UNKNOWN;
}

/* Resources that users may miss for a moment. Those that are being stopped on purpose do not count: users miss them for longer. */
static struct impact user_impact_of_moves(struct rule_context *ctx)
{
	struct impact_list moving = { 0 };
	VEC_FOREACH (const uint32_t, resource, &ctx->path->moving_resources) {
		const struct hop *hop = path_hop(ctx->path, *resource);
		/* The target-role of a clone may be on its primitive. */
		const size_t leaf = pcmk_subtree_end(ctx->pacemaker, hop->at) - 1;
		if (hop->name != NULL && moving.count < NAMED_MAX &&
		    !pcmk_is_kept_stopped(ctx->pacemaker, leaf))
			path_impact_add_name(ctx->arena, &moving, hop->name);
	}
	return (struct impact){ .kind = moving.count > 0 ? IMPACT_MOVING : IMPACT_UNKNOWN,
				.hit = path_impact_names(&moving),
				.hits_more = moving.count == NAMED_MAX };
}

/* The impact if nothing is lost. */
static struct impact user_impact_without_losses(struct rule_context *ctx,
						const struct problem *worst)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i = 0; i < c->application_count; i++) {
		const uint32_t hop = hops_lookup(ctx, HOP_APPLICATION, c->applications[i].resource);
		if (path_has_fault(ctx->path, hop, FAULT_TAKEOVER))
			return (struct impact){ .kind = IMPACT_TAKEOVER,
						.application = &c->applications[i] };
	}
	if (!path_impact_do_all_run(ctx->path))
		return user_impact_of_moves(ctx);
	const bool is_unwatched = user_impact_is_unwatched(ctx);
	if (!is_unwatched && path_has_fault(ctx->path, worst->hop, FAULT_UNPROTECTED))
		return (struct impact){
			.kind = IMPACT_UNPROTECTED,
			.application = &c->applications[path_hop(ctx->path, worst->hop)->at]
		};
	struct impact impact = path_impact_of_unchecked(ctx->path, ctx->arena);
	if (impact.kind != IMPACT_UNKNOWN || path_impact_is_in_doubt(ctx->path) ||
	    worst->id == PROBLEM_LINK_ALL_DOWN || worst->id == PROBLEM_STOP_ALL_RESOURCES)
		return impact;
	impact.kind = is_unwatched ? IMPACT_UNWATCHED : IMPACT_ALL_UP;
	impact.others = user_impact_find_backends(ctx, false);
	impact.has_backends = c->service_count > 0;
	impact.risk = user_impact_find_risk(ctx, worst);
	if (is_unwatched)
		impact.hit = user_impact_find_backends(ctx, true);
	else
		impact.lacks_spare_node = impact.others.count == 0 &&
					  worst->id == PROBLEM_NODE_OFFLINE &&
					  rules_has(ctx, PROBLEM_QUORUM_MARGIN);
	return impact;
}

static bool user_impact_do_servers_refuse(const struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (ctx->items[i].id == PROBLEM_BACKEND_DOWN &&
		    ctx->items[i].severity > SEVERITY_INFO &&
		    !proxy_views_do_servers_refuse(ctx, &ctx->items[i]))
			return false;
	}
	return true;
}

/* Each HAProxy has its own view of the servers: a backend that is down in one may be up in those that are not monitored. */
static struct impact user_impact_of_backends(struct rule_context *ctx, struct impact impact,
					     const char *backend)
{
	const struct cluster *c = ctx->cluster;
	const size_t read = c->instance_count == 1 ? c->instances[0].node : CLUSTER_NONE;
	const uint32_t vip = path_impact_only_vip(ctx->path, path_service(ctx->path, backend));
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
	impact.node = cluster_node_name(c, read);
	return impact;
}

/* New clients of a full HAProxy wait until their program gives up. */
static struct impact user_impact_of_limit(struct rule_context *ctx, const char *instance)
{
	const struct cluster *c = ctx->cluster;
	struct impact_list hit = { 0 };
	for (size_t i = 0; i < c->service_count; i++) {
		if (path_backend(ctx->path, i) != PATH_NONE &&
		    same_text(c->services[i].instance, instance))
			path_impact_add_name(ctx->arena, &hit, c->services[i].name);
	}
	return (struct impact){ .kind = hit.count > 0 ? IMPACT_FULL : IMPACT_UNKNOWN,
				.hit = path_impact_names(&hit) };
}

/* A clone has lost an instance. Whether that was the primary is the first question. */
static struct impact user_impact_of_instance(struct rule_context *ctx, struct impact impact)
{
	const char *id = impact.hit.items[0];
	const size_t unit = cluster_resource_first(ctx->cluster, id);
	const struct resource_health left = unit == CLUSTER_NONE
						    ? (struct resource_health){ 0 }
						    : resource_health_of(ctx->cluster, unit);
	impact.kind = IMPACT_CLONE_UP;
	if (left.promoted == 0 || left.node == NULL)
		return impact;
	impact.kind = IMPACT_PRIMARY_UP;
	impact.node = left.node;
	if (hops_has(ctx, HOP_APPLICATION, id, PROBLEM_DATA_UNPROTECTED))
		impact.risk = RISK_OF_NO_FAILOVER;
	return impact;
}

/* Whether clients lose requests or wait, although their services are up. */
static bool user_impact_do_clients_suffer(const struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->severity >= SEVERITY_WARNING && !p->over &&
		    (p->of_clients || service_path_loses_requests(p)))
			return true;
	}
	return ctx->path->losing.count > 0;
}

/* The services that are up and lose requests. */
static struct names user_impact_find_failing(struct rule_context *ctx,
					     const struct loss_list *losses)
{
	struct impact_list failing = { 0 };
	VEC_FOREACH (const uint32_t, hop, &ctx->path->losing) {
		const char *name = path_hop(ctx->path, *hop)->name;
		if (map_get(&losses->known, name) == MAP_NONE)
			path_impact_add_name(ctx->arena, &failing, name);
	}
	return path_impact_names(&failing);
}

/* Whether a service has a server on the node that is still in use, and whose checks fail. */
static bool user_impact_is_failing_on(const struct cluster *c, const struct cluster_node *node,
				      const char *service)
{
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		if (server->failing && same_text(server->row->proxy, service))
			return true;
	}
	return false;
}

/* Whether an offline node explains the lost requests of all services, and HAProxy's checks are about to notice it. */
static bool user_impact_is_being_dropped(struct rule_context *ctx, const struct cluster_node *node)
{
	if (node == NULL || !pacemaker_node_is_offline(node->pcmk))
		return false;
	const size_t lost = hops_on_node(ctx, (size_t)(node - ctx->cluster->nodes), ANY_NODE_LOSS);
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (p->severity >= SEVERITY_WARNING && service_path_loses_requests(p) &&
		    (rules_root(ctx, i) != lost ||
		     !user_impact_is_failing_on(ctx->cluster, node, p->about.proxy)))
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
					   const struct loss_list *losses,
					   const struct names *failing)
{
	struct impact impact = { .kind = IMPACT_AT_LEAST,
				 .hit = path_impact_names(&losses->names),
				 .others = *failing };
	if (user_impact_do_clients_suffer(ctx) || !losses->are_named ||
	    impact.hit.count > NAMED_MAX || user_impact_is_unwatched(ctx) ||
	    path_impact_of_unchecked(ctx->path, ctx->arena).kind != IMPACT_UNKNOWN)
		return impact;
	if (worst->id == PROBLEM_BACKEND_DOWN && unchecked_count_haproxies(ctx->cluster) > 0)
		return user_impact_of_backends(ctx, impact, worst->about.proxy);
	/* This problem has a node only if its clone runs elsewhere. */
	if (impact.hit.count == 1 && worst->id == PROBLEM_RESOURCE_STOPPED && worst->node != NULL &&
	    path_impact_do_all_run(ctx->path))
		return user_impact_of_instance(ctx, impact);
	if (!path_impact_is_database_down(ctx->path))
		impact.kind = IMPACT_ONLY;
	impact.is_named = same_text(worst->about.name, impact.hit.items[0]);
	return impact;
}

static struct impact user_impact_of_problem(struct rule_context *ctx, const struct problem *worst)
{
	const struct impact unknown = { .kind = IMPACT_UNKNOWN };
	struct impact impact = path_impact_of_partition(ctx->path);
	if (impact.kind == IMPACT_UNKNOWN && worst->id == PROBLEM_HAPROXY_FULL)
		impact = user_impact_of_limit(ctx, worst->haproxy);
	if (impact.kind != IMPACT_UNKNOWN)
		return impact;
	/* Nothing shows which clients check a certificate. */
	if (worst->id == PROBLEM_CERTIFICATE_ENDED)
		return unknown;
	if (worst->severity < SEVERITY_WARNING || (ctx->pacemaker != NULL && !ctx->pacemaker_now) ||
	    ctx->impact.may_run_unseen || rules_has(ctx, PROBLEM_NO_QUORUM))
		return unknown;

	impact = user_impact_of_routes(ctx);
	if (impact.kind == IMPACT_UNKNOWN)
		impact = path_impact_of_needs(ctx->path, ctx->arena);
	if (impact.kind != IMPACT_UNKNOWN)
		return impact;

	if (!user_impact_is_known(ctx))
		return unknown;
	const struct loss_list losses = user_impact_find_losses(ctx, worst);
	const struct names failing = user_impact_find_failing(ctx, &losses);
	if (losses.names.count > 0)
		return user_impact_of_losses(ctx, worst, &losses, &failing);
	if (user_impact_do_clients_suffer(ctx))
		return user_impact_of_requests(ctx, worst, &failing);
	return user_impact_without_losses(ctx, worst);
}

/* The services that the headline counts. Those that are not down are only probably failing if all
 * are inferred. */
static struct impact user_impact_of_incident(struct rule_context *ctx,
					     const struct live_incident *incident)
{
	const struct names *services = &incident->services;
	struct impact_list hit = { 0 };
	size_t down = 0;
	bool is_inferred = true;
	/* They are in the order of all that are hit, which begins with those that are down. */
	for (size_t i = 0; i < live_incident_count_hit(incident) && hit.count < services->count;
	     i++) {
		const char *name = live_incident_hit(incident, i);
		if (!same_text(name, services->items[hit.count]))
			continue;
		path_impact_add_name(ctx->arena, &hit, name);
		const uint32_t service = path_service(ctx->path, name);
		const struct hop *hop = service == PATH_NONE ? NULL : path_hop(ctx->path, service);
		if (i < incident->down.count)
			down++;
		else
			is_inferred &= hop != NULL && hop->probable && !path_impact_is_counted(hop);
	}
	is_inferred &= hit.count > down;
	return (struct impact){ .kind = IMPACT_LISTED,
				.certainty = is_inferred ? IMPACT_LIKELY : IMPACT_CERTAIN,
				.hit = path_impact_names(&hit),
				.others = { hit.items, down } };
}

/* Whether an impact names just these of HAProxy's services. The others go by their resources. */
static bool user_impact_agrees(const struct path *path, const struct impact *impact,
			       const struct names *services)
{
	const struct names *const lists[] = { &impact->hit, services };
	struct map all = { 0 };
	size_t counts[2] = { 0 };
	size_t distinct = 0;
	for (size_t k = 0; k < ARRAY_SIZE(lists); k++) {
		for (size_t i = 0; i < lists[k]->count; i++) {
			const uint32_t service = path_service(path, lists[k]->items[i]);
			if (service == PATH_NONE || path_hop(path, service)->at == PATH_NONE)
				continue;
			counts[k]++;
			distinct += map_add(&all, lists[k]->items[i], i);
		}
	}
	map_done(&all);
	return counts[0] == distinct && counts[1] == distinct;
}

struct impact user_impact_find(struct rule_context *ctx, const struct problems *problems)
{
	const struct live_incident *first = live_incident_first(problems);
	const size_t lead = first == NULL || first->lead == PROBLEM_NO_CAUSE ? 0 : first->lead;
	const struct impact impact = user_impact_of_problem(ctx, &problems->items[lead]);
	if (first == NULL || first->down.count + first->failing.count == 0 ||
	    ctx->path->partition.unseen.count > 0)
		return impact;
	const struct impact listed = user_impact_of_incident(ctx, first);
	/* The recovery is not confirmed yet. */
	if (impact.kind == IMPACT_ALL_UP)
		return (struct impact){ .kind = IMPACT_UNKNOWN };
	/* The problem names its one service itself. */
	if (impact.kind == IMPACT_UNKNOWN && live_incident_count_hit(first) == 1)
		return impact;
	return user_impact_agrees(ctx->path, &impact, &listed.hit) ? impact : listed;
}
