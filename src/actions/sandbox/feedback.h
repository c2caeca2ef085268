/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A simulation runs no agent, so it lacks the node attributes that agents set: promotion scores,
 * and those that location rules read. The cluster reacts to them in a later transition. Pure. */

#pragma once

#include "actions/sandbox/preview.h"

/* Sets `watched`, `feeds_back` and `dampen_ms`. Adds a doubt for each resource that such an
 * attribute can displace. `runs` is from reach_find_runs(). */
void feedback_judge(struct preview *preview, const struct plan *plan, const struct cluster *cluster,
		    const struct vec *runs);

/* The first such doubt if the clones' instances that `away` stops on a node start there again; or
 * NULL. The text is in `arena`. */
const char *feedback_doubt_return(const struct preview *away, const struct plan *plan,
				  const struct cluster *cluster, const char *node,
				  struct arena *arena);
