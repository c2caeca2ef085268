/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Selects the HAProxy instances that get a server command such as a drain, and warns about those
 * that will miss it. */

#include "actions/commands/balancers.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/slice.h"
#include "model/network/passive.h"
#include "model/placement/placement.h"
#include "model/source_title.h"
#include "model/visibility.h"

/* The processes of one HAProxy start within this many seconds. */
#define START_SLACK_S 5

/* Whether Pacemaker starts this HAProxy when the node takes resources again. */
static bool balancers_restarts_with(const struct cluster *cluster, const char *instance,
				    const struct cluster_node *node)
{
	if (cluster->balancer_count == 0)
		return false;
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (same_text(source->instance, instance) &&
		    cluster_source_node(cluster, source) == (size_t)(node - cluster->nodes))
			return true;
	}
	/* A HAProxy that was never read is named after its host: "node1", or "NAME-node1" (source_of_host()). */
	const char *name = node->name;
	size_t len = strlen(instance);
	size_t node_len = strlen(name);
	return slice_ends(slice_of(instance), name) &&
	       (len == node_len || !isalnum((unsigned char)instance[len - node_len - 1]));
}

static void balancers_warn_if_unread(const struct cluster *cluster,
				     const struct snapshot_source *source,
				     const struct cluster_node *returns, struct plan *plan)
{
	if (source->section_kind != SECTION_HAPROXY || !visibility_has_failed(source) ||
	    passive_explains(cluster, source))
		return;
	/* The error is left out: it varies from poll to poll, and a warning that changes must be confirmed again. */
	if (returns == NULL || !balancers_restarts_with(cluster, source->instance, returns))
		plan_warn(plan, "%s is unavailable, so this command may fail there",
			  SOURCE_TITLE(source->name));
}

void balancers_warn_unread(const struct cluster *cluster, const struct cluster_node *returns,
			   struct plan *plan)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++)
		balancers_warn_if_unread(cluster, &cluster->snapshot->sources[i], returns, plan);
}

bool balancers_is_passive(const struct cluster *cluster, const char *instance)
{
	const struct snapshot *snapshot = cluster->snapshot;
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, instance);
	/* A local socket is found, and named, only while its HAProxy runs. */
	if (source == NULL)
		return cluster->balancer_count > 0 && cluster->instance_count == 0;
	if (visibility_of(source) == VISIBILITY_ABSENT && cluster->balancer_count > 0)
		return !passive_is_active(cluster, cluster_source_node(cluster, source));
	return passive_explains(cluster, source);
}

bool balancers_is_in_standby(const struct cluster *cluster, const char *instance)
{
	const struct condition responds = { .kind = CONDITION_ANSWERS, .instance = instance };
	if (condition_judge(cluster, &responds) != TRI_FALSE)
		return false;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->pcmk != NULL && node->pcmk->standby == TRI_TRUE &&
		    balancers_restarts_with(cluster, instance, node))
			return true;
	}
	return false;
}

/* Whether Pacemaker runs an HAProxy that does not respond. */
static bool balancers_is_overdue(const struct cluster *cluster,
				 const struct snapshot_source *source)
{
	return visibility_of(source) == VISIBILITY_OVERDUE &&
	       passive_is_active(cluster, cluster_source_node(cluster, source));
}

const char *balancers_lost(const struct cluster *cluster, const struct cluster_node *returns)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && visibility_has_failed(source) &&
		    (source->section != NULL || balancers_is_overdue(cluster, source)) &&
		    !balancers_restarts_with(cluster, source->instance, returns))
			return source->instance;
	}
	return NULL;
}

static const struct hap_info *balancers_info_of(const struct snapshot_source *source)
{
	return !snapshot_source_has(source, SECTION_HAPROXY) ? NULL
							     : source->section->data.haproxy->info;
}

