/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which Pacemaker resource serves a backend, by names and ports; linked.c has the last word.
 * The backends are few and the resources many, so that the
 * backends are put into a table and the resources are walked once. */

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/join/steps.h"
#include "model/profile.h"
#include "model/profile_agents.h"
#include "model/profile_names.h"

/* A plain name that the resource of a group may have. */
struct backend_name {
	size_t group;
	enum match_grade grade; /* the best that it can give */
	uint32_t next; /* with the same text, plus 1; 0: none */
};

static void services_add_name(struct cluster_join *join, size_t group, const char *name,
			      enum match_grade grade)
{
	const uint32_t next = join_link(&join->backends_plain, arena_strdup(join->scratch, name),
					join->backend_names.count);
	VEC_ADD(&join->backend_names, struct backend_name, group, grade, next);
}

static void services_add_similar_names(struct cluster_join *join, size_t group, const char *backend)
{
	char daemons[DAEMON_NAMES][NAMES_MAX];
	const char *name;
	for (size_t n = profile_names_daemons_of(backend, daemons); n-- > 0;)
		services_add_name(join, group, daemons[n], MATCH_SIMILAR);
	for (size_t n = 0; (name = profile_names_web_server_of(backend, n)) != NULL; n++)
		services_add_name(join, group, name, MATCH_WEB_SERVER);
}

/* A new group for the backends of a name, in both tables. */
static size_t add_group(struct cluster_join *join, const char *backend)
{
	char buffer[NAMES_MAX];
	size_t group = join->group_count++;
	join->groups[group] = (struct backend_group){
		.first_service = CLUSTER_NONE,
		.resource = CLUSTER_NONE,
	};
	map_add(&join->backends_exact, backend, group);
	const char *name = profile_names_plain(backend, NAME_OF_BACKEND, buffer);
	if (name == NULL)
		return group;
	services_add_name(join, group, name, MATCH_NAME);
	services_add_similar_names(join, group, name);
	return group;
}

bool join_backends(struct cluster_join *join)
{
	if (join->cluster->pacemaker == NULL)
		return false;
	if (join->cursor == 0) {
		join->groups =
			arena_array(join->scratch, join->service_count, sizeof(*join->groups));
		join->service_next = arena_array(join->scratch, join->service_count,
						 sizeof(*join->service_next));
	}
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < join->service_count; n++) {
		size_t service = join->cursor++;
		const char *backend = join->services[service].backend;
		size_t group = map_get(&join->backends_exact, backend);
		if (group == MAP_NONE)
			group = add_group(join, backend);
		join->service_next[service] = join->groups[group].first_service;
		join->groups[group].first_service = service;
	}
	return join->cursor < join->service_count;
}

static void offer(struct cluster_join *join, size_t group, enum match_grade grade, size_t resource)
{
	struct backend_group *g = &join->groups[group];
	if (grade < g->grade)
		return;
	size_t unit = pcmk_unit(join->cluster->pacemaker, resource);
	if (grade > g->grade) {
		g->grade = grade;
		g->resource = unit;
		g->ambiguous = false;
	} else if (unit != g->resource && grade != MATCH_EXACT) {
		/* An exact name is one resource's, wherever it is printed. */
		g->ambiguous = true;
	}
}

/* Offers to all groups of a plain name. */
static void offer_all(struct cluster_join *join, size_t name, enum match_grade grade,
		      size_t resource)
{
	const struct backend_name *names = join->backend_names.items;
	for (; name != MAP_NONE; name = (size_t)names[name].next - 1)
		offer(join, names[name].group, MIN(grade, names[name].grade), resource);
}

/* The backend_name that fits a resource of this name, or MAP_NONE. */
static size_t join_group_named(const struct cluster_join *join, const char *resource)
{
	char buffer[NAMES_MAX];
	return map_get(&join->backends_plain,
		       profile_names_plain(resource, NAME_OF_RESOURCE, buffer));
}

/* What the name of an agent tells of the service that it runs: looked at once for each agent, which are few. */

static const struct join_agent unknown = { .group = MAP_NONE, .port = -1 };

static struct join_agent describe(const struct cluster_join *join, const char *name)
{
	const char *colon = strrchr(name, ':');
	if (colon == NULL)
		return unknown;
	const char *type = colon + 1;
	const struct profile *profile = profile_of_agent(name);
	return (struct join_agent){
		.profile = profile,
		.group = profile_agents_has(type, AGENT_CARRIER) ? MAP_NONE
								 : join_group_named(join, type),
		.port = profile == NULL || profile->ports[0] == 0 ? -1 : profile->ports[0],
		.is_haproxy = profile_has(profile_of_unit(type), PROFILE_BALANCER),
		.mentions_haproxy = profile_names_has_haproxy(name),
	};
}

