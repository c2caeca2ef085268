/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates, locks and rotates a recording's segment files, and enforces its size and age limits. */

#include "history/recording/segments.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/files/owned.h"
#include "base/files/same_file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/vec.h"
#include "history/recording/age.h"
#include "history/recording/syncer.h"
#include "history/recording/write_error_flag.h"

/* Limits for a segment: its size, and its part of all that is kept, since the oldest is removed as a whole. */
#define SEGMENT_BYTES ((uint64_t)16 << 20)
#define SEGMENTS_KEPT 8

struct segments {
	char *dir;
	int dir_fd;
	int lock;
	struct write_error_flag write_error_flag;
	uint64_t max_bytes;
	int64_t max_age_ms;
	uint32_t number; /* of the last segment */
	int fd; /* of that, or -1 */
	char name[48];
	struct syncer *syncer;
	uint64_t size;
	int64_t begun_ms;
};

static bool segments_read_name(const char *name, uint32_t *number, int64_t *begun_ms)
{
	char rest[8] = "";
	struct tm utc = { 0 };
	if (sscanf(name, "%8u-%4d%2d%2dT%2d%2d%2dZ.%7s", number, &utc.tm_year, &utc.tm_mon,
		   &utc.tm_mday, &utc.tm_hour, &utc.tm_min, &utc.tm_sec, rest) != 8 ||
	    strcmp(rest, "rec") != 0)
		return false;
	utc.tm_year -= 1900;
	utc.tm_mon -= 1;
	*begun_ms = (int64_t)timegm(&utc) * 1000;
	return true;
}

static int segments_compare(const void *a, const void *b)
{
	const struct segment_file *x = a;
	const struct segment_file *y = b;
	return (x->number > y->number) - (x->number < y->number);
}

bool segments_list(const char *directory, struct vec *files, struct error *err)
{
	DIR *dir = opendir(directory);
	if (dir == NULL)
		return error_set(err, "cannot read %s: %s", directory, strerror(errno));
	const struct dirent *entry;
	while ((entry = readdir(dir)) != NULL) {
		struct stat st;
		uint32_t number;
		int64_t begun_ms;
		if (!segments_read_name(entry->d_name, &number, &begun_ms) ||
		    strlen(entry->d_name) >= sizeof(((struct segment_file *)0)->name) ||
		    fstatat(dirfd(dir), entry->d_name, &st, AT_SYMLINK_NOFOLLOW) == -1 ||
		    !S_ISREG(st.st_mode))
			continue;
		struct segment_file *file = vec_add(files, sizeof(*file));
		memcpy(file->name, entry->d_name, strlen(entry->d_name) + 1);
		file->number = number;
		file->size = (uint64_t)st.st_size;
		file->begun_ms = begun_ms;
	}
	closedir(dir);
	vec_sort(files, sizeof(struct segment_file), segments_compare);
	return true;
}

static bool segments_has(const char *dir)
{
	struct vec files = { 0 };
	bool has = segments_list(dir, &files, NULL) && files.count > 0;
	vec_done(&files);
	return has;
}

bool segments_find(const char *path, char out[static PATH_MAX])
{
	char below[PATH_MAX];
	size_t found = 0;
	snprintf(out, PATH_MAX, "%s", path);
	if (segments_has(path))
		return true;
	DIR *dir = opendir(path);
	if (dir == NULL)
		return false;
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;) {
		if (entry->d_name[0] == '.' ||
		    snprintf(below, sizeof(below), "%s/%s", path, entry->d_name) >=
			    (int)sizeof(below) ||
		    !segments_has(below))
			continue;
		/* A cluster's own name may be a link to its recording. */
		if (found > 0 && same_file_at(out, below))
			continue;
		memcpy(out, below, sizeof(below));
		found++;
	}
	closedir(dir);
	return found == 1;
}

size_t segments_read_file(void *user, uint64_t offset, void *out, size_t len)
{
	const int *fd = user;
	size_t done = 0;
	while (done < len) {
		ssize_t n = pread(*fd, (char *)out + done, len - done, (off_t)(offset + done));
		if (n == -1 && errno == EINTR)
			continue;
		if (n <= 0)
			break;
		done += (size_t)n;
	}
	return done;
}

