/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the systemd unit of a backend's failover manager on a host. */

#include "model/network/managers.h"

#include "model/network/network.h"
#include "model/profile.h"
#include "model/roles.h"

const struct network_listener *managers_find_unit(const struct cluster_service *s,
						  const struct network_host *host)
{
	for (size_t i = 0; roles_manager(s) != NULL && i < host->facts->listener_count; i++) {
		if (profile_of_manager(host->facts->listeners[i].name) == s->profile)
			return &host->facts->listeners[i];
	}
	return NULL;
}

const struct network_listener *managers_find_only_unit(const struct cluster_service *s,
						       const struct network_host *host)
{
	const struct network_listener *first = managers_find_unit(s, host);
	for (size_t i = 0; first != NULL && i < host->facts->listener_count; i++) {
		const struct network_listener *other = &host->facts->listeners[i];
		if (other->at.port != first->at.port &&
		    profile_of_manager(other->name) == s->profile)
			return NULL;
	}
	return first;
}

struct managers managers_count(const struct cluster *c, const struct cluster_service *s)
{
	const struct network *network = network_of(c);
	struct managers managers = { 0 };
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_listener *unit = managers_find_unit(s, &network->hosts[i]);
		managers.known += unit != NULL;
		managers.down += unit != NULL && unit->state > LISTENER_RUNNING;
	}
	return managers;
}
