/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies a problem, or its next command, to the terminal's clipboard. */

#include "console/screen_parts.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/mem.h"
#include "console/actor.h"
#include "console/screen_state.h"
#include "model/problem.h"
#include "report/problems/finding.h"

static void copy_request_text(struct screen *screen, const char *text)
{
	free(screen->wanted_text);
	screen->wanted_text = xstrdup(text);
	screen->wanted = SCREEN_COPY;
}

static const char *copy_command_text(const struct screen *screen, const struct world *world,
				     const struct problem *problem, struct arena *arena)
{
	const struct actor *actor = screen->actor;
	const char *text = NULL;
	if (actor != NULL && actor->translate != NULL)
		text = actor->translate(actor->user, world, problem, arena);
	return text != NULL ? text : finding_command(view_cluster(world), problem, arena);
}

void copy_screen(struct screen *screen, const struct world *world, bool command)
{
	const struct world_cluster *wc = view_cluster(world);
	struct subject subject = { .kind = SUBJECT_NONE };
	const struct problem *problem = NULL;
	if (wc != NULL && screen_selected(screen, world, &subject))
		problem = finding_worst_problem(wc, &subject, command);
	if (problem == NULL) {
		char name[SUBJECT_KEY_SIZE + 32];
		subject_text(&subject, name, sizeof(name));
		if (subject.kind == SUBJECT_NONE)
			screen_message(screen, "nothing to copy: select a row first");
		else if (wc->problems == NULL || finding_worst_problem(wc, &subject, false) == NULL)
			screen_message(screen, "nothing to copy: %s has no known problems", name);
		else
			screen_message(
				screen,
				"nothing to copy: the problem on %s has no suggested command",
				name);
		return;
	}
	struct arena *arena = arena_new();
	if (command) {
		const char *text = copy_command_text(screen, world, problem, arena);
		copy_request_text(screen, text);
		screen_message(screen, "copied: %s", text);
	} else {
		copy_request_text(screen, finding_text(wc, problem, world->now_ms, arena));
		screen_message(screen, "copied the details of %s%s%s", problem->code,
			       problem->subject[0] == '\0' ? "" : " on ", problem->subject);
	}
	arena_free(arena);
}
