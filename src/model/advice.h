/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the steps of a struct advice. They never change, so problems can share them. Each function
 * returns NULL if the step would not be valid (remedy_is_valid()), or its text or step is NULL. */

#pragma once

#include "model/remedy.h"

#define ADVICE_LOOK_TEXT "look for the cause"

/* A copy of a step. */
const struct remedy_step *advice_keep(struct arena *arena, struct remedy_step step);

/* Runs a program that changes nothing on a node; NULL: on any. */
const struct remedy_step *advice_look(struct arena *arena, const char *node,
				      const char *const *words, size_t count);

/* The same for a change that holter has no action for. */
const struct remedy_step *advice_run(struct arena *arena, enum remedy_risk risk, const char *node,
				     const char *const *words, size_t count);

/* An action that is shown as the command line that operators know. */
const struct remedy_step *advice_with_tool(struct arena *arena, struct remedy_step action,
					   const char *const *words, size_t count);

/* DO_CLEANUP, DO_REFRESH or DO_CLEAR, shown with crm_resource. `node` NULL: on all nodes. */
const struct remedy_step *advice_for_resource(struct arena *arena, enum remedy_action action,
					      const char *resource, const char *node);

/* A request to the operator. */
const struct remedy_step *advice_manual_step(struct arena *arena, const char *text);

/* A step under a condition: "once the file is fixed". */
const struct remedy_step *advice_if(struct arena *arena, const char *condition,
				    const struct remedy_step *step);

/* A step that follows an operator's task: "fix the file". Without a step, the task alone. */
const struct remedy_step *advice_after(struct arena *arena, const char *task,
				       const struct remedy_step *step);

/* A step with a note on what its command does. Such a step is never labeled "undo". */
const struct remedy_step *advice_note(struct arena *arena, const char *note,
				      const struct remedy_step *step);

/* Whether there is a step, and it has this action. */
static inline bool advice_does(const struct remedy_step *step, enum remedy_action action)
{
	return step != NULL && step->action == action;
}

static inline const struct remedy_step *advice_or(const struct remedy_step *step,
						  const struct remedy_step *fallback)
{
	return step != NULL ? step : fallback;
}

/* Returns a resource to Pacemaker's control: ends the cluster's maintenance, its node's or its own. */
const struct remedy_step *advice_end_maintenance(struct arena *arena, const struct cluster *cluster,
						 size_t resource);
