/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Determines the on-fail policy that applies to a failed operation. */

#include "parsers/cib_status/on_fail.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/sets.h"
#include "parsers/cib_status/tree.h"

/* on-fail is missing, unknown, or not valid for the operation: the default applies. */
#define POLICY_UNSET ((enum on_fail) - 1)

/* The first configured operation of a resource, or NULL. */
static const struct element *on_fail_first_op(const struct st_resource *resource)
{
	return element_child(element_follow(element_child(resource->xml, SW_OPERATIONS)), SW_OP);
}

/* Whether a key is "ID_TASK_INTERVAL" for one of the names of a resource. */
static bool on_fail_has_key(const struct st_resource *resource, const char *key, const char *tail)
{
	const char *const ids[] = { resource->id, resource->past_id };
	for (size_t i = 0; i < ARRAY_SIZE(ids); i++) {
		size_t len = ids[i] == NULL ? 0 : strlen(ids[i]);
		if (len > 0 && strncasecmp(key, ids[i], len) == 0 && value_same(key + len, tail))
			return true;
	}
	return false;
}

/* The configured operation for the key of a result, or NULL. "migrate" stands for both halves of a migration. */
static const struct element *on_fail_find_op(const struct st_resource *resource, const char *key)
{
	const struct element *migrate = NULL;
	for (const struct element *op = on_fail_first_op(resource); op != NULL;
	     op = element_next(op)) {
		char tail[300];
		const char *name = element_get(op, SW_NAME);
		long long interval_ms = value_ms(element_get(op, SW_INTERVAL), 0);
		snprintf(tail, sizeof(tail), "_%s_%lld", text_or(name, ""), interval_ms);
		if (on_fail_has_key(resource, key, tail))
			return op;
		if (migrate == NULL && strcmp(tail, "_migrate_0") == 0)
			migrate = op;
	}
	return strstr(key, "migrate_") != NULL ? migrate : NULL;
}

static bool on_fail_is_promoted_monitor(const struct element *op)
{
	return same_text(element_get(op, SW_NAME), "monitor") &&
	       value_role(element_get(op, SW_ROLE)) == PCMK_ROLE_PROMOTED &&
	       value_ms(element_get(op, SW_INTERVAL), 0) > 0;
}

/* For a failed demotion, on-fail of the promoted role's monitor is used. */
static const char *on_fail_of_promoted_monitor(const struct st_resource *resource)
{
	for (const struct element *op = on_fail_first_op(resource); op != NULL;
	     op = element_next(op)) {
		const char *value = element_get(op, SW_ON_FAIL);
		if (value != NULL && !value_same(value, "demote") &&
		    on_fail_is_promoted_monitor(op) &&
		    value_tri(element_get(op, SW_ENABLED)) != TRI_FALSE)
			return value;
	}
	return NULL;
}

/* Returns the value of on-fail that applies to a task, or NULL for the default. A failed stop cannot be answered by another stop,
 * and "demote" is valid only for a promotion and the monitor of the promoted role. */
static const char *on_fail_valid_value(const struct st_resource *resource, const struct element *op,
				       const char *task, const char *value)
{
	if (strcmp(task, "stop") == 0)
		return value_same(value, "standby") || value_same(value, "demote") ||
				       value_same(value, "stop")
			       ? NULL
			       : value;
	if (strcmp(task, "demote") == 0 && value == NULL)
		return on_fail_of_promoted_monitor(resource);
	if (value_same(value, "demote") && !same_text(element_get(op, SW_NAME), "promote") &&
	    !on_fail_is_promoted_monitor(op))
		return NULL;
	return value;
}

/* Without fencing, "fence" means "stop". "restart-container" needs a container. */
static enum on_fail on_fail_parse(const struct st_cluster *cluster,
				  const struct st_resource *resource, const char *value)
{
	static const struct {
		const char *word;
		enum on_fail policy;
	} words[] = {
		{ "ignore", ON_FAIL_IGNORE },   { "nothing", ON_FAIL_IGNORE },
		{ "demote", ON_FAIL_DEMOTE },   { "restart", ON_FAIL_RECOVER },
		{ "migrate", ON_FAIL_MIGRATE }, { "block", ON_FAIL_BLOCK },
		{ "stop", ON_FAIL_STOP },       { "standby", ON_FAIL_STANDBY },
		{ "fence", ON_FAIL_FENCE },
	};
	if (value_same(value, "restart-container") && resource->container != NULL)
		return ON_FAIL_RESTART_CONTAINER;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (value_same(value, words[i].word))
			return words[i].policy == ON_FAIL_FENCE && !cluster->options.fencing
				       ? ON_FAIL_STOP
				       : words[i].policy;
	}
	return POLICY_UNSET;
}

/* Whether a resource connects to a remote node that is no guest. */
static bool on_fail_connects_to_remote(const struct st_cluster *cluster,
				       const struct st_resource *resource)
{
	const struct st_node *node =
		resource->is_connection ? nodes_find(cluster, resource->id) : NULL;
	return node != NULL && node->type == PCMK_NODE_REMOTE && !nodes_is_guest(node);
}

