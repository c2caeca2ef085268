/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/causes/revert.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/shell.h"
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
		if (pcmk_is_leaf(r) && pcmk_is_running(r) && r->failed != TRI_TRUE)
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

/* `noun` completes the commands set-NOUN and delete-NOUN. */
static struct remedy_step revert_pair(const struct old_value *f, const char *noun,
				      enum remedy_risk risk, struct arena *arena)
{
	const char *words[5] = { "do", arena_printf(arena, "%s-%s",
						    f->was == NULL ? "delete" : "set", noun) };
	size_t count = 2;
	if (f->owner != NULL)
		words[count++] = f->owner;
	words[count++] = f->name;
	if (f->was != NULL)
		words[count++] = f->was;
	struct remedy_step step =
		remedy_act(arena, risk, revert_text(f, f->owner, arena), words, count);
	/* On a command line, such a value would be an option. */
	if (f->was != NULL && (text_has_prefix(f->was, "--") || same_text(f->was, "-h")))
		step.command = f->owner == NULL ? SHELL_COMMAND(arena, "holter", "do", words[1],
								"--", f->name, f->was)
						: SHELL_COMMAND(arena, "holter", "do", words[1],
								"--", f->owner, f->name, f->was);
	return step;
}

static struct remedy_step revert_operation(const struct old_value *f, struct arena *arena)
{
	const char *text = revert_text(f, arena_printf(arena, "%s %s", f->owner, f->part), arena);
	if (f->was == NULL)
		return REMEDY_DO(arena, REMEDY_RISK_LOW, text, "delete-operation", f->owner,
				 f->part, f->name);
	return REMEDY_DO(arena, REMEDY_RISK_LOW, text, "set-operation", f->owner, f->part,
			 arena_printf(arena, "%s=%s", f->name, f->was));
}

/* A change for which holter has no action. */
static struct remedy_step revert_by_tool(const char *text, const char *command)
{
	struct remedy_step step = remedy_manual(command == NULL ? MANUAL_OTHER : MANUAL_RUN_COMMAND,
						NULL, NULL, text);
	step.command = command;
	step.risk = REMEDY_RISK_STOPS;
	return step;
}

static struct remedy_step revert_constraint(const struct old_value *f, struct arena *arena)
{
	if (f->was == NULL)
		return REMEDY_DO(arena, REMEDY_RISK_STOPS,
				 arena_printf(arena, "delete constraint %s again", f->name),
				 "delete-constraint", f->name);
	return revert_by_tool(arena_printf(arena, "restore constraint %s", f->name),
			      SHELL_COMMAND(arena, "cibadmin",
					    f->is == NULL ? "--create" : "--replace",
					    "--scope=constraints", "--xml-text", f->was));
}

static struct remedy_step revert_default(const struct old_value *f, struct arena *arena)
{
	return revert_by_tool(
		revert_text(f, f->part, arena),
		SHELL_COMMAND(arena, "crm_attribute", arena_printf(arena, "--type=%s", f->part),
			      arena_printf(arena, "--name=%s", f->name),
			      f->was == NULL ? "--delete"
					     : arena_printf(arena, "--update=%s", f->was)));
}

static struct remedy_step revert_runtime(const struct old_value *f, struct arena *arena)
{
	const char *row =
		f->part == NULL ? f->owner : arena_printf(arena, "%s/%s", f->owner, f->part);
	const char *text = revert_text(f, row, arena);
	if (same_text(f->name, "weight"))
		return REMEDY_DO(arena, REMEDY_RISK_LOW, text, "server-weight", row, f->was);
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
	case OLD_VALUE_PARAMETER:
		return revert_pair(f, "parameter",
				   revert_restarts(cluster, f->owner) ? REMEDY_RISK_STOPS
								      : REMEDY_RISK_LOW,
				   arena);
	case OLD_VALUE_META: return revert_pair(f, "meta", REMEDY_RISK_STOPS, arena);
	case OLD_VALUE_PROPERTY: return revert_pair(f, "property", REMEDY_RISK_STOPS, arena);
	case OLD_VALUE_NODE_ATTRIBUTE: return revert_pair(f, "attribute", REMEDY_RISK_STOPS, arena);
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
	if (f->was != NULL && strstr(f->was, CIB_MASK) != NULL && f->kind != OLD_VALUE_FILE)
		return false;
	return f->kind != OLD_VALUE_PARAMETER ||
	       cib_resource_find(cluster->cib, f->owner)->kind != CIB_CLONE;
}

void revert_add_step(struct remedy *steps, const struct cluster *cluster,
		     const struct old_value *change, struct arena *arena)
{
	if (!revert_is_possible(cluster, change))
		return;
	struct remedy_step step = revert_step(cluster, change, arena);
	step.overrules = step.kind == REMEDY_ACT;
	/* A property is confirmed by the name of its cluster. */
	if (step.kind == REMEDY_ACT && step.risk >= REMEDY_RISK_STOPS &&
	    change->kind != OLD_VALUE_PROPERTY)
		step.confirm = change->kind == OLD_VALUE_CONSTRAINT
				       ? change->name
				       : text_or(change->owner, change->name);
	remedy_add(steps, arena, step);
}
