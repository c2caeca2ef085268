/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the Unix sockets that local daemons use to call each other. The kernel keeps the name that a
 * socket was bound to, which may be relative or temporary, so only its file identifies it. */

#include "helpers/unix_sockets.h"

#include <dirent.h>
#include <inttypes.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "model/network/sock_diag.h"

#define EFFECT_LINES_MAX 64

/* With more, the paths are looked up again. */
#define LOCATED_MAX 1024

/* No search for a file takes longer, or begins later: they delay the heartbeat. */
#define SEARCH_MS 500

/* A socket's file, as "MAJOR:MINOR INODE". The kernel reports the low 32 bits of the inode. */
#define FILE_FORMAT "%s %" PRIu32

/* In the kernel's own device numbers. */
#define MINOR_BITS 20

/* Lives until the process exits. */
static struct {
	const char *paths[EFFECT_LINES_MAX];
	size_t count;
} followed;

/* The paths of the files that have had clients. Lives until the process exits. */
static struct {
	struct arena *arena;
	struct map by_file; /* indexes into `paths` */
	const char *paths[LOCATED_MAX]; /* NULL: unknown */
} located;

struct unix_socket {
	const char *name;
	const char *file;
	uint32_t file_inode;
	uint32_t inode; /* of a listener, or of a connection's client */
};

struct unix_sockets_dump {
	struct arena *arena;
	struct vec found; /* struct unix_socket */
};

/* An accepted connection has its listener's name and file, and the client as its peer. */
static bool unix_sockets_read(void *user, struct slice message)
{
	struct unix_sockets_dump *list = user;
	struct unix_diag_msg head;
	struct unix_diag_vfs file;
	if (message.len < sizeof(head))
		return false;
	memcpy(&head, message.s, sizeof(head));
	const struct slice name = sock_diag_find(message, sizeof(head), UNIX_DIAG_NAME);
	const struct slice peer = sock_diag_find(message, sizeof(head), UNIX_DIAG_PEER);
	const struct slice vfs = sock_diag_find(message, sizeof(head), UNIX_DIAG_VFS);
	uint32_t inode = head.udiag_ino;
	/* Nobody waits for the response to a datagram. */
	if (head.udiag_type == SOCK_DGRAM || name.len == 0 || vfs.len != sizeof(file))
		return true;
	if (head.udiag_state != TCP_LISTEN) {
		if (peer.len != sizeof(inode))
			return true;
		memcpy(&inode, peer.s, sizeof(inode));
	}
	memcpy(&file, vfs.s, sizeof(file));
	const char *device = arena_printf(list->arena, "%u:%u", file.udiag_vfs_dev >> MINOR_BITS,
					  file.udiag_vfs_dev & ((1U << MINOR_BITS) - 1));
	VEC_ADD(&list->found, struct unix_socket,
		.name = arena_printf(list->arena, "%.*s", (int)name.len, name.s),
		.file = arena_printf(list->arena, FILE_FORMAT, device, file.udiag_vfs_ino),
		.file_inode = file.udiag_vfs_ino, .inode = inode);
	return true;
}

/* Returns struct unix_socket. */
static struct vec unix_sockets_dump(unsigned state, struct arena *arena)
{
	const struct {
		struct nlmsghdr head;
		struct unix_diag_req query;
	} request = {
		.head = { .nlmsg_len = sizeof(request),
			  .nlmsg_type = SOCK_DIAG_BY_FAMILY,
			  .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP },
		.query = { .sdiag_family = AF_UNIX,
			   .udiag_states = 1U << state,
			   .udiag_show = UDIAG_SHOW_NAME | UDIAG_SHOW_VFS | UDIAG_SHOW_PEER },
	};
	struct unix_sockets_dump list = { .arena = arena };
	sock_diag_dump(&request, sizeof(request), unix_sockets_read, &list);
	return list.found;
}

