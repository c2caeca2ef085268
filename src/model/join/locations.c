/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the location constraints of each resource, since rules need them for each resource and node. */

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/join/steps.h"

/* Finds where a resource is not started again because of a result of its agent. Source: lib/pengine/unpack.c and
 * lib/pacemaker/pcmk_sched_resource.c of Pacemaker. */

/* Exit codes of agents. */
#define RC_INVALID        2
#define RC_UNIMPLEMENTED  3
#define RC_PRIVILEGES     4
#define RC_NOT_INSTALLED  5
#define RC_NOT_CONFIGURED 6

/* Whether a result bars a resource from its node, or from all nodes, until a cleanup. */
static bool locations_is_final(const struct pcmk_operation *op)
{
	return op->rc == RC_INVALID || op->rc == RC_PRIVILEGES || op->rc == RC_NOT_INSTALLED ||
	       op->rc == RC_NOT_CONFIGURED || (op->rc == RC_UNIMPLEMENTED && op->interval_ms <= 0);
}

static void locations_add(struct cluster_join *join, size_t head, struct cluster_bar bar)
{
	struct map *heads = &join->cluster->bars_of;
	/* All instances of an anonymous clone are barred together. */
	const struct pcmk_resource *all = join->cluster->pacemaker->resources;
	size_t unit = pcmk_unit(join->cluster->pacemaker, head);
	const char *id = all[unit].kind == PCMK_CLONE && all[unit].unique != TRI_TRUE
				 ? all[unit].id
				 : all[head].id;
	if (id == NULL)
		return;
	bar.next = join_link(heads, id, join->bar_count);
	join->bars =
		arena_grow(join->arena, join->bars, join->bar_count, &join->bar_cap, sizeof(bar));
	join->bars[join->bar_count++] = bar;
}

/* The result of an operation in words. Only the CIB has the reason of a probe. */
static const char *locations_result(const struct cluster_join *join, const struct pcmk_history *h,
				    const struct pcmk_operation *op)
{
	bool probe = same_text(op->task, "probe");
	const char *reason =
		probe ? cib_refusal_reason(join->cluster->cib, h->resource, h->node) : NULL;
	if (reason == NULL || op->rc_text == NULL)
		return text_or(reason, op->rc_text);
	return arena_printf(join->arena, "%s, %s", op->rc_text, reason);
}

void join_bar(struct cluster_join *join, size_t head, const struct pcmk_history *h)
{
	if (h->node == NULL)
		return;
	if (pcmk_is_given_up(h))
		locations_add(join, head, (struct cluster_bar){ .node = h->node, .history = h });
	for (size_t i = 0; i < h->operation_count; i++) {
		const struct pcmk_operation *op = &h->operations[i];
		if (locations_is_final(op))
			locations_add(join, head,
				      (struct cluster_bar){
					      .node = op->rc == RC_NOT_CONFIGURED ? NULL : h->node,
					      .history = h,
					      .operation = op,
					      .result = locations_result(join, h, op) });
	}
}

static void locations_add_ban(struct cluster_join *join, const struct pcmk_ban *ban, size_t at)
{
	struct map *heads = &join->cluster->bans_of;
	if (ban->resource == NULL || ban->node == NULL)
		return;
	join->bans[at] =
		(struct cluster_ban){ .ban = ban, .next = join_link(heads, ban->resource, at) };
}

static void locations_add_claim(struct cluster_join *join, const char *const *id,
				struct cluster_claim claim)
{
	struct map *heads = &join->cluster->claims_of;
	size_t count = 0;
	const char *const *ids =
		*id == NULL ? NULL : cib_expand(&join->cluster->cib->tags, id, &count);
	for (size_t i = 0; i < count; i++) {
		claim.next = join_link(heads, ids[i], join->claim_count);
		join->claims = arena_grow(join->arena, join->claims, join->claim_count,
					  &join->claim_cap, sizeof(claim));
		join->claims[join->claim_count++] = claim;
	}
}

static void locations_add_claims(struct cluster_join *join, const struct cib_constraint *c)
{
	if (c->kind != CIB_LOCATION && c->kind != CIB_TICKET)
		return;
	join->cluster->has_patterns = join->cluster->has_patterns || c->pattern != NULL;
	struct cluster_claim claim = { .constraint = c, .role = c->role, .score = c->score };
	locations_add_claim(join, &c->resource, claim);
	for (size_t s = 0; s < c->set_count; s++) {
		const struct cib_set *set = &c->sets[s];
		claim.role = text_or(set->role, c->role);
		claim.score = text_or(set->score, c->score);
		for (size_t i = 0; i < set->resource_count; i++)
			locations_add_claim(join, &set->resources[i], claim);
	}
}

bool join_locations(struct cluster_join *join)
{
	struct cluster *cluster = join->cluster;
	size_t bans = cluster->pacemaker == NULL ? 0 : cluster->pacemaker->ban_count;
	size_t count = bans + (cluster->cib == NULL ? 0 : cluster->cib->constraint_count);
	if (join->cursor == 0)
		join->bans = arena_array(join->arena, bans, sizeof(*join->bans));
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < count; n++) {
		size_t i = join->cursor++;
		if (i < bans)
			locations_add_ban(join, &cluster->pacemaker->bans[i], i);
		else
			locations_add_claims(join, &cluster->cib->constraints[i - bans]);
	}
	cluster->bans = join->bans;
	cluster->claims = join->claims;
	return join->cursor < count;
}
