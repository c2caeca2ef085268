/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classifies each database server by its use, such as taking writes, backup or replica. */

#include "diagnosis/path/serving_roles.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/same.h"
#include "diagnosis/path/builder.h"
#include "diagnosis/path/callers.h"
#include "model/bundle.h"
#include "model/inventory/links.h"
#include "model/names.h"
#include "model/network/endpoints.h"
#include "model/placement/placement.h"
#include "model/profile.h"
#include "model/units/triage.h"

bool serving_roles_is_active(const struct cluster_proxy *server)
{
	return hap_gets_clients(server->row) && !server->spare;
}

bool serving_roles_is_declining(const struct cluster_proxy *server)
{
	return server->row->state == HAP_STATE_DOWN && !triage_fails_to_connect(server->row);
}

/* Two MySQL servers can replicate from each other. */
bool serving_roles_is_writable(const struct datastore_report *report)
{
	return reports_condition(report, DATASTORE_READ_ONLY) == NULL &&
	       (report->role != DATASTORE_REPLICA || reports_has(report, PROFILE_MYSQL_PROTOCOL));
}

/* A login without privileges sees read_only, but not the role. */
static bool serving_roles_may_be_replica(const struct datastore_report *report)
{
	return report != NULL && report->role != DATASTORE_PRIMARY &&
	       report->role != DATASTORE_MEMBER && !serving_roles_is_writable(report);
}

/* An upstream that is a host name says too little to rule a source out. */
static bool serving_roles_may_replicate(const struct serving_role *copy,
					const struct serving_role *source)
{
	const struct datastore_report *report = copy->datastore.report;
	char key[ADDRESS_KEY_SIZE];
	if (report->role == DATASTORE_MEMBER)
		return source->datastore.report->role == DATASTORE_MEMBER;
	return report->role == DATASTORE_REPLICA &&
	       (!address_key(report->upstream, key) ||
		facts_has_address(&source->datastore.host->facts->addresses, report->upstream));
}

bool serving_roles_are_peers(const struct cluster *c, const struct serving_role *a,
			     const struct serving_role *b)
{
	if (a->datastore.report == NULL || b->datastore.report == NULL)
		return a == b;
	if (!same_text(a->datastore.report->profile, b->datastore.report->profile))
		return false;
	if (a->leaf != CLUSTER_NONE && b->leaf != CLUSTER_NONE)
		return pcmk_unit(c->pacemaker, a->leaf) == pcmk_unit(c->pacemaker, b->leaf);
	VEC_FOREACH (const size_t, one, &a->servers) {
		VEC_FOREACH (const size_t, other, &b->servers) {
			if (c->proxies[*one].service == c->proxies[*other].service)
				return true;
		}
	}
	/* Members behind different backends are different clusters. */
	if (a->servers.count > 0 && b->servers.count > 0 &&
	    a->datastore.report->role == DATASTORE_MEMBER)
		return false;
	return a->datastore.report->port == b->datastore.report->port &&
	       (a == b || serving_roles_may_replicate(a, b) || serving_roles_may_replicate(b, a));
}

static void serving_roles_add(struct vec *all, struct hosted_datastore datastore,
			      const struct link_owner *owner)
{
	if (owner != NULL && owner->state > LISTENER_RUNNING)
		return;
	VEC_ADD(all, struct serving_role, .datastore = datastore, .owner = owner,
		.server = CLUSTER_NONE, .leaf = owner == NULL ? CLUSTER_NONE : owner->leaf);
}

static struct serving_role *serving_roles_of_owner(const struct vec *all,
						   const struct link_owner *owner)
{
	VEC_FOREACH (struct serving_role, role, all) {
		if (owner != NULL && role->owner == owner)
			return role;
	}
	return NULL;
}

static void serving_roles_add_unwritable(const struct cluster *c, struct vec *all,
					 const struct network_host *host)
{
	const struct link_host *linked = links_find_host(c, host->name);
	for (size_t i = 0; linked != NULL && i < linked->listener_count; i++) {
		const struct link_owner *owner = linked->listeners[i].owner;
		if (linked->listeners[i].item == NULL && owner->daemon->unwritable_mount != NULL &&
		    serving_roles_of_owner(all, owner) == NULL)
			serving_roles_add(all, (struct hosted_datastore){ .host = host }, owner);
	}
}

