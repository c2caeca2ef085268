/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Simulates Pacemaker executing a transition graph, to find when each action starts and ends. */

#include "actions/interruption/graph_run.h"

#include "base/arena.h"

/* Time for the scheduler to compute the rest of an aborted graph. */
#define ANEW_MS 30

struct entry {
	int64_t key;
	uint32_t action;
};

struct heap {
	struct entry *entries; /* room for each action */
	size_t count;
};

struct graph_run {
	const struct transition *transition;
	const struct taking *takings;
	struct graph_run_step *steps;
	uint32_t *missing; /* how many inputs each action still waits for */
	uint32_t *first_later; /* actions that wait for i begin at later[first_later[i]] */
	uint32_t *later;
	struct heap free; /* may begin regardless of the limits */
	struct heap ready; /* may begin within the limits */
	struct heap running; /* by their end */
	struct moment now; /* end of the latest action that takes time */
	bool aborted;
};

static bool graph_run_is_before(const struct entry *a, const struct entry *b)
{
	return a->key != b->key ? a->key < b->key : a->action < b->action;
}

static void graph_run_heap_push(struct heap *heap, int64_t key, uint32_t action)
{
	const struct entry entry = { key, action };
	size_t i = heap->count++;
	for (; i > 0 && graph_run_is_before(&entry, &heap->entries[(i - 1) / 2]); i = (i - 1) / 2)
		heap->entries[i] = heap->entries[(i - 1) / 2];
	heap->entries[i] = entry;
}

static struct entry graph_run_heap_pop(struct heap *heap)
{
	const struct entry first = heap->entries[0];
	const struct entry moved = heap->entries[--heap->count];
	size_t i = 0;
	for (size_t child = 1; child < heap->count; child = 2 * i + 1) {
		if (child + 1 < heap->count &&
		    graph_run_is_before(&heap->entries[child + 1], &heap->entries[child]))
			child++;
		if (!graph_run_is_before(&heap->entries[child], &moved))
			break;
		heap->entries[i] = heap->entries[child];
		i = child;
	}
	heap->entries[i] = moved;
	return first;
}

/* All inputs of the action have ended. */
static void graph_run_release_action(struct graph_run *c, uint32_t i)
{
	const struct transition_action *action = &c->transition->actions[i];
	graph_run_heap_push(action->joins || action->urgent ? &c->free : &c->ready, i, i);
}

static void graph_run_end_action(struct graph_run *c, uint32_t i)
{
	for (uint32_t k = c->first_later[i]; k < c->first_later[i + 1]; k++) {
		uint32_t later = c->later[k];
		if (--c->missing[later] > 0)
			continue;
		c->steps[later].begin_ms = c->now.ms;
		c->steps[later].end.guessed_ms = c->steps[i].end.guessed_ms;
		graph_run_release_action(c, later);
	}
}

static void graph_run_begin_action(struct graph_run *c, uint32_t i)
{
	struct graph_run_step *step = &c->steps[i];
	/* An action that had to wait for a place depends on the one that ended last. */
	if (step->begin_ms < c->now.ms)
		step->end.guessed_ms = c->now.guessed_ms;
	step->begin_ms = c->now.ms;
	step->begin_guessed = step->end.guessed_ms >= 0;
	step->end.ms = c->now.ms + c->takings[i].ms;
	if (c->takings[i].guessed)
		step->end.guessed_ms = step->end.ms;
	step->ran = true;
	if (c->transition->actions[i].joins)
		graph_run_end_action(c, i);
	else
		graph_run_heap_push(&c->running, step->end.ms, i);
}

static bool graph_run_has_room(const struct graph_run *c)
{
	int64_t limit = c->transition->batch_limit;
	return limit <= 0 || (int64_t)c->running.count < limit;
}

static void graph_run_begin_all(struct graph_run *c)
{
	while (c->free.count > 0 || (!c->aborted && c->ready.count > 0 && graph_run_has_room(c)))
		graph_run_begin_action(
			c, graph_run_heap_pop(c->free.count > 0 ? &c->free : &c->ready).action);
}

static void graph_run_end_next(struct graph_run *c)
{
	const struct entry next = graph_run_heap_pop(&c->running);
	const struct transition_action *action = &c->transition->actions[next.action];
	c->now = c->steps[next.action].end;
	c->aborted = c->aborted ||
		     (action->scores && action->work >= WORK_START && action->work <= WORK_DEMOTE);
	graph_run_end_action(c, next.action);
}

/* Inverts the lists of inputs: for each action, those that wait for it. */
static void graph_run_find_later(struct graph_run *c, struct arena *arena)
{
	const struct transition *t = c->transition;
	size_t inputs = 0;
	for (size_t i = 0; i < t->count; i++) {
		c->missing[i] = t->actions[i].after_count;
		inputs += t->actions[i].after_count;
		for (uint32_t k = 0; k < t->actions[i].after_count; k++)
			c->first_later[t->actions[i].after[k] + 1]++;
	}
	c->later = arena_array(arena, inputs + 1, sizeof(*c->later));
	for (size_t i = 0; i < t->count; i++)
		c->first_later[i + 1] += c->first_later[i];
	uint32_t *next = arena_copy(arena, c->first_later, t->count + 1, sizeof(*next));
	for (uint32_t i = 0; i < t->count; i++) {
		for (uint32_t k = 0; k < t->actions[i].after_count; k++)
			c->later[next[t->actions[i].after[k]]++] = i;
	}
}

struct moment graph_run(const struct transition *transition, const struct taking *takings,
			struct moment begin, struct graph_run_step *steps)
{
	struct arena *arena = arena_new();
	size_t room = transition->count + 1;
	struct graph_run c = {
		.transition = transition,
		.takings = takings,
		.steps = steps,
		.missing = arena_array(arena, room, sizeof(uint32_t)),
		.first_later = arena_array(arena, room + 1, sizeof(uint32_t)),
		.free.entries = arena_array(arena, room, sizeof(struct entry)),
		.ready.entries = arena_array(arena, room, sizeof(struct entry)),
		.running.entries = arena_array(arena, room, sizeof(struct entry)),
		.now = begin,
	};
	graph_run_find_later(&c, arena);
	for (uint32_t i = 0; i < transition->count; i++) {
		steps[i] = (struct graph_run_step){ .begin_ms = begin.ms, .end = begin };
		if (c.missing[i] == 0)
			graph_run_release_action(&c, i);
	}
	graph_run_begin_all(&c);
	while (c.running.count > 0 || c.ready.count > 0) {
		if (c.running.count > 0) {
			graph_run_end_next(&c);
		} else {
			c.aborted = false;
			c.now.ms += ANEW_MS;
		}
		graph_run_begin_all(&c);
	}
	arena_free(arena);
	return c.now;
}
