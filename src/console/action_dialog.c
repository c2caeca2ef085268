/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The dialog that previews an action, asks for confirmation, and follows it as it runs. */

#include "console/action_dialog.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/back.h"
#include "actions/request.h"
#include "actions/run.h"
#include "actions/sandbox/preview.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/short_names.h"
#include "base/text.h"
#include "console/display/display.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "engine/engine.h"
#include "engine/simulation.h"
#include "model/node_names.h"
#include "ui/page.h"
#include "views/table_pane.h"

bool action_dialog_is_forbidden(const struct console_actions *act, const struct world *world)
{
	return engine_is_read_only(display_engine(act->display, world->current));
}

const char *action_dialog_refusal(const struct world *world)
{
	const char *no_action = world->clusters[world->current].no_action;
	if (world->past != NULL)
		return "actions are not available while viewing history";
	return text_or(no_action, "holter is in read-only mode");
}

const char *action_dialog_cluster_name(const struct world *world)
{
	return world->count > 1 ? world->clusters[world->current].name : NULL;
}

const char *action_dialog_title(struct arena *arena, const char *cluster, const char *text)
{
	return cluster == NULL ? text : arena_printf(arena, "%s: %s", cluster, text);
}

struct world action_dialog_world(const struct world *world, size_t cluster)
{
	struct world other = *world;
	other.current = cluster;
	return other;
}

struct step_position action_dialog_claim_step(struct console_actions *act)
{
	const struct step_position position = act->opening;
	act->opening.count = 0;
	return position;
}

void action_dialog_take_step(struct console_actions *act, const struct step_position *position)
{
	if (position->count > 0)
		sequence_take(&act->sequence, position->key, clock_mono_ms());
}

const char *action_dialog_step_title(const struct step_position *position, const char *text,
				     struct arena *arena)
{
	if (position->count < 2)
		return text;
	return arena_printf(arena, "Step %zu of %zu: %s", position->number, position->count, text);
}

/* The cluster keeps no more of a reason (model/action_note.c). */
#define REASON_SIZE 128

enum { BUTTON_CANCEL = 0, BUTTON_GO, BUTTON_BETTER };

void action_dialog_free(struct act_dialog *d)
{
	if (d == NULL)
		return;
	task_free(d->task);
	bytes_done(&d->progress);
	free(d->outcome);
	free(d);
}

/* Adds a text that the user has to type. */
static void action_dialog_add_word(const struct act_dialog *d, const char *label, const char *text)
{
	char clean[512];
	text_clean(text, clean, sizeof(clean));
	dialog_add_word(&d->layer->dialog,
			arena_printf(d->task->plan->arena, "%s: %s", label, clean), text);
}

static bool action_dialog_is_named(const void *task, const char *typed)
{
	return task_is_named(task, typed);
}

/* A text of the plan, with the nodes' short names. */
static const char *action_dialog_shorten(const struct act_dialog *d, const char *text)
{
	const struct world_cluster wc = engine_world(d->task->options.engine);
	node_names_begin(&wc, 1);
	text = arena_strdup(d->task->plan->arena, short_names_in(text));
	short_names_end();
	return text;
}

static void action_dialog_add_name(const struct act_dialog *d)
{
	struct dialog *dialog = &d->layer->dialog;
	const char *name = action_dialog_shorten(d, d->task->plan->target);
	action_dialog_add_word(d, "Type the name to confirm",
			       task_is_named(d->task, name) ? name : d->task->plan->target);
	dialog->words[dialog->word_count - 1].is_synonym = action_dialog_is_named;
	dialog->words[dialog->word_count - 1].user = d->task;
}

/* Whether there is something to do, and a way to do it. Otherwise the dialog shows the refusal. */
static bool action_dialog_can_be_done(struct act_dialog *d)
{
	const struct simulation *simulation = display_simulation(d->act->display);
	struct error why; /* ignored: an event that is only supposed need not be possible */
	d->refusal.text[0] = '\0';
	if (d->task->stage == TASK_REFUSED) {
		d->refusal = d->task->refusal;
		return false;
	}
	if (d->task->plan->steps.count == 0 && d->task->undo_of == 0)
		return false;
	if (d->task->plan->supposed)
		return simulation != NULL && !d->forbidden &&
		       action_is_possible(d->task->plan, d->task->options.engine, simulation, &why);
	return action_is_possible(d->task->plan, d->task->options.engine, simulation, &d->refusal);
}

