/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Waits for the user's answer on the terminal without blocking the event loop. */

#include "cli/typed_answer.h"

#include <poll.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "base/attr.h"

#define LINE_MAX_BYTES 1024

bool typed_answer_is_possible(void)
{
	return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1;
}

static void typed_answer_stop_polling(struct typed_answer *answer)
{
	if (answer->polled)
		qb_loop_poll_del(answer->loop, STDIN_FILENO);
	answer->polled = false;
}

/* Passes on a complete line. False if there is none. */
static bool typed_answer_pass_line(struct typed_answer *answer)
{
	char line[LINE_MAX_BYTES + 1];
	const char *newline = answer->typed.data == NULL ? NULL : strchr(answer->typed.data, '\n');
	size_t len = newline == NULL ? 0 : (size_t)(newline - answer->typed.data);
	if (newline == NULL || len > LINE_MAX_BYTES)
		return false;
	memcpy(line, answer->typed.data, len);
	line[len] = '\0';
	bytes_consume(&answer->typed, len + 1);
	typed_answer_stop_polling(answer);
	answer->given(answer->user, line);
	return true;
}

static int32_t typed_answer_stdin_readable(int32_t fd, UNUSED int32_t revents, void *data)
{
	struct typed_answer *answer = data;
	char piece[LINE_MAX_BYTES];
	ssize_t n = read(fd, piece, sizeof(piece));
	if (n > 0)
		bytes_append(&answer->typed, piece, (size_t)n);
	if (typed_answer_pass_line(answer) || (n > 0 && answer->typed.len < LINE_MAX_BYTES))
		return 0;
	typed_answer_stop_polling(answer);
	answer->given(answer->user, NULL);
	return 0;
}

void typed_answer_await(struct typed_answer *answer)
{
	if (answer->polled)
		return;
	qb_loop_poll_add(answer->loop, QB_LOOP_HIGH, STDIN_FILENO, POLLIN, answer,
			 typed_answer_stdin_readable);
	answer->polled = true;
}

void typed_answer_await_anew(struct typed_answer *answer)
{
	tcflush(STDIN_FILENO, TCIFLUSH);
	bytes_reset(&answer->typed);
	typed_answer_await(answer);
}

void typed_answer_done(struct typed_answer *answer)
{
	typed_answer_stop_polling(answer);
	bytes_done(&answer->typed);
}
