/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the problems that affect a node, resource or service, for its details page. */

#include "report/problems/related_problems.h"

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/problem.h"
#include "model/problem_root.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"

/* Lists of codes end with PROBLEM_NONE. These change the state of all that is on a node, and of all nodes and resources. */
static const enum problem_code node_codes[] = { PROBLEM_NODE_UNCLEAN, PROBLEM_NODE_OFFLINE,
						PROBLEM_NODE_MAINTENANCE, PROBLEM_NONE };
static const enum problem_code cluster_codes[] = { PROBLEM_MAINTENANCE_MODE,
						   PROBLEM_STOP_ALL_RESOURCES,
						   PROBLEM_NO_QUORUM,
						   PROBLEM_CLUSTER_STARTING,
						   PROBLEM_NO_DC,
						   PROBLEM_NONE };

/* The problems that stand in the place of a failed source. */
static const enum problem_code source_codes[] = {
	PROBLEM_PERMISSION_DENIED,          PROBLEM_CLUSTER_UNREACHABLE, PROBLEM_COROSYNC_DOWN,
	PROBLEM_PACEMAKER_NOT_RUNNING_HERE, PROBLEM_HOLTER_CANNOT_POLL,  PROBLEM_NONE
};

struct related_search {
	const struct cluster *cluster;
	const struct problem *problems;
	size_t count;
	enum problem_relation *of;
};

static struct related_search related_begin(const struct world_cluster *wc, struct arena *arena)
{
	const size_t count = wc->problems == NULL ? 0 : wc->problems->count;
	return (struct related_search){ .cluster = wc->cluster,
					.problems = count == 0 ? NULL : wc->problems->items,
					.count = count,
					.of = arena_array(arena, count + 1,
							  sizeof(enum problem_relation)) };
}

/* Whether an entity is the one of this kind and name, or a part of it: a server is part of its
 * backend, and on its node. */
static bool related_belongs_to(const struct entity *entity, enum entity_kind kind, const char *name)
{
	switch (kind) {
	case ENTITY_NODE:
		return subject_thing_is(entity, kind, name) || same_text(entity->node, name);
	case ENTITY_RESOURCE: return subject_is_of_resource(entity, name);
	case ENTITY_FRONTEND:
	case ENTITY_BACKEND: return same_text(entity->proxy, name);
	default: return subject_thing_is(entity, kind, name);
	}
}

static void related_add_entity(const struct related_search *c, enum entity_kind kind,
			       const char *name)
{
	const struct entity *entity;
	for (size_t i = 0; i < c->count; i++) {
		for (size_t k = 0; (entity = problem_entity(&c->problems[i], k)) != NULL; k++) {
			if (related_belongs_to(entity, kind, name))
				c->of[i] = RELATED_OWN;
		}
	}
}

/* Adds the first cause of a problem, or the problem itself if it has none. */
static void related_add_root(const struct related_search *c, size_t i)
{
	const size_t root = problem_root(c->problems, i);
	if (c->of[root] == RELATED_NONE)
		c->of[root] = RELATED_CAUSE;
}

static bool related_has_code(const struct problem *problem, const enum problem_code *codes)
{
	while (*codes != PROBLEM_NONE && *codes != problem->id)
		codes++;
	return *codes != PROBLEM_NONE;
}

/* Adds the first causes of the problems with one of these codes. The codes imply the kind of `name`; NULL: any. */
static void related_add_codes(const struct related_search *c, const enum problem_code *codes,
			      const char *name)
{
	for (size_t i = 0; i < c->count; i++) {
		if (related_has_code(&c->problems[i], codes) &&
		    same_or_any(name, c->problems[i].about.name))
			related_add_root(c, i);
	}
}

static void related_add_code(const struct related_search *c, enum problem_code code,
			     const char *name)
{
	related_add_codes(c, (const enum problem_code[]){ code, PROBLEM_NONE }, name);
}

/* Adds the causes of what was found, if the entity is wrong. `otherwise` has the codes that explain
 * it if nothing was found, or is NULL. */
static const enum problem_relation *related_end(const struct related_search *c, enum mark mark,
						const enum problem_code *otherwise)
{
	bool is_explained = false;
	if (mark < MARK_UNKNOWN)
		return c->of;
	for (size_t i = 0; i < c->count; i++) {
		if (c->of[i] == RELATED_NONE || c->problems[i].severity <= SEVERITY_INFO)
			continue;
		related_add_root(c, i);
		is_explained = true;
	}
	if (!is_explained && otherwise != NULL)
		related_add_codes(c, otherwise, NULL);
	return c->of;
}

