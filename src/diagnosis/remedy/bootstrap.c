/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps for a Galera that is stopped everywhere, and has no resource agent to bootstrap it. They
 * are for an operator, since a bootstrap from the wrong member loses transactions. */

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "model/names.h"
#include "model/placement/placement.h"
#include "model/units/services.h"

struct member {
	const char *node;
	const struct node_service *unit; /* NULL: its node has not reported */
	const struct cluster_proxy *server; /* or NULL */
};

struct members {
	struct member *items;
	size_t count; /* 0 if one is running */
	const char *name; /* of the backend or resource */
	size_t resource; /* or CLUSTER_NONE */
};

static struct members bootstrap_list_servers(const struct remedy_finder *f,
					     const struct cluster_service *s)
{
	const struct cluster *c = f->cluster;
	struct members all = { .name = s->backend, .resource = s->resource };
	if (s->servers_up > 0)
		return all;
	all.items = arena_array(f->scratch, s->servers_total, sizeof(*all.items));
	SERVICE_FOREACH_SERVER (server, c, s) {
		const struct node_service *unit = service_behind(c, server);
		if (hap_gets_clients(server->row) ||
		    (unit != NULL && unit->found == SERVICE_LISTENS))
			return (struct members){ .count = 0 };
		const char *node = text_or(cluster_node_name(c, server->node), server->row->name);
		all.items[all.count++] = (struct member){ node, unit, server };
	}
	return all;
}

/* Without HAProxy, only the node of the problem's failure has reported. */
static struct members bootstrap_list_nodes(const struct remedy_finder *f, size_t resource)
{
	const struct cluster *c = f->cluster;
	const struct reason *reason = f->problem->reason;
	struct members all = { .name = f->problem->about.name, .resource = resource };
	if (reason == NULL || placement_role(c, resource, NULL) != PCMK_ROLE_STOPPED)
		return all;
	all.items = arena_array(f->scratch, c->node_count, sizeof(*all.items));
	for (size_t i = 0; i < c->node_count; i++) {
		const char *node = c->nodes[i].name;
		all.items[all.count++] =
			(struct member){ node, same_text(node, reason->node) ? reason->unit : NULL,
					 NULL };
	}
	return all;
}

static struct members bootstrap_list_members(const struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct entity *about = &f->problem->about;
	size_t resource = CLUSTER_NONE;
	if (about->kind == ENTITY_RESOURCE)
		resource = cluster_resource_first(c, about->name);
	if (resource != CLUSTER_NONE)
		resource = pcmk_unit(c->pacemaker, resource);
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if (resource == CLUSTER_NONE ? same_text(s->backend, about->proxy)
					     : s->resource == resource)
			return bootstrap_list_servers(f, s);
	}
	return resource == CLUSTER_NONE ? (struct members){ .count = 0 }
					: bootstrap_list_nodes(f, resource);
}

static bool bootstrap_has_state(const struct member *member)
{
	return member->unit != NULL && member->unit->galera.uuid != NULL;
}

/* The member with the newest data, or NULL unless the saved states of all prove it. */
static const struct member *bootstrap_choose(const struct members *all)
{
	const struct member *newest = all->items;
	const struct member *safe = NULL;
	for (const struct member *m = all->items; m < all->items + all->count; m++) {
		if (!bootstrap_has_state(m) ||
		    !same_text(m->unit->galera.uuid, newest->unit->galera.uuid))
			return NULL;
		const struct galera_state *state = &m->unit->galera;
		if (state->is_safe && safe != NULL)
			return NULL;
		if (state->is_safe)
			safe = m;
		if (state->seqno > newest->unit->galera.seqno)
			newest = m;
	}
	/* The last one to stop may be a member that holter does not know. */
	if (safe == NULL)
		return NULL;
	/* The flag can also have been set manually. */
	const int64_t seqno = safe->unit->galera.seqno;
	return seqno >= 0 && seqno < newest->unit->galera.seqno ? NULL : safe;
}

