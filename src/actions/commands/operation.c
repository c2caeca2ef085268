/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands that change the operations of a resource. Pacemaker has no tool for that but cibadmin, which cannot remove a single attribute: so
 * each step writes or deletes a whole <op>. */

#include <string.h>

#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/setting_check.h"
#include "actions/commands/settings.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "model/tri.h"

/* What the word OPERATION says: "monitor", "monitor:Promoted", "monitor:10s". */
struct selector {
	const char *name; /* or the operation's id */
	const char *role; /* NULL: any */
	const char *interval;
};

/* An operation before and after a command. */
struct edit {
	const struct cib_resource *owner;
	const struct cib_operation *before; /* NULL: it is created */
	const char *id;
	const char *task; /* "monitor" */
	const char *name; /* of the attribute; NULL: the operation is deleted */
	const char *value; /* NULL: the attribute is deleted */
	struct cib_pairs after;
};

/* Finding it. */

static bool operation_read_selector(const char *word, struct selector *out, struct arena *arena,
				    struct error *err)
{
	char *rest = arena_strdup(arena, word);
	*out = (struct selector){ .name = strsep(&rest, ":") };
	while (rest != NULL) {
		const char *part = strsep(&rest, ":");
		if (value_role(part) != PCMK_ROLE_UNKNOWN)
			out->role = part;
		else if (value_ms(part, -1) >= 0)
			out->interval = part;
		else
			return error_set(err, "'%s' in %s is neither a role nor an interval", part,
					 word);
	}
	return setting_check_name("operation", out->name, err);
}

/* An operation without a role is the one for Started and Unpromoted. */
static enum pcmk_role operation_role(const char *role)
{
	enum pcmk_role known = role == NULL ? PCMK_ROLE_STARTED : value_role(role);
	return known == PCMK_ROLE_UNPROMOTED ? PCMK_ROLE_STARTED : known;
}

static bool operation_is_selected(const struct cib_operation *op, const struct selector *s)
{
	return same_text(op->name, s->name) &&
	       (s->role == NULL || operation_role(op->role) == operation_role(s->role)) &&
	       (s->interval == NULL || value_ms(op->interval, 0) == value_ms(s->interval, 0));
}

/* Sets edit->before; to NULL if the resource has no such operation. False with `err` if it has several. */
static bool operation_select(struct edit *edit, const char *word, const struct selector *s,
			     struct arena *arena, struct error *err)
{
	const struct cib_resource *r = edit->owner;
	struct bytes found = { 0 };
	size_t count = 0;
	edit->before = cib_operation_find(r, word);
	if (edit->before != NULL)
		return true;
	for (size_t i = 0; i < r->operation_count; i++) {
		const struct cib_operation *op = &r->operations[i];
		if (!operation_is_selected(op, s))
			continue;
		edit->before = op;
		count++;
		bytes_join(&found, " or ", "%s:%s%s%s", op->name, text_or(op->role, ""),
			   op->role == NULL ? "" : ":", text_or(op->interval, "0s"));
	}
	const char *choices = arena_take(arena, &found);
	return count <= 1 || error_set(err, "%s has %zu %s operations; specify %s", r->id, count,
				       s->name, choices);
}

static bool operation_refuse_missing(const struct cib_resource *r, const char *word,
				     struct error *err)
{
	for (size_t i = 0; i < r->operation_count; i++) {
		const char *const names[] = { r->operations[i].name, NULL };
		if (text_nearest(word, names) != NULL)
			return error_set(err, "%s has no operation %s; did you mean %s?", r->id,
					 word, names[0]);
	}
	return error_set(err, "%s has no operation %s", r->id, word);
}

/* The schema accepts only one spelling of a boolean, a role or on-fail, and the new names of roles only from version 3.7 on. */
static const char *operation_normalize(const struct cib *cib, const char *name, const char *value,
				       struct arena *arena)
{
	if (value == NULL)
		return NULL;
	if (text_is_choice("enabled|record-pending", name) && value_tri(value) != TRI_UNKNOWN)
		return value_true(value) ? "true" : "false";
	if (strcmp(name, "on-fail") == 0)
		return value_fold(value, arena);
	if (strcmp(name, "role") != 0)
		return value;
	switch (value_role(value)) {
	case PCMK_ROLE_STARTED: return "Started";
	case PCMK_ROLE_STOPPED: return "Stopped";
	case PCMK_ROLE_PROMOTED: return cib_has_new_roles(cib) ? "Promoted" : "Master";
	case PCMK_ROLE_UNPROMOTED: return cib_has_new_roles(cib) ? "Unpromoted" : "Slave";
	default: return value;
	}
}

