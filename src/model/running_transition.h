/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What Pacemaker is doing. Its scheduler plans again after many events, so this is one stretch of
 * work and can span several of its numbered transitions. */

#pragma once

#include "base/map.h"
#include "model/problem.h"

/* X(enumerator, Pacemaker's name, noun, what Pacemaker is doing) */
#define AWAITED_TASKS(X) \
	X(AWAITED_NOTHING, NULL, NULL, "running a transition") \
	X(AWAITED_MONITOR, "monitor", "first monitor", "checking") \
	X(AWAITED_PROBE, "probe", "probe", "probing") \
	X(AWAITED_START, "start", "start", "starting") \
	X(AWAITED_STOP, "stop", "stop", "stopping") \
	X(AWAITED_PROMOTE, "promote", "promotion", "promoting") \
	X(AWAITED_DEMOTE, "demote", "demotion", "demoting") \
	X(AWAITED_MIGRATE, "migrate_to", "migration", "migrating") \
	X(AWAITED_UNFENCE, "unfence", "unfencing", "unfencing") \
	X(AWAITED_FENCE, "fence", "fencing", "fencing")

/* X(enumerator, word in JSON) */
#define TRANSITION_TRIGGERS(X) \
	X(TRIGGER_UNKNOWN, NULL) \
	X(TRIGGER_CHANGE, "change") /* of the configuration */ \
	X(TRIGGER_CLEANUP, "cleanup") /* or a refresh */ \
	X(TRIGGER_FAILURE, "failure") \
	X(TRIGGER_STANDBY, "standby") \
	X(TRIGGER_NODE_RESUMED, "node-resumed") /* after a standby or maintenance */ \
	X(TRIGGER_NODE_JOINED, "node-joined") \
	X(TRIGGER_NODE_LEFT, "node-left")

#define X(id, ...) id,
enum awaited_task { AWAITED_TASKS(X) AWAITED_TASK_COUNT };
enum trigger_kind { TRANSITION_TRIGGERS(X) TRIGGER_KIND_COUNT };
#undef X

/* An action that has begun and not ended. Durations are -1 if they are unknown. */
struct awaited_action {
	enum awaited_task task;
	const char *resource; /* NULL: a fencing */
	const char *label; /* what a text calls that resource */
	const char *node; /* in a bundle, the host; or NULL */
	int64_t waited_ms;
	int64_t usual_ms;
	int64_t timeout_ms;
	bool is_retry; /* of a fencing that has failed */
	bool is_overdue;
};

struct transition_trigger {
	enum trigger_kind kind;
	const char *resource; /* or NULL */
	const char *node; /* or NULL */
	const char *by; /* the author of a change, or NULL */
};

struct running_transition {
	struct transition_trigger trigger;
	int64_t began_ms; /* wall clock, or -1 */
	/* Actions, without probes and monitors. They are estimates: the status has no plan, and only
	 * the last action of each instance. */
	size_t done;
	size_t total;
	struct awaited_action awaited; /* the one that matters most */
	struct map resources; /* IDs of those that are not finished, and of their parents */
};

/* The transition if it deals with a root cause or one of its effects, else NULL. */
const struct running_transition *running_transition_of(const struct problems *problems,
						       size_t root);

/* NULL for AWAITED_NOTHING and TRIGGER_UNKNOWN. */
const char *running_transition_task_name(enum awaited_task task);
const char *running_transition_trigger_name(enum trigger_kind kind);
