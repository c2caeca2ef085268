/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A scrollable table widget with a selection, marked rows and fitted column widths. */

#include "views/table_pane.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/short_names.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "ui/keymap.h"
#include "ui/spacing.h"
#include "views/sort_key.h"
#include "views/table_filter.h"

#define FOLD_WIDTH 2 /* the sign of a folded row, and a blank */

/* The rows for list.c. */
struct pane_rows {
	const struct table_rows *rows;
	const struct world_cluster *wc;
};

#define INDENT    2
#define LEVELS    32
#define LINES_MAX 100000 /* more than any screen has */

void table_pane_init(struct table_pane *pane, const struct table *table)
{
	*pane = (struct table_pane){ .width = -1 };
	table_rows_init(&pane->rows, table);
}

void table_pane_done(struct table_pane *pane)
{
	table_rows_done(&pane->rows);
	list_done(&pane->list);
	table_changes_done(&pane->changes);
}

static const char *table_pane_row_key(const void *user, size_t row, char *scratch)
{
	const struct pane_rows *of = user;
	return of->rows->table->key(of->wc, of->rows->items[row], scratch);
}

/* The rows of a pane as a list, which is valid as long as `of`. */
static struct list_rows table_pane_list_rows(const struct pane_rows *of)
{
	return (struct list_rows){ .count = of->rows->count,
				   .key = table_pane_row_key,
				   .user = of };
}

/* The row that a following pane selects: the first one if the newest are first or the person has sorted, else the
 * first of the most severe. */
static size_t table_pane_followed_row(const struct table_rows *rows, const struct world_cluster *wc)
{
	size_t at = 0;
	int worst = -1;
	if (rows->table->newest_first || rows->sort != TABLE_SORT_OFF)
		return 0;
	for (size_t i = 0; i < rows->count && worst < TABLE_RANKS - 1; i++) {
		int rank = table_rank(rows->table, wc, rows->items[i]);
		if (rank > worst) {
			worst = rank;
			at = i;
		}
	}
	return at;
}

/* Column widths fit the cells, but do not change often. Only rows that are new or have been scrolled to are measured,
 * so that a frame is cheap. */

#define MEASURED_ROWS 500 /* of a larger table only a sample is measured … */
#define SAMPLED_ROWS  100 /* … of this many rows, and the visible ones */

/* Width that no cell has needed for this long, at most twice as long, is given to other columns. */
#define KEPT_MS 6000

/* A note after a name gets so many columns before other columns do, and so many of those left over. */
#define NOTE_BRIEF 12
#define NOTE_WHOLE 40

static const char *table_pane_row_note(const struct table *table, const struct world_cluster *wc,
				       size_t row, int width, char *scratch)
{
	return table->note == NULL ? "" : text_or(table->note(wc, row, width, scratch), "");
}

static int table_pane_note_width(const struct table *table, const struct world_cluster *wc,
				 size_t row, int most)
{
	char scratch[SCRATCH_SIZE];
	const int width = text_width(table_pane_row_note(table, wc, row, most, scratch));
	return width == 0 ? 0 : SPACE_COLUMNS + MIN(width, NOTE_WHOLE);
}

/* Measures a row, with its note and the sign of a folded one. */
static void table_pane_measure_row(struct table_pane *pane, const struct world_cluster *wc,
				   size_t row, int64_t now_ms)
{
	const struct table *table = pane->rows.table;
	struct column_content alone[TABLE_COLUMNS_MAX] = { 0 };
	if (table_rows_is_hidden(&pane->rows, wc, row))
		return;
	table_measure(table, wc, row, now_ms, alone);
	const int sign = table_rows_is_folded(&pane->rows, wc, row) ? FOLD_WIDTH : 0;
	alone[0].brief += sign + table_pane_note_width(table, wc, row, NOTE_BRIEF);
	alone[0].whole += sign + table_pane_note_width(table, wc, row, NOTE_WHOLE);
	for (size_t i = 0; i < table->column_count; i++) {
		pane->content[i].whole = MAX(pane->content[i].whole, alone[i].whole);
		pane->content[i].brief = MAX(pane->content[i].brief, alone[i].brief);
	}
}

static void table_pane_measure(struct table_pane *pane, const struct world_cluster *wc,
			       int64_t now_ms)
{
	size_t total = pane->rows.total;
	size_t step = total <= MEASURED_ROWS ? 1 : total / SAMPLED_ROWS;
	const struct table *table = pane->rows.table;
	const bool skips_folded =
		step == 1 && !table->newest_first && (table->folds || table->folds_row != NULL);
	for (size_t row = 0; row < total; row += step) {
		table_pane_measure_row(pane, wc, row, now_ms);
		if (!skips_folded || !table_rows_is_folded(&pane->rows, wc, row))
			continue;
		/* The rows below it take no room until they are shown. */
		const int depth = table->depth(wc, row);
		while (row + 1 < total && table->depth(wc, row + 1) > depth)
			row++;
	}
}

/* The index behind the last visible row. */
static size_t table_pane_seen_end(const struct table_pane *pane)
{
	return MIN(pane->list.top + (size_t)pane->seen.height, pane->rows.count);
}

/* Measures the visible rows, which the sample may have missed. */
static void table_pane_measure_seen(struct table_pane *pane, const struct world_cluster *wc,
				    int64_t now_ms)
{
	if (pane->rows.total <= MEASURED_ROWS ||
	    (pane->measured && pane->measured_from == pane->list.top))
		return;
	pane->measured_from = pane->list.top;
	for (size_t i = pane->list.top; i < table_pane_seen_end(pane); i++)
		table_pane_measure_row(pane, wc, pane->rows.items[i], now_ms);
}

