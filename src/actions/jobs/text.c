/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats a job's plan, its progress and where it stopped. */

#include "actions/jobs/text.h"

#include <string.h>

#include "actions/commands/condition.h"
#include "actions/jobs/conditions.h"
#include "actions/jobs/job.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/state.h"
#include "base/arena.h"
#include "base/argv.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/secret.h"
#include "base/shell.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/snapshot.h"
#include "model/source_title.h"
#include "model/tri.h"
#include "model/visibility.h"

#define LINE_SIZE 4096

static PRINTF_LIKE(3, 4) void job_text_add(struct vec *lines, struct arena *arena, const char *fmt,
					   ...)
{
	char text[LINE_SIZE];
	char clean[LINE_SIZE * 3];
	TEXT_FORMAT(text, fmt);
	VEC_PUSH(lines, const char *, arena_strdup(arena, text_clean(text, clean, sizeof(clean))));
}

/* The values of the state. Before a round, the node is called "the node". The caller calls job_values_done(). */
static struct job_values job_text_values(const struct job_state *state, struct arena *arena)
{
	struct job_values values = { .arena = arena };
	job_value_set(&values, JOB_NODE, "the node");
	VEC_FOREACH (const struct job_value, item, &state->values.items)
		job_value_set(&values, item->name, item->value);
	return values;
}

static const char *job_text_fill(const char *text, const struct job_state *state,
				 struct arena *arena)
{
	struct job_values values = job_text_values(state, arena);
	const char *full = job_values_fill(text, &values, arena, NULL);
	job_values_done(&values);
	return text_or(full, text);
}

/* The program of a stage as a shell reads it: a value stays one word. NULL if a value is missing. */
static const char *job_text_program(const struct job_stage *stage, const struct job_state *state,
				    struct arena *arena)
{
	struct job_values values = job_text_values(state, arena);
	const char *const *words = job_argv(stage, &values, arena, NULL);
	job_values_done(&values);
	return words == NULL ? NULL : shell_command(arena, words, argv_count(words));
}

/* A site's command line can have a password as a short option, which the check of all output does not recognize. */
static const char *job_text_mask(const char *command, struct arena *arena)
{
	struct bytes masked = { 0 };
	secret_mask(&masked, command, strlen(command), NULL);
	return arena_take(arena, &masked);
}

/* Joins the descriptions of conditions. */
static const char *job_text_conditions(const char *conditions, struct arena *arena)
{
	const char *text = "";
	for (size_t i = 0; i < job_condition_count(); i++) {
		const struct job_condition *condition = job_condition_at(i);
		if (job_conditions_have(conditions, condition->name))
			text = arena_join(arena, text, "; ", condition->help);
	}
	return text;
}

const char *job_stage_text(const struct job *job, size_t at, const struct job_state *state,
			   struct arena *arena)
{
	const struct job_stage *stage = &job->stages[at];
	const char *words = job_text_fill(stage->words, state, arena);
	if (stage->text != NULL)
		return job_text_fill(stage->text, state, arena);
	switch (stage->kind) {
	case JOB_EACH: return "choose the next node";
	case JOB_REQUIRE:
		return arena_printf(arena, "check: %s", job_text_conditions(stage->words, arena));
	case JOB_WAIT:
		return arena_printf(arena, "wait until %s",
				    job_text_conditions(stage->words, arena));
	case JOB_RUN:
		return arena_printf(
			arena, "run on %s: %s", job_text_fill(stage->on, state, arena),
			job_text_mask(text_or(job_text_program(stage, state, arena), words),
				      arena));
	case JOB_ASK: return arena_printf(arena, "manual step: %s", words);
	default: return words;
	}
}

const char *job_reboot_warning(const struct job *job, const struct job_values *values,
			       const char *node)
{
	bool reboots = false;
	for (size_t i = 0; i < job->stage_count; i++)
		reboots = reboots || (job->stages[i].kind == JOB_WAIT &&
				      !job_skips_stage(&job->stages[i], values) &&
				      job_conditions_have(job->stages[i].words, "rebooted"));
	return reboots && host_is_here(node) ? "; this job is running there and the reboot will "
					       "interrupt it: afterward, run holter job resume"
					     : "";
}

