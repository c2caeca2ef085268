/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/frame.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/bytes.h"

void frame_write(const char *data, size_t len)
{
	while (len > 0) {
		ssize_t done = write(STDOUT_FILENO, data, len);
		if (done == -1 && errno == EINTR)
			continue;
		if (done == -1)
			exit(EXIT_SUCCESS);
		data += done;
		len -= (size_t)done;
	}
}

/* In one write, since each one wakes sshd and becomes a packet. */
void frame_print(const char *data, size_t len)
{
	struct bytes frame = { 0 };
	bytes_printf(&frame, "%zu\n", len);
	if (len > 0)
		bytes_append(&frame, data, len);
	frame_write(frame.data, frame.len);
	bytes_done(&frame);
}

void frame_take_input(void)
{
	char nothing[256];
	ssize_t len = read(STDIN_FILENO, nothing, sizeof(nothing));
	if (len == 0 || (len == -1 && errno != EINTR && errno != EAGAIN))
		exit(EXIT_SUCCESS);
}
