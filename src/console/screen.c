/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holds the console's current view and tabs, and dispatches each key press. */

#include "console/screen.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/short_names.h"
#include "base/text.h"
#include "console/actor.h"
#include "console/filters.h"
#include "console/last_activity.h"
#include "console/palette.h"
#include "console/screen_parts.h"
#include "model/inventory/datastore_list.h"
#include "model/live_incident.h"
#include "model/world.h"
#include "report/problems/about.h"
#include "report/problems/finding.h"
#include "ui/chrome.h"
#include "ui/keymap.h"
#include "ui/timestrip.h"
#include "views/parts.h"

#define MESSAGE_MS 5000

struct screen *screen_new(int width, int height, bool ascii)
{
	struct screen *screen = xcalloc(1, sizeof(*screen));
	screen->looked_ms = CLOCK_UNKNOWN;
	surface_init(&screen->surface, width, height, ascii);
	screen->surface.calm = true;
	trail_init(&screen->trail, 0);
	screen->states = xcalloc(view_count, sizeof(*screen->states));
	for (size_t i = 0; i < view_count; i++) {
		screen->states[i] = xcalloc(1, views[i]->state_size);
		if (views[i]->init != NULL)
			views[i]->init(screen->states[i]);
		struct table_pane *pane = screen_pane_at(screen, i, 0);
		if (pane != NULL)
			table_pane_enter(pane);
	}
	return screen;
}

void screen_free(struct screen *screen)
{
	if (screen == NULL)
		return;
	layers_done(&screen->layers);
	for (size_t i = 0; i < view_count; i++) {
		if (views[i]->done != NULL)
			views[i]->done(screen->states[i]);
		free(screen->states[i]);
	}
	free(screen->states);
	node_names_cache_done(&screen->names);
	trail_done(&screen->trail);
	prompt_history_done(&screen->filters);
	filters_done(&screen->named_filters);
	prompt_history_done(&screen->searches);
	prompt_history_done(&screen->commands);
	surface_done(&screen->surface);
	free(screen->wanted_text);
	free(screen);
}

void screen_resize(struct screen *screen, int width, int height)
{
	surface_resize(&screen->surface, width, height);
}

void screen_set_actor(struct screen *screen, const struct actor *actor)
{
	screen->actor = actor;
}

/* Collects the tabs of the general views, and after them that of a subject while it is shown. */
static void screen_collect_tabs(const struct screen *screen, const struct world *world,
				struct arena *arena, struct chrome *chrome)
{
	struct chrome_tab *tabs = arena_array(arena, view_count, sizeof(*tabs));
	const struct trail_entry *entry = &screen->trail.items[screen->trail.at];
	char text[SUBJECT_KEY_SIZE + 32];
	char help[KEY_NAME_SIZE];
	size_t count = 0;
	for (size_t i = 0; i < view_count; i++) {
		bool shown = views[i] == screen_view(screen);
		struct chrome_tab tab = { views[i]->title, views[i]->brief, views[i]->digit };
		if (!shown && !screen_has_tab(screen, views[i]))
			continue;
		if (views[i]->open != NULL) {
			tab.title = arena_strdup(
				arena, parts_subject_title(&entry->subject, text, sizeof(text)));
			const char *blank = strchr(tab.title, ' ');
			tab.brief = blank == NULL ? NULL : blank + 1;
		}
		size_t rows = views[i]->count == NULL ? 0 : views[i]->count(world);
		if (rows > 0) {
			tab.title = arena_printf(arena, "%s (%zu)", views[i]->title, rows);
			if (views[i]->brief != NULL)
				tab.brief = arena_printf(arena, "%s (%zu)", views[i]->brief, rows);
		}
		if (strcmp(views[i]->name, "help") == 0)
			tab.digit = binding_key_label(BINDING_HELP, help)[0];
		if (shown)
			chrome->active = count;
		tabs[count++] = tab;
	}
	chrome->tabs = tabs;
	chrome->tab_count = count;
}

