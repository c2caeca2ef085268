/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Translates a container's paths to host paths, and checks which paths a caller may read. */

#include "helpers/proc/host_path.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/proc/remote_mounts.h"

/* Of links and ".." in one path. */
#define DETOURS_MAX 40

/* For finding a file of another mount namespace in this one: its device is mounted in both. Lines of mountinfo are "ID PARENT
 * MAJOR:MINOR DIRECTORY MOUNTPOINT …". */
struct host_path_mount {
	char id[16];
	char device[32];
	char directory[PATH_MAX];
	char point[PATH_MAX];
};

static bool host_path_read_mount(const char *line, struct host_path_mount *out)
{
	return sscanf(line, "%15s %*s %31s %4095s %4095s", out->id, out->device, out->directory,
		      out->point) == 4;
}

/* Returns a directory in the form that stands in front of a path: "" for the root. */
static const char *host_path_as_prefix(const char *directory)
{
	return strcmp(directory, "/") == 0 ? "" : directory;
}

static const char *host_path_rebase(const char *path, const char *from, const char *to,
				    struct arena *arena)
{
	return arena_printf(arena, "%s%s", host_path_as_prefix(to),
			    path + strlen(host_path_as_prefix(from)));
}

static bool host_path_is_below(const char *path, const char *directory)
{
	size_t len = strlen(host_path_as_prefix(directory));
	return strncmp(path, directory, len) == 0 && (path[len] == '/' || path[len] == '\0');
}

/* Finds the innermost mount of a process with this path: below its mountpoint, or below its directory on `device`. */
static bool host_path_find_mount(struct arena *arena, int64_t pid, const char *path,
				 const char *device, struct host_path_mount *out)
{
	char *text = process_read_text(pid, "mountinfo", arena);
	size_t best = 0;
	for (char *line; (line = output_next_line(&text)) != NULL;) {
		struct host_path_mount mount;
		if (!host_path_read_mount(line, &mount))
			continue;
		const char *place = device == NULL ? mount.point : mount.directory;
		if (!host_path_is_below(path, place) || strlen(place) < best ||
		    (device != NULL && strcmp(device, mount.device) != 0))
			continue;
		best = strlen(place);
		*out = mount;
	}
	return best > 0;
}

const char *host_path_find(int64_t pid, const char *path, struct arena *arena)
{
	struct host_path_mount there;
	struct host_path_mount here;
	const int64_t self = getpid();
	if (same_text(process_read_link(pid, "ns/mnt", arena),
		      process_read_link(self, "ns/mnt", arena)))
		return path;
	if (!host_path_find_mount(arena, pid, path, NULL, &there))
		return NULL;
	const char *on_device = host_path_rebase(path, there.point, there.directory, arena);
	/* In a sandboxed unit, most files keep their paths, whatever other mounts lead to them. */
	if (host_path_find_mount(arena, self, path, NULL, &here) &&
	    same_text(here.device, there.device) &&
	    same_text(host_path_rebase(path, here.point, here.directory, arena), on_device))
		return path;
	if (!host_path_find_mount(arena, self, on_device, there.device, &here))
		return NULL;
	return host_path_rebase(on_device, here.directory, here.point, arena);
}

const char *host_path_find_mount_id(int64_t pid, const char *path, struct arena *arena)
{
	struct host_path_mount mount;
	return host_path_find_mount(arena, pid, path, NULL, &mount) ? arena_strdup(arena, mount.id)
								    : NULL;
}

const char *host_path_find_device(const char *path, struct arena *arena)
{
	struct host_path_mount mount;
	return host_path_find_mount(arena, getpid(), path, NULL, &mount)
		       ? arena_strdup(arena, mount.device)
		       : NULL;
}

/* The type follows " - ". */
static bool host_path_has_local_mount(int64_t pid, const char *id, struct arena *arena,
				      struct host_path_mount *out)
{
	char *text = process_read_text(pid, "mountinfo", arena);
	for (const char *line; (line = output_next_line(&text)) != NULL;) {
		const char *type = strstr(line, " - ");
		if (type != NULL && host_path_read_mount(line, out) && same_text(out->id, id))
			return !remote_mounts_has_type(type + strlen(" - "));
	}
	return false;
}

