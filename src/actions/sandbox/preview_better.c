/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks for an alternative with less downtime: a switchover first, an evacuation, or another
 * node. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/servers.h"
#include "actions/sandbox/alternatives.h"
#include "actions/sandbox/placement.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/inventory/datastore_list.h"
#include "model/names.h"

/* Compares a second preview of a plan with the one that was confirmed. */

/* Whether a backend has no server left. */
static bool preview_better_is_emptied(const struct preview *preview,
				      const struct preview_backend *backend)
{
	VEC_FOREACH (const struct preview_backend, b, &preview->backends) {
		if (b->left == 0 && strcmp(b->backend, backend->backend) == 0 &&
		    strcmp(b->instance, backend->instance) == 0)
			return true;
	}
	return false;
}

/* Whether `preview` takes the last server of a backend that has one left in `than`. */
static bool preview_better_empties_more(const struct preview *than, const struct preview *preview)
{
	VEC_FOREACH (const struct preview_backend, backend, &preview->backends) {
		if (backend->left == 0 && !preview_better_is_emptied(than, backend))
			return true;
	}
	return false;
}

/* Whether a resource is known to have been stopped when the preview began. */
static bool preview_better_was_stopped(const struct preview *preview, const char *resource)
{
	bool stopped = false;
	VEC_FOREACH (const struct placed_instance, instance, &preview->began) {
		if (name_is_of(resource, instance->id) && instance->node != NULL)
			return false;
		stopped = stopped || name_is_of(resource, instance->id);
	}
	return stopped;
}

/* Counts the places of a resource; with `like`, only those of the same node and role. */
static size_t preview_better_count_instances(const struct vec *instances, const char *resource,
					     const struct placed_instance *like)
{
	size_t count = 0;
	VEC_FOREACH (const struct placed_instance, instance, instances)
		count += name_is_of(resource, instance->id) &&
			 (like == NULL || (strcmp(instance->node, like->node) == 0 &&
					   instance->promoted == like->promoted));
	return count;
}

static bool preview_better_ends_alike(const struct preview *a, const struct preview *b,
				      const char *resource)
{
	VEC_FOREACH (const struct placed_instance, instance, &b->ended) {
		if (name_is_of(resource, instance->id) &&
		    preview_better_count_instances(&a->ended, resource, instance) !=
			    preview_better_count_instances(&b->ended, resource, instance))
			return false;
	}
	return preview_better_count_instances(&a->ended, resource, NULL) ==
	       preview_better_count_instances(&b->ended, resource, NULL);
}

static bool preview_better_changes(const struct preview *preview, const char *resource)
{
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		const char *other = change->action.resource;
		if (name_base_len(other) == name_base_len(resource) &&
		    memcmp(other, resource, name_base_len(resource)) == 0)
			return true;
	}
	return false;
}

/* Whether a resource that the plan changes in `preview` ends in another place than in `other`. */
static bool preview_better_ends_elsewhere(const struct preview *other,
					  const struct preview *preview)
{
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		if (!change->anyway &&
		    !preview_better_ends_alike(other, preview, change->action.resource))
			return true;
	}
	return false;
}

/* Whether `preview` interrupts a resource that ran, and that `confirmed` did not change. */
static bool preview_better_interrupts_more(const struct preview *confirmed,
					   const struct preview *preview)
{
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		const char *resource = change->action.resource;
		bool begins = text_is_choice("start|promote", change->action.action);
		if (!change->anyway && !begins && !preview_better_changes(confirmed, resource) &&
		    !preview_better_was_stopped(confirmed, resource))
			return true;
	}
	return false;
}