/* The pairs with one value replaced, added, or removed (NULL). */
static struct cib_pairs operation_with(struct cib_pairs pairs, const char *name, const char *value,
				       struct arena *arena)
{
	struct cib_pair *items = arena_array(arena, pairs.count + 1, sizeof(*items));
	const struct cib_pair *old = cib_pair_find(&pairs, name);
	size_t count = 0;
	for (size_t i = 0; i < pairs.count; i++) {
		if (&pairs.items[i] != old)
			items[count++] = pairs.items[i];
		else if (value != NULL)
			items[count++] = (struct cib_pair){ .name = name, .value = value };
	}
	if (old == NULL && value != NULL)
		items[count++] = (struct cib_pair){ .name = name, .value = value };
	return (struct cib_pairs){ items, count };
}

/* The attributes and the id of an operation that does not exist yet. The id has the form that pcs gives it. */
static bool operation_create(struct edit *edit, const struct selector *s, struct arena *arena,
			     struct error *err)
{
	const char *interval = strcmp(edit->name, "interval") == 0 ? edit->value : s->interval;
	if (interval == NULL && strcmp(s->name, "monitor") == 0)
		return error_set(
			err,
			"%s has no such monitor; to add one, specify its interval: monitor:10s",
			edit->owner->id);
	interval = text_or(interval, "0s");
	edit->after = operation_with(edit->after, "name", s->name, arena);
	edit->after = operation_with(edit->after, "interval", interval, arena);
	edit->after = operation_with(edit->after, "role", s->role, arena);
	const char *id =
		arena_printf(arena, "%s-%s-interval-%s", edit->owner->id, s->name, interval);
	edit->id = id;
	for (int n = 1; cib_operation_find(edit->owner, edit->id) != NULL; n++)
		edit->id = arena_printf(arena, "%s-%d", id, n);
	return true;
}

/* Reads NAME=VALUE, or the NAME to delete. */
static bool operation_read_attribute(const struct command_input *input, struct edit *edit,
				     struct arena *arena, struct error *err)
{
	char *rest = arena_strdup(arena, input->values[2]);
	edit->name = rest;
	if (input->command->arguments[2].kind != ARGUMENT_ASSIGNMENT)
		return true;
	edit->name = strsep(&rest, "=");
	edit->value = operation_normalize(input->cluster->cib, edit->name, rest, arena);
	return !text_is_empty(rest) || error_set(err, "expected NAME=VALUE, such as timeout=60s");
}

/* Works out what the command's words change. Strings live in `arena` or in the CIB. */
static bool operation_find(const struct command_input *input, struct edit *edit,
			   struct arena *arena, struct error *err)
{
	struct selector s;
	*edit = (struct edit){ .owner = lookup_primitive(input->cluster, input->values[0], err) };
	if (edit->owner == NULL || !operation_read_attribute(input, edit, arena, err))
		return false;
	const struct cib_operation *by_id = cib_operation_find(edit->owner, input->values[1]);
	s = (struct selector){ .name = input->values[1] };
	if ((by_id == NULL && !operation_read_selector(input->values[1], &s, arena, err)) ||
	    !operation_select(edit, input->values[1], &s, arena, err))
		return false;
	s.role = operation_normalize(input->cluster->cib, "role", s.role, arena);
	const struct cib_operation *op = edit->before;
	if (op == NULL && edit->value == NULL)
		return operation_refuse_missing(edit->owner, input->values[1], err);
	if (op == NULL && !operation_create(edit, &s, arena, err))
		return false;
	if (op != NULL && op->from != NULL)
		return error_set(
			err, "%s inherits this operation from %s; change it there with cibadmin",
			edit->owner->id, op->from);
	if (op != NULL) {
		edit->id = text_or(op->id, "");
		edit->after = op->attributes;
	}
	edit->task = op == NULL ? s.name : text_or(op->name, "");
	edit->after = edit->name == NULL
			      ? (struct cib_pairs){ 0 }
			      : operation_with(edit->after, edit->name, edit->value, arena);
	return true;
}

