/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the interactive console: connects the terminal, the screen and the cluster engines, and
 * restores the last session's layout. */

#include "console/console.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/user.h"
#include "base/vec.h"
#include "config/settings.h"
#include "console/act.h"
#include "console/display/display.h"
#include "console/dry_run_cache.h"
#include "console/filters.h"
#include "console/last_activity.h"
#include "console/saved_state.h"
#include "console/screen.h"
#include "console/screen_state.h"
#include "engine/fleet.h"
#include "engine/node_hosts.h"
#include "engine/stored/state.h"
#include "ui/keymap.h"
#include "views/details.h"

/* Parts of the arrangement that are restored only on request, unlike sorting and columns: the view, and the filters. Filters
 * of an earlier run are only offered when the user types one, so that no rows are missing that nobody has hidden today. */
enum { SAVED_VIEW = 1, SAVED_FILTERS = 2 };

/* The arrangement of the screen, as lines of words:
 *
 *	view VIEW                       the last one that was shown
 *	table VIEW TABLE                the current table of a view that has several
 *	sort VIEW TABLE COLUMN up|down  "-": by none
 *	columns VIEW TABLE COLUMN...    the visible ones
 *	filter VIEW TABLE EXPRESSION    to the end of the line; none: every row
 *	named NAME EXPRESSION           the filter "@NAME"; without an expression, it was deleted
 *	offer EXPRESSION                a filter that Up offers when one is typed; only in configurations */

#define WORDS_MAX (TABLE_COLUMNS_MAX + 4)

/* A line of that text. */
struct line {
	const char *words[WORDS_MAX];
	size_t count;
	const char *filter; /* text after the third word */
	const char *offer; /* … after the first */
	const char *named; /* … after the second */
	struct table_pane *pane; /* table that the line is about */
	size_t index; /* of the pane in its view */
	size_t view;
};

static bool console_is_kept(size_t view)
{
	return views[view]->open == NULL && !views[view]->aside &&
	       strcmp(views[view]->name, "help") != 0;
}

static void console_save_pane(const struct view *view, const struct table_pane *pane,
			      struct bytes *out)
{
	const struct table *table = pane->rows.table;
	bool sorted = pane->rows.sort != TABLE_SORT_OFF;
	bytes_printf(out, "sort %s %s %s %s\n", view->name, table->name,
		     sorted ? table->columns[pane->rows.sort].name : "-",
		     sorted && pane->rows.descending ? "down" : "up");
	bytes_printf(out, "columns %s %s", view->name, table->name);
	for (size_t i = 0; i < table->column_count; i++) {
		if (!table_pane_is_hidden(pane, i))
			bytes_printf(out, " %s", table->columns[i].name);
	}
	bytes_printf(out, "\nfilter %s %s %s\n", view->name, table->name, pane->rows.filter.text);
}

static void console_save_view(const struct screen *screen, size_t view, struct bytes *out)
{
	const struct table_pane *shown =
		views[view]->pane == NULL ? NULL : views[view]->pane(screen->states[view]);
	size_t i = 0;
	for (const struct table_pane *pane; (pane = screen_pane_at(screen, view, i)) != NULL; i++) {
		console_save_pane(views[view], pane, out);
		if (pane == shown && views[view]->focus != NULL)
			bytes_printf(out, "table %s %s\n", views[view]->name,
				     pane->rows.table->name);
	}
}

static bool console_has_line(const char *text, struct slice line)
{
	while (*text != '\0' && strncmp(text, line.s, line.len + 1) != 0) /* with its newline */
		text = lines_skip(text);
	return *text != '\0';
}

/* Adds the lines for the current view, and for the sorting, filter and columns of each table, except lines that `base` has, too. */
static void console_screen_save(const struct screen *screen, const char *base, struct bytes *out)
{
	struct bytes all = { 0 };
	size_t at = screen->trail.at;
	while (at > 0 && !console_is_kept(screen->trail.items[at].view))
		at--;
	size_t view = screen->trail.items[at].view;
	/* The user has not chosen a view that the console itself has opened. */
	const bool is_led = views[view]->several
				    ? screen->led_to_list
				    : screen->led_to_overview && view == view_find("overview");
	if (at == 0 && is_led)
		view = screen->first_view;
	if (console_is_kept(view))
		bytes_printf(&all, "view %s\n", views[view]->name);
	for (size_t i = 0; i < view_count; i++)
		console_save_view(screen, i, &all);
	filters_write(&screen->named_filters, &all);
	LINES_FOREACH (line, slice_of_bytes(&all)) {
		if (!console_has_line(base, line))
			bytes_append(out, line.s, line.len + 1);
	}
	bytes_done(&all);
}

