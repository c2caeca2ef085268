/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Streaming decompression of gzip, bzip2, xz and zstd. */

#define ZLIB_CONST /* for const input */

#include "base/files/unpack.h"

#include <stdlib.h>
#include <string.h>

#include <bzlib.h>
#include <lzma.h>
#include <zlib.h>
#include <zstd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"

#define OUT_SIZE ((size_t)64 * 1024)

/* xz -9 needs 65 MiB to unpack. */
#define XZ_MEMORY_MAX ((uint64_t)128 << 20)

enum step {
	STEP_MORE = 0, /* the part continues */
	STEP_END, /* the part has ended; another one may follow */
	STEP_DAMAGED,
};

struct unpack {
	const struct unpack_kind *kind;
	text_taker take;
	void *user;
	size_t max;
	size_t given;
	bool open; /* a part has begun and not ended: `state` is initialised */
	union {
		z_stream gzip;
		bz_stream bzip2;
		lzma_stream xz;
		ZSTD_DStream *zstd;
	} state;
	char out[OUT_SIZE];
};

struct unpack_kind {
	const char *name;
	const char *magic;
	size_t magic_len;
	bool (*begin)(struct unpack *unpack);
	/* Unpacks `*len` bytes at `*in` into `out`, and moves both on; `*made` is the length of the result. */
	enum step (*run)(struct unpack *unpack, const char **in, size_t *len, size_t *made);
	void (*end)(struct unpack *unpack);
};

static bool unpack_gzip_begin(struct unpack *unpack)
{
	return inflateInit2(&unpack->state.gzip, 16 + MAX_WBITS) == Z_OK;
}

static enum step unpack_gzip_run(struct unpack *unpack, const char **in, size_t *len, size_t *made)
{
	z_stream *z = &unpack->state.gzip;
	z->next_in = (const Bytef *)*in;
	z->avail_in = (uInt)*len;
	z->next_out = (Bytef *)unpack->out;
	z->avail_out = OUT_SIZE;
	int rc = inflate(z, Z_NO_FLUSH);
	*in = (const char *)z->next_in;
	*len = z->avail_in;
	*made = OUT_SIZE - z->avail_out;
	return rc == Z_STREAM_END                ? STEP_END
	       : rc == Z_OK || rc == Z_BUF_ERROR ? STEP_MORE
						 : STEP_DAMAGED;
}

static void unpack_gzip_end(struct unpack *unpack)
{
	inflateEnd(&unpack->state.gzip);
}

static bool unpack_bzip2_begin(struct unpack *unpack)
{
	return BZ2_bzDecompressInit(&unpack->state.bzip2, 0, 0) == BZ_OK;
}

static enum step unpack_bzip2_run(struct unpack *unpack, const char **in, size_t *len, size_t *made)
{
	bz_stream *z = &unpack->state.bzip2;
	/* The type has no const, but libbz2 does not write there. */
	z->next_in = (char *)(uintptr_t)*in;
	z->avail_in = (unsigned)*len;
	z->next_out = unpack->out;
	z->avail_out = OUT_SIZE;
	int rc = BZ2_bzDecompress(z);
	*in += *len - z->avail_in;
	*len = z->avail_in;
	*made = OUT_SIZE - z->avail_out;
	return rc == BZ_STREAM_END ? STEP_END : rc == BZ_OK ? STEP_MORE : STEP_DAMAGED;
}

static void unpack_bzip2_end(struct unpack *unpack)
{
	BZ2_bzDecompressEnd(&unpack->state.bzip2);
}

static bool unpack_xz_begin(struct unpack *unpack)
{
	unpack->state.xz = (lzma_stream)LZMA_STREAM_INIT;
	return lzma_stream_decoder(&unpack->state.xz, XZ_MEMORY_MAX, 0) == LZMA_OK;
}

static enum step unpack_xz_run(struct unpack *unpack, const char **in, size_t *len, size_t *made)
{
	lzma_stream *z = &unpack->state.xz;
	z->next_in = (const uint8_t *)*in;
	z->avail_in = *len;
	z->next_out = (uint8_t *)unpack->out;
	z->avail_out = OUT_SIZE;
	lzma_ret rc = lzma_code(z, LZMA_RUN);
	*in = (const char *)z->next_in;
	*len = z->avail_in;
	*made = OUT_SIZE - z->avail_out;
	return rc == LZMA_STREAM_END                   ? STEP_END
	       : rc == LZMA_OK || rc == LZMA_BUF_ERROR ? STEP_MORE
						       : STEP_DAMAGED;
}

