/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Takes one action from its plan to its outcome, for the console and `holter do`: plan, preview, confirm, lock out
 * other actions (actions/lock.h), read, plan and preview again, run. If the second plan or preview differs, it must be confirmed again. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "actions/commands/command.h"
#include "actions/journal.h"
#include "actions/successors.h"
#include "base/error.h"
#include "base/io/timer.h"
#include "base/vec.h"

struct action_lock;
struct action_result;
struct action_run;
struct agent_query;
struct arena;
struct engine;
struct baseline;
struct simulation;
struct io;
struct preview;
struct preview_job;
struct measured;

enum task_stage {
	TASK_PREVIEWING = 0,
	TASK_REFUSED, /* ruled out by the agent's metadata, or by a change in the cluster: see `refusal` */
	TASK_ASKING, /* waits for confirmation */
	TASK_CHECKING, /* confirmed; takes the lock, and previews again on the current cluster */
	TASK_RUNNING,
	TASK_OVER,
};

struct task_options {
	struct io *io;
	struct engine *engine; /* of the cluster */
	const struct simulation *simulation; /* acted on instead of a cluster, or NULL */
	/* for the first preview, may still be in progress; the task owns it; or NULL */
	struct baseline *baseline;
	/* asks again if a service would be interrupted for longer; -1: no limit */
	int64_t at_most_ms;
	int64_t wait_ms; /* for the expected outcome; -1: the default */
	bool skips_service_verify; /* as in struct action_options */
	void (*changed)(
		void *user); /* a stage other than TASK_OVER began, or the plan was replaced */
	/* As in struct action_options: */
	void (*progress)(void *user, const char *text);
	void (*stepped)(void *user, const struct step *step);
	void (*done)(void *user, const struct action_result *result);
	void *user;
};

/* Read-only for its owner. */
struct task {
	struct task_options options;
	char *cluster; /* its name */
	const char *stored_name; /* of its journal and lock: see OWNERS_ACTIONS() */
	struct arena *arena;
	const char *command; /* the input in words, for journal and audit */
	const char *reason; /* that the operator gave, or NULL */
	struct command_input input; /* its command is NULL if no command was planned */
	int64_t undo_of; /* the journal entry that this undoes, or 0 */
	struct journal journal; /* has the entry `continues` */
	const struct journal_entry *continues; /* the interrupted entry, or NULL */

	enum task_stage stage;
	struct plan *plan; /* NULL: none yet */
	struct preview *preview; /* NULL: none yet */
	struct agent_query *query; /* for plan.unread_agent, or NULL */
	struct level_check *levels; /* or NULL */
	struct error refusal;
	struct preview_job *job;
	struct action_lock *lock; /* from the confirmation on; NULL: none is needed */
	const char *lock_progress; /* what the lock is waiting for, or NULL */
	int64_t locked_ms; /* monotonic: only later readings include the previous action */
	struct timer timer;
	struct action_run *run;
	const struct action_result *result; /* of the run, or NULL */
	struct measured *measured; /* measures how long services are interrupted, or NULL */
	int64_t fenced_ms; /* of the last fencing before the run, by the cluster's clock; or -1 */
	struct vec lines; /* of struct action_line: plan and preview */
	struct vec confirmed; /* the lines as they were confirmed; strings are in `arena` */
	struct vec difference; /* of struct action_line: changes since the confirmation */
	bool differs; /* plan or preview differ from the confirmed ones */
	bool effects_differ; /* with `differs`: the preview does, and not only by further starts */
	const char *meanwhile; /* the changes since then, by action_changed_text(), or NULL */
	struct successor_steps successors; /* that the last preview has added to the plan */
};

/* `cluster` is a name. Call one of the next four functions to set the plan. */
struct task *task_new(const struct task_options *options, const char *cluster);

/* Ends the action at its current step. NULL is fine. */
void task_free(struct task *task);

/* Plans a command. False with `err` if that is not possible. */
bool task_command(struct task *task, const struct command_input *input, struct error *err);

/* Plans the rest of an interrupted action, the journal entry `id`. The entry stays as it is until the new action begins. */
bool task_continue(struct task *task, int64_t id, struct error *err);

/* Plans the undo of a journal entry. False with `err` if too little has been read for that. */
bool task_undo(struct task *task, const struct journal_entry *entry, struct error *err);

/* Uses a plan that was not made from a command, and owns it. */
void task_plan(struct task *task, struct plan *plan);

/* Starts the first preview. If the plan needs an agent's metadata, reads that first and plans again. */
void task_preview(struct task *task);

/* Whether the plan sets a ban or another override, whose reason a colleague will ask for. */
bool task_wants_reason(const struct task *task);

/* Sets the reason for the audit record. It is copied; NULL or "" is none. */
void task_set_reason(struct task *task, const char *reason);

/* Whether a typed word confirms the plan's target. A node has several names. */
bool task_is_named(const struct task *task, const char *word);

/* The operator has confirmed: as task_run(), but false with `err` if the action can no longer be planned. */
bool task_confirm(struct task *task, struct error *err);

/* Moves a task from TASK_ASKING to TASK_REFUSED. */
void task_refuse(struct task *task, const struct error *reason);

/* Takes the lock, plans and previews again, and runs the action if nothing differs. Otherwise the stage becomes TASK_ASKING again, with
 * `differs` set. */
void task_run(struct task *task);

/* Call this after each reading of the cluster. */
void task_update(struct task *task);

/* As action_run_interrupt(), if the task is running. `task` may be NULL. */
void task_interrupt(struct task *task, void (*recorded)(void *user), void *user);
