/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/shown.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/text.h"
#include "support/surface_dump.h"
#include "support/test.h"

#define TEXT_SIZE 512
#define LIST_SIZE 4096

int shown_set_up(void **state)
{
	struct shown *f = calloc(1, sizeof(*f));
	scene_failing(&f->w);
	f->screen = screen_new(120, 40, false);
	*state = f;
	return 0;
}

int shown_tear_down(void **state)
{
	struct shown *f = *state;
	screen_free(f->screen);
	scene_done(&f->w);
	free(f);
	return 0;
}

/* The line and column (in characters) at which a text stands first. */
static bool find(struct shown *f, int line, const char *text, int *y, int *x)
{
	const struct surface *s = screen_draw(f->screen, &f->w.world);
	struct bytes dump = { 0 };
	int at = 0;
	bool found = false;
	surface_dump(s, &dump);
	*strstr(dump.data, " roles\n") = '\0';
	if (line == LINE_LAST)
		line = s->height - 1;
	char *rest = NULL;
	for (char *l = dump.data; l != NULL && !found; l = rest, at++) {
		rest = strchr(l, '\n');
		if (rest != NULL)
			*rest++ = '\0';
		const char *place = line == LINE_ANY || at == line ? strstr(l, text) : NULL;
		if (place == NULL)
			continue;
		found = true;
		*y = at;
		*x = 0;
		for (const char *c = l; c < place; c++)
			*x += ((unsigned char)*c & 0xC0) != 0x80;
	}
	bytes_done(&dump);
	return found;
}

bool shown_has(struct shown *f, int line, const char *text)
{
	int y;
	int x;
	return find(f, line, text, &y, &x);
}

bool shown_is_selected(struct shown *f, const char *name)
{
	const struct surface *s = screen_draw(f->screen, &f->w.world);
	for (int y = 0; y < s->height; y++) {
		const struct cell *cells = &s->cells[y * s->width];
		bool same = cells[3].look & CELL_SELECTED;
		for (size_t i = 0; name[i] != '\0' && same; i++)
			same = cells[3 + i].code == (unsigned char)name[i];
		if (same)
			return true;
	}
	return false;
}

/* The text in some cells of a line, without the blanks around it and the signs of a tree before it. */
static const char *text_at(const struct surface *s, struct rect cells, char out[static TEXT_SIZE])
{
	size_t len = 0;
	for (int x = cells.x; x < cells.x + cells.width; x++) {
		uint32_t code = s->cells[cells.y * s->width + x].code;
		bool before = code == ' ' || code == 0x2502 || code == 0x251C || code == 0x2514 ||
			      code == 0x25B8;
		if (code != 0 && (len > 0 || !before) && len + 4 < TEXT_SIZE)
			len += text_encode(code, out + len);
	}
	while (len > 0 && out[len - 1] == ' ')
		len--;
	out[len] = '\0';
	return out;
}

/* The cells of a column in a line of a table; of width 0 where there is no room for it. */
static struct rect column_of(const struct table_pane *pane, size_t column, int y)
{
	int x = pane->seen.x + 2;
	for (size_t i = 0; i < column; i++) {
		x += pane->shown[i] == 0 ? 0 : pane->shown[i] + pane->gap;
		if (pane->beside.width > 0 && i == pane->beside_after)
			x += pane->beside.width + 1;
	}
	return (struct rect){ x, y, pane->shown[column], 1 };
}

/* Notes may cover the end of the last title. */
static const char *title_of(const struct surface *s, const struct table_pane *pane, size_t column,
			    char out[static TEXT_SIZE])
{
	struct rect cells = column_of(pane, column, pane->seen.y - 1);
	if (pane->notes.width > 0 && cells.x + cells.width > pane->notes.x)
		cells.width = pane->notes.x - cells.x;
	return text_at(s, cells, out);
}

/* The table of the view that is shown, after it was drawn. */
static const struct table_pane *draw_table(struct shown *f, const struct surface **s)
{
	*s = screen_draw(f->screen, &f->w.world);
	const struct table_pane *pane = screen_pane(f->screen);
	assert_non_null(pane);
	return pane;
}

