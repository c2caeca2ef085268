/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which columns of a table fit, and how wide. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "report/tables/table.h"
#include "support/test.h"

static int total(const int *shown, size_t count)
{
	int sum = 0;
	for (size_t i = 0; i < count; i++)
		sum += shown[i] > 0 ? shown[i] + (sum > 0) : 0;
	return sum;
}

static int least_width(const struct table *table)
{
	int sum = 0;
	for (size_t i = 0; i < table->column_count; i++) {
		if (table->columns[i].priority == 1)
			sum += table->columns[i].min_width + (sum > 0);
	}
	return sum;
}

static bool can_grow(const struct column *column, int width)
{
	return column->weight > 0 && (column->max_width == 0 || width < column->max_width);
}

/* What holds for each layout, whatever the table and width. */
static void check_layout(const struct table *table, int width)
{
	int shown[TABLE_COLUMNS_MAX];
	bool growing = false;
	int dropped = INT32_MAX; /* the least important that is shown must not be below this */
	table_layout(table, width, shown);
	for (size_t i = 0; i < table->column_count; i++) {
		const struct column *column = &table->columns[i];
		if (shown[i] == 0) {
			assert_true(column->priority > 1);
			if (column->priority < dropped)
				dropped = column->priority;
			continue;
		}
		assert_true(shown[i] >= column->min_width);
		assert_true(column->max_width == 0 || shown[i] <= column->max_width);
		growing = growing || can_grow(column, shown[i]);
	}
	for (size_t i = 0; i < table->column_count; i++)
		assert_true(shown[i] == 0 || table->columns[i].priority <= dropped);
	if (width >= least_width(table))
		assert_true(total(shown, table->column_count) <= width);
	/* Spare width is used while a column can take it. */
	if (growing && width >= least_width(table))
		assert_int_equal(total(shown, table->column_count), width);
}

static void layouts_of_all_tables_hold_their_properties(void **state)
{
	for (size_t t = 0; t < table_count; t++) {
		int before[TABLE_COLUMNS_MAX] = { 0 };
		int shown[TABLE_COLUMNS_MAX];
		assert_true(tables[t]->column_count <= TABLE_COLUMNS_MAX);
		for (int width = 1; width <= 300; width++) {
			check_layout(tables[t], width);
			/* More width never takes a column away. */
			table_layout(tables[t], width, shown);
			for (size_t i = 0; i < tables[t]->column_count; i++)
				assert_true(before[i] == 0 || shown[i] > 0);
			memcpy(before, shown, sizeof(before));
		}
	}
}

static void layouts_of_random_tables_hold_their_properties(void **state)
{
	struct column columns[12];
	unsigned seed = 20261124;
	for (int round = 0; round < 3000; round++) {
		size_t count = 1 + (size_t)rand_r(&seed) % ARRAY_SIZE(columns);
		struct table table = { .columns = columns, .column_count = count };
		for (size_t i = 0; i < count; i++) {
			int least = 1 + rand_r(&seed) % 20;
			columns[i] = (struct column){
				.title = "T",
				.min_width = least,
				.max_width =
					rand_r(&seed) % 3 == 0 ? 0 : least + rand_r(&seed) % 20,
				.weight = rand_r(&seed) % 4,
				.priority = 1 + rand_r(&seed) % 5,
			};
		}
		check_layout(&table, rand_r(&seed) % 200);
	}
}

