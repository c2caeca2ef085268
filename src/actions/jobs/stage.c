/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers for all kinds of job stages: progress reports, timers, time limits and ending a stage. */

#include "actions/jobs/stage.h"

#include <stdio.h>
#include <string.h>

#include "actions/jobs/state_file.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "engine/engine.h"
#include "model/tri.h"

#define REFRESH_MS    ((int64_t)3000)
#define KEEP_MS       ((int64_t)180000) /* how long to try to write the state: the host may be away */
#define QUERY_NODE_MS ((int64_t)5000) /* between two questions to a node over ssh */

void stage_report(struct job_run *run, const char *fmt, ...)
{
	char text[2048];
	TEXT_FORMAT(text, fmt);
	run->options.progress(run->options.user, text);
}

void stage_report_wait(struct job_run *run, const char *why)
{
	if (why[0] == '\0' || strncmp(run->wait_reason, why, sizeof(run->wait_reason) - 1) == 0)
		return;
	snprintf(run->wait_reason, sizeof(run->wait_reason), "%s", why);
	stage_report(run, "  waiting: %s", why);
}

/* Refreshes again and again: a reading that was under way when the stage began does not count, and a slow source pauses after it. */
bool stage_is_fresh(struct job_run *run)
{
	int64_t now_ms = clock_mono_ms();
	run->fresh = run->fresh || action_is_read_since(run->options.engine, run->entered_ms);
	if (!run->fresh && now_ms - run->refreshed_ms >= REFRESH_MS) {
		if (run->refreshed_ms == 0)
			engine_refresh(run->options.engine);
		else
			engine_refresh_sources(run->options.engine);
		run->refreshed_ms = now_ms;
	}
	return run->fresh;
}

const struct job_stage *stage_now(const struct job_run *run)
{
	return &run->job->stages[run->state.stage];
}

const char *stage_text(const struct job_run *run, const char *text)
{
	if (text == NULL)
		return NULL;
	return text_or(job_values_fill(text, &run->state.values, run->arena, NULL), text);
}

const char *stage_node(const struct job_run *run)
{
	return job_value(&run->state.values, JOB_NODE);
}

void stage_arm(struct job_run *run, int64_t ms)
{
	timer_start(run->options.io, &run->timer, ms, run->tick, run);
}

static void stage_end_with(struct job_run *run, enum job_outcome outcome, const char *text)
{
	job_state_file_cancel(run->state_file);
	job_state_file_cancel(run->record_file);
	run->at = AT_OVER;
	run->outcome = outcome;
	run->text = arena_strdup(run->lasting, text);
	stage_arm(run, 0);
}

static void stage_on_warning(void *user, const char *text)
{
	stage_report(user, "  warning: %s", text);
}

static void stage_on_write_delayed(void *user, const char *why)
{
	struct job_run *run = user;
	/* The wait counts against no time limit. */
	run->entered_ms = clock_mono_ms();
	if (run->keep_since_ms != 0)
		run->keep_since_ms = run->entered_ms;
	stage_report_wait(run, why);
}

static void stage_on_written(void *user, enum job_kept outcome, const char *why)
{
	struct job_run *run = user;
	int64_t now_ms = clock_mono_ms();
	const bool was_saved = run->saving == JOB_SAVED;
	/* A job that was never saved has done nothing. */
	const enum job_outcome failure = was_saved ? JOB_STOPPED : JOB_REFUSED;

	/* It was stopped from elsewhere during the write. */
	if (run->at == AT_OVER)
		return;
	if (outcome == JOB_KEPT_BY_OTHER && run->saving == JOB_MAYBE_SAVED) {
		run->saving = JOB_UNSAVED; /* the first write was not done */
		stage_write_again(run);
	} else if (outcome == JOB_KEPT_BY_OTHER) {
		stage_end_with(run,
			       was_saved || run->owner_before != NULL ? JOB_TAKEN : JOB_REFUSED,
			       was_saved ? "another operator has taken over or stopped the job"
					 : "another job already exists: see holter job");
	} else if (outcome == JOB_NOT_KEPT && now_ms - run->keep_since_ms < KEEP_MS) {
		if (!was_saved)
			run->saving = JOB_MAYBE_SAVED;
		stage_report_wait(run, "cannot save the job state in the CIB yet");
	} else if (outcome == JOB_NOT_WRITABLE) {
		stage_end_with(run, failure, why);
	} else if (outcome == JOB_NOT_KEPT) {
		stage_end_with(run, failure,
			       arena_printf(run->arena, "cannot save the job state: %s", why));
	} else {
		run->saving = JOB_SAVED;
		run->kept_mono_ms = now_ms;
		run->keep_since_ms = 0;
		run->owner_before = run->state.owner;
		stage_arm(run, 0);
		if (run->outdated)
			stage_write(run, run->at);
		else if (run->at == AT_ENDING)
			stage_end_with(run, run->outcome, run->text);
		else
			run->at = AT_WORK;
	}
}

