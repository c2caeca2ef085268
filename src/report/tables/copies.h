/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How screens show a backend or server that several HAProxy instances have (model/merged.h): as its
 * worst copy, with the traffic of all, and with the instances that disagree. */

#pragma once

#include "base/vec.h"
#include "model/merged.h"
#include "report/tables/request_rates.h"
#include "report/tables/table.h"

/* The backend that a row of cluster.proxies is. */
const struct cluster_service *copies_service(const struct cluster *cluster,
					     const struct cluster_proxy *backend);

/* Whether only one HAProxy has the row. */
bool copies_is_single(const struct cluster *cluster, const struct merged_row *row);

/* The copy that stands for a row: the worst one, and of equal backends the busiest that a VIP leads to. */
const struct cluster_proxy *copies_shown(const struct world_cluster *wc,
					 const struct merged_row *row);

/* The instances that have the row in the state of that copy: "only lb1", "all but lb2", "2 of 5".
 * Empty if all agree. `scratch` as for a getter. */
struct field copies_dissent(const struct world_cluster *wc, const struct merged_row *row,
			    char *scratch);

/* What became of the recent requests to a backend, in all instances. */
struct request_rates copies_rates(const struct world_cluster *wc, const struct merged_row *backend);

/* The sum of old_sessions_to_show(), which is negative if any is. */
int32_t copies_old_sessions(const struct cluster *cluster, const struct merged_row *row);

/* The subject of that copy, with `is_merged` set if there are others. */
void copies_subject(const struct world_cluster *wc, const struct merged_row *row,
		    struct subject *out);

/* The row of a subject that has `is_merged`, else NULL. Searches all backends and servers. */
const struct merged_row *copies_find(const struct world_cluster *wc, const struct subject *subject);

/* Appends the struct subject of each copy of such a subject, or else the subject itself. */
void copies_expand(const struct world_cluster *wc, const struct subject *subject, struct vec *out);
