/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The dialog of a step that holter cannot carry out: it lists all steps of the problem, and checks the result when the operator
 * reports that it is done. */

#include <stdio.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "console/action_dialog.h"
#include "console/display/display.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "engine/engine.h"
#include "engine/simulation.h"
#include "model/problem.h"
#include "model/remedy.h"
#include "model/tri.h"
#include "ui/keymap.h"
#include "ui/page.h"

enum { BUTTON_CLOSE = 0, BUTTON_DONE };

struct manual_step {
	struct arena *arena; /* all of it */
	struct console_actions *act;
	const struct engine *engine;
	struct dialog_layer *layer;
	struct step_position position;
	const char *problem; /* its text */
	struct remedy_step *steps; /* copies without their words */
};

static const struct remedy_step *manual_step_current(const struct manual_step *m)
{
	return &m->steps[m->position.number - 1];
}

static void manual_step_write(void *user, struct page *page, UNUSED bool ascii)
{
	const struct manual_step *m = user;
	char clean[1024];
	page_add(page, ROLE_TEXT, 0, text_clean(m->problem, clean, sizeof(clean)));
	page_gap(page);
	for (size_t i = 0; i < m->position.count; i++) {
		const struct remedy_step *step = &m->steps[i];
		const bool is_current = step == manual_step_current(m);
		const enum role role = is_current ? ROLE_STRONG : ROLE_DIM;
		char number[32];
		snprintf(number, sizeof(number), "%s %zu.", is_current ? ">" : " ", i + 1);
		page_pair(page, role, 0, number, role, 6,
			  text_clean(step->text, clean, sizeof(clean)));
		if (is_current && step->command != NULL)
			page_add(page, ROLE_COMMAND, 6, step->command);
	}
}

/* Whether the result of the step is known to be missing. The end of the problem takes longer, and shows by itself. */
static bool manual_step_is_lacking(const struct manual_step *m)
{
	const struct remedy_step *step = manual_step_current(m);
	const struct cluster *cluster = engine_cluster(m->engine);
	return cluster != NULL &&
	       sequence_judge_state(cluster, step->goal, step->goal_subject) == TRI_FALSE;
}

static void manual_step_report_done(struct manual_step *m, struct screen *screen)
{
	const struct remedy_step *step = manual_step_current(m);
	const struct simulation *simulation = display_simulation(m->act->display);
	char key[KEY_NAME_SIZE];
	binding_key_label(BINDING_NEXT_STEP, key);
	if (simulation != NULL && simulation->repair != NULL)
		simulation->repair(simulation->user, step);
	if (manual_step_is_lacking(m)) {
		screen_message(screen, "%s so far; press %s to check again",
			       sequence_goal_text(step->goal, step->goal_subject, m->arena), key);
		return;
	}
	action_dialog_take_step(m->act, &m->position);
	screen_message(screen, "step %zu is done; if the problem persists, press %s",
		       m->position.number, key);
}

static void manual_step_pressed(void *user, struct screen *screen, UNUSED const struct world *world,
				size_t button)
{
	struct manual_step *m = user;
	if (button == BUTTON_DONE)
		manual_step_report_done(m, screen);
	screen_close(screen, m->layer);
}

static void manual_step_skip(void *user)
{
	struct manual_step *m = user;
	action_dialog_take_step(m->act, &m->position);
}

static void manual_step_closed(void *user)
{
	const struct manual_step *m = user;
	arena_free(m->arena);
}

static struct remedy_step manual_step_copy(const struct remedy_step *step, struct arena *arena)
{
	return (struct remedy_step){
		.kind = step->kind,
		.text = arena_strdup(arena, step->text),
		.node = arena_strdup(arena, step->node),
		.command = arena_strdup(arena, step->command),
		.task = step->task,
		.subject = arena_strdup(arena, step->subject),
		.goal = step->goal,
		.goal_subject = arena_strdup(arena, step->goal_subject),
	};
}

void manual_step_open(struct console_actions *act, const struct world *world,
		      const struct problem *problem, size_t index)
{
	struct arena *arena = arena_new();
	struct manual_step *m = arena_alloc(arena, sizeof(*m));
	*m = (struct manual_step){
		.arena = arena,
		.act = act,
		.engine = display_engine(act->display, world->current),
		.layer = screen_open_dialog(act->screen),
		.position = action_dialog_claim_step(act),
		.problem = arena_strdup(arena, problem->text),
		.steps = arena_array(arena, problem->steps.count, sizeof(*m->steps)),
	};
	for (size_t i = 0; i < problem->steps.count; i++)
		m->steps[i] = manual_step_copy(&problem->steps.items[i], arena);
	const struct remedy_step *step = &m->steps[index];
	struct dialog_layer *layer = m->layer;
	layer->dialog.title = action_dialog_step_title(
		&m->position, step->kind == REMEDY_WAIT ? "wait" : "manual step", arena);
	layer->dialog.write = manual_step_write;
	layer->dialog.user = layer->user = m;
	layer->pressed = manual_step_pressed;
	layer->closed = manual_step_closed;
	/* What follows a power-off is safe only if the node is off. */
	if (step->task != MANUAL_POWER_OFF && m->position.number < m->position.count)
		layer->next_step = manual_step_skip;
	dialog_add_button(&layer->dialog, "Close", false);
	if (step->kind == REMEDY_MANUAL)
		dialog_add_yes(&layer->dialog, "Done", false);
}
