/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the daemons to examine for a problem: the failing ones, their peers and their neighbors. */

#include "diagnosis/causes/daemon_list.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/causes.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/inventory/runner.h"
#include "model/names.h"
#include "model/network/chain.h"
#include "model/network/endpoints.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/server_state.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "model/visibility.h"

#define MEMBERS_MAX 1024
/* For a problem of the whole cluster, so many nodes' corosync and Pacemaker are examined. */
#define STACKS_MAX 3
/* So many of the daemons behind servers are examined as those are, which leaves room for them. */
#define INNER_MAX 6

/* On a large site, these totals leave room for what fails. */
#define WORKING_SERVERS_MAX 512
#define SERVERS_MAX         768
#define RUNNING_MAX         960

struct daemon_list_search {
	const struct cluster *cluster;
	struct failure_index failures;
	struct arena *arena;
	struct daemon_list daemon_list;
	int64_t now_ms;
	bool *is_called; /* by port, on any address */
	size_t inner_count;
};

static const char *daemon_list_key(const struct network_daemon *daemon, struct arena *arena)
{
	const char *name = inventory_daemon_name(daemon);
	if (name == NULL || name != daemon->program || daemon->configs.count == 0)
		return name;
	return arena_printf(arena, "%s %s", name, daemon->configs.items[0]);
}

/* `host` and `daemon` may be NULL. */
static void daemon_list_add(struct daemon_list_search *s, const struct link_host *host,
			    const struct network_daemon *daemon, struct daemon_list_member member)
{
	if (!links_has_all_sockets(host) || s->daemon_list.members.count == MEMBERS_MAX)
		return;
	if (daemon != NULL)
		member.daemon = *daemon;
	if (member.daemon.shared_unit != SHARED_UNIT_NONE)
		member.daemon.unit = NULL;
	member.host = host->name;
	member.key = daemon_list_key(&member.daemon, s->arena);
	member.works = !member.is_down;
	VEC_PUSH(&s->daemon_list.members, struct daemon_list_member, member);
}

static bool daemon_list_is_running(const struct link_host *host,
				   const struct network_daemon *daemon)
{
	const struct network_daemon *now = inventory_find_daemon(host->facts, daemon);
	return now != NULL && now->socket_count > 0;
}

/* Links drop a daemon whose file or unit was deleted, but that may be the very difference. */
static const struct network_daemon *
daemon_list_find_retired(const struct daemon_list_search *s, const struct link_host *host,
			 const struct daemon_list_member *member)
{
	const struct inventory *inventory = inventory_of(s->cluster->snapshot);
	const struct inventory_item *last = NULL;
	for (size_t i = 0; i < inventory->count; i++) {
		const struct inventory_item *item = &inventory->items[i];
		const bool fits = member->job == DAEMON_LIST_HAPROXY
					  ? same_text(item->daemon.program, "haproxy")
					  : item->socket.at.port == member->port;
		if (fits && item->kind == INVENTORY_LISTENER && same_text(item->host, host->name) &&
		    !daemon_list_is_running(host, &item->daemon) &&
		    (last == NULL || item->seen_ms > last->seen_ms))
			last = item;
	}
	return last == NULL ? NULL : &last->daemon;
}

static void daemon_list_add_link(struct daemon_list_search *s, const struct server_link *link,
				 struct daemon_list_member member)
{
	member.is_down = member.is_down || link->owner == NULL || links_is_missing(link->listener);
	if (link->owner != NULL)
		daemon_list_add(s, link->host, link->owner->daemon, member);
	else if (links_has_all_sockets(link->host))
		daemon_list_add(s, link->host, daemon_list_find_retired(s, link->host, &member),
				member);
}

static void daemon_list_add_server(struct daemon_list_search *s, const struct cluster_proxy *server)
{
	struct server_link link = links_observe_server(s->cluster, server);
	const bool is_down = cluster_is_down(server) && server->standby == STANDBY_NONE;
	struct daemon_list_member member = { .job = DAEMON_LIST_SERVER,
					     .group = server->row->proxy,
					     .server = server,
					     .port = names_address_port(
						     server->row->texts[HAP_ADDR]),
					     .is_down = is_down || server->failing };
	/* Nothing shows whether a server in maintenance works. */
	if (server->row->state == HAP_STATE_MAINT)
		return;
	const int64_t age_ms = clock_span_ms(server->row->numbers[HAP_LASTCHG]);
	if (is_down && age_ms >= 0)
		member.failed_ms = MAX(s->now_ms - age_ms, 0);
	daemon_list_add_link(s, &link, member);
	if (!links_of_check(s->cluster, server, &link))
		return;
	member.job = DAEMON_LIST_CHECKER;
	member.port = server->state->check_port;
	daemon_list_add_link(s, &link, member);
}

