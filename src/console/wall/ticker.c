/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page of a cluster's recent changes. */

#include "base/attr.h"
#include "console/wall/list.h"
#include "console/wall/page.h"
#include "diagnosis/changes/events.h"
#include "ui/page.h"

#define AGE_WIDTH 15

static const struct events *events_of(const struct picture *picture)
{
	const struct world_cluster *wc = picture_cluster(picture);
	return wc == NULL ? NULL : wc->events;
}

/* What holter could read is no change of the cluster. */
static bool ticker_shows(const struct event *event)
{
	return event->kind != EVENT_SOURCE;
}

static bool ticker_is_wanted(const struct picture *picture)
{
	for (size_t i = 0; i < events_count(events_of(picture)); i++) {
		if (ticker_shows(events_newest(events_of(picture), i)))
			return true;
	}
	return false;
}

static void ticker_draw(const struct picture *picture, struct surface *surface, struct rect rect)
{
	struct page page = { 0 };
	page_begin(&page, rect.width);
	for (size_t i = 0; i < events_count(events_of(picture)); i++) {
		const struct event *event = events_newest(events_of(picture), i);
		const enum mark mark = event->severity > SEVERITY_INFO
					       ? mark_of_severity(event_shown_severity(event))
					       : MARK_NONE;
		const size_t before = page.count;
		if (!ticker_shows(event))
			continue;
		const char *age = wall_age(event->wall_ms, picture->world->now_ms, picture->arena);
		page_pair(&page, ROLE_DIM, 0,
			  arena_printf(picture->arena, "%s %s", mark_glyph(mark, picture->ascii),
				       age),
			  role_of_mark(mark), AGE_WIDTH, event->text);
		if (page.count > (size_t)rect.height) {
			page_drop(&page, before);
			break;
		}
	}
	page_draw(&page, surface, rect);
	page_done(&page);
}

const struct wall_page events_page = {
	.name = "events",
	.title = "Events",
	.help = "A cluster's recent changes, newest first.",
	.is_wanted = ticker_is_wanted,
	.draw = ticker_draw,
};
