/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Estimates each node's clock error from events that several nodes recorded. */

#include "history/clocks/clocks.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"

/* Clocks that differ by less count as right: an action can be recorded this late. */
#define RIGHT_MS ((int64_t)5000)
/* A node that was away can report its actions later: its clock counts as behind only after two
 * samples, and by more than a minute. */
#define BEHIND_MS  ((int64_t)60000)
#define QUARTER_MS ((int64_t)15 * 60 * 1000)
/* The greatest difference between two time zones. */
#define ZONES_MS ((int64_t)26 * 3600 * 1000)

/* The limits of a clock's error at a time by that clock: how far it was ahead, below 0: behind. */
struct clock_sample {
	const char *node;
	int64_t at_ms;
	int64_t least_ms;
	int64_t most_ms;
	size_t count; /* of samples that were merged into this one */
};

struct clock_mark {
	const char *what;
	const char *node;
	int64_t at_ms;
};

void clocks_done(struct clocks *clocks)
{
	vec_done(&clocks->samples);
	vec_done(&clocks->marks);
}

void clocks_add_sample(struct clocks *clocks, const char *node, int64_t at_ms, int64_t from_ms,
		       int64_t to_ms)
{
	VEC_ADD(&clocks->samples, struct clock_sample, .node = node, .at_ms = at_ms,
		.least_ms = at_ms - to_ms,
		.most_ms = from_ms == INT64_MIN ? CLOCK_END_MS : at_ms - from_ms, .count = 1);
}

void clocks_add_mark(struct clocks *clocks, const char *what, const char *node, int64_t at_ms)
{
	VEC_ADD(&clocks->marks, struct clock_mark, what, node, at_ms);
}

static int clocks_by_node_and_time(const void *a, const void *b)
{
	const struct clock_sample *x = a;
	const struct clock_sample *y = b;
	if (x->node != y->node)
		return strcmp(x->node, y->node);
	return (x->at_ms > y->at_ms) - (x->at_ms < y->at_ms);
}

/* Merges samples that agree. If two do not, the clock was set between them. */
static void clocks_merge(struct vec *samples)
{
	struct clock_sample *items = samples->items;
	size_t kept = 0;
	vec_sort(samples, sizeof(*items), clocks_by_node_and_time);
	for (size_t i = 0; i < samples->count; i++) {
		struct clock_sample *last = kept > 0 ? &items[kept - 1] : NULL;
		if (last == NULL || last->node != items[i].node ||
		    items[i].least_ms > last->most_ms + RIGHT_MS ||
		    items[i].most_ms < last->least_ms - RIGHT_MS) {
			items[kept++] = items[i];
			continue;
		}
		last->least_ms = MAX(last->least_ms, items[i].least_ms);
		last->most_ms = MIN(last->most_ms, items[i].most_ms);
		last->count++;
	}
	samples->count = kept;
}

/* The error of the clock: above 0 if it was ahead, below 0 if it was behind, 0 if it may have been right. */
static int64_t clocks_sample_off_ms(const struct clock_sample *sample)
{
	int64_t least_ms = sample->least_ms;
	int64_t most_ms = sample->most_ms;
	bool exact = most_ms < least_ms + 2 * RIGHT_MS;
	if (least_ms > RIGHT_MS)
		return exact ? (least_ms + most_ms) / 2 : least_ms;
	if (exact && most_ms < -RIGHT_MS)
		return (least_ms + most_ms) / 2;
	return most_ms < -BEHIND_MS && sample->count > 1 ? most_ms : 0;
}

/* From the last sample before that time, or from the first one. */
int64_t clocks_off_ms(const struct clocks *clocks, const char *node, int64_t at_ms)
{
	const struct clock_sample *found = NULL;
	if (node == NULL)
		return 0;
	VEC_FOREACH (const struct clock_sample, sample, &clocks->samples) {
		if (sample->node == node && (found == NULL || sample->at_ms <= at_ms))
			found = sample;
	}
	return found == NULL ? 0 : clocks_sample_off_ms(found);
}

static int clocks_by_what(const void *a, const void *b)
{
	const struct clock_mark *x = a;
	const struct clock_mark *y = b;
	int order = x->what == y->what ? 0 : strcmp(x->what, y->what);
	return order != 0 ? order : strcmp(x->node, y->node);
}

/* Marks show how the clocks of two nodes differ, but not which one is wrong: the first one by name that is not known to be wrong counts as
 * right. */
static void clocks_apply_marks(struct clocks *clocks)
{
	struct clock_mark *marks = clocks->marks.items;
	struct clocks implied = { 0 };
	vec_sort(&clocks->marks, sizeof(*marks), clocks_by_what);
	for (size_t i = 0, end; i < clocks->marks.count; i = end) {
		const struct clock_mark *right = NULL;
		for (end = i; end < clocks->marks.count && marks[end].what == marks[i].what;
		     end++) {
			if (right == NULL &&
			    clocks_off_ms(clocks, marks[end].node, marks[end].at_ms) == 0)
				right = &marks[end];
		}
		for (size_t k = i; right != NULL && k < end; k++) {
			if (marks[k].node != right->node)
				clocks_add_sample(&implied, marks[k].node, marks[k].at_ms,
						  right->at_ms - CLOCK_SECOND_MS,
						  right->at_ms + CLOCK_SECOND_MS);
		}
	}
	VEC_FOREACH (const struct clock_sample, sample, &implied.samples)
		VEC_PUSH(&clocks->samples, struct clock_sample, *sample);
	clocks_done(&implied);
	clocks_merge(&clocks->samples);
}

bool clocks_settle(struct clocks *clocks)
{
	clocks_merge(&clocks->samples);
	clocks_apply_marks(clocks);
	bool wrong = false;
	VEC_FOREACH (const struct clock_sample, sample, &clocks->samples)
		wrong = wrong || clocks_sample_off_ms(sample) != 0;
	return wrong;
}

void clocks_list_wrong(const struct clocks *clocks, struct arena *arena, struct vec *sentences)
{
	VEC_FOREACH (const struct clock_sample, sample, &clocks->samples) {
		int64_t off = clocks_sample_off_ms(sample);
		if (off == 0)
			continue;
		/* Time zones differ by quarters of an hour, and some logs do not name theirs. */
		bool is_zone = llabs(off) <= ZONES_MS &&
			       (llabs(off) + RIGHT_MS) % QUARTER_MS <= 2 * RIGHT_MS;
		VEC_PUSH(
			sentences, const char *,
			arena_printf(arena, "%s's clock was %s %s%s; its timestamps were corrected",
				     sample->node, CLOCK_DURATION((llabs(off) + 500) / 1000 * 1000),
				     off > 0 ? "ahead" : "behind",
				     is_zone ? " or in another time zone" : ""));
	}
}