static const char *action_dialog_own_title(const struct act_dialog *d)
{
	return action_dialog_title(d->task->plan->arena, d->several ? d->task->cluster : NULL,
				   action_dialog_shorten(d, d->task->plan->summary));
}

/* Whether the action has left a constraint, as planned or because removing it would have moved something. */
static bool action_dialog_has_left_constraint(const struct task *task)
{
	for (size_t i = 0; i < task->plan->expected.count; i++) {
		const struct condition *expected = plan_expected(task->plan, i);
		if (expected->kind == CONDITION_CONSTRAINT && expected->wanted)
			return true;
	}
	for (size_t i = 0; i < task->plan->steps.count; i++) {
		if (action_run_has_kept(task->run, plan_step(task->plan, i)))
			return true;
	}
	return false;
}

/* Whether a move has ended well, and its constraint has to be cleared some time. */
static bool action_dialog_has_arrived(const struct act_dialog *d)
{
	return d->task->stage == TASK_OVER && d->good && d->task->input.command != NULL &&
	       strcmp(d->task->input.command->name, "move") == 0 &&
	       d->task->input.target_count < 2 && d->task->input.lifetime == NULL &&
	       !d->forbidden && action_dialog_has_left_constraint(d->task);
}

/* Whether the preview knows a command that does the same to this one entity and interrupts less. */
static bool action_dialog_has_better(const struct act_dialog *d)
{
	const struct preview *preview = d->task->preview;
	return preview != NULL && preview->better_command != NULL &&
	       d->task->input.command != NULL && d->task->input.target_count < 2;
}

/* "Evacuate instead: …". It says what the command does, since the advice may be out of sight. */
static const char *action_dialog_better_label(const struct act_dialog *d)
{
	char *label =
		arena_printf(d->task->plan->arena, "%s instead: %s",
			     d->task->preview->better_command, d->task->preview->better_label);
	label[0] = (char)toupper((unsigned char)label[0]);
	return label;
}

/* Switches off the button for stopping once the last step has begun. */
static void action_dialog_update_stop(struct act_dialog *d)
{
	if (d->layer != NULL && d->task->run != NULL && d->layer->dialog.button_count > BUTTON_GO)
		d->layer->dialog.buttons[BUTTON_GO].off = !action_run_can_stop(d->task->run);
}

/* Leaves the dialog for the problem's next step. An action that has not run is skipped. */
static void action_dialog_leave_step(void *user)
{
	const struct act_dialog *d = user;
	if (d->task->stage != TASK_OVER)
		action_dialog_take_step(d->act, &d->position);
}

/* Sets the buttons and the words to type for the current stage. */
static void action_dialog_arrange(struct act_dialog *d)
{
	if (d->layer == NULL)
		return;
	struct dialog *dialog = &d->layer->dialog;
	enum risk risk = action_risk(d->task->plan, d->task->preview);
	const bool has_next = d->task->stage == TASK_OVER ? d->position.count > 0
							  : d->position.number < d->position.count;
	d->layer->next_step =
		has_next && d->task->stage != TASK_RUNNING ? action_dialog_leave_step : NULL;
	dialog->title = action_dialog_step_title(&d->position, action_dialog_own_title(d),
						 d->task->plan->arena);
	dialog->button_count = 0;
	dialog->word_count = 0;
	dialog->focus = 0;
	dialog->page.top = 0; /* the result is there, however far the plan was scrolled */
	if (d->task->stage == TASK_RUNNING || d->task->stage == TASK_OVER) {
		dialog_add_button(
			dialog, d->task->stage == TASK_OVER ? "Close" : "Run in background", false);
		if (d->task->stage == TASK_RUNNING && d->task->plan->steps.count > 1) {
			dialog_add_button(dialog, "Stop before the next step", false);
			action_dialog_update_stop(d);
		}
		if (action_dialog_has_arrived(d))
			dialog_add_button(dialog, "Clear this constraint", false);
		return;
	}
	bool possible = action_dialog_can_be_done(d);
	/* Nothing has happened yet, so the title is a question. */
	if (possible && !d->task->plan->supposed)
		dialog->title = arena_printf(d->task->plan->arena, "%s?", dialog->title);
	/* The preview decides what must be typed. Controls that came before it would change under the
	 * operator's hands, and one that stayed after the confirmation would take a second Enter. */
	dialog->waiting = d->task->stage == TASK_CHECKING
				  ? "Confirmed; checking that nothing has changed. Esc cancels."
				  : "Waiting for the preview. Esc cancels.";
	if (possible && d->task->stage != TASK_ASKING)
		return;
	dialog_add_button(dialog, d->task->plan->supposed || !possible ? "Close" : "Cancel", false);
	if (!possible)
		return;
	dialog_add_yes(dialog, d->task->plan->supposed ? "Simulate it" : "Do it", risk != RISK_LOW);
	if (action_dialog_has_better(d))
		dialog_add_button(dialog, action_dialog_better_label(d), false);
	if (risk != RISK_LOW)
		action_dialog_add_name(d);
	if (risk == RISK_DATA)
		action_dialog_add_word(d, "and this sentence", action_sentence(d->task->plan));
	if (task_wants_reason(d->task))
		dialog_add_note(dialog, "Reason, for other operators (optional; Ctrl-R)",
				text_or(d->task->reason, ""), REASON_SIZE);
}