static bool console_find_pane(const struct screen *screen, struct line *line)
{
	if (line->count < 3)
		return false;
	line->view = view_find(line->words[1]);
	if (line->view == view_count)
		return false;
	for (line->index = 0;; line->index++) {
		line->pane = screen_pane_at(screen, line->view, line->index);
		if (line->pane == NULL || strcmp(line->pane->rows.table->name, line->words[2]) == 0)
			return line->pane != NULL;
	}
}

static bool console_apply_sort(const struct line *line)
{
	if (line->count < 5 || !text_is_choice("up|down", line->words[4]))
		return false;
	const struct table *table = line->pane->rows.table;
	const struct column *column = table_column(table, line->words[3]);
	if (strcmp(line->words[3], "-") == 0)
		table_rows_sort(&line->pane->rows, TABLE_SORT_OFF, false);
	else if (column != NULL)
		table_rows_sort(&line->pane->rows, (size_t)(column - table->columns),
				strcmp(line->words[4], "down") == 0);
	else
		return false;
	return true;
}

static bool console_apply_columns(const struct line *line)
{
	bool known = true;
	const struct table *table = line->pane->rows.table;
	uint32_t wanted = 0;
	for (size_t i = 3; i < line->count; i++) {
		const struct column *column = table_column(table, line->words[i]);
		if (column != NULL)
			wanted |= UINT32_C(1) << (column - table->columns);
		else
			known = false;
	}
	if (wanted != 0)
		table_pane_want(line->pane, wanted);
	return known && wanted != 0;
}

static bool console_apply_table(struct screen *screen, const struct line *line, unsigned what)
{
	const char *word = line->words[0];
	if (strcmp(word, "sort") == 0)
		return console_apply_sort(line);
	if (strcmp(word, "columns") == 0)
		return console_apply_columns(line);
	if (strcmp(word, "filter") == 0) {
		if (line->filter[0] == '\0' || (what & SAVED_FILTERS))
			return table_rows_filter(&line->pane->rows, line->filter, NULL);
		prompt_history_add(&screen->filters, line->filter);
		return true;
	}
	if (strcmp(word, "table") != 0 || views[line->view]->focus == NULL)
		return false;
	views[line->view]->focus(screen->states[line->view], line->index);
	return true;
}

/* Applies a line. Returns false if it means nothing: another version has other views, tables and columns. */
static bool console_apply_line(struct screen *screen, unsigned what, struct line *line)
{
	if (line->count == 0 || line->words[0][0] == '#')
		return true;
	if (strcmp(line->words[0], "view") == 0) {
		size_t view = line->count > 1 ? view_find(line->words[1]) : view_count;
		if (view == view_count || !console_is_kept(view))
			return false;
		if (what & SAVED_VIEW)
			screen->trail.items[0].view = view; /* the first one that is shown */
		return true;
	}
	if (strcmp(line->words[0], "offer") == 0 && line->offer[0] != '\0') {
		prompt_history_add(&screen->filters, line->offer);
		return true;
	}
	if (strcmp(line->words[0], "named") == 0 && line->count > 1 &&
	    filters_is_name(line->words[1])) {
		filters_save(&screen->named_filters, line->words[1], line->named, false);
		return true;
	}
	return console_find_pane(screen, line) && console_apply_table(screen, line, what);
}

/* Returns the text after this many words and the blank after each; "" if there are fewer. */
static const char *console_skip_words(const char *text, int count)
{
	for (; count > 0 && *text != '\0'; count--) {
		text += strcspn(text, " ");
		text += *text == ' ';
	}
	return text;
}

static void console_split(char *text, struct arena *arena, struct line *line)
{
	char *rest = NULL;
	*line = (struct line){ .filter = arena_strdup(arena, console_skip_words(text, 3)),
			       .offer = arena_strdup(arena, console_skip_words(text, 1)),
			       .named = arena_strdup(arena, console_skip_words(text, 2)) };
	for (char *word = strtok_r(text, " ", &rest); word != NULL && line->count < WORDS_MAX;
	     word = strtok_r(NULL, " ", &rest))
		line->words[line->count++] = word;
}

/* Applies the lines that are known. Returns the number of the first line, from 1, that is unknown and neither empty nor a comment (#); 0:
 * none. */
static size_t console_screen_restore(struct screen *screen, const char *lines, unsigned what)
{
	struct arena *arena = arena_new();
	char *rest = arena_strdup(arena, lines);
	size_t wrong = 0;
	for (size_t number = 1; !text_is_empty(rest); number++) {
		struct line line;
		console_split(strsep(&rest, "\n"), arena, &line);
		if (!console_apply_line(screen, what, &line) && wrong == 0)
			wrong = number;
	}
	arena_free(arena);
	return wrong;
}

