/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A cluster's front page, which is the only one during an incident: the impact in block letters, the
 * problems in plain lines, and the overview's grid. */

#include <sys/param.h>

#include "base/attr.h"
#include "console/wall/cause_letters.h"
#include "console/wall/impact_letters.h"
#include "console/wall/lines.h"
#include "console/wall/list.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/item_impact.h"
#include "views/matrix_draw.h"
#include "views/parts.h"

#define GRID_LEAST   5 /* lines for the nodes, the worst rows and the fold */
#define LEAD_LEAST   3 /* lines for the problem, its impact and the next step */
#define LEAD_SHARE   3 /* of the page's height, if that is more */
#define OTHERS_SHARE 6
#define IMPACT_SHARE 7 /* of the wall's height */

static const struct matrix *front_matrix(const struct picture *picture)
{
	matrix_update(picture->matrix, picture_cluster(picture), picture->world->now_ms);
	return picture->matrix;
}

static void front_draw_grid(const struct picture *picture, struct surface *surface,
			    struct rect rect)
{
	const struct matrix_window window = { .column = MATRIX_NONE, .is_large = true };
	if (rect.height <= 0 || matrix_layout_height(front_matrix(picture)) == 0)
		return;
	const struct matrix_layout layout = matrix_layout_make(picture->matrix, rect, &window);
	matrix_draw(picture->matrix, &layout, picture_cluster(picture), picture->world->now_ms,
		    MATRIX_NONE, true, surface);
}

/* Before the first responses, and if there is nothing to read. */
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

/* "10 services down", for a narrow wall; NULL for a single one. */
static const char *front_count_failing(const struct item *item, struct arena *arena)
{
	const struct live_incident *incident = item->incident;
	return incident->services.count < 2
		       ? NULL
		       : arena_printf(arena, "%zu services %s", incident->services.count,
				      headline_health(incident));
}

/* The headline's own count if it fits, so that the wall and the console have the same figure. */
static bool front_fit_impact(struct bigtext *big, const struct item *item, int width, int height,
			     const struct picture *picture)
{
	const struct live_incident *incident = item->incident;
	if (item_impact_is_reassurance(item))
		return bigtext_squeeze(big, item_impact_risk(item, picture->arena), width, height,
				       picture->ascii);
	const struct impact *impact = item_impact(item);
	const struct impact_letters letters =
		impact == NULL ? (struct impact_letters){ .narrow = NULL }
			       : impact_letters_choose(impact, picture->arena);
	const bool has_hit = incident != NULL && live_incident_count_hit(incident) > 0;
	const char *const forms[] = {
		has_hit ? item_headline_impact(item, picture->arena) : NULL,
		has_hit ? front_count_failing(item, picture->arena) : NULL,
		letters.wide,
		letters.narrow,
	};
	/* The impact's own words would say that they are still failing. */
	const size_t count =
		has_hit && incident->health == HEALTH_RECOVERING ? 2 : ARRAY_SIZE(forms);
	for (size_t i = 0; i < count; i++) {
		if (bigtext_squeeze(big, forms[i], width, height, picture->ascii))
			return true;
	}
	return false;
}

static void front_take(struct rect *rect, int lines)
{
	rect->y += lines;
	rect->height -= lines;
}

/* Draws the impact, if `spare` lines allow it. It is never larger than the cause. */
static void front_draw_impact(const struct wall_state *state, const struct picture *picture,
			      int spare, struct surface *surface, struct rect *rect)
{
	const struct item *item = &state->lead;
	struct bigtext big;
	int most = MAX(surface->height / IMPACT_SHARE, bigtext_least_height(picture->ascii));
	if (item->cause == NULL || state->is_blind ||
	    !cause_letters_fit(&big, item, rect->width, most, picture->ascii, picture->arena))
		return;
	most = MIN(big.height, spare);
	if (!front_fit_impact(&big, item, rect->width, most, picture))
		return;
	bigtext_draw(&big, surface, *rect, rect->x, rect->y, ROLE_STRONG);
	front_take(rect, big.height + (spare > big.height + 1 || big.halves % 2 == 0));
}

static void front_draw(const struct picture *picture, struct surface *surface, struct rect rect)
{
	const struct wall_state state =
		wall_state_of(picture_cluster(picture), picture->world->now_ms, picture->arena);
	const int grid = matrix_layout_height(front_matrix(picture));
	const int kept = MIN(grid, MAX(GRID_LEAST, rect.height / 3));
	const int lead = MAX(MIN(rect.height / LEAD_SHARE,
				 rect.height - kept - bigtext_least_height(picture->ascii) - 2),
			     LEAD_LEAST);
	struct page page = { 0 };
	page_begin(&page, rect.width);
	wall_lines_add_lead(&page, &state, picture, grid == 0 ? rect.height : lead);
	const int others = MAX(rect.height / OTHERS_SHARE, rect.height / 2 - grid);
	wall_lines_add_others(&page, &state, picture,
			      MIN(MAX(others, 1), rect.height - (int)page.count));
	const int lines = (int)page.count;
	front_draw_impact(&state, picture, rect.height - lines - 1 - kept, surface, &rect);
	page_draw(&page, surface,
		  (struct rect){ rect.x, rect.y, rect.width, MIN(lines, rect.height) });
	page_done(&page);
	front_take(&rect, lines + (lines > 0 && rect.height - lines > GRID_LEAST));
	if (grid == 0 && lines == 0)
		draw_nothing(picture, surface, rect);
	front_draw_grid(picture, surface, rect);
}

static bool front_is_wanted(UNUSED const struct picture *picture)
{
	return true;
}

const struct wall_page front_page = {
	.name = "front",
	.title = "",
	.help = "A cluster's problems, their impact and its grid. An incident stays on this page.",
	.is_wanted = front_is_wanted,
	.draw = front_draw,
};

static bool front_has_grid(const struct picture *picture)
{
	return matrix_layout_height(front_matrix(picture)) > 0;
}

const struct wall_page grid_page = {
	.name = "grid",
	.title = "Grid",
	.help = "A cluster's resources and services by node, on the whole page.",
	.is_wanted = front_has_grid,
	.draw = front_draw_grid,
};
