/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names that Pacemaker does not read: misspelt, or in the wrong place. Sources: lib/common/options.c of Pacemaker 3.0, and the metadata of
 * agents. A name that resembles none of these is taken as private data in the CIB. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"

/* The names of cluster options in any version of Pacemaker. Ends with NULL. */
static const char *const *names_of_options(struct review *review)
{
	static const char *const obsolete[] = { "crmd-finalization-timeout",
						"crmd-integration-timeout",
						"crmd-transition-delay",
						"default-action-timeout",
						"default-resource-stickiness",
						"is-managed-default",
						NULL };
	struct vec names = { 0 };
	for (const char *const *name = cib_option_names(CIB_OPTION_PROPERTY, 0, review->arena);
	     *name != NULL; name++)
		VEC_PUSH(&names, const char *, *name);
	for (size_t i = 0; i < ARRAY_SIZE(obsolete); i++)
		VEC_PUSH(&names, const char *, obsolete[i]);
	return vec_give(&names, sizeof(const char *), review->arena);
}

static bool names_is_among(const char *name, const char *const *known)
{
	return slice_is_one_of(slice_of(name), known);
}

/* Whether a name is set here, and not only inherited. */
static bool names_is_set(const struct cib_pairs *pairs, const char *name)
{
	const struct cib_pair *pair = cib_pair_find(pairs, name);
	return pair != NULL && pair->from == NULL;
}

/* Whether a setting can stop resources, or their management. It had no effect under its wrong name, so an effect now
 * would be a surprise. */
static bool names_can_stop_service(const char *name)
{
	return text_is_choice(
		"target-role|is-managed|maintenance|maintenance-mode|stop-all-resources", name);
}

/* Moves a value to the right name in `place`, unless that is set there already. A secret must not get into a command: a person has to set
 * it. */
static void names_move_value(struct review *review, struct finding *finding,
			     const struct cib_pair *pair, const char *meant,
			     const struct cib_pairs *place, const char *set, const char *remove)
{
	if (names_is_set(place, meant) || names_can_stop_service(meant)) {
		finding->command = remove;
		return;
	}
	bool is_secret = pair->masked || secret_is_name(meant, strlen(meant));
	finding->command = is_secret ? remove : fix_command_both(review, set, remove);
	if (!is_secret)
		return;
	finding->remedy =
		strcmp(meant, pair->name) == 0
			? review_text(review, "first set %s manually in the correct place", meant)
			: review_text(review, "first set %s manually, then remove %s", meant,
				      pair->name);
}

void check_option_misspelt(struct review *review)
{
	const char *const *options = names_of_options(review);
	const struct cib_pairs *pairs = &review->cib->properties;
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		bool is_meta = cib_option_is_meta(pair->name);
		const char *meant = names_is_among(pair->name, options) ? NULL
				    : is_meta                           ? pair->name
					      : review_nearest_name(pair->name, options);
		if (meant == NULL)
			continue;
		struct finding *finding =
			review_add(review, pair->name, "unknown cluster property %s", pair->name);
		finding->evidence =
			is_meta ? review_text(review, "cib: %s=%s; it is a meta attribute",
					      pair->name, pair->value)
				: review_text(review, "cib: %s=%s; the closest match is %s",
					      pair->name, pair->value, meant);
		names_move_value(review, finding, pair, meant,
				 is_meta ? &review->cib->resource_defaults : pairs,
				 is_meta ? fix_command_default(review, FIX_COMMAND_DEFAULTS, meant,
							       pair->value)
					 : fix_command_option(review, meant, pair->value),
				 fix_command_option(review, pair->name, NULL));
	}
}

/* Checks the names that a resource, a template or the resource defaults set themselves. */
static void names_check_metas(struct review *review, const char *const *options, const char *id,
			      const struct cib_pairs *pairs)
{
	for (size_t n = 0; n < pairs->count; n++) {
		const struct cib_pair *pair = &pairs->items[n];
		if (pair->from != NULL || cib_option_is_meta(pair->name))
			continue;
		const char *meant = review_nearest_name(pair->name, cib_option_metas);
		bool is_option = meant == NULL && names_is_among(pair->name, options);
		if (meant == NULL && !is_option)
			continue;
		struct finding *finding = review_add(
			review, id, "%s has an unknown meta attribute, %s", id, pair->name);
		finding->evidence =
			meant == NULL ? "cib: it is a cluster property"
				      : review_text(review, "cib: the closest match is %s", meant);
		names_move_value(review, finding, pair, text_or(meant, pair->name),
				 meant == NULL ? &review->cib->properties : pairs,
				 meant == NULL ? fix_command_option(review, pair->name, pair->value)
					       : fix_command_meta(review, id, meant, pair->value),
				 fix_command_meta(review, id, pair->name, NULL));
	}
}

