/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects a full or read-only file system that a daemon writes to. */

#include "helpers/disk_watch.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/daemon_files.h"
#include "helpers/datastore_watch.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/proc/remote_mounts.h"

#define CHECK_MS 4000

/* Listing a daemon's files costs more than checking their mounts, and it rarely finds a new one. */
#define SEARCH_LAST_MS 300000
#define FILES_MAX      256
#define USES_MAX       8

/* Writes fail before the last block is gone. On a small file system, the limit is 1%. */
#define FULL_BYTES ((uint64_t)1 << 20)

/* One file stands for all logs, or all other files, that a daemon has on a mount. */
struct disk_use {
	const char *path; /* below /proc/PID */
	int64_t fd; /* -1: it is the data directory */
	const char *mount_id;
	const char *point; /* NULL: it is remote or detached, and must not be touched */
	bool is_log;
	enum unwritable state;
};

struct disk_writer {
	int64_t pid;
	uid_t uid;
	bool needs_directory;
	struct arena *arena;
	struct disk_use uses[USES_MAX];
	size_t use_count;
	bool is_partial; /* the last search did not examine all files */
	int64_t due_ms; /* of the next search, monotonic */
	int64_t pause_ms;
};

/* The mount of a file that is open for writing, or NULL. */
static const char *disk_watch_read_mount_id(int64_t pid, int64_t fd, struct arena *arena)
{
	const char *info =
		process_read_text(pid, arena_printf(arena, "fdinfo/%" PRId64, fd), arena);
	const char *flags = text_or(output_find_value(arena, info, "flags:"), "0");
	if ((strtoul(flags, NULL, 8) & O_ACCMODE) == O_RDONLY)
		return NULL;
	return output_find_value(arena, info, "mnt_id:");
}

static bool disk_watch_can_grow(const char *path)
{
	return path[0] == '/' && !text_has_prefix_of("/dev/|/proc/|/sys/", path) &&
	       !text_is_choice(".lck|.lock|.pid", strrchr(path, '.')) &&
	       strstr(path, " (deleted)") == NULL;
}

static void disk_watch_add_file(struct disk_writer *w, const struct process_file *file,
				struct arena *scratch)
{
	struct stat info;
	const char *id = disk_watch_read_mount_id(w->pid, file->fd, scratch);
	if (id == NULL)
		return;
	const bool is_log = file->fd <= STDERR_FILENO ||
			    text_has_prefix(file->target, "/var/log/") ||
			    daemon_files_is_log(w->pid, file, scratch);
	for (size_t i = 0; i < w->use_count; i++) {
		if (same_text(w->uses[i].mount_id, id) && w->uses[i].is_log == is_log)
			return;
	}
	const char *point = host_path_find_local_mount(w->pid, id, scratch);
	const char *path =
		arena_printf(w->arena, "/proc/%" PRId64 "/fd/%" PRId64, w->pid, file->fd);
	if (point != NULL && (stat(path, &info) == -1 || !S_ISREG(info.st_mode)))
		return;
	w->uses[w->use_count++] = (struct disk_use){ .path = path,
						     .fd = file->fd,
						     .mount_id = arena_strdup(w->arena, id),
						     .point = arena_strdup(w->arena, point),
						     .is_log = is_log };
}

/* A server owns its data directory, but not one that it merely was started in. */
static void disk_watch_add_directory(struct disk_writer *w, struct arena *scratch)
{
	struct stat info;
	const struct remote_mounts remote = remote_mounts_read(w->pid, scratch);
	const char *directory = process_read_link(w->pid, "cwd", scratch);
	if (strlen(directory) <= 1 || remote_mounts_contain(&remote, directory, scratch))
		return;
	const char *id = host_path_find_mount_id(w->pid, directory, scratch);
	const char *point = host_path_find_local_mount(w->pid, id, scratch);
	const char *path = arena_printf(w->arena, "/proc/%" PRId64 "/root%s", w->pid, directory);
	if (point != NULL && stat(path, &info) == 0 && info.st_uid == w->uid)
		w->uses[w->use_count++] = (struct disk_use){
			.path = path, .fd = -1, .point = arena_strdup(w->arena, point)
		};
}

