/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps that lead from a problem to a healthy service, as data. They are taken in order, each only while the problem lasts, so a
 * later one is also the fallback for an earlier one. A step's text and command line are output only. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"
#include "model/statement.h"

struct arena;
struct cluster;
struct cluster_proxy;
struct log_search;
struct snapshot;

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
	X(GOAL_TRANSITION_OVER, "transition-over") /* or stuck: the problem no longer waits */ \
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

/* What a step has holter do. model/remedy_action.c has the text and base risk of each. */
enum remedy_action {
	DO_NOTHING = 0,
	DO_CLEANUP,
	DO_NODE_CLEANUP,
	DO_REFRESH,
	DO_CLEAR,
	DO_START,
	DO_RESTART,
	DO_MOVE,
	DO_SET_PARAMETER,
	DO_DELETE_PARAMETER,
	DO_SET_META,
	DO_DELETE_META,
	DO_SET_OPERATION,
	DO_DELETE_OPERATION,
	DO_SET_ATTRIBUTE,
	DO_DELETE_ATTRIBUTE,
	DO_SET_PROPERTY,
	DO_DELETE_PROPERTY,
	DO_DELETE_CONSTRAINT,
	DO_UNSTANDBY,
	DO_MANAGE,
	DO_NODE_MAINTENANCE,
	DO_MAINTENANCE_MODE,
	DO_FENCING,
	DO_FENCING_CLEANUP,
	DO_FENCE,
	DO_CONFIRM_FENCED,
	DO_TICKET,
	DO_PACEMAKER_START,
	DO_SERVER_READY,
	DO_SERVER_WEIGHT,
	DO_SERVER_DRAIN,
	DO_SERVER_MAINT,
	DO_FRONTEND_ENABLE,
	DO_SERVICE_RESTART,
	DO_UNIT_START,
	DO_UNIT_RESUME,
	DO_HAPROXY_RESTART,
	DO_HAPROXY_RELOAD,
	DO_KEEPALIVED_RESTART,
	DO_OTHER, /* any other operator command; its name is the first operand */
	DO_JOB_RECOVER,
	DO_JOB_RESUME,
	DO_JOB_SHOW,
	DO_REVIEW,
	DO_DOCTOR,
	REMEDY_ACTION_COUNT
};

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
	enum remedy_action action;
	const char
		*target; /* of the action: a resource, node or BACKEND/SERVER; NULL: the cluster */
	const char *node; /* where it takes effect; NULL: anywhere in the cluster */
	/* With an action, holter's arguments: "do", "cleanup", "web". Otherwise a program and its
	 * arguments, to run on `node`, or none. NULL follows the last one. */
	struct names words;
	struct names tool; /* ACT: the same change with Pacemaker's tools; or none */
	enum remedy_task task; /* MANUAL */
	const char *subject; /* of the task, or NULL */
	enum remedy_risk risk;
	const char *confirm; /* ACT: the name that confirms it, as in --yes=NAME; NULL for a job */
	enum remedy_goal goal;
	const char *goal_subject;
	const struct log_search *log; /* INSPECT: what `words` print, if that is a log; else NULL */
	bool reads_requests; /* INSPECT: it shows nothing unless HAProxy logs them */
	bool overrules; /* ACT: it reverts what an operator has set, perhaps on purpose */
	const struct cluster_proxy *server; /* whose fault it addresses; NULL: none, or unknown */
	const char *unit; /* that it starts on `node`, or NULL */
	bool is_stateless; /* of unit-start and unit-resume: the unit is known to hold no data */
	bool promotes; /* MANUAL: it makes a standby of `subject` the primary */
	enum remedy_allow allow; /* ACT */
	const struct remedy_step
		*safer; /* an alternative to offer first, with a lead-in; or NULL */
	/* The command with which the operator finishes the lead-in's task (without a lead-in, this
	 * step's own); or NULL. */
	const struct remedy_step *task_command;

	/* The rest is for output only. */
	const char *text; /* an imperative: "restart web on node2" */
	const char *note; /* on the command: "clears the slot"; or NULL */
	const char *lead_in; /* what the operator does or checks first (model/advice.h), or NULL */
	bool is_generic; /* it would fit any problem, so a card does not show it by itself */
	bool is_lead_in_task; /* "fix the file", as opposed to "once the file is fixed" */
	const char *command; /* remedy_line(), once a problem's steps are complete */
};

