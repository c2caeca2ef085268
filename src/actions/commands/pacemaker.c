/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands that start and stop Pacemaker itself on a node, by systemd. */

#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "base/attr.h"
#include "base/host.h"
#include "model/placement/recovery.h"
#include "model/tri.h"

#include <string.h>

/* Returns the node, if it is no remote or guest node and its name can be passed to ssh. NULL with `err`. */
static const struct cluster_node *pacemaker_node(const struct command_input *input,
						 struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	if (node == NULL || !host_check(node->name, strlen(node->name), err))
		return NULL;
	return node->pcmk->type == PCMK_NODE_MEMBER
		       ? node
		       : error_null(
				 err,
				 "%s is a remote or guest node and does not run the cluster stack",
				 node->name);
}

static bool pacemaker_can_stop(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = pacemaker_node(input, err);
	return node != NULL && (lookup_takes_part(node) == TRI_TRUE ||
				error_set(err, "Pacemaker is not running on %s", node->name));
}

/* If Pacemaker is stopped, only corosync may know the node. */
static bool pacemaker_can_start(const struct command_input *input, struct error *err)
{
	const struct cluster *cluster = input->cluster;
	const struct cluster_node *unread =
		cluster->pacemaker == NULL ? cluster_node_find(cluster, input->values[0]) : NULL;
	if (unread != NULL && unread->coro != NULL)
		return host_check(unread->name, strlen(unread->name), err);
	const struct cluster_node *node = pacemaker_node(input, err);
	return node != NULL && (lookup_takes_part(node) != TRI_TRUE ||
				error_set(err, "Pacemaker is already running on %s", node->name));
}

/* Adds a step that runs systemctl on the node itself: by ssh, unless holter is there. */
static void pacemaker_change(const struct command_input *input, struct plan *plan, bool run)
{
	static const char *const verbs[] = { "stop", "start" };
	const char *name = plan->target = arena_strdup(plan->arena, input->values[0]);
	const struct step_change change = { .kind = CHANGE_PACEMAKER, .entity = name, .on = run };
	const struct step_change undo = { .kind = CHANGE_PACEMAKER, .entity = name, .on = !run };
	plan_summarize(plan, run ? ACTION_START : ACTION_STOP, "Pacemaker on %s", name);
	struct step *step =
		plan_tool(plan, arena_printf(plan->arena, "%s Pacemaker on %s", verbs[run], name),
			  "ssh", name, "systemctl", verbs[run], "pacemaker", NULL);
	plan_undo_tool(plan, step,
		       arena_printf(plan->arena, "%s Pacemaker on %s", verbs[!run], name), &undo,
		       "ssh", name, "systemctl", verbs[!run], "pacemaker", NULL);
	plan_set_change(step, &change, plan->arena);
}

static bool pacemaker_plan_stop(const struct command_input *input, struct plan *plan,
				UNUSED struct error *err)
{
	pacemaker_change(input, plan, false);
	return true;
}

static bool pacemaker_plan_start(const struct command_input *input, struct plan *plan,
				 UNUSED struct error *err)
{
	const char *node = input->values[0];
	const struct application *crashed = recovery_blocks_rejoin(input->cluster, node);
	pacemaker_change(input, plan, true);
	if (crashed != NULL)
		plan_warn(
			plan,
			"%s will be fenced again unless %s has been rebuilt there since it crashed",
			node, crashed->title);
	return true;
}

static const struct command commands[] = {
	{
		.name = "pacemaker-stop",
		.synonyms = "cluster stop|shutdown|shut down|leave",
		.letters = "t",
		.help = "Stop Pacemaker on a node, moving its resources to other nodes",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_STOPS,
		.applies = pacemaker_can_stop,
		.plan = pacemaker_plan_stop,
	},
	{
		.name = "pacemaker-start",
		.synonyms = "cluster start|join|rejoin",
		.letters = "a",
		.help = "Start Pacemaker on a node",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_LOW,
		.fixes = true,
		.unread = true,
		.applies = pacemaker_can_start,
		.plan = pacemaker_plan_start,
	},
};

const struct command_family pacemaker_commands = { commands, ARRAY_SIZE(commands) };
