/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The first page of a cluster: its problems, its grid, and recent changes. What does not fit whole has
 * a page of its own. */

#include "console/wall/front.h"

#include <sys/param.h>

#include "base/attr.h"
#include "console/wall/list.h"
#include "console/wall/tiles.h"
#include "diagnosis/wording/item.h"
#include "ui/spacing.h"
#include "views/matrix_draw.h"
#include "views/parts.h"

#define WIDE          150 /* columns from which problems and the grid stand side by side … */
#define MANY          4 /* … where there are so many problems */
#define LEFT_PERCENT  58
#define TROUBLE_SHARE 2 /* of the height, for problems where there are many */
#define SUMMARY_FROM  6 /* lines that a page needs for each ended incident */
#define EVENTS_LEAST  3
#define GRID_LEAST    2 /* lines of the nodes and the worst row */
#define USERS_ROOM \
	12 /* more lines for the first problem: itself and what people lose in block letters, and its next step */
#define SECOND_ROOM 8 /* … and for block letters of the second one, if the broken rows still fit */

/* What there is to show, and where. */
struct front {
	const struct live_incident *last; /* its summary has the first line; or NULL */
	int summaries; /* lines for it and the outages before it */
	struct rect troubles; /* the place that problems are offered */
	struct rect grid; /* of height 0 if it finds no room */
	struct rect events;
};

static const struct matrix *front_matrix(const struct picture *picture)
{
	matrix_update(picture->matrix, picture_cluster(picture), picture->world->now_ms);
	return picture->matrix;
}

static struct matrix_layout front_lay_out_grid(const struct picture *picture, struct rect rect)
{
	const struct matrix_window window = { .column = MATRIX_NONE, .is_large = true };
	return matrix_layout_make(front_matrix(picture), rect, &window);
}

/* Lines for the problems: half of the page, or what the rest leaves. The grid keeps a few lines,
 * unless the impact needs them: it has a page of its own. */
static int front_troubles_room(const struct matrix *matrix, int troubles, int events, int height)
{
	const int grid = matrix_layout_height(matrix) + 1;
	const int urgent = matrix_layout_header_height(matrix) + 2 +
			   (int)MIN(matrix->urgent_rows, (size_t)height);
	const int share =
		MAX(height / TROUBLE_SHARE, height - grid - (events > 0 ? events + 1 : 0));
	int wanted = troubles + USERS_ROOM;
	if (troubles > 1 && wanted + SECOND_ROOM + MIN(urgent, grid) <= height)
		wanted += SECOND_ROOM;
	return MAX(share, wanted <= height ? wanted : height - GRID_LEAST - 2);
}

/* Takes lines from the top of a rectangle, and a gap where something was taken. */
static void take(struct rect *rect, int lines)
{
	if (lines <= 0)
		return;
	rect->y += lines + 1;
	rect->height -= lines + 1;
}

/* The grid comes before the changes, but its empty lines come after them. */
static void front_share(struct front *front, const struct matrix *matrix, int events,
			struct rect rect)
{
	const int whole = matrix_layout_height(matrix);
	const int spaced = whole + (int)MIN(matrix->row_count, (size_t)MAX(rect.height, 0));
	front->grid = rect;
	front->grid.height = MIN(whole, rect.height);
	if (spaced + (events > 0 ? events + 1 : 0) <= rect.height)
		front->grid.height = spaced;
	if (front->grid.height < MIN(whole, GRID_LEAST))
		front->grid.height = 0;
	take(&rect, front->grid.height);
	front->events = rect;
}

static struct front lay_out(const struct picture *picture, struct rect rect)
{
	const struct world_cluster *wc = picture_cluster(picture);
	const struct matrix *matrix = front_matrix(picture);
	const struct live_incident *last = wc == NULL ? NULL : item_last_incident(wc->problems);
	int summaries = 0;
	LIVE_INCIDENT_FOREACH_ENDED (ended, last, wc->problems)
		summaries += rect.height >= (summaries + 1) * SUMMARY_FROM;
	take(&rect, summaries);
	struct front front = { .last = last, .summaries = summaries, .troubles = rect };
	const int troubles = troubles_count(picture);
	const int events = ticker_count(picture) > 0 ? EVENTS_LEAST : 0;
	if (rect.width >= WIDE && troubles >= MANY) {
		front.troubles.width = rect.width * LEFT_PERCENT / 100;
		front.troubles.height -= events > 0 ? events + 1 : 0;
		front.grid = rect;
		front.grid.x += front.troubles.width + SPACE_MARGIN;
		front.grid.width -= front.troubles.width + SPACE_MARGIN;
		front.events = rect;
		front.events.width = front.troubles.width;
		take(&front.events,
		     troubles_height(picture, front.troubles.width, front.troubles.height));
		return front;
	}
	if (troubles > 0) {
		front.troubles.height = front_troubles_room(matrix, troubles, events, rect.height);
		take(&rect, troubles_height(picture, rect.width, front.troubles.height));
	}
	front_share(&front, matrix, events, rect);
	return front;
}

