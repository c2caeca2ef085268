/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a verification concludes from a HAProxy that has stopped responding. */

#include <string.h>

#include "base/attr.h"
#include "commands/balancers.h"
#include "model/snapshot.h"
#include "support/built.h"
#include "support/plane.h"
#include "support/test.h"

static bool is_in_standby(const char *standby, enum fetch_state state)
{
	struct plane p = plane_new();
	p.balancer->node = "node1";
	for (size_t i = 0; i < ARRAY_SIZE(p.nodes); i++)
		p.nodes[i]->standby = strcmp(plane_names[i], standby) == 0 ? TRI_TRUE : TRI_FALSE;
	struct built built = built_new(p.b);
	for (size_t i = 0; i < built.snapshot->source_count; i++) {
		if (built.snapshot->sources[i].section_kind == SECTION_HAPROXY)
			built.snapshot->sources[i].status.state = state;
	}
	bool found = balancers_is_in_standby(built.cluster, "ctl1");
	built_done(&built);
	return found;
}

static void only_the_standby_of_its_own_node_explains_a_silent_haproxy(UNUSED void **state)
{
	assert_true(is_in_standby("node1", FETCH_FAILED));
	assert_false(is_in_standby("node2", FETCH_FAILED));
	assert_false(is_in_standby("node1", FETCH_OK));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_standby_of_its_own_node_explains_a_silent_haproxy),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
