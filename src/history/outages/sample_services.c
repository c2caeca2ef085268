/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Samples whether each service was up at a recorded moment, and what had failed if not. */

#include "history/outages/sample_services.h"

#include "base/arena.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/wording/sentence.h"
#include "history/outages/availability.h"
#include "history/outages/sample_cause.h"
#include "history/outages/sample_hosts.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/roles.h"

struct sampler {
	struct path *path;
	const struct diagnosis *diagnosis; /* or NULL */
	struct map diagnosed; /* from names to its services */
	bool has_unmatched; /* one of them is down, and not in the path */
	bool is_blind; /* no HAProxy responds */
	bool is_cut_off; /* the recorder was still waiting for an overdue poll of Pacemaker */
	struct map unlinked; /* its nodes whose corosync links are all down */
	struct sample_hosts hosts;
	struct arena *arena;
	struct map down; /* the sample's resources that are not up */
	struct sample_entity *service; /* the current one */
	struct vec needs; /* struct sample_fact, of that service */
};

static const struct snapshot_source *sample_services_source(const struct path *path, uint32_t hop)
{
	return &path->cluster->snapshot->sources[path_hop(path, hop)->at];
}

static void sample_services_mark(const struct sampler *s, enum sample_flag flag, bool applies)
{
	if (applies)
		s->service->flags |= flag;
}

/* An HAProxy that is not monitored counts as up if the rest of its route is. */
static void sample_services_unknown(const struct sampler *s, uint32_t service)
{
	const struct path *path = s->path;
	const char *cause = NULL;
	bool has_vip = false;
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			continue;
		const uint32_t haproxy = path_needed(path, link->to, HOP_HAPROXY);
		has_vip = haproxy != PATH_NONE && path_needed(path, link->to, HOP_VIP) != PATH_NONE;
		if (path_has_fault(path, haproxy, FAULT_UNREADABLE)) {
			const struct snapshot_source *source =
				sample_services_source(path, haproxy);
			cause = availability_format_silence(
				arena_alloc(s->arena, AVAILABILITY_CAUSE_SIZE), source->name,
				source->status.reason);
		} else if (path_needed(path, link->to, HOP_BACKEND) != PATH_NONE) {
			return;
		} else if (cause == NULL) {
			cause = "no HAProxy responded";
		}
	}
	if (cause == NULL)
		return;
	s->service->state = AVAILABILITY_UNKNOWN;
	s->service->cause = cause;
	sample_services_mark(s, SAMPLE_HAS_VIP, has_vip);
}

/* Why a server is down, in the words of HAProxy. */
static const char *sample_services_check_result(const struct hap_row *row)
{
	const char *check = text_or(row->texts[HAP_LAST_CHK], row->texts[HAP_CHECK_STATUS]);
	return row->state == HAP_STATE_DOWN && check != NULL ? check : text_or(row->status, "down");
}

/* False if a server is out of use for a reason that HAProxy does not know. */
static bool sample_services_blame_servers(const struct sampler *s, uint32_t backend)
{
	const struct hap_row *down = NULL;
	PATH_FOREACH_LINK (link, s->path, backend) {
		const struct hop *server = path_hop(s->path, link->to);
		if (server->kind != HOP_SERVER)
			continue;
		if (server->state != HOP_DOWN || path_is_failing(s->path, server->at))
			return false;
		if (server->fault == FAULT_DOWN)
			down = s->path->cluster->proxies[server->at].row;
	}
	if (down == NULL) {
		s->service->state = AVAILABILITY_PLANNED;
		s->service->cause = "all servers were in maintenance or draining";
	} else {
		s->service->cause = arena_printf(s->arena, "no server was left; %s: %s", down->name,
						 sample_services_check_result(down));
	}
	return true;
}

