/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up jobs by name, validates their stages, and fills in each stage's arguments. */

#include "actions/jobs/job.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/jobs/conditions.h"
#include "actions/jobs/list.h"
#include "base/arena.h"
#include "base/argv.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/shell.h"
#include "base/text.h"
#include "collectors/source.h"

/* The most names to search for one like a mistyped name. */
#define NAMES_LIMIT    64
#define VALUE_NAME_MAX 64

static const struct job *const jobs[] = {
#define X(symbol) &symbol,
	JOBS(X)
#undef X
};

size_t job_count(void)
{
	return ARRAY_SIZE(jobs);
}

const struct job *job_at(size_t index)
{
	return jobs[index];
}

const struct job *job_verbs(size_t *count)
{
	static const struct job verbs[] = {
		{ .name = "recover",
		  .synonyms = "recovery|repair|bootstrap|resync|split-brain|split brain|no "
			      "quorum|lost quorum|rebuild",
		  .targets = JOB_ON_NODE | JOB_ON_RESOURCE | JOB_ON_ONE,
		  .usage = "[RESOURCE|NODE]",
		  .help = "Run the guided recovery that the cluster's state calls for" },
		{ .name = "resume",
		  .synonyms = "continue",
		  .help = "Resume the current job, wherever it was started" },
		{ .name = "stop",
		  .synonyms = "cancel|abort|abandon",
		  .help = "Cancel the job and leave everything as it is" },
		{ .name = "ok-to-stop",
		  .synonyms = "safe|safe reboot|safe stop|ok reboot|can reboot|can "
			      "stop|precheck|reboot",
		  .targets = JOB_ON_NODE,
		  .usage = "NODE...",
		  .help = "Check whether a node can be stopped now: exit status 0 or 1" },
		{ .name = "check",
		  .synonyms = "test|verify|validate|test fencing|test stonith|check fencing",
		  .targets = JOB_ON_NODE | JOB_ON_RESOURCE,
		  .usage = "[NODE|RESOURCE]...",
		  .help = "Test agents and fence devices on each node; stops nothing" },
	};
	*count = ARRAY_SIZE(verbs);
	return verbs;
}

const struct job *job_find(const char *name, const struct job *more, size_t more_count,
			   struct error *err)
{
	const char *names[NAMES_LIMIT + 1] = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(jobs) + more_count; i++) {
		const struct job *job = i < more_count ? &more[i] : jobs[i - more_count];
		if (strcmp(job->name, name) == 0)
			return job;
		if (i < NAMES_LIMIT)
			names[i] = job->name;
	}
	const char *nearest = text_nearest(name, names);
	return error_null(err,
			  nearest == NULL ? "unknown job '%s'; see holter job"
					  : "unknown job '%s'; did you mean %s?",
			  name, nearest);
}

static bool job_check_stage(const struct job_stage *stage, struct error *err)
{
	if (stage->until != NULL && !job_conditions_check(stage->until, err))
		return false;
	struct arena *arena = arena_new();
	struct command_input input = { 0 };
	bool ok = true;
	switch (stage->kind) {
	case JOB_EACH:
		ok = strcmp(stage->words, JOB_NODE) == 0 ||
		     error_set(err, "each: expected node, not '%s'", stage->words);
		break;
	case JOB_REQUIRE:
	case JOB_WAIT: ok = job_conditions_check(stage->words, err); break;
	case JOB_DO: ok = job_command(stage, NULL, arena, &input, err); break;
	case JOB_RUN: ok = shell_split(stage->words, arena, err) != NULL; break;
	default: ok = stage->words[0] != '\0' || error_set(err, "ask: expected a sentence");
	}
	arena_free(arena);
	return ok;
}

bool job_check(const struct job *job, size_t *stage, struct error *err)
{
	size_t rounds = 0;
	for (*stage = 0; *stage < job->stage_count; (*stage)++) {
		rounds += job->stages[*stage].kind == JOB_EACH;
		if (rounds > 1)
			return error_set(err, "a job can have only one `each`");
		if (!job_check_stage(&job->stages[*stage], err))
			return false;
	}
	return job->stage_count > 0 || error_set(err, "the job has no stages");
}

uint64_t job_digest(const struct job *job)
{
	uint64_t digest = hash_text(0, job->name);
	for (size_t i = 0; i < job->stage_count; i++) {
		const struct job_stage *stage = &job->stages[i];
		bool is_prose = stage->kind == JOB_ASK && !job->is_configured;
		digest = hash_mix(digest, (uint64_t)stage->kind);
		digest = hash_text(digest, is_prose ? NULL : stage->words);
		digest = hash_text(digest, stage->given);
	}
	return digest;
}

void job_begin_round(const struct job *job, const struct cluster *cluster,
		     struct job_values *values)
{
	job_value_set(values, JOB_FIXES, NULL);
	for (size_t i = 0; i < ARRAY_SIZE(job->begin_round) && job->begin_round[i] != NULL; i++)
		job->begin_round[i](cluster, values);
}

const char *const *job_argv(const struct job_stage *stage, const struct job_values *values,
			    struct arena *arena, struct error *err)
{
	const char *const *words = shell_split(stage->words, arena, err);
	if (words == NULL || values == NULL)
		return words;
	size_t count = argv_count(words);
	const char **filled = arena_array(arena, count + 1, sizeof(*filled));
	for (size_t i = 0; i < count; i++) {
		filled[i] = job_values_fill(words[i], values, arena, err);
		if (filled[i] == NULL)
			return NULL;
	}
	return filled;
}

bool job_command(const struct job_stage *stage, const struct job_values *values,
		 struct arena *arena, struct command_input *input, struct error *err)
{
	const char *const *words = job_argv(stage, values, arena, err);
	const struct command *command = words == NULL ? NULL : command_find(words[0], err);
	return command != NULL &&
	       command_read(command, words + 1, argv_count(words + 1), input, err);
}

bool job_confirms_fencing(const struct job *job, struct arena *arena)
{
	struct error err;
	const struct command *confirm = command_find("confirm-fenced", &err);
	for (size_t i = 0; i < job->stage_count; i++) {
		struct command_input input = { 0 };
		if (job->stages[i].kind == JOB_DO &&
		    job_command(&job->stages[i], NULL, arena, &input, &err) &&
		    input.command == confirm)
			return true;
	}
	return false;
}

size_t job_each_stage(const struct job *job)
{
	size_t at = 0;
	while (at < job->stage_count && job->stages[at].kind != JOB_EACH)
		at++;
	return at;
}

bool job_skips_stage(const struct job_stage *stage, const struct job_values *values)
{
	char name[VALUE_NAME_MAX];
	const char *at = text_or(stage->given, "");
	for (at += strspn(at, " "); *at != '\0'; at += strspn(at, " ")) {
		bool negated = *at == '!';
		size_t len = strcspn(at, " ");
		snprintf(name, sizeof(name), "%.*s", (int)(len - negated), at + negated);
		if ((job_value(values, name) == NULL) != negated)
			return true;
		at += len;
	}
	return false;
}
