/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/frame.h"

#include "base/clock.h"
#include "base/text.h"
#include "console/wall/band.h"
#include "console/wall/state.h"
#include "report/problems/planned.h"
#include "ui/spacing.h"

#define OTHERS_REST 30 /* columns for "and 999 more, 999 not OK" */

static void draw_title(const struct frame *frame, const struct picture *picture,
		       const struct wall_page *page, struct surface *surface)
{
	const struct world_cluster *wc = picture_cluster(picture);
	char clock[64];
	const struct chrome chrome = {
		.clock = picture->world->slow_link ? NULL
						   : clock_local(picture->world->now_ms, CLOCK_DATE,
								 clock, sizeof(clock)),
		.clock_warning = picture->world->clock_warning,
	};
	surface_fill(surface, (struct rect){ 0, 0, surface->width, 1 }, ROLE_TITLE);
	const int end = chrome_draw_clock(&chrome, surface, 0);
	surface_printf(surface, (struct rect){ 0, 0, end - 1, 1 }, SPACE_MARGIN, 0, ROLE_TITLE,
		       "holter%s  %s", !page->of_all && wc != NULL && wc->demo ? "  DEMO" : "",
		       frame->turn);
}

/* A wall that stays on one cluster still names the others that are not OK, the worst first. */
static void frame_draw_others(const struct picture *picture, struct surface *surface, int y)
{
	const struct world *world = picture->world;
	const struct rect line = { 0, y, surface->width, 1 };
	enum mark *marks = arena_array(picture->arena, world->count, sizeof(*marks));
	size_t rest = world->count - 1;
	size_t wrong = 0; /* of the rest */
	int x = SPACE_MARGIN;
	for (size_t i = 0; i < world->count; i++)
		marks[i] = i == picture->cluster ? MARK_NONE
						 : wall_state_mark(&world->clusters[i],
								   world->now_ms, picture->arena);
	for (enum mark mark = MARK_CRITICAL; mark >= MARK_BUSY; mark--) {
		for (size_t i = 0; i < world->count; i++) {
			if (marks[i] != mark || wrong++ > 0)
				continue;
			const struct world_cluster *wc = &world->clusters[i];
			const char *text = arena_printf(
				picture->arena, "%s %s %s", mark_glyph(mark, surface->ascii),
				wc->name, wall_state_of(wc, world->now_ms, picture->arena).word);
			if (x + text_width(text) + OTHERS_REST > line.width)
				continue;
			x += surface_text(surface, line, x, y, -1, role_of_sign(mark), text) +
			     SPACE_BESIDE;
			wrong--;
			rest--;
		}
	}
	if (wrong > 0)
		surface_printf(surface, line, x, y, ROLE_WARNING, "%zu other%s, %zu not OK", rest,
			       text_plural(rest), wrong);
	else if (rest > 0)
		surface_printf(surface, line, x, y, ROLE_DIM, "%zu other cluster%s OK", rest,
			       text_plural(rest));
}

struct rect frame_draw(const struct frame *frame, const struct picture *picture,
		       const struct wall_page *page, struct surface *surface)
{
	const struct chrome chrome = {
		.keys = frame->keys,
		.key_count = frame->key_count,
		.message = frame->message,
	};
	struct chrome_hits hits = { .key_count = 0 };
	int end = surface->height - 1;
	draw_title(frame, picture, page, surface);
	const int top = 1 + (page->of_all ? band_draw_of_all(picture, frame->flash, surface, 1)
					  : band_draw(picture, frame->flash, surface, 1));
	/* It takes the empty line below the band, so that nothing has to give way. */
	chrome_draw_planned(
		page->of_all ? planned_line_of_all(PLANNED_LABEL, picture->world, picture->arena)
			     : planned_line(PLANNED_LABEL, picture_cluster(picture),
					    picture->world->now_ms, picture->arena),
		surface, SPACE_MARGIN, top - 1);
	chrome_draw_keys(&chrome, surface, end, &hits);
	if (!page->of_all && picture->world->count > 1)
		frame_draw_others(picture, surface, --end);
	return (struct rect){ SPACE_MARGIN, top, surface->width - 2 * SPACE_MARGIN, end - top };
}
