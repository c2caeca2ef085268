/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rates how risky a plan is, adds its warnings, and sets the outcome to verify afterward. */

#include "actions/commands/assess.h"

#include <string.h>

#include "actions/commands/hazard.h"
#include "actions/commands/lookup.h"
#include "actions/commands/resource_meta.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* Pacemaker stops every resource of the node first, and a database may take minutes for that. */
#define STOP_SLACK_MS ((int64_t)120000)

#define UNMONITORED \
	"Pacemaker has not monitored these resources during maintenance; it will now restart any " \
	"that failed, which the preview cannot show"

static bool assess_is_running(const struct cluster *cluster, const char *id)
{
	const struct condition running = { .kind = CONDITION_RUNNING, .name = id };
	return condition_judge(cluster, &running) != TRI_FALSE;
}

static bool assess_is_fencing(const struct step_change *change)
{
	return change->kind == CHANGE_PROPERTY &&
	       text_is_choice("fencing-enabled|stonith-enabled", change->name);
}

/* The value that a cluster property has after a change. */
static const char *assess_property(const struct cluster *cluster, const struct step_change *change,
				   const char *name)
{
	if (strcmp(change->name, name) == 0)
		return change->value;
	return cib_property(cluster->cib, name);
}

/* Whether fencing is enabled after the change. The property's new name applies if Pacemaker knows it, then its old name, then the default. */
static bool assess_enables_fencing(const struct cluster *cluster, const struct step_change *change)
{
	const char *value = NULL;
	if (cluster->cib == NULL ||
	    cib_options_are_renamed(cib_features(cluster->cib->feature_set)))
		value = assess_property(cluster, change, "fencing-enabled");
	return value_tri(text_or(value, assess_property(cluster, change, "stonith-enabled"))) !=
	       TRI_FALSE;
}

/* Where the resource of a PREFER or BAN is meant to be. */
static struct condition assess_placement(const struct step_change *change)
{
	return (struct condition){ .kind = CONDITION_ON_NODE,
				   .name = change->entity,
				   .place = change->value,
				   .wanted = change->kind == CHANGE_PREFER,
				   .as_promoted = change->promoted };
}

/* Whether the resource of a PREFER or BAN has the constrained role anywhere. */
static bool assess_is_placed(const struct cluster *cluster, const struct step_change *change,
			     struct arena *arena)
{
	size_t index = lookup_resource_id(cluster, change->entity);
	struct place_set nodes = { 0 };
	if (index != CLUSTER_NONE)
		lookup_nodes(cluster, index, change->promoted, arena, &nodes);
	return nodes.count > 0;
}

/* Risk. */

static bool assess_meta_can_stop(const struct step_change *change)
{
	if (text_is_choice("is-managed|maintenance", change->name))
		return false;
	if (strcmp(change->name, "target-role") != 0)
		return true;
	enum pcmk_role role = value_role(change->value);
	return role == PCMK_ROLE_STOPPED || role == PCMK_ROLE_UNPROMOTED;
}

static enum risk assess_stops_if(bool stops)
{
	return stops ? RISK_STOPS : RISK_LOW;
}

static enum risk assess_constraint_risk(const struct plan *plan, const struct cluster *cluster,
					const struct step_change *change)
{
	const struct condition wanted = assess_placement(change);
	int8_t holds = condition_judge(cluster, &wanted);
	return assess_stops_if(
		holds == TRI_UNKNOWN ||
		(holds == TRI_FALSE && assess_is_placed(cluster, change, plan->arena)));
}

