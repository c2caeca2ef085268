/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests the note beside a cause that Pacemaker is already working on it. */

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "model/problem.h"
#include "report/problems/recovery.h"
#include "support/built.h"
#include "support/test.h"

static const struct problem items[] = {
	{ .severity = SEVERITY_CRITICAL,
	  .id = PROBLEM_NODE_UNCLEAN,
	  .about = { .kind = THING_NODE, .name = "n1" },
	  .code = "node-unclean",
	  .subject = "n1",
	  .text = "n1 is unclean",
	  .since_ms = BUILDER_NOW_MS - 60000,
	  .cause = PROBLEM_NO_CAUSE },
	{ .severity = SEVERITY_WARNING,
	  .id = PROBLEM_FAILED_ACTION,
	  .about = { .kind = THING_RESOURCE, .name = "mail", .node = "n2" },
	  .code = "failed-action",
	  .subject = "mail@n2",
	  .text = "mail failed on n2",
	  .since_ms = -1,
	  .cause = PROBLEM_NO_CAUSE },
};

/* Checks the words for both causes while a resource is in this state; NULL: none. */
static void check_pending(enum pcmk_role role, const char *pending, bool fenced,
			  const char *of_node, const char *of_mail)
{
	static const struct problem_held held[] = { { PROBLEM_OPERATION_PENDING_LONG, "vip",
						      "vip" } };
	const struct problems problems = { .items = items,
					   .count = ARRAY_SIZE(items),
					   .held = held,
					   .held_count = ARRAY_SIZE(held) };
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *vip = builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL);
	vip->pending = pending;
	builder_run(b, vip, role, "n2");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", NULL), PCMK_ROLE_STARTED,
		    "n2");
	if (fenced)
		builder_fencing(b, "n1", "pending");
	struct built built = built_new(b);
	struct history *history = history_new();
	history_add_since(history, "operation-pending-long", "vip", BUILDER_NOW_MS - 12000, false);
	built.wc.problems = &problems;
	built.wc.history = history;
	struct arena *arena = arena_new();
	const char *const wanted[] = { of_node, of_mail };
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++) {
		const char *words = recovery_words(&built.wc, i, BUILDER_NOW_MS, arena);
		if (wanted[i] == NULL) {
			assert_null(words);
		} else {
			assert_non_null(words);
			assert_string_equal(words, wanted[i]);
		}
	}
	arena_free(arena);
	history_free(history);
	built_done(&built);
}

static void check(enum pcmk_role role, bool fenced, const char *of_node, const char *of_mail)
{
	check_pending(role, NULL, fenced, of_node, of_mail);
}

static void a_started_resource_is_not_recovering(UNUSED void **state)
{
	check(PCMK_ROLE_STARTED, false, NULL, NULL);
	check_pending(PCMK_ROLE_STARTED, "Monitoring", false, NULL, NULL); /* it has moved */
}

static void the_move_off_a_lost_node_is_reported(UNUSED void **state)
{
	check(PCMK_ROLE_STARTING, false, "Pacemaker is moving resources (for 12s)", NULL);
}

static void a_node_is_fenced(UNUSED void **state)
{
	check(PCMK_ROLE_STARTED, true, "Pacemaker is fencing it (for 1m)", NULL);
}

static void a_problem_under_way_gets_no_recovery_words(UNUSED void **state)
{
	static const struct problem said = { .severity = SEVERITY_CRITICAL,
					     .id = PROBLEM_NODE_UNCLEAN,
					     .about = { .kind = THING_NODE, .name = "n1" },
					     .code = "node-unclean",
					     .subject = "n1",
					     .under_way = true,
					     .since_ms = BUILDER_NOW_MS - 60000,
					     .cause = PROBLEM_NO_CAUSE };
	const struct problems problems = { .items = &said, .count = 1 };
	struct builder *b = builder_members("n1", NULL);
	builder_fencing(b, "n1", "pending");
	struct built built = built_new(b);
	built.wc.problems = &problems;
	struct arena *arena = arena_new();
	assert_null(recovery_words(&built.wc, 0, BUILDER_NOW_MS, arena));
	arena_free(arena);
	built_done(&built);
}

/* Checks the words for n1 while it is fenced, after a try that failed this long ago. */
static void check_tried(int64_t ago_ms, const char *wanted)
{
	const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct builder *b = builder_members("n1", NULL);
	builder_fencing(b, "n1", "pending");
	builder_fencing(b, "n1", "failed")->completed.ms = BUILDER_NOW_MS - ago_ms;
	struct built built = built_new(b);
	built.wc.problems = &problems;
	struct arena *arena = arena_new();
	assert_string_equal(recovery_words(&built.wc, 0, BUILDER_NOW_MS, arena), wanted);
	arena_free(arena);
	built_done(&built);
}

static void fencing_that_has_just_failed_is_tried_again(UNUSED void **state)
{
	check_tried(30000, "Pacemaker keeps trying to fence it (for 1m)");
	check_tried(INT64_C(20) * 86400 * 1000, "Pacemaker is fencing it (for 1m)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_started_resource_is_not_recovering),
		cmocka_unit_test(the_move_off_a_lost_node_is_reported),
		cmocka_unit_test(a_node_is_fenced),
		cmocka_unit_test(a_problem_under_way_gets_no_recovery_words),
		cmocka_unit_test(fencing_that_has_just_failed_is_tried_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
