/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the terminal over to a question. The loop stands still meanwhile, and so does the monotonic
 * clock, so the wait counts toward no deadline. */

#pragma once

#include <poll.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/attr.h"

struct io;

/* Allows prompts if standard input and standard error are a terminal. */
void tty_prompt_enable(void);
bool tty_prompt_is_enabled(void);

/* Long enough to find all nodes. */
#define TTY_PROMPT_WINDOW_MS 15000

/* Allows prompts only for this long from now: a holter that watches must not stop for one later. */
void tty_prompt_set_window(int64_t ms);

/* A full screen that has to make way. */
struct tty_prompt_screen {
	void (*suspend)(void *user);
	void (*resume)(void *user);
	void *user;
};

/* Zeroed: there is none. */
void tty_prompt_set_screen(struct tty_prompt_screen screen);

/* The user has begun to work with that screen, so Ctrl-C at a prompt returns to it. Until then, it
 * ends holter. */
void tty_prompt_note_key(void);

/* An action may prompt outside the window, since the user has just confirmed it. */
bool tty_prompt_is_possible(bool is_for_action);

/* Each prompt is between these two. Signals wait until the terminal is as it was. */
void tty_prompt_begin(bool echoes);
void tty_prompt_end(void);

void tty_prompt_print(const char *format, ...) PRINTF_LIKE(1, 2);

/* Replaces what could control the terminal, except for tabs and line ends. `text[len]` is NUL. */
void tty_prompt_clean(char *text, size_t len);

/* Lets another process group read the terminal. */
void tty_prompt_hand_over(pid_t group);

/* Reads it here again, and discards what was typed so far. */
void tty_prompt_take_back(bool echoes);

#define TTY_PROMPT_FDS_MAX 3

/* As poll(2), and keeps the streams of `io` alive. False if the user has canceled or walked away,
 * which also closes the window. */
bool tty_prompt_wait(struct io *io, struct pollfd *fds, size_t count);

/* Waits in that way for a line, and returns as read(2) does. A line reopens the window, since the
 * answer may have to be corrected. */
ssize_t tty_prompt_read(struct io *io, char *line, size_t size);

/* Cancels as Ctrl-C does. */
void tty_prompt_interrupt(void);
