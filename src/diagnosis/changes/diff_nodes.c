/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects nodes that were added or removed, or that entered or left standby or maintenance. */

#include <string.h>

#include "diagnosis/changes/diff_common.h"

/* For a node that Pacemaker does not know, only its membership in corosync is known. */
static struct node_seen diff_nodes_node_seen(const struct cluster *cluster,
					     const struct cluster_node *node)
{
	const struct pcmk_node member = {
		.online = node->coro == NULL ? TRI_UNKNOWN : node->coro->member,
		.expected_up = TRI_TRUE,
	};
	return change_see_node(node->pcmk == NULL ? &member : node->pcmk, cluster->pacemaker);
}

bool diff_node_serves(const struct cluster *cluster, const char *name)
{
	const struct cluster_node *node = cluster_node_find(cluster, name);
	return node != NULL && diff_nodes_node_seen(cluster, node).standing == NODE_HERE &&
	       (node->pcmk == NULL || !change_is_in_standby(node->pcmk));
}

/* The resource that could not be stopped on a node, for which it is fenced. Pacemaker no longer knows it once the node is
 * back. */
static const char *diff_nodes_why_unclean(struct diff *d, const char *node)
{
	const struct pcmk_failure *f = pcmk_failed_stop(d->now->pacemaker, node);
	return f == NULL ? NULL : arena_printf(d->arena, "%s failed to stop", f->resource);
}

static struct statement diff_nodes_statement(const struct cluster_node *node, enum verb verb,
					     const char *state)
{
	return (struct statement){
		.kind = "node", .name = node->name, .verb = verb, .state = state
	};
}

static struct statement diff_nodes_describe_standing(const struct cluster_node *now,
						     const struct node_seen *was,
						     const struct node_seen *is,
						     enum timeline_kind kind,
						     enum severity *severity)
{
	bool was_unclean = was->node.unclean == TRI_TRUE;
	bool was_online = was->node.online == TRI_TRUE;
	bool is_unclean = is->node.unclean == TRI_TRUE;
	*severity = SEVERITY_CRITICAL;
	if (is_unclean && is->node.online != TRI_FALSE)
		return diff_nodes_statement(now, VERB_NONE, "UNCLEAN");
	/* If it was unclean before, its loss has been reported. */
	if (is_unclean || (kind == TIMELINE_NODE_LOST && !was_unclean))
		return change_statement(TIMELINE_NODE_LOST, now->name);
	*severity = SEVERITY_WARNING;
	if (is->standing == NODE_BETWEEN && was_online && pcmk_is_without_pacemaker(&is->node))
		return diff_nodes_statement(now, VERB_IS, "not running Pacemaker");
	*severity = SEVERITY_INFO;
	if (is->standing == NODE_AWAY && !was_unclean)
		return change_statement(TIMELINE_NODE_LEFT, now->name);
	if (is->standing == NODE_BETWEEN)
		return diff_nodes_statement(now, VERB_IS, "joining");
	if (is->standing == NODE_AWAY)
		return diff_nodes_statement(now, VERB_IS, "offline and no longer UNCLEAN");
	*severity = SEVERITY_OK;
	return was_unclean && was_online ? diff_nodes_statement(now, VERB_IS, "no longer UNCLEAN")
					 : change_statement(TIMELINE_NODE_JOINED, now->name);
}

static void diff_nodes_add_standing(struct diff *d, const struct cluster_node *now,
				    const struct node_seen *was, const struct node_seen *is,
				    enum timeline_kind kind)
{
	bool is_unclean = is->node.unclean == TRI_TRUE;
	if (was->node.unclean == TRI_TRUE && is_unclean)
		return;
	enum severity severity;
	struct statement statement = diff_nodes_describe_standing(now, was, is, kind, &severity);
	if (is_unclean)
		statement.why = diff_nodes_why_unclean(d, now->name);
	struct event *event =
		event_add_statement(d->out, EVENT_NODE, severity, now->name, &statement);
	struct replica replica;
	event->is_implied = bundle_replica_of_node(d->now, now->name, &replica);
	/* Joining is only the way to being online, and does not count as flapping. */
	event->change = is->standing != NODE_BETWEEN;
}

