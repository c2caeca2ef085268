/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The job stage RUN, which runs a program on a node. */

#include "actions/jobs/stage.h"

#include <string.h>

#include "actions/audit.h"
#include "actions/commands/plan.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/program.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "engine/engine.h"
#include "model/action_note.h"
#include "model/cluster.h"
#include "model/logins.h"
#include "model/snapshot.h"
#include "model/tool.h"
#include "model/tri.h"

/* How long a node may be unreachable before its program has started. */
#define REACH_MS ((int64_t)30000)

/* Whether the node of the round was rebooted unexpectedly: its programs have run then, and are not started again. */
static bool stage_run_has_rebooted(const struct job_run *run, const char *node)
{
	const struct job_values *values = &run->state.values;
	const char *before = text_or(job_value(values, STAGE_BOOTED), job_value(values, "boot"));
	return before != NULL && stage_boot(run) != NULL && same_text(node, stage_node(run)) &&
	       strcmp(before, stage_boot(run)) != 0;
}

/* Pacemaker's tools run with sudo if the login needs it; other programs run as the login. */
static const char *const *stage_run_with_sudo(struct job_run *run, const char *node,
					      const char *const *argv)
{
	const struct logins *logins = &engine_cluster(run->options.engine)->snapshot->logins;
	if (!tool_has(argv[0], TOOL_PACEMAKER) ||
	    !logins_need_sudo(logins, node, LOGIN_CHANGES, argv[0]))
		return argv;
	return program_join_arguments((const char *const[]){ "sudo", "-n" }, 2, argv, run->arena);
}

static void stage_run_begin_program(struct job_run *run, const char *node)
{
	struct error err;
	char command[1024];
	char shown[1024];
	const char *const *argv = job_argv(stage_now(run), &run->state.values, run->arena, &err);
	const struct step step = { .kind = STEP_TOOL, .argv = argv };
	if (argv == NULL) {
		stage_stop(run, "%s", err.text);
		return;
	}
	step_command_text(&step, command, sizeof(command));
	const struct audit_record record = {
		.cluster = run->options.cluster,
		.command = arena_printf(run->arena, "job %s: on %s", run->job->name, node),
		.step = secret_mask_line(command, strlen(command), shown, sizeof(shown)),
		.outcome = action_note_audit_word(NOTE_OPEN),
	};
	if (!audit_write(&record, clock_wall_ms(), &err) ||
	    !job_program_query(run->away, node, stage_program(run), stage_boot(run),
			       stage_run_with_sudo(run, node, argv), &err)) {
		stage_stop(run, "%s", err.text);
		return;
	}
	stage_report(run, "on %s: %s", node, text_or(stage_text(run, stage_now(run)->text), shown));
	run->begun = true;
	run->answered = false;
	run->asked_ms = clock_mono_ms();
}

/* Stops the job because of a failed program. A person who resumes the job wants the program to run again. */
static void stage_run_stop_failed(struct job_run *run, const char *node, const char *how)
{
	stage_renew_program(run);
	stage_stop(run, "the command on %s %s: %s", node, how, run->answer.output);
}

/* Whether a value from a program's output is a plain word: questions and the arguments of later programs contain it. */
static bool stage_run_is_plain(const char *value)
{
	return value[0] != '\0' && value[0] != '-' &&
	       value[strspn(value, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				   "0123456789/.:_+-")] == '\0';
}

/* Reads the values that `outputs` names from the output. False if none was found: the next stages depend on them. `outputs` "": shows the
 * output. */
static bool stage_run_read_values(struct job_run *run)
{
	const char *names = stage_now(run)->outputs;
	if (names == NULL)
		return true;
	size_t found = 0;
	if (names[0] == '\0' && run->answer.output[0] != '\0')
		stage_report(run, "  %s", run->answer.output);
	char *rest = arena_strdup(run->arena, run->answer.output);
	for (char *word; (word = strsep(&rest, " ;")) != NULL;) {
		char *value = strchr(word, '=');
		if (value == NULL)
			continue;
		*value++ = '\0';
		if (!text_has_word(names, word) || !stage_run_is_plain(value))
			continue;
		job_value_set(&run->state.values, word, value);
		found++;
	}
	return found > 0 || names[0] == '\0';
}

/* Continues according to the state of the program. */
static void stage_run_judge_program(struct job_run *run, const char *node)
{
	const struct job_program_answer *answer = &run->answer;
	bool ended = answer->program == JOB_PROGRAM_ENDED;
	if (ended && answer->status != 0)
		stage_run_stop_failed(
			run, node,
			arena_printf(run->arena, "exited with status %d", answer->status));
	else if (ended && !stage_run_read_values(run))
		stage_run_stop_failed(run, node, "did not report the expected result");
	else if (ended)
		stage_next(run);
	else if (answer->program == JOB_PROGRAM_LOST)
		stage_run_stop_failed(run, node, "was interrupted");
	else if (stage_is_late(run, stage_now(run)->limit_ms))
		stage_stop_late(
			run, arena_printf(run->arena, "the command on %s is still running", node));
	else if (answer->program == JOB_PROGRAM_RUNS)
		stage_report_wait(run, answer->output[0] == '\0' || stage_now(run)->outputs != NULL
					       ? "the command is running"
					       : answer->output);
	else
		stage_run_begin_program(run, node);
}

/* Whether the next stage waits for a reboot of the node. */
static bool stage_run_awaits_reboot(const struct job_run *run)
{
	size_t next = run->state.stage + 1;
	while (next < run->job->stage_count &&
	       job_skips_stage(&run->job->stages[next], &run->state.values))
		next++;
	return next < run->job->stage_count && run->job->stages[next].kind == JOB_WAIT &&
	       job_conditions_have(run->job->stages[next].words, "rebooted");
}

/* Whether the node has left the cluster and ssh fails, too: it reboots, as the program wanted. */
static bool stage_run_is_down(const struct job_run *run, const char *name)
{
	const struct pcmk_node *node =
		cluster_pacemaker_node(engine_cluster(run->options.engine), name);
	return stage_run_awaits_reboot(run) && !run->answer.reached &&
	       pacemaker_node_is_offline(node);
}

void stage_run(struct job_run *run)
{
	const char *node = stage_text(run, stage_now(run)->on);
	stage_query_node(run, node);
	if (run->at != AT_WORK || !run->answered)
		return;
	bool rebooted = stage_run_has_rebooted(run, node);
	if (rebooted && !stage_run_awaits_reboot(run)) {
		/* The person who resumes the job decides whether the program runs or is skipped. */
		job_value_set(&run->state.values, "boot", stage_boot(run));
		job_value_set(&run->state.values, STAGE_BOOTED, NULL);
		stage_stop(run, "%s rebooted before its command finished", node);
	} else if (rebooted || stage_run_is_down(run, node)) {
		stage_next(run);
	} else if (run->answer.reached) {
		stage_run_judge_program(run, node);
	} else if (!run->begun && stage_is_late(run, REACH_MS)) {
		stage_stop_unreached(run, node);
	} else if (stage_is_late(run, stage_now(run)->limit_ms)) {
		stage_stop_late(run, arena_printf(run->arena, "%s is not responding", node));
	} else {
		stage_report_wait(run,
				  arena_printf(run->arena, "%s is not reachable over ssh", node));
	}
}