/* Whether `preview` fences a node that `confirmed` does not, or in another way. */
static bool preview_better_fences_more(const struct preview *confirmed,
				       const struct preview *preview)
{
	const struct preview_fencing *now = preview->fencing.items;
	const struct preview_fencing *then = confirmed->fencing.items;
	for (size_t i = 0; i < preview->fencing.count; i++) {
		size_t k = 0;
		while (k < confirmed->fencing.count &&
		       (!same_or_none(now[i].fencing.node, then[k].fencing.node) ||
			!same_or_none(now[i].fencing.task, then[k].fencing.task)))
			k++;
		if (k == confirmed->fencing.count && !now[i].anyway)
			return true;
	}
	return false;
}

/* Whether `preview` keeps a resource from starting that ends up running in `confirmed`. */
static bool preview_better_prevents_more(const struct preview *confirmed,
					 const struct preview *preview)
{
	VEC_FOREACH (const char *, resource, &preview->prevented) {
		if (preview_better_count_instances(&confirmed->ended, *resource, NULL) > 0)
			return true;
	}
	return false;
}

/* Whether a service stays down that does not in `confirmed`. */
static bool preview_better_loses_more(const struct preview *confirmed,
				      const struct preview *preview)
{
	for (size_t i = 0; i < preview->traffic.count && preview->traffic.outages[i].lasts; i++) {
		const struct interruption *known = preview_find_outage(
			&confirmed->traffic, preview->traffic.outages[i].service);
		if (known == NULL || !known->lasts)
			return true;
	}
	return false;
}

static bool preview_better_risks_more(const struct preview *a, const struct preview *b)
{
	return a->ok != b->ok || (b->ends_quorum && !a->ends_quorum) ||
	       (b->data_at_risk && !a->data_at_risk) || b->drift_count > a->drift_count ||
	       b->doubts.count > a->doubts.count ||
	       (b->data_loss != NULL && a->data_loss == NULL) || preview_better_loses_more(a, b) ||
	       preview_better_empties_more(a, b) || preview_better_prevents_more(a, b) ||
	       preview_better_fences_more(a, b) || preview_better_interrupts_more(a, b);
}

bool preview_is_same(const struct preview *a, const struct preview *b)
{
	/* A confirmed change that no longer happens is a difference, too. */
	return !preview_better_risks_more(a, b) && !preview_better_ends_elsewhere(a, b) &&
	       !preview_better_ends_elsewhere(b, a);
}

bool preview_only_starts_more(const struct preview *a, const struct preview *b)
{
	VEC_FOREACH (const struct preview_change, change, &b->changes) {
		const struct simulated_action *action = &change->action;
		const bool is_start = same_text(action->action, "start") &&
				      !text_is_choice("Promoted|Master", action->next_role);
		if (!change->anyway && !is_start &&
		    !preview_better_ends_alike(a, b, action->resource))
			return false;
	}
	return !preview_better_risks_more(a, b) && !preview_better_ends_elsewhere(b, a);
}

/* A smaller gain is not worth a suggestion. */
#define WORTH_MS 1000

/* Returns the transition without the stops of a resource, which keeps running beside the new leader. */
static const struct transition *preview_better_without_stops(const struct transition *transition,
							     const char *resource,
							     struct arena *arena)
{
	struct transition *without = arena_copy(arena, transition, 1, sizeof(*without));
	struct transition_action *actions =
		arena_copy(arena, transition->actions, transition->count, sizeof(*actions));
	for (size_t i = 0; i < transition->count; i++) {
		if (actions[i].work == WORK_STOP && same_text(actions[i].resource, resource))
			actions[i].joins = true;
	}
	without->actions = actions;
	return without;
}

/* Returns the node where the resource is promoted, or NULL. */
static const char *preview_better_find_promotion(const struct forecast_input *input,
						 const char *resource)
{
	for (size_t i = 0; i < input->transition_count; i++) {
		const struct transition *t = input->transitions[i];
		for (size_t k = 0; k < t->count; k++) {
			const struct transition_action *a = &t->actions[k];
			if (a->work == WORK_PROMOTE && same_text(a->resource, resource))
				return a->node;
		}
	}
	return NULL;
}

