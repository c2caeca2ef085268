/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A truth that may be unknown. Unknown is never false: it is null in a report and "?" on a screen. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

/* Stored in int8_t fields, since a large cluster has many of them. */
enum {
	TRI_UNKNOWN = -1,
	TRI_FALSE = 0,
	TRI_TRUE = 1,
};

static inline int8_t tri_of(bool value)
{
	return value ? TRI_TRUE : TRI_FALSE;
}

/* False if either is, even if the other is unknown. */
static inline int8_t tri_and(int8_t a, int8_t b)
{
	if (a == TRI_FALSE || b == TRI_FALSE)
		return TRI_FALSE;
	return a == TRI_TRUE && b == TRI_TRUE ? TRI_TRUE : TRI_UNKNOWN;
}

/* Whether a truth has changed from one known value to another. */
static inline bool tri_changed(int8_t before, int8_t now)
{
	return before != TRI_UNKNOWN && now != TRI_UNKNOWN && before != now;
}
