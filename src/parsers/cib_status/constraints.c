/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the constraints that a status shows: bans and tickets. */

#include "parsers/cib_status/steps.h"

#include <ctype.h>
#include <regex.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "model/cib_rule.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/cib_resolve.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/effects.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/sets.h"
#include "parsers/cib_status/tree.h"

/* Adds the resource with an id; the plain id of an instance means its clone. */
static void constraints_add_resource(const struct st_cluster *cluster, const char *id,
				     struct list *out)
{
	struct st_resource *resource = id == NULL ? NULL : tree_find_known(cluster, id);
	if (resource != NULL)
		cib_document_list_add(out,
				      value_same(resource->id, id) ? resource : tree_top(resource),
				      cluster->arena);
}

/* The resources that an id in a constraint means: one, those of a template, or those with a tag. */
static struct list constraints_find_resources(struct st_cluster *cluster, const char *id)
{
	struct list out = { 0 };
	constraints_add_resource(cluster, id, &out);
	if (out.count > 0 || id == NULL)
		return out;
	if (cluster->tags.ids.slots == NULL)
		cluster->tags = cib_resolve_tags(cluster->document->configuration, cluster->arena);
	size_t count;
	const char *const *ids = cib_expand(&cluster->tags, &id, &count);
	for (size_t i = 0; i < count; i++)
		constraints_add_resource(cluster, ids[i], &out);
	return out;
}

/* Returns a ticket. An unknown one is added, and is not granted. */
static struct st_ticket *constraints_get_ticket(struct st_cluster *cluster, const char *id)
{
	size_t index = map_add_or_get(&cluster->tickets_by_id, id, cluster->tickets.count);
	if (index < cluster->tickets.count)
		return cluster->tickets.items[index];
	struct st_ticket *ticket = arena_alloc(cluster->arena, sizeof(*ticket));
	ticket->id = id;
	cib_document_list_add(&cluster->tickets, ticket, cluster->arena);
	return ticket;
}

void constraints_read_tickets(struct st_cluster *cluster)
{
	for (const struct element *e = element_child(cluster->document->tickets, SW_TICKET_STATE);
	     e != NULL; e = element_next(e)) {
		const char *id = element_get(e, SW_ID);
		if (id == NULL)
			continue;
		struct st_ticket *ticket = constraints_get_ticket(cluster, id);
		ticket->granted = element_get(e, SW_GRANTED);
		ticket->standby = element_get(e, SW_STANDBY);
		ticket->last_granted = element_get(e, SW_LAST_GRANTED);
		ticket->expires = element_get(e, SW_EXPIRES);
	}
}

static void constraints_lose_ticket(const struct st_cluster *cluster, struct st_resource *resource,
				    enum pcmk_role role, const char *policy)
{
	for (size_t i = 0; i < resource->children.count; i++)
		constraints_lose_ticket(cluster, resource->children.items[i], role, policy);
	if (resource->on.count == 0 || (role != PCMK_ROLE_UNKNOWN && role != resource->role))
		return;
	if (value_same(policy, "freeze")) {
		effects_block(resource);
	} else if (value_same(policy, "fence") && cluster->options.fencing) {
		for (size_t i = 0; i < resource->on.count; i++)
			node_state_fence(resource->on.items[i]);
	}
}

static void constraints_lose_ticket_by_id(struct st_cluster *cluster, const char *id,
					  const char *role, const char *policy)
{
	struct list resources = constraints_find_resources(cluster, id);
	enum pcmk_role only = value_role(role);
	for (size_t i = 0; i < resources.count; i++)
		constraints_lose_ticket(cluster, resources.items[i],
					only == PCMK_ROLE_STARTED ? PCMK_ROLE_UNKNOWN : only,
					policy);
}

/* <rsc_ticket>: if the ticket is not granted, applies loss-policy: fences the nodes of its resources, or freezes these. */
static void constraints_read_ticket(struct st_cluster *cluster, const struct element *constraint)
{
	const char *id = element_get(constraint, SW_TICKET);
	const char *policy = element_get(constraint, SW_LOSS_POLICY);
	if (id == NULL || value_true(constraints_get_ticket(cluster, id)->granted))
		return;
	for (const struct element *e = element_child(constraint, SW_RESOURCE_SET); e != NULL;
	     e = element_next(e)) {
		const struct element *set = element_follow(e);
		for (const struct element *r = element_child(set, SW_RESOURCE_REF); r != NULL;
		     r = element_next(r))
			constraints_lose_ticket_by_id(cluster, element_get(r, SW_ID),
						      element_get(set, SW_ROLE), policy);
	}
	constraints_lose_ticket_by_id(cluster, element_get(constraint, SW_RSC),
				      element_get(constraint, SW_RSC_ROLE), policy);
}

