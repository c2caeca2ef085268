/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The operator commands: one table for `holter do`, the action menu, keys and palette. Planning one is pure:
 * a cluster and words in, an plan out; nothing is asked and nothing is done. Adding one is a row and a
 * function in its family's file. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/plan.h"
#include "base/error.h"
#include "model/cluster.h"

#define COMMAND_ARGUMENTS_MAX 3

/* What a word of a command names. */
enum argument_kind {
	ARGUMENT_NONE = 0,
	ARGUMENT_NODE,
	ARGUMENT_RESOURCE,
	ARGUMENT_SERVER, /* "BACKEND/SERVER" in every HAProxy, "INSTANCE BACKEND/SERVER" in one, "SERVER"
			   * everywhere; a star as SERVER is each one of the backend */
	ARGUMENT_FRONTEND, /* "FRONTEND", "INSTANCE FRONTEND" */
	ARGUMENT_TICKET,
	ARGUMENT_CHOICE, /* one of `choices` */
	ARGUMENT_WEIGHT,
	ARGUMENT_PARAMETER, /* of the resource before it */
	ARGUMENT_META, /* the name of a meta attribute */
	ARGUMENT_PROPERTY,
	ARGUMENT_ATTRIBUTE, /* of the node before it */
	ARGUMENT_OPERATION, /* of the resource before it: an id, or "NAME[:ROLE][:INTERVAL]" */
	ARGUMENT_OPERATION_ATTRIBUTE,
	ARGUMENT_ASSIGNMENT, /* "NAME=VALUE" for an operation */
	ARGUMENT_CONSTRAINT,
	ARGUMENT_UNIT, /* of the node before it */
	ARGUMENT_VALUE, /* any text */
	ARGUMENT_KIND_COUNT
};

struct argument {
	enum argument_kind kind;
	const char *choices; /* CHOICE: "on|off" */
	bool optional;
};

/* Options beside the words. */
enum {
	COMMAND_LIFETIME = 1 << 0, /* --lifetime=DURATION: a constraint ends by itself */
	COMMAND_OFF = 1 << 1, /* --off: fencing leaves the node off */
	COMMAND_KEEP = 1 << 2, /* --keep: the constraint of a move stays */
	COMMAND_FORCE = 1 << 3, /* --force: a setting's name and value are not checked */
};

struct agent_action {
	const char *name;
	int64_t timeout_ms; /* the shortest that is advised for it; -1: none */
};

/* The parameters and actions that a resource agent's metadata lists. */
struct agent_parameters {
	const char *agent; /* "ocf:heartbeat:IPaddr2" */
	const char *const *names; /* ends with NULL; NULL: the metadata is unavailable */
	const struct agent_action *actions;
	size_t action_count;
	const char *error; /* why it is unavailable */
	const struct agent_parameters *next;
};

struct command_input {
	const struct cluster *cluster;
	const struct command *command;
	const char
		*values[COMMAND_ARGUMENTS_MAX]; /* in the order of its arguments; NULL: not given */
	/* The entities that were marked, where there are several: each takes the place of the
	 * target in `values`, and one plan does all. */
	const char *const *targets;
	size_t target_count;
	/* The steps that take the last evacuation of this node back, where it is on record, else NULL: a server that is in
	 * none of them was drained by somebody else. */
	const struct step *evacuated;
	size_t evacuated_count;
	/* The steps that take earlier stops back, oldest first: which role a resource had before. */
	const struct step *stopped;
	size_t stopped_count;
	const char *lifetime; /* verbatim, or NULL */
	bool off;
	bool keep;
	bool force;
	bool lacks_admin_level; /* a socket that the plan would use has said so */
	const struct agent_parameters *agents; /* those queried so far; see plan.unread_agent */
	/* Where it goes on with what was interrupted: what takes back what was done of that. */
	const struct step *earlier;
	size_t earlier_count;
	int64_t now_ms; /* wall clock */
	const char *fixes; /* see struct plan */
	int64_t evacuated_ms; /* wall clock: when the evacuation of `evacuated` began */
};

