/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the scheduler's changes mean: for the servers of HAProxy, for virtual addresses, for databases and storage (who would
 * lead them, and with which data), and what a person should be warned of. */

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/sandbox/feedback.h"
#include "actions/sandbox/preview.h"
#include "actions/sandbox/reach.h"
#include "actions/sandbox/renewal.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/daemon_faults.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/inventory/datastore_list.h"
#include "model/inventory/former_primary.h"
#include "model/names.h"
#include "model/network/passive.h"
#include "model/tri.h"

static void warn(struct preview *preview, const char *fmt, ...) PRINTF_LIKE(2, 3);

static void warn(struct preview *preview, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	const char **warning = vec_push(&preview->warnings, sizeof(*warning));
	*warning = arena_strdup(preview->arena, text);
}

/* A HAProxy that stops takes all its frontends along. */
static void judge_balancers(struct preview *preview, const struct cluster *cluster)
{
	bool remains = false;
	for (size_t i = 0; i < cluster->balancer_count; i++) {
		const struct pcmk_resource *r = cluster->resources[cluster->balancers[i]].pcmk;
		const struct condition *c = preview_find_expected(preview, r->id);
		remains = remains || (c == NULL ? r->node_count : c->nodes.count) > 0;
		for (size_t n = 0; c != NULL && n < r->node_count; n++) {
			if (place_set_has(&c->nodes, r->nodes[n]))
				continue;
			struct preview_balancer *balancer =
				vec_push(&preview->balancers, sizeof(*balancer));
			balancer->node = arena_strdup(preview->arena, r->nodes[n]);
		}
	}
	preview->no_balancer = preview->balancers.count > 0 && !remains;
}

static void preview_judge_confs(struct preview *preview, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		const char *node = cluster->nodes[i].name;
		const char *error = passive_find_conf_error(cluster, node);
		if (error != NULL && preview_starts_haproxy(preview, cluster, node))
			warn(preview, "HAProxy is to start on %s, where haproxy.cfg is invalid: %s",
			     node, error);
	}
}

static void judge_addresses(struct preview *preview, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->vip_count; i++) {
		const struct cluster_vip *vip = &cluster->vips[i];
		const struct condition *c = preview_find_expected(preview, vip->id);
		const char *from = cluster_node_name(cluster, vip->node);
		if (c == NULL || vip->again || (from != NULL && place_set_has(&c->nodes, from)))
			continue;
		struct preview_address *address = vec_push(&preview->addresses, sizeof(*address));
		*address = (struct preview_address){
			.address = arena_strdup(preview->arena, vip->address),
			.from = arena_strdup(preview->arena, from),
			.to = c->nodes.count == 0 ? NULL : c->nodes.names[0],
		};
	}
}

/* Whether the plan means that this resource stops. */
static bool is_meant_to_stop(const struct plan *plan, const struct cluster *cluster, const char *id)
{
	for (size_t i = 0; i < plan->expected.count; i++) {
		const struct condition *c = plan_expected(plan, i);
		if (c->kind == CONDITION_STOPPED && lookup_is_within(cluster, id, c->name))
			return true;
	}
	return false;
}

/* Whether a replica of a bundle stops, and others of it go on: it is one of several, though its parts have names of their own. */
static bool has_replicas_left(const struct preview *preview, const struct cluster *cluster,
			      size_t leaf)
{
	size_t unit = pcmk_unit(cluster->pacemaker, leaf);
	const struct pcmk_resource *bundle = cluster->resources[unit].pcmk;
	for (size_t i = unit + 1; bundle->kind == PCMK_BUNDLE && i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->depth <= bundle->depth)
			break;
		const struct condition *c = preview_find_expected(preview, r->id);
		if (pcmk_is_running(r) && (c == NULL || c->nodes.count > 0))
			return true;
	}
	return false;
}

static void judge_places(struct preview *preview, const struct plan *plan,
			 const struct cluster *cluster)
{
	struct map stopping = { 0 }; /* ids of what is running, and leaves no replica behind */
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		const struct condition *c = preview_find_expected(preview, r->id);
		if (c != NULL && c->nodes.count == 0 && pcmk_is_running(r) &&
		    !has_replicas_left(preview, cluster, i))
			map_add(&stopping, r->id, i);
	}
	VEC_FOREACH (const struct condition, c, &preview->expected) {
		if (map_get(&stopping, c->name) != MAP_NONE)
			VEC_ADD(&preview->stopped, struct preview_stop,
				.resource = arena_strdup(preview->arena, c->name),
				.meant = is_meant_to_stop(plan, cluster, c->name));
	}
	map_done(&stopping);
}

