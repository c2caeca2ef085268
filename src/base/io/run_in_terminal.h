/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lends our terminal to another holter until that ends. It is no job: it has no deadline, and the user ends it. */

#pragma once

#include <qb/qbloop.h>

#include "base/error.h"

struct lent;

/* Starts this program with these words (NULL-terminated; the first is its name). Calls `ended` once from the loop with its exit
 * status, or 128 and the signal, and with its standard error; the struct is freed by then. NULL with `err` if it cannot be started.
 * It gets the passwords of `logins`, as for password_loan_open(). */
struct lent *run_in_terminal_begin(qb_loop_t *loop, const char *const *argv,
				   const char *const *logins,
				   void (*ended)(void *user, int status, const char *words),
				   void *user, struct error *err);

/* Ends the program without calling `ended`. NULL is fine. */
void run_in_terminal_cancel(struct lent *lent);