/* The primitive that stands for the resource of a hop, which may be a clone or a bundle. */
static const struct pcmk_resource *sample_services_leaf(const struct path *path, uint32_t hop)
{
	const struct pacemaker *pacemaker = path->cluster->pacemaker;
	const size_t last = pcmk_subtree_end(pacemaker, path_hop(path, hop)->at) - 1;
	struct replica replica;
	if (bundle_replica(pacemaker, last, &replica) && replica.inner != CLUSTER_NONE)
		return &pacemaker->resources[replica.inner];
	return &pacemaker->resources[last];
}

/* The name of a hop's resource if that is down; else NULL. */
static const char *sample_services_down_resource(const struct sampler *s, uint32_t hop)
{
	if (hop == PATH_NONE || path_hop(s->path, hop)->kind != HOP_RESOURCE)
		return NULL;
	const char *id = sample_services_leaf(s->path, hop)->id;
	return map_get(&s->down, id) == MAP_NONE ? NULL : id;
}

/* `name`: of the resource, or of its VIP. */
static void sample_services_blame_resource(const struct sampler *s, const char *resource,
					   const char *prefix, const char *name)
{
	s->service->resource = resource;
	s->service->flags |= SAMPLE_OF_RESOURCE;
	s->service->cause = arena_printf(s->arena, "%s%.50s was down", prefix, name);
}

/* Neither Pacemaker nor HAProxy reports these faults as an event. */
static bool sample_services_is_unlogged(const struct sampler *s, uint32_t index)
{
	const struct hop *root = path_hop(s->path, index);
	switch (root->kind) {
	case HOP_NODE: return false;
	case HOP_RESOURCE: return sample_services_down_resource(s, index) == NULL;
	case HOP_HAPROXY:
		return root->fault == FAULT_NOT_RESPONDING || root->fault == FAULT_FULL ||
		       s->path->cluster->balancer_count == 0;
	default: return true;
	}
}

static void sample_services_blame_hop(const struct sampler *s, uint32_t index)
{
	const struct hop *root = path_hop(s->path, index);
	const struct statement statement = path_statement(s->path, index);
	char cause[AVAILABILITY_CAUSE_SIZE];
	sentence_print(&statement, cause, sizeof(cause));
	s->service->cause = arena_strdup(s->arena, cause);
	sample_services_mark(s, SAMPLE_UNLOGGED, sample_services_is_unlogged(s, index));
	sample_services_mark(s, SAMPLE_OF_VIP,
			     root->fault == FAULT_UNHELD && root->at != PATH_NONE);
	/* A full HAProxy still serves the connections that it has. */
	sample_services_mark(s, SAMPLE_AT_MOST, root->suspected || root->fault == FAULT_FULL);
	if (root->kind == HOP_HAPROXY && root->at != PATH_NONE && root->fault != FAULT_FULL) {
		const struct snapshot_source *source = sample_services_source(s->path, index);
		s->service->haproxy = (uint32_t)hash_text(0, source->name) | 1;
		s->service->flags |= sample_hosts_judge_haproxy(&s->hosts, root);
		if (root->fault == FAULT_NOT_RESPONDING)
			s->service->since_ms = source->status.confirmed_ms;
	}
	if (root->kind != HOP_PROBE)
		return;
	const struct network_probe *probe = &network_of(s->path->cluster)->probes[root->at];
	s->service->cause = arena_printf(s->arena, "the probe of %.90s failed: %.80s", probe->url,
					 text_or(probe->reason, "no reason given"));
	s->service->lasted_ms = probe->failing_ms;
}

/* A stop begins no outage, since the status does not show its reason yet: availability_align() dates the
 * outage back to it. A start does, because it can follow the stop at once. Behind HAProxy, the
 * health checks show that, unless HAProxy itself is in transition and does not respond.
 * `is_unchecked`: no health check covers the resource, as with a VIP. */
