/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "serve/service.h"

#include <stdio.h>
#include <stdlib.h>

#include <limits.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/clock_watch.h"
#include "base/log.h"
#include "base/map.h"
#include "base/mem.h"
#include "config/settings.h"
#include "engine/fleet.h"
#include "files/private_folder.h"
#include "io/main_loop.h"
#include "model/problem.h"
#include "model/world.h"
#include "serve/messages_file.h"
#include "serve/notification_filter.h"
#include "serve/pages.h"
#include "serve/streams.h"
#include "stored/state.h"
#include "tables/recovery.h"

/* A messenger runs the command of on-problem for each message of a cluster, one at a time. After a failure it tries again with
 * growing pauses, also after a restart. Messages about other problems do not wait for that. */

/* Time limit of the command. */
#define MESSENGER_TIMEOUT_MS 30000

/* Most messages that wait. Beyond that the oldest is lost, which is logged. */
#define MESSENGER_WAITING_MAX 1000

struct messenger_options {
	struct io *io;
	const char *cluster; /* its state is kept under this name */
	const char *const *argv; /* the command, NULL-terminated */
	int64_t settle_ms; /* how long a change has to last before it is reported */
};

#define PAUSE_FIRST_MS 5000
#define PAUSE_MOST_MS  600000

/* Limit of the command's output, which is ignored. */
#define OUTPUT_MAX 1048576

#define NOTHING ((size_t)-1)

struct messenger {
	struct messenger_options options;
	struct arena *arena;
	bool sends; /* this process sends the messages, and no other */
	bool yields; /* it was logged that another process does */
	int lock; /* on the state file, -1: none needed */
	const char *path; /* of the state file, or NULL */
	bool unwritten; /* it was logged that the file cannot be written */
	bool changed; /* since the file was written */
	struct notification_filter filter;
	struct waiting_list waiting;
	int64_t ahead_ms; /* for clock_was_set() */
	int64_t pause_ms; /* after the last failure; 0: the last attempt succeeded */
	int64_t again_ms; /* time of the next attempt, monotonic */

	/* The message that is being delivered. */
	size_t current; /* index, or NOTHING */
	struct io_job *job;
	struct request request;
	struct arena *environment;
	char *payload;
};

/* State file. */

static void service_load(struct messenger *m)
{
	struct error err;
	struct bytes text = { 0 };
	char aside[PATH_MAX];
	if (!state_read_text(m->path, &text, &err)) {
		log_warning("cannot read which messages were sent: %s", err.text);
	} else if (!messages_load(text.data, text.len, &m->filter, &m->waiting, &err)) {
		log_warning("%s: %s", m->path, err.text);
		if (!state_set_aside(m->path, aside, &err))
			log_warning("%s", err.text);
	}
	bytes_done(&text);
}

/* Whether this process sends the messages. If another one does, this one takes over when that ends, with the messages that are
 * left, so that each is sent once. */
static bool service_take_over(struct messenger *m)
{
	if (m->sends)
		return true;
	if (m->path != NULL && !state_hold(m->path, &m->lock)) {
		if (!m->yields)
			log_warning("on-problem: another holter serve sends the messages of "
				    "cluster %s; if it ends, this holter serve continues",
				    m->options.cluster);
		m->yields = true;
		return false;
	}
	if (m->path != NULL)
		service_load(m);
	if (m->yields)
		log_warning("on-problem: this holter serve sends the messages of cluster %s now",
			    m->options.cluster);
	m->sends = true;
	return true;
}

static void service_save(struct messenger *m)
{
	struct error err = { "no memory" };
	char *text = NULL;
	size_t len;
	FILE *out = m->changed && m->path != NULL ? open_memstream(&text, &len) : NULL;
	if (out == NULL)
		return;
	messages_save(&m->filter, &m->waiting, out);
	bool ok = fclose(out) == 0 && state_write_text(m->path, text, len, &err);
	if (!ok && !m->unwritten)
		log_warning("cannot save which messages were sent: %s", err.text);
	m->unwritten = !ok;
	m->changed = !ok;
	free(text);
}

/* Delivering. */

