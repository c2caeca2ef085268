/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/csv.h"
#include "support/test.h"

/* Writes each record as "LINE:CELL|CELL|…;", with "…" behind an open one. */
static void describe(const struct csv_record *record, struct bytes *out)
{
	uint32_t ends[16];
	struct csv_cells cells = { .separator = ',', .ends = ends, .max = ARRAY_SIZE(ends) };
	struct bytes scratch = { 0 };
	csv_split(record, &cells, &scratch);
	bytes_printf(out, "%zu:", record->line);
	for (size_t i = 0; i < cells.count && i < cells.max; i++) {
		struct slice cell = csv_cell(&cells, i);
		bytes_append_string(out, i == 0 ? "" : "|");
		bytes_append(out, cell.s, cell.len);
	}
	bytes_append_string(out, record->open ? "…;" : ";");
	bytes_done(&scratch);
}

static void read_records(const char *text, size_t piece, bool quoting, struct bytes *out)
{
	struct csv_reader reader = { .separator = ',', .quoting = quoting };
	struct csv_record record;
	size_t len = strlen(text);
	bytes_append_string(out, "");
	for (size_t at = 0; at < len; at += piece) {
		const char *data = text + at;
		const char *end = data + (len - at < piece ? len - at : piece);
		while (csv_reader_next(&reader, &data, end, &record))
			describe(&record, out);
	}
	if (csv_reader_end(&reader, &record))
		describe(&record, out);
	csv_reader_done(&reader);
}

static const struct {
	const char *text;
	const char *expected;
} cases[] = {
	{ "", "" },
	{ "a", "1:a;" },
	{ "a,b\n", "1:a|b;" },
	{ "a,b,\n", "1:a|b|;" },
	{ ",\n,", "1:|;2:|;" },
	{ "\n\na\n", "1:;2:;3:a;" },
	{ "a\r\nb,c\r\n", "1:a;2:b|c;" },
	{ "a\rb\n", "1:a\rb;" },
	{ "\"a\",b\n", "1:a|b;" },
	{ "\"a,b\",c\n", "1:a,b|c;" },
	{ "\"\",\"\"\n", "1:|;" },
	{ "\"a\"\"b\",\"\"\"\"\n", "1:a\"b|\";" },
	{ "\"a\nb\",c\nd\n", "1:a\nb|c;3:d;" },
	{ "\"a\r\nb\"\r\nd\n", "1:a\r\nb;3:d;" },
	/* What stands behind the closing quote belongs to the cell. */
	{ "\"a\"b,c\n", "1:ab|c;" },
	{ "\"a\"b\"c\",d\n", "1:ab\"c\"|d;" },
	/* A quote that does not begin a cell is a quote. */
	{ "a\"b,\"c\nd\n", "1:a\"b|c\nd\n…;" },
	{ "a \"q\" b,c\nd\n", "1:a \"q\" b|c;2:d;" },
	{ " \"a,b\"\n", "1: \"a|b\";" },
	{ "\"a", "1:a…;" },
	{ "\"a\"\"", "1:a\"…;" },
	{ "\"a\"", "1:a;" },
};

static void records_and_cells(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		for (size_t piece = 1; piece < 20; piece++) {
			struct bytes out = { 0 };
			read_records(cases[i].text, piece, true, &out);
			assert_string_equal(out.data, cases[i].expected);
			bytes_done(&out);
		}
	}
}

static void without_quoting_each_line_is_a_record(void **state)
{
	for (size_t piece = 1; piece < 20; piece++) {
		struct bytes out = { 0 };
		read_records("x: a,\"\nb,\"c\n", piece, false, &out);
		assert_string_equal(out.data, "1:x: a|;2:b|c;");
		bytes_done(&out);
	}
}

/* The number of cells is known beyond what there is room for, in both ways of splitting. */
static void more_cells_than_room(void **state)
{
	for (int quotes = 0; quotes < 2; quotes++) {
		struct bytes text = { 0 };
		struct bytes scratch = { 0 };
		bytes_append_string(&text, quotes ? "\"x\"" : "x");
		for (int i = 0; i < 1000; i++)
			bytes_append_string(&text, ",yy");
		const struct csv_record record = { .text = text.data,
						   .len = text.len,
						   .quotes = quotes != 0 };
		uint32_t ends[300];
		struct csv_cells cells = { .separator = ',',
					   .ends = ends,
					   .max = ARRAY_SIZE(ends) };
		csv_split(&record, &cells, &scratch);
		assert_int_equal(cells.count, 1001);
		assert_int_equal(csv_cell(&cells, 0).len, 1);
		for (size_t i = 1; i < cells.max; i++) {
			struct slice cell = csv_cell(&cells, i);
			assert_int_equal(cell.len, 2);
			assert_memory_equal(cell.s, "yy", 2);
		}
		bytes_done(&text);
		bytes_done(&scratch);
	}
}

/* Eight bytes are split at once. The other bytes differ from a comma in a single bit. */
static void separators_are_found_in_each_pattern(void **state)
{
	for (unsigned pattern = 0; pattern < 1024; pattern++) {
		char text[10];
		uint32_t ends[16];
		struct csv_cells cells = { .separator = ',',
					   .ends = ends,
					   .max = ARRAY_SIZE(ends) };
		struct bytes scratch = { 0 };
		size_t found = 0;
		for (unsigned i = 0; i < sizeof(text); i++)
			text[i] = (char)((pattern >> i & 1) != 0 ? ','
								 : ',' ^ 1 << (i + pattern) % 8);
		csv_split(&(struct csv_record){ .text = text, .len = sizeof(text) }, &cells,
			  &scratch);
		for (unsigned i = 0; i < sizeof(text); i++) {
			if (text[i] == ',')
				assert_int_equal(ends[found++], i);
		}
		assert_int_equal(cells.count, found + 1);
		bytes_done(&scratch);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(records_and_cells),
		cmocka_unit_test(without_quoting_each_line_is_a_record),
		cmocka_unit_test(more_cells_than_room),
		cmocka_unit_test(separators_are_found_in_each_pattern),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
