/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The service path: everything that a request needs on its way from a client to what serves it, as a graph. Pure.
 *
 *	service ─ route ─┬─ VIP ─ resource ─ node
 *	   │             ├─ HAProxy ─ resource
 *	   │             ├─ frontend
 *	   │             └─ backend ─┬─ server ─ unit, node
 *	   │                         └─ resource ─ what it is ordered after or colocated with
 *	   └─ the services that it needs
 *
 * A hop has a fault, which is what was observed there. path_solve() derives the rest: the state of each hop, and its root
 * cause. To add a fact or to ask "what if", set a fault or add a link, and solve again. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "model/statement.h"

struct cib_constraint;
struct cluster;
struct network_host;
struct network_listener;

/* Hops and links are referred to by their index. */
#define PATH_NONE UINT32_MAX

/* X(enumerator, word in JSON). The comment says what hop.at is an index of. */
#define HOP_KINDS(X) \
	X(HOP_SERVICE, "service") /* cluster.services; PATH_NONE without HAProxy */ \
	X(HOP_ROUTE, "route") /* one way to a service; cluster.services */ \
	X(HOP_VIP, "vip") /* cluster.vips; PATH_NONE if it is not known from the CIB */ \
	X(HOP_HAPROXY, "haproxy") /* snapshot.sources; PATH_NONE if it is not monitored */ \
	X(HOP_FRONTEND, "frontend") /* cluster.proxies */ \
	X(HOP_BACKEND, "backend") /* cluster.services; PATH_NONE if it is missing */ \
	X(HOP_SERVER, "server") /* cluster.proxies */ \
	X(HOP_UNIT, "unit") /* or container; cluster.proxies for its server, or PATH_NONE */ \
	X(HOP_PROBE, "probe") /* network.probes */ \
	X(HOP_RESOURCE, "resource") /* cluster.resources */ \
	X(HOP_NODE, "node") /* cluster.nodes */ \
	X(HOP_APPLICATION, "application") /* cluster.applications */ \
	/* The others come only from path_add_aside(). */ \
	X(HOP_CLUSTER, "cluster") /* its modes and its membership */ \
	X(HOP_QUORUM, "quorum") \
	X(HOP_FENCING, "fencing") \
	X(HOP_TICKET, "ticket") \
	X(HOP_SOURCE, "source") \
	X(HOP_INSTANCE, "instance") /* a resource on one node, or the one that is broken */ \
	X(HOP_START, "start") /* of a resource, or of one in its promoted role */ \
	X(HOP_PROMOTION, "promotion") /* of a resource */ \
	X(HOP_OTHER, "other")

/* X(enumerator, word in JSON), from good to bad. */
#define HOP_STATES(X) \
	X(HOP_OK, "ok") \
	X(HOP_UNKNOWN, "unknown") \
	X(HOP_DEGRADED, "degraded") \
	X(HOP_DOWN, "down")

