/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens log files for a caller, and restricts which ones can be read through sudo. */

#include "helpers/log_access.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/slice.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

bool log_access_is_limited(void)
{
	return getenv("SUDO_UID") != NULL;
}

bool log_access_has_name(const char *path)
{
	return text_is_choice(".log|.err|.out", strrchr(path, '.')) ||
	       same_text(strrchr(path, '_'), "_log");
}

bool log_access_is_of_clients(const char *path)
{
	for (const char *at = basename(path); *at != '\0'; at++) {
		if (text_has_prefix_of("access|audit|auth.|slow|query|general", at))
			return true;
	}
	return false;
}

/* Cuts off the number or date that a rotation has appended. */
static const char *log_access_cut_rotation(char *path)
{
	const size_t len = slice_trim_right(slice_of(path), "0123456789.-").len;
	if (path[len] == '.' || path[len] == '-')
		path[len] = '\0';
	return path;
}

const char *log_access_find_rotated(const char *path, struct arena *arena)
{
	struct vec paths = { 0 };
	const char *latest = NULL;
	time_t modified = 0;
	if (strpbrk(path, "*?[{\\") == NULL)
		output_glob(arena_printf(arena, "%s{.1,-[0-9]*[0-9]}", path), arena, &paths);
	VEC_FOREACH (const char *const, rotated, &paths) {
		struct stat info;
		/* A link could lead to a log that the daemon's user may not read. */
		if (lstat(*rotated, &info) == 0 && S_ISREG(info.st_mode) &&
		    info.st_mtime >= modified) {
			latest = *rotated;
			modified = info.st_mtime;
		}
	}
	vec_done(&paths);
	return latest;
}

bool log_access_is_open(const char *path)
{
	char real[PATH_MAX];
	if (realpath(path, real) == NULL)
		return false;
	if (!log_access_is_limited())
		return text_has_prefix(real, "/var/log/") ||
		       log_access_has_name(log_access_cut_rotation(real));
	return text_has_prefix_of("/var/log/containers/|/var/log/kolla/", real) ||
	       text_is_choice(LOG_ACCESS_PACEMAKER "|" LOG_ACCESS_OLD_PACEMAKER, real);
}

/* Opens it before the check, since a link could lead elsewhere after that. */
int log_access_open(const char *path)
{
	char opened[64];
	struct stat info;
	int fd = -1;
	const int handle = open(path, O_PATH | O_CLOEXEC);
	if (handle == -1)
		return -1;
	snprintf(opened, sizeof(opened), "/proc/self/fd/%d", handle);
	if (fstat(handle, &info) == 0 && S_ISREG(info.st_mode) && log_access_is_open(opened))
		fd = open(opened, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	close(handle);
	return fd;
}

bool log_access_read(const char *path, size_t most, struct bytes *out)
{
	char opened[64];
	const int fd = log_access_open(path);
	if (fd == -1)
		return false;
	snprintf(opened, sizeof(opened), "/proc/self/fd/%d", fd);
	const bool ok = output_read_tail(opened, most, out);
	close(fd);
	return ok;
}

const char *log_access_clean(const char *text, size_t len, char *out, size_t size)
{
	struct bytes masked = { 0 };
	secret_mask(&masked, text, len, NULL);
	text_one_line(text_or(masked.data, ""), masked.len, out, size);
	bytes_done(&masked);
	return out;
}