static void service_fail(struct messenger *m, const struct outcome *outcome)
{
	char why[400];
	char pause[32];
	struct waiting *waiting = &m->waiting.items[m->current];
	if (outcome->transport != TRANSPORT_OK)
		snprintf(why, sizeof(why), "%s", outcome->reason);
	else if (outcome->signal != 0)
		snprintf(why, sizeof(why), "%.100s was ended by signal %d", m->options.argv[0],
			 outcome->signal);
	else
		snprintf(why, sizeof(why), "%.100s: exit status %d: %.200s", m->options.argv[0],
			 outcome->exit_status, outcome->stderr_text);
	/* A big failure begins many problems at once. If all of their messages fail for the first time, that is one failure. */
	bool again = waiting->failures++ > 0;
	if (m->pause_ms == 0)
		m->pause_ms = PAUSE_FIRST_MS;
	else if (again)
		m->pause_ms *= 2;
	if (m->pause_ms > PAUSE_MOST_MS)
		m->pause_ms = PAUSE_MOST_MS;
	m->again_ms = clock_mono_ms() + m->pause_ms;
	log_warning("on-problem: %s; %zu waiting, next attempt in %s", why, m->waiting.count,
		    clock_duration(m->pause_ms, pause, sizeof(pause)));
}

static void service_end_delivery(struct messenger *m)
{
	arena_free(m->environment);
	free(m->payload);
	m->environment = NULL;
	m->payload = NULL;
	m->job = NULL;
	m->current = NOTHING;
}

static void service_deliver(struct messenger *m);

static void service_done(void *user, const struct outcome *outcome)
{
	struct messenger *m = user;
	if (outcome->transport == TRANSPORT_OK && outcome->exit_status == 0) {
		messages_file_waiting_remove(&m->waiting, m->current);
		m->pause_ms = 0;
		m->again_ms = 0;
	} else {
		service_fail(m, outcome);
	}
	m->changed = true;
	service_end_delivery(m);
	service_save(m);
	service_deliver(m);
}

/* Whether an older message about the same problem has to be sent first. */
static bool service_is_behind(const struct waiting_list *list, size_t index)
{
	for (size_t i = 0; i < index; i++) {
		if (message_has_same_problem(&list->items[i].message, &list->items[index].message))
			return true;
	}
	return false;
}

/* Returns the oldest of the messages that failed least often, or NOTHING. */
static size_t service_find_next(const struct messenger *m)
{
	const struct waiting *items = m->waiting.items;
	size_t next = NOTHING;
	for (size_t i = 0; i < m->waiting.count; i++) {
		if ((next == NOTHING || items[i].failures < items[next].failures) &&
		    !service_is_behind(&m->waiting, i))
			next = i;
	}
	if (next != NOTHING && items[next].failures > 0 && clock_mono_ms() < m->again_ms)
		return NOTHING;
	return next;
}

static void service_deliver(struct messenger *m)
{
	static const struct io_callbacks callbacks = { .done = service_done };
	struct error err;
	size_t next = m->job != NULL ? NOTHING : service_find_next(m);
	if (next == NOTHING)
		return;
	const struct message *message = &m->waiting.items[next].message;
	m->current = next;
	m->environment = arena_new();
	size_t len;
	m->payload = NULL;
	FILE *out = open_memstream(&m->payload, &len);
	if (out == NULL)
		die("out of memory");
	message_write_json(message, out);
	if (fclose(out) != 0)
		die("out of memory");
	m->request = (struct request){
		.kind = REQUEST_COMMAND,
		.argv = m->options.argv,
		.env = message_environment(message, m->environment),
		.payload = m->payload,
		.payload_len = len,
		.timeout_ms = MESSENGER_TIMEOUT_MS,
		.max_bytes = OUTPUT_MAX,
	};
	m->job = io_start(m->options.io, &m->request, &callbacks, m, &err);
	if (m->job == NULL) {
		struct outcome outcome = { .transport = TRANSPORT_FAILED };
		snprintf(outcome.reason, sizeof(outcome.reason), "%.255s", err.text);
		service_fail(m, &outcome);
		service_end_delivery(m);
	}
}

/* The messenger. */

static void service_add_message(void *user, const struct message *message)
{
	struct messenger *m = user;
	struct message copy = message_copy(message);
	m->changed = true;
	if (m->waiting.count >= MESSENGER_WAITING_MAX) {
		/* The message that is being delivered stays. */
		size_t oldest = m->current == 0;
		log_error("on-problem: too many messages wait; this message is lost: %s",
			  m->waiting.items[oldest].message.texts[MESSAGE_TEXT]);
		messages_file_waiting_remove(&m->waiting, oldest);
		if (m->current != NOTHING && m->current > oldest)
			m->current--;
	}
	messages_waiting_add(&m->waiting, &copy, 0);
}

static bool service_is_whole(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->status.state != FETCH_OFF && source->section == NULL)
			return false;
	}
	return true;
}

