/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Plans the cibadmin steps that create or delete constraints, such as cli-ban-web-on-node1. */

#include "actions/commands/constraints.h"

#include <string.h>

#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/setting_check.h"
#include "actions/commands/settings.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/text.h"
#include "model/names.h"
#include "model/pacemaker.h"

#define FOREIGN "it replaces a constraint that crm_resource did not create"

const struct cib_constraint *constraint_find(const struct cluster *cluster, const char *id)
{
	const struct cib *cib = cluster->cib;
	return cib == NULL ? NULL : FIND_BY(cib->constraints, cib->constraint_count, id, id);
}

/* The id of a part as crm_resource writes it, which recognises its own constraint by that. */
static const char *constraint_part_id(struct plan *plan, const struct cib_constraint *c,
				      const char *of_ban, const char *of_preference)
{
	return text_has_prefix(c->id, PREFER)
		       ? arena_printf(plan->arena, PREFER "%s-%s", of_preference, c->resource)
		       : arena_printf(plan->arena, "%s-%s", c->id, of_ban);
}

static void constraint_append_rule(struct plan *plan, struct bytes *xml,
				   const struct cib_constraint *c)
{
	bytes_append_string(xml, "><rule boolean-op=\"and\"");
	cib_xml_attribute(xml, "id", constraint_part_id(plan, c, "rule", "rule"));
	cib_xml_attribute(xml, "score", c->score);
	bytes_append_string(xml, "><expression attribute=\"#uname\" operation=\"eq\" "
				 "type=\"string\"");
	cib_xml_attribute(xml, "id", constraint_part_id(plan, c, "expr", "expr"));
	cib_xml_attribute(xml, "value", c->node);
	bytes_append_string(xml, "/>");
	if (c->expires.text != NULL) {
		bytes_append_string(xml, "<date_expression operation=\"lt\"");
		cib_xml_attribute(xml, "id",
				  constraint_part_id(plan, c, "lifetime", "lifetime-end"));
		cib_xml_attribute(xml, "end", c->expires.text);
		bytes_append_string(xml, "/>");
	}
	bytes_append_string(xml, "</rule></rsc_location>");
}

/* Returns the XML of a constraint, or NULL if it has parts that crm_resource does not write. */
static const char *constraint_xml(struct plan *plan, const struct cib_constraint *c)
{
	struct bytes xml = { 0 };
	if (c->kind != CIB_LOCATION || c->set_count > 0 || c->node == NULL || c->resource == NULL ||
	    c->score == NULL || c->rule_count > 1)
		return NULL;
	bytes_append_string(&xml, "<rsc_location");
	cib_xml_attribute(&xml, "id", c->id);
	cib_xml_attribute(&xml, "rsc", c->resource);
	cib_xml_attribute(&xml, "role", c->role);
	if (c->rule_count > 0) {
		constraint_append_rule(plan, &xml, c);
	} else {
		cib_xml_attribute(&xml, "node", c->node);
		cib_xml_attribute(&xml, "score", c->score);
		bytes_append_string(&xml, "/>");
	}
	return arena_take(plan->arena, &xml);
}

static const char *constraint_only_id(struct plan *plan, enum cib_constraint_kind kind,
				      const char *id)
{
	struct bytes xml = { 0 };
	bytes_printf(&xml, "<rsc_%s", cib_constraint_kind_name(kind));
	cib_xml_attribute(&xml, "id", id);
	bytes_append_string(&xml, "/>");
	return option_word(plan, "xml-text", arena_take(plan->arena, &xml));
}

struct step_change constraint_change(const struct cib_constraint *c)
{
	return (struct step_change){
		.kind = value_score(c->score) < 0 ? CHANGE_BAN : CHANGE_PREFER,
		.entity = c->resource,
		.name = c->id,
		.value = c->node,
		.promoted = value_is_promoted(c->role),
		.expires = c->expires.text != NULL,
		.as_xml = true,
	};
}

static void constraint_undo_by(struct plan *plan, struct step *step, const char *how,
			       const struct cib_constraint *c)
{
	const char *xml = constraint_xml(plan, c);
	const struct step_change change = constraint_change(c);
	if (xml == NULL)
		step->undo_reason = FOREIGN;
	else
		plan_undo_tool(plan, step,
			       arena_printf(plan->arena, "restore constraint %s", c->id), &change,
			       "cibadmin", how, "--scope=constraints",
			       option_word(plan, "xml-text", xml), NULL);
}

