/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the arguments that ask a node reader to check the daemons that its host used to run. */

#include "model/inventory/recall.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/host.h"
#include "model/network/endpoints.h"
#include "model/units/services.h"

/* The arguments become one command line. */
#define ARGUMENTS_MAX 256

struct recall_list {
	struct arena *arena;
	struct map known;
	struct bytes *out;
};

/* Takes the text, and appends it once. */
static void inventory_recall_add(struct recall_list *list, struct bytes *text)
{
	const char *copy = arena_take(list->arena, text);
	if (list->known.used < ARGUMENTS_MAX && map_add(&list->known, copy, 0))
		bytes_append_string(list->out, copy);
}

/* A host rejects all arguments if one is invalid. Earlier releases would reject a path, so it goes
 * in an argument whose name they do not know. */
static bool inventory_recall_is_valid(const struct network_endpoint *at, struct arena *arena)
{
	struct network_endpoint parsed;
	return strpbrk(at->address, ",\n") == NULL &&
	       endpoints_read(inventory_endpoint_name(at, arena), arena, &parsed);
}

static const char *inventory_recall_endpoint(const struct network_endpoint *at, struct arena *arena)
{
	return endpoints_is_path(at) ? at->address
				     : arena_printf(arena, "%s:%" PRId64, at->address, at->port);
}

static void inventory_recall_call(struct recall_list *list, const struct network_call *call)
{
	struct bytes text = { 0 };
	if (!inventory_recall_is_valid(&call->from, list->arena) ||
	    !inventory_recall_is_valid(&call->to, list->arena))
		return;
	const bool has_path = endpoints_is_path(&call->from) || endpoints_is_path(&call->to);
	bytes_printf(&text, "\n%scall=%s,%s,%" PRId64, has_path ? "unix-" : "",
		     inventory_recall_endpoint(&call->from, list->arena),
		     inventory_recall_endpoint(&call->to, list->arena), call->day);
	inventory_recall_add(list, &text);
}

static void inventory_recall_unit(struct recall_list *list, const struct inventory_item *item)
{
	const struct network_daemon *daemon = &item->daemon;
	const struct network_endpoint *at = &item->socket.at;
	struct bytes text = { 0 };
	if (daemon->unit == NULL || daemon->shared_unit != SHARED_UNIT_NONE ||
	    daemon->resource != NULL || strpbrk(daemon->unit, ",\n") != NULL ||
	    !inventory_recall_is_valid(at, list->arena))
		return;
	bytes_printf(&text, "\n%slistener=%s,%s", endpoints_is_path(at) ? "unix-" : "",
		     daemon->unit, inventory_recall_endpoint(at, list->arena));
	if (item->is_stateless)
		bytes_printf(&text, "\nstateless=%s", daemon->unit);
	inventory_recall_add(list, &text);
}

static void inventory_recall_item(struct recall_list *list, const struct inventory_item *item)
{
	struct bytes text = { 0 };
	if (item->kind == INVENTORY_CALL)
		inventory_recall_call(list, &item->call);
	if (item->kind == INVENTORY_LISTENER)
		inventory_recall_unit(list, item);
	if (inventory_daemon_name(&item->daemon) != NULL)
		facts_append_recall(&item->daemon, &text);
	if (text.len > 0)
		inventory_recall_add(list, &text);
}

void inventory_recall_host(const struct inventory *inventory, const char *host, struct bytes *out)
{
	struct recall_list list = { .arena = arena_new(), .out = out };
	host = inventory_resolve_host(inventory, host);
	for (int is_used = 1; is_used >= 0; is_used--) {
		INVENTORY_FOREACH(item, inventory)
		{
			if (item->is_used == is_used && item->presence != PRESENCE_RETIRED &&
			    host_is_same(item->host, host))
				inventory_recall_item(&list, item);
		}
	}
	map_done(&list.known);
	arena_free(list.arena);
}

void inventory_recall_listener(const struct inventory_item *listener, struct bytes *out)
{
	if (listener == NULL)
		return;
	const struct network_daemon *daemon = &listener->daemon;
	const char *unit = daemon->shared_unit == SHARED_UNIT_NONE ? daemon->unit : NULL;
	if (daemon->resource != NULL || (daemon->is_clustered && unit == NULL))
		unit = "pacemaker.service";
	service_query_append_facts(
		out, unit, daemon->container, daemon->engine,
		&(struct service_words){ daemon->logs.items, daemon->logs.count });
}
