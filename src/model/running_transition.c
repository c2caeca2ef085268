/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lookups and names for the transition that Pacemaker is running. */

#include "model/running_transition.h"

#include "base/same.h"

static bool running_transition_concerns(const struct running_transition *t, const struct problem *p)
{
	const char *resource = subject_resource(&p->about);
	if (p->severity < SEVERITY_WARNING)
		return false;
	if (t->awaited.resource == NULL && same_text(subject_node(&p->about), t->awaited.node))
		return true;
	if (resource != NULL)
		return map_get(&t->resources, resource) != MAP_NONE ||
		       same_text(resource, t->trigger.resource);
	return t->trigger.resource == NULL && same_text(subject_node(&p->about), t->trigger.node);
}

const struct running_transition *running_transition_of(const struct problems *problems, size_t root)
{
	if (problems->transition == NULL)
		return NULL;
	for (size_t i = root, end = problem_effects_end(problems, root); i < end; i++) {
		if (running_transition_concerns(problems->transition, &problems->items[i]))
			return problems->transition;
	}
	return NULL;
}

const char *running_transition_task_name(enum awaited_task task)
{
#define X(id, name, ...) [id] = (name),
	static const char *const names[] = { AWAITED_TASKS(X) };
#undef X
	return names[task];
}

const char *running_transition_trigger_name(enum trigger_kind kind)
{
#define X(id, name) [id] = (name),
	static const char *const names[] = { TRANSITION_TRIGGERS(X) };
#undef X
	return names[kind];
}