/* Suggests to move the leader first. Otherwise Pacemaker promotes the next one only after the old one has stopped.
 * It suggests nothing if that helps little. */
static void preview_better_switch_first(struct preview *preview, const struct forecast_input *input)
{
	const struct interruption *slow = preview->forecast.items;
	struct forecast_input quick = *input;
	struct forecast forecast = { 0 };
	if (preview->forecast.count == 0 || !slow->leader || !interruption_is_timed(slow))
		return;
	const char *node = preview_better_find_promotion(input, slow->service);
	const struct transition **transitions =
		arena_array(preview->arena, input->transition_count + 1, sizeof(*transitions));
	for (size_t i = 0; i < input->transition_count; i++)
		transitions[i] = preview_better_without_stops(input->transitions[i], slow->service,
							      preview->arena);
	quick.transitions = transitions;
	forecast_compute(&quick, preview->arena, &forecast);
	const struct interruption *left = forecast_find(&forecast, slow->service);
	int64_t left_ms = left == NULL ? 0 : left->span.likely_ms;
	if (node == NULL || slow->span.likely_ms - left_ms < WORTH_MS ||
	    left_ms > slow->span.likely_ms / 4 * 3)
		return;
	preview->better = arena_printf(preview->arena, "move %s to %s first", slow->service, node);
	preview->better_gain = arena_printf(
		preview->arena, "writes then pause for about %llds instead of %llds",
		(long long)(left_ms + 999) / 1000, (long long)(slow->span.likely_ms + 500) / 1000);
}

/* Suggests an evacuation instead of standby, or before a working node is fenced. Otherwise the requests on its
 * servers fail, and HAProxy sends more until it notices. */
static void preview_better_evacuate_first(struct preview *preview, const char *command,
					  const char *node)
{
	const bool interrupts = preview->forecast.count > 0;
	const bool fences = strcmp(command, "fence") == 0 && interrupts;
	if (!fences && (strcmp(command, "standby") != 0 || preview->backends.count == 0))
		return;
	/* Resources move for as long as they do without the drain. */
	preview->better =
		arena_printf(preview->arena, "evacuate %s instead%s", node,
			     interrupts && !fences ? " (sessions finish, same outage)" : "");
	preview->better_command = "evacuate";
	preview->better_label = fences ? "drain clients first" : "drain, then standby";
	preview->better_gain = fences ? "drain its clients while it is still up, then fence it"
				      : "evacuate lets open sessions finish; standby drops them";
}

/* Whether a part of the moved resource starts on the other node. */
static bool preview_better_reaches_node(const struct cluster *cluster, const char *moved,
					const struct other_node *other)
{
	size_t top = cluster_resource_first(cluster, moved);
	size_t end = top == CLUSTER_NONE ? 0 : pcmk_subtree_end(cluster->pacemaker, top);
	for (size_t i = 0; i < other->transition->count; i++) {
		const struct transition_action *a = &other->transition->actions[i];
		bool comes = a->work == WORK_START || a->work == WORK_PROMOTE ||
			     a->work == WORK_MIGRATE_FROM;
		if (!comes || a->resource == NULL || !same_or_none(a->node, other->node))
			continue;
		for (size_t r = top; r < end; r++) {
			if (name_is_of(cluster->resources[r].pcmk->id, a->resource))
				return true;
		}
	}
	return false;
}

/* Whether a transition promotes a replica that is not known to be current. */
static bool preview_better_promotes_stale(const struct cluster *cluster,
					  const struct transition *transition)
{
	for (size_t i = 0; i < transition->count; i++) {
		const struct transition_action *action = &transition->actions[i];
		if (action->work != WORK_PROMOTE || action->node == NULL)
			continue;
		const struct application *a =
			FIND_BY(cluster->applications, cluster->application_count, resource,
				action->resource);
		const struct application_node *part =
			a == NULL ? NULL : application_on(a, action->node);
		if (part != NULL && (!part->current || datastore_list_staleness(datastore_list_find(
							       cluster, a, part->node)) != NULL))
			return true;
	}
	return false;
}

