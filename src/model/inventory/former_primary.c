/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects a stopped database that could come back as a second primary. */

#include "model/inventory/former_primary.h"

#include "base/same.h"
#include "model/inventory/reports.h"
#include "model/profile_agents.h"
#include "model/units/services.h"
#include "model/units/stateful.h"

static bool former_primary_is_successor(const struct datastore_report *report)
{
	if (report == NULL || reports_condition(report, DATASTORE_READ_ONLY) != NULL)
		return false;
	/* STOP SLAVE alone promotes a writable replica, which then still names its source. */
	return report->role == DATASTORE_PRIMARY ||
	       (report->role == DATASTORE_REPLICA && reports_has(report, PROFILE_MYSQL_PROTOCOL) &&
		reports_condition(report, DATASTORE_REPLICATION_STOPPED) != NULL);
}

bool former_primary_is_server(const struct cluster *c, const struct cluster_proxy *server)
{
	const enum stateful stateful = stateful_judge_server(c, server);
	if (stateful < STATEFUL_YES || stateful == STATEFUL_SECOND_PRIMARY)
		return stateful == STATEFUL_SECOND_PRIMARY;
	/* Patroni decides the role before it starts its server. */
	const struct node_service *unit = service_behind(c, server);
	if (!service_is_down(unit) || profile_child_of_unit(unit->unit) != NULL)
		return false;
	const struct cluster_service *s = &c->services[server->service - 1];
	/* For a check by string, stateful_judge_server() knows the role in which it stopped. */
	const bool selects_primary = s->purpose == PURPOSE_PRIMARY && !s->is_checked_by_string;
	SERVICE_FOREACH_SERVER (other, c, s) {
		const bool stands_in = hap_is_backup(other->row) && !other->spare &&
				       !hap_is_backup(server->row) &&
				       s->purpose != PURPOSE_REPLICAS;
		if (other != server && (selects_primary || stands_in) &&
		    former_primary_is_successor(reports_of_server(c, other).report))
			return true;
	}
	return false;
}

bool former_primary_is_unit(const struct cluster *c, const char *host, const char *unit)
{
	const struct profile *profile = profile_of_unit(unit);
	if (profile == NULL || profile_of_manager(unit) != NULL ||
	    stateful_is_declared_safe(c, unit))
		return false;
	REPORTS_FOREACH (datastore, c) {
		if (same_text(datastore.report->profile, profile->name) &&
		    !same_text(datastore.host->name, host) &&
		    former_primary_is_successor(datastore.report))
			return true;
	}
	return false;
}

bool former_primary_has_rivals(const struct cluster *c, size_t leaf)
{
	const struct pcmk_resource *r = c->resources[leaf].pcmk;
	return r->role == PCMK_ROLE_PROMOTED && r->agent != NULL &&
	       c->balancer_count + c->service_count > 0 &&
	       profile_agents_find_ocf(r->agent)->starts_as_primary;
}

const char *former_primary_on_node(const struct cluster *c, const char *name)
{
	const struct cluster_node *node = cluster_node_find(c, name);
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		if (server->service != 0 && former_primary_is_server(c, server))
			return server->row->proxy;
	}
	for (size_t i = 0; node != NULL && node->pcmk != NULL && i < c->resource_count; i++) {
		if (former_primary_has_rivals(c, i))
			return c->resources[i].pcmk->id;
	}
	return NULL;
}
