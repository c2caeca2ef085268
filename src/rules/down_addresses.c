/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "rules/down_addresses.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "model/cib.h"
#include "placement/place.h"
#include "rules/no_node.h"
#include "rules/resource_facts.h"
#include "wording/sentence.h"

struct naming {
	const char **items;
	size_t count;
	size_t cap;
	struct things *things; /* gets the named resources, or NULL */
};

const char *rules_address(const struct rule_context *ctx, size_t i)
{
	const struct cib_resource *r = ctx->cluster->resources[i].cib;
	return r == NULL ? NULL : r->address;
}

void rules_note_down(struct rule_context *ctx, size_t i)
{
	const char *address = rules_address(ctx, i);
	if (address == NULL && !cib_is_address_agent(ctx->pacemaker->resources[i].agent))
		return;
	const char *last =
		ctx->impact.addresses_down == 0 ? NULL : rules_address(ctx, ctx->impact.address);
	if (ctx->impact.addresses_down == 0 ||
	    (ctx->impact.address != i && !same_text(address, last)))
		ctx->impact.addresses_down++;
	ctx->impact.address = i;
}

/* Adds "web-ip 10.77.0.100", or the id alone if it has the address: "ip-192.0.2.10". */
static void down_addresses_add_name(struct rule_context *ctx, struct naming *naming, size_t i,
				    const char *id)
{
	const char *address = rules_address(ctx, i);
	bool named = address == NULL || strstr(id, address) != NULL;
	rules_note_down(ctx, i);
	map_add(&ctx->impact.named_down, id, i);
	if (naming->things != NULL)
		subject_add_thing(naming->things,
				  (struct thing){ .kind = THING_RESOURCE, .name = id }, ctx->arena);
	naming->items = arena_grow(ctx->arena, naming->items, naming->count, &naming->cap,
				   sizeof(*naming->items));
	naming->items[naming->count++] = named ? id : rules_words(ctx, id, " ", address);
}

/* Names the resources that ran only on a lost node: those with an address, or those without. */
static void down_addresses_name_lost(struct rule_context *ctx, const struct cluster_node *node,
				     struct naming *naming, bool addresses)
{
	for (size_t k = 0; k < node->instances; k++) {
		size_t i = ctx->cluster->placed[node->first_placed + k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		bool alone = pcmk_unit(ctx->pacemaker, i) == i;
		if ((rules_address(ctx, i) != NULL) == addresses && alone &&
		    !pacemaker_is_fence_device(r) && r->node_count <= 1 &&
		    !rules_is_connection(ctx, rules_id(r)))
			down_addresses_add_name(ctx, naming, i, rules_id(r));
	}
}

/* Names the other resources that run nowhere: Pacemaker starts nothing before the first lost node is fenced. Those that have
 * failed, or are banned from the other nodes, have another reason. */
static void down_addresses_name_held_up(struct rule_context *ctx, const struct cluster_node *node,
					struct naming *naming)
{
	size_t first = ctx->causes.node_unclean;
	if (node->pcmk->unclean != TRI_TRUE ||
	    (first != PROBLEM_NO_CAUSE &&
	     !subject_thing_is(&ctx->items[first].about, THING_NODE, node->name)))
		return;
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		struct no_place why = { .ban = NULL };
		if (pcmk_unit(ctx->pacemaker, i) == i && rules_is_wanted(ctx, i) &&
		    rules_failure(ctx, r->id, NULL) == NULL &&
		    (!rules_lacks_node(ctx, i, PLACE_RUNNING, &why) || why.ban == NULL))
			down_addresses_add_name(ctx, naming, i, rules_id(r));
	}
}

struct names rules_down_with(struct rule_context *ctx, const struct cluster_node *node,
			     struct things *things)
{
	struct naming naming = { .things = things };
	/* If an unclean node is online, resources that could be stopped are elsewhere, and all others keep running. */
	if (node->pcmk->online != TRI_TRUE) {
		down_addresses_name_lost(ctx, node, &naming, true);
		down_addresses_name_lost(ctx, node, &naming, false);
	}
	down_addresses_name_held_up(ctx, node, &naming);
	return (struct names){ naming.items, naming.count };
}

