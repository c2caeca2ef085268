/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Evaluates the conditions that a job requires or waits for, such as `rebooted {node}`. */

#include "actions/jobs/conditions.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/balancers.h"
#include "actions/commands/condition.h"
#include "actions/commands/lookup.h"
#include "actions/commands/server_settings.h"
#include "actions/jobs/values.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "diagnosis/path/daemon_faults.h"
#include "diagnosis/path/haproxy.h"
#include "diagnosis/path/impact.h"
#include "diagnosis/path/resource_health.h"
#include "model/cluster.h"
#include "model/fencing.h"
#include "model/inventory/datastore_list.h"
#include "model/inventory/links.h"
#include "model/loss.h"
#include "model/network/passive.h"
#include "model/placement/pending.h"
#include "model/placement/placement.h"
#include "model/remedy.h"
#include "model/source_title.h"
#include "model/tri.h"
#include "model/visibility.h"

/* A condition has a name and at most one more word. */
#define CONDITION_SIZE 512

#define deny(out, ...)  conditions_set(out, TRI_FALSE, __VA_ARGS__)
#define doubt(out, ...) conditions_set(out, TRI_UNKNOWN, __VA_ARGS__)

static PRINTF_LIKE(3, 4) void conditions_set(struct job_verdict *out, int8_t holds, const char *fmt,
					     ...)
{
	TEXT_FORMAT(out->why, fmt);
	out->holds = holds;
}

/* For a condition that holds by the resource's location: its operation must have succeeded, too. */
static void conditions_deny_unsettled(const struct cluster *cluster, const struct condition *c,
				      struct job_verdict *out)
{
	char found[sizeof(out->why)];
	if (condition_judge_result(cluster, c) == TRI_FALSE)
		deny(out, "%s", condition_found(cluster, c, found, sizeof(found)));
}

/* The head of a function that judges a condition: it may leave parameters unused. */
#define JUDGE(name) \
	static void name(UNUSED const struct job_view *view, UNUSED const char *subject, \
			 UNUSED const struct cluster_node *node, struct job_verdict *out)

/* Conditions on the cluster as a whole. */

JUDGE(conditions_judge_idle)
{
	const struct cluster *c = view->cluster;
	if (c->pacemaker->summary.maintenance_mode == TRI_TRUE) {
		deny(out, "the cluster is in maintenance mode");
		return;
	}
	for (size_t i = 0; c->under_way > 0 && i < c->resource_count; i++) {
		if (pcmk_is_under_way(c->resources[i].pcmk) && !pending_is_abandoned(c, i)) {
			deny(out, "an operation on %s is still in progress", c->resources[i].key);
			return;
		}
	}
}

JUDGE(conditions_judge_no_failures)
{
	const struct pacemaker *p = view->cluster->pacemaker;
	const struct pcmk_failure *f = p->failures;
	if (p->failure_count == 0)
		return;
	struct arena *arena = arena_new();
	deny(out, "%s of %s failed on %s; fix the cause, then run: %s",
	     text_or(f->task, "an operation"), text_or(f->resource, "a resource"),
	     text_or(f->node, "a node"),
	     remedy_line_or_help(REMEDY_DO(arena, DO_CLEANUP, f->resource), arena));
	arena_free(arena);
}

JUDGE(conditions_judge_quorum)
{
	if (lookup_is_without_quorum(view->cluster))
		deny(out, "the cluster has no quorum");
}

/* Conditions before a node leaves. */

JUDGE(conditions_judge_quorum_without)
{
	if (lookup_is_without_quorum(view->cluster))
		deny(out, "the cluster has no quorum");
	else if (loss_turns_quorum(view->cluster, node))
		deny(out, "the cluster would lose quorum without %s", subject);
}

/* Returns why a node cannot take resources, "is unclean"; NULL: it can. */
static const char *conditions_hindrance(const struct cluster_node *node)
{
	if (node->pcmk->unclean == TRI_TRUE)
		return "is UNCLEAN";
	return node->pcmk->pending == TRI_TRUE ? "is still joining" : lookup_hindrance(node);
}

JUDGE(conditions_judge_others_well)
{
	const struct cluster *c = view->cluster;
	for (size_t i = 0; i < c->node_count; i++) {
		const struct cluster_node *other = &c->nodes[i];
		if (other == node || !pacemaker_node_is_member(other->pcmk))
			continue;
		const char *hindrance = conditions_hindrance(other);
		if (hindrance != NULL) {
			deny(out, "%s %s", other->name, hindrance);
			return;
		}
	}
}

