/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The start of every preview: a copy of the cluster's CIB, and the scheduler's answer for it without the plan. So it can
 * begin while the cluster is still being read. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "model/simulated.h"

struct baseline;
struct io;
struct sandbox;
struct source;

/* Starts to read the CIB of Pacemaker's `source`, which is borrowed until the copy is there; `io` is borrowed until
 * baseline_free(). Never NULL: if the CIB cannot be read, baseline_has_failed(). */
struct baseline *baseline_new(struct io *io, const struct source *source);

/* Sets the function that is called when the copy is there, when the scheduler has answered, and on failure. It is not
 * called for earlier events. */
void baseline_set_changed(struct baseline *baseline, void (*changed)(void *user), void *user);

/* Whether it is recent enough for a preview: it has not failed, and began less than a second ago. */
bool baseline_is_fresh(const struct baseline *baseline);

/* With the reason in `err`. */
bool baseline_has_failed(const struct baseline *baseline, struct error *err);

/* The copy, for the steps of a plan; tools do not validate it. NULL: it is not there yet. */
struct sandbox *baseline_sandbox(const struct baseline *baseline);
const struct schema *baseline_schema(const struct baseline *baseline);

/* The scheduler's answer without the plan; NULL: not known yet. */
const struct simulated *baseline_before(const struct baseline *baseline);

void baseline_free(struct baseline *baseline); /* NULL is fine */

/* Pacemaker's tools validate a CIB against its schema whenever they read or write it, which takes most of their time.
 * The copy is validated once, after all steps. For src/actions/sandbox only. */

struct xml_element;

struct schema {
	char name[64]; /* "pacemaker-3.9"; empty: the tools always validate */
};

/* Turns the validation of a CIB by the tools on or off. */
void baseline_schema_apply(const struct schema *schema, struct xml_element *cib, bool compares);

/* Asks the scheduler about a separate copy of a CIB, while the plan continues on its own. For src/actions/sandbox only. */

struct baseline_run;

struct io;

struct xml_edit;

/* Calls `done` after the answer or a failure. `host` is as in sandbox_new(); the CIB is borrowed for the call. NULL
 * with `err` if the scheduler cannot be asked. */
struct baseline_run *baseline_run_start(struct io *io, const char *host, const struct xml_edit *cib,
					void (*done)(void *user), void *user, struct error *err);

bool baseline_run_is_done(const struct baseline_run *run); /* NULL is done */

/* The answer, which lives as long as `run`, or NULL with `err`. */
const struct simulated *baseline_run_answer(const struct baseline_run *run, struct error *err);

void baseline_run_free(struct baseline_run *run); /* NULL is fine */
