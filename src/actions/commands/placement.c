/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on where a resource runs: move, ban, clear. Each makes a constraint of Pacemaker's own naming
 * (cli-prefer-RESOURCE, cli-ban-RESOURCE-on-NODE) or takes such ones away; a move does both, one after the other. What an undo has to give back is
 * written again as it was, since no option of crm_resource gives an old role or end back. */

#include <stdio.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/constraints.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/settings.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "model/bundle.h"
#include "model/tri.h"

#include "base/text.h"

#define NO_CIB "constraints are unknown: the CIB is unavailable"

/* What is to be moved, banned or cleared. */
struct place_target {
	size_t index;
	const char *id;
	bool promotable;
	bool by_guest; /* a bundle's Promoted role, which only constraints on its guest nodes place */
	struct place_set nodes; /* where it is: its promoted instances, of a promotable clone */
	const char *successor; /* see struct application_node; its primary is banned as a whole */
};

static const char *find_successor(const struct cluster *cluster, size_t unit)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		for (size_t n = 0; a->unit == unit && n < a->node_count; n++) {
			if (a->nodes[n].successor != NULL)
				return a->nodes[n].successor;
		}
	}
	return NULL;
}

static bool find_target(const struct command_input *input, struct arena *arena,
			struct place_target *out, struct error *err)
{
	const struct cluster *cluster = input->cluster;
	size_t named = lookup_resource(cluster, input->values[0], err);
	if (named == CLUSTER_NONE)
		return false;
	out->index = lookup_outermost(cluster, named);
	const struct pcmk_resource *r = cluster->resources[out->index].pcmk;
	out->id = arena_strdup(arena, r->id);
	/* A ban takes the whole replica off its host. */
	out->by_guest = r->kind == PCMK_BUNDLE && strcmp(input->command->name, "move") == 0 &&
			cluster_is_promotable(cluster, out->index);
	out->promotable = r->promotable == TRI_TRUE || out->by_guest;
	lookup_nodes(cluster, out->index, out->promotable, arena, &out->nodes);
	out->successor = arena_strdup(arena, find_successor(cluster, out->index));
	return true;
}

/* Makes that the plan's target. */
static void aim(const struct command_input *input, struct plan *plan, struct place_target *target)
{
	find_target(input, plan->arena, target, NULL);
	size_t named = lookup_resource(input->cluster, input->values[0], NULL);
	plan->target = target->id;
	if (target->index != named)
		plan_note_add(plan, "%s is part of %s, which moves as a whole",
			      input->cluster->resources[named].pcmk->id, target->id);
}

/* "PT3600S" for a duration of ours; Pacemaker's own form stays. */
static bool lifetime_words(const struct command_input *input, struct plan *plan, const char **out,
			   struct error *err)
{
	static const char iso[] = "0123456789PYMWDTHS";
	const char *text = input->lifetime;
	int64_t ms;
	*out = NULL;
	if (text == NULL)
		return true;
	if (text[0] == 'P' && text[strspn(text, iso)] == '\0')
		*out = text;
	else if (num_duration_ms(text, &ms) && ms >= 1000)
		*out = arena_printf(plan->arena, "PT%lldS", (long long)(ms / 1000));
	return *out != NULL || error_set(err,
					 "expected a duration such as 30min, 2h or PT1H for "
					 "--lifetime, not '%s'",
					 text);
}

/* The node that it is to leave, or go to. */
static const char *find_node(const struct command_input *input, const struct place_target *target,
			     struct error *err)
{
	char on[256];
	if (input->values[1] != NULL) {
		const struct cluster_node *found =
			lookup_node(input->cluster, input->values[1], err);
		return found == NULL ? NULL : found->name;
	}
	if (target->nodes.count == 1)
		return target->nodes.names[0];
	if (target->nodes.count == 0)
		error_set(err, "%s is not %s on any node; specify a node", target->id,
			  target->promotable ? "promoted" : "running");
	else
		error_set(err, "%s is on %s; specify a node", target->id,
			  place_set_text(&target->nodes, on, sizeof(on)));
	return NULL;
}

