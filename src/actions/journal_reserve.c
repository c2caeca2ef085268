/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Allocates the blocks for a journal's last write in advance. They are overwritten, not freed:
 * whatever fills the disk would take them. */

#include "actions/journal_reserve.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/owned.h"
#include "engine/stored/state.h"

/* An entry, and each of its steps, takes a few hundred bytes. */
#define ENTRY_BYTES 8192
#define STEP_BYTES  1024

bool journal_reserve_take(struct journal_reserve *reserve, const char *cluster, size_t steps,
			  struct error *err)
{
	struct stat journal = { 0 };
	if (reserve->file.out != NULL)
		return true;
	struct arena *arena = arena_new();
	const char *path = state_path("journal-", cluster, arena, err);
	const bool has_place = path != NULL && owned_make_dirs(path, err);
	if (has_place) {
		stat(path, &journal);
		snprintf(reserve->path, sizeof(reserve->path), "%s.end", path);
	}
	arena_free(arena);
	/* Only a few actions at a time get a file. The write of the entry reports any other fault. */
	if (!has_place || !whole_file_begin(&reserve->file, reserve->path, NULL))
		return true;
	const int fd = fileno(reserve->file.out);
	owned_set_owner(fd, AT_FDCWD, reserve->file.part);
	const int failure =
		posix_fallocate(fd, 0, journal.st_size + ENTRY_BYTES + (off_t)steps * STEP_BYTES);
	return failure == 0 ||
	       error_set(err, "cannot write %s: %s", reserve->path, strerror(failure));
}

bool journal_reserve_spend(struct journal_reserve *reserve, const char *path, const char *text,
			   size_t len, struct error *err)
{
	FILE *out = reserve == NULL ? NULL : reserve->file.out;
	if (out == NULL || ftruncate(fileno(out), (off_t)len) != 0)
		return false;
	fwrite(text, 1, len, out);
	const bool is_written = whole_file_end(&reserve->file, 0600, WHOLE_FILE_REPLACE, err);
	reserve->file.out = NULL;
	return is_written && (rename(reserve->path, path) == 0 ||
			      error_set(err, "cannot write %s: %s", path, strerror(errno)));
}

void journal_reserve_drop(struct journal_reserve *reserve)
{
	if (reserve->file.out != NULL)
		whole_file_end(&reserve->file, 0, WHOLE_FILE_DROP, NULL);
	reserve->file.out = NULL;
}
