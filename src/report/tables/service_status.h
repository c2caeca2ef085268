/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The one status of a service, which every screen draws. The incidents decide whether it is failing
 * (diagnosis/incidents/live_states.h), and the service path adds what is milder than that. */

#pragma once

#include "model/live_incident.h"
#include "model/world.h"

struct service_status {
	enum mark mark;
	enum service_health health; /* by the incidents */
	bool was_hit; /* as in struct live_state */
	/* "UP", "DEGRADED", "DOWN", "RECOVERING" or "UNKNOWN". An inference ends with a
	 * question mark. */
	const char *word;
	const char *released_word; /* for filters and scripts: by the path alone */
};

/* In these, `service` is a hop of wc->problems->path. */

struct service_status service_status_of(const struct world_cluster *wc, uint32_t service);

/* Whether holter cannot tell how it is. If the HAProxy that clients use is not monitored, another
 * one's backend can stand in for it. */
bool service_status_is_unknown(const struct path *path, uint32_t service);

/* The route on which a service is broken, or else its first one; PATH_NONE without HAProxy. */
uint32_t service_status_route(const struct path *path, uint32_t service);

/* The backend on that route, or else the service's first one; NULL without HAProxy. */
const struct cluster_service *service_status_backend(const struct path *path, uint32_t service);