/* Opens and locks the directory, which is made if it is missing. */
static bool segments_lock_dir(struct segments *segments, struct error *err)
{
	char path[PATH_MAX];
	const char *dir = segments->dir;
	if (snprintf(path, sizeof(path), "%s/", dir) >= (int)sizeof(path))
		return error_set(err, "directory name too long");
	if (!owned_make_dirs(path, err))
		return false;
	segments->dir_fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (segments->dir_fd == -1)
		return error_set(err, "cannot open %s: %s", dir, strerror(errno));
	segments->lock = owned_open(segments->dir_fd, "lock", O_RDWR | O_NOFOLLOW);
	if (segments->lock == -1)
		return error_set(err, "cannot write to %s: %s", dir, strerror(errno));
	if (flock(segments->lock, LOCK_EX | LOCK_NB) == 0)
		return true;
	return errno == EWOULDBLOCK
		       ? error_set(err, "another holter is already recording to %s", dir)
		       : error_set(err, "cannot lock %s/lock: %s", dir, strerror(errno));
}

static void segments_unlock(struct segments *segments)
{
	if (segments->lock != -1)
		close(segments->lock);
	if (segments->dir_fd != -1)
		close(segments->dir_fd);
	segments->lock = segments->dir_fd = -1;
}

/* Takes the directory that has the path now. Numbers never go back: followers resume by them. */
static bool segments_attach(struct segments *segments, struct error *err)
{
	struct vec files = { 0 };
	segments_unlock(segments);
	const bool ok =
		segments_lock_dir(segments, err) && segments_list(segments->dir, &files, err);
	VEC_FOREACH (const struct segment_file, file, &files)
		segments->number = MAX(segments->number, file->number);
	vec_done(&files);
	if (!ok)
		segments_unlock(segments);
	return ok;
}

/* Whether an open file no longer has this name in the directory. */
static bool segments_is_unlinked(const struct segments *segments, int fd, const char *name)
{
	char path[PATH_MAX];
	struct stat opened;
	struct stat named;
	snprintf(path, sizeof(path), "%s/%s", segments->dir, name);
	if (stat(path, &named) == -1 || fstat(fd, &opened) == -1)
		return errno == ENOENT || errno == ENOTDIR || errno == ESTALE;
	return !same_file(&opened, &named);
}

bool segments_is_removed(const struct segments *segments)
{
	return segments->fd != -1 && segments_is_unlinked(segments, segments->fd, segments->name);
}

bool segments_is_empty(const struct segments *segments)
{
	return !segments_has(segments->dir);
}

bool segments_is_locked(const struct segments *segments)
{
	return segments->lock != -1 && !segments_is_unlinked(segments, segments->lock, "lock");
}

struct segments *segments_open(const char *dir, uint64_t max_bytes, int64_t max_age_ms,
			       struct error *err)
{
	struct segments *segments = xcalloc(1, sizeof(*segments));
	segments->dir = xstrdup(dir);
	segments->dir_fd = -1;
	segments->lock = -1;
	segments->fd = -1;
	segments->max_bytes = max_bytes;
	segments->max_age_ms = max_age_ms;
	segments->syncer = syncer_new();
	if (segments_attach(segments, err))
		return segments;
	segments_close(segments);
	return NULL;
}

static void segments_close_file(struct segments *segments)
{
	if (segments->fd == -1)
		return;
	segments_sync(segments);
	close(segments->fd);
	segments->fd = -1;
}

void segments_close(struct segments *segments)
{
	if (segments == NULL)
		return;
	segments_close_file(segments);
	syncer_free(segments->syncer);
	segments_unlock(segments);
	write_error_flag_clear(&segments->write_error_flag);
	free(segments->dir);
	free(segments);
}

static bool segments_remove_file(const struct segments *segments, const struct segment_file *file)
{
	if (unlinkat(segments->dir_fd, file->name, 0) == 0)
		return true;
	log_warning("cannot remove %s/%s: %s", segments->dir, file->name, strerror(errno));
	return false;
}

struct bytes segments_index_path(const char *dir, int64_t from_ms, uint32_t settings)
{
	struct bytes path = { 0 };
	bytes_printf(&path, "%s/index-%" PRId64 "-%08" PRIx32, dir, from_ms / 1000, settings);
	return path;
}

/* Removes the index up to a time. Returns the size of the rest. */
static uint64_t segments_trim_index(const struct segments *segments, int64_t until_ms)
{
	uint64_t sum = 0;
	DIR *dir = opendir(segments->dir);
	if (dir == NULL)
		return 0;
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;) {
		int64_t from_s;
		uint32_t settings;
		struct stat st;
		if (sscanf(entry->d_name, "index-%12" SCNd64 "-%8" SCNx32, &from_s, &settings) != 2)
			continue;
		if (from_s * 1000 + SEGMENTS_PERIOD_MS <= until_ms)
			(void)unlinkat(segments->dir_fd, entry->d_name, 0);
		else if (fstatat(segments->dir_fd, entry->d_name, &st, AT_SYMLINK_NOFOLLOW) == 0)
			sum += (uint64_t)st.st_size;
	}
	closedir(dir);
	return sum;
}

