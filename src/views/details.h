/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A page with everything that is known of one entity; for a resource, also why it runs where it
 * does or does not. Data that the readings lack is asked for while the page is shown. */

#pragma once

#include "views/view.h"

/* Draws the beginning of the selected row's page below the table or at its right, if there is room. */
void details_beside(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		    struct surface *surface, struct rect rect, struct rect table);

/* Draws the beginning of an entity's page below the first line of `rect`, if there is room. It
 * omits problems, which are listed above it. */
void details_below(const struct subject *subject, const struct world_cluster *wc, int64_t now_ms,
		   struct surface *surface, struct rect rect);

struct dry_run_query;
struct dry_run_result;

/* In these, `state` is that of details_view. */

/* Gives the next frame the result for what the last one wanted. It is borrowed, and may be NULL. */
void details_set_dry_run(void *state, const struct dry_run_result *result);

/* The dry run that the view has wanted since details_set_dry_run(). */
const struct dry_run_query *details_wanted_dry_run(const void *state);
