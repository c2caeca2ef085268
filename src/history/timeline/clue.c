/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Matches log lines that may explain an event, such as an OOM kill, to that event by node and
 * time. */

#include "history/timeline/clue.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "history/timeline/failure_lines.h"
#include "history/timeline/sorted.h"

/* Clocks of nodes differ, and so do the moments at which nodes notice an event. */
#define SLACK_MS 2000
/* At most this many clues of a node are considered for one event. */
#define NEAR_MAX 32

static const struct {
	const char *name;
	uint64_t explains; /* 1 << enum timeline_kind */
} rows[] = {
#define X(id, name, explains, lasts_ms) { name, explains },
	CLUE_KINDS(X)
#undef X
};

uint64_t clue_fact(const struct timeline_clue *clue)
{
	return clue->values << 8 | (clue->kind + 1U);
}

const char *clue_kind_name(enum clue_kind kind)
{
	return rows[kind].name;
}

enum clue_kind clue_kind_find(const char *name)
{
	enum clue_kind kind = 0;
	while (kind < CLUE_KIND_COUNT && strcmp(rows[kind].name, name) != 0)
		kind++;
	return kind;
}

bool clue_explains(const struct timeline_clue *clue, enum timeline_kind event)
{
	return clue->kind == CLUE_COMMAND ||
	       KIND_IN(event, rows[clue->kind].explains | clue->explains);
}

int clues_by_time(const void *a, const void *b)
{
	const struct timeline_clue *x = a;
	const struct timeline_clue *y = b;
	return num_cmp(&x->at_ms, &y->at_ms);
}

static int clue_by_node_and_time(const void *a, const void *b)
{
	const struct timeline_clue *x = a;
	const struct timeline_clue *y = b;
	int order = sorted_compare_names(x->node, y->node);
	return order != 0 ? order : (x->from_ms > y->from_ms) - (x->from_ms < y->from_ms);
}

static bool clue_is_known(const struct timeline_clue *clues, size_t count,
			  const struct timeline_clue *clue)
{
	for (size_t i = count; i > 0 && count - i < NEAR_MAX; i--) {
		const struct timeline_clue *known = &clues[i - 1];
		if (sorted_compare_names(known->node, clue->node) != 0 ||
		    clue->from_ms - known->from_ms > SLACK_MS)
			return false;
		if (known->source != clue->source && clue_fact(known) == clue_fact(clue))
			return true;
	}
	return false;
}

size_t clues_sort(struct timeline_clue *clues, size_t count)
{
	size_t kept = 0;
	if (count > 1)
		qsort(clues, count, sizeof(*clues), clue_by_node_and_time);
	for (size_t i = 0; i < count; i++) {
		if (!clue_is_known(clues, kept, &clues[i]))
			clues[kept++] = clues[i];
	}
	return kept;
}

/* The number of clues up to this node and time. */
static size_t clue_count_before(const struct timeline_clue *clues, size_t count, const char *node,
				int64_t at_ms)
{
	const struct timeline_clue like = { .node = node, .from_ms = at_ms + 1 };
	return sorted_find(&like, clues, count, sizeof(like), clue_by_node_and_time);
}

bool clues_have_message(const struct timeline_clue *clues, size_t count, const char *node,
			const char *resource, int64_t after_ms)
{
	for (size_t i = clue_count_before(clues, count, node, after_ms);
	     i < count && sorted_compare_names(clues[i].node, node) == 0 &&
	     clues[i].from_ms <= after_ms + CLOCK_MINUTE_MS;
	     i++) {
		if (clues[i].kind == CLUE_MESSAGE && same_text(clues[i].resource, resource))
			return true;
	}
	return false;
}

/* Whether a message is about the resource in question. If its agent gave a reason, only a message about the same resource adds to that. */
static bool clue_is_about(const struct timeline_clue *clue, const struct clue_question *question)
{
	if (clue->resource != NULL && question->resource != NULL)
		return strcmp(clue->resource, question->resource) == 0;
	if (clue->service != NULL && question->resource != NULL)
		return failure_lines_is_service(slice_of(clue->service), question->resource,
						question->agent);
	return (question->known & CLUE_WAS_TOLD) == 0;
}

bool clue_is_other_backend(const struct timeline_clue *clue, const char *backend)
{
	if (clue->kind != CLUE_EDITED || clue->resource == NULL || backend == NULL)
		return false;
	return strcmp(clue->resource, backend) != 0;
}

