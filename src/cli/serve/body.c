/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reference-counted HTTP response bodies, with their ETag and a gzip copy. */

#include "cli/serve/body.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <zlib.h>

#include "base/bytes.h"
#include "base/hash.h"
#include "base/mem.h"

/* Smaller bodies fit into one packet, and are not compressed. */
#define PACKED_LEAST 1400

/* A draft is a body that still grows: its first bytes are the struct. */
static void body_begin_draft(struct bytes *draft)
{
	static const struct body empty = { .references = 1 };
	bytes_append(draft, &empty, offsetof(struct body, data));
}

static ssize_t body_extend_draft(void *draft, const char *data, size_t len)
{
	bytes_append(draft, data, len);
	return (ssize_t)len;
}

FILE *body_open_draft(struct bytes *draft)
{
	FILE *out = fopencookie(draft, "w", (cookie_io_functions_t){ .write = body_extend_draft });
	if (out != NULL)
		body_begin_draft(draft);
	return out;
}

struct body *body_from_draft(const char *type, const char *policy, struct bytes *draft)
{
	const size_t len = draft->len - offsetof(struct body, data);
	struct body *page = xreallocarray(draft->data, sizeof(*page) + len + 1, 1);
	*draft = (struct bytes){ 0 };
	page->type = type;
	snprintf(page->policy, sizeof(page->policy), "%s", policy);
	page->len = len;
	body_tag(page, page->data, len);
	return page;
}

struct body *body_new(const char *type, const char *policy, const char *data, size_t len)
{
	struct bytes draft = { 0 };
	body_begin_draft(&draft);
	bytes_append(&draft, data, len);
	return body_from_draft(type, policy, &draft);
}

void body_tag(struct body *page, const char *data, size_t len)
{
	snprintf(page->tag, sizeof(page->tag), "\"%08x-%zx\"", hash_bytes(data, len), len);
}

/* Level 1: metrics repeat so much that higher levels save little. A larger table only
 * takes longer to slide. */
static size_t body_pack(struct body *page, unsigned char *out, size_t room)
{
	enum { GZIP = 16, MEMORY = 5 };
	z_stream stream = { 0 };
	if (page->len > UINT_MAX || deflateInit2(&stream, 1, Z_DEFLATED, MAX_WBITS + GZIP, MEMORY,
						 Z_DEFAULT_STRATEGY) != Z_OK)
		return 0;
	stream.next_in = (unsigned char *)page->data;
	stream.avail_in = (unsigned)page->len;
	stream.next_out = out;
	stream.avail_out = (unsigned)room;
	bool whole = deflate(&stream, Z_FINISH) == Z_STREAM_END;
	deflateEnd(&stream);
	return whole ? room - stream.avail_out : 0;
}

struct body *body_packed(struct body *page)
{
	if (page->packed != NULL || page->len < PACKED_LEAST)
		return page->packed != NULL ? page->packed : page;
	size_t room = page->len / 2;
	unsigned char *data = xcalloc(room, 1);
	size_t len = body_pack(page, data, room);
	if (len > 0) {
		page->packed = body_new(page->type, page->policy, (const char *)data, len);
		page->packed->is_packed = true;
		snprintf(page->packed->tag, sizeof(page->packed->tag), "%.*s-z\"",
			 (int)strlen(page->tag) - 1, page->tag);
	}
	free(data);
	return len > 0 ? page->packed : page;
}

struct body *body_keep(struct body *page)
{
	page->references++;
	return page;
}

void body_drop(struct body *page)
{
	if (page == NULL || --page->references > 0)
		return;
	body_drop(page->packed);
	free(page);
}

struct body *body_of_data(void *data)
{
	return (struct body *)((char *)data - offsetof(struct body, data));
}
