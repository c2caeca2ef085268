/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Links each problem to its cause, using the service path and a table of what can cause what. */

#include "diagnosis/rules/causality.h"

#include "base/attr.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/path/needs.h"

#define CODES_MAX 20 /* of a set, with its end */

#define ANY_WAITING      PROBLEM_RESOURCE_STOPPED, PROBLEM_RESOURCE_NOT_PROMOTED
#define ANY_IDLE_SERVER  PROBLEM_SERVER_MAINT, PROBLEM_SERVER_DRAIN
#define ANY_SYMPTOM      ANY_LOST_REQUESTS, ANY_SLOW_REQUESTS, PROBLEM_PROBE_FAILED
#define ANY_DAEMON_FAULT PROBLEM_DATABASE_IMPAIRED, PROBLEM_DAEMON_CANNOT_WRITE
#define ANY_VIP_ASTRAY   PROBLEM_VIP_UNHELD, PROBLEM_VIP_UNREACHABLE, PROBLEM_VIP_ON_REPLICA
#define ANY_VIP_FAULT \
	ANY_VIP_ASTRAY, PROBLEM_VIP_SHARED, PROBLEM_VIP_WITHOUT_PROXY, PROBLEM_VRRP_FAULT
#define ANY_SERVER_LOSS \
	PROBLEM_SERVER_DOWN, PROBLEM_SERVER_DOWN_BUT_STARTED, PROBLEM_SERVER_FLAPPING, \
		PROBLEM_BACKEND_DEGRADED

/* A problem is never listed below a less severe one. Without one of the first two, it stays apart. */
enum {
	RAISES = 1, /* the cause becomes as severe as its effect */
	CAPS = 2, /* the effect is no more severe than its cause */
	SHARES_STEPS = 4, /* only the steps of the cause help */
};

