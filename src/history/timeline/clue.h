/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Clues: lines of logs that can explain an event. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "diagnosis/wording/change.h"

struct arena;

/* Longer lines are cut when quoted. */
#define LOG_QUOTE_MAX 600

/* A line of a log, unchanged. */
struct log_quote {
	const char *line; /* NULL: from no log */
	uint32_t number; /* in its document, from 1 on */
};

/* Sets of kinds of events: KIND(START) | KIND(STOP). */
#define KIND(id)             (UINT64_C(1) << TIMELINE_##id)
#define KINDS_LOSS           (KIND(NODE_LOST) | KIND(NODE_LEFT))
#define KINDS_GONE           (KINDS_LOSS | KIND(FENCED))
#define KINDS_ROLES          (KIND(SWITCHOVER) | KIND(TWO_PRIMARIES))
#define KIND_IN(kind, kinds) ((UINT64_C(1) << (kind) & (kinds)) != 0)

#define EXPLAINS_ATTEMPT (KIND(START) | KIND(FAILURE)) /* START: the reason of a failed one */
#define EXPLAINS_FAILURE \
	(EXPLAINS_ATTEMPT | KIND(STOP)) /* STOP: the reason of one that nobody wanted */
#define EXPLAINS_FAULT       (KIND(NODE_LOST) | KIND(PACEMAKER_STOPPED) | EXPLAINS_FAILURE)
#define EXPLAINS_FENCING     (KIND(FENCED) | KIND(FENCING_FAILED))
#define EXPLAINS_CONNECTIONS (EXPLAINS_FAILURE | KIND(FENCING_FAILED) | KIND(SERVER_DOWN))

/* X(enumerator, word in the format holter-events/1, events of its node that it explains, how long before them it can be). PANIC is a crash
 * of the kernel or of a daemon that resources need. KILLED is a crash of a Pacemaker daemon, which is restarted at once and stops no
 * resource. DEAF is a node that kept running, DEAD one that booted anew. DEAF, DEAD and LOAD are the weakest clues. */
#define CLUE_KINDS(X) \
	X(PAUSE, "paused", KIND(NODE_LOST), 0) \
	X(MEMORY, "out-of-memory", EXPLAINS_FAULT, 2 * CLOCK_MINUTE_MS) \
	X(PANIC, "crashed", EXPLAINS_FAULT, CLOCK_MINUTE_MS) \
	X(KILLED, "crashed", KIND(NODE_LOST) | KIND(PACEMAKER_STOPPED) | EXPLAINS_ATTEMPT, \
	  10 * CLOCK_SECOND_MS) \
	X(CRASH, "crashed", EXPLAINS_FAILURE, CLOCK_MINUTE_MS) \
	X(DISK, "disk", EXPLAINS_FAULT, 2 * CLOCK_MINUTE_MS) \
	X(WATCHDOG, "watchdog", KIND(NODE_LOST), CLOCK_MINUTE_MS) \
	X(NETWORK, "network-lost", KIND(NODE_LOST) | KIND(LINK_DOWN), 30 * CLOCK_SECOND_MS) \
	X(DEAF, "network-lost", KIND(NODE_LOST), 30 * CLOCK_SECOND_MS) \
	X(DEAD, "no-last-line", KIND(NODE_LOST), 0) \
	X(TOLD, "told-of-its-fencing", KIND(PACEMAKER_STOPPED), CLOCK_MINUTE_MS) \
	X(VERSION, "version-refused", KIND(PACEMAKER_STOPPED), CLOCK_MINUTE_MS) \
	X(DAEMON, "daemon-failed", KIND(PACEMAKER_STOPPED), CLOCK_MINUTE_MS) \
	X(STAYS, "stays-down", 0, 0) \
	X(AGENT, "fence-agent", KIND(FENCING_FAILED), CLOCK_MINUTE_MS) \
	X(TRIED, "fence-agent", EXPLAINS_FENCING, 10 * CLOCK_MINUTE_MS) \
	X(FENCING, "fencing-wanted", EXPLAINS_FENCING, 10 * CLOCK_MINUTE_MS) \
	X(DEVICE, "no-fence-device", 0, 0) \
	X(SETTINGS, "wrong-settings", KIND(START), CLOCK_MINUTE_MS) \
	X(SPLIT, "split-brain", 0, 0) \
	X(NAME, "name-not-resolved", EXPLAINS_CONNECTIONS, CLOCK_MINUTE_MS) \
	X(CERTIFICATE, "certificate", EXPLAINS_CONNECTIONS, CLOCK_MINUTE_MS) \
	X(SERVICE, "service-failed", KIND(SERVER_DOWN), 2 * CLOCK_MINUTE_MS) \
	X(EDITED, "file-edited", KIND(SERVER_DOWN) | KIND(BACKEND_DOWN) | KIND(CLIENTS_FAILED), 0) \
	X(MESSAGE, "message", 0, 0) \
	X(LOAD, "overloaded", EXPLAINS_ATTEMPT, 2 * CLOCK_MINUTE_MS) \
	X(BARRED, "kept-away", 0, 0) \
	X(COMMAND, "command", 0, 0)

