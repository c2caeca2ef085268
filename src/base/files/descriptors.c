/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Iterates over a process's open file descriptors in /proc. */

#include "base/files/descriptors.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/num.h"

void descriptors_open(struct descriptors *walk, const char *process)
{
	char path[PATH_MAX];
	snprintf(path, sizeof(path), "%s/fd", process);
	walk->directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	walk->at = walk->len = 0;
}

/* readdir() would make the kernel prepare more than a thousand entries at a time. */
static const char *descriptors_next_name(struct descriptors *walk)
{
	unsigned short size;
	if (walk->at == walk->len) {
		const long len = syscall(SYS_getdents64, walk->directory, walk->entries,
					 sizeof(walk->entries));
		if (len <= 0)
			return NULL;
		walk->at = 0;
		walk->len = (size_t)len;
	}
	const char *entry = walk->entries + walk->at;
	memcpy(&size, entry + offsetof(struct dirent64, d_reclen), sizeof(size));
	walk->at += size;
	return entry + offsetof(struct dirent64, d_name);
}

bool descriptors_next(struct descriptors *walk)
{
	if (walk->directory == -1)
		return false;
	for (const char *name; (name = descriptors_next_name(walk)) != NULL;) {
		if (!num_i64(name, 0, INT32_MAX, &walk->fd))
			continue;
		const ssize_t len =
			readlinkat(walk->directory, name, walk->target, sizeof(walk->target) - 1);
		if (len == -1 && errno == EACCES)
			return false;
		if (len == -1)
			continue;
		walk->target[len] = '\0';
		const bool is_socket = sscanf(walk->target, "socket:[%23[0-9]", walk->digits) == 1;
		walk->inode = is_socket ? walk->digits : NULL;
		return true;
	}
	return false;
}

void descriptors_close(struct descriptors *walk)
{
	if (walk->directory != -1)
		close(walk->directory);
}
