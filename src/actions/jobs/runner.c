/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the stages of a job (run.h). Stages with operator commands and programs are in stage_do.c and stage_run.c. */

#include "actions/jobs/run.h"

#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "actions/jobs/drill_record.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/stage.h"
#include "actions/jobs/state_file.h"
#include "actions/jobs/stop_request.h"
#include "actions/jobs/text.h"
#include "actions/run.h"
#include "actions/task.h"
#include "base/arena.h"
#include "base/argv.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/process_tag.h"
#include "base/mem.h"
#include "base/shell.h"
#include "base/text.h"
#include "base/user.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/logins.h"
#include "model/snapshot.h"
#include "model/tri.h"

#define TICK_MS   1000
#define SPREAD_MS ((int64_t)2000) /* until every node has the written state */

static bool runner_runs_programs(const struct job_run *run)
{
	for (size_t i = 0; i < run->job->stage_count; i++) {
		if (run->job->stages[i].kind == JOB_RUN &&
		    !job_skips_stage(&run->job->stages[i], &run->state.values))
			return true;
	}
	return false;
}

/* Unsets the values that belong to the node of the last round. */
static void runner_reset_round(struct job_run *run)
{
	static const char *const names[] = { "boot",   "gone",    "moved",
					     JOB_LATE, JOB_AGAIN, STAGE_BOOTED };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		job_value_set(&run->state.values, names[i], NULL);
	for (size_t i = 0; i < run->job->stage_count; i++) {
		char *rest = arena_strdup(run->arena, run->job->stages[i].outputs);
		for (const char *name; (name = strsep(&rest, " ")) != NULL;)
			job_value_set(&run->state.values, name, NULL);
	}
}

static void runner_work_each(struct job_run *run)
{
	struct job_values *values = &run->state.values;
	const struct cluster *cluster = engine_cluster(run->options.engine);
	const char *todo = job_value(values, JOB_TODO);
	if (!stage_is_fresh(run))
		return;
	if (stage_node(run) == NULL) {
		const char *node = job_order_next(cluster, text_or(todo, ""), run->arena);
		if (node[0] == '\0') {
			stage_finish(run);
			return;
		}
		stage_report(run, "%s: %s%s", node, job_order_reason(cluster, node, run->arena),
			     job_reboot_warning(run->job, values, node));
		job_value_set(values, JOB_NODE, node);
		job_value_set(values, JOB_TODO, job_words_without(todo, node, run->arena));
		runner_reset_round(run);
		/* "boot" is not set yet: it is unknown whether holter can log in there. */
		job_begin_round(run->job, cluster, values);
		run->state.round_ms = clock_wall_ms();
		run->since_ms = run->state.round_ms;
	}
	/* A new boot_id proves a reboot; without ssh, the node's absence has to do. */
	if (!run->answered)
		stage_query_node(run, stage_node(run));
	if (!run->answered || run->at != AT_WORK)
		return;
	if (!run->answer.reached && runner_runs_programs(run)) {
		stage_stop_unreached(run, stage_node(run));
		return;
	}
	job_value_set(values, "boot", stage_boot(run));
	job_begin_round(run->job, cluster, values);
	stage_next(run);
}

static void runner_work_require(struct job_run *run)
{
	const struct job_stage *stage = stage_now(run);
	const struct job_verdict verdict = stage_judge(run, stage->words);
	if (run->at != AT_WORK)
		return;
	if (verdict.holds == TRI_TRUE)
		stage_next(run);
	else if (stage_is_late(run, stage->limit_ms > 0 ? stage->limit_ms : SETTLE_MS))
		stage_stop(run, "%s", text_if_empty(verdict.why, "cluster status is unavailable"));
	else
		stage_report_wait(run, verdict.why);
}

/* Continues, stops or waits, according to the verdict. */
static void runner_apply_verdict(struct job_run *run, const struct job_verdict *verdict)
{
	if (run->at != AT_WORK)
		return;
	if (verdict->holds == TRI_TRUE)
		stage_next(run);
	else if (verdict->hopeless)
		stage_stop(run, "%s", verdict->why);
	else if (!stage_is_late(run, stage_now(run)->limit_ms))
		stage_report_wait(run, verdict->why);
	else if (stage_now(run)->goes_on)
		stage_go_on_late(run, verdict->why);
	else
		stage_stop_late(run, verdict->why);
}

