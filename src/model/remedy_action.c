/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes the actions that holter itself can run for a step. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/remedy.h"

#define LOW   REMEDY_RISK_LOW
#define STOPS REMEDY_RISK_STOPS
#define DATA  REMEDY_RISK_DATA

/* An action's operands are its choices, then its names. The first name is its target. */
static const struct action_row {
	const char *name; /* follows the subcommand, or NULL */
	const char *text; /* "%" stands for the target */
	const char *subcommand; /* NULL: "do" */
	const char *joiner; /* appends the second name to the text; NULL: it is left out */
	size_t choices; /* words such as "off" */
	size_t node; /* which name is a node's, counted from 1; 0: none */
	enum remedy_risk risk; /* a remedy may know better */
	enum remedy_goal goal; /* about the target; GOAL_NONE: the problem ends */
	bool overrules;
} actions[REMEDY_ACTION_COUNT] = {
	[DO_CLEANUP] = { "cleanup", "clean up %", .risk = LOW, .joiner = " on ", .node = 2 },
	[DO_NODE_CLEANUP] = { "node-cleanup", "clean up the failures on %", .risk = LOW,
			      .node = 1 },
	[DO_REFRESH] = { "refresh", "re-probe %", .risk = LOW, .joiner = " on ", .node = 2 },
	[DO_CLEAR] = { "clear", "clear the move and ban constraints of %", .risk = LOW,
		       .overrules = true, .joiner = " on ", .node = 2 },
	[DO_START] = { "start", "enable %", .risk = LOW, .overrules = true,
		       .goal = GOAL_RESOURCE_RUNNING },
	[DO_RESTART] = { "restart", "restart %", .risk = STOPS },
	[DO_MOVE] = { "move", "move %", .risk = STOPS, .joiner = " to " },
	[DO_SET_PARAMETER] = { "set-parameter", "change a parameter of %", .risk = STOPS,
			       .overrules = true, .joiner = ": " },
	[DO_DELETE_PARAMETER] = { "delete-parameter", "delete a parameter of %", .risk = STOPS,
				  .overrules = true, .joiner = ": " },
	[DO_SET_META] = { "set-meta", "change a meta attribute of %", .risk = STOPS,
			  .overrules = true, .joiner = ": " },
	[DO_DELETE_META] = { "delete-meta", "delete a meta attribute of %", .risk = STOPS,
			     .overrules = true, .joiner = ": " },
	[DO_SET_OPERATION] = { "set-operation", "change an operation of %", .risk = STOPS,
			       .overrules = true },
	[DO_DELETE_OPERATION] = { "delete-operation", "reset an operation of %", .risk = STOPS,
				  .overrules = true },
	[DO_SET_ATTRIBUTE] = { "set-attribute", "set an attribute of %", .risk = STOPS,
			       .overrules = true, .joiner = ": " },
	[DO_DELETE_ATTRIBUTE] = { "delete-attribute", "delete an attribute of %", .risk = STOPS,
				  .overrules = true, .joiner = ": " },
	[DO_SET_PROPERTY] = { "set-property", "set %", .risk = STOPS, .overrules = true,
			      .joiner = " to " },
	[DO_DELETE_PROPERTY] = { "delete-property", "reset % to its default", .risk = LOW,
				 .overrules = true },
	[DO_DELETE_CONSTRAINT] = { "delete-constraint", "delete constraint %", .risk = STOPS,
				   .overrules = true },
	[DO_UNSTANDBY] = { "unstandby", "take % out of standby", .risk = LOW, .overrules = true,
			   .node = 1 },
	/* Pacemaker then recovers whatever it finds stopped, which no preview shows. */
	[DO_MANAGE] = { "manage", "return % to Pacemaker's control", .risk = STOPS,
			.overrules = true },
	[DO_NODE_MAINTENANCE] = { "node-maintenance", "end the maintenance of %", .risk = STOPS,
				  .overrules = true, .choices = 1, .node = 1 },
	[DO_MAINTENANCE_MODE] = { "maintenance-mode", "end maintenance mode", .risk = STOPS,
				  .overrules = true, .choices = 1 },
	[DO_FENCING] = { "fencing", "enable fencing", .risk = STOPS, .overrules = true,
			 .choices = 1 },
	[DO_FENCING_CLEANUP] = { "fencing-cleanup", "clear the failed fencing of %", .risk = LOW },
	[DO_FENCE] = { "fence", "fence %", .risk = DATA, .node = 1, .goal = GOAL_NODE_FENCED },
	[DO_CONFIRM_FENCED] = { "confirm-fenced", "confirm that % is off", .risk = DATA, .node = 1,
				.goal = GOAL_NODE_FENCED },
	[DO_TICKET] = { "ticket", "activate ticket %", .risk = DATA, .overrules = true,
			.choices = 1 },
	[DO_PACEMAKER_START] = { "pacemaker-start", "start Pacemaker on %", .risk = LOW,
				 .overrules = true, .node = 1, .goal = GOAL_NODE_ONLINE },
	[DO_SERVER_READY] = { "server-ready", "put % back into rotation", .risk = LOW,
			      .overrules = true },
	[DO_SERVER_WEIGHT] = { "server-weight", "set the weight of %", .risk = LOW,
			       .overrules = true, .joiner = " to " },
	[DO_SERVER_DRAIN] = { "server-drain", "drain %", .risk = STOPS },
	[DO_SERVER_MAINT] = { "server-maint", "take % out of rotation", .risk = STOPS },
	[DO_FRONTEND_ENABLE] = { "frontend-enable", "enable frontend %", .risk = LOW,
				 .overrules = true },
	[DO_SERVICE_RESTART] = { "service-restart", "restart the service behind %", .risk = LOW,
				 .goal = GOAL_SERVER_UP },
	[DO_UNIT_START] = { "unit-start", "start a unit on %", .risk = LOW, .joiner = ": ",
			    .node = 1 },
	[DO_UNIT_RESUME] = { "unit-resume", "resume a unit on %", .risk = LOW, .joiner = ": ",
			     .node = 1 },
	[DO_HAPROXY_RESTART] = { "haproxy-restart", "restart HAProxy on %", .risk = LOW,
				 .node = 1 },
	[DO_HAPROXY_RELOAD] = { "haproxy-reload", "reload HAProxy on %", .risk = LOW,
				.overrules = true, .node = 1 },
	[DO_KEEPALIVED_RESTART] = { "keepalived-restart", "restart keepalived on %", .risk = LOW,
				    .node = 1 },
	[DO_OTHER] = { NULL, "run this command", .risk = STOPS, .choices = 1 },
	[DO_JOB_RECOVER] = { "recover", "step through the guided recovery", "job", .risk = DATA },
	[DO_JOB_RESUME] = { "resume", "resume the job", "job", .risk = STOPS },
	[DO_JOB_SHOW] = { NULL, "inspect the details", "job", .risk = REMEDY_RISK_NONE },
	[DO_REVIEW] = { NULL, "inspect the details", "review", .risk = REMEDY_RISK_NONE },
	[DO_DOCTOR] = { NULL, "test the access to each source", "doctor",
			.risk = REMEDY_RISK_NONE },
};

