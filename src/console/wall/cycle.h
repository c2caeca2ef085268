/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which page is on the wall: a turn for each page of each cluster, on a timer. Of up to CYCLE_FEW clusters one
 * follows the other; of more the page of all comes back between two; of more than CYCLE_MANY only those that
 * are not well have a turn. Time is that of a clock that never steps, and an argument. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "console/wall/page.h"

#define CYCLE_FEW  3
#define CYCLE_MANY 8

struct cycle {
	int64_t page_ms; /* how long a page has its turn; 0: until a key */
	bool paused;
	size_t page; /* index into wall_pages */
	size_t cluster; /* the one that is shown, or has the next turn after the page of all */
	int64_t since_ms; /* when it began */
};

/* The place that pages have in a picture: it depends on the cluster. */
typedef struct rect cycle_place(void *user, const struct picture *picture,
				const struct wall_page *page);

/* What there is to show, for the calls below. */
struct cycle_scene {
	const struct world *world;
	struct arena *arena;
	bool ascii;
	cycle_place *place;
	void *user;
	struct matrix *matrix; /* for the pictures */
};

/* Begins with the first page that is wanted. */
void cycle_begin(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms);

/* Goes on where the time is up, or the page that is shown is not wanted any more. */
void cycle_tick(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms);

/* The next page, or the one before. */
void cycle_step(struct cycle *cycle, const struct cycle_scene *scene, bool forward, int64_t now_ms);

/* The first page of the next cluster, or of the one before. */
void cycle_step_cluster(struct cycle *cycle, const struct cycle_scene *scene, bool forward,
			int64_t now_ms);

/* The first page of a cluster, whatever was shown. */
void cycle_show(struct cycle *cycle, const struct cycle_scene *scene, size_t cluster,
		int64_t now_ms);

/* Milliseconds until the next page has its turn, or -1 where none comes by itself. */
int64_t cycle_left_ms(const struct cycle *cycle, int64_t now_ms);

/* Which of the pages of its cluster is shown, from 1, and how many it has. */
size_t cycle_turn(const struct cycle *cycle, const struct cycle_scene *scene, size_t *count);
