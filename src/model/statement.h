/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A statement about an entity, in parts, so that no code has to parse a sentence.
 * diagnosis/wording/sentence.h joins as many parts as there is room for, and puts several entities
 * into one sentence if the same is true of each. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;
struct bytes;

/* X(enumerator, of one entity, of several) */
#define VERBS(X) \
	X(VERB_NONE, "", "") \
	X(VERB_COLON, ":", ":") /* the state is a sentence of its own */ \
	X(VERB_IS, "is", "are") \
	X(VERB_IS_NOT, "is not", "are not") \
	X(VERB_IS_NO_LONGER, "is no longer", "are no longer") \
	X(VERB_WAS, "was", "were") \
	X(VERB_WAS_NOT, "was not", "were not") \
	X(VERB_HAS, "has", "have") \
	X(VERB_HAD, "had", "had") \
	X(VERB_DOES_NOT, "does not", "do not") \
	X(VERB_CAN, "can", "can") \
	X(VERB_CANNOT, "cannot", "cannot") \
	X(VERB_LEAVES, "leaves", "leave") \
	X(VERB_MAY, "may", "may") \
	X(VERB_MUST_NOT, "must not", "must not") \
	X(VERB_FAILED, "failed", "failed") \
	X(VERB_KEEPS, "keeps", "keep") \
	X(VERB_NEEDS, "needs", "need") \
	X(VERB_REPORTS, "reports", "report") \
	X(VERB_RUNS, "runs", "run") \
	X(VERB_STARTS, "starts", "start") \
	X(VERB_WAITS, "waits", "wait") \
	X(VERB_WENT, "went", "went") \
	X(VERB_WORKS, "works", "work") \
	X(VERB_WOULD, "would", "would")

#define X(id, ...) id,
enum verb { VERBS(X) VERB_COUNT };
#undef X

struct names {
	const char *const *items;
	size_t count;
};

/* "a", "a and b", "a, b and 3 more"; "" for none. */
const char *statement_list_names(const struct names *names, size_t most, struct arena *arena);

/* The same with a name in front, which may be NULL, and with `last` in place of " and ". */
void statement_append_names(struct bytes *out, const char *first, const struct names *others,
			    size_t most, const char *last);

/* A sentence is "KIND NAME VERB STATE on LOCATION (REASON): WHY; MISSED are down; THEN", or "… from
 * FROM to LOCATION …". All but the state may be missing. */
struct statement {
	const char *kind; /* a noun, if the name does not make it clear: "backend" */
	const char *kinds; /* `kind` for several entities; NULL: with an "s" */
	const char *name;
	enum verb verb;
	const char *state; /* must fit several entities, too: "down", not "down on its node" */
	const char *states; /* plural of `state` if that has a verb, or NULL */
	const char *past; /* what remains true of a `state` with a verb once it is over, or NULL */
	int64_t some; /* "SOME of ALL STATE"; added up for several entities */
	int64_t all; /* 0: the state has no numbers */
	const char *from; /* a node that it has left or may not use */
	const char *location; /* a node */
	bool to_location; /* "to LOCATION" without a `from`, too: "is pinned to node1" */
	/* as written by an agent or a tool: never changed, and only cut at its end */
	const char *reason;
	const char *why;
	const char *whys; /* `why` for several entities; NULL: `why` fits them, too */
	bool is_effect; /* `why` says what follows from it, and not what causes it */
	bool is_dated; /* the state says how long it has lasted, so no age follows */
	struct names missed; /* entities that are down for users because of this */
	bool is_down; /* the entity itself is down, so `missed` are "also" down */
	const char *then; /* a further fact */
	bool either; /* one of them is enough: "losing node1 or node2 would …" */
	bool each; /* the numbers are for each entity: "have lost 1 of 3 servers each" */
	struct names also; /* other entities with the same statement */
	struct names also_on; /* other nodes with the same statement */
};