/* Called when another stage has begun. */
static void action_dialog_on_stage(void *user)
{
	struct act_dialog *d = user;
	if (d->task->stage == TASK_RUNNING) {
		struct table_pane *pane = screen_pane(d->act->screen);
		d->act->running = d;
		/* Forgotten marks would be the targets of the next action. */
		if (pane != NULL)
			table_rows_unmark_all(&pane->rows);
	}
	action_dialog_arrange(d);
	display_redraw(d->act->display);
}

/* Running. */

static void action_dialog_on_message(void *user, const char *text)
{
	struct act_dialog *d = user;
	char clean[2048];
	bytes_printf(&d->progress, "%s\n", text_clean(text, clean, sizeof(clean)));
	action_dialog_update_stop(d);
	display_redraw(d->act->display);
}

static void action_dialog_on_step(void *user, const struct step *step)
{
	const struct act_dialog *d = user;
	console_script_add(&d->act->script, d->task->options.engine, step);
	changes_by_others_note_own(&d->act->others, d->task->options.engine);
}

static void action_dialog_note_left_over(const struct act_dialog *d, const char *constraint)
{
	const struct engine *engine = d->task->options.engine;
	VEC_FOREACH (const struct left_over, left, &d->act->left) {
		if (left->engine == engine && strcmp(left->constraint, constraint) == 0)
			return;
	}
	VEC_ADD(&d->act->left, struct left_over, engine, xstrdup(constraint));
}

/* Constraints that an action leaves behind are listed when the user quits, if they still exist. */
static void action_dialog_note_left_overs(const struct act_dialog *d)
{
	const struct plan *plan = d->task->plan;
	for (size_t i = 0; i < plan->expected.count; i++) {
		const struct condition *c = plan_expected(plan, i);
		if (c->kind == CONDITION_CONSTRAINT && c->wanted)
			action_dialog_note_left_over(d, c->name);
	}
	for (size_t i = 0; i < plan->steps.count; i++) {
		if (plan_step(plan, i)->stay != NULL)
			action_dialog_note_left_over(d, plan_step(plan, i)->until.name);
	}
}

/* A simulation has no journal: keeps the undo of the last action for this session. */
static void action_dialog_keep_simulation_undo(const struct act_dialog *d,
					       const struct action_result *result)
{
	size_t done =
		result->outcome == RUN_STOPPED ? result->steps_done : d->task->plan->steps.count;
	size_t count;
	const char *reason;
	struct console_actions *act = d->act;
	if (display_simulation(act->display) == NULL)
		return;
	const struct step *undo =
		plan_undo(d->task->plan, done, d->task->plan->arena, &count, &reason);
	plan_free(act->simulation_undo);
	act->simulation_undo = NULL;
	if (undo == NULL)
		return;
	struct plan *kept = plan_of_steps(NULL, d->task->plan->summary, undo, count, 0);
	kept->target = arena_strdup(kept->arena, d->task->plan->target);
	act->simulation_undo = kept;
}

