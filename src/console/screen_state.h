/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of the screen: the current view, its selection, the trail from view to view, and what a key has requested. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"
#include "console/layer.h"
#include "console/trail.h"
#include "engine/simulation.h"
#include "model/node_names.h"
#include "model/subject.h"
#include "ui/binding.h"
#include "ui/chrome.h"
#include "ui/prompt.h"
#include "views/view.h"

struct actor;

#define SCREEN_THEME_SIZE 256

/* The request of a key to the program. The screen has to be drawn again after each. */
enum screen_action {
	SCREEN_NOTHING = 0,
	SCREEN_QUIT,
	SCREEN_REFRESH, /* read all sources now */
	SCREEN_NEXT_THEME,
	SCREEN_THEME, /* screen_wanted_theme() */
	SCREEN_CLUSTER, /* show screen_wanted_cluster() */
	SCREEN_PAUSE, /* freeze the picture, or continue */
	SCREEN_COPY, /* screen_wanted_text() to the terminal's clipboard */
	SCREEN_MOUSE, /* give the mouse back to the terminal, or take it */
	SCREEN_GO, /* to another moment: screen_wanted_moment() */
	SCREEN_LIVE, /* back from the past to the live cluster */
};

struct screen {
	struct surface surface;
	struct chrome_hits hits;
	void **states; /* of each view */
	struct node_names_cache names;
	struct trail trail;
	struct layers layers;
	const struct actor *actor; /* or NULL */
	struct prompt_history filters;
	struct vec named_filters; /* console/filters.h */
	struct prompt_history searches;
	struct prompt_history commands;
	enum screen_action wanted; /* by the current key */
	/* action that was named in the palette, and runs when that has closed; BINDING_NONE: none */
	enum binding named;
	char wanted_theme[SCREEN_THEME_SIZE];
	size_t wanted_cluster;
	char *wanted_text;
	enum past_seek wanted_seek;
	int64_t wanted_ms;
	bool several; /* there are several clusters */
	bool led_to_list; /* the console itself has opened the list of clusters */
	bool led_to_overview; /* … or the overview, because of a problem */
	size_t first_view; /* the view that these have replaced */
	bool has_applications; /* the current cluster has a known database or storage */
	bool is_haproxy_only;
	int64_t looked_ms; /* time of the last key; CLOCK_UNKNOWN: none */
	char message[160];
	int64_t message_until_ms; /* 0: set with the next frame */
};

/* The current view, its state, its table and its text; NULL if it has none. */
const struct view *screen_view(const struct screen *screen);

/* Shows the nodes' short names for that view, until short_names_end(). */
void screen_begin_names(struct screen *screen, const struct world *world);
void *screen_state(const struct screen *screen);
struct table_pane *screen_pane(const struct screen *screen);
struct page *screen_page(const struct screen *screen);

/* The tables of any view, by their index; NULL after the last. */
struct table_pane *screen_pane_at(const struct screen *screen, size_t view, size_t index);

/* Finds the subject of the selected row. Returns false if nothing is selected. */
bool screen_selected(const struct screen *screen, const struct world *world, struct subject *out);

/* Whether a page is open over a view: of a subject, or the help. */
bool screen_is_opened(const struct screen *screen);

/* Whether a view has a tab and a key now. That of a subject has none, nor has that of several clusters if there is only one. */
bool screen_has_tab(const struct screen *screen, const struct view *view);

/* Requests another cluster. Returns false if there is none of this name. */
bool screen_choose_cluster(struct screen *screen, const struct world *world, const char *name);

/* Shows the next view that has a tab, or the previous one. */
void screen_go_sideways(struct screen *screen, bool left);

/* Follows the trail by trail_back() or trail_forward(). Returns false at its end. */
bool screen_step(struct screen *screen, bool (*along)(struct trail *trail));

/* Opens the details of a subject, or reports that there is no view for it. */
void screen_details(struct screen *screen, const struct subject *subject);

/* Opens the nodes' logs about a subject. */
void screen_logs(struct screen *screen, const struct subject *subject);

/* Reports that a key does nothing here, except for the mouse, which is moved too easily. */
void screen_unknown_key(struct screen *screen, const struct key *key);

/* Whether the view has not finished its work, and has to be drawn again soon. */
bool screen_is_unfinished(const struct screen *screen);

/* Whether the view is about the world's current cluster, and not about all of them. */
bool screen_has_cluster_open(const struct screen *screen);

/* Lists the data that the current view needs of the world's current cluster besides its sources, and returns the number of
 * `needs`. Call it after a frame; subjects live as long as the world. */
size_t screen_needs(const struct screen *screen, const struct world *world,
		    struct need needs[NEEDS_MAX]);

/* Shows a message on the key line until the next key, or for some seconds of the world's clock. */
void screen_message(struct screen *screen, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Shows the view of this name. Returns false if there is none. */
bool screen_show(struct screen *screen, const char *name);

/* Returns how often a view was opened or returned to: as long as this is the same, so is the view. */
unsigned screen_opened(const struct screen *screen);
