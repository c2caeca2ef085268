/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What counts as progress while holter waits for the result of an action. */

#include "actions/progress.h"
#include "base/attr.h"
#include "support/builder.h"
#include "support/test.h"

static bool look(struct progress *progress, enum pcmk_role role, const char *node)
{
	struct builder *b = builder_members("a", "b", NULL);
	builder_node(b, "off", "3", PCMK_NODE_MEMBER)->online = TRI_FALSE;
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "web", "ocf:heartbeat:apache"),
		    role, node);
	struct cluster *cluster = builder_join(b, NULL, 0);
	bool advanced = progress_look(progress, cluster);
	cluster_free(cluster);
	return advanced;
}

static void a_failover_advances_until_it_is_over(UNUSED void **state)
{
	struct progress progress = { 0 };
	look(&progress, PCMK_ROLE_STARTED, "a");
	assert_false(look(&progress, PCMK_ROLE_STARTED, "a"));
	assert_true(look(&progress, PCMK_ROLE_STOPPING, "a"));
	for (int i = 0; i < 3; i++)
		assert_true(look(&progress, PCMK_ROLE_STARTING, "b"));
	assert_true(look(&progress, PCMK_ROLE_STARTED, "b"));
	assert_false(look(&progress, PCMK_ROLE_STARTED, "b"));
	progress_done(&progress);
}

static void a_restart_loop_advances_only_once(UNUSED void **state)
{
	struct progress progress = { 0 };
	for (int i = 0; i < 3; i++) {
		assert_int_equal(look(&progress, PCMK_ROLE_STARTING, "a"), i == 0);
		assert_int_equal(look(&progress, PCMK_ROLE_STARTING, "a"), i == 0);
		assert_int_equal(look(&progress, PCMK_ROLE_STOPPING, "a"), i == 0);
	}
	progress_done(&progress);
}

static void an_operation_on_an_offline_node_does_not_advance(UNUSED void **state)
{
	struct progress progress = { 0 };
	look(&progress, PCMK_ROLE_STARTING, "off");
	assert_false(look(&progress, PCMK_ROLE_STARTING, "off"));
	progress_done(&progress);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failover_advances_until_it_is_over),
		cmocka_unit_test(a_restart_loop_advances_only_once),
		cmocka_unit_test(an_operation_on_an_offline_node_does_not_advance),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
