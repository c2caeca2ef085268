/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/back.h"

#include <string.h>

#include "actions/commands/assess.h"
#include "actions/commands/balancers.h"
#include "actions/commands/command.h"
#include "actions/commands/constraints.h"
#include "actions/commands/servers.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* The row of what is taken back, which is no command of the table. */
static const struct command undo_command = { .name = "undo", .risk = RISK_STOPS, .killable = true };

static bool is_awaited(const struct cluster *cluster, const struct step *step)
{
	return step->kind == STEP_SOCKET && server_is_awaited(cluster, step->instance);
}

static void add_step(struct plan *plan, const struct step *from)
{
	plan_add_steps(plan, from, 1);
	struct step *step = vec_last(&plan->steps, sizeof(*step));
	step->go_on = step->kind == STEP_SOCKET;
}

bool back_is_move(const struct step *steps, size_t count)
{
	return count >= 2 && steps[0].change.kind == CHANGE_PREFER &&
	       step_change_is(&steps[1].change, CHANGE_UNCONSTRAIN, NULL, steps[0].change.name);
}

/* A move back, and the removal of its constraint, which is the step behind it. False where the first is something else. */
static bool add_move_back(struct plan *plan, const struct step *steps, size_t left,
			  const struct cluster *cluster)
{
	if (!back_is_move(steps, left))
		return false;
	const struct step_change move = step_change_copy(&steps->change, plan->arena);
	const struct condition there = { .kind = CONDITION_ON_NODE,
					 .name = move.entity,
					 .place = arena_strdup(plan->arena,
							       bundle_host(cluster, move.value)),
					 .wanted = true,
					 .as_promoted = move.promoted };
	/* The tool refuses to move what is there already, whoever has brought it back. */
	if (condition_judge(cluster, &there) != TRI_TRUE)
		add_step(plan, steps);
	else
		plan_note_add(plan, "%s is already back on %s", there.name, there.place);
	constraint_clear_when(plan, cluster, &there, move.name);
	plan_expect(plan, &there);
	return true;
}

/* The steps of one HAProxy, once it answers. */
static void add_awaited(struct plan *plan, const struct step *steps, size_t count,
			const char *instance)
{
	server_await(plan, instance);
	for (size_t i = 0; i < count; i++) {
		if (steps[i].kind == STEP_SOCKET && strcmp(steps[i].instance, instance) == 0)
			add_step(plan, &steps[i]);
	}
}

/* Whether a step before this one is of the same HAProxy. */
static bool is_again(const struct step *steps, size_t at)
{
	for (size_t i = 0; i < at; i++) {
		if (steps[i].kind == STEP_SOCKET &&
		    strcmp(steps[i].instance, steps[at].instance) == 0)
			return true;
	}
	return false;
}

/* Whether a step sets a server in an HAProxy that Pacemaker has moved or stopped since. */
static bool back_is_orphan(const struct cluster *cluster, const struct step *step)
{
	return (step->change.kind == CHANGE_SERVER_STATE ||
		(step->change.kind == CHANGE_SERVER_WEIGHT && step->change.weight >= 0)) &&
	       balancers_is_passive(cluster, step->instance);
}

/* By Pacemaker's history, since a reload also resets HAProxy's uptime. */
static bool back_has_started_since(const struct cluster *c, const struct cluster_instance *haproxy,
				   int64_t since_ms)
{
	if (since_ms <= 0 || haproxy->node == CLUSTER_NONE)
		return false;
	for (size_t h = cluster_history_first(c, haproxy->resource); h != CLUSTER_NONE;
	     h = cluster_history_next(c, h)) {
		const struct pcmk_history *history = &c->pacemaker->history[h];
		if (!same_text(bundle_host(c, history->node), c->nodes[haproxy->node].name))
			continue;
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *op = &history->operations[i];
			if (same_text(op->task, "start") && pcmk_done_ms(op) >= since_ms)
				return true;
		}
	}
	return false;
}

bool back_is_successor(const struct cluster *cluster, const char *instance, const struct back *back)
{
	const struct cluster_instance *haproxy =
		FIND_BY(cluster->instances, cluster->instance_count, name, instance);
	if (haproxy == NULL || haproxy->resource == CLUSTER_NONE ||
	    server_is_awaited(cluster, instance) ||
	    FIND_BY(back->undo, back->undo_count, instance, instance) != NULL)
		return false;
	/* A peer that was running at the time has inherited nothing. */
	if (cluster->balancer_count > 1)
		return back_has_started_since(cluster, haproxy, back->done_ms);
	for (size_t i = 0; i < back->undo_count; i++) {
		if (back_is_orphan(cluster, &back->undo[i]))
			return true;
	}
	return false;
}