static void runner_work_wait(struct job_run *run)
{
	const struct job_stage *stage = stage_now(run);
	const struct job_verdict verdict = stage_judge(run, stage->words);
	int64_t now_ms = clock_mono_ms();
	if (verdict.holds != TRI_TRUE)
		run->holds_ms = 0;
	else if (run->holds_ms == 0)
		run->holds_ms = now_ms;
	if (verdict.holds != TRI_TRUE || now_ms - run->holds_ms >= stage->steady_ms)
		runner_apply_verdict(run, &verdict);
}

/* The command line of a manual step, with the login that holter uses, and sudo if that needs it.
 * NULL if it has none, or if that is unfit for a terminal. */
static const char *runner_with_login(struct job_run *run, const struct job_stage *stage)
{
	const struct logins *logins = &engine_cluster(run->options.engine)->snapshot->logins;
	const char *command = stage_text(run, stage->shows);
	const char *node = stage_text(run, stage->on);
	if (node == NULL)
		return command;
	const char *host = logins_host(logins, node);
	if (command == NULL)
		return shell_command_on(run->arena, host, NULL, 0);
	if (logins_need_sudo(logins, node, LOGIN_CHANGES, "sh"))
		command = arena_printf(run->arena, "sudo %s", command);
	const char *const *words = shell_split(command, run->arena, NULL);
	return words == NULL ? NULL : shell_command_on(run->arena, host, words, argv_count(words));
}

static void runner_work_ask(struct job_run *run)
{
	const struct job_stage *stage = stage_now(run);
	const struct job_question question = {
		.text = stage_text(run, stage->words),
		.shows = runner_with_login(run, stage),
		.sentence = stage_text(run, stage->sentence),
	};
	if (stage->until == NULL) {
		run->at = AT_QUESTION;
		run->options.asked(run->options.user, &question);
		return;
	}
	const struct job_verdict verdict = stage_judge(run, stage->until);
	if (!run->begun && run->at == AT_WORK && verdict.holds != TRI_TRUE)
		stage_report(run, "Now %s%s", question.text,
			     arena_prefixed(run->arena, ": ", question.shows));
	run->begun = true;
	runner_apply_verdict(run, &verdict);
}

/* The job continues if the record cannot be written: the failover itself has worked. */
static void runner_on_record_written(void *user, enum job_kept kept, const char *why)
{
	struct job_run *run = user;
	if (kept != JOB_KEPT)
		stage_report(run, "could not record the result in the CIB: %s", why);
	if (run->at == AT_WORK)
		stage_next(run);
}

static void runner_record_failover(struct job_run *run)
{
	struct bytes records = { 0 };
	const struct job_values *values = &run->state.values;
	const char *entity = stage_text(run, stage_now(run)->words);
	const char *away = job_value(values, "away");
	const char *back = job_value(values, "back");
	const char *moved = job_value(values, "moved");
	int64_t now_ms = clock_wall_ms();
	if (run->begun)
		return;
	job_state_file_free(run->record_file);
	run->record_file = job_state_file_new_like(run->state_file, runner_on_record_written);
	run->begun = true;
	stage_report(run, "%s failed over and back:", entity);
	stage_report(run, "  away: %s", text_or(away, "not measured"));
	stage_report(run, "  back: %s", text_or(back, "not measured"));
	drill_record_write(&records,
			   stage_node(run) == NULL ? DRILL_RECORD_RESOURCE : DRILL_RECORD_NODE,
			   entity, now_ms, away);
	char *rest = arena_strdup(run->arena, moved);
	for (const char *name; (name = strsep(&rest, " ")) != NULL;)
		drill_record_write(&records, DRILL_RECORD_RESOURCE, name, now_ms, NULL);
	job_state_file_write_records(run->record_file, text_or(records.data, ""));
	bytes_done(&records);
}

