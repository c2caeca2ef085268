/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter demo`: runs the console on a simulated cluster, while a separate process (demo_past.c)
 * records its last days. */

#include "cli/list.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/program.h"
#include "base/text.h"
#include "cli/demo/balancer.h"
#include "cli/demo/demo.h"
#include "config/settings.h"
#include "console/console.h"
#include "diagnosis/changes/request_meters.h"
#include "engine/simulation.h"
#include "model/remedy.h"

#define PAST_MS ((int64_t)5 * 60 * 1000) /* time limit of that process */
#define TICK_MS 250 /* each step of an action waits for a tick */

struct demo_simulation {
	struct simulation shown;
	const char *scheduler_error; /* NULL: previews work */
	const struct settings *settings;
	struct demo *demo;
	struct io *io;
	struct folder *past_dir; /* for the recording of the last days, or NULL */
	struct request past_request;
	struct io_job *past_job; /* NULL: it does not run */
	const char *recording; /* NULL: it is not ready, or has failed */
	struct arena *arena;
	struct cluster_settings cluster;
	int64_t event_every_ms; /* 0: no events */
	struct timer tick_timer;
	struct timer event_timer;
	bool is_up; /* demo_start() has ended */
	bool is_asked; /* the recording was requested */
	void (*news)(void *user);
	void *news_user;
};

static void demo_tick_due(void *data)
{
	struct demo_simulation *simulation = data;
	timer_start(simulation->io, &simulation->tick_timer, TICK_MS, demo_tick_due, simulation);
	demo_tick(simulation->demo, clock_wall_ms());
}

static void demo_event_due(void *data);

static void demo_await_event(struct demo_simulation *simulation, int64_t wait_ms)
{
	timer_start(simulation->io, &simulation->event_timer, wait_ms, demo_event_due, simulation);
}

static void demo_event_due(void *data)
{
	struct demo_simulation *simulation = data;
	demo_await_event(simulation, simulation->event_every_ms);
	demo_event(simulation->demo, clock_wall_ms());
}

static void demo_log(UNUSED void *user, enum severity severity, const char *subject,
		     const char *text)
{
	log_notice("demo: %s: %s: %s", severity_name(severity), subject, text);
}

static void demo_changed(void *user)
{
	struct demo_simulation *simulation = user;
	simulation->news(simulation->news_user);
}

static void demo_on_past(void *user, const struct outcome *outcome)
{
	struct demo_simulation *simulation = user;
	simulation->past_job = NULL;
	if (request_succeeded(outcome))
		simulation->recording = folder_path(simulation->past_dir);
	else
		log_warning("the demo has no history: %s", request_complaint(outcome));
}

static bool demo_start_past(struct demo_simulation *simulation, struct error *err)
{
	static const struct io_callbacks callbacks = { .done = demo_on_past };
	struct arena *arena = simulation->arena;
	if (program_self() == NULL)
		return error_set(err, "cannot determine where holter is installed");
	simulation->past_dir = folder_new(err);
	if (simulation->past_dir == NULL)
		return false;
	const char *const argv[] = {
		program_self(), "demo",
		arena_printf(arena, "--seed=%" PRId64,
			     settings_number(simulation->settings, OPT_SEED)),
		arena_printf(arena, "--past=%s", folder_path(simulation->past_dir)), NULL
	};
	simulation->past_request =
		request_in_background(arena_copy(arena, argv, 1, sizeof(argv)), PAST_MS, 1);
	simulation->past_job =
		io_start(simulation->io, &simulation->past_request, &callbacks, simulation, err);
	return simulation->past_job != NULL;
}

/* The last days are recorded on the first request, but not while the cluster starts. */
static const char *demo_recording(void *user)
{
	struct demo_simulation *simulation = user;
	struct error err;
	if (simulation->is_up && !simulation->is_asked) {
		simulation->is_asked = true;
		if (!demo_start_past(simulation, &err))
			log_warning("the demo has no history: %s", err.text);
	}
	return simulation->recording;
}

/* Simulated time begins. The first event comes early, so that new users soon see that
 * the cluster is live. */
static void demo_started(void *user, const struct error *err)
{
	struct demo_simulation *simulation = user;
	if (err != NULL)
		log_error("demo: %s", err->text);
	simulation->is_up = err == NULL;
	simulation->scheduler_error =
		arena_strdup(simulation->arena, demo_scheduler_error(simulation->demo));
	if (simulation->scheduler_error != NULL)
		simulation->shown.mark = "DEMO (previews need crm_simulate)";
	simulation->news(simulation->news_user);
	demo_tick_due(simulation);
	if (simulation->event_every_ms > 0)
		demo_await_event(simulation, simulation->event_every_ms / 3);
}

static void demo_do_manual_step(void *user, const struct remedy_step *step)
{
	const struct demo_simulation *simulation = user;
	if (step->task == MANUAL_POWER_ON)
		demo_repair(simulation->demo, STORY_NODE_LOST, step->node);
	else if (step->task == MANUAL_REPAIR_LINK)
		demo_repair(simulation->demo, STORY_LINK, NULL);
	else if (step->task == MANUAL_REPAIR_DATABASE)
		demo_repair(simulation->demo, STORY_DATABASE, NULL);
}

static bool demo_begin(void *user, struct io *io, void (*news)(void *news_user), void *news_user,
		       struct error *err)
{
	struct demo_simulation *simulation = user;
	simulation->io = io;
	simulation->news = news;
	simulation->news_user = news_user;
	const struct demo_options options = {
		.seed = (uint64_t)settings_number(simulation->settings, OPT_SEED),
		.now_ms = clock_wall_ms(),
		.say = demo_log,
		.changed = demo_changed,
		.user = simulation,
	};
	simulation->demo = demo_new(io, &options, err);
	if (simulation->demo == NULL)
		return false;
	simulation->cluster = demo_settings(simulation->demo);
	demo_start(simulation->demo, demo_started, simulation);
	return true;
}

static const struct cluster_settings *demo_cluster(void *user)
{
	const struct demo_simulation *simulation = user;
	return &simulation->cluster;
}

static void demo_add_counts(void *history, const char *backend, int64_t end_ms,
			    struct trend_counts counts)
{
	trend_log_add(&request_meters_get(history, HAP_BACKEND, backend)->log, end_ms, counts);
}

/* The recording of its last days takes a while, and has few counts. */
static void demo_fill_trends(void *user, struct history *history)
{
	const struct demo_simulation *simulation = user;
	balancer_run_past((uint64_t)settings_number(simulation->settings, OPT_SEED),
			  clock_wall_ms(), demo_add_counts, history);
}

static bool demo_run_step(void *user, const struct step *step,
			  void (*done)(void *done_user, const struct error *err), void *done_user,
			  struct error *err)
{
	struct demo_simulation *simulation = user;
	return demo_carry(simulation->demo, step, done, done_user, err);
}

static void demo_stop(void *user)
{
	struct demo_simulation *simulation = user;
	timer_stop(&simulation->tick_timer);
	timer_stop(&simulation->event_timer);
	io_cancel(simulation->past_job);
	folder_free(simulation->past_dir);
	demo_free(simulation->demo);
}

static void demo_print_needs(const char *reason)
{
	struct bytes script = { 0 };
	program_data_folder(&script, "unpack-tools");
	fprintf(stderr, "holter: previews and the demo's failovers need Pacemaker's tools: %s\n",
		reason);
	if (access(script.data, X_OK) == 0)
		fprintf(stderr,
			"On Debian, this gets them without root or daemons:\n"
			"  %s ~/pacemaker-tools && PATH=~/pacemaker-tools/bin:$PATH\n",
			script.data);
	bytes_done(&script);
}

int demo_show(const struct settings *settings, cluster_display display)
{
	struct demo_simulation demo = {
		.settings = settings,
		.arena = arena_new(),
		.event_every_ms = settings_ms(settings, OPT_EVENT_EVERY, 0),
	};
	demo.shown = (struct simulation){
		.start = demo_begin,
		.cluster = demo_cluster,
		.recording = demo_recording,
		.fill_trends = demo_fill_trends,
		.stop = demo_stop,
		.act = demo_run_step,
		.can = demo_can,
		.repair = demo_do_manual_step,
		.mark = arena_printf(demo.arena, "DEMO seed %" PRId64,
				     settings_number(settings, OPT_SEED)),
		.user = &demo,
	};
	int status = display(settings, &demo.shown);
	if (demo.scheduler_error != NULL)
		demo_print_needs(demo.scheduler_error);
	arena_free(demo.arena);
	return status;
}

int demo_show_if_wanted(const struct settings *settings, cluster_display display)
{
	if (settings_bool(settings, OPT_DEMO))
		return demo_show(settings, display);
	if (!settings_is_given(settings, OPT_SEED) && !settings_is_given(settings, OPT_EVENT_EVERY))
		return display(settings, NULL);
	fputs("holter: --seed and --event-every need --demo\n", stderr);
	return EXIT_USAGE;
}

int demo_run(const struct settings *settings)
{
	bool is_hana = settings->arg_count > 0 && strcmp(settings->args[0], "hana") == 0;
	if (is_hana && settings_text(settings, OPT_DEMO_PAST) != NULL) {
		fputs("holter: the hana demo has no history; use --past without hana\n", stderr);
		return 1;
	}
	if (is_hana)
		return demo_hana_run(settings);
	if (settings->arg_count > 0) {
		char shown[100];
		fprintf(stderr, "holter: unknown demo \"%s\"; expected hana\n",
			text_clean(settings->args[0], shown, sizeof(shown)));
		return 1;
	}
	if (settings_text(settings, OPT_DEMO_PAST) != NULL)
		return demo_past_run(settings);
	return demo_show(settings, isatty(STDOUT_FILENO) ? console_show : snapshot_batch_show);
}
