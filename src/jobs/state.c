/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "jobs/state.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/num.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "jobs/job.h"
#include "jobs/order_next.h"
#include "jobs/recover.h"

/* The version of the format. */
#define FORMAT        1
#define VALUE_MAX     4096
#define PREFIX        "holter-job-"
#define STAGES_MAX    1000
#define PAIR_NAME_MAX 256

void job_state_init(struct job_state *state)
{
	struct arena *arena = arena_new();
	*state = (struct job_state){ .arena = arena, .values = { .arena = arena } };
}

void job_state_done(struct job_state *state)
{
	job_values_done(&state->values);
	arena_free(state->arena);
	*state = (struct job_state){ 0 };
}

/* The texts and numbers of a state, with their names in the CIB. */
#define TEXTS(X) \
	X(name, "name") \
	X(digest, "digest") \
	X(owner, "owner") \
	X(by, "by") \
	X(stopped, "stopped")
#define NUMBERS(X) \
	X(begun_ms, "begun") \
	X(since_ms, "since") \
	X(round_ms, "round")

void job_state_copy(struct job_state *to, const struct job_state *from)
{
#define X(field, word) to->field = arena_strdup(to->arena, from->field);
	TEXTS(X)
#undef X
#define X(field, word) to->field = from->field;
	NUMBERS(X)
#undef X
	to->stage = from->stage;
	to->values.items.count = 0;
	VEC_FOREACH (const struct job_value, item, &from->values.items)
		job_value_set(&to->values, item->name, item->value);
}

static bool job_state_read_number(const char *value, int64_t most, int64_t *out, const char *name,
				  struct error *err)
{
	return num_i64(value, 0, most, out) ||
	       error_set(err, "the state of the job is damaged: %s is no number", name);
}

/* Reads one pair; `name` is without the prefix. Unknown names are ignored, since a later version may add some. */
static bool job_state_read_pair(struct job_state *state, const char *name, const char *value,
				struct error *err)
{
	int64_t number;
#define X(field, word) \
	if (strcmp(name, word) == 0) { \
		state->field = arena_strdup(state->arena, value); \
		return true; \
	}
	TEXTS(X)
#undef X
#define X(field, word) \
	if (strcmp(name, word) == 0) \
		return job_state_read_number(value, CLOCK_END_MS, &state->field, name, err);
	NUMBERS(X)
#undef X
	if (strcmp(name, "format") == 0 && strcmp(value, "1") != 0)
		return error_set(err, "a later version of holter runs this job");
	if (strcmp(name, "stage") == 0) {
		if (!job_state_read_number(value, STAGES_MAX, &number, name, err))
			return false;
		state->stage = (size_t)number;
	}
	if (!text_has_prefix(name, "value-"))
		return true;
	name += strlen("value-");
	/* The name is written back unquoted. */
	if (name[0] == '\0' || name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_")] != '\0')
		return error_set(err, "the state of the job is damaged: a value has no good name");
	job_value_set(&state->values, name, value);
	return true;
}

/* Checks that a state that was read is whole, and converts it if an earlier release began the job (struct job, `earlier`). */
static bool job_state_finish_reading(struct job_state *state, struct error *err)
{
	if (state->name == NULL || state->owner == NULL || state->digest == NULL)
		return error_set(err, "the state of the job is damaged: a part of it is missing");
	const struct job *job = job_find(state->name, NULL, 0, NULL);
	if (job != NULL && same_text(state->digest, job->earlier.digest)) {
		state->digest =
			arena_printf(state->arena, "%016llx", (unsigned long long)job_digest(job));
		state->stage += state->stage >= job->earlier.lacks;
	}
	return true;
}

bool job_state_read(struct job_state *state, const struct cib_pairs *pairs, struct error *err)
{
	bool any = false;
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		if (pair->name == NULL || pair->value == NULL ||
		    !text_has_prefix(pair->name, PREFIX))
			continue;
		if (pair->masked)
			return error_set(err, "the state of the job has a value that looks like a "
					      "secret");
		if (!job_state_read_pair(state, pair->name + strlen(PREFIX), pair->value, err))
			return false;
		any = true;
	}
	return !any || job_state_finish_reading(state, err);
}

static void job_state_each_pair(const struct job_state *state,
				void (*put)(struct bytes *out, const char *name, const char *value),
				struct bytes *out)
{
	char text[32];
	snprintf(text, sizeof(text), "%d", FORMAT);
	put(out, "format", text);
#define X(field, word) \
	if (state->field != NULL) \
		put(out, word, state->field);
	TEXTS(X)
#undef X
#define X(field, word) \
	snprintf(text, sizeof(text), "%lld", (long long)state->field); \
	put(out, word, text);
	NUMBERS(X)
#undef X
	snprintf(text, sizeof(text), "%zu", state->stage);
	put(out, "stage", text);
	VEC_FOREACH (const struct job_value, item, &state->values.items) {
		char name[PAIR_NAME_MAX];
		snprintf(name, sizeof(name), "value-%s", item->name);
		put(out, name, item->value);
	}
}

