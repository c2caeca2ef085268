/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the usage and state of mounted file systems without starting a shell. */

#include "helpers/mounts_worker.h"

#include <glob.h>
#include <inttypes.h>
#include <limits.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <sys/vfs.h>

#include "base/arena.h"
#include "base/same.h"
#include "helpers/proc/output_read.h"

static bool mounts_worker_measure(size_t index, const char *directory, struct bytes *out)
{
	char path[PATH_MAX];
	struct statfs fs;
	if (realpath(directory, path) == NULL || statfs(path, &fs) == -1)
		return false;
	bytes_printf(out, "path %zu %s\nsize %zu %jd,%jd,%jd,%jd,%ju,%jd,%s\n", index, path, index,
		     (intmax_t)fs.f_frsize, (intmax_t)fs.f_blocks, (intmax_t)fs.f_bfree,
		     (intmax_t)fs.f_bavail, (uintmax_t)fs.f_files, (intmax_t)fs.f_ffree,
		     fs.f_type == TMPFS_MAGIC ? "tmpfs" : "other");
	return true;
}

static bool mounts_worker_has_ext4_error(void)
{
	glob_t found;
	if (glob("/sys/fs/ext4/*/last_error_time", GLOB_NOSORT, NULL, &found) != 0)
		return false;
	struct arena *arena = arena_new();
	bool has_error = false;
	for (size_t i = 0; !has_error && i < found.gl_pathc; i++)
		has_error = !same_text(output_read_text(arena, found.gl_pathv[i]), "0\n");
	arena_free(arena);
	globfree(&found);
	return has_error;
}

enum channel_reply mounts_worker_answer(void *directories, struct bytes *out)
{
	char *const *list = directories;
	for (size_t i = 0; list[i] != NULL; i++) {
		if (!mounts_worker_measure(i, list[i], out))
			return CHANNEL_DECLINED;
	}
	if (mounts_worker_has_ext4_error())
		return CHANNEL_DECLINED;
	if (!output_read_tail("/proc/1/mountinfo", SIZE_MAX, out)) {
		bytes_append_string(out, "sandbox\n");
		output_read_tail("/proc/self/mountinfo", SIZE_MAX, out);
	}
	bytes_append_string(out, "end\n");
	return CHANNEL_DONE;
}