static void preview_judge_prevented(struct preview *preview, const struct plan *plan,
				    const struct cluster *cluster)
{
	VEC_FOREACH (const char *, resource, &preview->prevented) {
		if (is_meant_to_stop(plan, cluster, *resource))
			continue;
		VEC_ADD(&preview->stopped, struct preview_stop, .resource = *resource);
		warn(preview, "%s is about to start, but would remain stopped", *resource);
	}
}

/* Whether some leaf of it is on this node afterwards. */
static bool gets_to(const struct preview *preview, const struct cluster *cluster,
		    const struct condition *wanted)
{
	size_t index = lookup_resource_id(cluster, wanted->name);
	for (size_t i = index == CLUSTER_NONE ? index : lookup_first_leaf(cluster, index);
	     i != CLUSTER_NONE; i = lookup_next_leaf(cluster, index, i)) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		const struct condition *c = preview_find_expected(preview, r->id);
		if (c != NULL && place_set_has(wanted->as_promoted ? &c->promoted : &c->nodes,
					       bundle_host(cluster, wanted->place)))
			return true;
		bool counts = !wanted->as_promoted || r->role == PCMK_ROLE_PROMOTED;
		if (c == NULL && counts && bundle_is_on(cluster, r, wanted->place))
			return true;
	}
	return false;
}

/* The scheduler says nothing of what it does not manage, though that goes with its node. */
static void judge_unmanaged(struct preview *preview, const struct plan *plan,
			    const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		bool counts = pcmk_is_leaf(r) && r->managed == TRI_FALSE && pcmk_is_running(r);
		for (size_t n = 0; counts && n < r->node_count; n++)
			preview->unrecovered += preview_loses_node(preview, plan, r->nodes[n]);
	}
	if (preview->unrecovered == 0)
		return;
	if (cluster->pacemaker->summary.maintenance_mode == TRI_TRUE)
		warn(preview, "nothing would be recovered: the cluster is in maintenance mode");
	else
		warn(preview, "%zu unmanaged resource%s would not be recovered",
		     preview->unrecovered, text_plural(preview->unrecovered));
}

/* Each is marked in the list of what follows: so many are named here, too. */
#define BLOCKED_NAMED 3

static void judge_blocked(struct preview *preview)
{
	size_t anyway = 0;
	size_t blocked = 0;
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct preview_change *change = preview_change_at(preview, i);
		if (!change->action.blocked)
			anyway += change->anyway;
		else if (++blocked <= BLOCKED_NAMED)
			warn(preview, "%s of %s is blocked", change->action.action,
			     change->action.resource);
	}
	if (blocked > BLOCKED_NAMED)
		warn(preview, "and %zu more are blocked", blocked - BLOCKED_NAMED);
	preview->unsettled |= anyway > 0;
	if (anyway > 0)
		warn(preview,
		     "the cluster has not settled: %zu of these effects %s already pending", anyway,
		     anyway == 1 ? "is" : "are");
}

/* Whether the loss of these nodes ends the quorum. */
static void judge_quorum(struct preview *preview, const struct plan *plan,
			 const struct cluster *cluster)
{
	const struct corosync *coro = cluster->corosync;
	int64_t lost = 0;
	for (size_t i = 0; coro == NULL && i < plan->steps.count; i++) {
		if (plan_step_fences(plan_step(plan, i)) && plan_step(plan, i)->turns_quorum)
			warn(preview, "the cluster loses quorum (assuming one vote per node)");
	}
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->coro != NULL && node->coro->member == TRI_TRUE &&
		    preview_loses_node(preview, plan, node->name))
			lost += node->coro->votes > 0 ? node->coro->votes : 1;
	}
	if (coro == NULL || lost == 0 || coro->total_votes < 0 || coro->quorum < 0)
		return;
	preview->ends_quorum = coro->total_votes - lost < coro->quorum;
	preview->is_last = !preview->ends_quorum && coro->total_votes - lost - 1 < coro->quorum;
	if (preview->ends_quorum)
		warn(preview, "the cluster loses quorum: %lld/%lld votes left, %lld needed",
		     (long long)(coro->total_votes - lost), (long long)coro->total_votes,
		     (long long)coro->quorum);
}

