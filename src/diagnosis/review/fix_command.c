/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes the commands that fix a finding (check.h). */

#include "diagnosis/review/check.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/shell.h"
#include "base/text.h"
#include "model/cib_option.h"

/* "holter do set-WHAT [OWNER] NAME VALUE", or "holter do delete-WHAT [OWNER] NAME" if `value` is NULL. NULL if holter would refuse that,
 * because of how the pairs have the name. */
static const char *fix_command_by_holter(struct review *review, const char *what, const char *owner,
					 const struct cib_pairs *pairs, const char *name,
					 const char *value)
{
	const struct cib_pair *pair = cib_pair_find(pairs, name);
	if (pair != NULL && (pair->conditional || pair->repeated || pair->shared))
		return NULL;
	if (value == NULL ? pair == NULL || pair->from != NULL
			  : value[0] == '\0' || (value[0] == '-' && value_score(value) == 0))
		return NULL;
	const char *words[6] = { "holter", "do",
				 arena_printf(review->arena, "%s-%s",
					      value == NULL ? "delete" : "set", what) };
	size_t count = 3;
	if (owner != NULL)
		words[count++] = owner;
	words[count++] = name;
	if (value != NULL)
		words[count++] = value;
	return shell_command(review->arena, words, count);
}

const char *fix_command_option(struct review *review, const char *name, const char *value)
{
	const char *known = cib_option_name(review->cluster, name);
	const char *own = review->cib == NULL
				  ? NULL
				  : fix_command_by_holter(review, "property", NULL,
							  &review->cib->properties, known, value);
	if (own != NULL)
		return own;
	const char *named = arena_printf(review->arena, "--name=%s", known);
	return SHELL_COMMAND(review->arena, "crm_attribute", named,
			     value == NULL ? "--delete"
					   : arena_printf(review->arena, "--update=%s", value));
}

/* Pacemaker's tools for resources do not know templates. The old value is deleted first, since it may be in a set with any id. */
static const char *fix_command_set_template(struct review *review, const char *template,
					    const char *sets, const char *name, const char *value)
{
	const struct cib_resource *r = cib_resource_find(review->cib, template);
	const struct cib_pairs *own =
		strcmp(sets, "meta_attributes") == 0 ? &r->meta : &r->parameters;
	const char *id = fix_command_escape(review, template);
	const char *safe = fix_command_escape(review, name);
	const char *delete =
		SHELL_COMMAND(review->arena, "cibadmin", "--delete",
			      arena_printf(review->arena,
					   "--xpath=//template[@id=\"%s\"]/%s/nvpair[@name=\"%s\"]",
					   id, sets, safe));
	if (value == NULL)
		return delete;
	const char *xml = arena_printf(
		review->arena,
		"--xml-text=<template id=\"%s\"><%s id=\"%s-%s\"><nvpair id=\"%s-%s-%s\" "
		"name=\"%s\" value=\"%s\"/></%s></template>",
		id, sets, id, sets, id, sets, safe, safe, fix_command_escape(review, value), sets);
	const char *add = SHELL_COMMAND(review->arena, "cibadmin", "--modify", "--allow-create",
					"--scope=resources", xml);
	return cib_pair_find(own, name) == NULL ? add : fix_command_both(review, delete, add);
}

const char *fix_command_default(struct review *review, const char *section, const char *name,
				const char *value)
{
	const char *node = review->member_count == 0 ? NULL : review->members[0]->name;
	const char *words[5] = { "crm_attribute" };
	size_t count = 1;
	words[count++] = arena_printf(review->arena, "--type=%s", section);
	/* Any node will do; with a saved CIB, the tool needs one. */
	if (node != NULL)
		words[count++] = arena_printf(review->arena, "--node=%s", node);
	words[count++] = arena_printf(review->arena, "--name=%s", name);
	words[count++] =
		value == NULL ? "--delete" : arena_printf(review->arena, "--update=%s", value);
	return shell_command(review->arena, words, count);
}

