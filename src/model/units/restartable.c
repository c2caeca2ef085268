/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether holter may restart a server's unit or container, and explains a refusal. */

#include "model/units/restartable.h"

#include "base/arena.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/remedy.h"
#include "model/snapshot.h"
#include "model/units/managed.h"
#include "model/units/services.h"
#include "model/visibility.h"

static bool restartable_stops_pacemaker(const struct node_service *service)
{
	for (size_t i = 0; i < service->stops.count; i++) {
		if (service_is_pacemaker_unit(service->stops.items[i]))
			return true;
	}
	return false;
}

static bool restartable_expects_status(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER && visibility_expects_data(source))
			return true;
	}
	return false;
}

bool restartable_lacks_status(const struct cluster *cluster)
{
	return cluster->pacemaker == NULL && restartable_expects_status(cluster);
}

/* The resource that manages the service, or else the one that the join has found behind the backend. */
static size_t restartable_find_resource(const struct cluster *cluster,
					const struct cluster_proxy *server,
					const struct node_service *service)
{
	size_t resource = managed_find(cluster, service, cluster->nodes[server->node].name);
	if (resource != CLUSTER_NONE || server->service == 0)
		return resource;
	return cluster->services[server->service - 1].resource;
}

/* Fills in the resource and the shared unit on the way. */
static enum restartable_answer restartable_decide(const struct cluster *cluster,
						  const struct cluster_proxy *server,
						  struct restartable *out)
{
	const struct node_service *service = out->service;
	if (service == NULL)
		return RESTARTABLE_UNREPORTED;
	if (service->intruder != NULL)
		return RESTARTABLE_TAKEN;
	/* Older helpers, old notes and guesses report a shared unit as the unit. */
	out->shared_unit = service->shared_unit != SHARED_UNIT_NONE
				   ? service->shared_unit
				   : shared_unit_of_name(service->unit);
	/* Restarting the resource systemd:docker is no better advice than restarting docker.service. */
	if (out->shared_unit != SHARED_UNIT_NONE && service->unit != NULL)
		return RESTARTABLE_HELD;
	out->resource = restartable_find_resource(cluster, server, service);
	if (out->resource != CLUSTER_NONE || service->pacemaker || service->controlled)
		return RESTARTABLE_MANAGED;
	if (out->shared_unit != SHARED_UNIT_NONE)
		return RESTARTABLE_HELD;
	if (service->unit == NULL && (service->container == NULL || service->engine == NULL))
		return RESTARTABLE_UNREPORTED;
	out->resource = managed_find_dependent(cluster, service, cluster->nodes[server->node].name);
	if (out->resource != CLUSTER_NONE || restartable_stops_pacemaker(service))
		return RESTARTABLE_HAS_DEPENDENT;
	if (cluster->pacemaker == NULL &&
	    (service->clustered || restartable_expects_status(cluster)))
		return RESTARTABLE_NO_STATUS;
	if (managed_needs_cib(cluster, service))
		return RESTARTABLE_NO_CIB;
	return service->found == SERVICE_GUESSED ? RESTARTABLE_UNPROVEN : RESTARTABLE_YES;
}

struct restartable restartable_judge(const struct cluster *cluster,
				     const struct cluster_proxy *server)
{
	struct restartable result = { .service = service_behind(cluster, server),
				      .resource = CLUSTER_NONE };
	result.answer = restartable_decide(cluster, server, &result);
	return result;
}

/* The names that a refusal uses. */
struct restartable_names {
	const char *server; /* BACKEND/SERVER */
	const char *node;
	const char *owner; /* the unit, container or shared unit */
	const char *intruder; /* or "" */
	const char *instead; /* the command line that helps, or NULL */
};

static bool restartable_refuse_unreported(const struct cluster *cluster,
					  const struct restartable_names *names, struct error *err)
{
	const struct snapshot_source *source = services_source(cluster->snapshot, names->node);
	if (source == NULL)
		return error_set(err,
				 "the service behind %s is unknown: holter is not monitoring %s "
				 "(add it to 'hosts')",
				 names->server, names->node);
	const char *why = service_missing_reason(source);
	return error_set(err, "the service behind %s is unknown%s%s", names->server,
			 why == NULL ? "" : ": ", text_or(why, ""));
}

static bool restartable_is_absent(const struct cluster *cluster, size_t resource, const char *node)
{
	const struct pcmk_resource *r = cluster->resources[resource].pcmk;
	return pcmk_is_leaf(r) && !pcmk_is_on(r, node);
}