/* Servers. */

static void serving_roles_note_server(const struct cluster *c, struct vec *all, size_t row)
{
	const struct cluster_proxy *server = &c->proxies[row];
	struct serving_role *role =
		serving_roles_of_owner(all, links_observe_server(c, server).owner);
	/* A database's other ports, such as RabbitMQ's management page, get no writes. */
	if (role == NULL ||
	    (role->datastore.report != NULL &&
	     role->datastore.report->port != names_address_port(server->row->texts[HAP_ADDR])))
		return;
	VEC_PUSH(&role->servers, size_t, row);
	role->has_clients |= serving_roles_is_active(server);
}

/* A peer that may be the primary, if possible one with clients; or NULL. */
static const struct serving_role *serving_roles_find_primary(const struct cluster *c,
							     const struct vec *all,
							     const struct serving_role *replica)
{
	const struct serving_role *found = NULL;
	VEC_FOREACH (const struct serving_role, peer, all) {
		if (serving_roles_are_peers(c, peer, replica) &&
		    !serving_roles_may_be_replica(peer->datastore.report) &&
		    (found == NULL || peer->has_clients))
			found = peer;
	}
	return found;
}

/* Whether the backend in which a replica is active is meant for writes. */
static bool serving_roles_expects_primary(const struct cluster *c, const struct vec *all,
					  const struct serving_role *replica,
					  const struct cluster_service *s)
{
	const struct serving_role *primary = serving_roles_find_primary(c, all, replica);
	/* The leader of a standby site passes the check for the primary. */
	if (s->purpose == PURPOSE_PRIMARY)
		return primary != NULL || s->purpose_reason != BECAUSE_CHECK ||
		       replica->datastore.report->role != DATASTORE_REPLICA;
	return s->backups > 0 && s->servers_total - s->backups <= 1 &&
	       (primary == NULL || !primary->has_clients);
}

static enum serving_role_level serving_roles_rate_server(const struct cluster *c,
							 const struct vec *all,
							 const struct serving_role *role,
							 const struct cluster_proxy *server)
{
	const struct cluster_service *s = &c->services[server->service - 1];
	if (s->purpose == PURPOSE_REPLICAS)
		return SERVING_ROLE_READER;
	if (serving_roles_may_be_replica(role->datastore.report)) {
		const bool is_chosen = serving_roles_is_active(server) && !server->failing;
		return is_chosen && serving_roles_expects_primary(c, all, role, s)
			       ? SERVING_ROLE_WRITER
			       : SERVING_ROLE_READER;
	}
	const bool is_missed = s->servers_up + s->servers_no_check == 0 && !role->is_unpromoted &&
			       serving_roles_is_declining(server);
	return serving_roles_is_active(server) || is_missed ? SERVING_ROLE_WRITER
							    : SERVING_ROLE_STANDBY;
}

static void serving_roles_rate_servers(const struct cluster *c, const struct vec *all,
				       struct serving_role *role)
{
	enum serving_role_level highest = SERVING_ROLE_NONE;
	VEC_FOREACH (const size_t, row, &role->servers) {
		const enum serving_role_level level =
			serving_roles_rate_server(c, all, role, &c->proxies[*row]);
		if (level > highest)
			role->server = *row;
		highest = MAX(highest, level);
	}
	role->level = MAX(role->level, highest);
}

/* Resources. */

/* An agent that starts its server through su leaves no trace of the resource in the process. */
static size_t serving_roles_find_leaf(const struct cluster *c, const struct serving_role *role)
{
	for (size_t i = 0; role->datastore.report != NULL && i < c->application_count; i++) {
		const struct application *a = &c->applications[i];
		if (reports_of_resource(c, a->unit, role->datastore.host->name).report ==
		    role->datastore.report)
			return cluster_resource_first(c, a->resource);
	}
	return CLUSTER_NONE;
}

static int64_t serving_roles_promotion_score(const struct cluster *c, const struct pcmk_resource *r)
{
	char name[NAMES_MAX];
	snprintf(name, sizeof(name), "master-%.*s", (int)name_base_len(r->id), r->id);
	return value_score(
		pcmk_attribute(pcmk_node_find(c->pacemaker, bundle_host(c, r->nodes[0])), name));
}

