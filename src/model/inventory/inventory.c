/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores, serializes and looks up the daemons, VIPs and backends that holter has seen at a site. */

#include "model/inventory/inventory.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/map_find.h"
#include "base/order.h"
#include "base/same.h"
#include "base/schema.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/names.h"
#include "model/network/endpoints.h"
#include "model/snapshot.h"
#include "model/units/services.h"

#define HEADER "holter-network\t1\ninventory\t1\n"

#define RETIRED_KEPT_MS (7 * CLOCK_DAY_MS)

static const char *const kind_words[] = { "other", "host", "vip",     "listener", "daemon",
					  "call",  "twin", "backend", "baseline" };
static const char *const presence_words[] = { "unknown", "present", "missing", "retired" };
static const char *const family_words[] = { "any", "ipv4", "ipv6" };
static const char *const shared_unit_words[SHARED_UNIT_COUNT] = { "none", "engine", "session",
								  "launcher", "unknown" };

/* The prefix keeps readers of network documents from taking these lines for a host's. */
#define SCHEMA_OWNER struct inventory_item
static const struct schema_line item_lines[] = {
	{ SCHEMA_FLAG("item-used", is_used) },
	{ SCHEMA_LINE("item-resource", TEXT(resource)) },
	{ SCHEMA_LINE("item-cluster", TEXT(cluster)) },
	{ SCHEMA_LINE("item-source", TEXT(source)) },
	{ SCHEMA_NAMES("item-address", addresses) },
	{ SCHEMA_LINE("item-socket", TEXT(socket.at.address), NUMBER(socket.at.port),
		      WORD(socket.family, family_words)) },
	{ SCHEMA_LINE("item-program", TEXT(daemon.program)) },
	{ SCHEMA_LINE("item-unit", TEXT(daemon.unit),
		      WORD(daemon.shared_unit, shared_unit_words)) },
	{ SCHEMA_NAMES("item-alias", daemon.aliases) },
	{ SCHEMA_LINE("item-container", TEXT(daemon.container), TEXT(daemon.engine)) },
	{ SCHEMA_FLAG("item-clustered", daemon.is_clustered) },
	{ SCHEMA_LINE("item-agent", TEXT(daemon.resource)) },
	{ SCHEMA_NAMES("item-pid-file", daemon.pid_files) },
	{ SCHEMA_LINE("item-directory", TEXT(daemon.directory)) },
	{ SCHEMA_NAMES("item-config", daemon.configs) },
	{ SCHEMA_NAMES("item-log", daemon.logs) },
	{ SCHEMA_FLAG("item-stateless", is_stateless) },
	{ SCHEMA_LINE("item-call", TEXT(call.from.address), NUMBER(call.from.port),
		      NAME(call.to.address), NUMBER(call.to.port), COUNT(call.day)) },
	{ SCHEMA_LINE("item-twin", TEXT(shared_name)) },
	{ SCHEMA_LINE("item-worked", RANGE(demand.worked_ms, 0, CLOCK_END_MS, 0)) },
	{ SCHEMA_LINE("item-request-gap", COUNT(demand.gap_ms)) },
	{ SCHEMA_LINE("item-routing", COUNT(demand.routing), TIME(demand.routed_ms)) },
	{ SCHEMA_LINE("item-refused", COUNT(demand.refused)) },
	{ SCHEMA_LINE("item-down", BOOL(demand.is_down), TIME(demand.failed_ms),
		      BOOL(demand.has_failed)) },
	{ SCHEMA_LIST("item-trait", traits.items, traits.count, TRAIT_FIELDS) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct inventory
static const struct schema_line inventory_lines[] = {
	{ SCHEMA_LIST("item", items, count, WORD(kind, kind_words), NAME(host), NAME(name),
		      WORD(presence, presence_words), TIME(seen_ms), TIME(changed_ms)),
	  .lines = item_lines },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static const struct schema inventory_schema = {
	.title = "inventory",
	.lines = inventory_lines,
	.end = "end",
	.list_max = INVENTORY_ITEMS_MAX,
};

const struct inventory *inventory_of(const struct snapshot *snapshot)
{
	static const struct inventory empty;
	const struct snapshot_source *source =
		FIND_BY(snapshot->network, snapshot->network_count, name, INVENTORY_SOURCE);
	if (source == NULL || source->section == NULL ||
	    source->section->data.network->inventory == NULL)
		return &empty;
	return source->section->data.network->inventory;
}

void inventory_write(const struct inventory *inventory, struct bytes *out)
{
	bytes_append_string(out, HEADER);
	schema_write(&inventory_schema, inventory, out);
}

bool inventory_read(const char *text, size_t len, struct arena *arena, struct inventory *out,
		    struct error *err)
{
	struct inventory read = { .count = 0 };
	*out = read;
	if (!slice_begins((struct slice){ text, len }, HEADER))
		return error_set(err, "not an inventory");
	if (!schema_read(&inventory_schema, text, len, arena, &read, err))
		return false;
	INVENTORY_FOREACH(item, &read)
	{
		if ((item->kind == INVENTORY_LISTENER && item->socket.at.address == NULL) ||
		    (item->kind == INVENTORY_CALL && item->call.from.address == NULL))
			return error_set(err, "a %s in the inventory has no address",
					 kind_words[item->kind]);
	}
	*out = read;
	return true;
}

const char *inventory_kind_word(enum inventory_kind kind)
{
	return kind_words[kind];
}

const char *inventory_presence_word(enum presence presence)
{
	return presence_words[presence];
}

const char *inventory_endpoint_name(const struct network_endpoint *at, struct arena *arena)
{
	if (endpoints_is_path(at))
		return arena_strdup(arena, at->address);
	if (strchr(at->address, ':') != NULL)
		return arena_printf(arena, "[%s]:%" PRId64, at->address, at->port);
	return arena_printf(arena, "%s:%" PRId64, at->address, at->port);
}

struct inventory_item inventory_make_listener(const char *host, const struct network_socket *socket,
					      const struct network_daemon *daemon,
					      struct arena *arena)
{
	struct network_endpoint at = socket->at;
	/* Another socket can have the same port for IPv4. */
	if (socket->family == FAMILY_IPV6 && strcmp(at.address, "*") == 0)
		at.address = "::";
	return (struct inventory_item){ .kind = INVENTORY_LISTENER,
					.host = host,
					.name = inventory_endpoint_name(&at, arena),
					.daemon = *daemon,
					.socket = *socket };
}

struct inventory_item inventory_make_call(const char *host, const struct network_call *call,
					  struct arena *arena)
{
	return (struct inventory_item){
		.kind = INVENTORY_CALL,
		.host = host,
		.name = arena_printf(arena, "%s>%s", inventory_endpoint_name(&call->from, arena),
				     inventory_endpoint_name(&call->to, arena)),
		.call = *call,
	};
}

const char *inventory_resolve_host(const struct inventory *inventory, const char *name)
{
	const struct inventory_item *best = NULL;
	INVENTORY_FOREACH(item, inventory)
	{
		if (item->kind != INVENTORY_HOST || item->presence == PRESENCE_RETIRED)
			continue;
		if (host_is_same(item->host, name))
			return item->host;
		if ((same_text(item->source, name) || facts_has_address(&item->addresses, name)) &&
		    (best == NULL || item->seen_ms > best->seen_ms))
			best = item;
	}
	return best == NULL ? name : best->host;
}

const struct inventory_item *inventory_find_listener(const struct inventory *inventory,
						     const char *host, const char *address)
{
	const struct inventory_item *found = NULL;
	const int port = names_address_port(address);
	char ip[NAMES_MAX];
	if (!address_host(address, ip, sizeof(ip)))
		return NULL;
	host = inventory_resolve_host(inventory, host);
	INVENTORY_FOREACH(item, inventory)
	{
		if (item->kind != INVENTORY_LISTENER || item->presence == PRESENCE_RETIRED ||
		    !facts_socket_accepts(&item->socket, ip, port) ||
		    !host_is_same(item->host, host))
			continue;
		if (found == NULL || strcmp(item->socket.at.address, "*") != 0)
			found = item;
	}
	return found;
}

const char *inventory_daemon_name(const struct network_daemon *daemon)
{
	return text_or(text_or(daemon->container, daemon->resource),
		       text_or(daemon->unit, daemon->program));
}

static const char *inventory_first_config(const struct network_daemon *daemon)
{
	return daemon->configs.count == 0 ? NULL : daemon->configs.items[0];
}

bool inventory_is_same_daemon(const struct network_daemon *a, const struct network_daemon *b)
{
	if (a->resource != NULL && b->resource != NULL)
		return same_text(a->resource, b->resource);
	if (a->container != NULL && b->container != NULL)
		return same_text(a->container, b->container);
	if (a->shared_unit == SHARED_UNIT_NONE && b->shared_unit == SHARED_UNIT_NONE &&
	    service_is_same_owner(a->unit, NULL, b->unit, NULL))
		return true;
	return same_or_none(inventory_daemon_name(a), inventory_daemon_name(b)) &&
	       same_text(a->program, b->program) &&
	       same_or_none(inventory_first_config(a), inventory_first_config(b)) &&
	       (a->pid_files.count == 0 || b->pid_files.count == 0 ||
		same_text(a->pid_files.items[0], b->pid_files.items[0]));
}

const struct network_daemon *inventory_find_daemon(const struct network_facts *facts,
						   const struct network_daemon *daemon)
{
	for (size_t i = 0; i < facts->daemon_count; i++) {
		if (inventory_is_same_daemon(&facts->daemons[i], daemon))
			return &facts->daemons[i];
	}
	return NULL;
}

static const char *inventory_key(const struct inventory_item *item, struct arena *arena)
{
	return arena_printf(arena, "%d\n%s\n%s", (int)item->kind, item->host, item->name);
}

struct inventory_draft inventory_begin(const struct inventory *last, struct arena *arena)
{
	struct inventory_draft draft = { .arena = arena };
	INVENTORY_FOREACH(item, last)
	inventory_put(&draft, item);
	return draft;
}

struct inventory_item *inventory_find(const struct inventory_draft *draft,
				      const struct inventory_item *like)
{
	return map_find(&draft->keys, inventory_key(like, draft->arena), draft->items.items,
			sizeof(struct inventory_item));
}

void inventory_put(struct inventory_draft *draft, const struct inventory_item *item)
{
	const size_t at =
		map_add_or_get(&draft->keys, inventory_key(item, draft->arena), draft->items.count);
	if (at == draft->items.count)
		vec_push(&draft->items, sizeof(*item));
	((struct inventory_item *)draft->items.items)[at] = *item;
}

static int64_t inventory_latest_ms(const struct inventory_item *item)
{
	return MAX(item->seen_ms, item->changed_ms);
}

void inventory_merge(struct inventory_draft *draft, const struct inventory *other, int64_t now_ms)
{
	INVENTORY_FOREACH(item, other)
	{
		const struct inventory_item *own = inventory_find(draft, item);
		const int64_t latest_ms = inventory_latest_ms(item);
		/* A time in the future is from before a clock step. */
		if (own == NULL ||
		    (!own->is_seen && latest_ms > inventory_latest_ms(own) && latest_ms <= now_ms))
			inventory_put(draft, item);
	}
}

static int inventory_by_identity(const void *first, const void *second)
{
	const struct inventory_item *a = first;
	const struct inventory_item *b = second;
	const int hosts = strcmp(a->host, b->host);
	if (hosts != 0)
		return hosts;
	return a->kind != b->kind ? (int)a->kind - (int)b->kind : strcmp(a->name, b->name);
}

static int inventory_by_value(const void *first, const void *second)
{
	const struct inventory_item *a = first;
	const struct inventory_item *b = second;
	const int retired = (a->presence == PRESENCE_RETIRED) - (b->presence == PRESENCE_RETIRED);
	if (retired != 0)
		return retired;
	if (a->is_used != b->is_used)
		return order_of(b->is_used, a->is_used);
	/* By the hour, or present items would displace each other at each update. */
	if (a->seen_ms / CLOCK_HOUR_MS != b->seen_ms / CLOCK_HOUR_MS)
		return order_of(b->seen_ms, a->seen_ms);
	return inventory_by_identity(a, b);
}

/* The backends come last, and among them those that were seen longest ago. */
static int inventory_by_backend_age(const void *first, const void *second)
{
	const struct inventory_item *a = first;
	const struct inventory_item *b = second;
	const int backends = (a->kind == INVENTORY_BACKEND) - (b->kind == INVENTORY_BACKEND);
	if (backends != 0)
		return backends;
	if (a->seen_ms != b->seen_ms)
		return order_of(b->seen_ms, a->seen_ms);
	return inventory_by_identity(a, b);
}

static void inventory_limit_backends(struct vec *items)
{
	size_t count = 0;
	VEC_FOREACH (const struct inventory_item, item, items)
		count += item->kind == INVENTORY_BACKEND;
	if (count <= INVENTORY_BACKENDS_MAX)
		return;
	vec_sort(items, sizeof(struct inventory_item), inventory_by_backend_age);
	items->count -= count - INVENTORY_BACKENDS_MAX;
}

struct inventory inventory_end(struct inventory_draft *draft, int64_t now_ms)
{
	struct inventory_item *items = draft->items.items;
	size_t count = 0;
	for (size_t i = 0; i < draft->items.count; i++) {
		const bool has_expired = items[i].presence == PRESENCE_RETIRED &&
					 now_ms - items[i].changed_ms > RETIRED_KEPT_MS;
		if (!has_expired && items[i].kind != INVENTORY_OTHER)
			items[count++] = items[i];
	}
	draft->items.count = count;
	inventory_limit_backends(&draft->items);
	count = draft->items.count;
	if (count > INVENTORY_ITEMS_MAX) {
		vec_sort(&draft->items, sizeof(*items), inventory_by_value);
		draft->items.count = count = INVENTORY_ITEMS_MAX;
	}
	vec_sort(&draft->items, sizeof(*items), inventory_by_identity);
	map_done(&draft->keys);
	return (struct inventory){ vec_give(&draft->items, sizeof(*items), draft->arena), count };
}
