/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The links and the inventory in the JSON snapshot. */

#include "base/arena.h"
#include "base/text.h"
#include "model/inventory/links.h"
#include "model/inventory/update.h"
#include "model/names.h"
#include "report/json_elements.h"

static const char *json_inventory_id(const struct cluster *c, size_t resource, struct arena *arena)
{
	const char *id = resource == CLUSTER_NONE ? NULL : c->resources[resource].pcmk->id;
	return id == NULL ? NULL : arena_strndup(arena, id, name_base_len(id));
}

static void json_inventory_emit_link(struct emitter *e, const struct cluster *c,
				     struct server_link link, struct arena *arena)
{
	static const struct network_daemon unknown;
	const struct network_daemon *daemon = link.owner == NULL ? &unknown : link.owner->daemon;
	const char *node = cluster_node_name(c, link.node);
	emit_text(e, "basis", links_basis_word(link.basis));
	emit_text(e, "gap", links_gap_word(link.gap));
	emit_text(e, "host", link.host == NULL ? node : link.host->name);
	emit_text(e, "listener",
		  link.listener == NULL
			  ? NULL
			  : inventory_endpoint_name(&link.listener->socket.at, arena));
	emit_text(e, "program", daemon->program);
	emit_text(e, "unit", daemon->unit);
	emit_text(e, "container", daemon->container);
	emit_text(e, "primitive", json_inventory_id(c, link.leaf, arena));
	emit_text(e, "resource", json_inventory_id(c, link.resource, arena));
}

static void json_inventory_emit_server(struct emitter *e, const struct cluster *c,
				       const struct cluster_proxy *server, struct arena *arena)
{
	struct server_link check;
	emit_open(e, NULL, '{', true);
	emit_text(e, "instance", server->instance);
	emit_text(e, "backend", server->row->proxy);
	emit_text(e, "server", server->row->name);
	emit_text(e, "address", server->row->texts[HAP_ADDR]);
	emit_text(e, "service", c->services[server->service - 1].shared_name);
	json_inventory_emit_link(e, c, links_of_server(c, server), arena);
	if (links_of_check(c, server, &check)) {
		emit_open(e, "check", '{', true);
		json_inventory_emit_link(e, c, check, arena);
		emit_close(e);
	} else {
		emit_null(e, "check");
	}
	emit_close(e);
}

static void json_inventory_emit_items(struct emitter *e, const struct cluster *c,
				      struct arena *arena)
{
	/* The snapshot has the state from before its own reports. */
	const int64_t now_ms = c->snapshot->wall_ms;
	const struct inventory now = inventory_update(inventory_of(c->snapshot), c, now_ms, arena);
	emit_open(e, "items", '[', false);
	INVENTORY_FOREACH(item, &now)
	{
		const enum presence presence = inventory_update_presence(item, c);
		if (item->kind > INVENTORY_DAEMON ||
		    (presence == PRESENCE_RETIRED && !item->is_used))
			continue;
		emit_open(e, NULL, '{', true);
		emit_text(e, "kind", inventory_kind_word(item->kind));
		emit_text(e, "host", text_if_empty(item->host, NULL));
		emit_text(e, "name", item->name);
		emit_text(e, "owner", inventory_daemon_name(&item->daemon));
		emit_text(e, "resource", item->resource);
		emit_text(e, "presence", inventory_presence_word(presence));
		emit_number(e, "age_ms", presence == PRESENCE_PRESENT ? 0 : now_ms - item->seen_ms);
		emit_close(e);
	}
	emit_close(e);
}

void json_inventory_emit(struct emitter *e, const struct cluster *c)
{
	if (c->links == NULL)
		return;
	struct arena *arena = arena_new();
	emit_open(e, "inventory", '{', false);
	emit_open(e, "servers", '[', false);
	for (size_t i = 0; i < c->proxy_count; i++) {
		if (c->proxies[i].service != 0)
			json_inventory_emit_server(e, c, &c->proxies[i], arena);
	}
	emit_close(e);
	for (size_t i = json_list(e, "instances"); json_next(e, &i, c->instance_count);) {
		emit_text(e, "instance", c->instances[i].name);
		json_inventory_emit_link(e, c, links_of_instance(c, c->instances[i].name), arena);
	}
	json_inventory_emit_items(e, c, arena);
	emit_close(e);
	arena_free(arena);
}
