/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/command.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "actions/commands/assess.h"
#include "actions/commands/list.h"
#include "actions/commands/lookup.h"
#include "base/mem.h"
#include "base/slice.h"
#include "base/text.h"

/* The most names that a mistyped one is compared with. */
#define NAMES_LIMIT 64

static const struct command_family *const families[] = {
#define X(symbol) &symbol,
	COMMAND_FAMILIES(X)
#undef X
};

size_t command_count(void)
{
	size_t count = 0;
	for (size_t f = 0; f < ARRAY_SIZE(families); f++)
		count += families[f]->count;
	return count;
}

const struct command *command_at(size_t index)
{
	size_t f = 0;
	while (f + 1 < ARRAY_SIZE(families) && index >= families[f]->count)
		index -= families[f++]->count;
	assert(index < families[f]->count);
	return &families[f]->commands[index];
}

/* The nearest by its letters may be the opposite: ban for unban. */
const char *command_called_elsewhere(const char *word)
{
	for (size_t i = 0; i < command_count(); i++) {
		if (text_is_choice(command_at(i)->synonyms, word))
			return command_at(i)->name;
	}
	return NULL;
}

const struct command *command_find(const char *name, struct error *err)
{
	const char *names[NAMES_LIMIT + 1] = { 0 };
	for (size_t i = 0; i < command_count(); i++) {
		const struct command *command = command_at(i);
		if (strcmp(command->name, name) == 0)
			return command;
		if (i < NAMES_LIMIT)
			names[i] = command->name;
	}
	const char *nearest = command_called_elsewhere(name);
	if (nearest == NULL)
		nearest = text_nearest(name, names);
	if (nearest != NULL)
		error_set(err, "unknown command '%s'; did you mean %s?", name, nearest);
	else
		error_set(err, "unknown command '%s'; see holter do --help", name);
	return NULL;
}

static const char *argument_name(const struct argument *argument)
{
	static const char *const names[] = {
		[ARGUMENT_NONE] = "",
		[ARGUMENT_NODE] = "NODE",
		[ARGUMENT_RESOURCE] = "RESOURCE",
		[ARGUMENT_SERVER] = "[BACKEND/]SERVER",
		[ARGUMENT_FRONTEND] = "FRONTEND",
		[ARGUMENT_TICKET] = "TICKET",
		[ARGUMENT_CHOICE] = "",
		[ARGUMENT_WEIGHT] = "WEIGHT[%]",
		[ARGUMENT_PARAMETER] = "PARAMETER",
		[ARGUMENT_META] = "META",
		[ARGUMENT_PROPERTY] = "PROPERTY",
		[ARGUMENT_ATTRIBUTE] = "ATTRIBUTE",
		[ARGUMENT_OPERATION] = "OPERATION",
		[ARGUMENT_OPERATION_ATTRIBUTE] = "NAME",
		[ARGUMENT_ASSIGNMENT] = "NAME=VALUE",
		[ARGUMENT_CONSTRAINT] = "CONSTRAINT",
		[ARGUMENT_UNIT] = "UNIT",
		[ARGUMENT_VALUE] = "VALUE",
	};
	_Static_assert(ARRAY_SIZE(names) == ARGUMENT_KIND_COUNT, "one name for each kind");
	return argument->kind == ARGUMENT_CHOICE ? argument->choices : names[argument->kind];
}

char *command_usage_of_several(const struct command *command, bool several, char *out, size_t size)
{
	size_t len = 0;
	out[0] = '\0';
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++) {
		const struct argument *argument = &command->arguments[i];
		if (argument->kind == ARGUMENT_NONE)
			break;
		snprintf(out + len, size - len, "%s%s%s%s%s", i == 0 ? "" : " ",
			 argument->optional ? "[" : "", argument_name(argument),
			 argument->optional ? "]" : "",
			 several && (int)i == command_target(command) ? "..." : "");
		len += strlen(out + len);
	}
	if (command->options != 0)
		snprintf(out + len, size - len, "%s%s%s%s",
			 command->options & COMMAND_LIFETIME ? " [--lifetime=DURATION]" : "",
			 command->options & COMMAND_KEEP ? " [--keep]" : "",
			 command->options & COMMAND_OFF ? " [--off]" : "",
			 command->options & COMMAND_FORCE ? " [--force]" : "");
	return out;
}

