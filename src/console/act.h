/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Actions from the console: menus of what can be done with the selected entities, and dialogs that
 * preview, confirm and follow an action, or undo it. The screen passes keys and subjects
 * (console/actor.h). An action continues while its dialog is closed. */

#pragma once

#include <stdbool.h>

#include "console/actor.h"

struct console_actions;
struct display;
struct screen;
struct settings;

/* The arguments must outlive the actions. */
struct console_actions *act_new(struct display *display, struct screen *screen,
				const struct settings *settings);

/* Before the console exits: task_interrupt() for the running action. `act` may be NULL. */
void act_interrupt(struct console_actions *act, void (*recorded)(void *user), void *user);

/* Ends running actions; the journal then has them as interrupted. */
void act_free(struct console_actions *act); /* NULL is fine */

/* For screen_set_actor(). */
const struct actor *act_actor(const struct console_actions *act);

/* Call it for each frame, before it is drawn: an action may wait for data that has come. Offers once to continue what an earlier run left
 * unfinished. */
void act_update(struct console_actions *act, const struct world *world);

/* Whether the console may quit now. If not, a dialog asks, and quits itself. */
bool act_may_quit(struct console_actions *act, const struct world *world);

/* The key for the next step of a problem. A command that only reads runs where the problem says, and its output is shown; one that changes
 * something opens its preview, or its job. */

/* Whether the selected entity has a problem whose next step a key can run. */
bool next_step_exists(const struct console_actions *act, const struct world *world,
		      const struct subject *selected);

/* The next command of a problem in the site's dialect: actor.translate. */
const char *next_step_translate(void *user, const struct world *world,
				const struct problem *problem, struct arena *arena);

/* Forgets the steps of problems that are over. Call it for each frame. */
void next_step_update(struct console_actions *act, const struct world *world);

/* Opens the first step that has not been taken, or reports why it cannot. */
void next_step_begin(struct console_actions *act, const struct world *world,
		     const struct subject *selected);
