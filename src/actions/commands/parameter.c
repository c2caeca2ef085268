/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands that set or delete a parameter of a resource's agent, or a meta attribute. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/resource_meta.h"
#include "actions/commands/setting_check.h"
#include "actions/commands/settings.h"
#include "base/attr.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/cib_option.h"

/* The setting that a command is about. */
struct parameter {
	const struct cib_resource *owner;
	const char *name;
	bool is_meta;
	const struct cib_pair *pair; /* its value, which may be inherited; NULL: it has none */
};

/* Whether the command is one of those for meta attributes only. */
static bool parameter_is_meta_command(const struct command_input *input)
{
	return input->command->arguments[1].kind == ARGUMENT_META;
}

static bool parameter_is_listed(const struct agent_parameters *agent, const char *name)
{
	return slice_is_one_of(slice_of(name), agent->names);
}

/* Whether only the agent's metadata can tell a meta attribute's name from that of a parameter. Parameters reach an agent as
 * environment variables, so their names have no hyphen. */
static bool parameter_is_ambiguous(const struct command_input *input, const struct cib_resource *r,
				   const char *name)
{
	return !parameter_is_meta_command(input) && r->kind == CIB_PRIMITIVE && r->agent != NULL &&
	       cib_option_is_meta(name) && strchr(name, '-') == NULL;
}

