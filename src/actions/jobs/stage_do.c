/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The job stage DO, which runs an operator command as a task (actions/task.h). */

#include "actions/jobs/stage.h"

#include <string.h>

#include "actions/commands/command.h"
#include "actions/jobs/drill_record.h"
#include "actions/jobs/forecast.h"
#include "actions/run.h"
#include "actions/sandbox/preview.h"
#include "actions/task.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "engine/engine.h"
#include "model/tri.h"

static const char *stage_do_replace_name(const struct job_run *run, const char *text,
					 const char *name, const char *other)
{
	struct bytes out = { 0 };
	for (const char *at; (at = strstr(text, name)) != NULL; text = at + strlen(name)) {
		bytes_append(&out, text, (size_t)(at - text));
		bytes_append_string(&out, other);
	}
	bytes_append_string(&out, text);
	return arena_take(run->arena, &out);
}

/* Whether a person has confirmed this warning before the job began, for this node or another: a primary may have moved here since. */
static bool stage_do_is_known(const struct job_run *run, const char *warning)
{
	const struct cluster *cluster = engine_cluster(run->options.engine);
	const char *const *known = run->options.known;
	size_t count = run->options.known_count;
	bool found = job_forecast_has(known, count, warning);
	for (size_t i = 0; !found && stage_node(run) != NULL && i < cluster->node_count; i++)
		found = job_forecast_has(known, count,
					 stage_do_replace_name(run, warning, stage_node(run),
							       cluster->nodes[i].name));
	return found;
}

/* The first warning or missing preview that a person has not confirmed yet; NULL: there is none. */
static const char *stage_do_find_warning(const struct job_run *run)
{
	const struct plan *plan = run->task->plan;
	const struct preview *preview = run->task->preview;
	if (!preview->ok)
		return arena_printf(run->arena, "no preview: %s", preview->error.text);
	const char *stop = job_forecast_stop(preview, run->arena);
	if (stop != NULL)
		return stop;
	for (size_t i = 0; i < plan->warnings.count; i++) {
		if (!stage_do_is_known(run, plan_warning(plan, i)))
			return plan_warning(plan, i);
	}
	VEC_FOREACH (const char *, warning, &preview->warnings) {
		if (!stage_do_is_known(run, *warning))
			return *warning;
	}
	if (preview->traffic.doubt != NULL && !run->options.accepts_doubt &&
	    !stage_do_is_known(run, JOB_IMPACT_UNKNOWN))
		return arena_printf(run->arena, "impact unknown: %s", preview->traffic.doubt);
	return NULL;
}

static void stage_do_task_changed(void *user)
{
	struct job_run *run = user;
	if (run->task->stage == TASK_REFUSED) {
		run->task_over = true;
		stage_stop(run, "%s", run->task->refusal.text);
	}
	if (run->task->stage != TASK_ASKING)
		return;
	/* A node that has just come back is still being probed, so the forecast would be wrong. A cluster that needs a
	 * recovery may never settle. */
	if (run->task->preview->unsettled && run->job->recovery == NULL &&
	    !stage_is_late(run, SETTLE_MS)) {
		stage_report_wait(run, "the cluster has not settled yet");
		run->task_over = true;
		run->at = AT_WORK;
		return;
	}
	const struct action_line *lines = run->task->lines.items;
	/* No earlier confirmation covers a loss of data. */
	const char *loss = run->task->preview->data_loss;
	const char *why = loss != NULL ? loss : stage_do_find_warning(run);
	stage_report(run, "%s: %s", run->task->plan->summary,
		     run->task->lines.count == 0 ? "" : lines[0].text);
	if (why == NULL) {
		if (run->task->preview->traffic.doubt != NULL)
			stage_report(run, "impact unknown: %s", run->task->preview->traffic.doubt);
		task_run(run->task);
		return;
	}
	const struct job_question question = {
		.text = arena_printf(run->arena, "%s: %s. Continue?", run->task->plan->summary,
				     why),
		.sentence = loss == NULL ? NULL : action_sentence(run->task->plan),
	};
	run->at = AT_QUESTION;
	run->options.asked(run->options.user, &question);
}