struct console {
	struct display *display;
	struct screen *screen;
	struct console_actions *act;
	struct dry_run_cache *dry_runs;
	const struct settings *settings;
	bool leaves; /* the user quit holter while it showed the past */
	bool keeps; /* the arrangement is kept for the next run: */
	struct bytes kept; /* content of the state file */
	struct bytes base; /* the arrangement if nothing was kept */
	const char *cluster; /* the one that is shown, in `shown`; NULL: none yet */
	struct vec shown; /* char *: all clusters that were shown, even if they are gone */
};

/* Arranges the screen by a configuration file. */
static void console_arrange(struct console *console, const char *path)
{
	struct bytes text = { 0 };
	struct error err;
	if (!state_read_text(path, &text, &err)) {
		screen_message(console->screen, "%s", err.text);
	} else if (text.len > 0) {
		size_t wrong = console_screen_restore(console->screen, text.data,
						      SAVED_VIEW | SAVED_FILTERS);
		if (wrong > 0)
			screen_message(console->screen, "%s:%zu: unrecognized line", path, wrong);
	}
	bytes_done(&text);
}

/* Keeps the arrangement for the current cluster. */
static void console_keep_current(struct console *console)
{
	struct bytes lines = { 0 };
	if (console->cluster == NULL)
		return;
	console_screen_save(console->screen, console->base.data, &lines);
	last_activity_save(console->screen->looked_ms, &lines);
	saved_state_put(&console->kept, console->cluster, text_or(lines.data, ""));
	bytes_done(&lines);
}

/* Returns the name of a cluster in `shown`; NULL: it was never shown. */
static const char *console_find_shown(const struct console *console, const char *cluster)
{
	VEC_FOREACH (char *, name, &console->shown) {
		if (strcmp(*name, cluster) == 0)
			return *name;
	}
	return NULL;
}

/* Arranges the screen as the cluster was left, but without filters of an earlier run. A cluster that was never shown gets the current
 * arrangement. Only the first cluster sets the view, which later changes only by keys. */
static void console_switch_cluster(struct console *console, const char *cluster)
{
	struct bytes lines = { 0 };
	bool first = console->cluster == NULL;
	if (!first && strcmp(console->cluster, cluster) == 0)
		return;
	const char *shown = console_find_shown(console, cluster);
	unsigned what = (first ? SAVED_VIEW : 0) | (shown != NULL ? SAVED_FILTERS : 0);
	console_keep_current(console);
	if (shown == NULL)
		shown = VEC_PUSH(&console->shown, char *, xstrdup(cluster));
	console->cluster = shown;
	if ((saved_state_lines(&console->kept, cluster, &lines) || first) && lines.len > 0) {
		console_screen_restore(console->screen, console->base.data, SAVED_FILTERS);
		console_screen_restore(console->screen, lines.data, what);
		console->screen->looked_ms = last_activity_restore(lines.data);
	}
	bytes_done(&lines);
}

/* Writes the state file. Keeps the lines that other consoles have written about other clusters meanwhile. */
static bool console_write_kept(const struct console *console, const char *path, struct error *err)
{
	struct bytes text = { 0 };
	int lock = state_lock(path, err);
	bool ok = lock != -1 && state_read_text(path, &text, err);
	if (!saved_state_is_good(&text))
		bytes_reset(&text);
	VEC_FOREACH (char *, cluster, &console->shown) {
		struct bytes lines = { 0 };
		saved_state_lines(&console->kept, *cluster, &lines);
		saved_state_put(&text, *cluster, text_or(lines.data, ""));
		bytes_done(&lines);
	}
	ok = ok && state_write_text(path, text.data, text.len, err);
	state_unlock(lock);
	bytes_done(&text);
	return ok;
}

/* Applies the configuration of the host, then that of the user. */
static void console_arrange_as_configured(struct console *console)
{
	struct arena *arena = arena_new();
	const char *own = user_config_path("console", arena);
	console_arrange(console, HOLTER_SYSCONFDIR "/holter/console");
	if (own != NULL)
		console_arrange(console, own);
	arena_free(arena);
}

/* Reads the arrangements of the last run. A file that cannot be read is reported, and not changed. */
static void console_read_kept(struct console *console)
{
	struct arena *arena = arena_new();
	struct error err;
	const char *path = state_path("console", NULL, arena, &err);
	bool good = path == NULL || state_read_text(path, &console->kept, &err);
	if (good && !saved_state_is_good(&console->kept))
		good = error_set(&err, "%s: not a holter state file", path);
	if (!good) {
		screen_message(console->screen, "%s; ignoring the file", err.text);
		bytes_reset(&console->kept);
	}
	arena_free(arena);
}

