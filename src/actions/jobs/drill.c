/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The job `drill`: fails over each node in turn, or one resource, and back. Compares the measured interruption with the preview, and notes
 * the success in the cluster. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "actions/commands/place_set.h"
#include "actions/jobs/conditions.h"
#include "actions/jobs/job.h"
#include "actions/jobs/list.h"
#include "actions/jobs/old_primary.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/takeover.h"
#include "base/attr.h"
#include "model/cluster.h"
#include "model/placement/placement.h"

#define STEADY_MS ((int64_t)5000)

static const struct job_stage stages[] = {
	{ .kind = JOB_EACH, .words = "node", .given = "!resource" },
	{ .kind = JOB_REQUIRE,
	  .text = "check that {node} can be taken out of service",
	  .words = "active {node}; served {node}; " JOB_MAY_LEAVE("{node}"),
	  .given = "!resource" },
	{ .kind = JOB_DO,
	  .words = "evacuate {node}",
	  .until = "away {node}",
	  .outputs = "away",
	  .goes_on = true,
	  .given = "!resource" },
	{ .kind = JOB_WAIT,
	  .text = "wait until everything has been running elsewhere for 5s",
	  .words = "away {node}; served {node}; idle",
	  .steady_ms = STEADY_MS,
	  .limit_ms = 30 * CLOCK_MINUTE_MS,
	  .goes_on = true,
	  .given = "!resource" },
	/* Other nodes that were away meanwhile, such as by a restart of Pacemaker, have to be back before this one returns. */
	{ .kind = JOB_WAIT,
	  .text = "wait until the other nodes and their HAProxy instances respond",
	  .words = "others-well {node}; haproxys-read {node}; idle",
	  .limit_ms = 5 * CLOCK_MINUTE_MS,
	  .goes_on = true,
	  .given = "!resource" },
	TAKEOVER_FOLLOWS,
	OLD_PRIMARY_FOLLOWS(", if it was primary for {postgresql}"),
	{ .kind = JOB_DO,
	  .words = "restore {node}",
	  .until = "active {node}",
	  .outputs = "back",
	  .given = "!resource" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {node} has been healthy for 5s",
	  .words = "active {node}; well {node}; instances-run {node}; copies-in-sync {node}; "
		   "servers-up {node}; idle",
	  .steady_ms = STEADY_MS,
	  .limit_ms = 120 * CLOCK_MINUTE_MS,
	  .given = "!resource" },
	{ .kind = JOB_PROVE,
	  .text = "record the successful failover of {node} in the CIB",
	  .words = "{node}",
	  .given = "!resource !" JOB_LATE },

	{ .kind = JOB_REQUIRE,
	  .text = "check that {resource} can move from {from} to {to}",
	  .words = "quorum; no-failures; on {resource}@{from}; active {to}; idle",
	  .given = "resource" },
	{ .kind = JOB_DO,
	  .words = "move {resource} {to}",
	  .until = "on {resource}@{to}",
	  .outputs = "away",
	  .given = "resource" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {resource} has been running on {to} for 5s",
	  .words = "on {resource}@{to}; idle",
	  .steady_ms = STEADY_MS,
	  .limit_ms = 30 * CLOCK_MINUTE_MS,
	  .given = "resource" },
	{ .kind = JOB_DO,
	  .words = "move {resource} {from}",
	  .until = "on {resource}@{from}",
	  .outputs = "back",
	  .given = "resource" },
	{ .kind = JOB_WAIT,
	  .text = "wait until {resource} has been back on {from} for 5s",
	  .words = "on {resource}@{from}; no-failures; idle",
	  .steady_ms = STEADY_MS,
	  .limit_ms = 120 * CLOCK_MINUTE_MS,
	  .given = "resource" },
	{ .kind = JOB_PROVE,
	  .text = "record the successful failover of {resource} in the CIB",
	  .words = "{resource}",
	  .given = "resource" },
};

