/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/recording/distress.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/hash.h"

struct distress_walk {
	char path[PATH_MAX]; /* what is left of it */
	uint64_t hash; /* of the names that were cut off */
};

static void distress_begin_walk(struct distress_walk *walk, const char *path)
{
	snprintf(walk->path, sizeof(walk->path), "%s%s", path[0] == '/' ? "/." : "./", path);
	walk->hash = 0;
}

/* Goes up to the next directory that can be opened. Returns its descriptor, or -1 at the top. */
static int distress_open_parent(struct distress_walk *walk)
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

static struct flock distress_range(const struct distress_walk *walk, short type)
{
	return (struct flock){ .l_type = type,
			       .l_start = (off_t)(walk->hash % INT32_MAX),
			       .l_len = 1 };
}

void distress_raise(struct distress *distress, const char *path)
{
	struct distress renewed = { 0 };
	struct distress_walk walk;
	distress_begin_walk(&walk, path);
	for (int fd; (fd = distress_open_parent(&walk)) != -1;) {
		struct flock range = distress_range(&walk, F_RDLCK);
		fcntl(fd, F_OFD_SETLK, &range);
		VEC_PUSH(&renewed.fds, int, fd);
	}
	/* Only now, so that the signal has no gap. */
	distress_clear(distress);
	*distress = renewed;
}

void distress_clear(struct distress *distress)
{
	VEC_FOREACH (const int, fd, &distress->fds)
		close(*fd);
	vec_done(&distress->fds);
}

bool distress_is_raised(const char *path)
{
	struct distress_walk walk;
	distress_begin_walk(&walk, path);
	const int fd = distress_open_parent(&walk);
	if (fd == -1)
		return false;
	struct flock range = distress_range(&walk, F_WRLCK);
	const bool is_raised =
		fcntl(fd, F_OFD_GETLK, &range) == 0 && range.l_type == F_RDLCK && range.l_len == 1;
	close(fd);
	return is_raised;
}
