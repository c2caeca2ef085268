/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Waits until a change of the CIB's configuration would abort no transition. After an abort, Pacemaker starts nothing until its
 * slowest operation has ended. */

#pragma once

#include <stdbool.h>

struct engine;
struct idle_wait;
struct io;

/* The callbacks are called from the loop, and must not free the wait. */
struct idle_wait_options {
	struct io *io;
	struct engine *engine;
	void (*waits)(void *user,
		      const char *why); /* called again and again; it may cancel the wait */
	void (*idle)(void *user); /* the change must follow at once */
	void *user;
};

struct idle_wait *idle_wait_new(const struct idle_wait_options *options);
void idle_wait_free(struct idle_wait *wait); /* NULL is fine */

void idle_wait_start(struct idle_wait *wait);
void idle_wait_cancel(struct idle_wait *wait);
bool idle_wait_is_running(const struct idle_wait *wait);
