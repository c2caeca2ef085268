/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/bigtext.h"

#include <string.h>

#include "base/bytes.h"
#include "base/short_names.h"

/* Dots between two lines of text. With those of a letter they are even, so that a line begins with a cell. */
#define LINE_GAP 1

#define PART_GAP "   "

/* Dots that some bytes of text take, with one dot between letters; -1 where one has no block letter. */
static int dots_of(const char *text, size_t bytes, bool narrow)
{
	int dots = 0;
	for (size_t i = 0; i < bytes; i++) {
		const char *const *rows = bigfont_letter((unsigned char)text[i], narrow);
		if (rows == NULL)
			return -1;
		dots += (int)strlen(rows[0]) + (i + 1 < bytes ? 1 : 0);
	}
	return dots;
}

/* Bytes of the words that fit on a line of so many dots: at least one word, whether it fits or not. */
static size_t line_bytes(const char *text, int dots, bool narrow)
{
	size_t taken = strcspn(text, " ");
	while (text[taken] != '\0') {
		size_t next = taken + strspn(text + taken, " ");
		next += strcspn(text + next, " ");
		if (dots_of(text, next, narrow) > dots)
			break;
		taken = next;
	}
	return taken;
}

/* Breaks the text for the scale of `big`. False where it does not fit. */
static bool break_lines(struct bigtext *big, int width, int height, size_t lines)
{
	const char *text = big->text + strspn(big->text, " ");
	int room = width / big->columns;
	int widest = 0;
	for (big->count = 0; *text != '\0'; big->count++) {
		if (big->count == lines || big->count == BIGTEXT_LINES)
			return false;
		size_t bytes = line_bytes(text, room, big->narrow);
		int dots = dots_of(text, bytes, big->narrow);
		if (dots < 0 || dots > room)
			return false;
		widest = dots > widest ? dots : widest;
		big->lines[big->count].first = (size_t)(text - big->text);
		big->lines[big->count].bytes = bytes;
		text += bytes;
		text += strspn(text, " ");
	}
	int rows = (int)big->count * (BIGFONT_HEIGHT + LINE_GAP) - LINE_GAP;
	big->width = widest * big->columns;
	big->height = (rows * big->halves + 1) / 2;
	return widest > 0 && big->height <= height;
}

/* Half cells that a capital covers. */
static int letter_area(const struct bigtext *big)
{
	int width = dots_of("A", 1, big->narrow) * big->columns;
	return width * BIGFONT_HEIGHT * big->halves;
}

/* Finds the largest scale for the text and the font of `try`. */
static bool bigtext_scale(struct bigtext *big, struct bigtext try, int width, int height,
			  size_t lines, bool ascii)
{
	struct bigtext best = { 0 };
	try.text = short_names_in(try.text);
	for (try.halves = 2 * height / BIGFONT_HEIGHT; try.halves > 0; try.halves--) {
		if (ascii && try.halves % 2 != 0)
			continue;
		/* A dot is between square and half as wide; narrow letters are slim enough with square ones. */
		const int slimmest = try.narrow ? try.halves : (try.halves + 1) / 2;
		for (try.columns = try.halves; try.columns >= slimmest; try.columns--) {
			if (best.text != NULL && letter_area(&try) <= letter_area(&best))
				break;
			if (break_lines(&try, width, height, lines))
				best = try;
		}
	}
	if (best.text == NULL)
		return false;
	*big = best;
	return true;
}

bool bigtext_fit(struct bigtext *big, const char *text, int width, int height, size_t lines,
		 bool ascii)
{
	return bigtext_scale(big, (struct bigtext){ .text = text }, width, height, lines, ascii);
}

bool bigtext_squeeze(struct bigtext *big, const char *text, int width, int height, bool ascii)
{
	const struct bigtext narrow = { .text = text, .narrow = true };
	return text != NULL && (bigtext_fit(big, text, width, height, 1, ascii) ||
				bigtext_scale(big, narrow, width, height, 1, ascii));
}

bool bigtext_choose(struct bigtext *big, const char *const *forms, size_t count, int width,
		    int height, bool ascii)
{
	int tallest = 0;
	for (size_t i = 0; i < count; i++) {
		struct bigtext form;
		if (bigtext_squeeze(&form, forms[i], width, height, ascii) &&
		    form.height > tallest) {
			*big = form;
			tallest = form.height;
		}
	}
	return tallest > 0;
}

int bigtext_least_height(bool ascii)
{
	return ascii ? BIGFONT_HEIGHT : (BIGFONT_HEIGHT + 1) / 2;
}

bool bigtext_fit_row(struct bigtext_row *row, const char *const texts[BIGTEXT_PARTS], int width,
		     int height, bool ascii)
{
	struct bytes joined = { 0 };
	struct bigtext all;
	for (size_t i = 0; i < BIGTEXT_PARTS; i++) {
		if (texts[i] != NULL)
			bytes_printf(&joined, "%s%s", joined.len == 0 ? "" : PART_GAP, texts[i]);
	}
	bool fits = bigtext_squeeze(&all, joined.data, width, height, ascii);
	bytes_done(&joined);
	row->count = 0;
	for (size_t i = 0; fits && i < BIGTEXT_PARTS; i++) {
		if (texts[i] == NULL)
			continue;
		all.text = short_names_in(texts[i]);
		fits = break_lines(&all, width, height, 1);
		row->parts[row->count++] = all;
	}
	return fits;
}

/* Whether a dot covers this half line of a letter's column of cells. */
static bool is_set(const char *const *rows, const struct bigtext *big, int column, int half)
{
	int row = half / big->halves;
	return row < BIGFONT_HEIGHT && rows[row][column / big->columns] != ' ';
}

static void draw_letter(const struct bigtext *big, const char *const *rows, struct surface *surface,
			struct rect clip, int x, int y, enum role role)
{
	static const char *const blocks[] = { NULL, "▀", "▄", "█" };
	int width = (int)strlen(rows[0]) * big->columns;
	for (int half = 0; half < BIGFONT_HEIGHT * big->halves; half += 2, y++) {
		for (int column = 0; column < width; column++) {
			int block = (is_set(rows, big, column, half) ? 1 : 0) +
				    (is_set(rows, big, column, half + 1) ? 2 : 0);
			if (block != 0)
				surface_text(surface, clip, x + column, y, 1, role, blocks[block]);
		}
	}
}

void bigtext_draw(const struct bigtext *big, struct surface *surface, struct rect clip, int x,
		  int y, enum role role)
{
	for (size_t i = 0; i < big->count; i++) {
		const char *text = big->text + big->lines[i].first;
		int at = x;
		for (size_t n = 0; n < big->lines[i].bytes; n++) {
			const char *const *rows =
				bigfont_letter((unsigned char)text[n], big->narrow);
			draw_letter(big, rows, surface, clip, at, y, role);
			at += ((int)strlen(rows[0]) + 1) * big->columns;
		}
		y += (BIGFONT_HEIGHT + LINE_GAP) * big->halves / 2;
	}
}

void bigtext_draw_row(const struct bigtext_row *row, struct surface *surface, struct rect rect,
		      enum role role)
{
	int spare = rect.width;
	int x = rect.x;
	for (size_t i = 0; i < row->count; i++)
		spare -= row->parts[i].width;
	for (size_t i = 0; i < row->count; i++) {
		const int gap = i == 0 ? 0 : spare / (int)(row->count - i);
		bigtext_draw(&row->parts[i], surface, rect, x + gap, rect.y, role);
		x += gap + row->parts[i].width;
		spare -= gap;
	}
}