/* The words of crm_resource that place the target. */
static const char *const *place_words(struct plan *plan, const char *how,
				      const struct place_target *target, const char *node,
				      const char *lifetime)
{
	const char **argv = arena_array(plan->arena, 7, sizeof(*argv));
	size_t n = 0;
	argv[n++] = "crm_resource";
	argv[n++] = how;
	argv[n++] = option_word(plan, "resource", target->id);
	argv[n++] = option_word(plan, "node", node);
	/* All versions know this word; --promoted came with 2.1. */
	if (target->promotable)
		argv[n++] = "--master";
	if (lifetime != NULL)
		argv[n++] = option_word(plan, "lifetime", lifetime);
	return argv;
}

/* A run of crm_resource that writes the constraint `left`, without an undo yet. */
static struct step *place_step(struct plan *plan, const char *text,
			       const struct place_target *target, const struct cib_constraint *left,
			       const char *lifetime)
{
	struct step_change change = constraint_change(left);
	struct step *step = plan_tool(plan, text, "crm_resource", NULL);
	change.expires = lifetime != NULL;
	change.lifetime = lifetime;
	change.as_xml = false;
	plan_set_change(step, &change, plan->arena);
	step->argv = place_words(plan, change.kind == CHANGE_BAN ? "--ban" : "--move", target,
				 left->node, lifetime);
	return step;
}

/* The constraint that is left, and its end. */
static void note_left(const struct command_input *input, struct plan *plan, const char *constraint)
{
	const struct condition there = { .kind = CONDITION_CONSTRAINT,
					 .name = constraint,
					 .wanted = true };
	if (input->lifetime == NULL)
		plan_note_add(plan, "constraint %s remains until you clear it", constraint);
	else
		plan_note_add(plan, "constraint %s expires automatically", constraint);
	plan_expect(plan, &there);
}

/* A run of crm_resource that leaves a constraint, and its undo. */
static struct step *leave(const struct command_input *input, struct plan *plan, const char *text,
			  const struct place_target *target, const struct cib_constraint *left,
			  const char *lifetime)
{
	struct step *step = place_step(plan, text, target, left, lifetime);
	if (input->cluster->cib == NULL)
		step->undo_reason = NO_CIB;
	else
		constraint_undo(plan, step, left->id, constraint_find(input->cluster, left->id));
	return step;
}

/* Whether a CIB may have the role "Promoted", which crm_resource has written since 2.1 whatever the CIB is. */
static bool knows_promoted(const struct cluster *cluster)
{
	int major;
	int minor;
	const char *schema = cluster->cib == NULL ? NULL : cluster->cib->schema;
	return schema == NULL || sscanf(schema, "pacemaker-%d.%d", &major, &minor) != 2 ||
	       major > 3 || (major == 3 && minor >= 7);
}

/* The constraint as crm_resource means it, for good. */
static struct cib_constraint make_constraint(const struct command_input *input,
					     const struct place_target *target, const char *id,
					     const char *node, const char *score)
{
	return (struct cib_constraint){
		.id = id,
		.kind = CIB_LOCATION,
		.resource = target->id,
		.role = !target->promotable              ? "Started"
			: knows_promoted(input->cluster) ? "Promoted"
							 : "Master",
		.node = target->by_guest
				? text_or(bundle_guest(input->cluster, target->index, node), node)
				: node,
		.score = score,
	};
}

/* Whether the constraint can be left only by us, since crm_resource fails; false with `err` where nobody can. */
static bool check_schema(const struct command_input *input, const struct place_target *target,
			 bool *by_us, struct error *err)
{
	/* For a bundle, crm_resource ignores --promoted. */
	*by_us = target->by_guest || (target->promotable && !knows_promoted(input->cluster));
	if (target->by_guest && input->lifetime != NULL)
		return error_set(err, "cannot use --lifetime for the Promoted role of a bundle");
	return !*by_us || input->lifetime == NULL ||
	       error_set(err,
			 "cannot use --lifetime: CIB schema %s does not support the Promoted role; "
			 "with Pacemaker 2.1 or later, run cibadmin --upgrade",
			 input->cluster->cib->schema);
}

static struct condition place_condition(const struct place_target *target, const char *node,
					bool wanted)
{
	return (struct condition){ .kind = CONDITION_ON_NODE,
				   .name = target->id,
				   .place = node,
				   .wanted = wanted,
				   .as_promoted = target->promotable };
}

/* A constraint may be there and change nothing, as where the node takes nothing or the resource is not managed. What runs
 * nowhere may wait for something else. */
