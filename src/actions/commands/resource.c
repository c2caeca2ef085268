/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on a resource where it is: start, stop, restart, manage, unmanage, maintenance, cleanup, refresh, fail counts. */

#include <string.h>
#include <sys/param.h>

#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/resource_meta.h"
#include "actions/commands/setting_check.h"
#include "actions/commands/settings.h"
#include "actions/commands/top_level.h"
#include "base/attr.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/pacemaker.h"
#include "model/placement/constraint_pair.h"
#include "model/tri.h"

#define PROBE_LIMIT_MS       ((int64_t)120000)
#define OPERATION_TIMEOUT_MS ((int64_t)20000) /* Pacemaker's default */

#define TARGET_ROLE "target-role"
#define MAINTENANCE "maintenance"

/* What of the named resource Pacemaker's settings are of: the clone, for one of its instances. CLUSTER_NONE with `err`. */
static size_t find_whole(const struct command_input *input, const char **id, struct error *err)
{
	size_t named = lookup_resource(input->cluster, input->values[0], err);
	if (named == CLUSTER_NONE)
		return CLUSTER_NONE;
	size_t whole = lookup_whole(input->cluster, named);
	*id = input->cluster->resources[whole].pcmk->id;
	return whole;
}

/* Makes that the plan's target. Returns its id. */
static const char *aim_at_whole(const struct command_input *input, struct plan *plan, size_t *whole)
{
	const char *id = "";
	size_t named = lookup_resource(input->cluster, input->values[0], NULL);
	*whole = find_whole(input, &id, NULL);
	plan->target = arena_strdup(plan->arena, id);
	if (*whole != named)
		plan_note_add(plan, "%s is part of %s; the command applies to all its members",
			      input->cluster->resources[named].pcmk->id, id);
	return plan->target;
}

static bool runs(const struct cluster *cluster, const char *id)
{
	const struct condition running = { .kind = CONDITION_RUNNING, .name = id };
	return condition_judge(cluster, &running) == TRI_TRUE;
}

/* Whether a target role keeps it stopped, wherever that is said. */
static bool is_kept_stopped(const struct cluster *cluster, size_t index, const char *id)
{
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	if (lookup_cib(cluster, id) != NULL)
		return resource_meta_is_stopped(cluster, id, NULL);
	return cluster->cib == NULL &&
	       (r->disabled == TRI_TRUE || value_role(r->target_role) == PCMK_ROLE_STOPPED);
}

/* Whether a rule of the CIB stops it for a time: no value of its own ends that for certain. */
static bool is_stopped_by_rule(const struct cluster *cluster, size_t index, const char *id)
{
	const struct cib_resource *cib = lookup_cib(cluster, id);
	const struct cib_pair *pair = cib == NULL ? NULL : cib_pair_find(&cib->meta, TARGET_ROLE);
	bool stopped = pcmk_is_disabled(cluster->resources[index].pcmk);
	return stopped && pair != NULL && pair->conditional;
}

static bool can_start(const struct command_input *input, struct error *err)
{
	const char *id;
	size_t whole = find_whole(input, &id, err);
	if (whole == CLUSTER_NONE)
		return false;
	if (is_stopped_by_rule(input->cluster, whole, id))
		return error_set(err, "%s is stopped by a rule in the CIB", id);
	return is_kept_stopped(input->cluster, whole, id) ||
	       error_set(err, "%s is not disabled by target-role%s", id,
			 runs(input->cluster, id) ? " and is already running"
						  : "; see its problems for why it is not running");
}

static bool plan_start(const struct command_input *input, struct plan *plan,
		       UNUSED struct error *err)
{
	size_t whole;
	const char *id = aim_at_whole(input, plan, &whole);
	plan_summarize(plan, ACTION_START, "%s", id);
	top_level_start(input, plan, id);
	return true;
}

static bool can_stop(const struct command_input *input, struct error *err)
{
	const char *id;
	if (find_whole(input, &id, err) == CLUSTER_NONE)
		return false;
	return top_level_can_stop(input->cluster, id) ||
	       error_set(err, "%s is already stopped (target-role=Stopped)", id);
}

static bool plan_stop(const struct command_input *input, struct plan *plan,
		      UNUSED struct error *err)
{
	size_t whole;
	const char *id = aim_at_whole(input, plan, &whole);
	top_level_stop(input, plan, id);
	plan_summarize(plan, ACTION_STOP, "%s", id);
	return true;
}

/* Whether a step sets a meta attribute of a resource that is `id` or within it. */
static bool is_setting_of(const struct command_input *input, const struct step *step,
			  const char *id)
{
	return step->change.kind == CHANGE_META &&
	       lookup_is_within(input->cluster, step->change.entity, id);
}

