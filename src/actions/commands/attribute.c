/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands that set or delete a cluster property, or a permanent attribute of a node. What a value means for the risk is up to assess.h. */

#include <string.h>

#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "actions/commands/setting_check.h"
#include "actions/commands/settings.h"
#include "base/same.h"
#include "base/text.h"
#include "model/tri.h"

#define THE_CLUSTER "the cluster"

/* "set NAME to VALUE", "change NAME from OLD to VALUE" or "delete NAME (was OLD)". Also sets the plan's summary. */
static const char *attribute_describe(struct plan *plan, const char *what, const char *old,
				      const char *value)
{
	if (value == NULL) {
		plan_summarize(plan, ACTION_DELETE, "%s", what);
		return arena_printf(plan->arena, "delete %s (was %s)", what,
				    text_or(old, "not set"));
	}
	plan_summarize(plan, ACTION_SET, "%s to %s", what, value);
	return old == NULL ? plan->summary
			   : arena_printf(plan->arena, "change %s from %s to %s", what, old, value);
}

/* Cluster properties. */

/* Of the two names of a renamed property, the one that takes effect. One that is set can always be deleted. */
static const char *attribute_property_name(const struct command_input *input)
{
	const struct cib *cib = input->cluster->cib;
	const char *typed = input->values[0];
	if (input->values[1] == NULL && cib_pair_find(&cib->properties, typed) != NULL)
		return typed;
	return cib_option_name_in(cib, cib_option_current(typed));
}

/* Pacemaker exits, on every node, if it is to rely on a watchdog that SBD does not serve. */
static bool attribute_check_watchdog(const struct command_input *input, const char *name,
				     const char *value, struct error *err)
{
	bool relies = strcmp(cib_option_current(name), "fencing-watchdog-timeout") == 0 &&
		      value_ms(value, -1) != 0;
	return input->force || !relies ||
	       value_true(cib_option_value(input->cluster->cib, "have-watchdog")) ||
	       setting_check_refuse(NULL, err,
				    "%s requires SBD (have-watchdog is not true); Pacemaker exits "
				    "on nodes without it",
				    name);
}

static bool attribute_check_deletable(const struct command_input *input, const char *name,
				      struct error *err)
{
	const struct cib_option *option = cib_option_find(
		CIB_OPTION_PROPERTY, cib_features(input->cluster->cib->feature_set), name);
	return input->force || option == NULL || !option->generated ||
	       error_set(err, "Pacemaker maintains %s itself (--force deletes it anyway)", name);
}

static bool attribute_can_change_property(const struct command_input *input, struct error *err)
{
	const char *value = input->values[1];
	const struct cib_pair *pair;
	if (!setting_check_cib(input->cluster, err) ||
	    !setting_check_name("property", input->values[0], err))
		return false;
	const struct cib_pairs *properties = &input->cluster->cib->properties;
	const char *name = attribute_property_name(input);
	if (text_has_prefix_of("holter-job|holter-proof", name))
		return error_set(err, "%s belongs to holter job", name);
	if (!setting_check_own(properties, THE_CLUSTER, name, &pair, err))
		return false;
	if (value == NULL && pair == NULL)
		return setting_check_missing(properties, THE_CLUSTER, "property", name, err);
	if (value == NULL)
		return attribute_check_deletable(input, name, err);
	if (!setting_check_value(THE_CLUSTER, name, pair, value, err) ||
	    !setting_check_option(input, CIB_OPTION_PROPERTY, name, value, err) ||
	    !attribute_check_watchdog(input, name, value, err))
		return false;
	return pair == NULL || strcmp(pair->value, value) != 0 ||
	       error_set(err, "%s is already %s", name, value);
}

static bool attribute_plan_property(const struct command_input *input, struct plan *plan,
				    UNUSED struct error *err)
{
	const struct cib *cib = input->cluster->cib;
	const char *name = attribute_property_name(input);
	const char *value = input->values[1];
	plan->target = arena_strdup(plan->arena, input->cluster->name);
	if (strcmp(name, input->values[0]) != 0)
		plan_note_add(plan, "this cluster reads %s as %s", input->values[0], name);
	const char *text =
		attribute_describe(plan, name, cib_own_value(&cib->properties, name), value);
	settings_set_property(input, plan, text, NULL, name, value);
	return true;
}

/* Node attributes. */

/* Whether the configuration has this attribute already, on any node or in a rule. */
static bool attribute_is_in_use(const struct cib *cib, const char *name)
{
	for (size_t i = 0; i < cib->node_count; i++) {
		if (cib_pair_find(&cib->nodes[i].attributes, name) != NULL)
			return true;
	}
	return cib_asks_for_attribute(cib, name);
}

/* Whether a name probably misspells another one. Short names and numbered ones are often alike on purpose. */
static bool attribute_misspells(const char *name, const char *other)
{
	const char *const list[] = { other, NULL };
	return strlen(name) >= 4 && strpbrk(name, "0123456789") == NULL &&
	       text_nearest(name, list) != NULL;
}

/* Any name is valid, so only one that is new and close to a known one is refused. Returns that one, or NULL. */
static const char *attribute_meant(const struct cib *cib, const char *name)
{
	static const char *const builtin[] = { "standby", "maintenance", "site-name",
					       "resource-discovery-enabled" };
	if (text_is_among(builtin, ARRAY_SIZE(builtin), name) || attribute_is_in_use(cib, name))
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(builtin); i++) {
		if (attribute_misspells(name, builtin[i]))
			return builtin[i];
	}
	for (size_t i = 0; i < cib->node_count; i++) {
		const struct cib_pairs *pairs = &cib->nodes[i].attributes;
		for (size_t k = 0; k < pairs->count; k++) {
			if (attribute_misspells(name, pairs->items[k].name))
				return pairs->items[k].name;
		}
	}
	return NULL;
}

