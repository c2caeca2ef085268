/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns a custom command from holter.conf into a plan for the selected rows. */

#include "console/user_commands.h"

#include "base/arena.h"
#include "base/argv.h"
#include "base/clock.h"
#include "config/own_command.h"
#include "console/action_dialog.h"
#include "console/display/display.h"
#include "console/screen_state.h"
#include "model/placeholder.h"
#include "report/tables/copies.h"
#include "views/view.h"

/* The properties of a user's command that a plan needs. */
static const struct command own_row = {
	.name = "own",
	.help = "a custom command from your configuration",
	.risk = RISK_LOW,
	.not_undoable = "holter cannot tell what a custom command changed",
};

const struct own_command *user_command_find(const struct own_command *commands, size_t count,
					    const struct key *key)
{
	for (size_t i = 0; i < count; i++) {
		if (commands[i].key.kind == key->kind && commands[i].key.code == key->code)
			return &commands[i];
	}
	return NULL;
}

/* Returns the command's words for one entity; NULL with `err` on failure. */
static const char *const *user_command_argv(const struct own_command *command,
					    const struct cluster *cluster,
					    const struct subject *subject, struct arena *arena,
					    struct error *err)
{
	const size_t count = argv_count(command->argv);
	const char **words = arena_array(arena, count + 1, sizeof(*words));
	const struct placeholder_values values = placeholder_values(cluster, subject, arena);
	for (size_t i = 0; i < count; i++) {
		words[i] = placeholder_fill(command->argv[i], &values, arena, err);
		if (words[i] == NULL)
			return NULL;
	}
	return words;
}

static struct plan *user_command_plan(const struct own_command *command,
				      const struct cluster *cluster, const struct subject *subjects,
				      size_t count, struct error *err)
{
	static const struct subject nothing = { .kind = SUBJECT_NONE };
	struct arena *arena = arena_new();
	size_t steps = count == 0 ? 1 : count;
	struct step *items = arena_array(arena, steps, sizeof(*items));
	char name[SUBJECT_KEY_SIZE + 32];
	struct plan *plan = NULL;
	for (size_t i = 0; i < steps; i++) {
		const struct subject *subject = count == 0 ? &nothing : &subjects[i];
		const char *const *words = user_command_argv(command, cluster, subject, arena, err);
		if (words == NULL)
			goto out;
		items[i] = (struct step){
			.kind = STEP_TOOL,
			.text = count == 0
					? command->name
					: arena_printf(arena, "%s for %s", command->name,
						       subject_text(subject, name, sizeof(name))),
			.argv = words,
		};
	}
	plan = plan_of_steps(&own_row, items[0].text, items, steps, clock_wall_ms());
	plan->unseen = true;
	plan_note_add(plan, "holter cannot preview a custom command.");
	VEC_FOREACH (struct step, step, &plan->steps) {
		step->simulate = SIMULATE_NOTHING;
		step->from_here = true;
		step->shows_output = true;
		step->undo_reason = own_row.not_undoable;
	}
out:
	arena_free(arena);
	return plan;
}

/* Only such a command runs once for each HAProxy instance of a merged row. */
static bool user_command_names_instance(const struct own_command *command)
{
	for (size_t i = 0; command->argv[i] != NULL; i++) {
		if (strstr(command->argv[i], "{instance}") != NULL)
			return true;
	}
	return false;
}

/* Returns NULL with `err` if the command cannot run now. */
static struct plan *user_command_plan_now(const struct console_actions *act,
					  const struct world *world,
					  const struct own_command *command,
					  const struct subject *subjects, size_t count,
					  struct error *err)
{
	const struct world_cluster *wc = view_cluster(world);
	if (display_simulation(act->display) != NULL)
		return error_null(err, "custom commands need a live cluster");
	if (action_dialog_is_forbidden(act, world))
		return error_null(err, "%s", action_dialog_refusal(world));
	if (act->own.refused_by != NULL)
		return error_null(err, "allow-exec is off in %s", act->own.refused_by);
	if (world_joined(wc) == NULL)
		return error_null(err, "no cluster data yet");
	if (!user_command_names_instance(command))
		return user_command_plan(command, wc->cluster, subjects, count, err);
	struct vec copies = { 0 };
	for (size_t i = 0; i < count; i++)
		copies_expand(wc, &subjects[i], &copies);
	struct plan *plan =
		user_command_plan(command, wc->cluster, copies.items, copies.count, err);
	vec_done(&copies);
	return plan;
}

bool user_command_is_possible(const struct console_actions *act, const struct world *world,
			      const struct own_command *command, const struct subject *subjects,
			      size_t count)
{
	struct error err = { "" };
	struct plan *plan = user_command_plan_now(act, world, command, subjects, count, &err);
	plan_free(plan);
	return plan != NULL;
}

void user_command_begin(struct console_actions *act, const struct world *world,
			const struct own_command *command, const struct subject *subjects,
			size_t count)
{
	struct error err = { "" };
	struct plan *plan = user_command_plan_now(act, world, command, subjects, count, &err);
	if (plan == NULL)
		screen_message(act->screen, "cannot run %s: %s", command->name, err.text);
	else
		action_dialog_begin_plan(act, world, plan);
}
