/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A Wu-Manber multi-pattern search that narrows down which catalog rows may match a line. */

#include "parsers/catalogue/windows.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"

#define WINDOW_MAX 8
/* The shift of a window depends on this many bytes at its end. */
#define BLOCK       4
#define SHIFT_BITS  16
#define BUCKET_BITS 13

struct entry {
	uint64_t window;
	uint32_t owner;
	uint32_t next; /* with the same hash, from 1 on */
};

struct windows {
	size_t size; /* of each window */
	uint8_t shifts[1 << SHIFT_BITS];
	uint32_t buckets[1 << BUCKET_BITS]; /* the first entry, from 1 on */
	struct entry entries[];
};

/* Bytes as a number, whatever the case of letters. */
static uint64_t windows_fold(const char *s, size_t len)
{
	return bytes_word(s, len) | UINT64_C(0x2020202020202020);
}

static size_t windows_hash(uint64_t window, int bits)
{
	return window * UINT64_C(0x9E3779B97F4A7C15) >> (64 - bits);
}

static size_t windows_block(const char *s)
{
	uint32_t block;
	memcpy(&block, s, BLOCK);
	return (block | UINT32_C(0x20202020)) * UINT32_C(0x9E3779B1) >> (32 - SHIFT_BITS);
}

/* The window of a word that the fewest other words have. */
static const char *windows_choose(const struct windows_word *word, size_t size,
				  const uint16_t *counts)
{
	const char *best = word->s;
	uint16_t fewest = UINT16_MAX;
	for (size_t i = 0; i + size <= word->len; i++) {
		uint16_t count = counts[windows_hash(windows_fold(word->s + i, size), SHIFT_BITS)];
		if (count < fewest) {
			fewest = count;
			best = word->s + i;
		}
	}
	return best;
}

/* Returns how many of these windows the words have, by hash. */
static uint16_t *windows_count(const struct windows_word *words, size_t count, size_t size)
{
	uint16_t *counts = xcalloc(1 << SHIFT_BITS, sizeof(*counts));
	for (size_t w = 0; w < count; w++) {
		for (size_t i = 0; i + size <= words[w].len; i++) {
			uint16_t *n = &counts[windows_hash(windows_fold(words[w].s + i, size),
							   SHIFT_BITS)];
			*n += *n < UINT16_MAX;
		}
	}
	return counts;
}

const struct windows *windows_new(const struct windows_word *words, size_t count,
				  struct arena *arena)
{
	struct windows *index =
		arena_alloc(arena, sizeof(*index) + count * sizeof(*index->entries));
	index->size = WINDOW_MAX;
	for (size_t w = 0; w < count; w++)
		index->size = words[w].len < index->size ? words[w].len : index->size;
	if (index->size < WINDOW_MIN)
		die("a word of a catalogue is too short");
	memset(index->shifts, (int)(index->size - BLOCK + 1), sizeof(index->shifts));
	uint16_t *counts = windows_count(words, count, index->size);
	for (size_t w = 0; w < count; w++) {
		const char *window = windows_choose(&words[w], index->size, counts);
		struct entry *entry = &index->entries[w];
		entry->window = windows_fold(window, index->size);
		entry->owner = words[w].owner;
		uint32_t *bucket = &index->buckets[windows_hash(entry->window, BUCKET_BITS)];
		entry->next = *bucket;
		*bucket = (uint32_t)w + 1;
		for (size_t i = 0; i + BLOCK <= index->size; i++) {
			uint8_t *shift = &index->shifts[windows_block(window + i)];
			size_t left = index->size - BLOCK - i;
			*shift = left < *shift ? (uint8_t)left : *shift;
		}
	}
	free(counts);
	return index;
}

bool windows_next(struct windows_search *search, uint32_t *owner)
{
	const struct windows *index = search->index;
	const char *text = search->text;
	for (;;) {
		while (search->next != 0) {
			const struct entry *entry = &index->entries[search->next - 1];
			search->next = entry->next;
			if (entry->window == search->window) {
				*owner = entry->owner;
				return true;
			}
		}
		size_t at = search->at;
		size_t shift = 1;
		for (; at + index->size <= search->len && shift != 0; at += shift)
			shift = index->shifts[windows_block(text + at + index->size - BLOCK)];
		if (shift != 0)
			return false;
		search->window = windows_fold(text + at, index->size);
		search->next = index->buckets[windows_hash(search->window, BUCKET_BITS)];
		search->at = at + 1;
	}
}
