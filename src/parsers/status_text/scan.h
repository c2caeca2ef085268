/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the words of an entry (entries.h), which has one blank between two words. Each function that takes a `const char **` moves it past
 * what it has read, and past the blank after that. A slice's `s` is NULL if the entry has no such part. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/slice.h"

/* Takes `words` if the text begins with them, in any case. */
bool scan_take(const char **s, const char *words);

/* Takes everything up to the first of the characters in `stops`, which stays. */
struct slice scan_until(const char **s, const char *stops);

/* Takes "(…)", with nested parentheses, and returns what is inside. */
struct slice scan_parentheses(const char **s);

/* Takes a decimal number. -1: there is none, or it is too large. */
int32_t scan_number(const char **s);

/* The value after `key` ("call="), in quotes or up to a comma or blank. */
struct slice scan_value(const char *s, const char *key);

/* The value after `key` as a number, which may have a unit or be INFINITY. -1: there is none. */
int32_t scan_value_number(const char *s, const char *key);

/* Whether a span is this word, in any case. */
bool scan_is(struct slice span, const char *word);

bool scan_ends_with(const char *s, const char *end);

/* The last occurrence of `words` in `s`, or NULL. */
const char *scan_find_last(const char *s, const char *words);
