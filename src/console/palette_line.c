/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/palette_line.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "config/theme_file.h"
#include "console/actor.h"
#include "console/export.h"
#include "console/filters.h"
#include "console/screen_state.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "ui/keymap.h"
#include "views/sort_key.h"

#define LINE_SIZE 256

/* Names of things. */

const char *palette_proxy_name(const struct hap_row *r, char *scratch)
{
	/* printf() would be noticeably slow for 20,000 of them. */
	size_t len = strlen(r->proxy);
	size_t rest = strlen(r->name);
	if (len + rest + 2 > SCRATCH_SIZE)
		return "";
	memcpy(scratch, r->proxy, len);
	scratch[len] = '/';
	memcpy(scratch + len + 1, r->name, rest + 1);
	return scratch;
}

const char *palette_thing_name(const struct table *table, const struct world_cluster *wc,
			       size_t row, char *scratch)
{
	if (table != &proxies_table)
		return table->key(wc, row, scratch);
	return palette_proxy_name(wc->cluster->proxies[proxies_row_index(wc, row)].row, scratch);
}

bool palette_find_in(const struct world_cluster *wc, const struct table *table, const char *name,
		     struct subject *out)
{
	char scratch[SCRATCH_SIZE];
	for (size_t row = 0; row < table->count(wc); row++) {
		if (strcmp(palette_thing_name(table, wc, row, scratch), name) != 0)
			continue;
		table_subject(table, wc, row, out);
		return out->kind != SUBJECT_NONE;
	}
	return false;
}

/* Whether a name is the address of a resource, or an instance as in logs, "database:0". */
static bool palette_is_known_as(const struct cluster_resource *resource, const char *name)
{
	const char *address = resource->cib == NULL ? NULL : cib_address_parameter(resource->cib);
	const char *id = resource->pcmk->id;
	size_t len = id == NULL ? 0 : strlen(id);
	if (same_text(address, name))
		return true;
	return len > 0 && strncmp(name, id, len) == 0 && name[len] == ':' &&
	       name[len + 1] != '\0' &&
	       name[len + 1 + strspn(name + len + 1, "0123456789")] == '\0';
}

/* Finds a node or resource by the other names that commands accept: a member's own name, a node's without its domain, both also in other
 * capitals, or those of palette_is_known_as(). */
static bool palette_find_by_other_name(const struct world_cluster *wc, const char *name,
				       struct subject *out)
{
	if (wc->cluster == NULL)
		return false;
	if (palette_find_in(wc, &nodes_table, lookup_node_name(wc->cluster, name), out))
		return true;
	size_t resource =
		lookup_resource(wc->cluster, lookup_resource_name(wc->cluster, name), NULL);
	for (size_t i = 0; i < wc->cluster->resource_count && resource == CLUSTER_NONE; i++) {
		if (palette_is_known_as(&wc->cluster->resources[i], name))
			resource = i;
	}
	if (resource == CLUSTER_NONE)
		return false;
	table_subject(&resources_table, wc, resource, out);
	return true;
}

bool palette_find_thing(const struct world_cluster *wc, const char *name, struct subject *out)
{
	return palette_find_in(wc, &nodes_table, name, out) ||
	       palette_find_in(wc, &resources_table, name, out) ||
	       palette_find_in(wc, &proxies_table, name, out) ||
	       palette_find_by_other_name(wc, name, out) ||
	       palette_find_in(wc, &paths_table, name, out);
}

/* The commands of the screen. */

static bool palette_need_table(const struct screen *screen, struct table_pane **pane,
			       struct error *err)
{
	*pane = screen_pane(screen);
	return *pane != NULL ? true : error_set(err, "this view has no table");
}

static bool palette_run_view(UNUSED void *user, struct screen *screen,
			     UNUSED const struct world *world, size_t count,
			     const char *const *arguments, struct error *err)
{
	size_t view = count > 0 ? view_find(arguments[0]) : view_count;
	if (view == view_count || views[view]->open != NULL)
		return error_set(err, "no view \"%s\"", count > 0 ? arguments[0] : "");
	return screen_show(screen, arguments[0]);
}

static bool palette_run_details(UNUSED void *user, struct screen *screen, const struct world *world,
				size_t count, const char *const *arguments, struct error *err)
{
	const struct world_cluster *wc = view_cluster(world);
	struct subject subject;
	if (count == 0)
		return error_set(err, "specify a node, a resource or BACKEND/SERVER");
	if (wc == NULL || !palette_find_thing(wc, arguments[0], &subject))
		return error_set(err, "node, resource or server \"%s\" not found", arguments[0]);
	screen_details(screen, &subject);
	return true;
}

