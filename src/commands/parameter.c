/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands that set or delete a parameter of a resource's agent, or a meta attribute. */

#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "commands/command.h"
#include "commands/list.h"
#include "commands/lookup.h"
#include "commands/settings.h"
#include "model/cib_option.h"

/* The setting that a command is about. */
struct parameter {
	const struct cib_resource *owner;
	const char *name;
	bool is_meta;
	const struct cib_pair *pair; /* its value, which may be inherited; NULL: it has none */
};

/* NULL: the agent has not been queried. */
static const struct agent_parameters *parameter_agent(const struct command_input *input,
						      const struct cib_resource *r)
{
	const struct agent_parameters *agent = input->agents;
	while (agent != NULL && !same_text(agent->agent, r->agent))
		agent = agent->next;
	return agent;
}

static bool parameter_is_listed(const struct agent_parameters *agent, const char *name)
{
	for (size_t i = 0; agent->names[i] != NULL; i++) {
		if (strcmp(agent->names[i], name) == 0)
			return true;
	}
	return false;
}

/* Whether only the agent's metadata can tell a meta attribute's name from that of a parameter. Parameters reach an agent as
 * environment variables, so their names have no hyphen. */
static bool parameter_is_ambiguous(const struct cib_resource *r, const char *name)
{
	return r->kind == CIB_PRIMITIVE && r->agent != NULL && cib_option_is_meta(name) &&
	       strchr(name, '-') == NULL;
}

/* Whether set-parameter means a meta attribute. If the agent has a parameter of the same name ("priority"), that wins. */
static bool parameter_sets_meta(const struct command_input *input, const struct cib_resource *r,
				const char *name)
{
	if (!parameter_is_ambiguous(r, name))
		return cib_option_is_meta(name);
	const struct agent_parameters *agent = parameter_agent(input, r);
	if (agent == NULL)
		return false;
	if (agent->names == NULL)
		return cib_pair_find(&r->parameters, name) == NULL;
	return !parameter_is_listed(agent, name);
}

/* An instance attribute is deleted first, so that a misplaced one can be removed. */
static bool parameter_deletes_meta(const struct cib_resource *r, const char *name)
{
	return cib_option_is_meta(name) && cib_own_value(&r->parameters, name) == NULL;
}

/* The resource that a meta attribute belongs on: the named one, or its clone for a clone option. NULL with `err`. */
static const struct cib_resource *parameter_meta_owner(const struct cib *cib,
						       const struct cib_resource *named,
						       const char *name, struct error *err)
{
	static const struct cib_resource any_clone = { .kind = CIB_CLONE };
	if (!cib_is_setting(&any_clone, name) || cib_own_value(&named->meta, name) != NULL ||
	    named->kind == CIB_BUNDLE || (named->kind == CIB_GROUP && strcmp(name, "ordered") == 0))
		return named;
	const struct cib_resource *r = named;
	while (r->kind != CIB_CLONE && r->parent >= 0)
		r = &cib->resources[r->parent];
	if (r->kind != CIB_CLONE)
		return error_null(err, "%s is a clone option, and %s is not cloned", name,
				  named->id);
	return r;
}

/* False with `err` if there is no such resource, the name cannot be that of a parameter, or a rule decides its value. */
static bool parameter_find(const struct command_input *input, struct parameter *out,
			   struct error *err)
{
	const struct cib_resource *named = lookup_cib(input->cluster, input->values[0]);
	bool deletes = input->values[2] == NULL;
	*out = (struct parameter){ .name = input->values[1] };
	if (named != NULL)
		out->is_meta = deletes ? parameter_deletes_meta(named, out->name)
				       : parameter_sets_meta(input, named, out->name);
	out->owner = out->is_meta ? parameter_meta_owner(input->cluster->cib, named, out->name, err)
				  : lookup_primitive(input->cluster, input->values[0], err);
	if (out->owner == NULL)
		return false;
	/* Pacemaker's tools look for the name with an XPath expression. */
	if (!out->is_meta && !cib_is_setting(out->owner, out->name))
		return error_set(err, "'%s' is not a valid parameter name", out->name);
	const struct cib_pairs *pairs = out->is_meta ? &out->owner->meta : &out->owner->parameters;
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		/* A resource's own meta attribute overrides any inherited one. */
		if (strcmp(pair->name, out->name) != 0 ||
		    (out->is_meta && !deletes && pair->from != NULL))
			continue;
		if (pair->conditional)
			return error_set(err, "%s of %s is set by a rule in the CIB", out->name,
					 out->owner->id);
		out->pair = pair;
	}
	return true;
}

/* Whether Pacemaker or the agents' shell library reads this parameter, which no agent lists. */
static bool parameter_is_builtin(const struct cib_resource *r, const char *name)
{
	static const char fencing[] =
		"pcmk_action_limit pcmk_delay_base pcmk_delay_max pcmk_host_argument "
		"pcmk_host_check pcmk_host_list pcmk_host_map stonith-timeout";
	if (!cib_is_fencing(r))
		return text_has_word("trace_ra trace_file trace_dir OCF_CHECK_LEVEL", name);
	/* pcmk_reboot_timeout and the like exist for each fencing action. */
	const char *suffix = strrchr(name, '_');
	return text_has_word(fencing, name) ||
	       (text_has_prefix(name, "pcmk_") &&
		text_is_choice("_action|_timeout|_retries", suffix));
}