static void expect_on(struct plan *plan, const struct place_target *target, const char *node,
		      bool wanted)
{
	const struct condition on = place_condition(target, node, wanted);
	if (target->nodes.count > 0)
		plan_expect(plan, &on);
}

/* Whether a move removes its constraint itself. One that runs nowhere needs it until it starts, and one that leaves several
 * places, or that crm_resource cannot move, would have no way back. */
static bool clears_itself(const struct command_input *input, const struct place_target *target,
			  bool by_us)
{
	enum pcmk_kind kind = input->cluster->resources[target->index].pcmk->kind;
	return strcmp(input->command->name, "move") == 0 && !input->keep &&
	       input->lifetime == NULL && (!by_us || target->by_guest) &&
	       input->cluster->cib != NULL && target->nodes.count == 1 &&
	       (target->promotable || kind != PCMK_CLONE);
}

/* The undo of a move whose constraint is gone: what that had replaced is there again, or the resource is moved back. */
static void undo_move(const struct command_input *input, struct plan *plan, struct step *step,
		      const struct place_target *target, const char *id,
		      const struct cib_constraint *earlier)
{
	const char *from = target->nodes.names[0];
	if (target->successor != NULL) {
		step->undo_reason = arena_printf(
			plan->arena, "%s can be moved back once the replica on %s is in sync again",
			target->id, from);
		return;
	}
	const struct step_change back = { .kind = CHANGE_PREFER,
					  .entity = target->id,
					  .name = arena_printf(plan->arena, PREFER "%s",
							       target->id),
					  .value = from,
					  .promoted = target->promotable };
	const char *text = arena_printf(plan->arena, "move %s back to %s", target->id, from);
	if (earlier == NULL && target->by_guest) {
		const struct cib_constraint preference =
			make_constraint(input, target, back.name, from, "INFINITY");
		constraint_undo_move(plan, step, text, &preference);
		return;
	}
	if (earlier == NULL)
		plan_undo_tool(plan, step, text, &back, "crm_resource", "--move",
			       option_word(plan, "resource", target->id),
			       option_word(plan, "node", from),
			       target->promotable ? "--master" : NULL, NULL);
	constraint_undo(plan, step, earlier == NULL ? back.name : id, NULL);
	constraint_undo_clear(plan, step, earlier);
}

/* Ends a move whose first step is `first`, and which has made the constraint `id`, perhaps in the place of an `earlier` one. */
static struct step *clear_after(const struct command_input *input, struct plan *plan,
				const struct place_target *target, size_t first,
				const struct condition *there, const char *id,
				const struct cib_constraint *earlier)
{
	struct step *step = constraint_clear_when(plan, input->cluster, there, id);
	step->settles = plan->steps.count - 1 - first;
	undo_move(input, plan, step, target, id, earlier);
	plan_note_add(plan,
		      "constraint %s is removed after the move, unless %s would then move back", id,
		      target->id);
	return step;
}

static const char *ban_id(const struct place_target *target, const char *node, struct arena *arena)
{
	return arena_printf(arena, BAN "%s-on-%s", target->id, node);
}

/* Whether a target could be moved there as well. */
static bool is_other(const struct cluster *cluster, const struct place_target *target,
		     const struct cluster_node *node, const char *chosen, struct arena *arena)
{
	return pacemaker_node_is_member(node->pcmk) && lookup_hindrance(node) == NULL &&
	       strcmp(node->name, chosen) != 0 && !place_set_has(&target->nodes, node->name) &&
	       constraint_find(cluster, ban_id(target, node->name, arena)) == NULL;
}

/* So many other nodes are compared with the chosen one. */
#define OTHERS_MAX 3

/* Adds what a move would be to other nodes, those first that have the least to do. */
static void add_others(const struct cluster *cluster, struct plan *plan, struct step *step,
		       const struct place_target *target, const char *chosen, const char *lifetime)
{
	struct plan_alternative *others = arena_array(plan->arena, OTHERS_MAX, sizeof(*others));
	int32_t running[OTHERS_MAX];
	size_t count = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (!is_other(cluster, target, node, chosen, plan->arena))
			continue;
		size_t at = count;
		while (at > 0 && running[at - 1] > node->pcmk->resources_running)
			at--;
		if (at == OTHERS_MAX)
			continue;
		count += count < OTHERS_MAX;
		for (size_t k = count - 1; k > at; k--) {
			running[k] = running[k - 1];
			others[k] = others[k - 1];
		}
		running[at] = node->pcmk->resources_running;
		others[at].node = arena_strdup(plan->arena, node->name);
	}
	for (size_t i = 0; i < count; i++)
		others[i].argv = place_words(plan, "--move", target, others[i].node, lifetime);
	step->others = others;
	step->other_count = count;
}