/* Checking it. */

static const struct agent_action *operation_advice(const struct agent_parameters *agent,
						   const char *task)
{
	const struct agent_action *lowest = NULL;
	for (size_t i = 0; agent != NULL && i < agent->action_count; i++) {
		const struct agent_action *action = &agent->actions[i];
		if (strcmp(action->name, task) == 0 &&
		    (lowest == NULL || action->timeout_ms < lowest->timeout_ms))
			lowest = action;
	}
	return lowest;
}

/* Whether Pacemaker would ever run a new operation of this name. */
static bool operation_check_task(const struct command_input *input, const struct edit *edit,
				 struct error *err)
{
	static const char *const tasks[] = {
		"start",  "stop",         "monitor",    "promote",      "demote", "notify",
		"reload", "reload-agent", "migrate_to", "migrate_from", NULL
	};
	const struct agent_parameters *agent = setting_check_agent(input, edit->owner);
	bool is_read = agent != NULL && agent->names != NULL;
	if (text_is_choice("start|stop|monitor", edit->task) ||
	    operation_advice(agent, edit->task) != NULL)
		return true;
	if (text_is_among(tasks, ARRAY_SIZE(tasks) - 1, edit->task))
		return !is_read || setting_check_refuse(NULL, err, "%s has no action %s",
							agent->agent, edit->task);
	const char *nearest = text_nearest(edit->task, tasks);
	/* The agent may have further actions. */
	return (agent == NULL && nearest == NULL) ||
	       setting_check_refuse(nearest, err, "%s has no action %s",
				    text_or(edit->owner->agent, edit->owner->id), edit->task);
}

/* Pacemaker ignores an operation with the name and interval of another one, and a recurring start or stop. */
static bool operation_check_interval(const struct edit *edit, struct error *err)
{
	const struct cib_resource *r = edit->owner;
	int64_t interval_ms = value_ms(cib_value(&edit->after, "interval"), 0);
	if (edit->before != NULL && interval_ms == value_ms(edit->before->interval, 0))
		return true;
	if (interval_ms > 0 &&
	    text_is_choice(
		    "start|stop|promote|demote|notify|reload|reload-agent|migrate_to|migrate_from",
		    edit->task))
		return error_set(err, "%s cannot recur; its interval must be 0", edit->task);
	for (size_t i = 0; i < r->operation_count; i++) {
		const struct cib_operation *other = &r->operations[i];
		if (other != edit->before && same_text(other->name, edit->task) &&
		    value_ms(other->interval, 0) == interval_ms)
			return error_set(
				err,
				"%s already has a %s with this interval (%s); each needs its own",
				r->id, edit->task, text_or(other->id, "without id"));
	}
	return true;
}

static bool operation_check_on_fail(const struct edit *edit, struct error *err)
{
	const char *on_fail = cib_value(&edit->after, "on-fail");
	bool is_promoted = strcmp(edit->task, "promote") == 0 ||
			   value_is_promoted(cib_value(&edit->after, "role"));
	if (same_text(on_fail, "demote") && !is_promoted)
		return error_set(err, "on-fail=demote is only for promote, and for the monitor of "
				      "the Promoted role");
	return !same_text(on_fail, "stop") || strcmp(edit->task, "stop") != 0 ||
	       error_set(err, "Pacemaker ignores on-fail=stop for a stop");
}

static bool operation_check_set(const struct command_input *input, const struct edit *edit,
				struct error *err)
{
	const char *old =
		edit->before == NULL ? NULL : cib_value(&edit->before->attributes, edit->name);
	if (text_is_choice("id|name", edit->name))
		return error_set(err, "the %s of an operation cannot be changed", edit->name);
	if (!setting_check_name("attribute", edit->name, err) ||
	    !setting_check_value(edit->owner->id, edit->name, NULL, edit->value, err) ||
	    !setting_check_option(input, CIB_OPTION_OPERATION, edit->name, edit->value, err))
		return false;
	if (same_text(old, edit->value))
		return error_set(err, "%s of %s of %s is already %s", edit->name, edit->task,
				 edit->owner->id, old);
	if (input->force)
		return true;
	if (strcmp(edit->name, "timeout") == 0 && value_ms(edit->value, 0) == 0)
		return error_set(err, "timeout must be greater than 0");
	return (edit->before != NULL || operation_check_task(input, edit, err)) &&
	       operation_check_interval(edit, err) && operation_check_on_fail(edit, err);
}

