/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the command line of an action into a verb and its object. */

#include "model/action_phrase.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/vec.h"

#define ARGUMENTS_MAX 3

/* A row fits if the command has just the arguments that its object uses, and "@" stands for a known
 * node. A note has no value that could be a secret. */
static const struct {
	const char *command;
	enum action_verb verb;
	const char *object;
} phrases[] = {
	{ "ban", ACTION_BAN, "$1 from its node" },
	{ "ban", ACTION_BAN, "$1 from @2" },
	{ "cleanup", ACTION_CLEAN_UP, "all resources" },
	{ "cleanup", ACTION_CLEAN_UP, "$1" },
	{ "cleanup", ACTION_CLEAN_UP, "$1 on @2" },
	{ "clear", ACTION_CLEAR, "the move and ban constraints of $1" },
	{ "clear", ACTION_CLEAR, "the move and ban constraints of $1 on @2" },
	{ "confirm-fenced", ACTION_CONFIRM, "that $1 is off" },
	{ "delete-attribute", ACTION_DELETE, "$2 of $1" },
	{ "delete-constraint", ACTION_DELETE, "constraint $1" },
	{ "delete-meta", ACTION_DELETE, "$2 of $1" },
	{ "delete-operation", ACTION_DELETE, "the $2 operation of $1" },
	{ "delete-operation", ACTION_DELETE, "$2 $3 of $1" },
	{ "delete-parameter", ACTION_DELETE, "$2 of $1" },
	{ "delete-property", ACTION_DELETE, "the property $1" },
	{ "evacuate", ACTION_EVACUATE, "$1" },
	{ "fail-count reset", ACTION_RESET, "the fail count of $1" },
	{ "fail-count reset", ACTION_RESET, "the fail count of $1 on @2" },
	{ "fence", ACTION_FENCE, "$1" },
	{ "fencing off", ACTION_DISABLE, "fencing" },
	{ "fencing on", ACTION_ENABLE, "fencing" },
	{ "fencing-cleanup", ACTION_CLEAN_UP, "the fencing history" },
	{ "fencing-cleanup", ACTION_CLEAN_UP, "the fencing history of $1" },
	{ "frontend-disable", ACTION_DISABLE, "$1" },
	{ "frontend-enable", ACTION_ENABLE, "$1" },
	{ "haproxy-reload", ACTION_RELOAD, "HAProxy on $1" },
	{ "haproxy-restart", ACTION_RESTART, "HAProxy on $1" },
	{ "keepalived-restart", ACTION_RESTART, "keepalived on $1" },
	{ "maintenance-mode off", ACTION_TAKE, "the cluster out of maintenance mode" },
	{ "maintenance-mode on", ACTION_PUT, "the cluster in maintenance mode" },
	{ "manage", ACTION_SET, "$1 to managed" },
	{ "move", ACTION_MOVE, "$1 away from its node" },
	{ "move", ACTION_MOVE, "$1 to @2" },
	{ "node-cleanup", ACTION_CLEAN_UP, "all failures on $1" },
	{ "node-maintenance off", ACTION_TAKE, "$1 out of maintenance" },
	{ "node-maintenance on", ACTION_PUT, "$1 in maintenance" },
	{ "pacemaker-start", ACTION_START, "Pacemaker on $1" },
	{ "pacemaker-stop", ACTION_STOP, "Pacemaker on $1" },
	{ "refresh", ACTION_REFRESH, "all resources" },
	{ "refresh", ACTION_REFRESH, "$1" },
	{ "refresh", ACTION_REFRESH, "$1 on @2" },
	{ "resource-maintenance off", ACTION_TAKE, "$1 out of maintenance" },
	{ "resource-maintenance on", ACTION_PUT, "$1 in maintenance" },
	{ "restart", ACTION_RESTART, "$1" },
	{ "restore", ACTION_RESTORE, "$1" },
	{ "server-drain", ACTION_DRAIN, "$1" },
	{ "server-health", ACTION_SET, "the health of $1 to $2" },
	{ "server-maint", ACTION_PUT, "$1 in maintenance" },
	{ "server-ready", ACTION_PUT, "$1 back in service" },
	{ "server-sessions-shutdown", ACTION_CLEAR, "the sessions of $1" },
	{ "server-weight", ACTION_SET, "the weight of $1 to $2" },
	{ "service-restart", ACTION_RESTART, "the service behind $1" },
	{ "set-attribute", ACTION_SET, "$2 of $1" },
	{ "set-attribute", ACTION_SET, "$2 of $1 to $3" },
	{ "set-meta", ACTION_SET, "$2 of $1" },
	{ "set-meta", ACTION_SET, "$2 of $1 to $3" },
	{ "set-operation", ACTION_SET, "$3 for the $2 operation of $1" },
	{ "set-parameter", ACTION_SET, "$2 of $1" },
	{ "set-parameter", ACTION_SET, "$2 of $1 to $3" },
	{ "set-property cluster", ACTION_SET, "the property $1" },
	{ "set-property", ACTION_SET, "the property $1 to $2" },
	{ "standby", ACTION_PUT, "$1 in standby" },
	{ "start", ACTION_START, "$1" },
	{ "stop", ACTION_STOP, "$1" },
	{ "ticket grant", ACTION_GRANT, "ticket $1" },
	{ "ticket revoke", ACTION_REVOKE, "ticket $1" },
	{ "ticket standby", ACTION_PUT, "ticket $1 in standby" },
	{ "unit-resume", ACTION_RESUME, "a service on $1" },
	{ "unit-resume", ACTION_RESUME, "$2 on $1" },
	{ "unit-start", ACTION_START, "a service on $1" },
	{ "unit-start", ACTION_START, "$2 on $1" },
	{ "unmanage", ACTION_SET, "$1 to unmanaged" },
	{ "unstandby", ACTION_TAKE, "$1 out of standby" },
};

/* `rest` has a blank before each argument. NULL if they do not fit. */
static const char *action_phrase_fill(const char *pattern, char *rest, const struct vec *nodes,
				      struct arena *arena)
{
	const char *arguments[ARGUMENTS_MAX + 1] = { strsep(&rest, " ") };
	size_t left = 0;
	while (rest != NULL && left < ARGUMENTS_MAX && !text_has_prefix(rest, "--"))
		arguments[++left] = strsep(&rest, " ");
	struct bytes object = { 0 };
	const char *node = strchr(pattern, '@');
	if (node != NULL &&
	    !text_is_among(nodes->items, nodes->count, text_or(arguments[node[1] - '0'], "")))
		return NULL;
	for (const char *at = pattern; *at != '\0'; at++) {
		if (*at != '$' && at != node) {
			bytes_append(&object, at, 1);
			continue;
		}
		bytes_append_string(&object, text_or(arguments[*++at - '0'], ""));
		left--;
	}
	const char *text = arena_take(arena, &object);
	const bool is_whole = rest == NULL || text_has_prefix(rest, "--");
	return arguments[0][0] == '\0' && left == 0 && is_whole ? text : NULL;
}

enum action_verb action_phrase_find(const char *command, const struct vec *nodes,
				    struct arena *arena, const char **object)
{
	for (size_t i = 0; i < ARRAY_SIZE(phrases); i++) {
		if (!text_has_prefix(command, phrases[i].command))
			continue;
		char *rest = arena_strdup(arena, command + strlen(phrases[i].command));
		*object = action_phrase_fill(phrases[i].object, rest, nodes, arena);
		if (*object != NULL)
			return phrases[i].verb;
	}
	return ACTION_OTHER;
}
