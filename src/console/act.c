/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/act.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/journal.h"
#include "actions/run.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/text.h"
#include "config/settings.h"
#include "console/action_dialog.h"
#include "console/display/display.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "console/user_commands.h"
#include "engine/engine.h"
#include "engine/simulation.h"
#include "engine/stored/owners.h"
#include "ui/keymap.h"
#include "views/view.h"

/* A question that the session itself asks: about an unfinished action, or before the end. */
struct question {
	struct console_actions *act;
	struct arena *arena;
	const char *title;
	struct vec lines; /* of const char * */
	/* Called with the button. False: the dialog stays, with what was added to its lines. */
	bool (*answered)(struct question *question, const struct world *world, size_t button);
	struct dialog_layer *layer;
	int64_t entry; /* of the journal */
	const char *cluster;
};

static void write_question(void *user, struct page *page, UNUSED bool ascii)
{
	const struct question *question = user;
	const char *const *lines = question->lines.items;
	for (size_t i = 0; i < question->lines.count; i++)
		page_add(page, ROLE_TEXT, lines[i][0] == ' ' ? 2 : 0,
			 lines[i] + strspn(lines[i], " "));
}

static void question_pressed(void *user, struct screen *screen, const struct world *world,
			     size_t button)
{
	struct question *question = user;
	struct dialog_layer *layer = question->layer;
	if (question->answered(question, world, button))
		screen_close(screen, layer);
}

static void question_closed(void *user)
{
	struct question *question = user;
	vec_done(&question->lines);
	arena_free(question->arena);
	free(question);
}

static struct question *question_new(struct console_actions *act, const char *title)
{
	struct question *question = xcalloc(1, sizeof(*question));
	question->act = act;
	question->arena = arena_new();
	question->title = arena_strdup(question->arena, title);
	return question;
}

static void question_line(struct question *question, const char *text)
{
	const char **line = vec_push(&question->lines, sizeof(*line));
	*line = text;
}

static struct dialog *question_show(struct question *question)
{
	struct dialog_layer *layer = screen_open_dialog(question->act->screen);
	layer->dialog.title = question->title;
	layer->dialog.write = write_question;
	layer->dialog.user = question;
	layer->pressed = question_pressed;
	layer->closed = question_closed;
	layer->user = question;
	question->layer = layer;
	return &layer->dialog;
}

static bool answer_told(UNUSED struct question *question, UNUSED const struct world *world,
			UNUSED size_t button)
{
	return true;
}

/* That a journal was damaged, which is said once. */
static void tell_damage(struct console_actions *act, const struct journal *journal)
{
	if (journal->notice == NULL)
		return;
	struct question *question = question_new(act, "The action journal was corrupt");
	question_line(question, arena_strdup(question->arena, journal->notice));
	question->answered = answer_told;
	dialog_add_button(question_show(question), "Close", false);
}

static const char *act_journal_name(const struct world *world, const char *cluster,
				    struct arena *arena)
{
	return owners_find(OWNERS_ACTIONS(cluster), world->clusters[world->current].site, arena);
}

static bool act_read_journal(struct journal *journal, const struct world *world,
			     const char *cluster, struct error *err)
{
	struct arena *arena = arena_new();
	const bool ok = journal_read(journal, act_journal_name(world, cluster, arena), err);
	arena_free(arena);
	return ok;
}

/* Taking back. */

static void undo_entry(struct console_actions *act, const struct world *world, const char *cluster,
		       int64_t id)
{
	struct journal journal;
	struct error err;
	if (!act_read_journal(&journal, world, cluster, &err)) {
		screen_message(act->screen, "%s", err.text);
	} else {
		/* It may be of another cluster's journal. */
		bool here = journal_entry_of(&journal, act->undo_failed) != NULL;
		const struct journal_entry *entry =
			id < 0 ? journal_undoable(&journal, here ? act->undo_failed : 0)
			       : journal_entry_of(&journal, id);
		if (entry == NULL) {
			act->undo_failed = 0;
			screen_message(act->screen, "nothing to undo");
		} else if (entry->undo_count == 0) {
			screen_message(act->screen, "cannot undo: %s",
				       text_or(entry->undo_reason, "nothing was changed"));
		} else if (!journal_is_of(entry, display_engine(act->display, world->current),
					  &err)) {
			/* The next undo offers the action before it. */
			screen_message(act->screen, "cannot undo: %s", err.text);
			act->undo_failed = entry->id;
		} else if (!action_dialog_begin_undo(act, world, entry, &err)) {
			screen_message(act->screen, "%s", err.text);
		}
	}
	tell_damage(act, &journal);
	journal_done(&journal);
}

