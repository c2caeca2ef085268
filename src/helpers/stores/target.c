/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/target.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/text.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

#define FILE_MAX ((off_t)1 << 20)

/* uint64_t: the denials that could not be written down. */
static struct vec unwritten;

bool target_is_listening(const struct store_target *target)
{
	char path[64];
	char link[64] = "";
	if (target->listener.target == NULL)
		return true;
	snprintf(path, sizeof(path), "/proc/%d/fd/%" PRId64, (int)target->pid, target->listener.fd);
	return readlink(path, link, sizeof(link) - 1) > 0 &&
	       strcmp(link, target->listener.target) == 0;
}

const char *target_absolute(const struct store_target *target, const char *path,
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

char *target_read_file(const struct store_target *target, const char *path, struct arena *arena)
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

char *target_read_credentials(const struct store_target *target, const char *path,
			      struct arena *arena)
{
	errno = EPERM;
	return target->may_log_in ? target_read_below(target->root, path, arena) : NULL;
}

const char *target_getenv(const struct store_target *target, const char *name, struct arena *arena)
{
	char *rest = process_read_text(target->pid, "environ", arena);
	for (const char *entry; (entry = strsep(&rest, OUTPUT_WORD_END)) != NULL;) {
		if (text_has_prefix(entry, name) && entry[strlen(name)] == '=')
			return entry + strlen(name) + 1;
	}
	return NULL;
}

/* A denial is an empty file in a private directory, with this digest as its name. */
static uint64_t target_digest(const struct store_target *target, const char *user,
			      const char *secret)
{
	uint64_t digest = hash_text(hash_text(hash_text(0, user), secret), target->directory);
	if (target->socket_count == 0)
		return digest;
	digest = hash_text(digest, target->sockets[0].at.address);
	return hash_mix(digest, (uint64_t)target->sockets[0].at.port);
}

/* Whether the file exists, after creating it if `flags` has O_CREAT. */
static bool target_touch_denial(uint64_t digest, int flags)
{
	char name[64] = STORE_DENIALS;
	struct stat info;
	if (geteuid() != 0)
		snprintf(name, sizeof(name), STORE_USER_DENIALS "%u", (unsigned)geteuid());
	if (flags & O_CREAT)
		mkdir(name, 0700);
	const int directory = open(name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (directory == -1)
		return false;
	int file = -1;
	snprintf(name, sizeof(name), "%016" PRIx64, digest);
	if (fstat(directory, &info) == 0 && info.st_uid == geteuid() && (info.st_mode & 077) == 0)
		file = openat(directory, name, flags | O_RDONLY | O_NOFOLLOW | O_CLOEXEC, 0600);
	close(directory);
	return file != -1 && close(file) == 0;
}

bool target_was_denied(const struct store_target *target, const char *user, const char *secret)
{
	const uint64_t digest = target_digest(target, user, secret);
	VEC_FOREACH (const uint64_t, known, &unwritten) {
		if (*known == digest)
			return true;
	}
	return target_touch_denial(digest, 0);
}

void target_note_denial(const struct store_target *target, const char *user, const char *secret)
{
	const uint64_t digest = target_digest(target, user, secret);
	if (!target_touch_denial(digest, O_CREAT))
		VEC_PUSH(&unwritten, uint64_t, digest);
}
