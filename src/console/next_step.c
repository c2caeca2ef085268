/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps through a problem's fix with one key. An inspection opens a page with its output, an action
 * opens its preview, and a manual step opens a dialog that asks whether it is done. */

#include "console/act.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "actions/look.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "console/action_dialog.h"
#include "console/display/display.h"
#include "console/palette.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/problem.h"
#include "model/remedy.h"
#include "model/tool.h"
#include "report/problems/finding.h"
#include "ui/keymap.h"
#include "ui/prompt.h"
#include "views/view.h"

/* The output of a command that only reads. */
struct next_step_output {
	struct look *look;
	struct display *display;
	struct dialog_layer *layer;
	const struct engine *engine;
	char *title;
	struct bytes text; /* masked, which takes all of it: empty while the command runs */
	bool is_log; /* the newest lines are the last ones */
};

/* Among more problems, the search takes longer than a frame may: the key is offered, and says if there is no step. */
#define PROBLEMS_SEARCHED 100

/* The worst problem of the selected entity that has steps, or the cause of one that has none. */
static const struct problem *next_step_problem(const struct world *world,
					       const struct subject *selected)
{
	const struct world_cluster *wc = view_cluster(world);
	if (wc == NULL || wc->problems == NULL || selected == NULL)
		return NULL;
	const struct problem *p = finding_worst_problem(wc, selected, false);
	const struct live_incident *incident = p == NULL ? NULL : live_incident_of(wc->problems, p);
	/* The step of an effect would interrupt the recovery. */
	if (incident != NULL && incident->is_waiting)
		p = problem_with_steps(&wc->problems->items[incident->lead]);
	while (p != NULL && p->steps.count == 0 && p->cause != PROBLEM_NO_CAUSE)
		p = problem_with_steps(&wc->problems->items[p->cause]);
	if (p != NULL && p->steps.count == 0)
		p = finding_worst_problem(wc, selected, true);
	return p != NULL && p->steps.count > 0 ? p : NULL;
}

bool next_step_exists(const struct console_actions *act, const struct world *world,
		      const struct subject *selected)
{
	const struct world_cluster *wc = view_cluster(world);
	if (world->past != NULL || action_dialog_is_forbidden(act, world))
		return false;
	if (wc != NULL && wc->problems != NULL && wc->problems->count > PROBLEMS_SEARCHED)
		return true;
	return next_step_problem(world, selected) != NULL;
}

static void next_step_write(void *user, struct page *page, UNUSED bool ascii)
{
	const struct next_step_output *output = user;
	struct arena *arena = arena_new();
	const char *error = look_error(output->look);
	char clean[4096];
	LINES_FOREACH (line, slice_of_bytes(&output->text)) {
		const char *text = arena_strndup(arena, line.s, line.len);
		page_add(page, ROLE_TEXT, 0, text_clean(text, clean, sizeof(clean)));
	}
	arena_free(arena);
	if (look_is_running(output->look))
		page_add(page, ROLE_DIM, 0, "Running...");
	else if (error != NULL)
		page_add(page, ROLE_WARNING, 0, error);
	else if (output->text.len == 0)
		page_add(page, ROLE_DIM, 0, "No output.");
}

static void next_step_ended(void *user)
{
	struct next_step_output *output = user;
	const struct cluster *cluster = engine_cluster(output->engine);
	struct arena *arena = arena_new();
	size_t len;
	const char *text = look_text(output->look, &len);
	secret_mask(&output->text, text, len,
		    cluster_cib(cluster) == NULL ? NULL : cib_masked_names(cluster->cib, arena));
	arena_free(arena);
	if (output->is_log)
		output->layer->dialog.page.top = SIZE_MAX;
	display_redraw(output->display);
}

static void next_step_closed(void *user)
{
	struct next_step_output *output = user;
	look_free(output->look);
	bytes_done(&output->text);
	free(output->title);
	free(output);
}

static void next_step_pressed(void *user, struct screen *screen, UNUSED const struct world *world,
			      UNUSED size_t button)
{
	const struct next_step_output *output = user;
	screen_close(screen, output->layer);
}

/* An inspection counts as taken when it is opened. */
static void next_step_leave_output(UNUSED void *user)
{
}

static bool next_step_run_tool(struct console_actions *act, const struct world *world,
			       const struct remedy_step *step, const char *title, struct error *err)
{
	struct next_step_output *output = xcalloc(1, sizeof(*output));
	const struct look_options options = {
		.io = display_io(act->display),
		.engine = display_engine(act->display, world->current),
		.is_simulated = display_simulation(act->display) != NULL,
		.ended = next_step_ended,
		.user = output,
	};
	display_reach_hosts(act->display);
	output->display = act->display;
	output->engine = options.engine;
	output->title = xstrdup(title);
	output->is_log = tool_has(step->words.items[0], TOOL_PRINTS_LOG);
	output->look = look_begin(&options, step->node, step->words.items, err);
	if (output->look == NULL) {
		next_step_closed(output);
		return false;
	}
	struct dialog_layer *layer = screen_open_dialog(act->screen);
	layer->dialog.title = output->title;
	layer->dialog.write = next_step_write;
	layer->dialog.user = output;
	layer->pressed = next_step_pressed;
	layer->closed = next_step_closed;
	layer->user = output;
	output->layer = layer;
	if (act->opening.number < act->opening.count)
		layer->next_step = next_step_leave_output;
	dialog_add_button(&layer->dialog, "Close", false);
	return true;
}