static bool palette_run_cluster(UNUSED void *user, struct screen *screen, const struct world *world,
				size_t count, const char *const *arguments, struct error *err)
{
	if (count == 0 || !screen_choose_cluster(screen, world, arguments[0]))
		return error_set(err, "cluster \"%s\" not found", count > 0 ? arguments[0] : "");
	if (!screen_has_cluster_open(screen))
		screen_show(screen, "overview");
	return true;
}

static bool palette_run_filter(UNUSED void *user, struct screen *screen,
			       UNUSED const struct world *world, size_t count,
			       const char *const *arguments, struct error *err)
{
	struct table_pane *pane;
	return palette_need_table(screen, &pane, err) &&
	       table_rows_filter(
		       &pane->rows,
		       count > 0 ? filters_resolve(&screen->named_filters, arguments[0]) : "", err);
}

static bool palette_run_save_filter(UNUSED void *user, struct screen *screen,
				    UNUSED const struct world *world, size_t count,
				    const char *const *arguments, struct error *err)
{
	struct table_pane *pane;
	const char *name = count == 0 ? "" : arguments[0] + (arguments[0][0] == '@');
	if (!filters_is_name(name))
		return error_set(err, "specify a one-word name for the filter");
	if (!palette_need_table(screen, &pane, err))
		return false;
	filters_save(&screen->named_filters, name, pane->rows.filter.text, true);
	if (pane->rows.filter.text[0] == '\0')
		screen_message(screen, "this table has no filter; deleted @%s", name);
	else
		screen_message(screen, "saved @%s (type it after /): %s", name,
			       pane->rows.filter.text);
	return true;
}

static bool palette_run_search(UNUSED void *user, struct screen *screen,
			       UNUSED const struct world *world, size_t count,
			       const char *const *arguments, struct error *err)
{
	struct page *page = screen_page(screen);
	if (page == NULL)
		return error_set(err, "this view has no text to search");
	if (!page_search(page, count > 0 ? arguments[0] : ""))
		return error_set(err, "\"%s\" not found", arguments[0]);
	return true;
}

static bool palette_title_begins(const char *title, const char *name)
{
	return strncasecmp(title, name, strlen(name)) == 0;
}

/* Finds a column by its name, or by the beginning of its title. Released titles come first, so that an abbreviation keeps its meaning. */
static const struct column *palette_find_column(const struct table *table, const char *name)
{
	const struct column *column = table_column(table, name);
	for (size_t i = 0; i < table->column_count && column == NULL; i++) {
		const struct column *candidate = &table->columns[i];
		if (palette_title_begins(text_or(candidate->old_title, candidate->title), name))
			column = candidate;
	}
	for (size_t i = 0; i < table->column_count && column == NULL; i++) {
		if (palette_title_begins(table->columns[i].title, name))
			column = &table->columns[i];
	}
	return column;
}

/* Returns the table of the view that has these columns: the current one, or another, which then gets the focus. */
static struct table_pane *palette_find_pane(struct screen *screen, struct table_pane *shown,
					    size_t count, const char *const *names)
{
	const struct view *view = screen_view(screen);
	struct table_pane *pane = shown;
	for (size_t at = 0; pane != NULL; at++) {
		size_t found = 0;
		while (found < count && palette_find_column(pane->rows.table, names[found]) != NULL)
			found++;
		if (found == count) {
			if (pane != shown)
				view->focus(screen_state(screen), at - 1);
			return pane;
		}
		pane = view->pane_at == NULL ? NULL : view->pane_at(screen_state(screen), at);
	}
	return shown;
}

static bool palette_run_sort(UNUSED void *user, struct screen *screen, const struct world *world,
			     size_t count, const char *const *arguments, struct error *err)
{
	struct table_pane *pane;
	if (!palette_need_table(screen, &pane, err))
		return false;
	if (count == 0) {
		table_rows_sort(&pane->rows, TABLE_SORT_OFF, false);
		return true;
	}
	pane = palette_find_pane(screen, pane, 1, arguments);
	const struct table *table = pane->rows.table;
	const struct column *column = palette_find_column(table, arguments[0]);
	bool down = count > 1 && strcmp(arguments[1], "down") == 0;
	if (column == NULL)
		return error_set(err, "%s has no column \"%s\"", table->title, arguments[0]);
	if (count > 1 && !down && strcmp(arguments[1], "up") != 0)
		return error_set(err, "unknown order \"%s\"; expected up or down", arguments[1]);
	const size_t index = (size_t)(column - table->columns);
	if (count == 1 && view_cluster(world) != NULL)
		down = sort_key_is_largest_first(table, view_cluster(world), index, world->now_ms);
	table_rows_sort(&pane->rows, index, down);
	return true;
}