const enum problem_relation *related_problems_of_name(const struct world_cluster *wc,
						      const char *name, enum mark mark,
						      struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	const struct entity *entity;
	for (size_t i = 0; i < c.count; i++) {
		if (same_text(c.problems[i].subject, name))
			c.of[i] = RELATED_OWN;
		for (size_t k = 0; (entity = problem_entity(&c.problems[i], k)) != NULL; k++) {
			if (same_text(entity->name, name) || same_text(entity->node, name) ||
			    same_text(entity->proxy, name))
				c.of[i] = RELATED_OWN;
		}
	}
	return related_end(&c, mark, NULL);
}

const enum problem_relation *related_problems_of_entity(const struct world_cluster *wc,
							enum entity_kind kind, const char *name,
							enum mark mark, struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	related_add_entity(&c, kind, name);
	return related_end(&c, mark, NULL);
}

const enum problem_relation *related_problems_of_source(const struct world_cluster *wc,
							const char *name, enum mark mark,
							struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	related_add_entity(&c, ENTITY_SOURCE, name);
	return related_end(&c, mark, source_codes);
}

const enum problem_relation *related_problems_of_node(const struct world_cluster *wc,
						      const struct cluster_node *node,
						      struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	related_add_entity(&c, ENTITY_NODE, node->name);
	if (c.cluster->pacemaker == NULL) {
		related_add_codes(&c, source_codes, NULL);
		related_add_code(&c, PROBLEM_SOURCE_FAILED, "pacemaker");
	}
	return related_end(&c, nodes_table.mark(wc, (size_t)(node - c.cluster->nodes)),
			   cluster_codes);
}

const enum problem_relation *related_problems_of_fencing(const struct world_cluster *wc,
							 const char *target, enum mark mark,
							 struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	for (size_t i = 0; i < c.count; i++) {
		if (subject_thing_is(&c.problems[i].about, ENTITY_NODE, target))
			c.of[i] = RELATED_OWN;
	}
	return related_end(&c, mark, NULL);
}

static void related_add_resource(const struct related_search *c, size_t index)
{
	for (size_t i = 0; i < c->count; i++) {
		if (words_resource_has_problem(c->cluster, index, &c->problems[i]))
			c->of[i] = RELATED_OWN;
	}
}

/* Adds why Pacemaker does not know the state of a leaf, or does not manage it. */
static void related_add_placement(const struct related_search *c, size_t index)
{
	const struct cluster_resource *resource = &c->cluster->resources[index];
	const struct pcmk_resource *r = resource->pcmk;
	if (!pcmk_is_leaf(r) || (!resource->last_known && r->managed != TRI_FALSE))
		return;
	for (uint32_t n = 0; n < r->node_count; n++)
		related_add_codes(c, node_codes, r->nodes[n]);
	if (r->managed == TRI_FALSE)
		related_add_code(c, PROBLEM_MAINTENANCE_MODE, NULL);
}

const enum problem_relation *related_problems_of_resource(const struct world_cluster *wc,
							  size_t index, struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	const struct cluster_resource *resources = c.cluster->resources;
	const struct pcmk_resource *r = resources[index].pcmk;
	const enum mark mark = words_resource_mark(wc, index);
	const size_t end = resource_end(c.cluster, index);
	/* A replica has only a number, and problems name its bundle. */
	const bool is_replica = r->kind == PCMK_REPLICA && r->parent >= 0;
	related_add_entity(&c, ENTITY_RESOURCE, is_replica ? resources[r->parent].pcmk->id : r->id);
	for (size_t i = index + 1; r->kind == PCMK_GROUP && i < end; i++)
		related_add_entity(&c, ENTITY_RESOURCE, resources[i].pcmk->id);
	if (mark < MARK_UNKNOWN)
		return c.of;
	for (size_t i = index; i < end; i++) {
		related_add_resource(&c, i);
		related_add_placement(&c, i);
	}
	for (int32_t above = r->parent; above >= 0; above = resources[above].pcmk->parent)
		related_add_resource(&c, (size_t)above);
	return related_end(&c, mark, cluster_codes);
}

/* Adds that the HAProxy of this name takes no more connections. */
static void related_add_full(const struct related_search *c, const char *instance)
{
	const struct snapshot *snapshot = c->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (same_text(snapshot->sources[i].instance, instance))
			related_add_code(c, PROBLEM_HAPROXY_FULL, snapshot->sources[i].name);
	}
}

static bool related_is_down_address(const struct cluster_resource *r)
{
	const bool is_address =
		(r->cib != NULL && r->cib->address != NULL) || cib_is_address_agent(r->pcmk->agent);
	return is_address &&
	       (!pcmk_is_running(r->pcmk) || r->pcmk->failed == TRI_TRUE || r->last_known);
}

