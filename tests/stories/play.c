/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/play.h"

#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/whole_file.h"
#include "base/io/io_job.h"
#include "base/io/main_loop.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "cli/serve/hook_runner.h"
#include "collectors/source.h"
#include "engine/list.h"
#include "engine/read_once.h"
#include "engine/replay/indexer.h"
#include "engine/source_log.h"
#include "engine/stored/recordings.h"
#include "history/archives/saved_history.h"
#include "history/index/index_file.h"
#include "support/fake_clock.h"
#include "tapes/headless.h"
#include "tapes/verdicts.h"

#define CIB_PATH    "story.cib"
#define RESPONSE_MS 5
#define READING_MS  11000
#define NEWCOMER_MS 4000
#define WORDS_MAX   16
#define UPTIME_S    86400

__typeof__(io_start) __wrap_io_start;
__typeof__(main_loop_run) __wrap_main_loop_run;
__typeof__(hook_runner_run) __wrap_hook_runner_run, __real_hook_runner_run;
__typeof__(read_once_run) __wrap_read_once_run, __real_read_once_run;
__typeof__(recordings_find) __wrap_recordings_find;
__typeof__(source_log_update) __wrap_source_log_update;
__typeof__(source_for_tools) __wrap_source_for_tools;
__typeof__(note_watch_new) __wrap_note_watch_new, __real_note_watch_new;
__typeof__(indexer_open) __wrap_indexer_open, __real_indexer_open;

static struct {
	struct trace *trace;
	const char *home;
	struct clock_fake clock;
	struct verdicts verdicts; /* printed if it has a file */
	struct frames frames;
	bool is_reading_once;
	const char *command; /* that this process runs; NULL: `serve` */
	const char *recording; /* once a messy story is over */
} play;

enum play_access { PLAY_RESPONDS, PLAY_DENIES, PLAY_REFUSES, PLAY_HANGS };

static enum play_access play_access(int source)
{
	const struct plant *plant = &play.trace->plant;
	if (story_has(plant->kinds, STORY_NO_ACCESS))
		return PLAY_HANGS;
	if (source == TRACE_PACEMAKER)
		return plant->story->has_cluster ? PLAY_RESPONDS : PLAY_REFUSES;
	if (plant->crm.nodes[source].lost_s > 0)
		return PLAY_HANGS;
	if (story_has(plant->kinds, STORY_NO_STATS))
		return PLAY_DENIES;
	return plant->is_running[source] ? PLAY_RESPONDS : PLAY_REFUSES;
}

static void play_exit(struct io_job *job, const char *error)
{
	job->outcome.exit_status = error[0] != '\0';
	snprintf(job->outcome.stderr_text, OUTCOME_STDERR_SIZE, "%s", error);
	io_job_end(job);
}

/* Takes the text. */
static void play_answer(struct io_job *job, struct bytes *text)
{
	if (text->len == 0 || io_job_data(job, text->data, text->len))
		play_exit(job, "");
	bytes_done(text);
}

static void play_read(struct io_job *job, int source)
{
	struct trace *trace = play.trace;
	switch (play_access(source)) {
	case PLAY_HANGS: return;
	case PLAY_DENIES: play_exit(job, "Permission denied"); return;
	case PLAY_REFUSES: play_exit(job, "Connection refused"); return;
	case PLAY_RESPONDS: break;
	}
	struct bytes text = { 0 };
	if (job->request->kind == REQUEST_FILE)
		crm_print_cib(&trace->plant.crm, &text);
	else if (source == TRACE_PACEMAKER)
		crm_print(&trace->plant.crm, &text);
	else
		balancer_print(&trace->plant.balancers[source], &text);
	/* The reading by a new route only identifies the cluster, before the first poll. */
	if (!play.is_reading_once)
		trace->seconds[trace->length_s].read |= 1U << source;
	play_answer(job, &text);
}

static _Noreturn void play_exec(const char *const *words, const char *const *env, int out_fd)
{
	char *argv[WORDS_MAX + 1] = { 0 };
	int argc = 0;
	for (; argc < WORDS_MAX && words[argc] != NULL; argc++)
		argv[argc] = xstrdup(words[argc]);
	for (; env != NULL && *env != NULL; env++)
		putenv(xstrdup(*env));
	if (dup2(out_fd, STDOUT_FILENO) == -1 || freopen("/dev/null", "w", stderr) == NULL)
		abort();
	play.command = argv[1];
	optind = 0;
	const int status = holter_main(argc, argv);
	_exit(fflush(stdout) == 0 ? status : EXIT_FAILURE);
}