/* Characters that XML cannot have are left out. Blanks are quoted, too: a rule of contrib/sudoers that allowed blanks in the value would
 * also allow further arguments behind it. */
void job_state_write_pair(struct bytes *out, const char *name, const char *value)
{
	bytes_printf(out, "<nvpair id=\"%s\" name=\"%s\" value=\"", name, name);
	for (const char *at = value; *at != '\0'; at++) {
		unsigned char c = (unsigned char)*at;
		if (strchr("<&\">\n\t ", c) != NULL)
			bytes_printf(out, "&#%d;", c);
		else if (c > ' ')
			bytes_append(out, at, 1);
	}
	bytes_append_string(out, "\"/>");
}

static void job_state_put_pair(struct bytes *out, const char *name, const char *value)
{
	char full[PAIR_NAME_MAX + sizeof(PREFIX)];
	snprintf(full, sizeof(full), PREFIX "%s", name);
	job_state_write_pair(out, full, value);
}

void job_state_write(const struct job_state *state, struct bytes *out)
{
	bytes_append_string(out, "<cluster_property_set id=\"" CIB_JOB_SET "\">");
	job_state_each_pair(state, job_state_put_pair, out);
	bytes_append_string(out, "</cluster_property_set>");
}

const char *job_state_xpath(const char *owner, struct arena *arena)
{
	return arena_printf(arena,
			    "//cluster_property_set[@id='" CIB_JOB_SET "'][nvpair[@name='" PREFIX
			    "owner'][@value='%s']]",
			    owner);
}

/* The copy on this host: lines of a name and a value. */

static void job_state_put_line(struct bytes *out, const char *name, const char *value)
{
	FIELDS_PUT(out, NULL, name, value);
}

void job_state_write_text(const struct job_state *state, struct bytes *out)
{
	job_state_each_pair(state, job_state_put_line, out);
}

bool job_state_read_text(struct job_state *state, const char *text, size_t len, struct error *err)
{
	const char *end = text + len;
	struct fields fields = { 0 };
	bool ok = true;
	while (ok && text < end) {
		const char *newline = memchr(text, '\n', (size_t)(end - text));
		size_t line = newline == NULL ? (size_t)(end - text) : (size_t)(newline - text);
		ok = (fields_read(&fields, text, line) && fields.count == 2) ||
		     error_set(err, "the copy of the job's state is damaged");
		ok = ok && job_state_read_pair(state, fields.items[0], fields.items[1], err);
		text += line + 1;
	}
	fields_done(&fields);
	return ok && (len == 0 || job_state_finish_reading(state, err));
}

bool job_state_may_hold(const char *name, const char *value, struct error *err)
{
	if (strlen(value) > VALUE_MAX)
		return error_set(err, "%s is longer than %d characters", name, VALUE_MAX);
	return !secret_is_pair(name, strlen(name), value, strlen(value)) ||
	       error_set(
		       err,
		       "%s seems to hold a password, and would stand in the cluster's "
		       "configuration, where others can read it: put it into a script on the nodes",
		       name);
}

const struct job *job_of_state(const struct job_state *state, const struct job *more,
			       size_t more_count, struct error *err)
{
	char digest[32];
	const struct job *job = job_find(state->name, more, more_count, err);
	if (job == NULL)
		return NULL;
	snprintf(digest, sizeof(digest), "%016llx", (unsigned long long)job_digest(job));
	if (strcmp(digest, state->digest) == 0)
		return job;
	return error_null(
		err,
		"the job %s was begun by a holter that has other stages for it: go on with that "
		"one, or end it here (holter job stop) and begin again with the nodes that are "
		"left",
		state->name);
}

/* Sets the nodes to do: those that the words name, or all members. */
static bool job_state_begin_nodes(struct job_state *state, const struct job *job,
				  const struct cluster *cluster, const char *const *words,
				  size_t count, struct error *err)
{
	if (job_each_stage(job) == job->stage_count)
		return count == 0 || error_set(err, "%s takes no names", job->name);
	const char *nodes = job_order_nodes(cluster, words, count, state->arena, err);
	job_value_set(&state->values, JOB_TODO, nodes);
	return nodes != NULL;
}

bool job_state_begin(struct job_state *state, const struct job *job, const struct cluster *cluster,
		     const char *const *words, size_t count, struct error *err)
{
	state->name = arena_strdup(state->arena, job->name);
	state->digest = arena_printf(state->arena, "%016llx", (unsigned long long)job_digest(job));
	state->begun_ms = clock_wall_ms();
	state->since_ms = state->begun_ms;
	state->round_ms = state->begun_ms;
	bool ok = job->recovery != NULL
			  ? recover_begin(job->recovery, cluster, words, count, &state->values, err)
		  : job->begin != NULL
			  ? job->begin(cluster, words, count, &state->values, err)
			  : job_state_begin_nodes(state, job, cluster, words, count, err);
	if (ok)
		job_begin_round(job, cluster, &state->values);
	return ok;
}
