/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Previews the cost of stopping a node, moving a resource or draining a server, without acting. */

#include "actions/jobs/dry_run.h"

#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/condition.h"
#include "actions/commands/lookup.h"
#include "actions/jobs/conditions.h"
#include "actions/jobs/forecast.h"
#include "actions/jobs/values.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/path/impact.h"
#include "engine/engine.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/placement/placement.h"
#include "model/source_title.h"
#include "model/tri.h"
#include "model/visibility.h"

#define NAMED        3 /* resources in a list */
#define DESTINATIONS 3

/* The CIB has an operation history of about 1 KB for each resource on each node that probes it. */
#define HISTORIES_MAX 4000
#define PROXIES_MAX   5000

struct dry_run {
	const struct engine *engine;
	struct dry_run_query query;
	struct arena *arena;
	struct plan *plan;
	struct preview_job *job;
	struct dry_run_result result;
	void (*done)(void *user); /* NULL until dry_run_start() returns */
	void *user;
};

bool dry_run_is_same(const struct dry_run_query *a, const struct dry_run_query *b)
{
	return a->kind == b->kind && strcmp(a->name, b->name) == 0 && strcmp(a->node, b->node) == 0;
}

struct names dry_run_list_losses(const struct path *path, struct arena *arena)
{
	const struct cluster *cluster = path->cluster;
	const char **items =
		arena_array(arena, path->services.count + cluster->proxy_count + 1, sizeof(*items));
	struct names names = { items, 0 };
	struct map seen = { 0 };
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if ((path_impact_is_counted(hop) ||
		     path_has_fault(path, path_root_cause(path, *service), FAULT_SOME_ERRORS)) &&
		    map_add(&seen, hop->name, 0))
			items[names.count++] = hop->name;
	}
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const char *backend = cluster->proxies[i].row->proxy;
		if ((path_is_failing(path, i) ||
		     path_has_fault(path, path_server(path, i), FAULT_SOME_ERRORS)) &&
		    map_add(&seen, backend, 0))
			items[names.count++] = backend;
	}
	map_done(&seen);
	return names;
}

bool dry_run_is_slow(const struct cluster *cluster)
{
	size_t histories = 0;
	for (size_t i = 0; i < cluster->resource_count && histories <= HISTORIES_MAX; i++) {
		if (!pcmk_is_leaf(cluster->resources[i].pcmk) || cluster->resources[i].head != i)
			continue;
		for (size_t n = 0; n < cluster->node_count; n++)
			histories += cluster->nodes[n].pcmk != NULL &&
				     placement_hosts(cluster, cluster->nodes[n].pcmk, i);
	}
	return histories > HISTORIES_MAX || cluster->proxy_count > PROXIES_MAX;
}

static struct dry_run_result dry_run_refuse(int8_t is_ok, const char *reason)
{
	return (struct dry_run_result){ .is_ready = true, .is_ok = is_ok, .reason = reason };
}

/* Why the data of a source is not of the present, or NULL. The conditions of a job judge a lost
 * HAProxy, since another one may list the same servers. */
static const char *dry_run_find_stale(const struct snapshot *snapshot, bool needs_haproxy,
				      struct arena *arena)
{
	const char *unread = NULL;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY) {
			needs_haproxy = needs_haproxy && !visibility_is_current(source);
			unread = "no HAProxy has current data";
		} else if (visibility_was_ever_seen(source) &&
			   (visibility_is_lost(source) || visibility_is_stale(source))) {
			return arena_printf(arena, "the data from %s is stale",
					    SOURCE_TITLE(source->name));
		}
	}
	return needs_haproxy ? unread : NULL;
}

/* An evacuation leaves such a resource where it is, so its preview shows no outage. */
static const char *dry_run_find_unmanaged(const struct cluster *cluster, const char *node)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->managed == TRI_FALSE && pcmk_is_running(r) &&
		    !pacemaker_is_fence_device(r) && bundle_is_on(cluster, r, node))
			return r->id;
	}
	return NULL;
}

static bool dry_run_hosts_haproxy(const struct cluster *cluster, const struct cluster_node *node)
{
	for (size_t i = 0; i < cluster->instance_count; i++) {
		if (cluster->instances[i].node == (size_t)(node - cluster->nodes))
			return true;
	}
	for (size_t i = 0; i < node->server_count; i++) {
		const char *address = cluster->proxies[node->servers[i]].row->texts[HAP_ADDR];
		if (names_is_local_host(address))
			return true;
	}
	return false;
}

