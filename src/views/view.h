/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A view shows the world in a rectangle. Adding one is one file and one row in list.h. Views read the
 * world and their state, write only inside their rectangle and never fail. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/subject.h"
#include "model/world.h"
#include "ui/binding.h"
#include "ui/key.h"
#include "ui/page.h"
#include "ui/surface.h"
#include "views/table_pane.h"

/* What a view did with a key. */
enum view_result {
	VIEW_IGNORED = 0, /* not its key */
	VIEW_DONE, /* handled; draw again */
	VIEW_OPEN, /* the details of what is selected are wanted: a second click */
};

/* A key that the view knows besides those that work everywhere, in tables or in texts. */
struct view_key {
	enum binding binding;
	const char *label; /* for the key line; NULL: that of the table of bindings */
	const char *help; /* one sentence; NULL: that of the table of bindings */
	const char *
		label_back; /* for the key line while the view shows its second table; NULL: the same */
};

struct view {
	const char *name; /* "overview": palette, configuration */
	const char *title; /* on its tab: "Overview" */
	const char *brief; /* … where there is little room; NULL: the same */
	char digit; /* the key that shows it, or 0 */
	bool several; /* it is of all clusters, and has its tab and key only where there are several */
	bool aside; /* it has no tab: a name or a key opens it, and Esc closes it */
	bool of_applications; /* … and only where the cluster has an application */
	bool of_pacemaker; /* it has its key but no tab where only HAProxy is monitored */
	const char *help; /* what it shows, one sentence */
	const struct view_key *keys; /* or NULL */
	size_t key_count;
	size_t state_size;

	/* Called once for a new state, zeroed before. May be NULL. */
	void (*init)(void *state);
	/* Called for each frame. */
	void (*draw)(const struct world *world, void *state, struct surface *surface,
		     struct rect rect);
	/* Called for each key that the frame does not take first. May be NULL. */
	enum view_result (*key)(const struct world *world, void *state, const struct key *key);
	/* Replaces the label of one of `keys` where that depends on the cluster; NULL hides the key. May be NULL. */
	const char *(*key_label)(const struct world_cluster *wc, void *state, enum binding binding,
				 const char *label);
	/* The table that filters and sorts, or NULL where the view has none. May be NULL. */
	struct table_pane *(*pane)(void *state);
	/* Its tables where it has several, of which `pane` is the one that has the focus: that of an index, or
	 * NULL behind the last; gives it the focus. Both or none. */
	struct table_pane *(*pane_at)(void *state, size_t index);
	void (*focus)(void *state, size_t index);
	/* The text that scrolls and is searched, or NULL where the view has none. May be NULL. */
	struct page *(*page)(void *state);
	/* Called when the view is to show this subject: before it is drawn for the first time, and again
	 * whenever a person comes (back) to it. NULL: a view of everything. */
	void (*open)(void *state, const struct subject *subject);
	/* What the selected row is about, where that is no row of `pane`; SUBJECT_NONE for nothing. May be
	 * NULL. */
	void (*selected)(const struct world *world, void *state, struct subject *out);
	/* What is asked of the cluster that is shown while this view is, beside its sources, and which of those
	 * it is a view of: called after each frame. Fills `needs` and returns how many; subjects live as long as the world. May be NULL. */
	size_t (*needs)(const struct world *world, void *state, struct need needs[NEEDS_MAX]);
	/* Whether it has looked at a part only, so as not to hold up a key: it is drawn again soon, and goes on then. May be NULL. */
	bool (*is_unfinished)(const void *state);
	/* How many entities it shows that went wrong, for its tab. May be NULL. */
	size_t (*count)(const struct world *world);
	/* Called when the program ends. May be NULL. */
	void (*done)(void *state);
};

/* The table of list.h, in the order of the tabs. */
extern const struct view *const views[];
extern const size_t view_count;

/* The view of this name, or view_count. That of the details of a subject is named "details". */
size_t view_find(const char *name);

/* The cluster that is shown, or NULL. */
static inline const struct world_cluster *view_cluster(const struct world *world)
{
	return world->current < world->count ? &world->clusters[world->current] : NULL;
}
