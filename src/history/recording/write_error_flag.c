/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Uses directory locks to tell other processes that a recorder cannot write. */

#include "history/recording/write_error_flag.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/hash.h"

struct write_error_flag_walk {
	char path[PATH_MAX]; /* what is left of it */
	uint64_t hash; /* of the names that were cut off */
};

static void write_error_flag_begin_walk(struct write_error_flag_walk *walk, const char *path)
{
	snprintf(walk->path, sizeof(walk->path), "%s%s", path[0] == '/' ? "/." : "./", path);
	walk->hash = 0;
}

/* Goes up to the next directory that can be opened. Returns its descriptor, or -1 at the top. */
static int write_error_flag_open_parent(struct write_error_flag_walk *walk)
{
	for (char *slash; (slash = strrchr(walk->path, '/')) != NULL;) {
		*slash = '\0';
		if (slash[1] == '\0')
			continue;
		walk->hash = hash_text(walk->hash, slash + 1);
		const int fd = open(walk->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
		if (fd != -1)
			return fd;
	}
	return -1;
}

static struct flock write_error_flag_range(const struct write_error_flag_walk *walk, short type)
{
	return (struct flock){ .l_type = type,
			       .l_start = (off_t)(walk->hash % INT32_MAX),
			       .l_len = 1 };
}

void write_error_flag_raise(struct write_error_flag *flag, const char *path)
{
	struct write_error_flag renewed = { 0 };
	struct write_error_flag_walk walk;
	write_error_flag_begin_walk(&walk, path);
	for (int fd; (fd = write_error_flag_open_parent(&walk)) != -1;) {
		struct flock range = write_error_flag_range(&walk, F_RDLCK);
		fcntl(fd, F_OFD_SETLK, &range);
		VEC_PUSH(&renewed.fds, int, fd);
	}
	/* Only now, so that the signal has no gap. */
	write_error_flag_clear(flag);
	*flag = renewed;
}

void write_error_flag_clear(struct write_error_flag *flag)
{
	VEC_FOREACH (const int, fd, &flag->fds)
		close(*fd);
	vec_done(&flag->fds);
}

bool write_error_flag_is_raised(const char *path)
{
	struct write_error_flag_walk walk;
	write_error_flag_begin_walk(&walk, path);
	const int fd = write_error_flag_open_parent(&walk);
	if (fd == -1)
		return false;
	struct flock range = write_error_flag_range(&walk, F_WRLCK);
	const bool is_raised =
		fcntl(fd, F_OFD_GETLK, &range) == 0 && range.l_type == F_RDLCK && range.l_len == 1;
	close(fd);
	return is_raised;
}
