/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tries a step for other nodes, each on a separate copy of the CIB, while the preview of the plan continues. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct io;
struct others;
struct step;
struct transition;
struct vec;

struct other_node {
	const char *node;
	const struct transition *transition; /* the scheduler's first reaction to that */
};

struct alternatives_options {
	struct io *io;
	const char *host; /* where the tools run; NULL: on this machine */
	const char *cib; /* before the step */
	size_t len;
	const struct step *step;
	struct arena *arena; /* of the results */
	struct vec *found; /* of struct other_node */
	void (*done)(void *user); /* all have been tried; alternatives_free() may be called then */
	void *user;
};

/* All but `cib` is borrowed until it is done. NULL: not possible. */
struct others *alternatives_new(const struct alternatives_options *options);
bool alternatives_are_done(const struct others *others);
void alternatives_free(struct others *others); /* NULL is fine */
