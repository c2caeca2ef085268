/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which page is on the wall. The timer shows only front pages and the page of all; keys reach the
 * others. While a cluster is not calm, only the most urgent ones have a turn, and the page of all
 * comes between them if they are more than CYCLE_FEW.
 *
 * While all are calm, up to CYCLE_FEW clusters follow each other; of more, the page of all comes back
 * between two; of more than CYCLE_MANY, it stays. Time is that of a clock that never steps. */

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
	bool is_chosen; /* by a key, so it stays for its turn */
	size_t round; /* how often the urgent clusters have had their turns */
};

/* What there is to show, for the calls below. */
struct cycle_scene {
	const struct world *world;
	struct arena *arena;
	bool ascii;
	struct matrix *matrix; /* for the pictures */
};

/* Begins with the first page that is wanted. */
void cycle_begin(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms);

/* Goes on where the time is up, or the page that is shown is not wanted any more. */
void cycle_tick(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms);

/* For keys: the next page, or the one before. */
void cycle_step(struct cycle *cycle, const struct cycle_scene *scene, bool forward, int64_t now_ms);

/* The first page of the next cluster, or of the one before. */
void cycle_step_cluster(struct cycle *cycle, const struct cycle_scene *scene, bool forward,
			int64_t now_ms);

/* The first page of a cluster, whatever was shown. */
void cycle_show(struct cycle *cycle, const struct cycle_scene *scene, size_t cluster,
		int64_t now_ms);
