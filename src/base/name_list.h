/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joins names for a sentence: "a", "a and b", "a, b and c", "a, b and 3 more". */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"

struct arena;

struct name_list {
	size_t count; /* of all names that were added */
	size_t most;
	const char *conjunction;
	struct bytes text; /* the first `most` names, with commas */
	size_t last_comma; /* its offset in `text` */
};

/* A list that shows `most` names, and counts the others; SIZE_MAX shows all. `conjunction` is
 * " and " or " or ". With NULL it reads "a, b, c", but still "a, b and 3 more". */
struct name_list name_list_new(size_t most, const char *conjunction);

/* Copies a name. */
void name_list_add(struct name_list *list, const char *name);

/* Reads only the names that are shown, so the array may be shorter than `count`. */
void name_list_add_all(struct name_list *list, const char *const *names, size_t count);

/* Each of these frees the list's memory, and leaves only `count` valid. The text is "" for an empty
 * list. */
void name_list_append(struct name_list *list, struct bytes *out);
char *name_list_take(struct name_list *list, struct arena *arena);
void name_list_done(struct name_list *list);

/* The list of an array, with " and ". Reads at most `most` names. */
char *name_list_join(const char *const *names, size_t count, size_t most, struct arena *arena);
