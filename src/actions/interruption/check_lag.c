/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts requests that fail because HAProxy's health checks notice a failover late. */

#include "actions/interruption/check_lag.h"

#include <inttypes.h>
#include <sys/param.h>

#include "actions/interruption/forecast.h"
#include "actions/interruption/transition.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/placement/placement.h"

#define DEFAULT_FALL 3

/* What the plan's transitions do. */
struct lag_facts {
	bool *gains_replica; /* by unit: an instance starts or is demoted */
	bool starts_haproxy; /* on a node that gets one of its VIPs at the same time */
};

/* The Redis agent starts a server as a primary, and only then makes it a replica. */
static void check_lag_note_replicas(const struct cluster *c, const struct transition *t,
				    struct lag_facts *facts)
{
	for (size_t i = 0; i < t->count; i++) {
		const struct transition_action *a = &t->actions[i];
		const size_t leaf = cluster_resource_first(c, a->resource);
		if (leaf != CLUSTER_NONE && !a->joins &&
		    (a->work == WORK_START || a->work == WORK_DEMOTE))
			facts->gains_replica[pcmk_unit(c->pacemaker, leaf)] = true;
	}
}

static bool check_lag_is_start(const struct transition_action *a, const struct map *resources)
{
	return a->work == WORK_START && a->node != NULL &&
	       map_get(resources, a->resource) != MAP_NONE;
}

static bool check_lag_start_together(const struct transition *t, const struct map *haproxys,
				     const struct map *vips)
{
	struct map nodes = { 0 };
	bool found = false;
	for (size_t i = 0; i < t->count; i++) {
		if (check_lag_is_start(&t->actions[i], haproxys))
			map_add(&nodes, t->actions[i].node, 0);
	}
	for (size_t i = 0; i < t->count && !found; i++)
		found = check_lag_is_start(&t->actions[i], vips) &&
			map_get(&nodes, t->actions[i].node) != MAP_NONE;
	map_done(&nodes);
	return found;
}

static struct lag_facts check_lag_read_transitions(const struct check_lag_input *input,
						   struct arena *arena)
{
	const struct cluster *c = input->cluster;
	struct lag_facts facts = {
		.gains_replica = arena_array(arena, c->resource_count + 1, sizeof(bool)),
	};
	struct map haproxys = { 0 };
	struct map vips = { 0 };
	for (size_t i = 0; i < c->balancer_count; i++)
		map_add(&haproxys, c->resources[c->balancers[i]].pcmk->id, 0);
	for (size_t i = 0; i < c->vip_count; i++) {
		if (c->vips[i].id != NULL && placement_leads_to_haproxy(c, &c->vips[i]))
			map_add(&vips, c->vips[i].id, 0);
	}
	VEC_FOREACH (const struct transition *const, t, input->transitions) {
		if (*t == NULL)
			continue;
		check_lag_note_replicas(c, *t, &facts);
		facts.starts_haproxy |= check_lag_start_together(*t, &haproxys, &vips);
	}
	map_done(&haproxys);
	map_done(&vips);
	return facts;
}

/* Whether only its health check keeps clients away from some server. */
static bool check_lag_keeps_server_out(const struct cluster *c, const struct cluster_service *s)
{
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server->row->state == HAP_STATE_DOWN &&
		    (!hap_is_backup(server->row) || s->servers_serving == 0))
			return true;
	}
	return false;
}

static struct check_lag check_lag_measure(const struct cluster *c, const struct cluster_service *s,
					  enum check_lag_cause cause, struct arena *arena)
{
	struct check_lag lag = { arena_strdup(arena, s->shared_name), cause, -1, -1 };
	SERVICE_FOREACH_SERVER (server, c, s) {
		lag.fall = MAX(lag.fall, server->row->numbers[HAP_CHECK_FALL]);
		if (server->row->state == HAP_STATE_DOWN)
			lag.check_ms = MAX(lag.check_ms, server->row->numbers[HAP_CHECK_DURATION]);
	}
	/* A new process gives a server no credit, so the first failure counts. */
	if (cause == LAG_NEW_HAPROXY)
		lag.fall = 1;
	return lag;
}

struct check_lags check_lag_find(const struct check_lag_input *input, struct arena *arena)
{
	const struct cluster *cluster = input->cluster;
	const struct lag_facts facts = check_lag_read_transitions(input, arena);
	struct map listed = { 0 };
	struct vec found = { 0 };
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		const bool is_new = facts.starts_haproxy || same_text(input->renews, s->instance);
		enum check_lag_cause cause;
		if (s->servers_up == 0 || s->purpose == PURPOSE_UNUSED)
			continue;
		if (s->purpose == PURPOSE_PRIMARY && s->is_checked_by_string &&
		    s->resource != CLUSTER_NONE && facts.gains_replica[s->resource])
			cause = LAG_ROLE_CHANGES;
		else if (map_get(input->failing_over, s->shared_name) != MAP_NONE)
			cause = LAG_SERVER_STOPS;
		else if (is_new && check_lag_keeps_server_out(cluster, s))
			cause = LAG_NEW_HAPROXY;
		else
			continue;
		if (map_add(&listed, s->shared_name, 0))
			VEC_PUSH(&found, struct check_lag,
				 check_lag_measure(cluster, s, cause, arena));
	}
	map_done(&listed);
	struct check_lags lags = { .count = found.count };
	lags.items = vec_give(&found, sizeof(*lags.items), arena);
	return lags;
}

int64_t check_lag_estimate_ms(const struct check_lag *lag)
{
	const int64_t checks = lag->fall > 0 ? MIN(lag->fall, INT32_MAX) : DEFAULT_FALL;
	return checks * (MIN(MAX(lag->check_ms, 0), INT32_MAX) + FORECAST_CHECK_MS);
}

const char *check_lag_text(const struct check_lag *lag, struct arena *arena)
{
	static const char *const causes[] = {
		[LAG_SERVER_STOPS] = ("if the server that stops is in use, its clients and the "
				      "services that need it fail"),
		[LAG_ROLE_CHANGES] = "a replica that was just started or demoted can get writes",
		[LAG_NEW_HAPROXY] = "a new HAProxy process can use a server that is down",
	};
	const char *until = "its check fails";
	const char *pace = "";
	if (lag->fall > 1)
		until = arena_printf(arena, "%" PRId64 " checks have failed", lag->fall);
	/* A "tcp-check expect" waits for its string until the timeout. */
	if (lag->cause != LAG_SERVER_STOPS && lag->check_ms >= CLOCK_SECOND_MS)
		pace = arena_printf(arena, " (%s per check)", CLOCK_DURATION(lag->check_ms));
	return arena_printf(arena, "%s: %s until %s%s", lag->backend, causes[lag->cause], until,
			    pace);
}
