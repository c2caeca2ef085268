/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/plan.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "model/source_title.h"
#include "model/visibility.h"

#define TAKEN_BACK "this was an undo; run the original action again instead"

void plan_free(struct plan *plan)
{
	if (plan == NULL)
		return;
	vec_done(&plan->steps);
	vec_done(&plan->ends);
	vec_done(&plan->expected);
	vec_done(&plan->evacuated);
	vec_done(&plan->notes);
	vec_done(&plan->warnings);
	arena_free(plan->arena);
	free(plan);
}

/* The words of a command line: `program`, then those of `args` up to NULL. */
static const char *const *copy_words(struct arena *arena, const char *program, va_list args)
{
	va_list counted;
	size_t count = 1;
	va_copy(counted, args);
	while (va_arg(counted, const char *) != NULL)
		count++;
	va_end(counted);
	const char **argv = arena_array(arena, count + 1, sizeof(*argv));
	argv[0] = arena_strdup(arena, program);
	for (size_t i = 1; i < count; i++)
		argv[i] = arena_strdup(arena, va_arg(args, const char *));
	return argv;
}

static struct step *add_step(struct plan *plan, enum step_kind kind, const char *text)
{
	struct step *step = vec_add(&plan->steps, sizeof(*step));
	step->kind = kind;
	step->text = arena_strdup(plan->arena, text);
	return step;
}

struct step *plan_tool(struct plan *plan, const char *text, const char *program, ...)
{
	struct step *step = add_step(plan, STEP_TOOL, text);
	va_list args;
	va_start(args, program);
	step->argv = copy_words(plan->arena, program, args);
	va_end(args);
	return step;
}

struct step *plan_socket(struct plan *plan, const char *text, const char *instance,
			 const char *line)
{
	struct step *step = add_step(plan, STEP_SOCKET, text);
	step->instance = arena_strdup(plan->arena, instance);
	step->line = arena_strdup(plan->arena, line);
	return step;
}

/* A plan outlives the cluster that it was made from. */
static struct condition plan_copy_condition(struct plan *plan, const struct condition *from)
{
	struct condition copy = *from;
	copy.name = arena_strdup(plan->arena, from->name);
	copy.place = arena_strdup(plan->arena, from->place);
	copy.instance = arena_strdup(plan->arena, from->instance);
	copy.operation = arena_strdup(plan->arena, from->operation);
	copy.value = arena_strdup(plan->arena, from->value);
	return copy;
}

struct step *plan_wait(struct plan *plan, const char *text, const struct condition *until,
		       int64_t limit_ms)
{
	struct step *step = add_step(plan, STEP_WAIT, text);
	step->until = plan_copy_condition(plan, until);
	step->limit_ms = limit_ms;
	return step;
}

void plan_expect(struct plan *plan, const struct condition *condition)
{
	const struct condition copy = plan_copy_condition(plan, condition);
	VEC_PUSH(&plan->expected, struct condition, copy);
}

static void add_text(struct plan *plan, struct vec *texts, const char *fmt, va_list args)
	PRINTF_LIKE(3, 0);

static void add_text(struct plan *plan, struct vec *texts, const char *fmt, va_list args)
{
	char text[1024];
	vsnprintf(text, sizeof(text), fmt, args);
	if (text_is_among(texts->items, texts->count, text))
		return;
	const char **item = vec_push(texts, sizeof(*item));
	*item = arena_strdup(plan->arena, text);
}

void plan_note_add(struct plan *plan, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	add_text(plan, &plan->notes, fmt, args);
	va_end(args);
}

void plan_warn(struct plan *plan, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	add_text(plan, &plan->warnings, fmt, args);
	va_end(args);
}

void plan_summarize(struct plan *plan, enum action_verb verb, const char *fmt, ...)
{
	va_list args;
	char object[1024];
	va_start(args, fmt);
	vsnprintf(object, sizeof(object), fmt, args);
	va_end(args);
	text_trim_partial(object);
	plan->object = arena_strdup(plan->arena, object);
	plan->verb = verb;
	plan->summary = verb == ACTION_OTHER
				? plan->object
				: arena_printf(plan->arena, "%s %s",
					       action_verb_forms(verb).imperative, plan->object);
}

struct condition *plan_find_expected(const struct plan *plan, const struct condition *condition)
{
	VEC_FOREACH (struct condition, known, &plan->expected) {
		if (known->kind == condition->kind && same_or_none(known->name, condition->name) &&
		    same_or_none(known->place, condition->place) &&
		    same_or_none(known->instance, condition->instance) &&
		    same_or_none(known->operation, condition->operation))
			return known;
	}
	return NULL;
}

void plan_set_change(struct step *step, const struct step_change *change, struct arena *arena)
{
	step->change = step_change_copy(change, arena);
	if (change->kind == CHANGE_PARAMETER) {
		step->simulate = SIMULATE_PARAMETER;
		step->simulate_resource = step->change.entity;
	} else if (change->kind == CHANGE_PACEMAKER) {
		step->simulate = change->on ? SIMULATE_RETURN : SIMULATE_LEAVE;
		step->simulate_node = step->change.entity;
	}
}