/* X(enumerator, word in JSON, state, whether it is intended, what follows the hop's name in a sentence). */
#define HOP_FAULTS(X) \
	X(FAULT_NONE, NULL, HOP_OK, false, VERB_IS, "up") \
	X(FAULT_NOT_MONITORED, "not-monitored", HOP_UNKNOWN, false, VERB_IS_NOT, "monitored") \
	X(FAULT_UNREADABLE, "unreadable", HOP_UNKNOWN, false, VERB_IS, "unreadable") \
	X(FAULT_UNMANAGED, "unmanaged", HOP_UNKNOWN, false, VERB_IS, "unmanaged") \
	X(FAULT_SOME_ERRORS, "some-errors", HOP_DEGRADED, false, VERB_IS, "losing requests") \
	X(FAULT_UNCHECKED, "unchecked", HOP_DEGRADED, false, VERB_IS, \
	  "in rotation on an offline node") \
	X(FAULT_UNPROTECTED, "unprotected", HOP_DEGRADED, false, VERB_IS, "unable to fail over") \
	X(FAULT_ERRORS, "errors", HOP_DOWN, false, VERB_IS, "failing") \
	X(FAULT_NOT_RESPONDING, "not-responding", HOP_DOWN, false, VERB_IS_NOT, "responding") \
	X(FAULT_SUSPENDED, "suspended", HOP_DOWN, false, VERB_IS, "suspended") \
	X(FAULT_FULL, "full", HOP_DOWN, false, VERB_IS, "at its connection limit") \
	X(FAULT_MISSING, "missing", HOP_DOWN, false, VERB_IS_NOT, "configured") \
	X(FAULT_CLOSED, "closed", HOP_DOWN, true, VERB_IS_NOT, "accepting connections") \
	X(FAULT_UNPUBLISHED, "unpublished", HOP_DOWN, true, VERB_IS, "unpublished") \
	X(FAULT_DOWN, "down", HOP_DOWN, false, VERB_IS, "down") \
	X(FAULT_OUT_OF_ROTATION, "out-of-rotation", HOP_DOWN, true, VERB_IS, "out of rotation") \
	X(FAULT_OTHER_ROLE, "other-role", HOP_DOWN, true, VERB_IS, "in another role") \
	X(FAULT_STOPPED, "stopped", HOP_DOWN, false, VERB_IS, "stopped") \
	X(FAULT_STARTING, "starting", HOP_DOWN, false, VERB_IS, "starting") \
	X(FAULT_STOPPING, "stopping", HOP_DOWN, false, VERB_IS, "stopping") \
	X(FAULT_FAILED, "failed", HOP_DOWN, false, VERB_HAS, "failed") \
	X(FAULT_DISABLED, "disabled", HOP_DOWN, true, VERB_IS, "disabled") \
	X(FAULT_NOT_PROMOTED, "not-promoted", HOP_DOWN, false, VERB_IS_NOT, "promoted") \
	X(FAULT_TAKEOVER, "takeover", HOP_DOWN, false, VERB_IS, "in a takeover") \
	X(FAULT_READ_ONLY, "read-only", HOP_DOWN, false, VERB_IS, "read-only or not synced") \
	X(FAULT_UNWRITABLE, "unwritable", HOP_DOWN, false, VERB_IS, "full or read-only") \
	X(FAULT_AWAITS_LOCKS, "awaits-locks", HOP_DOWN, false, VERB_IS, "waiting for DLM") \
	X(FAULT_AWAITS_REPLICA, "awaits-replica", HOP_DOWN, false, VERB_IS, \
	  "waiting for its synchronous standby") \
	X(FAULT_WRONG_NODE, "wrong-node", HOP_DOWN, false, VERB_IS_NOT, "on the primary") \
	X(FAULT_UNREACHABLE, "unreachable", HOP_DOWN, false, VERB_IS, "unreachable") \
	X(FAULT_UNSERVED, "unserved", HOP_DOWN, false, VERB_IS, "without a listener") \
	X(FAULT_UNHELD, "unheld", HOP_DOWN, false, VERB_IS_NOT, "held by any host") \
	X(FAULT_SHARED, "shared", HOP_DEGRADED, false, VERB_IS, "held by several hosts") \
	X(FAULT_LOST, "lost", HOP_DOWN, false, VERB_IS, "lost") \
	X(FAULT_OFFLINE, "offline", HOP_DOWN, false, VERB_IS, "offline") \
	X(FAULT_STANDBY, "standby", HOP_DOWN, true, VERB_IS, "in standby") \
	X(FAULT_NO_WRITES, "no-writes", HOP_DOWN, false, VERB_IS_NOT, "accepting writes") \
	X(FAULT_SLOW_WRITES, "slow-writes", HOP_DEGRADED, false, VERB_IS, "delaying writes") \
	X(FAULT_NO_DISK, "no-disk", HOP_DOWN, false, VERB_IS, "unable to write its files")

/* How a hop depends on another one. X(enumerator, word in JSON) */
#define LINK_KINDS(X) \
	/* It is in the worst state of these. A service that is not down is good enough for those that need it. */ \
	X(LINK_ALL, "all") \
	/* It is down if all of these are, and degraded if some are unintentionally. */ \
	X(LINK_ANY, "any") \
	/* Its own state is observed, as by a health check. If it fails, and so does this one, this one is the cause. */ \
	X(LINK_CAUSE, "cause")