struct command {
	const char *name;
	/* What operators, pcs and crmsh call it, the closest first: "failover|take out". A phrase can
	 * imply the word of a CHOICE: "unmaintenance=off". They only find the command, and never run it. */
	const char *synonyms;
	/* Its key in the action menu, or one for each word of its CHOICE: always the same, and that of no other command on
	 * such an entity. */
	const char *letters;
	/* What it does there to one entity, a phrase for each letter, split by "|"; NULL: as `help`
	 * says. */
	const char *letter_labels;
	const char *help; /* one phrase */
	struct argument arguments[COMMAND_ARGUMENTS_MAX];
	unsigned options; /* COMMAND_… */
	enum risk
		risk; /* the highest that it can have; a plan has that of its changes (actions/commands/assess.h) */
	bool keeps_risk; /* also the rest of an interrupted run has `risk`, whatever its steps change */
	bool fixes; /* it can be planned only where something is not as it should be, and ends that: such come first */
	bool unread; /* it can be planned where Pacemaker cannot be read: its `applies` looks itself */
	bool needs_service; /* what serves its server is asked before it is planned */
	bool needs_host; /* its node must have reported its load balancer's state (model/network/network.h) */
	bool killable; /* a tool of it that is past its deadline may be killed without harm */
	const char *
		not_undoable; /* why it cannot be taken back; NULL: it can, or its steps say why not */
	const char *sentence; /* RISK_DATA: what is typed beside the name */

	/* Whether it can be done to the target now. False with `err` where it cannot, or need not: no such node, already in
	 * standby. It looks at what is known, and makes nothing. Pacemaker was read, but for a server's or frontend's command. */
	bool (*applies)(const struct command_input *input, struct error *err);

	/* Fills the plan, which has its arena, command and times, once `applies` has said yes. False with `err` where an
	 * option or a number is no good. */
	bool (*plan)(const struct command_input *input, struct plan *plan, struct error *err);
};

struct command_family {
	const struct command *commands;
	size_t count;
};

/* Every command, in the order of the table. */
size_t command_count(void);
const struct command *command_at(size_t index);

/* The name of the first command that has this word as a synonym, or NULL. */
const char *command_called_elsewhere(const char *word);

/* The command of this name, or NULL with `err`, which names the nearest. */
const struct command *command_find(const char *name, struct error *err);

/* Whether only the value is missing behind `count` arguments, which a person types. */
bool command_lacks_value(const struct command *command, size_t count);

/* Puts words into input->values: one for each argument; optional ones may be missing at the end. */
bool command_read(const struct command *command, const char *const *words, size_t count,
		  struct command_input *input, struct error *err);

/* A copy in an arena of all but the cluster, `earlier` and `agents`. */
struct command_input command_input_copy(const struct command_input *input, struct arena *arena);

/* What is left of it when the first `steps` of its plan are done: of several targets those that are not. Borrows its
 * strings. */
struct command_input command_input_left(const struct command_input *input, const struct plan *plan,
					size_t steps, struct arena *arena);

/* What was typed, or could have been: "move galera --lifetime=1h". */
const char *command_text(const struct command_input *input, struct arena *arena);

/* "RESOURCE [NODE]", "on|off NODE": the arguments in words. Returns `out`. */
char *command_usage(const struct command *command, char *out, size_t size);

/* The same; with `several`, the target may be repeated: "RESOURCE... [NODE]". */
char *command_usage_of_several(const struct command *command, bool several, char *out, size_t size);

/* The argument that says what the command acts on: its first that is no CHOICE. -1: the cluster. */
int command_target(const struct command *command);

/* Warns first of all, where this side has no quorum, that it may be the one that is cut off. `cluster` may be NULL. */
void command_warn_cut_off(const struct cluster *cluster, struct plan *plan);

/* Whether it can be planned now, which costs much less than a plan. False with `err`. */
bool command_applies(const struct command_input *input, struct error *err);

/* Plans it. The caller frees the plan, which borrows the input's `earlier`. NULL with `err` where it cannot be done. */
struct plan *command_plan(const struct command_input *input, struct error *err);
