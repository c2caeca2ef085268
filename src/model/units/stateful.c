/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a service may hold data, which makes an automatic restart unsafe. */

#include "model/units/stateful.h"

#include <string.h>

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/profile.h"
#include "model/units/services.h"

/* Allows for the age of a poll, and for clocks that differ. */
#define STOP_SLACK_MS 10000

bool stateful_is_declared_safe(const struct cluster *cluster, const char *name)
{
	const char *item = text_or(cluster->snapshot->permits.safe_to_restart, "");
	while (name != NULL && *item != '\0') {
		const size_t len = strcspn(item, ", ");
		if (len > 0 && strncmp(item, name, len) == 0 &&
		    (name[len] == '\0' || same_text(name + len, ".service")))
			return true;
		item += len + strspn(item + len, ", ");
	}
	return false;
}

/* The backend of a server if this unit serves it, else NULL. */
static const struct cluster_service *stateful_served_by(const struct cluster *c,
							const struct cluster_proxy *server,
							const struct node_service *unit)
{
	const struct node_service *other = service_behind(c, server);
	if (other == NULL || server->service == 0 ||
	    (other != unit &&
	     !service_is_same_owner(unit->unit, unit->container, other->unit, other->container)))
		return NULL;
	return &c->services[server->service - 1];
}

/* Whether HAProxy saw a server fail the primary's check while its unit still ran. After a reload,
 * HAProxy no longer knows. */
static bool stateful_stopped_as_standby(const struct cluster *c, const struct hap_row *row,
					const struct node_service *unit)
{
	const int64_t down_ms = clock_span_ms(row->numbers[HAP_LASTCHG]);
	return row->state == HAP_STATE_DOWN && unit->since_ms >= 0 && down_ms >= 0 &&
	       c->snapshot->wall_ms - down_ms + STOP_SLACK_MS < unit->since_ms;
}

static enum stateful stateful_find_data(const struct cluster *c, const struct cluster_node *node,
					const struct node_service *unit)
{
	const struct profile *own = service_profile(unit);
	bool has_data = profile_has(own, PROFILE_DATA);
	bool is_in_memory = profile_has(own, PROFILE_IN_MEMORY);
	bool has_other_primary = false;
	bool has_fallen = false;
	bool was_standby = false;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		const struct cluster_service *s = stateful_served_by(c, server, unit);
		if (s == NULL)
			continue;
		has_data |= s->is_database || purpose_selects_role(s->purpose) ||
			    profile_has(s->profile, PROFILE_DATA);
		is_in_memory |=
			s->is_checked_by_string || profile_has(s->profile, PROFILE_IN_MEMORY);
		if (s->purpose != PURPOSE_PRIMARY)
			continue;
		has_other_primary |= s->servers_up > 0 && server->row->state != HAP_STATE_UP;
		has_fallen |= haproxy_has_fallen(server->row);
		was_standby |= stateful_stopped_as_standby(c, server->row, unit);
	}
	if (is_in_memory && !has_other_primary)
		return STATEFUL_OVERWRITES;
	/* Redis restarts in the role that it last had. */
	if (is_in_memory && unit->found != SERVICE_LISTENS && (has_fallen || !was_standby))
		return STATEFUL_SECOND_PRIMARY;
	return has_data ? STATEFUL_YES : STATEFUL_UNKNOWN;
}

enum stateful stateful_judge_server(const struct cluster *c, const struct cluster_proxy *server)
{
	const struct node_service *unit = service_behind(c, server);
	if (stateful_is_declared_safe(c, server->row->proxy))
		return STATEFUL_NO;
	if (unit == NULL || server->service == 0)
		return STATEFUL_UNKNOWN;
	if (stateful_is_declared_safe(c, unit->unit) ||
	    stateful_is_declared_safe(c, unit->container))
		return STATEFUL_NO;
	const enum stateful data = stateful_find_data(c, &c->nodes[server->node], unit);
	if (data != STATEFUL_UNKNOWN)
		return data;
	return profile_has(profile_of_unit(unit->unit), PROFILE_STATELESS) ? STATEFUL_NO
									   : STATEFUL_UNKNOWN;
}

bool stateful_is_safe_resource(const struct cluster *c, size_t leaf)
{
	if (leaf == CLUSTER_NONE)
		return false;
	for (int32_t i = (int32_t)leaf; i >= 0; i = c->resources[i].pcmk->parent) {
		const struct cluster_resource *r = &c->resources[i];
		if (stateful_is_declared_safe(c, r->cib == NULL ? r->pcmk->id : r->cib->id))
			return true;
	}
	const struct pcmk_resource *r = c->resources[leaf].pcmk;
	return pacemaker_is_fence_device(r) ||
	       profile_has(profile_of_agent(r->agent), PROFILE_STATELESS);
}
