/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/stored/state.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/contents.h"
#include "base/files/decode.h"
#include "base/files/owned.h"
#include "base/files/same_file.h"
#include "base/files/whole_file.h"
#include "base/hash.h"
#include "base/lines.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/num.h"
#include "config/settings.h"
#include "diagnosis/changes/history.h"

/* 600,000 servers of HAProxy. */
#define STATE_MAX_BYTES ((size_t)128 << 20)
#define BRIEF_MAX_BYTES ((size_t)1 << 20)

const char *state_file_name(const char *cluster, struct arena *arena)
{
	struct bytes name = { 0 };
	bytes_append(&name, "", 0);
	for (const char *c = cluster; *c != '\0'; c++) {
		if (isalnum((unsigned char)*c) || *c == '-' || *c == '_')
			bytes_append(&name, c, 1);
		else
			bytes_printf(&name, "%%%02X", (unsigned)(unsigned char)*c);
	}
	return arena_take(arena, &name);
}

const char *state_part_name(const char *name, const struct cluster_config *config,
			    struct arena *arena)
{
	static const enum cluster_option_id ids[] = { CLUSTER_PACEMAKER, CLUSTER_COROSYNC,
						      CLUSTER_HAPROXY, CLUSTER_HOST };
	uint64_t key = 0;
	if (config == NULL || config->name != NULL)
		return name;
	for (size_t k = 0; k < ARRAY_SIZE(ids); k++) {
		const struct cluster_value *value = &config->values[ids[k]];
		for (size_t n = 0; n < value->count; n++)
			key = hash_mix(key + k,
				       hash_bytes(value->items[n], strlen(value->items[n])));
	}
	return key == 0 ? name : arena_printf(arena, "%s#%016" PRIx64, name, key);
}

static bool is_off;

void state_turn_off(void)
{
	is_off = true;
}

const char *state_path(const char *name, const char *cluster, struct arena *arena,
		       struct error *err)
{
	const char *xdg = getenv("XDG_STATE_HOME");
	const char *home = getenv("HOME");
	struct bytes path = { 0 };
	if (is_off)
		return error_null(err, "this command keeps no state");
	if (xdg != NULL && xdg[0] == '/') {
		bytes_printf(&path, "%s/holter/%s", xdg, name);
	} else if (home != NULL && home[0] == '/' && access(home, F_OK) != 0) {
		/* The user of a service may have none, and it must not be made here. */
		return error_null(err, "HOME is %s, which does not exist", home);
	} else if (home != NULL && home[0] == '/') {
		bytes_printf(&path, "%s/.local/state/holter/%s", home, name);
	} else {
		return error_null(err,
				  "neither XDG_STATE_HOME nor HOME is set to a usable directory");
	}
	if (cluster != NULL)
		bytes_append_string(&path, state_file_name(cluster, arena));
	return arena_take(arena, &path);
}

uint64_t state_stamp(const char *name, const char *cluster)
{
	struct stat st;
	struct error err;
	struct arena *arena = arena_new();
	const char *path = state_path(name, cluster, arena, &err);
	bool is_there = path != NULL && stat(path, &st) == 0;
	arena_free(arena);
	return !is_there ? 0
			 : hash_mix(hash_mix((uint64_t)st.st_ino, (uint64_t)st.st_mtim.tv_sec),
				    (uint64_t)st.st_mtim.tv_nsec);
}

bool state_read_text(const char *path, struct bytes *out, struct error *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd == -1 && errno == ENOENT)
		return true;
	if (fd == -1)
		return error_set(err, "cannot open %s: %s", path, strerror(errno));
	bool ok = contents_read(fd, STATE_MAX_BYTES, out);
	if (!ok)
		error_set(err, "cannot read %s: %s", path, strerror(errno));
	close(fd);
	decode_own_file(out);
	return ok;
}

#define LOCK_AGAIN_MS 20

/* Whether an open file still has this name: writing the file gives the name to a new one. */
static bool state_is_current(int fd, const char *path)
{
	struct stat mine;
	struct stat named;
	return fstat(fd, &mine) == 0 && stat(path, &named) == 0 && same_file(&mine, &named);
}

int state_lock_within(const char *path, int64_t limit_ms, struct error *err)
{
	errno = 0;
	if (!owned_make_dirs(path, err))
		return -1;
	for (int64_t until_ms = clock_mono_ms() + limit_ms; clock_mono_ms() < until_ms;) {
		int fd = owned_open(AT_FDCWD, path, O_RDONLY);
		if (fd == -1) {
			error_set(err, "cannot write %s: %s", path, strerror(errno));
			return -1;
		}
		bool mine = flock(fd, LOCK_EX | LOCK_NB) == 0;
		/* If the file system has no locks, there is no second writer either. */
		if ((mine && state_is_current(fd, path)) ||
		    (!mine && errno != EWOULDBLOCK && errno != EINTR))
			return fd;
		close(fd);
		if (!mine)
			poll(NULL, 0, LOCK_AGAIN_MS);
	}
	error_set(err, "another holter is still writing %s", path);
	errno = EWOULDBLOCK; /* tells the end of the wait from other failures */
	return -1;
}

int state_lock(const char *path, struct error *err)
{
	return state_lock_within(path, STATE_LOCK_MS, err);
}

void state_unlock(int lock)
{
	if (lock != -1)
		close(lock);
}

