/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the steps of a plan one after the other, writes them to audit log and journal, and then waits until the
 * outcome is as expected, differs, or is late. Nothing blocks; the owner calls action_run_update() after each reading
 * of the cluster. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/plan.h"
#include "base/error.h"

struct action_lock;
struct engine;
struct preview;
struct simulation;
struct io;
struct journal_entry;
struct action_run;
struct command_input;

/* Default time for the expected outcome. The plan's slack is added, and operations that are under way then are waited
 * for. */
#define RUN_WAIT_MS ((int64_t)60000)

enum action_outcome {
	RUN_DONE = 0, /* as expected; `text` is "", or the reason why that may not be enough */
	RUN_REFUSED, /* nothing was done: read-only, no audit log possible, no source to act on */
	RUN_FAILED, /* a tool failed or HAProxy refused; `text` has its message */
	RUN_DIFFERENT, /* done, but the outcome is not the expected one */
	RUN_LATE, /* the expected outcome did not come in time */
	RUN_STOPPED, /* by action_run_stop(), with steps left */
	RUN_OUTCOME_COUNT
};

struct action_result {
	enum action_outcome outcome;
	const char *text; /* the reason for a person, or "" */
	const char *measured; /* how long services were interrupted, in a sentence, or NULL */
	const char *kept; /* the entities that were left in place, and why; or NULL */
	size_t steps_done;
	/* With RUN_DIFFERENT: the action itself has worked, but a service does not, for another reason. */
	bool service_down;
	/* Why holter could not see the services (RUN_DONE) or the change itself (RUN_LATE); or NULL. */
	const char *unseen;
};

struct action_options {
	struct io *io;
	struct engine *engine; /* of the cluster */
	const struct simulation *simulation; /* acted on instead of a cluster, or NULL */
	const char *cluster; /* its name, for journal and audit */
	const char *stored_name; /* of its journal and lock: see OWNERS_ACTIONS() */
	const struct plan *plan;
	const char *command; /* in words, for journal and audit */
	const char *reason; /* that the operator gave, or NULL */
	/* the planned command; NULL: the plan was not made from one */
	const struct command_input *input;
	const struct condition *expected; /* in addition to the plan's: where resources will run */
	size_t expected_count;
	int64_t wait_ms; /* for the expected outcome; -1: the default */
	/* the interrupted entry that this replaces, or NULL */
	const struct journal_entry *continues;
	/* the journal entry that this undoes, and that keeps the steps that failed; 0: none */
	int64_t undo_of;
	const struct preview *preview; /* or NULL */
	const struct action_lock *lock; /* each step needs it; or NULL */
	bool skips_service_verify; /* services need not work afterwards (actions/service_verify.h) */
	const char *refusal; /* the run only audits and reports this reason; NULL: it runs */

	/* Called from the loop. `progress`: a line such as "step 2 of 5: …". `stepped`, which may be NULL: a step has worked.
	 * `done`: the end, once; it must not free the run. */
	void (*progress)(void *user, const char *text);
	void (*stepped)(void *user, const struct step *step);
	/* The last step is done, and the outcome is verified next. May be NULL. */
	void (*acted)(void *user);
	/* Returns the `measured` of the result, which must live as long as the run. May be NULL. */
	const char *(*measured)(void *user);
	/* Returns the interrupted services that must be back before the run ends, in words, or NULL. May be NULL. */
	const char *(*owed)(void *user);
	void (*done)(void *user, const struct action_result *result);
	void *user;
};

/* Strings, plan and conditions are borrowed until the run is freed. `done` is called later, also if the run is
 * refused. */
struct action_run *action_run_new(const struct action_options *options);

/* Call this after each reading of the cluster. */
void action_run_update(struct action_run *run);

/* Whether anything can be stopped: a step that has not begun, or a wait. */
bool action_run_can_stop(const struct action_run *run);

/* Stops before the next step and calls `done`. A running tool is waited for; a wait ends at once. */
void action_run_stop(struct action_run *run);

/* For a holter that has to exit: ends the run where it is, as action_run_free() does, and records
 * that in the audit log and the cluster. Calls `recorded` in place of `done`, at once or within a
 * few seconds. */
void action_run_interrupt(struct action_run *run, void (*recorded)(void *user), void *user);

/* Ends the run without `done`; the journal then shows it as interrupted. This also ends a running tool: ask
 * action_run_is_acting() first. */
void action_run_free(struct action_run *run); /* NULL is fine */

size_t action_run_steps_done(const struct action_run *run);

/* Whether this step was left out because a resource would have moved. The result's `kept` names it. */
bool action_run_has_kept(const struct action_run *run, const struct step *step);

/* Whether this step failed and the plan continued. */
bool action_run_has_missed(const struct action_run *run, const struct step *step);

/* Whether a step's tool is at work now. */
bool action_run_is_acting(const struct action_run *run);
