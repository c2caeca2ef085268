/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The verb of an action's summary, so that screens can put it in another tense. */

#pragma once

/* X(enumerator, imperative, progressive, past). The imperative is also stored in action notes. */
#define ACTION_VERBS(X) \
	X(ACTION_OTHER, "", "", "") /* the summary has its own verb */ \
	X(ACTION_BAN, "ban", "banning", "banned") \
	X(ACTION_CLEAN_UP, "clean up", "cleaning up", "cleaned up") \
	X(ACTION_CLEAR, "clear", "clearing", "cleared") \
	X(ACTION_CONFIRM, "confirm", "confirming", "confirmed") \
	X(ACTION_DELETE, "delete", "deleting", "deleted") \
	X(ACTION_DISABLE, "disable", "disabling", "disabled") \
	X(ACTION_DRAIN, "drain", "draining", "drained") \
	X(ACTION_ENABLE, "enable", "enabling", "enabled") \
	X(ACTION_EVACUATE, "evacuate", "evacuating", "evacuated") \
	X(ACTION_FENCE, "fence", "fencing", "fenced") \
	X(ACTION_FINISH, "finish", "finishing", "finished") \
	X(ACTION_GRANT, "grant", "granting", "granted") \
	X(ACTION_MOVE, "move", "moving", "moved") \
	X(ACTION_PUT, "put", "putting", "put") \
	X(ACTION_REFRESH, "refresh", "refreshing", "refreshed") \
	X(ACTION_RELOAD, "reload", "reloading", "reloaded") \
	X(ACTION_RESET, "reset", "resetting", "reset") \
	X(ACTION_RESTART, "restart", "restarting", "restarted") \
	X(ACTION_RESTORE, "restore", "restoring", "restored") \
	X(ACTION_RESUME, "resume", "resuming", "resumed") \
	X(ACTION_REVOKE, "revoke", "revoking", "revoked") \
	X(ACTION_SET, "set", "setting", "set") \
	X(ACTION_START, "start", "starting", "started") \
	X(ACTION_STOP, "stop", "stopping", "stopped") \
	X(ACTION_TAKE, "take", "taking", "took") \
	X(ACTION_UNDO, "undo", "undoing", "undid")

#define X(id, ...) id,
enum action_verb { ACTION_VERBS(X) ACTION_VERB_COUNT };
#undef X

struct action_verb_forms {
	const char *imperative;
	const char *progressive;
	const char *past;
};

static inline struct action_verb_forms action_verb_forms(enum action_verb verb)
{
#define X(id, ...) { __VA_ARGS__ },
	static const struct action_verb_forms forms[] = { ACTION_VERBS(X) };
#undef X
	return forms[verb];
}
