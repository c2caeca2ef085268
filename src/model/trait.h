/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A trait is one comparable fact about a daemon, such as a limit or the owner of its log. If a
 * daemon fails, holter shows which traits differ (model/traits/daemon_diff.h). */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct arena;

/* X(enumerator, word in documents and JSON), the most telling first. A comment gives the value,
 * after the name if the kind has one. */
#define TRAIT_KINDS(X) \
	X(TRAIT_OTHER, "other") /* of a later release */ \
	X(TRAIT_LISTENERS, "listeners") /* "*:80, 10.0.0.1:81", or TRAIT_NONE */ \
	X(TRAIT_SUSPENDED, "suspended") /* a number of processes */ \
	X(TRAIT_MOUNT, "mount") /* a mount point: "writable" or "read-only" */ \
	X(TRAIT_SPACE, "space") /* a mount point: percent used */ \
	X(TRAIT_INODES, "inodes") /* likewise */ \
	X(TRAIT_USER, "user") /* "root, www-data" */ \
	X(TRAIT_FILE, "file") /* a path: "root:adm 0640", TRAIT_MISSING or TRAIT_HUNG */ \
	X(TRAIT_LIMIT, "limit") /* "open files": a number, or "unlimited" */ \
	X(TRAIT_USAGE, "usage") /* a limit: percent used */ \
	X(TRAIT_CONTENT, "content") /* a path: a digest, or "" if it is unreadable */ \
	X(TRAIT_DROP_INS, "drop-ins") /* their paths, or TRAIT_NONE */ \
	X(TRAIT_SETTING, "setting") /* "command line" or "environment": a digest */ \
	X(TRAIT_PROCESSES, "processes") /* their number; absent if there is none */ \
	X(TRAIT_STARTED, "started") /* identifies a run of the daemon, and is never shown */

#define X(id, word) id,
enum trait_kind { TRAIT_KINDS(X) TRAIT_KIND_COUNT };
#undef X

extern const char *const trait_words[TRAIT_KIND_COUNT];

#define TRAIT_NONE    "none"
#define TRAIT_MISSING "missing"
#define TRAIT_HUNG    "not responding"

/* The value of a TRAIT_FILE, with its user, group and mode. Every release sends and stores this. */
#define TRAIT_FILE_FORMAT "%s:%s %04o"

struct trait {
	enum trait_kind kind;
	const char *name; /* or "" */
	const char *value;
	const char *shape; /* what peers can share of a value with the host's address; or NULL */
	int64_t modified_ms; /* of TRAIT_CONTENT, or a TRAIT_FILE's owner or mode; 0: unknown */
};

/* The mode of a TRAIT_FILE, or -1 if the file is missing or hung. */
int trait_file_mode(const struct trait *trait);

/* What could not be examined has no trait, and so makes no difference. */
struct traits {
	const struct trait *items;
	size_t count;
};

/* An observation: no action or severity may follow from it, only a request to check it. */
struct difference {
	const char *host;
	const char *daemon;
	enum trait_kind kind;
	const char *name;
	const char *value;
	const char *before; /* while it worked; NULL: the same, or unknown */
	const char *on_peers; /* on all healthy peers; likewise */
	size_t peer_count;
	int64_t modified_ms;
};

/* For base/schema.h. */
#define TRAIT_FIELDS \
	WORD(kind, trait_words), NAME(name), NAME(value), TEXT(shape), TIME(modified_ms)
#define DIFFERENCE_FIELDS \
	NAME(host), NAME(daemon), WORD(kind, trait_words), NAME(name), NAME(value), TEXT(before), \
		TEXT(on_peers), COUNT(peer_count), TIME(modified_ms)

/* NULL if there is none. `traits` may be NULL. */
const struct trait *trait_find(const struct traits *traits, enum trait_kind kind, const char *name);

/* "api on node2: its open files limit is 64 (1024 when it worked); ...". NULL if `count` is 0. */
const char *trait_describe_differences(const struct difference *items, size_t count,
				       struct arena *arena);
