/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of services with their availability strips, for the console and the wall. */

#pragma once

#include "views/table_pane.h"

/* Free the pane with table_pane_done(). */
void service_list_init(struct table_pane *pane);

/* As table_pane_draw(). There are strips only if wc->day has been read from a recording. */
void service_list_draw(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		       struct surface *surface, struct rect rect, bool focus);