/* crm_resource writes a ban into the one that is there, which fails where one of them ends by itself and the other does
 * not. */
static void write_ban(const struct command_input *input, struct plan *plan,
		      const struct place_target *target, const char *text,
		      const struct cib_constraint *ban, const char *lifetime, bool by_us)
{
	static const struct cib_rule rule;
	const struct cib_constraint *earlier = constraint_find(input->cluster, ban->id);
	if (by_us || (earlier != NULL && lifetime == NULL)) {
		constraint_write(plan, text, ban, earlier);
		return;
	}
	if (earlier != NULL && earlier->rule_count == 0) {
		struct cib_constraint ending = *ban;
		ending.rules = &rule;
		ending.rule_count = 1;
		constraint_write(plan,
				 arena_printf(plan->arena,
					      "rewrite constraint %s with an expiration time",
					      ban->id),
				 &ending, earlier);
		place_step(plan, text, target, ban, lifetime);
		return;
	}
	struct step *step = leave(input, plan, text, target, ban, lifetime);
	/* The scheduler chooses a node, and there may be a better one. */
	if (strcmp(input->command->name, "move") == 0 && target->successor == NULL)
		add_others(input->cluster, plan, step, target, ban->node, lifetime);
}

static bool can_ban_from(const struct command_input *input, const struct place_target *target,
			 struct arena *arena, struct error *err)
{
	const char *node = find_node(input, target, err);
	if (node == NULL)
		return false;
	const char *id = ban_id(target, node, arena);
	const struct cib_constraint *earlier = constraint_find(input->cluster, id);
	return earlier == NULL || earlier->expires.text != NULL || input->lifetime != NULL ||
	       error_set(err, "%s is already banned from %s: %s", target->id, node, id);
}

static bool can_ban(const struct command_input *input, struct error *err)
{
	struct place_target target;
	struct arena *arena = arena_new();
	bool ok =
		find_target(input, arena, &target, err) && can_ban_from(input, &target, arena, err);
	arena_free(arena);
	return ok;
}

static bool plan_ban_from(const struct command_input *input, struct plan *plan,
			  const struct place_target *target, struct error *err)
{
	const char *lifetime;
	bool by_us;
	if (!lifetime_words(input, plan, &lifetime, err))
		return false;
	const char *node = arena_strdup(plan->arena, find_node(input, target, NULL));
	const char *id = ban_id(target, node, plan->arena);
	bool leads = place_set_has(&target->nodes, node);
	bool stops = leads && target->successor != NULL;
	struct place_target banned = *target;
	banned.promotable = target->promotable && !stops;
	if (!check_schema(input, &banned, &by_us, err))
		return false;
	const struct cib_constraint ban = make_constraint(input, &banned, id, node, "-INFINITY");
	plan_summarize(plan, ACTION_BAN, "%s from %s", target->id, node);
	const char *text = arena_printf(plan->arena, "ban %s from %s%s", target->id,
					banned.promotable ? "promotion on " : "", node);
	const struct condition there =
		place_condition(target, stops ? target->successor : node, stops);
	size_t first = plan->steps.count;
	write_ban(input, plan, &banned, text, &ban, lifetime, by_us);
	if (clears_itself(input, target, by_us))
		clear_after(input, plan, target, first, &there, id,
			    constraint_find(input->cluster, id));
	else
		note_left(input, plan, id);
	expect_on(plan, target, there.place, there.wanted);
	return true;
}

static bool plan_ban(const struct command_input *input, struct plan *plan, struct error *err)
{
	struct place_target target;
	aim(input, plan, &target);
	return plan_ban_from(input, plan, &target, err);
}

