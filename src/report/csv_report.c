/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The format csv (RFC 4180). A cell that a spreadsheet takes for a formula gets an apostrophe in front, which makes it text. */

#include <string.h>

#include "base/bytes.h"
#include "base/num.h"
#include "base/secret.h"
#include "base/text.h"
#include "report/grid.h"
#include "report/report.h"

/* Whether a spreadsheet would take the text for a formula. It skips leading blanks, and accepts the full-width signs, too. */
static bool csv_report_is_formula(const char *text)
{
	double number;
	char first[5];
	size_t taken;
	while ((taken = text_clean_next(text, first)) > 0 && strcmp(first, " ") == 0)
		text += taken;
	return text_has_prefix_of("=|+|-|@|＝|＋|－|＠", first) && !num_double(text, &number);
}

static void csv_report_put_cell(FILE *out, const char *text)
{
	char piece[5];
	struct bytes masked = { 0 };
	if (text == NULL)
		return;
	text = secret_mask_output(text, &masked);
	bool quoted = text[strcspn(text, "\",;")] != '\0';
	if (quoted)
		putc('"', out);
	if (csv_report_is_formula(text))
		putc('\'', out);
	for (size_t taken; (taken = text_clean_next(text, piece)) > 0; text += taken)
		fputs(piece[0] == '"' ? "\"\"" : piece, out);
	if (quoted)
		putc('"', out);
	bytes_done(&masked);
}

static bool csv_report_write(const struct grid *grid, FILE *out, UNUSED struct error *err)
{
	for (size_t i = 0; i < grid->column_count; i++)
		fprintf(out, "%s%s", i > 0 ? "," : "", grid->columns[i].name);
	fputs("\r\n", out);
	for (size_t r = 0; r < grid->rows.count; r++) {
		for (size_t i = 0; i < grid->column_count; i++) {
			if (i > 0)
				putc(',', out);
			csv_report_put_cell(out, grid_cells(grid, r)[i]);
		}
		fputs("\r\n", out);
	}
	return true;
}

const struct report_format csv_report = { .name = "csv", .write_table = csv_report_write };
