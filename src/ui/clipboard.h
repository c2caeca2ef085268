/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies text to the clipboard of the person's own terminal, even through ssh, tmux and screen, by xterm's control
 * sequence OSC 52. Terminals do not answer to it. Pure. */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"

/* The limit of many terminals, in bytes of the text. */
#define CLIPBOARD_MAX 56000

/* The program between holter and the terminal, which needs a special form to pass the sequence on. */
enum clipboard_mode {
	CLIPBOARD_DIRECT = 0,
	CLIPBOARD_TMUX,
	CLIPBOARD_SCREEN,
	CLIPBOARD_NONE, /* a terminal without a clipboard */
};

/* From the environment: TERM, TMUX, STY; each may be NULL. */
enum clipboard_mode clipboard_mode(const char *term, const char *tmux, const char *sty);

/* Appends the bytes to send. False, with nothing appended, if the text is too long or there is no clipboard. */
bool clipboard_write(enum clipboard_mode mode, const char *text, struct bytes *out);
