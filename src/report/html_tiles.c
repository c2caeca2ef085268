/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page's tiles, which show the state of each entity at a glance. */

#include "report/html_parts.h"

#include <sys/param.h>

#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "model/day.h"
#include "report/html.h"
#include "report/html_links.h"
#include "report/tables/tile.h"

/* If there are more entities, those that are not OK come first, and the others are folded. */
#define TILES_FIRST 24

/* Beyond this, all but services are only counted: a cluster can have 20,000 resources. */
#define TILES_MOST 128

/* From this number on, entities that are wrong in the same way share a tile: most often they have
 * one cause. */
#define ALIKE_LEAST 4

static const struct html_tiles_kind {
	const char *title;
	const char *word; /* "3 services" */
	const char *recorded; /* the kind in a recording; NULL: not recorded */
	struct tile_set (*make)(const struct world_cluster *wc, int64_t now_ms,
				struct arena *arena);
	size_t most; /* in one list */
	bool folds; /* entities that are OK are folded */
} kinds[] = {
	[HTML_NODE] = { "Nodes", "nodes", "node", tile_nodes, TILES_MOST, false },
	[HTML_SERVICE] = { "Services", "services", "service", tile_services, SIZE_MAX, false },
	[HTML_APPLICATION] = { "Applications", "applications", "application", tile_applications,
			       TILES_MOST, false },
	[HTML_RESOURCE] = { "Resources", "resources", NULL, tile_resources, TILES_MOST, true },
};

/* The tiles of a kind while they are written. */
struct html_tiles {
	FILE *out;
	struct arena *arena;
	const struct world_cluster *wc;
	const struct html_links *links;
	enum html_kind kind;
	struct tile_set set;
	const char **states; /* for each tile its mark and state as a key; NULL: nothing is wrong */
	struct map alike; /* such a key → number of tiles */
};

static bool html_tiles_is_wrong(const struct tile *tile)
{
	return mark_severity(tile->mark) > SEVERITY_INFO;
}

/* As in the grid, stale data can keep an alarm, but never shows that something works. */
static void html_tiles_mark_stale(struct tile_set *set)
{
	for (struct tile *tile = set->items; tile < set->items + set->count; tile++) {
		if (!tile->old || tile->mark == MARK_CRITICAL)
			continue;
		tile->mark = MAX(tile->mark, MARK_UNKNOWN);
		tile->word = "unknown";
		tile->text = "";
	}
}

static void html_tiles_count_alike(struct html_tiles *tiles)
{
	struct arena *arena = tiles->arena;
	const struct tile_set *set = &tiles->set;
	tiles->states = arena_array(arena, set->count, sizeof(*tiles->states));
	for (size_t i = 0; i < set->count; i++) {
		if (!html_tiles_is_wrong(&set->items[i]))
			continue;
		tiles->states[i] =
			arena_printf(arena, "%d %s", set->items[i].mark, set->items[i].word);
		const size_t count = map_get(&tiles->alike, tiles->states[i]);
		map_set(&tiles->alike, tiles->states[i], count == MAP_NONE ? 1 : count + 1);
	}
	map_give(&tiles->alike, arena);
}

/* NULL if the tile's entity was not recorded. */
static const struct day_entity *html_tiles_find_month(const struct html_tiles *tiles,
						      const struct tile *tile)
{
	return day_find(tiles->wc->month, kinds[tiles->kind].recorded, tile->name);
}

/* Returns how many tiles have the same state as this one if they share a tile; else 0. */
static size_t html_tiles_alike(const struct html_tiles *tiles, size_t index)
{
	const size_t count = map_get(&tiles->alike, tiles->states[index]);
	return count != MAP_NONE && count >= ALIKE_LEAST ? count : 0;
}

static bool html_tiles_is_like(const struct html_tiles *tiles, size_t index, size_t other)
{
	return same_text(tiles->states[index], tiles->states[other]);
}

/* Entities that are OK have no symbol. */
static void html_tiles_put_sign(FILE *out, const struct tile *tile)
{
	if (tile->mark != MARK_OK)
		html_mark(out, tile->mark);
}

