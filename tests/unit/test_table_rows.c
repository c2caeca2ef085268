/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which rows of a table are shown, and in which order. */

#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "support/test.h"
#include "support/things.h"
#include "views/table_rows.h"

/* What is shown, names with commas between them. */
static void assert_shown(struct table_rows *rows, const char *expected)
{
	struct bytes shown = { 0 };
	table_rows_update(rows, &things_cluster, 0);
	bytes_append_string(&shown, "");
	for (size_t i = 0; i < rows->count; i++)
		bytes_printf(&shown, "%s%s", i > 0 ? "," : "", things[rows->items[i]].name);
	assert_string_equal(shown.data == NULL ? "" : shown.data, expected);
	bytes_done(&shown);
}

static int set_up(void **state)
{
	struct table_rows *rows = calloc(1, sizeof(*rows));
	things_reset();
	table_rows_init(rows, &things_table);
	*state = rows;
	return 0;
}

static int tear_down(void **state)
{
	table_rows_done(*state);
	free(*state);
	return 0;
}

static void all_rows_in_their_order(void **state)
{
	assert_shown(*state, "web,web-b,web-a,web-a-x,db,db-2,db-1,alone");
	/* Nothing changed: nothing is made anew. */
	assert_false(table_rows_update(*state, &things_cluster, 0));
}

static void siblings_are_sorted_among_themselves(void **state)
{
	table_rows_sort(*state, 0, false);
	assert_shown(*state, "alone,db,db-1,db-2,web,web-a,web-a-x,web-b");
	table_rows_sort(*state, 0, true);
	assert_shown(*state, "web,web-b,web-a,web-a-x,db,db-2,db-1,alone");
	table_rows_sort(*state, 1, false);
	assert_shown(*state, "web,web-b,web-a,web-a-x,alone,db,db-1,db-2");
	/* What is not known stays last. */
	table_rows_sort(*state, 1, true);
	assert_shown(*state, "db,db-1,db-2,alone,web,web-a,web-a-x,web-b");
	table_rows_sort(*state, TABLE_SORT_OFF, false);
	assert_shown(*state, "web,web-b,web-a,web-a-x,db,db-2,db-1,alone");
}

static void a_filter_brings_parents_along(void **state)
{
	struct error err;
	assert_true(table_rows_filter(*state, "A-X", &err));
	assert_shown(*state, "web,web-a,web-a-x");
	assert_true(table_rows_filter(*state, "^(10|5)$", &err)); /* any column */
	assert_shown(*state, "db,db-1,alone");
	assert_true(table_rows_filter(*state, "!web", &err));
	assert_shown(*state, "db,db-2,db-1,alone");
	/* What is below a row that is found comes with it, and goes with it. */
	assert_true(table_rows_filter(*state, "^web-a$", &err));
	assert_shown(*state, "web,web-a,web-a-x");
	assert_true(table_rows_filter(*state, "!^web-a$", &err));
	assert_shown(*state, "web,web-b,db,db-2,db-1,alone");
	assert_true(table_rows_filter(*state, "nothing", &err));
	assert_shown(*state, "");
	assert_true(table_rows_filter(*state, "", &err));
	assert_shown(*state, "web,web-b,web-a,web-a-x,db,db-2,db-1,alone");
}

/* In any columns and order; a blank inside an expression separates nothing. */
static void several_words_are_all_found(void **state)
{
	static const struct {
		const char *filter;
		const char *shown;
	} cases[] = {
		{ "x web", "web,web-a,web-a-x" },
		{ "db 10", "db,db-1" },
		{ "10 db", "db,db-1" },
		{ " alone ", "alone" },
		{ "web alone", "" },
		{ "(no one|alone)", "alone" },
		{ "^db 10$", "db,db-1" },
		{ "!x web", "web,web-b,web-a,web-a-x,db,db-2,db-1,alone" },
	};
	struct error err;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		assert_true(table_rows_filter(*state, cases[i].filter, &err));
		assert_shown(*state, cases[i].shown);
	}
}

