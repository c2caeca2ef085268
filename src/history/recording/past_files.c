/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/recording/past_files.h"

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

struct past_files {
	char *dir;
	struct vec files; /* struct segment_file */
	size_t next;
	int fd; /* -1: the next file comes */
	uint64_t left; /* bytes left of this file */
	char line[LINE_MAX_LEN];
	size_t line_len;
	size_t line_at;
};

struct past_files *past_files_open(const char *dir, int64_t since_ms, struct error *err)
{
	struct past_files *past = xcalloc(1, sizeof(*past));
	past->dir = xstrdup(dir);
	past->fd = -1;
	if (!segments_list(dir, &past->files, err)) {
		past_files_free(past);
		return NULL;
	}
	const struct segment_file *files = past->files.items;
	/* After a clock step, the times in the names are not in order. */
	for (size_t i = 1; i < past->files.count; i++) {
		if (files[i].begun_ms <= since_ms &&
		    files[i].begun_ms >= files[past->next].begun_ms)
			past->next = i;
	}
	return past;
}

void past_files_free(struct past_files *past)
{
	if (past == NULL)
		return;
	if (past->fd != -1)
		close(past->fd);
	vec_done(&past->files);
	free(past->dir);
	free(past);
}

/* Opens the next file that still exists. False at the end. */
static bool past_files_begin_file(struct past_files *past)
{
	const struct segment_file *files = past->files.items;
	if (past->fd != -1)
		close(past->fd);
	past->fd = -1;
	while (past->fd == -1 && past->next < past->files.count) {
		const struct segment_file *file = &files[past->next++];
		char path[PATH_MAX];
		snprintf(path, sizeof(path), "%s/%s", past->dir, file->name);
		past->fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
		past->left = file->size;
		past->line_at = 0;
		past->line_len = (size_t)snprintf(past->line, sizeof(past->line),
						  "%s %" PRIu64 "\n", file->name, file->size);
	}
	return past->fd != -1;
}

size_t past_files_read(struct past_files *past, char *out, size_t len)
{
	if ((past->fd == -1 || (past->left == 0 && past->line_at == past->line_len)) &&
	    !past_files_begin_file(past))
		return 0;
	if (past->line_at < past->line_len) {
		size_t left = past->line_len - past->line_at;
		len = MIN(len, left);
		memcpy(out, past->line + past->line_at, len);
		past->line_at += len;
		return len;
	}
	const struct segment_file *file = (struct segment_file *)past->files.items + past->next - 1;
	len = segments_read_file(&past->fd, file->size - past->left, out, MIN(past->left, len));
	past->left -= len;
	return len;
}

struct past_taker {
	const char *dir;
	struct bytes line;
	int fd; /* -1: a line comes next */
	uint64_t left; /* bytes left of this file */
	uint64_t total;
};

struct past_taker *past_taker_new(const char *dir)
{
	struct past_taker *taker = xcalloc(1, sizeof(*taker));
	taker->dir = dir;
	taker->fd = -1;
	return taker;
}

static void past_files_end_file(struct past_taker *taker)
{
	if (taker->fd != -1 && taker->left == 0) {
		close(taker->fd);
		taker->fd = -1;
	}
}

/* Takes the line "00000012-20261220T083517Z.rec 123456". No other characters are allowed in a name,
 * so it cannot lead out of the directory. */
static bool past_files_parse_line(struct past_taker *taker, struct error *err)
{
	char path[PATH_MAX];
	char *blank = taker->line.data == NULL ? NULL : strchr(taker->line.data, ' ');
	int64_t size = -1;
	if (blank == NULL || blank == taker->line.data || taker->line.data[0] == '.' ||
	    taker->line.data + strspn(taker->line.data, "0123456789-TZ.rec") != blank ||
	    !num_i64(blank + 1, 0, INT64_MAX, &size))
		return error_set(err, "the response is not a recording");
	if ((uint64_t)size > PAST_FILES_MAX - taker->total)
		return error_set(err,
				 "the requested recording is larger than %" PRIu64
				 " MiB: request a shorter period with --since",
				 PAST_FILES_MAX >> 20);
	*blank = '\0';
	snprintf(path, sizeof(path), "%s/%s", taker->dir, taker->line.data);
	taker->fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (taker->fd == -1)
		return error_set(err, "cannot write %s: %s", path, strerror(errno));
	taker->left = (uint64_t)size;
	taker->total += (uint64_t)size;
	bytes_reset(&taker->line);
	past_files_end_file(taker);
	return true;
}

bool past_taker_feed(struct past_taker *taker, const char *data, size_t len, struct error *err)
{
	while (len > 0) {
		if (taker->fd == -1) {
			if (!bytes_take_line(&taker->line, LINE_MAX_LEN, &data, &len))
				return true;
			if (!past_files_parse_line(taker, err))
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
		past_files_end_file(taker);
	}
	return true;
}

bool past_taker_end(struct past_taker *taker)
{
	bool whole = taker->fd == -1 && taker->line.len == 0;
	if (taker->fd != -1)
		close(taker->fd);
	bytes_done(&taker->line);
	free(taker);
	return whole;
}
