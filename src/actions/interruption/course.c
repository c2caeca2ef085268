/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/interruption/course.h"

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

struct course {
	const struct transition *transition;
	const struct taking *takings;
	struct course_step *steps;
	uint32_t *missing; /* how many inputs each action still waits for */
	uint32_t *first_later; /* actions that wait for i begin at later[first_later[i]] */
	uint32_t *later;
	struct heap free; /* may begin regardless of the limits */
	struct heap ready; /* may begin within the limits */
	struct heap running; /* by their end */
	struct moment now; /* end of the latest action that takes time */
	bool aborted;
};

static bool course_is_before(const struct entry *a, const struct entry *b)
{
	return a->key != b->key ? a->key < b->key : a->action < b->action;
}

static void course_heap_push(struct heap *heap, int64_t key, uint32_t action)
{
	const struct entry entry = { key, action };
	size_t i = heap->count++;
	for (; i > 0 && course_is_before(&entry, &heap->entries[(i - 1) / 2]); i = (i - 1) / 2)
		heap->entries[i] = heap->entries[(i - 1) / 2];
	heap->entries[i] = entry;
}

static struct entry course_heap_pop(struct heap *heap)
{
	const struct entry first = heap->entries[0];
	const struct entry moved = heap->entries[--heap->count];
	size_t i = 0;
	for (size_t child = 1; child < heap->count; child = 2 * i + 1) {
		if (child + 1 < heap->count &&
		    course_is_before(&heap->entries[child + 1], &heap->entries[child]))
			child++;
		if (!course_is_before(&heap->entries[child], &moved))
			break;
		heap->entries[i] = heap->entries[child];
		i = child;
	}
	heap->entries[i] = moved;
	return first;
}

/* All inputs of the action have ended. */
static void course_release_action(struct course *c, uint32_t i)
{
	const struct transition_action *action = &c->transition->actions[i];
	course_heap_push(action->joins || action->urgent ? &c->free : &c->ready, i, i);
}

static void course_end_action(struct course *c, uint32_t i)
{
	for (uint32_t k = c->first_later[i]; k < c->first_later[i + 1]; k++) {
		uint32_t later = c->later[k];
		if (--c->missing[later] > 0)
			continue;
		c->steps[later].begin_ms = c->now.ms;
		c->steps[later].end.guessed_ms = c->steps[i].end.guessed_ms;
		course_release_action(c, later);
	}
}

static void course_begin_action(struct course *c, uint32_t i)
{
	struct course_step *step = &c->steps[i];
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
		course_end_action(c, i);
	else
		course_heap_push(&c->running, step->end.ms, i);
}

static bool course_has_room(const struct course *c)
{
	int64_t limit = c->transition->batch_limit;
	return limit <= 0 || (int64_t)c->running.count < limit;
}

static void course_begin_all(struct course *c)
{
	while (c->free.count > 0 || (!c->aborted && c->ready.count > 0 && course_has_room(c)))
		course_begin_action(
			c, course_heap_pop(c->free.count > 0 ? &c->free : &c->ready).action);
}

static void course_end_next(struct course *c)
{
	const struct entry next = course_heap_pop(&c->running);
	const struct transition_action *action = &c->transition->actions[next.action];
	c->now = c->steps[next.action].end;
	c->aborted = c->aborted ||
		     (action->scores && action->work >= WORK_START && action->work <= WORK_DEMOTE);
	course_end_action(c, next.action);
}

/* Inverts the lists of inputs: for each action, those that wait for it. */
static void course_find_later(struct course *c, struct arena *arena)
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

struct moment course_run(const struct transition *transition, const struct taking *takings,
			 struct moment begin, struct course_step *steps)
{
	struct arena *arena = arena_new();
	size_t room = transition->count + 1;
	struct course c = {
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
	course_find_later(&c, arena);
	for (uint32_t i = 0; i < transition->count; i++) {
		steps[i] = (struct course_step){ .begin_ms = begin.ms, .end = begin };
		if (c.missing[i] == 0)
			course_release_action(&c, i);
	}
	course_begin_all(&c);
	while (c.running.count > 0 || c.ready.count > 0) {
		if (c.running.count > 0) {
			course_end_next(&c);
		} else {
			c.aborted = false;
			c.now.ms += ANEW_MS;
		}
		course_begin_all(&c);
	}
	arena_free(arena);
	return c.now;
}
