/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The format xlsx (ECMA-376): a workbook for LibreOffice and Excel with one sheet. Only columns of numbers have numbers: texts
 * stay texts, even "007" and "=1+1". */

#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/zip.h"
#include "base/secret.h"
#include "base/text.h"
#include "report/grid.h"
#include "report/report.h"

/* Limits of Excel. */
#define ROWS_MAX ((size_t)1048576)
#define TEXT_MAX ((size_t)32767)

/* Digits of a number that a spreadsheet keeps. */
#define DIGITS_MAX 15

/* Width of the widest column, in characters. */
#define WIDTH_MAX 60

#define DECLARATION "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define PACKAGE     "http://schemas.openxmlformats.org/package/2006/"
#define DOCUMENT    "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
#define SHEET       "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
#define CONTENT     "application/vnd.openxmlformats-officedocument.spreadsheetml."

/* The parts that are the same in each workbook. The second style is for the first row. */
static const struct zip_file parts[] = {
	{ "[Content_Types].xml", DECLARATION
	  "<Types xmlns=\"" PACKAGE "content-types\">"
	  "<Default Extension=\"rels\" ContentType=\""
	  "application/vnd.openxmlformats-package.relationships+xml\"/>"
	  "<Override PartName=\"/xl/workbook.xml\" ContentType=\"" CONTENT "sheet.main+xml\"/>"
	  "<Override PartName=\"/xl/styles.xml\" ContentType=\"" CONTENT "styles+xml\"/>"
	  "<Override PartName=\"/xl/worksheets/sheet1.xml\" ContentType=\"" CONTENT
	  "worksheet+xml\"/></Types>" },
	{ "_rels/.rels", DECLARATION
	  "<Relationships xmlns=\"" PACKAGE "relationships\"><Relationship Id=\"rId1\" "
	  "Type=\"" DOCUMENT "/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>" },
	{ "xl/_rels/workbook.xml.rels", DECLARATION
	  "<Relationships xmlns=\"" PACKAGE "relationships\">"
	  "<Relationship Id=\"rId1\" Type=\"" DOCUMENT
	  "/worksheet\" Target=\"worksheets/sheet1.xml\"/>"
	  "<Relationship Id=\"rId2\" Type=\"" DOCUMENT "/styles\" Target=\"styles.xml\"/>"
	  "</Relationships>" },
	{ "xl/styles.xml", DECLARATION
	  "<styleSheet xmlns=\"" SHEET "\"><fonts count=\"2\">"
	  "<font><sz val=\"11\"/><name val=\"Calibri\"/></font>"
	  "<font><b/><sz val=\"11\"/><name val=\"Calibri\"/></font></fonts>"
	  "<fills count=\"1\"><fill><patternFill patternType=\"none\"/></fill></fills>"
	  "<borders count=\"1\"><border/></borders>"
	  "<cellStyleXfs count=\"1\"><xf/></cellStyleXfs>"
	  "<cellXfs count=\"2\"><xf xfId=\"0\"/><xf xfId=\"0\" fontId=\"1\" applyFont=\"1\"/>"
	  "</cellXfs></styleSheet>" },
};

/* Whether a spreadsheet can store the text as a number without a loss: "0", "-12", "0.250", but not "007", "1e5" or too many digits. */
static bool workbook_is_number(const char *text)
{
	const char *digit = text + (*text == '-');
	size_t whole = strspn(digit, "0123456789");
	size_t part = digit[whole] == '.' ? strspn(digit + whole + 1, "0123456789") : 0;
	size_t len = whole + part + (digit[whole] == '.');
	return whole > 0 && (whole == 1 || *digit != '0') && digit[len] == '\0' &&
	       (digit[whole] != '.' || part > 0) && whole + part <= DIGITS_MAX;
}

/* Appends a text for XML, cleaned and escaped. Returns its length in characters. */
static size_t workbook_text(struct bytes *to, const char *text)
{
	char piece[5];
	size_t count = 0;
	struct bytes masked = { 0 };
	text = secret_mask_output(text, &masked);
	for (size_t taken; count < TEXT_MAX && (taken = text_clean_next(text, piece)) > 0;
	     text += taken, count++)
		bytes_append_string(to, piece[0] == '&'   ? "&amp;"
					: piece[0] == '<' ? "&lt;"
					: piece[0] == '>' ? "&gt;"
							  : piece);
	bytes_done(&masked);
	return count;
}