static void html_tiles_put(const struct html_tiles *tiles, const struct tile *tile)
{
	const struct html_entity *entity = html_links_find(tiles->links, tiles->kind, tile->name);
	FILE *out = tiles->out;
	fprintf(out, "<li class=\"tile %s%s\">", html_class(tile->mark), tile->old ? " old" : "");
	html_tiles_put_sign(out, tile);
	if (entity != NULL)
		html_link(out, entity->href, tile->name);
	else if (tiles->kind == HTML_SERVICE && tiles->links->served)
		html_link(out,
			  arena_printf(tiles->arena, "?details=%s",
				       html_url_encode(tile->name, tiles->arena)),
			  tile->name);
	else
		html_between(out, "<b>", tile->name, "</b>");
	html_between(out, " <span class=\"is\">", tile->word, "</span>");
	if (!text_is_empty(tile->text))
		html_between(out, "<p>", tile->text, "</p>");
	html_month(out, tiles->wc->month, tiles->links, html_tiles_find_month(tiles, tile));
	fputs("</li>\n", out);
}

/* Writes the month of the least available of the entities that share a tile. */
static void html_tiles_put_least(const struct html_tiles *tiles, size_t first)
{
	const struct day_entity *least = NULL;
	int64_t least_ppm = INT64_MAX;
	for (size_t i = first; i < tiles->set.count; i++) {
		const struct day_entity *entity =
			html_tiles_find_month(tiles, &tiles->set.items[i]);
		const int64_t ppm = entity != NULL && html_tiles_is_like(tiles, i, first)
					    ? entity->available_ppm
					    : -1;
		if (ppm < 0 || ppm >= least_ppm)
			continue;
		least = entity;
		least_ppm = ppm;
	}
	html_month(tiles->out, tiles->wc->month, tiles->links, least);
	if (least != NULL && least_ppm < 1000000)
		html_between(tiles->out, "<p>", least->name, " has the lowest availability</p>");
}

/* A list of tiles while it is written. Its first ones are visible, and the rest is folded. */
struct html_tiles_list {
	const char *key; /* of that fold */
	size_t left; /* entities that it does not have yet */
	size_t count; /* of its tiles */
};

static struct html_tiles_list html_tiles_begin(FILE *out, const char *key, size_t entities)
{
	fputs("<ul class=\"tiles\">\n", out);
	return (struct html_tiles_list){ .key = key, .left = entities };
}

/* Call it before each tile. False if the list is full. */
static bool html_tiles_make_room(const struct html_tiles *tiles, struct html_tiles_list *list,
				 size_t entities)
{
	if (list->count == kinds[tiles->kind].most)
		return false;
	if (list->count++ == TILES_FIRST) {
		fputs("</ul>", tiles->out);
		html_begin_fold(tiles->out, "earlier",
				arena_printf(tiles->arena, "more %s", list->key), false);
		fprintf(tiles->out, "%zu more</summary>\n<ul class=\"tiles\">\n", list->left);
	}
	list->left -= entities;
	return true;
}

static void html_tiles_end(FILE *out, const struct html_tiles_list *list, const char *end)
{
	if (list->left > 0)
		fprintf(out, "<li class=\"tile dim\">and %zu more: see holter status</li>\n",
			list->left);
	fprintf(out, "</ul>%s%s", list->count > TILES_FIRST ? "</details>" : "", end);
}

/* Writes one tile for all entities in the same state. */
static void html_tiles_put_alike(const struct html_tiles *tiles, size_t first, size_t count)
{
	const struct tile *tile = &tiles->set.items[first];
	const char *word = kinds[tiles->kind].word;
	const char *key = arena_printf(tiles->arena, "%s %s", word, html_class(tile->mark));
	fprintf(tiles->out, "<li class=\"tile alike %s\">", html_class(tile->mark));
	html_begin_fold(tiles->out, "", key, false);
	html_tiles_put_sign(tiles->out, tile);
	fprintf(tiles->out, "<b>%s%zu %s</b> ", count == tiles->set.count ? "all " : "", count,
		word);
	html_between(tiles->out, "<span class=\"is\">", tile->word, "</span></summary>\n");
	struct html_tiles_list list = html_tiles_begin(tiles->out, key, count);
	for (size_t i = first; i < tiles->set.count; i++) {
		if (html_tiles_is_like(tiles, i, first) && html_tiles_make_room(tiles, &list, 1))
			html_tiles_put(tiles, &tiles->set.items[i]);
	}
	html_tiles_end(tiles->out, &list, "</details>");
	html_tiles_put_least(tiles, first);
	fputs("</li>\n", tiles->out);
}