/* Whether a resource in a clone sets a meta attribute itself: crm_resource would change it there. */
static bool fix_command_is_set_inside(const struct review *review, const struct cib_resource *clone,
				      const char *name)
{
	size_t at = (size_t)(clone - review->cib->resources);
	for (size_t i = at + 1; i < review->ends[at]; i++) {
		const struct cib_pair *pair = cib_pair_find(&review->cib->resources[i].meta, name);
		if (pair != NULL && pair->from == NULL)
			return true;
	}
	return false;
}

static const char *fix_command_set(struct review *review, const char *resource, const char *kind,
				   const char *name, const char *value)
{
	const struct cib_resource *known = cib_resource_find(review->cib, resource);
	if (known != NULL && known->kind == CIB_TEMPLATE)
		return fix_command_set_template(
			review, resource, kind == NULL ? "instance_attributes" : "meta_attributes",
			name, value);
	const char *own = NULL;
	if (known != NULL && kind != NULL)
		own = fix_command_by_holter(review, "meta", resource, &known->meta, name, value);
	else if (known != NULL && known->kind == CIB_PRIMITIVE)
		own = fix_command_by_holter(review, "parameter", resource, &known->parameters, name,
					    value);
	if (own != NULL)
		return own;
	const char *of = arena_printf(review->arena, "--resource=%s", resource);
	const char *which = arena_printf(review->arena, "--%s-parameter=%s",
					 value == NULL ? "delete" : "set", name);
	const char *words[6] = { "crm_resource", of };
	size_t count = 2;
	if (kind != NULL)
		words[count++] = kind;
	words[count++] = which;
	if (value != NULL)
		words[count++] = arena_printf(review->arena, "--parameter-value=%s", value);
	if (kind != NULL && known != NULL && known->kind == CIB_CLONE &&
	    fix_command_is_set_inside(review, known, name))
		words[count++] = "--force";
	return shell_command(review->arena, words, count);
}

const char *fix_command_meta(struct review *review, const char *resource, const char *name,
			     const char *value)
{
	return strcmp(resource, FIX_COMMAND_DEFAULTS) == 0
		       ? fix_command_default(review, FIX_COMMAND_DEFAULTS, name, value)
		       : fix_command_set(review, resource, "--meta", name, value);
}

const char *fix_command_inherited(struct review *review, const struct cib_resource *resource,
				  const char *name, const char *value)
{
	const struct cib_pair *pair = cib_pair_find(&resource->meta, name);
	return fix_command_meta(review,
				pair == NULL || pair->from == NULL ? resource->id : pair->from,
				name, value);
}

const char *fix_command_parameter(struct review *review, const char *resource, const char *name,
				  const char *value)
{
	return fix_command_set(review, resource, NULL, name, value);
}

const char *fix_command_both(struct review *review, const char *first, const char *then)
{
	return first == NULL || then == NULL ? NULL
					     : arena_printf(review->arena, "%s && %s", first, then);
}

const char *fix_command_escape(struct review *review, const char *text)
{
	struct bytes out = { 0 };
	for (; !text_is_empty(text); text++) {
		switch (*text) {
		case '&': bytes_append_string(&out, "&amp;"); break;
		case '<': bytes_append_string(&out, "&lt;"); break;
		case '"': bytes_append_string(&out, "&quot;"); break;
		default: bytes_append(&out, text, 1);
		}
	}
	return arena_take(review->arena, &out);
}

const char *fix_command_attribute(struct review *review, const char *element, const char *id,
				  const char *name, const char *value)
{
	const char *xml = arena_printf(review->arena, "--xml-text=<%s id=\"%s\" %s=\"%s\"/>",
				       element, fix_command_escape(review, id), name,
				       fix_command_escape(review, value));
	return id == NULL ? NULL : SHELL_COMMAND(review->arena, "cibadmin", "--modify", xml);
}

