/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks a failing service's host for common causes: full disks, OOM kills and exhausted limits. */

#include "helpers/suspects.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <mntent.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/proc/remote_mounts.h"
#include "model/units/error_text.h"

/* statvfs() on a network file system can hang. */
#define LOCAL_FILE_SYSTEMS "btrfs|ext2|ext3|ext4|f2fs|tmpfs|xfs|zfs"

/* XFS and Btrfs refuse writes while they still report a few free blocks. */
#define FULL_BELOW_BYTES (UINT64_C(1) << 20)

#define PROCESSES_MAX 256

/* A request follows its connection within this time. */
#define STALLED_MS 1000

/* The open files of a service's processes. */
struct open_files {
	bool are_read;
	const char *exhausted_limit; /* of a process that has reached it, or NULL */
	struct vec written; /* dev_t: the file systems of those that are open for writing */
};

/* `subject` NULL: it is healthy. */
static void suspects_report(enum reason_suspect suspect, const char *subject)
{
	char line[PATH_MAX];
	if (subject == NULL)
		printf("healthy %s\n", reason_suspect_word(suspect));
	else
		printf("fault %s %s\n", reason_suspect_word(suspect),
		       text_one_line(subject, strlen(subject), line, sizeof(line)));
}

static bool suspects_writes_to(const struct open_files *files, dev_t device)
{
	VEC_FOREACH (const dev_t, written, &files->written) {
		if (*written == device)
			return true;
	}
	return false;
}

/* The device of an open regular file, or 0. Before Linux 4.11, there is only stat(), which can hang. */
static dev_t suspects_find_device(DIR *directory, const char *fd,
				  const struct remote_mounts *mounts, struct arena *arena)
{
	struct statx cached;
	struct stat file;
	if (statx(dirfd(directory), fd, AT_STATX_DONT_SYNC, STATX_TYPE, &cached) == 0)
		return S_ISREG(cached.stx_mode)
			       ? makedev(cached.stx_dev_major, cached.stx_dev_minor)
			       : 0;
	const char *path = process_read_link(mounts->pid, arena_printf(arena, "fd/%s", fd), arena);
	if (path[0] != '/' || remote_mounts_contain(mounts, path, arena) ||
	    fstatat(dirfd(directory), fd, &file, 0) == -1)
		return 0;
	return S_ISREG(file.st_mode) ? file.st_dev : 0;
}

/* The link in /proc/PID/fd has the mode in which the file was opened. */
static bool suspects_is_open_for_writing(DIR *directory, const char *fd)
{
	struct stat link;
	return fstatat(dirfd(directory), fd, &link, AT_SYMLINK_NOFOLLOW) == 0 &&
	       (link.st_mode & S_IWUSR) != 0;
}

static void suspects_read_process(const char *pid, struct open_files *files, struct arena *arena)
{
	DIR *directory = opendir(arena_printf(arena, "/proc/%s/fd", pid));
	int64_t count = 0;
	int64_t number = 0;
	int64_t most;
	if (directory == NULL)
		return;
	num_i64(pid, 1, INT32_MAX, &number);
	const struct remote_mounts mounts = remote_mounts_read(number, arena);
	for (const struct dirent *entry; (entry = readdir(directory)) != NULL;) {
		count += entry->d_name[0] != '.';
		const dev_t device = suspects_find_device(directory, entry->d_name, &mounts, arena);
		if (device != 0 && !suspects_writes_to(files, device) &&
		    suspects_is_open_for_writing(directory, entry->d_name))
			VEC_PUSH(&files->written, dev_t, device);
	}
	closedir(directory);
	const char *limits = output_read_text(arena, arena_printf(arena, "/proc/%s/limits", pid));
	const char *limit = output_find_value(arena, limits, "Max open files");
	files->are_read = true;
	/* A busy process hovers just below its limit. A sandboxed one lowers it to 0 or 1. */
	if (num_i64(limit, 2, INT32_MAX, &most) && count >= most - most / 100)
		files->exhausted_limit = limit;
}

static bool suspects_is_exhausted(const char *mount, enum reason_suspect suspect)
{
	struct statvfs fs;
	if (statvfs(mount, &fs) == -1)
		return false;
	if (suspect == SUSPECT_INODES)
		return fs.f_files > 0 && fs.f_favail == 0;
	return fs.f_bavail * 100 < fs.f_blocks &&
	       (uint64_t)fs.f_bavail * fs.f_frsize < FULL_BELOW_BYTES;
}

/* A systemd unit may see everything as read-only, so the mounts of process 1 count too. */
static bool suspects_is_writable(const struct mntent *mount)
{
	if (hasmntopt(mount, MNTOPT_RW) != NULL)
		return true;
	FILE *mounts = setmntent("/proc/1/mounts", "re");
	if (mounts == NULL)
		return false;
	struct mntent other;
	char line[PATH_MAX];
	bool is_writable = false;
	while (!is_writable && getmntent_r(mounts, &other, line, sizeof(line)) != NULL)
		is_writable = same_text(other.mnt_dir, mount->mnt_dir) &&
			      same_text(other.mnt_fsname, mount->mnt_fsname) &&
			      hasmntopt(&other, MNTOPT_RW) != NULL;
	endmntent(mounts);
	return is_writable;
}

/* A full file system is at fault if the service writes to it, or if the service has run out of
 * space and no other one is full. Otherwise it is a note. */
