/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cib_status/fail_counts.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "cib_document/document.h"
#include "cib_document/element.h"
#include "cib_status/nodes.h"
#include "cib_status/sets.h"
#include "cib_status/tree.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* The policy is unknown, or not allowed here: the default is used. */
#define NONE ((enum on_fail) - 1)

/* The first configured operation of a resource, or NULL. */
static const struct element *fail_counts_first_operation(const struct st_resource *resource)
{
	return element_child(element_follow(element_child(resource->xml, SW_OPERATIONS)), SW_OP);
}

/* Whether a key is "ID_TASK_INTERVAL" for one of the names of a resource. */
static bool fail_counts_has_key(const struct st_resource *resource, const char *key,
				const char *tail)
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
static const struct element *fail_counts_configured(const struct st_resource *resource,
						    const char *key)
{
	const struct element *migrate = NULL;
	for (const struct element *op = fail_counts_first_operation(resource); op != NULL;
	     op = element_next(op)) {
		char tail[300];
		const char *name = element_get(op, SW_NAME);
		long long interval_ms = value_ms(element_get(op, SW_INTERVAL), 0);
		snprintf(tail, sizeof(tail), "_%s_%lld", text_or(name, ""), interval_ms);
		if (fail_counts_has_key(resource, key, tail))
			return op;
		if (migrate == NULL && strcmp(tail, "_migrate_0") == 0)
			migrate = op;
	}
	return strstr(key, "migrate_") != NULL ? migrate : NULL;
}

static bool fail_counts_is_promoted_monitor(const struct element *op)
{
	return same_text(element_get(op, SW_NAME), "monitor") &&
	       value_role(element_get(op, SW_ROLE)) == PCMK_ROLE_PROMOTED &&
	       value_ms(element_get(op, SW_INTERVAL), 0) > 0;
}

/* For a failed demotion, on-fail of the promoted role's monitor is used. */
static const char *fail_counts_promoted_on_fail(const struct st_resource *resource)
{
	for (const struct element *op = fail_counts_first_operation(resource); op != NULL;
	     op = element_next(op)) {
		const char *value = element_get(op, SW_ON_FAIL);
		if (value != NULL && !value_same(value, "demote") &&
		    fail_counts_is_promoted_monitor(op) &&
		    value_tri(element_get(op, SW_ENABLED)) != TRI_FALSE)
			return value;
	}
	return NULL;
}

/* The configured on-fail, unless this operation does not allow it. */
static const char *fail_counts_allowed(const struct st_resource *resource, const struct element *op,
				       const char *task, const char *value)
{
	if (strcmp(task, "stop") == 0)
		return value_same(value, "standby") || value_same(value, "demote") ||
				       value_same(value, "stop")
			       ? NULL
			       : value;
	if (strcmp(task, "demote") == 0 && value == NULL)
		return fail_counts_promoted_on_fail(resource);
	if (value_same(value, "demote") && !same_text(element_get(op, SW_NAME), "promote") &&
	    !fail_counts_is_promoted_monitor(op))
		return NULL;
	return value;
}

static enum on_fail fail_counts_policy(const struct st_cluster *cluster,
				       const struct st_resource *resource, const char *value)
{
	static const struct {
		const char *word;
		enum on_fail what;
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
			return words[i].what == ON_FAIL_FENCE && !cluster->options.fencing
				       ? ON_FAIL_STOP
				       : words[i].what;
	}
	return NONE;
}

/* Whether a resource connects to a remote node that is no guest. */
static bool fail_counts_connects_to_remote(const struct st_cluster *cluster,
					   const struct st_resource *resource)
{
	const struct st_node *node =
		resource->is_connection ? nodes_find(cluster, resource->id) : NULL;
	return node != NULL && node->type == PCMK_NODE_REMOTE && !nodes_is_guest(node);
}

