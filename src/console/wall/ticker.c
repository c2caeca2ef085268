/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/front.h"

#include "diagnosis/changes/events.h"
#include "views/parts.h"

#define AGE_WIDTH 13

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

size_t ticker_count(const struct picture *picture)
{
	size_t count = 0;
	for (size_t i = 0; i < events_count(events_of(picture)); i++)
		count += ticker_shows(events_newest(events_of(picture), i));
	return count;
}

void ticker_draw(const struct picture *picture, struct surface *surface, struct rect rect)
{
	size_t count = ticker_count(picture);
	if (count == 0 || rect.height < 2)
		return;
	struct rect lines = parts_section(surface, rect, "Recent changes");
	size_t next = 0;
	for (int i = 0; i < lines.height && (size_t)i < count; i++) {
		const struct event *event = events_newest(events_of(picture), next++);
		while (!ticker_shows(event))
			event = events_newest(events_of(picture), next++);
		enum mark mark = mark_of_severity(event_shown_severity(event));
		int y = lines.y + i;
		if (event->severity > SEVERITY_INFO)
			surface_text(surface, lines, lines.x, y, 1, role_of_sign(mark),
				     mark_glyph(mark, surface->ascii));
		surface_text(surface, lines, lines.x + 2, y, AGE_WIDTH - 1, ROLE_DIM,
			     wall_age(event->wall_ms, picture->world->now_ms, picture->arena));
		surface_cut(surface, lines, lines.x + 2 + AGE_WIDTH, y, lines.width - 2 - AGE_WIDTH,
			    event->severity >= SEVERITY_UNKNOWN ? role_of_mark(mark) : ROLE_TEXT,
			    event->text);
	}
}