static void action_dialog_on_done(void *user, const struct action_result *result)
{
	struct act_dialog *d = user;
	struct console_actions *act = d->act;
	struct arena *arena = arena_new();
	char clean[2048];
	d->outcome = xstrdup(text_clean(action_outcome_text(result, arena), clean, sizeof(clean)));
	d->good = result->outcome == RUN_DONE && result->text[0] == '\0' && result->unseen == NULL;
	bool blocked = result->outcome == RUN_FAILED || result->outcome == RUN_REFUSED;
	d->how = blocked                          ? " failed"
		 : result->outcome == RUN_STOPPED ? " was stopped"
						  : ": not verified";
	if (!blocked || d->task->undo_of == 0)
		act->undo_failed = 0;
	else if (act->undo_tried == d->task->undo_of)
		act->undo_failed = d->task->undo_of;
	act->undo_tried = blocked ? d->task->undo_of : 0;
	action_dialog_take_step(act, &d->position);
	if (result->outcome != RUN_REFUSED) {
		act->actor.has_acted = true;
		action_dialog_note_left_overs(d);
		action_dialog_keep_simulation_undo(d, result);
	}
	screen_message(act->screen, "%s: %s", action_dialog_own_title(d), d->outcome);
	arena_free(arena);
	act->running = NULL;
	if (d->layer != NULL)
		d->layer->dialog.repeat_ms = 0; /* Enter closes the result */
	action_dialog_arrange(d);
	display_redraw(act->display);
	if (d->layer != NULL)
		return;
	/* The run must not be freed in its own callback. */
	act->ended = d->good ? d : act->unseen;
	if (!d->good)
		act->unseen = d;
}

/* Replaces this dialog by one for another command on the same entity. */
static void action_dialog_begin_instead(struct act_dialog *d, struct screen *screen,
					const struct world *world, const char *name)
{
	struct error err;
	struct console_actions *act = d->act;
	size_t at = 0; /* index of its own cluster, which may not be the shown one */
	while (at + 1 < world->count && display_engine(act->display, at) != d->task->options.engine)
		at++;
	const struct world its = action_dialog_world(world, at);
	char *target = xstrdup(d->task->input.values[0]);
	const char *const words[] = { target };
	const struct command *command = command_find(name, &err);
	screen_close(screen, d->layer);
	if (command == NULL || !action_dialog_begin(act, &its, command, words, 1, NULL, 0, &err))
		screen_message(screen, "%s", err.text);
	free(target);
}

static void action_dialog_dismiss_changes(const struct act_dialog *d)
{
	changes_by_others_dismiss(&d->act->others, d->act->display, d->task->options.engine);
}

static void action_dialog_pressed(void *user, struct screen *screen, const struct world *world,
				  size_t button)
{
	struct act_dialog *d = user;
	struct error err;
	enum task_stage stage = d->task->stage;
	if (stage == TASK_ASKING && button == BUTTON_GO) {
		action_dialog_dismiss_changes(d);
		task_set_reason(d->task, dialog_note(&d->layer->dialog));
	}
	if (button == BUTTON_GO && action_dialog_has_arrived(d))
		action_dialog_begin_instead(d, screen, world, "clear");
	else if (stage == TASK_ASKING && button == BUTTON_BETTER)
		action_dialog_begin_instead(d, screen, world, d->task->preview->better_command);
	else if (stage == TASK_RUNNING && button == BUTTON_GO)
		action_run_stop(d->task->run);
	else if (stage != TASK_ASKING || button != BUTTON_GO)
		screen_close(screen, d->layer);
	else if (d->act->running != NULL)
		screen_message(screen, "another action is in progress: %s",
			       d->act->running->task->plan->summary);
	else if (!task_confirm(d->task, &err))
		task_refuse(d->task, &err);
}

static void action_dialog_closed(void *user)
{
	struct act_dialog *d = user;
	bool given_up = d->task->stage != TASK_RUNNING && d->task->stage != TASK_OVER;
	d->layer = NULL;
	if (given_up)
		action_dialog_dismiss_changes(d);
	if (given_up && !d->task->plan->supposed && action_dialog_can_be_done(d))
		screen_message(d->act->screen, "%s: canceled",
			       action_dialog_shorten(d, d->task->plan->summary));
	if (d->task->stage != TASK_RUNNING)
		action_dialog_free(d);
}