/* Whether a constraint such as that of a move wants the promoted role on another node. */
static bool serving_roles_is_wanted_elsewhere(const struct cluster *c, size_t leaf,
					      const char *node)
{
	int32_t up = (int32_t)leaf;
	uint32_t next = 0;
	for (const struct cluster_claim *claim;
	     (claim = placement_next_claim(c, &up, &next)) != NULL;) {
		if (claim->constraint->node != NULL && !same_text(claim->constraint->node, node) &&
		    value_is_promoted(claim->role) && value_score(claim->score) >= PCMK_INFINITY)
			return true;
	}
	return false;
}

/* An agent may close its database as soon as it is notified of a demotion. A notification leaves no
 * record, so until the demotion itself begins, only its reasons show. */
static bool serving_roles_may_be_demoted(const struct cluster *c, size_t leaf, int64_t best_score)
{
	const struct pcmk_resource *r = &c->pacemaker->resources[leaf];
	const struct cluster_node *node = cluster_node_find(c, bundle_host(c, r->nodes[0]));
	if (node == NULL || r->managed == TRI_FALSE)
		return false;
	return placement_judge(c, leaf, (size_t)(node - c->nodes), PLACEMENT_PROMOTED).reason !=
		       PLACEMENT_OPEN ||
	       r->failed == TRI_TRUE || pcmk_is_told_to_follow(r) ||
	       serving_roles_is_wanted_elsewhere(c, leaf, node->name) ||
	       serving_roles_promotion_score(c, r) < best_score;
}

static void serving_roles_rate_resource(const struct cluster *c, struct serving_role *role)
{
	const size_t unit = pcmk_unit(c->pacemaker, role->leaf);
	const struct datastore_report *report = role->datastore.report;
	size_t promoted = CLUSTER_NONE;
	int64_t best_score = 0;
	for (size_t i = unit, end = pcmk_subtree_end(c->pacemaker, unit); i < end; i++) {
		const struct pcmk_resource *r = &c->pacemaker->resources[i];
		role->is_changing |= pcmk_is_under_way(r);
		if (r->id == NULL || r->node_count == 0)
			continue;
		role->has_unseen_peer |=
			reports_of_resource(c, unit, bundle_host(c, r->nodes[0])).report == NULL;
		best_score = MAX(best_score, serving_roles_promotion_score(c, r));
		if (r->role == PCMK_ROLE_PROMOTED && bundle_is_on(c, r, role->datastore.host->name))
			promoted = i;
	}
	if (!cluster_is_promotable(c, unit) || (report != NULL && report->role == DATASTORE_MEMBER))
		return;
	role->is_unpromoted = promoted == CLUSTER_NONE;
	role->level = role->is_unpromoted ? SERVING_ROLE_READER : SERVING_ROLE_WRITER;
	role->may_be_demoted =
		!role->is_unpromoted && serving_roles_may_be_demoted(c, promoted, best_score);
}

/* Clients that bypass HAProxy. */

/* `from` is NULL for a probe. */
static bool serving_roles_accepts(const struct serving_role *role, const struct network_host *from,
				  const struct network_endpoint *to)
{
	if (role->owner == NULL || to->address == NULL ||
	    (role->datastore.report != NULL && role->datastore.report->port != to->port &&
	     !endpoints_is_path(to)))
		return false;
	const struct link_listener *listener =
		links_find_listener(role->owner->host, to->address, to->port);
	if (listener == NULL || listener->owner != role->owner)
		return false;
	if (endpoints_is_local(to))
		return from == role->datastore.host;
	return facts_has_address(&role->datastore.host->facts->addresses, to->address);
}

/* The members of a database connect to each other, at the port on which they listen. */
static void serving_roles_note_call(const struct path_builder *b, struct serving_role *role,
				    struct chain_link link)
{
	if (link.call->from.port != link.call->to.port &&
	    serving_roles_accepts(role, link.host, &link.call->to))
		callers_find(b->path, link, &role->callers);
}

