/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compresses documents with zstd, whole or as a delta from the previous version. */

#include "history/recording/pack.h"

#include <stdlib.h>

#include <zstd.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "history/recording/record.h"

#define LEVEL 3
/* Above this size, zstd finds distant matches only with this option. */
#define FAR_BYTES ((size_t)256 << 10)
/* Size of the window (log2), which has to hold both texts. */
#define WINDOW_LEAST 17
#define WINDOW_MOST  30

struct packer {
	ZSTD_CCtx *zstd;
};

struct unpacker {
	ZSTD_DCtx *zstd;
};

struct packer *pack_new(void)
{
	struct packer *packer = xcalloc(1, sizeof(*packer));
	packer->zstd = ZSTD_createCCtx();
	if (packer->zstd == NULL)
		die("out of memory");
	return packer;
}

void pack_free(struct packer *packer)
{
	if (packer == NULL)
		return;
	ZSTD_freeCCtx(packer->zstd);
	free(packer);
}

static int pack_window_for(size_t len)
{
	int window = WINDOW_LEAST;
	while (window < WINDOW_MOST && ((size_t)1 << window) < len + 1024)
		window++;
	return window;
}

void pack_text(struct packer *packer, const struct bytes *before, const char *text, size_t len,
	       struct bytes *out)
{
	ZSTD_CCtx *zstd = packer->zstd;
	size_t prefix = before == NULL ? 0 : before->len;
	size_t room = ZSTD_compressBound(len);
	char *packed = xreallocarray(NULL, room, 1);
	ZSTD_CCtx_reset(zstd, ZSTD_reset_session_and_parameters);
	ZSTD_CCtx_setParameter(zstd, ZSTD_c_compressionLevel, LEVEL);
	ZSTD_CCtx_setParameter(zstd, ZSTD_c_windowLog, pack_window_for(len + prefix));
	if (prefix > 0) {
		ZSTD_CCtx_setParameter(zstd, ZSTD_c_enableLongDistanceMatching, len > FAR_BYTES);
		ZSTD_CCtx_refPrefix(zstd, before->data, prefix);
	}
	size_t size = ZSTD_compress2(zstd, packed, room, text, len);
	if (ZSTD_isError(size))
		die("zstd: %s", ZSTD_getErrorName(size));
	bytes_append(out, packed, size);
	free(packed);
}

struct unpacker *pack_unpacker_new(void)
{
	struct unpacker *unpacker = xcalloc(1, sizeof(*unpacker));
	unpacker->zstd = ZSTD_createDCtx();
	if (unpacker->zstd == NULL)
		die("out of memory");
	return unpacker;
}

void pack_unpacker_free(struct unpacker *unpacker)
{
	if (unpacker == NULL)
		return;
	ZSTD_freeDCtx(unpacker->zstd);
	free(unpacker);
}

bool pack_unpack(struct unpacker *unpacker, const struct bytes *before, const char *data,
		 size_t len, size_t raw, struct bytes *out, struct error *err)
{
	ZSTD_DCtx *zstd = unpacker->zstd;
	/* Do not allocate the claimed length of a damaged record. */
	if (ZSTD_getFrameContentSize(data, len) != raw)
		return error_set(err, "invalid length");
	char *text = xreallocarray(NULL, raw + 1, 1);
	ZSTD_DCtx_reset(zstd, ZSTD_reset_session_and_parameters);
	ZSTD_DCtx_setParameter(zstd, ZSTD_d_windowLogMax, WINDOW_MOST);
	if (before != NULL && before->len > 0)
		ZSTD_DCtx_refPrefix(zstd, before->data, before->len);
	size_t size = ZSTD_decompressDCtx(zstd, text, raw, data, len);
	bool ok = !ZSTD_isError(size) && size == raw;
	/* Texts are long: the first one is not copied. */
	if (ok && out->data == NULL) {
		text[raw] = '\0';
		*out = (struct bytes){ text, raw, raw + 1 };
		return true;
	}
	if (ok)
		bytes_append(out, text, raw);
	else
		error_set(err, "cannot decompress it: %s",
			  ZSTD_isError(size) ? ZSTD_getErrorName(size) : "invalid length");
	free(text);
	return ok;
}

bool pack_read_record(struct unpacker *unpacker, const struct record *record, const char *payload,
		      const struct bytes *before, struct bytes *out, struct error *err)
{
	if (record_sum(payload, record->stored) != record->payload_sum)
		return error_set(err, "it is damaged");
	switch (record->codec) {
	case CODEC_PLAIN: bytes_append(out, payload, record->stored); return true;
	case CODEC_ZSTD:
		return pack_unpack(unpacker, NULL, payload, record->stored, record->raw, out, err);
	case CODEC_ZSTD_AFTER:
		return pack_unpack(unpacker, before, payload, record->stored, record->raw, out,
				   err);
	}
	return error_set(err, "its compression is not supported by this version of holter");
}