static void sample_services_in_transition(const struct sampler *s, uint32_t broken,
					  bool is_unchecked)
{
	const struct hop *root = path_hop(s->path, path_root_cause(s->path, broken));
	const uint32_t haproxy = path_find_on_chain(s->path, broken, HOP_HAPROXY);
	s->service->flags |= SAMPLE_IN_TRANSITION;
	s->service->state = AVAILABILITY_UP;
	if (path_has_fault(s->path, haproxy, FAULT_STARTING) ||
	    path_has_fault(s->path, haproxy, FAULT_STOPPING)) {
		s->service->state = AVAILABILITY_UNKNOWN;
		s->service->cause = "HAProxy was starting or stopping";
	}
	if (root->fault != FAULT_STARTING || !is_unchecked)
		return;
	s->service->state = AVAILABILITY_DOWN;
	s->service->flags |= SAMPLE_OF_RESOURCE | SAMPLE_OF_START;
	s->service->cause = arena_printf(s->arena, "%.100s was starting", root->name);
}

/* Lists the resources that a hop cannot work without. They are few, and close to it. */
static void sample_services_list_needs(struct sampler *s, uint32_t hop)
{
	const struct hop *from = path_hop(s->path, hop);
	const bool is_cause_needed =
		from->kind == HOP_SERVICE || from->kind == HOP_ROUTE || from->kind == HOP_BACKEND;
	PATH_FOREACH_LINK (link, s->path, hop) {
		const enum hop_kind kind = path_hop(s->path, link->to)->kind;
		const bool is_part = kind == HOP_ROUTE || kind == HOP_VIP || kind == HOP_RESOURCE;
		if ((is_part && link->kind == LINK_ALL) ||
		    (is_cause_needed && link->to == from->via))
			sample_services_list_needs(s, link->to);
	}
	/* A backend whose primary was lost with its node was down before the checks noticed. */
	const uint32_t behind = path_needed(s->path, hop, HOP_RESOURCE);
	if (from->kind == HOP_BACKEND && behind != PATH_NONE)
		sample_services_list_needs(s, behind);
	if (from->kind != HOP_RESOURCE)
		return;
	const struct pcmk_resource *leaf = sample_services_leaf(s->path, hop);
	const bool is_unit = text_has_prefix(text_or(leaf->agent, ""), "systemd:");
	if (leaf->id != NULL)
		VEC_ADD(&s->needs, struct sample_fact,
			.kind = is_unit ? SAMPLE_NEEDS_UNIT : SAMPLE_NEEDS, .text = leaf->id);
}

static bool sample_services_lacks_quorum(const struct pacemaker *pacemaker)
{
	return pacemaker != NULL && pacemaker->summary.quorate == TRI_FALSE &&
	       !same_text(pacemaker->summary.no_quorum_policy, "ignore");
}

/* `broken`: a service or one of its routes. */
static void sample_services_down(struct sampler *s, uint32_t broken)
{
	const struct path *path = s->path;
	const uint32_t need = path_failed_need(path, broken);
	const uint32_t vip = path_find_on_chain(path, broken, HOP_VIP);
	const uint32_t backend = path_find_on_chain(path, broken, HOP_BACKEND);
	const uint32_t root = path_root_cause(path, broken);
	const bool is_direct = path_hop(path, broken)->kind == HOP_SERVICE &&
			       path_hop(path, broken)->at == PATH_NONE;
	const char *address =
		sample_services_down_resource(s, path_needed(path, vip, HOP_RESOURCE));
	const char *resource = sample_services_down_resource(s, root);
	s->service->state =
		path_is_intended(path, broken) ? AVAILABILITY_PLANNED : AVAILABILITY_DOWN;
	sample_services_mark(s, SAMPLE_NO_QUORUM,
			     sample_services_lacks_quorum(path->cluster->pacemaker));
	const bool has_backend =
		backend != PATH_NONE && path_hop(path, backend)->fault != FAULT_MISSING;
	sample_services_mark(s, SAMPLE_UNREACHED, need == PATH_NONE && !has_backend);
	sample_services_list_needs(s, broken);
	if (need != PATH_NONE) {
		s->service->cause = arena_printf(s->arena, "%.100s, which it needs, was down",
						 path_hop(path, need)->name);
		sample_services_mark(s, SAMPLE_AT_MOST, path_hop(path, broken)->probable);
	} else if (has_backend) {
		if (!sample_services_blame_servers(s, backend))
			sample_services_blame_hop(s, root);
	} else if (address == NULL && path_is_in_transition(path, broken)) {
		sample_services_in_transition(s, broken, is_direct || vip != PATH_NONE);
	} else if (is_direct && resource != NULL) {
		sample_services_blame_resource(s, resource, "", resource);
	} else if (address != NULL) {
		sample_services_blame_resource(s, address, "VIP ", path_hop(path, vip)->name);
	} else {
		sample_services_blame_hop(s, root);
		sample_services_mark(s, SAMPLE_OF_RESOURCE,
				     is_direct && !sample_services_is_unlogged(s, root));
	}
}

