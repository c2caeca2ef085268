/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Virtual addresses: on a node without HAProxy, or on two nodes at once. */

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/cib.h"

/* What says that a VIP is HAProxy's. */
static const char *vip_tie_words(struct rule_context *ctx, const struct path_misplaced *found)
{
	const struct cluster_vip *vip = &ctx->cluster->vips[found->vip];
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	if (found->tie != NULL)
		return rules_words(ctx, cib_constraint_kind_name(found->tie->kind), " ",
				   text_or(found->tie->id, "?"));
	if (vip->proxy_count > 0)
		return rules_words(ctx, "frontend ",
				   ctx->cluster->proxies[vip->proxies[0]].row->proxy);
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
	struct problem *p = rules_add(ctx, THING_RESOURCE, vip->id);
	if (p == NULL)
		return;
	const char *node = path_node_name(ctx->path, found->hop);
	const char *haproxy = resource_facts_id(c->resources[c->balancers[0]].pcmk);
	p->said = (struct statement){ .kind = "VIP",
				      .name = vip->address,
				      .verb = VERB_IS,
				      .place = node,
				      .why = "HAProxy is not running there" };
	p->node = node;
	if (found->inferred) {
		grade_set_basis(p, BASIS_INFERRED);
		p->said.then = "its clients probably need HAProxy";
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
		if (found->twin == CLUSTER_NONE)
			vip_add_without_proxy(ctx, found);
	}
}

static void vip_add_duplicate(struct rule_context *ctx, const struct path_misplaced *found)
{
	const struct cluster *c = ctx->cluster;
	const struct cluster_vip *first = &c->vips[found->twin];
	const struct cluster_vip *vip = &c->vips[found->vip];
	struct problem *p = rules_add(ctx, THING_RESOURCE, vip->id);
	if (p == NULL)
		return;
	const char **also = arena_alloc(ctx->arena, sizeof(*also));
	*also = c->nodes[vip->node].name;
	p->said = (struct statement){ .kind = "VIP",
				      .name = vip->address,
				      .verb = VERB_IS,
				      .state = "active",
				      .place = c->nodes[first->node].name,
				      .also_on = { also, 1 },
				      .why = "clients reach either node at random" };
	rules_concern(ctx, p, THING_NODE, c->nodes[first->node].name);
	rules_concern(ctx, p, THING_NODE, *also);
	p->evidence = rules_text(ctx, "pacemaker: %s on %s, %s on %s; cib: both have this address",
				 first->id, c->nodes[first->node].name, vip->id, *also);
	p->advice.first = rules_look(ctx, "crm_resource", "--query-xml", "--resource", vip->id);
	hops_attach(ctx, p, found->hop);
}

/* Reports an address that two resources have put on two nodes: both nodes answer for it. */
void rule_address_twice(struct rule_context *ctx)
{
	VEC_FOREACH (const struct path_misplaced, found, &ctx->path->misplaced) {
		if (found->twin != CLUSTER_NONE)
			vip_add_duplicate(ctx, found);
	}
}
