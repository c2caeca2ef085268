/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remedies for nodes, quorum, corosync links and fencing. */

#include "base/arena.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "model/advice.h"
#include "model/cib.h"
#include "model/corosync.h"
#include "model/fencing.h"
#include "model/inventory/former_primary.h"
#include "model/isolation.h"
#include "model/network/liveness.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "model/visibility.h"

/* The node that the current problem is about, if it runs corosync itself; else NULL. */
static const struct cluster_node *nodes_find_member(const struct remedy_finder *f, const char *name)
{
	const struct cluster_node *node = cluster_node_find(f->cluster, name);
	return node != NULL && (node->pcmk == NULL || node->pcmk->type == PCMK_NODE_MEMBER) ? node
											    : NULL;
}

/* From outside, a host that is off looks like one without a network. */
static void nodes_put_power_on(struct remedy_finder *f, const char *node)
{
	const char *text = remedy_text(
		f, "if its console shows it off or hung, power on %s or reset it", node);
	const char *database = former_primary_on_node(f->cluster, node);
	if (database != NULL)
		text = remedy_text(f, "%s (%s may start there as a second primary and lose writes)",
				   text, database);
	remedy_set_goal(remedy_manual_step(f, MANUAL_POWER_ON, node, node, text), GOAL_NODE_UP,
			node);
}

void remedy_put_link_check(struct remedy_finder *f, const char *node, const char *condition)
{
	remedy_repair(f, MANUAL_REPAIR_LINK, node, node,
		      "%scheck the cables, switch ports and interfaces of %s", condition, node);
}

/* corosync cannot tell a broken link from a filtered one. */
static void nodes_put_link_checks(struct remedy_finder *f, const char *link, const char *node)
{
	remedy_repair(f, MANUAL_REPAIR_LINK, link, node,
		      "check the cable, switch port and interface of %s",
		      same_text(link, node) ? node : "that link");
	remedy_repair(f, MANUAL_UNBLOCK, link, node,
		      "check that no firewall blocks corosync's UDP ports");
}

/* Whether a host is known only by servers that have been down since HAProxy started. */
static bool nodes_may_be_retired(const struct cluster *c, const char *host)
{
	const struct cluster_node *node = cluster_node_find(c, host);
	if (node == NULL || node->pcmk != NULL || node->coro != NULL)
		return false;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct hap_row *row = c->proxies[node->servers[i]].row;
		if (row->numbers[HAP_CHKDOWN] != 1 || haproxy_has_fallen(row))
			return false;
	}
	return node->server_count > 0;
}

static bool nodes_lacks_login(const struct cluster *c, const char *host)
{
	const struct cluster_node *node = cluster_node_find(c, host);
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (!barrier_is_ssh(visibility_barrier(source)))
			continue;
		const char *name = host_name(source->host);
		if (same_text(name, host) || (node != NULL && cluster_node_find(c, name) == node))
			return true;
	}
	return false;
}

void remedy_put_silent_host(struct remedy_finder *f, const char *host)
{
	const enum liveness_witness witness = liveness_of(f->cluster, host).witness;
	if (witness == WITNESS_NONE) {
		nodes_put_power_on(f, host);
		remedy_put_link_check(f, host, "if it is running, ");
		if (nodes_may_be_retired(f->cluster, host))
			remedy_repair(f, MANUAL_FIX_FILE, "haproxy.cfg", NULL,
				      "if %s is retired, remove its servers from haproxy.cfg",
				      host);
		return;
	}
	if (nodes_lacks_login(f->cluster, host)) {
		remedy_repair(f, MANUAL_UNBLOCK, host, host,
			      "let holter log in to %s, so that it can examine that host", host);
		return;
	}
	/* It may be down all the same: a dead node stays a member until the token times out. */
	remedy_repair(f, MANUAL_UNBLOCK, host, host,
		      "check the route and ssh access from here to %s (%s)", host,
		      liveness_text(witness));
}