void constraint_undo(struct plan *plan, struct step *step, const char *id,
		     const struct cib_constraint *earlier)
{
	const struct step_change removal = { .kind = CHANGE_UNCONSTRAIN, .name = id };
	if (earlier != NULL)
		constraint_undo_by(plan, step, "--replace", earlier);
	else
		plan_undo_tool(plan, step, arena_printf(plan->arena, "remove constraint %s", id),
			       &removal, "cibadmin", "--delete", "--scope=constraints",
			       constraint_only_id(plan, CIB_LOCATION, id), NULL);
}

void constraint_undo_clear(struct plan *plan, struct step *step, const struct cib_constraint *c)
{
	if (c != NULL)
		constraint_undo_by(plan, step, "--create", c);
}

struct step *constraint_write(struct plan *plan, const char *text, const struct cib_constraint *c,
			      const struct cib_constraint *earlier)
{
	struct step *step =
		plan_tool(plan, text, "cibadmin", earlier == NULL ? "--create" : "--replace",
			  "--scope=constraints",
			  option_word(plan, "xml-text", constraint_xml(plan, c)), NULL);
	const struct step_change change = constraint_change(c);
	plan_set_change(step, &change, plan->arena);
	constraint_undo(plan, step, c->id, earlier);
	return step;
}

/* Adds a step that removes the constraint `id`, whatever that contains by then. It has no undo yet. */
static struct step *constraint_clear(struct plan *plan, enum cib_constraint_kind kind,
				     const char *id)
{
	const struct step_change removal = { .kind = CHANGE_UNCONSTRAIN, .name = id };
	struct step *step = plan_tool(plan, arena_printf(plan->arena, "remove constraint %s", id),
				      "cibadmin", "--delete", "--scope=constraints",
				      constraint_only_id(plan, kind, id), NULL);
	plan_set_change(step, &removal, plan->arena);
	return step;
}

struct step *constraint_delete(struct plan *plan, const struct cib_constraint *c)
{
	struct step *step = constraint_clear(plan, c->kind, c->id);
	constraint_undo_clear(plan, step, c);
	return step;
}

/* The ids of the leaves of a resource, without instance numbers, each once. */
static const char *const *constraint_leaves_of(const struct cluster *cluster, const char *id,
					       struct arena *arena)
{
	size_t index = lookup_resource_id(cluster, id);
	size_t first = index == CLUSTER_NONE ? index : lookup_first_leaf(cluster, index);
	size_t room = 0;
	for (size_t i = first; i != CLUSTER_NONE; i = lookup_next_leaf(cluster, index, i))
		room++;
	const char **names = arena_array(arena, room + 1, sizeof(*names));
	size_t count = 0;
	for (size_t i = first; i != CLUSTER_NONE; i = lookup_next_leaf(cluster, index, i)) {
		const char *leaf = cluster->resources[i].pcmk->id;
		if (leaf != NULL)
			place_set_add(names, &count,
				      arena_strndup(arena, leaf, name_base_len(leaf)));
	}
	return names;
}

void constraint_undo_move(struct plan *plan, struct step *step, const char *text,
			  const struct cib_constraint *preference)
{
	const struct step_change change = constraint_change(preference);
	plan_undo_tool(plan, step, text, &change, "cibadmin", "--create", "--scope=constraints",
		       option_word(plan, "xml-text", constraint_xml(plan, preference)), NULL);
	constraint_undo(plan, step, preference->id, NULL);
}

bool constraint_is_sticky(const struct cluster *cluster, const char *id)
{
	const size_t index = lookup_resource_id(cluster, id);
	if (index == CLUSTER_NONE || cluster_is_promotable(cluster, index))
		return false;
	const size_t end = pcmk_subtree_end(cluster->pacemaker, index);
	for (size_t i = index; i < end; i++) {
		const struct cib_resource *r = cluster->resources[i].cib;
		if (pcmk_infinity(cib_meta(r, "resource-stickiness")) > 0)
			return true;
	}
	return false;
}

/* The node that a sticky resource must be banned from to get `there`, or NULL. If it cannot run
 * there, a ban would send it to a third node. */
static const char *constraint_find_stuck(const struct cluster *cluster,
					 const struct condition *there, struct arena *arena)
{
	const struct cluster_node *to = cluster_node_find(cluster, there->place);
	struct place_set nodes;
	if (!there->wanted || to == NULL || to->pcmk == NULL || lookup_hindrance(to) != NULL ||
	    !constraint_is_sticky(cluster, there->name))
		return NULL;
	lookup_nodes(cluster, lookup_resource_id(cluster, there->name), false, arena, &nodes);
	if (nodes.count != 1 || place_set_has(&nodes, to->name))
		return NULL;
	return arena_strdup(arena, nodes.names[0]);
}

