/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

#include <stdbool.h>

#include "model/subject.h"
#include "model/world.h"

struct vec;

/* Which resource the constraint of this id keeps from which node, or ties to it: of bans the status tells, of the others
 * the CIB. False where neither has it; either may be NULL, where a rule says which. */
bool constraint_ends(const struct cluster *cluster, const char *id, const char **resource,
		     const char **node);

/* Adds the node, resource or servers, or the cluster, that a problem, an event, a failed action, a fencing or a ban is about: what can
 * be acted on in its place, each once in `out`, a vec of struct subject. Adds the subject itself where it is none of
 * these, its entity is not there, or it is not clear which HAProxy's server is meant. */
void subjects_about(const struct world_cluster *wc, const struct subject *subject, struct vec *out);