/* The width that a column needs; 0: it is not shown. Columns without content are hidden, and those without a use,
 * unless a person has chosen the columns. */
static struct column_content table_pane_wanted_width(const struct table_pane *pane,
						     const struct world_cluster *wc, size_t column)
{
	const struct table *table = pane->rows.table;
	const struct column_content *before = &pane->content_before[column];
	struct column_content content = pane->content[column];
	content.whole = MAX(content.whole, before->whole);
	content.brief = MAX(content.brief, before->brief);
	bool idle = pane->hidden == 0 && table->column_is_idle != NULL &&
		    table->column_is_idle(wc, column);
	if (idle || table_pane_is_hidden(pane, column))
		content.whole = 0;
	return content;
}

/* Columns up to this priority are worth more than the second blank between them. */
#define PRIORITY_KEPT 3

#define POSITION_WIDTH 6 /* of " 42/64" beside the titles */

/* Sets the widths of the columns. They are SPACE_COLUMNS apart, or one blank if that saves an important column from being cut. */
static void table_pane_fit(struct table_pane *pane, const struct column_content *content, int width)
{
	const struct table *table = pane->rows.table;
	int apart[TABLE_COLUMNS_MAX];
	int gaps = -1;
	table_fit_screen(table, width, content, pane->shown);
	for (size_t i = 0; i < table->column_count; i++)
		gaps += pane->shown[i] > 0;
	const int note = pane->rows.count > (size_t)pane->seen.height ? POSITION_WIDTH : 0;
	table_fit_screen(table, width - note - MAX(gaps, 0) * (SPACE_COLUMNS - 1), content, apart);
	pane->gap = 1;
	int taken = -SPACE_COLUMNS;
	for (size_t i = 0; i < table->column_count; i++) {
		/* Columns that are never dropped can be too wide even at their minimum. */
		taken += apart[i] > 0 ? apart[i] + SPACE_COLUMNS : 0;
		if (taken > width)
			return;
		const bool was_whole = pane->shown[i] >= content[i].brief;
		const bool is_cut = apart[i] < content[i].brief && (was_whole || apart[i] == 0);
		if (pane->shown[i] > 0 && is_cut && table->columns[i].priority <= PRIORITY_KEPT)
			return;
	}
	memcpy(pane->shown, apart, table->column_count * sizeof(*apart));
	pane->gap = SPACE_COLUMNS;
}

/* Sets the width of each column, for a pane of this width. */
static void table_pane_lay_out(struct table_pane *pane, const struct world_cluster *wc,
			       int64_t now_ms, int width)
{
	const struct table *table = pane->rows.table;
	struct column_content content[TABLE_COLUMNS_MAX] = { 0 };
	if (pane->width != width) {
		pane->width = width;
		pane->measured = false;
		memset(pane->content, 0, sizeof(pane->content));
		memset(pane->content_before, 0, sizeof(pane->content_before));
		pane->content_ms = now_ms;
	}
	if (!pane->measured)
		table_pane_measure(pane, wc, now_ms);
	table_pane_measure_seen(pane, wc, now_ms);
	pane->measured = true;
	for (size_t i = 0; i < table->column_count; i++)
		content[i] = table_pane_wanted_width(pane, wc, i);
	pane->gap = 1;
	if (pane->rows.total == 0)
		table_layout(table, width - SPACE_SIGN, pane->shown);
	else
		table_pane_fit(pane, content, width - SPACE_SIGN);
	pane->cramped = false;
	for (size_t i = 0; i < table->column_count; i++) {
		int most = table->columns[i].max_width;
		int want = most > 0 && content[i].whole > most ? most : content[i].whole;
		pane->cramped = pane->cramped || pane->shown[i] < want;
	}
}

/* The columns from the start of a shown column to that of the next one. */
static int table_pane_column_step(const struct table_pane *pane, size_t column)
{
	bool before = pane->beside.width > 0 && column == pane->beside_after;
	return pane->shown[column] + pane->gap + (before ? pane->beside.width + 1 : 0);
}

/* Finds the place for what is drawn beside the rows, after the columns have their widths. */
static void table_pane_place_beside(struct table_pane *pane, struct rect rect)
{
	const struct table *table = pane->rows.table;
	size_t last = table->column_count;
	size_t before = table->column_count;
	int x = SPACE_SIGN;
	for (size_t i = 0; i < table->column_count; i++) {
		if (pane->shown[i] == 0)
			continue;
		before = last;
		last = i;
		x += pane->shown[i] + pane->gap;
	}
	bool inside = pane->wants.before_last && before < table->column_count;
	int most = inside ? pane->wants.kept : pane->wants.most;
	int width = MIN(rect.width - x + (inside ? pane->gap - 1 : 0), most);
	pane->beside_after = inside ? before : last;
	if (inside)
		x -= pane->shown[last] + pane->gap;
	pane->beside = (struct rect){ rect.x + x, rect.y, width < pane->wants.least ? 0 : width,
				      rect.height };
}

