/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds what an editor does not show and base/files/decode.h repairs, but a daemon misreads. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct damage {
	const char *what; /* "a no-break space"; NULL: there is none */
	size_t line;
};

/* The first damage in a file. Odd spaces are harmless in quotes and comments; `comments` has the
 * characters that begin one. */
struct damage damage_find(const char *data, size_t len, const char *comments);

/* Whether two texts differ in their visible ASCII characters. */
bool damage_is_visible(const char *a, size_t a_len, const char *b, size_t b_len);
