/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules and constraints in words. Results live in the arena, and are not cleaned. */

#pragma once

#include "model/cib.h"

/* "#uname ne node1 and (date lt 2027-01-01 or site defined)" */
const char *phrase_rule(const struct cib_rule *rule, struct arena *arena);

/* Without its kind and id: "web with Promoted database, score INFINITY". */
const char *phrase_constraint(const struct cib_constraint *c, struct arena *arena);

/* The nodes that a fencing level is for: "node1", "nodes matching ^db", "nodes with rack=1". */
const char *phrase_level_target(const struct cib_level *level, struct arena *arena);
