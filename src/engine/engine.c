/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Starts and stops the monitoring of one cluster, and takes the requests of screens and
 * commands. */

#include "engine/engine.h"

#include <assert.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/io/host_access.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "engine/cib_poller.h"
#include "engine/day_summary.h"
#include "engine/engine_private.h"
#include "engine/following/follower.h"
#include "engine/host_discovery.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "engine/node_hosts.h"
#include "engine/poller.h"
#include "engine/probes.h"
#include "engine/recall.h"
#include "engine/stored/inventory_file.h"
#include "engine/stored/requests_file.h"
#include "model/day.h"

struct engine *engine_new(struct io *io, const struct cluster_settings *cluster,
			  const struct discovery *discovery, const struct engine_options *options)
{
	struct engine *engine = xcalloc(1, sizeof(*engine));
	engine->options = *options;
	engine->settings = cluster;
	engine->io_cluster = io_add_cluster(io, cluster->read_only);
	const struct poller_options polling = {
		.io = io,
		.gate = node_hosts_new(io, cluster, !options->once, options->query_timeout_ms / 2),
		.interval_ms = options->interval_ms,
		.timeout_ms = options->timeout_ms,
		.once = options->once,
		.exports = options->exports,
		.tap = options->tap,
		.changed = engine_poller_changed,
		.user = engine,
	};
	query_init(&engine->scheduler, &polling, options->query_timeout_ms);
	engine->joiner = joiner_new(&(struct joiner_options){
		.io = io,
		.settings = cluster,
		.once = options->once,
		.done = engine_joined,
		.user = engine,
	});
	engine->recall = recall_new(&(struct recall_options){
		.scheduler = &engine->scheduler,
		.settings = cluster,
		.once = options->once,
		.is_one_shot = options->is_one_shot,
		.recalls = options->recalls,
		.keeps_watched = options->keeps_watched,
		.patient = options->patient,
		.explains_fencing = options->explains_fencing,
		.joiner = engine->joiner,
		.changed = engine_shown_changed,
		.user = engine,
	});
	if (cluster->follow == NULL) {
		engine_add_sources(engine, discovery);
		engine_add_locator(engine, discovery);
	} else {
		engine->follower = follower_new(&(struct follower_options){
			.io = io,
			.cluster = cluster,
			.once = options->once,
			.changed = engine_poller_changed,
			.user = engine,
		});
	}
	engine_publish(engine);
	return engine;
}

void engine_free(struct engine *engine)
{
	if (engine == NULL)
		return;
	query_done(&engine->scheduler);
	FOLLOW_UPS_CALL(engine, free, f->asked);
	requests_file_close(engine->requests, joiner_history(engine->joiner),
			    joiner_site(engine->joiner));
	inventory_file_close(engine->inventory);
	notifier_free(engine->notifier);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_free(engine_poller(engine, i));
	host_discovery_free(engine->host_discovery);
	node_hosts_free(engine->scheduler.polling.gate);
	timer_stop(&engine->publish_timer);
	recall_free(engine->recall);
	day_summary_free(engine->day);
	day_summary_free(engine->month);
	free(engine->watched);
	joiner_free(engine->joiner);
	snapshot_unref(engine->snapshot);
	follower_free(engine->follower);
	engine_free_locator(engine->locator);
	vec_done(&engine->pollers);
	vec_done(&engine->found_here);
	vec_done(&engine->follow_ups);
	free(engine);
}

static struct day_summary *engine_start_summary(struct engine *engine, int64_t length_ms)
{
	return day_summary_new(&(struct day_summary_options){
		.scheduler = &engine->scheduler,
		.id = length_ms == CLOCK_DAY_MS ? QUERY_DAY : QUERY_MONTH,
		.path = text_or(engine->options.recording, engine->watched),
		.is_sparing = engine->options.recording == NULL,
		.words = engine_report_options(engine),
		.length_ms = length_ms,
		.changed = engine_shown_changed,
		.user = engine,
	});
}

/* Changes when a service goes down or recovers. */
static uint64_t engine_hash_outages(const struct engine *engine)
{
	const struct path *path = engine->day == NULL ? NULL : engine_path(engine);
	uint64_t hash = 0;
	if (path == NULL)
		return 0;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (path_hop(path, *service)->state == HOP_DOWN)
			hash = hash_text(hash, path_hop(path, *service)->name);
	}
	return hash;
}

static void engine_start_summaries(struct engine *engine)
{
	if (engine->options.recording == NULL && (engine->watched == NULL || !engine->is_open))
		return;
	if (engine->options.wants_day && engine->day == NULL)
		engine->day = engine_start_summary(engine, CLOCK_DAY_MS);
	if (engine->options.wants_month && engine->month == NULL &&
	    (engine->is_open || engine->options.once))
		engine->month = engine_start_summary(engine, DAY_MONTH_MS);
}

void engine_take_recording(struct engine *engine, const char *path)
{
	engine->options.recording = path;
	day_summary_free(engine->day);
	engine->day = NULL;
	recall_events(engine->recall, engine_pacemaker(engine), path);
	engine_start_summaries(engine);
}

void engine_take_watched(struct engine *engine, const char *path)
{
	if (engine->watched == NULL)
		engine->watched = xstrdup(path);
}