/* The last line: the keys that work now. */

#define KEYS_MAX (BINDING_COUNT + 16)
_Static_assert(KEYS_MAX >= LAYER_KEYS_MAX, "a layer's keys have room, too");

/* Whether the actor can act on what is selected. */
static bool screen_may_act(const struct screen *screen, const struct world *world,
			   enum binding binding)
{
	const struct actor *actor = screen->actor;
	struct subject subject;
	bool selected = screen_selected(screen, world, &subject);
	return actor != NULL && (actor->may == NULL || actor->may(actor->user, world, binding,
								  selected ? &subject : NULL));
}

/* The selected problem, or the cause of an open incident, which may be between two relapses. */
static bool screen_find_ack_target(const struct screen *screen, const struct world *world,
				   struct subject *out)
{
	const struct world_cluster *wc = view_cluster(world);
	if (screen->actor == NULL || world->past != NULL || !screen_selected(screen, world, out))
		return false;
	if (out->kind != SUBJECT_INCIDENT || wc == NULL)
		return out->kind == SUBJECT_PROBLEM;
	const struct live_incident *incident = live_incident_find(wc->problems, out->key);
	if (incident == NULL || incident->phase == LIVE_OVER)
		return false;
	out->kind = SUBJECT_PROBLEM;
	subject_problem_key(incident->cause.code, incident->cause.subject, out->key,
			    sizeof(out->key));
	return true;
}

/* Whether a key's action is possible now. */
static bool screen_is_possible(const struct screen *screen, const struct world *world,
			       enum binding binding)
{
	const struct table_pane *pane = screen_pane(screen);
	bool in_text = screen_page(screen) != NULL;
	struct subject subject;
	if (binding == BINDING_DETAILS || binding == BINDING_LOGS)
		return screen_selected(screen, world, &subject);
	if (binding == BINDING_ACKNOWLEDGE)
		return screen_find_ack_target(screen, world, &subject);
	if (binding == BINDING_COPY)
		return screen_selected(screen, world, &subject) &&
		       subject.kind == SUBJECT_PROBLEM &&
		       finding_worst_problem(view_cluster(world), &subject, true) != NULL;
	if (binding == BINDING_SEARCH_NEXT)
		return in_text && pane == NULL && screen_page(screen)->search[0] != '\0';
	/* The past does not change. */
	if (binding == BINDING_REFRESH || binding == BINDING_PAUSE)
		return world->past == NULL;
	/* Only one of the two ways back is shown: first the one that closes something open. */
	if (binding == BINDING_BACK)
		return screen->trail.at > 0 && !screen_is_possible(screen, world, BINDING_PEEL);
	if (binding == BINDING_PEEL)
		return screen_is_filtered(screen) || screen_is_opened(screen) ||
		       moment_way_back(world) != NULL;
	switch (binding_row(binding)->group) {
	case BINDING_EVERYWHERE:
	case BINDING_MOVES: return true;
	case BINDING_IN_TABLES: return pane != NULL || (binding == BINDING_FIND && in_text);
	case BINDING_IN_TREES: return pane != NULL && pane->rows.table->depth != NULL;
	case BINDING_IN_TEXTS: return in_text && pane == NULL;
	case BINDING_ON_CLUSTER: return screen_may_act(screen, world, binding);
	case BINDING_IN_PAST: return world->past != NULL;
	case BINDING_IN_VIEWS: break;
	}
	return false;
}

static struct chrome_key *screen_add_key(struct chrome_key *key, enum binding binding,
					 const char *label)
{
	if (label == NULL)
		return key;
	*key = (struct chrome_key){ .key = binding_key(binding), .label = label };
	return key + 1;
}

