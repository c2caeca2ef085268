/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The large tile of a cluster that is not well: its problem and what people lose in block letters, and the next step. */

#pragma once

#include <stdbool.h>

#include "report/tables/tile.h"
#include "ui/surface.h"

/* Lines of such a tile with the smallest block letters, and with two rows of large ones. */
#define CLUSTER_TILE_LEAST 6
#define CLUSTER_TILE_MOST  20

/* The tile must have a `brief`. False, and nothing is drawn: there is no room for block letters. */
bool cluster_tile_draw(const struct tile *tile, struct surface *surface, struct rect rect,
		       enum role role);
