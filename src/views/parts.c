/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/parts.h"

#include <assert.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "model/source_title.h"
#include "model/visibility.h"
#include "report/tables/freshness.h"
#include "report/tables/verdict.h"
#include "ui/keymap.h"
#include "ui/page.h"
#include "ui/spacing.h"

void parts_missing(const struct world_cluster *wc, enum section_kind kind, struct surface *surface,
		   struct rect rect)
{
	static const char *const names[] = {
		[SECTION_PACEMAKER] = "Pacemaker",
		[SECTION_COROSYNC] = "corosync",
		[SECTION_HAPROXY] = "HAProxy",
	};
	assert(kind < ARRAY_SIZE(names));
	struct page page = { 0 };
	size_t asked = 0;
	const char *off_reason = NULL; /* of the last line */
	page_begin(&page, rect.width);
	for (size_t i = 0; wc != NULL && i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		bool off = source->status.state == FETCH_OFF;
		if (source->section_kind != kind || (off && source->status.reason[0] == '\0'))
			continue;
		asked++;
		if (off && same_text(source->status.reason, off_reason))
			continue;
		off_reason = off ? source->status.reason : NULL;
		if (off)
			page_addf(&page, ROLE_DIM, 0, "%s is not monitored: %s.", names[kind],
				  source->status.reason);
		else if (visibility_barrier(source) != BARRIER_NONE)
			page_addf(&page, ROLE_DIM, 0, "%s is not monitored.",
				  SOURCE_TITLE(source->name));
		else if (source->status.state == FETCH_FAILED)
			page_addf(&page, ROLE_CRITICAL_TEXT, 0, "holter cannot read %s: %s",
				  SOURCE_TITLE(source->name), source->status.reason);
		else if (kind == SECTION_PACEMAKER && source->section != NULL &&
			 source->section->data.pacemaker->is_text)
			page_add(&page, ROLE_DIM, 0, "The status text lists none.");
		else
			page_addf(&page, ROLE_DIM, 0, "Reading %s…", SOURCE_TITLE(source->name));
	}
	if (asked == 0)
		page_addf(&page, ROLE_DIM, 0, "%s is not monitored. See --%s in holter(1).",
			  names[kind],
			  kind == SECTION_PACEMAKER  ? "pacemaker"
			  : kind == SECTION_COROSYNC ? "corosync"
						     : "haproxy");
	page_draw(&page, surface, (struct rect){ rect.x, rect.y + 1, rect.width, rect.height - 1 });
	page_done(&page);
}

enum view_result parts_table_key(const struct world *world, struct table_pane *pane,
				 const struct key *key)
{
	const struct world_cluster *wc = view_cluster(world);
	bool again = key->kind == KEY_MOUSE_CLICK &&
		     table_pane_row_at(pane, key->x, key->y) == pane->list.cursor;
	if (wc == NULL || !table_pane_key(pane, wc, world->now_ms, key))
		return VIEW_IGNORED;
	return again ? VIEW_OPEN : VIEW_DONE;
}

enum view_result parts_pane_key(const struct world *world, void *state, const struct key *key)
{
	return parts_table_key(world, state, key);
}

struct table_pane *parts_pane(void *state)
{
	return state;
}

void parts_pane_done(void *state)
{
	table_pane_done(state);
}

enum view_result parts_text_key(UNUSED const struct world *world, void *state,
				const struct key *key)
{
	return page_key(state, key) ? VIEW_DONE : VIEW_IGNORED;
}

struct page *parts_text(void *state)
{
	return state;
}

void parts_text_done(void *state)
{
	page_done(state);
}

void parts_panes_init(struct parts_panes *panes, const struct table *const *shown, size_t count)
{
	assert(count <= PARTS_PANES_MAX);
	for (size_t i = 0; i < count; i++)
		table_pane_init(&panes->items[i], shown[i]);
	panes->count = count;
}

struct table_pane *parts_panes_focused(void *state)
{
	struct parts_panes *panes = state;
	return &panes->items[panes->focus];
}

struct table_pane *parts_panes_at(void *state, size_t index)
{
	struct parts_panes *panes = state;
	return index < panes->count ? &panes->items[index] : NULL;
}

void parts_panes_focus(void *state, size_t index)
{
	struct parts_panes *panes = state;
	panes->focus = index;
}

void parts_panes_done(void *state)
{
	struct parts_panes *panes = state;
	for (size_t i = 0; i < panes->count; i++)
		table_pane_done(&panes->items[i]);
}

enum view_result parts_panes_key(const struct world *world, void *state, const struct key *key)
{
	struct parts_panes *panes = state;
	if (key_binding(key) != BINDING_BY_NODE)
		return parts_table_key(world, parts_panes_focused(panes), key);
	panes->focus = 1 - panes->focus;
	table_pane_enter(parts_panes_focused(panes));
	return VIEW_DONE;
}

