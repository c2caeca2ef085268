/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resources: where their leaves run, and how they are. A leaf is found by its key; mostly it is in the place
 * that it had, so that a map is made only where it is not. */

#include <string.h>

#include "diagnosis/changes/diff_common.h"
#include "model/bundle.h"

static const char *id_of(const struct pcmk_resource *r)
{
	return diff_name(r->id);
}

/* "ID", and for an instance of an anonymous clone "ID@NODE": its key ends so. */
static const char *subject_of(struct diff *d, const struct cluster_resource *r)
{
	const char *place = pacemaker_first_node(r->pcmk);
	if (place == NULL || !r->is_keyed_by_node)
		return id_of(r->pcmk);
	return arena_printf(d->arena, "%s@%s", id_of(r->pcmk), place);
}

static struct event *diff_resources_add(struct diff *d, enum event_kind kind,
					enum severity severity, const struct cluster_resource *r,
					const struct statement *said)
{
	const struct statement shown = diff_relabel(d, d->now, *said);
	struct event *event = event_add_statement(d->out, kind, severity, subject_of(d, r), &shown);
	return event_set_owner(event, strlen(id_of(r->pcmk)));
}

static void map_leaves(struct diff *d)
{
	const struct cluster *sides[] = { d->before, d->now };
	d->leaves_mapped = true;
	map_reserve(&d->leaf_keys, sides[0]->resource_count);
	for (size_t side = 0; side < 2; side++) {
		map_reserve(&d->leaf_ids[side], sides[side]->resource_count);
		for (size_t i = 0; i < sides[side]->resource_count; i++) {
			const struct cluster_resource *r = &sides[side]->resources[i];
			if (!pcmk_is_leaf(r->pcmk))
				continue;
			map_add(&d->leaf_ids[side], id_of(r->pcmk), i);
			if (side == 0)
				map_add(&d->leaf_keys, r->key, i);
		}
	}
}

static const struct cluster_resource *find_before(struct diff *d, const char *key)
{
	const struct cluster *before = d->before;
	size_t i = d->leaf_hint;
	if (i >= before->resource_count || strcmp(before->resources[i].key, key) != 0) {
		if (!d->leaves_mapped)
			map_leaves(d);
		i = map_get(&d->leaf_keys, key);
	}
	if (i == MAP_NONE)
		return NULL;
	d->leaf_hint = i + 1;
	d->leaf_found[i] = true;
	return &before->resources[i];
}

/* Tells what became of a leaf on a node. */
static struct event *tell(struct diff *d, const struct cluster_resource *r,
			  enum timeline_kind change, const char *place)
{
	struct statement said = change_statement(change, id_of(r->pcmk));
	said.location = place;
	said = diff_relabel(d, change == TIMELINE_STOP ? d->before : d->now, said);
	struct event *event = event_list_change(d->out, change, subject_of(d, r), &said);
	event_set_owner(event, strlen(id_of(r->pcmk)));
	event_set_location(event, said.location);
	if (said.location != place)
		event_set_guest(event, place);
	return event;
}

static void tell_started(struct diff *d, const struct cluster_resource *r)
{
	bool promoted = change_is_promoted(r->pcmk) == TRI_TRUE;
	if (diff_room(d))
		tell(d, r, promoted ? TIMELINE_PROMOTE : TIMELINE_START,
		     pacemaker_first_node(r->pcmk));
}

/* What goes down with its node does not flap; the node may. */
static bool diff_resources_has_host(const struct diff *d, const char *place)
{
	return diff_node_serves(d->now, bundle_host(d->before, place));
}

/* `now` is the leaf as it is now, or NULL where only its other instances are left. */
static void tell_stopped(struct diff *d, const struct cluster_resource *before,
			 const struct pcmk_resource *now)
{
	const char *place = pacemaker_first_node(before->pcmk);
	bool meant = (now != NULL && pcmk_is_disabled(now)) || !diff_resources_has_host(d, place) ||
		     d->now->pacemaker->summary.stop_all_resources == TRI_TRUE;
	struct event *event = diff_room(d) ? tell(d, before, TIMELINE_STOP, place) : NULL;
	if (event == NULL)
		return;
	event->change = diff_resources_has_host(d, place);
	if (!meant)
		event->severity = SEVERITY_WARNING;
}

