/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps as commands of crmsh 4. Where holter deletes a setting, crmsh's verbs write its default value instead. */

#include <string.h>

#include "actions/dialect/shells.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"

#define CRM(...) SHELL_WORDS(step, "crm", __VA_ARGS__)

/* "crm LEVEL COMMAND THING set NAME VALUE", or "… delete NAME". */
static const char *const *crm_attribute_command(const struct shell_step *step, const char *level,
						const char *command)
{
	const struct step_change *change = step->change;
	return CRM(level, command, change->entity, change->value == NULL ? "delete" : "set",
		   change->name, change->value);
}

static const char *const *crm_property(const struct shell_step *step)
{
	if (step->change->value != NULL)
		return CRM("configure", "property", shells_pair(step));
	if (strcmp(step->change->name, "maintenance-mode") == 0)
		return CRM("configure", "property", "maintenance-mode=false");
	return NULL;
}

static const char *const *crm_node_attribute(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	const bool on = value_true(change->value);
	if (change->transient)
		return crm_attribute_command(step, "node", "status-attr");
	if (strcmp(change->name, "standby") == 0)
		return CRM("node", on ? "standby" : "online", change->entity);
	if (strcmp(change->name, "maintenance") == 0)
		return CRM("node", on ? "maintenance" : "ready", change->entity);
	return crm_attribute_command(step, "node", "attribute");
}

/* crmsh changes a clone or bundle in place of the resource in it. */
static bool crm_is_wrapped(const struct shell_step *step)
{
	const struct cib_resource *all = step->cib->resources;
	for (int32_t up = step->resource->parent; up >= 0; up = all[up].parent) {
		if (all[up].kind != CIB_GROUP)
			return true;
	}
	return false;
}

/* The verb that has the effect of this change of a meta attribute, or NULL. */
static const char *const *crm_meta_verb(const struct shell_step *step)
{
	const char *id = step->change->entity;
	const char *name = step->change->name;
	const char *value = step->change->value;
	/* The default value would override an inherited one. */
	if (value == NULL && cib_meta_around(step->cib, step->resource, name) != NULL)
		return NULL;
	if (strcmp(name, "is-managed") == 0)
		return CRM("resource", pacemaker_value_is_off(value) ? "unmanage" : "manage", id);
	if (strcmp(name, "maintenance") == 0)
		return CRM("resource", "maintenance", id, value_true(value) ? "on" : "off");
	if (strcmp(name, "target-role") != 0)
		return NULL;
	if (value == NULL || value_role(value) == PCMK_ROLE_STARTED)
		return CRM("resource", "start", id);
	return value_role(value) == PCMK_ROLE_STOPPED ? CRM("resource", "stop", id) : NULL;
}

static const char *const *crm_meta(const struct shell_step *step)
{
	if (step->resource == NULL || step->resource->kind == CIB_TEMPLATE ||
	    crm_is_wrapped(step) || shells_relative_has(step, step->change->name))
		return NULL;
	const char *const *verb = crm_meta_verb(step);
	return verb != NULL ? verb : crm_attribute_command(step, "resource", "meta");
}

/* crmsh splits its arguments again, and passes them through a shell. */
static bool crm_takes_value(const char *value)
{
	return value == NULL || strpbrk(value, "'\"\\$`;#\n\t") == NULL;
}

/* `configure set` sets one attribute of an operation that exists. Anything else takes an editor. */
static const char *const *crm_operation(const struct shell_step *step)
{
	const struct cib_pairs *attributes = &step->change->attributes;
	const struct cib_operation *old = step->resource == NULL ? NULL : shells_operation(step);
	const struct cib_pair *changed = NULL;
	if (old == NULL || strchr(step->change->entity, '.') != NULL ||
	    shells_operation_is_ambiguous(step, false))
		return NULL;
	for (size_t i = 0; i < old->attributes.count; i++) {
		if (cib_value(attributes, old->attributes.items[i].name) == NULL)
			return NULL;
	}
	for (size_t i = 0; i < attributes->count; i++) {
		const struct cib_pair *pair = &attributes->items[i];
		if (same_text(cib_value(&old->attributes, pair->name), pair->value))
			continue;
		if (changed != NULL)
			return NULL;
		changed = pair;
	}
	if (changed == NULL || !crm_takes_value(changed->value))
		return NULL;
	return CRM("configure", "set",
		   arena_printf(step->arena, "%s.%s.%s", step->change->entity, old->name,
				changed->name),
		   changed->value);
}

static const char *const *crm_change(const struct shell_step *step)
{
	const struct step_change *change = step->change;
	if (!crm_takes_value(change->value))
		return NULL;
	switch (change->kind) {
	case CHANGE_PROPERTY: return crm_property(step);
	case CHANGE_NODE_ATTRIBUTE: return crm_node_attribute(step);
	case CHANGE_META: return crm_meta(step);
	case CHANGE_PARAMETER:
		if (step->resource == NULL || step->resource->kind != CIB_PRIMITIVE)
			return NULL;
		return crm_attribute_command(step, "resource", "param");
	case CHANGE_PREFER:
	case CHANGE_BAN:
		/* It cannot limit these to the Promoted role. */
		if (change->promoted)
			return NULL;
		return CRM("resource", change->kind == CHANGE_BAN ? "ban" : "move", change->entity,
			   change->value, change->lifetime);
	case CHANGE_OPERATION: return crm_operation(step);
	case CHANGE_UNCONSTRAIN: return CRM("configure", "delete", change->name);
	case CHANGE_TICKET:
		return CRM("--force", "site", "ticket", change->on ? "grant" : "revoke",
			   change->entity);
	case CHANGE_TICKET_STANDBY:
		return CRM("site", "ticket", change->on ? "standby" : "activate", change->entity);
	default: return NULL;
	}
}

const char *const *crm_equivalent(const struct shell_step *step)
{
	const struct step_call *call = step->call;
	switch (call->kind) {
	case STEP_CALL_NONE: return crm_change(step);
	case STEP_CALL_CLEANUP:
	case STEP_CALL_REFRESH:
		if (call->resource == NULL && call->node != NULL)
			return NULL;
		return CRM("resource", call->kind == STEP_CALL_CLEANUP ? "cleanup" : "refresh",
			   call->resource, call->node);
	case STEP_CALL_CLEAR:
		return call->node == NULL ? CRM("resource", "clear", call->resource) : NULL;
	/* `node fence` asks the scheduler instead of the fencer, and `node clearstate` erases the node's status. */
	default: return NULL;
	}
}
