/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the suggested steps that show a log. */

#include "model/units/log_step.h"

#include "base/arena.h"
#include "base/attr.h"
#include "model/advice.h"

const struct log_search log_step_kernel_warnings = {
	.form = LOG_JOURNAL,
	.is_of_kernel = true,
	.priority = "warning",
	.lines = 30,
};

static const struct log_search *log_step_copy(const struct log_search *search, struct arena *arena)
{
	struct log_search *copy = arena_copy(arena, search, 1, sizeof(*search));
	struct log_search_list *const lists[] = { &copy->patterns, &copy->paths, &copy->includes,
						  &copy->units, &copy->identifiers };
	const char **const texts[] = { &copy->priority, &copy->since, &copy->engine,
				       &copy->container };
	for (size_t i = 0; i < ARRAY_SIZE(lists); i++) {
		for (size_t k = 0; k < lists[i]->count; k++)
			lists[i]->items[k] = arena_strdup(arena, lists[i]->items[k]);
	}
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = arena_strdup(arena, *texts[i]);
	/* journalctl has no other syntax. */
	if (copy->form == LOG_JOURNAL)
		copy->syntax = LOG_SYNTAX_EXTENDED;
	return copy;
}

void log_step_set(struct remedy_step *step, const struct log_search *search, struct arena *arena)
{
	step->log = log_step_copy(search, arena);
	step->words = log_search_argv(step->log, arena);
}

struct remedy_step log_step_make(struct arena *arena, const char *node, const char *text,
				 const struct log_search *search)
{
	struct remedy_step step = { .kind = REMEDY_INSPECT, .text = text, .node = node };
	log_step_set(&step, search, arena);
	return step;
}

const struct remedy_step *log_step_advise(struct arena *arena, const char *node,
					  const struct log_search *search)
{
	return advice_keep(
		arena, log_step_make(arena, arena_strdup(arena, node), ADVICE_LOOK_TEXT, search));
}

const struct remedy_step *log_step_advise_command(struct arena *arena, const char *node,
						  const char *const *words, size_t count)
{
	const struct remedy_step *look = advice_look(arena, node, words, count);
	struct log_search search;
	if (look == NULL || !log_search_parse(look->words, &search))
		return look;
	struct remedy_step step = *look;
	step.log = log_step_copy(&search, arena);
	return advice_keep(arena, step);
}