void constraint_await(struct plan *plan, const struct cluster *cluster,
		      const struct condition *there)
{
	char text[512];
	const char *wait = arena_printf(plan->arena, "wait until %s",
					condition_text(there, text, sizeof(text)));
	const char *from = constraint_find_stuck(cluster, there, plan->arena);
	const struct cib_constraint ban = {
		.id = arena_printf(plan->arena, BAN "%s-on-%s", there->name, text_or(from, "")),
		.kind = CIB_LOCATION,
		.resource = there->name,
		.role = "Started",
		.node = from,
		.score = "-INFINITY",
	};
	if (from == NULL || constraint_find(cluster, ban.id) != NULL) {
		plan_wait(plan, wait, there, 0);
		return;
	}
	constraint_write(plan,
			 arena_printf(plan->arena, "ban %s from %s (resource-stickiness=INFINITY)",
				      there->name, from),
			 &ban, NULL);
	/* The ban is removed even if the move fails. */
	struct step *step = plan_wait(plan, wait, there, 0);
	step->go_on = step->needed = true;
	constraint_clear(plan, CIB_LOCATION, ban.id)->settles = 2;
}

struct step *constraint_clear_when(struct plan *plan, const struct cluster *cluster,
				   const struct condition *there, const char *id)
{
	constraint_await(plan, cluster, there);
	struct step *step = constraint_clear(plan, CIB_LOCATION, id);
	step->stay = constraint_leaves_of(cluster, there->name, plan->arena);
	step->may_start = there->as_promoted;
	step->kept = arena_printf(plan->arena, "constraint %s is kept", id);
	step->until = (struct condition){ .kind = CONDITION_CONSTRAINT,
					  .name = arena_strdup(plan->arena, id) };
	return step;
}

bool constraint_is_override(const char *id)
{
	return text_has_prefix_of(PREFER "|" BAN, id);
}

static bool constraint_can_delete(const struct command_input *input, struct error *err)
{
	const struct cib *cib = input->cluster->cib;
	const char *id = input->values[0];
	if (!setting_check_cib(input->cluster, err))
		return false;
	if (constraint_find(input->cluster, id) != NULL)
		return true;
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const char *const other[] = { cib->constraints[i].id, NULL };
		if (text_nearest(id, other) != NULL)
			return error_set(err, "constraint %s not found; did you mean %s?", id,
					 other[0]);
	}
	return error_set(err, "constraint %s not found; holter config constraints lists them", id);
}

/* Its undo restores the constraint as the CIB has it, with its sets and rules. */
static bool constraint_plan_delete(const struct command_input *input, struct plan *plan,
				   struct error *err)
{
	const struct cib_constraint *c = constraint_find(input->cluster, input->values[0]);
	if (c == NULL)
		return error_set(err, "constraint %s not found", input->values[0]);
	struct step_change undo = { .kind = CHANGE_CONSTRAIN, .name = c->id };
	plan_summarize(plan, ACTION_DELETE, "%s constraint %s", cib_constraint_kind_name(c->kind),
		       c->id);
	struct step *step = constraint_clear(plan, c->kind, c->id);
	if (strstr(c->xml, CIB_MASK) != NULL) {
		step->undo_reason = "the constraint has a secret, which holter does not store";
		return true;
	}
	if (constraint_is_override(c->id) && c->resource != NULL && c->node != NULL)
		undo = constraint_change(c);
	plan_undo_tool(plan, step, arena_printf(plan->arena, "restore constraint %s", c->id), &undo,
		       "cibadmin", "--create", "--scope=constraints",
		       option_word(plan, "xml-text", c->xml), NULL);
	return true;
}

static const struct command commands[] = {
	{
		.name = "delete-constraint",
		.synonyms = "remove constraint|location|colocation|order",
		.letters = "d",
		.help = "Delete a location, colocation, order or ticket constraint",
		.arguments = { { .kind = ARGUMENT_CONSTRAINT } },
		.risk = RISK_DATA,
		.killable = true,
		.applies = constraint_can_delete,
		.plan = constraint_plan_delete,
	},
};

const struct command_family constraint_commands = { commands, ARRAY_SIZE(commands) };