static void table_pane_update(struct table_pane *pane, const struct world_cluster *wc,
			      int64_t now_ms)
{
	if (!table_rows_update(&pane->rows, wc, now_ms))
		return;
	const struct pane_rows of = { &pane->rows, wc };
	const struct list_rows rows = table_pane_list_rows(&of);
	list_follow(&pane->list, &rows);
	if (pane->follow)
		list_select(&pane->list, &rows, table_pane_followed_row(&pane->rows, wc));
	/* If a column needs more width, starts a new measurement, and drops the one before the last. */
	if (pane->cramped && (now_ms - pane->content_ms >= KEPT_MS || now_ms < pane->content_ms)) {
		memcpy(pane->content_before, pane->content, sizeof(pane->content));
		memset(pane->content, 0, sizeof(pane->content));
		pane->content_ms = now_ms;
	}
	pane->measured = false;
}

void table_pane_enter(struct table_pane *pane)
{
	pane->to_worst = pane->to_worst || pane->by_itself || !pane->list.chosen;
}

/* Selects the most severe row, as soon as there are rows. If nothing is wrong, the selection stays. */
static void table_pane_select_worst(struct table_pane *pane, const struct world_cluster *wc)
{
	const struct pane_rows of = { &pane->rows, wc };
	const struct list_rows rows = table_pane_list_rows(&of);
	if (!pane->to_worst || rows.count == 0)
		return;
	size_t row = table_pane_followed_row(&pane->rows, wc);
	enum mark mark = pane->rows.table->mark(wc, pane->rows.items[row]);
	pane->to_worst = false;
	if (pane->list.chosen && !pane->by_itself)
		return;
	pane->by_itself = mark_severity(mark) > SEVERITY_INFO;
	if (pane->by_itself)
		list_select(&pane->list, &rows, row);
}

/* Whether a level of the tree continues after the current row; filled in from the last row upwards. */
struct trunks {
	bool open[LEVELS];
};

static int table_pane_row_depth(const struct table_rows *rows, const struct world_cluster *wc,
				size_t i)
{
	int depth = rows->table->depth(wc, rows->items[i]);
	return MIN(depth, LEVELS - 1);
}

static struct trunks table_pane_trunks_below(const struct table_rows *rows,
					     const struct world_cluster *wc, size_t first)
{
	struct trunks trunks = { { false } };
	int least = LEVELS;
	for (size_t i = first; i < rows->count && least > 1; i++) {
		int depth = table_pane_row_depth(rows, wc, i);
		if (depth < least) {
			least = depth;
			trunks.open[depth] = true;
		}
	}
	return trunks;
}

/* `mark` is that of the row. A cell that is wrong has a colour only if nothing in its row
 * is worse, so that it explains the row's sign. */
static enum role table_pane_cell_role(const struct field *field, enum mark mark, bool is_name,
				      int depth)
{
	enum mark worst = mark_of_severity(field->severity);
	if (mark_severity(worst) > SEVERITY_INFO)
		return mark_severity(worst) < mark_severity(mark) ? ROLE_TEXT : role_of_mark(worst);
	if (mark == MARK_OFF)
		return ROLE_OFF;
	/* An age is no name, even in the first column. */
	if (is_name && depth == 0 && field->type != FIELD_DURATION)
		return ROLE_STRONG;
	bool is_number = field->type == FIELD_COUNT || field->type == FIELD_BYTES ||
			 field->type == FIELD_RATE || field->type == FIELD_PERCENT;
	return is_number && field->number == 0 && field->tenths == 0 ? ROLE_DIM : ROLE_TEXT;
}

static void table_pane_draw_cell(struct surface *surface, struct rect line, int x, int width,
				 enum column_align align, enum role role, const char *text)
{
	if (align == ALIGN_RIGHT)
		surface_fit_right(surface, line, x, line.y, width, role, text);
	else if (align == ALIGN_LIST)
		surface_fit_words(surface, line, x, line.y, width, role, text);
	else if (align == ALIGN_PROSE)
		surface_cut(surface, line, x, line.y, width, role, text);
	else
		surface_fit(surface, line, x, line.y, width, role, text);
}

/* Highlights a text that has just changed. An empty one is not highlighted. */
static void table_pane_mark_change(struct surface *surface, struct rect line, int x, int width,
				   enum column_align align, const char *text)
{
	int columns = text_width(text);
	columns = MIN(columns, width);
	if (align == ALIGN_RIGHT)
		x += width - columns;
	surface_look(surface, rect_cut(line, (struct rect){ x, line.y, columns, 1 }), CELL_CHANGED);
}

/* Draws the lines of a tree and the sign of a folded row before a name. Returns their width. */
static int table_pane_draw_prefix(const struct table_pane *pane, const struct world_cluster *wc,
				  size_t row, struct surface *surface, struct rect line, int x,
				  int depth, const struct trunks *trunks)
{
	int indent = 0;
	for (int level = 1; level <= depth; level++, indent += INDENT) {
		bool open = trunks->open[level];
		const char *sign = level < depth ? (open ? "│" : " ") : (open ? "├" : "└");
		surface_text(surface, line, x + indent, line.y, INDENT, ROLE_BORDER, sign);
	}
	if (table_rows_is_folded(&pane->rows, wc, row))
		indent += surface_text(surface, line, x + indent, line.y, FOLD_WIDTH, ROLE_BORDER,
				       "▸ ");
	return indent;
}

/* Draws a row's note after its name, unless it would be cut. */
static void table_pane_draw_row_note(const struct table *table, const struct world_cluster *wc,
				     size_t row, const char *name, struct surface *surface,
				     struct rect cell)
{
	char scratch[SCRATCH_SIZE];
	const int taken = text_width(name) + SPACE_COLUMNS;
	const char *note = table_pane_row_note(table, wc, row, cell.width - taken, scratch);
	if (note[0] != '\0' && taken + text_width(note) <= cell.width)
		surface_text(surface, cell, cell.x + taken, cell.y, -1, ROLE_DIM, note);
}

