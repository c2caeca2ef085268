/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where a person is and has been: a trail that is walked back and forward, as in a web browser. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/subject.h"

#define TRAIL_MAX 32

struct trail_entry {
	size_t view; /* index into views */
	struct subject
		subject; /* what the view was opened for; SUBJECT_NONE for a view of everything */
	/* To come back to, as it was when the place was left: */
	char *row; /* key of the selected row; NULL: none */
	size_t top; /* first line of a text page that was seen */
};

struct trail {
	struct trail_entry items[TRAIL_MAX];
	size_t count;
	size_t at;
	unsigned opened; /* how often another place was gone to */
};

/* A trail that begins at a view. trail_done() gives back the memory. */
void trail_init(struct trail *trail, size_t view);
void trail_done(struct trail *trail);

/* Where one is. */
struct trail_entry *trail_here(struct trail *trail);

/* Goes to a new place, behind which the trail ends; of one that is too long the beginning is forgotten.
 * False, and nothing done, where that is here. */
bool trail_go(struct trail *trail, size_t view, const struct subject *subject);

/* One step along the trail. False at its ends. */
bool trail_back(struct trail *trail);
bool trail_forward(struct trail *trail);
