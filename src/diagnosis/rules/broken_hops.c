/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on faults that no component reports, because each one looks healthy by itself: they only show on the service path. */

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/vip.h"
#include "model/network/network.h"
#include "model/remedy.h"
#include "model/source_title.h"
#include "model/visibility.h"

/* A route on which a hop has a fault. */
struct broken_route {
	uint32_t service;
	uint32_t vip;
	uint32_t hop;
};

/* Calls `report` for each route on which the hop of a kind has this fault. */
static void broken_hops_find(struct rule_context *ctx, enum hop_kind kind, enum hop_fault fault,
			     void (*report)(struct rule_context *, const struct broken_route *))
{
	if (ctx->pacemaker != NULL && !ctx->pacemaker_now)
		return;
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		if (path_hop(ctx->path, *service)->state < HOP_DEGRADED)
			continue;
		PATH_FOREACH_LINK (link, ctx->path, *service) {
			const struct broken_route route = {
				.service = *service,
				.vip = path_needed(ctx->path, link->to, HOP_VIP),
				.hop = path_needed(ctx->path, link->to, kind),
			};
			if (route.vip != PATH_NONE && path_has_fault(ctx->path, route.hop, fault))
				report(ctx, &route);
		}
	}
}

/* The command that moves a VIP away from its node; NULL if Pacemaker does not manage it. */
static const struct remedy_step *broken_hops_move_step(struct rule_context *ctx, uint32_t vip)
{
	const uint32_t managed = path_needed(ctx->path, vip, HOP_RESOURCE);
	if (managed == PATH_NONE)
		return NULL;
	const struct pcmk_resource *r =
		&ctx->pacemaker->resources[path_hop(ctx->path, managed)->at];
	if (r->parent >= 0)
		r = &ctx->pacemaker->resources[r->parent];
	return rules_do(ctx, DO_MOVE, resource_facts_id(r));
}

static void broken_hops_report_haproxy(struct rule_context *ctx, const struct broken_route *route)
{
	const struct hop *hop = path_hop(ctx->path, route->hop);
	/* vip_holders.c reports the HAProxy behind a VIP of keepalived. */
	if (hop->at == PATH_NONE || path_needed(ctx->path, route->vip, HOP_RESOURCE) == PATH_NONE)
		return;
	const struct snapshot_source *source = &ctx->cluster->snapshot->sources[hop->at];
	const char *node = path_node_name(ctx->path, route->hop);
	struct problem *p = rules_add_balancer(ctx, text_or(source->instance, source->name));
	if (p == NULL)
		return;
	p->node = node;
	p->statement = path_statement(ctx->path, route->hop);
	p->statement.is_effect = true;
	p->statement.why = rules_words(ctx, "it holds VIP ", path_hop(ctx->path, route->vip)->name);
	p->about.node = node;
	p->evidence = rules_words(
		ctx, SOURCE_TITLE(source->name), ": state=", fetch_state_name(source->status.state),
		source->status.reason[0] == '\0' ? "" : ", ", source->status.reason);
	if (visibility_is_current(source))
		p->evidence = rules_words(ctx, node, ": the haproxy process is suspended");
	grade_by_hop(p, ctx->path, route->hop);
	if (hop->suspected) {
		grade_set_basis(p, BASIS_INFERRED);
		/* It may be only holter's connection, and a move would interrupt working services. */
		p->statement.why =
			rules_words(ctx, p->statement.why, ", and holter cannot reach the host");
		p->advice.then =
			rules_if(ctx, "try a service from a client; if it fails, move the VIP",
				 broken_hops_move_step(ctx, route->vip));
	} else {
		p->advice.first = broken_hops_move_step(ctx, route->vip);
		p->advice.then =
			rules_manual_step(ctx, rules_words(ctx, "then restart HAProxy on ", node));
	}
	hops_attach(ctx, p, route->hop);
}

void rule_haproxy_not_responding(struct rule_context *ctx)
{
	broken_hops_find(ctx, HOP_HAPROXY, FAULT_NOT_RESPONDING, broken_hops_report_haproxy);
	if (!ctx->pacemaker_now || ctx->cluster->instance_count > 0)
		return;
	/* No other HAProxy lists its services, so there are no routes. */
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		const struct broken_route route = { PATH_NONE, entry->vip, entry->haproxy };
		if (path_has_fault(ctx->path, entry->haproxy, FAULT_NOT_RESPONDING))
			broken_hops_report_haproxy(ctx, &route);
	}
}

