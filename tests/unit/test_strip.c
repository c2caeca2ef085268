/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/bytes.h"
#include "base/text.h"
#include "support/test.h"
#include "ui/graph.h"

#define WIDTH 8

/* What a strip of the readings looks like, without its roles. */
static void assert_strip(const int64_t *values, size_t count, int64_t most, bool ascii,
			 const char *expected)
{
	struct series series = { .count = 0 };
	struct surface surface;
	struct bytes text = { 0 };
	surface_init(&surface, WIDTH, 1, ascii);
	for (size_t i = 0; i < count; i++)
		series_push(&series, values[i]);
	graph_draw_strip(&surface, surface_rect(&surface), 0, 0, WIDTH, &series, most);
	for (int x = 0; x < WIDTH; x++) {
		char utf8[4];
		bytes_append(&text, utf8, text_encode(surface.cells[x].code, utf8));
	}
	assert_string_equal(text.data, expected);
	bytes_done(&text);
	surface_done(&surface);
}

static void the_newest_stands_at_the_right(void **state)
{
	static const int64_t few[] = { 0, 4, 8 };
	static const int64_t many[] = { 8, 8, 8, 1, 2, 3, 4, 5, 6, 7, 8 };
	assert_strip(few, 3, 8, false, "     ▁▄█");
	assert_strip(many, 11, 8, false, "▁▂▃▄▅▆▇█");
	assert_strip(NULL, 0, 8, false, "        ");
}

static void a_gap_is_not_nothing_and_little_is_not_none(void **state)
{
	static const int64_t values[] = { 1000000, -1, 1, 0 };
	assert_strip(values, 4, 0, false, "    █·▁▁");
	struct surface surface;
	struct series series = { .count = 0 };
	surface_init(&surface, 2, 1, false);
	series_push(&series, 1);
	series_push(&series, 0);
	graph_draw_strip(&surface, surface_rect(&surface), 0, 0, 2, &series, 1000);
	assert_int_equal(surface.cells[0].role, ROLE_BAR);
	assert_int_equal(surface.cells[1].role, ROLE_BAR_EMPTY);
	surface_done(&surface);
}

static void the_highest_reading_fills_it_where_no_limit_is_given(void **state)
{
	static const int64_t values[] = { 1, 2, 4 };
	static const int64_t still[] = { 0, 0 };
	assert_strip(values, 3, 0, false, "     ▂▄█");
	assert_strip(still, 2, 0, false, "      ▁▁");
	assert_strip(values, 3, 2, false, "     ▄██");
}

static void it_is_seen_in_ascii(void **state)
{
	static const int64_t values[] = { 0, 2, 3, 4, 5, 6, 7, 8 };
	assert_strip(values, 8, 8, true, "_.:=+*##");
}

/* The same readings as a graph of two lines. */
static void a_graph_has_several_lines_and_flat_ones_are_detected(void **state)
{
	static const int32_t values[] = { 0, 4, 8, SERIES_GAP, 1 };
	/* From the lowest to the highest. */
	static const uint32_t expected[2][5] = { { ' ', ' ', 0x2588, ' ', ' ' },
						 { 0x2581, 0x2588, 0x2588, ' ', 0x2582 } };
	struct surface surface;
	assert_true(graph_is_calm(values, 1));
	assert_false(graph_is_calm(values, 5));
	surface_init(&surface, WIDTH, 2, false);
	graph_draw_values(&surface, (struct rect){ 0, 0, 5, 2 }, values, 5);
	for (int y = 0; y < 2; y++) {
		for (int x = 0; x < 5; x++)
			assert_int_equal(surface.cells[y * WIDTH + x].code, expected[y][x]);
	}
	surface_done(&surface);
}

static void without_a_series_there_is_nothing(void **state)
{
	struct surface surface;
	surface_init(&surface, 3, 1, false);
	graph_draw_strip(&surface, surface_rect(&surface), 0, 0, 3, NULL, 0);
	assert_int_equal(surface.cells[0].code, ' ');
	surface_done(&surface);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_newest_stands_at_the_right),
		cmocka_unit_test(a_gap_is_not_nothing_and_little_is_not_none),
		cmocka_unit_test(the_highest_reading_fills_it_where_no_limit_is_given),
		cmocka_unit_test(it_is_seen_in_ascii),
		cmocka_unit_test(a_graph_has_several_lines_and_flat_ones_are_detected),
		cmocka_unit_test(without_a_series_there_is_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
