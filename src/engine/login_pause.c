/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts the rejections of a probe's login in a note, one byte for each. The note is in /tmp,
 * because a monitoring system starts a new holter for each check, often without a home directory. */

#include "engine/login_pause.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/files/whole_file.h"

/* pam_faillock allows three failures in 15 minutes, and fail2ban five in ten. */
#define FIRST_PAUSE_MS INT64_C(600000)
#define DOUBLINGS_MAX  7

#define LOCK_RETRY_MS 20

static int login_pause_open(const char *login_file, struct error *err)
{
	char directory[48];
	char path[96];
	struct stat info;
	snprintf(directory, sizeof(directory), "/tmp/holter-probes-%u", (unsigned)geteuid());
	snprintf(path, sizeof(path), "%s/probe-%016" PRIx64, directory,
		 whole_file_stamp(login_file));
	mkdir(directory, 0700);
	const bool is_private = lstat(directory, &info) == 0 && info.st_uid == geteuid() &&
				(info.st_mode & (S_IFMT | 077)) == S_IFDIR;
	const int note = is_private ? open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600) : -1;
	if (note == -1)
		error_set(err, "no login was attempted, because a rejection cannot be noted in %s",
			  directory);
	return note;
}

static int64_t login_pause_length_ms(off_t rejections)
{
	return FIRST_PAUSE_MS << MIN(rejections - 1, DOUBLINGS_MAX);
}

/* The text stays the same during a pause, so that a recording has it once. */
static bool login_pause_is_over(int note, struct error *err)
{
	struct stat info = { 0 };
	fstat(note, &info);
	if (info.st_size == 0)
		return true;
	const int64_t pause_ms = login_pause_length_ms(info.st_size);
	return clock_wall_ms() >= (int64_t)info.st_mtime * 1000 + pause_ms ||
	       error_set(err,
			 "the server rejected the login; holter tries again after %s, or when the "
			 "login file changes",
			 CLOCK_DURATION(pause_ms));
}

int login_pause_enter(const char *login_file, struct error *err)
{
	const int64_t deadline_ms = clock_mono_ms() + LOGIN_PAUSE_WAIT_MS;
	const int note = login_pause_open(login_file, err);
	if (note == -1)
		return -1;
	/* The other probe's server may hang, and that must not hide this one's state. */
	while (flock(note, LOCK_EX | LOCK_NB) == -1 && clock_mono_ms() < deadline_ms)
		poll(NULL, 0, LOCK_RETRY_MS);
	if (login_pause_is_over(note, err))
		return note;
	close(note);
	return -1;
}

void login_pause_begin(int note, struct error *err)
{
	/* Unlike a write, this works on a full disk. */
	if (ftruncate(note, lseek(note, 0, SEEK_END) + 1) == -1)
		error_set(err, "the server rejected the login: %s", strerror(errno));
	login_pause_is_over(note, err);
}

void login_pause_forget(int note)
{
	if (ftruncate(note, 0) == -1)
		return; /* the next pause is only longer */
}