static void front_draw_grid(UNUSED const struct wall_page *page, const struct picture *picture,
			    struct surface *surface, struct rect rect)
{
	if (rect.height <= 0 || matrix_layout_height(front_matrix(picture)) == 0)
		return;
	const struct matrix_layout layout = front_lay_out_grid(picture, rect);
	matrix_draw(picture->matrix, &layout, MATRIX_NONE, true, surface);
	matrix_draw_corner(picture->matrix, &layout, picture_cluster(picture),
			   picture->world->now_ms, surface);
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

static void draw(const struct wall_page *page, const struct picture *picture,
		 struct surface *surface, struct rect rect)
{
	const struct front front = lay_out(picture, rect);
	const struct world_cluster *wc = picture_cluster(picture);
	const struct live_incident *ended = front.last;
	for (int i = 0; wc != NULL && i < front.summaries; i++) {
		surface_cut(surface, rect, rect.x, rect.y + i, rect.width, ROLE_TEXT,
			    item_summary(ended, picture->arena));
		ended = live_incident_earlier_outage(wc->problems, ended);
	}
	if (troubles_count(picture) > 0) {
		troubles_draw(picture, surface, front.troubles);
	} else if (matrix_layout_height(picture->matrix) == 0) {
		draw_nothing(picture, surface, front.troubles);
		return;
	}
	front_draw_grid(page, picture, surface, front.grid);
	ticker_draw(picture, surface, front.events);
}

static bool is_wanted(UNUSED const struct wall_page *page, UNUSED const struct picture *picture,
		      UNUSED struct rect rect)
{
	return true;
}

const struct wall_page front_page = {
	.name = "front",
	.title = "",
	.help = "A cluster's problems, then as much of its grid and recent changes as fits.",
	.is_wanted = is_wanted,
	.draw = draw,
};

static bool front_lacks_nodes(UNUSED const struct wall_page *page, const struct picture *picture,
			      struct rect rect)
{
	const struct matrix *matrix = front_matrix(picture);
	if (matrix->column_count == 0 || matrix->columns[0].node == MATRIX_NONE)
		return false;
	return front_lay_out_grid(picture, rect).folded_columns > 0;
}

static bool front_lacks_rows(UNUSED const struct wall_page *page, const struct picture *picture,
			     struct rect rect)
{
	const struct rect grid = lay_out(picture, rect).grid;
	if (grid.height <= 0)
		return matrix_layout_height(picture->matrix) > 0;
	return matrix_layout_capacity(picture->matrix, grid.height) <
	       matrix_layout_capacity(picture->matrix, rect.height);
}

/* Whether even a whole page of the grid folds some of Pacemaker's resources. */
static bool front_lacks_resources(UNUSED const struct wall_page *page,
				  const struct picture *picture, struct rect rect)
{
	const struct matrix *matrix = front_matrix(picture);
	const struct world_cluster *wc = picture_cluster(picture);
	if (wc == NULL || wc->cluster == NULL || wc->cluster->resource_count == 0)
		return false;
	for (size_t i = matrix_layout_capacity(matrix, rect.height); i < matrix->row_count; i++) {
		if (matrix->rows[matrix->rows_ranked[i]].kind != MATRIX_SERVICE)
			return true;
	}
	return false;
}

static bool front_lacks_events(UNUSED const struct wall_page *page, const struct picture *picture,
			       struct rect rect)
{
	return ticker_count(picture) > 0 && lay_out(picture, rect).events.height < EVENTS_LEAST;
}

const struct wall_page grid_page = {
	.name = "grid",
	.title = "Grid",
	.help = "A cluster's resources and services by node, if its front page shows fewer of "
		"them.",
	.is_wanted = front_lacks_rows,
	.draw = front_draw_grid,
};

const struct wall_page nodes_page = {
	.name = "nodes",
	.title = "Nodes",
	.help = "A cluster's node tiles, if they do not fit in its grid.",
	.is_wanted = front_lacks_nodes,
	.draw = tiles_draw_page,
	.things = tiles_nodes,
	.layer = LAYER_PACEMAKER,
};

const struct wall_page resources_page = {
	.name = "resources",
	.title = "Resources",
	.help = "A cluster's Pacemaker resource tiles, if they do not fit in its grid.",
	.is_wanted = front_lacks_resources,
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
	.is_wanted = front_lacks_events,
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
