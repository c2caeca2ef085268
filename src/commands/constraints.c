/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "commands/constraints.h"

#include <string.h>

#include "base/bytes.h"
#include "base/find_text.h"
#include "base/text.h"
#include "commands/lookup.h"
#include "commands/settings.h"
#include "model/names.h"
#include "model/pacemaker.h"

#define FOREIGN "it replaces a constraint that crm_resource did not create"

const struct cib_constraint *constraint_find(const struct cluster *cluster, const char *id)
{
	const struct cib *cib = cluster->cib;
	return cib == NULL ? NULL : FIND_BY(cib->constraints, cib->constraint_count, id, id);
}

static void constraint_append_attribute(struct bytes *out, const char *name, const char *value)
{
	if (value == NULL)
		return;
	bytes_printf(out, " %s=\"", name);
	for (const char *c = value; *c != '\0'; c++) {
		if (strchr("&<>\"\n\t\r", *c) != NULL)
			bytes_printf(out, "&#%d;", *c);
		else
			bytes_append(out, c, 1);
	}
	bytes_append_string(out, "\"");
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
	constraint_append_attribute(xml, "id", constraint_part_id(plan, c, "rule", "rule"));
	constraint_append_attribute(xml, "score", c->score);
	bytes_append_string(xml, "><expression attribute=\"#uname\" operation=\"eq\" "
				 "type=\"string\"");
	constraint_append_attribute(xml, "id", constraint_part_id(plan, c, "expr", "expr"));
	constraint_append_attribute(xml, "value", c->node);
	bytes_append_string(xml, "/>");
	if (c->expires.text != NULL) {
		bytes_append_string(xml, "<date_expression operation=\"lt\"");
		constraint_append_attribute(
			xml, "id", constraint_part_id(plan, c, "lifetime", "lifetime-end"));
		constraint_append_attribute(xml, "end", c->expires.text);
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
	constraint_append_attribute(&xml, "id", c->id);
	constraint_append_attribute(&xml, "rsc", c->resource);
	constraint_append_attribute(&xml, "role", c->role);
	if (c->rule_count > 0) {
		constraint_append_rule(plan, &xml, c);
	} else {
		constraint_append_attribute(&xml, "node", c->node);
		constraint_append_attribute(&xml, "score", c->score);
		bytes_append_string(&xml, "/>");
	}
	return arena_take(plan->arena, &xml);
}

static const char *constraint_only_id(struct plan *plan, const char *id)
{
	struct bytes xml = { 0 };
	bytes_append_string(&xml, "<rsc_location");
	constraint_append_attribute(&xml, "id", id);
	bytes_append_string(&xml, "/>");
	return option_word(plan, "xml-text", arena_take(plan->arena, &xml));
}

struct step_change constraint_change(const struct cib_constraint *c)
{
	return (struct step_change){
		.kind = value_score(c->score) < 0 ? CHANGE_BAN : CHANGE_PREFER,
		.thing = c->resource,
		.name = c->id,
		.value = c->node,
		.promoted = value_is_promoted(c->role),
		.expires = c->expires.text != NULL,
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
			       constraint_only_id(plan, id), NULL);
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
static struct step *constraint_clear(struct plan *plan, const char *id)
{
	const struct step_change removal = { .kind = CHANGE_UNCONSTRAIN, .name = id };
	struct step *step =
		plan_tool(plan, arena_printf(plan->arena, "remove constraint %s", id), "cibadmin",
			  "--delete", "--scope=constraints", constraint_only_id(plan, id), NULL);
	plan_set_change(step, &removal, plan->arena);
	return step;
}

struct step *constraint_delete(struct plan *plan, const struct cib_constraint *c)
{
	struct step *step = constraint_clear(plan, c->id);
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

struct step *constraint_clear_when(struct plan *plan, const struct cluster *cluster,
				   const struct condition *there, const char *id)
{
	char text[512];
	plan_wait(plan,
		  arena_printf(plan->arena, "wait until %s",
			       condition_text(there, text, sizeof(text))),
		  there, 0);
	struct step *step = constraint_clear(plan, id);
	step->stay = constraint_leaves_of(cluster, there->name, plan->arena);
	step->may_start = there->as_promoted;
	step->kept = arena_printf(plan->arena, "constraint %s is kept", id);
	step->until = (struct condition){ .kind = CONDITION_CONSTRAINT,
					  .name = arena_strdup(plan->arena, id) };
	return step;
}
