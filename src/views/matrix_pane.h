/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The matrix on the overview, with a selection: a node in the header, a row's label, or a cell. */

#pragma once

#include "ui/list.h"
#include "views/matrix_layout.h"
#include "views/view.h"

/* Zero-initialize. */
struct matrix_pane {
	struct matrix matrix;
	struct matrix_layout layout; /* of the last frame; its rows may be gone */
	struct list_state list; /* the header, and then the rows */
	uint64_t followed; /* the build in which the selection was last found */
	bool is_ranked; /* the order of the rows in `list` */
	char *column; /* the name of the selected one; NULL: the first */
	bool is_on_label;
	bool has_arrows; /* the user has moved into it, so left and right stay in it */
};

void matrix_pane_done(struct matrix_pane *pane);

/* Call it before the others, in each frame and for each key. */
void matrix_pane_update(struct matrix_pane *pane, const struct world_cluster *wc, int64_t now_ms);

/* Without `focus`, nothing is shown selected. */
void matrix_pane_draw(struct matrix_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		      struct surface *surface, struct rect rect, bool focus);

/* Moves the selection. Ignores left and right at the edges, where they lead to the next view. */
enum view_result matrix_pane_key(struct matrix_pane *pane, const struct key *key);

struct subject matrix_pane_subject(const struct matrix_pane *pane, const struct world_cluster *wc);
