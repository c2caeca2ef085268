/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The interface between the screen and the actions. The screen knows no commands of the cluster: it
 * passes keys and words with the entities that they are about, and the actor answers with menus and
 * dialogs (console/screen_box.h). */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/subject.h"
#include "model/world.h"
#include "ui/binding.h"
#include "ui/key.h"

struct arena;
struct job;
struct palette_verb;
struct problem;
struct screen;

struct actor {
	/* BINDING_NEXT_STEP comes with the selected entity; BINDING_MENU, BINDING_UNDO and
	 * BINDING_WHAT_IF with the marked entities, or else the selected one. `count` 0: nothing is
	 * selected. The subjects are borrowed until it returns. */
	void (*act)(void *user, struct screen *screen, const struct world *world,
		    enum binding binding, const struct subject *subjects, size_t count);
	/* Called for each frame: whether the action is possible with the selected entity (NULL:
	 * none). May be NULL: it always is. */
	bool (*may)(void *user, const struct world *world, enum binding binding,
		    const struct subject *selected);
	/* Called for each frame: writes which action is running, unless an open dialog shows it. Returns false if there is none. May be
	 * NULL. */
	bool (*under_way)(void *user, char *out, size_t size);
	/* Called for a key that is no action's, with the same entities. Returns false if it means
	 * nothing. May be NULL. */
	bool (*press)(void *user, struct screen *screen, const struct world *world,
		      const struct key *key, const struct subject *subjects, size_t count);
	/* The next command of a problem in the site's dialect, in the arena; NULL: it has no equivalent. May be NULL. */
	const char *(*translate)(void *user, const struct world *world,
				 const struct problem *problem, struct arena *arena);
	const struct palette_verb *verbs; /* added to those of the screen */
	size_t verb_count;
	struct job *jobs; /* of the configuration, as far as the palette needs them */
	size_t job_count;
	bool has_acted; /* in this session, so that undo is worth a place among the keys */
	void *user;
};
