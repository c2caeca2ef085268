/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates, verifies and connects to HAProxy's stats socket on a node. */

#include "helpers/stats_socket.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/same_file.h"
#include "base/text.h"
#include "helpers/haproxy_process.h"
#include "helpers/proc/host_path.h"
#include "model/clients_wire.h"
#include "model/network/daemon_use.h"

/* Just above what holter accepts. */
#define RESPONSE_MAX ((size_t)65 << 20)

int stats_socket_connect(const char *path)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	if (strlen(path) >= sizeof(address.sun_path)) {
		errno = ENAMETOOLONG;
		return -1;
	}
	memcpy(address.sun_path, path, strlen(path) + 1);
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd != -1 && connect(fd, (const struct sockaddr *)&address, sizeof(address)) == -1) {
		int error = errno;
		close(fd);
		errno = error;
		return -1;
	}
	return fd;
}

/* A socket file that has passed the check. An inode number alone can be reused. */
struct verified_socket {
	struct stat file;
	uid_t starter;
};

static bool stats_socket_is_same(const struct stat *a, const struct stat *b)
{
	return S_ISSOCK(a->st_mode) && same_file(a, b) && a->st_ctim.tv_sec == b->st_ctim.tv_sec &&
	       a->st_ctim.tv_nsec == b->st_ctim.tv_nsec;
}

/* Sets `out` if the file is one of this process's stats sockets. */
static void stats_socket_search(pid_t pid, const struct stat *file, struct verified_socket *out)
{
	struct haproxy_process process;
	haproxy_process_inspect(pid, &process);
	VEC_FOREACH (const char *const, socket, &process.stats.sockets) {
		struct stat declared;
		if (haproxy_process_locate(&process, *socket, process.arena, &declared) != NULL &&
		    stats_socket_is_same(&declared, file))
			*out = (struct verified_socket){ declared, process.starter };
	}
	haproxy_process_done(&process);
}

/* `handle` is an O_PATH descriptor, or -1. */
static bool stats_socket_verify(int handle, struct verified_socket *last)
{
	struct stat file = { 0 };
	if (handle != -1 && fstat(handle, &file) == 0 && stats_socket_is_same(&file, &last->file))
		return true;
	struct arena *arena = arena_new();
	struct vec processes = daemons_list_haproxy(arena);
	const int error = processes.count == 0 ? ECONNREFUSED : EACCES;
	VEC_FOREACH (const struct daemon_process, process, &processes)
		stats_socket_search(process->pid, &file, last);
	vec_done(&processes);
	arena_free(arena);
	errno = error;
	return stats_socket_is_same(&file, &last->file);
}

bool stats_socket_has_owner(const char *path)
{
	const int handle = open(path, O_PATH | O_CLOEXEC);
	if (handle == -1)
		return false;
	const bool has = stats_socket_verify(handle, &(struct verified_socket){ .starter = 0 });
	close(handle);
	return has;
}

/* Through the handle, because the path may lead elsewhere by now. */
static int stats_socket_connect_handle(int handle, uid_t starter)
{
	char path[32];
	struct ucred peer;
	socklen_t size = sizeof(peer);
	snprintf(path, sizeof(path), "/proc/self/fd/%d", handle);
	const int fd = stats_socket_connect(path);
	if (fd == -1)
		return -1;
	if (starter == 0 ||
	    (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.uid == starter))
		return fd;
	close(fd);
	errno = EACCES;
	return -1;
}

static int stats_socket_try(const char *path)
{
	static struct verified_socket last;
	const int handle = open(path, O_PATH | O_CLOEXEC);
	const int fd = stats_socket_verify(handle, &last)
			       ? stats_socket_connect_handle(handle, last.starter)
			       : -1;
	const int error = errno;
	if (handle != -1)
		close(handle);
	errno = error;
	return fd;
}

int stats_socket_connect_verified(const char *path)
{
	const int fd = stats_socket_try(path);
	/* A reload may have replaced the file during the check. */
	return fd == -1 ? stats_socket_try(path) : fd;
}

int stats_socket_connect_in_place(const char *path)
{
	struct stat file;
	const int handle = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
	if (handle == -1)
		return -1;
	const int fd = fstat(handle, &file) == 0 && !S_ISLNK(file.st_mode)
			       ? stats_socket_connect_handle(handle, 0)
			       : stats_socket_connect_verified(path);
	const int error = errno;
	close(handle);
	errno = error;
	return fd;
}

