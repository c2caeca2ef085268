/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Renders a typed statement as an English sentence that fits a given width. */

#include "diagnosis/wording/sentence.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"

/* The most names in a list, and the least columns of a name that are worth their room. */
#define NAMED_MOST       4
#define SHORT_NAME_LEAST 8

/* The optional parts after the shortest statement. */
enum part {
	PART_REASON = 1,
	PART_WHY = 2,
	PART_MISSED = 4,
	PART_THEN = 8,
	PARTS_ALL = 15,
};

struct form {
	unsigned parts;
	size_t named; /* names of each list */
};

static const char *const verbs[][2] = {
#define X(id, one, several) [id] = { one, several },
	VERBS(X)
#undef X
};

/* With thousands of problems, printf would take most of the time. */
static void sentence_append(struct bytes *out, const char *separator, const char *text)
{
	if (out->len > 0)
		bytes_append_string(out, separator);
	bytes_append_string(out, text);
}

static void sentence_add_head(struct bytes *out, const struct statement *statement, size_t named)
{
	bool several = statement->also.count > 0;
	const char *verb = verbs[statement->verb][several];
	if (several && statement->kinds != NULL)
		bytes_append_string(out, statement->kinds);
	else if (several && statement->kind != NULL && !statement->either)
		bytes_printf(out, "%ss", statement->kind);
	else if (statement->kind != NULL)
		bytes_append_string(out, statement->kind);
	if (out->len > 0)
		bytes_append_string(out, " ");
	if (statement->name != NULL)
		statement_append_names(out, statement->name, &statement->also, named,
				       statement->either ? " or " : " and ");
	if (verb[0] != '\0')
		sentence_append(out, statement->verb == VERB_COLON ? "" : " ", verb);
	const char *state =
		several && statement->states != NULL ? statement->states : statement->state;
	if (statement->all > 0)
		bytes_join(out, " ", "%" PRId64 " of %" PRId64, statement->some, statement->all);
	if (!text_is_empty(state))
		sentence_append(out, " ", state);
	if (statement->each && several)
		bytes_append_string(out, " each");
	if (statement->from != NULL)
		bytes_printf(out, " from %s", statement->from);
	if (statement->location == NULL)
		return;
	bytes_append_string(out,
			    statement->from != NULL || statement->to_location ? " to " : " on ");
	if (named < NAMED_MOST && named <= statement->also_on.count)
		bytes_printf(out, "%zu nodes", statement->also_on.count + 1);
	else
		statement_append_names(out, statement->location, &statement->also_on, named,
				       " and ");
}

/* Adds the optional parts, without a separator if nothing is before them. */
static void sentence_add_parts(struct bytes *out, const struct statement *statement,
			       const struct form *form)
{
	const char *why = statement->also.count > 0 && statement->whys != NULL ? statement->whys
									       : statement->why;
	if ((form->parts & PART_REASON) != 0 && !text_is_empty(statement->reason)) {
		bytes_append_string(out, " (");
		bytes_append_string(out, statement->reason);
		bytes_append_string(out, ")");
	}
	/* A second colon would be hard to read. */
	const char *before_why = statement->verb == VERB_COLON ? "; " : ": ";
	if ((form->parts & PART_WHY) != 0 && !text_is_empty(why))
		sentence_append(out, before_why, why);
	if ((form->parts & PART_MISSED) != 0 && statement->missed.count > 0) {
		bytes_append_string(out, out->len == 0 ? "" : "; ");
		statement_append_names(out, NULL, &statement->missed, form->named, " and ");
		bytes_printf(out, " %s %sdown", verbs[VERB_IS][statement->missed.count > 1],
			     statement->is_down ? "also " : "");
	}
	if ((form->parts & PART_THEN) != 0 && !text_is_empty(statement->then))
		sentence_append(out, "; ", statement->then);
}

static const char *sentence_make(const struct statement *statement, const struct form *form,
				 struct arena *arena)
{
	struct bytes out = { 0 };
	sentence_add_head(&out, statement, form->named);
	sentence_add_parts(&out, statement, form);
	return arena_take(arena, &out);
}

static const struct form whole = { PARTS_ALL, NAMED_MOST };
static const struct form own = { PARTS_ALL & ~(unsigned)PART_REASON, NAMED_MOST };

