/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Waits until a change of the CIB's configuration would abort no transition. After an abort, Pacemaker starts nothing until its
 * slowest operation has ended. */

#pragma once

#include <stdbool.h>

struct engine;
struct idle_wait;
struct io;

enum idle_wait_rule {
	IDLE_WAIT_ALWAYS = 0,
	/* For a job that confirms a fencing, since that transition may never end without it. */
	IDLE_WAIT_UNLESS_UNCLEAN,
	IDLE_WAIT_NEVER,
};

/* The callbacks are called from the loop, and must not free the wait. */
struct idle_wait_options {
	struct io *io;
	struct engine *engine;
	enum idle_wait_rule rule;
	void (*waits)(void *user,
		      const char *why); /* called again and again; it may cancel the wait */
	/* The controller cannot be asked, so the status decides. Not repeated until it has answered again. */
	void (*warns)(void *user, const char *text);
	void (*idle)(void *user); /* the change must follow at once */
	void *user;
};

struct idle_wait *idle_wait_new(const struct idle_wait_options *options);
void idle_wait_free(struct idle_wait *wait); /* NULL is fine */

/* Takes over what `other` knows, so that the pause after a refusal holds, and its warning is not repeated. */
void idle_wait_inherit(struct idle_wait *wait, const struct idle_wait *other);

void idle_wait_start(struct idle_wait *wait);
void idle_wait_cancel(struct idle_wait *wait);
bool idle_wait_is_running(const struct idle_wait *wait);
