/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of the whole configuration, as `holter config` prints it. */

#include "views/configuration.h"

#include "base/arena.h"
#include "base/hash.h"
#include "views/list.h"
#include "views/parts.h"

/* Rules may depend on the time. */
#define AGAIN_MS 60000

/* A large configuration has many lines, so the page is made again only if one of these has changed. */
struct configured {
	struct page page; /* first: it is the view's text */
	uint64_t cluster; /* a hash of its name, which a poll frees; 0: there is no configuration */
	int64_t version[2];
	int width;
	int64_t made_ms;
};

void view_configuration_add(struct page *page, const struct cluster *cluster,
			    const struct listing_line *line)
{
	size_t resource = cluster_resource_first(cluster, line->resource);
	if (line->has_gap)
		page_gap(page);
	page_quote(page, ROLE_DIM, line->indent, line->label,
		   line->kind == LISTING_TITLE ? ROLE_STRONG : ROLE_TEXT, line->text_indent,
		   line->text);
	if (resource != CLUSTER_NONE) {
		struct subject subject;
		subject_set(&subject, SUBJECT_RESOURCE, cluster->resources[resource].key);
		page_link(page, &subject);
	}
	if (line->note != NULL)
		page_tail(page, ROLE_DIM, line->note);
}

static bool view_configuration_is_current(const struct configured *s,
					  const struct world_cluster *wc, int width, int64_t now_ms)
{
	const struct cib *cib = wc->cluster->cib;
	return s->cluster == hash_text(1, wc->name) && s->version[0] == cib->admin_epoch &&
	       s->version[1] == cib->epoch && s->width == width && now_ms >= s->made_ms &&
	       now_ms - s->made_ms < AGAIN_MS;
}

static void view_configuration_make(struct configured *s, const struct world_cluster *wc, int width,
				    int64_t now_ms)
{
	const struct cib *cib = wc->cluster->cib;
	struct arena *arena = arena_new();
	struct selection all;
	struct listing listing = { 0 };
	struct error err;
	if (selection_make(&all, cib, NULL, arena, &err))
		listing = listing_make(&all, now_ms / 1000, arena);
	page_begin(&s->page, width);
	for (size_t i = 0; i < listing.count; i++) {
		if (listing.lines[i].kind != LISTING_HEADING) {
			view_configuration_add(&s->page, wc->cluster, &listing.lines[i]);
			continue;
		}
		page_gap(&s->page);
		page_add(&s->page, ROLE_SECTION, 1, listing.lines[i].text);
	}
	arena_free(arena);
	s->cluster = hash_text(1, wc->name);
	s->version[0] = cib->admin_epoch;
	s->version[1] = cib->epoch;
	s->width = width;
	s->made_ms = now_ms;
}

static void view_configuration_draw(const struct world *world, void *state, struct surface *surface,
				    struct rect rect)
{
	struct configured *s = state;
	const struct world_cluster *wc = view_cluster(world);
	if (cluster_cib(world_joined(wc)) == NULL) {
		s->cluster = 0;
		page_begin(&s->page, rect.width);
		page_add(&s->page, ROLE_DIM, 1, "The Pacemaker configuration is unavailable.");
	} else if (!view_configuration_is_current(s, wc, rect.width, world->now_ms)) {
		view_configuration_make(s, wc, rect.width, world->now_ms);
	}
	page_draw(&s->page, surface, rect);
}

static void view_configuration_selected(UNUSED const struct world *world, void *state,
					struct subject *out)
{
	const struct configured *s = state;
	if (!page_linked(&s->page, out))
		out->kind = SUBJECT_NONE;
}

const struct view configuration_view = {
	.name = "config",
	.title = "Config",
	.aside = true,
	.help = "The Pacemaker configuration, with effective values and their origin.",
	.state_size = sizeof(struct configured),
	.draw = view_configuration_draw,
	.key = parts_text_key,
	.page = parts_text,
	.selected = view_configuration_selected,
	.done = parts_text_done,
};