/* The steps that fix a problem, in order. */
struct remedy {
	struct remedy_step *items;
	size_t count;
	size_t cap;
};

/* What a rule or an application suggests (model/advice.h). A remedy builds its steps around it. */
struct advice {
	const struct remedy_step *first; /* a step with a command, or NULL */
	const struct remedy_step *then; /* what follows it or is the alternative, or NULL */
};

/* The arguments `words` and `count` of the functions below, which copy the words. */
#define REMEDY_WORDS(...) \
	(const char *const[]){ __VA_ARGS__ }, ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ }))

struct names remedy_copy_argv(struct arena *arena, const char *const *words, size_t count);

/* A step that has holter take an action on these operands, with its usual text, risk and goal. */
struct remedy_step remedy_act(struct arena *arena, enum remedy_action action,
			      const char *const *operands, size_t count);
#define REMEDY_DO(arena, action, ...) remedy_act((arena), (action), REMEDY_WORDS(__VA_ARGS__))

/* The same for the arguments of `holter do`, as a message file has them. */
struct remedy_step remedy_act_named(struct arena *arena, const char *const *words, size_t count);

/* Whether holter takes an action with `holter do`. */
bool remedy_is_operator_command(enum remedy_action action);

/* The name that confirms an action, as in --yes=NAME; NULL for a job. */
const char *remedy_confirmation(const struct remedy_step *step, const char *cluster,
				struct arena *arena);

/* A step in which the operator runs a program that changes something, without a preview. */
struct remedy_step remedy_run(struct arena *arena, enum remedy_risk risk, const char *node,
			      const char *text, const char *const *words, size_t count);
#define REMEDY_RUN(arena, risk, node, text, ...) \
	remedy_run((arena), (risk), (node), (text), REMEDY_WORDS(__VA_ARGS__))

/* A step that runs a read-only program on a node; NULL: on any node of the cluster. */
struct remedy_step remedy_inspect(struct arena *arena, const char *node, const char *text,
				  const char *const *words, size_t count);
#define REMEDY_LOOK(arena, node, text, ...) \
	remedy_inspect((arena), (node), (text), REMEDY_WORDS(__VA_ARGS__))

struct remedy_step remedy_manual(enum remedy_task task, const char *subject, const char *node,
				 const char *text);
struct remedy_step remedy_wait(enum remedy_goal goal, const char *subject, const char *text);

/* False if one of its words is unknown (NULL), or unfit for a terminal. */
bool remedy_is_valid(const struct remedy_step *step);

/* The node on which a step's command line runs; NULL: any, or it runs holter. */
const char *remedy_host(const struct remedy_step *step);

/* Whether the shown line has to be typed on some node, since it is neither ssh nor holter. */
bool remedy_needs_node(const struct snapshot *snapshot, const struct remedy_step *step);

/* Has a step's program run in a container on its node. */
void remedy_enter_container(struct remedy_step *step, const char *engine, const char *container,
			    struct arena *arena);

/* Nobody can log in to a bundle's replica. Moves a program from such a node to its host, and into
 * its container if it belongs there. False: the replica is stopped, or cannot be entered. */
bool remedy_enter_replica(const struct cluster *cluster, struct remedy_step *step,
			  struct arena *arena);

/* The command line to paste into a shell ; NULL without a step or a command. */
const char *remedy_line(const struct cluster *cluster, const struct remedy_step *step,
			struct arena *arena);

/* The line for a screen, which prefers `holter do` for its preview. Scripts keep getting the tool. */
const char *remedy_shown_line(const struct cluster *cluster, const struct remedy_step *step,
			      struct arena *arena);

/* The same for an action that an error message suggests: never NULL. */
const char *remedy_line_or_help(struct remedy_step action, struct arena *arena);

/* Appends a step if it is valid. */
void remedy_add(struct remedy *remedy, struct arena *arena, struct remedy_step step);

/* Whether two steps do the same, however their commands are spelled. */
bool remedy_is_same(const struct remedy_step *a, const struct remedy_step *b);

/* The words in JSON; those of MANUAL_NONE and GOAL_NONE are NULL. */
const char *remedy_kind_word(enum remedy_kind kind);
const char *remedy_task_word(enum remedy_task task);
const char *remedy_risk_word(enum remedy_risk risk);
const char *remedy_goal_word(enum remedy_goal goal);
