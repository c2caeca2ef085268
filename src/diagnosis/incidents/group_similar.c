/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds similar problems, so that one line reports them all: when a node is lost, each of its 13 servers is down. */

#include "diagnosis/incidents/group_similar.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"
#include "model/problem.h"
#include "model/reason.h"

/* One line for this many problems is easier to read than all of them. If they have one reason, two are enough. */
#define GROUP_LEAST              3
#define GROUP_LEAST_OF_ONE_CAUSE 2

/* Similar problems have the same location or the same name. */
enum similar_key { KEY_LOCATION, KEY_NAME, KEY_COUNT };

/* A problem is compared with this many groups of each key, the latest ones. If there are more, few problems are alike. */
#define GROUPS_TRIED 8

struct similar_group {
	size_t last;
	enum likeness likeness; /* of its members; UNLIKE: it has one */
	size_t earlier[KEY_COUNT]; /* the group before it with the same key, or MAP_NONE */
};

/* A group is known by its first problem. */
struct met {
	struct similar_group *groups;
	struct map latest[KEY_COUNT];
};

static enum likeness group_similar_compare(const struct problem *a, const struct problem *b)
{
	bool same = a->severity == b->severity && a->id == b->id && a->incident == b->incident &&
		    (a->acked_until_ms > 0) == (b->acked_until_ms > 0);
	return same ? sentence_compare(&a->statement, &b->statement) : UNLIKE;
}

/* The earliest group that a problem fits, among the one at `at` and those before it. */
static size_t group_similar_search(const struct problem *items, const struct met *met, size_t cause,
				   enum similar_key key, size_t at)
{
	size_t first = cause;
	for (size_t tried = 0; at != MAP_NONE && tried < GROUPS_TRIED; tried++) {
		const struct similar_group *group = &met->groups[at];
		const enum likeness likeness = group_similar_compare(&items[at], &items[cause]);
		if (likeness != UNLIKE &&
		    (group->likeness == UNLIKE || group->likeness == likeness))
			first = at;
		at = group->earlier[key];
	}
	return first;
}

/* Adds a problem to the group of similar ones, or begins a group. */
static void group_similar_join(const struct problem *items, struct problem_group *groups,
			       struct met *met, size_t cause)
{
	const struct statement *statement = &items[cause].statement;
	const char *const keys[KEY_COUNT] = {
		[KEY_LOCATION] = text_or(statement->from, text_or(statement->location, "")),
		[KEY_NAME] = text_or(statement->name, ""),
	};
	struct similar_group own = { .last = cause };
	size_t first = cause;
	for (enum similar_key key = 0; key < KEY_COUNT; key++) {
		own.earlier[key] = map_get(&met->latest[key], keys[key]);
		const size_t found = group_similar_search(items, met, cause, key, own.earlier[key]);
		first = MIN(first, found);
	}
	if (first == cause) {
		met->groups[cause] = own;
		map_set(&met->latest[KEY_LOCATION], keys[KEY_LOCATION], cause);
		map_set(&met->latest[KEY_NAME], keys[KEY_NAME], cause);
		return;
	}
	struct similar_group *group = &met->groups[first];
	group->likeness = group_similar_compare(&items[first], &items[cause]);
	groups[cause].first = first;
	groups[group->last].next = cause;
	groups[first].size++;
	group->last = cause;
}

/* Reasons differ in times, addresses and process IDs, and some hosts have not reported yet. The
 * first one that is known then stands for the group. */
static void group_similar_keep_reason(const struct problem *items,
				      const struct problem_group *groups, size_t first,
				      struct statement *merged, struct arena *arena)
{
	for (size_t i = first; i != PROBLEM_NO_CAUSE; i = groups[i].next) {
		const struct reason *reason = items[i].reason;
		if (reason == NULL || reason->kind == REASON_UNKNOWN || reason->text == NULL)
			continue;
		const bool is_further = items[i].statement.reason != reason->text;
		const char **part = is_further ? &merged->then : &merged->reason;
		const char *where = merged->also_on.count > 0 ? reason->node : reason->name;
		if (*part != NULL || same_text(merged->why, reason->text))
			return;
		/* The reason of a problem that is under way names its node. */
		*part = where == NULL || items[i].under_way
				? reason->text
				: arena_printf(arena, "%s: %s", where, reason->text);
		return;
	}
}

/* Describes all problems of a group in one sentence. */
static void group_similar_describe(const struct problem *items, struct problem_group *groups,
				   size_t first, struct arena *arena)
{
	size_t count = groups[first].size;
	const struct statement **all = arena_array(arena, count, sizeof(const struct statement *));
	for (size_t i = 0, next = first; i < count; i++, next = groups[next].next)
		all[i] = &items[next].statement;
	struct statement *statement = arena_alloc(arena, sizeof(*statement));
	*statement = sentence_merge(all, count, sentence_compare(all[0], all[1]), arena);
	group_similar_keep_reason(items, groups, first, statement, arena);
	groups[first].statement = statement;
	groups[first].words = sentence_whole(statement, arena);
}

static size_t group_similar_least_size(const struct problem *items,
				       const struct problem_group *groups, size_t first)
{
	const struct problem *a = &items[first];
	const struct problem *b = &items[groups[first].next];
	return same_text(a->statement.why, b->statement.why) ? GROUP_LEAST_OF_ONE_CAUSE
							     : GROUP_LEAST;
}

void group_similar_find(struct problems *problems, struct arena *arena)
{
	const struct problem *items = problems->items;
	struct problem_group *groups = arena_array(arena, problems->count, sizeof(*groups));
	struct met met = { .groups =
				   xreallocarray(NULL, problems->count + 1, sizeof(*met.groups)) };
	for (size_t i = 0; i < problems->count; i++) {
		groups[i] = (struct problem_group){ i, PROBLEM_NO_CAUSE, 1, NULL, NULL };
		if (items[i].cause == PROBLEM_NO_CAUSE)
			group_similar_join(items, groups, &met, i);
	}
	free(met.groups);
	map_done(&met.latest[KEY_LOCATION]);
	map_done(&met.latest[KEY_NAME]);
	memset(problems->lines, 0, sizeof(problems->lines));
	for (size_t i = 0; i < problems->count; i++) {
		size_t first = groups[i].first;
		if (first == i && groups[i].size > 1 &&
		    groups[i].size >= group_similar_least_size(items, groups, i))
			group_similar_describe(items, groups, i, arena);
		else if (first == i || groups[first].words == NULL)
			groups[i].size = 1;
		else
			groups[i].size = groups[first].size;
		if (items[i].cause == PROBLEM_NO_CAUSE && (first == i || groups[i].size == 1))
			problems->lines[items[i].severity]++;
	}
	problems->groups = groups;
}