/* Drops the last parts of a list such as "primary node1, 2 standbys", if that keeps half of the width. */
static const char *table_pane_drop_parts(const char *text, int width, char *scratch)
{
	char *comma;
	snprintf(scratch, SCRATCH_SIZE - strlen("…"), "%s", text);
	while ((comma = strrchr(scratch, ',')) != NULL) {
		const bool ends_part = comma[1] == ' ';
		*comma = '\0';
		if (ends_part && text_width(scratch) < width && text_width(scratch) >= width / 2) {
			memcpy(comma, "…", sizeof("…"));
			return scratch;
		}
	}
	return text;
}

/* The text of a cell, shortened to this width if possible. */
static const char *table_pane_cell_text(const struct table *table, const struct world_cluster *wc,
					size_t row, size_t column, int width, const char *text,
					int64_t now_ms, char *scratch)
{
	if (text_width(text) <= width)
		return text;
	const char *shorter =
		table->shorter == NULL ? NULL : table->shorter(wc, row, column, width, scratch);
	if (shorter != NULL)
		return shorter;
	if (cell_shorten_time(text, now_ms, scratch, SCRATCH_SIZE))
		return scratch;
	/* A column without a limit holds sentences, whose commas end no parts. */
	if (table->columns[column].align == ALIGN_PROSE && table->columns[column].max_width > 0)
		return table_pane_drop_parts(text, width, scratch);
	return text;
}

/* For this long after a node has joined, left or gone into standby, most changes follow from that: its resources are
 * recovered elsewhere, or come back. */
#define NODE_STIRS_MS 120000

/* Whether this node (NULL: any) has joined, left or gone into standby recently. */
static bool table_pane_node_changed(const struct world_cluster *wc, const char *node,
				    int64_t now_ms)
{
	int64_t changed_ms = wc->history == NULL ? -1 : nodes_changed_ms(&wc->history->nodes, node);
	return changed_ms >= 0 && now_ms - changed_ms < NODE_STIRS_MS;
}

/* Whether the changes in a row have their cause elsewhere. A critical row counts as a cause of its own. */
static bool table_pane_follows(const struct table_pane *pane, const struct world_cluster *wc,
			       size_t row, int64_t now_ms)
{
	const struct table *table = pane->rows.table;
	struct subject subject;
	if (table->follows != NULL && table->follows(wc, row))
		return true;
	if (!pane->node_stirs || table->mark(wc, row) == MARK_CRITICAL)
		return false;
	table_subject(table, wc, row, &subject);
	return subject.kind != SUBJECT_NODE || !table_pane_node_changed(wc, subject.key, now_ms);
}

/* `index` is that of a shown row; `depth` is -1 in a flat table. */
static void table_pane_draw_row(struct table_pane *pane, const struct world_cluster *wc,
				int64_t now_ms, struct surface *surface, struct rect line,
				size_t index, int depth, const struct trunks *trunks)
{
	size_t row = pane->rows.items[index];
	size_t seen = index - pane->list.top;
	int64_t drawn_ms = pane->changes.drawn_ms;
	bool is_new = table_changes_is_new(&pane->changes, seen, drawn_ms);
	const struct table *table = pane->rows.table;
	enum mark mark = table->mark(wc, row);
	int x = line.x + SPACE_SIGN;
	bool is_name = true;
	/* Only the first changed cell is highlighted, as the others follow from it. */
	bool explained = table_pane_follows(pane, wc, row, now_ms);
	bool late = table_row_is_late(table, wc, row, now_ms);
	/* Late data no longer proves that all is well. */
	surface_sign(surface, line, line.x, line.y, late && mark == MARK_OK ? MARK_UNKNOWN : mark,
		     late);
	if (table_rows_is_marked(&pane->rows, wc, row))
		surface_text(surface, line, line.x + 1, line.y, 1, ROLE_MATCH, "*");
	for (size_t i = 0; i < table->column_count; i++) {
		char scratch[SCRATCH_SIZE];
		char shorter[SCRATCH_SIZE];
		char buffer[FIELD_TEXT_SIZE];
		int width = pane->shown[i];
		if (width == 0)
			continue;
		struct field field = table_screen_cell(table, wc, row, i, now_ms, scratch);
		bool is_empty = field.type == FIELD_NONE;
		enum role role = table_pane_cell_role(&field, mark, is_name, depth);
		if (table->column_layer != NULL)
			late = table_cell_is_late(table, wc, row, i, now_ms);
		if (late)
			role = role_faded(role);
		const char *text = is_empty ? "" : field_text(&field, buffer);
		bool changed = table_changes_cell(&pane->changes, seen, i, table, &field, text,
						  drawn_ms) ||
			       (is_name && is_new);
		int indent = is_name ? table_pane_draw_prefix(pane, wc, row, surface, line, x,
							      depth, trunks)
				     : 0;
		if (field.type == FIELD_DURATION && width < pane->content[i].whole)
			text = field_brief(&field, buffer); /* in all rows of the column */
		text = table_pane_cell_text(table, wc, row, i, width - indent, text, now_ms,
					    shorter);
		table_pane_draw_cell(surface, line, x + indent, width - indent,
				     table->columns[i].align, role, text);
		if (is_name)
			table_pane_draw_row_note(
				table, wc, row, text, surface,
				rect_cut(line,
					 (struct rect){ x + indent, line.y, width - indent, 1 }));
		if (changed && !explained)
			table_pane_mark_change(surface, line, x + indent, width - indent,
					       table->columns[i].align, text);
		explained = explained || changed;
		x += table_pane_column_step(pane, i);
		is_name = false;
	}
}