/* What can cause what. The first row that fits a problem decides. */
static const struct causation {
	uint8_t effects[CODES_MAX];
	unsigned relations; /* from the hop of the effect to that of the cause */
	uint8_t causes[CODES_MAX];
	unsigned flags;
} causations[] = {
	/* Sources. */
	{ { PROBLEM_SOURCE_FAILED }, NEEDS, { PROBLEM_HOLTER_CANNOT_POLL }, SHARES_STEPS },
	{ { PROBLEM_PACEMAKER_NOT_RUNNING_HERE }, SELF, { PROBLEM_COROSYNC_DOWN }, 0 },
	{ { PROBLEM_PACEMAKER_NOT_RUNNING_HERE, PROBLEM_COROSYNC_DOWN, PROBLEM_SOURCE_FAILED },
	  IN_CLUSTER,
	  { PROBLEM_PERMISSION_DENIED, PROBLEM_CLUSTER_UNREACHABLE },
	  0 },
	{ { ANY_SILENT_SOURCE },
	  PART_OF,
	  { PROBLEM_HAPROXY_NOT_RESPONDING, PROBLEM_HAPROXY_CONF_INVALID, PROBLEM_HAPROXY_DOWN,
	    PROBLEM_RESOURCE_DEAD, PROBLEM_VIP_WITHOUT_PROXY },
	  0 },
	{ { PROBLEM_SOURCE_FAILED }, RUNS_IN, { PROBLEM_RESOURCE_FAILED }, 0 },

	/* Quorum and membership. */
	{ { ANY_NODE_LOSS }, ON_NODE, { ANY_NODE_LOSS }, 0 },
	{ { ANY_NODE_LOSS }, NEEDS, { PROBLEM_NO_QUORUM }, 0 },
	{ { ANY_NODE_LOSS, PROBLEM_NO_QUORUM }, IN_CLUSTER, { PROBLEM_COROSYNC_ON_LOOPBACK }, 0 },
	{ { PROBLEM_LINK_ALL_DOWN }, IN_CLUSTER, { PROBLEM_LINK_ALL_DOWN }, 0 },
	{ { PROBLEM_LINK_ALL_DOWN }, SELF, { ANY_NODE_LOSS }, CAPS },
	{ { PROBLEM_CLUSTER_STARTING, PROBLEM_QDEVICE_LOST, PROBLEM_VOTES_MISSING,
	    PROBLEM_LINK_ALL_DOWN, ANY_APPLICATION },
	  IN_CLUSTER,
	  { PROBLEM_NO_QUORUM },
	  0 },
	{ { PROBLEM_VOTES_MISSING, PROBLEM_QUORUM_MARGIN }, NEEDS, { ANY_NODE_LOSS }, 0 },
	{ { PROBLEM_VOTES_MISSING, PROBLEM_QUORUM_MARGIN }, SELF, { PROBLEM_QDEVICE_LOST }, 0 },
	{ { PROBLEM_MEMBERSHIP_DIFFERS, PROBLEM_FENCING_FAILED, PROBLEM_FENCING_PENDING },
	  SELF,
	  { ANY_NODE_LOSS },
	  0 },
	{ { PROBLEM_VIEWS_DIFFER }, SELF, { PROBLEM_VIEWS_DIFFER }, 0 },
	{ { PROBLEM_VIEWS_DIFFER }, NAMED, { ANY_NODE_LOSS }, RAISES },

	/* What a running daemon reports. */
	{ { PROBLEM_DATABASE_IMPAIRED, PROBLEM_REPLICA_BEHIND },
	  FOLLOWS,
	  { PROBLEM_NO_QUORUM, PROBLEM_NODE_UNCLEAN, PROBLEM_RESOURCE_FAILED, PROBLEM_RESOURCE_DEAD,
	    PROBLEM_PROCESS_SUSPENDED },
	  RAISES },
	{ { PROBLEM_REPLICA_BEHIND }, SELF, { ANY_DAEMON_FAULT }, 0 },
	{ { PROBLEM_REPLICA_BEHIND }, FOLLOWS_PRIMARY, { ANY_REPLICA_LOSS }, 0 },
	{ { PROBLEM_RESOURCE_FAILED, PROBLEM_RESOURCE_LOOPING, PROBLEM_FAILED_ACTION },
	  NEEDS,
	  { ANY_DAEMON_FAULT },
	  RAISES },

	/* Resources that have failed, are stopped, or have no primary. */
	{ { PROBLEM_RESOURCE_FAILED }, RUNS_IN, { ANY_RESOURCE_DOWN }, CAPS | SHARES_STEPS },
	{ { ANY_WAITING, PROBLEM_RESOURCE_BLOCKED }, NAMED, { ANY_HOLD }, 0 },
	{ { PROBLEM_RESOURCE_BLOCKED },
	  SELF | PART_OF | IN_GROUP,
	  { PROBLEM_RESOURCE_FAILED, PROBLEM_RESOURCE_BLOCKED },
	  0 },
	{ { PROBLEM_RESOURCE_FAILED, PROBLEM_RESOURCE_BLOCKED }, ON_NODE, { ANY_NODE_LOSS }, 0 },
	{ { PROBLEM_RESOURCE_BLOCKED }, SELF | PART_OF, { PROBLEM_RESOURCE_MULTIPLE_ACTIVE }, 0 },
	{ { PROBLEM_SHUTDOWN_LOCK, PROBLEM_STORAGE_WAITS }, NAMED, { ANY_NODE_LOSS }, 0 },
	{ { ANY_WAITING }, PLACED_ON, { ANY_NODE_CLOSED, PROBLEM_TARGET_ROLE_STOPPED }, 0 },
	{ { PROBLEM_RESOURCE_STOPPED }, SELF, { ANY_RESOURCE_DOWN }, 0 },
	{ { PROBLEM_RESOURCE_STOPPED, PROBLEM_VIP_WITHOUT_PROXY },
	  RECOVERS_WITH,
	  { ANY_RESOURCE_DOWN, ANY_FAILED_ACTION },
	  RAISES },
	{ { PROBLEM_RESOURCE_STOPPED }, IN_GROUP, { ANY_RESOURCE_DOWN }, 0 },
	{ { PROBLEM_RESOURCE_STOPPED, PROBLEM_TARGET_ROLE_STOPPED },
	  CONNECTS,
	  { ANY_NODE_LOSS },
	  0 },
	{ { ANY_WAITING },
	  NEEDS,
	  { PROBLEM_NO_QUORUM, ANY_NODE_LOSS, ANY_APPLICATION, ANY_RESOURCE_DOWN },
	  0 },
	{ { PROBLEM_RESOURCE_FAILED, PROBLEM_RESOURCE_BLOCKED }, NEEDS, { ANY_APPLICATION }, 0 },
	{ { ANY_APPLICATION },
	  NEEDS,
	  { ANY_NODE_CLOSED, ANY_RESOURCE_DOWN, PROBLEM_RESOURCE_NOT_PROMOTED },
	  0 },
	{ { PROBLEM_DATA_UNPROTECTED }, FOLLOWS_PRIMARY, { ANY_VIP_ASTRAY }, RAISES },
	{ { PROBLEM_REPLICATION_DEGRADED }, SERVED_BY, { PROBLEM_LEFTOVER_CONSTRAINT }, 0 },
	{ { PROBLEM_RESOURCE_STOPPED }, SELF, { PROBLEM_CONNECTIVITY_LOST }, RAISES },
	{ { PROBLEM_RESOURCE_STOPPED },
	  IN_CLUSTER,
	  { PROBLEM_NODE_NOT_FENCEABLE },
	  RAISES | SHARES_STEPS },
	{ { PROBLEM_RESOURCE_FAILED }, SELF, { PROBLEM_RESOURCE_STOPPED }, 0 },
	{ { PROBLEM_RESOURCE_DISABLED }, SELF, { PROBLEM_TARGET_ROLE_STOPPED }, 0 },
	{ { PROBLEM_VIP_WITHOUT_PROXY }, SERVED_BY, { ANY_RESOURCE_DOWN }, 0 },

	/* Maintenance. */
	{ { PROBLEM_NODE_MAINTENANCE },
	  IN_CLUSTER | ON_NODE,
	  { PROBLEM_MAINTENANCE_MODE, PROBLEM_NODE_MAINTENANCE },
	  0 },
	{ { PROBLEM_RESOURCE_UNMANAGED },
	  SELF,
	  { PROBLEM_MAINTENANCE_MODE, PROBLEM_NODE_MAINTENANCE, ANY_RESOURCE_DOWN,
	    PROBLEM_RESOURCE_NOT_PROMOTED },
	  0 },
	{ { PROBLEM_RESOURCE_UNMANAGED, PROBLEM_NODE_MAINTENANCE },
	  RUNS_IN,
	  { PROBLEM_RESOURCE_UNMANAGED },
	  0 },

	/* The records of failures are listed below what is down, and explain what is not. */
	{ { PROBLEM_FAIL_COUNT_BAN, PROBLEM_FAIL_COUNT_NEAR }, SELF, { ANY_FAILED_ACTION }, 0 },
	{ { ANY_FAILED_ACTION, PROBLEM_FAIL_COUNT_BAN, PROBLEM_FAIL_COUNT_NEAR,
	    PROBLEM_OPERATION_PENDING_LONG, PROBLEM_PROMOTED_TOO_FEW },
	  SELF | PART_OF,
	  { ANY_RESOURCE_DOWN },
	  0 },
	{ { ANY_FAILED_ACTION }, NEEDS, { PROBLEM_RESOURCE_NOT_PROMOTED }, 0 },
	{ { ANY_FAILED_ACTION }, ON_NODE | SELF, { ANY_NODE_LOSS, PROBLEM_RESOURCE_LOOPING }, 0 },
	{ { PROBLEM_NODE_STANDBY, PROBLEM_PROMOTED_TOO_FEW }, SELF, { ANY_FAILED_ACTION }, 0 },

	/* Fencing. DRBD and DLM suspend all I/O until a lost node is fenced. */
	{ { PROBLEM_NODE_NOT_FENCEABLE },
	  NAMED,
	  { ANY_RESOURCE_DOWN, PROBLEM_TARGET_ROLE_STOPPED },
	  0 },
	{ { PROBLEM_NODE_NOT_FENCEABLE },
	  PART_OF,
	  { PROBLEM_NO_QUORUM, PROBLEM_STOP_ALL_RESOURCES },
	  0 },
	{ { PROBLEM_FILESYSTEM_UNRESPONSIVE, PROBLEM_STORAGE_WAITS },
	  IN_CLUSTER,
	  { PROBLEM_NO_QUORUM, PROBLEM_NODE_UNCLEAN },
	  0 },

	/* keepalived and the HAProxy process. */
	{ { PROBLEM_HAPROXY_DOWN, PROBLEM_RESOURCE_DEAD, PROBLEM_RESOURCE_FAILED,
	    PROBLEM_RESOURCE_STOPPED },
	  SELF,
	  { PROBLEM_HAPROXY_CONF_INVALID, PROBLEM_STOPPED_REPEATEDLY },
	  RAISES },
	{ { PROBLEM_VIP_UNHELD, PROBLEM_VRRP_FAULT }, NEEDS, { PROBLEM_HAPROXY_DOWN }, RAISES },
	{ { PROBLEM_VRRP_FAULT }, ON_NODE, { PROBLEM_STOPPED_REPEATEDLY }, 0 },
	{ { ANY_VIP_FAULT }, IN_GROUP, { ANY_VIP_FAULT }, 0 },
	{ { PROBLEM_FRONTEND_FULL }, PART_OF, { PROBLEM_HAPROXY_FULL }, 0 },

	/* Servers. A degraded backend has the relations of the first one that it has lost. */
	{ { PROBLEM_SERVER_DOWN, ANY_IDLE_SERVER },
	  TRACKS,
	  { PROBLEM_SERVER_DOWN, ANY_IDLE_SERVER },
	  0 },
	{ { ANY_SERVER_LOSS, ANY_IDLE_SERVER, PROBLEM_SERVER_OUTLIER },
	  ON_NODE,
	  { ANY_NODE_EMPTIED },
	  0 },
	{ { PROBLEM_SERVER_UP_ON_STANDBY_NODE }, ON_NODE, { PROBLEM_NODE_STANDBY }, 0 },
	{ { PROBLEM_SERVER_FAILS_REQUESTS }, ON_NODE, { ANY_NODE_LOSS }, 0 },
	{ { PROBLEM_NODE_UNSTABLE }, SELF, { ANY_NODE_EMPTIED }, 0 },
	{ { ANY_NODE_SERVERS, PROBLEM_VIP_UNREACHABLE },
	  SELF | NEEDS,
	  { PROBLEM_LINK_DOWN },
	  RAISES },
	{ { PROBLEM_BACKEND_DOWN }, NEEDS, { PROBLEM_SERVER_UNREACHABLE }, RAISES },
	{ { ANY_SERVER_LOSS }, SELF | NEEDS, { PROBLEM_SERVER_UNREACHABLE, ANY_RESOURCE_DOWN }, 0 },
	{ { ANY_SERVER_LOSS }, RUNS_IN, { ANY_DAEMON_FAULT }, CAPS },
	{ { ANY_SERVER_LOSS, PROBLEM_SERVER_OUTLIER }, ON_NODE, { ANY_NODE_SERVERS }, 0 },
	{ { ANY_SERVER_LOSS }, SELF | NEEDS, { PROBLEM_LINK_DOWN }, 0 },
	{ { PROBLEM_BACKEND_DEGRADED },
	  RECOVERS_WITH,
	  { PROBLEM_NODE_RECOVERING, ANY_FAILED_ACTION },
	  0 },
	{ { PROBLEM_SERVER_FLAPPING }, ON_NODE, { PROBLEM_SERVER_FLAPPING }, 0 },
	{ { PROBLEM_SERVER_FAILS_REQUESTS }, PART_OF, { PROBLEM_SERVER_FAILS_REQUESTS }, 0 },
	{ { PROBLEM_SERVER_DOWN, PROBLEM_SERVER_DOWN_BUT_STARTED, ANY_IDLE_SERVER,
	    PROBLEM_SERVER_NO_ADDRESS, PROBLEM_QUEUE_GROWING, ANY_SYMPTOM },
	  SELF | PART_OF,
	  { ANY_BACKEND_LOSS },
	  0 },
	{ { ANY_IDLE_SERVER }, SELF, { PROBLEM_STOPGAP_LEFT }, 0 },

	/* What clients get. */
	{ { ANY_LOST_REQUESTS }, SELF, { PROBLEM_MAP_BACKEND_MISSING }, 0 },
	{ { ANY_LOST_REQUESTS }, SERVED_BY, { PROBLEM_BACKEND_UNPUBLISHED }, RAISES },
	{ { ANY_LOST_REQUESTS }, SERVED_BY, { ANY_NODE_EMPTIED }, 0 },
	{ { ANY_BAD_SERVER }, PART_OF, { ANY_LOST_REQUESTS }, 0 },
	{ { PROBLEM_PROBE_FAILED }, SELF, { PROBLEM_VIP_UNREACHABLE }, RAISES },
	{ { ANY_SYMPTOM, PROBLEM_BACKEND_DOWN, PROBLEM_SERVER_FAILS_REQUESTS,
	    PROBLEM_SERVER_OUTLIER },
	  NEEDS,
	  { PROBLEM_DATABASE_REFUSES },
	  RAISES },
	{ { ANY_SYMPTOM, PROBLEM_BACKEND_DOWN, PROBLEM_SERVER_FAILS_REQUESTS },
	  NEEDS,
	  { ANY_DAEMON_FAULT, PROBLEM_CERTIFICATE_ENDED },
	  RAISES },

	/* Indirect causes, for what has no closer one. */
	{ { PROBLEM_NODE_PENDING, ANY_NODE_SERVERS, PROBLEM_MEMBERSHIP_DIFFERS, ANY_SILENT_SOURCE,
	    ANY_REPLICA_LOSS, ANY_WAITING },
	  SELF,
	  { PROBLEM_NODE_RECOVERING },
	  RAISES },
	{ { ANY_WAITING }, FOLLOWS_PRIMARY, { PROBLEM_RESOURCE_NOT_PROMOTED }, SHARES_STEPS },
	{ { ANY_WAITING }, FOLLOWS, { ANY_RESOURCE_DOWN }, SHARES_STEPS },
	{ { ANY_WAITING }, FOLLOWS, { ANY_FAILED_ACTION }, RAISES | SHARES_STEPS },
	{ { ANY_NODE_LOSS }, RUNS_IN, { PROBLEM_RESOURCE_STOPPED }, CAPS },
	{ { ANY_NODE_LOSS }, RUNS_IN | NEEDS, { ANY_RESOURCE_DOWN, PROBLEM_NODE_UNCLEAN }, 0 },
	{ { ANY_NODE_LOSS }, PLACED_ON, { ANY_NODE_EMPTIED }, CAPS },
	{ { PROBLEM_NODE_OFFLINE }, RECOVERS_WITH, { PROBLEM_NODE_RECOVERING }, 0 },
	{ { PROBLEM_RESOURCE_STOPPED },
	  HAS_LEFT,
	  { ANY_NODE_EMPTIED, PROBLEM_NODE_HEALTH },
	  RAISES },
	{ { ANY_REPLICA_LOSS, PROBLEM_RESOURCE_FAILED },
	  SELF,
	  { PROBLEM_PROCESS_SUSPENDED },
	  RAISES },
	{ { ANY_WAITING }, IN_CLUSTER, { PROBLEM_NO_DC }, SHARES_STEPS },
	{ { PROBLEM_SOURCE_FAILED },
	  NEEDS,
	  { ANY_NODE_EMPTIED, PROBLEM_NO_QUORUM, PROBLEM_TARGET_ROLE_STOPPED,
	    PROBLEM_RESOURCE_STOPPED },
	  0 },
};