/* What an operator can do if Pacemaker manages a service, or something requires it. */
static struct remedy_step restartable_advise(const struct cluster *cluster,
					     const struct restartable *r, const char *node,
					     struct arena *arena)
{
	if (r->answer == RESTARTABLE_HAS_DEPENDENT)
		return REMEDY_DO(arena, DO_OTHER, "standby", node);
	const struct pacemaker *p = cluster->pacemaker;
	enum remedy_action action = DO_RESTART;
	if (restartable_is_absent(cluster, r->resource, node) &&
	    !pcmk_is_running(&p->resources[r->resource]))
		action = pcmk_is_kept_stopped(p, r->resource) ? DO_START : DO_CLEANUP;
	return REMEDY_DO(arena, action, p->resources[pcmk_unit(p, r->resource)].id);
}

static bool restartable_refuse_managed(const struct cluster *cluster, size_t resource,
				       const struct restartable_names *names, struct error *err)
{
	if (resource == CLUSTER_NONE)
		return error_set(err,
				 "Pacemaker manages the service behind %s: find its resource on %s "
				 "and restart that",
				 names->server, names->node);
	if (restartable_is_absent(cluster, resource, names->node))
		return error_set(
			err,
			"Pacemaker manages the service behind %s and is not running it on %s: %s",
			names->server, names->node, names->instead);
	return error_set(err, "Pacemaker manages the service behind %s: %s", names->server,
			 names->instead);
}

static bool restartable_refuse_held(enum shared_unit shared_unit,
				    const struct restartable_names *names, struct error *err)
{
	static const char *const reasons[SHARED_UNIT_COUNT] = {
		[SHARED_UNIT_ENGINE] =
			"which runs containers, and holter found no single container for the "
			"port: restart the right one manually",
		[SHARED_UNIT_SESSION] =
			"which belongs to a user's session: restart the program as that "
			"user, or give it a system unit",
		[SHARED_UNIT_LAUNCHER] =
			"which only hosts the program: restart the program the way it "
			"was started, or give it its own unit",
		[SHARED_UNIT_UNKNOWN] =
			"which runs several programs: holter needs root or the sudo "
			"rule HOLTER_READ to check which one is the server",
	};
	return error_set(err, "%s runs in %s on %s, %s", names->server, names->owner, names->node,
			 reasons[shared_unit]);
}

static bool restartable_refuse(const struct cluster *cluster, const struct restartable *r,
			       const struct restartable_names *names, struct error *err)
{
	switch (r->answer) {
	case RESTARTABLE_YES: return true;
	case RESTARTABLE_UNREPORTED: break;
	case RESTARTABLE_TAKEN:
		return error_set(
			err,
			"another program is using the port of %s: %s is listening on %s instead of "
			"%s. Stop it first, or disable the old one if it was replaced",
			names->server, names->intruder, names->node, names->owner);
	case RESTARTABLE_MANAGED:
		return restartable_refuse_managed(cluster, r->resource, names, err);
	case RESTARTABLE_HELD: return restartable_refuse_held(r->shared_unit, names, err);
	case RESTARTABLE_HAS_DEPENDENT:
		return error_set(
			err, "restarting %s would also restart %s, which requires it: run %s first",
			names->owner,
			r->resource == CLUSTER_NONE ? "Pacemaker"
						    : cluster->resources[r->resource].pcmk->id,
			names->instead);
	case RESTARTABLE_NO_STATUS:
		return error_set(err,
				 "Pacemaker may manage %s on %s, but its status is unavailable: "
				 "check --pacemaker",
				 names->owner, names->node);
	case RESTARTABLE_NO_CIB:
		return error_set(err,
				 "a resource agent may manage %s, but the CIB is unavailable: use "
				 "a Pacemaker source that provides it",
				 names->owner);
	case RESTARTABLE_UNPROVEN:
		return error_set(err,
				 "%s on %s is only a guess for the service behind %s: if that is "
				 "right, restart it manually",
				 names->owner, names->node, names->server);
	}
	return restartable_refuse_unreported(cluster, names, err);
}

bool restartable_check(const struct cluster *cluster, const struct cluster_proxy *server,
		       const struct restartable *restartable, struct error *err)
{
	const struct hap_row *row = server->row;
	if (server->node == CLUSTER_NONE)
		return error_set(err, "no node matches the name or address of %s/%s", row->proxy,
				 row->name);
	const struct node_service *service = restartable->service;
	struct arena *arena = arena_new();
	struct restartable_names names = {
		.server = arena_printf(arena, "%s/%s", row->proxy, row->name),
		.node = cluster->nodes[server->node].name,
		.owner = service == NULL ? "" : service_owner_name(service),
		.intruder = service == NULL ? "" : text_or(service->intruder, ""),
	};
	if ((restartable->answer == RESTARTABLE_MANAGED && restartable->resource != CLUSTER_NONE) ||
	    restartable->answer == RESTARTABLE_HAS_DEPENDENT)
		names.instead = remedy_line_or_help(
			restartable_advise(cluster, restartable, names.node, arena), arena);
	bool ok = restartable_refuse(cluster, restartable, &names, err);
	arena_free(arena);
	return ok;
}