static void table_pane_draw_rows(struct table_pane *pane, const struct world_cluster *wc,
				 int64_t now_ms, struct surface *surface, bool focus)
{
	const struct table_rows *rows = &pane->rows;
	bool tree = rows->table->depth != NULL;
	size_t end = table_pane_seen_end(pane);
	struct trunks trunks = { { false } };
	if (tree)
		trunks = table_pane_trunks_below(rows, wc, end);
	for (size_t i = end; i-- > pane->list.top;) {
		struct rect line = { pane->seen.x, pane->seen.y + (int)(i - pane->list.top),
				     pane->seen.width, 1 };
		int depth = tree ? table_pane_row_depth(rows, wc, i) : -1;
		table_pane_draw_row(pane, wc, now_ms, surface, line, i, depth, &trunks);
		if (tree) {
			for (int level = depth + 1; level < LEVELS; level++)
				trunks.open[level] = false;
			trunks.open[depth] = true;
		}
		if (focus && i == pane->list.cursor)
			surface_select(surface, line);
	}
}

/* Compares the visible rows with those of the last frame. */
static void table_pane_compare_rows(struct table_pane *pane, const struct world_cluster *wc,
				    int64_t now_ms)
{
	const struct table_rows *rows = &pane->rows;
	char scratch[SCRATCH_SIZE];
	size_t top = pane->list.top;
	size_t end = table_pane_seen_end(pane);
	/* Rows that are sorted by changing values come and go at each reading. */
	bool in_order = rows->sort == TABLE_SORT_OFF && !rows->worst_first;
	/* The time at which the frame is drawn, not the one that it shows: over a slow link that stands still for longer than changes are
	 * highlighted. A paused screen keeps its highlights. */
	int64_t drawn_ms =
		wc->world == NULL || wc->world->is_held ? now_ms : now_ms + wc->world->held_for_ms;
	pane->changes.slow_link = wc->world != NULL && wc->world->slow_link;
	table_changes_begin(&pane->changes, wc, table_epoch(wc),
			    in_order ? rows->settings : TABLE_CHANGES_NO_ORDER, top == 0,
			    end == rows->count, drawn_ms);
	for (size_t i = top; i < end; i++)
		table_changes_add(&pane->changes, rows->table->key(wc, rows->items[i], scratch));
	table_changes_match(&pane->changes, drawn_ms);
}

/* Titles, and notes about the rows: at the right of the titles, or below the rows. */

/* Whether rows are hidden below others until a person unfolds them. They need no note. */
static bool table_pane_hides_by_default(const struct table *table)
{
	return table->folds && !table->newest_first;
}

/* The end of the last title, which may be shorter than its column. */
static int table_pane_titles_end(const struct table_pane *pane, int left)
{
	int x = left + SPACE_SIGN;
	int end = x;
	for (size_t i = 0; i < pane->rows.table->column_count; i++) {
		const struct column *column = &pane->rows.table->columns[i];
		if (pane->shown[i] == 0)
			continue;
		int width = text_width(column->title);
		end = x + (column->align == ALIGN_RIGHT || width > pane->shown[i] ? pane->shown[i]
										  : width);
		x += table_pane_column_step(pane, i);
	}
	return end;
}

/* Finds out whether the note about filters fits beside the titles. If not, it is drawn below the rows, which leave a
 * line for it. */
static void table_pane_place_filter(struct table_pane *pane, const char *match, struct rect rect)
{
	struct bytes note = { 0 };
	size_t height = (size_t)pane->seen.height;
	pane->filter_below = false;
	if (!table_filter_is_on(&pane->rows) || (height < 2 && pane->rows.count > 0))
		return;
	table_filter_write(&pane->rows, match, &note);
	int room = rect.x + rect.width - table_pane_titles_end(pane, rect.x) - 1;
	pane->filter_below = text_width(note.data) > room;
	bytes_done(&note);
	bool all = pane->rows.count == pane->rows.total; /* then the rows keep all lines */
	if (!pane->filter_below || pane->rows.count < height || all)
		return;
	pane->seen.height--;
	list_scroll(&pane->list, pane->rows.count, pane->seen.height);
}

/* Writes notes about the rows: filters, marked rows and those that are gone, else the position in a table that is
 * longer than the pane. Returns the role; ROLE_HEADING: the titles matter more. */