JUDGE(conditions_judge_fencing)
{
	const struct cluster *c = view->cluster;
	if (c->pacemaker->summary.stonith_enabled == TRI_FALSE)
		return;
	struct arena *arena = arena_new();
	const struct fencing fencing = fencing_find(c, c->cib, arena);
	const struct fencing_answer answer = fencing_of_node(&fencing, node);
	if (answer.works == TRI_FALSE)
		deny(out, "%s could not be fenced: %s", node->name, answer.text);
	arena_free(arena);
}

/* Whether another node has a copy that serves, or could. */
static bool conditions_has_other_copy(const struct path *path, const struct application *a,
				      const char *node)
{
	for (size_t i = 0; i < a->node_count; i++) {
		enum application_copy copy = a->nodes[i].copy;
		if (strcmp(a->nodes[i].node, node) != 0 &&
		    (copy == COPY_SERVES || copy == COPY_READY) &&
		    !daemon_faults_is_impaired(path, a, a->nodes[i].node))
			return true;
	}
	return false;
}

JUDGE(conditions_judge_copies_elsewhere)
{
	const struct cluster *c = view->cluster;
	for (size_t i = 0; i < c->application_count && out->holds != TRI_FALSE; i++) {
		const struct application *a = &c->applications[i];
		const struct application_node *on = application_on(a, subject);
		if (on == NULL || (on->copy != COPY_SERVES && on->copy != COPY_READY))
			continue;
		bool leads = on->role == APPLICATION_PRIMARY;
		if (!conditions_has_other_copy(view->path, a, subject) ||
		    (leads && a->takeover == TAKEOVER_NO))
			deny(out, "no other node has a replica of %s that could take over%s%s",
			     a->title, a->why == NULL ? "" : ": ", text_or(a->why, ""));
		else if (leads && a->takeover == TAKEOVER_UNKNOWN)
			doubt(out, "cannot determine whether another replica of %s could take over",
			      a->title);
	}
}

/* Whether a server's resource runs on one node at a time, so that another server comes up after a
 * move. */
static bool conditions_moves(const struct cluster *c, const struct cluster_proxy *server)
{
	const size_t resource = links_resource_of(c, server);
	if (resource == CLUSTER_NONE || server->service == 0 ||
	    c->services[server->service - 1].has_several_resources)
		return false;
	const struct pcmk_resource *r = c->resources[resource].pcmk;
	const bool has_one_replica = r->kind == PCMK_BUNDLE &&
				     pcmk_subtree_end(c->pacemaker, resource) > resource + 1 &&
				     pcmk_subtree_end(c->pacemaker, resource + 1) ==
					     pcmk_subtree_end(c->pacemaker, resource);
	return r->kind <= PCMK_GROUP || has_one_replica;
}

/* What holter has not seen is not up. An HAProxy that is out of reach, or that leaves with the
 * node, matters only if no other one lists the servers. */
static void conditions_judge_visibility(const struct cluster *c, size_t node,
					struct job_verdict *out)
{
	const struct snapshot_source *unread = NULL;
	bool is_any_seen = false;
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY)
			continue;
		is_any_seen |= visibility_of(source) == VISIBILITY_SEEN;
		if (!visibility_has_failed(source) || passive_explains(c, source))
			continue;
		if (visibility_of(source) == VISIBILITY_OVERDUE &&
		    cluster_source_node(c, source) != node &&
		    passive_is_active(c, cluster_source_node(c, source))) {
			deny(out, "HAProxy %s is not responding", source->instance);
			return;
		}
		unread = source;
	}
	if (unread != NULL && !is_any_seen)
		doubt(out,
		      "cannot determine whether other servers are up: %s cannot be read (see "
		      "holter doctor)",
		      SOURCE_TITLE(unread->name));
}

/* A backend's service that is down, and not by intent; or NULL. */
static const char *conditions_find_outage(const struct path *path)
{
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		if (hop->at != PATH_NONE && path_impact_is_outage(path, *service) &&
		    !path_is_intended(path, *service))
			return hop->name;
	}
	return NULL;
}