struct join_agent join_agent(struct cluster_join *join, const char *name)
{
	if (name == NULL)
		return unknown;
	const size_t *remembered = memo_get(&join->agents_seen, name);
	if (remembered != NULL)
		return join->agents[*remembered];
	size_t at = map_add_or_get(&join->agent_names, name, join->agent_count);
	if (at == join->agent_count) {
		join->agents = arena_grow(join->scratch, join->agents, join->agent_count,
					  &join->agent_cap, sizeof(*join->agents));
		join->agents[join->agent_count++] = describe(join, name);
	}
	memo_set(&join->agents_seen, name, at);
	return join->agents[at];
}

static void offer_resource(struct cluster_join *join, size_t i)
{
	const struct pcmk_resource *r = &join->cluster->pacemaker->resources[i];
	if (r->id == NULL || r->kind == PCMK_REPLICA)
		return;
	size_t group = map_get(&join->backends_exact, r->id);
	if (group != MAP_NONE)
		offer(join, group, MATCH_EXACT, i);
	offer_all(join, join_group_named(join, r->id), MATCH_NAME, i);
	offer_all(join, join_agent(join, r->agent).group, MATCH_AGENT, i);
}

bool join_service_resources(struct cluster_join *join)
{
	const struct cluster *cluster = join->cluster;
	if (join->service_count == 0)
		return false;
	for (size_t n = 0; n < JOIN_SLICE && join->cursor < cluster->resource_count; n++) {
		size_t i = join->cursor++;
		if (i + PREFETCH_AHEAD < cluster->resource_count)
			PREFETCH(cluster->pacemaker->resources[i + PREFETCH_AHEAD].id);
		if (join->resources[i].head == i) /* instances of one id are one offer */
			offer_resource(join, i);
	}
	return join->cursor < cluster->resource_count;
}

/* What a person says of a backend goes before what names tell. */
static void take_aliases(struct cluster_join *join)
{
	for (size_t i = 0; i < join->alias_count; i++) {
		const struct cluster_alias *alias = &join->aliases[i];
		if (alias->resource == NULL)
			continue;
		size_t group = map_get(&join->backends_exact, alias->backend);
		size_t resource = map_get(&join->cluster->resource_ids, alias->resource);
		if (group != MAP_NONE && resource != MAP_NONE)
			join->groups[group] = (struct backend_group){
				.first_service = join->groups[group].first_service,
				.grade = MATCH_ALIAS,
				.resource = pcmk_unit(join->cluster->pacemaker, resource),
			};
	}
}

/* HAProxy notices within that time that something has moved, or after its own start that a server is down. */
#define NOTICED_S 60

/* Whether a server that is down now was up while another one, on another node, was up as well: that is up for longer than this
 * one is down. */
static bool services_were_up_together(const struct cluster_join *join,
				      const struct cluster_service *service)
{
	const struct cluster_proxy *servers = &join->proxies[service->first_server];
	const struct cluster_proxy *up = servers;
	while (up->row->state != HAP_STATE_UP)
		up++;
	for (size_t i = 0; i < service->servers_total; i++) {
		const int64_t *numbers = servers[i].row->numbers;
		if (servers[i].row->state == HAP_STATE_DOWN && numbers[HAP_CHKDOWN] > 0 &&
		    servers[i].node != CLUSTER_NONE && up->node != CLUSTER_NONE &&
		    servers[i].node != up->node && numbers[HAP_LASTCHG] >= 0 &&
		    numbers[HAP_LASTCHG] + NOTICED_S < up->row->numbers[HAP_LASTCHG])
			return true;
	}
	return false;
}

/* What runs on one node at a time does not answer on several. A document that is grouped by node has the instances
 * of a clone as so many resources of one id. */
static bool join_is_contradicted(const struct cluster_join *join,
				 const struct cluster_service *service, size_t resource)
{
	enum pcmk_kind kind = join->cluster->pacemaker->resources[resource].kind;
	size_t first = CLUSTER_NONE;
	if (service->servers_up < 1 || join->resource_next[resource] != JOIN_NONE ||
	    (kind != PCMK_PRIMITIVE && kind != PCMK_GROUP))
		return false;
	if (service->servers_up == 1)
		return services_were_up_together(join, service);
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct cluster_proxy *server = &join->proxies[service->first_server + i];
		if (server->row->state != HAP_STATE_UP || server->node == CLUSTER_NONE)
			continue;
		if (first != CLUSTER_NONE && server->node != first)
			return true;
		first = server->node;
	}
	return false;
}

