/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* VIPs on a host that does not serve them, or on two nodes at once. */

#include "diagnosis/rules/vip.h"

#include <inttypes.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/cib.h"
#include "model/names.h"
#include "model/network/election.h"
#include "model/network/network.h"
#include "model/placement/placement.h"

/* keepalived may start HAProxy only when it becomes master, and a host reports that later. */
#define LISTEN_MS 3000

static const char *vip_why_keepalived_stays(struct rule_context *ctx, const struct network_vip *vip,
					    const struct network_member *holder)
{
	const struct election t = election_judge(vip, holder);
	if (t.outcome == ELECTION_UNTRACKED)
		return "keepalived does not track HAProxy";
	if (t.outcome == ELECTION_NOPREEMPT)
		return "with nopreempt, a lower priority does not move the VIP";
	if (t.outcome != ELECTION_OUTRANKED)
		return NULL;
	return rules_text(ctx,
			  "weight %" PRId64 " is too small to move the VIP (priorities %" PRId64
			  " and %" PRId64 ")",
			  holder->vrrp->weight, holder->vrrp->priority, t.rival->vrrp->priority);
}

const char *vip_why_stays(struct rule_context *ctx, const struct network_vip *vip)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i = 0; vip != NULL && i < vip->member_count; i++) {
		if (vip->members[i].holds && vip->members[i].vrrp != NULL)
			return vip_why_keepalived_stays(ctx, vip, &vip->members[i]);
	}
	if (vip == NULL || vip->vip == CLUSTER_NONE ||
	    placement_is_kept_with_haproxy(c, &c->vips[vip->vip]))
		return NULL;
	if (c->balancer_count == 0)
		return "the VIP stays because Pacemaker does not manage HAProxy";
	return "no mandatory colocation moves the VIP to a running HAProxy";
}

void vip_share_fault(struct rule_context *ctx, const struct problem *p, const char *fault)
{
	hops_relate(ctx, p->hop, IN_GROUP, HOP_OTHER, fault);
	hops_attach(ctx, p, hops_get(ctx, HOP_OTHER, fault));
}

/* Adds the problem of a VIP's own hop. */
static struct problem *vip_add_held(struct rule_context *ctx, const struct network_vip *vip,
				    uint32_t hop)
{
	struct problem *p = vip->vip == CLUSTER_NONE ? rules_add(ctx, ENTITY_VIP, vip->address)
						     : rules_add(ctx, ENTITY_RESOURCE,
								 ctx->cluster->vips[vip->vip].id);
	if (p == NULL)
		return NULL;
	p->node = vip->holder->name;
	p->statement = (struct statement){
		.kind = "VIP", .name = vip->address, .verb = VERB_IS, .location = p->node
	};
	grade_by_hop(p, ctx->path, hop);
	hops_attach(ctx, p, hop);
	return p;
}

static void vip_add_dropped(struct rule_context *ctx, const struct network_vip *vip, uint32_t hop)
{
	const struct vrrp_instance *vrrp = network_find_vrrp(vip->holder->facts, vip->address);
	const char *file = network_keepalived_conf(vip->holder);
	struct problem *p = vip_add_held(ctx, vip, hop);
	if (p == NULL)
		return;
	p->statement.state = "unreachable";
	if (path_hop(ctx->path, hop)->suspected) {
		grade_set_basis(p, BASIS_INFERRED);
		p->statement.state = "probably unreachable";
	}
	p->statement.why = rules_words(ctx, "keepalived drops its packets because of ",
				       text_or(vrrp->drop_setting, "its previous configuration"));
	p->evidence = rules_words(ctx, p->node,
				  ": the firewall has the drop rule of vrrp_instance ", vrrp->name);
	if (vrrp->drop_setting != NULL)
		remedy_add(&p->steps, ctx->arena,
			   remedy_manual(MANUAL_FIX_FILE, file, p->node,
					 rules_words(ctx, "remove ", vrrp->drop_setting, " from ",
						     file, " on all hosts")));
	/* The backups first, or the VIP moves to the same rule. */
	for (size_t i = 0; i < 2 * vip->member_count; i++) {
		const struct network_member *m = &vip->members[i % vip->member_count];
		if (m->holds == (i < vip->member_count) ||
		    m->host->facts->keepalived != PROCESS_RUNNING)
			continue;
		struct remedy_step restart =
			REMEDY_DO(ctx->arena, DO_KEEPALIVED_RESTART, m->host->name);
		restart.risk = REMEDY_RISK_STOPS;
		remedy_add(&p->steps, ctx->arena, restart);
	}
	vip_share_fault(ctx, p, text_or(vrrp->drop_setting, file));
}

void vip_report_dropped(struct rule_context *ctx)
{
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		const struct hop *hop = path_hop(ctx->path, entry->vip);
		if (hop->fault == FAULT_UNREACHABLE)
			vip_add_dropped(ctx, network_find_vip(ctx->cluster, hop->name), entry->vip);
	}
}