static void tell_several(struct diff *d, const struct cluster_resource *now)
{
	const struct pcmk_resource *r = now->pcmk;
	if (diff_room(d))
		diff_resources_add(
			d, EVENT_RESOURCE, SEVERITY_CRITICAL, now,
			&(struct statement){ .name = id_of(r),
					     .verb = VERB_RUNS,
					     .location = r->nodes[0],
					     .also_on = { (const char *const *)r->nodes + 1,
							  r->node_count - 1 } });
}

static void diff_resources_add_move(struct diff *d, const struct cluster_resource *now,
				    const char *from)
{
	if (!diff_room(d))
		return;
	struct event *event = diff_resources_add(
		d, EVENT_STARTED, SEVERITY_INFO, now,
		&(struct statement){ .name = id_of(now->pcmk),
				     .state = "moved",
				     .from = from,
				     .location = pacemaker_first_node(now->pcmk) });
	event->change = true;
	event_set_location(event, pacemaker_first_node(now->pcmk));
}

/* Reports the result of a resource's operations instead of each one: a stop includes its demotion, and a stop with a start is a move.
 * Returns whether its node has changed. */
static bool diff_resources_add_placement(struct diff *d, const struct cluster_resource *before,
					 const struct cluster_resource *now)
{
	const struct pcmk_resource *was = before->pcmk;
	const struct pcmk_resource *is = now->pcmk;
	const struct placement_change from = compare_placement(was, is, pacemaker_first_node(was));
	const struct placement_change to = compare_placement(was, is, pacemaker_first_node(is));
	if (!change_is_running(was)) {
		if (to.started)
			tell_started(d, now);
		return to.started;
	}
	if (!change_is_running(is)) {
		if (from.stopped)
			tell_stopped(d, before, is);
		return from.stopped;
	}
	if (is->node_count > 1 && was->node_count == 1 && is->role != PCMK_ROLE_MIGRATING) {
		tell_several(d, now);
		return true;
	}
	for (size_t i = 0; was->node_count > 1 && i < was->node_count; i++) {
		if (compare_placement(was, is, was->nodes[i]).stopped && diff_room(d))
			tell(d, before, TIMELINE_STOP, was->nodes[i]);
	}
	const bool moved = from.stopped && is->node_count == 1;
	if (moved && was->node_count == 1)
		diff_resources_add_move(d, now, pacemaker_first_node(was));
	if (to.promoted && change_is_promoted(was) == TRI_FALSE && diff_room(d))
		tell(d, now, TIMELINE_PROMOTE, pacemaker_first_node(is));
	if (from.demoted && change_is_promoted(is) == TRI_FALSE && diff_room(d))
		tell(d, now, TIMELINE_DEMOTE, pacemaker_first_node(is));
	return moved;
}

static void tell_failed(struct diff *d, const struct cluster_resource *now)
{
	const char *id = id_of(now->pcmk);
	const char *place = pacemaker_first_node(now->pcmk);
	if (diff_failure_told(d, id, place) || !diff_room(d))
		return;
	diff_resources_add(
		d, EVENT_RESOURCE, pacemaker_failure_severity(now->pcmk), now,
		&(struct statement){ .name = id,
				     .verb = VERB_FAILED,
				     .location = place,
				     .reason = place == NULL ? NULL
							     : diff_failure_words(d, id, place) })
		->change = diff_resources_has_host(d, place);
}

/* What is told of a whole clone or group, though each leaf of it says so: the outermost one's name, or NULL
 * where it was told. */
static const char *unit_once(struct diff *d, const struct pcmk_resource *r, const char *what)
{
	const struct pcmk_resource *all = d->now->pacemaker->resources;
	while (r->parent >= 0)
		r = &all[r->parent];
	const char *key = arena_printf(d->arena, "%s %s", what, id_of(r));
	return map_add(&d->told, key, 0) ? id_of(r) : NULL;
}