#define X(id, ...) CLUE_##id,
enum clue_kind { CLUE_KINDS(X) CLUE_KIND_COUNT };
#undef X

/* Strings live as long as the time line, and are hostile. */
struct timeline_clue {
	enum clue_kind kind;
	int64_t at_ms;
	int64_t from_ms; /* the clue can explain events between these */
	int64_t to_ms;
	const char *node; /* the node that the clue is about; NULL: all */
	const char *text; /* a phrase: "out of memory: the kernel ended postgres" */
	uint64_t
		values; /* a hash of what it states beyond its kind: a device, a signal, a command */
	const char
		*process; /* CRASH, PANIC, KILLED: the program or unit that has exited, or NULL */
	const char *user; /* COMMAND: who ran it, or NULL */
	/* BARRED: the resource that may not run on the node; SERVICE: BACKEND/SERVER; EDITED: the backend; MESSAGE: its subject; or NULL. */
	const char *resource;
	const char *service; /* MESSAGE: the systemd unit that it is about, or NULL */
	const char *fences; /* the node whose fencing an operator requests in this line, or NULL */
	uint64_t explains; /* MESSAGE: events, each as 1 << enum timeline_kind */
	const char *by; /* the node whose clock gave the time */
	bool names_node; /* `text` has the node's name; other texts call it "it" */
	uint32_t source; /* the document */
	uint32_t count; /* how often the line was logged */
	struct log_quote quote;
};

/* Known facts about an event that rule out some clues. */
enum clue_known {
	CLUE_WAS_LATE = 1 << 0, /* the operation timed out: only then can load explain it */
	CLUE_WAS_TOLD = 1 << 1, /* its agent gave a reason of its own */
	CLUE_WAS_TRIED = 1 << 2, /* an earlier fencing failed, and its event names the device */
};

/* Equal for clues that state the same, wherever and whenever they were logged. Never 0. */
uint64_t clue_fact(const struct timeline_clue *clue);

const char *clue_kind_name(enum clue_kind kind);

/* The first kind with this name; CLUE_KIND_COUNT: there is none. */
enum clue_kind clue_kind_find(const char *name);

/* Whether the clue can explain an event of a kind. A command can explain any. */
bool clue_explains(const struct timeline_clue *clue, enum timeline_kind event);

/* Whether the clue is an edit of another backend than this one, which may be NULL. */
bool clue_is_other_backend(const struct timeline_clue *clue, const char *backend);

/* Sets to NULL the clues that are only effects of the others. */
void clues_drop_effects(const struct timeline_clue *of_kind[static CLUE_KIND_COUNT]);

/* Sorts clues by node and time, as clues_find() needs them, and drops those that another document repeats. Returns how many are left. */
size_t clues_sort(struct timeline_clue *clues, size_t count);

/* For qsort(3): by the time of the line. */
int clues_by_time(const void *a, const void *b);

/* Whether a message about the resource was logged on the node within a minute after a time. The clues are sorted. */
bool clues_have_message(const struct timeline_clue *clues, size_t count, const char *node,
			const char *resource, int64_t after_ms);

/* An event has at most this many reasons: if two are possible, both are given. */
#define CLUES_TOLD 2

/* The clues that an event gives as its reasons; the unused ones are NULL. */
struct clue_reasons {
	const char *items[CLUES_TOLD];
	uint64_t facts[CLUES_TOLD]; /* clue_fact() of each, or 0 */
};

bool clue_reasons_equal(const struct clue_reasons *a, const struct clue_reasons *b);

/* "REASON; REASON", or NULL if there is none. */
const char *clue_reasons_format(const struct clue_reasons *reasons, struct arena *arena);

/* The event to explain. */
struct clue_question {
	enum timeline_kind kind;
	const char *node;
	const char *resource; /* or NULL */
	const char *backend; /* if the resource is a server of HAProxy; else NULL */
	const char *agent; /* of the resource: "systemd:nginx"; NULL: unknown */
	int64_t at_ms;
	int64_t after_ms; /* when the same happened before: earlier clues explain that one */
	unsigned known; /* enum clue_known */
};

/* Finds the clues that can explain an event: the latest of each kind that is in time. Returns their number. */
size_t clues_find(const struct timeline_clue *clues, size_t count,
		  const struct clue_question *question,
		  const struct timeline_clue *found[static CLUES_TOLD]);
