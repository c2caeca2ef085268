/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replays a resource's recorded operations to find its role and its failures. */

#include "parsers/cib_status/operations.h"

#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/list.h"
#include "parsers/cib_status/clones.h"
#include "parsers/cib_status/effects.h"
#include "parsers/cib_status/fail_counts.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/on_fail.h"
#include "parsers/cib_status/tree.h"

/* Migrations: the source records migrate_to, the target migrate_from, and either may be out of date. */

/* The result of an operation that the node never finished. */
#define RC_UNKNOWN 193

/* One end of a migration, and the resource's history there. */
struct end {
	struct st_node *node;
	const struct status_entry *entry; /* NULL: none */
};

static struct end operations_end(const struct st_cluster *cluster,
				 const struct st_resource *resource, const char *name)
{
	struct st_node *node = nodes_find(cluster, name);
	return (struct end){ node, node == NULL ? NULL : nodes_history(node, resource->id) };
}

/* The migrate_from that belongs to a migrate_to from node `end`, or the migrate_to that belongs to a migrate_from to it. */
static const struct status_operation *operations_find_migration(const struct status_entry *entry,
								const char *task, const char *end)
{
	for (size_t i = 0; entry != NULL && i < entry->count; i++) {
		const struct status_operation *o = &entry->operations[i];
		if (strcmp(o->task, task) == 0 &&
		    same_text(strcmp(task, "migrate_to") == 0 ? o->target : o->source, end))
			return o;
	}
	return NULL;
}

static bool operations_is_success(const struct status_operation *o)
{
	return o != NULL && o->rc == 0 && o->status == 0;
}

/* Whether the history has a start, stop or migration after an operation. */
static bool operations_has_later(const struct status_entry *entry,
				 const struct status_operation *operation, bool is_same_node)
{
	for (size_t i = 0; entry != NULL && i < entry->count; i++) {
		const struct status_operation *o = &entry->operations[i];
		if (o != operation &&
		    text_is_choice("start|stop|migrate_to|migrate_from", o->task) &&
		    list_cmp(o, operation, is_same_node) > 0)
			return true;
	}
	return false;
}

/* Whether the history of one end is newer than the migration, also by a monitor that found the resource stopped. */
static bool operations_is_newer(const struct end *end, const char *name,
				const struct status_operation *to,
				const struct status_operation *from)
{
	const struct status_operation *migration = from != NULL ? from : to;
	bool is_same_node = false;
	if (value_same(name, migration->target)) {
		is_same_node = from != NULL;
	} else if (value_same(name, migration->source)) {
		is_same_node = to != NULL;
		migration = to != NULL ? to : from;
	}
	const struct status_entry *entry = end->entry;
	const struct status_operation *monitor =
		entry == NULL ? NULL : FIND_BY(entry->operations, entry->count, task, "monitor");
	bool was_stopped = monitor != NULL && monitor->rc == 7 && monitor->status == 0;
	return operations_has_later(end->entry, migration, is_same_node) ||
	       (was_stopped && list_cmp(monitor, migration, is_same_node) > 0);
}

/* Whether the node has finished any operation of the resource. */
static bool operations_is_known(const struct end *end)
{
	for (size_t i = 0; end->entry != NULL && i < end->entry->count; i++) {
		int32_t rc = end->entry->operations[i].rc;
		if (rc != STATUS_ABSENT && rc != RC_UNKNOWN)
			return true;
	}
	return false;
}

