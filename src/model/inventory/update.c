/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Updates the inventory from the latest poll, and marks what has gone as missing or retired. */

#include "model/inventory/update.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/inventory/links.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/units/managed.h"
#include "model/units/services.h"
#include "model/visibility.h"

/* What nothing expects may only be restarting for this long. */
#define GRACE_MS CLOCK_MINUTE_MS

/* As the hosts do (helpers/calls.c). */
#define CALL_KEPT_MS (7 * CLOCK_DAY_MS)

/* For a host that is no longer monitored. Another holter may monitor it. */
#define UNMONITORED_KEPT_MS (30 * CLOCK_DAY_MS)

struct update {
	struct inventory_draft draft;
	struct arena *arena;
	const struct cluster *cluster;
	int64_t now_ms;
	bool knows_cib; /* it is live and current, so what it lacks was deleted */
	bool knows_servers; /* likewise of all HAProxys */
	bool knows_duplicates;
};

static bool update_is_live(const struct snapshot *snapshot, enum section_kind kind)
{
	bool is_live = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != kind || !visibility_expects_data(source))
			continue;
		if (!visibility_is_current(source) || text_is_choice("file|cib", source->kind))
			return false;
		is_live = true;
	}
	return is_live;
}

static void update_set(const struct update *u, struct inventory_item *item, enum presence presence)
{
	if (item->presence != presence)
		item->changed_ms = u->now_ms;
	item->presence = presence;
}

/* Puts in what is there now. Its time advances by the hour, so that the file is rarely written. */
static void update_see(struct update *u, struct inventory_item item, enum presence presence)
{
	const struct inventory_item *last = inventory_find(&u->draft, &item);
	item.presence = presence;
	item.seen_ms = item.changed_ms = u->now_ms;
	item.is_seen = true;
	if (last != NULL && last->presence != PRESENCE_RETIRED)
		item.is_used |= last->is_used;
	if (last != NULL && last->presence == presence &&
	    same_or_none(inventory_daemon_name(&last->daemon),
			 inventory_daemon_name(&item.daemon))) {
		item.changed_ms = last->changed_ms;
		if (presence != PRESENCE_PRESENT ||
		    last->seen_ms / CLOCK_HOUR_MS == u->now_ms / CLOCK_HOUR_MS)
			item.seen_ms = last->seen_ms;
	}
	inventory_put(&u->draft, &item);
}

/* Listeners. */

/* The listener that had the clients of this one: on its address, or else on the wildcard. */
static struct inventory_item *update_find_former(const struct update *u,
						 const struct inventory_item *item)
{
	struct inventory_item *former = inventory_find(&u->draft, item);
	if (former == NULL || former->presence == PRESENCE_RETIRED) {
		const struct network_socket any = { .at = { "*", item->socket.at.port } };
		const struct inventory_item like =
			inventory_make_listener(item->host, &any, &item->daemon, u->arena);
		former = inventory_find(&u->draft, &like);
	}
	return former == NULL || former->presence == PRESENCE_RETIRED ? NULL : former;
}

static bool update_is_other_server(const struct inventory_item *former,
				   const struct network_daemon *daemon)
{
	const struct network_daemon *had = &former->daemon;
	if (had->shared_unit != SHARED_UNIT_NONE || inventory_is_same_daemon(had, daemon))
		return false;
	return had->unit != NULL || had->container != NULL ||
	       ((had->is_clustered || had->resource != NULL) && !daemon->is_clustered);
}

static bool update_is_deleted(const struct update *u, const struct inventory_item *item)
{
	return u->knows_cib && item->resource != NULL &&
	       cib_resource_find(u->cluster->cib, item->resource) == NULL &&
	       cluster_resource_first(u->cluster, item->resource) == CLUSTER_NONE;
}

/* An intruder on a server's port must not replace the memory that exposes it. A successor passes
 * the health check, and the former owner has made way. */