/* Whether an instance of `unit` is promoted on another node. */
static bool down_addresses_is_promoted_elsewhere(const struct rule_context *ctx, size_t unit,
						 const struct cluster_node *node)
{
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const struct cluster_node *other = &ctx->cluster->nodes[n];
		if (other != node &&
		    placement_role(ctx->cluster, unit, other->name) == PCMK_ROLE_PROMOTED)
			return true;
	}
	return false;
}

struct names rules_primaries_lost_with(struct rule_context *ctx, const struct cluster_node *node,
				       struct things *things)
{
	struct naming naming = { .things = things };
	for (size_t k = 0; k < node->instances; k++) {
		size_t i = ctx->cluster->placed[node->first_placed + k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		if (r->role == PCMK_ROLE_PROMOTED &&
		    !down_addresses_is_promoted_elsewhere(ctx, pcmk_unit(ctx->pacemaker, i), node))
			down_addresses_add_name(ctx, &naming, i, rules_id(r));
	}
	return (struct names){ naming.items, naming.count };
}

const char *rules_unwritable(struct rule_context *ctx, const struct names *names)
{
	if (names->count == 0)
		return NULL;
	const struct statement unwritable = { .name = names->items[0],
					      .also = { names->items + 1, names->count - 1 },
					      .verb = VERB_IS_NOT,
					      .state = "accepting writes" };
	return sentence_head(&unwritable, ctx->arena);
}

/* Whether leaf `i` is moving between nodes: it should run, runs nowhere, and no problem reports that yet. */
static bool down_addresses_is_moving(const struct rule_context *ctx, size_t i, size_t unit)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	return rules_is_wanted(ctx, i) && !placement_serves(ctx->cluster, unit) &&
	       rules_failure(ctx, r->id, NULL) == NULL &&
	       !rules_was_down(ctx, rules_id(&ctx->pacemaker->resources[unit]));
}

/* Names the moving resources: those with an address, or those without. */
static void down_addresses_name_moving(struct rule_context *ctx, struct naming *naming,
				       bool addresses)
{
	size_t last = CLUSTER_NONE; /* a clone is named once */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		size_t unit = pcmk_unit(ctx->pacemaker, i);
		if ((rules_address(ctx, i) != NULL) != addresses || unit == last ||
		    !down_addresses_is_moving(ctx, i, unit))
			continue;
		down_addresses_add_name(ctx, naming, i, rules_id(&ctx->pacemaker->resources[unit]));
		last = unit;
	}
}

/* Without a history there is no next check, and each of them is reported as a problem. */
struct names rules_moving(struct rule_context *ctx, struct things *things)
{
	struct naming naming = { .things = things };
	if (ctx->history != NULL) {
		down_addresses_name_moving(ctx, &naming, true);
		down_addresses_name_moving(ctx, &naming, false);
	}
	return (struct names){ naming.items, naming.count };
}

bool rules_lacks_primary(const struct rule_context *ctx, size_t resource)
{
	size_t unit = resource == CLUSTER_NONE ? CLUSTER_NONE : pcmk_unit(ctx->pacemaker, resource);
	if (unit == CLUSTER_NONE || ctx->pacemaker->resources[unit].promotable != TRI_TRUE)
		return false;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		if (ctx->causes.node_lost[n] == PROBLEM_NO_CAUSE &&
		    placement_role(ctx->cluster, unit, ctx->cluster->nodes[n].name) ==
			    PCMK_ROLE_PROMOTED)
			return false;
	}
	return true;
}

bool rules_all_run(const struct rule_context *ctx)
{
	if (ctx->pacemaker->resource_count == 0)
		return false;
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		if (ctx->pacemaker->resources[i].role >= PCMK_ROLE_STARTING)
			return false;
		if (!pcmk_is_running(&ctx->pacemaker->resources[i]) &&
		    !pcmk_is_kept_stopped(ctx->pacemaker, i) &&
		    !placement_serves(ctx->cluster, pcmk_unit(ctx->pacemaker, i)))
			return false;
	}
	for (size_t k = 0; k < ctx->resources.unit_count; k++) {
		size_t unit = ctx->resources.units[k];
		if (ctx->pacemaker->resources[unit].promotable == TRI_TRUE &&
		    placement_role(ctx->cluster, unit, NULL) == PCMK_ROLE_UNPROMOTED)
			return false;
	}
	return true;
}