static void runner_work(struct job_run *run)
{
	static void (*const works[])(struct job_run * run) = {
		[JOB_EACH] = runner_work_each,
		[JOB_REQUIRE] = runner_work_require,
		[JOB_DO] = stage_do,
		[JOB_RUN] = stage_run,
		[JOB_ASK] = runner_work_ask,
		[JOB_WAIT] = runner_work_wait,
		[JOB_PROVE] = runner_record_failover,
	};
	/* Notes that the node of the round was away: without ssh, this is the sign of a reboot. */
	struct job_values *values = &run->state.values;
	const struct pcmk_node *node =
		stage_node(run) == NULL
			? NULL
			: cluster_pacemaker_node(engine_cluster(run->options.engine),
						 stage_node(run));
	if (pacemaker_node_is_offline(node) && run->at == AT_WORK &&
	    job_value(values, "boot") == NULL && job_value(values, "gone") == NULL) {
		job_value_set(values, "gone", "yes");
		stage_write(run, AT_WRITING);
	}
	if (run->at == AT_WORK)
		works[stage_now(run)->kind](run);
}

static void runner_enter_stage(struct job_run *run)
{
	const struct job_stage *stage = stage_now(run);
	/* A question with a sentence is never skipped: the next stages rely on it. */
	bool skips = run->skips && stage->sentence == NULL;
	run->skips = false;
	if (skips || job_skips_stage(stage, &run->state.values)) {
		stage_next(run);
		return;
	}
	run->at = AT_WORK;
	/* Stages that only read need no record: a resumed job repeats them. */
	if (run->saving == JOB_SAVED && (stage->kind == JOB_EACH || stage->kind == JOB_REQUIRE))
		runner_work(run);
	else
		stage_write(run, AT_WRITING);
}

/* Why the job is no longer this run's, according to the last reading of the CIB; NULL: it is. */
static const char *runner_taken(const struct job_run *run)
{
	const struct cluster *cluster = engine_cluster(run->options.engine);
	if (run->saving != JOB_SAVED || cluster == NULL || cluster->cib == NULL ||
	    cluster->snapshot->cib == NULL || run->keep_since_ms != 0)
		return NULL;
	const struct cib_pairs *job = &cluster->cib->job;
	const char *owner = cib_value(job, "holter-job-owner");
	const char *by = cib_value(job, "holter-job-by");
	if (owner == NULL)
		return "the job is no longer in the CIB: it was stopped from elsewhere";
	return strcmp(owner, run->state.owner) == 0
		       ? NULL
		       : arena_printf(run->arena, "%s has taken over the job",
				      text_or(by, "another operator"));
}

/* A CIB that was read earlier may come from a node that lacks the last write. */
static bool runner_write_has_spread(const struct job_run *run, int64_t mono_ms)
{
	return mono_ms > run->kept_mono_ms + SPREAD_MS;
}

static void runner_free_task(struct job_run *run)
{
	task_free(run->task);
	run->task = NULL;
	run->task_over = false;
}

static void runner_tick(void *data)
{
	struct job_run *run = data;
	if (run->at == AT_OVER) {
		run->options.done(run->options.user, run->outcome, run->text);
		return;
	}
	stage_arm(run, TICK_MS);
	arena_free(run->arena);
	run->arena = arena_new();
	if (run->task_over)
		runner_free_task(run);
	/* The CIB is read when it changes. If a job is removed right after its write, that reading is too early to count. */
	if (runner_taken(run) != NULL && runner_write_has_spread(run, clock_mono_ms()))
		engine_read_cib(run->options.engine);
	if (run->keep_since_ms != 0 && !job_state_file_is_writing(run->state_file))
		stage_write_again(run);
	else if (run->at == AT_ENTER)
		runner_enter_stage(run);
	else if (run->at == AT_WORK)
		runner_work(run);
}

/* Whether the command of a stage has begun, and is not over. */
static bool runner_has_task(const struct job_run *run)
{
	return run->task != NULL && !run->task_over;
}

