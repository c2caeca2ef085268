/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Samples a log around the time of a fault, seeking by timestamp instead of reading it all. */

#include "helpers/log_read.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "helpers/container_engine.h"
#include "helpers/log_access.h"
#include "helpers/log_text.h"
#include "helpers/proc/output_read.h"
#include "model/excerpt.h"

/* The parts of a file, in bytes. Pacemaker's log grows fast during a recovery. */
#define BEFORE_SIZE ((off_t)256 << 10)
#define ONSET_SIZE  ((off_t)1 << 20)
#define END_SIZE    ((off_t)256 << 10)
#define PROBE_SIZE  ((off_t)16 << 10)
/* The entries of each part of a journal, and the length of the fault's beginning. */
#define JOURNAL_ENTRIES 1500
#define ONSET_MS        (2 * CLOCK_MINUTE_MS)
#define LINE_LEN_MAX    2000

/* Time zones differ by multiples of the first, and by no more than the second. */
#define ZONE_STEP_MS (15 * CLOCK_MINUTE_MS)
#define ZONE_MAX_MS  (14 * CLOCK_HOUR_MS)
/* A line reaches its file within this time. */
#define WRITE_MS 10000
/* So many of a file's last lines get its modification time, if they have none of their own. */
#define UNDATED_MAX 10
/* The time of the lines before those. */
#define LONG_AGO_MS 1

struct log_file {
	int fd;
	off_t size;
	int64_t modified_ms;
	int64_t zone_ms; /* to add to the times in it */
	struct arena *arena;
};

/* Returns the number of lines at the end that have no time of their own. */
static size_t log_read_split(struct log_read *log, struct log_text text, int64_t zone_ms)
{
	size_t undated = 0;
	while (log_text_next(&text)) {
		text.line[strnlen(text.line, LINE_LEN_MAX)] = '\0';
		undated = text.has_time ? 0 : undated + 1;
		VEC_ADD(&log->lines, struct excerpt_line,
			text.at_ms > LONG_AGO_MS ? text.at_ms + zone_ms : text.at_ms, text.line);
	}
	return undated;
}

/* The whole lines between two offsets. */
static struct log_text log_read_part(const struct log_file *file, off_t from, off_t to)
{
	from = MAX(from, 0);
	const size_t size = (size_t)(MIN(to, file->size) - from);
	char *text = arena_alloc(file->arena, size + 1);
	const ssize_t len = pread(file->fd, text, size, from);
	log_text_repair(text, (size_t)MAX(len, 0));
	char *last = strrchr(text, '\n');
	if (to < file->size && last != NULL)
		last[1] = '\0';
	return (struct log_text){ .rest = text + (from > 0 ? strcspn(text, "\n") : 0),
				  .form = LOG_FILE,
				  .near_ms = file->modified_ms,
				  .at_ms = LONG_AGO_MS };
}

static struct log_text log_read_line_before(const struct log_file *file, off_t offset)
{
	struct log_text text = log_read_part(file, offset - PROBE_SIZE, offset);
	while (log_text_next(&text))
		continue;
	return text;
}

/* Most logs name no time zone, and a daemon can have its own. Its last line shows which. */
static int64_t log_read_find_zone(const struct log_file *file)
{
	const struct log_text last = log_read_line_before(file, file->size);
	const int64_t late_ms = file->modified_ms - last.at_ms;
	/* A last line without a time can be of any age, which must then fit by more than chance. */
	const int64_t most_ms = last.has_time ? WRITE_MS : 1000;
	const int64_t zone_ms =
		(late_ms + ZONE_MAX_MS + WRITE_MS) / ZONE_STEP_MS * ZONE_STEP_MS - ZONE_MAX_MS;
	return llabs(zone_ms) <= ZONE_MAX_MS && llabs(late_ms - zone_ms) <= most_ms ? zone_ms : 0;
}

/* An offset shortly before a time, by bisection. */
static off_t log_read_seek(const struct log_file *file, int64_t at_ms)
{
	off_t low = 0;
	for (off_t high = file->size; high - low > 2 * PROBE_SIZE;) {
		const off_t middle = low + (high - low) / 2;
		if (log_read_line_before(file, middle).at_ms + file->zone_ms < at_ms)
			low = middle;
		else
			high = middle;
	}
	return low;
}

static void log_read_parts(struct log_read *log, const struct log_file *file)
{
	const off_t onset = log_read_seek(file, log->from_ms);
	off_t from = onset - BEFORE_SIZE;
	if (file->size - onset > ONSET_SIZE + END_SIZE) {
		log_read_split(log, log_read_part(file, from, onset + ONSET_SIZE), file->zone_ms);
		from = file->size - END_SIZE;
	}
	const size_t undated =
		log_read_split(log, log_read_part(file, from, file->size), file->zone_ms);
	/* A daemon that dies before it has set up its logging writes to stderr, without a time. */
	struct excerpt_line *lines = log->lines.items;
	for (size_t i = log->lines.count - MIN(undated, UNDATED_MAX); i < log->lines.count; i++) {
		if (lines[i].at_ms < log->from_ms)
			lines[i].at_ms = file->modified_ms;
	}
}

