/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gathers a service's trend from what a cluster's world has: the counts of its request meter and
 * its recording, and the outages and actions of the incident record. Pure. */

#pragma once

#include "model/trend.h"
#include "model/world.h"

struct map;

/* Fills an empty trend (trend_make()) for a backend or resource, by its name in the levels. A
 * resource has only marks. `current` is known only while the counters are being read. */
void service_trend_fill(struct trend *trend, const struct world_cluster *wc, const char *service,
			int64_t now_ms);

/* Only the counts of that, and only its marks, which search the costs of all services. */
void service_trend_count(struct trend *trend, const struct world_cluster *wc, const char *service,
			 int64_t now_ms);
void service_trend_mark_outages(struct trend *trend, const struct world_cluster *wc,
				const char *service, int64_t now_ms);

/* Adds each service that has such a mark in this time, in one pass. `down` borrows the names. */
void service_trend_find_down(struct map *down, const struct world_cluster *wc, int64_t from_ms,
			     int64_t to_ms, int64_t now_ms);

/* Marks the start of each operator's action on the cluster, for a time axis. */
void service_trend_mark_actions(struct trend *trend, const struct world_cluster *wc);
