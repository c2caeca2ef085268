/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A job's programs run with the login of whoever resumes it, but their arguments come from the CIB,
 * where anyone with HOLTER_JOB can write. So the user has to see and accept these values. Pure. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/vec.h"

struct arena;
struct cluster;
struct job;
struct job_state;
struct job_values;

/* Lists each stored value that a command of the job uses, and each confirmation that the state is
 * past, unabridged and in ASCII, in `lines` (of const char *). False with `err` if one cannot be
 * shown. */
bool job_consent_lines(const struct job *job, const struct job_state *state, struct arena *arena,
		       struct vec *lines, struct error *err);

/* Copies to `repeated` the stored values that the job's command line stands for: "restart web", or
 * only "web". */
void job_consent_repeat(const struct job_state *state, const struct cluster *cluster,
			const char *const *words, size_t count, struct job_values *repeated);

/* Whether the user has already accepted all of these values. `own` is the state that this user last
 * wrote, or an empty one. `repeated` has those on the command line, or is NULL. */
bool job_consent_is_given(const struct job *job, const struct job_state *state,
			  const struct job_state *own, const struct job_values *repeated);