#define X(id, ...) id,
enum hop_kind { HOP_KINDS(X) HOP_KIND_COUNT };
enum hop_state { HOP_STATES(X) HOP_STATE_COUNT };
enum hop_fault { HOP_FAULTS(X) FAULT_COUNT };
enum link_kind { LINK_KINDS(X) LINK_KIND_COUNT };
#undef X

/* How a hop is related to one whose problems can explain its own. Unlike a link, a relation does
 * not change its state. The first three hold without path_relate(). */
enum relation {
	SELF = 1 << 0,
	IN_CLUSTER = 1 << 1,
	NAMED = 1 << 2, /* in problem.also */
	PART_OF = 1 << 3, /* a server of its backend, an instance of its resource */
	ON_NODE = 1 << 4,
	NEEDS = 1 << 5,
	IN_GROUP = 1 << 6,
	FOLLOWS = 1 << 7, /* by an order or a colocation */
	FOLLOWS_PRIMARY = 1 << 8,
	RECOVERS_WITH = 1 << 9, /* a member of its group that has just failed */
	PLACED_ON = 1 << 10, /* the node that would run it */
	HAS_LEFT = 1 << 11, /* a node, in this transition */
	RUNS_IN = 1 << 12, /* a guest or remote node in its container or connection */
	CONNECTS = 1 << 13, /* the reverse */
	SERVED_BY = 1 << 14,
	TRACKS = 1 << 15, /* a server */
	ENABLES = 1 << 16, /* the reverse of FOLLOWS, between starts */
	TRIGGERED_BY = 1 << 17, /* what has started the transition that it waits for */
};

/* An item of a circular list. A list is the index of its last item plus 1, or 0 if it is empty. */
struct path_item {
	uint32_t tag;
	uint32_t value;
	uint32_t next;
};

struct hop {
	const char *name;
	uint32_t at; /* see HOP_KINDS */
	uint32_t node; /* where it is: index into cluster.nodes, or PATH_NONE */
	uint32_t first_link; /* what it needs, in the order of a request; or PATH_NONE */
	uint32_t last_link;
	uint32_t relations; /* a list of enum relation and hop */
	uint32_t problems; /* while the rules run: a list of their family and index */
	enum hop_kind kind : 8;
	enum hop_fault fault : 8;

	/* Of a service, and of its backend in each HAProxy. Set by service_path_conclude(). */
	uint8_t losing; /* the enum severity of its failed requests */
	uint8_t reach; /* enum reach */
	uint8_t mark; /* enum mark */

	bool suspected : 1; /* the fault is inferred, not observed */
	bool is_quiet : 1; /* as in cluster_service; path_solve() passes it on to the service */

	/* Set by path_solve(). */
	bool probable : 1; /* the state or its cause rests on an inference */
	enum hop_state state : 8;
	/* The hop that it needs and that explains its state; PATH_NONE: it is the root cause, or OK. */
	uint32_t via;
	uint32_t root; /* at the end of the chain of `via` */
};

struct path_link {
	uint32_t to;
	uint32_t next; /* of the same hop, or PATH_NONE */
	uint8_t kind; /* enum link_kind */
	bool inferred; /* neither configured nor observed */
};

/* A VIP through which clients reach HAProxy. */
struct path_entry {
	uint32_t vip; /* its hop */
	uint32_t haproxy; /* the hop of the HAProxy on its node; PATH_NONE: it is on none */
	bool inferred; /* nothing says that it leads there */
};

/* A program that is suspended, down or not listening, and that serves a backend, is a resource, or
 * is called by a service. */
struct path_listener {
	const struct network_host *host;
	const struct network_listener *listener;
	size_t server; /* index into cluster.proxies, or CLUSTER_NONE */
	size_t resource; /* index into cluster.resources, or CLUSTER_NONE */
	uint32_t hop; /* PATH_NONE: no service needs it, as with a replica */
	enum hop_fault fault; /* FAULT_CLOSED: its unit is not down, but its port is closed */
};

