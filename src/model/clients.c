/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Aggregates a backend's sessions and failed requests by client. */

#include "model/clients.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/order.h"
#include "base/text.h"
#include "base/vec.h"

static void clients_note_server(struct clients_peer *peer, const char *server)
{
	if (server == NULL || text_is_among(peer->servers, peer->server_count, server))
		return;
	if (peer->server_count == CLIENTS_SERVERS_MAX) {
		peer->has_more_servers = true;
		return;
	}
	size_t at = peer->server_count++;
	for (; at > 0 && strcmp(peer->servers[at - 1], server) > 0; at--)
		peer->servers[at] = peer->servers[at - 1];
	peer->servers[at] = server;
}

static void clients_add_session(struct vec *peers, struct map *indexes,
				const struct clients_session *session)
{
	const size_t at = map_add_or_get(indexes, session->client, peers->count);
	if (at >= peers->count)
		VEC_ADD(peers, struct clients_peer, .client = session->client, .oldest_ms = -1,
			.newest_ms = -1);
	struct clients_peer *peer = (struct clients_peer *)peers->items + at;
	peer->sessions++;
	peer->oldest_ms = MAX(peer->oldest_ms, session->age_ms);
	if (session->age_ms >= 0 && (peer->newest_ms < 0 || session->age_ms < peer->newest_ms))
		peer->newest_ms = session->age_ms;
	clients_note_server(peer, session->server);
}

static int clients_compare_peers(const void *left, const void *right)
{
	const struct clients_peer *a = left, *b = right;
	if (a->sessions != b->sessions)
		return order_of(b->sessions, a->sessions);
	if (a->oldest_ms != b->oldest_ms)
		return order_of(b->oldest_ms, a->oldest_ms);
	return strcmp(a->client, b->client);
}

static void clients_sum_sessions(struct clients *clients, struct arena *arena)
{
	struct vec peers = { 0 };
	struct map indexes = { 0 };
	for (size_t i = 0; i < clients->answer_count; i++) {
		const struct clients_answer *answer = &clients->answers[i];
		for (size_t k = 0; k < answer->session_count; k++)
			clients_add_session(&peers, &indexes, &answer->sessions[k]);
		clients->session_count += answer->session_count;
	}
	map_done(&indexes);
	vec_sort(&peers, sizeof(struct clients_peer), clients_compare_peers);
	clients->peer_count = peers.count;
	clients->peers = vec_give(&peers, sizeof(struct clients_peer), arena);
	for (size_t i = 0; i < clients->peer_count; i++) {
		if (i == 0 || clients->peers[i].oldest_ms > clients->oldest->oldest_ms)
			clients->oldest = &clients->peers[i];
	}
}

bool clients_is_own_fault(const struct clients_failure *failure)
{
	return failure->termination[0] == 'C' || failure->termination[0] == 'c' ||
	       (failure->status >= 400 && failure->status < 500);
}

static int clients_compare_failures(const void *left, const void *right)
{
	const struct clients_failure *a = left, *b = right;
	if (clients_is_own_fault(a) != clients_is_own_fault(b))
		return order_of(clients_is_own_fault(a), clients_is_own_fault(b));
	if (a->count != b->count)
		return order_of(b->count, a->count);
	if (a->last_ms != b->last_ms)
		return order_of(b->last_ms, a->last_ms);
	return strcmp(a->request, b->request);
}

static void clients_add_failure(struct vec *groups, struct map *indexes,
				const struct clients_failure *failure, struct arena *arena)
{
	const char *key = arena_printf(arena, "%s %d %s %s", text_or(failure->server, ""),
				       failure->status, failure->termination, failure->request);
	const size_t at = map_add_or_get(indexes, key, groups->count);
	if (at >= groups->count) {
		VEC_PUSH(groups, struct clients_failure, *failure);
		return;
	}
	struct clients_failure *group = (struct clients_failure *)groups->items + at;
	group->count += failure->count;
	group->last_ms = MAX(group->last_ms, failure->last_ms);
}

static void clients_sum_failures(struct clients *clients, struct arena *arena)
{
	struct vec groups = { 0 };
	struct map indexes = { 0 };
	for (size_t i = 0; i < clients->answer_count; i++) {
		const struct clients_answer *answer = &clients->answers[i];
		for (size_t k = 0; k < answer->failure_count; k++) {
			clients_add_failure(&groups, &indexes, &answer->failures[k], arena);
			clients->failed += answer->failures[k].count;
		}
	}
	map_done(&indexes);
	vec_sort(&groups, sizeof(struct clients_failure), clients_compare_failures);
	clients->failure_count = groups.count;
	clients->failures = vec_give(&groups, sizeof(struct clients_failure), arena);
}

void clients_sum(struct clients *clients, struct arena *arena)
{
	clients_sum_sessions(clients, arena);
	clients_sum_failures(clients, arena);
}