static const char *daemon_list_primitive(const struct daemon_list_search *s, size_t leaf)
{
	const char *id = s->cluster->resources[leaf].pcmk->id;
	return arena_strndup(s->arena, id, name_base_len(id));
}

static void daemon_list_add_resource(struct daemon_list_search *s, size_t leaf, const char *node,
				     bool is_down, int64_t failed_ms)
{
	const struct link_host *host = links_find_host(s->cluster, bundle_host(s->cluster, node));
	if (host == NULL || leaf == CLUSTER_NONE)
		return;
	const char *agent = text_or(s->cluster->resources[leaf].pcmk->agent, "");
	const char *id = daemon_list_primitive(s, leaf);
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
		    same_text(daemon_list_primitive(s, owner->leaf), id)) {
			daemon = *owner->daemon;
			break;
		}
	}
	daemon_list_add(s, host, &daemon,
			(struct daemon_list_member){ .job = DAEMON_LIST_RESOURCE,
						     .group = id,
						     .is_down = is_down,
						     .leaf = leaf,
						     .failed_ms = failed_ms });
}

static bool *daemon_list_find_called_ports(const struct network *network, struct arena *arena)
{
	bool *is_called = arena_array(arena, UINT16_MAX + 1, sizeof(*is_called));
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		for (size_t k = 0; k < facts->call_count; k++)
			is_called[(uint16_t)facts->calls[k].to.port] = true;
	}
	return is_called;
}

static bool daemon_list_is_called(const struct network *network,
				  const struct network_socket *socket)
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

static void daemon_list_add_unit(struct daemon_list_search *s, const struct link_host *host,
				 const struct network_daemon *daemon, enum listener_state state,
				 const struct link_listener *called)
{
	daemon_list_add(
		s, host, daemon,
		(struct daemon_list_member){ .job = DAEMON_LIST_UNIT,
					     .group = daemon->unit,
					     .port = called == NULL ? 0 : called->socket.at.port,
					     .called = called,
					     .is_down = state != LISTENER_RUNNING });
}

/* Its HAProxy, its keepalived, and what the servers connect to. */
static void daemon_list_add_host(struct daemon_list_search *s, const struct network_host *reporter)
{
	const struct link_host *host = links_find_host(s->cluster, reporter->name);
	const struct network_facts *facts = reporter->facts;
	if ((reporter->haproxy != NULL || facts->haproxy != PROCESS_UNKNOWN) &&
	    !runner_is_unmatched(reporter)) {
		const struct server_link link = links_of_instance(
			s->cluster,
			reporter->haproxy == NULL ? reporter->name : reporter->haproxy->instance);
		daemon_list_add_link(s, &link,
				     (struct daemon_list_member){
					     .job = DAEMON_LIST_HAPROXY,
					     .group = "haproxy",
					     .is_down = network_is_haproxy_down(reporter) });
	}
	for (size_t i = 0; i < facts->daemon_count; i++) {
		if (same_text(facts->daemons[i].program, "keepalived"))
			daemon_list_add_unit(s, host, &facts->daemons[i], facts->daemons[i].state,
					     NULL);
	}
	for (size_t i = 0; host != NULL && i < host->listener_count; i++) {
		const struct link_listener *listener = &host->listeners[i];
		if (!listener->is_used && s->is_called[(uint16_t)listener->socket.at.port] &&
		    daemon_list_is_called(network_of(s->cluster), &listener->socket))
			daemon_list_add_unit(s, host, listener->owner->daemon,
					     listener->owner->state, listener);
	}
}

static bool daemon_list_is_about_haproxy(const struct cluster *cluster, const struct problem *p,
					 const struct daemon_list_member *m)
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