/* A server on the holder, in the VIP's subnet, that is down with its corosync link; or NULL. */
static const struct hap_row *vip_find_cut_off_server(const struct rule_context *ctx,
						     const struct cluster_vip *vip)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_node *node = &c->nodes[vip->node];
	const struct cib_resource *conf = c->resources[vip->resource].cib;
	int64_t bits;
	/* The node has that problem only if all of its servers that are down share the link. */
	if (!hops_node_has(ctx, vip->node, PROBLEM_LINK_DOWN) ||
	    !num_i64(cib_parameter(conf, "cidr_netmask"), 1, 128, &bits))
		return NULL;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct hap_row *row = c->proxies[node->servers[i]].row;
		char host[NAMES_MAX];
		if (row->state == HAP_STATE_DOWN &&
		    address_host(row->texts[HAP_ADDR], host, sizeof(host)) &&
		    names_share_subnet(vip->address, host, (size_t)bits))
			return row;
	}
	return NULL;
}

static struct problem *vip_suspect(struct rule_context *ctx, const struct cluster_vip *vip,
				   uint32_t hop, const struct hap_row *server)
{
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, vip->id);
	if (p == NULL)
		return NULL;
	p->node = ctx->cluster->nodes[vip->node].name;
	p->statement = (struct statement){ .kind = "VIP",
					   .name = vip->address,
					   .verb = VERB_IS,
					   .state = "probably unreachable",
					   .location = p->node };
	p->evidence = rules_words(ctx, "pacemaker: ", vip->id, " is started on ", p->node,
				  "; haproxy: no response from ", server->texts[HAP_ADDR]);
	path_hop(ctx->path, hop)->fault = FAULT_UNREACHABLE;
	path_hop(ctx->path, hop)->suspected = true;
	grade_set_basis(p, BASIS_INFERRED);
	hops_attach(ctx, p, hop);
	return p;
}

static void vip_check_link(struct rule_context *ctx, uint32_t hop)
{
	const struct cluster_vip *vip = &ctx->cluster->vips[path_hop(ctx->path, hop)->at];
	if (vip->node == CLUSTER_NONE || vip->resource == CLUSTER_NONE)
		return;
	const struct hap_row *server = vip_find_cut_off_server(ctx, vip);
	if (server == NULL)
		return;
	/* A probe may have proved it, under either name. */
	struct problem *p = rules_added(ctx, vip->id);
	if (p == NULL)
		p = rules_added(ctx, vip->address);
	if (p == NULL && path_hop(ctx->path, hop)->fault == FAULT_NONE)
		p = vip_suspect(ctx, vip, hop, server);
	/* Without a node, the probe went to an address that the resource does not have. */
	if (p == NULL || p->node == NULL)
		return;
	p->statement.why = "that node's link to its subnet is down";
	p->statement.then = "IPaddr2 does not monitor the link";
	hops_relate(ctx, p->hop, NEEDS, HOP_NODE, ctx->cluster->nodes[vip->node].name);
}

void vip_report_cut_off(struct rule_context *ctx)
{
	const size_t count = ctx->count;
	/* Of two nodes, either can be the one that has lost its link. */
	if (!ctx->pacemaker_now || ctx->corosync == NULL || ctx->corosync->node_count < 3)
		return;
	VEC_FOREACH (const uint32_t, vip, &ctx->path->vips) {
		if (path_hop(ctx->path, *vip)->at != PATH_NONE)
			vip_check_link(ctx, *vip);
	}
	if (ctx->count > count)
		path_solve(ctx->path);
}

static void vip_add_unserved(struct rule_context *ctx, const struct network_vip *vip, uint32_t hop)
{
	const struct network_host *host = vip->holder;
	struct problem *p =
		rules_settles(ctx, vip->address, LISTEN_MS) ? vip_add_held(ctx, vip, hop) : NULL;
	if (p == NULL)
		return;
	p->evidence = rules_words(ctx, host->name,
				  ": no socket listens on the ports that other hosts have for ",
				  vip->address);
	p->statement.verb = VERB_HAS;
	p->statement.state = "no listener";
	if (host->facts->haproxy == PROCESS_RUNNING) {
		p->statement.why = "HAProxy is not listening on it there";
		p->advice.then = rules_manual_step(ctx, rules_words(ctx, "bind ", vip->address,
								    " in haproxy.cfg on ",
								    host->name, ", and reload it"));
	} else {
		p->statement.why = "HAProxy is not running there";
		p->statement.then = vip_why_stays(ctx, vip);
		p->advice.then =
			rules_manual_step(ctx, rules_words(ctx, "start HAProxy on ", host->name,
							   ", or keep the VIP off that host"));
	}
	if (vip->keepalived)
		p->advice.first = rules_run(ctx, REMEDY_RISK_STOPS, host->login, "systemctl",
					    "stop", network_keepalived_unit(host));
	if (host->haproxy != NULL)
		hops_attach(ctx, p, hops_get(ctx, HOP_HAPROXY, host->haproxy->instance));
	vip_share_fault(ctx, p, rules_words(ctx, "haproxy@", host->name));
}

