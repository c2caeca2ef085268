/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts when an action takes down something that servers call directly, such as a cache. */

#include "actions/sandbox/callees.h"

#include "base/arena.h"
#include "base/same.h"
#include "model/names.h"
#include "model/tri.h"

struct callee {
	const struct network_call *call;
	const struct link_owner *owner;
	const char *host;
	size_t vip; /* the resource of the called address, or CLUSTER_NONE */
	enum run_state needs;
	bool is_pinned; /* a loopback address or a VIP is not one of a list of peers */
};

static size_t callees_find_vip(const struct cluster *c, const char *address)
{
	for (size_t i = 0; i < c->vip_count; i++) {
		if (c->vips[i].address != NULL &&
		    facts_is_same_address(c->vips[i].address, address))
			return c->vips[i].resource;
	}
	return CLUSTER_NONE;
}

static bool callees_is_working(const struct cluster *c, const struct link_listener *listener)
{
	if (listener == NULL || links_is_missing(listener) ||
	    listener->owner->state == LISTENER_SUSPENDED)
		return false;
	const size_t leaf = listener->owner->leaf;
	return leaf == CLUSTER_NONE || c->resources[leaf].pcmk->failed != TRI_TRUE;
}

/* False unless the call leads to a working daemon on a node. */
static bool callees_resolve(const struct traffic_model *w, const struct link_host *from,
			    const struct network_call *call, struct callee *out)
{
	const struct cluster *c = w->cluster;
	char key[ADDRESS_KEY_SIZE];
	if (!address_key(call->to.address, key))
		return false;
	const bool is_local = address_key_is_local(key);
	const bool is_vip = map_get(&c->links->vips, key) != MAP_NONE;
	const size_t at = map_get(&c->links->addresses, key);
	if (!is_local && at == MAP_NONE)
		return false;
	const struct link_host *host = is_local ? from : &c->links->hosts[at];
	const struct link_listener *listener =
		links_find_listener(host, call->to.address, call->to.port);
	if (host->node == CLUSTER_NONE || !callees_is_working(c, listener))
		return false;
	/* The path has such a call as a need of another service. */
	if (is_vip && listener->owner == host->haproxy)
		return false;
	*out = (struct callee){
		.call = call,
		.owner = listener->owner,
		.host = c->nodes[host->node].name,
		.vip = is_vip ? callees_find_vip(c, call->to.address) : CLUSTER_NONE,
		.is_pinned = is_local || is_vip,
	};
	out->needs = schedule_state(&w->schedule, out->owner->leaf, out->host, TICK_BEFORE);
	return out->needs != STATE_STOPPED;
}

/* Hosts report one peer per port, so a client of one clone instance is taken to know the others. */
static bool callees_responds(const struct traffic_model *w, const struct callee *callee,
			     size_t tick)
{
	const struct schedule *s = &w->schedule;
	const struct network_endpoint *to = &callee->call->to;
	const size_t leaf = callee->owner->leaf;
	const char *host =
		callee->vip == CLUSTER_NONE ? callee->host : schedule_holder(s, callee->vip, tick);
	if (host == NULL)
		return false;
	if (leaf == CLUSTER_NONE)
		return !traffic_model_refuses(w, host, to->address, to->port);
	if (schedule_state(s, leaf, host, tick) >= callee->needs)
		return true;
	if (callee->is_pinned)
		return false;
	for (const struct track *t = schedule_first(s, leaf); t != NULL; t = t->next) {
		if (schedule_state(s, leaf, t->host, TICK_BEFORE) != STATE_STOPPED &&
		    schedule_state(s, leaf, t->host, tick) >= callee->needs)
			return true;
	}
	return false;
}

static void callees_add(const struct traffic_model *w, struct callee_loss loss,
			const struct callee_loss **list)
{
	loss.next = *list;
	*list = arena_copy(w->arena, &loss, 1, sizeof(loss));
}

