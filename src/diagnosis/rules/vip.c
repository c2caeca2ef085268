/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Virtual addresses: on a node without HAProxy, or on two nodes at once. */

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/cib.h"
#include "model/names.h"
#include "model/profile_agents.h"

/* Notes the id of a configured resource and of what is around it. */
static void add_chain(const struct cib *cib, const struct cib_resource *r, struct map *map)
{
	for (; r != NULL; r = r->parent < 0 ? NULL : &cib->resources[r->parent]) {
		if (r->id != NULL)
			map_add(map, r->id, (size_t)r->kind);
	}
}

static bool set_has(const struct cib_constraint *c, const struct map *map)
{
	for (size_t s = 0; s < c->set_count; s++) {
		for (size_t i = 0; i < c->sets[s].resource_count; i++) {
			if (map_get(map, c->sets[s].resources[i]) != MAP_NONE)
				return true;
		}
	}
	return false;
}

/* Whether a colocation or an order names both an address and a HAProxy. */
static bool ties(const struct cib_constraint *c, const struct map *vip, const struct map *balancers)
{
	if ((c->kind != CIB_COLOCATION && c->kind != CIB_ORDER) ||
	    (c->score != NULL && c->score[0] == '-'))
		return false;
	bool first = map_get(vip, c->resource) != MAP_NONE;
	bool second = map_get(vip, c->with) != MAP_NONE;
	return (first && map_get(balancers, c->with) != MAP_NONE) ||
	       (second && map_get(balancers, c->resource) != MAP_NONE) ||
	       (set_has(c, vip) && set_has(c, balancers));
}

/* Why an address is HAProxy's, in words; NULL where nothing says so. */
static const char *reason(struct rule_context *ctx, const struct cluster_vip *vip,
			  const struct map *balancers)
{
	const struct cib *cib = ctx->cluster->cib;
	const struct cib_resource *r = cib_resource_find(cib, vip->id);
	const char *words = NULL;
	struct map chain = { 0 };
	for (const struct cib_resource *up = r; up != NULL && words == NULL;
	     up = up->parent < 0 ? NULL : &cib->resources[up->parent]) {
		if (up->kind == CIB_GROUP && map_get(balancers, up->id) != MAP_NONE)
			words = rules_text(ctx, "group %s", up->id);
	}
	add_chain(cib, r, &chain);
	for (size_t i = 0; i < cib->constraint_count && words == NULL; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (ties(c, &chain, balancers))
			words = rules_text(ctx, "%s %s", cib_constraint_kind_name(c->kind),
					   c->id == NULL ? "?" : c->id);
	}
	map_done(&chain);
	if (words == NULL && vip->proxy_count > 0)
		words = rules_text(ctx, "frontend %s",
				   ctx->cluster->proxies[vip->proxies[0]].row->proxy);
	return words;
}

/* Whether a HAProxy runs on a node by Pacemaker's word, or answers there. */
static bool has_haproxy(const struct rule_context *ctx, size_t node)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i = 0; i < c->instance_count; i++) {
		if (c->instances[i].node == node)
			return true;
	}
	return proxy_views_is_balancer_on(c, node);
}

void rule_vip_without_proxy(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	struct map balancers = { 0 };
	if (c->balancer_count == 0 || c->snapshot->cib_status.state != FETCH_OK)
		return;
	for (size_t i = 0; i < c->balancer_count; i++) {
		const struct cib_resource *own = c->resources[c->balancers[i]].cib;
		const struct cib_resource *unit =
			c->resources[pcmk_unit(c->pacemaker, c->balancers[i])].cib;
		add_chain(c->cib, own == NULL ? unit : own, &balancers); /* a container has none */
	}
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (vip->node == CLUSTER_NONE || vip->again || has_haproxy(ctx, vip->node))
			continue;
		const char *why = reason(ctx, vip, &balancers);
		struct problem *p = why == NULL ? NULL : rules_add(ctx, THING_RESOURCE, vip->id);
		if (p == NULL)
			continue;
		const char *node = c->nodes[vip->node].name;
		const char *haproxy = resource_facts_id(c->resources[c->balancers[0]].pcmk);
		p->said = (struct statement){ .kind = "VIP",
					      .name = vip->address,
					      .verb = VERB_IS,
					      .place = node,
					      .why = "HAProxy is not running there" };
		p->evidence = rules_text(ctx, "pacemaker: %s is on %s, %s is not; cib: %s", vip->id,
					 node, haproxy, why);
		p->advice.first = rules_look(ctx, "crm_resource", "--locate", "-r", haproxy);
		hops_relate(ctx, p->hop, SERVED_BY, HOP_RESOURCE, haproxy);
		hops_relate(ctx, p->hop, SERVED_BY, HOP_RESOURCE,
			    resource_facts_unit_id(ctx, c->balancers[0]));
		hops_attach_holder(ctx, p, vip->node);
	}
	map_done(&balancers);
}

static void vip_add_duplicate(struct rule_context *ctx, const struct cluster_vip *first,
			      const struct cluster_vip *vip)
{
	const struct cluster *c = ctx->cluster;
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
	p->evidence = rules_text(ctx, "pacemaker: %s on %s, %s on %s; cib: both have this address",
				 first->id, c->nodes[first->node].name, vip->id, *also);
	p->advice.first = rules_look(ctx, "crm_resource", "--query-xml", "--resource", vip->id);
}

/* Reports an address that two resources have put on two nodes: both nodes answer for it. */
void rule_address_twice(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	struct map owners = { 0 };
	for (size_t i = 0; rules_cib(ctx) != NULL && i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		const struct cib_resource *r = cib_resource_find(c->cib, vip->id);
		char key[ADDRESS_KEY_SIZE];
		if (vip->node == CLUSTER_NONE || r == NULL ||
		    !profile_agents_has(r->type, AGENT_HOLDS_ADDRESS) ||
		    !address_key(vip->address, key))
			continue;
		size_t first = map_add_or_get(&owners, arena_strdup(ctx->scratch, key), i);
		if (first != i && c->vips[first].node != vip->node)
			vip_add_duplicate(ctx, &c->vips[first], vip);
	}
	map_done(&owners);
}