/* What an earlier run left. */

enum { UNFINISHED_LATER = 0, UNFINISHED_CONTINUE, UNFINISHED_UNDO, UNFINISHED_FORGET };

static bool answer_unfinished(struct question *question, const struct world *world, size_t button)
{
	struct error err = { "" };
	bool busy;
	struct console_actions *act = question->act;
	if (button == UNFINISHED_LATER)
		return true;
	if (button == UNFINISHED_UNDO) {
		undo_entry(act, world, question->cluster, question->entry);
		return true;
	}
	bool ok = button == UNFINISHED_CONTINUE
			  ? action_dialog_continue(act, world, question->cluster, question->entry,
						   &err)
			  : journal_forget(
				    act_journal_name(world, question->cluster, question->arena),
				    question->entry, &busy, &err);
	/* What cannot be continued, since it is done, say, can be forgotten or taken back. */
	if (!ok)
		question_line(question, arena_strdup(question->arena, err.text));
	return ok;
}

static void offer_unfinished(struct console_actions *act, const struct world *world,
			     const char *cluster)
{
	struct journal journal;
	struct error err;
	bool ok = act_read_journal(&journal, world, cluster, &err);
	const struct journal_entry *entry = ok ? journal_interrupted(&journal) : NULL;
	if (!ok)
		log_warning("%s", err.text);
	if (entry != NULL) {
		struct question *question = question_new(act, "An action was interrupted");
		question->title = action_dialog_title(
			question->arena, action_dialog_cluster_name(world), question->title);
		question->entry = entry->id;
		question->cluster = arena_strdup(question->arena, cluster);
		question->answered = answer_unfinished;
		question_line(question,
			      arena_printf(question->arena, "%s: %zu of %zu steps completed.",
					   entry->summary, entry->done, entry->total));
		bool possible =
			action_dialog_is_forbidden(act, world)
				? error_set(&err, "%s", action_dialog_refusal(world))
				: journal_is_of(entry, display_engine(act->display, world->current),
						&err);
		if (!possible)
			question_line(question,
				      arena_printf(question->arena,
						   "It cannot be resumed or undone here: %s.",
						   err.text));
		struct dialog *dialog = question_show(question);
		dialog_add_button(dialog, "Later", false);
		dialog_add_button(dialog, "Resume", false);
		dialog_add_button(dialog, "Undo", false);
		dialog_add_button(dialog, "Discard", false);
		dialog->buttons[UNFINISHED_CONTINUE].off = !possible || entry->done >= entry->total;
		dialog->buttons[UNFINISHED_UNDO].off = !possible || entry->undo_count == 0;
	}
	tell_damage(act, &journal);
	journal_done(&journal);
}

/* Whether a cluster's journal was looked into; notes that it is now. What a cluster is called may be known only when more
 * of it has been read. */
static bool was_looked_into(struct console_actions *act, const char *cluster)
{
	if (text_is_among(act->looked.items, act->looked.count, cluster))
		return true;
	char **name = vec_push(&act->looked, sizeof(*name));
	*name = xstrdup(cluster);
	return false;
}

void act_update(struct console_actions *act, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	action_dialog_free(act->ended);
	act->ended = NULL;
	const struct act_dialog *d = act->running;
	bool acting = d != NULL && action_run_is_acting(d->task->run);
	changes_by_others_check(&act->others, act->display, world, screen_opened(act->screen),
				acting ? d->task->options.engine : NULL);
	if (d != NULL)
		task_update(d->task);
	next_step_update(act, world);
	if (display_simulation(act->display) == NULL && world_joined(wc) != NULL &&
	    world_awaited(wc) == NULL && !was_looked_into(act, wc->name))
		offer_unfinished(act, world, wc->name);
}