static void sentence_add_reason(struct bytes *out, const struct statement *statement)
{
	if (!text_is_empty(statement->reason))
		sentence_append(out, "; reason: ", statement->reason);
}

const char *sentence_whole(const struct statement *statement, struct arena *arena)
{
	return sentence_make(statement, &whole, arena);
}

const char *sentence_alert(const struct statement *statement, const char *impact,
			   struct arena *arena)
{
	struct bytes out = { 0 };
	sentence_add_head(&out, statement, own.named);
	sentence_add_parts(&out, statement, &own);
	if (impact != NULL)
		sentence_append(&out, "; ", impact);
	sentence_add_reason(&out, statement);
	return arena_take(arena, &out);
}

char *sentence_print(const struct statement *statement, char *out, size_t size)
{
	struct bytes words = { 0 };
	sentence_add_head(&words, statement, whole.named);
	sentence_add_parts(&words, statement, &whole);
	snprintf(out, size, "%s", words.len == 0 ? "" : words.data);
	text_trim_partial(out);
	bytes_done(&words);
	return out;
}

const char *sentence_head(const struct statement *statement, struct arena *arena)
{
	const struct form head = { 0, NAMED_MOST };
	return sentence_make(statement, &head, arena);
}

const char *sentence_head_within(const struct statement *statement, int columns,
				 struct arena *arena)
{
	struct form head = { 0, NAMED_MOST };
	const char *text = sentence_make(statement, &head, arena);
	while (text_width(text) > columns && --head.named > 0)
		text = sentence_make(statement, &head, arena);
	return text;
}

const char *sentence_rest(const struct statement *statement, struct arena *arena)
{
	struct bytes out = { 0 };
	sentence_add_parts(&out, statement, &own);
	sentence_add_reason(&out, statement);
	return arena_take(arena, &out);
}

/* The shortest statement with its name cut in the middle, since names differ at their ends. */
static const char *sentence_with_short_name(const struct statement *statement, int columns,
					    struct arena *arena)
{
	struct statement shorter = *statement;
	const char *head = sentence_head(statement, arena);
	if (statement->name == NULL || text_width(head) <= columns)
		return head;
	int room = text_width(statement->name) - (text_width(head) - columns);
	size_t size = strlen(statement->name) + sizeof("…");
	char *name = arena_alloc(arena, size);
	shorter.name =
		text_shorten(statement->name, MAX(room, SHORT_NAME_LEAST), false, name, size);
	return sentence_head(&shorter, arena);
}

const char *sentence_within(const struct statement *statement, int columns, struct arena *arena)
{
	/* The least important part is left out first, and as a whole: half a reason says nothing, or something else. */
	static const unsigned fewer[] = { PARTS_ALL,
					  PARTS_ALL & ~PART_THEN,
					  PART_REASON | PART_MISSED,
					  PART_WHY | PART_MISSED,
					  PART_MISSED,
					  0 };
	for (size_t i = 0; i < ARRAY_SIZE(fewer); i++) {
		struct form form = { fewer[i], NAMED_MOST };
		const char *text = sentence_make(statement, &form, arena);
		if (text_width(text) <= columns)
			return text;
		/* Fewer names are better than none. */
		while (fewer[i] <= PART_MISSED && --form.named > 0) {
			text = sentence_make(statement, &form, arena);
			if (text_width(text) <= columns)
				return text;
		}
	}
	return sentence_with_short_name(statement, columns, arena);
}

enum likeness sentence_compare(const struct statement *a, const struct statement *b)
{
	if (a->name == NULL || b->name == NULL || a->verb != b->verb ||
	    !same_or_none(a->kind, b->kind) || !same_or_none(a->state, b->state) ||
	    !same_or_none(a->from, b->from))
		return UNLIKE;
	/* Resources that have left the same node are reported together, wherever each went. */
	if (same_or_none(a->location, b->location) || a->from != NULL)
		return ALIKE_BUT_FOR_NAME;
	return a->location != NULL && b->location != NULL && strcmp(a->name, b->name) == 0
		       ? ALIKE_BUT_FOR_LOCATION
		       : UNLIKE;
}

/* A list of names without duplicates, while it is made. */
struct gathering {
	const char **items;
	size_t count;
	struct map known;
};