static bool update_is_intruder(const struct update *u, const struct link_listener *listener,
			       const struct inventory_item *former)
{
	const struct link_owner *owner = listener->owner;
	if (!update_is_other_server(former, owner->daemon) || owner->leaf != CLUSTER_NONE ||
	    !(listener->is_used || former->is_used || !u->knows_servers))
		return false;
	if (!listener->is_serving || (former->resource != NULL && !update_is_deleted(u, former)))
		return true;
	const struct network_daemon *now =
		inventory_find_daemon(owner->host->facts, &former->daemon);
	if (now == NULL)
		return former->resource == NULL || former->daemon.unit != NULL;
	return now->socket_count == 0 && now->setup != SETUP_DISABLED &&
	       now->setup != SETUP_REMOVED;
}

static const char *update_resource_id(const struct update *u, const struct link_owner *owner)
{
	if (owner->leaf == CLUSTER_NONE || owner->is_leaf_inferred)
		return NULL;
	const char *id = u->cluster->resources[owner->leaf].pcmk->id;
	return arena_strndup(u->arena, id, name_base_len(id));
}

static void update_see_listener(struct update *u, const struct link_listener *listener)
{
	const struct link_owner *owner = listener->owner;
	const struct network_facts *facts = owner->host->facts;
	struct inventory_item item = inventory_make_listener(owner->host->name, &listener->socket,
							     owner->daemon, u->arena);
	const struct inventory_item *former = update_find_former(u, &item);
	if (inventory_daemon_name(owner->daemon) == NULL ||
	    (former != NULL && former->is_seen && strcmp(former->name, item.name) == 0) ||
	    (former != NULL && update_is_intruder(u, listener, former)))
		return;
	const struct network_listener *legacy =
		FIND_BY(facts->listeners, facts->listener_count, name, item.daemon.unit);
	item.is_stateless = legacy != NULL && legacy->is_stateless;
	item.is_used = listener->is_used;
	item.resource = update_resource_id(u, owner);
	/* One report can lack what another one has shown. */
	if (former != NULL && inventory_is_same_daemon(&former->daemon, &item.daemon)) {
		if (item.daemon.program == NULL)
			item.daemon = former->daemon;
		if (item.daemon.logs.count == 0)
			item.daemon.logs = former->daemon.logs;
		if (legacy == NULL)
			item.is_stateless =
				former->is_stateless &&
				same_or_none(former->daemon.program, item.daemon.program);
		if (!u->knows_cib)
			item.resource = former->resource;
	}
	update_see(u, item, PRESENCE_PRESENT);
}

static bool update_is_expected(const struct update *u, const struct link_listener *listener)
{
	const struct link_owner *owner = listener->owner;
	const struct inventory_item *item = listener->item;
	if (listener->is_used || (item->is_used && !u->knows_servers))
		return true;
	/* It has moved to another socket. */
	if (owner->daemon->socket_count > 0)
		return false;
	if (owner->leaf != CLUSTER_NONE || item->resource != NULL)
		return true;
	if (owner->setup == SETUP_UNKNOWN)
		return item->daemon.shared_unit == SHARED_UNIT_NONE &&
		       (item->daemon.unit != NULL || item->daemon.container != NULL);
	return owner->setup == SETUP_REMAINS;
}

/* Whether its daemon accepts the same clients on a wildcard. It may never have had this address: a
 * response that precedes the host's own report only repeats that of the query. */
static bool update_is_covered(const struct link_listener *listener)
{
	const struct network_endpoint *at = &listener->socket.at;
	const struct link_listener *now =
		links_find_listener(listener->owner->host, at->address, at->port);
	return now != NULL && now->item == NULL &&
	       inventory_is_same_daemon(&listener->item->daemon, now->owner->daemon);
}

static void update_miss_listener(struct update *u, const struct link_listener *listener)
{
	const struct link_owner *owner = listener->owner;
	struct inventory_item *item = inventory_find(&u->draft, listener->item);
	if (item == NULL || item->is_seen || item->presence == PRESENCE_RETIRED)
		return;
	if (update_is_covered(listener)) {
		item->is_used = false; /* nothing has gone, so this is no event */
		update_set(u, item, PRESENCE_RETIRED);
		return;
	}
	item->is_used |= listener->is_used;
	/* An enabled unit is still the server after Pacemaker has given it up. */
	const bool stands_alone =
		listener->is_used && item->daemon.unit != NULL && owner->setup == SETUP_REMAINS;
	if (links_is_removed(listener) ||
	    (owner->leaf == CLUSTER_NONE && !stands_alone && update_is_deleted(u, item))) {
		update_set(u, item, PRESENCE_RETIRED);
		return;
	}
	if (!links_is_missing(listener))
		return;
	update_set(u, item, PRESENCE_MISSING);
	if (u->now_ms - item->changed_ms >= GRACE_MS && !update_is_expected(u, listener))
		update_set(u, item, PRESENCE_RETIRED);
}

