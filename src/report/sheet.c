/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/sheet.h"

#include <assert.h>
#include <string.h>

#include "base/bytes.h"
#include "base/secret.h"
#include "base/short_names.h"
#include "base/text.h"

#define ELLIPSIS 0x2026u
#define NO_BREAK 0xA0u
#define TIMES    0xD7u

/* Stands for a blank at which no line is broken; cleaned text holds no control character of its own. */
#define GLUE '\x1f'

/* What ASCII has for a character: a mark for each of its columns. */
static size_t put_ascii(uint32_t code, char *out)
{
	if (code < 0x80) {
		out[0] = (char)code;
		return 1;
	}
	int width = text_code_width(code);
	if (code == TIMES) {
		out[0] = 'x';
		return 1;
	}
	for (int i = 0; i < width; i++)
		out[i] = code == ELLIPSIS ? '~' : '?';
	return (size_t)width;
}

/* Cleans a text into sheet->text. */
static char *clean(struct sheet *sheet, const char *text)
{
	struct bytes shorter = { 0 };
	text_clean(short_names_apply(text, &shorter), sheet->text, sizeof(sheet->text));
	bytes_done(&shorter);
	/* A character is never fewer bytes than columns, so this may be done in place. */
	char *to = sheet->text;
	uint32_t code;
	const char *from = sheet->text;
	for (size_t n; (n = text_next(from, &code)) > 0; from += n) {
		if (code == NO_BREAK) {
			*to++ = GLUE;
		} else if (sheet->ascii) {
			to += put_ascii(code, to);
		} else {
			memmove(to, from, n);
			to += n;
		}
	}
	*to = '\0';
	return sheet->text;
}

static bool is_blank(char c)
{
	return c == ' ' || c == GLUE;
}

/* Writes text that is clean and fits. Blanks at its end wait for what follows. */
static void put_raw(struct sheet *sheet, const char *text, size_t len, int width)
{
	size_t trailing = 0;
	while (trailing < len && is_blank(text[len - 1 - trailing]))
		trailing++;
	len -= trailing;
	if (len > 0 && sheet->full) {
		putc('\n', sheet->out);
		sheet->blanks = sheet->column;
		sheet->full = false;
	}
	if (len > 0) {
		fprintf(sheet->out, "%*s", sheet->blanks, "");
		sheet->blanks = 0;
	}
	for (size_t i = 0; i < len; i++)
		putc(text[i] == GLUE ? ' ' : text[i], sheet->out);
	sheet->blanks += (int)trailing;
	sheet->column += width;
}

static void put_string(struct sheet *sheet, const char *text)
{
	put_raw(sheet, text, strlen(text), text_width(text));
}

void sheet_end(struct sheet *sheet)
{
	putc('\n', sheet->out);
	sheet->column = 0;
	sheet->blanks = 0;
	sheet->full = false;
}

void sheet_to(struct sheet *sheet, int column)
{
	if (column > SHEET_WIDTH)
		column = SHEET_WIDTH;
	if (column > sheet->column) {
		sheet->blanks += column - sheet->column;
		sheet->column = column;
	}
}

static int columns_left(const struct sheet *sheet, int width)
{
	int left = SHEET_WIDTH - sheet->column;
	return width < left ? width : left;
}

static void put_shortened(struct sheet *sheet, const char *text, int width)
{
	text_shorten(text, width, sheet->ascii, sheet->cut, sizeof(sheet->cut));
	put_string(sheet, sheet->cut);
}

void sheet_put(struct sheet *sheet, const char *text)
{
	put_shortened(sheet, clean(sheet, text), columns_left(sheet, SHEET_WIDTH));
}

/* Bytes of a text that fit into `width` columns; at least one character, so that wrapping ends. */
static size_t fitting(const char *text, size_t len, int width, int *used)
{
	size_t done = 0;
	uint32_t code;
	*used = 0;
	while (done < len) {
		size_t n = text_next(text + done, &code);
		int columns = text_code_width(code);
		if (n == 0 || (done > 0 && *used + columns > width))
			break;
		done += n;
		*used += columns;
	}
	return done;
}

static int word_width(const char *word, size_t len)
{
	int used;
	fitting(word, len, SHEET_TEXT_SIZE, &used);
	return used;
}

void sheet_mark(struct sheet *sheet, enum mark mark)
{
	put_string(sheet, mark_glyph(mark, sheet->ascii));
	sheet_to(sheet, sheet->column + 1);
}

/* Breaks before the next word. */
static void break_line(struct sheet *sheet, int indent)
{
	sheet->blanks = 0;
	sheet_end(sheet);
	sheet_to(sheet, indent);
}

/* Goes to a column further left, where nothing stands on the line yet, or else on the next one: a name that is split cannot be
 * copied. */
static void outdent(struct sheet *sheet, int column)
{
	if (sheet->blanks < sheet->column)
		break_line(sheet, 0);
	sheet->column = column;
	sheet->blanks = column;
}

