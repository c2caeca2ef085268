/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The overview's list of problems: causes, with what follows from each folded under it. The first one is in a frame. The selected one
 * shows its evidence and the next command; all do where there is room, except mere risks. */

#pragma once

#include "ui/keyset.h"
#include "ui/list.h"
#include "ui/page.h"
#include "views/view.h"

/* Zero-initialise to begin. */
struct overview_problems {
	struct list_state list;
	struct page page;
	size_t *causes; /* indices of the problems that nothing else explains */
	size_t count;
	bool idle; /* the selected row is elsewhere */
	/* Lines that it leaves to what stands below where that costs no more than evidence: to all of it, or at least to the
	 * nodes. */
	int below;
	int below_least;
	bool framed; /* the first problem has a frame, whose bottom is an empty line of the page */
	bool unproved; /* drawn without evidence */
	size_t proofs; /* lines of evidence that the page has */
	struct keyset
		unfolded; /* causes of which all is shown: what follows, and each that is alike */
	const struct world_cluster *wc; /* that is being drawn */
	bool recovering; /* Pacemaker is at work on something there */
	size_t capacity;
	size_t *lines; /* the line of the page on which each begins, and the page's end */
	struct rect seen; /* where they were drawn last */
};

void overview_problems_done(struct overview_problems *state);

/* Draws into the top of the rectangle and returns the lines that it took. The frame is in the columns beside the rectangle. */
int overview_problems_draw(struct overview_problems *state, const struct world_cluster *wc,
			   int64_t now_ms, struct surface *surface, struct rect rect);

/* The selected problem, or nothing. */
void overview_problems_selected(struct overview_problems *state, const struct world_cluster *wc,
				struct subject *out);

enum view_result overview_problems_key(struct overview_problems *state,
				       const struct world_cluster *wc, const struct key *key);
