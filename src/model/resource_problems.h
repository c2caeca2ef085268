/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds problems by resource ID, because a key that sorts or filters needs the mark of each row. */

#pragma once

#include "model/problem.h"

/* Sets problems->by_resource, in its arena. The problems must be final. */
void resource_problems_index(struct problems *problems);

/* The problems that are about a resource, in their order; NULL after the last. `problems` and `id`
 * may be NULL, also below. */
const struct problem *resource_problems_first(const struct problems *problems, const char *id);
const struct problem *resource_problems_next(const struct problems *problems,
					     const struct problem *previous);

/* Whether a critical problem is about the whole resource, or lists it as down. */
bool resource_problems_is_down(const struct problems *problems, const char *id);
