/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The overview's grid of services and resources by node, as a table for a report or a page. */

#pragma once

#include "model/world.h"
#include "report/grid.h"

#define NODE_GRID_COLUMNS_MOST 8

/* It has no rows if there is nothing to show. Its note counts the rows and nodes that have no room,
 * which are the healthiest. `links` are those of a page, or NULL. Its columns live in the arena. */
struct grid node_grid_make(const struct world_cluster *wc, size_t nodes_most,
			   const struct html_links *links, int64_t now_ms, struct arena *arena);