static void disk_watch_search(struct disk_writer *w, struct arena *scratch)
{
	struct vec files = { 0 };
	size_t examined = 0;
	gid_t gid;
	arena_free(w->arena);
	w->arena = arena_new();
	w->use_count = 0;
	w->pause_ms = MIN(MAX(2 * w->pause_ms, CHECK_MS), SEARCH_LAST_MS);
	w->due_ms = clock_mono_ms() + w->pause_ms;
	if (!process_read_user(w->pid, scratch, &w->uid, &gid))
		return;
	if (w->needs_directory)
		disk_watch_add_directory(w, scratch);
	w->is_partial = !process_list_own_files(w->pid, scratch, &files);
	VEC_FOREACH (const struct process_file, file, &files) {
		if (!disk_watch_can_grow(file->target))
			continue;
		if (w->use_count < USES_MAX && examined++ < FILES_MAX)
			disk_watch_add_file(w, file, scratch);
		else
			w->is_partial = true;
	}
	vec_done(&files);
}

/* A descriptor may have been reused for a remote file. */
static bool disk_watch_has_moved(const struct disk_writer *w, struct arena *scratch)
{
	for (const struct disk_use *use = w->uses; use < w->uses + w->use_count; use++) {
		if (use->fd != -1 &&
		    !same_text(disk_watch_read_mount_id(w->pid, use->fd, scratch), use->mount_id))
			return true;
	}
	return false;
}

static enum unwritable disk_watch_check(const struct disk_use *use, uid_t uid)
{
	struct statvfs fs;
	if (use->point == NULL || statvfs(use->path, &fs) == -1 || fs.f_blocks == 0)
		return UNWRITABLE_UNKNOWN;
	if (fs.f_flag & ST_RDONLY)
		return UNWRITABLE_READ_ONLY;
	const uint64_t blocks = uid == 0 ? fs.f_bfree : fs.f_bavail;
	if (blocks * fs.f_frsize < FULL_BYTES && blocks <= fs.f_blocks / 100)
		return UNWRITABLE_FULL;
	/* An open log needs no new inode. */
	if (!use->is_log && fs.f_files > 0 && fs.f_ffree == 0)
		return UNWRITABLE_NO_INODES;
	return UNWRITABLE_UNKNOWN;
}

static void disk_watch_update(struct disk_writer *w, bool needs_directory)
{
	struct arena *scratch = arena_new();
	const bool is_due = clock_mono_ms() >= w->due_ms || needs_directory != w->needs_directory;
	w->needs_directory = needs_directory;
	if (is_due || disk_watch_has_moved(w, scratch))
		disk_watch_search(w, scratch);
	for (size_t i = 0; i < w->use_count; i++)
		w->uses[i].state = disk_watch_check(&w->uses[i], w->uid);
	arena_free(scratch);
}

static int disk_watch_by_pid(const void *a, const void *b)
{
	const struct disk_writer *x = a;
	const struct disk_writer *y = b;
	return (int)(x->pid - y->pid);
}

static struct disk_writer *disk_watch_find(const struct disk_watch *watch, int64_t pid)
{
	const struct disk_writer key = { .pid = pid };
	if (watch->writers.count == 0)
		return NULL;
	return bsearch(&key, watch->writers.items, watch->writers.count, sizeof(key),
		       disk_watch_by_pid);
}

void disk_watch_refresh(struct disk_watch *watch, const struct vec *pids,
			const struct datastore_watch *datastores)
{
	struct vec writers = { 0 };
	if (clock_mono_ms() < watch->due_ms)
		return;
	watch->due_ms = clock_mono_ms() + CHECK_MS;
	VEC_FOREACH (const int64_t, pid, pids) {
		if (*pid == 0)
			continue;
		const struct disk_writer blank = { .pid = *pid };
		struct disk_writer *known = disk_watch_find(watch, *pid);
		VEC_PUSH(&writers, struct disk_writer, known == NULL ? blank : *known);
		if (known != NULL)
			*known = blank;
		disk_watch_update(vec_last(&writers, sizeof(blank)),
				  datastore_watch_needs_directory(datastores, *pid));
	}
	VEC_FOREACH (const struct disk_writer, gone, &watch->writers)
		arena_free(gone->arena);
	vec_done(&watch->writers);
	vec_sort(&writers, sizeof(struct disk_writer), disk_watch_by_pid);
	watch->writers = writers;
}

void disk_watch_report(const struct disk_watch *watch, int64_t pid, struct network_daemon *daemon)
{
	const struct disk_writer *w = disk_watch_find(watch, pid);
	for (size_t i = 0; w != NULL && i < w->use_count; i++) {
		const struct disk_use *use = &w->uses[i];
		if (use->state == UNWRITABLE_UNKNOWN)
			continue;
		daemon->unwritable_mount = use->point;
		daemon->unwritable = use->state;
		daemon->is_only_log_unwritable = use->is_log;
		if (!use->is_log)
			return;
	}
}

bool disk_watch_is_partial(const struct disk_watch *watch, int64_t pid)
{
	const struct disk_writer *w = disk_watch_find(watch, pid);
	return w != NULL && w->is_partial;
}
