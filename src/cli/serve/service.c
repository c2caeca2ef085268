/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The main loop of `holter serve`, which connects the engines, the HTTP server and
 * notifications. */

#include "cli/serve/service.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/clock_watch.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/map.h"
#include "base/mem.h"
#include "cli/serve/hook_runner.h"
#include "cli/serve/outages_file.h"
#include "cli/serve/pages.h"
#include "cli/serve/served_files.h"
#include "cli/serve/streams.h"
#include "config/settings.h"
#include "engine/fleet.h"
#include "engine/source_log.h"
#include "model/world.h"

#define TICK_MS      1000
#define DISCOVERY_MS 60000

/* Limits of the pause between two checks for messages. */
#define LOOK_LEAST_MS 20
#define LOOK_MOST_MS  1000

struct service {
	struct main_loop loop;
	struct fleet *fleet;
	struct served_files files;
	struct outages_file outages;
	struct source_log source_log;
	struct pages *pages;
	struct pages *redacted_pages; /* for strangers */
	struct streams *streams; /* NULL: a simulation has no recording */
	struct server *server;
	struct clock_watch clock;
	char clock_text[CLOCK_WATCH_SIZE];
	bool settled; /* each source has answered or failed once */
	struct hook_runner_options messages; /* `argv` is NULL without on-problem */
	struct hook_runner **hook_runners; /* one for each cluster */
	size_t hook_runner_count;
	int64_t look_ms; /* pause between two checks for messages */
	struct timer tick_timer;
	struct timer discovery_timer;
	struct timer messages_timer;
};

static void service_changed(void *user)
{
	struct service *service = user;
	pages_changed(service->pages);
	pages_changed(service->redacted_pages);
	served_files_note(&service->files, service->fleet);
	outages_file_update(&service->outages);
	if (service->settled || !fleet_is_settled(service->fleet))
		return;
	service->settled = true;
	pages_open(service->pages);
	pages_open(service->redacted_pages);
}

/* Call it before ages are shown or judged. Returns whether the clock was set. */
static bool service_check_clock(struct service *service)
{
	if (clock_watch(&service->clock, clock_wall_ms(), clock_mono_ms()) == 0)
		return false;
	fleet_clock_set(service->fleet);
	return true;
}

static struct world service_world(void *user)
{
	struct service *service = user;
	/* Check the clock afterward, or a step just before fleet_world() would be missed. */
	struct world world = fleet_world(service->fleet);
	if (service_check_clock(service))
		world = fleet_world(service->fleet);
	world.clock_warning = clock_watch_words(&service->clock, service->clock_text);
	return world;
}

static const char *service_recording(void *user, size_t cluster)
{
	const struct service *service = user;
	return engine_recording(fleet_engine(service->fleet, cluster));
}

static const char *const *service_report_options(void *user, size_t cluster)
{
	const struct service *service = user;
	return engine_report_options(fleet_engine(service->fleet, cluster));
}

static void service_make_pages(struct service *service)
{
	struct pages_options options = { .look = service_world,
					 .recording = service_recording,
					 .report_options = service_report_options,
					 .user = service,
					 .io = service->loop.io };
	service->pages = pages_new(&options);
	options.is_for_strangers = true;
	service->redacted_pages = pages_new(&options);
}

static struct body *service_find_page(void *user, const struct server_query *query,
				      unsigned *status)
{
	const struct service *service = user;
	return pages_find(query->is_stranger ? service->redacted_pages : service->pages, query,
			  status);
}

static void service_discovery_due(void *data)
{
	struct service *service = data;
	timer_start(service->loop.io, &service->discovery_timer, DISCOVERY_MS,
		    service_discovery_due, service);
	fleet_discover(service->fleet);
	fleet_read_acks(service->fleet);
}

static void service_messages_due(void *data)
{
	struct service *service = data;
	timer_start(service->loop.io, &service->messages_timer, service->look_ms,
		    service_messages_due, service);
	if (!service->settled)
		return;
	const struct world world = service_world(service);
	for (size_t i = 0; i < world.count; i++) {
		hook_runner_run(service->hook_runners[i], &world.clusters[i], world.now_ms);
		engine_set_fault(fleet_engine(service->fleet, i), OWN_NOTIFY,
				 hook_runner_fault(service->hook_runners[i]));
	}
}

static void service_drop_hook_runners(struct service *service)
{
	for (size_t i = 0; i < service->hook_runner_count; i++)
		hook_runner_free(service->hook_runners[i]);
	free(service->hook_runners);
}

