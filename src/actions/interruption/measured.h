/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Measures how long services are interrupted during an action, from the roles of their resources in each reading of
 * the cluster. A helper reports each change at once. Without it a change came at some time between two readings, so
 * the result is a range. So it is if a unit or container may have served before Pacemaker saw its start, or
 * if HAProxy's health checks let clients through only afterward. Those outages of backends are the ones that
 * the incidents have too (struct live_outage). */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct arena;
struct cluster;
struct durations;
struct forecast;
struct live_incidents;
struct measured;

struct measured_look {
	const struct cluster *cluster;
	const struct live_incidents *incidents; /* for the outages of its backends */
	int64_t now_ms; /* monotonic, for readings without a time of their own */
	int64_t wall_ms; /* the same moment */
	int64_t failed_total; /* requests of all backends, as in struct request_meter_tally */
	int64_t failed_recent;
};

struct measured_expected {
	const struct forecast *forecast; /* or NULL */
	const struct durations *durations; /* how long operations usually take */
};

/* Measures the services that the cluster has now.
 * `reprobes`: the action erases history, so a running resource reads as stopped until its probe. */
struct measured *measured_new(const struct measured_look *look, bool reprobes);
void measured_free(struct measured *measured); /* NULL is fine */

void measured_update(struct measured *measured, const struct measured_look *look);

/* "web is still interrupted", in the arena. NULL: all services are back that should be. */
const char *measured_interrupted(const struct measured *measured, const struct forecast *forecast,
				 struct arena *arena);

/* "web was interrupted for 3.8 s, 4.0 s expected; mail for 0.5 s", in the arena; the longest first. If a time is outside of the
 * expected range, the text says so and names the operation that took longer. NULL: nothing was interrupted. */
const char *measured_text(const struct measured *measured, const struct cluster *cluster,
			  const struct measured_expected *expected, struct arena *arena);
