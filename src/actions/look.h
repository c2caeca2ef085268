/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a command that changes nothing, so that a person can read its output. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct engine;
struct io;
struct look;

struct look_options {
	struct io *io;
	const struct engine *engine; /* of the cluster */
	bool is_simulated; /* no node is real */
	void (*ended)(void *user); /* called from the loop */
	void *user;
};

/* Runs `argv` on `node`; NULL: on the host that Pacemaker is read from. If the cluster is read from a file, only
 * tools that read its CIB can run. Returns NULL with `err` if it cannot run. */
struct look *look_begin(const struct look_options *options, const char *node,
			const char *const *argv, struct error *err);

/* Cancels the command if it still runs. NULL is fine. */
void look_free(struct look *look);

bool look_is_running(const struct look *look);

/* Returns the output so far, which is not cleaned. */
const char *look_text(const struct look *look, size_t *len);

/* Returns the error in one line, or NULL if there is none. */
const char *look_error(const struct look *look);
