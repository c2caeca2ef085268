/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The order in which nodes are maintained: nodes without a primary first, then those with one, the DC last. An election
 * prefers the older feature set, so a DC that stays last keeps the cluster on features that all nodes have; and a
 * primary moves only once, to a node that is done. Pure. */

#pragma once

#include <stddef.h>

#include "base/error.h"

struct arena;
struct cluster;

/* Returns the next of these names, which have blanks between them; "": none is left. Valid as long as the arena. */
const char *job_order_next(const struct cluster *cluster, const char *names, struct arena *arena);

/* The reason for a node's position: "DC", "promoted: database". In the arena. */
const char *job_order_reason(const struct cluster *cluster, const char *node, struct arena *arena);

/* The members that the words name, or all, in this order and with blanks between them. NULL with `err`. */
const char *job_order_nodes(const struct cluster *cluster, const char *const *words, size_t count,
			    struct arena *arena, struct error *err);