JUDGE(conditions_judge_servers_elsewhere)
{
	const struct cluster *c = view->cluster;
	size_t at = (size_t)(node - c->nodes);
	conditions_judge_visibility(c, at, out);
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *service = &c->services[i];
		size_t here = 0;
		size_t elsewhere = 0;
		for (size_t s = 0; s < service->servers_total; s++) {
			const struct cluster_proxy *proxy = &c->proxies[service->first_server + s];
			here += hap_gets_clients(proxy->row) && proxy->node == at &&
				!conditions_moves(c, proxy);
			/* Pacemaker promotes a replica; copies-elsewhere checks that it can. */
			const bool takes_over =
				proxy->standby == STANDBY_RESOURCE &&
				service->resource != CLUSTER_NONE && proxy->node != CLUSTER_NONE &&
				placement_role(c, service->resource, c->nodes[proxy->node].name) ==
					PCMK_ROLE_UNPROMOTED;
			elsewhere += proxy->node != at &&
				     (takes_over ||
				      path_does_serve(view->path, service->first_server + s) ==
					      TRI_TRUE);
		}
		if (here > 0 && elsewhere == 0 && service->purpose != PURPOSE_UNUSED) {
			deny(out, "backend %s (HAProxy %s) has no active server except on %s",
			     service->backend, service->instance, subject);
			return;
		}
	}
	const char *down = conditions_find_outage(view->path);
	if (down != NULL && out->holds != TRI_FALSE)
		deny(out, "service %s is down", down);
}

/* Conditions on a node's state. */

JUDGE(conditions_judge_away)
{
	const struct condition empty = { .kind = CONDITION_EMPTY, .name = node->name };
	if (node->pcmk->online == TRI_TRUE && node->pcmk->standby != TRI_TRUE)
		deny(out, "%s is not in standby", subject);
	else if (condition_judge(view->cluster, &empty) != TRI_TRUE)
		deny(out, "resources are still running on %s", subject);
}

static bool conditions_is_taken_elsewhere(const struct cluster *c, size_t resource,
					  const struct cluster_node *node)
{
	for (size_t i = 0; i < c->node_count; i++) {
		if (&c->nodes[i] != node && c->nodes[i].pcmk != NULL &&
		    placement_judge(c, resource, i, PLACEMENT_RUNNING).reason == PLACEMENT_OPEN)
			return true;
	}
	return false;
}

/* A node can be empty before its services have started elsewhere. Resources that no other node can take do not count. */
JUDGE(conditions_judge_served)
{
	const struct cluster *c = view->cluster;
	for (size_t i = 0; i < c->resource_count; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		bool cloned = c->resources[lookup_outermost(c, i)].pcmk->kind > PCMK_GROUP;
		bool is_whole = cloned ? r->parent < 0 : pcmk_is_leaf(r);
		if (is_whole && resource_health_of(c, i).running == 0 &&
		    conditions_is_taken_elsewhere(c, i, node)) {
			deny(out, "%s is not running yet", r->id);
			return;
		}
	}
}

JUDGE(conditions_judge_active)
{
	const char *hindrance = conditions_hindrance(node);
	if (hindrance != NULL)
		deny(out, "%s %s", subject, hindrance);
}

JUDGE(conditions_judge_online)
{
	if (!pacemaker_node_has_joined(node->pcmk))
		deny(out, "%s is not online", subject);
}

static bool conditions_deny_fenced(const struct job_view *view, const char *node,
				   struct job_verdict *out)
{
	const struct pacemaker *p = view->cluster->pacemaker;
	for (size_t i = 0; view->since_ms >= 0 && i < p->fencing_count; i++) {
		const struct pcmk_fencing *f = &p->fencing[i];
		if (!same_text(f->target, node) || !pacemaker_fencing_is_down(f) ||
		    f->completed.ms <= view->since_ms)
			continue;
		deny(out, "%s was fenced at %s: it did not leave the cluster cleanly", node,
		     CLOCK_LOCAL(f->completed.ms, CLOCK_TIME));
		out->hopeless = true;
		return true;
	}
	return false;
}

