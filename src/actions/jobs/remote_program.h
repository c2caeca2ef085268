/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks a node over ssh for its boot_id, and runs a program there once. The program continues when ssh or holter end,
 * and leaves its output and exit status in a directory on the node for later questions. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct engine;
struct io;
struct job_program_run;

enum job_program {
	JOB_PROGRAM_NONE = 0, /* never started since the node's boot */
	JOB_PROGRAM_RUNS,
	JOB_PROGRAM_ENDED,
	JOB_PROGRAM_LOST, /* started, but neither running nor ended by itself */
};

struct job_program_answer {
	bool reached; /* false: `output` has the reason */
	bool unproven; /* not reached, because no host that responded proved to be the node */
	char boot[64]; /* /proc/sys/kernel/random/boot_id; "": unknown */
	enum job_program program;
	int status; /* ENDED: its exit status */
	char output[1024]; /* the end of its output, as one cleaned line */
};

struct job_program_options {
	struct io *io;
	struct engine *engine;
	void (*done)(void *user,
		     const struct job_program_answer *answer); /* called from the loop */
	void *user;
};

struct job_program_run *job_program_new(const struct job_program_options *options);
void job_program_free(struct job_program_run *away); /* NULL is fine */

bool job_program_is_asking(const struct job_program_run *away);

/* Asks a node for its boot_id and the program of this key; the answer to an earlier question does not come any more. Starts `program`
 * (unless NULL) if it was never started and the node still has this boot. False with `err` if the question cannot be sent. */
bool job_program_query(struct job_program_run *away, const char *node, const char *key,
		       const char *boot, const char *const *program, struct error *err);

/* Parses the output of a question. Pure. */
void job_program_read(const char *text, size_t len, struct job_program_answer *out);