/* False if it was last modified before `since_ms`. */
static bool log_read_examine(int fd, int64_t since_ms, struct arena *arena, struct log_file *file)
{
	struct stat info;
	if (fd == -1 || fstat(fd, &info) == -1 || info.st_mtime < since_ms / 1000)
		return false;
	*file = (struct log_file){ fd, info.st_size, MIN(info.st_mtime, UINT32_MAX) * INT64_C(1000),
				   0, arena };
	file->zone_ms = log_read_find_zone(file);
	return true;
}

static void log_read_rotated(struct log_read *log, const char *path)
{
	struct log_file file;
	const char *rotated = log_access_find_rotated(path, log->arena);
	const int fd = rotated == NULL ? -1 : log_access_open(rotated);
	if (log_read_examine(fd, 0, log->arena, &file))
		log_read_parts(log, &file);
	if (fd != -1)
		close(fd);
}

/* `path` NULL: without the rotated file. */
static void log_read_with_rotated(struct log_read *log, int fd, const char *path)
{
	struct log_file file;
	if (log_read_examine(fd, log->from_ms, log->arena, &file)) {
		if (path != NULL && log_read_seek(&file, log->from_ms) < BEFORE_SIZE)
			log_read_rotated(log, path);
		log_read_parts(log, &file);
	}
	if (fd != -1)
		close(fd);
}

void log_read_file(struct log_read *log, int fd)
{
	log_read_with_rotated(log, fd, NULL);
}

void log_read_path(struct log_read *log, const char *path)
{
	log_read_with_rotated(log, log_access_open(path), path);
}

/* Puts the entries in their order of time. The further lines of an entry are indented. */
static char *log_read_reverse(const char *text, struct arena *arena)
{
	struct bytes ordered = { 0 };
	size_t end = strlen(text);
	for (size_t i = end; i-- > 0;) {
		if (i > 0 && (text[i - 1] != '\n' || text[i] == ' '))
			continue;
		bytes_append(&ordered, text + i, end - i);
		end = i;
	}
	return arena_take(arena, &ordered);
}

/* The last entries before a time; 0: the very last. Only with --reverse do all versions of
 * journalctl count --lines from --until. */
static struct vec log_read_entries(const struct log_read *log, struct names matches,
				   int64_t until_ms)
{
	static const char *const command[] = { "journalctl", "--quiet", "--no-pager",
					       "--output=short-iso" };
	struct log_read part = { .arena = log->arena };
	size_t count = ARRAY_SIZE(command);
	const char **argv = arena_array(log->arena, count + matches.count + 4, sizeof(*argv));
	memcpy(argv, command, sizeof(command));
	argv[count++] = arena_printf(log->arena, "--lines=%d", JOURNAL_ENTRIES);
	if (until_ms != 0) {
		argv[count++] = "--reverse";
		argv[count++] = arena_printf(log->arena, "--until=@%" PRId64, until_ms / 1000);
	}
	for (size_t i = 0; i < matches.count; i++)
		argv[count++] = matches.items[i];
	char *text = output_run_text(log->arena, argv);
	if (until_ms != 0)
		text = log_read_reverse(text, log->arena);
	log_read_split(
		&part,
		(struct log_text){ .rest = text, .form = LOG_JOURNAL, .near_ms = log->from_ms }, 0);
	return part.lines;
}

void log_read_journal(struct log_read *log, struct names matches)
{
	const int64_t earlier_ms[] = { log->from_ms + ONSET_MS, log->from_ms };
	struct vec parts[ARRAY_SIZE(earlier_ms) + 1] = { log_read_entries(log, matches, 0) };
	for (size_t i = 0; i < ARRAY_SIZE(earlier_ms) && parts[i].count >= JOURNAL_ENTRIES; i++) {
		const struct excerpt_line *lines = parts[i].items;
		/* With a third of it from before the fault, it shows what is usual. */
		if (lines[JOURNAL_ENTRIES / 3].at_ms < log->from_ms)
			break;
		parts[i + 1] = log_read_entries(log, matches, MIN(earlier_ms[i], lines[0].at_ms));
	}
	for (size_t i = ARRAY_SIZE(parts); i-- > 0;) {
		VEC_FOREACH (const struct excerpt_line, line, &parts[i])
			VEC_PUSH(&log->lines, struct excerpt_line, *line);
		vec_done(&parts[i]);
	}
}

void log_read_container(struct log_read *log, const char *engine, const char *container)
{
	struct bytes output = { 0 };
	const bool ok = container_engine_read_log(engine, container, log->arena, &output);
	const struct log_text text = { .rest = arena_take(log->arena, &output),
				       .form = LOG_CONTAINER,
				       .near_ms = log->from_ms };
	if (ok)
		log_read_split(log, text, 0);
}
