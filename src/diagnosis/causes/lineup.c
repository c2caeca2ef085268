/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/causes/lineup.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/causes.h"
#include "model/inventory/links.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/server_state.h"

#define MEMBERS_MAX 1024

/* On a large site, these totals leave room for what fails. */
#define WORKING_SERVERS_MAX 512
#define SERVERS_MAX         768
#define RUNNING_MAX         960

struct lineup_search {
	const struct cluster *cluster;
	struct arena *arena;
	struct lineup lineup;
	bool *is_called; /* by port, on any address */
};

static const char *lineup_key(const struct network_daemon *daemon, struct arena *arena)
{
	const char *name = inventory_daemon_name(daemon);
	if (name == NULL || name != daemon->program || daemon->configs.count == 0)
		return name;
	return arena_printf(arena, "%s %s", name, daemon->configs.items[0]);
}

/* `host` and `daemon` may be NULL. */
static void lineup_add(struct lineup_search *s, const struct link_host *host,
		       const struct network_daemon *daemon, struct lineup_member member)
{
	if (host == NULL || host->facts == NULL || !host->facts->has_all_sockets ||
	    s->lineup.members.count == MEMBERS_MAX)
		return;
	if (daemon != NULL)
		member.daemon = *daemon;
	if (member.daemon.holder != HOLDER_NONE)
		member.daemon.unit = NULL;
	member.host = host->name;
	member.key = lineup_key(&member.daemon, s->arena);
	member.works = !member.is_down;
	VEC_PUSH(&s->lineup.members, struct lineup_member, member);
}

static bool lineup_is_running(const struct link_host *host, const struct network_daemon *daemon)
{
	const struct network_daemon *now = inventory_find_daemon(host->facts, daemon);
	return now != NULL && now->socket_count > 0;
}

/* Links drop a daemon whose file or unit was deleted, but that may be the very difference. */
static const struct network_daemon *lineup_find_retired(const struct lineup_search *s,
							const struct link_host *host,
							const struct lineup_member *member)
{
	const struct inventory *inventory = inventory_of(s->cluster->snapshot);
	const struct inventory_item *last = NULL;
	for (size_t i = 0; i < inventory->count; i++) {
		const struct inventory_item *item = &inventory->items[i];
		const bool fits = member->job == LINEUP_HAPROXY
					  ? same_text(item->daemon.program, "haproxy")
					  : item->socket.at.port == member->port;
		if (fits && item->kind == INVENTORY_LISTENER && same_text(item->host, host->name) &&
		    !lineup_is_running(host, &item->daemon) &&
		    (last == NULL || item->seen_ms > last->seen_ms))
			last = item;
	}
	return last == NULL ? NULL : &last->daemon;
}

static void lineup_add_link(struct lineup_search *s, const struct server_link *link,
			    struct lineup_member member)
{
	member.is_down = member.is_down || link->owner == NULL || links_is_missing(link->listener);
	if (link->owner != NULL)
		lineup_add(s, link->host, link->owner->daemon, member);
	else if (link->host != NULL && link->host->facts != NULL &&
		 link->host->facts->has_all_sockets)
		lineup_add(s, link->host, lineup_find_retired(s, link->host, &member), member);
}

static void lineup_add_server(struct lineup_search *s, const struct cluster_proxy *server)
{
	struct server_link link = links_observe_server(s->cluster, server);
	struct lineup_member member = { .job = LINEUP_SERVER,
					.group = server->row->proxy,
					.server = server,
					.port = names_address_port(server->row->texts[HAP_ADDR]),
					.is_down = cluster_is_down(server) || server->failing };
	/* Nothing shows whether a server in maintenance works. */
	if (server->row->state == HAP_STATE_MAINT)
		return;
	lineup_add_link(s, &link, member);
	if (!links_of_check(s->cluster, server, &link))
		return;
	member.job = LINEUP_CHECKER;
	member.port = server->state->check_port;
	lineup_add_link(s, &link, member);
}

static const char *lineup_primitive(const struct lineup_search *s, size_t leaf)
{
	const char *id = s->cluster->resources[leaf].pcmk->id;
	return arena_strndup(s->arena, id, name_base_len(id));
}