void stage_write_again(struct job_run *run)
{
	const char *owner = run->saving == JOB_MAYBE_SAVED ? run->state.owner : run->owner_before;
	/* holter may be interrupted while it waits, and a resumed job must not repeat a stage. */
	if (run->saving == JOB_SAVED)
		job_state_file_copy(run->state_file, &run->state);
	if (run->at == AT_ENDING && run->outcome == JOB_FINISHED)
		job_state_file_remove(run->state_file, run->owner_before);
	else if (owner == NULL)
		job_state_file_begin(run->state_file, &run->state);
	else
		job_state_file_write(run->state_file, &run->state, owner);
}

void stage_write(struct job_run *run, enum at at)
{
	run->at = at;
	run->state.since_ms = clock_wall_ms();
	run->keep_since_ms = clock_mono_ms();
	run->outdated = job_state_file_is_writing(run->state_file);
	if (!run->outdated)
		stage_write_again(run);
}

void stage_stop(struct job_run *run, const char *fmt, ...)
{
	char why[1024];
	TEXT_FORMAT(why, fmt);
	run->state.stopped = arena_strdup(run->state.arena, why);
	run->outcome = JOB_STOPPED;
	run->text = run->state.stopped;
	stage_write(run, AT_ENDING);
}

void stage_end(struct job_run *run, enum job_outcome outcome, const char *why)
{
	if (outcome == JOB_STOPPED)
		stage_stop(run, "%s", why);
	else
		stage_end_with(run, outcome, why);
}

void stage_enter(struct job_run *run, size_t stage)
{
	run->state.stage = stage;
	run->at = AT_ENTER;
	run->entered_ms = clock_mono_ms();
	run->holds_ms = 0;
	run->wait_reason[0] = '\0';
	run->fresh = false;
	run->refreshed_ms = 0;
	run->begun = false;
	run->answered = false;
	run->asked_ms = 0;
	stage_arm(run, 0);
}

void stage_finish(struct job_run *run)
{
	run->outcome = JOB_FINISHED;
	run->text = "done";
	job_value_set(&run->state.values, JOB_ENDED, "yes");
	stage_write(run, AT_ENDING);
}

void stage_renew_program(struct job_run *run)
{
	const char *again = job_value(&run->state.values, JOB_AGAIN);
	job_value_set(&run->state.values, JOB_AGAIN,
		      arena_printf(run->arena, "%sx", text_or(again, "")));
}

void stage_next(struct job_run *run)
{
	const struct job_stage *stage = stage_now(run);
	if (stage->next != NULL &&
	    stage->next(engine_cluster(run->options.engine), &run->state.values)) {
		stage_renew_program(run);
		stage_enter(run, run->state.stage - stage->again);
	} else if (run->state.stage + 1 < run->job->stage_count)
		stage_enter(run, run->state.stage + 1);
	else if (job_each_stage(run->job) < run->job->stage_count && stage_node(run) != NULL) {
		stage_report(run, "%s is done", stage_node(run));
		job_value_add(&run->state.values, JOB_DONE, stage_node(run));
		job_value_set(&run->state.values, JOB_NODE, NULL);
		stage_enter(run, job_each_stage(run->job));
	} else
		stage_finish(run);
}