/* The host's path for the first socket that has one, or NULL. */
static const char *stats_socket_find_on_host(const struct haproxy_process *process)
{
	VEC_FOREACH (const char *const, socket, &process->stats.sockets) {
		struct stat theirs;
		struct stat ours;
		const char *inside =
			haproxy_process_locate(process, *socket, process->arena, &theirs);
		if (inside == NULL)
			continue;
		const char *path = host_path_find(
			process->view.pid, inside + strlen(process->view.root), process->arena);
		if (path != NULL && strpbrk(path, " \n") == NULL && lstat(path, &ours) == 0 &&
		    stats_socket_is_same(&ours, &theirs))
			return path;
	}
	return NULL;
}

/* Returns whether the process has loaded the default file. */
static bool stats_socket_locate(pid_t pid, struct bytes *out)
{
	struct haproxy_process process;
	bool has_default = false;
	haproxy_process_inspect(pid, &process);
	const char *path = stats_socket_find_on_host(&process);
	const struct names *files = &process.view.files;
	for (size_t i = 0; i < files->count; i++) {
		has_default |= text_has_prefix(DAEMON_USE_HAPROXY_FILE, files->items[i]);
		if (path != NULL && text_is_clean(files->items[i]))
			bytes_printf(out, "located %s %s\n", path, files->items[i]);
	}
	haproxy_process_done(&process);
	return has_default;
}

/* Otherwise, a stopped HAProxy would look like a lack of rights. */
static void stats_socket_locate_stopped(struct arena *arena, struct bytes *out)
{
	struct bytes text = { 0 };
	daemons_read_file(DAEMON_USE_HAPROXY_FILE, &(struct daemons_text){ .text = &text });
	struct haproxy_stats stats =
		haproxy_stats_read(text_or(text.data, ""), &(struct bytes){ 0 }, arena);
	const char *path = stats.sockets.count == 0 ? "" : *(const char **)stats.sockets.items;
	const bool is_used = access(path, F_OK) == 0 || daemon_use_is_expected("haproxy", false);
	if (path[0] == '/' && strpbrk(path, " $") == NULL && text_is_clean(path))
		bytes_printf(out, "%s %s " DAEMON_USE_HAPROXY_FILE "\n",
			     is_used ? "located" : "unused", path);
	haproxy_stats_done(&stats);
	bytes_done(&text);
}

void stats_socket_locate_all(struct bytes *out)
{
	struct arena *arena = arena_new();
	struct vec processes = daemons_list_haproxy(arena);
	bool has_default = false;
	VEC_FOREACH (const struct daemon_process, process, &processes) {
		if (!daemons_differs(process->pid, "net/dev", arena))
			has_default |= stats_socket_locate(process->pid, out);
	}
	if (!has_default)
		stats_socket_locate_stopped(arena, out);
	vec_done(&processes);
	arena_free(arena);
}

/* False with errno. The write side stays open: old versions of HAProxy end the conversation when it closes. */
static bool stats_socket_send(int fd, const char *line)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "%s\n", line);
	bool sent = send(fd, text.data, text.len, MSG_NOSIGNAL) == (ssize_t)text.len;
	bytes_done(&text);
	return sent;
}

bool stats_socket_converse(int fd, const char *line, struct bytes *out)
{
	char piece[65536];
	const bool is_sampled = strcmp(line, CLIENTS_WIRE_SESSIONS) == 0 ||
				text_has_prefix(line, CLIENTS_WIRE_TABLE);
	if (fd == -1)
		return false;
	ssize_t n = stats_socket_send(fd, line) ? 1 : -1;
	while (n > 0 && (n = TEMP_FAILURE_RETRY(read(fd, piece, sizeof(piece)))) > 0) {
		bytes_append(out, piece, (size_t)n);
		if (is_sampled && out->len >= CLIENTS_WIRE_MAX) {
			bytes_truncate(out, CLIENTS_WIRE_MAX);
			n = 0;
		} else if (out->len > RESPONSE_MAX) {
			errno = EMSGSIZE;
			n = -1;
		}
	}
	const int error = errno;
	close(fd);
	errno = error;
	return n == 0;
}