/* A preference takes the place of an earlier one, and of a ban from that node. */
static void write_preference(const struct command_input *input, struct plan *plan,
			     const struct place_target *target,
			     const struct cib_constraint *preference, const char *lifetime,
			     bool by_us)
{
	const struct cluster *cluster = input->cluster;
	const char *host = bundle_host(cluster, preference->node);
	const struct cib_constraint *ban =
		constraint_find(cluster, ban_id(target, host, plan->arena));
	const char *text = arena_printf(plan->arena, "move %s to %s", target->id, host);
	if (by_us) {
		if (ban != NULL)
			constraint_delete(plan, ban);
		constraint_write(plan, text, preference, constraint_find(cluster, preference->id));
		return;
	}
	struct step *step = leave(input, plan, text, target, preference, lifetime);
	constraint_undo_clear(plan, step, ban);
	if (target->nodes.count > 0 && !constraint_is_sticky(cluster, target->id))
		add_others(cluster, plan, step, target, preference->node, lifetime);
}

static bool can_move_to(const struct command_input *input, const struct place_target *target,
			struct error *err)
{
	const struct cluster_node *to = lookup_node(input->cluster, input->values[1], err);
	if (to == NULL)
		return false;
	char id[512];
	snprintf(id, sizeof(id), PREFER "%s", target->id);
	if (place_set_has(&target->nodes, to->name))
		return error_set(
			err, "%s is already %s %s%s", target->id,
			target->promotable ? "promoted on" : "on", to->name,
			constraint_find(input->cluster, id) == NULL
				? ""
				: "; use clear to remove the constraint from the earlier move");
	if (target->by_guest && bundle_guest(input->cluster, target->index, to->name) == NULL)
		return error_set(err, "%s has no replica on %s", target->id, to->name);
	return to->pcmk->type != PCMK_NODE_BUNDLE ||
	       error_set(err, "%s is a bundle node and runs only that bundle's resource", to->name);
}

static bool plan_move_to(const struct command_input *input, struct plan *plan,
			 const struct place_target *target, struct error *err)
{
	const char *lifetime;
	bool by_us;
	if (!lifetime_words(input, plan, &lifetime, err))
		return false;
	const struct cluster_node *to = cluster_node_find(input->cluster, input->values[1]);
	const char *node = arena_strdup(plan->arena, to->name);
	const char *id = arena_printf(plan->arena, PREFER "%s", target->id);
	const struct cib_constraint preference =
		make_constraint(input, target, id, node, "INFINITY");
	if (!check_schema(input, target, &by_us, err))
		return false;
	plan_summarize(plan, ACTION_MOVE, "%s to %s", target->id, node);
	const char *hindrance = lookup_hindrance(to);
	if (hindrance != NULL)
		plan_note_add(plan, "%s %s", node, hindrance);
	const struct condition there = place_condition(target, node, true);
	const struct cib_constraint *ban =
		constraint_find(input->cluster, ban_id(target, node, plan->arena));
	size_t first = plan->steps.count;
	write_preference(input, plan, target, &preference, lifetime, by_us);
	if (!clears_itself(input, target, by_us) && target->nodes.count > 0 &&
	    constraint_is_sticky(input->cluster, target->id))
		constraint_await(plan, input->cluster, &there);
	if (clears_itself(input, target, by_us))
		constraint_undo_clear(plan,
				      clear_after(input, plan, target, first, &there, id,
						  constraint_find(input->cluster, id)),
				      ban);
	else
		note_left(input, plan, id);
	expect_on(plan, target, node, true);
	return true;
}

/* Whether an undo takes this constraint away. */
static bool is_taken_back(const struct command_input *input, const char *id)
{
	const struct step_change removal = { .kind = CHANGE_UNCONSTRAIN, .name = id };
	for (size_t i = 0; i < input->earlier_count; i++) {
		if (step_change_overlaps(&removal, &input->earlier[i].change))
			return true;
	}
	return false;
}

/* The constraint that this move had made before it was interrupted, or NULL. */
static const struct cib_constraint *find_made(const struct command_input *input,
					      const struct place_target *target, const char *kind)
{
	const struct cib *cib = input->cluster->cib;
	if (input->earlier_count == 0 || !clears_itself(input, target, false))
		return NULL;
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (strncmp(c->id, kind, strlen(kind)) == 0 && same_text(c->resource, target->id) &&
		    c->node != NULL && is_taken_back(input, c->id))
			return c;
	}
	return NULL;
}

