/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds SBD's state to node problems: a lost device, or a fencing message that keeps sbd, and so
 * Pacemaker, from starting. */

#include "base/same.h"
#include "diagnosis/rules/context.h"
#include "model/daemon.h"
#include "model/fencing.h"
#include "model/units/log_step.h"

/* A fencing message in the slots of a node. */
struct uncleared {
	const struct sbd_slot *slot; /* on the first device that has one; NULL: none has */
	const char *path;
	const char *node;
	/* "sbd -d DEVICE … message NODE clear" */
	const char *words[4 + 2 * SBD_DEVICES_MAX];
	size_t count;
};

static struct uncleared rules_sbd_find_message(const struct snapshot *snapshot, const char *node)
{
	const struct node_tools *tools = fencing_sbd_find_tools(snapshot);
	struct uncleared found = { .node = node, .words = { "sbd" }, .count = 1 };
	for (size_t i = 0; tools != NULL && i < tools->sbd_count; i++) {
		const char *path = tools->sbd[i].path;
		const struct sbd_slot *slot =
			fencing_sbd_find_slot(fencing_sbd_find_listed(snapshot, path), node);
		if (!fencing_sbd_has_message(slot))
			continue;
		if (found.slot == NULL) {
			found.slot = slot;
			found.path = path;
		}
		found.words[found.count++] = "-d";
		found.words[found.count++] = path;
	}
	found.words[found.count++] = "message";
	found.words[found.count++] = found.slot == NULL ? node : found.slot->node;
	found.words[found.count++] = "clear";
	return found;
}

/* Clearing the slot of a node that is being fenced would let it live on while Pacemaker takes it for dead. */
static bool rules_sbd_may_clear(const struct rule_context *ctx, const struct cluster_node *node)
{
	if (node == NULL || node->pcmk == NULL || node->pcmk->unclean == TRI_TRUE)
		return false;
	for (size_t i = 0; i < ctx->pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *f = &ctx->pacemaker->fencing[i];
		if (f->outcome == PCMK_FENCING_PENDING && same_text(f->target, node->name))
			return false;
	}
	return true;
}

/* sbd refuses a manual start: it starts with corosync. */
static void rules_sbd_offer_clear(struct rule_context *ctx, struct problem *p,
				  const struct uncleared *found, bool here)
{
	const char *node = here ? NULL : found->node;
	const struct remedy_step *clear =
		advice_run(ctx->arena, REMEDY_RISK_DATA, node, found->words, found->count);
	if (clear == NULL)
		return;
	rules_in_turn(p, rules_note(ctx, "clears the slot", clear),
		      rules_run(ctx, REMEDY_RISK_STOPS, node, "systemctl", "restart", "corosync",
				"pacemaker"));
}

static void rules_sbd_name_message(struct rule_context *ctx, struct problem *p,
				   const struct uncleared *found)
{
	p->statement.why = "its SBD slot is not clear";
	p->statement.whys = "their SBD slots are not clear";
	p->evidence = rules_text(ctx, "%s; sbd: %s has \"%s\" for %s", p->evidence, found->path,
				 found->slot->message, found->slot->node);
}

/* The kernel logs why: a device that went offline, failed paths, a lost iSCSI session. */
static void rules_sbd_offer_look(struct rule_context *ctx, struct problem *p, struct sbd_loss loss)
{
	rules_concern(ctx, p, ENTITY_NODE, same_text(loss.node, p->about.name) ? NULL : loss.node);
	p->advice.first = log_step_advise(ctx->arena, loss.node, &log_step_kernel_warnings);
	p->advice.then =
		rules_if(ctx, "restore the device, then verify it",
			 rules_look_on(ctx, loss.node, "sbd", "-d", loss.device->path, "list"));
}

/* The first lost device that matters for fencing a node; the node's own losses come first. */
static struct sbd_loss rules_sbd_find_loss(const struct cluster *cluster, const char *node)
{
	const struct node_tools *tools = fencing_sbd_find_tools(cluster->snapshot);
	struct sbd_loss first = { .device = NULL };
	for (size_t i = 0; tools != NULL && i < tools->sbd_count; i++) {
		struct sbd_loss loss = fencing_sbd_find_loss(cluster, tools->sbd[i].path, node);
		if (same_text(loss.node, node))
			return loss;
		if (first.device == NULL)
			first = loss;
	}
	return first;
}

/* The node can still be fenced, through the other SBD devices or by another fence device. */
static void rules_sbd_add_loss(struct rule_context *ctx, struct sbd_loss loss)
{
	struct problem *p = rules_add(ctx, ENTITY_NODE, loss.node);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = loss.node,
		.verb = VERB_CANNOT,
		.state = rules_words(ctx, "read SBD device ", loss.device->path),
	};
	p->evidence = rules_text(ctx, "sbd: %s", loss.device->error);
	rules_sbd_offer_look(ctx, p, loss);
}

