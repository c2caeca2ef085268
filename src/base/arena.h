/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Memory that is given back all at once. A section's data lives in one arena, so that dropping
 * the section is one call and no parse result has a free function of its own. */

#pragma once

#include <stddef.h>

#include "base/attr.h"

struct arena;
struct bytes;

/* A new, empty arena. The caller frees it with arena_free(). */
struct arena *arena_new(void) RETURNS_NONNULL;

/* Gives back the arena and all that lives in it. NULL is fine. */
void arena_free(struct arena *arena);

/* Zeroed memory, aligned for any type, valid until arena_free(). Never NULL. */
void *arena_alloc(struct arena *arena, size_t size) RETURNS_NONNULL;

/* As arena_alloc() for an array; dies where the product overflows. */
void *arena_array(struct arena *arena, size_t count, size_t size) RETURNS_NONNULL;

/* The same, not zeroed: for a large array whose items are all assigned. */
void *arena_array_raw(struct arena *arena, size_t count, size_t size) RETURNS_NONNULL;

/* A copy of an array. `data` may be NULL if it is empty. */
void *arena_copy(struct arena *arena, const void *data, size_t count, size_t size) RETURNS_NONNULL;

/* Copies of a string; NULL stays NULL. */
char *arena_strdup(struct arena *arena, const char *s);
char *arena_strndup(struct arena *arena, const char *s, size_t len);

/* A formatted string. */
char *arena_printf(struct arena *arena, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* `prefix` and `text`, or "" if `text` is NULL: for an optional part of a sentence. */
const char *arena_prefixed(struct arena *arena, const char *prefix, const char *text);

/* `list` with one more item. There is no separator if the list is NULL or empty. */
const char *arena_join(struct arena *arena, const char *list, const char *separator,
		       const char *item);

/* A string that was made piece by piece, whose bytes are given back. "" for none. */
char *arena_take(struct arena *arena, struct bytes *text);

/* Takes over `ptr`, `size` bytes from xcalloc() or xreallocarray(), to be freed with the arena: for an
 * array that grew outside of it and would otherwise be there twice. Returns `ptr`; NULL is fine. */
void *arena_adopt(struct arena *arena, void *ptr, size_t size);

/* Bytes that the arena holds from the system. */
size_t arena_size(const struct arena *arena);

/* A growing array whose items move while it grows, for use while an arena is being filled:
 * `items` is NULL at first; returns the array with room for at least `count + 1` items, copied
 * into the arena again each time it doubles (so at most twice the final size is spent). */
void *arena_grow(struct arena *arena, void *items, size_t count, size_t *cap, size_t size);
