/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that pcs.c and crm.c share to build their command lines. */

#include "actions/dialect/shells.h"

#include "actions/commands/resource_meta.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"

const char *const *shells_argv(struct arena *arena, const char *const *words, size_t count)
{
	const char **argv = arena_array(arena, count + 1, sizeof(*argv));
	size_t kept = 0;
	for (size_t i = 0; i < count; i++) {
		if (words[i] != NULL)
			argv[kept++] = words[i];
	}
	return argv;
}

const char *shells_pair(const struct shell_step *step)
{
	return arena_printf(step->arena, "%s=%s", step->change->name,
			    text_or(step->change->value, ""));
}

bool shells_relative_has(const struct shell_step *step, const char *name)
{
	const struct cib *cib = step->cib;
	const struct cib_resource *whole = step->resource;
	for (int32_t up = whole->parent; up >= 0; up = cib->resources[up].parent) {
		if (cib_own_value(&cib->resources[up].meta, name) != NULL)
			return true;
	}
	for (const struct cib_resource *r = whole;
	     (r = resource_meta_next_member(cib, whole, r)) != NULL;) {
		if (cib_own_value(&r->meta, name) != NULL)
			return true;
	}
	return false;
}

const struct cib_operation *shells_operation(const struct shell_step *step)
{
	const struct cib_resource *r = step->resource;
	const struct cib_operation *op =
		FIND_BY(r->operations, r->operation_count, id, step->change->name);
	return op != NULL && op->from == NULL ? op : NULL;
}

bool shells_operation_is_ambiguous(const struct shell_step *step, bool by_role)
{
	const struct cib_pairs *attributes = &step->change->attributes;
	for (size_t i = 0; i < step->resource->operation_count; i++) {
		const struct cib_operation *op = &step->resource->operations[i];
		if (!same_text(op->id, step->change->name) &&
		    same_text(op->name, cib_value(attributes, "name")) &&
		    (!by_role || value_role(op->role) == value_role(cib_value(attributes, "role"))))
			return true;
	}
	return false;
}
