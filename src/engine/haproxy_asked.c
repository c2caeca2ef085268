/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs extra queries on HAProxy's stats socket, such as `show servers state`, when they are
 * needed. */

#include "engine/list.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "collectors/ask.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "model/server_state.h"

/* A HAProxy that did not know the question, or refused it, is asked again after this time, since it may have been reloaded. */
#define REFUSED_MS ((int64_t)600000)

/* Metrics have no age, so unanswered ones end when Prometheus would consider them stale. */
#define TABLES_KEPT_MS (5 * CLOCK_MINUTE_MS)

struct item {
	struct query query;
	size_t index; /* of the source in a snapshot */
	bool is_outdated; /* its answer */
	/* References, or NULL: the last statistics with the addresses that they lacked, and the states that had these. */
	struct section *completed;
	struct section *completed_by;
};

struct haproxy_asked {
	struct query_lane *items;
	enum section_kind section;
	bool weights; /* haproxy_asked_want_weights() */
};

void haproxy_asked_want_weights(struct haproxy_asked *asked)
{
	asked->weights = true;
}

static void haproxy_asked_drop_completed(void *owner)
{
	struct item *item = owner;
	section_unref(item->completed);
	section_unref(item->completed_by);
	item->completed = item->completed_by = NULL;
}

/* The last answer outlives a failure, unless servers have changed or an action needs a new one. */
static void haproxy_asked_ended(void *owner)
{
	struct item *item = owner;
	const struct section *answer = item->query.answer;
	const bool has_expired = answer != NULL && answer->kind == SECTION_HAPROXY_TABLES &&
				 clock_mono_ms() - answer->begun_mono_ms > TABLES_KEPT_MS;
	if (item->query.status.state != FETCH_FAILED)
		item->is_outdated = false;
	else if (has_expired || !item->query.is_routine)
		item->is_outdated = true;
	query_publish(item->query.scheduler);
}

struct haproxy_asked *haproxy_asked_new(enum section_kind section,
					struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .ended = haproxy_asked_ended,
					      .release = haproxy_asked_drop_completed,
					      .size = sizeof(struct item) };
	const enum query_id id =
		section == SECTION_HAPROXY_TABLES ? QUERY_TABLES : QUERY_SERVER_STATES;
	struct haproxy_asked *asked = xcalloc(1, sizeof(*asked));
	asked->section = section;
	asked->items = query_open_lane(scheduler, id, &ops, NULL);
	return asked;
}

void haproxy_asked_add(struct haproxy_asked *asked, size_t index, const struct source *source)
{
	QUERY_FOREACH (struct item, replaced, asked->items) {
		if (replaced->index == index) {
			query_remove(&replaced->query);
			break;
		}
	}
	if (source->section != SECTION_HAPROXY || !ask_is_socket(source))
		return;
	struct source socket = *source;
	struct item *item = query_new(asked->items, source->name);
	socket.section = asked->section;
	item->index = index;
	query_set_source(&item->query, &socket, true);
}

/* Some changes leave the statistics as they are, such as a second reason for maintenance, so the
 * query is repeated while a server is out of use. */
static void haproxy_asked_want_states(const struct haproxy_asked *asked,
				      const struct section *statistics, struct item *item)
{
	const struct haproxy *haproxy = statistics->data.haproxy;
	const struct section *states = item->query.answer;
	const bool is_unaddressed =
		item->completed != NULL || server_addresses_are_missing(statistics);
	const bool is_refused = states != NULL && !states->data.server_states->told;
	int64_t interval_ms =
		is_refused ? REFUSED_MS : query_kinds[QUERY_SERVER_STATES].interval_ms;
	uint64_t key = haproxy->idle_key;
	if (key == 0 && !is_unaddressed)
		interval_ms = 0;
	/* A new process may have another configuration. */
	if (key == 0 && (asked->weights || is_unaddressed))
		key = hash_mix(2, haproxy->info == NULL ? 0 : (uint64_t)haproxy->info->pid) | 1;
	if (key != 0 && is_refused)
		key = item->query.answer_key;
	query_set_interval(&item->query, interval_ms);
	query_want(&item->query, key);
}

static void haproxy_asked_follow(void *user, const struct snapshot *snapshot)
{
	struct haproxy_asked *asked = user;
	QUERY_FOREACH (struct item, item, asked->items) {
		/* A source that was added since then is in the next snapshot. */
		if (item->index >= snapshot->source_count)
			continue;
		const struct snapshot_source *source = &snapshot->sources[item->index];
		if (source->section == NULL || source->status.state != FETCH_OK)
			query_want(&item->query, 0);
		else if (asked->section == SECTION_HAPROXY_TABLES)
			query_want(&item->query, 1);
		else
			haproxy_asked_want_states(asked, source->section, item);
	}
}

/* Returns a new reference, or NULL. */
static struct section *haproxy_asked_answer(const struct item *item)
{
	return item->is_outdated ? NULL : section_ref(item->query.answer);
}

/* Gives the servers of a source the addresses that its socket's level hides. */
static void haproxy_asked_add_addresses(struct item *item, struct snapshot_source *source)
{
	struct section *states = item->query.answer;
	if (item->completed != NULL &&
	    (item->completed->beside != source->section || item->completed_by != states))
		haproxy_asked_drop_completed(item);
	if (item->completed == NULL) {
		if (source->section == NULL || states == NULL ||
		    !server_addresses_are_missing(source->section))
			return;
		item->completed = server_addresses_add(source->section, states);
		item->completed_by = section_ref(states);
	}
	section_unref(source->section);
	source->section = section_ref(item->completed);
}

static void haproxy_asked_publish(void *user, struct snapshot *snapshot)
{
	const struct haproxy_asked *asked = user;
	QUERY_FOREACH (struct item, item, asked->items) {
		struct snapshot_source *source = &snapshot->sources[item->index];
		if (asked->section == SECTION_HAPROXY_TABLES) {
			if (source->status.state == FETCH_OK)
				source->tables = haproxy_asked_answer(item);
			continue;
		}
		haproxy_asked_add_addresses(item, source);
		/* If all servers are in use only their weights matter, and the rest may be out of date. */
		if (source->section != NULL &&
		    (asked->weights || source->section->data.haproxy->idle_key != 0))
			source->server_states = haproxy_asked_answer(item);
	}
}

const struct follow_up_kind haproxy_follow_up = {
	.publish = haproxy_asked_publish,
	.follow = haproxy_asked_follow,
	.free = free,
};