/* For backends that have lost the same daemons, if even the path shows no cause. */
static const struct causation same_loss = { { PROBLEM_BACKEND_DOWN, PROBLEM_BACKEND_DEGRADED },
					    SERVED_BY,
					    { PROBLEM_BACKEND_DOWN, PROBLEM_BACKEND_DEGRADED },
					    0 };

/* Which of the problems at a hop report its fault. */
static const uint8_t reporters[FAULT_COUNT][CODES_MAX] = {
	[FAULT_SOME_ERRORS] = { PROBLEM_PROBE_FAILED, PROBLEM_DATABASE_REFUSES,
				PROBLEM_DATABASE_IMPAIRED },
	[FAULT_ERRORS] = { PROBLEM_DATABASE_REFUSES },
	[FAULT_UNMANAGED] = { ANY_RESOURCE_DOWN, PROBLEM_TARGET_ROLE_STOPPED },
	[FAULT_NOT_RESPONDING] = { PROBLEM_HAPROXY_NOT_RESPONDING, PROBLEM_HAPROXY_DOWN },
	[FAULT_SUSPENDED] = { PROBLEM_PROCESS_SUSPENDED },
	[FAULT_FULL] = { PROBLEM_HAPROXY_FULL, PROBLEM_FRONTEND_FULL },
	[FAULT_MISSING] = { PROBLEM_BACKEND_MISSING },
	[FAULT_CLOSED] = { PROBLEM_FRONTEND_CLOSED, PROBLEM_UNIT_DOWN },
	[FAULT_UNPUBLISHED] = { PROBLEM_BACKEND_UNPUBLISHED },
	[FAULT_DOWN] = { PROBLEM_BACKEND_DOWN },
	[FAULT_STOPPED] = { ANY_RESOURCE_DOWN, PROBLEM_UNIT_DOWN, PROBLEM_HAPROXY_DOWN,
			    PROBLEM_VIP_WITHOUT_PROXY },
	[FAULT_STARTING] = { ANY_RESOURCE_DOWN, PROBLEM_VIP_WITHOUT_PROXY },
	[FAULT_STOPPING] = { ANY_RESOURCE_DOWN, PROBLEM_TARGET_ROLE_STOPPED,
			     PROBLEM_STOP_ALL_RESOURCES },
	[FAULT_FAILED] = { ANY_RESOURCE_DOWN, PROBLEM_UNIT_DOWN, PROBLEM_PROBE_FAILED },
	[FAULT_DISABLED] = { PROBLEM_TARGET_ROLE_STOPPED, PROBLEM_STOP_ALL_RESOURCES },
	[FAULT_NOT_PROMOTED] = { PROBLEM_RESOURCE_NOT_PROMOTED, ANY_HOLD },
	[FAULT_UNWRITABLE] = { PROBLEM_FILESYSTEM_FULL, PROBLEM_FILESYSTEM_READ_ONLY },
	[FAULT_AWAITS_LOCKS] = { PROBLEM_STORAGE_WAITS },
	[FAULT_AWAITS_REPLICA] = { ANY_RESOURCE_DOWN },
	[FAULT_WRONG_NODE] = { PROBLEM_VIP_ON_REPLICA },
	[FAULT_UNREACHABLE] = { PROBLEM_VIP_UNREACHABLE },
	[FAULT_UNSERVED] = { PROBLEM_VIP_WITHOUT_PROXY },
	[FAULT_UNHELD] = { PROBLEM_VIP_UNHELD },
	[FAULT_SHARED] = { PROBLEM_VIP_SHARED, PROBLEM_ADDRESS_TWICE },
	[FAULT_LOST] = { ANY_NODE_LOSS },
	[FAULT_OFFLINE] = { ANY_NODE_LOSS },
	[FAULT_STANDBY] = { PROBLEM_NODE_STANDBY },
	[FAULT_NO_WRITES] = { ANY_DAEMON_FAULT },
	[FAULT_SLOW_WRITES] = { ANY_DAEMON_FAULT },
	[FAULT_NO_DISK] = { ANY_DAEMON_FAULT },
};

