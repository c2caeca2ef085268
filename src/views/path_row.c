/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws a service's path as a chain of hops that wraps across lines. */

#include "views/path_row.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "report/problems/path_line.h"
#include "ui/page.h"
#include "views/parts.h"

/* A path as the page shows it. */
struct drawing {
	struct path_line line;
	const char *texts[PATH_LINE_MOST];
	const char *joint;
	int room;
};

/* The stop behind the last one that fits into a line with `first`. */
static size_t path_row_line_end(const struct drawing *d, size_t first)
{
	int width = text_width(d->texts[first]);
	size_t end = first + 1;
	for (; end < d->line.count; end++) {
		width += text_width(d->joint) + text_width(d->texts[end]);
		if (width > d->room)
			break;
	}
	return end;
}

static void path_row_add_line(struct page *page, const struct path_row *row,
			      const struct drawing *d, size_t first, const char *label)
{
	const size_t end = path_row_line_end(d, first);
	const size_t before = page->count;
	struct bytes text = { 0 };
	for (size_t i = first; i < end; i++)
		bytes_printf(&text, "%s%s", i == first ? "" : d->joint, d->texts[i]);
	page_pair(page, ROLE_DIM, row->label_indent, label, ROLE_TEXT, row->indent, text.data);
	bytes_done(&text);
	int x = row->indent;
	for (size_t i = first; i < end && page->count == before + 1; i++) {
		const enum mark mark = d->line.stops[i].mark;
		const int width = text_width(d->texts[i]);
		if (width <= d->room)
			page_paint(page, x, mark == MARK_CRITICAL ? width : 1, role_of_sign(mark));
		x += width + text_width(d->joint);
	}
}

void path_row_add(struct page *page, const struct world_cluster *wc, const struct path_row *row)
{
	struct arena *arena = arena_new();
	struct drawing d = { .line = path_line_find(wc, row->service, arena),
			     .joint = path_line_joint(row->ascii),
			     .room = page->width - row->indent };
	for (size_t i = 0; i < d.line.count; i++)
		d.texts[i] = path_line_stop_text(&d.line.stops[i], row->ascii, arena);
	/* A lone hop would only repeat the headline above it. */
	size_t first = row->one_line && d.line.count == 1 ? 1 : 0;
	while (row->one_line && first + 1 < d.line.count &&
	       d.line.stops[first].mark != MARK_CRITICAL &&
	       path_row_line_end(&d, first) < d.line.count)
		first++;
	for (const char *label = "path"; first < d.line.count; label = "") {
		path_row_add_line(page, row, &d, first, label);
		first = row->one_line ? d.line.count : path_row_line_end(&d, first);
	}
	arena_free(arena);
}
