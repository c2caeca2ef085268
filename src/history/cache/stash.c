/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/cache/stash.h"

#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"

static const char *stash_take(struct stash_reader *in, size_t size)
{
	const char *taken = in->at;
	if (size > in->left)
		die("a cache entry is truncated");
	in->at += size;
	in->left -= size;
	return taken;
}

/* LEB128 of the number plus 1, because -1 is common. */
void stash_write_number(struct bytes *out, int64_t number)
{
	unsigned char code[10];
	size_t len = 0;
	uint64_t rest = (uint64_t)number + 1;
	for (; rest >= 0x80; rest >>= 7)
		code[len++] = (unsigned char)(rest | 0x80);
	code[len++] = (unsigned char)rest;
	bytes_append(out, code, len);
}

int64_t stash_read_number(struct stash_reader *in)
{
	uint64_t value = 0;
	for (unsigned shift = 0; shift < 64; shift += 7) {
		const unsigned char byte = (unsigned char)*stash_take(in, 1);
		value |= (uint64_t)(byte & 0x7F) << shift;
		if (byte < 0x80)
			break;
	}
	return (int64_t)(value - 1);
}

void stash_write_text(struct bytes *out, const char *text)
{
	const size_t size = text == NULL ? 0 : strlen(text) + 1;
	stash_write_number(out, (int64_t)size);
	if (text != NULL)
		bytes_append(out, text, size);
}

const char *stash_read_text(struct stash_reader *in)
{
	const size_t size = (size_t)stash_read_number(in);
	return size == 0 ? NULL : stash_take(in, size);
}

void stash_read_raw(struct stash_reader *in, void *out, size_t size)
{
	memcpy(out, stash_take(in, size), size);
}
