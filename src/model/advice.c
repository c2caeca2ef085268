/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Constructors for the suggested steps that a rule attaches to a problem. */

#include "model/advice.h"

#include "base/arena.h"
#include "model/cluster.h"
#include "model/tri.h"

const struct remedy_step *advice_keep(struct arena *arena, struct remedy_step step)
{
	return remedy_is_valid(&step) ? arena_copy(arena, &step, 1, sizeof(step)) : NULL;
}

const struct remedy_step *advice_look(struct arena *arena, const char *node,
				      const char *const *words, size_t count)
{
	return advice_keep(arena, remedy_inspect(arena, arena_strdup(arena, node), ADVICE_LOOK_TEXT,
						 words, count));
}

const struct remedy_step *advice_run(struct arena *arena, enum remedy_risk risk, const char *node,
				     const char *const *words, size_t count)
{
	return advice_keep(arena, remedy_run(arena, risk, arena_strdup(arena, node),
					     "run this command", words, count));
}

const struct remedy_step *advice_with_tool(struct arena *arena, struct remedy_step action,
					   const char *const *words, size_t count)
{
	action.tool = remedy_copy_argv(arena, words, count);
	return advice_keep(arena, action);
}

const struct remedy_step *advice_for_resource(struct arena *arena, enum remedy_action action,
					      const char *resource, const char *node)
{
	static const char *const options[REMEDY_ACTION_COUNT] = {
		[DO_CLEANUP] = "--cleanup",
		[DO_REFRESH] = "--refresh",
		[DO_CLEAR] = "--clear",
	};
	if (node == NULL)
		return advice_with_tool(
			arena, REMEDY_DO(arena, action, resource),
			REMEDY_WORDS("crm_resource", options[action], "-r", resource));
	return advice_with_tool(
		arena, REMEDY_DO(arena, action, resource, node),
		REMEDY_WORDS("crm_resource", options[action], "-r", resource, "-N", node));
}

const struct remedy_step *advice_manual_step(struct arena *arena, const char *text)
{
	if (text == NULL)
		return NULL;
	return advice_keep(arena, remedy_manual(MANUAL_OTHER, NULL, NULL, text));
}

const struct remedy_step *advice_if(struct arena *arena, const char *condition,
				    const struct remedy_step *step)
{
	if (step == NULL)
		return NULL;
	struct remedy_step copy = *step;
	copy.lead_in = condition;
	return advice_keep(arena, copy);
}

const struct remedy_step *advice_after(struct arena *arena, const char *task,
				       const struct remedy_step *step)
{
	if (step == NULL)
		return advice_manual_step(arena, task);
	struct remedy_step copy = *step;
	copy.lead_in = task;
	copy.is_lead_in_task = true;
	return advice_keep(arena, copy);
}

const struct remedy_step *advice_note(struct arena *arena, const char *note,
				      const struct remedy_step *step)
{
	if (step == NULL)
		return NULL;
	struct remedy_step copy = *step;
	copy.note = note;
	return advice_keep(arena, copy);
}

const struct remedy_step *advice_end_maintenance(struct arena *arena, const struct cluster *c,
						 size_t resource)
{
	const struct pcmk_resource *r = c->resources[resource].pcmk;
	const struct cluster_node *node = cluster_node_find(c, pacemaker_first_node(r));
	if (c->pacemaker->summary.maintenance_mode == TRI_TRUE)
		return advice_keep(arena, REMEDY_DO(arena, DO_MAINTENANCE_MODE, "off"));
	if (node != NULL && node->pcmk != NULL && node->pcmk->maintenance == TRI_TRUE)
		return advice_keep(arena, REMEDY_DO(arena, DO_NODE_MAINTENANCE, "off", node->name));
	if (r->managed != TRI_FALSE)
		return NULL;
	return advice_keep(arena,
			   REMEDY_DO(arena, DO_MANAGE,
				     c->resources[pcmk_unit(c->pacemaker, resource)].pcmk->id));
}