/* What says that a VIP is HAProxy's. */
static const char *vip_tie_words(struct rule_context *ctx, const struct path_misplaced *found)
{
	const struct cluster_vip *vip = &ctx->cluster->vips[found->vip];
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	if (found->constraint != NULL)
		return rules_words(ctx, cib_constraint_kind_name(found->constraint->kind), " ",
				   text_or(found->constraint->id, "?"));
	if (vip->proxy_count > 0)
		return rules_words(ctx, "frontend ",
				   ctx->cluster->proxies[vip->proxies[0]].row->proxy);
	if (!placement_is_kept_with_haproxy(ctx->cluster, vip))
		return "no colocation, although HAProxy listens on it";
	if (all[vip->resource].parent < 0)
		return "a colocation";
	return rules_words(ctx, "group ", resource_facts_id(&all[all[vip->resource].parent]));
}

static void vip_add_without_proxy(struct rule_context *ctx, const struct path_misplaced *found)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_vip *vip = &c->vips[found->vip];
	const uint32_t source = path_hop(ctx->path, found->hop)->at;
	/* A HAProxy that has run there may be restarting, or stopping ahead of its VIP. */
	if (source != PATH_NONE && c->snapshot->sources[source].section != NULL &&
	    !rules_settles(ctx, vip->id, ctx->limits->stopped_ms))
		return;
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, vip->id);
	if (p == NULL)
		return;
	const char *node = path_node_name(ctx->path, found->hop);
	const char *haproxy = resource_facts_id(c->resources[c->balancers[0]].pcmk);
	p->statement = (struct statement){ .kind = "VIP",
					   .name = vip->address,
					   .verb = VERB_HAS,
					   .state = "no listener",
					   .location = node,
					   .why = "HAProxy is not running there" };
	p->node = node;
	p->statement.then = vip_why_stays(ctx, network_find_vip(c, vip->address));
	if (found->inferred) {
		grade_set_basis(p, BASIS_INFERRED);
		p->statement.state = "no HAProxy";
		p->statement.why = "its clients probably need one";
		p->statement.then = NULL;
	}
	p->evidence = rules_text(ctx, "pacemaker: %s is on %s, %s is not; cib: %s", vip->id, node,
				 haproxy, vip_tie_words(ctx, found));
	p->advice.first = rules_look(ctx, "crm_resource", "--locate", "-r", haproxy);
	hops_relate(ctx, p->hop, SERVED_BY, HOP_RESOURCE, haproxy);
	hops_relate(ctx, p->hop, SERVED_BY, HOP_RESOURCE,
		    resource_facts_unit_id(ctx, c->balancers[0]));
	grade_by_hop(p, ctx->path, found->hop);
	hops_attach(ctx, p, found->hop);
}

void rule_vip_without_proxy(struct rule_context *ctx)
{
	VEC_FOREACH (const struct path_misplaced, found, &ctx->path->misplaced) {
		if (found->duplicate == CLUSTER_NONE)
			vip_add_without_proxy(ctx, found);
	}
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		const struct hop *hop = path_hop(ctx->path, entry->vip);
		if (hop->fault == FAULT_UNSERVED)
			vip_add_unserved(ctx, network_find_vip(ctx->cluster, hop->name),
					 entry->vip);
	}
}

static void vip_add_duplicate(struct rule_context *ctx, const struct path_misplaced *found)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_vip *first = &c->vips[found->duplicate];
	const struct cluster_vip *vip = &c->vips[found->vip];
	struct problem *p = rules_add(ctx, ENTITY_RESOURCE, vip->id);
	if (p == NULL)
		return;
	const char **also = arena_alloc(ctx->arena, sizeof(*also));
	*also = c->nodes[vip->node].name;
	p->statement = (struct statement){ .kind = "VIP",
					   .name = vip->address,
					   .verb = VERB_IS,
					   .state = "active",
					   .location = c->nodes[first->node].name,
					   .also_on = { also, 1 },
					   .is_effect = true,
					   .why = "clients reach either node at random" };
	rules_concern(ctx, p, ENTITY_NODE, c->nodes[first->node].name);
	rules_concern(ctx, p, ENTITY_NODE, *also);
	p->evidence = rules_text(ctx, "pacemaker: %s on %s, %s on %s; cib: both have this address",
				 first->id, c->nodes[first->node].name, vip->id, *also);
	p->advice.first = rules_look(ctx, "crm_resource", "--query-xml", "--resource", vip->id);
	hops_attach(ctx, p, found->hop);
}

/* Reports an address that two resources have put on two nodes: both nodes answer for it. */
void rule_address_twice(struct rule_context *ctx)
{
	VEC_FOREACH (const struct path_misplaced, found, &ctx->path->misplaced) {
		if (found->duplicate != CLUSTER_NONE)
			vip_add_duplicate(ctx, found);
	}
}