/* Whether a problem is about an address that is down, about the group around it, its node, or the whole cluster. */
static bool related_explains_address(const struct cluster *cluster, const struct problem *problem)
{
	const bool is_of_all = problem->id == PROBLEM_MAINTENANCE_MODE;
	for (size_t i = 0; is_of_all && i < cluster->resource_count; i++) {
		if (related_is_down_address(&cluster->resources[i]))
			return true;
	}
	const struct cluster_node *node = related_has_code(problem, node_codes)
						  ? cluster_node_find(cluster, problem->about.name)
						  : NULL;
	for (size_t i = 0; node != NULL && i < node->instances; i++) {
		if (related_is_down_address(
			    &cluster->resources[cluster->placed[node->first_placed + i]]))
			return true;
	}
	const size_t first = cluster_resource_first(cluster, subject_resource(&problem->about));
	if (first == CLUSTER_NONE || !words_resource_has_problem(cluster, first, problem))
		return false;
	for (size_t i = first, end = resource_end(cluster, first); i < end; i++) {
		if (related_is_down_address(&cluster->resources[i]))
			return true;
	}
	return false;
}

/* Adds why the virtual addresses that are down do not run. */
static void related_add_addresses(const struct related_search *c)
{
	for (size_t i = 0; i < c->count; i++) {
		if (related_explains_address(c->cluster, &c->problems[i]))
			related_add_root(c, i);
	}
}

/* Adds that the node of a server is gone. A server without checks has no problem of its own then. */
static void related_add_server(const struct related_search *c, const struct cluster_proxy *server)
{
	if (server->node != CLUSTER_NONE && node_is_away(&c->cluster->nodes[server->node]))
		related_add_codes(c, node_codes, c->cluster->nodes[server->node].name);
}

const enum problem_relation *related_problems_of_service(const struct world_cluster *wc,
							 const struct cluster_service *service,
							 struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	const enum mark mark = service_mark(wc, service);
	const enum reach reach = service_reach(wc, service);
	related_add_entity(&c, ENTITY_FRONTEND, service->name);
	related_add_entity(&c, ENTITY_BACKEND, service->backend);
	if (reach == REACH_FULL)
		related_add_full(&c, service->instance);
	else if (reach == REACH_UNSEEN)
		related_add_code(&c, PROBLEM_NO_QUORUM, NULL);
	else if (reach != REACH_WELL)
		related_add_addresses(&c);
	for (size_t i = 0; mark >= MARK_UNKNOWN && i < service->servers_total; i++)
		related_add_server(&c, &c.cluster->proxies[service->first_server + i]);
	return related_end(&c, mark, NULL);
}

/* Whether a problem is about a root cause: its hop, an instance of its resource, or any service
 * that it takes down. */
static bool related_is_at_root(const struct problem *problem, const struct path *path,
			       uint32_t root)
{
	const struct hop *hop = path_hop(path, root);
	const uint32_t service = path_service(path, problem->service);
	if (problem->hop == root ||
	    (service != PATH_NONE && path_root_cause(path, service) == root))
		return true;
	return hop->kind == HOP_RESOURCE && problem->kind == PROBLEM_LOSS &&
	       subject_is_of_resource(&problem->about, hop->name);
}

const enum problem_relation *related_problems_of_path(const struct world_cluster *wc,
						      uint32_t service, struct arena *arena)
{
	const struct path *path = wc->problems->path;
	const struct hop *hop = path_hop(path, service);
	const struct cluster_service *backend = service_status_backend(path, service);
	const struct related_search c = related_begin(wc, arena);
	if (backend != NULL)
		memcpy(c.of, related_problems_of_service(wc, backend, arena),
		       c.count * sizeof(*c.of));
	else
		related_add_entity(&c, ENTITY_RESOURCE, hop->name);
	for (size_t i = 0; hop->state != HOP_OK && i < c.count; i++) {
		const struct problem *p = &c.problems[i];
		if (p->hop == service || related_is_at_root(p, path, hop->root) ||
		    same_text(p->about.proxy, hop->name))
			related_add_root(&c, i);
	}
	return related_end(&c, service_status_of(wc, service).mark,
			   backend == NULL ? cluster_codes : NULL);
}

const enum problem_relation *related_problems_of_proxy(const struct world_cluster *wc, size_t index,
						       struct arena *arena)
{
	const struct related_search c = related_begin(wc, arena);
	const struct cluster_proxy *proxy = &c.cluster->proxies[index];
	const struct hap_row *row = proxy->row;
	const enum mark mark = proxy->mark;
	if (row->type == HAP_SERVER || row->type == HAP_LISTENER)
		related_add_entity(&c, row->type == HAP_SERVER ? ENTITY_SERVER : ENTITY_LISTENER,
				   arena_printf(arena, "%s/%s", row->proxy, row->name));
	else
		related_add_entity(&c, ENTITY_FRONTEND, row->proxy);
	if (mark >= MARK_UNKNOWN && row->type == HAP_SERVER)
		related_add_server(&c, proxy);
	else if (mark >= MARK_UNKNOWN)
		related_add_full(&c, proxy->instance);
	return related_end(&c, mark, NULL);
}
