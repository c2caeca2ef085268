/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classes of ASCII characters. Unlike <ctype.h>, they are the same in every locale, and take a char. */

#pragma once

#include <stdbool.h>

static inline bool ascii_is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static inline bool ascii_is_upper(char c)
{
	return c >= 'A' && c <= 'Z';
}

static inline char ascii_lower(char c)
{
	return ascii_is_upper(c) ? (char)(c - 'A' + 'a') : c;
}

static inline bool ascii_is_letter(char c)
{
	return ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z';
}

static inline bool ascii_is_alnum(char c)
{
	return ascii_is_letter(c) || ascii_is_digit(c);
}

/* Whether it can be in the name of a host, a resource or an option. */
static inline bool ascii_is_name(char c)
{
	return ascii_is_alnum(c) || c == '_' || c == '-' || c == '.';
}