/* Applies a successful migrate_to in the history of its source. */
static void operations_apply_migrate_to(struct st_cluster *cluster, struct st_resource *resource,
					struct st_node *node,
					const struct status_operation *migrate_to)
{
	const char *source = migrate_to->source;
	const char *target = migrate_to->target;
	if (source == NULL || target == NULL || strcmp(source, node->name) != 0)
		return;
	struct end here = operations_end(cluster, resource, source);
	struct end there = operations_end(cluster, resource, target);
	const struct status_operation *from =
		operations_find_migration(there.entry, "migrate_from", source);
	bool is_past = operations_has_later(here.entry, migrate_to, true);
	bool is_past_there = operations_is_newer(&there, target, migrate_to, from);
	if (is_past && (from != NULL || is_past_there))
		return;

	resource->role = PCMK_ROLE_STARTED;
	bool is_online = there.node != NULL && there.node->online;
	if (operations_is_success(from)) {
		resource->role = PCMK_ROLE_STOPPED;
	} else if (from != NULL && from->status != -1) {
		if (is_online && !is_past_there)
			effects_run(cluster, resource, there.node);
		else
			resource->has_failed = true;
	} else if (is_online && !operations_is_known(&there)) {
		return; /* migrate_from has not begun */
	} else if (is_online && !is_past_there) {
		effects_run(cluster, resource, there.node);
		if (node->online)
			resource->source = node;
	} else if (!is_past) {
		resource->has_failed = true;
	}
}

/* Applies a failed migrate_to or migrate_from: the resource may be active on this node and at the other end. */
static void operations_apply_failed_migration(struct st_cluster *cluster,
					      struct st_resource *resource, struct st_node *node,
					      const struct status_operation *operation)
{
	bool is_to = strcmp(operation->task, "migrate_to") == 0;
	const char *source = operation->source;
	const char *target = operation->target;
	const char *here = is_to ? source : target;
	const char *there = is_to ? target : source;
	if (source == NULL || target == NULL || strcmp(here, node->name) != 0)
		return;
	resource->role = PCMK_ROLE_STARTED;
	struct end end = operations_end(cluster, resource, there);
	const struct status_operation *other = operations_find_migration(
		end.entry, is_to ? "migrate_from" : "migrate_to", is_to ? source : target);
	if (!operations_is_success(other))
		other = NULL;
	if (end.node != NULL && end.node->online && operations_is_known(&end) &&
	    !operations_is_newer(&end, there, is_to ? operation : other, is_to ? other : operation))
		effects_run(cluster, resource, end.node);
}

/* Exit codes of agents. */
enum rc {
	RC_OK = 0,
	RC_INVALID = 2,
	RC_UNIMPLEMENTED = 3,
	RC_NO_RIGHTS = 4,
	RC_NOT_INSTALLED = 5,
	RC_NOT_RUNNING = 7,
	RC_PROMOTED = 8,
	RC_FAILED_PROMOTED = 9,
	RC_DEGRADED = 190,
	RC_DEGRADED_PROMOTED = 191,
};

/* Execution status (op-status). */
enum status {
	STATUS_PENDING = -1,
	STATUS_DONE = 0,
	STATUS_CANCELLED = 1,
	STATUS_ERROR = 4,
	STATUS_NOT_INSTALLED = 7,
	STATUS_NOT_CONNECTED = 8,
	STATUS_LAST = 11,
};

/* The judged result of an operation. */
struct result {
	int32_t rc;
	int32_t status;
	bool is_expired;
	bool is_masked;
	bool leaves_trace; /* false if expired, but not before Pacemaker 2.1.6 */
};

static int32_t operations_rc(const struct status_operation *o)
{
	return o->rc == STATUS_ABSENT ? 0 : o->rc;
}

static bool operations_is_probe(const struct status_operation *o)
{
	return o->is_monitor && o->interval_ms <= 0;
}

static bool operations_is_task(const struct status_operation *o, const char *task)
{
	return strcmp(o->task, task) == 0;
}

bool operations_is_masked(const struct status_operation *o)
{
	return operations_is_probe(o) && (o->rc == RC_NOT_INSTALLED || o->rc == RC_INVALID ||
					  o->status == STATUS_NOT_INSTALLED);
}

/* Whether expired and degraded results are treated as since Pacemaker 2.1.6. */
static bool operations_is_new(const struct st_cluster *cluster)
{
	return cluster->features >= CIB_FEATURES(3, 17, 4);
}

static const char *operations_key(const struct status_operation *o)
{
	return text_or(o->key, o->id);
}

