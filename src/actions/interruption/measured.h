/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What an action has cost. Its downtime is that of the live outages (struct live_outage), which the
 * incidents have too. The roles of resources tell what is still down, and for how long a resource
 * was that no service needs. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "actions/interruption/forecast.h"

struct arena;
struct cluster;
struct live_incidents;
struct measured;
struct path;

struct measured_look {
	const struct cluster *cluster;
	const struct path *path; /* may be NULL while there are no outages */
	const struct live_incidents *incidents;
	int64_t wall_ms;
	int64_t failed_total; /* requests of all backends, as in struct request_meter_tally */
	int64_t failed_recent;
};

struct measured_expected {
	const struct forecast *forecast; /* of resources; NULL: nothing was predicted */
	struct forecast of_clients; /* of services */
	const struct durations *durations; /* how long operations usually take */
};

/* Measures the services that the cluster has now.
 * `reprobes`: the action erases history, so a running resource reads as stopped until its probe. */
struct measured *measured_new(const struct measured_look *look, bool reprobes);
void measured_free(struct measured *measured); /* NULL is fine */

void measured_update(struct measured *measured, const struct measured_look *look);

/* "web is still down", in the arena. NULL: all services are back that should be. */
const char *measured_interrupted(const struct measured *measured, const struct forecast *forecast,
				 struct arena *arena);

/* "web was down for 5s (expected 4s); mail for 1s", in the arena; the longest first. If a time is outside of the
 * expected range, the text says so and names the operation that took longer. NULL: nothing was interrupted. */
const char *measured_text(const struct measured *measured, const struct cluster *cluster,
			  const struct measured_expected *expected, struct arena *arena);
