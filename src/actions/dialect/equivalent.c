/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows a step as the pcs or crmsh command that would do the same, if there is one. */

#include "actions/dialect/equivalent.h"

#include <string.h>

#include "actions/dialect/shells.h"
#include "base/argv.h"
#include "base/ascii.h"
#include "base/secret.h"
#include "base/shell.h"
#include "base/text.h"
#include "model/cluster.h"

/* Both shells take other characters in a name for their own syntax. NULL is fine. */
static bool equivalent_is_plain(const char *name)
{
	if (name == NULL)
		return true;
	if (name[0] == '\0' || name[0] == '-')
		return false;
	while (ascii_is_name(*name))
		name++;
	return *name == '\0';
}

/* An empty value deletes the setting in pcs, and a secret in crmsh's syntax would not be masked. */
static bool equivalent_is_expressible(const struct step *step)
{
	const struct step_change *change = &step->change;
	if (!equivalent_is_plain(change->entity) || !equivalent_is_plain(change->name) ||
	    !equivalent_is_plain(step->call.resource) || !equivalent_is_plain(step->call.node))
		return false;
	if (step_change_constrains(change))
		return !change->as_xml && equivalent_is_plain(change->value);
	if (change->value == NULL || change->name == NULL)
		return true;
	return change->value[0] != '\0' && !secret_is_name(change->name, strlen(change->name));
}

/* A saved CIB has no node to ask for its pcs, but each pcs works only with certain Pacemakers. */
static enum dialect equivalent_dialect(const struct equivalents *in)
{
	if (in->dialect != DIALECT_PCS || in->cluster == NULL || in->cluster->cib == NULL)
		return in->dialect;
	const char *version = text_or(cib_value(&in->cluster->cib->properties, "dc-version"), "");
	if (text_has_prefix(version, "1."))
		return DIALECT_PACEMAKER;
	if (text_has_prefix(version, "2.0.") || strstr(version, ".el8") != NULL)
		return DIALECT_PCS_0_10;
	return DIALECT_PCS;
}

const char *const *equivalent_argv(const struct equivalents *in, const struct step *step,
				   struct arena *arena)
{
	const enum dialect dialect = equivalent_dialect(in);
	if (dialect == DIALECT_PACEMAKER || step->kind != STEP_TOOL ||
	    !equivalent_is_expressible(step))
		return NULL;
	const char *id = text_or(step->call.resource, step->change.entity);
	const struct cib *cib = cluster_cib(in->cluster);
	const struct shell_step asked = {
		.arena = arena,
		.dialect = dialect,
		.change = &step->change,
		.call = &step->call,
		.cib = cib,
		.resource = cib_resource_find(cib, id),
	};
	return dialect == DIALECT_CRM ? crm_equivalent(&asked) : pcs_equivalent(&asked);
}

struct step equivalent_step(const struct equivalents *in, const struct step *step,
			    struct arena *arena)
{
	struct step shown = *step;
	const char *const *argv = equivalent_argv(in, step, arena);
	if (argv != NULL)
		shown.argv = argv;
	return shown;
}

/* Whether pasting the step's command is all that holter would do for it. */
static bool equivalent_is_pastable(const struct step *step)
{
	return step->kind == STEP_TOOL && step->silent == NULL && step->stay == NULL &&
	       !step->from_here;
}

const char *equivalent_line(const struct equivalents *in, const struct plan *plan)
{
	const char *line = NULL;
	bool any = false;
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (!equivalent_is_pastable(step))
			return NULL;
		const struct step shown = equivalent_step(in, step, plan->arena);
		const char *command =
			shell_command(plan->arena, shown.argv, argv_count(shown.argv));
		if (command == NULL)
			return NULL;
		any = any || shown.argv != step->argv;
		line = i == 0 ? command : arena_printf(plan->arena, "%s && %s", line, command);
	}
	return any ? line : NULL;
}