/* A VIP of Pacemaker that is up, but on a node without its HAProxy, or on two nodes. */
struct path_misplaced {
	size_t vip; /* index into cluster.vips */
	size_t duplicate; /* the one that has its address on another node, or CLUSTER_NONE */
	uint32_t hop; /* that has the fault: the duplicate, or else the HAProxy */
	const struct cib_constraint
		*constraint; /* to HAProxy; NULL: a group or a frontend ties them */
	bool inferred; /* that its clients need HAProxy */
};

/* The side of a cluster that holter reads, if it has lost quorum. */
struct path_partition {
	const char *here; /* the node that was queried, or "this partition" */
	struct names unseen; /* the nodes on the other side; none: there is no such partition */
	bool yields; /* it stops all of its services, and the others have enough votes to run them */
};

#define PATH_PAGE 64

/* Borrows the cluster and its strings. */
struct path {
	const struct cluster *cluster;
	struct {
		struct vec pages; /* struct hop *: PATH_PAGE hops each, so that a hop never moves */
		size_t count;
		size_t aside; /* so many of the last ones are on no service's route */
	} hops;
	struct vec items; /* struct path_item */
	uint32_t *server_hops; /* per cluster.proxies: the hop of a server, plus 1; or NULL */
	uint32_t *backend_hops; /* the same per cluster.services */
	struct vec links; /* struct path_link */
	struct vec services; /* uint32_t: their hops, HAProxy's first */
	struct vec vips; /* uint32_t: their hops */
	struct vec entries; /* struct path_entry */
	struct vec misplaced; /* struct path_misplaced */
	struct vec listeners; /* struct path_listener */
	struct vec daemon_faults; /* struct daemon_fault (daemon_faults.h) */
	/* uint32_t: the primitives, clones and bundles that Pacemaker reports as down, and is not starting or stopping */
	struct vec down_resources;
	struct vec moving_resources; /* uint32_t: those that it is starting or stopping */
	bool knows_resources; /* without Pacemaker's status, these two are empty */
	struct vec losing; /* uint32_t: the services and other proxies that lose some requests */
	struct path_partition partition;
	struct {
		struct vec lists; /* struct vec of names */
		struct map by_address; /* to those */
		struct map by_resource; /* ids to indices into cluster.vips */
	} vip_uses; /* see vip_uses.h */
	struct map service_names; /* to their hops */
	struct map service_causes; /* from the rules: to the index of the problem at the root */
};

struct path *path_new(const struct cluster *cluster);
void path_free(struct path *path); /* NULL is fine */

/* A copy of the hops, links and services, to ask "what if". */
struct path *path_copy(const struct path *path);

/* Adds a hop without a fault. `at` and `node` may be CLUSTER_NONE. */
uint32_t path_add(struct path *path, enum hop_kind kind, const char *name, size_t at, size_t node);

/* Adds a hop that has no links, so that no service needs it. Call it after the last path_add(). */
uint32_t path_add_aside(struct path *path, enum hop_kind kind, const char *name);

/* Appends an item to a list, unless it is the last one already. */
void path_append(struct path *path, uint32_t *list, uint32_t tag, uint32_t value);

/* Does nothing if a hop is PATH_NONE, or they are the same. */
void path_relate(struct path *path, uint32_t from, enum relation relation, uint32_t to);

/* Notes that hop `from` needs hop `to`; nothing if that is PATH_NONE. Cycles are allowed. */
void path_need(struct path *path, uint32_t from, enum link_kind kind, uint32_t to);

/* The same for a dependency that is only inferred: what follows from it is probable. */
void path_need_probably(struct path *path, uint32_t from, enum link_kind kind, uint32_t to);

/* Derives states and causes from faults and links, in linear time. */
void path_solve(struct path *path);

/* Makes unknown what is down only in a partition's own status: the other side may run it. Each hop
 * keeps its cause. path_solve() reverts this. */
void path_doubt_unseen(struct path *path);

static inline struct hop *path_hop(const struct path *path, uint32_t hop)
{
	return ((struct hop **)path->hops.pages.items)[hop / PATH_PAGE] + hop % PATH_PAGE;
}

/* False for PATH_NONE. */
static inline bool path_has_fault(const struct path *path, uint32_t hop, enum hop_fault fault)
{
	return hop != PATH_NONE && path_hop(path, hop)->fault == fault;
}

