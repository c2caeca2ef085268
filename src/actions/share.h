/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a change of the shared state (model/shared_state.h) to the cluster. */

#pragma once

#include "model/shared_state.h"

struct engine;
struct io;
struct share;

struct share_options {
	struct io *io;
	const struct engine *engine;
	struct shared_change change; /* borrowed */
	bool has_acted; /* this login has just changed the cluster */
	/* Called once from the loop, and may free the share. `failure` is NULL if the cluster has
	 * the change. */
	void (*done)(void *user, const char *failure);
	void *user;
};

struct share *share_begin(const struct share_options *options);
void share_free(struct share *share); /* NULL is fine */