static void console_redraw(void *display)
{
	display_redraw(display);
}

static void console_open(void *user, struct display *display, int width, int height, bool ascii)
{
	struct console *console = user;
	console->display = display;
	console->screen = screen_new(width, height, ascii);
	console->act = act_new(display, console->screen, console->settings);
	console->dry_runs = dry_run_cache_new(display_io(display), console_redraw, display);
	screen_set_actor(console->screen, act_actor(console->act));
	console_arrange_as_configured(console);
	console_screen_save(console->screen, "", &console->base);
	if (console->keeps)
		console_read_kept(console);
}

static void console_resize(void *user, int width, int height)
{
	struct console *console = user;
	screen_resize(console->screen, width, height);
}

/* Draws the screen, with the dry run that a details page wants. */
static const struct surface *console_draw_screen(struct console *console, const struct world *world)
{
	void *details = console->screen->states[view_find("details")];
	const struct engine *engine = world->current < world->count
					      ? display_engine(console->display, world->current)
					      : NULL;
	details_set_dry_run(
		details, engine == NULL ? NULL : dry_run_cache_update(console->dry_runs, engine));
	const struct surface *surface = screen_draw(console->screen, world);
	dry_run_cache_want(console->dry_runs, details_wanted_dry_run(details));
	return surface;
}

static const struct surface *console_draw(void *user, const struct world *world)
{
	struct console *console = user;
	display_show_cluster(console->display, world->current);
	if (console->keeps)
		console_switch_cluster(console,
				       fleet_name(display_fleet(console->display), world->current));
	act_update(console->act, world);
	if (console->leaves && act_may_quit(console->act, world))
		display_quit(console->display, EXIT_SUCCESS);
	console->leaves = false;
	struct need needs[NEEDS_MAX];
	const struct surface *surface = console_draw_screen(console, world);
	size_t count = screen_needs(console->screen, world, needs);
	fleet_want(display_fleet(console->display),
		   screen_has_cluster_open(console->screen) ? world->current : SIZE_MAX, needs,
		   count);
	if (screen_is_unfinished(console->screen))
		display_redraw(console->display);
	return surface;
}

static void console_show_message(void *user, const char *text)
{
	struct console *console = user;
	screen_message(console->screen, "%s", text);
}

static void console_toggle_mouse(const struct console *console)
{
	char key[KEY_NAME_SIZE];
	bool taken;
	if (!display_toggle_mouse(console->display, &taken))
		screen_message(console->screen, "this terminal has no mouse support");
	else if (taken)
		screen_message(console->screen, "the mouse now selects rows");
	else
		screen_message(console->screen,
			       "the mouse now selects text; press %s to switch back",
			       binding_key_label(BINDING_MOUSE, key));
}

/* Called when the console that showed the past has ended: by Esc, by quitting holter, or since there is no past. */
static void console_on_past_ended(void *user, int status, const char *text)
{
	struct console *console = user;
	static const char prefix[] = "holter: ";
	screen_message(console->screen, "%s", "");
	if (status == EXIT_SUCCESS)
		console->leaves = true; /* with the next frame, since an action may be running */
	else if (status != CONSOLE_LIVE && text[0] != '\0')
		screen_message(console->screen, "%.*s", (int)strcspn(text, "\n"),
			       text + (text_has_prefix(text, prefix) ? strlen(prefix) : 0));
}

/* The past has its own clock and allows no actions: another holter with the same options shows it. */
static bool console_open_past(struct console *console, const struct world *world, int64_t ms,
			      struct error *err)
{
	const struct simulation *simulation = display_simulation(console->display);
	if (simulation != NULL && simulation->recording == NULL)
		return error_set(err, "a simulated cluster has no history");
	const char *recording = simulation == NULL ? NULL : simulation->recording(simulation->user);
	if (simulation != NULL && recording == NULL)
		return error_set(
			err,
			"the demo's history is still being generated; try again in a few seconds");
	struct arena *arena = arena_new();
	const char *at =
		ms == CLOCK_UNKNOWN ? NULL : arena_printf(arena, "--at=%s", CLOCK_RFC3339(ms));
	struct fleet *fleet = display_fleet(console->display);
	const struct cluster_settings *cluster = fleet_settings(fleet, world->current);
	const char *path = fleet_flush_watched(fleet, world->current, arena);
	const char *watched = path == NULL ? NULL : arena_printf(arena, "--watched=%s", path);
	const char *const first[] = { "holter", "replay", "--esc-ends", at, watched, recording };
	const char *const *argv = settings_pass_on(console->settings, FOR_REPLAY, cluster->config,
						   first, ARRAY_SIZE(first), arena);
	screen_message(console->screen, "loading the history; Ctrl+C cancels");
	bool ok = display_lend(console->display, argv, node_hosts_list_logins(cluster, arena),
			       console_on_past_ended, console, err);
	arena_free(arena);
	return ok;
}

