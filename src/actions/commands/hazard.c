/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns when a configuration change removes a safeguard, such as a resource's only monitor. */

#include "actions/commands/hazard.h"

#include <string.h>

#include "actions/commands/lookup.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib_option.h"
#include "model/fencing.h"
#include "model/tri.h"

static const struct {
	enum step_change_kind kind;
	const char *name;
	const char *value; /* "true" and "false" stand for all their spellings */
	const char *warning;
} values[] = {
	{ CHANGE_PROPERTY, "no-quorum-policy", "ignore",
	  "a partition without quorum will keep running resources and can fence the others" },
	{ CHANGE_PROPERTY, "startup-fencing", "false",
	  "a node that is unseen at startup will not be fenced, and may still be running "
	  "resources" },
	{ CHANGE_PROPERTY, "enable-startup-probes", "false",
	  "Pacemaker will not check whether a resource is already running before it starts it" },
	{ CHANGE_PROPERTY, "enable-acl", "true",
	  "users other than root and hacluster will lose all access that no ACL grants" },
	{ CHANGE_PROPERTY, "stop-all-resources", "true",
	  "no resource will run until you reset stop-all-resources" },
	{ CHANGE_META, "requires", "nothing",
	  "the resource can start without quorum, and before a lost node is fenced" },
	{ CHANGE_META, "requires", "quorum",
	  "the resource can start before a lost node is fenced" },
};

static bool hazard_is_value(const char *value, const char *listed)
{
	if (value == NULL)
		return false;
	return value_tri(listed) == TRI_UNKNOWN ? value_same(value, listed)
						: value_tri(value) == value_tri(listed);
}

static const struct cib_constraint *hazard_constraint(const struct cib *cib, const char *id)
{
	return cib == NULL ? NULL : FIND_BY(cib->constraints, cib->constraint_count, id, id);
}

bool hazard_risks_data(const struct cluster *cluster, const struct step_change *change)
{
	if (change->kind != CHANGE_UNCONSTRAIN)
		return false;
	const struct cib_constraint *c = hazard_constraint(cluster->cib, change->name);
	return cib_is_drbd_fence(change->name) || (c != NULL && c->kind == CIB_TICKET);
}

static void hazard_warn_constraint(struct plan *plan, const struct cib_constraint *c)
{
	if (cib_is_drbd_fence(c->id))
		plan_warn(plan,
			  "DATA LOSS: DRBD set %s because a peer's data is outdated, and removes "
			  "it after the resync; without it, that peer can be promoted",
			  c->id);
	else if (c->kind == CIB_TICKET)
		plan_warn(plan,
			  "DATA LOSS: without %s, its resources can run at this site while another "
			  "site holds ticket %s",
			  c->id, text_or(c->ticket, ""));
	else if (c->kind == CIB_ORDER && cib_is_mandatory(c->score))
		plan_warn(plan,
			  "without %s, its resources can start and stop in any order, which the "
			  "preview cannot show",
			  c->id);
	else if (c->kind == CIB_COLOCATION && pcmk_infinity(text_or(c->score, "INFINITY")) != 0)
		plan_warn(plan, "without %s, its resources can end up %s at the next failover",
			  c->id,
			  value_score(c->score) < 0 ? "on the same node" : "on different nodes");
}

static bool hazard_is_monitor(const struct cib_pairs *attributes)
{
	return same_text(cib_value(attributes, "name"), "monitor") &&
	       value_ms(cib_value(attributes, "interval"), 0) > 0 &&
	       value_tri(cib_value(attributes, "enabled")) != TRI_FALSE &&
	       value_role(cib_value(attributes, "role")) != PCMK_ROLE_STOPPED;
}

/* Whether another operation than `op` monitors the same role. */
static bool hazard_has_other_monitor(const struct cib_resource *r, const struct cib_operation *op)
{
	for (size_t i = 0; i < r->operation_count; i++) {
		const struct cib_operation *other = &r->operations[i];
		if (other != op && hazard_is_monitor(&other->attributes) &&
		    value_is_promoted(other->role) == value_is_promoted(op->role))
			return true;
	}
	return false;
}

