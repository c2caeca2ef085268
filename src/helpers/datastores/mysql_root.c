/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whether trying MySQL's root account without a password could lock that account. */

#include "helpers/datastores/mysql_root.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "helpers/datastores/target.h"
#include "helpers/proc/host_path.h"

/* The accounts are near the start of the data dictionary. */
#define SEARCH_MAX ((size_t)64 << 20)

/* FSP_SPACE_FLAGS in InnoDB's first page, which is never encrypted: its offset, and one of its bits. */
#define SPACE_FLAGS_AT  54
#define SPACE_ENCRYPTED (UINT32_C(1) << 13)

/* A read ends at a line of /proc/PID/maps or at an InnoDB page, so it splits no word. */
static bool mysql_root_file_has(const char *path, const char *word)
{
	char block[65536];
	bool is_found = false;
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd == -1)
		return false;
	for (size_t total = 0; !is_found && total < SEARCH_MAX;) {
		const ssize_t len = read(fd, block, sizeof(block));
		if (len <= 0)
			break;
		is_found = memmem(block, (size_t)len, word, strlen(word)) != NULL;
		total += (size_t)len;
	}
	close(fd);
	return is_found;
}

/* Whether a search of a tablespace would find a word that it has. */
static bool mysql_root_is_legible(const char *path)
{
	uint32_t flags;
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd == -1)
		return false;
	const bool is_read = pread(fd, &flags, sizeof(flags), SPACE_FLAGS_AT) == sizeof(flags);
	close(fd);
	return is_read && (ntohl(flags) & SPACE_ENCRYPTED) == 0;
}

/* The word is a key in mysql.user's column User_attributes. */
bool mysql_root_may_lock_out(const struct datastore_target *target, struct arena *arena)
{
	struct stat info;
	const int file =
		host_path_open(target->root, target_absolute(target, "mysql.ibd", arena), arena);
	if (file == -1)
		return errno != ENOENT;
	const char *path = arena_printf(arena, "/proc/self/fd/%d", file);
	const bool has_lockout = fstat(file, &info) == -1 || !S_ISREG(info.st_mode) ||
				 info.st_uid != target->uid || (size_t)info.st_size > SEARCH_MAX ||
				 !mysql_root_is_legible(path) ||
				 mysql_root_file_has(path, "Password_locking");
	close(file);
	return has_lockout;
}

bool mysql_root_may_use_socket(const struct datastore_target *target, struct arena *arena)
{
	return mysql_root_file_has(arena_printf(arena, "/proc/%d/maps", (int)target->pid),
				   "/auth_socket.so") &&
	       !mysql_root_may_lock_out(target, arena);
}