static enum risk assess_risk(const struct plan *plan, const struct cluster *cluster,
			     const struct step_change *change)
{
	if (hazard_risks_data(cluster, change))
		return RISK_DATA;
	switch (change->kind) {
	case CHANGE_OTHER:
	case CHANGE_SERVICE: return plan->risk;
	case CHANGE_PROPERTY:
		return assess_stops_if(assess_is_fencing(change) &&
				       !assess_enables_fencing(cluster, change));
	case CHANGE_NODE_ATTRIBUTE:
		return assess_stops_if(strcmp(change->name, "standby") == 0 &&
				       value_true(change->value));
	case CHANGE_META:
		return assess_stops_if(assess_meta_can_stop(change) &&
				       assess_is_running(cluster, change->entity));
	case CHANGE_PARAMETER: return assess_stops_if(assess_is_running(cluster, change->entity));
	case CHANGE_PREFER:
	case CHANGE_BAN: return assess_constraint_risk(plan, cluster, change);
	/* Tickets exist to keep two sites from running the same resources. */
	case CHANGE_TICKET: return change->on ? RISK_DATA : RISK_STOPS;
	case CHANGE_TICKET_STANDBY: return assess_stops_if(change->on);
	case CHANGE_PACEMAKER:
	case CHANGE_FRONTEND: return assess_stops_if(!change->on);
	case CHANGE_OPERATION:
	case CHANGE_CONSTRAIN:
	case CHANGE_UNCONSTRAIN:
	case CHANGE_SERVER_STATE:
	case CHANGE_SERVER_HEALTH:
	case CHANGE_SERVER_WEIGHT: return RISK_LOW;
	}
	return RISK_STOPS;
}

/* Warnings and the expected outcome. */

static void assess_expect(struct plan *plan, const struct condition *condition)
{
	if (plan_find_expected(plan, condition) == NULL)
		plan_expect(plan, condition);
}

static void assess_expect_flag(struct plan *plan, enum condition_kind kind, const char *name,
			       bool wanted)
{
	assess_expect(plan, &(struct condition){ .kind = kind, .name = name, .wanted = wanted });
}

/* Nothing was monitored during the maintenance of the cluster, or of this node: expects that nothing died meanwhile. */
static void assess_maintenance_end(struct plan *plan, const struct cluster *cluster,
				   const char *node)
{
	struct condition well = { .kind = CONDITION_WELL, .place = node, .since_ms = -1 };
	const struct pacemaker *pacemaker = cluster->pacemaker;
	/* By the cluster's clock, from which this host's may differ. */
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->failure_count; i++) {
		if (pacemaker->failures[i].last_change.ms > well.since_ms)
			well.since_ms = pacemaker->failures[i].last_change.ms;
	}
	plan->unseen = true;
	plan_note_add(plan, UNMONITORED);
	assess_expect(plan, &well);
}

static void assess_fencing(struct plan *plan, const struct cluster *cluster, bool on)
{
	assess_expect_flag(plan, CONDITION_FENCING, NULL, on);
	if (!on)
		plan_warn(plan, "without fencing, a lost node can keep writing while other nodes "
				"take over its resources");
	else if (!cluster_can_fence(cluster))
		plan_warn(plan, "no fence device is configured: Pacemaker will not manage any "
				"resources until you add one");
}

static void assess_maintenance_mode(struct plan *plan, const struct cluster *cluster, bool on)
{
	assess_expect_flag(plan, CONDITION_MAINTENANCE_MODE, NULL, on);
	if (on)
		plan->lasting = "Nothing will be recovered: a failed service stays down until you "
				"end maintenance";
	else
		assess_maintenance_end(plan, cluster, NULL);
}

/* Expects that the configuration has the value of a change. */
static void assess_expect_stored(struct plan *plan, const struct cluster *cluster,
				 enum condition_kind kind, const struct step_change *change)
{
	const struct condition stored = {
		.kind = kind, .name = change->entity, .place = change->name, .value = change->value
	};
	if (cluster->cib != NULL)
		assess_expect(plan, &stored);
}

static void assess_node_attribute(struct plan *plan, const struct cluster *cluster,
				  const struct step_change *change)
{
	const char *node = change->entity;
	bool on = false;
	if (!text_is_choice("standby|maintenance", change->name)) {
		assess_expect_stored(plan, cluster, CONDITION_NODE_ATTRIBUTE, change);
		return;
	}
	/* A plan may set both the permanent and the transient attribute; either one is enough. */
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step_change_overlaps(change, &step->change))
			on = on || value_true(step->change.value);
	}
	if (strcmp(change->name, "standby") == 0)
		assess_expect_flag(plan, CONDITION_STANDBY, node, on);
	if (strcmp(change->name, "maintenance") != 0)
		return;
	assess_expect_flag(plan, CONDITION_NODE_MAINTENANCE, node, on);
	if (on)
		plan->lasting = arena_printf(plan->arena,
					     "Nothing on %s will be recovered: what fails there "
					     "stays down until you end maintenance",
					     node);
	else
		assess_maintenance_end(plan, cluster, node);
}

