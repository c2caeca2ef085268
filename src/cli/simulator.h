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
struct settings;
struct simulator;

/* Saves the CIB in a private directory. After `limit_ms` there are no more previews. */
struct simulator *simulator_new(const char *cib, size_t len, int64_t limit_ms, struct error *err);
void simulator_free(struct simulator *simulator); /* NULL is fine */

/* Has previews and experiments use Pacemaker's tools on a node, over ssh. `host` is borrowed; NULL:
 * those of this host. */
void simulator_use_host(struct simulator *simulator, const struct settings *settings,
			const char *host);

/* Writes another file into the directory. Returns its path, valid until the next call or
 * simulator_free(); NULL with `err`. */
const char *simulator_file(struct simulator *simulator, const char *name, const char *data,
			   size_t len, struct error *err);

/* Simulates the plan on that CIB. The caller owns the result. NULL: the time is over. */
struct preview *simulator_run(struct simulator *simulator, const struct plan *plan,
			      const struct cluster *cluster);

/* Runs a command that only reads. False if the time is over. */
bool simulator_command(struct simulator *simulator, const char *const *argv, const char *const *env,
		       struct outcome *outcome);

/* The same under confine_isolate(). Appends its standard output and error to `output`. */
bool simulator_isolated(struct simulator *simulator, const char *const *argv,
			struct outcome *outcome, struct bytes *output);

/* The path of the CIB. */
const char *simulator_path(const struct simulator *simulator);

/* Runs the experiments of a review (diagnosis/review/experiments.h) on the CIB, and notes there what was skipped. `has_status`: the CIB has one. */
void simulator_experiment(struct simulator *simulator, struct review *review, bool has_status);