static void console_go_to_moment(struct console *console, const struct world *world)
{
	struct error err;
	int64_t ms;
	enum past_seek seek = screen_wanted_moment(console->screen, &ms);
	bool ok = world->past == NULL ? console_open_past(console, world, ms, &err)
				      : display_go(console->display, seek, ms, &err);
	if (!ok)
		screen_message(console->screen, "%s", err.text);
}

static void console_on_key(void *user, const struct world *world, const struct key *key)
{
	struct console *console = user;
	switch (screen_key(console->screen, world, key)) {
	case SCREEN_QUIT:
		if (act_may_quit(console->act, world))
			display_quit(console->display, EXIT_SUCCESS);
		break;
	case SCREEN_REFRESH: display_log_in(console->display); break;
	case SCREEN_NEXT_THEME: display_next_theme(console->display); break;
	case SCREEN_THEME:
		display_set_theme(console->display, screen_wanted_theme(console->screen));
		break;
	case SCREEN_CLUSTER:
		fleet_choose(display_fleet(console->display),
			     screen_wanted_cluster(console->screen));
		break;
	case SCREEN_COPY:
		if (!display_copy(console->display, screen_wanted_text(console->screen)))
			screen_message(console->screen, "this terminal has no clipboard support");
		break;
	case SCREEN_MOUSE: console_toggle_mouse(console); break;
	case SCREEN_GO: console_go_to_moment(console, world); break;
	case SCREEN_LIVE: display_quit(console->display, CONSOLE_LIVE); break;
	case SCREEN_PAUSE: fleet_hold(display_fleet(console->display), !world->is_held); break;
	case SCREEN_NOTHING: break;
	}
}

/* Menus and dialogs refer to clusters by their indices, and a preview borrows an engine. */
static bool console_may_renumber(void *user)
{
	const struct console *console = user;
	return console->screen->layers.count == 0 && !dry_run_cache_is_busy(console->dry_runs);
}

static void console_save_kept(struct console *console)
{
	struct arena *arena = arena_new();
	struct error err;
	const char *path = state_path("console", NULL, arena, &err);
	console_keep_current(console);
	if (console->cluster != NULL && (path == NULL || !console_write_kept(console, path, &err)))
		log_warning("cannot save the console state: %s", err.text);
	arena_free(arena);
}

static void console_close(void *user)
{
	struct console *console = user;
	if (console->keeps)
		console_save_kept(console);
	/* Frees dialogs first: they may show a running action. */
	screen_free(console->screen);
	act_free(console->act);
	dry_run_cache_free(console->dry_runs);
	console->screen = NULL;
	console->act = NULL;
}

static void console_finish(void *user, void (*stop)(void *display), void *display)
{
	const struct console *console = user;
	act_interrupt(console->act, stop, display);
}

static const struct display_owner owner = {
	.open = console_open,
	.resize = console_resize,
	.draw = console_draw,
	.key = console_on_key,
	.say = console_show_message,
	.finish = console_finish,
	.close = console_close,
	.may_renumber = console_may_renumber,
	.recalls = true,
};

int console_show(const struct settings *settings, const struct simulation *simulation)
{
	/* A demo saves nothing. */
	struct console console = { .settings = settings, .keeps = simulation == NULL };
	struct own_key *own = xcalloc(settings->command_count + 1, sizeof(*own));
	for (size_t i = 0; i < settings->command_count; i++)
		own[i] = (struct own_key){ .key = settings->commands[i].key_text,
					   .name = settings->commands[i].name,
					   .run = settings->commands[i].run };
	keymap_use(&settings->keymap);
	keymap_use_own(own, settings->command_count);
	int status = display_run(&owner, &console, settings, simulation);
	keymap_use_own(NULL, 0);
	free(own);
	screen_free(console.screen);
	bytes_done(&console.kept);
	bytes_done(&console.base);
	VEC_FOREACH (char *, name, &console.shown)
		free(*name);
	vec_done(&console.shown);
	return status;
}

int console_run(const struct settings *settings)
{
	return console_show(settings, NULL);
}
