/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whether location constraints or tickets keep a resource off a node. */

#include <string.h>

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib_rule.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/preference.h"
#include "model/placement/question.h"
#include "model/tri.h"

/* Whether the rules of location constraints hold for a node. Source: "Rules" in Pacemaker Explained. */

/* The value of an attribute that Pacemaker itself defines; NULL: it is none of these. */
static const char *locations_builtin_attribute(const struct cluster *cluster,
					       const struct cluster_node *node, const char *name)
{
	if (strcmp(name, "#uname") == 0)
		return node->name;
	if (strcmp(name, "#kind") == 0 && node->pcmk != NULL)
		return node->pcmk->type == PCMK_NODE_MEMBER   ? "cluster"
		       : node->pcmk->type == PCMK_NODE_REMOTE ? "remote"
							      : "container";
	if (strcmp(name, "#id") == 0 && node->pcmk != NULL)
		return node->pcmk->id;
	return strcmp(name, "#cluster-name") == 0 ? cluster->name : NULL;
}

/* Sets `*value` to a node's attribute, NULL if it has none. False: unknown. */
static bool locations_attribute(const struct cluster *cluster, const struct cluster_node *node,
				const char *name, bool lasting, const char **value)
{
	*value = locations_builtin_attribute(cluster, node, name);
	if (*value == NULL && !lasting)
		*value = pcmk_attribute(node->pcmk, name);
	if (*value == NULL && node->cib != NULL)
		*value = cib_value(&node->cib->attributes, name);
	if (*value != NULL)
		return strcmp(*value, CIB_MASK) != 0;
	/* crm_mon reports neither Pacemaker's own attributes, nor any of an offline node. */
	bool online = pacemaker_node_is_online(node->pcmk);
	return name[0] != '#' && (lasting || online);
}

/* The node for which a rule is evaluated. */
struct candidate {
	const struct cluster *cluster;
	const struct cluster_node *node;
	bool lasting;
};

static int8_t locations_node_holds(const void *user, const struct cib_expression *e)
{
	const struct candidate *c = user;
	const char *is;
	/* Other operations mostly compare measurements, which change. */
	if ((e->value_source != NULL && strcmp(e->value_source, "literal") != 0) ||
	    (c->lasting && !text_is_choice("eq|ne", e->operation)) ||
	    !locations_attribute(c->cluster, c->node, e->attribute, c->lasting, &is))
		return TRI_UNKNOWN;
	return tri_of(pacemaker_expression_holds(is, e->operation, e->value, e->type));
}

int8_t placement_rule_holds(const struct cluster *cluster, const struct cib_rule *rule,
			    const struct cluster_node *node, bool lasting)
{
	const struct candidate candidate = { cluster, node, lasting };
	int64_t now_ms = cluster->pacemaker->summary.last_update.ms;
	const struct rule_subject subject = {
		.node_holds = locations_node_holds,
		.user = &candidate,
		.now_s = lasting || now_ms == CLOCK_UNKNOWN ? RULE_NO_TIME : now_ms / 1000,
	};
	return cib_rule_holds(rule, &subject);
}

const struct cluster_claim *placement_next_claim(const struct cluster *cluster, int32_t *up,
						 uint32_t *next)
{
	if (!placement_find_list(cluster, &cluster->claims_of, up, next))
		return NULL;
	const struct cluster_claim *claim = &cluster->claims[*next - 1];
	*next = claim->next;
	return claim;
}

/* Whether a location constraint applies to a node. Adds its scores there to `*score`. */
static int8_t locations_apply_to(const struct cluster *cluster, const struct cluster_claim *claim,
				 const struct cluster_node *node, int64_t *score)
{
	const struct cib_constraint *c = claim->constraint;
	int8_t any = TRI_FALSE;
	if (c->rule_count == 0) {
		*score += value_score(claim->score);
		return tri_of(value_same(c->node, node->name));
	}
	for (size_t i = 0; i < c->rule_count; i++) {
		int8_t holds = placement_rule_holds(cluster, &c->rules[i], node, false);
		*score += holds == TRI_TRUE ? value_score(c->rules[i].score) : 0;
		any = any == TRI_TRUE || holds == TRI_FALSE ? any : holds;
	}
	return any;
}

