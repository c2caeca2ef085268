/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Caches the owners of listening ports until the set of sockets changes. */

#include "helpers/owner_cache.h"

#include "base/arena.h"
#include "base/clock.h"
#include "helpers/owner.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/socket_list.h"
#include "helpers/unix_sockets.h"
#include "model/profile_names.h"

/* A container can bind its port before its engine lists it, so a list with new sockets is
 * short-lived. Docker can also publish a port without any socket. */
#define SETTLE_MS     15000
#define LIFE_LEAST_MS 1000
#define LIFE_MOST_MS  600000

/* Lives until the process exits. */
static struct {
	struct arena *arena;
	struct vec listeners;
	bool is_complete;
	uint64_t stamp; /* 0: unknown */
	int64_t stamped_ms; /* monotonic: when that was new */
	int64_t expires_ms;
} cache;

/* A socket can outlive its process, as in a reload of HAProxy. */
static bool owner_cache_has_exited(void)
{
	VEC_FOREACH (const struct listener, listener, &cache.listeners) {
		const pid_t pid = (pid_t)owner_find_process(listener);
		if (pid != 0 && daemons_state(pid) == 0)
			return true;
	}
	return false;
}

uint64_t owner_cache_stamp(void)
{
	const uint64_t stamp = socket_list_stamp(TCP_TABLE_LISTENING);
	return stamp == 0 ? 0 : stamp + unix_sockets_stamp();
}

/* The UNIX sockets of HAProxy, Pacemaker and container engines are for their administration. */
static void owner_cache_drop_control_sockets(void)
{
	struct listener *all = cache.listeners.items;
	size_t count = 0;
	for (size_t i = 0; i < cache.listeners.count; i++) {
		const struct owner *owner = &all[i].owner;
		if (all[i].address[0] != '/' || owner->group[0] == '\0' ||
		    owner_is_service(owner) ||
		    (owner->resource != NULL && !profile_names_has_haproxy(owner->resource)))
			all[count++] = all[i];
	}
	cache.listeners.count = count;
}

static void owner_cache_refresh(void)
{
	const uint64_t stamp = owner_cache_stamp();
	const int64_t now_ms = clock_mono_ms();
	if (stamp == 0 || stamp != cache.stamp || owner_cache_has_exited())
		cache.stamped_ms = now_ms;
	else if (now_ms < cache.expires_ms)
		return;
	arena_free(cache.arena);
	cache.arena = arena_new();
	cache.listeners.count = 0;
	unix_sockets_list(cache.arena, &cache.listeners);
	cache.is_complete = owner_list(cache.arena, &cache.listeners);
	owner_examine_all(&cache.listeners, cache.arena);
	owner_cache_drop_control_sockets();
	cache.stamp = output_programs_are_late() ? 0 : stamp;
	const bool is_settled = now_ms - cache.stamped_ms >= SETTLE_MS;
	cache.expires_ms = clock_mono_ms() + (is_settled ? LIFE_MOST_MS : LIFE_LEAST_MS);
}

void owner_cache_list(struct vec *out)
{
	owner_cache_refresh();
	VEC_FOREACH (const struct listener, listener, &cache.listeners)
		VEC_PUSH(out, struct listener, *listener);
}

const struct vec *owner_cache_last_list(void)
{
	return cache.is_complete ? &cache.listeners : NULL;
}

bool owner_cache_is_complete(void)
{
	return cache.is_complete;
}

bool owner_cache_needs_root(void)
{
	VEC_FOREACH (const struct listener, listener, &cache.listeners) {
		const struct owner *owner = &listener->owner;
		if (owner->group[0] == '\0' || owner->engine != NULL ||
		    owner->shared_unit == SHARED_UNIT_ENGINE || owner_is_pacemaker(owner))
			return true;
	}
	return false;
}