/* False with `err` if the setting would have no effect. */
static bool parameter_check_effect(const struct command_input *input, const struct parameter *p,
				   struct error *err)
{
	const char *value = input->values[2];
	if (p->is_meta) {
		const char *expected = cib_option_check_meta(p->name, value);
		return expected == NULL ||
		       error_set(err, "%s must be %s, not '%s'", p->name, expected, value);
	}
	const struct agent_parameters *agent = parameter_agent(input, p->owner);
	if (agent == NULL || agent->names == NULL || parameter_is_listed(agent, p->name) ||
	    parameter_is_builtin(p->owner, p->name))
		return true;
	const char *nearest = text_nearest(p->name, agent->names);
	if (nearest == NULL)
		nearest = text_nearest(p->name, cib_option_metas);
	if (nearest == NULL)
		return error_set(err, "%s has no parameter %s (--force sets it anyway)",
				 agent->agent, p->name);
	return error_set(err, "%s has no parameter %s; did you mean %s? (--force sets it anyway)",
			 agent->agent, p->name, nearest);
}

static bool parameter_can_set(const struct command_input *input, struct error *err)
{
	struct parameter p;
	const char *value = input->values[2];
	if (!parameter_find(input, &p, err))
		return false;
	/* Every user sees the arguments of a running program, and the journal keeps them. */
	if ((p.pair != NULL && p.pair->masked) ||
	    secret_is_pair(p.name, strlen(p.name), value, strlen(value)))
		return error_set(err,
				 "%s of %s is a secret, which holter does not show or store; set "
				 "it with another tool",
				 p.name, p.owner->id);
	if (!input->force && !parameter_check_effect(input, &p, err))
		return false;
	bool undecided =
		parameter_is_ambiguous(p.owner, p.name) && parameter_agent(input, p.owner) == NULL;
	return undecided || p.pair == NULL || strcmp(p.pair->value, value) != 0 ||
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
	       error_set(err, "%s inherits %s from %s; override it with another value instead",
			 p.owner->id, p.name, p.pair->from);
}

/* Adds the step to a plan. `value` NULL: the setting is deleted. */
static struct step *parameter_change(const struct command_input *input, struct plan *plan,
				     const struct parameter *p, const char *value, const char *text)
{
	const char *id = plan->target = arena_strdup(plan->arena, p->owner->id);
	if (p->is_meta)
		return set_meta(input, plan, arena_printf(plan->arena, "%s (meta attribute)", text),
				id, p->name, value);
	return settings_set_parameter(input, plan, text, id, p->name, value);
}

/* Requests the agent's metadata if the name depends on it, and says what could not be checked. */
static void parameter_add_notes(const struct command_input *input, struct plan *plan,
				const struct parameter *p)
{
	const struct cib_resource *r = p->owner;
	const struct agent_parameters *agent = parameter_agent(input, r);
	bool ambiguous = parameter_is_ambiguous(r, p->name);
	if (p->is_meta && cib_own_value(&r->parameters, p->name) != NULL)
		plan_note_add(plan,
			      "%s also has an instance attribute %s, which has no effect; "
			      "delete-parameter removes it",
			      r->id, p->name);
	if (r->agent == NULL || (p->is_meta && !ambiguous))
		return;
	if (agent == NULL)
		plan->unread_agent = arena_strdup(plan->arena, r->agent);
	else if (agent->names == NULL && p->pair == NULL && !input->force)
		plan_warn(plan,
			  "cannot check whether %s has a parameter %s: its metadata is unavailable "
			  "(%s)",
			  r->agent, p->name, agent->trouble);
	else if (agent->names == NULL)
		plan_note_add(plan, "the metadata of %s is unavailable (%s)", r->agent,
			      agent->trouble);
	else if (ambiguous && !p->is_meta)
		plan_note_add(plan,
			      "this sets the agent's parameter %s; for the meta attribute of the "
			      "same name, use crm_resource --meta",
			      p->name);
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
	const char *text =
		p.pair == NULL ? arena_printf(plan->arena, "set %s of %s to %s", p.name, id, value)
			       : arena_printf(plan->arena, "change %s of %s from %s to %s", p.name,
					      id, p.pair->value, value);
	parameter_change(input, plan, &p, value, text);
	parameter_add_notes(input, plan, &p);
	return true;
}

static bool parameter_plan_delete(const struct command_input *input, struct plan *plan,
				  struct error *err)
{
	struct parameter p;
	if (!parameter_find(input, &p, err) || p.pair == NULL)
		return false;
	plan->summary = arena_printf(plan->arena, "delete %s of %s", p.name, p.owner->id);
	struct step *step = parameter_change(input, plan, &p, NULL,
					     arena_printf(plan->arena, "delete %s of %s (was %s)",
							  p.name, p.owner->id, p.pair->value));
	if (p.pair->masked) {
		step->undo_count = 0;
		step->undo_reason = "the previous value is a secret, which holter does not store";
	}
	return true;
}

static const struct command commands[] = {
	{
		.name = "set-parameter",
		.letters = "p",
		.help = "Set a resource parameter or meta attribute",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_PARAMETER },
			       { .kind = ARGUMENT_VALUE } },
		.options = COMMAND_FORCE,
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_set,
		.plan = parameter_plan_set,
	},
	{
		.name = "delete-parameter",
		.letters = "d",
		.help = "Delete a resource parameter or meta attribute, reverting to its default",
		.arguments = { { .kind = ARGUMENT_RESOURCE }, { .kind = ARGUMENT_PARAMETER } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_delete,
		.plan = parameter_plan_delete,
	},
};

const struct command_family parameter_commands = { commands, ARRAY_SIZE(commands) };
