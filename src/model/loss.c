/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/loss.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "model/application.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "model/pacemaker.h"

struct loss loss_of_section(struct section *section, bool ends_quorum)
{
	const struct lost *lost = section->data.lost;
	return (struct loss){
		.section = section_ref(section),
		.node = lost->node,
		.stops = lost->stops,
		.names = lost->names,
		.ends_quorum = ends_quorum,
	};
}

bool loss_is_possible(const struct pcmk_node *node)
{
	return pacemaker_node_is_member(node) && pacemaker_node_has_joined(node) &&
	       node->unclean != TRI_TRUE;
}

/* Of an even split the half with the lowest node number stays quorate, unless auto_tie_breaker_node, which corosync tells
 * nobody, says otherwise (votequorum(5)). */
static bool is_tie_breaker(const struct corosync *corosync, const struct coro_node *node)
{
	for (size_t i = 0; i < corosync->node_count; i++) {
		const struct coro_node *other = &corosync->nodes[i];
		if (other->member == TRI_TRUE && other->id < node->id)
			return false;
	}
	return true;
}

bool loss_ends_quorum(const struct corosync *corosync, const struct coro_node *node)
{
	if (corosync == NULL || node == NULL || corosync->quorate != TRI_TRUE ||
	    corosync->total_votes < 0 || corosync->quorum < 0 || node->member != TRI_TRUE)
		return false;
	int32_t left = corosync->total_votes - (node->votes < 0 ? 1 : node->votes);
	/* Half of the expected votes, rounded down, as votequorum.c has it: one of three is such a half. */
	bool splits_evenly = corosync_has_flag(corosync, "AutoTieBreaker") &&
			     left >= corosync->expected_votes / 2;
	return left < corosync->quorum && !(splits_evenly && !is_tie_breaker(corosync, node));
}

static bool turns_majority(const struct cluster *cluster, const struct pcmk_node *node)
{
	int8_t quorate = cluster->pacemaker->summary.quorate;
	size_t members = 0;
	size_t here = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *other = cluster->nodes[i].pcmk;
		if (!pacemaker_node_is_member(other))
			continue;
		members++;
		here += other->online == TRI_TRUE;
	}
	size_t needed = members == 2 ? 1 : members / 2 + 1;
	return node->online == TRI_TRUE ? quorate == TRI_TRUE && here - 1 < needed
					: quorate == TRI_FALSE && here + 1 >= needed;
}

bool loss_turns_quorum(const struct cluster *cluster, const struct cluster_node *node)
{
	const struct corosync *corosync = cluster->corosync;
	const struct coro_node *coro = node->coro;
	if (!pacemaker_node_is_member(node->pcmk))
		return false;
	if (corosync == NULL)
		return turns_majority(cluster, node->pcmk);
	if (node->pcmk->online == TRI_TRUE)
		return loss_ends_quorum(corosync, coro);
	return corosync->quorate == TRI_FALSE && corosync->total_votes >= 0 &&
	       corosync->quorum >= 0 &&
	       corosync->total_votes + (coro == NULL || coro->votes < 0 ? 1 : coro->votes) >=
		       corosync->quorum;
}

/* Who changed the configuration last, and when; or what it says. The status tells of some of it earlier than the CIB is read. */
static uint64_t configuration_key(const struct cluster *cluster)
{
	const struct pcmk_summary *s = &cluster->pacemaker->summary;
	const int8_t options[] = { s->maintenance_mode, s->stop_all_resources, s->stonith_enabled,
				   s->symmetric };
	uint64_t key = hash_bytes((const char *)options, sizeof(options));
	key = hash_text(key, s->no_quorum_policy);
	for (size_t i = 0; i < cluster->application_count; i++) {
		if (cluster->applications[i].writes && cluster->cib != NULL)
			return hash_mix(key, cluster->cib->digest);
	}
	key = hash_text(hash_text(key, s->last_change.text), s->change_user);
	key = hash_text(hash_text(key, s->change_client), s->change_origin);
	key = hash_mix(hash_mix(key, (uint64_t)s->nodes_configured),
		       (uint64_t)s->resources_configured);
	return hash_mix(hash_mix(key, (uint64_t)s->resources_disabled),
			cluster->pacemaker->ban_count);
}

