/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The terminal as a device: taken without sharing O_NONBLOCK with the shell where that is possible, set to
 * raw keys, and given back from anywhere, also from a signal handler. One at a time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

/* Opens the terminal of standard output, not yet raw, and returns its descriptor (non-blocking, closed
 * on exec). -1 with `err` where there is none. */
int tty_open(struct error *err);

/* Ends what tty_open() began; gives the terminal back first where it was taken. */
void tty_close(int tty);

/* What has to be written to give the terminal back; copied, and cut at TTY_LEAVE_SIZE bytes. */
#define TTY_LEAVE_SIZE 256
void tty_set_leave(const char *bytes, size_t len);

/* Remembers the terminal's settings and makes it raw, but for the keys of signals. When it is taken
 * already only the latter. */
bool tty_take(int tty, struct error *err);

/* Writes the leave bytes, waiting at most a fraction of a second for a terminal that does not read,
 * and puts back what tty_take() found. Safe in a signal handler; nothing where nothing is taken. */
void tty_give_back(void);

/* Writes to a terminal that is taken, with the same patience. */
void tty_write(const char *bytes, size_t len);

/* The size in columns and rows: 80x24 where the terminal does not know. */
void tty_size(int tty, int *width, int *height);

/* True where the terminal has gone away. */
bool tty_is_gone(int tty);
