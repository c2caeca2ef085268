/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on a node: standby, maintenance, fencing. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/servers.h"
#include "actions/commands/settings.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib_option.h"
#include "model/loss.h"
#include "model/network/liveness.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "model/visibility.h"

/* Where the configuration does not say it. */
#define STONITH_TIMEOUT_MS ((int64_t)60000)

static bool can_standby(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	if (node == NULL)
		return false;
	return node->pcmk->standby != TRI_TRUE ||
	       error_set(err, "%s is already in standby", node->name);
}

static bool plan_standby(const struct command_input *input, struct plan *plan,
			 UNUSED struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	plan_summarize(plan, ACTION_PUT, "%s in standby", node->name);
	set_node_attribute(input, plan, arena_printf(plan->arena, "put %s in standby", node->name),
			   node->name, "standby", "on");
	return true;
}

/* What an evacuation has drained does not serve because resources may run there again. */
static void note_drained(const struct cluster *cluster, const struct cluster_node *node,
			 struct plan *plan)
{
	size_t drained = 0;
	for (size_t i = 0; i < node->server_count; i++)
		drained += server_settings_state(cluster, &cluster->proxies[node->servers[i]]) ==
			   HAP_STATE_DRAIN;
	if (drained > 0)
		plan_note_add(
			plan,
			"%zu of its servers stay%s drained; use restore to undo the drain as well",
			drained, drained == 1 ? "s" : "");
}

static bool can_unstandby(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	if (node == NULL)
		return false;
	if (node->pcmk->standby_onfail == TRI_TRUE)
		return error_set(
			err,
			"%s is in standby because a resource failed there; clean up that resource",
			node->name);
	/* One that has not joined reads as in standby. */
	return (node->pcmk->standby == TRI_TRUE &&
		(node->pcmk->pending != TRI_TRUE ||
		 own_node_attribute(input->cluster, node->name, "standby") != NULL)) ||
	       error_set(err, "%s is not in standby", node->name);
}

static bool plan_unstandby(const struct command_input *input, struct plan *plan,
			   UNUSED struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	plan_summarize(plan, ACTION_TAKE, "%s out of standby", node->name);
	note_drained(input->cluster, node, plan);
	end_standby(input, plan, node->name);
	return true;
}

static bool can_maintenance(const struct command_input *input, struct error *err)
{
	bool on = strcmp(input->values[0], "on") == 0;
	const struct cluster_node *node = lookup_node(input->cluster, input->values[1], err);
	if (node == NULL)
		return false;
	return (node->pcmk->maintenance == TRI_TRUE) != on ||
	       error_set(err, "%s is %s in maintenance", node->name, on ? "already" : "not");
}

/* It can be set in the configuration, in the status (until the node leaves), or in both. */
static void end_maintenance(const struct command_input *input, struct plan *plan,
			    const struct cluster_node *node)
{
	const char *text = arena_printf(plan->arena, "take %s out of maintenance", node->name);
	bool passing = node->cib != NULL && node->cib->is_maintained;
	bool lasting =
		!passing || own_node_attribute(input->cluster, node->name, "maintenance") != NULL;
	if (lasting)
		set_node_attribute(input, plan, text, node->name, "maintenance", NULL);
	if (!passing)
		return;
	if (lasting)
		text = "also clear the maintenance attribute set with lifetime=reboot";
	settings_delete_transient(plan, text, node->name, "maintenance", "true");
}

static bool plan_maintenance(const struct command_input *input, struct plan *plan,
			     UNUSED struct error *err)
{
	bool on = strcmp(input->values[0], "on") == 0;
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[1]);
	plan_summarize(plan, on ? ACTION_PUT : ACTION_TAKE, "%s %s maintenance", node->name,
		       on ? "in" : "out of");
	if (on)
		set_node_attribute(input, plan,
				   arena_printf(plan->arena, "put %s in maintenance", node->name),
				   node->name, "maintenance", "true");
	else
		end_maintenance(input, plan, node);
	return true;
}

/* By the cluster's own clock, from which this one may differ, and which may be set meanwhile. */
static int64_t last_fenced_ms(const struct cluster *cluster, const char *node)
{
	const struct pacemaker *p = cluster->pacemaker;
	int64_t last_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < p->fencing_count; i++) {
		const struct pcmk_fencing *f = &p->fencing[i];
		if (same_text(f->target, node) && pacemaker_fencing_is_down(f) &&
		    f->completed.ms > last_ms)
			last_ms = f->completed.ms;
	}
	return last_ms;
}

