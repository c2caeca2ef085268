/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands that set or delete a parameter of a resource's agent, or an option of a clone. */

#include <string.h>

#include "base/attr.h"
#include "commands/command.h"
#include "commands/list.h"
#include "commands/lookup.h"
#include "commands/settings.h"
#include "model/tri.h"

/* The parameter or option that a command is about. */
struct parameter {
	const struct cib_resource *owner; /* a clone: `name` is an option */
	const char *name;
	const struct cib_pair *pair; /* its value, which may be inherited; NULL: it has none */
};

/* False with `err` if there is no such resource, the name cannot be that of a parameter, or a rule decides its value. */
static bool parameter_find(const struct command_input *input, struct parameter *out,
			   struct error *err)
{
	const struct cib_resource *named = lookup_cib(input->cluster, input->values[0]);
	*out = (struct parameter){ named, input->values[1], NULL };
	if (named == NULL || named->kind != CIB_CLONE || !cib_is_setting(named, out->name))
		out->owner = lookup_primitive(input->cluster, input->values[0], err);
	if (out->owner == NULL)
		return false;
	/* Pacemaker's tools look for the name with an XPath expression. */
	if (!cib_is_setting(out->owner, out->name))
		return error_set(err, "'%s' cannot be the name of a parameter", out->name);
	const struct cib_pairs *pairs = cib_settings(out->owner);
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		if (strcmp(pair->name, out->name) != 0)
			continue;
		if (pair->conditional)
			return error_set(err, "a rule in the CIB decides %s of %s", out->name,
					 out->owner->id);
		out->pair = pair;
	}
	return true;
}

static bool parameter_can_set(const struct command_input *input, struct error *err)
{
	struct parameter p;
	const char *value = input->values[2];
	if (!parameter_find(input, &p, err))
		return false;
	/* Every user sees the arguments of a running program, and the journal keeps them. */
	if ((p.pair != NULL && p.pair->masked) ||
	    cib_is_secret(p.name, strlen(p.name), value, strlen(value)))
		return error_set(err,
				 "%s of %s is a secret, which holter neither shows nor stores: set "
				 "it with another tool",
				 p.name, p.owner->id);
	return p.pair == NULL || strcmp(p.pair->value, value) != 0 ||
	       error_set(err, "%s of %s is already %s", p.name, p.owner->id, value);
}

static bool parameter_can_delete(const struct command_input *input, struct error *err)
{
	struct parameter p;
	if (!parameter_find(input, &p, err))
		return false;
	if (p.pair == NULL)
		return error_set(err, "%s has no parameter %s", p.owner->id, p.name);
	return p.pair->from == NULL ||
	       error_set(err, "%s has its %s from %s: set another value instead", p.owner->id,
			 p.name, p.pair->from);
}

/* Adds the step and its expected result to a plan. `value` NULL: the parameter is deleted. */
static struct step *parameter_change(const struct command_input *input, struct plan *plan,
				     const struct parameter *p, const char *value, const char *text)
{
	const char *id = plan->target = arena_strdup(plan->arena, p->owner->id);
	if (p->owner->kind == CIB_CLONE)
		return set_meta(input, plan, text, id, p->name, value);
	return settings_set_parameter(input, plan, text, id, p->name, value);
}

static bool parameter_plan_set(const struct command_input *input, struct plan *plan,
			       struct error *err)
{
	struct parameter p;
	const char *value = input->values[2];
	if (!parameter_find(input, &p, err))
		return false;
	const char *id = p.owner->id;
	plan->summary = arena_printf(plan->arena, "set %s of %s to %s", p.name, id, value);
	if (p.pair != NULL) {
		parameter_change(input, plan, &p, value,
				 arena_printf(plan->arena, "%s of %s changes from %s to %s", p.name,
					      id, p.pair->value, value));
		return true;
	}
	parameter_change(input, plan, &p, value,
			 arena_printf(plan->arena, "%s of %s becomes %s", p.name, id, value));
	if (p.owner->kind != CIB_CLONE)
		plan_note_add(plan,
			      "%s has no parameter %s yet: check that its agent knows this name",
			      id, p.name);
	return true;
}

static bool parameter_plan_delete(const struct command_input *input, struct plan *plan,
				  struct error *err)
{
	struct parameter p;
	if (!parameter_find(input, &p, err) || p.pair == NULL)
		return false;
	plan->summary = arena_printf(plan->arena, "delete %s of %s", p.name, p.owner->id);
	struct step *step =
		parameter_change(input, plan, &p, NULL,
				 arena_printf(plan->arena, "%s of %s is deleted: it was %s", p.name,
					      p.owner->id, p.pair->value));
	if (p.pair->masked) {
		step->undo_count = 0;
		step->undo_reason = "the earlier value is a secret, which holter does not store";
	}
	return true;
}

static const struct command commands[] = {
	{
		.name = "set-parameter",
		.letters = "p",
		.help = "Set a parameter of a resource's agent, or an option of a clone",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_PARAMETER },
			       { .kind = ARGUMENT_VALUE } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_set,
		.plan = parameter_plan_set,
	},
	{
		.name = "delete-parameter",
		.letters = "d",
		.help = "Delete a parameter of a resource's agent, which then uses its default",
		.arguments = { { .kind = ARGUMENT_RESOURCE }, { .kind = ARGUMENT_PARAMETER } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_delete,
		.plan = parameter_plan_delete,
	},
};

const struct command_family parameter_commands = { commands, ARRAY_SIZE(commands) };