static bool causality_fits(const struct rule_context *ctx, const struct problem *p, size_t cause,
			   unsigned flags)
{
	if (cause == PROBLEM_NO_CAUSE || &ctx->items[rules_root(ctx, cause)] == p)
		return false;
	/* No repair of the cluster brings back a login. */
	if (p->is_barred && ctx->items[cause].kind != PROBLEM_UNREAD)
		return false;
	return (flags & (RAISES | CAPS)) != 0 || ctx->items[cause].severity >= p->severity;
}

static void causality_assign(struct rule_context *ctx, struct problem *p, size_t cause,
			     unsigned flags)
{
	if (p->cause != PROBLEM_NO_CAUSE || !causality_fits(ctx, p, cause, flags))
		return;
	p->cause = cause;
	if ((flags & RAISES) != 0) {
		grade_raise_for_effect(ctx->items, cause, p);
		ctx->items[cause].over = ctx->items[cause].over && p->over;
	}
	if ((flags & CAPS) != 0)
		grade_cap_at_cause(p, &ctx->items[cause]);
}

/* Causes on related hops. */

static size_t causality_search_hop(const struct rule_context *ctx, const struct problem *p,
				   const struct causation *row, uint32_t hop)
{
	if (hop == PATH_NONE)
		return PROBLEM_NO_CAUSE;
	PATH_FOREACH_ITEM (other, ctx->path, path_hop(ctx->path, hop)->problems) {
		if (!hops_is_among(row->causes, other->tag))
			continue;
		/* Of problems that could explain each other, the first one does. */
		if (&ctx->items[other->value] == p)
			break;
		if (!ctx->items[other->value].has_no_effect &&
		    causality_fits(ctx, p, other->value, row->flags))
			return other->value;
	}
	return PROBLEM_NO_CAUSE;
}

