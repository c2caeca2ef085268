/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/surface_dump.h"

#include "base/text.h"

static void surface_dump_code(struct bytes *line, uint32_t code)
{
	char utf8[4];
	bytes_append(line, utf8, text_encode(code, utf8));
}

/* Appends a line without what fills its end. */
static void surface_dump_line(struct bytes *out, struct bytes *line, char filler)
{
	while (line->len > 0 && line->data[line->len - 1] == filler)
		line->len--;
	if (line->len > 0)
		bytes_append(out, line->data, line->len);
	bytes_append_string(out, "\n");
	bytes_reset(line);
}

/* Which cells are selected or have changed, row by row as far as there are some. */
static void surface_dump_looks(const struct surface *surface, struct bytes *line, struct bytes *out)
{
	static const char letters[CELL_LOOKS] = { [0] = ' ',
						  [CELL_SELECTED] = '>',
						  [CELL_CHANGED] = '*',
						  [CELL_SELECTED | CELL_CHANGED] = '+' };
	const struct cell *cell = surface->cells;
	bool any = false;
	for (int y = 0; y < surface->height; y++) {
		bool row = false;
		for (int x = 0; x < surface->width; x++)
			row = row || cell[x].look != 0;
		if (row && !any)
			bytes_append_string(out, " looks\n");
		any = any || row;
		if (row)
			bytes_printf(out, "%d:", y);
		for (int x = 0; x < surface->width && row; x++)
			bytes_append(line, &letters[cell[x].look], 1);
		if (row)
			surface_dump_line(out, line, ' ');
		cell += surface->width;
	}
}

void surface_dump(const struct surface *surface, struct bytes *out)
{
	struct bytes line = { 0 };
	const struct cell *cell = surface->cells;
	for (int y = 0; y < surface->height; y++) {
		for (int x = 0; x < surface->width; x++, cell++) {
			if (cell->code != 0)
				surface_dump_code(&line, cell->code);
			for (size_t i = 0; i < CELL_MARKS && cell->marks[i] != 0; i++)
				surface_dump_code(&line, cell->marks[i]);
		}
		surface_dump_line(out, &line, ' ');
	}
	bytes_append_string(out, " roles\n");
	cell = surface->cells;
	for (int y = 0; y < surface->height; y++) {
		for (int x = 0; x < surface->width; x++, cell++) {
			char letter = role_letter(cell->role);
			bytes_append(&line, &letter, 1);
		}
		surface_dump_line(out, &line, role_letter(ROLE_TEXT));
	}
	surface_dump_looks(surface, &line, out);
	bytes_done(&line);
}