/* Whether the model has a mask in place of some of the operation's text. NULL is fine. */
static bool operation_has_secret(const struct cib_operation *op)
{
	if (op == NULL)
		return false;
	for (size_t i = 0; i < op->attributes.count; i++) {
		if (strstr(op->attributes.items[i].value, CIB_MASK) != NULL)
			return true;
	}
	return text_contains(op->inner_xml, CIB_MASK);
}

static bool operation_check(const struct command_input *input, const struct edit *edit,
			    struct error *err)
{
	const struct cib_operation *op = edit->before;
	if (edit->value != NULL && !operation_check_set(input, edit, err))
		return false;
	if (!setting_check_name("resource", edit->owner->id, err) ||
	    !setting_check_name("operation", edit->id, err))
		return false;
	if (op == NULL || edit->name == NULL)
		return true;
	/* Writing it would replace the secret with its mask. */
	if (operation_has_secret(op))
		return error_set(err,
				 "operation %s has a secret, which holter does not show or store; "
				 "change it with another tool",
				 edit->id);
	if (edit->value != NULL)
		return true;
	if (text_is_choice("name|interval", edit->name))
		return error_set(err,
				 "an operation needs its %s; omit NAME to delete the operation",
				 edit->name);
	return cib_value(&op->attributes, edit->name) != NULL ||
	       setting_check_missing(&op->attributes, edit->id, "attribute", edit->name, err);
}

static bool operation_applies(const struct command_input *input, struct error *err)
{
	struct edit edit;
	struct arena *arena = arena_new();
	bool ok = operation_find(input, &edit, arena, err) && operation_check(input, &edit, err);
	arena_free(arena);
	return ok;
}

/* Planning it. */

static void operation_append(struct bytes *xml, const struct step_change *change,
			     const char *inner_xml)
{
	bytes_append_string(xml, "<op");
	cib_xml_attribute(xml, "id", change->name);
	for (size_t i = 0; i < change->attributes.count; i++)
		cib_xml_attribute(xml, change->attributes.items[i].name,
				  change->attributes.items[i].value);
	if (inner_xml == NULL)
		bytes_append_string(xml, "/>");
	else
		bytes_printf(xml, ">%s</op>", inner_xml);
}

static const char *const *operation_argv(struct plan *plan, const struct step_change *change,
					 const char *inner_xml)
{
	const char **argv = arena_array(plan->arena, 5, sizeof(*argv));
	struct bytes xml = { 0 };
	argv[0] = "cibadmin";
	argv[1] = change->attributes.count == 0 ? "--delete" : "--replace";
	argv[2] = arena_printf(plan->arena,
			       "--xpath=//primitive[@id=\"%s\"]/operations/op[@id=\"%s\"]",
			       change->entity, change->name);
	if (change->attributes.count == 0)
		return argv;
	if (change->on) {
		argv[1] = "--modify";
		argv[2] = "--scope=resources";
		bytes_printf(&xml, "<primitive id=\"%s\"><operations>", change->entity);
	}
	operation_append(&xml, change, inner_xml);
	if (change->on)
		bytes_append_string(&xml, "</operations></primitive>");
	argv[3] = option_word(plan, "xml-text", arena_take(plan->arena, &xml));
	return argv;
}

/* Returns the step's text, and sets the plan's summary. */
static const char *operation_describe(struct plan *plan, const struct edit *edit)
{
	const char *id = edit->owner->id;
	const char *old = edit->before == NULL || edit->name == NULL
				  ? NULL
				  : cib_value(&edit->before->attributes, edit->name);
	if (edit->name == NULL) {
		plan_summarize(plan, ACTION_DELETE, "the %s operation of %s", edit->task, id);
		return arena_printf(plan->arena, "delete operation %s", edit->id);
	}
	if (edit->value == NULL) {
		plan_summarize(plan, ACTION_DELETE, "%s %s of %s", edit->task, edit->name, id);
		return arena_printf(plan->arena, "delete %s of operation %s (was %s)", edit->name,
				    edit->id, text_or(old, "not set"));
	}
	plan_summarize(plan, ACTION_SET, "%s %s of %s to %s", edit->task, edit->name, id,
		       edit->value);
	if (edit->before == NULL)
		return arena_printf(plan->arena, "add operation %s with %s=%s", edit->id,
				    edit->name, edit->value);
	return arena_printf(plan->arena, "change %s of operation %s from %s to %s", edit->name,
			    edit->id, text_or(old, "its default"), edit->value);
}

