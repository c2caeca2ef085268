/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/text_table.h"

#include <assert.h>

#include "base/bytes.h"

bool mark_is_wrong(enum mark mark)
{
	return mark >= MARK_BUSY;
}

void text_not_shown(struct sheet *sheet, const struct mark_counts *hidden, const char *what)
{
	struct bytes counts = { 0 };
	for (int mark = MARK_COUNT - 1; mark >= 0; mark--) {
		if (hidden->of[mark] > 0)
			bytes_join(&counts, ", ", "%zu %s", hidden->of[mark],
				   mark_word((enum mark)mark));
	}
	if (counts.len > 0)
		sheet_line(sheet, TEXT_INDENT,
			   "%s not shown: %s. To see all, run holter or snapshot --format=json.",
			   what, counts.data);
	bytes_done(&counts);
}

/* The wanted columns as a table of their own. */
static struct table pick(const struct text_table *wanted, struct column *columns)
{
	struct table picked = *wanted->table;
	picked.columns = columns;
	picked.column_count = 0;
	picked.screen_cell = NULL;
	for (size_t i = 0; i < TEXT_TABLE_PICK_MAX && wanted->columns[i] != NULL; i++) {
		const struct column *column = table_column(wanted->table, wanted->columns[i]);
		assert(column != NULL);
		columns[picked.column_count++] = *column;
	}
	return picked;
}

void text_cell(struct sheet *sheet, const char *text, int width, enum column_align align)
{
	if (width == 0)
		return;
	if (align == ALIGN_LIST)
		sheet_list(sheet, text, width);
	else
		sheet_cell(sheet, text, width, align);
	sheet_to(sheet, sheet->column + 1);
}

void text_titles(struct sheet *sheet, const struct table *table, const int *shown)
{
	sheet_to(sheet, TEXT_INDENT);
	for (size_t i = 0; i < table->column_count; i++) {
		/* A title is one word. */
		enum column_align align = table->columns[i].align;
		text_cell(sheet, table->columns[i].title, shown[i],
			  align == ALIGN_LIST ? ALIGN_LEFT : align);
	}
	sheet_end(sheet);
}

static void print_details(struct sheet *sheet, const struct text_table *wanted,
			  const struct world_cluster *wc, size_t row, int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	for (size_t i = 0; i < TEXT_TABLE_PICK_MAX && wanted->details[i] != NULL; i++) {
		const struct column *column = table_column(wanted->table, wanted->details[i]);
		assert(column != NULL);
		struct field field = column->get(wc, row, now_ms, scratch);
		if (field.type != FIELD_NONE)
			sheet_line(sheet, TEXT_INDENT + 2, "%s", field_text(&field, buffer));
	}
}

static void print_row(struct sheet *sheet, const struct table *table, const int *shown,
		      const struct column_content *content, const struct world_cluster *wc,
		      size_t row, int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	sheet_to(sheet, TEXT_MARGIN);
	sheet_mark(sheet, table->mark(wc, row));
	for (size_t i = 0; i < table->column_count; i++) {
		const struct column *column = &table->columns[i];
		if (shown[i] == 0)
			continue;
		struct field field = column->get(wc, row, now_ms, scratch);
		const char *text = shown[i] < content[i].whole ? field_brief(&field, buffer)
							       : field_text(&field, buffer);
		text_cell(sheet, text, shown[i], column->align);
	}
	sheet_end(sheet);
}

/* A table while it is printed. */
struct printing {
	struct sheet *sheet;
	const struct text_table *wanted;
	const struct world_cluster *wc;
	int64_t now_ms;
	struct table table;
	struct column_content content[TEXT_TABLE_PICK_MAX];
	int shown[TEXT_TABLE_PICK_MAX];
	size_t printed;
	struct mark_counts hidden;
};

static bool text_table_omits(const struct printing *p, size_t row, enum mark mark)
{
	return (mark == MARK_OK || mark == MARK_OFF) && p->wanted->is_detail != NULL &&
	       p->wanted->is_detail(p->wc, row);
}

/* Prints the rows of one mark, or all for MARK_COUNT, up to the limit. */
static void print_rows(struct printing *p, enum mark only)
{
	size_t count = p->table.count(p->wc);
	for (size_t row = 0; row < count; row++) {
		enum mark mark = p->table.mark(p->wc, row);
		if ((only != MARK_COUNT && mark != only) || text_table_omits(p, row, mark))
			continue;
		if (p->printed == p->wanted->limit) {
			p->hidden.of[mark]++;
			continue;
		}
		p->printed++;
		print_row(p->sheet, &p->table, p->shown, p->content, p->wc, row, p->now_ms);
		print_details(p->sheet, p->wanted, p->wc, row, p->now_ms);
	}
}

void text_table_print(struct sheet *sheet, const struct text_table *wanted,
		      const struct world_cluster *wc, int64_t now_ms)
{
	struct column columns[TEXT_TABLE_PICK_MAX];
	struct printing p = { .sheet = sheet, .wanted = wanted, .wc = wc, .now_ms = now_ms };
	size_t count = wanted->table->count(wc);
	bool all = count <= wanted->limit;
	size_t rows = 0;

	p.table = pick(wanted, columns);
	for (size_t row = 0; row < count; row++) {
		enum mark mark = p.table.mark(wc, row);
		if (text_table_omits(&p, row, mark))
			continue;
		if (all || mark_is_wrong(mark)) {
			table_measure(&p.table, wc, row, now_ms, p.content);
			rows++;
		} else {
			p.hidden.of[mark]++;
		}
	}
	table_fit(&p.table, SHEET_WIDTH - TEXT_INDENT, p.content, p.shown);
	if (rows > 0)
		text_titles(sheet, &p.table, p.shown);
	if (all)
		print_rows(&p, MARK_COUNT);
	for (int mark = MARK_CRITICAL; !all && mark_is_wrong((enum mark)mark); mark--)
		print_rows(&p, (enum mark)mark);
	text_not_shown(sheet, &p.hidden, "Rows");
}