/* Lists a failure, once for each key and node. */
static void operations_record(const struct operations *ops,
			      const struct status_operation *operation)
{
	struct st_cluster *cluster = ops->cluster;
	struct arena *arena = cluster->arena;
	if (!ops->node->online)
		return;
	const char *key = operations_is_new(cluster) ? operations_key(operation) : operation->key;
	const char *place = arena_printf(arena, "%zu %s", ops->node->number,
					 key == NULL ? "" : value_fold(key, arena));
	if (!map_add(&cluster->failed, place, cluster->failures.count))
		return;
	struct st_failure *failure = arena_alloc(arena, sizeof(*failure));
	*failure = (struct st_failure){ operation, ops->node };
	cib_document_list_add(&cluster->failures, failure, arena);
}

/* A success cancels the reaction to an earlier failure, except for those that only a person can undo. */
static void operations_forget_failure(struct operations *ops)
{
	switch (ops->on_fail) {
	case ON_FAIL_STOP:
	case ON_FAIL_MIGRATE:
	case ON_FAIL_STANDBY:
	case ON_FAIL_FENCE: return;
	case ON_FAIL_RESET_REMOTE:
		if (ops->resource->reconnects)
			return;
		break;
	default: break;
	}
	ops->on_fail = ON_FAIL_IGNORE;
	ops->resource->next_role = PCMK_ROLE_UNKNOWN;
}

/* Sets the role after a success. True if it cancels an earlier failure. */
static bool operations_succeed(struct operations *ops, const struct status_operation *o)
{
	struct st_resource *r = ops->resource;
	if (o->is_monitor) {
		if (r->role < PCMK_ROLE_STARTED)
			effects_set_active(r);
		return ops->last_failure != NULL &&
		       value_same(operations_key(o), operations_key(ops->last_failure));
	}
	if (operations_is_task(o, "start") || operations_is_task(o, "migrate_from")) {
		r->role = PCMK_ROLE_STARTED;
	} else if (operations_is_task(o, "stop")) {
		r->role = PCMK_ROLE_STOPPED;
	} else if (operations_is_task(o, "promote")) {
		r->role = PCMK_ROLE_PROMOTED;
	} else if (operations_is_task(o, "demote")) {
		r->role = PCMK_ROLE_UNPROMOTED;
		return ops->on_fail == ON_FAIL_DEMOTE;
	} else if (operations_is_task(o, "migrate_to")) {
		operations_apply_migrate_to(ops->cluster, r, ops->node, o);
		return false;
	} else {
		if (r->role < PCMK_ROLE_STARTED)
			effects_set_active(r);
		return false;
	}
	return true;
}

/* Applies a success, or an operation that counts as one with the result `rc`. */
static void operations_apply_success(struct operations *ops, const struct status_operation *o,
				     int32_t rc)
{
	struct st_resource *r = ops->resource;
	if (rc == RC_NOT_INSTALLED || (!tree_is_bundled(r) && operations_is_masked(o)))
		r->role = PCMK_ROLE_STOPPED;
	else if (rc == RC_NOT_RUNNING || operations_succeed(ops, o))
		operations_forget_failure(ops);
}

static void operations_apply_failure(struct operations *ops, const struct status_operation *o,
				     int32_t rc, const struct failure_reaction *reaction)
{
	struct st_resource *r = ops->resource;
	ops->last_failure = o;
	if (ops->cluster->options.symmetric || rc != RC_NOT_INSTALLED)
		operations_record(ops, o);
	if (ops->on_fail < reaction->policy)
		ops->on_fail = reaction->policy;

	if (operations_is_task(o, "migrate_to") || operations_is_task(o, "migrate_from")) {
		operations_apply_failed_migration(ops->cluster, r, ops->node, o);
	} else if (operations_is_task(o, "promote")) {
		r->role = PCMK_ROLE_PROMOTED;
	} else if (operations_is_task(o, "demote")) {
		r->role = reaction->policy == ON_FAIL_BLOCK ? PCMK_ROLE_PROMOTED
			  : rc == RC_NOT_RUNNING            ? PCMK_ROLE_STOPPED
							    : PCMK_ROLE_UNPROMOTED;
		if (reaction->policy == ON_FAIL_BLOCK)
			r->next_role = PCMK_ROLE_STOPPED;
	}
	/* A resource that failed to start or stop may still be active. */
	if (operations_is_probe(o) && rc == RC_NOT_INSTALLED)
		r->role = PCMK_ROLE_STOPPED;
	else if (r->role < PCMK_ROLE_STARTED)
		effects_set_active(r);
	if (reaction->role != PCMK_ROLE_STARTED && r->next_role < reaction->role)
		r->next_role = reaction->role;
}

