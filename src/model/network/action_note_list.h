/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last actions that operators have run with holter. Pure. */

#pragma once

#include "model/action_note.h"

struct cluster;

struct action_notes {
	struct action_note *items; /* the newest first */
	size_t count;
};

/* `cluster` may be NULL. */
struct action_notes action_note_list(const struct cluster *cluster, struct arena *arena);

/* The action during which the configuration was last changed, or NULL. */
const struct action_note *action_note_list_at_last_change(const struct action_notes *notes,
							  const struct cluster *cluster);

/* The state that outlasts the notes (model/shared_state.h), or NULL. */
const struct shared_state *action_note_list_shared(const struct cluster *cluster,
						   int64_t watched_ms, struct arena *arena);