static bool daemon_list_is_about(const struct cluster *cluster, const struct problem *p,
				 const struct evidence_query *query,
				 const struct daemon_list_member *m)
{
	if (m->job == DAEMON_LIST_HAPROXY)
		return daemon_list_is_about_haproxy(cluster, p, m);
	if (m->server == NULL)
		return m->is_down && same_text(m->group, query->name) &&
		       (same_text(m->host, query->node) || p->about.node == NULL);
	if (p->id == PROBLEM_NODE_SERVERS_DOWN)
		return m->is_down && same_text(m->host, p->about.name);
	if (p->about.kind == ENTITY_SERVER)
		return hap_is_called(m->server->row, p->about.name);
	return same_text(m->group, p->about.proxy) && (m->is_down || causes_wants_log(p));
}

/* A resource that has failed may run nowhere, or elsewhere. */
static void daemon_list_add_failures(struct daemon_list_search *s, const struct problem *p,
				     const struct evidence_query *query)
{
	const struct pacemaker *pacemaker = s->cluster->pacemaker;
	const struct entity resource = { .kind = ENTITY_RESOURCE, .name = query->name };
	const size_t leaf = cluster_resource_first(s->cluster, query->name);
	daemon_list_add_resource(s, leaf, query->node, true, query->from_ms);
	if (leaf == CLUSTER_NONE || p->about.node != NULL || p->cause != PROBLEM_NO_CAUSE)
		return;
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		if (f->node != NULL && same_text(f->task, "start") &&
		    subject_is_of_resource(&resource, f->resource))
			daemon_list_add_resource(s, leaf, f->node, true, 0);
	}
}

static const char *daemon_list_find_node(const struct problem *p)
{
	return p->about.kind == ENTITY_NODE ? p->about.name : text_or(p->about.node, p->node);
}

static bool daemon_list_is_within(const struct cluster *cluster, size_t leaf, const char *id)
{
	const size_t first = cluster_resource_first(cluster, id);
	return first != CLUSTER_NONE && leaf >= first &&
	       leaf < pcmk_subtree_end(cluster->pacemaker, first);
}

/* For a problem whose rule points to no daemon: whether one is at the location that it names. */
static bool daemon_list_is_at(const struct cluster *cluster, const struct problem *p,
			      const struct daemon_list_member *m)
{
	if (!same_text(text_or(daemon_list_find_node(p), m->host), m->host))
		return false;
	if (p->unit != NULL)
		return text_has_prefix(text_or(m->key, ""), p->unit);
	switch (p->about.kind) {
	case ENTITY_RESOURCE:
	case ENTITY_APPLICATION:
		return m->job == DAEMON_LIST_RESOURCE &&
		       daemon_list_is_within(cluster, m->leaf, p->about.name);
	case ENTITY_VIP: return same_text(m->daemon.program, "keepalived");
	case ENTITY_BACKEND:
		return m->job == DAEMON_LIST_HAPROXY ||
		       (m->job == DAEMON_LIST_SERVER && same_text(m->group, p->about.proxy));
	case ENTITY_HAPROXY:
	case ENTITY_CERTIFICATE:
	case ENTITY_FRONTEND:
	case ENTITY_LISTENER: return m->job == DAEMON_LIST_HAPROXY;
	default: return m->job == DAEMON_LIST_SERVER && same_text(m->group, p->service);
	}
}

static bool daemon_list_is_of_stack(const struct problem *p)
{
	static const bool of_stack[PROBLEM_CODE_COUNT] = {
		[PROBLEM_COROSYNC_DOWN] = true,
		[PROBLEM_FENCING_FAILED] = true,
		[PROBLEM_LINK_ALL_DOWN] = true,
		[PROBLEM_LINK_DOWN] = true,
		[PROBLEM_MEMBERSHIP_DIFFERS] = true,
		[PROBLEM_NO_DC] = true,
		[PROBLEM_NO_QUORUM] = true,
		[PROBLEM_NODE_OFFLINE] = true,
		[PROBLEM_NODE_PENDING_LONG] = true,
		[PROBLEM_NODE_UNCLEAN] = true,
		[PROBLEM_PACEMAKER_NOT_RUNNING_HERE] = true,
		[PROBLEM_QDEVICE_LOST] = true,
	};
	return of_stack[p->id];
}

static bool daemon_list_may_respond(const struct daemon_list_search *s,
				    const struct link_host *host)
{
	return host != NULL && host->facts != NULL &&
	       !liveness_of(s->cluster, host->name).has_fallen_silent;
}