static enum role table_pane_write_notes(const struct table_pane *pane, const char *match,
					const char *late, struct bytes *note)
{
	const struct table_rows *rows = &pane->rows;
	const char *gone;
	size_t gone_count = table_changes_gone(&pane->changes, pane->changes.drawn_ms, &gone);
	const bool has_default_folds =
		rows->table->folds_row != NULL && keyset_is_empty(&rows->folded);
	const size_t listed = has_default_folds ? rows->count : rows->total - rows->hidden_count;
	bool follows = pane->follow && !rows->table->newest_first;
	bool shows_filter = table_filter_is_on(rows) && !pane->filter_below;
	/* Events are never gone: their lines are merged. */
	if (rows->table->newest_first || pane->node_stirs)
		gone_count = 0;
	if (rows->marked_count > 0)
		bytes_printf(note, "%zu marked · ", rows->marked_count);
	const bool hides_order = rows->sort != TABLE_SORT_OFF && pane->shown[rows->sort] == 0;
	if (hides_order)
		bytes_printf(note, "by %s%s · ", rows->table->columns[rows->sort].title,
			     rows->descending ? "↓" : "↑");
	if (follows)
		bytes_append_string(note, "follows newest · ");
	if (shows_filter)
		table_filter_write(rows, match, note);
	else if (!table_filter_is_on(rows) && rows->count < listed &&
		 !table_pane_hides_by_default(rows->table))
		bytes_printf(note, "%zu of %zu", rows->count, listed);
	else if (rows->count > (size_t)pane->seen.height || note->len > 0)
		bytes_printf(note, "%zu/%zu", pane->list.cursor + 1, rows->count);
	if (gone_count == 1)
		bytes_join(note, " · ", "%s gone", gone);
	else if (gone_count > 1)
		bytes_join(note, " · ", "%s and %zu more gone", gone, gone_count - 1);
	if (late != NULL)
		bytes_join(note, " · ", "%s", late);
	return late != NULL                                                       ? ROLE_STALE
	       : gone_count > 0                                                   ? ROLE_STRONG
	       : shows_filter || follows || hides_order || rows->marked_count > 0 ? ROLE_MATCH
										  : ROLE_HEADING;
}

/* Draws the notes at the right end of the title line. Important ones may cover titles. */
static void table_pane_draw_notes(struct table_pane *pane, struct surface *surface,
				  struct rect rect, int left, const char *match, const char *late)
{
	struct bytes note = { 0 };
	enum role role = table_pane_write_notes(pane, match, late, &note);
	bool matters = role != ROLE_HEADING;
	if (note.len == 0)
		return;
	int most = matters ? rect.width * 2 / 3 : rect.x + rect.width - left - 1;
	int whole = text_width(note.data);
	int width = MIN(whole, most);
	int x = rect.x + rect.width - width;
	if (matters)
		surface_fill(surface, (struct rect){ x - 1, rect.y, width + 1, 1 }, ROLE_HEADING);
	if (matters || width == whole) {
		surface_fit(surface, rect, x, rect.y, width, role, note.data);
		pane->notes = (struct rect){ x, rect.y, width, 1 };
	}
	bytes_done(&note);
}

/* Removes a title that the notes would cut. */
static void table_pane_clear_cut_title(const struct table_pane *pane, struct surface *surface,
				       struct rect rect)
{
	int x = rect.x + SPACE_SIGN;
	for (size_t i = 0; i < pane->rows.table->column_count; i++) {
		if (pane->shown[i] == 0)
			continue;
		if (pane->notes.width > 0 && x < pane->notes.x &&
		    x + pane->shown[i] >= pane->notes.x &&
		    text_width(pane->rows.table->columns[i].title) > pane->notes.x - 1 - x)
			surface_fill(surface, (struct rect){ x, rect.y, pane->notes.x - x, 1 },
				     ROLE_HEADING);
		x += table_pane_column_step(pane, i);
	}
}

/* The order of the rows while no column sorts them; NULL: it means nothing. */
static const char *table_pane_default_order(const struct table_rows *rows)
{
	const struct table *table = rows->table;
	if (rows->worst_first || table == &problems_table || table == &clusters_table)
		return "worst first";
	if (table->newest_first && table != &events_table) /* whose view says so */
		return "newest first";
	if (table == &nodes_table || table == &layers_table)
		return "by name";
	return table->layer == LAYER_HAPROXY || table == &resources_table ? "config order" : NULL;
}

#define BESIDE_HEADING_WIDTH 15 /* kept free for the heading of what is drawn beside the rows */

/* Names the default order where the titles leave room: before the notes, before what is beside the
 * rows, or after the title of the resources' wide first column. */
static void table_pane_draw_order(const struct table_pane *pane, struct surface *surface,
				  struct rect rect, int left)
{
	const struct table *table = pane->rows.table;
	const char *order = table_pane_default_order(&pane->rows);
	if (order == NULL || pane->rows.sort != TABLE_SORT_OFF || pane->rows.count < 2 ||
	    pane->shown[0] == 0)
		return;
	const int first_end = rect.x + SPACE_SIGN + text_width(table->columns[0].title);
	const int second = rect.x + SPACE_SIGN + table_pane_column_step(pane, 0);
	int right = pane->notes.width > 0 ? pane->notes.x - 2 : rect.x + rect.width;
	const int width = text_width(order);
	if (pane->beside.width > 0 && right - width < pane->beside.x + BESIDE_HEADING_WIDTH + 2)
		right = MIN(right, pane->beside.x - 2);
	if (right - width >= left + 2)
		surface_text(surface, rect, right - width, rect.y, width, ROLE_HEADING, order);
	else if (table == &resources_table && first_end + width + 3 < MIN(second, right))
		surface_printf(surface, rect, first_end, rect.y, ROLE_HEADING, " (%s)", order);
}