enum html_tiles_part { TILES_ALL, TILES_WRONG, TILES_WELL };

static void html_tiles_put_part(struct html_tiles *tiles, enum html_tiles_part part,
				struct html_tiles_list *list)
{
	struct map put = { 0 };
	for (size_t i = 0; i < tiles->set.count; i++) {
		const struct tile *tile = &tiles->set.items[i];
		const size_t alike = html_tiles_alike(tiles, i);
		if (part != TILES_ALL && html_tiles_is_wrong(tile) != (part == TILES_WRONG))
			continue;
		if (alike > 0 && !map_add(&put, tiles->states[i], i))
			continue;
		if (!html_tiles_make_room(tiles, list, MAX(alike, 1)))
			break;
		if (alike > 0)
			html_tiles_put_alike(tiles, i, alike);
		else
			html_tiles_put(tiles, tile);
	}
	map_done(&put);
}

/* If all tiles fit, each keeps its place, so that users find it again. */
static void html_tiles_put_all(struct html_tiles *tiles)
{
	const char *title = kinds[tiles->kind].title;
	fprintf(tiles->out, "<section><h2>%s</h2>\n", title);
	struct html_tiles_list list = html_tiles_begin(tiles->out, title, tiles->set.count);
	if (tiles->set.count <= TILES_FIRST) {
		html_tiles_put_part(tiles, TILES_ALL, &list);
	} else {
		html_tiles_put_part(tiles, TILES_WRONG, &list);
		html_tiles_put_part(tiles, TILES_WELL, &list);
	}
	html_tiles_end(tiles->out, &list, "</section>\n");
}

/* Writes the entities that are wrong, and the others folded. */
static void html_tiles_put_folded(struct html_tiles *tiles)
{
	const struct html_tiles_kind *kind = &kinds[tiles->kind];
	size_t wrong = 0;
	for (size_t i = 0; i < tiles->set.count; i++)
		wrong += html_tiles_is_wrong(&tiles->set.items[i]);
	const size_t well = tiles->set.count - wrong;
	if (wrong > 0) {
		fprintf(tiles->out, "<section data-key=\"%s\"><h2>%s: %zu not OK</h2>\n",
			kind->word, kind->title, wrong);
		struct html_tiles_list list = html_tiles_begin(tiles->out, kind->word, wrong);
		html_tiles_put_part(tiles, TILES_WRONG, &list);
		html_tiles_end(tiles->out, &list, "</section>\n");
	}
	if (well == 0)
		return;
	const char *key = arena_printf(tiles->arena, "%s ok", kind->word);
	html_begin_fold(tiles->out, "part", key, false);
	fprintf(tiles->out, "<h2>%s: %zu OK</h2></summary>\n", kind->title, well);
	struct html_tiles_list list = html_tiles_begin(tiles->out, key, well);
	html_tiles_put_part(tiles, TILES_WELL, &list);
	html_tiles_end(tiles->out, &list, "</details>\n");
}

void html_tiles(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		enum html_kind kind, int64_t now_ms, struct arena *arena)
{
	struct html_tiles tiles = {
		.out = out,
		.arena = arena,
		.wc = wc,
		.links = links,
		.kind = kind,
		.set = kinds[kind].make(wc, now_ms, arena),
	};
	if (tiles.set.count == 0)
		return;
	html_tiles_mark_stale(&tiles.set);
	html_tiles_count_alike(&tiles);
	if (kinds[kind].folds)
		html_tiles_put_folded(&tiles);
	else
		html_tiles_put_all(&tiles);
}
