/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sentences are built from parts, so that each fits its room as a whole thought, and one sentence can be about several
 * entities with the same state. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"
#include "support/test.h"

static const char *const down[] = { "vip 10.0.0.9", "mail", "db" };

static const struct statement lost = {
	.name = "ctl2",
	.verb = VERB_IS,
	.state = "unclean",
	.why = "waiting for Pacemaker to fence it",
	.whys = "waiting for Pacemaker to fence them",
	.missed = { down, ARRAY_SIZE(down) },
	.then = "galera takes no writes",
};

static const struct statement failed = {
	.name = "db",
	.verb = VERB_CANNOT,
	.state = "start",
	.location = "n1",
	.reason = "/srv has no room, and is read-only: see (8)",
};

static void each_part_has_its_place(void **state)
{
	struct arena *arena = *state;
	assert_string_equal(sentence_whole(&lost, arena),
			    "ctl2 is unclean: waiting for Pacemaker to fence it; vip "
			    "10.0.0.9, mail and db are down; galera takes no writes");
	assert_string_equal(sentence_head(&lost, arena), "ctl2 is unclean");
	assert_string_equal(
		sentence_rest(&lost, arena),
		"waiting for Pacemaker to fence it; vip 10.0.0.9, mail and db are down; "
		"galera takes no writes");
	assert_string_equal(sentence_whole(&failed, arena),
			    "db cannot start on n1 (/srv has no room, and is read-only: see (8))");
	assert_string_equal(sentence_rest(&failed, arena),
			    "/srv has no room, and is read-only: see (8)");
	const struct statement odd = { .reason = "not in primary mode. Unknown state.",
				       .why = "it is waiting for another node" };
	assert_string_equal(
		sentence_rest(&odd, arena),
		"it is waiting for another node; reason: not in primary mode. Unknown state.");
	assert_string_equal(sentence_alert(&failed, "web is failing", arena),
			    "db cannot start on n1; web is failing; "
			    "reason: /srv has no room, and is read-only: see (8)");
	const struct statement bare = { .state = "fencing is disabled" };
	assert_string_equal(sentence_whole(&bare, arena), "fencing is disabled");
	assert_string_equal(sentence_rest(&bare, arena), "");
}

