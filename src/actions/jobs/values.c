/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores a job's variables, and substitutes placeholders such as {node} in its stages. */

#include "actions/jobs/values.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/slice.h"

void job_values_done(struct job_values *values)
{
	vec_done(&values->items);
}

static struct job_value *job_values_find(const struct job_values *values, const char *name,
					 size_t len)
{
	VEC_FOREACH (struct job_value, item, &values->items) {
		if (slice_is((struct slice){ name, len }, item->name))
			return item;
	}
	return NULL;
}

const char *job_value(const struct job_values *values, const char *name)
{
	const struct job_value *found = job_values_find(values, name, strlen(name));
	return found == NULL ? NULL : found->value;
}

void job_value_set(struct job_values *values, const char *name, const char *value)
{
	struct job_value *found = job_values_find(values, name, strlen(name));
	if (found == NULL && value != NULL) {
		found = vec_add(&values->items, sizeof(*found));
		found->name = arena_strdup(values->arena, name);
	}
	if (value != NULL) {
		found->value = arena_strdup(values->arena, value);
	} else if (found != NULL) {
		const struct job_value *last = vec_last(&values->items, sizeof(*last));
		*found = *last;
		values->items.count--;
	}
}

void job_value_add(struct job_values *values, const char *name, const char *word)
{
	job_value_set(values, name, job_words_add(job_value(values, name), word, values->arena));
}

const char *job_values_fill(const char *text, const struct job_values *values, struct arena *arena,
			    struct error *err)
{
	struct bytes out = { 0 };
	const char *at = text;
	while (*at != '\0') {
		const char *open = strchrnul(at, '{');
		const char *close = strchrnul(open, '}');
		bytes_append(&out, at, (size_t)(open - at));
		if (*open == '\0')
			break;
		const struct job_value *found =
			*close == '\0'
				? NULL
				: job_values_find(values, open + 1, (size_t)(close - open - 1));
		if (found == NULL) {
			error_set(err, "no value for %.*s", (int)(close - open + 1), open);
			bytes_done(&out);
			return NULL;
		}
		bytes_append_string(&out, found->value);
		at = close + 1;
	}
	return arena_take(arena, &out);
}

const char *job_words_add(const char *words, const char *name, struct arena *arena)
{
	return arena_join(arena, words, " ", name);
}

const char *job_words_without(const char *words, const char *name, struct arena *arena)
{
	const char *left = "";
	char *rest = arena_strdup(arena, words);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;) {
		if (word[0] != '\0' && strcmp(word, name) != 0)
			left = job_words_add(left, word, arena);
	}
	return left;
}