static size_t causality_search(const struct rule_context *ctx, const struct problem *p,
			       const struct causation *row)
{
	size_t cause = PROBLEM_NO_CAUSE;
	if ((row->relations & SELF) != 0)
		cause = causality_search_hop(ctx, p, row, p->hop);
	if ((row->relations & IN_CLUSTER) != 0 && cause == PROBLEM_NO_CAUSE)
		cause = causality_search_hop(ctx, p, row, hops_lookup(ctx, HOP_CLUSTER, ""));
	for (size_t i = 0; (row->relations & NAMED) != 0 && i < p->also.count; i++) {
		const struct entity *named = &p->also.items[i];
		if (cause == PROBLEM_NO_CAUSE)
			cause = causality_search_hop(
				ctx, p, row, hops_lookup(ctx, hops_kind_of(named), named->name));
	}
	PATH_FOREACH_ITEM (related, ctx->path, path_hop(ctx->path, p->hop)->relations) {
		if ((row->relations & related->tag) != 0 && cause == PROBLEM_NO_CAUSE)
			cause = causality_search_hop(ctx, p, row, related->value);
	}
	return cause;
}

size_t causality_predict(const struct rule_context *ctx, const struct problem *p)
{
	size_t cause = PROBLEM_NO_CAUSE;
	for (size_t i = 0; i < ARRAY_SIZE(causations) && cause == PROBLEM_NO_CAUSE; i++) {
		if (hops_is_among(causations[i].effects, p->family) && p->hop != PATH_NONE)
			cause = causality_search(ctx, p, &causations[i]);
	}
	return cause;
}