static void a_part_without_room_is_left_out_as_a_whole(void **state)
{
	struct arena *arena = *state;
	static const struct {
		int columns;
		const char *words;
	} cases[] = {
		{ 200, "ctl2 is unclean: waiting for Pacemaker to fence it; vip 10.0.0.9, "
		       "mail and db are down; galera takes no writes" },
		{ 90, "ctl2 is unclean: waiting for Pacemaker to fence it; vip 10.0.0.9, "
		      "mail and db are down" },
		{ 60, "ctl2 is unclean; vip 10.0.0.9, mail and db are down" },
		{ 45, "ctl2 is unclean" },
		{ 20, "ctl2 is unclean" },
		{ 5, "ctl2 is unclean" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(sentence_within(&lost, cases[i].columns, arena),
				    cases[i].words);
	/* The text of an agent is not cut either. */
	assert_string_equal(sentence_within(&failed, 45, arena), "db cannot start on n1");
	assert_string_equal(sentence_within(&failed, 30, arena), "db cannot start on n1");
}

/* Long names often differ only at their ends. */
static void a_long_name_is_cut_in_its_middle(void **state)
{
	struct arena *arena = *state;
	const struct statement statement = { .name = "a-very-long-name-of-a-resource-7",
					     .verb = VERB_IS,
					     .state = "down" };
	const char *words = sentence_within(&statement, 24, arena);
	assert_int_equal(text_width(words), 24);
	assert_non_null(strstr(words, "…"));
	assert_non_null(strstr(words, "-7 is down"));
}

static struct statement degraded(const char *name)
{
	return (struct statement){ .kind = "service",
				   .name = name,
				   .verb = VERB_HAS,
				   .state = "lost 1 of 3 servers",
				   .each = true };
}

static void statements_on_several_entities_are_one_sentence(void **state)
{
	struct arena *arena = *state;
	const struct statement many[] = { degraded("a"), degraded("b"), degraded("c"),
					  degraded("d"), degraded("e"), degraded("f"),
					  degraded("g") };
	const struct statement *all[ARRAY_SIZE(many)];
	for (size_t i = 0; i < ARRAY_SIZE(many); i++)
		all[i] = &many[i];
	assert_int_equal(sentence_compare(all[0], all[1]), ALIKE_BUT_FOR_NAME);
	struct statement statement = sentence_merge(all, 2, ALIKE_BUT_FOR_NAME, arena);
	assert_string_equal(sentence_whole(&statement, arena),
			    "services a and b have lost 1 of 3 servers each");
	statement = sentence_merge(all, ARRAY_SIZE(all), ALIKE_BUT_FOR_NAME, arena);
	assert_string_equal(sentence_whole(&statement, arena),
			    "services a, b, c, d and 3 more have lost 1 of 3 servers each");
	assert_string_equal(sentence_within(&statement, 50, arena),
			    "services a, b, c, d and 3 more have lost 1 of 3 servers each");
}

static void numbers_of_several_entities_are_added_up(void **state)
{
	struct arena *arena = *state;
	const struct statement all[] = {
		{ .kind = "clients of",
		  .kinds = "clients of",
		  .name = "shop",
		  .verb = VERB_COLON,
		  .some = 3,
		  .all = 40,
		  .state = "requests failed" },
		{ .kind = "clients of",
		  .kinds = "clients of",
		  .name = "mail",
		  .verb = VERB_COLON,
		  .some = 5,
		  .all = 60,
		  .state = "requests failed" },
	};
	assert_string_equal(sentence_whole(&all[0], arena),
			    "clients of shop: 3 of 40 requests failed");
	assert_string_equal(sentence_join(all, 2, 1, arena),
			    "clients of shop and mail: 8 of 100 requests failed");
}

static void statements_on_several_nodes_are_one_sentence(void **state)
{
	struct arena *arena = *state;
	struct statement there = failed;
	struct statement elsewhere = failed;
	there.location = "n2";
	elsewhere.location = "n3";
	elsewhere.reason = "timed out";
	const struct statement *all[] = { &failed, &there, &elsewhere };
	assert_int_equal(sentence_compare(&failed, &there), ALIKE_BUT_FOR_LOCATION);
	struct statement statement = sentence_merge(all, 2, ALIKE_BUT_FOR_LOCATION, arena);
	assert_string_equal(sentence_whole(&statement, arena),
			    "db cannot start on n1 and n2 (/srv has no room, and is read-only: see "
			    "(8))");
	/* Different reasons are left out, because each is that of one entity only. */
	statement = sentence_merge(all, 3, ALIKE_BUT_FOR_LOCATION, arena);
	assert_string_equal(sentence_whole(&statement, arena), "db cannot start on n1, n2 and n3");
	/* A reason that only adds words to another one: the common part is used. */
	there.reason = "timed out";
	elsewhere.reason = "timed out after 20 s";
	statement = sentence_merge(&all[1], 2, ALIKE_BUT_FOR_LOCATION, arena);
	assert_string_equal(sentence_whole(&statement, arena),
			    "db cannot start on n2 and n3 (timed out)");
	there.reason = "timed outside";
	statement = sentence_merge(&all[1], 2, ALIKE_BUT_FOR_LOCATION, arena);
	assert_string_equal(sentence_whole(&statement, arena), "db cannot start on n2 and n3");
}

static void merged_statements_are_in_the_plural(void **state)
{
	struct arena *arena = *state;
	static const char *const also_down[] = { "db", "web" };
	struct statement other = lost;
	other.name = "ctl3";
	other.missed = (struct names){ also_down, ARRAY_SIZE(also_down) };
	const struct statement *all[] = { &lost, &other };
	const struct statement statement = sentence_merge(all, 2, ALIKE_BUT_FOR_NAME, arena);
	assert_string_equal(sentence_whole(&statement, arena),
			    "ctl2 and ctl3 are unclean: waiting for Pacemaker to fence them; "
			    "vip 10.0.0.9, mail, db and web are down; galera takes no writes");
}

static void reasons_of_one_kind_are_one_thought(void **state)
{
	struct arena *arena = *state;
	static const struct statement reasons[] = {
		{ .name = "ant", .verb = VERB_IS, .state = "in standby" },
		{ .name = "it", .verb = VERB_IS, .state = "banned", .location = "bee" },
		{ .name = "cat", .verb = VERB_IS, .state = "in standby" },
		{ .name = "it", .verb = VERB_IS, .state = "banned", .location = "dog" },
		{ .name = "elk", .verb = VERB_IS, .state = "offline" },
	};
	assert_string_equal(
		sentence_join(reasons, ARRAY_SIZE(reasons), 3, arena),
		"ant and cat are in standby; it is banned on bee and dog; elk is offline");
	assert_string_equal(sentence_join(reasons, ARRAY_SIZE(reasons), 1, arena),
			    "ant and cat are in standby; and 2 more");
	assert_string_equal(sentence_join(reasons, 0, 1, arena), "");
}

static void other_entities_are_not_put_together(void **state)
{
	struct statement other = failed;
	other.name = "web";
	other.location = "n2";
	assert_int_equal(sentence_compare(&failed, &other), UNLIKE);
	other = failed;
	other.verb = VERB_HAS;
	assert_int_equal(sentence_compare(&failed, &other), UNLIKE);
	const struct statement bare = { .state = "fencing is disabled" };
	assert_int_equal(sentence_compare(&bare, &bare), UNLIKE);
}

static int begin(void **state)
{
	*state = arena_new();
	return 0;
}

static int end(void **state)
{
	arena_free(*state);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(each_part_has_its_place, begin, end),
		cmocka_unit_test_setup_teardown(a_part_without_room_is_left_out_as_a_whole, begin,
						end),
		cmocka_unit_test_setup_teardown(a_long_name_is_cut_in_its_middle, begin, end),
		cmocka_unit_test_setup_teardown(statements_on_several_entities_are_one_sentence,
						begin, end),
		cmocka_unit_test_setup_teardown(numbers_of_several_entities_are_added_up, begin,
						end),
		cmocka_unit_test_setup_teardown(statements_on_several_nodes_are_one_sentence, begin,
						end),
		cmocka_unit_test_setup_teardown(merged_statements_are_in_the_plural, begin, end),
		cmocka_unit_test_setup_teardown(reasons_of_one_kind_are_one_thought, begin, end),
		cmocka_unit_test(other_entities_are_not_put_together),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