/* The end. */

void act_interrupt(struct console_actions *act, void (*recorded)(void *user), void *user)
{
	task_interrupt(act == NULL || act->running == NULL ? NULL : act->running->task, recorded,
		       user);
}

static bool answer_quit(struct question *question, UNUSED const struct world *world, size_t button)
{
	if (button == 1)
		display_quit(question->act->display, EXIT_SUCCESS);
	return true;
}

/* Constraints that this session left in any of the clusters, and that are still there. */
static void add_left_overs(struct question *question, bool several)
{
	const struct left_over *left = question->act->left.items;
	for (size_t i = 0; i < question->act->left.count; i++) {
		const struct condition there = { .kind = CONDITION_CONSTRAINT,
						 .name = left[i].constraint,
						 .wanted = true };
		const struct cluster *cluster = engine_cluster(left[i].engine);
		if (cluster != NULL && condition_judge(cluster, &there) == TRI_TRUE)
			question_line(question,
				      arena_printf(question->arena, "  %s%s%s", left[i].constraint,
						   several ? " in " : "",
						   several ? cluster->name : ""));
	}
}

bool act_may_quit(struct console_actions *act, const struct world *world)
{
	struct question *question = question_new(act, "Quit?");
	if (act->running != NULL) {
		const struct plan *plan = act->running->task->plan;
		const char *what = !action_run_is_acting(act->running->task->run)
					   ? "stops it before its next step"
				   : plan->command->killable ? "kills the running command"
							     : "lets the running command finish";
		question_line(question,
			      arena_printf(question->arena, "In progress: %s. Quitting %s.",
					   plan->summary, what));
	} else {
		add_left_overs(question, world->count > 1);
	}
	if (question->lines.count == 0) {
		question_closed(question);
		return true;
	}
	if (act->running == NULL)
		question_line(question, question->lines.count == 1
						? "Your actions left this constraint behind. Use "
						  "clear to remove it."
						: "Your actions left these constraints behind. Use "
						  "clear to remove them.");
	question->answered = answer_quit;
	struct dialog *dialog = question_show(question);
	dialog_add_button(dialog, "Stay", false);
	dialog_add_yes(dialog, "Quit", false);
	return false;
}

/* The cluster that these things are of: where clusters are listed the one of the row, else the one that is shown. */
static size_t cluster_of(const struct world *world, const struct subject *subjects, size_t count)
{
	for (size_t i = 0; i < world->count && count > 0; i++) {
		if (subjects[0].kind == SUBJECT_CLUSTER &&
		    strcmp(world->clusters[i].name, subjects[0].key) == 0)
			return i;
	}
	return world->current;
}

/* Where nothing may be done to a cluster it can still be tried out on a copy. */
static bool may(void *user, const struct world *world, enum binding binding,
		const struct subject *selected)
{
	const struct world its =
		action_dialog_world(world, cluster_of(world, selected, selected == NULL ? 0 : 1));
	if (binding == BINDING_NEXT_STEP)
		return next_step_exists(user, &its, selected);
	return binding == BINDING_WHAT_IF || !action_dialog_is_forbidden(user, &its);
}

static void show_unseen(struct console_actions *act)
{
	struct act_dialog *d = act->unseen;
	act->unseen = NULL;
	action_dialog_show(d);
}

