/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy statistics in columns, as JSON, and with other headings. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "support/test.h"

#define ROWS    4
#define COLUMNS 9

static const struct source file = { .kind = SOURCE_FILE, .spec = "file:x", .target = "x" };

/* Row 0 is the header. */
struct table {
	const char *cells[ROWS][COLUMNS];
};

enum style { STYLE_CSV, STYLE_JSON, STYLE_COLUMNS, STYLE_SHIFTED, STYLE_COLLAPSED };

static struct table make_table(unsigned *seed)
{
	static const char *const choices[COLUMNS][5] = {
		{ "pxname", "web", "web", "web", "web" },
		{ "svname", "ash", "elm", "UP", "L4OK" },
		{ "qcur", "", "", "1", "2" },
		{ "scur", "", "3", "4", "5" },
		{ "status", "UP 1/3", "DOWN", "no check", "MAINT (via a/b)" },
		{ "weight", "", "6", "7", "8" },
		{ "check_status", "", "L4CON", "* L7OK", "L7STS" },
		{ "check_code", "", "", "200", "503" },
		{ "agent_status", "", "", "", "L4TOUT" },
	};
	struct table table;
	for (size_t row = 0; row < ROWS; row++) {
		for (size_t i = 0; i < COLUMNS; i++)
			table.cells[row][i] = choices[i][row == 0 ? 0 : 1 + rand_r(seed) % 4];
	}
	return table;
}

static void print_json(const struct table *table, struct bytes *out)
{
	for (size_t row = 1; row < ROWS; row++) {
		bytes_append_string(out, row == 1 ? "[[" : "],\n[");
		for (size_t i = 0; i < COLUMNS; i++) {
			const char *cell = table->cells[row][i];
			const char *quote = cell[0] >= '0' && cell[0] <= '9' ? "" : "\"";
			if (cell[0] != '\0')
				bytes_printf(
					out,
					"%s{\"objType\":\"Server\",\"field\":{\"name\":\"%s\"},"
					"\"value\":{\"value\":%s%s%s}}",
					i == 0 ? "" : ",", table->cells[0][i], quote, cell, quote);
		}
	}
	bytes_append_string(out, "]]\n");
}

static void print_rows(const struct table *table, enum style style, struct bytes *out)
{
	for (size_t row = 0; row < ROWS; row++) {
		for (size_t i = 0; i < COLUMNS; i++) {
			const char *cell = table->cells[row][i];
			if (style == STYLE_CSV)
				bytes_printf(out, "%s,", cell);
			else if (style == STYLE_COLUMNS || cell[0] != '\0')
				bytes_printf(out, "%-*s ", style == STYLE_COLLAPSED ? 1 : 17, cell);
		}
		bytes_append_string(out, "\n");
	}
}

static struct section *parse(const char *text)
{
	struct error err;
	struct section *section =
		collector_parse(&haproxy_collector, &file, text, strlen(text), NULL, &err);
	if (section == NULL)
		fail_msg("%s in:\n%s", err.text, text);
	return section;
}

static bool is_consistent(const struct hap_row *row, const struct hap_row *truth, bool may_lose)
{
	bool ok = same_text(row->name, truth->name) && same_text(row->status, truth->status);
	for (size_t i = 0; i < HAP_NUMBER_COUNT; i++)
		ok = ok &&
		     (row->numbers[i] == truth->numbers[i] || (may_lose && row->numbers[i] == -1));
	for (size_t i = 0; i < HAP_TEXT_COUNT; i++)
		ok = ok && (same_or_none(row->texts[i], truth->texts[i]) ||
			    (may_lose && row->texts[i] == NULL));
	return ok;
}