static void diff_nodes_add_flag(struct diff *d, const char *name, const char *attribute, int8_t now,
				const char *on, const char *off)
{
	if (now != TRI_UNKNOWN && !diff_is_set(d, name, attribute))
		event_add_statement(
			d->out, EVENT_NODE, now == TRI_TRUE ? SEVERITY_WARNING : SEVERITY_OK, name,
			&(struct statement){ .name = name, .state = now == TRI_TRUE ? on : off })
			->change = true;
}

static void diff_nodes_compare_node(struct diff *d, const struct cluster_node *before,
				    const struct cluster_node *now)
{
	/* Compares nodes only if Pacemaker knows both, or neither. */
	if ((before->pcmk == NULL) != (now->pcmk == NULL))
		return;
	const struct node_seen older = diff_nodes_node_seen(d->before, before);
	const struct node_seen newer = diff_nodes_node_seen(d->now, now);
	/* The node may have been unclean for less than an interval. */
	bool is_fenced = older.standing != newer.standing &&
			 pcmk_fenced_ms(d->now->pacemaker, now->name, INT64_MAX) >
				 cluster_outlived_ms(d->before, now->name);
	const struct node_change change = compare_node(&older, &newer, is_fenced);
	if (change.has_new_standing)
		diff_nodes_add_standing(d, now, &older, &newer, change.kind);
	diff_nodes_add_flag(d, now->name, "standby", change.any_standby, "in standby",
			    "out of standby");
	diff_nodes_add_flag(d, now->name, "maintenance", change.maintenance, "in maintenance",
			    "out of maintenance");
	if (change.begins_shutdown) {
		const struct statement stops =
			change_statement(TIMELINE_PACEMAKER_STOPPED, now->name);
		event_add_statement(d->out, EVENT_NODE, SEVERITY_INFO, now->name, &stops);
	}
	const char *health = newer.node.health;
	if (change.has_new_health)
		event_list_add(d->out, EVENT_NODE,
			       strcmp(health, "green") == 0 ? SEVERITY_OK : SEVERITY_WARNING,
			       now->name, "%s health changed to %s (was %s)", now->name, health,
			       older.node.health);
}

/* Whether a node that the other cluster lacks is new or gone: Pacemaker has listed the nodes of both. */
static bool diff_nodes_is_comparable(const struct cluster_node *node, const struct cluster *other)
{
	return node->pcmk != NULL && other->pacemaker != NULL &&
	       !pacemaker_omits(other->pacemaker, PCMK_OMITS_NODES);
}

static void diff_nodes_add_configured(struct diff *d, const struct cluster_node *node,
				      enum verb verb, const char *state)
{
	const struct statement statement = diff_nodes_statement(node, verb, state);
	if (!diff_is_set(d, node->name, "node"))
		event_add_statement(d->out, EVENT_NODE, SEVERITY_INFO, node->name, &statement);
}

void diff_nodes(struct diff *d)
{
	if (diff_is_starting(d))
		return;
	for (size_t i = 0; i < d->now->node_count; i++) {
		const struct cluster_node *now = &d->now->nodes[i];
		/* The host of a server has no state of its own. */
		if (now->pcmk == NULL && now->coro == NULL)
			continue;
		const struct cluster_node *before = cluster_node_find(d->before, now->name);
		if (before != NULL)
			diff_nodes_compare_node(d, before, now);
		else if (diff_nodes_is_comparable(now, d->before))
			diff_nodes_add_configured(d, now, VERB_IS, "new");
	}
	for (size_t i = 0; i < d->before->node_count; i++) {
		const struct cluster_node *before = &d->before->nodes[i];
		if (diff_nodes_is_comparable(before, d->now) &&
		    cluster_node_find(d->now, before->name) == NULL)
			diff_nodes_add_configured(d, before, VERB_IS_NO_LONGER, "configured");
	}
}