/* A new boot_id proves the reboot. If it cannot be read, it is enough that the node left the cluster and came back. */
JUDGE(conditions_judge_rebooted)
{
	const char *before = job_value(view->values, "boot");
	bool online = pacemaker_node_has_joined(node->pcmk);
	if (conditions_deny_fenced(view, subject, out))
		return;
	if (before != NULL && view->boot == NULL)
		deny(out, "%s is not reachable over ssh yet", subject);
	else if (same_text(before, view->boot))
		deny(out, "%s has not been rebooted yet", subject);
	else if (before == NULL && job_value(view->values, "gone") == NULL)
		deny(out, online ? "%s has not left the cluster yet" : "%s is offline", subject);
	else if (!online)
		deny(out, "%s has not rejoined the cluster yet", subject);
}

JUDGE(conditions_judge_not_fenced)
{
	conditions_deny_fenced(view, subject, out);
}

/* Conditions before the next node. */

JUDGE(conditions_judge_copies_in_sync)
{
	const struct cluster *c = view->cluster;
	for (size_t i = 0; i < c->application_count && out->holds != TRI_FALSE; i++) {
		const struct application *a = &c->applications[i];
		const struct application_node *on = application_on(a, subject);
		const char *staleness =
			datastore_list_staleness(datastore_list_find(c, a, subject));
		if (staleness != NULL && on->copy == COPY_READY)
			deny(out, "the %s replica on %s is %s", a->title, subject, staleness);
		if (on == NULL || on->copy == COPY_NONE || on->copy == COPY_SERVES ||
		    on->copy == COPY_READY || on->copy == COPY_SPARE)
			continue;
		if (on->copy == COPY_UNKNOWN)
			doubt(out, "cannot determine whether the %s replica on %s is in sync",
			      a->title, subject);
		else
			deny(out, "the %s replica on %s is not in sync%s%s", a->title, subject,
			     on->note == NULL ? "" : ": ", text_or(on->note, ""));
		out->hopeless = on->needs_person;
	}
}

/* Clones and bundles with fewer instances than wanted must have one on this node. */
JUDGE(conditions_judge_instances_run)
{
	const struct cluster *c = view->cluster;
	for (size_t i = 0; i < c->resource_count && out->holds != TRI_FALSE; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		bool whole = r->parent < 0 && pacemaker_has_instances(r->kind);
		if (!whole || r->disabled == TRI_TRUE || r->managed == TRI_FALSE)
			continue;
		struct arena *arena = arena_new();
		struct place_set hosts;
		lookup_nodes(c, i, false, arena, &hosts);
		const struct condition here = {
			.kind = CONDITION_ON_NODE, .name = r->id, .place = subject, .wanted = true
		};
		if (place_set_has(&hosts, subject))
			conditions_deny_unsettled(c, &here, out);
		else if (hosts.count < placement_wanted(c, i))
			deny(out, "%s is not running on %s yet", r->id, subject);
		arena_free(arena);
	}
}

/* Returns what is wrong with a server, "is not up"; NULL: nothing. One that has left maintenance
 * is "UP 1/3" until it passes a check. */
static const char *conditions_server_fault(const struct path *path, size_t row)
{
	const struct cluster_proxy *server = &path->cluster->proxies[row];
	const enum hop_fault fault = path_server_fault(path, row);
	const bool is_disabled = fault == FAULT_OUT_OF_ROTATION &&
				 server_settings_state(path->cluster, server) != HAP_STATE_UP;
	if (fault == FAULT_DOWN || is_disabled ||
	    (server->failing && server->standby == STANDBY_NONE))
		return "is not up";
	return path_is_failing(path, row) ? "is failing its requests" : NULL;
}

JUDGE(conditions_judge_servers_up)
{
	const struct cluster *c = view->cluster;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[node->servers[i]];
		/* Skip servers that a person disabled, and those whose resource may run on another node. */
		if (haproxy_is_maint_or_drain(proxy->row) || conditions_moves(c, proxy))
			continue;
		const char *fault = conditions_server_fault(view->path, node->servers[i]);
		if (fault != NULL) {
			deny(out, "server %s/%s %s (HAProxy %s)", proxy->row->proxy,
			     proxy->row->name, fault, proxy->instance);
			return;
		}
	}
}

JUDGE(conditions_judge_haproxys_read)
{
	const char *lost = balancers_lost(view->cluster, node);
	if (lost != NULL)
		deny(out, "HAProxy %s is not responding", lost);
}