/* The same for the time before the oldest segment. */
static uint64_t segments_sweep_index(const struct segments *segments)
{
	struct vec files = { 0 };
	int64_t oldest_ms = segments_list(segments->dir, &files, NULL) ? INT64_MAX : 0;
	VEC_FOREACH (const struct segment_file, file, &files)
		oldest_ms = MIN(oldest_ms, file->begun_ms);
	vec_done(&files);
	return segments_trim_index(segments, oldest_ms);
}

/* The age of each of these segments, in ms. The caller frees the array. */
static int64_t *segments_find_ages(const struct segments *segments, const struct vec *files,
				   struct record_time now)
{
	const struct segment_file *file = files->items;
	int64_t *ages = xcalloc(files->count + 1, sizeof(*ages));
	struct age_walk walk = { .at = now };
	for (size_t i = files->count; i-- > 0;) {
		int fd = openat(segments->dir_fd, file[i].name,
				O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
		if (fd == -1) {
			ages[i] = walk.age_ms;
			continue;
		}
		const struct scanner_input input = { segments_read_file, &fd };
		ages[i] = age_step_back(&walk, &input, file[i].size);
		close(fd);
	}
	return ages;
}

/* Removes the oldest segments until `room` more bytes fit, segments that are too old, and empty ones, whose writing
 * failed. A full disk is no reason: whatever has filled it would take that space too. */
static void segments_clean_up(const struct segments *segments, uint64_t room,
			      struct record_time now)
{
	struct vec files = { 0 };
	struct error err;
	size_t removed = 0;
	/* The index counts, but can be rebuilt: it never displaces much of the recording. */
	uint64_t sum =
		room + MIN(segments_sweep_index(segments), segments->max_bytes / SEGMENTS_KEPT);
	if (!segments_list(segments->dir, &files, &err))
		log_warning("%s", err.text);
	int64_t *ages = segments_find_ages(segments, &files, now);
	VEC_FOREACH (const struct segment_file, file, &files)
		sum += file->size;
	for (size_t i = 0; i < files.count; i++) {
		const struct segment_file *file = (const struct segment_file *)files.items + i;
		bool old = ages[i] > segments->max_age_ms;
		if (!old && file->size > 0 && sum <= segments->max_bytes)
			continue;
		removed += segments_remove_file(segments, file);
		sum -= file->size;
	}
	free(ages);
	vec_done(&files);
	if (removed > 0)
		segments_sweep_index(segments);
}

void segments_expire(const char *dir, int64_t max_age_ms)
{
	struct segments *segments = segments_open(dir, UINT64_MAX, max_age_ms, NULL);
	const struct record_time now = { .wall_ms = clock_wall_ms(), .mono_ms = clock_mono_ms() };
	if (segments != NULL)
		segments_clean_up(segments, 0, now);
	segments_close(segments);
}

static uint64_t segments_size_limit(const struct segments *segments)
{
	uint64_t part = segments->max_bytes / SEGMENTS_KEPT;
	return MIN(part, SEGMENT_BYTES);
}

bool segments_begin(struct segments *segments, struct record_time now, struct error *err)
{
	char name[sizeof(segments->name)] = "";
	struct tm utc;
	const time_t seconds = (time_t)(now.wall_ms / 1000);
	segments_close_file(segments);
	if (!segments_is_locked(segments) && !segments_attach(segments, err))
		return false;
	segments_clean_up(segments, segments_size_limit(segments), now);
	gmtime_r(&seconds, &utc);
	size_t len = (size_t)snprintf(name, sizeof(name), "%08u-", segments->number + 1);
	strftime(name + len, sizeof(name) - len, "%Y%m%dT%H%M%SZ.rec", &utc);
	int fd = owned_open(segments->dir_fd, name, O_WRONLY | O_EXCL | O_APPEND | O_NOFOLLOW);
	if (fd == -1)
		return error_set(err, "cannot write to %s: %s", segments->dir, strerror(errno));
	segments->fd = fd;
	segments->number++;
	segments->size = 0;
	segments->begun_ms = now.wall_ms;
	memcpy(segments->name, name, sizeof(name));
	syncer_flush(segments->syncer, segments->dir_fd);
	return true;
}

bool segments_is_full(const struct segments *segments, int64_t wall_ms)
{
	return segments->fd == -1 || segments->size >= segments_size_limit(segments) ||
	       wall_ms / CLOCK_DAY_MS != segments->begun_ms / CLOCK_DAY_MS;
}

bool segments_write(struct segments *segments, const char *data, size_t len, struct error *err)
{
	const int why = owned_write(segments->fd, data, len);
	if (why == 0) {
		segments->size += len;
		return true;
	}
	if (ftruncate(segments->fd, (off_t)segments->size) == -1)
		log_warning("cannot truncate an incomplete record: %s", strerror(errno));
	return error_set(err, "cannot write to %s: %s", segments->dir, strerror(why));
}

/* Bytes of the lock file. A running recorder locks one of them. */
enum { BYTE_WRITING = 0, BYTE_FAILING = 1 };

static void segments_lock_byte(const struct segments *segments, off_t byte, bool locked)
{
	struct flock range = { .l_type = locked ? F_WRLCK : F_UNLCK, .l_start = byte, .l_len = 1 };
	if (segments->lock != -1 && fcntl(segments->lock, F_OFD_SETLK, &range) == -1)
		log_warning("cannot lock %s/lock: %s", segments->dir, strerror(errno));
}

void segments_set_writing(struct segments *segments, bool writing)
{
	segments_lock_byte(segments, BYTE_WRITING, writing);
	segments_lock_byte(segments, BYTE_FAILING, !writing);
	if (writing)
		write_error_flag_clear(&segments->write_error_flag);
	else
		write_error_flag_raise(&segments->write_error_flag, segments->dir);
}

/* The lock on a byte, whose type is -1 if it is unknown. */
static struct flock segments_test_byte(const char *dir, off_t byte)
{
	char path[PATH_MAX];
	struct flock range = { .l_type = F_RDLCK, .l_start = byte, .l_len = 1 };
	snprintf(path, sizeof(path), "%s/lock", dir);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY);
	if (fd == -1 || fcntl(fd, F_OFD_GETLK, &range) == -1)
		range.l_type = -1;
	if (fd != -1)
		close(fd);
	return range;
}

