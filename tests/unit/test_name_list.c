/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/name_list.h"
#include "support/test.h"

static const char *const letters[] = { "a", "b", "c", "d", "e" };

static void assert_list(size_t count, size_t most, const char *conjunction, const char *expected)
{
	struct arena *arena = arena_new();
	struct name_list list = name_list_new(most, conjunction);
	for (size_t i = 0; i < count; i++)
		name_list_add(&list, letters[i]);
	assert_string_equal(name_list_take(&list, arena), expected);
	assert_int_equal(list.count, count);
	arena_free(arena);
}

static void the_conjunction_precedes_the_last_name(void **state)
{
	(void)state;
	assert_list(0, 3, " and ", "");
	assert_list(1, 3, " and ", "a");
	assert_list(2, 3, " and ", "a and b");
	assert_list(3, 3, " or ", "a, b or c");
	assert_list(5, SIZE_MAX, NULL, "a, b, c, d, e");
}

static void names_beyond_the_limit_are_counted(void **state)
{
	(void)state;
	assert_list(5, 2, " and ", "a, b and 3 more");
	assert_list(2, 1, " or ", "a or 1 more");
	assert_list(4, 3, NULL, "a, b, c and 1 more");
}

static void an_array_needs_only_the_names_that_are_shown(void **state)
{
	(void)state;
	struct arena *arena = arena_new();
	const char *const names[] = { "web", NULL };
	assert_string_equal(name_list_join(names, 100, 1, arena), "web and 99 more");
	assert_string_equal(name_list_join(NULL, 0, 1, arena), "");
	arena_free(arena);
}

/* Names that are empty or contain a separator must not move the conjunction. */
static void any_list_equals_its_names_joined_one_by_one(void **state)
{
	(void)state;
	static const char *const pool[] = { "web", "", "a, b", "x and y" };
	unsigned seed = 1;
	for (int round = 0; round < 2000; round++) {
		const char *names[8];
		const size_t count = (size_t)rand_r(&seed) % ARRAY_SIZE(names);
		const size_t most = 1 + (size_t)rand_r(&seed) % ARRAY_SIZE(names);
		const size_t split = (size_t)rand_r(&seed) % (count + 1);
		struct bytes expected = { 0 };
		struct bytes got = { 0 };
		bytes_append_string(&expected, "on ");
		bytes_append_string(&got, "on ");
		for (size_t i = 0; i < count; i++) {
			const char *separator = i + 1 == count ? " or " : ", ";
			names[i] = pool[(size_t)rand_r(&seed) % ARRAY_SIZE(pool)];
			if (i < most)
				bytes_printf(&expected, "%s%s", i == 0 ? "" : separator, names[i]);
		}
		if (count > most)
			bytes_printf(&expected, " or %zu more", count - most);

		struct name_list list = name_list_new(most, " or ");
		name_list_add_all(&list, names, split);
		name_list_add_all(&list, names + split, count - split);
		name_list_append(&list, &got);
		assert_string_equal(got.data, expected.data);
		bytes_done(&expected);
		bytes_done(&got);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_conjunction_precedes_the_last_name),
		cmocka_unit_test(names_beyond_the_limit_are_counted),
		cmocka_unit_test(an_array_needs_only_the_names_that_are_shown),
		cmocka_unit_test(any_list_equals_its_names_joined_one_by_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