/* Adds the view's own keys. Those that go from row to row need a row. */
static struct chrome_key *screen_add_own_keys(const struct screen *screen,
					      const struct world *world, struct chrome_key *end)
{
	const struct view *view = screen_view(screen);
	bool other = view->pane_at != NULL &&
		     screen_pane(screen) != view->pane_at(screen_state(screen), 0);
	for (size_t i = 0; i < view->key_count; i++) {
		enum binding own = view->keys[i].binding;
		const char *label = text_or(view->keys[i].label, binding_row(own)->label);
		const struct world_cluster *wc = view_cluster(world);
		if (other)
			label = text_or(view->keys[i].label_back, label);
		if (view->key_label != NULL && world_joined(wc) != NULL)
			label = view->key_label(wc, screen_state(screen), own, label);
		bool moves = binding_row(own)->group == BINDING_MOVES;
		if (!moves || screen_is_possible(screen, world, BINDING_DETAILS))
			end = screen_add_key(end, own, label);
	}
	return end;
}

/* Actions for a row, the most useful first. */
static const enum binding first_bindings[] = { BINDING_DETAILS, BINDING_NEXT_STEP, BINDING_MENU,
					       BINDING_FIND };

/* These lead to all other keys, so they are at the end of every line. */
static const enum binding last_bindings[] = { BINDING_PALETTE, BINDING_QUIT, BINDING_HELP };

/* In the past these come before all others. */
static const enum binding past_bindings[] = { BINDING_RED_BEFORE, BINDING_RED_AFTER,
					      BINDING_CHANGE_BEFORE, BINDING_CHANGE_AFTER,
					      BINDING_TIME };

/* Whether a further key matters now. The help lists the others. */
static bool screen_is_relevant(const struct screen *screen, const struct world *world,
			       enum binding binding, const struct subject *selected)
{
	const struct table_pane *pane = screen_pane(screen);
	const struct world_cluster *wc = view_cluster(world);
	const bool is_wrong =
		wc != NULL && wc->problems != NULL && wc->problems->verdict > SEVERITY_INFO;
	switch (binding) {
	case BINDING_PEEL:
	case BINDING_SEARCH_NEXT:
	case BINDING_COPY: return true;
	case BINDING_SORT: return pane != NULL && pane->rows.count > 1;
	case BINDING_ONLY_WRONG: return pane != NULL && (is_wrong || pane->rows.only_wrong);
	case BINDING_MARK: return pane != NULL && pane->rows.marked_count > 0;
	case BINDING_FOLLOW: return pane != NULL && pane->rows.table->newest_first && !pane->follow;
	case BINDING_PAUSE: return world->is_held;
	case BINDING_LOGS: return is_wrong;
	case BINDING_UNDO: return screen->actor != NULL && screen->actor->has_acted;
	case BINDING_WHAT_IF:
		return selected->kind == SUBJECT_NODE || selected->kind == SUBJECT_RESOURCE;
	default: return false;
	}
}

static struct chrome_key *screen_add_working(const struct screen *screen, const struct world *world,
					     struct chrome_key *end, enum binding binding)
{
	const char *label = binding_row(binding)->label;
	if (binding == BINDING_FIND && screen_pane(screen) == NULL)
		label = "search";
	return screen_is_possible(screen, world, binding) ? screen_add_key(end, binding, label)
							  : end;
}