/* The option of operations that a name misspells, or NULL. */
static const char *names_nearest_operation_option(const char *name)
{
	static const char *const options[] = { "timeout",         "interval",    "on-fail",
					       "enabled",         "role",        "requires",
					       "record-pending",  "start-delay", "interval-origin",
					       "OCF_CHECK_LEVEL", "description", NULL };
	return names_is_among(name, options) ? NULL : review_nearest_name(name, options);
}

static struct finding *names_report_operation(struct review *review, const char *owner,
					      const struct cib_pair *pair, const char *meant)
{
	struct finding *finding = review_add(
		review, owner, "%s has an unknown operation option, %s", owner, pair->name);
	finding->evidence = review_text(review, "cib: the closest match is %s", meant);
	return finding;
}

/* The schema checks the attributes of an operation, but not the names in its sets or in the defaults. */
static void names_check_operations(struct review *review)
{
	const struct cib_pairs *defaults = &review->cib->operation_defaults;
	for (size_t i = 0; i < defaults->count; i++) {
		const struct cib_pair *pair = &defaults->items[i];
		const char *meant = names_nearest_operation_option(pair->name);
		if (meant != NULL)
			names_move_value(
				review, names_report_operation(review, "op_defaults", pair, meant),
				pair, meant, defaults,
				fix_command_default(review, "op_defaults", meant, pair->value),
				fix_command_default(review, "op_defaults", pair->name, NULL));
	}
	REVIEW_FOREACH_RESOURCE (r, review) {
		for (size_t k = 0; k < r->operation_count; k++) {
			const struct cib_operation *op = &r->operations[k];
			for (size_t n = 0; op->from == NULL && n < op->nested.count; n++) {
				const struct cib_pair *pair = &op->nested.items[n];
				const char *meant = names_nearest_operation_option(pair->name);
				if (meant != NULL)
					names_report_operation(review, r->id, pair, meant)->remedy =
						review_text(review,
							    "rename it to %s in operation %s",
							    meant, review_id(op->id));
			}
		}
	}
}

void check_meta_misspelt(struct review *review)
{
	names_check_operations(review);
	const char *const *options = names_of_options(review);
	REVIEW_FOREACH_RESOURCE (r, review)
		names_check_metas(review, options, r->id, &r->meta);
	names_check_metas(review, options, FIX_COMMAND_DEFAULTS, &review->cib->resource_defaults);
}

/* The parameters of an agent, as a node reports them: each between blanks, required ones after "*"; NULL: not known. New versions of an
 * agent add parameters, so the longest list counts. */
static const char *names_known_parameters(const struct review *review,
					  const struct cib_resource *resource)
{
	const char *most = NULL;
	VEC_FOREACH (const struct machine, machine, &review->machines) {
		for (size_t k = 0; k < machine->agent_count; k++) {
			const struct machine_agent *agent = &machine->agents[k];
			if (review_is_agent(resource, agent->name) &&
			    (most == NULL || strlen(agent->parameters) > strlen(most)))
				most = agent->parameters;
		}
	}
	/* The agent makes a name with "$" itself: it can be any. */
	return most != NULL && strchr(most, '$') != NULL ? NULL : most;
}

static bool names_has_parameter(const char *parameters, const char *name)
{
	size_t len = strlen(name);
	for (const char *at = parameters; (at = strstr(at, name)) != NULL; at++) {
		if ((at[-1] == ' ' || at[-1] == '*') && at[len] == ' ')
			return true;
	}
	return false;
}

/* Calls `each` for the parameters that the resources set themselves. `known`: those that the agent has, or NULL. */
static void names_each_parameter(struct review *review,
				 void (*each)(struct review *review,
					      const struct cib_resource *resource,
					      const struct cib_pair *pair, const char *known))
{
	const char *agent = NULL;
	const char *known = NULL;
	REVIEW_FOREACH_RESOURCE (r, review) {
		if ((r->kind != CIB_PRIMITIVE && r->kind != CIB_TEMPLATE) || r->agent == NULL)
			continue;
		/* Agents are interned: equal ones have the same address. */
		if (r->agent != agent)
			known = names_known_parameters(review, r);
		agent = r->agent;
		/* An inherited parameter need not be for each resource. */
		for (size_t n = 0; n < r->parameters.count; n++) {
			if (r->parameters.items[n].from == NULL)
				each(review, r, &r->parameters.items[n], known);
		}
	}
}