/* What is left of a move that was interrupted. */
static void plan_rest(const struct command_input *input, struct plan *plan,
		      const struct place_target *target, const struct cib_constraint *made)
{
	const char *node = arena_strdup(plan->arena, made->node);
	const struct condition there = place_condition(target, node, input->values[1] != NULL);
	constraint_undo_clear(plan, constraint_clear_when(plan, input->cluster, &there, made->id),
			      made);
	const struct cib_constraint *ban = find_made(input, target, BAN);
	if (ban != NULL && ban != made) /* that of a sticky resource */
		constraint_delete(plan, ban);
	plan_summarize(plan, ACTION_FINISH, "moving %s", target->id);
	plan_expect(plan, &there);
}

/* Several instances, none of which crm_resource moves to another place. */
static bool is_spread(const struct command_input *input, const struct place_target *target)
{
	enum pcmk_kind kind = input->cluster->resources[target->index].pcmk->kind;
	if (target->promotable || !pacemaker_has_instances(kind))
		return false;
	return target->nodes.count > 1 || (kind == PCMK_CLONE && input->values[1] != NULL);
}

/* What can only go to its successor is moved there by being moved away. */
static struct command_input move_input(const struct command_input *input,
				       const struct place_target *target)
{
	struct command_input away = *input;
	if (same_text(away.values[1], target->successor))
		away.values[1] = NULL;
	return away;
}

static bool can_move(const struct command_input *typed, struct error *err)
{
	struct place_target target;
	struct arena *arena = arena_new();
	bool ok = find_target(typed, arena, &target, err);
	const struct command_input moved = ok ? move_input(typed, &target) : *typed;
	const struct command_input *input = &moved;
	if (ok && is_spread(input, &target))
		ok = error_set(err,
			       "%s is running on several nodes; ban it from one of them instead",
			       target.id);
	else if (ok && find_made(input, &target, input->values[1] != NULL ? PREFER : BAN) == NULL)
		ok = input->values[1] != NULL ? can_move_to(input, &target, err)
					      : can_ban_from(input, &target, arena, err);
	arena_free(arena);
	return ok;
}

static bool plan_move(const struct command_input *typed, struct plan *plan, struct error *err)
{
	struct place_target target;
	aim(typed, plan, &target);
	const struct command_input moved = move_input(typed, &target);
	const struct command_input *input = &moved;
	const struct cib_constraint *made =
		find_made(input, &target, input->values[1] != NULL ? PREFER : BAN);
	if (made != NULL) {
		plan_rest(input, plan, &target, made);
		return true;
	}
	if (input->values[1] != NULL)
		return plan_move_to(input, plan, &target, err);
	if (!plan_ban_from(input, plan, &target, err))
		return false;
	plan_summarize(plan, ACTION_MOVE, "%s away from its current node", target.id);
	return true;
}

/* Whether a constraint is one that move or ban left for this resource, and of this node where one is named. */
static bool is_left_over(const struct cib_constraint *c, const char *id, const char *node)
{
	bool ours = strncmp(c->id, PREFER, strlen(PREFER)) == 0 ||
		    strncmp(c->id, BAN, strlen(BAN)) == 0;
	return ours && same_text(c->resource, id) && same_or_any(node, c->node);
}

static bool has_left_overs(const struct cluster *cluster, const char *id, const char *node)
{
	size_t i = 0;
	while (i < cluster->cib->constraint_count &&
	       !is_left_over(&cluster->cib->constraints[i], id, node))
		i++;
	return i < cluster->cib->constraint_count;
}

/* Whether Pacemaker knows the node that a constraint is of: crm_resource clears no others. */
static bool is_of_known_node(const struct cluster *cluster, const struct cib_constraint *c)
{
	return cluster_pacemaker_node(cluster, c->node) != NULL;
}

/* Notes what goes. Returns how many crm_resource takes away, which `step` is to give back; the others are a step each. */
static size_t clear_each(const struct command_input *input, struct plan *plan, const char *id,
			 const char *node, struct step *step)
{
	const struct cluster *cluster = input->cluster;
	size_t cleared = 0;
	for (size_t i = 0; i < cluster->cib->constraint_count; i++) {
		const struct cib_constraint *c = &cluster->cib->constraints[i];
		bool known = is_of_known_node(cluster, c);
		if (!is_left_over(c, id, node) || known != (step != NULL))
			continue;
		const struct condition gone = { .kind = CONDITION_CONSTRAINT,
						.name = arena_strdup(plan->arena, c->id) };
		plan_note_add(plan, "removes constraint %s (score %s on %s%s)", c->id,
			      text_or(c->score, "unknown"), text_or(c->node, "some nodes"),
			      known || c->node == NULL ? "" : ", which no longer exists");
		if (known)
			constraint_undo_clear(plan, step, c);
		else
			constraint_delete(plan, c);
		plan_expect(plan, &gone);
		cleared++;
	}
	return cleared;
}

