/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out whether somebody else has changed a cluster's configuration since a view of it was opened: an action from that view may be
 * meant for another state. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"

struct cluster;
struct display;
struct engine;
struct world;

/* For one cluster. Pure. Zero-initialise it. */
struct change_by_others {
	bool known; /* a configuration was read; the newest one has: */
	int64_t admin_epoch;
	int64_t epoch;
	bool changed; /* by others, since the view was opened */
	bool again; /* more than once: a CIB names only its last author */
	int64_t noticed_ms; /* the last such change, monotonic; set by changes_by_others_check() */
	char last[512]; /* author and time of the last change, cleaned */
};

/* Call it when a view of this cluster was opened (NULL: nothing was read yet). */
void change_by_others_open(struct change_by_others *others, const struct cluster *cluster);

/* Checks the newest configuration (NULL: none). `own`: the changes since the last call are this console's. */
void change_by_others_check(struct change_by_others *others, const struct cluster *cluster,
			    bool own);

/* Writes the warning; "" if there is none. Returns `out`. */
char *change_by_others_text(const struct change_by_others *others, char *out, size_t size);

/* For every cluster of a display. Zero-initialise it. */
struct changes_by_others {
	struct vec clusters; /* of struct change_by_others */
	unsigned opened; /* number of the view's opening, and its cluster */
	size_t opened_cluster;
	unsigned listing; /* of the world: if it differs, the indices stand for other clusters */
	/* the cluster that a step of this console has changed, until it is read again; NULL: none */
	const struct engine *changed;
	int64_t changed_ms; /* time of that step, monotonic */
};

/* Checks the newest configurations. `opened`: number of the view's opening; `acting`: where a step of this console is running (NULL:
 * nowhere). */
void changes_by_others_check(struct changes_by_others *seen, struct display *display,
			     const struct world *world, unsigned opened,
			     const struct engine *acting);

/* Call it when a step of this console has changed the engine's cluster. */
void changes_by_others_note_own(struct changes_by_others *seen, const struct engine *engine);

/* Call it when the operator has confirmed or canceled a dialog, and so has seen the warning. */
void changes_by_others_dismiss(struct changes_by_others *seen, struct display *display,
			       const struct engine *engine);

/* Writes the warning for the cluster of an engine; "" if there is none. Returns `out`. */
char *changes_by_others_text(const struct changes_by_others *seen, struct display *display,
			     const struct engine *engine, char *out, size_t size);
