/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Constructs, validates and compares the steps that fix a problem. */

#include "model/remedy.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/shell.h"

struct names remedy_copy_argv(struct arena *arena, const char *const *words, size_t count)
{
	const char **copy = arena_array(arena, count + 1, sizeof(*copy));
	for (size_t i = 0; i < count; i++)
		copy[i] = arena_strdup(arena, words[i]);
	return (struct names){ copy, count };
}

struct remedy_step remedy_run(struct arena *arena, enum remedy_risk risk, const char *node,
			      const char *text, const char *const *words, size_t count)
{
	struct remedy_step step = remedy_manual(MANUAL_RUN_COMMAND, NULL, node, text);
	step.words = remedy_copy_argv(arena, words, count);
	step.risk = risk;
	step.goal = GOAL_PROBLEM_GONE;
	return step;
}

struct remedy_step remedy_inspect(struct arena *arena, const char *node, const char *text,
				  const char *const *words, size_t count)
{
	return (struct remedy_step){
		.kind = REMEDY_INSPECT,
		.text = text,
		.node = node,
		.words = remedy_copy_argv(arena, words, count),
	};
}

struct remedy_step remedy_manual(enum remedy_task task, const char *subject, const char *node,
				 const char *text)
{
	return (struct remedy_step){
		.kind = REMEDY_MANUAL,
		.text = text,
		.node = node,
		.task = task,
		.subject = subject,
		.risk = REMEDY_RISK_LOW,
	};
}

struct remedy_step remedy_wait(enum remedy_goal goal, const char *subject, const char *text)
{
	return (struct remedy_step){
		.kind = REMEDY_WAIT,
		.text = text,
		.goal = goal,
		.goal_subject = subject,
	};
}

const char *remedy_host(const struct remedy_step *step)
{
	if (step->action == DO_NOTHING)
		return step->node;
	/* Pacemaker's tools act on the whole cluster, but systemctl does not. */
	return step->action == DO_PACEMAKER_START && step->tool.count > 0 ? step->node : NULL;
}

bool remedy_is_valid(const struct remedy_step *step)
{
	return step->words.count == 0 ||
	       shell_can_write(remedy_host(step), step->words.items, step->words.count);
}

void remedy_add(struct remedy *remedy, struct arena *arena, struct remedy_step step)
{
	if (!remedy_is_valid(&step))
		return;
	/* Thousands of problems have one or two steps each, and arena_grow() would make room for four. */
	if (remedy->cap == 0) {
		remedy->cap = 2;
		remedy->items = arena_array(arena, remedy->cap, sizeof(step));
	}
	remedy->items = arena_grow(arena, remedy->items, remedy->count, &remedy->cap, sizeof(step));
	remedy->items[remedy->count++] = step;
}

bool remedy_is_same(const struct remedy_step *a, const struct remedy_step *b)
{
	if (a->kind != b->kind || a->task != b->task || a->words.count != b->words.count)
		return false;
	for (size_t i = 0; i < a->words.count; i++) {
		if (!same_text(a->words.items[i], b->words.items[i]))
			return false;
	}
	if (a->kind == REMEDY_ACT)
		return true;
	/* Without a goal, nothing but its text identifies such a request, so only a copy is the same. */
	if (a->task == MANUAL_OTHER && (a->subject == NULL || a->goal == GOAL_NONE))
		return a->text == b->text;
	return same_or_none(a->node, b->node) && same_or_none(a->subject, b->subject) &&
	       a->goal == b->goal && same_or_none(a->goal_subject, b->goal_subject);
}

#define X(id, word) [id] = (word),

const char *remedy_kind_word(enum remedy_kind kind)
{
	static const char *const words[] = { REMEDY_KINDS(X) };
	return words[kind];
}

const char *remedy_task_word(enum remedy_task task)
{
	static const char *const words[] = { REMEDY_TASKS(X) };
	return words[task];
}

const char *remedy_risk_word(enum remedy_risk risk)
{
	static const char *const words[] = { REMEDY_RISKS(X) };
	return words[risk];
}

const char *remedy_goal_word(enum remedy_goal goal)
{
	static const char *const words[] = { REMEDY_GOALS(X) };
	return words[goal];
}