/* Collects the keys: those for the selected row, then the view's own, then others that matter now. */
static size_t screen_collect_keys(const struct screen *screen, const struct world *world,
				  struct chrome_key keys[static KEYS_MAX])
{
	struct chrome_key *end = keys;
	/* A page that was opened shows the way back early, and the past before all. */
	bool opened = screen_is_opened(screen);
	bool leaves = !opened && !screen_is_filtered(screen) && moment_way_back(world) != NULL;
	if (leaves)
		end = screen_add_key(end, BINDING_PEEL, moment_way_back(world));
	for (size_t i = 0; i < ARRAY_SIZE(past_bindings) && world->past != NULL; i++)
		end = screen_add_key(end, past_bindings[i], binding_row(past_bindings[i])->label);
	for (size_t i = 0; i < ARRAY_SIZE(first_bindings); i++) {
		end = screen_add_working(screen, world, end, first_bindings[i]);
		if (opened && first_bindings[i] == BINDING_DETAILS)
			end = screen_add_working(screen, world, end, BINDING_PEEL);
	}
	end = screen_add_own_keys(screen, world, end);
	struct subject selected;
	if (!screen_selected(screen, world, &selected))
		selected.kind = SUBJECT_NONE;
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		enum binding binding = (enum binding)i;
		if (screen_is_relevant(screen, world, binding, &selected) &&
		    !((opened || leaves) && binding == BINDING_PEEL))
			end = screen_add_working(screen, world, end, binding);
	}
	for (size_t i = 0; i < ARRAY_SIZE(last_bindings); i++) {
		end = screen_add_key(end, last_bindings[i], binding_row(last_bindings[i])->label);
		end[-1].at_end = true;
	}
	return (size_t)(end - keys);
}

/* Draws the last line: a message, if there is one, before the keys that work now. A layer with a prompt has drawn it already. */
static void screen_draw_keys(struct screen *screen, const struct world *world, const char *message)
{
	struct chrome_key keys[KEYS_MAX];
	struct chrome chrome = { .keys = keys, .message = message };
	const struct layers *layers = &screen->layers;
	size_t top = layers->count - 1;
	if (layers->count == 0)
		chrome.key_count = screen_collect_keys(screen, world, keys);
	else if (layers->items[top].kind->keys != NULL)
		chrome.key_count = layers->items[top].kind->keys(layers->items[top].state, keys);
	else
		return;
	chrome_draw_keys(&chrome, &screen->surface, screen->surface.height - 1, &screen->hits);
}

/* Until the first key, the console shows the list of clusters as long as one is worse than that on the screen. Another view than the
 * overview was somebody's choice, and gives way only to a critical cluster, or to the overview if its own cluster has a problem. */
static void screen_lead_to_worst(struct screen *screen, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	if (!screen->surface.calm || screen->layers.count > 0 || screen->trail.at > 0 ||
	    wc == NULL || wc->problems == NULL)
		return;
	const enum severity worst = world_severity(&world->clusters[world_worst(world)]);
	/* Many warnings come from the CIB: a cluster is not better because its CIB comes later. */
	const bool has_cib = wc->cluster->snapshot->cib_status.state != FETCH_NEVER;
	struct trail_entry *entry = trail_here(&screen->trail);
	const size_t overview = view_find("overview");
	if (!screen->led_to_list && !screen->led_to_overview)
		screen->first_view = entry->view;
	/* Before the first responses, every cluster is unknown. */
	const enum severity least = world_awaited(wc) != NULL ? SEVERITY_WARNING : SEVERITY_UNKNOWN;
	if (wc->problems->verdict >= least && !views[screen->first_view]->several)
		screen->led_to_overview = true;
	const size_t own = screen->led_to_overview ? overview : screen->first_view;
	const bool minds_warnings = has_cib && own == overview;
	screen->led_to_list = worst >= (minds_warnings ? SEVERITY_WARNING : SEVERITY_CRITICAL) &&
			      wc->problems->verdict < worst;
	entry->view = screen->led_to_list ? view_find("clusters") : own;
}

/* Updates which views have a tab. */
static void screen_update_tabs(struct screen *screen, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	screen->several = world->count > 1;
	/* The last console was closed with the list of clusters, but now there is only one. */
	if (screen_view(screen)->several && !screen->several)
		trail_here(&screen->trail)->view = view_find("overview");
	screen_lead_to_worst(screen, world);
	screen->is_haproxy_only = wc != NULL && snapshot_is_haproxy_only(wc->snapshot);
	screen->has_applications = wc != NULL && datastore_list_has_any(wc->cluster);
}

