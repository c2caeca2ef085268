/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a database process's files and environment safely, also inside a container. */

#include "helpers/datastores/target.h"

#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <inttypes.h>
#include <limits.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

#define FILE_MAX ((off_t)1 << 20)

bool target_is_listening(const struct datastore_target *target)
{
	char path[64];
	char link[64] = "";
	if (target->listener.target == NULL)
		return true;
	snprintf(path, sizeof(path), "/proc/%d/fd/%" PRId64, (int)target->pid, target->listener.fd);
	return readlink(path, link, sizeof(link) - 1) > 0 &&
	       strcmp(link, target->listener.target) == 0;
}

const char *target_absolute(const struct datastore_target *target, const char *path,
			    struct arena *arena)
{
	return path[0] == '/' ? path : arena_printf(arena, "%s/%s", target->directory, path);
}

static char *target_read_below(const char *root, const char *path, struct arena *arena)
{
	struct bytes text = { 0 };
	struct stat info;
	const int file = host_path_open(root, path, arena);
	if (file == -1)
		return NULL;
	const char *opened = arena_printf(arena, "/proc/self/fd/%d", file);
	errno = EFBIG;
	const bool ok = fstat(file, &info) == 0 && info.st_size <= FILE_MAX &&
			output_read_tail(opened, (size_t)FILE_MAX, &text);
	close(file);
	char *copy = arena_take(arena, &text);
	return ok ? copy : NULL;
}

char *target_read_file(const struct datastore_target *target, const char *path, struct arena *arena)
{
	/* A server that has dropped its privileges hides /proc/PID/root from its own user. */
	const int root = open(arena_printf(arena, "%s/", target->root), O_PATH | O_CLOEXEC);
	if (root == -1)
		return NULL;
	/* Only root can change these. */
	setfsgid(target->gid);
	setfsuid(target->uid);
	char *text = target_read_below(arena_printf(arena, "/proc/self/fd/%d", root),
				       target_absolute(target, path, arena), arena);
	setfsuid(geteuid());
	setfsgid(getegid());
	close(root);
	return text;
}

char *target_read_credentials(const struct datastore_target *target, const char *path,
			      struct arena *arena)
{
	errno = EPERM;
	return target->may_log_in ? target_read_below(target->root, path, arena) : NULL;
}

const char *target_getenv(const struct datastore_target *target, const char *name,
			  struct arena *arena)
{
	char *rest = process_read_text(target->pid, "environ", arena);
	for (const char *entry; (entry = strsep(&rest, OUTPUT_WORD_END)) != NULL;) {
		if (text_has_prefix(entry, name) && entry[strlen(name)] == '=')
			return entry + strlen(name) + 1;
	}
	return NULL;
}

static bool target_is_own_address(const char *address)
{
	struct ifaddrs *all;
	bool is_found = false;
	if (getifaddrs(&all) == -1)
		return false;
	for (const struct ifaddrs *one = all; one != NULL && !is_found; one = one->ifa_next) {
		char text[NI_MAXHOST];
		is_found = one->ifa_addr != NULL &&
			   getnameinfo(one->ifa_addr, sizeof(struct sockaddr_in6), text,
				       sizeof(text), NULL, 0, NI_NUMERICHOST) == 0 &&
			   strcmp(text, address) == 0;
	}
	freeifaddrs(all);
	return is_found;
}

bool target_is_at(const struct datastore_target *target, const char *host, const char *port)
{
	char name[HOST_NAME_MAX + 1] = "";
	int64_t number = 0;
	if (port[0] != '\0' && !num_i64(port, 0, UINT16_MAX, &number))
		return false;
	gethostname(name, sizeof(name) - 1);
	const bool is_here = host[0] == '\0' || text_is_choice("localhost|127.0.0.1|::1", host) ||
			     strcasecmp(host, name) == 0;
	for (size_t i = 0; i < target->socket_count; i++) {
		const char *address = target->sockets[i].at.address;
		if (number != 0 && number != target->sockets[i].at.port)
			continue;
		if (is_here || strcmp(address, host) == 0 ||
		    (strcmp(address, "*") == 0 && target_is_own_address(host)))
			return true;
	}
	return false;
}

static bool target_stat(const struct datastore_target *target, const char *path,
			struct arena *arena, struct stat *out)
{
	/* The slash follows a link in the last name. */
	path = arena_printf(arena, "%s/", target_absolute(target, path, arena));
	return host_path_resolve(target->root, path, arena, out) != NULL;
}

bool target_has_socket(const struct datastore_target *target, const char *path, struct arena *arena)
{
	struct stat named;
	struct stat own;
	if (!target_stat(target, path, arena, &named))
		return false;
	for (size_t i = 0; i < target->unix_sockets.count; i++) {
		if (target_stat(target, target->unix_sockets.items[i], arena, &own) &&
		    own.st_dev == named.st_dev && own.st_ino == named.st_ino)
			return true;
	}
	return false;
}
