/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which readings get the same stored state. */

#include <stdlib.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"
#include "support/state_directory.h"
#include "support/test.h"

static struct arena *arena;

/* Each character is a key. */
static const struct site_id *site_with(const char *routes, const char *nodes, const char *vips)
{
	const char *const texts[SITE_KEY_COUNT] = {
		[SITE_ROUTE] = routes, [SITE_NODE] = nodes, [SITE_VIP] = vips
	};
	struct site_id *site = arena_alloc(arena, sizeof(*site));
	for (size_t kind = 0; kind < SITE_KEY_COUNT; kind++) {
		for (const char *c = texts[kind]; c != NULL && *c != '\0'; c++)
			site_add_key(&site->keys[kind], (uint32_t)*c);
	}
	return site;
}

#define CLAIM(...) owners_claim(OWNERS_ACKS("ha"), site_with(__VA_ARGS__), arena)
#define FIND(...)  owners_find(OWNERS_ACKS("ha"), site_with(__VA_ARGS__), arena)

static void clusters_from_one_template_are_apart(void **state)
{
	assert_string_equal(CLAIM("a", "12", "v"), "ha");
	const char *second = CLAIM("b", "12", "w");
	assert_string_not_equal(second, "ha");
	assert_string_equal(FIND("c", "123", "v"), "ha");
	assert_string_equal(FIND("c", "12", "w"), second);
	assert_string_equal(FIND("a", "12", ""), "ha");
}

static void node_names_that_arrive_first_join_nothing(void **state)
{
	CLAIM("a", "12", "v");
	CLAIM("b", "12", "");
	assert_string_not_equal(CLAIM("b", "12", "w"), "ha");
	assert_string_equal(FIND("c", "12", "v"), "ha");
}

static void a_route_is_enough_unless_all_nodes_differ(void **state)
{
	CLAIM("ab", "12", "v");
	assert_string_equal(FIND("b", "", ""), "ha");
	assert_string_equal(FIND("b", "12", "w"), "ha");
	const char *second = CLAIM("b", "34", "v");
	assert_string_not_equal(second, "ha");
	assert_string_equal(FIND("b", "", ""), second);
}

static void a_mixed_reading_joins_nothing(void **state)
{
	CLAIM("a", "", "v");
	const char *second = CLAIM("b", "", "w");
	CLAIM("ab", "", "vw");
	assert_string_equal(FIND("a", "", "v"), "ha");
	assert_string_equal(FIND("b", "", "w"), second);
}

static void claims_work_after_any_damage(void **state)
{
	struct bytes text = { 0 };
	struct error err;
	unsigned seed = 1;
	const char *path = state_path(".owners", NULL, arena, &err);
	CLAIM("a", "12", "v");
	CLAIM("b", "34", "w");
	assert_true(state_read_text(path, &text, &err));
	for (size_t at = 0; at < text.len; at++) {
		char *copy = arena_strdup(arena, text.data);
		copy[at] = "\t\n%-9x\377"[rand_r(&seed) % 8];
		assert_true(state_write_text(path, copy, text.len, &err));
		const char *first = CLAIM("a", "12", "v");
		assert_string_not_equal(CLAIM("b", "34", "w"), first);
		assert_string_equal(FIND("a", "12", "v"), first);
	}
	bytes_done(&text);
}

#define STATE_TEST(name) \
	cmocka_unit_test_setup_teardown(name, state_directory_make, state_directory_remove)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STATE_TEST(clusters_from_one_template_are_apart),
		STATE_TEST(node_names_that_arrive_first_join_nothing),
		STATE_TEST(a_route_is_enough_unless_all_nodes_differ),
		STATE_TEST(a_mixed_reading_joins_nothing),
		STATE_TEST(claims_work_after_any_damage),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
