/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter remembers of a site, since a dead process has no sockets and a lost host reports
 * nothing. update.h derives each state from the last one, and links.h is what the join makes of it.
 *
 * Its text is a network document (doc/formats/holter-inventory-1.md), so that recordings and
 * followers carry it like the hosts' reports. Pure. */

#pragma once

#include "base/map.h"
#include "base/vec.h"
#include "model/inventory/demand.h"
#include "model/network/facts.h"
#include "model/trait.h"

struct snapshot;

/* Its source among a snapshot's network documents. */
#define INVENTORY_SOURCE "inventory"

#define INVENTORY_ITEMS_MAX    8192
#define INVENTORY_BACKENDS_MAX (INVENTORY_ITEMS_MAX / 4)

enum inventory_kind {
	INVENTORY_OTHER = 0, /* of a later release */
	INVENTORY_HOST,
	INVENTORY_VIP,
	INVENTORY_LISTENER,
	INVENTORY_DAEMON, /* one without sockets: keepalived */
	INVENTORY_CALL,
	INVENTORY_DUPLICATE, /* a backend that another HAProxy has under another name */
	INVENTORY_BACKEND, /* "INSTANCE BACKEND", or only "BACKEND" if it was imported */
	INVENTORY_BASELINE, /* the traits of a daemon from when it worked */
};

enum presence {
	PRESENCE_UNKNOWN = 0, /* its host does not report */
	PRESENCE_PRESENT,
	PRESENCE_MISSING, /* gone, and something still expects it */
	PRESENCE_RETIRED, /* gone for good; listed for a while, so that other holters learn of it */
};

/* The first three members identify an item. */
struct inventory_item {
	enum inventory_kind kind;
	const char *host; /* "" if it belongs to the whole cluster */
	const char *name;
	enum presence presence; /* as last established; see inventory_update_presence() */
	int64_t seen_ms; /* when it was last present; up to an hour early */
	int64_t changed_ms; /* when it got its presence */
	bool is_seen; /* in the last update; not stored */
	bool is_used; /* a service has depended on it, so its retirement is an event */
	const char *resource; /* the ID of the primitive that manages it, or NULL */
	const char *cluster; /* the Pacemaker cluster that has this host or VIP, or NULL */

	/* A host: */
	const char *source; /* what holter calls it before it has reported, or NULL */
	struct names addresses; /* without VIPs */

	/* A listener or daemon: */
	struct network_daemon daemon; /* without sockets, state and setup */
	struct network_socket socket;
	bool is_stateless;

	struct network_call call;
	struct demand demand; /* of a backend */
	const char *shared_name; /* of a duplicate: see cluster_service */
	struct traits traits; /* of a baseline */
};

/* Sorted by host, kind and name. */
struct inventory {
	const struct inventory_item *items;
	size_t count;
};

#define INVENTORY_FOREACH(item, inventory) \
	for (const struct inventory_item *item = (inventory)->items; \
	     item != NULL && item < (inventory)->items + (inventory)->count; item++)

/* The inventory of a snapshot, or an empty one. */
const struct inventory *inventory_of(const struct snapshot *snapshot);

void inventory_write(const struct inventory *inventory, struct bytes *out);

/* False with `err`, and an empty `out`, if the text is damaged or truncated. */
bool inventory_read(const char *text, size_t len, struct arena *arena, struct inventory *out,
		    struct error *err);

const char *inventory_kind_word(enum inventory_kind kind);
const char *inventory_presence_word(enum presence presence);

/* "10.0.0.1:80", "[::1]:80" or "*:80": the name of a listener. */
const char *inventory_endpoint_name(const struct network_endpoint *at, struct arena *arena);

/* Items that have only their identity and these facts. */
struct inventory_item inventory_make_listener(const char *host, const struct network_socket *socket,
					      const struct network_daemon *daemon,
					      struct arena *arena);
struct inventory_item inventory_make_call(const char *host, const struct network_call *call,
					  struct arena *arena);

/* The name under which a host is remembered, given that or what holter calls it. */
const char *inventory_resolve_host(const struct inventory *inventory, const char *name);

/* The listener that a host had for "ADDRESS:PORT", unless it is retired; or NULL. */
const struct inventory_item *inventory_find_listener(const struct inventory *inventory,
						     const char *host, const char *address);

/* Its container, else its resource, unit or program; NULL if all are unknown. */
const char *inventory_daemon_name(const struct network_daemon *daemon);

/* Whether two reports of one host are about the same daemon. */
bool inventory_is_same_daemon(const struct network_daemon *a, const struct network_daemon *b);

/* What a host now reports about a remembered daemon, or NULL. */
const struct network_daemon *inventory_find_daemon(const struct network_facts *facts,
						   const struct network_daemon *daemon);

/* An inventory that is being changed. It borrows the items' strings. */
struct inventory_draft {
	struct arena *arena;
	struct vec items; /* struct inventory_item */
	struct map keys;
};

struct inventory_draft inventory_begin(const struct inventory *last, struct arena *arena);

/* The item with the identity of `like`, or NULL. Valid until the next one is added. */
struct inventory_item *inventory_find(const struct inventory_draft *draft,
				      const struct inventory_item *like);

/* Adds an item, or replaces the one with its identity. */
void inventory_put(struct inventory_draft *draft, const struct inventory_item *item);

/* Adds the items of another holter's inventory that are new, or more recent. */
void inventory_merge(struct inventory_draft *draft, const struct inventory *other, int64_t now_ms);

/* Ends a draft. Drops what was retired a week ago, and beyond either limit the oldest. */
struct inventory inventory_end(struct inventory_draft *draft, int64_t now_ms);