static struct on_fail_answer fail_counts_apply_defaults(const struct st_cluster *cluster,
							const struct st_resource *resource,
							const struct status_operation *operation,
							struct on_fail_answer answer)
{
	bool is_none = answer.what == NONE;
	bool is_probe = operation->is_monitor && operation->interval_ms <= 0;
	if (is_none && resource->container != NULL) {
		answer.what = ON_FAIL_RESTART_CONTAINER;
	} else if ((is_none || !resource->is_managed) && !is_probe &&
		   strcmp(operation->task, "start") != 0 &&
		   fail_counts_connects_to_remote(cluster, resource)) {
		answer.what = resource->is_managed ? ON_FAIL_RESET_REMOTE : ON_FAIL_STOP;
		if (!resource->is_managed || resource->reconnects)
			answer.role = PCMK_ROLE_STOPPED;
	} else if (is_none && strcmp(operation->task, "stop") == 0) {
		answer.what = cluster->options.fencing ? ON_FAIL_FENCE : ON_FAIL_BLOCK;
	} else if (is_none) {
		answer.what = ON_FAIL_RECOVER;
	}
	return answer;
}

struct on_fail_answer fail_counts_on_fail(struct st_cluster *cluster, struct st_resource *resource,
					  const struct status_operation *operation)
{
	const char *key = text_or(operation->key, operation->id);
	const char *number = key == NULL ? NULL : strrchr(key, '_');
	const struct element *op = key == NULL ? NULL : fail_counts_configured(resource, key);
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
	const char *after = element_get(op, SW_ROLE_AFTER_FAILURE);
	if (after == NULL && op != NULL)
		after = list_get(&meta, "role_after_failure");
	value = fail_counts_allowed(resource, op, operation->task, value);

	struct on_fail_answer answer = { .what = fail_counts_policy(cluster, resource, value) };
	if (answer.what == ON_FAIL_STOP)
		answer.role = PCMK_ROLE_STOPPED;
	answer = fail_counts_apply_defaults(cluster, resource, operation, answer);
	if (answer.role == PCMK_ROLE_UNKNOWN)
		answer.role = value_role(after);
	if (answer.role == PCMK_ROLE_UNKNOWN)
		answer.role = strcmp(operation->task, "promote") == 0 ? PCMK_ROLE_UNPROMOTED
								      : PCMK_ROLE_STARTED;
	return answer;
}

/* "fail-count-RSC#monitor_10000"; up to Pacemaker 1.1.17 a resource had one for all operations. */
static const char count_prefix[] = "fail-count-";
static const char last_prefix[] = "last-failure-";

/* Returns the failures of a resource or instance; adds them if missing. */
static struct st_fail *fail_counts_find(struct st_cluster *cluster, struct st_node *node,
					const char *id)
{
	struct arena *arena = cluster->arena;
	const char *base = tree_base_id(id, arena);
	size_t place = map_add_or_get(&node->fails, base, node->fail_list.count);
	struct st_fail *last = NULL;
	if (place < node->fail_list.count) {
		for (struct st_fail *f = node->fail_list.items[place]; f != NULL; f = f->next) {
			if (strcmp(f->id, id) == 0)
				return f;
			last = f;
		}
	}
	struct st_fail *fail = arena_alloc(arena, sizeof(*fail));
	fail->id = id;
	if (last == NULL)
		cib_document_list_add(&node->fail_list, fail, arena);
	else
		last->next = fail;
	return fail;
}

static void fail_counts_list(struct st_cluster *cluster, struct st_node *node)
{
	bool is_old = cluster->features < CIB_FEATURES(3, 0, 13);
	map_reserve(&node->fails, 1);
	for (size_t i = 0; i < node->attributes.count; i++) {
		const struct pair *pair = &node->attributes.items[i];
		bool is_count = text_has_prefix(pair->name, count_prefix);
		if (pair->value == NULL || (!is_count && !text_has_prefix(pair->name, last_prefix)))
			continue;
		const char *id = pair->name + strlen(is_count ? count_prefix : last_prefix);
		size_t len = strcspn(id, "#");
		if ((id[len] == '\0') != is_old)
			continue;
		struct st_fail *fail =
			fail_counts_find(cluster, node, arena_strndup(cluster->arena, id, len));
		int64_t last_s = value_int(pair->value, 0);
		if (is_count)
			fail->count = value_score_add(
				fail->count, sets_score(&cluster->options.health, pair->value));
		else if (last_s > fail->last_s)
			fail->last_s = last_s;
	}
}

