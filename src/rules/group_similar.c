/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds similar problems, so that one line reports them all: when a node is lost, each of its 13 servers is down. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "rules/problems.h"
#include "wording/sentence.h"

/* One line for this many problems is easier to read than all of them. If they have one reason, two are enough. */
#define CROWD_LEAST              3
#define CROWD_LEAST_OF_ONE_CAUSE 2

/* A problem is compared with this many crowds, the latest ones. If there are more, few problems are alike. */
#define CROWDS_TRIED 8

struct crowd {
	size_t first;
	size_t last;
	enum likeness likeness; /* of its members; UNLIKE: it has one */
};

struct met {
	struct crowd crowds[CROWDS_TRIED];
	size_t count;
};

static enum likeness group_similar_compare(const struct problem *a, const struct problem *b)
{
	bool same = a->severity == b->severity && a->id == b->id &&
		    (a->acked_until_ms > 0) == (b->acked_until_ms > 0);
	return same ? sentence_compare(&a->said, &b->said) : UNLIKE;
}

/* Adds a problem to the crowd of similar ones, or begins a crowd. */
static void group_similar_join_crowd(const struct problem *items, struct problem_crowd *crowds,
				     struct met *met, size_t cause)
{
	size_t tried = met->count < CROWDS_TRIED ? met->count : CROWDS_TRIED;
	for (size_t i = 0; i < tried; i++) {
		struct crowd *crowd = &met->crowds[i];
		enum likeness likeness = group_similar_compare(&items[crowd->first], &items[cause]);
		if (likeness == UNLIKE ||
		    (crowd->likeness != UNLIKE && crowd->likeness != likeness))
			continue;
		crowd->likeness = likeness;
		crowds[cause].first = crowd->first;
		crowds[crowd->last].next = cause;
		crowds[crowd->first].size++;
		crowd->last = cause;
		return;
	}
	met->crowds[met->count++ % CROWDS_TRIED] = (struct crowd){ cause, cause, UNLIKE };
}

/* Describes all problems of a crowd in one sentence. */
static void group_similar_describe(const struct problem *items, struct problem_crowd *crowds,
				   size_t first, struct arena *arena)
{
	size_t count = crowds[first].size;
	const struct statement **all = arena_array(arena, count, sizeof(const struct statement *));
	for (size_t i = 0, next = first; i < count; i++, next = crowds[next].next)
		all[i] = &items[next].said;
	struct statement *statement = arena_alloc(arena, sizeof(*statement));
	*statement = sentence_merge(all, count, sentence_compare(all[0], all[1]), arena);
	crowds[first].said = statement;
	crowds[first].words = sentence_whole(statement, arena);
}

static size_t group_similar_least_size(const struct problem *items,
				       const struct problem_crowd *crowds, size_t first)
{
	const struct problem *a = &items[first];
	const struct problem *b = crowds[first].size < 2 ? a : &items[crowds[first].next];
	return same_text(a->said.why, b->said.why) ? CROWD_LEAST_OF_ONE_CAUSE : CROWD_LEAST;
}

void group_similar_find(struct problems *problems, struct arena *arena)
{
	const struct problem *items = problems->items;
	struct problem_crowd *crowds = arena_array(arena, problems->count, sizeof(*crowds));
	struct met met = { .count = 0 };
	for (size_t i = 0; i < problems->count; i++) {
		crowds[i] = (struct problem_crowd){ i, PROBLEM_NO_CAUSE, 1, NULL, NULL };
		if (items[i].cause == PROBLEM_NO_CAUSE)
			group_similar_join_crowd(items, crowds, &met, i);
	}
	memset(problems->lines, 0, sizeof(problems->lines));
	for (size_t i = 0; i < problems->count; i++) {
		size_t first = crowds[i].first;
		if (first == i && crowds[i].size >= group_similar_least_size(items, crowds, i) &&
		    crowds[i].size > 1)
			group_similar_describe(items, crowds, i, arena);
		else if (first == i || crowds[first].words == NULL)
			crowds[i].size = 1;
		else
			crowds[i].size = crowds[first].size;
		if (items[i].cause == PROBLEM_NO_CAUSE && (first == i || crowds[i].size == 1))
			problems->lines[items[i].severity]++;
	}
	problems->crowds = crowds;
}
