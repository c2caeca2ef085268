/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The terminal: with its keys (ui/term_keys.h) the only user of curses, which never writes to it. curses writes
 * each frame into a file in memory, and term_pump() moves the bytes to the terminal without waiting, so that a
 * terminal that nobody reads (Ctrl-S, a stalled ssh) never stops the program. The caller's loop does
 *
 *   term_fd_in() readable:   while (term_read_key(…)) …; if (term_is_lost(…)) leave
 *   something changed:       term_blit(…), then term_pump(…)
 *   term_pump() says more:   call it again when term_fd_out() is writable
 *   SIGWINCH:                term_resize(…), draw
 *   SIGTSTP:                 term_suspend(…), raise(SIGSTOP)
 *   SIGCONT:                 term_resume(…), draw
 *
 * Ctrl-C and Ctrl-Z stay signals; the caller handles SIGINT, SIGTERM, SIGTSTP and SIGWINCH. One terminal
 * at a time. setlocale(LC_ALL, "") comes first. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "ui/frames.h"
#include "ui/key.h"
#include "ui/surface.h"
#include "ui/theme.h"

struct terminal;

/* Takes the terminal of standard output, and the keys from it too, so that standard input may be a file.
 * NULL with `err` where there is none, or one that cannot place its cursor (TERM=dumb). */
struct terminal *term_open(struct error *err);

/* Gives the terminal back as it was found. What had not left yet is dropped. NULL is fine. */
void term_close(struct terminal *term);

/* Gives the terminal back from anywhere, also from a signal handler or die(); does nothing where none is
 * open. Waits at most a fraction of a second for a terminal that does not read. */
void term_restore_emergency(void);

/* To be watched for reading; to be watched for writing while term_pump() says so. They differ. */
int term_fd_in(const struct terminal *term);
int term_fd_out(const struct terminal *term);

/* The size, as term_open() or term_resize() found it. */
void term_size(const struct terminal *term, int *width, int *height);

/* True where locale or terminal cannot show more than ASCII: the surface should be so too. */
bool term_wants_ascii(const struct terminal *term);

/* True where the terminal has at least eight colours; without them a theme shows its attributes only,
 * so that theme_mono is the one to take. */
bool term_has_color(const struct terminal *term);

/* Asks the terminal for the colour of its ground, once; waits for nothing. */
void term_ask_ground(struct terminal *term);

/* What is known of its ground: the answer, which comes with the keys or never; before that what the environment says
 * (COLORFGBG). */
enum ground term_ground(const struct terminal *term);

/* How roles look from the next frame on. The theme is copied. Never changes the terminal's palette. */
void term_set_theme(struct terminal *term, const struct theme *theme);

/* Has the next frame sent whole: something else has written on the terminal. */
void term_repaint(struct terminal *term);

/* Makes the surface the next frame. False, and nothing done, while the last one has not left whole. */
bool term_blit(struct terminal *term, const struct surface *surface);

/* Rings the bell, or flashes where the terminal has none, with the bytes of the next frame. */
void term_bell(struct terminal *term);

/* Puts a text on the clipboard of the terminal (ui/clipboard.h), with the bytes of the next frame. False where it has none, or
 * the text is too long. */
bool term_copy(struct terminal *term, const char *text);

/* Whether the terminal tells of the mouse and so selects no text with it. Where it can tell of none that stays false. */
void term_take_mouse(struct terminal *term, bool take);
bool term_takes_mouse(const struct terminal *term);

enum term_pump term_pump(struct terminal *term);

/* The next key that was typed. False where there is none now. A lone Esc is known 25 ms after it. */
bool term_read_key(struct terminal *term, struct key *out);

/* True once the terminal has gone away: its keys have ended. */
bool term_is_lost(const struct terminal *term);

/* Asks the terminal for its size. The next frame is drawn from nothing. */
void term_resize(struct terminal *term);

/* Gives the terminal to the shell, and takes it back. A resume without a suspend is fine: it sets the
 * terminal up again after a SIGSTOP that nobody saw. */
void term_suspend(struct terminal *term);
void term_resume(struct terminal *term);

/* term_suspend() for another full-screen program: the picture stays until that one draws. */
void term_hand_over(struct terminal *term);