/* False for PATH_NONE. */
static inline bool path_is_down(const struct path *path, uint32_t hop)
{
	return hop != PATH_NONE && path_hop(path, hop)->state == HOP_DOWN;
}

/* Whether a hop is down, and that is not only inferred. */
static inline bool path_is_surely_down(const struct hop *hop)
{
	return hop->state == HOP_DOWN && !hop->probable;
}

/* NULL for PATH_NONE. */
static inline const struct path_link *path_link_at(const struct path *path, uint32_t link)
{
	return link == PATH_NONE ? NULL : (const struct path_link *)path->links.items + link;
}

/* Loops over what a hop needs. The body must not add links. */
#define PATH_FOREACH_LINK(link, path, hop) \
	for (const struct path_link *link = path_link_at(path, path_hop(path, hop)->first_link); \
	     link != NULL; link = path_link_at(path, link->next))

/* The item after one, or the first for NULL. NULL after the last. */
static inline const struct path_item *path_next_item(const struct path *path, uint32_t list,
						     const struct path_item *item)
{
	const struct path_item *all = path->items.items;
	if (list == 0 || item == &all[list - 1])
		return NULL;
	return &all[item == NULL ? all[list - 1].next : item->next];
}

/* The body must not add items. */
#define PATH_FOREACH_ITEM(item, path, list) \
	for (const struct path_item *item = NULL; \
	     (item = path_next_item(path, list, item)) != NULL;)

/* The hop of a service, or PATH_NONE. `path` and `name` may be NULL. */
uint32_t path_service(const struct path *path, const char *name);

/* The hop of an item of cluster.services; PATH_NONE if it is healthy or unused, and on no route. */
static inline uint32_t path_backend(const struct path *path, size_t at)
{
	return path == NULL || path->backend_hops == NULL ? PATH_NONE : path->backend_hops[at] - 1;
}

/* The same for a server in cluster.proxies. */
static inline uint32_t path_server(const struct path *path, size_t row)
{
	return path == NULL || path->server_hops == NULL ? PATH_NONE : path->server_hops[row] - 1;
}

/* Whether a server is in rotation but does not serve: it fails its requests, or its process is
 * suspended. `path` may be NULL. */
bool path_is_failing(const struct path *path, size_t row);

/* The first hop of a kind that a hop needs directly, or PATH_NONE. `hop` may be PATH_NONE. */
uint32_t path_needed(const struct path *path, uint32_t hop, enum hop_kind kind);

/* The first hop of a kind from `hop` to its root cause, or PATH_NONE. */
uint32_t path_find_on_chain(const struct path *path, uint32_t hop, enum hop_kind kind);

/* The hop at the end of the chain of `via`: the hop itself if nothing else explains its state. */
static inline uint32_t path_root_cause(const struct path *path, uint32_t hop)
{
	return path_hop(path, hop)->root;
}

/* Whether a hop is down only because Pacemaker is starting, stopping or promoting a resource. */
static inline bool path_is_in_transition(const struct path *path, uint32_t hop)
{
	const enum hop_fault fault = path_hop(path, path_root_cause(path, hop))->fault;
	return fault == FAULT_STARTING || fault == FAULT_STOPPING || fault == FAULT_TAKEOVER;
}

/* Whether a hop's own fault takes it down, and is not only inferred. False for PATH_NONE. */
bool path_is_observed_down(const struct path *path, uint32_t hop);

/* Whether an operator has caused the state of a hop, or it is so by design. */
bool path_is_intended(const struct path *path, uint32_t hop);

/* The name of a hop's node, or NULL, also for PATH_NONE. */
const char *path_node_name(const struct path *path, uint32_t hop);

/* The fault of a hop as a statement: "HAProxy is not responding on node3". */
struct statement path_statement(const struct path *path, uint32_t hop);

/* The words in JSON; that of FAULT_NONE is NULL. */
const char *path_kind_word(enum hop_kind kind);
const char *path_state_word(enum hop_state state);
const char *path_fault_word(enum hop_fault fault);
const char *path_link_word(enum link_kind kind);
