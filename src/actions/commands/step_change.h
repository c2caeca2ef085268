/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a step changes, as data. A step's command line and text are output only: code that needs to know what a step does reads this. */

#pragma once

#include <stdbool.h>

#include "actions/commands/condition.h"
#include "base/arena.h"
#include "model/cib.h"

enum step_change_kind {
	CHANGE_OTHER =
		0, /* none of the following: the command states the risk and the expected outcome */
	CHANGE_PROPERTY, /* cluster property `name` becomes `value` */
	CHANGE_NODE_ATTRIBUTE, /* attribute `name` of node `entity` becomes `value` */
	CHANGE_META, /* meta attribute `name` of resource `entity` becomes `value` */
	CHANGE_PARAMETER, /* instance attribute `name` of resource `entity` becomes `value` */
	CHANGE_OPERATION, /* the operation with id `name` of resource `entity` gets exactly `attributes`, and is
			   * created if `on`; without attributes it is deleted */
	CHANGE_PREFER, /* constraint `name` pins resource `entity` to node `value` */
	CHANGE_BAN, /* constraint `name` bans resource `entity` from node `value` */
	CHANGE_CONSTRAIN, /* any other constraint `name` is restored */
	CHANGE_UNCONSTRAIN, /* constraint `name` is deleted */
	CHANGE_TICKET, /* ticket `entity` is granted (`on`) or revoked */
	CHANGE_TICKET_STANDBY, /* ticket `entity` enters (`on`) or leaves standby */
	CHANGE_PACEMAKER, /* Pacemaker starts (`on`) or stops on node `entity` */
	CHANGE_SERVER_STATE, /* server `name` of backend `entity` gets `state`: UP (ready), DRAIN or MAINT */
	CHANGE_SERVER_HEALTH, /* the same for its health: UP, NOLB (stopping) or DOWN */
	CHANGE_SERVER_WEIGHT, /* it gets `weight`; -1: HAProxy computes it from a percentage */
	CHANGE_FRONTEND, /* frontend `entity` is enabled (`on`) or disabled */
	CHANGE_SERVICE, /* unit or container `name` on node `entity` is restarted */
};

struct step_change {
	enum step_change_kind kind;
	const char *entity;
	const char *name;
	const char *value; /* NULL: the setting is deleted; of a server: its address, or NULL */
	bool on;
	bool promoted; /* PREFER, BAN: applies to the Promoted role only */
	bool expires; /* PREFER, BAN: has a lifetime, which may be over */
	const char *lifetime; /* … which begins now, in ISO 8601; or NULL */
	bool as_xml; /* PREFER, BAN: written as XML, whose score and rules may not be those of a move or ban */
	bool transient; /* NODE_ATTRIBUTE: it is in the status, until the node leaves */
	enum hap_state state;
	int64_t weight;
	struct cib_pairs attributes; /* OPERATION: name, interval, timeout … */
	bool nested; /* OPERATION: it also has sets of attributes, such as OCF_CHECK_LEVEL, which stay */
	int64_t pool; /* of a server: identifies its backend by all addresses in it; 0: unknown */
};

/* What a step with CHANGE_OTHER asks Pacemaker to do. */
enum step_call_kind {
	STEP_CALL_NONE = 0,
	STEP_CALL_CLEANUP,
	STEP_CALL_REFRESH,
	STEP_CALL_CLEAR, /* remove the move and ban constraints */
	STEP_CALL_REBOOT,
	STEP_CALL_POWER_OFF,
	STEP_CALL_CONFIRM, /* take the node as fenced */
	STEP_CALL_FENCING_CLEANUP,
};

struct step_call {
	enum step_call_kind kind;
	const char *resource; /* NULL: all, or none */
	const char *node; /* NULL: all */
};

/* A copy whose strings live in `arena`. */
struct step_change step_change_copy(const struct step_change *change, struct arena *arena);

/* Whether it is of this kind, entity and name. NULL matches any entity or name. */
bool step_change_is(const struct step_change *change, enum step_change_kind kind,
		    const char *entity, const char *name);

/* Whether it is PREFER or BAN. */
bool step_change_constrains(const struct step_change *change);

/* Whether both change the same setting, so that the later one overrides the earlier one. */
bool step_change_overlaps(const struct step_change *a, const struct step_change *b);

/* The state of HAProxy `instance` after the change; strings are borrowed. False if the change is not HAProxy's, or its result is unknown. */
bool step_change_haproxy_result(const struct step_change *change, const char *instance,
				struct condition *out);

/* Converts between the states and the runtime API's words for a SERVER_STATE ("drain") or a SERVER_HEALTH ("stopping"). An invalid word is
 * HAP_STATE_UNKNOWN. */
const char *step_change_state_word(enum step_change_kind kind, enum hap_state state);
enum hap_state step_change_state_of(enum step_change_kind kind, const char *word);

/* The runtime API command for a change of HAProxy's. A weight must be known. */
const char *step_change_line(const struct step_change *change, struct arena *arena);
