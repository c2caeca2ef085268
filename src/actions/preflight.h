/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks before a plan's first step that each node on which it runs a command has a verified host, so that a plan does not stop halfway
 * for lack of one. Each step is verified again when it runs. */

#pragma once

#include "actions/commands/plan.h"
#include "base/error.h"

struct engine;
struct io;
struct preflight;

struct preflight_options {
	struct io *io;
	const struct engine *engine;
	const struct plan *plan; /* borrowed */
	void (*done)(void *user,
		     const struct error
			     *err); /* once, from the loop; `err` is NULL if the plan may run */
	void *user;
};

struct preflight *preflight_new(const struct preflight_options *options);
void preflight_free(struct preflight *preflight); /* NULL is fine */
