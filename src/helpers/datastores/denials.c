/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records rejected database logins, and backs off so that no account gets locked. */

#include "helpers/datastores/denials.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/hash.h"
#include "helpers/datastores/target.h"
#include "helpers/proc/deadline.h"

#define PAUSE_FIRST_MS 6000
#define PAUSE_MAX_MS   300000

#define LOCK_LIMIT_MS 3000
#define LOCK_RETRY_US 10000

struct denials_pause {
	uint64_t key;
	int64_t length_ms;
	int64_t until_ms; /* monotonic */
};

static struct vec pauses;
static int lock_fd = -1;

uint64_t denials_key(const struct datastore_target *target, const char *user, const char *secret)
{
	uint64_t key = hash_text(hash_text(hash_text(0, user), secret), target->directory);
	key = hash_text(key, target->sockets[0].at.address);
	return hash_mix(key, (uint64_t)target->sockets[0].at.port);
}

#define PATH_SIZE 96

/* A note is an empty file, named after its key. False unless its directory is private. */
static bool denials_find_path(uint64_t key, const char *suffix, char path[static PATH_SIZE])
{
	char directory[48] = DATASTORE_DENIALS;
	struct stat info;
	if (geteuid() != 0)
		snprintf(directory, sizeof(directory), DATASTORE_USER_DENIALS "%u",
			 (unsigned)geteuid());
	mkdir(directory, 0700);
	snprintf(path, PATH_SIZE, "%s/%016" PRIx64 "%s", directory, key, suffix);
	return lstat(directory, &info) == 0 && S_ISDIR(info.st_mode) && info.st_uid == geteuid() &&
	       (info.st_mode & 077) == 0;
}

static int denials_open(uint64_t key, const char *suffix, int flags)
{
	char path[PATH_SIZE];
	if (!denials_find_path(key, suffix, path))
		return -1;
	return open(path, flags | O_RDONLY | O_NOFOLLOW | O_CLOEXEC, 0600);
}

static bool denials_touch(uint64_t key, const char *suffix, int flags)
{
	const int fd = denials_open(key, suffix, flags);
	return fd != -1 && close(fd) == 0;
}

bool denials_lock(const struct datastore_target *target)
{
	const int64_t deadline_ms = clock_mono_ms() + deadline_scale_ms(LOCK_LIMIT_MS);
	lock_fd = denials_open(denials_key(target, "", ""), ".lock", O_CREAT);
	while (lock_fd != -1 && flock(lock_fd, LOCK_EX | LOCK_NB) == -1) {
		if (clock_mono_ms() >= deadline_ms) {
			denials_unlock();
			return false;
		}
		usleep(LOCK_RETRY_US);
	}
	return true;
}

void denials_unlock(void)
{
	if (lock_fd != -1)
		close(lock_fd);
	lock_fd = -1;
}

static struct denials_pause *denials_find_pause(uint64_t key)
{
	VEC_FOREACH (struct denials_pause, known, &pauses) {
		if (known->key == key)
			return known;
	}
	VEC_ADD(&pauses, struct denials_pause, .key = key);
	return (struct denials_pause *)pauses.items + pauses.count - 1;
}

bool denials_forbid(uint64_t key)
{
	return clock_mono_ms() < denials_find_pause(key)->until_ms || denials_touch(key, "", 0);
}

void denials_note_rejection(uint64_t key)
{
	if (!denials_touch(key, "", O_CREAT))
		denials_find_pause(key)->until_ms = INT64_MAX;
}

void denials_note_refusal(uint64_t key)
{
	struct denials_pause *next = denials_find_pause(key);
	next->length_ms = MIN(MAX(next->length_ms * 2, PAUSE_FIRST_MS), PAUSE_MAX_MS);
	next->until_ms = clock_mono_ms() + next->length_ms;
}

void denials_note_interruption(uint64_t key)
{
	if (!denials_touch(key, ".interrupted", O_CREAT | O_EXCL))
		denials_note_rejection(key);
}

void denials_note_success(uint64_t key)
{
	char path[PATH_SIZE];
	denials_find_pause(key)->length_ms = 0;
	if (denials_find_path(key, ".interrupted", path))
		unlink(path);
}
