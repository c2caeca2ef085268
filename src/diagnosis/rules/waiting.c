/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Handles problems that Pacemaker is already working on. They become effects of whatever triggered
 * the transition, or else of one problem for the transition itself. The step is to wait, until an
 * action is overdue. */

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/causality.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/transition/infer.h"
#include "diagnosis/wording/activity.h"

void waiting_prepare(struct rule_context *ctx)
{
	ctx->work = (struct pacemaker_work){ .cluster = ctx->cluster,
					     .history = ctx->history,
					     .now_ms = ctx->status_ms,
					     .arena = ctx->arena,
					     .scratch = ctx->scratch };
	if (ctx->pacemaker != NULL && ctx->pacemaker_now && !ctx->starting)
		infer_transition(&ctx->work);
}

/* A failure that was overcome before the transition does not count. */
static bool waiting_has_failed(const struct rule_context *ctx, const char *id)
{
	const size_t unit = pcmk_unit(ctx->pacemaker, cluster_resource_first(ctx->cluster, id));
	for (size_t i = unit, end = pcmk_subtree_end(ctx->pacemaker, unit); i < end; i++) {
		const struct pcmk_failure *failure =
			resource_facts_failure(ctx, ctx->pacemaker->resources[i].id, NULL);
		if (failure != NULL &&
		    (ctx->resources.failure_old[failure - ctx->pacemaker->failures] == 0 ||
		     work_includes(&ctx->work, failure->last_change.ms)))
			return true;
	}
	return false;
}

const struct unit_work *waiting_unit(const struct rule_context *ctx, const struct problem *p)
{
	if (!hops_is_among(CODES(ANY_UNFINISHED), p->id) || p->over ||
	    problem_has_fact(p, GRADE_PLANNED))
		return NULL;
	/* The guest node of a replica has the name of its connection. */
	if (p->id == PROBLEM_NODE_OFFLINE && !problem_has_fact(p, GRADE_IN_TRANSITION))
		return NULL;
	const struct unit_work *unit = work_unfinished(&ctx->work, p->about.name);
	if (unit == NULL || waiting_has_failed(ctx, p->about.name))
		return NULL;
	/* The agent decides on a promotion, and may have a reason against it. */
	if (p->id == PROBLEM_RESOURCE_NOT_PROMOTED && p->statement.why != NULL && !unit->is_busy)
		return NULL;
	return unit;
}

/* "the start of galera on node1" */
static const char *waiting_action_text(struct rule_context *ctx)
{
	const struct awaited_action *action = &ctx->work.transition->awaited;
	const char *name = activity_action_name(action, ctx->arena);
	if (action->resource == NULL || action->node == NULL)
		return text_or(name, "Pacemaker's next action");
	return rules_words(ctx, name, " on ", action->node);
}

/* A failure of something that it needs is closer than an event on a node. */
static void waiting_relate(struct rule_context *ctx, const struct problem *p,
			   const struct pcmk_failure *failure)
{
	const struct transition_trigger *trigger = &ctx->work.transition->trigger;
	if (failure != NULL)
		path_relate(ctx->path, p->hop, TRIGGERED_BY,
			    hops_get_instance(ctx, failure->resource, failure->node));
	if (trigger->kind != TRIGGER_FAILURE)
		hops_relate(ctx, p->hop, TRIGGERED_BY, HOP_NODE, trigger->node);
	hops_relate(ctx, p->hop, TRIGGERED_BY, HOP_CLUSTER, "");
}

static void waiting_add_transition(struct rule_context *ctx)
{
	const struct running_transition *t = ctx->work.transition;
	const char *trigger = activity_trigger(&t->trigger, ctx->arena);
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = "Pacemaker",
		.verb = VERB_IS,
		.state = ctx->work.has_stops ? "restarting resources" : "starting resources",
		.why = trigger,
	};
	p->evidence = rules_words(ctx, "pacemaker: waiting for ", waiting_action_text(ctx));
	p->under_way = true;
	if (!t->awaited.is_overdue) {
		grade_note(p, GRADE_IN_TRANSITION);
		return;
	}
	p->statement.state = "stuck";
	p->statement.why = rules_words(ctx, waiting_action_text(ctx), " is overdue");
	p->short_title = "ACTION STUCK";
}

