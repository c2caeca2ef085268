/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words that can complete a line of the palette, the best first. For palette.c only. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/jobs/suggest.h"
#include "base/vec.h"
#include "console/palette_line.h"
#include "ui/keymap.h"
#include "ui/prompt.h"

struct screen;
struct table;
struct world;

/* A word that matches what is being typed. */
struct palette_word {
	char text[PROMPT_SIZE]; /* for the line */
	char note[160]; /* its description */
	int score;
	const struct table *table; /* of an entity: tells it from others of that name; else NULL */
	bool is_line; /* a suggestion, which replaces the whole line */
	bool needs_review; /* Enter only puts it into the line: see palette_offer_suggestions() */
};

#define PALETTE_WORDS_MAX 64

/* The word that is being typed at the end of a line, for completion. */
struct palette_typed {
	bool first;
	const struct palette_verb *verb; /* of the first word, or NULL */
	enum palette_argument argument;
	bool is_question; /* the words before it ask for a page: "why", "logs of" */
	enum binding binding; /* that they ask for on that page */
	size_t at; /* its offset in the line */
	size_t word; /* offset of the part to complete: of a path, the last part */
};

/* The rows of a large table that a word does not match. No longer word can, so that each further
 * letter searches fewer rows. */
struct palette_misses {
	struct vec resources; /* bool */
	struct vec proxies;
	char line[PROMPT_SIZE]; /* that ends with the word */
	const void *cluster;
	uint64_t seq;
};

struct palette_counts {
	size_t count; /* of the words that were stored */
	size_t total; /* of all matches */
};

/* Finds the word that is being typed in a line, and what kind of argument it is. */
struct palette_typed palette_typed(const struct screen *screen, const char *line);

/* Fills `words` with the matches for a line. A path has none unless `lists_files` is set, which
 * blocks while its directory is read. `misses` starts zeroed; the caller frees its vectors. */
struct palette_counts palette_match_line(const struct screen *screen, const struct world *world,
					 const char *line, bool lists_files,
					 struct palette_misses *misses,
					 struct palette_word words[static PALETTE_WORDS_MAX]);

/* Fills `words` with the commands, views and entities that match a line's first word and fit into
 * `room` bytes. Returns their number. */
size_t palette_match_first_word(const struct screen *screen, const struct world *world,
				const char *word, size_t room,
				struct palette_word words[static PALETTE_WORDS_MAX]);

/* Splits a line at its blanks. Returns the number of words, of which `words` has the first ones. */
size_t palette_split(char *line, const char *words[static SUGGEST_WORDS_MAX]);

/* Whether the first `len` bytes of a line only ask for a page, as "why is" or "logs of" do. Sets
 * `*binding` if they name a key on that page. */
bool palette_is_question(const char *line, size_t len, enum binding *binding);

/* Whether a line already has a suggestion's command. */
bool palette_has_command(const char *line, const struct suggestion *suggestion);
