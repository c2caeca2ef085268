/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/calls.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/text.h"
#include "helpers/output_read.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/socket_list.h"

#define CALLS_MAX 256
#define PORTS_MAX 256

/* Linux gives clients their ports from here on by default, so a lower one is a server's. */
#define CLIENT_PORTS "32768"

/* The filter of ss for the connections; NULL: there can be none. */
static const char *calls_filter(const struct network_facts *facts, enum calls_scope scope,
				struct arena *arena)
{
	struct bytes filter = { 0 };
	struct map ports = { 0 };
	size_t count = 0;
	if (scope == CALLS_ALL) {
		bytes_append_string(&filter,
				    "( dport < :" CLIENT_PORTS " and sport >= :" CLIENT_PORTS " )");
		count++;
	}
	for (size_t i = 0; i < facts->proxy_count; i++) {
		for (size_t k = 0; k < facts->proxies[i].bind_count && count < PORTS_MAX; k++) {
			const char *term = arena_printf(arena, "dport = :%" PRId64,
							facts->proxies[i].binds[k].port);
			if (map_add(&ports, term, 0))
				bytes_printf(&filter, "%s%s", count++ == 0 ? "" : " or ", term);
		}
	}
	map_done(&ports);
	return count == 0 ? NULL : arena_take(arena, &filter);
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

/* A connection of a control group. */
struct calls_connection {
	const char *group;
	struct network_endpoint to;
};

/* Parses "0 0 10.0.0.1:41234 10.0.0.100:3306 cgroup:/system.slice/keystone.service", or the same with the socket's process. False also if
 * `seen` has that owner and peer: HAProxy has thousands of connections, and the group of a process takes a file. */
static bool calls_read_line(const char *line, struct map *seen, struct arena *arena,
			    struct calls_connection *out)
{
	const char *owner = text_or(output_find_value(arena, line, " cgroup:/"),
				    output_find_value(arena, line, "pid="));
	const char *peer = line + strspn(line, " ");
	for (int i = 0; i < 3; i++) {
		peer += strcspn(peer, " ");
		peer += strspn(peer, " ");
	}
	peer = arena_strndup(arena, peer, strcspn(peer, " "));
	if (owner == NULL || !map_add(seen, arena_printf(arena, "%s %s", owner, peer), 0))
		return false;
	out->group = owner_read_socket_group(line, arena);
	return out->group != NULL && facts_read_endpoint(peer, arena, &out->to);
}

/* Returns each pair of an owner and a peer once. */
static struct vec calls_list_connections(const struct network_facts *facts, enum calls_scope scope,
					 struct arena *arena)
{
	struct vec connections = { 0 };
	const char *filter = calls_filter(facts, scope, arena);
	if (filter == NULL)
		return connections;
	const char *const quick[] = {
		"ss", "-tnH", "--cgroup", "state", "established", filter, NULL
	};
	const char *const by_process[] = { "ss", "-tnpH", "state", "established", filter, NULL };
	struct bytes text = { 0 };
	socket_list_run(TCP_TABLE_ESTABLISHED, quick, &text);
	char *rest = arena_take(arena, &text);
	/* See owner_list(). */
	if (scope == CALLS_ALL && *rest != '\0' && strstr(rest, " cgroup:/") == NULL)
		rest = output_run_text(arena, by_process);
	struct map seen = { 0 };
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		struct calls_connection one;
		if (calls_read_line(line, &seen, arena, &one))
			VEC_PUSH(&connections, struct calls_connection, one);
	}
	map_done(&seen);
	return connections;
}

void calls_sample(const struct network_facts *facts, enum calls_scope scope, struct arena *arena,
		  struct vec *calls)
{
	struct arena *scratch = arena_new();
	struct vec listeners = { 0 };
	struct vec connections = calls_list_connections(facts, scope, scratch);
	if (connections.count > 0)
		owner_cache_list(&listeners);
	VEC_FOREACH (const struct listener, listener, &listeners) {
		struct network_call call = { .day = clock_wall_ms() / CLOCK_DAY_MS };
		if (!owner_is_service(&listener->owner) ||
		    !facts_read_endpoint(listener->address, scratch, &call.from))
			continue;
		VEC_FOREACH (const struct calls_connection, connection, &connections) {
			call.to = connection->to;
			if (strcmp(connection->group, listener->owner.group) == 0)
				calls_note(facts, call, arena, calls);
		}
	}
	vec_done(&listeners);
	vec_done(&connections);
	arena_free(scratch);
}
