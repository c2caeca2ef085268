/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests that interrupt nothing, run on the nodes themselves: whether each resource's agent accepts its parameters on each node where the
 * resource may run (validate-all), and whether each fencing device answers each node that may use it (monitor). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct arena;
struct checkup;
struct cluster;
struct engine;
struct io;
struct vec;

struct checkup_test {
	const char *node;
	const char *resource; /* the primitive's id */
	const char *agent;
	const char *const *argv; /* the command on the node; NULL: no test is possible */
	const char *why; /* the reason if `argv` is NULL */
};

/* Lists the tests in `out` (struct checkup_test), node by node, all in the arena. Words name nodes and resources; none: all. False with
 * `err` for an unknown name. Pure. */
bool checkup_list(const struct cluster *cluster, const char *const *words, size_t count,
		  struct arena *arena, struct vec *out, struct error *err);

/* Extracts the agent's error message from the output of a test, else returns all of it as one line. Pure; returns `out`, cleaned. */
char *checkup_text(const char *text, size_t len, char *out, size_t size);

struct checkup_options {
	struct io *io;
	struct engine *engine; /* of the cluster; it has been read */
	/* Called from the loop: `tested` for each test, with TRI_UNKNOWN if it could not run, and `why` if it did not pass; `done` after
	 * the last. */
	void (*tested)(void *user, const struct checkup_test *test, int8_t passed, const char *why);
	void (*done)(void *user);
	void *user;
};

/* Tests all nodes in parallel, with one test at a time on each. Borrows the tests. */
struct checkup *checkup_new(const struct checkup_options *options, const struct vec *tests);
void checkup_start(struct checkup *checkup);
void checkup_free(struct checkup *checkup); /* NULL is fine */
