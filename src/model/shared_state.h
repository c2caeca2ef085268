/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a team's holters share beyond an action's note: acknowledgments, and who owns each override.
 * It is one private node attribute, so the rule of model/action_note.h applies: it is hostile, and
 * decides only what screens say. The format is in doc/formats/README.md. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;
struct bytes;
struct cluster;

#define SHARED_STATE_ATTRIBUTE "holter-shared"

/* In bytes. pacemaker-attrd sends all copies in one reply, which libqb limits to 128 kB. */
#define SHARED_STATE_SIZE_MAX 8192

enum shared_kind { SHARED_ACK, SHARED_OVERRIDE, SHARED_KIND_COUNT };

enum shared_cover {
	SHARED_COVERS_NOT,
	SHARED_MAY_COVER, /* holter cannot tell whether the incident began before it */
	SHARED_COVERS,
	SHARED_OUTGROWN, /* its incident has been worse since; only in an entry */
};

/* Texts are never NULL. Times are by the wall clock of the operator's host. */
struct shared_entry {
	enum shared_kind kind;
	int64_t from_ms; /* when it was given, or the action began */
	int64_t until_ms; /* when it expires, or the action ended */
	const char *user;
	const char *reason;
	const char *what; /* the problem as CODE:SUBJECT, or action_note_request() */
	const char *settings; /* the overrides that it is about, as in action_note.changed */
	int64_t epoch; /* of the CIB, up to which nobody has changed these; 0: unknown */

	/* How bad the acknowledged incident was. */
	struct shared_harm {
		int64_t severity;
		int64_t services;
		int64_t percent; /* of requests that were failing; 0: none were counted */
		int64_t causes;
	} harm;

	/* The reader's own memory, which is not in the attribute (shared_ack_follow()). */
	enum shared_cover cover;
	const char *incident; /* the id of the one that it covers, or NULL */
};

/* A problem that needs the CIB, a simulation or request counts appears this long after a start at
 * most, and is then dated as if it were new. */
#define SHARED_STATE_LEARNING_MS 30000

struct shared_state {
	int64_t revision; /* 0: there is no state */
	struct shared_entry *entries; /* the newest first */
	size_t count;
	/* These are the reader's own, and not in the attribute. */
	int64_t epoch; /* of the CIB now */
	int64_t watched_ms; /* since when it has been polling, or 0 */
};

/* An acknowledgment, its removal, or the end of an action. Texts may be NULL. */
struct shared_change {
	const struct shared_entry *added;
	size_t added_count;
	bool is_ahead; /* it is an acknowledgment of a problem that is not active */
	const char *code; /* ends the acknowledgments of this problem */
	const char *subject; /* NULL: with any subject */
	const char *user; /* another login's end only if a removal names their problem in full */
	const char *settings; /* that the action has changed; earlier entries lose them */
	int64_t from_epoch; /* the CIB's, before and after the action */
	int64_t to_epoch;
};

/* Anything that is no state of this version gives an empty one. Invalid entries are skipped. */
struct shared_state shared_state_parse(const char *value, struct arena *arena);

/* It can be longer than SHARED_STATE_SIZE_MAX, and no reader would accept that. */
const char *shared_state_format(const struct shared_state *state, struct arena *arena);

/* The same revision with the change, and without what has expired. Applying it twice changes
 * nothing more, so a writer can check for a lost update. */
struct shared_state shared_state_apply(const struct shared_state *state,
				       const struct shared_change *change, int64_t now_ms,
				       struct arena *arena);

/* An acknowledgment that the change was to remove, but that is another login's; or NULL. */
const struct shared_entry *shared_state_find_spared(const struct shared_state *state,
						    const struct shared_change *change);

/* The copy with the highest revision in the output of `attrd_updater --query --all`, or NULL. */
const char *shared_state_find_newest(const struct bytes *answer, struct arena *arena);

/* That of the cluster's CIB; 0: unknown. */
int64_t shared_state_epoch(const struct cluster *cluster);

/* Whether the entry is about the configuration, which only holter has changed since. */
bool shared_state_is_untouched(const struct shared_state *state, const struct shared_entry *entry);
