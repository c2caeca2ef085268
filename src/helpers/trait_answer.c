/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the facts about each requested daemon that can be compared with its peers'. */

#include "helpers/trait_answer.h"

#include <grp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/proc/child.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/trait_files.h"
#include "helpers/trait_logs.h"
#include "helpers/trait_processes.h"
#include "helpers/unit_show.h"
#include "helpers/worker.h"
#include "model/traits/trait_documents.h"
#include "model/units/unit_name.h"

#define PROGRAMS_MS 8000
/* For all logs together. The query begins with the worst problem. */
#define LOGS_MS 3000

/* A worker that sleeps on one path for this long is stuck. */
#define STUCK_MS 2000
#define POLL_MS  20

/* Each worker is watched for this long, since it may have progressed while others were awaited. */
#define WATCHED_MS 250

#define UNIT_PROPERTIES \
	"LoadState,MainPID,ExecStart,FragmentPath,DropInPaths,Environment,EnvironmentFiles," \
	"InactiveEnterTimestampMonotonic"

/* The words that only the search of logs needs. False if one is invalid. */
static bool trait_answer_read_log_word(const char *word, const char *value, struct trait_target *t)
{
	if (same_text(word, "since")) {
		t->wants_logs = true;
		return num_i64(value, 0, CLOCK_END_MS, &t->since_ms);
	}
	if (same_text(word, "worked"))
		return num_i64(value, 0, CLOCK_END_MS, &t->worked_ms);
	if (same_text(word, "agent-log"))
		t->agent_log = value;
	else if (same_text(word, "engine") && text_is_choice("podman|docker", value))
		t->daemon.engine = value;
	return true;
}

static bool trait_answer_read_argument(char *value, struct vec *targets, int64_t *caller_ms,
				       struct arena *arena)
{
	const char *word = strsep(&value, "=");
	if (value == NULL)
		return false;
	if (same_text(word, "key"))
		VEC_ADD(targets, struct trait_target, .arena = arena, .key = value);
	if (targets->count == 0 || targets->count > TRAIT_DAEMONS_MAX)
		return false;
	struct trait_target *t = vec_last(targets, sizeof(*t));
	if (same_text(word, "daemon"))
		return facts_read_recall(value, arena, &t->daemon) &&
		       unit_name_is_valid(t->daemon.unit) &&
		       unit_name_is_valid(t->daemon.container);
	if (same_text(word, "now"))
		return num_i64(value, 0, CLOCK_END_MS, caller_ms);
	if (same_text(word, "resource"))
		t->daemon.resource = value;
	else if (same_text(word, "timeout"))
		deadline_set_timeout(value);
	else if (same_text(word, "config"))
		VEC_PUSH(&t->configs, const char *, value);
	else if (same_text(word, "file"))
		VEC_PUSH(&t->files, const char *, value);
	else if (same_text(word, "hint"))
		VEC_PUSH(&t->hints, const char *, value);
	return trait_answer_read_log_word(word, value, t);
}

static void trait_answer_find_units(const struct vec *targets, struct arena *arena)
{
	struct vec names = { 0 };
	VEC_FOREACH (const struct trait_target, t, targets) {
		if (t->daemon.unit != NULL)
			VEC_PUSH(&names, const char *, t->daemon.unit);
	}
	const struct names units = unit_show_run(UNIT_PROPERTIES, &names, arena);
	VEC_FOREACH (struct trait_target, t, targets)
		t->unit = text_or(unit_show_find(&units, t->daemon.unit, arena), "");
	vec_done(&names);
}

/* The user of a sudo role can name any path, in the query or in a process of their own. So the
 * kernel decides what they learn about it. */
static bool trait_answer_drop_rights(void)
{
	int64_t uid;
	int64_t gid;
	if (geteuid() != 0 || !host_path_is_restricted())
		return true;
	return num_i64(text_or(getenv("SUDO_UID"), ""), 0, UINT32_MAX - 1, &uid) &&
	       num_i64(text_or(getenv("SUDO_GID"), ""), 0, UINT32_MAX - 1, &gid) &&
	       setgroups(0, NULL) == 0 && setgid((gid_t)gid) == 0 && setuid((uid_t)uid) == 0;
}

static void trait_answer_visit(const char *path)
{
	dprintf(STDOUT_FILENO, ">%.*s\n", (int)strcspn(path, "\n"), path);
}

static struct trait_daemon trait_answer_describe(const struct trait_target *t)
{
	return (struct trait_daemon){ t->key, .traits = { t->traits.items, t->traits.count } };
}

static void trait_answer_print(const struct trait_daemon *daemons, size_t count)
{
	struct bytes text = { 0 };
	trait_documents_write_traits(&(struct trait_report){ daemons, count }, &text);
	fputs(text.data, stdout);
	fflush(stdout);
	bytes_done(&text);
}