/* Hosts. */

static const char *update_find_source(const struct snapshot *snapshot, const struct link_host *host)
{
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *source = &snapshot->network[i];
		if (source->section != NULL && source->section->data.network == host->facts)
			return source->name + strlen(NETWORK_PREFIX);
	}
	return NULL;
}

static struct names update_own_addresses(const struct update *u, const struct names *all)
{
	const char **own = arena_array(u->arena, all->count, sizeof(*own));
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++) {
		char key[ADDRESS_KEY_SIZE];
		if (address_key(all->items[i], key) &&
		    map_get(&u->cluster->links->vips, key) == MAP_NONE)
			own[count++] = all->items[i];
	}
	return (struct names){ own, count };
}

/* Moves the items that date from before the host reported its name. */
static void update_adopt(struct update *u, const struct link_host *host, const char *source)
{
	const char *name = NULL;
	bool is_alias = false;
	for (size_t i = 0; i < u->draft.items.count; i++) {
		struct inventory_item *old = (struct inventory_item *)u->draft.items.items + i;
		if (!same_text(name, old->host)) {
			const struct link_host *known = links_find_host(u->cluster, old->host);
			name = old->host;
			is_alias = strcmp(name, host->name) != 0 &&
				   (known == host || (known == NULL && same_text(name, source)));
		}
		if (!is_alias || old->presence == PRESENCE_RETIRED)
			continue;
		struct inventory_item moved = *old;
		moved.host = host->name;
		old->is_used = false;
		update_set(u, old, PRESENCE_RETIRED);
		const struct inventory_item *own = inventory_find(&u->draft, &moved);
		if (moved.kind != INVENTORY_HOST &&
		    (own == NULL || own->presence == PRESENCE_RETIRED))
			inventory_put(&u->draft, &moved);
	}
}

static void update_see_daemon(struct update *u, const struct link_host *host,
			      const struct network_daemon *daemon)
{
	const struct inventory_item item = { .kind = INVENTORY_DAEMON,
					     .host = host->name,
					     .name = daemon->program,
					     .is_used = true,
					     .daemon = *daemon };
	if (daemon->socket_count == 0 && daemon->program != NULL &&
	    (daemon->state == LISTENER_RUNNING || daemon->state == LISTENER_SUSPENDED))
		update_see(u, item, PRESENCE_PRESENT);
}

static void update_see_host(struct update *u, const struct link_host *host)
{
	const struct cluster *c = u->cluster;
	const struct network_facts *facts = host->facts;
	struct inventory_item item = { .kind = INVENTORY_HOST,
				       .host = host->name,
				       .name = host->name,
				       .is_used = true,
				       .source = update_find_source(c->snapshot, host),
				       .addresses = update_own_addresses(u, &facts->addresses) };
	update_adopt(u, host, item.source);
	const struct inventory_item *last = inventory_find(&u->draft, &item);
	if (u->knows_cib && host->node != CLUSTER_NONE)
		item.cluster = c->name;
	else if (last != NULL && last->presence != PRESENCE_RETIRED)
		item.cluster = last->cluster;
	update_see(u, item, PRESENCE_PRESENT);
	for (size_t i = 0; i < facts->daemon_count; i++)
		update_see_daemon(u, host, &facts->daemons[i]);
	for (size_t i = 0; i < facts->call_count; i++)
		update_see(u, inventory_make_call(host->name, &facts->calls[i], u->arena),
			   PRESENCE_PRESENT);
}

static void update_host(struct update *u, const struct link_host *host)
{
	if (host->facts != NULL)
		update_see_host(u, host);
	for (size_t i = 0; i < host->listener_count; i++) {
		if (host->listeners[i].item == NULL)
			update_see_listener(u, &host->listeners[i]);
		else
			update_miss_listener(u, &host->listeners[i]);
	}
}