static void unpack_xz_end(struct unpack *unpack)
{
	lzma_end(&unpack->state.xz);
}

static bool unpack_zstd_begin(struct unpack *unpack)
{
	unpack->state.zstd = ZSTD_createDStream();
	return unpack->state.zstd != NULL;
}

static enum step unpack_zstd_run(struct unpack *unpack, const char **in, size_t *len, size_t *made)
{
	ZSTD_inBuffer from = { *in, *len, 0 };
	ZSTD_outBuffer to = { unpack->out, OUT_SIZE, 0 };
	size_t left = ZSTD_decompressStream(unpack->state.zstd, &to, &from);
	*in += from.pos;
	*len -= from.pos;
	*made = to.pos;
	return ZSTD_isError(left) ? STEP_DAMAGED : left == 0 ? STEP_END : STEP_MORE;
}

static void unpack_zstd_end(struct unpack *unpack)
{
	ZSTD_freeDStream(unpack->state.zstd);
}

static const struct unpack_kind kinds[] = {
	{ "gzip", "\x1f\x8b", 2, unpack_gzip_begin, unpack_gzip_run, unpack_gzip_end },
	{ "bzip2", "BZh", 3, unpack_bzip2_begin, unpack_bzip2_run, unpack_bzip2_end },
	{ "xz", "\xfd\x37zXZ", 6, unpack_xz_begin, unpack_xz_run, unpack_xz_end },
	{ "zstd", "\x28\xb5\x2f\xfd", 4, unpack_zstd_begin, unpack_zstd_run, unpack_zstd_end },
};

const struct unpack_kind *unpack_detect(const char *head, size_t len)
{
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		if (len >= kinds[i].magic_len &&
		    memcmp(head, kinds[i].magic, kinds[i].magic_len) == 0)
			return &kinds[i];
	}
	return NULL;
}

struct unpack *unpack_new(const struct unpack_kind *kind, size_t max, text_taker take, void *user)
{
	struct unpack *unpack = xcalloc(1, sizeof(*unpack));
	unpack->kind = kind;
	unpack->max = max;
	unpack->take = take;
	unpack->user = user;
	return unpack;
}

static void unpack_close_part(struct unpack *unpack)
{
	if (unpack->open)
		unpack->kind->end(unpack);
	unpack->open = false;
}

void unpack_free(struct unpack *unpack)
{
	if (unpack == NULL)
		return;
	unpack_close_part(unpack);
	free(unpack);
}

static void unpack_begin_part(struct unpack *unpack)
{
	memset(&unpack->state, 0, sizeof(unpack->state));
	if (!unpack->kind->begin(unpack))
		die("out of memory (%s)", unpack->kind->name);
	unpack->open = true;
}

static bool unpack_pass_on(struct unpack *unpack, size_t len, struct error *err)
{
	unpack->given += len;
	if (unpack->given > unpack->max)
		return error_set(err, "it exceeds the limit of %zu MiB when decompressed",
				 unpack->max >> 20);
	return len == 0 || unpack->take(unpack->user, unpack->out, len, err);
}

bool unpack_feed(struct unpack *unpack, const char *data, size_t len, struct error *err)
{
	size_t made = 0;
	/* If `out` was full, there may be more without further input. */
	while (len > 0 || (unpack->open && made == OUT_SIZE)) {
		/* Zeros may follow packed data, as on a tape. */
		if (!unpack->open && unpack->given > 0 && *data == '\0') {
			data++;
			len--;
			continue;
		}
		if (!unpack->open)
			unpack_begin_part(unpack);
		enum step step = unpack->kind->run(unpack, &data, &len, &made);
		if (step == STEP_DAMAGED)
			return error_set(err, "the %s data is corrupt", unpack->kind->name);
		if (!unpack_pass_on(unpack, made, err))
			return false;
		if (step == STEP_END)
			unpack_close_part(unpack);
	}
	return true;
}

bool unpack_end(const struct unpack *unpack, struct error *err)
{
	return !unpack->open || error_set(err, "the %s data is truncated", unpack->kind->name);
}

static bool unpack_append(void *out, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(out, data, len);
	return true;
}

bool unpack_all(const struct unpack_kind *kind, const struct bytes *packed, size_t max,
		struct bytes *out, struct error *err)
{
	struct unpack *unpack = unpack_new(kind, max, unpack_append, out);
	const bool is_whole =
		unpack_feed(unpack, packed->data, packed->len, err) && unpack_end(unpack, err);
	unpack_free(unpack);
	return is_whole;
}