static struct dry_run_result dry_run_check_node(const struct path *path, const char *name,
						struct arena *arena)
{
	const struct cluster *cluster = path->cluster;
	const struct cluster_node *node = cluster_node_find(cluster, name);
	if (node == NULL)
		return dry_run_refuse(TRI_UNKNOWN, "the cluster has no such node");
	if (snapshot_is_haproxy_only(cluster->snapshot))
		return dry_run_hosts_haproxy(cluster, node)
			       ? dry_run_refuse(TRI_UNKNOWN,
						"it runs HAProxy, whose failover holter "
						"cannot simulate without Pacemaker")
			       : (struct dry_run_result){ .is_ready = false };
	if (node->pcmk == NULL)
		return dry_run_refuse(TRI_UNKNOWN,
				      "Pacemaker's status of this node is unavailable");
	struct job_values values = { .arena = arena };
	const struct job_view view = {
		.cluster = cluster, .path = path, .values = &values, .since_ms = -1
	};
	job_value_set(&values, JOB_NODE, node->name);
	const struct job_verdict verdict = job_conditions_judge(
		&view, job_values_fill(JOB_MAY_LEAVE("{node}"), &values, arena, NULL));
	job_values_done(&values);
	if (verdict.holds != TRI_TRUE)
		return dry_run_refuse(verdict.holds, arena_strdup(arena, verdict.why));
	if (node->pcmk->unclean == TRI_TRUE)
		return dry_run_refuse(TRI_UNKNOWN, "it is UNCLEAN, so it may still run resources");
	const char *unmanaged = dry_run_find_unmanaged(cluster, node->name);
	if (unmanaged != NULL)
		return dry_run_refuse(
			TRI_FALSE,
			arena_printf(arena, "%s is unmanaged, so Pacemaker would not move it",
				     unmanaged));
	return (struct dry_run_result){ .is_ready = false };
}

struct dry_run_result dry_run_check(const struct dry_run_query *query,
				    const struct snapshot *newest, const struct path *path,
				    struct arena *arena)
{
	if (path == NULL)
		return dry_run_refuse(TRI_UNKNOWN, "the cluster status is unavailable");
	const bool needs_haproxy = query->kind == DRY_RUN_DRAIN || snapshot_is_haproxy_only(newest);
	const char *stale = dry_run_find_stale(newest, needs_haproxy, arena);
	if (stale != NULL)
		return dry_run_refuse(TRI_UNKNOWN, stale);
	return query->kind == DRY_RUN_STOP ? dry_run_check_node(path, query->name, arena)
					   : (struct dry_run_result){ .is_ready = false };
}

/* For a node whose loss keeps quorum. Without corosync, it counts as loss_turns_quorum() does. */
static const char *dry_run_quorum(const struct cluster *cluster, const struct cluster_node *node,
				  struct arena *arena)
{
	const struct corosync *corosync = cluster->corosync;
	const bool has_votes =
		corosync != NULL && corosync->total_votes >= 0 && corosync->quorum >= 0;
	int members = 0;
	int left = 0;
	if (node == NULL || node->pcmk == NULL)
		return NULL;
	if (node->pcmk->type != PCMK_NODE_MEMBER)
		return "It has no quorum vote";
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *other = &cluster->nodes[i];
		if (pacemaker_node_is_member(other->pcmk)) {
			members++;
			left += other != node && other->pcmk->online == TRI_TRUE;
		}
	}
	int needed = members == 2 ? 1 : members / 2 + 1;
	if (has_votes) {
		needed = corosync->quorum;
		left = corosync->total_votes;
		if (node->coro != NULL && node->coro->member == TRI_TRUE)
			left -= node->coro->votes < 0 ? 1 : node->coro->votes;
	}
	const int margin = left - needed;
	return arena_printf(arena, "Quorum holds %s (%d vote%s left, %d needed%s)",
			    margin < 0    ? "only by the tie breaker"
			    : margin == 0 ? "with no margin"
					  : arena_printf(arena, "with a margin of %d", margin),
			    left, text_plural(left), needed,
			    has_votes ? "" : ", assuming one per node");
}

