/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps that lead from a problem to a healthy service, as data. They are taken in order, each only while the problem lasts, so a
 * later one is also the fallback for an earlier one. A step's text and command line are output only. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"
#include "model/problem.h"

struct arena;
struct cluster_proxy;

/* In all of these tables: X(enumerator, word in JSON). */
#define REMEDY_KINDS(X) \
	X(REMEDY_INSPECT, "inspect") /* a command that changes nothing */ \
	X(REMEDY_MANUAL, "manual") /* only an operator can do it */ \
	X(REMEDY_ACT, "act") /* holter can do it, with a preview */ \
	X(REMEDY_WAIT, "wait") /* the cluster is recovering */

/* What an operator is asked to do. The comment has the step's subject. */
#define REMEDY_TASKS(X) \
	X(MANUAL_NONE, NULL) \
	X(MANUAL_POWER_ON, "power-on") /* a node: power it on, or reset it if it hangs */ \
	X(MANUAL_POWER_OFF, "power-off") /* a node: make sure that it is off */ \
	X(MANUAL_REPAIR_LINK, "repair-link") /* a link or a host: cable, switch or interface */ \
	X(MANUAL_UNBLOCK, \
	  "unblock-traffic") /* a destination: remove a firewall rule or a route */ \
	X(MANUAL_FREE_PORT, "free-port") /* the unit that has taken a port */ \
	X(MANUAL_STOP_INTERFERENCE, "stop-interference") /* what something else keeps stopping */ \
	X(MANUAL_FIX_FILE, "fix-file") /* a path, or the unit or resource that it configures */ \
	X(MANUAL_FREE_SPACE, "free-space") /* a mount point */ \
	X(MANUAL_REPAIR_STORAGE, "repair-storage") /* a mount point */ \
	X(MANUAL_REPAIR_FENCING, "repair-fence-device") /* the node that cannot be fenced */ \
	X(MANUAL_REPAIR_DATABASE, \
	  "repair-database") /* a resource or backend: a lock, mode or login */ \
	X(MANUAL_RUN_COMMAND, \
	  "run-command") /* none: the command changes something, without a preview */ \
	X(MANUAL_OTHER, "other") /* none: only the text has it */

/* What a step can do to a cluster, from harmless to dangerous. */
#define REMEDY_RISKS(X) \
	X(REMEDY_RISK_NONE, "none") /* it changes nothing */ \
	X(REMEDY_RISK_LOW, "low") /* it interrupts nothing that works */ \
	X(REMEDY_RISK_STOPS, "stops") /* it may interrupt something that works */ \
	X(REMEDY_RISK_DATA, "data") /* it fences, confirms a fencing, or can destroy data */

/* What must be true after a step. The comment has the goal's subject. */
#define REMEDY_GOALS(X) \
	X(GOAL_NONE, NULL) /* nothing that holter can observe */ \
	X(GOAL_PROBLEM_GONE, "problem-gone") /* none */ \
	X(GOAL_NODE_UP, "node-up") /* a node: it responds, with or without Pacemaker */ \
	X(GOAL_NODE_ONLINE, "node-online") /* a node: Pacemaker runs on it */ \
	X(GOAL_NODE_FENCED, "node-fenced") /* a node: it is no longer UNCLEAN */ \
	X(GOAL_RESOURCE_RUNNING, "resource-running") /* a resource */ \
	X(GOAL_SERVER_UP, "server-up") /* BACKEND/SERVER: it is UP in every HAProxy */ \
	X(GOAL_PORT_FREE, "port-free") /* BACKEND/SERVER: no other unit listens on its port */ \
	X(GOAL_CONFIG_VALID, "config-valid") /* a host: `haproxy -c` accepts its configuration */

#define X(id, word) id,
enum remedy_kind { REMEDY_KINDS(X) REMEDY_KIND_COUNT };
enum remedy_task { REMEDY_TASKS(X) REMEDY_TASK_COUNT };
enum remedy_risk { REMEDY_RISKS(X) REMEDY_RISK_COUNT };
enum remedy_goal { REMEDY_GOALS(X) REMEDY_GOAL_COUNT };
#undef X

/* Whether `holter fix --yes` may run an action, or why not (diagnosis/remedy/allow.h). */
enum remedy_allow {
	DENY_UNLISTED = 0,
	DENY_DESTROYS,
	DENY_INTERRUPTS,
	DENY_ACKNOWLEDGED,
	DENY_JOB,
	DENY_STARTING,
	DENY_NOT_FAILED,
	DENY_HOLDS_DATA,
	DENY_PLANNED,
	ALLOW_IF_NAMED, /* it reverts planned work because of which clients fail */
	ALLOW_YES,
};

/* Its strings live as long as its problem. */
struct remedy_step {
	enum remedy_kind kind;
	const char *text; /* an imperative: "restart web on node2" */
	const char *node; /* where it takes effect; NULL: anywhere in the cluster */
	const char *command; /* to paste into a shell on holter's host; NULL: there is none */
	/* ACT: holter's arguments, as in "do", "cleanup", "web". INSPECT: the program and its arguments, to run on `node`. */
	struct names words;
	enum remedy_task task; /* MANUAL */
	const char *subject; /* of the task, or NULL */
	enum remedy_risk risk;
	const char *confirm; /* ACT: the name that confirms it, as in --yes=NAME; NULL for a job */
	enum remedy_goal goal;
	const char *goal_subject;
	bool overrules; /* ACT: it reverts what an operator has set, perhaps on purpose */
	const struct cluster_proxy *server; /* of service-restart; NULL: unknown */
	bool is_stateless; /* of unit-start and unit-resume: the unit is known to hold no data */
	enum remedy_allow allow; /* ACT */
};

/* A step that runs holter with these arguments, and is to end the problem. */
struct remedy_step remedy_act(struct arena *arena, enum remedy_risk risk, const char *text,
			      const char *const *words, size_t count);
#define REMEDY_DO(arena, risk, text, ...) \
	remedy_act((arena), (risk), (text), (const char *const[]){ "do", __VA_ARGS__ }, \
		   1 + ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

/* A step that runs a read-only program on a node; NULL: on any node of the cluster. */
struct remedy_step remedy_inspect(struct arena *arena, const char *node, const char *text,
				  const char *const *words, size_t count);
#define REMEDY_LOOK(arena, node, text, ...) \
	remedy_inspect((arena), (node), (text), (const char *const[]){ __VA_ARGS__ }, \
		       ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

struct remedy_step remedy_manual(enum remedy_task task, const char *subject, const char *node,
				 const char *text);
struct remedy_step remedy_wait(enum remedy_goal goal, const char *subject, const char *text);

/* Appends a step, except an ACT or INSPECT without a command: one of its words was unknown, or unfit for a terminal. */
void remedy_add(struct remedy *remedy, struct arena *arena, struct remedy_step step);

/* Whether two steps do the same, however their commands are spelled. */
bool remedy_is_same(const struct remedy_step *a, const struct remedy_step *b);

/* The words in JSON; those of MANUAL_NONE and GOAL_NONE are NULL. */
const char *remedy_kind_word(enum remedy_kind kind);
const char *remedy_task_word(enum remedy_task task);
const char *remedy_risk_word(enum remedy_risk risk);
const char *remedy_goal_word(enum remedy_goal goal);
