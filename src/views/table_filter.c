/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Says what a table's filters hide, and why the selected row matches. */

#include "views/table_filter.h"

#include <stdio.h>

#include "base/bytes.h"
#include "base/short_names.h"
#include "base/text.h"
#include "report/tables/cell.h"
#include "report/tables/terms.h"
#include "ui/keymap.h"
#include "ui/spacing.h"

bool table_filter_is_on(const struct table_rows *rows)
{
	return rows->only_wrong || rows->filter.text[0] != '\0';
}

struct table_filter_match {
	const struct filter *filter;
	unsigned found; /* by what is on the screen */
	char *text; /* of SCRATCH_SIZE */
};

static bool table_filter_match_term(void *user, const struct term *term)
{
	struct table_filter_match *match = user;
	if (filter_search(match->filter, term->text, match->found) == match->found)
		return false;
	snprintf(match->text, SCRATCH_SIZE, "%s %s", term->label, term->text);
	text_trim_partial(match->text);
	return true;
}

/* Writes why the filter matches a row, unless its cells show that. False if it finds no reason. */
static bool table_filter_match_row(const struct table *table, const int *shown,
				   const struct world_cluster *wc, int64_t now_ms, size_t row,
				   struct table_filter_match *match)
{
	const struct terms_visitor visitor = { .visit = table_filter_match_term, .user = match };
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	for (size_t i = 0; i < table->column_count && match->found != FILTER_ALL; i++) {
		const struct field field = table_screen_cell(table, wc, row, i, now_ms, scratch);
		const char *text = field.type == FIELD_NONE ? "" : field_text(&field, buffer);
		if (shown[i] > 0 && (i == 0 || text_width(text) <= shown[i]))
			match->found =
				filter_search(match->filter, short_names_in(text), match->found);
	}
	if (match->found == FILTER_ALL ||
	    (match->filter->plain && terms_of_row(table, wc, row, &visitor)))
		return true;
	for (size_t i = 0; i < table->column_count; i++) {
		const struct field field = table->columns[i].get(wc, row, now_ms, scratch);
		if (field.type != FIELD_NONE && shown[i] == 0 &&
		    table_filter_match_term(match,
					    &(struct term){ .label = table->columns[i].title,
							    .text = field_text(&field, buffer) }))
			return true;
	}
	return false;
}

/* A row that is only listed as a parent gives its child's reason. */
void table_filter_explain(const struct table_rows *rows, size_t cursor, const int *shown,
			  const struct world_cluster *wc, int64_t now_ms,
			  char out[static SCRATCH_SIZE])
{
	struct table_filter_match match = { .filter = &rows->filter, .text = out };
	out[0] = '\0';
	if (!rows->filter.is_set || rows->filter.inverted)
		return;
	for (size_t i = cursor; i < rows->count; i++) {
		if (table_filter_match_row(rows->table, shown, wc, now_ms, rows->items[i],
					   &match) ||
		    rows->table->depth == NULL || i + 1 == rows->count ||
		    rows->table->depth(wc, rows->items[i + 1]) <=
			    rows->table->depth(wc, rows->items[i]))
			return;
	}
}

void table_filter_write(const struct table_rows *rows, const char *match, struct bytes *note)
{
	if (rows->only_wrong)
		bytes_append_string(note, "problems only · ");
	if (rows->filter.text[0] != '\0')
		bytes_printf(note, "/%s · ", rows->filter.text);
	if (rows->only_wrong)
		bytes_printf(note, "%zu hidden", rows->total - rows->hidden_count - rows->count);
	else
		bytes_printf(note, "%zu of %zu", rows->count, rows->total);
	if (match[0] != '\0')
		bytes_printf(note, " · matches %s", short_names_keep(match));
}

#define SEARCH_HINT_WIDTH 37

void table_filter_draw(const struct table_rows *rows, const char *match, struct surface *surface,
		       struct rect rect)
{
	struct bytes text = { 0 };
	char key[KEY_NAME_SIZE];
	bool filtered = rows->filter.text[0] != '\0';
	if (rows->count == 0 && rows->total > 0 && table_filter_is_on(rows))
		bytes_printf(&text, "%s%s; %s shows all %zu.",
			     !filtered          ? "No problems here"
			     : rows->only_wrong ? "No problems match /"
						: "Nothing matches /",
			     rows->filter.text,
			     binding_key_label(filtered ? BINDING_PEEL : BINDING_ONLY_WRONG, key),
			     rows->total - rows->hidden_count);
	else if (match != NULL)
		table_filter_write(rows, match, &text);
	if (rows->count == 0 && text.len > 0 && filtered &&
	    text_width(text.data) + SEARCH_HINT_WIDTH <= rect.width - SPACE_SIGN)
		bytes_printf(&text, " Press %s to search the whole cluster.",
			     binding_key_label(BINDING_PALETTE, key));
	if (text.len > 0)
		surface_cut(surface, rect, rect.x + SPACE_SIGN, rect.y, rect.width - SPACE_SIGN,
			    ROLE_MATCH, text.data);
	else if (rows->total == 0)
		surface_text(surface, rect, rect.x + SPACE_SIGN, rect.y, -1, ROLE_DIM, "None.");
	bytes_done(&text);
}
