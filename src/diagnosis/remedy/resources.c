/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remedies for Pacemaker's resources, databases and file systems. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "model/advice.h"
#include "model/application.h"
#include "model/inventory/vips.h"
#include "model/mounts/mounts.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/reason.h"
#include "model/tri.h"

/* Whether the advice ends with a cleanup or a refresh, after which Pacemaker tries again. */
static const struct remedy_step *resources_find_retry(const struct remedy_finder *f)
{
	if (f->advice.count == 0)
		return NULL;
	const struct remedy_step *last = &f->advice.items[f->advice.count - 1];
	return last->action == DO_CLEANUP || last->action == DO_REFRESH ? last : NULL;
}

/* A cleanup makes Pacemaker repeat a stop that has failed, and a second failure gets the node fenced. */
static bool resources_has_failed_stop(struct remedy_finder *f, size_t resource)
{
	const struct cluster *c = f->cluster;
	/* The last entry stands for all resources that the status does not list. */
	const size_t unlisted = c->resource_count;
	if (f->failed_stops == NULL) {
		f->failed_stops = arena_array(f->scratch, unlisted + 1, sizeof(*f->failed_stops));
		for (size_t i = 0; i < c->pacemaker->failure_count; i++) {
			const struct pcmk_failure *failure = &c->pacemaker->failures[i];
			if (!text_is_choice("stop|demote", failure->task))
				continue;
			const size_t failed = cluster_resource_first(c, failure->resource);
			f->failed_stops[MIN(failed, unlisted)] = true;
		}
	}
	return f->failed_stops[MIN(resource, unlisted)];
}

static bool resources_is_application(const struct cluster *c, size_t resource)
{
	return resource != CLUSTER_NONE &&
	       c->resources[pcmk_unit(c->pacemaker, resource)].application != 0;
}

static void resources_put_retry(struct remedy_finder *f, const struct remedy_step *retry)
{
	const struct cluster *c = f->cluster;
	const size_t resource = cluster_resource_first(c, retry->target);
	struct remedy_step *step = remedy_put(f, *retry);
	/* A former primary that starts again may have diverged from the new one. */
	if (resources_has_failed_stop(f, resource) || resources_is_application(c, resource))
		step->risk = REMEDY_RISK_STOPS;
}

/* Asks for a fix of each haproxy.cfg or policy that keeps this resource from starting. */
static bool resources_put_config_fixes(struct remedy_finder *f, const char *resource)
{
	const struct cluster *c = f->cluster;
	const struct network *network = network_of(c);
	const size_t count = f->problem->steps.count;
	const size_t own = cluster_resource_first(c, resource);
	if (own == CLUSTER_NONE || c->balancer_count == 0 ||
	    pcmk_unit(c->pacemaker, own) != pcmk_unit(c->pacemaker, c->balancers[0]))
		return false;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (host->facts->haproxy_error != NULL && host->haproxy != NULL)
			remedy_put_config_fix(f, host->haproxy->instance, NULL);
		else
			remedy_put_bind_permission(f, host);
	}
	return f->problem->steps.count > count;
}

/* What the catalog has the operator do about the agent's reason, or NULL. */
static const char *resources_find_task(const struct problem *p)
{
	const struct remedy_step *retry = p->advice.then;
	return retry != NULL && retry->is_lead_in_task ? retry->lead_in : NULL;
}

/* The catalog's advice for an exit reason is more precise than a request to fix the cause. */
static void resources_put_cause_fix(struct remedy_finder *f, const char *resource, const char *node)
{
	const struct reason *reason = f->problem->reason;
	if (reason != NULL && reason->kind != REASON_ERROR && remedy_put_reason_fix(f, reason))
		return;
	const char *task = resources_find_task(f->problem);
	/* Nothing points to a file unless the resource has reported an error. */
	const bool has_error = reason == NULL ? task != NULL : reason->kind == REASON_ERROR;
	const char *place = arena_prefixed(f->arena, " on ", node);
	remedy_manual_step(
		f, has_error ? MANUAL_FIX_FILE : MANUAL_OTHER, resource, node,
		task != NULL ? task : remedy_text(f, "fix what makes %s fail%s", resource, place))
		->is_generic = task == NULL;
	if (task != NULL && f->problem->advice.then->task_command != NULL)
		remedy_put(f, *f->problem->advice.then->task_command);
}

