/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads fail counts from node attributes, and applies failure-timeout. */

#include "parsers/cib_status/fail_counts.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/on_fail.h"
#include "parsers/cib_status/sets.h"
#include "parsers/cib_status/tree.h"

/* "fail-count-RSC#monitor_10000"; up to Pacemaker 1.1.17 a resource had one for all operations. */
static const char count_prefix[] = "fail-count-";
static const char last_prefix[] = "last-failure-";

/* Returns the failures of a resource or instance; adds them if missing. */
static struct st_fail *fail_counts_find(struct st_cluster *cluster, struct st_node *node,
					const char *id)
{
	struct arena *arena = cluster->arena;
	const char *base = tree_base_id(id, arena);
	size_t index = map_add_or_get(&node->fails, base, node->fail_list.count);
	struct st_fail *last = NULL;
	if (index < node->fail_list.count) {
		for (struct st_fail *f = node->fail_list.items[index]; f != NULL; f = f->next) {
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
	bool counts_per_resource = cluster->features < CIB_FEATURES(3, 0, 13);
	map_reserve(&node->fails, 1);
	for (size_t i = 0; i < node->attributes.count; i++) {
		const struct pair *pair = &node->attributes.items[i];
		bool is_count = text_has_prefix(pair->name, count_prefix);
		if (pair->value == NULL || (!is_count && !text_has_prefix(pair->name, last_prefix)))
			continue;
		const char *id = pair->name + strlen(is_count ? count_prefix : last_prefix);
		size_t len = strcspn(id, "#");
		if ((id[len] == '\0') != counts_per_resource)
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

struct fail_count fail_counts_get(struct st_cluster *cluster, struct st_node *node,
				  struct st_resource *resource,
				  const struct status_operation *operation)
{
	struct fail_count sum = { 0 };
	const char *id = text_or(resource->past_id, resource->id);
	const char *base = tree_base_id(id, cluster->arena);
	if (node->fails.slots == NULL)
		fail_counts_list(cluster, node);
	size_t index = map_get(&node->fails, base);
	const struct st_fail *fail = index == MAP_NONE ? NULL : node->fail_list.items[index];
	for (; fail != NULL; fail = fail->next) {
		/* The failures of all instances of an anonymous clone are added up. */
		if (resource->is_unique && strcmp(fail->id, id) != 0)
			continue;
		sum.count = value_score_add(sum.count, fail->count);
		sum.last_s = MAX(fail->last_s, sum.last_s);
	}
	if (sum.count > 0 && resource->failure_timeout_s > 0 &&
	    on_fail_has_blocked(cluster, node, resource, operation))
		resource->failure_timeout_s = 0;
	return sum;
}

bool fail_counts_is_expired(struct st_cluster *cluster, struct st_node *node,
			    struct st_resource *resource, const struct status_operation *operation)
{
	if (resource->failure_timeout_s <= 0 || operation->changed_s == STATUS_ABSENT)
		return false;
	bool is_timed_out = cluster->now_s >= operation->changed_s + resource->failure_timeout_s;
	struct fail_count fails = fail_counts_get(cluster, node, resource, operation);
	bool is_forgotten = fails.last_s > 0 && resource->failure_timeout_s > 0 &&
			    cluster->now_s > fails.last_s + resource->failure_timeout_s;
	if (!is_timed_out || (fails.count > 0 && !is_forgotten))
		return false;

	/* A failed connection expires only after the node was fenced. */
	bool waits = resource->reconnects && cluster->options.fencing && operation->is_monitor &&
		     operation->interval_ms != 0;
	const struct st_node *remote = waits ? nodes_find(cluster, resource->id) : NULL;
	if (remote != NULL && !remote->is_fenced)
		return false;

	/* These results of a probe are no failures: running, not running, promoted, degraded, degraded and promoted. */
	static const int32_t probe_results[] = { 0, 7, 8, 190, 191 };
	for (size_t i = 0; i < ARRAY_SIZE(probe_results); i++) {
		if (record_is_probe(operation) && operation->rc == probe_results[i])
			return false;
	}
	return true;
}
