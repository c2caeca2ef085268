/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/screen_state.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "model/node_names.h"
#include "views/help.h"
#include "views/list.h"

static size_t current_view(const struct screen *screen)
{
	return screen->trail.items[screen->trail.at].view;
}

const struct view *screen_view(const struct screen *screen)
{
	return views[current_view(screen)];
}

void *screen_state(const struct screen *screen)
{
	return screen->states[current_view(screen)];
}

struct table_pane *screen_pane(const struct screen *screen)
{
	const struct view *view = screen_view(screen);
	return view->pane == NULL ? NULL : view->pane(screen_state(screen));
}

struct table_pane *screen_pane_at(const struct screen *screen, size_t view, size_t index)
{
	void *state = screen->states[view];
	if (views[view]->pane_at != NULL)
		return views[view]->pane_at(state, index);
	return views[view]->pane == NULL || index > 0 ? NULL : views[view]->pane(state);
}

struct page *screen_page(const struct screen *screen)
{
	const struct view *view = screen_view(screen);
	return view->page == NULL ? NULL : view->page(screen_state(screen));
}

bool screen_selected(const struct screen *screen, const struct world *world, struct subject *out)
{
	const struct view *view = screen_view(screen);
	struct table_pane *pane = screen_pane(screen);
	const struct world_cluster *wc = view_cluster(world);
	*out = (struct subject){ .kind = SUBJECT_NONE };
	if (view->selected != NULL)
		view->selected(world, screen_state(screen), out);
	else if (pane != NULL && wc != NULL)
		table_pane_subject(pane, wc, world->now_ms, out);
	return out->kind != SUBJECT_NONE;
}

/* Notes in the place what is needed to come back to it. */
static void leave(struct screen *screen)
{
	const struct table_pane *pane = screen_pane(screen);
	const struct page *page = screen_page(screen);
	struct trail_entry *place = trail_here(&screen->trail);
	free(place->row);
	place->row = pane == NULL || !pane->list.chosen ? NULL : xstrdup(pane->list.key);
	place->top = page == NULL ? 0 : page->top;
}

static void arrive(struct screen *screen)
{
	const struct view *view = screen_view(screen);
	const struct trail_entry *place = trail_here(&screen->trail);
	struct table_pane *pane = screen_pane(screen);
	struct page *page = screen_page(screen);
	if (view->open != NULL)
		view->open(screen_state(screen), &place->subject);
	if (pane != NULL && place->row != NULL)
		table_pane_seek(pane, place->row);
	else if (pane != NULL)
		table_pane_enter(pane);
	if (view->open != NULL && page != NULL)
		page->top = place->top;
}

/* Goes to a view of everything, or of a subject, as a new place. */
static void screen_go(struct screen *screen, size_t view, const struct subject *subject)
{
	leave(screen);
	if (trail_go(&screen->trail, view, subject))
		arrive(screen);
}

static void go_to_view(struct screen *screen, size_t view)
{
	const struct subject everything = { .kind = SUBJECT_NONE };
	if (views[view] == &help_view && screen_view(screen) != &help_view)
		help_open_from(screen->states[view], screen_view(screen));
	screen_go(screen, view, &everything);
}

bool screen_is_unfinished(const struct screen *screen)
{
	const struct view *view = screen_view(screen);
	return view->is_unfinished != NULL && view->is_unfinished(screen_state(screen));
}

bool screen_has_cluster_open(const struct screen *screen)
{
	return !screen_view(screen)->several;
}

size_t screen_needs(const struct screen *screen, const struct world *world,
		    struct need needs[NEEDS_MAX])
{
	const struct view *view = screen_view(screen);
	return view->needs == NULL ? 0 : view->needs(world, screen_state(screen), needs);
}

bool screen_show(struct screen *screen, const char *name)
{
	size_t view = view_find(name);
	if (view < view_count)
		go_to_view(screen, view);
	return view < view_count;
}

unsigned screen_opened(const struct screen *screen)
{
	return screen->trail.opened;
}

bool screen_is_opened(const struct screen *screen)
{
	const struct view *view = screen_view(screen);
	return view->open != NULL || view->aside || strcmp(view->name, "help") == 0;
}

bool screen_has_tab(const struct screen *screen, const struct view *view)
{
	if (view->of_pacemaker && screen->is_haproxy_only)
		return view == views[current_view(screen)];
	return view->open == NULL && !view->aside && (!view->several || screen->several) &&
	       (!view->of_applications || screen->has_applications);
}

bool screen_choose_cluster(struct screen *screen, const struct world *world, const char *name)
{
	for (size_t i = 0; i < world->count; i++) {
		if (strcmp(world->clusters[i].name, name) != 0)
			continue;
		screen->wanted = SCREEN_CLUSTER;
		screen->wanted_cluster = i;
		return true;
	}
	return false;
}

void screen_go_sideways(struct screen *screen, bool left)
{
	size_t view = current_view(screen);
	do
		view = (view + (left ? view_count - 1 : 1)) % view_count;
	while (!screen_has_tab(screen, views[view]));
	go_to_view(screen, view);
}

bool screen_step(struct screen *screen, bool (*along)(struct trail *trail))
{
	leave(screen);
	bool moved = along(&screen->trail);
	if (moved)
		arrive(screen);
	return moved;
}

void screen_details(struct screen *screen, const struct subject *subject)
{
	size_t view = view_find("details");
	char text[SUBJECT_KEY_SIZE + 32];
	if (view < view_count)
		screen_go(screen, view, subject);
	else
		screen_message(screen, "no details for %s",
			       subject_text(subject, text, sizeof(text)));
}

void screen_logs(struct screen *screen, const struct subject *subject)
{
	screen_go(screen, view_find("logs"), subject);
}

void screen_message(struct screen *screen, const char *fmt, ...)
{
	TEXT_FORMAT(screen->message, fmt);
	screen->message_until_ms = 0;
}

void screen_unknown_key(struct screen *screen, const struct key *key)
{
	char name[KEY_NAME_SIZE];
	if (key->kind != KEY_MOUSE_CLICK && key->kind != KEY_WHEEL_UP &&
	    key->kind != KEY_WHEEL_DOWN)
		screen_message(screen, "%s does nothing here", key_label(key, name, sizeof(name)));
}

void screen_begin_names(struct screen *screen, const struct world *world)
{
	if (screen_view(screen)->several || view_cluster(world) == NULL)
		node_names_begin_cached(&screen->names, world->clusters, world->count);
	else
		node_names_begin_cached(&screen->names, view_cluster(world), 1);
}