void engine_start(struct engine *engine)
{
	if (engine->options.once)
		recall_events(engine->recall, engine_pacemaker(engine), NULL);
	engine_start_summaries(engine);
	engine_poller_changed(engine);
	engine_refresh(engine);
	notifier_tick(engine->notifier);
	probes_start(engine->probes);
}

void engine_refresh(struct engine *engine)
{
	query_refresh(&engine->scheduler);
	engine_refresh_sources(engine);
}

void engine_refresh_sources(struct engine *engine)
{
	if (engine->follower != NULL)
		follower_refresh(engine->follower);
	FOLLOW_UPS_CALL(engine, refresh, f->asked);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_read(engine_poller(engine, i));
}

void engine_read_cib(struct engine *engine)
{
	cib_poller_forget(&engine->cib);
}

void engine_read_again(struct engine *engine)
{
	if (engine->host_discovery != NULL && engine_cluster(engine) != NULL)
		host_discovery_find_started(engine->host_discovery, engine_cluster(engine));
	engine_read_cib(engine);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_read_again(engine_poller(engine, i));
}

/* Sources are not asked on demand, but read more often while they are wanted. */
void engine_want(struct engine *engine, const struct need *needs, size_t count)
{
	struct need asked[NEEDS_MAX];
	size_t asked_count = 0;
	const char *clients = NULL;
	assert(count <= NEEDS_MAX);
	for (size_t i = 0; i < count; i++) {
		enum section_kind kind = needs[i].kind;
		if (kind == SECTION_CLIENTS)
			clients = needs[i].subject;
		else if (kind != SECTION_PACEMAKER && kind != SECTION_COROSYNC &&
			 kind != SECTION_HAPROXY)
			asked[asked_count++] = needs[i];
	}
	for (size_t i = 0; i < engine->pollers.count; i++) {
		bool wanted = false;
		for (size_t k = 0; k < count; k++)
			wanted = wanted ||
				 needs[k].kind ==
					 poller_get_source(engine_poller(engine, i))->section;
		poller_set_looked_at(engine_poller(engine, i), wanted);
	}
	if (engine->questions != NULL)
		questions_want(engine->questions, asked, asked_count);
	client_watch_want(engine->clients, clients);
}

void engine_open(struct engine *engine, bool open)
{
	engine->is_open = open;
	if (engine->follower != NULL)
		follower_open(engine->follower, open);
}

void engine_clock_set(struct engine *engine)
{
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_clock_set(engine_poller(engine, i));
	query_clock_set(&engine->scheduler);
	engine_publish(engine);
}

static void engine_recall(struct engine *engine)
{
	const struct snapshot *snapshot = engine->snapshot;
	const struct source *pacemaker = engine_pacemaker(engine);
	for (size_t i = 0; i < engine->pollers.count && i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_PACEMAKER &&
		    poller_is_answered(engine_poller(engine, i)))
			recall_after_poll(engine->recall, pacemaker,
					  snapshot->sources[i].section != NULL);
	}
	recall_reasons(engine->recall, pacemaker);
	recall_causes(engine->recall, pacemaker);
}

/* No source waits for its backoff after the user has logged in. */
static void engine_retry_after_login(struct engine *engine)
{
	if (engine->options.once || engine->login_ms == host_access_input_ms())
		return;
	engine->login_ms = host_access_input_ms();
	query_retry_after_login(&engine->scheduler, engine->login_ms);
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (poller_status(engine_poller(engine, i))->state == FETCH_FAILED)
			poller_read(engine_poller(engine, i));
	}
}

void engine_tick(struct engine *engine)
{
	int64_t now = clock_wall_ms();
	const struct cluster *cluster = joiner_cluster(engine->joiner);
	notifier_tick(engine->notifier);
	engine_start_summaries(engine);
	const uint64_t outages = engine_hash_outages(engine);
	day_summary_tick(engine->day, outages);
	if (engine->is_open)
		day_summary_tick(engine->month, outages);
	else
		day_summary_pause(engine->month);
	if (engine->follower != NULL)
		follower_tick(engine->follower);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_tick(engine_poller(engine, i), now);
	engine_retry_after_login(engine);
	query_tick(&engine->scheduler);
	FOLLOW_UPS_CALL(engine, tick, f->asked, cluster);
	if (joiner_judge_again(engine->joiner))
		engine_notify(engine, true);
	engine_recall(engine);
}

void engine_read_acks(struct engine *engine)
{
	joiner_read_acks(engine->joiner);
}

void engine_take_history(struct engine *engine, struct history *history)
{
	joiner_take_history(engine->joiner, history);
}

void engine_hold(struct engine *engine, bool hold)
{
	joiner_hold(engine->joiner, hold ? engine->snapshot : NULL);
}

void engine_want_service(struct engine *engine, const char *word)
{
	if (engine->services != NULL)
		services_want(engine->services, word);
}

void engine_allow_drbd_peers(struct engine *engine)
{
	node_polls_allow_peers(engine->tools);
}

void engine_give_up(struct engine *engine, const char *reason)
{
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_give_up(engine_poller(engine, i), reason);
	probes_give_up(engine->probes, reason);
	query_give_up(&engine->scheduler, reason);
	if (engine->follower != NULL)
		follower_give_up(engine->follower, reason);
}
