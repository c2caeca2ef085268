/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The request loop that the long-running workers on a node share. */

#include "helpers/worker.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "helpers/as_root.h"
#include "helpers/frame.h"

bool worker_is_wanted(int argc, char **argv)
{
	return argc > 1 && strcmp(argv[1], CHANNEL_REPEAT) == 0;
}

void worker_run(enum channel_reply (*answer)(void *user, struct bytes *out), void *user,
		unsigned limit_s)
{
	do {
		struct bytes output = { 0 };
		struct bytes reply = { 0 };
		alarm(limit_s);
		const enum channel_reply code = answer(user, &output);
		alarm(0);
		bytes_printf(&reply, "%c", (char)code);
		if (code != CHANNEL_DECLINED && output.len > 0)
			bytes_append(&reply, output.data, output.len);
		bytes_done(&output);
		frame_print(reply.data, reply.len);
		bytes_done(&reply);
	} while (getchar() != EOF);
}

/* sudo would inherit the alarm. */
void worker_as_root(int argc, char **argv)
{
	const unsigned left_s = alarm(0);
	as_root(argc, argv);
	alarm(left_s);
}
