/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups resources into the services that clients use, such as a VIP with its HAProxy, so that
 * downtime can be computed for each service. */

#include "actions/interruption/services.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/profile_agents.h"

bool service_is_for_cluster(const char *agent)
{
	if (text_has_prefix_of("stonith:|ocf:pacemaker:remote", agent))
		return true;
	return text_has_prefix(agent, "ocf:") &&
	       profile_agents_has(strrchr(agent, ':') + 1,
				  AGENT_WATCHES | AGENT_LOCK_MANAGER | AGENT_NEEDS_LOCKS);
}

static void service_add_use(struct used_services *s, const struct pcmk_resource *leaf,
			    uint32_t part, bool promoted, bool own)
{
	const char *id = arena_strndup(s->arena, leaf->id, name_base_len(leaf->id));
	size_t last = map_get(&s->uses_of, id);
	const struct service_use *uses = s->uses.items;
	uint32_t service = (uint32_t)s->services.count - 1;
	/* All instances of a clone have the same id. */
	for (size_t i = last; i != MAP_NONE && uses[i].service == service; i = uses[i].next) {
		if (uses[i].promoted == promoted)
			return;
	}
	map_set(&s->uses_of, last == MAP_NONE ? id : uses[last].resource, s->uses.count);
	struct service_use *use = vec_push(&s->uses, sizeof(*use));
	*use = (struct service_use){
		.resource = id,
		.service = service,
		.part = part,
		.own = own,
		.promoted = promoted,
		.address = map_get(&s->addresses, id) != MAP_NONE,
		.next = last,
	};
}

/* Whether a leaf of the unit is promoted. */
static bool service_has_leader(const struct pacemaker *p, size_t unit)
{
	size_t end = pcmk_subtree_end(p, unit);
	for (size_t i = unit; i < end; i++) {
		if (p->resources[i].role == PCMK_ROLE_PROMOTED)
			return true;
	}
	return false;
}

static bool service_is_container(const struct pcmk_resource *r)
{
	return (profile_agents_find_ocf(r->agent)->flags & AGENT_CONTAINER) != 0;
}

static bool service_serves(const struct pcmk_resource *r, bool leader)
{
	return pcmk_is_running(r) && (!leader || r->role == PCMK_ROLE_PROMOTED);
}

/* One host on which a unit serves now, or NULL. */
static const char *service_find_host(const struct cluster *cluster, size_t unit, bool leader)
{
	const size_t end = pcmk_subtree_end(cluster->pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = &cluster->pacemaker->resources[i];
		if (service_serves(r, leader) && r->node_count > 0)
			return bundle_host(cluster, r->nodes[0]);
	}
	return NULL;
}

/* `host` NULL: any. */
static bool service_serves_on(const struct cluster *cluster, const struct pcmk_resource *r,
			      bool leader, const char *host)
{
	bool is_there = host == NULL;
	for (size_t n = 0; !is_there && n < r->node_count; n++)
		is_there = strcmp(bundle_host(cluster, r->nodes[n]), host) == 0;
	return is_there && service_serves(r, leader);
}

/* Adds the leaves of a resource that serve on `host` as parts of the latest service. With a part
 * that it lacks now, a service would never be up, and so have no downtime. The instances of a clone
 * are one part, as are all containers of a bundle. */
static void service_add_parts(struct used_services *s, const struct cluster *cluster, size_t top,
			      bool leader, bool own, const char *host)
{
	const struct pacemaker *p = cluster->pacemaker;
	struct used_service *service = vec_last(&s->services, sizeof(*service));
	bool bundle = p->resources[top].kind == PCMK_BUNDLE && !leader;
	uint32_t first = service->parts;
	size_t end = pcmk_subtree_end(p, top);
	for (size_t i = top; i < end; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		size_t before = s->uses.count;
		if (!pcmk_is_leaf(r) || r->id == NULL ||
		    !(bundle ? service_is_container(r)
			     : service_serves_on(cluster, r, leader, host)))
			continue;
		service_add_use(s, r, bundle ? first : service->parts, leader, own);
		if (s->uses.count > before && (!bundle || service->parts == first))
			service->parts++;
	}
}