static void broken_hops_report_missing(struct rule_context *ctx, const struct broken_route *route)
{
	const char *name = path_hop(ctx->path, route->hop)->name;
	const char *vip = path_hop(ctx->path, route->vip)->name;
	const char *node = path_node_name(ctx->path, route->hop);
	const struct entity about = { ENTITY_BACKEND, name, node, name };
	/* HAProxys are reloaded one after the other. */
	struct problem *p = rules_settles(ctx, name, ctx->limits->reload_ms)
				    ? rules_add_about(ctx, name, about)
				    : NULL;
	if (p == NULL)
		return;
	p->statement = path_statement(ctx->path, route->hop);
	p->statement.why = rules_words(ctx, "VIP ", vip, " is there, and its HAProxy lacks it");
	p->statement.whys = rules_words(ctx, "VIP ", vip, " is there, and its HAProxy lacks them");
	p->evidence =
		rules_text(ctx, "HAProxy on %s has backend %s, but the one on %s does not",
			   ctx->cluster->services[path_hop(ctx->path, route->service)->at].instance,
			   name, node);
	p->advice.first = broken_hops_move_step(ctx, route->vip);
	p->advice.then = rules_manual_step(
		ctx, rules_words(ctx, "then update haproxy.cfg on ", node, " and reload it"));
	hops_attach(ctx, p, route->hop);
}

void rule_backend_missing(struct rule_context *ctx)
{
	broken_hops_find(ctx, HOP_BACKEND, FAULT_MISSING, broken_hops_report_missing);
}

/* The colocation that keeps a VIP with the replicas of a clone, or NULL. */
static const struct cib_constraint *
broken_hops_find_misplacement(const struct rule_context *ctx, const char *vip, const char *clone)
{
	const struct cib *cib = rules_cib(ctx);
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind == CIB_COLOCATION && c->id != NULL && same_text(c->resource, vip) &&
		    same_text(c->with, clone) && value_score(c->score) > 0 &&
		    value_role_named(c->with_role) == PCMK_ROLE_UNPROMOTED)
			return c;
	}
	return NULL;
}

/* No move overrides such a colocation. */
static void broken_hops_blame_colocation(struct rule_context *ctx, struct problem *p,
					 const struct cib_constraint *c)
{
	const char *role = same_text(c->with_role, "Slave") ? "Master" : "Promoted";
	const char *text =
		rules_words(ctx, "colocate ", c->resource, " with the promoted ", c->with);
	const char *xml = rules_words(ctx, "<rsc_colocation id=\"", c->id, "\" with-rsc-role=\"",
				      role, "\"/>");
	remedy_add(&p->steps, ctx->arena,
		   REMEDY_RUN(ctx->arena, REMEDY_RISK_STOPS, NULL, text, "cibadmin", "--modify",
			      "--xml-text", xml));
	p->statement.then = rules_words(ctx, "colocation ", c->id, " keeps it there");
	p->evidence = rules_words(ctx, "cib: ", c->id, " with-rsc-role=", c->with_role);
}

void rule_vip_on_replica(struct rule_context *ctx)
{
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const uint32_t vip = path_needed(ctx->path, *service, HOP_VIP);
		if (!ctx->pacemaker_now || !path_has_fault(ctx->path, vip, FAULT_WRONG_NODE))
			continue;
		const char *id = ctx->cluster->vips[path_hop(ctx->path, vip)->at].id;
		/* Its first link is to its own resource. */
		const struct path_link *last =
			path_link_at(ctx->path, path_hop(ctx->path, vip)->last_link);
		if (last == NULL)
			continue;
		const uint32_t primary = last->to;
		struct problem *p = interrupted_is_noticed(ctx, id)
					    ? rules_add(ctx, ENTITY_RESOURCE, id)
					    : NULL;
		if (p == NULL)
			continue;
		const char *clone = path_hop(ctx->path, primary)->name;
		const char *node = path_node_name(ctx->path, primary);
		p->node = path_node_name(ctx->path, vip);
		p->statement = (struct statement){
			.name = id,
			.verb = VERB_IS,
			.state = "on a replica",
			.location = p->node,
			.is_effect = true,
			.why = rules_words(ctx, "writes to ", path_hop(ctx->path, vip)->name,
					   " fail"),
		};
		p->evidence =
			rules_text(ctx,
				   "pacemaker: %s is promoted on %s; cib: %s is meant for the "
				   "primary, and no colocation keeps it there",
				   clone, text_or(node, "other nodes"), id);
		rules_concern(ctx, p, ENTITY_RESOURCE, clone);
		hops_attach(ctx, p, vip);
		grade_by_hop(p, ctx->path, vip);
		const struct cib_constraint *wrong = broken_hops_find_misplacement(ctx, id, clone);
		if (wrong != NULL) {
			broken_hops_blame_colocation(ctx, p, wrong);
			continue;
		}
		p->advice.first = node == NULL ? NULL : rules_do(ctx, DO_MOVE, id, node);
		p->advice.then = rules_manual_step(
			ctx, rules_words(ctx, node == NULL ? "" : "then ", "colocate ", id,
					 " with the promoted ", clone));
	}
}

