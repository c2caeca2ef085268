/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why a server, unit or resource fails, as a typed fact. A problem's cause says where the service
 * path breaks; its reason says what is wrong there, and decides the steps. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct node_service;

/* X(enumerator, word in JSON). A comment names the reason's subject, which may be unknown. */
#define REASON_KINDS(X) \
	X(REASON_UNKNOWN, "unknown") \
	X(REASON_DISK_FULL, "disk-full") /* a mount point */ \
	X(REASON_NO_INODES, "no-inodes") /* a mount point */ \
	X(REASON_STORAGE, "storage-error") \
	X(REASON_FILE_LIMIT, "file-limit") /* the limit */ \
	X(REASON_NO_MEMORY, "out-of-memory") \
	X(REASON_PORT_TAKEN, "port-taken") /* the unit that has it */ \
	X(REASON_NO_ADDRESS, "address-missing") \
	X(REASON_CONFIG, "configuration") \
	X(REASON_LOGIN, "login-refused") \
	X(REASON_ACCESS_RULE, "access-rule") \
	X(REASON_HOST_BLOCKED, "host-blocked") \
	X(REASON_READ_ONLY, "read-only") \
	X(REASON_NOT_READY, "not-ready") /* Galera runs, but its check says not to use it */ \
	X(REASON_LOCKED, "locked") \
	X(REASON_DETACHED, "not-replicating") \
	X(REASON_ERROR, "error") \
	X(REASON_KILLED, "killed") \
	X(REASON_STOPPED, "stopped") \
	X(REASON_KEPT_STOPPED, "stopped-repeatedly") \
	X(REASON_STARTING, "starting") \
	X(REASON_NO_LISTENER, "not-listening") \
	X(REASON_BACKLOG, "not-accepting") \
	X(REASON_BAD_CHECK, "check-rejected") \
	X(REASON_FORBIDDEN, "connect-forbidden") \
	X(REASON_NO_SOCKETS, "out-of-sockets") /* on HAProxy's host */ \
	X(REASON_FILTERED, "filtered") \
	X(REASON_PACKET_LOSS, "packet-loss") \
	X(REASON_BAD_LINK, "link-unstable") \
	X(REASON_STALLED, "host-stalled") \
	X(REASON_UNREACHABLE, "unreachable") \
	X(REASON_REJECTING, "rejecting-queries") \
	X(REASON_PARTITIONED, "partitioned") \
	X(REASON_DONOR, "donor") \
	X(REASON_FLOW_CONTROL, "flow-control") \
	X(REASON_CONNECTIONS_FULL, "connections-full") \
	X(REASON_MEMORY_ALARM, "memory-alarm") \
	X(REASON_DISK_ALARM, "disk-alarm") \
	X(REASON_CANNOT_SAVE, "cannot-save") \
	X(REASON_WRONG_ROLE, "wrong-role") \
	X(REASON_LAGGING, "lagging") \
	X(REASON_NO_RESPONSE, "no-response") \
	X(REASON_NO_MAJORITY, "no-majority")

/* What is examined on a failing host, the most conclusive first: X(enumerator, word on the wire and
 * in JSON, label, the reason if it is at fault). */
#define REASON_SUSPECTS(X) \
	X(SUSPECT_MEMORY, "oom", "OOM kills", REASON_NO_MEMORY) \
	X(SUSPECT_SPACE, "space", "disk space", REASON_DISK_FULL) \
	X(SUSPECT_INODES, "inodes", "inodes", REASON_NO_INODES) \
	X(SUSPECT_FILES, "files", "file descriptors", REASON_FILE_LIMIT) \
	X(SUSPECT_LISTENER, "listener", "listener", REASON_BACKLOG) \
	X(SUSPECT_CONNECTIONS, "connections", "connections", REASON_PACKET_LOSS) \
	X(SUSPECT_LOG, "log", "log", REASON_ERROR)

#define X(id, ...) id,
enum reason_kind { REASON_KINDS(X) REASON_KIND_COUNT };
enum reason_suspect { REASON_SUSPECTS(X) SUSPECT_COUNT };
#undef X

/* Why a host was not examined. */
enum reason_gap {
	REASON_GAP_NONE = 0,
	REASON_GAP_NO_LOGIN,
	REASON_GAP_FAILED, /* the query has */
	REASON_GAP_PENDING,
	REASON_GAP_NO_OWNER, /* it knows no unit or container to examine */
	REASON_GAP_NO_RIGHTS,
};

/* Each pointer may be NULL. */
struct reason {
	enum reason_kind kind;
	const char *subject;
	const char *text; /* for a headline; NULL: the state or the health check says it all */
	const char *node;
	const char *name; /* of what fails there: a unit, container, resource or server */
	const struct node_service *unit; /* what the node has reported about it */
	const char *log_line; /* the error that it rests on, as logged */
	unsigned healthy; /* a bit for each suspect that was ruled out */
	enum reason_gap gap; /* of an unknown reason */
	const char *gap_detail; /* the error of REASON_GAP_FAILED */
	bool overrules_agent; /* the resource's exit reason describes only a symptom of it */
	bool is_of_checker; /* `unit` serves a separate health check port, and no clients */
};

/* REASON_UNKNOWN for NULL. */
static inline enum reason_kind reason_kind_of(const struct reason *reason)
{
	return reason == NULL ? REASON_UNKNOWN : reason->kind;
}

const char *reason_kind_word(enum reason_kind kind);
const char *reason_suspect_word(enum reason_suspect suspect);
enum reason_kind reason_of_suspect(enum reason_suspect suspect);

/* Whether a database turns a client away. */
bool reason_is_refusal(enum reason_kind kind);

/* Whether a text is the line of a log that `reason` rests on. Both may be NULL. */
bool reason_is_logged(const struct reason *reason, const char *text);

/* "cause unknown for web on node2; ruled out: …". NULL if `reason` is NULL or known. */
const char *reason_unknown_text(const struct reason *reason, struct arena *arena);

/* The same for a card: "the log on node2 does not say why". NULL also if that tells nothing. */
const char *reason_unknown_summary(const struct reason *reason, struct arena *arena);