/* A service with a route that is down has lost the clients of this VIP, who cannot use another one.
 * Without VIPs, any HAProxy that works will do. */
static void sample_services_degraded(struct sampler *s, uint32_t service)
{
	const struct path *path = s->path;
	const uint32_t route = path_hop(path, service)->via;
	bool works = false;
	if (route == PATH_NONE || path_hop(path, route)->state != HOP_DOWN)
		return;
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *other = path_hop(path, link->to);
		if (other->kind == HOP_ROUTE &&
		    (other->state == HOP_OK || other->state == HOP_DEGRADED))
			works = true;
	}
	const bool has_vip = path_needed(path, route, HOP_VIP) != PATH_NONE;
	if (works && !has_vip)
		return;
	sample_services_down(s, route);
	sample_services_mark(s, SAMPLE_AT_MOST, has_vip);
}

/* Lists the VIP of a service that has only this one. */
static void sample_services_list_only_vip(struct sampler *s, uint32_t service)
{
	const uint32_t route = path_needed(s->path, service, HOP_ROUTE);
	const uint32_t vip =
		path_needed(s->path, path_needed(s->path, route, HOP_VIP), HOP_RESOURCE);
	PATH_FOREACH_LINK (link, s->path, service) {
		if (path_hop(s->path, link->to)->kind == HOP_ROUTE &&
		    (link->to != route || link->inferred))
			return;
	}
	const char *id = vip == PATH_NONE ? NULL : sample_services_leaf(s->path, vip)->id;
	if (id != NULL)
		VEC_ADD(&s->needs, struct sample_fact, .kind = SAMPLE_ONLY_VIP, .text = id);
}

/* HAProxy sends writes to a former primary until it has failed "fall" checks, and after a reload to
 * any replica until its first check. */
static void sample_services_read_primary(const struct sampler *s, uint32_t backend)
{
	if (backend == PATH_NONE || path_hop(s->path, backend)->at == PATH_NONE)
		return;
	const struct cluster *cluster = s->path->cluster;
	const struct hop *hop = path_hop(s->path, backend);
	const struct cluster_service *servers = &cluster->services[hop->at];
	const char *failing = NULL;
	const char *passing = NULL;
	if (servers->purpose != PURPOSE_PRIMARY || servers->purpose_basis < BASIS_OBSERVED)
		return;
	const bool fills_in_order =
		same_text(cluster->proxies[servers->backend_row].row->texts[HAP_ALGO], "first");
	SERVICE_FOREACH_SERVER (server, cluster, servers) {
		if (!roles_passes(server->row) && !server->spare && hap_gets_clients(server->row))
			failing = server->row->name;
		else if (roles_passes(server->row) && !roles_is_fallback(servers, server->row) &&
			 (server->row->state == HAP_STATE_DOWN || hap_gets_clients(server->row)))
			passing = server->row->name;
		/* The next server gets only the clients that exceed this one's maxconn. */
		if (fills_in_order && !server->spare && hap_gets_clients(server->row) &&
		    server->row->numbers[HAP_SLIM] <= 0 && failing == NULL)
			break;
	}
	const bool is_failing = failing != NULL && s->service->state == AVAILABILITY_UP;
	sample_services_mark(s, SAMPLE_PRIMARY_FAILING, is_failing || hop->state == HOP_DOWN);
	if (!is_failing || passing == NULL)
		return;
	s->service->state = AVAILABILITY_DOWN;
	s->service->flags |= SAMPLE_AT_MOST | SAMPLE_UNLOGGED;
	s->service->cause =
		arena_printf(s->arena, "%.70s was still in rotation while %.70s was the primary",
			     failing, passing);
}