/* Runs a command of holter, which takes none of the story's time. */
static void play_command(const char *const *words, const char *const *env, struct bytes *out)
{
	int ends[2], status;
	char buffer[4096];
	fflush(NULL);
	const pid_t pid = pipe(ends) == 0 ? fork() : -1;
	if (pid == -1)
		die("cannot run holter: %s", strerror(errno));
	if (pid == 0)
		play_exec(words, env, ends[1]);
	close(ends[1]);
	for (ssize_t len; (len = read(ends[0], buffer, sizeof(buffer))) > 0;)
		bytes_append(out, buffer, (size_t)len);
	close(ends[0]);
	play.trace->has_crashed |= waitpid(pid, &status, 0) == -1 || !WIFEXITED(status);
}

static void play_respond(void *user)
{
	struct io_job *job = user;
	const struct request *request = job->request;
	const char *command = request->argv == NULL ? NULL : request->argv[0];
	const struct plant *plant = &play.trace->plant;
	struct bytes text = { 0 };
	if (same_text(command, "notify")) {
		trace_add_message(play.trace, request->payload, request->payload_len);
		play_exit(job, "");
	} else if (same_text(command, "status") || same_text(request->target, CIB_PATH)) {
		play_read(job, TRACE_PACEMAKER);
	} else if (same_text(command, "stats")) {
		play_read(job, request->argv[1][0] - '1');
	} else if (same_text(command, "attrd_updater")) {
		operator_print_notes(&plant->operator, & plant->crm,
				     strchr(request->argv[3], '=') + 1, &text);
		if (play_access(TRACE_PACEMAKER) == PLAY_RESPONDS)
			play_answer(job, &text);
		bytes_done(&text);
	} else if (story_is_messy(plant->story) && same_text(command, program_self())) {
		play_command(request->argv, request->env, &text);
		play_answer(job, &text);
	} else if (play.command != NULL && request->kind == REQUEST_FILE &&
		   whole_file_read(request->target, request->max_bytes, &text, NULL)) {
		play_answer(job, &text); /* a document of a replay */
	} else {
		io_job_fail(job, TRANSPORT_FAILED, "not part of the story");
	}
}

static bool play_check_job(UNUSED const struct request *request, UNUSED struct error *err)
{
	return true;
}

static void play_start_job(struct io_job *job)
{
	job->state = xcalloc(1, sizeof(struct timer));
	job->outcome.was_sent = true;
	timer_start(job->io, job->state, RESPONSE_MS, play_respond, job);
}

static void play_stop_job(struct io_job *job)
{
	timer_stop(job->state);
	free(job->state);
}

struct io_job *__wrap_io_start(struct io *io, const struct request *request,
			       const struct io_callbacks *callbacks, void *user, struct error *err)
{
	static const struct job_kind kind = { "story", play_check_job, play_start_job,
					      play_stop_job };
	return io_job_begin(io, &kind, request, callbacks, user, err);
}

const char *__wrap_recordings_find(UNUSED const struct settings *settings,
				   UNUSED const struct site_id *site, UNUSED struct arena *arena,
				   struct error *err)
{
	return play.recording != NULL ? play.recording
				      : error_null(err, "a story has no recording");
}

static const struct source *play_find_attrd(UNUSED void *user)
{
	static const struct source local = { .kind = SOURCE_LOCAL, .section = SECTION_PACEMAKER };
	return &local;
}

/* holter reads no notes through an exec: source. */
struct note_watch *__wrap_note_watch_new(const struct note_watch_options *options,
					 struct query_scheduler *scheduler)
{
	struct note_watch_options own = *options;
	if (story_is_messy(play.trace->story) && play.command == NULL)
		own.find_pacemaker = play_find_attrd;
	return __real_note_watch_new(&own, scheduler);
}

/* holter stores the index only of a long recording. Without it, each command would diagnose the
 * whole story again. */
