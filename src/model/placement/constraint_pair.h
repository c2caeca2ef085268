/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Expands colocations and orders, with their sets, tags and templates, into pairs of resources. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/cib.h"

struct vec;

/* A colocation: `first` runs with `then`. An order: `first` comes before `then`. Both are indices into cib.resources. */
struct constraint_pair {
	const struct cib_constraint *constraint;
	uint32_t first;
	uint32_t then;
	const char *first_role; /* action of an order; NULL: start, or any role */
	const char *then_role;
	int32_t score; /* of an order: 1 if it is mandatory, else 0 */
};

struct constraint_pairs {
	const struct constraint_pair *items;
	size_t count;
};

/* The pairs of all colocations, or of all orders. */
struct constraint_pairs constraint_pair_expand(const struct cib *cib, enum cib_constraint_kind kind,
					       struct arena *arena);

/* Adds the index (uint32_t) of every resource that an id in a constraint names. */
void constraint_pair_add_named(const struct cib *cib, const char *id, struct vec *resources);