/* Commands are reported separately. */
static bool clue_fits(const struct timeline_clue *clue, const struct clue_question *question)
{
	return clue->kind != CLUE_COMMAND && clue_explains(clue, question->kind) &&
	       !clue_is_other_backend(clue, question->backend) &&
	       clue->to_ms >= question->at_ms - SLACK_MS && clue->from_ms > question->after_ms &&
	       ((clue->kind != CLUE_MESSAGE && clue->kind != CLUE_SERVICE) ||
		clue_is_about(clue, question));
}

/* Stores the latest clue of each kind that is in time. One from before the event is better than one from just after it. */
static void clue_find_latest(const struct timeline_clue *clues, size_t count,
			     const struct clue_question *question, const char *node,
			     const struct timeline_clue *latest[static CLUE_KIND_COUNT])
{
	int64_t at_ms = question->at_ms;
	size_t end = clue_count_before(clues, count, node, at_ms + SLACK_MS);
	for (size_t i = end; i > 0 && end - i < NEAR_MAX; i--) {
		const struct timeline_clue *clue = &clues[i - 1];
		if (sorted_compare_names(clue->node, node) != 0)
			break;
		const struct timeline_clue *later = latest[clue->kind];
		bool better = later == NULL || (later->from_ms > at_ms && clue->from_ms <= at_ms);
		if (better && clue_fits(clue, question))
			latest[clue->kind] = clue;
	}
}

void clues_drop_effects(const struct timeline_clue *of_kind[static CLUE_KIND_COUNT])
{
	/* The kernel killed the process for lack of memory: its crash is an effect. */
	if (of_kind[CLUE_MEMORY] != NULL)
		of_kind[CLUE_PANIC] = of_kind[CLUE_KILLED] = of_kind[CLUE_CRASH] = NULL;
	/* When a machine or a daemon breaks down, others log messages about it: only an earlier message can be the cause. */
	const struct timeline_clue *message = of_kind[CLUE_MESSAGE];
	for (int kind = 0; kind < CLUE_DEAF && message != NULL; kind++) {
		if (of_kind[kind] != NULL && of_kind[kind]->from_ms <= message->from_ms)
			of_kind[CLUE_MESSAGE] = NULL;
	}
	/* A machine that was paused, or had no network, has lost the others, too. */
	for (int kind = 0; kind < CLUE_LOAD; kind++) {
		if (of_kind[kind] == NULL || (kind >= CLUE_DEAD && kind != CLUE_MESSAGE))
			continue;
		of_kind[CLUE_DEAD] = NULL;
		if (kind != CLUE_DEAF)
			of_kind[CLUE_DEAF] = NULL;
	}
	/* Load is the reason only if there is no other. */
	for (int kind = 0; kind < CLUE_LOAD; kind++) {
		if (of_kind[kind] != NULL)
			of_kind[CLUE_LOAD] = NULL;
	}
	/* A daemon ends when it learns of its node's fencing, or when the cluster refuses it. */
	if (of_kind[CLUE_TOLD] != NULL || of_kind[CLUE_VERSION] != NULL ||
	    of_kind[CLUE_MESSAGE] != NULL)
		of_kind[CLUE_DAEMON] = NULL;
}

size_t clues_find(const struct timeline_clue *clues, size_t count,
		  const struct clue_question *question,
		  const struct timeline_clue *found[static CLUES_TOLD])
{
	const struct timeline_clue *latest[CLUE_KIND_COUNT] = { NULL };
	size_t reasons = 0;
	if (count == 0 || question->node == NULL)
		return 0;
	clue_find_latest(clues, count, question, question->node, latest);
	clue_find_latest(clues, count, question, NULL, latest);
	if ((question->known & CLUE_WAS_LATE) == 0)
		latest[CLUE_LOAD] = NULL;
	if ((question->known & CLUE_WAS_TOLD) != 0)
		latest[CLUE_KILLED] = NULL;
	if ((question->known & CLUE_WAS_TRIED) != 0)
		latest[CLUE_TRIED] = NULL;
	clues_drop_effects(latest);
	for (size_t i = 0; i < CLUE_KIND_COUNT && reasons < CLUES_TOLD; i++) {
		if (latest[i] != NULL)
			found[reasons++] = latest[i];
	}
	return reasons;
}

bool clue_reasons_equal(const struct clue_reasons *a, const struct clue_reasons *b)
{
	return memcmp(a->facts, b->facts, sizeof(a->facts)) == 0;
}

const char *clue_reasons_format(const struct clue_reasons *reasons, struct arena *arena)
{
	const char *text = reasons->items[0];
	for (size_t i = 1; i < CLUES_TOLD && reasons->items[i] != NULL; i++)
		text = arena_printf(arena, "%s; %s", text, reasons->items[i]);
	return text;
}