/* Adds the resources that must be on the same node as the latest service, which serves on `host`. A
 * colocation by a node attribute can leave them on another one. */
static void service_add_colocated(struct used_services *s, const struct cluster *cluster,
				  const char *id, const char *host)
{
	for (size_t i = map_get(&cluster->hard_constraints_of, id); i != MAP_NONE;
	     i = cluster->hard_constraints[i].next == 0 ? MAP_NONE
							: cluster->hard_constraints[i].next - 1) {
		const struct hard_constraint *constraint = &cluster->hard_constraints[i];
		for (size_t k = 0;
		     !constraint->apart && !constraint->order && k < constraint->with_count; k++) {
			size_t with = cluster_resource_first(cluster, constraint->with[k]);
			if (with != CLUSTER_NONE)
				service_add_parts(s, cluster, with,
						  constraint->role == PCMK_ROLE_PROMOTED, false,
						  host);
		}
	}
}

/* The index of the service that a backend leads to, or MAP_NONE. */
static size_t service_find_behind(const struct used_services *services,
				  const struct cluster *cluster,
				  const struct cluster_service *backend)
{
	const struct pacemaker *p = cluster->pacemaker;
	if (p == NULL || backend->resource == CLUSTER_NONE)
		return MAP_NONE;
	const char *id = p->resources[pcmk_unit(p, backend->resource)].id;
	return map_get(&services->units, id);
}

/* Of several HAProxys, the one that takes longest to use a server again counts. */
static void service_add_checks(struct used_services *s, const struct cluster *cluster)
{
	struct used_service *services = s->services.items;
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *behind = &cluster->services[i];
		const size_t at = service_find_behind(s, cluster, behind);
		for (size_t k = 0; at != MAP_NONE && k < behind->servers_total; k++) {
			const struct hap_row *row = cluster->proxies[behind->first_server + k].row;
			if (row->numbers[HAP_CHECK_RISE] <= services[at].rise)
				continue;
			services[at].rise = row->numbers[HAP_CHECK_RISE];
			services[at].fall = row->numbers[HAP_CHECK_FALL];
		}
	}
}

static bool service_serves_people(const struct pacemaker *p, size_t unit)
{
	size_t end = pcmk_subtree_end(p, unit);
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		if (pcmk_is_running(r) && !(r->agent != NULL && service_is_for_cluster(r->agent)))
			return true;
	}
	return false;
}

void service_find_used(struct used_services *out, const struct cluster *cluster,
		       struct arena *arena)
{
	const struct pacemaker *p = cluster->pacemaker;
	*out = (struct used_services){ .arena = arena };
	for (size_t i = 0; i < cluster->vip_count; i++) {
		if (cluster->vips[i].id != NULL)
			map_add(&out->addresses, cluster->vips[i].id, i);
	}
	for (size_t i = 0; p != NULL && i < p->resource_count; i = pcmk_subtree_end(p, i)) {
		/* People know a clone by the name of its resource. */
		size_t named = i;
		if (p->resources[i].kind == PCMK_CLONE && i + 1 < pcmk_subtree_end(p, i))
			named = i + 1;
		const char *name = p->resources[named].id;
		if (name == NULL || !service_serves_people(p, i))
			continue;
		struct used_service *service = vec_add(&out->services, sizeof(*service));
		service->name = arena_strndup(arena, name, name_base_len(name));
		service->leader = service_has_leader(p, i);
		service_add_parts(out, cluster, i, service->leader, true, NULL);
		service_add_colocated(out, cluster, p->resources[i].id,
				      service_find_host(cluster, i, service->leader));
		if (p->resources[i].id != NULL)
			map_add(&out->units, arena_strdup(arena, p->resources[i].id),
				out->services.count - 1);
	}
	service_add_checks(out, cluster);
}

void service_free_used(struct used_services *services)
{
	vec_done(&services->services);
	vec_done(&services->uses);
	map_done(&services->uses_of);
	map_done(&services->units);
	map_done(&services->addresses);
}
