/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Transfers a recording's segment files over HTTP, on both the sending and the receiving side. */

#include "history/recording/segment_files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/files/owned.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/vec.h"
#include "history/recording/segments.h"

/* Limit for the line with a file's name and length. */
#define LINE_MAX_LEN ((size_t)128)

struct segment_files {
	char *dir;
	struct vec files; /* struct segment_file */
	size_t next;
	int fd; /* -1: the next file comes */
	uint64_t left; /* bytes left of this file */
	char line[LINE_MAX_LEN];
	size_t line_len;
	size_t line_at;
};

struct segment_files *segment_files_open(const char *dir, int64_t since_ms, struct error *err)
{
	struct segment_files *sending = xcalloc(1, sizeof(*sending));
	sending->dir = xstrdup(dir);
	sending->fd = -1;
	if (!segments_list(dir, &sending->files, err)) {
		segment_files_free(sending);
		return NULL;
	}
	const struct segment_file *files = sending->files.items;
	/* After a clock step, the times in the names are not in order. */
	for (size_t i = 1; i < sending->files.count; i++) {
		if (files[i].begun_ms <= since_ms &&
		    files[i].begun_ms >= files[sending->next].begun_ms)
			sending->next = i;
	}
	return sending;
}

void segment_files_free(struct segment_files *sending)
{
	if (sending == NULL)
		return;
	if (sending->fd != -1)
		close(sending->fd);
	vec_done(&sending->files);
	free(sending->dir);
	free(sending);
}

/* Opens the next file that still exists. False at the end. */
static bool segment_files_begin_file(struct segment_files *sending)
{
	const struct segment_file *files = sending->files.items;
	if (sending->fd != -1)
		close(sending->fd);
	sending->fd = -1;
	while (sending->fd == -1 && sending->next < sending->files.count) {
		const struct segment_file *file = &files[sending->next++];
		char path[PATH_MAX];
		snprintf(path, sizeof(path), "%s/%s", sending->dir, file->name);
		sending->fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
		sending->left = file->size;
		sending->line_at = 0;
		sending->line_len = (size_t)snprintf(sending->line, sizeof(sending->line),
						     "%s %" PRIu64 "\n", file->name, file->size);
	}
	return sending->fd != -1;
}

size_t segment_files_read(struct segment_files *sending, char *out, size_t len)
{
	if ((sending->fd == -1 || (sending->left == 0 && sending->line_at == sending->line_len)) &&
	    !segment_files_begin_file(sending))
		return 0;
	if (sending->line_at < sending->line_len) {
		size_t left = sending->line_len - sending->line_at;
		len = MIN(len, left);
		memcpy(out, sending->line + sending->line_at, len);
		sending->line_at += len;
		return len;
	}
	const struct segment_file *file =
		(struct segment_file *)sending->files.items + sending->next - 1;
	len = segments_read_file(&sending->fd, file->size - sending->left, out,
				 MIN(sending->left, len));
	sending->left -= len;
	return len;
}

struct segment_receiver {
	const char *dir;
	struct bytes line;
	int fd; /* -1: a line comes next */
	uint64_t left; /* bytes left of this file */
	uint64_t total;
};

struct segment_receiver *segment_receiver_new(const char *dir)
{
	struct segment_receiver *taker = xcalloc(1, sizeof(*taker));
	taker->dir = dir;
	taker->fd = -1;
	return taker;
}

static void segment_files_end_file(struct segment_receiver *taker)
{
	if (taker->fd != -1 && taker->left == 0) {
		close(taker->fd);
		taker->fd = -1;
	}
}

/* Takes the line "00000012-20261220T083517Z.rec 123456". No other characters are allowed in a name,
 * so it cannot lead out of the directory. */
static bool segment_files_parse_line(struct segment_receiver *taker, struct error *err)
{
	char path[PATH_MAX];
	char *blank = taker->line.data == NULL ? NULL : strchr(taker->line.data, ' ');
	int64_t size = -1;
	if (blank == NULL || blank == taker->line.data || taker->line.data[0] == '.' ||
	    taker->line.data + strspn(taker->line.data, "0123456789-TZ.rec") != blank ||
	    !num_i64(blank + 1, 0, INT64_MAX, &size))
		return error_set(err, "the response is not a recording");
	if ((uint64_t)size > SEGMENT_FILES_MAX - taker->total)
		return error_set(err,
				 "the requested recording is larger than %" PRIu64
				 " MiB: request a shorter period with --since",
				 SEGMENT_FILES_MAX >> 20);
	*blank = '\0';
	snprintf(path, sizeof(path), "%s/%s", taker->dir, taker->line.data);
	taker->fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (taker->fd == -1)
		return error_set(err, "cannot write %s: %s", path, strerror(errno));
	taker->left = (uint64_t)size;
	taker->total += (uint64_t)size;
	bytes_reset(&taker->line);
	segment_files_end_file(taker);
	return true;
}

bool segment_receiver_feed(struct segment_receiver *taker, const char *data, size_t len,
			   struct error *err)
{
	while (len > 0) {
		if (taker->fd == -1) {
			if (!bytes_take_line(&taker->line, LINE_MAX_LEN, &data, &len))
				return true;
			if (!segment_files_parse_line(taker, err))
				return false;
		}
		size_t piece = MIN(taker->left, len);
		int error = owned_write(taker->fd, data, piece);
		taker->left -= piece;
		if (error != 0)
			return error_set(err, "cannot write to %s: %s", taker->dir,
					 strerror(error));
		data += piece;
		len -= piece;
		segment_files_end_file(taker);
	}
	return true;
}

bool segment_receiver_end(struct segment_receiver *taker)
{
	bool whole = taker->fd == -1 && taker->line.len == 0;
	if (taker->fd != -1)
		close(taker->fd);
	bytes_done(&taker->line);
	free(taker);
	return whole;
}
