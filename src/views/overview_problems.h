/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The overview's list of incidents and notices, each with its other roots and effects folded under it. The first one is in a frame. The selected one
 * shows its evidence and the next command; all do where there is room, except mere risks. */

#pragma once

#include "base/vec.h"
#include "ui/keyset.h"
#include "ui/list.h"
#include "ui/page.h"
#include "views/view.h"

/* Zero-initialise to begin. */
struct overview_problems {
	struct list_state list;
	struct page page;
	struct overview_row *rows; /* made anew for each frame and key */
	size_t count;
	bool idle; /* the selected row is elsewhere */
	int reserved; /* lines that it leaves to the grid, where that costs only a card's extras */
	bool framed; /* the first problem has a frame, whose bottom is an empty line of the page */
	struct keyset unfolded; /* items whose roots and effects are all shown */
	const struct world_cluster *wc; /* that is being drawn */
	size_t capacity;
	size_t *lines; /* the line of the page on which each begins, and the page's end */
	struct rect seen; /* where they were drawn last */
	struct vec items; /* struct overview_row: one for each item, folded */
	struct live_incidents *listed; /* the poll that `items` borrows from */
};

/* Whether the problems may be of another poll than at the last call. Each poll has its own incidents,
 * so `seen` keeps a reference to them, which the caller drops in the end. It begins as NULL. */
bool overview_problems_note_poll(struct live_incidents **seen, const struct problems *problems);

void overview_problems_done(struct overview_problems *state);

/* Draws into the top of the rectangle and returns the lines that it took. The frame is in the columns beside the rectangle. */
int overview_problems_draw(struct overview_problems *state, const struct world_cluster *wc,
			   int64_t now_ms, struct surface *surface, struct rect rect);

/* The selected problem, the incident if it has none, or nothing. */
void overview_problems_selected(struct overview_problems *state, const struct world_cluster *wc,
				struct subject *out);

enum view_result overview_problems_key(struct overview_problems *state,
				       const struct world_cluster *wc, const struct key *key);