/* Pacemaker's defaults: restart the container, reset the remote node, fence after a failed stop (block without fencing), else
 * recover. The unmanaged connection of a remote node is stopped, whatever its on-fail is. */
static struct failure_reaction on_fail_apply_defaults(const struct st_cluster *cluster,
						      const struct st_resource *resource,
						      const struct status_operation *operation,
						      struct failure_reaction reaction)
{
	bool is_unset = reaction.policy == POLICY_UNSET;
	bool is_probe = operation->is_monitor && operation->interval_ms <= 0;
	if (is_unset && resource->container != NULL) {
		reaction.policy = ON_FAIL_RESTART_CONTAINER;
	} else if ((is_unset || !resource->is_managed) && !is_probe &&
		   strcmp(operation->task, "start") != 0 &&
		   on_fail_connects_to_remote(cluster, resource)) {
		reaction.policy = resource->is_managed ? ON_FAIL_RESET_REMOTE : ON_FAIL_STOP;
		if (!resource->is_managed || resource->reconnects)
			reaction.role = PCMK_ROLE_STOPPED;
	} else if (is_unset && strcmp(operation->task, "stop") == 0) {
		reaction.policy = cluster->options.fencing ? ON_FAIL_FENCE : ON_FAIL_BLOCK;
	} else if (is_unset) {
		reaction.policy = ON_FAIL_RECOVER;
	}
	return reaction;
}

struct failure_reaction on_fail_reaction(struct st_cluster *cluster, struct st_resource *resource,
					 const struct status_operation *operation)
{
	const char *key = text_or(operation->key, operation->id);
	const char *number = key == NULL ? NULL : strrchr(key, '_');
	const struct element *op = key == NULL ? NULL : on_fail_find_op(resource, key);
	struct pairs meta = { 0 };
	struct st_question question = {
		.agent = resource->xml,
		.task = operation->task,
		.interval_ms = number == NULL ? 0 : value_int(number + 1, 0),
	};
	sets_read(cluster, element_child(cluster->document->configuration, SW_OP_DEFAULTS),
		  SW_META_ATTRIBUTES, &question, SETS_FIRST_WINS, &meta);
	sets_read(cluster, op, SW_META_ATTRIBUTES, &question, SETS_LAST_WINS, &meta);
	resource->is_doubtful |= question.is_doubtful;

	const char *value = text_or(element_get(op, SW_ON_FAIL), list_get(&meta, "on-fail"));
	const char *role_after = element_get(op, SW_ROLE_AFTER_FAILURE);
	if (role_after == NULL && op != NULL)
		role_after = list_get(&meta, "role_after_failure");
	value = on_fail_valid_value(resource, op, operation->task, value);

	struct failure_reaction reaction = { .policy = on_fail_parse(cluster, resource, value) };
	if (reaction.policy == ON_FAIL_STOP)
		reaction.role = PCMK_ROLE_STOPPED;
	reaction = on_fail_apply_defaults(cluster, resource, operation, reaction);
	if (reaction.role == PCMK_ROLE_UNKNOWN)
		reaction.role = value_role(role_after);
	if (reaction.role == PCMK_ROLE_UNKNOWN)
		reaction.role = strcmp(operation->task, "promote") == 0 ? PCMK_ROLE_UNPROMOTED
									: PCMK_ROLE_STARTED;
	return reaction;
}

/* Whether `operation` is a failed result of the configured operation `op`. `base` is the id of the resource without its instance. */
static bool on_fail_is_failure_of(const struct element *op, const char *base,
				  const struct status_operation *operation)
{
	char id[600];
	const char *name = element_get(op, SW_NAME);
	long long interval_ms = value_ms(element_get(op, SW_INTERVAL), 0);
	if (interval_ms != operation->interval_ms || !value_same(name, operation->task) ||
	    operation->id == NULL)
		return false;
	snprintf(id, sizeof(id), "%s_last_failure_0", base);
	if (strcmp(operation->id, id) == 0)
		return true;
	snprintf(id, sizeof(id), "%s_%s_%lld", base, name, interval_ms);
	return strcmp(operation->id, id) == 0 && operation->rc != operation->transition.expected;
}

bool on_fail_has_blocked(struct st_cluster *cluster, struct st_node *node,
			 struct st_resource *resource, const struct status_operation *operation)
{
	const char *base = tree_base_id(resource->id, cluster->arena);
	const struct status_entry *entry = operation == NULL ? nodes_history(node, base) : NULL;
	for (const struct element *op = on_fail_first_op(resource); op != NULL;
	     op = element_next(op)) {
		if (!same_text(element_get(op, SW_ON_FAIL), "block"))
			continue;
		if (operation != NULL && on_fail_is_failure_of(op, base, operation))
			return true;
		for (size_t i = 0; entry != NULL && i < entry->count; i++) {
			if (on_fail_is_failure_of(op, base, &entry->operations[i]))
				return true;
		}
	}
	return false;
}
