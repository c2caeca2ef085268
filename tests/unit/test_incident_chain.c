/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The fencings in an incident's summary. */

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/wording/incident_chain.h"
#include "support/test.h"

static void every_fenced_node_is_named_once(UNUSED void **state)
{
	static const char *const expected[] = { "n1 was fenced", "n1 was fenced 2 times",
						"n1 and n2 were fenced" };
	struct live_fencing fencings[] = { { .node = "n1" }, { .node = "n1" }, { .node = "n2" } };
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(expected); i++) {
		const struct live_incident past = { .fencings = fencings, .fencing_count = i + 1 };
		const struct statement failed = { .name = "web", .state = "down" };
		assert_string_equal(incident_chain_add_fencings(&past, failed, arena).then,
				    expected[i]);
	}
	arena_free(arena);
}

static void a_lost_node_is_not_named_twice(UNUSED void **state)
{
	static const char *also[] = { "n2" };
	struct live_fencing fencings[] = { { .node = "n1" }, { .node = "n2" } };
	const struct live_incident past = { .fencings = fencings,
					    .fencing_count = ARRAY_SIZE(fencings),
					    .location.is_lost_node = true };
	struct arena *arena = arena_new();
	struct statement lost = { .name = "n1", .verb = VERB_WAS, .state = "fenced" };
	const struct statement one = incident_chain_add_fencings(&past, lost, arena);
	assert_string_equal(one.state, "lost and fenced");
	assert_string_equal(one.then, "n2 was fenced");
	lost.also = (struct names){ also, ARRAY_SIZE(also) };
	const struct statement both = incident_chain_add_fencings(&past, lost, arena);
	assert_string_equal(both.state, "lost and fenced");
	assert_int_equal(both.also.count, 1);
	assert_null(both.then);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_fenced_node_is_named_once),
		cmocka_unit_test(a_lost_node_is_not_named_twice),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