/* Appends a cell; NULL leaves it empty. Returns its length in characters. */
static size_t workbook_put_cell(struct bytes *to, const char *text, bool is_number, bool is_head)
{
	if (text == NULL) {
		bytes_append_string(to, "<c/>");
		return 0;
	}
	if (is_number && workbook_is_number(text)) {
		bytes_printf(to, "<c><v>%s</v></c>", text);
		return strlen(text);
	}
	bytes_printf(to, "<c t=\"inlineStr\"%s><is><t xml:space=\"preserve\">",
		     is_head ? " s=\"1\"" : "");
	size_t width = workbook_text(to, text);
	bytes_append_string(to, "</t></is></c>");
	return width;
}

/* Writes the sheet. Its first row stays visible. */
static void workbook_put_sheet(const struct grid *grid, struct bytes *to)
{
	struct bytes rows = { 0 };
	size_t widths[64] = { 0 }; /* characters of the longest text of each column */
	for (size_t r = 0; r <= grid->rows.count; r++) {
		bytes_printf(&rows, "<row r=\"%zu\">", r + 1);
		for (size_t i = 0; i < grid->column_count; i++) {
			const struct grid_column *column = &grid->columns[i];
			const char *text = r == 0 ? column->name : grid_cells(grid, r - 1)[i];
			size_t width =
				workbook_put_cell(&rows, text, r > 0 && column->is_number, r == 0);
			if (i < ARRAY_SIZE(widths))
				widths[i] = MAX(widths[i], width);
		}
		bytes_append_string(&rows, "</row>");
	}
	bytes_append_string(to, DECLARATION "<worksheet xmlns=\"" SHEET "\"><sheetViews>"
					    "<sheetView workbookViewId=\"0\"><pane ySplit=\"1\" "
					    "topLeftCell=\"A2\" activePane=\"bottomLeft\" "
					    "state=\"frozen\"/></sheetView></sheetViews><cols>");
	for (size_t i = 0; i < ARRAY_SIZE(widths) && (i == 0 || widths[i] > 0); i++)
		bytes_printf(to, "<col min=\"%zu\" max=\"%zu\" width=\"%zu\" customWidth=\"1\"/>",
			     i + 1, i + 1, MIN(widths[i], WIDTH_MAX) + 2);
	bytes_append_string(to, "</cols><sheetData>");
	bytes_append(to, rows.data, rows.len);
	bytes_append_string(to, "</sheetData></worksheet>");
	bytes_done(&rows);
}

static bool workbook_write(const struct grid *grid, FILE *out, struct error *err)
{
	if (grid->rows.count + 1 > ROWS_MAX)
		return error_set(err,
				 "a sheet holds at most %zu rows, but this table has %zu: use csv",
				 ROWS_MAX, grid->rows.count + 1);
	if (isatty(fileno(out)) == 1)
		return error_set(err,
				 "xlsx is a binary format: redirect it to a file with > FILE.xlsx");
	struct bytes book = { 0 };
	struct bytes sheet = { 0 };
	bytes_printf(&book,
		     DECLARATION "<workbook xmlns=\"" SHEET "\" xmlns:r=\"" DOCUMENT
				 "\"><sheets><sheet name=\"%s\" sheetId=\"1\" r:id=\"rId1\"/>"
				 "</sheets></workbook>",
		     grid->name);
	workbook_put_sheet(grid, &sheet);
	struct zip_file files[ARRAY_SIZE(parts) + 2] = {
		[ARRAY_SIZE(parts)] = { "xl/workbook.xml", book.data },
		{ "xl/worksheets/sheet1.xml", sheet.data },
	};
	memcpy(files, parts, sizeof(parts));
	const bool ok = zip_write(out, files, ARRAY_SIZE(files), err);
	bytes_done(&sheet);
	bytes_done(&book);
	return ok;
}

const struct report_format xlsx_report = { .name = "xlsx", .write_table = workbook_write };