static void names_check_place(struct review *review, const struct cib_resource *r,
			      const struct cib_pair *pair, const char *known)
{
	/* If the agent is not known, only a name with a dash is surely none of its parameters. */
	if (!cib_option_is_meta(pair->name) ||
	    (known == NULL ? strchr(pair->name, '-') == NULL
			   : names_has_parameter(known, pair->name)))
		return;
	struct finding *finding = review_add(review, r->id, "%s of %s is set as an agent parameter",
					     pair->name, r->id);
	finding->evidence =
		review_text(review, "cib: %s=%s in the instance attributes; it is a meta attribute",
			    pair->name, pair->value);
	names_move_value(review, finding, pair, pair->name, &r->meta,
			 fix_command_meta(review, r->id, pair->name, pair->value),
			 fix_command_parameter(review, r->id, pair->name, NULL));
}

void check_parameter_misplaced(struct review *review)
{
	names_each_parameter(review, names_check_place);
}

/* The known parameter that is nearest to a name and not set yet, or NULL. */
static const char *names_nearest_parameter(struct review *review, const struct cib_resource *r,
					   const char *known, const char *name)
{
	size_t len = strlen(known);
	const char **names = arena_array(review->arena, len / 2 + 2, sizeof(*names));
	size_t count = 0;
	for (size_t word; *known != '\0'; known += word) {
		known += strspn(known, " *");
		word = strcspn(known, " ");
		const char *other = arena_strndup(review->arena, known, word);
		if (word > 0 && !names_is_set(&r->parameters, other))
			names[count++] = other;
	}
	return review_nearest_name(name, names);
}

/* Pacemaker itself reads these parameters of any fence device. */
static const char fencing_parameters[] =
	" pcmk_host_list pcmk_host_map pcmk_host_check pcmk_host_argument pcmk_delay_max "
	"pcmk_delay_base pcmk_action_limit pcmk_reboot_action pcmk_reboot_timeout "
	"pcmk_reboot_retries "
	"pcmk_off_action pcmk_off_timeout pcmk_off_retries pcmk_on_action pcmk_on_timeout "
	"pcmk_on_retries pcmk_list_action pcmk_list_timeout pcmk_list_retries pcmk_monitor_action "
	"pcmk_monitor_timeout pcmk_monitor_retries pcmk_status_action pcmk_status_timeout "
	"pcmk_status_retries ";

static void names_check_name(struct review *review, const struct cib_resource *r,
			     const struct cib_pair *pair, const char *known)
{
	if (known == NULL && cib_is_fencing(r) &&
	    names_nearest_parameter(review, r, fencing_parameters, pair->name) != NULL)
		known = fencing_parameters;
	if (known == NULL || names_has_parameter(known, pair->name) ||
	    cib_option_is_meta(pair->name) ||
	    text_has_prefix_of("CRM_meta|OCF_|trace_|$", pair->name))
		return;
	const char *meant = names_nearest_parameter(review, r, known, pair->name);
	struct finding *finding =
		review_add(review, r->id, "%s: the agent has no parameter %s", r->id, pair->name);
	finding->severity = meant == NULL ? SEVERITY_INFO : SEVERITY_WARNING;
	finding->evidence = meant == NULL
				    ? review_text(review, "cib: %s=%s for %s", pair->name,
						  pair->value, r->agent)
				    : review_text(review, "cib: the closest %s parameter is %s",
						  r->agent, meant);
	const char *remove = fix_command_parameter(review, r->id, pair->name, NULL);
	finding->command = remove;
	if (meant != NULL)
		names_move_value(review, finding, pair, meant, &r->parameters,
				 fix_command_parameter(review, r->id, meant, pair->value), remove);
}

void check_parameter_unknown(struct review *review)
{
	names_each_parameter(review, names_check_name);
}

/* Whether a resource sets this parameter under a misspelt name. */
static bool names_is_misspelt(struct review *review, const struct cib_resource *r,
			      const char *known, const char *name)
{
	for (size_t i = 0; i < r->parameters.count; i++) {
		const struct cib_pair *pair = &r->parameters.items[i];
		if (!names_has_parameter(known, pair->name) &&
		    same_text(names_nearest_parameter(review, r, known, pair->name), name))
			return true;
	}
	return false;
}

void check_parameter_missing(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		const char *known =
			r->kind == CIB_PRIMITIVE ? names_known_parameters(review, r) : NULL;
		size_t active;
		/* If the resource runs, its version of the agent does not need them. */
		review_active_nodes(review, r, &active);
		for (const char *at = known;
		     active == 0 && at != NULL && (at = strchr(at, '*')) != NULL; at++) {
			size_t len = strcspn(at + 1, " ");
			const char *name = review_text(review, "%.*s", (int)len, at + 1);
			if (cib_pair_find(&r->parameters, name) != NULL ||
			    names_is_misspelt(review, r, known, name))
				continue;
			struct finding *finding =
				review_add(review, r->id, "%s is missing the required parameter %s",
					   r->id, name);
			finding->evidence = review_text(
				review, "cib: parameter %s of %s is not set", name, r->agent);
			finding->remedy = review_text(review, "set %s for %s", name, r->id);
		}
	}
}
