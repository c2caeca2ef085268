/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A growing array outside of an arena, for lists whose length is only known at their end. Then they are moved into the
 * arena, at their exact size. Zero-initialise to begin. */

#pragma once

#include <stddef.h>

struct arena;

struct vec {
	void *items;
	size_t count;
	size_t cap;
};

/* Makes room for more items than there is room for. */
void vec_grow(struct vec *vec, size_t size);

/* Room for one more item of `size` bytes, which the caller fills whole. The items move. */
static inline void *vec_push(struct vec *vec, size_t size)
{
	if (vec->count == vec->cap)
		vec_grow(vec, size);
	return (char *)vec->items + vec->count++ * size;
}

/* Adds a value: VEC_PUSH(&times, int64_t, at_ms). Adds a struct with these members: VEC_ADD(&spans, struct span, .from_ms = at_ms). */
#define VEC_PUSH(vec, type, value) (*(type *)vec_push(vec, sizeof(type)) = (value))
#define VEC_ADD(vec, type, ...)    VEC_PUSH(vec, type, ((type){ __VA_ARGS__ }))

/* The same, zeroed. */
void *vec_add(struct vec *vec, size_t size);

/* The item that was added last; there must be one. */
static inline void *vec_last(const struct vec *vec, size_t size)
{
	return (char *)vec->items + (vec->count - 1) * size;
}

/* The place behind the last item; NULL if the vec has no memory. */
static inline void *vec_end(const struct vec *vec, size_t size)
{
	return vec->items == NULL ? NULL : (char *)vec->items + vec->count * size;
}

/* Loops over the items: VEC_FOREACH (const struct span, span, &spans) sum += span->ms. The body must not add or remove any. */
#define VEC_FOREACH(type, item, vec) \
	for (type *item = (vec)->items; item != NULL && item != vec_end(vec, sizeof(type)); item++)

/* Copies the items into the arena and empties the vec, which keeps its memory. NULL where it is empty. */
void *vec_move(struct vec *vec, size_t size, struct arena *arena);

/* Gives the items to the arena, without a copy where they are many, and leaves the vec empty and without
 * memory. NULL where it is empty. */
void *vec_give(struct vec *vec, size_t size, struct arena *arena);

/* As qsort(). */
void vec_sort(struct vec *vec, size_t size, int (*compare)(const void *, const void *));

/* Gives back the memory that the items do not need. */
void vec_trim(struct vec *vec, size_t size);

/* Gives back the memory and leaves it empty. */
void vec_done(struct vec *vec);
