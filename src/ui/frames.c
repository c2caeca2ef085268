/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/frames.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/mem.h"

#define PUMP_BYTES 65536 /* at most in one turn of the loop */

bool frames_open(struct frames *frames, struct error *err)
{
	frames->sent = 0;
	frames->fd = memfd_create("holter-frames", MFD_CLOEXEC);
	if (frames->fd == -1)
		return error_set(err, "cannot create the frame buffer: %s", strerror(errno));
	return true;
}

void frames_close(struct frames *frames)
{
	if (frames->fd != -1)
		close(frames->fd);
	frames->fd = -1;
}

off_t frames_size(const struct frames *frames)
{
	struct stat st;
	return fstat(frames->fd, &st) == 0 ? st.st_size : 0;
}

void frames_write(struct frames *frames, const char *bytes, size_t len)
{
	if (write(frames->fd, bytes, len) != (ssize_t)len)
		die("cannot write a frame: %s", strerror(errno));
}

void frames_cut(struct frames *frames, off_t from)
{
	if (ftruncate(frames->fd, from) == -1 || lseek(frames->fd, from, SEEK_SET) == -1)
		die("cannot clear the frame buffer: %s", strerror(errno));
}

/* Returns how long the bytes are then. */
static size_t squeeze(char *bytes, size_t len, const char *first, const char *then)
{
	size_t first_len = strlen(first);
	size_t then_len = strlen(then);
	const char *end = bytes + len;
	char *out = bytes;
	for (const char *p = bytes; p < end;) {
		if ((size_t)(end - p) >= first_len + then_len && memcmp(p, first, first_len) == 0 &&
		    memcmp(p + first_len, then, then_len) == 0)
			p += first_len;
		else
			*out++ = *p++;
	}
	return (size_t)(out - bytes);
}

void frames_squeeze(struct frames *frames, off_t from, const char *first, const char *then)
{
	assert(from >= frames->sent);
	size_t len = (size_t)(frames_size(frames) - from);
	char *bytes = xreallocarray(NULL, len + 1, 1);
	if (pread(frames->fd, bytes, len, from) != (ssize_t)len)
		die("cannot read a frame: %s", strerror(errno));
	size_t left = squeeze(bytes, len, first, then);
	if (left < len) {
		frames_cut(frames, from);
		frames_write(frames, bytes, left);
	}
	free(bytes);
}

enum term_pump frames_pump(struct frames *frames, int out)
{
	char buffer[PUMP_BYTES];
	off_t size = frames_size(frames);
	if (frames->sent < size) {
		ssize_t have = pread(frames->fd, buffer, sizeof(buffer), frames->sent);
		ssize_t n = have <= 0 ? have : write(out, buffer, (size_t)have);
		if (n > 0)
			frames->sent += n;
		else if (n == 0 || (errno != EAGAIN && errno != EINTR))
			return TERM_PUMP_LOST;
	}
	if (frames->sent < size)
		return TERM_PUMP_MORE;
	frames->sent = 0;
	if (size > 0)
		frames_cut(frames, 0);
	return TERM_PUMP_DONE;
}
