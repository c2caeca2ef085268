/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a job stage by stage, for `holter job` and the console. Its state is written into the cluster before each stage
 * that changes something, so another process can continue the job if this one ends. An operator command runs as a task
 * (actions/task.h). The run stops at the first unexpected result, and reports it. Nothing blocks, and nothing depends
 * on a terminal; the owner calls job_run_update() after each reading of the cluster. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "actions/jobs/job.h"
#include "base/error.h"

struct engine;
struct io;
struct job_run;
struct job_state;

enum job_outcome {
	JOB_FINISHED = 0,
	JOB_STOPPED, /* its state is in the cluster, and it can be resumed */
	JOB_TAKEN, /* another process has resumed or ended it */
	JOB_REFUSED, /* it did not begin */
	JOB_OUTCOME_COUNT
};

/* The strings are valid until the callback returns. */
struct job_question {
	const char *text; /* the task or the decision */
	const char *shows; /* a command line for that, or NULL */
	const char *sentence; /* the text to type for a yes; NULL: a simple yes is enough */
};

struct job_run_options {
	struct io *io;
	struct engine *engine; /* of the cluster; it has been read */
	const char *cluster; /* its name, which is copied */
	/* Warnings that a person has confirmed before the job began: they need no further question. Strings are borrowed. */
	const char *const *known;
	size_t known_count;
	bool accepts_doubt; /* an unknown impact is only reported */

	/* Called from the loop. `progress`: a progress message. `asked`: a question, to be answered by job_run_answer(); tasks for a person
	 * that end by a condition come by `progress`. `done`: called once at the end; the owner frees the run, but not from inside the
	 * callback. */
	void (*progress)(void *user, const char *text);
	void (*asked)(void *user, const struct job_question *question);
	void (*done)(void *user, enum job_outcome outcome, const char *text);
	void *user;
};

/* Runs a job from a state, which is copied: a new one, or that in the cluster. `skip` leaves out the stage where it stopped. Copies the
 * options, borrows the job. */
struct job_run *job_run_new(const struct job_run_options *options, const struct job *job,
			    const struct job_state *state, bool skip);

/* Ends the run, but leaves the state in the cluster: the job counts as running there until it is resumed. */
void job_run_free(struct job_run *run); /* NULL is fine */

/* To be called after each reading of the cluster. */
void job_run_update(struct job_run *run);

/* Answers a question; no is right if there is no person to ask. */
void job_run_answer(struct job_run *run, bool yes);

/* Stops the job before its next step, on a person's request; `done` follows. */
void job_run_stop(struct job_run *run, const char *why);

/* If there is no more time to wait for that: task_interrupt() for its command. */
void job_run_interrupt(struct job_run *run, void (*recorded)(void *user), void *user);

const struct job_state *job_run_state(const struct job_run *run);