/* A VIP is the cluster's under Pacemaker, and each configured host's under keepalived. */
static void update_see_vip(struct update *u, const struct network_vip *vip)
{
	const enum presence presence =
		vip->holding == HOLDING_NONE ? PRESENCE_MISSING : PRESENCE_PRESENT;
	struct inventory_item item = {
		.kind = INVENTORY_VIP, .host = "", .name = vip->address, .is_used = true
	};
	if (vip->holding == HOLDING_UNKNOWN)
		return;
	for (size_t i = 0; i < vip->member_count; i++) {
		item.host = vip->members[i].host->name;
		if (vip->members[i].vrrp != NULL)
			update_see(u, item, presence);
	}
	if (vip->vip != CLUSTER_NONE && u->knows_cib) {
		item.host = "";
		item.cluster = u->cluster->name;
		item.resource = u->cluster->vips[vip->vip].id;
		update_see(u, item, presence);
	}
}

static void update_see_duplicates(struct update *u)
{
	for (size_t i = 0; u->knows_duplicates && i < u->cluster->service_count; i++) {
		const struct cluster_service *s = &u->cluster->services[i];
		const struct inventory_item item = { .kind = INVENTORY_DUPLICATE,
						     .host = "",
						     .name = s->backend,
						     .shared_name = s->shared_name };
		if (s->shared_name != s->backend)
			update_see(u, item, PRESENCE_PRESENT);
	}
}

/* What was not seen. */

static bool update_is_ours(const struct update *u, const struct inventory_item *item)
{
	return u->knows_cib && same_text(item->cluster, u->cluster->name);
}

static bool update_is_host_removed(const struct update *u, const struct link_host *host,
				   const char *name)
{
	const struct inventory_item like = { .kind = INVENTORY_HOST, .host = name, .name = name };
	if (host != NULL && (host->facts != NULL || host->node != CLUSTER_NONE))
		return false;
	const struct inventory_item *item = inventory_find(&u->draft, &like);
	return item != NULL && update_is_ours(u, item);
}

static enum presence update_judge_daemon(const struct update *u, const struct inventory_item *item,
					 const struct network_facts *facts)
{
	const struct network_daemon *now = inventory_find_daemon(facts, &item->daemon);
	if (now == NULL)
		return item->presence;
	/* Pacemaker's units are always disabled. */
	const bool is_disabled =
		now->setup == SETUP_DISABLED && now->state != LISTENER_FAILED &&
		(u->knows_cib || !item->daemon.is_clustered) &&
		managed_find(u->cluster, &(struct node_service){ .unit = now->unit }, item->host) ==
			CLUSTER_NONE;
	return now->setup == SETUP_REMOVED || is_disabled ? PRESENCE_RETIRED : PRESENCE_MISSING;
}

static enum presence update_judge_unseen(const struct update *u, const struct inventory_item *item)
{
	const struct cluster *c = u->cluster;
	const struct link_host *host = links_find_host(c, item->host);
	const struct network_facts *facts = host == NULL ? NULL : host->facts;
	const int64_t age_ms = u->now_ms - MAX(item->seen_ms, item->changed_ms);
	bool is_gone = update_is_host_removed(u, host, item->host) ||
		       (host == NULL && age_ms > UNMONITORED_KEPT_MS);
	if (item->kind == INVENTORY_DAEMON && facts != NULL)
		return update_judge_daemon(u, item, facts);
	if (item->kind == INVENTORY_VIP && (facts != NULL || update_is_ours(u, item)))
		is_gone = network_find_vip(c, item->name) == NULL &&
			  FIND_BY(c->vips, c->vip_count, address, item->name) == NULL;
	else if (item->kind == INVENTORY_CALL && facts != NULL)
		is_gone = u->now_ms - item->call.day * CLOCK_DAY_MS > CALL_KEPT_MS;
	else if (item->kind == INVENTORY_DUPLICATE && u->knows_duplicates && u->knows_servers)
		is_gone = true;
	else if (item->kind == INVENTORY_BASELINE)
		is_gone = is_gone || age_ms > UNMONITORED_KEPT_MS;
	return is_gone ? PRESENCE_RETIRED : item->presence;
}