/* Letter by letter, which looks only where the beginning was found, shows what the whole word does at once. */
static void a_filter_that_grows_finds_the_same(void **state)
{
	static const char *const typed[] = { "w",  "we",   "web",   "web-a", "web-a-x", "web-a",
					     "d",  "db-1", "alone", "!d",    "!db",     "1",
					     "10", "",     "web ",  "web x", "web xy" };
	struct error err;
	for (size_t skip = 1; skip < 4; skip++) {
		for (size_t i = 0; i < ARRAY_SIZE(typed); i++) {
			struct table_rows fresh;
			assert_true(table_rows_filter(*state, typed[i], &err));
			if (i % skip != 0)
				continue; /* typed faster than it is drawn */
			table_rows_init(&fresh, &things_table);
			assert_true(table_rows_filter(&fresh, typed[i], &err));
			table_rows_update(&fresh, &things_cluster, 0);
			table_rows_update(*state, &things_cluster, 0);
			const struct table_rows *rows = *state;
			assert_int_equal(rows->count, fresh.count);
			assert_memory_equal(rows->items, fresh.items,
					    fresh.count * sizeof(*fresh.items));
			table_rows_done(&fresh);
		}
	}
}

static void what_is_no_expression_changes_nothing(void **state)
{
	struct error err;
	assert_true(table_rows_filter(*state, "db", &err));
	assert_false(table_rows_filter(*state, "a(b", &err));
	assert_non_null(strstr(err.text, "\"a(b\" is not a regular expression"));
	assert_shown(*state, "db,db-2,db-1");
	char longer[FILTER_SIZE + 1];
	memset(longer, 'x', sizeof(longer) - 1);
	longer[sizeof(longer) - 1] = '\0';
	assert_false(table_rows_filter(*state, longer, &err));
}

static void only_what_is_wrong(void **state)
{
	table_rows_only_wrong(*state, true);
	assert_shown(*state, "web,web-a,db,db-1");
	table_rows_only_wrong(*state, false);
	assert_shown(*state, "web,web-b,web-a,web-a-x,db,db-2,db-1,alone");
}

static void folded_rows_hide_what_is_below(void **state)
{
	table_rows_fold(*state, &things_cluster, 2, true);
	assert_shown(*state, "web,web-b,web-a,db,db-2,db-1,alone");
	table_rows_fold(*state, &things_cluster, 0, true);
	assert_shown(*state, "web,db,db-2,db-1,alone");
	assert_true(table_rows_is_folded(*state, &things_cluster, 0));
	table_rows_fold(*state, &things_cluster, 0, false);
	assert_shown(*state, "web,web-b,web-a,db,db-2,db-1,alone");
}

static void the_worst_first_keeps_the_order_of_the_rest(void **state)
{
	static const struct fake_row flat[] = {
		{ "a", 1, 0, MARK_OK },       { "b", 1, 0, MARK_WARNING },
		{ "c", 1, 0, MARK_CRITICAL }, { "d", 1, 0, MARK_WARNING },
		{ "e", 1, 0, MARK_OFF },
	};
	things = flat;
	thing_count = ARRAY_SIZE(flat);
	table_rows_worst_first(*state, true);
	assert_shown(*state, "c,b,d,a,e");
}

static void trees_that_begin_deep_or_skip_a_level_are_sorted(void **state)
{
	static const struct fake_row odd[] = {
		{ "z", 1, 2, MARK_OK }, { "y", 1, 0, MARK_OK }, { "x", 1, 3, MARK_OK },
		{ "w", 1, 1, MARK_OK }, { "a", 1, 0, MARK_OK },
	};
	struct table_rows *rows = *state;
	things = odd;
	thing_count = ARRAY_SIZE(odd);
	table_rows_sort(rows, 0, false);
	table_rows_update(rows, &things_cluster, 0);
	assert_int_equal(rows->count, ARRAY_SIZE(odd));
	bool seen[ARRAY_SIZE(odd)] = { false };
	for (size_t i = 0; i < rows->count; i++)
		seen[rows->items[i]] = true;
	for (size_t i = 0; i < ARRAY_SIZE(odd); i++)
		assert_true(seen[i]);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
		CASE(all_rows_in_their_order),
		CASE(siblings_are_sorted_among_themselves),
		CASE(a_filter_brings_parents_along),
		CASE(several_words_are_all_found),
		CASE(a_filter_that_grows_finds_the_same),
		CASE(what_is_no_expression_changes_nothing),
		CASE(only_what_is_wrong),
		CASE(folded_rows_hide_what_is_below),
		CASE(the_worst_first_keeps_the_order_of_the_rest),
		CASE(trees_that_begin_deep_or_skip_a_level_are_sorted),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