/* Expects the result of a change to HAProxy, in place of an earlier result for the same thing. */
static void plan_expect_haproxy(struct plan *plan, const struct step *step)
{
	struct condition result;
	if (!step_change_haproxy_result(&step->change, step->instance, &result))
		return;
	struct condition *known = plan_find_expected(plan, &result);
	if (known != NULL)
		*known = result;
	else
		plan_expect(plan, &result);
}

struct step *plan_haproxy(struct plan *plan, const char *text, const char *instance,
			  const struct step_change *change)
{
	struct condition result;
	struct step *step =
		plan_socket(plan, text, instance, step_change_line(change, plan->arena));
	plan_set_change(step, change, plan->arena);
	if (step_change_haproxy_result(&step->change, step->instance, &result))
		plan_expect(plan, &result);
	return step;
}

void plan_add_steps(struct plan *plan, const struct step *steps, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const struct step *from = &steps[i];
		struct step *step =
			from->kind == STEP_SOCKET
				? plan_socket(plan, from->text, from->instance, from->line)
				: plan_tool(plan, from->text, from->argv[0], NULL);
		if (from->kind == STEP_TOOL)
			step->argv = program_join_arguments(NULL, 0, from->argv, plan->arena);
		step->undo_reason = TAKEN_BACK;
		step->go_on = from->go_on;
		plan_set_change(step, &from->change, plan->arena);
		plan_expect_haproxy(plan, step);
	}
}

const struct step *plan_copy_tool_step(struct plan *plan, const struct step *from)
{
	struct step *step = arena_array(plan->arena, 1, sizeof(*step));
	*step = (struct step){ .kind = STEP_TOOL,
			       .text = arena_strdup(plan->arena, from->text),
			       .argv = program_join_arguments(NULL, 0, from->argv, plan->arena) };
	plan_set_change(step, &from->change, plan->arena);
	return step;
}

void plan_date(struct plan *plan, const struct cluster *cluster)
{
	const char *of = NULL;
	struct bytes unread = { 0 };
	plan->data_ms = -1;
	for (size_t i = 0; cluster != NULL && i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (visibility_is_lost(source))
			bytes_join(&unread, ", ", "%s", SOURCE_TITLE(source->name));
		int64_t ms = source->section == NULL ? -1 : source->status.confirmed_ms;
		if (ms < 0 || (plan->data_ms >= 0 && plan->data_ms <= ms))
			continue;
		plan->data_ms = ms;
		of = source->name;
	}
	plan->data_of = of == NULL ? NULL : arena_strdup(plan->arena, SOURCE_TITLE(of));
	plan->unread = arena_strdup(plan->arena, unread.data);
	bytes_done(&unread);
}

struct plan *plan_of_steps(const struct command *command, const char *summary,
			   const struct step *steps, size_t count, int64_t now_ms)
{
	struct plan *plan = xcalloc(1, sizeof(*plan));
	plan->arena = arena_new();
	plan->command = command;
	plan_summarize(plan, ACTION_OTHER, "%s", summary);
	plan->target = plan->summary;
	plan->planned_ms = now_ms;
	plan->data_ms = -1;
	plan_add_steps(plan, steps, count);
	return plan;
}

static struct step *add_undo(struct plan *plan, struct step *of, enum step_kind kind,
			     const char *text, const struct step_change *change)
{
	/* An undo has three steps at most: a longer array is made each time. */
	struct step *undo = arena_array(plan->arena, of->undo_count + 1, sizeof(*undo));
	if (of->undo_count > 0)
		memcpy(undo, of->undo, of->undo_count * sizeof(*undo));
	struct step *step = &undo[of->undo_count++];
	of->undo = undo;
	step->kind = kind;
	plan_set_change(step, change, plan->arena);
	step->text = arena_strdup(plan->arena, text);
	return step;
}

struct step *plan_undo_tool(struct plan *plan, struct step *of, const char *text,
			    const struct step_change *change, const char *program, ...)
{
	struct step *step = add_undo(plan, of, STEP_TOOL, text, change);
	va_list args;
	va_start(args, program);
	step->argv = copy_words(plan->arena, program, args);
	va_end(args);
	return step;
}

void plan_undo_socket(struct plan *plan, struct step *of, const char *text,
		      const struct step_change *change)
{
	struct step *step = add_undo(plan, of, STEP_SOCKET, text, change);
	step->instance = of->instance;
	step->line = step_change_line(change, plan->arena);
}

/* Ignores the texts: a step from the journal may have those of another release. */
static bool plan_is_same_command(const struct step *a, const struct step *b)
{
	if (a->kind != b->kind || !same_or_none(a->instance, b->instance) ||
	    !same_or_none(a->line, b->line))
		return false;
	if (a->kind != STEP_TOOL)
		return true;
	size_t i = 0;
	while (a->argv[i] != NULL && same_or_none(a->argv[i], b->argv[i]))
		i++;
	return a->argv[i] == NULL && b->argv[i] == NULL;
}