/* Whether `operation` has failed and is that of `op`, which has on-fail=block. */
static bool fail_counts_is_failed_blocker(const struct element *op, const char *base,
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

static bool fail_counts_has_blocked(struct st_cluster *cluster, struct st_node *node,
				    struct st_resource *resource,
				    const struct status_operation *operation)
{
	const char *base = tree_base_id(resource->id, cluster->arena);
	const struct status_entry *entry = operation == NULL ? nodes_history(node, base) : NULL;
	for (const struct element *op = fail_counts_first_operation(resource); op != NULL;
	     op = element_next(op)) {
		if (!same_text(element_get(op, SW_ON_FAIL), "block"))
			continue;
		if (operation != NULL && fail_counts_is_failed_blocker(op, base, operation))
			return true;
		for (size_t i = 0; entry != NULL && i < entry->count; i++) {
			if (fail_counts_is_failed_blocker(op, base, &entry->operations[i]))
				return true;
		}
	}
	return false;
}

struct fail_count fail_counts_get(struct st_cluster *cluster, struct st_node *node,
				  struct st_resource *resource,
				  const struct status_operation *operation)
{
	struct fail_count sum = { 0 };
	const char *id = text_or(resource->past_id, resource->id);
	const char *base = tree_base_id(id, cluster->arena);
	if (node->fails.slots == NULL)
		fail_counts_list(cluster, node);
	size_t place = map_get(&node->fails, base);
	const struct st_fail *fail = place == MAP_NONE ? NULL : node->fail_list.items[place];
	for (; fail != NULL; fail = fail->next) {
		/* The failures of all instances of an anonymous clone are added up. */
		if (resource->is_unique && strcmp(fail->id, id) != 0)
			continue;
		sum.count = value_score_add(sum.count, fail->count);
		sum.last_s = MAX(fail->last_s, sum.last_s);
	}
	if (sum.count > 0 && resource->failure_timeout_s > 0 &&
	    fail_counts_has_blocked(cluster, node, resource, operation))
		resource->failure_timeout_s = 0;
	return sum;
}

bool fail_counts_is_expired(struct st_cluster *cluster, struct st_node *node,
			    struct st_resource *resource, const struct status_operation *operation)
{
	if (resource->failure_timeout_s <= 0 || operation->changed_s == STATUS_ABSENT)
		return false;
	bool is_old = cluster->now_s >= operation->changed_s + resource->failure_timeout_s;
	struct fail_count fails = fail_counts_get(cluster, node, resource, operation);
	bool is_forgotten = fails.last_s > 0 && resource->failure_timeout_s > 0 &&
			    cluster->now_s > fails.last_s + resource->failure_timeout_s;
	if (!is_old || (fails.count > 0 && !is_forgotten))
		return false;

	/* A failed connection expires only after the node was fenced. */
	bool waits = resource->reconnects && cluster->options.fencing && operation->is_monitor &&
		     operation->interval_ms != 0;
	const struct st_node *remote = waits ? nodes_find(cluster, resource->id) : NULL;
	if (remote != NULL && !remote->is_fenced)
		return false;

	/* These results of a probe are no failures: running, not running, promoted, degraded, degraded and promoted. */
	static const int32_t found[] = { 0, 7, 8, 190, 191 };
	for (size_t i = 0; i < ARRAY_SIZE(found); i++) {
		if (operation->is_monitor && operation->interval_ms == 0 &&
		    operation->rc == found[i])
			return false;
	}
	return true;
}