bool segments_is_idle(const char *dir)
{
	const struct flock range = segments_test_byte(dir, BYTE_WRITING);
	if (range.l_type == -1)
		return write_error_flag_is_raised(dir);
	return range.l_type == F_UNLCK;
}

bool segments_is_failing(const char *dir)
{
	const struct flock range = segments_test_byte(dir, BYTE_FAILING);
	if (range.l_type == -1)
		return write_error_flag_is_raised(dir);
	/* On NFS, flock(2) shows as a lock on the whole file. */
	return range.l_type == F_WRLCK && range.l_start == BYTE_FAILING;
}

/* The heartbeat is a lock from this byte on, whose length is the Unix time. That writes nothing to
 * the disk, and ends with its process. It keeps its distance, because adjacent locks would merge. */
#define BYTE_BEAT 8

void segments_beat(struct segments *segments, int64_t wall_ms)
{
	const off_t seconds = wall_ms / 1000;
	struct flock beat = { .l_type = F_WRLCK, .l_start = BYTE_BEAT, .l_len = seconds };
	/* Left over if the clock was set back. */
	struct flock excess = { .l_type = F_UNLCK, .l_start = BYTE_BEAT + seconds };
	if (fcntl(segments->lock, F_OFD_SETLK, &beat) == 0)
		fcntl(segments->lock, F_OFD_SETLK, &excess);
}

static int64_t segments_last_beat_ms(const char *dir)
{
	const struct flock beat = segments_test_byte(dir, BYTE_BEAT);
	if (beat.l_type != F_WRLCK || beat.l_start != BYTE_BEAT || beat.l_len > CLOCK_END_MS / 1000)
		return CLOCK_UNKNOWN;
	return (int64_t)beat.l_len * 1000;
}

/* Checks that are closer together than this see each heartbeat when it is new. */
#define WATCHED_MS 2000

bool segments_is_watched(const struct segments_watch *watch)
{
	return watch->checked_mono_ms != 0 &&
	       clock_mono_ms() - watch->checked_mono_ms <= WATCHED_MS;
}

/* A heartbeat that is seen to change needs no wall clock, so a clock step raises no alarm. Only the
 * first check, which must answer at once, goes by the wall clock. */
int64_t segments_silence_ms(struct segments_watch *watch, const char *dir)
{
	const int64_t now_ms = clock_mono_ms();
	const int64_t beat_ms = segments_last_beat_ms(dir);
	if (!segments_is_watched(watch))
		watch->beat_mono_ms = now_ms - llabs(clock_wall_ms() - beat_ms);
	else if (beat_ms != watch->beat_ms)
		watch->beat_mono_ms = now_ms;
	watch->beat_ms = beat_ms;
	watch->checked_mono_ms = now_ms;
	return beat_ms == CLOCK_UNKNOWN ? -1 : now_ms - watch->beat_mono_ms;
}

bool segments_sync(struct segments *segments)
{
	int failure = syncer_failure(segments->syncer);
	if (failure != 0)
		log_warning("%s: %s", segments->dir, strerror(failure));
	return segments->fd == -1 || syncer_flush(segments->syncer, segments->fd);
}