static void daemon_list_add_stack(struct daemon_list_search *s, const struct link_host *host,
				  struct daemon_list_member member)
{
	static const struct network_daemon daemons[] = { { .unit = "corosync.service" },
							 { .unit = "pacemaker.service" } };
	member.job = DAEMON_LIST_UNIT;
	member.is_down = true;
	for (size_t i = 0; i < ARRAY_SIZE(daemons); i++) {
		member.group = daemons[i].unit;
		daemon_list_add(s, host, &daemons[i], member);
	}
}

/* The join distrusts an offline node's report. But after a clean stop, its host may still respond. */
static void daemon_list_add_offline_stack(struct daemon_list_search *s, const char *name,
					  struct daemon_list_member member)
{
	const struct snapshot *snapshot = s->cluster->snapshot;
	const struct pcmk_node *node = cluster_pacemaker_node(s->cluster, name);
	if (node == NULL || node->unclean == TRI_TRUE)
		return;
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *source = &snapshot->network[i];
		if (source->section == NULL || source->host == NULL || visibility_is_lost(source))
			continue;
		const struct link_host host = { .name = name,
						.facts = source->section->data.network };
		member.login = source->host;
		if (host_is_same(host.facts->host, name))
			daemon_list_add_stack(s, &host, member);
	}
}

/* corosync and Pacemaker are on no service's path, so they join only for a problem. If it is one
 * node's, the others are its neighbors. */
static void daemon_list_add_stacks(struct daemon_list_search *s, const struct problem *p,
				   uint32_t bit)
{
	const struct links *links = s->cluster->links;
	const char *node = daemon_list_find_node(p);
	const struct link_host *own = node == NULL ? NULL : links_find_host(s->cluster, node);
	const struct daemon_list_member failing = { .problems = bit };
	const struct daemon_list_member neighbor = { .neighbors = bit };
	size_t count = 0;
	if (daemon_list_may_respond(s, own))
		daemon_list_add_stack(s, own, failing);
	else if (node != NULL)
		daemon_list_add_offline_stack(s, node, failing);
	for (size_t i = 0; i < links->host_count; i++) {
		const struct link_host *host = &links->hosts[i];
		if (host != own && daemon_list_may_respond(s, host) && count++ < STACKS_MAX)
			daemon_list_add_stack(s, host, node == NULL ? failing : neighbor);
	}
}

/* Marks the members that a problem is about. False if there is none. */
static bool daemon_list_mark(struct daemon_list_search *s, const struct problem *p, uint32_t bit)
{
	struct evidence_query query = { .node = NULL };
	bool is_found = false;
	if (p->severity < SEVERITY_UNKNOWN || (p->over && !causes_wants_differences(p)))
		return false;
	if (p->id == PROBLEM_RESOURCE_DEAD)
		query = (struct evidence_query){ .node = daemon_list_find_node(p),
						 .name = p->about.name };
	else
		causes_find_evidence_query(s->cluster, s->failures, p, s->arena, &query);
	if (query.node != NULL)
		daemon_list_add_failures(s, p, &query);
	VEC_FOREACH (struct daemon_list_member, member, &s->daemon_list.members) {
		if (daemon_list_is_about(s->cluster, p, &query, member)) {
			member->works = false;
			member->problems |= bit;
			is_found = true;
		}
	}
	return is_found;
}

/* The same by its location alone, which does not show that they fail. */
static bool daemon_list_mark_location(struct daemon_list_search *s, const struct problem *p,
				      uint32_t bit)
{
	bool is_found = false;
	if (daemon_list_is_of_stack(p)) {
		daemon_list_add_stacks(s, p, bit);
		return true;
	}
	VEC_FOREACH (struct daemon_list_member, member, &s->daemon_list.members) {
		if (daemon_list_is_at(s->cluster, p, member)) {
			member->problems |= bit;
			is_found = true;
		}
	}
	return is_found;
}

/* An agent logs why it cannot stop a resource long before that times out. */
static void daemon_list_add_stopping(struct daemon_list_search *s, uint32_t bit)
{
	const struct vec *members = &s->daemon_list.members;
	const size_t first = members->count;
	for (size_t i = 0; i < s->cluster->resource_count && members->count < RUNNING_MAX; i++) {
		const struct pcmk_resource *r = s->cluster->resources[i].pcmk;
		if (r->role == PCMK_ROLE_STOPPING && r->node_count == 1)
			daemon_list_add_resource(s, i, r->nodes[0], true, 0);
	}
	for (size_t i = first; i < members->count; i++)
		((struct daemon_list_member *)members->items)[i].problems = bit;
}