JUDGE(conditions_judge_well)
{
	const struct pacemaker *p = view->cluster->pacemaker;
	if (conditions_deny_fenced(view, subject, out))
		return;
	for (size_t i = 0; view->since_ms >= 0 && i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		if (f->last_change.ms <= view->since_ms)
			continue;
		deny(out, "%s of %s failed on %s%s%s", text_or(f->task, "an operation"),
		     text_or(f->resource, "a resource"), text_or(f->node, "a node"),
		     f->exit_reason == NULL ? "" : ": ", text_or(f->exit_reason, ""));
		out->hopeless = true;
		return;
	}
}

/* Conditions on a resource. */

JUDGE(conditions_judge_runs)
{
	const struct condition runs = { .kind = CONDITION_RUNNING, .name = subject };
	int8_t holds = condition_judge(view->cluster, &runs);
	if (holds == TRI_UNKNOWN)
		doubt(out, "no such resource: %s", subject);
	else if (holds == TRI_FALSE)
		deny(out, "%s is not running on any node", subject);
	else
		conditions_deny_unsettled(view->cluster, &runs, out);
}

/* A resource without roles counts as led where it runs. */
JUDGE(conditions_judge_led)
{
	size_t index = lookup_resource_id(view->cluster, subject);
	if (index == CLUSTER_NONE) {
		doubt(out, "no such resource: %s", subject);
		return;
	}
	struct arena *arena = arena_new();
	struct place_set leaders;
	index = lookup_whole(view->cluster, index);
	bool promotable = cluster_is_promotable(view->cluster, index);
	lookup_nodes(view->cluster, index, promotable, arena, &leaders);
	if (leaders.count == 0)
		deny(out,
		     promotable ? "no instance of %s is promoted" : "%s is not running on any node",
		     subject);
	const struct condition led = {
		.kind = promotable ? CONDITION_ON_NODE : CONDITION_RUNNING,
		.name = view->cluster->resources[index].pcmk->id,
		.place = leaders.count == 0 ? NULL : leaders.names[0],
		.wanted = true,
		.as_promoted = promotable,
	};
	if (leaders.count > 0)
		conditions_deny_unsettled(view->cluster, &led, out);
	arena_free(arena);
}

/* "db@node2" */
JUDGE(conditions_judge_on)
{
	const char *at = strrchr(subject, '@');
	if (at == NULL) {
		doubt(out, "expected RESOURCE@NODE, not %s", subject);
		return;
	}
	struct arena *arena = arena_new();
	const char *id = arena_strndup(arena, subject, (size_t)(at - subject));
	size_t index = lookup_resource_id(view->cluster, id);
	const struct condition there = {
		.kind = CONDITION_ON_NODE,
		.name = id,
		.place = at + 1,
		.wanted = true,
		.as_promoted = index != CLUSTER_NONE && cluster_is_promotable(view->cluster, index),
	};
	int8_t holds = condition_judge(view->cluster, &there);
	if (holds == TRI_UNKNOWN)
		doubt(out, "cannot determine where %s is running", id);
	else if (holds == TRI_FALSE)
		deny(out, "%s %s on %s", id,
		     there.as_promoted ? "is not promoted" : "is not running", at + 1);
	else
		conditions_deny_unsettled(view->cluster, &there, out);
	arena_free(arena);
}

JUDGE(conditions_judge_clean)
{
	if (node->pcmk->unclean == TRI_TRUE)
		deny(out, "%s is UNCLEAN", subject);
}

/* "nova_api/node2" */
JUDGE(conditions_judge_serves)
{
	const struct cluster *c = view->cluster;
	struct vec rows = { 0 };
	struct error err;
	if (!lookup_rows(c, HAP_SERVER, subject, &rows, &err))
		doubt(out, "%s", err.text);
	VEC_FOREACH (const size_t, index, &rows) {
		const char *fault = conditions_server_fault(view->path, *index);
		if (fault != NULL)
			deny(out, "%s %s (HAProxy %s)", subject, fault,
			     c->proxies[*index].instance);
	}
	vec_done(&rows);
}

/* Whether a server is a standby whose backend stays up without this node. */
static bool conditions_is_spare_standby(const struct path *path, size_t row, const char *node)
{
	const struct cluster *c = path->cluster;
	if (path_server_fault(path, row) != FAULT_OTHER_ROLE)
		return false;
	const struct cluster_service *s = &c->services[c->proxies[row].service - 1];
	if (s->purpose == PURPOSE_UNUSED)
		return true;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		if (path_does_serve(path, i) == TRI_TRUE &&
		    c->proxies[i].node != map_get(&c->names, node))
			return true;
	}
	return false;
}

