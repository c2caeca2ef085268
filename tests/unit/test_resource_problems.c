/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/arena.h"
#include "model/resource_problems.h"
#include "report/tables/words.h"
#include "support/judge.h"
#include "support/site.h"
#include "support/test.h"

static void problems_are_found_by_resource(void **state)
{
	struct entity lost = { .kind = ENTITY_RESOURCE, .name = "mail" };
	const struct problem items[] = {
		{ .severity = SEVERITY_CRITICAL, .about = { ENTITY_RESOURCE, "web", "n1", NULL } },
		{ .severity = SEVERITY_CRITICAL,
		  .about = { .kind = ENTITY_NODE, .name = "web" },
		  .down = { .items = &lost, .count = 1 } },
		{ .severity = SEVERITY_WARNING,
		  .about = { .kind = ENTITY_RESOURCE, .name = "web" } },
	};
	struct problems all = { .arena = arena_new(), .items = items, .count = ARRAY_SIZE(items) };
	resource_problems_index(&all);
	assert_ptr_equal(resource_problems_first(&all, "web"), &items[0]);
	assert_ptr_equal(resource_problems_next(&all, &items[0]), &items[2]);
	assert_null(resource_problems_next(&all, &items[2]));
	assert_null(resource_problems_first(&all, "mail"));
	assert_true(resource_problems_is_down(&all, "mail"));
	assert_false(resource_problems_is_down(&all, "web"));
	arena_free(all.arena);
}

static void the_last_of_many_stopped_resources_is_marked_like_the_first(void **state)
{
	struct arena *arena = arena_new();
	struct builder *b = builder_members("n1", NULL);
	for (int i = 0; i < 100; i++)
		site_resource(b, NULL, arena_printf(arena, "r%d", i), "ocf:heartbeat:Dummy", NULL);
	struct judged judged = judged_build(b);
	const struct world_cluster wc = { .cluster = judged.cluster, .problems = judged.problems };
	for (size_t i = 0; i < 100; i++)
		assert_int_equal(words_resource_mark(&wc, i), MARK_CRITICAL);
	judged_done(&judged);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(problems_are_found_by_resource),
		cmocka_unit_test(the_last_of_many_stopped_resources_is_marked_like_the_first),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