struct recording_index __wrap_indexer_open(const struct saved_history *saved,
					   const struct cluster_settings *cluster, int64_t from_ms,
					   int64_t to_ms, indexer_progress_fn *progress)
{
	const struct index_files files = { .dir = saved->dir };
	struct recording_index index = index_plan(saved, from_ms, to_ms);
	if (index.periods.count == 1 && index_file_read(&files, index.periods.items))
		return index;
	index_done(&index);
	index = __real_indexer_open(saved, cluster, from_ms, to_ms, progress);
	if (index.periods.count == 1 && play.recording != NULL)
		index_file_write(&files, index.periods.items, NULL);
	return index;
}

/* No option gives an exec: source a CIB. */
struct source __wrap_source_for_tools(const struct source *source)
{
	struct source tools = *source;
	if (source->section == SECTION_PACEMAKER && source->kind == SOURCE_EXEC) {
		tools.kind = SOURCE_CIB;
		tools.target = CIB_PATH;
	}
	return tools;
}

/* The screen can change between the notifier's look and the end of that second. */
void __wrap_hook_runner_run(struct hook_runner *m, const struct world_cluster *wc, int64_t now_ms)
{
	play.trace->notifier_outage = trace_find_outage(play.trace, wc);
	__real_hook_runner_run(m, wc, now_ms);
}

/* Keeps standard error for what is unexpected. */
void __wrap_source_log_update(UNUSED struct source_log *log, UNUSED struct fleet *fleet)
{
}

/* `io` is NULL while holter is stopped. */
static void play_second(struct io *io)
{
	struct trace *trace = play.trace;
	struct trace_second *now = &trace->seconds[trace->length_s];
	for (int step = 0; step < STORY_STEPS; step++) {
		plant_step(&trace->plant, trace_truth(trace, trace->length_s, 0));
		if (io != NULL)
			fake_clock_advance(&play.clock, io, 1000 / STORY_STEPS);
	}
	now->kinds = trace->plant.kinds;
	for (int source = 0; io != NULL && source < TRACE_SOURCES; source++)
		now->readable |= (uint32_t)(play_access(source) == PLAY_RESPONDS) << source;
	struct world world;
	if (io != NULL && headless_look(&world)) {
		trace_add_screen(trace, &world.clusters[0]);
		if (play.verdicts.out != NULL)
			verdicts_look(&play.verdicts, &world);
		frames_look(&play.frames, &world);
		if (story_is_messy(trace->story))
			accounts_watch(&trace->accounts, OUTPUT_CARD, &world);
		trace->has_wrong_frame |= play.frames.violated != 0;
	}
	trace->length_s++;
}

static bool play_is_over(const struct trace *trace)
{
	const int extra_s = trace->length_s - trace->story->seconds;
	if (extra_s < 0)
		return false;
	const bool is_ok = trace->seconds[trace->length_s - 1].status == SEVERITY_OK;
	/* The record of a failed stop is a warning until someone cleans it up. */
	if (story_is_messy(trace->story) && !is_ok)
		return true;
	return extra_s == trace->story->settle_s || (trace->open_count == 0 && is_ok);
}

/* The reading by a new route takes none of the story's time. */
struct read_once *__wrap_read_once_run(const struct settings *settings,
				       const struct read_once_options *options, struct error *err)
{
	/* `incident` and `handover` would replay the story for its last problems, at great cost. */
	if (play.command != NULL && !same_text(play.command, "replay"))
		return error_null(err, "not part of the story");
	play.is_reading_once = true;
	play.clock.mono_us -= READING_MS * INT64_C(1000);
	struct read_once *reading = __real_read_once_run(settings, options, err);
	play.is_reading_once = false;
	struct world world;
	if (play.command != NULL && headless_look(&world))
		accounts_watch(&play.trace->accounts, OUTPUT_REPLAY, &world);
	return reading;
}

void __wrap_main_loop_run(struct main_loop *loop)
{
	if (play.is_reading_once) {
		fake_clock_advance(&play.clock, loop->io, READING_MS);
		return;
	}
	const bool is_newcomer = play.recording != NULL;
	if (is_newcomer)
		fake_clock_advance(&play.clock, loop->io, NEWCOMER_MS);
	while (!play_is_over(play.trace) && !story_has(play.trace->plant.kinds, STORY_RESTART))
		play_second(loop->io);
	struct world world;
	if (story_is_messy(play.trace->story) && play_is_over(play.trace) && headless_look(&world))
		accounts_read_console(&play.trace->accounts, &world, is_newcomer);
	if (play.trace->story->kills && !play_is_over(play.trace))
		_exit(fflush(NULL) == 0 ? EXIT_SUCCESS : EXIT_FAILURE);
}

