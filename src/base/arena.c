/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/arena.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"

#define ARENA_SMALL_BLOCK   ((size_t)256)
#define ARENA_FIRST_BLOCK   ((size_t)4 * 1024)
#define ARENA_LARGEST_BLOCK ((size_t)256 * 1024)
#define ARENA_ALIGN         _Alignof(max_align_t)

/* Objects are laid from the front, strings from the end, where they need no alignment. */
struct block {
	struct block *next;
	size_t size; /* bytes of data[] before the first string */
	size_t used;
	_Alignas(max_align_t) unsigned char data[];
};

struct adopted {
	struct adopted *next;
	void *ptr;
};

struct arena {
	struct block *blocks; /* the newest first */
	struct adopted *adopted; /* themselves in the arena */
	size_t total;
	size_t next_size;
};

struct arena *arena_new(void)
{
	struct arena *arena = xcalloc(1, sizeof(*arena));
	arena->next_size = ARENA_FIRST_BLOCK;
	return arena;
}

void arena_free(struct arena *arena)
{
	if (arena == NULL)
		return;
	for (const struct adopted *a = arena->adopted; a != NULL; a = a->next)
		free(a->ptr);
	for (struct block *b = arena->blocks; b != NULL;) {
		struct block *next = b->next;
		free(b);
		b = next;
	}
	free(arena);
}

/* Not zeroed: each object is when it is laid there, while it is near the processor. */
static struct block *block_add(struct arena *arena, size_t size)
{
	struct block *b = xreallocarray(NULL, 1, sizeof(*b) + size);
	*b = (struct block){ .size = size };
	arena->total += sizeof(*b) + size;
	return b;
}

/* A large object gets a block of its own behind the current one, which goes on being filled. */
static void *alloc_large(struct arena *arena, size_t size)
{
	struct block *b = block_add(arena, size);
	b->used = size;
	if (arena->blocks == NULL) {
		arena->blocks = b;
	} else {
		b->next = arena->blocks->next;
		arena->blocks->next = b;
	}
	return b->data;
}

/* Memory as it is. */
static void *alloc_raw(struct arena *arena, size_t size)
{
	if (size > SIZE_MAX / 2)
		die("out of memory (%zu bytes)", size);
	size = (size + ARENA_ALIGN - 1) / ARENA_ALIGN * ARENA_ALIGN;

	/* Each cluster on a wall has several arenas that hold only a few names or an empty list. */
	if (arena->blocks == NULL && size <= ARENA_SMALL_BLOCK)
		arena->blocks = block_add(arena, ARENA_SMALL_BLOCK);
	struct block *b = arena->blocks;
	if (b == NULL || b->size - b->used < size) {
		if (size > ARENA_LARGEST_BLOCK / 4)
			return alloc_large(arena, size);
		if (arena->next_size < size)
			arena->next_size = ARENA_LARGEST_BLOCK;
		b = block_add(arena, arena->next_size);
		b->next = arena->blocks;
		arena->blocks = b;
		if (arena->next_size < ARENA_LARGEST_BLOCK)
			arena->next_size *= 2;
	}
	void *p = b->data + b->used;
	b->used += size;
	return p;
}

void *arena_alloc(struct arena *arena, size_t size)
{
	return memset(alloc_raw(arena, size), 0, size);
}

void *arena_array_raw(struct arena *arena, size_t count, size_t size)
{
	size_t bytes;
	if (__builtin_mul_overflow(count, size, &bytes))
		die("out of memory (%zu times %zu bytes)", count, size);
	return alloc_raw(arena, bytes);
}

void *arena_array(struct arena *arena, size_t count, size_t size)
{
	return memset(arena_array_raw(arena, count, size), 0, count * size);
}

void *arena_copy(struct arena *arena, const void *data, size_t count, size_t size)
{
	void *copy = arena_array_raw(arena, count, size);
	return count == 0 || size == 0 ? copy : memcpy(copy, data, count * size);
}

char *arena_strndup(struct arena *arena, const char *s, size_t len)
{
	if (s == NULL)
		return NULL;
	struct block *b = arena->blocks;
	char *copy;
	if (b != NULL && b->size - b->used > len) {
		b->size -= len + 1;
		copy = (char *)b->data + b->size;
	} else {
		copy = alloc_raw(arena, len + 1);
	}
	memcpy(copy, s, len);
	copy[len] = '\0';
	return copy;
}

char *arena_strdup(struct arena *arena, const char *s)
{
	return s == NULL ? NULL : arena_strndup(arena, s, strlen(s));
}

char *arena_printf(struct arena *arena, const char *fmt, ...)
{
	char short_text[256]; /* most are, and formatting twice is slow */
	va_list args;
	va_start(args, fmt);
	int len = vsnprintf(short_text, sizeof(short_text), fmt, args);
	va_end(args);
	if (len < 0)
		die("cannot format '%s'", fmt);
	if ((size_t)len < sizeof(short_text))
		return arena_strndup(arena, short_text, (size_t)len);

	char *s = alloc_raw(arena, (size_t)len + 1);
	va_start(args, fmt);
	vsnprintf(s, (size_t)len + 1, fmt, args);
	va_end(args);
	return s;
}

const char *arena_prefixed(struct arena *arena, const char *prefix, const char *text)
{
	return text == NULL ? "" : arena_printf(arena, "%s%s", prefix, text);
}

const char *arena_join(struct arena *arena, const char *list, const char *separator,
		       const char *item)
{
	if (list == NULL || list[0] == '\0')
		return arena_strdup(arena, item);
	return arena_printf(arena, "%s%s%s", list, separator, item);
}

char *arena_take(struct arena *arena, struct bytes *text)
{
	char *copy = arena_strndup(arena, text->data == NULL ? "" : text->data, text->len);
	bytes_done(text);
	return copy;
}

void *arena_adopt(struct arena *arena, void *ptr, size_t size)
{
	if (ptr == NULL)
		return NULL;
	struct adopted *adopted = arena_alloc(arena, sizeof(*adopted));
	*adopted = (struct adopted){ .next = arena->adopted, .ptr = ptr };
	arena->adopted = adopted;
	arena->total += size;
	return ptr;
}

size_t arena_size(const struct arena *arena)
{
	return arena->total;
}

void *arena_grow(struct arena *arena, void *items, size_t count, size_t *cap, size_t size)
{
	if (count < *cap)
		return items;
	size_t new_cap = *cap == 0 ? 4 : *cap * 2;
	void *grown = arena_array(arena, new_cap, size);
	if (count > 0)
		memcpy(grown, items, count * size);
	*cap = new_cap;
	return grown;
}
