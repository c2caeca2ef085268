/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A page of the wall: what is shown below the band. Adding one
 * is one file and one row in list.h. Pages read the picture, write only inside their rectangle, hold no state
 * and never fail. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "model/world.h"
#include "report/tables/matrix.h"
#include "ui/surface.h"

/* What a page is drawn from. */
struct picture {
	const struct world *world;
	size_t cluster; /* the one that the page is of; 0 for a page of all */
	struct arena *arena; /* of this frame */
	bool ascii; /* of the surface */
	struct matrix *matrix; /* keeps the last cluster's grid from frame to frame */
	size_t round; /* counts up on a timer, for lists that do not fit */
};

struct wall_page {
	const char *name; /* "services" */
	const char *title; /* on the title line: "Services" */
	const char *help; /* what it shows, one sentence */
	bool of_all; /* one for all clusters, and not one for each */
	bool (*is_wanted)(const struct picture *picture); /* it has something to show */
	void (*draw)(const struct picture *picture, struct surface *surface, struct rect rect);
};

/* The table of list.h, in the order of their turns. */
extern const struct wall_page *const wall_pages[];
extern const size_t wall_page_count;

/* The cluster of the picture, or NULL where there is none. */
static inline const struct world_cluster *picture_cluster(const struct picture *picture)
{
	return picture->cluster < picture->world->count
		       ? &picture->world->clusters[picture->cluster]
		       : NULL;
}

/* How long something has been so: whole minutes after the first, which do not tick. "" where that is not known,
 * or lies ahead since the clock was set back. */
const char *wall_age(int64_t since_ms, int64_t now_ms, struct arena *arena);
