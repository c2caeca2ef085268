/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/settings.h"
#include "actions/commands/lookup.h"

#include <string.h>

#include "base/same.h"
#include "model/pacemaker.h"

#define NOT_KNOWN "the previous value is unknown: the CIB is unavailable"

const char *option_word(struct plan *plan, const char *name, const char *value)
{
	return arena_printf(plan->arena, "--%s=%s", name, value);
}

const char *own_meta(const struct cluster *cluster, const char *id, const char *name)
{
	const struct cib_resource *resource = lookup_cib(cluster, id);
	return resource == NULL ? NULL : cib_own_value(&resource->meta, name);
}

const char *meta_around(const struct cluster *cluster, const char *id, const char *name)
{
	const struct cib_resource *resource = lookup_cib(cluster, id);
	return resource == NULL ? NULL : cib_meta_around(cluster->cib, resource, name);
}

const char *own_node_attribute(const struct cluster *cluster, const char *node, const char *name)
{
	const struct cib_node *n = cib_node_find(cluster->cib, node);
	return n == NULL ? NULL : cib_own_value(&n->attributes, name);
}

/* Whether a resource has others within it or around it. */
static bool has_relatives(const struct cluster *cluster, const char *id)
{
	const struct cib_resource *r = lookup_cib(cluster, id);
	return r != NULL && (r->parent >= 0 || r->kind != CIB_PRIMITIVE);
}

static const char *settings_own_parameter(const struct cluster *cluster, const char *id,
					  const char *name)
{
	const struct cib_resource *resource = lookup_cib(cluster, id);
	return resource == NULL ? NULL : cib_own_value(&resource->parameters, name);
}

static const char *const *settings_resource_words(const struct cluster *cluster, struct plan *plan,
						  const struct step_change *change)
{
	const char **argv = arena_array(plan->arena, 7, sizeof(*argv));
	size_t n = 0;
	argv[n++] = "crm_resource";
	if (change->kind == CHANGE_META)
		argv[n++] = "--meta";
	argv[n++] = option_word(plan, "resource", change->entity);
	argv[n++] = option_word(plan, change->value == NULL ? "delete-parameter" : "set-parameter",
				change->name);
	if (change->value != NULL)
		argv[n++] = option_word(plan, "parameter-value", change->value);
	/* Without it crm_resource changes members, or a clone's primitive, in the place of what is named. */
	if (has_relatives(cluster, change->entity))
		argv[n++] = "--force";
	return argv;
}

static const char *const *settings_words(const struct cluster *cluster, struct plan *plan,
					 const struct step_change *change)
{
	if (change->kind == CHANGE_META || change->kind == CHANGE_PARAMETER)
		return settings_resource_words(cluster, plan, change);
	const char **argv = arena_array(plan->arena, 6, sizeof(*argv));
	bool of_node = change->kind == CHANGE_NODE_ATTRIBUTE;
	argv[0] = "crm_attribute";
	argv[1] = of_node ? option_word(plan, "node", change->entity) : "--type=crm_config";
	argv[2] = option_word(plan, "name", change->name);
	argv[3] = change->value == NULL ? "--delete" : option_word(plan, "update", change->value);
	argv[4] = of_node ? "--lifetime=forever" : NULL;
	return argv;
}

static const char *settings_undo_text(struct plan *plan, const struct step_change *undo)
{
	if (undo->kind == CHANGE_PROPERTY && undo->value == NULL)
		return arena_printf(plan->arena, "delete %s", undo->name);
	if (undo->kind == CHANGE_PROPERTY)
		return arena_printf(plan->arena, "reset %s to %s", undo->name, undo->value);
	if (undo->value == NULL)
		return arena_printf(plan->arena, "remove %s from %s", undo->name, undo->entity);
	return arena_printf(plan->arena, "reset %s of %s to %s", undo->name, undo->entity,
			    undo->value);
}