static void causality_apply(struct rule_context *ctx, const struct causation *row)
{
	const bool shares_steps = (row->flags & SHARES_STEPS) != 0;
	const uint8_t *found = row->causes;
	while (*found != PROBLEM_NONE && ctx->families[*found].end == 0)
		found++;
	if (*found == PROBLEM_NONE)
		return;
	for (const uint8_t *code = row->effects; *code != PROBLEM_NONE; code++) {
		for (size_t i = ctx->families[*code].first; i < ctx->families[*code].end; i++) {
			struct problem *p = &ctx->items[i];
			if (p->family != *code || p->hop == PATH_NONE ||
			    (p->cause != PROBLEM_NO_CAUSE && !shares_steps))
				continue;
			const size_t cause = causality_search(ctx, p, row);
			causality_assign(ctx, p, cause, row->flags);
			if (shares_steps && cause != PROBLEM_NO_CAUSE && cause == p->cause)
				rules_copy_steps(p, &ctx->items[cause]);
		}
	}
}

void causality_follow_relations(struct rule_context *ctx)
{
	for (size_t i = 0; i < ARRAY_SIZE(causations); i++)
		causality_apply(ctx, &causations[i]);
}

void causality_follow_triggers(struct rule_context *ctx)
{
	static const struct causation triggers = { { ANY_UNFINISHED },
						   TRIGGERED_BY,
						   { PROBLEM_RESOURCE_FAILED, ANY_FAILED_ACTION,
						     ANY_NODE_EMPTIED, PROBLEM_NODE_RECOVERING,
						     PROBLEM_TRANSITION_RUNNING },
						   RAISES };
	causality_apply(ctx, &triggers);
}