static void serving_roles_find_callers(const struct path_builder *b, struct serving_role *role)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		for (size_t k = 0; k < host->facts->call_count; k++)
			serving_roles_note_call(
				b, role, (struct chain_link){ host, &host->facts->calls[k] });
	}
	for (size_t i = 0; i < network->probe_count; i++) {
		const struct network_probe *probe = &network->probes[i];
		const struct network_endpoint to = network_url_endpoint(probe->url, b->scratch);
		if (serving_roles_accepts(role, NULL, &to))
			callers_add(&role->callers, path_service(b->path, probe->service));
	}
}

/* A VIP that does not lead to HAProxy, and at which a database accepts clients; or NULL. */
static const char *serving_roles_find_vip(const struct path_builder *b,
					  const struct serving_role *role)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; role->datastore.report != NULL && i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		const struct network_endpoint at = { vip->address, role->datastore.report->port };
		if (vip->frontends.count == 0 && serving_roles_accepts(role, NULL, &at))
			return vip->address;
	}
	return NULL;
}

/* For a daemon that neither HAProxy nor a promotion gives a role. */
static void serving_roles_rate_direct(const struct path_builder *b, struct serving_role *role)
{
	const struct datastore_report *report = role->datastore.report;
	const bool is_haproxy = role->owner != NULL && role->owner->host->haproxy == role->owner;
	if (role->leaf == CLUSTER_NONE && role->callers.count == 0 && !is_haproxy) {
		const char *vip = serving_roles_find_vip(b, role);
		if (vip == NULL)
			return;
		role->is_inferred = !facts_is_same_address(report->address, vip);
	}
	role->has_clients = true;
	role->level =
		serving_roles_may_be_replica(report) ? SERVING_ROLE_READER : SERVING_ROLE_WRITER;
}

/* A host reports one call for each port, so the other members and replicas may have none. */
static void serving_roles_inherit(const struct cluster *c, const struct vec *all,
				  struct serving_role *role)
{
	const struct datastore_report *report = role->datastore.report;
	if (report == NULL ||
	    (report->role != DATASTORE_MEMBER && report->role != DATASTORE_REPLICA))
		return;
	VEC_FOREACH (const struct serving_role, peer, all) {
		if (peer->level == SERVING_ROLE_WRITER && serving_roles_are_peers(c, role, peer))
			role->level = report->role == DATASTORE_MEMBER ? SERVING_ROLE_STANDBY
								       : SERVING_ROLE_READER;
	}
}

static void serving_roles_rate(const struct path_builder *b, const struct vec *all,
			       struct serving_role *role)
{
	if (role->leaf == CLUSTER_NONE)
		role->leaf = serving_roles_find_leaf(b->cluster, role);
	if (b->pacemaker == NULL)
		role->leaf = CLUSTER_NONE;
	if (role->leaf != CLUSTER_NONE)
		serving_roles_rate_resource(b->cluster, role);
	serving_roles_rate_servers(b->cluster, all, role);
	serving_roles_find_callers(b, role);
	if (role->level == SERVING_ROLE_NONE)
		serving_roles_rate_direct(b, role);
}

struct vec serving_roles_find(const struct path_builder *b)
{
	const struct cluster *c = b->cluster;
	const struct network *network = network_of(c);
	struct vec all = { 0 };
	REPORTS_FOREACH (datastore, c)
		serving_roles_add(&all, datastore, reports_owner(c, datastore));
	const size_t datastore_count = all.count;
	for (size_t i = 0; i < network->host_count; i++)
		serving_roles_add_unwritable(c, &all, &network->hosts[i]);
	for (size_t i = 0; all.count > 0 && i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if (path_backend(b->path, i) == PATH_NONE ||
		    (s->is_http && all.count == datastore_count))
			continue;
		for (size_t k = 0; k < s->servers_total; k++)
			serving_roles_note_server(c, &all, s->first_server + k);
	}
	VEC_FOREACH (struct serving_role, role, &all)
		serving_roles_rate(b, &all, role);
	VEC_FOREACH (struct serving_role, role, &all) {
		if (role->level == SERVING_ROLE_NONE)
			serving_roles_inherit(c, &all, role);
	}
	return all;
}

void serving_roles_done(struct vec *roles)
{
	VEC_FOREACH (struct serving_role, role, roles) {
		vec_done(&role->servers);
		vec_done(&role->callers);
	}
	vec_done(roles);
}
