/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Substitutes short names for long node names while a screen or page is drawn. */

#include "base/short_names.h"

#include <limits.h>
#include <string.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/map.h"
#include "base/vec.h"

#define SPELLING_SIZE 256

struct short_names {
	struct short_names *outer;
	const struct short_names *base; /* has the spellings; may be this set itself */
	struct arena *arena;
	struct map spellings; /* to indices of `names` */
	struct vec names; /* const char * */
	/* These spare most words the search. */
	bool has_length[SPELLING_SIZE];
	bool has_initial[UCHAR_MAX + 1];
	struct map kept_set;
	struct vec kept; /* const char *: only texts that have a long name */
};

/* A long name in a text. */
struct short_names_match {
	const char *at; /* NULL: there is none */
	size_t len;
	const char *name;
};

static struct short_names *shown;

void short_names_begin(void)
{
	struct arena *arena = arena_new();
	struct short_names *names = arena_alloc(arena, sizeof(*names));
	names->outer = shown;
	names->base = names;
	names->arena = arena;
	shown = names;
}

void short_names_begin_with(const struct short_names *base)
{
	short_names_begin();
	shown->base = base;
}

struct short_names *short_names_detach(void)
{
	struct short_names *names = shown;
	shown = names->outer;
	return names;
}

void short_names_end(void)
{
	short_names_free(short_names_detach());
}

void short_names_free(struct short_names *names)
{
	if (names == NULL)
		return;
	map_done(&names->spellings);
	vec_done(&names->names);
	map_done(&names->kept_set);
	vec_done(&names->kept);
	arena_free(names->arena);
}

void short_names_add(const char *spelling, const char *name)
{
	const size_t len = strlen(spelling);
	if (len >= SPELLING_SIZE || strcmp(spelling, name) == 0 ||
	    !map_add(&shown->spellings, arena_strdup(shown->arena, spelling), shown->names.count))
		return;
	VEC_PUSH(&shown->names, const char *, arena_strdup(shown->arena, name));
	shown->has_length[len] = true;
	shown->has_initial[(unsigned char)spelling[0]] = true;
}

struct short_names *short_names_suspend(void)
{
	struct short_names *names = shown;
	shown = NULL;
	return names;
}

void short_names_resume(struct short_names *names)
{
	shown = names;
}

static bool short_names_is_idle(void)
{
	return shown == NULL || shown->base->names.count == 0;
}

static struct short_names_match short_names_find(const char *from)
{
	char word[SPELLING_SIZE];
	for (const char *end; *from != '\0'; from = end + (*end != '\0')) {
		for (end = from; ascii_is_name(*end);)
			end++;
		size_t len = (size_t)(end - from);
		while (len > 0 && from[len - 1] == '.') /* the end of a sentence */
			len--;
		if (len >= SPELLING_SIZE || !shown->base->has_length[len] ||
		    !shown->base->has_initial[(unsigned char)from[0]])
			continue;
		memcpy(word, from, len);
		word[len] = '\0';
		const size_t index = map_get(&shown->base->spellings, word);
		if (index != MAP_NONE)
			return (struct short_names_match){
				from, len, ((const char **)shown->base->names.items)[index]
			};
	}
	return (struct short_names_match){ .at = NULL };
}

static bool short_names_is_kept_whole(const char *text)
{
	return map_get(&shown->base->kept_set, text) != MAP_NONE ||
	       (shown->base != shown && map_get(&shown->kept_set, text) != MAP_NONE);
}

const char *short_names_keep(const char *text)
{
	/* A single word may be the name itself, which would then be kept everywhere. */
	if (text == NULL || short_names_is_idle() || strchr(text, ' ') == NULL ||
	    short_names_find(text).at == NULL || short_names_is_kept_whole(text))
		return text;
	const char *copy = arena_strdup(shown->arena, text);
	map_add(&shown->kept_set, copy, 0);
	VEC_PUSH(&shown->kept, const char *, copy);
	return text;
}

static bool short_names_is_in_path(const char *text, const char *at)
{
	const char *word = at;
	while (word > text && strchr(" (\"'=", word[-1]) == NULL)
		word--;
	return word[0] == '/' || memmem(word, (size_t)(at - word), "://", 3) != NULL;
}

static bool short_names_is_quoted(const char *text, const char *at)
{
	bool is_open = false;
	for (; text < at; text++)
		is_open ^= *text == '"';
	return is_open;
}

static bool short_names_is_kept_in(const struct short_names *names, const char *text,
				   const char *at)
{
	VEC_FOREACH (const char *const, kept, &names->kept) {
		for (const char *found = text;
		     (found = strstr(found, *kept)) != NULL && found <= at; found++) {
			if (at < found + strlen(*kept))
				return true;
		}
	}
	return false;
}

static bool short_names_is_kept(const char *text, const char *at)
{
	return short_names_is_kept_in(shown, text, at) ||
	       (shown->base != shown && short_names_is_kept_in(shown->base, text, at));
}

/* Appends a part of a text up to its last replaced name, and returns where the rest begins. */
static const char *short_names_replace(const char *text, const char *from, const char *end,
				       struct bytes *out)
{
	if (short_names_is_idle())
		return from;
	struct short_names_match match = short_names_find(from);
	if (match.at == NULL || short_names_is_kept_whole(text))
		return from;
	for (; match.at != NULL && match.at + match.len <= end;
	     match = short_names_find(match.at + match.len)) {
		if (short_names_is_in_path(text, match.at) ||
		    short_names_is_quoted(text, match.at) || short_names_is_kept(text, match.at))
			continue;
		bytes_append(out, from, (size_t)(match.at - from));
		bytes_append_string(out, match.name);
		from = match.at + match.len;
	}
	return from;
}

const char *short_names_apply(const char *text, struct bytes *out)
{
	if (short_names_is_idle())
		return text;
	const char *rest = short_names_replace(text, text, text + strlen(text), out);
	if (rest == text)
		return text;
	bytes_append_string(out, rest);
	return out->data;
}

void short_names_append_part(const char *text, const char *from, const char *end, struct bytes *out)
{
	const char *rest = short_names_replace(text, from, end, out);
	bytes_append(out, rest, (size_t)(end - rest));
}

const char *short_names_in(const char *text)
{
	struct bytes out = { 0 };
	return short_names_apply(text, &out) == text ? text : arena_take(shown->arena, &out);
}
