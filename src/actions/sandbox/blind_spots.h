/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds where an action stops something that may be on a service's path, although no link shows
 * it. Such an action is not harmless just because no outage was found. Pure. */

#pragma once

#include "actions/sandbox/traffic_model.h"
#include "base/attr.h"

struct blind_spots {
	const struct traffic_model *w;
	struct arena *arena; /* of the result */
	struct vec stops; /* const struct track *: what stops and may listen, sorted by host */
	struct map hosts; /* to the first of their stops */
	const struct callee_loss **losses; /* per links.hosts */
	struct vec services; /* const char * */
	struct map listed;
	const char *reason; /* the first */
	int64_t worst_ms; /* the downtime if every doubt comes true; INT64_MAX: no bound */
	bool has_unknown_address; /* something stops that may be a server on no known host */
};

void blind_spots_init(struct blind_spots *spots, const struct traffic_model *w,
		      struct arena *arena);

/* Names a service that may share a predicted outage. That leaves the downtime known. */
void blind_spots_name(struct blind_spots *spots, const char *service);

void blind_spots_add(struct blind_spots *spots, const char *service, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* Checks a backend that has clients. `is_routed`: it is known how they reach its HAProxy. */
void blind_spots_check_backend(struct blind_spots *spots, const struct cluster_service *backend,
			       bool is_routed);

/* Checks the VIPs that lead to no known backend. */
void blind_spots_check_vips(struct blind_spots *spots);

/* On a passive node, no backend is in sight, but a clone that loses an instance may serve one. */
void blind_spots_check_clones(struct blind_spots *spots);

/* Returns the first reason that was added, or NULL. */
const char *blind_spots_end(struct blind_spots *spots, struct names *services);