/* The parts of a name that the groups of a pattern match: %1 to %9 in a rule. */
struct match {
	const char *name;
	regmatch_t parts[10];
};

/* How a location constraint names its resources. */
struct location {
	const struct element *constraint;
	const struct element *set; /* <resource_set>, or NULL */
	const struct match *match; /* of rsc-pattern, or NULL */
};

/* A resource and a node for which a rule is evaluated. */
struct candidate {
	struct st_cluster *cluster;
	const struct match *match;
	const struct st_resource *resource;
	const struct st_node *node;
};

/* Replaces %1 to %9 in a string of a rule. */
static const char *constraints_expand(const char *s, const struct match *match, struct arena *arena)
{
	if (match == NULL || strchr(s, '%') == NULL)
		return s;
	struct bytes out = { 0 };
	for (; *s != '\0'; s++) {
		size_t group =
			s[0] == '%' && isdigit((unsigned char)s[1]) ? (size_t)(s[1] - '0') : 0;
		if (group == 0 || match->parts[group].rm_so < 0) {
			bytes_append(&out, s, 1);
			continue;
		}
		const regmatch_t *part = &match->parts[group];
		bytes_append(&out, match->name + part->rm_so, (size_t)(part->rm_eo - part->rm_so));
		s++;
	}
	return arena_take(arena, &out);
}

/* Compares an attribute of the node, maybe with a parameter or meta attribute of the resource. */
static int8_t constraints_node_holds(const void *user, const struct cib_expression *e)
{
	const struct candidate *c = user;
	const char *name = constraints_expand(e->attribute, c->match, c->cluster->arena);
	const char *wanted = e->value;
	if (wanted != NULL && value_same(e->value_source, "param"))
		wanted = meta_parameter(c->cluster, c->resource, c->node, wanted);
	else if (wanted != NULL && value_same(e->value_source, "meta"))
		wanted = meta_get(c->cluster, c->resource, wanted);
	return tri_of(pacemaker_expression_holds(list_get(&c->node->attributes, name), e->operation,
						 wanted, e->type));
}

static void constraints_add_ban(struct st_cluster *cluster, const char *id,
				const struct st_resource *resource, const struct st_node *node,
				int32_t score, const char *role, size_t group)
{
	if (score >= 0 || id == NULL)
		return;
	struct st_ban *ban = arena_alloc(cluster->arena, sizeof(*ban));
	*ban = (struct st_ban){
		.id = id,
		.resource = resource,
		.node = node,
		.score = score,
		.promoted_only = value_role(role) == PCMK_ROLE_PROMOTED,
		.group = group,
	};
	cib_document_list_add(&cluster->bans, ban, cluster->arena);
}

static int32_t constraints_score(const struct candidate *c, const struct cib_rule *rule)
{
	const struct st_health *health = &c->cluster->options.health;
	if (rule->score != NULL || rule->score_attribute == NULL)
		return sets_score(health, rule->score);
	const char *value =
		list_get(&c->node->attributes,
			 constraints_expand(rule->score_attribute, c->match, c->cluster->arena));
	return value == NULL ? -PCMK_INFINITY : sets_score(health, value);
}

/* For rules with "or", crm_mon also lists bans of offline nodes that nobody made. They are left out here. */
static void constraints_ban_by_rules(struct st_cluster *cluster, const struct location *location,
				     struct st_resource *resource)
{
	struct candidate candidate = { cluster, location->match, resource, NULL };
	const struct rule_subject subject = { .node_holds = constraints_node_holds,
					      .user = &candidate,
					      .now_s = cluster->now_s,
					      .features = cluster->features };
	for (const struct element *e = element_child(location->constraint, SW_RULE); e != NULL;
	     e = element_next(e)) {
		const struct cib_rule *rule = cib_resolve_rule(e, cluster->arena);
		size_t group = cluster->bans.count;
		for (size_t i = 0; i < cluster->nodes.count; i++) {
			candidate.node = cluster->nodes.items[i];
			int8_t holds = cib_rule_holds(rule, &subject);
			cluster->has_doubtful_bans |= holds == TRI_UNKNOWN;
			if (holds == TRI_TRUE)
				constraints_add_ban(cluster, rule->id, resource, candidate.node,
						    constraints_score(&candidate, rule), rule->role,
						    group);
		}
	}
}