static void broken_hops_manual_step(struct rule_context *ctx, struct problem *p,
				    enum remedy_task task, const char *text)
{
	struct remedy_step step = remedy_manual(task, p->subject, p->node, text);
	step.goal = GOAL_PROBLEM_GONE;
	remedy_add(&p->steps, ctx->arena, step);
}

static void broken_hops_advise_unblock(struct rule_context *ctx, struct problem *p,
				       const char *node)
{
	broken_hops_manual_step(
		ctx, p, MANUAL_UNBLOCK,
		rules_words(ctx, "check the firewalls, routes and ARP entries between clients and ",
			    node));
}

static void broken_hops_report_unreached(struct rule_context *ctx, uint32_t vip, uint32_t probe)
{
	const struct network_probe *failed =
		&network_of(ctx->cluster)->probes[path_hop(ctx->path, probe)->at];
	const struct cluster_vip *own = &ctx->cluster->vips[path_hop(ctx->path, vip)->at];
	const char *node = path_node_name(ctx->path, vip);
	const char *probed = network_probe_address(failed, ctx->scratch);
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, own->id);
	if (p == NULL)
		return;
	p->node = node;
	p->statement = (struct statement){
		.kind = "VIP",
		.name = text_or(own->address, own->id),
		.verb = VERB_IS,
		.state = "unreachable",
		.location = p->node,
		.reason = failed->reason,
		.why = "connections get no response, and are probably filtered"
	};
	p->evidence = rules_words(ctx, "pacemaker: ", own->id, " is started on ", node,
				  "; probe: ", failed->url, ": no TCP connection");
	hops_attach(ctx, p, hops_get(ctx, HOP_BACKEND, failed->service));
	grade_by_hop(p, ctx->path, probe);
	if (probed != NULL && own->address != NULL &&
	    !facts_is_same_address(probed, own->address)) {
		probed = p->statement.name = arena_strdup(ctx->arena, probed);
		hops_attach(ctx, p, hops_get(ctx, HOP_VIP, probed));
		p->statement.location = p->node = NULL;
		p->statement.why = rules_words(ctx, own->id, " has the address ", own->address);
		broken_hops_manual_step(ctx, p, MANUAL_OTHER,
					rules_words(ctx, "check the ip parameter of ", own->id));
		return;
	}
	broken_hops_advise_unblock(ctx, p, node);
}

/* A probe that has timed out twice would have arrived within this time. */
#define UNREACHED_S 2

/* Whether a HAProxy has no new connections for a route, and none that a probe may be waiting on. */
static bool broken_hops_is_unreached(const struct rule_context *ctx, uint32_t route,
				     const struct network_probe *probe)
{
	const struct cluster *c = ctx->cluster;
	const uint32_t frontend = path_needed(ctx->path, route, HOP_FRONTEND);
	const uint32_t backend = path_needed(ctx->path, route, HOP_BACKEND);
	if (path_hop(ctx->path, route)->state != HOP_OK || frontend == PATH_NONE ||
	    backend == PATH_NONE)
		return false;
	const int64_t *front = c->proxies[path_hop(ctx->path, frontend)->at].row->numbers;
	const int64_t *back =
		c->proxies[c->services[path_hop(ctx->path, backend)->at].backend_row].row->numbers;
	return (probe->is_refused || front[HAP_SCUR] == 0) && front[HAP_RATE] == 0 &&
	       (back[HAP_STOT] == 0 || back[HAP_LASTSESS] >= UNREACHED_S);
}

/* The first route of a service, if each has a VIP and none is reached; else PATH_NONE. */
static uint32_t broken_hops_find_unreached(const struct rule_context *ctx, uint32_t service,
					   const struct network_probe *probe)
{
	PATH_FOREACH_LINK (link, ctx->path, service) {
		if (path_hop(ctx->path, link->to)->kind == HOP_ROUTE &&
		    (link->inferred || path_needed(ctx->path, link->to, HOP_VIP) == PATH_NONE ||
		     path_node_name(ctx->path, link->to) == NULL ||
		     !broken_hops_is_unreached(ctx, link->to, probe)))
			return PATH_NONE;
	}
	return path_needed(ctx->path, service, HOP_ROUTE);
}

