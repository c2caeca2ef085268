/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Upgrades the option names of a Pacemaker 1.1 CIB to the current ones. */

#include "parsers/cib_document/old_schema.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/element.h"

static void old_schema_change(struct element *element, int word, const char *value)
{
	for (size_t i = 0; i < element->attribute_count; i++) {
		if (element->attributes[i].word == word)
			element->attributes[i].value = value;
	}
}

/* "no_quorum_policy" becomes "no-quorum-policy". */
static const char *old_schema_with_dashes(const char *name, struct arena *arena)
{
	char *copy = arena_strdup(arena, name);
	for (char *c = copy; (c = strchr(c, '_')) != NULL;)
		*c = '-';
	return copy;
}

/* Adds an old cluster option that is a default of all resources today. */
static void old_schema_add_default(struct element *set, const char *name, const char *value,
				   struct arena *arena)
{
	if (value != NULL && strcmp(name, "is-managed-default") == 0)
		element_add_pair(set, "is-managed", value, arena);
	/* Only a stickiness that allows no failure still has a meaning. */
	if (strcmp(name, "default-resource-failure-stickiness") == 0 &&
	    value_same(value, "-INFINITY"))
		element_add_pair(set, "migration-threshold", "1", arena);
}

/* Renames the options, and adds those to `set` that are resource defaults today. */
static void old_schema_upgrade_options(struct element *parent, struct element *set,
				       struct arena *arena)
{
	for (struct element *e = element_first(parent); e != NULL; e = e->next) {
		const char *name = element_get(e, SW_NAME);
		if (e->word == SW_NVPAIR && name != NULL) {
			name = old_schema_with_dashes(name, arena);
			old_schema_change(e, SW_NAME, name);
			old_schema_add_default(set, name, element_get(e, SW_VALUE), arena);
		}
		old_schema_upgrade_options(e, set, arena);
	}
}

/* Resources that were isolated in a container of their own do not run any more. */
static void old_schema_upgrade_resources(struct element *parent)
{
	for (struct element *e = element_first(parent); e != NULL; e = e->next) {
		const char *name = element_get(e, SW_NAME);
		if (e->word == SW_NVPAIR && parent->word == SW_META_ATTRIBUTES &&
		    text_has_prefix(name, "isolation")) {
			old_schema_change(e, SW_NAME, "target-role");
			old_schema_change(e, SW_VALUE, "Stopped");
		}
		old_schema_upgrade_resources(e);
	}
}

void old_schema_upgrade(struct element *configuration, const char *schema, struct arena *arena)
{
	static const char prefix[] = "pacemaker-";
	if (configuration == NULL || !text_has_prefix(schema, prefix) ||
	    value_int(schema + strlen(prefix), 3) >= 3)
		return;
	struct element *options = element_mutable_child(configuration, SW_CRM_CONFIG);
	struct element *resources = element_mutable_child(configuration, SW_RESOURCES);
	struct element *all = element_mutable_child(configuration, SW_RSC_DEFAULTS);
	if (all == NULL)
		all = element_add(configuration, SW_RSC_DEFAULTS, arena);
	struct element *set = element_add(all, SW_META_ATTRIBUTES, arena);
	element_set(set, SW_SCORE, "-1", arena);
	old_schema_upgrade_options(options, set, arena);
	old_schema_upgrade_resources(resources);
}
