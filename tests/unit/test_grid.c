/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A table of texts as CSV and in an HTML page: a name stays text, with any characters. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "report/grid.h"
#include "report/report.h"
#include "support/test.h"

static const struct grid_column columns[] = {
	{ "node", "Node", false },
	{ "fails", "Fails", true },
	{ "nothing", "Nothing", false },
};

static struct grid grid_of(const char *const *names, size_t count)
{
	struct grid grid = {
		.name = "fails",
		.title = "Fails & more",
		.columns = columns,
		.column_count = ARRAY_SIZE(columns),
	};
	for (size_t i = 0; i < count; i++) {
		grid_row(&grid, MARK_WARNING);
		grid_put(&grid, names[i]);
		grid_putf(&grid, "%zu", i);
	}
	return grid;
}

static char *text_of(struct grid *grid, bool as_html)
{
	struct error err;
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	if (as_html)
		grid_html(out, *grid);
	else
		assert_true(report_write_table(*grid, "csv", out, &err));
	fclose(out);
	return text;
}

static void csv_is_that_of_the_rfc(void **state)
{
	static const char *const names[] = { "n1", "a,b", "say \"x\"", "two\nlines", NULL };
	struct grid grid = grid_of(names, ARRAY_SIZE(names));
	char *text = text_of(&grid, false);
	assert_string_equal(text, "node,fails,nothing\r\n"
				  "n1,0,\r\n"
				  "\"a,b\",1,\r\n"
				  "\"say \"\"x\"\"\",2,\r\n"
				  "two lines,3,\r\n"
				  ",4,\r\n");
	free(text);
}

static void a_formula_is_text_and_a_number_is_none(void **state)
{
	static const struct {
		const char *cell;
		const char *written;
	} cases[] = {
		{ "=1+1", "'=1+1" },
		{ "+1+1", "'+1+1" },
		{ "-1+1", "'-1+1" },
		{ "@SUM(A1)", "'@SUM(A1)" },
		{ "＝1", "'＝1" },
		{ "\t=1", "' =1" },
		{ "-5", "-5" },
		{ "-1.5", "-1.5" },
		{ "-INFINITY", "'-INFINITY" },
		{ "a=1", "a=1" },
		{ "\x01=1", "\xEF\xBF\xBD=1" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char wanted[64];
		struct grid grid = grid_of(&cases[i].cell, 1);
		char *text = text_of(&grid, false);
		snprintf(wanted, sizeof(wanted), "\r\n%s,0,\r\n", cases[i].written);
		assert_string_equal(strstr(text, "\r\n"), wanted);
		free(text);
	}
}

static void html_is_escaped_and_clean(void **state)
{
	static const char *const names[] = { "<b a='1' c=\"2\">&\x1b\xff" };
	struct grid grid = grid_of(names, 1);
	char *text = text_of(&grid, true);
	assert_non_null(strstr(text, "<h2>Fails &amp; more</h2>"));
	assert_non_null(strstr(
		text, "&lt;b a=&#39;1&#39; c=&quot;2&quot;&gt;&amp;\xEF\xBF\xBD\xEF\xBF\xBD</td>"));
	assert_null(strstr(text, "Nothing"));
	free(text);
}

static void a_time_stays_in_one_line(void **state)
{
	(void)state;
	static const char *const names[] = { "2026-12-20T08:35:04Z", "2001:db8::2026:12:20",
					     "12345678901" };
	struct grid grid = grid_of(names, ARRAY_SIZE(names));
	char *text = text_of(&grid, true);
	const char *time = strstr(text, "<td class=\"time\"");
	assert_non_null(time);
	assert_non_null(strstr(time, "2026-12-20T08:35:04Z</td>"));
	assert_null(strstr(time + 1, "<td class=\"time\""));
	free(text);
}

static void nothing_is_no_table(void **state)
{
	struct grid grid = grid_of(NULL, 0);
	char *text = text_of(&grid, true);
	assert_string_equal(text, "");
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(csv_is_that_of_the_rfc),
		cmocka_unit_test(a_formula_is_text_and_a_number_is_none),
		cmocka_unit_test(html_is_escaped_and_clean),
		cmocka_unit_test(a_time_stays_in_one_line),
		cmocka_unit_test(nothing_is_no_table),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