const struct surface *screen_draw(struct screen *screen, const struct world *world)
{
	struct arena *arena = arena_new();
	screen_update_tabs(screen, world);
	screen_begin_names(screen, world);
	int64_t now_ms = world->now_ms + world->held_for_ms;
	if (screen->message_until_ms == 0)
		screen->message_until_ms = now_ms + MESSAGE_MS;
	/* The clock may have been set back. */
	if (now_ms >= screen->message_until_ms || now_ms < screen->message_until_ms - MESSAGE_MS)
		screen->message[0] = '\0';
	char under_way[256];
	const struct actor *actor = screen->actor;
	bool busy = actor != NULL && actor->under_way != NULL &&
		    actor->under_way(actor->user, under_way, sizeof(under_way));
	struct chrome chrome = { .under_way = busy ? under_way : NULL };
	screen_collect_tabs(screen, world, arena, &chrome);
	screen_frame(world, screen_view(screen), arena, screen->surface.width, &chrome);
	struct timestrip news = { 0 };
	news.news = last_activity_text(world, screen->looked_ms, arena, &news.news_mark);
	if (news.news != NULL)
		chrome.timestrip = &news;
	struct rect body = chrome_draw(&chrome, &screen->surface, &screen->hits);
	const bool has_body = body.width > 0 && body.height > 0;
	if (has_body)
		screen_view(screen)->draw(world, screen_state(screen), &screen->surface, body);
	/* Dialogs and prompts show what is typed and run, so they shorten names themselves. */
	short_names_end();
	if (has_body) {
		for (size_t i = 0; i < screen->layers.count; i++)
			screen->layers.items[i].kind->draw(world, screen->layers.items[i].state,
							   &screen->surface, body);
		screen_draw_keys(screen, world, text_if_empty(screen->message, NULL));
	}
	arena_free(arena);
	return &screen->surface;
}

/* Closes one layer. A general view stays: after one Esc too many, the next key must not act on anything but the visible entity. */
static void screen_peel(struct screen *screen, const struct world *world)
{
	char back[KEY_NAME_SIZE];
	char quit[KEY_NAME_SIZE];
	if (screen_unfilter(screen) ||
	    (screen_is_opened(screen) && screen_step(screen, trail_back)))
		return;
	if (moment_go_back(screen, world))
		return;
	screen_message(screen, "nothing to close: %s goes back, %s quits",
		       binding_key_label(BINDING_BACK, back),
		       binding_key_label(BINDING_QUIT, quit));
}

/* Opens the help, or goes back from it. */
static void screen_toggle_help(struct screen *screen)
{
	if (strcmp(screen_view(screen)->name, "help") != 0)
		screen_show(screen, "help");
	else
		screen_step(screen, trail_back);
}

/* Collects the entities that are marked, or else selected. Actions are for entities, so problems
 * and events are replaced by theirs. */
static void screen_collect_subjects(struct screen *screen, const struct world *world,
				    struct vec *subjects)
{
	const struct world_cluster *wc = view_cluster(world);
	struct table_pane *pane = screen_pane(screen);
	if (pane != NULL && wc != NULL)
		table_pane_marked(pane, wc, world->now_ms, subjects);
	if (subjects->count == 0) {
		struct subject *selected = vec_push(subjects, sizeof(*selected));
		subjects->count = screen_selected(screen, world, selected);
	}
	if (wc == NULL)
		return;
	struct vec entities = { 0 };
	for (size_t i = 0; i < subjects->count; i++)
		subjects_about(wc, (const struct subject *)subjects->items + i, &entities);
	vec_done(subjects);
	*subjects = entities;
}

static void screen_act(struct screen *screen, const struct world *world, enum binding binding)
{
	struct vec subjects = { 0 };
	struct subject selected;
	if (binding != BINDING_NEXT_STEP)
		screen_collect_subjects(screen, world, &subjects);
	else if (screen_selected(screen, world, &selected))
		*(struct subject *)vec_push(&subjects, sizeof(selected)) = selected;
	screen->actor->act(screen->actor->user, screen, world, binding, subjects.items,
			   subjects.count);
	vec_done(&subjects);
}