/* Whether a replica of this bundled resource starts. The scheduler reads its promotion score from
 * the container's host, so it can promote it only in a later transition. */
static bool preview_judge_starts_replica(const struct preview *preview,
					 const struct cluster *cluster, size_t leaf)
{
	struct replica replica;
	if (!bundle_replica(cluster->pacemaker, leaf, &replica))
		return false;
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		if (!change->action.blocked && strcmp(change->action.action, "start") == 0 &&
		    name_is_of(change->action.resource, replica.name))
			return true;
	}
	return false;
}

/* A promotable resource that has a promoted instance now and none afterwards: a database that nobody can write to. */
static void judge_leaders(struct preview *preview, const struct plan *plan,
			  const struct cluster *cluster)
{
	struct map leaders = { 0 }; /* names of conditions to a promoted leaf */
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		const struct condition *c = preview_find_expected(preview, r->id);
		if (c != NULL && r->role == PCMK_ROLE_PROMOTED && pcmk_is_leaf(r))
			map_set(&leaders, c->name, i);
	}
	preview->leaderless = 0;
	VEC_FOREACH (const struct condition, c, &preview->expected) {
		const size_t leader = map_get(&leaders, c->name);
		if (leader == MAP_NONE || c->promoted.count > 0 ||
		    is_meant_to_stop(plan, cluster, c->name) ||
		    preview_judge_starts_replica(preview, cluster, leader))
			continue;
		preview->leaderless += c->nodes.count > 0;
		warn(preview, "this leaves %s with no promoted instance",
		     cluster->resources[lookup_whole(cluster, leader)].pcmk->id);
	}
	map_done(&leaders);
}

/* The first that is promoted afterwards and is not now, or NULL. */
static const char *new_leader(const struct place_set *now, const struct place_set *then)
{
	for (size_t i = 0; i < then->count; i++) {
		if (!place_set_has(now, then->names[i]))
			return then->names[i];
	}
	return NULL;
}

/* All nodes serve: what counts is how many are left. */
static void judge_members(struct preview *preview, const struct application *a, bool has_successor,
			  const struct place_set *now, const struct place_set *then)
{
	if (now->count > 0 && then->count == 0) {
		warn(preview, "this leaves no node serving %s", a->title);
		/* Who is left behind has less than the one that leaves. */
		preview->data_at_risk = preview->data_at_risk || !has_successor;
	} else if (now->count > 1 && then->count == 1) {
		warn(preview, "this leaves only %s serving %s, with no other node to take over",
		     then->names[0], a->title);
	}
}

/* Who leads afterwards is to have somebody behind it, as there is now. */
static void judge_spare(struct preview *preview, const struct application *a,
			const struct condition *c)
{
	if (c->promoted.count != 1 || application_on(a, c->promoted.names[0]) == NULL)
		return;
	for (size_t i = 0; i < a->node_count; i++) {
		const struct application_node *node = &a->nodes[i];
		if ((node->copy == COPY_READY || node->copy == COPY_SERVES) &&
		    place_set_has(&c->nodes, node->node) &&
		    !place_set_has(&c->promoted, node->node))
			return;
	}
	warn(preview, "this leaves no node that could take over %s from %s", a->title,
	     c->promoted.names[0]);
}

static void judge_leader(struct preview *preview, const struct application *a, bool has_successor,
			 const struct place_set *now, const struct place_set *then)
{
	const char *next = new_leader(now, then);
	const struct application_node *part = next == NULL ? NULL : application_on(a, next);
	if (now->count == 0 || (next == NULL && then->count >= now->count))
		return;
	/* That nobody leads is said of all that can be promoted. */
	if (part != NULL && !part->current)
		warn(preview, "%s is expected to take over %s, but may fail: %s", next, a->title,
		     text_or(part->note, "it is not in sync"));
	else if (then->count > 0)
		return;
	/* The one that leaves may have the only good data. */
	if (!has_successor) {
		warn(preview, "this stops the only up-to-date replica of %s: %s", a->title,
		     a->takeover == TAKEOVER_YES ? "the others report critical faults" : a->text);
		preview->data_at_risk = true;
	}
}

/* `replaces`: the present primary is demoted or lost. Without that, only a replica that is known to lack data counts: after a
 * crash, none can prove that it is current. */
