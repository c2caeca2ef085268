/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the journal entry of an action while it runs (run.h). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct command_input;
struct engine;
struct error;
struct io;
struct journal_entry;
struct plan;
struct run_journal;
struct vec;

/* All is borrowed. The members are those of struct action_options. */
struct run_journal_options {
	struct io *io;
	struct engine *engine;
	bool is_simulated; /* nothing is written */
	const char *stored_name;
	const struct plan *plan;
	const char *command;
	const struct command_input *input;
	const struct journal_entry *continues;
	int64_t undo_of;
	const struct vec *missed; /* const struct step *: those that have failed so far */
	void *user;
};

enum run_journal_stage {
	RUN_JOURNAL_RUNNING = 0,
	RUN_JOURNAL_DONE,
	RUN_JOURNAL_FAILED, /* in its current step, which may still have had an effect */
	RUN_JOURNAL_STOPPED, /* before its next step */
	RUN_JOURNAL_REFUSED, /* nothing was done, so the entry is withdrawn */
};

/* `err` is NULL if the entry was written. It may start the next write. */
typedef void run_journal_fn(void *user, const struct error *err);

struct run_journal *run_journal_new(const struct run_journal_options *options);

/* Each calls `written` once: at once, or from the loop if another process is writing. Only one
 * write can be under way. `measured` is that of struct action_result. */
void run_journal_begin(struct run_journal *journal, run_journal_fn *written);
void run_journal_update(struct run_journal *journal, size_t steps_done, run_journal_fn *written);
void run_journal_end(struct run_journal *journal, enum run_journal_stage stage,
		     const char *measured, run_journal_fn *written);

/* Gives up a write that waits, without calling `written`. */
void run_journal_cancel(struct run_journal *journal);

/* From now on, other processes take an entry without an end for interrupted. */
void run_journal_release(struct run_journal *journal);

/* Also cancels and releases it. */
void run_journal_free(struct run_journal *journal);