/* "nova_api/node2". A server can be down only because a busy machine answered a check late. Servers that a person disabled do not count. */
JUDGE(conditions_judge_others_serve)
{
	const struct cluster *c = view->cluster;
	const char *slash = strchr(subject, '/');
	size_t len = slash == NULL ? 0 : (size_t)(slash - subject);
	for (size_t i = 0; slash != NULL && i < c->proxy_count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[i];
		const struct hap_row *row = proxy->row;
		bool is_other = row->type == HAP_SERVER &&
				slice_is((struct slice){ subject, len }, row->proxy) &&
				(proxy->node == CLUSTER_NONE ||
				 &c->nodes[proxy->node] != cluster_node_find(c, slash + 1));
		if (is_other && path_is_failing(view->path, i)) {
			deny(out, "%s/%s is failing its requests (HAProxy %s)", row->proxy,
			     row->name, proxy->instance);
			return;
		}
		if (is_other && row->state == HAP_STATE_DOWN &&
		    !conditions_is_spare_standby(view->path, i, slash + 1)) {
			deny(out, "%s/%s is down (HAProxy %s)", row->proxy, row->name,
			     proxy->instance);
			return;
		}
	}
}

static const struct job_condition conditions[] = {
	{ "idle", "no operation is in progress and the cluster is not in maintenance mode",
	  JOB_SUBJECT_NONE, conditions_judge_idle },
	{ "no-failures", "there are no failed resource actions", JOB_SUBJECT_NONE,
	  conditions_judge_no_failures },
	{ "quorum", "the cluster has quorum", JOB_SUBJECT_NONE, conditions_judge_quorum },
	{ "quorum-without", "the cluster keeps quorum without this node", JOB_SUBJECT_NODE,
	  conditions_judge_quorum_without },
	{ "others-well", "all other members are online and not in standby or maintenance",
	  JOB_SUBJECT_NODE, conditions_judge_others_well },
	{ "fencing-works", "the node can be fenced, if fencing is enabled", JOB_SUBJECT_NODE,
	  conditions_judge_fencing },
	{ "copies-elsewhere", "each database on the node has an in-sync replica that can take over",
	  JOB_SUBJECT_NODE, conditions_judge_copies_elsewhere },
	{ "servers-elsewhere", "each HAProxy backend has an active server on another node",
	  JOB_SUBJECT_NODE, conditions_judge_servers_elsewhere },
	{ "away", "the node is in standby and is running no resources", JOB_SUBJECT_NODE,
	  conditions_judge_away },
	{ "served", "every resource that can run on another node is running", JOB_SUBJECT_NODE,
	  conditions_judge_served },
	{ "active", "the node is online and not in standby or maintenance", JOB_SUBJECT_NODE,
	  conditions_judge_active },
	{ "online", "the node is online", JOB_SUBJECT_NODE, conditions_judge_online },
	{ "rebooted", "the node has rebooted since its turn began and is back online",
	  JOB_SUBJECT_NODE, conditions_judge_rebooted },
	{ "not-fenced", "the node has not been fenced since its turn began", JOB_SUBJECT_NODE,
	  conditions_judge_not_fenced },
	{ "copies-in-sync", "the node's database replicas are in sync", JOB_SUBJECT_NODE,
	  conditions_judge_copies_in_sync },
	{ "instances-run", "the node's clone and bundle instances are running", JOB_SUBJECT_NODE,
	  conditions_judge_instances_run },
	{ "servers-up", "the node's HAProxy servers are up", JOB_SUBJECT_NODE,
	  conditions_judge_servers_up },
	{ "haproxys-read",
	  "every HAProxy that responded before still responds, except the node's own",
	  JOB_SUBJECT_NODE, conditions_judge_haproxys_read },
	{ "well", "no failures and no fencing of the node since its turn began", JOB_SUBJECT_NODE,
	  conditions_judge_well },
	{ "clean", "the node is not UNCLEAN", JOB_SUBJECT_NODE, conditions_judge_clean },
	{ "runs", "the resource is running", JOB_SUBJECT_RESOURCE, conditions_judge_runs },
	{ "led", "the resource is promoted (or running, if it is not promotable)",
	  JOB_SUBJECT_RESOURCE, conditions_judge_led },
	{ "serves", "the backend's server on the node is up: serves BACKEND/NODE",
	  JOB_SUBJECT_RESOURCE, conditions_judge_serves },
	{ "others-serve", "no other server in the backend is down: others-serve BACKEND/NODE",
	  JOB_SUBJECT_RESOURCE, conditions_judge_others_serve },
	{ "on", "the resource is running or promoted on the node: on RESOURCE@NODE",
	  JOB_SUBJECT_RESOURCE, conditions_judge_on },
};