/* Compares the current problems with the reported ones, and sends the messages that are due; call it each second. */
static void service_messenger_run(struct messenger *m, const struct world_cluster *wc,
				  int64_t now_ms)
{
	if (wc->problems == NULL || !service_take_over(m))
		return;
	m->filter.cluster = wc->name == NULL ? m->options.cluster : wc->name;
	notification_filter_clock_set(&m->filter, clock_was_set(&m->ahead_ms));
	struct arena *arena = arena_new();
	const char *done = wc->problems->count == 0 ? NULL : recovery_words(wc, 0, now_ms, arena);
	notification_filter_run(&m->filter, wc->problems, done,
				service_is_whole(wc->cluster->snapshot), now_ms,
				service_add_message, m);
	arena_free(arena);
	service_save(m);
	service_deliver(m);
}

/* Borrows all options. */
static struct messenger *service_messenger_new(const struct messenger_options *options)
{
	struct error err;
	struct messenger *m = xcalloc(1, sizeof(*m));
	m->options = *options;
	m->arena = arena_new();
	m->filter.cluster = options->cluster;
	m->filter.settle_ms = options->settle_ms;
	m->current = NOTHING;
	m->lock = -1;
	m->path = state_path("messages-", options->cluster, m->arena, &err);
	if (m->path == NULL)
		log_warning("after a restart, holter will not know which messages were sent: %s",
			    err.text);
	return m;
}

#define TICK_MS      1000
#define DISCOVERY_MS 60000

/* Limits of the pause between two checks for messages. */
#define LOOK_LEAST_MS 20
#define LOOK_MOST_MS  1000

/* The messenger of a cluster. */
struct told_cluster {
	char *name;
	struct messenger *messenger;
};

struct service {
	struct main_loop loop;
	struct folder *folder; /* for ssh's sockets */
	struct fleet *fleet;
	struct pages *pages;
	struct streams *streams; /* NULL: a simulation has no recording */
	struct server *server;
	struct clock_watch clock;
	char clock_words[CLOCK_WATCH_SIZE];
	bool settled; /* each source has answered or failed once */
	const char *const *command; /* of on-problem, or NULL */
	int64_t settle_ms;
	struct told_cluster *told; /* one for each cluster */
	size_t told_count;
	int64_t look_ms; /* pause between two checks for messages */
};

static void service_changed(void *user)
{
	struct service *service = user;
	pages_changed(service->pages);
	if (service->settled || !fleet_is_settled(service->fleet))
		return;
	service->settled = true;
	pages_open(service->pages);
}

/* Call it before ages are shown or judged. */
static void service_check_clock(struct service *service)
{
	if (clock_watch(&service->clock, clock_wall_ms(), clock_mono_ms()) != 0)
		fleet_clock_set(service->fleet);
}

static struct world service_world(void *user)
{
	struct service *service = user;
	service_check_clock(service);
	struct world world = fleet_world(service->fleet);
	world.clock_trouble = clock_watch_words(&service->clock, service->clock_words);
	return world;
}

static const char *service_recording(void *user, size_t cluster)
{
	const struct service *service = user;
	return engine_recording(fleet_engine(service->fleet, cluster));
}

static void service_discovery_due(void *data)
{
	struct service *service = data;
	qb_loop_timer_handle timer;
	qb_loop_timer_add(service->loop.qb, QB_LOOP_LOW, (uint64_t)DISCOVERY_MS * 1000000, service,
			  service_discovery_due, &timer);
	fleet_discover(service->fleet);
	fleet_read_acks(service->fleet);
}

static void service_messages_due(void *data)
{
	struct service *service = data;
	qb_loop_timer_handle timer;
	qb_loop_timer_add(service->loop.qb, QB_LOOP_LOW, (uint64_t)service->look_ms * 1000000,
			  service, service_messages_due, &timer);
	if (!service->settled)
		return;
	const struct world world = service_world(service);
	for (size_t i = 0; i < world.count; i++)
		service_messenger_run(service->told[i].messenger, &world.clusters[i], world.now_ms);
}

/* NULL is fine */
static void service_messenger_free(struct messenger *m)
{
	if (m == NULL)
		return;
	io_cancel(m->job);
	service_end_delivery(m);
	m->changed = m->sends;
	service_save(m);
	state_unlock(m->lock);
	notification_filter_done(&m->filter);
	messages_file_waiting_done(&m->waiting);
	arena_free(m->arena);
	free(m);
}

static void service_drop_messengers(struct service *service)
{
	for (size_t i = 0; i < service->told_count; i++) {
		service_messenger_free(service->told[i].messenger);
		free(service->told[i].name);
	}
	free(service->told);
}

