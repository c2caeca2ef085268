/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/details.h"

#include <string.h>

#include "base/attr.h"
#include "report/tables/list.h"
#include "ui/spacing.h"
#include "views/details_page.h"
#include "views/list.h"
#include "views/parts.h"

struct state {
	struct page page; /* first: it is the view's text */
	struct subject subject;
	char clients[SUBJECT_KEY_SIZE]; /* see details.clients; "": none */
	struct dry_run_query wanted;
	struct dry_run_query answered; /* what `result` is of */
	const struct dry_run_result *result;
};

static void open(void *state, const struct subject *subject)
{
	struct state *s = state;
	if (!subject_is_same(&s->subject, subject))
		page_unlink(&s->page);
	s->subject = *subject;
}

static void details_make_subject(struct details *d, const struct subject *subject)
{
	const struct cluster_node *node;
	size_t index;
	switch (subject->kind) {
	case SUBJECT_NODE:
		node = cluster_node_find(d->cluster, subject->key);
		if (node == NULL)
			break;
		details_node(d, node);
		return;
	case SUBJECT_RESOURCE:
		index = details_find_resource(d->cluster, subject->key);
		if (index == d->cluster->resource_count)
			break;
		details_resource(d, index);
		return;
	case SUBJECT_PROXY:
		index = table_find_subject(&proxies_table, d->wc, subject);
		if (index == proxies_table.count(d->wc))
			break;
		details_proxy(d, proxies_row_index(d->wc, index));
		return;
	case SUBJECT_HOP:
	case SUBJECT_PATH: details_hops(d, subject); return;
	case SUBJECT_INCIDENT: details_incident(d, subject); return;
	case SUBJECT_EVENT:
		details_other(d, subject);
		details_trend_of_event(d, subject);
		return;
	default: details_other(d, subject); return;
	}
	details_gone(d, subject);
}

static void make(struct details *d, const struct subject *subject)
{
	d->arena = arena_new();
	details_make_subject(d, subject);
	arena_free(d->arena);
}

/* The beginning of a page: what is known of the thing, but for what would have to be asked, and for its problems where these are told. */
static void draw_brief(const struct world_cluster *wc, const struct subject *subject, bool told,
		       int64_t now_ms, struct surface *surface, struct rect rect)
{
	struct page page = { 0 };
	struct details details = {
		.page = &page,
		.wc = wc,
		.cluster = wc->cluster,
		.now_ms = now_ms,
		.ascii = surface->ascii,
		.brief = true,
		.told = told,
	};
	page_begin_wide(&page, rect.width);
	details.room = rect.height > 0 ? (size_t)rect.height * (size_t)page.columns : 0;
	make(&details, subject);
	details_section_end(&details);
	parts_page(&page, surface, rect);
	page_done(&page);
}

/* Draws the line between a table and the place of the page, which it returns: of height 0 where there is none. */
static struct rect details_place(struct surface *surface, struct rect rect, struct rect table)
{
	int x = table.x + table.width + SPACE_BESIDE;
	int y = table.y + table.height + 1;
	struct rect beside = { x, rect.y, rect.x + rect.width - x, rect.height };
	struct rect below = { rect.x, y, rect.width, rect.y + rect.height - y };
	if (beside.width > 0) {
		for (int i = 0; i < rect.height; i++)
			surface_text(surface, rect, x - SPACE_BESIDE + 1, rect.y + i, 1,
				     ROLE_BORDER, "│");
		return beside;
	}
	if (below.height >= PARTS_DETAILS_LEAST)
		surface_hline(surface, rect, rect.x, y - 1, rect.width, ROLE_BORDER);
	else
		below.height = 0;
	return below;
}

void details_beside(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		    struct surface *surface, struct rect rect, struct rect table)
{
	struct subject subject;
	struct rect place = details_place(surface, rect, table);
	if (place.height == 0)
		return;
	table_pane_subject(pane, wc, now_ms, &subject);
	if (subject.kind != SUBJECT_NONE)
		draw_brief(wc, &subject, false, now_ms, surface, place);
	if (layer_is_late(wc, pane->rows.table->layer, now_ms))
		surface_fade(surface, place);
}