/* A permanent interruption counts as the longest. */
static int64_t preview_better_length_ms(const struct interruption *item)
{
	if (item == NULL)
		return 0;
	if (!interruption_is_bounded(item))
		return INT32_MAX;
	return item->known ? item->span.likely_ms : item->span.most_ms;
}

/* Returns the service that gains most from the other way; NULL: a service loses by it, or none gains enough. */
static const struct interruption *preview_better_find_gain(const struct forecast *chosen,
							   const struct forecast *other)
{
	const struct interruption *best = NULL;
	int64_t best_ms = WORTH_MS - 1;
	for (size_t i = 0; i < other->count; i++) {
		const struct interruption *now = forecast_find(chosen, other->items[i].service);
		if (preview_better_length_ms(&other->items[i]) >=
		    preview_better_length_ms(now) + WORTH_MS)
			return NULL;
	}
	for (size_t i = 0; i < chosen->count; i++) {
		const struct interruption *then = forecast_find(other, chosen->items[i].service);
		int64_t now_ms = preview_better_length_ms(&chosen->items[i]);
		int64_t gain_ms = now_ms - preview_better_length_ms(then);
		/* An estimate without a known duration does not prove a gain. */
		bool proven = then == NULL ||
			      (then->known && chosen->items[i].known && gain_ms >= now_ms / 4);
		if (!proven || gain_ms <= best_ms)
			continue;
		best = &chosen->items[i];
		best_ms = gain_ms;
	}
	return best;
}

/* Suggests another node, for which less has to stop or the same is back sooner. */
static void preview_better_other_node(struct preview *preview, const struct plan *plan,
				      const struct forecast_input *input)
{
	VEC_FOREACH (const struct other_node, other, &preview->others) {
		struct forecast_input there = *input;
		struct forecast forecast = { 0 };
		there.transitions = &other->transition;
		there.transition_count = 1;
		if (!preview_better_reaches_node(input->cluster, plan->target, other) ||
		    preview_better_promotes_stale(input->cluster, other->transition))
			continue;
		forecast_compute(&there, preview->arena, &forecast);
		const struct interruption *gain =
			preview_better_find_gain(&preview->forecast, &forecast);
		if (gain == NULL)
			continue;
		const struct interruption *then = forecast_find(&forecast, gain->service);
		char time[96];
		preview->better =
			arena_printf(preview->arena, "move %s to %s", plan->target, other->node);
		preview->better_gain = arena_printf(
			preview->arena, "%s then %s%s", gain->service,
			then == NULL   ? "stays up"
			: then->leader ? "accepts no writes "
				       : "is down ",
			then == NULL ? "" : interruption_time(then, time, sizeof(time)));
		return;
	}
}

void preview_find_better(struct preview *preview, const struct plan *plan,
			 const struct forecast_input *input)
{
	const char *name = plan->command == NULL ? "" : plan->command->name;
	const struct cluster_node *node = cluster_node_find(input->cluster, plan->target);
	bool works = node != NULL && pacemaker_node_is_working(node->pcmk);
	bool leaves = works && text_is_choice("standby|evacuate|fence", name);
	preview->better = NULL;
	preview->better_command = NULL;
	/* A shorter outage on the way to the same loss is no better. */
	if (preview->data_loss != NULL)
		return;
	/* One advice, and that which has a button comes first: the preview of the evacuation gives the next. */
	if (leaves &&
	    (node->server_count == 0 ||
	     !server_is_read_only(input->cluster, &input->cluster->proxies[node->servers[0]])))
		preview_better_evacuate_first(preview, name, node->name);
	if (preview->better != NULL || !preview->foreseen)
		return;
	if (leaves)
		preview_better_switch_first(preview, input);
	else
		preview_better_other_node(preview, plan, input);
}
