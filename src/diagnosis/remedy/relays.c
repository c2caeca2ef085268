/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Directs the steps at the upstream daemon when a server only passes its errors on. */

#include "diagnosis/remedy/relays.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/network/chain.h"
#include "model/network/endpoints.h"
#include "model/profile.h"
#include "model/units/services.h"
#include "model/units/triage.h"

static const char *relays_name_endpoint(const struct network_endpoint *at, struct arena *arena)
{
	if (endpoints_is_path(at))
		return at->address;
	return arena_printf(arena, strchr(at->address, ':') == NULL ? "%s:%d" : "[%s]:%d",
			    at->address, (int)at->port);
}

static bool relays_fails_requests(const struct hap_row *row)
{
	if (row->state != HAP_STATE_DOWN)
		return row->numbers[HAP_HRSP_5XX] > 0;
	return row->numbers[HAP_CHECK_CODE] >= 500 ||
	       same_text(row->texts[HAP_CHECK_STATUS], "L7TOUT");
}

/* Failed requests alone are no evidence against a server that calls another daemon. An error in
 * its log is, unless it shows that it is a gateway. */
static bool relays_is_gateway(const struct remedy_finder *f, const struct cluster_proxy *server,
			      const struct reason *reason, const struct network_endpoint *to)
{
	const int64_t code = server->row->numbers[HAP_CHECK_CODE];
	return code == 502 || code == 504 || endpoints_is_path(to) ||
	       (reason->kind == REASON_UNKNOWN && relays_fails_requests(server->row)) ||
	       strstr(text_or(reason->log_line, ""), relays_name_endpoint(to, f->scratch)) != NULL;
}

/* HAProxy has problems of its own, and a request can do without a cache. */
static bool relays_may_be_awaited(const struct network_daemon *daemon)
{
	const struct profile *profile = profile_of_unit(daemon->unit);
	return !same_text(daemon->program, "haproxy") && !profile_has(profile, PROFILE_BALANCER) &&
	       !(profile_has(profile, PROFILE_STATELESS) && profile_has(profile, PROFILE_RESPONDS));
}

static const struct network_daemon *relays_find_awaited(const struct remedy_finder *f,
							const struct cluster_proxy *server,
							const struct reason *reason)
{
	const struct network *network = network_of(f->cluster);
	struct chain chain;
	if ((reason->kind != REASON_UNKNOWN && reason->kind != REASON_ERROR) ||
	    triage_fails_to_connect(server->row) || service_is_down(reason->unit))
		return NULL;
	chain_follow_address(network, reason->node, server->row->texts[HAP_ADDR], &chain);
	CHAIN_FOREACH (link, &chain) {
		const struct network_endpoint *to = &link->call->to;
		if (link->call->from.port != chain.links[0].call->from.port)
			break;
		if (!chain_arrives(link, link->host) || chain_is_to_datastore(network, link) ||
		    !relays_is_gateway(f, server, reason, to))
			continue;
		const struct network_daemon *daemon = chain_find_daemon(link->host, to);
		if (daemon != NULL && relays_may_be_awaited(daemon))
			return daemon;
	}
	return NULL;
}

const struct reason *relays_find_upstream(const struct remedy_finder *f,
					  const struct cluster_proxy *server,
					  const struct reason *reason)
{
	const struct network_daemon *daemon = relays_find_awaited(f, server, reason);
	if (daemon == NULL)
		return NULL;
	struct node_service *unit = arena_alloc(f->scratch, sizeof(*unit));
	*unit = (struct node_service){
		.unit = daemon->shared_unit == SHARED_UNIT_NONE ? daemon->unit : NULL,
		.container = daemon->container,
		.engine = daemon->engine,
		.logs = { daemon->logs.items, daemon->logs.count },
	};
	const struct reason upstream = { .node = reason->node,
					 .name = text_or(service_name(unit, f->arena),
							 daemon->program),
					 .unit = unit };
	return arena_copy(f->scratch, &upstream, 1, sizeof(upstream));
}

/* The deepest call to a database, or NULL. */
static const struct chain_link *relays_find_database_call(const struct network *network,
							  const struct chain *chain)
{
	for (size_t i = chain->count; i-- > 0;) {
		if (chain_is_to_datastore(network, &chain->links[i]))
			return &chain->links[i];
	}
	return NULL;
}

bool relays_put_primary_check(struct remedy_finder *f, const struct reason *reason)
{
	const struct network *network = network_of(f->cluster);
	const struct node_service *unit = reason->unit;
	struct chain chain;
	if (reason->kind != REASON_READ_ONLY || unit == NULL || reason->node == NULL ||
	    unit->pacemaker || profile_has(service_profile(unit), PROFILE_DATA))
		return false;
	const char *name = reason->name;
	const char *host = reason->node;
	const char *place = "";
	chain_follow_address(network, host, unit->address, &chain);
	const struct chain_link *last = relays_find_database_call(network, &chain);
	const struct network_daemon *caller =
		last == NULL ? NULL : chain_find_daemon(last->host, &last->call->from);
	if (caller != NULL && caller->program != NULL) {
		name = caller->program;
		host = last->host->name;
		place = remedy_text(f, " at %s", relays_name_endpoint(&last->call->to, f->scratch));
	}
	remedy_manual_step(f, MANUAL_REPAIR_DATABASE, name, host,
			   remedy_text(f,
				       "check that %s on %s is connected to a writable database%s",
				       name, host, place));
	return true;
}
