/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells a returning user what has changed since their last key press. */

#include "console/last_activity.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "views/view.h"

#define WORD          "looked "
#define GROUP_SPAN_MS ((int64_t)3600 * 1000)

void last_activity_save(int64_t looked_ms, struct bytes *out)
{
	if (looked_ms != CLOCK_UNKNOWN)
		bytes_printf(out, WORD "%" PRId64 "\n", looked_ms);
}

int64_t last_activity_restore(const char *lines)
{
	int64_t ms = CLOCK_UNKNOWN;
	LINES_FOREACH (line, slice_of(lines)) {
		if (slice_begins(line, WORD))
			num_i64_bytes(line.s + strlen(WORD), line.len - strlen(WORD), 0, INT64_MAX,
				      &ms);
	}
	return ms;
}

const char *last_activity_text(const struct world *world, int64_t looked_ms, struct arena *arena,
			       enum mark *mark)
{
	const struct world_cluster *wc = view_cluster(world);
	const struct event *worst = NULL;
	int64_t away_ms = world->now_ms - looked_ms;
	size_t count = 0;
	if (looked_ms == CLOCK_UNKNOWN || away_ms < LOOKED_AWAY_MS || wc == NULL ||
	    world->past != NULL)
		return NULL;
	/* Events from before the start are sorted by event group, so that an older one may be
	 * before a newer one. */
	for (size_t i = 0; i < events_count(wc->events); i++) {
		const struct event *event = events_newest(wc->events, i);
		if (event->wall_ms < looked_ms - GROUP_SPAN_MS)
			break;
		if (event->wall_ms <= looked_ms || event->part == EVENT_BELOW)
			continue;
		count++;
		if (worst == NULL || event->severity > worst->severity)
			worst = event;
	}
	if (worst == NULL)
		return NULL;
	*mark = worst->severity == SEVERITY_OK ? MARK_INFO : mark_of_severity(worst->severity);
	const char *when = CLOCK_LOCAL(looked_ms, away_ms < CLOCK_DAY_MS / 2 ? CLOCK_MINUTES
									     : CLOCK_DAY_MINUTES);
	const char *label = worst->severity == SEVERITY_OK ? ", latest:" : ", worst:";
	return arena_printf(arena, "Since your last visit (%s): %zu change%s%s %s", when, count,
			    text_plural(count), count == 1 ? ":" : label, worst->text);
}
