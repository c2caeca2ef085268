/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks whether a node's state, such as standby, keeps resources off it. */

#include <limits.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/placement/question.h"

/* Free capacity by utilization: cluster.room. */

int64_t placement_free_capacity(const struct cluster *cluster, const struct cluster_node *node,
				const char *kind)
{
	size_t at = map_get(&cluster->room_kinds, kind);
	size_t n = (size_t)(node - cluster->nodes);
	return at == MAP_NONE ? 0 : cluster->room[n * cluster->room_kinds.used + at];
}

/* Pacemaker considers utilization only with a placement-strategy. */
static bool nodes_is_room_counted(const struct cib *cib)
{
	const char *strategy = cib_value(&cib->properties, "placement-strategy");
	return strategy != NULL && strcasecmp(strategy, "default") != 0;
}

bool find_no_room(const struct question *q, struct placement_verdict *verdict)
{
	const struct cluster_resource *r = &q->cluster->resources[q->leaf];
	if (r->cib == NULL || r->cib->utilization.count == 0 ||
	    !nodes_is_room_counted(q->cluster->cib) || pcmk_is_on(r->pcmk, q->node->name))
		return false;
	for (size_t i = 0; i < r->cib->utilization.count; i++) {
		const struct cib_pair *pair = &r->cib->utilization.items[i];
		int64_t needed;
		int64_t left = placement_free_capacity(q->cluster, q->node, pair->name);
		if (pair->conditional || !num_i64(pair->value, INT_MIN, INT_MAX, &needed) ||
		    needed <= left)
			continue;
		verdict->what = pair->name;
		verdict->needed = needed;
		verdict->left = MAX(left, 0);
		return true;
	}
	return false;
}

bool placement_is_unhealthy(const struct cluster *cluster, const struct pcmk_node *node,
			    size_t resource)
{
	bool red = same_text(node->health, "red");
	if (!red && !same_text(node->health, "yellow"))
		return false;
	const struct cib *cib = cluster->cib;
	const struct cib_resource *r =
		resource == CLUSTER_NONE ? NULL : cluster->resources[resource].cib;
	if (value_true(cib_meta(r, "allow-unhealthy-nodes")))
		return false;
	const char *strategy = cib_property(cib, "node-health-strategy");
	if (strategy == NULL || strcasecmp(strategy, "migrate-on-red") == 0)
		return red;
	if (strcasecmp(strategy, "only-green") == 0)
		return true;
	const char *score =
		cib_value(&cib->properties, red ? "node-health-red" : "node-health-yellow");
	/* Nothing starts on a node whose score is below zero. */
	return score == NULL || strcasecmp(score, "red") == 0 ? red : score[0] == '-';
}

bool placement_is_open(const struct cluster *cluster, const struct pcmk_node *node, size_t resource)
{
	return pacemaker_node_is_online(node) && node->standby != TRI_TRUE &&
	       node->standby_onfail != TRI_TRUE && node->pending != TRI_TRUE &&
	       node->unclean != TRI_TRUE && node->maintenance != TRI_TRUE &&
	       node->shutdown != TRI_TRUE && node->type != PCMK_NODE_BUNDLE &&
	       node->type != PCMK_NODE_PING && !placement_is_unhealthy(cluster, node, resource);
}

/* Whether a resource runs only on members: fencing devices, connections of remote nodes, and machines of guests. A bundle does not. Source:
 * lib/pacemaker/pcmk_sched_primitive.c. */
static bool nodes_needs_member(const struct cluster_resource *r)
{
	return pacemaker_is_fence_device(r->pcmk) ||
	       same_text(r->pcmk->agent, "ocf:pacemaker:remote") ||
	       (r->cib != NULL && cib_connected_node(r->cib) != NULL);
}

bool placement_hosts(const struct cluster *cluster, const struct pcmk_node *node, size_t resource)
{
	if (node->type == PCMK_NODE_REMOTE || node->type == PCMK_NODE_GUEST)
		return !nodes_needs_member(&cluster->resources[resource]);
	return node->type != PCMK_NODE_BUNDLE && node->type != PCMK_NODE_PING;
}

bool find_no_host(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return !placement_hosts(q->cluster, q->node->pcmk, q->leaf);
}

bool find_unclean(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->unclean == TRI_TRUE;
}

bool find_offline(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->online == TRI_FALSE && q->node->pcmk->unclean != TRI_TRUE;
}

bool find_not_known(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->online == TRI_UNKNOWN;
}

bool find_shutdown(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->shutdown == TRI_TRUE;
}

bool find_pending(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->pending == TRI_TRUE;
}

bool find_maintenance(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->maintenance == TRI_TRUE;
}

bool find_standby(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->standby == TRI_TRUE && q->node->pcmk->standby_onfail != TRI_TRUE;
}

bool find_standby_on_fail(const struct question *q, UNUSED struct placement_verdict *verdict)
{
	return q->node->pcmk->standby_onfail == TRI_TRUE;
}

bool find_unhealthy(const struct question *q, struct placement_verdict *verdict)
{
	verdict->what = q->node->pcmk->health;
	return placement_is_unhealthy(q->cluster, q->node->pcmk, q->leaf);
}