static void preview_judge_promotion(struct preview *preview, const struct application *a,
				    const struct application_node *part, bool replaces)
{
	if ((!part->out_of_sync && !replaces) || preview->data_loss != NULL)
		return;
	preview->data_at_risk = true;
	preview->data_loss = arena_printf(
		preview->arena,
		"%s is promoted on %s, whose data may be stale; writes that it missed are lost",
		a->title, part->node);
	if (!replaces)
		warn(preview, "%s would serve stale data: %s", a->title,
		     text_or(part->note, "it is not in sync"));
}

/* A promotion counts even if a later step of the plan reverts it. */
static bool preview_judge_promotes(const struct preview *preview, const struct application *a,
				   const struct condition *end, const char *node)
{
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		const struct simulated_action *action = &change->action;
		if (!action->blocked && strcmp(action->action, "promote") == 0 &&
		    same_text(text_or(change->to_host, action->to), node) &&
		    name_is_of(action->resource, a->resource))
			return true;
	}
	return place_set_has(&end->promoted, node);
}

static void preview_judge_promotions(struct preview *preview, const struct application *a,
				     const struct place_set *now, const struct condition *end)
{
	bool replaces = false;
	for (size_t i = 0; i < now->count; i++)
		replaces = replaces || !place_set_has(&end->promoted, now->names[i]);
	for (size_t i = 0; i < a->node_count; i++) {
		const char *node = a->nodes[i].node;
		if (!a->nodes[i].current && !place_set_has(now, node) &&
		    preview_judge_promotes(preview, a, end, node))
			preview_judge_promotion(preview, a, &a->nodes[i], replaces);
	}
}

/* Agents promote a replica whose own server knows that it lacks data. Once the primary is gone, no
 * replica is replicating, so only a lag counts. */
static void preview_judge_replicas(struct preview *preview, const struct cluster *cluster,
				   const struct application *a, const struct place_set *now,
				   const struct condition *end)
{
	const struct datastore_list_group *group = datastore_list_group_of(cluster, a);
	bool is_served = false;
	for (size_t i = 0; i < a->part_count; i++)
		is_served = is_served || a->nodes[a->parts[i]].copy == COPY_SERVES;
	for (size_t i = 0; i < group->count; i++) {
		const struct datastore_list_member *replica = &group->members[i];
		if (place_set_has(now, replica->node) ||
		    !preview_judge_promotes(preview, a, end, replica->node))
			continue;
		const char *staleness = datastore_list_staleness(replica);
		if (staleness == NULL || (!is_served && !replica->is_behind)) {
			if (replica->lag_text != NULL)
				warn(preview, "%s is promoted on %s, which is %s", a->title,
				     replica->node, replica->lag_text);
			continue;
		}
		preview->data_at_risk = true;
		preview->data_loss = arena_printf(
			preview->arena,
			"%s is promoted on %s, which is %s; writes that it missed may be lost",
			a->title, replica->node, staleness);
	}
}

void preview_judge_applications(struct preview *preview, const struct cluster *cluster,
				const struct path *judged)
{
	preview->data_at_risk = false;
	preview->data_loss = NULL;
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		const struct condition *c = preview_find_expected(preview, a->resource);
		struct place_set nodes;
		struct place_set promoted;
		if (c == NULL)
			continue;
		placement_of(cluster, a->resource, preview->arena, &nodes, &promoted);
		if (!a->equals)
			preview_judge_replicas(preview, cluster, a, &promoted, c);
		if (a->takeover == TAKEOVER_NONE)
			continue;
		const bool has_successor = daemon_faults_takeover(judged, a) == TAKEOVER_YES;
		if (a->equals)
			judge_members(preview, a, has_successor,
				      promoted.count > 0 ? &promoted : &nodes,
				      promoted.count > 0 ? &c->promoted : &c->nodes);
		else
			judge_leader(preview, a, has_successor, &promoted, &c->promoted);
		if (a->equals)
			continue;
		preview_judge_promotions(preview, a, &promoted, c);
		if (has_successor)
			judge_spare(preview, a, c);
	}
}