static const char *append(char *out, const char *text)
{
	size_t len = strlen(out);
	snprintf(out + len, LIST_SIZE - len, "%s%s", len == 0 ? "" : "|", text);
	return out;
}

const char *shown_columns(struct shown *f)
{
	static char out[LIST_SIZE];
	char text[TEXT_SIZE];
	const struct surface *s;
	const struct table_pane *pane = draw_table(f, &s);
	out[0] = '\0';
	for (size_t i = 0; i < pane->rows.table->column_count; i++) {
		if (pane->shown[i] > 0)
			append(out, title_of(s, pane, i, text));
	}
	return out;
}

const char *shown_rows(struct shown *f)
{
	static char out[LIST_SIZE];
	char text[TEXT_SIZE];
	const struct surface *s;
	const struct table_pane *pane = draw_table(f, &s);
	/* Below the rows may be a line about a filter. */
	int rows = (int)(pane->rows.count - pane->list.top);
	out[0] = '\0';
	for (int y = pane->seen.y; y < pane->seen.y + pane->seen.height && rows-- > 0; y++) {
		if (text_at(s, column_of(pane, 0, y), text)[0] != '\0')
			append(out, text);
	}
	return out;
}

static struct rect find_cell(struct shown *f, const struct surface **s, const char *row,
			     const char *heading)
{
	char text[TEXT_SIZE];
	const struct table_pane *pane = draw_table(f, s);
	size_t column = 0;
	int y = pane->seen.y;
	while (column < pane->rows.table->column_count &&
	       strcmp(title_of(*s, pane, column, text), heading) != 0)
		column++;
	while (y < pane->seen.y + pane->seen.height &&
	       strcmp(text_at(*s, column_of(pane, 0, y), text), row) != 0)
		y++;
	if (column == pane->rows.table->column_count || y == pane->seen.y + pane->seen.height)
		fail_msg("no cell of %s under %s", row, heading);
	return column_of(pane, column, y);
}

const char *shown_cell(struct shown *f, const char *row, const char *heading)
{
	static char out[TEXT_SIZE];
	const struct surface *s;
	struct rect cells = find_cell(f, &s, row, heading);
	return text_at(s, cells, out);
}

/* The first cell of it that is not blank. */
static const struct cell *first_cell(struct shown *f, const char *row, const char *heading)
{
	const struct surface *s;
	struct rect cells = find_cell(f, &s, row, heading);
	const struct cell *cell = &s->cells[cells.y * s->width + cells.x];
	while (cell->code == ' ' && --cells.width > 0)
		cell++;
	return cell;
}

enum role shown_role(struct shown *f, const char *row, const char *heading)
{
	return (enum role)first_cell(f, row, heading)->role;
}

bool shown_is_changed(struct shown *f, const char *row, const char *heading)
{
	return (first_cell(f, row, heading)->look & CELL_CHANGED) != 0;
}

enum screen_action shown_press(struct shown *f, const char *name)
{
	struct key key;
	assert_true(key_parse(name, &key));
	return screen_key(f->screen, &f->w.world, &key);
}

void shown_type(struct shown *f, const char *letters)
{
	for (; *letters != '\0'; letters++) {
		struct key key = { .kind = KEY_CHAR, .code = (unsigned char)*letters };
		screen_key(f->screen, &f->w.world, &key);
	}
}

void shown_type_line(struct shown *f, const char *line)
{
	shown_press(f, ":");
	shown_type(f, line);
}

enum screen_action shown_run(struct shown *f, const char *line)
{
	shown_type_line(f, line);
	return shown_press(f, "Enter");
}

void shown_click(struct shown *f, int line, const char *text)
{
	struct key click = { .kind = KEY_MOUSE_CLICK };
	assert_true(find(f, line, text, &click.y, &click.x));
	screen_key(f->screen, &f->w.world, &click);
}