/* Whether the command `move` accepts the node, and nothing keeps the resource off it. */
static bool drill_can_take(const struct cluster *cluster, size_t resource, const char *node,
			   struct error *err)
{
	const char *const words[] = { cluster->resources[resource].pcmk->id, node };
	const struct command *move = command_find("move", err);
	struct command_input input = { .cluster = cluster };
	size_t index = (size_t)(cluster_node_find(cluster, node) - cluster->nodes);
	char why[256];
	if (!command_read(move, words, ARRAY_SIZE(words), &input, err) ||
	    !command_applies(&input, err))
		return false;
	bool led = cluster_is_promotable(cluster, resource);
	const struct placement_verdict verdict = placement_judge(
		cluster, resource, index, led ? PLACEMENT_PROMOTED : PLACEMENT_RUNNING);
	return verdict.reason == PLACEMENT_OPEN ||
	       error_set(err, "%s %s", node, placement_describe(&verdict, why, sizeof(why)));
}

/* Returns the node to move to: the named one, else the first that can take the resource. NULL with `err`. */
static const char *drill_choose_target(const struct cluster *cluster, size_t resource,
				       const char *from, const char *named, struct error *err)
{
	if (named != NULL) {
		const struct cluster_node *node =
			lookup_node(cluster, lookup_node_name(cluster, named), err);
		return node != NULL && drill_can_take(cluster, resource, node->name, err)
			       ? node->name
			       : NULL;
	}
	error_set(err, "no other node is available for %s", cluster->resources[resource].pcmk->id);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (pacemaker_node_is_member(node->pcmk) && strcmp(node->name, from) != 0 &&
		    drill_can_take(cluster, resource, node->name, err))
			return node->name;
	}
	return NULL;
}

static bool drill_begin_resource(const struct cluster *cluster, const char *const *words,
				 size_t count, struct job_values *values, struct error *err)
{
	struct place_set nodes;
	size_t index = lookup_resource(cluster, lookup_resource_name(cluster, words[0]), err);
	if (index == CLUSTER_NONE)
		return false;
	if (count > 2)
		return error_set(err, "one resource at a time: unexpected word '%s'", words[2]);
	index = lookup_outermost(cluster, index);
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	if (old_primary_is_barred(cluster, index))
		return error_set(err,
				 "a former primary of %s does not restart automatically: drill its "
				 "node instead, which includes the rejoin steps",
				 r->id);
	lookup_nodes(cluster, index, cluster_is_promotable(cluster, index), values->arena, &nodes);
	if (nodes.count != 1)
		return error_set(err,
				 nodes.count == 0
					 ? "%s is not running on any node"
					 : "%s is running on several nodes: specify a node",
				 r->id);
	const char *to = drill_choose_target(cluster, index, nodes.names[0],
					     count > 1 ? words[1] : NULL, err);
	job_value_set(values, "resource", r->id);
	job_value_set(values, "from", nodes.names[0]);
	job_value_set(values, "to", to);
	return to != NULL;
}

/* Without words it refuses: a forgotten word must not fail over all nodes. */
static bool drill_begin(const struct cluster *cluster, const char *const *words, size_t count,
			struct job_values *values, struct error *err)
{
	if (count == 0)
		return error_set(err, "which node or resource? usage: holter job drill NODE... or "
				      "RESOURCE [NODE]");
	if (cluster_node_find(cluster, lookup_node_name(cluster, words[0])) == NULL)
		return drill_begin_resource(cluster, words, count, values, err);
	const char *nodes = job_order_nodes(cluster, words, count, values->arena, err);
	job_value_set(values, JOB_TODO, nodes);
	return nodes != NULL;
}

const struct job job_drill = {
	.name = "drill",
	.synonyms = "test failover|failover drill|test switchover|exercise|practice|test|failover",
	.targets = JOB_ON_NODE | JOB_ON_RESOURCE | JOB_ON_ONE,
	.help = "Fail over and back, and compare the downtime with the preview",
	.usage = "NODE|RESOURCE",
	.stages = stages,
	.stage_count = ARRAY_SIZE(stages),
	.begin = drill_begin,
	.begin_round = { old_primary_set_values, takeover_set_values },
};
