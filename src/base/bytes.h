/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A growing run of bytes. Zero-initialise to begin; always NUL-terminated once it holds data. */

#pragma once

#include <endian.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/attr.h"

struct bytes {
	char *data; /* NULL while nothing was ever appended */
	size_t len;
	size_t cap;
};

/* Appends a copy. */
void bytes_append(struct bytes *bytes, const void *data, size_t len);
void bytes_append_string(struct bytes *bytes, const char *s);
void bytes_printf(struct bytes *bytes, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Appends an item of a list: after `separator`, unless `bytes` is empty. */
void bytes_join(struct bytes *bytes, const char *separator, const char *fmt, ...) PRINTF_LIKE(3, 4);

/* Appends a word as a POSIX shell reads it back: quoted where it must be. */
void bytes_append_quoted(struct bytes *bytes, const char *word);

/* Appends the words of a command as they stand behind "ssh HOST", where two shells read them:
 * this one, and the one there. Quotes are nested at most once, counting the words' own,
 * except around a script. */
void bytes_append_remote(struct bytes *bytes, const char *const *words, size_t count);

/* Appends a text in base64 (RFC 4648). */
void bytes_append_base64(struct bytes *bytes, const char *text);

/* Takes the first `len` bytes away and moves the rest to the front. */
void bytes_consume(struct bytes *bytes, size_t len);

/* Takes all behind the first `len` bytes away. */
void bytes_truncate(struct bytes *bytes, size_t len);

/* Empties it and keeps the memory. */
void bytes_reset(struct bytes *bytes);

/* A NUL byte would end a text without a word: makes it SUB, which a screen shows as not valid. */
void bytes_replace_nul(struct bytes *text);

/* Gives back the memory and leaves it empty. */
void bytes_done(struct bytes *bytes);

/* Up to eight bytes as one number, of which the first is the lowest byte; more are left out. Without a loop, which
 * a processor cannot foresee the end of: what is short is compared, hashed and read by this. */
static inline uint64_t bytes_word(const char *s, size_t len)
{
	uint64_t word;
	uint32_t first;
	uint32_t last;
	if (len >= sizeof(word)) {
		memcpy(&word, s, sizeof(word));
		return le64toh(word);
	}
	/* Two halves that overlap have the same bytes where they do. */
	if (len >= sizeof(first)) {
		memcpy(&first, s, sizeof(first));
		memcpy(&last, s + len - sizeof(last), sizeof(last));
		return le32toh(first) | (uint64_t)le32toh(last) << (len - sizeof(last)) * 8;
	}
	if (len == 0)
		return 0;
	const unsigned char *u = (const unsigned char *)s;
	return u[0] | (uint64_t)u[len / 2] << len / 2 * 8 | (uint64_t)u[len - 1] << (len - 1) * 8;
}

/* As memcmp() == 0 without a call, for what is short. */
static inline bool bytes_are_same(const char *a, const char *b, size_t len)
{
	for (; len > 8; a += 8, b += 8, len -= 8) {
		if (bytes_word(a, 8) != bytes_word(b, 8))
			return false;
	}
	return bytes_word(a, len) == bytes_word(b, len);
}

/* Cuts a text that comes in pieces into lines: moves what is in front of the next newline from `*data` to `line`, and forgets
 * what of it is beyond `most` bytes. True: the line is whole; the caller uses it, resets it and calls again. */
bool bytes_take_line(struct bytes *line, size_t most, const char **data, size_t *len);
