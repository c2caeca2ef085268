/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The first page of a cluster: its problems, and of nodes, services, resources and events what finds room. What does not find it whole has a
 * page of its own. */

#include "console/wall/front.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "console/wall/list.h"
#include "console/wall/tiles.h"
#include "diagnosis/wording/item.h"
#include "ui/spacing.h"
#include "views/parts.h"

#define WIDE          150 /* columns from which problems and tiles stand side by side … */
#define MANY          4 /* … where there are so many problems */
#define LEFT_PERCENT  58
#define TROUBLE_SHARE 2 /* of the height, for problems where there are many */
#define SUMMARY_FROM  6 /* lines of a page that has room for the last incident */
#define EVENTS_LEAST  3
#define NAMED_HEIGHT  6 /* lines of a node's tile with block letters */
#define USERS_ROOM \
	12 /* more lines for the first problem: itself and what people lose in block letters, and its next step */
#define SECOND_ROOM \
	8 /* … and for block letters of the second one, if nodes and services still find room */

enum front_part {
	FRONT_NODES = 0,
	FRONT_SERVICES,
	FRONT_RESOURCES,
	FRONT_EVENTS,
	FRONT_PART_COUNT
};

/* What there is to show, and the lines each part gets; 0: it finds no room. */
struct front {
	const struct live_incident *last; /* its summary has the first line; or NULL */
	struct rect left; /* problems, and events where all is beside them */
	struct rect right; /* width 0: everything stands in one column */
	int offered; /* lines for problems … */
	int troubles; /* … and those that they take of them */
	struct tile_list tiles[FRONT_EVENTS];
	int heights[FRONT_PART_COUNT];
};

/* Services that are all wrong in the same way are one tile: "all 14 UP 2/3", and their names where there is room. */
static struct tile_list find_services(const struct picture *picture)
{
	struct tile_list list = tiles_services(picture);
	const struct tile *first = list.items;
	const char *names = list.count > 0 ? first->name : "";
	for (size_t i = 1; i < list.count; i++) {
		if (list.items[i].mark != first->mark ||
		    strcmp(list.items[i].word, first->word) != 0)
			return list;
		names = arena_printf(picture->arena, "%s, %s", names, list.items[i].name);
	}
	if (list.count < 2 || first->mark < MARK_UNKNOWN)
		return list;
	list.items[0].name = arena_printf(picture->arena, "all %zu %s", list.count, first->word);
	list.items[0].word = "";
	list.items[0].text = names;
	list.count = 1;
	return list;
}

static const struct {
	const struct wall_page *page; /* which shows all of them */
	struct tile_list (*make)(const struct picture *picture);
} parts[] = {
	[FRONT_NODES] = { &nodes_page, tiles_nodes },
	[FRONT_SERVICES] = { &services_page, find_services },
	[FRONT_RESOURCES] = { &resources_page, tiles_resources },
};

/* Gives each kind of tiles the least that it needs, in their order, and then shares out what is left. */
static void share_tiles(struct front *front, int width, int height)
{
	int least[FRONT_EVENTS] = { 0 };
	int shown = 0;
	int lines = 0;
	for (int i = 0; i < FRONT_EVENTS; i++) {
		int gap = shown > 0 ? 1 : 0;
		least[i] = tiles_height(&front->tiles[i], width);
		if (least[i] + 1 + gap > height)
			least[i] = 0;
		if (least[i] == 0)
			continue;
		front->heights[i] = least[i] + 1;
		height -= least[i] + 1 + gap;
		lines += least[i];
		shown++;
	}
	/* The state of a node is read from afar. */
	int names = least[FRONT_NODES] * (NAMED_HEIGHT - 1);
	if (names > 0 && names <= height && !front->tiles[FRONT_NODES].quiet) {
		front->heights[FRONT_NODES] += names;
		height -= names;
	}
	for (int i = 0; i < FRONT_EVENTS && height > 0 && lines > 0; i++)
		front->heights[i] += height * least[i] / lines;
}

