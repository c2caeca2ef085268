/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates files and directories with their parent directory's owner, even when run as root. */

#include "base/files/owned.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/same_file.h"
#include "base/log.h"

/* Whether this is the only name of an open file. */
static bool owned_is_only_name(int fd, int dir, const char *name)
{
	struct stat file;
	struct stat named;
	return fstat(fd, &file) == 0 && fstatat(dir, name, &named, AT_SYMLINK_NOFOLLOW) == 0 &&
	       same_file(&file, &named) && (S_ISDIR(file.st_mode) || file.st_nlink == 1);
}

void owned_set_owner(int fd, int dir, const char *path)
{
	char copy[PATH_MAX];
	struct stat st;
	if (geteuid() != 0 || snprintf(copy, sizeof(copy), "%s", path) >= (int)sizeof(copy))
		return;
	const char *slash = strrchr(path, '/');
	int parent = openat(dir, dirname(copy), O_PATH | O_DIRECTORY | O_CLOEXEC);
	/* The path may lead elsewhere by now: users only get files that are in a directory of
	 * theirs. */
	if (parent != -1 && owned_is_only_name(fd, parent, slash == NULL ? path : slash + 1) &&
	    fstat(parent, &st) == 0 && st.st_uid != 0 && fchown(fd, st.st_uid, st.st_gid) != 0)
		log_warning("cannot change the owner of %s: %s", path, strerror(errno));
	if (parent != -1)
		close(parent);
}

int owned_open(int dir, const char *path, int flags)
{
	flags |= O_CREAT | O_CLOEXEC | O_NONBLOCK | O_NOCTTY;
	int fd = openat(dir, path, flags | O_EXCL, 0600);
	if (fd != -1)
		owned_set_owner(fd, dir, path);
	else if (errno == EEXIST && (flags & O_EXCL) == 0)
		fd = openat(dir, path, flags, 0600);
	return fd;
}

static bool owned_make_dir(const char *path)
{
	if (mkdir(path, 0700) == -1)
		return errno == EEXIST;
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd != -1) {
		owned_set_owner(fd, AT_FDCWD, path);
		close(fd);
	}
	return true;
}

bool owned_make_dirs(const char *path, struct error *err)
{
	char dir[PATH_MAX];
	if (snprintf(dir, sizeof(dir), "%s", path) >= (int)sizeof(dir))
		return error_set(err, "cannot write %s: %s", path, strerror(ENAMETOOLONG));
	for (char *slash = strchr(dir + 1, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		if (!owned_make_dir(dir))
			return error_set(err, "cannot create %s: %s", dir, strerror(errno));
		*slash = '/';
	}
	return true;
}

int owned_write(int fd, const char *data, size_t len)
{
	while (len > 0) {
		ssize_t n = write(fd, data, len);
		if (n == -1 && errno == EINTR)
			continue;
		if (n <= 0)
			return n == 0 ? ENOSPC : errno;
		data += n;
		len -= (size_t)n;
	}
	return 0;
}
