/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The parts of a page about clusters, each in a file of its own. */

#pragma once

#include <stdbool.h>
#include <stdio.h>

#include "base/arena.h"
#include "model/world.h"
#include "report/html_links.h"

struct day;
struct day_entity;
struct day_trends;

/* The top of the page: the problem in one sentence, its effect on users, the cluster's reaction and the next step, in
 * the words of the console. `details` is the id of the section on the same page that lists all problems. */
void html_now(FILE *out, const struct world_cluster *wc, const struct html_links *links,
	      int64_t now_ms, const char *details, struct arena *arena);

/* The same for several clusters: the worst, with a link to `href` (escaped for an attribute), or that all are OK. */
void html_now_several(FILE *out, const struct world *world, size_t worst, const char *href,
		      struct arena *arena);

/* The state of each entity of a kind, as tiles. */
void html_tiles(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		enum html_kind kind, int64_t now_ms, struct arena *arena);

/* A tile for each cluster, with a link to its entry in `hrefs` (escaped for an attribute). `order` has the clusters' indices. */
void html_cluster_tiles(FILE *out, const struct world *world, const size_t *order,
			const char *const *hrefs, struct arena *arena);

/* The recorded part of an entity's last 30 days: a bar (SVG), its availability and the longest
 * outage. A piece with an interruption links to its incident. Writes nothing if `entity`
 * is NULL. */
void html_month(FILE *out, const struct day *month, const struct html_links *links,
		const struct day_entity *entity);

/* The interruptions of an entity, newest first. */
void html_month_list(FILE *out, const struct day *month, const struct html_links *links,
		     const char *kind, const char *name);

/* Explains the pieces of these bars; writes nothing if there are none. */
void html_month_legend(FILE *out, const struct day *month);

/* html_trends.c: a row of charts for each service whose requests are known; nothing after a single reading. */
void html_trends(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		 int64_t now_ms, struct arena *arena);

/* The same for the last half hour and the last day of one service. */
void html_trends_of_service(FILE *out, const struct world_cluster *wc, const char *service,
			    int64_t now_ms, struct arena *arena);

/* The same for these trends, which have one period. */
void html_trends_of(FILE *out, const struct day_trends *trends, struct arena *arena);

/* Whether there are events, or a note on the sources that would have reported them. */
bool html_has_events(const struct world_cluster *wc);

/* The events, newest first, as in `holter events`: a line for each group, with its events folded below. */
void html_events(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		 int64_t now_ms, struct arena *arena);

/* html_path.c: a term and its definition with the path of a service; nothing if that is NULL or has none. */
void html_path(FILE *out, const struct world_cluster *wc, const char *service, struct arena *arena);

/* The same with the path of each service that is down, beginning with that of the first problem. */
void html_path_of_outages(FILE *out, const struct world_cluster *wc, struct arena *arena);