/* The resource that a target-role is changed for: a member's own role is changed on behalf of its group or clone. */
static const char *assess_role_owner(const struct plan *plan, const struct cluster *cluster,
				     const char *id)
{
	if (lookup_is_within(cluster, id, plan->target))
		id = plan->target;
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step_change_is(&step->change, CHANGE_META, NULL, "target-role") &&
		    lookup_is_within(cluster, id, step->change.entity))
			id = step->change.entity;
	}
	return id;
}

static void assess_target_role(struct plan *plan, const struct cluster *cluster,
			       const struct step_change *change)
{
	const char *id = assess_role_owner(plan, cluster, change->entity);
	size_t index = lookup_resource_id(cluster, id);
	bool stops = value_role(change->value) == PCMK_ROLE_STOPPED;
	if (lookup_cib(cluster, id) != NULL)
		stops = resource_meta_is_stopped(cluster, id, plan);
	const struct condition expected = { .kind = stops ? CONDITION_STOPPED : CONDITION_RUNNING,
					    .name = id };
	struct error why;
	if (index == CLUSTER_NONE)
		return;
	if (resource_meta_is_left_alone(cluster, index, &why) &&
	    condition_judge(cluster, &expected) != TRI_TRUE)
		plan_warn(plan, "%s cannot %s yet: %s", id, stops ? "stop" : "start", why.text);
	else
		assess_expect(plan, &expected);
}

static void assess_resource_maintenance(struct plan *plan, const struct cluster *cluster,
					const struct step_change *change)
{
	const struct cib_resource *r = lookup_cib(cluster, change->entity);
	if (value_true(change->value)) {
		plan->lasting = arena_printf(plan->arena,
					     "%s will not be monitored or recovered: if it fails, "
					     "it stays down until you end maintenance",
					     lookup_is_within(cluster, change->entity, plan->target)
						     ? plan->target
						     : change->entity);
	} else if (value_true(cib_meta(r, "maintenance"))) {
		plan->unseen = true;
		plan_note_add(plan, UNMONITORED);
	}
}

static void assess_setting(struct plan *plan, const struct cluster *cluster,
			   const struct step_change *change)
{
	if (step_change_is(change, CHANGE_META, NULL, "maintenance"))
		assess_resource_maintenance(plan, cluster, change);
	if (step_change_is(change, CHANGE_META, NULL, "target-role"))
		assess_target_role(plan, cluster, change);
	else
		assess_expect_stored(
			plan, cluster,
			change->kind == CHANGE_META ? CONDITION_META : CONDITION_PARAMETER, change);
}

/* Expects each of these attributes of an operation whose value the change alters. */
static void assess_expect_altered(struct plan *plan, const struct cib_pairs *names,
				  const struct cib_pairs *before, const struct step_change *change)
{
	for (size_t i = 0; i < names->count; i++) {
		const char *name = names->items[i].name;
		const struct condition stored = { .kind = CONDITION_OPERATION,
						  .name = change->entity,
						  .operation = change->name,
						  .place = arena_strdup(plan->arena, name),
						  .value = cib_value(&change->attributes, name) };
		if (!same_or_none(cib_value(before, name), stored.value))
			assess_expect(plan, &stored);
	}
}