/* Pacemaker reports the VIP of a dead node as started until the token has timed out, and can move it
 * before the next status. So the outage begins once neither corosync nor holter hears the node. */
static void sample_services_read_lost_holder(const struct sampler *s, uint32_t vip)
{
	const char *node = path_node_name(s->path, vip);
	if ((s->service->flags & SAMPLE_HOLDER_SILENT) == 0 ||
	    s->service->state > AVAILABILITY_UP || map_get(&s->unlinked, node) == MAP_NONE)
		return;
	s->service->state = AVAILABILITY_DOWN;
	s->service->flags |= SAMPLE_AT_MOST | SAMPLE_UNLOGGED | SAMPLE_UNREACHED;
	s->service->cause = arena_printf(s->arena, "%.100s, which had its VIP, was lost", node);
}

/* Adds what the state of a service's hop does not show. */
static void sample_services_read_routes(const struct sampler *s, uint32_t service)
{
	const struct path *path = s->path;
	PATH_FOREACH_LINK (link, path, service) {
		const enum hop_kind kind = path_hop(path, link->to)->kind;
		const uint32_t vip =
			kind == HOP_VIP ? link->to : path_needed(path, link->to, HOP_VIP);
		if (vip == PATH_NONE)
			continue;
		sample_hosts_read_vip(&s->hosts, vip, s->service);
		if (!link->inferred)
			sample_services_read_lost_holder(s, vip);
	}
	sample_services_read_primary(
		s, path_needed(path, path_needed(path, service, HOP_ROUTE), HOP_BACKEND));
}

/* Whether a service without HAProxy is down only for the side of a partition that lacks its VIP. */
static bool sample_services_is_across(const struct path *path, uint32_t service)
{
	return path_hop(path, service)->probable && cluster_lacks_quorum(path->cluster) &&
	       path_has_fault(path, path_needed(path, service, HOP_VIP), FAULT_UNREADABLE) &&
	       !path_is_observed_down(path, path_needed(path, service, HOP_PROBE));
}

/* Whether a poll's timeout is the only evidence that a service is down. */
static bool sample_services_is_only_late(const struct sampler *s, uint32_t service)
{
	const struct hop *root = path_hop(s->path, path_root_cause(s->path, service));
	return root->kind == HOP_HAPROXY &&
	       sample_hosts_judge_haproxy(&s->hosts, root) == SAMPLE_ONLY_LATE;
}

/* Adds what the path shows about a service, as far as that is no worse than `state`. */
static void sample_services_describe(struct sampler *s, uint32_t service, enum hop_state state)
{
	const enum hop_state shown = path_hop(s->path, service)->state;
	if (sample_services_is_across(s->path, service)) {
		s->service->state = AVAILABILITY_UNKNOWN;
		s->service->cause = "its VIP was on the other side of a partition";
	} else if (shown == HOP_UNKNOWN) {
		sample_services_unknown(s, service);
	} else if (shown == HOP_DOWN && state == HOP_UNKNOWN) {
		/* Like an operation, this begins no outage and ends none. */
		s->service->flags |= SAMPLE_IN_TRANSITION;
		s->service->state = AVAILABILITY_UNKNOWN;
		s->service->cause = "the recorder could not determine its state";
		sample_services_mark(s, SAMPLE_ONLY_LATE, sample_services_is_only_late(s, service));
	} else if (shown == HOP_DOWN && state == HOP_DOWN) {
		sample_services_down(s, service);
	} else if (shown != HOP_OK && state != HOP_OK) {
		sample_services_degraded(s, service);
	}
	sample_services_mark(s, SAMPLE_ONLY_DIAGNOSED,
			     shown == HOP_DOWN && state != HOP_DOWN &&
				     s->service->state <= AVAILABILITY_UP);
}