void details_below(const struct subject *subject, const struct world_cluster *wc, int64_t now_ms,
		   struct surface *surface, struct rect rect)
{
	if (subject->kind == SUBJECT_NONE || rect.height <= PARTS_DETAILS_LEAST)
		return;
	surface_hline(surface, rect, rect.x, rect.y, rect.width, ROLE_BORDER);
	draw_brief(wc, subject, true, now_ms, surface,
		   (struct rect){ rect.x, rect.y + 1, rect.width, rect.height - 1 });
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct state *s = state;
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL) {
		parts_missing(wc, SECTION_PACEMAKER, surface, rect);
		return;
	}
	struct details details = {
		.page = &s->page,
		.wc = wc,
		.cluster = wc->cluster,
		.now_ms = world->now_ms,
		.ascii = surface->ascii,
		.clients = s->clients,
		.is_history = world->past != NULL,
		.answered = &s->answered,
		.result = s->result,
	};
	s->clients[0] = '\0';
	page_begin_wide(&s->page, rect.width);
	make(&details, &s->subject);
	details_missing(&details);
	s->wanted = details.wanted;
	s->result = NULL;
	page_draw(&s->page, surface, rect);
}

void details_set_dry_run(void *state, const struct dry_run_result *result)
{
	struct state *s = state;
	s->result = result;
	s->answered = s->wanted;
	s->wanted = (struct dry_run_query){ .kind = DRY_RUN_NONE };
}

const struct dry_run_query *details_wanted_dry_run(const void *state)
{
	const struct state *s = state;
	return &s->wanted;
}

static void selected(UNUSED const struct world *world, void *state, struct subject *out)
{
	const struct state *s = state;
	if (!page_linked(&s->page, out))
		*out = s->subject;
}

/* The name that logs know the thing by; NULL where they know none. */
static const char *log_name(const struct world_cluster *wc, const struct subject *subject)
{
	const struct cluster *cluster = wc->cluster;
	size_t row;
	switch (subject->kind) {
	case SUBJECT_NODE: return subject->key;
	case SUBJECT_RESOURCE:
		row = details_find_resource(cluster, subject->key);
		return row < cluster->resource_count ? details_log_name(cluster, row) : NULL;
	case SUBJECT_FAILURE:
		row = table_find_subject(&failures_table, wc, subject);
		return row < failures_table.count(wc) ? cluster->pacemaker->failures[row].resource
						      : NULL;
	case SUBJECT_FENCING:
		row = table_find_subject(&fencing_table, wc, subject);
		return row < fencing_table.count(wc) ? cluster->pacemaker->fencing[row].target
						     : NULL;
	default: return NULL;
	}
}

static size_t need_why(const struct cluster *cluster, const char *key, struct need needs[NEEDS_MAX])
{
	size_t index = details_find_resource(cluster, key);
	const char *id = index < cluster->resource_count ? details_tool_name(cluster, index) : NULL;
	if (id == NULL)
		return 0;
	needs[0] = (struct need){ .kind = SECTION_WHY, .subject = id };
	needs[1] = (struct need){ .kind = SECTION_CONSTRAINTS, .subject = id };
	return 2;
}

static size_t needs(const struct world *world, void *state, struct need needs[NEEDS_MAX])
{
	const struct state *s = state;
	const struct world_cluster *wc = view_cluster(world);
	size_t count = 0;
	if (world_joined(wc) == NULL)
		return 0;
	if (s->subject.kind == SUBJECT_RESOURCE)
		count = need_why(wc->cluster, s->subject.key, needs);
	if (s->subject.kind == SUBJECT_RESOURCE || s->subject.kind == SUBJECT_NODE)
		needs[count++] = (struct need){ .kind = SECTION_SCORES, .subject = "" };
	if (s->subject.kind == SUBJECT_PROXY || s->subject.kind == SUBJECT_SERVICE ||
	    s->subject.kind == SUBJECT_PATH)
		needs[count++] = (struct need){ .kind = SECTION_HAPROXY, .subject = "" };
	if (s->clients[0] != '\0' && world->past == NULL)
		needs[count++] = (struct need){ .kind = SECTION_CLIENTS, .subject = s->clients };
	const char *name = log_name(wc, &s->subject);
	if (name != NULL) {
		needs[count++] = (struct need){ .kind = SECTION_LOG, .subject = name };
		needs[count++] = (struct need){ .kind = SECTION_JOURNAL, .subject = name };
	}
	return count;
}

const struct view details_view = {
	.name = "details",
	.title = "Details",
	.help = "Everything about one resource, node or server, beginning with why it runs there, "
		"or what stopping it would cost.",
	.state_size = sizeof(struct state),
	.draw = draw,
	.key = parts_text_key,
	.page = parts_text,
	.open = open,
	.selected = selected,
	.needs = needs,
	.done = parts_text_done,
};