/* Tries a callee whenever a resource changes, and in the end. */
static void callees_watch(const struct traffic_model *w, const struct callee *callee, size_t leaf,
			  const struct callee_loss **list)
{
	if (leaf == CLUSTER_NONE)
		return;
	const struct schedule *s = &w->schedule;
	struct callee_loss loss = { .call = callee->call,
				    .tick = s->ticks.count - 1,
				    .resource = w->cluster->resources[leaf].pcmk->id };
	if (!callees_responds(w, callee, loss.tick))
		callees_add(w, loss, list);
	else if (callee->vip != CLUSTER_NONE)
		loss.is_move = !same_text(schedule_holder(s, callee->vip, loss.tick), callee->host);
	for (const struct track *t = schedule_first(s, leaf); t != NULL; t = t->next) {
		for (const struct track_change *change = t->latest;
		     change != NULL && change->tick != TICK_BEFORE; change = change->earlier) {
			loss.tick = change->tick;
			if (!callees_responds(w, callee, loss.tick))
				callees_add(w, loss, list);
		}
	}
}

/* A daemon outside Pacemaker has no track of its own, but stops with its host. */
static void callees_watch_host(const struct traffic_model *w, const struct callee *callee,
			       const struct callee_loss **list)
{
	if (callee->owner->leaf != CLUSTER_NONE || callee->vip != CLUSTER_NONE)
		return;
	const struct callee_loss loss = { .call = callee->call,
					  .tick = w->schedule.ticks.count - 1,
					  .resource = callee->host };
	if (schedule_state(&w->schedule, CLUSTER_NONE, callee->host, loss.tick) == STATE_STOPPED)
		callees_add(w, loss, list);
}

static bool callees_has_unknown_resource(const struct link_owner *owner)
{
	const struct network_daemon *daemon = owner->daemon;
	return owner->leaf == CLUSTER_NONE && (owner->is_ambiguous || daemon->is_clustered ||
					       (daemon->unit == NULL && daemon->container == NULL));
}

static const struct callee_loss *callees_check_host(const struct traffic_model *w,
						    const struct link_host *host,
						    const struct map *stopping)
{
	const struct callee_loss *list = NULL;
	const size_t last = w->schedule.ticks.count - 1;
	for (size_t i = 0; host->facts != NULL && i < host->facts->call_count; i++) {
		struct callee callee;
		if (!callees_resolve(w, host, &host->facts->calls[i], &callee) ||
		    !callees_responds(w, &callee, TICK_BEFORE))
			continue;
		if (callees_has_unknown_resource(callee.owner) &&
		    map_get(stopping, callee.host) != MAP_NONE)
			callees_add(w, (struct callee_loss){ .call = callee.call, .tick = last },
				    &list);
		callees_watch_host(w, &callee, &list);
		callees_watch(w, &callee, callee.vip, &list);
		callees_watch(w, &callee, callee.owner->leaf, &list);
	}
	return list;
}

const struct callee_loss **callees_find_losses(const struct traffic_model *w,
					       const struct map *stopping)
{
	const struct links *links = w->cluster->links;
	if (links == NULL)
		return NULL;
	const struct callee_loss **lists = arena_array(w->arena, links->host_count, sizeof(*lists));
	for (size_t i = 0; i < links->host_count; i++)
		lists[i] = callees_check_host(w, &links->hosts[i], stopping);
	return lists;
}

bool callees_affects(const struct traffic_model *w, const struct callee_loss *loss,
		     const struct modeled_server *server)
{
	const struct link_listener *own = server->link.listener;
	const struct network_endpoint *to = &loss->call->to;
	/* The members of a database connect to each other, and HAProxy's checks cover those. */
	const struct link_listener *peer =
		links_find_listener(server->link.host, own->socket.at.address, to->port);
	return facts_accepts(&loss->call->from, own->socket.at.address, own->socket.at.port) &&
	       (peer == NULL || peer->owner != own->owner) &&
	       traffic_model_serves(w, server, loss->tick);
}