/* Makes a messenger for each cluster, and keeps those that exist. */
static void service_make_messengers(struct service *service)
{
	const size_t count = fleet_count(service->fleet);
	struct told_cluster *told = xcalloc(count, sizeof(*told));
	struct map before = { 0 };
	for (size_t i = 0; i < service->told_count; i++)
		map_add(&before, service->told[i].name, i);
	for (size_t i = 0; i < count; i++) {
		const char *name = fleet_name(service->fleet, i);
		const size_t at = map_get(&before, name);
		if (at == MAP_NONE) {
			told[i].name = xstrdup(name);
			told[i].messenger = service_messenger_new(&(struct messenger_options){
				.io = service->loop.io,
				.cluster = told[i].name,
				.argv = service->command,
				.settle_ms = service->settle_ms,
			});
			continue;
		}
		told[i] = service->told[at];
		service->told[at] = (struct told_cluster){ 0 };
	}
	map_done(&before);
	service_drop_messengers(service);
	service->told = told;
	service->told_count = count;
}

static void service_begin_messages(struct service *service, const struct settings *settings,
				   const char *const *command)
{
	if (command == NULL)
		return;
	service->command = command;
	service->settle_ms = settings_ms(settings, OPT_ON_PROBLEM_AFTER, 0);
	service_make_messengers(service);
	service->look_ms =
		service->settle_ms / 2 < LOOK_MOST_MS ? service->settle_ms / 2 : LOOK_MOST_MS;
	if (service->look_ms < LOOK_LEAST_MS)
		service->look_ms = LOOK_LEAST_MS;
	service_messages_due(service);
}

static void service_tick(void *data)
{
	struct service *service = data;
	qb_loop_timer_handle timer;
	qb_loop_timer_add(service->loop.qb, QB_LOOP_LOW, (uint64_t)TICK_MS * 1000000, service,
			  service_tick, &timer);
	service_check_clock(service);
	fleet_tick(service->fleet);
	if (fleet_look_at_lists(service->fleet) == LISTS_TAKEN) {
		if (service->command != NULL)
			service_make_messengers(service);
		streams_clusters_changed(service->streams);
	}
	/* HAProxy's counters of followed clusters are read only while their pages are read. A single cluster is always open. */
	const size_t count = fleet_count(service->fleet);
	for (size_t i = 0; count > 1 && i < count; i++)
		fleet_open(service->fleet, i, pages_is_read(service->pages, i));
	server_tick(service->server);
}

static void service_loop(struct service *service, bool simulated)
{
	main_loop_stop_on_signals(&service->loop, true);
	printf("holter serves %s\n", server_url(service->server));
	fflush(stdout);
	if (!simulated) {
		fleet_start(service->fleet);
		service_discovery_due(service);
	}
	service_tick(service);
	qb_loop_run(service->loop.qb);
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
	const struct engine_options engine_options = {
		.interval_ms = settings_ms(settings, OPT_INTERVAL, -1),
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, -1),
		.recalls = has_past,
		.patient = true,
		.tells_day = has_past,
		.tells_month = has_past,
		.exports = true,
		.changed = service_changed,
		.user = &service,
	};
	struct server_options server_options = options->server;
	main_loop_init(&service.loop, true);
	service.folder = fleet_ssh_folder_new(settings, service.loop.io);
	service.pages = pages_new(&(struct pages_options){ service_world, service_recording,
							   &service, service.loop.io });
	server_options.find = pages_find;
	server_options.user = service.pages;
	if (simulation == NULL) {
		service.streams = streams_new(service.loop.qb, settings);
		server_options.streams = streams_offer(service.streams);
	}
	service.server = server_new(service.loop.qb, &server_options, err);
	bool ok = service.server != NULL &&
		  (simulation == NULL ||
		   simulation->start(simulation->user, service.loop.qb, service.loop.io,
				     service_simulation_news, &service, err));
	if (ok) {
		service.fleet = fleet_new(service.loop.qb, service.loop.io, settings, simulation,
					  &engine_options);
		if (service.streams != NULL)
			streams_begin(service.streams, service.server, service.loop.io,
				      service.fleet);
		service_begin_messages(&service, settings, options->on_problem);
		service_loop(&service, simulation != NULL);
		service_drop_messengers(&service);
	}
	server_free(service.server);
	streams_free(service.streams);
	pages_free(service.pages);
	fleet_free(service.fleet);
	if (simulation != NULL && service.server != NULL)
		simulation->stop(simulation->user);
	main_loop_done(&service.loop);
	folder_free(service.folder);
	return ok;
}