/* Blocks a resource after a failed stop if the node cannot be fenced: a person has to resolve it. */
static void operations_block_unstoppable(const struct operations *ops,
					 const struct status_operation *o,
					 const struct result *result)
{
	if (result->leaves_trace && operations_is_task(o, "stop") &&
	    !node_state_can_fence(ops->cluster, ops->node))
		effects_block(ops->resource);
}

/* The expected exit code decides about success, not the recorded status. */
static void operations_judge(struct operations *ops, const struct status_operation *o,
			     struct result *result)
{
	struct st_resource *r = ops->resource;
	int32_t expected = o->transition.expected;
	bool is_expected = expected >= 0 && expected == result->rc;
	result->status = is_expected ? STATUS_DONE : STATUS_ERROR;
	switch (result->rc) {
	case RC_OK:
		if (operations_is_probe(o) && expected == RC_NOT_RUNNING)
			result->status = STATUS_DONE;
		break;
	case RC_NOT_RUNNING:
		if (operations_is_probe(o) || is_expected || !r->is_managed) {
			result->status = STATUS_DONE;
			r->role = PCMK_ROLE_STOPPED;
			ops->on_fail = ON_FAIL_IGNORE;
			r->next_role = PCMK_ROLE_UNKNOWN;
		}
		break;
	case RC_PROMOTED:
		if (operations_is_probe(o))
			result->status = STATUS_DONE;
		if (result->leaves_trace || is_expected)
			r->role = PCMK_ROLE_PROMOTED;
		break;
	case RC_FAILED_PROMOTED:
	case RC_DEGRADED_PROMOTED:
		result->status = STATUS_ERROR;
		if (result->leaves_trace)
			r->role = PCMK_ROLE_PROMOTED;
		break;
	case RC_UNIMPLEMENTED:
		result->status = STATUS_ERROR;
		if (o->interval_ms == 0)
			operations_block_unstoppable(ops, o, result);
		break;
	case RC_INVALID:
	case RC_NO_RIGHTS:
	case RC_NOT_INSTALLED:
		result->status = STATUS_ERROR;
		operations_block_unstoppable(ops, o, result);
		break;
	default: result->status = STATUS_ERROR; break; /* even if it was expected */
	}
}

static void operations_apply_pending(struct operations *ops, const struct status_operation *o)
{
	struct st_resource *r = ops->resource;
	const struct status_operation *failed = ops->last_failure;
	/* The same operation has failed since: this record is a leftover. */
	if (operations_is_new(ops->cluster) && failed != NULL &&
	    strcmp(failed->task, o->task) == 0 && failed->interval_ms == o->interval_ms &&
	    failed->changed_s >= o->changed_s)
		return;
	if (operations_is_task(o, "start")) {
		effects_set_active(r);
	} else if (operations_is_task(o, "promote")) {
		r->role = PCMK_ROLE_PROMOTED;
	} else if (operations_is_task(o, "migrate_to") && ops->node->unclean) {
		struct st_node *target = nodes_find(ops->cluster, o->target);
		if (target != NULL)
			effects_stop(r, target);
	}
	if (r->pending == NULL && !operations_is_probe(o)) {
		r->pending = o->task;
		clones_place(ops->cluster, r, ops->node);
	}
}