bool join_services(struct cluster_join *join)
{
	take_aliases(join);
	for (size_t g = 0; g < join->group_count; g++) {
		const struct backend_group *group = &join->groups[g];
		if (group->grade == MATCH_NONE || group->ambiguous)
			continue;
		for (size_t s = group->first_service; s != CLUSTER_NONE;
		     s = join->service_next[s]) {
			struct cluster_service *service = &join->services[s];
			if (group->grade == MATCH_ALIAS ||
			    !join_is_contradicted(join, service, group->resource))
				service->resource = group->resource;
			if (group->grade == MATCH_ALIAS)
				service->resource_basis = BASIS_DECLARED;
		}
	}
	return false;
}

/* Backends that no resource is named like: the only resource that listens on the port of all their servers,
 * and is on one of their nodes. */

#define PORT_MAX 65535

int join_leaf_port(struct cluster_join *join, const struct cluster_resource *r)
{
	int64_t port;
	const char *said = cib_parameter(r->cib, "port");
	if (said == NULL && r->cib != NULL)
		said = cib_value(&r->cib->parameters, "pgport");
	if (said != NULL)
		return num_i64(said, 1, PORT_MAX, &port) ? (int)port : -1;
	return join_agent(join, r->pcmk->agent).port;
}

/* The port that all servers of a service have, or -1. */
static int service_port(const struct cluster_join *join, const struct cluster_service *service)
{
	int port = -1;
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct hap_row *row = join->proxies[service->first_server + i].row;
		int other = names_address_port(row->texts[HAP_ADDR]);
		if (other < 0 || (port >= 0 && other != port))
			return -1;
		port = other;
	}
	return port;
}

static bool shares_node(const struct cluster_service *service, const struct pacemaker *pacemaker,
			size_t leaf)
{
	const struct pcmk_resource *r = &pacemaker->resources[leaf];
	struct replica replica;
	if (r->node_count > 0 && bundle_replica(pacemaker, leaf, &replica) &&
	    replica.host != NULL &&
	    text_is_among(service->nodes, service->node_count, replica.host))
		return true;
	for (uint32_t n = 0; n < r->node_count; n++) {
		if (text_is_among(service->nodes, service->node_count, r->nodes[n]))
			return true;
	}
	return false;
}

void join_listener(struct cluster_join *join, size_t resource, int port)
{
	if (join->listener_heads == NULL) {
		join->listener_heads =
			arena_array(join->scratch, PORT_MAX + 1, sizeof(*join->listener_heads));
		join->listeners = arena_array_raw(join->scratch, join->cluster->resource_count,
						  sizeof(*join->listeners));
	}
	join->listeners[join->listener_count++] = (struct listener){
		.resource = (uint32_t)resource,
		.next = join->listener_heads[port],
	};
	join->listener_heads[port] = (uint32_t)join->listener_count;
}

/* Without addresses, the default port of the application that a backend is named after; or -1. */
static int services_guess_port(const struct cluster_join *join,
			       const struct cluster_service *service)
{
	const struct hap_row *first = join->proxies[service->first_server].row;
	if (first->numbers[HAP_HRSP_5XX] >= 0)
		return -1;
	const struct profile *profile = profile_of_name(service->backend);
	return profile == NULL || profile->ports[0] == 0 ? -1 : profile->ports[0];
}

/* `stopped`: looks among the resources that run nowhere, and not among those on the nodes of the servers. */
static size_t find_listener(const struct cluster_join *join, const struct cluster_service *service,
			    bool stopped)
{
	const struct pacemaker *pacemaker = join->cluster->pacemaker;
	size_t found = CLUSTER_NONE;
	const struct hap_row *first = join->proxies[service->first_server].row;
	const int stated = names_address_port(first->texts[HAP_ADDR]);
	const int port = stated >= 0 ? stated : services_guess_port(join, service);
	uint32_t next = port < 0 ? 0 : join->listener_heads[port];
	while (next != 0) {
		const struct listener *l = &join->listeners[next - 1];
		next = l->next;
		const struct pcmk_resource *r = join->resources[l->resource].pcmk;
		if (stopped ? r->node_count > 0 : !shares_node(service, pacemaker, l->resource))
			continue;
		size_t unit = pcmk_unit(pacemaker, l->resource);
		if (found != CLUSTER_NONE && found != unit)
			return CLUSTER_NONE;
		found = unit;
	}
	if (found == CLUSTER_NONE || service_port(join, service) != stated ||
	    join_is_contradicted(join, service, found))
		return CLUSTER_NONE;
	return found;
}

bool join_ports(struct cluster_join *join)
{
	if (join->listener_count == 0)
		return false;
	for (size_t n = 0; n < 16 && join->cursor < join->service_count; n++) {
		struct cluster_service *service = &join->services[join->cursor++];
		if (service->resource == CLUSTER_NONE)
			service->resource = find_listener(join, service, false);
		if (service->resource == CLUSTER_NONE && service->servers_up == 0 &&
		    service->servers_no_check == 0 && service->node_count > 0)
			service->resource = find_listener(join, service, true);
	}
	return join->cursor < join->service_count;
}
