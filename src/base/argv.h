/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists of words that end with NULL, as a program's arguments do. */

#pragma once

#include <stddef.h>

static inline size_t argv_count(const char *const *argv)
{
	size_t count = 0;

	while (argv[count] != NULL)
		count++;
	return count;
}