/* Applies a failure according to the configured on-fail. */
static void operations_apply_error(struct operations *ops, const struct status_operation *o,
				   const struct result *result)
{
	struct st_resource *r = ops->resource;
	struct st_node *node = ops->node;
	struct failure_reaction reaction = on_fail_reaction(ops->cluster, r, o);
	if (result->status == STATUS_NOT_INSTALLED) {
		if (reaction.policy == ON_FAIL_IGNORE)
			ops->on_fail = ON_FAIL_MIGRATE;
		operations_apply_failure(ops, o, result->rc, &reaction);
		return;
	}
	if (result->status == STATUS_NOT_CONNECTED && node->connection != NULL &&
	    node->connection->is_managed)
		node->connection->has_failed = true;
	bool by_container =
		reaction.policy == ON_FAIL_RESTART_CONTAINER && operations_is_task(o, "stop");
	if (reaction.policy != ON_FAIL_IGNORE && !by_container) {
		operations_apply_failure(ops, o, result->rc, &reaction);
		return;
	}
	operations_apply_success(ops, o, o->transition.expected);
	r->failure_ignored = true;
	operations_record(ops, o);
	if (by_container && ops->on_fail <= ON_FAIL_RECOVER)
		ops->on_fail = reaction.policy;
}

/* A degraded result counts as a success; before Pacemaker 2.1.6, only that of a monitor. */
static void operations_accept_degraded(struct operations *ops, const struct status_operation *o,
				       struct result *result)
{
	bool is_degraded = result->rc == RC_DEGRADED || result->rc == RC_DEGRADED_PROMOTED;
	if (!is_degraded || (!o->is_monitor && !operations_is_new(ops->cluster)))
		return;
	if (result->leaves_trace && (!ops->node->shutdown || ops->node->online))
		operations_record(ops, o);
	result->rc = result->rc == RC_DEGRADED ? RC_OK : RC_PROMOTED;
}

/* Expired results are skipped; those of recurring operations only if the node is online and clean. */
static bool operations_is_skipped(const struct operations *ops, const struct status_operation *o,
				  const struct result *result)
{
	struct st_resource *r = ops->resource;
	const struct st_node *node = ops->node;
	int32_t expected = o->transition.expected;
	if (!result->is_expired)
		return false;
	if (result->is_masked && operations_rc(o) != expected) {
		if (r->role <= PCMK_ROLE_STOPPED)
			r->role = PCMK_ROLE_UNKNOWN;
		return true;
	}
	return result->rc != expected && (o->interval_ms == 0 || status_node_is_well(node));
}

/* Whether an operation affects the state. Before Pacemaker 3.0, unknown ones and those without a result did, too. */
static bool operations_affects_state(const struct st_cluster *cluster,
				     const struct status_operation *o)
{
	if (cluster->features < CIB_FEATURES(3, 20, 0))
		return !operations_is_task(o, "notify") && !operations_is_task(o, "meta-data");
	return o->rc >= 0 && text_is_choice("monitor|start|stop|promote|demote|migrate_to|"
					    "migrate_from|asyncmon",
					    o->task);
}

void operations_apply(struct operations *ops, const struct status_operation *o)
{
	struct st_cluster *cluster = ops->cluster;
	struct st_resource *r = ops->resource;
	struct result result = { .rc = operations_rc(o), .status = o->status };
	if (o->is_old || o->status > STATUS_LAST)
		r->is_doubtful = true;
	if (o->status < STATUS_PENDING || o->status > STATUS_LAST ||
	    !operations_affects_state(cluster, o))
		return;
	result.is_expired = result.status != STATUS_NOT_INSTALLED &&
			    fail_counts_is_expired(cluster, ops->node, r, o);
	result.leaves_trace = !result.is_expired || !operations_is_new(cluster);
	operations_accept_degraded(ops, o, &result);
	result.is_masked = !tree_is_bundled(r) && operations_is_masked(o);
	if (result.is_masked) {
		result.rc = RC_NOT_RUNNING;
		result.status = STATUS_DONE;
	}
	if (result.status == STATUS_DONE || result.status == STATUS_ERROR)
		operations_judge(ops, o, &result);
	if (operations_is_skipped(ops, o, &result) || result.status == STATUS_CANCELLED)
		return;

	if (result.is_masked) {
		operations_apply_success(ops, o, o->transition.expected);
		operations_record(ops, o);
	} else if (result.status == STATUS_PENDING) {
		operations_apply_pending(ops, o);
	} else if (result.status == STATUS_DONE) {
		operations_apply_success(ops, o, result.rc);
	} else {
		operations_apply_error(ops, o, &result);
	}
}
