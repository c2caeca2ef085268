/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the meta attributes of a group, clone or bundle together with those of its members. For src/actions/commands only. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "actions/commands/plan.h"
#include "base/error.h"
#include "model/cluster.h"

/* The value that a resource or its template sets; NULL: none, or a rule decides. */
const char *resource_meta_own(const struct cib *cib, const struct cib_resource *r,
			      const char *name);

/* The value that applies if the resource sets none. */
const char *resource_meta_of_template(const struct cib *cib, const struct cib_resource *r,
				      const char *name);

/* Whether no part of `whole` runs while this member is stopped. */
bool resource_meta_decides(const struct cib *cib, const struct cib_resource *r,
			   const struct cib_resource *whole);

/* Returns the next member of `whole` after `at`, or NULL. In the CIB, members follow their parent. */
const struct cib_resource *resource_meta_next_member(const struct cib *cib,
						     const struct cib_resource *whole,
						     const struct cib_resource *at);

/* Whether a target role keeps all of resource `id` from running: its own, or that of a member that the rest depends on.
 * `after`: the answer is for the time after this plan; NULL: for now. */
bool resource_meta_is_stopped(const struct cluster *cluster, const char *id,
			      const struct plan *after);

/* Whether Pacemaker would neither start nor stop the resource with this index; `why` then has the reason. */
bool resource_meta_is_left_alone(const struct cluster *cluster, size_t whole, struct error *why);