/* Whether other services still get requests through a VIP, so that only a port is blocked. */
static bool broken_hops_is_vip_used(const struct rule_context *ctx, uint32_t vip,
				    const struct network_probe *probe)
{
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		PATH_FOREACH_LINK (link, ctx->path, *service) {
			if (path_needed(ctx->path, link->to, HOP_VIP) == vip &&
			    !broken_hops_is_unreached(ctx, link->to, probe))
				return true;
		}
	}
	return false;
}

static void broken_hops_explain_blocked(struct rule_context *ctx, struct problem *p,
					const struct network_probe *probe, const char *node)
{
	p->node = node;
	p->statement = (struct statement){
		.kind = "VIP",
		.name = p->subject,
		.verb = VERB_IS,
		.state = "unreachable",
		.location = p->node,
		.why = rules_words(ctx, "requests for ", probe->service,
				   probe->is_refused ? " are refused" : " time out",
				   " before they reach HAProxy"),
	};
	p->evidence =
		rules_words(ctx, "probe: ", probe->url, ": ", text_or(probe->reason, "failed"),
			    "; haproxy on ", node, ": ", probe->service, " has no new sessions");
	if (!network_is_probe_diverted(ctx->cluster, probe, ctx->scratch)) {
		p->statement.then = "probably filtered on the way";
		broken_hops_advise_unblock(ctx, p, node);
		return;
	}
	p->statement.then = rules_words(ctx, "ARP resolves it to another host, ", probe->mac);
	remedy_add(&p->steps, ctx->arena,
		   remedy_manual(MANUAL_STOP_INTERFERENCE, p->subject, NULL,
				 rules_words(ctx, "find the host with MAC ", probe->mac,
					     ", and remove ", p->subject,
					     " from it unless it is a router")));
	broken_hops_advise_unblock(ctx, p, node);
}

static void broken_hops_report_blocked(struct rule_context *ctx, uint32_t route,
				       const struct network_probe *probe)
{
	const uint32_t vip = path_needed(ctx->path, route, HOP_VIP);
	const char *address = path_hop(ctx->path, vip)->name;
	const bool is_used = broken_hops_is_vip_used(ctx, vip, probe);
	/* Then the refusal has come from the VIP, which is reachable. */
	if (is_used && probe->is_refused &&
	    !network_is_probe_diverted(ctx->cluster, probe, ctx->scratch))
		return;
	struct problem *p = rules_add(ctx, ENTITY_VIP, address);
	if (p != NULL)
		broken_hops_explain_blocked(ctx, p, probe, path_node_name(ctx->path, vip));
	else
		p = rules_added(ctx, address);
	if (p == NULL)
		return;
	const uint32_t broken = is_used ? path_needed(ctx->path, route, HOP_FRONTEND) : vip;
	path_hop(ctx->path, broken)->fault = FAULT_UNREACHABLE;
	hops_attach(ctx, p, broken);
	grade_by_hop(p, ctx->path, broken);
	rules_concern(ctx, p, ENTITY_BACKEND, probe->service);
}

/* An open frontend refuses nothing, so a refusal at its address comes from somewhere else. */
static void broken_hops_check_proxied(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	const size_t count = ctx->count;
	for (size_t i = 0; i < network->probe_count; i++) {
		const struct network_probe *probe = &network->probes[i];
		const uint32_t service = path_service(ctx->path, probe->service);
		const bool is_lost =
			probe->has_timed_out ||
			(probe->is_refused && network_is_probe_bound(network, probe, ctx->scratch));
		if (!is_lost || probe->is_intermittent || service == PATH_NONE)
			continue;
		const uint32_t route = broken_hops_find_unreached(ctx, service, probe);
		const size_t problem =
			hops_on(ctx, HOP_BACKEND, probe->service, PROBLEM_PROBE_FAILED);
		if (route != PATH_NONE && problem != PROBLEM_NO_CAUSE &&
		    causality_predict(ctx, &ctx->items[problem]) == PROBLEM_NO_CAUSE)
			broken_hops_report_blocked(ctx, route, probe);
	}
	if (ctx->count > count)
		path_solve(ctx->path);
}

void rule_vip_unreachable(struct rule_context *ctx)
{
	vip_report_dropped(ctx);
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const uint32_t root = path_root_cause(ctx->path, *service);
		const uint32_t vip = path_needed(ctx->path, *service, HOP_VIP);
		if (ctx->pacemaker_now && path_node_name(ctx->path, vip) != NULL &&
		    path_hop(ctx->path, root)->kind == HOP_PROBE &&
		    path_hop(ctx->path, root)->state == HOP_DOWN &&
		    network_of(ctx->cluster)->probes[path_hop(ctx->path, root)->at].is_unreached)
			broken_hops_report_unreached(ctx, vip, root);
	}
	broken_hops_check_proxied(ctx);
	vip_report_cut_off(ctx);
}
