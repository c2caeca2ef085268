/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps as commands of pcs 0.10 and later. */

#include <string.h>

#include "actions/dialect/shells.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"

#define PCS(...) SHELL_WORDS(step, "pcs", __VA_ARGS__)

/* pcs refuses most `resource` commands for a fence device. */
static bool pcs_is_device(const struct shell_step *step)
{
	return step->resource != NULL && same_text(step->resource->class_name, "stonith");
}

static const char *pcs_family(const struct shell_step *step)
{
	return pcs_is_device(step) ? "stonith" : "resource";
}

static const char *const *pcs_node_attribute(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	if (change->transient)
		return NULL;
	if (text_is_choice("standby|maintenance", change->name)) {
		if (change->value == NULL)
			return PCS("node", arena_printf(step->arena, "un%s", change->name),
				   change->entity);
		if (value_true(change->value))
			return PCS("node", change->name, change->entity);
	}
	return PCS("node", "attribute", change->entity, shells_pair(step));
}

/* The verb that makes exactly this change of a meta attribute, or NULL. */
static const char *pcs_meta_verb(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	/* For a bundle the verbs also change its primitive, and `unmanage` sets the attribute on primitives only. */
	if (step->resource->kind == CIB_BUNDLE || shells_relative_has(step, change->name))
		return NULL;
	if (strcmp(change->name, "target-role") == 0) {
		if (change->value == NULL)
			return "enable";
		return value_role(change->value) == PCMK_ROLE_STOPPED ? "disable" : NULL;
	}
	if (strcmp(change->name, "is-managed") != 0 || pcs_is_device(step))
		return NULL;
	if (change->value == NULL)
		return "manage";
	return step->resource->kind == CIB_PRIMITIVE && !value_true(change->value) ? "unmanage"
										   : NULL;
}

static const char *const *pcs_meta(const struct shell_step *step)
{
	const char *id = step->change->entity;
	/* pcs has `cluster node add-guest` for the attributes of guest nodes, and refuses to set them directly. */
	if (step->resource == NULL || step->resource->kind == CIB_TEMPLATE ||
	    text_has_prefix(step->change->name, "remote-"))
		return NULL;
	const char *verb = pcs_meta_verb(step);
	if (verb != NULL)
		return PCS(pcs_family(step), verb, id);
	if (pcs_is_device(step))
		return PCS("stonith", "update", id, "meta", shells_pair(step));
	if (step->resource->kind == CIB_BUNDLE)
		return PCS("resource", "bundle", "update", id, "meta", shells_pair(step));
	return PCS("resource", "meta", id, shells_pair(step));
}

/* Since 0.11, `resource move` also removes the constraint, which is a step of its own here. */
static const char *const *pcs_place(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	const char *lifetime = NULL;
	if (change->lifetime != NULL)
		lifetime = arena_printf(step->arena, "lifetime=%s", change->lifetime);
	const bool is_old = step->dialect == DIALECT_PCS_0_10;
	const char *move = is_old ? "move" : "move-with-constraint";
	const char *promoted = is_old ? "--master" : "--promoted";
	return PCS("resource", change->kind == CHANGE_BAN ? "ban" : move, change->entity,
		   change->value, change->promoted ? promoted : NULL, lifetime);
}

/* pcs replaces an operation as a whole, so the command repeats the attributes that stay. */
static const char *const *pcs_operation(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	const struct cib_pairs *attributes = &change->attributes;
	if (step->resource == NULL || step->resource->kind != CIB_PRIMITIVE ||
	    step->resource->template_id != NULL || change->nested)
		return NULL;
	if (attributes->count == 0)
		return pcs_is_device(step) ? NULL : PCS("resource", "op", "delete", change->name);
	const struct cib_operation *old = shells_operation(step);
	if (shells_operation_is_ambiguous(step, true) ||
	    (old != NULL && value_role(old->role) != value_role(cib_value(attributes, "role"))))
		return NULL;
	const char *const head[] = { "pcs",
				     pcs_family(step),
				     "update",
				     change->entity,
				     "op",
				     cib_value(attributes, "name"),
				     arena_printf(step->arena, "id=%s", change->name) };
	const char **argv =
		arena_array(step->arena, ARRAY_SIZE(head) + attributes->count + 1, sizeof(*argv));
	size_t count = ARRAY_SIZE(head);
	memcpy(argv, head, sizeof(head));
	for (size_t i = 0; i < attributes->count; i++) {
		const struct cib_pair *pair = &attributes->items[i];
		if (strcmp(pair->name, "name") != 0)
			argv[count++] = arena_printf(step->arena, "%s=%s", pair->name, pair->value);
	}
	return argv;
}

static const char *const *pcs_change(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	switch (change->kind) {
	case CHANGE_PROPERTY:
		if (change->value == NULL)
			return PCS("property", "unset", change->name);
		return PCS("property", "set", shells_pair(step));
	case CHANGE_NODE_ATTRIBUTE: return pcs_node_attribute(step);
	case CHANGE_META: return pcs_meta(step);
	case CHANGE_PARAMETER:
		/* pcs cannot find the agent of a resource that has it from a template. */
		if (step->resource == NULL || step->resource->kind != CIB_PRIMITIVE ||
		    step->resource->template_id != NULL)
			return NULL;
		return PCS(pcs_family(step), "update", change->entity, shells_pair(step));
	case CHANGE_PREFER:
	case CHANGE_BAN: return pcs_place(step);
	case CHANGE_OPERATION: return pcs_operation(step);
	case CHANGE_UNCONSTRAIN: return PCS("constraint", "delete", change->name);
	/* It handles tickets only through booth, and `cluster stop` also stops corosync. */
	default: return NULL;
	}
}

const char *const *pcs_equivalent(const struct shell_step *step)
{
	const char *resource = step->call->resource;
	const char *node = step->call->node;
	const char *on_node = node == NULL ? NULL : arena_printf(step->arena, "node=%s", node);
	switch (step->call->kind) {
	case STEP_CALL_NONE: return pcs_change(step);
	case STEP_CALL_CLEANUP: return PCS(pcs_family(step), "cleanup", resource, on_node);
	case STEP_CALL_REFRESH: return PCS(pcs_family(step), "refresh", resource, on_node);
	case STEP_CALL_CLEAR: return PCS("resource", "clear", resource, node);
	case STEP_CALL_REBOOT: return PCS("stonith", "fence", node);
	case STEP_CALL_POWER_OFF: return PCS("stonith", "fence", node, "--off");
	case STEP_CALL_CONFIRM: return PCS("stonith", "confirm", node);
	case STEP_CALL_FENCING_CLEANUP: return PCS("stonith", "history", "cleanup", node);
	}
	return NULL;
}