static bool palette_run_columns(UNUSED void *user, struct screen *screen,
				UNUSED const struct world *world, size_t count,
				const char *const *arguments, struct error *err)
{
	struct table_pane *pane;
	uint32_t wanted = 0;
	if (!palette_need_table(screen, &pane, err))
		return false;
	pane = palette_find_pane(screen, pane, count, arguments);
	const struct table *table = pane->rows.table;
	for (size_t i = 0; i < count; i++) {
		const struct column *column = palette_find_column(table, arguments[i]);
		if (column == NULL)
			return error_set(err, "%s has no column \"%s\"", table->title,
					 arguments[i]);
		wanted |= UINT32_C(1) << (column - table->columns);
	}
	if (count == 0 && table->name_column != NULL)
		table->name_column(NULL);
	table_pane_want(pane, count > 0 ? wanted : UINT32_MAX);
	return true;
}

static bool palette_run_theme(UNUSED void *user, struct screen *screen,
			      UNUSED const struct world *world, size_t count,
			      const char *const *arguments, struct error *err)
{
	struct theme theme;
	if (count == 0) {
		screen->wanted = SCREEN_NEXT_THEME;
		return true;
	}
	if (theme_load(arguments[0], &theme, err) != THEME_LOADED)
		return false;
	screen->wanted = SCREEN_THEME;
	snprintf(screen->wanted_theme, sizeof(screen->wanted_theme), "%s", arguments[0]);
	return true;
}

static bool palette_run_quit(UNUSED void *user, struct screen *screen,
			     UNUSED const struct world *world, UNUSED size_t count,
			     UNUSED const char *const *arguments, UNUSED struct error *err)
{
	screen->wanted = SCREEN_QUIT;
	return true;
}

static const struct palette_verb screen_verbs[] = {
	{ .name = "view",
	  .arguments = { PALETTE_VIEW },
	  .help = "Open a view: view NAME",
	  .run = palette_run_view },
	{ .name = "details",
	  .arguments = { PALETTE_ENTITY },
	  .help = "Show the details of a node, resource or server: details NAME",
	  .run = palette_run_details },
	{ .name = "cluster",
	  .arguments = { PALETTE_CLUSTER },
	  .help = "Switch to another cluster: cluster NAME",
	  .run = palette_run_cluster },
	{ .name = "filter",
	  .arguments = { PALETTE_FILTER },
	  .help = "Show only matching rows: filter EXPRESSION. A leading ! inverts it; no "
		  "expression clears it",
	  .run = palette_run_filter },
	{ .name = "save-filter",
	  .arguments = { PALETTE_FILTER },
	  .help = "Save this table's filter: save-filter NAME. To use it, type / and @NAME",
	  .run = palette_run_save_filter },
	{ .name = "search",
	  .arguments = { PALETTE_TEXT },
	  .help = "Search the displayed text: search WORD",
	  .run = palette_run_search },
	{ .name = "sort",
	  .arguments = { PALETTE_COLUMN, PALETTE_TEXT },
	  .help = "Sort by a column: sort COLUMN [up|down]; no column restores the original order",
	  .run = palette_run_sort },
	{ .name = "columns",
	  .arguments = { PALETTE_COLUMN },
	  .repeats = true,
	  .help = "Show only these columns: columns NAME...; no name shows all that fit",
	  .run = palette_run_columns },
	{ .name = "theme",
	  .arguments = { PALETTE_THEME },
	  .help = "Switch to the named or next theme: theme [NAME]",
	  .run = palette_run_theme },
	{ .name = "export",
	  .arguments = { PALETTE_FILE },
	  .help = "Save the status or incident as .md, .html or .txt: export [FILE]",
	  .run = export_run },
	{ .name = "export!",
	  .arguments = { PALETTE_FILE },
	  .help = "Like export, but overwrite an existing file: export! [FILE]",
	  .run = export_run_over },
	{ .name = "q", .help = "Quit holter (same as quit)", .run = palette_run_quit },
};

const struct palette_verb *palette_screen_verbs(size_t *count)
{
	*count = ARRAY_SIZE(screen_verbs);
	return screen_verbs;
}

const struct palette_verb *palette_verb_find(const struct actor *actor, const char *name,
					     void **user)
{
	const struct palette_verb *verb =
		FIND_BY(screen_verbs, ARRAY_SIZE(screen_verbs), name, name);
	if (verb == NULL && actor != NULL) {
		verb = FIND_BY(actor->verbs, actor->verb_count, name, name);
		*user = verb != NULL && verb->user != NULL ? verb->user : actor->user;
	}
	return verb;
}