static const struct remedy_step *waiting_find_step(struct rule_context *ctx)
{
	const struct awaited_action *action = &ctx->work.transition->awaited;
	if (!action->is_overdue)
		return advice_keep(ctx->arena, remedy_wait(GOAL_TRANSITION_OVER, NULL,
							   rules_words(ctx, "wait for ",
								       waiting_action_text(ctx))));
	if (action->resource == NULL)
		return rules_look(ctx, "stonith_admin", "--history", action->node, "--verbose");
	const struct cib_resource *r =
		resource_facts_cib(ctx, cluster_resource_first(ctx->cluster, action->resource));
	if (r != NULL && r->type != NULL && same_text(r->class_name, "systemd") &&
	    action->task != AWAITED_PROBE)
		return rules_look_on(ctx, action->node, "systemctl", "status", r->type);
	return rules_log_step(ctx, action->node, NULL, resource_facts_base(ctx, action->resource));
}

/* A cleanup or the end of a standby would make Pacemaker start over, and prolong the outage. */
static bool waiting_comes_first(const struct problem *root, const struct problem *effect)
{
	return root->id == PROBLEM_TRANSITION_RUNNING ||
	       (effect->severity == SEVERITY_CRITICAL &&
		hops_is_among(CODES(ANY_FAILED_ACTION, PROBLEM_NODE_STANDBY), root->id));
}

static void waiting_advise(struct rule_context *ctx)
{
	const struct running_transition *t = ctx->work.transition;
	const struct remedy_step *step = waiting_find_step(ctx);
	for (size_t i = 0; step != NULL && i < ctx->count; i++) {
		struct problem *p = &ctx->items[i];
		struct problem *root = &ctx->items[rules_root(ctx, i)];
		if (p->id == PROBLEM_NODE_RECOVERING && p->steps.count == 0 &&
		    same_text(p->subject, t->trigger.node))
			remedy_add(&p->steps, ctx->arena, *step);
		if (waiting_unit(ctx, p) == NULL)
			continue;
		p->under_way = true;
		if (p->id != PROBLEM_OPERATION_PENDING_LONG)
			p->advice = (struct advice){ .first = step };
		if (root->steps.count == 0 && waiting_comes_first(root, p))
			remedy_add(&root->steps, ctx->arena, *step);
	}
}

/* A single problem is one item already, unless it is the last one of several. */
static bool waiting_needs_problem(const struct rule_context *ctx)
{
	size_t unexplained = 0;
	for (size_t i = 0; i < ctx->count; i++)
		unexplained += ctx->items[i].severity >= SEVERITY_WARNING &&
			       waiting_unit(ctx, &ctx->items[i]) != NULL &&
			       waiting_unit(ctx, &ctx->items[rules_root(ctx, i)]) != NULL;
	if (unexplained != 1)
		return unexplained > 1;
	return rules_was_reported(ctx, ctx->rule->id, "");
}

void rule_transition_running(struct rule_context *ctx)
{
	/* The node's problem explains what waits for a fencing, and has the steps. */
	if (ctx->work.transition == NULL || ctx->work.transition->awaited.task == AWAITED_FENCE)
		return;
	for (size_t i = 0; i < ctx->count; i++) {
		const struct unit_work *unit = waiting_unit(ctx, &ctx->items[i]);
		if (unit != NULL)
			waiting_relate(ctx, &ctx->items[i], unit->failure);
	}
	causality_follow_triggers(ctx);
	if (waiting_needs_problem(ctx)) {
		waiting_add_transition(ctx);
		causality_follow_triggers(ctx);
	}
	waiting_advise(ctx);
}
