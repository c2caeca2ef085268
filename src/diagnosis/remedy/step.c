/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/remedy/step.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/shell.h"

static struct names step_copy_words(struct arena *arena, const char *const *words, size_t count)
{
	const char **copy = arena_array(arena, count + 1, sizeof(*copy));
	for (size_t i = 0; i < count; i++)
		copy[i] = arena_strdup(arena, words[i]);
	return (struct names){ copy, count };
}

struct remedy_step remedy_act(struct arena *arena, enum remedy_risk risk, const char *text,
			      const char *const *words, size_t count)
{
	const char **line = arena_array(arena, count + 1, sizeof(*line));
	line[0] = "holter";
	for (size_t i = 0; i < count; i++)
		line[i + 1] = words[i];
	return (struct remedy_step){
		.kind = REMEDY_ACT,
		.text = text,
		.command = shell_command(arena, line, count + 1),
		.words = step_copy_words(arena, words, count),
		.risk = risk,
		.goal = GOAL_PROBLEM_GONE,
	};
}

struct remedy_step remedy_inspect(struct arena *arena, const char *node, const char *text,
				  const char *const *words, size_t count)
{
	return (struct remedy_step){
		.kind = REMEDY_INSPECT,
		.text = text,
		.node = node,
		.command = node == NULL ? shell_command(arena, words, count)
					: shell_command_on(arena, node, words, count),
		.words = step_copy_words(arena, words, count),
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

void remedy_add(struct remedy *remedy, struct arena *arena, struct remedy_step step)
{
	if ((step.kind == REMEDY_ACT || step.kind == REMEDY_INSPECT) && step.command == NULL)
		return;
	/* Thousands of problems have one or two steps each, and arena_grow() would make room for eight. */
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
	return a->kind == REMEDY_ACT ||
	       (same_or_none(a->node, b->node) && same_text(a->text, b->text));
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
