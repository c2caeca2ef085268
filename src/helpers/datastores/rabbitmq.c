/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gets RabbitMQ's alarms and partitions with the Erlang cookie if that is allowed, and else from its
 * log. Its own tools start an Erlang VM, and one page of its metrics costs it over 20ms. */

#include <stdlib.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/name_list.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/datastores/datastore_session.h"
#include "helpers/datastores/denials.h"
#include "helpers/datastores/erlang.h"
#include "helpers/datastores/rabbitmq_log.h"

/* The distribution port is the clients' plus an offset. TripleO lets it pick from a range. */
enum { PORT_OFFSET = 20000, PORT_FIRST = 25672, PORT_LAST = 25683 };

/* So many holters can query a broker at the same moment. */
#define NODE_NAMES 4

/* The broker may log each handshake that it does not understand. */
#define MISUNDERSTOOD_PAUSE_MS (10 * 60 * 1000)

struct rabbitmq_memory {
	struct rabbitmq_log log;
	int64_t next_login_ms; /* monotonic */
};

static const char *rabbitmq_find_option(const struct datastore_target *target, const char *name)
{
	for (size_t i = 1; i < target->arguments.count; i++) {
		if (same_text(target->arguments.items[i - 1], name))
			return target->arguments.items[i];
	}
	return NULL;
}

/* NULL if it is unknown, or takes TLS. */
static const struct network_socket *rabbitmq_find_distribution(const struct datastore_poll *poll)
{
	const struct datastore_target *target = poll->target;
	int64_t expected = target->sockets[0].at.port + PORT_OFFSET;
	if (strstr(text_or(rabbitmq_find_option(target, "-proto_dist"), ""), "tls") != NULL)
		return NULL;
	const char *configured = target_getenv(target, "RABBITMQ_DIST_PORT", poll->arena);
	num_i64(configured, 1, UINT16_MAX, &expected);
	for (size_t i = 0; i < target->socket_count; i++) {
		const int64_t port = target->sockets[i].at.port;
		if (port == expected || (port >= PORT_FIRST && port <= PORT_LAST))
			return &target->sockets[i];
	}
	return NULL;
}

static const char *rabbitmq_find_cookie(const struct datastore_target *target, struct arena *arena)
{
	const char *given = text_or(target_getenv(target, "RABBITMQ_ERLANG_COOKIE", arena),
				    rabbitmq_find_option(target, "-setcookie"));
	const char *home = rabbitmq_find_option(target, "-home");
	if (given != NULL || home == NULL)
		return given;
	char *text =
		target_read_file(target, arena_printf(arena, "%s/.erlang.cookie", home), arena);
	return strsep(&text, "\r\n");
}

static int rabbitmq_by_name(const void *a, const void *b)
{
	return strcmp(a, b);
}

static void rabbitmq_report_partition(struct datastore_poll *poll, struct rabbitmq_state *state)
{
	struct bytes peers = { 0 };
	qsort(state->peers, state->peer_count, sizeof(state->peers[0]), rabbitmq_by_name);
	for (size_t i = 0; i < state->peer_count; i++)
		bytes_join(&peers, ", ", "%s", state->peers[i]);
	driver_add_condition(
		poll, (struct datastore_condition){ .kind = DATASTORE_PARTITIONED,
						    .subject = arena_take(poll->arena, &peers),
						    .figure = (int64_t)state->peer_count });
}

static enum datastore_access rabbitmq_report(struct datastore_poll *poll,
					     struct rabbitmq_state *state)
{
	if (state->coverage == RABBITMQ_STOPPED)
		return DATASTORE_NOT_ASKED;
	poll->report.role = DATASTORE_MEMBER;
	if (state->has_memory_alarm)
		driver_add_condition(
			poll, (struct datastore_condition){ .kind = DATASTORE_MEMORY_ALARM });
	if (state->has_disk_alarm)
		driver_add_condition(poll,
				     (struct datastore_condition){ .kind = DATASTORE_DISK_ALARM });
	if (state->peer_count > 0)
		rabbitmq_report_partition(poll, state);
	return state->coverage == RABBITMQ_COMPLETE ? DATASTORE_CHECKED : DATASTORE_PARTLY_CHECKED;
}

struct rabbitmq_login {
	const char *node; /* our name */
	const char *cookie;
};

/* Classic queues in Mnesia work without a majority. */
static bool rabbitmq_uses_raft(struct erlang_session *session)
{
	struct names atoms;
	if (erlang_call(session, "rabbit_khepri", "is_enabled", &atoms) && atoms.count == 1 &&
	    same_text(atoms.items[0], "true"))
		return true;
	/* {NODE, #{QUEUE => STATE}} */
	return erlang_call(session, "rabbit_quorum_queue", "all_replica_states", &atoms) &&
	       atoms.count > 1 && same_text(atoms.items[0], session->peer);
}