void sbd_check_node(struct rule_context *ctx, const struct fencing *fencing, const char *node)
{
	const struct cluster_node *known = cluster_node_find(ctx->cluster, node);
	if (known->pcmk->online != TRI_TRUE)
		return;
	const char *why = fencing_sbd_fault(fencing, node);
	const struct sbd_loss loss = rules_sbd_find_loss(ctx->cluster, node);
	if (why == NULL && same_text(loss.node, node))
		rules_sbd_add_loss(ctx, loss);
	struct problem *p = why == NULL ? NULL : rules_add(ctx, ENTITY_NODE, node);
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = node, .verb = VERB_CANNOT, .state = "be fenced", .why = why
	};
	p->evidence = rules_text(ctx, "sbd: %s", why);
	p->advice.first = rules_look(ctx, "stonith_admin", "--list", node);
	const struct uncleared found = rules_sbd_find_message(ctx->cluster->snapshot, node);
	if (loss.device != NULL) {
		rules_sbd_offer_look(ctx, p, loss);
	} else if (found.slot != NULL && rules_sbd_may_clear(ctx, known)) {
		rules_sbd_offer_clear(ctx, p, &found, false);
		/* A restart would stop the resources of a working node. */
		if (!pcmk_is_without_pacemaker(known->pcmk))
			rules_in_turn(p, p->advice.first, NULL);
	}
}

static void rules_sbd_explain_node(struct rule_context *ctx, struct problem *p)
{
	const struct cluster_node *node = cluster_node_find(ctx->cluster, p->about.name);
	if (!rules_sbd_may_clear(ctx, node))
		return;
	const struct uncleared found = rules_sbd_find_message(ctx->cluster->snapshot, node->name);
	if (found.slot == NULL)
		return;
	if (rules_is_without_pacemaker(ctx, node) &&
	    problem_has_fact(p, GRADE_PLANNED | GRADE_UNCONFIRMED)) {
		rules_sbd_name_message(ctx, p, &found);
		rules_sbd_offer_clear(ctx, p, &found, false);
		return;
	}
	/* The message stays while the node is off, and by default sbd clears it when it starts. */
	static const char refuses[] = "if sbd refuses to start there, clear its slot";
	const struct remedy_step *clear =
		advice_run(ctx->arena, REMEDY_RISK_DATA, found.node, found.words, found.count);
	const struct remedy_step *then = p->advice.then;
	if (clear == NULL || (then != NULL && then->words.count > 0))
		return;
	p->advice.then = rules_if(
		ctx, then == NULL ? refuses : rules_words(ctx, then->text, "; ", refuses), clear);
}

/* The tools of the host on which Pacemaker is read. */
static const struct node_tools *rules_sbd_find_host_tools(const struct snapshot *snapshot,
							  const struct snapshot_source *pacemaker)
{
	for (size_t i = 0; pacemaker != NULL && i < snapshot->tool_count; i++) {
		const struct snapshot_source *source = &snapshot->tools[i];
		if (source->section != NULL && same_or_none(source->host, pacemaker->host))
			return source->section->data.tools;
	}
	return NULL;
}

/* Explains why Pacemaker is not running on the host that is read. Its causes get the same steps: they are read first. */
static void rules_sbd_explain_here(struct rule_context *ctx, struct problem *p)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	const struct snapshot_source *pacemaker = daemon_find_stopped_pacemaker(snapshot);
	const struct node_tools *tools = rules_sbd_find_host_tools(snapshot, pacemaker);
	if (tools == NULL || tools->node == NULL)
		return;
	const bool here = pacemaker->host == NULL;
	for (size_t i = 0; i < tools->sbd_count; i++) {
		/* sbd is running, and is about to act on any message. */
		if (tools->sbd[i].watched != TRI_UNKNOWN)
			return;
	}
	const struct uncleared found = rules_sbd_find_message(snapshot, tools->node);
	if (found.slot == NULL)
		return;
	rules_sbd_name_message(ctx, p, &found);
	rules_sbd_offer_clear(ctx, p, &found, here);
	if (p->cause != PROBLEM_NO_CAUSE)
		rules_sbd_offer_clear(ctx, &ctx->items[rules_root(ctx, p->cause)], &found, here);
}

void sbd_explain_slots(struct rule_context *ctx)
{
	if (fencing_sbd_find_tools(ctx->cluster->snapshot) == NULL)
		return;
	for (size_t i = 0; i < ctx->count; i++) {
		struct problem *p = &ctx->items[i];
		if (p->id == PROBLEM_PACEMAKER_NOT_RUNNING_HERE)
			rules_sbd_explain_here(ctx, p);
		else if (p->id == PROBLEM_NODE_OFFLINE || p->id == PROBLEM_NODE_PENDING_LONG)
			rules_sbd_explain_node(ctx, p);
	}
}