static void a_value_is_right_or_reported_as_unknown(UNUSED void **state)
{
	unsigned seed = 106;
	for (size_t round = 0; round < 2000; round++) {
		const struct table table = make_table(&seed);
		const enum style style = (enum style)(STYLE_JSON + round % 4);
		struct bytes csv = { 0 };
		struct bytes text = { 0 };
		print_rows(&table, STYLE_CSV, &csv);
		if (style == STYLE_JSON)
			print_json(&table, &text);
		else
			print_rows(&table, style, &text);
		struct section *truth = parse(csv.data);
		struct section *section = parse(text.data);
		assert_int_equal(section->data.haproxy->row_count, ROWS - 1);
		assert_true(style != STYLE_JSON || section->note_count == 0);
		for (size_t i = 0; i < ROWS - 1; i++) {
			if (!is_consistent(&section->data.haproxy->rows[i],
					   &truth->data.haproxy->rows[i], section->note_count > 0))
				fail_msg("row %zu of:\n%s", i + 1, text.data);
		}
		section_unref(truth);
		section_unref(section);
		bytes_done(&csv);
		bytes_done(&text);
	}
}

static void one_gap_proves_all_columns(UNUSED void **state)
{
	struct section *section = parse("# pxname  svname  status  weight  act  bck\n"
					"web       ash     UP      5\n"
					"web       elm     UP              1\n");
	assert_int_equal(section->note_count, 0);
	assert_int_equal(section->data.haproxy->rows[0].numbers[HAP_WEIGHT], 5);
	section_unref(section);
}

static void a_hash_in_its_own_column_proves_none(UNUSED void **state)
{
	struct section *section = parse("#    pxname  svname  scur  status  check_status\n"
					"web  ash     3       DOWN  L4CON\n");
	const struct hap_row *row = section->data.haproxy->rows;
	assert_string_equal(row->name, "ash");
	assert_string_equal(row->texts[HAP_CHECK_STATUS], "L4CON");
	assert_non_null(strstr(section->notes[0], "first in line 2; 1 value is unknown"));
	section_unref(section);
}

static void a_row_that_cannot_be_read_is_malformed(UNUSED void **state)
{
	struct section *section = parse("# pxname  svname  scur  status\nweb elm 3\n");
	assert_int_equal(section->data.haproxy->malformed_count, 1);
	section_unref(section);
}

static void a_renamed_heading_is_read_or_named(UNUSED void **state)
{
	struct section *section = parse("Pxname,Svname,Status,Check Status\nweb,ash,DOWN,L4CON\n");
	assert_string_equal(section->data.haproxy->rows->texts[HAP_CHECK_STATUS], "L4CON");
	section_unref(section);
	section = parse("Pxname,Svname,Status,Check Result\nweb,ash,DOWN,L4CON\n");
	assert_non_null(strstr(section->notes[0], "\"Check Result\" was not read"));
	section_unref(section);
}

static void cut_json_is_refused(UNUSED void **state)
{
	unsigned seed = 1;
	struct error err;
	struct bytes text = { 0 };
	const struct table table = make_table(&seed);
	print_json(&table, &text);
	for (size_t len = 1; len < text.len - 1; len++)
		assert_null(collector_parse(&haproxy_collector, &file, text.data, len, NULL, &err));
	bytes_done(&text);
}

static void a_sentence_about_a_state_is_no_row(UNUSED void **state)
{
	struct section *section = parse("pxname  svname   scur  status  mode\n"
					"web     ash      0     DOWN    http\n"
					"web elm 0 UP http\n"
					"web     BACKEND  0     UP      http\n\n"
					"My server is DOWN\nash is DOWN since Monday\n");
	assert_int_equal(section->data.haproxy->row_count, 3);
	section_unref(section);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_value_is_right_or_reported_as_unknown),
		cmocka_unit_test(one_gap_proves_all_columns),
		cmocka_unit_test(a_hash_in_its_own_column_proves_none),
		cmocka_unit_test(a_row_that_cannot_be_read_is_malformed),
		cmocka_unit_test(a_renamed_heading_is_read_or_named),
		cmocka_unit_test(cut_json_is_refused),
		cmocka_unit_test(a_sentence_about_a_state_is_no_row),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