/* Whose constraints are cleared: they may be of the resource itself or of what it is part of. */
static const char *whose_left_overs(const struct cluster *cluster, size_t index, const char *node)
{
	const char *id = cluster->resources[index].pcmk->id;
	return has_left_overs(cluster, id, node)
		       ? id
		       : cluster->resources[lookup_outermost(cluster, index)].pcmk->id;
}

static bool can_clear(const struct command_input *input, struct error *err)
{
	const struct cluster *cluster = input->cluster;
	size_t index = lookup_resource(cluster, input->values[0], err);
	const char *node = input->values[1];
	if (index == CLUSTER_NONE)
		return false;
	if (cluster->cib == NULL)
		return error_set(err, "constraints are unknown: the CIB is unavailable");
	const char *id = whose_left_overs(cluster, index, node);
	/* A node that has gone may have left some. */
	return has_left_overs(cluster, id, node) ||
	       ((node == NULL || lookup_node(cluster, node, err) != NULL) &&
		error_set(err, "%s has no move or ban constraints%s%s", id,
			  node == NULL ? "" : " on ", text_or(node, "")));
}

static bool plan_clear(const struct command_input *input, struct plan *plan,
		       UNUSED struct error *err)
{
	size_t index = lookup_resource(input->cluster, input->values[0], NULL);
	const char *node = input->values[1];
	const char *id = whose_left_overs(input->cluster, index, node);
	const char *resource = option_word(plan, "resource", id);
	const char *text = arena_printf(plan->arena, "remove the move and ban constraints of %s%s",
					id, arena_prefixed(plan->arena, " on ", node));
	struct step *step =
		node == NULL ? plan_tool(plan, text, "crm_resource", "--clear", resource, NULL)
			     : plan_tool(plan, text, "crm_resource", "--clear", resource,
					 option_word(plan, "node", node), NULL);
	step->call = (struct step_call){ STEP_CALL_CLEAR, arena_strdup(plan->arena, id),
					 arena_strdup(plan->arena, node) };
	if (clear_each(input, plan, id, node, step) == 0)
		plan->steps.count--;
	clear_each(input, plan, id, node, NULL);
	plan->target = arena_strdup(plan->arena, id);
	plan_summarize(plan, ACTION_CLEAR, "the move and ban constraints of %s", id);
	return true;
}

static const struct command commands[] = {
	{
		.name = "move",
		.synonyms = "failover|switchover|migrate|relocate|fail over|switch "
			    "over|switch|promote|takeover",
		.letters = "m",
		.help = "Move a resource to a node, or away from its current node",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_NODE, .optional = true } },
		.options = COMMAND_LIFETIME | COMMAND_KEEP,
		.letter_labels = "Move it away from its current node",
		.risk = RISK_STOPS,
		.killable = true,
		.applies = can_move,
		.plan = plan_move,
	},
	{
		.name = "ban",
		.synonyms = "avoid|avoids|exclude|keep off|demote",
		.letters = "b",
		.help = "Ban a resource from a node",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_NODE, .optional = true } },
		.options = COMMAND_LIFETIME,
		.letter_labels = "Ban it from its current node",
		.risk = RISK_STOPS,
		.killable = true,
		.applies = can_ban,
		.plan = plan_ban,
	},
	{
		.name = "clear",
		.synonyms = "unban|unmove|unmigrate|failback|fail back|move back|remove ban|remove "
			    "constraint",
		.letters = "c",
		.help = "Remove a resource's move and ban constraints",
		.arguments = { { .kind = ARGUMENT_RESOURCE },
			       { .kind = ARGUMENT_NODE, .optional = true } },
		.risk = RISK_LOW,
		.fixes = true,
		.killable = true,
		.applies = can_clear,
		.plan = plan_clear,
	},
};

const struct command_family placement_commands = { commands, ARRAY_SIZE(commands) };
