/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads and writes the compressed index file of one period. */

#include "history/index/index_file.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/files/owned.h"
#include "base/files/whole_file.h"
#include "history/index/codec.h"
#include "history/recording/pack.h"
#include "history/recording/record.h"
#include "history/recording/segments.h"

static struct bytes index_file_head(const struct index_files *files,
				    const struct index_period *period, const char *body, size_t len)
{
	struct bytes head = { 0 };
	bytes_printf(&head, "holter-index 1 %016" PRIx64 " %016" PRIx64 " %08" PRIx32 "\n",
		     files->program, period->inputs, record_sum(body, len));
	return head;
}

/* Returns where the body begins, or 0 if the head does not match. */
static size_t index_file_check(const struct index_files *files, const struct index_period *period,
			       const struct bytes *file)
{
	const size_t at = file->len == 0 ? 1 : strcspn(file->data, "\n") + 1;
	if (at > file->len)
		return 0;
	struct bytes head = index_file_head(files, period, file->data + at, file->len - at);
	const bool matches = head.len == at && memcmp(head.data, file->data, at) == 0;
	bytes_done(&head);
	return matches ? at : 0;
}

static size_t index_file_code_size(struct codec *codec, size_t size)
{
	return (size_t)codec_number(codec, (int64_t)size, 0, RECORD_RAW_MAX);
}

static bool index_file_unpack(struct codec *body, struct index_period *period)
{
	struct unpacker *unpacker = pack_unpacker_new();
	bool ok = true;
	for (size_t i = 0; ok && i < INDEX_PART_COUNT; i++) {
		const size_t raw = index_file_code_size(body, 0);
		const size_t len = index_file_code_size(body, 0);
		ok = !body->is_damaged && len <= body->in->len - body->offset &&
		     pack_unpack(unpacker, NULL, body->in->data + body->offset, len, raw,
				 &period->parts[i], NULL);
		body->offset += len;
	}
	pack_unpacker_free(unpacker);
	return ok;
}

bool index_file_read(const struct index_files *files, struct index_period *period)
{
	struct bytes path = segments_index_path(files->dir, period->from_ms, files->settings);
	struct bytes file = { 0 };
	struct codec body = { .in = &file };
	if (whole_file_read_at(AT_FDCWD, path.data, RECORD_RAW_MAX, &file))
		body.offset = index_file_check(files, period, &file);
	const bool ok = body.offset != 0 && index_file_unpack(&body, period);
	if (!ok)
		index_clear_period(period);
	bytes_done(&file);
	bytes_done(&path);
	return ok;
}

static struct bytes index_file_pack(const struct index_period *period)
{
	struct packer *packer = pack_new();
	struct codec body = { 0 };
	for (size_t i = 0; i < INDEX_PART_COUNT; i++) {
		const struct bytes *part = &period->parts[i];
		struct bytes packed = { 0 };
		pack_text(packer, NULL, part->data, part->len, &packed);
		index_file_code_size(&body, part->len);
		index_file_code_size(&body, packed.len);
		bytes_append(&body.out, packed.data, packed.len);
		bytes_done(&packed);
	}
	pack_free(packer);
	return body.out;
}

bool index_file_write(const struct index_files *files, const struct index_period *period,
		      struct error *err)
{
	struct bytes path = segments_index_path(files->dir, period->from_ms, files->settings);
	struct whole_file file;
	/* A recording from elsewhere may have a link by this name, which must not be followed. */
	bool ok = unlink(path.data) == 0 || errno == ENOENT ||
		  error_set(err, "cannot replace %s: %s", path.data, strerror(errno));
	ok = ok && whole_file_begin(&file, path.data, err);
	if (ok) {
		struct bytes body = index_file_pack(period);
		struct bytes head = index_file_head(files, period, body.data, body.len);
		fwrite(head.data, 1, head.len, file.out);
		fwrite(body.data, 1, body.len, file.out);
		bytes_done(&head);
		bytes_done(&body);
		owned_set_owner(fileno(file.out), AT_FDCWD, file.part);
		ok = whole_file_end(&file, 0600, WHOLE_FILE_REPLACE_NO_SYNC, err);
	}
	bytes_done(&path);
	return ok;
}