/* In FILE_FORMAT; NULL: the path leads to no socket. */
static const char *unix_sockets_identify(const char *path, struct arena *arena)
{
	char real[PATH_MAX];
	struct stat info;
	if (realpath(path, real) == NULL || stat(real, &info) == -1 || !S_ISSOCK(info.st_mode))
		return NULL;
	return arena_printf(arena, FILE_FORMAT, text_or(host_path_find_device(real, arena), ""),
			    (uint32_t)info.st_ino);
}

static struct unix_listener unix_sockets_pick(const struct vec *listeners, const char *path,
					      struct arena *arena)
{
	const char *file = unix_sockets_identify(path, arena);
	VEC_FOREACH (const struct unix_socket, one, listeners) {
		if (same_text(one->file, file))
			return (struct unix_listener){ arena_printf(arena, "%" PRIu32, one->inode),
						       one->name };
	}
	return (struct unix_listener){ .inode = NULL };
}

/* A connection has its listener's name in any network namespace. NULL: unknown, or systemd has
 * bound it for a daemon. Root connects to no path that a user of sudo has chosen. */
static const char *unix_sockets_ask_name(const char *path, struct arena *arena)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	if (getenv("SUDO_UID") != NULL || strlen(path) >= sizeof(address.sun_path))
		return NULL;
	memcpy(address.sun_path, path, strlen(path));
	const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd == -1)
		return NULL;
	struct sockaddr_un bound = { 0 };
	struct ucred creator;
	socklen_t bound_size = sizeof(bound);
	socklen_t creator_size = sizeof(creator);
	const bool is_known =
		connect(fd, (const struct sockaddr *)&address, sizeof(address)) == 0 &&
		getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &creator, &creator_size) == 0 &&
		creator.pid != 1 && getpeername(fd, (struct sockaddr *)&bound, &bound_size) == 0;
	close(fd);
	return is_known ? arena_printf(arena, "%.*s", (int)sizeof(bound.sun_path), bound.sun_path)
			: NULL;
}

struct unix_listener unix_sockets_find_listener(const char *path, struct arena *arena)
{
	struct vec listeners = unix_sockets_dump(TCP_LISTEN, arena);
	struct unix_listener found = unix_sockets_pick(&listeners, path, arena);
	vec_done(&listeners);
	if (found.inode == NULL)
		found.name = unix_sockets_ask_name(path, arena);
	return found;
}

/* Looks for a socket's file at an absolute path, and beside it. NULL: it is not there. */
static const char *unix_sockets_search_near(const struct unix_socket *one, const char *path,
					    int64_t end_ms, struct arena *arena)
{
	if (!host_path_may_test(path, arena))
		return NULL;
	if (same_text(unix_sockets_identify(path, arena), one->file))
		return path;
	const char *found = NULL;
	const char *parent = arena_strndup(arena, path, (size_t)(strrchr(path, '/') + 1 - path));
	DIR *directory = opendir(parent);
	if (directory == NULL)
		return NULL;
	for (const struct dirent *entry;
	     found == NULL && clock_mono_ms() < end_ms && (entry = readdir(directory)) != NULL;) {
		if ((uint32_t)entry->d_ino != one->file_inode)
			continue;
		const char *other = arena_printf(arena, "%s%s", parent, entry->d_name);
		if (same_text(unix_sockets_identify(other, arena), one->file))
			found = other;
	}
	closedir(directory);
	return found;
}

/* A relative name starts from its server's working directory. The file shows which one that is. */
static const char *unix_sockets_search_relative(const struct unix_socket *one, int64_t end_ms,
						struct arena *arena)
{
	const char *found = NULL;
	struct vec processes = { 0 };
	struct map tried = { 0 };
	process_list(arena, &processes);
	VEC_FOREACH (const struct process, process, &processes) {
		if (found != NULL || clock_mono_ms() >= end_ms)
			break;
		const char *start = process_read_link(process->pid, "cwd", arena);
		if (start[0] == '/' && map_add(&tried, start, 0))
			found = unix_sockets_search_near(
				one, arena_printf(arena, "%s/%s", start, one->name), end_ms, arena);
	}
	map_done(&tried);
	vec_done(&processes);
	char real[PATH_MAX];
	return found == NULL ? NULL : arena_strdup(arena, realpath(found, real));
}