/* Adds the steps that give back the roles which an interrupted restart took away. Returns how many. */
static size_t add_interrupted(const struct command_input *input, struct plan *plan, const char *id)
{
	size_t count = 0;
	for (size_t i = 0; i < input->earlier_count; i++) {
		if (!is_setting_of(input, &input->earlier[i], id))
			continue;
		plan_add_steps(plan, &input->earlier[i], 1);
		count++;
	}
	return count;
}

static void await_stop(struct plan *plan, const char *id)
{
	const struct condition stopped = { .kind = CONDITION_STOPPED, .name = id };
	struct step *step =
		plan_wait(plan, arena_printf(plan->arena, "wait for %s to stop", id), &stopped, 0);
	step->go_on = step->needed = true;
}

/* The roles are given back whatever became of the stop, and with the last of them all is taken back. */
static void end_restart(struct plan *plan, const char *id, size_t first)
{
	const struct condition running = { .kind = CONDITION_RUNNING, .name = id };
	struct step *steps = plan->steps.items;
	for (size_t i = first; i < plan->steps.count; i++) {
		if (steps[i].undo_count == 0)
			steps[i].undo_reason = NULL;
	}
	struct step *last = vec_last(&plan->steps, sizeof(*last));
	last->undo_reason = "a restart cannot be undone";
	last->settles = plan->steps.count - 1 - first;
	plan_expect(plan, &running);
}

/* Whether it runs, and would stop and start now. */
static bool check_restart(const struct cluster *cluster, size_t whole, const char *id,
			  struct error *err)
{
	struct error why;
	if (!runs(cluster, id))
		return error_set(err, "%s is not running", id);
	if (cluster->cib == NULL)
		return error_set(err,
				 "the CIB is unavailable, so the current target-role is unknown");
	return !resource_meta_is_left_alone(cluster, whole, &why) ||
	       error_set(err, "%s cannot stop yet: %s", id, why.text);
}

/* What was interrupted is judged by what is left of it. */
static bool can_restart(const struct command_input *input, struct error *err)
{
	const char *id;
	size_t whole = find_whole(input, &id, err);
	return whole != CLUSTER_NONE &&
	       (input->earlier_count > 0 || check_restart(input->cluster, whole, id, err));
}

/* Steps of our own: crm_resource --restart that is killed leaves the resource stopped. */
static bool plan_restart(const struct command_input *input, struct plan *plan, struct error *err)
{
	size_t whole;
	const char *id = aim_at_whole(input, plan, &whole);
	plan_summarize(plan, ACTION_RESTART, "%s", id);
	size_t first = plan->steps.count;
	if (input->earlier_count > 0) {
		await_stop(plan, id);
		if (add_interrupted(input, plan, id) == 0)
			plan->steps.count = first;
		else if (input->cluster->cib != NULL &&
			 !resource_meta_is_stopped(input->cluster, id, NULL))
			return error_set(err, "%s is no longer disabled; nothing left to do", id);
	}
	if (plan->steps.count > first) {
		end_restart(plan, id, first);
		return true;
	}
	if (!check_restart(input->cluster, whole, id, err))
		return false;
	size_t stops = top_level_stop(input, plan, id);
	await_stop(plan, id);
	top_level_undo_settings(plan, first, stops, id);
	end_restart(plan, id, first);
	return true;
}

static bool can_change_managed(const struct command_input *input, bool managed, struct error *err)
{
	const char *id;
	size_t whole = find_whole(input, &id, err);
	if (whole == CLUSTER_NONE)
		return false;
	const struct condition wanted = { .kind = CONDITION_MANAGED,
					  .name = id,
					  .wanted = managed };
	if (condition_judge(input->cluster, &wanted) == TRI_TRUE)
		return error_set(err, "%s is already %s", id, managed ? "managed" : "unmanaged");
	/* Pacemaker calls that unmanaged, too, though no setting says so. */
	return !managed || top_level_is_set_unmanaged(input->cluster, id) ||
	       !lookup_is_blocked(input->cluster, whole) ||
	       error_set(err, "%s is blocked by a failure; clean up the failure instead", id);
}

static bool can_manage(const struct command_input *input, struct error *err)
{
	return can_change_managed(input, true, err);
}

static bool can_unmanage(const struct command_input *input, struct error *err)
{
	return can_change_managed(input, false, err);
}

static bool plan_managed(const struct command_input *input, struct plan *plan, bool managed)
{
	size_t whole;
	const char *id = aim_at_whole(input, plan, &whole);
	const struct condition wanted = { .kind = CONDITION_MANAGED,
					  .name = id,
					  .wanted = managed };
	plan_summarize(plan, ACTION_OTHER, "%smanage %s", managed ? "" : "un", id);
	top_level_manage(input, plan, id, managed);
	plan_expect(plan, &wanted);
	return true;
}