static void tell_unit(struct diff *d, const struct pcmk_resource *r, enum verb verb,
		      const char *state, enum severity severity)
{
	const char *unit = unit_once(d, r, state);
	if (unit != NULL && diff_room(d))
		event_add_statement(
			d->out, EVENT_RESOURCE, severity, unit,
			&(struct statement){ .name = unit, .verb = verb, .state = state });
}

/* Maintenance, of the cluster or a node, takes the hands off everything, and is told itself. */
static bool in_maintenance(const struct cluster *cluster, const struct pcmk_resource *r)
{
	const struct pcmk_node *node = cluster_pacemaker_node(cluster, pacemaker_first_node(r));
	return cluster->pacemaker->summary.maintenance_mode == TRI_TRUE ||
	       (node != NULL && node->maintenance == TRI_TRUE);
}

/* Whether the start or stop of a replica's part goes without saying: that of a connection always
 * does, and any other if the workload starts or stops too. */
static bool diff_resources_is_implied(const struct diff *d, const struct cluster_resource *before,
				      const struct cluster_resource *now)
{
	const size_t leaf = (size_t)(now - d->now->resources);
	struct replica was;
	struct replica is;
	if (!before->is_support || !now->is_support ||
	    !bundle_replica(d->before->pacemaker, (size_t)(before - d->before->resources), &was) ||
	    !bundle_replica(d->now->pacemaker, leaf, &is))
		return false;
	return leaf == is.connection ||
	       change_is_running(d->before->resources[bundle_workload(&was)].pcmk) !=
		       change_is_running(d->now->resources[bundle_workload(&is)].pcmk);
}

/* Implied events take no room from those that screens show. */
static void diff_resources_add_implied(struct diff *d, const struct cluster_resource *before,
				       const struct cluster_resource *now)
{
	const size_t first = d->out->count;
	const size_t room = d->room;
	if (room == 0)
		return;
	diff_resources_add_placement(d, before, now);
	d->room = room;
	for (size_t i = first; i < d->out->count; i++)
		d->out->items[i].is_implied = true;
}

static void diff_resources_add_changes(struct diff *d, const struct cluster_resource *before,
				       const struct cluster_resource *now)
{
	const struct pcmk_resource *was = before->pcmk;
	const struct pcmk_resource *is = now->pcmk;
	const struct resource_change change = compare_resource(was, is);
	bool has_new_node = false;
	if (change.has_new_placement && diff_resources_is_implied(d, before, now))
		diff_resources_add_implied(d, before, now);
	else if (change.has_new_placement)
		has_new_node = diff_resources_add_placement(d, before, now);
	/* A recovery goes from FAILED to Stopped, and to FAILED again while the start is pending. */
	if (change.failed == TRI_TRUE &&
	    (change_is_running(was) ||
	     !diff_failures_is_unchanged(d, id_of(is), pacemaker_first_node(is))))
		tell_failed(d, now);
	else if (change.failed == TRI_FALSE && !has_new_node && change_is_running(is) &&
		 diff_room(d))
		diff_resources_add(d, EVENT_RESOURCE, SEVERITY_OK, now,
				   &(struct statement){ .name = id_of(is),
							.verb = VERB_WORKS,
							.state = "again",
							.location = pacemaker_first_node(is) })
			->change = true;
	if (change.blocked != TRI_UNKNOWN)
		tell_unit(d, is, VERB_NONE,
			  is->blocked == TRI_TRUE ? "blocked" : "no longer blocked",
			  is->blocked == TRI_TRUE ? pacemaker_failure_severity(is) : SEVERITY_OK);
	bool explained = was->blocked != is->blocked || was->orphaned != is->orphaned;
	if (change.managed != TRI_UNKNOWN && !explained && !in_maintenance(d->before, was) &&
	    !in_maintenance(d->now, is))
		tell_unit(d, is, VERB_NONE, is->managed == TRI_TRUE ? "managed again" : "unmanaged",
			  is->managed == TRI_TRUE ? SEVERITY_OK : SEVERITY_WARNING);
	if (!d->configured && change.disabled != TRI_UNKNOWN)
		tell_unit(d, is, VERB_NONE, pcmk_is_disabled(is) ? "disabled" : "enabled",
			  SEVERITY_INFO);
	if (change.orphaned == TRI_TRUE)
		tell_unit(d, is, VERB_IS, "orphaned: still present, but no longer configured",
			  SEVERITY_WARNING);
}