static void table_pane_draw_titles(struct table_pane *pane, const struct world_cluster *wc,
				   int64_t now_ms, const char *match, struct surface *surface,
				   struct rect rect)
{
	const struct table *table = pane->rows.table;
	surface_fill(surface, (struct rect){ rect.x, rect.y, rect.width, 1 }, ROLE_HEADING);
	int x = rect.x + SPACE_SIGN;
	int end = x;
	for (size_t i = 0; i < table->column_count; i++) {
		if (pane->shown[i] == 0)
			continue;
		char title[64];
		const char *arrow = i != pane->rows.sort ? "" : pane->rows.descending ? "↓" : "↑";
		bool fits = text_width(table->columns[i].title) < pane->shown[i];
		snprintf(title, sizeof(title), "%s%s", table->columns[i].title, fits ? arrow : "");
		enum role role = arrow[0] != '\0' ? ROLE_STRONG : ROLE_HEADING;
		if (table->columns[i].align == ALIGN_RIGHT)
			surface_fit_right(surface, rect, x, rect.y, pane->shown[i], role, title);
		else
			surface_fit(surface, rect, x, rect.y, pane->shown[i], role, title);
		end = x +
		      (table->columns[i].align == ALIGN_RIGHT ? pane->shown[i] : text_width(title));
		/* A title that fills its column has its arrow in the gap, or over its last letter. */
		if (!fits && arrow[0] != '\0') {
			end = MIN(x + pane->shown[i] + 1, rect.x + rect.width);
			surface_text(surface, rect, end - 1, rect.y, 1, role, arrow);
		}
		x += table_pane_column_step(pane, i);
	}
	char late[64];
	table_pane_draw_notes(pane, surface, rect, end, match,
			      layer_late_words(wc, table->layer, now_ms, late, sizeof(late)));
	table_pane_clear_cut_title(pane, surface, rect);
	table_pane_draw_order(pane, surface, rect, end);
}

void table_pane_draw(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		     struct surface *surface, struct rect rect, bool focus)
{
	pane->notes.width = 0;
	pane->beside.width = 0;
	if (rect.height < 2 || rect.width < SPACE_SIGN + 1)
		return;
	table_pane_update(pane, wc, now_ms);
	if (focus)
		table_pane_select_worst(pane, wc);
	pane->seen = (struct rect){ rect.x, rect.y + 1, rect.width, rect.height - 1 };
	list_scroll(&pane->list, pane->rows.count, pane->seen.height);
	table_pane_lay_out(pane, wc, now_ms,
			   rect.width - (pane->wants.kept > 0 ? pane->wants.kept + 1 : 0));
	table_pane_place_beside(pane, rect);
	char match[SCRATCH_SIZE];
	table_filter_explain(&pane->rows, pane->list.cursor, pane->shown, wc, now_ms, match);
	table_pane_place_filter(pane, match, rect);
	table_pane_compare_rows(pane, wc, now_ms);
	pane->node_stirs =
		pane->rows.table->layer != LAYER_NONE && table_pane_node_changed(wc, NULL, now_ms);
	table_pane_draw_titles(pane, wc, now_ms, match, surface, rect);
	table_pane_draw_rows(pane, wc, now_ms, surface, focus);
	const int below = pane->seen.y +
			  (int)MIN(pane->rows.count - pane->list.top, (size_t)pane->seen.height);
	table_filter_draw(&pane->rows, pane->filter_below ? match : NULL, surface,
			  (struct rect){ rect.x, below, rect.width, rect.y + rect.height - below });
}

bool table_pane_is_free(const struct table_pane *pane, int x, int width)
{
	const struct rect *notes = &pane->notes;
	return notes->width == 0 || x + width < notes->x || notes->x + notes->width < x;
}

static int table_pane_lines_of(size_t rows)
{
	return rows < LINES_MAX ? (int)rows + 1 : LINES_MAX;
}

int table_pane_height(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms)
{
	table_pane_update(pane, wc, now_ms);
	bool hidden = table_filter_is_on(&pane->rows) && pane->rows.count < pane->rows.total;
	return table_pane_lines_of(pane->rows.count) + hidden;
}

int table_pane_height_whole(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms)
{
	table_pane_update(pane, wc, now_ms);
	return table_pane_lines_of(table_pane_hides_by_default(pane->rows.table)
					   ? pane->rows.count
					   : pane->rows.total - pane->rows.hidden_count);
}

/* Keys and clicks. */

/* The next shown column, or TABLE_SORT_OFF after the last. */
static size_t table_pane_next_sort(const struct table_pane *pane)
{
	size_t next = pane->rows.sort == TABLE_SORT_OFF ? 0 : pane->rows.sort + 1;
	bool drawn = pane->width >= 0; /* else it is not known yet which are shown */
	while (next < pane->rows.table->column_count && drawn && pane->shown[next] == 0)
		next++;
	return next < pane->rows.table->column_count ? next : TABLE_SORT_OFF;
}

/* The shown column at `x` of the screen, or TABLE_SORT_OFF. */
static size_t table_pane_column_at(const struct table_pane *pane, int x)
{
	int left = pane->seen.x + SPACE_SIGN;
	for (size_t i = 0; i < pane->rows.table->column_count; i++) {
		if (pane->shown[i] == 0)
			continue;
		if (x >= left && x < left + pane->shown[i])
			return i;
		left += table_pane_column_step(pane, i);
	}
	return TABLE_SORT_OFF;
}

size_t table_pane_row_at(const struct table_pane *pane, int x, int y)
{
	size_t at = pane->list.top + (size_t)(y - pane->seen.y);
	return rect_has(pane->seen, x, y) && at < pane->rows.count ? at : TABLE_ROW_NONE;
}

bool table_pane_has(const struct table_pane *pane, int x, int y)
{
	struct rect rect = { pane->seen.x, pane->seen.y - 1, pane->seen.width,
			     pane->seen.height + 1 };
	return rect_has(rect, x, y);
}