static void act_on(void *user, struct screen *screen, const struct world *shown,
		   enum binding binding, const struct subject *subjects, size_t count)
{
	struct console_actions *act = user;
	const struct world its = action_dialog_world(shown, cluster_of(shown, subjects, count));
	const struct world *world = &its;
	const struct world_cluster *wc = view_cluster(world);
	const struct simulation *simulation = display_simulation(act->display);
	static const struct subject none = { .kind = SUBJECT_NONE };
	struct error err;
	if (binding == BINDING_WHAT_IF) {
		if (!act_what_if(act, world, count > 0 ? subjects : &none, &err))
			screen_message(screen, "%s", err.text);
		return;
	}
	if (action_dialog_is_forbidden(act, world))
		screen_message(screen, "%s", action_dialog_refusal(world));
	else if (count > 1 && subjects[0].kind == SUBJECT_CLUSTER)
		screen_message(screen, "select a single cluster first");
	else if (act->running != NULL)
		action_dialog_show(act->running);
	else if (act->unseen != NULL)
		show_unseen(act);
	else if (binding == BINDING_NEXT_STEP)
		next_step_begin(act, world, count > 0 ? subjects : NULL);
	else if (binding == BINDING_MENU && jobs_are_shown(screen))
		jobs_open_menu(act, world);
	else if (binding == BINDING_MENU)
		act_menu(act, world, subjects, count);
	else if (binding == BINDING_UNDO && act->simulation_undo != NULL)
		action_dialog_undo_simulation(act, world);
	else if (binding == BINDING_UNDO && simulation != NULL)
		screen_message(screen, "nothing to undo");
	else if (wc != NULL)
		undo_entry(act, world, wc->name, -1);
}

/* "evacuate ctl2 14/16 (a shows it)", "evacuate ctl2 failed (a shows it)", "evacuate ctl2: not as expected (a shows it)" */
static bool tell_under_way(void *user, char *out, size_t size)
{
	const struct console_actions *act = user;
	const struct act_dialog *d = act->running;
	char key[KEY_NAME_SIZE];
	binding_key_label(BINDING_MENU, key);
	if (d == NULL && act->unseen != NULL) {
		snprintf(out, size, "%s%s (%s to view)", act->unseen->task->plan->summary,
			 act->unseen->how, key);
		text_trim_partial(out);
		return true;
	}
	if (d == NULL || d->layer != NULL)
		return false;
	size_t count = d->task->plan->steps.count;
	size_t done = action_run_steps_done(d->task->run);
	snprintf(out, size, "%s %zu/%zu (%s to view)", d->task->plan->summary,
		 done < count ? done + 1 : count, count, key);
	text_trim_partial(out);
	return true;
}

/* The commands of the configuration. */
static bool press(void *user, UNUSED struct screen *screen, const struct world *shown,
		  const struct key *key, const struct subject *subjects, size_t count)
{
	struct console_actions *act = user;
	const struct world world = action_dialog_world(shown, cluster_of(shown, subjects, count));
	const struct own_command *command =
		user_command_find(act->own.commands, act->own.count, key);
	if (command == NULL)
		return false;
	if (act->running != NULL)
		action_dialog_show(act->running);
	else
		user_command_begin(act, &world, command, subjects, count);
	return true;
}

struct console_actions *act_new(struct display *display, struct screen *screen,
				const struct settings *settings)
{
	struct console_actions *act = xcalloc(1, sizeof(*act));
	act->display = display;
	act->screen = screen;
	act->settings = settings;
	act->script.simulation = display_simulation(display);
	act->own.commands = settings->commands;
	act->own.count = settings->command_count;
	act->own.refused_by = settings->exec_refused_by;
	act->actor = (struct actor){
		.act = act_on,
		.may = may,
		.under_way = tell_under_way,
		.press = press,
		.translate = next_step_translate,
		.user = act,
	};
	act_verbs_new(act);
	return act;
}

void act_free(struct console_actions *act)
{
	if (act == NULL)
		return;
	action_dialog_free(act->ended);
	action_dialog_free(act->unseen);
	plan_free(act->simulation_undo);
	if (act->running != NULL && act->running->layer == NULL)
		action_dialog_free(act->running);
	struct left_over *left = act->left.items;
	for (size_t i = 0; i < act->left.count; i++)
		free(left[i].constraint);
	vec_done(&act->left);
	char **items = act->looked.items;
	for (size_t i = 0; i < act->looked.count; i++)
		free(items[i]);
	vec_done(&act->looked);
	sequence_done(&act->sequence);
	vec_done(&act->others.clusters);
	bytes_done(&act->script.text);
	act_verbs_free(act);
	ack_verb_stop_sharing(act);
	free(act);
}

const struct actor *act_actor(const struct console_actions *act)
{
	return &act->actor;
}