static bool is_same_step(const struct step *a, const struct step *b)
{
	return plan_is_same_command(a, b) && same_or_none(a->text, b->text);
}

bool plan_drop_repeated(struct plan *plan, size_t first)
{
	size_t count = plan->steps.count - first;
	for (size_t at = 0; count > 0 && at + count <= first; at++) {
		size_t same = 0;
		while (same < count &&
		       is_same_step(plan_step(plan, at + same), plan_step(plan, first + same)))
			same++;
		if (same < count)
			continue;
		plan->steps.count = first;
		return true;
	}
	return false;
}

/* Whether one of the first `steps` of a plan has done this undo, or has it itself. */
static bool has_undo(const struct plan *plan, size_t steps, const struct step *undo)
{
	for (size_t i = 0; i < steps; i++) {
		const struct step *step = plan_step(plan, i);
		if (plan_is_same_command(step, undo))
			return true;
		for (size_t u = 0; u < step->undo_count; u++) {
			if (plan_is_same_command(&step->undo[u], undo))
				return true;
		}
	}
	return false;
}

static void add_copy(struct vec *steps, const struct step *step)
{
	struct step *copy = vec_push(steps, sizeof(*copy));
	*copy = *step;
}

/* Whether one of the first `steps` has taken this one back. What takes others back may have an undo of its own. */
static bool is_settled(const struct plan *plan, size_t steps, size_t index)
{
	const struct step *itself = plan_step(plan, index);
	bool has_own = itself->undo_reason == NULL && itself->undo_count > 0;
	for (size_t i = has_own ? index + 1 : index; i < steps; i++) {
		const struct step *step = plan_step(plan, i);
		if (step->settles > 0 && step->settles >= i - index)
			return true;
	}
	return false;
}

const struct step *plan_undo(const struct plan *plan, size_t steps, struct arena *arena,
			     size_t *count, const char **reason)
{
	struct vec undo = { 0 };
	*reason = "it changes nothing";
	*count = 0;
	for (size_t i = steps; i-- > 0;) {
		const struct step *step = plan_step(plan, i);
		bool settled = is_settled(plan, steps, i);
		if (step->undo_reason != NULL)
			*reason = step->undo_reason;
		/* Erased history is no reason to leave a resource unmanaged. */
		if (step->undo_reason != NULL && !settled && step->simulate != SIMULATE_FORGET) {
			vec_done(&undo);
			return NULL;
		}
		for (size_t u = 0; u < step->undo_count && !settled; u++)
			add_copy(&undo, &step->undo[u]);
	}
	for (size_t i = 0; i < plan->earlier_count; i++) {
		if (!has_undo(plan, steps, &plan->earlier[i]))
			add_copy(&undo, &plan->earlier[i]);
	}
	*count = undo.count;
	if (undo.count > 0)
		*reason = NULL;
	return vec_give(&undo, sizeof(struct step), arena);
}

static bool has_warning(const struct plan *plan, const char *text)
{
	size_t i = 0;
	while (i < plan->warnings.count && strcmp(plan_warning(plan, i), text) != 0)
		i++;
	return i < plan->warnings.count;
}

bool plan_reprobes(const struct plan *plan)
{
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->simulate == SIMULATE_FORGET)
			return true;
	}
	return false;
}

bool plan_is_same(const struct plan *a, const struct plan *b)
{
	if (a->steps.count != b->steps.count)
		return false;
	for (size_t i = 0; i < b->warnings.count; i++) {
		if (!has_warning(a, plan_warning(b, i)))
			return false;
	}
	for (size_t i = 0; i < a->steps.count; i++) {
		if (!is_same_step(plan_step(a, i), plan_step(b, i)))
			return false;
	}
	return true;
}

char *plan_step_text(const struct step *step, char *out, size_t size)
{
	if (step->kind == STEP_SOCKET)
		snprintf(out, size, "%s (HAProxy %s)", step->text, step->instance);
	else
		snprintf(out, size, "%s", step->text);
	return out;
}

char *step_command_text(const struct step *step, char *out, size_t size)
{
	struct bytes text = { 0 };
	bytes_append_string(&text, "");
	if (step->kind == STEP_SOCKET)
		bytes_printf(&text, "%s: %s", step->instance, step->line);
	if (step->kind == STEP_TOOL && step->host != NULL)
		bytes_printf(&text, "ssh %s ", step->host);
	for (size_t i = 0; step->kind == STEP_TOOL && step->argv[i] != NULL; i++) {
		if (i > 0)
			bytes_append_string(&text, " ");
		bytes_append_quoted(&text, step->argv[i]);
	}
	if (step->kind == STEP_WAIT)
		bytes_append_string(&text, "wait");
	text_clean(text.data, out, size);
	bytes_done(&text);
	return out;
}

const char *risk_name(enum risk risk)
{
	static const char *const names[] = {
		[RISK_LOW] = "low",
		[RISK_STOPS] = "stops",
		[RISK_DATA] = "data",
	};
	_Static_assert(ARRAY_SIZE(names) == RISK_COUNT, "one name for each risk");
	return names[risk];
}
