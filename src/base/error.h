/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What went wrong, in words for a person. Functions that can fail return bool and take a
 * struct error as their last argument; on false it is set and other outputs are untouched. */

#pragma once

#include <stdbool.h>

#include "base/attr.h"

struct error {
	char text[512]; /* what was tried and why it failed; lower case, no newline */
};

/* Formats the text (cut to fit, at a character's boundary) and returns false, so that a caller
 * can write `return error_set(err, …)`. `err` may be NULL. */
bool error_set(struct error *err, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* The same for who returns a pointer: gives NULL. */
#define error_null(...) (error_set(__VA_ARGS__), NULL)

/* Puts "PREFIX: " in front of the text that is there. Returns false. `err` may be NULL. */
bool error_prefix(struct error *err, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Prints "holter: TEXT" on standard error, where no byte of it controls the terminal; nothing if the text is empty. Returns `status`, an exit status. */
int error_tell(const struct error *err, int status);

#ifdef __clang_analyzer__
/* It looks at one file at a time, and does not know what these return. */
#define error_set(...)    (error_set(__VA_ARGS__), false)
#define error_prefix(...) (error_prefix(__VA_ARGS__), false)
#endif