/* Causes along the path. */

size_t causality_problem_of(const struct rule_context *ctx, uint32_t index)
{
	const struct hop *hop = path_hop(ctx->path, index);
	const uint8_t *codes = reporters[hop->fault];
	size_t problem = hops_at(ctx, index, codes);
	/* A proxy has a hop in each HAProxy, and one problem. */
	if (problem == PROBLEM_NO_CAUSE)
		problem = hops_at(ctx, hops_lookup(ctx, hop->kind, hop->name), codes);
	if (problem != PROBLEM_NO_CAUSE || hop->kind != HOP_RESOURCE || ctx->pacemaker == NULL)
		return problem;
	const struct pcmk_resource *all = ctx->pacemaker->resources;
	if (all[hop->at].parent >= 0)
		problem = hops_at(ctx, hops_lookup(ctx, HOP_RESOURCE, all[all[hop->at].parent].id),
				  codes);
	return problem != PROBLEM_NO_CAUSE ? problem
					   : hops_at(ctx, hops_lookup(ctx, HOP_CLUSTER, ""), codes);
}

size_t causality_explain(const struct rule_context *ctx, uint32_t hop)
{
	const size_t problem = causality_problem_of(ctx, hop);
	return problem != PROBLEM_NO_CAUSE
		       ? problem
		       : causality_problem_of(ctx, path_root_cause(ctx->path, hop));
}

/* The next hop toward the root cause. On the path, a backend whose servers each have their own
 * cause is the root, but one problem reports the same unit on all hosts. */
static uint32_t causality_next_hop(const struct path *path, uint32_t index)
{
	const struct hop *hop = path_hop(path, index);
	if (hop->via != PATH_NONE || hop->kind != HOP_BACKEND)
		return hop->via;
	return path_find_on_chain(path, path_needed(path, index, HOP_SERVER), HOP_UNIT);
}

/* Makes each problem from a hop to its root cause an effect of the next one, and returns the last. */
static size_t causality_chain(struct rule_context *ctx, uint32_t from)
{
	size_t last = PROBLEM_NO_CAUSE;
	for (uint32_t hop = from; hop != PATH_NONE; hop = causality_next_hop(ctx->path, hop)) {
		const size_t problem = causality_problem_of(ctx, hop);
		if (problem == PROBLEM_NO_CAUSE)
			continue;
		if (last != PROBLEM_NO_CAUSE)
			causality_assign(ctx, &ctx->items[last], problem, RAISES);
		last = problem;
	}
	/* What waits for a ticket may run at another site. */
	if (path_impact_is_outage(ctx->path, from) &&
	    !rules_has_code(ctx, rules_root(ctx, last), PROBLEM_TICKET_NOT_GRANTED))
		grade_raise_for_outage(ctx->items, last);
	return last;
}

