/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the step that undoes a suspected change, such as "restore nic of vip to eth0". */

#include "diagnosis/causes/revert.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"

/* Whether any instance of a resource is running, and would restart with other parameters. */
static bool revert_restarts(const struct cluster *cluster, const char *id)
{
	const size_t first = cluster_resource_first(cluster, id);
	if (first == CLUSTER_NONE)
		return false;
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const size_t unit = pcmk_unit(pacemaker, first);
	const size_t end = pcmk_subtree_end(pacemaker, unit);
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = &pacemaker->resources[i];
		if (pcmk_is_running(r) && r->failed != TRI_TRUE)
			return true;
	}
	return false;
}

/* "restore nic of vip to eth0" */
static const char *revert_text(const struct old_value *f, const char *of, struct arena *arena)
{
	const char *setting = of == NULL ? f->name : arena_printf(arena, "%s of %s", f->name, of);
	if (f->was == NULL)
		return arena_printf(arena, "delete %s again", setting);
	return arena_printf(arena, "restore %s to %s", setting, f->was);
}

static struct remedy_step revert_pair(const struct old_value *f, enum remedy_action set,
				      enum remedy_action unset, struct arena *arena)
{
	const char *operands[3];
	size_t count = 0;
	if (f->owner != NULL)
		operands[count++] = f->owner;
	operands[count++] = f->name;
	if (f->was != NULL)
		operands[count++] = f->was;
	struct remedy_step step = remedy_act(arena, f->was == NULL ? unset : set, operands, count);
	step.text = revert_text(f, f->owner, arena);
	step.risk = REMEDY_RISK_STOPS;
	return step;
}

static struct remedy_step revert_parameter(const struct cluster *cluster, const struct old_value *f,
					   struct arena *arena)
{
	struct remedy_step step = revert_pair(f, DO_SET_PARAMETER, DO_DELETE_PARAMETER, arena);
	if (!revert_restarts(cluster, f->owner))
		step.risk = REMEDY_RISK_LOW;
	return step;
}

static struct remedy_step revert_operation(const struct old_value *f, struct arena *arena)
{
	struct remedy_step step;
	if (f->was == NULL)
		step = REMEDY_DO(arena, DO_DELETE_OPERATION, f->owner, f->part, f->name);
	else
		step = REMEDY_DO(arena, DO_SET_OPERATION, f->owner, f->part,
				 arena_printf(arena, "%s=%s", f->name, f->was));
	step.text = revert_text(f, arena_printf(arena, "%s %s", f->owner, f->part), arena);
	step.risk = REMEDY_RISK_LOW;
	return step;
}

/* A change for which holter has no action. */
static struct remedy_step revert_by_tool(struct arena *arena, const char *text,
					 const char *const *words, size_t count)
{
	struct remedy_step step = remedy_run(arena, REMEDY_RISK_STOPS, NULL, text, words, count);
	if (remedy_is_valid(&step))
		return step;
	step = remedy_manual(MANUAL_OTHER, NULL, NULL, text);
	step.risk = REMEDY_RISK_STOPS;
	return step;
}

static struct remedy_step revert_constraint(const struct old_value *f, struct arena *arena)
{
	if (f->was == NULL) {
		struct remedy_step step = REMEDY_DO(arena, DO_DELETE_CONSTRAINT, f->name);
		step.text = arena_printf(arena, "delete constraint %s again", f->name);
		return step;
	}
	return revert_by_tool(arena, arena_printf(arena, "restore constraint %s", f->name),
			      REMEDY_WORDS("cibadmin", f->is == NULL ? "--create" : "--replace",
					   "--scope=constraints", "--xml-text", f->was));
}

static struct remedy_step revert_default(const struct old_value *f, struct arena *arena)
{
	return revert_by_tool(
		arena, revert_text(f, f->part, arena),
		REMEDY_WORDS("crm_attribute", arena_printf(arena, "--type=%s", f->part),
			     arena_printf(arena, "--name=%s", f->name),
			     f->was == NULL ? "--delete"
					    : arena_printf(arena, "--update=%s", f->was)));
}

static struct remedy_step revert_runtime(const struct old_value *f, struct arena *arena)
{
	const char *row =
		f->part == NULL ? f->owner : arena_printf(arena, "%s/%s", f->owner, f->part);
	const char *text = revert_text(f, row, arena);
	if (same_text(f->name, "weight")) {
		struct remedy_step step = REMEDY_DO(arena, DO_SERVER_WEIGHT, row, f->was);
		step.text = text;
		return step;
	}
	return remedy_manual(MANUAL_OTHER, NULL, NULL,
			     arena_printf(arena, "%s, on the HAProxy socket or by a reload", text));
}

static struct remedy_step revert_file(const struct old_value *f, struct arena *arena)
{
	const char *what = "revert the last change";
	if (f->was != NULL)
		what = arena_printf(arena, "restore \"%s\"", f->was);
	else if (f->is != NULL)
		what = arena_printf(arena, "remove \"%s\"", f->is);
	return remedy_manual(
		MANUAL_FIX_FILE, f->name, f->owner,
		arena_printf(arena, "%s in %s on %s, and reload", what, f->name, f->owner));
}

static struct remedy_step revert_step(const struct cluster *cluster, const struct old_value *f,
				      struct arena *arena)
{
	switch (f->kind) {
	case OLD_VALUE_PARAMETER: return revert_parameter(cluster, f, arena);
	case OLD_VALUE_META: return revert_pair(f, DO_SET_META, DO_DELETE_META, arena);
	case OLD_VALUE_PROPERTY: return revert_pair(f, DO_SET_PROPERTY, DO_DELETE_PROPERTY, arena);
	case OLD_VALUE_NODE_ATTRIBUTE:
		return revert_pair(f, DO_SET_ATTRIBUTE, DO_DELETE_ATTRIBUTE, arena);
	case OLD_VALUE_OPERATION: return revert_operation(f, arena);
	case OLD_VALUE_CONSTRAINT: return revert_constraint(f, arena);
	case OLD_VALUE_DEFAULT: return revert_default(f, arena);
	case OLD_VALUE_RUNTIME: return revert_runtime(f, arena);
	default: return revert_file(f, arena);
	}
}

/* For a clone, set-parameter sets a meta attribute. */
static bool revert_is_possible(const struct cluster *cluster, const struct old_value *f)
{
	if (text_contains(f->was, CIB_MASK) && f->kind != OLD_VALUE_FILE)
		return false;
	return f->kind != OLD_VALUE_PARAMETER ||
	       cib_resource_find(cluster->cib, f->owner)->kind != CIB_CLONE;
}

void revert_add_step(struct remedy *steps, const struct cluster *cluster,
		     const struct old_value *change, struct arena *arena)
{
	if (!revert_is_possible(cluster, change))
		return;
	remedy_add(steps, arena, revert_step(cluster, change, arena));
}
