/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines below a card's title that say who is affected and why. Each has one fact, and a daemon's
 * words never share one with holter's. */

#pragma once

#include "report/problems/problem_card.h"

/* X(enumerator, label on a terminal, on a web page) */
#define ANSWER_KINDS(X) \
	X(ANSWER_IMPACT, "impact", "Impact") \
	X(ANSWER_WHY, "why", "Why") \
	X(ANSWER_NOTE, "note", "Note") \
	X(ANSWER_LOG, "log", "Log")

#define X(id, ...) id,
enum answer_kind { ANSWER_KINDS(X) };
#undef X

#define ANSWERS_MOST 8

struct answers {
	struct answer {
		enum answer_kind kind;
		const char *text;
	} items[ANSWERS_MOST]; /* sorted by kind */
	size_t count;
};

/* `rest` has the parts of the card's statement that its title leaves out. `impact` may be NULL. */
struct answers answers_find(const struct item *item, const struct problem_card *card,
			    const struct statement *rest, const char *impact, struct arena *arena);

/* "" if the line before has the same one. */
const char *answers_label(const struct answers *all, size_t index);

const char *answers_heading(enum answer_kind kind);