static uint64_t add_node(uint64_t key, const struct cluster *cluster,
			 const struct cluster_node *node)
{
	key = hash_mix(hash_text(key, node->name), loss_turns_quorum(cluster, node));
	if (node->pcmk == NULL)
		return key;
	const int8_t flags[] = {
		node->pcmk->online,  node->pcmk->unclean,     node->pcmk->pending,
		node->pcmk->standby, node->pcmk->maintenance, node->pcmk->shutdown
	};
	key = hash_mix(key, hash_bytes((const char *)flags, sizeof(flags)));
	return hash_text(key, node->pcmk->health);
}

/* A resource that has failed too often cannot run there, until that is cleaned up. */
static uint64_t add_given_up(uint64_t key, const struct cluster_resource *r)
{
	for (size_t i = 0; i < r->fail_count_count; i++) {
		if (pcmk_is_given_up(r->fail_counts[i]))
			key = hash_text(hash_text(key, r->pcmk->id), r->fail_counts[i]->node);
	}
	return key;
}

/* An agent changes the promotion score of a replica with its state, and ping its attribute. */
static uint64_t loss_add_replicas(uint64_t key, const struct application *application)
{
	const bool affects_placement = !application->equals || application->agent == AGENT_PING;
	for (size_t i = 0; affects_placement && i < application->part_count; i++) {
		const struct application_node *node = &application->nodes[application->parts[i]];
		key = hash_mix(key, node->copy);
		if (application->writes)
			key = hash_text(key, node->sync);
	}
	return key;
}

uint64_t loss_key(const struct cluster *cluster)
{
	const struct pacemaker *p = cluster->pacemaker;
	if (p == NULL)
		return 0;
	uint64_t key = configuration_key(cluster);
	for (size_t i = 0; i < cluster->node_count; i++)
		key = add_node(key, cluster, &cluster->nodes[i]);
	for (size_t i = 0; i < p->resource_count; i++) {
		key = hash_mix(key, (uint64_t)p->resources[i].role);
		/* The status dates changes only to the second, in which an undo can follow. */
		key = hash_mix(key, (uint64_t)(uint8_t)p->resources[i].managed);
		for (uint32_t n = 0; n < p->resources[i].node_count; n++)
			key = hash_text(key, p->resources[i].nodes[n]);
	}
	for (size_t i = 0; i < cluster->application_count; i++)
		key = loss_add_replicas(key, &cluster->applications[i]);
	for (size_t i = 0; i < cluster->fail_counted_count; i++)
		key = add_given_up(key, &cluster->resources[cluster->fail_counted[i]]);
	return key;
}

bool losses_are_current(const struct cluster *cluster)
{
	const struct losses *losses = &cluster->snapshot->losses;
	return losses->state == LOSSES_KNOWN && losses->key == loss_key(cluster);
}

/* Names in a text before the rest is counted. */
#define NAMED_MOST 4

/* How many leaves of a unit (a clone, a bundle, or a resource outside of these) run, and would. */
struct unit {
	int64_t running;
	int64_t promoted;
	int64_t left;
	int64_t promoted_left;
};

/* The units of the cluster by the index of their resource, and the ids of their leaves. */
struct units {
	struct unit *items;
	struct map ids;
};

static bool is_promoted(const struct pcmk_resource *r)
{
	return r->role == PCMK_ROLE_PROMOTED || r->role == PCMK_ROLE_DEMOTING;
}

