/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdlib.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "collectors/ask.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "model/server_state.h"

/* Changes that leave the status as it is (a server in maintenance is put there once more) are noticed after at most this time. */
#define STATES_AGAIN_MS ((int64_t)30000)

/* A HAProxy that did not know the question, or refused it, is asked again after this time, since it may have been reloaded. */
#define REFUSED_MS ((int64_t)600000)

/* Pause after the states of servers were read, as a multiple of the time that took. */
#define REST_FACTOR 20

/* A usual interval for Prometheus. */
#define TABLES_AGAIN_MS ((int64_t)15000)

struct item {
	size_t index; /* of the source in a snapshot */
	struct poller *poller;
	uint64_t key; /* hash of the facts in the last reading that are a reason to ask; 0: none */
	bool again; /* ask repeatedly, also for the same key */
	uint64_t asked_key; /* the key of the last question; 0: none */
	int64_t asked_ms; /* monotonic */
	/* References, or NULL: the last statistics with the addresses that they lacked, and the states that had these. */
	struct section *completed;
	struct section *completed_by;
};

struct haproxy_asked {
	struct poller_options options;
	enum section_kind section;
	bool single; /* ask each HAProxy once, and again only on request */
	bool given_up;
	bool weights; /* haproxy_asked_want_weights() */
	struct item *items;
	size_t count;
};

struct haproxy_asked *haproxy_asked_new(enum section_kind section,
					const struct poller_options *options)
{
	struct haproxy_asked *asked = xcalloc(1, sizeof(*asked));
	asked->section = section;
	asked->options = follow_up_options(options, options->changed, options->user);
	asked->single = options->once;
	return asked;
}

void haproxy_asked_want_weights(struct haproxy_asked *asked)
{
	asked->weights = true;
}

static void haproxy_asked_free(void *user)
{
	struct haproxy_asked *asked = user;
	for (size_t i = 0; i < asked->count; i++) {
		poller_free(asked->items[i].poller);
		section_unref(asked->items[i].completed);
		section_unref(asked->items[i].completed_by);
	}
	free(asked->items);
	free(asked);
}

void haproxy_asked_add(struct haproxy_asked *asked, size_t index, const struct source *source)
{
	if (source->section != SECTION_HAPROXY || !ask_is_socket(source))
		return;
	struct discovered what = { .source = *source };
	what.source.section = asked->section;
	asked->items = xreallocarray(asked->items, asked->count + 1, sizeof(*asked->items));
	asked->items[asked->count++] =
		(struct item){ .index = index, .poller = poller_new(&what, &asked->options) };
}

/* Sets the reason to ask a source; a failed source is not asked. */
static void haproxy_asked_set_key(const struct haproxy_asked *asked,
				  const struct snapshot_source *source, struct item *item)
{
	item->key = 0;
	if (source->section == NULL || source->status.state != FETCH_OK)
		return;
	const struct haproxy *haproxy = source->section->data.haproxy;
	const uint64_t idle_key = haproxy->idle_key;
	bool unaddressed = item->completed != NULL || server_addresses_are_missing(source->section);
	item->again = asked->section == SECTION_HAPROXY_TABLES || idle_key != 0 || unaddressed;
	if (asked->section == SECTION_HAPROXY_TABLES)
		item->key = 1;
	else if (idle_key != 0 || !(asked->weights || unaddressed))
		item->key = idle_key;
	else /* a new process may have another configuration */
		item->key = hash_mix(1, haproxy->info == NULL ? 0 : (uint64_t)haproxy->info->pid);
}

/* Returns the pause after the last question. */
static int64_t haproxy_asked_rest_ms(const struct haproxy_asked *asked, const struct item *item)
{
	if (asked->section == SECTION_HAPROXY_TABLES)
		return TABLES_AGAIN_MS;
	const struct fetch_status *status = poller_status(item->poller);
	const struct section *section = poller_section(item->poller);
	int64_t rest = status->took_ms * REST_FACTOR;
	if (status->state != FETCH_FAILED && section != NULL && !section->data.server_states->told)
		return REFUSED_MS;
	return item->key != item->asked_key || rest > STATES_AGAIN_MS ? rest : STATES_AGAIN_MS;
}

/* Asks the questions that are due according to the last snapshot. */
static bool haproxy_asked_tick(void *user, UNUSED const struct cluster *cluster)
{
	struct haproxy_asked *asked = user;
	int64_t now_ms = clock_mono_ms();
	for (size_t i = 0; !asked->given_up && i < asked->count; i++) {
		struct item *item = &asked->items[i];
		if (item->key == 0 || poller_is_reading(item->poller) ||
		    (!item->again && item->key == item->asked_key))
			continue;
		if (item->asked_key != 0 &&
		    (asked->single || now_ms - item->asked_ms < haproxy_asked_rest_ms(asked, item)))
			continue;
		item->asked_key = item->key;
		item->asked_ms = now_ms;
		poller_read(item->poller);
	}
	return false;
}

static void haproxy_asked_follow(void *user, const struct snapshot *snapshot)
{
	struct haproxy_asked *asked = user;
	for (size_t i = 0; !asked->given_up && i < asked->count; i++) {
		struct item *item = &asked->items[i];
		/* A source that was added since then is in the next snapshot. */
		if (item->index < snapshot->source_count)
			haproxy_asked_set_key(asked, &snapshot->sources[item->index], item);
	}
	haproxy_asked_tick(asked, NULL);
}

static void haproxy_asked_refresh(void *user)
{
	const struct haproxy_asked *asked = user;
	for (size_t i = 0; i < asked->count; i++)
		asked->items[i].asked_key = 0;
}

/* Returns a new reference to the newest answer; NULL if the last question failed, since an older answer may be out of date. */
static struct section *haproxy_asked_answer(const struct item *item)
{
	bool failed = poller_status(item->poller)->state == FETCH_FAILED;
	return failed ? NULL : poller_source(item->poller).section;
}

/* Gives the servers of a source the addresses that its socket's level hides. */
static void haproxy_asked_add_addresses(struct item *item, struct snapshot_source *source)
{
	struct section *states = poller_section(item->poller);
	if (item->completed != NULL &&
	    (item->completed->beside != source->section || item->completed_by != states)) {
		section_unref(item->completed);
		section_unref(item->completed_by);
		item->completed = item->completed_by = NULL;
	}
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
	for (size_t i = 0; i < asked->count; i++) {
		struct item *item = &asked->items[i];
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

bool haproxy_asked_is_answered(const struct haproxy_asked *asked)
{
	for (size_t i = 0; i < asked->count; i++) {
		const struct item *item = &asked->items[i];
		if (item->key != 0 && (item->asked_key == 0 || poller_is_reading(item->poller)))
			return false;
	}
	return true;
}

static bool haproxy_asked_is_awaited(const void *user, UNUSED const struct snapshot *snapshot)
{
	return !haproxy_asked_is_answered(user);
}

static void haproxy_asked_give_up(void *user, const char *reason)
{
	struct haproxy_asked *asked = user;
	asked->given_up = true;
	for (size_t i = 0; i < asked->count; i++) {
		if (asked->items[i].key != 0)
			poller_give_up(asked->items[i].poller, reason);
	}
}

const struct follow_up_kind haproxy_follow_up = {
	.publish = haproxy_asked_publish,
	.follow = haproxy_asked_follow,
	.tick = haproxy_asked_tick,
	.refresh = haproxy_asked_refresh,
	.is_awaited = haproxy_asked_is_awaited,
	.give_up = haproxy_asked_give_up,
	.free = haproxy_asked_free,
};
