/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which values from the CIB a user must review before resuming a job. */

#include "actions/jobs/consent.h"

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/jobs/job.h"
#include "actions/jobs/state.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"

static bool job_consent_mentions(const char *words, const char *name)
{
	const size_t len = strlen(name);
	for (const char *at = words; (at = strchr(at, '{')) != NULL; at++) {
		if (strncmp(at + 1, name, len) == 0 && at[len + 1] == '}')
			return true;
	}
	return false;
}

/* Past and skipped stages count too: the CIB also says which those are. The node is a plain name
 * (state.c), and is shown with the stage. */
static bool job_consent_is_needed(const struct job *job, const char *name)
{
	if (strcmp(name, JOB_NODE) == 0)
		return false;
	for (size_t i = 0; i < job->stage_count; i++) {
		const enum job_stage_kind kind = job->stages[i].kind;
		if ((kind == JOB_RUN || kind == JOB_DO) &&
		    job_consent_mentions(job->stages[i].words, name))
			return true;
	}
	return false;
}

/* text_clean() would hide what a character is, and a newline starts another command. */
static const char *job_consent_line(const struct job_value *item, struct arena *arena)
{
	struct bytes line = { 0 };
	bytes_printf(&line, "  %s: ", item->name);
	for (const char *at = item->value; *at != '\0'; at++) {
		const unsigned char c = (unsigned char)*at;
		if (c == '\n')
			bytes_append_string(&line, "\n    ");
		else if (c < ' ' || c > '~')
			bytes_printf(&line, "\\x%02x", c);
		else
			bytes_append(&line, at, 1);
	}
	return arena_take(arena, &line);
}

/* Whether a stage has the user type a sentence, because data can be lost. */
static bool job_consent_is_grave(const struct job_stage *stage, const struct job_state *state)
{
	return stage->sentence != NULL && !job_skips_stage(stage, &state->values);
}

bool job_consent_lines(const struct job *job, const struct job_state *state, struct arena *arena,
		       struct vec *lines, struct error *err)
{
	VEC_FOREACH (const struct job_value, item, &state->values.items) {
		if (!job_consent_is_needed(job, item->name))
			continue;
		if (!job_state_may_hold(item->name, item->value, err))
			return error_prefix(err, "the job state is corrupt");
		VEC_PUSH(lines, const char *, job_consent_line(item, arena));
	}
	for (size_t i = 0; i < state->stage; i++) {
		const struct job_stage *stage = &job->stages[i];
		if (!job_consent_is_grave(stage, state))
			continue;
		const char *sentence =
			job_values_fill(stage->sentence, &state->values, arena, NULL);
		const struct job_value item = { "confirmed earlier",
						text_or(sentence, stage->sentence) };
		VEC_PUSH(lines, const char *, job_consent_line(&item, arena));
	}
	return true;
}

/* Whether `own` is past this confirmation too, for the same node. */
static bool job_consent_has_passed(const struct job *job, size_t stage,
				   const struct job_state *state, const struct job_state *own)
{
	return own->stage > stage && job_consent_is_grave(&job->stages[stage], own) &&
	       same_or_none(job_value(&state->values, JOB_NODE), job_value(&own->values, JOB_NODE));
}

/* A drill of a resource chooses its two nodes, unless `target` names the second. */
static void job_consent_repeat_move(const struct job_state *state, const struct cluster *cluster,
				    const char *target, struct job_values *repeated)
{
	const char *from = job_value(&state->values, "from");
	const char *to = job_value(&state->values, "to");
	if (cluster_node_find(cluster, from) == NULL || cluster_node_find(cluster, to) == NULL)
		return;
	job_value_set(repeated, "from", from);
	if (target == NULL || same_text(lookup_node_name(cluster, target), to))
		job_value_set(repeated, "to", to);
}

static bool job_consent_names_job(const struct job_state *state, const char *word)
{
	return same_text(word, state->name) ||
	       (same_text(word, "recover") && text_has_prefix(state->name, "recover-"));
}

void job_consent_repeat(const struct job_state *state, const struct cluster *cluster,
			const char *const *words, size_t count, struct job_values *repeated)
{
	if (count > 0 && job_consent_names_job(state, words[0])) {
		words++;
		count--;
	}
	if (count == 0)
		return;
	if (same_text(words[0], job_value(&state->values, "service")))
		job_value_set(repeated, "service", words[0]);
	const char *resource = job_value(&state->values, "resource");
	if (resource == NULL ||
	    !lookup_is_within(cluster, lookup_resource_name(cluster, words[0]), resource))
		return;
	job_value_set(repeated, "resource", resource);
	job_consent_repeat_move(state, cluster, count > 1 ? words[1] : NULL, repeated);
}

bool job_consent_is_given(const struct job *job, const struct job_state *state,
			  const struct job_state *own, const struct job_values *repeated)
{
	const bool continues =
		same_text(state->name, own->name) && state->begun_ms == own->begun_ms;
	for (size_t i = 0; i < state->stage; i++) {
		if (job_consent_is_grave(&job->stages[i], state) &&
		    !(continues && job_consent_has_passed(job, i, state, own)))
			return false;
	}
	VEC_FOREACH (const struct job_value, item, &state->values.items) {
		const char *accepted = continues ? job_value(&own->values, item->name) : NULL;
		if (repeated != NULL)
			accepted = text_or(job_value(repeated, item->name), accepted);
		if (job_consent_is_needed(job, item->name) && !same_text(item->value, accepted))
			return false;
	}
	return true;
}
