/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A line at the bottom in which a filter or a word to search for is typed. Rows follow each letter of a filter. */

#include "console/screen_parts.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/short_names.h"
#include "console/filters.h"
#include "console/screen_state.h"

#define FILTER_HINT "Enter applies  Esc cancels"
#define SEARCH_HINT "Enter searches  Esc cancels"

struct find_layer {
	struct prompt prompt;
	bool in_text; /* a search, not a filter */
	char before[FILTER_SIZE]; /* the filter, to come back to */
};

static void draw(UNUSED const struct world *world, void *state, struct surface *surface,
		 UNUSED struct rect body)
{
	struct find_layer *find = state;
	const char *last = prompt_history_last(find->prompt.history);
	const char *keys = find->in_text ? SEARCH_HINT : FILTER_HINT;
	char hint[FILTER_SIZE + sizeof(FILTER_HINT) + 32];
	/* What was typed last, also in an earlier run, is offered and never applied by itself. */
	if (find->prompt.text[0] == '\0' && last != NULL)
		snprintf(hint, sizeof(hint), "Up recalls %s  %s", last, keys);
	else
		snprintf(hint, sizeof(hint), "%s%s", keys,
			 find->in_text ? "" : "  leading ! inverts");
	prompt_draw_last(&find->prompt, surface, "/", hint);
}

static void end(struct screen *screen, struct find_layer *find)
{
	layers_close(&screen->layers, find);
}

/* A node's real name also finds the short one that the page shows. */
static bool find_in_page(struct screen *screen, const struct world *world, struct page *page,
			 const char *text)
{
	struct bytes shorter = { 0 };
	screen_begin_names(screen, world);
	const bool is_found =
		page_search(page, short_names_apply(text, &shorter)) || page_search(page, text);
	short_names_end();
	bytes_done(&shorter);
	return is_found;
}

static void search(struct screen *screen, const struct world *world, struct find_layer *find)
{
	struct page *page = screen_page(screen);
	prompt_history_add(&screen->searches, find->prompt.text);
	if (page != NULL && !find_in_page(screen, world, page, find->prompt.text))
		screen_message(screen, "\"%s\" not found", find->prompt.text);
	end(screen, find);
}

static void keep(struct screen *screen, struct find_layer *find, struct table_pane *pane)
{
	struct error err;
	if (table_rows_filter(&pane->rows,
			      filters_resolve(&screen->named_filters, find->prompt.text), &err))
		prompt_history_add(&screen->filters, find->prompt.text);
	else
		screen_message(screen, "%s", err.text);
	end(screen, find);
}

static void key(struct screen *screen, const struct world *world, void *state,
		const struct key *key)
{
	struct find_layer *find = state;
	struct table_pane *pane = screen_pane(screen);
	enum prompt_result result = prompt_key(&find->prompt, key);
	if (find->in_text || pane == NULL) {
		if (result == PROMPT_ENTERED)
			search(screen, world, find);
		else if (result == PROMPT_LEFT)
			end(screen, find);
		return;
	}
	switch (result) {
	case PROMPT_ENTERED: keep(screen, find, pane); break;
	case PROMPT_LEFT:
		table_rows_filter(&pane->rows, key->kind == KEY_ERASE ? "" : find->before, NULL);
		end(screen, find);
		break;
	case PROMPT_CHANGED:
		/* Half an expression may be none yet: then the rows wait. */
		table_rows_filter(&pane->rows,
				  filters_resolve(&screen->named_filters, find->prompt.text), NULL);
		break;
	default: break;
	}
}

static const struct layer_kind find_kind = {
	.state_size = sizeof(struct find_layer),
	.draw = draw,
	.key = key,
};

bool screen_find(struct screen *screen)
{
	const struct table_pane *pane = screen_pane(screen);
	struct find_layer *find;
	if (pane == NULL && screen_page(screen) == NULL)
		return false;
	find = layers_open(&screen->layers, &find_kind);
	find->in_text = pane == NULL;
	if (find->in_text) {
		prompt_begin(&find->prompt, "", PAGE_SEARCH_SIZE, &screen->searches);
		return true;
	}
	snprintf(find->before, sizeof(find->before), "%s", pane->rows.filter.text);
	prompt_begin(&find->prompt, pane->rows.filter.text, FILTER_SIZE, &screen->filters);
	return true;
}

/* What Esc takes away, the first before the others. */
enum veil { VEIL_NONE = 0, VEIL_FILTER, VEIL_ONLY_WRONG, VEIL_MARKS, VEIL_SEARCH };

static enum veil first_veil(const struct screen *screen)
{
	const struct table_pane *pane = screen_pane(screen);
	const struct page *page = screen_page(screen);
	if (pane == NULL)
		return page != NULL && page->search[0] != '\0' ? VEIL_SEARCH : VEIL_NONE;
	if (pane->rows.filter.text[0] != '\0')
		return VEIL_FILTER;
	if (pane->rows.only_wrong)
		return VEIL_ONLY_WRONG;
	return keyset_is_empty(&pane->rows.marked) ? VEIL_NONE : VEIL_MARKS;
}

bool screen_is_filtered(const struct screen *screen)
{
	return first_veil(screen) != VEIL_NONE;
}

bool screen_unfilter(struct screen *screen)
{
	struct table_pane *pane = screen_pane(screen);
	switch (first_veil(screen)) {
	case VEIL_NONE: return false;
	case VEIL_FILTER: table_rows_filter(&pane->rows, "", NULL); break;
	case VEIL_ONLY_WRONG: table_rows_only_wrong(&pane->rows, false); break;
	case VEIL_MARKS: table_rows_unmark_all(&pane->rows); break;
	case VEIL_SEARCH: page_search(screen_page(screen), ""); break;
	}
	return true;
}
