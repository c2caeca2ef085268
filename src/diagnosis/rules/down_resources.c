/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the resources that are down because of a lost node, for that problem's text. */

#include "diagnosis/rules/down_resources.h"

#include <string.h>

#include "base/arena.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/no_node.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/service_path.h"
#include "model/cib.h"
#include "model/network/network.h"
#include "model/placement/placement.h"

struct naming {
	struct impact_list list;
	struct entities *entities; /* gets the named resources, or NULL */
};

const char *down_resources_address(const struct rule_context *ctx, size_t i)
{
	const struct cib_resource *r = ctx->cluster->resources[i].cib;
	return r == NULL ? NULL : r->address;
}

/* Adds "web-ip 10.77.0.100", or the id alone if it has the address: "ip-192.0.2.10". */
static void down_resources_add_name(struct rule_context *ctx, struct naming *naming, size_t i,
				    const char *id)
{
	const char *address = down_resources_address(ctx, i);
	if (address != NULL && network_of(ctx->cluster)->vip_count > 0 &&
	    service_path_find_stray_vip(ctx, i) != NULL)
		return;
	bool named = address == NULL || strstr(id, address) != NULL;
	map_add(&ctx->impact.named_down, id, i);
	if (naming->entities != NULL)
		subject_add_thing(naming->entities,
				  (struct entity){ .kind = ENTITY_RESOURCE, .name = id },
				  ctx->arena);
	path_impact_add_name(ctx->arena, &naming->list,
			     named ? id : rules_words(ctx, id, " ", address));
}

/* Names the resources that ran only on a lost node: those with an address, or those without. */
static void down_resources_name_lost(struct rule_context *ctx, const struct cluster_node *node,
				     struct naming *naming, bool addresses)
{
	for (size_t k = 0; k < node->instances; k++) {
		size_t i = ctx->cluster->placed[node->first_placed + k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		bool alone = pcmk_unit(ctx->pacemaker, i) == i;
		if ((down_resources_address(ctx, i) != NULL) == addresses && alone &&
		    !pacemaker_is_fence_device(r) && r->node_count <= 1 &&
		    !resource_facts_is_connection(ctx, resource_facts_id(r)))
			down_resources_add_name(ctx, naming, i, resource_facts_id(r));
	}
}

/* Names the other resources that run nowhere: Pacemaker starts nothing before the first lost node is fenced. Those that have
 * failed, or are banned from the other nodes, have another reason. */
static void down_resources_name_held_up(struct rule_context *ctx, const struct cluster_node *node,
					struct naming *naming)
{
	size_t first = hops_on(ctx, HOP_FENCING, "", PROBLEM_NODE_UNCLEAN);
	if (node->pcmk->unclean != TRI_TRUE ||
	    (first != PROBLEM_NO_CAUSE &&
	     !subject_thing_is(&ctx->items[first].about, ENTITY_NODE, node->name)))
		return;
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		struct no_node_reasons why = { .ban = NULL };
		if (pcmk_unit(ctx->pacemaker, i) == i && resource_facts_is_wanted(ctx, i) &&
		    resource_facts_failure(ctx, r->id, NULL) == NULL &&
		    (!no_node_can_take(ctx, i, PLACEMENT_RUNNING, &why) || why.ban == NULL))
			down_resources_add_name(ctx, naming, i, resource_facts_id(r));
	}
}

struct names down_resources_of_node(struct rule_context *ctx, const struct cluster_node *node,
				    struct entities *entities)
{
	struct naming naming = { .entities = entities };
	/* If an unclean node is online, resources that could be stopped are elsewhere, and all others keep running. */
	if (node->pcmk->online != TRI_TRUE) {
		down_resources_name_lost(ctx, node, &naming, true);
		down_resources_name_lost(ctx, node, &naming, false);
	}
	down_resources_name_held_up(ctx, node, &naming);
	return path_impact_names(&naming.list);
}

struct names down_resources_primaries_lost_with(struct rule_context *ctx,
						const struct cluster_node *node,
						struct entities *entities)
{
	struct naming naming = { .entities = entities };
	for (size_t k = 0; k < node->instances; k++) {
		size_t i = ctx->cluster->placed[node->first_placed + k];
		const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
		const uint32_t unit =
			hops_lookup(ctx, HOP_RESOURCE, resource_facts_unit_id(ctx, i));
		if (r->role == PCMK_ROLE_PROMOTED && path_is_down(ctx->path, unit) &&
		    path_hop(ctx->path, unit)->fault != FAULT_AWAITS_REPLICA)
			down_resources_add_name(ctx, &naming, i, resource_facts_id(r));
	}
	return path_impact_names(&naming.list);
}