/* Wraps what stands in sheet->text. */
static void wrap(struct sheet *sheet, int indent)
{
	const char *word = sheet->text;
	bool begun = false;
	while (*(word += strspn(word, " ")) != '\0') {
		size_t len = strcspn(word, " ");
		int width = word_width(word, len);
		if (sheet->column + begun + width > SHEET_WIDTH && begun) {
			break_line(sheet, indent);
			begun = false;
		}
		if (begun)
			sheet_to(sheet, sheet->column + 1);
		if (sheet->column + width > SHEET_WIDTH && width <= SHEET_WIDTH)
			outdent(sheet, SHEET_WIDTH - width);
		/* A word that is longer than any line is split. */
		while (sheet->column + width > SHEET_WIDTH) {
			if (SHEET_WIDTH - sheet->column < 2)
				break_line(sheet, indent);
			int used;
			size_t part = fitting(word, len, SHEET_WIDTH - sheet->column, &used);
			put_raw(sheet, word, part, used);
			word += part;
			len -= part;
			width -= used;
			if (len > 0)
				break_line(sheet, indent);
		}
		put_raw(sheet, word, len, width);
		word += len;
		begun = true;
	}
}

/* Writes what is longer than its place: over those of the next ones, or where the line ends before that, at the end of a line of
 * its own; of `text`, which stands in sheet->text or is a part of it, what is longer than a line on several. */
static void put_long(struct sheet *sheet, const char *text, int end)
{
	int need = text_width(text);
	if (sheet->column + need > SHEET_WIDTH) {
		sheet->full = sheet->full || sheet->column > 0;
		sheet->column = need < SHEET_WIDTH ? SHEET_WIDTH - need : 0;
	}
	if (need > SHEET_WIDTH)
		wrap(sheet, 0);
	else
		put_string(sheet, text);
	sheet->column = end;
	sheet->full = true;
}

void sheet_cell(struct sheet *sheet, const char *text, int width, enum column_align align)
{
	width = columns_left(sheet, width);
	int end = sheet->column + width;
	text = clean(sheet, text);
	int need = text_width(text);
	if (need > width && align != ALIGN_PROSE) {
		put_long(sheet, text, end);
		return;
	}
	if (align == ALIGN_RIGHT && need < width)
		sheet_to(sheet, end - need);
	put_shortened(sheet, text, width);
	sheet_to(sheet, end);
}

#define LIST_COUNT 5 /* " +999" */

void sheet_list(struct sheet *sheet, const char *text, int width)
{
	width = columns_left(sheet, width);
	int end = sheet->column + width;
	text = clean(sheet, text);
	int first = word_width(text, strcspn(text, " "));
	text_shorten_words(text, first > width ? first + LIST_COUNT : width, sheet->ascii,
			   sheet->cut, sizeof(sheet->cut));
	if (first > width) {
		put_long(sheet, sheet->cut, end);
		return;
	}
	put_string(sheet, sheet->cut);
	sheet_to(sheet, end);
}

void sheet_wrap(struct sheet *sheet, int indent, const char *text)
{
	assert(indent < SHEET_WIDTH - 2);
	clean(sheet, text);
	wrap(sheet, indent);
}

void sheet_line(struct sheet *sheet, int indent, const char *fmt, ...)
{
	char text[SHEET_TEXT_SIZE];
	TEXT_FORMAT(text, fmt);
	sheet_to(sheet, indent);
	sheet_wrap(sheet, indent, text);
	sheet_end(sheet);
}

void sheet_label(struct sheet *sheet, int column, const char *label, int text_column)
{
	sheet_to(sheet, column);
	sheet_put(sheet, label);
	sheet_to(sheet, text_column);
}

void sheet_severity(struct sheet *sheet, int column, enum severity severity)
{
	sheet_to(sheet, column);
	sheet_mark(sheet, mark_of_severity(severity));
	sheet_cell(sheet, severity_name(severity), 9, ALIGN_LEFT);
}

void sheet_command(struct sheet *sheet, const char *command)
{
	struct bytes masked = { 0 };
	char piece[5];
	command = secret_mask_output(command, &masked);
	for (size_t taken; (taken = text_clean_next(command, piece)) > 0; command += taken) {
		uint32_t code;
		text_next(piece, &code);
		if (sheet->ascii)
			piece[put_ascii(code, piece)] = '\0';
		put_string(sheet, piece);
	}
	sheet_end(sheet);
	bytes_done(&masked);
}

void sheet_heading(struct sheet *sheet, const char *fmt, ...)
{
	char text[256];
	TEXT_FORMAT(text, fmt);
	const char *rule = sheet->ascii ? "-" : "─";
	sheet_end(sheet);
	put_string(sheet, rule);
	put_string(sheet, rule);
	sheet_to(sheet, 3);
	put_shortened(sheet, clean(sheet, text), SHEET_WIDTH - 6);
	sheet_to(sheet, sheet->column + 1);
	while (sheet->column < SHEET_WIDTH)
		put_string(sheet, rule);
	sheet_end(sheet);
}