/* Whether it is among the nodes that are asked over ssh all the time, and answers. */
static bool answers(const struct cluster *cluster, const struct cluster_node *node)
{
	for (size_t i = 0; i < cluster->snapshot->opinion_count; i++) {
		const struct snapshot_source *opinion = &cluster->snapshot->opinions[i];
		if (opinion->host != NULL && visibility_is_current(opinion) &&
		    strcmp(host_name(opinion->host), node->name) == 0)
			return true;
	}
	return false;
}

/* What this partition is made of: the cluster's own nodes, and how many of them it sees, its own side included. */
static size_t nodes_seen(const struct cluster *cluster, size_t *total)
{
	size_t seen = 0;
	*total = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->coro == NULL && !pacemaker_node_is_member(node->pcmk))
			continue;
		int8_t member = node->coro != NULL ? node->coro->member : node->pcmk->online;
		seen += member == TRI_TRUE || answers(cluster, node);
		(*total)++;
	}
	return seen;
}

/* Who does not see most of the nodes may be the one that is cut off: the others are silent then, and alive. Of more than
 * two halves, those that go on have quorum. `what` is to be done. */
static bool check_not_cut_off(const struct cluster *cluster, const char *name, const char *what,
			      struct error *err)
{
	size_t total;
	size_t seen = nodes_seen(cluster, &total);
	return total < 2 || !lookup_is_without_quorum(cluster) || total - seen <= seen ||
	       error_set(err,
			 "this node may be partitioned from the others: it has no quorum and sees "
			 "%zu of %zu nodes, so %s may still be alive; check the nodes, then %s "
			 "from one that has quorum",
			 seen, total, name, what);
}

/* Of two halves nobody can tell which one is cut off. `harm` comes of it where it is this one. */
static void warn_cut_off(const struct cluster *cluster, const char *name, const char *harm,
			 struct plan *plan)
{
	size_t total;
	size_t seen = nodes_seen(cluster, &total);
	if (total < 2 || (seen > 1 && !lookup_is_without_quorum(cluster)))
		return;
	plan->cut_off = true;
	plan_warn(plan,
		  "this node may be partitioned from the others (%s), so %s may be alive; check "
		  "the nodes first, or %s",
		  seen <= 1 ? "it sees no other node" : "it has no quorum", name, harm);
}

/* What a guest or bundle node runs in is a resource, and no device switches it off. */
static bool check_has_device(const struct cluster *cluster, const struct cluster_node *node,
			     struct error *err)
{
	if (!pacemaker_node_is_inner(node->pcmk))
		return true;
	const char *container = node->pcmk->container;
	size_t index = container == NULL ? CLUSTER_NONE : lookup_resource_id(cluster, container);
	if (index == CLUSTER_NONE)
		return error_set(err, "%s is a guest node and has no fence device", node->name);
	return error_set(err, "%s is a guest node and has no fence device; restart %s instead",
			 node->name, cluster->resources[lookup_whole(cluster, index)].pcmk->id);
}

static bool can_fence(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	return node != NULL && check_has_device(input->cluster, node, err) &&
	       check_not_cut_off(input->cluster, node->name, "fence", err);
}

static bool plan_fence(const struct command_input *input, struct plan *plan,
		       UNUSED struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	warn_cut_off(input->cluster, node->name, "you may kill a healthy node", plan);
	const char *name = arena_strdup(plan->arena, node->name);
	const char *text = input->off ? arena_printf(plan->arena, "fence %s (off)", name)
				      : arena_printf(plan->arena, "fence %s (reboot)", name);
	plan_summarize(plan, ACTION_FENCE, "%s%s", name, input->off ? " and leave it off" : "");
	if (input->cluster->pacemaker->summary.stonith_enabled == TRI_FALSE)
		plan_note_add(plan, "fencing is disabled in this cluster (%s)",
			      cib_option_name(input->cluster, "fencing-enabled"));
	struct step *step =
		plan_tool(plan, text, "stonith_admin",
			  option_word(plan, input->off ? "fence" : "reboot", name), NULL);
	step->call =
		(struct step_call){ .kind = input->off ? STEP_CALL_POWER_OFF : STEP_CALL_REBOOT,
				    .node = name };
	step->simulate = input->off ? SIMULATE_FENCE : SIMULATE_REBOOT;
	step->simulate_node = name;
	step->simulate_resource = lookup_loss(input->cluster, node, plan->arena);
	step->turns_quorum = loss_turns_quorum(input->cluster, node);
	const struct condition fenced = { .kind = CONDITION_FENCED,
					  .name = name,
					  .since_ms = last_fenced_ms(input->cluster, name) };
	plan_expect(plan, &fenced);
	return true;
}

