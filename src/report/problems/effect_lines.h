/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is folded below an item, its other roots and all effects, the most important first: what stops or gets weaker, then what only reports the same from another layer. Equal
 * effects on several entities share a line. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "diagnosis/wording/item.h"

/* More kinds than any screen shows. */
#define EFFECT_LINES_MAX 12

struct effect_line {
	const struct problem *first;
	size_t count; /* of problems in this line */
	bool felt; /* people notice it; else another layer only reports the same */
	const char *words; /* "services api and sql have lost 1 of 3 servers each" */
	const char *brief; /* the same without names and reasons */
};

/* Where the problems below an item begin, for one of its roots. They last until problem_effects_end(). */
size_t effect_lines_begin(const struct item *item, size_t root);

/* Returns the number of lines; problems beyond them are left out. */
size_t effect_lines_list(const struct item *item, struct arena *arena,
			 struct effect_line out[EFFECT_LINES_MAX]);

/* Whether two statements differ at most in their reasons. */
bool effect_lines_is_same(const struct statement *a, const struct statement *b);

/* Whether summaries omit an effect: a part of a replica that has failed with its container. */
bool effect_lines_is_folded(const struct problems *problems, size_t effect);

/* Whether a line only repeats its cause: "db failed on ctl1" below "db has failed on ctl1". A failed action is a problem of its own, but
 * needs no line below that of its resource. */
bool effect_lines_repeats(const struct effect_line *line, const struct problem *cause);

/* The number of problems below an item, without those that only repeat it. */
size_t effect_lines_count(const struct item *item);

/* " (+3 effects)", for the end of a line that does not show them; "" for none. */
const char *effect_lines_note(size_t count, struct arena *arena);
