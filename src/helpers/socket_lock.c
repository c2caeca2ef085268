/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Takes the action lock on HAProxy's socket directory on behalf of an unprivileged login. */

#include "helpers/socket_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/arena.h"
#include "helpers/frame.h"
#include "helpers/proc/output_read.h"
#include "helpers/rights/rights.h"
#include "helpers/stats_socket.h"
#include "model/lock_wire.h"

/* A role may lock only HAProxy's directories. The check goes through the descriptor, because the
 * path may lead elsewhere by now. */
static bool socket_lock_is_allowed(int directory, const char *socket, struct arena *arena)
{
	if (getenv(RIGHTS_BY_ROLE) == NULL || rights_is_haproxy_directory(socket))
		return directory != -1;
	const int fd = stats_socket_connect_verified(
		arena_printf(arena, "/proc/self/fd/%d%s", directory, strrchr(socket, '/')));
	return fd != -1 && close(fd) == 0;
}

static int socket_lock_take(int directory, struct arena *arena)
{
	struct utsname host;
	struct stat file;
	if (uname(&host) == -1 || fstat(directory, &file) == -1)
		return EXIT_FAILURE;
	const char *boot = output_read_text(arena, "/proc/sys/kernel/random/boot_id");
	const char *identity =
		arena_printf(arena, "%s/%.*s/%ju/%ju", host.nodename, (int)strcspn(boot, "\n"),
			     boot, (uintmax_t)file.st_dev, (uintmax_t)file.st_ino);
	const bool is_locked = flock(directory, LOCK_EX | LOCK_NB) == 0;
	if (!is_locked && errno != EWOULDBLOCK)
		return EXIT_FAILURE;
	frame_print(identity, strlen(identity));
	if (!is_locked)
		return LOCK_WIRE_BUSY;
	frame_print("", 0);
	alarm(LOCK_WIRE_LIMIT_S);
	while (getchar() != EOF)
		continue;
	return EXIT_SUCCESS;
}

int socket_lock_hold(const char *socket)
{
	struct arena *arena = arena_new();
	const int directory =
		open(dirname(arena_strdup(arena, socket)), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	const int status = socket_lock_is_allowed(directory, socket, arena)
				   ? socket_lock_take(directory, arena)
				   : EXIT_FAILURE;
	const int error = errno;
	if (directory != -1)
		close(directory);
	arena_free(arena);
	errno = error;
	return status;
}