char *command_usage(const struct command *command, char *out, size_t size)
{
	return command_usage_of_several(command, false, out, size);
}

int command_target(const struct command *command)
{
	for (int i = 0; i < COMMAND_ARGUMENTS_MAX; i++) {
		if (command->arguments[i].kind != ARGUMENT_CHOICE &&
		    command->arguments[i].kind != ARGUMENT_NONE)
			return i;
	}
	return -1;
}

bool command_lacks_value(const struct command *command, size_t count)
{
	return count < COMMAND_ARGUMENTS_MAX && command->arguments[count].kind == ARGUMENT_VALUE;
}

bool command_read(const struct command *command, const char *const *words, size_t count,
		  struct command_input *input, struct error *err)
{
	char usage[256];
	command_usage(command, usage, sizeof(usage));
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++) {
		const struct argument *argument = &command->arguments[i];
		const char *word = i < count ? words[i] : NULL;
		if (argument->kind == ARGUMENT_NONE && word != NULL)
			return error_set(err, "unexpected argument '%s'; usage: %s%s%s", word,
					 command->name, usage[0] == '\0' ? "" : " ", usage);
		if (argument->kind == ARGUMENT_NONE)
			break;
		if (word == NULL && !argument->optional)
			return error_set(err, "missing %s; usage: %s %s", argument_name(argument),
					 command->name, usage);
		if (word != NULL && word[0] == '\0')
			return error_set(err, "%s is empty", argument_name(argument));
		if (word != NULL && argument->kind == ARGUMENT_CHOICE &&
		    !text_is_choice(argument->choices, word))
			return error_set(err, "expected one of %s, not '%s'", argument->choices,
					 word);
		input->values[i] = word;
	}
	input->command = command;
	return count <= COMMAND_ARGUMENTS_MAX ||
	       error_set(err, "unexpected argument '%s'", words[COMMAND_ARGUMENTS_MAX]);
}

struct command_input command_input_copy(const struct command_input *input, struct arena *arena)
{
	const char **targets = arena_array(arena, input->target_count + 1, sizeof(*targets));
	struct command_input copy = {
		.command = input->command,
		.targets = targets,
		.target_count = input->target_count,
		.lifetime = arena_strdup(arena, input->lifetime),
		.off = input->off,
		.keep = input->keep,
		.force = input->force,
		.fixes = arena_strdup(arena, input->fixes),
	};
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++)
		copy.values[i] = arena_strdup(arena, input->values[i]);
	for (size_t i = 0; i < input->target_count; i++)
		targets[i] = arena_strdup(arena, input->targets[i]);
	return copy;
}

struct command_input command_input_left(const struct command_input *input, const struct plan *plan,
					size_t steps, struct arena *arena)
{
	struct command_input left = *input;
	const size_t *ends = plan->ends.items;
	if (plan->ends.count == 0)
		return left;
	const char **targets = arena_array(arena, plan->ends.count, sizeof(*targets));
	left.targets = targets;
	left.target_count = 0;
	for (size_t i = 0; i < plan->ends.count; i++) {
		if (ends[i] > steps)
			targets[left.target_count++] = input->targets[i];
	}
	if (left.target_count > 0)
		left.values[command_target(input->command)] = targets[0];
	return left;
}

const char *command_text(const struct command_input *input, struct arena *arena)
{
	const char *text = input->command->name;
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX && input->values[i] != NULL; i++)
		text = arena_printf(arena, "%s %s", text, input->values[i]);
	for (size_t i = 1; i < input->target_count; i++)
		text = arena_printf(arena, "%s %s", text, input->targets[i]);
	if (input->lifetime != NULL)
		text = arena_printf(arena, "%s --lifetime=%s", text, input->lifetime);
	if (input->keep)
		text = arena_printf(arena, "%s --keep", text);
	if (input->force)
		text = arena_printf(arena, "%s --force", text);
	return input->off ? arena_printf(arena, "%s --off", text) : text;
}

