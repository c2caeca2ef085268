/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter job`: previews, starts and resumes multistep jobs, and prompts the operator as needed. */

#include "cli/do.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "actions/commands/command.h"
#include "actions/jobs/consent.h"
#include "actions/jobs/drill_record.h"
#include "actions/jobs/dry_run.h"
#include "actions/jobs/forecast.h"
#include "actions/jobs/job.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/recover.h"
#include "actions/jobs/run.h"
#include "actions/jobs/state.h"
#include "actions/jobs/state_file.h"
#include "actions/jobs/stop_request.h"
#include "actions/jobs/suggest.h"
#include "actions/jobs/text.h"
#include "actions/jobs/user_jobs.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/job_check.h"
#include "cli/json.h"
#include "cli/typed_answer.h"
#include "config/settings.h"
#include "engine/engine.h"
#include "engine/fleet.h"
#include "model/cluster.h"
#include "model/node_tools.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "model/visibility.h"

enum {
	EXIT_NO = 1,
	EXIT_UNKNOWN = 2,
};

#define READ_TIMEOUT_MS ((int64_t)30000)
#define END_MS          ((int64_t)5000)
#define INTERVAL_MS     ((int64_t)1000)
#define TOOLS_MS        ((int64_t)10000) /* time limit for the nodes' tools (DRBD) before a recovery */

/* How far `stop` is. */
enum removal {
	REMOVAL_UNDER_WAY = 0,
	REMOVAL_MAY_TIME_OUT, /* it waits for Pacemaker, and the stop request is settled */
	REMOVAL_WRITTEN, /* it waits for the CIB to show that */
	REMOVAL_REPORTED,
};

struct leading {
	const struct settings *settings;
	const struct job_verb *verb;
	struct main_loop loop;
	struct fleet *fleet;
	struct engine *engine; /* of its only cluster */
	struct arena *arena;
	struct typed_answer answer;

	bool services_wanted; /* a new job has asked what is behind its servers */
	int64_t sources_ms; /* monotonic: when all sources had been read; 0: not yet */
	bool read; /* the cluster has been read, and the verb has begun */
	const struct job *own; /* jobs from the configuration */
	size_t own_count;
	const struct job *job; /* NULL: no job */
	struct job_state state; /* initial state */
	bool is_resumed; /* `state` is a stored one */
	struct job_forecast *forecast; /* effects of the job; NULL: unknown */
	struct job_run *run; /* NULL: it has not begun */
	const char *sentence; /* sentence that the user must type now; NULL: yes */
	struct job_state_file *state_file; /* for `stop` */
	struct stop_request *stop_request; /* NULL unless `stop` has had to wait */
	enum removal removal;
	int64_t removal_ms; /* monotonic: when it began */
	char *unchecked; /* for `ok-to-stop`: the nodes that are left, with blanks between them */
	const char *node; /* that of `dry_run` */
	struct dry_run *dry_run;
	struct checking *checking; /* for `check` */

	struct timer timer;
	bool over; /* only waits for Enter */
	int signal; /* signal that ends the job, or 0 */
	int status;
};

/* A word after `holter job`. `begin` is called after the cluster has been read. */
struct job_verb {
	const char *name; /* NULL: any other word is a job's name */
	void (*begin)(struct leading *l);
	bool acts;
};

/* If a console lent its terminal, it takes that back at the end: the user must be able to read the last lines first. */
static void job_finish(struct leading *l, int status)
{
	l->status = status;
	l->over = settings_bool(l->settings, OPT_ENTER_ENDS) && l->signal == 0 && !l->over &&
		  typed_answer_is_possible();
	if (!l->over) {
		main_loop_stop(&l->loop);
		return;
	}
	typed_answer_await_anew(&l->answer);
	printf("\nPress Enter to return to the console. ");
	fflush(stdout);
}

static void job_error(const char *text)
{
	char shown[4096];
	fflush(stdout);
	fprintf(stderr, "holter: %s\n", text_clean(text, shown, sizeof(shown)));
}

static void job_refuse(struct leading *l, const char *text, int status)
{
	job_error(text);
	job_finish(l, status);
}

static void job_print(UNUSED void *user, const char *text)
{
	char shown[8192];
	printf("%s\n", text_clean(text, shown, sizeof(shown)));
	fflush(stdout);
}

static PRINTF_LIKE(1, 2) void job_printf(const char *fmt, ...)
{
	char text[8192];
	TEXT_FORMAT(text, fmt);
	job_print(NULL, text);
}

static void job_print_lines(struct vec *lines)
{
	VEC_FOREACH (const char *const, line, lines)
		printf("%s\n", *line);
	fflush(stdout);
	vec_done(lines);
}

static bool job_is_json(const struct leading *l)
{
	return strcmp(settings_text(l->settings, OPT_CHECK_FORMAT), "json") == 0;
}

/* Reads the job's state from the cluster, or the copy on this host if that is unreadable. The name stays NULL if there is
 * none. False if the command has ended with an error. */
static bool job_read_state(struct leading *l)
{
	struct error err;
	const struct cluster *cluster = engine_cluster(l->engine);
	bool ok = cluster_cib(cluster) != NULL ? job_state_read(&l->state, &cluster->cib->job, &err)
					       : job_copy_read(l->engine, &l->state, &err);
	if (!ok)
		job_refuse(l, err.text, EXIT_UNKNOWN);
	else
		job_copy_catch_up(l->engine, &l->state);
	return ok;
}

/* The job of the state. NULL with `err` if there is none, or this version of holter has another one. */
static const struct job *job_find_running(const struct leading *l, struct error *err)
{
	const struct cluster *cluster = engine_cluster(l->engine);
	if (l->state.name == NULL)
		return error_null(err, "no job to resume%s",
				  cluster_cib(cluster) == NULL
					  ? " on this host, and the CIB is unavailable"
					  : "");
	return job_of_state(&l->state, l->own, l->own_count, err);
}

/* `holter job recover` chooses the job by the state of the cluster. */
static bool job_is_recover(const struct settings *s)
{
	return s->arg_count > 0 && strcmp(s->args[0], "recover") == 0;
}

/* Lists the recoveries that fit the state of the cluster, and when failovers were last tested. */
static void job_print_cluster(struct leading *l, const struct cluster *cluster)
{
	struct vec lines = { 0 };
	recover_lines(cluster, l->arena, &lines);
	if (lines.count > 0)
		puts("Available recoveries:");
	VEC_FOREACH (const char *const, line, &lines)
		job_print(l, *line);
	vec_done(&lines);
	drill_record_lines(cluster, clock_wall_ms(), l->arena, &lines);
	if (lines.count > 0)
		puts("\nLast tested:");
	VEC_FOREACH (const char *const, line, &lines)
		printf("  %s\n", *line);
	vec_done(&lines);
}

/* holter job: prints the job that runs, or the list of jobs. */
static void job_list(struct leading *l)
{
	struct error err;
	struct vec lines = { 0 };
	if (!job_read_state(l))
		return;
	const struct job *job = job_find_running(l, &err);
	if (job_is_json(l)) {
		job_write_json(engine_cluster(l->engine), job, &l->state, stdout);
	} else if (l->state.name == NULL) {
		puts("No job is running.");
		if (engine_cluster(l->engine) != NULL)
			job_print_cluster(l, engine_cluster(l->engine));
		job_help();
		if (l->own_count > 0)
			puts("\nFrom the configuration:");
		for (size_t i = 0; i < l->own_count; i++)
			job_printf("  %-24s %s", l->own[i].name, l->own[i].help);
	} else {
		job_state_lines(job, &l->state, l->arena, &lines);
		job_print_lines(&lines);
		const char *left = job_left_text(&l->state, engine_cluster(l->engine), l->arena);
		if (left != NULL)
			job_printf("  %s", left);
		puts("To resume it: holter job resume. To cancel it: holter job stop.");
	}
	job_finish(l, EXIT_SUCCESS);
}

static void job_on_question(void *user, const struct job_question *question)
{
	struct leading *l = user;
	job_print(l, question->text);
	if (question->shows != NULL)
		job_printf("  %s", question->shows);
	if (!typed_answer_is_possible()) {
		job_error("an operator must answer this, but there is no terminal to prompt on");
		job_run_answer(l->run, false);
		return;
	}
	l->sentence = arena_strdup(l->arena, question->sentence);
	typed_answer_await_anew(&l->answer);
	if (l->sentence == NULL)
		printf("[y/N] ");
	else
		printf("To confirm, type: %s\n> ", l->sentence);
	fflush(stdout);
}

static void job_ended(void *user, enum job_outcome outcome, const char *text)
{
	struct leading *l = user;
	if (outcome == JOB_FINISHED) {
		job_printf("Job %s is done", l->job->name);
		job_finish(l, EXIT_SUCCESS);
		return;
	}
	job_error(outcome == JOB_STOPPED ? arena_printf(l->arena, "stopped: %s", text) : text);
	if (outcome == JOB_STOPPED) {
		const char *left =
			job_left_text(job_run_state(l->run), engine_cluster(l->engine), l->arena);
		if (left != NULL)
			job_error(left);
		job_error("to continue: holter job resume (add --skip if this stage is done); to "
			  "cancel: holter job stop");
	}
	job_finish(l, l->signal != 0 ? 128 + l->signal : EXIT_NO);
}

/* Asks which services are behind HAProxy's servers only if a command of the job needs that: absent nodes answer late. */
static void job_want_services(struct leading *l, const struct job *job)
{
	struct error err;
	for (size_t i = 0; i < job->stage_count; i++) {
		struct command_input input = { 0 };
		if (job->stages[i].kind == JOB_DO &&
		    job_command(&job->stages[i], NULL, l->arena, &input, &err) &&
		    input.command->needs_service)
			engine_want_service(l->engine, "");
	}
}

static void job_start_run(struct leading *l)
{
	job_want_services(l, l->job);
	size_t known_count = 0;
	const char *const *known =
		l->forecast == NULL ? NULL : job_forecast_warnings(l->forecast, &known_count);
	const struct job_run_options options = {
		.io = l->loop.io,
		.engine = l->engine,
		.cluster = engine_world(l->engine).name,
		.known = known,
		.known_count = known_count,
		.accepts_doubt = settings_bool(l->settings, OPT_JOB_YES),
		.progress = job_print,
		.asked = job_on_question,
		.done = job_ended,
		.user = l,
	};
	l->run = job_run_new(&options, l->job, &l->state, settings_bool(l->settings, OPT_SKIP));
}

/* False if the command has ended with an error. */
static bool job_show_stored(struct leading *l)
{
	struct error err;
	struct vec lines = { 0 };
	if (!job_consent_lines(l->job, &l->state, l->arena, &lines, &err)) {
		vec_done(&lines);
		job_refuse(l, err.text, EXIT_NO);
		return false;
	}
	if (lines.count > 0)
		puts("The job will run with your rights, using these stored values:");
	job_print_lines(&lines);
	return true;
}

/* The local copy has only what this user has started or resumed. */
static bool job_is_accepted(const struct leading *l)
{
	struct error err;
	struct job_state own;
	job_state_init(&own);
	if (!job_copy_read(l->engine, &own, &err))
		own.name = NULL;
	const struct settings *s = l->settings;
	struct job_values repeated = { .arena = l->arena };
	job_value_set(&repeated, "run", settings_text(s, OPT_RUN));
	job_consent_repeat(&l->state, engine_cluster(l->engine), s->args + 1, s->arg_count - 1,
			   &repeated);
	const bool is_accepted = job_consent_is_given(l->job, &l->state, &own, &repeated);
	job_values_done(&repeated);
	job_state_done(&own);
	return is_accepted;
}

/* Asks for confirmation before a job begins or continues. */
static void job_confirm(struct leading *l)
{
	const bool yes = settings_bool(l->settings, OPT_JOB_YES);
	if (l->is_resumed && !job_show_stored(l))
		return;
	if (settings_bool(l->settings, OPT_PREVIEW)) {
		job_finish(l, EXIT_SUCCESS);
	} else if (yes && (!l->is_resumed || job_is_accepted(l))) {
		job_start_run(l);
	} else if (typed_answer_is_possible()) {
		typed_answer_await_anew(&l->answer);
		printf("Start? [y/N] ");
		fflush(stdout);
	} else if (yes) {
		job_refuse(l,
			   "not confirmed: --yes does not cover stored commands that you have not "
			   "accepted on this host; resume in a terminal, or repeat the job's "
			   "arguments and --run",
			   EXIT_NO);
	} else {
		job_refuse(l, "not confirmed: no terminal to prompt on and no --yes", EXIT_NO);
	}
}

static void job_print_foreseen(UNUSED void *user, const struct job_foreseen *node)
{
	job_printf("  %s: %s%s", node->node, node->known ? "" : "no preview: ", node->text);
	if (node->on_return != NULL)
		job_printf("  %s, on its return: %s", node->node, node->on_return);
	if (node->stops != NULL)
		job_printf("  %s: %s; holter will prompt again at that point", node->node,
			   node->stops);
	for (size_t i = 0; i < node->warning_count; i++)
		job_printf("  %s: %s", node->node, node->warnings[i]);
}

static void job_forecast_done(void *user)
{
	struct leading *l = user;
	const char *total = job_forecast_total(l->forecast, l->arena);
	if (total != NULL)
		job_printf("Total downtime: %s", total);
	job_confirm(l);
}

/* Whether a stage is a command that certainly runs; `each`: on every node, so without a condition that only some meet. */
static bool job_is_certain(const struct job_stage *stage, const struct job_values *values,
			   bool each)
{
	bool always = !each || stage->given == NULL || stage->given[0] == '!';
	return stage->kind == JOB_DO && always && !job_skips_stage(stage, values);
}

/* The resources that the job itself brings back on the remaining nodes. Computed anew, because the state may have the values
 * of one round. */
static const char *job_compute_fixes(struct leading *l, const char *nodes)
{
	struct job_values values = { .arena = l->arena };
	job_value_set(&values, JOB_TODO, nodes);
	job_begin_round(l->job, engine_cluster(l->engine), &values);
	const char *fixes = job_value(&values, JOB_FIXES);
	job_values_done(&values);
	return fixes;
}

/* Forecasts the effects of the job's first command on each remaining node. */
static void job_forecast(struct leading *l)
{
	const struct job *job = l->job;
	const struct job_values *values = &l->state.values;
	const char *todo = job_value(values, JOB_TODO);
	/* A job for one resource has no list of nodes. */
	bool each = todo != NULL || job->recovery != NULL;
	const char *entities = each ? todo : job_value(values, "resource");
	size_t stage = 0;
	while (stage < job->stage_count && !job_is_certain(&job->stages[stage], values, each))
		stage++;
	/* Includes the node of the current round, if the command has not run there yet. */
	const char *node = job_value(values, JOB_NODE);
	if (todo != NULL && node != NULL && l->state.stage <= stage)
		entities = todo[0] == '\0' ? node : arena_printf(l->arena, "%s %s", node, todo);
	if (text_is_empty(entities) || stage == job->stage_count || job_is_json(l)) {
		job_confirm(l);
		return;
	}
	const struct job_forecast_options options = {
		.io = l->loop.io,
		.engine = l->engine,
		.command = each ? job->stages[stage].words
				: job_values_fill(job->stages[stage].words, values, l->arena, NULL),
		.fixes = todo == NULL ? NULL : job_compute_fixes(l, entities),
		.returns = each,
		.foreseen = job_print_foreseen,
		.done = job_forecast_done,
		.user = l,
	};
	job_print(l, "Expected impact:");
	l->forecast = job_forecast_new(&options, entities);
	job_forecast_start(l->forecast);
}

static void job_on_line(void *user, const char *line)
{
	struct leading *l = user;
	if (l->over) {
		main_loop_stop(&l->loop);
		return;
	}
	bool yes =
		l->sentence != NULL ? same_text(line, l->sentence) : text_is_choice("y|yes", line);
	l->sentence = NULL;
	if (l->run != NULL)
		job_run_answer(l->run, yes);
	else if (!yes)
		job_refuse(l, "not confirmed; nothing was done", EXIT_NO);
	else
		job_start_run(l);
}

/* Sets the values that come from options. */
static bool job_set_options(struct leading *l, struct error *err)
{
	const char *run = settings_text(l->settings, OPT_RUN);
	if (run != NULL && !job_state_may_hold("run", run, err))
		return error_prefix(err, "--run");
	job_value_set(&l->state.values, "run", run);
	if (settings_bool(l->settings, OPT_NO_REBOOT))
		job_value_set(&l->state.values, "no-reboot", "yes");
	return true;
}

static void job_begin_new(struct leading *l)
{
	struct error err;
	struct vec lines = { 0 };
	const struct settings *s = l->settings;
	const struct cluster *cluster = engine_cluster(l->engine);
	if (!job_read_state(l))
		return;
	if (l->state.name != NULL && !settings_bool(s, OPT_PREVIEW)) {
		job_refuse(l, "another job already exists: see holter job", EXIT_NO);
		return;
	}
	job_state_done(&l->state);
	job_state_init(&l->state);
	l->job = job_is_recover(s) ? recover_choose(cluster, s->args + 1, s->arg_count - 1, &err)
				   : job_find(s->args[0], l->own, l->own_count, &err);
	if (l->job == NULL || !job_set_options(l, &err) ||
	    !job_state_begin(&l->state, l->job, cluster, s->args + 1, s->arg_count - 1, &err)) {
		job_refuse(l, err.text, l->job == NULL ? EXIT_UNKNOWN : EXIT_NO);
		return;
	}
	if (job_is_json(l))
		job_write_json(cluster, l->job, &l->state, stdout);
	else
		job_plan_lines(l->job, &l->state, cluster, l->arena, &lines);
	job_print_lines(&lines);
	job_forecast(l);
}

static void job_resume(struct leading *l)
{
	struct error err;
	struct vec lines = { 0 };
	if (!job_read_state(l))
		return;
	l->job = job_find_running(l, &err);
	if (l->job == NULL) {
		job_refuse(l, err.text, EXIT_NO);
		return;
	}
	job_state_lines(l->job, &l->state, l->arena, &lines);
	job_unread_lines(engine_cluster(l->engine), l->arena, &lines);
	job_print_lines(&lines);
	l->is_resumed = true;
	if (l->state.stopped == NULL)
		job_print(l, "If it is still running there, resuming it here will stop it there.");
	job_forecast(l);
}

/* NULL if it has no job, or cannot be read. */
static const char *job_owner_in_cib(const struct leading *l)
{
	const struct cluster *cluster = engine_cluster(l->engine);
	return cluster_cib(cluster) == NULL ? NULL
					    : cib_value(&cluster->cib->job, "holter-job-owner");
}

/* Removing a state that another process has taken meanwhile succeeds, and does nothing. */
static void job_report_removal(void *user)
{
	struct leading *l = user;
	const struct cluster *cluster = engine_cluster(l->engine);
	const char *left = job_left_text(&l->state, cluster, l->arena);
	const char *owner = job_owner_in_cib(l);
	l->removal = REMOVAL_REPORTED;
	timer_stop(&l->timer);
	if (owner != NULL && !same_text(owner, l->state.owner)) {
		job_refuse(l, "a job was resumed or started meanwhile: see holter job", EXIT_NO);
		return;
	}
	job_printf("Job %s canceled", l->state.name);
	if (left != NULL)
		job_printf("%s; to return it to service: holter do restore %s", left,
			   job_value(&l->state.values, JOB_NODE));
	job_finish(l, EXIT_SUCCESS);
}

static void job_removed(void *user, enum job_kept kept, const char *why)
{
	struct leading *l = user;
	if (kept != JOB_KEPT) {
		job_refuse(l, why, EXIT_NO);
		return;
	}
	/* After a wait, only the next reading of the CIB shows whether the state was still this one. */
	l->removal = REMOVAL_WRITTEN;
	timer_start(l->loop.io, &l->timer, l->stop_request == NULL ? 0 : END_MS, job_report_removal,
		    l);
}

static void job_on_stop_requested(void *user, const char *failure)
{
	struct leading *l = user;
	if (l->removal != REMOVAL_UNDER_WAY)
		return;
	l->removal = REMOVAL_MAY_TIME_OUT;
	if (failure == NULL)
		job_printf("Sent a stop request. A job that cannot read it, such as one run by "
			   "holter 1.1.0, continues until it is removed.");
	else
		job_printf("The job continues until it is removed, because the stop request "
			   "failed: %s",
			   failure);
}

static void job_on_removal_warning(UNUSED void *user, const char *text)
{
	job_error(text);
}

static void job_on_removal_delayed(void *user, const char *why)
{
	struct leading *l = user;
	const struct stop_request_options options = {
		.io = l->loop.io,
		.engine = l->engine,
		.owner = l->state.owner,
		.done = job_on_stop_requested,
		.user = l,
	};
	const int64_t limit_ms = settings_ms(l->settings, OPT_TIMEOUT, READ_TIMEOUT_MS);
	if (l->stop_request == NULL) {
		job_printf("Waiting up to %s to remove the job from the CIB: %s",
			   CLOCK_DURATION(limit_ms), why);
		l->stop_request = stop_request_send(&options);
	} else if (l->removal == REMOVAL_MAY_TIME_OUT &&
		   clock_mono_ms() - l->removal_ms >= limit_ms) {
		job_state_file_cancel(l->state_file);
		job_error(arena_printf(l->arena, "timed out, and job %s is still in the CIB: %s",
				       l->state.name, why));
		job_refuse(l,
			   "run holter job stop again later, or add --force to remove the job now, "
			   "which aborts the transition",
			   EXIT_NO);
	}
}

static void job_remove(struct leading *l)
{
	const struct job_state_file_options options = {
		.io = l->loop.io,
		.engine = l->engine,
		.cluster = arena_strdup(l->arena, engine_world(l->engine).name),
		.rule = settings_bool(l->settings, OPT_JOB_FORCE) ? IDLE_WAIT_NEVER
								  : IDLE_WAIT_ALWAYS,
		.done = job_removed,
		.waits = job_on_removal_delayed,
		.warns = job_on_removal_warning,
		.user = l,
	};
	if (!job_read_state(l))
		return;
	if (l->state.name == NULL) {
		job_refuse(l, "no job is running", EXIT_NO);
		return;
	}
	if (settings_bool(l->settings, OPT_PREVIEW)) {
		job_printf("Job %s would be canceled, leaving everything as it is", l->state.name);
		job_finish(l, EXIT_SUCCESS);
		return;
	}
	l->removal_ms = clock_mono_ms();
	l->state_file = job_state_file_new(&options);
	job_state_file_remove(l->state_file, l->state.owner);
}

/* Prints the answer for one node. The worst of all answers determines the exit status. */
static void job_print_answer(struct leading *l)
{
	const struct dry_run_result *result = dry_run_result(l->dry_run);
	const struct names sentences = dry_run_describe(result, l->arena);
	const int8_t may = result->is_ok;
	int status = may == TRI_TRUE ? EXIT_SUCCESS : may == TRI_FALSE ? EXIT_NO : EXIT_UNKNOWN;
	l->status = l->status == EXIT_NO || status == EXIT_SUCCESS ? l->status : status;
	if (job_is_json(l)) {
		job_write_answer(l->node, result, stdout);
		return;
	}
	/* Scripts compare the line with "NODE: yes", so the reason has lines of its own. */
	if (may == TRI_TRUE)
		job_printf("%s: yes", l->node);
	else
		job_printf("%s: %s: %s", l->node, may == TRI_FALSE ? "no" : "unknown",
			   result->reason);
	for (size_t i = 0; i < sentences.count; i++)
		job_printf("  %s", sentences.items[i]);
	if (result->first != NULL)
		job_printf("  Before you stop it, run: holter do %s %s", result->first, l->node);
}

/* Prints the answer that is ready, and continues with the next node. */
static void job_answer_next(void *user)
{
	struct leading *l = user;
	struct dry_run_query query = { .kind = DRY_RUN_STOP };
	do {
		if (l->dry_run != NULL)
			job_print_answer(l);
		dry_run_free(l->dry_run);
		l->dry_run = NULL;
		l->node = strsep(&l->unchecked, " ");
		if (l->node == NULL) {
			job_finish(l, l->status);
			return;
		}
		snprintf(query.name, sizeof(query.name), "%s", l->node);
		l->dry_run = dry_run_start(l->loop.io, l->engine, &query, job_answer_next, l);
	} while (dry_run_result(l->dry_run)->is_ready);
}

/* Without Pacemaker, the nodes are the hosts of HAProxy's servers. NULL with `err`. */
static const char *job_list_stopping(struct leading *l, struct error *err)
{
	const struct settings *s = l->settings;
	const struct cluster *cluster = engine_cluster(l->engine);
	const char *hosts = "";
	if (!snapshot_is_haproxy_only(cluster->snapshot))
		return job_order_nodes(cluster, s->args + 1, s->arg_count - 1, l->arena, err);
	for (size_t i = 1; i < s->arg_count; i++) {
		if (cluster_node_find(cluster, s->args[i]) == NULL) {
			error_set(err, "no HAProxy server is on a host named %s", s->args[i]);
			return NULL;
		}
		hosts = job_words_add(hosts, s->args[i], l->arena);
	}
	return hosts;
}

static void job_ok_to_stop(struct leading *l)
{
	struct error err;
	l->unchecked = arena_strdup(l->arena, job_list_stopping(l, &err));
	if (l->unchecked == NULL)
		job_refuse(l, err.text, EXIT_UNKNOWN);
	else
		job_answer_next(l);
}

static void job_checked(void *user, int status)
{
	job_finish(user, status);
}

static void job_run_check(struct leading *l)
{
	struct error err;
	const struct settings *s = l->settings;
	const struct job_check_options options = {
		.io = l->loop.io,
		.engine = l->engine,
		.cluster = engine_world(l->engine).name,
		.json = job_is_json(l),
		.preview = settings_bool(s, OPT_PREVIEW),
		.ended = job_checked,
		.user = l,
	};
	l->checking = job_check_new(&options, s->args + 1, s->arg_count - 1, &err);
	if (l->checking == NULL)
		job_refuse(l, err.text, EXIT_UNKNOWN);
	else
		job_check_start(l->checking);
}

static const struct job_verb verbs[] = {
	{ "resume", job_resume, true },          { "stop", job_remove, true },
	{ "ok-to-stop", job_ok_to_stop, false }, { "check", job_run_check, false },
	{ NULL, job_begin_new, true },
};

/* Whether the nodes' tools may still report something that recoveries need. */
static bool job_waits_for_tools(struct leading *l)
{
	const struct snapshot *snapshot = engine_cluster(l->engine)->snapshot;
	int64_t now_ms = clock_mono_ms();
	if (l->sources_ms == 0)
		l->sources_ms = now_ms;
	bool wants = (l->verb == NULL || job_is_recover(l->settings)) &&
		     now_ms - l->sources_ms < TOOLS_MS && node_tools_are_wanted(snapshot);
	for (size_t i = 0; wants && i < snapshot->tool_count; i++) {
		if (visibility_of(&snapshot->tools[i]) == VISIBILITY_AWAITED)
			return true;
	}
	return wants && snapshot->tool_count == 0;
}

/* Whether the nodes may still report the services that a new job would restart: it refuses to start if one must not be restarted. */
static bool job_waits_for_services(struct leading *l)
{
	struct error err;
	if (l->verb == NULL || l->verb->begin != job_begin_new)
		return false;
	const struct job *job = job_find(l->settings->args[0], l->own, l->own_count, &err);
	if (job != NULL && !l->services_wanted)
		job_want_services(l, job);
	l->services_wanted = true;
	return !action_is_read_since(l->engine, 0) && clock_mono_ms() - l->sources_ms < TOOLS_MS;
}

static void job_changed(void *user)
{
	struct leading *l = user;
	if (l->run != NULL) {
		job_run_update(l->run);
		return;
	}
	if (l->removal == REMOVAL_WRITTEN && !same_text(job_owner_in_cib(l), l->state.owner))
		job_report_removal(l);
	if (l->over || l->read || (!l->services_wanted && !action_is_read_since(l->engine, 0)) ||
	    job_waits_for_tools(l) || job_waits_for_services(l))
		return;
	l->read = true;
	timer_stop(&l->timer);
	if (l->verb == NULL)
		job_list(l);
	else
		l->verb->begin(l);
}

static void job_read_timeout(void *data)
{
	struct leading *l = data;
	/* If only the nodes' tools are missing, continues without them. */
	if (l->sources_ms != 0) {
		l->sources_ms = clock_mono_ms() - TOOLS_MS;
		job_changed(l);
	}
	if (l->read)
		return;
	if (l->settings->arg_count == 0)
		job_list(l); /* the copy on this host may have a job */
	else
		job_refuse(l, "could not read the cluster status within --timeout", EXIT_UNKNOWN);
}

static void job_exit_by_signal(void *data)
{
	struct leading *l = data;
	job_error("interrupted; to continue: holter job resume");
	job_finish(l, 128 + l->signal);
}

static void job_end_timeout(void *data)
{
	struct leading *l = data;
	job_run_interrupt(l->run, job_exit_by_signal, l);
}

static void job_interrupted(void *data, int signal)
{
	struct leading *l = data;
	bool at_once = l->run == NULL || l->signal != 0 || l->over;
	l->signal = signal;
	if (at_once) {
		job_finish(l, 128 + signal);
		return;
	}
	/* The job's state then shows that no process runs it. If the cluster does not save that soon, holter ends
	 * anyway. */
	job_run_stop(l->run, "interrupted");
	timer_start(l->loop.io, &l->timer, END_MS, job_end_timeout, l);
}

static void job_run_loop(struct leading *l)
{
	const struct engine_options options = {
		.interval_ms = INTERVAL_MS,
		.timeout_ms = settings_ms(l->settings, OPT_TIMEOUT, -1),
		.acts = true,
		.for_job = true,
		.changed = job_changed,
		.user = l,
	};
	const struct main_loop_shutdown shutdown = { .begin = job_interrupted, .user = l };
	main_loop_init_graceful(&l->loop, settings_is_read_only(l->settings), &shutdown);
	l->answer = (struct typed_answer){ .loop = l->loop.qb, .given = job_on_line, .user = l };
	io_allow_ssh(l->loop.io);
	l->fleet = fleet_new(l->loop.io, l->settings, NULL, &options);
	l->engine = fleet_engine(l->fleet, 0);
	if (job_is_recover(l->settings))
		engine_allow_drbd_peers(l->engine);
	int64_t timeout_ms = settings_ms(l->settings, OPT_TIMEOUT, READ_TIMEOUT_MS);
	timer_start(l->loop.io, &l->timer, timeout_ms, job_read_timeout, l);
	fleet_start(l->fleet);
	main_loop_run(&l->loop);

	typed_answer_done(&l->answer);
	job_run_free(l->run);
	job_forecast_free(l->forecast);
	dry_run_free(l->dry_run);
	job_state_file_free(l->state_file);
	stop_request_free(l->stop_request);
	job_check_free(l->checking);
	fleet_free(l->fleet);
	main_loop_done(&l->loop);
}

/* Parses the words of the command line. */
static bool job_parse_args(struct leading *l, struct error *err)
{
	const struct settings *s = l->settings;
	if (!settings_check_one_cluster(s, err))
		return false;
	if (settings_bool(s, OPT_JOB_FORCE) &&
	    (s->arg_count == 0 || strcmp(s->args[0], "stop") != 0))
		return error_set(err, "--force is only for holter job stop");
	if (s->arg_count == 0)
		return true;
	l->verb = verbs;
	while (l->verb->name != NULL && strcmp(l->verb->name, s->args[0]) != 0)
		l->verb++;
	if (l->verb->begin == job_ok_to_stop && s->arg_count < 2)
		return error_set(err, "which node? usage: holter job ok-to-stop NODE...");
	if (l->verb->name == NULL && !job_is_recover(s) &&
	    job_find(s->args[0], l->own, l->own_count, err) == NULL) {
		suggest_instead("job", s->args, s->arg_count, err);
		return false;
	}
	return !l->verb->acts || !settings_is_read_only(s) || settings_bool(s, OPT_PREVIEW) ||
	       error_set(err, "refused: holter is read-only; --preview shows what would be done");
}

int job_main(const struct settings *settings)
{
	struct leading l = { .settings = settings, .arena = arena_new() };
	struct error err;
	job_state_init(&l.state);
	if (job_own_read(settings, l.arena, &l.own, &l.own_count, &err) &&
	    job_parse_args(&l, &err)) {
		/* If a console lent its terminal, errors must appear there, too. The console waits for the end of our standard error,
		 * so a copy of that stays open. */
		if (settings_bool(settings, OPT_ENTER_ENDS) &&
		    fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1) != -1)
			dup2(STDOUT_FILENO, STDERR_FILENO);
		job_run_loop(&l);
	} else {
		job_error(err.text);
		l.status = EXIT_UNKNOWN;
	}
	job_state_done(&l.state);
	arena_free(l.arena);
	return l.status;
}

static void job_print_usage(const struct job *job)
{
	char name[128];
	snprintf(name, sizeof(name), "%s %s", job->name, text_or(job->usage, ""));
	printf("  %-24s %s\n", name, job->help);
}

void job_help(void)
{
	size_t count;
	const struct job *others = job_verbs(&count);
	puts("\nJobs:");
	for (size_t i = 0; i < job_count(); i++) {
		if (job_at(i)->recovery == NULL)
			job_print_usage(job_at(i));
	}
	job_print_usage(&others[0]); /* it stands for all recoveries */
	puts("\nOther commands:");
	for (size_t i = 1; i < count; i++)
		job_print_usage(&others[i]);
}
