/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Inspects a running HAProxy through /proc for its listening sockets and configuration. */

#include "helpers/haproxy_process.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/descriptors.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "model/network/tcp_table.h"

#define PROC_FILE_MAX ((size_t)16 << 20)

/* HAProxy binds its listeners before it has clients. This allows for those that are not TCP. */
#define OTHER_SOCKETS_MAX 2048

static const char *haproxy_process_file(const struct haproxy_process *process, const char *name)
{
	return arena_printf(process->arena, "/proc/%d/%s", (int)process->pid, name);
}

/* Maps the inodes of its sockets, in decimal, to their creators: root, or its own user. */
static struct map haproxy_process_list_sockets(const struct haproxy_process *process)
{
	struct map inodes = { 0 };
	struct descriptors walk;
	struct vec listeners = { 0 };
	tcp_table_read(TCP_TABLE_LISTENING, &listeners);
	const size_t most = listeners.count + OTHER_SOCKETS_MAX;
	vec_done(&listeners);
	descriptors_open(&walk, process_directory(process->pid, process->arena));
	while (inodes.used < most && descriptors_next(&walk)) {
		struct stat info;
		const char *name = arena_printf(process->arena, "fd/%" PRId64, walk.fd);
		if (walk.inode != NULL && stat(haproxy_process_file(process, name), &info) == 0 &&
		    S_ISSOCK(info.st_mode) &&
		    (info.st_uid == 0 || info.st_uid == process->view.uid))
			map_add(&inodes,
				arena_printf(process->arena, "%ju", (uintmax_t)info.st_ino),
				info.st_uid);
	}
	descriptors_close(&walk);
	return inodes;
}

static void haproxy_process_find_ports(struct haproxy_process *process, const struct map *inodes)
{
	struct vec all = { 0 };
	tcp_table_read(TCP_TABLE_LISTENING, &all);
	VEC_FOREACH (const struct tcp_table_socket, one, &all) {
		if (map_get(inodes, arena_printf(process->arena, "%" PRIu32, one->inode)) !=
		    MAP_NONE)
			VEC_PUSH(&process->ports, struct tcp_table_socket, *one);
	}
	vec_done(&all);
}

/* A socket's name can contain a forged line of the table, which then lists an inode twice. */
static void haproxy_process_find_paths(struct haproxy_process *process, const struct map *inodes)
{
	struct bytes table = { 0 };
	struct map lines = { 0 };
	bool is_forged = false;
	output_read_tail(haproxy_process_file(process, "net/unix"), PROC_FILE_MAX, &table);
	char *rest = table.data;
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		char flags[9];
		char inode[21];
		int path = 0;
		/* Num RefCount Protocol Flags Type St Inode Path */
		if (sscanf(line, "%*s %*s %*s %8s %*s %*s %20s %n", flags, inode, &path) != 2 ||
		    map_get(inodes, inode) == MAP_NONE)
			continue;
		is_forged |= !map_add(&lines, arena_strdup(process->arena, inode), 0);
		if (strcmp(flags, "00010000") != 0)
			continue;
		process->starter = (uid_t)map_get(inodes, inode);
		VEC_PUSH(&process->paths, const char *, arena_strdup(process->arena, line + path));
	}
	if (is_forged)
		process->paths.count = 0;
	map_done(&lines);
	bytes_done(&table);
}

/* A worker in a chroot cannot see its own configuration. */
static void haproxy_process_leave_chroot(struct haproxy_process *process)
{
	char root[2];
	int64_t parent;
	const char *status =
		output_read_text(process->arena, haproxy_process_file(process, "status"));
	if (readlink(haproxy_process_file(process, "root"), root, sizeof(root)) <= 1 ||
	    !num_i64(output_find_value(process->arena, status, "\nPPid:"), 1, INT32_MAX, &parent))
		return;
	/* The parent of a container's first process has the host's files. */
	if (daemons_differs(process->pid, "ns/pid", process->arena) &&
	    !same_text(process_read_link(process->pid, "ns/mnt", process->arena),
		       process_read_link(parent, "ns/mnt", process->arena)))
		return;
	process->view.pid = (pid_t)parent;
	if (process->view.root[0] != '\0')
		process->view.root = arena_printf(process->arena, "/proc/%d/root", (int)parent);
}

static void haproxy_process_read_config(struct haproxy_process *process)
{
	struct bytes environment = daemons_read_environment(process->pid);
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	haproxy_process_leave_chroot(process);
	daemons_read_haproxy(&process->view, process->arena, &files);
	process->stats = haproxy_stats_read(text_or(text.data, ""), &environment, process->arena);
	process->has_config = text.len > 0 && daemons_text_is_whole(&files);
	process->has_draft = files.changed_ms > process->started_ms;
	bytes_done(&environment);
	bytes_done(&text);
}

bool haproxy_process_inspect(pid_t pid, struct haproxy_process *out)
{
	*out = (struct haproxy_process){ .arena = arena_new(), .pid = pid };
	if (!daemons_describe(pid, "haproxy", out->arena, &out->view) || out->view.files.count == 0)
		return false;
	out->started_ms = out->view.started_ms;
	struct map inodes = haproxy_process_list_sockets(out);
	haproxy_process_find_ports(out, &inodes);
	haproxy_process_find_paths(out, &inodes);
	map_done(&inodes);
	if (out->ports.count + out->paths.count == 0)
		return false;
	haproxy_process_read_config(out);
	return true;
}

void haproxy_process_done(struct haproxy_process *process)
{
	vec_done(&process->ports);
	vec_done(&process->paths);
	haproxy_stats_done(&process->stats);
	arena_free(process->arena);
	*process = (struct haproxy_process){ 0 };
}

/* HAProxy binds "PATH.PID.tmp", and renames it. */
static bool haproxy_process_has_bound(const struct haproxy_process *process, const char *socket)
{
	VEC_FOREACH (const char *const, name, &process->paths) {
		if (!text_has_prefix(*name, socket))
			continue;
		const char *suffix = *name + strlen(socket);
		if (*suffix == '.' &&
		    strcmp(suffix + 1 + strspn(suffix + 1, "0123456789"), ".tmp") == 0)
			return true;
	}
	return false;
}

const char *haproxy_process_locate(const struct haproxy_process *process, const char *socket,
				   struct arena *arena, struct stat *file)
{
	if (!haproxy_process_has_bound(process, socket))
		return NULL;
	if (socket[0] != '/')
		socket = arena_printf(arena, "%s/%s",
				      process_read_link(process->view.pid, "cwd", arena), socket);
	const char *path = host_path_resolve(process->view.root, socket, arena, file);
	return path == NULL ? NULL : daemons_path(&process->view, path, arena);
}