const char *fix_command_delete(struct review *review, const char *element, const char *id)
{
	if (text_has_prefix(element, "rsc_"))
		return SHELL_COMMAND(review->arena, "holter", "do", "delete-constraint", id);
	const char *xml = arena_printf(review->arena, "--xml-text=<%s id=\"%s\"/>", element,
				       fix_command_escape(review, id));
	return id == NULL ? NULL : SHELL_COMMAND(review->arena, "cibadmin", "--delete", xml);
}

void fix_command_level(struct review *review, struct finding *finding,
		       const struct cib_level *level, const char *name, const char *value)
{
	if (review->lacks_level_ids && value == NULL)
		finding->remedy = "remove the level";
	else if (review->lacks_level_ids)
		finding->remedy = review_text(
			review, "remove the level, and add it again with %s=%s", name, value);
	else if (value == NULL)
		finding->command = fix_command_delete(review, "fencing-level", level->id);
	else
		finding->command =
			fix_command_attribute(review, "fencing-level", level->id, name, value);
}

void fix_command_constraint(const struct review *review, struct finding *finding, const char *words,
			    const char *command)
{
	if (review->is_excerpt)
		finding->remedy = words;
	else
		finding->command = command;
}

const char *fix_command_add_constraint(struct review *review, const char *xml)
{
	return SHELL_COMMAND(review->arena, "cibadmin", "--create", "--scope=constraints",
			     arena_printf(review->arena, "--xml-text=%s", xml));
}

const char *fix_command_operation_attribute(struct review *review,
					    const struct cib_resource *resource,
					    const struct cib_operation *op, const char *name,
					    const char *value)
{
	size_t namesakes = 0;
	if (op->from != NULL || resource->kind != CIB_PRIMITIVE)
		return fix_command_attribute(review, "op", op->id, name, value);
	for (size_t i = 0; i < resource->operation_count; i++)
		namesakes += same_text(resource->operations[i].name, op->name);
	return SHELL_COMMAND(review->arena, "holter", "do", "set-operation", resource->id,
			     namesakes == 1 ? op->name : op->id,
			     arena_printf(review->arena, "%s=%s", name, value));
}

/* "10s", or "500ms". */
static const char *fix_command_duration(struct review *review, int64_t ms)
{
	return ms % 1000 == 0 ? arena_printf(review->arena, "%" PRId64 "s", ms / 1000)
			      : arena_printf(review->arena, "%" PRId64 "ms", ms);
}

const char *fix_command_operation(struct review *review, const struct cib_resource *resource,
				  const char *name, int64_t interval_ms, int64_t timeout_ms,
				  const char *role)
{
	const char *interval = fix_command_duration(review, interval_ms);
	const char *timeout = fix_command_duration(review, timeout_ms);
	for (size_t i = 0; i < resource->operation_count; i++) {
		const struct cib_operation *op = &resource->operations[i];
		if (same_text(op->name, name) && MAX(op->interval_ms, 0) == interval_ms)
			return fix_command_operation_attribute(review, resource, op, "timeout",
							       timeout);
	}
	const char *operation = name;
	if (role != NULL)
		operation = arena_printf(review->arena, "%s:%s", operation, role);
	if (interval_ms > 0)
		operation = arena_printf(review->arena, "%s:%s", operation, interval);
	return SHELL_COMMAND(review->arena, "holter", "do", "set-operation", resource->id,
			     operation, arena_printf(review->arena, "timeout=%s", timeout));
}

const char *fix_command_promoted(const struct review *review)
{
	return cib_has_new_roles(review->cib) ? "Promoted" : "Master";
}

void fix_command_manually(struct review *review, struct finding *finding, const char *words,
			  const char *command)
{
	finding->remedy = words;
	if (command == NULL)
		return;
	finding->remedy = arena_printf(review->arena, "%s: %s", words, command);
	finding->remedy_command = finding->remedy + strlen(words) + strlen(": ");
}