static void rabbitmq_check_majority(struct datastore_poll *poll, struct erlang_session *session)
{
	struct names members;
	struct names connected;
	if (!erlang_call(session, "rabbit_nodes", "all", &members) || members.count < 2 ||
	    !text_is_among(members.items, members.count, session->peer) ||
	    !erlang_call(session, "erlang", "nodes", &connected))
		return;
	struct name_list lost = name_list_new(SIZE_MAX, NULL);
	for (size_t i = 0; i < members.count; i++) {
		const char *member = members.items[i];
		if (!same_text(member, session->peer) &&
		    !text_is_among(connected.items, connected.count, member))
			name_list_add(&lost, member);
	}
	const char *names = name_list_take(&lost, poll->arena);
	if (2 * lost.count >= members.count && rabbitmq_uses_raft(session))
		driver_report(poll, DATASTORE_NO_MAJORITY, names, 0);
}

static int rabbitmq_talk(struct datastore_poll *poll, const void *argument)
{
	const struct rabbitmq_login *login = argument;
	struct erlang_session session = { .link = poll->link,
					  .arena = poll->arena,
					  .name = login->node };
	struct rabbitmq_state state = { 0 };
	struct names atoms;
	const enum erlang_login outcome = erlang_log_in(&session, login->cookie);
	if (outcome != ERLANG_ACCEPTED)
		return (int)outcome;
	if (!erlang_call(&session, "rabbit_alarm", "get_alarms", &atoms))
		return ERLANG_TIMED_OUT;
	rabbitmq_state_read_alarms(&state, atoms, session.peer);
	/* The node monitor can be busy for seconds after it has lost a peer. */
	if (erlang_call(&session, "rabbit_node_monitor", "partitions", &atoms))
		rabbitmq_state_read_partitions(&state, atoms);
	poll->report.access = rabbitmq_report(poll, &state);
	if (poll->report.access == DATASTORE_CHECKED)
		rabbitmq_check_majority(poll, &session);
	return ERLANG_ACCEPTED;
}

static enum erlang_login rabbitmq_connect(struct datastore_poll *poll,
					  const struct network_socket *socket, const char *cookie)
{
	struct rabbitmq_login login = { .cookie = cookie };
	const struct datastore_session session = { .talk = rabbitmq_talk,
						   .argument = &login,
						   .failure = ERLANG_TIMED_OUT };
	enum erlang_login outcome = ERLANG_NAME_IN_USE;
	for (int i = 1; i <= NODE_NAMES && outcome == ERLANG_NAME_IN_USE; i++) {
		if (!link_open_tcp(poll->link, poll->target, socket))
			return ERLANG_TIMED_OUT;
		login.node = arena_printf(poll->arena, "holter%d@localhost", i);
		outcome = (enum erlang_login)datastore_session_run(poll, session);
	}
	return outcome;
}

/* Returns DATASTORE_CHECKED if it has filled in the report, or else what prevents the login. */
static enum datastore_access rabbitmq_query(struct datastore_poll *poll)
{
	const struct datastore_target *target = poll->target;
	struct rabbitmq_memory *memory = poll->memory;
	if (!target->may_log_in)
		return DATASTORE_NEEDS_LOGIN;
	const struct network_socket *socket = rabbitmq_find_distribution(poll);
	if (socket == NULL || clock_mono_ms() < memory->next_login_ms)
		return DATASTORE_UNSUPPORTED;
	const char *cookie = rabbitmq_find_cookie(target, poll->arena);
	if (cookie == NULL)
		return DATASTORE_NO_CREDENTIALS;
	const uint64_t key = denials_key(target, "", cookie);
	if (denials_forbid(key))
		return DATASTORE_LOGIN_DENIED;
	switch (rabbitmq_connect(poll, socket, cookie)) {
	case ERLANG_ACCEPTED: return DATASTORE_CHECKED;
	case ERLANG_DENIED: denials_note_rejection(key); return DATASTORE_LOGIN_DENIED;
	case ERLANG_NOT_UNDERSTOOD:
		memory->next_login_ms = clock_mono_ms() + MISUNDERSTOOD_PAUSE_MS;
		return DATASTORE_UNSUPPORTED;
	default: return DATASTORE_NO_RESPONSE;
	}
}

static enum datastore_access rabbitmq_poll(struct datastore_poll *poll)
{
	struct rabbitmq_memory *memory = poll->memory;
	if (geteuid() != 0 && geteuid() != poll->target->uid)
		return DATASTORE_NEEDS_ROOT;
	const enum datastore_access access = rabbitmq_query(poll);
	if (access == DATASTORE_CHECKED || access == DATASTORE_NO_RESPONSE) {
		memory->log = (struct rabbitmq_log){ 0 };
		return access == DATASTORE_CHECKED ? poll->report.access : access;
	}
	rabbitmq_log_follow(&memory->log, poll->target, poll->arena);
	struct rabbitmq_state state = memory->log.state;
	return state.coverage == RABBITMQ_UNKNOWN ? access : rabbitmq_report(poll, &state);
}

const struct datastore_driver rabbitmq_driver = { sizeof(struct rabbitmq_memory), rabbitmq_poll };