static void play_set_clock(void)
{
	play.clock.mono_us = (UPTIME_S + play.trace->length_s) * INT64_C(1000000);
	play.clock.wall_ahead_us = (STORY_EPOCH_S - UPTIME_S) * INT64_C(1000000);
	clock_use_fake(&play.clock);
}

static int play_serve(bool shows_problems, struct arena *arena)
{
	const struct story *story = play.trace->story;
	const char *words[] = { "holter", "serve", "--config=/dev/null", "--on-problem=notify",
				"--corosync=off" };
	char *argv[ARRAY_SIZE(words) + 7] = { 0 };
	int argc = 0;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		argv[argc++] = arena_strdup(arena, words[i]);
	/* Nothing shows where a new route leads while it is down, so holter would start anew. */
	play.trace->route += play_access(TRACE_PACEMAKER) == PLAY_RESPONDS;
	const char *route = story->reroutes ? arena_printf(arena, " %d", play.trace->route) : "";
	argv[argc++] = story->has_cluster ? arena_printf(arena, "--pacemaker=exec:status%s", route)
					  : arena_strdup(arena, "--pacemaker=off");
	for (int i = 1; i <= (story->has_cluster ? STORY_BALANCERS : 1); i++)
		argv[argc++] = arena_printf(arena, "--haproxy=%s=exec:stats %d",
					    story->has_cluster ? story->hosts[i - 1] : "lb1", i);
	argv[argc++] = arena_printf(arena, "--recordings=%s", play.home);
	if (story->interval_s > 0)
		argv[argc++] = arena_printf(arena, "--interval=%ds", story->interval_s);
	if (story->delay_s > 0)
		argv[argc++] = arena_printf(arena, "--on-problem-after=%ds", story->delay_s);

	if (story_is_messy(story))
		headless_keep_history();
	play_set_clock();
	FILE *out = headless_take_output();
	/* A second is labeled with its start, and looked at when it ends. */
	play.verdicts = (struct verdicts){ .out = shows_problems ? out : NULL,
					   .form = VERDICTS_PROBLEMS,
					   .began_ms = (STORY_EPOCH_S + 1) * INT64_C(1000) };
	play.frames.out = out;
	const int status = holter_main(argc, argv);
	return fclose(out) == 0 ? status : EXIT_FAILURE;
}

/* Only holter's files survive a restart. */
static bool play_run_holter(bool shows_problems, struct arena *arena)
{
	int status;
	fflush(stdout);
	const pid_t pid = fork();
	if (pid == 0)
		_exit(play_serve(shows_problems, arena));
	if (pid == -1 || waitpid(pid, &status, 0) == -1)
		die("cannot run holter: %s", strerror(errno));
	return status == 0;
}

static void play_ask_recording(const char *command, const char *first, const char *second,
			       struct bytes *out)
{
	const char *const words[] = {
		"holter", command, "--config=/dev/null", play.recording, first, second, NULL
	};
	play_command(words, NULL, out);
}

/* Asks the commands, and then a new holter, about what the first one has kept. */
static void play_look_back(struct arena *arena)
{
	struct trace *trace = play.trace;
	glob_t found;
	if (glob(arena_printf(arena, "%s/holter/watched/*/", getenv("XDG_STATE_HOME")), 0, NULL,
		 &found) != 0)
		die("holter has kept no history");
	play.recording = arena_strdup(arena, found.gl_pathv[0]);
	globfree(&found);
	play_set_clock();
	accounts_read_recording(&trace->accounts, play_ask_recording);
	trace->has_crashed |= !play_run_holter(false, arena);
	play.recording = NULL;
}

struct trace *play_story(const struct story *story, int start_s, bool shows_problems,
			 enum frames_form frames)
{
	struct arena *arena = arena_new();
	play.frames.form = frames;
	play.home = headless_make_home(arena);
	struct trace *trace = play.trace = trace_new(story);
	while (!play_is_over(trace) && !trace->has_crashed) {
		if (trace->length_s < start_s || story_has(trace->plant.kinds, STORY_RESTART))
			play_second(NULL);
		else
			trace->has_crashed = !play_run_holter(shows_problems, arena);
	}
	if (story_is_messy(story) && !trace->has_crashed)
		play_look_back(arena);
	headless_remove_home(play.home);
	arena_free(arena);
	return trace;
}