bool remedy_is_operator_command(enum remedy_action action)
{
	return action != DO_NOTHING && actions[action].subcommand == NULL;
}

/* `names` has a target, and ends with NULL. */
static const char *remedy_action_text(const struct action_row *row, const char *const *names,
				      struct arena *arena)
{
	const char *gap = strchr(row->text, '%');
	if (gap == NULL)
		return row->text;
	const bool has_second = names[1] != NULL && row->joiner != NULL;
	return arena_printf(arena, "%.*s%s%s%s%s", (int)(gap - row->text), row->text, names[0],
			    gap + 1, has_second ? row->joiner : "", has_second ? names[1] : "");
}

static struct names remedy_action_argv(const struct action_row *row, const char *const *operands,
				       size_t count, struct arena *arena)
{
	const char **words = arena_array(arena, 2 + count + 1, sizeof(*words));
	size_t len = 0;
	words[len++] = text_or(row->subcommand, "do");
	if (row->name != NULL)
		words[len++] = row->name;
	for (size_t i = 0; i < count; i++)
		words[len++] = arena_strdup(arena, operands[i]);
	return (struct names){ words, len };
}

struct remedy_step remedy_act(struct arena *arena, enum remedy_action action,
			      const char *const *operands, size_t count)
{
	const struct action_row *row = &actions[action];
	struct remedy_step step = {
		.kind = REMEDY_INSPECT,
		.action = action,
		.words = remedy_action_argv(row, operands, count, arena),
		.text = row->text,
		.risk = row->risk,
		.overrules = row->overrules,
	};
	if (row->risk == REMEDY_RISK_NONE)
		return step;
	step.kind = REMEDY_ACT;
	step.goal = GOAL_PROBLEM_GONE;
	if (count <= row->choices || operands[row->choices] == NULL)
		return step;

	const char *const *names = step.words.items + step.words.count - count + row->choices;
	step.target = names[0];
	step.text = remedy_action_text(row, names, arena);
	if (row->node > 0)
		step.node = names[row->node - 1];
	if (row->goal != GOAL_NONE) {
		step.goal = row->goal;
		step.goal_subject = step.target;
	}
	return step;
}

struct remedy_step remedy_act_named(struct arena *arena, const char *const *words, size_t count)
{
	for (enum remedy_action action = DO_NOTHING; count > 1 && action < DO_OTHER; action++) {
		if (same_text(actions[action].name, words[0]))
			return remedy_act(arena, action, words + 1, count - 1);
	}
	return remedy_act(arena, DO_OTHER, words, count);
}

const char *remedy_confirmation(const struct remedy_step *step, const char *cluster,
				struct arena *arena)
{
	const char *name = step->target;
	if (!remedy_is_operator_command(step->action))
		return NULL;
	if (name == NULL || step->action == DO_SET_PROPERTY || step->action == DO_DELETE_PROPERTY)
		return cluster;
	const char *slash = strchr(name, '/');
	if (slash == NULL)
		return name;
	if (same_text(slash, "/*"))
		return arena_strndup(arena, name, (size_t)(slash - name));
	return slash + 1;
}
