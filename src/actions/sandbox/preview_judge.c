/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the scheduler's changes mean: for the servers of HAProxy, for virtual addresses, for databases and storage (who would
 * lead them, and with which data), and what a person should be warned of. */

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/text.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/haproxy.h"
#include "diagnosis/path/needs.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/tri.h"

static void warn(struct preview *preview, const char *fmt, ...) PRINTF_LIKE(2, 3);

static void warn(struct preview *preview, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	const char **warning = vec_push(&preview->warnings, sizeof(*warning));
	*warning = arena_strdup(preview->arena, text);
}

/* What becomes of a resource on a node: -1 where some leaf of it is there now, and is not afterwards; 1 where one gets
 * there, and none was; else 0. */
static int change_on_node(const struct preview *preview, const struct cluster *cluster,
			  size_t resource, const char *node)
{
	uint16_t depth = cluster->resources[resource].pcmk->depth;
	/* Replicas that restart can swap their hosts. */
	const bool is_bundle = cluster->resources[resource].pcmk->kind == PCMK_BUNDLE;
	bool was = false;
	bool will = false;
	for (size_t i = resource; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (i != resource && r->depth <= depth)
			break;
		if (!pcmk_is_leaf(r) || (is_bundle && bundle_is_support(cluster->pacemaker, i)))
			continue;
		const struct condition *c = preview_find_expected(preview, r->id);
		bool here = bundle_is_on(cluster, r, node);
		bool then = c == NULL ? here : place_set_has(&c->nodes, node);
		if (here && !then && !is_bundle)
			return -1;
		was = was || here;
		will = will || then;
	}
	return will - was;
}

static bool preview_judge_is_promoted(const struct preview *preview, const struct cluster *cluster,
				      size_t resource, const char *node)
{
	for (size_t i = lookup_first_leaf(cluster, resource); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, resource, i)) {
		const struct condition *c =
			preview_find_expected(preview, cluster->resources[i].pcmk->id);
		if (c != NULL && place_set_has(&c->promoted, node))
			return true;
	}
	return false;
}

/* How a step of the plan takes a server out of use. */
enum taken {
	TAKEN_NOT = 0,
	TAKEN_ALONE, /* by its weight */
	TAKEN_WITH_OTHERS, /* also the servers that follow it */
};

static enum taken how_taken_out(const struct plan *plan, const struct cluster_proxy *proxy)
{
	enum taken taken = TAKEN_NOT;
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (step->idles == NULL || strcmp(step->instance, proxy->instance) != 0 ||
		    !hap_is_called(proxy->row, step->idles))
			continue;
		if (step->change.kind != CHANGE_SERVER_WEIGHT)
			return TAKEN_WITH_OTHERS;
		taken = TAKEN_ALONE;
	}
	for (size_t i = 0; i < plan->expected.count; i++) {
		const struct condition *c = plan_expected(plan, i);
		bool out = c->kind == CONDITION_SERVER && c->state != HAP_STATE_UP;
		bool light = c->kind == CONDITION_WEIGHT && c->number == 0;
		if ((!out && !light) || strcmp(c->instance, proxy->instance) != 0 ||
		    strcmp(c->place, proxy->row->proxy) != 0 ||
		    strcmp(c->name, proxy->row->name) != 0)
			continue;
		if (out)
			return TAKEN_WITH_OTHERS;
		taken = TAKEN_ALONE;
	}
	return taken;
}

static bool is_loss(const struct step *step)
{
	return step->trial == TRIAL_FENCE || step->trial == TRIAL_REBOOT;
}

/* Whether a node is off afterwards: by the plan, or since the scheduler has it fenced, which it cannot without quorum. */
static bool is_lost(const struct preview *preview, const struct plan *plan, const char *node)
{
	const struct preview_fencing *fencing = preview->fencing.items;
	if (FIND_BY(fencing, preview->fencing.count, fencing.node, node) != NULL)
		return true;
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (is_loss(step) && strcmp(step->trial_node, node) == 0)
			return true;
	}
	return false;
}

