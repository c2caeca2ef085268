/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Substitutes {NAME} placeholders in the catalog's explanations and commands. */

#include "parsers/catalogue/fill.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"

/* The part of the message that the gap "NAME}" or "NAME|VALUE}" names, or NULL. */
static const struct catalogue_part *fill_part(const char *gap, const struct catalogue_names *names)
{
	size_t len = strcspn(gap, "|}");
	for (size_t i = 0; i < CATALOGUE_PARTS_MAX; i++) {
		const struct catalogue_part *part = &names->found->parts[i];
		if (part->len > 0 && part->name_len == len && memcmp(part->name, gap, len) == 0)
			return part;
	}
	return NULL;
}

/* The value of "NAME" or "NAME|VALUE", or NULL. */
static const char *fill_value(const char *gap, size_t len, const struct catalogue_names *names,
			      struct arena *arena)
{
	const char *bar = memchr(gap, '|', len);
	size_t name_len = bar == NULL ? len : (size_t)(bar - gap);
	const struct catalogue_part *part = fill_part(gap, names);
	if (part != NULL)
		return arena_strndup(arena, part->s, part->len);
	const char *name = arena_strndup(arena, gap, name_len);
	if (names->found->cause != NULL && strcmp(name, "cause") == 0)
		return names->found->cause->means;
	const char *value = names->find(names->user, name);
	if (!text_is_empty(value))
		return value;
	return bar == NULL ? NULL : arena_strndup(arena, bar + 1, len - name_len - 1);
}

/* Appends the value of the gap at `*at`, and moves `*at` behind it. */
static bool fill_gap(struct bytes *out, const char **at, const struct catalogue_names *names,
		     struct arena *arena)
{
	const char *end = strchr(*at, '}');
	const char *value =
		end == NULL ? NULL : fill_value(*at + 1, (size_t)(end - *at - 1), names, arena);
	if (value == NULL)
		return false;
	bytes_append_string(out, value);
	*at = end + 1;
	return true;
}

const char *catalogue_fill(const char *words, const struct catalogue_names *names,
			   struct arena *arena)
{
	struct bytes out = { 0 };
	bool is_known = true;
	while (is_known && *words != '\0') {
		size_t plain = strcspn(words, "{");
		bytes_append(&out, words, plain);
		words += plain;
		is_known = *words == '\0' || fill_gap(&out, &words, names, arena);
	}
	const char *filled = is_known ? arena_strndup(arena, out.data, out.len) : NULL;
	bytes_done(&out);
	return filled;
}

const char *catalogue_fill_meaning(const struct catalogue_names *names, struct arena *arena)
{
	const char *words = names->found->row->means;
	const char *means = words == NULL ? NULL : catalogue_fill(words, names, arena);
	if (means == NULL || names->found->cause == NULL || strstr(words, "{cause|") != NULL)
		return means;
	return arena_printf(arena, "%s; %s", means, names->found->cause->means);
}

/* Appends the value of a gap in a command. Any local user can write a log, so its words are only ever arguments. */
static bool fill_argument(struct bytes *out, const char **at, bool is_program,
			  const struct catalogue_names *names, struct arena *arena)
{
	const size_t start = out->len;
	if ((is_program && fill_part(*at + 1, names) != NULL) || !fill_gap(out, at, names, arena))
		return false;
	return !(start == 0 && out->data[0] == '-') &&
	       strstr(out->data + start, SECRET_MASK) == NULL;
}

/* Reads a word, and moves `*at` behind it. NULL if a gap cannot be filled. */
static const char *fill_word(const char **at, bool is_program, const struct catalogue_names *names,
			     struct arena *arena)
{
	struct bytes out = { 0 };
	bool is_quoted = false;
	bool is_good = true;
	while (is_good && **at != '\0' && (is_quoted || **at != ' ')) {
		if (**at == '{') {
			is_good = fill_argument(&out, at, is_program, names, arena);
			continue;
		}
		if (**at == '"')
			is_quoted = !is_quoted;
		else
			bytes_append(&out, *at, 1);
		(*at)++;
	}
	const char *word = is_good ? arena_strndup(arena, out.data, out.len) : NULL;
	bytes_done(&out);
	return word;
}

const char *const *catalogue_fill_command(const char *words, const struct catalogue_names *names,
					  struct arena *arena, size_t *count)
{
	struct vec list = { 0 };
	const char *word = "";
	for (words += strspn(words, " "); *words != '\0' && word != NULL;
	     words += strspn(words, " ")) {
		/* "runuser -u USER -- PROGRAM" */
		const char *const *before = list.items;
		bool is_program = list.count == 0 ||
				  (strcmp(word, "--") == 0 && strcmp(before[0], "runuser") == 0);
		word = fill_word(&words, is_program, names, arena);
		if (word != NULL)
			VEC_PUSH(&list, const char *, word);
	}
	*count = list.count;
	const char *const *filled = vec_give(&list, sizeof(word), arena);
	return word == NULL ? NULL : filled;
}
