/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses and validates the jobs that users define in the configuration file. */

#include "actions/jobs/user_jobs.h"

#include <string.h>

#include "actions/jobs/job.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"
#include "config/settings.h"

static const struct stage_word {
	const char *word;
	enum job_stage_kind kind;
} kinds[] = {
	{ "each", JOB_EACH }, { "require", JOB_REQUIRE }, { "do", JOB_DO },
	{ "run", JOB_RUN },   { "ask", JOB_ASK },         { "wait", JOB_WAIT },
};

/* The default `until` of commands, which may be refused because the node is in that state already. */
static const struct {
	const char *command;
	const char *until;
} goals[] = {
	{ "evacuate ", "away" },
	{ "standby ", "away" },
	{ "restore ", "active" },
	{ "unstandby ", "active" },
};

static const char *user_jobs_trim(char *text)
{
	text += strspn(text, " ");
	text[slice_trim_right(slice_of(text), " ").len] = '\0';
	return text;
}

static const char *user_jobs_join(const char *conditions, const char *more, struct arena *arena)
{
	return conditions == NULL ? more : arena_printf(arena, "%s; %s", conditions, more);
}

/* Reads a part after the first ";": "limit 30min", "steady 20s", "until away {node}", or another condition of a `require` or `wait`. */
static bool user_jobs_read_more(struct job_stage *stage, const char *part, struct arena *arena,
				struct error *err)
{
	bool limit = text_has_prefix(part, "limit ");
	if (limit || text_has_prefix(part, "steady ")) {
		const char *time = strchr(part, ' ') + 1;
		return num_duration_ms(time, limit ? &stage->limit_ms : &stage->steady_ms) ||
		       error_set(err, "expected a duration such as 30min, not '%s'", time);
	}
	if (text_has_prefix(part, "until "))
		stage->until = user_jobs_join(stage->until, part + strlen("until "), arena);
	else if (stage->kind == JOB_REQUIRE || stage->kind == JOB_WAIT)
		stage->words = user_jobs_join(stage->words, part, arena);
	else
		return error_set(err, "expected limit, steady or until, not '%s'", part);
	return true;
}

bool job_stage_read(const char *line, struct arena *arena, struct job_stage *out, struct error *err)
{
	char *rest = arena_strdup(arena, line);
	rest += strspn(rest, " ");
	const char *word = strsep(&rest, " ");
	const struct stage_word *found = FIND_BY(kinds, ARRAY_SIZE(kinds), word, word);
	if (found == NULL)
		return error_set(err, "expected each, require, do, run, ask or wait, not '%s'",
				 word);
	if (rest == NULL || *user_jobs_trim(rest) == '\0')
		return error_set(err, "%s needs an argument", word);
	*out = (struct job_stage){ .kind = found->kind };
	if (out->kind == JOB_RUN) {
		char *command = rest + strspn(rest, " ");
		char *colon = strstr(command, ": ");
		if (!text_has_prefix(command, "on ") || colon == NULL)
			return error_set(err, "expected: run on {node}: COMMAND");
		*colon = '\0';
		out->on = user_jobs_trim(command + strlen("on "));
		out->words = user_jobs_trim(colon + 2);
		return true;
	}
	out->words = user_jobs_trim(strsep(&rest, ";"));
	for (char *part; (part = strsep(&rest, ";")) != NULL;) {
		const char *text = user_jobs_trim(part);
		if (*text != '\0' && !user_jobs_read_more(out, text, arena, err))
			return false;
	}
	for (size_t i = 0; out->kind == JOB_DO && out->until == NULL && i < ARRAY_SIZE(goals);
	     i++) {
		if (text_has_prefix(out->words, goals[i].command))
			out->until = arena_printf(arena, "%s %s", goals[i].until,
						  out->words + strlen(goals[i].command));
	}
	return true;
}

/* Checks that the stage uses only values that exist. */
static bool user_jobs_check_values(const struct job_stage *stage, struct arena *arena,
				   struct error *err)
{
	struct job_values values = { .arena = arena };
	const char *const texts[] = { stage->words, stage->until, stage->on };
	bool ok = true;
	job_value_set(&values, JOB_NODE, "node1");
	for (size_t i = 0; ok && i < ARRAY_SIZE(texts); i++)
		ok = texts[i] == NULL || job_values_fill(texts[i], &values, arena, err) != NULL;
	job_values_done(&values);
	return ok;
}

static bool user_jobs_read_job(const struct own_job *own, struct arena *arena, struct job *out,
			       struct error *err)
{
	struct job_stage *stages = arena_array(arena, own->count + 1, sizeof(*stages));
	size_t at;
	*out = (struct job){
		.name = own->name,
		.help = text_or(own->help, "A job defined in the configuration"),
		.stages = stages,
		.stage_count = own->count,
		.is_configured = true,
	};
	for (at = 0; at < own->count; at++) {
		if (!job_stage_read(own->stages[at], arena, &stages[at], err) ||
		    !user_jobs_check_values(&stages[at], arena, err))
			return error_prefix(err, "%s: job \"%s\"", own->origins[at], own->name);
		if (stages[at].kind == JOB_EACH)
			out->usage = "[NODE]...";
	}
	const struct job *same = job_find(own->name, NULL, 0, NULL);
	if (same != NULL && !same->yields)
		return error_set(err, "%s: job \"%s\": a built-in job has this name", own->origin,
				 own->name);
	return job_check(out, &at, err) ||
	       error_prefix(err, "%s: job \"%s\"", at < own->count ? own->origins[at] : own->origin,
			    own->name);
}

bool job_own_read(const struct settings *settings, struct arena *arena, const struct job **out,
		  size_t *count, struct error *err)
{
	struct job *jobs = arena_array(arena, settings->job_count + 1, sizeof(*jobs));
	for (size_t i = 0; i < settings->job_count; i++) {
		if (!user_jobs_read_job(&settings->jobs[i], arena, &jobs[i], err))
			return false;
	}
	*out = jobs;
	*count = settings->job_count;
	return true;
}

bool job_own_check(const struct settings *settings, struct error *err)
{
	const struct job *jobs;
	size_t count;
	struct arena *arena = arena_new();
	bool ok = job_own_read(settings, arena, &jobs, &count, err);
	arena_free(arena);
	return ok;
}