/* Whether leaf `i` is moving between nodes: it should run, runs nowhere, and no problem reports that yet. */
static bool down_resources_is_moving(const struct rule_context *ctx, size_t i, size_t unit)
{
	const struct pcmk_resource *r = &ctx->pacemaker->resources[i];
	return resource_facts_is_wanted(ctx, i) && !placement_serves(ctx->cluster, unit) &&
	       resource_facts_failure(ctx, r->id, NULL) == NULL &&
	       !resource_facts_was_down(ctx, resource_facts_id(&ctx->pacemaker->resources[unit]));
}

/* Names the moving resources: those with an address, or those without. */
static void down_resources_name_moving(struct rule_context *ctx, struct naming *naming,
				       bool addresses)
{
	size_t last = CLUSTER_NONE; /* a clone is named once */
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		size_t i = ctx->resources.abnormal[k];
		size_t unit = pcmk_unit(ctx->pacemaker, i);
		if ((down_resources_address(ctx, i) != NULL) != addresses || unit == last ||
		    !down_resources_is_moving(ctx, i, unit))
			continue;
		down_resources_add_name(ctx, naming, i,
					resource_facts_id(&ctx->pacemaker->resources[unit]));
		last = unit;
	}
}

/* Without a history there is no next check, and each of them is reported as a problem. */
struct names down_resources_moving(struct rule_context *ctx, struct entities *entities)
{
	struct naming naming = { .entities = entities };
	if (ctx->history != NULL) {
		down_resources_name_moving(ctx, &naming, true);
		down_resources_name_moving(ctx, &naming, false);
	}
	return path_impact_names(&naming.list);
}

/* Whether a problem reports that its subject is down everywhere. */
static bool down_resources_is_down(const struct rule_context *ctx, const struct problem *p)
{
	if (p->severity != SEVERITY_CRITICAL || p->about.kind == ENTITY_CLUSTER)
		return false;
	/* A resource of unknown state, since its node or container is lost, serves nobody either. Single instances do not
	 * count. */
	if (p->id == PROBLEM_RESOURCE_FAILED)
		return p->kind != PROBLEM_SIGN && p->about.node == NULL;
	if (p->id == PROBLEM_BACKEND_DOWN)
		return true;
	const bool is_stopped = p->id == PROBLEM_RESOURCE_STOPPED ||
				p->id == PROBLEM_SHUTDOWN_LOCK || p->id == PROBLEM_STORAGE_WAITS;
	return is_stopped && !p->still_runs && !resource_facts_is_connection(ctx, p->about.name);
}

/* The root cause of a problem, if it does not name the problem's subject yet; or PROBLEM_NO_CAUSE. */
static size_t down_resources_unnamed_cause(const struct rule_context *ctx, size_t i)
{
	const struct problem *p = &ctx->items[i];
	if (p->cause == PROBLEM_NO_CAUSE || !down_resources_is_down(ctx, p) ||
	    map_get(&ctx->impact.named_down, p->subject) != MAP_NONE)
		return PROBLEM_NO_CAUSE;
	size_t root = rules_root(ctx, i);
	/* Its statement and its impact name the backends. */
	if (ctx->items[root].id == PROBLEM_DATABASE_IMPAIRED && p->id == PROBLEM_BACKEND_DOWN)
		return PROBLEM_NO_CAUSE;
	return strcmp(ctx->items[root].subject, p->subject) == 0 ? PROBLEM_NO_CAUSE : root;
}

void down_resources_name_missed(struct rule_context *ctx)
{
	struct impact_list *lists = arena_array(ctx->scratch, ctx->count, sizeof(*lists));
	for (size_t i = 0; i < ctx->count; i++) {
		size_t cause = down_resources_unnamed_cause(ctx, i);
		if (cause == PROBLEM_NO_CAUSE)
			continue;
		struct names *missed = &ctx->items[cause].statement.missed;
		for (size_t k = lists[cause].count; k < missed->count; k++)
			path_impact_add_name(ctx->arena, &lists[cause], missed->items[k]);
		/* Users know a file system or backend by another name than its resource. */
		const struct problem *p = &ctx->items[i];
		path_impact_add_name(
			ctx->arena, &lists[cause],
			p->statement.kind == NULL
				? p->subject
				: rules_words(ctx, p->statement.kind, " ", p->statement.name));
		*missed = path_impact_names(&lists[cause]);
		subject_add_thing(&ctx->items[cause].down, p->about, ctx->arena);
	}
}