static void sentence_gather(struct gathering *gathering, const char *name)
{
	if (map_add(&gathering->known, name, gathering->count))
		gathering->items[gathering->count++] = name;
}

/* Ends the list, and returns the names from an index on. */
static struct names sentence_end_gathering(struct gathering *gathering, size_t from)
{
	map_done(&gathering->known);
	return (struct names){ gathering->items + from, gathering->count - from };
}

static struct names sentence_missed_by_all(const struct statement *const *all, size_t count,
					   struct arena *arena)
{
	size_t most = 0;
	for (size_t i = 0; i < count; i++)
		most += all[i]->missed.count;
	struct gathering missed = { .items = arena_array(arena, most, sizeof(*missed.items)) };
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < all[i]->missed.count; k++)
			sentence_gather(&missed, all[i]->missed.items[k]);
	}
	return sentence_end_gathering(&missed, 0);
}

/* The common part of two reasons: one may only add to the other, "Connection refused at initial connection step". */
static const char *sentence_shared_reason(const char *a, const char *b)
{
	if (a == NULL || b == NULL)
		return NULL;
	size_t common = strlen(a) < strlen(b) ? strlen(a) : strlen(b);
	const char *shorter = a[common] == '\0' ? a : b;
	char next = shorter == a ? b[common] : a[common];
	return strncmp(a, b, common) == 0 && (next == '\0' || next == ' ') ? shorter : NULL;
}

struct statement sentence_merge(const struct statement *const *all, size_t count,
				enum likeness likeness, struct arena *arena)
{
	struct statement together = *all[0];
	struct gathering names = { .items = arena_array(arena, count, sizeof(*names.items)) };
	for (size_t i = 0; i < count; i++) {
		sentence_gather(&names, likeness == ALIKE_BUT_FOR_LOCATION ? all[i]->location
									   : all[i]->name);
		together.some += i > 0 ? all[i]->some : 0;
		together.all += i > 0 ? all[i]->all : 0;
		if (likeness != ALIKE_BUT_FOR_LOCATION &&
		    !same_or_none(together.location, all[i]->location))
			together.location = NULL;
		together.reason = sentence_shared_reason(together.reason, all[i]->reason);
		if (!same_or_none(together.why, all[i]->why))
			together.why = together.whys = NULL;
		if (!same_or_none(together.then, all[i]->then))
			together.then = NULL;
	}
	together.missed = sentence_missed_by_all(all, count, arena);
	if (likeness == ALIKE_BUT_FOR_LOCATION)
		together.also_on = sentence_end_gathering(&names, 1);
	else
		together.also = sentence_end_gathering(&names, 1);
	return together;
}

/* Merges all statements that are similar to the first one into one. */
static const char *sentence_merge_similar(const struct statement *all, size_t count,
					  bool *is_merged, size_t first, struct arena *arena)
{
	const struct statement **alike =
		arena_array(arena, count, sizeof(const struct statement *));
	enum likeness likeness = UNLIKE;
	size_t found = 0;
	for (size_t i = first; i < count; i++) {
		enum likeness same = i == first ? UNLIKE : sentence_compare(&all[first], &all[i]);
		if (is_merged[i] ||
		    (i != first && (same == UNLIKE || (likeness != UNLIKE && same != likeness))))
			continue;
		likeness = same;
		is_merged[i] = true;
		alike[found++] = &all[i];
	}
	const struct statement statement =
		found == 1 ? all[first] : sentence_merge(alike, found, likeness, arena);
	return sentence_head(&statement, arena);
}

const char *sentence_join(const struct statement *all, size_t count, size_t most,
			  struct arena *arena)
{
	bool *is_merged = arena_array(arena, count, sizeof(*is_merged));
	struct bytes out = { 0 };
	size_t sentences = 0;
	for (size_t i = 0; i < count; i++) {
		if (is_merged[i])
			continue;
		const char *sentence = sentence_merge_similar(all, count, is_merged, i, arena);
		if (sentences++ < most)
			bytes_join(&out, "; ", "%s", sentence);
	}
	if (sentences > most)
		bytes_printf(&out, "; and %zu more", sentences - most);
	return arena_take(arena, &out);
}