static bool plan_manage(const struct command_input *input, struct plan *plan,
			UNUSED struct error *err)
{
	return plan_managed(input, plan, true);
}

static bool plan_unmanage(const struct command_input *input, struct plan *plan,
			  UNUSED struct error *err)
{
	return plan_managed(input, plan, false);
}

static bool resource_can_maintenance(const struct command_input *input, struct error *err)
{
	const struct cluster *cluster = input->cluster;
	bool on = strcmp(input->values[0], "on") == 0;
	size_t named = lookup_resource(cluster, input->values[1], err);
	if (named == CLUSTER_NONE || !setting_check_cib(cluster, err))
		return false;
	const char *id = cluster->resources[lookup_whole(cluster, named)].pcmk->id;
	const struct cib_resource *whole = lookup_cib(cluster, id);
	if (whole == NULL)
		return error_set(err, "the configuration of %s is unknown", id);
	bool differs = false;
	for (const struct cib_resource *r = whole; r != NULL;
	     r = resource_meta_next_member(cluster->cib, whole, r)) {
		const struct cib_pair *own;
		if (!setting_check_own(&r->meta, r->id, MAINTENANCE, &own, err))
			return false;
		differs = differs || value_true(cib_value(&r->meta, MAINTENANCE)) != on;
	}
	return differs || error_set(err, "%s is %s in maintenance", id, on ? "already" : "not");
}

static bool resource_plan_maintenance(const struct command_input *input, struct plan *plan,
				      UNUSED struct error *err)
{
	struct command_input named = *input;
	size_t whole;
	bool on = strcmp(input->values[0], "on") == 0;
	named.values[0] = input->values[1];
	const char *id = aim_at_whole(&named, plan, &whole);
	plan_summarize(plan, on ? ACTION_PUT : ACTION_TAKE, "%s %s maintenance", id,
		       on ? "in" : "out of");
	top_level_maintain(input, plan, id, on);
	return true;
}

/* More are counted, and not named. */
#define PROBES_NAMED 8

/* Pacemaker records a failure inside a bundle on the guest, but operators name its host. */
static bool resource_is_at(const struct cluster *cluster, const char *recorded, const char *node)
{
	return same_or_any(node, recorded) || same_text(bundle_host(cluster, recorded), node);
}

/* The next operation, at `at` or after it, that failed on a node, of the whole group, clone or bundle (NULL: of everything,
 * everywhere); NULL: no more. */
static const struct pcmk_failure *next_failure(const struct cluster *cluster, const char *whole,
					       const char *node, size_t *at)
{
	while (*at < cluster->pacemaker->failure_count) {
		const struct pcmk_failure *f = &cluster->pacemaker->failures[(*at)++];
		if (f->node != NULL && resource_is_at(cluster, f->node, node) &&
		    (whole == NULL ||
		     (f->resource != NULL && lookup_is_within(cluster, f->resource, whole))))
			return f;
	}
	return NULL;
}

/* What a cleanup checks anew: the operations that failed. */
static void note_probes(const struct cluster *cluster, struct plan *plan, const char *whole,
			const char *node)
{
	size_t count = 0;
	size_t at = 0;
	for (const struct pcmk_failure *f; (f = next_failure(cluster, whole, node, &at)) != NULL;) {
		const char *name = pcmk_failed_name(f);
		if (count++ < PROBES_NAMED)
			plan_note_add(plan, "%s will be re-probed on %s, where its %s failed",
				      text_or(name, "a resource"), bundle_host(cluster, f->node),
				      text_or(f->task, "operation"));
	}
	if (count > PROBES_NAMED)
		plan_note_add(plan, "%zu more resources will be re-probed", count - PROBES_NAMED);
}

/* Whether a cleanup or refresh erases the history of a running resource, but may leave that of
 * those that need it. */
static bool resource_erases_history(const struct cluster *cluster, const struct step *step,
				    size_t leaf, const struct map *failed)
{
	const struct pcmk_resource *r = cluster->resources[leaf].pcmk;
	if (!pcmk_is_running(r) ||
	    (step->simulate_node != NULL && !pcmk_is_on(r, step->simulate_node)))
		return false;
	if (step->call.kind == STEP_CALL_CLEANUP && map_get(failed, r->id) == MAP_NONE)
		return false;
	if (step->simulate_resource == NULL)
		return step->call.kind == STEP_CALL_CLEANUP || step->simulate_node != NULL;
	const size_t whole = lookup_outermost(cluster, leaf);
	return lookup_is_within(cluster, step->simulate_resource,
				cluster->resources[whole].pcmk->id);
}