/* Whoever is let in or not: an answer is one. No connection that is there already is used, since it may be dead. */
static void ask_node(struct plan *plan, const char *name, const char *at, bool from_here)
{
	struct error err;
	if (!host_check(at, strlen(at), &err)) {
		plan_note_add(plan, "cannot check over ssh whether %s is alive: %s", name,
			      err.text);
		return;
	}
	const char *text =
		arena_printf(plan->arena, "check that %s does not respond to ssh%s%s%s", name,
			     strcmp(at, name) == 0 ? "" : " at ", strcmp(at, name) == 0 ? "" : at,
			     from_here ? " from this host" : "");
	struct step *step = plan_tool(plan, text, "ssh", "-n", "-oBatchMode=yes",
				      "-oConnectTimeout=3", "-oControlPath=none",
				      "-oStrictHostKeyChecking=yes", "--", at, "true", NULL);
	step->simulate = SIMULATE_NOTHING;
	step->silent = name;
	step->from_here = from_here;
}

/* Neither corosync nor Pacemaker can tell a node that is off from one that they have lost, and on which all goes on. It
 * is asked by name and at its addresses, where the cluster is, and from here where that is elsewhere. */
static void ask_whether_alive(const struct cluster *cluster, const struct cluster_node *node,
			      const char *name, struct plan *plan)
{
	ask_node(plan, name, name, false);
	for (size_t i = 0; i < node->address_count; i++)
		ask_node(plan, name, node->addresses[i], false);
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER && source->host != NULL)
			ask_node(plan, name, name, true);
	}
}

/* The attempt to fence that is under way does not end with a confirmation, and nothing is recovered before its end. */
static void await_fencing(const struct cluster *cluster, const char *node, struct plan *plan)
{
	const struct pacemaker *p = cluster->pacemaker;
	static const char name[] = "fencing-timeout";
	int64_t timeout_ms = value_ms(cib_option_value(cluster->cib, name), -1);
	char words[32];
	plan->slack_ms = timeout_ms > 0 ? timeout_ms : STONITH_TIMEOUT_MS;
	for (size_t i = 0; i < p->fencing_count; i++) {
		const struct pcmk_fencing *f = &p->fencing[i];
		if (!same_text(f->target, node) || f->outcome != PCMK_FENCING_PENDING)
			continue;
		plan_note_add(plan,
			      "Pacemaker will recover the resources of %s once the pending fencing "
			      "ends, which may take %s (%s)",
			      node, clock_duration(plan->slack_ms, words, sizeof(words)),
			      cib_option_name(cluster, name));
		return;
	}
}

static bool can_confirm_fenced(const struct command_input *input, struct error *err)
{
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	if (node == NULL)
		return false;
	const enum liveness_witness witness = liveness_of(input->cluster, node->name).witness;
	if (liveness_is_certain(witness))
		return error_set(err, "%s is alive (%s); its resources would run twice", node->name,
				 liveness_text(witness));
	if (node->pcmk->unclean != TRI_TRUE)
		return error_set(err, "%s is not UNCLEAN, so Pacemaker is not waiting to fence it",
				 node->name);
	return check_not_cut_off(input->cluster, node->name, "confirm", err);
}

static bool plan_confirm_fenced(const struct command_input *input, struct plan *plan,
				UNUSED struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	warn_cut_off(input->cluster, node->name, "its resources may run twice", plan);
	const enum liveness_witness witness = liveness_of(input->cluster, node->name).witness;
	if (witness != WITNESS_NONE)
		plan_warn(plan, "%s may still be running: %s", node->name, liveness_text(witness));
	if (input->cluster->corosync == NULL)
		plan_note_add(plan,
			      "corosync status is unavailable, so it is unknown whether %s is "
			      "still a member",
			      node->name);
	const char *name = arena_strdup(plan->arena, node->name);
	plan_summarize(plan, ACTION_CONFIRM, "that %s is off", name);
	ask_whether_alive(input->cluster, node, name, plan);
	struct step *step = plan_tool(
		plan,
		arena_printf(plan->arena, "confirm to Pacemaker that %s is powered off", name),
		"stonith_admin", option_word(plan, "confirm", name), NULL);
	step->call = (struct step_call){ .kind = STEP_CALL_CONFIRM, .node = name };
	step->simulate = SIMULATE_CONFIRM;
	step->simulate_node = name;
	const struct condition clean = { .kind = CONDITION_NOT_UNCLEAN, .name = name };
	plan_expect(plan, &clean);
	await_fencing(input->cluster, name, plan);
	return true;
}