/* Compares a new timeout with the agent's advice, and requests the metadata for that. */
static void operation_advise(const struct command_input *input, struct plan *plan,
			     const struct edit *edit)
{
	const char *name = edit->owner->agent;
	const struct agent_parameters *agent = setting_check_agent(input, edit->owner);
	const struct agent_action *advice = operation_advice(agent, edit->task);
	bool is_timeout = same_text(edit->name, "timeout") && edit->value != NULL;
	if (name == NULL || (!is_timeout && edit->before != NULL))
		return;
	if (agent == NULL)
		plan->unread_agent = arena_strdup(plan->arena, name);
	else if (agent->names == NULL)
		plan_note_add(plan, "the metadata of %s is unavailable (%s)", name, agent->error);
	if (!is_timeout || advice == NULL || value_ms(edit->value, 0) >= advice->timeout_ms)
		return;
	long long seconds = advice->timeout_ms / 1000;
	if (strcmp(edit->task, "stop") == 0)
		plan_warn(plan,
			  "%s advises at least %llds for stop; a stop that times out gets the node "
			  "fenced, or blocks the resource",
			  name, seconds);
	else
		plan_note_add(plan, "%s advises at least %llds for %s", name, seconds, edit->task);
}

static bool operation_plan(const struct command_input *input, struct plan *plan, struct error *err)
{
	struct edit edit;
	if (!operation_find(input, &edit, plan->arena, err))
		return false;
	const struct cib_operation *op = edit.before;
	const char *inner_xml = op == NULL ? NULL : op->inner_xml;
	const struct step_change change = { .kind = CHANGE_OPERATION,
					    .entity = edit.owner->id,
					    .name = edit.id,
					    .on = op == NULL,
					    .attributes = edit.after,
					    .nested = inner_xml != NULL };
	struct step_change undo = change;
	undo.on = edit.after.count == 0;
	undo.attributes = op == NULL ? (struct cib_pairs){ 0 } : op->attributes;
	plan->target = arena_strdup(plan->arena, edit.owner->id);
	operation_advise(input, plan, &edit);
	struct step *step = plan_tool(plan, operation_describe(plan, &edit), "cibadmin", NULL);
	step->argv = operation_argv(plan, &change, inner_xml);
	plan_set_change(step, &change, plan->arena);
	if (operation_has_secret(op)) {
		step->undo_reason = SETTINGS_SECRET_UNDO;
		return true;
	}
	const char *text = arena_printf(plan->arena, "%s operation %s",
					op == NULL ? "delete" : "restore", edit.id);
	plan_undo_tool(plan, step, text, &undo, "cibadmin", NULL)->argv =
		operation_argv(plan, &undo, inner_xml);
	return true;
}

static const struct command commands[] = {
	{
		.name = "set-operation",
		.synonyms = "timeout|interval|op|monitor|on-fail|op add|set timeout|change "
			    "timeout|raise timeout|increase timeout|monitor timeout|start "
			    "timeout|stop timeout|monitor interval",
		.letters = "w",
		.help = "Set an operation's timeout, interval or other attribute, or add the "
			"operation",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_OPERATION },
			       { .kind = ARGUMENT_ASSIGNMENT } },
		.options = COMMAND_FORCE,
		.risk = RISK_STOPS,
		.killable = true,
		.applies = operation_applies,
		.plan = operation_plan,
	},
	{
		.name = "delete-operation",
		.synonyms = "op remove|op delete|remove operation",
		.letters = "y",
		.help = "Delete an operation, or one of its attributes",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_OPERATION },
			       { .kind = ARGUMENT_OPERATION_ATTRIBUTE, .optional = true } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = operation_applies,
		.plan = operation_plan,
	},
};

const struct command_family operation_commands = { commands, ARRAY_SIZE(commands) };
