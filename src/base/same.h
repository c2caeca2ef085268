/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares strings that may be NULL. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

/* NULL means unknown, and equals nothing. */
static inline bool same_text(const char *a, const char *b)
{
	return a != NULL && b != NULL && strcmp(a, b) == 0;
}

/* NULL means none, and equals NULL. */
static inline bool same_or_none(const char *a, const char *b)
{
	return a == b || same_text(a, b);
}

/* For a filter: a `wanted` of NULL means any, and equals everything. */
static inline bool same_or_any(const char *wanted, const char *text)
{
	return wanted == NULL || same_text(wanted, text);
}