/* Whether a status would list a resource of another one under the same name, if it had it. */
static bool diff_resources_would_list(const struct pacemaker *status, const struct pacemaker *other,
				      const struct pcmk_resource *r)
{
	size_t at = (size_t)(r - other->resources);
	bool may_be_abridged = status->is_text != other->is_text && pcmk_unit(other, at) != at;
	return !may_be_abridged && !pacemaker_omits(status, PCMK_OMITS_RESOURCES) &&
	       (change_is_running(r) || !pacemaker_omits(status, PCMK_OMITS_INACTIVE));
}

/* A leaf that has no counterpart before: an instance that was not on this node, or a new resource. */
static void tell_new(struct diff *d, const struct cluster_resource *now)
{
	const struct pacemaker *before = d->before->pacemaker;
	if (map_get(&d->leaf_ids[0], id_of(now->pcmk)) == MAP_NONE) {
		if (!diff_resources_would_list(before, d->now->pacemaker, now->pcmk))
			return;
		if (pacemaker_omits(before, PCMK_OMITS_INACTIVE))
			tell_started(d, now);
		else if (!d->configured)
			tell_unit(d, now->pcmk, VERB_IS, "new", SEVERITY_INFO);
	} else if (change_is_running(now->pcmk)) {
		tell_started(d, now);
	} else {
		return;
	}
	if (now->pcmk->failed == TRI_TRUE)
		tell_failed(d, now);
}

static void tell_gone(struct diff *d, const struct cluster_resource *before)
{
	if (!d->leaves_mapped)
		map_leaves(d);
	const char *id = id_of(before->pcmk);
	size_t left = map_get(&d->leaf_ids[1], id);
	if (left != MAP_NONE) {
		if (change_is_running(before->pcmk))
			tell_stopped(d, before, d->now->resources[left].pcmk);
		return;
	}
	if (d->configured ||
	    !diff_resources_would_list(d->now->pacemaker, d->before->pacemaker, before->pcmk) ||
	    !map_add(&d->told, arena_printf(d->arena, "gone %s", id), 0) || !diff_room(d))
		return;
	bool may_be_stopped = pacemaker_omits(d->now->pacemaker, PCMK_OMITS_INACTIVE);
	event_add_statement(
		d->out, EVENT_RESOURCE, may_be_stopped ? SEVERITY_WARNING : SEVERITY_INFO, id,
		&(struct statement){ .name = id,
				     .verb = VERB_IS_NO_LONGER,
				     .state = may_be_stopped ? "active" : "configured" });
}

static bool is_compared(const struct diff *d)
{
	return diff_pacemaker(d) &&
	       d->before->pacemaker->grouped_by_node == d->now->pacemaker->grouped_by_node;
}

void diff_resources(struct diff *d)
{
	size_t count = is_compared(d) ? d->now->resource_count : 0;
	if (d->slices.at == 0) {
		d->leaf_found = arena_array(d->arena, d->before->resource_count + 1, sizeof(bool));
		d->room = DIFF_TOLD_MAX;
		d->more = 0;
	}
	for (size_t i; slices_next(&d->slices, count, &i);) {
		const struct cluster_resource *now = &d->now->resources[i];
		const struct cluster_resource *before = find_before(d, now->key);
		if (!pcmk_is_leaf(now->pcmk))
			continue;
		if (before == NULL)
			tell_new(d, now);
		else
			diff_resources_add_changes(d, before, now);
	}
}

/* Leaves before that have none now. */
void diff_resources_gone(struct diff *d)
{
	size_t count = is_compared(d) ? d->before->resource_count : 0;
	for (size_t i; slices_next(&d->slices, count, &i);) {
		if (!d->leaf_found[i] && pcmk_is_leaf(d->before->resources[i].pcmk))
			tell_gone(d, &d->before->resources[i]);
	}
	if (d->slices.at == 0 && d->more > 0)
		event_list_add(d->out, EVENT_RESOURCE, SEVERITY_WARNING, "",
			       "and %zu more resource changes", d->more);
}