/* That the page goes on below what is seen, at the right end of its last line. */
static void say_more(struct surface *surface, struct rect rect)
{
	char key[KEY_NAME_SIZE];
	char text[KEY_NAME_SIZE + 32];
	snprintf(text, sizeof(text), " … %s for details", binding_key_label(BINDING_DETAILS, key));
	int width = text_width(text);
	struct rect end = { rect.x + rect.width - width, rect.y + rect.height - 1, width, 1 };
	surface_fill(surface, rect_cut(end, rect), ROLE_TEXT);
	surface_text(surface, rect, end.x, end.y, width, ROLE_DIM, text);
}

void parts_page(struct page *page, struct surface *surface, struct rect rect)
{
	page_draw(page, surface, rect);
	if (page->count > (size_t)page->height)
		say_more(surface, rect);
}

/* Columns from which a table and the page of its selected row stand side by side, and those of the page. */
#define BESIDE_FROM  180
#define BESIDE_WIDTH 76

struct rect parts_table_place(struct table_pane *pane, const struct world_cluster *wc,
			      int64_t now_ms, struct rect rect)
{
	/* With those that are hidden, so that nothing jumps while a filter is typed. */
	int lines = table_pane_height_whole(pane, wc, now_ms);
	if (lines + 1 + PARTS_DETAILS_LEAST <= rect.height)
		rect.height = lines;
	return rect;
}

struct rect parts_table_place_wide(struct table_pane *pane, const struct world_cluster *wc,
				   int64_t now_ms, struct rect rect)
{
	struct rect place = parts_table_place(pane, wc, now_ms, rect);
	if (place.height == rect.height && rect.width >= BESIDE_FROM)
		place.width -= BESIDE_WIDTH + SPACE_BESIDE;
	return place;
}

struct rect parts_section(struct surface *surface, struct rect rect, const char *title)
{
	int x = rect.x;
	x += surface_text(surface, rect, x, rect.y, -1, ROLE_SECTION, title) + 1;
	surface_hline(surface, rect, x, rect.y, rect.x + rect.width - x, ROLE_BORDER);
	return (struct rect){ rect.x, rect.y + 1, rect.width, rect.height - 1 };
}

/* "live", with the hosts from which Pacemaker and corosync are read over ssh; NULL unless all
 * monitored sources are. */
static const char *parts_live(const struct snapshot *snapshot, int64_t now_ms, struct arena *arena)
{
	const char *words = NULL;
	const char *hosts = NULL;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->status.state == FETCH_OFF)
			continue;
		if (!freshness_is_live(&source->status, now_ms))
			return NULL;
		words = "live";
		if (source->host != NULL && source->instance == NULL &&
		    !same_text(hosts, host_name(source->host)))
			hosts = arena_join(arena, hosts, " and ", host_name(source->host));
	}
	return hosts == NULL ? words : arena_printf(arena, "live via %s", hosts);
}

void parts_sources(const struct world_cluster *wc, int64_t now_ms, struct arena *arena,
		   struct chrome *chrome)
{
	chrome->live = parts_live(wc->snapshot, now_ms, arena);
	if (chrome->live != NULL)
		return;
	const bool is_haproxy_only = snapshot_is_haproxy_only(wc->snapshot);
	struct chrome_source *sources =
		arena_array(arena, wc->snapshot->source_count, sizeof(*sources));
	size_t count = 0;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		char text[64];
		if (is_haproxy_only && source->section_kind != SECTION_HAPROXY)
			continue;
		sources[count++] = (struct chrome_source){
			.name = arena_strdup(arena, SOURCE_TITLE(source->name)),
			.mark = source_mark(source, now_ms),
			.text = arena_strdup(arena,
					     source_words(source, now_ms, text, sizeof(text))),
		};
	}
	chrome->sources = sources;
	chrome->source_count = count;
}

struct vec parts_node_servers(const struct cluster *cluster, const struct cluster_node *node)
{
	struct vec servers = { 0 };
	for (size_t i = 0; i < node->server_count; i++) {
		const uint32_t row = cluster->merged.copies[node->servers[i]].row;
		if (row != MERGED_NONE && cluster->merged.rows[row].first == node->servers[i])
			VEC_PUSH(&servers, uint32_t, row);
	}
	return servers;
}

const char *parts_subject_title(const struct subject *subject, char *out, size_t size)
{
	switch (subject->kind) {
	case SUBJECT_PROBLEM:
	case SUBJECT_INCIDENT:
	case SUBJECT_EVENT:
	case SUBJECT_FAILURE:
	case SUBJECT_FENCING: return subject_word(subject->kind);
	default: return subject_text(subject, out, size);
	}
}