/* Whether the last attempt to fence a node has failed. The history has the newest first. */
static bool nodes_has_fencing_failed(const struct pacemaker *pacemaker, const char *node)
{
	for (size_t i = 0; i < pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *fencing = &pacemaker->fencing[i];
		if (same_text(fencing->target, node) && !pacemaker_is_unfencing(fencing) &&
		    fencing->outcome != PCMK_FENCING_PENDING)
			return fencing->outcome == PCMK_FENCING_FAILED;
	}
	return false;
}

/* Whether the configuration of each fence device is known. */
static bool nodes_knows_devices(const struct cluster *c)
{
	for (size_t i = 0; i < c->fencing_count; i++) {
		if (c->resources[c->fencing[i]].cib == NULL)
			return false;
	}
	return c->cib != NULL;
}

/* Enables the disabled fence devices of a node that has no usable one. */
static bool nodes_put_device_start(struct remedy_finder *f, const char *node)
{
	const struct cluster *c = f->cluster;
	if (!nodes_knows_devices(c))
		return false;
	const struct fencing fencing = fencing_find(c, c->cib, f->scratch);
	const struct fencing_cover cover = fencing_cover(&fencing, node);
	const size_t device = cluster_resource_first(c, cover.device);
	if (cover.fenceable != TRI_FALSE || device == CLUSTER_NONE ||
	    !pcmk_is_kept_stopped(c->pacemaker, device))
		return false;
	remedy_do(f, DO_START, c->resources[pcmk_unit(c->pacemaker, device)].pcmk->id);
	return true;
}

void remedy_for_unclean_node(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct cluster_node *node = nodes_find_member(f, f->problem->about.name);
	if (node == NULL || node->pcmk == NULL || node->pcmk->online == TRI_TRUE ||
	    cluster_lacks_quorum(c))
		return;
	const char *name = node->name;
	const bool can_fence =
		c->pacemaker->summary.stonith_enabled != TRI_FALSE && cluster_can_fence(c);
	const bool is_awaited = f->problem->steps.count > 0; /* the rule has advised waiting */
	const bool enables = nodes_put_device_start(f, name);
	if (!enables)
		remedy_put_inspections(f);
	if (can_fence && (enables || !(is_awaited || nodes_has_fencing_failed(c->pacemaker, name))))
		remedy_await(f, GOAL_NODE_FENCED, name, "wait until %s is fenced", name);
	if (can_fence) {
		remedy_manual_step(f, MANUAL_REPAIR_FENCING, name, NULL,
				   remedy_text(f, "repair the fence device of %s", name));
		remedy_do(f, DO_FENCE, name);
	}
	remedy_manual_step(f, MANUAL_POWER_OFF, name, name,
			   remedy_text(f, "power off %s, and VERIFY that it is off", name))
		->risk = REMEDY_RISK_STOPS;
	if (!liveness_is_certain(liveness_of(c, name).witness))
		remedy_do(f, DO_CONFIRM_FENCED, name);
}

/* The rule advises either only for a node that was stopped cleanly. */
static bool nodes_advises_start(const struct problem *p)
{
	return advice_does(p->advice.first, DO_PACEMAKER_START) ||
	       advice_does(p->advice.first, DO_SERVER_MAINT);
}

/* Whether the rule knows of something that must be done before Pacemaker can start, such as a rebuild of a database. */
static bool nodes_has_obstacle(const struct remedy_finder *f)
{
	return remedy_advises_change(f) && !nodes_advises_start(f->problem);
}

static bool nodes_is_being_fenced(const struct cluster *c, const char *node)
{
	const struct pcmk_fencing *pending =
		c->pacemaker == NULL ? NULL
				     : pcmk_fencing_of(c->pacemaker, node, PCMK_FENCING_PENDING);
	return pending != NULL && !pacemaker_is_unfencing(pending);
}

