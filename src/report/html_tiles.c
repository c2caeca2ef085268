/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page's tiles, which show the state of each entity at a glance. */

#include "report/html_parts.h"

#include <sys/param.h>

#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "report/html.h"
#include "report/html_links.h"
#include "report/tables/tile.h"

/* If there are more entities, those that are not OK come first, and the ones without room are
 * counted. */
#define TILES_MOST 24

/* From this number on, entities that are wrong in the same way share a tile: most often they have
 * one cause. */
#define ALIKE_LEAST 4

static const struct html_tiles_kind {
	const char *title;
	const char *word; /* "3 services" */
	const char *recorded; /* the kind in a recording; NULL: not recorded */
	struct tile_set (*make)(const struct world_cluster *wc, int64_t now_ms,
				struct arena *arena);
	bool folds; /* entities that are OK are folded */
} kinds[] = {
	[HTML_NODE] = { "Nodes", "nodes", "node", tile_nodes, false },
	[HTML_SERVICE] = { "Services", "services", "service", tile_services, false },
	[HTML_APPLICATION] = { "Applications", "applications", "application", tile_applications,
			       false },
	[HTML_RESOURCE] = { "Resources", "resources", NULL, tile_resources, true },
};

/* The tiles of a kind while they are written. */
struct html_tiles {
	FILE *out;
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

static void html_tiles_count_alike(struct html_tiles *tiles, struct arena *arena)
{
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
	else
		html_between(out, "<b>", tile->name, "</b>");
	html_between(out, " <span class=\"is\">", tile->word, "</span>");
	if (!text_is_empty(tile->text))
		html_between(out, "<p>", tile->text, "</p>");
	html_month(out, tiles->wc->month, tiles->links, kinds[tiles->kind].recorded, tile->name);
	fputs("</li>\n", out);
}

/* Writes the month of the least available of the entities that share a tile. */
static void html_tiles_put_least(const struct html_tiles *tiles, size_t first)
{
	const struct day *month = tiles->wc->month;
	const char *kind = kinds[tiles->kind].recorded;
	const struct tile *least = NULL;
	int64_t least_ppm = INT64_MAX;
	for (size_t i = first; i < tiles->set.count; i++) {
		const struct tile *tile = &tiles->set.items[i];
		const int64_t ppm = html_tiles_is_like(tiles, i, first)
					    ? html_month_ppm(month, kind, tile->name)
					    : -1;
		if (ppm < 0 || ppm >= least_ppm)
			continue;
		least = tile;
		least_ppm = ppm;
	}
	if (least == NULL)
		return;
	html_month(tiles->out, month, tiles->links, kind, least->name);
	if (least_ppm < 1000000)
		html_between(tiles->out, "<p>", least->name, " has the lowest availability</p>");
}

/* Ends a list of tiles with the number of entities that had no room. */
static void html_tiles_end(FILE *out, size_t left_out, const char *end)
{
	if (left_out > 0)
		fprintf(out, "<li class=\"tile dim\">and %zu more</li>\n", left_out);
	fprintf(out, "</ul>%s", end);
}

/* Writes one tile for all entities in the same state. */
static void html_tiles_put_alike(const struct html_tiles *tiles, size_t first, size_t count)
{
	const struct tile *tile = &tiles->set.items[first];
	size_t put = 0;
	fprintf(tiles->out, "<li class=\"tile alike %s\"><details><summary>",
		html_class(tile->mark));
	html_tiles_put_sign(tiles->out, tile);
	fprintf(tiles->out, "<b>%s%zu %s</b> ", count == tiles->set.count ? "all " : "", count,
		kinds[tiles->kind].word);
	html_between(tiles->out, "<span class=\"is\">", tile->word,
		     "</span></summary>\n<ul class=\"tiles\">\n");
	for (size_t i = first; i < tiles->set.count && put < TILES_MOST; i++) {
		if (!html_tiles_is_like(tiles, i, first))
			continue;
		html_tiles_put(tiles, &tiles->set.items[i]);
		put++;
	}
	html_tiles_end(tiles->out, count - put, "</details>");
	html_tiles_put_least(tiles, first);
	fputs("</li>\n", tiles->out);
}

enum html_tiles_part { TILES_ALL, TILES_WRONG, TILES_WELL };

/* Writes a part of the tiles while there is room. Returns how many entities they stand for. */
static size_t html_tiles_put_part(struct html_tiles *tiles, enum html_tiles_part part, size_t room)
{
	struct map put = { 0 };
	size_t shown = 0;
	for (size_t i = 0; i < tiles->set.count && room > 0; i++) {
		const struct tile *tile = &tiles->set.items[i];
		const size_t alike = html_tiles_alike(tiles, i);
		if (part != TILES_ALL && html_tiles_is_wrong(tile) != (part == TILES_WRONG))
			continue;
		if (alike > 0 && !map_add(&put, tiles->states[i], i))
			continue;
		if (alike > 0)
			html_tiles_put_alike(tiles, i, alike);
		else
			html_tiles_put(tiles, tile);
		shown += alike > 0 ? alike : 1;
		room--;
	}
	map_done(&put);
	return shown;
}

/* If all tiles fit, each keeps its place, so that users find it again. */
static void html_tiles_put_all(struct html_tiles *tiles)
{
	const size_t count = tiles->set.count;
	fprintf(tiles->out, "<section><h2>%s</h2>\n<ul class=\"tiles\">\n",
		kinds[tiles->kind].title);
	size_t shown = html_tiles_put_part(tiles, count <= TILES_MOST ? TILES_ALL : TILES_WRONG,
					   TILES_MOST);
	if (count > TILES_MOST && shown < TILES_MOST)
		shown += html_tiles_put_part(tiles, TILES_WELL, TILES_MOST - shown);
	html_tiles_end(tiles->out, count - shown, "</section>\n");
}

/* Writes the entities that are wrong, and the others folded. */
static void html_tiles_put_folded(struct html_tiles *tiles)
{
	size_t wrong = 0;
	for (size_t i = 0; i < tiles->set.count; i++)
		wrong += html_tiles_is_wrong(&tiles->set.items[i]);
	const size_t well = tiles->set.count - wrong;
	if (wrong > 0) {
		fprintf(tiles->out, "<section><h2>%s: %zu not OK</h2>\n<ul class=\"tiles\">\n",
			kinds[tiles->kind].title, wrong);
		const size_t shown = html_tiles_put_part(tiles, TILES_WRONG, TILES_MOST);
		html_tiles_end(tiles->out, wrong - shown, "</section>\n");
	}
	if (well == 0)
		return;
	fprintf(tiles->out,
		"<details class=\"part\"><summary><h2>%s: %zu OK</h2></summary>\n"
		"<ul class=\"tiles\">\n",
		kinds[tiles->kind].title, well);
	const size_t shown = html_tiles_put_part(tiles, TILES_WELL, TILES_MOST);
	html_tiles_end(tiles->out, well - shown, "</details>\n");
}

void html_tiles(FILE *out, const struct world_cluster *wc, const struct html_links *links,
		enum html_kind kind, int64_t now_ms, struct arena *arena)
{
	struct html_tiles tiles = {
		.out = out,
		.wc = wc,
		.links = links,
		.kind = kind,
		.set = kinds[kind].make(wc, now_ms, arena),
	};
	if (tiles.set.count == 0)
		return;
	html_tiles_mark_stale(&tiles.set);
	html_tiles_count_alike(&tiles, arena);
	if (kinds[kind].folds)
		html_tiles_put_folded(&tiles);
	else
		html_tiles_put_all(&tiles);
}