const char *host_path_find_local_mount(int64_t pid, const char *id, struct arena *arena)
{
	struct host_path_mount there;
	struct host_path_mount here;
	if (host_path_has_local_mount(getpid(), id, arena, &here))
		return arena_strdup(arena, here.point);
	if (!host_path_has_local_mount(pid, id, arena, &there))
		return NULL;
	if (host_path_find_mount(arena, getpid(), there.directory, there.device, &here))
		return arena_strdup(arena, here.point);
	return arena_strdup(arena, there.point);
}

/* Moves `*fd` down the path, one name at a time, so that a link cannot be swapped in. At a link or
 * "..", stops and returns an equivalent path. Otherwise returns NULL; `*fd` is -1 after a failure. */
static const char *host_path_descend(int *fd, const char *path, struct arena *arena)
{
	const char *parent = "";
	const char *here = "";
	char *rest = arena_strdup(arena, path);
	for (const char *name; *fd != -1 && (name = strsep(&rest, "/")) != NULL;) {
		char link[PATH_MAX] = "";
		if (*name == '\0' || strcmp(name, ".") == 0)
			continue;
		if (strcmp(name, "..") == 0)
			return arena_printf(arena, "%s/%s", parent, text_or(rest, ""));
		if (rest != NULL && readlinkat(*fd, name, link, sizeof(link) - 1) > 0) {
			if (link[0] == '/')
				return arena_printf(arena, "%s/%s", link, rest);
			return arena_printf(arena, "%s/%s/%s", here, link, rest);
		}
		const int next = openat(*fd, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
		close(*fd);
		*fd = next;
		parent = here;
		here = arena_printf(arena, "%s/%s", here, name);
	}
	return NULL;
}

/* Returns an O_PATH descriptor or -1, and replaces `*path` with one that has no links. */
static int host_path_walk(const char *root, const char **path, struct arena *arena)
{
	for (int i = 0; i < DETOURS_MAX && strlen(*path) < PATH_MAX; i++) {
		int fd = open(arena_printf(arena, "%s/", root), O_PATH | O_CLOEXEC);
		const char *detour = host_path_descend(&fd, *path, arena);
		if (fd == -1 || detour == NULL)
			return fd;
		close(fd);
		*path = detour;
	}
	errno = ELOOP;
	return -1;
}

const char *host_path_resolve(const char *root, const char *path, struct arena *arena,
			      struct stat *out)
{
	const int fd = host_path_walk(root, &path, arena);
	if (fd == -1)
		return NULL;
	const bool ok = fstat(fd, out) == 0;
	close(fd);
	return ok ? path : NULL;
}

int host_path_open(const char *root, const char *path, struct arena *arena)
{
	/* The slash makes it follow a link in the last name too. */
	const char *followed = arena_printf(arena, "%s/", path);
	return host_path_walk(root, &followed, arena);
}

/* Whoever can send the reader has all of root's rights anyway. */
bool host_path_is_restricted(void)
{
	return getenv("SUDO_UID") != NULL && !program_is_standalone();
}

static bool host_path_is_protected(const struct stat *info)
{
	return info->st_uid == 0 && (info->st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

bool host_path_may_test(const char *path, struct arena *arena)
{
	const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
	if (path[0] != '/' || remote_mounts_contain(&mounts, path, arena))
		return false;
	if (!host_path_is_restricted())
		return true;
	for (const char *end = path; (end = strchr(end + 1, '/')) != NULL;) {
		struct stat info;
		if (lstat(arena_strndup(arena, path, (size_t)(end - path)), &info) == -1)
			return errno == ENOENT;
		if (!host_path_is_protected(&info) || (info.st_mode & S_IXOTH) == 0)
			return false;
	}
	return true;
}

bool host_path_may_parse(const char *path, struct arena *arena)
{
	struct stat info;
	if (!host_path_may_test(path, arena) || lstat(path, &info) == -1)
		return false;
	if (!host_path_is_restricted())
		return info.st_uid == 0 || info.st_uid == geteuid();
	return host_path_is_protected(&info) && same_text(strrchr(path, '.'), ".conf");
}