enum palette_argument palette_argument(const struct palette_verb *verb, size_t index)
{
	size_t last = 0;
	while (last + 1 < PALETTE_ARGUMENTS_MAX && verb->arguments[last + 1] != PALETTE_NOTHING)
		last++;
	if (index > last)
		return verb->repeats ? verb->arguments[last] : PALETTE_NOTHING;
	return verb->arguments[index];
}

bool palette_is_command(const struct actor *actor, const char *name)
{
	void *user = NULL;
	return palette_verb_find(actor, name, &user) != NULL || view_find(name) < view_count ||
	       binding_find(name) != BINDING_NONE;
}

/* Running a line. */

static bool palette_run_verb(const struct palette_verb *verb, void *user, struct screen *screen,
			     const struct world *world, char *rest, struct error *err)
{
	const char *words[PALETTE_TYPED_MAX];
	size_t count = 0;
	while (*(rest += strspn(rest, " ")) != '\0') {
		enum palette_argument kind = palette_argument(verb, count);
		if (kind == PALETTE_NOTHING || count == PALETTE_TYPED_MAX)
			return error_set(err, "%s: unexpected argument \"%s\"", verb->name, rest);
		bool whole = kind == PALETTE_TEXT || kind == PALETTE_FILTER ||
			     kind == PALETTE_FILE || kind == PALETTE_ASSIGNMENT;
		/* A server in one of several HAProxys has blanks in its name. */
		const bool is_quoted = kind == PALETTE_SERVER && *rest == '"';
		rest += is_quoted;
		words[count++] = rest;
		rest += whole ? strlen(rest) : strcspn(rest, is_quoted ? "\"" : " ");
		if (*rest != '\0')
			*rest++ = '\0';
	}
	return verb->run(user, screen, world, count, words, err);
}

static bool palette_refuse(const struct actor *actor, const char *word, const char *what,
			   struct error *err)
{
	struct vec names = { 0 }; /* const char *: all that can begin a line, then NULL */
	for (size_t i = 0; i < ARRAY_SIZE(screen_verbs); i++)
		VEC_PUSH(&names, const char *, screen_verbs[i].name);
	for (size_t i = 0; actor != NULL && i < actor->verb_count; i++)
		VEC_PUSH(&names, const char *, actor->verbs[i].name);
	for (size_t i = 0; i < view_count; i++)
		VEC_PUSH(&names, const char *, views[i]->name);
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		if (binding_row((enum binding)i)->name != NULL)
			VEC_PUSH(&names, const char *, binding_row((enum binding)i)->name);
	}
	VEC_PUSH(&names, const char *, NULL);
	const char *nearest = command_called_elsewhere(word);
	if (nearest == NULL)
		nearest = text_nearest(word, names.items);
	if (nearest != NULL)
		error_set(err, "\"%s\" %s; did you mean %s?", word, what, nearest);
	else
		error_set(err, "\"%s\" %s; try a name, address, port or verb", word, what);
	vec_done(&names);
	return false;
}

/* Runs a line of one word that is no command. */
static bool palette_run_name(struct screen *screen, const struct world *world, const char *name,
			     struct error *err)
{
	const struct world_cluster *wc = view_cluster(world);
	enum binding binding = binding_find(name);
	struct subject subject;
	size_t view = view_find(name);
	if (view < view_count && views[view]->open == NULL)
		return screen_show(screen, name);
	if (binding != BINDING_NONE) {
		screen->named = binding;
		return true;
	}
	for (size_t i = 0; i < world->count && world->count > 1; i++) {
		if (strcmp(world->clusters[i].name, name) == 0)
			return palette_run_cluster(NULL, screen, world, 1, &name, err);
	}
	if (wc != NULL && palette_find_thing(wc, name, &subject)) {
		screen_details(screen, &subject);
		return true;
	}
	return palette_refuse(screen->actor, name, "is not a command, view or name", err);
}

bool palette_run(struct screen *screen, const struct world *world, const char *line,
		 struct error *err)
{
	char words[LINE_SIZE];
	void *user = NULL;
	snprintf(words, sizeof(words), "%s", line + strspn(line, " "));
	char *end = words + strcspn(words, " ");
	char *rest = *end == '\0' ? end : end + 1;
	*end = '\0';
	if (words[0] == '\0')
		return true;
	const struct palette_verb *verb = palette_verb_find(screen->actor, words, &user);
	if (verb != NULL)
		return palette_run_verb(verb, user, screen, world, rest, err);
	if (rest[strspn(rest, " ")] != '\0')
		return palette_refuse(screen->actor, words, "takes no arguments or does not exist",
				      err);
	return palette_run_name(screen, world, words, err);
}
