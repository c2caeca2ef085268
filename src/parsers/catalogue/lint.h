/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds rows that are valid but cannot do what their author meant, such as a misspelled name or a pipe in a command. These
 * rows stay in effect: a file that an earlier release accepted must keep working. */

#pragma once

#include "base/error.h"
#include "parsers/catalogue/catalogue.h"

/* Rows refer to events and operator commands, which only the caller knows. */
struct lint_vocabulary {
	bool (*is_event)(const char *name);
	bool (*is_clue)(const char *name);
	/* Validates an operator command of at least one word. Each "{NAME}" in it is LINT_ANY_VALUE. */
	bool (*check_change)(const char *const *words, size_t count, struct error *err);
};

#define LINT_ANY_VALUE "{}"

/* Returns "FILE:LINE: warning: TEXT" for each finding, up to CATALOGUE_MISTAKES_MAX, in the arena. */
struct catalogue_texts catalogue_lint(const struct catalogue *catalogue,
				      const struct lint_vocabulary *vocabulary,
				      struct arena *arena);
