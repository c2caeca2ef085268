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
#define DATASTORE_DENIALS      "/run/holter-denied"
#define DATASTORE_USER_DENIALS "/tmp/holter-denied-"

/* In all of these tables: X(enumerator, word in documents, JSON and metrics). */
#define DATASTORE_ACCESSES(X) \
	X(DATASTORE_NOT_ASKED, "not-asked") /* not yet, or it is starting */ \
	X(DATASTORE_CHECKED, "checked") \
	X(DATASTORE_PARTLY_CHECKED, "partly-checked") /* the login sees only some of its state */ \
	X(DATASTORE_NEEDS_LOGIN, "needs-login") /* it takes credentials, and their use is off */ \
	X(DATASTORE_NO_CREDENTIALS, "no-credentials") /* their use is on, but none were found */ \
	X(DATASTORE_LOGIN_DENIED, "login-denied") /* and not tried again */ \
	X(DATASTORE_NEEDS_ROOT, "needs-root") \
	X(DATASTORE_UNSUPPORTED, "unsupported") /* as with TLS only */ \
	X(DATASTORE_NO_RESPONSE, "no-response")

#define DATASTORE_ROLES(X) \
	X(DATASTORE_ROLE_UNKNOWN, "unknown") \
	X(DATASTORE_PRIMARY, "primary") /* it replicates from no other server */ \
	X(DATASTORE_REPLICA, "replica") \
	X(DATASTORE_MEMBER, "member") /* of Galera or RabbitMQ */

/* A comment names the condition's subject, and then its figures. */
#define DATASTORE_CONDITIONS(X) \
	X(DATASTORE_CONDITION_UNKNOWN, "unknown") /* of a later release */ \
	X(DATASTORE_READ_ONLY, "read-only") /* the setting */ \
	X(DATASTORE_REJECTING, "rejecting-queries") /* the setting, or else the error */ \
	X(DATASTORE_NON_PRIMARY, "non-primary") /* none; the size of its component */ \
	X(DATASTORE_DONOR, "donor") /* or desynced: none; how many wait for its lock */ \
	X(DATASTORE_FLOW_CONTROL, \
	  "flow-control") /* none; percent of the time that writes pause */ \
	X(DATASTORE_THROTTLING, "throttling") /* it causes the flow control */ \
	X(DATASTORE_CONNECTIONS_FULL, "connections-full") /* the setting; the limit */ \
	X(DATASTORE_REPLICATION_STOPPED, \
	  "replication-stopped") /* what has stopped; its error number */ \
	X(DATASTORE_MEMORY_ALARM, "memory-alarm") /* on this node; it blocks publishers on all */ \
	X(DATASTORE_DISK_ALARM, "disk-alarm") \
	X(DATASTORE_PARTITIONED, "partitioned") /* the members on the other side */ \
	X(DATASTORE_OUT_OF_MEMORY, \
	  "out-of-memory") /* the policy; maxmemory. It refuses writes. */ \
	X(DATASTORE_CANNOT_SAVE, "cannot-save") /* "RDB" or "AOF". It refuses writes. */ \
	X(DATASTORE_SAVE_FAILING, "save-failing") /* the same, but it accepts writes */ \
	X(DATASTORE_BLOCKED, "sessions-blocked") /* the blocker's state; how many wait */ \
	X(DATASTORE_UNRESPONSIVE, "unresponsive") /* the reason, if it is known */ \
	X(DATASTORE_NO_MAJORITY, "no-majority") /* the members that it has lost */ \
	X(DATASTORE_DATABASE_FULL, "database-full") /* the database; its connection limit */

#define X(id, word) id,
enum datastore_access { DATASTORE_ACCESSES(X) DATASTORE_ACCESS_COUNT };
enum datastore_role { DATASTORE_ROLES(X) DATASTORE_ROLE_COUNT };
enum datastore_condition_kind { DATASTORE_CONDITIONS(X) DATASTORE_CONDITION_COUNT };
#undef X

/* The host reports a lock or flow control only once it has lasted for several seconds. */
struct datastore_condition {
	enum datastore_condition_kind kind;
	const char *subject; /* or NULL */
	int64_t figure;
	int64_t session; /* the process or connection ID of the one that causes it */
	const char *user; /* of that session, or NULL */
};

/* Both are 0 while a replica keeps up. */
struct datastore_lag {
	int64_t seconds;
	int64_t bytes;
};

/* A replica as its primary sees it, which is the only view of one that has stalled. */
struct datastore_follower {
	const char *address;
	int64_t port;
	struct datastore_lag lag;
};

struct datastore_report {
	const char *profile; /* its name in model/profile.h */
	const char *address; /* on which it serves clients; "*": all */
	int64_t port;
	/* Where it listens inside a container that publishes `port`; NULL: there is none. */
	const char *inner_address;
	int64_t inner_port;
	const char *socket; /* an SQL server's only Unix socket, as it sees the path; or NULL */
	enum datastore_access access;
	enum datastore_role role;
	const char *upstream; /* the host that a replica follows, or NULL */
	struct datastore_lag lag;
	const struct datastore_condition *conditions;
	size_t condition_count;
	const struct datastore_follower *followers;
	size_t follower_count;
	bool is_undecided; /* in the reader's first seconds: it has yet to see whether a symptom lasts */
};

/* Where a client that runs beside the server, in its container if it has one, connects to. */
static inline const char *datastore_local_address(const struct datastore_report *datastore)
{
	const char *address =
		datastore->inner_address != NULL ? datastore->inner_address : datastore->address;
	return strcmp(address, "*") == 0 ? "127.0.0.1" : address;
}

static inline int64_t datastore_local_port(const struct datastore_report *datastore)
{
	return datastore->inner_address != NULL ? datastore->inner_port : datastore->port;
}
