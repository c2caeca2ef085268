/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/bytes.h"
#include "cli/demo/demo.h"
#include "support/stage.h"
#include "support/test.h"

static void play_story(struct stage *stage, uint64_t seed, struct bytes *out)
{
	struct bytes text = { 0 };
	demo_free(stage->demo);
	stage_open(stage, seed);
	stage_start(stage);
	for (int i = 0; i < 7; i++)
		stage_event(stage);
	const struct demo_sources *sources = demo_sources(stage->demo);
	bytes_append(out, stage->said.data, stage->said.len);
	stage_read_path(&sources->pacemaker, &text);
	bytes_append(out, text.data, text.len);
	stage_read_path(&sources->corosync, &text);
	bytes_append(out, text.data, text.len);
	stage_read_path(&sources->haproxy[0], &text);
	bytes_append(out, text.data, text.len);
	bytes_done(&text);
}

static void the_same_seed_and_clock_give_the_same_story_and_bytes(void **state)
{
	struct bytes first = { 0 }, again = { 0 }, other = { 0 };
	play_story(*state, 5, &first);
	play_story(*state, 5, &again);
	play_story(*state, 6, &other);
	assert_string_equal(first.data, again.data);
	assert_string_not_equal(first.data, other.data);
	bytes_done(&first);
	bytes_done(&again);
	bytes_done(&other);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, stage_set_up, stage_tear_down)

int main(void)
{
	if (!stage_is_possible())
		return 77;
	const struct CMUnitTest tests[] = {
		TEST(the_same_seed_and_clock_give_the_same_story_and_bytes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