/* A cleanup aborts the transition in which Pacemaker recovers a database, and makes it forget which instance has failed. */
static void resources_await_recovery(struct remedy_finder *f, const char *resource)
{
	const struct cluster *c = f->cluster;
	const size_t first = cluster_resource_first(c, resource);
	if (!resources_is_application(c, first))
		return;
	const size_t unit = pcmk_unit(c->pacemaker, first);
	const bool is_replica_restarting =
		c->under_way > 0 && c->resources[first].is_support && !f->problem->over;
	for (size_t i = c->resources[unit].application - 1;
	     i < c->application_count && c->applications[i].unit == unit; i++) {
		if (c->applications[i].class != APPLICATION_TRANSITIONAL && !is_replica_restarting)
			continue;
		remedy_put_inspections(f);
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for Pacemaker to recover %s",
			     resource);
	}
}

void remedy_for_failure(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct remedy_step *retry = resources_find_retry(f);
	if (retry == NULL && p->id == PROBLEM_RESOURCE_LOOPING) {
		remedy_put_advice(f);
		resources_put_cause_fix(f, p->about.name, p->about.node);
		remedy_do(f, DO_CLEANUP, p->about.name, p->about.node);
	}
	if (retry == NULL)
		return;
	const char *resource = retry->target;
	resources_await_recovery(f, resource);
	if (f->advice.items[0].kind == REMEDY_ACT) {
		for (const struct remedy_step *step = f->advice.items; step < retry; step++)
			remedy_put(f, *step);
	} else if (!resources_put_config_fixes(f, resource)) {
		remedy_put_inspections(f);
		/* Without a reason, the failure may have been transient. */
		if (p->lacks_reason && resources_find_task(p) == NULL)
			resources_put_retry(f, retry);
		if (f->advice.count > 1)
			resources_put_cause_fix(f, resource, retry->node);
	}
	resources_put_retry(f, retry);
}

/* The resource has recovered, but its former node may still have a full disk or a taken port. */
void remedy_for_old_failure(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct remedy_step *retry = resources_find_retry(f);
	resources_await_recovery(f, p->about.name);
	remedy_put_inspections(f);
	if (p->reason != NULL && p->reason->subject != NULL)
		remedy_put_reason_fix(f, p->reason);
	if (retry != NULL &&
	    resources_has_failed_stop(f, cluster_resource_first(f->cluster, retry->target)))
		resources_put_retry(f, retry);
	else if (retry != NULL)
		remedy_put(f, *retry);
	else if (p->id == PROBLEM_FAIL_COUNT_NEAR)
		remedy_do(f, DO_CLEANUP, p->about.name, p->about.node);
	else
		remedy_put_rest(f);
}

/* Clears all bans that moves have left on a resource. A ban may be all that keeps a stale replica from being promoted. */
static void resources_put_ban_removal(struct remedy_finder *f, size_t resource)
{
	const struct cluster *c = f->cluster;
	if (c->cib == NULL || resources_is_application(c, resource))
		return;
	for (size_t n = 0; n < c->node_count; n++) {
		const struct pcmk_ban *ban = placement_ban(c, resource, c->nodes[n].name, false);
		if (ban != NULL && text_has_prefix(ban->id, "cli-ban-") &&
		    placement_is_open(c, c->nodes[n].pcmk, resource))
			remedy_do(f, DO_CLEAR, ban->resource);
	}
}

void remedy_for_stopped_resource(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const size_t resource = cluster_resource_first(f->cluster, p->about.name);
	if (resources_find_retry(f) != NULL) {
		remedy_for_failure(f);
	} else if (p->under_way && f->advice.count == 0) {
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for Pacemaker to start %s",
			     p->subject);
	} else if (resource != CLUSTER_NONE && !remedy_advises_change(f) && !p->still_runs &&
		   !p->under_way) {
		resources_put_ban_removal(f, resource);
		remedy_put_advice(f);
	}
}

/* The rule's command is that of `holter do start`, which leaves any role but Stopped alone. */
void remedy_for_unpromoted_role(struct remedy_finder *f)
{
	const struct remedy_step *start = f->advice.items;
	if (f->advice.count == 0 || start->kind != REMEDY_ACT)
		return;
	const char *resource = start->target;
	struct remedy_step *step = remedy_do(f, DO_SET_META, resource, "target-role", "Started");
	step->text = remedy_text(f, "allow %s to be promoted", resource);
	step->tool = start->tool;
}