static void least_important_column_goes_first(void **state)
{
	static const struct column columns[] = {
		{ .title = "A", .min_width = 10, .priority = 1 },
		{ .title = "B", .min_width = 10, .priority = 3 },
		{ .title = "C", .min_width = 10, .priority = 2 },
		{ .title = "D", .min_width = 10, .priority = 3 },
	};
	static const struct table table = { .columns = columns, .column_count = 4 };
	static const struct {
		int width;
		int shown[4];
	} cases[] = {
		{ 43, { 10, 10, 10, 10 } }, { 42, { 10, 10, 10, 0 } }, { 32, { 10, 10, 10, 0 } },
		{ 31, { 10, 0, 10, 0 } },   { 20, { 10, 0, 0, 0 } },   { 5, { 10, 0, 0, 0 } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		int shown[4];
		table_layout(&table, cases[i].width, shown);
		assert_memory_equal(shown, cases[i].shown, sizeof(shown));
	}
}

static void spare_width_is_shared_by_weight(void **state)
{
	static const struct column columns[] = {
		{ .title = "A", .min_width = 10, .weight = 3, .priority = 1 },
		{ .title = "B", .min_width = 10, .weight = 1, .priority = 1 },
		{ .title = "C", .min_width = 10, .weight = 0, .priority = 1 },
	};
	static const struct table table = { .columns = columns, .column_count = 3 };
	int shown[3];
	table_layout(&table, 72, shown);
	assert_int_equal(shown[0], 40);
	assert_int_equal(shown[1], 20);
	assert_int_equal(shown[2], 10);
}

static void a_table_fits_its_content(void **state)
{
	static const struct column columns[] = {
		{ .title = "NAME", .min_width = 10, .weight = 1, .priority = 1 },
		{ .title = "EMPTY", .min_width = 10, .weight = 1, .priority = 1 },
		{ .title = "LONG TITLE", .min_width = 4, .weight = 0, .priority = 2 },
		{ .title = "CUT", .min_width = 4, .max_width = 8, .weight = 1, .priority = 2 },
	};
	static const struct table table = { .columns = columns, .column_count = 4 };
	static const struct column_content content[] = { { 6, 6 }, { 0, 0 }, { 3, 3 }, { 50, 50 } };
	int shown[4];
	table_fit(&table, 80, content, shown);
	assert_int_equal(shown[0], 6);
	assert_int_equal(shown[1], 0);
	assert_int_equal(shown[2], 10);
	assert_int_equal(shown[3], 8);
}

static void names_are_not_cut_for_what_is_nice_to_have(void **state)
{
	static const struct column columns[] = {
		{ .title = "NAME", .min_width = 4, .weight = 1, .priority = 1 },
		{ .title = "USE", .min_width = 4, .weight = 1, .priority = 3 },
		{ .title = "NICE", .min_width = 4, .weight = 1, .priority = 4 },
	};
	static const struct table table = { .columns = columns, .column_count = 3 };
	static const struct column_content content[] = { { 30, 30 }, { 10, 10 }, { 10, 10 } };
	static const struct {
		int width;
		int shown[3];
	} cases[] = {
		{ 52, { 30, 10, 10 } }, { 46, { 30, 10, 4 } }, { 45, { 30, 10, 0 } },
		{ 40, { 30, 9, 0 } },   { 39, { 30, 8, 0 } },  { 30, { 25, 4, 0 } },
		{ 3, { 4, 0, 0 } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		int shown[3];
		table_fit(&table, cases[i].width, content, shown);
		assert_memory_equal(shown, cases[i].shown, sizeof(shown));
	}
}

static void the_name_of_a_row_is_whole_before_the_rest(void **state)
{
	static const struct column columns[] = {
		{ .title = "NAME", .min_width = 4, .weight = 1, .priority = 1 },
		{ .title = "STATE", .min_width = 5, .weight = 3, .priority = 1 },
		{ .title = "FLAGS", .min_width = 5, .weight = 1, .priority = 2 },
	};
	static const struct table table = { .columns = columns, .column_count = 3 };
	static const struct column_content content[] = { { 20, 20 }, { 20, 20 }, { 10, 10 } };
	static const struct {
		int width;
		int shown[3];
	} cases[] = {
		{ 52, { 20, 20, 10 } },
		{ 47, { 20, 20, 5 } },
		{ 40, { 20, 13, 5 } },
		/* no more than half of what there is before the others get theirs */
		{ 30, { 16, 7, 5 } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		int shown[3];
		table_fit(&table, cases[i].width, content, shown);
		assert_memory_equal(shown, cases[i].shown, sizeof(shown));
	}
}

static void a_list_is_whole_or_gets_what_nobody_else_takes(void **state)
{
	static const struct column columns[] = {
		{ .title = "NAME", .min_width = 4, .weight = 1, .priority = 1 },
		{ .title = "ON", .min_width = 4, .weight = 9, .priority = 2, .align = ALIGN_LIST },
		{ .title = "NICE", .min_width = 4, .weight = 1, .priority = 4 },
	};
	static const struct table table = { .columns = columns, .column_count = 3 };
	struct column_content content[3] = { { 0, 0 } };
	static const struct {
		int width;
		int shown[3];
	} cases[] = {
		{ 68, { 6, 17, 12 } }, { 37, { 6, 17, 12 } }, { 33, { 6, 17, 8 } },
		{ 28, { 6, 8, 12 } },  { 20, { 6, 8, 4 } },   { 19, { 6, 12, 0 } },
		{ 15, { 6, 8, 0 } },
	};
	column_measure(&columns[0], 0, "galera", &content[0]);
	column_measure(&columns[1], 0, "node1 node2 node3", &content[1]);
	column_measure(&columns[2], 2, "ten letter", &content[2]);
	assert_int_equal(content[1].brief, 8); /* "node1 +2" */
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		int shown[3];
		table_fit(&table, cases[i].width, content, shown);
		assert_memory_equal(shown, cases[i].shown, sizeof(shown));
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(layouts_of_all_tables_hold_their_properties),
		cmocka_unit_test(layouts_of_random_tables_hold_their_properties),
		cmocka_unit_test(least_important_column_goes_first),
		cmocka_unit_test(spare_width_is_shared_by_weight),
		cmocka_unit_test(a_table_fits_its_content),
		cmocka_unit_test(names_are_not_cut_for_what_is_nice_to_have),
		cmocka_unit_test(the_name_of_a_row_is_whole_before_the_rest),
		cmocka_unit_test(a_list_is_whole_or_gets_what_nobody_else_takes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