/* Adds the ids of resources that have a failure on the node where they are running. */
static void resource_list_failed(const struct cluster *cluster, struct map *failed)
{
	size_t at = 0;
	for (const struct pcmk_failure *f; (f = next_failure(cluster, NULL, NULL, &at)) != NULL;) {
		const size_t index = f->resource == NULL ? CLUSTER_NONE
							 : lookup_resource_id(cluster, f->resource);
		if (index != CLUSTER_NONE && pcmk_is_on(cluster->resources[index].pcmk, f->node))
			map_add(failed, f->resource, index);
	}
}

/* Without its connection's history, a guest node is offline with active resources, and Pacemaker
 * restarts its container before the probe can correct that (ClusterLabs/pacemaker#1271). For a
 * container or the connection of a remote node, it waits for the probe. */
static void resource_find_guests(const struct cluster *cluster, const struct step *step,
				 struct vec *guests)
{
	struct map failed = { 0 };
	resource_list_failed(cluster, &failed);
	for (size_t i = 0; i < cluster->pacemaker->node_count; i++) {
		const struct pcmk_node *guest = &cluster->pacemaker->nodes[i];
		if (guest->container == NULL || guest->resources_running == 0)
			continue;
		const size_t connection = lookup_resource_id(cluster, guest->name);
		if (connection != CLUSTER_NONE &&
		    resource_erases_history(cluster, step, connection, &failed))
			VEC_PUSH(guests, const struct pcmk_node *, guest);
	}
	map_done(&failed);
}

/* The bundle or container that has to be unmanaged, so that a guest is not fenced. NULL: it is
 * unmanaged already, and not one of the `shields`. */
static const char *resource_find_shield(const struct cluster *cluster,
					const struct pcmk_node *guest, const struct map *shields)
{
	const size_t container = lookup_resource_id(cluster, guest->container);
	if (container == CLUSTER_NONE)
		return NULL;
	const char *id = cluster->resources[lookup_whole(cluster, container)].pcmk->id;
	const bool is_managed = cluster->resources[container].pcmk->managed != TRI_FALSE;
	return is_managed || map_get(shields, id) != MAP_NONE ? id : NULL;
}

/* Takes over what an interrupted run has left unmanaged, with that run's undo. */
static void resource_resume_shields(const struct command_input *input, struct plan *plan,
				    struct map *shields)
{
	for (size_t i = 0; i < input->earlier_count; i++) {
		const struct step *undo = &input->earlier[i];
		if (undo->change.kind != CHANGE_META)
			continue;
		const char *id = arena_strdup(plan->arena, undo->change.entity);
		map_add(shields, id, 0);
		struct step *step =
			set_meta(input, plan, arena_printf(plan->arena, "keep %s unmanaged", id),
				 id, undo->change.name, "false");
		step->undo = plan_copy_tool_step(plan, undo);
		step->undo_count = 1;
		step->undo_reason = NULL;
	}
}

/* Unmanages what runs the guests, and adds the other guests' names to `erased`. An UNCLEAN guest
 * has to be fenced anyway. Returns whether it has unmanaged any. */
static bool resource_shield_guests(const struct command_input *input, struct plan *plan,
				   const struct vec *guests, struct vec *erased)
{
	struct map shields = { 0 };
	resource_resume_shields(input, plan, &shields);
	VEC_FOREACH (const struct pcmk_node *const, guest, guests) {
		const char *shield = resource_find_shield(input->cluster, *guest, &shields);
		if (shield == NULL || (*guest)->unclean == TRI_TRUE) {
			VEC_PUSH(erased, const char *, arena_strdup(plan->arena, (*guest)->name));
		} else if (map_add(&shields, shield, 0)) {
			top_level_manage(input, plan, arena_strdup(plan->arena, shield), false);
			plan_note_add(plan,
				      "%s is unmanaged during the re-probe, or Pacemaker would "
				      "restart the guest node",
				      shield);
		}
	}
	const bool has_shield = shields.used > 0;
	map_done(&shields);
	return has_shield;
}

/* The last healthy member of a group whose history the step erases; NULL if none, or no group. */
static const char *resource_find_erased_member(const struct cluster *cluster,
					       const struct step *step, const char *id,
					       const struct map *failed)
{
	const size_t group = lookup_resource_id(cluster, id);
	const char *last = NULL;
	if (group == CLUSTER_NONE || cluster->resources[group].pcmk->kind != PCMK_GROUP)
		return NULL;
	for (size_t i = lookup_first_leaf(cluster, group); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, group, i)) {
		const struct pcmk_resource *member = cluster->resources[i].pcmk;
		if (member->failed != TRI_TRUE && resource_erases_history(cluster, step, i, failed))
			last = member->id;
	}
	return last;
}

/* The scheduler takes a resource without history for stopped. What is ordered after that resource
 * waits for its probe, but what is ordered after its group is restarted at once. */