void remedy_for_replica(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct application *a =
		FIND_BY(c->applications, c->application_count, resource, f->problem->about.name);
	if (a == NULL || f->problem->cause != PROBLEM_NO_CAUSE || remedy_advises_change(f))
		return;
	remedy_put_advice(f);
	for (size_t i = 0; i < a->node_count; i++) {
		const char *node = a->nodes[i].node;
		if (a->nodes[i].copy == COPY_BAD && a->nodes[i].out_of_sync)
			remedy_repair(f, MANUAL_UNBLOCK, a->resource, node,
				      "check that %s can reach the primary", node);
	}
}

/* If another node reaches the ping targets, the fault is with those that do not. */
void remedy_for_connectivity(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct application *a =
		FIND_BY(c->applications, c->application_count, resource, f->problem->about.name);
	if (a == NULL)
		return;
	const char *targets = cib_parameter(cib_resource_find(c->cib, a->resource), "host_list");
	if (targets == NULL)
		return;
	bool are_up = false;
	for (size_t i = 0; i < a->node_count; i++)
		are_up = are_up || a->nodes[i].copy == COPY_SERVES;
	remedy_put_advice(f);
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].role != APPLICATION_MEMBER || a->nodes[i].copy != COPY_BAD)
			continue;
		const char *node = a->nodes[i].node;
		if (are_up)
			remedy_repair(f, MANUAL_REPAIR_LINK, targets, node,
				      "check the network and ICMP filters from %s to %s", node,
				      targets);
		else
			remedy_repair(f, MANUAL_REPAIR_LINK, targets, NULL,
				      "check that %s is up and responds to ping, or fix host_list",
				      targets);
	}
}

static const char *resources_find_mount_point(const struct remedy_finder *f)
{
	const struct section *section = f->cluster->snapshot->mounts;
	const struct entity *about = &f->problem->about;
	for (size_t i = 0; section != NULL && i < section->data.mounts->count; i++) {
		const struct mount *mount = &section->data.mounts->items[i];
		if (same_text(mount->resource, about->name) && same_text(mount->node, about->node))
			return mount->directory;
	}
	return about->name;
}

void remedy_for_file_system(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const char *directory = resources_find_mount_point(f);
	const char *node = p->about.node;
	if (p->cause != PROBLEM_NO_CAUSE && p->id == PROBLEM_FILESYSTEM_UNRESPONSIVE)
		return;
	remedy_put_inspections(f);
	if (p->id == PROBLEM_FILESYSTEM_FULL || p->id == PROBLEM_FILESYSTEM_NEARLY_FULL)
		remedy_repair(f, MANUAL_FREE_SPACE, directory, node, "free space in %s on %s",
			      directory, node);
	else
		remedy_repair(f, MANUAL_REPAIR_STORAGE, directory, node,
			      "repair the storage of %s on %s", directory, node);
	remedy_put_rest(f);
}

bool remedy_put_maintenance_end(struct remedy_finder *f, size_t resource)
{
	const struct remedy_step *end = advice_end_maintenance(f->arena, f->cluster, resource);
	if (end != NULL)
		remedy_put(f, *end);
	return end != NULL;
}

static bool resources_runs_only_on(const struct cluster *c, size_t top, const char *node)
{
	for (size_t i = top, end = pcmk_subtree_end(c->pacemaker, top); i < end; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (pcmk_is_leaf(r) && r->node_count > 0 && !pcmk_is_on(r, node))
			return false;
	}
	return true;
}

/* Whether a daemon other than HAProxy may be serving on a VIP. */
static bool resources_is_vip_shared(const struct remedy_finder *f, const char *address)
{
	if (vips_has(f->cluster, address, VIP_CLAIMED))
		return true;
	const struct vip_services services = vips_find_services(f->cluster, address, f->scratch);
	for (size_t i = 0; i < services.count; i++) {
		if (services.items[i].service == CLUSTER_NONE)
			return true;
	}
	return false;
}

void remedy_put_vip_moves(struct remedy_finder *f, size_t node, enum remedy_risk risk)
{
	const struct cluster *c = f->cluster;
	for (size_t i = 0; node != CLUSTER_NONE && i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (vip->node != node || vip->resource == CLUSTER_NONE ||
		    !placement_leads_to_haproxy(c, vip))
			continue;
		const size_t top = pacemaker_top(c->pacemaker, vip->resource);
		if (!resources_runs_only_on(c, top, c->nodes[node].name))
			continue;
		const struct pcmk_resource *r = c->resources[top].pcmk;
		struct remedy_step *step = remedy_do(f, DO_MOVE, r->id);
		step->text = remedy_text(f, "move %s away from %s", r->id, c->nodes[node].name);
		step->risk = resources_is_vip_shared(f, vip->address) ? REMEDY_RISK_STOPS : risk;
	}
}
