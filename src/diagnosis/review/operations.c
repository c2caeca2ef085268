/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems of operations: monitors that see nothing, failures that are ignored, actions that came near their time limit. */

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/agents.h"
#include "diagnosis/review/list.h"
#include "model/mysql_monitor.h"
#include "model/names.h"
#include "model/pacemaker.h"

#define MONITOR_EVERY_MS   10000
#define MONITOR_TIMEOUT_MS 20000

/* Whether an operation is a recurring monitor of a running resource. One for the role Stopped looks where the resource does not run. */
static bool operations_is_monitor(const struct cib_operation *op)
{
	/* Pacemaker reads more forms of a time than holter: an unknown interval counts, too. */
	return same_text(op->name, "monitor") && op->interval != NULL && op->interval_ms != 0 &&
	       value_role(op->role) != PCMK_ROLE_STOPPED;
}

struct monitors {
	const struct cib_operation *first; /* the first enabled one */
	const struct cib_operation *off; /* a disabled one */
	bool for_promoted;
};

static struct monitors operations_find_monitors(const struct cib_resource *resource)
{
	struct monitors found = { 0 };
	for (size_t i = 0; i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		if (!operations_is_monitor(op))
			continue;
		if (op->enabled == TRI_FALSE) {
			found.off = op;
			continue;
		}
		found.first = found.first == NULL ? op : found.first;
		found.for_promoted = found.for_promoted || value_is_promoted(op->role);
	}
	return found;
}

/* Whether Pacemaker should monitor and recover a resource. Fencing devices are tried when they are needed. */
static bool operations_is_service(const struct cib_resource *resource)
{
	return resource->kind == CIB_PRIMITIVE && !cib_is_fencing(resource) &&
	       review_is_managed(resource);
}

void check_no_monitor(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!operations_is_service(r))
			continue;
		struct monitors monitors = operations_find_monitors(r);
		if (monitors.first != NULL || monitors.off != NULL ||
		    profile_agents_find(r->type)->needs_no_monitor)
			continue;
		struct finding *finding =
			review_add(review, r->id, "%s has no recurring monitor", r->id);
		finding->evidence = r->operation_count == 0
					    ? "cib: it has no operations"
					    : review_text(review,
							  "cib: none of its %zu operations is a "
							  "monitor with an interval",
							  r->operation_count);
		finding->command = fix_command_operation(review, r, "monitor", MONITOR_EVERY_MS,
							 MONITOR_TIMEOUT_MS, NULL);
	}
}

void check_monitor_disabled(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		struct monitors monitors = operations_find_monitors(r);
		if (monitors.first != NULL || monitors.off == NULL || !operations_is_service(r))
			continue;
		struct finding *finding =
			review_add(review, r->id, "%s has a disabled monitor", r->id);
		finding->evidence = review_text(review, "cib: operation %s has enabled=false",
						review_id(monitors.off->id));
		finding->command =
			fix_command_operation_attribute(review, r, monitors.off, "enabled", "true");
	}
}

/* Whether no instance is ever promoted. */
static bool operations_is_never_promoted(const struct review *review,
					 const struct cib_resource *resource)
{
	const struct cib_resource *clone = review_find_clone(review, resource);
	const char *most = cib_value(&clone->meta, "promoted-max");
	const char *role = cib_value(&clone->meta, "target-role");
	return same_text(most, "0") || value_role(role) == PCMK_ROLE_UNPROMOTED;
}

void check_promoted_not_monitored(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!operations_is_service(r) || !review_is_promotable(review, r) ||
		    operations_is_never_promoted(review, r))
			continue;
		struct monitors monitors = operations_find_monitors(r);
		if (monitors.first == NULL || monitors.for_promoted)
			continue;
		struct finding *finding = review_add(
			review, r->id, "the promoted instance of %s is not monitored", r->id);
		finding->evidence = review_text(review, "cib: %s has no monitor with role=%s",
						r->id, fix_command_promoted(review));
		finding->command = fix_command_operation(
			review, r, "monitor", monitors.first->interval_ms + 1000,
			MONITOR_TIMEOUT_MS, fix_command_promoted(review));
	}
}

void operations_check_replication(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!operations_is_service(r) || !review_is_agent(r, "heartbeat:mysql") ||
		    !review_is_promotable(review, r) || mysql_monitor_checks_replication(r))
			continue;
		struct finding *finding =
			review_add(review, r->id, "no monitor checks the replication of %s", r->id);
		finding->evidence = "cib: no monitor of the replicas has OCF_CHECK_LEVEL=10";
		/* No command: the check also sets the promotion scores, and needs a login. */
		finding->remedy =
			"set test_user and test_passwd, and add a monitor with "
			"OCF_CHECK_LEVEL=10 for each role; try it first, since it changes "
			"the promotion scores and can cause a switchover";
	}
}

/* An earlier monitor with the same interval, or NULL. */
static const struct cib_operation *operations_same_monitor(const struct cib_resource *resource,
							   size_t at)
{
	for (size_t i = 0; i < at; i++) {
		const struct cib_operation *op = &resource->operations[i];
		if (same_text(op->name, "monitor") &&
		    op->interval_ms == resource->operations[at].interval_ms)
			return op;
	}
	return NULL;
}