static void lineup_add_resource(struct lineup_search *s, size_t leaf, const char *node,
				bool is_down)
{
	const struct link_host *host = links_find_host(s->cluster, node);
	if (host == NULL || leaf == CLUSTER_NONE)
		return;
	const char *agent = text_or(s->cluster->resources[leaf].pcmk->agent, "");
	const char *id = lineup_primitive(s, leaf);
	struct network_daemon daemon = { .resource = id };
	if (text_has_prefix(agent, "stonith:"))
		return;
	if (text_has_prefix_of("systemd:|service:", agent)) {
		daemon = (struct network_daemon){ .unit = strchr(agent, ':') + 1 };
		if (strchr(daemon.unit, '.') == NULL)
			daemon.unit = arena_printf(s->arena, "%s.service", daemon.unit);
	}
	for (size_t i = 0; i < host->listener_count; i++) {
		const struct link_owner *owner = host->listeners[i].owner;
		if (owner->leaf != CLUSTER_NONE &&
		    same_text(lineup_primitive(s, owner->leaf), id)) {
			daemon = *owner->daemon;
			break;
		}
	}
	lineup_add(
		s, host, &daemon,
		(struct lineup_member){ .job = LINEUP_RESOURCE, .group = id, .is_down = is_down });
}

static bool *lineup_find_called_ports(const struct network *network, struct arena *arena)
{
	bool *is_called = arena_array(arena, UINT16_MAX + 1, sizeof(*is_called));
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->call_count; k++)
			is_called[(uint16_t)facts->calls[k].to.port] = true;
	}
	return is_called;
}

static bool lineup_is_called(const struct network *network, const struct network_socket *socket)
{
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->call_count; k++) {
			const struct network_endpoint *to = &facts->calls[k].to;
			if (facts_socket_accepts(socket, to->address, to->port))
				return true;
		}
	}
	return false;
}

static void lineup_add_unit(struct lineup_search *s, const struct link_host *host,
			    const struct network_daemon *daemon, enum listener_state state)
{
	lineup_add(s, host, daemon,
		   (struct lineup_member){ .job = LINEUP_UNIT,
					   .group = daemon->unit,
					   .is_down = state != LISTENER_RUNNING });
}

/* Its HAProxy, its keepalived, and what the servers connect to. */
static void lineup_add_host(struct lineup_search *s, const struct network_host *reporter)
{
	const struct link_host *host = links_find_host(s->cluster, reporter->name);
	const struct network_facts *facts = reporter->facts;
	if (reporter->haproxy != NULL || facts->haproxy != PROCESS_UNKNOWN) {
		const struct server_link link = links_of_instance(
			s->cluster,
			reporter->haproxy == NULL ? reporter->name : reporter->haproxy->instance);
		lineup_add_link(
			s, &link,
			(struct lineup_member){ .job = LINEUP_HAPROXY,
						.group = "haproxy",
						.is_down = network_is_haproxy_down(reporter) });
	}
	for (size_t i = 0; i < facts->daemon_count; i++) {
		if (same_text(facts->daemons[i].program, "keepalived"))
			lineup_add_unit(s, host, &facts->daemons[i], facts->daemons[i].state);
	}
	for (size_t i = 0; host != NULL && i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		if (!listener->is_used && s->is_called[(uint16_t)listener->socket.at.port] &&
		    lineup_is_called(network_of(s->cluster), &listener->socket))
			lineup_add_unit(s, host, listener->owner->daemon, listener->owner->state);
	}
}

static bool lineup_is_about_haproxy(const struct cluster *cluster, const struct problem *p,
				    const struct lineup_member *m)
{
	const struct snapshot_source *source = NULL;
	const char *instance = text_or(p->haproxy, p->about.name);
	switch (p->id) {
	case PROBLEM_CLUSTER_UNREACHABLE: return m->is_down && cluster->pacemaker == NULL;
	case PROBLEM_SOURCE_FAILED:
		source = snapshot_source_find(cluster->snapshot, p->subject, 0);
		if (source == NULL || !m->is_down)
			return false;
		instance = source->instance;
		break;
	case PROBLEM_HAPROXY_DOWN:
	case PROBLEM_HAPROXY_ERRORS:
	case PROBLEM_HAPROXY_NO_MEMORY:
	case PROBLEM_HAPROXY_NOT_RESPONDING:
	case PROBLEM_VIP_WITHOUT_PROXY: break;
	default: return false;
	}
	const struct network_host *host = network_find_host(cluster, instance);
	if (host != NULL)
		return same_text(m->host, host->name);
	return same_text(m->host, text_or(p->about.node, text_or(p->node, p->about.name)));
}

