/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Guided recoveries: jobs for problems that model/placement/recovery.h finds in a cluster. Each is a table of stages in a file of its own; shared
 * here are the choice of the recovery and the values of its stages. Decisions that can lose data are an ASK with a `sentence`, which --yes
 * does not answer. A RUN keeps a copy of what it replaces; any other command that discards data is an ASK's `shows`. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "actions/jobs/job.h"
#include "actions/jobs/values.h"
#include "base/error.h"
#include "base/vec.h"
#include "model/placement/recovery.h"

/* A parameter of the resource, which stages have as a value of the same name. */
struct recover_parameter {
	const char *name;
	const char *otherwise; /* the agent's default; NULL: the parameter is required */
};

/* For jobs that are recoveries. Their stages have the values "resource", "title", "node", "other" and "why" of struct recovery. */
struct job_recovery {
	enum recovery_kind kind;
	const struct recover_parameter *parameters;
	size_t parameter_count;
	/* A word of the command line that chooses another way, such as "gone": it sets the value "chosen". NULL: there is one way only. */
	const char *choice;
	/* only a person knows which node to repair: the command line has to name it */
	bool names_node;
	/* Sets further values, or NULL. False with `err` if the recovery cannot begin. */
	bool (*prepare)(const struct cluster *cluster, const struct recovery *due,
			struct job_values *values, struct error *err);
};

/* The job for `holter job recover [WORD]…`. NULL with `err` if no recovery fits the words, or none is needed. */
const struct job *recover_choose(const struct cluster *cluster, const char *const *words,
				 size_t count, struct error *err);

/* Sets the values of a recovery's stages, for job_state_begin(). False with `err` if the cluster does not need this recovery. */
bool recover_begin(const struct job_recovery *recovery, const struct cluster *cluster,
		   const char *const *words, size_t count, struct job_values *values,
		   struct error *err);

/* Sets the values that are parameters of the resource. False with `err` if a required one is missing. */
bool recover_set_parameters(const struct job_recovery *recovery, const struct cluster *cluster,
			    const char *resource, struct job_values *values, struct error *err);

/* Lists the recoveries that the cluster needs, a line each with the command that begins it, in `lines` (of const char *); not cleaned. */
void recover_lines(const struct cluster *cluster, struct arena *arena, struct vec *lines);
