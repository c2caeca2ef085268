/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Durations from the log of a node that was not the DC, while the primary moved twice and node3 was fenced. */

#include <stdlib.h>

#include "actions/interruption/durations.h"
#include "actions/interruption/logged.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "support/fixture.h"
#include "support/test.h"

#define LOG "durations/pacemaker.log"

/* What Pacemaker itself adds to each operation. */
#define PASSING_MS 30

static int64_t likely_ms(const struct durations *durations, enum work work, const char *resource,
			 const char *node)
{
	const struct transition_action action = { .work = work,
						  .resource = resource,
						  .node = node };
	struct span span;
	return durations_estimate(durations, &action, -1, &span) ? span.likely_ms - PASSING_MS : -1;
}

static void the_log_has_what_the_cib_has_lost(UNUSED void **state)
{
	struct durations durations = { .arena = arena_new() };
	struct bytes text = fixture_read(LOG);
	logged_learn(&durations, text.data);
	assert_int_equal(likely_ms(&durations, WORK_DEMOTE, "database", "node1"), 224);
	assert_in_range(likely_ms(&durations, WORK_STOP, "database", "node3"), 1, 1000);
	assert_int_equal(likely_ms(&durations, WORK_FENCE, NULL, "node1"), 96);
	assert_int_equal(likely_ms(&durations, WORK_DEMOTE, "other", "node1"), -1);
	bytes_done(&text);
	durations_done(&durations);
	arena_free(durations.arena);
}

static void only_the_success_of_the_same_operation_counts(UNUSED void **state)
{
#define CHANGE(attributes) \
	"/cib/status/node_state[@id='2']/lrm[@id='2']/lrm_resources/lrm_resource[@id='db']" \
	"/lrm_rsc_op[@id='db_last_0']:  " attributes "\n"
	char text[] = CHANGE("@operation=stop, @transition-magic=-1:193;1:1:0:a, @exec-time=0")
		CHANGE("@transition-magic=2:1;1:1:0:a, @exec-time=20000")
			CHANGE("@transition-magic=0:0;4:9:7:a, @exec-time=15");
	struct durations durations = { .arena = arena_new() };
	logged_learn(&durations, text);
	assert_int_equal(likely_ms(&durations, WORK_STOP, "db", "node2"), -1);
	durations_done(&durations);
	arena_free(durations.arena);
}

static void a_damaged_log_gives_no_negative_duration(UNUSED void **state)
{
	static const char alphabet[] = "09-;:,' \n@";
	struct bytes whole = fixture_read(LOG);
	unsigned seed = 63;
	for (int round = 0; round < 200; round++) {
		struct durations durations = { .arena = arena_new() };
		char *text = arena_strdup(durations.arena, whole.data);
		for (int i = 0; i < round; i++)
			text[(size_t)rand_r(&seed) % whole.len] =
				alphabet[(size_t)rand_r(&seed) % sizeof(alphabet)];
		logged_learn(&durations, text);
		for (enum work work = WORK_START; work <= WORK_DEMOTE; work++)
			assert_true(likely_ms(&durations, work, "database", "node1") >= -1);
		assert_true(likely_ms(&durations, WORK_FENCE, NULL, "node3") >= -1);
		durations_done(&durations);
		arena_free(durations.arena);
	}
	bytes_done(&whole);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_log_has_what_the_cib_has_lost),
		cmocka_unit_test(only_the_success_of_the_same_operation_counts),
		cmocka_unit_test(a_damaged_log_gives_no_negative_duration),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