static bool attribute_check_effect(const struct command_input *input, const char *name,
				   const char *value, struct error *err)
{
	static const struct cib_option flag = { .type = CIB_OPTION_BOOLEAN };
	/* Not even with --force: these would fence or shut down a node without that command's confirmation. */
	if (text_is_choice("terminate|shutdown", name))
		return error_set(err, "%s is Pacemaker's own attribute; use %s", name,
				 strcmp(name, "terminate") == 0 ? "fence" : "pacemaker-stop");
	if (input->force)
		return true;
	if (text_has_prefix_of("fail-count-|last-failure-", name) ||
	    (name[0] == '#' && !text_has_prefix(name, "#health")))
		return setting_check_refuse(NULL, err, "Pacemaker maintains %s itself", name);
	if (text_is_choice("standby|maintenance|resource-discovery-enabled", name))
		return cib_option_check(&flag, name, value, err);
	const char *meant = attribute_meant(input->cluster->cib, name);
	return meant == NULL ||
	       setting_check_refuse(meant, err, "no node has an attribute %s", name);
}

static bool attribute_can_change_node(const struct command_input *input, struct error *err)
{
	static const struct cib_pairs none;
	const char *name = input->values[1];
	const char *value = input->values[2];
	const struct cib_pair *pair;
	const struct cluster_node *node = lookup_node(input->cluster, input->values[0], err);
	if (node == NULL || !setting_check_cib(input->cluster, err) ||
	    !setting_check_name("attribute", name, err))
		return false;
	const struct cib_pairs *pairs = node->cib == NULL ? &none : &node->cib->attributes;
	if (!setting_check_own(pairs, node->name, name, &pair, err))
		return false;
	if (value == NULL)
		return pair != NULL ||
		       setting_check_missing(pairs, node->name, "permanent attribute", name, err);
	if (!setting_check_value(node->name, name, pair, value, err) ||
	    !attribute_check_effect(input, name, value, err))
		return false;
	return pair == NULL || strcmp(pair->value, value) != 0 ||
	       error_set(err, "%s of %s is already %s", name, node->name, value);
}

/* The status has the value in effect: if that is not the permanent one, it is a transient one. */
static void attribute_warn_transient(const struct pcmk_node *node, const char *name,
				     const char *permanent, struct plan *plan)
{
	for (size_t i = 0; i < node->attribute_count; i++) {
		const struct pcmk_attribute *a = &node->attributes[i];
		if (strcmp(a->name, name) == 0 && !same_text(a->value, permanent))
			plan_warn(plan,
				  "%s also has a transient attribute %s=%s, which takes precedence "
				  "until the node leaves the cluster",
				  node->name, name, a->value);
	}
}

static bool attribute_plan_node(const struct command_input *input, struct plan *plan,
				UNUSED struct error *err)
{
	const struct cluster_node *node = cluster_node_find(input->cluster, input->values[0]);
	const char *name = input->values[1];
	const char *old = own_node_attribute(input->cluster, node->name, name);
	const char *what = arena_printf(plan->arena, "%s of %s", name, node->name);
	attribute_warn_transient(node->pcmk, name, old, plan);
	set_node_attribute(input, plan, attribute_describe(plan, what, old, input->values[2]),
			   node->name, name, input->values[2]);
	return true;
}

static const struct command commands[] = {
	{
		.name = "set-property",
		.synonyms = "option|no-quorum-policy",
		.letters = "p",
		.help = "Set a cluster property",
		.arguments = { { .kind = ARGUMENT_PROPERTY }, { .kind = ARGUMENT_VALUE } },
		.options = COMMAND_FORCE,
		.risk = RISK_STOPS,
		.killable = true,
		.applies = attribute_can_change_property,
		.plan = attribute_plan_property,
	},
	{
		.name = "delete-property",
		.synonyms = "property unset|remove property",
		.letters = "d",
		.help = "Delete a cluster property, reverting to its default",
		.arguments = { { .kind = ARGUMENT_PROPERTY } },
		.options = COMMAND_FORCE,
		.risk = RISK_STOPS,
		.killable = true,
		.applies = attribute_can_change_property,
		.plan = attribute_plan_property,
	},
	{
		.name = "set-attribute",
		.synonyms = "attr|label",
		.letters = "i",
		.help = "Set a permanent node attribute",
		.arguments = { { .kind = ARGUMENT_NODE },
			       { .kind = ARGUMENT_ATTRIBUTE },
			       { .kind = ARGUMENT_VALUE } },
		.options = COMMAND_FORCE,
		.risk = RISK_STOPS,
		.killable = true,
		.applies = attribute_can_change_node,
		.plan = attribute_plan_node,
	},
	{
		.name = "delete-attribute",
		.synonyms = "remove attribute|unset attribute",
		.letters = "d",
		.help = "Delete a permanent node attribute",
		.arguments = { { .kind = ARGUMENT_NODE }, { .kind = ARGUMENT_ATTRIBUTE } },
		.risk = RISK_STOPS,
		.killable = true,
		.applies = attribute_can_change_node,
		.plan = attribute_plan_node,
	},
};

const struct command_family attribute_commands = { commands, ARRAY_SIZE(commands) };