static void table_pane_set_chosen(struct table_pane *pane)
{
	pane->follow = false;
	pane->to_worst = false;
	pane->by_itself = false;
}

static void table_pane_sort(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
			    size_t column)
{
	table_rows_sort(&pane->rows, column,
			column != TABLE_SORT_OFF &&
				sort_key_is_largest_first(pane->rows.table, wc, column, now_ms));
}

static bool table_pane_click(struct table_pane *pane, const struct world_cluster *wc,
			     int64_t now_ms, const struct list_rows *rows, const struct key *key)
{
	size_t row = table_pane_row_at(pane, key->x, key->y);
	if (!table_pane_has(pane, key->x, key->y))
		return false;
	if (key->y < pane->seen.y) {
		size_t column = table_pane_column_at(pane, key->x);
		if (column == pane->rows.sort && column != TABLE_SORT_OFF)
			table_rows_sort(&pane->rows, column, !pane->rows.descending);
		else
			table_pane_sort(pane, wc, now_ms, column);
	} else if (row != TABLE_ROW_NONE) {
		list_select(&pane->list, rows, row);
		table_pane_set_chosen(pane);
	}
	return true;
}

/* Marks the selected row or removes its mark, and selects the next row. */
static void table_pane_mark(struct table_pane *pane, const struct world_cluster *wc,
			    const struct list_rows *rows, size_t row)
{
	if (row == TABLE_ROW_NONE)
		return;
	table_rows_mark(&pane->rows, wc, row, !table_rows_is_marked(&pane->rows, wc, row));
	if (!pane->follow)
		list_select(&pane->list, rows, pane->list.cursor + 1);
	pane->by_itself = false;
}

bool table_pane_key(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		    const struct key *key)
{
	table_pane_update(pane, wc, now_ms);
	const struct pane_rows of = { &pane->rows, wc };
	const struct list_rows rows = table_pane_list_rows(&of);
	struct table_rows *shown = &pane->rows;
	size_t row = table_pane_selected(pane);
	if (list_key(&pane->list, &rows, pane->seen.height, key)) {
		table_pane_set_chosen(pane);
		return true;
	}
	if (key->kind == KEY_MOUSE_CLICK)
		return table_pane_click(pane, wc, now_ms, &rows, key);
	enum binding binding = key_binding(key);
	switch (binding) {
	case BINDING_SORT:
		table_pane_sort(pane, wc, now_ms, table_pane_next_sort(pane));
		return true;
	case BINDING_REVERSE: table_rows_sort(shown, shown->sort, !shown->descending); return true;
	case BINDING_ONLY_WRONG: table_rows_only_wrong(shown, !shown->only_wrong); return true;
	case BINDING_MARK: table_pane_mark(pane, wc, &rows, row); return true;
	case BINDING_FOLLOW: table_pane_follow(pane, !pane->follow); return true;
	case BINDING_FOLD:
	case BINDING_UNFOLD:
		if (shown->table->depth == NULL && shown->table->hides_row == NULL)
			return false;
		if (shown->table->depth == NULL) {
			table_rows_show_hidden(shown, binding == BINDING_UNFOLD);
			return true;
		}
		/* Only a row with others below it can be folded. */
		if (row != TABLE_ROW_NONE && row + 1 < shown->total &&
		    shown->table->depth(wc, row + 1) > shown->table->depth(wc, row))
			table_rows_fold(shown, wc, row, binding == BINDING_FOLD);
		return true;
	default: return false;
	}
}

void table_pane_want(struct table_pane *pane, uint32_t columns)
{
	pane->hidden = 0;
	for (size_t i = 1; i < pane->rows.table->column_count; i++) {
		if ((columns & UINT32_C(1) << i) == 0)
			pane->hidden |= UINT32_C(1) << i;
	}
	pane->width = -1; /* forces a new layout */
}

bool table_pane_is_hidden(const struct table_pane *pane, size_t column)
{
	return (pane->hidden & UINT32_C(1) << column) != 0;
}

void table_pane_follow(struct table_pane *pane, bool follow)
{
	pane->follow = follow;
	pane->rows.changed = true;
}

void table_pane_subject(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
			struct subject *out)
{
	table_pane_update(pane, wc, now_ms);
	size_t row = table_pane_selected(pane);
	*out = (struct subject){ .kind = SUBJECT_NONE };
	if (row != TABLE_ROW_NONE)
		table_subject(pane->rows.table, wc, row, out);
}

void table_pane_marked(struct table_pane *pane, const struct world_cluster *wc, int64_t now_ms,
		       struct vec *out)
{
	const struct table_rows *rows = &pane->rows;
	table_pane_update(pane, wc, now_ms);
	for (size_t row = 0; row < rows->total && rows->marked_count > 0; row++) {
		struct subject subject;
		if (!table_rows_is_marked(rows, wc, row))
			continue;
		table_subject(rows->table, wc, row, &subject);
		if (subject.kind != SUBJECT_NONE)
			VEC_PUSH(out, struct subject, subject);
	}
}

void table_pane_seek(struct table_pane *pane, const char *key)
{
	list_seek(&pane->list, key);
	pane->to_worst = false;
	pane->rows.changed = true;
}

size_t table_pane_selected(const struct table_pane *pane)
{
	return pane->list.cursor < pane->rows.count ? pane->rows.items[pane->list.cursor]
						    : TABLE_ROW_NONE;
}