static bool locations_has_score_attribute(const struct cib_constraint *c)
{
	for (size_t i = 0; i < c->rule_count; i++) {
		if (c->rules[i].score_attribute != NULL)
			return true;
	}
	return false;
}

struct preference placement_preference(const struct cluster *cluster, size_t resource,
				       const char *name)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	int32_t up = (int32_t)resource;
	uint32_t next = 0;
	struct preference sum = { .score = 0 };
	int64_t strongest = 0;
	const struct cluster_claim *claim;
	while (node != NULL && node->pcmk != NULL &&
	       (claim = placement_next_claim(cluster, &up, &next)) != NULL) {
		int64_t score = 0;
		if (claim->constraint->kind != CIB_LOCATION || value_is_promoted(claim->role))
			continue;
		const int8_t applies = locations_apply_to(cluster, claim, node, &score);
		if (applies == TRI_UNKNOWN || locations_has_score_attribute(claim->constraint) ||
		    (applies == TRI_TRUE && score < 0 && score > -PCMK_INFINITY))
			sum.uncounted = claim->constraint->id;
		if (applies != TRI_TRUE || score <= 0)
			continue;
		sum.score += score;
		if (score > strongest) {
			strongest = score;
			sum.constraint = claim->constraint->id;
		}
	}
	return sum;
}

bool placement_is_preferred(const struct cluster *cluster, size_t resource, const char *node)
{
	return placement_preference(cluster, resource, node).score > 0;
}

static bool locations_has_date(const struct cib_rule *rules, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < rules[i].expression_count; k++) {
			const struct cib_expression *e = &rules[i].expressions[k];
			if (e->kind == CIB_EXPRESSION_DATE ||
			    (e->rule != NULL && locations_has_date(e->rule, 1)))
				return true;
		}
	}
	return false;
}

const char *placement_timed_constraint(const struct cluster *cluster, size_t resource)
{
	int32_t up = (int32_t)resource;
	uint32_t next = 0;
	const struct cluster_claim *claim;
	while ((claim = placement_next_claim(cluster, &up, &next)) != NULL) {
		if (claim->constraint->kind == CIB_LOCATION &&
		    locations_has_date(claim->constraint->rules, claim->constraint->rule_count))
			return claim->constraint->id;
	}
	return NULL;
}

/* Returns the first ban of -INFINITY. Of the others, adds up the scores and sets `*weak` to the last one. */
static const struct pcmk_ban *locations_add_bans(const struct cluster *cluster,
						 const char *resource, const char *node,
						 bool promoted, int64_t *sum,
						 const struct pcmk_ban **weak)
{
	const struct pcmk_ban *strong = NULL;
	size_t first = map_get(&cluster->bans_of, resource);
	uint32_t next = first == MAP_NONE ? 0 : (uint32_t)first + 1;
	for (; next > 0; next = cluster->bans[next - 1].next) {
		const struct pcmk_ban *ban = cluster->bans[next - 1].ban;
		bool role = ban->promoted_only == TRI_TRUE;
		if ((role && !promoted) || strcmp(ban->node, node) != 0)
			continue;
		if (ban->score <= -PCMK_INFINITY)
			strong = strong == NULL || ban < strong ? ban : strong;
		/* The agent's promotion score outweighs a weak ban on promotion. */
		if (role)
			continue;
		*sum += ban->score;
		*weak = *weak == NULL || ban > *weak ? ban : *weak;
	}
	return strong;
}

const struct pcmk_ban *placement_ban(const struct cluster *cluster, size_t resource,
				     const char *node, bool promoted)
{
	const struct pcmk_resource *all = cluster->pacemaker->resources;
	const struct pcmk_ban *strong = NULL;
	const struct pcmk_ban *weak = NULL;
	int64_t sum = 0;
	for (int32_t up = (int32_t)resource; up >= 0 && cluster->bans_of.used > 0;
	     up = all[up].parent) {
		const struct pcmk_ban *ban =
			locations_add_bans(cluster, all[up].id, node, promoted, &sum, &weak);
		strong = strong == NULL || (ban != NULL && ban < strong) ? ban : strong;
	}
	/* The scheduler puts nothing on a node whose score is below zero. */
	if (strong == NULL && sum < 0)
		sum += placement_preference(cluster, resource, node).score;
	return strong != NULL ? strong : sum < 0 ? weak : NULL;
}