/* The lines that all tiles need, with their titles and gaps. */
static int front_tiles_height(const struct front *front, int width)
{
	int lines = 0;
	for (int i = 0; i < FRONT_EVENTS; i++)
		lines += front->tiles[i].count > 0 ? tiles_height(&front->tiles[i], width) + 2 : 0;
	return lines;
}

/* Lines for the problems: half of the page, or what the rest leaves. The nodes keep their lines, unless the effect on people
 * needs them: they have a page of their own. */
static int front_troubles_room(const struct front *front, int troubles, int events,
			       struct rect rect)
{
	int left =
		rect.height - front_tiles_height(front, rect.width) - (events > 0 ? events + 1 : 0);
	int share = MAX(rect.height / TROUBLE_SHARE, left);
	int nodes = tiles_height(&front->tiles[FRONT_NODES], rect.width) + 2;
	int wanted = troubles + USERS_ROOM;
	int services = tiles_height(&front->tiles[FRONT_SERVICES], rect.width) + 2;
	if (troubles > 1 && wanted + SECOND_ROOM + nodes + services <= rect.height)
		wanted += SECOND_ROOM;
	return MAX(share, wanted <= rect.height ? wanted : rect.height - nodes);
}

/* Takes lines from the top of a rectangle, and a gap where something was taken. */
static void take(struct rect *rect, int lines)
{
	if (lines <= 0)
		return;
	rect->y += lines + 1;
	rect->height -= lines + 1;
}

static struct front lay_out(const struct picture *picture, struct rect rect)
{
	const struct world_cluster *wc = picture_cluster(picture);
	const struct live_incident *last =
		wc == NULL || rect.height < SUMMARY_FROM ? NULL : item_last_incident(wc->problems);
	take(&rect, last == NULL ? 0 : 1);
	struct front front = { .last = last, .left = rect };
	int troubles = troubles_count(picture);
	int events = ticker_count(picture) > 0 ? EVENTS_LEAST : 0;
	for (int i = 0; i < FRONT_EVENTS; i++) {
		front.tiles[i] = parts[i].make(picture);
		front.tiles[i].quiet = troubles > 0;
	}
	if (rect.width >= WIDE && troubles >= MANY) {
		front.left.width = rect.width * LEFT_PERCENT / 100;
		front.right =
			(struct rect){ rect.x + front.left.width + SPACE_MARGIN, rect.y,
				       rect.width - front.left.width - SPACE_MARGIN, rect.height };
		front.heights[FRONT_EVENTS] = events;
		front.offered = rect.height - (events > 0 ? events + 1 : 0);
		front.troubles = troubles_height(picture, front.left.width, front.offered);
		share_tiles(&front, front.right.width, rect.height);
		return front;
	}
	int room = rect.height;
	if (troubles > 0) {
		front.offered = front_troubles_room(&front, troubles, events, rect);
		front.troubles = troubles_height(picture, rect.width, front.offered);
		room -= front.troubles + 1;
	}
	if (room >= events + 1 + EVENTS_LEAST) {
		front.heights[FRONT_EVENTS] = events;
		room -= events > 0 ? events + 1 : 0;
	}
	share_tiles(&front, rect.width, room);
	return front;
}

static void draw_tiles(const struct front *front, const struct picture *picture,
		       struct surface *surface, struct rect *rect)
{
	for (int i = 0; i < FRONT_EVENTS; i++) {
		if (front->heights[i] == 0)
			continue;
		struct rect pane = { rect->x, rect->y, rect->width, front->heights[i] };
		take(rect, tiles_draw_titled(picture, &front->tiles[i], parts[i].page->layer,
					     parts[i].page->title, surface, pane));
	}
}

