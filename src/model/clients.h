/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Who uses a backend, and which of its requests fail. This is personal data: it is in no section or
 * snapshot, so nothing can record or export it. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;

#define CLIENTS_ROWS_MAX    10 /* of a ranking */
#define CLIENTS_SERVERS_MAX 3 /* that are named for one client */

/* What is asked of one HAProxy. */
struct clients_scope {
	const char *backend;
	const char *server; /* NULL: all */
	int64_t server_id; /* of `server`, or -1 */
};

enum clients_part { CLIENTS_FAILURES, CLIENTS_SESSIONS, CLIENTS_TABLE };

enum clients_state {
	CLIENTS_LOADING = 0,
	CLIENTS_READ,
	CLIENTS_FAILED, /* see `reason` */
	CLIENTS_NO_TABLE, /* there is none of this name, or it stores no server to select by */
	CLIENTS_NO_LOG, /* no readable log has a recent request */
	CLIENTS_NOT_LOGGED, /* the same, and haproxy.cfg logs none */
	/* These last until holter or HAProxy is configured differently: */
	CLIENTS_NO_HOST, /* there is no login on HAProxy's host */
	CLIENTS_NO_SOCKET,
	CLIENTS_LOW_LEVEL, /* of the socket */
	CLIENTS_DENIED, /* by the socket's mode, or by sudo */
};

struct clients_session {
	const char *client; /* an IP address, or a word for another kind of peer */
	const char *server; /* NULL: none yet */
	int64_t age_ms; /* -1: unknown */
};

/* Requests that failed in the same way. Times are HAProxy's local ones, as if they were UTC. */
struct clients_failure {
	const char *server; /* NULL: none was chosen */
	int status; /* 0: TCP, or no response */
	char termination[3]; /* "sH"; "": normal */
	const char *request; /* "GET /v3/users", masked; "": none was logged */
	int64_t count;
	int64_t last_ms;
};

struct clients_counter {
	const char *name; /* "http_req_rate" */
	int64_t period_ms; /* of a rate; else 0 */
	int64_t value;
};

struct clients_entry {
	const char *key; /* masked unless it is an address or a number */
	const char *server; /* its name, or "#ID" if HAProxy has only that; or NULL */
	int64_t expires_ms; /* 0: never */
	const struct clients_counter *counters; /* the first one decides the rank */
	size_t counter_count;
};

struct clients_table {
	const char *name;
	const char *type; /* NULL: HAProxy has not reported it */
	int64_t size;
	int64_t used;
	const struct clients_entry *entries; /* the top ones */
	size_t entry_count;
};

/* One part, from one HAProxy. */
struct clients_answer {
	enum clients_part part;
	const char *instance;
	enum clients_state state;
	const char *reason;
	int64_t taken_ms; /* wall clock */
	bool is_sample; /* the size limit or the timeout has cut it */
	size_t scanned; /* sessions or entries that were read, in or out of scope */

	const struct clients_session *sessions;
	size_t session_count;

	const char *log; /* "journal", a path, or "container NAME" */
	int64_t from_ms; /* the period that `failures` covers, in their kind of time */
	int64_t to_ms;
	const struct clients_failure *failures;
	size_t failure_count;

	struct clients_table table;
};

/* The sessions of one client. */
struct clients_peer {
	const char *client;
	size_t sessions;
	int64_t oldest_ms; /* ages; -1: unknown */
	int64_t newest_ms;
	const char *servers[CLIENTS_SERVERS_MAX];
	size_t server_count;
	bool has_more_servers;
};

/* The answers of all instances, and their sums. */
struct clients {
	const char *subject; /* of the need */
	const struct clients_answer *answers;
	size_t answer_count;

	const struct clients_peer *peers; /* most sessions first */
	size_t peer_count;
	size_t session_count;
	const struct clients_peer *oldest; /* the one with the oldest session, or NULL */

	const struct clients_failure *failures; /* not the client's fault first, then by count */
	size_t failure_count;
	int64_t failed; /* the sum of their counts */
};

/* Sets the sums from the answers, whose strings they borrow. */
void clients_sum(struct clients *clients, struct arena *arena);

/* Whether the client has caused it: a 4xx status, an abort or a client timeout. */
bool clients_is_own_fault(const struct clients_failure *failure);
