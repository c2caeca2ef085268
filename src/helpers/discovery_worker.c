/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects cheaply whether a host's HAProxy setup has changed, so that discovery can be skipped. */

#include "helpers/discovery_worker.h"

#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/same.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"

/* The flags of a listening socket in /proc/net/unix. */
#define LISTENING " 00010000 "

/* Changes with a file's content, owner or mode. */
static uint64_t discovery_worker_stamp_file(const char *path)
{
	struct stat info;
	const uint64_t stamp = hash_text(0, path);
	if (stat(path, &info) == -1)
		return stamp;
	return hash_mix(hash_mix(stamp, (uint64_t)info.st_ctim.tv_sec),
			(uint64_t)info.st_ctim.tv_nsec);
}

static uint64_t discovery_worker_stamp_processes(struct arena *arena)
{
	uint64_t stamp = 0;
	struct vec processes = daemons_list_haproxy(arena);
	VEC_FOREACH (const struct daemon_process, process, &processes)
		stamp += hash_mix(1, (uint64_t)process->pid);
	vec_done(&processes);
	return stamp;
}

/* HAProxy binds "PATH.PID.tmp" and renames it. Other programs' sockets come and go with logins. */
static uint64_t discovery_worker_stamp_sockets(struct arena *arena)
{
	uint64_t stamp = 0;
	char *rest = output_read_text(arena, "/proc/net/unix");
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		char *path = strchr(line, '/');
		char *dot = path == NULL ? NULL : strrchr(path, '.');
		if (!same_text(dot, ".tmp") || strstr(line, LISTENING) == NULL)
			continue;
		stamp += hash_text(0, path);
		*dot = '\0';
		dot = strrchr(path, '.');
		if (dot != NULL)
			*dot = '\0';
		stamp += discovery_worker_stamp_file(path);
	}
	return stamp;
}

enum channel_reply discovery_worker_answer(void *user, struct bytes *out)
{
	struct discovery_worker *last = user;
	struct arena *arena = arena_new();
	const uint64_t stamp = discovery_worker_stamp_file("/etc/haproxy/haproxy.cfg") +
			       discovery_worker_stamp_processes(arena) +
			       discovery_worker_stamp_sockets(arena);
	arena_free(arena);
	if (stamp == last->stamp && clock_mono_ms() < last->expires_ms) {
		bytes_append_string(out, CHANNEL_UNCHANGED);
		return CHANNEL_DONE;
	}
	*last = (struct discovery_worker){ stamp, clock_mono_ms() + CLOCK_HOUR_MS };
	return CHANNEL_DECLINED;
}
