/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The files of a recording. Its one writer keeps them within a size and an age, and removes none for any other reason. */

#pragma once

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/error.h"
#include "history/recording/record.h"

/* The index has a file for each period of this length, which begins at a multiple of it. */
#define SEGMENTS_PERIOD_MS (6 * CLOCK_HOUR_MS)

struct segments;
struct vec;

struct segment_file {
	char name[48]; /* in the directory */
	uint32_t number;
	uint64_t size;
	int64_t begun_ms; /* from its name */
};

/* Fills `files` (of struct segment_file) with the segments of a directory, the oldest first. False
 * with `err` if it cannot be read. */
bool segments_list(const char *dir, struct vec *files, struct error *err);

/* Finds the directory with segments: this one, or the only one below it that has some. */
bool segments_find(const char *path, char out[static PATH_MAX]);

/* The read function of a reader's input: `user` is the open segment's file (int *). */
size_t segments_read_file(void *user, uint64_t offset, void *out, size_t len);

/* Opens a directory to write to, which is made if it is missing (mode 0700). NULL with `err` if
 * that fails, or another process writes there. */
struct segments *segments_open(const char *dir, uint64_t max_bytes, int64_t max_age_ms,
			       struct error *err);
void segments_close(struct segments *segments); /* NULL is fine */

/* Begins a new file, and removes old ones beyond the limits. Recreates a removed directory. */
bool segments_begin(struct segments *segments, struct record_time now, struct error *err);

/* Removes the segments that are too old, as a writer would. Does nothing while the directory has one. */
void segments_expire(const char *dir, int64_t max_age_ms);

/* Whether the current file was removed or renamed, alone or with its directory. */
bool segments_is_removed(const struct segments *segments);

/* Whether no segment is left. */
bool segments_is_empty(const struct segments *segments);

/* Whether the lock file is still in place. If not, segments_begin() takes the lock again. */
bool segments_is_locked(const struct segments *segments);

/* Whether a new file is due: there is none, or it is of another day, or large enough. */
bool segments_is_full(const struct segments *segments, int64_t wall_ms);

/* Appends to the file, whole or not at all. */
bool segments_write(struct segments *segments, const char *data, size_t len, struct error *err);

/* Shows other processes whether records are being written. It is a lock, so it needs no disk space, and ends with a killed process. */
void segments_set_writing(struct segments *segments, bool writing);

/* Whether the directory has a lock file or a failing recorder, and no process shows that it writes
 * there. Recorders without RECORD_BEGIN_LOCK never show it. */
bool segments_is_idle(const char *dir);

/* Whether a running recorder shows that it cannot write to the directory. */
bool segments_is_failing(const char *dir);

/* Shows other processes that the writer is not hung. Call it each second. */
void segments_beat(struct segments *segments, int64_t wall_ms);

/* What another process has seen of that heartbeat. Zero at first. */
struct segments_watch {
	int64_t beat_ms; /* at the last check */
	int64_t beat_mono_ms; /* when it was new */
	int64_t checked_mono_ms;
};

/* The time since the last heartbeat; -1 without a writer, or for a release that has none. */
int64_t segments_silence_ms(struct segments_watch *watch, const char *dir);

/* Whether that was checked within the last two seconds. */
bool segments_is_watched(const struct segments_watch *watch);

/* Flushes the file to the disk without waiting for it. False if the disk is too far behind: try again later. */
bool segments_sync(struct segments *segments);

/* The index's file for a period. The writer removes it with the segments of that time. */
struct bytes segments_index_path(const char *dir, int64_t from_ms, uint32_t settings);
