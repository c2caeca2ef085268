/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/calls.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/socket_list.h"

#define CALLS_MAX 256
#define PORTS_MAX 256

/* Linux gives clients their ports from here on by default, so a lower one is a server's. */
#define CLIENT_PORTS "32768"

/* The filter of ss for the connections. */
static const char *calls_filter(const struct network_facts *facts, struct arena *arena)
{
	struct bytes filter = { 0 };
	struct map ports = { 0 };
	bytes_append_string(&filter,
			    "( dport < :" CLIENT_PORTS " and sport >= :" CLIENT_PORTS " )");
	for (size_t i = 0; i < facts->proxy_count; i++) {
		for (size_t k = 0; k < facts->proxies[i].bind_count && ports.used < PORTS_MAX;
		     k++) {
			const char *term = arena_printf(arena, "dport = :%" PRId64,
							facts->proxies[i].binds[k].port);
			if (map_add(&ports, term, 0))
				bytes_printf(&filter, " or %s", term);
		}
	}
	map_done(&ports);
	return arena_take(arena, &filter);
}

/* A wildcard matches any address, since the VIP may be on another host. */
static bool calls_is_bound(const struct network_facts *facts, const struct network_endpoint *to)
{
	for (size_t i = 0; i < facts->proxy_count; i++) {
		for (size_t k = 0; k < facts->proxies[i].bind_count; k++) {
			if (facts_accepts(&facts->proxies[i].binds[k], to->address, to->port))
				return true;
		}
	}
	return false;
}

static bool calls_is_same(const struct network_endpoint *a, const struct network_endpoint *b)
{
	return a->port == b->port && strcmp(a->address, b->address) == 0;
}

/* A unit may connect to any number of hosts, so these get one entry per port, and half of the room. */
static void calls_note(const struct network_facts *facts, struct network_call call,
		       struct arena *arena, struct vec *calls)
{
	const bool is_bound = calls_is_bound(facts, &call.to);
	VEC_FOREACH (struct network_call, known, calls) {
		if (!calls_is_same(&known->from, &call.from) || known->to.port != call.to.port)
			continue;
		if (calls_is_same(&known->to, &call.to)) {
			known->day = call.day;
			return;
		}
		if (!is_bound && !calls_is_bound(facts, &known->to))
			return;
	}
	if (calls->count >= (is_bound ? CALLS_MAX : CALLS_MAX / 2))
		return;
	call.from.address = arena_strdup(arena, call.from.address);
	call.to.address = arena_strdup(arena, call.to.address);
	VEC_PUSH(calls, struct network_call, call);
}

/* A connection belongs to a listener by its control group, if that has only one service. Agents'
 * daemons share a group, and older kernels report none: there, it belongs to the listener whose
 * process or worker has it open. */
struct calls_search {
	struct arena *arena;
	struct vec listeners;
	struct map by_group; /* the index of a listener */
	struct map by_inode;
};

static bool calls_has_own_group(const struct owner *owner)
{
	return owner->group[0] != '\0' && (owner_is_service(owner) || owner->container != NULL);
}

/* HAProxy's connections are known from its configuration, and a launcher's are not its own. */
static bool calls_is_caller(const struct listener *listener, struct arena *arena)
{
	struct process process;
	if (!process_read(listener->pid, arena, &process))
		return owner_is_service(&listener->owner);
	return !same_text(process.name, "haproxy") &&
	       holder_of_program(process.name) == HOLDER_NONE;
}

static void calls_index_sockets(struct calls_search *s, struct map *by_pid)
{
	struct vec processes = { 0 };
	process_list(s->arena, &processes);
	VEC_FOREACH (const struct process, process, &processes) {
		const char *pid = arena_printf(s->arena, "%" PRId64, process->pid);
		const size_t parent =
			map_get(by_pid, arena_printf(s->arena, "%" PRId64, process->parent));
		const size_t listener = map_add_or_get(by_pid, pid, parent);
		struct vec inodes = { 0 };
		if (listener != MAP_NONE)
			process_list_sockets(process->pid, s->arena, &inodes);
		VEC_FOREACH (const char *const, inode, &inodes)
			map_add(&s->by_inode, *inode, listener);
		vec_done(&inodes);
	}
	vec_done(&processes);
}

static void calls_index_listeners(struct calls_search *s, bool has_groups)
{
	struct map by_pid = { 0 };
	owner_cache_list(&s->listeners);
	const struct listener *all = s->listeners.items;
	for (size_t i = 0; i < s->listeners.count; i++) {
		if (!calls_is_caller(&all[i], s->arena))
			continue;
		if (has_groups && calls_has_own_group(&all[i].owner))
			map_add(&s->by_group, all[i].owner.group, i);
		else if (all[i].pid > 1)
			map_add(&by_pid, arena_printf(s->arena, "%" PRId64, all[i].pid), i);
	}
	if (by_pid.used > 0)
		calls_index_sockets(s, &by_pid);
	map_done(&by_pid);
}

/* Parses "0 0 10.0.0.1:41234 10.0.0.100:3306 ino:7 cgroup:/system.slice/keystone.service". Returns
 * a listener of the caller; NULL if there is none, or `seen` has that caller and peer. */
static const struct listener *calls_read_line(const struct calls_search *s, const char *line,
					      struct map *seen, struct network_endpoint *to)
{
	size_t at = map_get(&s->by_inode, output_find_value(s->arena, line, " ino:"));
	if (at == MAP_NONE)
		at = map_get(&s->by_group, owner_read_socket_group(line, s->arena));
	if (at == MAP_NONE)
		return NULL;
	const char *peer = line + strspn(line, " ");
	for (int i = 0; i < 3; i++) {
		peer += strcspn(peer, " ");
		peer += strspn(peer, " ");
	}
	peer = arena_strndup(s->arena, peer, strcspn(peer, " "));
	if (!map_add(seen, arena_printf(s->arena, "%zu %s", at, peer), 0) ||
	    !facts_read_endpoint(peer, s->arena, to))
		return NULL;
	return (const struct listener *)s->listeners.items + at;
}

static bool calls_is_same_daemon(const struct listener *a, const struct listener *b)
{
	if (calls_has_own_group(&a->owner))
		return strcmp(a->owner.group, b->owner.group) == 0;
	return a->pid == b->pid;
}

/* With -e, ss prints control groups if it can. */
static char *calls_list_connections(const struct network_facts *facts, struct arena *arena)
{
	const char *const argv[] = {
		"ss", "-tneH", "state", "established", calls_filter(facts, arena), NULL
	};
	struct bytes text = { 0 };
	socket_list_run(TCP_TABLE_ESTABLISHED, argv, &text);
	return arena_take(arena, &text);
}

void calls_sample(const struct network_facts *facts, struct arena *arena, struct vec *calls)
{
	struct calls_search s = { .arena = arena_new() };
	struct map seen = { 0 };
	char *rest = calls_list_connections(facts, s.arena);
	if (*rest != '\0')
		calls_index_listeners(&s, strstr(rest, ".slice/") != NULL);
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		struct network_call call = { .day = clock_wall_ms() / CLOCK_DAY_MS };
		const struct listener *caller = calls_read_line(&s, line, &seen, &call.to);
		if (caller == NULL)
			continue;
		VEC_FOREACH (const struct listener, listener, &s.listeners) {
			if (calls_is_same_daemon(caller, listener) &&
			    facts_read_endpoint(listener->address, s.arena, &call.from))
				calls_note(facts, call, arena, calls);
		}
	}
	map_done(&seen);
	map_done(&s.by_group);
	map_done(&s.by_inode);
	vec_done(&s.listeners);
	arena_free(s.arena);
}
