/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which clients' services fail during an action, or after it. Each service is tried at every tick
 * that concerns it, along its routes: VIP, the holder's HAProxy, backend, servers. Pure. */

#pragma once

#include "actions/interruption/forecast.h"
#include "base/map.h"

struct path;
struct plan;
struct preview;

/* Twin backends are one service, under their shared name. All is in the preview's arena. */
struct traffic_impact {
	const struct interruption *outages; /* lasting ones first, then the longest */
	size_t count;
	struct map places; /* their services, to their indices */
	const struct interruption *direct; /* resources whose clients use their own VIP */
	size_t direct_count;
	struct map lagging; /* services that send requests to a server after it has stopped */
	struct map resources; /* the IDs of what stops on the routes of `outages` */
	struct names unknown; /* the services that may fail, too */
	const char *doubt; /* why the impact is incomplete, or NULL */
};

/* Sets the preview's `traffic`, `backends` and `dependents`, after its `forecast`. */
void traffic_judge(struct preview *preview, const struct plan *plan, const struct path *path,
		   const struct forecast_input *input);

/* Replaces the outages with those that begin and end in the last transition of `input`. */
void traffic_replace_outages(struct traffic_impact *traffic, const struct path *path,
			     const struct forecast_input *input, struct arena *arena);

/* The outage of a service, or NULL. */
const struct interruption *traffic_find(const struct traffic_impact *traffic, const char *service);