/* Runs the user's own command for a key. */
static bool screen_own_key(struct screen *screen, const struct world *world, const struct key *key)
{
	struct vec subjects = { 0 };
	const struct actor *actor = screen->actor;
	if (actor == NULL || actor->press == NULL || key_binding(key) != BINDING_NONE)
		return false;
	screen_collect_subjects(screen, world, &subjects);
	bool done = actor->press(actor->user, screen, world, key, subjects.items, subjects.count);
	vec_done(&subjects);
	return done;
}

static bool screen_open_details(struct screen *screen, const struct world *world)
{
	struct subject subject;
	if (!screen_selected(screen, world, &subject))
		return false;
	/* Another cluster opens with its overview, not with a page about it. */
	if (subject.kind == SUBJECT_CLUSTER && screen_choose_cluster(screen, world, subject.key))
		screen_show(screen, "overview");
	else
		screen_details(screen, &subject);
	return true;
}

static void screen_open_logs(struct screen *screen, const struct world *world)
{
	struct subject subject;
	if (screen_selected(screen, world, &subject) && subject.kind != SUBJECT_CLUSTER)
		screen_logs(screen, &subject);
	else
		screen_message(screen, "select a node, resource or failure to view its logs");
}

/* Opens the palette with the problem's name; the user adds the duration and the reason. */
static void screen_acknowledge(struct screen *screen, const struct world *world)
{
	char line[SUBJECT_KEY_SIZE + 8];
	struct subject subject;
	if (!screen_find_ack_target(screen, world, &subject)) {
		screen_message(screen, "select a problem to acknowledge it");
		return;
	}
	snprintf(line, sizeof(line), "ack %s ", subject.key);
	palette_open(screen, line);
}

static void screen_walk(struct screen *screen, bool (*along)(struct trail *trail),
			const char *where)
{
	if (!screen_step(screen, along))
		screen_message(screen, "no page %s this one", where);
}

/* Handles the keys of the frame. Returns false for others. */
static bool screen_frame_key(struct screen *screen, const struct world *world,
			     const struct key *key)
{
	enum binding binding = key_binding(key);
	switch (binding) {
	case BINDING_QUIT: screen->wanted = SCREEN_QUIT; return true;
	case BINDING_REFRESH:
		screen->wanted = SCREEN_REFRESH;
		screen_message(screen, "refreshing all sources");
		return true;
	case BINDING_PAUSE: screen->wanted = SCREEN_PAUSE; return true;
	case BINDING_LOGS: screen_open_logs(screen, world); return true;
	case BINDING_COPY:
	case BINDING_COPY_FINDING: copy_screen(screen, world, binding == BINDING_COPY); return true;
	case BINDING_ACKNOWLEDGE: screen_acknowledge(screen, world); return true;
	case BINDING_EXPORT: palette_open(screen, "export "); return true;
	case BINDING_MOUSE: screen->wanted = SCREEN_MOUSE; return true;
	case BINDING_THEME: screen->wanted = SCREEN_NEXT_THEME; return true;
	case BINDING_PALETTE: palette_open(screen, ""); return true;
	case BINDING_HELP: screen_toggle_help(screen); return true;
	case BINDING_NEXT_VIEW: screen_go_sideways(screen, false); return true;
	case BINDING_PREVIOUS_VIEW: screen_go_sideways(screen, true); return true;
	case BINDING_PEEL: screen_peel(screen, world); return true;
	case BINDING_BACK: screen_walk(screen, trail_back, "before"); return true;
	case BINDING_FORWARD: screen_walk(screen, trail_forward, "after"); return true;
	case BINDING_FIND:
		/* A view without a table or a text searches the whole cluster. */
		if (!screen_find(screen))
			palette_open(screen, "");
		return true;
	case BINDING_NEXT_STEP:
	case BINDING_MENU:
	case BINDING_UNDO:
	case BINDING_WHAT_IF:
		if (screen->actor != NULL)
			screen_act(screen, world, binding);
		return screen->actor != NULL;
	default: return moment_key(screen, world, binding);
	}
}

