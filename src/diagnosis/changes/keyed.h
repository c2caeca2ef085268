/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A list of structs that are found by a key, in the order of adding. Each struct begins with its key, a char *. The list owns the
 * structs and their keys, and never moves them. Zero-initialise. */

#pragma once

#include <stddef.h>

#include "base/map.h"

struct keyed {
	void **items;
	size_t count;
	size_t cap;
	struct map indexes; /* by key */
};

/* Returns NULL if no item has the key. */
void *keyed_find(const struct keyed *list, const char *key);

/* Adds a zeroed item of `size` bytes. Takes ownership of `key`. */
void *keyed_add(struct keyed *list, char *key, size_t size);

/* Frees an item and its key. The list is unusable until keyed_compact(), except for more drops. */
void keyed_drop(struct keyed *list, size_t index);
void keyed_compact(struct keyed *list);

void keyed_done(struct keyed *list);

/* Makes a key of two names: "CODE:SUBJECT". The caller frees it. */
char *keyed_join(const char *first, char separator, const char *second);
