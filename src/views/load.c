/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the load of a cluster: sessions near their limit, and a graph of the last day's. */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "model/day.h"
#include "ui/graph.h"
#include "ui/spacing.h"
#include "views/parts.h"

#define GRAPH_HEIGHT 3
#define FEW          9 /* so few sessions need no graph */
#define NEAR_PERCENT 70 /* of a limit */
#define NEAR_MAX     4
#define BAR_WIDTH    12
#define NUMBERS      18 /* columns of "1200 of 2000" */

/* The last day from the recording: new sessions per minute, of all services together. */
struct past {
	int32_t counts[DAY_POINTS];
	int32_t least;
	int32_t most;
};

/* False if there is no recording, or a graph would show nothing: too few sessions, or always as many. */
static bool load_find_past(const struct day *day, bool ascii, struct past *past)
{
	const int64_t piece_ms = day == NULL ? 0 : (day->to_ms - day->from_ms) / DAY_POINTS;
	if (ascii || piece_ms <= 0 || day->sessions == NULL)
		return false;
	past->least = past->most = SERIES_GAP;
	for (size_t i = 0; i < DAY_POINTS; i++) {
		const int64_t sum = day->sessions->counts[i];
		int64_t rate = sum < 0 ? SERIES_GAP : (sum * 60000 + piece_ms / 2) / piece_ms;
		int32_t value = past->counts[i] = (int32_t)MIN(rate, INT32_MAX);
		past->most = MAX(past->most, value);
		if (value != SERIES_GAP && (past->least == SERIES_GAP || value < past->least))
			past->least = value;
	}
	return past->most > FEW && !graph_is_calm(past->counts, DAY_POINTS);
}

/* Draws whole hours below a graph, as many as fit: "18:00". */
static void load_draw_hours(const struct day *day, struct surface *surface, struct rect line)
{
	const int64_t span_ms = day->to_ms - day->from_ms;
	const int64_t step_ms = span_ms > 12 * CLOCK_HOUR_MS  ? 6 * CLOCK_HOUR_MS
				: span_ms > 2 * CLOCK_HOUR_MS ? 2 * CLOCK_HOUR_MS
							      : CLOCK_HOUR_MS / 2;
	for (int64_t at_ms = day->from_ms + step_ms - 1 - (day->from_ms + step_ms - 1) % step_ms;
	     at_ms < day->to_ms; at_ms += step_ms) {
		int x = line.x + (int)((at_ms - day->from_ms) * line.width / span_ms);
		const char *text = CLOCK_LOCAL(at_ms, CLOCK_MINUTES);
		if (x + text_width(text) <= line.x + line.width)
			surface_text(surface, line, x, line.y, -1, ROLE_DIM, text);
	}
}

static int load_draw_past(const struct day *day, const struct past *past, struct surface *surface,
			  struct rect rect)
{
	char title[96];
	if (rect.height < GRAPH_HEIGHT + 2)
		return 0;
	snprintf(title, sizeof(title), "Sessions since %s: %" PRId32 " to %" PRId32 " per minute",
		 CLOCK_LOCAL(day->from_ms, CLOCK_DAY_MINUTES), past->least, past->most);
	struct rect place = parts_section(surface, rect, title);
	place.x += SPACE_SIGN;
	place.width -= SPACE_SIGN;
	place.height = GRAPH_HEIGHT;
	graph_draw_values(surface, place, past->counts, DAY_POINTS);
	place.y += GRAPH_HEIGHT;
	place.height = 1;
	load_draw_hours(day, surface, place);
	return GRAPH_HEIGHT + 3;
}

/* A number of sessions and its limit. */
struct near {
	const char *name[3]; /* in parts: "web", "/", "n1" */
	int64_t used;
	int64_t limit;
};

/* Inserts `new` by its share of the limit, unless it is far from that or has none. */
static size_t load_add_near(struct near fullest[NEAR_MAX], size_t count, const struct near *new)
{
	size_t at = count;
	if (new->limit <= 0 || new->limit >= INT32_MAX || new->used >= INT32_MAX ||
	    new->used * 100 < new->limit * NEAR_PERCENT)
		return count;
	while (at > 0 && new->used * fullest[at - 1].limit > fullest[at - 1].used *new->limit)
		at--;
	if (at == NEAR_MAX)
		return count;
	if (count < NEAR_MAX)
		count++;
	memmove(&fullest[at + 1], &fullest[at], (count - at - 1) * sizeof(*fullest));
	fullest[at] = *new;
	return count;
}

static size_t load_find_near(const struct cluster *cluster, struct near fullest[NEAR_MAX])
{
	const struct snapshot *snapshot = cluster->snapshot;
	size_t count = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		const struct hap_info *info =
			source->section == NULL || source->section->kind != SECTION_HAPROXY
				? NULL
				: source->section->data.haproxy->info;
		if (info != NULL)
			count = load_add_near(fullest, count,
					      &(struct near){ { "HAProxy", " on ",
								text_or(source->instance, "") },
							      info->connections,
							      info->max_connections });
	}
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (row->type == HAP_BACKEND)
			continue; /* its "limit" is fullconn, which refuses nobody */
		const bool is_server = row->type == HAP_SERVER;
		count = load_add_near(fullest, count,
				      &(struct near){ { row->proxy, is_server ? "/" : "",
							is_server ? row->name : "" },
						      row->numbers[HAP_SCUR],
						      row->numbers[HAP_SLIM] });
	}
	return count;
}

/* "web/ctl1  1800 of 2000  ██████████░░" */
static void load_draw_near(const struct near *near, int name_width, struct surface *surface,
			   struct rect line)
{
	char text[FIELD_TEXT_SIZE];
	int x = line.x + 2;
	for (size_t i = 0; i < ARRAY_SIZE(near->name); i++)
		x += surface_text(surface, line, x, line.y, -1, ROLE_TEXT, near->name[i]);
	x = line.x + 2 + name_width + 2;
	snprintf(text, sizeof(text), "%" PRId64 " of %" PRId64, near->used, near->limit);
	surface_text(surface, line, x, line.y, NUMBERS, ROLE_STRONG, text);
	graph_draw_bar(surface, line, x + NUMBERS, line.y, BAR_WIDTH, near->used, near->limit);
}

static int load_draw_limits(const struct world_cluster *wc, struct surface *surface,
			    struct rect rect)
{
	struct near fullest[NEAR_MAX];
	int count = (int)load_find_near(wc->cluster, fullest);
	int widest = 0;
	if (count == 0 || rect.height < count + 1)
		return 0;
	for (int i = 0; i < count; i++) {
		const char *const *name = fullest[i].name;
		widest = MAX(widest,
			     text_width(name[0]) + text_width(name[1]) + text_width(name[2]));
	}
	const char *title =
		fullest[count - 1].used >= fullest[count - 1].limit ? "Sessions at their limit"
		: fullest[0].used >= fullest[0].limit ? "Sessions at or near their limit"
						      : "Sessions near their limit";
	struct rect lines = parts_section(surface, rect, title);
	for (int i = 0; i < count; i++)
		load_draw_near(&fullest[i], widest, surface,
			       (struct rect){ lines.x, lines.y + i, lines.width, 1 });
	return count + 2;
}

int load_draw(const struct world_cluster *wc, struct surface *surface, struct rect rect)
{
	struct past past;
	int limits = load_draw_limits(wc, surface, rect);
	rect.y += limits;
	rect.height -= limits;
	if (!load_find_past(wc->day, surface->ascii, &past))
		return limits;
	return limits + load_draw_past(wc->day, &past, surface, rect);
}
