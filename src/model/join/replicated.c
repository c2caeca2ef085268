/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates an application for each backend that selects a primary outside of Pacemaker. These are
 * for display and for job conditions; their problems are those of their backends. */

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/join/steps.h"
#include "model/network/manager_steps.h"
#include "model/network/managers.h"
#include "model/profile.h"
#include "model/roles.h"
#include "model/visibility.h"

static struct application_node replicated_judge_server(const struct cluster *c,
						       const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	struct application_node node = {
		.node = text_or(cluster_node_name(c, server->node), row->name),
		.role = APPLICATION_SECONDARY,
		.copy = COPY_UNKNOWN,
	};
	const char *note = NULL;
	if (haproxy_is_maint_or_drain(row)) {
		node.role = APPLICATION_MEMBER;
		node.copy = COPY_PLANNED;
		note = "is out of rotation";
	} else if (roles_passes(row) && row->state == HAP_STATE_UP) {
		node.role = APPLICATION_PRIMARY;
		node.copy = COPY_SERVES;
	} else if (roles_passes(row) || row->state != HAP_STATE_DOWN) {
		node.role = APPLICATION_MEMBER;
		node.copy = COPY_BUSY;
		note = "is waiting for health checks";
	} else if (server->standby == STANDBY_ROLE) {
		node.copy = COPY_READY;
	} else if (server->standby != STANDBY_NONE) {
		note = "is probably a standby";
	} else {
		node.role = APPLICATION_MEMBER;
		node.copy = COPY_BAD;
		note = "is neither the primary nor a working standby";
	}
	node.note = note == NULL ? NULL : arena_printf(c->arena, "%s %s", node.node, note);
	return node;
}

static enum application_class replicated_classify(const size_t copies[static COPY_BAD + 1])
{
	if (copies[COPY_SERVES] > 1)
		return APPLICATION_TWO_PRIMARIES;
	if (copies[COPY_SERVES] == 0)
		return copies[COPY_BUSY] > 0 ? APPLICATION_TRANSITIONAL : APPLICATION_NOT_SERVED;
	return copies[COPY_BAD] > 0 ? APPLICATION_DEGRADED : APPLICATION_HEALTHY;
}

static void replicated_add_nodes(const struct cluster *c, struct application *a)
{
	const struct cluster_service *s = a->service;
	struct application_node *nodes = arena_array(c->arena, s->servers_total, sizeof(*nodes));
	uint32_t *parts = arena_array(c->arena, s->servers_total, sizeof(*parts));
	size_t copies[COPY_BAD + 1] = { 0 };
	for (uint32_t i = 0; i < s->servers_total; i++) {
		nodes[i] = replicated_judge_server(c, &c->proxies[s->first_server + i]);
		parts[i] = i;
		copies[nodes[i].copy]++;
	}
	a->nodes = nodes;
	a->parts = parts;
	a->node_count = a->part_count = s->servers_total;
	a->class = replicated_classify(copies);
	/* A health check shows neither replication lag nor a paused failover. */
	if (copies[COPY_SERVES] == 1)
		a->takeover =
			copies[COPY_BAD] + 1 == s->servers_total ? TAKEOVER_NO : TAKEOVER_UNKNOWN;
}

static void replicated_add_manager(const struct cluster *c, struct application *a)
{
	const struct profile_manager *manager = roles_manager(a->service);
	const struct managers units = managers_count(c, a->service);
	if (manager == NULL || (manager->units != NULL && units.known == 0))
		return;
	a->kind = manager->kind;
	a->label = manager->name;
	a->advice.first = manager_steps_status(c, a->service, c->arena);
	if (units.down == 0)
		return;
	a->why = arena_printf(c->arena, "%s is down on %zu of %zu hosts", manager->name, units.down,
			      units.known);
	if (a->class == APPLICATION_HEALTHY)
		a->class = APPLICATION_DEGRADED;
	if (a->takeover != TAKEOVER_NONE && managers_lack_majority(units))
		a->takeover = TAKEOVER_NO;
}

static struct application replicated_describe(const struct cluster *c,
					      const struct cluster_service *s)
{
	char summary[NAMES_MAX];
	struct application a = {
		.kind = "role-check",
		.label = s->profile_basis == BASIS_OBSERVED ? s->profile->name : "Backend",
		.name = s->backend,
		.resource = s->backend,
		.service = s,
		.state = arena_strdup(c->arena, roles_summary(c, s, summary, sizeof(summary))),
		.since_ms = -1,
		.after_ms = -1,
		.read_ms = -1,
		.unit = CLUSTER_NONE,
	};
	replicated_add_nodes(c, &a);
	replicated_add_manager(c, &a);
	a.title = arena_printf(c->arena, "%s %s", a.label, a.name);
	a.text = a.why == NULL ? a.state : arena_printf(c->arena, "%s: %s", a.state, a.why);
	return a;
}

static bool replicated_is_application(const struct cluster_service *s)
{
	return s->purpose == PURPOSE_PRIMARY && s->purpose_reason != BECAUSE_NAME &&
	       s->resource == CLUSTER_NONE && s->servers_total > 1 && roles_are_known(s);
}

static bool replicated_is_current(const struct snapshot *snapshot, const char *instance)
{
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, instance);
	return source == NULL || !visibility_is_lost(source);
}

/* Each backend is taken from the first HAProxy that is responding. */
bool join_replicated(struct cluster_join *join)
{
	struct cluster *c = join->cluster;
	struct application_search *all = &join->applications;
	struct map seen = { 0 };
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if (!replicated_is_application(s) ||
		    !replicated_is_current(c->snapshot, s->instance) ||
		    !map_add(&seen, s->backend, i))
			continue;
		all->found = arena_grow(c->arena, all->found, c->application_count, &all->cap,
					sizeof(*all->found));
		struct application *a = &all->found[c->application_count++];
		*a = replicated_describe(c, s);
		a->first_row = all->rows;
		all->rows += 1 + a->part_count;
		c->applications = all->found;
	}
	map_done(&seen);
	return false;
}
