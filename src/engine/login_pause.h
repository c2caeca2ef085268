/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the probes from locking an account. After a rejection, no holter of this user on this host
 * tries that login file again for ten minutes, and twice as long after each further one. A change
 * of the file ends the pause. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

/* The longest that login_pause_enter() blocks. */
#define LOGIN_PAUSE_WAIT_MS 3000

/* Waits for the result of another probe with the same file. Returns the descriptor of the file's
 * note; -1 with `err` if the login must not be attempted. */
int login_pause_enter(const char *login_file, struct error *err);

/* Begins a pause, and says so in `err`. */
void login_pause_begin(int note, struct error *err);

/* The login was accepted, so the next pause is a short one again. */
void login_pause_forget(int note);