/* Whether it can be done to one target. Where Pacemaker was not read, only what HAProxy does can be: no command has to look
 * for itself. */
static bool applies_to_one(const struct command_input *input, struct error *err)
{
	int target = command_target(input->command);
	enum argument_kind kind =
		target < 0 ? ARGUMENT_NONE : input->command->arguments[target].kind;
	bool of_haproxy = kind == ARGUMENT_SERVER || kind == ARGUMENT_FRONTEND;
	return (of_haproxy || input->command->unread || lookup_pacemaker(input->cluster, err)) &&
	       input->command->applies(input, err);
}

static bool plan_one(const struct command_input *input, struct plan *plan, struct error *err)
{
	size_t first = plan->steps.count;
	if (!applies_to_one(input, err) || !input->command->plan(input, plan, err))
		return false;
	assess_steps(plan, first, input->cluster);
	if (input->command->keeps_risk)
		plan->risk = input->command->risk;
	return true;
}

static bool check_several(const struct command *command, struct error *err)
{
	return command->risk != RISK_DATA ||
	       error_set(err, "%s accepts only one target", command->name);
}

/* What follows the target in a plan's object, like " in standby"; "" unless that begins with it. */
static const char *command_object_tail(const struct plan *plan)
{
	const size_t len = strlen(plan->target);
	return text_has_prefix(plan->object, plan->target) && plan->object[len] == ' '
		       ? plan->object + len
		       : "";
}

/* One plan for several targets: what is planned for one of them joins what is there. */
static bool plan_targets(const struct command_input *input, struct plan *plan, struct error *err)
{
	const struct command *command = input->command;
	int target = command_target(command);
	if (input->target_count < 2 || target < 0)
		return plan_one(input, plan, err);
	if (!check_several(command, err))
		return false;
	enum risk risk = RISK_LOW;
	size_t done = 0;
	const char *tail = ""; /* that the objects of all targets have */
	for (size_t i = 0; i < input->target_count; i++) {
		struct command_input one = *input;
		size_t steps = plan->steps.count;
		size_t expected = plan->expected.count;
		one.values[target] = input->targets[i];
		plan->risk = command->risk;
		const char *earlier_target = plan->target;
		const enum action_verb earlier_verb = plan->verb;
		const char *earlier_object = plan->object;
		if (done == 0)
			plan->target = arena_strdup(plan->arena, input->targets[i]);
		bool planned = plan_one(&one, plan, err);
		/* Of what was interrupted a part is done. */
		if (!planned && input->earlier_count == 0)
			return false;
		if (planned && done == 0)
			tail = command_object_tail(plan);
		else if (planned && !slice_ends(slice_of(plan->object), tail))
			tail = "";
		/* The name of the first is typed for all. */
		if (!planned || done > 0) {
			plan->target = earlier_target;
			plan_summarize(plan, earlier_verb, "%s", text_or(earlier_object, ""));
		}
		if (planned)
			risk = plan->risk > risk ? plan->risk : risk;
		else
			plan->steps.count = steps;
		/* Two instances of a clone are the same clone, which is restarted once. */
		if (!planned || plan_drop_repeated(plan, steps))
			plan->expected.count = expected;
		else
			done++;
		size_t *end = vec_push(&plan->ends, sizeof(*end));
		*end = plan->steps.count;
	}
	if (done == 0)
		return false;
	plan->risk = risk;
	/* "put n1 and 2 more in standby" */
	if (done > 1)
		plan_summarize(plan, plan->verb, "%.*s and %zu more%s",
			       (int)(strlen(plan->object) - strlen(tail)), plan->object, done - 1,
			       tail);
	return true;
}