void action_dialog_show(struct act_dialog *d)
{
	if (d->layer != NULL)
		return;
	d->layer = screen_open_dialog(d->act->screen);
	d->layer->dialog.write = action_page_write;
	d->layer->dialog.user = d;
	d->layer->pressed = action_dialog_pressed;
	d->layer->closed = action_dialog_closed;
	d->layer->user = d;
	action_dialog_arrange(d);
}

/* Beginning: with a command, an interrupted action, or an undo. */

static struct act_dialog *action_dialog_new(struct console_actions *act, const struct world *world,
					    const char *cluster)
{
	struct act_dialog *d = xcalloc(1, sizeof(*d));
	display_reach_hosts(act->display); /* steps may run on any node */
	const struct task_options options = {
		.io = display_io(act->display),
		.engine = display_engine(act->display, world->current),
		.simulation = display_simulation(act->display),
		.at_most_ms = -1,
		.wait_ms = -1,
		.changed = action_dialog_on_stage,
		.progress = action_dialog_on_message,
		.stepped = action_dialog_on_step,
		.done = action_dialog_on_done,
		.user = d,
	};
	d->act = act;
	d->position = action_dialog_claim_step(act);
	d->task = task_new(&options, text_or(cluster, world->clusters[world->current].name));
	d->forbidden = action_dialog_is_forbidden(act, world);
	d->several = world->count > 1;
	return d;
}

/* Shows the dialog of a planned task and starts the preview. Without a plan, frees the dialog. */
static bool action_dialog_open(struct act_dialog *d, bool planned)
{
	if (planned) {
		action_dialog_show(d);
		task_preview(d->task);
	} else {
		action_dialog_free(d);
	}
	return planned;
}

bool action_dialog_begin_input(struct console_actions *act, const struct world *world,
			       const struct command_input *input, struct error *err)
{
	struct act_dialog *d = action_dialog_new(act, world, NULL);
	return action_dialog_open(d, task_command(d->task, input, err));
}

bool action_dialog_begin(struct console_actions *act, const struct world *world,
			 const struct command *command, const char *const *words, size_t count,
			 const struct subject *targets, size_t target_count, struct error *err)
{
	struct command_input input = { 0 };
	if (!command_read(command, words, count, &input, err))
		return false;
	const char **names = xcalloc(target_count + 1, sizeof(*names));
	/* The names of several marked entities replace the target's word. */
	for (size_t i = 0; i < target_count && target_count > 1; i++)
		names[input.target_count++] = targets[i].key;
	input.targets = names;
	bool ok = action_dialog_begin_input(act, world, &input, err);
	free(names);
	return ok;
}

bool action_dialog_continue(struct console_actions *act, const struct world *world,
			    const char *cluster, int64_t id, struct error *err)
{
	struct act_dialog *d = action_dialog_new(act, world, cluster);
	return action_dialog_open(d, task_continue(d->task, id, err));
}

void action_dialog_begin_plan(struct console_actions *act, const struct world *world,
			      struct plan *plan)
{
	struct act_dialog *d = action_dialog_new(act, world, NULL);
	task_plan(d->task, plan);
	action_dialog_open(d, true);
}

bool action_dialog_begin_undo(struct console_actions *act, const struct world *world,
			      const struct journal_entry *entry, struct error *err)
{
	struct act_dialog *d = action_dialog_new(act, world, NULL);
	return action_dialog_open(d, task_undo(d->task, entry, err));
}

void action_dialog_undo_simulation(struct console_actions *act, const struct world *world)
{
	const struct plan *kept = act->simulation_undo;
	const struct cluster *cluster =
		engine_cluster(display_engine(act->display, world->current));
	const struct back back = { .summary = kept->summary,
				   .target = kept->target,
				   .undo = kept->steps.items,
				   .undo_count = kept->steps.count };
	if (cluster != NULL)
		action_dialog_begin_plan(act, world, back_plan(&back, cluster, clock_wall_ms()));
}
