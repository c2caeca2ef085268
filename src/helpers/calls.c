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

#define CALLS_MAX 256
#define PORTS_MAX 256

/* The filter of ss for connections to the ports of HAProxy; NULL: it has none. */
static const char *calls_filter(const struct network_facts *facts, struct arena *arena)
{
	struct bytes filter = { 0 };
	struct map ports = { 0 };
	size_t count = 0;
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

static void calls_note(struct network_call call, struct arena *arena, struct vec *calls)
{
	VEC_FOREACH (struct network_call, known, calls) {
		if (calls_is_same(&known->from, &call.from) &&
		    calls_is_same(&known->to, &call.to)) {
			known->day = call.day;
			return;
		}
	}
	call.from.address = arena_strdup(arena, call.from.address);
	call.to.address = arena_strdup(arena, call.to.address);
	if (calls->count < CALLS_MAX)
		VEC_PUSH(calls, struct network_call, call);
}

/* Whether the sockets of a listener's control group are those of one service, and not of HAProxy, a login or Pacemaker. */
static bool calls_is_service(const struct listener *listener)
{
	const struct owner *owner = &listener->owner;
	return owner_is_known(owner) && owner->holder == HOLDER_NONE &&
	       !owner_is_pacemaker(owner) &&
	       strstr(text_or(owner->container, owner->unit), "haproxy") == NULL;
}

/* A connection of a control group. */
struct calls_connection {
	const char *group;
	struct network_endpoint to;
};

/* Parses "0 0 10.0.0.1:41234 10.0.0.100:3306 cgroup:/system.slice/keystone.service". */
static bool calls_read_line(char *line, struct arena *arena, struct calls_connection *out)
{
	const char *group = strstr(line, " cgroup:/");
	char *rest = NULL;
	if (group == NULL)
		return false;
	group += strlen(" cgroup:");
	out->group = arena_strndup(arena, group, strcspn(group, " "));
	const char *peer = strtok_r(line, " ", &rest);
	for (int i = 0; i < 3 && peer != NULL; i++)
		peer = strtok_r(NULL, " ", &rest);
	return peer != NULL && facts_read_endpoint(peer, arena, &out->to);
}

/* Returns each pair of a group and a frontend once. */
static struct vec calls_list_connections(const struct network_facts *facts, struct arena *arena)
{
	struct vec connections = { 0 };
	const char *filter = calls_filter(facts, arena);
	if (filter == NULL)
		return connections;
	const char *const argv[] = {
		"ss", "-tnH", "--cgroup", "state", "established", filter, NULL
	};
	char *rest = output_run_text(arena, argv);
	struct map seen = { 0 };
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		struct calls_connection one;
		if (calls_read_line(line, arena, &one) && calls_is_bound(facts, &one.to) &&
		    map_add(&seen,
			    arena_printf(arena, "%s %s %" PRId64, one.group, one.to.address,
					 one.to.port),
			    0))
			VEC_PUSH(&connections, struct calls_connection, one);
	}
	map_done(&seen);
	return connections;
}

void calls_sample(const struct network_facts *facts, struct arena *arena, struct vec *calls)
{
	struct arena *scratch = arena_new();
	struct vec listeners = { 0 };
	struct vec connections = calls_list_connections(facts, scratch);
	if (connections.count > 0)
		owner_list(scratch, &listeners);
	VEC_FOREACH (const struct listener, listener, &listeners) {
		struct network_call call = { .day = clock_wall_ms() / CLOCK_DAY_MS };
		if (!calls_is_service(listener) ||
		    !facts_read_endpoint(listener->address, scratch, &call.from))
			continue;
		VEC_FOREACH (const struct calls_connection, connection, &connections) {
			call.to = connection->to;
			if (strcmp(connection->group, listener->owner.group) == 0)
				calls_note(call, arena, calls);
		}
	}
	vec_done(&listeners);
	vec_done(&connections);
	arena_free(scratch);
}
