/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a verification concludes from a HAProxy that has stopped responding. */

#include <string.h>

#include "actions/commands/condition.h"
#include "actions/verify.h"
#include "base/attr.h"
#include "model/snapshot.h"
#include "support/built.h"
#include "support/plane.h"
#include "support/test.h"

/* Whether a server's state is verified although node1's HAProxy was last read before the action. */
static bool is_verified(enum hap_state expected, const char *standby, enum fetch_state state)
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
	const struct condition server = { .kind = CONDITION_SERVER,
					  .instance = "ctl1",
					  .place = "web",
					  .name = "node1",
					  .state = expected };
	bool found = verify_is_proven(built.cluster, &server, INT64_MAX, INT64_MAX);
	built_done(&built);
	return found;
}

static void only_the_standby_of_its_own_node_explains_a_silent_haproxy(UNUSED void **state)
{
	assert_true(is_verified(HAP_STATE_DRAIN, "node1", FETCH_FAILED));
	assert_false(is_verified(HAP_STATE_DRAIN, "node2", FETCH_FAILED));
	assert_false(is_verified(HAP_STATE_DRAIN, "node1", FETCH_OK));
	assert_false(is_verified(HAP_STATE_UP, "node1", FETCH_FAILED));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_standby_of_its_own_node_explains_a_silent_haproxy),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