/* Finds the operator command of a step. False if it has none. */
static bool next_step_input(const struct remedy_step *step, struct command_input *input)
{
	struct error err;
	const struct names *words = &step->words;
	if (!remedy_is_operator_command(step->action))
		return false;
	const struct command *command = command_find(words->items[1], &err);
	return command != NULL &&
	       command_read(command, words->items + 2, words->count - 2, input, &err);
}

const char *next_step_translate(void *user, const struct world *world,
				const struct problem *problem, struct arena *arena)
{
	const struct console_actions *act = user;
	const struct equivalents in =
		action_equivalents(display_engine(act->display, world->current));
	struct command_input input = { .cluster = in.cluster, .now_ms = world->now_ms };
	struct error err;
	if (in.dialect == DIALECT_PACEMAKER || in.cluster == NULL || problem->steps.count == 0 ||
	    !next_step_input(&problem->steps.items[0], &input))
		return NULL;
	struct plan *plan = command_plan(&input, &err);
	const char *line = NULL;
	/* A pasted equivalent would skip the confirmation that guards against data loss. */
	if (plan != NULL && plan->risk != RISK_DATA)
		line = arena_strdup(arena, equivalent_line(&in, plan));
	plan_free(plan);
	return line;
}

/* Opens the palette with a command that lacks its value, followed by the present value. */
static void next_step_ask_value(struct console_actions *act, const struct world *world,
				const char *const *words)
{
	const struct world_cluster *wc = view_cluster(world);
	const struct cib_resource *r = wc == NULL ? NULL : lookup_cib(wc->cluster, words[1]);
	const char *is = r == NULL ? NULL : cib_value(cib_settings(r), words[2]);
	char line[PROMPT_SIZE];
	int len = snprintf(line, sizeof(line), "%s %s %s ", words[0], words[1], words[2]);
	if (is != NULL && (size_t)len + strlen(is) < sizeof(line))
		snprintf(line + len, sizeof(line) - (size_t)len, "%s", is);
	palette_open(act->screen, line);
}

/* Opens "holter do …" or "holter job …". */
static bool next_step_run_holter(struct console_actions *act, const struct world *world,
				 const struct remedy_step *step, struct error *err)
{
	char key[KEY_NAME_SIZE];
	const char *const *words = step->words.items;
	const size_t count = step->words.count;
	if (step->action == DO_REVIEW || step->action == DO_DOCTOR)
		return error_set(err, "holter cannot run this command here; press %s to copy it",
				 binding_key_label(BINDING_COPY, key));
	if (!remedy_is_operator_command(step->action))
		return jobs_run(act, world, words + 1, err);
	const struct command *command = command_find(words[1], err);
	if (command == NULL)
		return false;
	if (!command_lacks_value(command, count - 2))
		return action_dialog_begin(act, world, command, words + 2, count - 2, NULL, 0, err);
	next_step_ask_value(act, world, words + 1);
	return true;
}

static bool next_step_open(struct console_actions *act, const struct world *world,
			   const struct problem *problem, size_t index, struct error *err)
{
	const struct remedy_step *step = &problem->steps.items[index];
	if (step->action != DO_NOTHING)
		return next_step_run_holter(act, world, step, err);
	if (step->kind != REMEDY_INSPECT) {
		manual_step_open(act, world, problem, index);
		return true;
	}
	struct arena *arena = arena_new();
	const bool ok = next_step_run_tool(
		act, world, step, action_dialog_step_title(&act->opening, step->command, arena),
		err);
	arena_free(arena);
	return ok;
}

/* Opens a step. One whose dialog does not report its end counts as taken at once, as does one that cannot be opened. */
static bool next_step_try(struct console_actions *act, const struct world *world,
			  const struct problem *problem, size_t index, struct error *err)
{
	act->opening = (struct step_position){ sequence_key(&problem->steps.items[index]),
					       index + 1, problem->steps.count };
	const struct step_position position = act->opening;
	const bool ok = next_step_open(act, world, problem, index, err);
	if (!ok || act->opening.count > 0)
		action_dialog_take_step(act, &position);
	act->opening = (struct step_position){ .count = 0 };
	return ok;
}

void next_step_update(struct console_actions *act, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	if (wc != NULL && wc->problems != NULL && act->running == NULL &&
	    act->sequence_engine == display_engine(act->display, world->current))
		sequence_expire(&act->sequence, wc->problems, clock_mono_ms());
}

void next_step_begin(struct console_actions *act, const struct world *world,
		     const struct subject *selected)
{
	const struct engine *engine = display_engine(act->display, world->current);
	const struct problem *problem = next_step_problem(world, selected);
	if (problem == NULL) {
		const bool is_incident = selected != NULL && selected->kind == SUBJECT_INCIDENT;
		screen_message(act->screen, "no next step: %s",
			       is_incident ? "nothing is left to do for this incident"
					   : "select a problem first");
		return;
	}
	if (act->sequence_engine != engine)
		sequence_done(&act->sequence);
	act->sequence_engine = engine;
	if (sequence_next(&act->sequence, problem) == problem->steps.count)
		sequence_restart(&act->sequence, problem);
	struct error err;
	char key[KEY_NAME_SIZE];
	size_t i = sequence_next(&act->sequence, problem);
	/* An inspection that cannot run here does not hold up the remedy. */
	for (; !next_step_try(act, world, problem, i, &err); i++) {
		if (i + 1 == problem->steps.count) {
			screen_message(act->screen, "%s", err.text);
			return;
		}
		if (problem->steps.items[i].kind != REMEDY_INSPECT) {
			screen_message(act->screen, "%s; press %s for the next step", err.text,
				       binding_key_label(BINDING_NEXT_STEP, key));
			return;
		}
	}
}