/* A probe only says that a service fails. If no hop is broken, HAProxy's counters may say why. */
static size_t causality_find_counted(const struct rule_context *ctx, uint32_t service)
{
	const struct path *path = ctx->path;
	for (size_t i = 0; i < ctx->count; i++) {
		const struct problem *p = &ctx->items[i];
		if (!p->of_clients || p->over || p->severity < SEVERITY_WARNING)
			continue;
		if (p->about.proxy != NULL ? path_service(path, p->about.proxy) == service
					   : path_impact_passes(path, service, p->haproxy))
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

/* Returns the problem at which a service breaks, or PROBLEM_NO_CAUSE. */
static size_t causality_follow_service(struct rule_context *ctx, uint32_t service)
{
	const struct path *path = ctx->path;
	const struct hop *hop = path_hop(path, service);
	const enum hop_kind end = path_hop(path, hop->root)->kind;
	/* An outdated status proves no outage. */
	if (hop->state < HOP_DEGRADED || (end == HOP_RESOURCE && !ctx->pacemaker_now))
		return PROBLEM_NO_CAUSE;
	size_t root = end == HOP_PROBE ? causality_find_counted(ctx, service) : PROBLEM_NO_CAUSE;
	if (root == PROBLEM_NO_CAUSE && (hop->state == HOP_DOWN || end == HOP_UNIT ||
					 path_failed_need(path, service) != PATH_NONE))
		root = causality_chain(ctx, service);
	PATH_FOREACH_LINK (link, path, service) {
		const size_t probe = hops_at(ctx, link->to, CODES(PROBLEM_PROBE_FAILED));
		if (probe != PROBLEM_NO_CAUSE)
			causality_assign(ctx, &ctx->items[probe], root, RAISES);
	}
	return root;
}

/* Lists a problem that says that a service fails, and not why, below the one at which it breaks. */
static void causality_assign_symptom(struct rule_context *ctx, struct problem *p, size_t root)
{
	const uint8_t *symptoms =
		CODES(PROBLEM_BACKEND_DOWN, PROBLEM_BACKEND_DEGRADED, PROBLEM_TRAFFIC_STOPPED,
		      PROBLEM_SERVER_FAILS_REQUESTS, PROBLEM_SERVER_OUTLIER);
	if (root == PROBLEM_NO_CAUSE || !(p->of_clients || hops_is_among(symptoms, p->id)))
		return;
	/* Behind the servers, a fault can have any symptom. In front of them, it only loses requests. */
	if (hops_is_among(CODES(PROBLEM_PROCESS_SUSPENDED, PROBLEM_UNIT_DOWN, ANY_DAEMON_FAULT),
			  ctx->items[root].id))
		causality_assign(ctx, p, root, RAISES);
	else if (p->kind == PROBLEM_LOSS)
		causality_assign(ctx, p, root, 0);
}

void causality_follow_path(struct rule_context *ctx)
{
	/* If every HAProxy was down before holter started, only their VIPs show the outage. */
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		if ((ctx->pacemaker != NULL && !ctx->pacemaker_now) || entry->inferred)
			continue;
		if (path_impact_is_outage(ctx->path, entry->vip))
			causality_chain(ctx, entry->vip);
		else if (ctx->cluster->instance_count == 0 &&
			 path_has_fault(ctx->path, entry->haproxy, FAULT_NOT_RESPONDING))
			causality_chain(ctx, entry->haproxy);
	}
	VEC_FOREACH (const uint32_t, service, &ctx->path->services) {
		const size_t root = causality_follow_service(ctx, *service);
		if (root != PROBLEM_NO_CAUSE)
			map_add(&ctx->hops.breaks, path_hop(ctx->path, *service)->name, root);
	}
	for (size_t i = 0; i < ctx->count; i++) {
		struct problem *p = &ctx->items[i];
		causality_assign_symptom(ctx, p, map_get(&ctx->hops.breaks, p->about.proxy));
	}
	causality_apply(ctx, &same_loss);
	/* Its basis or its own cause may have kept a cause less severe. */
	for (size_t i = 0; i < ctx->count; i++) {
		struct problem *p = &ctx->items[i];
		if (p->cause != PROBLEM_NO_CAUSE && ctx->items[p->cause].severity < p->severity)
			p->cause = PROBLEM_NO_CAUSE;
		/* A known cause replaces the rule's guess from timing. */
		if (p->cause != PROBLEM_NO_CAUSE && p->id == PROBLEM_TRAFFIC_STOPPED) {
			p->statement.why = NULL;
			p->advice.first = p->advice.then = NULL;
		}
	}
}