/* Adds the step for a change, and an undo that restores the `earlier` value. `undo_text` NULL: it names that value. */
static struct step *settings_apply(const struct cluster *cluster, struct plan *plan,
				   const char *text, const char *undo_text,
				   const struct step_change *change, const char *earlier)
{
	const char *const *words = settings_words(cluster, plan, change);
	struct step *step = plan_tool(plan, text, words[0], NULL);
	step->argv = words;
	plan_set_change(step, change, plan->arena);
	if (cluster->cib == NULL) {
		step->undo_reason = NOT_KNOWN;
		return step;
	}
	if (same_text(earlier, CIB_MASK)) {
		step->undo_reason = SETTINGS_SECRET_UNDO;
		return step;
	}
	struct step_change undo = *change;
	undo.value = earlier;
	if (undo_text == NULL)
		undo_text = settings_undo_text(plan, &undo);
	plan_undo_tool(plan, step, undo_text, &undo, words[0], NULL)->argv =
		settings_words(cluster, plan, &undo);
	return step;
}

struct step *set_meta(const struct command_input *input, struct plan *plan, const char *text,
		      const char *id, const char *name, const char *value)
{
	const struct step_change change = {
		.kind = CHANGE_META, .entity = id, .name = name, .value = value
	};
	return settings_apply(input->cluster, plan, text, NULL, &change,
			      own_meta(input->cluster, id, name));
}

struct step *settings_set_parameter(const struct command_input *input, struct plan *plan,
				    const char *text, const char *id, const char *name,
				    const char *value)
{
	const struct step_change change = {
		.kind = CHANGE_PARAMETER, .entity = id, .name = name, .value = value
	};
	return settings_apply(input->cluster, plan, text, NULL, &change,
			      settings_own_parameter(input->cluster, id, name));
}

struct step *set_node_attribute(const struct command_input *input, struct plan *plan,
				const char *text, const char *node, const char *name,
				const char *value)
{
	const struct step_change change = {
		.kind = CHANGE_NODE_ATTRIBUTE, .entity = node, .name = name, .value = value
	};
	return settings_apply(input->cluster, plan, text, NULL, &change,
			      own_node_attribute(input->cluster, node, name));
}

struct step *settings_set_property(const struct command_input *input, struct plan *plan,
				   const char *text, const char *undo_text, const char *name,
				   const char *value)
{
	const struct cib *cib = input->cluster->cib;
	const struct step_change change = { .kind = CHANGE_PROPERTY, .name = name, .value = value };
	return settings_apply(input->cluster, plan, text, undo_text, &change,
			      cib == NULL ? NULL : cib_own_value(&cib->properties, name));
}

void settings_delete_transient(struct plan *plan, const char *text, const char *node,
			       const char *name, const char *earlier)
{
	struct step_change change = {
		.kind = CHANGE_NODE_ATTRIBUTE, .entity = node, .name = name, .transient = true
	};
	const char *node_word = option_word(plan, "node", node);
	const char *name_word = option_word(plan, "name", name);
	struct step *step = plan_tool(plan, text, "crm_attribute", node_word, name_word, "--delete",
				      "--lifetime=reboot", NULL);
	plan_set_change(step, &change, plan->arena);
	change.value = earlier;
	if (earlier != NULL)
		plan_undo_tool(plan, step, arena_printf(plan->arena, "put %s in %s", node, name),
			       &change, "crm_attribute", node_word, name_word,
			       option_word(plan, "update", earlier), "--lifetime=reboot", NULL);
}

void end_standby(const struct command_input *input, struct plan *plan, const char *node)
{
	const char *text = arena_printf(plan->arena, "take %s out of standby", node);
	bool lasting = input->cluster->cib == NULL ||
		       value_true(own_node_attribute(input->cluster, node, "standby"));
	if (lasting) {
		set_node_attribute(input, plan, text, node, "standby", NULL);
		text = "also clear the standby attribute set with lifetime=reboot";
	}
	/* That wins over what is set for good, and only the status has it: crm_standby --lifetime=reboot. */
	settings_delete_transient(plan, text, node, "standby", lasting ? NULL : "on");
}