static bool lineup_is_about(const struct cluster *cluster, const struct problem *p,
			    const struct inquiry *inquiry, const struct lineup_member *m)
{
	if (m->job == LINEUP_HAPROXY)
		return lineup_is_about_haproxy(cluster, p, m);
	if (m->server == NULL)
		return m->is_down && same_text(m->host, inquiry->node) &&
		       same_text(m->group, inquiry->name);
	if (p->id == PROBLEM_NODE_SERVERS_DOWN)
		return m->is_down && same_text(m->host, p->about.name);
	if (p->about.kind == THING_SERVER)
		return hap_is_called(m->server->row, p->about.name);
	return same_text(m->group, p->about.proxy) && (m->is_down || causes_wants_log(p));
}

static void lineup_add_problem(struct lineup_search *s, const struct problem *p)
{
	struct lineup *lineup = &s->lineup;
	struct inquiry inquiry = { .node = NULL };
	uint32_t bit = 0;
	if (p->severity < SEVERITY_UNKNOWN || (p->over && !causes_wants_differences(p)))
		return;
	if (p->id == PROBLEM_RESOURCE_DEAD)
		inquiry = (struct inquiry){ .node = text_or(p->about.node, p->node),
					    .name = p->about.name };
	else
		causes_find_inquiry(s->cluster, p, s->arena, &inquiry);
	if (inquiry.node != NULL)
		lineup_add_resource(s, cluster_resource_first(s->cluster, inquiry.name),
				    inquiry.node, true);
	if (causes_wants_differences(p) && lineup->problem_count < LINEUP_PROBLEMS_MAX) {
		bit = UINT32_C(1) << lineup->problem_count;
		lineup->problems[lineup->problem_count++] = p;
	}
	VEC_FOREACH (struct lineup_member, member, &lineup->members) {
		if (lineup_is_about(s->cluster, p, &inquiry, member)) {
			member->works = false;
			member->problems |= bit;
		}
	}
}

bool lineup_is_peer(const struct lineup_member *member, const struct lineup_member *other)
{
	const char *program = member->daemon.program;
	return other->works && other->key != NULL && other->job == member->job &&
	       same_text(other->group, member->group) &&
	       (program == NULL || same_text(program, other->daemon.program));
}

/* Without a memory of a daemon that is not listening, its peers show what to look for. */
static void lineup_settle_failing(const struct lineup *lineup, struct lineup_member *member)
{
	VEC_FOREACH (struct lineup_member, other, &lineup->members) {
		if (same_text(other->host, member->host)) {
			other->works = other->works && !same_text(other->key, member->key);
		} else if (member->key == NULL && other->port == member->port &&
			   lineup_is_peer(member, other)) {
			member->daemon = other->daemon;
			member->key = other->key;
		}
	}
}

struct lineup lineup_find(const struct cluster *cluster, const struct problems *problems,
			  struct arena *arena)
{
	const struct network *network = network_of(cluster);
	struct lineup_search s = { .cluster = cluster, .arena = arena };
	struct vec *members = &s.lineup.members;
	if (cluster->links == NULL || network->host_count == 0)
		return s.lineup;
	s.is_called = lineup_find_called_ports(network, arena);
	for (size_t i = 0; i < network->host_count; i++)
		lineup_add_host(&s, &network->hosts[i]);
	for (size_t i = 0; i < cluster->proxy_count && members->count < SERVERS_MAX; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (p->row->type == HAP_SERVER &&
		    (members->count < WORKING_SERVERS_MAX || cluster_is_down(p) || p->failing))
			lineup_add_server(&s, p);
	}
	for (size_t i = 0; i < cluster->first_unplaced && members->count < RUNNING_MAX; i++) {
		const struct pcmk_resource *r = cluster->resources[cluster->placed[i]].pcmk;
		if (r->node_count == 1 && !pcmk_is_under_way(r))
			lineup_add_resource(&s, cluster->placed[i], r->nodes[0],
					    r->failed == TRI_TRUE);
	}
	for (size_t i = 0; i < problems->count && i < MEMBERS_MAX; i++)
		lineup_add_problem(&s, &problems->items[i]);
	VEC_FOREACH (struct lineup_member, member, members) {
		if (!member->works)
			lineup_settle_failing(&s.lineup, member);
	}
	const size_t count = members->count;
	void *items = vec_give(members, sizeof(struct lineup_member), arena);
	*members = (struct vec){ .items = items, .count = count };
	return s.lineup;
}