/* A fencing that failed stays a warning until it is taken out of the history. */
static bool can_fencing_cleanup(const struct command_input *input, struct error *err)
{
	const char *name = input->values[0];
	const struct condition gone = { .kind = CONDITION_NO_FENCING_FAILURE, .name = name };
	return condition_judge(input->cluster, &gone) != TRI_TRUE ||
	       error_set(err, "no fencing%s%s has failed", name == NULL ? "" : " of ",
			 text_or(name, ""));
}

static bool plan_fencing_cleanup(const struct command_input *input, struct plan *plan,
				 UNUSED struct error *err)
{
	const char *name = arena_strdup(plan->arena, input->values[0]);
	const struct condition gone = { .kind = CONDITION_NO_FENCING_FAILURE, .name = name };
	plan->risk = RISK_LOW;
	plan_summarize(plan, ACTION_CLEAN_UP, "the fencing history%s",
		       arena_prefixed(plan->arena, " of ", name));
	struct step *step =
		plan_tool(plan, "delete the fencing history", "stonith_admin", "--cleanup",
			  option_word(plan, "history", text_or(name, "*")), NULL);
	step->call = (struct step_call){ .kind = STEP_CALL_FENCING_CLEANUP, .node = name };
	step->simulate = SIMULATE_NOTHING;
	plan_expect(plan, &gone);
	return true;
}

static const struct command commands[] = {
	{
		.name = "standby",
		.synonyms = "take out|offline|take offline|disable|maintenance|put standby|cordon",
		.letters = "s",
		.help = "Put a node in standby, moving its resources to other nodes",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = can_standby,
		.plan = plan_standby,
	},
	{
		.name = "unstandby",
		.synonyms = "online|enable|bring back|put back|take out standby|standby "
			    "off|uncordon|bring online|remove standby|end standby|leave standby|"
			    "cancel standby|disable standby",
		.letters = "u",
		.help = "Take a node out of standby",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_unstandby,
		.plan = plan_unstandby,
	},
	{
		.name = "node-maintenance",
		.synonyms = "maintenance|maint|unmaintenance=off|ready=off|unmanage=on|manage=off",
		.letters = "mo",
		.help = "Enable or disable maintenance mode on a node",
		.arguments = { { .kind = ARGUMENT_CHOICE, .choices = "on|off" },
			       { .kind = ARGUMENT_NODE } },
		.letter_labels = "Put it in maintenance|Take it out of maintenance",
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_maintenance,
		.plan = plan_maintenance,
	},
	{
		.name = "fence",
		.synonyms = "stonith|stonith fence|power off|poweroff|power "
			    "cycle|kill|reset|shoot|reboot",
		.letters = "f",
		.help = "Fence a node (reboot)",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.options = COMMAND_OFF,
		.risk = RISK_DATA,
		.not_undoable = "work in progress on that node is lost",
		.sentence = "this kills the node",
		.applies = can_fence,
		.plan = plan_fence,
	},
	{
		.name = "fencing-cleanup",
		.synonyms =
			"stonith cleanup|stonith history cleanup|fence history|clear fencing|clear",
		.letters = "h",
		.help = "Clear failed fencing actions from the history",
		.arguments = { { .kind = ARGUMENT_NODE, .optional = true } },
		.risk = RISK_LOW,
		.fixes = true,
		.killable = true,
		.not_undoable = "deleted history cannot be restored",
		.applies = can_fencing_cleanup,
		.plan = plan_fencing_cleanup,
	},
	{
		.name = "confirm-fenced",
		.synonyms = "stonith confirm|clearstate|unclean|confirm fence",
		.letters = "c",
		.help = "Confirm to Pacemaker that a node is powered off, after fencing has failed",
		.arguments = { { .kind = ARGUMENT_NODE } },
		.risk = RISK_DATA,
		.not_undoable = "recovery on other nodes cannot be undone",
		.sentence = "I have seen that it is off",
		.applies = can_confirm_fenced,
		.plan = plan_confirm_fenced,
	},
};

const struct command_family node_commands = { commands, ARRAY_SIZE(commands) };