static void resource_find_restarts(const struct cluster *cluster, struct plan *plan,
				   const struct step *step, struct vec *erased)
{
	if (cluster->cib == NULL)
		return;
	struct arena *scratch = arena_new();
	const struct constraint_pairs orders =
		constraint_pair_expand(cluster->cib, CIB_ORDER, scratch);
	struct map failed = { 0 };
	resource_list_failed(cluster, &failed);
	for (size_t i = 0; i < orders.count; i++) {
		const struct constraint_pair *order = &orders.items[i];
		const char *group = cluster->cib->resources[order->first].id;
		const char *then = cluster->cib->resources[order->then].id;
		const struct condition managed = { .kind = CONDITION_MANAGED,
						   .name = then,
						   .wanted = true };
		if (order->score == 0 || order->constraint->symmetrical == TRI_FALSE ||
		    !same_text(text_or(order->first_role, "start"), "start"))
			continue;
		const char *member = resource_find_erased_member(cluster, step, group, &failed);
		if (member == NULL || !runs(cluster, then) ||
		    condition_judge(cluster, &managed) == TRI_FALSE)
			continue;
		VEC_PUSH(erased, const char *, arena_strdup(plan->arena, member));
		plan_warn(plan,
			  "Pacemaker restarts %s when a member of %s is re-probed; to avoid that, "
			  "unmanage %s first and manage it afterward",
			  then, group, then);
	}
	map_done(&failed);
	arena_free(scratch);
}

static void resource_await_probe(struct plan *plan, const struct condition *until)
{
	char text[512];
	struct step *wait = plan_wait(plan,
				      arena_printf(plan->arena, "wait until %s",
						   condition_text(until, text, sizeof(text))),
				      until, PROBE_LIMIT_MS);
	wait->go_on = wait->needed = true;
}

/* Takes back the `count` settings from step `first` on. */
static void resource_end_shield(struct plan *plan, size_t first, size_t count)
{
	for (size_t i = first + count; i-- > first;)
		plan_add_steps(plan, plan_step(plan, i)->undo, plan_step(plan, i)->undo_count);
	/* Repeating one of these does no harm, so none may prevent an undo. */
	struct step *steps = plan->steps.items;
	for (size_t i = first + count; i < plan->steps.count; i++)
		steps[i].undo_reason = NULL;
	steps[plan->steps.count - 1].settles = plan->steps.count - 1 - first;
}

/* The longest that a recovery in place may take: a demotion, a stop, a start and a promotion. */
static int64_t resource_timeout_ms(const struct cluster *cluster, const struct cib_resource *r)
{
	if (r == NULL)
		return PROBE_LIMIT_MS;
	int64_t longest_ms = value_ms(cib_value(&cluster->cib->operation_defaults, "timeout"),
				      OPERATION_TIMEOUT_MS);
	for (size_t i = 0; i < r->operation_count; i++)
		longest_ms = MAX(longest_ms, r->operations[i].timeout_ms);
	return 4 * longest_ms;
}

/* A controller that deletes a resource during its start can crash (seen with Pacemaker 2.1.5).
 * A record that outlasts the timeout is stale, and erasing it is the cure. */
static void resource_await_operations(const struct cluster *cluster, struct plan *plan,
				      const struct step *step)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->role < PCMK_ROLE_STARTING || r->id == NULL || r->node_count == 0 ||
		    (step->simulate_node != NULL && !pcmk_is_on(r, step->simulate_node)))
			continue;
		const char *whole = cluster->resources[lookup_outermost(cluster, i)].pcmk->id;
		size_t at = 0;
		if ((step->simulate_resource != NULL &&
		     !lookup_is_within(cluster, step->simulate_resource, whole)) ||
		    (step->call.kind == STEP_CALL_CLEANUP &&
		     next_failure(cluster, whole, r->nodes[0], &at) == NULL))
			continue;
		const struct pcmk_node *node = pcmk_node_find(cluster->pacemaker, r->nodes[0]);
		if (!pacemaker_node_is_online(node))
			continue;
		const struct condition settled = { .kind = CONDITION_SETTLED,
						   .name = arena_strndup(plan->arena, r->id,
									 name_base_len(r->id)),
						   .place = arena_strdup(plan->arena, r->nodes[0]),
						   .wanted = true };
		plan_wait(plan,
			  arena_printf(plan->arena, "wait for the pending operation of %s on %s",
				       settled.name, settled.place),
			  &settled, resource_timeout_ms(cluster, cluster->resources[i].cib))
			->go_on = true;
	}
}

/* A refresh erases no failure, so only a new call shows that a guest's connection was probed. */
static void resource_await_connection(const struct cluster *cluster, struct plan *plan,
				      const char *guest)
{
	const struct pcmk_resource *r = cluster->resources[lookup_resource_id(cluster, guest)].pcmk;
	const char *host = pacemaker_first_node(r);
	const struct condition probed = { .kind = CONDITION_PROBED,
					  .name = guest,
					  .place = arena_strdup(plan->arena, host),
					  .number = condition_last_call(cluster, guest, host),
					  .wanted = true };
	resource_await_probe(plan, &probed);
}