static bool balancers_gets_command(const struct plan *plan, const char *instance)
{
	for (size_t i = 0; instance != NULL && i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (step->kind == STEP_SOCKET && strcmp(step->instance, instance) == 0)
			return true;
	}
	return false;
}

void balancers_warn_unread_receivers(const struct cluster *cluster,
				     const struct cluster_node *returns, struct plan *plan)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (balancers_gets_command(plan, source->instance))
			balancers_warn_if_unread(cluster, source, returns, plan);
	}
}

static bool balancers_node_gets_command(const struct cluster *cluster, const struct plan *plan,
					size_t node)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		if (cluster->instances[i].node == node &&
		    balancers_gets_command(plan, cluster->instances[i].name))
			return true;
	}
	return false;
}

/* Whether the HAProxy on this node needs no command: the plan's expected conditions hold there already. */
static bool balancers_node_needs_none(const struct cluster *cluster, const struct plan *plan,
				      size_t node)
{
	int8_t holds = TRI_UNKNOWN;
	for (size_t i = 0; i < cluster->instance_count; i++) {
		for (size_t e = 0; cluster->instances[i].node == node && e < plan->expected.count;
		     e++) {
			struct condition there = *plan_expected(plan, e);
			there.instance = cluster->instances[i].name;
			if (!condition_is_of_haproxy(&there))
				continue;
			holds = condition_judge(cluster, &there);
			if (holds != TRI_TRUE)
				return false;
		}
	}
	return holds == TRI_TRUE;
}

/* Whether Pacemaker runs a HAProxy on this node, or one is read there. */
static bool balancers_has_haproxy(const struct cluster *cluster, size_t node)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		if (cluster->instances[i].node == node)
			return true;
	}
	return passive_is_active(cluster, node);
}

/* The HAProxys that get the command, and the addresses that lead to them. */
struct traffic {
	const char *receivers; /* "lb on node1, lb2 on node2" */
	const char *addresses; /* "10.0.0.9 is on node1, …" */
	const char *missed; /* the first address whose HAProxy does not get the command, or NULL */
	const char *missed_node;
	bool reached; /* the HAProxy of some address gets the command */
};

static const char *balancers_append(struct plan *plan, const char *list, const char *item)
{
	return arena_join(plan->arena, list, ", ", item);
}

/* `sure`: lists the addresses that certainly lead to HAProxy, else all on a node with a HAProxy. */
static bool balancers_find_addresses(const struct cluster *cluster, struct plan *plan, bool sure,
				     const char *leaving, struct traffic *t)
{
	for (size_t i = 0; i < cluster->vip_count; i++) {
		const struct cluster_vip *vip = &cluster->vips[i];
		if (vip->node == CLUSTER_NONE || vip->again ||
		    !(sure ? placement_leads_to_haproxy(cluster, vip)
			   : balancers_has_haproxy(cluster, vip->node)))
			continue;
		const char *node = cluster->nodes[vip->node].name;
		bool reached = balancers_node_gets_command(cluster, plan, vip->node) ||
			       balancers_node_needs_none(cluster, plan, vip->node) ||
			       same_text(leaving, node);
		t->addresses = balancers_append(
			plan, t->addresses,
			arena_printf(plan->arena, "%s is on %s", vip->address, node));
		t->reached = t->reached || reached;
		if (!reached && t->missed == NULL) {
			t->missed = vip->address;
			t->missed_node = node;
		}
	}
	return t->addresses != NULL;
}

/* False if a HAProxy that gets the command is on no node: the cluster's addresses then do not lead to it. */
static bool balancers_find_receivers(const struct cluster *cluster, struct plan *plan,
				     struct traffic *t)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		const struct cluster_instance *instance = &cluster->instances[i];
		if (!balancers_gets_command(plan, instance->name))
			continue;
		if (instance->node == CLUSTER_NONE)
			return false;
		t->receivers =
			balancers_append(plan, t->receivers,
					 arena_printf(plan->arena, "%s on %s", instance->name,
						      cluster->nodes[instance->node].name));
	}
	return t->receivers != NULL;
}