static void sample_services_read_diagnosis(struct sampler *s, uint32_t service)
{
	struct diagnosed_service unlisted = { .state = HOP_OK, .cause = PROBLEM_NO_CAUSE };
	const struct hop *hop = path_hop(s->path, service);
	/* With a current status, the recorder would have listed a resource's outage by some name. */
	const bool is_doubtful =
		hop->probable || (!s->has_unmatched && hop->state == HOP_DOWN &&
				  path_hop(s->path, hop->root)->kind == HOP_RESOURCE);
	/* The recorder may have known this service by another name, or not at all: one that has read no
	 * HAProxy since its start lacks the backends that its predecessor has recorded. */
	if (s->has_unmatched || (s->is_blind && hop->at != PATH_NONE))
		unlisted.state = is_doubtful && s->is_blind ? HOP_UNKNOWN : hop->state;
	const struct diagnosed_service *listed = s->diagnosis->services.items;
	const size_t at = map_get(&s->diagnosed, s->service->name);
	const struct diagnosed_service *recorded = at == MAP_NONE ? &unlisted : &listed[at];
	/* Only an outdated status has it as down, so the recorder has stopped counting. Without
	 * access, HAProxy's poll can also time out before Pacemaker's, which looks like a hang. */
	const bool is_guess =
		recorded->severity == SEVERITY_UNKNOWN || (recorded->probable && s->is_cut_off);
	if (s->is_blind && recorded->state == HOP_DOWN && is_guess) {
		s->service->state = AVAILABILITY_UNKNOWN;
		s->service->cause = "no source responded";
		return;
	}
	const bool is_proven = sample_cause_read(s->diagnosis, recorded, s->arena, s->service);
	sample_services_describe(s, service, recorded->state);
	if (!is_proven || s->service->state != AVAILABILITY_UP)
		return;
	s->service->state = AVAILABILITY_DOWN;
	s->service->flags |= SAMPLE_ONLY_DIAGNOSED | SAMPLE_UNLOGGED;
	sample_services_mark(s, SAMPLE_UNREACHED, recorded->reach >= REACH_FULL);
	s->service->cause = s->service->root_cause;
}

static bool sample_services_is_tcp(const struct cluster *cluster, const struct hop *service)
{
	if (service->at == PATH_NONE)
		return false;
	const size_t row = cluster->services[service->at].backend_row;
	return same_text(cluster->proxies[row].row->texts[HAP_MODE], "tcp");
}

static void sample_services_judge(struct sampler *s, uint32_t service)
{
	const struct hop *hop = path_hop(s->path, service);
	*s->service = (struct sample_entity){ .kind = AVAILABILITY_SERVICE,
					      .name = text_or(hop->name, AVAILABILITY_NO_NAME),
					      .state = AVAILABILITY_UP };
	if (s->diagnosis != NULL)
		sample_services_read_diagnosis(s, service);
	else
		sample_services_describe(s, service, hop->state);
	sample_services_mark(s, SAMPLE_DIRECT, hop->at == PATH_NONE);
	sample_services_mark(s, SAMPLE_TCP, sample_services_is_tcp(s->path->cluster, hop));
	if (hop->at == PATH_NONE && s->needs.count == 0)
		sample_services_list_needs(s, service);
	sample_services_list_only_vip(s, service);
	s->service->fact_count = s->needs.count;
	s->service->facts = vec_move(&s->needs, sizeof(struct sample_fact), s->arena);
	sample_services_read_routes(s, service);
}