static void hazard_warn_operation(struct plan *plan, const struct cib_resource *r,
				  const struct step_change *change)
{
	const struct cib_operation *op = cib_operation_find(r, change->name);
	const struct cib_pairs *after = &change->attributes;
	const char *on_fail = cib_value(after, "on-fail");
	bool was_monitor = op != NULL && hazard_is_monitor(&op->attributes);
	if (was_monitor && !hazard_has_other_monitor(r, op) &&
	    (!hazard_is_monitor(after) ||
	     value_is_promoted(cib_value(after, "role")) != value_is_promoted(op->role)))
		plan_warn(plan,
			  "Pacemaker will not detect failures of %s%s: this is its only monitor",
			  change->entity,
			  value_is_promoted(op->role) ? " in the Promoted role" : "");
	if (on_fail == NULL || (op != NULL && same_text(op->on_fail, on_fail)))
		return;
	if (same_text(cib_value(after, "name"), "stop") && !text_is_choice("fence|block", on_fail))
		plan_warn(plan,
			  "after a failed stop, %s can start on another node while it is still "
			  "running",
			  change->entity);
	else if (strcmp(on_fail, "ignore") == 0)
		plan_warn(plan, "Pacemaker will not recover %s when this operation fails",
			  change->entity);
	else if (strcmp(on_fail, "fence") == 0)
		plan_note_add(plan, "a single failure of this operation will get the node fenced");
}

static void hazard_warn_watchdog(struct plan *plan, const struct cib *cib,
				 const struct step_change *change)
{
	const char *old = cib_property(cib, change->name);
	if (value_ms(text_or(change->value, "0"), -1) != 0)
		plan_warn(plan,
			  "%s must exceed SBD_WATCHDOG_TIMEOUT on every node, or Pacemaker exits "
			  "there",
			  change->name);
	else if (value_ms(text_or(old, "0"), -1) != 0)
		plan_warn(plan,
			  "this turns off watchdog fencing: if no fence device can fence a lost "
			  "node, its resources will not be recovered");
}

/* Warns of losing a value that describes the cluster, rather than configuring it. */
static void hazard_warn_description(struct plan *plan, const struct cib *cib,
				    const struct step_change *change)
{
	const char *old = cib_property(cib, change->name);
	if (same_or_any(old, change->value))
		return;
	if (strcmp(change->name, "cluster-name") == 0)
		plan_warn(plan,
			  "rules, agents and tools that read cluster-name will no longer find %s; "
			  "corosync.conf is not changed",
			  old);
	else if (strcmp(change->name, "have-watchdog") == 0 && value_true(old) &&
		 !value_true(change->value))
		plan_warn(plan, "unless have-watchdog is true, the scheduler does not count on "
				"watchdog fencing by SBD");
}

void hazard_warn(struct plan *plan, const struct cluster *cluster, const struct step_change *change)
{
	for (size_t i = 0; i < ARRAY_SIZE(values); i++) {
		if (step_change_is(change, values[i].kind, NULL, values[i].name) &&
		    hazard_is_value(change->value, values[i].value))
			plan_warn(plan, "with %s=%s, %s", change->name, change->value,
				  values[i].warning);
	}
	if (change->kind == CHANGE_PROPERTY &&
	    strcmp(cib_option_current(change->name), "fencing-watchdog-timeout") == 0)
		hazard_warn_watchdog(plan, cluster->cib, change);
	if (change->kind == CHANGE_PROPERTY)
		hazard_warn_description(plan, cluster->cib, change);
	if (change->kind == CHANGE_NODE_ATTRIBUTE &&
	    (cib_is_agents(change->name) || text_has_prefix(change->name, "master-")))
		plan_warn(plan,
			  "a resource agent maintains %s to decide which node may be promoted; a "
			  "wrong value can promote stale data",
			  change->name);
	const struct cib_constraint *c = change->kind == CHANGE_UNCONSTRAIN
						 ? hazard_constraint(cluster->cib, change->name)
						 : NULL;
	if (c != NULL)
		hazard_warn_constraint(plan, c);
	if (change->kind == CHANGE_PACEMAKER && change->on &&
	    fencing_was_skipped(cluster, change->entity))
		plan_warn(plan,
			  "%s was not fenced: unless it has rebooted, resources may still run "
			  "there, and Pacemaker may then restart or stop them on all nodes",
			  change->entity);
	if (change->kind == CHANGE_OPERATION)
		hazard_warn_operation(plan, lookup_cib(cluster, change->entity), change);
}
