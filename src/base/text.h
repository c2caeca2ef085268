/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Text for people: UTF-8, width in terminal columns, cleaning of what came from outside. */

#pragma once

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* Returns `text`, or `otherwise` if it is NULL. */
static inline const char *text_or(const char *text, const char *otherwise)
{
	return text == NULL ? otherwise : text;
}

/* Whether a text is NULL or "". */
static inline bool text_is_empty(const char *text)
{
	return text == NULL || text[0] == '\0';
}

/* Returns `text`, or `otherwise` if it is NULL or "". */
static inline const char *text_if_empty(const char *text, const char *otherwise)
{
	return text_is_empty(text) ? otherwise : text;
}

/* The ending of a regular noun that follows this number. */
static inline const char *text_plural(int64_t count)
{
	return count == 1 ? "" : "s";
}

/* Decodes one character of a NUL-terminated string. Returns its bytes (at least 1; 0 at the end).
 * A byte that is not UTF-8 (overlong forms, surrogates and code points above U+10FFFF included)
 * gives U+FFFD and 1. */
size_t text_next(const char *s, uint32_t *code);

/* Writes one character as UTF-8 (at most 4 bytes, no NUL). Returns the bytes written. */
size_t text_encode(uint32_t code, char out[static 4]);

/* Columns a character takes: 0 (combining), 1 or 2. Control characters take 1, since they are
 * shown as one replacement sign. */
int text_code_width(uint32_t code);

/* Columns that a string takes once it is cleaned. */
int text_width(const char *s);

/* True for what must never reach a terminal: C0, C1 and DEL, line and paragraph separators,
 * bidirectional and other invisible format controls, and noncharacters. */
bool text_code_is_unsafe(uint32_t code);

/* What stands for a character in cleaned text: a blank for newlines and tabs, U+FFFD for what is
 * unsafe, otherwise the character itself. */
uint32_t text_clean_code(uint32_t code);

/* Copies `s` into `out` as valid UTF-8 in which each unsafe character and each byte that is not
 * UTF-8 is one U+FFFD; newlines and tabs become one blank, and secrets are masked (secret_mask_output()).
 * Cut at a character's boundary to fit `size` bytes with the NUL. Returns `out`. */
char *text_clean(const char *s, char *out, size_t size);

/* The first character of `s` as text_clean() copies it, a string of its own. Returns its bytes in `s`; 0 at the end.
 * One character shows no secret: the caller masks the whole text first. */
size_t text_clean_next(const char *s, char out[static 5]);

/* True where text_clean() would replace no character. */
bool text_is_clean(const char *s);

/* Bytes at the start of `s` that fit into `columns`; combining marks stay with their letter. */
size_t text_head_bytes(const char *s, int columns);

/* Shortens a string to `columns` by replacing its middle with "…" (or "~" where `ascii`), since names
 * differ at their ends. Copies it whole where it fits. Never splits a character. */
char *text_shorten(const char *s, int columns, bool ascii, char *out, size_t size);

/* Shortens words with blanks between them by leaving out the last ones, which are counted:
 * "node1 node2 +12". A last word "+N" counts N more already. */
char *text_shorten_words(const char *s, int columns, bool ascii, char *out, size_t size);

/* Takes away an unfinished UTF-8 character at the end of a string that was cut. */
void text_trim_partial(char *s);

/* Writes what a variadic function was given behind its format `fmt` into the array `out`, cut to fit at a character's
 * boundary. */
#define TEXT_FORMAT(out, fmt) \
	do { \
		va_list args_; \
		va_start(args_, fmt); \
		vsnprintf(out, sizeof(out), fmt, args_); \
		va_end(args_); \
		text_trim_partial(out); \
	} while (0)

/* The word of a NULL-terminated list that is nearest to a mistyped one, or NULL where none is near
 * (edit distance with transpositions at most 2, and less than the word's length). */
const char *text_nearest(const char *word, const char *const *list);

/* Whether `word` is one of those of "a b c". NULL has none. */
bool text_has_word(const char *words, const char *word);

/* Whether `word`, which may be NULL, is one of those of "a|b|c". */
bool text_is_choice(const char *choices, const char *word);

/* Whether `s` begins with one of "a|b|c". */
bool text_has_prefix_of(const char *prefixes, const char *s);

/* Whether `text` is one of `count` texts. */
bool text_is_among(const char *const *texts, size_t count, const char *text);

/* Whether regcomp(3) or regexec(3) may take any time and memory for an extended regular expression: one that is long, that
 * refers to parts of itself or repeats them so many times, or has many "+", each of which doubles what is before it. */
bool text_is_costly_pattern(const char *pattern);

/* Copies as much of a configuration line as fits, with single blanks between its words, and
 * without its "#" comment. */
void text_copy_words(const char *line, size_t len, char *out, size_t size);

/* True where `s` begins with `prefix`. NULL has none. */
bool text_has_prefix(const char *s, const char *prefix);

/* Whether `part` occurs in `s`. NULL has none. */
bool text_contains(const char *s, const char *part);

/* What a tool printed for a person, as one clean line without secrets: lines are trimmed and joined by "; ", empty ones
 * left out. Cut to fit `size`. Returns `out`; "" where there are no words. */
char *text_one_line(const char *text, size_t len, char *out, size_t size);