/* False if the node is not known to run corosync outside of the membership. */
static bool nodes_put_isolation_repair(struct remedy_finder *f, const struct cluster_node *node)
{
	const enum isolation_kind kind = isolation_of(f->cluster, node).kind;
	const char *name = node->name;
	if (kind == ISOLATION_NONE)
		return false;
	remedy_put_inspections(f);
	if (kind == ISOLATION_UNEXPLAINED) {
		/* It may have just started. */
		remedy_await(f, GOAL_NODE_ONLINE, name, "wait for %s to join", name);
		nodes_put_link_checks(f, name, name);
		return true;
	}
	const char *file =
		kind == ISOLATION_KEY ? "/etc/corosync/authkey" : "/etc/corosync/corosync.conf";
	struct remedy_step *step;
	/* The other side may be the right one, and run the services. */
	if (cluster_lacks_quorum(f->cluster))
		step = remedy_repair(
			f, MANUAL_FIX_FILE, file, NULL,
			"make %s the same on all nodes, and restart corosync where it changed",
			file);
	else
		step = remedy_repair(f, MANUAL_FIX_FILE, file, name,
				     "make %s on %s match the other nodes, and restart corosync",
				     file, name);
	step->risk = REMEDY_RISK_STOPS;
	return true;
}

void remedy_for_offline_node(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct cluster_node *node = nodes_find_member(f, p->about.name);
	if (node == NULL || p->cause != PROBLEM_NO_CAUSE ||
	    nodes_is_being_fenced(f->cluster, node->name))
		return;
	if (node->pcmk == NULL && node->coro == NULL) {
		remedy_put_silent_host(f, node->name);
		return;
	}
	const int8_t responds = remedy_host_responds(f->cluster, node->name);
	if (nodes_has_obstacle(f)) {
		remedy_put_inspections(f);
		if (responds == TRI_FALSE && !isolation_is_leftover(f->cluster, node))
			nodes_put_power_on(f, node->name);
		remedy_put_rest(f);
		return;
	}
	if (nodes_put_isolation_repair(f, node))
		return;
	/* Servers without a health check are taken out of rotation first. */
	if (advice_does(p->advice.first, DO_SERVER_MAINT) ||
	    (nodes_advises_start(p) && responds != TRI_FALSE))
		remedy_put(f, f->advice.items[0]);
	else if (responds == TRI_UNKNOWN)
		remedy_put_inspections(f);
	nodes_put_power_on(f, node->name);
	remedy_do(f, DO_PACEMAKER_START, node->name);
	if (responds == TRI_TRUE)
		remedy_put_inspections(f);
	else if (!p->is_departure_known && !problem_has_fact(p, GRADE_PLANNED) &&
		 !problem_has_fact(p, GRADE_SERVED))
		remedy_put_link_check(f, node->name, "if it does not join, ");
}

/* A health agent sets a transient attribute, and resets it. A permanent one stays until it is deleted. */
void remedy_for_unhealthy_node(struct remedy_finder *f)
{
	const struct cluster_node *node = cluster_node_find(f->cluster, f->problem->about.name);
	if (node == NULL || node->cib == NULL)
		return;
	for (size_t i = 0; i < node->cib->attributes.count; i++) {
		const struct cib_pair *pair = &node->cib->attributes.items[i];
		if (!text_has_prefix(pair->name, "#health") ||
		    !text_is_choice("red|yellow", pair->value))
			continue;
		struct remedy_step *step =
			remedy_do(f, DO_DELETE_ATTRIBUTE, node->name, pair->name);
		step->text = remedy_text(f, "if %s is healthy again, delete its attribute %s",
					 node->name, pair->name);
		step->node = node->name;
		step->overrules = true;
	}
}

static bool nodes_is_unseen(const struct cluster_node *node)
{
	if (node->coro != NULL)
		return node->coro->member == TRI_FALSE;
	return pacemaker_node_is_member(node->pcmk) && node->pcmk->online == TRI_FALSE;
}

/* More nodes are not listed: the steps are found again once these are back. */
#define UNSEEN_LISTED 4