/* Adds a step that erases history, with what the guest nodes behind it need. */
static void resource_add_forget(const struct command_input *input, struct plan *plan,
				struct step step)
{
	const struct condition gone = { .kind = CONDITION_NO_FAILURE,
					.name = step.simulate_resource,
					.place = step.simulate_node };
	resource_await_operations(input->cluster, plan, &step);
	const size_t first = plan->steps.count;
	struct vec guests = { 0 };
	struct vec erased = { 0 };
	resource_find_guests(input->cluster, &step, &guests);
	const bool is_shielded = resource_shield_guests(input, plan, &guests, &erased);
	resource_find_restarts(input->cluster, plan, &step, &erased);
	if (erased.count > 0) {
		VEC_PUSH(&erased, const char *, NULL);
		step.simulate_erased = vec_give(&erased, sizeof(const char *), plan->arena);
	}
	const size_t settings = plan->steps.count - first;
	step.go_on = is_shielded;
	VEC_PUSH(&plan->steps, struct step, step);
	plan_expect(plan, &gone);
	if (is_shielded)
		resource_await_probe(plan, &gone);
	VEC_FOREACH (const struct pcmk_node *const, guest, &guests) {
		const struct condition back = { .kind = CONDITION_RUNNING,
						.name = arena_strdup(plan->arena, (*guest)->name) };
		plan_expect(plan, &back);
		if (is_shielded && step.call.kind == STEP_CALL_REFRESH)
			resource_await_connection(input->cluster, plan, back.name);
		if (is_shielded)
			resource_await_probe(plan, &back);
	}
	vec_done(&guests);
	if (is_shielded)
		resource_end_shield(plan, first, settings);
}

/* One run of crm_resource that forgets history: of a resource or all, on a node or every one. */
static void forget(const struct command_input *input, struct plan *plan, enum step_call_kind kind,
		   const char *id, const char *node)
{
	const char *all = kind == STEP_CALL_CLEANUP ? "failed resources" : "all resources";
	const char *what = text_or(id, all);
	const char *text =
		node == NULL
			? arena_printf(plan->arena,
				       "clear the history of %s and re-probe on all nodes", what)
			: arena_printf(plan->arena, "clear the history of %s and re-probe on %s",
				       what, node);
	const char **argv = arena_array(plan->arena, 5, sizeof(*argv));
	size_t n = 0;
	argv[n++] = "crm_resource";
	argv[n++] = kind == STEP_CALL_CLEANUP ? "--cleanup" : "--refresh";
	if (id != NULL)
		argv[n++] = option_word(plan, "resource", id);
	if (node != NULL)
		argv[n++] = option_word(plan, "node", node);
	node = arena_strdup(plan->arena, node);
	resource_add_forget(input, plan,
			    (struct step){ .kind = STEP_TOOL,
					   .text = text,
					   .argv = argv,
					   .simulate = SIMULATE_FORGET,
					   .simulate_resource = id,
					   .simulate_node = node,
					   .call = { kind, id, node } });
}

/* crm_resource takes a node literally, so each failed replica on a host needs its own cleanup. */
static void resource_clean_guests(const struct command_input *input, struct plan *plan,
				  const char *id, const char *whole, const char *host)
{
	struct map guests = { 0 };
	size_t at = 0;
	for (const struct pcmk_failure *f;
	     (f = next_failure(input->cluster, whole, host, &at)) != NULL;) {
		if (!same_text(f->node, host) && map_add(&guests, f->node, 0))
			forget(input, plan, STEP_CALL_CLEANUP, id, f->node);
	}
	map_done(&guests);
}

/* The tool forgets, for a member, what is known of its whole group, clone or bundle. */
static void note_whole(const struct cluster *cluster, struct plan *plan, size_t index)
{
	size_t whole = lookup_outermost(cluster, index);
	if (whole != index)
		plan_note_add(plan, "this re-probes all of %s", cluster->resources[whole].pcmk->id);
}

/* Any resource and node can be asked to forget, also where nothing has failed. */
static bool can_forget(const struct command_input *input, struct error *err)
{
	const char *resource = input->values[0];
	const char *node = input->values[1];
	return (resource == NULL ||
		lookup_resource(input->cluster, resource, err) != CLUSTER_NONE) &&
	       (node == NULL || lookup_node(input->cluster, node, err) != NULL);
}

