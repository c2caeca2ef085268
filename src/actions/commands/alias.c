/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Translates the pcs and crmsh names of commands to holter's own. */

#include "actions/commands/alias.h"

#include "actions/commands/lookup.h"
#include "base/attr.h"
#include "base/error.h"
#include "base/find_text.h"
#include "model/pacemaker.h"

static const struct alias aliases[] = {
	{ "enable", "start", "RESOURCE...", "The same as start", false },
	{ "disable", "stop", "RESOURCE...", "The same as stop", false },
	{ "promote", "move", "RESOURCE NODE", "Move the Promoted role of a resource to a node",
	  true },
};

const struct alias *alias_list(size_t *count)
{
	*count = ARRAY_SIZE(aliases);
	return aliases;
}

const struct alias *alias_find(const char *name)
{
	return FIND_BY(aliases, ARRAY_SIZE(aliases), name, name);
}

bool alias_check_count(const struct alias *alias, size_t count, struct error *err)
{
	return alias == NULL || !alias->promotes || count == 2 ||
	       error_set(err, "usage: %s %s", alias->name, alias->usage);
}

bool alias_check_resource(const struct alias *alias, const struct cluster *cluster,
			  const char *word, struct error *err)
{
	if (alias == NULL || !alias->promotes || cluster == NULL || cluster->pacemaker == NULL)
		return true;
	size_t index = lookup_resource(cluster, lookup_resource_name(cluster, word), err);
	if (index == CLUSTER_NONE)
		return false;
	index = lookup_outermost(cluster, index);
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	return cluster_is_promotable(cluster, index) ||
	       error_set(err, "%s is not promotable; use move to run it on another node", r->id);
}