static void job_text_add_nodes(const struct job *job, const struct job_state *state,
			       const struct cluster *cluster, struct arena *arena,
			       struct vec *lines)
{
	const char *todo = job_value(&state->values, JOB_TODO);
	size_t number = 0;
	while (todo != NULL) {
		const char *node = job_order_next(cluster, todo, arena);
		if (node[0] == '\0')
			break;
		job_text_add(lines, arena, "  %zu. %s (%s)%s", ++number, node,
			     job_order_reason(cluster, node, arena),
			     job_reboot_warning(job, &state->values, node));
		todo = job_words_without(todo, node, arena);
	}
}

/* Lists the conditions of a stage whose text does not name them. */
static void job_text_add_conditions(const struct job_stage *stage, struct arena *arena,
				    struct vec *lines)
{
	bool looks = stage->kind == JOB_REQUIRE || stage->kind == JOB_WAIT;
	for (size_t i = 0; looks && stage->text != NULL && i < job_condition_count(); i++) {
		const struct job_condition *condition = job_condition_at(i);
		if (job_conditions_have(stage->words, condition->name))
			job_text_add(lines, arena, "       %s", condition->help);
	}
}

/* Whether the stage depends on the result of a program before it, which is unknown yet. */
static bool job_text_is_undecided(const struct job *job, const struct job_state *state, size_t at)
{
	const char *given = job->stages[at].given;
	for (size_t i = 0; given != NULL && i < at; i++) {
		if (!job_skips_stage(&job->stages[i], &state->values) &&
		    text_has_word(job->stages[i].outputs, given))
			return true;
	}
	return false;
}

void job_plan_lines(const struct job *job, const struct job_state *state,
		    const struct cluster *cluster, struct arena *arena, struct vec *lines)
{
	size_t number = 0;
	job_text_add(lines, arena, "%s: %s", job->name, job->help);
	for (size_t i = 0; i < job->stage_count; i++) {
		if (job_skips_stage(&job->stages[i], &state->values) &&
		    !job_text_is_undecided(job, state, i))
			continue;
		if (job->stages[i].kind != JOB_EACH) {
			job_text_add(lines, arena, "  %zu. %s", ++number,
				     job_stage_text(job, i, state, arena));
			job_text_add_conditions(&job->stages[i], arena, lines);
			continue;
		}
		job_text_add(lines, arena, "Nodes, in order:");
		job_text_add_nodes(job, state, cluster, arena, lines);
		job_text_add(lines, arena, "For each node:");
	}
	job_unread_lines(cluster, arena, lines);
}

void job_unread_lines(const struct cluster *cluster, struct arena *arena, struct vec *lines)
{
	for (size_t i = 0; cluster != NULL && i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (visibility_has_failed(source))
			job_text_add(lines, arena, "Note: could not read %s: %s",
				     SOURCE_TITLE(source->name), source->status.reason);
	}
}

void job_state_lines(const struct job *job, const struct job_state *state, struct arena *arena,
		     struct vec *lines)
{
	const char *node = job_value(&state->values, JOB_NODE);
	const char *done = job_value(&state->values, JOB_DONE);
	const char *todo = job_value(&state->values, JOB_TODO);
	const char *since = CLOCK_LOCAL(state->since_ms, CLOCK_STAMP);
	if (state->stopped == NULL)
		job_text_add(lines, arena, "Job %s is running: %s", state->name,
			     text_or(state->by, ""));
	else
		job_text_add(lines, arena, "Job %s has stopped: %s", state->name, state->stopped);
	if (job != NULL && state->stage < job->stage_count)
		job_text_add(lines, arena, "  since %s at stage %zu of %zu: %s%s%s", since,
			     state->stage + 1, job->stage_count, text_or(node, ""),
			     node == NULL ? "" : ": ",
			     job_stage_text(job, state->stage, state, arena));
	if (done != NULL)
		job_text_add(lines, arena, "  done: %s", done);
	if (!text_is_empty(todo))
		job_text_add(lines, arena, "  remaining: %s", todo);
}

const char *job_left_text(const struct job_state *state, const struct cluster *cluster,
			  struct arena *arena)
{
	const char *name = job_value(&state->values, JOB_NODE);
	const struct pcmk_node *node =
		cluster == NULL ? NULL : cluster_pacemaker_node(cluster, name);
	if (node == NULL)
		return NULL;
	const struct condition empty = { .kind = CONDITION_EMPTY, .name = name };
	if (node->online != TRI_TRUE)
		return arena_printf(arena, "%s is offline", name);
	if (node->standby != TRI_TRUE)
		return NULL;
	return arena_printf(
		arena, "%s is in standby%s", name,
		condition_judge(cluster, &empty) == TRI_TRUE ? " and is running no resources" : "");
}
