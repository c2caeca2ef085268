/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/upstream.h"

#include <dirent.h>
#include <inttypes.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/vec.h"
#include "model/network/tcp_table.h"

/* Adds the targets of a process's file descriptors, such as "socket:[4711]". */
static void upstream_read_files(pid_t pid, struct arena *arena, struct map *out)
{
	DIR *files = opendir(arena_printf(arena, "/proc/%d/fd", (int)pid));
	if (files == NULL)
		return;
	for (const struct dirent *entry; (entry = readdir(files)) != NULL;) {
		char target[32];
		const ssize_t len = readlinkat(dirfd(files), entry->d_name, target, sizeof(target));
		if (len > 0)
			map_add(out, arena_strndup(arena, target, (size_t)len), 0);
	}
	closedir(files);
}

/* Adds the local ports of those sockets that are among the files. */
static void upstream_add_ports(const struct vec *sockets, const struct map *files,
			       struct arena *arena, struct map *ports)
{
	VEC_FOREACH (const struct tcp_table_socket, one, sockets) {
		if (map_get(files, arena_printf(arena, "socket:[%" PRIu32 "]", one->inode)) !=
		    MAP_NONE)
			map_add(ports, arena_printf(arena, "%d", one->port), 0);
	}
}

bool upstream_is_missing(pid_t pid, struct arena *arena)
{
	struct vec listening = { 0 };
	struct vec established = { 0 };
	struct map files = { 0 };
	struct map ports = { 0 };
	if (tcp_table_read(TCP_TABLE_LISTENING, &listening) &&
	    tcp_table_read(TCP_TABLE_ESTABLISHED, &established))
		upstream_read_files(pid, arena, &files);
	upstream_add_ports(&listening, &files, arena, &ports);
	const size_t served = ports.used;
	/* Only an outgoing connection has a further port. */
	upstream_add_ports(&established, &files, arena, &ports);
	const bool is_missing = served > 0 && ports.used == served;
	map_done(&ports);
	map_done(&files);
	vec_done(&established);
	vec_done(&listening);
	return is_missing;
}