static void suspects_examine_mounts(const struct suspects_case *failing,
				    const struct open_files *files, enum reason_suspect suspect,
				    struct arena *arena)
{
	FILE *mounts = setmntent("/proc/self/mounts", "re");
	const bool lacks_space = error_text_kind(failing->error) == REASON_DISK_FULL;
	const char *full = NULL;
	dev_t device = 0;
	size_t count = 0;
	bool is_used = false;
	char line[PATH_MAX];
	if (mounts == NULL)
		return;
	for (const struct mntent *mount; !is_used && (mount = getmntent(mounts)) != NULL;) {
		struct stat info;
		if (!text_is_choice(LOCAL_FILE_SYSTEMS, mount->mnt_type) &&
		    !same_text(mount->mnt_dir, "/"))
			continue;
		if (!suspects_is_exhausted(mount->mnt_dir, suspect) ||
		    stat(mount->mnt_dir, &info) == -1 || info.st_dev == device ||
		    !suspects_is_writable(mount))
			continue;
		full = arena_strdup(arena, mount->mnt_dir);
		device = info.st_dev;
		count++;
		is_used = suspects_writes_to(files, device) ||
			  (lacks_space &&
			   strstr(failing->error, arena_printf(arena, "%s/", full)) != NULL);
	}
	endmntent(mounts);
	if (is_used || (lacks_space && count == 1))
		suspects_report(suspect, full);
	else if (full != NULL)
		printf("full %s\n", text_one_line(full, strlen(full), line, sizeof(line)));
	else if (!lacks_space)
		suspects_report(suspect, NULL);
}

/* The kernel names its victim: "oom-kill:…,task_memcg=/system.slice/web.service,task=…". */
static void suspects_examine_memory(const struct suspects_case *failing, struct arena *arena)
{
	const struct owner *owner = failing->owner;
	const char *const argv[] = { "journalctl",
				     "--quiet",
				     "--dmesg",
				     "--output=cat",
				     "--lines=5000",
				     arena_printf(arena, "--since=@%" PRId64,
						  failing->since_ms / 1000),
				     NULL };
	const char *group = owner->group;
	struct bytes log = { 0 };
	if (*group == '\0' && owner->unit != NULL && owner->container == NULL)
		group = arena_printf(arena, "/%s", owner->unit);
	if (geteuid() != 0 || failing->since_ms == 0 || *group == '\0')
		return;
	const char *victim = arena_printf(arena, "%s,task=", group);
	if (output_run(argv, &log))
		suspects_report(SUSPECT_MEMORY, strstr(log.data, victim) == NULL ? NULL : "");
	bytes_done(&log);
}

/* `details`: a connection's line from `ss -i`, which omits counters that are zero. A peer that does
 * not read also causes a backoff, but leaves nothing unacknowledged. */
static bool suspects_is_stalled(const char *details, bool is_http, struct arena *arena)
{
	int64_t idle_ms;
	if (strstr(details, " backoff:") != NULL && strstr(details, " unacked:") != NULL)
		return true;
	return is_http && strstr(details, " bytes_received:") == NULL &&
	       num_i64(output_find_value(arena, details, " lastrcv:"), STALLED_MS, INT64_MAX,
		       &idle_ms);
}

/* If most connections complete their handshake and then carry no data, only small packets pass. */
static void suspects_examine_connections(const struct suspects_case *failing, struct arena *arena)
{
	const char *const argv[] = { "ss",
				     "-tinH",
				     "state",
				     "established",
				     "sport",
				     "=",
				     strrchr(failing->listener->address, ':'),
				     NULL };
	char *rest = output_run_text(arena, argv);
	size_t total = 0;
	size_t stalled = 0;
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		if (strstr(line, " rto:") == NULL)
			continue;
		total++;
		stalled += suspects_is_stalled(line, failing->is_http, arena);
	}
	if (stalled >= 2 && 2 * stalled > total)
		suspects_report(SUSPECT_CONNECTIONS, "");
	else if (total > 0 && stalled == 0)
		suspects_report(SUSPECT_CONNECTIONS, NULL);
}

void suspects_print(const struct suspects_case *failing, struct arena *arena)
{
	const struct owner *owner = failing->owner;
	struct open_files files = { .are_read = false };
	/* The control group of a shared unit or of Pacemaker also has unrelated programs. */
	if (owner->shared_unit == SHARED_UNIT_NONE &&
	    (owner->container != NULL || !owner_is_pacemaker(owner))) {
		char *pids = *owner->group == '\0' ? NULL : owner_processes(arena, owner->group);
		const char *pid;
		for (int i = 0; i < PROCESSES_MAX && (pid = output_next_line(&pids)) != NULL; i++)
			suspects_read_process(pid, &files, arena);
		suspects_examine_memory(failing, arena);
	}
	suspects_examine_mounts(failing, &files, SUSPECT_SPACE, arena);
	suspects_examine_mounts(failing, &files, SUSPECT_INODES, arena);
	if (files.are_read)
		suspects_report(SUSPECT_FILES, files.exhausted_limit);
	vec_done(&files.written);
	if (failing->listener == NULL)
		return;
	suspects_report(SUSPECT_LISTENER, failing->listener->is_backlogged ? "" : NULL);
	suspects_examine_connections(failing, arena);
}
