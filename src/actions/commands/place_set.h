/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where something is: nodes by their names. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

/* Names of nodes, sorted, each once. */
struct place_set {
	const char *const *names;
	size_t count;
};

/* Puts a name into a set that has room for it, in order; one that is there is not added. */
void place_set_add(const char **names, size_t *count, const char *name);

bool place_set_has(const struct place_set *set, const char *name);

/* The names with blanks between, or "nowhere". */
char *place_set_text(const struct place_set *set, char *out, size_t size);
