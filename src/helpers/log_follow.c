/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads what a daemon appends to its log file or journal, at a bounded cost. */

#include "helpers/log_follow.h"

#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/files/same_file.h"
#include "base/hidden_args.h"
#include "base/text.h"
#include "helpers/log_access.h"
#include "helpers/log_text.h"
#include "model/excerpt.h"

/* The limit for a journal's sample and for each call: about a thousand lines. */
#define READ_SIZE    ((size_t)128 << 10)
#define LINE_LEN_MAX 1000

/* The pauses after a journal has exceeded that limit, and after it was unreadable. Each retry
 * starts a process, and missing rights do not come back by themselves. */
#define FLOOD_PAUSE_MS 5000
#define RETRY_FIRST_MS CLOCK_MINUTE_MS
#define RETRY_LAST_MS  (10 * CLOCK_MINUTE_MS)

/* Moves the complete lines into the log. The times in a file can be of any zone. */
static void log_follow_split(struct log_follow *follow, struct log_read *log)
{
	const char *data = follow->text.data;
	const char *end = data == NULL ? NULL : memrchr(data, '\n', follow->text.len);
	if (end == NULL)
		return;
	const size_t len = (size_t)(end + 1 - data);
	const int64_t now_ms = clock_wall_ms();
	struct log_text text = { .rest = arena_alloc(log->arena, len + 1),
				 .form = follow->form,
				 .near_ms = now_ms };
	memcpy(text.rest, data, len);
	bytes_consume(&follow->text, len);
	log_text_repair(text.rest, len);
	while (log_text_next(&text)) {
		const int64_t at_ms = follow->form == LOG_FILE ? now_ms : text.at_ms;
		if (at_ms <= follow->seen_ms)
			continue;
		follow->seen_ms = 0;
		follow->last_ms = at_ms;
		text.line[strnlen(text.line, LINE_LEN_MAX)] = '\0';
		VEC_ADD(&log->lines, struct excerpt_line, at_ms, text.line);
	}
}

/* Appends a file's text from an offset to its end. Of a flood, it takes the last whole lines: a
 * fragment would be a new kind of record, and could hold a secret without the key that masks it. */
static void log_follow_append(struct log_follow *follow, int fd, off_t from, off_t end,
			      struct arena *arena)
{
	const size_t size = MIN((size_t)(end - from), READ_SIZE);
	char *data = arena_alloc(arena, size + 1);
	const ssize_t got = pread(fd, data, size, end - (off_t)size);
	const size_t len = (size_t)MAX(got, 0);
	const char *start = data;
	if (size == READ_SIZE) {
		bytes_reset(&follow->text);
		start = text_or(memchr(data, '\n', len), data + len);
	}
	bytes_append(&follow->text, start, len - (size_t)(start - data));
}

static void log_follow_read_file(struct log_follow *follow, int64_t deadline_ms,
				 struct log_read *log)
{
	struct stat now;
	if (follow->stage == LOG_FOLLOW_PAST && clock_mono_ms() >= deadline_ms)
		return;
	const int fd = log_access_open(follow->name);
	follow->is_readable = fd != -1 && fstat(fd, &now) == 0;
	if (follow->is_readable && follow->stage == LOG_FOLLOW_PAST) {
		log_read_path(log, follow->name);
		follow->file = now;
		follow->stage = LOG_FOLLOW_LIVE;
	} else if (follow->is_readable) {
		const bool is_rotated =
			!same_file(&now, &follow->file) || now.st_size < follow->file.st_size;
		log_follow_append(follow, fd, is_rotated ? 0 : follow->file.st_size, now.st_size,
				  log->arena);
		follow->file = now;
		log_follow_split(follow, log);
		bytes_truncate(&follow->text, MIN(follow->text.len, LINE_LEN_MAX));
	}
	if (fd != -1)
		close(fd);
}

static bool log_follow_start(struct log_follow *follow, const struct log_read *log)
{
	const char *const options[][2] = {
		[LOG_FOLLOW_PAST] = { arena_printf(log->arena, "--since=@%" PRId64,
						   log->from_ms / 1000) },
		[LOG_FOLLOW_LATEST] = { "--lines=500" },
		[LOG_FOLLOW_LIVE] = { "--lines=200", "--follow" },
	};
	const char *const argv[] = { "journalctl",
				     "--quiet",
				     "--no-pager",
				     "--output=short-iso",
				     hidden_args_select_unit(follow->name, log->arena),
				     options[follow->stage][0],
				     options[follow->stage][1],
				     NULL };
	follow->seen_ms = MAX(follow->last_ms, log->from_ms);
	follow->sampled = 0;
	bytes_reset(&follow->text);
	if (!output_begin(&follow->job, argv))
		return false;
	fcntl(follow->job.fd, F_SETPIPE_SZ, (int)(2 * READ_SIZE));
	return true;
}

/* Returns whether the job's output has ended, or reached the limit. */
static bool log_follow_drain(struct log_follow *follow, int64_t deadline_ms)
{
	struct pollfd input = { .fd = follow->job.fd, .events = POLLIN };
	char piece[16384];
	while (follow->sampled < READ_SIZE) {
		if (poll(&input, 1, (int)MAX(deadline_ms - clock_mono_ms(), 0)) <= 0)
			return false;
		const ssize_t len = read(input.fd, piece, sizeof(piece));
		follow->job.is_complete = len <= 0;
		if (len <= 0)
			break;
		bytes_append(&follow->text, piece, (size_t)len);
		follow->sampled += (size_t)len;
	}
	return true;
}

static void log_follow_end_stage(struct log_follow *follow)
{
	const bool is_cut = !follow->job.is_complete;
	const bool is_live = follow->stage == LOG_FOLLOW_LIVE;
	follow->is_readable = (output_end(&follow->job, NULL) && !is_live) || is_cut;
	const int64_t longer_ms = MAX(2 * follow->retry_ms, RETRY_FIRST_MS);
	follow->retry_ms = follow->is_readable ? 0 : MIN(longer_ms, RETRY_LAST_MS);
	if (!follow->is_readable)
		follow->due_ms = clock_mono_ms() + follow->retry_ms;
	else if (is_live)
		follow->due_ms = clock_mono_ms() + FLOOD_PAUSE_MS;
	else
		follow->stage = follow->stage == LOG_FOLLOW_PAST && is_cut ? LOG_FOLLOW_LATEST
									   : LOG_FOLLOW_LIVE;
}

static void log_follow_read_journal(struct log_follow *follow, int64_t deadline_ms,
				    struct log_read *log)
{
	while (clock_mono_ms() >= follow->due_ms &&
	       (follow->job.pid != 0 || log_follow_start(follow, log))) {
		const bool is_live = follow->stage == LOG_FOLLOW_LIVE;
		if (is_live) {
			follow->sampled = 0;
			follow->is_readable = true;
		}
		const bool has_ended = log_follow_drain(follow, is_live ? 0 : deadline_ms);
		log_follow_split(follow, log);
		if (!has_ended)
			return;
		log_follow_end_stage(follow);
	}
}

void log_follow_read(struct log_follow *follow, int64_t deadline_ms, struct log_read *log)
{
	if (follow->form == LOG_FILE)
		log_follow_read_file(follow, deadline_ms, log);
	else
		log_follow_read_journal(follow, deadline_ms, log);
}

void log_follow_done(struct log_follow *follow)
{
	output_end(&follow->job, NULL);
	bytes_done(&follow->text);
}