/* Whether the HAProxy of this name stops, or its node does. */
static bool is_instance_lost(const struct preview *preview, const struct plan *plan,
			     const struct cluster *cluster, const char *name)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		const struct cluster_instance *instance = &cluster->instances[i];
		if (strcmp(instance->name, name) != 0 || instance->node == CLUSTER_NONE)
			continue;
		const char *node = cluster->nodes[instance->node].name;
		return is_lost(preview, plan, node) ||
		       (instance->resource != CLUSTER_NONE &&
			change_on_node(preview, cluster, instance->resource, node) < 0);
	}
	return false;
}

/* What becomes of a server. */
struct fate {
	bool lost;
	bool undrained; /* it stops, and HAProxy learns of that only from its checks */
	bool spreads; /* to the servers that follow it ("track") */
	bool won; /* what runs behind it gets to its node */
};

/* A server is lost where a step takes it out, and where what runs behind it leaves its node; where that gets to, one is won. */
static struct fate judge_server(const struct preview *preview, const struct plan *plan,
				const struct cluster *cluster,
				const struct cluster_service *service,
				const struct cluster_proxy *proxy)
{
	const char *node = proxy->node == CLUSTER_NONE ? NULL : cluster->nodes[proxy->node].name;
	int change = node == NULL || service->resource == CLUSTER_NONE
			     ? 0
			     : change_on_node(preview, cluster, service->resource, node);
	if (change == 0 && proxy->standby == STANDBY_RESOURCE && node != NULL &&
	    service->resource != CLUSTER_NONE)
		change = preview_judge_is_promoted(preview, cluster, service->resource, node);
	enum taken taken = how_taken_out(plan, proxy);
	bool fails = change < 0 || (node != NULL && is_lost(preview, plan, node));
	return (struct fate){
		.lost = fails || taken != TAKEN_NOT,
		.undrained = fails && taken == TAKEN_NOT,
		.spreads = fails || taken == TAKEN_WITH_OTHERS,
		.won = change > 0,
	};
}

/* "lb web/node1": a server among those of all HAProxys. */
static const char *server_key(struct arena *arena, const char *instance, const char *name)
{
	return arena_printf(arena, "%s %s", instance, name);
}

/* Who follows a server goes with it, and so do its own followers: as often round as a chain is long. */
static void judge_followers(const struct cluster *cluster, struct fate *fates)
{
	struct arena *arena = arena_new();
	struct map known = { 0 };
	size_t *followers = arena_array(arena, cluster->proxy_count, sizeof(*followers));
	size_t count = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const char *followed = cluster->proxies[i].row->texts[HAP_TRACKED];
		if (followed != NULL && followed[0] != '\0')
			followers[count++] = i;
	}
	for (size_t i = 0; count > 0 && i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (p->row->type == HAP_SERVER)
			map_add(&known,
				server_key(
					arena, p->instance,
					arena_printf(arena, "%s/%s", p->row->proxy, p->row->name)),
				i);
	}
	bool more = count > 0;
	while (more) {
		more = false;
		for (size_t i = 0; i < count; i++) {
			const struct cluster_proxy *p = &cluster->proxies[followers[i]];
			size_t at = map_get(
				&known, server_key(arena, p->instance, p->row->texts[HAP_TRACKED]));
			struct fate *fate = &fates[followers[i]];
			if (at == MAP_NONE || !fates[at].spreads || fate->spreads)
				continue;
			fate->lost = fate->spreads = more = true;
		}
	}
	map_done(&known);
	arena_free(arena);
}

/* Whether a server can have all clients of its backend. If there are only backup servers, a stick
 * table may hold any of them. */
static bool preview_judge_may_be_sole(const struct cluster_service *service,
				      const struct hap_row *row)
{
	if (hap_is_backup(row))
		return service->servers_serving == 0;
	return service->servers_serving == 1 || service->is_database;
}