/* Prints a line ">PATH" before each file, and then the report. */
static void trait_answer_work(struct trait_target *t)
{
	struct trait_files *files = trait_files_prepare(t);
	if (!trait_answer_drop_rights())
		return;
	/* It still has what root has read in its memory. */
	prctl(PR_SET_DUMPABLE, 0);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	trait_files_examine(files, trait_answer_visit);
	const struct trait_daemon daemon = trait_answer_describe(t);
	trait_answer_print(&daemon, 1);
}

/* Each daemon gets a worker, so a hung mount costs only the files of those that use it. */
static struct output_job trait_answer_start_worker(struct trait_target *t)
{
	int output;
	const pid_t pid = child_fork(CHILD_PIPE, &output);
	if (pid == -1)
		return (struct output_job){ .pid = 0 };
	if (pid == 0) {
		/* If it cannot be killed, it must not keep the ssh session open. */
		for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
			dup2(output, fd);
		trait_answer_work(t);
		_exit(EXIT_SUCCESS);
	}
	return (struct output_job){ .pid = pid, .fd = output };
}

/* A worker that is only short of CPU time is waited for. */
static void trait_answer_await(struct output_job *worker, int64_t started_ms)
{
	int64_t active_ms = MAX(started_ms, clock_mono_ms() - STUCK_MS + WATCHED_MS);
	bytes_append(&worker->text, "", 0);
	output_continue(worker, clock_mono_ms() + POLL_MS);
	do {
		const size_t len = worker->text.len;
		const char state = daemons_state(worker->pid);
		if (output_continue(worker, clock_mono_ms() + POLL_MS))
			return;
		if (worker->text.len > len || (state != 'D' && state != 'S'))
			active_ms = clock_mono_ms();
	} while (clock_mono_ms() - active_ms < STUCK_MS);
	kill(worker->pid, SIGKILL);
}

static struct trait_daemon trait_answer_collect(struct trait_target *t, struct output_job *worker,
						int64_t started_ms)
{
	if (worker->pid == 0)
		return trait_answer_describe(t);
	trait_answer_await(worker, started_ms);
	const char *path = "";
	char *rest = arena_take(t->arena, &worker->text);
	while (rest != NULL && *rest == '>')
		path = strsep(&rest, "\n") + 1;
	if (!worker->is_complete) {
		close(worker->fd);
		if (*path != '\0')
			trait_target_add(t, TRAIT_FILE, path, TRAIT_HUNG);
		return trait_answer_describe(t);
	}
	output_end(worker, NULL);
	const struct bytes text = { .data = rest, .len = strlen(text_or(rest, "")) };
	const struct trait_report *report = trait_documents_read_traits(&text, t->arena);
	return report == NULL || report->count == 0 ? trait_answer_describe(t) : report->daemons[0];
}

static void trait_answer_examine(const struct vec *targets, int64_t skew_ms, struct arena *arena)
{
	struct trait_target *all = targets->items;
	struct output_job *workers = arena_array(arena, targets->count, sizeof(*workers));
	struct trait_daemon *daemons = arena_array(arena, targets->count, sizeof(*daemons));
	output_limit_programs(deadline_half_ms(PROGRAMS_MS));
	trait_answer_find_units(targets, arena);
	trait_processes_examine(targets, arena);
	for (size_t i = 0; i < targets->count; i++)
		workers[i] = trait_answer_start_worker(&all[i]);
	const int64_t started_ms = clock_mono_ms();
	for (size_t i = 0; i < targets->count; i++)
		daemons[i] = trait_answer_collect(&all[i], &workers[i], started_ms);
	output_limit_programs(deadline_scale_ms(LOGS_MS));
	for (size_t i = 0; i < targets->count && !output_programs_are_late(); i++) {
		if (all[i].wants_logs)
			trait_logs_examine(&all[i], skew_ms, &daemons[i]);
	}
	trait_answer_print(daemons, targets->count);
}

bool trait_answer(int argc, char **argv)
{
	struct arena *arena = arena_new();
	struct vec targets = { 0 };
	int64_t caller_ms = clock_wall_ms();
	bool ok = argc > 2;
	for (int i = 2; ok && i < argc; i++)
		ok = trait_answer_read_argument(arena_strdup(arena, argv[i]), &targets, &caller_ms,
						arena);
	if (ok) {
		worker_as_root(argc, argv);
		trait_answer_examine(&targets, clock_wall_ms() - caller_ms, arena);
	}
	VEC_FOREACH (struct trait_target, t, &targets) {
		vec_done(&t->configs);
		vec_done(&t->files);
		vec_done(&t->hints);
		vec_done(&t->processes);
		vec_done(&t->traits);
	}
	vec_done(&targets);
	arena_free(arena);
	return ok;
}