/* Digits show views. */
static bool screen_digit_key(struct screen *screen, const struct key *key)
{
	for (size_t i = 0; i < view_count && key->kind == KEY_CHAR; i++) {
		if (views[i]->digit != '\0' && key->code == (unsigned char)views[i]->digit &&
		    (views[i]->of_pacemaker || screen_has_tab(screen, views[i])))
			return screen_show(screen, views[i]->name);
	}
	return false;
}

static bool screen_tab_click(struct screen *screen, const struct key *click)
{
	size_t tab = chrome_tab_at(&screen->hits, click->x, click->y);
	for (size_t i = 0; i < view_count; i++) {
		/* The tab after these belongs to the page that is shown already. */
		if (screen_has_tab(screen, views[i]) && tab-- == 0)
			return screen_show(screen, views[i]->name);
	}
	return false;
}

/* Handles a key for the view or the frame, even if a layer is open. */
static void screen_press(struct screen *screen, const struct world *world, const struct key *key)
{
	screen_update_tabs(screen, world); /* may change the view */
	const struct view *view = screen_view(screen);
	if (screen_frame_key(screen, world, key) || screen_digit_key(screen, key) ||
	    screen_own_key(screen, world, key))
		return;
	switch (view->key == NULL ? VIEW_IGNORED : view->key(world, screen_state(screen), key)) {
	case VIEW_DONE: return;
	case VIEW_OPEN: screen_open_details(screen, world); return;
	case VIEW_IGNORED: break;
	}
	enum binding binding = key_binding(key);
	if (binding == BINDING_DETAILS && screen_open_details(screen, world))
		return;
	bool left = key->kind == KEY_ARROW_LEFT || binding == BINDING_LEFT;
	if (left || key->kind == KEY_ARROW_RIGHT || binding == BINDING_RIGHT)
		screen_go_sideways(screen, left);
	else
		screen_unknown_key(screen, key);
}

enum screen_action screen_key(struct screen *screen, const struct world *world,
			      const struct key *key)
{
	struct key pressed = *key;
	screen->message[0] = '\0';
	screen->surface.calm = false;
	screen->looked_ms = world->now_ms + world->held_for_ms;
	screen->wanted = SCREEN_NOTHING;
	screen->named = BINDING_NONE;
	/* A click on a key of the last line presses it. */
	if (key->kind == KEY_MOUSE_CLICK)
		chrome_key_at(&screen->hits, key->x, key->y, &pressed);
	if (screen->layers.count > 0) {
		size_t top = screen->layers.count - 1;
		screen->layers.items[top].kind->key(screen, world, screen->layers.items[top].state,
						    &pressed);
		const struct key named = binding_key(screen->named);
		if (screen->named != BINDING_NONE)
			screen_press(screen, world, &named);
	} else if (pressed.kind != KEY_MOUSE_CLICK ||
		   !(screen_tab_click(screen, &pressed) || moment_click(screen, world, &pressed))) {
		screen_press(screen, world, &pressed);
	}
	return screen->wanted;
}

const char *screen_wanted_theme(const struct screen *screen)
{
	return screen->wanted_theme;
}

size_t screen_wanted_cluster(const struct screen *screen)
{
	return screen->wanted_cluster;
}

const char *screen_wanted_text(const struct screen *screen)
{
	return screen->wanted_text;
}

enum past_seek screen_wanted_moment(const struct screen *screen, int64_t *ms)
{
	*ms = screen->wanted_ms;
	return screen->wanted_seek;
}