bool stage_is_late(const struct job_run *run, int64_t limit_ms)
{
	return limit_ms > 0 && clock_mono_ms() - run->entered_ms > limit_ms;
}

void stage_stop_late(struct job_run *run, const char *why)
{
	const struct job_stage *stage = stage_now(run);
	const char *hint = stage_text(run, stage->late);
	stage_stop(run, "%s after %s%s", why, CLOCK_DURATION(stage->limit_ms),
		   arena_prefixed(run->arena, ": ", hint));
}

void stage_go_on_late(struct job_run *run, const char *why)
{
	stage_report(run, "  no longer waiting: %s", why);
	job_value_set(&run->state.values, JOB_LATE, "yes");
	stage_next(run);
}

static void stage_on_answer(void *user, const struct job_program_answer *answer)
{
	struct job_run *run = user;
	/* This stage has not asked yet: the answer is about the program of an earlier one. */
	if (run->asked_ms == 0)
		return;
	run->answer = *answer;
	run->answered = true;
	stage_arm(run, 0);
}

/* The key of a program on the node. A failed program gets another key, and so runs again when a person resumes the job. */
const char *stage_program(const struct job_run *run)
{
	const char *again = job_value(&run->state.values, JOB_AGAIN);
	return arena_printf(run->arena, "%lld-%zu%s", (long long)run->state.round_ms,
			    run->state.stage, text_or(again, ""));
}

void stage_query_node(struct job_run *run, const char *node)
{
	struct error err;
	int64_t now_ms = clock_mono_ms();
	if (run->asked_ms != 0 &&
	    (job_program_is_asking(run->away) || now_ms - run->asked_ms < QUERY_NODE_MS))
		return;
	run->asked_ms = now_ms;
	if (!job_program_query(run->away, node, stage_program(run), "", NULL, &err))
		stage_stop(run, "%s", err.text);
}

void stage_stop_unreached(struct job_run *run, const char *node)
{
	if (run->answer.unproven)
		stage_stop(run, "%s", run->answer.output);
	else
		stage_stop(run, "%s is not reachable over ssh: %s", node, run->answer.output);
}

const char *stage_boot(const struct job_run *run)
{
	return run->answered && run->answer.reached && run->answer.boot[0] != '\0'
		       ? run->answer.boot
		       : NULL;
}

struct job_verdict stage_judge(struct job_run *run, const char *conditions)
{
	const struct job_view view = {
		.cluster = engine_cluster(run->options.engine),
		.path = engine_path(run->options.engine),
		.values = &run->state.values,
		.since_ms = run->since_ms,
		.boot = stage_boot(run),
	};
	const char *text = stage_text(run, conditions);
	if (!stage_is_fresh(run))
		return (struct job_verdict){ .holds = TRI_UNKNOWN };
	bool reboots = job_conditions_have(text, "rebooted") && stage_node(run) != NULL;
	if (reboots)
		stage_query_node(run, stage_node(run));
	const struct job_verdict verdict = job_conditions_judge(&view, text);
	if (reboots && verdict.holds == TRI_TRUE)
		job_value_set(&run->state.values, STAGE_BOOTED, view.boot);
	return verdict;
}

void stage_open(struct job_run *run)
{
	const struct job_run_options *o = &run->options;
	const struct job_state_file_options file_options = {
		.io = o->io,
		.engine = o->engine,
		.cluster = o->cluster,
		.rule = job_confirms_fencing(run->job, run->arena) ? IDLE_WAIT_UNLESS_UNCLEAN
								   : IDLE_WAIT_ALWAYS,
		.done = stage_on_written,
		.waits = stage_on_write_delayed,
		.warns = stage_on_warning,
		.user = run
	};
	const struct job_program_options away = {
		.io = o->io, .engine = o->engine, .done = stage_on_answer, .user = run
	};
	run->state_file = job_state_file_new(&file_options);
	run->away = job_program_new(&away);
}
