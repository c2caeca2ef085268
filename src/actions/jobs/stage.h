/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Internal to src/actions/jobs: the state of a run (run.h), and the parts that its stages share. Each kind of stage has a
 * function, which is called again and again until it ends the stage or the run. */

#pragma once

#include "actions/jobs/conditions.h"
#include "actions/jobs/remote_program.h"
#include "actions/jobs/run.h"
#include "actions/jobs/state.h"
#include "base/attr.h"
#include "base/io/timer.h"

/* a value: the boot_id after a reboot that the job awaited */
#define STAGE_BOOTED "booted"
/* REQUIRE, DO: how long the cluster may take to settle, since the last step has only just ended */
#define SETTLE_MS ((int64_t)30000)

enum at {
	AT_ENTER = 0, /* the stage begins next */
	AT_WRITING, /* the state is being written into the cluster */
	AT_WORK, /* the function of the stage's kind is called */
	AT_TASK, /* an operator command runs */
	AT_QUESTION, /* a person is asked */
	AT_ENDING, /* the final state is being written */
	AT_OVER,
};

/* Whether the cluster has this run's state. */
enum job_saving {
	JOB_UNSAVED = 0,
	JOB_MAYBE_SAVED, /* the first write has failed, but may have been done */
	JOB_SAVED, /* from now on, another owner there means that the job was taken over */
};

struct job_run {
	struct job_run_options options;
	const struct job *job;
	struct arena *arena; /* freed at each tick, since a job may wait for days */
	struct arena *lasting;
	void (*tick)(void *run); /* called by the timer */
	struct job_state state;
	/* the owner whose state the next writing replaces; NULL: there is none yet */
	const char *owner_before;
	struct job_state_file *state_file;
	struct stop_request *stop_request;
	enum job_saving saving;
	int64_t kept_mono_ms; /* when it was last written */
	int64_t keep_since_ms; /* when the present attempts to write began; 0: none */
	bool outdated; /* the state has changed since the present writing began */

	enum at at;
	/* wall clock: the person who began this round or run knows of earlier failures and fencings */
	int64_t since_ms;
	bool skips; /* leave out the stage where the job stopped */
	const char *ended_by; /* the reason to end after the running command has stopped, or NULL */
	int64_t entered_ms; /* monotonic: when the stage began, for its limit */
	bool fresh; /* all sources were read since the stage began */
	int64_t refreshed_ms; /* monotonic: the last request for that */
	int64_t holds_ms; /* monotonic: since when all conditions of a wait hold; 0: they do not */
	char wait_reason[512]; /* the last message about a wait */

	struct job_program_run *away;
	struct job_program_answer answer; /* the last answer of the round's node */
	bool answered;
	int64_t asked_ms; /* monotonic: the last question of this stage to the node; 0: none */
	bool begun; /* the stage has started its program, question or record */

	struct task *task;
	bool task_over; /* free the task at the next tick */
	/* the resources that the round's node served before the command, if `outputs` is set; or NULL */
	const char *served;
	struct job_state_file *record_file; /* writes the record of a PROVE */

	enum job_outcome outcome;
	const char *text;
	struct timer timer;
};

void stage_do(struct job_run *run);
void stage_run(struct job_run *run);

const struct job_stage *stage_now(const struct job_run *run);
const char *stage_node(const struct job_run *run); /* of the round, or NULL */
/* Fills in the values of the job. If one is missing, returns the text as it is. */
const char *stage_text(const struct job_run *run, const char *text);

void stage_report(struct job_run *run, const char *fmt, ...) PRINTF_LIKE(2, 3);
/* Reports the reason of a wait, once until it changes. */
void stage_report_wait(struct job_run *run, const char *why);

/* Whether all sources were read since the stage began; else requests that. */
bool stage_is_fresh(struct job_run *run);
struct job_verdict stage_judge(struct job_run *run, const char *conditions);
/* Whether the stage has a limit (above 0), and has passed it. */
bool stage_is_late(const struct job_run *run, int64_t limit_ms);

/* Over ssh: asks the node if the last question is old enough; returns its boot_id, or NULL; returns the key of the stage's program; changes
 * that key, so that programs run once more. */
void stage_query_node(struct job_run *run, const char *node);

/* Stops the job because the last question did not reach the node. */
void stage_stop_unreached(struct job_run *run, const char *node);
const char *stage_boot(const struct job_run *run);
const char *stage_program(const struct job_run *run);
void stage_renew_program(struct job_run *run);

void stage_enter(struct job_run *run, size_t stage);
void stage_next(struct job_run *run);
void stage_finish(struct job_run *run);
/* Stops the job, and writes the reason into the cluster. */
void stage_stop(struct job_run *run, const char *fmt, ...) PRINTF_LIKE(2, 3);
void stage_stop_late(struct job_run *run, const char *why);

/* Goes on with the next stage after a wait that reached its limit. */
void stage_go_on_late(struct job_run *run, const char *why);

void stage_end(struct job_run *run, enum job_outcome outcome, const char *why);

/* Write the state into the cluster; try that again; call `tick` after `ms`. */
void stage_write(struct job_run *run, enum at at);
void stage_write_again(struct job_run *run);
void stage_arm(struct job_run *run, int64_t ms);

/* Creates `state_file` and `away`. */
void stage_open(struct job_run *run);