static void preview_judge_rivals(struct preview *preview, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		if (!former_primary_has_rivals(cluster, i))
			continue;
		const struct condition *end =
			preview_find_expected(preview, cluster->resources[i].pcmk->id);
		for (size_t n = 0; end != NULL && n < end->starting.count; n++) {
			if (!place_set_has(&end->promoted, end->starting.names[n]))
				warn(preview,
				     "%s starts on %s as a second primary, and loses any writes "
				     "that it gets "
				     "until it is demoted; to prevent that, run server-maint on "
				     "its server first",
				     end->name, end->starting.names[n]);
		}
	}
}

static void preview_judge_support(struct preview *preview, const struct cluster *cluster)
{
	VEC_FOREACH (struct preview_change, change, &preview->changes) {
		const size_t leaf = cluster_resource_first(cluster, change->action.resource);
		struct replica replica;
		change->is_support = !change->action.blocked &&
				     bundle_replica(cluster->pacemaker, leaf, &replica) &&
				     bundle_is_support(cluster->pacemaker, leaf) &&
				     preview_find_expected(preview, replica.name) != NULL;
	}
}

static void preview_judge_idle(struct preview *preview)
{
	VEC_FOREACH (const struct preview_backend, backend, &preview->backends) {
		if (backend->left == 0 && backend->is_idle)
			warn(preview, "%s will be down if its VIP moves to %s", backend->service,
			     backend->node);
	}
}

static void preview_judge_agents(struct preview *preview, const struct plan *plan,
				 const struct cluster *cluster)
{
	struct vec runs = reach_find_runs(preview, plan, cluster);
	/* Until a fenced node is back, no place is final. */
	if (runs.count > 0 && !preview->passing)
		feedback_judge(preview, plan, cluster, &runs);
	reach_find_bystanders(preview, plan, cluster, &runs);
	vec_done(&runs);
}

#define DOUBTS_NAMED 3

/* The verdict, the JSON, jobs and `fix` all take an unknown impact from `traffic`. */
static void preview_judge_doubts(struct preview *preview)
{
	struct traffic_impact *t = &preview->traffic;
	struct vec names = { 0 };
	size_t reasons = 0;
	t->sees_all = t->doubt == NULL;
	for (size_t i = 0; i < t->unknown.count; i++)
		VEC_PUSH(&names, const char *, t->unknown.items[i]);
	VEC_FOREACH (const struct preview_doubt, doubt, &preview->doubts) {
		if (!text_is_among(t->unknown.items, t->unknown.count, doubt->subject))
			VEC_PUSH(&names, const char *, doubt->subject);
		t->doubt_ms = INT64_MAX;
		if (t->doubt == NULL)
			t->doubt = doubt->reason;
		else if (++reasons < DOUBTS_NAMED)
			t->doubt = arena_printf(preview->arena, "%s; %s", t->doubt, doubt->reason);
	}
	t->unknown.count = names.count;
	t->unknown.items = vec_give(&names, sizeof(const char *), preview->arena);
}

void preview_judge(struct preview *preview, const struct plan *plan, const struct cluster *cluster,
		   const struct path *judged)
{
	preview_judge_support(preview, cluster);
	judge_leaders(preview, plan, cluster);
	judge_balancers(preview, cluster);
	preview_judge_confs(preview, cluster);
	preview->renewed = renewal_judge(preview, plan, cluster);
	judge_addresses(preview, cluster);
	judge_places(preview, plan, cluster);
	preview_judge_prevented(preview, plan, cluster);
	/* Warns if the scheduler does not move what the plan is to move. */
	for (size_t i = 0; preview->asked && preview->ok && i < plan->expected.count; i++) {
		const struct condition *c = plan_expected(plan, i);
		if (c->kind == CONDITION_ON_NODE && gets_to(preview, cluster, c) != c->wanted)
			warn(preview, c->wanted ? "%s will not move to %s" : "%s will stay on %s",
			     c->name, c->place);
	}
	judge_unmanaged(preview, plan, cluster);
	judge_blocked(preview);
	judge_quorum(preview, plan, cluster);
	preview_judge_applications(preview, cluster, judged);
	preview_judge_rivals(preview, cluster);
	lock_table_judge(preview, cluster);
	if (!plan->supposed)
		left_behind_judge(preview, plan, cluster);
	struct path *built = judged == NULL ? path_build(cluster) : NULL;
	preview_predict(preview, plan, judged == NULL ? built : judged);
	path_free(built);
	preview_judge_idle(preview);
	if (preview->asked && preview->ok && cluster->pacemaker != NULL)
		preview_judge_agents(preview, plan, cluster);
	preview_judge_doubts(preview);
}