static void constraints_ban(struct st_cluster *cluster, const struct location *location,
			    struct st_resource *resource)
{
	const struct element *constraint = location->constraint;
	const char *score =
		text_or(element_get(location->set, SW_SCORE), element_get(constraint, SW_SCORE));
	const char *role =
		text_or(element_get(location->set, SW_ROLE), element_get(constraint, SW_ROLE));
	const char *name = element_get(constraint, SW_NODE);
	if (name == NULL || score == NULL) {
		constraints_ban_by_rules(cluster, location, resource);
		return;
	}
	const struct st_node *node = nodes_find(cluster, name);
	if (node != NULL)
		constraints_add_ban(cluster, element_get(constraint, SW_ID), resource, node,
				    sets_score(&cluster->options.health, score), role,
				    cluster->bans.count);
}

static void constraints_ban_by_id(struct st_cluster *cluster, const struct location *location,
				  const char *id)
{
	struct list resources = constraints_find_resources(cluster, id);
	for (size_t i = 0; i < resources.count; i++)
		constraints_ban(cluster, location, resources.items[i]);
}

/* rsc-pattern: all resources of the top level whose id it matches; "!" before it: all others. */
static void constraints_ban_by_pattern(struct st_cluster *cluster, struct location *location,
				       const char *pattern)
{
	regex_t compiled;
	bool is_inverted = *pattern == '!';
	pattern += is_inverted;
	if (text_is_costly_pattern(pattern)) {
		cluster->has_doubtful_bans = true;
		return;
	}
	if (regcomp(&compiled, pattern, REG_EXTENDED) != 0)
		return;
	for (size_t i = 0; i < cluster->resources.count; i++) {
		struct st_resource *resource = cluster->resources.items[i];
		struct match match = { .name = resource->id };
		bool is_match = regexec(&compiled, resource->id, ARRAY_SIZE(match.parts),
					match.parts, 0) == 0;
		location->match = is_match ? &match : NULL;
		if (is_match != is_inverted)
			constraints_ban(cluster, location, resource);
		location->match = NULL;
	}
	regfree(&compiled);
}

static void constraints_read_location(struct st_cluster *cluster, const struct element *constraint)
{
	struct location location = { .constraint = constraint };
	const struct element *set = element_child(constraint, SW_RESOURCE_SET);
	const char *pattern = element_get(constraint, SW_RSC_PATTERN);
	for (const struct element *e = set; e != NULL; e = element_next(e)) {
		location.set = element_follow(e);
		for (const struct element *r = element_child(location.set, SW_RESOURCE_REF);
		     r != NULL; r = element_next(r))
			constraints_ban_by_id(cluster, &location, element_get(r, SW_ID));
	}
	if (set != NULL)
		return;
	constraints_ban_by_id(cluster, &location, element_get(constraint, SW_RSC));
	if (pattern != NULL)
		constraints_ban_by_pattern(cluster, &location, pattern);
}

void constraints_read(struct st_cluster *cluster)
{
	const struct element *constraints =
		element_child(cluster->document->configuration, SW_CONSTRAINTS);
	for (const struct element *e = element_first(constraints); e != NULL; e = e->next) {
		const struct st_question question = { 0 };
		int8_t lasts = sets_hold(cluster, element_child(e, SW_LIFETIME), &question);
		cluster->has_doubtful_bans |= lasts == TRI_UNKNOWN;
		if (lasts != TRI_TRUE || element_get(e, SW_ID) == NULL)
			continue;
		if (e->word == SW_RSC_TICKET)
			constraints_read_ticket(cluster, e);
		else if (e->word == SW_RSC_LOCATION)
			constraints_read_location(cluster, e);
	}
}