void remedy_for_lost_quorum(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const char *unseen[UNSEEN_LISTED];
	size_t count = 0;
	const struct cluster_node *minority = isolation_find_minority(c);
	if (minority != NULL) {
		remedy_put_inspections(f);
		nodes_put_link_checks(f, minority->name, minority->name);
		return;
	}
	for (size_t i = 0; i < c->node_count && count < UNSEEN_LISTED; i++) {
		if (nodes_is_unseen(&c->nodes[i]) && !nodes_put_isolation_repair(f, &c->nodes[i]))
			unseen[count++] = c->nodes[i].name;
	}
	if (count == 0)
		return;
	remedy_put_inspections(f);
	bool were_stopped = true;
	for (size_t i = 0; i < count; i++) {
		const struct pcmk_node *node = cluster_pacemaker_node(c, unseen[i]);
		if (node == NULL || node->expected_up != TRI_FALSE || node->unclean == TRI_TRUE ||
		    fencing_find_departure(c, node->name) != NULL)
			were_stopped = false;
		nodes_put_power_on(f, unseen[i]);
	}
	if (!were_stopped)
		remedy_repair(f, MANUAL_REPAIR_LINK, NULL, NULL,
			      "repair the network between the nodes");
	/* A node that starts on the other side of a partition may get quorum there. */
	for (size_t i = 0; i < count; i++)
		remedy_do(f, DO_PACEMAKER_START, unseen[i])->risk = REMEDY_RISK_STOPS;
	if (remedy_advises_change(f))
		remedy_put_rest(f);
}

/* Votes that no node has are left from a removed node, or from `corosync-quorumtool -e`. */
void remedy_for_missing_votes(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct corosync *corosync = c->corosync;
	if (f->problem->cause != PROBLEM_NO_CAUSE || c->pacemaker == NULL || corosync == NULL ||
	    corosync->qdevice != NULL || corosync->total_votes >= corosync->expected_votes)
		return;
	for (size_t i = 0; i < c->node_count; i++) {
		if (nodes_is_unseen(&c->nodes[i]))
			return;
	}
	remedy_put_inspections(f);
	const char *votes = remedy_text(f, "%d", corosync->total_votes);
	const char *text =
		remedy_text(f, "if the cluster has no other node, expect %s votes", votes);
	remedy_put(f, REMEDY_RUN(f->arena, REMEDY_RISK_STOPS, NULL, text, "corosync-quorumtool",
				 "-e", votes));
}

void remedy_for_link(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const char *node = text_or(subject_node(&p->about), p->about.node);
	if (p->cause != PROBLEM_NO_CAUSE)
		return;
	remedy_put_inspections(f);
	/* A node that has died looks the same until the token times out. */
	if (p->id == PROBLEM_LINK_ALL_DOWN)
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for corosync's token timeout");
	nodes_put_link_checks(f, p->subject, node);
}

/* Adds a node to the host list of the cluster's only fence device. */
static void nodes_put_host_list(struct remedy_finder *f, const char *node)
{
	const struct cluster *c = f->cluster;
	const struct fencing fencing = fencing_find(c, c->cib, f->scratch);
	if (fencing.count != 1 || c->cib->level_count > 0 ||
	    fencing_cover(&fencing, node).devices > 0)
		return;
	const struct cib_resource *device = fencing.devices[0].cib;
	const char *list = cib_value(&device->parameters, "pcmk_host_list");
	if (list == NULL)
		return;
	remedy_do(f, DO_SET_PARAMETER, device->id, "pcmk_host_list",
		  arena_printf(f->arena, "%s,%s", list, node))
		->text =
		remedy_text(f, "if %s can fence %s, add it to pcmk_host_list", device->id, node);
}

void remedy_for_unfenceable_node(struct remedy_finder *f)
{
	const char *node = subject_node(&f->problem->about);
	if (f->problem->cause != PROBLEM_NO_CAUSE || remedy_advises_change(f))
		return;
	remedy_put_advice(f);
	if (node != NULL && nodes_knows_devices(f->cluster))
		nodes_put_host_list(f, node);
	remedy_repair(f, MANUAL_REPAIR_FENCING, node, NULL,
		      "configure or repair a fence device for %s", text_or(node, "each node"));
}

void remedy_for_job(struct remedy_finder *f)
{
	if (f->problem->severity < SEVERITY_WARNING)
		return;
	/* A job that has stopped by itself has said why; one whose process is gone has not failed. */
	if (!f->cluster->snapshot->is_job_orphaned)
		remedy_put_advice(f);
	remedy_put(f, remedy_act(f->arena, DO_JOB_RESUME, NULL, 0));
}
