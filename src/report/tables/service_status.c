/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes the status mark and word that all screens show for a service. */

#include "report/tables/service_status.h"

#include <sys/param.h>

#include "diagnosis/path/graph.h"
#include "diagnosis/path/impact.h"
#include "report/tables/words.h"

uint32_t service_status_route(const struct path *path, uint32_t service)
{
	const uint32_t via = path_hop(path, service)->via;
	if (via != PATH_NONE && path_hop(path, via)->kind == HOP_ROUTE)
		return via;
	return path_needed(path, service, HOP_ROUTE);
}

static uint32_t service_status_backend_hop(const struct path *path, uint32_t service)
{
	return path_needed(path, service_status_route(path, service), HOP_BACKEND);
}

const struct cluster_service *service_status_backend(const struct path *path, uint32_t service)
{
	const uint32_t backend = service_status_backend_hop(path, service);
	uint32_t at = path_hop(path, service)->at;
	if (backend != PATH_NONE && path_hop(path, backend)->at != PATH_NONE)
		at = path_hop(path, backend)->at;
	return at == PATH_NONE ? NULL : &path->cluster->services[at];
}

bool service_status_is_unknown(const struct path *path, uint32_t service)
{
	const struct hop *hop = path_hop(path, service);
	const uint32_t backend = service_status_backend_hop(path, service);
	if (hop->reach == REACH_UNSEEN)
		return true;
	return hop->state == HOP_UNKNOWN &&
	       (backend == PATH_NONE || path_hop(path, backend)->state != HOP_OK);
}

/* If its backend is down, an outage is certain even where its cause is only probable. */
static bool service_status_lacks_backend(const struct path *path, uint32_t service)
{
	return path_hop(path, service)->state == HOP_DOWN &&
	       path_has_fault(path, service_status_backend_hop(path, service), FAULT_DOWN);
}

static enum mark service_status_path_mark(const struct world_cluster *wc, uint32_t service)
{
	const struct path *path = wc->problems->path;
	const uint32_t backend = service_status_backend_hop(path, service);
	const enum mark mark = (enum mark)path_hop(path, service)->mark;
	if (service_status_lacks_backend(path, service))
		return MAX(mark, (enum mark)path_hop(path, backend)->mark);
	if (mark != MARK_OK)
		return mark;
	if (service_status_is_unknown(path, service))
		return MARK_UNKNOWN;
	return backend == PATH_NONE ? mark
				    : service_mark(wc, service_status_backend(path, service));
}

static const char *service_status_path_word(const struct path *path, uint32_t service,
					    enum mark mark)
{
	const struct hop *hop = path_hop(path, service);
	if (service_status_is_unknown(path, service))
		return "UNKNOWN";
	if (hop->state == HOP_DOWN && mark == MARK_CRITICAL)
		return "DOWN";
	if (hop->state == HOP_DOWN || hop->reach == REACH_UNSURE)
		return "DOWN?";
	if (hop->state == HOP_DEGRADED)
		return "DEGRADED";
	return hop->state == HOP_OK ? "UP" : "UP?";
}

/* The word that the card has for a service that the incidents count. */
static const char *service_status_outage_word(const struct path *path, uint32_t service,
					      const struct live_state *state)
{
	static const char *const words[HEALTH_COUNT] = {
		[HEALTH_RECOVERING] = "RECOVERING",
		[HEALTH_UNKNOWN] = "UNKNOWN",
		[HEALTH_DEGRADED] = "DEGRADED",
		[HEALTH_DOWN] = "DOWN",
	};
	if (state->health > HEALTH_UNKNOWN && service_status_lacks_backend(path, service))
		return words[HEALTH_DOWN];
	return state->is_inferred ? "DOWN?" : words[state->health];
}

struct service_status service_status_of(const struct world_cluster *wc, uint32_t service)
{
	const struct path *path = wc->problems->path;
	const struct hop *hop = path_hop(path, service);
	const struct live_state *state = live_incidents_state(
		wc->problems, ENTITY_BACKEND, path_impact_shared_name(path, hop->name));
	enum mark mark = service_status_path_mark(wc, service);
	struct service_status status = { .health = state->health,
					 .was_hit = state->was_hit,
					 .released_word =
						 service_status_path_word(path, service, mark) };
	if (state->health != HEALTH_OK) {
		status.word = service_status_outage_word(path, service, state);
	} else if (hop->state != HOP_DOWN) {
		status.word = hop->losing >= SEVERITY_WARNING ? "DEGRADED" : status.released_word;
	} else {
		/* The rules are still waiting to see whether this outage lasts. */
		mark = MIN(mark, MARK_WARNING);
		status.word = service_status_path_word(path, service, mark);
	}
	status.mark = words_limit_mark(wc, MAX(mark, mark_of_severity(state->severity)));
	return status;
}
