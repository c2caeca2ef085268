/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a database or broker says about itself, as its host reports it. These are facts, not
 * verdicts: a read-only replica is ordinary. Nothing here is a secret, a key or a query's text, and
 * figures are rounded, so that a healthy server's report does not change. Zero means unknown. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* The directories in which a node notes denied logins: root's, and a user's, before the user ID. */
#define STORE_DENIALS      "/run/holter-denied"
#define STORE_USER_DENIALS "/tmp/holter-denied-"

/* In all of these tables: X(enumerator, word in documents, JSON and metrics). */
#define STORE_ACCESSES(X) \
	X(STORE_NOT_ASKED, "not-asked") /* not yet, or it is starting */ \
	X(STORE_CHECKED, "checked") \
	X(STORE_PARTLY_CHECKED, "partly-checked") /* the login sees only some of its state */ \
	X(STORE_NEEDS_LOGIN, "needs-login") /* it takes credentials, and their use is off */ \
	X(STORE_NO_CREDENTIALS, "no-credentials") /* their use is on, but none were found */ \
	X(STORE_LOGIN_DENIED, "login-denied") /* and not tried again */ \
	X(STORE_NEEDS_ROOT, "needs-root") \
	X(STORE_UNSUPPORTED, "unsupported") /* as with TLS only */ \
	X(STORE_NO_RESPONSE, "no-response")

#define STORE_ROLES(X) \
	X(STORE_ROLE_UNKNOWN, "unknown") \
	X(STORE_PRIMARY, "primary") /* it replicates from no other server */ \
	X(STORE_REPLICA, "replica") \
	X(STORE_MEMBER, "member") /* of Galera or RabbitMQ */

/* A comment names the condition's subject, and then its figures. */
#define STORE_CONDITIONS(X) \
	X(STORE_CONDITION_UNKNOWN, "unknown") /* of a later release */ \
	X(STORE_READ_ONLY, "read-only") /* the setting */ \
	X(STORE_REJECTING, "rejecting-queries") /* the setting, or else the error */ \
	X(STORE_NON_PRIMARY, "non-primary") /* none; the size of its component */ \
	X(STORE_DONOR, "donor") /* or desynced: none; how many wait for its lock */ \
	X(STORE_FLOW_CONTROL, "flow-control") /* none; percent of the time that writes pause */ \
	X(STORE_THROTTLING, "throttling") /* it causes the flow control */ \
	X(STORE_CONNECTIONS_FULL, "connections-full") /* the setting; the limit */ \
	X(STORE_REPLICATION_STOPPED, \
	  "replication-stopped") /* what has stopped; its error number */ \
	X(STORE_MEMORY_ALARM, "memory-alarm") /* on this node; it blocks publishers on all */ \
	X(STORE_DISK_ALARM, "disk-alarm") \
	X(STORE_PARTITIONED, "partitioned") /* the members on the other side */ \
	X(STORE_OUT_OF_MEMORY, "out-of-memory") /* the policy; maxmemory. It refuses writes. */ \
	X(STORE_CANNOT_SAVE, "cannot-save") /* "RDB" or "AOF". It refuses writes. */ \
	X(STORE_SAVE_FAILING, "save-failing") /* the same, but it accepts writes */ \
	X(STORE_BLOCKED, "sessions-blocked") /* the blocker's state; how many wait */ \
	X(STORE_UNRESPONSIVE, "unresponsive") /* the reason, if it is known */ \
	X(STORE_NO_MAJORITY, "no-majority") /* the members that it has lost */ \
	X(STORE_DATABASE_FULL, "database-full") /* the database; its connection limit */

#define X(id, word) id,
enum store_access { STORE_ACCESSES(X) STORE_ACCESS_COUNT };
enum store_role { STORE_ROLES(X) STORE_ROLE_COUNT };
enum store_condition_kind { STORE_CONDITIONS(X) STORE_CONDITION_COUNT };
#undef X

/* The host reports a lock or flow control only once it has lasted for several seconds. */
struct store_condition {
	enum store_condition_kind kind;
	const char *subject; /* or NULL */
	int64_t figure;
	int64_t session; /* the process or connection ID of the one that causes it */
	const char *user; /* of that session, or NULL */
};

/* Both are 0 while a replica keeps up. */
struct store_lag {
	int64_t seconds;
	int64_t bytes;
};

/* A replica as its primary sees it, which is the only view of one that has stalled. */
struct store_follower {
	const char *address;
	int64_t port;
	struct store_lag lag;
};

struct store_report {
	const char *profile; /* its name in model/profile.h */
	const char *address; /* on which it serves clients; "*": all */
	int64_t port;
	/* Where it listens inside a container that publishes `port`; NULL: there is none. */
	const char *inner_address;
	int64_t inner_port;
	const char *socket; /* an SQL server's only Unix socket, as it sees the path; or NULL */
	enum store_access access;
	enum store_role role;
	const char *upstream; /* the host that a replica follows, or NULL */
	struct store_lag lag;
	const struct store_condition *conditions;
	size_t condition_count;
	const struct store_follower *followers;
	size_t follower_count;
	bool is_undecided; /* in the reader's first seconds: it has yet to see whether a symptom lasts */
};

/* Where a client that runs beside the server, in its container if it has one, connects to. */
static inline const char *store_local_address(const struct store_report *store)
{
	const char *address = store->inner_address != NULL ? store->inner_address : store->address;
	return strcmp(address, "*") == 0 ? "127.0.0.1" : address;
}

static inline int64_t store_local_port(const struct store_report *store)
{
	return store->inner_address != NULL ? store->inner_port : store->port;
}