/* Makes a hook runner for each cluster, and keeps those that exist. */
static void service_make_hook_runners(struct service *service)
{
	const size_t count = fleet_count(service->fleet);
	struct hook_runner **runners = xcalloc(count, sizeof(struct hook_runner *));
	struct map before = { 0 };
	for (size_t i = 0; i < service->hook_runner_count; i++)
		map_add(&before, hook_runner_cluster(service->hook_runners[i]), i);
	for (size_t i = 0; i < count; i++) {
		const char *name = fleet_name(service->fleet, i);
		const size_t at = map_get(&before, name);
		if (at == MAP_NONE) {
			runners[i] =
				hook_runner_new(&service->messages, name,
						served_files_name(&service->files, SERVED_MESSAGES,
								  service->fleet, i));
		} else {
			runners[i] = service->hook_runners[at];
			service->hook_runners[at] = NULL;
		}
	}
	map_done(&before);
	service_drop_hook_runners(service);
	service->hook_runners = runners;
	service->hook_runner_count = count;
}

/* Routine work, such as restarting a server, is over by then. */
#define WARNING_DELAY_MS 120000

static void service_begin_messages(struct service *service, const struct settings *settings,
				   const char *const *command)
{
	if (command == NULL)
		return;
	const int64_t settle_ms = settings_ms(settings, OPT_ON_PROBLEM_AFTER, 0);
	const int64_t look_ms = MIN(settle_ms / 2, LOOK_MOST_MS);
	const int64_t warning_ms =
		settings_is_given(settings, OPT_ON_PROBLEM_AFTER) ? settle_ms : WARNING_DELAY_MS;
	service->messages =
		(struct hook_runner_options){ service->loop.io, command, settle_ms, warning_ms };
	service->look_ms = MAX(look_ms, LOOK_LEAST_MS);
	service_make_hook_runners(service);
	service_messages_due(service);
}

static void service_tick(void *data)
{
	struct service *service = data;
	timer_start(service->loop.io, &service->tick_timer, TICK_MS, service_tick, service);
	service_check_clock(service);
	fleet_tick(service->fleet);
	source_log_update(&service->source_log, service->fleet);
	if (fleet_look_at_lists(service->fleet) == LISTS_TAKEN) {
		if (service->messages.argv != NULL)
			service_make_hook_runners(service);
		streams_clusters_changed(service->streams);
	}
	/* HAProxy's counters of followed clusters are read only while their pages are read. A single cluster is always open. */
	const size_t count = fleet_count(service->fleet);
	for (size_t i = 0; count > 1 && i < count; i++)
		fleet_open(service->fleet, i,
			   pages_is_read(service->pages, i) ||
				   pages_is_read(service->redacted_pages, i));
	server_tick(service->server);
}

static void service_loop(struct service *service, bool simulated)
{
	printf("holter serves %s\n", server_url(service->server));
	fflush(stdout);
	if (!simulated) {
		outages_file_open(&service->outages, service->fleet, &service->files);
		fleet_start(service->fleet);
		service_discovery_due(service);
	}
	service_tick(service);
	main_loop_run(&service->loop);
	outages_file_close(&service->outages);
}

/* Called when a simulation has new data. */
static void service_simulation_news(void *user)
{
	struct service *service = user;
	fleet_refresh(service->fleet);
}

bool service_run(const struct settings *settings, const struct service_options *options,
		 struct error *err)
{
	const struct simulation *simulation = options->simulation;
	const bool has_past = simulation == NULL || simulation->recording != NULL;
	struct service service = { 0 };
	if (simulation == NULL)
		served_files_claim(&service.files, settings, options->on_problem != NULL);
	const struct engine_options engine_options = {
		.interval_ms = settings_ms(settings, OPT_INTERVAL, -1),
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, -1),
		.recalls = has_past,
		.patient = true,
		.wants_day = has_past,
		.wants_month = has_past,
		.exports = true,
		.changed = service_changed,
		.user = &service,
	};
	struct server_options server_options = options->server;
	main_loop_init_graceful(&service.loop, true,
				&(struct main_loop_shutdown){ .is_service = true });
	fleet_prepare_ssh(settings, service.loop.io);
	service_make_pages(&service);
	server_options.find = service_find_page;
	server_options.user = &service;
	if (simulation == NULL) {
		service.streams = streams_new(settings);
		server_options.streams = streams_offer(service.streams);
	}
	service.server = server_new(service.loop.qb, &server_options, err);
	bool ok = service.server != NULL &&
		  (simulation == NULL || simulation->start(simulation->user, service.loop.io,
							   service_simulation_news, &service, err));
	if (ok) {
		service.fleet = fleet_new(service.loop.io, settings, simulation, &engine_options);
		if (service.streams != NULL)
			streams_begin(service.streams, service.server, service.loop.io,
				      service.fleet);
		service_begin_messages(&service, settings, options->on_problem);
		service_loop(&service, simulation != NULL);
		service_drop_hook_runners(&service);
	}
	server_free(service.server);
	streams_free(service.streams);
	pages_free(service.pages);
	pages_free(service.redacted_pages);
	source_log_done(&service.source_log);
	fleet_free(service.fleet);
	if (simulation != NULL && service.server != NULL)
		simulation->stop(simulation->user);
	served_files_done(&service.files);
	main_loop_done(&service.loop);
	return ok;
}