/* Backup servers get requests once no other server does. Returns whether it loses its last one. */
static bool judge_service(struct preview *preview, const struct cluster *cluster,
			  const struct cluster_service *service, const struct fate *fates,
			  const struct path *judged)
{
	struct preview_backend found = { .instance = service->instance,
					 .backend = service->backend };
	size_t won = 0;
	size_t active_lost = 0;
	size_t active_left = 0;
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct hap_row *row = cluster->proxies[service->first_server + i].row;
		const struct fate *fate = &fates[service->first_server + i];
		const bool serves = path_does_serve(judged, service->first_server + i) != TRI_FALSE;
		if (fate->lost ? hap_gets_clients(row) : serves) {
			*(fate->lost ? &found.lost : &found.left) += 1;
			found.fails_over |=
				fate->undrained && preview_judge_may_be_sole(service, row);
			if (!hap_is_backup(row))
				*(fate->lost ? &active_lost : &active_left) += 1;
		} else if (row->state == HAP_STATE_DOWN && fate->won && !fate->lost) {
			won++;
		}
	}
	found.fails_over = found.fails_over && found.left > 0;
	/* Who moves takes its traffic along. */
	won = won < found.lost ? won : found.lost;
	found.lost -= won;
	found.left += won;
	if (found.lost == 0)
		return false;
	found.on_backup = active_lost > won && active_left == 0 && found.left > won;
	struct preview_backend *backend = vec_push(&preview->backends, sizeof(*backend));
	*backend = found;
	backend->instance = arena_strdup(preview->arena, found.instance);
	backend->backend = arena_strdup(preview->arena, found.backend);
	const struct cluster_instance *haproxy =
		FIND_BY(cluster->instances, cluster->instance_count, name, found.instance);
	if (haproxy != NULL && haproxy->node != CLUSTER_NONE)
		backend->node = arena_strdup(preview->arena, cluster->nodes[haproxy->node].name);
	return found.left == 0;
}

/* The path after the backends in `emptied` (size_t: cluster.services) have lost their last server.
 * Each service that goes down with one has FAULT_DOWN. If the plan `reroutes` clients, they may end
 * up in any HAProxy. */
static struct path *preview_judge_break_path(const struct path *judged, const struct vec *emptied,
					     bool reroutes)
{
	struct path *path = path_copy(judged);
	VEC_FOREACH (const size_t, at, emptied) {
		/* A copy lacks the hops that are on no route. */
		if (path_backend(judged, *at) < path->hops.count)
			path_hop(path, path_backend(judged, *at))->fault = FAULT_DOWN;
	}
	path_solve(path);
	VEC_FOREACH (const size_t, at, emptied) {
		const uint32_t service = path_service(path, path->cluster->services[*at].backend);
		if (service == PATH_NONE || path_hop(path, service)->fault == FAULT_DOWN ||
		    (!reroutes && path_hop(path, service)->state != HOP_DOWN))
			continue;
		path_hop(path, service)->fault = FAULT_DOWN;
		if (path_is_database(path, service))
			path_suppose_needs(path, service);
	}
	path_solve(path);
	return path;
}

static void preview_judge_dependents(struct preview *preview, const struct path *path)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const uint32_t need = path_failed_need(path, *service);
		if (need != PATH_NONE && hop->fault != FAULT_DOWN &&
		    path_hop(path, need)->fault == FAULT_DOWN)
			VEC_ADD(&preview->dependents, struct preview_dependent,
				arena_strdup(preview->arena, hop->name),
				arena_strdup(preview->arena, path_hop(path, need)->name),
				hop->probable);
	}
}