static void stage_do_task_progress(void *user, const char *text)
{
	struct job_run *run = user;
	const struct plan *plan = run->task->plan;
	/* Before the steps, the text is about the action lock. */
	size_t step = run->task->run == NULL ? SIZE_MAX : action_run_steps_done(run->task->run);
	/* Short steps are not reported: the summary of the command covers them. */
	if (step >= plan->steps.count || plan_step(plan, step)->kind == STEP_WAIT)
		stage_report(run, "  %s", text);
}

/* The measured interruption, and the predicted one if it adds something. */
static const char *stage_do_interrupted_text(struct job_run *run, const char *measured)
{
	char time[64];
	const struct preview *preview = run->task->preview;
	const struct interruption *foretold =
		preview != NULL && preview->foreseen && preview->forecast.count > 0
			? &preview->forecast.items[0]
			: NULL;
	if (foretold == NULL)
		return text_or(measured, "no downtime, as predicted");
	/* The measured text contains the prediction already. */
	if (measured != NULL && foretold->known)
		return measured;
	return arena_printf(run->arena, "%s; predicted: %s %s",
			    text_or(measured, "no downtime observed"), foretold->service,
			    interruption_time(foretold, time, sizeof(time)));
}

/* Sets the values of a drill: the interruption, and the resources that moved. */
static void stage_do_set_measured(struct job_run *run, const char *measured)
{
	struct job_values *values = &run->state.values;
	const char *node = stage_node(run);
	const char *outputs = stage_now(run)->outputs;
	if (outputs == NULL)
		return;
	job_value_set(values, outputs, stage_do_interrupted_text(run, measured));
	const char *moved = node == NULL || run->served == NULL
				    ? ""
				    : drill_record_moved(engine_cluster(run->options.engine),
							 run->served, node, run->arena);
	if (moved[0] != '\0')
		job_value_set(values, "moved", moved);
}

static void stage_do_task_done(void *user, const struct action_result *result)
{
	struct job_run *run = user;
	run->task_over = true;
	if (run->ended_by != NULL) {
		stage_end(run, run->outcome, run->ended_by);
		return;
	}
	bool unexpected = result->outcome == RUN_DIFFERENT || result->outcome == RUN_LATE;
	if (unexpected && stage_now(run)->goes_on) {
		stage_report(run, "  verification failed: %s", result->text);
	} else if (result->outcome != RUN_DONE) {
		stage_stop(run, "%s: %s", run->task->plan->summary,
			   action_outcome_text(result, run->arena));
		return;
	}
	if (result->measured != NULL)
		stage_report(run, "  %s", result->measured);
	stage_do_set_measured(run, result->measured);
	stage_next(run);
}

/* A command can be refused because the node is in the wanted state already, by a person or an earlier run of this job:
 * continue then. */
static void stage_do_skip_if_done(struct job_run *run, const char *why)
{
	const char *until = stage_now(run)->until;
	bool done = until != NULL && stage_judge(run, until).holds == TRI_TRUE;
	if (run->at != AT_WORK)
		return;
	if (done) {
		stage_report(run, "  nothing to do: %s", why);
		stage_next(run);
	} else {
		stage_stop(run, "%s", why);
	}
}

void stage_do(struct job_run *run)
{
	struct error err;
	struct command_input input = { 0 };
	/* The last task is freed at the next tick. */
	if (run->task_over || !stage_is_fresh(run))
		return;
	const struct task_options options = {
		.io = run->options.io,
		.engine = run->options.engine,
		.at_most_ms = -1,
		.wait_ms = -1,
		.skips_service_verify = true, /* a job has conditions of its own */
		.changed = stage_do_task_changed,
		.progress = stage_do_task_progress,
		.done = stage_do_task_done,
		.user = run,
	};
	if (!job_command(stage_now(run), &run->state.values, run->arena, &input, &err)) {
		stage_stop(run, "%s", err.text);
		return;
	}
	input.fixes = job_value(&run->state.values, JOB_FIXES);
	run->task = task_new(&options, run->options.cluster);
	if (!task_command(run->task, &input, &err)) {
		run->task_over = true;
		stage_do_skip_if_done(run, err.text);
		return;
	}
	if (stage_now(run)->outputs != NULL && stage_node(run) != NULL)
		run->served = drill_record_served(engine_cluster(run->options.engine),
						  stage_node(run), run->lasting);
	run->at = AT_TASK;
	task_preview(run->task);
}