/* What such a side changes may be lost, or win over what the others have done. */
void command_warn_cut_off(const struct cluster *cluster, struct plan *plan)
{
	bool acts = false;
	for (size_t i = 0; i < plan->steps.count; i++)
		acts = acts || plan_step(plan, i)->kind == STEP_TOOL;
	if (!acts || plan->cut_off || cluster == NULL || !lookup_is_without_quorum(cluster))
		return;
	size_t before = plan->warnings.count;
	plan->cut_off = true;
	plan_warn(plan, "this node has no quorum and may be partitioned from the others; a change "
			"made here may be lost or may overwrite changes made elsewhere");
	const char **warnings = plan->warnings.items;
	const char *first = warnings[before];
	memmove(&warnings[1], &warnings[0], before * sizeof(*warnings));
	warnings[0] = first;
}

/* The name that a person means by a word of this kind, in the arena. */
static const char *meant(const struct command_input *input, enum argument_kind kind,
			 const char *word, struct arena *arena)
{
	if (word != NULL && kind == ARGUMENT_NODE)
		return arena_strdup(arena, lookup_node_name(input->cluster, word));
	if (word != NULL && kind == ARGUMENT_RESOURCE)
		return arena_strdup(arena, lookup_resource_name(input->cluster, word));
	return word;
}

/* The same input with the names that are meant. */
static struct command_input with_names(const struct command_input *input, struct arena *arena)
{
	struct command_input named = *input;
	int target = command_target(input->command);
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++)
		named.values[i] =
			meant(input, input->command->arguments[i].kind, input->values[i], arena);
	const char **targets = arena_array(arena, input->target_count + 1, sizeof(*targets));
	for (size_t i = 0; i < input->target_count; i++)
		targets[i] = target < 0 ? input->targets[i]
					: meant(input, input->command->arguments[target].kind,
						input->targets[i], arena);
	named.targets = targets;
	return named;
}

bool command_applies(const struct command_input *typed, struct error *err)
{
	const struct command *command = typed->command;
	int target = command_target(command);
	struct arena *arena = arena_new();
	struct command_input input = with_names(typed, arena);
	bool several = input.target_count > 1 && target >= 0;
	bool ok = !several || check_several(command, err);
	for (size_t i = 0; ok && i < (several ? input.target_count : 1); i++) {
		if (several)
			input.values[target] = input.targets[i];
		ok = applies_to_one(&input, err);
	}
	arena_free(arena);
	return ok;
}

struct plan *command_plan(const struct command_input *typed, struct error *err)
{
	const struct command *command = typed->command;
	struct plan *plan = xcalloc(1, sizeof(*plan));
	int target = command_target(command);
	plan->arena = arena_new();
	const struct command_input named = with_names(typed, plan->arena);
	const struct command_input *input = &named;
	plan->command = command;
	plan->risk = command->risk;
	plan->target = target < 0 || input->values[target] == NULL
			       ? arena_strdup(plan->arena, input->cluster->name)
			       : arena_strdup(plan->arena, input->values[target]);
	plan->fixes = arena_strdup(plan->arena, input->fixes);
	plan->earlier = input->earlier;
	plan->earlier_count = input->earlier_count;
	plan->planned_ms = input->now_ms;
	plan_date(plan, input->cluster);
	if (input->lifetime != NULL && !(command->options & COMMAND_LIFETIME))
		error_set(err, "%s has no option --lifetime", command->name);
	else if (input->off && !(command->options & COMMAND_OFF))
		error_set(err, "%s has no option --off", command->name);
	else if (input->keep && !(command->options & COMMAND_KEEP))
		error_set(err, "%s has no option --keep", command->name);
	else if (input->force && !(command->options & COMMAND_FORCE))
		error_set(err, "%s has no option --force", command->name);
	else if (plan_targets(input, plan, err)) {
		/* The command's row can say why its steps cannot be undone. A meta attribute that it
		 * sets meanwhile still can be. */
		struct step *steps = plan->steps.items;
		for (size_t i = 0; i < plan->steps.count; i++) {
			if (command->not_undoable != NULL && steps[i].kind != STEP_WAIT &&
			    steps[i].change.kind != CHANGE_META)
				steps[i].undo_reason = command->not_undoable;
		}
		command_warn_cut_off(input->cluster, plan);
		return plan;
	}
	plan_free(plan);
	return NULL;
}