/* Whether set-parameter means a meta attribute. If the agent has a parameter of the same name ("priority"), that wins. */
static bool parameter_sets_meta(const struct command_input *input, const struct cib_resource *r,
				const char *name)
{
	if (!parameter_is_ambiguous(input, r, name))
		return cib_option_is_meta(name);
	const struct agent_parameters *agent = setting_check_agent(input, r);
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

/* The configuration of the resource that the command names. NULL with `err`. */
static const struct cib_resource *parameter_named(const struct command_input *input,
						  struct error *err)
{
	const struct cluster *cluster = input->cluster;
	const struct cib_resource *named = lookup_cib(cluster, input->values[0]);
	if (named != NULL && named->kind == CIB_TEMPLATE)
		return error_null(err, "%s is a template, which crm_resource cannot change",
				  named->id);
	if (named != NULL)
		return named;
	size_t index = lookup_resource(cluster, input->values[0], err);
	if (index == CLUSTER_NONE)
		return NULL;
	if (cluster->resources[index].cib == NULL)
		return error_null(err, "the configuration of %s is unknown%s",
				  cluster->resources[index].pcmk->id,
				  cluster->cib == NULL ? ": the CIB is unavailable" : "");
	return cluster->resources[index].cib;
}

/* False with `err` if there is no such resource, the name is not valid, or the tools cannot change the value. */
static bool parameter_find(const struct command_input *input, struct parameter *out,
			   struct error *err)
{
	const struct cib_resource *named = parameter_named(input, err);
	bool deletes = input->values[2] == NULL;
	*out = (struct parameter){ .name = input->values[1], .is_meta = true };
	if (named == NULL)
		return false;
	if (!parameter_is_meta_command(input))
		out->is_meta = deletes ? parameter_deletes_meta(named, out->name)
				       : parameter_sets_meta(input, named, out->name);
	out->owner = out->is_meta ? parameter_meta_owner(input->cluster->cib, named, out->name, err)
				  : lookup_primitive(input->cluster, input->values[0], err);
	if (out->owner == NULL ||
	    !setting_check_name(out->is_meta ? "meta attribute" : "parameter", out->name, err))
		return false;
	const struct cib_pairs *pairs = out->is_meta ? &out->owner->meta : &out->owner->parameters;
	if (!setting_check_own(pairs, out->owner->id, out->name, &out->pair, err))
		return false;
	/* A resource's own meta attribute overrides any inherited one. */
	if (out->pair == NULL && (deletes || !out->is_meta))
		out->pair = cib_pair_find(pairs, out->name);
	return out->pair == NULL || !out->pair->conditional ||
	       error_set(err, "%s of %s is set by a rule in the CIB", out->name, out->owner->id);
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
	if (p->is_meta)
		return setting_check_option(input, CIB_OPTION_META, p->name, value, err);
	const struct agent_parameters *agent = setting_check_agent(input, p->owner);
	if (agent == NULL || agent->names == NULL || parameter_is_listed(agent, p->name) ||
	    parameter_is_builtin(p->owner, p->name))
		return true;
	const char *nearest = text_nearest(p->name, agent->names);
	if (nearest == NULL)
		nearest = text_nearest(p->name, cib_option_metas);
	return setting_check_refuse(nearest, err, "%s has no parameter %s", agent->agent, p->name);
}

static bool parameter_can_set(const struct command_input *input, struct error *err)
{
	struct parameter p;
	const char *value = input->values[2];
	if (!parameter_find(input, &p, err))
		return false;
	if (!setting_check_value(p.owner->id, p.name, p.pair, value, err))
		return false;
	if (!input->force && !parameter_check_effect(input, &p, err))
		return false;
	bool undecided = parameter_is_ambiguous(input, p.owner, p.name) &&
			 setting_check_agent(input, p.owner) == NULL;
	return undecided || p.pair == NULL || strcmp(p.pair->value, value) != 0 ||
	       error_set(err, "%s of %s is already %s", p.name, p.owner->id, value);
}

static bool parameter_can_delete(const struct command_input *input, struct error *err)
{
	struct parameter p;
	if (!parameter_find(input, &p, err))
		return false;
	if (p.pair == NULL)
		return setting_check_missing(
			p.is_meta ? &p.owner->meta : &p.owner->parameters, p.owner->id,
			parameter_is_meta_command(input) ? "meta attribute" : "parameter", p.name,
			err);
	return p.pair->from == NULL ||
	       error_set(err, "%s inherits %s from %s; override it with another value instead",
			 p.owner->id, p.name, p.pair->from);
}

/* Says which value applies after a meta attribute is deleted, and which members do not inherit it. */
static void parameter_note_inheritance(const struct cib *cib, struct plan *plan,
				       const struct parameter *p, const char *value)
{
	const char *inherited = cib_meta_around(cib, p->owner, p->name);
	if (value == NULL && inherited != NULL)
		plan_note_add(plan, "%s will inherit %s=%s", p->owner->id, p->name, inherited);
	for (const struct cib_resource *r = p->owner;
	     (r = resource_meta_next_member(cib, p->owner, r)) != NULL;) {
		const char *own = resource_meta_own(cib, r, p->name);
		if (own != NULL)
			plan_note_add(plan, "%s keeps its own %s=%s", r->id, p->name, own);
	}
}

/* Adds the step to a plan. `value` NULL: the setting is deleted. */
static void parameter_change(const struct command_input *input, struct plan *plan,
			     const struct parameter *p, const char *value, const char *text)
{
	const char *id = plan->target = arena_strdup(plan->arena, p->owner->id);
	if (!p->is_meta) {
		settings_set_parameter(input, plan, text, id, p->name, value);
		return;
	}
	parameter_note_inheritance(input->cluster->cib, plan, p, value);
	if (!parameter_is_meta_command(input))
		text = arena_printf(plan->arena, "%s (meta attribute)", text);
	set_meta(input, plan, text, id, p->name, value);
}

/* Requests the agent's metadata if the name depends on it, and says what could not be checked. */
static void parameter_add_notes(const struct command_input *input, struct plan *plan,
				const struct parameter *p)
{
	const struct cib_resource *r = p->owner;
	const struct agent_parameters *agent = setting_check_agent(input, r);
	bool ambiguous = parameter_is_ambiguous(input, r, p->name);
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
			  r->agent, p->name, agent->error);
	else if (agent->names == NULL)
		plan_note_add(plan, "the metadata of %s is unavailable (%s)", r->agent,
			      agent->error);
	else if (ambiguous && !p->is_meta)
		plan_note_add(plan,
			      "this sets the agent's parameter %s; for the meta attribute of the "
			      "same name, use set-meta",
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
	plan_summarize(plan, ACTION_SET, "%s of %s to %s", p.name, id, value);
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
	plan_summarize(plan, ACTION_DELETE, "%s of %s", p.name, p.owner->id);
	parameter_change(input, plan, &p, NULL,
			 arena_printf(plan->arena, "delete %s of %s (was %s)", p.name, p.owner->id,
				      p.pair->value));
	return true;
}

/* As a step of a repair, it could be taken for a temporary change. */
static bool parameter_plan_set_meta(const struct command_input *input, struct plan *plan,
				    struct error *err)
{
	if (!parameter_plan_set(input, plan, err))
		return false;
	plan_note_add(plan, "%s of %s stays changed until you undo this", input->values[1],
		      input->values[0]);
	return true;
}

static const struct command commands[] = {
	{
		.name = "set-parameter",
		.synonyms = "param|update|edit|change|param set|change parameter",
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
		.synonyms = "unset|param delete|remove parameter",
		.letters = "d",
		.help = "Delete a resource parameter or meta attribute, reverting to its default",
		.arguments = { { .kind = ARGUMENT_RESOURCE }, { .kind = ARGUMENT_PARAMETER } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_delete,
		.plan = parameter_plan_delete,
	},
	{
		.name = "set-meta",
		.synonyms = "stickiness|resource-stickiness|migration-threshold|failure-timeout|"
			    "priority|threshold",
		.letters = "a",
		.help = "Set a resource's meta attribute, such as resource-stickiness",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_META },
			       { .kind = ARGUMENT_VALUE } },
		.options = COMMAND_FORCE,
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_set,
		.plan = parameter_plan_set_meta,
	},
	{
		.name = "delete-meta",
		.synonyms = "remove meta|unset meta",
		.letters = "v",
		.help = "Delete a resource's meta attribute, reverting to its default",
		.arguments = { { .kind = ARGUMENT_RESOURCE }, { .kind = ARGUMENT_META } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = parameter_can_delete,
		.plan = parameter_plan_delete,
	},
};

const struct command_family parameter_commands = { commands, ARRAY_SIZE(commands) };
