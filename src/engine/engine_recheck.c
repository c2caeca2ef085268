/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a one-shot command must poll again before its result is certain, and does so. */

#include "diagnosis/changes/extra_poll.h"
#include "diagnosis/changes/history.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "engine/poller.h"
#include "model/problem.h"

static bool engine_has_counters(const struct source *source)
{
	return source->section == SECTION_HAPROXY && source->kind != SOURCE_FILE &&
	       source->kind != SOURCE_OFF;
}

static bool engine_counts(const struct engine *engine)
{
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (engine_has_counters(poller_get_source(engine_poller(engine, i))))
			return true;
	}
	return false;
}

static bool engine_doubts_views(const struct engine *engine)
{
	const struct problems *problems = joiner_problems(engine->joiner);
	for (size_t i = 0; engine->views != NULL && problems != NULL && i < problems->held_count;
	     i++) {
		if (problems->held[i].id == PROBLEM_VIEWS_DIFFER)
			return true;
	}
	return false;
}

bool engine_is_in_doubt(const struct engine *engine, bool is_first_look)
{
	const struct cluster *cluster = joiner_cluster(engine->joiner);
	const struct history *history = joiner_history(engine->joiner);
	if (cluster == NULL || history == NULL || engine->follower != NULL)
		return false;
	if (engine_counts(engine) && (extra_poll_for_traffic(history, cluster) ||
				      (is_first_look && extra_poll_lacks_counts(history, cluster))))
		return true;
	/* Otherwise an outage would only be reported later. */
	return joiner_problems(engine->joiner)->verdict != SEVERITY_CRITICAL &&
	       (engine_doubts_views(engine) || extra_poll_for_datastores(cluster));
}

/* The hosts report their changes by themselves. */
void engine_look_again(struct engine *engine)
{
	if (engine_doubts_views(engine))
		node_polls_query_again(engine->views);
	engine_poller_changed(engine);
	for (size_t i = 0; i < engine->pollers.count; i++) {
		struct poller *poller = engine_poller(engine, i);
		const struct fetch_status *status = poller_status(poller);
		const bool hangs = status->state == FETCH_FAILED && status->failure == FAILURE_LATE;
		if (engine_has_counters(poller_get_source(poller)) && !hangs)
			poller_read_anew(poller);
	}
}
