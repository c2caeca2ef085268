/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads descriptors to their end, small files, and symbolic links. */

#include "base/contents.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"

/* Opening a named pipe without a writer would block forever. */
#define OPEN_FLAGS (O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY)

bool contents_read(int fd, size_t max, struct bytes *out)
{
	char piece[65536];
	size_t room = max;

	for (;;) {
		const ssize_t len = read(fd, piece, sizeof(piece));
		if (len == -1 && errno == EINTR)
			continue;
		if (len <= 0)
			return len == 0;
		bytes_append(out, piece, MIN((size_t)len, room));
		if ((size_t)len > room) {
			errno = EFBIG;
			return false;
		}
		room -= (size_t)len;
	}
}

struct bytes contents_read_file(const char *path, size_t max)
{
	struct bytes text = { 0 };
	const int fd = open(path, OPEN_FLAGS);

	bytes_append_string(&text, "");
	if (fd == -1)
		return text;
	contents_read(fd, max, &text);
	close(fd);
	return text;
}

size_t contents_read_start(int dir, const char *path, char *out, size_t size)
{
	ssize_t len = 0;
	const int fd = openat(dir, path, OPEN_FLAGS);

	if (fd != -1) {
		len = read(fd, out, size - 1);
		close(fd);
	}
	len = MAX(len, 0);
	out[len] = '\0';
	return (size_t)len;
}

const char *contents_read_link(const char *path, struct arena *arena)
{
	char target[PATH_MAX];
	const ssize_t len = readlink(path, target, sizeof(target));

	return len == -1 ? NULL : arena_strndup(arena, target, (size_t)len);
}