static bool locations_is_banned(const struct question *q, struct placement_verdict *verdict,
				bool promoted)
{
	verdict->ban = placement_ban(q->cluster, q->leaf, q->node->name, promoted);
	verdict->what = verdict->ban == NULL ? NULL : verdict->ban->id;
	return verdict->ban != NULL;
}

bool find_ban(const struct question *q, struct placement_verdict *verdict)
{
	return locations_is_banned(q, verdict, false);
}

bool find_lead_ban(const struct question *q, struct placement_verdict *verdict)
{
	return q->promoted && locations_is_banned(q, verdict, true) &&
	       verdict->ban->promoted_only == TRI_TRUE;
}

/* The condition of a constraint that only asks for one value of one node attribute, or NULL. */
static const struct cib_expression *locations_find_opt_in(const struct cib_constraint *c)
{
	if (c->rule_count != 1 || c->rules[0].expression_count != 1 ||
	    text_has_prefix(text_or(c->rules[0].score, ""), "-"))
		return NULL;
	const struct cib_expression *e = c->rules[0].expressions;
	if (e->kind != CIB_EXPRESSION_ATTRIBUTE || e->attribute == NULL || e->attribute[0] == '#')
		return NULL;
	if (e->value == NULL || e->value_source != NULL || same_text(e->value, CIB_MASK))
		return NULL;
	return same_text(e->operation, "eq") ? e : NULL;
}

/* Whether nodes opt in by a permanent attribute, which an offline node would have kept. */
static bool locations_is_opt_in_permanent(const struct cluster *cluster,
					  const struct cib_constraint *c)
{
	const struct cib_expression *e = locations_find_opt_in(c);
	for (size_t i = 0; e != NULL && i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->cib != NULL && cib_value(&node->cib->attributes, e->attribute) != NULL)
			return true;
	}
	return false;
}

/* An opt-in cluster runs a resource only where a constraint allows it. If a constraint has resource-discovery=exclusive, this is so in any
 * cluster, and only such constraints count. */
bool find_not_let(const struct question *q, struct placement_verdict *verdict)
{
	const struct cluster *cluster = q->cluster;
	bool opt_in = cluster->pacemaker->summary.symmetric == TRI_FALSE;
	bool let = !opt_in;
	bool exclusive = false;
	bool let_exclusively = false;
	const struct cib_expression *condition = NULL;
	int32_t up = (int32_t)q->leaf;
	uint32_t next = 0;
	const struct cluster_claim *claim;
	if (cluster->cib == NULL || (opt_in && cluster->has_patterns))
		return false;
	while ((claim = placement_next_claim(cluster, &up, &next)) != NULL) {
		int64_t score = 0;
		if (claim->constraint->kind != CIB_LOCATION || value_is_promoted(claim->role))
			continue;
		int8_t applies = locations_apply_to(cluster, claim, q->node, &score);
		if (applies == TRI_UNKNOWN &&
		    locations_is_opt_in_permanent(cluster, claim->constraint))
			applies = placement_rule_holds(cluster, claim->constraint->rules, q->node,
						       true);
		const bool names = applies != TRI_FALSE;
		let = let || (names && score >= 0);
		const bool is_exclusive = value_same(claim->constraint->discovery, "exclusive");
		if (!names && (is_exclusive || !exclusive))
			condition = locations_find_opt_in(claim->constraint);
		if (!is_exclusive)
			continue;
		exclusive = true;
		let_exclusively = let_exclusively || names;
		verdict->what = claim->constraint->id;
	}
	if (let && (!exclusive || let_exclusively))
		return false;
	verdict->opt_in = condition;
	return true;
}

/* A resource that needs a ticket only for promotion runs without it, unless loss-policy is stop. */
bool find_ticket(const struct question *q, struct placement_verdict *verdict)
{
	int32_t up = (int32_t)q->leaf;
	uint32_t next = 0;
	const struct cluster_claim *claim;
	while ((claim = placement_next_claim(q->cluster, &up, &next)) != NULL) {
		const struct cib_constraint *c = claim->constraint;
		bool stops = value_same(c->loss_policy, "stop");
		if (c->kind != CIB_TICKET || c->ticket == NULL ||
		    (value_is_promoted(claim->role) && !q->promoted && !stops) ||
		    pcmk_is_granted(q->cluster->pacemaker, c->ticket))
			continue;
		verdict->what = c->ticket;
		return true;
	}
	return false;
}
