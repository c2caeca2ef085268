/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the last half hour to the right of a matrix's nodes: each service's requests, errors and
 * latency, or else where each resource ran. */

#pragma once

#include "views/matrix_layout.h"

/* The headings, and the time axis if the header has a line for it. */
void matrix_trends_draw_header(const struct matrix *matrix, const struct matrix_layout *layout,
			       const struct world_cluster *wc, int64_t now_ms,
			       struct surface *surface);

/* Draws the trend of the layout's nth visible row. Returns false if it has none. */
bool matrix_trends_draw_row(const struct matrix *matrix, const struct matrix_layout *layout,
			    size_t n, const struct world_cluster *wc, int64_t now_ms,
			    struct surface *surface);