struct inventory inventory_update(const struct inventory *last, const struct cluster *cluster,
				  int64_t now_ms, struct arena *arena)
{
	const struct snapshot *snapshot = cluster->snapshot;
	const struct network *network = network_of(cluster);
	struct update u = {
		.draft = inventory_begin(last, arena),
		.arena = arena,
		.cluster = cluster,
		.now_ms = now_ms,
		/* A node that joins with an empty CIB has no quorum yet. */
		.knows_cib = cluster->cib != NULL && cluster->pacemaker != NULL &&
			     !cluster_lacks_quorum(cluster) &&
			     update_is_live(snapshot, SECTION_PACEMAKER),
		.knows_servers = update_is_live(snapshot, SECTION_HAPROXY),
		.knows_duplicates = cluster->instance_count > 1 && links_have_all_confs(cluster),
	};
	VEC_FOREACH (struct inventory_item, item, &u.draft.items) {
		item->is_seen = false;
		item->seen_ms = MIN(item->seen_ms, now_ms);
		item->changed_ms = MIN(item->changed_ms, now_ms);
	}
	for (size_t i = 0; cluster->links != NULL && i < cluster->links->host_count; i++)
		update_host(&u, &cluster->links->hosts[i]);
	for (size_t i = 0; i < network->vip_count; i++)
		update_see_vip(&u, &network->vips[i]);
	update_see_duplicates(&u);
	INVENTORY_FOREACH(before, last)
	{
		struct inventory_item *item = inventory_find(&u.draft, before);
		if (item->is_seen || item->presence == PRESENCE_RETIRED)
			continue;
		if (before->is_seen && before->presence == PRESENCE_PRESENT)
			item->seen_ms = now_ms;
		update_set(&u, item, update_judge_unseen(&u, item));
	}
	return inventory_end(&u.draft, now_ms);
}

static void update_see_service(struct update *u, const char *host,
			       const struct node_service *service)
{
	const struct network_daemon daemon = {
		.unit = service->pacemaker ? NULL : service->unit,
		.aliases = { service->aliases.items, service->aliases.count },
		.container = service->container,
		.engine = service->engine,
		.is_clustered = service->pacemaker || service->controlled,
		.resource = service->resource == NULL
				    ? NULL
				    : arena_strndup(u->arena, service->resource,
						    name_base_len(service->resource)),
		.logs = { service->logs.items, service->logs.count },
	};
	struct network_socket socket = { .family = FAMILY_ANY };
	if (service->found != SERVICE_LISTENS || service->shared_unit != SHARED_UNIT_NONE ||
	    shared_unit_of_name(service->unit) != SHARED_UNIT_NONE ||
	    !facts_read_endpoint(service->address, u->arena, &socket.at))
		return;
	struct inventory_item item = inventory_make_listener(host, &socket, &daemon, u->arena);
	struct inventory_item *former = update_find_former(u, &item);
	const bool is_other = former != NULL && update_is_other_server(former, &daemon);
	if (is_other && !service->successor)
		return;
	/* The host's own report is more exact. A response repeats the query's address. */
	if (former != NULL) {
		item = is_other ? inventory_make_listener(host, &former->socket, &daemon, u->arena)
				: *former;
		item.daemon = daemon;
	}
	if (former == NULL || is_other || former->daemon.program == NULL)
		update_see(u, item, PRESENCE_PRESENT);
	else if (former->daemon.logs.count == 0)
		former->daemon.logs = daemon.logs;
}

struct inventory inventory_update_services(const struct inventory *last, const char *host,
					   const struct node_services *services, int64_t now_ms,
					   struct arena *arena)
{
	struct update u = { .draft = inventory_begin(last, arena),
			    .arena = arena,
			    .now_ms = now_ms };
	host = inventory_resolve_host(last, host);
	for (size_t i = 0; i < services->count; i++)
		update_see_service(&u, host, &services->items[i]);
	return inventory_end(&u.draft, now_ms);
}

enum presence inventory_update_presence(const struct inventory_item *item,
					const struct cluster *cluster)
{
	if (item->is_seen || item->presence == PRESENCE_RETIRED)
		return item->presence;
	const struct link_host *host = links_find_host(cluster, item->host);
	const bool is_missing =
		item->presence == PRESENCE_MISSING && host != NULL && host->facts != NULL;
	return is_missing ? PRESENCE_MISSING : PRESENCE_UNKNOWN;
}
