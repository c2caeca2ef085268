/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up a database's own status report for an HAProxy server, a resource or an application. */

#include "model/inventory/reports.h"

#include <sys/param.h>

#include "base/host.h"
#include "base/same.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/names.h"
#include "model/profile.h"

#define BEHIND_SECONDS 4
#define BEHIND_BYTES   (16 << 20)

static bool reports_advance(const struct cluster *cluster, struct hosted_datastore *datastore)
{
	const struct network *network = network_of(cluster);
	size_t host = 0;
	size_t next = 0;
	if (datastore->host != NULL) {
		host = (size_t)(datastore->host - network->hosts);
		next = (size_t)(datastore->report - datastore->host->facts->datastores) + 1;
	}
	for (; host < network->host_count; host++, next = 0) {
		const struct network_facts *facts = network->hosts[host].facts;
		if (next < facts->datastore_count) {
			*datastore = (struct hosted_datastore){ &network->hosts[host],
								&facts->datastores[next] };
			return true;
		}
	}
	return false;
}

static const struct link_listener *reports_find_listener(const struct cluster *cluster,
							 struct hosted_datastore datastore)
{
	const struct link_host *host = links_find_host(cluster, datastore.host->name);
	for (size_t i = 0; host != NULL && i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		if (listener->item == NULL && listener->socket.at.port == datastore.report->port &&
		    same_text(listener->socket.at.address, datastore.report->address))
			return listener;
	}
	return NULL;
}

const struct link_owner *reports_owner(const struct cluster *cluster,
				       struct hosted_datastore datastore)
{
	const struct link_listener *listener = reports_find_listener(cluster, datastore);
	return listener == NULL ? NULL : listener->owner;
}

static bool reports_is_private(const struct cluster *cluster, struct hosted_datastore datastore)
{
	const struct network_endpoint at = { datastore.report->address, datastore.report->port };
	const struct network_facts *facts = datastore.host->facts;
	char key[ADDRESS_KEY_SIZE];
	if (!address_key(at.address, key) || !address_key_is_local(key))
		return false;
	for (size_t i = 0; i < facts->call_count; i++) {
		if (facts_accepts(&at, facts->calls[i].to.address, facts->calls[i].to.port))
			return false;
	}
	const struct link_listener *listener = reports_find_listener(cluster, datastore);
	return listener == NULL || (!listener->is_used && listener->owner->leaf == CLUSTER_NONE);
}

bool reports_next(const struct cluster *cluster, struct hosted_datastore *datastore)
{
	while (reports_advance(cluster, datastore)) {
		if (!reports_is_private(cluster, *datastore))
			return true;
	}
	return false;
}

struct hosted_datastore reports_of_server(const struct cluster *cluster,
					  const struct cluster_proxy *server)
{
	const char *endpoint = server->row->texts[HAP_ADDR];
	const struct server_link link = links_observe_server(cluster, server);
	const int64_t port = names_address_port(endpoint);
	char address[NAMES_MAX];
	if (link.host == NULL || !address_host(endpoint, address, sizeof(address)))
		return (struct hosted_datastore){ 0 };
	REPORTS_FOREACH (datastore, cluster) {
		const struct network_endpoint at = { datastore.report->address,
						     datastore.report->port };
		if (datastore.host->facts != link.host->facts || at.port != port)
			continue;
		/* A report names only one of the daemon's addresses. */
		const struct link_owner *owner = reports_owner(cluster, datastore);
		if (owner != NULL ? owner == link.owner : facts_accepts(&at, address, port))
			return datastore;
	}
	return (struct hosted_datastore){ 0 };
}

static bool reports_fits_agent(const struct cluster *cluster, size_t unit,
			       const struct datastore_report *report)
{
	const size_t end = pcmk_subtree_end(cluster->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		const struct profile *profile = profile_of_agent(cluster->resources[i].pcmk->agent);
		if (profile != NULL && same_text(profile->name, report->profile))
			return true;
	}
	return false;
}

/* Without a link to its resource, a host's only server of the agent's kind counts. */
struct hosted_datastore reports_of_resource(const struct cluster *cluster, size_t resource,
					    const char *node)
{
	struct hosted_datastore fitting = { 0 };
	size_t count = 0;
	if (resource == CLUSTER_NONE || node == NULL)
		return fitting;
	const size_t unit = pcmk_unit(cluster->pacemaker, resource);
	const char *host = bundle_host(cluster, node);
	REPORTS_FOREACH (datastore, cluster) {
		if (!host_is_same(datastore.host->name, host))
			continue;
		const struct link_owner *owner = reports_owner(cluster, datastore);
		if (owner != NULL && owner->leaf != CLUSTER_NONE) {
			if (pcmk_unit(cluster->pacemaker, owner->leaf) == unit)
				return datastore;
		} else if (reports_fits_agent(cluster, unit, datastore.report)) {
			fitting = datastore;
			count++;
		}
	}
	return count == 1 ? fitting : (struct hosted_datastore){ 0 };
}

struct hosted_datastore reports_of_application(const struct cluster *cluster,
					       const struct application *application,
					       const char *node)
{
	if (application->service == NULL)
		return reports_of_resource(cluster, application->unit, node);
	SERVICE_FOREACH_SERVER (server, cluster, application->service) {
		if (server->node != CLUSTER_NONE &&
		    same_text(cluster->nodes[server->node].name, node))
			return reports_of_server(cluster, server);
	}
	return (struct hosted_datastore){ 0 };
}

/* PostgreSQL does not know on which port a follower listens. */
static bool reports_is_follower(struct hosted_datastore replica,
				const struct datastore_report *primary,
				const struct datastore_follower *follower)
{
	return same_text(replica.report->profile, primary->profile) &&
	       replica.report->port == (follower->port > 0 ? follower->port : primary->port) &&
	       facts_has_address(&replica.host->facts->addresses, follower->address);
}

struct datastore_lag reports_lag(const struct cluster *cluster, struct hosted_datastore replica)
{
	if (replica.report == NULL)
		return (struct datastore_lag){ 0 };
	struct datastore_lag lag = replica.report->lag;
	REPORTS_FOREACH (primary, cluster) {
		for (size_t i = 0; i < primary.report->follower_count; i++) {
			const struct datastore_follower *follower = &primary.report->followers[i];
			if (primary.report == replica.report ||
			    !reports_is_follower(replica, primary.report, follower))
				continue;
			lag.seconds = MAX(lag.seconds, follower->lag.seconds);
			lag.bytes = MAX(lag.bytes, follower->lag.bytes);
		}
	}
	return lag;
}

bool reports_is_behind(struct datastore_lag lag)
{
	return lag.seconds >= BEHIND_SECONDS || lag.bytes >= BEHIND_BYTES;
}

const struct datastore_condition *reports_condition(const struct datastore_report *report,
						    enum datastore_condition_kind kind)
{
	for (size_t i = 0; report != NULL && i < report->condition_count; i++) {
		if (report->conditions[i].kind == kind)
			return &report->conditions[i];
	}
	return NULL;
}

bool reports_has(const struct datastore_report *report, enum profile_flag flag)
{
	for (size_t i = 0; report != NULL && profile_at(i) != NULL; i++) {
		if (same_text(profile_at(i)->name, report->profile))
			return profile_has(profile_at(i), flag);
	}
	return false;
}

const char *reports_label(const struct datastore_report *report)
{
	const bool is_mysql = reports_has(report, PROFILE_MYSQL_PROTOCOL);
	return is_mysql && report->role == DATASTORE_MEMBER ? "Galera" : report->profile;
}