/* A root cause gets the daemons that it is about, else those at its location, else its effects'. */
static void daemon_list_add_root(struct daemon_list_search *s, const struct problems *problems,
				 size_t root)
{
	struct daemon_list *list = &s->daemon_list;
	const struct problem *p = &problems->items[root];
	const size_t end = MIN(problem_effects_end(problems, root), MEMBERS_MAX);
	uint32_t bit = 0;
	if (causes_wants_differences(p) && list->problem_count < DAEMON_LIST_PROBLEMS_MAX) {
		bit = UINT32_C(1) << list->problem_count;
		list->problems[list->problem_count++] = p;
	}
	if (p->under_way && bit != 0)
		daemon_list_add_stopping(s, bit);
	if (daemon_list_mark(s, p, bit) || (bit != 0 && daemon_list_mark_location(s, p, bit)))
		bit = 0;
	for (size_t i = root + 1; i < end; i++)
		daemon_list_mark(s, &problems->items[i], bit);
}

/* Whether a call goes to a daemon that works for the caller's host alone, as its application does. */
static bool daemon_list_is_inner(const struct daemon_list_search *s, const struct chain_link *link,
				 const struct daemon_list_member *other)
{
	const struct network_endpoint *to = &link->call->to;
	return other->called != NULL && endpoints_is_local(to) &&
	       same_text(other->host, link->host->name) &&
	       other->called->owner != other->called->owner->host->haproxy &&
	       facts_socket_accepts(&other->called->socket, to->address, to->port) &&
	       !chain_is_to_datastore(network_of(s->cluster), link);
}

/* An inner daemon is a part of the server, so its files count, too. The others are neighbors. HAProxy
 * usually keeps a service's port, so this also finds the servers behind a VIP. */
static void daemon_list_mark_called(struct daemon_list_search *s,
				    const struct daemon_list_member *m)
{
	const struct network *network = network_of(s->cluster);
	const struct link_listener *own = links_observe_server(s->cluster, m->server).listener;
	const struct network_endpoint at = { own == NULL ? "*" : own->socket.at.address, m->port };
	struct chain chain;
	chain_follow(network, FIND_BY(network->hosts, network->host_count, name, m->host), &at,
		     &chain);
	CHAIN_FOREACH (link, &chain) {
		VEC_FOREACH (struct daemon_list_member, other, &s->daemon_list.members) {
			if (other->port != link->call->to.port || same_text(other->group, m->group))
				continue;
			if (other->problems == 0 && s->inner_count < INNER_MAX &&
			    daemon_list_is_inner(s, link, other)) {
				other->problems = m->problems;
				s->inner_count++;
			} else if (other->port != 0 || other->called != NULL) {
				other->neighbors |= m->problems;
			}
		}
	}
}

/* A dead daemon has no connections, so whatever servers call on its host counts, too. */
static void daemon_list_mark_neighbors(struct daemon_list_search *s,
				       const struct daemon_list_member *m)
{
	daemon_list_mark_called(s, m);
	VEC_FOREACH (struct daemon_list_member, other, &s->daemon_list.members) {
		if (other->called != NULL && same_text(other->host, m->host))
			other->neighbors |= m->problems;
	}
}

int64_t daemon_list_onset_ms(const struct daemon_list *list, size_t index)
{
	const int64_t since_ms = list->problems[index]->since_ms;
	int64_t last_ms = 0;
	VEC_FOREACH (const struct daemon_list_member, m, &list->members) {
		if ((m->problems >> index & 1) != 0)
			last_ms = MAX(last_ms, m->failed_ms);
	}
	/* A standby has been DOWN all along, whatever has happened to it since. */
	if (since_ms > 0 && (last_ms > since_ms || last_ms < since_ms - CLOCK_MINUTE_MS))
		return since_ms;
	return last_ms;
}

bool daemon_list_is_peer(const struct daemon_list_member *member,
			 const struct daemon_list_member *other)
{
	const char *program = member->daemon.program;
	return other->works && (other->problems & member->problems) == 0 && other->key != NULL &&
	       other->job == member->job && same_text(other->group, member->group) &&
	       same_or_any(program, other->daemon.program);
}

