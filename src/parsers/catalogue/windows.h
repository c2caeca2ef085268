/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds which of thousands of words may be in a text, all at once (Wu and Manber, "A fast algorithm for multi-pattern
 * searching", 1994). It searches for one window of a few bytes of each word, the one that the fewest others have, whatever the
 * case of letters. The caller compares the whole word. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;

/* The least length of a word. */
#define WINDOW_MIN 6

struct windows_word {
	const char *s;
	size_t len;
	uint32_t owner; /* the caller's number of the word */
};

struct windows;

const struct windows *windows_new(const struct windows_word *words, size_t count,
				  struct arena *arena);

/* A search in a text. Set `index`, `text` and `len`, and leave the rest zero. */
struct windows_search {
	const struct windows *index;
	const char *text;
	size_t len;
	size_t at; /* start of the next window */
	uint64_t window; /* the last one that was found */
	uint32_t next; /* the next word that may have it, from 1 on; 0: none */
};

/* Finds the next word that may be in the text; false: there are no more. A word can come more than once. */
bool windows_next(struct windows_search *search, uint32_t *owner);