static struct units count_units(const struct pacemaker *p)
{
	struct units units = { .items = xcalloc(p->resource_count + 1, sizeof(struct unit)) };
	for (size_t i = 0; i < p->resource_count; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		/* A fence device serves no clients, and usually stops if only its target is left. */
		if (!pcmk_is_leaf(r) || r->id == NULL || pacemaker_is_fence_device(r))
			continue;
		size_t unit = pcmk_unit(p, i);
		map_add(&units.ids, r->id, unit);
		units.items[unit].running += pcmk_is_running(r) != 0;
		units.items[unit].promoted += is_promoted(r);
	}
	for (size_t i = 0; i < p->resource_count; i++) {
		units.items[i].left = units.items[i].running;
		units.items[i].promoted_left = units.items[i].promoted;
	}
	return units;
}

/* The unit of an instance as the scheduler names it: "galera:1" is of galera. */
static size_t unit_of(const struct units *units, const char *resource)
{
	size_t unit = map_get(&units->ids, resource);
	const char *colon = strrchr(resource, ':');
	if (unit != MAP_NONE || colon == NULL)
		return unit;
	char *id = strndup(resource, (size_t)(colon - resource));
	unit = map_get(&units->ids, id);
	free(id);
	return unit;
}

static void apply(struct unit *unit, const struct simulated_action *a)
{
	if (same_text(a->action, "stop")) {
		unit->left--;
		unit->promoted_left -= value_is_promoted(a->role);
	} else if (same_text(a->action, "start")) {
		unit->left++;
	} else if (same_text(a->action, "promote")) {
		unit->left += !value_is_promoted(a->role) && same_text(a->role, "Stopped");
		unit->promoted_left++;
	} else if (same_text(a->action, "demote")) {
		unit->promoted_left--;
	}
}

/* What is not managed the scheduler leaves alone: it is gone with its node, and nobody starts it elsewhere. */
static void lose_unmanaged(const struct units *units, const struct pacemaker *p, const char *node)
{
	for (size_t i = 0; i < p->resource_count; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		bool counts = pcmk_is_leaf(r) && r->managed == TRI_FALSE && pcmk_is_running(r);
		for (uint32_t n = 0; counts && n < r->node_count; n++) {
			if (strcmp(r->nodes[n], node) != 0)
				continue;
			struct unit *unit = &units->items[pcmk_unit(p, i)];
			unit->left--;
			unit->promoted_left -= is_promoted(r);
		}
	}
}

/* Whether a unit would be gone, or nobody of it promoted. */
static bool is_lost(const struct unit *unit)
{
	return (unit->running > 0 && unit->left <= 0) ||
	       (unit->promoted > 0 && unit->promoted_left <= 0);
}

static void name_lost(struct lost *lost, const struct pacemaker *p, const struct units *units,
		      struct arena *arena)
{
	const char *named[NAMED_MOST];
	size_t count = 0;
	for (size_t i = 0; i < p->resource_count; i++) {
		if (!is_lost(&units->items[i]))
			continue;
		if (count < NAMED_MOST)
			named[count] = arena_printf(arena, "%s%s", text_or(p->resources[i].id, "?"),
						    units->items[i].left > 0 ? " (promoted)" : "");
		count++;
	}
	lost->stops += count;
	lost->names = name_list_join(named, count, NAMED_MOST, arena);
}

struct lost loss_work_out(const char *node, const struct simulated *simulated,
			  const struct pacemaker *status, struct arena *arena)
{
	struct lost lost = { .node = arena_strdup(arena, node) };
	struct units units = count_units(status);
	for (size_t i = 0; i < simulated->action_count; i++) {
		size_t unit = unit_of(&units, simulated->actions[i].resource);
		if (unit != MAP_NONE)
			apply(&units.items[unit], &simulated->actions[i]);
	}
	lose_unmanaged(&units, status, node);
	name_lost(&lost, status, &units, arena);
	free(units.items);
	map_done(&units.ids);
	return lost;
}