static void judge_services(struct preview *preview, const struct plan *plan,
			   const struct cluster *cluster, const struct path *judged)
{
	struct arena *arena = arena_new();
	struct fate *fates = arena_array(arena, cluster->proxy_count, sizeof(*fates));
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		size_t first = service->first_server;
		for (size_t k = first; k < first + service->servers_total; k++)
			fates[k] =
				judge_server(preview, plan, cluster, service, &cluster->proxies[k]);
	}
	judge_followers(cluster, fates);
	/* Of several that Pacemaker runs, one that alone was read tells what the others have, too: its address moves to them. */
	bool succeeded = cluster->instance_count == 1 && preview->balancers.count > 0 &&
			 !preview->no_balancer;
	bool reroutes = preview->addresses.count > 0;
	struct vec emptied = { 0 };
	for (size_t i = 0; i < cluster->service_count; i++) {
		if (!succeeded &&
		    is_instance_lost(preview, plan, cluster, cluster->services[i].instance))
			reroutes = true;
		else if (judge_service(preview, cluster, &cluster->services[i], fates, judged))
			VEC_PUSH(&emptied, size_t, i);
	}
	if (emptied.count > 0) {
		struct path *after = preview_judge_break_path(judged, &emptied, reroutes);
		preview_judge_dependents(preview, after);
		path_free(after);
	}
	vec_done(&emptied);
	arena_free(arena);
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

static void judge_addresses(struct preview *preview, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->vip_count; i++) {
		const struct cluster_vip *vip = &cluster->vips[i];
		const struct condition *c = preview_find_expected(preview, vip->id);
		const char *from =
			vip->node == CLUSTER_NONE ? NULL : cluster->nodes[vip->node].name;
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
		if (pcmk_is_leaf(r) && pcmk_is_running(r) && (c == NULL || c->nodes.count > 0))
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
			preview->unrecovered += is_lost(preview, plan, r->nodes[n]);
	}
	if (preview->unrecovered == 0)
		return;
	if (cluster->pacemaker->summary.maintenance_mode == TRI_TRUE)
		warn(preview, "nothing would be recovered: the cluster is in maintenance mode");
	else
		warn(preview, "%zu unmanaged resource%s would not be recovered",
		     preview->unrecovered, preview->unrecovered == 1 ? "" : "s");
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
		     "the cluster has not settled: %zu of these effects are already pending",
		     anyway);
}

/* Whether the loss of these nodes ends the quorum. */
static void judge_quorum(struct preview *preview, const struct plan *plan,
			 const struct cluster *cluster)
{
	const struct corosync *coro = cluster->corosync;
	int64_t lost = 0;
	for (size_t i = 0; coro == NULL && i < plan->steps.count; i++) {
		if (is_loss(plan_step(plan, i)) && plan_step(plan, i)->turns_quorum)
			warn(preview, "the cluster loses quorum (assuming one vote per node)");
	}
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->coro != NULL && node->coro->member == TRI_TRUE &&
		    is_lost(preview, plan, node->name))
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
static void judge_members(struct preview *preview, const struct application *a,
			  const struct place_set *now, const struct place_set *then)
{
	if (now->count > 0 && then->count == 0) {
		warn(preview, "this leaves no node serving %s", a->title);
		/* Who is left behind has less than the one that leaves. */
		preview->data_at_risk = preview->data_at_risk || a->takeover != TAKEOVER_YES;
	} else if (now->count > 1 && then->count == 1) {
		warn(preview, "this leaves only %s serving %s, with no other node to take over",
		     then->names[0], a->title);
	}
}