/* Resources that go to the same node in the same way. */
struct destination {
	const char *node;
	bool is_promotion;
	struct vec ids; /* const char * */
};

/* The outermost resource that a change takes to another node, or CLUSTER_NONE. */
static size_t dry_run_find_moved(const struct cluster *cluster, const struct preview_change *change)
{
	const struct simulated_action *action = &change->action;
	if (change->anyway || action->blocked || action->to == NULL ||
	    !text_is_choice("move|migrate|promote", action->action))
		return CLUSTER_NONE;
	const size_t index = cluster_resource_first(cluster, action->resource);
	return index == CLUSTER_NONE ? index : lookup_outermost(cluster, index);
}

/* Returns the destinations, beginning with that of resource `first` if it moves. */
static struct vec dry_run_list_moves(const struct cluster *cluster, const struct preview *preview,
				     size_t first, bool *first_moves)
{
	struct vec all = { 0 };
	const size_t count = preview->changes.count;
	for (size_t i = 0; i < 2 * count; i++) {
		const bool is_first_pass = i < count;
		const struct preview_change *change =
			preview_change_at(preview, is_first_pass ? i : i - count);
		const size_t moved = dry_run_find_moved(cluster, change);
		if (moved == CLUSTER_NONE || (moved == first) != is_first_pass)
			continue;
		/* No client notices where a fence device runs. */
		if (!is_first_pass && pacemaker_is_fence_device(cluster->resources[moved].pcmk))
			continue;
		*first_moves |= is_first_pass;
		const struct destination wanted = {
			.node = text_or(change->to_host, change->action.to),
			.is_promotion = same_text(change->action.action, "promote"),
		};
		struct destination *to = NULL;
		VEC_FOREACH (struct destination, known, &all) {
			if (same_text(known->node, wanted.node) &&
			    known->is_promotion == wanted.is_promotion)
				to = known;
		}
		if (to == NULL) {
			to = vec_push(&all, sizeof(*to));
			*to = wanted;
		}
		const char *id = cluster->resources[moved].pcmk->id;
		if (!text_is_among(to->ids.items, to->ids.count, id))
			VEC_PUSH(&to->ids, const char *, id);
	}
	return all;
}

/* Frees `all`. */
static const char *dry_run_describe_moves(struct vec *all, struct arena *arena)
{
	static const char *const verbs[2][2] = { { "moves to", "move to" },
						 { "is promoted on", "are promoted on" } };
	const char *text = NULL;
	size_t shown = 0;
	size_t more = 0;
	VEC_FOREACH (struct destination, to, all) {
		const struct names ids = { to->ids.items, to->ids.count };
		if (shown++ < DESTINATIONS)
			text = arena_printf(arena, "%s %s %s",
					    arena_join(arena, text, "; ",
						       statement_list_names(&ids, NAMED, arena)),
					    verbs[to->is_promotion][ids.count > 1], to->node);
		else
			more += ids.count;
		vec_done(&to->ids);
	}
	vec_done(all);
	return more == 0 ? text : arena_printf(arena, "%s; %zu more elsewhere", text, more);
}

/* The servers of a host that are in rotation, as BACKEND/SERVER. */
static struct names dry_run_list_servers(const struct cluster *cluster,
					 const struct cluster_node *node, struct arena *arena)
{
	const char **items = arena_array(arena, node->server_count + 1, sizeof(*items));
	struct names servers = { items, 0 };
	for (size_t i = 0; i < node->server_count; i++) {
		const struct hap_row *row = cluster->proxies[node->servers[i]].row;
		const char *name = arena_printf(arena, "%s/%s", row->proxy, row->name);
		if (hap_gets_clients(row) && !text_is_among(items, servers.count, name))
			items[servers.count++] = name;
	}
	return servers;
}

static void dry_run_add_caveat(struct dry_run_result *result, const char *text, struct arena *arena)
{
	result->caveat = arena_join(arena, result->caveat, ". ", text);
}

/* A preview has only what the plan changes, so it omits the requests that fail already. */
static void dry_run_add_losses(struct dry_run_result *result, const struct path *path,
			       struct arena *arena)
{
	const struct names names = dry_run_list_losses(path, arena);
	if (names.count > 0)
		dry_run_add_caveat(result,
				   arena_printf(arena, "Requests to %s are already failing",
						statement_list_names(&names, NAMED, arena)),
				   arena);
}