/* Before the first answers, and where there is nothing to read. */
static void draw_nothing(const struct picture *picture, struct surface *surface, struct rect rect)
{
	static const enum section_kind kinds[] = { SECTION_PACEMAKER, SECTION_COROSYNC,
						   SECTION_HAPROXY };
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		int height = rect.height / (int)(ARRAY_SIZE(kinds) - i);
		parts_missing(picture_cluster(picture), kinds[i], surface,
			      (struct rect){ rect.x, rect.y, rect.width, height });
		rect.y += height;
		rect.height -= height;
	}
}

static bool is_empty(const struct front *front)
{
	for (int i = 0; i < FRONT_EVENTS; i++) {
		if (front->tiles[i].count > 0)
			return false;
	}
	return true;
}

static void draw(UNUSED const struct wall_page *page, const struct picture *picture,
		 struct surface *surface, struct rect rect)
{
	const struct front front = lay_out(picture, rect);
	bool beside = front.right.width > 0;
	struct rect left = front.left;
	struct rect right = front.right;
	if (front.last != NULL)
		surface_cut(surface, rect, rect.x, rect.y, rect.width, ROLE_TEXT,
			    item_summary(front.last, picture->arena));
	if (troubles_count(picture) > 0) {
		struct rect troubles = { left.x, left.y, left.width, front.offered };
		troubles_draw(picture, surface, troubles);
		take(&left, front.troubles);
	} else if (is_empty(&front)) {
		draw_nothing(picture, surface, left);
		return;
	}
	draw_tiles(&front, picture, surface, beside ? &right : &left);
	ticker_draw(picture, surface, left);
}

static bool is_wanted(UNUSED const struct wall_page *page, UNUSED const struct picture *picture,
		      UNUSED struct rect rect)
{
	return true;
}

const struct wall_page front_page = {
	.name = "front",
	.title = "",
	.help = "A cluster's problems, then as many of its node, service and resource tiles and "
		"recent changes as fit.",
	.is_wanted = is_wanted,
	.draw = draw,
};

/* Whether there is something of this kind that the first page would not show whole in this place. */
static bool is_left_out(const struct wall_page *page, const struct picture *picture,
			struct rect rect)
{
	const struct front front = lay_out(picture, rect);
	for (int i = 0; i < FRONT_EVENTS; i++) {
		if (parts[i].page == page)
			return front.tiles[i].count > 0 && front.heights[i] == 0;
	}
	return ticker_count(picture) > 0 && front.heights[FRONT_EVENTS] == 0;
}

const struct wall_page nodes_page = {
	.name = "nodes",
	.title = "Nodes",
	.help = "A cluster's node tiles, if they do not fit on its front page.",
	.is_wanted = is_left_out,
	.draw = tiles_draw_page,
	.things = tiles_nodes,
	.layer = LAYER_PACEMAKER,
};

const struct wall_page resources_page = {
	.name = "resources",
	.title = "Resources",
	.help = "A cluster's Pacemaker resource tiles, if they do not fit on its front page.",
	.is_wanted = is_left_out,
	.draw = tiles_draw_page,
	.things = tiles_resources,
	.layer = LAYER_PACEMAKER,
};

static void draw_events(UNUSED const struct wall_page *page, const struct picture *picture,
			struct surface *surface, struct rect rect)
{
	ticker_draw(picture, surface, rect);
}

const struct wall_page events_page = {
	.name = "events",
	.title = "Events",
	.help = "A cluster's changes, newest first, if they do not fit on its front page.",
	.is_wanted = is_left_out,
	.draw = draw_events,
};

static bool front_has_applications(UNUSED const struct wall_page *page,
				   const struct picture *picture, struct rect rect)
{
	const struct world_cluster *wc = picture_cluster(picture);
	return rect.height > 0 && wc != NULL && wc->cluster != NULL &&
	       wc->cluster->application_count > 0;
}

const struct wall_page applications_page = {
	.name = "applications",
	.title = "Applications",
	.help = "Database and storage tiles, showing whether another node could take over.",
	.is_wanted = front_has_applications,
	.draw = tiles_draw_page,
	.things = tiles_applications,
	.layer = LAYER_PACEMAKER,
};