static void back_redirect(struct plan *plan, const struct back *back, const struct cluster *c,
			  const struct step *orphan, struct vec *out)
{
	const size_t before = out->count;
	const bool is_clone = c->balancer_count > 1;
	/* A restarted peer looks like a successor, and must not lose a server by the undo. */
	if (is_clone &&
	    (orphan->change.kind != CHANGE_SERVER_STATE || orphan->change.state != HAP_STATE_UP))
		return;
	for (size_t i = 0; i < c->instance_count; i++) {
		const char *instance = c->instances[i].name;
		if (!back_is_successor(c, instance, back))
			continue;
		const struct cluster_proxy *server =
			server_find_changed(c, instance, &orphan->change);
		if (server == NULL)
			continue;
		VEC_PUSH(out, struct step, *orphan);
		server_redirect(vec_last(out, sizeof(*orphan)), server, plan->arena);
	}
	if (c->instance_count == 0)
		plan->unheard =
			"that HAProxy has stopped since, and holter is connected to no other";
	else if (!is_clone && out->count == before)
		plan->unheard =
			"that HAProxy has moved since, and holter cannot find the server there";
}

/* The same undo for the HAProxys that run now. */
static struct back back_follow_haproxy(struct plan *plan, const struct back *recorded,
				       const struct cluster *cluster)
{
	struct back back = *recorded;
	struct vec steps = { 0 };
	for (size_t i = 0; i < back.undo_count; i++) {
		if (back_is_orphan(cluster, &back.undo[i]))
			back_redirect(plan, recorded, cluster, &back.undo[i], &steps);
		else
			VEC_PUSH(&steps, struct step, back.undo[i]);
	}
	if (plan->unheard != NULL)
		plan_note_add(plan, "%s", plan->unheard);
	back.undo_count = steps.count;
	back.undo = vec_give(&steps, sizeof(*back.undo), plan->arena);
	return back;
}

/* Adds what evacuate, restore and the server commands say about the HAProxys that miss a change. */
static void back_check_balancers(struct plan *plan, const struct cluster *cluster)
{
	const struct cluster_node *returning = NULL;
	const char *leaving = NULL;
	bool sends = false;
	VEC_FOREACH (const struct step, step, &plan->steps) {
		const struct step_change *change = &step->change;
		sends = sends || step->kind == STEP_SOCKET;
		if (!step_change_is(change, CHANGE_NODE_ATTRIBUTE, NULL, "standby"))
			continue;
		if (value_true(change->value))
			leaving = change->entity;
		else
			returning = cluster_node_find(cluster, change->entity);
	}
	balancers_warn_unread_receivers(cluster, returning, plan);
	if (sends && returning == NULL)
		balancers_add_notes(cluster, plan, leaving);
}

/* The name to type for a journal entry that does not record it. */
static const char *back_target(const struct plan *plan, const struct cluster *cluster)
{
	VEC_FOREACH (const struct step, step, &plan->steps) {
		const struct step_change *change = &step->change;
		if (step->kind == STEP_SOCKET && change->name != NULL)
			return change->name;
		if (change->entity != NULL)
			return change->entity;
	}
	return arena_strdup(plan->arena, cluster->name);
}

static void tell_origin(struct plan *plan, const struct back *back, int64_t now_ms)
{
	char time[CLOCK_RFC3339_SIZE];
	char age[32];
	if (back->done_ms <= 0)
		return;
	clock_rfc3339(back->done_ms, time, sizeof(time));
	clock_duration(now_ms > back->done_ms ? now_ms - back->done_ms : 0, age, sizeof(age));
	plan_note_add(plan, "originally run by %s at %s (%s ago)",
		      text_or(back->user, "an unknown user"), time, age);
}

/* Where the present state is not the one that was left, somebody had a reason for that. */
static void warn_of_changes(struct plan *plan, const struct back *back,
			    const struct cluster *cluster)
{
	char left[512];
	char found[512];
	for (size_t i = 0; i < back->left_count; i++) {
		const struct condition *c = &back->left[i];
		if (condition_judge(cluster, c) == TRI_FALSE)
			plan_warn(plan, "this has been changed since: expected that %s, but %s",
				  condition_text(c, left, sizeof(left)),
				  condition_found(cluster, c, found, sizeof(found)));
	}
}

bool back_is(const struct plan *plan)
{
	return plan->command == &undo_command;
}

struct plan *back_plan(const struct back *back, const struct cluster *cluster, int64_t now_ms)
{
	struct plan *plan = plan_of_steps(&undo_command, "", NULL, 0, now_ms);
	const struct back followed = back_follow_haproxy(plan, back, cluster);
	back = &followed;
	const struct step *steps = back->undo;
	plan_summarize(plan, ACTION_UNDO, "\"%s\"", back->summary);
	for (size_t i = 0; i < back->undo_count; i++) {
		if (add_move_back(plan, &steps[i], back->undo_count - i, cluster))
			i++;
		else if (!is_awaited(cluster, &steps[i]))
			add_step(plan, &steps[i]);
	}
	for (size_t i = 0; i < back->undo_count; i++) {
		if (is_awaited(cluster, &steps[i]) && !is_again(steps, i))
			add_awaited(plan, steps, back->undo_count, steps[i].instance);
	}
	plan->target = back->target == NULL ? back_target(plan, cluster)
					    : arena_strdup(plan->arena, back->target);
	plan->risk = undo_command.risk; /* of a step that this release does not recognize */
	tell_origin(plan, back, now_ms);
	back_check_balancers(plan, cluster);
	assess_steps(plan, 0, cluster);
	warn_of_changes(plan, back, cluster);
	command_warn_cut_off(cluster, plan);
	return plan;
}