size_t job_condition_count(void)
{
	return ARRAY_SIZE(conditions);
}

const struct job_condition *job_condition_at(size_t index)
{
	return &conditions[index];
}

/* A parsed condition. */
struct written {
	char text[CONDITION_SIZE];
	const char *name;
	const char *subject; /* or NULL */
	const char *more; /* a word too many, or NULL */
};

/* Reads the next condition of "A; B X". Returns the rest of the text; NULL: there is no other. A condition that is too long is cut, and so
 * unknown. */
static const char *conditions_read_next(const char *at, struct written *out)
{
	at = at == NULL ? "" : at + strspn(at, "; ");
	size_t len = strcspn(at, ";");
	if (*at == '\0')
		return NULL;
	snprintf(out->text, sizeof(out->text), "%.*s", (int)len, at);
	char *rest = out->text;
	out->name = strsep(&rest, " ");
	const char **const places[] = { &out->subject, &out->more };
	for (size_t i = 0; i < ARRAY_SIZE(places); i++) {
		while (rest != NULL && *rest == ' ')
			rest++;
		*places[i] = text_is_empty(rest) ? NULL : strsep(&rest, " ");
	}
	return at + len;
}

static const struct job_condition *conditions_find(const char *name)
{
	return FIND_BY(conditions, ARRAY_SIZE(conditions), name, name);
}

bool job_conditions_check(const char *text, struct error *err)
{
	struct written written;
	bool any = false;
	for (const char *at = text; (at = conditions_read_next(at, &written)) != NULL; any = true) {
		const struct job_condition *condition = conditions_find(written.name);
		if (condition == NULL)
			return error_set(err, "unknown condition '%s'", written.name);
		if (condition->subject != JOB_SUBJECT_NONE && written.subject == NULL)
			return error_set(err, "%s needs %s, such as %s {node}", written.name,
					 condition->subject == JOB_SUBJECT_NODE ? "a node"
										: "a resource",
					 written.name);
		if (condition->subject == JOB_SUBJECT_NONE && written.subject != NULL)
			written.more = written.subject;
		if (written.more != NULL)
			return error_set(err, "unexpected word '%s' after %s", written.more,
					 written.name);
	}
	return any || error_set(err, "expected a condition, such as idle");
}

static void conditions_judge_one(const struct job_view *view, const struct written *written,
				 struct job_verdict *out)
{
	const struct job_condition *condition = conditions_find(written->name);
	const struct cluster_node *node = NULL;
	*out = (struct job_verdict){ .holds = TRI_TRUE };
	if (condition == NULL || view->cluster->pacemaker == NULL) {
		doubt(out,
		      condition == NULL ? "unknown condition" : "Pacemaker status is unavailable");
		return;
	}
	if (condition->subject == JOB_SUBJECT_NODE) {
		node = cluster_node_find(view->cluster, written->subject);
		if (node == NULL || node->pcmk == NULL) {
			deny(out, "the cluster has no node %s", written->subject);
			return;
		}
	}
	condition->judge(view, written->subject, node, out);
}

struct job_verdict job_conditions_judge(const struct job_view *view, const char *text)
{
	struct job_verdict verdict = { .holds = TRI_TRUE };
	struct written written;
	while ((text = conditions_read_next(text, &written)) != NULL) {
		struct job_verdict one;
		conditions_judge_one(view, &written, &one);
		if (one.holds == TRI_FALSE)
			return one;
		if (one.holds == TRI_UNKNOWN && verdict.holds == TRI_TRUE)
			verdict = one;
	}
	return verdict;
}

bool job_conditions_have(const char *text, const char *name)
{
	struct written written;
	while ((text = conditions_read_next(text, &written)) != NULL) {
		if (strcmp(written.name, name) == 0)
			return true;
	}
	return false;
}
