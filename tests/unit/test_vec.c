/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/arena.h"
#include "base/vec.h"
#include "support/test.h"

static void fill(struct vec *vec, int count)
{
	for (int i = 0; i < count; i++) {
		int *item = vec_add(vec, sizeof(*item));
		assert_int_equal(*item, 0);
		*item = i;
	}
}

static void assert_filled(const int *items, int count)
{
	for (int i = 0; i < count; i++)
		assert_int_equal(items[i], i);
}

static void items_keep_their_order(void **state)
{
	struct vec vec = { 0 };
	fill(&vec, 1000);
	assert_int_equal(vec.count, 1000);
	assert_filled(vec.items, 1000);
	vec_done(&vec);
	assert_null(vec.items);
	assert_int_equal(vec.count, 0);
}

static void a_loop_visits_each_item_once(void **state)
{
	struct vec vec = { 0 };
	int visited = 0;
	VEC_FOREACH (const int, item, &vec)
		visited++;
	assert_int_equal(visited, 0);
	fill(&vec, 100);
	VEC_FOREACH (const int, item, &vec)
		assert_int_equal(*item, visited++);
	assert_int_equal(visited, 100);
	vec_done(&vec);
}

static void a_move_copies_and_keeps_the_memory(void **state)
{
	struct arena *arena = arena_new();
	struct vec vec = { 0 };
	assert_null(vec_move(&vec, sizeof(int), arena));
	fill(&vec, 3);
	const int *first = vec_move(&vec, sizeof(int), arena);
	assert_int_equal(vec.count, 0);
	assert_non_null(vec.items);
	fill(&vec, 100);
	const int *second = vec_move(&vec, sizeof(int), arena);
	vec_done(&vec);
	assert_filled(first, 3);
	assert_filled(second, 100);
	arena_free(arena);
}

static void a_gift_lives_with_the_arena(void **state)
{
	struct arena *arena = arena_new();
	struct vec vec = { 0 };
	assert_null(vec_give(&vec, sizeof(int), arena));
	fill(&vec, 10);
	const int *few = vec_give(&vec, sizeof(int), arena);
	assert_null(vec.items);
	size_t before = arena_size(arena);
	fill(&vec, 100000);
	const int *many = vec_give(&vec, sizeof(int), arena);
	assert_null(vec.items);
	assert_int_equal(vec.count, 0);
	/* At its exact size, which the arena counts. */
	assert_true(arena_size(arena) >= before + 100000 * sizeof(int));
	assert_true(arena_size(arena) < before + 110000 * sizeof(int));
	assert_filled(few, 10);
	assert_filled(many, 100000);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(items_keep_their_order),
		cmocka_unit_test(a_loop_visits_each_item_once),
		cmocka_unit_test(a_move_copies_and_keeps_the_memory),
		cmocka_unit_test(a_gift_lives_with_the_arena),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
