/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes an action's audit record to the cluster (model/action_note.h), so that other operators
 * see it. The lease cannot carry it: newer Pacemakers have none, and it ends before the outcome.
 * An action never fails for lack of this record. */

#pragma once

#include "model/action_note.h"

struct announcement;
struct engine;
struct io;
struct plan;
struct preview;

struct announce_options {
	struct io *io;
	const struct engine *engine;
	const struct plan *plan;
	const struct preview *preview; /* or NULL */
	const char *command;
	const char *reason; /* or NULL */
};

/* For an action that begins now. NULL if it changes nothing, or the cluster cannot keep its
 * record. The plan is borrowed. */
struct announcement *announce_new(const struct announce_options *options);

/* Each calls `done` from the loop, within a few seconds. In between, the note is renewed. */
void announce_begin(struct announcement *announcement, void (*done)(void *user), void *user);
void announce_end(struct announcement *announcement, enum note_outcome outcome, int64_t took_ms,
		  void (*done)(void *user), void *user);

void announce_free(struct announcement *announcement); /* NULL is fine */