/* Ends the run from outside; a running command ends before its next step. */
static void runner_interrupt(struct job_run *run, enum job_outcome outcome, const char *why)
{
	bool running = runner_has_task(run) && run->task->stage == TASK_RUNNING;
	if (run->at == AT_ENDING || run->at == AT_OVER || run->ended_by != NULL)
		return;
	if (!running) {
		/* At once: a preview that ends later would start its command. */
		runner_free_task(run);
		stage_end(run, outcome, why);
		return;
	}
	run->outcome = outcome;
	run->ended_by = arena_strdup(run->lasting, why);
	action_run_stop(run->task->run);
}

static void runner_on_stop_request(void *user, const char *failure)
{
	if (failure == NULL)
		runner_interrupt(user, JOB_TAKEN, "the job was stopped from elsewhere");
	else
		stage_report(
			user,
			"  warning: cannot check for stop requests (attrd_updater: %s); during a "
			"transition, only Ctrl-C or holter job stop --force stops this job",
			failure);
}

void job_run_update(struct job_run *run)
{
	const struct cluster *cluster = engine_cluster(run->options.engine);
	if (run->at == AT_OVER || cluster == NULL)
		return;
	if (runner_has_task(run))
		task_update(run->task);
	const char *taken = runner_taken(run);
	if (taken != NULL && runner_write_has_spread(run, cluster->snapshot->cib->begun_mono_ms))
		runner_interrupt(run, JOB_TAKEN, taken);
	else if (run->at == AT_WORK)
		runner_work(run);
}

void job_run_stop(struct job_run *run, const char *why)
{
	runner_interrupt(run, JOB_STOPPED, why);
}

void job_run_interrupt(struct job_run *run, void (*recorded)(void *user), void *user)
{
	task_interrupt(run->task, recorded, user);
}

void job_run_answer(struct job_run *run, bool yes)
{
	if (run->at != AT_QUESTION)
		return;
	run->at = AT_WORK;
	if (!yes) {
		stage_stop(run, "not confirmed");
	} else if (runner_has_task(run)) {
		struct error err;
		run->at = AT_TASK;
		/* Much may have changed since the question: if the command is no longer possible, the stage begins anew. */
		if (!task_confirm(run->task, &err)) {
			run->task_over = true;
			run->at = AT_WORK;
		}
	} else {
		stage_next(run);
	}
}

const struct job_state *job_run_state(const struct job_run *run)
{
	return &run->state;
}

struct job_run *job_run_new(const struct job_run_options *options, const struct job *job,
			    const struct job_state *state, bool skip)
{
	struct job_run *run = xcalloc(1, sizeof(*run));
	run->options = *options;
	run->job = job;
	run->arena = arena_new();
	job_state_init(&run->state);
	job_state_copy(&run->state, state);
	run->lasting = arena_new();
	run->options.cluster = arena_strdup(run->lasting, options->cluster);
	run->owner_before = arena_strdup(run->lasting, state->owner);
	/* Sets a unique owner, and a description for a person. They are used in an XPath and on a screen. */
	struct job_state *own = &run->state;
	struct utsname here = { 0 };
	uname(&here);
	own->owner = process_tag_make(own->arena);
	own->by = arena_printf(own->arena, "%s on %s (process %lld)", user_name(), here.nodename,
			       (long long)getpid());
	own->stopped = NULL;
	run->tick = runner_tick;
	stage_open(run);
	const struct stop_request_options stop = { .io = options->io,
						   .engine = options->engine,
						   .owner = own->owner,
						   .done = runner_on_stop_request,
						   .user = run };
	run->stop_request = stop_request_watch(&stop);
	/* A person who resumes a stopped job has seen earlier failures. If the process of the job died, failures since the beginning of the
	 * round count. */
	run->since_ms = state->stopped != NULL ? clock_wall_ms() : state->round_ms;
	run->skips = skip;
	stage_enter(run, run->state.stage);
	if (job_value(&own->values, JOB_ENDED) != NULL)
		stage_finish(run);
	return run;
}

void job_run_free(struct job_run *run)
{
	if (run == NULL)
		return;
	timer_stop(&run->timer);
	task_free(run->task);
	job_state_file_free(run->state_file);
	job_state_file_free(run->record_file);
	stop_request_free(run->stop_request);
	job_program_free(run->away);
	job_state_done(&run->state);
	arena_free(run->arena);
	arena_free(run->lasting);
	free(run);
}