/* A node may stop if nothing stays down without it. */
static void dry_run_judge_stop(struct dry_run_result *result, const struct cluster *cluster,
			       const struct cluster_node *node, const struct plan *plan,
			       const struct preview *preview, struct arena *arena)
{
	const char *reason = job_forecast_stop(preview, arena);
	if (preview->data_loss != NULL)
		reason = arena_printf(arena, "data would be lost: %s", preview->data_loss);
	if (reason == NULL && result->severity == SEVERITY_CRITICAL)
		reason = result->impact;
	if (reason != NULL) {
		*result = dry_run_refuse(TRI_FALSE, reason);
		return;
	}
	result->quorum = dry_run_quorum(cluster, node, arena);
	if (node->pcmk == NULL) {
		dry_run_add_caveat(
			result, "Drain its HAProxy servers first; nothing else on it was checked",
			arena);
		return;
	}
	const bool has_servers = dry_run_list_servers(cluster, node, arena).count > 0;
	const bool drains = plan->evacuated.count > 0 && plan->undrainable == NULL;
	if (node->pcmk->online == TRI_TRUE || has_servers)
		result->first = drains ? "evacuate" : "standby";
	if (has_servers && !drains)
		dry_run_add_caveat(result,
				   "holter cannot drain its servers, so requests can fail until "
				   "the health checks notice",
				   arena);
}

struct dry_run_result dry_run_judge(const struct dry_run_query *query, const struct plan *plan,
				    const struct preview *preview, const struct path *path,
				    struct arena *arena)
{
	const struct cluster *cluster = path->cluster;
	const struct cluster_node *node = cluster_node_find(cluster, query->name);
	if (query->kind == DRY_RUN_STOP && node == NULL)
		return dry_run_refuse(TRI_UNKNOWN, "the cluster has no such node");
	const size_t target = query->kind == DRY_RUN_MOVE
				      ? cluster_resource_first(cluster, query->name)
				      : CLUSTER_NONE;
	bool moves = false;
	struct vec destinations = dry_run_list_moves(cluster, preview, target, &moves);
	struct dry_run_result result = {
		.is_ready = true,
		.is_ok = TRI_TRUE,
		.moves = dry_run_describe_moves(&destinations, arena),
	};
	result.impact = summary_text(plan, preview, &result.severity);
	if (preview->traffic.doubt != NULL)
		result.caveat = arena_printf(arena, "The full impact is unknown: %s",
					     preview->traffic.doubt);
	if (query->kind == DRY_RUN_STOP || query->kind == DRY_RUN_DRAIN)
		dry_run_add_losses(&result, path, arena);
	if (query->kind == DRY_RUN_STOP) {
		result.downtime = summary_downtime(plan, preview, &result.besides);
		dry_run_judge_stop(&result, cluster, node, plan, preview, arena);
		return result;
	}
	if (preview->data_loss != NULL) {
		result.severity = SEVERITY_CRITICAL;
		result.impact =
			arena_printf(arena, "DATA LOSS: %s. %s", preview->data_loss, result.impact);
	}
	if (query->kind == DRY_RUN_MOVE && !moves) {
		result.is_ok = TRI_FALSE;
		result.reason = "no other node would take it over";
		if (result.severity == SEVERITY_OK)
			result.impact = NULL;
	}
	return result;
}

static void dry_run_on_preview(void *user, struct preview *preview)
{
	struct dry_run *run = user;
	run->job = NULL;
	const struct path *path = engine_path(run->engine);
	if (!preview->ok) {
		run->result =
			dry_run_refuse(TRI_UNKNOWN, arena_strdup(run->arena, preview->error.text));
	} else if (path == NULL) {
		run->result = dry_run_refuse(TRI_UNKNOWN, "the cluster status is unavailable");
	} else {
		preview_judge(preview, run->plan, engine_cluster(run->engine), path);
		run->result = dry_run_judge(&run->query, run->plan, preview, path, run->arena);
	}
	preview_free(preview);
	if (run->done != NULL)
		run->done(run->user);
}

