/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts a job's progress to and from the "holter-job" property set in the CIB. */

#include "actions/jobs/state.h"

#include <stdio.h>
#include <string.h>

#include "actions/jobs/job.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/recover.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/find_text.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"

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
	       error_set(err, "the job state is corrupt: %s is not a number", name);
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
		return error_set(err, "this job was started by a newer version of holter");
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
		return error_set(err, "the job state is corrupt: invalid value name");
	job_value_set(&state->values, name, value);
	return true;
}

#define LACKS_NONE SIZE_MAX

/* The digests that releases have stored for holter's own jobs, and what they are today. A row no longer fits once the stages of its job
 * change, so a job never resumes at the wrong stage. */
static const struct released_job {
	const char *digest;
	const char *today;
	size_t lacks; /* the index of a stage that was added since */
} released[] = {
	{ "b70d7125015b19bd", "f47c292f5e55c1fd",
	  4 }, /* drill, without the wait for the other nodes */
	{ "6ce00def8746e07a", "9c6dc04511703a8e", LACKS_NONE }, /* patch */
	{ "60486ab0c340276f", "f47c292f5e55c1fd", LACKS_NONE }, /* drill */
	{ "110fe52ca1f1b3be", "6639d7b013897dfe", LACKS_NONE }, /* recover-quorum */
	{ "5ef4d3dce54e3afa", "b33cabd4b6bb2d9f", LACKS_NONE }, /* recover-fencing */
	{ "5eec3f9e2dd90179", "b71a9129f7b32252", LACKS_NONE }, /* recover-node */
	{ "39909d5f8d1e6631", "3b26003882ab1844", LACKS_NONE }, /* recover-stop */
	{ "8049cdbfd950a711", "f1e00d1fe8d36aac", LACKS_NONE }, /* recover-galera */
	{ "0dc128536cddae8e", "e9d37ccd9d9fa232", LACKS_NONE }, /* recover-drbd */
	{ "91b37286e1922bd0", "ae35d76707b1d8f2", LACKS_NONE }, /* recover-hana */
	{ "a2fb83f8fff02123", "c456ab536d104490", LACKS_NONE }, /* recover-pgsql */
	{ "90bdf806655fe6dd", "44a1816026d76291", LACKS_NONE }, /* recover-paf */
	{ "6818dae0bd2f1ade", "f8b421fc9d5a3256", LACKS_NONE }, /* recover-mysql */
	/* These ran a command that discards data. The stage that replaces it has the same index. */
	{ "fa029be726e24520", "9c6dc04511703a8e", LACKS_NONE }, /* patch */
	{ "aa4802c1dca87aa0", "f47c292f5e55c1fd", LACKS_NONE }, /* drill */
	{ "fc180fbd4d165d28", "e9d37ccd9d9fa232", LACKS_NONE }, /* recover-drbd */
	{ "6717997608f0ba67", "ae35d76707b1d8f2", LACKS_NONE }, /* recover-hana */
	{ "4bd6979bccef3e04", "c456ab536d104490", LACKS_NONE }, /* recover-pgsql */
};

/* Whether a text is NULL, or has only words that mean nothing to a shell, an option parser, a path
 * or an XPath. */
static bool job_state_is_plain(const char *text)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._:- ";
	return text == NULL ||
	       (text[strspn(text, plain)] == '\0' && text[0] != '-' && strstr(text, " -") == NULL);
}

/* Anyone with HOLTER_JOB can write a state. These fields get into commands without the user's
 * consent (consent.h). Returns the name of one that holter cannot have written, or NULL. */
static const char *job_state_find_forged(const struct job_state *state)
{
	static const char *const names[] = { JOB_NODE, JOB_TODO, JOB_AGAIN };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		if (!job_state_is_plain(job_value(&state->values, names[i])))
			return names[i];
	}
	if (strchr(text_or(job_value(&state->values, JOB_NODE), ""), ' ') != NULL)
		return JOB_NODE;
	return job_state_is_plain(state->owner) ? NULL : "owner";
}

/* Checks that a state that was read is whole, and converts it if an earlier release began the job. */
static bool job_state_finish_reading(struct job_state *state, struct error *err)
{
	if (state->name == NULL || state->owner == NULL || state->digest == NULL)
		return error_set(err, "the job state is corrupt: a required field is missing");
	const char *forged = job_state_find_forged(state);
	if (forged != NULL)
		return error_set(
			err,
			"the job state is corrupt: invalid %s; delete the property set " CIB_JOB_SET
			" from the CIB",
			forged);
	const struct released_job *earlier =
		FIND_BY(released, ARRAY_SIZE(released), digest, state->digest);
	if (earlier != NULL) {
		state->digest = earlier->today;
		state->stage += state->stage >= earlier->lacks;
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
			return error_set(err,
					 "the job state contains a value that looks like a secret");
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
	struct fields fields = { 0 };
	bool ok = true;
	for (struct slice rest = { text, len }, line; ok && lines_next(&rest, &line);) {
		ok = (fields_read(&fields, line.s, line.len) && fields.count == 2) ||
		     error_set(err, "the local copy of the job state is corrupt");
		ok = ok && job_state_read_pair(state, fields.items[0], fields.items[1], err);
	}
	fields_done(&fields);
	return ok && (len == 0 || job_state_finish_reading(state, err));
}

bool job_state_may_hold(const char *name, const char *value, struct error *err)
{
	if (strlen(value) > VALUE_MAX)
		return error_set(err, "%s is longer than %d characters", name, VALUE_MAX);
	return !secret_is_pair(name, strlen(name), value, strlen(value)) ||
	       error_set(err,
			 "%s appears to contain a password and would be stored in the CIB, where "
			 "others can read it: move it into a script on the nodes",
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
	if (strcmp(digest, state->digest) != 0)
		return error_null(
			err,
			"job %s was started by a holter that defines different stages for it: "
			"resume it with that one, or stop it here (holter job stop) and start "
			"again with the remaining nodes",
			state->name);
	if (state->stage >= job->stage_count)
		return error_null(err, "the job state is corrupt: %s has no stage %zu", job->name,
				  state->stage + 1);
	return job;
}

/* Sets the nodes to do: those that the words name, or all members. */
static bool job_state_begin_nodes(struct job_state *state, const struct job *job,
				  const struct cluster *cluster, const char *const *words,
				  size_t count, struct error *err)
{
	if (job_each_stage(job) == job->stage_count)
		return count == 0 || error_set(err, "%s takes no arguments", job->name);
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