static void assess_operation(struct plan *plan, const struct cluster *cluster,
			     const struct step_change *change)
{
	const struct cib_operation *op =
		cib_operation_find(lookup_cib(cluster, change->entity), change->name);
	size_t known = plan->expected.count;
	if (op != NULL && change->attributes.count > 0) {
		assess_expect_altered(plan, &change->attributes, &op->attributes, change);
		assess_expect_altered(plan, &op->attributes, &op->attributes, change);
	}
	/* A command changes one attribute, and so does its undo unless the operation has changed since. */
	if (plan->expected.count > known + 1)
		plan_warn(plan,
			  "operation %s has been changed since; this overwrites %zu of its "
			  "attributes",
			  change->name, plan->expected.count - known);
	if (plan->expected.count == known)
		assess_expect(plan, &(struct condition){
					    .kind = CONDITION_OPERATION,
					    .name = change->entity,
					    .operation = change->name,
					    .place = "name",
					    .value = cib_value(&change->attributes, "name") });
}

static void assess_constraint(struct plan *plan, const struct cluster *cluster,
			      const struct step_change *change)
{
	const struct condition placed = assess_placement(change);
	assess_expect_flag(plan, CONDITION_CONSTRAINT, change->name, true);
	/* A stopped resource may be waiting for something else. */
	if (!change->expires && assess_is_placed(cluster, change, plan->arena))
		assess_expect(plan, &placed);
}

static void assess_outcome(struct plan *plan, const struct cluster *cluster,
			   const struct step *step)
{
	const struct step_change *change = &step->change;
	hazard_warn(plan, cluster, change);
	switch (change->kind) {
	case CHANGE_PROPERTY:
		if (assess_is_fencing(change))
			assess_fencing(plan, cluster, assess_enables_fencing(cluster, change));
		else if (strcmp(change->name, "maintenance-mode") == 0)
			assess_maintenance_mode(plan, cluster, value_true(change->value));
		else
			assess_expect_stored(plan, cluster, CONDITION_PROPERTY, change);
		break;
	case CHANGE_OPERATION: assess_operation(plan, cluster, change); break;
	case CHANGE_CONSTRAIN:
		assess_expect_flag(plan, CONDITION_CONSTRAINT, change->name, true);
		break;
	case CHANGE_NODE_ATTRIBUTE: assess_node_attribute(plan, cluster, change); break;
	case CHANGE_META:
	case CHANGE_PARAMETER: assess_setting(plan, cluster, change); break;
	case CHANGE_PREFER:
	case CHANGE_BAN: assess_constraint(plan, cluster, change); break;
	case CHANGE_UNCONSTRAIN:
		/* A step that may be skipped is verified only if it has run. */
		if (step->stay == NULL)
			assess_expect_flag(plan, CONDITION_CONSTRAINT, change->name, false);
		break;
	case CHANGE_TICKET:
		assess_expect_flag(plan, CONDITION_TICKET, change->entity, change->on);
		break;
	case CHANGE_TICKET_STANDBY:
		assess_expect_flag(plan, CONDITION_TICKET_STANDBY, change->entity, change->on);
		break;
	case CHANGE_PACEMAKER:
		assess_expect_flag(plan, CONDITION_ONLINE, change->entity, change->on);
		if (!change->on)
			plan->slack_ms = STOP_SLACK_MS;
		break;
	/* HAProxy's state is expected when the step is added, since waits between steps check it. */
	case CHANGE_SERVER_STATE:
	case CHANGE_SERVER_HEALTH:
	case CHANGE_SERVER_WEIGHT:
	case CHANGE_FRONTEND:
	case CHANGE_SERVICE:
	case CHANGE_OTHER: break;
	}
}

/* Whether a later step overrides this one. */
static bool assess_is_overridden(const struct plan *plan, size_t index)
{
	for (size_t i = index + 1; i < plan->steps.count; i++) {
		if (step_change_overlaps(&plan_step(plan, index)->change,
					 &plan_step(plan, i)->change))
			return true;
	}
	return false;
}

void assess_steps(struct plan *plan, size_t first, const struct cluster *cluster)
{
	enum risk highest = RISK_LOW;
	for (size_t i = first; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (step->kind == STEP_WAIT)
			continue;
		enum risk risk = assess_risk(plan, cluster, &step->change);
		if (risk > highest)
			highest = risk;
		if (step->kind == STEP_TOOL && !assess_is_overridden(plan, i))
			assess_outcome(plan, cluster, step);
	}
	plan->risk = highest;
}
