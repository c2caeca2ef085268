/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A grid of tiles, as large as their place allows. Where all fit, each keeps its place, which people learn;
 * where they do not, the bad ones come first, and the last tile says how many are missing. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "console/wall/page.h"
#include "report/tables/tile.h"
#include "ui/surface.h"

struct tile_list {
	struct tile *items;
	size_t count;
	/* Tiles are at least so wide: TILE_NAMED for a name and a state, TILE_TOLD for its text beside them. */
	int width;
	bool quiet; /* nothing in block letters: they say what is wrong, and that stands above */
};

#define TILE_NAMED 24
#define TILE_TOLD  76

/* Lines that all of them need at least in so many columns. */
int tiles_height(const struct tile_list *list, int width);

/* Whether the rectangle has a place for each. */
bool tiles_fit(const struct tile_list *list, int width, int height);

/* Draws them and returns the lines that they took. */
int tiles_draw(const struct tile_list *list, struct surface *surface, struct rect rect);

/* One cluster, with the age of what is wrong. */
struct tile tiles_cluster(const struct picture *picture, size_t cluster);

/* All clusters. */
struct tile_list tiles_clusters(const struct picture *picture);