bool state_hold(const char *path, int *lock)
{
	struct error err;
	char name[PATH_MAX];
	*lock = -1;
	if (snprintf(name, sizeof(name), "%s.lock", path) >= (int)sizeof(name) ||
	    !owned_make_dirs(name, &err))
		return true;
	int fd = owned_open(AT_FDCWD, name, O_RDONLY);
	if (fd == -1)
		return true;
	if (flock(fd, LOCK_EX | LOCK_NB) == 0) {
		*lock = fd;
		return true;
	}
	bool taken = errno == EWOULDBLOCK || errno == EINTR;
	close(fd);
	return !taken;
}

pid_t state_find_holder(const char *path)
{
	char name[PATH_MAX];
	char inode[64];
	struct stat file;
	struct bytes locks = { 0 };
	int64_t pid = 0;
	snprintf(name, sizeof(name), "%s.lock", path);
	if (stat(name, &file) != 0)
		return 0;
	/* "1: FLOCK  ADVISORY  WRITE 4711 fe:01:1234 0 EOF" */
	snprintf(inode, sizeof(inode), " %02x:%02x:%ju ", major(file.st_dev), minor(file.st_dev),
		 (uintmax_t)file.st_ino);
	whole_file_read("/proc/locks", (size_t)1 << 24, &locks, NULL);
	for (struct slice rest = slice_of_bytes(&locks), line; lines_next(&rest, &line);) {
		const struct slice number = slice_before(slice_after(line, " WRITE "), inode);
		if (num_i64_bytes(number.s, number.len, 1, INT32_MAX, &pid))
			break;
	}
	bytes_done(&locks);
	return (pid_t)pid;
}

bool state_is_held(const char *path, int lock)
{
	char name[PATH_MAX];
	snprintf(name, sizeof(name), "%s.lock", path);
	return lock != -1 && state_is_current(lock, name);
}

bool state_read(const char *path, const char *cluster, struct history **out, struct error *err)
{
	struct bytes text = { 0 };
	bool ok = state_read_text(path, &text, err);
	if (!ok || text.len == 0)
		*out = history_new();
	else if (!file_history_load(text.data, text.len, cluster, out, err))
		ok = error_prefix(err, "%s", path);
	bytes_done(&text);
	return ok;
}

static bool state_put_text(const char *path, const char *text, size_t len, enum whole_file_end how,
			   struct error *err)
{
	struct whole_file file;
	if (!owned_make_dirs(path, err) || !whole_file_begin(&file, path, err))
		return false;
	owned_set_owner(fileno(file.out), AT_FDCWD, file.part);
	fwrite(text, 1, len, file.out);
	return whole_file_end(&file, 0600, how, err);
}

bool state_write_text(const char *path, const char *text, size_t len, struct error *err)
{
	return state_put_text(path, text, len, WHOLE_FILE_REPLACE, err);
}

bool state_write(const char *path, const struct state_part *parts, size_t count, bool brief,
		 struct error *err)
{
	char *text = NULL;
	size_t len = 0;
	struct bytes before = { 0 };
	if (!state_read_text(path, &before, err)) {
		bytes_done(&before);
		return false;
	}
	/* Otherwise sources that are no longer read would stay for good. */
	if (brief && before.len > BRIEF_MAX_BYTES)
		bytes_reset(&before);
	const char **names = xcalloc(count + 1, sizeof(*names));
	for (size_t i = 0; i < count; i++)
		names[i] = parts[i].cluster;
	FILE *out = open_memstream(&text, &len);
	bool ok =
		out != NULL && file_history_copy_others(before.data, before.len, names, count, out);
	free(names);
	bytes_done(&before);
	for (size_t i = 0; i < count && ok; i++)
		ok = file_history_save(parts[i].history, parts[i].cluster, out);
	ok = out != NULL && fclose(out) == 0 && ok;
	if (ok)
		ok = state_put_text(path, text, len,
				    brief ? WHOLE_FILE_REPLACE_NO_SYNC : WHOLE_FILE_REPLACE, err);
	else
		error_set(err, "cannot write %s: %s", path, strerror(errno));
	free(text);
	return ok;
}

static bool state_is_same_file(const char *path, const struct stat *other)
{
	struct stat st;
	return stat(path, &st) == 0 && same_file(&st, other);
}

bool state_set_aside(const char *path, char aside[static PATH_MAX], struct error *err)
{
	struct stat st;
	/* A device would be lost. */
	if (stat(path, &st) == -1 || !S_ISREG(st.st_mode))
		return error_set(err, "%s is not a regular file", path);
	int len = snprintf(aside, PATH_MAX, "%s.damaged", path);
	for (int number = 2; len < PATH_MAX - 16; number++) {
		int linked = linkat(AT_FDCWD, path, AT_FDCWD, aside, AT_SYMLINK_FOLLOW);
		int why = errno;
		/* An earlier attempt has kept it, but could not write a new file. */
		if (linked == 0 || (why == EEXIST && state_is_same_file(aside, &st)))
			return true;
		if (why != EEXIST)
			return error_set(err, "cannot keep it as %s: %s", aside, strerror(why));
		snprintf(aside + len, PATH_MAX - (size_t)len, "-%d", number);
	}
	return error_set(err, "cannot keep %s: %s", path, strerror(ENAMETOOLONG));
}

void state_take_acks(struct history *history, const char *cluster)
{
	struct error err;
	struct arena *arena = arena_new();
	struct history *known = NULL;
	const char *path = state_path("acknowledged-", cluster, arena, &err);
	if (path == NULL || !state_read(path, cluster, &known, &err))
		log_warning("acknowledgements: %s", err.text);
	if (known == NULL)
		known = history_new();
	history_swap_acks(history, known);
	history_free(known);
	arena_free(arena);
}