static void balancers_note_addresses(const struct cluster *cluster, struct plan *plan,
				     const char *leaving)
{
	struct traffic t = { 0 };
	if (!balancers_find_receivers(cluster, plan, &t))
		return;
	bool sure = balancers_find_addresses(cluster, plan, true, leaving, &t);
	if (!sure && !balancers_find_addresses(cluster, plan, false, leaving, &t))
		return;
	plan_note_add(plan, "this command goes to HAProxy %s; VIP %s", t.receivers, t.addresses);
	/* If the addresses may lead elsewhere, one that is reached is enough. */
	if (t.missed == NULL || (!sure && t.reached))
		return;
	plan->unheard = arena_printf(plan->arena,
				     "%s is on %s, whose HAProxy did not receive the command; "
				     "requests to that VIP are unaffected",
				     t.missed, t.missed_node);
	plan_note_add(plan,
		      "HAProxy on %s will not receive this command, so requests to %s are "
		      "unaffected (add it with --haproxy=ssh:%s:SOCKET)",
		      t.missed_node, t.missed, t.missed_node);
}

static bool balancers_is_same_haproxy(const struct hap_info *a, const struct hap_info *b)
{
	return a->processes == b->processes && same_text(a->node, b->node) &&
	       llabs(a->uptime_s - b->uptime_s) <= START_SLACK_S;
}

/* Counts the processes of a HAProxy that get the command. Two sockets may lead to the same one. */
static size_t balancers_count_processes(const struct cluster *cluster, const struct plan *plan,
					const struct hap_info *info)
{
	size_t count = 0;
	for (int64_t number = 1; number <= info->processes; number++) {
		bool reached = false;
		for (size_t i = 0; !reached && i < cluster->snapshot->source_count; i++) {
			const struct snapshot_source *source = &cluster->snapshot->sources[i];
			const struct hap_info *other = balancers_info_of(source);
			reached = other != NULL && other->process_num == number &&
				  (other == info || balancers_is_same_haproxy(other, info)) &&
				  balancers_gets_command(plan, source->instance);
		}
		count += reached;
	}
	return count;
}

static void balancers_note_others(const struct cluster *cluster, struct plan *plan)
{
	size_t running = 0;
	size_t read = 0;
	for (size_t i = 0; i < cluster->balancer_count; i++)
		running += cluster->resources[cluster->balancers[i]].pcmk->node_count;
	for (size_t i = 0; i < cluster->snapshot->source_count; i++)
		read += cluster->snapshot->sources[i].section_kind == SECTION_HAPROXY;
	if (read > 0 && running > read)
		plan_note_add(
			plan,
			"holter is connected to only %zu of %zu HAProxy instances; the others will "
			"not receive this command (add them with --haproxy=ssh:HOST:SOCKET)",
			read, running);
}

/* A socket leads to only one of HAProxy's processes. HAProxy warns of that only at its start, in its log. */
static void balancers_note_processes(const struct cluster *cluster, struct plan *plan)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		const struct hap_info *info = balancers_info_of(source);
		if (info == NULL || info->processes < 2 ||
		    !balancers_gets_command(plan, source->instance))
			continue;
		size_t reached = balancers_count_processes(cluster, plan, info);
		if (reached >= (size_t)info->processes)
			continue;
		plan->unheard = arena_printf(
			plan->arena,
			"holter is connected to only %zu of the %lld processes (nbproc) of HAProxy "
			"%s; the others are unaffected",
			reached == 0 ? 1 : reached, (long long)info->processes, source->instance);
		plan_note_add(plan, "%s", plan->unheard);
		return;
	}
}

void balancers_add_notes(const struct cluster *cluster, struct plan *plan, const char *leaving)
{
	balancers_note_others(cluster, plan);
	balancers_note_addresses(cluster, plan, leaving);
	balancers_note_processes(cluster, plan);
}