/* Who leads afterwards is to have somebody behind it, as there is now. */
static void judge_spare(struct preview *preview, const struct application *a,
			const struct condition *c)
{
	if (a->takeover != TAKEOVER_YES || c->promoted.count != 1 ||
	    application_on(a, c->promoted.names[0]) == NULL)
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

static void judge_leader(struct preview *preview, const struct application *a,
			 const struct place_set *now, const struct place_set *then)
{
	const char *next = new_leader(now, then);
	const struct application_node *part = next == NULL ? NULL : application_on(a, next);
	if (now->count == 0 || (next == NULL && then->count >= now->count))
		return;
	/* That nobody leads is said of all that can be promoted. */
	if (part != NULL && !part->current)
		warn(preview, "%s is expected to take over %s, but may fail: %s", next, a->title,
		     part->note == NULL ? "it is not in sync" : part->note);
	else if (then->count > 0)
		return;
	/* The one that leaves may have the only good data. */
	if (a->takeover != TAKEOVER_YES) {
		warn(preview, "this stops the only up-to-date replica of %s: %s", a->title,
		     a->text);
		preview->data_at_risk = true;
	}
}

/* `replaces`: the present primary is demoted or lost. Without that, only a replica that is known to lack data counts: after a
 * crash, none can prove that it is current. */
static void preview_judge_promotion(struct preview *preview, const struct application *a,
				    const char *node, bool replaces)
{
	const struct application_node *part = application_on(a, node);
	if (part == NULL || part->current || (!part->out_of_sync && !replaces) ||
	    preview->data_loss != NULL)
		return;
	preview->data_at_risk = true;
	preview->data_loss = arena_printf(
		preview->arena,
		"%s is promoted on %s, whose data may be stale; writes that it missed are lost",
		a->title, node);
	if (!replaces)
		warn(preview, "%s would serve stale data: %s", a->title,
		     text_or(part->note, "it is not in sync"));
}

/* A promotion counts even if a later step of the plan reverts it. */
static void preview_judge_promotions(struct preview *preview, const struct application *a,
				     const struct place_set *now, const struct condition *end)
{
	bool replaces = false;
	for (size_t i = 0; i < now->count; i++)
		replaces = replaces || !place_set_has(&end->promoted, now->names[i]);
	for (size_t i = 0; i < end->promoted.count; i++) {
		if (!place_set_has(now, end->promoted.names[i]))
			preview_judge_promotion(preview, a, end->promoted.names[i], replaces);
	}
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		const struct simulated_action *action = &change->action;
		const char *to = text_or(change->to_host, action->to);
		if (!action->blocked && to != NULL && strcmp(action->action, "promote") == 0 &&
		    name_is_of(action->resource, a->resource) && !place_set_has(now, to))
			preview_judge_promotion(preview, a, to, replaces);
	}
}

void preview_judge_applications(struct preview *preview, const struct cluster *cluster)
{
	preview->data_at_risk = false;
	preview->data_loss = NULL;
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		const struct condition *c = preview_find_expected(preview, a->resource);
		struct place_set nodes;
		struct place_set promoted;
		if (c == NULL || a->takeover == TAKEOVER_NONE)
			continue;
		placement_of(cluster, a->resource, preview->arena, &nodes, &promoted);
		if (a->equals)
			judge_members(preview, a, promoted.count > 0 ? &promoted : &nodes,
				      promoted.count > 0 ? &c->promoted : &c->nodes);
		else
			judge_leader(preview, a, &promoted, &c->promoted);
		if (a->equals)
			continue;
		preview_judge_promotions(preview, a, &promoted, c);
		judge_spare(preview, a, c);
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

void preview_judge(struct preview *preview, const struct plan *plan, const struct cluster *cluster,
		   const struct path *judged)
{
	preview_judge_support(preview, cluster);
	judge_leaders(preview, plan, cluster);
	judge_balancers(preview, cluster);
	judge_addresses(preview, cluster);
	struct path *built =
		judged == NULL && cluster->service_count > 0 ? path_build(cluster) : NULL;
	judge_services(preview, plan, cluster, built != NULL ? built : judged);
	path_free(built);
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
	preview_judge_applications(preview, cluster);
	lock_table_judge(preview, cluster);
	if (!plan->supposed)
		left_behind_judge(preview, plan, cluster);
	preview_foresee_lags(preview, plan, cluster);
	preview_foresee(preview, plan, cluster);
}
