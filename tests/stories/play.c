/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/play.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/io/io_job.h"
#include "base/io/main_loop.h"
#include "base/mem.h"
#include "base/same.h"
#include "cli/serve/hook_runner.h"
#include "collectors/source.h"
#include "engine/read_once.h"
#include "engine/source_log.h"
#include "engine/stored/recordings.h"
#include "support/fake_clock.h"
#include "tapes/headless.h"
#include "tapes/verdicts.h"

#define CIB_PATH    "story.cib"
#define RESPONSE_MS 5
#define READING_MS  11000
#define UPTIME_S    86400

__typeof__(io_start) __wrap_io_start;
__typeof__(main_loop_run) __wrap_main_loop_run;
__typeof__(hook_runner_run) __wrap_hook_runner_run, __real_hook_runner_run;
__typeof__(read_once_run) __wrap_read_once_run, __real_read_once_run;
__typeof__(recordings_find) __wrap_recordings_find;
__typeof__(source_log_update) __wrap_source_log_update;
__typeof__(source_for_tools) __wrap_source_for_tools;

static struct {
	struct trace *trace;
	const char *home;
	struct clock_fake clock;
	struct verdicts verdicts; /* printed if it has a file */
	struct frames frames;
	bool is_reading_once;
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
	trace->seconds[trace->length_s].read |= 1U << source;
	if (io_job_data(job, text.data, text.len))
		play_exit(job, "");
	bytes_done(&text);
}

static void play_respond(void *user)
{
	struct io_job *job = user;
	const struct request *request = job->request;
	const char *command = request->argv == NULL ? NULL : request->argv[0];
	if (same_text(command, "notify")) {
		trace_add_message(play.trace, request->payload, request->payload_len);
		play_exit(job, "");
	} else if (same_text(command, "status") || same_text(request->target, CIB_PATH)) {
		play_read(job, TRACE_PACEMAKER);
	} else if (same_text(command, "stats")) {
		play_read(job, request->argv[1][0] - '1');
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
	return error_null(err, "a story has no recording");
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
		trace->has_wrong_frame |= play.frames.violated != 0;
	}
	trace->length_s++;
}

static bool play_is_over(const struct trace *trace)
{
	const int extra_s = trace->length_s - trace->story->seconds;
	if (extra_s < 0)
		return false;
	return extra_s == trace->story->settle_s ||
	       (trace->open_count == 0 &&
		trace->seconds[trace->length_s - 1].status == SEVERITY_OK);
}

/* The reading by a new route takes none of the story's time. */
struct read_once *__wrap_read_once_run(const struct settings *settings,
				       const struct read_once_options *options, struct error *err)
{
	play.is_reading_once = true;
	play.clock.mono_us -= READING_MS * INT64_C(1000);
	struct read_once *reading = __real_read_once_run(settings, options, err);
	play.is_reading_once = false;
	return reading;
}

void __wrap_main_loop_run(struct main_loop *loop)
{
	if (play.is_reading_once) {
		fake_clock_advance(&play.clock, loop->io, READING_MS);
		return;
	}
	while (!play_is_over(play.trace) && !story_has(play.trace->plant.kinds, STORY_RESTART))
		play_second(loop->io);
	if (play.trace->story->kills && !play_is_over(play.trace))
		_exit(fflush(NULL) == 0 ? EXIT_SUCCESS : EXIT_FAILURE);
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

	play.clock.mono_us = (UPTIME_S + play.trace->length_s) * INT64_C(1000000);
	play.clock.wall_ahead_us = (STORY_EPOCH_S - UPTIME_S) * INT64_C(1000000);
	clock_use_fake(&play.clock);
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
	headless_remove_home(play.home);
	arena_free(arena);
	return trace;
}
