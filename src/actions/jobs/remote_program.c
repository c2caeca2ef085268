/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a job's program on a node so that it survives a lost ssh connection, and polls its
 * result. */

#include "actions/jobs/remote_program.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/host.h"
#include "base/io/io.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/program.h"
#include "base/sudo_command.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/engine.h"

#define TIMEOUT_MS ((int64_t)20000)
#define ANSWER_MAX ((size_t)64 << 10)

/* $1: the key, $2: the boot_id that the node must have to start the program in the other arguments. mkdir succeeds only once, so nothing
 * runs twice; the directory is named after the boot, since a home directory outlives it. All is one line, since csh allows no others in
 * quotes. */
#define SCRIPT \
	"b=$(cat /proc/sys/kernel/random/boot_id); d=/run; [ -w $d ] || d=$HOME; " \
	"o=/run/.holter-job-$1-$b; [ -d $o ] && [ ! -x $o ] && " \
	"{ echo \"only root can check this command\" >&2; exit 1; }; " \
	"d=$d/.holter-job-$1-$b; want=$2; shift 2; echo \"boot $b\"; " \
	"if [ $# -gt 0 ] && [ \"$b\" = \"$want\" ] && mkdir -m 700 \"$d\" 2>/dev/null; then " \
	"D=$d setsid sh -c '" BEGIN "' holter \"$@\" </dev/null >\"$d/output\" 2>&1 & " \
	"while [ ! -s \"$d/pid\" ] && kill -0 $! 2>/dev/null; do sleep 0.1; done; fi; " \
	"p=$(cat \"$d/pid\" 2>/dev/null); r=0; [ -n \"$p\" ] && kill -0 $p 2>/dev/null && r=1; " \
	"if [ ! -d \"$d\" ] && [ $# -gt 0 ] && [ \"$b\" = \"$want\" ]; then " \
	"echo ended 126; echo \"cannot create a directory in ${d%/*}\"; " \
	"elif [ ! -d \"$d\" ]; then echo none; " \
	"elif [ -s \"$d/status\" ]; then echo \"ended $(cat \"$d/status\")\"; " \
	"elif [ $r = 1 ]; then echo runs; else echo lost; fi; " \
	"tail -n 4 \"$d/output\" 2>/dev/null; exit 0"

/* Renames the status file when it is complete. */
#define BEGIN "echo $$ >\"$D/pid\"; \"$@\"; echo $? >\"$D/part\"; mv \"$D/part\" \"$D/status\""

/* Runs that script with a sudo password. The login must query what the login has begun: root may be
 * unable to read its home. */
#define AS_ROOT \
	"h=$(getent passwd \"$SUDO_USER\" | cut -d: -f6); cd \"$h\" 2>/dev/null; " \
	"[ $# -gt 6 ] || [ -d /run/.holter-job-$5-$(cat /proc/sys/kernel/random/boot_id) ] || " \
	"set -- setpriv --reuid=$(id -u \"$SUDO_USER\") --regid=$SUDO_GID --clear-groups " \
	"env HOME=\"$h\" \"$@\"; exec \"$@\""

struct job_program_run {
	struct job_program_options options;
	struct arena *arena; /* of one question */
	struct request request;
	struct io_job *job;
	struct bytes answer;
};

struct job_program_run *job_program_new(const struct job_program_options *options)
{
	struct job_program_run *away = xcalloc(1, sizeof(*away));
	away->options = *options;
	return away;
}

void job_program_free(struct job_program_run *away)
{
	if (away == NULL)
		return;
	io_cancel(away->job);
	bytes_done(&away->answer);
	arena_free(away->arena);
	free(away);
}

bool job_program_is_asking(const struct job_program_run *away)
{
	return away->job != NULL;
}

void job_program_read(const char *text, size_t len, struct job_program_answer *out)
{
	struct slice rest = { text, len };
	int64_t status;
	*out = (struct job_program_answer){ .reached = true };
	struct slice line = lines_take(&rest);
	if (slice_begins(line, "boot ") && line.len - 5 < sizeof(out->boot))
		memcpy(out->boot, line.s + 5, line.len - 5);
	line = lines_take(&rest);
	if (slice_begins(line, "ended ") &&
	    num_i64_bytes(line.s + 6, line.len - 6, 0, INT32_MAX, &status)) {
		out->program = JOB_PROGRAM_ENDED;
		out->status = (int)status;
	} else {
		out->program = slice_begins(line, "runs")   ? JOB_PROGRAM_RUNS
			       : slice_begins(line, "none") ? JOB_PROGRAM_NONE
							    : JOB_PROGRAM_LOST;
	}
	text_one_line(rest.s, rest.len, out->output, sizeof(out->output));
}

static void remote_program_on_done(void *user, const struct outcome *outcome)
{
	struct job_program_run *away = user;
	struct job_program_answer answer;
	struct error err;
	away->job = NULL;
	if (collector_outcome_check(outcome, 0, &err)) {
		job_program_read(text_or(away->answer.data, ""), away->answer.len, &answer);
	} else {
		answer = (struct job_program_answer){ .program = JOB_PROGRAM_LOST,
						      .unproven = outcome->unproven };
		text_clean(err.text, answer.output, sizeof(answer.output));
	}
	away->options.done(away->options.user, &answer);
}

/* The program, if any, follows the script's `own_count` words. NULL if it is the login's. */
static const char *const *remote_program_as_root(const char *const *argv, size_t own_count,
						 struct arena *arena)
{
	static const char *const wrapper[] = { "sh", "-c", AS_ROOT, "holter" };
	const char *const *program = argv + own_count;
	if (program[0] != NULL)
		program = sudo_command_as_root(program, false, arena);
	if (program == NULL)
		return NULL;
	return program_join_arguments(wrapper, ARRAY_SIZE(wrapper),
				      program_join_arguments(argv, own_count, program, arena),
				      arena);
}

bool job_program_query(struct job_program_run *away, const char *node, const char *key,
		       const char *boot, const char *const *program, struct error *err)
{
	static const struct io_callbacks callbacks = { .done = remote_program_on_done };
	size_t count = 0;
	while (program != NULL && program[count] != NULL)
		count++;
	if (!host_check(node, strlen(node), err))
		return false;
	io_cancel(away->job);
	away->job = NULL;
	arena_free(away->arena);
	away->arena = arena_new();
	bytes_reset(&away->answer);
	const char *const first[] = { "sh",
				      "-c",
				      SCRIPT,
				      "holter",
				      arena_strdup(away->arena, key),
				      arena_strdup(away->arena, boot) };
	const char **argv = arena_array(away->arena, ARRAY_SIZE(first) + count + 1, sizeof(*argv));
	memcpy(argv, first, sizeof(first));
	for (size_t i = 0; i < count; i++)
		argv[ARRAY_SIZE(first) + i] = arena_strdup(away->arena, program[i]);
	away->request = (struct request){
		.kind = REQUEST_COMMAND,
		.effect = count == 0 ? EFFECT_READ : EFFECT_ACT,
		.cluster = engine_io_cluster(away->options.engine),
		.argv = argv,
		.node = arena_strdup(away->arena, node),
		.gate = engine_gate(away->options.engine),
		.timeout_ms = TIMEOUT_MS,
		.max_bytes = ANSWER_MAX,
		.answer = &away->answer,
	};
	away->request.as_root = remote_program_as_root(argv, ARRAY_SIZE(first), away->arena);
	away->job = io_start(away->options.io, &away->request, &callbacks, away, err);
	return away->job != NULL;
}
