/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Attaches problems to the hops of the path. rules_add() does so for a problem's subject. An entity
 * that no service needs gets its hop only now, so a healthy cluster pays nothing. */

#pragma once

#include <string.h>

#include "diagnosis/path/graph.h"
#include "diagnosis/rules/context.h"

/* A set of problem codes, as a string of bytes. */
#define CODES(...) ((const uint8_t[]){ __VA_ARGS__, PROBLEM_NONE })

static inline bool hops_is_among(const uint8_t *codes, uint32_t code)
{
	return strchr((const char *)codes, (int)code) != NULL;
}

/* Members for such sets. */
#define ANY_NODE_LOSS    PROBLEM_NODE_UNCLEAN, PROBLEM_NODE_OFFLINE
#define ANY_NODE_EMPTIED ANY_NODE_LOSS, PROBLEM_NODE_STANDBY
#define ANY_NODE_CLOSED  ANY_NODE_EMPTIED, PROBLEM_NODE_MAINTENANCE, PROBLEM_NODE_HEALTH
#define ANY_NODE_SERVERS PROBLEM_NODE_SERVERS_DOWN, PROBLEM_NODE_UNSTABLE
#define ANY_RESOURCE_DOWN \
	PROBLEM_RESOURCE_FAILED, PROBLEM_RESOURCE_BLOCKED, PROBLEM_SHUTDOWN_LOCK, \
		PROBLEM_RESOURCE_STOPPED, PROBLEM_RESOURCE_MULTIPLE_ACTIVE, PROBLEM_RESOURCE_DEAD
#define ANY_INSTANCE_DOWN \
	PROBLEM_RESOURCE_FAILED, PROBLEM_SHUTDOWN_LOCK, PROBLEM_RESOURCE_STOPPED, \
		PROBLEM_RESOURCE_NOT_PROMOTED
#define ANY_UNFINISHED \
	PROBLEM_RESOURCE_STOPPED, PROBLEM_RESOURCE_NOT_PROMOTED, PROBLEM_PROMOTED_TOO_FEW, \
		PROBLEM_OPERATION_PENDING_LONG, PROBLEM_NODE_OFFLINE
#define ANY_HOLD \
	PROBLEM_TICKET_NOT_GRANTED, PROBLEM_TARGET_ROLE_STOPPED, PROBLEM_TARGET_ROLE_UNPROMOTED
#define ANY_FAILED_ACTION PROBLEM_FAILED_ACTION, PROBLEM_FAILED_ACTION_OLD
#define ANY_REPLICA_LOSS  PROBLEM_DATA_UNPROTECTED, PROBLEM_REPLICATION_DEGRADED
#define ANY_APPLICATION \
	ANY_REPLICA_LOSS, PROBLEM_TWO_PRIMARIES, PROBLEM_APPLICATION_DOWN, \
		PROBLEM_APPLICATION_UNKNOWN, PROBLEM_APPLICATION_CHANGING_LONG, \
		PROBLEM_CONNECTIVITY_LOST
#define ANY_BACKEND_LOSS  PROBLEM_BACKEND_DOWN, PROBLEM_BACKEND_DEGRADED, PROBLEM_BACKEND_MARGIN
#define ANY_BAD_SERVER    PROBLEM_SERVER_DOWN, PROBLEM_SERVER_FAILS_REQUESTS, PROBLEM_SERVER_OUTLIER
#define ANY_SILENT_SOURCE PROBLEM_SOURCE_FAILED, PROBLEM_SOURCE_STALE

/* These replace the many codes of diagnosis/requests/lost_requests.h in a set. */
enum { ANY_LOST_REQUESTS = PROBLEM_CODE_COUNT, ANY_SLOW_REQUESTS };
_Static_assert(ANY_SLOW_REQUESTS <= UINT8_MAX, "a code fits in a byte");

/* Indexes the solved path, before the rules. */
void hops_prepare(struct rule_context *ctx);

/* The hop of an entity, which is added if it is new; PATH_NONE if `name` is NULL. The cluster, its
 * quorum and its fencing have the name "". */
uint32_t hops_get(struct rule_context *ctx, enum hop_kind kind, const char *name);
uint32_t hops_get_instance(struct rule_context *ctx, const char *resource, const char *node);

/* The same without adding it. */
uint32_t hops_lookup(const struct rule_context *ctx, enum hop_kind kind, const char *name);

/* The kind of hop that an entity has. */
enum hop_kind hops_kind_of(const struct entity *entity);

/* Gives a new problem the hop of its subject, and relates that to what is around it. */
void hops_place(struct rule_context *ctx, struct problem *p);

/* Notes that a problem is also one of another hop, which may be PATH_NONE. */
void hops_attach(struct rule_context *ctx, const struct problem *p, uint32_t hop);

/* The same for a resource (index into cluster.resources) and those that contain it. */
void hops_attach_resource(struct rule_context *ctx, const struct problem *p, size_t resource);

/* The same for the HAProxy of a node, if a VIP leads there. */
void hops_attach_holder(struct rule_context *ctx, const struct problem *p, size_t node);

/* Relates a hop to that of an entity. Does nothing if `name` is NULL. */
void hops_relate(struct rule_context *ctx, uint32_t from, enum relation relation,
		 enum hop_kind kind, const char *name);

/* The first problem with one of these codes at a hop, an entity or a node (index into
 * cluster.nodes), or PROBLEM_NO_CAUSE. Those without an effect do not count. PATH_NONE, NULL and
 * CLUSTER_NONE have none. */
size_t hops_at(const struct rule_context *ctx, uint32_t hop, const uint8_t *codes);
#define hops_on(ctx, kind, name, ...) hops_at(ctx, hops_lookup(ctx, kind, name), CODES(__VA_ARGS__))
#define hops_on_node(ctx, node, ...)  hops_at(ctx, hops_node(ctx, node), CODES(__VA_ARGS__))

/* Whether there is one. */
#define hops_has(...)      (hops_on(__VA_ARGS__) != PROBLEM_NO_CAUSE)
#define hops_node_has(...) (hops_on_node(__VA_ARGS__) != PROBLEM_NO_CAUSE)

/* PATH_NONE: the node has no hop yet, and so no problem. */
static inline uint32_t hops_node(const struct rule_context *ctx, size_t node)
{
	return node == CLUSTER_NONE ? PATH_NONE : ctx->hops.nodes[node] - 1;
}
