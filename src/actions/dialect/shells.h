/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the shells have in common. Inside of src/actions/dialect. */

#pragma once

#include <stdbool.h>

#include "actions/commands/plan.h"
#include "base/attr.h"
#include "config/dialect.h"
#include "model/cib.h"

/* A step whose names and value are safe to pass to either shell. */
struct shell_step {
	struct arena *arena;
	enum dialect dialect;
	const struct step_change *change;
	const struct step_call *call;
	const struct cib *cib; /* or NULL */
	const struct cib_resource *resource; /* that the step is about; NULL: none, or unknown */
};

/* As equivalent_argv(). */
const char *const *pcs_equivalent(const struct shell_step *step);
const char *const *crm_equivalent(const struct shell_step *step);

/* Copies the words that are not NULL into a NULL-terminated list. */
const char *const *shells_argv(struct arena *arena, const char *const *words, size_t count);
#define SHELL_WORDS(step, ...) \
	shells_argv((step)->arena, (const char *const[]){ __VA_ARGS__ }, \
		    ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

/* "NAME=VALUE", or "NAME=" for a deletion. */
const char *shells_pair(const struct shell_step *step);

/* The resource's own operation that a CHANGE_OPERATION is about, or NULL. */
const struct cib_operation *shells_operation(const struct shell_step *step);

/* Whether the resource has another operation with the same name, and with `by_role` also the same role. The shells pick by these. */
bool shells_operation_is_ambiguous(const struct shell_step *step, bool by_role);

/* Whether a resource around or within the step's has its own value of this meta attribute. The shells' verbs change that one, too. */
bool shells_relative_has(const struct shell_step *step, const char *name);
