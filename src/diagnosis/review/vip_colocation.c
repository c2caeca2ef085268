/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a Pacemaker VIP that will not follow its HAProxy to another node. */

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/review/list.h"
#include "model/inventory/vips.h"

/* Any colocation may lead to HAProxy indirectly, and a rule may read an attribute that it sets. */
static bool vip_colocation_may_follow(const struct review *review, uint32_t top)
{
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		if (pair->score > 0 &&
		    (review->tops[pair->first] == top || review->tops[pair->then] == top))
			return true;
	}
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		if (c->rule_count > 0 && c->node == NULL &&
		    same_or_any(c->resource, review_resource(review, top)->id))
			return true;
	}
	return false;
}

static uint32_t vip_colocation_top(const struct review *review, const struct cib_resource *r)
{
	return review->tops[r - review->cib->resources];
}

static void vip_colocation_add(struct review *review, const struct cluster_vip *vip,
			       const char *top, const char *haproxy)
{
	struct finding *finding = review_add(review, vip->id, "VIP %s is not colocated with %s",
					     vip->address, haproxy);
	finding->evidence = review_text(
		review, "HAProxy listens on %s, and no colocation places %s", vip->address, top);
	top = fix_command_escape(review, top);
	haproxy = fix_command_escape(review, haproxy);
	finding->command = fix_command_add_constraint(
		review, arena_printf(review->arena,
				     "<rsc_colocation id=\"%s-with-%s\" rsc=\"%s\" with-rsc=\"%s\" "
				     "score=\"INFINITY\"/>",
				     top, haproxy, top, haproxy));
}

void vip_colocation_check(struct review *review)
{
	const struct cluster *c = review->cluster;
	if (c->balancer_count == 0 || review->cib == NULL)
		return;
	const size_t unit = pcmk_unit(c->pacemaker, c->balancers[0]);
	const struct cib_resource *haproxy =
		cib_resource_find(review->cib, c->resources[unit].pcmk->id);
	for (size_t i = 0; haproxy != NULL && i < c->vip_count; i++) {
		const struct cib_resource *r = cib_resource_find(review->cib, c->vips[i].id);
		if (r == NULL || !vips_has(c, c->vips[i].address, VIP_BOUND))
			continue;
		const uint32_t top = vip_colocation_top(review, r);
		const uint32_t with = vip_colocation_top(review, haproxy);
		if (top != with && !vip_colocation_may_follow(review, top))
			vip_colocation_add(review, &c->vips[i], review_resource(review, top)->id,
					   review_resource(review, with)->id);
	}
}