static bool sample_services_is_pacemaker_overdue(const struct snapshot *snapshot,
						 const struct problem *p)
{
	if (p->id != PROBLEM_SOURCE_STALE)
		return false;
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, name, p->about.name);
	return source != NULL && source->section_kind == SECTION_PACEMAKER;
}

/* Many services work on while a database that they probably need is read-only, and a recording has
 * the failed requests of the others. */
static struct path *sample_services_build_path(const struct cluster *cluster, bool is_recorded)
{
	struct path *path = path_build(cluster);
	bool changed = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const uint32_t root = path_root_cause(path, *service);
		const enum hop_fault fault = path_hop(path, root)->fault;
		if (!is_recorded || (fault != FAULT_READ_ONLY && fault != FAULT_NO_WRITES))
			continue;
		path_weaken_inferred_needs(path, *service);
		changed = true;
	}
	if (changed)
		path_solve(path);
	return path;
}

void sample_services_add(struct sample *sample, const struct cluster *cluster,
			 const struct diagnosis *diagnosis, bool is_recorded)
{
	if (cluster->service_count == 0 && !is_recorded)
		return;
	struct sampler s = { .path = sample_services_build_path(cluster, is_recorded),
			     .diagnosis = diagnosis,
			     .is_blind = levels_is_blind(cluster->snapshot, SECTION_HAPROXY),
			     .arena = sample->arena };
	for (size_t i = 0; diagnosis != NULL && i < diagnosis->services.count; i++) {
		const struct diagnosed_service *services = diagnosis->services.items;
		map_add(&s.diagnosed, services[i].name, i);
		if (services[i].state == HOP_DOWN &&
		    path_service(s.path, services[i].name) == PATH_NONE)
			s.has_unmatched = true;
	}
	for (size_t i = 0; diagnosis != NULL && i < diagnosis->problems.count; i++) {
		const struct problem *p = diagnosis_problem(diagnosis, i);
		if (p->id == PROBLEM_LINK_ALL_DOWN)
			map_add(&s.unlinked, p->subject, i);
		s.is_cut_off |= sample_services_is_pacemaker_overdue(cluster->snapshot, p);
	}
	s.hosts = sample_hosts_make(s.path);
	if (sample_hosts_doubt_vips(&s.hosts))
		path_solve(s.path);
	VEC_FOREACH (const struct sample_entity, entity, &sample->entities) {
		if (entity->kind == AVAILABILITY_RESOURCE && entity->state != AVAILABILITY_UP &&
		    (entity->flags & SAMPLE_CONTAINER) == 0)
			map_add(&s.down, entity->name, 0);
	}
	struct map aliases = levels_find_aliases(s.path);
	VEC_FOREACH (const uint32_t, service, &s.path->services) {
		/* Saved states are too far apart. Their outages come from the resources' events. */
		if (path_hop(s.path, *service)->at == PATH_NONE && !is_recorded)
			continue;
		s.service = vec_push(&sample->entities, sizeof(*s.service));
		sample_services_judge(&s, *service);
		const size_t backend = map_get(&aliases, s.service->name);
		if (backend != MAP_NONE)
			s.service->backend = levels_name(s.path, (uint32_t)backend);
		if (s.service->state == AVAILABILITY_UNKNOWN)
			s.service->since_ms = sample->summary.hung_ms;
	}
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (service->purpose == PURPOSE_UNUSED &&
		    path_service(s.path, service->backend) == PATH_NONE)
			VEC_ADD(&sample->entities, struct sample_entity,
				.kind = AVAILABILITY_SERVICE,
				.name = text_or(service->backend, AVAILABILITY_NO_NAME),
				.flags = SAMPLE_UNUSED);
	}
	vec_done(&s.needs);
	map_done(&aliases);
	map_done(&s.down);
	map_done(&s.diagnosed);
	map_done(&s.unlinked);
	sample_hosts_done(&s.hosts);
	path_free(s.path);
}