void check_monitor_ignored(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		for (size_t n = 1; operations_is_service(r) && n < r->operation_count; n++) {
			const struct cib_operation *op = &r->operations[n];
			const struct cib_operation *first = operations_same_monitor(r, n);
			if (!same_text(op->name, "monitor") || op->interval_ms <= 0 ||
			    first == NULL)
				continue;
			struct finding *finding = review_add(
				review, r->id, "%s has two monitors with the same interval", r->id);
			finding->evidence = review_text(review, "cib: %s and %s run every %s",
							review_id(first->id), review_id(op->id),
							review_time(review, op->interval_ms));
			finding->command = fix_command_operation_attribute(
				review, r, op, "interval",
				review_text(review, "%lldms", (long long)op->interval_ms + 1000));
			break;
		}
	}
}

/* What only measures or notifies does no harm if it runs twice, or not at all. */
static bool operations_is_essential(const struct cib_resource *resource)
{
	return operations_is_service(resource) &&
	       !profile_agents_has(resource->type, AGENT_WATCHES);
}

static void operations_find_ignored(struct review *review, bool stops)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!operations_is_essential(r))
			continue;
		for (size_t n = 0; n < r->operation_count; n++) {
			const struct cib_operation *op = &r->operations[n];
			if (!text_is_choice(stops ? "stop" : "monitor|start|promote", op->name) ||
			    op->enabled == TRI_FALSE || !value_same(op->on_fail, "ignore"))
				continue;
			struct finding *finding =
				review_add(review, r->id,
					   stops ? "a failed %s of %s counts as a success"
						 : "Pacemaker ignores a failed %s of %s",
					   op->name, r->id);
			finding->evidence = review_text(
				review, "cib: operation %s has on-fail=ignore", review_id(op->id));
			finding->command = fix_command_operation_attribute(
				review, r, op, "on-fail", stops ? "fence" : "restart");
			break;
		}
	}
}

void check_stop_failure_ignored(struct review *review)
{
	operations_find_ignored(review, true);
	if (!value_same(cib_value(&review->cib->operation_defaults, "on-fail"), "ignore"))
		return;
	struct finding *finding =
		review_add(review, "op_defaults", "by default, a failed stop counts as a success");
	finding->evidence = "cib: on-fail=ignore in the operation defaults";
	finding->command = fix_command_default(review, "op_defaults", "on-fail", NULL);
}

void check_failure_ignored(struct review *review)
{
	operations_find_ignored(review, false);
}

/* An action that took this part of its limit can exceed it on a busy day. */
#define NEAR_PERCENT 75
#define NEAR_MIN_MS  5000
#define LIMIT_MS     20000
#define MORE_MS      60000

/* The slowest run of one action of one resource, and the number of its runs near their limit. */
struct slow_run {
	const struct cib_resource *resource;
	const char *task;
	const char *node;
	int64_t interval_ms;
	int64_t took_ms;
	int64_t limit_ms;
	int64_t least_ms;
	size_t runs;
};

static int64_t operations_limit_ms(const struct review *review, const struct cib_resource *resource,
				   const struct pcmk_operation *operation)
{
	for (size_t i = 0; i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		if (same_text(op->name, operation->task) && op->timeout_ms > 0 &&
		    MAX(op->interval_ms, 0) == MAX(operation->interval_ms, 0))
			return op->timeout_ms;
	}
	int64_t ms = value_ms(cib_value(&review->cib->operation_defaults, "timeout"), -1);
	return ms > 0 ? ms : LIMIT_MS;
}

static void operations_note_run(struct review *review, const struct slow_run *run)
{
	struct vec *slow = &review->slow;
	const char *key = review_text(review, "%s %s", run->resource->id, run->task);
	size_t at = map_add_or_get(&review->runs, key, slow->count);
	if (at == slow->count) {
		VEC_PUSH(slow, struct slow_run, *run);
		return;
	}
	struct slow_run *noted = (struct slow_run *)slow->items + at;
	int64_t least_ms = MIN(run->least_ms, noted->least_ms);
	size_t runs = noted->runs + 1;
	if (run->took_ms > noted->took_ms)
		*noted = *run;
	noted->least_ms = least_ms;
	noted->runs = runs;
}

static void operations_note_history(struct review *review, const struct pcmk_history *history)
{
	size_t at = name_find_instance(&review->cib->resource_ids, history->resource);
	const struct cib_resource *r = at == MAP_NONE ? NULL : &review->cib->resources[at];
	for (size_t i = 0; r != NULL && i < history->operation_count; i++) {
		const struct pcmk_operation *op = &history->operations[i];
		if (op->exec_ms < NEAR_MIN_MS ||
		    !text_is_choice("start|stop|promote|demote|monitor", op->task))
			continue;
		int64_t limit_ms = operations_limit_ms(review, r, op);
		if (op->exec_ms * 100 < limit_ms * NEAR_PERCENT)
			continue;
		/* Several CIBs contain the same run. */
		const char *key = review_text(
			review, "%s %s %s %lld %lld", history->node, history->resource, op->task,
			(long long)op->last_change.ms, (long long)op->exec_ms);
		if (!map_add(&review->runs, key, 0))
			continue;
		const struct slow_run run = { .resource = r,
					      .task = arena_strdup(review->arena, op->task),
					      .node = arena_strdup(review->arena, history->node),
					      .interval_ms = MAX(op->interval_ms, 0),
					      .took_ms = op->exec_ms,
					      .limit_ms = limit_ms,
					      .least_ms = op->exec_ms,
					      .runs = 1 };
		operations_note_run(review, &run);
	}
}