/* Whether a server of another backend, which may be a further member, is up on a member's port. */
static bool bootstrap_may_run_elsewhere(const struct cluster *c, const struct member *member)
{
	if (member->server == NULL)
		return false;
	const int port = names_address_port(member->server->row->texts[HAP_ADDR]);
	for (size_t i = 0; i < c->proxy_count; i++) {
		const struct hap_row *row = c->proxies[i].row;
		if (row->type == HAP_SERVER && row->state != HAP_STATE_DOWN &&
		    row->state != HAP_STATE_MAINT &&
		    names_address_port(row->texts[HAP_ADDR]) == port)
			return true;
	}
	return false;
}

/* A member that is recovering, bootstrapping or shutting down, or NULL. Its file is not final. */
static const struct member *bootstrap_find_busy(const struct members *all)
{
	for (const struct member *m = all->items; m < all->items + all->count; m++) {
		if (m->unit != NULL && !same_text(m->unit->sub, "auto-restart") &&
		    text_is_choice("active|activating|deactivating|running|stopping|paused",
				   m->unit->active))
			return m;
	}
	return NULL;
}

static const char *bootstrap_describe(struct remedy_finder *f, const struct member *first)
{
	if (first == NULL)
		return "the one with the highest seqno in grastate.dat (compare all in "
		       "wsrep_cluster_address; where it is -1, recover the position first)";
	return remedy_text(f, "%s, whose grastate.dat has safe_to_bootstrap set", first->node);
}

static void bootstrap_put_request(struct remedy_finder *f, const char *name,
				  const struct member *first)
{
	struct remedy_step step =
		remedy_manual(MANUAL_REPAIR_DATABASE, name, first == NULL ? NULL : first->node,
			      remedy_text(f, "if no member is running, bootstrap Galera on %s",
					  bootstrap_describe(f, first)));
	step.risk = REMEDY_RISK_DATA;
	remedy_put(f, step);
	/* MariaDB's script starts only this unit. Other deployments have their own procedures. */
	if (first != NULL && first->unit->container == NULL &&
	    same_text(first->unit->unit, "mariadb.service"))
		remedy_put(f, REMEDY_RUN(f->arena, REMEDY_RISK_DATA, first->node,
					 "run the bootstrap", "galera_new_cluster"));
}

static void bootstrap_put_starts(struct remedy_finder *f, const struct members *all,
				 const struct member *first)
{
	if (all->resource != CLUSTER_NONE) {
		remedy_do(f, DO_CLEANUP, f->cluster->resources[all->resource].pcmk->id)->risk =
			REMEDY_RISK_STOPS;
		return;
	}
	for (const struct member *m = all->items; first != NULL && m < all->items + all->count;
	     m++) {
		if (m != first)
			remedy_put_server_start(f, m->server);
	}
}

bool remedy_put_bootstrap(struct remedy_finder *f)
{
	struct problem *p = f->problem;
	if (p->over || p->severity < SEVERITY_WARNING || f->cluster->snapshot->service_count == 0)
		return false;
	const struct members all = bootstrap_list_members(f);
	size_t known = 0;
	for (size_t i = 0; i < all.count; i++)
		known += bootstrap_has_state(&all.items[i]);
	if (known == 0 || all.count < 2)
		return false;
	if (all.resource != CLUSTER_NONE &&
	    (f->cluster->resources[all.resource].application != 0 ||
	     pcmk_is_kept_stopped(f->cluster->pacemaker, all.resource)))
		return false;
	const struct member *first = bootstrap_choose(&all);
	if (first == NULL && bootstrap_may_run_elsewhere(f->cluster, all.items))
		return false;
	p->advice = (struct advice){ 0 };
	const struct member *busy = bootstrap_find_busy(&all);
	if (busy != NULL) {
		remedy_await(f, GOAL_PROBLEM_GONE, NULL,
			     "wait until Galera has started or stopped on %s", busy->node);
		remedy_manual_step(
			f, MANUAL_OTHER, all.name, NULL,
			"if the members only wait for each other, stop them all for a bootstrap");
		return true;
	}
	/* A full disk would also make the bootstrap fail. */
	if (p->reason != NULL && p->reason->kind != REASON_ERROR)
		remedy_put_reason_fix(f, p->reason);
	bootstrap_put_request(f, all.name, first);
	bootstrap_put_starts(f, &all, first);
	return true;
}
