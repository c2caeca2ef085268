/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/mem.h"
#include "model/node_tools.h"

/* How long a single reading or an action waits for tools. Their answers are not essential. */
#define ONCE_TIMEOUT_MS 3000

struct opinions {
	enum section_kind section;
	struct arena *arena;
	struct poller **pollers;
	size_t count;
	const char **hosts; /* each host once */
	size_t host_count;
	size_t host_cap;
	bool wanted; /* false: not asked yet */
	bool given_up;
	int64_t wanted_ms; /* monotonic: since when they are wanted */
	int64_t late_ms; /* monotonic: when the wait for the last refresh ends; 0: it has */
};

/* Adds each host once, even if it is listed with several users. */
static void opinions_add_hosts(struct opinions *opinions, const char *const *hosts, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		size_t k = 0;
		while (k < opinions->host_count &&
		       strcmp(host_name(opinions->hosts[k]), host_name(hosts[i])) != 0)
			k++;
		if (k < opinions->host_count)
			continue;
		opinions->hosts = arena_grow(opinions->arena, opinions->hosts, opinions->host_count,
					     &opinions->host_cap, sizeof(*opinions->hosts));
		opinions->hosts[opinions->host_count++] = hosts[i];
	}
}

static void opinions_add_poller(struct opinions *opinions, const struct source *source,
				const struct poller_options *options)
{
	const struct discovered item = { .source = *source };
	opinions->pollers[opinions->count++] = poller_new(&item, options);
}

struct opinions *opinions_new(const struct cluster_settings *cluster, enum section_kind section,
			      bool here, const struct poller_options *options)
{
	struct poller_options own = *options;
	struct opinions *opinions = xcalloc(1, sizeof(*opinions));
	own.interval_ms = -1; /* the rule about differences relies on the collector's interval */
	opinions->arena = arena_new();
	opinions->section = section;
	opinions->wanted = section != SECTION_TOOLS;
	if (own.once)
		own.timeout_ms = ONCE_TIMEOUT_MS;
	opinions_add_hosts(opinions, cluster->pacemaker.hosts, cluster->pacemaker.host_count);
	opinions_add_hosts(opinions, cluster->corosync.hosts, cluster->corosync.host_count);
	opinions_add_hosts(opinions, cluster->hosts, cluster->host_count);
	opinions->pollers = xcalloc(opinions->host_count + 1, sizeof(struct poller *));
	if (here && (opinions->host_count > 0 || section == SECTION_TOOLS)) {
		const struct source source = {
			.kind = SOURCE_LOCAL,
			.section = section,
			.name = "this node",
			.spec = "local",
			.sudo = cluster->pacemaker.sudo,
		};
		opinions_add_poller(opinions, &source, &own);
	}
	for (size_t i = 0; i < opinions->host_count && !(own.once && opinions->count > 0); i++) {
		const struct source source = {
			.kind = SOURCE_SSH,
			.section = section,
			.name = host_name(opinions->hosts[i]),
			.spec = opinions->hosts[i],
			.hosts = &opinions->hosts[i],
			.host_count = 1,
			.host = opinions->hosts[i],
			.gate = options->gate,
			.sudo = cluster->pacemaker.sudo,
		};
		opinions_add_poller(opinions, &source, &own);
	}
	return opinions;
}

static void opinions_free(void *asked)
{
	struct opinions *opinions = asked;
	for (size_t i = 0; i < opinions->count; i++)
		poller_free(opinions->pollers[i]);
	free(opinions->pollers);
	arena_free(opinions->arena);
	free(opinions);
}

static void opinions_refresh(void *asked)
{
	struct opinions *opinions = asked;
	if (opinions->wanted && opinions->section == SECTION_TOOLS)
		opinions->late_ms = clock_mono_ms() + ONCE_TIMEOUT_MS;
	for (size_t i = 0; opinions->wanted && i < opinions->count; i++)
		poller_read(opinions->pollers[i]);
}

static void opinions_follow(void *asked, const struct snapshot *snapshot)
{
	struct opinions *opinions = asked;
	if (opinions->wanted || opinions->given_up || !node_tools_are_wanted(snapshot))
		return;
	opinions->wanted = true;
	opinions->wanted_ms = clock_mono_ms();
	opinions_refresh(opinions);
}

static void opinions_clock_set(void *asked)
{
	const struct opinions *opinions = asked;
	for (size_t i = 0; i < opinions->count; i++)
		poller_clock_set(opinions->pollers[i]);
}

static bool opinions_tick(void *asked, UNUSED const struct cluster *cluster)
{
	struct opinions *opinions = asked;
	int64_t now_ms = clock_wall_ms();
	for (size_t i = 0; i < opinions->count; i++)
		poller_tick(opinions->pollers[i], now_ms);
	if (opinions->late_ms == 0 || clock_mono_ms() < opinions->late_ms)
		return false;
	/* Wakes an action that is still waiting. */
	opinions->late_ms = 0;
	return true;
}

bool opinions_are_read_since(const struct opinions *opinions, int64_t since_mono_ms)
{
	if (opinions == NULL || !opinions->wanted ||
	    clock_mono_ms() - MAX(since_mono_ms, opinions->wanted_ms) >= ONCE_TIMEOUT_MS)
		return true;
	size_t failed = 0;
	for (size_t i = 0; i < opinions->count; i++) {
		const struct snapshot_source source = poller_source(opinions->pollers[i]);
		bool is_read =
			source.section != NULL && source.section->begun_mono_ms >= since_mono_ms;
		section_unref(source.section);
		if (is_read)
			return true;
		failed += source.status.state == FETCH_FAILED &&
			  source.status.tried_mono_ms >= since_mono_ms;
	}
	return failed == opinions->count;
}

/* A single reading waits for the first answer of tools, but not for opinions. */
static bool opinions_is_awaited(const void *asked, UNUSED const struct snapshot *snapshot)
{
	const struct opinions *opinions = asked;
	bool awaited = opinions->section == SECTION_TOOLS && opinions->wanted;
	for (size_t i = 0; awaited && i < opinions->count; i++) {
		if (!poller_is_answered(opinions->pollers[i]))
			return true;
	}
	return false;
}

static void opinions_give_up(void *asked, const char *reason)
{
	struct opinions *opinions = asked;
	opinions->given_up = true;
	for (size_t i = 0; opinions->wanted && i < opinions->count; i++)
		poller_give_up(opinions->pollers[i], reason);
}

static void opinions_publish(void *asked, struct snapshot *snapshot)
{
	const struct opinions *opinions = asked;
	struct snapshot_source *sources;
	if (!opinions->wanted)
		return;
	if (opinions->section == SECTION_TOOLS) {
		snapshot_add_tools(snapshot, opinions->count);
		sources = snapshot->tools;
	} else {
		snapshot_add_opinions(snapshot, opinions->count);
		sources = snapshot->opinions;
	}
	for (size_t i = 0; i < opinions->count; i++)
		sources[i] = poller_source(opinions->pollers[i]);
}

const struct follow_up_kind opinions_follow_up = {
	.publish = opinions_publish,
	.follow = opinions_follow,
	.tick = opinions_tick,
	.refresh = opinions_refresh,
	.clock_set = opinions_clock_set,
	.is_awaited = opinions_is_awaited,
	.give_up = opinions_give_up,
	.free = opinions_free,
};