static bool plan_forget(const struct command_input *input, struct plan *plan,
			enum step_call_kind kind)
{
	const char *id = NULL;
	const char *whole = NULL;
	const char *node = input->values[1];
	if (input->values[0] != NULL) {
		size_t index = lookup_resource(input->cluster, input->values[0], NULL);
		size_t len = strcspn(input->cluster->resources[index].pcmk->id, ":");
		id = arena_strndup(plan->arena, input->cluster->resources[index].pcmk->id, len);
		plan->risk = RISK_LOW;
		note_whole(input->cluster, plan, index);
		index = lookup_outermost(input->cluster, index);
		whole = input->cluster->resources[index].pcmk->id;
	}
	plan_summarize(plan, kind == STEP_CALL_CLEANUP ? ACTION_CLEAN_UP : ACTION_REFRESH, "%s%s",
		       text_or(id, "all resources"), arena_prefixed(plan->arena, " on ", node));
	if (kind == STEP_CALL_CLEANUP)
		note_probes(input->cluster, plan, whole, node);
	if (kind == STEP_CALL_CLEANUP && node != NULL)
		resource_clean_guests(input, plan, id, whole, node);
	forget(input, plan, kind, id, node);
	return true;
}

static bool plan_cleanup(const struct command_input *input, struct plan *plan,
			 UNUSED struct error *err)
{
	return plan_forget(input, plan, STEP_CALL_CLEANUP);
}

static bool can_node_cleanup(const struct command_input *input, struct error *err)
{
	const char *node = input->values[0];
	size_t at = 0;
	if (lookup_node(input->cluster, node, err) == NULL)
		return false;
	return input->earlier_count > 0 || next_failure(input->cluster, NULL, node, &at) != NULL ||
	       error_set(err, "no failures are recorded on %s", node);
}

static bool plan_node_cleanup(const struct command_input *input, struct plan *plan,
			      UNUSED struct error *err)
{
	const char *node = arena_strdup(plan->arena, input->values[0]);
	note_probes(input->cluster, plan, NULL, node);
	plan_summarize(plan, ACTION_CLEAN_UP, "all failures on %s", node);
	resource_clean_guests(input, plan, NULL, NULL, node);
	forget(input, plan, STEP_CALL_CLEANUP, NULL, node);
	return true;
}

static bool plan_refresh(const struct command_input *input, struct plan *plan,
			 UNUSED struct error *err)
{
	return plan_forget(input, plan, STEP_CALL_REFRESH);
}

/* The next history, at `at` or after it, with failures of this resource that count, on a node (NULL: on any); NULL: no
 * more. */
static const struct pcmk_history *next_counted(const struct cluster *cluster, const char *id,
					       const char *node, size_t *at)
{
	while (*at < cluster->pacemaker->history_count) {
		const struct pcmk_history *h = &cluster->pacemaker->history[(*at)++];
		if (h->fail_count > 0 && h->node != NULL && h->resource != NULL &&
		    lookup_is_within(cluster, h->resource, id) && same_or_any(node, h->node))
			return h;
	}
	return NULL;
}

static bool can_fail_count(const struct command_input *input, struct error *err)
{
	const struct cluster *cluster = input->cluster;
	char lag[64];
	const char *node = input->values[2];
	size_t at = 0;
	size_t named = lookup_resource(cluster, input->values[1], err);
	if (named == CLUSTER_NONE || (node != NULL && lookup_node(cluster, node, err) == NULL))
		return false;
	const char *id = cluster->resources[named].pcmk->id;
	return strcmp(input->values[0], "reset") != 0 ||
	       next_counted(cluster, id, node, &at) != NULL ||
	       error_set(err, "%s: fail count 0 on %s%s", id, text_or(node, "all nodes"),
			 pcmk_history_lag(cluster->pacemaker, lag, sizeof(lag)));
}

static bool plan_fail_count(const struct command_input *input, struct plan *plan,
			    UNUSED struct error *err)
{
	const struct cluster *cluster = input->cluster;
	char lag[64];
	bool reset = strcmp(input->values[0], "reset") == 0;
	size_t named = lookup_resource(cluster, input->values[1], NULL);
	const char *id = cluster->resources[named].pcmk->id;
	size_t at = 0;
	pcmk_history_lag(cluster->pacemaker, lag, sizeof(lag));
	for (const struct pcmk_history *h;
	     (h = next_counted(cluster, id, input->values[2], &at)) != NULL;) {
		if (h->fail_count >= PCMK_INFINITY)
			plan_note_add(plan, "%s: fail count INFINITY on %s%s", h->resource, h->node,
				      lag);
		else
			plan_note_add(plan, "%s: fail count %d on %s%s", h->resource, h->fail_count,
				      h->node, lag);
		if (reset)
			forget(input, plan, STEP_CALL_CLEANUP,
			       arena_strdup(plan->arena, h->resource), h->node);
	}
	/* Fail counts and failed actions are cleared separately, so either can remain without the other. */
	VEC_FOREACH (struct condition, no_failure, &plan->expected)
		no_failure->wanted = true;
	if (reset)
		note_whole(cluster, plan, named);
	if (plan->notes.count == 0)
		plan_note_add(plan, "%s: fail count 0 on %s%s", id,
			      text_or(input->values[2], "all nodes"), lag);
	plan_summarize(plan, reset ? ACTION_RESET : ACTION_OTHER, "%sthe fail count of %s",
		       reset ? "" : "show ", id);
	return true;
}