/* A file that is gone or out of reach keeps its absolute name. NULL: it has none, or it is too late to search. */
static const char *unix_sockets_locate(const struct unix_socket *one, int64_t last_ms,
				       struct arena *arena)
{
	/* A new socket can get the inode of a deleted one. */
	const char *key = arena_printf(arena, "%s %s", one->file, one->name);
	const size_t at = map_get(&located.by_file, key);
	if (at != MAP_NONE)
		return located.paths[at];
	if (clock_mono_ms() >= last_ms)
		return NULL;
	const int64_t end_ms = clock_mono_ms() + deadline_scale_ms(SEARCH_MS);
	if (located.by_file.used % LOCATED_MAX == 0) {
		map_done(&located.by_file);
		arena_free(located.arena);
		located.arena = arena_new();
	}
	const char *path =
		one->name[0] == '/'
			? text_or(unix_sockets_search_near(one, one->name, end_ms, arena),
				  one->name)
			: unix_sockets_search_relative(one, end_ms, arena);
	located.paths[located.by_file.used] = arena_strdup(located.arena, path);
	map_add(&located.by_file, arena_strdup(located.arena, key), located.by_file.used);
	return path;
}

bool unix_sockets_visit_clients(unix_sockets_fn visit, void *user)
{
	struct arena *arena = arena_new();
	struct vec connections = unix_sockets_dump(TCP_ESTABLISHED, arena);
	const int64_t last_ms = clock_mono_ms() + deadline_scale_ms(SEARCH_MS);
	VEC_FOREACH (const struct unix_socket, one, &connections) {
		const char *path = unix_sockets_locate(one, last_ms, arena);
		if (path != NULL)
			visit(user, path, one->inode);
	}
	vec_done(&connections);
	arena_free(arena);
	return clock_mono_ms() < last_ms;
}

/* A socket unit has a facility's owner and mode by default. Links are the packages' aliases. */
static bool unix_sockets_is_in_own_unit(const char *path, struct arena *arena)
{
	struct vec files = { 0 };
	bool is_found = false;
	output_glob("/etc/systemd/system/*.{socket,service}", arena, &files);
	VEC_FOREACH (const char *const, file, &files) {
		struct stat info;
		if (!is_found && lstat(*file, &info) == 0 && S_ISREG(info.st_mode))
			is_found = strstr(output_read_text(arena, *file), path) != NULL;
	}
	vec_done(&files);
	return is_found;
}

bool unix_sockets_is_facility(const char *path, struct arena *arena)
{
	struct stat info;
	return host_path_may_test(path, arena) && stat(path, &info) == 0 && info.st_uid == 0 &&
	       (info.st_mode & S_IWOTH) != 0 && !unix_sockets_is_in_own_unit(path, arena);
}

bool unix_sockets_follow(const char *path)
{
	if (followed.count == EFFECT_LINES_MAX ||
	    text_is_among(followed.paths, followed.count, path))
		return false;
	struct arena *arena = arena_new();
	const bool may_test = host_path_may_test(path, arena);
	arena_free(arena);
	if (may_test)
		followed.paths[followed.count++] = xstrdup(path);
	return may_test;
}

uint64_t unix_sockets_stamp(void)
{
	uint64_t stamp = followed.count;
	for (size_t i = 0; i < followed.count; i++) {
		struct stat info;
		if (lstat(followed.paths[i], &info) == 0)
			stamp = hash_mix(hash_mix(stamp, info.st_ino),
					 (uint64_t)info.st_ctim.tv_nsec);
	}
	return stamp;
}

void unix_sockets_list(struct arena *arena, struct vec *out)
{
	if (followed.count == 0)
		return;
	struct vec listeners = unix_sockets_dump(TCP_LISTEN, arena);
	for (size_t i = 0; i < followed.count; i++) {
		const char *inode = unix_sockets_pick(&listeners, followed.paths[i], arena).inode;
		if (inode != NULL)
			VEC_ADD(out, struct listener, .address = followed.paths[i], .inode = inode,
				.owner.group = "");
	}
	vec_done(&listeners);
}
