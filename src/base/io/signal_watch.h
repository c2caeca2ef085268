/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Delivers signals to a loop, in the order in which they came. Use it instead of
 * qb_loop_signal_add(): Debian 11's libqb logs in its signal handler, and spins forever if the
 * signal interrupts another log call. libqb also leaks one that is queued when the loop stops. */

#pragma once

#include <qb/qbloop.h>

struct signal_watch;

typedef void (*signal_watch_fn)(void *user, int signal);

/* `signals` ends with 0, and must outlive the watch. None makes a read or write fail. */
struct signal_watch *signal_watch_new(qb_loop_t *loop, const int *signals, signal_watch_fn deliver,
				      void *user);

/* A signal without a watch gets its default action. Call it before qb_loop_destroy(). */
void signal_watch_free(struct signal_watch *watch);