static const struct command commands[] = {
	{
		.name = "start",
		.synonyms = "enable|bring up|turn on",
		.letters = "s",
		.help = "Start a resource that is disabled by target-role",
		.arguments = { { .kind = ARGUMENT_RESOURCE } },
		.risk = RISK_LOW,
		.fixes = true,
		.killable = true,
		.applies = can_start,
		.plan = plan_start,
	},
	{
		.name = "stop",
		.synonyms = "disable|shutdown|shut down|turn off|take down",
		.letters = "t",
		.help = "Stop a resource and keep it stopped",
		.arguments = { { .kind = ARGUMENT_RESOURCE } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = can_stop,
		.plan = plan_stop,
	},
	{
		.name = "restart",
		.synonyms = "bounce|recycle",
		.letters = "r",
		.help = "Stop a resource, wait for it to stop, then start it again",
		.arguments = { { .kind = ARGUMENT_RESOURCE } },
		.risk = RISK_STOPS,
		.killable = true,
		.keeps_risk = true,
		.applies = can_restart,
		.plan = plan_restart,
	},
	{
		.name = "manage",
		.synonyms = "managed",
		.letters = "n",
		.help = "Return a resource to Pacemaker's control",
		.arguments = { { .kind = ARGUMENT_RESOURCE } },
		.risk = RISK_LOW,
		.fixes = true,
		.killable = true,
		.applies = can_manage,
		.plan = plan_manage,
	},
	{
		.name = "unmanage",
		.synonyms = "unmanaged|freeze",
		.letters = "u",
		.help = "Stop managing a resource",
		.arguments = { { .kind = ARGUMENT_RESOURCE } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_unmanage,
		.plan = plan_unmanage,
	},
	{
		.name = "resource-maintenance",
		.synonyms = "maintenance|maint|unmaintenance=off",
		.letters = "ix",
		.help = "Put a resource in maintenance, where it is not monitored, or take it out",
		.arguments = { { .kind = ARGUMENT_CHOICE, .choices = "on|off" },
			       { .kind = ARGUMENT_RESOURCE } },
		.letter_labels = "Put it in maintenance|Take it out of maintenance",
		.risk = RISK_LOW,
		.killable = true,
		.applies = resource_can_maintenance,
		.plan = resource_plan_maintenance,
	},
	{
		.name = "cleanup",
		.synonyms = "clean up|clean|clear|clear failures|clear errors|reset|retry",
		.letters = "l",
		.help = "Clear a resource's failures and re-probe it",
		.arguments = { { .kind = ARGUMENT_RESOURCE, .optional = true },
			       { .kind = ARGUMENT_NODE, .optional = true } },
		.risk = RISK_STOPS,
		.not_undoable = "deleted history cannot be restored",
		.applies = can_forget,
		.plan = plan_cleanup,
	},
	{
		.name = "node-cleanup",
		.synonyms = "cleanup|clean up|clean|clear|clear failures|clear errors",
		.letters = "l",
		.help = "Clear all failures on a node and re-probe the resources",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_LOW,
		.fixes = true,
		.not_undoable = "deleted history cannot be restored",
		.applies = can_node_cleanup,
		.plan = plan_node_cleanup,
	},
	{
		.name = "refresh",
		.synonyms = "reprobe|probe|redetect",
		.letters = "e",
		.help = "Clear the operation history and re-probe",
		.arguments = { { .kind = ARGUMENT_RESOURCE, .optional = true },
			       { .kind = ARGUMENT_NODE, .optional = true } },
		.risk = RISK_STOPS,
		.not_undoable = "deleted history cannot be restored",
		.applies = can_forget,
		.plan = plan_refresh,
	},
	{
		.name = "fail-count",
		.synonyms = "failcount|failcount delete=reset|failcount clear=reset",
		.letters = "fo",
		.help = "Show or reset a resource's fail count",
		.arguments = { { .kind = ARGUMENT_CHOICE, .choices = "show|reset" },
			       { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_NODE, .optional = true } },
		.letter_labels = "Show its fail count|Reset its fail count",
		.risk = RISK_LOW,
		.not_undoable = "deleted history cannot be restored",
		.applies = can_fail_count,
		.plan = plan_fail_count,
	},
};

const struct command_family resource_commands = { commands, ARRAY_SIZE(commands) };
