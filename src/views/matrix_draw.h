/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws a matrix, for the overview and the wall. A frame costs as much as its visible rows have
 * cells. */

#pragma once

#include "views/matrix_layout.h"

/* A word that is longer than its column goes on into empty cells, but not into the `selected`
 * column, which may be MATRIX_NONE. With `is_large`, critical cells are filled. */
void matrix_draw(const struct matrix *matrix, const struct matrix_layout *layout,
		 const struct world_cluster *wc, int64_t now_ms, uint32_t selected, bool is_large,
		 struct surface *surface);
