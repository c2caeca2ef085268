/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports what an engine has read so far, and what it is still waiting for. */

#include "base/io/timer.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "engine/day_summary.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/following/follower.h"
#include "engine/host_discovery.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "engine/poller.h"
#include "engine/probes.h"
#include "engine/recall.h"
#include "model/problem.h"

struct poller *engine_poller(const struct engine *engine, size_t index)
{
	return ((struct poller **)engine->pollers.items)[index];
}

bool engine_is_tapped(const struct engine *engine)
{
	return document_hook_is_active(&engine->options.tap) && !engine->options.records;
}

bool engine_is_answered(const struct engine *engine)
{
	if (engine->follower != NULL)
		return follower_is_answered(engine->follower);
	if (!query_has_facts(&engine->scheduler) || probes_are_awaited(engine->probes))
		return false;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (!poller_is_answered(engine_poller(engine, i)))
			return false;
	}
	return true;
}

const struct source *engine_pacemaker(const struct engine *engine)
{
	return engine_source(engine, SECTION_PACEMAKER, NULL);
}

const struct source *engine_tools_source(const struct engine *engine, const struct source *source)
{
	bool beside = source->section == SECTION_PACEMAKER && source->cib != NULL;
	return beside ? &engine->beside : source;
}

const char *const *engine_report_options(const struct engine *engine)
{
	/* Without these, the commands would select the configured clusters. */
	static const char *const plain[] = { "--pacemaker=off", "--corosync=off", "--haproxy=off",
					     NULL };
	return engine->options.report_options != NULL ? engine->options.report_options : plain;
}

struct history *engine_history(struct engine *engine)
{
	return joiner_history(engine->joiner);
}

bool engine_is_joined(const struct engine *engine)
{
	return engine_is_answered(engine) && !timer_runs(&engine->publish_timer) &&
	       (engine_is_tapped(engine) ||
		joiner_seq(engine->joiner) == engine->snapshot->data_seq);
}

bool engine_is_settled(const struct engine *engine)
{
	return engine_is_joined(engine) && query_is_settled(&engine->scheduler);
}

bool engine_has_server_states(const struct engine *engine)
{
	return !timer_runs(&engine->publish_timer) &&
	       !query_is_awaited(&engine->scheduler, QUERY_SERVER_STATES) &&
	       !query_is_awaited(&engine->scheduler, QUERY_TABLES);
}

bool engine_catch_up_probes(struct engine *engine, int64_t since_mono_ms)
{
	return engine->probes == NULL || (probes_catch_up(engine->probes, since_mono_ms) &&
					  !timer_runs(&engine->publish_timer));
}

bool engine_has_services(const struct engine *engine)
{
	return !services_are_wanted(engine->services);
}

bool engine_has_discovery(const struct engine *engine)
{
	return !query_is_awaited(&engine->scheduler, QUERY_DISCOVERY);
}

bool engine_has_network(const struct engine *engine)
{
	return !query_is_awaited(&engine->scheduler, QUERY_NETWORK);
}

enum dialect engine_dialect(const struct engine *engine)
{
	return host_discovery_dialect(engine->host_discovery, engine->options.dialect);
}

bool engine_has_tools(const struct engine *engine, int64_t since_mono_ms)
{
	return node_polls_are_read_since(engine->tools, since_mono_ms);
}

const char *engine_recording(const struct engine *engine)
{
	return engine->options.recording;
}

const struct source *engine_source(const struct engine *engine, enum section_kind section,
				   const char *instance)
{
	for (size_t i = 0; i < engine->pollers.count; i++) {
		const struct source *source = poller_get_source(engine_poller(engine, i));
		if (source->section == section && source->kind != SOURCE_OFF &&
		    same_or_any(instance, source->instance))
			return engine_tools_source(engine, source);
	}
	return NULL;
}

bool engine_is_read_only(const struct engine *engine)
{
	return !io_may_act(engine->scheduler.polling.io, engine->io_cluster);
}

struct io_gate *engine_gate(const struct engine *engine)
{
	return engine->scheduler.polling.gate;
}

unsigned engine_io_cluster(const struct engine *engine)
{
	return engine->io_cluster;
}

struct world_cluster engine_world(const struct engine *engine)
{
	struct world_cluster world = { .snapshot = engine->snapshot,
				       .day = day_summary_get(engine->day),
				       .month = day_summary_get(engine->month) };
	joiner_show(engine->joiner, &world);
	recall_show(engine->recall, &world);
	if (engine->follower != NULL)
		world.no_action = follower_no_action(engine->follower);
	if (engine->questions != NULL)
		world.asked = questions_answers(engine->questions, &world.asked_count);
	world.clients = client_watch_get(engine->clients);
	world.name = world.cluster != NULL ? world.cluster->name
					   : cluster_settings_name(engine->settings);
	return world;
}

const struct cluster *engine_cluster(const struct engine *engine)
{
	return joiner_cluster(engine->joiner);
}

const struct problems *engine_problems(const struct engine *engine)
{
	return joiner_problems(engine->joiner);
}

const struct path *engine_path(const struct engine *engine)
{
	const struct problems *problems = joiner_problems(engine->joiner);
	return problems == NULL ? NULL : problems->path;
}