void operations_note_slow(struct review *review, const struct pacemaker *pacemaker)
{
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->history_count; i++)
		operations_note_history(review, &pacemaker->history[i]);
}

void check_near_time_limit(struct review *review)
{
	operations_note_slow(review, review->cluster->pacemaker);
	VEC_FOREACH (const struct slow_run, run, &review->slow) {
		int64_t more_ms = (run->took_ms / 4 + 999) / 1000 * 10000;
		struct finding *finding = review_add(
			review, run->resource->id, "%s: %s took %s, close to its %s timeout",
			run->resource->id, run->task, review_time(review, run->took_ms),
			review_time(review, run->limit_ms));
		finding->evidence =
			run->runs == 1
				? review_text(review, "pacemaker: last %s on %s", run->task,
					      run->node)
				: review_text(
					  review,
					  "pacemaker: %zu runs took %s to %s, the slowest on %s",
					  run->runs, review_time(review, run->least_ms),
					  review_time(review, run->took_ms), run->node);
		if (review->fencing && strcmp(run->task, "stop") == 0)
			finding->effect = "a slower stop times out, and the node is fenced";
		finding->command =
			fix_command_operation(review, run->resource, run->task, run->interval_ms,
					      MAX(more_ms, MORE_MS), NULL);
	}
}

/* The least time limit of an action, whatever its interval. */
static int64_t operations_least_limit_ms(const struct review *review,
					 const struct cib_resource *resource, const char *task)
{
	int64_t least_ms = 0;
	for (size_t i = 0; i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		if (same_text(op->name, task) && op->timeout_ms > 0 &&
		    (least_ms == 0 || op->timeout_ms < least_ms))
			least_ms = op->timeout_ms;
	}
	const struct pcmk_operation any = { .task = task };
	return least_ms > 0 ? least_ms : operations_limit_ms(review, resource, &any);
}

/* Whether a run of the action was quick, so that no longer limit is needed. */
static bool operations_was_quick(const struct cluster *cluster, const struct cib_resource *resource,
				 const char *task, int64_t limit_ms)
{
	size_t at = cluster_resource_first(cluster, resource->id);
	size_t h = at == CLUSTER_NONE ? CLUSTER_NONE : cluster_history_first(cluster, at);
	for (; h != CLUSTER_NONE; h = cluster_history_next(cluster, h)) {
		const struct pcmk_history *history = &cluster->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *op = &history->operations[i];
			if (same_text(op->task, task) && op->exec_ms >= 0 &&
			    op->exec_ms * 4 < limit_ms)
				return true;
		}
	}
	return false;
}

static const char *const tasks[] = { "start", "stop", "promote", "demote", "monitor" };

/* The seconds that a resource's agent advises for each of `tasks`; NULL: it is not known. */
static const int *operations_find_advice(const struct cib_resource *resource)
{
	static const struct {
		const char *name;
		int seconds[ARRAY_SIZE(tasks)];
	} agents[] = {
#define X(name, ...) { name, { __VA_ARGS__ } },
		REVIEW_AGENTS(X)
#undef X
	};
	for (size_t i = 0; i < ARRAY_SIZE(agents); i++) {
		if (review_is_agent(resource, agents[i].name))
			return agents[i].seconds;
	}
	return NULL;
}

void check_limit_below_advice(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		const int *advice = operations_is_essential(r) ? operations_find_advice(r) : NULL;
		for (size_t t = 0; advice != NULL && t < ARRAY_SIZE(tasks); t++) {
			if (text_is_choice("promote|demote", tasks[t]) &&
			    !review_is_promotable(review, r))
				continue;
			int64_t advice_ms = advice[t] * INT64_C(1000);
			int64_t limit_ms = operations_least_limit_ms(review, r, tasks[t]);
			if (limit_ms * 2 >= advice_ms ||
			    operations_was_quick(review->cluster, r, tasks[t], limit_ms))
				continue;
			struct finding *finding =
				review_add(review, r->id, "%s: %s timeout is only %s", r->id,
					   tasks[t], review_time(review, limit_ms));
			finding->evidence = review_text(review, "cib; the agent recommends %s",
							review_time(review, advice_ms));
			finding->command = fix_command_operation(
				review, r, tasks[t],
				t + 1 == ARRAY_SIZE(tasks) ? MONITOR_EVERY_MS : 0, advice_ms, NULL);
			break;
		}
	}
}
