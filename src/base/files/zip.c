/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A minimal zip writer that never seeks. */

#include "base/files/zip.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include <zlib.h>

#include "base/mem.h"

/* Values for the head of a file and for the directory at the end (APPNOTE.TXT 4.3.7 and 4.3.12). */
#define VERSION   20
#define UTF8_NAME (1u << 11)
#define DEFLATED  8
#define FIRST_DAY (1u << 5 | 1u) /* 1980-01-01: the same data must give the same file */

static void zip_put(struct bytes *to, uint32_t number, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		char byte = (char)(number >> 8 * i);
		bytes_append(to, &byte, 1);
	}
}

static void zip_write(struct zip *zip, const char *data, size_t len)
{
	fwrite(data, 1, len, zip->out);
	zip->written += len;
}

/* Compresses without the header of zlib. */
static void zip_deflate(const char *data, size_t len, struct bytes *out)
{
	z_stream z = { 0 };
	if (deflateInit2(&z, Z_DEFAULT_COMPRESSION, Z_DEFLATED, -MAX_WBITS, 8,
			 Z_DEFAULT_STRATEGY) != Z_OK)
		die("out of memory (zip)");
	size_t size = deflateBound(&z, len);
	char *room = xcalloc(1, size);
	z.next_in = (Bytef *)(uintptr_t)data;
	z.avail_in = (uInt)len;
	z.next_out = (Bytef *)room;
	z.avail_out = (uInt)size;
	deflate(&z, Z_FINISH);
	bytes_append(out, room, size - z.avail_out);
	deflateEnd(&z);
	free(room);
}

void zip_add(struct zip *zip, const char *name, const char *data, size_t len)
{
	struct bytes packed = { 0 };
	struct bytes common = { 0 };
	struct bytes head = { 0 };
	assert(len < UINT32_MAX);
	zip_deflate(data, len, &packed);

	zip_put(&common, VERSION, 2);
	zip_put(&common, UTF8_NAME, 2);
	zip_put(&common, DEFLATED, 2);
	zip_put(&common, 0, 2); /* the time of day */
	zip_put(&common, FIRST_DAY, 2);
	zip_put(&common, (uint32_t)crc32(0, (const Bytef *)data, (uInt)len), 4);
	zip_put(&common, (uint32_t)packed.len, 4);
	zip_put(&common, (uint32_t)len, 4);
	zip_put(&common, (uint32_t)strlen(name), 2);
	zip_put(&common, 0, 2); /* nothing extra */

	bytes_append(&zip->directory, "PK\1\2", 4);
	zip_put(&zip->directory, VERSION, 2);
	bytes_append(&zip->directory, common.data, common.len);
	zip_put(&zip->directory, 0, 4); /* no comment, on the first disk */
	zip_put(&zip->directory, 0, 2);
	zip_put(&zip->directory, 0, 4); /* no rights */
	zip_put(&zip->directory, (uint32_t)zip->written, 4);
	bytes_append_string(&zip->directory, name);

	bytes_append(&head, "PK\3\4", 4);
	bytes_append(&head, common.data, common.len);
	bytes_append_string(&head, name);
	zip_write(zip, head.data, head.len);
	zip_write(zip, packed.data, packed.len);
	zip->count++;
	bytes_done(&head);
	bytes_done(&common);
	bytes_done(&packed);
}

void zip_end(struct zip *zip)
{
	struct bytes end = { 0 };
	size_t begin = zip->written;
	zip_write(zip, zip->directory.data, zip->directory.len);
	bytes_append(&end, "PK\5\6", 4);
	zip_put(&end, 0, 4);
	zip_put(&end, (uint32_t)zip->count, 2);
	zip_put(&end, (uint32_t)zip->count, 2);
	zip_put(&end, (uint32_t)zip->directory.len, 4);
	zip_put(&end, (uint32_t)begin, 4);
	zip_put(&end, 0, 2);
	zip_write(zip, end.data, end.len);
	bytes_done(&end);
	bytes_done(&zip->directory);
}
