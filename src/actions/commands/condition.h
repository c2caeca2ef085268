/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What can be waited for, and what a command is expected to bring about: a statement about a cluster that
 * holds, does not hold, or cannot be told. Plain data, judged by a pure function. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/place_set.h"
#include "base/arena.h"
#include "model/cluster.h"

enum condition_kind {
	/* Resource `name` runs on all of `nodes`, may also run on `blocked`, and is promoted on
	 * `promoted`. */
	CONDITION_PLACED = 0,
	CONDITION_ON_NODE, /* resource `name` runs on node `place`, and a primitive or group on no other; or is promoted
			    * there, where `as_promoted`: `wanted` */
	CONDITION_STOPPED, /* nothing of resource `name` runs */
	CONDITION_RUNNING, /* something of it does */
	CONDITION_SETTLED, /* none of its instances on node `place` is starting, stopping or changing its role; `wanted` is set */
	CONDITION_PROBED, /* its history on node `place` has a later call than `number`; `wanted` is set */
	CONDITION_MANAGED, /* `wanted`, for all of it */
	CONDITION_STANDBY, /* of node `name`: `wanted` */
	CONDITION_NODE_MAINTENANCE,
	CONDITION_ONLINE,
	CONDITION_NOT_UNCLEAN, /* node `name` is not unclean (any more) */
	CONDITION_NO_SESSIONS, /* the servers on node `name` have none, also in an old process */
	CONDITION_EMPTY, /* no resource runs on node `name` */
	CONDITION_MAINTENANCE_MODE, /* of the cluster: `wanted` */
	CONDITION_FENCING, /* the cluster may fence: `wanted` */
	CONDITION_NO_FENCING_FAILURE, /* no failed fencing of node `name` (NULL: of any) is in the history */
	CONDITION_NO_FAILURE, /* of resource `name` (NULL: any) on node `place` (NULL: any); with `wanted`, no fail count either */
	CONDITION_WELL, /* what is managed on node `place` (NULL: on any) was looked at, and nothing failed after
			 * `since_ms`, when something did last before; -1: nothing had */
	CONDITION_CONSTRAINT, /* one has the id `name`: `wanted` */
	CONDITION_PARAMETER, /* parameter `place` of resource `name` is `value`; NULL: it has none of its own */
	CONDITION_META, /* the same for a meta attribute */
	CONDITION_PROPERTY, /* cluster property `place` is `value`; NULL: it is not set */
	CONDITION_NODE_ATTRIBUTE, /* the same for a permanent attribute of node `name` */
	CONDITION_OPERATION, /* the same for an attribute of the operation with id `operation` of resource `name`; one that
			      * does not exist has no "name" */
	CONDITION_TICKET, /* `name` is granted: `wanted` */
	CONDITION_TICKET_STANDBY,
	CONDITION_FENCED, /* node `name` was fenced after `since_ms`, when it was last before; -1: it never was */
	CONDITION_SERVER, /* server `name` of `place` in `instance` is in `state`; UP: it was put into neither
			   * maintenance nor drain, and where `wanted`, it is up and not only on trial */
	CONDITION_SERVER_IDLE, /* it has no sessions */
	CONDITION_WEIGHT, /* its weight is `number` */
	CONDITION_FRONTEND, /* frontend `name` of `instance` takes connections: `wanted` */
	CONDITION_ANSWERS, /* HAProxy `instance` does */
	CONDITION_RENEWED, /* it is no longer the process with PID `number` and `uptime_s`; with `place`, that host
			    * reports another PID for it, or without `instance` for keepalived */
	CONDITION_KIND_COUNT
};

/* Strings are borrowed from the arena of the plan that it belongs to. */
struct condition {
	enum condition_kind kind;
	const char *name;
	const char *place;
	const char *instance;
	const char *operation;
	const char *value;
	bool wanted;
	bool as_promoted;
	enum hap_state state;
	int64_t number;
	int64_t since_ms;
	int64_t uptime_s;
	struct place_set nodes;
	struct place_set promoted;
	struct place_set starting; /* those of `nodes` on which an instance starts */
	struct place_set blocked; /* where a start is blocked, and may still follow */
};

/* TRI_TRUE, TRI_FALSE, or TRI_UNKNOWN where the source that would tell was not read or does not know the
 * thing. */
int8_t condition_judge(const struct cluster *cluster, const struct condition *condition);

/* The same for whoever waits for it or verifies it: also TRI_FALSE while an operation that brings
 * it about is pending or has failed. Plans use condition_judge(), since Pacemaker's tools count a
 * resource as active from the moment that its start begins. */
int8_t condition_judge_result(const struct cluster *cluster, const struct condition *condition);

/* The ID of the last call in a resource's history on a node; -1: there is none. */
int64_t condition_last_call(const struct cluster *cluster, const char *id, const char *node);

/* The server or frontend that it is about, or NULL. */
const struct cluster_proxy *condition_find_row(const struct cluster *cluster,
					       const struct condition *condition);

/* Whether it is about a value in the configuration: `place` is `value`. */
bool condition_is_setting(const struct condition *condition);

/* Whether HAProxy tells of it, and not Pacemaker. */
bool condition_is_of_haproxy(const struct condition *condition);

/* What is expected, in words: "node1 is in standby". Cut to fit; not cleaned. Returns `out`. */
char *condition_text(const struct condition *condition, char *out, size_t size);

/* What is there instead, in words: "web-ip is on node1". */
char *condition_found(const struct cluster *cluster, const struct condition *condition, char *out,
		      size_t size);

/* Where the leaves of this id (its base, without an instance's number) run, and where they are promoted.
 * The sets live in `arena`. */
void placement_of(const struct cluster *cluster, const char *id, struct arena *arena,
		  struct place_set *nodes, struct place_set *promoted);

/* The known sessions of a server, also those in an old HAProxy process. 0 for NULL. */
int64_t condition_count_open(const struct cluster *cluster, const struct cluster_proxy *server);

/* The same of all servers whose sessions a condition waits for; 0 for any other condition. */
int64_t condition_count_sessions(const struct cluster *cluster, const struct condition *c);
