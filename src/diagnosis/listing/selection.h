/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of a configuration that a name stands for. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "model/cib.h"

/* The arrays have a flag for each item of the CIB. */
struct selection {
	const struct cib *cib;
	const char *name; /* NULL: everything */
	const struct cib_resource *resource; /* that is named, or NULL */
	bool *resources;
	bool *constraints;
	bool *nodes;
	bool *levels;
	bool *tags;
	bool properties;
	bool defaults;
};

/* Selects everything that has the name: a section ("constraints"), a resource with its members and constraints, a constraint, a node, a
 * tag or a property. False with `err`, which names the nearest, if nothing has it. */
bool selection_make(struct selection *out, const struct cib *cib, const char *name,
		    struct arena *arena, struct error *err);

bool selection_has_property(const struct selection *selection, const char *name);

/* Whether a resource belongs to the section "fencing": its outermost resource has only fence devices. */
bool selection_is_fencing(const struct cib *cib, const struct cib_resource *r);

/* Whether an rsc-pattern matches an id. "!" inverts it, and one that is too costly to run matches. */
bool selection_matches(const char *pattern, const char *id);