static struct plan *dry_run_plan(const struct dry_run *run, const char *command,
				 const struct names *targets, struct error *err)
{
	struct command_input input = {
		.cluster = engine_cluster(run->engine),
		.command = command_find(command, err),
		.values = { targets->items[0],
			    run->query.kind == DRY_RUN_BAN ? run->query.node : NULL },
		.targets = targets->count > 1 ? targets->items : NULL,
		.target_count = targets->count > 1 ? targets->count : 0,
		.now_ms = clock_wall_ms(),
	};
	return command_plan(&input, err);
}

/* Sets the plan, or the result if there is nothing to take off the node. */
static void dry_run_plan_stop(struct dry_run *run, const struct names *target, struct error *err)
{
	const struct cluster *cluster = engine_cluster(run->engine);
	const struct cluster_node *node = cluster_node_find(cluster, run->query.name);
	const struct names servers = dry_run_list_servers(cluster, node, run->arena);
	const struct condition empty = { .kind = CONDITION_EMPTY, .name = node->name };
	const bool is_idle = node->pcmk == NULL
				     ? servers.count == 0
				     : node->pcmk->standby == TRI_TRUE &&
					       condition_judge(cluster, &empty) == TRI_TRUE;
	if (node->pcmk != NULL)
		run->plan = dry_run_plan(run, "evacuate", target, err);
	else if (!is_idle)
		run->plan = dry_run_plan(run, "server-drain", &servers, err);
	/* If a server cannot be drained, its resource can still be moved. */
	if (run->plan == NULL && !is_idle && node->pcmk != NULL)
		run->plan = dry_run_plan(run, "standby", target, err);
	if (run->plan != NULL || !is_idle)
		return;
	run->result = (struct dry_run_result){
		.is_ready = true,
		.is_ok = TRI_TRUE,
		.impact = node->pcmk == NULL
				  ? "No outage: none of its HAProxy servers is in rotation"
				  : "No outage: it is in standby and runs no resources",
		.quorum = dry_run_quorum(cluster, node, run->arena),
	};
	dry_run_add_losses(&run->result, engine_path(run->engine), run->arena);
}

static void dry_run_begin(struct dry_run *run, struct io *io)
{
	static const char *const commands[] = {
		[DRY_RUN_MOVE] = "move", [DRY_RUN_BAN] = "ban", [DRY_RUN_DRAIN] = "server-drain"
	};
	const char *name = run->query.name;
	const struct names target = { &name, 1 };
	struct error err;
	if (run->query.kind == DRY_RUN_STOP)
		dry_run_plan_stop(run, &target, &err);
	else
		run->plan = dry_run_plan(run, commands[run->query.kind], &target, &err);
	if (run->plan != NULL)
		run->job = preview_start(io, engine_source(run->engine, SECTION_PACEMAKER, NULL),
					 engine_recording(run->engine), run->plan,
					 engine_cluster(run->engine), dry_run_on_preview, run);
	else if (!run->result.is_ready)
		run->result = dry_run_refuse(TRI_UNKNOWN, arena_strdup(run->arena, err.text));
}

struct dry_run *dry_run_start(struct io *io, const struct engine *engine,
			      const struct dry_run_query *query, void (*done)(void *user),
			      void *user)
{
	struct dry_run *run = xcalloc(1, sizeof(*run));
	*run = (struct dry_run){
		.engine = engine, .query = *query, .arena = arena_new(), .user = user
	};
	run->result = dry_run_check(query, engine_world(engine).snapshot, engine_path(engine),
				    run->arena);
	if (!run->result.is_ready)
		dry_run_begin(run, io);
	run->done = done;
	return run;
}

const struct dry_run_result *dry_run_result(const struct dry_run *run)
{
	return &run->result;
}

void dry_run_free(struct dry_run *run)
{
	if (run == NULL)
		return;
	preview_cancel(run->job);
	plan_free(run->plan);
	arena_free(run->arena);
	free(run);
}

struct names dry_run_describe(const struct dry_run_result *result, struct arena *arena)
{
	const char *const parts[] = { result->impact, result->caveat, result->moves,
				      result->quorum };
	const char **items = arena_array(arena, ARRAY_SIZE(parts), sizeof(*items));
	struct names sentences = { items, 0 };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		if (parts[i] != NULL)
			items[sentences.count++] = arena_printf(arena, "%s.", parts[i]);
	}
	return sentences;
}
