/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the resources whose agents a plan runs, and those that it leaves alone. Pure. */

#pragma once

#include "actions/sandbox/preview.h"

/* The plan makes Pacemaker run a resource's agent on a host. */
struct agent_run {
	size_t leaf; /* the first of its ID, index into cluster.resources */
	const char *host;
	bool is_probe; /* or a monitor that resumes: the resource stays as it is */
};

/* Returns struct agent_run; the caller frees it. What happens without the plan is not among them. */
struct vec reach_find_runs(const struct preview *preview, const struct plan *plan,
			   const struct cluster *cluster);

/* Sets preview.bystanders, after preview.watched. */
void reach_find_bystanders(struct preview *preview, const struct plan *plan,
			   const struct cluster *cluster, const struct vec *runs);
