/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Validates a setting's name and value before a command writes it to the CIB. */

#include "actions/commands/setting_check.h"

#include <string.h>

#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"

bool setting_check_cib(const struct cluster *cluster, struct error *err)
{
	return cluster->cib != NULL ||
	       error_set(err, "the configuration is unknown: the CIB is unavailable");
}

bool setting_check_name(const char *what, const char *name, struct error *err)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-#:";
	if (strchr(name, '=') != NULL)
		return error_set(
			err, "'%.*s=' is not a valid %s name; put a space between name and value",
			(int)strcspn(name, "="), name, what);
	return (name[0] != '\0' && name[strspn(name, plain)] == '\0') ||
	       error_set(err, "'%s' is not a valid %s name", name, what);
}

bool setting_check_own(const struct cib_pairs *pairs, const char *owner, const char *name,
		       const struct cib_pair **own, struct error *err)
{
	*own = NULL;
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		if (pair->from != NULL || strcmp(pair->name, name) != 0)
			continue;
		if (pair->conditional)
			return error_set(err, "%s of %s is set by a rule in the CIB", name, owner);
		if (pair->repeated)
			return error_set(err,
					 "%s of %s is set in several attribute sets; remove all "
					 "but one with cibadmin first",
					 name, owner);
		if (pair->shared)
			return error_set(
				err,
				"%s of %s is a reference (id-ref); change it where it is defined",
				name, owner);
		*own = pair;
	}
	return true;
}

bool setting_check_value(const char *owner, const char *name, const struct cib_pair *pair,
			 const char *value, struct error *err)
{
	/* Every user sees the arguments of a running program, and the journal keeps them. */
	if ((pair != NULL && pair->masked) ||
	    secret_is_pair(name, strlen(name), value, strlen(value)))
		return error_set(err,
				 "%s of %s is a secret, which holter does not show or store; set "
				 "it with another tool",
				 name, owner);
	return !text_has_prefix_of("value++|value+=", value) ||
	       error_set(err,
			 "Pacemaker would compute '%s' from the present value; specify the result",
			 value);
}

bool setting_check_refuse(const char *nearest, struct error *err, const char *fmt, ...)
{
	char problem[512];
	TEXT_FORMAT(problem, fmt);
	if (nearest == NULL)
		return error_set(err, "%s (--force sets it anyway)", problem);
	return error_set(err, "%s; did you mean %s? (--force sets it anyway)", problem, nearest);
}

/* Says what is wrong with a name that the cluster's Pacemaker does not read in this scope. */
static bool setting_check_unknown(enum cib_option_scope scope, int32_t features, const char *name,
				  struct error *err)
{
	static const struct {
		const char *what;
		const char *command;
	} scopes[] = {
		[CIB_OPTION_PROPERTY] = { "cluster property", "set-property" },
		[CIB_OPTION_META] = { "meta attribute", "set-meta" },
		[CIB_OPTION_OPERATION] = { "operation attribute", "set-operation" },
	};
	if (cib_option_find(scope, 0, name) != NULL)
		return setting_check_refuse(NULL, err, "this version of Pacemaker has no %s %s",
					    scopes[scope].what, name);
	for (size_t other = 0; other < ARRAY_SIZE(scopes); other++) {
		if (cib_option_find((enum cib_option_scope)other, features, name) != NULL)
			return error_set(err, "%s is no %s; use %s", name, scopes[scope].what,
					 scopes[other].command);
	}
	struct arena *arena = arena_new();
	const char *nearest = text_nearest(name, cib_option_names(scope, features, arena));
	if (nearest == NULL && scope == CIB_OPTION_META && strcmp(name, "stickiness") == 0)
		nearest = "resource-stickiness";
	arena_free(arena);
	return setting_check_refuse(nearest, err, "unknown %s %s", scopes[scope].what, name);
}

bool setting_check_option(const struct command_input *input, enum cib_option_scope scope,
			  const char *name, const char *value, struct error *err)
{
	if (input->force)
		return true;
	int32_t features = cib_features(input->cluster->cib->feature_set);
	const struct cib_option *option = cib_option_find(scope, features, name);
	if (option == NULL)
		return setting_check_unknown(scope, features, name, err);
	if (option->generated)
		return setting_check_refuse(NULL, err, "Pacemaker maintains %s itself", name);
	return cib_option_check(option, name, value, err);
}

bool setting_check_missing(const struct cib_pairs *pairs, const char *owner, const char *what,
			   const char *name, struct error *err)
{
	for (size_t i = 0; i < pairs->count; i++) {
		const char *const other[] = { pairs->items[i].name, NULL };
		if (text_nearest(name, other) != NULL)
			return error_set(err, "%s has no %s %s; did you mean %s?", owner, what,
					 name, other[0]);
	}
	return error_set(err, "%s has no %s %s", owner, what, name);
}

const struct agent_parameters *setting_check_agent(const struct command_input *input,
						   const struct cib_resource *r)
{
	const struct agent_parameters *agent = input->agents;
	while (agent != NULL && !same_text(agent->agent, r->agent))
		agent = agent->next;
	return agent;
}
