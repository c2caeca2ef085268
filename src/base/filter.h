/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A filter that the user types: an extended regular expression, whatever the case of letters. Several words are an expression each, and
 * all must be found, in any order. "!" in front: the whole expression must not be found. Used for the rows of a table and for clusters. */

#pragma once

#include <regex.h>
#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

#define FILTER_SIZE  128
#define FILTER_WORDS 8

struct filter_word {
	char text[FILTER_SIZE];
	regex_t regex;
};

/* Zero-initialise: nothing is filtered. */
struct filter {
	char text[FILTER_SIZE]; /* as typed; "" for none */
	regex_t regex;
	bool is_set;
	bool plain; /* only plain ASCII characters and dots, which are found faster */
	bool inverted;
	struct filter_word words[FILTER_WORDS]; /* if there are several, or blanks around one */
	size_t word_count;
};

/* The result of a search: a bit for each word that was found, or this if all was found. */
#define FILTER_ALL (~0U)

/* Sets the expression; "" and "!" filter nothing. False with `err` if it is invalid: nothing changes then. */
bool filter_set(struct filter *filter, const char *expression, struct error *err);
void filter_done(struct filter *filter);

/* Whether the expression is found in a text. Ignores a "!". */
bool filter_matches(const struct filter *filter, const char *text);

/* The same for an item with several texts: searches this one for the words that were not `found` in the others. Returns
 * FILTER_ALL when all are found. */
unsigned filter_search(const struct filter *filter, const char *text, unsigned found);
