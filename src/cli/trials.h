/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Previews, experiments and tools on a saved CIB, one after the other, for commands that print and exit. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct bytes;
struct cluster;
struct outcome;
struct plan;
struct preview;
struct review;
struct trials;

/* Saves the CIB in a private directory. After `limit_ms` there are no more previews. */
struct trials *trials_new(const char *cib, size_t len, int64_t limit_ms, struct error *err);
void trials_free(struct trials *trials); /* NULL is fine */

/* Writes another file into the directory. Returns its path, valid until the next call or
 * trials_free(); NULL with `err`. */
const char *trials_file(struct trials *trials, const char *name, const char *data, size_t len,
			struct error *err);

/* Simulates the plan on that CIB. The caller owns the result. NULL: the time is over. */
struct preview *trials_run(struct trials *trials, const struct plan *plan,
			   const struct cluster *cluster);

/* Runs a command that only reads. False if the time is over. */
bool trials_command(struct trials *trials, const char *const *argv, const char *const *env,
		    struct outcome *outcome);

/* The same under confine_isolate(). Appends its standard output and error to `output`. */
bool trials_isolated(struct trials *trials, const char *const *argv, struct outcome *outcome,
		     struct bytes *output);

/* The path of the CIB. */
const char *trials_path(const struct trials *trials);

/* Runs the experiments of a review (diagnosis/review/experiments.h) on the CIB, and notes there what was skipped. `has_status`: the CIB has one. */
void trials_experiment(struct trials *trials, struct review *review, bool has_status);
