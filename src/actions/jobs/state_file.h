/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the state of a job into the cluster, and a copy beside the journal for when the cluster is down. Only one process can own a job:
 * it begins by creating the state, which must not exist yet, and each later writing replaces only its own state. */

#pragma once

#include <stdbool.h>

#include "actions/jobs/idle_wait.h"
#include "base/error.h"

struct engine;
struct io;
struct job_state_file;
struct job_state;

enum job_kept {
	JOB_KEPT = 0,
	JOB_KEPT_BY_OTHER, /* another job exists, or another process has resumed this one */
	JOB_NOT_KEPT, /* the writing failed; try again */
	JOB_NOT_WRITABLE, /* it cannot even start, as with a saved cluster */
};

struct job_state_file_options {
	struct io *io;
	struct engine *engine; /* of the cluster */
	const char *cluster; /* its name, which is copied */
	enum idle_wait_rule rule;
	void (*done)(void *user, enum job_kept kept, const char *why); /* called from the loop */
	/* Called again and again while a write waits for a transition to end. It may cancel the write. */
	void (*waits)(void *user, const char *why);
	void (*warns)(void *user, const char *text); /* as in struct idle_wait_options */
	void *user;
};

struct job_state_file *job_state_file_new(const struct job_state_file_options *options);
/* A second writer, which differs from `other` only in `done`. */
struct job_state_file *job_state_file_new_like(const struct job_state_file *other,
					       void (*done)(void *user, enum job_kept kept,
							    const char *why));
void job_state_file_free(struct job_state_file *file); /* NULL is fine */

bool job_state_file_is_writing(const struct job_state_file *file);

/* Saves the state on this host alone. Not during a writing. */
void job_state_file_copy(struct job_state_file *file, const struct job_state *state);

/* Drops a write that is still waiting, without a call of `done`. NULL is fine. */
void job_state_file_cancel(struct job_state_file *file);

/* Only one write at a time. Each waits until it aborts no transition (idle_wait.h), and calls `done` from the loop. */

/* Creates the state of a job; fails if there is one. */
void job_state_file_begin(struct job_state_file *file, const struct job_state *state);
/* Replaces the state that `owner` has. */
void job_state_file_write(struct job_state_file *file, const struct job_state *state,
			  const char *owner);
/* Removes the state that `owner` has. */
void job_state_file_remove(struct job_state_file *file, const char *owner);

/* Writes records of drill_record_write(), and keeps those of other things. They have no owner. */
void job_state_file_write_records(struct job_state_file *file, const char *records);

/* Reads the copy on this host; the name stays NULL if there is none. */
bool job_copy_read(const struct engine *engine, struct job_state *state, struct error *err);

/* Takes the progress from that copy, if the job's owner wrote it and it never reached the cluster. */
void job_copy_catch_up(const struct engine *engine, struct job_state *state);