/* For a daemon that is still unknown: the unit with its name, or else the only one that has failed
 * on its host. Its log can show a reader whether that is right, but its files cannot. */
static struct network_daemon daemon_list_guess(const struct daemon_list_search *s,
					       struct daemon_list_member *m)
{
	m->is_guessed = m->job != DAEMON_LIST_HAPROXY;
	if (m->job == DAEMON_LIST_HAPROXY)
		return (struct network_daemon){ .program = "haproxy", .unit = "haproxy.service" };
	const struct node_service *named =
		m->job == DAEMON_LIST_SERVER ? service_behind(s->cluster, m->server) : NULL;
	if (named != NULL && (named->unit != NULL || named->container != NULL))
		return (struct network_daemon){ .unit = named->unit,
						.container = named->container,
						.engine = named->engine };
	const struct network_facts *facts = links_find_host(s->cluster, m->host)->facts;
	const struct network_daemon *failed = NULL;
	size_t count = 0;
	for (size_t i = 0; i < facts->daemon_count; i++) {
		if (facts->daemons[i].state == LISTENER_FAILED) {
			failed = &facts->daemons[i];
			count++;
		}
	}
	m->is_unlinked = count == 1;
	return count == 1 ? *failed : m->daemon;
}

/* Without a memory of a daemon that is not listening, its peers show what to look for. */
static void daemon_list_settle_failing(const struct daemon_list *list,
				       struct daemon_list_member *member)
{
	VEC_FOREACH (struct daemon_list_member, other, &list->members) {
		if (same_text(other->host, member->host)) {
			if (!same_text(other->key, member->key))
				continue;
			other->works = false;
			/* In the backend of another role, it was DOWN before it failed. */
			member->failed_ms = MAX(member->failed_ms, other->failed_ms);
		} else if (member->key == NULL && other->port == member->port &&
			   daemon_list_is_peer(member, other)) {
			member->daemon = other->daemon;
			member->key = other->key;
		}
	}
}

struct daemon_list daemon_list_find(const struct cluster *cluster, const struct problems *problems,
				    int64_t now_ms, struct arena *arena)
{
	const struct network *network = network_of(cluster);
	struct daemon_list_search s = { .cluster = cluster, .arena = arena, .now_ms = now_ms };
	struct vec *members = &s.daemon_list.members;
	if (cluster->links == NULL || network->host_count == 0)
		return s.daemon_list;
	s.failures = causes_index_failures(cluster, arena);
	s.is_called = daemon_list_find_called_ports(network, arena);
	for (size_t i = 0; i < network->host_count; i++)
		daemon_list_add_host(&s, &network->hosts[i]);
	for (size_t i = 0; i < cluster->proxy_count && members->count < SERVERS_MAX; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (p->row->type == HAP_SERVER &&
		    (members->count < WORKING_SERVERS_MAX || cluster_is_down(p) || p->failing))
			daemon_list_add_server(&s, p);
	}
	for (size_t i = 0; i < cluster->first_unplaced && members->count < RUNNING_MAX; i++) {
		const struct pcmk_resource *r = cluster->resources[cluster->placed[i]].pcmk;
		if (r->node_count == 1 && !pcmk_is_under_way(r))
			daemon_list_add_resource(&s, cluster->placed[i], r->nodes[0],
						 r->failed == TRI_TRUE, 0);
	}
	for (size_t i = 0; i < problems->count && i < MEMBERS_MAX;
	     i = problem_effects_end(problems, i))
		daemon_list_add_root(&s, problems, i);
	VEC_FOREACH (struct daemon_list_member, member, members) {
		if (!member->works)
			daemon_list_settle_failing(&s.daemon_list, member);
		if (member->problems != 0 && member->key == NULL) {
			member->daemon = daemon_list_guess(&s, member);
			member->key = daemon_list_key(&member->daemon, arena);
		}
		if (member->problems != 0 && member->server != NULL)
			daemon_list_mark_neighbors(&s, member);
	}
	const size_t count = members->count;
	void *items = vec_give(members, sizeof(struct daemon_list_member), arena);
	*members = (struct vec){ .items = items, .count = count };
	return s.daemon_list;
}
